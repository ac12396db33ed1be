//! Benchmarks the webhook over TLS against a baseline server that parses the same body and allows
//! everything. Both run interleaved in this process, so results are ratios between adjacent
//! batches.
//!
//! `cargo bench -p firebreak-benches --bench webhook` prints throughput, and the median and 99th percentile latency.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::Bytes;
use axum::http::header;
use axum::response::IntoResponse;
use axum::routing::post;
use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::commands::demo::client::Client;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::tls::EphemeralCa;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::webhook::handlers;
use firebreak::server::webhook::handlers::ValidatingWebhook;
use futures::future::join_all;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use tokio::sync::watch;

/// Pods in the cluster, per StatefulSet and per namespace.
const PODS: usize = 10_000;
const MEMBERS: usize = 5;
const PER_NAMESPACE: usize = 100;

/// Number of policies in force.
const POLICIES: usize = 16;

/// Concurrent requests, requests per batch, and batches per server.
const CONCURRENCY: usize = 16;
const BATCH_SIZE: usize = 2_000;
const BATCHES: usize = 60;

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

fn cluster() -> Inventory {
    let namespaces = (0..PODS / PER_NAMESPACE).map(|it| {
        let name = format!("ns-{it}");
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    });
    let sets = (0..PODS / MEMBERS).flat_map(|it| {
        let name = format!("app-{it}");
        let namespace = format!("ns-{}", it * MEMBERS / PER_NAMESPACE);
        let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": name, "namespace": namespace}, "spec": {"replicas": MEMBERS}});
        let pods = (0..MEMBERS).map(move |ordinal| pod(&namespace, &name, ordinal));
        std::iter::once(set).chain(pods)
    });
    let objects: Vec<Object> = namespaces.chain(sets).map(object).collect();
    Inventory::from_objects(&objects, Origin::Recorded)
}

fn pod(namespace: &str, owner: &str, ordinal: usize) -> Value {
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("{owner}-{ordinal}"), "namespace": namespace,
            "labels": {"app": owner, "tier": "backend"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": owner,
                "controller": true}]},
        "spec": {"containers": [{"name": "main", "image": "example"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

/// Name of each policy set, and the number of its policies that apply to every namespace.
const POLICY_SETS: [(&str, usize); 2] =
    [("firebreak, 16 of 16 policies match", POLICIES), ("firebreak, 3 of 16 policies match", 3)];

/// Returns copies of the default policies. All but the first `matching` select a team that owns no
/// namespace in the cluster.
fn policies(matching: usize) -> PolicySet {
    let defaults = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES);
    let copies = defaults.manifests.iter().cycle().take(POLICIES);
    let named = copies.enumerate().map(|(index, manifest)| {
        let mut value = manifest.object.value().clone();
        value["metadata"]["name"] = json!(format!("policy-{index}"));
        if index >= matching {
            let team = json!({"matchLabels": {"team": format!("team-{index}")}});
            value["spec"]["protects"]["namespaces"] = team;
        }
        object(value)
    });
    PolicySet::compile(&named.collect::<Vec<_>>()).unwrap()
}

/// Returns the AdmissionReview of a PodChaos that targets one of five pods, as the API server sends
/// it.
fn review_body() -> Vec<u8> {
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "bench", "namespace": "ns-3", "uid": "3f5f4c5e-4d0c-4e0a-9a49-1f0f4f7f5d11",
            "creationTimestamp": "2026-10-01T10:00:00Z", "generation": 1,
            "managedFields": [{"manager": "kubectl-client-side-apply", "operation": "Update",
                "apiVersion": "chaos-mesh.org/v1alpha1", "time": "2026-10-01T10:00:00Z",
                "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {".": {}, "f:action": {}, "f:mode": {},
                    "f:duration": {}, "f:selector": {".": {}, "f:labelSelectors": {".": {}, "f:app": {}},
                    "f:namespaces": {}}, "f:value": {}}}}]},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": "1", "duration": "5m",
            "selector": {"namespaces": ["ns-3"], "labelSelectors": {"app": "app-63"}}}});
    let gvk = json!({"group": "chaos-mesh.org", "version": "v1alpha1", "kind": "PodChaos"});
    let gvr = json!({"group": "chaos-mesh.org", "version": "v1alpha1", "resource": "podchaos"});
    let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
        "request": {"uid": "705ab4f5-6393-11e8-b7cc-42010a800002", "kind": gvk, "resource": gvr,
            "requestKind": gvk, "requestResource": gvr, "name": "bench", "namespace": "ns-3",
            "operation": "CREATE", "userInfo": {"username": "engineer",
                "groups": ["sre", "system:authenticated"]},
            "object": chaos, "oldObject": null, "dryRun": false,
            "options": {"apiVersion": "meta.k8s.io/v1", "kind": "CreateOptions"}}});
    serde_json::to_vec(&review).unwrap()
}

/// Baseline handler: parses the review and allows it.
async fn allow(body: Bytes) -> impl IntoResponse {
    let review: Value = serde_json::from_slice(&body).unwrap();
    let uid = review["request"]["uid"].clone();
    let response = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
        "response": {"uid": uid, "allowed": true}});
    let body = serde_json::to_vec(&response).unwrap();
    ([(header::CONTENT_TYPE, "application/json")], body)
}

/// Serves `routes` until the process exits, and returns the URL.
fn serve(runtime: &Runtime, certificate: &EphemeralCa, routes: Router) -> String {
    let _context = runtime.enter();
    let cert = Some(Arc::clone(&certificate.live));
    let listener = Listener::bind("127.0.0.1:0", cert, ConnectionLimits::default()).unwrap();
    let address = listener.address().unwrap();
    let (phase, phases) = watch::channel(ListenerPhase::Serving);
    runtime.spawn(async move {
        let served = listener.serve(routes, phases, Duration::ZERO).await;
        drop(phase);
        served
    });
    format!("https://{address}/validate")
}

/// Creates the validating webhook for a large cluster with many policies. Reservations are left
/// out, because their cost is a write to the API server and not work in this process.
fn validating_webhook(inventory: &Arc<Inventory>, matching: usize) -> ValidatingWebhook {
    let view = View { inventory: Arc::clone(inventory), policies: Arc::new(policies(matching)) };
    ValidatingWebhook::new(Arc::new(view), Arc::new(Timestamp::now))
}

/// Sends one batch of requests. Returns its total duration and the latency of each request.
fn send_batch(
    runtime: &Runtime,
    clients: &[Client],
    url: &str,
    body: &[u8],
) -> (Duration, Vec<Duration>) {
    let start = Instant::now();
    let run_client = |client| async move {
        let mut times = Vec::with_capacity(BATCH_SIZE / CONCURRENCY);
        for _ in 0..BATCH_SIZE / CONCURRENCY {
            let sent = Instant::now();
            let response = Client::post(client, url, body.to_vec()).await.unwrap();
            times.push(sent.elapsed());
            assert!(response["response"]["allowed"].is_boolean(), "{response}");
        }
        times
    };
    let times = runtime.block_on(join_all(clients.iter().map(run_client)));
    (start.elapsed(), times.into_iter().flatten().collect())
}

fn percentile(sorted: &[Duration], percent: usize) -> Duration {
    sorted[(sorted.len() * percent / 100).min(sorted.len() - 1)]
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

fn main() {
    let runtime = Runtime::new().unwrap();
    let certificate = EphemeralCa::new(&["127.0.0.1"]).unwrap();
    let inventory = Arc::new(cluster());
    let guards = POLICY_SETS.map(|(_, matching)| validating_webhook(&inventory, matching));
    let bare = Router::new().route("/validate", post(allow));
    let routes =
        [bare].into_iter().chain(guards.map(|guard| handlers::validate_router(Arc::new(guard))));
    let urls: Vec<String> = routes.map(|routes| serve(&runtime, &certificate, routes)).collect();
    let client = |_| Client::new(&certificate.authority).unwrap();
    let clients: Vec<Client> = (0..CONCURRENCY).map(client).collect();
    let body = review_body();
    for url in &urls {
        send_batch(&runtime, &clients, url, &body);
    }
    let mut ratios = vec![Vec::new(); urls.len()];
    let mut times = vec![Vec::new(); urls.len()];
    for _ in 0..BATCHES {
        let mut bare = None;
        for (index, url) in urls.iter().enumerate() {
            let (elapsed, latencies) = send_batch(&runtime, &clients, url, &body);
            times[index].extend(latencies);
            let elapsed = elapsed.as_secs_f64();
            ratios[index].push(*bare.get_or_insert(elapsed) / elapsed);
        }
    }
    println!(
        "{PODS} pods, {POLICIES} policies, {CONCURRENCY} concurrent requests, {BATCHES} batches of {BATCH_SIZE}"
    );
    let names = [("bare", 0)].into_iter().chain(POLICY_SETS).map(|(name, _)| name);
    for ((name, mut times), ratios) in names.zip(times).zip(ratios) {
        times.sort_unstable();
        let p50 = percentile(&times, 50);
        let p99 = percentile(&times, 99);
        let throughput = median(ratios);
        println!(
            "{name:36} median {p50:>9.1?}   99th percentile {p99:>9.1?}   \
             throughput compared with bare {throughput:.2}"
        );
    }
}
