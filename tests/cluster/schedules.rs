//! Soak test: experiments run every minute for a configurable time while the leader is killed
//! repeatedly. The final report accounts for every tick. A double injection or a leftover fails the
//! test.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::nodes::stateful_set;
use crate::harness::{Bed, until, within};
use crate::support::guarded::{PLACE, PODS};
use crate::support::run_history::Story;
use crate::support::runs::{RUN_UID, Runs, text};
use crate::support::tools::Mood;
use crate::tool_failures::{Template, engine, failure, kill, spec};

/// Number of replicas.
const GUARDS: usize = 3;
/// Interval for polling the results of ticks.
const LOOK: Duration = Duration::from_secs(1);
/// Timeout for the runs that are still open at the end.
const REST: Duration = Duration::from_mins(5);

/// Each experiment's name, and its template with the behaviour of its chaos tool. `None` means a
/// native pod deletion.
const EXPERIMENTS: [(&str, Option<(Template, Mood)>); 6] = [
    ("deletes", None),
    ("deletes-too", None),
    ("fails", Some((failure, Mood::Prompt))),
    ("fails-late", Some((failure, Mood::Late))),
    ("kills", Some((kill, Mood::Prompt))),
    ("engine", Some((engine, Mood::Prompt))),
];

/// Reads a number from an environment variable, or returns `default` if it is unset.
pub(crate) fn number(name: &str, default: u64) -> u64 {
    let set = env::var(name).ok();
    set.map_or(default, |it| {
        it.parse()
            .unwrap_or_else(|_| panic!("{name} must be a number"))
    })
}

/// Set of ticks, each identified by experiment and minute.
type Ticks = BTreeSet<(String, i64)>;

/// Observations collected during the test.
#[derive(Default)]
struct Seen {
    /// Ticks that started no run, by reason.
    skipped: BTreeMap<String, Ticks>,
    /// Time without a leader after each kill.
    leaderless: Vec<Duration>,
}

pub(crate) fn run(bed: &Bed) {
    let minutes = number("FIREBREAK_MINUTES", 60);
    let seed = number("FIREBREAK_SEED", fastrand::u64(..));
    println!("FIREBREAK_MINUTES={minutes} FIREBREAK_SEED={seed}");
    let mut runs = Runs::start(bed, GUARDS, None);
    for (name, template) in EXPERIMENTS {
        schedule(&runs, name, template);
    }
    let mut seen = kill_leaders(&mut runs, Duration::from_secs(minutes * 60), seed);
    for (name, _) in EXPERIMENTS {
        suspend(&runs, name);
    }
    let stories = all_over(&runs, &mut seen);
    let wrong = told(&runs, &mut seen, &stories);
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn schedule(runs: &Runs<'_>, name: &str, template: Option<(Template, Mood)>) {
    let delete = json!({"native": {"podDelete": {"count": 1}}});
    let mut said = template.map_or(delete, |(template, mood)| spec(template, name, mood));
    let besides = json!({
        "workload": {"kind": "StatefulSet", "name": name},
        "schedules": [{"schedule": "* * * * *"}],
        "minimumInterval": "30s",
        "startingDeadline": "50s",
        "stopAfterFailures": 0,
    });
    said.as_object_mut().expect("the spec is an object").extend(
        besides
            .as_object()
            .expect("the extra fields are an object")
            .clone(),
    );
    let set = runs
        .bed()
        .create(&stateful_set(PLACE, name, PODS), "statefulsets");
    set.unwrap_or_else(|why| panic!("{name}: {why}"));
    runs.experiment((PLACE, name), &said);
}

fn experiment(name: &str) -> String {
    format!("firebreak.dev/v1alpha1/namespaces/{PLACE}/sanctionedexperiments/{name}")
}

fn suspend(runs: &Runs<'_>, name: &str) {
    let path = format!("/apis/{}", experiment(name));
    let suspended = json!({"spec": {"suspend": true}});
    // Retry, because the replica that serves the webhook may just have been killed.
    until("the experiment is suspended", || {
        runs.bed().request(("PATCH", &path), Some(&suspended))
    });
}

/// Kills each leader 20 to 40 seconds after its election, until `duration` has elapsed.
fn kill_leaders(runs: &mut Runs<'_>, lasts: Duration, seed: u64) -> Seen {
    let (begun, mut random, mut seen) = (
        Instant::now(),
        fastrand::Rng::with_seed(seed),
        Seen::default(),
    );
    while begun.elapsed() < lasts {
        let leader = runs.guarded.guards.leader();
        let next = Instant::now() + Duration::from_millis(random.u64(20_000..40_000));
        while Instant::now() < next && begun.elapsed() < lasts {
            sleep(LOOK);
            note_skips(runs, &mut seen);
        }
        runs.guarded.guards.each[leader].kill();
        let killed = Instant::now();
        runs.guarded.guards.leader();
        seen.leaderless.push(killed.elapsed());
    }
    seen
}

fn note_skips(runs: &Runs<'_>, seen: &mut Seen) {
    for (name, _) in EXPERIMENTS {
        let found = runs.bed().get(&format!("/apis/{}", experiment(name)));
        seen.note(name, &found);
    }
}

impl Seen {
    /// Records an experiment's latest skipped tick, which is the only one that its status shows.
    fn note(&mut self, name: &str, experiment: &Value) {
        let skip = &experiment["status"]["lastSkip"];
        if let Some(minute) = minute(text(skip, "/tick")) {
            let why = text(skip, "/reason").to_owned();
            let ticks = self.skipped.entry(why).or_default();
            ticks.insert((name.to_owned(), minute));
        }
    }
}

/// Converts a timestamp to minutes since the Unix epoch.
fn minute(instant: &str) -> Option<i64> {
    let instant: jiff::Timestamp = instant.parse().ok()?;
    Some(instant.as_second().div_euclid(60))
}

/// Waits until all runs are closed, and returns their histories.
fn all_over(runs: &Runs<'_>, seen: &mut Seen) -> Vec<Story> {
    within(REST, "all runs are closed", || {
        sleep(LOOK);
        note_skips(runs, seen);
        let all: Vec<Story> = runs.followed.all().into_values().collect();
        let open = all.iter().filter(|it| !it.has_been("Closed"));
        let open: Vec<&str> = open.map(|it| text(&it.run, "/metadata/name")).collect();
        if open.is_empty() {
            Ok(all)
        } else {
            Err(open.join(", "))
        }
    })
}

/// Prints the statistics and returns the failures.
fn told(runs: &Runs<'_>, seen: &mut Seen, stories: &[Story]) -> Vec<String> {
    let mut wrong = of_ticks(runs, seen, stories);
    let ends = stories.iter().map(|it| {
        format!(
            "{} {}",
            text(&it.run, "/status/outcome"),
            text(&it.run, "/status/reason")
        )
    });
    println!("runs: {}, by outcome: {}", stories.len(), counted(ends));
    wrong.extend(injected_twice(runs.bed(), stories));
    let recovered = stories
        .iter()
        .filter_map(|it| it.run.pointer("/status/recovery/seconds/high"));
    let recovered = recovered.filter_map(Value::as_u64).collect();
    println!("seconds to recover: {}", spread(recovered));
    let leaderless = seen.leaderless.iter().map(Duration::as_secs).collect();
    println!(
        "leaders killed: {}; seconds without a leader: {}",
        seen.leaderless.len(),
        spread(leaderless)
    );
    wrong.extend(left(runs));
    wrong
}

/// Checks that every tick started a run, was skipped with a reason, or was reported as missed.
fn of_ticks(runs: &Runs<'_>, seen: &mut Seen, stories: &[Story]) -> Vec<String> {
    let (mut wrong, mut all, mut missed) = (Vec::new(), 0, 0);
    let ran: Ticks = stories
        .iter()
        .filter_map(|it| {
            Some((
                text(&it.run, "/spec/experiment").to_owned(),
                minute(text(&it.run, "/spec/tick"))?,
            ))
        })
        .collect();
    for (name, _) in EXPERIMENTS {
        let found = runs.bed().get(&format!("/apis/{}", experiment(name)));
        seen.note(name, &found);
        let told = found["status"]["missedTicks"].as_u64().unwrap_or_default();
        let made = minute(text(&found, "/metadata/creationTimestamp"))
            .expect("the experiment has a creation timestamp");
        let last = minute(text(&found, "/status/lastHandledTick")).unwrap_or(made);
        let dealt_with = |minute: &i64| {
            let tick = (name.to_owned(), *minute);
            ran.contains(&tick) || seen.skipped.values().any(|it| it.contains(&tick))
        };
        let lost = (made + 1..=last).filter(|it| !dealt_with(it)).count();
        all += last - made;
        missed += told;
        if u64::try_from(lost) != Ok(told) {
            wrong.push(format!(
                "{name}: {lost} ticks were neither run nor skipped, but missedTicks is {told}"
            ));
        }
    }
    let skipped = seen
        .skipped
        .iter()
        .map(|(why, ticks)| format!("{} {why}", ticks.len()));
    let skipped: Vec<String> = skipped.collect();
    println!(
        "ticks: {all}, of which {} started a run, {missed} were missed, skipped: [{}]",
        ran.len(),
        skipped.join(", ")
    );
    wrong
}

/// Reports the runs that injected more than once, according to the API server's audit log.
fn injected_twice(bed: &Bed, stories: &[Story]) -> Vec<String> {
    let asked = bed.asked();
    let done = asked
        .iter()
        .filter(|it| it.by == ACCOUNT && !it.dry && [200, 201].contains(&it.code));
    let done: Vec<_> = done.collect();
    let removed = done
        .iter()
        .filter(|it| it.verb == "delete" && it.resource == "pods");
    println!("pods deleted by firebreak: {}", removed.clone().count());
    let injections = |run: &Value| {
        let pinned = run["status"]["pinned"].as_array().into_iter().flatten();
        let uids: Vec<&str> = pinned.map(|it| text(it, "/uid")).collect();
        let name = text(run, "/metadata/name");
        let chaos = ["podchaos", "chaosengines"];
        let made = done
            .iter()
            .filter(|it| it.verb == "create" && chaos.contains(&it.resource.as_str()));
        let made = made.filter(|it| it.name == name).count();
        made + removed
            .clone()
            .filter(|it| uids.contains(&it.uid.as_str()))
            .count()
    };
    let each: Vec<(&str, usize)> = stories
        .iter()
        .map(|it| (text(&it.run, "/metadata/name"), injections(&it.run)))
        .collect();
    println!(
        "injections per run: {}",
        spread(each.iter().map(|it| it.1 as u64).collect())
    );
    let twice = each.into_iter().filter(|it| it.1 > 1);
    twice
        .map(|(name, times)| format!("{name} injected {times} times"))
        .collect()
}

/// Describes the objects and reservations that remain after all runs have closed.
fn left(runs: &Runs<'_>) -> Option<String> {
    let left = || {
        let made = runs.labelled(RUN_UID);
        let ledgers = runs.guarded.ledgers();
        let promised = ledgers.as_array().is_some_and(|it| !it.is_empty());
        if made.is_empty() && !promised {
            Ok(())
        } else {
            Err(format!("{made:?} {ledgers}"))
        }
    };
    // Reservations are released only when all targets are healthy again.
    let begun = Instant::now();
    while left().is_err() && begun.elapsed() < REST {
        sleep(LOOK);
    }
    let left = left().err();
    println!("left behind: {}", left.as_deref().unwrap_or("nothing"));
    left
}

/// Formats the number of occurrences of each value.
fn counted(all: impl Iterator<Item = String>) -> String {
    let mut counts = BTreeMap::<String, usize>::new();
    for it in all {
        *counts.entry(it).or_default() += 1;
    }
    let counts = counts
        .into_iter()
        .map(|(what, count)| format!("{count} {what}"));
    counts.collect::<Vec<_>>().join(", ")
}

/// Formats the median and the maximum.
fn spread(mut all: Vec<u64>) -> String {
    all.sort_unstable();
    let middle = all.get(all.len() / 2).copied().unwrap_or_default();
    format!(
        "median {middle}, max {}",
        all.last().copied().unwrap_or_default()
    )
}
