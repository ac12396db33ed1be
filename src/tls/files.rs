//! Reloads externally managed certificate files when they change.
//!
//! The files are polled and compared by content. A mounted Secret is updated by a symlink swap,
//! which a watch on the file itself would miss, and reading a few kilobytes every few seconds is
//! cheap.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::MissedTickBehavior;

use super::Unusable;
use super::callers::Callers;
use super::pair::Pair;
use super::serving::Live;
use crate::k8s::Clock;

/// Interval at which the files are polled.
pub const EVERY: Duration = Duration::from_secs(3);

/// Serves the certificate and key in these files, and reloads them on change. Never returns.
pub async fn follow_pair(
    live: Arc<Live>,
    [certificate, key]: [PathBuf; 2],
    now: Clock,
    every: Duration,
) {
    let paths = [certificate, key];
    follow(&paths, every, |contents| {
        let pair = contents.and_then(|[certificate, key]| Pair::read(certificate, key, now()));
        let facts = pair.as_ref().ok().map(|pair| pair.facts.clone());
        match (live.present(pair), facts) {
            (Ok(()), Some(facts)) => {
                tracing::info!(until = %facts.until, "loaded serving certificate");
            }
            (Ok(()), None) => {}
            (Err(error), _) => keep_on(&live, &paths[0], &error),
        }
    })
    .await;
}

/// Verifies clients against the CA bundle in this file, and reloads it on change. Never returns.
pub async fn follow_callers(live: Arc<Live>, path: PathBuf, every: Duration) {
    let paths = [path];
    follow(&paths, every, |contents| {
        let callers = contents.and_then(|[authorities]| Callers::read(authorities));
        match live.ask(callers) {
            Ok(()) => tracing::info!(file = %paths[0].display(), "loaded client CA bundle"),
            Err(error) => keep_on(&live, &paths[0], &error),
        }
    })
    .await;
}

fn keep_on(live: &Live, path: &Path, error: &Unusable) {
    let fallback = if live.facts().is_some() {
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
async fn follow<const N: usize>(
    paths: &[PathBuf; N],
    every: Duration,
    mut apply: impl FnMut(Result<[&[u8]; N], Unusable>),
) {
    let mut ticks = tokio::time::interval(every);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut before = None;
    loop {
        ticks.tick().await;
        let now = read(paths);
        if before.as_ref() == Some(&now) {
            continue;
        }
        apply(match &now {
            Ok(contents) => Ok(std::array::from_fn(|at| {
                contents.get(at).map_or(&[][..], Vec::as_slice)
            })),
            Err(problem) => Err(Unusable::Refused(problem.clone())),
        });
        before = Some(now);
    }
}

fn read(paths: &[PathBuf]) -> Result<Vec<Vec<u8>>, String> {
    let read = |path: &PathBuf| {
        std::fs::read(path).map_err(|error| format!("{}: {error}", path.display()))
    };
    paths.iter().map(read).collect()
}
