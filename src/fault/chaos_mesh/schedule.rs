//! Reader for Schedule, which runs an experiment or a Workflow repeatedly.

use std::time::Duration;

use super::kinds::Kind;
use super::lint;
use super::site::{Found, Site, namespace};
use super::workflow;
use crate::calendar::{Dialect, Schedule};
use crate::fault::rhythm::{Rhythm, at_once, shortest_gap};
use crate::fault::{Effect, Lifetime, Overlap, Reading, Recurrence, Unreadable};
use crate::object::{Field, Object};

const ACCEPTED: &str = "a schedule in Chaos Mesh's cron syntax";

/// Frequency and concurrency of the runs of a Schedule.
struct Runs {
    rhythm: Rhythm,
    /// Number of endless runs that are retained, or `None` if they are not garbage-collected.
    history: Option<u32>,
}

/// Reads a Schedule.
pub(in crate::fault) fn read(object: &Object) -> Reading {
    let mut found = Found::default();
    schedule(&object.spec(), namespace(object), &mut found)?;
    lint::last_applied(object, &mut found);
    Ok(Some(found.experiment(object)))
}

/// Reads the spec of a Schedule, or of a Workflow template of that type.
pub(super) fn schedule(
    spec: &Field<'_>,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<(), Unreadable> {
    let recurrence = recurrence(spec, found)?;
    let runs = runs(spec, recurrence.shortest_gap)?;
    let first = found.faults.len();
    let span = embedded(spec, namespace, found)?;
    for fault in found.faults.iter_mut().skip(first) {
        fault.later = true;
        let one_shot = fault.lifetime == Lifetime::Instant;
        let lifetime = if one_shot { Lifetime::Instant } else { span };
        let copies = runs.copies(lifetime, fault.effect);
        fault.overlap = fault.overlap.times(copies);
    }
    runs.note(spec, span, found);
    found.recur(recurrence);
    Ok(())
}

/// Evaluates the faults from index `first` on as the Schedule that a pre-2.0 `scheduler` field was
/// meant to be. The result is at least as bad as a single run. No recurrence is recorded.
pub(super) fn as_meant(scheduler: &Field<'_>, first: usize, found: &mut Found) {
    if !scheduler.is_set() {
        return;
    }
    let field = scheduler.get("cron");
    let cron = field.text().ok().flatten().unwrap_or_default();
    let Ok(schedule) = Schedule::parse(cron, Dialect::ChaosMesh, &jiff::tz::TimeZone::UTC) else {
        return;
    };
    let rhythm = Rhythm {
        gap: shortest_gap(&schedule),
        allows_overlap: false,
    };
    let runs = Runs {
        rhythm,
        history: None,
    };
    for fault in found.faults.iter_mut().skip(first) {
        fault.later = true;
        fault.overlap = fault
            .overlap
            .times(runs.copies(fault.lifetime, fault.effect));
    }
}

/// Reads the spec that a Schedule's `type` selects, and returns the lifetime of one run.
fn embedded(
    spec: &Field<'_>,
    namespace: Option<&str>,
    found: &mut Found,
) -> Result<Lifetime, Unreadable> {
    let kind = spec.get("type");
    let name = kind.required_text()?;
    if name == "Workflow" {
        lint::unused_specs(spec, "workflow", found);
        return workflow::expand(&spec.get("workflow"), namespace, found);
    }
    let Some(kind) = Kind::named(name) else {
        return Err(kind.unreadable(format!("Workflow, or one of {}", Kind::names())));
    };
    lint::unused_specs(spec, kind.embed, found);
    let first = found.faults.len();
    Site::new(kind, spec.get(kind.embed), namespace)?.read(found)?;
    let fault = found.faults.get(first);
    Ok(fault.map_or(Lifetime::Never, |fault| fault.lifetime))
}

impl Runs {
    /// Returns how many runs with this lifetime may overlap, including runs whose targets have not
    /// recovered yet.
    fn copies(&self, lifetime: Lifetime, effect: Effect) -> Overlap {
        let rhythm = self.rhythm;
        match lifetime {
            Lifetime::Never => Overlap::AtMost(1),
            Lifetime::Instant => at_once(rhythm.hurting(Duration::ZERO, Effect::Down)),
            Lifetime::For(span) => {
                let there = span.as_nanos() / rhythm.gap.as_nanos().max(1);
                let there = if rhythm.allows_overlap { there } else { 0 };
                at_once(rhythm.hurting(span, effect).max(there.saturating_add(1)))
            }
            Lifetime::Forever => match self.history {
                // A garbage-collected run has ended, but its targets have not recovered yet.
                Some(kept) if rhythm.allows_overlap || kept == 0 => {
                    at_once(rhythm.hurting(Duration::ZERO, effect)).plus(Overlap::AtMost(kept))
                }
                None if rhythm.allows_overlap => Overlap::Unbounded,
                Some(_) | None => Overlap::AtMost(1),
            },
        }
    }

    /// Adds a note on how the lifetime of a run affects the next run.
    fn note(&self, spec: &Field<'_>, lifetime: Lifetime, found: &mut Found) {
        let (rhythm, policy) = (self.rhythm, spec.get("concurrencyPolicy"));
        match lifetime {
            Lifetime::For(span) if !rhythm.allows_overlap && span >= rhythm.gap => found.note(
                policy.path(),
                "a run lasts longer than the interval, so the next run starts as soon as it has recovered",
            ),
            Lifetime::Forever if self.history == Some(0) => found.note(
                spec.get("historyLimit").path(),
                "without a duration and a history limit, each run is reverted almost immediately",
            ),
            Lifetime::Forever if !rhythm.allows_overlap => found.note(
                policy.path(),
                "without a duration, the first run never ends and no other run starts",
            ),
            Lifetime::For(_) | Lifetime::Forever | Lifetime::Instant | Lifetime::Never => {}
        }
    }
}

fn runs(spec: &Field<'_>, gap: Duration) -> Result<Runs, Unreadable> {
    let policy = spec.get("concurrencyPolicy");
    let allows_overlap = match policy.text()?.unwrap_or_default() {
        "" | "Forbid" => false,
        "Allow" => true,
        _ => return Err(policy.unreadable("Forbid or Allow")),
    };
    // Only experiments are known to be garbage-collected before they end.
    let collected = spec.get("type").text()? != Some("Workflow");
    let history = spec.get("historyLimit").integer()?.unwrap_or(0).max(0);
    Ok(Runs {
        rhythm: Rhythm {
            gap,
            allows_overlap,
        },
        history: collected.then(|| u32::try_from(history).unwrap_or(u32::MAX)),
    })
}

fn recurrence(spec: &Field<'_>, found: &mut Found) -> Result<Recurrence, Unreadable> {
    let field = spec.get("schedule");
    let text = field.required_text()?;
    let schedule = Schedule::parse(text, Dialect::ChaosMesh, &jiff::tz::TimeZone::UTC)
        .map_err(|error| Unreadable::new(field.path(), error.to_string(), ACCEPTED))?;
    if !schedule.is_possible() {
        found.note(
            field.path(),
            "the schedule matches no date, so it never fires",
        );
    }
    let shortest_gap = shortest_gap(&schedule);
    let deadline = spec.get("startingDeadlineSeconds").integer()?;
    let deadline = deadline.map(|seconds| Duration::from_secs(u64::try_from(seconds).unwrap_or(0)));
    if schedule.is_beat() && deadline.is_some_and(|deadline| deadline < shortest_gap) {
        found.note(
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
    let zoned = text
        .strip_prefix("CRON_TZ=")
        .or_else(|| text.strip_prefix("TZ="))?;
    zoned.split_whitespace().next().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns the fields that get a note for a Schedule that runs every ten minutes, with the
    /// given duration and `startingDeadlineSeconds`.
    fn noted(duration: &str, deadline: u32) -> Vec<String> {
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
    fn a_run_that_has_not_recovered_when_the_next_is_due_holds_it_up() {
        assert!(noted("599s", 600).is_empty());
        assert_eq!(noted("600s", 600), ["spec.concurrencyPolicy"]);
    }

    #[test]
    fn a_beat_fires_where_its_deadline_is_as_long_as_its_gap() {
        assert!(noted("1m", 600).is_empty());
        assert_eq!(noted("1m", 599), ["spec.startingDeadlineSeconds"]);
    }

    #[test]
    fn of_workflows_without_an_end_that_wait_for_each_other_there_is_one() {
        let copies = |allows_overlap| {
            let rhythm = Rhythm {
                gap: Duration::from_mins(10),
                allows_overlap,
            };
            let runs = Runs {
                rhythm,
                history: None,
            };
            runs.copies(Lifetime::Forever, Effect::Down)
        };
        assert_eq!(copies(false), Overlap::AtMost(1));
        assert_eq!(copies(true), Overlap::Unbounded);
    }
}
