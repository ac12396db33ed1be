//! Assesses the cached cluster for risks, exports the findings and derives their notifications.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kube::api::ListParams;
use kube::{Api, Client};
use tokio::time::{Instant, sleep};

use super::Notifier;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::{HistoryPage, ReportedRun};
use crate::api::notification::{Notification, NotificationEvent};
use crate::base::advice::Destination;
use crate::cluster::k8s::dynamic::{ApiError, with_timeout};
use crate::cluster::telemetry::metrics::Family;
use crate::cluster::telemetry::metrics::metrics;
use crate::model::inventory::Inventory;
use crate::risk::{Finding, Level, Limits, Reason, Severity, assess_each, linked_copies};

/// Interval between assessments, which only read caches.
const ASSESS_INTERVAL: Duration = Duration::from_secs(15);
/// A large cluster is assessed less often: after this multiple of the time that it took.
const PAUSE_FACTOR: u32 = 25;
const MAX_INTERVAL: Duration = Duration::from_mins(1);
const HISTORY_RETRY: Duration = Duration::from_mins(15);
/// Number of HistoryPages in one response. Each may have 1 MB.
const LIST_LIMIT: u32 = 10;
/// Time for which members may be down, as in a rollout or a run, before notifications follow.
const SETTLE_TIME: Duration = Duration::from_mins(10);

/// The notifications of each database, and the last time at which it had all of its members.
#[derive(Default)]
pub(super) struct RiskMonitor(Mutex<BTreeMap<String, (Instant, Vec<Notification>)>>);

/// The last conclusive run with each target and fault.
#[derive(Default)]
struct LastRuns(BTreeMap<String, ReportedRun>);

impl LastRuns {
    fn extend(&mut self, runs: impl IntoIterator<Item = ReportedRun>) {
        for run in runs.into_iter().filter(|run| run.conclusive) {
            let key = format!("{:?}", (&run.namespace, &run.target, &run.fault, run.primary));
            if self.0.get(&key).is_none_or(|last| last.time <= run.time) {
                self.0.insert(key, run);
            }
        }
    }

    /// Adds the archived runs. Once is enough, because later ones pass through the cache.
    async fn load(&mut self, client: &Client) -> Result<(), ApiError> {
        let api = Api::<HistoryPage>::all(client.clone());
        let mut params = ListParams::default().limit(LIST_LIMIT);
        loop {
            let list = with_timeout(api.list(&params)).await?;
            self.extend(list.items.iter().flat_map(|page| page.spec.reported_runs("")));
            params.continue_token = list.metadata.continue_.filter(|token| !token.is_empty());
            if params.continue_token.is_none() {
                return Ok(());
            }
        }
    }
}

impl RiskMonitor {
    pub(super) async fn run(&self, notifier: &Notifier) {
        let mut last_runs = LastRuns::default();
        let mut load_at = Some(Instant::now());
        loop {
            if load_at.is_some_and(|time| time <= Instant::now()) {
                load_at = last_runs.load(&notifier.client).await.err().as_ref().map(retry_time);
            }
            let cached = notifier.caches.snapshot().map(|snapshot| snapshot.runs);
            let has_history = load_at.is_none() && cached.is_some();
            last_runs.extend(
                cached
                    .into_iter()
                    .flatten()
                    .filter(|run| !run.spec.dry_run)
                    .map(|run| run.summary()),
            );
            let mut runs: Vec<ReportedRun> = last_runs.0.values().cloned().collect();
            runs.sort_by_key(|run| Reverse(run.time));
            let started = Instant::now();
            self.update(notifier, has_history.then_some(runs)).await;
            sleep(
                started.elapsed().saturating_mul(PAUSE_FACTOR).clamp(ASSESS_INTERVAL, MAX_INTERVAL),
            )
            .await;
        }
    }

    async fn update(&self, notifier: &Notifier, runs: Option<Vec<ReportedRun>>) {
        let now = (notifier.now)();
        let inventory = notifier.views.view(now).inventory;
        if inventory.unavailable().is_some() {
            return metrics().replace_with_ones(Family::DatabaseRisk, &[]);
        }
        let shared = Arc::clone(&inventory);
        // A large cluster takes long enough to delay admission requests on this thread.
        let assessed = tokio::task::spawn_blocking(move || {
            let copies = linked_copies(&[&shared], false).pop().unwrap_or_default();
            let runs = runs
                .as_ref()
                .map(|runs| runs.iter().collect())
                .ok_or("the runs could not be listed");
            let mut findings = Vec::new();
            assess_each(&shared, runs, &copies, Limits::at(now), &mut |finding| {
                findings.push(finding.without_manifests());
            });
            let series: Vec<_> = findings.iter().map(|finding| labels(finding, &shared)).collect();
            (findings, series)
        });
        match assessed.await {
            Ok((findings, series)) => {
                metrics().replace_with_ones(Family::DatabaseRisk, &series);
                self.remember(&findings, &inventory, now);
            }
            Err(error) => tracing::error!(%error, "failed to assess risks"),
        }
    }

    fn remember(&self, findings: &[Finding], inventory: &Inventory, now: Timestamp) {
        let degraded: BTreeSet<_> = findings
            .iter()
            .filter(|finding| finding.reason == Reason::MembersDown)
            .map(|finding| finding.group)
            .collect();
        let mut current = BTreeMap::<_, Vec<Notification>>::new();
        for finding in
            findings.iter().filter(|finding| finding.level() <= Level::Open(Severity::Medium))
        {
            let group = inventory.group(finding.group);
            let reason = finding.reason;
            let message = format!(
                "{} ({}): {}\nFix: {}",
                reason.name(),
                finding.severity.name(),
                finding.evidence.join("; "),
                finding.fix.text(Destination::UNKNOWN)
            );
            let notification =
                Notification::new(NotificationEvent::RiskFound, group, reason.name(), now, message);
            current
                .entry(finding.group)
                .or_default()
                .push(notification.in_namespaces([&*group.namespace]));
        }
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let mut previous = std::mem::take(&mut *all);
        for (id, group) in inventory.groups().filter(|(_, group)| group.database.is_some()) {
            let name = group.to_string();
            let current = current.remove(&id).unwrap_or_default();
            let (complete_at, earlier) =
                previous.remove(&name).unwrap_or_else(|| (Instant::now(), Vec::new()));
            let entry = if !degraded.contains(&id) {
                (Instant::now(), current)
            } else if complete_at.elapsed() < SETTLE_TIME {
                (complete_at, earlier)
            } else {
                (complete_at, current)
            };
            all.insert(name, entry);
        }
    }

    /// Returns a notification for each finding that holds.
    pub(super) fn notifications(&self, now: Timestamp) -> Vec<Notification> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.values()
            .flat_map(|(_, notifications)| notifications)
            .map(|notification| Notification { time: Rfc3339Time(now), ..notification.clone() })
            .collect()
    }
}

/// Logs an error. A missing CRD or permission is retried rarely.
fn retry_time(error: &ApiError) -> Instant {
    tracing::warn!(%error, "failed to list HistoryPages");
    let delay = if error.is_permanent() { HISTORY_RETRY } else { ASSESS_INTERVAL };
    Instant::now() + delay
}

fn labels(finding: &Finding, inventory: &Inventory) -> Vec<String> {
    let group = inventory.group(finding.group);
    vec![
        group.namespace.to_string(),
        group.to_string(),
        finding.reason.name().to_owned(),
        finding.severity.name().to_owned(),
        finding.accepted.is_some().to_string(),
    ]
}
