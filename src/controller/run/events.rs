//! What people are told: an Event beside the object, and a line in the log.
//!
//! Whoever leads next tells it again, since nobody knows whether the last one did. The name of an Event says what it is
//! about, so that it is there once.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;
use k8s_openapi::api::core::v1::{Event, EventSource, ObjectReference};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::Api;
use kube::api::{ObjectMeta, PostParams};
use tokio::task::JoinHandle;

use super::Scheduler;
use crate::k8s::dynamic::ask;
use crate::object::Object;

/// The longest message of an Event, in bytes.
const LONGEST: usize = 1_000;
/// Where Events of what is in no namespace are kept.
const DEFAULT: &str = "default";

impl Scheduler {
    /// Begins to tell people about an object, once for each reason; whoever wants to may wait for that. That they cannot be
    /// told keeps nothing from being done; it is told when it is asked for again.
    pub(super) fn tell(
        &self,
        about: &Object,
        (reason, message): (&str, &str),
    ) -> Option<JoinHandle<()>> {
        let name = name(about, reason);
        if !self.told().insert(name.clone()) {
            return None;
        }
        let it = about.reference();
        tracing::warn!(object = %it, reason, message, "told");
        let event = event(about, (reason, message), (self.now)());
        let namespace = event.metadata.namespace.as_deref().unwrap_or(DEFAULT);
        let events: Api<Event> = Api::namespaced(self.reach.client(), namespace);
        let told = Arc::clone(&self.told);
        Some(tokio::spawn(async move {
            let made = ask(events.create(&PostParams::default(), &event)).await;
            match made {
                Err(failure) if !failure.is_conflict() => {
                    tracing::debug!(event = name.as_str(), %failure, "an Event was not made");
                    lock(&told).remove(&name);
                }
                // Whoever led before has told it.
                Ok(_) | Err(_) => {}
            }
        }))
    }

    fn told(&self) -> MutexGuard<'_, BTreeSet<String>> {
        lock(&self.told)
    }
}

fn lock(told: &Mutex<BTreeSet<String>>) -> MutexGuard<'_, BTreeSet<String>> {
    told.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The name of the Event that says this of an object, whoever makes it.
fn name(about: &Object, reason: &str) -> String {
    let mut hasher = DefaultHasher::new();
    (about.reference(), about.uid(), reason).hash(&mut hasher);
    format!("firebreak-{:016x}", hasher.finish())
}

fn event(about: &Object, (reason, message): (&str, &str), now: Timestamp) -> Event {
    let it = about.reference();
    let namespace = match it.namespace.as_str() {
        "" => DEFAULT,
        namespace => namespace,
    };
    let end = message.floor_char_boundary(LONGEST);
    Event {
        metadata: ObjectMeta {
            name: Some(name(about, reason)),
            namespace: Some(namespace.to_owned()),
            ..ObjectMeta::default()
        },
        involved_object: ObjectReference {
            api_version: Some(it.api_version()),
            kind: Some(it.kind.clone()),
            name: Some(it.name.clone()),
            namespace: Some(it.namespace.clone()),
            uid: about.uid().map(str::to_owned),
            ..ObjectReference::default()
        },
        reason: Some(reason.to_owned()),
        message: message.get(..end).map(str::to_owned),
        type_: Some("Warning".to_owned()),
        source: Some(EventSource {
            component: Some("firebreak".to_owned()),
            host: None,
        }),
        first_timestamp: Some(Time(now)),
        last_timestamp: Some(Time(now)),
        count: Some(1),
        ..Event::default()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_long_message_is_cut_between_two_characters() {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"}});
        let run = Object::new(run).unwrap();
        let long = "ü".repeat(LONGEST);
        let made = event(&run, ("Blind", &long), Timestamp::UNIX_EPOCH);
        assert_eq!(made.message.unwrap().len(), LONGEST);
        assert_eq!(made.involved_object.name.as_deref(), Some("drill-1"));
    }
}
