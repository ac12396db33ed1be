//! Tests the run state machine against a simulated cluster.
//!
//! Each heading in `tests/integration/run/state_machine/scenarios.md` is a scenario. Its first block gives the
//! fault and the events, and its last block the expected timeline and outcome. `UPDATE=1` rewrites
//! the expected blocks. Each scenario is repeated with a crash after every step, and with a second
//! leader at every step: the outcome must not change, and nothing may be injected twice.

pub(crate) mod metrics;
pub(crate) mod drive;
mod disruptions;
mod random;
pub(crate) mod simulation;

use std::fmt::Write as _;
use std::path::PathBuf;

use firebreak::api::experiment::sanctioned::PreRunBackup;
use firebreak::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};
use firebreak::run::advance;

use drive::{Crash, Event, apply_event, drive};
use simulation::{Fault, Simulation, seconds};

use crate::support::spec::{Section, sections};

/// A parsed scenario.
struct Scenario {
    simulation: Simulation,
    events: Vec<Event>,
}

fn parse_phase(phase_name: &str) -> RunPhase {
    serde_json::from_value(phase_name.into())
        .unwrap_or_else(|_| panic!("unknown phase {phase_name:?}"))
}

fn parse_scenario(text: &str) -> Scenario {
    let mut fault = Fault::Kill;
    let mut backup = PreRunBackup::Never;
    let mut first = Vec::new();
    let mut events = Vec::new();
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let (key, value) = line.split_once(':').unwrap_or_else(|| panic!("{line:?}"));
        let value = value.trim();
        match key.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["fault"] => {
                fault = *Fault::ALL.iter().find(|it| format!("{it:?}") == value).unwrap();
            }
            ["backup"] => backup = serde_json::from_value(value.into()).unwrap(),
            ["first"] => first.push(value.to_owned()),
            ["when", phase_name] => events.push((parse_phase(phase_name), 0, value.to_owned())),
            ["when", phase_name, after] => {
                let after = after.trim_start_matches('+').trim_end_matches('s');
                events.push((parse_phase(phase_name), after.parse().unwrap(), value.to_owned()));
            }
            other => panic!("unknown scenario key {other:?}"),
        }
    }
    let mut simulation = Simulation::new(fault, backup);
    for action in first {
        apply_event(&mut simulation, &action);
    }
    let event = |(phase, after, action)| Event { phase, after: seconds(after), action };
    Scenario { simulation, events: events.into_iter().map(event).collect() }
}

/// Renders the timeline and outcome of the run.
fn render_status(simulation: &Simulation) -> String {
    let status = &simulation.run.status;
    let started = simulation.run.created;
    let mut text = String::new();
    for it in &status.timeline {
        let after = it.at.0.duration_since(started).as_secs();
        writeln!(text, "{after:>5}s  {:?}: {}", it.phase, it.what).unwrap();
    }
    let outcome = status.outcome.map_or("open".to_owned(), |it| format!("{it:?}"));
    let reason = status.reason.as_deref().unwrap_or("-");
    writeln!(text, "{outcome}, {reason}").unwrap();
    if let Some(seconds) = status.recovery.as_ref().and_then(|it| it.took.as_ref()) {
        writeln!(text, "recovery {seconds}").unwrap();
    }
    if let Some(score) = status.score {
        writeln!(text, "score {score}").unwrap();
    }
    if !simulation.notifications.is_empty() {
        writeln!(text, "notifications: {}", simulation.notifications.join(", ")).unwrap();
    }
    text
}

fn scenarios_path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("tests/integration/run/state_machine/scenarios.md")
}

fn for_each_scenario(mut test: impl FnMut(&Section, Scenario, &str)) -> usize {
    let text = std::fs::read_to_string(scenarios_path()).unwrap();
    let sections = sections(&text);
    let given = sections.iter().filter(|it| it.blocks.len() == 2);
    let mut count = 0;
    for section in given {
        let block = |at: usize| &text[section.blocks[at].range.clone()];
        test(section, parse_scenario(block(0)), block(1));
        count += 1;
    }
    count
}

#[test]
fn every_scenario_matches_its_expected_timeline() {
    let mut rewritten = Vec::new();
    let mut mismatches = Vec::new();
    let count = for_each_scenario(|section, mut it, expected| {
        drive(&mut it.simulation, &it.events, Crash::Never);
        let found = render_status(&it.simulation);
        assert_invariants(&it.simulation, &section.name);
        if found != expected {
            mismatches.push(format!("{}\n{found}", section.name));
        }
        rewritten.push((section.blocks[1].range.clone(), found));
    });
    if std::env::var_os("UPDATE").is_some() {
        let mut text = std::fs::read_to_string(scenarios_path()).unwrap();
        for (range, found) in rewritten.iter().rev() {
            text.replace_range(range.clone(), found);
        }
        std::fs::write(scenarios_path(), text).unwrap();
        return;
    }
    assert!(count > 30, "{count} scenarios");
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn abort_reason_is_escaped_and_truncated_in_status() {
    let mut simulation = Simulation::new(Fault::Failure, PreRunBackup::Never);
    simulation.run.spec.abort = true;
    let mut message_for = |reason: &str| {
        simulation.run.stop_reason = Some(reason.to_owned());
        let step = advance(&simulation.run, &simulation.observe(), simulation.now);
        step.status.message.unwrap()
    };
    assert_eq!(message_for(" "), "aborted by a user");
    assert_eq!(message_for("a\nfire"), "aborted by a user: a\\u{a}fire");
    assert!(message_for(&"x".repeat(9_000)).len() < 300);
}

/// Asserts the invariants that hold for every run.
fn assert_invariants(simulation: &Simulation, name: &str) {
    let status = &simulation.run.status;
    assert!(simulation.injected <= 1, "{name}: injected {} times", simulation.injected);
    let forward = simulation.phases.is_sorted();
    assert!(forward, "{name}: {:?}", simulation.phases);
    if status.phase == RunPhase::Closed {
        assert_closed_cleanly(simulation, status, name);
    } else {
        // Once the fault is gone, the reservation may be released before cleanup has finished.
        let cleared = status.phase == RunPhase::Closing && !simulation.is_live();
        assert!(
            simulation.injected == 0 || simulation.reserved || cleared,
            "{name}: run is open but holds no reservation"
        );
    }
}

/// Asserts that a closed run left nothing behind, and that its status is accurate.
fn assert_closed_cleanly(simulation: &Simulation, status: &ExperimentRunStatus, name: &str) {
    assert!(!simulation.is_live(), "{name}: closed, but the fault is still active");
    assert!(!simulation.has_object(), "{name}: closed, but the chaos object still exists");
    assert!(!simulation.reserved, "{name}: closed, but the reservation is still held");
    assert!(!simulation.run.held, "{name}: closed, but the finalizer is still set");
    let outcome = status.outcome.unwrap();
    let expects_no_injection = [RunOutcome::Skipped, RunOutcome::Error].contains(&outcome);
    let tampered = status.reason.as_deref() == Some("StatusTampered");
    assert!(
        simulation.injected == 0 || !expects_no_injection || tampered,
        "{name}: {outcome:?}, but the fault was injected"
    );
    assert!(
        simulation.injected == 1 || outcome != RunOutcome::Passed,
        "{name}: passed, but nothing was injected"
    );
    let lasts = simulation.run.plan.lasts.filter(|_| !simulation.run.plan.ends_itself);
    if let (RunOutcome::Passed, Some(lasts)) = (outcome, lasts) {
        let started = status.injected_at.unwrap();
        let ended = status.revert.as_ref().unwrap();
        let lasted = ended.requested_at.0.duration_since(started.0);
        let lasted = std::time::Duration::try_from(lasted).unwrap();
        assert!(lasted >= lasts, "{name}: passed after {lasted:?}");
    }
    let revert = status.revert.iter();
    let early = revert.clone().filter(|it| it.reason != "DurationOver");
    let stuck = revert.filter(|it| it.stuck_since.is_some());
    let reasons = early.map(|it| it.reason.as_str());
    for reason in reasons.chain(stuck.map(|_| "CleanupStuck")) {
        let emitted = simulation.notifications.iter().any(|it| it == reason);
        assert!(emitted, "{name}: no Event was emitted for {reason}");
    }
}

#[test]
fn tampered_status_reverts_fault_and_closes_run_in_any_phase() {
    let phases = [
        RunPhase::Preflight,
        RunPhase::Reserving,
        RunPhase::Injecting,
        RunPhase::Active,
        RunPhase::Reverting,
        RunPhase::Verifying,
        RunPhase::Closing,
    ];
    for (fault, phase) in
        Fault::ALL.into_iter().flat_map(|fault| phases.map(|phase| (fault, phase)))
    {
        let mut simulation = Simulation::new(fault, PreRunBackup::Never);
        let edited = Event { phase, after: seconds(0), action: "status edited".to_owned() };
        drive(&mut simulation, &[edited], Crash::Never);
        let name = format!("{fault:?} {phase:?}: {}", render_status(&simulation));
        assert_invariants(&simulation, &name);
        let status = &simulation.run.status;
        let ended = (status.phase, status.outcome, status.reason.as_deref());
        let tampered = Some("StatusTampered");
        assert_eq!(ended, (RunPhase::Closed, Some(RunOutcome::Error), tampered), "{name}");
    }
}

#[test]
fn fault_is_reverted_when_status_is_edited_to_skip_revert() {
    for fault in Fault::ALL {
        let mut simulation = Simulation::new(fault, PreRunBackup::Never);
        let edited = Event {
            phase: RunPhase::Active,
            after: seconds(0),
            action: "status phase advanced".to_owned(),
        };
        drive(&mut simulation, &[edited], Crash::Never);
        let name = format!("{fault:?}: {}", render_status(&simulation));
        assert_invariants(&simulation, &name);
        let status = &simulation.run.status;
        let ended = (status.phase, status.reason.as_deref());
        assert_eq!(ended, (RunPhase::Closed, Some("StatusTampered")), "{name}");
    }
}

#[test]
fn crash_at_any_step_keeps_outcome_and_never_injects_twice() {
    let mut tried = 0;
    for_each_scenario(|section, it, _| {
        let mut baseline = it.simulation.clone();
        let steps = drive(&mut baseline, &it.events, Crash::Never);
        for at in 0..steps.min(200) {
            for crash in [Crash::Before(at), Crash::After(at, 1), Crash::Stale(at)] {
                let mut simulation = it.simulation.clone();
                drive(&mut simulation, &it.events, crash);
                let name = format!("{} {crash:?}", section.name);
                assert_invariants(&simulation, &name);
                assert_eq!(
                    (simulation.run.status.phase, simulation.run.status.outcome),
                    (baseline.run.status.phase, baseline.run.status.outcome),
                    "{name}: {}",
                    render_status(&simulation)
                );
                tried += 1;
            }
        }
    });
    println!("{tried} crashes");
    assert!(tried > 1_000, "{tried} crashes");
}
