//! `check --base`: judges what a commit leaves of each database, as the webhook will judge the requests of its sync.

use super::removals::{Comparison, request};
use super::removed_databases::Databases;
use super::verdicts::ClusterVerdicts;
use crate::base::request::{Operation, Request};
use crate::cli::inputs::repository::pruning::Placed;
use crate::guard::case::{Author, Case};
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::PolicySet;
use crate::guard::update::{self, Harm};
use crate::model::inventory::Inventory;

pub(super) struct CommitHarms<'c> {
    comparison: &'c Comparison<'c>,
    policies: &'c PolicySet,
    /// The policies of the base.
    earlier_policies: Option<&'c PolicySet>,
}

fn strictest_policies(clusters: &[ClusterVerdicts]) -> Option<&PolicySet> {
    clusters
        .iter()
        .map(|cluster| &cluster.rules.set)
        .find(|policies| policies.denies_harmful_updates())
}

impl<'c> CommitHarms<'c> {
    pub(super) fn new(
        comparison: &'c Comparison<'c>,
        before: &'c [ClusterVerdicts],
        after: &'c [ClusterVerdicts],
    ) -> Self {
        let policies = strictest_policies(after).unwrap_or(&after[0].rules.set);
        Self { comparison, policies, earlier_policies: strictest_policies(before) }
    }

    pub(super) fn of_update(
        &self,
        old: &Placed,
        new: &Placed,
        databases: &Databases<'_>,
    ) -> Vec<Verdict> {
        let update =
            || request(Operation::Update, &old.object, Some(&new.object), new.deployer.as_ref());
        if let Some(in_clusters) = databases.harms_of_release(&old.object, &new.object) {
            let harmful = in_clusters.iter().filter(|(harms, _)| !harms.is_empty());
            return harmful
                .filter_map(|(harms, inventory)| self.verdict(&update(), harms, inventory))
                .collect();
        }
        if old.object == new.object || !update::may_harm(&old.object) {
            return Vec::new();
        }
        Vec::from_iter(self.judge(&update(), old))
    }

    pub(super) fn of_removal(&self, old: &Placed) -> Option<Verdict> {
        if !update::may_harm(&old.object) {
            return None;
        }
        self.judge(&request(Operation::Delete, &old.object, None, old.deployer.as_ref()), old)
    }

    fn judge(&self, request: &Request, old: &Placed) -> Option<Verdict> {
        if let Some(cluster) = self.comparison.cluster {
            let harms = update::harms(request, cluster);
            if !harms.is_empty() || update::concerns(request, cluster) {
                return self.verdict(request, &harms, cluster);
            }
        }
        // A database that a snapshot lacks is still in the base.
        let declared = self.comparison.around(old, &self.comparison.revisions.base.placed);
        self.verdict(request, &update::harms(request, &declared), &declared)
    }

    fn verdict(&self, request: &Request, harms: &[Harm], inventory: &Inventory) -> Option<Verdict> {
        let by = |policies| {
            let case = Case::of_request(request, inventory, policies, self.comparison.now);
            Case { author: Author::Commit, ..case }.verdict_on_harms(harms)
        };
        let verdict = by(self.policies)?;
        // A change cannot allow itself.
        let earlier = self.earlier_policies.filter(|_| verdict.decision != Decision::Deny);
        Some(
            earlier
                .and_then(by)
                .filter(|earlier| earlier.decision == Decision::Deny)
                .unwrap_or(verdict),
        )
    }
}
