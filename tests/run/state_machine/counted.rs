//! Metrics of runs. Each transition is counted once, and every counted series was first initialized
//! to zero.

use std::collections::BTreeSet;
use std::time::Duration;

use firebreak::run::advance;
use firebreak::run::spec::sanctioned::BackupWord;
use firebreak::run::spec::status::PhaseWord;
use firebreak::telemetry::metrics::runs::{Change, counted};
use firebreak::telemetry::metrics::{Family, Metrics, Sample, Whose, zero_init};

use super::drive::{Event, happen};
use super::world::{Fault, World, seconds};
use crate::server::metrics::counted as number;

/// Upper bound on the number of steps of any run that terminates.
const STEPS: usize = 4_000;

/// Returns the metric labels of an experiment on the test database.
pub(crate) fn whose(experiment: &str, fault: &str) -> Whose {
    Whose {
        namespace: "db".to_owned(),
        experiment: experiment.to_owned(),
        database: "Cluster db/pg".to_owned(),
        fault: fault.to_owned(),
    }
}

/// Advances a run until it closes or reaches `MAX_STEPS`. Returns the samples recorded along the
/// way.
pub(crate) fn follow(world: &mut World, events: &[Event], whose: &Whose) -> Vec<Sample> {
    let mut left = events.to_vec();
    let (mut all, mut phase, mut entered) = (Vec::new(), world.run.status.phase, world.now);
    for _ in 0..STEPS {
        if world.run.status.phase != phase {
            (phase, entered) = (world.run.status.phase, world.now);
        }
        left.retain(|it| {
            let due = it.phase == phase && world.now >= entered + it.after;
            if due {
                happen(world, &it.what);
            }
            !due
        });
        let now = world.clock();
        let step = advance(&world.run, &world.seen(), now);
        let Some(wake) = step.wake else {
            break;
        };
        let change = Change {
            whose,
            made: world.run.created,
            before: &world.run.status,
            after: &step.status,
        };
        all.extend(counted(&change));
        assert!(world.store(&step.status, world.version));
        step.effects.iter().for_each(|it| world.carry_out(it));
        let wait = Duration::try_from(wake.duration_since(now));
        world.pass(seconds(1).max(wait.unwrap_or_default()));
    }
    all
}

fn page(events: &[Event], fault: Fault) -> String {
    let mut world = World::new(fault, BackupWord::Always);
    let metrics = Metrics::default();
    metrics.tell(&follow(&mut world, events, &whose("drill", "PodKill")));
    assert_eq!(world.run.status.phase, PhaseWord::Closed);
    metrics.page()
}

/// Returns the values of these series. `OWN` stands for the labels that they all share.
fn numbers(page: &str, series: &[&str]) -> Vec<String> {
    let own = "database=\"Cluster db/pg\",experiment=\"drill\",fault=\"PodKill\",namespace=\"db\"";
    let numbers = series
        .iter()
        .map(|it| number(page, &it.replace("OWN", own)));
    numbers.map(|it| it.to_string()).collect()
}

#[test]
fn what_a_run_did_is_counted_once() {
    let page = page(&[], Fault::Kill);
    let series = [
        "firebreak_runs_total{OWN,outcome=\"Passed\"}",
        "firebreak_run_reasons_total{outcome=\"Passed\",reason=\"Recovered\"}",
        "firebreak_recoveries_total{OWN,outcome=\"InTime\"}",
        "firebreak_recovery_seconds_count{OWN}",
        "firebreak_recovery_seconds_bucket{OWN,le=\"15\"}",
        "firebreak_injections_total{OWN,outcome=\"Confirmed\"}",
        "firebreak_pods_affected_total{OWN}",
        "firebreak_backups_total{OWN,outcome=\"Made\"}",
        "firebreak_reverts_total{outcome=\"Reverted\"}",
        "firebreak_abort_latency_seconds_count",
        "firebreak_preflight_checks_total{check=\"NotReady\",result=\"Good\"}",
        "firebreak_run_duration_seconds_count{fault=\"PodKill\",outcome=\"Passed\"}",
    ];
    let expected = ["1", "1", "1", "1", "0", "1", "1", "1", "1", "0", "1", "1"];
    assert_eq!(numbers(&page, &series), expected, "{page}");
    for phase in ["Pending", "Preflight", "BackingUp", "Reserving", "Active"] {
        let family = "firebreak_run_phase_duration_seconds_count";
        let series = format!("{family}{{phase=\"{phase}\"}}");
        assert_eq!(numbers(&page, &[&series]), ["1"], "{phase}");
    }
}

#[test]
fn an_abort_is_counted_with_its_reason_and_with_how_long_it_took() {
    let event = |what: &str| Event {
        phase: PhaseWord::Active,
        after: seconds(10),
        what: what.to_owned(),
    };
    let page = page(&[event("probe bad"), event("rows lost")], Fault::Failure);
    let series = [
        "firebreak_aborts_total{reason=\"DataInconsistency\"}",
        "firebreak_abort_latency_seconds_count",
        "firebreak_data_inconsistencies_total{OWN}",
        "firebreak_runs_total{OWN,outcome=\"Failed\"}",
        "firebreak_runs_total{OWN,outcome=\"Passed\"}",
    ];
    assert_eq!(numbers(&page, &series), ["1", "1", "1", "1", "0"], "{page}");
}

#[test]
fn another_member_that_takes_over_the_writes_is_told_with_how_long_that_took() {
    let took = |events: &[Event]| {
        let mut world = World::new(Fault::Failure, BackupWord::Never);
        follow(&mut world, events, &whose("drill", "PodFailure"));
        assert_eq!(world.run.status.phase, PhaseWord::Closed);
        world.run.status.worst.and_then(|it| it.role_change_seconds)
    };
    assert_eq!(took(&[]), None);
    let leads = Event {
        phase: PhaseWord::Active,
        after: seconds(10),
        what: "pg-2 becomes primary".to_owned(),
    };
    let took = took(&[leads]).expect("the primary changed");
    assert!((10.0..=16.0).contains(&took), "{took}");
    let status = |value: serde_json::Value| serde_json::from_value(value).unwrap();
    let metrics = Metrics::default();
    let ended = serde_json::json!({"phase": "Closing", "outcome": "Passed",
        "metrics": {"roleChangeSeconds": took}});
    metrics.tell(&counted(&Change {
        whose: &whose("drill", "PodKill"),
        made: jiff::Timestamp::UNIX_EPOCH,
        before: &status(serde_json::json!({"phase": "Verifying"})),
        after: &status(ended),
    }));
    let series = [
        "firebreak_role_changes_total{OWN}",
        "firebreak_role_change_seconds_count{OWN}",
    ];
    assert_eq!(numbers(&metrics.page(), &series), ["1", "1"]);
}

#[test]
fn whatever_is_counted_was_told_as_none_before() {
    let whose = whose("drill", "PodKill");
    let key = |it: &Sample| (it.family as usize, it.labels.clone());
    let told = zero_init::of(&whose);
    let told = told.into_iter().chain(zero_init::of_all());
    let told: BTreeSet<_> = told.map(|it| key(&it)).collect();
    let counted = of_scenarios(&whose);
    // Pre-flight checks have many series, and no alert depends on them.
    let counted = counted.iter().filter(|it| it.family != Family::Checks);
    let unknown: BTreeSet<_> = counted.map(key).filter(|it| !told.contains(it)).collect();
    assert!(
        unknown.is_empty(),
        "src/telemetry/metrics/zero_init.rs does not initialize {unknown:?}"
    );
}

/// Returns the samples of all scenarios.
fn of_scenarios(whose: &Whose) -> Vec<Sample> {
    let mut counted = Vec::new();
    super::each(|_, mut it, _| counted.extend(follow(&mut it.world, &it.events, whose)));
    counted
}

/// Outcome and reason of a run that is never started. The controller closes it as soon as it finds
/// it.
const NEVER_BEGUN: [&str; 2] = ["Error", "Invalid"];

#[test]
fn every_way_in_which_a_run_can_end_has_a_scenario() {
    let counted = of_scenarios(&whose("drill", "PodKill"));
    let told = zero_init::of_all();
    let ends = |all: &[Sample]| -> BTreeSet<Vec<String>> {
        let ends = all.iter().filter(|it| it.family == Family::Reasons);
        ends.map(|it| it.labels.clone()).collect()
    };
    let mut missing = ends(&told);
    assert!(missing.remove(NEVER_BEGUN.map(str::to_owned).as_slice()));
    let shown = ends(&counted);
    missing.retain(|it| !shown.contains(it));
    assert!(missing.is_empty(), "no scenario ends with {missing:?}");
}
