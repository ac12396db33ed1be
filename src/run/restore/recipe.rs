//! What a restore needs when the database is gone. Of its settings only listed fields are copied, because a resource
//! can hold keys and passwords.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::fields::pick;
use super::portable;
use crate::model::inventory::Definition;
use crate::operators::{DatabaseOperator, Undelete};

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

/// The fields in those parts whose values are no secrets.
const PLAIN_FIELDS: [&str; 34] = [
    "bucket",
    "bucketName",
    "claimName",
    "compression",
    "config",
    "container",
    "containerName",
    "credentials",
    "credentialsSecret",
    "crVersion",
    "destinationPath",
    "encryption",
    "encryptionKey",
    "endpoint",
    "endpointURL",
    "endpointUrl",
    "gkeEnvironment",
    "image",
    "imageName",
    "inheritFromAzureAD",
    "inheritFromIAMRole",
    "key",
    "name",
    "postgresVersion",
    "prefix",
    "region",
    "secretName",
    "secretsName",
    "serverName",
    "storageName",
    "type",
    "useDefaultAzureCredentials",
    "users",
    "version",
];

/// Endings of the names of a backup program's options that are no secrets.
const PLAIN_OPTIONS: [&str; 3] = ["-cipher-type", "-path", "-uri-style"];

/// Fields that hold whatever a user puts there.
const FREE_FIELDS: [&str; 7] =
    ["affinity", "annotations", "containerOptions", "env", "labels", "metadata", "tolerations"];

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
            let spec = plain("", &pick(&object.value()["spec"], &SECTIONS))?;
            Some((format!("{} {}", reference.kind, reference.name), spec))
        })
        .collect()
}

/// Returns the part of a field's value that is known to be no secret.
fn plain(field: &str, value: &Value) -> Option<Value> {
    let is_plain = PLAIN_FIELDS.contains(&field)
        || DatabaseOperator::all().any(|operator| operator.data.plain_fields.contains(&field))
        || PLAIN_OPTIONS.iter().any(|end| field.ends_with(end));
    match value {
        _ if FREE_FIELDS.contains(&field) => None,
        Value::Object(fields) => {
            let kept =
                fields.iter().filter_map(|(name, own)| Some((name.clone(), plain(name, own)?)));
            Some(kept.collect::<Map<_, _>>()).filter(|kept| !kept.is_empty()).map(Value::Object)
        }
        Value::Array(entries) => {
            let kept: Vec<Value> = entries.iter().filter_map(|entry| plain("", entry)).collect();
            (!kept.is_empty()).then_some(Value::Array(kept))
        }
        Value::String(text) => is_plain.then(|| without_credentials(text).into()),
        Value::Bool(_) | Value::Number(_) => is_plain.then(|| value.clone()),
        Value::Null => None,
    }
}

/// Removes the user, the password and the query from a URL. Any other string is unchanged.
pub(crate) fn without_credentials(text: &str) -> String {
    let Some((scheme, rest)) = text.split_once("://") else {
        // An endpoint may lack its scheme, and an image may have a digest.
        let has_login = text.contains('@') && !text.contains("@sha256:");
        return text.rsplit('@').next().filter(|_| has_login).unwrap_or(text).to_owned();
    };
    let address = rest.rsplit('@').next().unwrap_or_default();
    format!("{scheme}://{}", address.split(['?', '#']).next().unwrap_or_default())
}

/// Adds the names of the Secrets that settings refer to.
pub(crate) fn add_secrets(field: &str, value: &Value, names: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            let is_reference = field == "secret" || fields.contains_key("key");
            let name = value["name"].as_str().filter(|_| is_reference);
            names.extend(name.map(str::to_owned));
            for (name, own) in fields {
                add_secrets(name, own, names);
            }
        }
        Value::Array(entries) => entries.iter().for_each(|entry| add_secrets("", entry, names)),
        Value::String(name) if SECRET_FIELDS.contains(&field) => drop(names.insert(name.clone())),
        Value::String(_) | Value::Bool(_) | Value::Number(_) | Value::Null => {}
    }
}

/// Returns the directory in which a store keeps the backups of a database.
pub(crate) fn location(definition: &Definition, store: &Value) -> Option<String> {
    let store = plain("", store)?;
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
    let path: Vec<&str> =
        path.into_iter().flatten().map(|part| part.trim_end_matches('/')).collect();
    let endpoint = field(&["endpointURL", "endpointUrl", "endpoint"]);
    Some(path.join("/") + &endpoint.map(|url| format!(" at {url}")).unwrap_or_default())
}

/// Returns the objects that restore a database as it was, if `undelete` supports its operator. It archives to a new path, because
/// the old one has the only backup.
pub(crate) fn manifests(definition: &Definition, left_out: &mut Vec<String>) -> Option<Vec<Value>> {
    let cluster = definition.resource.as_deref()?;
    let undelete = Undelete::of_resource(cluster)?;
    let suffix = format!("-after-{:.8}", cluster.uid().unwrap_or("deletion"));
    let mut manifest = portable::manifest(cluster, left_out);
    manifest["spec"] = (undelete.restored_spec)(cluster, &manifest["spec"], &suffix)?;
    Some(
        definition
            .backup_objects
            .iter()
            .map(|store| portable::manifest(store, left_out))
            .chain([manifest])
            .collect(),
    )
}
