//! Tests reservations against an in-memory ledger store. Concurrently admitted experiments never
//! violate a policy together, even if a replica stops midway.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::cluster::k8s::ledger_store::{
    KubeLedgerStore, LedgerStore, StoreError, VersionedLedger,
};
use firebreak::cluster::telemetry::metrics::metrics;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::ledger::{Ledger, Reservation, State, TENTATIVE_TIMEOUT, pod_health, settle};
use firebreak::model::inventory::{Inventory, Origin, find_live};
use firebreak::server::controller::ledger::run;
use firebreak::server::webhook::reservations::{JudgedRequest, Ledgers};
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::cluster::metrics::metric_value;
use crate::support::fake_api::FakeApi;
use crate::support::objects::{blast_radius_policy, object};
use crate::support::world::World;

/// Number of pods in the StatefulSet. `MIN_HEALTHY` of them must stay healthy.
const PODS: usize = 6;
const MIN_HEALTHY: usize = 3;
/// Number of single-pod experiments that can run concurrently.
const LIMIT: usize = PODS - MIN_HEALTHY;

fn now() -> Timestamp {
    "2026-10-01T10:00:00Z".parse().unwrap()
}

/// Returns an inventory with the given extra objects and a StatefulSet whose first `ready` pods are
/// ready.
fn inventory(ready: usize, chaos: &[Object]) -> Arc<Inventory> {
    let labels = json!({"app": "ledger"});
    let pod = |index: usize| {
        let status = if index < ready { "True" } else { "False" };
        object(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("ledger-{index}"), "namespace": "payments", "labels": labels,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
                    "uid": "1", "controller": true}]},
            "spec": {"containers": [{"name": "ledger", "image": "ledger"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": status}]}}))
    };
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "ledger", "namespace": "payments"},
        "spec": {"replicas": PODS, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
    let mut objects: Vec<Object> = (0..PODS).map(pod).collect();
    objects.push(object(set));
    Arc::new(World::from_objects(objects.iter().chain(chaos)).live_inventory())
}

fn view(ready: usize, chaos: &[Object]) -> View {
    let policy = blast_radius_policy("p", &json!({"limits": {"minHealthy": MIN_HEALTHY}}));
    View { inventory: inventory(ready, chaos), policies: Arc::new(World::new([policy]).policies()) }
}

/// Returns a `pod-failure` PodChaos that targets any one pod.
fn chaos(name: &str, uid: &str) -> Object {
    object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": "payments", "uid": uid},
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
            "selector": {"namespaces": ["payments"], "labelSelectors": {"app": "ledger"}}}}))
}

fn create(name: &str, uid: &str) -> Request {
    Request::create(chaos(name, uid), User::named("engineer"))
}

/// In-memory ledger store that simulates races and outages.
#[derive(Default)]
pub(super) struct MemoryStore {
    ledgers: Mutex<BTreeMap<String, (u64, Ledger)>>,
    writes: Mutex<u64>,
    unavailable: Mutex<bool>,
    /// Whether the next list request hangs forever.
    hang_next_list: Mutex<bool>,
    /// Latency of reading one ledger.
    read_latency: Option<Duration>,
}

impl MemoryStore {
    fn pages(&self) -> BTreeMap<String, (u64, Ledger)> {
        self.ledgers.lock().unwrap().clone()
    }

    fn holders(&self) -> Vec<String> {
        let stored = self.pages();
        let all = stored.values().flat_map(|(_, entry)| &entry.reservations);
        all.map(|it| it.holder().name.clone()).collect()
    }

    fn check_available(&self) -> Result<(), StoreError> {
        let unavailable = *self.unavailable.lock().unwrap();
        if unavailable { Err(StoreError::Failed("etcd is unavailable".to_owned())) } else { Ok(()) }
    }

    /// Yields a random number of times, to simulate network latency.
    async fn simulate_latency() {
        for _ in 0..fastrand::u8(0..4) {
            tokio::task::yield_now().await;
        }
    }

    fn replace(&self, name: &str, entry: &VersionedLedger) -> Result<(), StoreError> {
        self.check_available()?;
        let mut stored = self.ledgers.lock().unwrap();
        let version = stored.get(name).map(|it| it.0.to_string());
        if version != entry.version {
            return Err(StoreError::Conflict);
        }
        let mut writes = self.writes.lock().unwrap();
        *writes += 1;
        stored.insert(name.to_owned(), (*writes, entry.ledger.clone()));
        Ok(())
    }
}

impl LedgerStore for MemoryStore {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>> {
        Box::pin(async move {
            Self::simulate_latency().await;
            if let Some(latency) = self.read_latency {
                tokio::time::sleep(latency).await;
            }
            self.check_available()?;
            let found = self.pages().remove(name);
            Ok(found.map_or_else(VersionedLedger::default, to_stored))
        })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>> {
        Box::pin(async move {
            let silent = std::mem::take(&mut *self.hang_next_list.lock().unwrap());
            if silent {
                std::future::pending::<()>().await;
            }
            self.check_available()?;
            let stored = self.pages().into_iter();
            Ok(stored.map(|(name, it)| (name, to_stored(it))).collect())
        })
    }

    fn write<'a>(
        &'a self,
        name: &'a str,
        entry: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        Box::pin(async move {
            Self::simulate_latency().await;
            let result = self.replace(name, entry);
            Self::simulate_latency().await;
            result
        })
    }

    fn remove<'a>(
        &'a self,
        name: &'a str,
        entry: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        Box::pin(async move {
            self.replace(name, entry)?;
            self.ledgers.lock().unwrap().remove(name);
            Ok(())
        })
    }
}

fn to_stored((version, ledger): (u64, Ledger)) -> VersionedLedger {
    VersionedLedger { ledger, version: Some(version.to_string()) }
}

async fn admit(ledgers: &Ledgers, view: &View, request: &Request, now: Timestamp) -> Verdict {
    let verdict = judge(&view.inventory, &view.policies, request, now);
    let verdict = &verdict;
    let admitted = JudgedRequest { instead: None, view, request, verdict, now };
    ledgers.admit(admitted).await
}

fn allowed(verdict: &Verdict) -> bool {
    verdict.decision == Decision::Allow
}

fn first_reason(verdict: &Verdict) -> &str {
    verdict.violations[0].reason_name()
}

#[tokio::test]
async fn concurrent_requests_are_admitted_exactly_up_to_the_limit() {
    let waited = || metric_value(&metrics().encode(), "firebreak_reservation_wait_seconds_count");
    let before = waited();
    for seed in 0..50 {
        fastrand::seed(seed);
        let store = Arc::new(MemoryStore::default());
        let replicas: Vec<Ledgers> = (0..2).map(|_| Ledgers::new(store.clone())).collect();
        let view = view(PODS, &[]);
        let requests: Vec<Request> =
            (0..20).map(|it| create(&format!("kill-{it}"), &format!("uid-{it}"))).collect();
        let admissions = requests.iter().enumerate().map(|(at, request)| {
            let replica = &replicas[at % replicas.len()];
            admit(replica, &view, request, now())
        });
        let verdicts = futures::future::join_all(admissions).await;
        let admitted = verdicts.iter().filter(|it| allowed(it)).count();
        assert_eq!(admitted, LIMIT, "seed {seed}: {verdicts:#?}");
        assert_eq!(store.holders().len(), LIMIT, "seed {seed}");
        let denied = verdicts.iter().filter(|it| !allowed(it));
        for verdict in denied {
            assert_eq!(first_reason(verdict), "MinHealthyBreached", "{}", verdict.explain());
            let names = verdict
                .warnings
                .iter()
                .filter(|it| it.plain().contains("was admitted and has not been observed yet"));
            assert_eq!(names.count(), LIMIT, "{:?}", verdict.warnings);
        }
    }
    // Concurrent tests record into the same histogram.
    assert!(waited() - before >= 50.0 * 20.0);
}

#[tokio::test]
async fn dry_run_reads_ledgers_but_never_writes() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    let dry = |name: &str| Request { dry_run: true, ..create(name, name) };
    assert!(allowed(&admit(&ledgers, &view, &dry("dry"), now()).await));
    assert!(store.pages().is_empty());
    for name in ["a", "b", "c"] {
        assert!(allowed(&admit(&ledgers, &view, &create(name, name), now()).await));
    }
    let before = store.pages();
    let verdict = admit(&ledgers, &view, &dry("dry"), now()).await;
    assert_eq!(first_reason(&verdict), "MinHealthyBreached");
    assert_eq!(store.pages(), before);
}

#[tokio::test(start_paused = true)]
async fn dry_runs_neither_wait_nor_block_other_requests() {
    let store = Arc::new(MemoryStore {
        read_latency: Some(Duration::from_millis(200)),
        ..MemoryStore::default()
    });
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    let dry = Request { dry_run: true, ..create("dry", "dry") };
    let real = create("real", "real");
    let all = std::iter::repeat_n(&dry, 100).chain([&real]);
    let admissions = all.map(|it| admit(&ledgers, &view, it, now()));
    for verdict in futures::future::join_all(admissions).await {
        assert!(allowed(&verdict), "{}", verdict.explain());
    }
    assert_eq!(store.holders(), ["real"]);
}

#[tokio::test]
async fn retried_request_replaces_its_own_reservation() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    for name in ["a", "b"] {
        assert!(allowed(&admit(&ledgers, &view, &create(name, name), now()).await));
    }
    // The response was lost, so the client retries the same object with a new UID.
    for uid in ["first", "second", "third"] {
        let verdict = admit(&ledgers, &view, &create("c", uid), now()).await;
        assert!(allowed(&verdict), "{uid}: {}", verdict.explain());
    }
    assert_eq!(store.holders(), ["a", "b", "c"]);
    let stored = store.pages();
    let all = stored.values().flat_map(|(_, entry)| &entry.reservations);
    let uids: Vec<&str> = all.map(|it| it.uid.as_str()).collect();
    assert_eq!(uids, ["a", "b", "third"]);
    assert!(!allowed(&admit(&ledgers, &view, &create("d", "d"), now()).await));
}

#[tokio::test]
async fn same_name_with_different_spec_is_reserved_separately() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    let with = |mode: &str, uid: &str| {
        let mut value = chaos("a", uid).value().clone();
        value["spec"]["mode"] = json!("fixed");
        value["spec"]["value"] = json!(mode);
        Request::create(object(value), User::named("engineer"))
    };
    assert!(allowed(&admit(&ledgers, &view, &with("2", "x"), now()).await));
    // Either of the two may be created, so both count: together they would take four of six pods.
    assert!(!allowed(&admit(&ledgers, &view, &with("3", "y"), now()).await));
    assert_eq!(store.holders(), ["a"]);
    assert!(allowed(&admit(&ledgers, &view, &with("1", "z"), now()).await));
    assert_eq!(store.holders(), ["a", "a"]);
}

fn reservation(uid: &str) -> Reservation {
    Reservation {
        object: chaos("a", uid),
        uid: uid.to_owned(),
        state: State::Tentative,
        since: now().to_string(),
        pods: Vec::new(),
    }
}

#[test]
fn withdraw_removes_only_the_matching_reservation() {
    let mut ledger = Ledger::default();
    ledger.insert(reservation("admitted"));
    ledger.withdraw(&reservation("denied"));
    assert_eq!(ledger.reservations, [reservation("admitted")]);
    ledger.withdraw(&reservation("admitted"));
    assert!(ledger.reservations.is_empty());
}

#[tokio::test]
async fn unavailable_ledger_denies_request_that_needs_reservation() {
    let store = Arc::new(MemoryStore::default());
    *store.unavailable.lock().unwrap() = true;
    let ledgers = Ledgers::new(store.clone());
    let verdict = admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    assert_eq!(first_reason(&verdict), "ReservationFailed");
    assert!(verdict.explain().contains("etcd is unavailable"), "{}", verdict.explain());
}

#[tokio::test]
async fn missing_ledger_crd_is_reported_with_the_fix() {
    let api = FakeApi::default();
    api.configure(|settings| settings.only_served_kinds = true);
    let store = KubeLedgerStore::new(api.client(), "firebreak");
    let ledgers = Ledgers::new(Arc::new(store));
    let verdict = admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    assert_eq!(first_reason(&verdict), "ReservationFailed");
    let explanation = verdict.explain();
    let missing = "the BlastLedger CRD is not installed";
    assert!(explanation.contains(missing), "{explanation}");
    assert!(explanation.contains("firebreak crds"), "{explanation}");
}

#[tokio::test]
async fn corrupt_ledger_does_not_hide_other_ledgers() {
    let api = FakeApi::default();
    let valid = chaos("a", "a").value().clone();
    for (name, object) in [("sound", valid), ("spoilt", json!({}))] {
        let holder =
            json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "name": "a"});
        let reservation = json!({"holder": holder, "state": "Confirmed", "since": now().to_string(),
            "object": object});
        let ledger = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastLedger",
            "metadata": {"name": name, "namespace": "firebreak"},
            "spec": {"of": "StatefulSet shop/web", "reservations": [reservation]}});
        api.put(ledger);
    }
    let all = KubeLedgerStore::new(api.client(), "firebreak").all().await;
    let names: Vec<String> = all.unwrap().into_iter().map(|(name, _)| name).collect();
    assert_eq!(names, ["sound"]);
}

#[tokio::test]
async fn observed_object_and_its_reservation_count_once() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    for name in ["a", "b"] {
        assert!(allowed(&admit(&ledgers, &empty, &create(name, name), now()).await));
    }
    let observed = view(PODS, &[chaos("a", "a"), chaos("b", "b")]);
    let verdict = admit(&ledgers, &observed, &create("c", "c"), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    assert!(!allowed(&admit(&ledgers, &observed, &create("d", "d"), now()).await));
}

#[tokio::test]
async fn clock_skew_between_replicas_does_not_affect_the_limit() {
    let store = Arc::new(MemoryStore::default());
    let early = Ledgers::new(store.clone());
    let late = Ledgers::new(store.clone());
    let skew = SignedDuration::from_mins(5);
    let view = view(PODS, &[]);
    let mut admitted = 0;
    for at in 0..8 {
        let name = format!("kill-{at}");
        let (ledgers, now) = match at % 2 {
            0 => (&early, now() - skew),
            _ => (&late, now() + skew),
        };
        admitted += usize::from(allowed(&admit(ledgers, &view, &create(&name, &name), now).await));
    }
    assert_eq!(admitted, LIMIT);
}

/// Runs the ledger controller against `view` for the given time.
async fn reconcile_for(store: &Arc<MemoryStore>, view: View, time: Duration) {
    let controller = run(store.clone(), Arc::new(view), None);
    assert!(tokio::time::timeout(time, controller).await.is_err());
}

fn states(store: &MemoryStore) -> Vec<String> {
    let stored = store.pages();
    let all = stored.values().flat_map(|(_, entry)| &entry.reservations);
    all.map(|it| format!("{} {:?}", it.holder().name, it.state)).collect()
}

#[tokio::test(start_paused = true)]
async fn unused_reservation_expires() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    // The replica dies after writing the ledger and before responding: the reservation exists, but
    // the object never will.
    for name in ["a", "b", "c"] {
        admit(&ledgers, &empty, &create(name, name), now()).await;
    }
    let almost = TENTATIVE_TIMEOUT.checked_sub(Duration::from_secs(10)).unwrap();
    reconcile_for(&store, empty.clone(), almost).await;
    assert_eq!(store.holders().len(), LIMIT);
    assert!(!allowed(&admit(&ledgers, &empty, &create("d", "d"), now()).await));
    reconcile_for(&store, empty.clone(), TENTATIVE_TIMEOUT + Duration::from_secs(10)).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
    assert!(allowed(&admit(&ledgers, &empty, &create("d", "d"), now()).await));
}

#[tokio::test(start_paused = true)]
async fn hung_list_request_does_not_prevent_expiry() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    admit(&ledgers, &empty, &create("a", "a"), now()).await;
    *store.hang_next_list.lock().unwrap() = true;
    reconcile_for(&store, empty, TENTATIVE_TIMEOUT * 2).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn confirmed_reservation_is_held_until_victims_recover() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    let long = Duration::from_hours(5);
    let live = view(PODS, &[chaos("a", "a")]);
    reconcile_for(&store, live, long).await;
    assert_eq!(states(&store), ["a Confirmed"]);
    // The chaos object is gone, but one pod is still down.
    reconcile_for(&store, view(PODS - 1, &[]), Duration::from_mins(29)).await;
    assert_eq!(states(&store), ["a Releasing"]);
    let unknown = View {
        inventory: Arc::new(Inventory::new_unavailable("the API server is unreachable")),
        ..view(PODS, &[])
    };
    reconcile_for(&store, unknown, long).await;
    assert_eq!(states(&store), ["a Releasing"]);
    reconcile_for(&store, view(PODS, &[]), Duration::from_secs(6)).await;
    assert!(store.pages().is_empty());
}

#[tokio::test(start_paused = true)]
async fn reservation_is_released_although_a_victim_never_recovers() {
    let store = Arc::new(MemoryStore::default());
    admit(&Ledgers::new(store.clone()), &view(PODS, &[]), &create("a", "a"), now()).await;
    reconcile_for(&store, view(PODS, &[chaos("a", "a")]), Duration::from_mins(1)).await;
    reconcile_for(&store, view(PODS - 1, &[]), Duration::from_mins(31)).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

/// Returns the state of a reservation whose object does not exist, after the timeout has expired
/// and with `ready` pods ready.
fn settled_state(state: State, ready: usize) -> Option<State> {
    let reservation = Reservation { state, ..reservation("a") };
    let ledger = Ledger { reservations: vec![reservation], ..Ledger::default() };
    let settled = settle(&ledger, &inventory(ready, &[]), |_| TENTATIVE_TIMEOUT);
    settled.reservations.first().map(|it| it.state)
}

#[test]
fn tentative_reservation_expires_despite_unready_pods() {
    assert_eq!(settled_state(State::Tentative, PODS - 1), None);
}

#[test]
fn reservation_without_recorded_health_waits_for_all_pods() {
    let state = settled_state(State::Confirmed, PODS - 1);
    assert_eq!(state, Some(State::Releasing));
    assert_eq!(settled_state(State::Confirmed, PODS), None);
}

#[tokio::test(start_paused = true)]
async fn release_ignores_pods_that_were_down_before_admission() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let short = view(PODS - 1, &[]);
    admit(&ledgers, &short, &create("a", "a"), now()).await;
    let one_pass = Duration::from_secs(6);
    reconcile_for(&store, view(PODS - 1, &[chaos("a", "a")]), one_pass).await;
    // A second pod has gone down since the admission.
    reconcile_for(&store, view(PODS - 2, &[]), one_pass).await;
    assert_eq!(states(&store), ["a Releasing"]);
    reconcile_for(&store, short, one_pass).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn steady_state_causes_no_ledger_writes() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    let live = view(PODS, &[chaos("a", "a")]);
    reconcile_for(&store, live.clone(), Duration::from_secs(6)).await;
    let writes = *store.writes.lock().unwrap();
    reconcile_for(&store, live, Duration::from_hours(1)).await;
    assert_eq!(*store.writes.lock().unwrap(), writes);
}

/// Returns the stored chaos object `a` with the given `resourceVersion` and number of target pods.
fn stored_chaos(version: u64, pods: u64) -> Value {
    let mut value = chaos("a", "a").value().clone();
    value["metadata"]["resourceVersion"] = json!(version.to_string());
    value["spec"]["mode"] = json!("fixed");
    value["spec"]["value"] = json!(pods.to_string());
    value
}

/// Returns an UPDATE request. The new object still carries the `resourceVersion` of the old one.
fn update(old: &Value, new: Value) -> Request {
    Request {
        operation: Operation::Update,
        old_object: Some(object(old.clone())),
        ..Request::create(object(new), User::named("engineer"))
    }
}

#[tokio::test(start_paused = true)]
async fn resumed_experiment_stays_tentative_until_observed() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let mut paused = stored_chaos(7, 3);
    paused["metadata"]["annotations"] = json!({"experiment.chaos-mesh.org/pause": "true"});
    paused["status"]["experiment"] = json!({"desiredPhase": "Stop"});
    let before = view(PODS, &[object(paused.clone())]);
    let verdict = admit(&ledgers, &before, &update(&paused, stored_chaos(7, 3)), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    reconcile_for(&store, before.clone(), Duration::from_mins(1)).await;
    assert_eq!(states(&store), ["a Tentative"]);
    let other = create("b", "b");
    assert!(!allowed(&admit(&ledgers, &before, &other, now()).await));
    let after = view(PODS, &[object(stored_chaos(8, 3))]);
    reconcile_for(&store, after, Duration::from_secs(6)).await;
    assert_eq!(states(&store), ["a Confirmed"]);
}

#[tokio::test(start_paused = true)]
async fn object_that_reuses_a_name_stays_tentative_until_observed() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let mut over = stored_chaos(7, 1);
    over["metadata"]["uid"] = json!("earlier");
    over["status"]["experiment"] = json!({"desiredPhase": "Stop"});
    let before = view(PODS, &[object(over)]);
    assert!(allowed(&admit(&ledgers, &before, &create("a", "a"), now()).await));
    reconcile_for(&store, before.clone(), Duration::from_mins(1)).await;
    assert_eq!(states(&store), ["a Tentative"]);
    // Another admission controller denied the request.
    reconcile_for(&store, before, TENTATIVE_TIMEOUT + Duration::from_secs(10)).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn update_counts_in_addition_to_old_object_until_observed() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let old = stored_chaos(7, 1);
    let before = view(PODS, &[object(old.clone())]);
    let verdict = admit(&ledgers, &before, &update(&old, stored_chaos(7, 2)), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let other = create("b", "b");
    assert!(!allowed(&admit(&ledgers, &before, &other, now()).await));
    // If the update is never stored, the old object still exists.
    reconcile_for(&store, before, TENTATIVE_TIMEOUT + Duration::from_secs(10)).await;
    assert_eq!(states(&store), ["a Confirmed"]);
    let after = view(PODS, &[object(stored_chaos(8, 2))]);
    let verdict = admit(&ledgers, &after, &other, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
}

#[tokio::test]
async fn step_inherits_deadline_of_reserved_but_unobserved_workflow() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let policy = blast_radius_policy("p", &json!({"limits": {"maxDuration": "10m"}}));
    let view = View { policies: Arc::new(World::new([policy]).policies()), ..view(PODS, &[]) };
    let mut step = chaos("fail-x7k2p", "s").value().clone();
    step["metadata"]["labels"] = json!({"chaos-mesh.org/workflow": "drill"});
    step["spec"].as_object_mut().unwrap().remove("duration");
    let template = json!({"name": "fail", "templateType": "PodChaos", "deadline": "5m",
        "podChaos": step["spec"]});
    let workflow = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
        "metadata": {"name": "drill", "namespace": "payments", "uid": "w"},
        "spec": {"entry": "fail", "templates": [template]}});
    let by = |user: &str| Request::create(object(step.clone()), User::named(user));
    let tool = "system:serviceaccount:chaos-mesh:chaos-controller-manager";
    let early = admit(&ledgers, &view, &by(tool), now()).await;
    assert_eq!(first_reason(&early), "DurationMissing");
    assert!(store.pages().is_empty());
    *store.unavailable.lock().unwrap() = true;
    let during_outage = admit(&ledgers, &view, &by(tool), now()).await;
    assert_eq!(first_reason(&during_outage), "DurationMissing");
    let mut warnings = during_outage.warnings.iter();
    assert!(warnings.any(|it| it.plain().contains("etcd is unavailable")));
    *store.unavailable.lock().unwrap() = false;
    let workflow = Request::create(object(workflow), User::named("engineer"));
    let verdict = admit(&ledgers, &view, &workflow, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    // Any user can set the workflow label.
    let spoofed = admit(&ledgers, &view, &by("engineer"), now()).await;
    assert_eq!(first_reason(&spoofed), "DurationMissing");
    let verdict = admit(&ledgers, &view, &by(tool), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    assert_eq!(store.holders(), ["drill", "fail-x7k2p"]);
}

#[tokio::test]
async fn pod_is_attributed_to_reserved_but_unobserved_job() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let policy = blast_radius_policy("p", &json!({"limits": {"maxConcurrent": 1}}));
    let view = View { policies: Arc::new(World::new([policy]).policies()), ..view(PODS, &[]) };
    let labels = json!({"chaos-experiment": "clean"});
    let container = json!({"name": "a", "image": "kubectl",
        "command": ["sh", "-c", "kubectl delete pod ledger-0"]});
    let spec = json!({"restartPolicy": "Never", "containers": [container]});
    let job = json!({"apiVersion": "batch/v1", "kind": "Job",
        "metadata": {"name": "clean", "namespace": "payments", "uid": "j"},
        "spec": {"activeDeadlineSeconds": 300, "template": {"metadata": {"labels": labels}, "spec": spec}}});
    let owner =
        json!({"apiVersion": "batch/v1", "kind": "Job", "name": "clean", "controller": true});
    let pod = json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "clean-x7k2p", "namespace": "payments", "labels": labels,
            "ownerReferences": [owner]},
        "spec": spec});
    let job = Request::create(object(job), User::named("engineer"));
    let verdict = admit(&ledgers, &view, &job, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let controller = "system:serviceaccount:kube-system:job-controller";
    for (user, expected) in [(controller, true), ("engineer", false)] {
        let request = Request::create(object(pod.clone()), User::named(user));
        let verdict = admit(&ledgers, &view, &request, now()).await;
        assert_eq!(allowed(&verdict), expected, "{}", verdict.explain());
        assert_eq!(store.holders(), ["clean"], "{user}");
    }
}

/// Returns two StatefulSets of two pods each, under one PodDisruptionBudget with
/// `maxUnavailable: 1`.
fn shared_pdb_view() -> View {
    let mut objects = Vec::new();
    for set in ["orders", "stock"] {
        let labels = json!({"app": "shop", "set": set});
        objects.push(object(json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": set, "namespace": "payments"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}})));
        for index in 0..2 {
            objects.push(object(json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("{set}-{index}"), "namespace": "payments", "labels": labels,
                    "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": set,
                        "uid": "1", "controller": true}]},
                "spec": {"containers": [{"name": "a", "image": "a"}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})));
        }
    }
    objects.push(object(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "shop", "namespace": "payments"},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "shop"}}}})));
    let policy = blast_radius_policy("p", &json!({"limits": {"respectBudgets": true}}));
    View {
        inventory: Arc::new(Inventory::from_objects(&objects, Origin::Recorded)),
        policies: Arc::new(World::new([policy]).policies()),
    }
}

#[tokio::test]
async fn workloads_under_one_pdb_share_its_ledger() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let view = shared_pdb_view();
    let fail = |set: &str| {
        let mut value = chaos(set, set).value().clone();
        value["spec"]["selector"]["labelSelectors"] = json!({"set": set});
        Request::create(object(value), User::named("engineer"))
    };
    assert!(allowed(&admit(&ledgers, &view, &fail("orders"), now()).await));
    let subjects: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(subjects, ["PodDisruptionBudget payments/shop", "StatefulSet payments/orders"]);
    let second = admit(&ledgers, &view, &fail("stock"), now()).await;
    assert_eq!(first_reason(&second), "BudgetExceeded");
}

#[test]
fn ledger_counts_only_the_pods_of_its_subject() {
    let view = shared_pdb_view();
    for (subject, pods) in [
        ("PodDisruptionBudget payments/shop", Some((4, 4))),
        ("StatefulSet payments/orders", Some((2, 2))),
        ("StatefulSet payments/shop", None),
    ] {
        assert_eq!(pod_health(subject, &view.inventory), pods, "{subject}");
    }
}

#[tokio::test]
async fn single_workload_pdb_needs_no_separate_ledger() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "ledger", "namespace": "payments"},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "ledger"}}}});
    let view = view(PODS, &[object(budget)]);
    let verdict = admit(&ledgers, &view, &create("a", "a"), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let subjects: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(subjects, ["StatefulSet payments/ledger"]);
}

/// Returns a sharded database of three single-pod units, with the given units not ready, plus the
/// given chaos objects.
fn sharded(unready: &[&str], chaos: &[Object]) -> View {
    let cluster = json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
        "metadata": {"name": "m", "namespace": "payments"},
        "spec": {"crVersion": "1.20.0", "sharding": {"enabled": true},
            "replsets": [{"name": "rs0", "size": 1}, {"name": "rs1", "size": 1}]}});
    let pod = |(unit, component): (&str, &str)| {
        let ready = if unready.contains(&unit) { "False" } else { "True" };
        object(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("m-{unit}-0"), "namespace": "payments",
                "labels": {"app": "ledger", "app.kubernetes.io/instance": "m",
                    "app.kubernetes.io/component": component,
                    "app.kubernetes.io/name": "percona-server-mongodb",
                    "app.kubernetes.io/replset": unit}},
            "spec": {"containers": [{"name": "mongod", "image": "mongod"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}}))
    };
    let pods = [("cfg", "cfg"), ("rs0", "mongod"), ("rs1", "mongod")].map(pod);
    let mut objects = vec![object(cluster)];
    objects.extend(pods);
    objects.extend(chaos.iter().cloned());
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let live = find_live(&objects, &inventory);
    let policy = blast_radius_policy("p", &json!({"limits": {"maxDuration": "1h"}}));
    View {
        inventory: Arc::new(inventory.with_live(live)),
        policies: Arc::new(World::new([policy]).policies()),
    }
}

#[tokio::test(start_paused = true)]
async fn database_units_share_a_ledger_and_are_released_together() {
    let store = Arc::new(MemoryStore::default());
    let ledgers = Ledgers::new(store.clone());
    let mut all = chaos("a", "a").value().clone();
    all["spec"]["mode"] = json!("all");
    let all = object(all);
    let request = Request::create(all.clone(), User::named("engineer"));
    let verdict = admit(&ledgers, &sharded(&[], &[]), &request, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let subjects: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(subjects, ["PerconaServerMongoDB payments/m"]);
    let one_pass = Duration::from_secs(6);
    reconcile_for(&store, sharded(&[], &[all]), one_pass).await;
    for unit in ["rs0", "rs1"] {
        reconcile_for(&store, sharded(&[unit], &[]), one_pass).await;
        assert_eq!(states(&store), ["a Releasing"], "{unit}");
    }
    reconcile_for(&store, sharded(&[], &[]), one_pass).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}
