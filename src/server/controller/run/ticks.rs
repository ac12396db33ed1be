//! Reconciles SanctionedExperiments: compiles each one, creates or aborts runs as its ticks
//! require, and writes its status. A run is created before its tick is recorded as handled. Its
//! name is derived from the tick, so creating it twice yields one run.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::Scheduler;
use super::approval::{copy_approval, copy_author};
use super::caches::RunSnapshot;
use super::emergency_stop::stop_reason;
use super::history::since_resume;
use super::history::{consecutive_failures, last_outcome};
use super::metrics::record_ticks;
use super::triggers;
use crate::admit::obstacles::obstacles;
use crate::admit::view::View;
use crate::admit::windows::closed_windows;
use crate::api::common::condition::Condition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::sanctioned::SanctionedExperimentStatus;
use crate::api::experiment::status::RunPhase;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs;
use crate::cluster::k8s::stored_runs::{GENERATION, StoredRun, firebreak_ref};
use crate::cluster::k8s::watch::Mirror;
use crate::model::inventory::Inventory;
use crate::run::availability;
use crate::run::sanctioned::RESUMED_AFTER;
use crate::run::sanctioned::RUN_KIND;
use crate::run::sanctioned::{CompiledExperiment, KIND};
use crate::run::state::due;
use crate::run::suite::SUITE_LABEL;
use crate::run::target;
use crate::run::tick::STOPPED_AFTER_FAILURES;
use crate::run::tick::{TickAction, TickContext};
use crate::server::controller::queue::{Requeue, WorkQueue};

/// Resync interval of an unchanged experiment and of the gauges. A resync only reads the caches.
const RESYNC_INTERVAL: Duration = Duration::from_secs(15);

const MAX_CONCURRENT_RECONCILES: usize = 8;
/// Pause after a pass, per experiment. With thousands, it makes one pass serve many events and deadlines.
const PAUSE_PER_EXPERIMENT: Duration = Duration::from_micros(500);

/// The reason and message if an experiment cannot run.
type Readiness = Result<(), (&'static str, String)>;

impl Scheduler {
    /// Reconciles every experiment that has changed or is due, and publishes the gauges.
    pub(super) async fn experiment_loop(&self) {
        let caches = &self.caches;
        let mut triggers = [&caches.experiments, &caches.runs, &caches.stops].map(Mirror::changes);
        let mut queue = WorkQueue::new(RESYNC_INTERVAL);
        loop {
            if let Some((all, snapshot)) = caches.experiments.last_known().zip(caches.snapshot()) {
                self.record_gauges(&all, &snapshot);
                let uids: BTreeSet<&str> = all.iter().filter_map(|object| object.uid()).collect();
                queue.retain(|uid| uids.contains(uid));
                self.reconcile_due(&all, &snapshot, &mut queue).await;
                sleep(PAUSE_PER_EXPERIMENT * u32::try_from(all.len()).unwrap_or(0)).await;
            }
            tokio::select! {
                () = queue.next_event(&mut triggers) => {}
                () = sleep(RESYNC_INTERVAL) => {}
            }
        }
    }

    async fn reconcile_due(
        &self,
        all: &[Arc<Object>],
        snapshot: &RunSnapshot,
        queue: &mut WorkQueue,
    ) {
        let index = snapshot.by_experiment();
        let mut due = Vec::new();
        for object in all {
            let uid = object.uid().unwrap_or_default();
            let runs = index.of(object);
            if !queue.start(uid, triggers::of_experiment(object, runs)) {
                continue;
            }
            // Ticks are decided in turn, because each must see the run of the one before.
            if object.at(&["spec", "schedules"]).is_some() {
                queue.finish(uid, self.reconcile_experiment(object, snapshot).await);
            } else {
                due.push(object);
            }
        }
        for batch in due.chunks(MAX_CONCURRENT_RECONCILES) {
            let results =
                join_all(batch.iter().map(|object| self.reconcile_experiment(object, snapshot)))
                    .await;
            for (object, requeue) in batch.iter().zip(results) {
                queue.finish(object.uid().unwrap_or_default(), requeue);
            }
            // The loop of the runs shares this task.
            tokio::task::yield_now().await;
        }
    }

    /// Reconciles an experiment from the caches, unless a tick is due. That is decided from the API
    /// server, because the caches may lack a stop, a run or a change to the experiment.
    async fn reconcile_experiment(&self, object: &Object, cached: &RunSnapshot) -> Requeue {
        let reconcile = async {
            if let Some(requeue) = self.try_reconcile_experiment(object, cached, false).await? {
                return Ok(requeue);
            }
            let snapshot = self.caches.fresh_snapshot().await;
            let snapshot = snapshot.map_err(ApiError::Unavailable)?;
            let Some(current) = self.client.get(object.reference()).await? else {
                return Ok(Requeue::Never);
            };
            let requeue = self.try_reconcile_experiment(&current, &snapshot, true).await?;
            Ok(requeue.unwrap_or(Requeue::Backoff))
        };
        Box::pin(reconcile).await.unwrap_or_else(|failure: ApiError| {
            // After a conflict, the watch delivers the newer version.
            if !failure.is_conflict() {
                let experiment = object.reference();
                tracing::warn!(%experiment, %failure, "failed to reconcile SanctionedExperiment");
            }
            Requeue::Backoff
        })
    }

    /// Reconciles one experiment. Returns `None` if a tick is due and the inputs are not fresh.
    async fn try_reconcile_experiment(
        &self,
        object: &Object,
        snapshot: &RunSnapshot,
        is_fresh: bool,
    ) -> Result<Option<Requeue>, ApiError> {
        let now = (self.now)();
        let view = &self.views.view(now);
        if object.is_terminating() {
            return Ok(Some(Requeue::Never));
        }
        let runs = runs_of(object, snapshot);
        let mut before: SanctionedExperimentStatus = stored_runs::status(object);
        let inventory = &view.inventory;
        let sanctioned = match stored_runs::compile(object, inventory.referenced_objects()) {
            Ok(sanctioned) => sanctioned,
            Err(error) => {
                before.observed_generation = object.generation();
                before.next_ticks = Vec::new();
                let result = self
                    .update_experiment_status(object, before, Err(("Invalid", error)), now)
                    .await;
                return result.map(|()| Some(Requeue::After(RESYNC_INTERVAL)));
            }
        };
        before.consecutive_failures =
            consecutive_failures(&since_resume(&runs, object), object.generation());
        before.last_outcome = last_outcome(&runs).or(before.last_outcome);
        if let Some(last) = runs.iter().find(|it| it.is_finished()) {
            before.last_verified = last.status.injection.as_ref().map(|it| it.verified);
            availability::update_conditions(&mut before.conditions, &last.spec, &last.status, now);
        }
        let circumstances =
            build_tick_context(&sanctioned, &self.account, snapshot, &runs, view, now);
        let decision = sanctioned.timetable.decide(&before, &circumstances, now);
        let is_handled = decision.status.last_handled_tick != before.last_handled_tick;
        if !is_fresh && (is_handled || decision.wanted != TickAction::Nothing) {
            return Ok(None);
        }
        match &decision.wanted {
            TickAction::Nothing => {}
            TickAction::Run { name, tick } => {
                self.create_run(object, &sanctioned, name, *tick).await?;
            }
            TickAction::Abort(names) => {
                for name in names {
                    self.abort(&sanctioned.namespace, name).await?;
                }
            }
        }
        let mut after = decision.status;
        after.target = Some(target_name(&sanctioned, inventory));
        let handled = after.last_handled_tick;
        let readiness = self.readiness(object, &sanctioned, &after);
        let readiness = readiness.and_then(|()| can_run(&sanctioned, inventory));
        self.update_experiment_status(object, after, readiness, now).await?;
        self.prune_history(&runs, &sanctioned, handled).await;
        let wake =
            decision.wake.map(|at| Duration::try_from(at.duration_since(now)).unwrap_or_default());
        let delay = wake.map_or(RESYNC_INTERVAL, |it| it.min(RESYNC_INTERVAL));
        Ok(Some(Requeue::After(delay)))
    }

    /// Returns the readiness of a valid experiment, and emits an Event if failures have stopped it.
    fn readiness(
        &self,
        object: &Object,
        sanctioned: &CompiledExperiment,
        status: &SanctionedExperimentStatus,
    ) -> Readiness {
        let name = format!("{}/{}", sanctioned.namespace, sanctioned.name);
        let Some(message) = sanctioned.timetable.stopped_after_failures(status, &name) else {
            return Ok(());
        };
        let key = (object.generation(), object.annotation(RESUMED_AFTER));
        drop(self.events.emit(object, STOPPED_AFTER_FAILURES, key, &message));
        Err((STOPPED_AFTER_FAILURES, message))
    }

    /// Creates the run for a tick. Succeeds if a run of that name already exists for the same
    /// experiment and tick.
    pub(super) async fn create_run(
        &self,
        object: &Object,
        sanctioned: &CompiledExperiment,
        name: &str,
        tick: Timestamp,
    ) -> Result<(), ApiError> {
        let new_run = Object::new(run_manifest(object, sanctioned, name, tick)?);
        let new_run = new_run.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        let failure = match self.client.create(&new_run, false).await {
            Ok(_) => {
                tracing::info!(run = %new_run.reference(), "created ExperimentRun for a tick");
                return Ok(());
            }
            Err(failure) if failure.is_conflict() => failure,
            Err(other) => return Err(other),
        };
        let found = self.client.get(new_run.reference()).await?;
        let same = found.and_then(|it| StoredRun::read(it).ok()).is_some_and(|it| {
            it.spec.experiment == sanctioned.name && it.spec.tick == Some(Rfc3339Time(tick))
        });
        if same { Ok(()) } else { Err(failure) }
    }

    /// Updates the status of an experiment if it has changed.
    async fn update_experiment_status(
        &self,
        object: &Object,
        mut after: SanctionedExperimentStatus,
        readiness: Readiness,
        now: Timestamp,
    ) -> Result<(), ApiError> {
        let before: SanctionedExperimentStatus = stored_runs::status(object);
        let ready = ready_condition(&readiness, object.generation(), now);
        after.conditions.retain(|condition| condition.type_ != ready.type_);
        after.conditions.insert(0, ready.preserve_transition_time(&before.conditions));
        if after == before {
            return Ok(());
        }
        let value = serde_json::to_value(&after);
        let value = value.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        let written = self.client.write_status(object, &value).await;
        written?;
        if let Some(skip) = after.last_skip.as_ref().filter(|_| after.last_skip != before.last_skip)
        {
            let experiment = object.reference();
            let reason = &skip.reason;
            let message = &skip.message;
            tracing::info!(%experiment, reason, message, "skipped tick of SanctionedExperiment");
        }
        record_ticks(object, &before, &after);
        Ok(())
    }
}

/// Returns the runs of an experiment, newest first.
fn runs_of<'s>(object: &Object, snapshot: &'s RunSnapshot) -> Vec<&'s StoredRun> {
    let it = object.reference();
    let own = |run: &&StoredRun| run.namespace() == it.namespace && run.spec.experiment == it.name;
    let mut runs: Vec<&StoredRun> = snapshot.runs.iter().map(Arc::as_ref).filter(own).collect();
    runs.sort_by_key(|run| std::cmp::Reverse((run.created(), run.name().to_owned())));
    runs
}

/// Collects the inputs of a tick decision other than the timetable.
fn build_tick_context(
    sanctioned: &CompiledExperiment,
    account: &str,
    snapshot: &RunSnapshot,
    runs: &[&StoredRun],
    view: &View,
    now: Timestamp,
) -> TickContext {
    let open = runs
        .iter()
        .filter(|run| run.status.phase != RunPhase::Closed)
        .map(|run| run.name().to_owned())
        .collect();
    if sanctioned.timetable.schedules.is_empty() {
        return TickContext { open, ..TickContext::default() };
    }
    let inventory = &*view.inventory;
    let namespace = sanctioned.namespace.as_str();
    let group = target::find(&sanctioned.spec, namespace, inventory).ok();
    let windows =
        closed_windows(sanctioned, account, inventory, &view.policies, now).unwrap_or_default();
    // Runs of other experiments with the same target count too, but drills and faults do not delay
    // each other.
    let is_drill = sanctioned.spec.restore().is_some();
    let on_same_target = snapshot.runs.iter().filter(|run| {
        let other = run.experiment().filter(|it| it.restore().is_some() == is_drill);
        let other = other.and_then(|it| target::find(it, run.namespace(), inventory).ok());
        !run.spec.dry_run
            && (other.is_some() && other == group
                || (run.namespace(), run.spec.experiment.as_str())
                    == (namespace, sanctioned.name.as_str()))
    });
    TickContext {
        stopped: stop_reason(&snapshot.stops, &sanctioned.spec, namespace, &[], inventory),
        closed: windows.into_iter().next().map(|it| it.why),
        there: runs.iter().map(|run| run.name().to_owned()).collect(),
        open,
        last_on_subject: on_same_target.map(|run| due(&run.spec, run.created())).max(),
        unapproved: !sanctioned.approved,
    }
}

/// Returns the reason of the first obstacle to an experiment's runs, and the messages of all.
fn can_run(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Readiness {
    let all = obstacles(sanctioned, inventory);
    let messages: Vec<&str> = all.iter().map(|it| it.message.as_str()).collect();
    all.first().map_or(Ok(()), |first| Err((first.kind.name(), messages.join("; also, "))))
}

/// Returns the display name of an experiment's target, or the reason why it was not found.
fn target_name(sanctioned: &CompiledExperiment, inventory: &Inventory) -> String {
    let namespace = sanctioned.namespace.as_str();
    match target::find(&sanctioned.spec, namespace, inventory) {
        Ok(id) => inventory.group_name(id),
        Err(message) => message,
    }
}

fn ready_condition(readiness: &Readiness, generation: Option<i64>, now: Timestamp) -> Condition {
    let (reason, message) = match readiness {
        Ok(()) => ("Compiled", "the spec is valid and its ticks start runs"),
        Err((reason, message)) => (*reason, message.as_str()),
    };
    Condition::with_status("Ready", readiness.is_ok(), reason, message, generation, now)
}

/// Builds a run from the current spec of an experiment. The experiment owns the run, so deleting
/// the experiment ends it.
fn run_manifest(
    object: &Object,
    sanctioned: &CompiledExperiment,
    name: &str,
    tick: Timestamp,
) -> Result<Value, ApiError> {
    let it = firebreak_ref(RUN_KIND, &sanctioned.namespace, name);
    let spec = ExperimentRunSpec {
        experiment: sanctioned.name.clone(),
        tick: Some(Rfc3339Time(tick)),
        frozen: Some(Box::new(sanctioned.spec.clone())),
        dry_run: false,
        abort: false,
        approved_by: None,
    };
    let spec =
        serde_json::to_value(&spec).map_err(|error| ApiError::Unavailable(error.to_string()))?;
    let mut run = json!({
        "apiVersion": it.api_version(), "kind": RUN_KIND,
        "metadata": {"name": name, "namespace": it.namespace,
            "annotations": {GENERATION: sanctioned.timetable.generation.to_string()},
            "ownerReferences": [{
                "apiVersion": object.reference().api_version(), "kind": KIND,
                "name": sanctioned.name, "uid": object.uid(),
                "controller": true, "blockOwnerDeletion": false,
            }]},
        "spec": spec,
    });
    if let Some(suite) = object.label(SUITE_LABEL) {
        run["metadata"]["labels"] = json!({SUITE_LABEL: suite});
    }
    copy_author(object, &mut run);
    copy_approval(object, sanctioned, &mut run);
    Ok(run)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::ReferencedObjects;

    fn experiment() -> Object {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "drill", "namespace": "db", "uid": "e", "generation": 3,
                "creationTimestamp": "2026-10-01T10:00:00Z"},
            "spec": {"hypothesis": "it holds", "native": {"podDelete": {}},
                "workload": {"kind": "StatefulSet", "name": "ledger"},
                "schedules": [{"schedule": "0 11 * * *"}]}});
        Object::new(value).unwrap()
    }

    #[test]
    fn created_run_round_trips_tick_and_spec() {
        let object = experiment();
        let sanctioned = CompiledExperiment::compile(&object, ReferencedObjects::NONE).unwrap();
        let tick: Timestamp = "2026-10-01T11:00:00Z".parse().unwrap();
        let name = sanctioned.timetable.run_name(tick);
        let manifest = run_manifest(&object, &sanctioned, &name, tick).unwrap();
        let stored = StoredRun::read(Object::new(manifest).unwrap()).unwrap();
        assert_eq!(stored.spec.tick, Some(Rfc3339Time(tick)));
        assert_eq!(stored.experiment(), Some(&sanctioned.spec));
        assert_eq!(stored.object.annotation(GENERATION), Some("3"));
    }

    #[test]
    fn ready_condition_reports_whether_spec_is_valid() {
        let now = Timestamp::UNIX_EPOCH;
        assert_eq!(ready_condition(&Ok(()), Some(3), now).status, "True");
        let broken = ready_condition(&Err(("Invalid", "spec: neither".to_owned())), Some(3), now);
        assert_eq!((broken.status.as_str(), broken.message.as_str()), ("False", "spec: neither"));
    }
}
