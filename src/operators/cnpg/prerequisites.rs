//! What BackupDefaults need for the Barman Cloud plugin: the plugin itself, and an ObjectStore in each namespace.

use serde_json::{Value, json};

use super::defaults::{IN_TREE_STORE, has_plugin};
use super::object_store::{barman_configuration, is_probed_bucket, object_stores, secret_keys_of};
use super::plugin::PLUGIN;
use crate::backup::Prerequisites;
use crate::base::object::{Object, api_version};

/// Whether a Cluster would get the Barman Cloud plugin, and not the in-tree store.
fn uses_plugin(needs: Prerequisites<'_>) -> bool {
    needs.overridden(IN_TREE_STORE).is_none() || has_plugin(needs.cluster) == Some(true)
}

pub(super) fn missing_everywhere(needs: Prerequisites<'_>) -> Vec<String> {
    if !uses_plugin(needs) {
        return Vec::new();
    }
    match has_plugin(needs.cluster) {
        Some(true) => Vec::new(),
        Some(false) => vec!["install the Barman Cloud plugin of CloudNativePG".to_owned()],
        None => vec!["check that the Barman Cloud plugin is installed".to_owned()],
    }
}

pub(super) fn missing_in(needs: Prerequisites<'_>, namespace: &str) -> Vec<String> {
    let storage = &needs.defaults.spec.storage;
    let mut steps = Vec::new();
    if uses_plugin(needs) {
        let stores = object_stores(needs.cluster, namespace).unwrap_or_default();
        let store = stores.iter().find(|store| store.reference().name == storage.name);
        steps.extend(object_store_step(needs, namespace, store));
        let trusted = store.and_then(|store| store.at(&["spec", "configuration", "endpointCA"]));
        if let (Some(ca), None) = (needs.defaults.ca_selector(), trusted) {
            steps.push(format!(
                "set spec.configuration.endpointCA of ObjectStore {namespace}/{} to {ca}",
                storage.name
            ));
        }
        if let Some(store) = store {
            for (secret, keys) in secret_keys_of(store) {
                steps.extend(needs.secret_step(namespace, secret, &keys));
            }
            return steps;
        }
    }
    steps.extend(needs.storage_secret_step(namespace));
    steps
}

/// Returns the ObjectStore that the databases of a namespace need, unless there is one.
pub(super) fn missing_store(needs: Prerequisites<'_>, namespace: &str) -> Option<Value> {
    let storage = &needs.defaults.spec.storage;
    let stores = object_stores(needs.cluster, namespace).unwrap_or_default();
    if !uses_plugin(needs) || stores.iter().any(|store| store.reference().name == storage.name) {
        return None;
    }
    let configuration = barman_configuration(needs.defaults, &destination(needs, namespace));
    Some(json!({
        "apiVersion": api_version(PLUGIN.store.group(), PLUGIN.store_version),
        "kind": PLUGIN.store.name(),
        "metadata": {"name": storage.name, "namespace": namespace},
        "spec": {"configuration": configuration, "retentionPolicy": "7d"},
    }))
}

fn destination(needs: Prerequisites<'_>, namespace: &str) -> String {
    format!("s3://{}/{namespace}", needs.defaults.spec.storage.s3.bucket)
}

fn object_store_step(
    needs: Prerequisites<'_>,
    namespace: &str,
    store: Option<&Object>,
) -> Option<String> {
    let storage = &needs.defaults.spec.storage;
    let endpoint = match &storage.s3.endpoint_url {
        Some(url) => format!("the endpointURL {url}"),
        None => "no endpointURL".to_owned(),
    };
    let name = format!("ObjectStore {namespace}/{}", storage.name);
    let settings = format!("the destinationPath {} and {endpoint}", destination(needs, namespace));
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
