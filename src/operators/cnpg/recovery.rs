//! The spec of a Cluster that starts from the archive of another.

use serde_json::{Map, Value, json};

use crate::base::object::Object;
use crate::recover::fields::{items, merged, pick};

const ORIGIN: &str = "origin";

/// Returns the name of a Cluster's directory in its store.
pub(super) fn server_name(cluster: &Object) -> &str {
    let settings =
        archive_of(&cluster.value()["spec"]).map_or(&Value::Null, |(_, settings)| settings);
    let name = settings["serverName"].as_str().filter(|name| !name.is_empty());
    name.unwrap_or(&cluster.reference().name)
}

/// Returns the spec of a Cluster that starts from its own object store, if it has one. A drill takes its
/// scratch instance from this too, so that it proves the same restore.
pub(super) fn restored_spec(spec: &Value, name: &str) -> Option<Value> {
    let (pointer, settings) = archive_of(spec)?;
    let server =
        settings["serverName"].as_str().filter(|server| !server.is_empty()).unwrap_or(name);
    let settings = merged(settings.clone(), &json!({"serverName": server}));
    let origin = match pointer.strip_suffix("/parameters") {
        Some(plugin) => {
            json!({"name": ORIGIN, "plugin": {"name": spec.pointer(plugin)?["name"], "parameters": settings}})
        }
        None => json!({"name": ORIGIN, "barmanObjectStore": settings}),
    };
    let methods = spec["bootstrap"].as_object().into_iter().flat_map(Map::values);
    let recovery = methods.fold(json!({"source": ORIGIN}), |all, method| {
        merged(all, &pick(method, &["database", "owner", "secret"]))
    });
    let others = items(&spec["externalClusters"]).filter(|other| other["name"] != ORIGIN).cloned();
    let mut restored = spec.clone();
    restored["bootstrap"] = json!({"recovery": recovery});
    restored["externalClusters"] = [origin].into_iter().chain(others).collect();
    Some(restored)
}

/// Returns the settings that name the archive of a Cluster, and their place in its spec.
pub(super) fn archive_of(spec: &Value) -> Option<(String, &Value)> {
    let plugin = items(&spec["plugins"]).position(|plugin| {
        plugin["enabled"] != false && plugin["parameters"]["barmanObjectName"].is_string()
    });
    let pointer = plugin.map_or("/backup/barmanObjectStore".to_owned(), |position| {
        format!("/plugins/{position}/parameters")
    });
    let settings = spec.pointer(&pointer).filter(|settings| settings.is_object())?;
    Some((pointer, settings))
}

/// Returns the spec that restores a deleted Cluster, and archives under a server name that ends in `suffix`.
pub(super) fn with_new_archive(cluster: &Object, spec: &Value, suffix: &str) -> Option<Value> {
    let name = &cluster.reference().name;
    let mut spec = restored_spec(spec, name)?;
    let (pointer, _) = archive_of(&spec)?;
    spec.pointer_mut(&pointer)?["serverName"] = format!("{name}{suffix}").into();
    Some(spec)
}
