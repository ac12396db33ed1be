//! Whether a database can spare the pods of some members now.

use super::{Archive, Assessment, Outage};
use crate::model::inventory::EngineFacts;
use crate::model::inventory::{PodId, Writer};
use crate::operators::DatabaseOperator;

/// Why the pods of some members should not go now. The first that applies is reported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum RemovalHazard {
    Outage(Outage),
    /// Another member is away, or the database is changing, as the phrase says.
    Unsettled(String),
    /// It is the primary, so writes stop until a standby has taken over.
    Failover,
    /// Nothing shows which member is the primary.
    UnknownPrimary,
}

impl Assessment<'_> {
    pub(crate) fn removal_hazard(self, members: &[PodId]) -> Option<RemovalHazard> {
        let outlook = self.without(members);
        if let Some(outage) = outlook.outage() {
            Some(RemovalHazard::Outage(outage))
        } else if let Some(cause) = self.instability() {
            Some(RemovalHazard::Unsettled(cause))
        } else if outlook.lost_primary().is_some() {
            Some(RemovalHazard::Failover)
        } else {
            matches!(self.database.writer, Writer::Unknown { .. })
                .then_some(RemovalHazard::UnknownPrimary)
        }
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

    /// Whether its primary hands over before it stops, so that a switchover would gain nothing.
    pub(crate) fn hands_over(self) -> bool {
        EngineFacts(self.engine()).hands_over()
    }

    /// Whether a member is known to be the primary.
    pub(crate) fn is_primary(self, member: PodId) -> bool {
        matches!(&self.database.writer, Writer::Known(primaries) if primaries.contains(&member))
    }

    /// Returns the standby to which its operator switches over by itself, once the node of the primary is cordoned.
    /// That operator passes over the standbys on cordoned nodes.
    pub(crate) fn automatic_successor(self, primary: PodId) -> Option<PodId> {
        let operator = DatabaseOperator::of_database(self.group)?;
        let successor = self.without(&[primary]).successor()?;
        let node = self.inventory.pod(successor).node?;
        let stays =
            Some(node) != self.inventory.pod(primary).node && !self.inventory.is_cordoned(node);
        (operator.settings.leaves_cordoned_node && stays).then_some(successor)
    }

    /// Whether its primary is changing, or its operator is about to change that because of a drain.
    pub(crate) fn is_switching_over(self) -> bool {
        if self.database.replication.is_switching {
            return true;
        }
        let Writer::Known(primaries) = &self.database.writer else {
            return false;
        };

        let is_leaving = |primary: &PodId| {
            let node = self.inventory.pod(*primary).node;
            node.is_some_and(|node| self.inventory.is_being_drained(node))
                && self.automatic_successor(*primary).is_some()
        };
        primaries.len() > 1 || primaries.iter().any(is_leaving)
    }
}
