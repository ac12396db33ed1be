//! An in-memory API server with watches, which also provides the cluster view.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::ops::Deref;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use axum::http::{Method, Response, StatusCode};
use firebreak::base::object::Object;
use firebreak::cluster::k8s::Clock;
use firebreak::cluster::k8s::changes::Changes;
use firebreak::cluster::k8s::ledger_store::KubeLedgerStore;
use firebreak::cluster::k8s::view::{View, ViewSource};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::controller::run::Scheduler;
use http::request::Parts;
use jiff::Timestamp;
use json_patch::merge;
use kube::Client;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, sleep_until, timeout, timeout_at};

use crate::support::api_server::{self, in_process_client, is_in_collection, json_response};

pub(crate) const GROUP: &str = "/apis/firebreak.dev/v1alpha1";
pub(crate) const RUN: &str = "/apis/firebreak.dev/v1alpha1/namespaces/db/experimentruns/drill-now";
pub(crate) const POD: &str = "/api/v1/namespaces/db/pods/ledger-";
const BOOKMARK_INTERVAL: Duration = Duration::from_mins(1);
/// Resources that are not part of the cluster view.
const OUTSIDE_VIEW: [&str; 5] =
    ["blastledgers", "emergencystops", "events", "experimentruns", "sanctionedexperiments"];

/// State of the fake API server: objects by path, each with a `resourceVersion`.
#[derive(Default)]
pub(crate) struct Store {
    pub(crate) objects: BTreeMap<String, Value>,
    uids: u64,
    /// Method and path of each write.
    pub(crate) writes: Vec<(Method, String)>,
    /// DeleteOptions of each pod deletion.
    pub(crate) delete_options: Vec<Value>,
    /// Path suffix for which writes are rejected, and the status code to return.
    pub(crate) rejected_writes: Option<(&'static str, u16)>,
    /// Reasons to include in the rejection, to simulate a denial by the validating webhook.
    pub(crate) denial_reasons: &'static [&'static str],
    /// Requests whose path contains one of these strings lack an RBAC permission.
    pub(crate) forbidden: &'static [&'static str],
    /// The logs of pods, by path.
    pub(crate) logs: BTreeMap<String, String>,
    /// Path of each GET or LIST request. Watches are not included.
    pub(crate) reads: Vec<String>,
    /// Number of upcoming lists of all ExperimentRuns that fail.
    pub(crate) failing_run_lists: usize,
    /// Whether watches stay open but deliver neither events nor bookmarks.
    pub(crate) silent_watches: bool,
    /// Requests whose path contains this string get a slow response.
    pub(crate) slow_path: Option<&'static str>,
    /// Whether status writes that change the run's phase are stored but never get a response.
    pub(crate) drops_phase_responses: bool,
    /// Whether a mutating webhook strips all labels from created objects.
    pub(crate) strips_labels: bool,
    /// Time that a recreated pod takes to become ready.
    pub(crate) pod_startup: Duration,
    /// Time at which a recreated pod last became ready.
    pub(crate) last_ready_at: Option<Timestamp>,
    /// Time at which each recreated pod becomes ready, by path.
    ready_at: BTreeMap<String, Instant>,
    clock: Option<Clock>,
    /// The path and watch event of every change. Entry `n` has the `resourceVersion` `n + 1`.
    pub(crate) history: Vec<(String, Value)>,
    /// Number of times that all watches were closed.
    disconnects: usize,
    changed: watch::Sender<()>,
    view_changed: watch::Sender<()>,
    /// The cluster view, until one of its objects changes.
    cached_view: Option<CachedView>,
}

#[derive(Clone)]
struct CachedView {
    view: View,
    objects: Arc<Vec<Arc<Object>>>,
}

/// A controller and the cluster that it runs against.
pub(crate) struct Replica {
    scheduler: Scheduler,
    cluster: FakeCluster,
}

impl Deref for Replica {
    type Target = Scheduler;

    fn deref(&self) -> &Scheduler {
        &self.scheduler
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

/// Fake API server that recreates deleted pods. It also provides the cluster view.
#[derive(Clone, Default)]
pub(crate) struct FakeCluster(Arc<Mutex<Store>>);

impl FakeCluster {
    pub(crate) fn store(&self) -> MutexGuard<'_, Store> {
        self.0.lock().unwrap()
    }

    /// Creates a cluster with a three-pod StatefulSet and a SanctionedExperiment in `db`.
    pub(crate) fn new(experiment: &Value) -> Self {
        let cluster = Self(Arc::new(Mutex::new(Store {
            pod_startup: Duration::from_secs(7),
            clock: Some(clock()),
            ..Store::default()
        })));
        cluster.add_namespace("db", experiment);
        cluster
    }

    /// Adds the StatefulSet `ledger`, its pods and the SanctionedExperiment `drill` to a namespace.
    pub(crate) fn add_namespace(&self, namespace: &str, experiment: &Value) {
        let mut store = self.store();
        for index in 0..3 {
            store.pod(&format!("/api/v1/namespaces/{namespace}/pods/ledger-{index}"), true);
        }
        let labels = json!({"app": "ledger"});
        store.put(
            &format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/ledger"),
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
                "metadata": {"name": "ledger", "namespace": namespace},
                "spec": {"replicas": 3, "selector": {"matchLabels": labels},
                    "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}}),
        );
        store.put(
            &format!("{GROUP}/namespaces/{namespace}/sanctionedexperiments/drill"),
            json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
                "metadata": {"name": "drill", "namespace": namespace, "generation": 1,
                    "creationTimestamp": "2026-10-01T09:00:00Z"},
                "spec": experiment}),
        );
    }

    pub(crate) fn client(&self) -> Client {
        let cluster = self.clone();
        in_process_client(move |parts, body| cluster.clone().serve(parts, body))
    }

    async fn serve(self, parts: Parts, mut body: Value) -> Response<Body> {
        let path = parts.uri.path();
        let query = parts.uri.query().unwrap_or_default();
        self.store().mutate(&parts.method, &mut body);
        // Yield to other tasks, and simulate request latency.
        let slow = self.store().slow_path.is_some_and(|it| path.contains(it));
        sleep(Duration::from_millis(if slow { 3_000 } else { 5 })).await;
        if parameter(query, "watch") == Some("true") {
            return Response::new(Watch::open(&self, path, query).into_body());
        }
        if let Some(log) = self.store().logs.get(path) {
            return Response::new(Body::from(log.clone()));
        }
        let is_dropped = self.store().drops_response(path, &body);
        let starting = self.store().ready_at.clone();
        let (status, body) = self.store().respond(&parts.method, path, query, &body);
        if self.store().ready_at != starting {
            self.start_pods();
        }
        if is_dropped {
            std::future::pending::<()>().await;
        }
        json_response(status, &body)
    }

    /// Makes the pods that were just recreated ready after their startup time.
    fn start_pods(&self) {
        let cluster = self.clone();
        let due = Instant::now() + self.store().pod_startup;
        tokio::spawn(async move {
            sleep_until(due).await;
            cluster.store().mark_due_pods_ready();
        });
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

    /// Waits for a condition, which is checked after every change and once a second. Returns
    /// whether it held in time.
    pub(crate) async fn wait_until(&self, limit: Duration, until: impl Fn() -> bool) -> bool {
        let mut changes = self.store().changed.subscribe();
        let waiting = async {
            while !until() {
                let _ = timeout(Duration::from_secs(1), changes.changed()).await;
            }
        };
        timeout(limit, waiting).await.is_ok()
    }

    /// Closes all open watches, as a restart of the API server would.
    pub(crate) fn disconnect_watches(&self) {
        let mut store = self.store();
        store.disconnects += 1;
        store.changed.send_replace(());
    }

    /// Creates the ExperimentRun.
    pub(crate) fn create_run(&self, spec: &Value) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-now", "namespace": "db",
                "creationTimestamp": "2026-10-01T10:00:00Z"}, "spec": spec});
        self.store().put(RUN, run);
    }

    /// Creates an EmergencyStop without a scope, and returns its path.
    pub(crate) fn create_stop(&self) -> String {
        let stop = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
            "metadata": {"name": "incident", "creationTimestamp": "2026-10-01T10:00:00Z"}, "spec": {}});
        let path = format!("{GROUP}/emergencystops/incident");
        self.store().put(&path, stop);
        path
    }

    /// Applies a merge patch to an object.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        let mut object = self.get(path).unwrap();
        merge(&mut object, patch);
        self.store().put(path, object);
    }

    /// Returns the status of an object, or null.
    pub(crate) fn status(&self, path: &str) -> Value {
        self.get(path).unwrap_or_default()["status"].clone()
    }

    /// Returns the objects of a collection.
    pub(crate) fn list(&self, path: &str) -> Vec<Value> {
        let (_, list) = self.store().list(path, "");
        list["items"].as_array().unwrap().clone()
    }

    /// Keeps only the first `count` pods, and sets their Ready condition to `ready`.
    pub(crate) fn retain_pods(&self, count: usize, ready: &str) {
        let mut store = self.store();
        store.ready_at.clear();
        for index in 0..3 {
            let path = format!("{POD}{index}");
            let mut pod = store.remove(&path).unwrap();
            if index < count {
                pod["status"]["conditions"][0]["status"] = json!(ready);
                store.put(&path, pod);
            }
        }
    }

    /// Applies a policy with the given `maxDuration`.
    pub(crate) fn set_max_duration(&self, max_duration: &str) {
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": {"limits": {"maxDuration": max_duration}}});
        let path = format!("{GROUP}/blastradiuspolicies/p");
        self.store().put(&path, policy);
    }

    pub(crate) fn get(&self, path: &str) -> Option<Value> {
        self.store().objects.get(path).cloned()
    }

    pub(crate) fn phase(&self) -> String {
        let store = self.store();
        let run = store.objects.get(RUN);
        let phase = run.and_then(|it| it["status"]["phase"].as_str());
        phase.unwrap_or_default().to_owned()
    }

    /// Returns the number of pod deletions.
    pub(crate) fn deleted_pod_count(&self) -> usize {
        let store = self.store();
        let all = store.writes.iter();
        all.filter(|(method, path)| *method == Method::DELETE && path.starts_with(POD)).count()
    }
}

impl ViewSource for FakeCluster {
    fn view(&self, _: Timestamp) -> View {
        self.store().view().view
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        self.store().view().objects
    }

    fn changes(&self) -> Changes {
        Changes::of(&self.store().view_changed)
    }
}

/// An open watch of one collection.
struct Watch {
    cluster: FakeCluster,
    path: String,
    /// The `resourceVersion` up to which events have been delivered.
    version: usize,
    disconnects: usize,
    changes: watch::Receiver<()>,
    bookmark_at: Instant,
    ends_at: Instant,
    has_ended: bool,
}

impl Watch {
    fn open(cluster: &FakeCluster, path: &str, query: &str) -> Self {
        let seconds = parameter(query, "timeoutSeconds").unwrap().parse().unwrap();
        let store = cluster.store();
        Self {
            cluster: cluster.clone(),
            path: path.to_owned(),
            version: parameter(query, "resourceVersion").unwrap().parse().unwrap(),
            disconnects: store.disconnects,
            changes: store.changed.subscribe(),
            bookmark_at: Instant::now() + BOOKMARK_INTERVAL,
            ends_at: Instant::now() + Duration::from_secs(seconds),
            has_ended: false,
        }
    }

    fn into_body(self) -> Body {
        Body::from_stream(futures::stream::unfold(self, |mut watch| async move {
            let event = watch.next().await?;
            Some((Ok::<_, Infallible>(format!("{event}\n")), watch))
        }))
    }

    /// Waits for the next event. Like the API server, sends a bookmark before the watch times out.
    async fn next(&mut self) -> Option<Value> {
        while !self.has_ended && self.cluster.store().disconnects == self.disconnects {
            let is_silent = self.cluster.store().silent_watches;
            if !is_silent && let Some(event) = self.next_change() {
                return Some(event);
            }
            let due = self.bookmark_at.min(self.ends_at);
            if Instant::now() < due {
                let _ = timeout_at(due, self.changes.changed()).await;
                continue;
            }
            self.bookmark_at += BOOKMARK_INTERVAL;
            self.has_ended = due == self.ends_at;
            if !is_silent {
                let metadata = json!({"resourceVersion": self.version.to_string()});
                return Some(json!({"type": "BOOKMARK", "object": {"metadata": metadata}}));
            }
        }
        None
    }

    fn next_change(&mut self) -> Option<Value> {
        let store = self.cluster.store();
        for (path, event) in &store.history[self.version..] {
            self.version += 1;
            if is_in_collection(path, &self.path) {
                return Some(event.clone());
            }
        }
        None
    }
}

fn parameter<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    let mut pairs = query.split('&').filter_map(|it| it.split_once('='));
    pairs.find(|it| it.0 == name).map(|it| it.1)
}

fn is_in_view(path: &str) -> bool {
    !OUTSIDE_VIEW.contains(&path.rsplit('/').nth(1).unwrap())
}

impl Store {
    pub(crate) fn put(&mut self, path: &str, mut object: Value) -> Value {
        if object["metadata"]["uid"].is_null() {
            self.uids += 1;
            object["metadata"]["uid"] = json!(format!("uid-{}", self.uids));
        }
        let exists = self.objects.contains_key(path);
        self.record(if exists { "MODIFIED" } else { "ADDED" }, path, &mut object);
        self.objects.insert(path.to_owned(), object.clone());
        object
    }

    pub(crate) fn remove(&mut self, path: &str) -> Option<Value> {
        let mut object = self.objects.remove(path)?;
        self.record("DELETED", path, &mut object);
        Some(object)
    }

    /// Gives a changed object its `resourceVersion`, and notifies the watches.
    fn record(&mut self, event: &str, path: &str, object: &mut Value) {
        object["metadata"]["resourceVersion"] = json!((self.history.len() + 1).to_string());
        let event = json!({"type": event, "object": object});
        self.history.push((path.to_owned(), event));
        self.changed.send_replace(());
        if is_in_view(path) {
            self.cached_view = None;
            self.view_changed.send_replace(());
        }
    }

    fn view(&mut self) -> CachedView {
        let build = || {
            let all = self.objects.iter().filter(|(path, _)| is_in_view(path));
            let all = all.map(|(_, it)| Object::new(it.clone()).unwrap());
            let (own, others): (Vec<_>, Vec<_>) = all.partition(|it| {
                it.reference().group == "firebreak.dev" && it.reference().kind != "DatabaseProfile"
            });
            CachedView {
                view: View {
                    inventory: Arc::new(Inventory::from_objects(&others, Origin::Recorded)),
                    policies: Arc::new(PolicySet::in_force(&own)),
                },
                objects: Arc::new(own.into_iter().chain(others).map(Arc::new).collect()),
            }
        };
        self.cached_view.get_or_insert_with(build).clone()
    }

    fn now(&self) -> Timestamp {
        self.clock.as_ref().unwrap()()
    }

    pub(crate) fn pod(&mut self, path: &str, ready: bool) {
        let name = path.rsplit('/').next().unwrap();
        let namespace = path.rsplit('/').nth(2).unwrap();
        let ready = if ready { "True" } else { "False" };
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": namespace, "labels": {"app": "ledger"},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
                    "uid": "set", "controller": true}]},
            "spec": {"containers": [{"name": "main", "image": "main"}], "nodeName": "node"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}});
        self.put(path, pod);
    }

    /// Marks recreated pods as ready when they are due, as the kubelet would.
    fn mark_due_pods_ready(&mut self) {
        let now = Instant::now();
        let due = self.ready_at.iter().filter(|(_, at)| **at <= now);
        let due: Vec<String> = due.map(|(path, _)| path.clone()).collect();
        for path in due {
            self.ready_at.remove(&path);
            self.last_ready_at = Some(self.now());
            let mut pod = self.objects[&path].clone();
            pod["status"]["conditions"][0]["status"] = json!("True");
            self.put(&path, pod);
        }
    }

    fn respond(
        &mut self,
        method: &Method,
        path: &str,
        query: &str,
        body: &Value,
    ) -> (StatusCode, Value) {
        if *method == Method::GET {
            self.reads.push(path.to_owned());
        }
        if self.fails_run_list(path) {
            return failure(500);
        }
        if self.forbidden.iter().any(|part| path.contains(part)) {
            let (status, mut body) = failure(403);
            body["message"] = json!(r#"User "a" cannot get resource "b" in API group "c""#);
            return (status, body);
        }
        let rejected = self.rejected_writes.filter(|_| *method != Method::GET);
        if let Some((_, status)) = rejected.filter(|(end, _)| path.ends_with(end)) {
            return denial(status, self.denial_reasons);
        }
        if has_overlong_label(body) {
            return failure(422);
        }
        // Apart from configured rejections, an eviction always succeeds.
        if let Some(pod) = path.strip_suffix("/eviction") {
            return self.respond(&Method::DELETE, pod, query, &body["deleteOptions"]);
        }
        if *method == Method::GET {
            return match self.objects.get(path) {
                Some(object) => (StatusCode::OK, object.clone()),
                // In these tests, only collection paths end in `s`.
                None if path.ends_with('s') => self.list(path, query),
                None => failure(404),
            };
        }
        let dry = query.contains("dryRun=All") || body["dryRun"].is_array();
        let name = body["metadata"]["name"].as_str().unwrap_or("event");
        let path = match *method {
            Method::POST => format!("{path}/{name}"),
            _ => path.trim_end_matches("/status").to_owned(),
        };
        let old = self.objects.get(&path).cloned();
        if old.is_some() == (*method == Method::POST) {
            return failure(if old.is_some() { 409 } else { 404 });
        }
        let version = &body["metadata"]["resourceVersion"];
        let old = old.unwrap_or_default();
        let stale = !version.is_null() && *version != old["metadata"]["resourceVersion"];
        let uid = &body["preconditions"]["uid"];
        if stale || !uid.is_null() && *uid != old["metadata"]["uid"] {
            return failure(409);
        }
        if dry {
            let gone = *method == Method::DELETE;
            return (StatusCode::OK, if gone { old } else { body.clone() });
        }
        self.writes.push((method.clone(), path.clone()));
        (StatusCode::OK, self.apply_write(method, &path, old, body))
    }

    /// Applies the simulated mutating webhook to a request body, and gives a new run its
    /// `creationTimestamp`.
    fn mutate(&self, method: &Method, body: &mut Value) {
        if self.strips_labels && *method == Method::POST {
            body["metadata"]["labels"] = Value::Null;
        }
        if *method == Method::POST && body["kind"] == "ExperimentRun" {
            body["metadata"]["creationTimestamp"] = json!(format!("{:.0}", self.now()));
        }
    }

    /// Whether the response to this request is dropped.
    fn drops_response(&self, path: &str, body: &Value) -> bool {
        let phase = |run: &Value| run["status"]["phase"].clone();
        let before = self.objects.get(RUN).map(phase);
        let written = path.strip_suffix("/status") == Some(RUN);
        self.drops_phase_responses && written && before != Some(phase(body))
    }

    /// Whether this request lists all ExperimentRuns and should fail.
    fn fails_run_list(&mut self, path: &str) -> bool {
        let fails = self.failing_run_lists > 0 && path == format!("{GROUP}/experimentruns");
        self.failing_run_lists -= usize::from(fails);
        fails
    }

    fn apply_write(&mut self, method: &Method, path: &str, old: Value, body: &Value) -> Value {
        if *method == Method::DELETE {
            if old["metadata"]["finalizers"].as_array().is_none_or(Vec::is_empty) {
                self.remove(path);
            } else {
                let mut terminating = old.clone();
                terminating["metadata"]["deletionTimestamp"] = json!("2026-10-01T10:00:00Z");
                self.put(path, terminating);
            }
            if path.contains("/pods/") {
                self.delete_options.push(body.clone());
                self.pod(path, false);
                self.ready_at.insert(path.to_owned(), Instant::now() + self.pod_startup);
            }
            return old;
        }
        let mut new = old;
        if *method == Method::PATCH {
            merge(&mut new, body);
        } else {
            let uid = new["metadata"]["uid"].clone();
            new = body.clone();
            new["metadata"]["uid"] = uid;
        }
        let new = self.put(path, new);
        let has_finalizers =
            new["metadata"]["finalizers"].as_array().is_some_and(|it| !it.is_empty());
        if !new["metadata"]["deletionTimestamp"].is_null() && !has_finalizers {
            self.remove(path);
        }
        new
    }

    /// Lists a collection, in one namespace or in all.
    fn list(&self, path: &str, query: &str) -> (StatusCode, Value) {
        let below = self.objects.iter().filter(|(it, _)| is_in_collection(it, path));
        let wanted = parameter(query, "labelSelector")
            .unwrap_or_default()
            .replace("%2F", "/")
            .replace("%3D", "=");
        let (label, value) = wanted.split_once('=').unwrap_or((&wanted, ""));
        let fits = |object: &&Value| {
            let found = object["metadata"]["labels"][label].as_str();
            label.is_empty() || found.is_some_and(|it| value.is_empty() || it == value)
        };
        let items: Vec<&Value> = below.map(|(_, object)| object).filter(fits).collect();
        let metadata = json!({"resourceVersion": self.history.len().to_string()});
        (StatusCode::OK, json!({"metadata": metadata, "items": items}))
    }
}

/// Whether the object has a label value longer than 63 characters.
fn has_overlong_label(object: &Value) -> bool {
    let labels = object["metadata"]["labels"].as_object().into_iter();
    let mut values = labels.flat_map(serde_json::Map::values);
    values.any(|it| it.as_str().is_some_and(|it| it.len() > 63))
}

fn failure(code: u16) -> (StatusCode, Value) {
    let reason = if code == 404 { "NotFound" } else { "Conflict" };
    api_server::failure(StatusCode::from_u16(code).unwrap(), reason)
}

fn denial(code: u16, reasons: &[&str]) -> (StatusCode, Value) {
    let (status, mut body) = failure(code);
    body["details"]["causes"] = reasons.iter().map(|it| json!({"reason": it})).collect();
    (status, body)
}

/// Returns a clock that follows the paused Tokio time.
pub(crate) fn clock() -> Clock {
    let started = Instant::now();
    let start: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
    Arc::new(move || start + started.elapsed())
}
