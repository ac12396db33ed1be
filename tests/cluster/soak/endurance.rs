//! Endurance test: `cargo test --release --test cluster -- endurance`.
//!
//! Creates 100 chaos objects per second through the API server, while certificates are renewed,
//! replicas are replaced and killed, and the API server and etcd go down and come back. The
//! replicas run with the memory limit of their pods, and record to a disk that soon fills up. The
//! final report counts the requests that got a wrong verdict, no verdict or a slow one.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::sleep;
use std::time::{Duration, Instant};

use kube::Client;
use serde_json::{Value, json};
use tokio::time::{MissedTickBehavior, interval, timeout};

use crate::cluster::restarts::{certificate_loads, wait_for_certificate_reload};
use crate::harness::ca::TestCa;
use crate::harness::nodes::stateful_set;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::{HOST, webhook_configurations};
use crate::harness::{BackgroundTask, TestCluster, api_request, lock};
use crate::soak::schedules::env_number;
use crate::support::guarded::GuardedCluster;
use crate::support::runs::text;

/// Number of clients. With one request per `REQUEST_INTERVAL` each, they send 100 per second in
/// total.
const CLIENTS: usize = 40;
const REQUEST_INTERVAL: Duration = Duration::from_millis(400);
/// Number of pods that each client can target. The policy requires only one to stay healthy, so a
/// recently deleted experiment does not block the next.
const PODS: usize = 12;
/// A response that takes longer counts as slow. One that exceeds `REQUEST_TIMEOUT` counts as
/// missing.
const SLOW_THRESHOLD: Duration = Duration::from_secs(1);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// Pause between two disruptions.
const STEADY_PERIOD: Duration = Duration::from_secs(10);
const ETCD_HANG: Duration = Duration::from_secs(5);

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: endurance}
spec:
  protects: {namespaces: {matchLabels: {endurance: tried}}}
  limits: {minHealthy: 1, maxDuration: 1h}
";

/// Requests that each client cycles through: mode, duration, whether the object is stored, and the
/// expected denial reason.
const REQUESTS: [(&str, &str, bool, Option<&str>); 4] = [
    ("one", "5m", true, None),
    ("all", "5m", true, Some("MinHealthyBreached")),
    ("one", "5m", false, None),
    ("one", "2h", true, Some("DurationExceeded")),
];

/// Substrings of the denials that mean that the webhook could not judge the request.
const NO_VERDICT_ERRORS: [&str; 4] =
    ["InventoryUnavailable", "ReservationFailed", "no verdict within", "too many requests"];

/// A disruption: its description, the function that causes it, and whether requests may go without
/// a verdict during it.
type Disruption = (&'static str, fn(&mut GuardedCluster<'_>, &TestCa), bool);

const DISRUPTIONS: [Disruption; 5] = [
    ("a certificate is renewed", renew_certificate, false),
    ("a replica is replaced", replace_replica, false),
    ("a replica is killed", kill_replica, true),
    ("the API server is restarted", restart_api_server, true),
    ("etcd hangs", hang_etcd, true),
];

/// Counts of request outcomes.
#[derive(Default)]
struct Tally {
    correct: usize,
    /// Requests that were admitted but should have been denied, or the reverse.
    mismatches: Vec<String>,
    /// Requests without a verdict outside an outage.
    lost: Vec<String>,
    /// Number of requests without a verdict during an outage.
    during_outage: usize,
    /// Number of requests outside outages. `steady_time` is the total length of those periods.
    steady_requests: usize,
    steady_time: Duration,
    slow: usize,
    slowest: Duration,
}

#[derive(Default)]
struct Shared {
    /// Incremented at the start and end of each outage, so it is odd during one.
    outages: AtomicUsize,
    tally: Mutex<Tally>,
}

/// Outcome of one request.
enum Outcome {
    Correct,
    Mismatch(String),
    NoVerdict(String),
}

pub(crate) fn run(cluster: &TestCluster) {
    let minutes = env_number("FIREBREAK_MINUTES", 10);
    println!("FIREBREAK_MINUTES={minutes}");
    populate(cluster);
    let records = cluster.dir().join("records");
    fs::create_dir_all(&records).expect("the recording directory is created");
    let has_disk = can_mount(&records);
    let script = launch_script(&records, has_disk);
    let record = format!("--record={}", records.display());
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings {
        server_ca: Some(&server_ca),
        drain_delay: Some("1s"),
        flags: &[&record],
        script: Some(&script),
        ..ReplicaSettings::default()
    };
    let mut guarded = GuardedCluster::start(cluster, 2, &settings);
    guarded.wait_synced();
    let shared = Arc::new(Shared::default());
    let spawn_client = |client| {
        cluster.spawn(run_client(
            Arc::clone(&shared),
            cluster.admin_client(),
            client_namespace(client),
        ))
    };
    let clients: Vec<BackgroundTask> = (0..CLIENTS).map(spawn_client).collect();
    let started = Instant::now();
    let duration = Duration::from_secs(minutes * 60);
    let memory = disrupt(&mut guarded, &server_ca, &shared, duration);
    drop(clients);
    let tally = std::mem::take(&mut *lock(&shared.tally));
    tally.print_report(started.elapsed());
    assert_memory_is_stable(&memory);
    if has_disk {
        assert_disk_was_full(&guarded);
    }
    tally.assert_correct();
}

/// Returns the namespace of a client.
fn client_namespace(client: usize) -> String {
    format!("endurance-{client}")
}

fn populate(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.ensure_nodes();
    cluster.apply_all((0..CLIENTS).map(|client| {
        json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": client_namespace(client), "labels": {"endurance": "tried"}}})
    }));
    cluster.apply_all(
        (0..CLIENTS).map(|client| stateful_set(&client_namespace(client), "ledger", PODS)),
    );
    for client in 0..CLIENTS {
        cluster.wait_pods_ready(&client_namespace(client), "ledger", PODS);
    }
    cluster.apply(POLICY);
}

/// Whether this process may mount a tmpfs in a private mount namespace.
fn can_mount(dir: &Path) -> bool {
    let mut command = Command::new("unshare");
    let command = command.args(["--mount", "mount", "-t", "tmpfs", "disk"]);
    let allowed = command.arg(dir).output();
    let allowed = allowed.is_ok_and(|it| it.status.success());
    if !allowed {
        println!("skipped: a full disk for recordings, which takes the right to mount one");
    }
    allowed
}

/// Returns the shell script that starts a replica with its pod's memory limit and, if possible, a
/// small private disk.
fn launch_script(records: &Path, has_disk: bool) -> String {
    let prefix = format!("ulimit -d {} || exit; exec", memory_limit());
    let mount = format!("mount -t tmpfs -o size=256k disk {}", records.display());
    if has_disk {
        format!("{prefix} unshare --mount sh -c '{mount} && exec \"$@\"' sh \"$@\"")
    } else {
        format!("{prefix} \"$@\"")
    }
}

/// Returns the memory limit of the shipped Deployment, in KiB.
fn memory_limit() -> u64 {
    let mut shipped = webhook_configurations("deployment.yaml").into_iter();
    let limit = "/spec/template/spec/containers/0/resources/limits/memory";
    let memory = shipped.find_map(|it| text(&it, limit).strip_suffix("Mi")?.parse::<u64>().ok());
    memory.expect("the memory limit is in Mi") << 10
}

/// Cycles through the disruptions until `duration` has elapsed. Returns the memory use in KiB of
/// the second replica, which is never replaced, after each one.
fn disrupt(
    guarded: &mut GuardedCluster<'_>,
    server_ca: &TestCa,
    shared: &Shared,
    duration: Duration,
) -> Vec<u64> {
    let started = Instant::now();
    let mut memory = Vec::new();
    for (description, apply, is_outage) in DISRUPTIONS.iter().cycle() {
        sleep(STEADY_PERIOD);
        lock(&shared.tally).steady_time += STEADY_PERIOD;
        if started.elapsed() >= duration {
            break;
        }
        println!("after {:.0?}: {description}", started.elapsed());
        let change = usize::from(*is_outage);
        let disrupted_at = Instant::now();
        shared.outages.fetch_add(change, Ordering::SeqCst);
        apply(guarded, server_ca);
        shared.outages.fetch_add(change, Ordering::SeqCst);
        if !is_outage {
            lock(&shared.tally).steady_time += disrupted_at.elapsed();
        }
        let second = &guarded.guards.all[1].process;
        memory.push(second.memory().unwrap_or_default());
    }
    memory
}

fn renew_certificate(guarded: &mut GuardedCluster<'_>, server_ca: &TestCa) {
    let before = certificate_loads(guarded);
    guarded.cluster.write_serving_cert(&server_ca.issue_server(&[HOST]));
    wait_for_certificate_reload(guarded, &before);
}

fn replace_replica(guarded: &mut GuardedCluster<'_>, _: &TestCa) {
    guarded.guards.all[0].restart();
}

fn kill_replica(guarded: &mut GuardedCluster<'_>, _: &TestCa) {
    guarded.guards.all[0].kill();
    wait_for_recovery(guarded);
}

fn restart_api_server(guarded: &mut GuardedCluster<'_>, _: &TestCa) {
    let control_plane = guarded.cluster.control_plane();
    control_plane.kill("kube-apiserver");
    control_plane.launch("kube-apiserver");
    wait_for_recovery(guarded);
}

fn hang_etcd(guarded: &mut GuardedCluster<'_>, _: &TestCa) {
    let control_plane = guarded.cluster.control_plane();
    control_plane.signal("etcd", "STOP");
    sleep(ETCD_HANG);
    control_plane.signal("etcd", "CONT");
    wait_for_recovery(guarded);
}

fn wait_for_recovery(guarded: &mut GuardedCluster<'_>) {
    guarded.cluster.wait_ready();
    guarded.guards.wait_ready();
    guarded.wait_synced();
}

/// Returns a pod-failure that is named after its mode and duration, so equal specs have equal
/// names.
fn chaos(namespace: &str, mode: &str, duration: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": format!("{mode}-{duration}"), "namespace": namespace},
        "spec": {"action": "pod-failure", "mode": mode, "duration": duration,
            "selector": {"namespaces": [namespace], "labelSelectors": {"app": "ledger"}}}})
}

/// Creates objects one at a time and deletes those that were admitted. Missed ticks are skipped.
async fn run_client(shared: Arc<Shared>, client: Client, namespace: String) {
    let path = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{namespace}/podchaos");
    let mut ticks = interval(REQUEST_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
    for (mode, duration, stored, denied) in REQUESTS.iter().cycle() {
        ticks.tick().await;
        let outages = shared.outages.load(Ordering::SeqCst);
        let started = Instant::now();
        let url = format!("{path}{}", if *stored { "" } else { "?dryRun=All" });
        let object = chaos(&namespace, mode, duration);
        let response =
            timeout(REQUEST_TIMEOUT, api_request(&client, "POST", &url, Some(&object))).await;
        let response =
            response.unwrap_or_else(|_| Err(format!("no response within {REQUEST_TIMEOUT:?}")));
        let latency = started.elapsed();
        let is_steady =
            outages.is_multiple_of(2) && shared.outages.load(Ordering::SeqCst) == outages;
        lock(&shared.tally).record(Outcome::classify(response, *denied), latency, is_steady);
        if *stored && denied.is_none() {
            let object_path = format!("{path}/{mode}-{duration}");
            // If this fails, the next creation gets "already exists", which still counts as
            // admitted.
            drop(
                timeout(REQUEST_TIMEOUT, api_request(&client, "DELETE", &object_path, None)).await,
            );
        }
    }
}

impl Outcome {
    fn classify(response: Result<Value, String>, denied: Option<&str>) -> Self {
        // The API server checks for a name conflict only after admission.
        let error = response.err().filter(|it| !it.contains("already exists"));
        match (error, denied) {
            (None, None) => Self::Correct,
            (None, Some(reason)) => {
                Self::Mismatch(format!("admitted, expected a denial with {reason}"))
            }
            (Some(message), Some(reason)) if message.contains(reason) => Self::Correct,
            (Some(message), _) => {
                let judged = message.contains("denied the request");
                if judged && !NO_VERDICT_ERRORS.iter().any(|it| message.contains(it)) {
                    Self::Mismatch(message)
                } else {
                    Self::NoVerdict(message)
                }
            }
        }
    }
}

impl Tally {
    fn record(&mut self, outcome: Outcome, latency: Duration, is_steady: bool) {
        match outcome {
            Outcome::Correct => self.correct += 1,
            Outcome::Mismatch(message) => self.mismatches.push(message),
            Outcome::NoVerdict(message) if is_steady => self.lost.push(message),
            Outcome::NoVerdict(_) => self.during_outage += 1,
        }
        if is_steady {
            self.steady_requests += 1;
            self.slow += usize::from(latency > SLOW_THRESHOLD);
            self.slowest = self.slowest.max(latency);
        }
    }

    fn print_report(&self, elapsed: Duration) {
        let mismatches = self.mismatches.len();
        let lost = self.lost.len();
        let all = self.correct + mismatches + lost + self.during_outage;
        let rate = all as u64 / elapsed.as_secs().max(1);
        let steady_rate = self.steady_requests as u64 / self.steady_time.as_secs().max(1);
        println!(
            "requests: {all} in {elapsed:.0?}, {rate} per second, {steady_rate} per second outside outages"
        );
        println!(
            "wrong verdicts: {mismatches}, lost: {lost}, no verdict during an outage: {}",
            self.during_outage
        );
        println!(
            "slow outside outages: {} over {SLOW_THRESHOLD:?}, slowest {:.1?}",
            self.slow, self.slowest
        );
    }

    fn assert_correct(&self) {
        let first_five = |all: &[String]| all.iter().take(5).cloned().collect::<Vec<_>>();
        assert!(self.mismatches.is_empty(), "wrong verdicts: {:#?}", first_five(&self.mismatches));
        assert!(self.lost.is_empty(), "lost requests: {:#?}", first_five(&self.lost));
        assert!(self.correct > 0, "no request got the expected verdict");
    }
}

/// Asserts that memory use does not keep growing. Compares the minimum of each cycle of
/// disruptions, except the first, which is warm-up.
fn assert_memory_is_stable(memory: &[u64]) {
    let cycles = memory.chunks_exact(DISRUPTIONS.len());
    let minima: Vec<u64> = cycles.filter_map(|it| it.iter().min().copied()).collect();
    println!("memory of the surviving replica per cycle, in KiB: {minima:?}");
    if let [_, second, .., last] = minima.as_slice() {
        assert!(*last <= second + second / 5, "{minima:?}");
    }
}

/// Asserts that recordings failed, which shows that the requests were served with a full disk.
fn assert_disk_was_full(guarded: &GuardedCluster<'_>) {
    let metrics = guarded.guards.all[1].probe("/metrics").expect("metrics");
    let recorded = metrics.lines().filter(|it| it.starts_with("firebreak_recorded"));
    let recorded: Vec<&str> = recorded.collect();
    println!("{}", recorded.join("\n"));
    let failed = recorded.iter().any(|it| it.contains("Failed"));
    assert!(failed, "the disk never filled up");
}
