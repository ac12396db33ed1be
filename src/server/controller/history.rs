//! Adds finished runs to the history, and deletes its old pages.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use tokio::time::sleep;

use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::queue::{Requeue, hash_of};
use super::run::RunCaches;
use crate::cluster::config::HistoryConfig;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::cluster::k8s::{Clock, history};
use crate::run::history::{DELETIONS, DENIALS, INTERVENTIONS, RUNS, date_of};

const PRUNE_INTERVAL: Duration = Duration::from_hours(6);
/// Minimum time between two passes over the runs.
const ARCHIVE_INTERVAL: Duration = Duration::from_secs(1);
const RETRY_DELAY: Duration = Duration::from_mins(1);

pub(crate) struct Archiver {
    pub(crate) client: Client,
    pub(crate) caches: Arc<RunCaches>,
    pub(crate) retention: HistoryConfig,
    pub(crate) now: Clock,
}

impl Archiver {
    pub(crate) fn leader_task(self) -> LeaderTask {
        task(Arc::new(self), |this| async move {
            tokio::join!(this.archive_loop(), this.prune_loop());
        })
    }

    fn ago(&self, age: Duration) -> Timestamp {
        (self.now)().checked_sub(age).unwrap_or(Timestamp::UNIX_EPOCH)
    }

    async fn archive_loop(&self) {
        let pace = Pace::new("history", ARCHIVE_INTERVAL);
        let mut passes = Passes::new(pace, [self.caches.runs.changes()]);
        let mut archived = BTreeSet::new();
        let finished = || {
            let mut runs = self.caches.snapshot().map(|all| all.runs).unwrap_or_default();
            runs.retain(|run| run.is_finished());
            runs
        };
        let uids = |runs: &[Arc<StoredRun>]| -> BTreeSet<String> {
            runs.iter().map(|run| run.uid().to_owned()).collect()
        };
        loop {
            let pass = async {
                let runs = finished();
                let oldest = self.ago(self.retention.runs);
                let new: Vec<&StoredRun> = runs
                    .iter()
                    .map(Arc::as_ref)
                    .filter(|run| !archived.contains(run.uid()) && run.created() > oldest)
                    .collect();
                if let Err(error) = history::archive(&self.client, &new).await {
                    return Requeue::After(retry_delay("failed to archive ExperimentRuns", &error));
                }
                archived = uids(&runs);
                Requeue::Never
            };
            passes.run(|| hash_of(uids(&finished())), pass).await;
        }
    }

    async fn prune_loop(&self) {
        loop {
            let first = [
                (DENIALS, self.retention.denials),
                (RUNS, self.retention.runs),
                (DELETIONS, self.retention.runs),
                (INTERVENTIONS, self.retention.runs),
            ];
            let first = first.map(|(prefix, age)| (prefix, date_of(self.ago(age))));
            let delay = match history::prune(&self.client, first).await {
                Ok(()) => PRUNE_INTERVAL,
                Err(error) => retry_delay("failed to prune HistoryPages", &error),
            };
            sleep(delay).await;
        }
    }
}

/// Logs an error. A missing CRD or permission is retried rarely.
fn retry_delay(operation: &str, error: &ApiError) -> Duration {
    tracing::warn!(%error, "{operation}");
    if error.is_permanent() { RETRY_DELAY * 15 } else { RETRY_DELAY }
}
