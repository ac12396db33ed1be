//! Reader for Schedule, which runs an experiment or a Workflow repeatedly.

use std::time::Duration;

use super::chaos_spec::{ChaosSpec, SpecFindings, namespace};
use super::kinds::ChaosKind;
use super::lint;
use super::workflow;
use crate::base::calendar::{Dialect, Schedule};
use crate::base::object::{Field, Object};
use crate::chaos::recurrence::{Cadence, overlap_of, shortest_gap};
use crate::chaos::{Effect, Lifetime, Overlap, ReadResult, Recurrence, Unreadable};

const ACCEPTED: &str = "a schedule in Chaos Mesh's cron syntax";

/// Frequency and concurrency of the runs of a Schedule.
struct RunPolicy {
    cadence: Cadence,
    /// Number of endless runs that are retained, or `None` if they are not garbage-collected.
    history_limit: Option<u32>,
}

/// Reads a Schedule.
pub(in crate::chaos) fn read(object: &Object) -> ReadResult {
    let mut findings = SpecFindings::default();
    read_schedule_spec(&object.spec(), namespace(object), &mut findings)?;
    lint::check_last_applied(object, &mut findings);
    Ok(Some(findings.into_experiment(object)))
}

/// Reads the spec of a Schedule, or of a Workflow template of that type.
pub(super) fn read_schedule_spec(
    spec: &Field<'_>,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    let recurrence = read_recurrence(spec, findings)?;
    let runs = read_run_policy(spec, recurrence.shortest_gap)?;
    let first = findings.faults.len();
    let run_lifetime = read_embedded(spec, namespace, findings)?;
    for fault in findings.faults.iter_mut().skip(first) {
        fault.later = true;
        let one_shot = fault.lifetime == Lifetime::Instant;
        let lifetime = if one_shot { Lifetime::Instant } else { run_lifetime };
        let overlap = runs.max_overlap(lifetime, fault.effect);
        fault.overlap = fault.overlap.times(overlap);
    }
    runs.note_lifetime(spec, run_lifetime, findings);
    findings.add_recurrence(recurrence);
    Ok(())
}

/// Evaluates the faults from index `first` on as the Schedule that a pre-2.0 `scheduler` field was
/// meant to be. The result is at least as bad as a single run. No recurrence is recorded.
pub(super) fn apply_legacy_scheduler(
    scheduler: &Field<'_>,
    first: usize,
    findings: &mut SpecFindings,
) {
    if !scheduler.is_set() {
        return;
    }
    let field = scheduler.get("cron");
    let cron = field.string().ok().flatten().unwrap_or_default();
    let Ok(schedule) = Schedule::parse(cron, Dialect::ChaosMesh, &jiff::tz::TimeZone::UTC) else {
        return;
    };
    let cadence = Cadence { gap: shortest_gap(&schedule), allows_overlap: false };
    let runs = RunPolicy { cadence, history_limit: None };
    for fault in findings.faults.iter_mut().skip(first) {
        fault.later = true;
        fault.overlap = fault.overlap.times(runs.max_overlap(fault.lifetime, fault.effect));
    }
}

/// Reads the spec that a Schedule's `type` selects, and returns the lifetime of one run.
fn read_embedded(
    spec: &Field<'_>,
    namespace: Option<&str>,
    findings: &mut SpecFindings,
) -> Result<Lifetime, Unreadable> {
    let kind = spec.get("type");
    let name = kind.required_string()?;
    if name == "Workflow" {
        lint::note_unused_specs(spec, "workflow", findings);
        return workflow::read_workflow_spec(&spec.get("workflow"), namespace, findings);
    }
    let Some(kind) = ChaosKind::named(name) else {
        return Err(kind.unreadable(format!("Workflow, or one of {}", ChaosKind::names())));
    };
    lint::note_unused_specs(spec, kind.embedded_field, findings);
    let first = findings.faults.len();
    ChaosSpec::new(kind, spec.get(kind.embedded_field), namespace)?.read(findings)?;
    let fault = findings.faults.get(first);
    Ok(fault.map_or(Lifetime::Never, |fault| fault.lifetime))
}

impl RunPolicy {
    /// Returns how many runs with this lifetime may overlap, including runs whose targets have not
    /// recovered yet.
    fn max_overlap(&self, lifetime: Lifetime, effect: Effect) -> Overlap {
        let cadence = self.cadence;
        match lifetime {
            Lifetime::Never => Overlap::AtMost(1),
            Lifetime::Instant => overlap_of(cadence.runs_in_effect(Duration::ZERO, Effect::Down)),
            Lifetime::For(duration) => {
                let concurrent = duration.as_nanos() / cadence.gap.as_nanos().max(1);
                let concurrent = if cadence.allows_overlap { concurrent } else { 0 };
                overlap_of(
                    cadence.runs_in_effect(duration, effect).max(concurrent.saturating_add(1)),
                )
            }
            Lifetime::Forever => match self.history_limit {
                // A garbage-collected run has ended, but its targets have not recovered yet.
                Some(retained) if cadence.allows_overlap || retained == 0 => {
                    overlap_of(cadence.runs_in_effect(Duration::ZERO, effect))
                        .plus(Overlap::AtMost(retained))
                }
                None if cadence.allows_overlap => Overlap::Unbounded,
                Some(_) | None => Overlap::AtMost(1),
            },
        }
    }

    /// Adds a note on how the lifetime of a run affects the next run.
    fn note_lifetime(&self, spec: &Field<'_>, lifetime: Lifetime, findings: &mut SpecFindings) {
        let cadence = self.cadence;
        let policy = spec.get("concurrencyPolicy");
        match lifetime {
            Lifetime::For(duration) if !cadence.allows_overlap && duration >= cadence.gap => findings.note(
                policy.path(),
                "a run lasts longer than the interval, so the next run starts as soon as it has recovered",
            ),
            Lifetime::Forever if self.history_limit == Some(0) => findings.note(
                spec.get("historyLimit").path(),
                "without a duration and a history limit, each run is reverted almost immediately",
            ),
            Lifetime::Forever if !cadence.allows_overlap => findings.note(
                policy.path(),
                "without a duration, the first run never ends and no other run starts",
            ),
            Lifetime::For(_) | Lifetime::Forever | Lifetime::Instant | Lifetime::Never => {}
        }
    }
}

fn read_run_policy(spec: &Field<'_>, gap: Duration) -> Result<RunPolicy, Unreadable> {
    let policy = spec.get("concurrencyPolicy");
    let allows_overlap = match policy.string()?.unwrap_or_default() {
        "" | "Forbid" => false,
        "Allow" => true,
        _ => return Err(policy.unreadable("Forbid or Allow")),
    };
    // Only experiments are known to be garbage-collected before they end.
    let collected = spec.get("type").string()? != Some("Workflow");
    let history = spec.get("historyLimit").integer()?.unwrap_or(0).max(0);
    Ok(RunPolicy {
        cadence: Cadence { gap, allows_overlap },
        history_limit: collected.then(|| u32::try_from(history).unwrap_or(u32::MAX)),
    })
}

fn read_recurrence(
    spec: &Field<'_>,
    findings: &mut SpecFindings,
) -> Result<Recurrence, Unreadable> {
    let field = spec.get("schedule");
    let text = field.required_string()?;
    let schedule = Schedule::parse(text, Dialect::ChaosMesh, &jiff::tz::TimeZone::UTC)
        .map_err(|error| Unreadable::new(field.path(), error.to_string(), ACCEPTED))?;
    if !schedule.is_possible() {
        findings.note(field.path(), "the schedule matches no date, so it never fires");
    }
    let shortest_gap = shortest_gap(&schedule);
    let deadline = spec.get("startingDeadlineSeconds").integer()?;
    let deadline = deadline.map(|seconds| Duration::from_secs(u64::try_from(seconds).unwrap_or(0)));
    if schedule.is_interval() && deadline.is_some_and(|deadline| deadline < shortest_gap) {
        findings.note(
            spec.get("startingDeadlineSeconds").path(),
            "shorter than the interval between runs, so the schedule never fires",
        );
    }
    Ok(Recurrence {
        schedules: vec![text.to_owned()],
        field: field.path().to_owned(),
        time_zone: time_zone(text),
        shortest_gap,
    })
}

fn time_zone(text: &str) -> Option<String> {
    let zoned = text.strip_prefix("CRON_TZ=").or_else(|| text.strip_prefix("TZ="))?;
    zoned.split_whitespace().next().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns the fields that get a note for a Schedule that runs every ten minutes, with the
    /// given duration and `startingDeadlineSeconds`.
    fn noted_fields(duration: &str, deadline: u32) -> Vec<String> {
        let failure = json!({
            "action": "pod-failure", "mode": "one", "duration": duration,
            "selector": {"namespaces": ["db"]}
        });
        let schedule = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"schedule": "@every 10m", "startingDeadlineSeconds": deadline,
                "type": "PodChaos", "podChaos": failure}
        });
        let read = read(&Object::new(schedule).unwrap()).unwrap().unwrap();
        read.notes.into_iter().map(|note| note.field).collect()
    }

    #[test]
    fn run_as_long_as_the_interval_delays_the_next() {
        assert!(noted_fields("599s", 600).is_empty());
        assert_eq!(noted_fields("600s", 600), ["spec.concurrencyPolicy"]);
    }

    #[test]
    fn deadline_shorter_than_the_interval_is_noted() {
        assert!(noted_fields("1m", 600).is_empty());
        assert_eq!(noted_fields("1m", 599), ["spec.startingDeadlineSeconds"]);
    }

    #[test]
    fn endless_workflows_overlap_only_if_concurrency_is_allowed() {
        let overlap = |allows_overlap| {
            let cadence = Cadence { gap: Duration::from_mins(10), allows_overlap };
            let runs = RunPolicy { cadence, history_limit: None };
            runs.max_overlap(Lifetime::Forever, Effect::Down)
        };
        assert_eq!(overlap(false), Overlap::AtMost(1));
        assert_eq!(overlap(true), Overlap::Unbounded);
    }
}
