//! Fake of Chaos Mesh's webhook `vauth.kb.io`. For each update it sends the SubjectAccessReview that the
//! real one was recorded to send, and answers with the recorded refusal unless that is allowed.

use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use serde_json::{Value, json};

use crate::harness::access::base64;
use crate::harness::webhook::InProcessGuard;
use crate::harness::{TestCluster, api_request};
use crate::support::installation::path;
use crate::support::runs::text;
use crate::support::sandbox::Sandbox;

const RECORDING: &str =
    "tests/data/conformance/pause-needs-permission-to-create/authorizations.jsonl";
const WEBHOOK: &str = "vauth.kb.io";

/// Registers the webhook until the sandbox is dropped. It responds until the result is dropped.
pub(crate) fn start(sandbox: &Sandbox<'_>, cluster: &TestCluster) -> InProcessGuard {
    let recording = std::fs::read_to_string(path(RECORDING)).unwrap();
    let refused: Vec<Value> = recording
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).unwrap())
        .filter(|update| !update["refusal"].is_null())
        .collect();
    let resources: Vec<&Value> = refused.iter().map(|update| &update["resource"]).collect();
    let rule = json!({"apiGroups": ["chaos-mesh.org"], "apiVersions": ["*"], "operations": ["UPDATE"], "resources": resources});
    let state = Arc::new((cluster.admin_client(), refused));
    let server = cluster.start_in_process_webhook(Router::new().fallback(move |body: Bytes| async move {
        let review: Value = serde_json::from_slice(&body).unwrap();
        let response = respond(&state.0, &state.1, &review["request"]).await;
        let review = json!({"apiVersion": review["apiVersion"], "kind": review["kind"], "response": response});
        ([("content-type", "application/json")], review.to_string())
    }));
    let service =
        json!({"namespace": "firebreak", "name": "firebreak", "port": server.balancer.port()});
    sandbox.create(&json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "chaos-mesh-validation-auth"},
        "webhooks": [{"name": WEBHOOK, "admissionReviewVersions": ["v1"], "sideEffects": "None", "timeoutSeconds": 30,
            "clientConfig": {"service": service, "caBundle": base64(&server.ca)}, "rules": [rule]}]}));
    server
}

async fn respond(client: &kube::Client, refused: &[Value], request: &Value) -> Value {
    let recorded = refused
        .iter()
        .find(|update| update["resource"] == request["resource"]["resource"])
        .unwrap();
    let user = &request["userInfo"];
    let mut spec = recorded["reviews"][0]["spec"].clone();
    spec["user"] = user["username"].clone();
    spec["groups"] = user["groups"].clone();
    spec["resourceAttributes"]["namespace"] = request["namespace"].clone();
    let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec});
    let reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    let answer = api_request(client, "POST", reviews, Some(&review)).await;
    let (_, refusal) =
        text(recorded, "/refusal/message").split_once("denied the request: ").unwrap();
    json!({"uid": request["uid"], "allowed": answer.unwrap()["status"]["allowed"], "status": {"code": 403, "message": refusal}})
}
