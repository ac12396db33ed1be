//! Drives a run from start to end, with scheduled events and simulated controller crashes.

use std::time::Duration;

use firebreak::api::experiment::status::{CheckOutcome, RunPhase};
use firebreak::run::advance;
use firebreak::run::effect::RunEffect;
use firebreak::run::evidence::Confirmation;
use firebreak::run::observed::{TargetingError, TargetingErrorReason, WindowClosure};
use firebreak::run::replication::{MemberProblem, ReplicationHealth};

use crate::run::state_machine::simulation::{Simulation, ToolBehavior, seconds};

/// An event that occurs a given time after the run enters a phase.
#[derive(Debug, Clone)]
pub(crate) struct Event {
    pub(crate) phase: RunPhase,
    pub(crate) after: Duration,
    pub(crate) action: String,
}

/// Failure of the controller that executes the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Crash {
    /// No failure.
    Never,
    /// Crashes at this step, after storing the status and before executing any effect.
    Before(usize),
    /// Crashes at this step, after executing the given number of effects.
    After(usize, usize),
    /// Stalls at this step while another leader continues, then executes its stale effects.
    Stale(usize),
}

/// Duration of the stall in `Crash::Stale`.
const STALL_DURATION: Duration = Duration::from_secs(40);

/// Upper bound on the number of steps of any run.
const MAX_STEPS: usize = 1_200;

/// Advances the run until it closes or reaches `MAX_STEPS`. Returns the number of steps.
pub(crate) fn drive(simulation: &mut Simulation, events: &[Event], crash: Crash) -> usize {
    let mut pending: Vec<Event> = events.to_vec();
    let mut delayed: Vec<(jiff::Timestamp, RunEffect)> = Vec::new();
    let mut entered = simulation.now;
    let mut phase = simulation.run.status.phase;
    for step in 0..MAX_STEPS {
        if simulation.run.status.phase != phase {
            (phase, entered) = (simulation.run.status.phase, simulation.now);
        }
        let due = |it: &Event| it.phase == phase && simulation.now >= entered + it.after;
        let (now, later): (Vec<Event>, Vec<Event>) = pending.into_iter().partition(due);
        pending = later;
        for event in now {
            apply_event(simulation, &event.action);
        }
        let (due_effects, not_due): (Vec<_>, Vec<_>) =
            delayed.into_iter().partition(|it| it.0 <= simulation.now);
        delayed = not_due;
        for (_, effect) in due_effects {
            simulation.execute(&effect);
        }
        let version = simulation.version;
        let now = simulation.clock();
        let next = advance(&simulation.run, &simulation.observe(), now);
        let Some(wake) = next.wake else {
            return step;
        };
        if !simulation.store(&next.status, version) {
            continue;
        }
        let effects: &[RunEffect] = match crash {
            Crash::Before(at) if at == step => &[],
            Crash::After(at, count) if at == step => &next.effects[..count.min(next.effects.len())],
            Crash::Stale(at) if at == step => {
                let when = simulation.now + STALL_DURATION;
                delayed.extend(next.effects.iter().map(|it| (when, it.clone())));
                &[]
            }
            Crash::Never | Crash::Before(_) | Crash::After(..) | Crash::Stale(_) => &next.effects,
        };
        for effect in effects {
            simulation.execute(effect);
        }
        let wait = Duration::try_from(wake.duration_since(now)).unwrap_or_default();
        // A reconcile is never immediate, and failover after a crash takes extra time.
        let taken_over = matches!(crash, Crash::Before(at) | Crash::After(at, _) | Crash::Stale(at) if at == step);
        simulation.advance_time(
            wait.max(seconds(1)) + if taken_over { seconds(9) } else { Duration::ZERO },
        );
    }
    MAX_STEPS
}

/// Applies an event, written as in `scenarios.md`.
pub(crate) fn apply_event(simulation: &mut Simulation, action: &str) {
    let tokens: Vec<&str> = action.split_whitespace().collect();
    let recognized = apply_database_event(simulation, &tokens)
        || apply_replication_event(simulation, &tokens)
        || apply_run_event(simulation, &tokens)
        || apply_dependency_event(simulation, &tokens);
    assert!(recognized, "unknown event {action:?}");
}

/// Applies an event that shows only through SQL. Returns whether it was recognized.
fn apply_replication_event(simulation: &mut Simulation, tokens: &[&str]) -> bool {
    let problem = |name: &str, detail: &str| {
        let member = name.to_owned();
        let detail = detail.to_owned();
        vec![MemberProblem { member, detail }]
    };
    let mut health =
        ReplicationHealth { writers: vec!["pg-0".to_owned()], ..ReplicationHealth::default() };
    match tokens {
        [name, "stops", "replicating"] => health.broken = problem(name, "it has no WAL receiver"),
        [name, "stops", "responding"] => health.unsettled = problem(name, "it no longer responds"),
        _ => return false,
    }
    simulation.replication = Some(health);
    true
}

/// Applies an event that affects the database. Returns whether it was recognized.
fn apply_database_event(simulation: &mut Simulation, tokens: &[&str]) -> bool {
    match tokens {
        ["operator", "busy"] => simulation.busy = true,
        ["operator", "idle"] => simulation.busy = false,
        ["database", "unhealthy"] => simulation.unhealthy = true,
        ["replicas", "lag"] => simulation.lag = Some(seconds(60)),
        ["another", "node", "fails"] => simulation.other_node_failing = true,
        ["another", "node", "recovers"] => simulation.other_node_failing = false,
        ["rows", "lost"] => simulation.rows_lost = true,
        ["rows", "found"] => simulation.rows_lost = false,
        ["change", "reverted", "externally"] => simulation.revert_change(),
        ["spec", "changed"] => simulation.generation += 1,
        ["backup", "fails"] => simulation.backup_fails = true,
        ["backup", "from", "yesterday"] => {
            simulation.backup = Some(simulation.now - seconds(100_000));
        }
        ["backup", "from", "today"] => simulation.backup = Some(simulation.now - seconds(10_000)),
        ["backup", "from", "tomorrow"] => {
            simulation.backup = Some(simulation.now + seconds(100_000));
        }
        ["primary", "unknown"] => simulation.primary_unknown = true,
        ["primary", "known"] => simulation.primary_unknown = false,
        ["members", "recover", "in", time] => simulation.recovery_time = parse_seconds(time),
        [name, "dies"] => simulation.replace(member_index(name)),
        [name, "is", "removed"] => simulation.removed_member = Some(member_index(name)),
        [name, "becomes", "primary"] => {
            let primary = member_index(name);
            for (at, member) in simulation.members.iter_mut().enumerate() {
                member.primary = at == primary;
            }
        }
        [name, "also", "primary"] => simulation.members[member_index(name)].primary = true,
        [name, "demoted"] => simulation.members[member_index(name)].primary = false,
        _ => return false,
    }
    true
}

/// Applies an event that affects the run, its plan or its chaos object. Returns whether it was
/// recognized.
fn apply_run_event(simulation: &mut Simulation, tokens: &[&str]) -> bool {
    match tokens {
        ["abort"] => simulation.run.spec.abort = true,
        ["delete"] => simulation.run.deleting = true,
        ["unapproved"] => simulation.run.unapproved = true,
        ["dry", "run"] => simulation.run.spec.dry_run = true,
        ["experiment", "unreadable"] => {
            simulation.run.unreadable = Some("spec.new: unknown field `new`".to_owned());
        }
        ["starting", "deadline", "missed"] => simulation.now += seconds(301),
        ["backups", "at", "most", "a", "day", "old"] => {
            simulation.run.plan.max_age = Some(seconds(86_400));
        }
        ["status", "edited"] => {
            simulation.run.status.pinned = None;
            simulation.run.status.since = None;
            simulation.version += 1;
        }
        ["status", "phase", "rewound"] => {
            simulation.run.status.phase = RunPhase::Preflight;
            simulation.version += 1;
            simulation.phases.clear();
        }
        ["status", "phase", "advanced"] => {
            simulation.run.status.phase = RunPhase::Verifying;
            simulation.version += 1;
        }
        ["lag", "check", "required"] => simulation.run.plan.lag_matters = true,
        ["object", "deleted"] => simulation.delete_object(),
        ["object", "removed"] => simulation.remove_object(),
        ["object", "finished"] => simulation.end_object(),
        ["object", "paused"] => simulation.pause_object(true),
        ["object", "resumed"] => simulation.pause_object(false),
        ["object", "fence", "removed"] => simulation.clear_fence(),
        ["name", "taken"] => simulation.take_name(),
        _ => return false,
    }
    true
}

/// Applies an event that affects a dependency of the run: the chaos tool, the API server, the
/// webhook, probes or clocks. Returns whether it was recognized.
fn apply_dependency_event(simulation: &mut Simulation, tokens: &[&str]) -> bool {
    match tokens {
        ["tool", behavior] => simulation.tool = parse_tool_behavior(behavior),
        ["tool", "injects", "again"] => simulation.tool_restarted = true,
        ["tool", "verdict", verdict] => simulation.verdict = Some(format!("verdict {verdict}")),
        ["effect", state] => simulation.confirmation = Some(parse_confirmation(state)),
        ["emergency", "stop"] => simulation.stopped = true,
        ["emergency", "stop", "released"] => simulation.stopped = false,
        ["blackout"] => start_blackout(simulation, false),
        ["halting", "blackout"] => start_blackout(simulation, true),
        ["API", "server", "unavailable"] => simulation.api_unreachable = true,
        ["API", "server", "available"] => simulation.api_unreachable = false,
        ["object", "unreadable"] => simulation.object_unreadable = true,
        ["object", "readable"] => simulation.object_unreadable = false,
        ["probe", "bad"] => simulation.probe = CheckOutcome::Bad,
        ["probe", "good"] => simulation.probe = CheckOutcome::Good,
        ["probe", "waiting"] => simulation.probe = CheckOutcome::Waiting,
        ["probe", "unknown"] => simulation.probe = CheckOutcome::Unknown,
        ["reservation", "conflict"] => simulation.denies_reservation = true,
        ["guard", "denies"] => set_refusal(simulation, "Denied", "too many pods"),
        ["guard", "unavailable"] => set_refusal(simulation, "GuardUnavailable", "no response"),
        ["guard", "available"] => simulation.refusal = None,
        ["ledgers", "unavailable"] => simulation.ledgers_unresponsive = true,
        ["ledgers", "available"] => simulation.ledgers_unresponsive = false,
        ["API", "writes", "rejected"] => simulation.rejects_writes = true,
        ["policies", "changed"] => simulation.forbidden = true,
        ["rejected", reason] => set_refusal(simulation, reason, "simulated"),
        ["check", name, result] => {
            let result = serde_json::from_value((*result).into()).unwrap();
            simulation.check = ((*name).to_owned(), result);
        }
        ["clock", time, direction] => {
            let offset = i64::try_from(parse_seconds(time).as_secs()).unwrap();
            simulation.clock_skew = if *direction == "ahead" { offset } else { -offset };
        }
        _ => return false,
    }
    true
}

fn parse_tool_behavior(behavior: &str) -> ToolBehavior {
    match behavior {
        "healthy" => ToolBehavior::Good,
        "unavailable" => ToolBehavior::Away,
        "misreports" => ToolBehavior::Lies,
        "without-daemon" => ToolBehavior::NoDaemon,
        "ignores-stop" => ToolBehavior::Deaf,
        "fails" => ToolBehavior::Fails,
        _ => panic!("unknown tool behaviour {behavior:?}"),
    }
}

fn parse_confirmation(state: &str) -> Confirmation {
    match state {
        "confirmed" => Confirmation::Confirmed("connections fail".to_owned()),
        "pending" => Confirmation::Pending("not scheduled".to_owned()),
        "refuted" => Confirmation::Refuted("connections still work".to_owned()),
        "unobservable" => Confirmation::Unobservable("no port to test".to_owned()),
        other => panic!("unknown state of the effect: {other}"),
    }
}

fn parse_seconds(text: &str) -> Duration {
    seconds(text.trim_end_matches('s').parse().unwrap())
}

fn set_refusal(simulation: &mut Simulation, reason: &str, message: &str) {
    let mut all = TargetingErrorReason::ALL.into_iter();
    simulation.refusal = Some(TargetingError {
        reason: all.find(|it| it.name() == reason).unwrap(),
        message: message.to_owned(),
    });
}

fn start_blackout(simulation: &mut Simulation, halts: bool) {
    simulation.closed = Some(WindowClosure { why: "month end".to_owned(), halts });
}

fn member_index(name: &str) -> usize {
    name.trim_start_matches("pg-").parse().unwrap()
}
