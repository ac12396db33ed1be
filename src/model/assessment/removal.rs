//! Whether a database keeps serving, and keeps its data, while the pod of one member is replaced.

use super::{Archive, Assessment, VolumeHazard, is_cache, volume_hazard};
use crate::model::inventory::{PodId, Writer};
use crate::operators::DatabaseOperator;

/// Why the pod of a member should not go now. The first that applies is reported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum RemovalHazard {
    LastMember,
    LosesQuorum,
    /// It is the primary, and no standby can take over.
    NoSuccessor,
    /// Another member is away, or the database is changing, as the phrase says.
    Unsettled(String),
    /// It is the primary, so writes stop until a standby has taken over.
    Failover,
    /// Nothing shows which member is the primary.
    UnknownPrimary,
}

impl Assessment<'_> {
    pub(crate) fn removal_hazard(self, member: PodId) -> Option<RemovalHazard> {
        let health = self.health();
        let stays = |other: PodId| other != member && health.is_up(other);
        if !health.members_up().any(stays) {
            Some(RemovalHazard::LastMember)
        } else if !health.has_quorum_of(stays) {
            Some(RemovalHazard::LosesQuorum)
        } else if self.is_primary(member) && self.successor(member).is_none() {
            Some(RemovalHazard::NoSuccessor)
        } else if let Some(cause) = self.instability() {
            Some(RemovalHazard::Unsettled(cause))
        } else if self.is_primary(member) {
            Some(RemovalHazard::Failover)
        } else {
            matches!(self.database.writer, Writer::Untold { .. })
                .then_some(RemovalHazard::UnknownPrimary)
        }
    }

    /// Whether the data goes with the pod of a member, and no other member would bring it back.
    pub(crate) fn is_erased_with(self, member: PodId) -> bool {
        let hazard = self.id().and_then(|id| volume_hazard(self.inventory, id));
        hazard.is_some_and(VolumeHazard::goes_with_pod)
            && !is_cache(self.engine())
            && matches!(
                self.removal_hazard(member),
                Some(
                    RemovalHazard::LastMember
                        | RemovalHazard::LosesQuorum
                        | RemovalHazard::NoSuccessor
                )
            )
    }

    /// Says why its members are not settled, if they are not. A failing log archive does not count, and
    /// neither does a backup that cannot finish without it.
    pub(crate) fn instability(self) -> Option<String> {
        let health = self.health();
        if health.lacks_members() {
            return Some(health.describe_members());
        }
        let complaint = health.complaint().filter(|_| !self.facts().is_log_sole_problem);
        let backup = self.running_backup().filter(|_| self.archive_failure().is_none());
        let operation =
            self.database.operation.as_ref().or(backup.map(|backup| &backup.description));
        complaint.or(operation.map(String::as_str)).map(str::to_owned)
    }

    /// Says why its log is not archived, if it is not.
    pub(crate) fn archive_failure(self) -> Option<String> {
        if let Archive::Failing(cause) = self.archive() {
            return Some(cause);
        }
        self.health().complaint().filter(|_| self.facts().is_log_sole_problem).map(str::to_owned)
    }

    /// Warns that its primary would not come back after a switchover.
    pub(crate) fn switchover_warning(self) -> Option<String> {
        DatabaseOperator::of(&self.group.api_group)
            .filter(|operator| operator.settings.archives_before_rejoining)?;
        self.archive_failure()?;
        let primary = self.group.members.iter().find(|member| self.is_primary(**member))?;
        let pod = self.inventory.pod(*primary);
        Some(format!(
            "after a switchover, {} stays down until the archive works, so repair that first, or drain {} last",
            pod.name, pod.node_name
        ))
    }

    /// Whether a member is known to be the primary.
    pub(crate) fn is_primary(self, member: PodId) -> bool {
        matches!(&self.database.writer, Writer::Known(primaries) if primaries.contains(&member))
    }

    /// Returns a standby that can take over from a primary, on another node if there is one.
    pub(crate) fn successor(self, primary: PodId) -> Option<PodId> {
        let node_of = |member: PodId| self.inventory.pod(member).node;
        let standbys = self.database.standbys.iter().copied();
        standbys
            .filter(|standby| self.health().is_up(*standby) && !self.is_primary(*standby))
            .min_by_key(|standby| node_of(*standby) == node_of(primary))
    }
}
