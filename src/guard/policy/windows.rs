//! The compiled windows of a policy: allowed hours, blackouts, and blackouts during database
//! backups.

use std::time::Duration;

use jiff::Timestamp;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;

use super::{PolicySet, Reason};
use crate::api::policy::permit;
use crate::api::policy::windows::{BlackoutSpec, Day, Hours, WindowsSpec};
use crate::base::calendar::{
    AllowedHours, Blackout, BlackoutPeriod, ClosedReason, WindowError, Windows, zone,
};
use crate::base::object::{Field, Unreadable};
use crate::model::assessment::{backup_times, parse_schedule};
use crate::model::inventory::Group;

/// Assumed duration of a backup if the policy does not set one.
const DEFAULT_BACKUP_DURATION: Duration = Duration::from_hours(1);

/// The time at which the windows of a policy are judged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum WindowTime {
    /// That of the request.
    #[default]
    Now,
    At(Timestamp),
    Ignored,
}

impl PolicySet {
    pub(crate) fn names_with_windows(&self) -> Vec<&str> {
        let policies = self.policies().iter().filter(|policy| policy.windows.is_some());
        policies.map(|policy| policy.name.as_str()).collect()
    }

    /// Returns the names of the policies whose windows are closed at a time.
    pub(crate) fn names_closed_at(&self, time: Timestamp) -> Vec<&str> {
        let is_closed = |windows: &PolicyWindows| {
            windows.parts().iter().any(|part| part.closed(time).is_some())
        };
        let policies = self.policies().iter();
        let closed = policies.filter(|policy| policy.windows.as_ref().is_some_and(is_closed));
        closed.map(|policy| policy.name.as_str()).collect()
    }
}

/// The compiled windows of a policy. Hours and blackouts are evaluated separately, because an
/// exemption for one does not cover the other.
#[derive(Debug, Clone)]
pub(super) struct PolicyWindows {
    hours: Windows,
    blackouts: Windows,
    /// Blackouts that apply while a database runs a scheduled backup.
    pub(super) backups: Vec<BackupBlackout>,
}

#[derive(Debug, Clone)]
pub(super) struct BackupBlackout {
    name: String,
    duration: Duration,
    halt_running: bool,
}

impl PolicyWindows {
    pub(super) fn compile(field: &Field<'_>, spec: WindowsSpec) -> Result<Self, Vec<Unreadable>> {
        let mut errors = Vec::new();
        let zone = spec.time_zone.as_deref().map_or(Ok(TimeZone::UTC), zone);
        let zone = zone.unwrap_or_else(|error| {
            errors.push(
                field
                    .get("timeZone")
                    .unreadable(format!("the IANA name of a time zone, such as {:?}", error.hint)),
            );
            TimeZone::UTC
        });
        let empty = Windows { zone, allow: Vec::new(), blackouts: Vec::new() };
        let mut compiled = Self { hours: empty.clone(), blackouts: empty, backups: Vec::new() };
        let hours = spec.allow.unwrap_or_default();
        for (hours, at) in hours.iter().zip(field.get("allow").items().unwrap_or_default()) {
            match opening(hours, &at) {
                Ok(hours) => compiled.hours.allow.push(hours),
                Err(error) => errors.push(error),
            }
        }
        if field.get("allow").is_set() && hours.is_empty() {
            let accepted = "at least one entry; omit the field to allow all hours";
            errors.push(field.get("allow").unreadable(accepted));
        }
        let blackouts = field.get("blackouts").items().unwrap_or_default();
        for (blackout, at) in spec.blackouts.into_iter().zip(blackouts) {
            errors.extend(compiled.add(blackout, &at).err());
        }
        if errors.is_empty() { Ok(compiled) } else { Err(errors) }
    }

    fn add(&mut self, spec: BlackoutSpec, field: &Field<'_>) -> Result<(), Unreadable> {
        let period = match &spec {
            BlackoutSpec {
                schedule: Some(schedule),
                duration: Some(duration),
                from: None,
                to: None,
                from_database_backups: false,
                ..
            } => BlackoutPeriod::recurring(schedule, &self.blackouts.zone, duration.0),
            BlackoutSpec {
                schedule: None,
                duration: None,
                from: Some(from),
                to: Some(to),
                from_database_backups: false,
                ..
            } => BlackoutPeriod::once(from.0, to.0),
            BlackoutSpec {
                schedule: None,
                from: None,
                to: None,
                from_database_backups: true,
                ..
            } => {
                self.backups.push(BackupBlackout {
                    name: spec.name,
                    duration: spec.duration.map_or(DEFAULT_BACKUP_DURATION, |duration| duration.0),
                    halt_running: spec.halt_running,
                });
                return Ok(());
            }
            BlackoutSpec { .. } => {
                return Err(field.unreadable(
                    "exactly one of: schedule and duration, from and to, or fromDatabaseBackups: true",
                ));
            }
        };
        self.blackouts.blackouts.push(Blackout {
            name: spec.name,
            period: period.map_err(|error| window_error(field, &error))?,
            halt_running: spec.halt_running,
        });
        Ok(())
    }

    /// Returns the allowed hours and the blackouts.
    pub(super) fn parts(&self) -> [&Windows; 2] {
        [&self.hours, &self.blackouts]
    }

    /// Returns the time at which a part that is closed now is open again, together with the hours and the blackouts.
    pub(super) fn opens_after(&self, part: &Windows, now: Timestamp) -> Option<Timestamp> {
        let blackouts = [&self.blackouts.blackouts[..], &part.blackouts[..]].concat();
        Windows { blackouts, ..self.hours.clone() }.closed(now)?.until
    }

    /// Returns the permit for each blackout.
    pub(super) fn permits(&self) -> impl Iterator<Item = String> {
        let of_times = self.blackouts.blackouts.iter().map(|blackout| &blackout.name);
        let of_backups = self.backups.iter().map(|blackout| &blackout.name);
        of_times.chain(of_backups).map(|name| permit::of_blackout(name))
    }

    /// Returns the blackouts for a database's scheduled backups, or an error if a backup schedule
    /// cannot be parsed. The schedules are not read if the policy has no such blackouts.
    pub(super) fn backup_blackouts(&self, group: &Group) -> Result<Windows, Unreadable> {
        let mut blackouts = Vec::new();
        let schedules = (!self.backups.is_empty()).then(|| backup_times(group)).transpose();
        let schedules = schedules.map_err(|error| {
            Unreadable::new("schedule", format!("unknown: {error}"), "a cron expression")
        })?;
        for own in schedules.into_iter().flatten() {
            let schedule = parse_schedule(&own.cron, own.time_zone.as_deref())?;
            blackouts.extend(self.backups.iter().map(|backup| Blackout {
                name: backup.name.clone(),
                period: BlackoutPeriod::Recurring {
                    schedule: schedule.clone(),
                    duration: backup.duration,
                },
                halt_running: backup.halt_running,
            }));
        }
        Ok(Windows { zone: self.blackouts.zone.clone(), allow: Vec::new(), blackouts })
    }
}

/// Returns the reason under which a closure is reported and can be exempted.
pub(super) fn reason(by: &ClosedReason) -> Reason {
    match by {
        ClosedReason::OutsideHours => Reason::OutsideWindow,
        ClosedReason::Blackout(_) => Reason::Blackout,
    }
}

/// Describes the start of a closure, as a clause that follows a time.
pub(super) fn describe_start(by: &ClosedReason) -> String {
    match by {
        ClosedReason::OutsideHours => "when the allowed hours end".to_owned(),
        ClosedReason::Blackout(_) => format!("when {by} starts"),
    }
}

fn window_error(field: &Field<'_>, error: &WindowError) -> Unreadable {
    field.unreadable(error.to_string())
}

fn opening(hours: &Hours, field: &Field<'_>) -> Result<AllowedHours, Unreadable> {
    let days = hours.days.as_deref();
    if days.is_some_and(<[Day]>::is_empty) {
        return Err(field
            .get("days")
            .unreadable("at least one day; omit the field to allow all days"));
    }
    let days: Vec<Weekday> = days.unwrap_or_default().iter().copied().map(weekday).collect();
    AllowedHours::new(&days, &hours.from, &hours.to).map_err(|error| window_error(field, &error))
}

fn weekday(day: Day) -> Weekday {
    match day {
        Day::Mon => Weekday::Monday,
        Day::Tue => Weekday::Tuesday,
        Day::Wed => Weekday::Wednesday,
        Day::Thu => Weekday::Thursday,
        Day::Fri => Weekday::Friday,
        Day::Sat => Weekday::Saturday,
        Day::Sun => Weekday::Sunday,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_map_to_weekdays() {
        let days = [Day::Mon, Day::Tue, Day::Wed, Day::Thu, Day::Fri, Day::Sat, Day::Sun];
        let numbers = days.map(|day| weekday(day).to_monday_one_offset());
        assert_eq!(numbers, [1, 2, 3, 4, 5, 6, 7]);
    }
}
