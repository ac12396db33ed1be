//! Reconciles SanctionedExperiments: compiles each one, creates or aborts runs as its ticks
//! require, and writes its status. A run is created before its tick is recorded as handled. Its
//! name is derived from the tick, so creating it twice yields one run.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Scheduler;
use super::control_loop::Seen;
use super::due::Due;
use super::history::{failures, last_outcome};
use super::metrics::count_ticks;
use super::stopped::stopped;
use super::windows::shut;
use crate::inventory::Inventory;
use crate::k8s::dynamic::Failure;
use crate::k8s::stored_runs::{GENERATION, RUN, Stored, own};
use crate::k8s::view::View;
use crate::k8s::{run_target, stored_runs};
use crate::object::Object;
use crate::policy::spec::condition::Condition;
use crate::policy::spec::values::Moment;
use crate::run::sanctioned::{KIND, Sanctioned};
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::sanctioned::SanctionedExperimentStatus;
use crate::run::spec::status::PhaseWord;
use crate::run::state::due;
use crate::run::tick::{Circumstances, Wanted};

/// Resync interval of an unchanged experiment.
const TICK: Duration = Duration::from_secs(15);

impl Scheduler {
    /// Reconciles every experiment that has changed or is due.
    pub(super) async fn tick_all(&self, (experiments, seen): (&[Object], &Seen), due: &mut Due) {
        let now = (self.now)();
        let view = self.outlook.view(now);
        let soon = now.saturating_add(TICK).unwrap_or(now);
        for object in experiments {
            let uid = object.uid().unwrap_or_default();
            let version = mark(object, seen);
            if !due.is(uid, &version, now) {
                continue;
            }
            let wake = match self.tick(object, seen, (&view, now)).await {
                Ok(wake) => wake.map_or(soon, |wake| wake.min(soon)),
                Err(failure) => {
                    let experiment = object.reference();
                    tracing::warn!(%experiment, %failure, "failed to reconcile SanctionedExperiment");
                    now
                }
            };
            due.set(uid, &version, (now, Some(wake)));
        }
        self.tell_stops(seen, &view).await;
    }

    /// Reconciles one experiment. Returns its requeue time.
    async fn tick(
        &self,
        object: &Object,
        seen: &Seen,
        (view, now): (&View, Timestamp),
    ) -> Result<Option<Timestamp>, Failure> {
        if object.is_leaving() {
            return Ok(None);
        }
        let runs = runs_of(object, seen);
        let mut before: SanctionedExperimentStatus = stored_runs::status(object);
        let inventory = &view.inventory;
        let sanctioned = match stored_runs::compile(object, inventory.surroundings()) {
            Ok(sanctioned) => sanctioned,
            Err(wrong) => {
                before.observed_generation = object.generation();
                before.next_ticks = Vec::new();
                let kept = self.keep(object, before, (Err(wrong), now)).await;
                return kept.map(|()| None);
            }
        };
        before.consecutive_failures = failures(&runs, object.generation());
        before.last_outcome = last_outcome(&runs).or(before.last_outcome);
        let around = around((&sanctioned, &self.account), (seen, &runs), (view, now));
        let turnout = sanctioned.timetable.turn(&before, &around, now);
        match &turnout.wanted {
            Wanted::Nothing => {}
            Wanted::Run { name, tick } => {
                self.make(object, &sanctioned, (name, *tick)).await?;
            }
            Wanted::Abort(names) => {
                for name in names {
                    self.abort((&sanctioned.namespace, name)).await?;
                }
            }
        }
        let mut after = turnout.status;
        after.target = Some(target(&sanctioned, inventory));
        let handled = after.last_handled_tick;
        self.keep(object, after, (Ok(()), now)).await?;
        self.forget_old(&runs, &sanctioned, handled).await;
        Ok(turnout.wake)
    }

    /// Creates the run for a tick. Succeeds if a run of that name already exists for the same
    /// experiment and tick.
    async fn make(
        &self,
        object: &Object,
        sanctioned: &Sanctioned,
        (name, tick): (&str, Timestamp),
    ) -> Result<(), Failure> {
        let made = Object::new(run(object, sanctioned, (name, tick))?);
        let made = made.map_err(|error| Failure::Silent(error.to_string()))?;
        let failure = match self.reach.create(&made, false).await {
            Ok(_) => {
                tracing::info!(run = %made.reference(), "created ExperimentRun for a tick");
                return Ok(());
            }
            Err(failure) if failure.is_conflict() => failure,
            Err(other) => return Err(other),
        };
        let found = self.reach.get(made.reference()).await?;
        let same = found
            .and_then(|it| Stored::read(it).ok())
            .is_some_and(|it| {
                it.spec.experiment == sanctioned.name && it.spec.tick == Some(Moment(tick))
            });
        if same { Ok(()) } else { Err(failure) }
    }

    /// Updates the status of an experiment if it has changed.
    async fn keep(
        &self,
        object: &Object,
        mut after: SanctionedExperimentStatus,
        (usable, now): (Result<(), String>, Timestamp),
    ) -> Result<(), Failure> {
        let before: SanctionedExperimentStatus = stored_runs::status(object);
        let ready = ready(&usable, object.generation(), now);
        after.conditions = vec![ready.as_before(&before.conditions)];
        if after == before {
            return Ok(());
        }
        let value = serde_json::to_value(&after);
        let value = value.map_err(|error| Failure::Silent(error.to_string()))?;
        let written = self.reach.write_status(object, &value).await;
        written.map(|_| count_ticks(object, &before, &after))
    }
}

/// Returns a key that changes when the experiment or the phase of one of its runs changes.
fn mark(object: &Object, seen: &Seen) -> String {
    // Only the phase matters to the experiment, not the observations that a run stores while it is
    // active.
    let run = |run: &Stored| format!("{}{:?}", run.uid(), run.status.phase);
    let runs = runs_of(object, seen).into_iter().map(run);
    let version = stored_runs::version(object).to_owned();
    let parts: Vec<String> = [version].into_iter().chain(runs).collect();
    parts.join("/")
}

/// Returns the runs of an experiment, newest first.
fn runs_of<'s>(object: &Object, seen: &'s Seen) -> Vec<&'s Stored> {
    let it = object.reference();
    let own = |run: &&Stored| run.namespace() == it.namespace && run.spec.experiment == it.name;
    let mut runs: Vec<&Stored> = seen.runs.iter().filter(own).collect();
    runs.sort_by_key(|run| std::cmp::Reverse((run.created(), run.name().to_owned())));
    runs
}

/// Collects the inputs of a tick decision other than the timetable.
fn around(
    (sanctioned, account): (&Sanctioned, &str),
    (seen, runs): (&Seen, &[&Stored]),
    (view, now): (&View, Timestamp),
) -> Circumstances {
    let inventory = &*view.inventory;
    let place = sanctioned.namespace.as_str();
    let group = run_target::find(&sanctioned.spec, place, inventory).ok();
    let shut = shut((sanctioned, account), (inventory, &view.policies), now).unwrap_or_default();
    let open = runs
        .iter()
        .filter(|run| run.status.phase != PhaseWord::Closed);
    // Runs of other experiments with the same target count too.
    let on_subject = seen.runs.iter().filter(|run| {
        let other = run.experiment();
        let other = other.and_then(|it| run_target::find(it, run.namespace(), inventory).ok());
        !run.spec.dry_run
            && (other.is_some() && other == group || run.spec.experiment == sanctioned.name)
    });
    Circumstances {
        stopped: stopped(&seen.stops, (&sanctioned.spec, place), inventory),
        closed: shut.into_iter().next().map(|it| it.why),
        there: runs.iter().map(|run| run.name().to_owned()).collect(),
        open: open.map(|run| run.name().to_owned()).collect(),
        last_on_subject: on_subject.map(|run| due(&run.spec, run.created())).max(),
        unapproved: !sanctioned.approved,
    }
}

/// Returns the display name of an experiment's target, or the reason why it was not found.
fn target(sanctioned: &Sanctioned, inventory: &Inventory) -> String {
    let place = sanctioned.namespace.as_str();
    match run_target::find(&sanctioned.spec, place, inventory) {
        Ok(id) => inventory.group_name(id),
        Err(why) => why,
    }
}

fn ready(usable: &Result<(), String>, generation: Option<i64>, now: Timestamp) -> Condition {
    let said = match usable {
        Ok(()) => ("Compiled", "the spec is valid and its ticks start runs"),
        Err(why) => ("Invalid", why.as_str()),
    };
    Condition::new("Ready", usable.is_ok(), said, (generation, now))
}

/// Builds a run from the current spec of an experiment. The experiment owns the run, so deleting
/// the experiment ends it.
fn run(
    object: &Object,
    sanctioned: &Sanctioned,
    (name, tick): (&str, Timestamp),
) -> Result<Value, Failure> {
    let it = own(RUN, (&sanctioned.namespace, name));
    let spec = ExperimentRunSpec {
        experiment: sanctioned.name.clone(),
        tick: Some(Moment(tick)),
        frozen: Some(Box::new(sanctioned.spec.clone())),
        dry_run: false,
        abort: false,
        approved_by: sanctioned.approved_by(),
    };
    let spec = serde_json::to_value(&spec).map_err(|error| Failure::Silent(error.to_string()))?;
    Ok(json!({
        "apiVersion": it.api_version(), "kind": RUN,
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
    use crate::fault::Surroundings;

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
    fn a_run_of_a_tick_is_read_again_as_what_it_was_made_for() {
        let object = experiment();
        let sanctioned = Sanctioned::compile(&object, Surroundings::NONE).unwrap();
        let tick: Timestamp = "2026-10-01T11:00:00Z".parse().unwrap();
        let name = sanctioned.timetable.run_name(tick);
        let made = run(&object, &sanctioned, (&name, tick)).unwrap();
        let stored = Stored::read(Object::new(made).unwrap()).unwrap();
        assert_eq!(stored.spec.tick, Some(Moment(tick)));
        assert_eq!(stored.experiment(), Some(&sanctioned.spec));
        assert_eq!(stored.object.annotation(GENERATION), Some("3"));
    }

    #[test]
    fn an_experiment_says_whether_it_can_be_used() {
        let now = Timestamp::UNIX_EPOCH;
        assert_eq!(ready(&Ok(()), Some(3), now).status, "True");
        let broken = ready(&Err("spec: neither".to_owned()), Some(3), now);
        assert_eq!(
            (broken.status.as_str(), broken.message.as_str()),
            ("False", "spec: neither")
        );
    }
}
