//! Reader for ChaosSchedule, which runs an engine repeatedly.
//!
//! The controller uses only its own time zone, which firebreak cannot see, and does not start an
//! engine while another is active. Work hours, work days and time ranges only skip runs.

use super::engine::{Found, engine};
use crate::calendar::Dialect;
use crate::fault::rhythm::{self, Rhythm};
use crate::fault::{Effect, Overlap, Reading, Recurrence, Surroundings, Unreadable};
use crate::object::{Field, Object};

/// States in which no engine is started. The controller does not recognize `stop`.
const RESTING: &[&str] = &["halt", "complete"];

/// Reads a ChaosSchedule.
pub(in crate::fault) fn read(object: &Object, surroundings: &Surroundings) -> Reading {
    let found = spec(&object.spec(), &object.reference().namespace, surroundings)?;
    Ok(Some(found.experiment(object)))
}

/// Reads the spec of a schedule in `namespace`.
pub(super) fn spec(
    spec: &Field<'_>,
    namespace: &str,
    surroundings: &Surroundings,
) -> Result<Found, Unreadable> {
    let template = spec.get("engineTemplateSpec");
    if !template.is_set() {
        return Err(template.unreadable("the spec of a ChaosEngine"));
    }
    let mut found = engine(&template, namespace, surroundings)?;
    found.stopped = rests(&spec.get("scheduleState"), &mut found)?;
    let schedule = spec.get("schedule");
    found.schedule = recurrence(&schedule, &mut found)?;
    if let Some(recurrence) = &found.schedule {
        // The controller starts no engine while another runs.
        let rhythm = Rhythm {
            gap: recurrence.shortest_gap,
            allows_overlap: false,
        };
        let alone: Vec<Overlap> = found.faults.iter().map(|fault| fault.overlap).collect();
        rhythm.stack(&mut found.faults);
        for (fault, alone) in found.faults.iter_mut().zip(alone) {
            // The first run starts when the schedule is created, and the first tick may follow soon
            // after that run ends.
            if fault.effect >= Effect::Down {
                fault.overlap = alone.times(rhythm.behind(fault.lifetime)).plus(alone);
            }
        }
    }
    let waits = found.stopped || found.schedule.is_some() || !schedule.get("now").is_set();
    for fault in &mut found.faults {
        fault.later |= waits;
    }
    Ok(found)
}

/// Whether this state prevents engines from starting.
fn rests(state: &Field<'_>, found: &mut Found) -> Result<bool, Unreadable> {
    match state.text()?.unwrap_or_default() {
        "" | "active" => Ok(false),
        "stop" => {
            found.note(
                state.path(),
                "the controller does not recognize stop and keeps running; use halt",
            );
            Ok(false)
        }
        word if RESTING.contains(&word) => {
            found.note(state.path(), "an engine that is already running continues");
            Ok(true)
        }
        _ => Err(state.unreadable("active, halt, stop or complete")),
    }
}

fn recurrence(schedule: &Field<'_>, found: &mut Found) -> Result<Option<Recurrence>, Unreadable> {
    let repeat = schedule.get("repeat");
    if !repeat.is_set() {
        if schedule.get("now").is_set() || schedule.get("once").is_set() {
            return Ok(None);
        }
        return Err(schedule.unreadable("one of now, once, repeat"));
    }
    let properties = repeat.get("properties").get("minChaosInterval");
    let text = cron(&properties)?;
    found.note(
        properties.path(),
        "the first run starts immediately if the hour and day allow it",
    );
    let field = properties.path().to_owned();
    rhythm::recurrence(vec![text], field, None, Dialect::Standard).map(Some)
}

/// Returns the cron expression that the controller generates. Minutes take precedence over hours.
fn cron(properties: &Field<'_>) -> Result<String, Unreadable> {
    let minutes = properties.get("minute").get("everyNthMinute");
    if let Some(every) = minutes.integer()? {
        return Ok(format!("*/{} * * * *", within(every, 59, &minutes)?));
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
    Ok(format!("{at} */{} * * *", within(every, 23, &hours)?))
}

fn within(every: i64, most: i64, field: &Field<'_>) -> Result<i64, Unreadable> {
    if (1..=most).contains(&every) {
        Ok(every)
    } else {
        Err(field.unreadable(format!("an integer from 1 to {most}")))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_hour_has_sixty_minutes() {
        let cron_at = |minute: i64| {
            let hour = json!({"everyNthHour": 2, "minuteOfTheHour": minute});
            cron(&Field::at("", &json!({"hour": hour})))
        };
        assert_eq!(cron_at(59), Ok("59 */2 * * *".to_owned()));
        assert!(cron_at(60).is_err());
    }
}
