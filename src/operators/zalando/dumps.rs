//! Where the operator's CronJob of logical backups puts its dumps. Only its environment says that.

use serde_json::{Value, json};

use crate::base::address::without_credentials;
use crate::base::object::Object;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{BackupStore, RestorePoint};
use crate::operators::OperatorDump;

/// Field of a stored CronJob, whose environment is not stored.
const NOTE: &str = "firebreakStore";

/// Notes the address of the dumps in the stored copy of a CronJob, if its environment shows all of that.
pub(super) fn note_store(cron_job: &Object, stored: &mut Value) {
    let containers = list(cron_job.value(), "/spec/jobTemplate/spec/template/spec/containers");
    if let Some(store) = containers.first().and_then(store_of) {
        stored[NOTE] = store;
    }
}

fn store_of(container: &Value) -> Option<Value> {
    // A Secret can give any variable, and the AWS client takes its endpoint from variables of its own too.
    let is_redirected = list(container, "/env")
        .iter()
        .any(|variable| text(variable, "/name").starts_with("AWS_ENDPOINT_URL"));
    if is_redirected || !list(container, "/envFrom").is_empty() {
        return None;
    }

    let bucket = variable(container, "LOGICAL_BACKUP_S3_BUCKET")?;
    let scope = variable(container, "SCOPE")?;
    if bucket.is_empty() || scope.is_empty() {
        return None;
    }

    let (root, endpoint) = match variable(container, "LOGICAL_BACKUP_PROVIDER")? {
        "" | "s3" => (format!("s3://{bucket}"), variable(container, "LOGICAL_BACKUP_S3_ENDPOINT")?),
        "gcs" => (format!("gs://{bucket}"), ""),
        "az" => {
            let account = variable(container, "LOGICAL_BACKUP_AZURE_STORAGE_ACCOUNT_NAME")?;
            let blobs = variable(container, "LOGICAL_BACKUP_AZURE_STORAGE_CONTAINER")?;
            (format!("https://{account}.blob.core.windows.net/{blobs}/{bucket}"), "")
        }
        _ => return None,
    };

    // The suffix is a slash and the database's UID, so a successor of the same name has another path.
    let prefix = variable(container, "LOGICAL_BACKUP_S3_BUCKET_PREFIX")?;
    let suffix = variable(container, "LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX")?;
    Some(json!({
        "path": format!("{root}/{prefix}/{scope}{suffix}/logical_backups/"),
        "endpoint": without_credentials(endpoint),
    }))
}

/// Returns the value of a variable, which is empty if it is not set. Returns `None` if it comes from another object.
fn variable<'c>(container: &'c Value, name: &str) -> Option<&'c str> {
    let Some(variable) = list(container, "/env").iter().rfind(|entry| entry["name"] == name) else {
        return Some("");
    };
    variable["valueFrom"].is_null().then(|| text(variable, "/value"))
}

/// Gives a dump the store that [`note_store`] has found.
pub(super) fn locate(dump: &mut RestorePoint, cron_job: &Object) {
    let note = &cron_job.value()[NOTE];
    let Some(path) = note["path"].as_str() else { return };

    dump.destination = Some(path.to_owned());
    dump.store = match text(note, "/endpoint") {
        "" => BackupStore::External,
        endpoint => BackupStore::Server(endpoint.to_owned()),
    };
}

/// Says how to restore what the container of such a CronJob uploads, if that goes to S3.
pub(super) fn dump_of(container: &Value, database: &str) -> Option<OperatorDump> {
    if variable(container, "SCOPE")? != database {
        return None;
    }

    let store = store_of(container)?;
    let directory = text(&store, "/path").strip_prefix("s3://")?;

    Some(OperatorDump {
        directory: directory.to_owned(),
        endpoint: text(&store, "/endpoint").to_owned(),
        region: variable(container, "LOGICAL_BACKUP_S3_REGION")?.to_owned(),
        server_script: include_str!("serve-dump.sh"),
        server_variables: vec![
            json!({"name": "PG_VERSION", "value": variable(container, "PG_VERSION")?}),
        ],
    })
}
