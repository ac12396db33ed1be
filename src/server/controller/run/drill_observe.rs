//! Gathers what the current phase of a restore drill depends on, from the API server.

use jiff::Timestamp;

use super::drill_network::review_isolation;
use super::{ReplicaRole, Scheduler};
use crate::api::experiment::restore::{RestoreMethod, RestoreSource, RestoreSpec};
use crate::api::experiment::status::{CheckOutcome, RunOutcome, RunPhase};
use crate::api::restore_test::RestoreTestSpec;
use crate::base::object::ObjectRef;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{LoadedRun, firebreak_ref};
use crate::model::inventory::RESTORE_TEST;
use crate::recover::Scratch;
use crate::recover::checks::Answer;
use crate::recover::network::{ISOLATION_CHECK, NETWORK_POLICY};
use crate::recover::plan::Plan;
use crate::recover::progress::{Instance, Progress, ServerPod};
use crate::recover::reason::Ending;
use crate::run::advance::DrillObserved;
use crate::run::observed::{Member, ProbeResult};
use crate::run::sql_endpoint::SqlEndpoint;
use crate::server::probes::RunProbes;

pub(super) fn scratch_of(loaded: &LoadedRun) -> Scratch<'_> {
    Scratch { namespace: &loaded.run.namespace, run: Some(&loaded.run.name), uid: &loaded.run.uid }
}

/// Returns the RestoreTest of a database, which is named after its UID.
pub(super) fn restore_test_ref(namespace: &str, source: &RestoreSource) -> ObjectRef {
    firebreak_ref(RESTORE_TEST, namespace, &source.uid)
}

/// Returns the restored server as the member that probes check.
fn as_member(server: Option<ServerPod>, namespace: &str) -> Member {
    let Some(ServerPod { name, uid, ip, container }) = server else { return Member::default() };
    Member {
        namespace: namespace.to_owned(),
        name,
        uid,
        ip,
        container,
        ready: true,
        ..Member::default()
    }
}

impl Scheduler {
    /// Observes a drill, and returns the results of its probes too.
    pub(super) async fn observe_drill(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        role: ReplicaRole,
    ) -> Result<(DrillObserved, Vec<ProbeResult>), ApiError> {
        let mut observed = DrillObserved::default();
        let mut probes = Vec::new();
        let status = &loaded.run.status;
        let scratch = scratch_of(loaded);
        let method = status.restore.as_ref().map(|it| it.method);
        let is_leader = role == ReplicaRole::Leader;
        match (status.phase, method) {
            (RunPhase::Preflight, _) => {
                observed.prepared = Some(self.first_plan(loaded, spec, is_leader).await?);
            }
            (RunPhase::Injecting | RunPhase::Active, Some(method)) => {
                let (name, selector) = (scratch.name(), scratch.selector(method));
                let instance = self
                    .client
                    .observe_restore(scratch.namespace, &name, method, &selector, (self.now)())
                    .await?;
                if is_leader {
                    let is_verified = status.checks.iter().any(|check| {
                        check.name == ISOLATION_CHECK && check.result == CheckOutcome::Good
                    });
                    let policies =
                        self.client.list_in(NETWORK_POLICY, scratch.namespace, "").await?;
                    (observed.widening, observed.isolation) =
                        review_isolation(scratch, &policies, &instance.pods, is_verified).await;
                }
                let was_deleted = status.restore.iter().any(|it| it.created)
                    && instance.database(method).is_none();
                match instance.progress(method, spec, (self.now)()) {
                    Progress::NeedsObject if is_leader && !was_deleted => {
                        let existing = instance.objects.len();
                        let prepared = self.prepare(loaded, spec, existing).await?;
                        if let (Ok(plan), 0) = (&prepared, existing) {
                            observed.isolation = Some(plan.manifests.isolation.clone());
                        }
                        observed.prepared = Some(prepared);
                    }
                    Progress::Up { server, .. }
                        if is_leader && status.phase == RunPhase::Active =>
                    {
                        let server = as_member(server, scratch.namespace);
                        observed.answers = Some(self.answers(loaded, spec, &server));
                        probes = self.scratch_probes(loaded, spec, server).await;
                    }
                    Progress::NeedsObject
                    | Progress::Waiting(_)
                    | Progress::Up { .. }
                    | Progress::Ended(_) => {}
                }
                observed.instance = instance;
            }
            (RunPhase::Reverting, _) => observed = self.observe_cleanup(scratch, method).await?,
            (RunPhase::Closing, _) => observed.recorded = self.is_recorded(loaded).await?,
            _ => {}
        }
        Ok((observed, probes))
    }

    /// Plans a drill, and notes how far the archive reaches now, so that a gap in it will show.
    async fn first_plan(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        is_leader: bool,
    ) -> Result<Result<Plan, Ending>, ApiError> {
        let mut prepared = self.prepare(loaded, spec, 0).await?;
        if let Ok(plan) = &mut prepared
            && plan.may_meet_gap()
            && !plan.is_from_earlier_archive
            && is_leader
        {
            let file = Box::pin(self.last_archived_file(loaded, spec)).await;
            plan.status.expect_archived(file.as_deref());
        }
        Ok(prepared)
    }

    async fn observe_cleanup(
        &self,
        scratch: Scratch<'_>,
        method: Option<RestoreMethod>,
    ) -> Result<DrillObserved, ApiError> {
        let instance = match self.client.remains_of_scratch(scratch, method).await {
            Err(error) if error.has_code(403) => {
                return Ok(DrillObserved { is_forbidden: true, ..DrillObserved::default() });
            }
            remains => remains?,
        };
        Ok(DrillObserved {
            retained_volumes: self.retained_volumes(&instance),
            is_forbidden: self.is_cleanup_forbidden(&instance).await,
            instance,
            ..DrillObserved::default()
        })
    }

    fn retained_volumes(&self, instance: &Instance) -> Vec<String> {
        let inventory = self.views.view((self.now)()).inventory;
        instance
            .claims
            .iter()
            .filter(|claim| {
                inventory.retains_volume_of(&claim.reference().namespace, &claim.reference().name)
            })
            .filter_map(|claim| Some(claim.at(&["spec", "volumeName"])?.as_str()?.to_owned()))
            .collect()
    }

    /// Whether firebreak may not delete what remains. Other roles let it read those objects.
    async fn is_cleanup_forbidden(&self, remains: &Instance) -> bool {
        let mut objects = remains.objects.iter().chain(&remains.claims).chain(&remains.policies);
        match objects.find(|object| !object.is_terminating()) {
            Some(next) => self.is_deletion_forbidden(next.reference()).await,
            None => false,
        }
    }

    fn answers(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        server: &Member,
    ) -> Result<Vec<Answer>, String> {
        let run = &loaded.run;
        let queries = spec.queries();
        if queries.is_empty() {
            return Ok(Vec::new());
        }
        let login = spec.login(&server.ip);
        let database = loaded.spec.database.as_ref();
        // Without an address, the login would default to the source's Service.
        let endpoint = SqlEndpoint::resolve(&login, database, &run.namespace).ok();
        let endpoint = endpoint.filter(|_| !server.ip.is_empty());
        let endpoint = endpoint.ok_or("the scratch pod has no address")?;
        self.prober.query_answers(&run.uid, &run.namespace, endpoint, queries)
    }

    async fn scratch_probes(
        &self,
        loaded: &LoadedRun,
        spec: &RestoreSpec,
        server: Member,
    ) -> Vec<ProbeResult> {
        let probes = spec.aim(&loaded.spec.recovery.probes, &server.ip);
        let probed = RunProbes {
            uid: &loaded.run.uid,
            namespace: &loaded.run.namespace,
            probes: probes.iter().collect(),
            breakers: Vec::new(),
            members: &[server],
            database: loaded.spec.database.as_ref(),
        };
        self.prober.results(&probed).await
    }

    async fn is_recorded(&self, loaded: &LoadedRun) -> Result<bool, ApiError> {
        let status = &loaded.run.status;
        let source = status.restore.as_ref().and_then(|it| it.source.as_ref());
        let Some((source, revert)) = source.zip(status.revert.as_ref()) else {
            return Ok(false);
        };
        let it = restore_test_ref(&loaded.run.namespace, source);
        let found = self.client.get(&it).await?;
        if status.outcome == Some(RunOutcome::Failed) {
            let name = &loaded.run.name;
            return Ok(found.is_some_and(|record| {
                let spec = RestoreTestSpec::read(&record);
                [spec.failure, spec.other_failure]
                    .iter()
                    .flatten()
                    .any(|drill| drill.run.as_ref() == Some(name))
            }));
        }
        let at = found.and_then(|it| it.at(&["spec", "restoredAt"])?.as_str()?.parse().ok());
        let valid = revert.requested_at.0.as_second()..=(self.now)().as_second();
        Ok(at.is_some_and(|it: Timestamp| valid.contains(&it.as_second())))
    }
}
