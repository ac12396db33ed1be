//! Checks partitions against the links that they cut. A tool drops the traffic between each drawn
//! source and each drawn pod at the far end, and members do not relay for each other. A group can
//! therefore continue with any running members that all reach each other.

use std::collections::BTreeSet;

use firebreak::guard::blast::{BlastRadius, Impact};
use firebreak::model::inventory::{Inventory, Writer};

use super::compare::{CheckResult, check_at_least};
use super::oracle::{Draw, MAX_PODS, Pods, set};

/// The members that are down, and for each pod those that it cannot reach.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Network {
    down: Pods,
    unreachable: [Pods; MAX_PODS],
}

impl Network {
    pub(super) fn with_down(down: Pods) -> Self {
        Self { down, ..Self::default() }
    }

    pub(super) fn with_cut(sources: Pods, far_end: Pods) -> Self {
        let peers = |pod: usize| {
            if sources >> pod & 1 == 1 { far_end & !(1 << pod) } else { 0 }
        };
        Self { down: 0, unreachable: std::array::from_fn(peers) }
    }

    fn and(self, other: Self) -> Self {
        Self {
            down: self.down | other.down,
            unreachable: std::array::from_fn(|pod| self.unreachable[pod] | other.unreachable[pod]),
        }
    }

    /// Returns every set of these members that are up and all reach each other.
    fn sides(self, members: Pods) -> impl Iterator<Item = Pods> {
        let up = members & !self.down;
        let subsets = std::iter::successors(Some(up), move |set| Some(set.checked_sub(1)? & up));
        subsets.filter(move |side| {
            (0..MAX_PODS).all(|pod| side >> pod & 1 == 0 || self.unreachable[pod] & side == 0)
        })
    }

    /// Returns the most of the `counted` members that one side holds.
    fn best(self, counted: Pods) -> u32 {
        self.sides(counted).map(Pods::count_ones).max().unwrap_or(0)
    }
}

/// Returns every state of the network between these members that some joint draw produces.
fn networks(draws: &[Draw], members: Pods) -> BTreeSet<Network> {
    let mut all = BTreeSet::from([Network::default()]);
    for draw in draws {
        let (once, copies) = draw.networks(members);
        for _ in 0..copies {
            let joined = all.iter().flat_map(|it| once.iter().map(|other| it.and(*other)));
            let joined: BTreeSet<Network> = joined.collect();
            if std::mem::replace(&mut all, joined) == all {
                break;
            }
        }
    }
    all
}

/// The draws of an experiment with partitions, and of the live experiments.
pub(super) struct LinkModel<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) own: &'a [Draw],
    pub(super) all: &'a [Draw],
    pub(super) healthy: Pods,
}

impl LinkModel<'_> {
    /// Checks that the blast radius claims no more than is left after any joint draw.
    pub(super) fn check(&self, found: &BlastRadius) -> CheckResult {
        for (id, group) in self.inventory.groups() {
            let members = set(&group.members);
            let impact = found.impacts.iter().find(|it| it.group == id);
            let hit = self.own.iter().map(|draw| draw.certain_hits(members)).max();
            check_at_least("hits", impact.map_or(0, |it| it.hits), hit.unwrap_or(0))?;
            if let Some(impact) = impact {
                self.check_impact(impact, members)?;
            }
            self.check_budgets(found, members)?;
        }
        Ok(())
    }

    fn check_impact(&self, found: &Impact, members: Pods) -> CheckResult {
        let healthy = members & self.healthy;
        let database = self.inventory.group(found.group).database.as_ref();
        let standbys = database.map_or(0, |it| set(&it.standbys)) & healthy;
        let primaries = match database.map(|it| &it.writer) {
            Some(Writer::Known(primaries)) => set(primaries) & healthy,
            Some(Writer::Any { .. } | Writer::Unknown { .. }) | None => 0,
        };
        for network in networks(self.all, members) {
            check_at_least("largest side", network.best(healthy), found.remaining)?;
            if let Some(left) = found.standbys_left.filter(|_| network.down & primaries != 0) {
                check_at_least("standbys on one side", network.best(standbys), left)?;
            }
        }
        for network in networks(self.own, members) {
            if network.best(healthy) < healthy.count_ones() {
                check_at_least("takes down", found.effect.takes_down(), true)?;
            }
            if !found.primary {
                let sides = network.sides(healthy).filter(|it| it & primaries == primaries);
                let largest = sides.map(Pods::count_ones).max();
                check_at_least("side of the primary", largest, Some(found.remaining))?;
            }
        }
        Ok(())
    }

    fn check_budgets(&self, found: &BlastRadius, members: Pods) -> CheckResult {
        for (at, budget) in self.inventory.budgets().iter().enumerate() {
            let covered = set(&budget.pods) & members & self.healthy;
            let reported = found.budgets.iter().find(|it| it.budget == at);
            let draws = if reported.is_some() { self.all } else { self.own };
            let left = networks(draws, covered).into_iter().map(|it| it.best(covered)).min();
            let lost = covered.count_ones() - left.unwrap_or(0);
            check_at_least("lost by a budget", reported.map_or(0, |it| it.lost), lost)?;
        }
        Ok(())
    }
}
