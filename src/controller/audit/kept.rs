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

use super::report::{DIALECTS, DIGEST, Dialect, Report, name};
use crate::run::pin::MANAGED_BY;

/// Timeout of one API request.
const WAIT: Duration = Duration::from_secs(10);

/// Desired state of the reports.
#[derive(Debug, Default)]
pub(super) struct Wanted {
    /// Reports that this audit produced.
    pub(super) reports: Vec<Report>,
    /// Names of other reports to leave untouched.
    pub(super) stay: BTreeSet<String>,
    /// Whether some objects could not be listed. If so, no report is deleted.
    pub(super) partial: bool,
}

/// API client for one kind of report.
struct Shelf<'a> {
    client: &'a Client,
    resource: ApiResource,
    dialect: &'static Dialect,
}

/// Writes the desired reports to the first installed report API, and deletes firebreak's reports
/// from any other. Returns the API used, or `None` if none is installed.
///
/// # Errors
/// Fails if a request times out or is rejected. The API server's message names any missing RBAC
/// permission.
pub(super) async fn keep(
    client: &Client,
    wanted: &Wanted,
    now: Timestamp,
) -> Result<Option<&'static Dialect>, String> {
    let (mut used, nothing) = (None, Wanted::default());
    for dialect in &DIALECTS {
        let wanted = if used.is_none() { wanted } else { &nothing };
        for (kind, plural) in dialect.kinds {
            let shelf = Shelf::of(client, dialect, (kind, plural));
            if let Some(found) = shelf.list().await? {
                shelf.fill(found, wanted, now).await?;
                used = used.or(Some(dialect));
            }
        }
    }
    Ok(used)
}

impl<'a> Shelf<'a> {
    fn of(client: &'a Client, dialect: &'static Dialect, (kind, plural): (&str, &str)) -> Self {
        Self {
            client,
            resource: ApiResource {
                group: dialect.group.to_owned(),
                version: dialect.version.to_owned(),
                api_version: dialect.api_version(),
                kind: kind.to_owned(),
                plural: plural.to_owned(),
            },
            dialect,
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
        let ours = format!("{}={}", MANAGED_BY.0, MANAGED_BY.1);
        let ours = ListParams::default().labels(&ours).match_any();
        let all = self.api("");
        let found = match timeout(WAIT, all.list_metadata(&ours)).await {
            Ok(Ok(found)) => found.items.into_iter().map(|it| it.metadata),
            Ok(Err(Error::Api(status))) if status.code == 404 => return Ok(None),
            Ok(Err(error)) => return Err(told(&error)),
            Err(_) => return Err(format!("no response within {WAIT:?}")),
        };
        let named = found.map(|it| (it.name.clone().unwrap_or_default(), it));
        Ok(Some(named.collect()))
    }

    async fn fill(
        &self,
        mut found: BTreeMap<String, ObjectMeta>,
        wanted: &Wanted,
        now: Timestamp,
    ) -> Result<(), String> {
        let here = |it: &&Report| self.dialect.kind_of(&it.subject).0 == self.resource.kind;
        for report in wanted.reports.iter().filter(here) {
            let before = found.remove(&name(&report.uid));
            let said = before.as_ref().and_then(|it| it.annotations.as_ref());
            let said = said.and_then(|it| it.get(DIGEST));
            if said == Some(&report.digest()) {
                continue;
            }
            let object = report.object(self.dialect, now);
            self.write(object, before).await?;
        }
        found.retain(|name, _| !wanted.partial && !wanted.stay.contains(name));
        for old in found.into_values() {
            self.remove(old).await?;
        }
        Ok(())
    }

    /// Creates a report, or replaces `before` with a `resourceVersion` precondition.
    async fn write(&self, mut object: Value, before: Option<ObjectMeta>) -> Result<(), String> {
        let how = PostParams::default();
        let version = before.and_then(|it| it.resource_version);
        if let Some(version) = &version {
            object["metadata"]["resourceVersion"] = json!(version);
        }
        let object = serde_json::from_value(object);
        let object: DynamicObject = object.map_err(|error| error.to_string())?;
        let place = object.metadata.namespace.clone().unwrap_or_default();
        let name = object.metadata.name.clone().unwrap_or_default();
        let api = self.api(&place);
        match version {
            None => done(&name, api.create(&how, &object)).await,
            Some(_) => done(&name, api.replace(&name, &how, &object)).await,
        }
    }

    async fn remove(&self, old: ObjectMeta) -> Result<(), String> {
        let how = DeleteParams::default().preconditions(Preconditions {
            uid: old.uid,
            resource_version: None,
        });
        let api = self.api(&old.namespace.unwrap_or_default());
        let name = old.name.unwrap_or_default();
        done(&name, api.delete(&name, &how)).await
    }
}

/// Awaits a write. A concurrent update or deletion is left to the next audit, and a report that is
/// rejected as invalid does not block the others.
async fn done<T>(name: &str, write: impl Future<Output = kube::Result<T>>) -> Result<(), String> {
    match timeout(WAIT, write).await {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(Error::Api(status))) if [404, 409].contains(&status.code) => Ok(()),
        // Nothing can be created in a terminating namespace.
        Ok(Err(Error::Api(status))) if status.message.contains("being terminated") => Ok(()),
        Ok(Err(Error::Api(status))) if [400, 422].contains(&status.code) => {
            tracing::warn!(
                report = name,
                why = status.message,
                "API server rejected audit report"
            );
            Ok(())
        }
        Ok(Err(error)) => Err(told(&error)),
        Err(_) => Err(format!("no response within {WAIT:?}")),
    }
}

/// Returns the message of an error. The API server's message names any missing RBAC permission.
fn told(error: &Error) -> String {
    if let Error::Api(status) = error {
        return status.message.clone();
    }
    error.to_string()
}
