//! Decides whether nodes can be drained now, and in which order.
//!
//! [`Drains::check`] answers for one set of nodes. `waves` asks it about each node, and groups them.

mod budgets;
mod guard;
mod outage;
mod storage;
mod switchover;
mod waves;
mod notes;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::scheduler::{Moves, Scheduler, is_evicted, is_instance_manager};
use super::{Reason, Safety, Subject, acceptance};
use crate::base::advice::Advice;
use crate::guard::policy::PolicySet;
use crate::model::assessment::{Assessment, Health, VolumeHazard, is_cache, volume_hazard};
use crate::model::inventory::{ACCEPT_RISK, DependencyRole, GroupId, Inventory, NodeId, PodId};
use budgets::Budgets;
use guard::Guard;
pub(crate) use waves::{DrainOrder, PENDING_LABEL, Wave};

/// The cluster whose nodes are to be drained.
pub(crate) struct Drains<'i> {
    inventory: &'i Inventory,
    scheduler: Scheduler<'i>,
    budgets: Budgets<'i>,
    guard: Guard<'i>,
    stored_on: BTreeMap<NodeId, BTreeSet<GroupId>>,
    now: Timestamp,
}

/// Who asks about a drain.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    /// The user does the switchovers first, and no database may go down without an accepted risk.
    Order,
    /// Nothing is done first. What no wait can prevent is only announced, as by the webhook.
    Gate,
}

/// What a drain would do.
#[derive(Default)]
pub(crate) struct DrainCheck {
    pub(crate) obstacles: Vec<Obstacle>,
    pub(crate) outages: Vec<Outage>,
    pub(crate) notes: Vec<String>,
    /// The databases and proxies that are down without the drain.
    pub(crate) down_already: Vec<String>,
    /// The evicted pods that no other node can take.
    pub(crate) pending: Vec<PodId>,
}

/// A reason why a drain would harm a database, or never end.
pub(crate) struct Obstacle {
    pub(crate) message: Advice,
    /// Whether it may end by itself.
    pub(crate) is_passing: bool,
}

/// A database or workload that a drain takes down.
#[derive(Clone)]
pub(crate) struct Outage {
    pub(crate) group: GroupId,
    /// Continues the group's name.
    pub(crate) extent: String,
    /// Whether it is a pod without a controller, which `kubectl drain` removes only with `--force`.
    pub(crate) is_bare: bool,
    /// Whether it is a proxy, without which the clients of a database cannot connect.
    pub(crate) is_proxy: bool,
}

impl Outage {
    pub(crate) fn describe(&self, inventory: &Inventory) -> String {
        format!("{} {}", inventory.group(self.group), self.extent)
    }

    /// That another workload goes down is only announced.
    pub(crate) fn safety(&self, inventory: &Inventory) -> Safety {
        if self.is_proxy || inventory.group(self.group).database.is_some() {
            Safety::Disrupted
        } else {
            Safety::Safe
        }
    }
}

impl DrainCheck {
    pub(crate) fn safety(&self, inventory: &Inventory) -> Safety {
        if !self.obstacles.is_empty() {
            return Safety::Outage;
        }
        self.outages.iter().map(|outage| outage.safety(inventory)).min().unwrap_or(Safety::Safe)
    }

    fn block(&mut self, message: impl Into<Advice>, is_passing: bool) {
        self.obstacles.push(Obstacle { message: message.into(), is_passing });
    }
}

impl<'i> Drains<'i> {
    pub(crate) fn new(inventory: &'i Inventory, policies: &'i PolicySet, now: Timestamp) -> Self {
        Self {
            inventory,
            scheduler: Scheduler::for_drains(inventory),
            budgets: Budgets::of(inventory),
            guard: Guard::new(inventory, policies, now),
            stored_on: storage::databases_by_node(inventory),
            now,
        }
    }

    /// Says whether these nodes may be drained together now.
    pub(crate) fn may_drain(&self, nodes: &[NodeId]) -> DrainCheck {
        let mut check = self.check(nodes, Purpose::Gate);
        for (_, group) in self.inventory.groups().filter(|(_, group)| !group.is_scratch) {
            let health = Health::of(self.inventory, group);
            if health.is_some_and(|health| {
                health.needs_attention() && health.is_serving() == Some(false)
            }) {
                check.down_already.push(group.to_string());
            }
        }
        for dependency in self.inventory.dependencies() {
            if dependency.role == DependencyRole::Proxy
                && dependency.intact(self.inventory).next().is_none()
            {
                check.down_already.push(dependency.name.clone());
            }
        }
        check
    }

    fn check(&self, nodes: &[NodeId], purpose: Purpose) -> DrainCheck {
        let inventory = self.inventory;
        let moves = self.scheduler.drain(&Moves::default(), nodes);
        let mut check = DrainCheck { pending: moves.pending().collect(), ..DrainCheck::default() };
        let mut evicted = Vec::new();
        for node in nodes {
            let before = evicted.len();
            evicted.extend(self.evicted_from(*node));
            if inventory.node(*node).failing && evicted.len() > before {
                let name = &inventory.node(*node).name;
                check.block(
                    format!("{name} is not Ready, so its pods would never finish terminating"),
                    true,
                );
            }
        }
        self.budgets.check(&evicted, &moves, purpose, &mut check);
        self.check_storage(nodes, &mut check);
        let mut by_group = BTreeMap::<GroupId, Vec<PodId>>::new();
        for pod in evicted.into_iter().filter(|pod| inventory.pod(*pod).healthy) {
            by_group.entry(inventory.pod(pod).group).or_default().push(pod);
        }
        for (id, pods) in by_group {
            self.check_erasure(id, &pods, &mut check);
            match Subject::of(id, inventory) {
                Some(subject) => self.check_database(&subject, &pods, &moves, purpose, &mut check),
                None => self.check_workload(id, &pods, &moves, &mut check),
            }
        }
        check
    }

    /// Reports data that would go with the evicted pods. That of a cache, or with an accepted risk, may.
    fn check_erasure(&self, id: GroupId, pods: &[PodId], check: &mut DrainCheck) {
        let inventory = self.inventory;
        let group = inventory.group(id);
        // Nothing shows that the pods of a mere workload replicate.
        let has_copy = |database: Assessment<'_>| database.without(pods).outage().is_none();
        if !volume_hazard(inventory, id).is_some_and(VolumeHazard::goes_with_pod)
            || Assessment::of(inventory, group, self.now).is_some_and(has_copy)
        {
            return;
        }
        let engine = group.database.as_ref().map(|database| database.engine.as_str());
        let reason = Reason::DataNotPersistent;
        let erased = if volume_hazard(inventory, id) == Some(VolumeHazard::HostPath) {
            format!(
                "the drain starts {group} on another node, without its data, which is in a hostPath and on no PersistentVolumeClaim"
            )
        } else {
            format!("the drain erases the data of {group}, which is on no PersistentVolumeClaim")
        };
        if engine.or(inventory.engine_without_volume(id)).is_some_and(is_cache)
            || acceptance::is_accepted(inventory, id, reason, self.now)
        {
            return check.notes.push(erased);
        }
        check.block(
            format!("{erased}; move the data to one, or accept its loss with the annotation {ACCEPT_RISK}{}", reason.name()),
            false,
        );
    }

    fn evicted_from(&self, node: NodeId) -> impl Iterator<Item = PodId> {
        let pods = self.inventory.node(node).pods.iter().copied();
        pods.filter(|pod| is_evicted(self.inventory.pod(*pod)))
    }

    fn check_database(
        &self,
        subject: &Subject<'_>,
        pods: &[PodId],
        moves: &Moves,
        purpose: Purpose,
        check: &mut DrainCheck,
    ) {
        let database = Assessment::of(self.inventory, subject.group, self.now);
        let notes = [
            subject.health.unverified_standbys().filter(|_| purpose != Purpose::Order),
            database.and_then(Assessment::archive_failure),
            database.and_then(Assessment::switchover_warning),
        ];
        check.notes.extend(notes.iter().flatten().map(|note| format!("{}: {note}", subject.group)));
        if !self.check_outage(subject, pods, moves, check) {
            return;
        }
        let primary = subject.primaries().iter().find(|primary| pods.contains(primary));
        // Without a budget that holds it, the primary is evicted before its operator can react.
        let moved_by_operator = primary.filter(|primary| {
            purpose != Purpose::Order
                && subject.settings().leaves_cordoned_node
                && self.budgets.holds_primary(**primary)
        });
        if let Some(primary) = moved_by_operator
            && let Some(obstacle) = self.switchover_obstacle(subject, *primary, pods, moves)
        {
            return check.obstacles.push(obstacle);
        }
        check.notes.extend(moved_by_operator.map(|primary| {
            let name = &self.inventory.pod(*primary).name;
            format!(
                "the operator of {} switches over from {name} once its node is cordoned",
                subject.group
            )
        }));
        let is_switched_first = purpose == Purpose::Order || moved_by_operator.is_some();
        self.guard.check(subject, pods, moves, is_switched_first, check);
    }

    fn check_workload(&self, id: GroupId, pods: &[PodId], moves: &Moves, check: &mut DrainCheck) {
        let Some(mut outage) = self.outage_of_workload(id, pods, moves) else {
            return;
        };
        let inventory = self.inventory;
        let dependencies = inventory.dependencies_in(id);
        let databases = dependencies
            .map(|index| &inventory.dependencies()[index])
            .filter(|dependency| dependency.role == DependencyRole::Proxy)
            .flat_map(|proxy| &proxy.databases);
        let workload = inventory.group(id);
        let reason = Reason::NodeLossTakesProxy;
        for database in databases {
            let group = inventory.group(*database);
            if pods.len() < workload.size as usize {
                let message = format!(
                    "the drain takes the last ready pod of {workload}, so the clients of {group} would lose it; wait for its other pods, or repair them"
                );
                return check.block(message, true);
            }
            outage.is_proxy = true;
            outage.extent = format!("{}, so the clients of {group} lose it", outage.extent);
            if !acceptance::is_accepted(inventory, *database, reason, self.now) {
                let message = format!(
                    "{workload} {}; give it a pod on another node first, or accept the downtime with the annotation `{ACCEPT_RISK}{}: YYYY-MM-DD REASON` on the database",
                    outage.extent,
                    reason.name()
                );
                return check.block(message, false);
            }
        }
        check.outages.push(outage);
    }

    fn outage_of_workload(&self, id: GroupId, pods: &[PodId], moves: &Moves) -> Option<Outage> {
        let inventory = self.inventory;
        let group = inventory.group(id);
        let first = inventory.pod(*pods.first()?);
        if first.owner.is_none() {
            let extent =
                "is deleted for good, because it has no controller; the drain needs --force"
                    .to_owned();
            return Some(Outage { group: id, extent, is_bare: true, is_proxy: false });
        }
        let takes_all = super::healthy(&group.members, inventory).len() == pods.len();
        (takes_all && !is_instance_manager(first) && !self.budgets.keeps_one_of(pods)).then(|| {
            let extent = if ["Job", "CronJob"].contains(&group.kind.as_str()) {
                "is interrupted".to_owned()
            } else {
                self.extent(pods, moves)
            };
            Outage { group: id, extent, is_bare: false, is_proxy: false }
        })
    }

    fn extent(&self, pods: &[PodId], moves: &Moves) -> String {
        match pods {
            [first, ..] if pods.iter().all(|pod| moves.is_pending(*pod)) => {
                format!("is down until {} is back", self.inventory.pod(*first).node_name)
            }
            _ => "is down until it has started on another node".to_owned(),
        }
    }
}
