//! Everything that BackupDefaults need before they add backups to a kind of database. Injection
//! stops at the first obstacle; this lists them all, as instructions.

use serde_json::{Value, json};

use super::{ALL, Dialect};
use crate::api::backup_defaults::MissingSecret;
use crate::backup::context::{ClusterLookup, STORAGE_REACHABLE, SecretState};
use crate::backup::defaults::CompiledDefaults;
use crate::base::gitops::FIELD_MANAGER;
use crate::base::object::Object;
use crate::operators::cnpg::BARMAN_PLUGIN_GROUP;
use crate::operators::cnpg::defaults as cnpg;
use crate::operators::cnpg::object_store::{
    barman_configuration, is_probed_bucket, object_stores, secret_keys_of,
};
use crate::operators::crunchy::defaults as crunchy;
use crate::operators::oracle::defaults as innodb_cluster;
use crate::operators::percona::defaults as percona;
use crate::operators::percona_postgresql::defaults as percona_pg;
use crate::operators::zalando::defaults as zalando;

/// Annotation of a BackupDefaults that enables the test of its storage.
pub(crate) const VERIFY_STORAGE: &str = "firebreak.dev/verify-storage";

/// Whether a kind gets no backups before its storage is verified, because its log would fill the disk.
pub(crate) fn needs_verified_storage(kind: &str) -> bool {
    kind == cnpg::DIALECT.kind || uses_pgbackrest(kind)
}

fn uses_pgbackrest(kind: &str) -> bool {
    [crunchy::DIALECT.kind, percona_pg::KIND].contains(&kind)
}

/// The prerequisites of one BackupDefaults for one kind of database.
#[derive(Clone, Copy)]
pub(crate) struct Prerequisites<'a> {
    dialect: &'static Dialect,
    defaults: &'a CompiledDefaults,
    cluster: &'a dyn ClusterLookup,
}

impl<'a> Prerequisites<'a> {
    /// Returns `None` if BackupDefaults do not support the kind.
    pub(crate) fn of(
        (group, kind): (&str, &str),
        defaults: &'a CompiledDefaults,
        cluster: &'a dyn ClusterLookup,
    ) -> Option<Self> {
        let dialect = ALL.iter().find(|dialect| dialect.group == group && dialect.kind == kind)?;
        Some(Self { dialect, defaults, cluster })
    }

    /// Returns what is missing for all namespaces. `object` is the BackupDefaults with its status.
    pub(crate) fn missing_everywhere(self, object: &Object) -> Vec<String> {
        let spec = &self.defaults.spec;
        let kind = self.dialect.kind;
        let mut steps = Vec::new();
        if self.uses_plugin() {
            steps.extend(match cnpg::has_plugin(self.cluster) {
                Some(true) => None,
                Some(false) => Some("install the Barman Cloud plugin of CloudNativePG".to_owned()),
                None => Some("check that the Barman Cloud plugin is installed".to_owned()),
            });
        }
        let endpoint = spec.storage.s3.endpoint_url.as_deref().unwrap_or_default();
        if uses_pgbackrest(kind) && endpoint.starts_with("http://") {
            steps.push(
                "use an https URL in spec.storage.s3.endpointUrl, as pgBackRest requires"
                    .to_owned(),
            );
        }
        if uses_pgbackrest(kind) && spec.storage.s3.region.is_none() {
            steps.push("set spec.storage.s3.region, as pgBackRest requires".to_owned());
        }
        let has_images = spec.images.keys().any(|name| self.dialect.is_named(name));
        if self.dialect.backup_image.is_some() && !has_images {
            steps.push(format!(
                "set spec.images.{kind} to the backup image for your server or operator release"
            ));
        }
        if kind == zalando::DIALECT.kind && self.overridden(zalando::ENABLE) != Some(&json!(true)) {
            steps.push(format!(
                "give the operator a bucket for logical backups, and then set spec.overrides.{kind}.{} to true",
                zalando::ENABLE
            ));
        }
        if needs_verified_storage(kind) && !self.cluster.is_reachable(&self.defaults.name) {
            steps.extend(storage_step(object));
        }
        steps
    }

    /// Returns what is missing in one namespace.
    pub(crate) fn missing_in(self, namespace: &str) -> Vec<String> {
        let storage = &self.defaults.spec.storage;
        let mut steps = Vec::new();
        if self.uses_plugin() {
            let stores = object_stores(self.cluster, namespace).unwrap_or_default();
            let store = stores.iter().find(|store| store.reference().name == storage.name);
            steps.extend(self.object_store_step(namespace, store));
            let trusted =
                store.and_then(|store| store.at(&["spec", "configuration", "endpointCA"]));
            if let (Some(ca), None) = (self.defaults.ca_selector(), trusted) {
                steps.push(format!(
                    "set spec.configuration.endpointCA of ObjectStore {namespace}/{} to {ca}",
                    storage.name
                ));
            }
            if let Some(store) = store {
                for (secret, keys) in secret_keys_of(store) {
                    steps.extend(self.secret_step(namespace, secret, &keys));
                }
                return steps;
            }
        }
        let keys = self.secret_keys();
        if !keys.is_empty() {
            steps.extend(self.secret_step(namespace, &storage.s3.credentials_secret, keys));
        }
        steps
    }

    /// Returns the keys of the storage Secret. One that starts with `*` is a suffix.
    pub(crate) fn secret_keys(self) -> &'static [&'static str] {
        match self.dialect.kind {
            kind if uses_pgbackrest(kind) => &["*.conf"],
            kind if kind == zalando::DIALECT.kind => &[],
            kind if kind == innodb_cluster::DIALECT.kind => innodb_cluster::SECRET_KEYS,
            _ => percona::SECRET_KEYS,
        }
    }

    /// Returns the ObjectStore that the databases of a namespace need, unless there is one.
    pub(crate) fn missing_object_store(self, namespace: &str) -> Option<Value> {
        let storage = &self.defaults.spec.storage;
        let stores = object_stores(self.cluster, namespace).unwrap_or_default();
        if !self.uses_plugin() || stores.iter().any(|store| store.reference().name == storage.name)
        {
            return None;
        }
        let configuration = barman_configuration(self.defaults, &self.destination(namespace));
        Some(json!({
            "apiVersion": format!("{BARMAN_PLUGIN_GROUP}/v1"),
            "kind": "ObjectStore",
            "metadata": {"name": storage.name, "namespace": namespace},
            "spec": {"configuration": configuration, "retentionPolicy": "7d"},
        }))
    }

    fn overridden(self, field: &str) -> Option<&'a Value> {
        self.defaults.overrides_for(self.dialect)?.get(field)
    }

    /// Whether a Cluster would get the Barman Cloud plugin, and not the in-tree store.
    fn uses_plugin(self) -> bool {
        *self.dialect == cnpg::DIALECT
            && (self.overridden(cnpg::IN_TREE_STORE).is_none()
                || cnpg::has_plugin(self.cluster) == Some(true))
    }

    fn destination(self, namespace: &str) -> String {
        format!("s3://{}/{namespace}", self.defaults.spec.storage.s3.bucket)
    }

    fn object_store_step(self, namespace: &str, store: Option<&Object>) -> Option<String> {
        let storage = &self.defaults.spec.storage;
        let endpoint = match &storage.s3.endpoint_url {
            Some(url) => format!("the endpointURL {url}"),
            None => "no endpointURL".to_owned(),
        };
        let name = format!("ObjectStore {namespace}/{}", storage.name);
        let settings =
            format!("the destinationPath {} and {endpoint}", self.destination(namespace));
        let Some(store) = store else {
            return Some(format!("create {name} with {settings}"));
        };
        let configuration = &store.value()["spec"]["configuration"];
        let path = configuration["destinationPath"].as_str().unwrap_or_default();
        let fits = path.split('/').any(|segment| segment == namespace)
            && is_probed_bucket(&storage.s3, path, configuration["endpointURL"].as_str());
        (!fits).then(|| {
            format!(
                "{name} is not in the bucket of these defaults, or its path lacks the namespace; set spec.storage.name to a new ObjectStore with {settings}, because a change to this one would move the archives that use it"
            )
        })
    }

    /// Returns what a Secret lacks. A key that starts with `*` is a suffix.
    fn secret_step(self, namespace: &str, name: &str, keys: &[&str]) -> Option<String> {
        let secret = format!("Secret {namespace}/{name}");
        let keys: Vec<&str> = keys.iter().copied().chain(self.defaults.ca_key_in(name)).collect();
        let all = keys.join(" and ");
        match self.cluster.secret(namespace, name) {
            SecretState::Keyless => None,
            SecretState::Absent => Some(format!("create {secret} with {all}")),
            SecretState::Untold if self.defaults.spec.missing_secret == MissingSecret::Inject => {
                None
            }
            SecretState::Untold => Some(format!(
                "add {name} to the chart value backups.secrets, so that firebreak may check {secret}, which needs {all}"
            )),
            SecretState::Present(present) => {
                let is_present = |key: &str| match key.strip_prefix('*') {
                    Some(suffix) => present.iter().any(|found| found.ends_with(suffix)),
                    None => present.contains(key),
                };
                let missing: Vec<&str> =
                    keys.iter().copied().filter(|key| !is_present(key)).collect();
                (!missing.is_empty()).then(|| format!("add {} to {secret}", missing.join(" and ")))
            }
        }
    }
}

/// Returns what a BackupDefaults needs for the test of its storage to pass. A draft that enables the
/// test needs nothing.
pub(crate) fn storage_step(object: &Object) -> Option<String> {
    if object.annotation(VERIFY_STORAGE) != Some("true") {
        let name = &object.reference().name;
        return Some(format!(
            "to test the storage, run: kubectl annotate backupdefaults {name} {VERIFY_STORAGE}=true --overwrite --field-manager {FIELD_MANAGER}"
        ));
    }
    let conditions = object.at(&["status", "conditions"]).and_then(Value::as_array);
    let failure = conditions
        .into_iter()
        .flatten()
        .find(|condition| condition["type"] == STORAGE_REACHABLE && condition["status"] == "False");
    match failure.and_then(|condition| condition["message"].as_str()) {
        Some(message) => Some(format!("repair the test of the storage: {message}")),
        None if object.uid().is_none() => None,
        None => Some("wait for the test of the storage, which takes a few seconds".to_owned()),
    }
}
