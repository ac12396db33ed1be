//! The members that a request takes away, and the one question about them: does the database still
//! serve, together with whatever else is going?

use crate::chaos::Mode;
use crate::guard::blast::{self, measure_outage};
use crate::model::assessment::{Assessment, Outlook};
use crate::model::inventory::{ArchiveClaim, GroupId, Inventory, PodId, to_u32};

/// Members of one database that a request stops at the same time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Departure {
    pub(crate) database: GroupId,
    pub(crate) members: Vec<PodId>,
    pub(crate) manner: Manner,
}

/// For how long members are away, and who follows them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Manner {
    /// They come back by themselves.
    Restart,
    /// They come back by themselves, and then the next ones go. A parallel rollout begins without waiting for
    /// other members that are down.
    Rollout { is_parallel: bool },
    /// They stay members, and are down until the request is undone.
    Fence,
    /// They go for good. Unless they are taken out of the membership, they keep their votes.
    ScaleDown { leaves_membership: bool },
}

/// What an update has to reserve, so that other requests count it before any cache shows it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ToReserve {
    pub(crate) departures: Vec<Departure>,
    pub(crate) archives: Vec<ArchiveClaim>,
}

impl ToReserve {
    pub(crate) fn is_empty(&self) -> bool {
        self.departures.is_empty() && self.archives.is_empty()
    }
}

/// Returns the members that are lost in the worst case if these go while live chaos takes others.
pub(crate) fn with_live_chaos(
    database: GroupId,
    members: &[PodId],
    inventory: &Inventory,
) -> Vec<PodId> {
    if inventory.active().is_empty() {
        return members.to_vec();
    }
    measure_outage(database, &[(members.to_vec(), Mode::All)], inventory).0.witness
}

/// Whether live chaos hits a member of the database, or waits for one.
pub(crate) fn is_under_live_chaos(database: GroupId, inventory: &Inventory) -> bool {
    inventory.active().iter().any(|active| {
        let blast = blast::measure(&active.experiment, inventory);
        blast.impacts.iter().any(|impact| impact.group == database && impact.effect.takes_down())
            || blast.faults.iter().any(|fault| fault.armed && fault.addressable.contains(&database))
    })
}

impl Departure {
    /// Returns the working members that can be away at the same time as these, which are among them.
    /// It is empty if the request adds nothing to what is down already.
    pub(crate) fn worst_case(&self, database: Assessment<'_>, inventory: &Inventory) -> Vec<PodId> {
        let health = database.health();
        let mut gone = self.members.clone();
        // A member that is only reserved may never go, or soon be back. This request would take it in any case.
        gone.retain(|member| health.is_up(*member) || database.is_reserved(*member));

        let mut staying = database.group.members.clone();
        staying.retain(|member| !self.members.contains(member) && !database.is_leaving(*member));
        if matches!(self.manner, Manner::ScaleDown { .. }) && database.is_one_stateful_set() {
            // An earlier scale-down has taken the members above these, even if the cache does not show that yet.
            let ordinal = |member: &PodId| inventory.pod(*member).ordinal();
            if let Some(lowest_to_go) = self.members.iter().map(ordinal).min() {
                staying.retain(|member| ordinal(member) < lowest_to_go);
            }
        }

        // A rollout goes on to the next member as soon as all that stay are Ready. Members that stay away
        // are still gone then, however long that takes. It may have done so just before a reserved member went.
        let goes_on =
            staying.iter().all(|member| health.is_up(*member) || database.is_reserved(*member));
        let meets_rollout = match self.manner {
            Manner::Rollout { is_parallel } => goes_on && is_parallel && !gone.is_empty(),
            Manner::Restart => goes_on,
            Manner::Fence | Manner::ScaleDown { .. } => true,
        };

        // An eviction that is held up names only its pod. It can take the replacement, while the rollout is at the next.
        let outruns_removal =
            self.is_rollout() && self.members.iter().any(|member| database.is_reserved(*member));

        let mut cases: Vec<Vec<PodId>> = Vec::new();
        if (database.is_rolling_out() && meets_rollout) || outruns_removal {
            let may_be_next =
                |member: &&PodId| health.is_up(**member) && !database.is_primary(**member);
            for next in staying.iter().filter(may_be_next) {
                cases.push([&gone[..], &[*next]].concat());
            }
        }
        // Chaos can outlast the turn of the first members, and meet that of any other.
        if self.is_rollout() && is_under_live_chaos(self.database, inventory) {
            cases.extend(staying.iter().map(|member| vec![*member]));
        }
        if !gone.is_empty() {
            cases.push(gone);
        }

        // The case of a member that is down already loses nothing.
        let count_up =
            |lost: &Vec<PodId>| lost.iter().filter(|member| health.is_up(**member)).count();
        let losses = cases.iter().map(|case| with_live_chaos(self.database, case, inventory));
        losses.max_by_key(count_up).unwrap_or_default()
    }

    pub(crate) fn is_rollout(&self) -> bool {
        matches!(self.manner, Manner::Rollout { .. })
    }

    /// Returns the database without the members of [`Self::worst_case`], with the quorum that it then needs.
    pub(crate) fn outlook<'a>(
        &self,
        database: Assessment<'a>,
        gone: &'a [PodId],
        inventory: &Inventory,
    ) -> Outlook<'a> {
        let outlook = database.without(gone);
        if !database.has_fixed_membership() {
            return outlook.without_quorum();
        }

        let leaves_when_stopped = |member: &PodId| inventory.pod(*member).leaves_when_stopped();
        let leaves_membership = self.manner == Manner::ScaleDown { leaves_membership: true }
            || (!self.members.is_empty() && self.members.iter().all(leaves_when_stopped));
        // Only a standby with every commit is promoted, whatever becomes of the membership.
        let needs_successor = outlook.lost_primary().is_some() && database.waits_for_standbys();
        if leaves_membership && !needs_successor {
            outlook.with_votes(database.group.size.saturating_sub(to_u32(self.members.len())))
        } else {
            outlook
        }
    }
}
