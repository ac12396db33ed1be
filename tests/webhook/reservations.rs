//! Tests reservations against an in-memory ledger store. Concurrently admitted experiments never
//! violate a policy together, even if a replica stops midway.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use firebreak::controller::ledger::keep;
use firebreak::inventory::{Inventory, Origin, live};
use firebreak::judge::{Decision, Verdict, judge};
use firebreak::k8s::ledger_store::{Cluster, Page, Refused, Store};
use firebreak::k8s::view::View;
use firebreak::ledger::{Ledger, PATIENCE, Reservation, State, healthy_of, settle};
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::request::{Operation, Request, User};
use firebreak::telemetry::metrics::metrics;
use firebreak::webhook::reservations::{Admitted, Ledgers};
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::server::metrics::counted;
use crate::support::fake_api::FakeApi;

/// Number of pods in the StatefulSet. `MIN_HEALTHY` of them must stay healthy.
const PODS: usize = 6;
const KEPT: usize = 3;
/// Number of single-pod experiments that can run concurrently.
const LIMIT: usize = PODS - KEPT;

fn now() -> Timestamp {
    "2026-10-01T10:00:00Z".parse().unwrap()
}

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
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
    objects.extend(chaos.iter().cloned());
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let live = live(&objects, &inventory);
    Arc::new(inventory.with_live(live))
}

fn view(ready: usize, chaos: &[Object]) -> View {
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"minHealthy": KEPT}}});
    View {
        inventory: inventory(ready, chaos),
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
    }
}

/// Returns a `pod-failure` PodChaos that targets any one pod.
fn chaos(name: &str, uid: &str) -> Object {
    object(
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": "payments", "uid": uid},
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
            "selector": {"namespaces": ["payments"], "labelSelectors": {"app": "ledger"}}}}),
    )
}

fn create(name: &str, uid: &str) -> Request {
    Request::create(chaos(name, uid), User::named("engineer"))
}

/// In-memory ledger store that simulates races and outages.
#[derive(Default)]
struct Memory {
    pages: Mutex<BTreeMap<String, (u64, Ledger)>>,
    writes: Mutex<u64>,
    away: Mutex<bool>,
    /// Whether the next list request hangs forever.
    silent: Mutex<bool>,
    /// Latency of reading one ledger.
    slow: Option<Duration>,
}

impl Memory {
    fn pages(&self) -> BTreeMap<String, (u64, Ledger)> {
        self.pages.lock().unwrap().clone()
    }

    fn holders(&self) -> Vec<String> {
        let pages = self.pages();
        let all = pages.values().flat_map(|(_, page)| &page.reservations);
        all.map(|it| it.holder().name.clone()).collect()
    }

    fn is_away(&self) -> Result<(), Refused> {
        let away = *self.away.lock().unwrap();
        if away {
            Err(Refused::Failed("etcd is unavailable".to_owned()))
        } else {
            Ok(())
        }
    }

    /// Yields a random number of times, to simulate network latency.
    async fn travel() {
        for _ in 0..fastrand::u8(0..4) {
            tokio::task::yield_now().await;
        }
    }

    fn replace(&self, name: &str, page: &Page) -> Result<(), Refused> {
        self.is_away()?;
        let mut pages = self.pages.lock().unwrap();
        let version = pages.get(name).map(|it| it.0.to_string());
        if version != page.version {
            return Err(Refused::Conflict);
        }
        let mut writes = self.writes.lock().unwrap();
        *writes += 1;
        pages.insert(name.to_owned(), (*writes, page.ledger.clone()));
        Ok(())
    }
}

impl Store for Memory {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Page, Refused>> {
        Box::pin(async move {
            Self::travel().await;
            if let Some(takes) = self.slow {
                tokio::time::sleep(takes).await;
            }
            self.is_away()?;
            let found = self.pages().remove(name);
            Ok(found.map_or_else(Page::default, page))
        })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, Page)>, Refused>> {
        Box::pin(async move {
            let silent = std::mem::take(&mut *self.silent.lock().unwrap());
            if silent {
                std::future::pending::<()>().await;
            }
            self.is_away()?;
            let pages = self.pages().into_iter();
            Ok(pages.map(|(name, it)| (name, page(it))).collect())
        })
    }

    fn write<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        Box::pin(async move {
            Self::travel().await;
            let written = self.replace(name, page);
            Self::travel().await;
            written
        })
    }

    fn remove<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        Box::pin(async move {
            self.replace(name, page)?;
            self.pages.lock().unwrap().remove(name);
            Ok(())
        })
    }
}

fn page((version, ledger): (u64, Ledger)) -> Page {
    Page {
        ledger,
        version: Some(version.to_string()),
    }
}

async fn admit(ledgers: &Ledgers, view: &View, request: &Request, now: Timestamp) -> Verdict {
    let verdict = judge(&view.inventory, &view.policies, request, now);
    let verdict = &verdict;
    let admitted = Admitted {
        instead: None,
        view,
        request,
        verdict,
        now,
    };
    ledgers.admit(admitted).await
}

fn allowed(verdict: &Verdict) -> bool {
    verdict.decision == Decision::Allow
}

fn word(verdict: &Verdict) -> &str {
    verdict.violations[0].word()
}

#[tokio::test]
async fn of_many_at_once_exactly_as_many_are_admitted_as_fit() {
    let waited = || {
        counted(
            &metrics().page(),
            "firebreak_reservation_wait_seconds_count",
        )
    };
    let before = waited();
    for seed in 0..50 {
        fastrand::seed(seed);
        let store = Arc::new(Memory::default());
        let replicas: Vec<Ledgers> = (0..2).map(|_| Ledgers::new(store.clone())).collect();
        let view = view(PODS, &[]);
        let requests: Vec<Request> = (0..20)
            .map(|it| create(&format!("kill-{it}"), &format!("uid-{it}")))
            .collect();
        let asked = requests.iter().enumerate().map(|(at, request)| {
            let replica = &replicas[at % replicas.len()];
            admit(replica, &view, request, now())
        });
        let verdicts = futures::future::join_all(asked).await;
        let admitted = verdicts.iter().filter(|it| allowed(it)).count();
        assert_eq!(admitted, LIMIT, "seed {seed}: {verdicts:#?}");
        assert_eq!(store.holders().len(), LIMIT, "seed {seed}");
        let denied = verdicts.iter().filter(|it| !allowed(it));
        for verdict in denied {
            assert_eq!(word(verdict), "MinHealthyBreached", "{}", verdict.explain());
            let names = verdict
                .warnings
                .iter()
                .filter(|it| it.contains("was admitted and has not been observed yet"));
            assert_eq!(names.count(), LIMIT, "{:?}", verdict.warnings);
        }
    }
    // Concurrent tests record into the same histogram.
    assert!(waited() - before >= 50.0 * 20.0);
}

#[tokio::test]
async fn a_dry_run_reads_and_never_writes() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    let dry = |name: &str| Request {
        dry_run: true,
        ..create(name, name)
    };
    assert!(allowed(&admit(&ledgers, &view, &dry("dry"), now()).await));
    assert!(store.pages().is_empty());
    for name in ["a", "b", "c"] {
        assert!(allowed(
            &admit(&ledgers, &view, &create(name, name), now()).await
        ));
    }
    let before = store.pages();
    let verdict = admit(&ledgers, &view, &dry("dry"), now()).await;
    assert_eq!(word(&verdict), "MinHealthyBreached");
    assert_eq!(store.pages(), before);
}

#[tokio::test(start_paused = true)]
async fn dry_runs_wait_for_nobody_and_keep_nobody_waiting() {
    let store = Arc::new(Memory {
        slow: Some(Duration::from_millis(200)),
        ..Memory::default()
    });
    let (ledgers, view) = (Ledgers::new(store.clone()), view(PODS, &[]));
    let dry = Request {
        dry_run: true,
        ..create("dry", "dry")
    };
    let real = create("real", "real");
    let all = std::iter::repeat_n(&dry, 100).chain([&real]);
    let asked = all.map(|it| admit(&ledgers, &view, it, now()));
    for verdict in futures::future::join_all(asked).await {
        assert!(allowed(&verdict), "{}", verdict.explain());
    }
    assert_eq!(store.holders(), ["real"]);
}

#[tokio::test]
async fn nobody_is_denied_by_his_own_ghost() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    for name in ["a", "b"] {
        assert!(allowed(
            &admit(&ledgers, &view, &create(name, name), now()).await
        ));
    }
    // The response was lost, so the client retries the same object with a new UID.
    for uid in ["first", "second", "third"] {
        let verdict = admit(&ledgers, &view, &create("c", uid), now()).await;
        assert!(allowed(&verdict), "{uid}: {}", verdict.explain());
    }
    assert_eq!(store.holders(), ["a", "b", "c"]);
    let pages = store.pages();
    let all = pages.values().flat_map(|(_, page)| &page.reservations);
    let uids: Vec<&str> = all.map(|it| it.uid.as_str()).collect();
    assert_eq!(uids, ["a", "b", "third"]);
    assert!(!allowed(
        &admit(&ledgers, &view, &create("d", "d"), now()).await
    ));
}

#[tokio::test]
async fn another_content_under_the_same_name_is_another_experiment() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let view = view(PODS, &[]);
    let with = |mode: &str, uid: &str| {
        let mut value = chaos("a", uid).value().clone();
        value["spec"]["mode"] = json!("fixed");
        value["spec"]["value"] = json!(mode);
        Request::create(object(value), User::named("engineer"))
    };
    assert!(allowed(
        &admit(&ledgers, &view, &with("2", "x"), now()).await
    ));
    // Either of the two may be created, so both count: together they would take four of six pods.
    assert!(!allowed(
        &admit(&ledgers, &view, &with("3", "y"), now()).await
    ));
    assert_eq!(store.holders(), ["a"]);
    assert!(allowed(
        &admit(&ledgers, &view, &with("1", "z"), now()).await
    ));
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
fn what_is_withdrawn_is_ones_own() {
    let mut ledger = Ledger::default();
    ledger.enter(reservation("admitted"));
    ledger.withdraw(&reservation("denied"));
    assert_eq!(ledger.reservations, [reservation("admitted")]);
    ledger.withdraw(&reservation("admitted"));
    assert!(ledger.reservations.is_empty());
}

#[tokio::test]
async fn a_ledger_that_is_away_denies_what_would_have_to_be_entered() {
    let store = Arc::new(Memory::default());
    *store.away.lock().unwrap() = true;
    let ledgers = Ledgers::new(store.clone());
    let verdict = admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    assert_eq!(word(&verdict), "ReservationFailed");
    assert!(
        verdict.explain().contains("etcd is unavailable"),
        "{}",
        verdict.explain()
    );
}

#[tokio::test]
async fn where_their_kind_is_not_defined_it_is_told_how_to_mend_that() {
    // The API server returns this response for any unknown path.
    let unknown = tower::service_fn(|_: http::Request<kube::client::Body>| {
        let body = json!({"kind": "Status", "status": "Failure", "message": "404 page not found",
            "reason": "NotFound", "code": 404});
        let mut response = http::Response::new(axum::body::Body::from(body.to_string()));
        *response.status_mut() = http::StatusCode::NOT_FOUND;
        std::future::ready(Ok::<_, std::convert::Infallible>(response))
    });
    let store = Cluster::new(kube::Client::new(unknown, "default"), "firebreak");
    let ledgers = Ledgers::new(Arc::new(store));
    let verdict = admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    assert_eq!(word(&verdict), "ReservationFailed");
    let told = verdict.explain();
    let missing = "the BlastLedger CRD is not installed";
    assert!(told.contains(missing), "{told}");
    assert!(told.contains("firebreak crds"), "{told}");
}

#[tokio::test]
async fn a_ledger_that_somebody_has_spoilt_hides_no_other() {
    let api = FakeApi::default();
    let sound = chaos("a", "a").value().clone();
    for (name, object) in [("sound", sound), ("spoilt", json!({}))] {
        let holder =
            json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "name": "a"});
        let reservation = json!({"holder": holder, "state": "Confirmed", "since": now().to_string(),
            "object": object});
        let ledger = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastLedger",
            "metadata": {"name": name, "namespace": "firebreak"},
            "spec": {"of": "StatefulSet shop/web", "reservations": [reservation]}});
        let place = "/apis/firebreak.dev/v1alpha1/namespaces/firebreak/blastledgers";
        api.put(&format!("{place}/{name}"), Some(ledger));
    }
    let all = Cluster::new(api.client(), "firebreak").all().await;
    let names: Vec<String> = all.unwrap().into_iter().map(|(name, _)| name).collect();
    assert_eq!(names, ["sound"]);
}

#[tokio::test]
async fn what_the_cluster_shows_is_not_counted_twice() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    for name in ["a", "b"] {
        assert!(allowed(
            &admit(&ledgers, &empty, &create(name, name), now()).await
        ));
    }
    let seen = view(PODS, &[chaos("a", "a"), chaos("b", "b")]);
    let verdict = admit(&ledgers, &seen, &create("c", "c"), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    assert!(!allowed(
        &admit(&ledgers, &seen, &create("d", "d"), now()).await
    ));
}

#[tokio::test]
async fn clocks_that_differ_change_nothing() {
    let store = Arc::new(Memory::default());
    let (early, late) = (Ledgers::new(store.clone()), Ledgers::new(store.clone()));
    let skew = SignedDuration::from_mins(5);
    let view = view(PODS, &[]);
    let mut admitted = 0;
    for at in 0..8 {
        let name = format!("kill-{at}");
        let (ledgers, now) = match at % 2 {
            0 => (&early, now() - skew),
            _ => (&late, now() + skew),
        };
        admitted += usize::from(allowed(
            &admit(ledgers, &view, &create(&name, &name), now).await,
        ));
    }
    assert_eq!(admitted, LIMIT);
}

/// Runs the ledger controller against `view` for the given time.
async fn keep_for(store: &Arc<Memory>, view: View, time: Duration) {
    let keeping = keep(store.clone(), Arc::new(view));
    assert!(tokio::time::timeout(time, keeping).await.is_err());
}

fn states(store: &Memory) -> Vec<String> {
    let pages = store.pages();
    let all = pages.values().flat_map(|(_, page)| &page.reservations);
    all.map(|it| format!("{} {:?}", it.holder().name, it.state))
        .collect()
}

#[tokio::test(start_paused = true)]
async fn a_reservation_that_nobody_used_expires() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    // The replica dies after writing the ledger and before responding: the reservation exists, but
    // the object never will.
    for name in ["a", "b", "c"] {
        admit(&ledgers, &empty, &create(name, name), now()).await;
    }
    let almost = PATIENCE.checked_sub(Duration::from_secs(10)).unwrap();
    keep_for(&store, empty.clone(), almost).await;
    assert_eq!(store.holders().len(), LIMIT);
    assert!(!allowed(
        &admit(&ledgers, &empty, &create("d", "d"), now()).await
    ));
    keep_for(&store, empty.clone(), PATIENCE + Duration::from_secs(10)).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
    assert!(allowed(
        &admit(&ledgers, &empty, &create("d", "d"), now()).await
    ));
}

#[tokio::test(start_paused = true)]
async fn an_answer_that_never_comes_keeps_nothing_for_ever() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let empty = view(PODS, &[]);
    admit(&ledgers, &empty, &create("a", "a"), now()).await;
    *store.silent.lock().unwrap() = true;
    keep_for(&store, empty, PATIENCE * 2).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn what_was_seen_is_released_only_when_it_is_over_and_its_victims_are_back() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    let long = Duration::from_hours(5);
    let live = view(PODS, &[chaos("a", "a")]);
    keep_for(&store, live, long).await;
    assert_eq!(states(&store), ["a Confirmed"]);
    // The chaos object is gone, but one pod is still down.
    keep_for(&store, view(PODS - 1, &[]), long).await;
    assert_eq!(states(&store), ["a Releasing"]);
    let unknown = View {
        inventory: Arc::new(Inventory::unlisted("the API server is unreachable")),
        ..view(PODS, &[])
    };
    keep_for(&store, unknown, long).await;
    assert_eq!(states(&store), ["a Releasing"]);
    keep_for(&store, view(PODS, &[]), Duration::from_secs(6)).await;
    assert!(store.pages().is_empty());
}

/// Returns the state of a reservation whose object does not exist, after the timeout has expired
/// and with `ready` pods ready.
fn settled(state: State, ready: usize) -> Option<State> {
    let reservation = Reservation {
        state,
        ..reservation("a")
    };
    let ledger = Ledger {
        reservations: vec![reservation],
        ..Ledger::default()
    };
    let settled = settle(&ledger, &inventory(ready, &[]), |_| PATIENCE);
    settled.reservations.first().map(|it| it.state)
}

#[test]
fn who_is_away_is_not_waited_for_where_nothing_was_made() {
    assert_eq!(settled(State::Tentative, PODS - 1), None);
}

#[test]
fn where_nobody_wrote_down_who_was_healthy_all_have_to_be_back() {
    let away = settled(State::Confirmed, PODS - 1);
    assert_eq!(away, Some(State::Releasing));
    assert_eq!(settled(State::Confirmed, PODS), None);
}

#[tokio::test(start_paused = true)]
async fn what_was_away_before_is_not_waited_for() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let short = view(PODS - 1, &[]);
    admit(&ledgers, &short, &create("a", "a"), now()).await;
    let a_look = Duration::from_secs(6);
    keep_for(&store, view(PODS - 1, &[chaos("a", "a")]), a_look).await;
    // A second pod has gone down since the admission.
    keep_for(&store, view(PODS - 2, &[]), a_look).await;
    assert_eq!(states(&store), ["a Releasing"]);
    keep_for(&store, short, a_look).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn where_there_is_nothing_to_do_nothing_is_written() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    admit(&ledgers, &view(PODS, &[]), &create("a", "a"), now()).await;
    let live = view(PODS, &[chaos("a", "a")]);
    keep_for(&store, live.clone(), Duration::from_secs(6)).await;
    let writes = *store.writes.lock().unwrap();
    keep_for(&store, live, Duration::from_hours(1)).await;
    assert_eq!(*store.writes.lock().unwrap(), writes);
}

/// Returns the stored chaos object `a` with the given `resourceVersion` and number of target pods.
fn written(version: u64, pods: u64) -> Value {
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
async fn what_goes_on_is_promised_until_it_is_seen_to() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let mut paused = written(7, 3);
    paused["metadata"]["annotations"] = json!({"experiment.chaos-mesh.org/pause": "true"});
    paused["status"]["experiment"] = json!({"desiredPhase": "Stop"});
    let before = view(PODS, &[object(paused.clone())]);
    let verdict = admit(&ledgers, &before, &update(&paused, written(7, 3)), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    keep_for(&store, before.clone(), Duration::from_mins(1)).await;
    assert_eq!(states(&store), ["a Tentative"]);
    let other = create("b", "b");
    assert!(!allowed(&admit(&ledgers, &before, &other, now()).await));
    let after = view(PODS, &[object(written(8, 3))]);
    keep_for(&store, after, Duration::from_secs(6)).await;
    assert_eq!(states(&store), ["a Confirmed"]);
}

#[tokio::test(start_paused = true)]
async fn an_object_of_the_name_of_an_earlier_one_is_promised_until_it_is_seen() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let mut over = written(7, 1);
    over["metadata"]["uid"] = json!("earlier");
    over["status"]["experiment"] = json!({"desiredPhase": "Stop"});
    let before = view(PODS, &[object(over)]);
    assert!(allowed(
        &admit(&ledgers, &before, &create("a", "a"), now()).await
    ));
    keep_for(&store, before.clone(), Duration::from_mins(1)).await;
    assert_eq!(states(&store), ["a Tentative"]);
    // Another admission controller denied the request.
    keep_for(&store, before, PATIENCE + Duration::from_secs(10)).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}

#[tokio::test(start_paused = true)]
async fn a_change_counts_beside_what_it_changes_until_it_is_seen() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let old = written(7, 1);
    let before = view(PODS, &[object(old.clone())]);
    let verdict = admit(&ledgers, &before, &update(&old, written(7, 2)), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let other = create("b", "b");
    assert!(!allowed(&admit(&ledgers, &before, &other, now()).await));
    // If the update is never stored, the old object still exists.
    keep_for(&store, before, PATIENCE + Duration::from_secs(10)).await;
    assert_eq!(states(&store), ["a Confirmed"]);
    let after = view(PODS, &[object(written(8, 2))]);
    let verdict = admit(&ledgers, &after, &other, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
}

#[tokio::test]
async fn the_first_step_ends_with_its_workflow_before_that_is_in_sight() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"maxDuration": "10m"}}});
    let view = View {
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
        ..view(PODS, &[])
    };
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
    assert_eq!(word(&early), "DurationMissing");
    assert!(store.pages().is_empty());
    *store.away.lock().unwrap() = true;
    let untold = admit(&ledgers, &view, &by(tool), now()).await;
    assert_eq!(word(&untold), "DurationMissing");
    let mut warnings = untold.warnings.iter();
    assert!(warnings.any(|it| it.contains("etcd is unavailable")));
    *store.away.lock().unwrap() = false;
    let workflow = Request::create(object(workflow), User::named("engineer"));
    let verdict = admit(&ledgers, &view, &workflow, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    // Any user can set the workflow label.
    let pretended = admit(&ledgers, &view, &by("engineer"), now()).await;
    assert_eq!(word(&pretended), "DurationMissing");
    let verdict = admit(&ledgers, &view, &by(tool), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    assert_eq!(store.holders(), ["drill", "fail-x7k2p"]);
}

#[tokio::test]
async fn pods_are_part_of_their_job_before_that_is_in_sight() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"maxConcurrent": 1}}});
    let view = View {
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
        ..view(PODS, &[])
    };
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
        let made = Request::create(object(pod.clone()), User::named(user));
        let verdict = admit(&ledgers, &view, &made, now()).await;
        assert_eq!(allowed(&verdict), expected, "{}", verdict.explain());
        assert_eq!(store.holders(), ["clean"], "{user}");
    }
}

/// Returns two StatefulSets of two pods each, under one PodDisruptionBudget with
/// `maxUnavailable: 1`.
fn under_one_budget() -> View {
    let mut objects = Vec::new();
    for set in ["orders", "stock"] {
        let labels = json!({"app": "shop", "set": set});
        objects.push(object(
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": set, "namespace": "payments"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}}),
        ));
        for index in 0..2 {
            objects.push(object(json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("{set}-{index}"), "namespace": "payments", "labels": labels,
                    "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": set,
                        "uid": "1", "controller": true}]},
                "spec": {"containers": [{"name": "a", "image": "a"}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})));
        }
    }
    objects.push(object(
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "shop", "namespace": "payments"},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "shop"}}}}),
    ));
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"respectBudgets": true}}});
    View {
        inventory: Arc::new(Inventory::from_objects(&objects, Origin::Recorded)),
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
    }
}

#[tokio::test]
async fn two_workloads_under_one_budget_meet_in_its_ledger() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let view = under_one_budget();
    let fail = |set: &str| {
        let mut value = chaos(set, set).value().clone();
        value["spec"]["selector"]["labelSelectors"] = json!({"set": set});
        Request::create(object(value), User::named("engineer"))
    };
    assert!(allowed(
        &admit(&ledgers, &view, &fail("orders"), now()).await
    ));
    let of: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(
        of,
        [
            "PodDisruptionBudget payments/shop",
            "StatefulSet payments/orders"
        ]
    );
    let second = admit(&ledgers, &view, &fail("stock"), now()).await;
    assert_eq!(word(&second), "BudgetExceeded");
}

#[test]
fn of_what_a_ledger_is_the_pods_are_counted_and_no_others() {
    let view = under_one_budget();
    for (of, pods) in [
        ("PodDisruptionBudget payments/shop", Some((4, 4))),
        ("StatefulSet payments/orders", Some((2, 2))),
        ("StatefulSet payments/shop", None),
    ] {
        assert_eq!(healthy_of(of, &view.inventory), pods, "{of}");
    }
}

#[tokio::test]
async fn a_budget_of_one_workload_needs_no_ledger_beside_that_of_the_workload() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "ledger", "namespace": "payments"},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "ledger"}}}});
    let view = view(PODS, &[object(budget)]);
    let verdict = admit(&ledgers, &view, &create("a", "a"), now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let of: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(of, ["StatefulSet payments/ledger"]);
}

/// Returns a sharded database of three single-pod units, with the given units not ready, plus the
/// given chaos objects.
fn sharded(away: &[&str], chaos: &[Object]) -> View {
    let cluster = json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
        "metadata": {"name": "m", "namespace": "payments"},
        "spec": {"crVersion": "1.20.0", "sharding": {"enabled": true},
            "replsets": [{"name": "rs0", "size": 1}, {"name": "rs1", "size": 1}]}});
    let pod = |(unit, component): (&str, &str)| {
        let ready = if away.contains(&unit) {
            "False"
        } else {
            "True"
        };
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
    let live = live(&objects, &inventory);
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"maxDuration": "1h"}}});
    View {
        inventory: Arc::new(inventory.with_live(live)),
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
    }
}

#[tokio::test(start_paused = true)]
async fn the_units_of_a_database_share_a_ledger_and_are_waited_for_together() {
    let store = Arc::new(Memory::default());
    let ledgers = Ledgers::new(store.clone());
    let mut all = chaos("a", "a").value().clone();
    all["spec"]["mode"] = json!("all");
    let all = object(all);
    let request = Request::create(all.clone(), User::named("engineer"));
    let verdict = admit(&ledgers, &sharded(&[], &[]), &request, now()).await;
    assert!(allowed(&verdict), "{}", verdict.explain());
    let of: Vec<String> = store.pages().into_values().map(|it| it.1.of).collect();
    assert_eq!(of, ["PerconaServerMongoDB payments/m"]);
    let a_look = Duration::from_secs(6);
    keep_for(&store, sharded(&[], &[all]), a_look).await;
    for unit in ["rs0", "rs1"] {
        keep_for(&store, sharded(&[unit], &[]), a_look).await;
        assert_eq!(states(&store), ["a Releasing"], "{unit}");
    }
    keep_for(&store, sharded(&[], &[]), a_look).await;
    assert!(store.pages().is_empty(), "{:?}", states(&store));
}
