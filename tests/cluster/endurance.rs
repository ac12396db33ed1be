//! `cargo test --release --test cluster -- endurance`: a hundred creations of chaos a second through the API server, while
//! certificates are renewed, guards replaced and killed, and the API server and etcd go away and come back. The guards have
//! the memory that their pods are permitted, and a disk for recordings that is soon full. At the end it is told how many
//! creations got another answer than they should have, none, or a late one.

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

/// So many ask, each so often: a hundred times a second together.
const CLIENTS: usize = 40;
const EVERY: Duration = Duration::from_millis(400);
/// The pods that each may hit. All but one may go, so that what was there a moment ago is in nobody's way.
const PODS: usize = 12;
/// An answer that takes longer is late, and one that takes so long is none.
const LATE: Duration = Duration::from_secs(1);
const PATIENCE: Duration = Duration::from_secs(10);
/// For how long nothing is done to the cluster between two disturbances, and for how long etcd hangs.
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

/// What each client creates in turn: how many pods it hits, for how long, whether it is stored, and for what it is denied.
const TURN: [(&str, &str, bool, Option<&str>); 4] = [
    ("one", "5m", true, None),
    ("all", "5m", true, Some("MinHealthyBreached")),
    ("one", "5m", false, None),
    ("one", "2h", true, Some("DurationExceeded")),
];

/// What a guard says that denies because it cannot judge.
const UNABLE: [&str; 4] = [
    "InventoryUnavailable",
    "ReservationFailed",
    "no verdict within",
    "too many requests",
];

/// What is done to a cluster, how, and whether somebody may go without a verdict meanwhile.
type Disturbance = (&'static str, fn(&mut Guarded<'_>, &Authority), bool);

const DISTURBANCES: [Disturbance; 5] = [
    ("a certificate is renewed", renew, false),
    ("a guard is replaced", replace, false),
    ("a guard is killed", kill, true),
    ("the API server is started anew", restart, true),
    ("etcd hangs", hang, true),
];

/// What became of the creations.
#[derive(Default)]
struct Tally {
    right: usize,
    /// Admitted, or denied, where it should have been the other way round.
    wrong: Vec<String>,
    /// Without a verdict, although nothing was away.
    lost: Vec<String>,
    /// Without one while something was.
    away: usize,
    /// How many there were while nothing was, and for how long that was so.
    in_calm: usize,
    calm: Duration,
    late: usize,
    slowest: Duration,
}

#[derive(Default)]
struct Shared {
    /// Odd while something is away.
    outages: AtomicUsize,
    tally: Mutex<Tally>,
}

/// What came of one creation.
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
    fs::create_dir_all(&records).expect("a folder of the run");
    let has_disk = may_mount(&records);
    let script = script(&records, has_disk);
    let record = format!("--record={}", records.display());
    let servers = Authority::new("firebreak bed: guards");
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

/// The namespace of a client.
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

/// Whether a disk may be mounted that one process alone sees.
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

/// What starts a guard: with no more memory than its pod may have, and a small disk of its own.
fn script(records: &Path, has_disk: bool) -> String {
    let begin = format!("ulimit -d {} || exit; exec", permitted());
    let mount = format!("mount -t tmpfs -o size=256k disk {}", records.display());
    if has_disk {
        format!("{begin} unshare --mount sh -c '{mount} && exec \"$@\"' sh \"$@\"")
    } else {
        format!("{begin} \"$@\"")
    }
}

/// The memory that a pod of the guard is permitted, in KiB.
fn permitted() -> u64 {
    let mut shipped = registrations("deployment.yaml").into_iter();
    let limit = "/spec/template/spec/containers/0/resources/limits/memory";
    let memory = shipped.find_map(|it| text(&it, limit).strip_suffix("Mi")?.parse::<u64>().ok());
    memory.expect("a limit in Mi") << 10
}

/// Does one thing after the other to the cluster until the time is over. The memory that the second guard, which nobody
/// replaces, held after each, in KiB.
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

/// A pod-failure that is called after what it says, so that the same always has the same name.
fn chaos(place: &str, mode: &str, duration: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": format!("{mode}-{duration}"), "namespace": place},
        "spec": {"action": "pod-failure", "mode": mode, "duration": duration,
            "selector": {"namespaces": [place], "labelSelectors": {"app": "ledger"}}}})
}

/// Creates one after the other, and deletes what was admitted. What could not be asked in time is not asked later.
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
        let answer = answer.unwrap_or_else(|_| Err(format!("no answer within {PATIENCE:?}")));
        let took = begun.elapsed();
        let calm = outages % 2 == 0 && shared.outages.load(Ordering::SeqCst) == outages;
        lock(&shared.tally).count(Came::of(answer, *denied), took, calm);
        if *stored && denied.is_none() {
            let gone = format!("{path}/{mode}-{duration}");
            // What is still there next time was admitted all the same.
            drop(timeout(PATIENCE, ask(&client, ("DELETE", &gone), None)).await);
        }
    }
}

impl Came {
    fn of(answer: Result<Value, String>, denied: Option<&str>) -> Self {
        // Whether a name is taken is looked at once it is admitted.
        let refusal = answer.err().filter(|it| !it.contains("already exists"));
        match (refusal, denied) {
            (None, None) => Self::Right,
            (None, Some(why)) => Self::Wrong(format!("admitted in spite of {why}")),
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
            "creations: {all} in {lasted:.0?}, {a_second} a second, {in_calm} with nothing away"
        );
        println!(
            "wrong: {wrong}, lost: {lost}, without a verdict while something was away: {}",
            self.away
        );
        println!(
            "late, with nothing away: {} over {LATE:?}, the slowest {:.1?}",
            self.late, self.slowest
        );
    }

    fn must_be_right(&self) {
        let some = |all: &[String]| all.iter().take(5).cloned().collect::<Vec<_>>();
        assert!(self.wrong.is_empty(), "wrong: {:#?}", some(&self.wrong));
        assert!(self.lost.is_empty(), "lost: {:#?}", some(&self.lost));
        assert!(self.right > 0, "nothing was asked");
    }
}

/// Fails when a guard holds more and more: by the least of each round of disturbances, the first of which it grows in.
fn is_flat(held: &[u64]) {
    let rounds = held.chunks_exact(DISTURBANCES.len());
    let least: Vec<u64> = rounds.filter_map(|it| it.iter().min().copied()).collect();
    println!("memory of the guard that lived on, in KiB, by rounds: {least:?}");
    if let [_, second, .., last] = least.as_slice() {
        assert!(*last <= second + second / 5, "{least:?}");
    }
}

/// The disk was full, and nobody waited for it.
fn is_full(guarded: &Guarded<'_>) {
    let page = guarded.guards.each[1].probe("/metrics").expect("metrics");
    let recorded = page
        .lines()
        .filter(|it| it.starts_with("firebreak_recorded"));
    let recorded: Vec<&str> = recorded.collect();
    println!("{}", recorded.join("\n"));
    let failed = recorded.iter().any(|it| it.contains("Failed"));
    assert!(failed, "there was room for every recording");
}
