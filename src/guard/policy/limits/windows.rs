//! The limit on when chaos may run.

use std::time::Duration;

use jiff::Timestamp;

use crate::base::calendar::{ClosedReason, Windows};
use crate::chaos::{Fault, Lifetime};
use crate::guard::policy::context::{LimitContext, ReachedGroup, starts_later};
use crate::guard::policy::windows::{PolicyWindows, WindowTime, describe_start, reason};
use crate::guard::policy::{Reason, Violation};

/// Checks whether the experiment is outside the allowed hours or in a blackout, now or before it
/// ends. A schedule whose runs are separate objects is not checked, because each run is checked
/// when it starts. An experiment that repeats on its own can inject at any time.
pub(super) fn windows(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(hours) = &context.policy.windows else {
        return Vec::new();
    };
    let experiment = context.case.experiment;
    // A ChaosSchedule that starts a single engine has no recurrence.
    let starts = starts_later(experiment) || experiment.object.kind == "ChaosSchedule";
    let later = starts && experiment.tool.runs_are_objects();
    if later || context.faults.is_empty() || context.policy.window_time == WindowTime::Ignored {
        return Vec::new();
    }
    let parts = hours.parts().into_iter();
    let mut all: Vec<Violation> =
        parts.filter_map(|part| check_closed(context, hours, part)).collect();
    if !hours.backups.is_empty() {
        let databases = context.reached.iter();
        all.extend(
            databases.filter_map(|reached| check_backup_blackouts(context, hours, *reached)),
        );
    }
    all
}

fn check_backup_blackouts(
    context: &LimitContext<'_>,
    hours: &PolicyWindows,
    reached: ReachedGroup<'_>,
) -> Option<Violation> {
    let group = reached.group;
    let violation = match hours.backup_blackouts(reached.group) {
        Ok(windows) => check_closed(context, hours, &windows).map(|violation| Violation {
            message: format!("{} (scheduled backup of {group})", violation.message),
            ..violation
        }),
        Err(error) => Some(Violation {
            message: format!("cannot determine the backup schedule of {group}: {error}"),
            ..context.violation(Reason::Blackout, "windows.blackouts")
        }),
    }?;
    Some(Violation { group: Some(reached.impact.group), ..violation })
}

/// Checks one part of a policy's windows.
fn check_closed(
    context: &LimitContext<'_>,
    of_policy: &PolicyWindows,
    windows: &Windows,
) -> Option<Violation> {
    let now = match context.policy.window_time {
        WindowTime::At(time) => time,
        WindowTime::Now | WindowTime::Ignored => context.case.now,
    };
    let format_time = |time: Timestamp| {
        let local = time.to_zoned(windows.zone.clone());
        local.strftime("%a %Y-%m-%d %H:%M %Z").to_string()
    };

    let longest = context
        .faults
        .iter()
        .map(|applicable| applicable.fault)
        .max_by_key(|fault| fault.lifetime)?;
    let duration = if context.case.experiment.repeats_unchecked() {
        Duration::MAX
    } else {
        duration_of(longest)
    };
    let closure = |by: &ClosedReason| Violation {
        blackouts: windows.blackouts_within(now, duration),
        ..closure_violation(context, by)
    };

    if let Some(closed) = windows.closed(now) {
        let retry = of_policy.opens_after(windows, now);
        let remedy = retry.map(|time| format!("retry at {}", format_time(time)));
        let end = closed.until.map(format_time);
        let opens = end.map_or_else(String::new, |end| format!(", which ends at {end}"));
        return Some(Violation {
            measured: format_time(now),
            message: match &closed.by {
                ClosedReason::OutsideHours => {
                    format!("{} is outside the allowed hours", format_time(now))
                }
                ClosedReason::Blackout(_) => {
                    format!("{} is in {}{opens}", format_time(now), closed.by)
                }
            },
            remedy: remedy.unwrap_or_default().into(),
            ..closure(&closed.by)
        });
    }
    let closing = windows.closes_within(now, duration)?;
    Some(Violation {
        measured: format_time(closing.at),
        message: format!(
            "the experiment may still be running at {}, {}",
            format_time(closing.at),
            describe_start(&closing.by)
        ),
        field: longest.duration_field.clone(),
        remedy: format!(
            "shorten the duration so that the experiment ends by {}",
            format_time(closing.at)
        )
        .into(),
        ..closure(&closing.by)
    })
}

fn closure_violation(context: &LimitContext<'_>, by: &ClosedReason) -> Violation {
    let limit = match by {
        ClosedReason::OutsideHours => "windows.allow",
        ClosedReason::Blackout(_) => "windows.blackouts",
    };
    Violation {
        permitted: match by {
            ClosedReason::OutsideHours => "the hours allowed".to_owned(),
            ClosedReason::Blackout(_) => format!("not in {by}"),
        },
        ..context.violation(reason(by), limit)
    }
}

fn duration_of(fault: &Fault) -> Duration {
    match fault.lifetime {
        Lifetime::For(duration) => duration,
        Lifetime::Forever => Duration::MAX,
        Lifetime::Instant | Lifetime::Never => Duration::ZERO,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::guard::policy::fixture::Fixture;
    use crate::model::inventory::BackupSchedule;

    /// Returns the violation for a five-minute fault at this time on Saturday 2026-11-21.
    fn violation_at(hour: &str, windows: &Value) -> Option<Violation> {
        let mut fixture = Fixture::database(3, 1);
        fixture.backup_facts().schedules.push(BackupSchedule::new("0 2 * * *", ""));
        fixture.now = format!("2026-11-21T{hour}:00Z").parse().unwrap();
        let violations = fixture.violations(&json!({"windows": windows}));
        assert!(violations.len() < 2, "{violations:#?}");
        violations.into_iter().next()
    }

    #[test]
    fn an_experiment_starts_and_ends_within_the_hours() {
        let hours = json!({"timeZone": "Europe/Prague",
            "allow": [{"days": ["Sat"], "from": "09:00", "to": "16:00"}]});
        assert_eq!(violation_at("08:00", &hours), None);
        assert_eq!(
            violation_at("14:55", &hours),
            None,
            "the fault ends exactly when the allowed hours do"
        );
        let early = violation_at("07:59", &hours).unwrap();
        assert_eq!(early.message, "Sat 2026-11-21 08:59 CET is outside the allowed hours");
        assert_eq!(early.remedy, "retry at Sat 2026-11-21 09:00 CET".into());
        let late = violation_at("14:56", &hours).unwrap();
        assert_eq!(
            late.message,
            "the experiment may still be running at Sat 2026-11-21 16:00 CET, when the allowed hours end"
        );
        assert_eq!((late.reason, late.field.as_str()), (Reason::OutsideWindow, "spec.duration"));
    }

    #[test]
    fn recurring_blackout_blocks_overlapping_faults() {
        let windows = json!({"blackouts": [
            {"name": "month-end", "schedule": "0 12 21 * *", "duration": "2h"}]});
        assert_eq!(violation_at("11:55", &windows), None);
        assert_eq!(violation_at("14:00", &windows), None);
        assert_eq!(violation_at("11:56", &windows).unwrap().reason, Reason::Blackout);
        let inside = violation_at("13:59", &windows).unwrap();
        assert_eq!(
            inside.message,
            "Sat 2026-11-21 13:59 UTC is in blackout month-end, which ends at Sat 2026-11-21 14:00 UTC"
        );
    }

    #[test]
    fn hours_and_blackout_are_reported_separately() {
        let mut fixture = Fixture::new(3, 1);
        fixture.now = "2026-11-21T12:30:00Z".parse().unwrap();
        let windows = json!({"allow": [{"from": "13:00", "to": "14:00"}], "blackouts": [
            {"name": "freeze", "from": "2026-11-21T12:00:00Z", "to": "2026-11-21T13:00:00Z"}]});
        let violations = fixture.violations(&json!({"windows": windows}));
        let reasons: Vec<Reason> = violations.iter().map(|violation| violation.reason).collect();
        assert_eq!(reasons, [Reason::OutsideWindow, Reason::Blackout]);
    }

    #[test]
    fn retry_is_at_a_time_that_the_hours_and_the_blackouts_allow() {
        let mut fixture = Fixture::new(3, 1);
        fixture.now = "2026-11-21T08:00:00Z".parse().unwrap();
        let windows = json!({"allow": [{"from": "09:00", "to": "16:00"}], "blackouts": [
            {"name": "freeze", "from": "2026-11-21T08:30:00Z", "to": "2026-11-23T18:00:00Z"}]});

        let violations = fixture.violations(&json!({"windows": windows}));
        assert_eq!(violations[0].remedy, "retry at Tue 2026-11-24 09:00 UTC".into());
    }

    #[test]
    fn permits_name_each_blackout_that_the_fault_would_run_in() {
        let blackout = |name: &str, from: &str| json!({"name": name, "from": format!("2026-11-21T{from}:00Z"), "to": "2026-11-21T14:00:00Z"});
        let windows =
            json!({"blackouts": [blackout("audit", "12:00"), blackout("freeze", "13:00")]});

        let permits = |time| violation_at(time, &windows).unwrap().narrowest_permits();
        assert_eq!(permits("12:55"), ["blackout audit"]);
        assert_eq!(permits("12:56"), ["blackout audit", "blackout freeze"]);
    }

    #[test]
    fn one_time_blackout_has_start_and_end() {
        let windows = json!({"blackouts": [
            {"name": "freeze", "from": "2026-11-21T12:00:00Z", "to": "2026-11-21T13:00:00Z"}]});
        assert_eq!(violation_at("11:00", &windows), None);
        assert!(violation_at("12:30", &windows).is_some());
        assert_eq!(violation_at("13:00", &windows), None);
    }

    #[test]
    fn database_is_protected_during_scheduled_backup() {
        let windows = |duration: &str| {
            let mut blackout = json!({"name": "backups", "fromDatabaseBackups": true});
            if !duration.is_empty() {
                blackout["duration"] = json!(duration);
            }
            json!({"blackouts": [blackout]})
        };
        assert_eq!(violation_at("01:00", &windows("")), None);
        assert_eq!(
            violation_at("03:00", &windows("")),
            None,
            "the default backup duration of one hour has passed"
        );
        let violation = violation_at("02:59", &windows("")).unwrap();
        assert!(violation.message.contains("scheduled backup of StatefulSet shop/ledger"));
        assert!(violation_at("03:00", &windows("90m")).is_some());
        assert!(
            violation_at("01:56", &windows("")).is_some(),
            "the fault would overlap the backup"
        );
    }

    #[test]
    fn invalid_backup_schedule_fails_closed() {
        let mut fixture = Fixture::database(3, 1);
        fixture.backup_facts().schedules.push(BackupSchedule::new("often", ""));
        let blackout = json!({"name": "backups", "fromDatabaseBackups": true});
        let violations = fixture.violations(&json!({"windows": {"blackouts": [blackout]}}));
        assert_eq!(violations[0].reason, Reason::Blackout);
    }

    #[test]
    fn schedule_is_not_checked_against_windows() {
        let mut fixture = Fixture::new(3, 1);
        fixture.experiment.schedule = Some(crate::chaos::Recurrence {
            schedules: vec!["0 3 * * *".to_owned()],
            field: "spec.schedule".to_owned(),
            time_zone: None,
            shortest_gap: Duration::from_hours(24),
        });
        let windows = json!({"allow": [{"days": ["Mon"], "from": "09:00", "to": "16:00"}]});
        assert_eq!(fixture.violations(&json!({"windows": windows})), Vec::new());
    }

    #[test]
    fn single_run_schedule_is_not_checked_against_windows() {
        let mut fixture = Fixture::new(3, 1);
        let windows = json!({"allow": [{"days": ["Mon"], "from": "09:00", "to": "16:00"}]});
        assert_eq!(fixture.violations(&json!({"windows": windows})).len(), 1);
        fixture.experiment.tool = crate::chaos::Tool::Litmus;
        fixture.experiment.object.kind = "ChaosSchedule".to_owned();
        assert_eq!(fixture.violations(&json!({"windows": windows})), Vec::new());
    }

    #[test]
    fn fault_restarted_by_a_workload_can_run_at_any_time() {
        let windows = json!({"allow": [{"from": "09:00", "to": "16:00"}]});
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().lifetime = Lifetime::Instant;
        assert_eq!(fixture.violations(&json!({"windows": windows})), Vec::new());
        for (group, kind) in [("apps", "Deployment"), ("", "ReplicationController")] {
            fixture.experiment.object.group = group.to_owned();
            fixture.experiment.object.kind = kind.to_owned();
            let violations = fixture.violations(&json!({"windows": windows}));
            let reasons: Vec<Reason> =
                violations.iter().map(|violation| violation.reason).collect();
            assert_eq!(reasons, [Reason::OutsideWindow], "{kind}");
        }
    }

    #[test]
    fn longest_fault_is_checked_against_blackouts() {
        let mut fixture = Fixture::new(3, 1);
        let short = fixture.fault().clone();
        let long = Fault {
            lifetime: Lifetime::For(Duration::from_hours(3)),
            duration_field: "spec.longest".to_owned(),
            ..short.clone()
        };
        fixture.experiment.faults = vec![short.clone(), long, short];
        fixture.blast.faults = vec![fixture.blast.faults[0].clone(); 3];
        fixture.impact().faults = vec![0, 1, 2];
        let windows = json!({"blackouts": [
            {"name": "freeze", "from": "2026-11-21T12:00:00Z", "to": "2026-11-21T13:00:00Z"}]});
        let violations = fixture.violations(&json!({"windows": windows}));
        let fields: Vec<&str> = violations.iter().map(|it| it.field.as_str()).collect();
        assert_eq!(fields, ["spec.longest"]);
    }

    #[test]
    fn endless_fault_overlaps_every_future_blackout() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().lifetime = Lifetime::Forever;
        let windows = json!({"blackouts": [
            {"name": "freeze", "from": "2027-11-21T12:00:00Z", "to": "2027-11-21T13:00:00Z"}]});
        assert_eq!(fixture.violations(&json!({"windows": windows})).len(), 1);
    }
}
