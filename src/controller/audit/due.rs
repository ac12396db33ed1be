//! When it is time to judge again: after policies have changed, once they are left alone, and every so often.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use crate::object::Object;
use crate::policy::spec::GROUP;

/// How long policies have to be left alone: whoever applies a folder of them applies them one by one.
const SETTLE: Duration = Duration::from_secs(5);
/// When it is tried again where it failed.
const AGAIN: Duration = Duration::from_mins(1);

/// When it is time.
#[derive(Debug)]
pub(super) struct Due {
    every: Duration,
    /// What policies, exemptions and defaults said when they were last seen.
    rules: Option<u64>,
    /// Since when they say something that nothing was judged by.
    changed: Option<Instant>,
    next: Instant,
}

impl Due {
    /// At once, and then every so often.
    pub(super) fn new(every: Duration) -> Self {
        Self {
            every,
            rules: None,
            changed: None,
            next: Instant::now(),
        }
    }

    /// Whether it is time, by what is there now.
    pub(super) fn is_now(&mut self, objects: &[Arc<Object>]) -> bool {
        let rules = Some(rules(objects));
        if self.rules.is_some() && self.rules != rules {
            self.changed = Some(Instant::now());
        }
        self.rules = rules;
        let settled = self.changed.is_some_and(|at| at.elapsed() >= SETTLE);
        settled || Instant::now() >= self.next
    }

    /// It was done, or tried.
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

/// What policies, exemptions and defaults say. What we write into their status makes no other of them.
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
