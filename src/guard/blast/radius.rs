//! The blast radius: the computed worst case of one experiment.

use crate::chaos::{Effect, Lifetime};
use crate::model::inventory::{GroupId, NodeId, PodId};

/// The worst case of one experiment, combined with those already live. An upper bound, never an
/// estimate.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct BlastRadius {
    /// Impact on each database or workload that a fault can reach, in inventory order.
    pub impacts: Vec<Impact>,
    /// Reach of each fault, in the order of the experiment's faults.
    pub faults: Vec<FaultReach>,
    /// Number of distinct pods that this experiment alone can hit at once.
    pub pods: u32,
    /// Number of distinct nodes that this experiment can take down, or affect as a whole, at once.
    pub nodes: u32,
    /// Every pod that some draw can hit, ascending.
    pub candidates: Vec<PodId>,
    /// Namespaces of the candidates, sorted.
    pub(crate) namespaces: Vec<String>,
    /// Zones of the candidates' nodes, sorted.
    pub zones: Vec<String>,
    /// The pods of one worst-case draw.
    pub witness: Vec<PodId>,
    /// Longest lifetime among the faults.
    pub(crate) lifetime: Option<Lifetime>,
    /// PodDisruptionBudgets that the worst case would violate or affect.
    pub budgets: Vec<BudgetImpact>,
    /// Items that could not be resolved. Each exceeds every limit.
    pub unknown: Vec<UnresolvedItem>,
    /// Other live experiments that can reach the same databases or workloads, or other units of the
    /// same resource.
    pub concurrent: Vec<ConcurrentExperiment>,
}

/// The pods, nodes and workloads that one fault can reach.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct FaultReach {
    /// Distinct pods that it may hit, ascending.
    pub candidates: Vec<PodId>,
    /// Nodes that it may take down or affect as a whole, ascending.
    pub nodes: Vec<NodeId>,
    /// The first selected pod that uses the host network, if the fault disrupts that network.
    pub on_node_network: Option<PodId>,
    /// Maximum number of pods hit at once.
    pub hits: u32,
    /// Whether the fault matches nothing now and so stays armed.
    pub armed: bool,
    /// Groups whose pods it could match later, if it is armed or repeats on its own.
    pub addressable: Vec<GroupId>,
    /// Indexes, ascending, of the [workloads without
    /// pods](crate::model::inventory::Inventory::empty_workloads) whose pods it could match later.
    pub empty: Vec<usize>,
    /// Whether the tool itself would reject the selection in the current state of the cluster.
    pub fails: bool,
    /// Descriptions of the connections that it would cut, if known.
    pub cuts: Vec<String>,
}

/// Worst-case impact of an experiment on one database or workload.
#[derive(Debug, Clone, PartialEq)]
pub struct Impact {
    /// The database or workload.
    pub group: GroupId,
    /// Desired number of members.
    pub size: u32,
    /// Number of members that are healthy now.
    pub healthy: u32,
    /// Number of members, healthy or not, that are candidates of this experiment.
    pub candidates: u32,
    /// Maximum number of members that this experiment alone can hit at once, with any effect.
    pub hits: u32,
    /// Maximum number of healthy members lost at once, including to live experiments.
    pub lost: u32,
    /// Number of healthy members left in that case.
    pub remaining: u32,
    /// Whether a member that may be the primary can be hit.
    pub primary: bool,
    /// Minimum number of healthy standbys left by a draw that takes down or degrades a primary, in
    /// this experiment or a live one. `None` if no draw does, or if this experiment can neither hit
    /// a primary nor take down any member.
    pub standbys_left: Option<u32>,
    /// Whether enough members remain to serve. `None` if the group needs no quorum, or if this
    /// experiment takes down no member.
    pub quorum_kept: Option<bool>,
    /// The quorum of a subset of the members that the worst case for that subset loses, if any.
    pub(crate) voters_lost: Option<VoterLoss>,
    /// The worst effect on a member.
    pub effect: Effect,
    /// Every effect on a member, sorted.
    pub effects: Vec<Effect>,
    /// Indexes of the experiment's faults that reach it.
    pub faults: Vec<usize>,
    /// The healthy members lost in one worst-case draw.
    pub witness: Vec<PodId>,
}

/// Worst case for a subset of a database's members that has its own quorum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct VoterLoss {
    /// Plural noun for the voters, such as `controllers`.
    pub(crate) name: String,
    /// Number of voters that are healthy now.
    pub(crate) healthy: u32,
    /// Number of healthy voters left.
    pub(crate) remaining: u32,
    /// Number of voters that must remain.
    pub(crate) needs: u32,
    /// The voters lost.
    pub(crate) witness: Vec<PodId>,
}

/// Worst-case impact on a PodDisruptionBudget.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BudgetImpact {
    /// Index into the inventory's budgets.
    pub budget: usize,
    /// Maximum number of its healthy pods lost at once.
    pub lost: u32,
    /// Number of disruptions that it currently allows.
    pub allowed: u32,
    /// Indexes of the experiment's faults that reach it.
    pub(crate) faults: Vec<usize>,
}

/// A part of an experiment, or a live object, that could not be resolved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnresolvedItem {
    /// Index of the fault; `None` for a live object in the cluster.
    pub(crate) fault: Option<usize>,
    /// Human-readable description of the problem.
    pub what: String,
}

/// Another live experiment that can reach the same group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConcurrentExperiment {
    /// Index into the inventory's active experiments.
    pub active: usize,
    /// The group that both reach. The other experiment may instead reach another unit of the same
    /// resource.
    pub group: GroupId,
}
