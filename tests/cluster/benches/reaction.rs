//! Reaction benchmark: `cargo test --release --test cluster -- reaction`.
//!
//! Measures the requests of two idle replicas, and how soon they act on a change. Set
//! `FIREBREAK_PROGRAM` to measure another binary.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::ManuallyDrop;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::run::supervise::stops::cli;
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster, PODS};
use crate::support::operators::OPERATORS;
use crate::support::run_history::{RunHistory, RunWatcher};
use crate::support::runs::{RUN_TIMEOUT, binding, text};
use crate::support::sandbox::{
    DATABASE, OTHER_STANDBY, PAUSE, Sandbox, TARGET, annotation, collection_of, database_policy,
    ensure, path_of, standby_failure,
};
use crate::support::tools::{FakeTools, ToolBehaviour};

const SAMPLES: usize = 5;

/// Time for the work after startup to end, and the idle time that is then measured.
const STARTUP_TIME: Duration = Duration::from_secs(20);
const IDLE_TIME: Duration = Duration::from_secs(90);

/// Pause before each timed change, so that firebreak has handled the previous one.
const SETTLE_TIME: Duration = Duration::from_secs(2);

/// Interval at which a reaction is polled, which bounds the resolution.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Time after which a reaction counts as missing.
const REACTION_TIMEOUT: Duration = Duration::from_mins(1);

/// A measured time, or `None` if there was no reaction.
type Sample = Option<Duration>;

/// Runs the benchmark and prints the results.
pub(crate) fn run(cluster: &TestCluster) {
    // The cluster is discarded afterwards, so nothing needs to be deleted.
    let sandbox = ManuallyDrop::new(Sandbox::new(cluster));
    let guarded = GuardedCluster::start(cluster, 2, &ReplicaSettings::default());
    cluster.apply(binding(None).to_string());
    guarded.wait_synced();
    guarded.guards.leader();
    print_idle_requests(cluster);

    let (watcher, _watch) = RunWatcher::start(cluster);
    let _tools = FakeTools::start(cluster);
    println!("measurement | median | maximum | samples");
    let runs = (0..SAMPLES).map(|it| measure_run(&sandbox, &watcher, &format!("deleted-{it}")));
    let (injections, widths): (Vec<_>, Vec<_>) = runs.unzip();
    print_row("`firebreak run` to pod deletion", &injections);
    print_row("width of the recovery interval", &widths);
    print_aborts(&sandbox, "unready", |it| {
        sandbox.fail_pod(it, OTHER_STANDBY);
    });
    print_aborts(&sandbox, "promoted", |it| sandbox.promote(it, TARGET));
    let drifts = (0..SAMPLES).map(|it| measure_drift(&sandbox, &watcher, &format!("drift-{it}")));
    let (times, reasons): (Vec<_>, BTreeSet<_>) = drifts.unzip();
    print_row(&format!("role move to the end of a run, as {reasons:?}"), &times);
}

fn print_idle_requests(cluster: &TestCluster) {
    sleep(STARTUP_TIME);
    let before = cluster.audit_events().len();
    sleep(IDLE_TIME);
    let mut counts = BTreeMap::from([("list".to_owned(), BTreeMap::<String, u32>::new())]);
    let events = cluster.audit_events().into_iter().skip(before);
    for it in events.filter(|it| it.user == ACCOUNT) {
        let resource = Some(it.resource).filter(|it| !it.is_empty());
        let resource = resource.unwrap_or_else(|| "discovery".to_owned());
        *counts.entry(it.verb).or_default().entry(resource).or_default() += 1;
    }
    // The audit log has one event for the start of a watch and one for its end.
    println!("verb | audit events per idle minute | events in {IDLE_TIME:?}");
    for (verb, resources) in counts {
        let rate = f64::from(resources.values().sum::<u32>()) * 60.0 / IDLE_TIME.as_secs_f64();
        println!("{verb} | {rate:.1} | {resources:?}");
    }
}

fn print_row(name: &str, samples: &[Sample]) {
    let mut times: Vec<Duration> = samples.iter().flatten().copied().collect();
    times.sort_unstable();
    let count = format!("{} of {}", times.len(), samples.len());
    match times.get(times.len() / 2).zip(times.last()) {
        Some((median, maximum)) => println!("{name} | {median:.2?} | {maximum:.2?} | {count}"),
        None => println!("{name} | - | - | {count}"),
    }
}

/// Returns the time from `started` until `has_reacted` holds.
fn time_until(started: Instant, has_reacted: impl Fn() -> bool) -> Sample {
    while started.elapsed() < REACTION_TIMEOUT {
        if has_reacted() {
            return Some(started.elapsed());
        }
        sleep(POLL_INTERVAL);
    }
    None
}

/// Creates an experiment without a preflight delay. `spec` has its subject and its fault.
fn create_experiment(sandbox: &Sandbox<'_>, namespace: &str, name: &str, mut spec: Value) {
    spec["hypothesis"] = json!("the database recovers");
    spec["preflight"] = json!({"stableFor": "0s"});
    spec["recovery"] = json!({"deadline": "2m", "stableFor": "2s"});
    sandbox.create(&json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": name, "namespace": namespace}, "spec": spec}));
    sleep(SETTLE_TIME);
}

/// Runs `firebreak run`, and returns the name of the run.
fn start_run(cluster: &TestCluster, namespace: &str, experiment: &str) -> String {
    let (code, output) = cli(cluster, &["run", experiment, "--namespace", namespace]);
    assert_eq!(code, Some(0), "{output}");
    let (run, _) = output.split_once(" created").expect("the run is named");
    run.rsplit(['/', ' ']).next().unwrap_or_default().to_owned()
}

fn wait_closed(watcher: &RunWatcher, run: &str) -> Value {
    let is_closed = |it: &RunHistory| it.has_been("Closed");
    watcher.until(run, "is closed", RUN_TIMEOUT, is_closed).run
}

/// Deletes a standby that takes seconds to rejoin. Returns the time until the deletion, and the
/// width of the reported recovery interval.
fn measure_run(sandbox: &Sandbox<'_>, watcher: &RunWatcher, name: &str) -> (Sample, Sample) {
    let cluster = sandbox.cluster;
    let [_, operator, _] = &OPERATORS;
    let _operator = operator.start(cluster, name);
    let path =
        format!("/apis/postgresql.cnpg.io/v1/namespaces/{GUARDED_NAMESPACE}/clusters/{name}");
    until("all members have joined", || {
        let status = &cluster.get(&path)["status"];
        ensure(status["readyInstances"] == PODS, status)
    });
    let spec = json!({"database": {"kind": operator.kind, "name": name}, "targets": "Replicas",
        "native": {"podDelete": {"count": 1}}});
    create_experiment(sandbox, GUARDED_NAMESPACE, name, spec);
    let pods = || cluster.ready_pods(GUARDED_NAMESPACE, &operator.selector(name));
    let before = pods();
    let started = Instant::now();
    let run = start_run(cluster, GUARDED_NAMESPACE, name);
    let injection = time_until(started, || pods() != before);
    let status = &wait_closed(watcher, &run)["status"];
    if status["outcome"] != "Passed" {
        println!("{run}: {} {}", status["reason"], status["message"]);
    }
    let width = |unit: &str| {
        let bounds = &status["recovery"][unit];
        bounds["high"].as_u64()?.checked_sub(bounds["low"].as_u64()?)
    };
    // Earlier releases report whole seconds only.
    let seconds = width("seconds").map(Duration::from_secs);
    (injection, width("milliseconds").map(Duration::from_millis).or(seconds))
}

/// Prints the time from a change in a namespace until the live chaos there is paused.
fn print_aborts(sandbox: &Sandbox<'_>, change: &str, apply: impl Fn(&str)) {
    let cluster = sandbox.cluster;
    let name = format!("member {change} to abort patch");
    let policy = |namespace: &str| {
        let mut policy = database_policy(namespace);
        policy["spec"]["onBreach"] = json!("Abort");
        policy
    };
    let probe = policy(change);
    let dry_run = format!("{}?dryRun=All", collection_of(&probe));
    if let Err(error) = cluster.request("POST", &dry_run, Some(&probe)) {
        println!("{name} | not supported: {error}");
        return;
    }
    let namespaces: Vec<String> = (0..SAMPLES).map(|it| format!("{change}-{it}")).collect();
    sandbox.create_databases(&namespaces);
    let measure = |namespace: &String| {
        sandbox.create(&policy(namespace));
        let path = path_of(&sandbox.create(&standby_failure(namespace)));
        sandbox.wait_injected(namespace);
        sleep(SETTLE_TIME);
        let is_paused = || annotation(&cluster.get(&path), PAUSE) == "true";
        assert!(!is_paused(), "{path} was paused before the change");
        let started = Instant::now();
        apply(namespace);
        time_until(started, is_paused)
    };
    print_row(&name, &namespaces.iter().map(measure).collect::<Vec<_>>());
}

/// Promotes the target of an active run. Returns the time until the run leaves `Active`, and its
/// reason.
fn measure_drift(sandbox: &Sandbox<'_>, watcher: &RunWatcher, name: &str) -> (Sample, String) {
    sandbox.create_databases(&[name.to_owned()]);
    sandbox.create(&database_policy(name));
    let selector =
        json!({"namespaces": [name], "labelSelectors": {"app": DATABASE, "role": "replica"}});
    let template = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": ToolBehaviour::Prompt.metadata(),
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m", "selector": selector}});
    let spec = json!({"database": {"kind": "StatefulSet", "name": DATABASE}, "template": template});
    create_experiment(sandbox, name, name, spec);
    let run = start_run(sandbox.cluster, name, name);
    let has_started = |it: &RunHistory| it.has_been("Active") || it.has_been("Closed");
    let active = watcher.until(&run, "is active", RUN_TIMEOUT, has_started).run;
    assert_eq!(active["status"]["phase"], "Active", "{:#}", active["status"]);
    sleep(SETTLE_TIME);
    let started = Instant::now();
    sandbox.promote(name, text(&active, "/status/pinned/0/name"));
    let has_ended = |it: &RunHistory| it.run["status"]["phase"] != "Active";
    watcher.until(&run, "has left Active", RUN_TIMEOUT, has_ended);
    let time = started.elapsed();
    let closed = wait_closed(watcher, &run);
    (Some(time), text(&closed, "/status/reason").to_owned())
}
