//! Writes Warning Events.
//!
//! The caller gives each Event a key, and the name is derived from it. So a retry, or a new leader
//! that reports the same thing again, creates no duplicate.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;
use k8s_openapi::api::core::v1::{self as core, EventSource, ObjectReference};
use k8s_openapi::api::events::v1::{self as events, EventSeries};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, Time};
use kube::api::{Api, ObjectMeta, Patch, PatchParams, PostParams};
use kube::{Client, Error};
use serde_json::json;
use tokio::task::JoinHandle;

use super::Clock;
use super::dynamic::with_timeout;
use crate::base::object::{Object, ObjectRef};

/// Maximum length of a message, in bytes.
const MAX_MESSAGE_BYTES: usize = 1_000;

/// Maximum number of Event names that are remembered. The API server rejects a duplicate anyway.
const MAX_REMEMBERED_EVENTS: usize = 10_000;

/// A Warning Event about one object.
#[derive(Debug)]
pub(crate) struct Event {
    /// From [`event_name`].
    pub(crate) name: String,
    pub(crate) regarding: ObjectRef,
    /// Unset if the object was never stored.
    pub(crate) uid: Option<String>,
    pub(crate) reason: String,
    pub(crate) message: String,
    /// Time of the first occurrence.
    pub(crate) time: Timestamp,
    /// Set for an Event that may recur.
    pub(crate) series: Option<Series>,
}

/// The occurrences of an Event that may recur.
#[derive(Debug)]
pub(crate) struct Series {
    pub(crate) action: &'static str,
    pub(crate) related: Option<ObjectRef>,
    /// Name of the reporting replica.
    pub(crate) instance: String,
    pub(crate) count: u32,
    pub(crate) last: Timestamp,
}

/// Returns the name of the Event with this key.
pub(crate) fn event_name(key: impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    key.hash(&mut hasher);
    format!("firebreak-{:016x}", hasher.finish())
}

impl Event {
    /// Creates the Event, unless it exists already.
    ///
    /// A series is written to `events.k8s.io`, and a single Event to the core API. Users' filters
    /// and firebreak's RBAC rules depend on that.
    pub(crate) async fn create(&self, client: Client) -> Result<(), Error> {
        let params = PostParams::default();
        let created = if let Some(series) = &self.series {
            let api = Api::namespaced(client, self.namespace());
            api.create(&params, &self.recurring(series)).await.map(drop)
        } else {
            let api = Api::namespaced(client, self.namespace());
            api.create(&params, &self.single()).await.map(drop)
        };
        match created {
            Err(Error::Api(status)) if status.code == 409 => Ok(()),
            other => other,
        }
    }

    /// Updates the count of a series. Returns false if the Event no longer exists.
    pub(crate) async fn update(&self, client: Client) -> Result<bool, Error> {
        let api: Api<events::Event> = Api::namespaced(client, self.namespace());
        let patch = Patch::Merge(json!({"series": self.series.as_ref().map(Series::to_api)}));
        match api.patch(&self.name, &PatchParams::default(), &patch).await {
            Ok(_) => Ok(true),
            Err(Error::Api(status)) if status.code == 404 => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Events about cluster-scoped objects go to `default`.
    fn namespace(&self) -> &str {
        match self.regarding.namespace.as_str() {
            "" => "default",
            namespace => namespace,
        }
    }

    fn metadata(&self) -> ObjectMeta {
        ObjectMeta {
            name: Some(self.name.clone()),
            namespace: Some(self.namespace().to_owned()),
            ..ObjectMeta::default()
        }
    }

    fn subject(&self) -> ObjectReference {
        ObjectReference {
            namespace: Some(self.regarding.namespace.clone()),
            uid: self.uid.clone(),
            ..reference(&self.regarding)
        }
    }

    fn truncated_message(&self) -> Option<String> {
        let end = self.message.floor_char_boundary(MAX_MESSAGE_BYTES);
        self.message.get(..end).map(str::to_owned)
    }

    fn single(&self) -> core::Event {
        core::Event {
            metadata: self.metadata(),
            involved_object: self.subject(),
            type_: Some("Warning".to_owned()),
            reason: Some(self.reason.clone()),
            message: self.truncated_message(),
            source: Some(EventSource { component: Some("firebreak".to_owned()), host: None }),
            first_timestamp: Some(Time(self.time)),
            last_timestamp: Some(Time(self.time)),
            count: Some(1),
            ..core::Event::default()
        }
    }

    fn recurring(&self, series: &Series) -> events::Event {
        events::Event {
            metadata: self.metadata(),
            regarding: Some(self.subject()),
            related: series.related.as_ref().map(reference),
            type_: Some("Warning".to_owned()),
            reason: Some(self.reason.clone()),
            action: Some(series.action.to_owned()),
            note: self.truncated_message(),
            event_time: Some(MicroTime(self.time)),
            reporting_controller: Some("firebreak.dev/guard".to_owned()),
            reporting_instance: Some(series.instance.clone()),
            series: (series.count > 1).then(|| series.to_api()),
            ..events::Event::default()
        }
    }
}

/// Emits each Warning Event once, in the background, with a log line.
pub(crate) struct OnceEmitter {
    client: Client,
    now: Clock,
    /// Names of the Events that have been emitted.
    emitted: Arc<Mutex<BTreeSet<String>>>,
}

impl OnceEmitter {
    pub(crate) fn new(client: Client, now: Clock) -> Self {
        Self { client, now, emitted: Arc::default() }
    }

    /// Emits an Event and returns its task, unless one with this object, reason and `key` was
    /// emitted already. A failure blocks nothing: the next call tries again.
    pub(crate) fn emit(
        &self,
        object: &Object,
        reason: &str,
        key: impl Hash,
        message: &str,
    ) -> Option<JoinHandle<()>> {
        let name = event_name((object.reference(), object.uid(), reason, key));
        let mut emitted = lock(&self.emitted);
        if emitted.len() >= MAX_REMEMBERED_EVENTS {
            emitted.clear();
        }
        if !emitted.insert(name.clone()) {
            return None;
        }
        tracing::warn!(object = %object.reference(), reason, message, "emitting Event");
        let event = Event {
            name,
            regarding: object.reference().clone(),
            uid: object.uid().map(str::to_owned),
            reason: reason.to_owned(),
            message: message.to_owned(),
            time: (self.now)(),
            series: None,
        };
        let client = self.client.clone();
        let emitted = Arc::clone(&self.emitted);
        Some(tokio::spawn(async move {
            if let Err(failure) = with_timeout(event.create(client)).await {
                tracing::debug!(event = event.name.as_str(), %failure, "failed to create Event");
                if !failure.is_permanent() {
                    lock(&emitted).remove(&event.name);
                }
            }
        }))
    }
}

fn lock(names: &Mutex<BTreeSet<String>>) -> MutexGuard<'_, BTreeSet<String>> {
    names.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Series {
    fn to_api(&self) -> EventSeries {
        EventSeries {
            count: i32::try_from(self.count).unwrap_or(i32::MAX),
            last_observed_time: MicroTime(self.last),
        }
    }
}

fn reference(object: &ObjectRef) -> ObjectReference {
    ObjectReference {
        api_version: Some(object.api_version()),
        kind: Some(object.kind.clone()),
        name: Some(object.name.clone()),
        ..ObjectReference::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_message_is_truncated_at_a_character_boundary() {
        let event = Event {
            name: event_name("key"),
            regarding: ObjectRef {
                group: String::new(),
                version: "v1".to_owned(),
                kind: "Node".to_owned(),
                namespace: String::new(),
                name: "worker-1".to_owned(),
            },
            uid: None,
            reason: "Blind".to_owned(),
            message: format!("x{}", "ü".repeat(MAX_MESSAGE_BYTES)),
            time: Timestamp::UNIX_EPOCH,
            series: None,
        };
        let written = event.single();
        assert_eq!(written.message.unwrap().len(), MAX_MESSAGE_BYTES - 1);
        assert_eq!(written.metadata.namespace.as_deref(), Some("default"));
        assert_eq!(written.involved_object.name.as_deref(), Some("worker-1"));
    }
}
