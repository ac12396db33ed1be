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
use crate::harness::{TestCluster, until, within};
use crate::run::tool_failures::{Template, engine, pod_failure, pod_kill, template_spec};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::run_history::RunHistory;
use crate::support::runs::{RUN_UID, RunFixture, text};
use crate::support::tools::ToolBehaviour;

/// Number of replicas.
const REPLICAS: usize = 3;
/// Interval for polling the results of ticks.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Timeout for the runs that are still open at the end.
const CLOSE_TIMEOUT: Duration = Duration::from_mins(5);

/// Each experiment's name, and its template with the behaviour of its chaos tool. `None` means a
/// native pod deletion.
const EXPERIMENTS: [(&str, Option<(Template, ToolBehaviour)>); 6] = [
    ("deletes", None),
    ("deletes-too", None),
    ("fails", Some((pod_failure, ToolBehaviour::Prompt))),
    ("fails-late", Some((pod_failure, ToolBehaviour::Slow))),
    ("kills", Some((pod_kill, ToolBehaviour::Prompt))),
    ("engine", Some((engine, ToolBehaviour::Prompt))),
];

/// Reads a number from an environment variable, or returns `default` if it is unset.
pub(crate) fn env_number(name: &str, default: u64) -> u64 {
    let set = env::var(name).ok();
    set.map_or(default, |it| it.parse().unwrap_or_else(|_| panic!("{name} must be a number")))
}

/// Set of ticks, each identified by experiment and minute.
type Ticks = BTreeSet<(String, i64)>;

/// Observations collected during the test.
#[derive(Default)]
struct Observations {
    /// Ticks that started no run, by reason.
    skipped: BTreeMap<String, Ticks>,
    /// Time without a leader after each kill.
    leaderless: Vec<Duration>,
}

pub(crate) fn run(cluster: &TestCluster) {
    let minutes = env_number("FIREBREAK_MINUTES", 60);
    let seed = env_number("FIREBREAK_SEED", fastrand::u64(..));
    println!("FIREBREAK_MINUTES={minutes} FIREBREAK_SEED={seed}");
    let mut runs = RunFixture::start(cluster, REPLICAS, None);
    for (name, template) in EXPERIMENTS {
        create_scheduled_experiment(&runs, name, template);
    }
    let mut observed = kill_leaders(&mut runs, Duration::from_secs(minutes * 60), seed);
    for (name, _) in EXPERIMENTS {
        suspend(&runs, name);
    }
    let histories = wait_until_closed(&runs, &mut observed);
    let failures = report(&runs, &mut observed, &histories);
    assert!(failures.is_empty(), "{failures:#?}");
}

fn create_scheduled_experiment(
    runs: &RunFixture<'_>,
    name: &str,
    template: Option<(Template, ToolBehaviour)>,
) {
    let delete = json!({"native": {"podDelete": {"count": 1}}});
    let mut experiment_spec =
        template.map_or(delete, |(template, behaviour)| template_spec(template, name, behaviour));
    let extra = json!({
        "workload": {"kind": "StatefulSet", "name": name},
        "schedules": [{"schedule": "* * * * *"}],
        "minimumInterval": "30s",
        "startingDeadline": "50s",
        "stopAfterFailures": 0,
    });
    experiment_spec
        .as_object_mut()
        .expect("the spec is an object")
        .extend(extra.as_object().expect("the extra fields are an object").clone());
    let set = runs.cluster().create(&stateful_set(GUARDED_NAMESPACE, name, PODS), "statefulsets");
    set.unwrap_or_else(|error| panic!("{name}: {error}"));
    runs.create_experiment(GUARDED_NAMESPACE, name, &experiment_spec);
}

fn experiment_path(name: &str) -> String {
    format!("firebreak.dev/v1alpha1/namespaces/{GUARDED_NAMESPACE}/sanctionedexperiments/{name}")
}

fn suspend(runs: &RunFixture<'_>, name: &str) {
    let path = format!("/apis/{}", experiment_path(name));
    let suspended = json!({"spec": {"suspend": true}});
    // Retry, because the replica that serves the webhook may just have been killed.
    until("the experiment is suspended", || {
        runs.cluster().request("PATCH", &path, Some(&suspended))
    });
}

/// Kills each leader 20 to 40 seconds after its election, until `duration` has elapsed.
fn kill_leaders(runs: &mut RunFixture<'_>, duration: Duration, seed: u64) -> Observations {
    let started = Instant::now();
    let mut random = fastrand::Rng::with_seed(seed);
    let mut observed = Observations::default();
    while started.elapsed() < duration {
        let leader = runs.guarded.guards.leader();
        let next = Instant::now() + Duration::from_millis(random.u64(20_000..40_000));
        while Instant::now() < next && started.elapsed() < duration {
            sleep(POLL_INTERVAL);
            record_skips(runs, &mut observed);
        }
        runs.guarded.guards.all[leader].kill();
        let killed = Instant::now();
        runs.guarded.guards.leader();
        observed.leaderless.push(killed.elapsed());
    }
    observed
}

fn record_skips(runs: &RunFixture<'_>, observed: &mut Observations) {
    for (name, _) in EXPERIMENTS {
        let object = runs.cluster().get(&format!("/apis/{}", experiment_path(name)));
        observed.record_skip(name, &object);
    }
}

impl Observations {
    /// Records an experiment's latest skipped tick, which is the only one that its status shows.
    fn record_skip(&mut self, name: &str, experiment: &Value) {
        let skip = &experiment["status"]["lastSkip"];
        if let Some(minute) = epoch_minute(text(skip, "/tick")) {
            let reason = text(skip, "/reason").to_owned();
            let ticks = self.skipped.entry(reason).or_default();
            ticks.insert((name.to_owned(), minute));
        }
    }
}

/// Converts a timestamp to minutes since the Unix epoch.
fn epoch_minute(timestamp: &str) -> Option<i64> {
    let timestamp: jiff::Timestamp = timestamp.parse().ok()?;
    Some(timestamp.as_second().div_euclid(60))
}

/// Waits until all runs are closed, and returns their histories.
fn wait_until_closed(runs: &RunFixture<'_>, observed: &mut Observations) -> Vec<RunHistory> {
    within(CLOSE_TIMEOUT, "all runs are closed", || {
        sleep(POLL_INTERVAL);
        record_skips(runs, observed);
        let all: Vec<RunHistory> = runs.watcher.all().into_values().collect();
        let open = all.iter().filter(|it| !it.has_been("Closed"));
        let open: Vec<&str> = open.map(|it| text(&it.run, "/metadata/name")).collect();
        if open.is_empty() { Ok(all) } else { Err(open.join(", ")) }
    })
}

/// Prints the statistics and returns the failures.
fn report(
    runs: &RunFixture<'_>,
    observed: &mut Observations,
    histories: &[RunHistory],
) -> Vec<String> {
    let mut failures = check_ticks(runs, observed, histories);
    let outcomes = histories.iter().map(|it| {
        format!("{} {}", text(&it.run, "/status/outcome"), text(&it.run, "/status/reason"))
    });
    println!("runs: {}, by outcome: {}", histories.len(), format_counts(outcomes));
    failures.extend(injected_twice(runs.cluster(), histories));
    let recovered =
        histories.iter().filter_map(|it| it.run.pointer("/status/recovery/seconds/high"));
    let recovered = recovered.filter_map(Value::as_u64).collect();
    println!("seconds to recover: {}", format_median_and_max(recovered));
    let leaderless = observed.leaderless.iter().map(Duration::as_secs).collect();
    println!(
        "leaders killed: {}; seconds without a leader: {}",
        observed.leaderless.len(),
        format_median_and_max(leaderless)
    );
    failures.extend(leftovers(runs));
    failures
}

/// Checks that every tick started a run, was skipped with a reason, or was reported as missed.
fn check_ticks(
    runs: &RunFixture<'_>,
    observed: &mut Observations,
    histories: &[RunHistory],
) -> Vec<String> {
    let mut failures = Vec::new();
    let mut all = 0;
    let mut missed = 0;
    let ran: Ticks = histories
        .iter()
        .filter_map(|it| {
            Some((
                text(&it.run, "/spec/experiment").to_owned(),
                epoch_minute(text(&it.run, "/spec/tick"))?,
            ))
        })
        .collect();
    for (name, _) in EXPERIMENTS {
        let object = runs.cluster().get(&format!("/apis/{}", experiment_path(name)));
        observed.record_skip(name, &object);
        let reported = object["status"]["missedTicks"].as_u64().unwrap_or_default();
        let created = epoch_minute(text(&object, "/metadata/creationTimestamp"))
            .expect("the experiment has a creation timestamp");
        let last = epoch_minute(text(&object, "/status/lastHandledTick")).unwrap_or(created);
        let is_handled = |minute: &i64| {
            let tick = (name.to_owned(), *minute);
            ran.contains(&tick) || observed.skipped.values().any(|it| it.contains(&tick))
        };
        let lost = (created + 1..=last).filter(|it| !is_handled(it)).count();
        all += last - created;
        missed += reported;
        if u64::try_from(lost) != Ok(reported) {
            failures.push(format!(
                "{name}: {lost} ticks were neither run nor skipped, but missedTicks is {reported}"
            ));
        }
    }
    let skipped =
        observed.skipped.iter().map(|(reason, ticks)| format!("{} {reason}", ticks.len()));
    let skipped: Vec<String> = skipped.collect();
    println!(
        "ticks: {all}, of which {} started a run, {missed} were missed, skipped: [{}]",
        ran.len(),
        skipped.join(", ")
    );
    failures
}

/// Reports the runs that injected more than once, according to the API server's audit log.
fn injected_twice(cluster: &TestCluster, histories: &[RunHistory]) -> Vec<String> {
    let requests = cluster.audit_events();
    let succeeded = requests
        .iter()
        .filter(|it| it.user == ACCOUNT && !it.dry_run && [200, 201].contains(&it.code));
    let succeeded: Vec<_> = succeeded.collect();
    let removed = succeeded.iter().filter(|it| it.verb == "delete" && it.resource == "pods");
    println!("pods deleted by firebreak: {}", removed.clone().count());
    let injections = |run: &Value| {
        let pinned = run["status"]["pinned"].as_array().into_iter().flatten();
        let uids: Vec<&str> = pinned.map(|it| text(it, "/uid")).collect();
        let name = text(run, "/metadata/name");
        let chaos = ["podchaos", "chaosengines"];
        let created = succeeded
            .iter()
            .filter(|it| it.verb == "create" && chaos.contains(&it.resource.as_str()));
        let created = created.filter(|it| it.name == name).count();
        created + removed.clone().filter(|it| uids.contains(&it.uid.as_str())).count()
    };
    let each: Vec<(&str, usize)> =
        histories.iter().map(|it| (text(&it.run, "/metadata/name"), injections(&it.run))).collect();
    println!(
        "injections per run: {}",
        format_median_and_max(each.iter().map(|it| it.1 as u64).collect())
    );
    let twice = each.into_iter().filter(|it| it.1 > 1);
    twice.map(|(name, times)| format!("{name} injected {times} times")).collect()
}

/// Describes the objects and reservations that remain after all runs have closed.
fn leftovers(runs: &RunFixture<'_>) -> Option<String> {
    let leftovers = || {
        let created = runs.labelled(RUN_UID);
        let ledgers = runs.guarded.ledgers();
        let reserved = ledgers.as_array().is_some_and(|it| !it.is_empty());
        if created.is_empty() && !reserved { Ok(()) } else { Err(format!("{created:?} {ledgers}")) }
    };
    // Reservations are released only when all targets are healthy again.
    let started = Instant::now();
    while leftovers().is_err() && started.elapsed() < CLOSE_TIMEOUT {
        sleep(POLL_INTERVAL);
    }
    let leftovers = leftovers().err();
    println!("left behind: {}", leftovers.as_deref().unwrap_or("nothing"));
    leftovers
}

/// Formats the number of occurrences of each value.
fn format_counts(all: impl Iterator<Item = String>) -> String {
    let mut counts = BTreeMap::<String, usize>::new();
    for it in all {
        *counts.entry(it).or_default() += 1;
    }
    let counts = counts.into_iter().map(|(value, count)| format!("{count} {value}"));
    counts.collect::<Vec<_>>().join(", ")
}

/// Formats the median and the maximum.
fn format_median_and_max(mut all: Vec<u64>) -> String {
    all.sort_unstable();
    let median = all.get(all.len() / 2).copied().unwrap_or_default();
    format!("median {median}, max {}", all.last().copied().unwrap_or_default())
}
