//! Tests the run controller against an in-memory API server with paused Tokio time. Covers pods
//! that recover, write conflicts, and leaders that stop mid-run.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use axum::http::{Method, Request, Response, StatusCode};
use firebreak::controller::ledger::keep;
use firebreak::controller::run::Scheduler;
use firebreak::inventory::{Inventory, Origin};
use firebreak::k8s::Clock;
use firebreak::k8s::ledger_store::Cluster;
use firebreak::k8s::view::{Outlook, View};
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::telemetry::metrics::metrics;
use http_body_util::BodyExt as _;
use jiff::{SignedDuration, Timestamp};
use kube::Client;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout};

use crate::server::metrics::counted;

const GROUP: &str = "/apis/firebreak.dev/v1alpha1";
const RUN: &str = "/apis/firebreak.dev/v1alpha1/namespaces/db/experimentruns/drill-now";
const POD: &str = "/api/v1/namespaces/db/pods/ledger-";

/// State of the fake API server: objects by path, each with a `resourceVersion`.
#[derive(Default)]
struct Store {
    objects: BTreeMap<String, Value>,
    version: u64,
    uids: u64,
    /// Method and path of each write.
    writes: Vec<(Method, String)>,
    /// DeleteOptions of each pod deletion.
    removals: Vec<Value>,
    /// Path suffix for which writes are rejected, and the status code to return.
    refuses: Option<(&'static str, u16)>,
    /// Reasons to include in the rejection, to simulate a denial by the validating webhook.
    reasons: &'static [&'static str],
    /// Time of each request that listed all ExperimentRuns. The next `failing` such requests fail.
    looks: Vec<Instant>,
    failing: usize,
    /// Requests whose path contains this string get a slow response.
    slow: Option<&'static str>,
    /// Whether status writes that change the run's phase are stored but never get a response.
    silent: bool,
    /// Whether a mutating webhook strips all labels from created objects.
    strips: bool,
    /// Time at which each recreated pod becomes ready, by path.
    back: BTreeMap<String, Instant>,
    /// Cached inventory and policies of the last view.
    inventory: Option<Made<Inventory>>,
    policies: Option<Made<PolicySet>>,
}

/// A value derived from a set of objects. It is reused until those objects change.
struct Made<T> {
    of: Vec<Value>,
    it: Arc<T>,
}

/// Fake API server that recreates deleted pods. It also provides the cluster view.
#[derive(Clone, Default)]
struct World(Arc<Mutex<Store>>);

impl World {
    fn store(&self) -> MutexGuard<'_, Store> {
        self.0.lock().unwrap()
    }

    /// Creates a cluster with a three-pod StatefulSet and a SanctionedExperiment.
    fn new(experiment: &Value) -> Self {
        let world = Self::default();
        {
            let mut store = world.store();
            for index in 0..3 {
                store.pod(&format!("{POD}{index}"), true);
            }
            let labels = json!({"app": "ledger"});
            store.put(
                "/apis/apps/v1/namespaces/db/statefulsets/ledger",
                json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
                    "metadata": {"name": "ledger", "namespace": "db"},
                    "spec": {"replicas": 3, "selector": {"matchLabels": labels},
                        "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}}),
            );
            store.put(
                &format!("{GROUP}/namespaces/db/sanctionedexperiments/drill"),
                json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
                    "metadata": {"name": "drill", "namespace": "db", "generation": 1,
                        "creationTimestamp": "2026-10-01T09:00:00Z"},
                    "spec": experiment}),
            );
        }
        world
    }

    fn client(&self) -> Client {
        let world = self.clone();
        let service = tower::service_fn(move |request: Request<kube::client::Body>| {
            let world = world.clone();
            async move {
                let (parts, body) = request.into_parts();
                let body = body.collect().await.unwrap().to_bytes();
                let mut body: Value = serde_json::from_slice(&body).unwrap_or(Value::Null);
                world.store().admit(&parts.method, &mut body);
                // Yield to other tasks, and simulate request latency.
                let slow = world.store().slow;
                let slow = slow.is_some_and(|part| parts.uri.path().contains(part));
                sleep(Duration::from_millis(if slow { 3_000 } else { 5 })).await;
                let query = parts.uri.query().unwrap_or_default().to_owned();
                let silent = world.store().is_silent(parts.uri.path(), &body);
                let (status, answer) =
                    world
                        .store()
                        .answer(&parts.method, (parts.uri.path(), &query), &body);
                if silent {
                    std::future::pending::<()>().await;
                }
                let mut response = Response::new(Body::from(answer.to_string()));
                *response.status_mut() = status;
                Ok::<_, Infallible>(response)
            }
        });
        Client::new(service, "default")
    }

    fn scheduler(&self, clock: &Clock) -> Scheduler {
        let store = Arc::new(Cluster::new(self.client(), "firebreak"));
        let seen: Arc<dyn Outlook> = Arc::new(self.clone());
        Scheduler::new(self.client(), (seen, store), "firebreak", Arc::clone(clock))
    }

    /// Creates the ExperimentRun.
    fn run(&self, spec: &Value) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-now", "namespace": "db",
                "creationTimestamp": "2026-10-01T10:00:00Z"}, "spec": spec});
        self.store().put(RUN, run);
    }

    /// Applies a policy with the given `maxDuration`.
    fn permit(&self, longest: &str) {
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": {"limits": {"maxDuration": longest}}});
        let path = format!("{GROUP}/blastradiuspolicies/p");
        self.store().put(&path, policy);
    }

    fn get(&self, path: &str) -> Option<Value> {
        self.store().objects.get(path).cloned()
    }

    fn phase(&self) -> String {
        let store = self.store();
        let run = store.objects.get(RUN);
        let phase = run.and_then(|it| it["status"]["phase"].as_str());
        phase.unwrap_or_default().to_owned()
    }

    /// Returns the number of pod deletions.
    fn deleted(&self) -> usize {
        let store = self.store();
        let all = store.writes.iter();
        all.filter(|(method, path)| *method == Method::DELETE && path.starts_with(POD))
            .count()
    }
}

impl Outlook for World {
    fn view(&self, _: Timestamp) -> View {
        let mut store = self.store();
        store.come_back();
        let Store {
            objects,
            inventory,
            policies,
            ..
        } = &mut *store;
        let seen = |it: &[Object]| Inventory::from_objects(it, Origin::Recorded);
        let in_force = |it: &[Object]| PolicySet::in_force(it);
        View {
            inventory: made(inventory, &part(objects, false), seen),
            policies: made(policies, &part(objects, true), in_force),
        }
    }
}

/// Returns either the objects in firebreak's API group or all the others.
fn part(objects: &BTreeMap<String, Value>, own: bool) -> Vec<&Value> {
    let part = objects
        .iter()
        .filter(|(path, _)| path.starts_with(GROUP) == own);
    part.map(|(_, object)| object).collect()
}

/// Returns the cached value if the objects are unchanged, and rebuilds it otherwise.
fn made<T>(last: &mut Option<Made<T>>, of: &[&Value], make: impl Fn(&[Object]) -> T) -> Arc<T> {
    let same = |it: &&Made<T>| it.of.iter().eq(of.iter().copied());
    if let Some(known) = last.as_ref().filter(same) {
        return Arc::clone(&known.it);
    }
    let of: Vec<Value> = of.iter().copied().cloned().collect();
    let objects: Vec<Object> = of
        .iter()
        .map(|it| Object::new(it.clone()).unwrap())
        .collect();
    let it = Arc::new(make(&objects));
    *last = Some(Made {
        of,
        it: Arc::clone(&it),
    });
    it
}

impl Store {
    fn put(&mut self, path: &str, mut object: Value) -> Value {
        self.version += 1;
        object["metadata"]["resourceVersion"] = json!(self.version.to_string());
        if object["metadata"]["uid"].is_null() {
            self.uids += 1;
            object["metadata"]["uid"] = json!(format!("uid-{}", self.uids));
        }
        self.objects.insert(path.to_owned(), object.clone());
        object
    }

    fn pod(&mut self, path: &str, ready: bool) {
        let name = path.rsplit('/').next().unwrap();
        let ready = if ready { "True" } else { "False" };
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "db", "labels": {"app": "ledger"},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger",
                    "uid": "set", "controller": true}]},
            "spec": {"containers": [{"name": "main", "image": "main"}], "nodeName": "node"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}});
        self.put(path, pod);
    }

    /// Marks recreated pods as ready when they are due, as the kubelet would.
    fn come_back(&mut self) {
        let now = Instant::now();
        let due = self.back.iter().filter(|(_, at)| **at <= now);
        let due: Vec<String> = due.map(|(path, _)| path.clone()).collect();
        for path in due {
            self.back.remove(&path);
            let mut pod = self.objects[&path].clone();
            pod["status"]["conditions"][0]["status"] = json!("True");
            self.put(&path, pod);
        }
    }

    fn answer(
        &mut self,
        method: &Method,
        (path, query): (&str, &str),
        body: &Value,
    ) -> (StatusCode, Value) {
        self.come_back();
        if self.is_missed(path) {
            return failure(500);
        }
        let refused = self.refuses.filter(|_| *method != Method::GET);
        if let Some((_, status)) = refused.filter(|(end, _)| path.ends_with(end)) {
            return denial(status, self.reasons);
        }
        if is_mislabelled(body) {
            return failure(422);
        }
        // Apart from configured rejections, an eviction always succeeds.
        if let Some(pod) = path.strip_suffix("/eviction") {
            return self.answer(&Method::DELETE, (pod, query), &body["deleteOptions"]);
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
        (StatusCode::OK, self.change(method, &path, (old, body)))
    }

    /// Applies the simulated mutating webhook to a request body.
    fn admit(&self, method: &Method, body: &mut Value) {
        if self.strips && *method == Method::POST {
            body["metadata"]["labels"] = Value::Null;
        }
    }

    /// Whether the response to this request is dropped.
    fn is_silent(&self, path: &str, body: &Value) -> bool {
        let phase = |run: &Value| run["status"]["phase"].clone();
        let before = self.objects.get(RUN).map(phase);
        let written = path.strip_suffix("/status") == Some(RUN);
        self.silent && written && before != Some(phase(body))
    }

    /// Records a request that lists all ExperimentRuns, and returns whether it should fail.
    fn is_missed(&mut self, path: &str) -> bool {
        if path != format!("{GROUP}/experimentruns") {
            return false;
        }
        self.looks.push(Instant::now());
        let fails = self.failing > 0;
        self.failing = self.failing.saturating_sub(1);
        fails
    }

    fn change(&mut self, method: &Method, path: &str, (old, body): (Value, &Value)) -> Value {
        if *method == Method::DELETE {
            if old["metadata"]["finalizers"]
                .as_array()
                .is_none_or(Vec::is_empty)
            {
                self.objects.remove(path);
            } else {
                let mut going = old.clone();
                going["metadata"]["deletionTimestamp"] = json!("2026-10-01T10:00:00Z");
                self.put(path, going);
            }
            if path.starts_with(POD) {
                self.removals.push(body.clone());
                self.pod(path, false);
                self.back
                    .insert(path.to_owned(), Instant::now() + Duration::from_secs(7));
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
        let held = new["metadata"]["finalizers"]
            .as_array()
            .is_some_and(|it| !it.is_empty());
        if !new["metadata"]["deletionTimestamp"].is_null() && !held {
            self.objects.remove(path);
        }
        new
    }

    /// Lists a collection, in one namespace or in all.
    fn list(&self, path: &str, query: &str) -> (StatusCode, Value) {
        let (group, plural) = path.rsplit_once('/').unwrap();
        let below = self.objects.iter().filter(|(it, _)| {
            let mut parts = it.rsplitn(3, '/').skip(1);
            let (of, rest) = (parts.next(), parts.next().unwrap_or_default());
            of == Some(plural) && rest.starts_with(group)
        });
        let wanted = query
            .split('&')
            .find_map(|it| it.strip_prefix("labelSelector="));
        let wanted = wanted
            .unwrap_or_default()
            .replace("%2F", "/")
            .replace("%3D", "=");
        let (label, value) = wanted.split_once('=').unwrap_or((&wanted, ""));
        let fits = |object: &&Value| {
            let found = object["metadata"]["labels"][label].as_str();
            label.is_empty() || found.is_some_and(|it| value.is_empty() || it == value)
        };
        let items: Vec<&Value> = below.map(|(_, object)| object).filter(fits).collect();
        let metadata = json!({"resourceVersion": self.version.to_string()});
        (
            StatusCode::OK,
            json!({"metadata": metadata, "items": items}),
        )
    }
}

/// Whether the object has a label value longer than 63 characters.
fn is_mislabelled(object: &Value) -> bool {
    let labels = object["metadata"]["labels"].as_object().into_iter();
    let mut values = labels.flat_map(serde_json::Map::values);
    values.any(|it| it.as_str().is_some_and(|it| it.len() > 63))
}

fn merge(object: &mut Value, patch: &Value) {
    let Some(fields) = patch.as_object() else {
        *object = patch.clone();
        return;
    };
    if !object.is_object() {
        *object = json!({});
    }
    for (name, field) in fields {
        if field.is_null() {
            object.as_object_mut().unwrap().remove(name);
        } else {
            merge(&mut object[name], field);
        }
    }
}

fn failure(code: u16) -> (StatusCode, Value) {
    let reason = if code == 404 { "NotFound" } else { "Conflict" };
    let body = json!({"apiVersion": "v1", "kind": "Status", "status": "Failure", "message": "no",
        "reason": reason, "code": code});
    (StatusCode::from_u16(code).unwrap(), body)
}

fn denial(code: u16, reasons: &[&str]) -> (StatusCode, Value) {
    let (status, mut body) = failure(code);
    body["details"]["causes"] = reasons.iter().map(|it| json!({"reason": it})).collect();
    (status, body)
}

/// Returns a clock that follows the paused Tokio time.
fn clock() -> Clock {
    let begun = Instant::now();
    let start: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
    Arc::new(move || start + begun.elapsed())
}

fn native() -> Value {
    json!({"hypothesis": "the workload recovers", "workload": {"kind": "StatefulSet", "name": "ledger"},
        "targets": "Any", "native": {"podDelete": {}}, "preflight": {"stableFor": "3s"},
        "recovery": {"deadline": "60s", "stableFor": "3s", "poll": "1s"}})
}

fn template() -> Value {
    let mut spec = native();
    spec["native"] = Value::Null;
    spec.as_object_mut().unwrap().remove("native");
    spec["template"] = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": "60s",
            "selector": {"namespaces": ["db"], "labelSelectors": {"app": "ledger"}}}});
    spec
}

/// Runs the scheduler as the leader until the condition holds or the timeout expires.
async fn lead(scheduler: &Scheduler, longest: Duration, until: impl Fn() -> bool) {
    let done = async {
        while !until() {
            sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::select! {
        () = scheduler.lead() => {}
        _ = timeout(longest, done) => {}
    }
}

const LONG: Duration = Duration::from_mins(10);

#[tokio::test(start_paused = true)]
async fn a_pod_is_deleted_once_and_its_recovery_is_measured() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let passed = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"PodKill\",namespace=\"db\",outcome=\"Passed\"}";
        counted(&metrics().page(), series)
    };
    let before = passed();
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    // Concurrent tests increment the same counter.
    assert!(passed() > before);
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let high = run["status"]["recovery"]["seconds"]["high"]
        .as_u64()
        .unwrap();
    assert!((5..=15).contains(&high), "{}", run["status"]);
    let told = run["status"]["metrics"]["timeToRecoverySeconds"].as_f64();
    assert_eq!(told.map(|it| it.to_string()), Some(high.to_string()));
    assert_eq!(world.deleted(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_pod_is_deleted_or_evicted_as_the_instance_that_was_chosen_and_has_its_time() {
    for how in ["Delete", "Evict"] {
        let mut spec = native();
        spec["native"]["podDelete"] = json!({"how": how, "grace": "5s"});
        let (world, clock) = (World::new(&spec), clock());
        world.run(&json!({"experiment": "drill"}));
        let scheduler = world.scheduler(&clock);
        lead(&scheduler, LONG, || world.phase() == "Closed").await;
        let run = world.get(RUN).unwrap();
        let status = &run["status"];
        assert_eq!(status["outcome"], "Passed", "{how}: {status}");
        let removals = world.store().removals.clone();
        assert_eq!(removals.len(), 1, "{how}: {removals:?}");
        assert_eq!(removals[0]["gracePeriodSeconds"], 5, "{how}");
        let chosen = &status["pinned"][0]["uid"];
        assert_eq!(removals[0]["preconditions"]["uid"], *chosen, "{how}");
    }
}

#[tokio::test(start_paused = true)]
async fn what_others_have_left_behind_is_told_and_stays() {
    let (world, clock) = (World::new(&native()), clock());
    let left = "/apis/networking.k8s.io/v1/namespaces/db/networkpolicies/theirs";
    world.store().put(
        left,
        json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "theirs", "namespace": "db", "labels": {"chaos-experiment": "a"},
                "creationTimestamp": "2026-10-01T08:00:00Z"},
            "spec": {"podSelector": {}}}),
    );
    world.run(&json!({"experiment": "drill", "dryRun": true}));
    let scheduler = world.scheduler(&clock);
    let told = || {
        let store = world.store();
        let mut all = store.objects.values();
        all.any(|it| it["reason"] == "ChaosLeftBehind")
    };
    lead(&scheduler, LONG, told).await;
    assert!(told());
    assert!(world.get(left).is_some());
}

#[tokio::test(start_paused = true)]
async fn two_who_lead_at_once_delete_no_second_pod() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let (one, other) = (world.scheduler(&clock), world.scheduler(&clock));
    tokio::select! {
        () = other.lead() => {}
        () = lead(&one, LONG, || world.phase() == "Closed") => {}
    }
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    assert_eq!(world.deleted(), 1);
}

#[tokio::test(start_paused = true)]
async fn whenever_a_leader_is_gone_the_next_one_deletes_no_second_pod() {
    for writes in 1..25 {
        let (world, clock) = (World::new(&native()), clock());
        world.run(&json!({"experiment": "drill"}));
        let first = world.scheduler(&clock);
        lead(&first, LONG, || {
            world.store().writes.len() >= writes || world.phase() == "Closed"
        })
        .await;
        drop(first);
        sleep(Duration::from_secs(16)).await;
        let next = world.scheduler(&clock);
        lead(&next, LONG, || world.phase() == "Closed").await;
        assert_eq!(world.phase(), "Closed", "{writes}");
        assert!(world.deleted() <= 1, "{writes}");
    }
}

#[tokio::test(start_paused = true)]
async fn nothing_starts_while_somebody_stops_everything() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let stop = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
        "metadata": {"name": "incident", "creationTimestamp": "2026-10-01T10:00:00Z"}, "spec": {}});
    let path = format!("{GROUP}/emergencystops/incident");
    world.store().put(&path, stop);
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(
        run["status"]["reason"], "EmergencyStop",
        "{}",
        run["status"]
    );
    assert_eq!(run["status"]["outcome"], "Skipped");
    assert_eq!(world.deleted(), 0);
}

#[tokio::test(start_paused = true)]
async fn who_may_make_runs_may_not_say_what_they_do() {
    let mut other = native();
    other["native"]["podDelete"] = json!({"count": 2});
    for (frozen, reason, deleted) in [(other, "Invalid", 0), (native(), "Recovered", 1)] {
        let (world, clock) = (World::new(&native()), clock());
        world.run(&json!({"experiment": "drill", "frozen": frozen}));
        let scheduler = world.scheduler(&clock);
        lead(&scheduler, LONG, || world.phase() == "Closed").await;
        let run = world.get(RUN).unwrap();
        assert_eq!(run["status"]["reason"], reason, "{}", run["status"]);
        assert_eq!(world.deleted(), deleted);
    }
}

#[tokio::test(start_paused = true)]
async fn a_run_that_comes_back_from_a_backup_is_not_carried_out_again() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    assert_eq!(world.deleted(), 1);
    // A restored object is recreated without its status.
    sleep(Duration::from_mins(10)).await;
    let mut restored = world.get(RUN).unwrap();
    restored.as_object_mut().unwrap().remove("status");
    restored["metadata"]["uid"] = Value::Null;
    restored["metadata"]["creationTimestamp"] = json!(clock());
    world.store().put(RUN, restored);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "TooLate", "{}", run["status"]);
    assert_eq!(world.deleted(), 1);
}

#[tokio::test(start_paused = true)]
async fn one_look_that_fails_is_soon_followed_by_another() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let failed = Cell::new(false);
    lead(&scheduler, LONG, || {
        if world.phase() == "Preflight" && !failed.replace(true) {
            world.store().failing = 1;
        }
        world.phase() == "Closed"
    })
    .await;
    let store = world.store();
    assert!(failed.get() && store.failing == 0);
    let longest = store.looks.windows(2).map(|it| it[1] - it[0]).max();
    assert!(longest < Some(Duration::from_secs(5)), "{longest:?}");
}

#[tokio::test(start_paused = true)]
async fn who_begins_to_lead_and_sees_nothing_soon_looks_again() {
    let (world, clock) = (World::new(&native()), clock());
    world.store().failing = 2;
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.store().looks.len() > 2).await;
    let store = world.store();
    let took = store.looks[2] - store.looks[0];
    assert!(took < Duration::from_secs(5), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn no_look_at_runs_waits_for_what_is_done_for_experiments() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || {
        // From this phase on, the run no longer depends on its SanctionedExperiment.
        if world.phase() == "Preflight" {
            world.store().slow = Some("/sanctionedexperiments");
        }
        world.phase() == "Closed"
    })
    .await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let store = world.store();
    let longest = store.looks.windows(2).map(|it| it[1] - it[0]).max();
    assert!(longest < Some(Duration::from_secs(2)), "{longest:?}");
}

#[tokio::test(start_paused = true)]
async fn however_many_are_chosen_a_run_goes_on_while_answers_take_long() {
    let mut spec = native();
    spec["native"]["podDelete"] = json!({"count": 7});
    spec["safety"] = json!({"minHealthy": 0});
    let (world, clock) = (World::new(&spec), clock());
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    let mut workload = world.get(set).unwrap();
    workload["spec"]["replicas"] = json!(8);
    world.store().put(set, workload);
    for index in 3..8 {
        world.store().pod(&format!("{POD}{index}"), true);
    }
    world.store().slow = Some("/pods/");
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Injecting").await;
    let status = &world.get(RUN).unwrap()["status"];
    assert_eq!(status["phase"], "Injecting", "{status}");
}

#[tokio::test(start_paused = true)]
async fn a_dry_run_chooses_and_touches_nothing() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill", "dryRun": true}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "DryRun", "{}", run["status"]);
    assert_eq!(run["status"]["pinned"].as_array().map(Vec::len), Some(1));
    assert_eq!(world.deleted(), 0);
}

#[tokio::test(start_paused = true)]
async fn any_replica_ends_what_runs_and_a_deleted_run_leaves_nothing() {
    let chaos = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    let (world, clock) = (World::new(&template()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || {
        let run = world.get(RUN).unwrap_or_default();
        !run["status"]["chaosObject"]["uid"].is_null()
    })
    .await;
    assert!(world.get(chaos).is_some());
    assert_eq!(world.phase(), "Injecting");
    {
        let mut store = world.store();
        let mut run = store.objects[RUN].clone();
        run["metadata"]["deletionTimestamp"] = json!("2026-10-01T10:00:00Z");
        store.put(RUN, run);
    }
    // There is no leader, but a follower still reverts the fault.
    let watching = world.scheduler(&clock);
    let _ = timeout(Duration::from_mins(2), watching.watch()).await;
    assert!(
        world.get(chaos).is_none(),
        "{}",
        world.get(RUN).unwrap()["status"]
    );
    assert_eq!(world.phase(), "Reverting");
    lead(&scheduler, LONG, || world.get(RUN).is_none()).await;
    assert!(world.get(RUN).is_none());
}

#[tokio::test(start_paused = true)]
async fn a_tick_makes_one_run_and_what_nobody_owns_any_more_is_removed() {
    let mut spec = native();
    spec["schedules"] = json!([{"schedule": "5 10 * * *"}]);
    let (world, clock) = (World::new(&spec), clock());
    let left = "/apis/networking.k8s.io/v1/namespaces/db/networkpolicies/gone";
    world.store().put(
        left,
        json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "gone", "namespace": "db", "labels": {
                "firebreak.dev/run": "gone", "firebreak.dev/run-uid": "nobody"}},
            "spec": {"podSelector": {}}}),
    );
    let scheduler = world.scheduler(&clock);
    let experiment = format!("{GROUP}/namespaces/db/sanctionedexperiments/drill");
    let is_told = || {
        let status = world.get(&experiment).unwrap()["status"].clone();
        status["lastOutcome"] == "Passed"
    };
    lead(&scheduler, Duration::from_mins(30), is_told).await;
    let status = world.get(&experiment).unwrap()["status"].clone();
    assert_eq!(status["lastOutcome"], "Passed", "{status}");
    assert_eq!(status["lastHandledTick"], "2026-10-01T10:05:00Z");
    assert_eq!(status["conditions"][0]["status"], "True");
    let place = format!("{GROUP}/namespaces/db/experimentruns/");
    let store = world.store();
    let runs = store.objects.keys().filter(|it| it.starts_with(&place));
    assert_eq!(runs.count(), 1);
    assert!(!store.objects.contains_key(left));
}

#[tokio::test(start_paused = true)]
async fn what_is_in_effect_ends_when_it_is_forbidden_and_not_for_any_other_change() {
    let (world, clock) = (World::new(&template()), clock());
    world.permit("5m");
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let made = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, LONG, || world.get(made).is_some()).await;
    world.permit("4m");
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!(world.phase(), "Injecting", "{:#}", world.get(RUN).unwrap());
    world.permit("30s");
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(
        run["status"]["reason"], "PolicyChanged",
        "{:#}",
        run["status"]
    );
    let message = run["status"]["message"].as_str().unwrap();
    assert!(
        message.starts_with("policy p now denies the fault: DurationExceeded"),
        "{message}"
    );
    assert_eq!(world.get(made), None);
}

#[tokio::test(start_paused = true)]
async fn a_fault_is_ended_whose_experiment_cannot_be_read_any_more_and_its_run_says_why() {
    let (world, clock) = (World::new(&template()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let made = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, LONG, || world.get(made).is_some()).await;
    // Simulate a run that was started by a newer version.
    let mut run = world.get(RUN).unwrap();
    run["spec"]["frozen"]["new"] = json!(true);
    world.store().put(RUN, run);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let status = &world.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "ExperimentUnreadable", "{status:#}");
    let message = status["message"].as_str().unwrap();
    assert!(message.contains("unknown field `new`"), "{message}");
    assert_eq!(world.get(made), None);
}

const CRON_JOB: &str = "/apis/batch/v1/namespaces/db/cronjobs/ledger-dump";
const BACKUP: &str = "/apis/batch/v1/namespaces/db/jobs/drill-now";

/// Creates a cluster in which the StatefulSet is a database that a CronJob backs up. The experiment
/// accepts backups up to an hour old.
fn dumped() -> World {
    let mut spec = native();
    let aimed = spec.as_object_mut().unwrap().remove("workload");
    spec["database"] = aimed.unwrap();
    spec["backup"] = json!({"before": "IfStale", "maxAge": "1h"});
    spec["startingDeadline"] = json!("1h");
    let world = World::new(&spec);
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    let mut database = world.get(set).unwrap();
    database["metadata"]["annotations"] = json!({"firebreak.dev/database": "postgresql"});
    world.store().put(set, database);
    let job = json!({"spec": {"backoffLimit": 1, "template": {"spec": {"restartPolicy": "Never",
        "containers": [{"name": "dump", "image": "dump"}]}}}});
    let cron_job = json!({"apiVersion": "batch/v1", "kind": "CronJob",
        "metadata": {"name": "ledger-dump", "namespace": "db",
            "annotations": {"firebreak.dev/backs-up": "db/ledger"}},
        "spec": {"schedule": "0 2 * * *", "jobTemplate": job}});
    world.store().put(CRON_JOB, cron_job);
    world
}

impl World {
    /// Sets the status of an object, as its controller would.
    fn tell(&self, path: &str, status: Value) {
        let mut object = self.get(path).unwrap();
        object["status"] = status;
        self.store().put(path, object);
    }
}

#[tokio::test(start_paused = true)]
async fn a_cron_job_backs_a_database_up_before_it_is_hurt_and_not_again_while_that_is_new() {
    let (world, clock) = (dumped(), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.get(BACKUP).is_some()).await;
    let job = world.get(BACKUP).unwrap_or_default();
    let template = &world.get(CRON_JOB).unwrap()["spec"]["jobTemplate"];
    assert_eq!(job["spec"], template["spec"], "{}", world.get(RUN).unwrap());
    assert_eq!(job["metadata"]["ownerReferences"][0]["name"], "ledger-dump");
    // No pod is deleted while the backup is running.
    lead(&scheduler, Duration::from_mins(5), || false).await;
    assert_eq!((world.phase().as_str(), world.deleted()), ("BackingUp", 0));
    let made = clock();
    let complete = json!([{"type": "Complete", "status": "True"}]);
    world.tell(
        BACKUP,
        json!({"completionTime": made, "conditions": complete}),
    );
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let backup = &run["status"]["backup"];
    assert_eq!(backup["name"], "drill-now");
    assert!(backup["finishedAt"].is_string(), "{backup}");
    assert_eq!(world.deleted(), 1);
    // The CronJob records the successful Job, so the next run needs no new backup.
    world.tell(CRON_JOB, json!({"lastSuccessfulTime": made}));
    world.run(&json!({"experiment": "drill"}));
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let backup = &run["status"]["backup"];
    assert!(
        backup["name"].is_null() && backup["finishedAt"].is_string(),
        "{backup}"
    );
    assert_eq!(world.deleted(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_database_that_is_still_seen_to_be_backed_up_is_waited_for() {
    let (world, clock) = (dumped(), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.get(BACKUP).is_some()).await;
    let complete = json!([{"type": "Complete", "status": "True"}]);
    world.tell(CRON_JOB, json!({"active": [{"name": "drill-now"}]}));
    world.tell(
        BACKUP,
        json!({"completionTime": clock(), "conditions": complete}),
    );
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!((world.phase().as_str(), world.deleted()), ("Reserving", 0));
    world.tell(CRON_JOB, json!({"lastSuccessfulTime": clock()}));
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn a_database_whose_backup_fails_is_not_hurt() {
    let (world, clock) = (dumped(), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.get(BACKUP).is_some()).await;
    let failed = json!([{"type": "Failed", "status": "True"}]);
    world.tell(BACKUP, json!({"conditions": failed}));
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let status = &world.get(RUN).unwrap()["status"];
    let told = ["outcome", "reason", "message"].map(|it| status[it].as_str().unwrap_or_default());
    assert_eq!(told, ["Skipped", "BackupFailed", "the backup Job failed"]);
    assert_eq!(world.deleted(), 0);
}

#[tokio::test(start_paused = true)]
async fn what_ends_before_its_exemption_goes_on_when_policies_change() {
    let (world, clock) = (World::new(&template()), clock());
    let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
        "metadata": {"name": "longer"},
        "spec": {"reason": "a drill", "approvedBy": "dba-lead", "policies": ["p"],
            "permits": ["DurationExceeded"], "objects": {"names": ["drill-now"]},
            "from": "2026-10-01T09:00:00Z", "until": "2026-10-01T10:01:30Z"}});
    let path = format!("{GROUP}/exemptions/longer");
    world.store().put(&path, exemption);
    world.permit("30s");
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let made = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, LONG, || world.get(made).is_some()).await;
    // A fault that started now would outlast the exemption.
    lead(&scheduler, Duration::from_secs(30), || false).await;
    world.permit("20s");
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!(world.phase(), "Injecting", "{:#}", world.get(RUN).unwrap());
}

#[tokio::test(start_paused = true)]
async fn a_backup_that_is_refused_for_good_is_not_waited_for() {
    for code in [403, 422] {
        let (world, clock) = (dumped(), clock());
        world.store().refuses = Some(("/jobs", code));
        world.run(&json!({"experiment": "drill"}));
        let scheduler = world.scheduler(&clock);
        let soon = Duration::from_mins(2);
        lead(&scheduler, soon, || world.phase() == "Closed").await;
        let run = world.get(RUN).unwrap();
        let status = &run["status"];
        let told =
            ["outcome", "reason", "message"].map(|it| status[it].as_str().unwrap_or_default());
        assert_eq!(told, ["Skipped", "BackupFailed", "no"], "{code}");
        assert_eq!(world.deleted(), 0);
    }
}

const NODE: &str = "/api/v1/nodes/node";

/// Creates a cluster with a run that drains nodes. All pods are on one node, and a second node is
/// cordoned.
fn drained(drain: &Value) -> World {
    let mut spec = native();
    spec["native"] = json!({"drain": drain});
    spec["safety"] = json!({"minHealthy": 0});
    let world = World::new(&spec);
    for (name, cordoned) in [("node", false), ("other", true)] {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
            "spec": {"unschedulable": cordoned},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]}});
        world.store().put(&format!("/api/v1/nodes/{name}"), node);
    }
    world.run(&json!({"experiment": "drill"}));
    world
}

#[tokio::test(start_paused = true)]
async fn what_somebody_has_put_back_keeps_no_mark_of_the_run() {
    let (world, clock) = (drained(&json!({"duration": "10m"})), clock());
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Active").await;
    let mut node = world.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], true, "{node}");
    node["spec"]["unschedulable"] = json!(false);
    world.store().put(NODE, node);
    lead(&scheduler, LONG, || world.phase() == "Verifying").await;
    let run = world.get(RUN).unwrap();
    let reason = &run["status"]["revert"]["reason"];
    assert_eq!(*reason, "InjectionUnconfirmed", "{}", run["status"]);
    let node = world.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], false, "{node}");
    let mark = &node["metadata"]["labels"]["firebreak.dev/changed-by"];
    assert!(mark.is_null(), "{node}");
}

#[tokio::test(start_paused = true)]
async fn a_fault_ends_also_while_nothing_can_be_stored_of_its_run() {
    let (world, clock) = (drained(&json!({"duration": "60s"})), clock());
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Active").await;
    let is_cordoned = || world.get(NODE).unwrap()["spec"]["unschedulable"] == true;
    assert!(is_cordoned());
    world.store().refuses = Some(("/drill-now/status", 500));
    lead(&scheduler, Duration::from_mins(2), || !is_cordoned()).await;
    assert!(!is_cordoned());
    assert_eq!(world.phase(), "Active");
    world.store().refuses = None;
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Aborted", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn why_a_fault_was_ended_is_known_also_where_that_is_stored_later() {
    let (world, clock) = (drained(&json!({"duration": "10m"})), clock());
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Active").await;
    let stop = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
        "metadata": {"name": "incident", "creationTimestamp": "2026-10-01T10:00:00Z"}, "spec": {}});
    let path = format!("{GROUP}/emergencystops/incident");
    world.store().put(&path, stop);
    world.store().refuses = Some(("/drill-now/status", 500));
    let is_cordoned = || world.get(NODE).unwrap()["spec"]["unschedulable"] == true;
    lead(&scheduler, Duration::from_mins(2), || !is_cordoned()).await;
    assert!(!is_cordoned());
    world.store().objects.remove(&path);
    world.store().refuses = None;
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    let reason = &run["status"]["reason"];
    assert_eq!(*reason, "EmergencyStop", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn a_fault_ends_soon_after_the_clock_was_set_back() {
    let (world, right) = (drained(&json!({"duration": "10m"})), clock());
    let behind = Arc::new(AtomicU64::new(0));
    let by = Arc::clone(&behind);
    let clock: Clock = Arc::new(move || right() - Duration::from_secs(by.load(Ordering::Relaxed)));
    let scheduler = world.scheduler(&clock);
    let set = Cell::new(None);
    lead(&scheduler, LONG, || {
        if world.phase() == "Active" && set.get().is_none() {
            set.set(Some(Instant::now()));
            behind.store(900, Ordering::Relaxed);
        }
        world.phase() == "Verifying"
    })
    .await;
    let took = set.get().unwrap().elapsed();
    let run = world.get(RUN).unwrap();
    let reason = &run["status"]["revert"]["reason"];
    assert_eq!(*reason, "Blind", "{}", run["status"]);
    assert!(took < Duration::from_secs(30), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn who_does_not_lead_and_has_a_wrong_clock_ends_no_fault() {
    for ahead in [100, -100] {
        let (world, right) = (drained(&json!({"duration": "60s"})), clock());
        let leading = world.scheduler(&right);
        let wrong: Clock = Arc::new(move || right() + SignedDuration::from_secs(ahead));
        let watching = world.scheduler(&wrong);
        tokio::select! {
            () = watching.watch() => {}
            () = lead(&leading, LONG, || world.phase() == "Verifying") => {}
        }
        let run = world.get(RUN).unwrap();
        let reason = &run["status"]["revert"]["reason"];
        assert_eq!(*reason, "DurationOver", "{ahead}: {}", run["status"]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_is_uncordoned_also_where_somebody_has_taken_off_its_label() {
    let (world, clock) = (drained(&json!({"duration": "60s"})), clock());
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Active").await;
    let mut node = world.get(NODE).unwrap();
    let labels = node["metadata"]["labels"].as_object_mut().unwrap();
    assert!(labels.remove("firebreak.dev/changed-by").is_some());
    world.store().put(NODE, node);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let run = world.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let node = world.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], false, "{node}");
}

#[tokio::test(start_paused = true)]
async fn nothing_is_drained_where_not_all_of_it_can_be() {
    let all = json!({"count": 3, "duration": "60s"});
    let evicted = json!({"count": 1, "duration": "60s", "evict": true});
    for (drain, budget) in [(all, false), (evicted, true)] {
        let (world, clock) = (drained(&drain), clock());
        if budget {
            world.store().refuses = Some(("/eviction", 429));
        } else {
            let path = format!("{POD}2");
            let mut pod = world.get(&path).unwrap();
            pod["spec"]["nodeName"] = json!("other");
            world.store().put(&path, pod);
        }
        let scheduler = world.scheduler(&clock);
        lead(&scheduler, LONG, || world.phase() == "Closed").await;
        let run = world.get(RUN).unwrap();
        assert_eq!(run["status"]["reason"], "Denied", "{}", run["status"]);
        let store = world.store();
        let mut writes = store.writes.iter();
        assert!(!writes.any(|(_, path)| path == NODE), "{drain}");
    }
}

#[tokio::test(start_paused = true)]
async fn what_is_stored_without_an_answer_counts_all_the_same() {
    let (world, clock) = (drained(&json!({"duration": "60s"})), clock());
    world.store().silent = true;
    // No other test in this process has a passing NodeDrain run.
    let passed = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"NodeDrain\",namespace=\"db\",outcome=\"Passed\"}";
        counted(&metrics().page(), series) > 0.0
    };
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, passed).await;
    assert!(passed(), "{:#}", world.get(RUN).unwrap()["status"]);
}

#[tokio::test(start_paused = true)]
async fn a_run_that_is_refused_without_an_answer_counts_all_the_same() {
    let (world, clock) = (World::new(&native()), clock());
    let mut other = native();
    other["native"] = json!({"drain": {"duration": "60s"}});
    world.run(&json!({"experiment": "drill", "frozen": other}));
    world.store().silent = true;
    // No other test in this process has a rejected NodeDrain run.
    let refused = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"NodeDrain\",namespace=\"db\",outcome=\"Error\"}";
        counted(&metrics().page(), series) > 0.0
    };
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, refused).await;
    assert!(refused(), "{:#}", world.get(RUN).unwrap()["status"]);
}

#[tokio::test(start_paused = true)]
async fn a_run_that_is_refused_when_it_injects_says_why() {
    let (world, clock) = (World::new(&template()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || {
        // The dry run was allowed; only the real request is denied.
        if world.phase() == "Injecting" {
            world.store().refuses = Some(("/podchaos", 403));
        }
        world.phase() == "Closed"
    })
    .await;
    let status = &world.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "NotInjected", "{status}");
    let message = status["message"].as_str().unwrap();
    assert!(message.ends_with("last attempt failed: no"), "{message}");
}

#[tokio::test(start_paused = true)]
async fn nothing_is_injected_while_a_policy_cannot_be_read() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Injecting").await;
    // The invalid policy did not exist when the run was judged.
    world.permit("soon");
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let status = &world.get(RUN).unwrap()["status"];
    assert_eq!((world.phase().as_str(), world.deleted()), ("Closed", 0));
    let message = status["message"].as_str().unwrap();
    assert!(message.contains("a policy is invalid"), "{message}");
}

#[tokio::test(start_paused = true)]
async fn nothing_is_made_that_could_not_be_told_to_be_of_its_run() {
    let (world, clock) = (World::new(&template()), clock());
    world.store().strips = true;
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    let status = &world.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "Denied", "{status}");
    let made = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    assert!(world.get(made).is_none());
}

#[tokio::test(start_paused = true)]
async fn a_fault_is_ended_while_people_are_still_being_told() {
    let (world, clock) = (World::new(&template()), clock());
    world.run(&json!({"experiment": "drill"}));
    let scheduler = world.scheduler(&clock);
    let made = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, LONG, || world.get(made).is_some()).await;
    let mut run = world.get(RUN).unwrap();
    run["spec"]["abort"] = json!(true);
    world.store().put(RUN, run);
    world.store().slow = Some("/events");
    let begun = Cell::new(None);
    lead(&scheduler, LONG, || {
        if world.phase() == "Reverting" && begun.get().is_none() {
            begun.set(Some(Instant::now()));
        }
        let object = world.get(made).unwrap_or_default();
        object["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"] == "true"
    })
    .await;
    let took = begun.get().unwrap().elapsed();
    assert!(took < Duration::from_secs(2), "{took:?}");
}

impl World {
    /// Keeps only the first `count` pods, and sets their Ready condition to `ready`.
    fn leave(&self, count: usize, ready: &str) {
        let mut store = self.store();
        store.back.clear();
        for index in 0..3 {
            let path = format!("{POD}{index}");
            let mut pod = store.objects.remove(&path).unwrap();
            if index < count {
                pod["status"]["conditions"][0]["status"] = json!(ready);
                store.put(&path, pod);
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_stop_that_somebody_has_deleted_does_not_come_back_with_the_next_leader() {
    let (world, clock) = (World::new(&template()), clock());
    let spec = template()["template"]["spec"].clone();
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "spec": spec,
        "metadata": {"name": "drill-now", "namespace": "db", "uid": "chaos", "finalizers": ["held"]}});
    let path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    world.store().put(path, chaos.clone());
    world.run(&json!({"experiment": "drill", "frozen": template()}));
    // The run found a data inconsistency, and stays open until its chaos object is gone.
    let made = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "namespace": "db", "name": "drill-now", "uid": "chaos", "object": chaos});
    let status = json!({"phase": "Closing", "since": "2026-10-01T10:00:00Z", "outcome": "Failed",
        "reason": "DataInconsistency", "chaosObject": made});
    world.tell(RUN, status);
    let stop = || {
        let store = world.store();
        let mut all = store.objects.keys();
        let found = all.find(|it| it.contains("/emergencystops/"));
        found.cloned()
    };
    lead(&world.scheduler(&clock), Duration::from_secs(10), || false).await;
    let left = stop().unwrap();
    world.store().objects.remove(&left);
    lead(&world.scheduler(&clock), Duration::from_secs(10), || false).await;
    assert_eq!((world.phase().as_str(), stop()), ("Closing", None));
}

#[tokio::test(start_paused = true)]
async fn a_run_whose_name_no_label_can_have_stops_its_database_all_the_same() {
    let (world, clock) = (World::new(&native()), clock());
    let name = format!("drill-{}", "a".repeat(60));
    let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
        "metadata": {"name": name, "namespace": "db", "creationTimestamp": "2026-10-01T10:00:00Z"},
        "spec": {"experiment": "drill", "frozen": native()},
        "status": {"phase": "Closing", "since": "2026-10-01T10:00:00Z", "outcome": "Failed",
            "reason": "DataInconsistency"}});
    let path = format!("{GROUP}/namespaces/db/experimentruns/{name}");
    world.store().put(&path, run);
    lead(&world.scheduler(&clock), Duration::from_secs(10), || false).await;
    let store = world.store();
    let mut all = store.objects.keys();
    assert!(all.any(|it| it.contains("/emergencystops/")));
}

/// Creates a run that deletes a pod of a workload that a policy protects, so the run needs a
/// reservation.
fn protected() -> World {
    let mut spec = native();
    spec["safety"] = json!({"minHealthy": 2});
    let world = World::new(&spec);
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"minHealthy": 1}}});
    let path = format!("{GROUP}/blastradiuspolicies/p");
    world.store().put(&path, policy);
    world.run(&json!({"experiment": "drill"}));
    world
}

#[tokio::test(start_paused = true)]
async fn what_could_not_be_promised_again_is_soon_tried_once_more() {
    let (world, clock) = (protected(), clock());
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, LONG, || world.phase() == "Verifying").await;
    world.leave(3, "False");
    let ledger = format!("{GROUP}/namespaces/firebreak/blastledgers/statefulset.db.ledger");
    let promised = || world.get(&ledger).unwrap()["spec"]["reservations"].clone();
    let before = promised();
    world.store().refuses = Some(("/statefulset.db.ledger", 409));
    lead(&scheduler, Duration::from_secs(40), || false).await;
    assert_eq!(promised(), before);
    world.store().refuses = None;
    lead(&scheduler, Duration::from_secs(5), || false).await;
    assert_eq!(world.phase(), "Verifying");
    assert_ne!(promised(), before);
}

#[tokio::test(start_paused = true)]
async fn what_is_promised_to_a_run_is_kept_until_its_pods_are_back_or_awaited_no_more() {
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    // The pods recover, the workload is scaled to zero, or the workload is deleted.
    for (pods, is_there) in [(3, true), (0, true), (0, false)] {
        let (world, clock) = (protected(), clock());
        let scheduler = world.scheduler(&clock);
        let carried_out = async {
            lead(&scheduler, LONG, || world.phase() == "Verifying").await;
            world.leave(3, "False");
            lead(&scheduler, LONG, || world.phase() == "Closing").await;
            lead(&scheduler, Duration::from_mins(5), || false).await;
            assert_eq!(world.phase(), "Closing", "{:#}", world.get(RUN).unwrap());
            world.leave(pods, "True");
            let mut workload = world.store().objects.remove(set).unwrap();
            workload["spec"]["replicas"] = json!(pods);
            if is_there {
                world.store().put(set, workload);
            }
            lead(&scheduler, LONG, || world.phase() == "Closed").await;
            assert_eq!(world.phase(), "Closed", "{pods} {is_there}");
        };
        let ledgers = Arc::new(Cluster::new(world.client(), "firebreak"));
        tokio::select! {
            () = keep(ledgers, Arc::new(world.clone())) => {}
            () = carried_out => {}
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_guard_that_could_not_judge_is_asked_again_and_one_that_denies_is_not() {
    for (reasons, ends) in [
        (&["ReservationFailed"][..], "DryRun"),
        (&["InventoryUnavailable"], "DryRun"),
        (&["PolicyInvalid", "InventoryUnavailable"], "Denied"),
        (&["MinHealthyBreached"], "Denied"),
        (&[], "Denied"),
    ] {
        let (world, clock) = (World::new(&template()), clock());
        world.run(&json!({"experiment": "drill", "dryRun": true}));
        world.store().refuses = Some(("/podchaos", 403));
        world.store().reasons = reasons;
        let scheduler = world.scheduler(&clock);
        lead(&scheduler, Duration::from_secs(30), || false).await;
        world.store().refuses = None;
        lead(&scheduler, LONG, || world.phase() == "Closed").await;
        let status = &world.get(RUN).unwrap()["status"];
        assert_eq!(status["reason"], ends, "{reasons:?}: {status}");
    }
}

/// Makes ledger writes fail for the given duration. Returns the final status of the run and the
/// number of deleted pods.
async fn without_ledgers(lasts: Duration) -> (Value, usize) {
    let (world, clock) = (protected(), clock());
    world.store().refuses = Some(("/blastledgers", 500));
    let scheduler = world.scheduler(&clock);
    lead(&scheduler, lasts, || world.phase() == "Closed").await;
    assert_eq!(world.deleted(), 0);
    world.store().refuses = None;
    lead(&scheduler, LONG, || world.phase() == "Closed").await;
    (world.get(RUN).unwrap()["status"].clone(), world.deleted())
}

#[tokio::test(start_paused = true)]
async fn a_run_waits_for_a_ledger_that_is_away_and_says_so_where_it_stays_away() {
    let (status, deleted) = without_ledgers(Duration::from_secs(30)).await;
    assert_eq!(
        (&status["outcome"], deleted),
        (&json!("Passed"), 1),
        "{status}"
    );
    let (status, deleted) = without_ledgers(LONG).await;
    assert_eq!(
        (&status["reason"], deleted),
        (&json!("NotReserved"), 0),
        "{status}"
    );
    let message = status["message"].as_str().unwrap();
    assert!(
        message.contains("failed: failed to reserve targets in the ledger"),
        "{message}"
    );
}

#[tokio::test(start_paused = true)]
async fn a_run_that_waits_for_slow_answers_puts_off_no_look_at_others() {
    let (world, clock) = (World::new(&native()), clock());
    world.run(&json!({"experiment": "drill"}));
    world.store().slow = Some("/experimentruns/drill-now");
    lead(&world.scheduler(&clock), LONG, || world.phase() == "Closed").await;
    assert_eq!((world.phase().as_str(), world.deleted()), ("Closed", 1));
    let store = world.store();
    let longest = store.looks.windows(2).map(|it| it[1] - it[0]).max();
    assert!(longest < Some(Duration::from_secs(4)), "{longest:?}");
}
