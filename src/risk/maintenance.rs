//! Decides whether nodes can be taken down now, in addition to the chaos that is live.

use super::dependencies::left_after;
use super::scheduler::{Moves, Scheduler};
use super::{Domain, Subject, distinct, healthy};
use crate::model::inventory::{DependencyRole, GroupId, Inventory, NodeId, PodId, SoleWriter};
use crate::operators::Promotion;

/// Whether a database keeps serving, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Safety {
    Outage,
    Unknown,
    /// It serves after a failover or a timeout, or without a standby.
    Disrupted,
    Safe,
}

/// The consequence for one database.
pub(crate) struct Consequence {
    pub(crate) group: GroupId,
    pub(crate) safety: Safety,
    pub(crate) evidence: String,
    /// Instruction that moves the primary away beforehand.
    pub(crate) switchover: Option<Promotion>,
    /// What becomes of each member on the lost nodes, once its pod is deleted.
    pub(crate) members: Vec<(PodId, Fate)>,
}

/// Whether a member can start again without its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fate {
    /// No other node can take it.
    Pending,
    /// A spread constraint holds it back for as long as the Node object exists.
    PendingUntilRemoved,
    /// Its volumes were not read.
    Unknown,
    Rescheduled,
}

/// Nodes that are lost together.
struct Outage<'i> {
    inventory: &'i Inventory,
    domains: &'i [(Domain, String)],
    /// The parts left of each dependency that fails with them.
    failed: Vec<Option<usize>>,
    /// Where their pods go while the Node objects exist, and once those are deleted.
    moves: [Moves; 2],
}

/// Returns the consequences of losing all of these domains at once, worst first.
pub(crate) fn lose(inventory: &Inventory, domains: &[(Domain, String)]) -> Vec<Consequence> {
    let is_lost = |node: NodeId| {
        domains.iter().any(|(domain, name)| domain.of_node(inventory.node(node)) == Some(name))
    };
    let nodes: Vec<NodeId> =
        inventory.nodes().map(|(id, _)| id).filter(|id| is_lost(*id)).collect();
    let scheduler = Scheduler::for_drains(inventory);
    let dependencies = inventory.dependencies().iter();
    let outage = Outage {
        inventory,
        domains,
        failed: dependencies.map(|dependency| left_after(dependency, inventory, is_lost)).collect(),
        moves: [Moves::default(), Moves::deleting_nodes()]
            .map(|start| scheduler.drain(&start, &nodes)),
    };
    let mut all: Vec<Consequence> =
        inventory.groups().filter_map(|(id, _)| outage.consequence(id)).collect();
    all.sort_by_key(|consequence| consequence.safety);
    all
}

impl Outage<'_> {
    fn consequence(&self, id: GroupId) -> Option<Consequence> {
        let inventory = self.inventory;
        let place = |pod: &PodId, domain: &Domain| domain.of_pod(*pod, inventory);
        let is_lost = |pod: &PodId| {
            self.domains.iter().any(|(domain, name)| place(pod, domain) == Some(name))
        };
        let is_unplaced =
            |pod: &PodId| self.domains.iter().any(|(domain, _)| place(pod, domain).is_none());
        let (lost, kept): (Vec<PodId>, Vec<PodId>) =
            healthy(&inventory.group(id).members, inventory).into_iter().partition(is_lost);
        let mut consequence = Consequence {
            group: id,
            safety: Safety::Safe,
            evidence: String::new(),
            switchover: None,
            members: lost.iter().map(|pod| (*pod, self.fate(*pod))).collect(),
        };
        let Some(subject) = Subject::of(id, inventory) else {
            consequence.add(Safety::Unknown, "it has volumes, and is not recognized as a database; if it is none, annotate it with `firebreak.dev/database: none`");
            return (inventory.is_unrecognized(id) && !lost.is_empty()).then_some(consequence);
        };
        if subject.health.is_down() && subject.group.members.iter().any(is_lost) {
            consequence.add(
                Safety::Outage,
                "it is down already, and would lose a member that it may need to recover",
            );
            return Some(consequence);
        }

        let lost = self.add_storage(&subject, lost, &mut consequence);
        if !lost.is_empty() {
            consequence.add_loss(&subject, &lost);
        }
        self.add_services(&subject, &lost, &mut consequence);
        if kept.iter().any(is_unplaced) {
            consequence.add(Safety::Unknown, "the placement of some members is unknown");
        }
        (!consequence.evidence.is_empty()).then_some(consequence)
    }

    /// Returns the lost members, and those whose volumes stop.
    fn add_storage(
        &self,
        subject: &Subject<'_>,
        mut lost: Vec<PodId>,
        consequence: &mut Consequence,
    ) -> Vec<PodId> {
        let storage =
            subject.dependencies().filter(|(_, own, _)| own.role == DependencyRole::Storage);
        for (index, dependency, members) in storage {
            let name = &dependency.name;
            if let Some(left) = self.failed[index] {
                consequence.add(
                    Safety::Safe,
                    &format!("{name} stops serving volumes {}", dependency.tally(left)),
                );
                lost.extend(members);
            } else if dependency.parts.is_empty()
                && !members.iter().all(|member| lost.contains(member))
            {
                consequence.add(Safety::Unknown, &format!("the replicas of {name} are unknown"));
            }
        }
        distinct(healthy(&lost, self.inventory))
    }

    fn add_services(&self, subject: &Subject<'_>, lost: &[PodId], consequence: &mut Consequence) {
        let takes_writer = subject.writers().iter().any(|writer| lost.contains(writer));
        for (index, dependency, _) in subject.dependencies() {
            let Some(left) = self.failed[index] else { continue };
            let name = &dependency.name;
            let tally = dependency.tally(left);
            let evidence = match dependency.role {
                DependencyRole::Proxy => format!(
                    "its clients lose {name} {tally}, until a pod of that has started elsewhere"
                ),
                DependencyRole::Operator | DependencyRole::Plugin
                    if takes_writer && consequence.safety != Safety::Outage =>
                {
                    format!(
                        "the failover waits for {name} {tally}, until that has started elsewhere"
                    )
                }
                DependencyRole::Operator | DependencyRole::Plugin | DependencyRole::Storage => {
                    continue;
                }
            };
            consequence.add(Safety::Outage, &evidence);
        }
    }

    fn fate(&self, id: PodId) -> Fate {
        let pod = self.inventory.pod(id);
        let is_unread =
            pod.node.is_some_and(|node| self.inventory.volumes_reach(node, pod).is_none());
        match self.moves.each_ref().map(|moves| moves.is_pending(id)) {
            _ if is_unread => Fate::Unknown,
            [true, true] => Fate::Pending,
            [true, false] => Fate::PendingUntilRemoved,
            [false, _] => Fate::Rescheduled,
        }
    }
}

impl Consequence {
    fn add(&mut self, safety: Safety, evidence: &str) {
        self.safety = self.safety.min(safety);
        if !self.evidence.is_empty() {
            self.evidence += "; ";
        }
        self.evidence += evidence;
    }

    fn add_loss(&mut self, subject: &Subject<'_>, lost: &[PodId]) {
        let loss = subject.lose(lost);
        let safety = if loss.is_outage() {
            Safety::Outage
        } else if loss.harm.is_some() || loss.impact.primary {
            Safety::Disrupted
        } else {
            Safety::Safe
        };
        self.add(safety, &subject.describe(&loss));
        if let Some(doubt) = subject.doubt() {
            self.add(Safety::Unknown, doubt);
        }
        if subject.database.replication.sole_writer == Some(SoleWriter::Unmarked)
            && !loss.is_outage()
        {
            self.add(Safety::Disrupted, "no label marks its primary, so this may cause a failover");
        }
        for assumption in subject.database.assumptions() {
            self.add(Safety::Safe, assumption);
        }
        if subject.database.replication.is_guess && !loss.is_outage() {
            self.add(Safety::Safe, "writes may stall if its replication is synchronous");
        }
        let standby = subject.healthy_standbys().into_iter().find(|pod| !lost.contains(pod));
        let helps = self.safety == Safety::Disrupted && loss.impact.primary;
        self.switchover =
            standby.filter(|_| helps).map(|standby| subject.health.switchover(standby));
    }
}
