//! Puts the guard into the admission chain: webhook configurations, and an in-process webhook
//! server.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::tls::EphemeralCa;
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::webhook::handlers;
use firebreak::server::webhook::handlers::ValidatingWebhook;
use serde_json::{Value, json};
use tokio::sync::watch;

use super::balancer::{Backend, Balancer};
use super::{TestCluster, access};

/// Host name for which the API server verifies the webhook's certificate.
pub(crate) const HOST: &str = "firebreak.firebreak.svc";

/// Start of the warning that the guard returns when there is no policy.
pub(crate) const NO_POLICY_WARNING: &str = "no BlastRadiusPolicy is in effect";

/// Largest `timeoutSeconds` that the API server accepts for a webhook.
const MAX_TIMEOUT_SECONDS: u64 = 30;

/// A guard in this process, behind a balancer.
pub(crate) struct InProcessGuard {
    pub(crate) balancer: Balancer,
    /// CA of the serving certificate, in PEM.
    pub(crate) ca: String,
    /// Dropping this stops the server.
    _phase: watch::Sender<ListenerPhase>,
}

/// Webhook configurations that are deleted on drop.
pub(crate) struct WebhookRegistration<'a> {
    cluster: &'a TestCluster,
    configurations: Vec<Value>,
}

impl TestCluster {
    /// Serves a guard that the test has configured, in this process.
    pub(crate) fn start_in_process_guard(&self, guard: ValidatingWebhook) -> InProcessGuard {
        self.start_in_process_webhook(handlers::validate_router(Arc::new(guard)))
    }

    /// Serves any webhook in this process, with a certificate for [`HOST`].
    pub(crate) fn start_in_process_webhook(&self, routes: axum::Router) -> InProcessGuard {
        let certificate = EphemeralCa::new(&[HOST]).expect("the certificate should be generated");
        let serving_cert = Some(Arc::clone(&certificate.live));
        let bounds =
            ConnectionLimits { handshake: Duration::from_mins(1), ..ConnectionLimits::default() };
        let webhook =
            Listener::bind("127.0.0.1:0", serving_cert, bounds).expect("the listener should bind");
        let address = webhook.address().expect("the listener should have an address");
        let (phase, phases) = watch::channel(ListenerPhase::Serving);
        self.runtime.spawn(webhook.serve(routes, phases, Duration::ZERO));
        let backend = Backend { address, probe: None };
        InProcessGuard {
            balancer: Balancer::new(vec![backend]),
            ca: certificate.authority,
            _phase: phase,
        }
    }

    /// Applies webhook configurations and waits until they are in effect. Overrides the port, the
    /// timeout of fail-closed webhooks and, if `ca` is given, the `caBundle`, which the guard
    /// otherwise writes itself.
    pub(crate) fn register(
        &self,
        configurations: Vec<Value>,
        port: u16,
        ca: Option<&str>,
    ) -> WebhookRegistration<'_> {
        self.ensure_namespace("firebreak");
        self.apply(service().to_string());
        let mut configurations = configurations;
        for configuration in &mut configurations {
            for webhook in configuration["webhooks"].as_array_mut().expect("webhooks") {
                // Give fail-closed webhooks the maximum timeout, so that a busy host causes no
                // denials.
                if webhook["failurePolicy"] == "Fail" {
                    webhook["timeoutSeconds"] = json!(MAX_TIMEOUT_SECONDS);
                }
                let client = &mut webhook["clientConfig"];
                client["service"]["port"] = json!(port);
                if let Some(ca) = ca {
                    client["caBundle"] = access::base64(ca).into();
                }
            }
        }
        let registration = WebhookRegistration { cluster: self, configurations };
        registration.reapply();
        registration.wait_in_effect();
        registration
    }
}

impl WebhookRegistration<'_> {
    /// Applies the configurations again.
    pub(crate) fn reapply(&self) {
        self.cluster.apply_all(self.configurations.iter().cloned());
    }

    /// Waits until the API server calls the webhook. It picks up a configuration with a delay, and
    /// does not report when it has.
    fn wait_in_effect(&self) {
        let probe = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1",
            "kind": "PodChaos",
            "metadata": {"name": "probe", "namespace": "default"},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["default"]}},
        });
        super::until("the API server calls the webhook", || {
            let create = ["create", "--dry-run=server", "-f", "-"];
            let output = self.cluster.kubectl(&create).input(probe.to_string()).run();
            let text = output.describe();
            let was_called = text.contains("firebreak") || text.contains(NO_POLICY_WARNING);
            if was_called { Ok(()) } else { Err(output.describe()) }
        });
    }
}

impl Drop for WebhookRegistration<'_> {
    fn drop(&mut self) {
        for configuration in &self.configurations {
            let name = configuration["metadata"]["name"].as_str();
            let name = name.expect("the configuration should have a name");
            let kind =
                configuration["kind"].as_str().expect("the configuration should have a kind");
            let delete = ["delete", "--ignore-not-found", kind, name];
            let output = self.cluster.kubectl(&delete).run();
            if output.code != Some(0) {
                println!("{}", output.describe());
            }
        }
    }
}

/// Returns the guard's Service, which points to localhost. The API server connects to the port in
/// the webhook configuration, and still verifies the certificate against the Service's name.
fn service() -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "firebreak", "namespace": "firebreak"},
        "spec": {"type": "ExternalName", "externalName": "localhost"},
    })
}

/// Reads shipped webhook configurations from `manifests/`.
pub(crate) fn webhook_configurations(file: &str) -> Vec<Value> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests").join(file);
    let text = std::fs::read_to_string(&path).expect("the manifest should be readable");
    let reading = ManifestReader::default().read_text(file, &text);
    assert!(reading.failures.is_empty(), "{:?}", reading.failures);
    let objects = reading.manifests.into_iter();
    objects.map(|manifest| manifest.object.value().clone()).collect()
}

/// Like [`webhook_configurations`], but with the maximum timeout on every webhook. For tests that
/// need every verdict, including those of fail-open webhooks.
pub(crate) fn with_max_timeouts(file: &str) -> Vec<Value> {
    let mut configurations = webhook_configurations(file);
    let webhooks = configurations.iter_mut().filter_map(|it| it["webhooks"].as_array_mut());
    for webhook in webhooks.flatten() {
        webhook["timeoutSeconds"] = json!(MAX_TIMEOUT_SECONDS);
    }
    configurations
}
