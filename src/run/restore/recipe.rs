//! What a restore needs when the database is gone. Of its settings only listed fields are copied, because a resource
//! can hold keys and passwords.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::fields::{items, merged, pick};
use super::portable;
use crate::base::object::Object;
use crate::model::inventory::Definition;
use crate::operators::{cnpg, crunchy};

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
const PLAIN_FIELDS: [&str; 35] = [
    "barmanObjectName",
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

/// Endings of the names of pgBackRest's options that are no secrets.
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
    let is_plain =
        PLAIN_FIELDS.contains(&field) || PLAIN_OPTIONS.iter().any(|end| field.ends_with(end));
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
    let server = definition.resource.as_deref().and_then(server_name);
    let directory =
        field(&["destinationPath", "bucket", "bucketName", "container", "containerName"]);
    let path = [directory.or(field(&["claimName", "name"])), field(&["prefix"]).or(server)];
    let path: Vec<&str> =
        path.into_iter().flatten().map(|part| part.trim_end_matches('/')).collect();
    let endpoint = field(&["endpointURL", "endpointUrl", "endpoint"]);
    Some(path.join("/") + &endpoint.map(|url| format!(" at {url}")).unwrap_or_default())
}

const ORIGIN: &str = "origin";

/// Returns the name of a CloudNativePG Cluster's directory in its store.
pub(crate) fn server_name(cluster: &Object) -> Option<&str> {
    let settings =
        archive_of(&cluster.value()["spec"]).map_or(&Value::Null, |(_, settings)| settings);
    let name = settings["serverName"].as_str().filter(|name| !name.is_empty());
    cluster.is(cnpg::GROUP, "Cluster").then(|| name.unwrap_or(&cluster.reference().name))
}

/// Returns the spec of a CloudNativePG Cluster that starts from its own object store, if it has one. A drill takes its
/// scratch instance from this too, so that it proves the same restore.
pub(crate) fn restored_spec(spec: &Value, name: &str) -> Option<Value> {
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
fn archive_of(spec: &Value) -> Option<(String, &Value)> {
    let plugin = items(&spec["plugins"]).position(|plugin| {
        plugin["enabled"] != false && plugin["parameters"]["barmanObjectName"].is_string()
    });
    let pointer = plugin.map_or("/backup/barmanObjectStore".to_owned(), |position| {
        format!("/plugins/{position}/parameters")
    });
    let settings = spec.pointer(&pointer).filter(|settings| settings.is_object())?;
    Some((pointer, settings))
}

/// Returns the objects that restore a database of CloudNativePG or Crunchy as it was. It archives to a new path, because
/// the old one has the only backup.
pub(crate) fn manifests(definition: &Definition, left_out: &mut Vec<String>) -> Option<Vec<Value>> {
    let cluster = definition.resource.as_deref().filter(|own| {
        own.is(cnpg::GROUP, "Cluster") || own.is(crunchy::GROUP, "PostgresCluster")
    })?;
    let name = &cluster.reference().name;
    let suffix = format!("-after-{:.8}", cluster.uid().unwrap_or("deletion"));
    let mut manifest = portable::manifest(cluster, left_out);
    manifest["spec"] = if cluster.reference().group == crunchy::GROUP {
        crate::operators::crunchy::drill::restored_spec(
            &manifest["spec"],
            &cluster.value()["status"],
            &suffix,
        )?
    } else {
        let mut spec = restored_spec(&manifest["spec"], name)?;
        let (pointer, _) = archive_of(&spec)?;
        spec.pointer_mut(&pointer)?["serverName"] = format!("{name}{suffix}").into();
        spec
    };
    Some(
        definition
            .backup_objects
            .iter()
            .map(|store| portable::manifest(store, left_out))
            .chain([manifest])
            .collect(),
    )
}
