//! The times to which a database can be restored, and the command for one of them.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::source::Snapshot;
use crate::base::advice::command;
use crate::model::assessment::Assessment;
use crate::model::inventory::Group;
use crate::operators::DatabaseOperator;

/// The time that is offered first lies this far back, because most restores undo a recent mistake.
const USUAL_AGE: SignedDuration = SignedDuration::from_mins(20);

/// Describes the times that `firebreak restore` can reach. `chosen` is a time in UTC from a form, or empty. There is a
/// command only if that time is in reach.
pub(super) fn reach(group: &Group, snapshot: &Snapshot, chosen: &str) -> Option<Value> {
    DatabaseOperator::of_database(group)?.drill.as_ref()?;
    let database = Assessment::of(&snapshot.view.inventory, group, snapshot.now)?;
    let reach = database.reach().ok().filter(|_| database.failed_drill().is_none())?;
    // A broken archive ends at a time that only the server knows, and the page names that problem.
    if reach.gap.is_some() {
        return None;
    }

    // The form and the command have whole seconds, and rounding must not leave the range.
    let from = reach.from?;
    let first =
        Timestamp::from_second(from.as_second() + i64::from(from.subsec_nanosecond() > 0)).ok()?;
    let last = Timestamp::from_second(reach.until.unwrap_or(snapshot.now).as_second()).ok()?;

    let time = if chosen.is_empty() {
        Timestamp::from_second((snapshot.now - USUAL_AGE).as_second())
            .ok()
            .map(|usual| usual.max(first).min(last))
    } else {
        chosen.parse::<DateTime>().and_then(|time| TimeZone::UTC.to_timestamp(time)).ok()
    };
    let restore =
        |time| command!("firebreak restore {}/{} --to {}", group.namespace, group.name, time);
    let command = time.filter(|time| (first..=last).contains(time)).map(restore);

    let seconds = |until: Timestamp| until.duration_since(from).as_secs().max(1);
    let percent = 100 * seconds(last) / seconds(snapshot.now);
    Some(json!({
        "from": first, "until": reach.until, "last": last, "percent": percent.clamp(1, 100), "time": time,
        "command": command.map(|command| command.line(&snapshot.destination)),
    }))
}
