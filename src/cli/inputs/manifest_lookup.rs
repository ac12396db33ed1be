//! Looks up the objects that the backups of databases depend on in manifests.
//!
//! Manifests do not describe a whole cluster: they rarely include Secrets, and never show whether a
//! storage is reachable. Missing state is assumed to be fine, and each assumption is reported.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::api::policy::GROUP;
use crate::backup::{
    self, ClusterLookup, DatabaseKind, KIND, STORAGE_REACHABLE, Schema, SecretState,
};
use crate::base::object::{Object, ObjectRef};
use crate::operators::BackupPlugin;

/// API group and kind.
type Kind = (String, String);

const CRD_GROUP: &str = "apiextensions.k8s.io";
const CRD_KIND: &str = "CustomResourceDefinition";

/// Index of the manifests that the backups of databases depend on.
#[derive(Debug, Default)]
pub struct ManifestLookup {
    objects: BTreeMap<Kind, Vec<Object>>,
    secrets: BTreeMap<(String, String), SecretState>,
    assumed: RefCell<BTreeSet<String>>,
}

/// Returns the database kind of an object, or `None` if it is not a database.
#[must_use]
pub(crate) fn database_kind(object: &Object) -> Option<DatabaseKind> {
    backup::kinds().find(|it| object.is(it.group, it.kind))
}

impl ManifestLookup {
    /// Stores an object if it is relevant to backups. Only the key names of a Secret are stored.
    pub fn put(&mut self, object: &Object) {
        let reference = object.reference();
        if object.is("", "Secret") {
            let key = (reference.namespace.clone(), reference.name.clone());
            self.secrets.insert(key, SecretState::Present(keys(object)));
        } else if let Some(plugin) = BackupPlugin::all().find(|plugin| installs(object, plugin)) {
            let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": {
                "name": plugin.service, "namespace": reference.namespace, "labels": {plugin.label: plugin.name}}});
            self.objects
                .entry((String::new(), "Service".to_owned()))
                .or_default()
                .extend(Object::new(service));
        } else if is_relevant(object) {
            let kind = (reference.group.clone(), reference.kind.clone());
            self.objects.entry(kind).or_default().push(object.clone());
        }
    }

    /// Returns the schema for the API version of an object, if its CRD is among the manifests.
    #[must_use]
    pub fn schema(&self, object: &ObjectRef) -> Option<Schema> {
        let mut crds = self.all(CRD_GROUP, CRD_KIND).iter();
        let crd = crds.find(|it| defines(it.value(), &object.group, &object.kind))?;
        Schema::of(crd.value(), &object.version)
    }

    /// Returns and clears the assumptions made since the last call.
    #[must_use]
    pub(crate) fn take_assumptions(&self) -> Vec<String> {
        self.assumed.take().into_iter().collect()
    }

    fn all(&self, group: &str, kind: &str) -> &[Object] {
        let found = self.objects.get(&(group.to_owned(), kind.to_owned()));
        found.map_or(&[], Vec::as_slice)
    }

    fn assume(&self, assumption: String) {
        self.assumed.borrow_mut().insert(assumption);
    }

    /// Whether any BackupDefaults selects namespaces by their metadata.
    fn selects_namespaces(&self) -> bool {
        let mut all = self.all(GROUP, KIND).iter();
        all.any(|it| it.spec().get("appliesTo").get("namespaces").is_set())
    }
}

impl ClusterLookup for ManifestLookup {
    fn namespace(&self, name: &str) -> Option<Object> {
        let mut all = self.all("", "Namespace").iter();
        let found = all.find(|it| it.reference().name == name).cloned();
        if found.is_none() && self.selects_namespaces() {
            self.assume(format!("namespace {name} has no labels"));
        }
        let mut namespace = found.map_or_else(
            || json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}),
            |found| found.value().clone(),
        );
        // The API server gives every namespace this label, and a list of names selects by it.
        let labels = namespace["metadata"]["labels"].as_object().cloned();
        let mut labels = labels.unwrap_or_default();
        labels.insert("kubernetes.io/metadata.name".to_owned(), json!(name));
        namespace["metadata"]["labels"] = labels.into();
        Object::new(namespace).ok()
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let all = self.all(group, kind);
        // Recorded Services have no labels, and manifests rarely include the Services of an
        // operator.
        if all.is_empty() && (group, kind) == ("", "Service") {
            return None;
        }
        let in_namespace =
            |it: &&Object| namespace.is_empty() || it.reference().namespace == namespace;
        Some(all.iter().filter(in_namespace).cloned().collect())
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        let key = (namespace.to_owned(), name.to_owned());
        self.secrets.get(&key).cloned().unwrap_or_else(|| {
            self.assume(format!("Secret {namespace}/{name} exists"));
            SecretState::Keyless
        })
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        let mut all = self.all(GROUP, KIND).iter();
        let found = all.find(|it| it.reference().name == defaults);
        let condition = found.and_then(|it| storage_reachable(it.value()));
        condition.unwrap_or_else(|| {
            self.assume(format!("the storage of {KIND} {defaults} is reachable"));
            true
        })
    }
}

/// Whether an object is a release of the chart that has the Service of a backup plugin.
fn installs(object: &Object, plugin: &BackupPlugin) -> bool {
    ["Application", "HelmRelease"].contains(&object.reference().kind.as_str())
        && [
            "/spec/chart/spec/chart",
            "/spec/chartRef/name",
            "/spec/source/chart",
            "/spec/sources/0/chart",
        ]
        .iter()
        .any(|field| object.value().pointer(field).is_some_and(|chart| chart == plugin.chart))
}

fn is_relevant(object: &Object) -> bool {
    let group = object.reference().group.as_str();
    if object.is(CRD_GROUP, CRD_KIND) {
        return backup::kinds().any(|it| defines(object.value(), it.group, it.kind));
    }
    object.is("", "Namespace")
        || BackupPlugin::is_service(object)
        || object.is(GROUP, KIND)
        || BackupPlugin::all().any(|plugin| plugin.store.group() == group)
        || backup::kinds().any(|it| it.group == group)
}

fn defines(crd: &Value, group: &str, kind: &str) -> bool {
    let is = |pointer, expected| crd.pointer(pointer).and_then(Value::as_str) == Some(expected);
    is("/spec/group", group) && is("/spec/names/kind", kind)
}

fn keys(secret: &Object) -> BTreeSet<String> {
    let parts = ["data", "stringData"].map(|part| secret.value().get(part));
    let maps = parts.into_iter().flatten().filter_map(Value::as_object);
    maps.flat_map(|map| map.keys().cloned()).collect()
}

/// Returns the `StorageReachable` condition that the controller set on a BackupDefaults, if any.
fn storage_reachable(defaults: &Value) -> Option<bool> {
    let conditions = defaults.pointer("/status/conditions")?.as_array()?;
    let is = |it: &Value, key: &str, expected: &str| {
        it.get(key).and_then(Value::as_str) == Some(expected)
    };
    let found = conditions.iter().find(|it| is(it, "type", STORAGE_REACHABLE))?;
    Some(is(found, "status", "True"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lookup_of(objects: &[Value]) -> ManifestLookup {
        let mut lookup = ManifestLookup::default();
        for value in objects {
            lookup.put(&Object::new(value.clone()).unwrap());
        }
        lookup
    }

    #[test]
    fn missing_state_is_assumed_and_reported() {
        let lookup = lookup_of(&[]);
        assert_eq!(lookup.secret("shop", "keys"), SecretState::Keyless);
        assert!(lookup.is_reachable("default"));
        assert!(lookup.namespace("shop").is_some());
        let expected =
            ["Secret shop/keys exists", "the storage of BackupDefaults default is reachable"];
        assert_eq!(lookup.take_assumptions(), expected);
        assert!(lookup.take_assumptions().is_empty());
    }

    #[test]
    fn state_in_manifests_replaces_assumptions() {
        let secret = json!({"apiVersion": "v1", "kind": "Secret",
            "metadata": {"name": "keys", "namespace": "shop"}, "stringData": {"a": "x"}});
        let condition = json!([{"type": "StorageReachable", "status": "False"}]);
        let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "default"}, "status": {"conditions": condition}});
        let lookup = lookup_of(&[secret, defaults]);
        let keys = BTreeSet::from(["a".to_owned()]);
        assert_eq!(lookup.secret("shop", "keys"), SecretState::Present(keys));
        assert!(!lookup.is_reachable("default"));
        assert!(lookup.take_assumptions().is_empty());
        assert!(!format!("{lookup:?}").contains("\"x\""), "Secret values must not be stored");
    }

    #[test]
    fn plugin_presence_is_unknown_without_its_service() {
        assert_eq!(lookup_of(&[]).objects("", "Service", ""), None);
        let labels = json!({"cnpg.io/pluginName": "barman-cloud.cloudnative-pg.io"});
        let service = json!({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "barman", "namespace": "cnpg-system", "labels": labels}});
        let found = lookup_of(&[service]).objects("", "Service", "");
        assert_eq!(found.map(|it| it.len()), Some(1));
        let release = json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease",
            "metadata": {"name": "barman"}, "spec": {"chart": {"spec": {"chart": "plugin-barman-cloud"}}}});
        assert_eq!(lookup_of(&[release]).objects("", "Service", "").unwrap().len(), 1);
    }
}
