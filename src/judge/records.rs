//! Decides which changes to Chaos Mesh's records are safe to admit from a ServiceAccount that is
//! not recognized as its controller.
//!
//! Chaos Mesh injects first and saves its records afterwards. Each time the save is denied, it
//! selects and injects again.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::Value;

use super::JudgeContext;
use crate::blast;
use crate::fault::{self, Lifetime};
use crate::object::Object;

impl JudgeContext<'_> {
    /// Returns true if an update cannot make Chaos Mesh inject more than was admitted: it removes no record, re-arms none
    /// while the experiment runs, and leaves pending only pods that the admitted selector could draw.
    pub(super) fn only_saves_records(self) -> bool {
        let (Some(old), Some(new)) = (&self.request.old_object, &self.request.object) else {
            return false;
        };
        let Ok(Some(admitted)) = fault::read(old, self.inventory.referenced_objects()) else {
            return false;
        };
        if !fault::writes_only_status(old, new) {
            return false;
        }
        let (before, after) = (fault::records(old), fault::records(new));
        let is_pending = |record: &Value| record["phase"] != "Injected";
        if before.is_empty() {
            let pods = after.iter().zip(fault::recorded_pods(new));
            let pending = pods.filter(|(record, _)| is_pending(record));
            let pending = pending.map(|(_, pod)| {
                pod.and_then(|(namespace, name)| self.inventory.find_pod(namespace, name))
            });
            let pending: BTreeSet<_> = pending.collect();
            let blast = blast::measure(&admitted, self.inventory);
            let is_candidate =
                |pod: &Option<_>| pod.is_some_and(|it| blast.candidates.contains(&it));
            return pending.len() <= blast.pods as usize && pending.iter().all(is_candidate);
        }
        let lifetime = admitted.faults.iter().map(|it| it.lifetime).max();
        let is_stopping = match lifetime {
            Some(Lifetime::For(_) | Lifetime::Forever) if fault::is_paused(old) => true,
            Some(Lifetime::For(duration)) => created(old)
                .is_some_and(|at| self.now.duration_since(at).unsigned_abs() >= duration),
            Some(Lifetime::Instant | Lifetime::Forever | Lifetime::Never) | None => false,
        };
        let is_safe = |(before, after): (&Value, &Value)| {
            let is_same = ["id", "selectorKey"]
                .iter()
                .all(|key| before[key] == after[key]);
            is_same && (is_stopping || is_pending(before) || !is_pending(after))
        };
        before.len() == after.len() && before.iter().zip(after).all(is_safe)
    }
}

fn created(object: &Object) -> Option<Timestamp> {
    object
        .at(&["metadata", "creationTimestamp"])?
        .as_str()?
        .parse()
        .ok()
}
