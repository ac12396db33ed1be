//! Drives a run from start to end, with scheduled events and simulated controller crashes.

use std::time::Duration;

use firebreak::api::experiment::status::{CheckOutcome, RunPhase};
use firebreak::run::advance;
use firebreak::run::effect::RunEffect;
use firebreak::run::evidence::Confirmation;
use firebreak::run::observed::{TargetingError, TargetingErrorReason, WindowClosure};
use firebreak::run::replication::{MemberProblem, ReplicationHealth};

use crate::run::state_machine::world::{ToolBehavior, World, seconds};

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
pub(crate) fn drive(world: &mut World, events: &[Event], crash: Crash) -> usize {
    let mut pending: Vec<Event> = events.to_vec();
    let mut delayed: Vec<(jiff::Timestamp, RunEffect)> = Vec::new();
    let mut entered = world.now;
    let mut phase = world.run.status.phase;
    for step in 0..MAX_STEPS {
        if world.run.status.phase != phase {
            (phase, entered) = (world.run.status.phase, world.now);
        }
        let due = |it: &Event| it.phase == phase && world.now >= entered + it.after;
        let (now, later): (Vec<Event>, Vec<Event>) = pending.into_iter().partition(due);
        pending = later;
        for event in now {
            apply_event(world, &event.action);
        }
        let (due_effects, not_due): (Vec<_>, Vec<_>) =
            delayed.into_iter().partition(|it| it.0 <= world.now);
        delayed = not_due;
        for (_, effect) in due_effects {
            world.execute(&effect);
        }
        let version = world.version;
        let now = world.clock();
        let next = advance(&world.run, &world.observe(), now);
        let Some(wake) = next.wake else {
            return step;
        };
        if !world.store(&next.status, version) {
            continue;
        }
        let effects: &[RunEffect] = match crash {
            Crash::Before(at) if at == step => &[],
            Crash::After(at, count) if at == step => &next.effects[..count.min(next.effects.len())],
            Crash::Stale(at) if at == step => {
                let when = world.now + STALL_DURATION;
                delayed.extend(next.effects.iter().map(|it| (when, it.clone())));
                &[]
            }
            Crash::Never | Crash::Before(_) | Crash::After(..) | Crash::Stale(_) => &next.effects,
        };
        for effect in effects {
            world.execute(effect);
        }
        let wait = Duration::try_from(wake.duration_since(now)).unwrap_or_default();
        // A reconcile is never immediate, and failover after a crash takes extra time.
        let taken_over = matches!(crash, Crash::Before(at) | Crash::After(at, _) | Crash::Stale(at) if at == step);
        world.advance_time(
            wait.max(seconds(1)) + if taken_over { seconds(9) } else { Duration::ZERO },
        );
    }
    MAX_STEPS
}

/// Applies an event, written as in `scenarios.md`.
pub(crate) fn apply_event(world: &mut World, action: &str) {
    let tokens: Vec<&str> = action.split_whitespace().collect();
    let recognized = apply_database_event(world, &tokens)
        || apply_replication_event(world, &tokens)
        || apply_run_event(world, &tokens)
        || apply_dependency_event(world, &tokens);
    assert!(recognized, "unknown event {action:?}");
}

/// Applies an event that shows only through SQL. Returns whether it was recognized.
fn apply_replication_event(world: &mut World, tokens: &[&str]) -> bool {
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
    world.replication = Some(health);
    true
}

/// Applies an event that affects the database. Returns whether it was recognized.
fn apply_database_event(world: &mut World, tokens: &[&str]) -> bool {
    match tokens {
        ["operator", "busy"] => world.busy = true,
        ["operator", "idle"] => world.busy = false,
        ["database", "unhealthy"] => world.unhealthy = true,
        ["replicas", "lag"] => world.lag = Some(seconds(60)),
        ["another", "node", "fails"] => world.other_node_failing = true,
        ["another", "node", "recovers"] => world.other_node_failing = false,
        ["rows", "lost"] => world.rows_lost = true,
        ["rows", "found"] => world.rows_lost = false,
        ["change", "reverted", "externally"] => world.revert_change(),
        ["spec", "changed"] => world.generation += 1,
        ["backup", "fails"] => world.backup_fails = true,
        ["backup", "from", "yesterday"] => world.backup = Some(world.now - seconds(100_000)),
        ["backup", "from", "today"] => world.backup = Some(world.now - seconds(10_000)),
        ["backup", "from", "tomorrow"] => world.backup = Some(world.now + seconds(100_000)),
        ["primary", "unknown"] => world.primary_unknown = true,
        ["primary", "known"] => world.primary_unknown = false,
        ["members", "recover", "in", time] => world.recovery_time = parse_seconds(time),
        [name, "dies"] => world.replace(member_index(name)),
        [name, "is", "removed"] => world.removed_member = Some(member_index(name)),
        [name, "becomes", "primary"] => {
            let primary = member_index(name);
            for (at, member) in world.members.iter_mut().enumerate() {
                member.primary = at == primary;
            }
        }
        [name, "also", "primary"] => world.members[member_index(name)].primary = true,
        [name, "demoted"] => world.members[member_index(name)].primary = false,
        _ => return false,
    }
    true
}

/// Applies an event that affects the run, its plan or its chaos object. Returns whether it was
/// recognized.
fn apply_run_event(world: &mut World, tokens: &[&str]) -> bool {
    match tokens {
        ["abort"] => world.run.spec.abort = true,
        ["delete"] => world.run.deleting = true,
        ["unapproved"] => world.run.unapproved = true,
        ["dry", "run"] => world.run.spec.dry_run = true,
        ["experiment", "unreadable"] => {
            world.run.unreadable = Some("spec.new: unknown field `new`".to_owned());
        }
        ["starting", "deadline", "missed"] => world.now += seconds(301),
        ["backups", "at", "most", "a", "day", "old"] => {
            world.run.plan.max_age = Some(seconds(86_400));
        }
        ["status", "edited"] => {
            world.run.status.pinned = None;
            world.run.status.since = None;
            world.version += 1;
        }
        ["status", "phase", "rewound"] => {
            world.run.status.phase = RunPhase::Preflight;
            world.version += 1;
            world.phases.clear();
        }
        ["status", "phase", "advanced"] => {
            world.run.status.phase = RunPhase::Verifying;
            world.version += 1;
        }
        ["lag", "check", "required"] => world.run.plan.lag_matters = true,
        ["object", "deleted"] => world.delete_object(),
        ["object", "removed"] => world.remove_object(),
        ["object", "finished"] => world.end_object(),
        ["object", "paused"] => world.pause_object(true),
        ["object", "resumed"] => world.pause_object(false),
        ["object", "fence", "removed"] => world.clear_fence(),
        ["name", "taken"] => world.take_name(),
        _ => return false,
    }
    true
}

/// Applies an event that affects a dependency of the run: the chaos tool, the API server, the
/// webhook, probes or clocks. Returns whether it was recognized.
fn apply_dependency_event(world: &mut World, tokens: &[&str]) -> bool {
    match tokens {
        ["tool", behavior] => world.tool = parse_tool_behavior(behavior),
        ["tool", "injects", "again"] => world.tool_restarted = true,
        ["tool", "verdict", verdict] => world.verdict = Some(format!("verdict {verdict}")),
        ["effect", state] => world.confirmation = Some(parse_confirmation(state)),
        ["emergency", "stop"] => world.stopped = true,
        ["emergency", "stop", "released"] => world.stopped = false,
        ["blackout"] => start_blackout(world, false),
        ["halting", "blackout"] => start_blackout(world, true),
        ["API", "server", "unavailable"] => world.api_unreachable = true,
        ["API", "server", "available"] => world.api_unreachable = false,
        ["object", "unreadable"] => world.object_unreadable = true,
        ["object", "readable"] => world.object_unreadable = false,
        ["probe", "bad"] => world.probe = CheckOutcome::Bad,
        ["probe", "good"] => world.probe = CheckOutcome::Good,
        ["probe", "waiting"] => world.probe = CheckOutcome::Waiting,
        ["probe", "unknown"] => world.probe = CheckOutcome::Unknown,
        ["reservation", "conflict"] => world.denies_reservation = true,
        ["guard", "denies"] => set_refusal(world, "Denied", "too many pods"),
        ["guard", "unavailable"] => set_refusal(world, "GuardUnavailable", "no response"),
        ["guard", "available"] => world.refusal = None,
        ["ledgers", "unavailable"] => world.ledgers_unresponsive = true,
        ["ledgers", "available"] => world.ledgers_unresponsive = false,
        ["API", "writes", "rejected"] => world.rejects_writes = true,
        ["policies", "changed"] => world.forbidden = true,
        ["rejected", reason] => set_refusal(world, reason, "simulated"),
        ["check", name, result] => {
            let result = serde_json::from_value((*result).into()).unwrap();
            world.check = ((*name).to_owned(), result);
        }
        ["clock", time, direction] => {
            let offset = i64::try_from(parse_seconds(time).as_secs()).unwrap();
            world.clock_skew = if *direction == "ahead" { offset } else { -offset };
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

fn set_refusal(world: &mut World, reason: &str, message: &str) {
    let mut all = TargetingErrorReason::ALL.into_iter();
    world.refusal = Some(TargetingError {
        reason: all.find(|it| it.name() == reason).unwrap(),
        message: message.to_owned(),
    });
}

fn start_blackout(world: &mut World, halts: bool) {
    world.closed = Some(WindowClosure { why: "month end".to_owned(), halts });
}

fn member_index(name: &str) -> usize {
    name.trim_start_matches("pg-").parse().unwrap()
}
