//! Reconcile loop of the backup controller. Maintains the objects that take backups of each
//! database, and reports in the status of BackupDefaults which databases have backups and which do
//! not.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::api::{
    ApiResource, DeleteParams, DynamicObject, Patch, PatchParams, PostParams, Preconditions,
};
use kube::{Api, Client};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout};

use super::missing::Missing;
use super::plan::looked;
use super::status::{Found, status};
use super::steps::Step;
use crate::backup::spec::{BackupDefaults, BackupDefaultsStatus};
use crate::k8s::backup_cache::Beside;
use crate::k8s::resources::of_kind;
use crate::object::{Object, ObjectRef};
use crate::telemetry::metrics::{Family, Sample, metrics};
use crate::webhook::backup::injector::Injector;
use crate::webhook::backup::queries::{Answer, Told};

/// Interval between reconcile passes.
const EVERY: Duration = Duration::from_secs(15);
/// Total time allowed for the queries of one pass.
const BUDGET: Duration = Duration::from_secs(10);

/// Timeout of one pass, including its writes. A request that hangs must not stall the loop.
const LONGEST: Duration = Duration::from_mins(2);

/// Runs the backup controller until cancelled.
pub async fn keep(client: Client, injector: Arc<Injector>, beside: impl Fn() -> Arc<Beside>) {
    let mut upkeep = Upkeep {
        client,
        injector,
        missing: Missing::default(),
    };
    loop {
        let beside = beside();
        if beside.why_unknown().is_none() {
            let round = upkeep.round(&beside);
            if timeout(LONGEST, round).await.is_err() {
                tracing::warn!("backup reconcile timed out after {LONGEST:?}");
            }
        }
        sleep(EVERY).await;
    }
}

struct Upkeep {
    client: Client,
    injector: Arc<Injector>,
    missing: Missing,
}

impl Upkeep {
    async fn round(&mut self, beside: &Beside) {
        let deadline = Instant::now() + BUDGET;
        let mut told = Told::new();
        let mut found = BTreeMap::<String, Found>::new();
        let mut without = Vec::new();
        for database in beside.databases() {
            let look = |told: &Told| looked((database, &self.injector.operators), beside, told);
            let looked = self.injector.ask_while(&mut told, deadline, look).await;
            if looked.wants_defaults {
                without.push((database.reference().clone(), looked.steps));
            } else {
                self.take_all(&looked.steps).await;
            }
            if let Some(name) = looked.defaults {
                let found = found.entry(name).or_default();
                found.injected += u32::from(looked.injected);
                found.unprotected.extend(looked.unprotected);
            }
        }
        let due = self.missing.due(without, Instant::now());
        self.take_all(&due).await;
        // If a query failed, the counts would treat its objects as absent.
        if told.values().any(|it| matches!(it, Answer::Unknown)) {
            return;
        }
        let each = beside.written().map(|defaults| {
            let found = found.remove(&defaults.reference().name);
            (defaults, found.unwrap_or_default())
        });
        let each: Vec<(&Object, Found)> = each.collect();
        let counts: Vec<Sample> = each.iter().flat_map(counted).collect();
        metrics().replace(&[Family::Protected, Family::Unprotected], &counts);
        for (defaults, found) in each {
            self.tell(defaults, found, beside).await;
        }
    }

    async fn take_all(&self, steps: &[Step]) {
        for step in steps {
            self.take(step).await;
        }
    }

    async fn take(&self, step: &Step) {
        let (what, reference) = match step {
            Step::Create(object) => ("create", object.reference()),
            Step::Change(of, _) => ("update", of),
            Step::Remove(of, _) => ("delete", of),
        };
        let Some(api) = self.objects(reference) else {
            return;
        };
        let done = match step {
            Step::Create(object) => match serde_json::from_value(object.value().clone()) {
                Ok(object) => api.create(&PostParams::default(), &object).await.map(drop),
                Err(error) => Err(kube::Error::SerdeError(error)),
            },
            Step::Change(of, patch) => {
                let (how, patch) = (PatchParams::default(), Patch::Merge(patch));
                api.patch(&of.name, &how, &patch).await.map(drop)
            }
            Step::Remove(of, uid) => {
                let how = DeleteParams::default().preconditions(Preconditions {
                    uid: Some(uid.clone()),
                    resource_version: None,
                });
                api.delete(&of.name, &how).await.map(drop)
            }
        };
        match done {
            Ok(()) => tracing::info!(%reference, what, "applied change to backup object"),
            // The name belongs to someone else's object, or another writer was faster.
            Err(kube::Error::Api(status)) if [404, 409].contains(&status.code) => {}
            Err(error) => {
                tracing::warn!(%reference, %error, what, "failed to apply change to backup object");
            }
        }
    }

    fn objects(&self, it: &ObjectRef) -> Option<Api<DynamicObject>> {
        let rows = of_kind(&it.group, &it.kind);
        let row = rows.iter().find(|row| row.kind == it.kind)?;
        let resource = ApiResource {
            group: it.group.clone(),
            version: it.version.clone(),
            api_version: it.api_version(),
            kind: it.kind.clone(),
            plural: row.plural.to_owned(),
        };
        let client = self.client.clone();
        Some(Api::namespaced_with(client, &it.namespace, &resource))
    }

    /// Updates the status of a BackupDefaults if it has changed.
    async fn tell(&self, defaults: &Object, found: Found, beside: &Beside) {
        let before = defaults.value().get("status").cloned().unwrap_or(json!({}));
        let before: BackupDefaultsStatus = serde_json::from_value(before).unwrap_or_default();
        let after = status(defaults, &before, (found, beside), Timestamp::now());
        if after == before {
            return;
        }
        let name = &defaults.reference().name;
        let all: Api<BackupDefaults> = Api::all(self.client.clone());
        let (how, patch) = (
            PatchParams::default(),
            Patch::Merge(json!({"metadata": version(defaults), "status": after})),
        );
        match all.patch_status(name, &how, &patch).await {
            Ok(_) => {}
            // Another writer updated part of the status. The next pass retries.
            Err(kube::Error::Api(status)) if status.code == 409 => {}
            Err(error) => {
                tracing::warn!(name, %error, "failed to update BackupDefaults status");
            }
        }
    }
}

/// Returns the gauges of protected and unprotected databases for one BackupDefaults.
fn counted((defaults, found): &(&Object, Found)) -> [Sample; 2] {
    let unprotected = u32::try_from(found.unprotected.len()).unwrap_or(u32::MAX);
    let sample = |(family, count): (Family, u32)| Sample {
        family,
        labels: vec![defaults.reference().name.clone()],
        number: f64::from(count),
    };
    [
        (Family::Protected, found.injected),
        (Family::Unprotected, unprotected),
    ]
    .map(sample)
}

/// Returns the patch metadata that sets a `resourceVersion` precondition.
pub(super) fn version(object: &Object) -> Value {
    json!({"resourceVersion": object.value().pointer("/metadata/resourceVersion")})
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::future::pending;

    use http::{Request, Response};
    use kube::client::Body;

    use super::*;
    use crate::fault::Accounts;
    use crate::inventory::Cluster;

    #[tokio::test(start_paused = true)]
    async fn what_is_counted_does_not_wait_for_what_is_written() {
        let never = |_: Request<Body>| pending::<Result<Response<Body>, Infallible>>();
        let client = Client::new(tower::service_fn(never), "default");
        let mut upkeep = Upkeep {
            injector: Arc::new(Injector::new(client.clone(), &Accounts::default())),
            client,
            missing: Missing::default(),
        };
        let mut cluster = Cluster::default();
        for name in ["one", "another"] {
            let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
                "metadata": {"name": name}, "spec": {}});
            cluster.put(Object::new(defaults).unwrap());
        }
        let beside = Beside::of(&cluster);
        timeout(EVERY, upkeep.round(&beside)).await.unwrap_err();
        let page = metrics().page();
        for name in ["one", "another"] {
            let line = format!("firebreak_unprotected_databases{{defaults=\"{name}\"}} 0");
            assert!(page.lines().any(|it| it == line), "{line}\n{page}");
        }
    }
}
