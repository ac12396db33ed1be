//! Stores the record of each guarded database in a HistoryPage of its own, which outlives its namespace.

use serde_json::{Value, json};

use super::dynamic::{ApiError, Consistency, DynamicClient, named_ref};
use super::stored_runs::firebreak_ref;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::{CLAIM, DELETION_NOTICE, RESTORE_TEST};
use crate::run::history::HISTORY_PAGE;

pub(crate) const PREFIX: &str = "database-";
pub(crate) const NAMESPACE_LABEL: &str = "firebreak.dev/database-namespace";

/// Label of the page of a database that exists, with the hash of what the record was made from.
pub(crate) const VERSION_LABEL: &str = "firebreak.dev/database-version";

/// Label of the pages that the admission policy on Secrets takes as its parameters.
const SECRETS_LABEL: &str = "firebreak.dev/protects-secrets";

/// Selects the pages that are history, and so leaves out those.
pub(crate) const WITHOUT_EXISTING: &str = "!firebreak.dev/database-version";

pub(crate) fn page(uid: &str) -> ObjectRef {
    firebreak_ref(HISTORY_PAGE, "", &format!("{PREFIX}{uid}"))
}

pub(crate) fn volume_ref(name: &str) -> ObjectRef {
    named_ref("", "v1", "PersistentVolume", "", name)
}

pub(crate) fn claim_ref(namespace: &str, name: &str) -> ObjectRef {
    named_ref("", "v1", CLAIM, namespace, name)
}

pub(crate) fn namespace_ref(name: &str) -> ObjectRef {
    named_ref("", "v1", "Namespace", "", name)
}

fn object(value: Value) -> Result<Object, ApiError> {
    Object::new(value).map_err(|error| ApiError::Unavailable(error.to_string()))
}

pub(crate) async fn get(
    client: &DynamicClient,
    uid: &str,
) -> Result<Option<DatabaseRecord>, ApiError> {
    Ok(client.list_one(&page(uid)).await?.and_then(|stored| DatabaseRecord::of(stored.value())))
}

pub(crate) async fn in_namespace(
    client: &DynamicClient,
    namespace: &str,
    consistency: Consistency,
) -> Result<Vec<DatabaseRecord>, ApiError> {
    let pages =
        client.list(&page(""), &format!("{NAMESPACE_LABEL}={namespace}"), consistency).await?;
    Ok(pages.iter().filter_map(|stored| DatabaseRecord::of(stored.value())).collect())
}

/// Creates or replaces a record. That of a database which is gone has no `version`.
pub(crate) async fn store(
    client: &DynamicClient,
    record: &DatabaseRecord,
    version: Option<u64>,
) -> Result<(), ApiError> {
    let reference = page(&record.uid);
    let mut value = json!({
        "apiVersion": reference.api_version(), "kind": HISTORY_PAGE, "spec": {"database": record},
        "metadata": {"name": reference.name, "labels": {NAMESPACE_LABEL: record.namespace}},
    });
    if let Some(version) = version {
        value["metadata"]["labels"][VERSION_LABEL] = version.to_string().into();
    }
    if record.gone_at.is_none() && !record.protected_secrets.is_empty() {
        value["metadata"]["labels"][SECRETS_LABEL] = "true".into();
    }

    let Some(stored) = client.get(&reference).await? else {
        return client.create(&object(value)?, false).await.map(drop);
    };
    value["metadata"]["resourceVersion"] = stored.value()["metadata"]["resourceVersion"].clone();
    client.replace(&object(value)?).await
}

/// Leaves a notice of a deletion in its namespace, which goes with the record. A team cannot read HistoryPages.
pub(crate) async fn leave_notice(
    client: &DynamicClient,
    record: &DatabaseRecord,
) -> Result<(), ApiError> {
    let Some(stored) = client.get(&page(&record.uid)).await? else { return Ok(()) };
    let api_version = stored.reference().api_version();
    let notice = json!({
        "apiVersion": api_version, "kind": RESTORE_TEST, "spec": {"database": {"name": record.database, "uid": record.uid}},
        "metadata": {
            "name": format!("deleted-{}", record.uid), "namespace": record.namespace,
            "annotations": {DELETION_NOTICE: json!(record.deletion()).to_string()},
            "ownerReferences": [{"apiVersion": api_version, "kind": HISTORY_PAGE, "name": stored.reference().name, "uid": stored.uid()}],
        },
    });
    client.create(&object(notice)?, false).await.map(drop)
}
