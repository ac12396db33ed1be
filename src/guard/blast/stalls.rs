//! Finds the databases whose commits can wait for a member that has gone silent.
//!
//! A killed member closes its connections, and the others continue at once. One that is cut off or
//! frozen closes nothing, so they wait for it until a timeout.

use std::cell::LazyCell;

use super::draw::{Choice, Draw, Victims};
use super::flow::count_u32;
use super::problem::Problem;
use super::reach::{self, ResolvedFault, distinct, ids};
use super::{BlastRadius, nearby_experiments};
use crate::chaos::{Action, Experiment, Fault, FaultTarget, Tool, honors_blade_timeout};
use crate::model::inventory::{CommitWait, Database, GroupId, Inventory, PodId, Writer};

/// Actions that leave a pod's connections open and unanswered, if they take it down.
const SILENCING_ACTIONS: [Action; 11] = [
    Action::NetworkPartition,
    Action::NetworkDelay,
    Action::NetworkLoss,
    Action::NetworkCorrupt,
    Action::NetworkBandwidth,
    Action::IoDelay,
    Action::BlockDelay,
    Action::VolumeLoss,
    Action::NodeRestart,
    Action::NodeStop,
    Action::MachineFault,
];

/// A database whose commits can wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Stall {
    pub(crate) group: GroupId,
    /// Index of a fault that silences a member.
    pub(crate) fault: usize,
    pub(crate) cause: StallCause,
}

/// The silent member that commits wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StallCause {
    /// It may be the primary, which then gets no confirmation.
    Primary(PodId),
    /// It may be a synchronous standby.
    Standby(PodId),
    /// It takes part in every commit.
    Peer(PodId),
    /// Without it, fewer standbys are `left` than a commit `needs`.
    TooFew { left: u32, needs: u32 },
}

/// Returns the databases on which an experiment can stall commits. `blast` is its blast radius.
/// The loss of a node or a zone is an experiment with the action `NodeStop`.
pub(crate) fn stalls(
    experiment: &Experiment,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> Vec<Stall> {
    let own = LazyCell::new(|| reach::resolve_experiment(experiment, inventory));
    let is_silencing = |index: &usize| {
        let fault = experiment.faults.get(*index);
        fault.is_some_and(|fault| silences(fault, experiment.tool))
    };
    let stalls = blast.impacts.iter().filter_map(|impact| {
        let mut faults = impact.faults.iter().copied().filter(is_silencing).peekable();
        faults.peek()?;
        let members = Members::of(impact.group, inventory)?;
        faults.find_map(|fault| {
            Some(Stall { group: impact.group, fault, cause: members.cause(own.get(fault)?, &own)? })
        })
    });
    stalls.collect()
}

fn silences(fault: &Fault, tool: Tool) -> bool {
    // Most pod failures replace the image, which kills. Those that act on a node, and those that
    // ChaosBlade ends by its `timeout`, suspend processes instead.
    let is_freeze = fault.action == Action::PodFailure
        && (matches!(fault.aim, FaultTarget::Nodes(_))
            || tool == Tool::ChaosBlade && honors_blade_timeout(fault));
    fault.effect.takes_down() && (is_freeze || SILENCING_ACTIONS.contains(&fault.action))
}

/// The members of a database whose commits wait for some of them.
struct Members<'i> {
    inventory: &'i Inventory,
    group: GroupId,
    database: &'i Database,
    pods: &'i [PodId],
    /// The primaries, if they are known and the only members that wait.
    primaries: Option<&'i [PodId]>,
}

impl<'i> Members<'i> {
    fn of(group: GroupId, inventory: &'i Inventory) -> Option<Self> {
        let pods = &inventory.group(group).members;
        let database = inventory.group(group).database.as_deref()?;
        let primaries = match (database.replication.waits_for, &database.writer) {
            (CommitWait::Never, _) => return None,
            (CommitWait::All, _) | (_, Writer::Any { .. } | Writer::Unknown { .. }) => None,
            (_, Writer::Known(primaries)) => Some(primaries.as_slice()),
        };
        (pods.len() > 1).then_some(Self { inventory, group, database, pods, primaries })
    }

    /// Returns why commits wait if `fault`, one of the experiment's `own`, silences its victims.
    fn cause(&self, fault: &ResolvedFault, own: &[ResolvedFault]) -> Option<StallCause> {
        let replication = &self.database.replication;
        let silent = self.problem(&self.unreachable(fault));
        let find = |wanted: &dyn Fn(PodId) -> bool| {
            let mut pods = self.pods.iter().copied().filter(|pod| wanted(*pod));
            pods.find(|pod| silent.loss(|lost| lost == pod.0).lost > 0)
        };
        if replication.waits_for == CommitWait::All {
            return find(&|_| true).map(StallCause::Peer);
        }
        let by_standby = find(&|pod| self.confirms(pod)).and_then(|standby| {
            let CommitWait::Any(needs) = replication.waits_for else {
                return Some(StallCause::Standby(standby));
            };
            let left = self.standbys_left(own);
            (left < needs).then_some(StallCause::TooFew { left, needs })
        });
        if by_standby.is_some() || replication.is_guess {
            return by_standby;
        }
        find(&|pod| self.primaries.is_none() || self.is_primary(pod)).map(StallCause::Primary)
    }

    /// Returns the draws of the members that a fault takes away from the primary. In a partition,
    /// those are at the end opposite to the primary, whichever side keeps the quorum.
    fn unreachable(&self, fault: &ResolvedFault) -> Vec<Draw> {
        let (Some(links), Some(_)) = (fault.links(), self.primaries) else {
            return fault.losses().to_vec();
        };
        let Some(Draw { victims: Victims::Cut { from, to }, copies }) = links.get(&self.group)
        else {
            return Vec::new();
        };
        let is_primary = |pod: &u32| self.is_primary(PodId(*pod));
        let standbys = |side: &Choice| {
            let mut side = side.clone();
            side.candidates.retain(|pod| !is_primary(pod));
            Draw { victims: Victims::Pods(side), copies: *copies }
        };
        [(from, to), (to, from)]
            .into_iter()
            .filter(|(end, _)| end.candidates.iter().any(is_primary))
            .map(|(_, opposite)| standbys(opposite))
            .collect()
    }

    /// Returns the number of healthy standbys that can confirm a commit in the worst case of these
    /// faults and all live ones.
    fn standbys_left(&self, own: &[ResolvedFault]) -> u32 {
        let inventory = self.inventory;
        let live: Vec<Vec<ResolvedFault>> = nearby_experiments(&[self.group], inventory)
            .into_iter()
            .filter_map(|index| inventory.active().get(index))
            .map(|active| reach::resolve_live(active, inventory))
            .collect();
        let draws: Vec<Draw> = live
            .iter()
            .map(Vec::as_slice)
            .chain([own])
            .flat_map(|faults| distinct(faults.iter().filter(|fault| fault.takes_down())))
            .flat_map(|fault| self.unreachable(fault))
            .collect();
        let counts = |pod: PodId| self.confirms(pod) && inventory.pod(pod).healthy;
        let lost = self.problem(&draws).loss(|pod| counts(PodId(pod))).lost;
        count_u32(self.pods.iter().filter(|pod| counts(**pod))).saturating_sub(lost)
    }

    fn is_primary(&self, pod: PodId) -> bool {
        self.primaries.is_some_and(|primaries| primaries.contains(&pod))
    }

    fn confirms(&self, pod: PodId) -> bool {
        !self.is_primary(pod) && !self.database.replication.never_confirm.contains(&pod)
    }

    fn problem(&self, draws: &[Draw]) -> Problem {
        Problem::of_group(&ids(self.pods), draws, |pod| self.inventory.nodes_of(PodId(pod)))
    }
}
