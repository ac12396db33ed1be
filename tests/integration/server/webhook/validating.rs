//! Tests the validating webhook's router without a socket: the response to each kind of request
//! body.

use std::convert::Infallible;
use std::future::pending;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::{Request, StatusCode};
use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::connections::ListenerPhase;
use firebreak::server::webhook::handlers::{ValidatingWebhook, validate_router};
use firebreak::server::webhook::middleware::{MAX_BODY_BYTES, Middleware, with_middleware};
use firebreak::server::webhook::reservations::Ledgers;
use futures::future::BoxFuture;
use futures::stream;
use http_body_util::BodyExt as _;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tower::ServiceExt as _;

use crate::support::objects::blast_radius_policy;

pub(crate) fn guard(policies: &str) -> Arc<ValidatingWebhook> {
    let objects = |manifests: Vec<firebreak::cli::inputs::manifest::Manifest>| -> Vec<Object> {
        manifests.into_iter().map(|manifest| manifest.object).collect()
    };
    let policies = objects(ManifestReader::default().read_text("policies", policies).manifests);
    let world = objects(examples::world().unwrap());
    let view = View {
        inventory: Inventory::from_objects(&world, Origin::Recorded).into(),
        policies: PolicySet::compile(&policies).unwrap().into(),
    };
    Arc::new(ValidatingWebhook::new(Arc::new(view), Arc::new(examples::now)))
}

pub(crate) async fn send(
    guard: Arc<ValidatingWebhook>,
    body: impl Into<Body>,
) -> (StatusCode, String) {
    let request = Request::post("/validate").body(body.into()).unwrap();
    let response = validate_router(guard).oneshot(request).await.unwrap();
    let status = response.status();
    let body = response.into_body().collect().await.unwrap().to_bytes();
    (status, String::from_utf8(body.to_vec()).unwrap())
}

pub(crate) fn review(kind: &str, object: &Value) -> Value {
    json!({
        "apiVersion": "admission.k8s.io/v1",
        "kind": "AdmissionReview",
        "request": {
            "uid": "a-uid",
            "kind": {"group": "chaos-mesh.org", "version": "v1alpha1", "kind": kind},
            "operation": "CREATE",
            "namespace": "percona",
            "userInfo": {"username": "engineer"},
            "object": object,
        }
    })
}

fn kill_all_of_pxc() -> Value {
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "PodChaos",
        "metadata": {"name": "kill-all", "namespace": "percona"},
        "spec": {
            "action": "pod-kill",
            "mode": "all",
            "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}
        }
    })
}

#[tokio::test]
async fn denial_carries_uid_code_causes_and_fields() {
    let body = review("PodChaos", &kill_all_of_pxc()).to_string();
    let (status, body) = send(guard(BUILT_IN_POLICIES), body).await;
    assert_eq!(status, StatusCode::OK);
    let reply: Value = serde_json::from_str(&body).unwrap();
    let response = &reply["response"];
    assert_eq!(reply["apiVersion"], "admission.k8s.io/v1");
    assert_eq!(reply["kind"], "AdmissionReview");
    assert_eq!(response["uid"], "a-uid");
    assert_eq!(response["allowed"], false);
    assert_eq!(response["status"]["code"], 403);
    let causes = response["status"]["details"]["causes"].as_array().unwrap();
    let quorum = causes.iter().find(|cause| cause["reason"] == "QuorumLost").unwrap();
    assert_eq!(quorum["field"], "spec.mode");
    let message = response["status"]["message"].as_str().unwrap();
    assert!(message.starts_with("PodChaos percona/kill-all is denied\n"), "{message}");
    assert!(message.contains("3 of 3 pods of PerconaXtraDBCluster percona/cluster1"), "{message}");
    assert_eq!(response["auditAnnotations"]["decision"], "Deny");
}

#[tokio::test]
async fn policy_that_selects_nothing_is_admitted_with_a_warning() {
    let warnings = async |namespace: &str| {
        let policy = blast_radius_policy("prod", &json!({"protects": {"namespaces": [namespace]}}));
        let mut body = review("BlastRadiusPolicy", &policy);
        body["request"]["kind"]["group"] = json!("firebreak.dev");
        let (_, body) = send(guard(BUILT_IN_POLICIES), body.to_string()).await;
        let reply: Value = serde_json::from_str(&body).unwrap();
        assert_eq!(reply["response"]["allowed"], true);
        reply["response"]["warnings"].clone()
    };
    assert_eq!(warnings("percona").await, Value::Null);
    let expected = "policy prod selects no namespace: none matches \
                    kubernetes.io/metadata.name=perconna; did you mean `percona`?";
    assert_eq!(warnings("perconna").await, json!([expected]));
}

#[tokio::test]
async fn without_a_policy_everything_is_allowed_with_a_warning() {
    let body = review("PodChaos", &kill_all_of_pxc()).to_string();
    let (_, body) = send(guard(""), body).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    assert_eq!(reply["response"]["allowed"], true);
    let warning = reply["response"]["warnings"][0].as_str().unwrap();
    assert!(warning.contains("nothing is protected"), "{warning}");
}

#[tokio::test]
async fn non_chaos_object_is_allowed_without_warnings() {
    let object = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"}});
    let (_, body) = send(guard(BUILT_IN_POLICIES), review("ConfigMap", &object).to_string()).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    assert_eq!(reply["response"], json!({"uid": "a-uid", "allowed": true}));
}

#[tokio::test]
async fn body_that_is_not_a_review_gets_400_with_explanation() {
    let object = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
    let deep = format!(r#"{{"request":{{"object":{{"spec":{object}}}}}}}"#);
    let without_request = r#"{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview"}"#;
    let old = r#"{"apiVersion":"admission.k8s.io/v1beta1","kind":"AdmissionReview"}"#;
    let cases = [
        ("", "not valid JSON"),
        ("{", "not valid JSON"),
        ("[]", "not a valid AdmissionReview"),
        ("{}", "missing field"),
        (deep.as_str(), "recursion limit"),
        (without_request, "missing field `request`"),
        (old, "v1beta1"),
    ];
    for (body, expected) in cases {
        let (status, error) = send(guard(""), body.to_owned()).await;
        let preview: String = body.chars().take(60).collect();
        assert_eq!(status, StatusCode::BAD_REQUEST, "{preview}: {error}");
        assert!(error.contains(expected), "{preview}: {error}");
    }
}

/// An HTTP error counts as a webhook failure, so with `failurePolicy: Ignore` the change would be
/// admitted without being judged.
#[tokio::test]
async fn unparsable_review_is_denied_with_its_uid() {
    let deep = "[".repeat(130) + &"]".repeat(130);
    let chaos = kill_all_of_pxc();
    let nested = review("PodChaos", &chaos).to_string();
    let nested = nested.replace(r#""mode":"all""#, &format!(r#""mode":{deep}"#));
    let list = review("PodChaos", &json!([])).to_string();
    let no_kind = review("PodChaos", &json!({"apiVersion": "v1"})).to_string();
    // The API server writes the uid first.
    let long = review("PodChaos", &chaos).to_string();
    let long = long.replace(r#""request":{"#, r#""request":{"uid":"a-uid","#);
    let long = long.replace("kill-all", &"x".repeat(MAX_BODY_BYTES));
    let cases = [
        (nested, "recursion limit"),
        (list, "expected an object"),
        (no_kind, "request.object: /kind: missing"),
        (long[..=MAX_BODY_BYTES].to_owned(), "exceeds the limit of 8388608 bytes"),
    ];
    for (body, expected) in cases {
        let (status, body) = send(guard(""), body).await;
        assert_eq!(status, StatusCode::OK, "{expected}: {body}");
        let reply: Value = serde_json::from_str(&body).unwrap();
        let response = &reply["response"];
        assert_eq!(reply["kind"], "AdmissionReview");
        assert_eq!(response["uid"], "a-uid", "{expected}");
        assert_eq!(response["allowed"], false, "{expected}");
        let message = response["status"]["message"].as_str().unwrap();
        assert!(message.contains(expected), "{message}");
    }
}

#[tokio::test]
async fn managed_fields_are_skipped_at_any_depth() {
    let nested = "[".repeat(100_000) + &"]".repeat(100_000);
    let body = review("PodChaos", &kill_all_of_pxc()).to_string();
    let plain = send(guard(BUILT_IN_POLICIES), body.clone()).await;
    let fields = format!(r#""metadata":{{"managedFields":{nested},"#);
    let with = body.replace(r#""metadata":{"#, &fields);
    assert!(with.len() > body.len());
    assert_eq!(send(guard(BUILT_IN_POLICIES), with).await, plain);
}

#[tokio::test]
async fn oversized_body_gets_413() {
    let (status, _) = send(guard(""), " ".repeat(MAX_BODY_BYTES)).await;
    assert_eq!(
        status,
        StatusCode::BAD_REQUEST,
        "a body of exactly the maximum size must be parsed"
    );
    let (status, error) = send(guard(""), " ".repeat(MAX_BODY_BYTES + 1)).await;
    assert_eq!(status, StatusCode::PAYLOAD_TOO_LARGE);
    assert!(error.contains("8388608 bytes"), "{error}");
}

#[tokio::test]
async fn warnings_stay_within_individual_and_total_limits() {
    let mut object = kill_all_of_pxc();
    let names: Vec<String> = (0..400).map(|n| format!("namespace-{n}")).collect();
    object["spec"]["selector"]["namespaces"] = json!(names);
    object["spec"]["duration"] = json!("10m");
    let (_, body) = send(guard(""), review("PodChaos", &object).to_string()).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    let warnings = reply["response"]["warnings"].as_array().unwrap();
    let lengths: Vec<usize> =
        warnings.iter().map(|warning| warning.as_str().unwrap().chars().count()).collect();
    assert!(lengths.iter().all(|length| *length <= 256), "{lengths:?}");
    assert!(lengths.iter().sum::<usize>() <= 4096);
}

#[tokio::test]
async fn unlisted_inventory_fails_closed() {
    let base = guard(BUILT_IN_POLICIES);
    let view = View {
        inventory: Inventory::new_unavailable("pods have not been listed yet").into(),
        ..base.outlook.view(examples::now())
    };
    let unlisted = Arc::new(ValidatingWebhook::new(Arc::new(view), Arc::new(examples::now)));
    let body = review("PodChaos", &kill_all_of_pxc()).to_string();
    let (_, body) = send(unlisted, body).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    let cause = &reply["response"]["status"]["details"]["causes"][0];
    assert_eq!(reply["response"]["allowed"], false);
    assert_eq!(cause["reason"], "InventoryUnavailable");
}

/// Ledger store that never responds.
struct HangingStore;

fn never<'a, T: Send + 'a>() -> BoxFuture<'a, T> {
    Box::pin(pending::<T>())
}

impl LedgerStore for HangingStore {
    fn read<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>> {
        never()
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>> {
        never()
    }

    fn write<'a>(
        &'a self,
        _: &'a str,
        _: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        never()
    }

    fn remove<'a>(
        &'a self,
        _: &'a str,
        _: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        never()
    }
}

/// Returns a webhook whose ledger store never responds.
fn guard_with_hanging_store() -> Arc<ValidatingWebhook> {
    let policy = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\n\
        metadata: {name: any}\nspec: {}\n";
    let base = guard(policy);
    Arc::new(ValidatingWebhook {
        ledgers: Some(Ledgers::new(Arc::new(HangingStore))),
        ..ValidatingWebhook::new(Arc::clone(&base.outlook), Arc::new(examples::now))
    })
}

#[tokio::test(start_paused = true)]
async fn unresponsive_ledger_denies_before_webhook_timeout() {
    let webhook = guard_with_hanging_store();
    for seconds in [1, 2] {
        let path = format!("/validate?timeout={seconds}s");
        let body = review("PodChaos", &kill_all_of_pxc()).to_string();
        let request = Request::post(path).body(Body::from(body)).unwrap();
        let started = Instant::now();
        let response = validate_router(Arc::clone(&webhook)).oneshot(request).await.unwrap();
        assert!(started.elapsed() < Duration::from_secs(seconds));
        let body = response.into_body().collect().await.unwrap().to_bytes();
        let reply: Value = serde_json::from_slice(&body).unwrap();
        let cause = &reply["response"]["status"]["details"]["causes"][0];
        assert_eq!(cause["reason"], "ReservationFailed", "{reply}");
    }
}

#[tokio::test(start_paused = true)]
async fn slow_body_reduces_time_left_for_the_ledger() {
    let (_phase, phases) = watch::channel(ListenerPhase::Serving);
    let middleware = Arc::new(Middleware::new(Vec::new(), phases));
    let body = review("PodChaos", &kill_all_of_pxc()).to_string();
    let slowly = stream::once(async move {
        sleep(Duration::from_millis(500)).await;
        Ok::<_, Infallible>(body)
    });
    let request = Request::post("/validate?timeout=1s").body(Body::from_stream(slowly));
    let call = with_middleware(middleware, validate_router(guard_with_hanging_store()))
        .oneshot(request.unwrap());
    let response = call.await.unwrap();
    assert_eq!(response.status(), StatusCode::OK);
    let body = response.into_body().collect().await.unwrap().to_bytes();
    let reply: Value = serde_json::from_slice(&body).unwrap();
    let cause = &reply["response"]["status"]["details"]["causes"][0];
    assert_eq!(cause["reason"], "ReservationFailed", "{reply}");
}

#[tokio::test]
async fn invalid_policy_is_denied_and_valid_policy_is_allowed() {
    let policy = |duration: &str| {
        let object = blast_radius_policy("ours", &json!({"limits": {"maxDuration": duration}}));
        review("BlastRadiusPolicy", &object).to_string()
    };
    let (_, body) = send(guard(""), policy("10 minutes")).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    let cause = &reply["response"]["status"]["details"]["causes"][0];
    assert_eq!(cause["reason"], "PolicyInvalid");
    assert_eq!(cause["field"], "spec.limits.maxDuration");
    let (_, body) = send(guard(""), policy("10m")).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    assert_eq!(reply["response"]["allowed"], true);
}

#[tokio::test]
async fn eviction_is_denied_with_429_like_a_pdb() {
    let eviction = json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": "pg-eu-1", "namespace": "databases"},
        "deleteOptions": {"gracePeriodSeconds": 0}
    });
    let mut body = review("Eviction", &eviction);
    body["request"]["kind"] = json!({"group": "policy", "version": "v1", "kind": "Eviction"});
    body["request"]["subResource"] = json!("eviction");
    body["request"]["namespace"] = json!("databases");
    let (_, body) = send(guard(BUILT_IN_POLICIES), body.to_string()).await;
    let reply: Value = serde_json::from_str(&body).unwrap();
    let response = &reply["response"];
    assert_eq!(response["status"]["code"], 429);
    assert_eq!(response["status"]["reason"], "TooManyRequests");
    assert_eq!(response["status"]["details"]["causes"][0]["reason"], "PrimaryAtRisk");
    let warning = response["warnings"][0].as_str().unwrap();
    assert!(warning.starts_with("gracePeriodSeconds: "), "{warning}");
    let message = response["status"]["message"].as_str().unwrap();
    for advice in [
        "switch over from pg-eu-1 to another member first",
        "firebreak exempt --override --database databases/pg-eu",
    ] {
        assert!(message.contains(advice), "{message}");
    }
}

#[tokio::test]
async fn experiment_whose_runs_would_be_denied_is_admitted_with_a_warning() {
    // The baseline lets a run test a failover.
    let no_failover =
        "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: a},
        spec: {protects: {}, limits: {database: {primary: Never, primaryInRuns: Never}}}}";
    for (policies, targets, expected) in [
        (BUILT_IN_POLICIES, "Primary", None),
        (no_failover, "Replicas", None),
        (no_failover, "Primary", Some("PrimaryAtRisk")),
    ] {
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": "drill", "namespace": "databases"},
            "spec": {"hypothesis": "x", "database": {"kind": "Cluster", "name": "pg-eu"},
                "targets": targets, "native": {"podDelete": {}}}});
        let mut body = review("SanctionedExperiment", &experiment);
        body["request"]["kind"]["group"] = json!("firebreak.dev");
        body["request"]["namespace"] = json!("databases");
        let (_, body) = send(guard(policies), body.to_string()).await;
        let reply: Value = serde_json::from_str(&body).unwrap();
        assert_eq!(reply["response"]["allowed"], true, "{reply}");
        let warning = reply["response"]["warnings"][0].as_str();
        let reason = warning.map(|it| it.strip_prefix("its runs would be denied: ").unwrap());
        assert_eq!(reason.and_then(|it| it.split(' ').next()), expected, "{reply}");
    }
}

#[tokio::test(start_paused = true)]
async fn experiment_that_cannot_run_is_admitted_with_the_fix() {
    let cases = [
        ("pake-apj", "Replicas", "does not exist; did you mean `pake-api`?"),
        ("pake-api", "Primary", "change spec.targets"),
    ];
    for (name, targets, fix) in cases {
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": "drill", "namespace": "pake-api"},
            "spec": {"hypothesis": "x", "workload": {"kind": "Deployment", "name": name},
                "targets": targets, "native": {"podDelete": {}}}});
        let mut body = review("SanctionedExperiment", &experiment);
        body["request"]["kind"]["group"] = json!("firebreak.dev");
        body["request"]["namespace"] = json!("pake-api");
        let (_, body) = send(guard(BUILT_IN_POLICIES), body.to_string()).await;
        let reply: Value = serde_json::from_str(&body).unwrap();
        assert_eq!(reply["response"]["allowed"], true, "{reply}");
        let warning = reply["response"]["warnings"][0].as_str().unwrap();
        assert!(warning.starts_with("it cannot run: "), "{warning}");
        assert!(warning.ends_with(fix), "{warning}");
    }
}
