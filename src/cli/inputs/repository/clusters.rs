//! The clusters that a repository deploys. Each is the world in which its objects are judged.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::deployed::remove_repeated;
use super::environments::{self, is_exclusive};
use super::parts::{Kind, Part, Parts, Use};
use super::recognize::is_chaos_or_policy;
use crate::base::object::ObjectRef;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::policies::is_policy_kind;

/// What sets one cluster of a repository apart.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterIdentity {
    /// Empty if nothing names it.
    pub(crate) name: String,
    /// The namespace and name of the objects that do not come from the parts which all clusters have.
    specific: BTreeSet<(String, String)>,
    /// Whether no deployer applies its workloads. It then serves only to judge chaos that finds no other targets.
    pub(crate) is_manual: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Cluster {
    pub(crate) identity: ClusterIdentity,
    pub(crate) manifests: Vec<Manifest>,
}

impl ClusterIdentity {
    pub(crate) fn label(&self) -> &str {
        if self.name.is_empty() { "the main cluster" } else { &self.name }
    }

    pub(crate) fn is_specific(&self, namespace: &str, name: &str) -> bool {
        self.specific.contains(&(namespace.to_owned(), name.to_owned()))
    }

    /// Returns the positions of the clusters of another revision that stand for this one, which is among `own`: those of
    /// its name, or else those that it may have been renamed from or to.
    pub(crate) fn counterparts(&self, own: &[&Self], others: &[&Self]) -> Vec<usize> {
        let is_named_in = |cluster: &Self, all: &[&Self]| {
            all.iter()
                .any(|other| other.name == cluster.name && other.is_manual == cluster.is_manual)
        };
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

/// A cluster, with the positions of its objects.
type Layout = (ClusterIdentity, Vec<usize>);

impl Parts {
    /// Returns at least one cluster.
    pub(super) fn into_clusters(mut self, roots: &[PathBuf]) -> Vec<Cluster> {
        self.separate_releases();
        let mut layouts = self.layouts(&|_, own| own == Use::Applied, roots);
        layouts.extend(layouts.is_empty().then(Layout::default));
        layouts.extend(self.manual_layouts(&layouts[0].1, roots));
        let may_repeat = self.all.iter().any(|part| part.kind != Kind::File);
        let mut clusters = Vec::new();
        let count = layouts.len();
        for (identity, positions) in layouts {
            let mut manifests = if count == 1 && positions.len() == self.manifests.len() {
                std::mem::take(&mut self.manifests)
            } else {
                positions.iter().map(|position| self.manifests[*position].clone()).collect()
            };
            if may_repeat {
                remove_repeated(&mut manifests);
            }
            clusters.push(Cluster { identity, manifests });
        }
        clusters
    }

    /// Returns the clusters that the unclaimed objects would form, if any chaos may be aimed at them. They get the policies
    /// among the `deployed` objects.
    fn manual_layouts(&self, deployed: &[usize], roots: &[PathBuf]) -> Vec<Layout> {
        if !self.all.iter().flat_map(|part| &part.objects).any(|(_, own)| *own == Use::Unclaimed) {
            return Vec::new();
        }
        let is_policy = |position: &usize| is_policy_kind(&self.manifests[*position].object);
        let mut layouts = self.layouts(
            &|part, own| own <= Use::Unclaimed && self.deployment_of(part).is_none(),
            roots,
        );
        let of_deployers = self.all.iter().filter(|part| self.deployment_of(part).is_some());
        let deployed_chaos: Vec<usize> = of_deployers
            .flat_map(|part| &part.objects)
            .filter(|(position, own)| {
                *own == Use::Applied && is_chaos_or_policy(&self.manifests[*position].object)
            })
            .map(|(position, _)| *position)
            .collect();
        layouts.retain_mut(|(identity, positions)| {
            identity.is_manual = true;
            positions.extend(&deployed_chaos);
            positions.sort_unstable();
            positions.dedup();
            positions.retain(|position| !is_policy(position));
            let has_chaos = positions
                .iter()
                .any(|position| is_chaos_or_policy(&self.manifests[*position].object));
            positions.extend(deployed.iter().copied().filter(is_policy));
            has_chaos
        });
        layouts
    }

    fn layouts(&self, counts: &dyn Fn(&Part, Use) -> bool, roots: &[PathBuf]) -> Vec<Layout> {
        let mut chosen = self.all.clone();
        for (narrowed, part) in chosen.iter_mut().zip(&self.all) {
            narrowed.objects.retain(|(_, own)| counts(part, *own));
        }
        chosen.retain(|part| !part.objects.is_empty());
        let mut layouts = Vec::new();
        for environment in environments::group(&chosen, self, roots) {
            let mut identity =
                ClusterIdentity { name: environment.name, ..ClusterIdentity::default() };
            let mut positions = Vec::new();
            for (part, is_specific) in environment.parts {
                let own = chosen[part].objects.iter().map(|(position, _)| *position);
                let specific = own
                    .clone()
                    .filter(|_| is_specific)
                    .map(|position| self.manifests[position].object.reference());
                identity
                    .specific
                    .extend(specific.map(|object| (object.namespace.clone(), object.name.clone())));
                positions.extend(own);
            }
            positions.sort_unstable();
            positions.dedup();
            layouts.extend(
                self.variants(&positions).into_iter().map(|variant| (identity.clone(), variant)),
            );
        }
        layouts
    }

    /// Splits a cluster that still has several definitions of an object. The first variant has the first of each, the
    /// second variant the second, and so on.
    fn variants(&self, positions: &[usize]) -> Vec<Vec<usize>> {
        let object = |position: &usize| &self.manifests[*position].object;
        let mut definitions = BTreeMap::<&ObjectRef, Vec<usize>>::new();
        for position in positions.iter().filter(|position| is_exclusive(object(position))) {
            definitions.entry(object(position).reference()).or_default().push(*position);
        }
        // A workload without a selector is a patch that no kustomization names.
        let is_patch = |position: &usize| {
            object(position).reference().group == "apps"
                && object(position).value()["spec"]["selector"].is_null()
        };
        definitions.retain(|_, all| all[1..].iter().any(|other| object(other) != object(&all[0])));
        for all in definitions.values_mut().filter(|all| !all.iter().all(is_patch)) {
            all.retain(|position| !is_patch(position));
        }
        let variant = |number: usize| {
            let is_chosen = |position: &usize| {
                definitions
                    .get(object(position).reference())
                    .is_none_or(|all| all.get(number).unwrap_or(&all[0]) == position)
            };
            positions.iter().copied().filter(is_chosen).collect()
        };
        (0..definitions.values().map(Vec::len).max().unwrap_or(1)).map(variant).collect()
    }
}
