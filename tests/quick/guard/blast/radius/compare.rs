//! Compares a measured blast radius with brute force.

use std::collections::BTreeSet;
use std::fmt::Debug;

use firebreak::chaos::{Effect, Experiment, Fault, FaultTarget, Lifetime, Target};
use firebreak::guard::blast::{BlastRadius, BudgetImpact, Impact};
use firebreak::model::inventory::{Database, Inventory, PodId, Quorum, Writer};

use super::links::LinkModel;
use super::oracle::{
    Draw, PRIMARY_DEGRADED, Pods, State, States, draws, hits, live, max_nodes, set, states,
};

/// Result of a comparison, which stops at the first difference.
pub(super) type CheckResult = Result<(), String>;

fn check_eq<T: PartialEq + Debug>(label: &str, found: &T, expected: &T) -> CheckResult {
    if found == expected {
        return Ok(());
    }
    Err(format!("{label}: found {found:?}, brute force {expected:?}"))
}

pub(super) fn check_at_least<T: PartialOrd + Debug + Copy>(
    label: &str,
    found: T,
    min: T,
) -> CheckResult {
    if found >= min {
        return Ok(());
    }
    Err(format!("{label}: found {found:?}, brute force at least {min:?}"))
}

/// Brute-force model of an experiment in an inventory.
pub(super) struct BruteForce<'a> {
    experiment: &'a Experiment,
    inventory: &'a Inventory,
    own: Vec<Draw>,
    /// Draws of the experiment and of all live experiments.
    all: Vec<Draw>,
    /// Draws of each fault in isolation.
    alone: Vec<Vec<Draw>>,
    live: Vec<Vec<Draw>>,
    healthy: Pods,
}

impl<'a> BruteForce<'a> {
    pub(super) fn new(experiment: &'a Experiment, inventory: &'a Inventory) -> Self {
        let Experiment { faults, tool, .. } = experiment;
        let own = draws(faults, *tool, inventory);
        let live: Vec<_> = inventory.active().iter().map(|it| live(it, inventory)).collect();
        let alone = faults.iter().map(|fault| draws(std::slice::from_ref(fault), *tool, inventory));
        let healthy = inventory.pods().filter(|(_, pod)| pod.healthy);
        Self {
            experiment,
            inventory,
            all: own.iter().chain(live.iter().flatten()).cloned().collect(),
            alone: alone.collect(),
            healthy: healthy.fold(0, |set, (id, _)| set | 1 << id.0),
            own,
            live,
        }
    }

    /// Checks that the blast radius matches brute force.
    pub(super) fn check(&self, found: &BlastRadius) -> CheckResult {
        let is_node_wide = self.all.iter().any(Draw::is_node_wide);
        if self.all.iter().any(Draw::is_partition) {
            if !is_node_wide {
                self.check_armed(found)?;
            }
            let model = LinkModel {
                inventory: self.inventory,
                own: &self.own,
                all: &self.all,
                healthy: self.healthy,
            };
            return model.check(found);
        }
        if is_node_wide {
            return self.check_upper_bound(found);
        }
        let candidates = selected_pods(&self.own);
        check_eq("candidates", &set(&found.candidates), &candidates)?;
        let all = hits(&self.own, Pods::MAX);
        check_eq("pods", &found.pods, &max_count(&all, Pods::MAX))?;
        check_witness("pods", &found.witness, found.pods, &all)?;
        check_eq("nodes", &found.nodes, &max_nodes(&self.own))?;
        for (reach, alone) in found.faults.iter().zip(&self.alone) {
            let alone = hits(alone, Pods::MAX);
            check_eq("hits per fault", &reach.hits, &max_count(&alone, Pods::MAX))?;
        }
        self.check_armed(found)?;
        let groups = self.groups(candidates);
        let impacts = found.impacts.iter().map(|it| it.group.0).collect();
        check_eq("groups", &impacts, &groups)?;
        found.impacts.iter().try_for_each(|impact| self.check_impact(impact))?;
        self.check_budgets(&found.budgets)?;
        let concurrent = found.concurrent.iter().map(|it| (it.active, it.group.0));
        let expected = self.live.iter().enumerate().flat_map(|(at, draws)| {
            let both = &self.groups(selected_pods(draws)) & &groups;
            both.into_iter().map(move |group| (at, group))
        });
        check_eq("concurrent", &concurrent.collect::<Vec<_>>(), &expected.collect())
    }

    fn check_armed(&self, found: &BlastRadius) -> CheckResult {
        let mut faults = self.experiment.faults.iter().zip(&self.alone).zip(&found.faults);
        faults.try_for_each(|((fault, alone), reach)| {
            check_eq("armed", &reach.armed, &is_armed(fault, alone, reach.nodes.len()))
        })
    }

    /// Checks that the measurement is an upper bound, which is all it claims for node-wide faults.
    fn check_upper_bound(&self, found: &BlastRadius) -> CheckResult {
        let candidates = selected_pods(&self.own);
        check_at_least("candidates", set(&found.candidates) & candidates, candidates)?;
        check_at_least("pods", found.pods, max_count(&hits(&self.own, Pods::MAX), Pods::MAX))?;
        for group in self.groups(candidates) {
            let mut impacts = found.impacts.iter();
            let Some(impact) = impacts.find(|it| it.group.0 == group) else {
                return Err(format!("no impact reported for group {group}"));
            };
            let members = set(&self.inventory.group(impact.group).members);
            let hit = max_count(&hits(&self.own, members), members);
            let lost = max_count(&states(&self.all, members, 0), self.healthy);
            check_at_least("hits", impact.hits, hit)?;
            check_at_least("lost", impact.lost, lost)?;
            let effects = self.own.iter().flat_map(|draw| draw.effects_on(members));
            check_at_least("effect", Some(impact.effect), effects.max())?;
        }
        Ok(())
    }

    fn groups(&self, pods: Pods) -> BTreeSet<u32> {
        let listed = self.inventory.pods().filter(|(id, _)| pods >> id.0 & 1 == 1);
        listed.map(|(_, pod)| pod.group.0).collect()
    }

    fn check_impact(&self, found: &Impact) -> CheckResult {
        let group = self.inventory.group(found.group);
        let members = set(&group.members);
        let database = group.database.as_ref();
        let primaries = match database.map(|it| &it.writer) {
            Some(Writer::Known(writers)) => set(writers),
            Some(Writer::Any { .. } | Writer::Unknown { .. }) | None => 0,
        };
        let states = states(&self.all, members, primaries);
        let hits = hits(&self.own, members);
        let lost = max_count(&states, self.healthy);
        let healthy = (members & self.healthy).count_ones();
        check_eq("healthy", &found.healthy, &healthy)?;
        check_eq(
            "candidates",
            &found.candidates,
            &(selected_pods(&self.own) & members).count_ones(),
        )?;
        check_eq("hits", &found.hits, &max_count(&hits, members))?;
        check_eq("lost", &found.lost, &lost)?;
        check_eq("remaining", &found.remaining, &(healthy - lost))?;
        if lost > 0 {
            check_eq("unhealthy pods in witness", &(set(&found.witness) & !self.healthy), &0)?;
            check_witness("lost", &found.witness, lost, &states)?;
        } else {
            check_witness("hits", &found.witness, found.hits, &hits)?;
        }
        self.check_effects(found, members)?;
        let takes_down = self.own.iter().any(|draw| draw.takes_down(members));
        self.check_database(found, members, &states, primaries, takes_down)?;
        let quorum_holds = database.filter(|_| takes_down);
        let quorum_holds = quorum_holds.and_then(|it| has_quorum(it.quorum, healthy - lost));
        check_eq("quorum kept", &found.quorum_kept, &quorum_holds)
    }

    fn check_effects(&self, found: &Impact, members: Pods) -> CheckResult {
        let of = |draws: &Vec<Draw>| draws.iter().flat_map(|draw| draw.effects_on(members)).max();
        let alone: Vec<Option<Effect>> = self.alone.iter().map(of).collect();
        let reaching = (0..alone.len()).filter(|at| alone[*at].is_some());
        check_eq("faults", &found.faults, &reaching.collect())?;
        let effects: BTreeSet<Effect> = alone.into_iter().flatten().collect();
        let worst = effects.last().copied().unwrap_or(Effect::Degraded);
        check_eq("effect", &found.effect, &worst)?;
        check_eq("effects", &found.effects, &effects.into_iter().collect())
    }

    /// Checks the results for a database's primary and standbys.
    fn check_database(
        &self,
        found: &Impact,
        members: Pods,
        states: &States,
        primaries: Pods,
        takes_down: bool,
    ) -> CheckResult {
        let Some(database) = &self.inventory.group(found.group).database else {
            check_eq("primary of a workload", &found.primary, &false)?;
            return check_eq("standbys of a workload", &found.standbys_left, &None);
        };
        let reach = self.own.iter().fold(0, |all, draw| all | draw.reach());
        let writers = possible_writers(database, members);
        let primary = reach & writers != 0;
        check_eq("primary", &found.primary, &primary)?;
        let standbys = set(&database.standbys) & self.healthy;
        let left = match database.writer {
            Writer::Known(_) if primary || takes_down => states
                .iter()
                .filter(|state| state & (primaries | PRIMARY_DEGRADED) != 0)
                .map(|state| (standbys & !state).count_ones())
                .min(),
            Writer::Known(_) => None,
            Writer::Any { .. } | Writer::Unknown { .. } => primary.then_some(0),
        };
        check_eq("standbys left", &found.standbys_left, &left)
    }

    fn check_budgets(&self, found: &[BudgetImpact]) -> CheckResult {
        let budgets = self.inventory.budgets().iter().enumerate();
        let expected: Vec<_> = budgets
            .filter_map(|(at, budget)| {
                let covered = set(&budget.pods);
                let related = self.with_group_members(&budget.pods);
                let reaching = |draw: &&Draw| draw.reach() & covered != 0;
                let mut reaching = self.own.iter().filter(reaching);
                reaching.any(|draw| draw.takes_down(related)).then(|| {
                    let healthy = covered & self.healthy;
                    let lost = max_count(&states(&self.all, related, 0), healthy);
                    let allowed = healthy.count_ones().saturating_sub(budget.min_healthy);
                    (at, lost, allowed)
                })
            })
            .collect();
        let found: Vec<_> = found.iter().map(|it| (it.budget, it.lost, it.allowed)).collect();
        check_eq("budgets", &found, &expected)
    }

    /// Returns these pods plus all members of their databases and workloads.
    fn with_group_members(&self, pods: &[PodId]) -> Pods {
        let groups = pods.iter().map(|id| self.inventory.pod(*id).group);
        groups.fold(set(pods), |related, id| related | set(&self.inventory.group(id).members))
    }
}

fn selected_pods(draws: &[Draw]) -> Pods {
    draws.iter().fold(0, |all, draw| all | draw.selected())
}

fn max_count(states: &States, counted: Pods) -> u32 {
    let lost = states.iter().map(|state: State| (state & !PRIMARY_DEGRADED & counted).count_ones());
    lost.max().unwrap_or(0)
}

/// Checks that a witness has the reported size and is a subset of some joint draw.
fn check_witness(label: &str, witness: &[PodId], size: u32, states: &States) -> CheckResult {
    let pods = set(witness);
    let fits = pods.count_ones() == size && witness.len() == size as usize;
    if fits && states.iter().any(|state| state & pods == pods) {
        return Ok(());
    }
    Err(format!("{label}: witness {witness:?} is not {size} pods of one joint draw"))
}

fn is_armed(fault: &Fault, draws: &[Draw], nodes: usize) -> bool {
    let outside = |target: &Target| {
        let queries = &target.selection.queries;
        !queries.is_empty() && queries.iter().all(|query| query.addresses.is_some())
    };
    let Some(draw) = draws.first().filter(|_| fault.lifetime != Lifetime::Never) else {
        return false;
    };
    match &fault.aim {
        FaultTarget::Pods(_) | FaultTarget::Each { .. } => draw.selected() == 0,
        FaultTarget::Cut { to, .. } => {
            let (from, far) = draw.sides();
            from == 0 || (far == 0 && !outside(to))
        }
        // A machine that is not a node now will not become one later.
        FaultTarget::Nodes(target) => {
            nodes == 0 && target.nodes.as_ref().is_none_or(|it| it.machines.is_empty())
        }
        FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => false,
    }
}

/// Returns the members that may be the primary, or none if the quorum applies instead.
fn possible_writers(database: &Database, members: Pods) -> Pods {
    match (&database.writer, database.quorum) {
        (Writer::Known(writers), _) => set(writers),
        (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => 0,
        (Writer::Any { .. } | Writer::Unknown { .. }, _) => members,
    }
}

/// Whether `left` healthy members satisfy the quorum; `None` if there is no quorum.
fn has_quorum(quorum: Quorum, left: u32) -> Option<bool> {
    match quorum {
        Quorum::Majority(votes) => Some(left > votes / 2),
        Quorum::AtLeast(needed) => Some(left >= needed),
        Quorum::Standbys(needed) => Some(left > needed),
        Quorum::None => None,
    }
}
