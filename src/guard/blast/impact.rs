//! Computes the impact of draws on one database, workload or PodDisruptionBudget.

use super::draw::{Draw, sorted};
use super::flow::count_u32;
use super::problem::Problem;
use super::radius::{BudgetImpact, Impact, VoterLoss};
use super::reach::{ResolvedFault, distinct, ids};
use crate::chaos::Effect;
use crate::model::inventory::{Database, Group, GroupId, Inventory, PodId, Quorum, Writer};

/// The faults of the experiment together with those that are already live.
pub(super) struct FaultSet<'a> {
    inventory: &'a Inventory,
    own: &'a [ResolvedFault],
    /// The live experiments, each with its faults.
    live: &'a [Vec<ResolvedFault>],
    /// Draws that take pods down, from all experiments.
    losses: Vec<Draw>,
    /// Draws that hit pods, from this experiment only.
    pub(super) hits: Vec<Draw>,
}

impl<'a> FaultSet<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        own: &'a [ResolvedFault],
        live: &'a [Vec<ResolvedFault>],
    ) -> Self {
        let live_sets = live.iter().map(Vec::as_slice);
        let losses = [own].into_iter().chain(live_sets).flat_map(losses);
        Self {
            inventory,
            own,
            live,
            losses: losses.collect(),
            hits: distinct(own.iter()).flat_map(|reach| reach.draws.iter().cloned()).collect(),
        }
    }

    fn problem(&self, pods: &[PodId], draws: &[Draw]) -> Problem {
        let nodes = |pod: u32| self.inventory.nodes_of(PodId(pod));
        Problem::of_group(&ids(pods), draws, nodes)
    }

    fn healthy(&self, pod: u32) -> bool {
        self.inventory.pod(PodId(pod)).healthy
    }

    fn count_healthy(&self, pods: &[PodId]) -> u32 {
        count_u32(pods.iter().filter(|pod| self.healthy(pod.0)))
    }

    /// Computes the impact of the faults on a group.
    pub(super) fn impact(&self, id: GroupId) -> Impact {
        let group = self.inventory.group(id);
        let members = &group.members;
        let (faults, effects) = self.effects(members);
        let hit = self.problem(members, &self.hits);
        let hits = hit.loss(|_| true);
        // Reuse `hit` if the draws are equal. Most experiments take down every pod that they hit.
        let other = (self.losses != self.hits).then(|| self.problem(members, &self.losses));
        let losses = other.as_ref().unwrap_or(&hit);
        let loss = losses.loss(|pod| self.healthy(pod));
        let healthy = self.count_healthy(members);
        let remaining = healthy.saturating_sub(loss.lost);
        let takes_down = effects.iter().any(|effect| effect.takes_down());
        let database = group.database.as_ref();
        let primary = database.is_some_and(|it| hits_primary(it, &hit));
        let affected_database = database.filter(|_| primary || takes_down);
        let voters_lost = database.filter(|_| takes_down);
        let voters_lost = voters_lost.and_then(|it| self.voters_lost(it, losses));
        Impact {
            group: id,
            size: group.size,
            healthy,
            candidates: self.candidates(members),
            hits: hits.lost,
            lost: loss.lost,
            remaining,
            primary,
            standbys_left: affected_database.and_then(|it| self.standbys_left(it, losses)),
            quorum_kept: keeps_quorum(group, remaining)
                .filter(|_| takes_down)
                .map(|kept| kept && voters_lost.is_none()),
            effect: effects.last().copied().unwrap_or(Effect::Degraded),
            effects,
            faults,
            witness: match &voters_lost {
                Some(voters) if !voters.witness.is_empty() => voters.witness.clone(),
                _ if loss.lost > 0 => pod_ids(loss.witness),
                _ => pod_ids(hits.witness),
            },
            voters_lost,
        }
    }

    /// Returns the first subset of the members that can lose its own quorum.
    fn voters_lost(&self, database: &Database, losses: &Problem) -> Option<VoterLoss> {
        database.voter_sets().iter().find_map(|set| {
            let is_voter = |pod: u32| set.members.binary_search(&PodId(pod)).is_ok();
            let loss = losses.loss(|pod| is_voter(pod) && self.healthy(pod));
            let healthy = set.votes(|pod| self.healthy(pod.0));
            let needs = set.quorum.needs();
            // Each lost voter costs at most one failure domain, and only one that a fault can reach.
            let out_of_reach = set.domains.iter().filter(|domain| {
                domain.iter().all(|pod| self.healthy(pod.0))
                    && losses.loss(|pod| domain.contains(&PodId(pod))).lost == 0
            });
            let remaining = healthy.saturating_sub(loss.lost).max(count_u32(out_of_reach));
            (remaining < needs).then(|| VoterLoss {
                name: set.name.clone(),
                healthy,
                remaining,
                needs,
                witness: pod_ids(loss.witness),
            })
        })
    }

    /// Counts the members that some fault of this experiment selects.
    fn candidates(&self, members: &[PodId]) -> u32 {
        let selected = |pod: &&PodId| {
            let mut reaches = self.own.iter();
            reaches.any(|reach| reach.summary.candidates.binary_search(pod).is_ok())
        };
        count_u32(members.iter().filter(selected))
    }

    /// Returns the indexes of the faults that can hit these pods, and their effects.
    fn effects(&self, members: &[PodId]) -> (Vec<usize>, Vec<Effect>) {
        let effect = |reach: &'a ResolvedFault| reach.effect_on(members);
        let reaching = self.own.iter().map(effect).enumerate();
        let (faults, effects) =
            reaching.filter_map(|(fault, effect)| Some((fault, effect?))).unzip();
        (faults, sorted(effects))
    }

    /// Returns the number of healthy standbys left in the worst draw that takes down or degrades a
    /// primary. If any member may be the primary, none is known to be able to take over.
    fn standbys_left(&self, database: &Database, losses: &Problem) -> Option<u32> {
        let primaries = match (&database.writer, database.quorum) {
            (Writer::Known(primaries), _) => primaries,
            (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => return None,
            (Writer::Any { .. } | Writer::Unknown { .. }, _) => return Some(0),
        };
        let mut standbys = sorted(ids(&database.standbys));
        standbys.retain(|pod| self.healthy(*pod));
        if !self.degrades_primary(primaries) {
            return losses.standbys_left(&ids(primaries), &standbys);
        }
        // Degrading the primary takes no pod down, so it can coincide with any draw.
        let is_standby = |pod: u32| standbys.binary_search(&pod).is_ok();
        let lost = losses.loss(is_standby).lost;
        Some(count_u32(standbys.iter()).saturating_sub(lost))
    }

    /// Whether any fault, of this experiment or a live one, can hit a primary without taking it
    /// down.
    fn degrades_primary(&self, primaries: &[PodId]) -> bool {
        let live = self.live.iter().map(Vec::as_slice);
        let mut sets = [self.own].into_iter().chain(live);
        sets.any(|set| {
            let degrades =
                |one: &&ResolvedFault| one.effect_on(primaries) == Some(Effect::Degraded);
            let mut degrading = set.iter().filter(degrades);
            degrading.any(|one| !shares_draw_with_outage(one, set, primaries))
        })
    }

    /// Returns the worst case for a PodDisruptionBudget, or `None` if no fault that takes pods down
    /// reaches it. Whether a partition takes its pods down depends on their databases and
    /// workloads.
    pub(super) fn budget(&self, index: usize) -> Option<BudgetImpact> {
        let budget = self.inventory.budget(index)?;
        let related = self.with_group_members(&budget.pods);
        let (faults, _) = self.effects(&budget.pods);
        let effect = |fault: &usize| self.own.get(*fault)?.effect_on(&related);
        if !faults.iter().filter_map(effect).any(Effect::takes_down) {
            return None;
        }
        let covered = |pod: u32| budget.pods.binary_search(&PodId(pod)).is_ok();
        let loss =
            self.problem(&related, &self.losses).loss(|pod| covered(pod) && self.healthy(pod));
        let allowed = self.count_healthy(&budget.pods).saturating_sub(budget.min_healthy);
        Some(BudgetImpact { budget: index, lost: loss.lost, allowed, faults })
    }

    /// Returns these pods and all members of their databases and workloads.
    fn with_group_members(&self, pods: &[PodId]) -> Vec<PodId> {
        let groups = pods.iter().map(|pod| self.inventory.pod(*pod).group);
        let groups = sorted(groups.collect()).into_iter();
        let members = groups.flat_map(|id| &self.inventory.group(id).members);
        sorted(members.chain(pods).copied().collect())
    }
}

/// Returns the draws by which one experiment takes pods down.
pub(super) fn losses(reaches: &[ResolvedFault]) -> impl Iterator<Item = Draw> {
    let disruptive = reaches.iter().filter(|reach| reach.takes_down());
    distinct(disruptive).flat_map(ResolvedFault::losses).cloned()
}

/// Whether a fault that shares this one's draw, and reaches as far, takes these pods down.
fn shares_draw_with_outage(reach: &ResolvedFault, all: &[ResolvedFault], pods: &[PodId]) -> bool {
    all.iter().any(|other| {
        other.same_draw == reach.same_draw
            && other.summary.nodes.len() >= reach.summary.nodes.len()
            && other.effect_on(pods).is_some_and(Effect::takes_down)
    })
}

/// Whether a member that may be the primary can be hit. If any member may be the primary and a
/// majority keeps the database serving, the quorum check decides instead.
fn hits_primary(database: &Database, hit: &Problem) -> bool {
    let hits = |primaries: &[PodId]| {
        let is_primary = |pod: u32| primaries.contains(&PodId(pod));
        hit.loss(is_primary).lost > 0
    };
    match (&database.writer, database.quorum) {
        (Writer::Known(primaries), _) => hits(primaries),
        (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => false,
        (Writer::Any { .. } | Writer::Unknown { .. }, _) => hit.loss(|_| true).lost > 0,
    }
}

fn keeps_quorum(group: &Group, remaining: u32) -> Option<bool> {
    let needs = group.database.as_ref()?.quorum.needs();
    (needs > 0).then_some(remaining >= needs)
}

fn pod_ids(ids: Vec<u32>) -> Vec<PodId> {
    ids.into_iter().map(PodId).collect()
}
