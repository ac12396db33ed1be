//! A watched copy of the objects of one of firebreak's own kinds.
//!
//! These are not part of the cluster view: runs and ledgers change too often to rebuild the
//! inventory for them, and a stale copy must not deny chaos.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kube::Client;
use serde::Deserialize;
use serde_json::Value;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::requests::{self, WatchError, WatchStart};
use super::served::ServedKind;
use super::timing::{MAX_SILENCE, watch_timeout};
use super::{DEFAULT_STALENESS, backoff};
use crate::api::policy::{GROUP, VERSION};
use crate::base::backoff::exponential_delay;
use crate::base::object::Object;
use crate::cluster::k8s::changes::Changes;
use crate::cluster::k8s::dynamic::REQUEST_TIMEOUT;
use crate::cluster::k8s::request_timeout;
use crate::cluster::k8s::stored_runs::resource_version;

/// Delay before a list when the watch has failed. Without a watch, this is the polling interval.
const RELIST_DELAY: Duration = Duration::from_secs(2);
/// Bounds of the delay after a failed list.
const FIRST_RETRY: Duration = Duration::from_millis(500);
const MAX_RETRY: Duration = Duration::from_secs(15);
/// Time for which lists may fail before the copy counts as unavailable.
const MAX_OUTAGE: Duration = Duration::from_secs(30);

/// The objects of a kind, sorted by namespace and name.
pub(crate) type Objects = Vec<Arc<Object>>;

/// A copy of all objects of a kind.
pub(crate) struct Mirror {
    client: Client,
    served: ServedKind,
    /// Label selector, or empty for all objects.
    selector: String,
    state: Mutex<State>,
    changed: watch::Sender<()>,
    /// Held by the task that runs the watch.
    running: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct State {
    /// `None` before the first list.
    objects: Option<BTreeMap<[String; 2], Arc<Object>>>,
    /// Number of changes so far.
    revision: u64,
    /// Start of the current series of failed lists, and the last error.
    failure: Option<(Instant, String)>,
    listed_at: Option<Instant>,
    lacks_crd: bool,
}

#[derive(Deserialize)]
struct List {
    #[serde(default)]
    metadata: Value,
    items: Option<Vec<Item>>,
}

/// An object. A suite makes thousands of experiments, which are half the size without `managedFields`.
#[derive(Deserialize)]
#[serde(from = "Value")]
struct Item(Value);

impl From<Value> for Item {
    fn from(mut value: Value) -> Self {
        if value["kind"] == crate::run::sanctioned::KIND
            && let Some(Value::Object(metadata)) = value.get_mut("metadata")
        {
            metadata.remove("managedFields");
        }
        Self(value)
    }
}

#[derive(Deserialize)]
struct Event {
    #[serde(rename = "type")]
    kind: String,
    object: Item,
}

impl Mirror {
    /// Creates an empty copy. `path` is that of the collection below the group and version.
    pub(crate) fn new(client: Client, kind: &str, path: &str) -> Self {
        Self {
            client,
            served: ServedKind::named(GROUP, VERSION, kind, path),
            selector: String::new(),
            state: Mutex::default(),
            changed: watch::Sender::new(()),
            running: tokio::sync::Mutex::default(),
        }
    }

    pub(crate) fn with_selector(self, selector: String) -> Self {
        Self { selector, ..self }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn changes(&self) -> Changes {
        Changes::of(&self.changed)
    }

    /// Returns the objects, or the error if they have been unavailable for long. Returns `None`
    /// while the first list is awaited.
    pub(crate) fn objects(&self) -> Option<Result<Objects, String>> {
        let failure = self.state().failure.clone();
        match failure {
            Some((since, error)) if since.elapsed() >= MAX_OUTAGE => Some(Err(error)),
            _ => self.last_known().map(Ok),
        }
    }

    pub(crate) fn is_listed(&self) -> bool {
        self.state().objects.is_some()
    }

    /// Whether the last list found that the kind is not served.
    pub(crate) fn lacks_crd(&self) -> bool {
        self.state().lacks_crd
    }

    /// Returns the error of the last list, if it failed.
    pub(crate) fn error(&self) -> Option<String> {
        Some(self.state().failure.as_ref()?.1.clone())
    }

    /// Returns the objects however old they are, or `None` while the first list is awaited.
    pub(crate) fn last_known(&self) -> Option<Objects> {
        Some(self.state().objects.as_ref()?.values().cloned().collect())
    }

    /// Stores the response to a write, unless the watch has moved on from the `replaced` version.
    pub(crate) fn written(&self, object: Object, replaced: Option<&str>) {
        let key = key(&object);
        self.update(|objects| {
            if objects.get(&key).map(|it| resource_version(it)) == replaced {
                objects.insert(key, Arc::new(object));
            }
        });
    }

    /// Lists the objects, for a decision that must not depend on a watch that may be silent.
    pub(crate) async fn refresh(&self) -> Result<Objects, String> {
        let revision = self.state().revision;
        let (objects, _) = self.list(request_timeout::or(REQUEST_TIMEOUT)).await?;
        // A watch that delivered something in the meantime works, and may be ahead of the list.
        if self.state().revision == revision {
            self.replace(&objects);
        }
        Ok(objects)
    }

    /// Like [`Self::refresh`], unless a list has started within `max_age`.
    pub(crate) async fn refresh_if_older(&self, max_age: Duration) {
        let listed_at = self.state().listed_at;
        if listed_at.is_none_or(|at| at.elapsed() >= max_age) {
            // `objects` reports a failure that lasts.
            drop(self.refresh().await);
        }
    }

    /// Keeps the copy current until cancelled. Of several callers, one does the work at a time.
    pub(crate) async fn run(&self) {
        let _running = self.running.lock().await;
        let mut failures = 0;
        loop {
            let Ok((objects, version)) = self.list(MAX_OUTAGE).await else {
                let delay = exponential_delay(FIRST_RETRY, MAX_RETRY, failures);
                sleep(backoff::between(delay / 2, delay)).await;
                failures += 1;
                continue;
            };
            failures = 0;
            self.replace(&objects);
            let Some(version) = version else {
                sleep(MAX_RETRY).await;
                continue;
            };
            if let Err(error) = self.watch(version).await {
                tracing::debug!(kind = self.served.kind, %error, "failed to watch resource");
                sleep(RELIST_DELAY).await;
            }
        }
    }

    /// Returns the objects and the version to watch from, which is `None` if the CRD is missing.
    async fn list(&self, limit: Duration) -> Result<(Objects, Option<String>), String> {
        self.state().listed_at = Some(Instant::now());
        let path = self.served.path() + &requests::selector_query('?', &self.selector);
        let body = timeout(limit, requests::get(&self.client, &path)).await;
        let listed = match body.unwrap_or(Err(WatchError::Timeout(limit))) {
            Ok(body) => self.decode(&body),
            Err(WatchError::Rejected(status)) if status.code == 404 => Ok((Vec::new(), None)),
            Err(error) => Err(error.to_string()),
        };
        let mut state = self.state();
        state.lacks_crd = matches!(listed, Ok((_, None)));
        let since = state.failure.take().map(|(since, _)| since);
        if let Err(error) = &listed {
            if since.is_none() {
                tracing::warn!(kind = self.served.kind, error, "failed to list resource");
            }
            state.failure = Some((since.unwrap_or_else(Instant::now), error.clone()));
        }
        if since.is_some() {
            // The objects may have become unavailable, or available again.
            self.changed.send_replace(());
        }
        listed
    }

    fn decode(&self, body: &[u8]) -> Result<(Objects, Option<String>), String> {
        let list: List = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        let items = list.items.into_iter().flatten();
        let objects = items.filter_map(|it| self.object(it)).map(Arc::new);
        let version = list.metadata["resourceVersion"].as_str();
        Ok((objects.collect(), Some(version.unwrap_or_default().to_owned())))
    }

    fn object(&self, Item(mut value): Item) -> Option<Object> {
        let fields = value.as_object_mut()?;
        fields.insert("apiVersion".to_owned(), self.served.api_version().into());
        fields.insert("kind".to_owned(), self.served.kind.as_str().into());
        Object::new(value).ok()
    }

    /// Applies events until the watch fails, or has been silent for longer than bookmarks allow.
    async fn watch(&self, mut version: String) -> Result<(), WatchError> {
        let mut deadline = Instant::now() + MAX_SILENCE.random();
        loop {
            let start = WatchStart::After(&version);
            let opened = Instant::now();
            let lasts = watch_timeout(DEFAULT_STALENESS).random();
            let mut lines =
                requests::watch_selected(&self.client, &self.served, &self.selector, start, lasts)
                    .await?;
            loop {
                let Ok(line) = timeout_at(deadline, lines.next()).await else {
                    return Ok(());
                };
                let Some(line) = line? else {
                    break;
                };
                version = self.apply(line)?;
                deadline = Instant::now() + MAX_SILENCE.random();
                self.state().failure = None;
            }
            if opened.elapsed() < lasts / 2 {
                return Err(WatchError::Transport("the watch ended early".to_owned()));
            }
        }
    }

    /// Applies an event, and returns its `resourceVersion`.
    fn apply(&self, line: &[u8]) -> Result<String, WatchError> {
        let event: Event =
            serde_json::from_slice(line).map_err(|it| WatchError::Decode(it.to_string()))?;
        let object = self.object(event.object);
        let object = object.ok_or_else(|| WatchError::Decode("expected an object".to_owned()))?;
        let key = key(&object);
        let version = resource_version(&object).to_owned();
        match event.kind.as_str() {
            "ADDED" | "MODIFIED" => self.update(|all| drop(all.insert(key, Arc::new(object)))),
            "DELETED" => self.update(|all| drop(all.remove(&key))),
            "BOOKMARK" => {}
            _ => return Err(WatchError::Expired),
        }
        Ok(version)
    }

    fn replace(&self, objects: &[Arc<Object>]) {
        let objects = objects.iter().map(|it| (key(it), Arc::clone(it)));
        let objects = Some(objects.collect());
        let mut state = self.state();
        if state.objects != objects {
            state.objects = objects;
            state.revision += 1;
            self.changed.send_replace(());
        }
    }

    fn update(&self, change: impl FnOnce(&mut BTreeMap<[String; 2], Arc<Object>>)) {
        let mut state = self.state();
        if let Some(objects) = &mut state.objects {
            change(objects);
            state.revision += 1;
            self.changed.send_replace(());
        }
    }
}

fn key(object: &Object) -> [String; 2] {
    let it = object.reference();
    [it.namespace.clone(), it.name.clone()]
}
