//! Finds the databases that a commit removes, and pairs the versions of a Helm release with their clusters. No single
//! request shows what the values of a chart declare.

use super::removals::finding;
use super::removed_objects::Removal;
use crate::base::object::Object;
use crate::cli::commands::check::verdicts::ClusterVerdicts;
use crate::cli::inputs::repository::pruning::Pruning;
use crate::guard::deletion::confirmation::{CONFIRM, names};
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::{Harm, declared_engine, declared_harms, is_release};
use crate::model::inventory::Inventory;

pub(super) struct Databases<'d> {
    /// The inventories of each cluster of the repository, before and after the change.
    pairs: Vec<[&'d Inventory; 2]>,
    has_cluster: bool,
}

impl<'d> Databases<'d> {
    pub(super) fn new(
        before: &'d [ClusterVerdicts],
        after: &'d [ClusterVerdicts],
        has_cluster: bool,
    ) -> Self {
        let [old, new] = [before, after]
            .map(|all| all.iter().map(|cluster| &cluster.identity).collect::<Vec<_>>());
        let pair = |(position, cluster): (usize, &'d ClusterVerdicts)| {
            // Variants of one cluster have one name, and keep their order.
            let variant =
                old[..position].iter().filter(|other| other.name == cluster.identity.name).count();
            let successor = *cluster.identity.counterparts(&old, &new).get(variant)?;
            Some([&cluster.loaded.inventory, &after[successor].loaded.inventory])
        };
        let deployed = before
            .iter()
            .enumerate()
            .filter(|(_, cluster)| !has_cluster && !cluster.identity.is_manual);
        Self { pairs: deployed.filter_map(pair).collect(), has_cluster }
    }

    /// Reports the removal of an object that declares a database. A cluster shows what that does, and so decides instead.
    pub(super) fn removed(&self, old: &Object, removal: &Removal) -> Option<Verdict> {
        let name = &old.reference().name;
        let is_confirmed =
            names(old.annotation(CONFIRM)).any(|listed| listed.rsplit('/').next() == Some(name));
        if self.has_cluster || removal.pruning == Pruning::Never || is_confirmed {
            return None;
        }
        // The values of a release can be in other objects of its cluster.
        let clusters =
            self.pairs.iter().filter(|_| is_release(old)).map(|[before, _]| Some(*before));
        let engine =
            clusters.chain([None]).find_map(|inventory| declared_engine(old, inventory))?;
        let waits_for_prune = removal.pruning == Pruning::Manual && !is_release(old);
        let violation = Violation {
            message: format!("{}; it holds a {engine} database", removal.cause()),
            remedy: format!(
                "if its data may be lost or has been moved, first merge a commit that gives it the annotation `{CONFIRM}: {name}`"
            ).into(),
            enforcement: if waits_for_prune { Enforcement::Warn } else { Enforcement::Deny },
            ..Violation::new(Reason::DatabaseRemoved)
        };
        Some(finding(old, violation))
    }

    /// Returns what a commit does to the databases of a release in each of its clusters. Returns `None` for any other
    /// object, and if a cluster was given.
    pub(super) fn harms_of_release(
        &self,
        old: &Object,
        new: &Object,
    ) -> Option<Vec<(Vec<Harm>, &'d Inventory)>> {
        if !is_release(old) || self.pairs.is_empty() {
            return None;
        }
        let pairs = self.pairs.iter().filter(|[_, after]| after.has_release(new.reference()));
        Some(
            pairs
                .map(|[before, after]| (declared_harms((old, before), (new, after)), *after))
                .collect(),
        )
    }
}
