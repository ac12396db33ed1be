//! Orders nodes into waves that can be drained together.
//!
//! Each node joins the first wave that has room for it. Only the first wave is certain, because the
//! scheduler decides where its pods go. The others are a forecast.

use std::collections::{BTreeMap, BTreeSet};

use super::budgets::storage_system;
use super::notes::MissingNodes;
use super::{DrainCheck, Drains, Obstacle, Outage, Purpose};
use crate::model::inventory::{GroupId, Node, NodeId, PodId};
use crate::operators::Promotion;
use crate::risk::scheduler::{Moves, is_evicted};
use crate::risk::{Domain, Subject};

/// Label of the nodes that an upgrade has yet to drain.
pub(crate) const PENDING_LABEL: &str = "firebreak.dev/drain";
const CONTROL_PLANE_LABELS: [&str; 2] =
    ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"];

#[derive(Default)]
pub(crate) struct DrainOrder {
    /// Whether it covers only the nodes with [`PENDING_LABEL`].
    pub(crate) is_resumed: bool,
    pub(crate) waves: Vec<Wave>,
    /// The nodes that cannot be drained even alone.
    pub(crate) blocked: BTreeMap<NodeId, Vec<Obstacle>>,
    pub(crate) missing_nodes: Vec<MissingNodes>,
    /// The databases whose members may come to share a domain.
    pub(crate) less_spread: Vec<(GroupId, Domain)>,
    pub(crate) notes: Vec<String>,
}

#[derive(Default)]
pub(crate) struct Wave {
    pub(crate) nodes: Vec<NodeId>,
    /// The switchovers to do first.
    pub(crate) switchovers: Vec<Switchover>,
    pub(crate) outages: Vec<Outage>,
    /// The healthy pods that it evicts.
    members: Vec<PodId>,
    /// The amount that it uses of each quota.
    used: BTreeMap<usize, usize>,
    moves: Moves,
    /// Whether it is a control plane node, which goes alone.
    is_closed: bool,
}

pub(crate) struct Switchover {
    pub(crate) group: GroupId,
    pub(crate) from: PodId,
    pub(crate) to: PodId,
    pub(crate) instruction: Promotion,
}

struct Planner<'d, 'i> {
    drains: &'d Drains<'i>,
    order: DrainOrder,
    /// Limits on what one wave evicts. A single node may exceed them.
    quotas: Vec<usize>,
    /// The amount that each node uses of each quota.
    usage: BTreeMap<NodeId, BTreeMap<usize, usize>>,
}

fn is_control_plane(node: &Node) -> bool {
    CONTROL_PLANE_LABELS.iter().any(|label| node.labels.contains_key(label))
}

impl Drains<'_> {
    /// Returns waves of at most `wave_size` nodes.
    pub(crate) fn order(&self, wave_size: usize) -> DrainOrder {
        let inventory = self.inventory;
        let is_pending = |node: &Node| node.labels.contains_key(PENDING_LABEL);
        let is_resumed = inventory.nodes().any(|(_, node)| is_pending(node));
        let left = inventory.nodes().filter(|(_, node)| !is_resumed || is_pending(node));
        let mut nodes: Vec<NodeId> = left.map(|(id, _)| id).collect();
        // A kubelet must not be newer than any API server. A cordoned node takes no pods until it is done.
        nodes.sort_by_key(|id| {
            let node = inventory.node(*id);
            (!is_control_plane(node), !inventory.is_cordoned(*id), &node.zone)
        });
        let order = DrainOrder { is_resumed, ..DrainOrder::default() };
        let mut planner =
            Planner { drains: self, order, quotas: Vec::new(), usage: BTreeMap::new() };
        planner.limit_by_nodes(wave_size);
        planner.limit_by_pods();
        let mut pending = Vec::new();
        for node in &nodes {
            let mut check = self.check(&[*node], Purpose::Order);
            check.obstacles.extend(planner.control_plane_obstacle(*node));
            if check.obstacles.is_empty() {
                planner.place(*node, check);
            } else {
                pending.push(check.pending);
                planner.order.blocked.insert(*node, check.obstacles);
            }
        }
        planner.plan_switchovers();
        let mut order = planner.order;
        pending.extend(order.waves.iter().map(|wave| wave.moves.pending().collect()));
        order.missing_nodes = self.missing_nodes(&pending);
        self.add_notes(&nodes, &mut order);
        order
    }
}

impl Planner<'_, '_> {
    fn add_quota(&mut self, limit: usize, nodes: impl IntoIterator<Item = NodeId>) {
        for node in nodes {
            *self.usage.entry(node).or_default().entry(self.quotas.len()).or_default() += 1;
        }
        self.quotas.push(limit);
    }

    /// Returns the node of each healthy pod that a drain would evict.
    fn hosts(&self, pods: &[PodId]) -> Vec<NodeId> {
        let pods = pods.iter().map(|pod| self.drains.inventory.pod(*pod));
        pods.filter(|pod| pod.healthy && is_evicted(pod)).filter_map(|pod| pod.node).collect()
    }

    /// Leaves half of the workers of each zone schedulable, so that pods can stay in their zones.
    fn limit_by_nodes(&mut self, wave_size: usize) {
        let drains = self.drains;
        let is_worker = |node: &NodeId| !is_control_plane(drains.inventory.node(*node));
        let workers: Vec<NodeId> =
            drains.inventory.nodes().map(|(id, _)| id).filter(is_worker).collect();
        self.add_quota(wave_size.min(workers.len().saturating_sub(1)), workers);
        for nodes in drains.scheduler.zones.values() {
            let workers: Vec<NodeId> = nodes.iter().copied().filter(is_worker).collect();
            self.add_quota(workers.len() / 2, workers);
        }
    }

    /// Keeps every budget, and leaves each workload a pod. A database with its proxies, or a storage
    /// system, loses one node at a time, because a second eviction would wait for the first.
    fn limit_by_pods(&mut self) {
        let drains = self.drains;
        let inventory = drains.inventory;
        for budget in &drains.budgets.all {
            self.add_quota(budget.allowed, self.hosts(&budget.pods));
        }
        let mut one_at_a_time = BTreeMap::<[&str; 4], BTreeSet<NodeId>>::new();
        for (id, group) in inventory.groups() {
            let hosts = self.hosts(&group.members);
            let system = group.members.first().and_then(|pod| storage_system(inventory.pod(*pod)));
            let subject = Subject::of(id, inventory);
            let doubt = match &subject {
                Some(subject) => {
                    subject.doubt().or(subject.database.assumptions().first().map(String::as_str))
                }
                None => inventory
                    .is_unrecognized(id)
                    .then_some("it has volumes, and is not recognized as a database"),
            };
            // A lone pod survives no loss of its node, whatever it runs.
            self.order.notes.extend(doubt.filter(|_| group.members.len() > 1).map(|doubt| {
                format!("{group} is assumed to survive the loss of one node: {doubt}")
            }));
            if subject.is_some() || doubt.is_some() || system.is_some() {
                let nodes = one_at_a_time
                    .entry(system.map_or(group.resource(), |name| [name; 4]))
                    .or_default();
                nodes.extend(hosts.into_iter().chain(self.hosts(&inventory.proxies_of(id))));
            } else if hosts.len() > 1 {
                self.add_quota(hosts.len() - 1, hosts);
            }
        }
        for nodes in one_at_a_time.into_values() {
            self.add_quota(1, nodes);
        }
    }

    /// Holds a worker back while a control plane node is blocked.
    fn control_plane_obstacle(&self, node: NodeId) -> Option<Obstacle> {
        let inventory = self.drains.inventory;
        let mut blocked = self.order.blocked.keys().map(|id| inventory.node(*id));
        let first = blocked.find(|other| is_control_plane(other))?;
        (!is_control_plane(inventory.node(node))).then(|| Obstacle {
            message: format!("the control plane comes first, and {} is blocked", first.name).into(),
            is_passing: false,
        })
    }

    /// Adds a node to the first wave in which it exceeds no quota, and leaves no more pods Pending
    /// than it would alone.
    fn place(&mut self, node: NodeId, alone: DrainCheck) {
        let drains = self.drains;
        let is_closed = is_control_plane(drains.inventory.node(node));
        let usage = self.usage.remove(&node).unwrap_or_default();
        let joined = |wave: &Wave| {
            let is_within = |(quota, amount): (&usize, &usize)| {
                wave.used.get(quota).is_none_or(|used| used + amount <= self.quotas[*quota])
            };
            (!is_closed && !wave.is_closed && usage.iter().all(is_within)).then_some(())?;
            let moves = drains.scheduler.drain(&wave.moves, &[node]);
            let is_expected = |pod| wave.moves.is_pending(pod) || alone.pending.contains(&pod);
            let strands_none = moves.pending().all(is_expected);
            strands_none.then_some(moves)
        };
        let waves = &mut self.order.waves;
        let found = waves.iter().enumerate().find_map(|(index, wave)| Some((index, joined(wave)?)));
        let (index, moves) = found
            .unwrap_or_else(|| (waves.len(), drains.scheduler.drain(&Moves::default(), &[node])));
        waves.resize_with(waves.len().max(index + 1), Wave::default);
        let wave = &mut waves[index];
        wave.moves = moves;
        wave.is_closed = is_closed;
        wave.nodes.push(node);
        wave.outages.extend(alone.outages);
        wave.members
            .extend(drains.evicted_from(node).filter(|pod| drains.inventory.pod(*pod).healthy));
        for (quota, amount) in usage {
            *wave.used.entry(quota).or_default() += amount;
        }
        for note in alone.notes {
            if !self.order.notes.contains(&note) {
                self.order.notes.push(note);
            }
        }
    }

    /// Moves each primary out of the way, if possible to a member that no later wave evicts.
    fn plan_switchovers(&mut self) {
        let inventory = self.drains.inventory;
        let waves = &mut self.order.waves;
        let wave_of: BTreeMap<PodId, usize> = waves
            .iter()
            .enumerate()
            .flat_map(|(index, wave)| wave.members.iter().map(move |pod| (*pod, index)))
            .collect();
        for subject in inventory.groups().filter_map(|(id, _)| Subject::of(id, inventory)) {
            let &[mut primary] = subject.primaries() else {
                if !subject.primaries().is_empty() {
                    self.order.notes.push(format!(
                        "{} has several primaries, so no switchover is planned",
                        subject.group
                    ));
                }
                continue;
            };
            let mut candidates = subject.healthy_standbys();
            let mut done = 0;
            candidates.push(primary);
            while let Some(&index) = wave_of.get(&primary)
                && index >= done
            {
                let next_eviction = |pod: &PodId| {
                    wave_of.get(pod).copied().filter(|wave| *wave >= index).unwrap_or(usize::MAX)
                };
                let Some(to) = candidates
                    .iter()
                    .copied()
                    .filter(|pod| next_eviction(pod) > index)
                    .max_by_key(next_eviction)
                else {
                    break;
                };
                waves[index].switchovers.push(Switchover {
                    group: subject.id,
                    from: primary,
                    to,
                    instruction: subject.health.switchover(to),
                });
                (primary, done) = (to, index + 1);
            }
        }
    }
}
