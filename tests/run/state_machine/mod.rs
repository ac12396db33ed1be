//! Tests the run state machine against a simulated cluster.
//!
//! Each heading in `tests/run/state_machine/scenarios.md` is a scenario. Its first block gives the
//! fault and the events, and its last block the expected timeline and outcome. `UPDATE=1` rewrites
//! the expected blocks. Each scenario is repeated with a crash after every step, and with a second
//! leader at every step: the outcome must not change, and nothing may be injected twice.

pub(crate) mod counted;
pub(crate) mod drive;
mod hindered;
mod random;
pub(crate) mod world;

use std::fmt::Write as _;
use std::path::PathBuf;

use firebreak::run::advance;
use firebreak::run::spec::sanctioned::BackupWord;
use firebreak::run::spec::status::{ExperimentRunStatus, OutcomeWord, PhaseWord};

use drive::{Crash, Event, drive, happen};
use world::{Fault, World, seconds};

use crate::judge::spec::{Section, sections};

/// A parsed scenario.
struct Scenario {
    world: World,
    events: Vec<Event>,
}

fn phase(word: &str) -> PhaseWord {
    serde_json::from_value(word.into()).unwrap_or_else(|_| panic!("unknown phase {word:?}"))
}

fn scenario(text: &str) -> Scenario {
    let mut fault = Fault::Kill;
    let mut backup = BackupWord::Never;
    let (mut first, mut events) = (Vec::new(), Vec::new());
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let (key, value) = line.split_once(':').unwrap_or_else(|| panic!("{line:?}"));
        let value = value.trim();
        match key.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["fault"] => {
                fault = *Fault::ALL
                    .iter()
                    .find(|it| format!("{it:?}") == value)
                    .unwrap();
            }
            ["backup"] => backup = serde_json::from_value(value.into()).unwrap(),
            ["first"] => first.push(value.to_owned()),
            ["when", word] => events.push((phase(word), 0, value.to_owned())),
            ["when", word, after] => {
                let after = after.trim_start_matches('+').trim_end_matches('s');
                events.push((phase(word), after.parse().unwrap(), value.to_owned()));
            }
            other => panic!("unknown scenario key {other:?}"),
        }
    }
    let mut world = World::new(fault, backup);
    for what in first {
        happen(&mut world, &what);
    }
    let event = |(phase, after, what)| Event {
        phase,
        after: seconds(after),
        what,
    };
    Scenario {
        world,
        events: events.into_iter().map(event).collect(),
    }
}

/// Renders the timeline and outcome of the run.
fn told(world: &World) -> String {
    let status = &world.run.status;
    let begun = world.run.created;
    let mut text = String::new();
    for it in &status.timeline {
        let after = it.at.0.duration_since(begun).as_secs();
        writeln!(text, "{after:>5}s  {:?}: {}", it.phase, it.what).unwrap();
    }
    let outcome = status
        .outcome
        .map_or("open".to_owned(), |it| format!("{it:?}"));
    let reason = status.reason.as_deref().unwrap_or("-");
    writeln!(text, "{outcome}, {reason}").unwrap();
    if let Some(seconds) = status.recovery.as_ref().and_then(|it| it.took.as_ref()) {
        writeln!(text, "recovery {seconds}").unwrap();
    }
    if let Some(score) = status.score {
        writeln!(text, "score {score}").unwrap();
    }
    if !world.told.is_empty() {
        writeln!(text, "notifications: {}", world.told.join(", ")).unwrap();
    }
    text
}

fn path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/run/state_machine/scenarios.md")
}

fn each(mut test: impl FnMut(&Section, Scenario, &str)) -> usize {
    let text = std::fs::read_to_string(path()).unwrap();
    let sections = sections(&text);
    let given = sections.iter().filter(|it| it.blocks.len() == 2);
    let mut count = 0;
    for section in given {
        let block = |at: usize| &text[section.blocks[at].range.clone()];
        test(section, scenario(block(0)), block(1));
        count += 1;
    }
    count
}

#[test]
fn every_scenario_goes_as_it_is_told() {
    let mut rewritten = Vec::new();
    let mut wrong = Vec::new();
    let count = each(|section, mut it, expected| {
        drive(&mut it.world, &it.events, Crash::Never);
        let found = told(&it.world);
        holds(&it.world, &section.name);
        if found != expected {
            wrong.push(format!("{}\n{found}", section.name));
        }
        rewritten.push((section.blocks[1].range.clone(), found));
    });
    if std::env::var_os("UPDATE").is_some() {
        let mut text = std::fs::read_to_string(path()).unwrap();
        for (range, found) in rewritten.iter().rev() {
            text.replace_range(range.clone(), found);
        }
        std::fs::write(path(), text).unwrap();
        return;
    }
    assert!(count > 30, "{count} scenarios");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn who_ends_a_run_can_say_why() {
    let mut world = World::new(Fault::Failure, BackupWord::Never);
    world.run.spec.abort = true;
    let mut told = |reason: &str| {
        world.run.stop_reason = Some(reason.to_owned());
        let step = advance(&world.run, &world.seen(), world.now);
        step.status.message.unwrap()
    };
    assert_eq!(told(" "), "aborted by a user");
    assert_eq!(told("a\nfire"), "aborted by a user: a\\u{a}fire");
    assert!(told(&"x".repeat(9_000)).len() < 300);
}

/// Asserts the invariants that hold for every run.
fn holds(world: &World, name: &str) {
    let status = &world.run.status;
    assert!(
        world.injected <= 1,
        "{name}: injected {} times",
        world.injected
    );
    let forward = world.phases.is_sorted();
    assert!(forward, "{name}: {:?}", world.phases);
    if status.phase == PhaseWord::Closed {
        closed(world, status, name);
    } else {
        // Once the fault is gone, the reservation may be released before cleanup has finished.
        let cleared = status.phase == PhaseWord::Closing && !world.is_live();
        assert!(
            world.injected == 0 || world.promised || cleared,
            "{name}: run is open but holds no reservation"
        );
    }
}

/// Asserts that a closed run left nothing behind, and that its status is accurate.
fn closed(world: &World, status: &ExperimentRunStatus, name: &str) {
    assert!(
        !world.is_live(),
        "{name}: closed, but the fault is still active"
    );
    assert!(
        !world.has_object(),
        "{name}: closed, but the chaos object still exists"
    );
    assert!(
        !world.promised,
        "{name}: closed, but the reservation is still held"
    );
    assert!(
        !world.run.held,
        "{name}: closed, but the finalizer is still set"
    );
    let outcome = status.outcome.unwrap();
    let quiet = [OutcomeWord::Skipped, OutcomeWord::Error].contains(&outcome);
    let tampered = status.reason.as_deref() == Some("StatusTampered");
    assert!(
        world.injected == 0 || !quiet || tampered,
        "{name}: {outcome:?}, but the fault was injected"
    );
    assert!(
        world.injected == 1 || outcome != OutcomeWord::Passed,
        "{name}: passed, but nothing was injected"
    );
    let lasts = world.run.plan.lasts.filter(|_| !world.run.plan.ends_itself);
    if let (OutcomeWord::Passed, Some(lasts)) = (outcome, lasts) {
        let (begun, ended) = (status.injected_at.unwrap(), status.revert.as_ref().unwrap());
        let lasted = ended.requested_at.0.duration_since(begun.0);
        let lasted = std::time::Duration::try_from(lasted).unwrap();
        assert!(lasted >= lasts, "{name}: passed after {lasted:?}");
    }
    let revert = status.revert.iter();
    let early = revert.clone().filter(|it| it.reason != "DurationOver");
    let stuck = revert.filter(|it| it.stuck_since.is_some());
    let news = early.map(|it| it.reason.as_str());
    for reason in news.chain(stuck.map(|_| "CleanupStuck")) {
        let told = world.told.iter().any(|it| it == reason);
        assert!(told, "{name}: no Event was emitted for {reason}");
    }
}

#[test]
fn whatever_somebody_edits_away_the_fault_is_ended_and_the_run_closed() {
    let phases = [
        PhaseWord::Preflight,
        PhaseWord::Reserving,
        PhaseWord::Injecting,
        PhaseWord::Active,
        PhaseWord::Reverting,
        PhaseWord::Verifying,
        PhaseWord::Closing,
    ];
    for (fault, phase) in Fault::ALL
        .into_iter()
        .flat_map(|fault| phases.map(|phase| (fault, phase)))
    {
        let mut world = World::new(fault, BackupWord::Never);
        let edited = Event {
            phase,
            after: seconds(0),
            what: "status edited".to_owned(),
        };
        drive(&mut world, &[edited], Crash::Never);
        let name = format!("{fault:?} {phase:?}: {}", told(&world));
        holds(&world, &name);
        let status = &world.run.status;
        let ended = (status.phase, status.outcome, status.reason.as_deref());
        let tampered = Some("StatusTampered");
        assert_eq!(
            ended,
            (PhaseWord::Closed, Some(OutcomeWord::Error), tampered),
            "{name}"
        );
    }
}

#[test]
fn a_fault_is_ended_also_where_somebody_writes_that_it_is_over() {
    for fault in Fault::ALL {
        let mut world = World::new(fault, BackupWord::Never);
        let edited = Event {
            phase: PhaseWord::Active,
            after: seconds(0),
            what: "status phase advanced".to_owned(),
        };
        drive(&mut world, &[edited], Crash::Never);
        let name = format!("{fault:?}: {}", told(&world));
        holds(&world, &name);
        let status = &world.run.status;
        let ended = (status.phase, status.reason.as_deref());
        assert_eq!(ended, (PhaseWord::Closed, Some("StatusTampered")), "{name}");
    }
}

#[test]
fn a_crash_after_any_step_changes_no_outcome_and_injects_nothing_twice() {
    let mut tried = 0;
    each(|section, it, _| {
        let mut plain = it.world.clone();
        let steps = drive(&mut plain, &it.events, Crash::Never);
        for at in 0..steps.min(200) {
            for crash in [Crash::Before(at), Crash::After(at, 1), Crash::Stale(at)] {
                let mut world = it.world.clone();
                drive(&mut world, &it.events, crash);
                let name = format!("{} {crash:?}", section.name);
                holds(&world, &name);
                assert_eq!(
                    (world.run.status.phase, world.run.status.outcome),
                    (plain.run.status.phase, plain.run.status.outcome),
                    "{name}: {}",
                    told(&world)
                );
                tried += 1;
            }
        }
    });
    println!("{tried} crashes");
    assert!(tried > 1_000, "{tried} crashes");
}
