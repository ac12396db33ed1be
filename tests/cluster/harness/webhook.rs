//! Puts the guard into the admission chain: webhook configurations, and an in-process webhook
//! server.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use firebreak::cli::inputs::manifest::Reader;
use firebreak::tls::Throwaway;
use firebreak::webhook::handlers;
use firebreak::webhook::handlers::Guard;
use firebreak::webhook::listener::{Bounds, Listener, Phase};
use serde_json::{Value, json};
use tokio::sync::watch;

use super::balancer::{Backend, Balancer};
use super::{Bed, access};

/// Host name for which the API server verifies the webhook's certificate.
pub(crate) const HOST: &str = "firebreak.firebreak.svc";

/// Start of the warning that the guard returns when there is no policy.
pub(crate) const UNPROTECTED: &str = "no BlastRadiusPolicy is in effect";

/// Largest `timeoutSeconds` that the API server accepts for a webhook.
const LONGEST: u64 = 30;

/// A guard in this process, behind a balancer.
pub(crate) struct StandIn {
    pub(crate) balancer: Balancer,
    /// CA of the serving certificate, in PEM.
    pub(crate) authority: String,
    /// Dropping this stops the server.
    _phase: watch::Sender<Phase>,
}

/// Webhook configurations that are deleted on drop.
pub(crate) struct Registered<'a> {
    bed: &'a Bed,
    configurations: Vec<Value>,
}

impl Bed {
    /// Serves a guard that the test has configured, in this process.
    pub(crate) fn stand_in(&self, guard: Guard) -> StandIn {
        let certificate = Throwaway::new(&[HOST]).expect("the certificate should be generated");
        let live = Some(Arc::clone(&certificate.live));
        let bounds = Bounds {
            handshake: Duration::from_mins(1),
            ..Bounds::default()
        };
        let webhook =
            Listener::bind("127.0.0.1:0", live, bounds).expect("the listener should bind");
        let address = webhook
            .address()
            .expect("the listener should have an address");
        let (phase, phases) = watch::channel(Phase::Serving);
        let routes = handlers::router(Arc::new(guard));
        self.runtime
            .spawn(webhook.serve(routes, phases, Duration::ZERO));
        let backend = Backend {
            address,
            probe: None,
        };
        StandIn {
            balancer: Balancer::new(vec![backend]),
            authority: certificate.authority,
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
        authority: Option<&str>,
    ) -> Registered<'_> {
        self.namespace("firebreak");
        self.apply(service().to_string());
        let mut configurations = configurations;
        for configuration in &mut configurations {
            for webhook in configuration["webhooks"].as_array_mut().expect("webhooks") {
                // Give fail-closed webhooks the maximum timeout, so that a busy host causes no
                // denials.
                if webhook["failurePolicy"] == "Fail" {
                    webhook["timeoutSeconds"] = json!(LONGEST);
                }
                let client = &mut webhook["clientConfig"];
                client["service"]["port"] = json!(port);
                if let Some(authority) = authority {
                    client["caBundle"] = access::base64(authority).into();
                }
            }
        }
        let registered = Registered {
            bed: self,
            configurations,
        };
        registered.again();
        registered.in_force();
        registered
    }
}

impl Registered<'_> {
    /// Applies the configurations again.
    pub(crate) fn again(&self) {
        self.bed.apply_all(self.configurations.iter().cloned());
    }

    /// Waits until the API server calls the webhook. It picks up a configuration with a delay, and
    /// does not report when it has.
    fn in_force(&self) {
        let probe = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1",
            "kind": "PodChaos",
            "metadata": {"name": "probe", "namespace": "default"},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["default"]}},
        });
        super::until("the API server calls the webhook", || {
            let create = ["create", "--dry-run=server", "-f", "-"];
            let ended = self.bed.kubectl(&create).input(probe.to_string()).run();
            let told = ended.told();
            let asked = told.contains("firebreak") || told.contains(UNPROTECTED);
            if asked { Ok(()) } else { Err(ended.told()) }
        });
    }
}

impl Drop for Registered<'_> {
    fn drop(&mut self) {
        for configuration in &self.configurations {
            let name = configuration["metadata"]["name"].as_str();
            let name = name.expect("the configuration should have a name");
            let kind = configuration["kind"]
                .as_str()
                .expect("the configuration should have a kind");
            let delete = ["delete", "--ignore-not-found", kind, name];
            let ended = self.bed.kubectl(&delete).run();
            if ended.code != Some(0) {
                println!("{}", ended.told());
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
pub(crate) fn registrations(file: &str) -> Vec<Value> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("manifests")
        .join(file);
    let text = std::fs::read_to_string(&path).expect("the manifest should be readable");
    let reading = Reader::default().read_text(file, &text);
    assert!(reading.failures.is_empty(), "{:?}", reading.failures);
    let objects = reading.manifests.into_iter();
    objects
        .map(|manifest| manifest.object.value().clone())
        .collect()
}

/// Like [`webhook_configurations`], but with the maximum timeout on every webhook. For tests that
/// need every verdict, including those of fail-open webhooks.
pub(crate) fn patient(file: &str) -> Vec<Value> {
    let mut all = registrations(file);
    let webhooks = all
        .iter_mut()
        .filter_map(|it| it["webhooks"].as_array_mut());
    for webhook in webhooks.flatten() {
        webhook["timeoutSeconds"] = json!(LONGEST);
    }
    all
}
