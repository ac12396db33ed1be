//! What a request leaves of a database. Whether it deletes a pod or a claim, evicts, taints, deletes a node or scales
//! down, it comes to the same: some members are gone. A copy of the database without them answers for all of these.

use super::{Assessment, Primary, VolumeHazard, is_cache, volume_hazard};
use crate::base::object::Object;
use crate::model::inventory::PodCounts;
use crate::model::inventory::{ClaimState, DataVolume, EngineFacts, PodId, Quorum, Writer, to_u32};
use crate::operators::DatabaseOperator;

/// A database without some of its members.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Outlook<'a> {
    database: Assessment<'a>,
    gone: &'a [PodId],
    membership: Membership,
}

/// What becomes of the votes of the members that are gone.
#[derive(Debug, Clone, Copy)]
enum Membership {
    Fixed,
    /// The others form a smaller quorum.
    Shrinks,
    /// A majority is then one of this many votes.
    Votes(u32),
    Unknown,
}

/// Why a database takes no writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(clippy::enum_variant_names, reason = "each names what is missing")]
pub(crate) enum Outage {
    NoMember,
    NoQuorum,
    /// The primary is gone, and no standby can take over.
    NoSuccessor,
}

/// What it means that the members lose their data too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CopyLoss {
    /// The others can rebuild it.
    Spare,
    /// It may have writes that no other member has yet.
    Primary,
    /// Without it, too few members are left to agree on the data.
    Quorum,
    /// No other member is known to have the data.
    Last,
}

impl<'a> Assessment<'a> {
    /// Returns the database while these members are away. With none, that is the database as it is.
    pub(crate) fn without(self, gone: &'a [PodId]) -> Outlook<'a> {
        Outlook { database: self, gone, membership: Membership::Fixed }
    }

    /// Whether the claim of a member is being deleted. It runs on that claim until its pod stops.
    pub(crate) fn is_doomed(self, member: PodId) -> bool {
        let data = self.id().and_then(|id| self.inventory.data(id));
        let mut volumes = data.into_iter().flat_map(|data| &data.volumes);
        volumes.any(|own| own.member == Some(member) && own.state == ClaimState::Terminating)
    }

    /// Whether a member that is down may be the last primary, and so have writes that no other member has.
    fn may_have_led(self, member: PodId) -> bool {
        let facts = self.database;
        // A majority has every acknowledged write.
        if matches!(facts.quorum, Quorum::Majority(_)) {
            return false;
        }
        match facts.writer {
            Writer::Unknown { probable: Some(last_known) } => last_known == member,
            // A crashed primary loses its role, while the standbys keep theirs.
            Writer::Unknown { probable: None } => {
                !facts.standbys.is_empty() && !facts.standbys.contains(&member)
            }
            Writer::Known(_) | Writer::Any { .. } => false,
        }
    }

    /// Whether a volume without a pod may be that of the last primary.
    pub(crate) fn may_be_of_absent_primary(self, volume: &DataVolume) -> bool {
        let facts = self.database;
        if volume.member.is_some()
            || !matches!(facts.writer, Writer::Unknown { .. })
            || matches!(facts.quorum, Quorum::Majority(_))
        {
            return false;
        }
        match self.recorded_primary() {
            Primary::Settled(name) => volume.member_name == name,
            Primary::Changing | Primary::Unknown => !facts.standbys.is_empty(),
        }
    }

    /// Counts the members that work, and whose claims stay.
    pub(crate) fn count_lasting(self) -> u32 {
        to_u32(self.health().members_up().filter(|member| !self.is_doomed(*member)).count())
    }

    /// Whether it would serve after the loss of any one member. One whose claim is being deleted is no reserve.
    pub(crate) fn is_redundant(self) -> Option<bool> {
        if self.count_lasting() <= self.database.quorum.needs().max(1) {
            return Some(false);
        }
        self.health().is_redundant()
    }

    /// Whether a member that has lost its pod is known to go on counting for the quorum. For some engines the
    /// quorum is only the cautious guess that chaos is judged by, which is no evidence against an update.
    pub(crate) fn has_fixed_membership(self) -> bool {
        let is_operated = DatabaseOperator::of_database(self.group).is_some();
        self.database.remembers_members()
            || is_operated && !EngineFacts(self.engine()).leaves_quorum()
    }

    /// Whether all members are pods of one StatefulSet, so that a scale-down takes the highest ordinals.
    pub(crate) fn is_one_stateful_set(self) -> bool {
        let mut owners = self.group.members.iter().map(|member| &self.inventory.pod(*member).owner);
        let Some(Some(first)) = owners.next() else { return false };
        first.kind == "StatefulSet" && owners.all(|owner| owner.as_ref() == Some(first))
    }

    /// Whether any member could take over if it were healthy.
    pub(crate) fn has_standbys(self) -> bool {
        !self.database.standbys.is_empty()
    }

    pub(crate) fn waits_for_standbys(self) -> bool {
        matches!(self.database.quorum, Quorum::Standbys(1..))
    }

    pub(crate) fn is_rolling_out(self) -> bool {
        self.database.replication.is_rolling_out
    }

    /// Whether one of its StatefulSets has stopped or started a pod that the inventory does not show yet.
    pub(crate) fn is_behind(self, workload: &Object) -> bool {
        let mut known = self.database.replication.counts.iter();
        let cached = known.find(|(name, _)| *name == workload.reference().name);
        cached.zip(PodCounts::of(workload)).is_some_and(|((_, cached), present)| *cached != present)
    }

    /// Whether a member counts as down only because an admitted request is about to take it.
    pub(crate) fn is_reserved(self, member: PodId) -> bool {
        self.database.replication.reserved.contains(&member)
    }

    /// Whether it serves no clients already. An outage that only reservations predict may never come.
    pub(crate) fn is_down_already(self) -> bool {
        self.database.replication.reserved.is_empty() && self.without(&[]).outage().is_some()
    }

    /// Whether the member is beyond the size of its StatefulSet.
    pub(crate) fn is_leaving(self, member: PodId) -> bool {
        self.database.replication.leaving.contains(&member)
    }
}

impl Outlook<'_> {
    /// Takes the members out of the membership too, as an operator does when it scales down.
    pub(crate) fn shrunk(self) -> Self {
        Self { membership: Membership::Shrinks, ..self }
    }

    /// Leaves the quorum out, where it is no evidence: the members leave it by themselves, or it is only a guess.
    pub(crate) fn without_quorum(self) -> Self {
        Self { membership: Membership::Unknown, ..self }
    }

    /// Takes members out of the membership, so that this many votes are left.
    pub(crate) fn with_votes(self, votes: u32) -> Self {
        match self.database.database.quorum {
            Quorum::Majority(_) => Self { membership: Membership::Votes(votes), ..self },
            Quorum::AtLeast(_) | Quorum::Standbys(_) | Quorum::None => self.without_quorum(),
        }
    }

    fn stays(self, member: PodId) -> bool {
        self.database.health().is_up(member)
            && !self.gone.contains(&member)
            && !self.database.is_leaving(member)
    }

    /// Counts the members that work.
    pub(crate) fn count_up(self) -> u32 {
        to_u32(self.database.group.members.iter().filter(|member| self.stays(**member)).count())
    }

    /// Returns the number of members without which it has no quorum.
    pub(crate) fn needs(self) -> u32 {
        match self.membership {
            Membership::Votes(votes) => Quorum::Majority(votes).needs(),
            Membership::Fixed | Membership::Shrinks | Membership::Unknown => {
                self.database.database.quorum.needs()
            }
        }
    }

    /// Returns the voters that lack their quorum, or else all members: their name, how many work, and how many must.
    pub(crate) fn tally(&self) -> (&str, u32, u32) {
        for set in self.database.database.voter_sets() {
            let votes = set.votes(|member| self.stays(member));
            if votes < set.quorum.needs() {
                return (&set.name, votes, set.quorum.needs());
            }
        }
        ("members", self.count_up(), self.needs().max(1))
    }

    fn has_quorum_of(self, counts: impl Fn(PodId) -> bool) -> bool {
        match (self.membership, self.database.database.quorum) {
            // Shards do not move to the other members by themselves.
            (Membership::Fixed, _) | (Membership::Shrinks, Quorum::AtLeast(_)) => {
                self.database.health().has_quorum_of(counts)
            }
            (Membership::Votes(_), _) => {
                let members = self.database.group.members.iter();
                to_u32(members.filter(|member| counts(**member)).count()) >= self.needs()
            }
            (Membership::Shrinks | Membership::Unknown, _) => true,
        }
    }

    /// Returns a member that is gone and is known to be the primary.
    pub(crate) fn lost_primary(self) -> Option<PodId> {
        self.gone.iter().copied().find(|member| self.database.is_primary(*member))
    }

    /// Returns the standby that is best fit to take over: on another node than the primary, and on one that stays.
    pub(crate) fn successor(self) -> Option<PodId> {
        let Self { database, .. } = self;
        let node_of = |member: PodId| database.inventory.pod(member).node;
        let standbys = database.database.standbys.iter().copied();
        // A doomed member that is promoted takes the latest writes with it.
        let is_fit = |standby: &PodId| {
            self.stays(*standby) && !database.is_primary(*standby) && !database.is_doomed(*standby)
        };
        standbys.filter(is_fit).min_by_key(|standby| {
            let node = node_of(*standby);
            let is_beside = self.gone.iter().any(|member| node_of(*member) == node);
            (is_beside, node.is_some_and(|node| database.inventory.is_cordoned(node)))
        })
    }

    /// Says why it takes no writes, if it takes none.
    pub(crate) fn outage(self) -> Option<Outage> {
        if self.count_up() == 0 {
            Some(Outage::NoMember)
        } else if !self.has_quorum_of(|member| self.stays(member)) {
            Some(Outage::NoQuorum)
        } else if self.lost_primary().is_some() && self.successor().is_none() {
            Some(Outage::NoSuccessor)
        } else {
            None
        }
    }

    /// Whether the data goes with the pods, and no other member would bring it back.
    pub(crate) fn is_erased(self) -> bool {
        let Self { database, .. } = self;
        let hazard = database.id().and_then(|id| volume_hazard(database.inventory, id));
        // A primary that nothing replaces starts again empty, and its replicas follow it.
        hazard.is_some_and(VolumeHazard::goes_with_pod)
            && !is_cache(database.engine())
            && self.outage().is_some()
    }

    /// Says what is lost if the volumes of the members are destroyed.
    pub(crate) fn copy_loss(self) -> CopyLoss {
        let Self { database, gone, .. } = self;
        let facts = database.database;
        // A doomed member has a copy only until its pod stops.
        let lasts = |member: PodId| self.stays(member) && !database.is_doomed(member);
        let data = database.id().and_then(|id| database.inventory.data(id));
        let mut copies =
            data.into_iter().flat_map(|data| &data.volumes).filter_map(|own| own.member);
        // After a crash of all members, any of them may be the one with the newest rows.
        if facts.replication.has_no_server || !copies.any(lasts) {
            return CopyLoss::Last;
        }
        let takes_live_member = gone.iter().any(|member| database.health().is_up(*member));
        // A member that is down may be the one with which a lost majority comes back.
        let counts_for_quorum =
            takes_live_member || matches!(facts.quorum, Quorum::Majority(_) | Quorum::AtLeast(_));
        if counts_for_quorum && !self.has_quorum_of(lasts) {
            return CopyLoss::Quorum;
        }
        let may_be_primary = match &facts.writer {
            Writer::Known(_) => self.lost_primary().is_some(),
            Writer::Unknown { .. } => {
                takes_live_member || gone.iter().any(|member| database.may_have_led(*member))
            }
            Writer::Any { .. } => false,
        };
        if may_be_primary { CopyLoss::Primary } else { CopyLoss::Spare }
    }
}
