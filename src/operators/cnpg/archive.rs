//! The archives in which a CloudNativePG Cluster stores its backups and WAL.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::backups::ARCHIVING;
use super::resources::{BarmanStore, ClusterSpec, ClusterStatus, ObjectStore, Plugin};
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::BackupStore;
use crate::model::inventory::cache::world::{World, namespace};
use crate::operators::cnpg::{CNPG, OBJECT_STORE};
use crate::operators::typed::Typed;
use crate::operators::{ArchiveLocation, ArchiveSetting};

/// Location of a server's backups and WAL.
pub(super) struct Archive<'w> {
    pub(super) server: &'w str,
    pub(super) store: Store<'w>,
}

pub(super) enum Store<'w> {
    /// An ObjectStore of the plugin, by namespace and name.
    Object(&'w str, &'w str),
    /// Settings inline in a Cluster, or in the status of a Backup.
    Inline(BarmanStore<'w>),
}

impl<'w> Archive<'w> {
    /// Returns the archives that a Cluster writes to.
    pub(super) fn all_of(cluster: &'w Object) -> Vec<Self> {
        Self::in_spec(&ClusterSpec::of_cluster(cluster.value()), cluster)
    }

    /// Like [`Self::all_of`], for a Cluster whose spec has been read.
    pub(super) fn in_spec(spec: &ClusterSpec<'w>, cluster: &'w Object) -> Vec<Self> {
        let name = cluster.reference().name.as_str();
        spec.enabled_plugins()
            .filter_map(|plugin| Self::of_plugin(plugin, namespace(cluster), name))
            .chain(spec.in_tree_store.iter().map(|store| Self::inline(store, name)))
            .collect()
    }

    pub(super) fn of_plugin(plugin: &Plugin<'w>, ns: &'w str, default: &'w str) -> Option<Self> {
        let Plugin { store, server, .. } = *plugin;
        (!store.is_empty()).then_some(Self {
            server: if server.is_empty() { default } else { server },
            store: Store::Object(ns, store),
        })
    }

    pub(super) fn inline(store: &BarmanStore<'w>, default: &'w str) -> Self {
        Self {
            server: if store.server.is_empty() { default } else { store.server },
            store: Store::Inline(store.clone()),
        }
    }

    /// Whether one of `archives` has the same server name and location. ObjectStores are looked up
    /// only if the name matches.
    pub(super) fn is_among(&self, archives: &[Self], world: &World<'w>) -> bool {
        let mut same_server = archives.iter().filter(|other| other.server == self.server);
        same_server.any(|other| {
            let location = other.location(world);
            location.is_some() && location == self.location(world)
        })
    }

    /// Returns the endpoint and the destination path, if known.
    pub(super) fn location(&self, world: &World<'w>) -> Option<[&'w str; 2]> {
        self.location_among(&|namespace, name| world.find(OBJECT_STORE, namespace, name))
    }

    pub(super) fn backup_store(&self, world: &World<'w>) -> BackupStore {
        match &self.store {
            Store::Inline(store) => BackupStore::of(store.settings),
            Store::Object(namespace, name) => {
                world.find(OBJECT_STORE, namespace, name).map_or(BackupStore::Unknown, |store| {
                    BackupStore::of(ObjectStore::of(store.value()).configuration.settings)
                })
            }
        }
    }

    fn location_among(&self, find_store: FindStore<'_, 'w>) -> Option<[&'w str; 2]> {
        match &self.store {
            Store::Inline(store) => store.location(),
            Store::Object(ns, name) => {
                ObjectStore::of(find_store(ns, name)?.value()).configuration.location()
            }
        }
    }

    /// Returns the locations of the archives that a Cluster writes to. Without its ObjectStore, an archive is known
    /// to be the same only under the same names.
    fn keys(cluster: &'w Object, find_store: FindStore<'_, 'w>) -> Vec<ArchiveLocation> {
        let key = |archive: &Self| match (archive.location_among(find_store), &archive.store) {
            (Some([endpoint, path]), _) => {
                Some(ArchiveLocation::new(cluster, endpoint, &[path, archive.server]))
            }
            (None, Store::Object(_, name)) => {
                Some(ArchiveLocation::in_store(cluster, name, archive.server))
            }
            (None, Store::Inline(_)) => None,
        };
        Self::all_of(cluster).iter().filter_map(key).collect()
    }

    /// Whether another archive may be the same, as far as the Clusters alone show.
    fn may_be(&self, other: &Self) -> bool {
        self.server == other.server
            && match (&self.store, &other.store) {
                (Store::Object(_, own), Store::Object(_, other)) => own == other,
                (Store::Inline(own), Store::Inline(other)) => own.location() == other.location(),
                // A migration to the plugin keeps the archive.
                (Store::Object(..), Store::Inline(_)) | (Store::Inline(_), Store::Object(..)) => {
                    true
                }
            }
    }
}

/// Looks up an ObjectStore by its namespace and name.
type FindStore<'f, 'w> = &'f dyn Fn(&str, &str) -> Option<&'w Object>;

pub(super) const SETTING: ArchiveSetting = ArchiveSetting { field: "serverName", locations };

fn locations(cluster: &Object, stores: &[Arc<Object>]) -> Vec<ArchiveLocation> {
    Archive::keys(cluster, &|_, name| {
        stores.iter().map(Arc::as_ref).find(|store| store.reference().name == name)
    })
}

/// Returns another Cluster that writes to an archive of this one. One whose archiving fails writes nothing, as when the
/// operator has found the archive in use.
pub(super) fn other_writer<'w>(cluster: &'w Object, world: &World<'w>) -> Option<&'w ObjectRef> {
    let texts = |keys: Vec<ArchiveLocation>| keys.iter().map(ArchiveLocation::key).collect();
    let written_by = move |other: &Object, store: &crate::model::inventory::cache::store::Store| {
        if ClusterStatus::of_cluster(other.value()).conditions.holding(ARCHIVING).is_none() {
            return Vec::new();
        }
        texts(Archive::keys(other, &|namespace, name| store.find(OBJECT_STORE, namespace, name)))
    };
    let own =
        texts(Archive::keys(cluster, &|namespace, name| world.find(OBJECT_STORE, namespace, name)));
    world
        .lookup_with_neighbours(CNPG, "archives", written_by, &own)
        .into_iter()
        .map(Object::reference)
        .find(|other| *other != cluster.reference())
}

/// Whether an update makes a Cluster archive its WAL apart from its backups so far.
pub(crate) fn changes_archive(before: &Object, after: &Object) -> bool {
    if !after.is(CNPG.group(), CNPG.name()) {
        return false;
    }
    let former = Archive::all_of(before);
    let current = Archive::all_of(after);
    let is_kept = |archive: &Archive<'_>| former.iter().any(|other| archive.may_be(other));
    !former.is_empty() && !current.is_empty() && !current.iter().any(is_kept)
}

/// Whether a request gives a Cluster its first archive.
pub(crate) fn starts_archiving(before: Option<&Object>, after: &Object) -> bool {
    after.is(CNPG.group(), CNPG.name())
        && !Archive::all_of(after).is_empty()
        && before.is_none_or(|before| Archive::all_of(before).is_empty())
}

/// Returns one of `others` that is configured with an archive of `cluster`.
pub(crate) fn other_archive_writer<'o>(
    cluster: &'o Object,
    others: &'o [Object],
    stores: &'o [Object],
) -> Option<&'o ObjectRef> {
    let stores: BTreeMap<(&str, &str), &Object> = stores
        .iter()
        .map(|store| ((namespace(store), store.reference().name.as_str()), store))
        .collect();
    let find_store = |namespace: &str, name: &str| stores.get(&(namespace, name)).copied();
    let own = Archive::keys(cluster, &find_store);
    others
        .iter()
        .filter(|other| {
            namespace(other) != namespace(cluster)
                || other.reference().name != cluster.reference().name
        })
        .find(|other| Archive::keys(other, &find_store).iter().any(|key| own.contains(key)))
        .map(Object::reference)
}
