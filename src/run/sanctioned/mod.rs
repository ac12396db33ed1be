//! Compiles and statically validates a SanctionedExperiment. Anything that would keep its runs from
//! starting, being pinned or ending is reported, with the field path, when it is applied.

mod approval;
mod clients;
mod http_auth;
mod probes;
mod restore;

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::Value;

use super::native;
use super::pin::{self, PinError};
use super::plan::{DEFAULT_RECOVERY_DEADLINE, Plan};
use super::tick::Timetable;
pub(crate) use crate::api::experiment::RUN_KIND;
use crate::api::experiment::native::{NativeSpec, StressSpec};
use crate::api::experiment::sanctioned::{ApprovalPolicy, BackupSpec, SanctionedExperimentSpec};
use crate::api::policy::GROUP;
use crate::base::calendar::format_duration;
use crate::base::calendar::{Dialect, Schedule, zone};
use crate::base::object::{Field, Object, ObjectRef, Unreadable};
use crate::chaos::{Experiment, Lifetime, ReferencedObjects};
use crate::guard::policy;
pub(crate) use approval::approval_command;
use approval::approved;

/// Kind of a sanctioned experiment.
pub const KIND: &str = "SanctionedExperiment";

/// Annotation that approves one version of an experiment. Its value is the approved
/// `metadata.generation`.
pub(crate) const APPROVED_ANNOTATION: &str = "firebreak.dev/approved";

/// Maximum name length. The names of runs, and of the objects they create, are derived from it and
/// are longer.
pub(crate) const MAX_NAME_LEN: usize = 44;
/// Lower bound of the default minimum interval between two runs on one database.
const DEFAULT_MIN_INTERVAL: Duration = Duration::from_mins(10);
/// Minimum value of `startingDeadline`.
const MIN_STARTING_DEADLINE: Duration = Duration::from_secs(10);

/// A validated SanctionedExperiment, ready to run.
#[derive(Debug, Clone, PartialEq)]
pub struct CompiledExperiment {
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

impl CompiledExperiment {
    /// Parses and validates a SanctionedExperiment.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn compile(
        object: &Object,
        referenced: &ReferencedObjects,
    ) -> Result<Self, Vec<Unreadable>> {
        policy::compile_spec(object, |object, spec| Self::from_spec(object, spec, referenced))
    }

    fn from_spec(
        object: &Object,
        spec: SanctionedExperimentSpec,
        referenced: &ReferencedObjects,
    ) -> Result<Self, Vec<Unreadable>> {
        let field = object.spec();
        let mut errors = Vec::new();
        let (template, experiment) = read_fault(object, &spec, referenced, &mut errors);
        let schedules = parse_schedules(object, &spec, &mut errors);
        validate_fields(object, &field, &spec, &mut errors);
        errors.extend(match spec.restore() {
            Some(drill) => restore::validate(object, &spec, drill),
            None => probes::validate(&field, &spec, &object.reference().namespace),
        });
        errors.extend(clients::validate(object, &spec));
        let plan = experiment.map(|experiment| Plan::new(&spec, &experiment));
        let Some(plan) = plan.filter(|_| errors.is_empty()) else {
            return Err(errors);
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
    pub(crate) fn approved_by(&self) -> Option<String> {
        let once = self.spec.approval == ApprovalPolicy::Once && self.approved;
        once.then(|| format!("{APPROVED_ANNOTATION}: {}", self.timetable.generation))
    }

    /// Returns the object as which a run of this name is judged: its chaos object, or the run
    /// itself for a native fault.
    #[must_use]
    pub(crate) fn judged_object(&self, namespace: &str, name: &str) -> ObjectRef {
        let run = ObjectRef {
            group: GROUP.to_owned(),
            version: "v1alpha1".to_owned(),
            kind: RUN_KIND.to_owned(),
            namespace: String::new(),
            name: String::new(),
        };
        let template = self.template.as_ref();
        let base = template.map_or(run, |it| it.reference().clone());
        ObjectRef { namespace: namespace.to_owned(), name: name.to_owned(), ..base }
    }
}

/// Whether a SanctionedExperiment, valid or not, is a restore drill.
pub(crate) fn is_restore_drill(experiment: &Object) -> bool {
    experiment.spec().get("native").get("restore").is_set()
}

/// Reads the fault from `template` or `native`, and returns the template object and its experiment.
fn read_fault(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    referenced: &ReferencedObjects,
    errors: &mut Vec<Unreadable>,
) -> (Option<Object>, Option<Experiment>) {
    let reference = object.reference();
    match (&spec.template, &spec.native) {
        (Some(template), None) => {
            let parsed = pin::template_object(template, &reference.namespace, &reference.name);
            let read = parsed.map_err(PinError::from).and_then(|parsed| {
                let experiment = pin::experiment(&parsed, referenced)?;
                Ok((pin::with_experiment_name(parsed), experiment))
            });
            match read {
                Ok((parsed, experiment)) => {
                    errors.extend(validate_finite(&experiment));
                    (Some(parsed), Some(experiment))
                }
                Err(PinError::Unreadable(problem)) => {
                    errors.push(problem.within("spec.template"));
                    (None, None)
                }
                Err(other @ (PinError::Kind { .. } | PinError::Loose(_))) => {
                    let accepted = "a chaos object that can be pinned to its targets";
                    errors.push(Unreadable::new("spec.template", other.to_string(), accepted));
                    (None, None)
                }
            }
        }
        (None, Some(native)) => {
            errors.extend(validate_native(&object.spec().get("native"), native));
            (None, Some(native::experiment(native, reference, &[])))
        }
        (Some(_), Some(_)) | (None, None) => {
            let found = if spec.native.is_some() { "both" } else { "neither" };
            errors.push(Unreadable::new("spec", found, "exactly one of template and native"));
            (None, None)
        }
    }
}

/// Rejects templates that never end by themselves, since a run could not wait for them.
fn validate_finite(experiment: &Experiment) -> Vec<Unreadable> {
    let endless = experiment.faults.iter().filter(|it| it.lifetime == Lifetime::Forever);
    let mut errors: Vec<Unreadable> = endless
        .map(|it| {
            let field = format!("spec.template.{}", it.duration_field);
            Unreadable::new(field, "no duration", "a finite duration")
        })
        .collect();
    if let Some(recurrence) = &experiment.schedule {
        let field = format!("spec.template.{}", recurrence.field);
        errors.push(Unreadable::new(
            field,
            "a schedule",
            "a chaos object that runs once; use spec.schedules to repeat it",
        ));
    }
    errors.extend(experiment.refusals.iter().cloned().map(|it| it.within("spec.template")));
    errors
}

fn validate_native(field: &Field<'_>, native: &NativeSpec) -> Vec<Unreadable> {
    let mut errors = Vec::new();
    let is_set = [
        native.pod_delete.is_some(),
        native.partition.is_some(),
        native.stress.is_some(),
        native.scale.is_some(),
        native.drain.is_some(),
        native.restore.is_some(),
    ];
    if is_set.iter().filter(|it| **it).count() != 1 {
        errors.push(
            field.unreadable("exactly one of podDelete, partition, stress, scale, drain, restore"),
        );
    }
    let durations = [
        ("partition", native.partition.as_ref().map(|it| it.duration)),
        ("stress", native.stress.as_ref().map(|it| it.duration)),
        ("scale", native.scale.as_ref().map(|it| it.duration)),
        ("drain", native.drain.as_ref().map(|it| it.duration)),
    ];
    for (name, duration) in durations {
        if duration.is_some_and(|it| it.0.is_zero()) {
            errors.push(field.get(name).get("duration").unreadable("a positive duration"));
        }
    }
    if let Some(stress) = &native.stress {
        errors.extend(validate_limits(&field.get("stress").get("limits"), stress));
    }
    errors
}

/// Requires a stress Job to set both a CPU and a memory limit.
fn validate_limits(field: &Field<'_>, stress: &StressSpec) -> Vec<Unreadable> {
    let missing = ["cpu", "memory"].into_iter().filter(|name| !stress.limits.contains_key(*name));
    missing
        .map(|name| {
            field.get(name).unreadable("a quantity, so that the Job cannot exhaust its node")
        })
        .collect()
}

fn parse_schedules(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    errors: &mut Vec<Unreadable>,
) -> Vec<Schedule> {
    let mut all = Vec::new();
    let fields = object.spec().get("schedules").items().unwrap_or_default();
    for (field, tick) in fields.iter().zip(&spec.schedules) {
        let zone_name = tick.time_zone.as_deref().unwrap_or("UTC");
        let zone = match zone(zone_name) {
            Ok(zone) => zone,
            Err(unknown) => {
                let field = field.get("timeZone");
                errors.push(field.unreadable(format!(
                    "an IANA time zone such as \"Europe/Prague\" ({unknown})"
                )));
                TimeZone::UTC
            }
        };
        match Schedule::parse(&tick.schedule, Dialect::Ours, &zone) {
            Err(error) => errors.push(field.get("schedule").unreadable(error.to_string())),
            Ok(schedule) if !schedule.is_possible() => {
                let field = field.get("schedule");
                errors.push(field.unreadable("a schedule that matches at least one date"));
            }
            Ok(schedule) => {
                errors.extend(validate_frequency(
                    &field.get("schedule"),
                    &schedule,
                    minimum_interval(spec),
                ));
                all.push(schedule.anchored(created(object)));
            }
        }
    }
    all
}

fn validate_frequency(
    field: &Field<'_>,
    schedule: &Schedule,
    minimum: Duration,
) -> Option<Unreadable> {
    // Any year will do for finding the two closest ticks within a year.
    let gap = schedule.shortest_gap(Timestamp::UNIX_EPOCH)?;
    let short = gap < minimum;
    short.then(|| {
        let [minimum, gap] = [minimum, gap].map(format_duration);
        field.unreadable(format!("ticks at least {minimum} apart (minimumInterval), not {gap}"))
    })
}

/// Returns the minimum interval between two runs.
fn minimum_interval(spec: &SanctionedExperimentSpec) -> Duration {
    let deadline = spec.recovery.deadline.unwrap_or(DEFAULT_RECOVERY_DEADLINE);
    let default = deadline.0.saturating_mul(2).max(DEFAULT_MIN_INTERVAL);
    spec.minimum_interval.map_or(default, |it| it.0)
}

fn validate_fields(
    object: &Object,
    field: &Field<'_>,
    spec: &SanctionedExperimentSpec,
    errors: &mut Vec<Unreadable>,
) {
    let name = &object.reference().name;
    if name.len() > MAX_NAME_LEN {
        let field = object.root().get("metadata").get("name");
        errors.push(field.unreadable(format!(
            "at most {MAX_NAME_LEN} characters, because runs are named after it"
        )));
    }
    if spec.database.is_some() == spec.workload.is_some() {
        errors.push(field.get("database").unreadable("exactly one of database and workload"));
    }
    if spec.workload.is_some() && spec.backup != BackupSpec::default() {
        let accepted = "no backup settings with a workload, because only databases have backups";
        errors.push(field.get("backup").unreadable(accepted));
    }
    if spec.hypothesis.trim().is_empty() {
        errors.push(
            field.get("hypothesis").unreadable("a sentence that states the expected behaviour"),
        );
    }
    let deadline = spec.starting_deadline;
    if deadline.is_some_and(|it| it.0 < MIN_STARTING_DEADLINE) {
        errors.push(
            field
                .get("startingDeadline")
                .unreadable(format!("at least {}", format_duration(MIN_STARTING_DEADLINE))),
        );
    }
    let recovery = field.get("recovery");
    if spec.recovery.deadline.is_some_and(|it| it.0.is_zero()) {
        errors.push(recovery.get("deadline").unreadable("a positive duration"));
    }
    let recovery_deadline = spec.recovery.deadline.unwrap_or(DEFAULT_RECOVERY_DEADLINE);
    let poll = spec.recovery.poll;
    if poll.is_some_and(|it| it.0.is_zero() || it >= recovery_deadline) {
        errors
            .push(recovery.get("poll").unreadable("a positive duration shorter than the deadline"));
    }
}

fn created(object: &Object) -> Timestamp {
    let text = object.at(&["metadata", "creationTimestamp"]).and_then(Value::as_str);
    text.and_then(|text| text.parse().ok()).unwrap_or(Timestamp::UNIX_EPOCH)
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
        minimum_interval: minimum_interval(spec),
        concurrency: spec.concurrency,
        suspended: spec.suspend,
        stop_after_failures: spec.stop_after_failures.unwrap_or(1),
    }
}

/// Annotation of an experiment that restarts its schedule. Runs that were created up to this time
/// no longer count as failures.
pub(crate) const RESUMED_AFTER: &str = "firebreak.dev/resumed-after";

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a native experiment at generation 3 whose approval annotation is `approved`.
    fn drill(approval: &str, approved: &str) -> CompiledExperiment {
        let object = Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "drill", "namespace": "db", "generation": 3,
                "annotations": {APPROVED_ANNOTATION: approved}},
            "spec": {"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "pg"},
                "native": {"drain": {"duration": "60s"}}, "approval": approval}
        }))
        .unwrap();
        CompiledExperiment::compile(&object, ReferencedObjects::NONE).unwrap()
    }

    #[test]
    fn once_approval_covers_only_the_approved_generation() {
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
    fn native_fault_is_judged_as_its_run() {
        let judged = drill("Never", "").judged_object("db", "drill-1");
        assert_eq!(judged.to_string(), "ExperimentRun db/drill-1");
        assert_eq!(judged.api_version(), "firebreak.dev/v1alpha1");
    }

    #[test]
    fn ticks_may_be_exactly_the_minimum_interval_apart() {
        let it = Object::new(json!({"apiVersion": "v1", "kind": "Any"})).unwrap();
        let hourly = Schedule::parse("0 * * * *", Dialect::Ours, &TimeZone::UTC).unwrap();
        assert!(validate_frequency(&it.spec(), &hourly, Duration::from_hours(1)).is_none());
    }
}
