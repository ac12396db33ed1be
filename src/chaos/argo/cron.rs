//! Reads the schedule of a CronWorkflow.

use std::time::Duration;

use super::embedded::StepFault;
use crate::base::calendar::Dialect;
use crate::base::calendar::format_duration;
use crate::base::object::Field;
use crate::chaos::recurrence::{self, Cadence};
use crate::chaos::{Experiment, Fault, Note, Recurrence, Unreadable};

/// Reads the schedule of a CronWorkflow and counts the runs whose faults overlap. `when` and
/// `stopStrategy` are ignored, because they can only skip runs.
pub(super) fn apply_schedule(
    spec: &Field<'_>,
    step_faults: Vec<StepFault>,
    experiment: &mut Experiment,
) -> Result<(), Unreadable> {
    let recurrence = recurrence(spec)?;
    let delay = max_start_delay(spec, experiment)?;
    let policy = spec.get("concurrencyPolicy").string()?.unwrap_or_default();
    let forbids = policy == "Forbid";
    let stacked = step_faults.into_iter().map(|StepFault { fault, waits }| {
        let repetition = Cadence {
            gap: recurrence.shortest_gap.saturating_sub(delay),
            // `Replace` ends the previous workflow but not the chaos it has applied, and `Forbid`
            // waits only for the workflow.
            allows_overlap: !(forbids && waits),
        };
        let mut fault = [fault];
        repetition.multiply_overlap(&mut fault);
        let [fault]: [Fault; 1] = fault;
        fault
    });
    experiment.faults = stacked.collect();
    if recurrence.time_zone.is_none() {
        experiment.notes.push(Note {
            field: spec.get("timezone").path().to_owned(),
            message: "not set, so the controller's time zone applies, which is unknown here; assuming UTC".to_owned(),
        });
    }
    experiment.schedule = Some(recurrence);
    experiment.dormant |= spec.get("suspend").boolean()?.unwrap_or(false);
    Ok(())
}

/// Returns how long after its tick a run may start.
fn max_start_delay(spec: &Field<'_>, experiment: &mut Experiment) -> Result<Duration, Unreadable> {
    let field = spec.get("startingDeadlineSeconds");
    let seconds = field.integer()?.and_then(|it| u64::try_from(it).ok());
    let delay = Duration::from_secs(seconds.unwrap_or(0));
    if !delay.is_zero() {
        experiment.notes.push(Note {
            field: field.path().to_owned(),
            message: format!(
                "a missed run may start up to {} late, outside its schedule",
                format_duration(delay)
            ),
        });
    }
    Ok(delay)
}

/// Reads both `schedule`, which older workflows use, and the newer `schedules` list.
fn recurrence(spec: &Field<'_>) -> Result<Recurrence, Unreadable> {
    let single = spec.get("schedule");
    let list = spec.get("schedules");
    let mut schedules = list.strings()?.unwrap_or_default();
    schedules.extend(single.string()?.filter(|text| !text.is_empty()).map(str::to_owned));
    if schedules.is_empty() {
        return Err(list.unreadable("at least one schedule"));
    }
    let field = if list.is_set() { list } else { single };
    let zone = spec.get("timezone").string()?.filter(|zone| !zone.is_empty());
    let path = field.path().to_owned();
    recurrence::parse_recurrence(schedules, path, zone.map(str::to_owned), Dialect::Standard)
}
