//! The objects that a draft of BackupDefaults depends on, as its author can read them.

use super::database::DatabaseArgs;
use crate::backup::{ClusterLookup, SecretState};
use crate::base::object::Object;
use crate::cli::inputs::cluster::read_world;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::operators::BackupPlugin;

pub(super) struct DraftLookup<'a> {
    args: &'a DatabaseArgs,
    /// The Services of the backup plugins, if they are known.
    plugins: Option<Vec<Object>>,
    /// Their stores in the namespace of the database.
    stores: Vec<Object>,
}

impl<'a> DraftLookup<'a> {
    /// Reads the world, or else the live cluster.
    pub(super) fn read(args: &'a DatabaseArgs, namespace: &str) -> anyhow::Result<Self> {
        let cluster = &args.scope.cluster;
        if cluster.world.is_empty() {
            return cluster.live.with_client(async |client| {
                let client = DynamicClient::new(client);
                let services = kind_ref("", "v1", "Service", "");
                let mut found = Self { args, plugins: Some(Vec::new()), stores: Vec::new() };
                for plugin in BackupPlugin::all() {
                    match (
                        &mut found.plugins,
                        client.list(&services, plugin.label, Consistency::Latest).await,
                    ) {
                        (Some(all), Ok(listed)) => all.extend(listed),
                        (all, _) => *all = None,
                    }
                    let stores = kind_ref(
                        plugin.store.group(),
                        plugin.store_version,
                        plugin.store.name(),
                        namespace,
                    );
                    found.stores.extend(
                        client.list(&stores, "", Consistency::Latest).await.unwrap_or_default(),
                    );
                }
                found
            });
        }
        let world = read_world(&ManifestReader::default(), &cluster.world)?;
        let objects = || world.manifests.iter().map(|manifest| &manifest.object);
        let plugins: Vec<Object> =
            objects().filter(|object| BackupPlugin::is_service(object)).cloned().collect();
        let stores = objects()
            .filter(|object| {
                BackupPlugin::all()
                    .any(|plugin| object.is(plugin.store.group(), plugin.store.name()))
            })
            .filter(|store| store.reference().namespace == namespace);
        Ok(Self {
            args,
            plugins: Some(plugins).filter(|plugins| !plugins.is_empty()),
            stores: stores.cloned().collect(),
        })
    }

    /// Adds an ObjectStore that the draft creates.
    pub(super) fn add_store(&mut self, store: Object) {
        self.stores.push(store);
    }
}

impl ClusterLookup for DraftLookup<'_> {
    fn namespace(&self, _: &str) -> Option<Object> {
        None
    }

    fn objects(&self, _: &str, kind: &str, _: &str) -> Option<Vec<Object>> {
        if BackupPlugin::is_store(kind) { Some(self.stores.clone()) } else { self.plugins.clone() }
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        match self.args.secret_keys(namespace, name) {
            Ok(Some(keys)) => SecretState::Present(keys),
            Ok(None) => SecretState::Absent,
            // The command reports that itself.
            Err(_) => SecretState::Keyless,
        }
    }

    fn is_reachable(&self, _: &str) -> bool {
        false
    }
}
