//! Creates the objects of a plan, and follows the restore until it has ended.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{anyhow, bail, ensure};
use jiff::Timestamp;
use tokio::time::{Instant, sleep};

use super::Restorer;
use super::plan::Plan;
use super::queries::Server;
use super::target::{Target, show_time};
use crate::base::calendar::{format_duration, format_measured};
use crate::base::object::Object;
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::dynamic::ApiError;
use crate::run::observed::Member;
use crate::run::restore::copy::RESTORED_FROM;
use crate::run::restore::diagnosis::{
    diagnose, final_segment, is_earlier_segment, last_transaction,
};
use crate::run::restore::fields::items;
use crate::run::restore::progress::{Instance, Progress};
use crate::run::restore::reason::{
    DENIED, Ending, PAST_POINT_IN_TIME, POINT_IN_TIME_NOT_REACHED, RESTORE_FAILED,
    RESTORE_TIMED_OUT,
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) struct Restored {
    /// `None` for a Job without a server.
    pub(super) server: Option<Server>,
    pub(super) took: Duration,
    pub(super) last_transaction: Option<Timestamp>,
    /// Says where the archive has a gap, at which a restore of all of it has ended.
    pub(super) gap: Option<String>,
}

pub(super) struct Failure {
    pub(super) ending: Ending,
    pub(super) last_transaction: Option<Timestamp>,
    pub(super) has_met_gap: bool,
}

/// What the logs of the restore have shown so far. An operator deletes its Job soon after the end.
#[derive(Default)]
struct Logs {
    read_pods: BTreeSet<String>,
    last_transaction: Option<Timestamp>,
    final_segment: Option<String>,
}

impl Logs {
    fn read(&mut self, log: &str) {
        self.last_transaction = last_transaction(log).or(self.last_transaction);
        if let Some(segment) = final_segment(log) {
            self.final_segment = Some(segment.to_owned());
        }
    }

    /// Says so if the replay has ended before a segment that was archived when it started.
    fn gap_before(&self, archived: &str) -> Option<String> {
        let last = self.final_segment.as_ref().filter(|last| is_earlier_segment(last, archived))?;
        Some(format!(
            "its archive has a gap: the segment after {last} is missing, although the primary has archived up to {archived}"
        ))
    }
}

impl Restorer<'_, '_> {
    async fn observe(&self, plan: &Plan, logs: &mut Logs) -> Result<Instance, ApiError> {
        let client = &self.session.client;
        let mut instance =
            client.instance(self.namespace, &plan.name, plan.method, &plan.selector).await?;
        instance.refusals = client.refusals(self.namespace, &plan.name, &instance).await?;
        if let Some((pod, containers)) = instance.suspect(Timestamp::now()) {
            let log = client.logs(self.namespace, pod, &containers).await;
            instance.diagnosis = diagnose(&log);
            logs.read(&log);
        }
        for pod in instance.pods.iter().filter(|pod| pod.value()["status"]["phase"] == "Succeeded")
        {
            let name = &pod.reference().name;
            if logs.read_pods.insert(name.clone()) {
                let containers = items(&pod.value()["spec"]["containers"]);
                let containers: Vec<&str> =
                    containers.filter_map(|own| own["name"].as_str()).collect();
                let log = client.logs(self.namespace, name, &containers).await;
                logs.read(&log);
            }
        }
        Ok(instance)
    }

    /// Creates an object, unless an earlier run has.
    pub(super) async fn create(&self, object: &Object) -> Result<(), ApiError> {
        match self.session.client.create(object, false).await {
            Err(error) if !error.is_conflict() => Err(error),
            Ok(_) | Err(_) => Ok(()),
        }
    }

    /// Creates the next object of a plan. The NetworkPolicies come before the first pod.
    async fn create_next(
        &self,
        plan: &Plan,
        existing: usize,
    ) -> anyhow::Result<Result<(), Ending>> {
        let policies = if existing == 0 { plan.manifests.policies.as_slice() } else { &[] };
        for policy in policies {
            if let Err(error) = self.create(policy).await {
                self.session.say(&format!("No NetworkPolicy isolates the copy: {error}"))?;
                break;
            }
        }
        let object = &plan.manifests.objects[existing];
        match self.create(object).await {
            Ok(()) => self.session.say(&format!("created {}", object.reference())).map(Ok),
            Err(error) if error.is_permanent() => Ok(Err(Ending::new(DENIED, error.to_string()))),
            Err(error) => Err(anyhow!("failed to create {}: {error}", object.reference())),
        }
    }

    /// Says so if an earlier run has created the database of a plan. Fails if another one has its name.
    pub(super) async fn earlier_run(&self, plan: &Plan) -> anyhow::Result<Option<String>> {
        let reference = plan.manifests.objects[0].reference();
        let Some(present) = self.session.client.get(reference).await? else { return Ok(None) };
        ensure!(
            present.annotation(RESTORED_FROM) == Some(&plan.origin),
            "{reference} exists, and is not from this restore; choose another name"
        );
        ensure!(
            !present.is_terminating(),
            "{reference} is being deleted; run this again once it is gone"
        );
        let created = present.value()["metadata"]["creationTimestamp"].as_str().unwrap_or_default();
        let mut text = format!(
            "An earlier run created {reference} at {created}, and this one continues with that."
        );
        if plan.target == Target::Latest {
            text.push_str(
                "\nIt lacks what was archived after its restore. For that, discard it first.",
            );
        }
        Ok(Some(text))
    }

    /// Restores a plan. `archived` is the last segment that the archive should have.
    pub(super) async fn follow(
        &self,
        plan: &Plan,
        archived: Option<&str>,
    ) -> anyhow::Result<Result<Restored, Failure>> {
        if self.args.drill.is_none() {
            let again = self.command(&self.args.database.1, &plan.options);
            self.session.say(&format!(
                "\nIf this is interrupted, the restore goes on. To follow it again:\n{again}"
            ))?;
        }
        let started = Instant::now();
        let mut logs = Logs::default();
        let result = self.wait_until_up(plan, &mut logs).await?;
        let last_transaction = logs.last_transaction;
        let is_cut_short = match &result {
            Ok(_) => plan.target == Target::Latest,
            Err(ending) => ending.reason == POINT_IN_TIME_NOT_REACHED,
        };
        let gap = archived.filter(|_| is_cut_short).and_then(|archived| logs.gap_before(archived));
        // A user may still need what came before the gap, and a drill is there to find it.
        if let Some(gap) = gap.as_ref().filter(|_| result.is_err() || self.args.drill.is_some()) {
            let ending = Ending::new(RESTORE_FAILED, gap.clone());
            return Ok(Err(Failure { ending, last_transaction, has_met_gap: true }));
        }
        let ending = match (result, &plan.target, last_transaction) {
            (Err(ending), ..) => ending,
            (Ok(_), Target::Time(time), Some(last)) if last > *time => Ending::new(
                PAST_POINT_IN_TIME,
                format!("it replayed a later transaction, from {}", show_time(last)),
            ),
            (Ok(member), ..) => {
                let server = member.map(|own| Server {
                    pod: own.name,
                    container: own.container,
                    is_postgres: plan.is_postgres,
                });
                return Ok(Ok(Restored { server, took: started.elapsed(), last_transaction, gap }));
            }
        };
        Ok(Err(Failure { ending, last_transaction, has_met_gap: false }))
    }

    /// Prints one line for each change of state. Returns the pod of the server, if the restore has one.
    async fn wait_until_up(
        &self,
        plan: &Plan,
        logs: &mut Logs,
    ) -> anyhow::Result<Result<Option<Member>, Ending>> {
        let started = Instant::now();
        let timeout = plan.spec.timeout.map_or(self.args.timeout, |own| own.0);
        let mut shown = String::new();
        let mut was_seen = false;
        loop {
            let mut existing = 0;
            let progress = match self.observe(plan, logs).await {
                Ok(instance) if was_seen && instance.objects.is_empty() => {
                    bail!(Stop(vec![format!("{} was deleted before it was restored.", plan.name)]))
                }
                Ok(instance) => {
                    existing = instance.objects.len();
                    was_seen = existing > 0;
                    instance.progress(plan.method, &plan.spec, Timestamp::now())
                }
                Err(error) if error.is_permanent() => {
                    bail!("failed to follow the restore: {error}")
                }
                Err(error) => Progress::Waiting(format!("failed to read its state: {error}")),
            };
            match progress {
                Progress::NeedsObject => {
                    if let Err(ending) = self.create_next(plan, existing).await? {
                        return Ok(Err(ending));
                    }
                }
                Progress::Waiting(state) if started.elapsed() > timeout => {
                    let message =
                        format!("it has not finished after {}: {state}", format_duration(timeout));
                    return Ok(Err(Ending::new(RESTORE_TIMED_OUT, message)));
                }
                Progress::Waiting(state) if state != shown => {
                    let elapsed = format_measured(Duration::from_secs(started.elapsed().as_secs()));
                    self.session.say(&format!("{elapsed:>6}  {state}"))?;
                    shown = state;
                }
                Progress::Waiting(_) => {}
                Progress::Up { server, .. } => return Ok(Ok(server)),
                Progress::Ended(ending) => return Ok(Err(ending)),
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}
