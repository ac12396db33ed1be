//! Finds out whether the validating webhook responds. Policies and EmergencyStops deny nothing
//! otherwise: updates fail open, and the webhook configuration may be gone.

use k8s_openapi::api::admissionregistration::v1::ValidatingWebhook;
use serde::Serialize;
use serde_json::{Value, json};

use crate::admit::ping;
use crate::admit::ping::DRY_RUN_NAME;
use crate::api::policy::{GROUP, POLICY, VERSION};
use crate::base::advice::{Advice, advice, command};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::DynamicClient;

/// Warning for a cluster without firebreak's CRDs.
pub(crate) const NOT_INSTALLED: &str = "firebreak is not installed in this cluster, so new chaos is not denied, and a GitOps sync can restart what was stopped";

/// Result of a dry run that the webhook must deny.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum DryRun {
    Denied,
    /// The webhook denied it, but is of a release that applies no built-in policies.
    DeniedByEarlierRelease,
    /// It passed admission.
    Admitted,
    /// The API server failed to call the webhook.
    CallFailed(CallFailure, String),
    /// It was rejected before it could reach the webhook.
    NotSent(String),
}

/// The cause of a failed call of the webhook.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CallFailure {
    Certificate,
    MissingService,
    Connection,
}

impl CallFailure {
    /// Interprets the message of the API server, which has one status code for all causes.
    fn classify(error: &str) -> Self {
        if error.contains("x509") {
            Self::Certificate
        } else if error.contains("not found") {
            Self::MissingService
        } else {
            Self::Connection
        }
    }
}

impl DryRun {
    /// Interprets the error of a dry run. Only the message shows which webhook it is about.
    pub(crate) fn classify(error: Option<String>) -> Self {
        let Some(error) = error else {
            return Self::Admitted;
        };
        let is_ours = error.contains(".firebreak.dev\"");
        if error.contains(ping::RESPONSE) && error.contains(ping::HAS_BUILT_IN_POLICIES) {
            Self::Denied
        } else if is_ours && error.contains("failed calling webhook") {
            Self::CallFailed(CallFailure::classify(&error), error)
        } else if is_ours && error.contains("denied the request") {
            Self::DeniedByEarlierRelease
        } else if error == format!("pods \"{DRY_RUN_NAME}\" not found") {
            Self::Admitted
        } else {
            Self::NotSent(error)
        }
    }
}

/// Whether the validating webhook responds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(crate) enum WebhookState {
    /// It denied a dry run, as it must.
    Responding,
    /// It is down, or the API server does not call it.
    NotResponding,
    /// The user may create neither EmergencyStops nor policies, so no dry run reached it.
    NotVerified,
}

impl WebhookState {
    pub(crate) async fn check(client: &DynamicClient) -> Self {
        Self::ping(client).await.0
    }

    /// Sends dry runs until one is denied, and also returns the message of that denial. On-call users may
    /// create stops, but the webhook configuration of an earlier release passes on only the policy.
    pub(crate) async fn ping(client: &DynamicClient) -> (Self, String) {
        Self::send(client, vec![stop_ping("true"), policy_ping()]).await
    }

    pub(crate) async fn of_data_guard(client: &DynamicClient) -> Self {
        Self::send(client, vec![stop_ping(ping::OF_DATA_GUARD)]).await.0
    }

    async fn send(client: &DynamicClient, pings: Vec<Value>) -> (Self, String) {
        let mut state = Self::NotVerified;
        for object in pings {
            let Ok(object) = Object::new(object) else {
                continue;
            };
            let error = client.create(&object, true).await.err();
            let message = error.map(|error| error.to_string());
            match DryRun::classify(message.clone()) {
                DryRun::Denied | DryRun::DeniedByEarlierRelease => {
                    return (Self::Responding, message.unwrap_or_default());
                }
                DryRun::Admitted | DryRun::CallFailed(..) => state = Self::NotResponding,
                DryRun::NotSent(_) => {}
            }
        }
        (state, String::new())
    }

    /// Returns the warning for every state but `Responding`.
    pub(crate) fn warning(self) -> Option<Advice> {
        match self {
            Self::Responding => None,
            Self::NotResponding => Some(
                advice!["nothing is enforced, because firebreak's webhook does not respond: a GitOps sync can restart the chaos; run ", command!("firebreak doctor")],
            ),
            Self::NotVerified => Some(
                "it is not verified that firebreak's webhook responds; if not, nothing is enforced and a GitOps sync can restart the chaos".into(),
            ),
        }
    }
}

/// Returns the API group and name of each resource whose deletions a webhook of the guard on data gets.
pub(crate) fn deleted_resources(webhook: &ValidatingWebhook) -> Vec<(String, String)> {
    let mut resources = Vec::new();
    for rule in webhook.rules.iter().flatten().filter(|_| webhook.name.starts_with("delete.")) {
        for group in rule.api_groups.iter().flatten() {
            resources
                .extend(rule.resources.iter().flatten().map(|name| (group.clone(), name.clone())));
        }
    }
    resources
}

/// Returns a policy for a dry run. It is also invalid, so that a release that ignores the annotation
/// denies it too.
pub(crate) fn policy_ping() -> Value {
    ping_object(POLICY, &json!({"protects": {"databases": [POLICY]}}))
}

/// Returns an EmergencyStop for a dry run. The value of its label selects the webhook configuration.
pub(crate) fn stop_ping(label: &str) -> Value {
    let mut stop = ping_object("EmergencyStop", &json!({}));
    stop["metadata"]["labels"][ping::ANNOTATION] = label.into();
    stop
}

fn ping_object(kind: &str, spec: &Value) -> Value {
    let marks = json!({ping::ANNOTATION: "true"});
    json!({"apiVersion": format!("{GROUP}/{VERSION}"), "kind": kind, "spec": spec,
        "metadata": {"name": DRY_RUN_NAME, "labels": marks, "annotations": marks}})
}
