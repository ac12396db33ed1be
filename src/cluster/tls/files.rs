//! Reloads externally managed certificate files when they change.
//!
//! The files are polled and compared by content. A mounted Secret is updated by a symlink swap,
//! which a watch on the file itself would miss, and reading a few kilobytes every few seconds is
//! cheap.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::MissedTickBehavior;

use super::CertError;
use super::cert_pair::CertPair;
use super::client_ca::ClientCa;
use super::serving::ServingCert;
use crate::cluster::k8s::Clock;

/// Interval at which the files are polled.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_secs(3);

/// Serves the certificate and key in these files, and reloads them on change. Never returns.
pub async fn reload_serving_cert(
    serving_cert: Arc<ServingCert>,
    [certificate, key]: [PathBuf; 2],
    now: Clock,
    interval: Duration,
) {
    let paths = [certificate, key];
    poll_files(&paths, interval, |contents| {
        let pair =
            contents.and_then(|[certificate, key]| CertPair::from_pem(certificate, key, now()));
        let info = pair.as_ref().ok().map(|pair| pair.facts.clone());
        match (serving_cert.set_certificate(pair), info) {
            (Ok(()), Some(info)) => {
                tracing::info!(until = %info.until, "loaded serving certificate");
            }
            (Ok(()), None) => {}
            (Err(error), _) => log_load_failure(&serving_cert, &paths[0], &error),
        }
    })
    .await;
}

/// Verifies clients against the CA bundle in this file, and reloads it on change. Never returns.
pub async fn reload_client_ca(serving_cert: Arc<ServingCert>, path: PathBuf, interval: Duration) {
    let paths = [path];
    poll_files(&paths, interval, |contents| {
        let client_ca = contents.and_then(|[pem]| ClientCa::from_pem(pem));
        match serving_cert.set_client_ca(client_ca) {
            Ok(()) => tracing::info!(file = %paths[0].display(), "loaded client CA bundle"),
            Err(error) => log_load_failure(&serving_cert, &paths[0], &error),
        }
    })
    .await;
}

fn log_load_failure(serving_cert: &ServingCert, path: &Path, error: &CertError) {
    let fallback = if serving_cert.info().is_some() {
        "the previously loaded version stays in use"
    } else {
        "no previous version is in use"
    };
    tracing::warn!(
        file = %path.display(),
        %error,
        kept = fallback,
        "failed to load certificate file"
    );
}

/// Calls `apply` with the contents of the files whenever they change.
async fn poll_files<const N: usize>(
    paths: &[PathBuf; N],
    interval: Duration,
    mut apply: impl FnMut(Result<[&[u8]; N], CertError>),
) {
    let mut ticks = tokio::time::interval(interval);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut previous = None;
    loop {
        ticks.tick().await;
        let current = read_files(paths);
        if previous.as_ref() == Some(&current) {
            continue;
        }
        apply(match &current {
            Ok(contents) => {
                Ok(std::array::from_fn(|index| contents.get(index).map_or(&[][..], Vec::as_slice)))
            }
            Err(error) => Err(CertError::Refused(error.clone())),
        });
        previous = Some(current);
    }
}

fn read_files(paths: &[PathBuf]) -> Result<Vec<Vec<u8>>, String> {
    let read = |path: &PathBuf| {
        std::fs::read(path).map_err(|error| format!("{}: {error}", path.display()))
    };
    paths.iter().map(read).collect()
}
