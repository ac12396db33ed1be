//! Reconciles SanctionedExperiments: compiles each one, creates or aborts runs as its ticks
//! require, and writes its status. A run is created before its tick is recorded as handled. Its
//! name is derived from the tick, so creating it twice yields one run.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Scheduler;
use super::control_loop::RunSnapshot;
use super::emergency_stop::stop_reason;
use super::history::{consecutive_failures, last_outcome};
use super::metrics::record_ticks;
use super::requeue::RequeueTimes;
use super::windows::closed_windows;
use crate::inventory::Inventory;
use crate::k8s::dynamic::ApiError;
use crate::k8s::stored_runs::{GENERATION, RUN_KIND, StoredRun, firebreak_ref};
use crate::k8s::view::View;
use crate::k8s::{run_target, stored_runs};
use crate::object::Object;
use crate::policy::spec::condition::Condition;
use crate::policy::spec::values::Rfc3339Time;
use crate::run::sanctioned::{CompiledExperiment, KIND};
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::sanctioned::SanctionedExperimentStatus;
use crate::run::spec::status::RunPhase;
use crate::run::state::due;
use crate::run::tick::{TickAction, TickContext};

/// Resync interval of an unchanged experiment.
const RESYNC_INTERVAL: Duration = Duration::from_secs(15);

impl Scheduler {
    /// Reconciles every experiment that has changed or is due.
    pub(super) async fn reconcile_experiments(
        &self,
        experiments: &[Object],
        snapshot: &RunSnapshot,
        requeue: &mut RequeueTimes,
    ) {
        let now = (self.now)();
        let view = self.views.view(now);
        let resync_at = now.saturating_add(RESYNC_INTERVAL).unwrap_or(now);
        for object in experiments {
            let uid = object.uid().unwrap_or_default();
            let version = change_key(object, snapshot);
            if !requeue.is_due(uid, &version, now) {
                continue;
            }
            let wake = match self
                .reconcile_experiment(object, snapshot, &view, now)
                .await
            {
                Ok(wake) => wake.map_or(resync_at, |wake| wake.min(resync_at)),
                Err(failure) => {
                    let experiment = object.reference();
                    tracing::warn!(%experiment, %failure, "failed to reconcile SanctionedExperiment");
                    now
                }
            };
            requeue.set(uid, &version, now, Some(wake));
        }
        self.update_stop_statuses(snapshot, &view).await;
    }

    /// Reconciles one experiment. Returns its requeue time.
    async fn reconcile_experiment(
        &self,
        object: &Object,
        snapshot: &RunSnapshot,
        view: &View,
        now: Timestamp,
    ) -> Result<Option<Timestamp>, ApiError> {
        if object.is_terminating() {
            return Ok(None);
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
                    .update_experiment_status(object, before, Err(error), now)
                    .await;
                return result.map(|()| None);
            }
        };
        before.consecutive_failures = consecutive_failures(&runs, object.generation());
        before.last_outcome = last_outcome(&runs).or(before.last_outcome);
        let circumstances =
            build_tick_context(&sanctioned, &self.account, snapshot, &runs, view, now);
        let decision = sanctioned.timetable.decide(&before, &circumstances, now);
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
        self.update_experiment_status(object, after, Ok(()), now)
            .await?;
        self.prune_history(&runs, &sanctioned, handled).await;
        Ok(decision.wake)
    }

    /// Creates the run for a tick. Succeeds if a run of that name already exists for the same
    /// experiment and tick.
    async fn create_run(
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
        let same = found
            .and_then(|it| StoredRun::read(it).ok())
            .is_some_and(|it| {
                it.spec.experiment == sanctioned.name && it.spec.tick == Some(Rfc3339Time(tick))
            });
        if same { Ok(()) } else { Err(failure) }
    }

    /// Updates the status of an experiment if it has changed.
    async fn update_experiment_status(
        &self,
        object: &Object,
        mut after: SanctionedExperimentStatus,
        validity: Result<(), String>,
        now: Timestamp,
    ) -> Result<(), ApiError> {
        let before: SanctionedExperimentStatus = stored_runs::status(object);
        let ready = ready_condition(&validity, object.generation(), now);
        after.conditions = vec![ready.preserve_transition_time(&before.conditions)];
        if after == before {
            return Ok(());
        }
        let value = serde_json::to_value(&after);
        let value = value.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        let written = self.client.write_status(object, &value).await;
        written.map(|_| record_ticks(object, &before, &after))
    }
}

/// Returns a key that changes when the experiment or the phase of one of its runs changes.
fn change_key(object: &Object, snapshot: &RunSnapshot) -> String {
    // Only the phase matters to the experiment, not the observations that a run stores while it is
    // active.
    let run = |run: &StoredRun| format!("{}{:?}", run.uid(), run.status.phase);
    let runs = runs_of(object, snapshot).into_iter().map(run);
    let version = stored_runs::resource_version(object).to_owned();
    let parts: Vec<String> = [version].into_iter().chain(runs).collect();
    parts.join("/")
}

/// Returns the runs of an experiment, newest first.
fn runs_of<'s>(object: &Object, snapshot: &'s RunSnapshot) -> Vec<&'s StoredRun> {
    let it = object.reference();
    let own = |run: &&StoredRun| run.namespace() == it.namespace && run.spec.experiment == it.name;
    let mut runs: Vec<&StoredRun> = snapshot.runs.iter().filter(own).collect();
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
    let inventory = &*view.inventory;
    let namespace = sanctioned.namespace.as_str();
    let group = run_target::find(&sanctioned.spec, namespace, inventory).ok();
    let windows =
        closed_windows(sanctioned, account, inventory, &view.policies, now).unwrap_or_default();
    let open = runs
        .iter()
        .filter(|run| run.status.phase != RunPhase::Closed);
    // Runs of other experiments with the same target count too.
    let on_same_target = snapshot.runs.iter().filter(|run| {
        let other = run.experiment();
        let other = other.and_then(|it| run_target::find(it, run.namespace(), inventory).ok());
        !run.spec.dry_run
            && (other.is_some() && other == group || run.spec.experiment == sanctioned.name)
    });
    TickContext {
        stopped: stop_reason(&snapshot.stops, &sanctioned.spec, namespace, inventory),
        closed: windows.into_iter().next().map(|it| it.why),
        there: runs.iter().map(|run| run.name().to_owned()).collect(),
        open: open.map(|run| run.name().to_owned()).collect(),
        last_on_subject: on_same_target
            .map(|run| due(&run.spec, run.created()))
            .max(),
        unapproved: !sanctioned.approved,
    }
}

/// Returns the display name of an experiment's target, or the reason why it was not found.
fn target_name(sanctioned: &CompiledExperiment, inventory: &Inventory) -> String {
    let namespace = sanctioned.namespace.as_str();
    match run_target::find(&sanctioned.spec, namespace, inventory) {
        Ok(id) => inventory.group_name(id),
        Err(message) => message,
    }
}

fn ready_condition(
    validity: &Result<(), String>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let (reason, message) = match validity {
        Ok(()) => ("Compiled", "the spec is valid and its ticks start runs"),
        Err(message) => ("Invalid", message.as_str()),
    };
    Condition::with_status("Ready", validity.is_ok(), reason, message, generation, now)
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
        approved_by: sanctioned.approved_by(),
    };
    let spec =
        serde_json::to_value(&spec).map_err(|error| ApiError::Unavailable(error.to_string()))?;
    Ok(json!({
        "apiVersion": it.api_version(), "kind": RUN_KIND,
        "metadata": {"name": name, "namespace": it.namespace,
            "annotations": {GENERATION: sanctioned.timetable.generation.to_string()},
            "ownerReferences": [{
                "apiVersion": object.reference().api_version(), "kind": KIND,
                "name": sanctioned.name, "uid": object.uid(),
                "controller": true, "blockOwnerDeletion": false,
            }]},
        "spec": spec,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::ReferencedObjects;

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
        let broken = ready_condition(&Err("spec: neither".to_owned()), Some(3), now);
        assert_eq!(
            (broken.status.as_str(), broken.message.as_str()),
            ("False", "spec: neither")
        );
    }
}
