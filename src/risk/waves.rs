//! Orders nodes into waves that can be drained together.
//!
//! Each node joins the first wave that has room for it. The order holds if evicted pods go only to
//! nodes that are done, and are healthy again before the next wave.

use std::collections::{BTreeMap, BTreeSet};

use super::budgets::allowed;
use super::loss::Harm;
use super::{Subject, healthy};
use crate::inventory::{GroupId, Inventory, NodeId, PodId};

const CONTROL_PLANE_LABEL: &str = "node-role.kubernetes.io/control-plane";

#[derive(Default)]
pub(crate) struct DrainOrder {
    pub(crate) waves: Vec<Wave>,
    /// The nodes that cannot be drained even alone, with the causes.
    pub(crate) blocked: BTreeMap<NodeId, Vec<String>>,
    /// Assumptions, and drains that will have to wait.
    pub(crate) notes: Vec<String>,
}

#[derive(Default)]
pub(crate) struct Wave {
    pub(crate) nodes: Vec<NodeId>,
    /// The switchovers to do first.
    pub(crate) switchovers: Vec<Switchover>,
    /// The members that it evicts.
    members: BTreeMap<GroupId, Vec<PodId>>,
    /// The amount that it uses of each quota.
    used: BTreeMap<usize, usize>,
}

pub(crate) struct Switchover {
    pub(crate) group: GroupId,
    pub(crate) from: PodId,
    pub(crate) to: PodId,
    pub(crate) instruction: String,
}

struct Planner<'i> {
    inventory: &'i Inventory,
    order: DrainOrder,
    /// Limits on what one wave evicts. A single node may exceed them.
    quotas: Vec<usize>,
    /// The amount that each node uses of each quota.
    usage: BTreeMap<NodeId, BTreeMap<usize, usize>>,
}

/// Returns waves of at most `wave_size` nodes.
pub(crate) fn drain_order(inventory: &Inventory, wave_size: usize) -> DrainOrder {
    let mut planner = Planner {
        inventory,
        order: DrainOrder::default(),
        quotas: Vec::new(),
        usage: BTreeMap::new(),
    };
    planner.limit_by_budgets();
    planner.limit_by_workloads();
    let control_plane =
        inventory.nodes().filter(|(_, node)| node.labels.contains_key(CONTROL_PLANE_LABEL));
    planner.add_quota(1, control_plane.map(|(id, _)| id));
    // Members are usually spread over zones, so the nodes of one zone fit together.
    let mut nodes: Vec<NodeId> = inventory.nodes().map(|(id, _)| id).collect();
    nodes.sort_by_key(|id| &inventory.node(*id).zone);
    for node in nodes {
        planner.place(node, wave_size);
    }
    planner.plan_switchovers();
    planner.order
}

impl Planner<'_> {
    fn add_quota(&mut self, limit: usize, nodes: impl IntoIterator<Item = NodeId>) {
        for node in nodes {
            *self.usage.entry(node).or_default().entry(self.quotas.len()).or_default() += 1;
        }
        self.quotas.push(limit);
    }

    /// Returns the node of each healthy pod that a drain would evict, in ascending order.
    fn hosts(&self, pods: &[PodId]) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = pods
            .iter()
            .map(|pod| self.inventory.pod(*pod))
            .filter(|pod| pod.healthy && self.inventory.group(pod.group).kind != "DaemonSet")
            .filter_map(|pod| pod.node)
            .collect();
        nodes.sort_unstable();
        nodes
    }

    fn block(&mut self, node: NodeId, cause: String) {
        self.order.blocked.entry(node).or_default().push(cause);
    }

    fn limit_by_budgets(&mut self) {
        let inventory = self.inventory;
        let mut covered = BTreeSet::new();
        for budget in
            inventory.budgets().iter().filter(|budget| budget.primary_of(inventory).is_none())
        {
            let name = format!("PodDisruptionBudget {}/{}", budget.namespace, budget.name);
            let mut pods = budget.pods.clone();
            // After its switchover, a primary falls under the budget of the standbys.
            if let Some(subject) =
                pods.first().and_then(|pod| Subject::of(inventory.pod(*pod).group, inventory))
                && !subject.database.standbys.is_empty()
                && subject.database.standbys.iter().all(|pod| pods.contains(pod))
            {
                pods.extend(subject.primaries().iter().filter(|pod| !budget.pods.contains(pod)));
            }
            let twice: Vec<PodId> =
                pods.iter().copied().filter(|pod| !covered.insert(*pod)).collect();
            for same in self.hosts(&twice).chunk_by(PartialEq::eq) {
                self.block(
                    same[0],
                    format!("{name} and another one select the same pod, so it cannot be evicted"),
                );
            }
            let hosts = self.hosts(&pods);
            let limit = allowed(budget, inventory);
            for same in hosts.chunk_by(PartialEq::eq).filter(|same| same.len() > limit) {
                if limit == 0 {
                    self.block(same[0], format!("{name} allows no eviction"));
                } else {
                    let node = &inventory.node(same[0]).name;
                    self.order.notes.push(format!("{name} makes the drain of {node} wait for evicted pods, so it needs a new or finished node for them"));
                }
            }
            self.add_quota(limit, hosts);
        }
    }

    /// Leaves each workload a pod, and takes one node at a time from what is not understood.
    fn limit_by_workloads(&mut self) {
        let inventory = self.inventory;
        for (id, group) in inventory.groups() {
            let doubt = match Subject::of(id, inventory) {
                Some(subject) => {
                    subject.doubt().or(subject.database.assumptions().first().map(String::as_str))
                }
                None => inventory
                    .is_unrecognized(id)
                    .then_some("it has volumes, and is not recognized as a database"),
            };
            let hosts = self.hosts(&group.members);
            if let Some(doubt) = doubt {
                self.order
                    .notes
                    .push(format!("{group} is assumed to survive the loss of one node: {doubt}"));
                self.add_quota(1, hosts);
            } else if hosts.len() > 1 {
                self.add_quota(hosts.len() - 1, hosts);
            }
        }
    }

    fn place(&mut self, node: NodeId, wave_size: usize) {
        let inventory = self.inventory;
        let mut by_group = BTreeMap::<GroupId, Vec<PodId>>::new();
        for pod in healthy(&inventory.node(node).pods, inventory) {
            by_group.entry(inventory.pod(pod).group).or_default().push(pod);
        }
        let hosted: Vec<_> = by_group
            .into_iter()
            .filter_map(|(id, pods)| Some((Subject::of(id, inventory)?, pods)))
            .collect();
        for (subject, pods) in &hosted {
            let loss = subject.lose(pods);
            if loss.is_outage() {
                self.block(node, format!("{}: {}", subject.group, subject.describe(&loss)));
            }
        }
        if self.order.blocked.contains_key(&node) {
            return;
        }
        let usage = self.usage.remove(&node).unwrap_or_default();
        let fits = |wave: &Wave| {
            wave.nodes.len() < wave_size
                && usage.iter().all(|(quota, amount)| {
                    wave.used.get(quota).is_none_or(|used| used + amount <= self.quotas[*quota])
                })
                && hosted.iter().all(|(subject, pods)| wave.spares(subject, pods))
        };
        let waves = &mut self.order.waves;
        let index = waves.iter().position(fits).unwrap_or(waves.len());
        waves.resize_with(waves.len().max(index + 1), Wave::default);
        let wave = &mut waves[index];
        wave.nodes.push(node);
        for (quota, amount) in usage {
            *wave.used.entry(quota).or_default() += amount;
        }
        for (subject, pods) in hosted {
            wave.members.entry(subject.id).or_default().extend(pods);
        }
    }

    /// Moves each primary out of the way, if possible to a member that no later wave evicts.
    fn plan_switchovers(&mut self) {
        let inventory = self.inventory;
        let waves = &mut self.order.waves;
        let wave_of: BTreeMap<PodId, usize> = waves
            .iter()
            .enumerate()
            .flat_map(|(index, wave)| wave.members.values().flatten().map(move |pod| (*pod, index)))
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
                    instruction: subject.switchover(to),
                });
                (primary, done) = (to, index + 1);
            }
        }
    }
}

impl Wave {
    /// Whether a database can lose these members too. An eviction closes connections, so it stalls
    /// no write.
    fn spares(&self, subject: &Subject<'_>, pods: &[PodId]) -> bool {
        self.members.get(&subject.id).is_none_or(|evicted| {
            let loss = subject.lose(&[evicted, pods].concat());
            // One standby becomes the primary, and another has to remain.
            loss.harm <= Some(Harm::StallsWrites) && loss.impact.standbys_left != Some(1)
        })
    }
}
