//! What becomes of runs, version by version: whoever looks now and then misses the phases that are short.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::{Duration, Instant};

use futures::StreamExt as _;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, WatchEvent, WatchParams};
use kube::core::GroupVersionKind;
use serde_json::Value;

use crate::harness::{Bed, Beside, lock};

/// How long a watch may take, in seconds, before it is begun anew.
const WATCH: u32 = 240;
/// How long after a failure it is tried again.
const AGAIN: Duration = Duration::from_millis(200);

/// A run, as far as it was followed.
#[derive(Clone, Default)]
pub(crate) struct Story {
    /// It, as it was last stored.
    pub(crate) run: Value,
    /// The phases in which it was stored, in order.
    pub(crate) phases: Vec<String>,
    /// Whether it is there no more.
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

/// Every run there is or was, by name.
#[derive(Default)]
pub(crate) struct Followed {
    stories: Mutex<BTreeMap<String, Story>>,
    changed: Condvar,
}

impl Followed {
    /// Follows the runs of the whole cluster until what is given back is dropped.
    pub(crate) fn start(bed: &Bed) -> (Arc<Self>, Beside) {
        let kind = GroupVersionKind::gvk("firebreak.dev", "v1alpha1", "ExperimentRun");
        let resource = ApiResource::from_gvk_with_plural(&kind, "experimentruns");
        let runs = Api::all_with(bed.admin_client(), &resource);
        let followed = Arc::new(Self::default());
        let own = Arc::clone(&followed);
        let work = bed.beside(async move {
            let mut version = String::new();
            loop {
                // One that ends goes on from where it was, and anew with what there is where that is not known any more.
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

    /// Those that are not among these are gone.
    fn keep(&self, there: &[DynamicObject]) {
        let names = || there.iter().filter_map(|it| it.metadata.name.as_ref());
        for (name, story) in lock(&self.stories).iter_mut() {
            story.gone |= names().all(|it| it != name);
        }
    }

    fn see(&self, run: &DynamicObject, gone: bool) {
        let name = run.metadata.name.clone().unwrap_or_default();
        let run = serde_json::to_value(run).expect("it was JSON");
        let mut stories = lock(&self.stories);
        let story = stories.entry(name).or_default();
        story.goes_on(run);
        story.gone = gone;
        drop(stories);
        self.changed.notify_all();
    }

    /// All of them, by name.
    pub(crate) fn all(&self) -> BTreeMap<String, Story> {
        lock(&self.stories).clone()
    }

    /// Waits until a run is as `look` wants it. What it was then.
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
                panic!("{name} {what}: not within {longest:?}; last seen: {seen:?}");
            };
            let waited = self.changed.wait_timeout(stories, left);
            stories = waited.unwrap_or_else(PoisonError::into_inner).0;
        }
    }
}
