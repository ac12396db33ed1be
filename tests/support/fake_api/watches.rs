//! Watches: events, bookmarks and streaming lists, and the ways in which a watch fails.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use axum::body::Body;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use http::Response;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until};

use super::lists::{Selection, in_version};
use super::path::{ApiPath, Key};
use super::reply::status;
use super::store::Change;
use super::{FakeApi, Reply, Request};

const BOOKMARK_INTERVAL: Duration = Duration::from_mins(1);
/// Duration of a watch that asks for none.
const DEFAULT_TIMEOUT: Duration = Duration::from_mins(30);

pub(super) struct Watches {
    open: BTreeMap<u64, OpenWatch>,
    last_id: u64,
    /// The collections whose watches, open or yet to be opened, get nothing.
    silenced: Vec<Key>,
    are_all_silenced: bool,
    /// The oldest `resourceVersion` from which a watch may start, by collection.
    oldest_versions: BTreeMap<Key, u64>,
    /// The time from which the bookmarks of all watches are counted.
    started: Instant,
}

struct OpenWatch {
    selection: Selection,
    kind: String,
    sender: UnboundedSender<io::Result<String>>,
    /// Whether it stays open, but gets neither events nor bookmarks.
    is_stalled: bool,
}

impl Default for Watches {
    fn default() -> Self {
        Self {
            open: BTreeMap::new(),
            last_id: 0,
            silenced: Vec::new(),
            are_all_silenced: false,
            oldest_versions: BTreeMap::new(),
            started: Instant::now(),
        }
    }
}

impl OpenWatch {
    fn is_of(&self, collection: &Key) -> bool {
        collection.contains(&self.selection.target.key)
    }

    fn send(&self, event: &str, object: &Value) {
        if !self.is_stalled {
            // The client may have hung up.
            let line = format!("{}\n", json!({"type": event, "object": object}));
            let _ = self.sender.unbounded_send(Ok(line));
        }
    }

    fn send_change(&self, change: &Change) {
        if self.selection.includes(&change.key, &change.object) {
            self.send(change.event, &in_version(&change.object, &self.selection.target));
        }
    }

    fn bookmark(&self, version: u64) -> Value {
        json!({"apiVersion": self.selection.target.api_version, "kind": self.kind,
            "metadata": {"resourceVersion": version.to_string()}})
    }
}

impl Watches {
    pub(super) fn deliver(&self, change: &Change) {
        for watch in self.open.values() {
            watch.send_change(change);
        }
    }

    fn is_silenced(&self, collection: &Key) -> bool {
        self.are_all_silenced || self.silenced.iter().any(|silenced| silenced.contains(collection))
    }

    fn has_expired(&self, collection: &Key, version: u64) -> bool {
        let mut limits = self.oldest_versions.iter();
        limits.any(|(expired, oldest)| expired.contains(collection) && version < *oldest)
    }
}

impl FakeApi {
    pub(super) fn open_watch(&self, target: ApiPath, request: &Request) -> Response<Body> {
        let mut state = self.state();
        let (sender, receiver) = unbounded();
        let watch = OpenWatch {
            kind: state.kinds.name_at(&target).unwrap_or_default().to_owned(),
            is_stalled: state.watches.is_silenced(&target.key),
            selection: Selection::new(target, request),
            sender,
        };

        if request.parameter("sendInitialEvents").is_some() {
            if !state.settings.streaming_lists {
                return Reply::failure(422, "sendInitialEvents is forbidden").into_response();
            }
            for object in state.selected(&watch.selection) {
                watch.send("ADDED", &in_version(object, &watch.selection.target));
            }
            let mut end = watch.bookmark(state.store.version);
            end["metadata"]["annotations"] = json!({"k8s.io/initial-events-end": "true"});
            watch.send("BOOKMARK", &end);
        } else {
            let after = request.parameter("resourceVersion").unwrap().parse().unwrap();
            if state.watches.has_expired(&watch.selection.target.key, after) {
                return Reply::watch_error(&expired()).into_response();
            }
            for change in state.store.history.iter().filter(|change| change.version > after) {
                watch.send_change(change);
            }
        }

        state.watches.last_id += 1;
        let id = state.watches.last_id;
        state.watches.open.insert(id, watch);

        let seconds = request.parameter("timeoutSeconds").map(|seconds| seconds.parse().unwrap());
        let ends_at = Instant::now() + seconds.map_or(DEFAULT_TIMEOUT, Duration::from_secs);
        tokio::spawn(self.clone().send_bookmarks(id, ends_at));
        Response::new(Body::from_stream(receiver))
    }

    /// Sends a watch its bookmarks, and ends it when it times out.
    async fn send_bookmarks(self, id: u64, ends_at: Instant) {
        let mut due = self.state().watches.started;
        while due <= Instant::now() {
            due += BOOKMARK_INTERVAL;
        }

        while due < ends_at {
            sleep_until(due).await;
            self.send_bookmark(id);
            due += BOOKMARK_INTERVAL;
        }

        sleep_until(ends_at).await;
        if self.state().settings.final_bookmarks {
            self.send_bookmark(id);
        }
        self.state().watches.open.remove(&id);
    }

    fn send_bookmark(&self, id: u64) {
        let state = self.state();
        if let Some(watch) = state.watches.open.get(&id) {
            watch.send("BOOKMARK", &watch.bookmark(state.store.version));
        }
    }

    /// Keeps the open watches of a collection open, but sends them nothing more. New ones work.
    pub(crate) fn stall_watches_of(&self, path: &str) {
        let collection = Key::at(path);
        for watch in self.state().watches.open.values_mut() {
            watch.is_stalled |= watch.is_of(&collection);
        }
    }

    /// Stalls the watches of a collection, and every later one, as a proxy that buffers responses
    /// does.
    pub(crate) fn silence_watches_of(&self, path: &str) {
        self.stall_watches_of(path);
        self.state().watches.silenced.push(Key::at(path));
    }

    /// Stalls every watch, and every later one.
    pub(crate) fn silence_watches(&self) {
        let watches = &mut self.state().watches;
        watches.are_all_silenced = true;
        for watch in watches.open.values_mut() {
            watch.is_stalled = true;
        }
    }

    /// Expires every `resourceVersion` so far, and ends the watches of a collection with 410 Gone.
    pub(crate) fn expire_watches_of(&self, path: &str) {
        let collection = Key::at(path);
        {
            let mut state = self.state();
            state.store.version += 1;
            let version = state.store.version;
            state.watches.oldest_versions.insert(collection.clone(), version);

            // Even a stalled watch is told.
            for watch in state.watches.open.values_mut().filter(|watch| watch.is_of(&collection)) {
                watch.is_stalled = false;
                watch.send("ERROR", &expired());
            }
        }
        self.close_watches_of(path);
    }

    /// Sends an event of an unknown type to the watches of a collection, and to those that resume.
    pub(crate) fn garble_watches_of(&self, path: &str) {
        let mut state = self.state();
        state.store.version += 1;
        let version = state.store.version;

        let object = json!({"metadata": {"resourceVersion": version.to_string()}});
        let change = Change { event: "GARBLED", object, key: Key::at(path), version };
        state.watches.deliver(&change);
        state.store.history.push(change);
    }

    pub(super) fn close_watches_of(&self, path: &str) {
        let collection = Key::at(path);
        self.state().watches.open.retain(|_, watch| !watch.is_of(&collection));
    }

    /// Ends every watch cleanly, before its timeout.
    pub(crate) fn close_watches(&self) {
        self.state().watches.open.clear();
    }

    /// Resets the connection of every watch.
    pub(crate) fn reset_watches(&self) {
        let open = std::mem::take(&mut self.state().watches.open);
        for watch in open.into_values() {
            let _ = watch.sender.unbounded_send(Err(io::ErrorKind::ConnectionReset.into()));
        }
    }
}

fn expired() -> Value {
    status(410, "too old resource version")
}
