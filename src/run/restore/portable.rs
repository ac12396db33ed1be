//! Turns a stored object into a manifest that can be created again, and that holds no credential.

use serde_json::{Value, json};

use super::fields::{merged, pick};
use super::recipe::without_credentials;
use crate::base::object::Object;
use crate::operators::DatabaseOperator;

/// Starts of the annotations that belong to one life of an object.
const TRANSIENT: [&str; 9] = [
    "deployment.kubernetes.io/",
    "firebreak.dev/confirm-deletion",
    "firebreak.dev/deletion-",
    "firebreak.dev/restored-from",
    "firebreak.dev/undeleted-from",
    "kubectl.kubernetes.io/",
    "pv.kubernetes.io/",
    "volume.beta.kubernetes.io/storage-provisioner",
    "volume.kubernetes.io/",
];

/// Ends of the names of fields, variables and options that hold a credential.
const SECRET_NAMES: [&str; 13] = [
    "auth",
    "cookie",
    "credential",
    "credentials",
    "key",
    "key_id",
    "pass",
    "passphrase",
    "passwd",
    "password",
    "pwd",
    "secret",
    "token",
];

/// Returns the manifest of an object, and adds the paths of the fields that were left out of it to `left_out`.
pub(crate) fn manifest(object: &Object, left_out: &mut Vec<String>) -> Value {
    let reference = object.reference();
    let mut metadata =
        pick(&object.value()["metadata"], &["annotations", "labels", "name", "namespace"]);
    if let Some(annotations) = metadata.get_mut("annotations").and_then(Value::as_object_mut) {
        let of_operators =
            DatabaseOperator::all().flat_map(|operator| operator.data.transient_annotations);
        let transient = TRANSIENT.iter().chain(of_operators);
        annotations.retain(|key, _| !transient.clone().any(|start| key.starts_with(start)));
    }
    let mut manifest = merged(
        pick(object.value(), &["apiVersion", "kind", "spec"]),
        &json!({"metadata": metadata}),
    );
    // These statements run only in an empty database.
    if let Some(Value::Object(initdb)) = manifest.pointer_mut("/spec/bootstrap/initdb") {
        initdb.retain(|key, _| !key.starts_with("postInit"));
    }
    let mut paths = Vec::new();
    redact("", &mut manifest, &mut paths);
    left_out.extend(paths.iter().map(|path| {
        format!("{} {}: {}", reference.kind, reference.name, path.trim_start_matches('.'))
    }));
    manifest
}

fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    // It only switches a check off.
    if name.contains("allow_empty") {
        return false;
    }
    SECRET_NAMES.iter().any(|end| name.ends_with(end))
        || name.contains("password")
            && !["_file", "_encryption"].iter().any(|end| name.ends_with(end))
}

/// Whether a field names a Secret or a key in it, as `credentialsSecret` and `topologyKey` do.
fn is_reference(field: &str) -> bool {
    ["credentials", "encryptionKey", "key", "topologyKey"].contains(&field)
        || field.ends_with("TopologyKey")
        || field.ends_with("Secret")
        || field.ends_with("Name")
        || field.starts_with("checksum/")
}

/// Whether a value is spelled out, and does not come from a variable or a file.
fn is_literal(value: &str) -> bool {
    !value.is_empty()
        && !value.starts_with(['$', '/', '`', '-'])
        && !["false", "no", "off", "on", "true", "yes"].contains(&value)
}

/// Whether a command, an address or a piece of configuration has a credential in it.
fn has_credential(text: &str) -> bool {
    let is_in_line = |line: &str| {
        let words: Vec<&str> = line
            .split(|letter: char| letter.is_whitespace() || "=\"'\\".contains(letter))
            .filter(|word| !word.is_empty())
            .collect();
        let has_login = |word: &&str| {
            word.contains(':') && !word.contains('$') && without_credentials(word) != *word
        };
        let is_mysql_option = |word: &&str| {
            (line.contains("mysql") || line.contains("mariadb"))
                && word.strip_prefix("-p").is_some_and(is_literal)
        };
        let takes_secret = |word: &str| {
            !word.contains('$') && is_secret_name(word.trim_end_matches(':'))
                || word == "BY" && line.contains("IDENTIFIED")
                || word == "-a" && line.contains("-cli")
        };
        words.iter().any(|word| has_login(word) || is_mysql_option(word))
            || words.windows(2).any(|pair| takes_secret(pair[0]) && is_literal(pair[1]))
    };
    text.contains("PRIVATE KEY") || text.lines().any(is_in_line)
}

fn redact(path: &str, value: &mut Value, left_out: &mut Vec<String>) {
    let variable = value["name"].as_str().unwrap_or_default().to_owned();
    for (position, entry) in value.as_array_mut().into_iter().flatten().enumerate() {
        let name = entry["name"].as_str().map_or_else(|| position.to_string(), str::to_owned);
        redact(&format!("{path}[{name}]"), entry, left_out);
    }
    let Value::Object(fields) = value else { return };
    fields.retain(|field, own| {
        // It lists what firebreak has added, and that names Secrets without holding any.
        if field == crate::backup::record::ANNOTATION {
            return true;
        }
        let path = format!("{path}.{field}");
        let is_named = if field == "value" {
            is_secret_name(&variable)
        } else {
            is_secret_name(field) && !is_reference(field)
        };
        let separator = if ["args", "command"].contains(&field.as_str()) { " " } else { "\n" };
        let words: Vec<&str> =
            own.as_array().into_iter().flatten().chain([&*own]).filter_map(Value::as_str).collect();
        let text = words.join(separator);
        let is_switch = ["", "false", "no", "off", "on", "true", "yes"].contains(&text.as_str());
        if is_named && !is_switch && !text.starts_with("$(") || has_credential(&text) {
            left_out.push(path);
            // An address is of use without its login.
            let address = (words.len() == 1 && field.to_lowercase().contains("endpoint"))
                .then(|| without_credentials(&text));
            *own = address.into();
            return !own.is_null();
        }
        redact(&path, own, left_out);
        true
    });
}

/// Returns the path or the handle by which two volumes can share one disk.
pub(crate) fn disk_of(volume: &Object) -> String {
    let fields = [
        "/csi/volumeHandle",
        "/hostPath/path",
        "/local/path",
        "/nfs/path",
        "/awsElasticBlockStore/volumeID",
        "/gcePersistentDisk/pdName",
        "/azureDisk/diskURI",
    ];
    let disk = fields.iter().find_map(|field| volume.value()["spec"].pointer(field)?.as_str());
    disk.unwrap_or_default().trim_end_matches('/').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn portable(spec: &Value) -> (Value, Vec<String>) {
        let object = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec});
        let mut left_out = Vec::new();
        (manifest(&Object::new(object).unwrap(), &mut left_out)["spec"].take(), left_out)
    }

    #[test]
    fn credentials_are_left_out_and_named() {
        for spec in [
            json!({"env": [{"name": "MYSQL_ROOT_PASSWORD", "value": "$hunter2"}]}),
            json!({"env": [{"name": "SOURCE", "value": "postgres://app:hunter2@db/app"}]}),
            json!({"env": [{"name": "DATA_SOURCE_NAME", "value": "app:hunter2@(db:3306)/"}]}),
            json!({"args": ["--requirepass", "hunter2"]}),
            json!({"command": ["mysqladmin", "ping", "-phunter2"]}),
            json!({"command": ["sh", "-c", "mysql -e \"CREATE USER app IDENTIFIED BY 'hunter2'\""]}),
            json!({"global": {"repo1-cipher-pass": "hunter2"}}),
            json!({"pg_hba": ["host all all all ldap ldapbindpasswd=hunter2"]}),
            json!({"connectionParameters": {"password": "hunter2"}}),
            json!({"endpointURL": "https://s3.example.com/?signature=hunter2"}),
        ] {
            let (kept, left_out) = portable(&spec);
            assert!(!kept.to_string().contains("hunter2"), "{kept}");
            assert_eq!(left_out.len(), 1, "{spec}");
        }
    }

    #[test]
    fn references_and_settings_stay() {
        let spec = json!({
            "env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}}, {"name": "ALLOW_EMPTY_PASSWORD", "value": "yes"}],
            "command": ["sh", "-c", "mysqladmin ping -p\"$MYSQL_ROOT_PASSWORD\" --password=$PASSWORD"],
            "image": "mysql:8@sha256:00",
            "topologyKey": "kubernetes.io/hostname",
            "affinity": {"antiAffinityTopologyKey": "kubernetes.io/hostname"},
            "parameters": {"password_encryption": "scram-sha-256"},
            "pg_hba": ["hostssl all all all password", "host all all all reject"],
        });
        assert_eq!(portable(&spec), (spec, Vec::new()));
    }
}
