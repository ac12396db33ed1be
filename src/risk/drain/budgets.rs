//! Predicts how the API server answers evictions, by the PodDisruptionBudgets.

use std::collections::{BTreeMap, BTreeSet};

use super::{DrainCheck, Purpose};
use crate::model::inventory::{DisruptionBudget, Inventory, Pod, PodId};
use crate::risk::budgets::allowed;
use crate::risk::scheduler::{Moves, is_instance_manager};
use crate::risk::{Subject, healthy};

/// The budgets that hold for the length of a drain.
pub(super) struct Budgets<'i> {
    inventory: &'i Inventory,
    pub(super) all: Vec<Budget<'i>>,
    /// The indexes of the budgets of each pod.
    by_pod: BTreeMap<PodId, Vec<usize>>,
    /// The primaries that have a budget of their own, which a switchover takes from them.
    guarded_primaries: BTreeMap<PodId, &'i DisruptionBudget>,
}

pub(super) struct Budget<'i> {
    object: &'i DisruptionBudget,
    /// Its pods, and the primary that would become one of them after a switchover.
    pub(super) pods: Vec<PodId>,
    pub(super) allowed: usize,
}

/// Returns the storage system that lifts the budget of a pod during a drain, once that is safe.
pub(super) fn storage_system(pod: &Pod) -> Option<&'static str> {
    let is_osd = pod.label("app") == "rook-ceph-osd";
    is_instance_manager(pod).then_some("Longhorn").or(is_osd.then_some("Rook"))
}

fn name(budget: &DisruptionBudget) -> String {
    format!("PodDisruptionBudget {}/{}", budget.namespace, budget.name)
}

impl<'i> Budgets<'i> {
    pub(super) fn of(inventory: &'i Inventory) -> Self {
        let mut budgets = Self {
            inventory,
            all: Vec::new(),
            by_pod: BTreeMap::new(),
            guarded_primaries: BTreeMap::new(),
        };
        for object in inventory.budgets() {
            if object.pods.iter().all(|pod| storage_system(inventory.pod(*pod)).is_some()) {
                continue;
            }
            if object.primary_of(inventory).is_some() {
                budgets.guarded_primaries.extend(object.pods.iter().map(|pod| (*pod, object)));
                continue;
            }
            let mut pods = object.pods.clone();
            if let Some(subject) =
                pods.first().and_then(|pod| Subject::of(inventory.pod(*pod).group, inventory))
                && !subject.database.standbys.is_empty()
                && subject.database.standbys.iter().all(|pod| pods.contains(pod))
            {
                pods.extend(subject.primaries().iter().filter(|pod| !object.pods.contains(pod)));
            }
            for pod in &pods {
                budgets.by_pod.entry(*pod).or_default().push(budgets.all.len());
            }
            budgets.all.push(Budget { object, pods, allowed: allowed(object, inventory) });
        }
        budgets
    }

    pub(super) fn holds_primary(&self, primary: PodId) -> bool {
        self.guarded_primaries.contains_key(&primary)
    }

    /// Whether a budget keeps one of these pods running while the others are evicted.
    pub(super) fn keeps_one_of(&self, pods: &[PodId]) -> bool {
        let indexes = pods.first().and_then(|pod| self.by_pod.get(pod));
        indexes.into_iter().flatten().any(|index| {
            let budget = &self.all[*index];
            budget.allowed < pods.len() && budget.pods.iter().all(|pod| pods.contains(pod))
        })
    }

    pub(super) fn check(
        &self,
        evicted: &[PodId],
        moves: &Moves,
        purpose: Purpose,
        check: &mut DrainCheck,
    ) {
        let inventory = self.inventory;
        let mut by_budget = BTreeMap::<usize, Vec<PodId>>::new();
        // The API server consults no budget for a pod that is not running.
        for id in evicted.iter().filter(|pod| inventory.pod(**pod).phase == "Running") {
            let pod = inventory.pod(*id);
            match self.by_pod.get(id).map_or(&[][..], Vec::as_slice) {
                [] => {}
                [index] => by_budget.entry(*index).or_default().push(*id),
                [first, second, ..] => {
                    let [first, second] =
                        [first, second].map(|index| name(self.all[*index].object));
                    let message = format!(
                        "{first} and {second} both select {}, so it cannot be evicted; remove one",
                        pod.name
                    );
                    check.block(message, false);
                }
            }
            if let Some(budget) =
                self.guarded_primaries.get(id).filter(|_| purpose != Purpose::Order)
                && Subject::of(pod.group, inventory)
                    .is_some_and(|subject| !subject.settings().leaves_cordoned_node)
            {
                check.block(
                    format!(
                        "{} allows no eviction of the primary {}; switch over first",
                        name(budget),
                        pod.name
                    ),
                    false,
                );
            }
        }
        for (index, pods) in by_budget {
            self.all[index].check(&pods, moves, inventory, check);
        }
    }
}

impl Budget<'_> {
    fn check(
        &self,
        evicted: &[PodId],
        moves: &Moves,
        inventory: &Inventory,
        check: &mut DrainCheck,
    ) {
        let name = name(self.object);
        let names = |pods: &[PodId]| {
            let names: BTreeSet<&str> =
                pods.iter().map(|pod| inventory.pod(*pod).name.as_str()).collect();
            Vec::from_iter(names).join(", ")
        };
        let (ready, unready): (Vec<PodId>, Vec<PodId>) =
            evicted.iter().partition(|pod| inventory.pod(**pod).healthy);
        let serving = healthy(&self.object.pods, inventory).len();
        let is_met = serving > 0 && serving >= self.object.min_healthy as usize;
        let releases =
            inventory.budget_spec(self.object).is_some_and(|spec| spec.releases_unready_pods);
        if !unready.is_empty() && !is_met && !releases {
            let message = format!(
                "{name} is not met, so {}, which is not ready, cannot be evicted; repair it, or set `unhealthyPodEvictionPolicy: AlwaysAllow`",
                names(&unready)
            );
            check.block(message, true);
        }
        if ready.len() <= self.allowed {
            return;
        }
        let pending: Vec<PodId> =
            ready.iter().copied().filter(|pod| moves.is_pending(*pod)).collect();
        if self.allowed == 0 {
            // A pod that is being replaced may not exist yet, or lack the labels that the budget selects.
            let mut groups = self.pods.iter().map(|pod| inventory.group(inventory.pod(*pod).group));
            let lacks_pods =
                groups.any(|group| healthy(&group.members, inventory).len() < group.size as usize);
            let is_passing = serving < self.object.pods.len() || lacks_pods;
            let way_out = if is_passing {
                "wait for its other pods, or repair them"
            } else {
                "relax it, because all its pods are ready and no wait will help"
            };
            check.block(format!("{name} allows no eviction; {way_out}"), is_passing);
        } else if pending.len() >= self.allowed {
            let message = format!(
                "{name} would make the drain wait for good, because no other node can take {}",
                names(&pending)
            );
            check.block(message, false);
        } else {
            check.notes.push(format!(
                "{name} makes the drain of {} wait for evicted pods to start again",
                inventory.pod(ready[0]).node_name
            ));
        }
    }
}
