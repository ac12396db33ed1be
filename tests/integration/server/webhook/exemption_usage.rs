//! Usage counts of Exemptions: which requests count, and that concurrent writers lose no updates.

use std::time::Duration;

use firebreak::base::request::{Request, User};
use firebreak::guard::judge::{Decision, Pass, Verdict, judge};
use firebreak::server::webhook::exemption_usage::ExemptionUsage;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::support::fake_api::{Action, FakeApi};
use crate::support::objects::{blast_radius_policy, object, ready_pod};
use crate::support::world::World;

const DRILL: &str = "/apis/firebreak.dev/v1alpha1/exemptions/drill";

fn exemption() -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "drill"},
        "spec": {"reason": "drill", "approvedBy": "dba", "policies": ["production"],
            "permits": ["MaxPodsExceeded"], "objects": {"kinds": ["PodChaos"]},
            "from": "2026-11-21T09:00:00Z", "until": "2026-11-21T17:00:00Z"}})
}

fn now() -> Timestamp {
    "2026-11-21T10:00:00Z".parse().unwrap()
}

/// Returns an API server with the Exemption, which the leader has marked as active.
fn api() -> FakeApi {
    let api = FakeApi::default();
    let mut exemption = exemption();
    exemption["status"] = json!({"state": "Active"});
    api.put(exemption);
    api
}

fn status(api: &FakeApi) -> Value {
    api.get(DRILL).unwrap()["status"].clone()
}

/// Returns a request that kills both pods in `shop`, where the limit is one, and its verdict.
fn kill() -> (Request, Verdict) {
    let pods = ["shop/a", "shop/b"]
        .map(|name| ready_pod(name, &json!({"spec": {"containers": [{"name": "c"}]}})));
    let policy = blast_radius_policy("production", &json!({"limits": {"maxPods": 1}}));
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "shop"},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["shop"]}}});
    let inventory = World::new(pods).inventory();
    let policies = World::new([policy, exemption()]).policies();
    let request = Request::create(object(chaos), User::named("engineer"));
    let verdict = judge(&inventory, &policies, &request, now());
    assert_ne!(verdict.decision, Decision::Deny, "{}", verdict.explain());
    (request, verdict)
}

/// Starts a usage counter with its background task.
fn start_counter(api: &FakeApi) -> ExemptionUsage {
    let (uses, task) = ExemptionUsage::new(api.client());
    tokio::spawn(task);
    uses
}

async fn wait_for_uses(api: &FakeApi, wanted: u64) {
    for _ in 0..600 {
        if status(api)["uses"] == wanted {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("{wanted} uses expected, found {}", status(api));
}

#[tokio::test(start_paused = true)]
async fn each_exempted_request_counts_once() {
    let api = api();
    let uses = start_counter(&api);
    let (request, verdict) = kill();
    uses.count(&request, &verdict, now());
    wait_for_uses(&api, 1).await;
    let later = now() + jiff::SignedDuration::from_mins(5);
    uses.count(&request, &verdict, later);
    uses.count(&request, &verdict, now());
    wait_for_uses(&api, 3).await;
    let expected = json!({"state": "Active", "uses": 3, "lastUsed": "2026-11-21T10:05:00Z"});
    assert_eq!(status(&api), expected);
}

#[tokio::test(start_paused = true)]
async fn denied_passed_and_dry_run_requests_do_not_count() {
    let api = api();
    let uses = start_counter(&api);
    let (mut request, verdict) = kill();
    let mut denied = verdict.clone();
    denied.decision = Decision::Deny;
    uses.count(&request, &denied, now());
    let passed = Verdict::passed(&request, Pass::harmless("not a chaos object"));
    uses.count(&request, &passed, now());
    request.dry_run = true;
    uses.count(&request, &verdict, now());
    tokio::time::sleep(Duration::from_mins(1)).await;
    assert!(api.writes().is_empty());
}

#[tokio::test(start_paused = true)]
async fn concurrent_replicas_lose_no_counts() {
    let api = api();
    let (request, verdict) = kill();
    for _ in 0..4 {
        let uses = start_counter(&api);
        let request = request.clone();
        let verdict = verdict.clone();
        tokio::spawn(async move {
            for _ in 0..25 {
                uses.count(&request, &verdict, now());
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        });
    }
    wait_for_uses(&api, 100).await;
}

#[tokio::test(start_paused = true)]
async fn failed_status_write_is_retried() {
    let api = api();
    let uses = start_counter(&api);
    let (request, verdict) = kill();
    let unresponsive = api.on(|_| true, Action::Hang);
    uses.count(&request, &verdict, now());
    tokio::time::sleep(Duration::from_mins(1)).await;
    uses.count(&request, &verdict, now());
    unresponsive.remove();
    wait_for_uses(&api, 2).await;
}
