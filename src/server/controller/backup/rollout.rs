//! Holds back a ScheduledBackup while its Cluster restarts with the Barman Cloud plugin, or is being restored.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;
use tokio::time::Instant;

use super::steps::Step;
use crate::backup::plugin_rollout;
use crate::base::object::{Object, ObjectRef};
use crate::recover::copy::RESTORED_FROM;

/// Time for which a Cluster must stay ready. It is still ready for a moment after it is changed.
const SETTLE_TIME: Duration = Duration::from_secs(20);
/// Time after which a Cluster that never gets ready is given its schedule anyway.
const MAX_WAIT: Duration = Duration::from_mins(30);

#[derive(Debug, Clone, Copy)]
struct Wait {
    started: Instant,
    /// The last time at which the Cluster was not ready.
    unsettled: Instant,
}

/// The Clusters whose schedule is held back. A new leader starts to wait again.
#[derive(Debug, Default)]
pub(super) struct Rollouts(BTreeMap<ObjectRef, Wait>);

impl Rollouts {
    /// Whether the steps of a database have to wait.
    pub(super) fn delays(&mut self, database: &Object, steps: &[Step], now: Instant) -> bool {
        // `restore --new-database` gives it the schedules of the original as soon as it runs.
        let is_restored = database.annotation(RESTORED_FROM).is_some();
        let has_to_wait = |step: &Step| match step {
            Step::Create(schedule) => is_restored || plugin_rollout(database, schedule.value()),
            Step::Change(..) | Step::Remove(..) => false,
        };
        if !steps.iter().any(has_to_wait) {
            self.0.remove(database.reference());
            return false;
        }
        let wait = self
            .0
            .entry(database.reference().clone())
            .or_insert(Wait { started: now, unsettled: now });
        let conditions = database.at(&["status", "conditions"]).and_then(Value::as_array);
        let is_ready = conditions
            .into_iter()
            .flatten()
            .any(|condition| condition["type"] == "Ready" && condition["status"] == "True");
        if !is_ready {
            wait.unsettled = now;
        }
        now - wait.unsettled < SETTLE_TIME && now - wait.started < MAX_WAIT
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn schedule_waits_until_the_cluster_has_stayed_ready() {
        let object = |kind: &str, field: &str, value: Value| {
            Object::new(json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": kind, field: value}))
                .unwrap()
        };
        let schedule = json!({"method": "plugin", "target": "primary"});
        let steps = [Step::Create(object("ScheduledBackup", "spec", schedule))];
        let start = Instant::now();
        let delays = |rollouts: &mut Rollouts, ready: &str, seconds: u64| {
            let status =
                json!({"phase": "any", "conditions": [{"type": "Ready", "status": ready}]});
            let now = start + Duration::from_secs(seconds);
            rollouts.delays(&object("Cluster", "status", status), &steps, now)
        };
        let mut restarting = Rollouts::default();
        assert!(delays(&mut restarting, "True", 0));
        assert!(delays(&mut restarting, "False", 60));
        assert!(delays(&mut restarting, "True", 70));
        assert!(!delays(&mut restarting, "True", 80));
        let mut broken = Rollouts::default();
        assert!(delays(&mut broken, "False", 0));
        assert!(!delays(&mut broken, "False", MAX_WAIT.as_secs()));
    }

    #[test]
    fn new_database_of_a_restore_is_given_time_to_get_its_own_schedule() {
        let object = |kind: &str, annotations: Value| {
            Object::new(json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": kind,
                "metadata": {"annotations": annotations},
                "status": {"conditions": [{"type": "Ready", "status": "True"}]}}))
            .unwrap()
        };
        let steps = [Step::Create(object("ScheduledBackup", json!({})))];
        let restored = object("Cluster", json!({RESTORED_FROM: "orders --to latest"}));
        let start = Instant::now();
        let mut rollouts = Rollouts::default();
        assert!(!rollouts.delays(&object("Cluster", json!({})), &steps, start));
        assert!(rollouts.delays(&restored, &steps, start));
        assert!(!rollouts.delays(&restored, &steps, start + SETTLE_TIME));
    }
}
