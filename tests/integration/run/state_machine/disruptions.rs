//! Outcomes of runs whose controller is delayed or obstructed.

use firebreak::api::experiment::sanctioned::PreRunBackup;
use firebreak::api::experiment::status::{RunOutcome, RunPhase};
use firebreak::run::advance;
use firebreak::run::effect::RunEffect;

use super::drive::{Crash, Event, apply_event, drive};
use super::simulation::{Fault, Simulation, seconds};
use super::{assert_invariants, render_status};

/// Drives a run with these events, each given as phase, delay in seconds and action.
fn run(fault: Fault, backup: PreRunBackup, events: &[(RunPhase, u64, &str)]) -> Simulation {
    let mut simulation = Simulation::new(fault, backup);
    let event = |&(phase, delay, action): &(RunPhase, u64, &str)| Event {
        phase,
        after: seconds(delay),
        action: action.to_owned(),
    };
    let events: Vec<Event> = events.iter().map(event).collect();
    drive(&mut simulation, &events, Crash::Never);
    assert_invariants(&simulation, &format!("{fault:?} {events:?}"));
    simulation
}

fn outcome_and_reason(simulation: &Simulation) -> (Option<RunOutcome>, &str) {
    let status = &simulation.run.status;
    (status.outcome, status.reason.as_deref().unwrap_or_default())
}

fn was_notified(simulation: &Simulation, reason: &str) -> bool {
    simulation.notifications.iter().any(|it| it == reason)
}

#[test]
fn run_is_skipped_when_controller_resumes_hours_later() {
    let rows = [
        (RunPhase::Preflight, 40, PreRunBackup::Never),
        (RunPhase::BackingUp, 60, PreRunBackup::Always),
    ];
    for (phase, after, backup) in rows {
        let simulation = run(Fault::Kill, backup, &[(phase, after, "clock 7200s ahead")]);
        let late = (Some(RunOutcome::Skipped), "TooLate");
        assert_eq!(outcome_and_reason(&simulation), late, "{}", render_status(&simulation));
    }
}

#[test]
fn run_passes_after_hour_long_preflight() {
    let mut simulation = Simulation::new(Fault::Kill, PreRunBackup::Never);
    let plan = &mut simulation.run.plan;
    (plan.stable_before, plan.preflight) = (seconds(3_600), seconds(3_720));
    // The probe has no result yet at the first observation.
    apply_event(&mut simulation, "probe unknown");
    let first_result =
        Event { phase: RunPhase::Preflight, after: seconds(1), action: "probe good".to_owned() };
    drive(&mut simulation, &[first_result], Crash::Never);
    let passed = (Some(RunOutcome::Passed), "Recovered");
    assert_eq!(outcome_and_reason(&simulation), passed, "{}", render_status(&simulation));
}

#[test]
fn unobserved_fault_aborts_run() {
    let events = [(RunPhase::Active, 0, "clock 100s ahead")];
    for fault in Fault::ALL {
        let simulation = run(fault, PreRunBackup::Never, &events);
        let aborted = (Some(RunOutcome::Aborted), "Blind");
        assert_eq!(
            outcome_and_reason(&simulation),
            aborted,
            "{fault:?}: {}",
            render_status(&simulation)
        );
    }
}

#[test]
fn clock_set_back_does_not_extend_fault() {
    let back = [(RunPhase::Active, 10, "clock 900s behind")];
    for fault in [Fault::Partition, Fault::Scale, Fault::Cordon] {
        let simulation = run(fault, PreRunBackup::Never, &back);
        let aborted = (Some(RunOutcome::Aborted), "Blind");
        assert_eq!(
            outcome_and_reason(&simulation),
            aborted,
            "{fault:?}: {}",
            render_status(&simulation)
        );
    }
}

#[test]
fn clock_set_back_does_not_extend_verification() {
    let back = [(RunPhase::Verifying, 20, "clock 90000s behind")];
    let simulation = run(Fault::Kill, PreRunBackup::Never, &back);
    let gap = (Some(RunOutcome::Inconclusive), "ObservationGap");
    assert_eq!(outcome_and_reason(&simulation), gap, "{}", render_status(&simulation));
}

#[test]
fn paused_fault_is_inconclusive_and_reverted_again_if_resumed() {
    let paused = (RunPhase::Active, 10, "object paused");
    let resumed = (RunPhase::Verifying, 0, "object resumed");
    for events in [vec![paused], vec![paused, resumed]] {
        let simulation = run(Fault::Delay, PreRunBackup::Never, &events);
        let unconfirmed = (Some(RunOutcome::Inconclusive), "InjectionUnconfirmed");
        assert_eq!(outcome_and_reason(&simulation), unconfirmed, "{}", render_status(&simulation));
        let recovery = simulation.run.status.recovery.as_ref().unwrap();
        let was_back = recovery.last_bad.is_some();
        assert_eq!(was_back, events.len() > 1, "{}", render_status(&simulation));
    }
}

#[test]
fn data_loss_halts_database_even_during_emergency_stop() {
    let events = [(RunPhase::Active, 10, "emergency stop"), (RunPhase::Verifying, 0, "rows lost")];
    let simulation = run(Fault::Failure, PreRunBackup::Never, &events);
    let lost = (Some(RunOutcome::Failed), "DataInconsistency");
    assert_eq!(outcome_and_reason(&simulation), lost, "{}", render_status(&simulation));
    assert!(was_notified(&simulation, "Halt"), "{}", render_status(&simulation));
}

#[test]
fn new_leader_halts_database_before_removing_finalizer() {
    let lost = [(RunPhase::Verifying, 0, "rows lost")];
    let mut simulation = run(Fault::Failure, PreRunBackup::Never, &lost);
    assert_eq!(simulation.run.status.phase, RunPhase::Closed);
    // The previous leader stored the final status, but stopped before executing its effects.
    simulation.run.held = true;
    let step = advance(&simulation.run, &simulation.observe(), simulation.clock());
    let first = |wanted: fn(&RunEffect) -> bool| step.effects.iter().position(wanted);
    let halted = first(|it| matches!(it, RunEffect::Halt { .. }));
    let finalizer_removed = first(|it| matches!(it, RunEffect::LetGo));
    assert!(halted.is_some() && halted < finalizer_removed, "{:?}", step.effects);
}

#[test]
fn database_may_be_briefly_busy_after_backup() {
    let events =
        [(RunPhase::Reserving, 0, "operator busy"), (RunPhase::Reserving, 5, "operator idle")];
    let simulation = run(Fault::Kill, PreRunBackup::Always, &events);
    let passed = (Some(RunOutcome::Passed), "Recovered");
    assert_eq!(outcome_and_reason(&simulation), passed, "{}", render_status(&simulation));
    let simulation = run(Fault::Kill, PreRunBackup::Always, &events[..1]);
    let skipped = (Some(RunOutcome::Skipped), "NotHealthy");
    assert_eq!(outcome_and_reason(&simulation), skipped, "{}", render_status(&simulation));
}

#[test]
fn stuck_chaos_object_emits_event() {
    let events = [(RunPhase::Closing, 0, "tool unavailable")];
    let mut simulation = run(Fault::Failure, PreRunBackup::Never, &events);
    assert_eq!(simulation.run.status.phase, RunPhase::Closing);
    assert!(was_notified(&simulation, "CleanupStuck"), "{}", render_status(&simulation));
    apply_event(&mut simulation, "tool healthy");
    drive(&mut simulation, &[], Crash::Never);
    assert_eq!(simulation.run.status.phase, RunPhase::Closed);
}

#[test]
fn fault_is_reverted_before_notifications() {
    let events = [(RunPhase::Active, 10, "rows lost"), (RunPhase::Active, 10, "tool unavailable")];
    let simulation = run(Fault::Failure, PreRunBackup::Never, &events);
    assert_eq!(simulation.run.status.phase, RunPhase::Reverting);
    let step = advance(&simulation.run, &simulation.observe(), simulation.clock());
    let first = |wanted: fn(&RunEffect) -> bool| step.effects.iter().position(wanted);
    let ended = first(|it| matches!(it, RunEffect::Delete(_)));
    let notified = first(|it| matches!(it, RunEffect::Halt { .. } | RunEffect::Tell { .. }));
    assert!(ended.is_some() && ended < notified, "{:?}", step.effects);
}
