//! Audit timing: periodically, and after a change to the policies has settled.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use crate::object::Object;
use crate::policy::spec::GROUP;

/// Quiet period after a policy change. A directory of policies is applied one object at a time.
const SETTLE: Duration = Duration::from_secs(5);
/// Delay before a failed audit is retried.
const AGAIN: Duration = Duration::from_mins(1);

/// Decides when the next audit is due.
#[derive(Debug)]
pub(super) struct Due {
    every: Duration,
    /// Hash of the specs of policies, exemptions and defaults at the last check.
    rules: Option<u64>,
    /// Time of the latest spec change that has not been audited yet.
    changed: Option<Instant>,
    next: Instant,
}

impl Due {
    /// Creates a timer that is due immediately, and then once per `interval`.
    pub(super) fn new(every: Duration) -> Self {
        Self {
            every,
            rules: None,
            changed: None,
            next: Instant::now(),
        }
    }

    /// Whether an audit is due, given the current objects.
    pub(super) fn is_now(&mut self, objects: &[Arc<Object>]) -> bool {
        let rules = Some(rules(objects));
        if self.rules.is_some() && self.rules != rules {
            self.changed = Some(Instant::now());
        }
        self.rules = rules;
        let settled = self.changed.is_some_and(|at| at.elapsed() >= SETTLE);
        settled || Instant::now() >= self.next
    }

    /// Records an audit attempt and schedules the next one.
    pub(super) fn done(&mut self, well: bool) {
        let after = if well {
            self.every
        } else {
            self.every.min(AGAIN)
        };
        self.changed = None;
        self.next = Instant::now() + after;
    }
}

/// Hashes the specs of policies, exemptions and defaults. Status updates do not change the hash.
fn rules(objects: &[Arc<Object>]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for object in objects.iter().filter(|it| it.reference().group == GROUP) {
        object.reference().hash(&mut hasher);
        let spec = object.value().get("spec");
        spec.map(ToString::to_string).hash(&mut hasher);
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use tokio::time::advance;

    use super::*;

    fn policy(most: u32, status: &Value) -> Vec<Arc<Object>> {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": {"limits": {"maxPods": most}}, "status": status});
        vec![Arc::new(Object::new(value).unwrap())]
    }

    #[tokio::test(start_paused = true)]
    async fn it_is_time_at_first_every_so_often_and_once_policies_are_left_alone() {
        let mut due = Due::new(Duration::from_mins(10));
        assert!(due.is_now(&policy(1, &json!({}))));
        due.done(true);
        advance(Duration::from_mins(9)).await;
        assert!(!due.is_now(&policy(1, &json!({"workloads": 3}))));
        assert!(!due.is_now(&policy(2, &json!({}))));
        advance(SETTLE / 2).await;
        assert!(!due.is_now(&policy(3, &json!({}))));
        advance(SETTLE / 2).await;
        assert!(!due.is_now(&policy(3, &json!({}))));
        advance(SETTLE / 2).await;
        assert!(due.is_now(&policy(3, &json!({}))));
        due.done(true);
        advance(Duration::from_mins(10)).await;
        assert!(due.is_now(&policy(3, &json!({}))));
        due.done(false);
        advance(AGAIN).await;
        assert!(due.is_now(&policy(3, &json!({}))));
    }
}
