//! Randomized tests in which any event can occur in any phase.

use firebreak::api::experiment::sanctioned::PreRunBackup;
use firebreak::api::experiment::status::RunPhase;

use super::drive::{Crash, Event, apply_event, drive};
use super::simulation::{Fault, Simulation, ToolBehavior, seconds};
use super::{assert_invariants, render_status};

const PHASES: [RunPhase; 9] = [
    RunPhase::Pending,
    RunPhase::Preflight,
    RunPhase::BackingUp,
    RunPhase::Reserving,
    RunPhase::Injecting,
    RunPhase::Active,
    RunPhase::Reverting,
    RunPhase::Verifying,
    RunPhase::Closing,
];

const ACTIONS: [&str; 48] = [
    "tool healthy",
    "tool unavailable",
    "tool misreports",
    "tool ignores-stop",
    "tool fails",
    "emergency stop",
    "emergency stop released",
    "blackout",
    "halting blackout",
    "abort",
    "delete",
    "API server unavailable",
    "API server available",
    "operator busy",
    "operator idle",
    "probe bad",
    "probe good",
    "probe unknown",
    "rows lost",
    "reservation conflict",
    "guard denies",
    "guard unavailable",
    "object deleted",
    "backup fails",
    "members recover in 300s",
    "pg-1 dies",
    "pg-2 dies",
    "pg-1 becomes primary",
    "pg-0 becomes primary",
    "pg-2 also primary",
    "pg-2 demoted",
    "spec changed",
    "clock 40s ahead",
    "clock 900s ahead",
    "clock 40s behind",
    "clock 900s behind",
    "clock 0s ahead",
    "name taken",
    "API writes rejected",
    "ledgers unavailable",
    "ledgers available",
    "policies changed",
    "experiment unreadable",
    "rejected NoTarget",
    "check ToolAway Waiting",
    "another node fails",
    "another node recovers",
    "replicas lag",
];

/// Default number of runs. Override it with `FIREBREAK_CASES`.
const CASES: usize = 5_000;

#[test]
fn random_events_never_inject_twice_or_leave_leftovers() {
    let cases = std::env::var("FIREBREAK_CASES").map_or(CASES, |it| it.parse().unwrap());
    let seed = std::env::var("FIREBREAK_SEED").map_or(11, |it| it.parse().unwrap());
    let mut random = fastrand::Rng::with_seed(seed);
    let mut outcomes = std::collections::BTreeMap::<String, usize>::new();
    for case in 0..cases {
        let backup = random.choice([PreRunBackup::Never, PreRunBackup::Always]);
        let fault = random.choice(Fault::ALL).unwrap();
        let mut simulation = Simulation::new(fault, backup.unwrap());
        simulation.tool = random.choice(ToolBehavior::ALL).unwrap();
        let count = random.usize(0..6);
        let events: Vec<Event> = (0..count)
            .map(|_| Event {
                phase: random.choice(PHASES).unwrap(),
                // Most phases are short.
                after: seconds(random.u64(0..90) * random.u64(0..2)),
                action: random.choice(ACTIONS).unwrap().to_owned(),
            })
            .collect();
        let at = random.usize(0..60);
        let crash =
            random.choice([Crash::Never, Crash::Before(at), Crash::After(at, 1), Crash::Stale(at)]);
        let crash = crash.unwrap();
        let name = format!("seed {seed}, case {case}: {fault:?} {crash:?} {events:?}");
        drive(&mut simulation, &events, crash);
        assert_invariants(&simulation, &name);
        // Once all failures are cleared, every run must close.
        for action in [
            "tool healthy",
            "API server available",
            "emergency stop released",
            "operator idle",
            "probe good",
            "pg-2 demoted",
            "ledgers available",
        ] {
            apply_event(&mut simulation, action);
        }
        simulation.denies_reservation = false;
        drive(&mut simulation, &[], Crash::Never);
        assert_invariants(&simulation, &name);
        let end = (simulation.run.status.phase, simulation.run.held);
        assert_eq!(end, (RunPhase::Closed, false), "{name}\n{}", render_status(&simulation));
        let outcome = format!("{:?}", simulation.run.status.outcome);
        *outcomes.entry(outcome).or_default() += 1;
    }
    println!("{outcomes:?}");
    assert!(outcomes.len() >= 6, "{outcomes:?}");
}
