//! Reports problems of runs as an Event and a log line, once for each object and reason.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::task::JoinHandle;

use super::Scheduler;
use crate::k8s::dynamic::with_timeout;
use crate::k8s::events::{Event, event_name};
use crate::object::Object;

impl Scheduler {
    /// Emits an Event in the background and returns its task, unless it was emitted already. A
    /// failure blocks nothing: the next call tries again.
    pub(super) fn emit_event(
        &self,
        object: &Object,
        reason: &str,
        message: &str,
    ) -> Option<JoinHandle<()>> {
        let name = event_name((object.reference(), object.uid(), reason));
        if !lock(&self.emitted_events).insert(name.clone()) {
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
        let client = self.client.client();
        let emitted = Arc::clone(&self.emitted_events);
        Some(tokio::spawn(async move {
            if let Err(failure) = with_timeout(event.create(client)).await {
                tracing::debug!(event = event.name.as_str(), %failure, "failed to create Event");
                lock(&emitted).remove(&event.name);
            }
        }))
    }
}

fn lock(names: &Mutex<BTreeSet<String>>) -> MutexGuard<'_, BTreeSet<String>> {
    names.lock().unwrap_or_else(PoisonError::into_inner)
}
