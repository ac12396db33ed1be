//! Decides from evidence whether firebreak denies chaos in a cluster.

use k8s_openapi::api::admissionregistration::v1::ValidatingWebhookConfiguration;
use kube::api::GetParams;
use kube::core::Request;
use kube::{Api, Client};
use serde::Serialize;
use serde_json::{Value, json};

use crate::admit::view::View;
use crate::cli::inputs::webhook_state::{WebhookState, deleted_resources};
use crate::cluster::k8s::dynamic::{DynamicClient, with_timeout};
use crate::guard::policy::Enforcement;
use crate::server::manifests::{NAME, NAMESPACE};

const CONFIGURATIONS_PATH: &str =
    "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

/// The results of the requests that check the webhook.
#[derive(Clone, Copy, Serialize)]
pub(super) struct WebhookCheck {
    state: WebhookState,
    /// Whether its configuration exists. `None` if that cannot be read.
    configured: Option<bool>,
}

impl WebhookCheck {
    pub(super) async fn run(client: &Client) -> Self {
        let state = WebhookState::check(&DynamicClient::new(client.clone())).await;
        let configured = match state {
            WebhookState::Responding => Some(true),
            WebhookState::NotResponding | WebhookState::NotVerified => is_configured(client).await,
        };
        Self { state, configured }
    }
}

/// The results of the requests that check the guard on data.
#[derive(Clone)]
pub(super) struct DataGuardCheck {
    pub(super) state: WebhookState,
    /// The resources whose deletions it gets, if its configuration can be read.
    pub(super) resources: Option<Vec<(String, String)>>,
}

impl DataGuardCheck {
    pub(super) async fn run(client: &Client) -> Self {
        let api = Api::<ValidatingWebhookConfiguration>::all(client.clone());
        let configuration =
            with_timeout(api.get_opt(crate::server::manifests::data_guard::NAME)).await.ok();
        let resources: Option<Vec<_>> = configuration.map(|found| {
            found
                .iter()
                .flat_map(|own| own.webhooks.iter().flatten())
                .flat_map(deleted_resources)
                .collect()
        });
        let state = if resources.as_ref().is_some_and(Vec::is_empty) {
            WebhookState::NotResponding
        } else {
            WebhookState::of_data_guard(&DynamicClient::new(client.clone())).await
        };
        Self { state, resources }
    }
}

async fn is_configured(client: &Client) -> Option<bool> {
    let request = Request::new(CONFIGURATIONS_PATH).get(NAME, &GetParams::default());
    match with_timeout(client.request::<Value>(request.ok()?)).await {
        Ok(_) => Some(true),
        Err(error) => error.is_not_found().then_some(false),
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
enum State {
    Enforcing,
    /// The webhook responds, but no policy is in Deny mode.
    NotDenying,
    NotEnforcing,
    Unknown,
}

/// Returns the state with its evidence. `view` is `None` unless the whole cluster is read and current.
pub(super) fn describe(webhook: Option<WebhookCheck>, view: Option<&View>) -> Value {
    let replicas = view.and_then(replicas);
    let policies = view.map(|view| &view.policies);
    let modes = policies.map(|set| {
        [Enforcement::Deny, Enforcement::Warn, Enforcement::Audit].map(|mode| {
            let policies = set.policies().iter();
            policies.filter(|policy| policy.strictest_enforcement() == mode).count()
        })
    });
    let invalid = policies.map_or(0, |set| set.broken().len());
    let denying = modes.map(|[deny, ..]| deny);
    // An invalid policy may be the one that denies.
    let denying = denying.filter(|count| *count > 0 || invalid == 0);
    json!({"state": state(webhook, replicas.map(|[ready, _]| ready), denying),
        "webhook": webhook, "replicas": replicas, "modes": modes, "invalid": invalid})
}

fn state(webhook: Option<WebhookCheck>, ready: Option<u32>, denying: Option<usize>) -> State {
    let Some(webhook) = webhook else {
        return State::Unknown;
    };
    match (webhook.state, denying) {
        (WebhookState::Responding, Some(0)) => State::NotDenying,
        (WebhookState::Responding, Some(_)) => State::Enforcing,
        (WebhookState::NotResponding, _) => State::NotEnforcing,
        (WebhookState::NotVerified, _) if webhook.configured == Some(false) || ready == Some(0) => {
            State::NotEnforcing
        }
        (WebhookState::NotVerified, Some(0)) => State::NotDenying,
        (WebhookState::Responding | WebhookState::NotVerified, _) => State::Unknown,
    }
}

/// Returns the ready and the desired replicas of firebreak, if it is clear which Deployment that is.
fn replicas(view: &View) -> Option<[u32; 2]> {
    let groups = view.inventory.groups().map(|(_, group)| group);
    let mut named: Vec<_> =
        groups.filter(|group| group.kind == "Deployment" && group.name == NAME).collect();
    if named.len() > 1 {
        named.retain(|group| group.namespace == NAMESPACE);
    }
    let group = named.first()?;
    let pods = group.members.iter().map(|id| view.inventory.pod(*id));
    Some([pods.map(|pod| u32::from(pod.is_ready())).sum(), group.size])
}

#[cfg(test)]
mod tests {
    use super::*;
    use WebhookState::{NotResponding, NotVerified, Responding};

    #[test]
    fn enforcing_needs_a_denied_dry_run_and_a_policy_that_denies() {
        for (response, configured, ready, denying, expected) in [
            (Responding, Some(true), Some(2), Some(1), State::Enforcing),
            (Responding, Some(true), None, Some(1), State::Enforcing),
            (Responding, Some(true), Some(2), Some(0), State::NotDenying),
            (Responding, Some(true), Some(2), None, State::Unknown),
            (NotResponding, Some(true), Some(2), Some(1), State::NotEnforcing),
            (NotVerified, Some(true), Some(2), Some(1), State::Unknown),
            (NotVerified, Some(false), Some(2), Some(1), State::NotEnforcing),
            (NotVerified, None, Some(0), Some(1), State::NotEnforcing),
            (NotVerified, None, Some(2), Some(0), State::NotDenying),
        ] {
            let check = WebhookCheck { state: response, configured };
            assert_eq!(state(Some(check), ready, denying), expected);
        }
        assert_eq!(state(None, Some(2), Some(1)), State::Unknown);
    }
}
