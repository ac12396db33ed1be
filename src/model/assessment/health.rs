//! Whether a database serves, whether it could lose a member, and what it is busy with.

use std::time::Duration;

use super::{Assessment, age_of};
use crate::model::inventory::{
    CommitWait, Database, Group, Inventory, PodId, Quorum, RunningBackup, Writer, to_u32,
};
use crate::operators::{DatabaseOperator, Promotion, Settings, Standby};

/// Time after which a running backup is stuck, and no longer keeps its database busy.
const STUCK_AFTER: Duration = Duration::from_hours(48);

/// The health of a database, from its members and from its operator.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Health<'a> {
    inventory: &'a Inventory,
    group: &'a Group,
    database: &'a Database,
}

/// The state of a database in one word. The first that applies is its state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    Paused,
    /// Its operator or its profile reports a problem.
    Unhealthy,
    NoQuorum,
    Busy,
    /// A member is missing or down.
    Degraded,
    Healthy,
}

/// The number of members that work, and of those that should. A run counts the members that it has just read.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MemberCount {
    pub(crate) up: u32,
    pub(crate) size: u32,
}

impl MemberCount {
    /// Counts the members of a database, or the pods of a workload.
    pub(crate) fn of(inventory: &Inventory, group: &Group) -> Self {
        let up = group.members.iter().filter(|member| inventory.pod(**member).healthy).count();
        Self { up: to_u32(up), size: group.size }
    }

    pub(crate) fn is_complete(self) -> bool {
        self.up >= self.size
    }
}

impl<'a> Health<'a> {
    /// Returns `None` for a workload that is no database.
    pub(crate) fn of(inventory: &'a Inventory, group: &'a Group) -> Option<Self> {
        Some(Self { inventory, group, database: group.database.as_deref()? })
    }

    /// Whether a member works. One that is stuck or on a lost node does not, although it is Ready.
    pub(crate) fn is_up(self, member: PodId) -> bool {
        self.inventory.pod(member).healthy
    }

    /// Whether a member is Ready, and known not to replicate.
    pub(crate) fn is_stuck(self, member: PodId) -> bool {
        self.database.replication.stuck.contains(&member)
    }

    /// Returns the clause in which a member that is Ready says why it does not work.
    pub(crate) fn reported_fault(self, member: PodId) -> Option<&'a str> {
        let mut faults = self.database.replication.reported_faults.iter();
        faults.find(|(id, _)| *id == member).map(|(_, fault)| fault.as_str())
    }

    /// Whether a member would not work even if it became Ready. A run reads readiness from the API server, which is
    /// ahead of the inventory.
    pub(crate) fn is_down_despite_readiness(self, member: PodId) -> bool {
        self.is_stuck(member) || self.inventory.pod(member).is_down()
    }

    /// Says why a run can neither start nor count as recovered, even with all members Ready.
    pub(crate) fn problem_despite_readiness(self) -> Option<&'a str> {
        let paused = self.database.paused.then_some("the database is paused");
        paused.or(self.complaint()).or(self.database.doubt.as_deref())
    }

    pub(crate) fn members_up(self) -> impl Iterator<Item = PodId> {
        self.group.members.iter().copied().filter(move |member| self.is_up(*member))
    }

    pub(crate) fn count_up(self) -> u32 {
        MemberCount::of(self.inventory, self.group).up
    }

    pub(crate) fn lacks_members(self) -> bool {
        !MemberCount::of(self.inventory, self.group).is_complete()
    }

    /// Returns the problem that its operator or its profile reports.
    pub(crate) fn complaint(self) -> Option<&'a str> {
        self.database.unhealthy.as_deref()
    }

    /// Says why it is not healthy, if it is not. A paused database is meant to lack its members.
    pub(crate) fn problem(self) -> Option<String> {
        match self.complaint() {
            Some(complaint) => Some(complaint.to_owned()),
            None => {
                (self.lacks_members() && !self.database.paused).then(|| self.describe_members())
            }
        }
    }

    /// Whether it is meant to run, and is not healthy.
    pub(crate) fn needs_attention(self) -> bool {
        !self.database.paused && (self.complaint().is_some() || self.lacks_members())
    }

    pub(crate) fn describe_members(self) -> String {
        let count = format!("{} of {} members are healthy", self.count_up(), self.group.size);
        if let Some((member, fault)) = self.database.replication.reported_faults.first() {
            return format!("{count}; {} is Ready, but {fault}", self.inventory.pod(*member).name);
        }

        match self.names(&self.database.replication.stuck) {
            Some(stuck) => format!(
                "{count}, because {stuck} stayed on an old timeline after the last failover"
            ),
            None => count,
        }
    }

    pub(crate) fn has_quorum(self) -> bool {
        !self.database.replication.has_no_server && self.has_quorum_of(|member| self.is_up(member))
    }

    pub(super) fn has_quorum_of(self, counts: impl Fn(PodId) -> bool) -> bool {
        let counted = self.group.members.iter().filter(|member| counts(**member)).count();
        let mut sets = self.database.voter_sets().iter();
        counted >= self.database.quorum.needs() as usize
            && sets.all(|set| set.votes(&counts) >= set.quorum.needs())
    }

    /// Says how to make a standby the primary.
    pub(crate) fn switchover(self, standby: PodId) -> Promotion {
        // Promoting a replica that is really behind would lose data.
        if self.database.replication.unverified.contains(&standby) {
            let instruction =
                "cordon its node, and wait until the operator has promoted a standby that streams";
            return Promotion::ByHand(instruction.into());
        }

        let operator = DatabaseOperator::of(&self.group.api_group);
        let settings = operator.map_or(&Settings::WORKLOAD, |operator| &operator.settings);
        (settings.switchover)(Standby {
            namespace: &self.group.namespace,
            database: &self.group.name,
            pod: &self.inventory.pod(standby).name,
            is_replication_synchronous: self.database.replication.waits_for != CommitWait::Never,
        })
    }

    /// Whether its members can take writes. That is unknown while its primary is.
    pub(crate) fn is_serving(self) -> Option<bool> {
        match &self.database.writer {
            _ if self.count_up() == 0 || !self.has_quorum() => Some(false),
            Writer::Known(primaries) if !primaries.is_empty() => {
                Some(primaries.iter().any(|primary| self.is_up(*primary)))
            }
            Writer::Unknown { .. } if self.has_only_standbys() => Some(false),
            Writer::Unknown { .. } => None,
            Writer::Known(_) | Writer::Any { .. } => Some(true),
        }
    }

    /// Whether every member that works says that it is a standby. An operator's Services follow those labels, while a
    /// plain workload may have failed over without changing them.
    fn has_only_standbys(self) -> bool {
        DatabaseOperator::of_database(self.group).is_some()
            && self.members_up().all(|member| self.database.standbys.contains(&member))
    }

    /// Whether it is meant to run, and is known to take no writes.
    pub(crate) fn is_down(self) -> bool {
        let Self { inventory, group, database } = self;
        let is_assumed = inventory.is_from_manifests()
            || group.members.iter().any(|member| inventory.pod(*member).assumed);
        let is_meant_to_run = !database.paused && group.size > 0 && !group.is_scratch;

        is_meant_to_run && !is_assumed && self.is_serving() == Some(false)
    }

    /// Returns the member that was last known as the primary, if it is down.
    pub(crate) fn fallen_primary(self) -> Option<PodId> {
        let primary = match &self.database.writer {
            Writer::Known(primaries) if primaries.iter().all(|primary| !self.is_up(*primary)) => {
                primaries.first().copied()
            }
            Writer::Unknown { probable } => *probable,
            Writer::Known(_) | Writer::Any { .. } => None,
        };
        primary.filter(|member| !self.is_up(*member))
    }

    /// Returns how many healthy members other than the primary it can lose now and keep
    /// its quorums, whichever they are.
    pub(crate) fn spare_members(self) -> u32 {
        let Self { group, database, .. } = self;
        if database.replication.has_no_server || self.is_down() {
            return 0;
        }
        let primaries: &[PodId] = match (&database.writer, database.quorum) {
            (Writer::Known(primaries), _) => primaries,
            (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => &[],
            (Writer::Any { .. } | Writer::Unknown { .. }, _) => return 0,
        };
        let counts = |members: &[PodId]| {
            let healthy = members.iter().filter(|id| self.is_up(**id));
            let others = healthy.clone().filter(|id| !primaries.contains(id));
            (to_u32(healthy.count()), to_u32(others.count()))
        };
        // A quorum that survives the loss of all of its other members sets no limit.
        let limit = |(members, votes, quorum): (&[PodId], u32, Quorum)| {
            let (_, others) = counts(members);
            let spare = votes.checked_sub(quorum.needs());
            spare.map_or(Some(0), |spare| (spare < others).then_some(spare))
        };
        let sets = database.voter_sets().iter();
        let sets =
            sets.map(|set| (set.members.as_slice(), set.votes(|id| self.is_up(id)), set.quorum));
        let (healthy, others) = counts(&group.members);
        let all = sets.chain([(group.members.as_slice(), healthy, database.quorum)]);
        all.filter_map(limit).fold(others, u32::min)
    }

    /// Whether it would serve after the loss of any one member. That is unknown without its primary.
    pub(super) fn is_redundant(self) -> Option<bool> {
        let has_spare = self.spare_members() > 0;
        let mut standbys = self.database.standbys.iter();
        match &self.database.writer {
            _ if self.is_serving() == Some(false)
                || self.count_up() <= self.database.quorum.needs().max(1) =>
            {
                Some(false)
            }
            Writer::Unknown { .. } => None,
            Writer::Any { .. } => Some(has_spare),
            Writer::Known(_) => Some(has_spare && standbys.any(|standby| self.is_up(*standby))),
        }
    }

    /// States the assumption on which standbys count that report an old timeline, if any do.
    pub(crate) fn unverified_standbys(self) -> Option<String> {
        let names = self.names(&self.database.replication.unverified)?;
        Some(format!(
            "replication to {names} is assumed, because no report since the last failover shows it; \
             set `spec.probes.readiness.type: streaming` to have it checked"
        ))
    }

    /// States that members of an earlier scale-down count for the quorum, if any do.
    pub(crate) fn former_members(self) -> Option<String> {
        let replication = &self.database.replication;
        if replication.former_members.is_empty() {
            return None;
        }

        let names = replication.former_members.join(" and ");
        Some(if replication.is_scaled_down_without_trace {
            format!("its quorum counts the former members {names}, which a recent scale-down took")
        } else {
            format!(
                "its quorum counts the former members {names}, whose claims are left; \
                 if they were taken out of the membership, delete those claims"
            )
        })
    }

    /// Says so if it is a replica cluster, whose leader is no primary.
    pub(crate) fn replica_remark(self) -> Option<String> {
        let source = self.database.replication.topology.as_ref()?.source_name()?;
        Some(format!(
            "it is a replica cluster of {source}, and takes no writes; the data of its source is not counted"
        ))
    }

    fn names(self, members: &[PodId]) -> Option<String> {
        let names = members.iter().map(|member| self.inventory.pod(*member).name.to_string());
        names.reduce(|all, name| format!("{all} and {name}"))
    }
}

impl<'a> Assessment<'a> {
    pub(crate) fn health(self) -> Health<'a> {
        Health { inventory: self.inventory, group: self.group, database: self.database }
    }

    pub(crate) fn state(self) -> State {
        let health = self.health();
        if self.database.paused {
            State::Paused
        } else if health.complaint().is_some() {
            State::Unhealthy
        } else if !health.has_quorum() {
            State::NoQuorum
        } else if self.operation().is_some() {
            State::Busy
        } else if health.lacks_members() {
            State::Degraded
        } else {
            State::Healthy
        }
    }

    pub(crate) fn is_paused(self) -> bool {
        self.database.paused
    }

    /// Says why it is not healthy and idle, if it is not.
    pub(crate) fn disturbance(self) -> Option<String> {
        let health = self.health();
        let reported =
            health.complaint().or(self.operation()).or(self.is_paused().then_some("it is paused"));
        reported.map(str::to_owned).or_else(|| health.problem())
    }

    /// Describes the backup, restore or other operation in progress. One may be while they cannot be listed.
    #[must_use]
    pub fn operation(self) -> Option<&'a str> {
        let backup = self.running_backup().map(|backup| backup.description.as_str());
        let other = self.database.operation.as_deref();
        let known = if self.database.is_repairing { backup.or(other) } else { other.or(backup) };
        known.or(self.facts().list_error.as_deref())
    }

    /// Whether it is busy only with recovering missing members.
    pub(crate) fn is_repairing(self) -> bool {
        self.database.is_repairing && self.running_backup().is_none()
    }

    pub(super) fn running_backup(self) -> Option<&'a RunningBackup> {
        self.facts().running.iter().find(|backup| self.stuck_for(backup).is_none())
    }

    /// Returns how long a backup has run, if that is too long.
    pub(super) fn stuck_for(self, backup: &RunningBackup) -> Option<Duration> {
        age_of(backup.started?, self.now).filter(|age| *age > STUCK_AFTER)
    }
}
