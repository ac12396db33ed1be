//! What a restore needs when the database is gone.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::fields::pick;
use super::portable;
use crate::base::address::without_credentials;
use crate::model::inventory::Definition;
use crate::model::redact;
use crate::operators::Undelete;

/// The parts of a spec that say which version ran, and where its backups are.
const SECTIONS: [&str; 16] = [
    "backup",
    "backupProfiles",
    "backupSchedules",
    "backups",
    "configuration",
    "crVersion",
    "image",
    "imageName",
    "plugins",
    "postgresVersion",
    "rootPasswordSecretKeyRef",
    "secretName",
    "secrets",
    "secretsName",
    "storage",
    "version",
];

/// Fields in those parts that configure pods, and say nothing about the backups.
const POD_FIELDS: [&str; 8] = [
    "affinity",
    "annotations",
    "containerOptions",
    "env",
    "labels",
    "metadata",
    "resources",
    "tolerations",
];

/// Fields whose values are names of Secrets.
const SECRET_FIELDS: [&str; 7] = [
    "config",
    "credentials",
    "credentialsSecret",
    "encryptionKey",
    "secretName",
    "secretsName",
    "users",
];

/// Returns the version and the backup settings of a database, by the kind and name of their object.
pub(crate) fn settings(definition: &Definition) -> Map<String, Value> {
    let objects = definition.resource.iter().chain(definition.backup_objects.iter().take(2));
    objects
        .filter_map(|object| {
            let reference = object.reference();
            let mut manifest = pick(object.value(), &["apiVersion", "kind"]);
            manifest["spec"] = pick(&object.value()["spec"], &SECTIONS);
            redact::remove_unlisted(&mut manifest);

            let spec = without_pod_fields(&manifest["spec"])?;
            Some((format!("{} {}", reference.kind, reference.name), spec))
        })
        .collect()
}

/// Returns a value without [`POD_FIELDS`], or `None` if nothing is left of it.
fn without_pod_fields(value: &Value) -> Option<Value> {
    match value {
        Value::Object(fields) => {
            let kept: Map<String, Value> = fields
                .iter()
                .filter(|(name, _)| !POD_FIELDS.contains(&name.as_str()))
                .filter_map(|(name, field)| Some((name.clone(), without_pod_fields(field)?)))
                .collect();
            (!kept.is_empty()).then_some(Value::Object(kept))
        }
        Value::Array(entries) => {
            let kept: Vec<Value> = entries.iter().filter_map(without_pod_fields).collect();
            (!kept.is_empty()).then_some(Value::Array(kept))
        }
        Value::String(_) | Value::Bool(_) | Value::Number(_) => Some(value.clone()),
        Value::Null => None,
    }
}

/// Adds the names of the Secrets that settings refer to.
pub(crate) fn add_secrets(field: &str, value: &Value, names: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            let is_reference = field == "secret" || fields.contains_key("key");
            let name = value["name"].as_str().filter(|_| is_reference);
            names.extend(name.map(str::to_owned));
            for (name, field) in fields {
                add_secrets(name, field, names);
            }
        }
        Value::Array(entries) => entries.iter().for_each(|entry| add_secrets("", entry, names)),
        Value::String(name) if SECRET_FIELDS.contains(&field) => drop(names.insert(name.clone())),
        Value::String(_) | Value::Bool(_) | Value::Number(_) | Value::Null => {}
    }
}

/// Returns the directory in which a store keeps the backups of a database.
pub(crate) fn location(definition: &Definition, store: &Value) -> Option<String> {
    let store = without_pod_fields(store)?;
    let parts =
        || std::iter::once(&store).chain(store.as_object().into_iter().flat_map(Map::values));
    let field =
        |names: &[&str]| parts().find_map(|part| names.iter().find_map(|name| part[name].as_str()));
    let server = definition
        .resource
        .as_deref()
        .and_then(|resource| (Undelete::of_resource(resource)?.backup_directory)(resource));
    let directory =
        field(&["destinationPath", "bucket", "bucketName", "container", "containerName"]);
    let path = [directory.or(field(&["claimName", "name"])), field(&["prefix"]).or(server)];
    let path: Vec<String> = path
        .into_iter()
        .flatten()
        .map(|part| without_credentials(part.trim_end_matches('/')))
        .collect();
    let endpoint = field(&["endpointURL", "endpointUrl", "endpoint"]).map(without_credentials);
    Some(path.join("/") + &endpoint.map(|url| format!(" at {url}")).unwrap_or_default())
}

/// Returns the objects that restore a database as it was, if `undelete` supports its operator. It archives to a new path, because
/// the old one has the only backup.
pub(crate) fn manifests(definition: &Definition, left_out: &mut Vec<String>) -> Option<Vec<Value>> {
    let cluster = definition.resource.as_deref()?;
    let undelete = Undelete::of_resource(cluster)?;
    let suffix = format!("-after-{:.8}", cluster.uid().unwrap_or("deletion"));

    // The restored spec has copies of some settings, and `left_out` has to name those too.
    let mut restored = cluster.value().clone();
    restored["spec"] = (undelete.restored_spec)(cluster, &cluster.value()["spec"], &suffix)?;
    let manifest = portable::manifest(&cluster.with_value(restored), left_out);
    Some(
        definition
            .backup_objects
            .iter()
            .map(|store| portable::manifest(store, left_out))
            .chain([manifest])
            .collect(),
    )
}
