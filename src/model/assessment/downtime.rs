//! Which members of a database are down, since when, and why.

use jiff::Timestamp;
use serde_json::Value;

use super::Assessment;
use crate::base::object::ObjectRef;
use crate::model::inventory::{ContainerTrouble, DataVolume, Pod, PodId};
use crate::operators::{DatabaseOperator, Vitals};

pub(crate) struct DownMember<'a> {
    pub(crate) pod: &'a Pod,
    pub(crate) id: PodId,
    pub(crate) is_primary: bool,
    pub(crate) absence: Absence<'a>,
}

/// Why a member does not work. The first that applies is the cause.
pub(crate) enum Absence<'a> {
    Chaos(&'a ObjectRef),
    NodeLost,
    Terminating,
    Unscheduled,
    Container(&'a ContainerTrouble),
    /// It is Ready, and has stayed on an old timeline.
    Stuck,
    /// It is Ready, but the database says that it does not work, in this clause.
    Reported(&'a str),
    /// It runs, and fails its readiness probe or its profile's check.
    NotReady,
}

impl<'a> Assessment<'a> {
    /// Returns the members that have a pod and do not work, the primary first.
    pub(crate) fn down_members(self) -> Vec<DownMember<'a>> {
        let health = self.health();
        let primary = health.fallen_primary();

        let mut members = Vec::new();
        for &id in self.group.members.iter().filter(|member| !health.is_up(**member)) {
            let pod = self.inventory.pod(id);
            members.push(DownMember {
                pod,
                id,
                is_primary: primary == Some(id),
                absence: self.absence(id),
            });
        }
        members.sort_by_key(|member| !member.is_primary);
        members
    }

    fn absence(self, member: PodId) -> Absence<'a> {
        let inventory = self.inventory;
        let pod = inventory.pod(member);
        let chaos = inventory.active().iter().find(|active| active.lives_in(member, inventory));
        // A container that has just been restarted is not Ready yet, and its last exit says why.
        let trouble = pod
            .troubles
            .iter()
            .max_by_key(|trouble| (trouble.is_stopped, trouble.is_out_of_memory()));
        let is_current = |trouble: &&ContainerTrouble| {
            let exited = trouble.exit.as_ref().and_then(|exit| exit.time);
            trouble.is_stopped
                || exited
                    .zip(pod.ready_since())
                    .is_some_and(|(exited, changed)| exited + EXIT_TO_NOT_READY >= changed)
        };

        if let Some(chaos) = chaos {
            Absence::Chaos(&chaos.experiment.object)
        } else if pod.node.is_some_and(|node| inventory.node(node).failing) {
            Absence::NodeLost
        } else if pod.is_terminating() {
            Absence::Terminating
        } else if pod.node_name.is_empty() && pod.phase == "Pending" {
            Absence::Unscheduled
        } else if self.health().is_stuck(member) {
            Absence::Stuck
        } else if let Some(fault) = self.health().reported_fault(member) {
            Absence::Reported(fault)
        } else if let Some(trouble) = trouble.filter(is_current) {
            Absence::Container(trouble)
        } else {
            Absence::NotReady
        }
    }

    /// Returns when the primary stopped being Ready, or else the last member that is down.
    pub(crate) fn down_since(self) -> Option<Timestamp> {
        let since = |member: &DownMember<'_>| {
            if member.pod.is_ready() { None } else { member.pod.ready_since() }
        };

        let members = self.down_members();
        let of_primary = members.iter().find(|member| member.is_primary).and_then(since);
        of_primary.or_else(|| members.iter().filter_map(since).max())
    }

    /// Returns its operator's resource, and where that shows its troubles.
    pub(crate) fn vitals(self) -> Option<(&'a Value, &'static Vitals)> {
        let resource = self.definition()?.resource.as_deref()?;
        Some((resource.value(), &DatabaseOperator::of_database(self.group)?.settings.vitals))
    }

    pub(crate) fn is_disk_full(self) -> bool {
        self.vitals().is_some_and(|(resource, vitals)| (vitals.is_disk_full)(resource))
    }

    /// Returns the volume on which a member has its write-ahead log.
    pub(crate) fn log_volume(self, member: PodId) -> Option<&'a DataVolume> {
        let volumes = self.inventory.data(self.id()?)?.volumes.iter();
        let own = volumes.filter(|volume| volume.member == Some(member));
        own.min_by_key(|volume| (!volume.claim.ends_with("wal"), volume.claim.len()))
    }
}

/// The time that the kubelet may take to report a pod as not Ready, after its container has stopped.
const EXIT_TO_NOT_READY: jiff::SignedDuration = jiff::SignedDuration::from_secs(60);
