//! Builds the objects of a drill's scratch instance, and checks that the API server would admit them.

use futures::future::try_join_all;
use jiff::Timestamp;
use serde_json::Value;

use super::Scheduler;
use super::drill_observe::scratch_of;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::restore::{RestoreMethod, RestoreSource, RestoreSpec, RestoreStatus};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::{ApiError, named_ref};
use crate::cluster::k8s::scratch::SERVICE;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::assessment::{Archive, Assessment};
use crate::model::inventory::DatabaseIdentity;
use crate::run::restore::network::Isolation;
use crate::run::restore::reason::{DENIED, Ending, TARGET_NOT_FOUND, UNSUPPORTED};
use crate::run::restore::{Manifests, Restore, Source, database_ports};
use crate::run::target;

/// Hint appended to the error when the ServiceAccount may not create a scratch instance.
const RBAC_HINT: &str = "to allow restore drills, give this namespace the label firebreak.dev/runs=enabled, which lets firebreak delete pods, run Jobs and read Secrets there";

type Prepared = Result<(RestoreStatus, Manifests), Ending>;

impl Scheduler {
    /// Builds the instance's objects, and tries those after the first `existing` in a dry run.
    pub(super) async fn prepare(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        existing: usize,
    ) -> Result<Prepared, ApiError> {
        let mut prepared = self.build(loaded, spec).await?;
        let Ok((_, manifests)) = &mut prepared else {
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
        let scratch = scratch_of(loaded);
        let now = (self.now)();
        let inventory = self.views.view(now).inventory;
        let group = match target::find(&loaded.spec, scratch.namespace, &inventory) {
            Ok(id) => inventory.group(id),
            Err(error) if inventory.unavailable().is_some() => {
                return Err(ApiError::Unavailable(error));
            }
            Err(error) => return Ok(Err(Ending::new(TARGET_NOT_FOUND, error))),
        };
        let method = loaded.spec.database.as_ref().and_then(|it| spec.method(it));
        let Some(method) = method.filter(|_| group.namespace == scratch.namespace) else {
            return Ok(Err(Ending::new(UNSUPPORTED, format!("{group} cannot be restored"))));
        };
        let mut resource = None;
        if let Some((api_group, version, kind)) =
            method.kinds().first().filter(|_| spec.job.is_none())
        {
            let it = named_ref(api_group, version, kind, scratch.namespace, &group.name);
            resource = self.client.find(&it).await?;
            if resource.is_none() {
                return Ok(Err(Ending::new(TARGET_NOT_FOUND, format!("{it} does not exist"))));
            }
        }
        let backups = match method.backup_kind() {
            Some(kind) => self.client.list_in(kind, scratch.namespace, "").await?,
            None => Vec::new(),
        };
        let started = loaded.run.status.restore.as_ref().map(|it| it.started_at.0);
        let database = Assessment::of(&inventory, group, now);
        let restore = Restore {
            scratch,
            spec,
            backup: None,
            source: Source {
                name: &group.name,
                resource: resource.as_ref().map_or(&Value::Null, Object::value),
                members: group.members.iter().map(|id| inventory.pod(*id)).collect(),
                never_backed_up: database.is_some_and(Assessment::has_nothing_to_restore),
                backups: &backups,
                services: &self.client.list_in(SERVICE, scratch.namespace, "").await?,
                network_policies: &self.client.all_network_policies(scratch.namespace).await?,
                database_ports: database_ports(&inventory),
            },
            started_at: started.unwrap_or(now),
            time_to_check: loaded.run.plan.recovery,
        };
        let mut manifests = restore.manifests(method);
        if let Ok(manifests) = &mut manifests {
            let backup = database.and_then(|database| backup_time(database, method));
            manifests.backup_finished_at = manifests.backup_finished_at.or(backup);
        }
        Ok(manifests.map(|it| (first_status(&restore, method, &it, group.identity()), it)))
    }
}

/// Returns the time of the latest backup. For a Job that is the time of its data, so there is none if it could replay a log.
fn backup_time(database: Assessment<'_>, method: RestoreMethod) -> Option<Timestamp> {
    let has_log = matches!(database.archive(), Archive::Open { .. });
    if method == RestoreMethod::Job {
        return database.backed_up_at().filter(|_| !has_log);
    }
    let mut points = database.backups().map(|backup| backup.point);
    Some(points.find(|point| point.source.is_operators())?.time)
}

fn first_status(
    restore: &Restore<'_>,
    method: RestoreMethod,
    manifests: &Manifests,
    identity: Option<&DatabaseIdentity>,
) -> RestoreStatus {
    RestoreStatus {
        method,
        instance: restore.scratch.name(),
        source: identity.cloned().map(|it| RestoreSource {
            api_version: it.api_version,
            kind: it.kind,
            name: it.name,
            uid: it.uid,
        }),
        started_at: Rfc3339Time(restore.started_at),
        point_in_time: restore.target_time().map(Rfc3339Time),
        backup_finished_at: manifests.backup_finished_at.map(Rfc3339Time),
        created: false,
        waiting_for: None,
        restore_seconds: None,
        data_time: None,
        data_age_seconds: None,
    }
}
