//! Tests reservations in a real store: concurrently admitted experiments never breach a limit
//! together.

use std::cell::Cell;
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use firebreak::inventory::{Inventory, Origin};
use firebreak::k8s::ledger_store::{Cluster, Page, Refused, Store};
use firebreak::k8s::view::View;
use firebreak::ledger::PATIENCE;
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::webhook::handlers::Guard;
use firebreak::webhook::reservations::Ledgers;
use futures::future::BoxFuture;
use futures::stream::{self, StreamExt as _};
use jiff::{SignedDuration, Timestamp};
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};
use tokio::runtime::Handle;

use crate::harness;
use crate::harness::Bed;
use crate::harness::balancer::{Backend, Balancer};
use crate::harness::webhook::{Registered, StandIn, registrations};

/// Number of pods in the StatefulSet, of which `MIN_HEALTHY` must stay healthy.
const PODS: usize = 6;
const KEPT: usize = 2;
/// Number of single-pod experiments that can run concurrently.
const LIMIT: usize = PODS - KEPT;

const PLACE: &str = "reservations";

/// Number of rounds of 200 concurrent creations.
const ROUNDS: usize = 50;

/// Substrings of timeout errors: of the API server calling the webhook, of the webhook updating the
/// ledger, and of etcd.
const UNANSWERED: [&str; 3] = [
    "failed calling webhook",
    "timed out reserving targets in the ledger",
    "etcdserver: ",
];
/// Maximum number of retries after a timeout.
const AGAIN: usize = 20;
/// Time after a timeout during which the abandoned request may still write.
const LATE: Duration = Duration::from_secs(3);

/// Returns a view with one StatefulSet and a policy that protects it.
fn view() -> View {
    let labels = json!({"app": "ledger"});
    let pod = |index: usize| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("ledger-{index}"), "namespace": PLACE, "labels": labels,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
                    "uid": "1", "controller": true}]},
            "spec": {"containers": [{"name": "ledger", "image": "ledger"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "ledger", "namespace": PLACE},
        "spec": {"replicas": PODS, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"minHealthy": KEPT}}});
    let object = |value: Value| Object::new(value).unwrap();
    let objects: Vec<Object> = (0..PODS).map(pod).chain([set]).map(object).collect();
    View {
        inventory: Arc::new(Inventory::from_objects(&objects, Origin::Recorded)),
        policies: Arc::new(PolicySet::compile(&[object(policy)]).unwrap()),
    }
}

/// Returns a pod-failure of one random pod. Uses `generateName` if `name` is `None`.
fn chaos(name: Option<&str>) -> DynamicObject {
    let metadata = match name {
        Some(name) => json!({"name": name, "namespace": PLACE}),
        None => json!({"generateName": "drawn-", "namespace": PLACE}),
    };
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": metadata,
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
            "selector": {"namespaces": [PLACE], "labelSelectors": {"app": "ledger"}}}});
    serde_json::from_value(object).unwrap()
}

/// Two webhook replicas behind one port, which store their reservations in the cluster.
struct Replicas<'a> {
    bed: &'a Bed,
    ledgers: Api<firebreak::ledger::spec::BlastLedger>,
    chaos: Api<DynamicObject>,
    /// Time of the last timeout.
    late: Cell<Option<Instant>>,
    _guards: Vec<StandIn>,
    _balancer: Balancer,
    _registered: Registered<'a>,
}

fn early() -> Timestamp {
    Timestamp::now() - SignedDuration::from_mins(5)
}

fn late() -> Timestamp {
    Timestamp::now() + SignedDuration::from_mins(5)
}

impl<'a> Replicas<'a> {
    /// Starts both replicas, with clocks ten minutes apart.
    fn start(bed: &'a Bed, wrap: fn(Arc<dyn Store>) -> Arc<dyn Store>) -> Self {
        bed.define_kinds();
        bed.namespace(PLACE);
        bed.namespace("firebreak");
        let guard = |now: fn() -> Timestamp| {
            let store = Cluster::new(bed.admin_client(), "firebreak");
            bed.stand_in(Guard {
                ledgers: Some(Ledgers::new(wrap(Arc::new(store)))),
                ..Guard::new(Arc::new(view()), Arc::new(now))
            })
        };
        let guards = vec![guard(early), guard(late)];
        let backend = |guard: &StandIn| Backend {
            address: ([127, 0, 0, 1], guard.balancer.port()).into(),
            probe: None,
        };
        let balancer = Balancer::new(guards.iter().map(backend).collect());
        let authorities: String = guards.iter().map(|it| it.authority.as_str()).collect();
        let shipped = registrations("webhooks.yaml");
        let registered = bed.register(shipped, balancer.port(), Some(&authorities));
        let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
        let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
        let client = bed.admin_client();
        Self {
            bed,
            ledgers: Api::namespaced(client.clone(), "firebreak"),
            chaos: Api::namespaced_with(client, PLACE, &resource),
            late: Cell::default(),
            _guards: guards,
            _balancer: balancer,
            _registered: registered,
        }
    }

    /// Creates an object, retrying up to `max_retries` times on timeouts. A retry reuses the
    /// reservation of the earlier attempt. Returns the denial as the error.
    async fn insists(
        &self,
        object: &DynamicObject,
        dry_run: bool,
        most: usize,
    ) -> Result<(), String> {
        let mut answer = self.create(object, dry_run).await;
        for _ in 0..most {
            let Err(why) = &answer else { break };
            if !UNANSWERED.iter().any(|word| why.contains(word)) {
                break;
            }
            self.late.set(Some(Instant::now()));
            answer = match self.create(object, dry_run).await {
                Err(why) if why.contains("already exists") => Ok(()),
                other => other,
            };
        }
        answer
    }

    /// Creates a single object, with retries.
    fn one(&self, name: &str, dry_run: bool) -> Result<(), String> {
        self.bed
            .wait(self.insists(&chaos(Some(name)), dry_run, AGAIN))
    }

    /// Creates an object without retries. Returns the denial as the error.
    async fn create(&self, object: &DynamicObject, dry_run: bool) -> Result<(), String> {
        let how = PostParams {
            dry_run,
            ..PostParams::default()
        };
        let created = self.chaos.create(&how, object).await;
        created.map(drop).map_err(|error| error.to_string())
    }

    /// Creates objects concurrently, retrying each up to `max_retries` times on timeouts. Returns
    /// the number admitted, and the denials.
    fn create_all(&self, names: &[Option<String>], most: usize) -> (usize, Vec<String>) {
        let creations = names
            .iter()
            .map(|name| async move { self.insists(&chaos(name.as_deref()), false, most).await });
        let at_once = stream::iter(creations).buffer_unordered(names.len());
        let results: Vec<_> = self.bed.wait(at_once.collect::<Vec<_>>());
        let denied: Vec<String> = results.iter().filter_map(|it| it.clone().err()).collect();
        (results.len() - denied.len(), denied)
    }

    /// Returns the holder of each reservation, with the `resourceVersion` of its ledger.
    fn holders(&self) -> Vec<(String, String)> {
        let all = ListParams::default();
        let ledgers = harness::until("the ledgers are listed", || {
            self.bed.wait(self.ledgers.list(&all))
        });
        let holders = ledgers.into_iter().flat_map(|ledger| {
            let version = ledger.metadata.resource_version.unwrap_or_default();
            let reservations = ledger.spec.reservations.into_iter();
            reservations.map(move |it| (it.holder.name, version.clone()))
        });
        holders.collect()
    }

    fn forget(&self) -> kube::Result<()> {
        let (how, all) = (DeleteParams::default(), ListParams::default());
        self.bed.wait(async {
            self.chaos.delete_collection(&how, &all).await?;
            self.ledgers.delete_collection(&how, &all).await.map(drop)
        })
    }
}

impl Drop for Replicas<'_> {
    fn drop(&mut self) {
        // Leftovers of a failed test would make later tests fail.
        if std::thread::panicking() {
            let _ = self.forget();
        }
    }
}

pub(crate) fn of_two_hundred_at_once_exactly_as_many_are_admitted_as_fit(bed: &Bed) {
    let replicas = Replicas::start(bed, |store| store);
    for round in 0..ROUNDS {
        let names: Vec<Option<String>> =
            (0..200).map(|it| Some(format!("r{round}-{it}"))).collect();
        let (admitted, denied) = replicas.create_all(&names, AGAIN);
        assert_eq!(admitted, LIMIT, "round {round}: {denied:#?}");
        assert_eq!(replicas.holders().len(), LIMIT, "round {round}");
        let known = ["MinHealthyBreached", "ReservationFailed"];
        let why = |it: &&String| !known.iter().any(|word| it.contains(word));
        let others: Vec<&String> = denied.iter().filter(why).collect();
        assert!(others.is_empty(), "round {round}: {others:?}");
        if let Some(last) = replicas.late.take() {
            sleep(LATE.saturating_sub(last.elapsed()));
        }
        harness::until("the objects and ledgers are deleted", || replicas.forget());
    }
}

pub(crate) fn a_dry_run_leaves_the_ledger_as_it_is_and_generated_names_are_held(bed: &Bed) {
    let replicas = Replicas::start(bed, |store| store);
    replicas.one("first", false).unwrap();
    let before = replicas.holders();
    for at in 0..20 {
        replicas.one(&format!("dry-{at}"), true).unwrap();
    }
    assert_eq!(replicas.holders(), before);
    let (admitted, denied) = replicas.create_all(&vec![None; 20], 0);
    assert_eq!(admitted, LIMIT - 1, "{denied:#?}");
    let names: Vec<String> = replicas.holders().into_iter().map(|it| it.0).collect();
    let drawn = names.iter().filter(|it| it.len() > "drawn-".len());
    assert_eq!(
        drawn.filter(|it| it.starts_with("drawn-")).count(),
        LIMIT - 1,
        "{names:?}"
    );
    assert!(replicas.one("dry", true).is_err());
    harness::until("the objects and ledgers are deleted", || replicas.forget());
}

/// A store whose writes succeed but never return, as if the replica died before responding.
struct Dying(Arc<dyn Store>);

impl Store for Dying {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Page, Refused>> {
        self.0.read(name)
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, Page)>, Refused>> {
        self.0.all()
    }

    fn write<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        Box::pin(async move {
            self.0.write(name, page).await?;
            std::future::pending().await
        })
    }

    fn remove<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        self.0.remove(name, page)
    }
}

pub(crate) fn a_guard_that_dies_before_it_answers_leaves_a_ghost_that_its_client_does_not_meet(
    bed: &Bed,
) {
    let names: Vec<Option<String>> = (0..LIMIT).map(|it| Some(format!("lost-{it}"))).collect();
    {
        let dying = Replicas::start(bed, |store| Arc::new(Dying(store)));
        let (admitted, _) = dying.create_all(&names, 0);
        assert_eq!(admitted, 0);
        assert!(!dying.holders().is_empty());
    }
    let replicas = Replicas::start(bed, |store| store);
    let ghosts = replicas.holders().len();
    let (admitted, denied) = replicas.create_all(&names, AGAIN);
    assert_eq!(
        admitted, LIMIT,
        "with {ghosts} orphaned reservations: {denied:#?}"
    );
    assert!(replicas.one("another", false).is_err());
    harness::until("the objects and ledgers are deleted", || replicas.forget());
}

/// Registers a second webhook that denies every chaos object.
fn refuser(bed: &Bed) -> (StandIn, Registered<'_>) {
    let nothing = View {
        inventory: Arc::new(Inventory::unlisted("denied by another webhook")),
        policies: view().policies,
    };
    let refuser = bed.stand_in(Guard::new(Arc::new(nothing), Arc::new(Timestamp::now)));
    let mut others = registrations("webhooks.yaml");
    others[0]["metadata"]["name"] = json!("somebody-else");
    let registered = bed.register(others, refuser.balancer.port(), Some(&refuser.authority));
    (refuser, registered)
}

/// A store that runs its requests on another runtime, whose clock is not paused.
#[derive(Clone)]
struct Elsewhere(Arc<dyn Store>, Handle);

impl Elsewhere {
    fn run<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> BoxFuture<'static, T> {
        let elsewhere = self.1.clone();
        // A blocking task stops the paused clock from auto-advancing. Otherwise every request would
        // time out at once.
        let work = tokio::task::spawn_blocking(move || elsewhere.block_on(work));
        Box::pin(async { work.await.unwrap() })
    }
}

impl Store for Elsewhere {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Page, Refused>> {
        let (store, name) = (Arc::clone(&self.0), name.to_owned());
        self.run(async move { store.read(&name).await })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, Page)>, Refused>> {
        let store = Arc::clone(&self.0);
        self.run(async move { store.all().await })
    }

    fn write<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        let (store, name, page) = (Arc::clone(&self.0), name.to_owned(), page.clone());
        self.run(async move { store.write(&name, &page).await })
    }

    fn remove<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        let (store, name, page) = (Arc::clone(&self.0), name.to_owned(), page.clone());
        self.run(async move { store.remove(&name, &page).await })
    }
}

/// Runs the ledger controller on a paused clock until all reservations are released. Returns the
/// simulated time that this took.
fn until_nothing_is_held(bed: &Bed) -> Duration {
    let store = Arc::new(Cluster::new(bed.admin_client(), "firebreak"));
    let store = Elsewhere(store, bed.wait(async { Handle::current() }));
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_time().start_paused(true).build().unwrap();
    runtime.block_on(async {
        let (begun, really) = (tokio::time::Instant::now(), Instant::now());
        tokio::spawn(firebreak::controller::ledger::keep(
            Arc::new(store.clone()),
            Arc::new(view()),
        ));
        // A failed list does not show that the ledgers are empty.
        while store.all().await.map_or(true, |it| !it.is_empty()) {
            let is_long = begun.elapsed() > Duration::from_hours(1);
            // The paused clock does not count time spent on hanging requests, so check real time
            // too.
            let is_late = really.elapsed() > harness::LONGEST;
            assert!(!is_long && !is_late, "a reservation was never released");
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        begun.elapsed()
    })
}

pub(crate) fn what_somebody_else_refuses_is_held_until_it_cannot_come_any_more(bed: &Bed) {
    let replicas = Replicas::start(bed, |store| store);
    {
        let (_guard, _registered) = refuser(bed);
        harness::until("the other webhook is called", || {
            match bed.wait(replicas.create(&chaos(Some("dry")), true)) {
                Err(told) if told.contains("denied by another webhook") => Ok(()),
                other => Err(format!("{other:?}")),
            }
        });
        let refused = replicas.one("refused", false);
        assert!(refused.unwrap_err().contains("denied by another webhook"));
    }
    harness::until("the denied object holds a reservation", || {
        match replicas.holders().as_slice() {
            [(name, _)] if name == "refused" => Ok(()),
            others => Err(format!("{others:?}")),
        }
    });
    harness::until("the other webhook is no longer called", || {
        bed.wait(replicas.create(&chaos(Some("refused")), true))
    });
    // firebreak cannot know yet that the object will never be stored, so its reservation counts.
    let names: Vec<Option<String>> = (0..LIMIT).map(|it| Some(format!("other-{it}"))).collect();
    let (admitted, denied) = replicas.create_all(&names, AGAIN);
    assert_eq!(admitted, LIMIT - 1, "{denied:#?}");
    assert!(denied[0].contains("refused"), "{denied:?}");
    // The reservation does not block a retry of the same object.
    replicas.one("refused", true).unwrap();
    let held = until_nothing_is_held(bed);
    assert!(held >= PATIENCE, "{held:?}");
    harness::until("the objects and ledgers are deleted", || replicas.forget());
}
