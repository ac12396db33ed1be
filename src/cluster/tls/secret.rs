//! The Secret that stores the self-signed CA and serving certificate.
//!
//! Every replica reads it and serves the certificate. The leader writes it with a `resourceVersion`
//! precondition. A replica that has waited too long for the Secret creates it itself, because the
//! leader may be in mode `Files`.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use k8s_openapi::ByteString;
use k8s_openapi::api::core::v1::Secret;
use kube::api::{ObjectMeta, PostParams};
use kube::{Api, Client};
use tokio::time::{Instant, sleep};

use super::CertError;
use super::ca::IssuedCert;
use super::ca_bundle::{CaBundleInjector, WebhookBundle, pem_blocks};
use super::cert_pair::CertPair;
use super::rotation::{CertState, RotationConfig, RotationContext, next_state};
use super::serving::ServingCert;
use crate::cluster::k8s::Clock;

/// Interval at which the Secret and the webhook configurations are polled.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_secs(10);
/// Poll interval while no certificate is loaded.
const STARTUP_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Time in which every replica checks the `caBundle`.
const STARTUP_PERIOD: Duration = Duration::from_secs(15);
/// Time for which a replica waits for the leader to create the Secret.
const LEADER_WAIT_TIMEOUT: Duration = Duration::from_mins(2);

/// Annotation with the time since which the next CA has been trusted everywhere.
const TRUSTED_SINCE_ANNOTATION: &str = "firebreak.dev/next-authority-trusted-since";

/// Client and object names for managing the self-signed certificate.
#[derive(Clone)]
pub struct CertSecretConfig {
    /// Kubernetes API client.
    pub client: Client,
    /// Namespace of the Secret and the Service.
    pub namespace: String,
    /// Name of the Secret.
    pub secret: String,
    /// Name of the webhook Service.
    pub service: String,
    /// Names of the webhook configurations that call the Service.
    pub webhooks: Vec<String>,
}

impl CertSecretConfig {
    fn secrets(&self) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// Returns the `caBundle` injector for the webhook configurations.
    fn injector(&self) -> CaBundleInjector {
        CaBundleInjector::for_service(
            self.client.clone(),
            self.webhooks.clone(),
            &self.namespace,
            &self.service,
        )
    }

    /// Returns the DNS names of the Service.
    fn dns_names(&self) -> Vec<String> {
        let short = format!("{}.{}", self.service, self.namespace);
        ["svc", "svc.cluster.local"].map(|domain| format!("{short}.{domain}")).to_vec()
    }
}

/// Serves the certificate in the Secret, and reloads it on change. Never returns.
pub async fn reload_serving_cert(
    config: CertSecretConfig,
    serving_cert: Arc<ServingCert>,
    now: Clock,
    interval: Duration,
) {
    let secrets = config.secrets();
    let mut previous = None;
    let mut waiting_since = Instant::now();
    loop {
        let response = secrets.get_opt(&config.secret).await;
        let leaf = match response {
            Ok(Some(secret)) => Ok(Some(parse_secret(&secret).leaf)),
            Ok(None) => Ok(None),
            Err(error) => Err(error.to_string()),
        };
        if previous.as_ref() != Some(&leaf) {
            load_serving_cert(&serving_cert, &leaf, &config.secret, &now);
        }
        if leaf != Ok(None) {
            waiting_since = Instant::now();
        } else if waiting_since.elapsed() > LEADER_WAIT_TIMEOUT {
            waiting_since = Instant::now();
            create_missing(&config, &now).await;
        }
        previous = Some(leaf);
        sleep(if serving_cert.info().is_some() {
            interval
        } else {
            interval.min(STARTUP_POLL_INTERVAL)
        })
        .await;
    }
}

/// Gives the webhooks the stored CA during a replica's first seconds. Helm creates them after the pods, and after a
/// reinstallation there is no leader until the old Lease has expired.
pub(crate) async fn inject_during_startup(config: CertSecretConfig, now: Clock) {
    let started = Instant::now();
    while started.elapsed() < STARTUP_PERIOD {
        inject_stored_ca(&config, &now).await;
        sleep(STARTUP_POLL_INTERVAL / 2).await;
    }
}

async fn inject_stored_ca(config: &CertSecretConfig, now: &Clock) {
    let injection = async {
        let secret = config.secrets().get_opt(&config.secret).await?;
        let Some(state) = secret.as_ref().map(parse_secret).filter(CertState::has_valid_pair)
        else {
            return Ok(());
        };
        let cas: Vec<&str> = state.trusted_cas().collect();
        config.injector().inject(&cas, now()).await
    };
    if let Ok(Err(error)) = tokio::time::timeout(POLL_INTERVAL, Box::pin(injection)).await {
        tracing::debug!(%error, "failed to check the caBundle at startup; the leader will");
    }
}

/// Runs one reconcile pass to create the missing Secret.
async fn create_missing(config: &CertSecretConfig, now: &Clock) {
    let rotation = RotationConfig::default();
    let mut injector = config.injector();
    if let Err(error) = reconcile(config, &mut injector, &rotation, now, &mut None).await {
        tracing::warn!(
            error,
            "failed to create certificate Secret after waiting for the leader to create it"
        );
    }
}

fn load_serving_cert(
    serving_cert: &ServingCert,
    leaf: &Result<Option<IssuedCert>, String>,
    secret: &str,
    now: &Clock,
) {
    let pair = match leaf {
        Ok(Some(leaf)) => {
            CertPair::from_pem(leaf.certificate.as_bytes(), leaf.key.as_bytes(), now())
        }
        Ok(None) => Err(CertError::Refused(format!("Secret {secret:?} not found"))),
        Err(error) => Err(CertError::Refused(format!("failed to get Secret {secret:?}: {error}"))),
    };
    let until = pair.as_ref().ok().map(|pair| pair.facts.until.to_string());
    match serving_cert.set_certificate(pair) {
        Ok(()) => tracing::info!(until, "loaded serving certificate"),
        Err(error) => tracing::warn!(%error, "failed to load serving certificate from Secret"),
    }
}

/// Reconciles the Secret and the webhook configurations. Runs on the leader and never returns.
pub async fn reconcile_loop(
    config: CertSecretConfig,
    rotation: RotationConfig,
    now: Clock,
    interval: Duration,
) {
    let mut injector = config.injector();
    let mut last_state = None;
    loop {
        if let Err(error) =
            reconcile(&config, &mut injector, &rotation, &now, &mut last_state).await
        {
            tracing::warn!(error, "failed to reconcile certificate Secret and caBundle");
        }
        sleep(interval).await;
    }
}

async fn reconcile(
    config: &CertSecretConfig,
    injector: &mut CaBundleInjector,
    rotation: &RotationConfig,
    now: &Clock,
    last_state: &mut Option<CertState>,
) -> Result<(), String> {
    let to_message = |error: kube::Error| error.to_string();
    let entries = injector.read().await.map_err(to_message)?;
    let secret = config.secrets().get_opt(&config.secret).await.map_err(to_message)?;
    let stored = secret.as_ref().map(parse_secret);
    let stored = stored.filter(|state| *state != CertState::default());
    // Replicas still serve a certificate that was deleted or corrupted in the Secret, so restoring
    // it is better than issuing a new one.
    let valid = stored.clone().filter(CertState::has_valid_pair);
    let current = valid.or_else(|| last_state.clone()).or_else(|| stored.clone());
    let trusts = |ca: &str| entries.iter().all(|entry: &WebhookBundle| entry.trusts(ca));
    let context = RotationContext {
        names: &config.dns_names(),
        trusts: &trusts,
        terms: rotation,
        now: now(),
    };
    let next = next_state(current.as_ref(), context).map_err(|error| error.to_string())?;
    let (state, why) = match (next, current) {
        (Some((state, why)), _) => (state, Some(why)),
        (None, Some(state)) => {
            let was_altered = stored.as_ref() != Some(&state);
            (state, was_altered.then_some("restored after it was deleted or corrupted"))
        }
        (None, None) => return Ok(()),
    };
    if let Some(why) = why {
        write_secret(config, secret, &state).await?;
        tracing::info!(secret = config.secret, why, "wrote certificate Secret");
    }
    let cas: Vec<&str> = state.trusted_cas().collect();
    injector.inject(&cas, now()).await.map_err(to_message)?;
    *last_state = Some(state);
    Ok(())
}

/// Creates the Secret, or replaces `existing` with a `resourceVersion` precondition.
async fn write_secret(
    config: &CertSecretConfig,
    existing: Option<Secret>,
    state: &CertState,
) -> Result<(), String> {
    let secrets = config.secrets();
    let create = existing.is_none();
    let mut secret = existing.unwrap_or_else(|| Secret {
        metadata: ObjectMeta { name: Some(config.secret.clone()), ..ObjectMeta::default() },
        ..Secret::default()
    });
    secret.data = Some(secret_data(state));
    let annotations = secret.metadata.annotations.get_or_insert_default();
    match state.trusted {
        Some(since) => {
            drop(annotations.insert(TRUSTED_SINCE_ANNOTATION.to_owned(), since.to_string()));
        }
        None => drop(annotations.remove(TRUSTED_SINCE_ANNOTATION)),
    }
    let result = if create {
        secrets.create(&PostParams::default(), &secret).await
    } else {
        secrets.replace(&config.secret, &PostParams::default(), &secret).await
    };
    result.map(drop).map_err(|error| error.to_string())
}

fn secret_data(state: &CertState) -> BTreeMap<String, ByteString> {
    let mut cas = vec![state.authority.certificate.as_str()];
    cas.extend(state.former.iter().map(String::as_str));
    let cas: Vec<&str> = cas.into_iter().map(str::trim_end).collect();
    let next = state.next.clone().unwrap_or_default();
    let files = [
        ("ca.crt", format!("{}\n", cas.join("\n"))),
        ("ca.key", state.authority.key.clone()),
        ("next-ca.crt", next.certificate),
        ("next-ca.key", next.key),
        ("tls.crt", state.leaf.certificate.clone()),
        ("tls.key", state.leaf.key.clone()),
    ];
    let files = files.into_iter().filter(|(_, text)| !text.trim().is_empty());
    files.map(|(name, text)| (name.to_owned(), ByteString(text.into_bytes()))).collect()
}

fn parse_secret(secret: &Secret) -> CertState {
    let file = |name: &str| {
        let data = secret.data.as_ref().and_then(|data| data.get(name));
        data.map_or_else(String::new, |bytes| String::from_utf8_lossy(&bytes.0).into_owned())
    };
    let cas = file("ca.crt");
    let mut cas = pem_blocks(&cas).map(|pem| format!("{pem}\n"));
    let annotations = secret.metadata.annotations.as_ref();
    let trusted = annotations.and_then(|annotations| annotations.get(TRUSTED_SINCE_ANNOTATION));
    let next = IssuedCert { certificate: file("next-ca.crt"), key: file("next-ca.key") };
    CertState {
        authority: IssuedCert { certificate: cas.next().unwrap_or_default(), key: file("ca.key") },
        former: cas.collect(),
        next: Some(next).filter(|next| !next.certificate.is_empty()),
        trusted: trusted.and_then(|since| since.parse().ok()),
        leaf: IssuedCert { certificate: file("tls.crt"), key: file("tls.key") },
    }
}
