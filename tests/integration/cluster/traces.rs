//! Trace export to a collector on loopback: a review is a child of the caller's span, and a run is
//! a single trace.

use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::State;
use axum::http::{Request, StatusCode};
use axum::routing::post;
use firebreak::api::experiment::status::ExperimentRunStatus;
use firebreak::cluster::telemetry::metrics::{ExpositionFormat, metrics};
use firebreak::cluster::telemetry::traces;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::webhook::handlers::validate_router;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::sync::{mpsc, watch};
use tokio::time::timeout;
use tower::ServiceExt as _;

use crate::server::webhook::validating::guard;

const LONG_TIMEOUT: Duration = Duration::from_mins(2);

/// A W3C `traceparent` header, and its trace and span IDs.
const TRACEPARENT: &str = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
const TRACE_ID: &str = "0af7651916cd43dd8448eb211c80319c";
const PARENT_SPAN_ID: &str = "b7ad6b7169203331";

/// UID of a run.
const RUN_UID: &str = "6a1f3c52-0d4e-4b7a-9c1d-2e5f60718293";

type SpanSender = mpsc::UnboundedSender<Value>;

async fn receive_spans(State(spans): State<SpanSender>, body: Bytes) -> &'static str {
    let batch: Value = serde_json::from_slice(&body).unwrap();
    let all = &batch["resourceSpans"][0];
    assert_eq!(attribute(&all["resource"], "service.name"), "firebreak");
    for span in all["scopeSpans"][0]["spans"].as_array().unwrap() {
        // The test may have dropped the receiver.
        let _ = spans.send(span.clone());
    }
    "{}"
}

/// Starts a collector, and returns its endpoint and the spans that it receives.
fn collector() -> (String, mpsc::UnboundedReceiver<Value>) {
    let (sender, spans) = mpsc::unbounded_channel();
    let routes = axum::Router::new().route("/v1/traces", post(receive_spans));
    let listener = Listener::bind("127.0.0.1:0", None, ConnectionLimits::default()).unwrap();
    let address = listener.address().unwrap();
    tokio::spawn(async move {
        let (_serving, phases) = watch::channel(ListenerPhase::Serving);
        listener.serve(routes.with_state(sender), phases, LONG_TIMEOUT).await
    });
    (format!("http://{address}/"), spans)
}

fn review() -> Value {
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill-all", "namespace": "percona"},
        "spec": {"action": "pod-kill", "mode": "all",
            "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}});
    json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
        "uid": "a-uid", "kind": {"group": "chaos-mesh.org", "version": "v1alpha1", "kind": "PodChaos"},
        "operation": "CREATE", "namespace": "percona", "userInfo": {"username": "engineer"},
        "object": object}})
}

/// Returns a string attribute of a span or a resource.
fn attribute<'s>(span: &'s Value, key: &str) -> &'s str {
    let mut all = span["attributes"].as_array().unwrap().iter();
    let found = all.find(|it| it["key"] == key);
    let found = found.unwrap_or_else(|| panic!("no {key} in {span:#}"));
    found["value"]["stringValue"].as_str().unwrap()
}

/// Exports the phase transitions of a run from `Pending` to `Closed`.
fn export_run() {
    let status = |value: Value| -> ExperimentRunStatus { serde_json::from_value(value).unwrap() };
    let created: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
    let steps = [
        json!({"phase": "Pending"}),
        json!({"phase": "Active", "since": "2026-10-01T10:00:05Z"}),
        json!({"phase": "Closed", "since": "2026-10-01T10:01:05Z", "outcome": "Passed",
            "reason": "Recovered"}),
    ]
    .map(status);
    for pair in steps.windows(2) {
        traces::trace_run(RUN_UID, created, &[("run", "db/drill-1")], &pair[0], &pair[1]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn review_is_a_child_span_and_run_is_one_trace() {
    let (endpoint, mut spans) = collector();
    tokio::spawn(traces::start(&endpoint));
    let request = Request::post("/validate").header("traceparent", TRACEPARENT);
    let request = request.body(Body::from(review().to_string())).unwrap();
    let response = validate_router(guard(BUILT_IN_POLICIES)).oneshot(request).await.unwrap();
    assert_eq!(response.status(), StatusCode::OK);
    export_run();
    let run_trace_id = RUN_UID.replace('-', "");
    let mut received = Vec::new();
    // Other tests in this process also export spans of reviews.
    while received.len() < 4 {
        let span = timeout(LONG_TIMEOUT, spans.recv()).await.expect("timed out waiting for a span");
        let span = span.unwrap();
        if span["traceId"] == TRACE_ID || span["traceId"] == run_trace_id {
            received.push(span);
        }
    }
    let named = |name: &str| received.iter().find(|it| it["name"] == name).unwrap();
    let review = named("validate");
    assert_eq!(
        (&review["traceId"], &review["parentSpanId"]),
        (&json!(TRACE_ID), &json!(PARENT_SPAN_ID))
    );
    assert_eq!((attribute(review, "uid"), attribute(review, "decision")), ("a-uid", "Deny"));
    assert!(attribute(review, "reasons").contains("QuorumLost"), "{review:#}");
    let run = named("run");
    assert_eq!(run["parentSpanId"], "", "{run:#}");
    assert_eq!(attribute(run, "outcome"), "Passed");
    for step in ["Pending", "Active"] {
        assert_eq!(named(step)["parentSpanId"], run["spanId"], "{step}");
    }
    let nanoseconds =
        |key: &str| -> i64 { named("Active")[key].as_str().unwrap().parse().unwrap() };
    let duration = nanoseconds("endTimeUnixNano") - nanoseconds("startTimeUnixNano");
    assert_eq!(duration, 60_000_000_000);
    assert!(metrics().encode_as(ExpositionFormat::Open).contains(" # {trace_id=\""));
}
