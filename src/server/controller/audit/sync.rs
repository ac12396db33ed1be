//! Syncs the reports in the cluster: creates, updates and deletes them, and skips those that are
//! unchanged.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use kube::api::{
    ApiResource, DeleteParams, DynamicObject, ListParams, ObjectMeta, PostParams, Preconditions,
};
use kube::{Api, Client, Error};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::report::{AuditReport, DIGEST_ANNOTATION, REPORT_APIS, ReportApi, report_name};
use crate::run::pin::MANAGED_BY;

/// Timeout of one API request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Desired state of the reports.
#[derive(Debug, Default)]
pub(super) struct DesiredReports {
    /// Reports that this audit produced.
    pub(super) reports: Vec<AuditReport>,
    /// Names of other reports to leave untouched.
    pub(super) untouched: BTreeSet<String>,
    /// Whether some objects could not be listed. If so, no report is deleted.
    pub(super) partial: bool,
}

/// API client for one kind of report.
struct ReportClient<'a> {
    client: &'a Client,
    resource: ApiResource,
    report_api: &'static ReportApi,
}

/// Writes the desired reports to the first installed report API, and deletes firebreak's reports
/// from any other. Returns the API used, or `None` if none is installed.
///
/// # Errors
/// Fails if a request times out or is rejected. The API server's message names any missing RBAC
/// permission.
pub(super) async fn sync_reports(
    client: &Client,
    desired: &DesiredReports,
    now: Timestamp,
) -> Result<Option<&'static ReportApi>, String> {
    let mut used = None;
    let nothing = DesiredReports::default();
    for report_api in &REPORT_APIS {
        let desired = if used.is_none() { desired } else { &nothing };
        for (kind, plural) in report_api.kinds {
            let reports = ReportClient::new(client, report_api, kind, plural);
            if let Some(existing) = reports.list().await? {
                reports.sync(existing, desired, now).await?;
                used = used.or(Some(report_api));
            }
        }
    }
    Ok(used)
}

impl<'a> ReportClient<'a> {
    fn new(client: &'a Client, report_api: &'static ReportApi, kind: &str, plural: &str) -> Self {
        Self {
            client,
            resource: ApiResource {
                group: report_api.group.to_owned(),
                version: report_api.version.to_owned(),
                api_version: report_api.api_version(),
                kind: kind.to_owned(),
                plural: plural.to_owned(),
            },
            report_api,
        }
    }

    fn api(&self, namespace: &str) -> Api<DynamicObject> {
        match namespace {
            "" => Api::all_with(self.client.clone(), &self.resource),
            _ => Api::namespaced_with(self.client.clone(), namespace, &self.resource),
        }
    }

    /// Lists the metadata of firebreak's reports, by name. Returns `None` if the CRD is not
    /// installed.
    async fn list(&self) -> Result<Option<BTreeMap<String, ObjectMeta>>, String> {
        let (label, value) = MANAGED_BY;
        let selector = format!("{label}={value}");
        let selector = ListParams::default().labels(&selector).match_any();
        let all = self.api("");
        let existing = match timeout(REQUEST_TIMEOUT, all.list_metadata(&selector)).await {
            Ok(Ok(existing)) => existing.items.into_iter().map(|it| it.metadata),
            Ok(Err(Error::Api(status))) if status.code == 404 => return Ok(None),
            Ok(Err(error)) => return Err(error_message(&error)),
            Err(_) => return Err(format!("no response within {REQUEST_TIMEOUT:?}")),
        };
        let named = existing.map(|it| (it.name.clone().unwrap_or_default(), it));
        Ok(Some(named.collect()))
    }

    async fn sync(
        &self,
        mut existing: BTreeMap<String, ObjectMeta>,
        desired: &DesiredReports,
        now: Timestamp,
    ) -> Result<(), String> {
        let is_this_kind =
            |it: &&AuditReport| self.report_api.kind_of(&it.subject).0 == self.resource.kind;
        for report in desired.reports.iter().filter(is_this_kind) {
            let before = existing.remove(&report_name(&report.uid));
            let stored_digest = before.as_ref().and_then(|it| it.annotations.as_ref());
            let stored_digest = stored_digest.and_then(|it| it.get(DIGEST_ANNOTATION));
            if stored_digest == Some(&report.digest()) {
                continue;
            }
            let object = report.object(self.report_api, now);
            self.write(object, before).await?;
        }
        existing.retain(|name, _| !desired.partial && !desired.untouched.contains(name));
        for old in existing.into_values() {
            self.delete(old).await?;
        }
        Ok(())
    }

    /// Creates a report, or replaces `before` with a `resourceVersion` precondition.
    async fn write(&self, mut object: Value, before: Option<ObjectMeta>) -> Result<(), String> {
        let params = PostParams::default();
        let version = before.and_then(|it| it.resource_version);
        if let Some(version) = &version {
            object["metadata"]["resourceVersion"] = json!(version);
        }
        let object = serde_json::from_value(object);
        let object: DynamicObject = object.map_err(|error| error.to_string())?;
        let namespace = object.metadata.namespace.clone().unwrap_or_default();
        let name = object.metadata.name.clone().unwrap_or_default();
        let api = self.api(&namespace);
        match version {
            None => await_write(&name, api.create(&params, &object)).await,
            Some(_) => await_write(&name, api.replace(&name, &params, &object)).await,
        }
    }

    async fn delete(&self, old: ObjectMeta) -> Result<(), String> {
        let params = DeleteParams::default()
            .preconditions(Preconditions { uid: old.uid, resource_version: None });
        let api = self.api(&old.namespace.unwrap_or_default());
        let name = old.name.unwrap_or_default();
        await_write(&name, api.delete(&name, &params)).await
    }
}

/// Awaits a write. A concurrent update or deletion is left to the next audit, and a report that is
/// rejected as invalid does not block the others.
async fn await_write<T>(
    name: &str,
    write: impl Future<Output = kube::Result<T>>,
) -> Result<(), String> {
    match timeout(REQUEST_TIMEOUT, write).await {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(Error::Api(status))) if [404, 409].contains(&status.code) => Ok(()),
        // Nothing can be created in a terminating namespace.
        Ok(Err(Error::Api(status))) if status.message.contains("being terminated") => Ok(()),
        Ok(Err(Error::Api(status))) if [400, 422].contains(&status.code) => {
            tracing::warn!(report = name, why = status.message, "API server rejected audit report");
            Ok(())
        }
        Ok(Err(error)) => Err(error_message(&error)),
        Err(_) => Err(format!("no response within {REQUEST_TIMEOUT:?}")),
    }
}

/// Returns the message of an error. The API server's message names any missing RBAC permission.
fn error_message(error: &Error) -> String {
    if let Error::Api(status) = error {
        return status.message.clone();
    }
    error.to_string()
}
