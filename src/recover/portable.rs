//! Turns a stored object into a manifest that can be created again, and that holds no credential.

use serde_json::{Value, json};

use super::fields::{merged, pick};
use crate::base::object::Object;
use crate::model::redact;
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

/// Returns the manifest of an object, and adds the paths of the fields that were left out of it to `left_out`.
pub(crate) fn manifest(object: &Object, left_out: &mut Vec<String>) -> Value {
    let mut metadata =
        pick(&object.value()["metadata"], &["annotations", "labels", "name", "namespace"]);
    remove_transient_annotations(&mut metadata);
    let mut manifest = merged(
        pick(object.value(), &["apiVersion", "kind", "spec"]),
        &json!({"metadata": metadata}),
    );
    // These statements run only in an empty database.
    if let Some(Value::Object(initdb)) = manifest.pointer_mut("/spec/bootstrap/initdb") {
        initdb.retain(|key, _| !key.starts_with("postInit"));
    }

    let paths = redact::remove_unlisted(&mut manifest);
    left_out.extend(paths.iter().map(|path| format!("{}{path}", label_of(object))));
    manifest
}

pub(super) fn remove_transient_annotations(metadata: &mut Value) {
    let Some(Value::Object(annotations)) = metadata.get_mut("annotations") else { return };

    let of_operators =
        DatabaseOperator::all().flat_map(|operator| operator.data.transient_annotations);
    let transient = TRANSIENT.iter().chain(of_operators);
    annotations.retain(|key, _| !transient.clone().any(|start| key.starts_with(start)));
}

/// Returns the start of the entries of `left_out` that are about an object.
pub(crate) fn label_of(object: &Object) -> String {
    let reference = object.reference();
    format!("{} {}: ", reference.kind, reference.name)
}

/// Returns the entries of `left_out` that are about these objects.
pub(crate) fn left_out_of(
    objects: impl IntoIterator<Item = Object>,
    left_out: &[String],
) -> Vec<String> {
    let labels: Vec<String> = objects.into_iter().map(|object| label_of(&object)).collect();
    let entries =
        left_out.iter().filter(|entry| labels.iter().any(|label| entry.starts_with(label)));
    entries.cloned().collect()
}

/// Whether an entry of `left_out` is a setting without which its object must not be created. The
/// annotations of a Service decide, for example, whether its load balancer is public. The spec of a
/// claim is taken from its volume.
pub(crate) fn is_setting(left_out: &str) -> bool {
    let is_of_spec =
        left_out.contains(": spec.") && !left_out.starts_with("PersistentVolumeClaim ");
    is_of_spec || left_out.starts_with("Service ")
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

/// Returns what a pod needs to read the files of a member.
pub(crate) fn pod_settings(spec: &Value) -> Value {
    let container =
        pick(&spec["containers"][0], &["image", "imagePullPolicy", "resources", "securityContext"]);
    merged(
        pick(spec, &["imagePullSecrets", "securityContext", "tolerations"]),
        &json!({"containers": [container]}),
    )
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
            json!({"env": [{"name": "DSN", "value": "host=db pw=hunter2"}]}),
            json!({"env": [{"name": "LICENSE", "value": "hunter2"}]}),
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
    fn triggers_of_an_operator_are_not_recorded() {
        let mut metadata = json!({"annotations": {
            "postgres-operator.crunchydata.com/trigger-switchover": "1",
            "postgres-operator.crunchydata.com/pgbackrest-restore": "1",
            "team": "shop",
        }});
        remove_transient_annotations(&mut metadata);
        assert_eq!(metadata, json!({"annotations": {"team": "shop"}}));
    }

    #[test]
    fn references_and_settings_stay() {
        let spec = json!({
            "env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}}, {"name": "ALLOW_EMPTY_PASSWORD", "value": "yes"}, {"name": "PGDATA", "value": "/data/pg"}],
            "image": "mysql:8@sha256:00",
            "topologyKey": "kubernetes.io/hostname",
            "affinity": {"antiAffinityTopologyKey": "kubernetes.io/hostname"},
        });
        assert_eq!(portable(&spec), (spec, Vec::new()));
    }
}
