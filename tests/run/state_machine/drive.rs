//! Drives a run from start to end, with scheduled events and simulated controller crashes.

use std::time::Duration;

use firebreak::run::advance;
use firebreak::run::effect::Effect;
use firebreak::run::observed::{Closed, Refusal, Refused};
use firebreak::run::spec::status::{PhaseWord, ResultWord};

use crate::run::state_machine::world::{Tool, World, seconds};

/// An event that occurs a given time after the run enters a phase.
#[derive(Debug, Clone)]
pub(crate) struct Event {
    pub(crate) phase: PhaseWord,
    pub(crate) after: Duration,
    pub(crate) what: String,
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
const STILL: Duration = Duration::from_secs(40);

/// Upper bound on the number of steps of any run.
const STEPS: usize = 1_200;

/// Advances the run until it closes or reaches `MAX_STEPS`. Returns the number of steps.
pub(crate) fn drive(world: &mut World, events: &[Event], crash: Crash) -> usize {
    let mut left: Vec<Event> = events.to_vec();
    let mut late: Vec<(jiff::Timestamp, Effect)> = Vec::new();
    let mut entered = world.now;
    let mut phase = world.run.status.phase;
    for step in 0..STEPS {
        if world.run.status.phase != phase {
            (phase, entered) = (world.run.status.phase, world.now);
        }
        let due = |it: &Event| it.phase == phase && world.now >= entered + it.after;
        let (now, later): (Vec<Event>, Vec<Event>) = left.into_iter().partition(due);
        left = later;
        for event in now {
            happen(world, &event.what);
        }
        let (over, still): (Vec<_>, Vec<_>) = late.into_iter().partition(|it| it.0 <= world.now);
        late = still;
        for (_, effect) in over {
            world.carry_out(&effect);
        }
        let version = world.version;
        let now = world.clock();
        let next = advance(&world.run, &world.seen(), now);
        let Some(wake) = next.wake else {
            return step;
        };
        if !world.store(&next.status, version) {
            continue;
        }
        let doing: &[Effect] = match crash {
            Crash::Before(at) if at == step => &[],
            Crash::After(at, much) if at == step => &next.effects[..much.min(next.effects.len())],
            Crash::Stale(at) if at == step => {
                let when = world.now + STILL;
                late.extend(next.effects.iter().map(|it| (when, it.clone())));
                &[]
            }
            Crash::Never | Crash::Before(_) | Crash::After(..) | Crash::Stale(_) => &next.effects,
        };
        for effect in doing {
            world.carry_out(effect);
        }
        let wait = Duration::try_from(wake.duration_since(now)).unwrap_or_default();
        // A reconcile is never immediate, and failover after a crash takes extra time.
        let taken_over = matches!(crash, Crash::Before(at) | Crash::After(at, _) | Crash::Stale(at) if at == step);
        world.pass(
            wait.max(seconds(1))
                + if taken_over {
                    seconds(9)
                } else {
                    Duration::ZERO
                },
        );
    }
    STEPS
}

/// Applies an event, written as in `scenarios.md`.
pub(crate) fn happen(world: &mut World, what: &str) {
    let words: Vec<&str> = what.split_whitespace().collect();
    let known = to_the_database(world, &words)
        || to_the_run(world, &words)
        || to_those_it_needs(world, &words);
    assert!(known, "unknown event {what:?}");
}

/// Applies an event that affects the database. Returns whether it was recognized.
fn to_the_database(world: &mut World, words: &[&str]) -> bool {
    match words {
        ["operator", "busy"] => world.busy = true,
        ["operator", "idle"] => world.busy = false,
        ["database", "unhealthy"] => world.unhealthy = true,
        ["replicas", "lag"] => world.lag = Some(seconds(60)),
        ["another", "node", "fails"] => world.failing = true,
        ["another", "node", "recovers"] => world.failing = false,
        ["rows", "lost"] => world.lost = true,
        ["rows", "found"] => world.lost = false,
        ["change", "reverted", "externally"] => world.change_back(),
        ["spec", "changed"] => world.generation += 1,
        ["backup", "fails"] => world.breaks_backup = true,
        ["backup", "from", "yesterday"] => world.backup = Some(world.now - seconds(100_000)),
        ["backup", "from", "today"] => world.backup = Some(world.now - seconds(10_000)),
        ["backup", "from", "tomorrow"] => world.backup = Some(world.now + seconds(100_000)),
        ["primary", "unknown"] => world.untold = true,
        ["primary", "known"] => world.untold = false,
        ["members", "recover", "in", time] => world.returns = time_of(time),
        [name, "dies"] => world.replace(index(name)),
        [name, "is", "removed"] => world.away = Some(index(name)),
        [name, "becomes", "primary"] => {
            let leads = index(name);
            for (at, member) in world.members.iter_mut().enumerate() {
                member.primary = at == leads;
            }
        }
        [name, "also", "primary"] => world.members[index(name)].primary = true,
        [name, "demoted"] => world.members[index(name)].primary = false,
        _ => return false,
    }
    true
}

/// Applies an event that affects the run, its plan or its chaos object. Returns whether it was
/// recognized.
fn to_the_run(world: &mut World, words: &[&str]) -> bool {
    match words {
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
            world.run.status.phase = PhaseWord::Preflight;
            world.version += 1;
            world.phases.clear();
        }
        ["status", "phase", "advanced"] => {
            world.run.status.phase = PhaseWord::Verifying;
            world.version += 1;
        }
        ["lag", "check", "required"] => world.run.plan.lag_matters = true,
        ["object", "deleted"] => world.lose_object(),
        ["object", "removed"] => world.remove_object(),
        ["object", "finished"] => world.end_object(),
        ["object", "paused"] => world.pause_object(true),
        ["object", "resumed"] => world.pause_object(false),
        ["object", "fence", "removed"] => world.unmark_object(),
        ["name", "taken"] => world.take_name(),
        _ => return false,
    }
    true
}

/// Applies an event that affects a dependency of the run: the chaos tool, the API server, the
/// webhook, probes or clocks. Returns whether it was recognized.
fn to_those_it_needs(world: &mut World, words: &[&str]) -> bool {
    match words {
        ["tool", how] => world.tool = tool(how),
        ["tool", "injects", "again"] => world.again = true,
        ["emergency", "stop"] => world.stopped = true,
        ["emergency", "stop", "released"] => world.stopped = false,
        ["blackout"] => close(world, false),
        ["halting", "blackout"] => close(world, true),
        ["API", "server", "unavailable"] => world.blind = true,
        ["API", "server", "available"] => world.blind = false,
        ["object", "unreadable"] => world.hidden = true,
        ["object", "readable"] => world.hidden = false,
        ["probe", "bad"] => world.probe = ResultWord::Bad,
        ["probe", "good"] => world.probe = ResultWord::Good,
        ["probe", "waiting"] => world.probe = ResultWord::Waiting,
        ["probe", "unknown"] => world.probe = ResultWord::Unknown,
        ["reservation", "conflict"] => world.refuses = true,
        ["guard", "denies"] => refuse(world, "Denied", "too many pods"),
        ["guard", "unavailable"] => refuse(world, "GuardUnavailable", "no response"),
        ["guard", "available"] => world.refused = None,
        ["ledgers", "unavailable"] => world.silent = true,
        ["ledgers", "available"] => world.silent = false,
        ["API", "writes", "rejected"] => world.makes_nothing = true,
        ["policies", "changed"] => world.forbidden = true,
        ["rejected", reason] => refuse(world, reason, "simulated"),
        ["check", name, result] => {
            let result = serde_json::from_value((*result).into()).unwrap();
            world.check = ((*name).to_owned(), result);
        }
        ["clock", time, way] => {
            let by = i64::try_from(time_of(time).as_secs()).unwrap();
            world.ahead = if *way == "ahead" { by } else { -by };
        }
        _ => return false,
    }
    true
}

fn tool(how: &str) -> Tool {
    match how {
        "healthy" => Tool::Good,
        "unavailable" => Tool::Away,
        "misreports" => Tool::Lies,
        "ignores-stop" => Tool::Deaf,
        "fails" => Tool::Fails,
        _ => panic!("unknown tool behaviour {how:?}"),
    }
}

fn time_of(text: &str) -> Duration {
    seconds(text.trim_end_matches('s').parse().unwrap())
}

fn refuse(world: &mut World, reason: &str, message: &str) {
    let mut all = Refusal::ALL.into_iter();
    world.refused = Some(Refused {
        reason: all.find(|it| it.name() == reason).unwrap(),
        message: message.to_owned(),
    });
}

fn close(world: &mut World, halts: bool) {
    world.closed = Some(Closed {
        why: "month end".to_owned(),
        halts,
    });
}

fn index(name: &str) -> usize {
    name.trim_start_matches("pg-").parse().unwrap()
}
