//! Builds the objects of a drill's scratch instance, and checks that the API server would admit them.

use std::time::Duration;

use futures::future::try_join_all;

use super::Scheduler;
use crate::api::experiment::restore::RestoreSpec;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::assessment::Assessment;
use crate::recover::follow::LAST_ARCHIVED_FILE;
use crate::recover::network::Isolation;
use crate::recover::plan::{Plan, Purpose, Request, plan};
use crate::recover::reason::{DENIED, Ending, TARGET_NOT_FOUND, UNSUPPORTED};
use crate::run::sql_endpoint::SqlEndpoint;
use crate::run::target;

/// Time for which a drill waits for the primary to say what it has archived. It starts without that too.
const ARCHIVER_TIMEOUT: Duration = Duration::from_secs(5);

/// Hint appended to the error when the ServiceAccount may not create a scratch instance.
const RBAC_HINT: &str = "to allow restore drills, give this namespace the label firebreak.dev/runs=enabled, which lets firebreak delete pods, run Jobs and read Secrets there";

type Prepared = Result<Plan, Ending>;

impl Scheduler {
    /// Builds the instance's objects, and tries those after the first `existing` in a dry run.
    pub(super) async fn prepare(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        existing: usize,
    ) -> Result<Prepared, ApiError> {
        let mut prepared = self.build(loaded, spec).await?;
        let Ok(Plan { manifests, .. }) = &mut prepared else {
            return Ok(prepared);
        };
        // A policy that comes after the first pods could not vouch for them.
        if existing > 0 {
            manifests.policies.clear();
        }
        let dry_runs = manifests.policies.iter().map(|policy| self.client.create(policy, true));
        match try_join_all(dry_runs).await {
            Err(refusal) if refusal.is_permanent() => {
                manifests.policies.clear();
                manifests.isolation =
                    Isolation::NotInForce(format!("failed to create a NetworkPolicy: {refusal}"));
            }
            admitted => drop(admitted?),
        }
        for object in manifests.objects.iter().skip(existing) {
            let refusal = match self.client.create(object, true).await {
                Ok(_) => continue,
                Err(refusal) if refusal.is_permanent() => refusal,
                Err(other) => return Err(other),
            };
            let hint = refusal.lacks_permission().then(|| format!("; {RBAC_HINT}"));
            let message = format!("{refusal}{}", hint.unwrap_or_default());
            return Ok(Err(
                Ending::of_quota(&message).unwrap_or_else(|| Ending::new(DENIED, message))
            ));
        }
        // Operators do not all report a claim that was refused.
        for claim in manifests.claims.iter().filter(|_| existing == 0) {
            let refusal = self.client.create(claim, true).await.err();
            if let Some(ending) = refusal.and_then(|it| Ending::of_quota(&it.to_string())) {
                return Ok(Err(ending));
            }
        }
        Ok(prepared)
    }

    async fn build(&self, loaded: &LoadedRun, spec: &RestoreSpec) -> Result<Prepared, ApiError> {
        let run = &loaded.run;
        let now = (self.now)();
        let inventory = self.views.view(now).inventory;
        let group = match target::find(&loaded.spec, &run.namespace, &inventory) {
            Ok(id) => inventory.group(id),
            Err(error) if inventory.unavailable().is_some() => {
                return Err(ApiError::Unavailable(error));
            }
            Err(error) => return Ok(Err(Ending::new(TARGET_NOT_FOUND, error))),
        };
        let method = loaded.spec.database.as_ref().and_then(|database| spec.method(database));
        let Some(method) = method.filter(|_| group.namespace == run.namespace) else {
            return Ok(Err(Ending::new(UNSUPPORTED, format!("{group} cannot be restored"))));
        };

        let surroundings = self.client.surroundings(&run.namespace, method, false).await?;
        let started_at = run.status.restore.as_ref().map_or(now, |status| status.started_at.0);
        let request = Request {
            group,
            purpose: Purpose::Run { name: &run.name, uid: &run.uid },
            target: spec.target(started_at),
            method,
            spec,
            started_at,
            time_to_check: run.plan.recovery,
        };
        Ok(plan(&request, &inventory, &surroundings).map_err(|refusal| refusal.ending))
    }

    /// Asks the primary for the last file that it has archived, with the login of the drill's queries.
    pub(super) async fn last_archived_file(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
    ) -> Option<String> {
        let namespace = &loaded.run.namespace;
        let now = (self.now)();
        let inventory = self.views.view(now).inventory;
        let group = inventory.group(target::find(&loaded.spec, namespace, &inventory).ok()?);
        let primary = inventory.pod(Assessment::of(&inventory, group, now)?.working_primary()?);
        // Without an address, the login would default to a Service, which may lead to a pooler.
        if primary.ip.is_empty() {
            return None;
        }

        let login = spec.login(&primary.ip);
        let endpoint =
            SqlEndpoint::resolve(&login, loaded.spec.database.as_ref(), namespace).ok()?;
        match self.prober.ask(namespace, &endpoint, LAST_ARCHIVED_FILE, ARCHIVER_TIMEOUT).await {
            Ok(file) => file,
            Err(error) => {
                tracing::info!(
                    namespace,
                    run = loaded.run.name,
                    error,
                    "failed to ask the primary what it has archived"
                );
                None
            }
        }
    }
}
