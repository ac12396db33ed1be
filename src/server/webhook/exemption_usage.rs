//! Writes usage counts into the status of Exemptions. Each replica counts the requests that it
//! admits, and updates the status with a `resourceVersion` precondition.
//!
//! The count is informational and no verdict depends on it. It is written in the background, and
//! retried later if the API server is unavailable.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use kube::api::{Api, ApiResource, ListParams, NotUsed, Patch, PatchParams};
use kube::{Client, Error, ResourceExt as _};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

use crate::api::common::values::Rfc3339Time;
use crate::api::policy::exemption::{Exemption, ExemptionStatus};
use crate::base::request::Request;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::{Decision, Verdict};

/// Maximum number of admitted requests that are queued for counting.
const QUEUE_CAPACITY: usize = 1024;
/// Maximum number of attempts when a write conflicts.
const MAX_ATTEMPTS: u32 = 8;
/// Maximum delay before a retry after a conflict.
const MAX_RETRY_DELAY: Duration = Duration::from_millis(50);
/// Timeout for updating one Exemption.
const WRITE_TIMEOUT: Duration = Duration::from_secs(10);
/// Interval at which failed writes are retried.
const RETRY_INTERVAL: Duration = Duration::from_secs(5);

type StoredExemption = kube::api::Object<NotUsed, ExemptionStatus>;

/// Handle for counting uses of Exemptions.
#[derive(Debug, Clone)]
pub struct ExemptionUsage(mpsc::Sender<UsageEvent>);

/// Exemptions that waived a violation of one request, and the time of the request.
#[derive(Debug)]
struct UsageEvent {
    exemptions: BTreeSet<String>,
    at: Timestamp,
}

/// Uses of an Exemption that are not written yet.
#[derive(Debug, Clone, Copy)]
struct Tally {
    uses: u32,
    last: Timestamp,
}

impl ExemptionUsage {
    /// Returns the counter and the future that writes the counts.
    pub fn new(client: Client) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        (
            Self(sender),
            run_writer(receiver, Api::all_with(client, &ApiResource::erase::<Exemption>(&()))),
        )
    }

    /// Counts the Exemptions that waived violations of an admitted request. Ignores dry runs.
    pub fn count(&self, request: &Request, verdict: &Verdict, at: Timestamp) {
        if verdict.decision != Decision::Deny && !request.dry_run {
            self.add(verdict.exemptions(), at);
        }
    }

    /// Counts one use of each of these Exemptions.
    pub(crate) fn add(&self, exemptions: BTreeSet<String>, at: Timestamp) {
        if exemptions.is_empty() {
            return;
        }
        for exemption in &exemptions {
            metrics().count(Family::Exempted, &[exemption]);
        }
        if self.0.try_send(UsageEvent { exemptions, at }).is_err() {
            tracing::warn!("failed to count Exemption use: queue is full");
        }
    }
}

/// Writes queued uses until all senders are dropped.
async fn run_writer(mut receiver: mpsc::Receiver<UsageEvent>, exemptions: Api<StoredExemption>) {
    let mut pending = BTreeMap::new();
    loop {
        let next = timeout(RETRY_INTERVAL, receiver.recv()).await;
        let ended = matches!(next, Ok(None));
        let first = next.ok().flatten();
        let more = std::iter::from_fn(|| receiver.try_recv().ok());
        for next in first.into_iter().chain(more) {
            add(&mut pending, next);
        }
        pending = flush(&exemptions, pending).await;
        if ended {
            return;
        }
    }
}

fn add(pending: &mut BTreeMap<String, Tally>, UsageEvent { exemptions, at }: UsageEvent) {
    for name in exemptions {
        let tally = pending.entry(name).or_insert(Tally { uses: 0, last: at });
        tally.uses = tally.uses.saturating_add(1);
        tally.last = tally.last.max(at);
    }
}

/// Writes the pending counts, and returns those that failed.
async fn flush(
    exemptions: &Api<StoredExemption>,
    pending: BTreeMap<String, Tally>,
) -> BTreeMap<String, Tally> {
    let mut failed = BTreeMap::new();
    for (name, tally) in pending {
        let result = timeout(WRITE_TIMEOUT, write(exemptions, &name, tally)).await;
        let result = result.unwrap_or_else(|_| Err("timed out".to_owned()));
        if let Err(why) = result {
            tracing::warn!(
                exemption = name,
                why,
                "failed to update usage count of Exemption, will retry"
            );
            failed.insert(name, tally);
        }
    }
    failed
}

async fn write(exemptions: &Api<StoredExemption>, name: &str, tally: Tally) -> Result<(), String> {
    let by_name = ListParams::default().fields(&format!("metadata.name={name}"));
    for _ in 0..MAX_ATTEMPTS {
        let found = exemptions.list(&by_name).await;
        let found = found.map_err(|error| error.to_string())?;
        let Some(exemption) = found.items.into_iter().next() else {
            return Ok(());
        };
        let patch = Patch::Merge(status_patch(&exemption, tally));
        let params = PatchParams::default();
        match exemptions.patch_status(name, &params, &patch).await {
            Ok(_) => return Ok(()),
            Err(Error::Api(status)) if status.code == 404 => return Ok(()),
            Err(Error::Api(status)) if status.code == 409 => {
                sleep(MAX_RETRY_DELAY.mul_f64(fastrand::f64())).await;
            }
            Err(error) => return Err(error.to_string()),
        }
    }
    Err(format!("update conflicted {MAX_ATTEMPTS} times in a row"))
}

/// Returns the status patch that adds `tally`, with a `resourceVersion` precondition.
fn status_patch(exemption: &StoredExemption, tally: Tally) -> serde_json::Value {
    let before = exemption.status.clone().unwrap_or_default();
    let uses = before.uses.unwrap_or_default().saturating_add(tally.uses);
    let last = before.last_used.map_or(tally.last, |it| it.0.max(tally.last));
    json!({
        "metadata": {"resourceVersion": exemption.resource_version()},
        "status": {"uses": uses, "lastUsed": Rfc3339Time(last)},
    })
}
