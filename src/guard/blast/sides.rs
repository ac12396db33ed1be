//! Decides which members a group loses when the traffic between some of them is cut.
//!
//! Members do not relay for each other, so a group continues with members that can all reach each
//! other. Giving up either end of every cut link leaves such a side, so either choice is safe. The
//! pods that the fault selects are given up, as if all their traffic were cut, unless the other
//! end is a minority that costs the group less.

use std::collections::{BTreeMap, BTreeSet};

use super::draw::Choice;
use crate::model::inventory::{Group, Inventory, PodId, Writer};

/// Compares the sides of a partition within one group.
pub(super) struct SideRanking<'i> {
    pub(super) inventory: &'i Inventory,
    pub(super) group: &'i Group,
    /// Number of draws that may be in effect together.
    pub(super) copies: u32,
}

impl SideRanking<'_> {
    /// Whether the group gives up the `far` side instead of the selected, `near` one. A primary
    /// that still reaches a majority stays, and otherwise the larger side does.
    pub(super) fn loses_far_side(&self, near: &Choice, far: &Choice) -> bool {
        let doubled = |side: &Choice| 2 * side.take_wanted(self.copies, |_| true).len();
        let cost = |side: &Choice| {
            let is_healthy = |pod| self.inventory.pod(PodId(pod)).healthy;
            let healthy = side.take_wanted(self.copies, is_healthy).len();
            // If any member can take the writes, the one that does now only breaks a tie.
            let has_primary = self.has_primary(side);
            (has_primary && self.has_single_writer(), healthy, has_primary)
        };
        doubled(far) < self.size() && (doubled(near) > self.size() || cost(far) < cost(near))
    }

    /// Whether a side may contain the member that takes the writes.
    pub(super) fn has_primary(&self, side: &Choice) -> bool {
        let mut primaries = self.primaries().iter();
        primaries.any(|pod| side.candidates.binary_search(&pod.0).is_ok())
    }

    /// Returns the members that are lost if these `links` are cut. Each link has an end among the
    /// `selected` members, and those that are `stranded` cannot serve on any side.
    pub(super) fn lost_members(
        &self,
        selected: &BTreeSet<PodId>,
        stranded: &BTreeSet<PodId>,
        links: &[[PodId; 2]],
    ) -> BTreeSet<PodId> {
        if links.is_empty() {
            return selected.clone();
        }
        let all = |pods: &BTreeSet<PodId>| Choice {
            candidates: pods.iter().map(|pod| pod.0).collect(),
            most: u32::MAX,
        };
        let ends = links.iter().flat_map(|&[a, b]| [(a, b), (b, a)]);
        let cut_from_primary = ends.filter(|(end, _)| self.primaries().contains(end));
        let mut sparing_primary = stranded.clone();
        sparing_primary.extend(cut_from_primary.map(|(_, other)| other));
        [sparing_primary, stranded.clone()].into_iter().map(|lost| cover(lost, links)).fold(
            selected.clone(),
            |lost, other| {
                if self.loses_far_side(&all(&lost), &all(&other)) { other } else { lost }
            },
        )
    }

    fn has_single_writer(&self) -> bool {
        let database = self.group.database.as_ref();
        database.is_some_and(|it| matches!(it.writer, Writer::Known(_)))
    }

    fn size(&self) -> usize {
        self.group.members.len().max(self.group.size as usize)
    }

    fn primaries(&self) -> &[PodId] {
        let Some(database) = &self.group.database else {
            return &[];
        };
        match &database.writer {
            Writer::Known(primaries) => primaries,
            Writer::Any { .. } | Writer::Unknown { .. } => database.routed_writers(),
        }
    }
}

/// Adds the members with the most cut links to `lost`, until the rest can all reach each other.
fn cover(mut lost: BTreeSet<PodId>, links: &[[PodId; 2]]) -> BTreeSet<PodId> {
    loop {
        let mut degrees = BTreeMap::<PodId, usize>::new();
        let open = links.iter();
        let open = open.filter(|ends| ends.iter().all(|end| !lost.contains(end)));
        for end in open.flatten() {
            *degrees.entry(*end).or_default() += 1;
        }
        match degrees.into_iter().max_by_key(|(_, degree)| *degree) {
            Some((member, _)) => lost.insert(member),
            None => return lost,
        };
    }
}
