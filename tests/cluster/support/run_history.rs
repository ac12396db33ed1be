//! Records every stored version of each ExperimentRun with a watch, because polling misses short
//! phases.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::{Duration, Instant};

use futures::StreamExt as _;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, WatchEvent, WatchParams};
use kube::core::GroupVersionKind;
use serde_json::Value;

use crate::harness::{BackgroundTask, TestCluster, lock};

/// Timeout of one watch request, after which the watch is restarted.
const WATCH_TIMEOUT_SECONDS: u32 = 240;
/// Delay before the watch is restarted.
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// The observed history of one run.
#[derive(Clone, Default)]
pub(crate) struct RunHistory {
    /// The last stored version.
    pub(crate) run: Value,
    /// The phases that were stored, in order.
    pub(crate) phases: Vec<String>,
    /// Whether the run has been deleted.
    pub(crate) deleted: bool,
}

impl RunHistory {
    pub(crate) fn has_been(&self, phase: &str) -> bool {
        self.phases.iter().any(|it| it == phase)
    }

    fn update(&mut self, run: Value) {
        if self.run["metadata"]["uid"] != run["metadata"]["uid"] {
            *self = Self::default();
        }
        let phase = run["status"]["phase"].as_str().unwrap_or("Pending");
        if self.phases.last().is_none_or(|last| last != phase) {
            self.phases.push(phase.to_owned());
        }
        self.run = run;
    }
}

/// Histories of all current and deleted runs, by name.
#[derive(Default)]
pub(crate) struct RunWatcher {
    histories: Mutex<BTreeMap<String, RunHistory>>,
    changed: Condvar,
}

impl RunWatcher {
    /// Watches the runs in all namespaces until the returned task is dropped.
    pub(crate) fn start(cluster: &TestCluster) -> (Arc<Self>, BackgroundTask) {
        let kind = GroupVersionKind::gvk("firebreak.dev", "v1alpha1", "ExperimentRun");
        let resource = ApiResource::from_gvk_with_plural(&kind, "experimentruns");
        let runs = Api::all_with(cluster.admin_client(), &resource);
        let watcher = Arc::new(Self::default());
        let shared = Arc::clone(&watcher);
        let task = cluster.spawn(async move {
            let mut version = String::new();
            loop {
                // Resume from the last resourceVersion, or relist if it has expired.
                if let Err(kube::Error::Api(_)) = shared.watch(&runs, &mut version).await {
                    version.clear();
                }
                tokio::time::sleep(RETRY_DELAY).await;
            }
        });
        (watcher, task)
    }

    async fn watch(&self, runs: &Api<DynamicObject>, version: &mut String) -> kube::Result<()> {
        if version.is_empty() {
            let list = runs.list(&ListParams::default()).await?;
            self.mark_missing_deleted(&list.items);
            for run in &list.items {
                self.record(run, false);
            }
            *version = list.metadata.resource_version.unwrap_or_default();
        }
        let params = WatchParams::default().timeout(WATCH_TIMEOUT_SECONDS);
        let from = version.clone();
        let mut events = pin!(runs.watch(&params, &from).await?);
        while let Some(event) = events.next().await {
            let (run, deleted) = match event? {
                WatchEvent::Added(run) | WatchEvent::Modified(run) => (run, false),
                WatchEvent::Deleted(run) => (run, true),
                WatchEvent::Bookmark(bookmark) => {
                    *version = bookmark.metadata.resource_version;
                    continue;
                }
                WatchEvent::Error(_) => {
                    version.clear();
                    break;
                }
            };
            self.record(&run, deleted);
            *version = run.metadata.resource_version.unwrap_or_default();
        }
        Ok(())
    }

    /// Marks runs that are not in the list as deleted.
    fn mark_missing_deleted(&self, listed: &[DynamicObject]) {
        let names = || listed.iter().filter_map(|it| it.metadata.name.as_ref());
        for (name, history) in lock(&self.histories).iter_mut() {
            history.deleted |= names().all(|it| it != name);
        }
    }

    fn record(&self, run: &DynamicObject, deleted: bool) {
        let name = run.metadata.name.clone().unwrap_or_default();
        let run = serde_json::to_value(run).expect("the run should serialize");
        let mut histories = lock(&self.histories);
        let history = histories.entry(name).or_default();
        history.update(run);
        history.deleted = deleted;
        drop(histories);
        self.changed.notify_all();
    }

    /// Returns all histories, by run name.
    pub(crate) fn all(&self) -> BTreeMap<String, RunHistory> {
        lock(&self.histories).clone()
    }

    /// Waits until a run's history satisfies `predicate`, and returns it.
    pub(crate) fn until(
        &self,
        name: &str,
        condition: &str,
        timeout: Duration,
        predicate: impl Fn(&RunHistory) -> bool,
    ) -> RunHistory {
        let started = Instant::now();
        let mut histories = lock(&self.histories);
        loop {
            let history = histories.get(name);
            if let Some(found) = history.filter(|it| predicate(it)) {
                return found.clone();
            }
            let Some(remaining) = timeout.checked_sub(started.elapsed()) else {
                let state = history.map(|it| (it.phases.clone(), it.run["status"].to_string()));
                drop(histories);
                panic!(
                    "timed out after {timeout:?} waiting for: {name} {condition}; last state: {state:?}"
                );
            };
            let waited = self.changed.wait_timeout(histories, remaining);
            histories = waited.unwrap_or_else(PoisonError::into_inner).0;
        }
    }
}
