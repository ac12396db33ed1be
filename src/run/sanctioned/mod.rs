//! Compiles and statically validates a SanctionedExperiment. Anything that would keep its runs from
//! starting, being pinned or ending is reported, with the field path, when it is applied.

mod probes;

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::Value;

use super::native;
use super::pin::{self, NotPinned};
use super::plan::{Plan, RECOVERY};
use super::spec::native::{NativeSpec, StressSpec};
use super::spec::sanctioned::{ApprovalWord, BackupSpec, SanctionedExperimentSpec};
use super::tick::Timetable;
use crate::calendar::{Dialect, Schedule, zone};
use crate::fault::{Experiment, Lifetime, Surroundings};
use crate::object::{Field, Object, ObjectRef, Unreadable};
use crate::policy;
use crate::policy::spec::GROUP;

/// Kind of a sanctioned experiment.
pub const KIND: &str = "SanctionedExperiment";
/// Kind of its runs.
pub const RUN: &str = "ExperimentRun";

/// Annotation that approves one version of an experiment. Its value is the approved
/// `metadata.generation`.
pub const APPROVED: &str = "firebreak.dev/approved";

/// Maximum name length. The names of runs, and of the objects they create, are derived from it and
/// are longer.
const NAME: usize = 44;
/// Lower bound of the default minimum interval between two runs on one database.
const INTERVAL: Duration = Duration::from_mins(10);
/// Minimum value of `startingDeadline`.
const SOONEST: Duration = Duration::from_secs(10);

/// A validated SanctionedExperiment, ready to run.
#[derive(Debug, Clone, PartialEq)]
pub struct Sanctioned {
    /// Namespace of the experiment.
    pub namespace: String,
    /// Name of the experiment.
    pub name: String,
    /// Spec of the experiment.
    pub spec: SanctionedExperimentSpec,
    /// The chaos object that runs create, before pinning; `None` for a native fault.
    pub template: Option<Object>,
    /// Timeouts and thresholds of its runs.
    pub plan: Plan,
    /// Schedules and scheduling policy.
    pub timetable: Timetable,
    /// Whether the current generation is approved, or needs no approval.
    pub approved: bool,
}

impl Sanctioned {
    /// Parses and validates a SanctionedExperiment.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn compile(object: &Object, around: &Surroundings) -> Result<Self, Vec<Unreadable>> {
        let spec: SanctionedExperimentSpec = policy::read(object).map_err(|it| vec![it])?;
        let field = object.spec();
        let mut wrong = Vec::new();
        let (template, experiment) = acts(object, &spec, around, &mut wrong);
        let schedules = schedules(object, &spec, &mut wrong);
        shape(object, &field, &spec, &mut wrong);
        wrong.extend(probes::wrong(&field, &spec));
        let plan = experiment.map(|experiment| Plan::of(&spec, &experiment));
        let Some(plan) = plan.filter(|_| wrong.is_empty()) else {
            return Err(wrong);
        };
        Ok(Self {
            namespace: object.reference().namespace.clone(),
            name: object.reference().name.clone(),
            timetable: timetable(object, &spec, &plan, schedules),
            approved: approved(object, &spec),
            spec,
            template,
            plan,
        })
    }

    /// Returns the approval that covers all runs; `None` if runs are approved individually or need
    /// no approval.
    #[must_use]
    pub fn approved_by(&self) -> Option<String> {
        let once = self.spec.approval == ApprovalWord::Once && self.approved;
        once.then(|| format!("{APPROVED}: {}", self.timetable.generation))
    }

    /// Returns the object as which a run of this name is judged: its chaos object, or the run
    /// itself for a native fault.
    #[must_use]
    pub fn makes(&self, (namespace, name): (&str, &str)) -> ObjectRef {
        let run = ObjectRef {
            group: GROUP.to_owned(),
            version: "v1alpha1".to_owned(),
            kind: RUN.to_owned(),
            namespace: String::new(),
            name: String::new(),
        };
        let template = self.template.as_ref();
        let made = template.map_or(run, |it| it.reference().clone());
        ObjectRef {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            ..made
        }
    }
}

/// Reads the fault from `template` or `native`, and returns the template object and its experiment.
fn acts(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    around: &Surroundings,
    wrong: &mut Vec<Unreadable>,
) -> (Option<Object>, Option<Experiment>) {
    let reference = object.reference();
    match (&spec.template, &spec.native) {
        (Some(template), None) => {
            let made = pin::object(template, &reference.namespace, &reference.name);
            let read = made.map_err(NotPinned::from).and_then(|made| {
                let experiment = pin::experiment(&made, around)?;
                Ok((made, experiment))
            });
            match read {
                Ok((made, experiment)) => {
                    wrong.extend(finite(&experiment));
                    (Some(made), Some(experiment))
                }
                Err(NotPinned::Unreadable(problem)) => {
                    wrong.push(problem.within("spec.template"));
                    (None, None)
                }
                Err(other @ (NotPinned::Kind { .. } | NotPinned::Loose(_))) => {
                    let accepted = "a chaos object that can be pinned to its targets";
                    wrong.push(Unreadable::new(
                        "spec.template",
                        other.to_string(),
                        accepted,
                    ));
                    (None, None)
                }
            }
        }
        (None, Some(native)) => {
            wrong.extend(of_native(&object.spec().get("native"), native));
            (None, Some(native::experiment(native, reference, &[])))
        }
        (Some(_), Some(_)) | (None, None) => {
            let found = if spec.native.is_some() {
                "both"
            } else {
                "neither"
            };
            wrong.push(Unreadable::new(
                "spec",
                found,
                "exactly one of template and native",
            ));
            (None, None)
        }
    }
}

/// Rejects templates that never end by themselves, since a run could not wait for them.
fn finite(experiment: &Experiment) -> Vec<Unreadable> {
    let endless = experiment
        .faults
        .iter()
        .filter(|it| it.lifetime == Lifetime::Forever);
    let mut wrong: Vec<Unreadable> = endless
        .map(|it| {
            let field = format!("spec.template.{}", it.duration_field);
            Unreadable::new(field, "no duration", "a finite duration")
        })
        .collect();
    if let Some(recurrence) = &experiment.schedule {
        let field = format!("spec.template.{}", recurrence.field);
        wrong.push(Unreadable::new(
            field,
            "a schedule",
            "a chaos object that runs once; use spec.schedules to repeat it",
        ));
    }
    wrong.extend(
        experiment
            .refusals
            .iter()
            .cloned()
            .map(|it| it.within("spec.template")),
    );
    wrong
}

fn of_native(field: &Field<'_>, native: &NativeSpec) -> Vec<Unreadable> {
    let mut wrong = Vec::new();
    let given = [
        native.pod_delete.is_some(),
        native.partition.is_some(),
        native.stress.is_some(),
        native.scale.is_some(),
        native.drain.is_some(),
    ];
    if given.iter().filter(|it| **it).count() != 1 {
        wrong.push(field.unreadable("exactly one of podDelete, partition, stress, scale, drain"));
    }
    let durations = [
        ("partition", native.partition.as_ref().map(|it| it.duration)),
        ("stress", native.stress.as_ref().map(|it| it.duration)),
        ("scale", native.scale.as_ref().map(|it| it.duration)),
        ("drain", native.drain.as_ref().map(|it| it.duration)),
    ];
    for (name, duration) in durations {
        if duration.is_some_and(|it| it.0.is_zero()) {
            wrong.push(
                field
                    .get(name)
                    .get("duration")
                    .unreadable("a positive duration"),
            );
        }
    }
    if let Some(stress) = &native.stress {
        wrong.extend(limits(&field.get("stress").get("limits"), stress));
    }
    wrong
}

/// Requires a stress Job to set both a CPU and a memory limit.
fn limits(field: &Field<'_>, stress: &StressSpec) -> Vec<Unreadable> {
    let missing = ["cpu", "memory"]
        .into_iter()
        .filter(|name| !stress.limits.contains_key(*name));
    missing
        .map(|name| {
            field
                .get(name)
                .unreadable("a quantity, so that the Job cannot exhaust its node")
        })
        .collect()
}

fn schedules(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    wrong: &mut Vec<Unreadable>,
) -> Vec<Schedule> {
    let mut all = Vec::new();
    let fields = object.spec().get("schedules").items().unwrap_or_default();
    for (field, tick) in fields.iter().zip(&spec.schedules) {
        let named = tick.time_zone.as_deref().unwrap_or("UTC");
        let zone = match zone(named) {
            Ok(zone) => zone,
            Err(unknown) => {
                let field = field.get("timeZone");
                wrong.push(field.unreadable(format!(
                    "an IANA time zone such as \"Europe/Prague\" ({unknown})"
                )));
                TimeZone::UTC
            }
        };
        match Schedule::parse(&tick.schedule, Dialect::Ours, &zone) {
            Err(error) => wrong.push(field.get("schedule").unreadable(error.to_string())),
            Ok(schedule) if !schedule.is_possible() => {
                let field = field.get("schedule");
                wrong.push(field.unreadable("a schedule that matches at least one date"));
            }
            Ok(schedule) => {
                wrong.extend(too_often(&field.get("schedule"), &schedule, interval(spec)));
                all.push(schedule.anchored(created(object)));
            }
        }
    }
    all
}

fn too_often(field: &Field<'_>, schedule: &Schedule, least: Duration) -> Option<Unreadable> {
    // Any year will do for finding the two closest ticks within a year.
    let gap = schedule.shortest_gap(Timestamp::UNIX_EPOCH)?;
    let short = gap < least;
    short.then(|| {
        field.unreadable(format!(
            "ticks at least {least:?} apart (minimumInterval), not {gap:?}"
        ))
    })
}

/// Returns the minimum interval between two runs.
fn interval(spec: &SanctionedExperimentSpec) -> Duration {
    let deadline = spec.recovery.deadline.unwrap_or(RECOVERY);
    let usual = deadline.0.saturating_mul(2).max(INTERVAL);
    spec.minimum_interval.map_or(usual, |it| it.0)
}

fn shape(
    object: &Object,
    field: &Field<'_>,
    spec: &SanctionedExperimentSpec,
    wrong: &mut Vec<Unreadable>,
) {
    let name = &object.reference().name;
    if name.len() > NAME {
        let field = object.root().get("metadata").get("name");
        wrong.push(field.unreadable(format!(
            "at most {NAME} characters, because runs are named after it"
        )));
    }
    if spec.database.is_some() == spec.workload.is_some() {
        wrong.push(
            field
                .get("database")
                .unreadable("exactly one of database and workload"),
        );
    }
    if spec.workload.is_some() && spec.backup != BackupSpec::default() {
        let accepted = "no backup settings with a workload, because only databases have backups";
        wrong.push(field.get("backup").unreadable(accepted));
    }
    if spec.hypothesis.trim().is_empty() {
        wrong.push(
            field
                .get("hypothesis")
                .unreadable("a sentence that states the expected behaviour"),
        );
    }
    let deadline = spec.starting_deadline;
    if deadline.is_some_and(|it| it.0 < SOONEST) {
        wrong.push(
            field
                .get("startingDeadline")
                .unreadable(format!("at least {SOONEST:?}")),
        );
    }
    let recovery = field.get("recovery");
    if spec.recovery.deadline.is_some_and(|it| it.0.is_zero()) {
        wrong.push(recovery.get("deadline").unreadable("a positive duration"));
    }
    let whole = spec.recovery.deadline.unwrap_or(RECOVERY);
    let poll = spec.recovery.poll;
    if poll.is_some_and(|it| it.0.is_zero() || it >= whole) {
        wrong.push(
            recovery
                .get("poll")
                .unreadable("a positive duration shorter than the deadline"),
        );
    }
}

fn created(object: &Object) -> Timestamp {
    let text = object
        .at(&["metadata", "creationTimestamp"])
        .and_then(Value::as_str);
    text.and_then(|text| text.parse().ok())
        .unwrap_or(Timestamp::UNIX_EPOCH)
}

fn approved(object: &Object, spec: &SanctionedExperimentSpec) -> bool {
    match spec.approval {
        ApprovalWord::Never | ApprovalWord::Required => true,
        ApprovalWord::Once => {
            let generation = object.generation().unwrap_or(0).to_string();
            object.annotation(APPROVED) == Some(generation.as_str())
        }
    }
}

fn timetable(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    plan: &Plan,
    schedules: Vec<Schedule>,
) -> Timetable {
    Timetable {
        name: object.reference().name.clone(),
        uid: object.uid().unwrap_or_default().to_owned(),
        created: created(object),
        generation: object.generation().unwrap_or(0),
        schedules,
        starting_deadline: plan.starting_deadline,
        jitter: spec.jitter.map_or(Duration::ZERO, |it| it.0),
        minimum_interval: interval(spec),
        concurrency: spec.concurrency,
        suspended: spec.suspend,
        stop_after_failures: spec.stop_after_failures.unwrap_or(1),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a native experiment at generation 3 whose approval annotation is `approved`.
    fn drill(approval: &str, approved: &str) -> Sanctioned {
        let object = Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "drill", "namespace": "db", "generation": 3,
                "annotations": {APPROVED: approved}},
            "spec": {"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "pg"},
                "native": {"drain": {"duration": "60s"}}, "approval": approval}
        }))
        .unwrap();
        Sanctioned::compile(&object, Surroundings::NONE).unwrap()
    }

    #[test]
    fn who_approves_an_experiment_once_agrees_to_its_runs_as_it_is_written() {
        for (approval, approved, expected) in [
            ("Once", "3", Some("firebreak.dev/approved: 3")),
            ("Once", "2", None),
            ("Required", "3", None),
            ("Never", "3", None),
        ] {
            let by = drill(approval, approved).approved_by();
            assert_eq!(by.as_deref(), expected, "{approval} {approved}");
        }
    }

    #[test]
    fn what_injects_by_itself_is_judged_as_its_run() {
        let made = drill("Never", "").makes(("db", "drill-1"));
        assert_eq!(made.to_string(), "ExperimentRun db/drill-1");
        assert_eq!(made.api_version(), "firebreak.dev/v1alpha1");
    }

    #[test]
    fn ticks_may_be_just_the_least_interval_apart() {
        let it = Object::new(json!({"apiVersion": "v1", "kind": "Any"})).unwrap();
        let hourly = Schedule::parse("0 * * * *", Dialect::Ours, &TimeZone::UTC).unwrap();
        assert!(too_often(&it.spec(), &hourly, Duration::from_hours(1)).is_none());
    }
}
