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

use super::facts::Facts;

/// Reads and patches the webhook configurations that call firebreak.
pub struct Bundles {
    validating: Api<ValidatingWebhookConfiguration>,
    mutating: Api<MutatingWebhookConfiguration>,
    names: Vec<String>,
    service: String,
    namespace: String,
    written: BTreeMap<(Kind, String), Written>,
}

/// Kind of a webhook configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Validating,
    Mutating,
}

/// One webhook that calls firebreak's Service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    kind: Kind,
    configuration: String,
    index: usize,
    name: String,
    bundle: Option<Vec<u8>>,
}

/// Number of recent writes to a configuration, and the earliest time for the next.
#[derive(Debug, Clone, Copy)]
struct Written {
    times: u32,
    again: Timestamp,
}

/// Initial and maximum delay between two writes to one configuration.
const PAUSE: Duration = Duration::from_secs(10);
const LONGEST_PAUSE: Duration = Duration::from_mins(10);
/// Number of repeated writes after which a warning is logged.
const PATIENCE: u32 = 3;

impl Bundles {
    /// Creates an injector for the webhooks in the named configurations that call the given
    /// Service.
    #[must_use]
    pub fn new(client: Client, names: Vec<String>, (namespace, service): (&str, &str)) -> Self {
        Self {
            validating: Api::all(client.clone()),
            mutating: Api::all(client),
            names,
            service: service.to_owned(),
            namespace: namespace.to_owned(),
            written: BTreeMap::new(),
        }
    }

    /// Returns all webhooks that call the Service. A missing configuration has none.
    ///
    /// # Errors
    ///
    /// Fails if an API request fails.
    pub async fn read(&self) -> kube::Result<Vec<Entry>> {
        let mut entries = Vec::new();
        for name in &self.names {
            let found = self.validating.get_opt(name).await?;
            let webhooks = found.and_then(|found| found.webhooks).unwrap_or_default();
            let calls = webhooks.into_iter().map(|it| (it.name, it.client_config));
            entries.extend(self.entries((Kind::Validating, name), calls));
            let found = self.mutating(name).await?;
            let webhooks = found.and_then(|found| found.webhooks).unwrap_or_default();
            let calls = webhooks.into_iter().map(|it| (it.name, it.client_config));
            entries.extend(self.entries((Kind::Mutating, name), calls));
        }
        Ok(entries)
    }

    /// Gets a MutatingWebhookConfiguration. A 403 is treated as absent, so that validation still
    /// works without that permission.
    async fn mutating(&self, name: &str) -> kube::Result<Option<MutatingWebhookConfiguration>> {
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
        (kind, configuration): (Kind, &str),
        calls: impl Iterator<Item = (String, WebhookClientConfig)>,
    ) -> Vec<Entry> {
        let leads_here = |call: &WebhookClientConfig| {
            let service = call.service.as_ref();
            service.is_some_and(|it| it.name == self.service && it.namespace == self.namespace)
        };
        let ours = calls.enumerate().filter(|(_, (_, call))| leads_here(call));
        ours.map(|(index, (name, call))| Entry {
            kind,
            configuration: configuration.to_owned(),
            index,
            name,
            bundle: call.ca_bundle.map(|bundle| bundle.0),
        })
        .collect()
    }

    /// Adds the CA certificates in `cas` to every webhook that lacks one of them.
    ///
    /// # Errors
    ///
    /// Fails if an API request fails.
    pub async fn write(&mut self, wanted: &[&str], now: Timestamp) -> kube::Result<()> {
        let entries = self.read().await?;
        let kinds = [Kind::Validating, Kind::Mutating];
        let each = self.names.clone().into_iter();
        for it in each.flat_map(|name| kinds.map(|kind| (kind, name.clone()))) {
            let of_it = |entry: &&Entry| (entry.kind, &entry.configuration) == (it.0, &it.1);
            let lacking = entries.iter().filter(of_it);
            let lacking: Vec<&Entry> = lacking.filter(|entry| entry.lacks(wanted)).collect();
            if lacking.is_empty() || !self.may_write(&it, now) {
                continue;
            }
            let patch: Vec<Value> = lacking
                .iter()
                .flat_map(|entry| entry.patch(wanted, now))
                .collect();
            self.patch(&it, patch).await?;
        }
        Ok(())
    }

    async fn patch(&self, (kind, name): &(Kind, String), patch: Vec<Value>) -> kube::Result<()> {
        let patch = serde_json::from_value(Value::Array(patch)).map_err(kube::Error::SerdeError)?;
        let (patch, params) = (Patch::Json::<()>(patch), PatchParams::default());
        let patched = match kind {
            Kind::Validating => self.validating.patch(name, &params, &patch).await.map(drop),
            Kind::Mutating => self.mutating.patch(name, &params, &patch).await.map(drop),
        };
        match patched {
            Ok(()) => {
                tracing::info!(
                    configuration = name,
                    "updated caBundle of webhook configuration"
                );
                Ok(())
            }
            // A `test` operation failed because of a concurrent write. The next pass reads the
            // object again.
            Err(kube::Error::Api(status)) if [409, 422].contains(&status.code) => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Whether the backoff allows a write now. If so, records the write.
    fn may_write(&mut self, it: &(Kind, String), now: Timestamp) -> bool {
        let Some(written) = Written::anew(self.written.get(it).copied(), now) else {
            return false;
        };
        if written.times > PATIENCE {
            tracing::warn!(
                configuration = it.1,
                times = written.times,
                "caBundle of webhook configuration keeps being overwritten without firebreak's CA"
            );
        }
        self.written.insert(it.clone(), written);
        true
    }
}

impl Written {
    /// Returns the state after one more write, or `None` if it is too early. The backoff avoids
    /// fighting a controller that reverts the write.
    fn anew(before: Option<Self>, now: Timestamp) -> Option<Self> {
        // A time further ahead came from a wrong clock, and would block writes until then.
        let before = before.filter(|before| before.again <= now + LONGEST_PAUSE);
        if before.is_some_and(|before| now < before.again) {
            return None;
        }
        let lately = before.filter(|before| before.again >= now - LONGEST_PAUSE);
        let times = lately.map_or(0, |it| it.times);
        let pause = PAUSE.saturating_mul(1 << times.min(10)).min(LONGEST_PAUSE);
        Some(Self {
            times: times.saturating_add(1),
            again: now + pause,
        })
    }
}

impl Entry {
    /// Whether this webhook's `caBundle` contains all certificates in `ca`.
    #[must_use]
    pub fn trusts(&self, authority: &str) -> bool {
        let trusted = ders(self.bundle.as_deref().unwrap_or_default());
        let wanted = ders(authority.as_bytes());
        wanted.iter().all(|wanted| trusted.contains(wanted))
    }

    fn lacks(&self, wanted: &[&str]) -> bool {
        wanted.iter().any(|authority| !self.trusts(authority))
    }

    /// Builds a JSON Patch that replaces firebreak's CAs with `cas` and retains other unexpired
    /// certificates.
    fn patch(&self, wanted: &[&str], now: Timestamp) -> Vec<Value> {
        let bundle = self.bundle.as_deref().unwrap_or_default();
        let mut pem: String = wanted.iter().map(|pem| with_newline(pem)).collect();
        for block in blocks(&String::from_utf8_lossy(bundle)) {
            let facts = ders(block.as_bytes()).first().map(|der| Facts::read(der));
            let ours = |facts: &Facts| {
                facts
                    .names
                    .iter()
                    .any(|name| name.starts_with("firebreak "))
            };
            let stays = |facts: &Facts| facts.until > now && !ours(facts);
            if facts.is_some_and(|facts| facts.is_ok_and(|facts| stays(&facts))) {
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
fn ders(pem: &[u8]) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(pem).flatten().collect()
}

/// Splits text into its PEM certificate blocks, verbatim.
pub(super) fn blocks(text: &str) -> impl Iterator<Item = &str> {
    const END: &str = "-----END CERTIFICATE-----";
    let parts = text.split_inclusive(END);
    parts.filter_map(|part| {
        part.find("-----BEGIN CERTIFICATE-----")
            .and_then(|at| part.get(at..))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_waits_for_its_pause_and_not_for_a_clock_that_was_ahead() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let first = Written::anew(None, now);
        let soon = now + Duration::from_secs(1);
        assert!(Written::anew(first, soon).is_none());
        assert_eq!(Written::anew(first, now + PAUSE).unwrap().times, 2);
        let ahead = Written::anew(None, now + Duration::from_hours(24));
        assert_eq!(Written::anew(ahead, soon).unwrap().times, 1);
    }
}
