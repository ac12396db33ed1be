//! Injects the CA into the `caBundle` of webhook configurations.
//!
//! Other controllers write these objects too. A patch therefore touches only the `caBundle` of
//! webhooks that call firebreak's Service, only if one of firebreak's CAs is missing, and only if
//! the bundle has not changed since it was read.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use k8s_openapi::ByteString;
use k8s_openapi::api::admissionregistration::v1::{
    MutatingWebhookConfiguration, ValidatingWebhookConfiguration, WebhookClientConfig,
};
use kube::api::{Patch, PatchParams};
use kube::{Api, Client};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use serde_json::{Value, json};

use super::cert_info::CertInfo;
use crate::base::backoff::exponential_delay;

/// Reads and patches the webhook configurations that call firebreak.
pub(crate) struct CaBundleInjector {
    validating: Api<ValidatingWebhookConfiguration>,
    mutating: Api<MutatingWebhookConfiguration>,
    names: Vec<String>,
    service: String,
    namespace: String,
    /// The UID of each configuration that was written, with its backoff.
    backoffs: BTreeMap<(ConfigurationKind, String), (Option<String>, WriteBackoff)>,
}

/// Kind of a webhook configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ConfigurationKind {
    Validating,
    Mutating,
}

/// One webhook that calls firebreak's Service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct WebhookBundle {
    kind: ConfigurationKind,
    configuration: String,
    configuration_uid: Option<String>,
    index: usize,
    name: String,
    bundle: Option<Vec<u8>>,
}

/// Number of recent writes to a configuration, and the earliest time for the next.
#[derive(Debug, Clone, Copy)]
struct WriteBackoff {
    writes: u32,
    next_write: Timestamp,
}

/// Initial and maximum delay between two writes to one configuration.
const INITIAL_BACKOFF: Duration = Duration::from_secs(10);
const MAX_BACKOFF: Duration = Duration::from_mins(10);
/// Number of repeated writes after which a warning is logged.
const MAX_WRITES_BEFORE_WARNING: u32 = 3;

impl CaBundleInjector {
    /// Creates an injector for the webhooks in the named configurations that call the given
    /// Service.
    #[must_use]
    pub(crate) fn for_service(
        client: Client,
        names: Vec<String>,
        namespace: &str,
        service: &str,
    ) -> Self {
        Self {
            validating: Api::all(client.clone()),
            mutating: Api::all(client),
            names,
            service: service.to_owned(),
            namespace: namespace.to_owned(),
            backoffs: BTreeMap::new(),
        }
    }

    /// Returns all webhooks that call the Service. A missing configuration has none.
    ///
    /// # Errors
    ///
    /// Fails if an API request fails.
    pub(crate) async fn read(&self) -> kube::Result<Vec<WebhookBundle>> {
        let mut entries = Vec::new();
        for name in &self.names {
            let configuration = self.validating.get_opt(name).await?.unwrap_or_default();
            let uid = configuration.metadata.uid.as_deref();
            let webhooks = configuration.webhooks.unwrap_or_default();
            let client_configs = webhooks.into_iter().map(|it| (it.name, it.client_config));
            entries.extend(self.entries(ConfigurationKind::Validating, name, uid, client_configs));
            let configuration = self.get_mutating(name).await?.unwrap_or_default();
            let uid = configuration.metadata.uid.as_deref();
            let webhooks = configuration.webhooks.unwrap_or_default();
            let client_configs = webhooks.into_iter().map(|it| (it.name, it.client_config));
            entries.extend(self.entries(ConfigurationKind::Mutating, name, uid, client_configs));
        }
        Ok(entries)
    }

    /// Gets a MutatingWebhookConfiguration. A 403 is treated as absent, so that validation still
    /// works without that permission.
    async fn get_mutating(&self, name: &str) -> kube::Result<Option<MutatingWebhookConfiguration>> {
        match self.mutating.get_opt(name).await {
            Err(kube::Error::Api(status)) if status.code == 403 => {
                tracing::warn!(
                    configuration = name,
                    "missing RBAC permission to get MutatingWebhookConfiguration"
                );
                Ok(None)
            }
            other => other,
        }
    }

    /// Returns the webhooks of one configuration that call the Service.
    fn entries(
        &self,
        kind: ConfigurationKind,
        configuration: &str,
        uid: Option<&str>,
        client_configs: impl Iterator<Item = (String, WebhookClientConfig)>,
    ) -> Vec<WebhookBundle> {
        let calls_service = |client_config: &WebhookClientConfig| {
            let service = client_config.service.as_ref();
            service.is_some_and(|it| it.name == self.service && it.namespace == self.namespace)
        };
        let ours = client_configs
            .enumerate()
            .filter(|(_, (_, client_config))| calls_service(client_config));
        ours.map(|(index, (name, client_config))| WebhookBundle {
            kind,
            configuration: configuration.to_owned(),
            configuration_uid: uid.map(str::to_owned),
            index,
            name,
            bundle: client_config.ca_bundle.map(|bundle| bundle.0),
        })
        .collect()
    }

    /// Adds the CA certificates in `cas` to every webhook that lacks one of them.
    ///
    /// # Errors
    ///
    /// Fails if an API request fails.
    pub(crate) async fn inject(&mut self, cas: &[&str], now: Timestamp) -> kube::Result<()> {
        let entries = self.read().await?;
        let kinds = [ConfigurationKind::Validating, ConfigurationKind::Mutating];
        let names = self.names.clone().into_iter();
        for key in names.flat_map(|name| kinds.map(|kind| (kind, name.clone()))) {
            let in_configuration =
                |entry: &&WebhookBundle| (entry.kind, &entry.configuration) == (key.0, &key.1);
            let lacking = entries.iter().filter(in_configuration);
            let lacking: Vec<&WebhookBundle> = lacking.filter(|entry| entry.lacks(cas)).collect();
            let Some(first) = lacking.first() else { continue };
            if !self.may_write(&key, first.configuration_uid.clone(), now) {
                continue;
            }
            let patch: Vec<Value> =
                lacking.iter().flat_map(|entry| entry.patch(cas, now)).collect();
            self.patch(&key, patch).await?;
        }
        Ok(())
    }

    async fn patch(
        &self,
        (kind, name): &(ConfigurationKind, String),
        patch: Vec<Value>,
    ) -> kube::Result<()> {
        let patch = serde_json::from_value(Value::Array(patch)).map_err(kube::Error::SerdeError)?;
        let patch = Patch::Json::<()>(patch);
        let params = PatchParams::default();
        let patched = match kind {
            ConfigurationKind::Validating => {
                self.validating.patch(name, &params, &patch).await.map(drop)
            }
            ConfigurationKind::Mutating => {
                self.mutating.patch(name, &params, &patch).await.map(drop)
            }
        };
        match patched {
            Ok(()) => {
                tracing::info!(configuration = name, "updated caBundle of webhook configuration");
                Ok(())
            }
            // A `test` operation failed because of a concurrent write. The next pass reads the
            // object again.
            Err(kube::Error::Api(status)) if [409, 422].contains(&status.code) => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Whether the backoff allows a write now. If so, records the write.
    ///
    /// A configuration that was deleted and created again was not overwritten. It starts without a
    /// delay, because its webhooks do not work until they have the CA.
    fn may_write(
        &mut self,
        key: &(ConfigurationKind, String),
        uid: Option<String>,
        now: Timestamp,
    ) -> bool {
        let of_this_object = self.backoffs.get(key).filter(|(written, _)| *written == uid);
        let previous = of_this_object.map(|(_, backoff)| *backoff);
        let Some(backoff) = WriteBackoff::advance(previous, now) else {
            return false;
        };
        if backoff.writes > MAX_WRITES_BEFORE_WARNING {
            tracing::warn!(
                configuration = key.1,
                times = backoff.writes,
                "caBundle of webhook configuration keeps being overwritten without firebreak's CA"
            );
        }
        self.backoffs.insert(key.clone(), (uid, backoff));
        true
    }
}

impl WriteBackoff {
    /// Returns the state after one more write, or `None` if it is too early. The backoff avoids
    /// fighting a controller that reverts the write.
    fn advance(previous: Option<Self>, now: Timestamp) -> Option<Self> {
        // A time further ahead came from a wrong clock, and would block writes until then.
        let previous = previous.filter(|previous| previous.next_write <= now + MAX_BACKOFF);
        if previous.is_some_and(|previous| now < previous.next_write) {
            return None;
        }
        let recent = previous.filter(|previous| previous.next_write >= now - MAX_BACKOFF);
        let writes = recent.map_or(0, |it| it.writes);
        let delay = exponential_delay(INITIAL_BACKOFF, MAX_BACKOFF, writes);
        Some(Self { writes: writes.saturating_add(1), next_write: now + delay })
    }
}

impl WebhookBundle {
    /// Whether this webhook's `caBundle` contains all certificates in `ca`.
    #[must_use]
    pub(crate) fn trusts(&self, ca: &str) -> bool {
        let trusted = parse_valid_certificates(self.bundle.as_deref().unwrap_or_default());
        let required = parse_valid_certificates(ca.as_bytes());
        required.iter().all(|required| trusted.contains(required))
    }

    fn lacks(&self, cas: &[&str]) -> bool {
        cas.iter().any(|ca| !self.trusts(ca))
    }

    /// Builds a JSON Patch that replaces firebreak's CAs with `cas` and retains other unexpired
    /// certificates.
    fn patch(&self, cas: &[&str], now: Timestamp) -> Vec<Value> {
        let bundle = self.bundle.as_deref().unwrap_or_default();
        let mut pem: String = cas.iter().map(|pem| with_newline(pem)).collect();
        for block in pem_blocks(&String::from_utf8_lossy(bundle)) {
            let info = parse_valid_certificates(block.as_bytes())
                .first()
                .map(|der| CertInfo::from_der(der));
            let is_own_ca =
                |info: &CertInfo| info.names.iter().any(|name| name.starts_with("firebreak "));
            let should_keep = |info: &CertInfo| info.until > now && !is_own_ca(info);
            if info.is_some_and(|info| info.is_ok_and(|info| should_keep(&info))) {
                pem.push_str(&with_newline(block));
            }
        }
        let webhook = format!("/webhooks/{}", self.index);
        let path = format!("{webhook}/clientConfig/caBundle");
        let mut patch =
            vec![json!({"op": "test", "path": format!("{webhook}/name"), "value": self.name})];
        if let Some(bundle) = &self.bundle {
            let bundle = ByteString(bundle.clone());
            patch.push(json!({"op": "test", "path": path, "value": bundle}));
        }
        patch.push(json!({"op": "add", "path": path, "value": ByteString(pem.into_bytes())}));
        patch
    }
}

fn with_newline(pem: &str) -> String {
    format!("{}\n", pem.trim_end())
}

/// Parses the certificates in PEM data, skipping invalid ones.
fn parse_valid_certificates(pem: &[u8]) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(pem).flatten().collect()
}

/// Splits text into its PEM certificate blocks, verbatim.
pub(super) fn pem_blocks(text: &str) -> impl Iterator<Item = &str> {
    const END: &str = "-----END CERTIFICATE-----";
    let parts = text.split_inclusive(END);
    parts.filter_map(|part| part.find("-----BEGIN CERTIFICATE-----").and_then(|at| part.get(at..)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_delays_writes_and_survives_clock_jumps() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let first = WriteBackoff::advance(None, now);
        let soon = now + Duration::from_secs(1);
        assert!(WriteBackoff::advance(first, soon).is_none());
        assert_eq!(WriteBackoff::advance(first, now + INITIAL_BACKOFF).unwrap().writes, 2);
        let ahead = WriteBackoff::advance(None, now + Duration::from_hours(24));
        assert_eq!(WriteBackoff::advance(ahead, soon).unwrap().writes, 1);
    }
}
