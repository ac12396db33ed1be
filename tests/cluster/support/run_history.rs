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

use crate::harness::{Bed, Beside, lock};

/// Timeout of one watch request, after which the watch is restarted.
const WATCH: u32 = 240;
/// Delay before the watch is restarted.
const AGAIN: Duration = Duration::from_millis(200);

/// The observed history of one run.
#[derive(Clone, Default)]
pub(crate) struct Story {
    /// The last stored version.
    pub(crate) run: Value,
    /// The phases that were stored, in order.
    pub(crate) phases: Vec<String>,
    /// Whether the run has been deleted.
    pub(crate) gone: bool,
}

impl Story {
    pub(crate) fn has_been(&self, phase: &str) -> bool {
        self.phases.iter().any(|it| it == phase)
    }

    fn goes_on(&mut self, run: Value) {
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
pub(crate) struct Followed {
    stories: Mutex<BTreeMap<String, Story>>,
    changed: Condvar,
}

impl Followed {
    /// Watches the runs in all namespaces until the returned task is dropped.
    pub(crate) fn start(bed: &Bed) -> (Arc<Self>, Beside) {
        let kind = GroupVersionKind::gvk("firebreak.dev", "v1alpha1", "ExperimentRun");
        let resource = ApiResource::from_gvk_with_plural(&kind, "experimentruns");
        let runs = Api::all_with(bed.admin_client(), &resource);
        let followed = Arc::new(Self::default());
        let own = Arc::clone(&followed);
        let work = bed.beside(async move {
            let mut version = String::new();
            loop {
                // Resume from the last resourceVersion, or relist if it has expired.
                if let Err(kube::Error::Api(_)) = own.follow(&runs, &mut version).await {
                    version.clear();
                }
                tokio::time::sleep(AGAIN).await;
            }
        });
        (followed, work)
    }

    async fn follow(&self, runs: &Api<DynamicObject>, version: &mut String) -> kube::Result<()> {
        if version.is_empty() {
            let list = runs.list(&ListParams::default()).await?;
            self.keep(&list.items);
            for run in &list.items {
                self.see(run, false);
            }
            *version = list.metadata.resource_version.unwrap_or_default();
        }
        let (params, from) = (WatchParams::default().timeout(WATCH), version.clone());
        let mut events = pin!(runs.watch(&params, &from).await?);
        while let Some(event) = events.next().await {
            let (run, gone) = match event? {
                WatchEvent::Added(run) | WatchEvent::Modified(run) => (run, false),
                WatchEvent::Deleted(run) => (run, true),
                WatchEvent::Bookmark(told) => {
                    *version = told.metadata.resource_version;
                    continue;
                }
                WatchEvent::Error(_) => {
                    version.clear();
                    break;
                }
            };
            self.see(&run, gone);
            *version = run.metadata.resource_version.unwrap_or_default();
        }
        Ok(())
    }

    /// Marks runs that are not in the list as deleted.
    fn keep(&self, there: &[DynamicObject]) {
        let names = || there.iter().filter_map(|it| it.metadata.name.as_ref());
        for (name, story) in lock(&self.stories).iter_mut() {
            story.gone |= names().all(|it| it != name);
        }
    }

    fn see(&self, run: &DynamicObject, gone: bool) {
        let name = run.metadata.name.clone().unwrap_or_default();
        let run = serde_json::to_value(run).expect("the run should serialize");
        let mut stories = lock(&self.stories);
        let story = stories.entry(name).or_default();
        story.goes_on(run);
        story.gone = gone;
        drop(stories);
        self.changed.notify_all();
    }

    /// Returns all histories, by run name.
    pub(crate) fn all(&self) -> BTreeMap<String, Story> {
        lock(&self.stories).clone()
    }

    /// Waits until a run's history satisfies `predicate`, and returns it.
    pub(crate) fn until(
        &self,
        (name, what): (&str, &str),
        longest: Duration,
        look: impl Fn(&Story) -> bool,
    ) -> Story {
        let begun = Instant::now();
        let mut stories = lock(&self.stories);
        loop {
            let story = stories.get(name);
            if let Some(found) = story.filter(|it| look(it)) {
                return found.clone();
            }
            let Some(left) = longest.checked_sub(begun.elapsed()) else {
                let seen = story.map(|it| (it.phases.clone(), it.run["status"].to_string()));
                drop(stories);
                panic!(
                    "timed out after {longest:?} waiting for: {name} {what}; last state: {seen:?}"
                );
            };
            let waited = self.changed.wait_timeout(stories, left);
            stories = waited.unwrap_or_else(PoisonError::into_inner).0;
        }
    }
}
