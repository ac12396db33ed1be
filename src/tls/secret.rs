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

use super::Unusable;
use super::bundle::{Bundles, Entry, blocks};
use super::ca::Issued;
use super::pair::Pair;
use super::rotation::{Kept, Situation, Terms, step};
use super::serving::Live;
use crate::k8s::Clock;

/// Interval at which the Secret and the webhook configurations are polled.
pub const EVERY: Duration = Duration::from_secs(10);
/// Poll interval while no certificate is loaded.
const SOON: Duration = Duration::from_secs(1);
/// Time for which a replica waits for the leader to create the Secret.
const PATIENCE: Duration = Duration::from_mins(2);

/// Annotation with the time since which the next CA has been trusted everywhere.
const TRUSTED: &str = "firebreak.dev/next-authority-trusted-since";

/// Client and object names for managing the self-signed certificate.
#[derive(Clone)]
pub struct Place {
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

impl Place {
    fn secrets(&self) -> Api<Secret> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// Returns the `caBundle` injector for the webhook configurations.
    fn bundles(&self) -> Bundles {
        let service = (self.namespace.as_str(), self.service.as_str());
        Bundles::new(self.client.clone(), self.webhooks.clone(), service)
    }

    /// Returns the DNS names of the Service.
    fn names(&self) -> Vec<String> {
        let short = format!("{}.{}", self.service, self.namespace);
        ["svc", "svc.cluster.local"]
            .map(|domain| format!("{short}.{domain}"))
            .to_vec()
    }
}

/// Serves the certificate in the Secret, and reloads it on change. Never returns.
pub async fn follow(place: Place, live: Arc<Live>, now: Clock, every: Duration) {
    let secrets = place.secrets();
    let mut before = None;
    let mut there = Instant::now();
    loop {
        let found = secrets.get_opt(&place.secret).await;
        let leaf = match found {
            Ok(Some(secret)) => Ok(Some(read(&secret).leaf)),
            Ok(None) => Ok(None),
            Err(error) => Err(error.to_string()),
        };
        if before.as_ref() != Some(&leaf) {
            present(&live, &leaf, &place.secret, &now);
        }
        if leaf != Ok(None) {
            there = Instant::now();
        } else if there.elapsed() > PATIENCE {
            there = Instant::now();
            make(&place, &now).await;
        }
        before = Some(leaf);
        sleep(if live.facts().is_some() {
            every
        } else {
            every.min(SOON)
        })
        .await;
    }
}

/// Runs one reconcile pass to create the missing Secret.
async fn make(place: &Place, now: &Clock) {
    let (terms, mut bundles) = (Terms::default(), place.bundles());
    if let Err(error) = round(place, &mut bundles, (&terms, now), &mut None).await {
        tracing::warn!(
            error,
            "failed to create certificate Secret after waiting for the leader to create it"
        );
    }
}

fn present(live: &Live, leaf: &Result<Option<Issued>, String>, secret: &str, now: &Clock) {
    let pair = match leaf {
        Ok(Some(leaf)) => Pair::read(leaf.certificate.as_bytes(), leaf.key.as_bytes(), now()),
        Ok(None) => Err(Unusable::Refused(format!("Secret {secret:?} not found"))),
        Err(error) => Err(Unusable::Refused(format!(
            "failed to get Secret {secret:?}: {error}"
        ))),
    };
    let until = pair.as_ref().ok().map(|pair| pair.facts.until.to_string());
    match live.present(pair) {
        Ok(()) => tracing::info!(until, "loaded serving certificate"),
        Err(error) => tracing::warn!(%error, "failed to load serving certificate from Secret"),
    }
}

/// Reconciles the Secret and the webhook configurations. Runs on the leader and never returns.
pub async fn keep(place: Place, terms: Terms, now: Clock, every: Duration) {
    let mut bundles = place.bundles();
    let mut remembered = None;
    loop {
        if let Err(error) = round(&place, &mut bundles, (&terms, &now), &mut remembered).await {
            tracing::warn!(error, "failed to reconcile certificate Secret and caBundle");
        }
        sleep(every).await;
    }
}

async fn round(
    place: &Place,
    bundles: &mut Bundles,
    (terms, now): (&Terms, &Clock),
    remembered: &mut Option<Kept>,
) -> Result<(), String> {
    let failed = |error: kube::Error| error.to_string();
    let entries = bundles.read().await.map_err(failed)?;
    let secret = place
        .secrets()
        .get_opt(&place.secret)
        .await
        .map_err(failed)?;
    let found = secret.as_ref().map(read);
    let found = found.filter(|kept| *kept != Kept::default());
    // Replicas still serve a certificate that was deleted or corrupted in the Secret, so restoring
    // it is better than issuing a new one.
    let good = found.clone().filter(Kept::is_readable);
    let known = good
        .or_else(|| remembered.clone())
        .or_else(|| found.clone());
    let trusts = |authority: &str| entries.iter().all(|entry: &Entry| entry.trusts(authority));
    let situation = Situation {
        names: &place.names(),
        trusts: &trusts,
        terms,
        now: now(),
    };
    let next = step(known.as_ref(), situation).map_err(|error| error.to_string())?;
    let (kept, why) = match (next, known) {
        (Some((kept, why)), _) => (kept, Some(why)),
        (None, Some(kept)) => {
            let spoilt = found.as_ref() != Some(&kept);
            (
                kept,
                spoilt.then_some("restored after it was deleted or corrupted"),
            )
        }
        (None, None) => return Ok(()),
    };
    if let Some(why) = why {
        write(place, secret, &kept).await?;
        tracing::info!(secret = place.secret, why, "wrote certificate Secret");
    }
    let wanted: Vec<&str> = kept.wanted().collect();
    bundles.write(&wanted, now()).await.map_err(failed)?;
    *remembered = Some(kept);
    Ok(())
}

/// Creates the Secret, or replaces `existing` with a `resourceVersion` precondition.
async fn write(place: &Place, before: Option<Secret>, kept: &Kept) -> Result<(), String> {
    let (secrets, create) = (place.secrets(), before.is_none());
    let mut secret = before.unwrap_or_else(|| Secret {
        metadata: ObjectMeta {
            name: Some(place.secret.clone()),
            ..ObjectMeta::default()
        },
        ..Secret::default()
    });
    secret.data = Some(data(kept));
    let annotations = secret.metadata.annotations.get_or_insert_default();
    match kept.trusted {
        Some(since) => drop(annotations.insert(TRUSTED.to_owned(), since.to_string())),
        None => drop(annotations.remove(TRUSTED)),
    }
    let written = if create {
        secrets.create(&PostParams::default(), &secret).await
    } else {
        secrets
            .replace(&place.secret, &PostParams::default(), &secret)
            .await
    };
    written.map(drop).map_err(|error| error.to_string())
}

fn data(kept: &Kept) -> BTreeMap<String, ByteString> {
    let mut authorities = vec![kept.authority.certificate.as_str()];
    authorities.extend(kept.former.iter().map(String::as_str));
    let authorities: Vec<&str> = authorities.into_iter().map(str::trim_end).collect();
    let next = kept.next.clone().unwrap_or_default();
    let files = [
        ("ca.crt", format!("{}\n", authorities.join("\n"))),
        ("ca.key", kept.authority.key.clone()),
        ("next-ca.crt", next.certificate),
        ("next-ca.key", next.key),
        ("tls.crt", kept.leaf.certificate.clone()),
        ("tls.key", kept.leaf.key.clone()),
    ];
    let files = files
        .into_iter()
        .filter(|(_, text)| !text.trim().is_empty());
    files
        .map(|(name, text)| (name.to_owned(), ByteString(text.into_bytes())))
        .collect()
}

fn read(secret: &Secret) -> Kept {
    let file = |name: &str| {
        let data = secret.data.as_ref().and_then(|data| data.get(name));
        data.map_or_else(String::new, |bytes| {
            String::from_utf8_lossy(&bytes.0).into_owned()
        })
    };
    let authorities = file("ca.crt");
    let mut authorities = blocks(&authorities).map(|pem| format!("{pem}\n"));
    let annotations = secret.metadata.annotations.as_ref();
    let trusted = annotations.and_then(|annotations| annotations.get(TRUSTED));
    let next = Issued {
        certificate: file("next-ca.crt"),
        key: file("next-ca.key"),
    };
    Kept {
        authority: Issued {
            certificate: authorities.next().unwrap_or_default(),
            key: file("ca.key"),
        },
        former: authorities.collect(),
        next: Some(next).filter(|next| !next.certificate.is_empty()),
        trusted: trusted.and_then(|since| since.parse().ok()),
        leaf: Issued {
            certificate: file("tls.crt"),
            key: file("tls.key"),
        },
    }
}
