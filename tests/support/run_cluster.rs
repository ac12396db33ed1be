//! A cluster for the run controller, on the fake API server: a workload whose deleted pods come
//! back, an experiment on it, and the view that the controller judges by.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cluster::k8s::Clock;
use firebreak::cluster::k8s::changes::Changes;
use firebreak::cluster::k8s::ledger_store::KubeLedgerStore;
use firebreak::cluster::k8s::view::ViewSource;
use firebreak::guard::policy::PolicySet;
use firebreak::server::controller::run::Scheduler;
use http::Method;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::fake_api::{Action, FakeApi, Hook, Reply, Write};
use super::objects::{FIREBREAK, blast_radius_policy, resource};
use super::world::World;

pub(crate) const GROUP: &str = "/apis/firebreak.dev/v1alpha1";
pub(crate) const RUN: &str = "/apis/firebreak.dev/v1alpha1/namespaces/db/experimentruns/drill-now";
pub(crate) const POD: &str = "/api/v1/namespaces/db/pods/ledger-";

/// The recorded author of the experiments.
const AUTHOR: &str = "ann";
/// A user who may do everything except read Secrets.
pub(crate) const USER_WITHOUT_SECRETS: &str = "sam";
/// The time at which [`clock`] starts.
const START: &str = "2026-10-01T10:00:00Z";
/// The kinds that are not part of the cluster view.
const OUTSIDE_VIEW: [&str; 5] =
    ["BlastLedger", "EmergencyStop", "Event", "ExperimentRun", "SanctionedExperiment"];

/// The cluster. It dereferences to its API server, and clones share their state.
#[derive(Clone)]
pub(crate) struct RunCluster {
    api: FakeApi,
    kubelet: Arc<Mutex<Kubelet>>,
    cache: Arc<ViewCache>,
    /// Number of SubjectAccessReviews that are still to fail.
    failing_reviews: Arc<AtomicUsize>,
}

/// Starts the pods that replace deleted ones.
pub(crate) struct Kubelet {
    /// Time that a recreated pod takes to become ready.
    pub(crate) pod_startup: Duration,
    /// Time at which a recreated pod last became ready.
    pub(crate) last_ready_at: Option<Timestamp>,
    /// Time at which each recreated pod becomes ready, by path.
    ready_at: BTreeMap<String, Instant>,
    clock: Clock,
}

/// The cluster view. It follows the store at once, whatever happens to watches.
#[derive(Default)]
struct ViewCache {
    current: Mutex<Option<CachedView>>,
    is_outdated: AtomicBool,
    changed: watch::Sender<()>,
}

#[derive(Clone)]
struct CachedView {
    view: View,
    objects: Arc<Vec<Arc<Object>>>,
}

/// A controller and the cluster that it runs against.
pub(crate) struct Replica {
    scheduler: Scheduler,
    cluster: RunCluster,
}

impl Deref for Replica {
    type Target = Scheduler;

    fn deref(&self) -> &Scheduler {
        &self.scheduler
    }
}

impl Deref for RunCluster {
    type Target = FakeApi;

    fn deref(&self) -> &FakeApi {
        &self.api
    }
}

/// Runs a replica as the leader until the condition holds or the timeout expires. The leader stops
/// right after the write that satisfies the condition, before any effect that follows it.
pub(crate) async fn lead(replica: &Replica, limit: Duration, until: impl Fn() -> bool) {
    lead_during(replica, replica.cluster.wait_until(limit, until)).await;
}

/// Runs a replica as the leader, without interruption, until the scenario ends.
pub(crate) async fn lead_during<T>(replica: &Replica, scenario: impl Future<Output = T>) -> T {
    tokio::select! {
        biased;
        result = Box::pin(scenario) => result,
        () = Box::pin(replica.run_leader()) => panic!("the leader stopped"),
    }
}

/// Returns a clock that follows the paused Tokio time.
pub(crate) fn clock() -> Clock {
    let started = Instant::now();
    let start: Timestamp = START.parse().unwrap();
    Arc::new(move || start + started.elapsed())
}

impl RunCluster {
    /// Creates a cluster with a three-pod StatefulSet and a SanctionedExperiment in `db`.
    pub(crate) fn new(experiment: &Value) -> Self {
        let kubelet = Kubelet {
            pod_startup: Duration::from_secs(7),
            last_ready_at: None,
            ready_at: BTreeMap::new(),
            clock: clock(),
        };
        let cluster = Self {
            api: FakeApi::default(),
            kubelet: Arc::new(Mutex::new(kubelet)),
            cache: Arc::default(),
            failing_reviews: Arc::default(),
        };

        cluster.configure(|settings| settings.latency = Duration::from_millis(5));
        cluster.date_new_runs();
        cluster.authorize_author();
        cluster.recreate_deleted_pods();
        cluster.keep_view_current();
        cluster.add_namespace("db", experiment);
        cluster
    }

    fn date_new_runs(&self) {
        let now = clock();
        self.hook(move |_, request| {
            if request.method == Method::POST && request.is_for("experimentruns") {
                request.body["metadata"]["creationTimestamp"] = json!(format!("{:.0}", now()));
            }
            Action::Pass
        });
    }

    /// Grants [`AUTHOR`] and GitOps controllers everything, and unknown users nothing.
    fn authorize_author(&self) {
        let failing = Arc::clone(&self.failing_reviews);
        self.hook(move |_, request| {
            if !request.path().ends_with("/subjectaccessreviews") {
                return Action::Pass;
            }
            if failing.load(Ordering::SeqCst) > 0 {
                failing.fetch_sub(1, Ordering::SeqCst);
                return Action::fail(500, "etcd is unavailable");
            }

            let mut review = request.body.clone();
            let user = review["spec"]["user"].as_str().unwrap();
            let is_for_secret = review["spec"]["resourceAttributes"]["resource"] == "secrets";
            let is_allowed = user == AUTHOR
                || user.ends_with(":kustomize-controller")
                || (user == USER_WITHOUT_SECRETS && !is_for_secret);
            review["status"] = json!({"allowed": is_allowed});
            Action::Respond(Reply::ok(&review))
        });
    }

    /// Fails the next `count` SubjectAccessReviews.
    pub(crate) fn fail_access_reviews(&self, count: usize) {
        self.failing_reviews.store(count, Ordering::SeqCst);
    }

    fn recreate_deleted_pods(&self) {
        let kubelet = Arc::clone(&self.kubelet);
        self.after_write(move |api, write| {
            if !is_pod_deletion(write) {
                return;
            }
            api.create(ledger_pod(&write.path, false));

            let due = Instant::now() + kubelet.lock().unwrap().pod_startup;
            kubelet.lock().unwrap().ready_at.insert(write.path.clone(), due);

            let (api, kubelet) = (api.clone(), Arc::clone(&kubelet));
            tokio::spawn(async move {
                sleep_until(due).await;
                kubelet.lock().unwrap().mark_due_pods_ready(&api);
            });
        });
    }

    fn keep_view_current(&self) {
        let cache = Arc::clone(&self.cache);
        self.observe(move |change| {
            if is_in_view(&change.object) {
                cache.is_outdated.store(true, Ordering::SeqCst);
                cache.changed.send_replace(());
            }
        });
    }

    /// Adds the StatefulSet `ledger`, its pods and the SanctionedExperiment `drill` to a namespace.
    pub(crate) fn add_namespace(&self, namespace: &str, experiment: &Value) {
        for index in 0..3 {
            self.add_pod(&format!("/api/v1/namespaces/{namespace}/pods/ledger-{index}"));
        }

        let labels = json!({"app": "ledger"});
        let set = json!({"spec": {"replicas": 3, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
        self.create(resource("apps/v1", "StatefulSet", &format!("{namespace}/ledger"), &set));

        let name = format!("{namespace}/drill");
        let metadata = json!({"generation": 1, "creationTimestamp": "2026-10-01T09:00:00Z",
            "annotations": {"firebreak.dev/author": AUTHOR}});
        let fields = json!({"spec": experiment, "metadata": metadata});
        self.create(resource(FIREBREAK, "SanctionedExperiment", &name, &fields));
    }

    /// Adds a ready pod of the StatefulSet `ledger`.
    pub(crate) fn add_pod(&self, path: &str) {
        self.create(ledger_pod(path, true));
    }

    pub(crate) fn kubelet(&self) -> MutexGuard<'_, Kubelet> {
        self.kubelet.lock().unwrap()
    }

    pub(crate) fn scheduler(&self, clock: &Clock) -> Replica {
        let store = Arc::new(KubeLedgerStore::new(self.client(), "firebreak"));
        let views: Arc<dyn ViewSource> = Arc::new(self.clone());
        let clock = Arc::clone(clock);
        Replica {
            scheduler: Scheduler::for_namespace(self.client(), views, store, "firebreak", clock),
            cluster: self.clone(),
        }
    }

    /// Creates the ExperimentRun at [`RUN`].
    pub(crate) fn create_run(&self, spec: &Value) {
        let fields = json!({"metadata": {"creationTimestamp": START}, "spec": spec});
        self.create(resource(FIREBREAK, "ExperimentRun", "db/drill-now", &fields));
    }

    /// Creates an EmergencyStop without a scope, and returns its path.
    pub(crate) fn create_stop(&self) -> String {
        let fields = json!({"metadata": {"creationTimestamp": START}, "spec": {}});
        self.create(resource(FIREBREAK, "EmergencyStop", "incident", &fields));
        format!("{GROUP}/emergencystops/incident")
    }

    /// Keeps only the first `count` pods, and sets their Ready condition to `ready`.
    pub(crate) fn retain_pods(&self, count: usize, ready: &str) {
        self.kubelet().ready_at.clear();

        for index in 0..3 {
            let mut pod = self.remove(&format!("{POD}{index}")).unwrap();
            if index < count {
                pod["status"]["conditions"][0]["status"] = json!(ready);
                self.put(pod);
            }
        }
    }

    /// Applies a policy with the given `maxDuration`.
    pub(crate) fn set_max_duration(&self, max_duration: &str) {
        self.create(blast_radius_policy("p", &json!({"limits": {"maxDuration": max_duration}})));
    }

    /// Rejects the writes to paths with this ending. The message is `no`.
    pub(crate) fn reject_writes(&self, path_end: &'static str, code: u16) -> Hook {
        self.on(
            move |request| request.is_write() && request.path().ends_with(path_end),
            Action::fail(code, "no"),
        )
    }

    /// Returns the phase of the run at [`RUN`].
    pub(crate) fn phase(&self) -> String {
        self.status(RUN)["phase"].as_str().unwrap_or_default().to_owned()
    }

    /// Returns the deletions and evictions of pods, in any namespace.
    pub(crate) fn pod_deletions(&self) -> Vec<Write> {
        self.writes().into_iter().filter(is_pod_deletion).collect()
    }

    /// Returns how often a pod of the StatefulSet in `db` was deleted or evicted.
    pub(crate) fn deleted_pod_count(&self) -> usize {
        self.pod_deletions().iter().filter(|write| write.path.starts_with(POD)).count()
    }

    fn cached_view(&self) -> CachedView {
        let mut current = self.cache.current.lock().unwrap();
        if self.cache.is_outdated.swap(false, Ordering::SeqCst) {
            *current = None;
        }
        current.get_or_insert_with(|| CachedView::new(self.select(is_in_view))).clone()
    }
}

impl ViewSource for RunCluster {
    fn view(&self, _: Timestamp) -> View {
        self.cached_view().view
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        self.cached_view().objects
    }

    fn changes(&self) -> Changes {
        Changes::of(&self.cache.changed)
    }
}

impl CachedView {
    fn new(objects: Vec<Value>) -> Self {
        let (rules, others): (Vec<_>, Vec<_>) = objects.into_iter().partition(|object| {
            object["apiVersion"] == FIREBREAK && object["kind"] != "DatabaseProfile"
        });
        let rules = World::new(rules).to_objects();
        let others = World::new(others);

        // An invalid policy must stay in the view, as it does in a cluster.
        let policies = Arc::new(PolicySet::in_force(&rules));
        let view = View { inventory: Arc::new(others.inventory()), policies };

        let objects = rules.into_iter().chain(others.to_objects()).map(Arc::new).collect();
        Self { view, objects: Arc::new(objects) }
    }
}

impl Kubelet {
    fn mark_due_pods_ready(&mut self, api: &FakeApi) {
        let now = Instant::now();
        let due: Vec<_> = self.ready_at.extract_if(.., |_, ready_at| *ready_at <= now).collect();

        for (path, _) in due {
            self.last_ready_at = Some((self.clock)());
            api.edit(&path, |pod| pod["status"]["conditions"][0]["status"] = json!("True"));
        }
    }
}

fn is_in_view(object: &Value) -> bool {
    !OUTSIDE_VIEW.iter().any(|kind| object["kind"] == *kind)
}

fn is_pod_deletion(write: &Write) -> bool {
    write.method == Method::DELETE && write.path.contains("/pods/")
}

fn ledger_pod(path: &str, is_ready: bool) -> Value {
    let name = path.trim_start_matches("/api/v1/namespaces/").replace("/pods/", "/");
    let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
        "uid": "set", "controller": true});
    let ready = if is_ready { "True" } else { "False" };

    let fields = json!({"metadata": {"labels": {"app": "ledger"}, "ownerReferences": [owner]},
        "spec": {"containers": [{"name": "main", "image": "main"}], "nodeName": "node"},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}});
    resource("v1", "Pod", &name, &fields)
}
