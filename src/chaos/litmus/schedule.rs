//! Reader for ChaosSchedule, which runs an engine repeatedly.
//!
//! The controller uses only its own time zone, which firebreak cannot see, and does not start an
//! engine while another is active. Work hours, work days and time ranges only skip runs.

use super::engine::{EngineFindings, read_engine_spec};
use crate::base::calendar::Dialect;
use crate::base::object::{Field, Object};
use crate::chaos::recurrence::{self, Cadence};
use crate::chaos::{Effect, Overlap, ReadResult, Recurrence, ReferencedObjects, Unreadable};

/// States in which no engine is started. The controller does not recognize `stop`.
const INACTIVE_STATES: &[&str] = &["halt", "complete"];

/// Reads a ChaosSchedule.
pub(in crate::chaos) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let findings = read_schedule_spec(&object.spec(), &object.reference().namespace, referenced)?;
    Ok(Some(findings.into_experiment(object)))
}

/// Reads the spec of a schedule in `namespace`.
pub(super) fn read_schedule_spec(
    spec: &Field<'_>,
    namespace: &str,
    referenced: &ReferencedObjects,
) -> Result<EngineFindings, Unreadable> {
    let template = spec.get("engineTemplateSpec");
    if !template.is_set() {
        return Err(template.unreadable("the spec of a ChaosEngine"));
    }
    let mut findings = read_engine_spec(&template, namespace, referenced)?;
    findings.stopped = is_inactive(&spec.get("scheduleState"), &mut findings)?;
    let schedule = spec.get("schedule");
    findings.schedule = read_recurrence(&schedule, &mut findings)?;
    if let Some(recurrence) = &findings.schedule {
        // The controller starts no engine while another runs.
        let cadence = Cadence { gap: recurrence.shortest_gap, allows_overlap: false };
        let single_run: Vec<Overlap> = findings.faults.iter().map(|fault| fault.overlap).collect();
        cadence.multiply_overlap(&mut findings.faults);
        for (index, (fault, single_run)) in findings.faults.iter_mut().zip(single_run).enumerate() {
            if findings.recovering.contains(&index) {
                fault.overlap = single_run;
                continue;
            }
            // The first run starts when the schedule is created, and the first tick may follow soon
            // after that run ends.
            if fault.effect >= Effect::Down {
                fault.overlap =
                    single_run.times(cadence.runs_during_recovery(fault.lifetime)).plus(single_run);
            }
        }
    }
    let deferred = findings.stopped || findings.schedule.is_some() || !schedule.get("now").is_set();
    for fault in &mut findings.faults {
        fault.later |= deferred;
    }
    Ok(findings)
}

/// Whether this state prevents engines from starting.
fn is_inactive(state: &Field<'_>, findings: &mut EngineFindings) -> Result<bool, Unreadable> {
    match state.string()?.unwrap_or_default() {
        "" | "active" => Ok(false),
        "stop" => {
            findings.note(
                state.path(),
                "the controller does not recognize stop and keeps running; use halt",
            );
            Ok(false)
        }
        value if INACTIVE_STATES.contains(&value) => {
            findings.note(state.path(), "an engine that is already running continues");
            Ok(true)
        }
        _ => Err(state.unreadable("active, halt, stop or complete")),
    }
}

fn read_recurrence(
    schedule: &Field<'_>,
    findings: &mut EngineFindings,
) -> Result<Option<Recurrence>, Unreadable> {
    let repeat = schedule.get("repeat");
    if !repeat.is_set() {
        if schedule.get("now").is_set() || schedule.get("once").is_set() {
            return Ok(None);
        }
        return Err(schedule.unreadable("one of now, once, repeat"));
    }
    let properties = repeat.get("properties").get("minChaosInterval");
    let text = cron(&properties)?;
    findings
        .note(properties.path(), "the first run starts immediately if the hour and day allow it");
    let field = properties.path().to_owned();
    recurrence::parse_recurrence(vec![text], field, None, Dialect::Standard).map(Some)
}

/// Returns the cron expression that the controller generates. Minutes take precedence over hours.
fn cron(properties: &Field<'_>) -> Result<String, Unreadable> {
    let minutes = properties.get("minute").get("everyNthMinute");
    if let Some(every) = minutes.integer()? {
        return Ok(format!("*/{} * * * *", require_in_range(every, 59, &minutes)?));
    }
    let hour = properties.get("hour");
    let hours = hour.get("everyNthHour");
    let Some(every) = hours.integer()? else {
        return Err(properties.unreadable("minute.everyNthMinute or hour.everyNthHour"));
    };
    let minute = hour.get("minuteOfTheHour");
    let at = match minute.integer()? {
        Some(at) if (0..60).contains(&at) => at,
        None => 0,
        Some(_) => return Err(minute.unreadable("a minute from 0 to 59")),
    };
    Ok(format!("{at} */{} * * *", require_in_range(every, 23, &hours)?))
}

fn require_in_range(every: i64, max: i64, field: &Field<'_>) -> Result<i64, Unreadable> {
    if (1..=max).contains(&every) {
        Ok(every)
    } else {
        Err(field.unreadable(format!("an integer from 1 to {max}")))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn minute_of_the_hour_must_be_below_60() {
        let cron_at = |minute: i64| {
            let hour = json!({"everyNthHour": 2, "minuteOfTheHour": minute});
            cron(&Field::at("", &json!({"hour": hour})))
        };
        assert_eq!(cron_at(59), Ok("59 */2 * * *".to_owned()));
        assert!(cron_at(60).is_err());
    }
}
