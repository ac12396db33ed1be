//! The archives in which a CloudNativePG Cluster stores its backups and WAL.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::backups::{ARCHIVING, IN_TREE, enabled};
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::BackupStore;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::{condition, list, text};
use crate::operators::cnpg::{CNPG, OBJECT_STORE};
use crate::operators::{ArchiveLocation, ArchiveSetting};

/// Location of a server's backups and WAL.
pub(crate) struct Archive<'w> {
    pub(crate) server: &'w str,
    pub(crate) store: Store<'w>,
}

pub(crate) enum Store<'w> {
    /// An ObjectStore of the plugin, by namespace and name.
    Object(&'w str, &'w str),
    /// Settings inline in a Cluster, or in the status of a Backup.
    Inline(&'w Value),
}

impl<'w> Archive<'w> {
    /// Returns the archives that a Cluster writes to.
    pub(crate) fn all_of(cluster: &'w Object) -> Vec<Self> {
        let resource = cluster.value();
        let name = cluster.reference().name.as_str();
        let inline = resource.pointer(IN_TREE);
        list(resource, "/spec/plugins")
            .iter()
            .filter(|plugin| enabled(plugin))
            .filter_map(|plugin| Self::of_plugin(plugin, namespace(cluster), name))
            .chain(inline.map(|settings| Self::inline(settings, name)))
            .collect()
    }

    pub(super) fn of_plugin(plugin: &'w Value, ns: &'w str, default: &'w str) -> Option<Self> {
        let store = text(plugin, "/parameters/barmanObjectName");
        let server = text(plugin, "/parameters/serverName");
        (!store.is_empty()).then_some(Self {
            server: if server.is_empty() { default } else { server },
            store: Store::Object(ns, store),
        })
    }

    pub(in crate::operators) fn inline(settings: &'w Value, default: &'w str) -> Self {
        let server = text(settings, "/serverName");
        Self {
            server: if server.is_empty() { default } else { server },
            store: Store::Inline(settings),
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
    pub(crate) fn location(&self, world: &World<'w>) -> Option<[&'w str; 2]> {
        self.location_among(&|namespace, name| world.find(OBJECT_STORE, namespace, name))
    }

    pub(super) fn backup_store(&self, world: &World<'w>) -> BackupStore {
        match self.store {
            Store::Inline(settings) => BackupStore::of(settings),
            Store::Object(namespace, name) => {
                world.find(OBJECT_STORE, namespace, name).map_or(BackupStore::Unknown, |store| {
                    BackupStore::of(&store.value()["spec"]["configuration"])
                })
            }
        }
    }

    fn location_among(&self, find_store: FindStore<'_, 'w>) -> Option<[&'w str; 2]> {
        match self.store {
            Store::Inline(settings) => location(settings),
            Store::Object(ns, name) => {
                location(find_store(ns, name)?.value().pointer("/spec/configuration")?)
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
                (Store::Inline(own), Store::Inline(other)) => location(own) == location(other),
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
        if condition(other.value(), ARCHIVING) != Some("True") {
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

fn location(settings: &Value) -> Option<[&str; 2]> {
    let location = ["/endpointURL", "/destinationPath"];
    let location = location.map(|field| text(settings, field).trim_end_matches('/'));
    (!location[1].is_empty()).then_some(location)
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
