//! Finds out whether an admitted request has taken effect. Another webhook or the API server may still reject it, and
//! a review does not prove that there was a request at all.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout_at};

use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::watch::{ObjectEvent, Watch};
use crate::guard::case;

/// Time by which the API server has stored or rejected a request. Other webhooks can take 30 seconds.
const DECISION_TIMEOUT: Duration = Duration::from_secs(35);
/// Time for which a watch that lags behind the API server is awaited.
const WATCH_TIMEOUT: Duration = Duration::from_mins(15);
/// Time that an operator or the garbage collector gets to delete the first workload or pod of a database.
const CASCADE_TIMEOUT: Duration = Duration::from_mins(2);
/// Maximum time for which a request gives way to a later one.
const MAX_PRECEDENCE: Duration = Duration::from_secs(5);

/// Starts to wait for the effects of requests.
pub(crate) struct OutcomeWatch {
    pub(crate) watch: Arc<Watch>,
    pub(crate) client: DynamicClient,
}

/// An admitted request whose effect has not been seen yet.
pub(super) struct PendingOutcome {
    subject: ObjectRef,
    effect: Effect,
    events: mpsc::UnboundedReceiver<ObjectEvent>,
    admitted: Instant,
    client: DynamicClient,
}

/// What a request does to its object.
#[derive(Debug, PartialEq)]
enum Effect {
    Deletion,
    /// The deletion of a kind that is not watched, which shows only in what the object owns.
    Cascade,
    /// The values that it writes, by JSON pointer. `None` is a field that it removes.
    Write(Vec<(String, Option<Value>)>),
}

impl OutcomeWatch {
    /// Must be called before the webhook responds, or the event could be missed. `dependents` returns the objects that
    /// go with the deleted one.
    pub(super) fn expect(
        &self,
        request: &Request,
        dependents: impl FnOnce() -> Vec<ObjectRef>,
    ) -> PendingOutcome {
        let mut subject = case::subject(request);
        if let Some(object) = &request.object {
            // The request has no name if the API server has generated it.
            subject.name.clone_from(&object.reference().name);
        }

        let (effect, watched) = match Effect::of(request) {
            Effect::Deletion if !self.watch.covers(&subject) => (Effect::Cascade, dependents()),
            effect @ (Effect::Deletion | Effect::Cascade | Effect::Write(_)) => {
                (effect, vec![subject.clone()])
            }
        };
        PendingOutcome {
            subject,
            effect,
            events: self.watch.subscribe(watched),
            admitted: Instant::now(),
            client: self.client.clone(),
        }
    }
}

impl PendingOutcome {
    /// Waits until a watch has seen the effect. Returns false if there is none.
    pub(super) async fn has_happened(mut self) -> bool {
        let has_happened = if self.effect == Effect::Cascade {
            self.is_seen_within(CASCADE_TIMEOUT).await
        } else {
            self.is_seen_within(DECISION_TIMEOUT).await
                || self.may_have_happened().await && self.is_seen_within(WATCH_TIMEOUT).await
        };

        if has_happened {
            // If this request was rejected and another user's has succeeded since, both see the same event. The younger
            // one is then recorded first, and the history drops this one.
            sleep(self.admitted.elapsed().min(MAX_PRECEDENCE)).await;
        } else {
            tracing::info!(object = %self.subject, "saw no effect of an admitted request; it is not recorded");
        }
        has_happened
    }

    async fn is_seen_within(&mut self, limit: Duration) -> bool {
        let deadline = self.admitted + limit;
        while let Ok(Some(event)) = timeout_at(deadline, self.events.recv()).await {
            let is_seen = match event {
                ObjectEvent::Deleted => !matches!(self.effect, Effect::Write(_)),
                ObjectEvent::Changed(object) => self.effect.is_shown_by(&object),
                // An absent object proves nothing here, because it may never have existed.
                ObjectEvent::Relisted => match self.client.list_one(&self.subject).await {
                    Ok(Some(object)) => self.effect.is_shown_by(&object),
                    Ok(None) | Err(_) => false,
                },
            };
            if is_seen {
                return true;
            }
        }
        false
    }

    /// Whether the watch may only be late. Returns false if the API server shows that the request had no effect.
    async fn may_have_happened(&self) -> bool {
        match self.client.list_one(&self.subject).await {
            Ok(Some(object)) => self.effect.is_shown_by(&object),
            Ok(None) => self.effect == Effect::Deletion,
            Err(_) => true,
        }
    }
}

impl Effect {
    fn of(request: &Request) -> Self {
        let Some(new) = request.object.as_ref().filter(|_| request.operation != Operation::Delete)
        else {
            return Self::Deletion;
        };
        let written = |pointer: &str| (pointer.to_owned(), new.value().pointer(pointer).cloned());

        let Some(old) = &request.old_object else {
            return Self::Write(vec![written("/metadata/uid")]);
        };

        if new.reference().kind == "Scale" {
            // A Scale omits a count of zero, and its StatefulSet does not.
            let (pointer, replicas) = written("/spec/replicas");
            return Self::Write(vec![(pointer, Some(replicas.unwrap_or(Value::from(0))))]);
        }

        // An annotation can start a restore. The API server changes other metadata by itself.
        let changes = json_patch::diff(old.value(), new.value());
        let pointers = changes.iter().map(|change| change.path().as_str()).filter(|pointer| {
            pointer.starts_with("/spec") || pointer.starts_with("/metadata/annotations")
        });
        Self::Write(pointers.map(written).collect())
    }

    fn is_shown_by(&self, object: &Object) -> bool {
        match self {
            Self::Deletion | Self::Cascade => object.is_terminating(),
            Self::Write(fields) => {
                !fields.is_empty()
                    && fields
                        .iter()
                        .all(|(pointer, value)| object.value().pointer(pointer) == value.as_ref())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::request::User;

    fn object(kind: &str, fields: &Value) -> Object {
        let mut value = json!({"apiVersion": "apps/v1", "kind": kind,
            "metadata": {"name": "etcd", "namespace": "kv", "uid": "1"}});
        json_patch::merge(&mut value, fields);
        Object::new(value).unwrap()
    }

    fn update(kind: &str, old: &Value, new: &Value) -> Effect {
        Effect::of(&Request {
            operation: Operation::Update,
            old_object: Some(object(kind, old)),
            ..Request::create(object(kind, new), User::default())
        })
    }

    #[test]
    fn update_is_shown_only_by_the_values_that_it_writes() {
        let before = json!({"spec": {"replicas": 3, "paused": true}});
        let effect = update("StatefulSet", &before, &json!({"spec": {"replicas": 1}}));

        for (stored, expected) in [
            (before, false),
            (json!({"spec": {"replicas": 1, "paused": true}}), false),
            (json!({"spec": {"replicas": 2}}), false),
            (json!({"spec": {"replicas": 1}, "metadata": {"generation": 2}, "status": {}}), true),
        ] {
            assert_eq!(effect.is_shown_by(&object("StatefulSet", &stored)), expected, "{stored}");
        }
    }

    #[test]
    fn update_that_changes_nothing_is_never_shown() {
        let spec = json!({"spec": {"replicas": 3}});
        assert!(!update("StatefulSet", &spec, &spec).is_shown_by(&object("StatefulSet", &spec)));
    }

    #[test]
    fn scale_to_zero_is_shown_by_its_stateful_set() {
        let effect = update("Scale", &json!({"spec": {"replicas": 3}}), &json!({"spec": {}}));
        let set = |replicas: u32| object("StatefulSet", &json!({"spec": {"replicas": replicas}}));
        assert!(effect.is_shown_by(&set(0)) && !effect.is_shown_by(&set(3)));
    }

    #[test]
    fn creation_is_not_shown_by_another_object_of_its_name() {
        let created = object("Restore", &json!({}));
        let effect = Effect::of(&Request::create(created.clone(), User::default()));
        assert!(effect.is_shown_by(&created));
        assert!(!effect.is_shown_by(&object("Restore", &json!({"metadata": {"uid": "2"}}))));
    }
}
