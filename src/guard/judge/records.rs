//! Decides which changes to Chaos Mesh's records are safe to admit from a ServiceAccount that is
//! not recognized as its controller.
//!
//! Chaos Mesh injects first and saves its records afterwards. Each time the save is denied, it
//! selects and injects again.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::Value;

use super::JudgeContext;
use crate::base::object::Object;
use crate::chaos::{self, Experiment, FaultTarget, Lifetime, Target};
use crate::guard::blast;
use crate::model::inventory::SelectionTime;

impl JudgeContext<'_> {
    /// Returns true if an update cannot make Chaos Mesh inject more than was admitted: it removes no record, re-arms none
    /// while the experiment runs, and leaves pending only pods that the admitted selector could draw.
    pub(super) fn only_saves_records(self) -> bool {
        let (Some(old), Some(new)) = (&self.request.old_object, &self.request.object) else {
            return false;
        };
        let Ok(Some(admitted)) = chaos::read(old, self.inventory.referenced_objects()) else {
            return false;
        };
        if !chaos::writes_only_status(old, new) {
            return false;
        }
        let before = chaos::records(old);
        let after = chaos::records(new);
        let is_pending = |record: &Value| record["phase"] != "Injected";
        if before.is_empty() {
            if let Some(ends) = traffic_ends(&admitted) {
                return !after.iter().any(is_pending) || self.could_draw_ends(ends, new);
            }
            let pods = after.iter().zip(chaos::recorded_pods(new));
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
            Some(Lifetime::For(_) | Lifetime::Forever) if chaos::is_paused(old) => true,
            Some(Lifetime::For(duration)) => created(old)
                .is_some_and(|at| self.now.duration_since(at).unsigned_abs() >= duration),
            Some(Lifetime::Instant | Lifetime::Forever | Lifetime::Never) | None => false,
        };
        let is_safe = |(before, after): (&Value, &Value)| {
            let is_same = ["id", "selectorKey"].iter().all(|key| before[key] == after[key]);
            is_same && (is_stopping || is_pending(before) || !is_pending(after))
        };
        before.len() == after.len() && before.iter().zip(after).all(is_safe)
    }

    /// Returns true if the records of each end of a network fault are a draw of its own selector.
    /// Injected records count too, because the rules at the other end are built from them.
    fn could_draw_ends(self, ends: [Option<Target>; 2], object: &Object) -> bool {
        let could_draw = |(end, is_target): (Option<Target>, bool)| {
            let all = chaos::records(object).iter().zip(chaos::recorded_pods(object));
            let own = all.filter(|(record, _)| (record["selectorKey"] == ".Target") == is_target);
            let find = |(namespace, name)| self.inventory.find_pod(namespace, name);
            let pods: BTreeSet<_> = own.map(|(_, pod)| pod.and_then(find)).collect();
            end.map_or(pods.is_empty(), |end| {
                let found = self.inventory.select(&end.selection, SelectionTime::Now);
                let is_candidate = |pod: &Option<_>| pod.is_some_and(|it| found.pods.contains(&it));
                (1..=end.mode.max_draws(found.listed)).contains(&pods.len())
                    && pods.iter().all(is_candidate)
            })
        };
        ends.into_iter().zip([false, true]).all(could_draw)
    }
}

/// Returns the selectors of the sources and of the targets, if the fault is on traffic between two
/// ends. Addresses have no records.
fn traffic_ends(experiment: &Experiment) -> Option<[Option<Target>; 2]> {
    let ends = experiment.faults.iter().filter_map(|it| match &it.aim {
        FaultTarget::Cut { from, to } => Some([from, to]),
        FaultTarget::Pods(_)
        | FaultTarget::Each { .. }
        | FaultTarget::Nodes(_)
        | FaultTarget::Isolation(_)
        | FaultTarget::Unknown(_) => None,
    });
    let mut ends = ends.flatten();
    let sources = ends.next()?.clone();
    let pods_only = |end: &Target| {
        let mut end = end.clone();
        end.selection.queries.retain(|it| it.addresses.is_none());
        (end != sources && !end.selection.queries.is_empty()).then_some(end)
    };
    // If the targets are also the sources of a fault, only that one has their mode.
    let targets = ends.rev().find_map(pods_only);
    Some([Some(sources), targets])
}

fn created(object: &Object) -> Option<Timestamp> {
    object.at(&["metadata", "creationTimestamp"])?.as_str()?.parse().ok()
}
