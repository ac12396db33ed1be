//! Outcomes of runs whose controller is delayed or obstructed.

use firebreak::run::advance;
use firebreak::run::effect::Effect;
use firebreak::run::spec::sanctioned::BackupWord;
use firebreak::run::spec::status::{OutcomeWord, PhaseWord};

use super::drive::{Crash, Event, drive, happen};
use super::world::{Fault, World, seconds};
use super::{holds, told};

/// Drives a run with these events, each given as phase, delay in seconds and action.
fn run(fault: Fault, backup: BackupWord, events: &[(PhaseWord, u64, &str)]) -> World {
    let mut world = World::new(fault, backup);
    let event = |it: &(PhaseWord, u64, &str)| Event {
        phase: it.0,
        after: seconds(it.1),
        what: it.2.to_owned(),
    };
    let events: Vec<Event> = events.iter().map(event).collect();
    drive(&mut world, &events, Crash::Never);
    holds(&world, &format!("{fault:?} {events:?}"));
    world
}

fn ended(world: &World) -> (Option<OutcomeWord>, &str) {
    let status = &world.run.status;
    (status.outcome, status.reason.as_deref().unwrap_or_default())
}

fn is_told(world: &World, reason: &str) -> bool {
    world.told.iter().any(|it| it == reason)
}

#[test]
fn who_comes_back_after_hours_begins_no_fault_that_was_about_to_be() {
    let rows = [
        (PhaseWord::Preflight, 40, BackupWord::Never),
        (PhaseWord::BackingUp, 60, BackupWord::Always),
    ];
    for (phase, after, backup) in rows {
        let world = run(Fault::Kill, backup, &[(phase, after, "clock 7200s ahead")]);
        let late = (Some(OutcomeWord::Skipped), "TooLate");
        assert_eq!(ended(&world), late, "{}", told(&world));
    }
}

#[test]
fn a_database_that_has_to_be_healthy_for_an_hour_is_hurt_after_that() {
    let mut world = World::new(Fault::Kill, BackupWord::Never);
    let plan = &mut world.run.plan;
    (plan.stable_before, plan.preflight) = (seconds(3_600), seconds(3_720));
    // The probe has no result yet at the first observation.
    happen(&mut world, "probe unknown");
    let answers = Event {
        phase: PhaseWord::Preflight,
        after: seconds(1),
        what: "probe good".to_owned(),
    };
    drive(&mut world, &[answers], Crash::Never);
    let passed = (Some(OutcomeWord::Passed), "Recovered");
    assert_eq!(ended(&world), passed, "{}", told(&world));
}

#[test]
fn a_fault_that_nobody_has_watched_has_not_passed() {
    let away = [(PhaseWord::Active, 0, "clock 100s ahead")];
    for fault in Fault::ALL {
        let world = run(fault, BackupWord::Never, &away);
        let blind = (Some(OutcomeWord::Aborted), "Blind");
        assert_eq!(ended(&world), blind, "{fault:?}: {}", told(&world));
    }
}

#[test]
fn a_fault_lasts_no_longer_because_the_clock_was_set_back() {
    let back = [(PhaseWord::Active, 10, "clock 900s behind")];
    for fault in [Fault::Partition, Fault::Scale, Fault::Cordon] {
        let world = run(fault, BackupWord::Never, &back);
        let blind = (Some(OutcomeWord::Aborted), "Blind");
        assert_eq!(ended(&world), blind, "{fault:?}: {}", told(&world));
    }
}

#[test]
fn a_run_is_not_open_for_longer_because_the_clock_was_set_back() {
    let back = [(PhaseWord::Verifying, 20, "clock 90000s behind")];
    let world = run(Fault::Kill, BackupWord::Never, &back);
    let gap = (Some(OutcomeWord::Inconclusive), "ObservationGap");
    assert_eq!(ended(&world), gap, "{}", told(&world));
}

#[test]
fn a_fault_that_somebody_pauses_has_not_passed_and_is_ended_again_when_it_goes_on() {
    let paused = (PhaseWord::Active, 10, "object paused");
    let resumed = (PhaseWord::Verifying, 0, "object resumed");
    for events in [vec![paused], vec![paused, resumed]] {
        let world = run(Fault::Delay, BackupWord::Never, &events);
        let unconfirmed = (Some(OutcomeWord::Inconclusive), "InjectionUnconfirmed");
        assert_eq!(ended(&world), unconfirmed, "{}", told(&world));
        let recovery = world.run.status.recovery.as_ref().unwrap();
        let was_back = recovery.last_bad.is_some();
        assert_eq!(was_back, events.len() > 1, "{}", told(&world));
    }
}

#[test]
fn a_database_whose_data_is_not_safe_is_stopped_beside_everything_else() {
    let events = [
        (PhaseWord::Active, 10, "emergency stop"),
        (PhaseWord::Verifying, 0, "rows lost"),
    ];
    let world = run(Fault::Failure, BackupWord::Never, &events);
    let lost = (Some(OutcomeWord::Failed), "DataInconsistency");
    assert_eq!(ended(&world), lost, "{}", told(&world));
    assert!(is_told(&world, "Halt"), "{}", told(&world));
}

#[test]
fn whoever_takes_over_a_closed_run_stops_its_database_before_letting_it_go() {
    let lost = [(PhaseWord::Verifying, 0, "rows lost")];
    let mut world = run(Fault::Failure, BackupWord::Never, &lost);
    assert_eq!(world.run.status.phase, PhaseWord::Closed);
    // The previous leader stored the final status, but stopped before executing its effects.
    world.run.held = true;
    let step = advance(&world.run, &world.seen(), world.clock());
    let first = |wanted: fn(&Effect) -> bool| step.effects.iter().position(wanted);
    let halted = first(|it| matches!(it, Effect::Halt { .. }));
    let let_go = first(|it| matches!(it, Effect::LetGo));
    assert!(halted.is_some() && halted < let_go, "{:?}", step.effects);
}

#[test]
fn a_database_may_be_busy_for_a_moment_after_the_backup_of_the_run() {
    let events = [
        (PhaseWord::Reserving, 0, "operator busy"),
        (PhaseWord::Reserving, 5, "operator idle"),
    ];
    let world = run(Fault::Kill, BackupWord::Always, &events);
    let passed = (Some(OutcomeWord::Passed), "Recovered");
    assert_eq!(ended(&world), passed, "{}", told(&world));
    let world = run(Fault::Kill, BackupWord::Always, &events[..1]);
    let skipped = (Some(OutcomeWord::Skipped), "NotHealthy");
    assert_eq!(ended(&world), skipped, "{}", told(&world));
}

#[test]
fn people_are_told_of_a_chaos_object_that_does_not_go() {
    let away = [(PhaseWord::Closing, 0, "tool unavailable")];
    let mut world = run(Fault::Failure, BackupWord::Never, &away);
    assert_eq!(world.run.status.phase, PhaseWord::Closing);
    assert!(is_told(&world, "CleanupStuck"), "{}", told(&world));
    happen(&mut world, "tool healthy");
    drive(&mut world, &[], Crash::Never);
    assert_eq!(world.run.status.phase, PhaseWord::Closed);
}

#[test]
fn a_fault_is_ended_before_anybody_is_told_of_it() {
    let events = [
        (PhaseWord::Active, 10, "rows lost"),
        (PhaseWord::Active, 10, "tool unavailable"),
    ];
    let world = run(Fault::Failure, BackupWord::Never, &events);
    assert_eq!(world.run.status.phase, PhaseWord::Reverting);
    let step = advance(&world.run, &world.seen(), world.clock());
    let first = |wanted: fn(&Effect) -> bool| step.effects.iter().position(wanted);
    let ended = first(|it| matches!(it, Effect::Delete(_)));
    let told = first(|it| matches!(it, Effect::Halt { .. } | Effect::Tell { .. }));
    assert!(ended.is_some() && ended < told, "{:?}", step.effects);
}
