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

use crate::harness::authority::Authority;
use crate::harness::nodes::stateful_set;
use crate::harness::replicas::Settings;
use crate::harness::webhook::{HOST, registrations};
use crate::harness::{Bed, Beside, ask, lock};
use crate::restarts::{read, read_again};
use crate::schedules::number;
use crate::support::guarded::Guarded;
use crate::support::runs::text;

/// Number of clients. With one request per `REQUEST_INTERVAL` each, they send 100 per second in
/// total.
const CLIENTS: usize = 40;
const EVERY: Duration = Duration::from_millis(400);
/// Number of pods that each client can target. The policy requires only one to stay healthy, so a
/// recently deleted experiment does not block the next.
const PODS: usize = 12;
/// A response that takes longer counts as slow. One that exceeds `REQUEST_TIMEOUT` counts as
/// missing.
const LATE: Duration = Duration::from_secs(1);
const PATIENCE: Duration = Duration::from_secs(10);
/// Pause between two disruptions.
const CALM: Duration = Duration::from_secs(10);
const HANGS: Duration = Duration::from_secs(5);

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
const TURN: [(&str, &str, bool, Option<&str>); 4] = [
    ("one", "5m", true, None),
    ("all", "5m", true, Some("MinHealthyBreached")),
    ("one", "5m", false, None),
    ("one", "2h", true, Some("DurationExceeded")),
];

/// Substrings of the denials that mean that the webhook could not judge the request.
const UNABLE: [&str; 4] = [
    "InventoryUnavailable",
    "ReservationFailed",
    "no verdict within",
    "too many requests",
];

/// A disruption: its description, the function that causes it, and whether requests may go without
/// a verdict during it.
type Disturbance = (&'static str, fn(&mut Guarded<'_>, &Authority), bool);

const DISTURBANCES: [Disturbance; 5] = [
    ("a certificate is renewed", renew, false),
    ("a replica is replaced", replace, false),
    ("a replica is killed", kill, true),
    ("the API server is restarted", restart, true),
    ("etcd hangs", hang, true),
];

/// Counts of request outcomes.
#[derive(Default)]
struct Tally {
    right: usize,
    /// Requests that were admitted but should have been denied, or the reverse.
    wrong: Vec<String>,
    /// Requests without a verdict outside an outage.
    lost: Vec<String>,
    /// Number of requests without a verdict during an outage.
    away: usize,
    /// Number of requests outside outages. `steady_time` is the total length of those periods.
    in_calm: usize,
    calm: Duration,
    late: usize,
    slowest: Duration,
}

#[derive(Default)]
struct Shared {
    /// Incremented at the start and end of each outage, so it is odd during one.
    outages: AtomicUsize,
    tally: Mutex<Tally>,
}

/// Outcome of one request.
enum Came {
    Right,
    Wrong(String),
    Unjudged(String),
}

pub(crate) fn run(bed: &Bed) {
    let minutes = number("FIREBREAK_MINUTES", 10);
    println!("FIREBREAK_MINUTES={minutes}");
    populate(bed);
    let records = bed.folder().join("records");
    fs::create_dir_all(&records).expect("the recording directory is created");
    let has_disk = may_mount(&records);
    let script = script(&records, has_disk);
    let record = format!("--record={}", records.display());
    let servers = Authority::new("firebreak test: webhook CA");
    let settings = Settings {
        servers: Some(&servers),
        drain_delay: Some("1s"),
        flags: &[&record],
        script: Some(&script),
        ..Settings::default()
    };
    let mut guarded = Guarded::start(bed, 2, &settings);
    guarded.judges();
    let shared = Arc::new(Shared::default());
    let asker = |client| {
        bed.beside(asker(
            Arc::clone(&shared),
            bed.admin_client(),
            place(client),
        ))
    };
    let askers: Vec<Beside> = (0..CLIENTS).map(asker).collect();
    let begun = Instant::now();
    let lasts = Duration::from_secs(minutes * 60);
    let held = disturb(&mut guarded, (&servers, &shared), lasts);
    drop(askers);
    let tally = std::mem::take(&mut *lock(&shared.tally));
    tally.tell(begun.elapsed());
    is_flat(&held);
    if has_disk {
        is_full(&guarded);
    }
    tally.must_be_right();
}

/// Returns the namespace of a client.
fn place(client: usize) -> String {
    format!("endurance-{client}")
}

fn populate(bed: &Bed) {
    bed.define_kinds();
    bed.nodes();
    bed.apply_all((0..CLIENTS).map(|client| {
        json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": place(client), "labels": {"endurance": "tried"}}})
    }));
    bed.apply_all((0..CLIENTS).map(|client| stateful_set(&place(client), "ledger", PODS)));
    for client in 0..CLIENTS {
        bed.all_ready(&place(client), "ledger", PODS);
    }
    bed.apply(POLICY);
}

/// Whether this process may mount a tmpfs in a private mount namespace.
fn may_mount(folder: &Path) -> bool {
    let mut tried = Command::new("unshare");
    let tried = tried.args(["--mount", "mount", "-t", "tmpfs", "disk"]);
    let may = tried.arg(folder).output();
    let may = may.is_ok_and(|it| it.status.success());
    if !may {
        println!("skipped: a full disk for recordings, which takes the right to mount one");
    }
    may
}

/// Returns the shell script that starts a replica with its pod's memory limit and, if possible, a
/// small private disk.
fn script(records: &Path, has_disk: bool) -> String {
    let begin = format!("ulimit -d {} || exit; exec", permitted());
    let mount = format!("mount -t tmpfs -o size=256k disk {}", records.display());
    if has_disk {
        format!("{begin} unshare --mount sh -c '{mount} && exec \"$@\"' sh \"$@\"")
    } else {
        format!("{begin} \"$@\"")
    }
}

/// Returns the memory limit of the shipped Deployment, in KiB.
fn permitted() -> u64 {
    let mut shipped = registrations("deployment.yaml").into_iter();
    let limit = "/spec/template/spec/containers/0/resources/limits/memory";
    let memory = shipped.find_map(|it| text(&it, limit).strip_suffix("Mi")?.parse::<u64>().ok());
    memory.expect("the memory limit is in Mi") << 10
}

/// Cycles through the disruptions until `duration` has elapsed. Returns the memory use in KiB of
/// the second replica, which is never replaced, after each one.
fn disturb(
    guarded: &mut Guarded<'_>,
    (servers, shared): (&Authority, &Shared),
    lasts: Duration,
) -> Vec<u64> {
    let (begun, mut held) = (Instant::now(), Vec::new());
    for (what, done, takes_away) in DISTURBANCES.iter().cycle() {
        sleep(CALM);
        lock(&shared.tally).calm += CALM;
        if begun.elapsed() >= lasts {
            break;
        }
        println!("after {:.0?}: {what}", begun.elapsed());
        let (change, disturbed) = (usize::from(*takes_away), Instant::now());
        shared.outages.fetch_add(change, Ordering::SeqCst);
        done(guarded, servers);
        shared.outages.fetch_add(change, Ordering::SeqCst);
        if !takes_away {
            lock(&shared.tally).calm += disturbed.elapsed();
        }
        let second = &guarded.guards.each[1].process;
        held.push(second.memory().unwrap_or_default());
    }
    held
}

fn renew(guarded: &mut Guarded<'_>, servers: &Authority) {
    let before = read(guarded);
    guarded.bed.present(&servers.server(&[HOST]));
    read_again(guarded, &before);
}

fn replace(guarded: &mut Guarded<'_>, _: &Authority) {
    guarded.guards.each[0].replace();
}

fn kill(guarded: &mut Guarded<'_>, _: &Authority) {
    guarded.guards.each[0].kill();
    is_back(guarded);
}

fn restart(guarded: &mut Guarded<'_>, _: &Authority) {
    let control_plane = guarded.bed.control_plane();
    control_plane.kill("kube-apiserver");
    control_plane.launch("kube-apiserver");
    is_back(guarded);
}

fn hang(guarded: &mut Guarded<'_>, _: &Authority) {
    let control_plane = guarded.bed.control_plane();
    control_plane.signal("etcd", "STOP");
    sleep(HANGS);
    control_plane.signal("etcd", "CONT");
    is_back(guarded);
}

fn is_back(guarded: &mut Guarded<'_>) {
    guarded.bed.ready();
    guarded.guards.ready();
    guarded.judges();
}

/// Returns a pod-failure that is named after its mode and duration, so equal specs have equal
/// names.
fn chaos(place: &str, mode: &str, duration: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": format!("{mode}-{duration}"), "namespace": place},
        "spec": {"action": "pod-failure", "mode": mode, "duration": duration,
            "selector": {"namespaces": [place], "labelSelectors": {"app": "ledger"}}}})
}

/// Creates objects one at a time and deletes those that were admitted. Missed ticks are skipped.
async fn asker(shared: Arc<Shared>, client: Client, place: String) {
    let path = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{place}/podchaos");
    let mut ticks = interval(EVERY);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
    for (mode, duration, stored, denied) in TURN.iter().cycle() {
        ticks.tick().await;
        let (outages, begun) = (shared.outages.load(Ordering::SeqCst), Instant::now());
        let to = format!("{path}{}", if *stored { "" } else { "?dryRun=All" });
        let object = chaos(&place, mode, duration);
        let answer = timeout(PATIENCE, ask(&client, ("POST", &to), Some(&object))).await;
        let answer = answer.unwrap_or_else(|_| Err(format!("no response within {PATIENCE:?}")));
        let took = begun.elapsed();
        let calm = outages % 2 == 0 && shared.outages.load(Ordering::SeqCst) == outages;
        lock(&shared.tally).count(Came::of(answer, *denied), took, calm);
        if *stored && denied.is_none() {
            let gone = format!("{path}/{mode}-{duration}");
            // If this fails, the next creation gets "already exists", which still counts as
            // admitted.
            drop(timeout(PATIENCE, ask(&client, ("DELETE", &gone), None)).await);
        }
    }
}

impl Came {
    fn of(answer: Result<Value, String>, denied: Option<&str>) -> Self {
        // The API server checks for a name conflict only after admission.
        let refusal = answer.err().filter(|it| !it.contains("already exists"));
        match (refusal, denied) {
            (None, None) => Self::Right,
            (None, Some(why)) => Self::Wrong(format!("admitted, expected a denial with {why}")),
            (Some(said), Some(why)) if said.contains(why) => Self::Right,
            (Some(said), _) => {
                let judged = said.contains("denied the request");
                if judged && !UNABLE.iter().any(|it| said.contains(it)) {
                    Self::Wrong(said)
                } else {
                    Self::Unjudged(said)
                }
            }
        }
    }
}

impl Tally {
    fn count(&mut self, came: Came, took: Duration, calm: bool) {
        match came {
            Came::Right => self.right += 1,
            Came::Wrong(how) => self.wrong.push(how),
            Came::Unjudged(how) if calm => self.lost.push(how),
            Came::Unjudged(_) => self.away += 1,
        }
        if calm {
            self.in_calm += 1;
            self.late += usize::from(took > LATE);
            self.slowest = self.slowest.max(took);
        }
    }

    fn tell(&self, lasted: Duration) {
        let (wrong, lost) = (self.wrong.len(), self.lost.len());
        let all = self.right + wrong + lost + self.away;
        let a_second = all as u64 / lasted.as_secs().max(1);
        let in_calm = self.in_calm as u64 / self.calm.as_secs().max(1);
        println!(
            "requests: {all} in {lasted:.0?}, {a_second} per second, {in_calm} per second outside outages"
        );
        println!(
            "wrong verdicts: {wrong}, lost: {lost}, no verdict during an outage: {}",
            self.away
        );
        println!(
            "slow outside outages: {} over {LATE:?}, slowest {:.1?}",
            self.late, self.slowest
        );
    }

    fn must_be_right(&self) {
        let some = |all: &[String]| all.iter().take(5).cloned().collect::<Vec<_>>();
        assert!(
            self.wrong.is_empty(),
            "wrong verdicts: {:#?}",
            some(&self.wrong)
        );
        assert!(
            self.lost.is_empty(),
            "lost requests: {:#?}",
            some(&self.lost)
        );
        assert!(self.right > 0, "no request got the expected verdict");
    }
}

/// Asserts that memory use does not keep growing. Compares the minimum of each cycle of
/// disruptions, except the first, which is warm-up.
fn is_flat(held: &[u64]) {
    let rounds = held.chunks_exact(DISTURBANCES.len());
    let least: Vec<u64> = rounds.filter_map(|it| it.iter().min().copied()).collect();
    println!("memory of the surviving replica per cycle, in KiB: {least:?}");
    if let [_, second, .., last] = least.as_slice() {
        assert!(*last <= second + second / 5, "{least:?}");
    }
}

/// Asserts that recordings failed, which shows that the requests were served with a full disk.
fn is_full(guarded: &Guarded<'_>) {
    let page = guarded.guards.each[1].probe("/metrics").expect("metrics");
    let recorded = page
        .lines()
        .filter(|it| it.starts_with("firebreak_recorded"));
    let recorded: Vec<&str> = recorded.collect();
    println!("{}", recorded.join("\n"));
    let failed = recorded.iter().any(|it| it.contains("Failed"));
    assert!(failed, "the disk never filled up");
}
