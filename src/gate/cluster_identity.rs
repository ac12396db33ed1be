//! Tells the clusters of a repository apart, and finds each in another revision.

use std::collections::BTreeSet;

/// What sets one cluster of a repository apart.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterIdentity {
    /// Empty if nothing names it.
    pub(crate) name: String,
    /// The namespace and name of the objects that do not come from the parts which all clusters have.
    pub(crate) specific: BTreeSet<(String, String)>,
    /// Whether no deployer applies its workloads. It then serves only to judge chaos that finds no other targets.
    pub(crate) is_manual: bool,
}

impl ClusterIdentity {
    pub(crate) fn label(&self) -> &str {
        if self.name.is_empty() { "the main cluster" } else { &self.name }
    }

    pub(super) fn is_namesake(&self, other: &Self) -> bool {
        self.name == other.name && self.is_manual == other.is_manual
    }

    pub(crate) fn is_specific(&self, namespace: &str, name: &str) -> bool {
        self.specific.contains(&(namespace.to_owned(), name.to_owned()))
    }

    /// Returns the positions of the clusters of another revision that stand for this one, which is among `own`: those of
    /// its name, or else those that it may have been renamed from or to.
    pub(crate) fn counterparts(&self, own: &[&Self], others: &[&Self]) -> Vec<usize> {
        let is_named_in =
            |cluster: &Self, all: &[&Self]| all.iter().any(|other| other.is_namesake(cluster));
        let has_namesake = is_named_in(self, others);
        let stands_for_it = |other: &Self| {
            if has_namesake { is_named_in(other, &[self]) } else { !is_named_in(other, own) }
        };
        (0..others.len()).filter(|position| stands_for_it(others[*position])).collect()
    }

    /// Like [`Self::counterparts`], for one object. What all clusters share is not new because a cluster is.
    pub(crate) fn counterparts_for(
        &self,
        namespace: &str,
        name: &str,
        own: &[&Self],
        others: &[&Self],
    ) -> Vec<usize> {
        let found = self.counterparts(own, others);
        let is_shared = !self.is_specific(namespace, name);
        if found.is_empty() && is_shared { (0..others.len()).collect() } else { found }
    }
}
