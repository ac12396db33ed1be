//! Schedules that have stopped firing.

use serde_json::{Value, json};

use super::{Cluster, failure, paused, recorded, run_of, schedule, with_spec, with_status};
use crate::guard::policy::Reason;
use crate::run::supervise::stall::{Stall, stalls};

/// Builds a Schedule. Times are in November 2026, such as `21T10:00:00`.
fn fired(cron: &str, last: Option<&str>) -> Value {
    let time = last.map(|it| format!("2026-11-{it}Z"));
    let schedule = with_spec(&schedule("s"), &json!({"schedule": cron}));
    with_status(&schedule, &json!({"time": time}))
}

fn find(objects: &[Value], now: &str) -> Vec<Stall> {
    let now = format!("2026-11-{now}Z").parse().unwrap();
    stalls(&Cluster::with(objects).chaos(), now)
}

#[test]
fn schedule_is_stalled_shortly_after_a_missed_tick() {
    for (cron, last, on_time, late) in [
        ("0 * * * *", None, "21T10:00:05", "21T10:00:15"),
        ("0 * * * *", Some("21T10:00:01"), "21T11:00:05", "21T11:00:15"),
        // The last run started late.
        ("0 * * * *", Some("21T10:07:31"), "21T11:00:05", "21T11:00:15"),
        ("@every 10m", None, "21T10:08:05", "21T10:08:15"),
        ("@every 10m", Some("21T10:03:20"), "21T10:13:25", "21T10:13:35"),
        ("CRON_TZ=Asia/Tokyo 0 3 * * *", Some("21T18:00:00"), "22T18:00:05", "22T18:00:15"),
        // The controller is two hours ahead of UTC, and the clocks may change.
        ("0 3 * * *", Some("22T01:00:00"), "23T02:00:05", "23T02:00:15"),
    ] {
        let objects = [fired(cron, last)];
        assert_eq!(find(&objects, on_time), [], "{cron} {last:?}");
        assert_eq!(find(&objects, late).len(), 1, "{cron} {last:?}");
    }
}

#[test]
fn schedule_that_is_paused_or_waits_for_its_run_is_not_stalled() {
    let forbid = fired("0 * * * *", Some("21T10:00:00"));
    let policy = |it: Option<&str>| with_spec(&forbid, &json!({"concurrencyPolicy": it}));
    let run = |phase| run_of(&recorded(&failure("s-1"), &[1], phase), &forbid);
    for (objects, expected) in [
        (vec![paused(&forbid)], 0),
        (vec![fired("not cron", None)], 0),
        (vec![forbid.clone(), run("Injected")], 0),
        (vec![policy(None), run("Injected")], 0),
        (vec![policy(Some("Allow")), run("Injected")], 1),
        (vec![forbid.clone(), run("Not Injected")], 1),
        (vec![forbid.clone(), failure("unrelated")], 1),
    ] {
        assert_eq!(find(&objects, "21T11:30:00").len(), expected, "{objects:?}");
    }
}

#[test]
fn stall_names_the_tick_and_the_command_that_restarts_the_schedule() {
    let found = find(&[schedule("s")], "21T11:30:00");
    let violation = &found[0].violation;
    assert_eq!(violation.reason, Reason::ScheduleStalled);
    assert!(violation.message.contains("2026-11-21T10:00:00Z"));
    assert!(violation.remedy.plain().contains("kubectl annotate schedule.chaos-mesh.org/s -n db"));
}
