//! Tests reservations in a real store: concurrently admitted experiments never breach a limit
//! together.

use std::cell::Cell;
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cluster::k8s::ledger_store::{
    KubeLedgerStore, LedgerStore, StoreError, VersionedLedger,
};
use firebreak::guard::ledger::TENTATIVE_TIMEOUT;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::webhook::handlers::ValidatingWebhook;
use firebreak::server::webhook::reservations::Ledgers;
use futures::future::BoxFuture;
use futures::stream::{self, StreamExt as _};
use jiff::{SignedDuration, Timestamp};
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};
use tokio::runtime::Handle;

use crate::harness;
use crate::harness::TestCluster;
use crate::harness::balancer::{Backend, Balancer};
use crate::harness::webhook::{InProcessGuard, WebhookRegistration, webhook_configurations};
use crate::tiers::by_tier;

/// Number of pods in the StatefulSet, of which `MIN_HEALTHY` must stay healthy.
const PODS: usize = 6;
const MIN_HEALTHY: usize = 2;
/// Number of single-pod experiments that can run concurrently.
const LIMIT: usize = PODS - MIN_HEALTHY;

const NAMESPACE: &str = "reservations";

/// Substrings of timeout errors: of the API server calling the webhook, of the webhook updating the
/// ledger, and of etcd.
const TIMEOUT_ERRORS: [&str; 3] =
    ["failed calling webhook", "timed out reserving targets in the ledger", "etcdserver: "];
/// Maximum number of retries after a timeout.
const MAX_RETRIES: usize = 20;
/// Time after a timeout during which the abandoned request may still write.
const LATE_WRITE_WINDOW: Duration = Duration::from_secs(3);

/// Returns a view with one StatefulSet and a policy that protects it.
fn view() -> View {
    let labels = json!({"app": "ledger"});
    let pod = |index: usize| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("ledger-{index}"), "namespace": NAMESPACE, "labels": labels,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
                    "uid": "1", "controller": true}]},
            "spec": {"containers": [{"name": "ledger", "image": "ledger"}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "ledger", "namespace": NAMESPACE},
        "spec": {"replicas": PODS, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"minHealthy": MIN_HEALTHY}}});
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
        Some(name) => json!({"name": name, "namespace": NAMESPACE}),
        None => json!({"generateName": "drawn-", "namespace": NAMESPACE}),
    };
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": metadata,
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
            "selector": {"namespaces": [NAMESPACE], "labelSelectors": {"app": "ledger"}}}});
    serde_json::from_value(object).unwrap()
}

/// Two webhook replicas behind one port, which store their reservations in the cluster.
struct Replicas<'a> {
    cluster: &'a TestCluster,
    ledgers: Api<firebreak::api::ledger::BlastLedger>,
    chaos: Api<DynamicObject>,
    /// Time of the last timeout.
    last_timeout: Cell<Option<Instant>>,
    _guards: Vec<InProcessGuard>,
    _balancer: Balancer,
    _registered: WebhookRegistration<'a>,
}

fn slow_clock() -> Timestamp {
    Timestamp::now() - SignedDuration::from_mins(5)
}

fn fast_clock() -> Timestamp {
    Timestamp::now() + SignedDuration::from_mins(5)
}

impl<'a> Replicas<'a> {
    /// Starts both replicas, with clocks ten minutes apart.
    fn start(
        cluster: &'a TestCluster,
        wrap: fn(Arc<dyn LedgerStore>) -> Arc<dyn LedgerStore>,
    ) -> Self {
        cluster.install_crds();
        cluster.ensure_namespace(NAMESPACE);
        cluster.ensure_namespace("firebreak");
        let guard = |now: fn() -> Timestamp| {
            let store = KubeLedgerStore::new(cluster.admin_client(), "firebreak");
            cluster.start_in_process_guard(ValidatingWebhook {
                ledgers: Some(Ledgers::new(wrap(Arc::new(store)))),
                ..ValidatingWebhook::new(Arc::new(view()), Arc::new(now))
            })
        };
        let guards = vec![guard(slow_clock), guard(fast_clock)];
        let backend = |guard: &InProcessGuard| Backend {
            address: ([127, 0, 0, 1], guard.balancer.port()).into(),
            probe: None,
        };
        let balancer = Balancer::new(guards.iter().map(backend).collect());
        let ca_bundle: String = guards.iter().map(|it| it.ca.as_str()).collect();
        let shipped = webhook_configurations("webhooks.yaml");
        let registered = cluster.register(shipped, balancer.port(), Some(&ca_bundle));
        let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
        let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
        let client = cluster.admin_client();
        Self {
            cluster,
            ledgers: Api::namespaced(client.clone(), "firebreak"),
            chaos: Api::namespaced_with(client, NAMESPACE, &resource),
            last_timeout: Cell::default(),
            _guards: guards,
            _balancer: balancer,
            _registered: registered,
        }
    }

    /// Creates an object, retrying up to `max_retries` times on timeouts. A retry reuses the
    /// reservation of the earlier attempt. Returns the denial as the error.
    async fn create_with_retries(
        &self,
        object: &DynamicObject,
        dry_run: bool,
        max_retries: usize,
    ) -> Result<(), String> {
        let mut result = self.create(object, dry_run).await;
        for _ in 0..max_retries {
            let Err(error) = &result else { break };
            if !TIMEOUT_ERRORS.iter().any(|marker| error.contains(marker)) {
                break;
            }
            self.last_timeout.set(Some(Instant::now()));
            result = match self.create(object, dry_run).await {
                Err(error) if error.contains("already exists") => Ok(()),
                other => other,
            };
        }
        result
    }

    /// Creates a single object, with retries.
    fn create_one(&self, name: &str, dry_run: bool) -> Result<(), String> {
        self.cluster.block_on(self.create_with_retries(&chaos(Some(name)), dry_run, MAX_RETRIES))
    }

    /// Creates an object without retries. Returns the denial as the error.
    async fn create(&self, object: &DynamicObject, dry_run: bool) -> Result<(), String> {
        let params = PostParams { dry_run, ..PostParams::default() };
        let created = self.chaos.create(&params, object).await;
        created.map(drop).map_err(|error| error.to_string())
    }

    /// Creates objects concurrently, retrying each up to `max_retries` times on timeouts. Returns
    /// the number admitted, and the denials.
    fn create_all(&self, names: &[Option<String>], max_retries: usize) -> (usize, Vec<String>) {
        let creations = names.iter().map(|name| async move {
            self.create_with_retries(&chaos(name.as_deref()), false, max_retries).await
        });
        let concurrent = stream::iter(creations).buffer_unordered(names.len());
        let results: Vec<_> = self.cluster.block_on(concurrent.collect::<Vec<_>>());
        let denied: Vec<String> = results.iter().filter_map(|it| it.clone().err()).collect();
        (results.len() - denied.len(), denied)
    }

    /// Returns the holder of each reservation, with the `resourceVersion` of its ledger.
    fn holders(&self) -> Vec<(String, String)> {
        let all = ListParams::default();
        let ledgers = harness::until("the ledgers are listed", || {
            self.cluster.block_on(self.ledgers.list(&all))
        });
        let holders = ledgers.into_iter().flat_map(|ledger| {
            let version = ledger.metadata.resource_version.unwrap_or_default();
            let reservations = ledger.spec.reservations.into_iter();
            reservations.map(move |it| (it.holder.name, version.clone()))
        });
        holders.collect()
    }

    fn clean_up(&self) -> kube::Result<()> {
        let params = DeleteParams::default();
        let all = ListParams::default();
        self.cluster.block_on(async {
            self.chaos.delete_collection(&params, &all).await?;
            self.ledgers.delete_collection(&params, &all).await.map(drop)
        })
    }
}

impl Drop for Replicas<'_> {
    fn drop(&mut self) {
        // Leftovers of a failed test would make later tests fail.
        if std::thread::panicking() {
            let _ = self.clean_up();
        }
    }
}

pub(crate) fn concurrent_creations_are_admitted_exactly_up_to_the_limit(cluster: &TestCluster) {
    let replicas = Replicas::start(cluster, |store| store);
    for round in 0..by_tier(3, 50) {
        let names: Vec<Option<String>> =
            (0..200).map(|it| Some(format!("r{round}-{it}"))).collect();
        let (admitted, denied) = replicas.create_all(&names, MAX_RETRIES);
        assert_eq!(admitted, LIMIT, "round {round}: {denied:#?}");
        assert_eq!(replicas.holders().len(), LIMIT, "round {round}");
        let expected = ["MinHealthyBreached", "ReservationFailed"];
        let is_unexpected = |it: &&String| !expected.iter().any(|marker| it.contains(marker));
        let others: Vec<&String> = denied.iter().filter(is_unexpected).collect();
        assert!(others.is_empty(), "round {round}: {others:?}");
        if let Some(last) = replicas.last_timeout.take() {
            sleep(LATE_WRITE_WINDOW.saturating_sub(last.elapsed()));
        }
        harness::until("the objects and ledgers are deleted", || replicas.clean_up());
    }
}

/// A store whose writes succeed but never return, as if the replica died before responding.
struct HangingStore(Arc<dyn LedgerStore>);

impl LedgerStore for HangingStore {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>> {
        self.0.read(name)
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>> {
        self.0.all()
    }

    fn write<'a>(
        &'a self,
        name: &'a str,
        ledger: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        Box::pin(async move {
            self.0.write(name, ledger).await?;
            std::future::pending().await
        })
    }

    fn remove<'a>(
        &'a self,
        name: &'a str,
        ledger: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        self.0.remove(name, ledger)
    }
}

/// Registers a second webhook that denies every chaos object.
fn start_denying_webhook(cluster: &TestCluster) -> (InProcessGuard, WebhookRegistration<'_>) {
    let unavailable = View {
        inventory: Arc::new(Inventory::new_unavailable("denied by another webhook")),
        policies: view().policies,
    };
    let webhook = cluster.start_in_process_guard(ValidatingWebhook::new(
        Arc::new(unavailable),
        Arc::new(Timestamp::now),
    ));
    let mut others = webhook_configurations("webhooks.yaml");
    others[0]["metadata"]["name"] = json!("third-party");
    let registered = cluster.register(others, webhook.balancer.port(), Some(&webhook.ca));
    (webhook, registered)
}

/// A store that runs its requests on another runtime, whose clock is not paused.
#[derive(Clone)]
struct RealTimeStore(Arc<dyn LedgerStore>, Handle);

impl RealTimeStore {
    fn run<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> BoxFuture<'static, T> {
        let handle = self.1.clone();
        // A blocking task stops the paused clock from auto-advancing. Otherwise every request would
        // time out at once.
        let work = tokio::task::spawn_blocking(move || handle.block_on(work));
        Box::pin(async { work.await.unwrap() })
    }
}

impl LedgerStore for RealTimeStore {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>> {
        let store = Arc::clone(&self.0);
        let name = name.to_owned();
        self.run(async move { store.read(&name).await })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>> {
        let store = Arc::clone(&self.0);
        self.run(async move { store.all().await })
    }

    fn write<'a>(
        &'a self,
        name: &'a str,
        ledger: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        let store = Arc::clone(&self.0);
        let name = name.to_owned();
        let ledger = ledger.clone();
        self.run(async move { store.write(&name, &ledger).await })
    }

    fn remove<'a>(
        &'a self,
        name: &'a str,
        ledger: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        let store = Arc::clone(&self.0);
        let name = name.to_owned();
        let ledger = ledger.clone();
        self.run(async move { store.remove(&name, &ledger).await })
    }
}

/// Runs the ledger controller on a paused clock until all reservations are released. Returns the
/// simulated time that this took.
fn run_until_released(cluster: &TestCluster) -> Duration {
    let store = Arc::new(KubeLedgerStore::new(cluster.admin_client(), "firebreak"));
    let store = RealTimeStore(store, cluster.block_on(async { Handle::current() }));
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_time().start_paused(true).build().unwrap();
    runtime.block_on(async {
        let started = tokio::time::Instant::now();
        let real_start = Instant::now();
        tokio::spawn(firebreak::server::controller::ledger::run(
            Arc::new(store.clone()),
            Arc::new(view()),
            None,
        ));
        // A failed list does not show that the ledgers are empty.
        while store.all().await.map_or(true, |it| !it.is_empty()) {
            let is_long = started.elapsed() > Duration::from_hours(1);
            // The paused clock does not count time spent on hanging requests, so check real time
            // too.
            let is_late = real_start.elapsed() > harness::WAIT_TIMEOUT;
            assert!(!is_long && !is_late, "a reservation was never released");
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        started.elapsed()
    })
}

pub(crate) fn object_denied_by_another_webhook_is_reserved_until_expiry(cluster: &TestCluster) {
    let replicas = Replicas::start(cluster, |store| store);
    {
        let (_guard, _registered) = start_denying_webhook(cluster);
        harness::until("the other webhook is called", || {
            match cluster.block_on(replicas.create(&chaos(Some("dry")), true)) {
                Err(error) if error.contains("denied by another webhook") => Ok(()),
                other => Err(format!("{other:?}")),
            }
        });
        let result = replicas.create_one("unstored", false);
        assert!(result.unwrap_err().contains("denied by another webhook"));
    }
    harness::until("the denied object holds a reservation", || {
        match replicas.holders().as_slice() {
            [(name, _)] if name == "unstored" => Ok(()),
            others => Err(format!("{others:?}")),
        }
    });
    harness::until("the other webhook is no longer called", || {
        cluster.block_on(replicas.create(&chaos(Some("unstored")), true))
    });
    // firebreak cannot know yet that the object will never be stored, so its reservation counts.
    let names: Vec<Option<String>> = (0..LIMIT).map(|it| Some(format!("other-{it}"))).collect();
    let (admitted, denied) = replicas.create_all(&names, MAX_RETRIES);
    assert_eq!(admitted, LIMIT - 1, "{denied:#?}");
    assert!(denied[0].contains("unstored"), "{denied:?}");
    // The reservation does not block a retry of the same object.
    replicas.create_one("unstored", true).unwrap();
    let held_for = run_until_released(cluster);
    assert!(held_for >= TENTATIVE_TIMEOUT, "{held_for:?}");
    harness::until("the objects and ledgers are deleted", || replicas.clean_up());
}

pub(crate) fn dry_runs_reserve_nothing_and_generated_names_are_reserved(cluster: &TestCluster) {
    let replicas = Replicas::start(cluster, |store| store);
    replicas.create_one("first", false).unwrap();
    let before = replicas.holders();
    for index in 0..20 {
        replicas.create_one(&format!("dry-{index}"), true).unwrap();
    }
    assert_eq!(replicas.holders(), before);
    let (admitted, denied) = replicas.create_all(&vec![None; 20], 0);
    assert_eq!(admitted, LIMIT - 1, "{denied:#?}");
    let names: Vec<String> = replicas.holders().into_iter().map(|it| it.0).collect();
    let generated = names.iter().filter(|it| it.len() > "drawn-".len());
    assert_eq!(generated.filter(|it| it.starts_with("drawn-")).count(), LIMIT - 1, "{names:?}");
    assert!(replicas.create_one("dry", true).is_err());
    harness::until("the objects and ledgers are deleted", || replicas.clean_up());
}

pub(crate) fn orphaned_reservation_does_not_block_its_own_retry(cluster: &TestCluster) {
    let names: Vec<Option<String>> = (0..LIMIT).map(|it| Some(format!("lost-{it}"))).collect();
    {
        let hanging = Replicas::start(cluster, |store| Arc::new(HangingStore(store)));
        let (admitted, _) = hanging.create_all(&names, 0);
        assert_eq!(admitted, 0);
        assert!(!hanging.holders().is_empty());
    }
    let replicas = Replicas::start(cluster, |store| store);
    let orphans = replicas.holders().len();
    let (admitted, denied) = replicas.create_all(&names, MAX_RETRIES);
    assert_eq!(admitted, LIMIT, "with {orphans} orphaned reservations: {denied:#?}");
    assert!(replicas.create_one("another", false).is_err());
    harness::until("the objects and ledgers are deleted", || replicas.clean_up());
}
