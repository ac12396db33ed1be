//! Gathers what the current phase of a restore drill depends on, from the API server.

use futures::future::try_join_all;
use jiff::Timestamp;
use k8s_openapi::api::core::v1::{Event, Pod};
use kube::Api;
use kube::api::{ListParams, LogParams};
use serde_json::Value;

use super::drill_network::review_isolation;
use super::{ReplicaRole, Scheduler};
use crate::api::experiment::restore::{RestoreMethod, RestoreSource, RestoreSpec};
use crate::api::experiment::status::{CheckOutcome, RunOutcome, RunPhase};
use crate::api::restore_test::FAILURE_FIELDS;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{ApiError, Consistency, kind_ref, with_timeout};
use crate::cluster::k8s::stored_runs::{LoadedRun, firebreak_ref};
use crate::model::inventory::RESTORE_TEST;
use crate::run::advance::DrillObserved;
use crate::run::observed::{Member, ProbeResult};
use crate::run::restore::checks::Answer;
use crate::run::restore::diagnosis::diagnose;
use crate::run::restore::network::{Direction, ISOLATION_CHECK, NETWORK_POLICY, NamespacePolicies};
use crate::run::restore::progress::{Instance, Progress};
use crate::run::restore::reason::Ending;
use crate::run::restore::{CLAIM, Kind, Scratch};
use crate::run::sql_endpoint::SqlEndpoint;
use crate::server::probes::RunProbes;

const POD: Kind = ("", "v1", "Pod");

/// Limits of the end of a log that is searched for the cause of a failure.
const LOG_LINES: i64 = 500;
const LOG_BYTES: i64 = 1 << 20;

pub(super) fn scratch_of(loaded: &LoadedRun) -> Scratch<'_> {
    Scratch { namespace: &loaded.run.namespace, run: &loaded.run.name, uid: &loaded.run.uid }
}

/// Returns the RestoreTest of a database, which is named after its UID.
pub(super) fn restore_test_ref(namespace: &str, source: &RestoreSource) -> ObjectRef {
    firebreak_ref(RESTORE_TEST, namespace, &source.uid)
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
                observed.prepared = Some(self.prepare(loaded, spec, 0).await?);
            }
            (RunPhase::Injecting | RunPhase::Active, Some(method)) => {
                let mut instance = self.instance(scratch, method).await?;
                instance.refusals = self.refusals(scratch, &instance).await?;
                instance.diagnosis = self.diagnosis(scratch, &instance).await;
                if is_leader {
                    let is_verified = status.checks.iter().any(|check| {
                        check.name == ISOLATION_CHECK && check.result == CheckOutcome::Good
                    });
                    let policies = self.list(NETWORK_POLICY, scratch, "").await?;
                    (observed.widening, observed.isolation) =
                        review_isolation(scratch, &policies, &instance.pods, is_verified).await;
                }
                let was_deleted = status.restore.iter().any(|it| it.created)
                    && instance.database(method).is_none();
                match instance.progress(method, spec, (self.now)()) {
                    Progress::NeedsObject if is_leader && !was_deleted => {
                        let existing = instance.objects.len();
                        let prepared = self.prepare(loaded, spec, existing).await?;
                        if let (Ok((_, manifests)), 0) = (&prepared, existing) {
                            observed.isolation = Some(manifests.isolation.clone());
                        }
                        observed.prepared = Some(prepared);
                    }
                    Progress::Up { server, .. }
                        if is_leader && status.phase == RunPhase::Active =>
                    {
                        let server = server.unwrap_or_default();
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

    async fn observe_cleanup(
        &self,
        scratch: Scratch<'_>,
        method: Option<RestoreMethod>,
    ) -> Result<DrillObserved, ApiError> {
        let instance = match self.remains(scratch, method).await {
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

    pub(super) async fn list(
        &self,
        (group, version, kind): Kind,
        scratch: Scratch<'_>,
        labels: &str,
    ) -> Result<Vec<Object>, ApiError> {
        let kind = kind_ref(group, version, kind, scratch.namespace);
        self.client.list(&kind, labels, Consistency::Latest).await
    }

    async fn instance(
        &self,
        scratch: Scratch<'_>,
        method: RestoreMethod,
    ) -> Result<Instance, ApiError> {
        let references: Vec<_> = method.kinds().iter().map(|it| scratch.reference(*it)).collect();
        let objects = try_join_all(references.iter().map(|it| self.client.get(it))).await?;
        Ok(Instance {
            objects: objects.into_iter().flatten().collect(),
            pods: self.list(POD, scratch, &scratch.selector(method)).await?,
            ..Instance::default()
        })
    }

    /// Lists what is left of an instance. Without a recorded method, it may be of any.
    async fn remains(
        &self,
        scratch: Scratch<'_>,
        recorded: Option<RestoreMethod>,
    ) -> Result<Instance, ApiError> {
        let mut remains = Instance::default();
        for method in RestoreMethod::all().filter(|method| recorded.is_none_or(|of| of == *method))
        {
            let found = self.instance(scratch, method).await?;
            remains.objects.extend(found.objects);
            remains.pods.extend(found.pods);
            let claims = self.list(CLAIM, scratch, &scratch.selector(method)).await?;
            remains.claims.extend(claims);
        }
        let all = &self.list(NETWORK_POLICY, scratch, "").await?;
        let policies =
            Direction::BOTH.map(|direction| NamespacePolicies { scratch, all }.own(direction));
        remains.policies = policies.into_iter().flatten().cloned().collect();
        Ok(remains)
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

    /// Reads why the restore failed from the logs of its containers.
    async fn diagnosis(&self, scratch: Scratch<'_>, instance: &Instance) -> Option<Ending> {
        let (pod, containers) = instance.suspect((self.now)())?;
        let pods: Api<Pod> = Api::namespaced(self.client.client(), scratch.namespace);
        let mut logs = String::new();
        for container in containers {
            let params = LogParams {
                container: Some(container.to_owned()),
                tail_lines: Some(LOG_LINES),
                limit_bytes: Some(LOG_BYTES),
                ..LogParams::default()
            };
            match with_timeout(pods.logs(pod, &params)).await {
                Ok(log) => logs.push_str(&log),
                Err(error) => {
                    tracing::warn!(namespace = scratch.namespace, pod, container, %error, "failed to get the log of a scratch Pod");
                }
            }
        }
        diagnose(&logs)
    }

    /// Lists why controllers failed to create the instance's pods, if it has none that runs. A
    /// refusal from before the latest pod was created has been overcome.
    async fn refusals(
        &self,
        scratch: Scratch<'_>,
        instance: &Instance,
    ) -> Result<Vec<(Timestamp, String)>, ApiError> {
        let has_ended = |it: &Object| {
            let phase = it.at(&["status", "phase"]).and_then(Value::as_str);
            matches!(phase, Some("Succeeded" | "Failed"))
        };
        if instance.objects.is_empty() || !instance.pods.iter().all(has_ended) {
            return Ok(Vec::new());
        }
        let events: Api<Event> = Api::namespaced(self.client.client(), scratch.namespace);
        let params = ListParams::default().fields("reason=FailedCreate");
        let events = match with_timeout(events.list(&params)).await {
            // A restore that has started continues without the role.
            Err(error) if error.has_code(403) => Vec::new(),
            events => events?.items,
        };
        let latest_pod =
            instance.pods.iter().filter_map(crate::cluster::k8s::stored_runs::created).max();
        let name = scratch.name();
        let refusal = |event: Event| {
            let since = event.first_timestamp?.0;
            let is_current =
                event.involved_object.name?.contains(&name) && Some(since) > latest_pod;
            Some((since, event.message?)).filter(|_| is_current)
        };
        Ok(events.into_iter().filter_map(refusal).collect())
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
                FAILURE_FIELDS.iter().any(|field| record.value()["spec"][field]["run"] == *name)
            }));
        }
        let at = found.and_then(|it| it.at(&["spec", "restoredAt"])?.as_str()?.parse().ok());
        let valid = revert.requested_at.0.as_second()..=(self.now)().as_second();
        Ok(at.is_some_and(|it: Timestamp| valid.contains(&it.as_second())))
    }
}
