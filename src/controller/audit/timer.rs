//! Audit timing: periodically, and after a change to the policies has settled.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use crate::object::Object;
use crate::policy::spec::GROUP;

/// Quiet period after a policy change. A directory of policies is applied one object at a time.
const DEBOUNCE: Duration = Duration::from_secs(5);
/// Delay before a failed audit is retried.
const RETRY_DELAY: Duration = Duration::from_mins(1);

/// Decides when the next audit is due.
#[derive(Debug)]
pub(super) struct AuditTimer {
    interval: Duration,
    /// Hash of the specs of policies, exemptions and defaults at the last check.
    specs_hash: Option<u64>,
    /// Time of the latest spec change that has not been audited yet.
    changed_at: Option<Instant>,
    next: Instant,
}

impl AuditTimer {
    /// Creates a timer that is due immediately, and then once per `interval`.
    pub(super) fn new(interval: Duration) -> Self {
        Self {
            interval,
            specs_hash: None,
            changed_at: None,
            next: Instant::now(),
        }
    }

    /// Whether an audit is due, given the current objects.
    pub(super) fn is_due(&mut self, objects: &[Arc<Object>]) -> bool {
        let rules = Some(hash_specs(objects));
        if self.specs_hash.is_some() && self.specs_hash != rules {
            self.changed_at = Some(Instant::now());
        }
        self.specs_hash = rules;
        let settled = self.changed_at.is_some_and(|at| at.elapsed() >= DEBOUNCE);
        settled || Instant::now() >= self.next
    }

    /// Records an audit attempt and schedules the next one.
    pub(super) fn record_attempt(&mut self, succeeded: bool) {
        let delay = if succeeded {
            self.interval
        } else {
            self.interval.min(RETRY_DELAY)
        };
        self.changed_at = None;
        self.next = Instant::now() + delay;
    }
}

/// Hashes the specs of policies, exemptions and defaults. Status updates do not change the hash.
fn hash_specs(objects: &[Arc<Object>]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for object in objects
        .iter()
        .filter(|it| it.reference().group == GROUP && !it.is(GROUP, "EmergencyStop"))
    {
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

    fn policy(max_pods: u32, status: &Value) -> Vec<Arc<Object>> {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": {"limits": {"maxPods": max_pods}}, "status": status});
        vec![Arc::new(Object::new(value).unwrap())]
    }

    #[tokio::test(start_paused = true)]
    async fn audit_is_due_at_start_periodically_and_after_policies_settle() {
        let mut timer = AuditTimer::new(Duration::from_mins(10));
        assert!(timer.is_due(&policy(1, &json!({}))));
        timer.record_attempt(true);
        advance(Duration::from_mins(9)).await;
        assert!(!timer.is_due(&policy(1, &json!({"workloads": 3}))));
        assert!(!timer.is_due(&policy(2, &json!({}))));
        advance(DEBOUNCE / 2).await;
        assert!(!timer.is_due(&policy(3, &json!({}))));
        advance(DEBOUNCE / 2).await;
        assert!(!timer.is_due(&policy(3, &json!({}))));
        advance(DEBOUNCE / 2).await;
        assert!(timer.is_due(&policy(3, &json!({}))));
        timer.record_attempt(true);
        advance(Duration::from_mins(10)).await;
        assert!(timer.is_due(&policy(3, &json!({}))));
        timer.record_attempt(false);
        advance(RETRY_DELAY).await;
        assert!(timer.is_due(&policy(3, &json!({}))));
    }
}
