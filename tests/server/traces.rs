//! Trace export to a collector on loopback: a review is a child of the caller's span, and a run is
//! a single trace.

use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::State;
use axum::http::{Request, StatusCode};
use axum::routing::post;
use firebreak::cli::inputs::DEFAULT_POLICIES;
use firebreak::run::spec::status::ExperimentRunStatus;
use firebreak::telemetry::metrics::{Format, metrics};
use firebreak::telemetry::traces;
use firebreak::webhook::handlers::router;
use firebreak::webhook::listener::{Bounds, Listener, Phase};
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::sync::{mpsc, watch};
use tokio::time::timeout;
use tower::ServiceExt as _;

use crate::webhook::validating::guard;

const LONG: Duration = Duration::from_mins(2);

/// A W3C `traceparent` header, and its trace and span IDs.
const ASKER: &str = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
const TRACE: &str = "0af7651916cd43dd8448eb211c80319c";
const SPAN: &str = "b7ad6b7169203331";

/// UID of a run.
const RUN: &str = "6a1f3c52-0d4e-4b7a-9c1d-2e5f60718293";

type Spans = mpsc::UnboundedSender<Value>;

async fn take(State(spans): State<Spans>, body: Bytes) -> &'static str {
    let batch: Value = serde_json::from_slice(&body).unwrap();
    let all = &batch["resourceSpans"][0];
    let service = &all["resource"]["attributes"][0];
    assert_eq!(service["value"]["stringValue"], "firebreak");
    for span in all["scopeSpans"][0]["spans"].as_array().unwrap() {
        // The test may have dropped the receiver.
        let _ = spans.send(span.clone());
    }
    "{}"
}

/// Starts a collector, and returns its endpoint and the spans that it receives.
fn collector() -> (String, mpsc::UnboundedReceiver<Value>) {
    let (sender, spans) = mpsc::unbounded_channel();
    let routes = axum::Router::new().route("/v1/traces", post(take));
    let listener = Listener::bind("127.0.0.1:0", None, Bounds::default()).unwrap();
    let address = listener.address().unwrap();
    tokio::spawn(async move {
        let (_serving, phases) = watch::channel(Phase::Serving);
        listener
            .serve(routes.with_state(sender), phases, LONG)
            .await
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

/// Returns a string attribute of a span.
fn said<'s>(span: &'s Value, key: &str) -> &'s str {
    let mut all = span["attributes"].as_array().unwrap().iter();
    let found = all.find(|it| it["key"] == key);
    let found = found.unwrap_or_else(|| panic!("no {key} in {span:#}"));
    found["value"]["stringValue"].as_str().unwrap()
}

/// Exports the phase transitions of a run from `Pending` to `Closed`.
fn tell_run() {
    let status = |value: Value| -> ExperimentRunStatus { serde_json::from_value(value).unwrap() };
    let made: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
    let steps = [
        json!({"phase": "Pending"}),
        json!({"phase": "Active", "since": "2026-10-01T10:00:05Z"}),
        json!({"phase": "Closed", "since": "2026-10-01T10:01:05Z", "outcome": "Passed",
            "reason": "Recovered"}),
    ]
    .map(status);
    for pair in steps.windows(2) {
        traces::run((RUN, made), &[("run", "db/drill-1")], (&pair[0], &pair[1]));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_collector_gets_a_review_below_whoever_asked_and_a_run_as_one_trace() {
    let (endpoint, mut spans) = collector();
    tokio::spawn(traces::start(&endpoint));
    let request = Request::post("/validate").header("traceparent", ASKER);
    let request = request.body(Body::from(review().to_string())).unwrap();
    let answer = router(guard(DEFAULT_POLICIES))
        .oneshot(request)
        .await
        .unwrap();
    assert_eq!(answer.status(), StatusCode::OK);
    tell_run();
    let whole = RUN.replace('-', "");
    let mut own = Vec::new();
    // Other tests in this process also export spans of reviews.
    while own.len() < 4 {
        let span = timeout(LONG, spans.recv())
            .await
            .expect("timed out waiting for a span");
        let span = span.unwrap();
        if span["traceId"] == TRACE || span["traceId"] == whole {
            own.push(span);
        }
    }
    let named = |name: &str| own.iter().find(|it| it["name"] == name).unwrap();
    let review = named("validate");
    assert_eq!(
        (&review["traceId"], &review["parentSpanId"]),
        (&json!(TRACE), &json!(SPAN))
    );
    assert_eq!(
        (said(review, "uid"), said(review, "decision")),
        ("a-uid", "Deny")
    );
    assert!(said(review, "reasons").contains("QuorumLost"), "{review:#}");
    let run = named("run");
    assert!(run["parentSpanId"].is_null(), "{run:#}");
    assert_eq!(said(run, "outcome"), "Passed");
    for step in ["Pending", "Active"] {
        assert_eq!(named(step)["parentSpanId"], run["spanId"], "{step}");
    }
    let nanoseconds =
        |key: &str| -> i64 { named("Active")[key].as_str().unwrap().parse().unwrap() };
    let took = nanoseconds("endTimeUnixNano") - nanoseconds("startTimeUnixNano");
    assert_eq!(took, 60_000_000_000);
    assert!(metrics().page_as(Format::Open).contains(" # {trace_id=\""));
}
