//! The clusters that a repository deploys. Each is the world in which its objects are judged.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use anyhow::{bail, ensure};

use super::deployed::remove_repeated;
use super::environments::{self, Environment, is_exclusive};
use super::parts::{Kind, Part, Parts, Use};
use super::recognize::is_chaos_or_policy;
use crate::base::object::{ObjectRef, short_list};
use crate::cli::inputs::manifest::Manifest;
use crate::cli::inputs::policies::is_policy_kind;
use crate::gate::ClusterIdentity;

#[derive(Clone, Default)]
pub(crate) struct Cluster {
    pub(crate) identity: ClusterIdentity,
    pub(crate) manifests: Vec<Manifest>,
}

/// Maximum number of differing definitions of one object in one cluster. Each needs a copy of the whole cluster.
const MAX_VARIANTS: usize = 32;

/// Maximum number of objects that clusters get as copies of what they share. Each is judged again.
const MAX_COPIES: usize = 200_000;

/// Which objects a cluster has.
#[derive(Default)]
pub(super) struct Layout {
    pub(super) identity: ClusterIdentity,
    /// The positions of its objects. In order, unless no deployer applies it.
    pub(super) positions: Vec<usize>,
    /// The positions of its parts.
    pub(super) parts: Vec<usize>,
}

impl Parts {
    /// Returns at least one. Those that no deployer applies come last.
    pub(super) fn all_layouts(&self, roots: &[PathBuf]) -> anyhow::Result<Vec<Layout>> {
        let mut layouts = self.layouts(&|_, usage| usage == Use::Applied, roots)?;
        if layouts.is_empty() {
            layouts.push(Layout::default());
        }
        layouts.extend(self.manual_layouts(&layouts[0].positions, roots)?);
        Ok(layouts)
    }

    pub(super) fn into_clusters(mut self, layouts: Vec<Layout>) -> Vec<Cluster> {
        let may_repeat = self.all.iter().any(|part| part.kind != Kind::File);
        let mut clusters = Vec::new();
        let count = layouts.len();
        for Layout { identity, positions, .. } in layouts {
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
    fn manual_layouts(&self, deployed: &[usize], roots: &[PathBuf]) -> anyhow::Result<Vec<Layout>> {
        let objects = || self.all.iter().flat_map(|part| &part.objects);
        let is_chaos = |object| is_chaos_or_policy(object) && !is_policy_kind(object);
        if !objects().any(|(_, usage)| *usage == Use::Unclaimed)
            || !objects().any(|(position, _)| is_chaos(&self.manifests[*position].object))
        {
            return Ok(Vec::new());
        }
        let is_policy = |position: &usize| is_policy_kind(&self.manifests[*position].object);
        let mut layouts = self.layouts(
            &|part, own| own <= Use::Unclaimed && self.deployment_of(part).is_none(),
            roots,
        )?;
        let of_deployers = self.all.iter().filter(|part| self.deployment_of(part).is_some());
        let deployed_chaos: Vec<usize> = of_deployers
            .flat_map(|part| &part.objects)
            .filter(|(position, own)| {
                *own == Use::Applied && is_chaos_or_policy(&self.manifests[*position].object)
            })
            .map(|(position, _)| *position)
            .collect();
        layouts.retain_mut(|Layout { identity, positions, .. }| {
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
        Ok(layouts)
    }

    fn layouts(
        &self,
        counts: &dyn Fn(&Part, Use) -> bool,
        roots: &[PathBuf],
    ) -> anyhow::Result<Vec<Layout>> {
        let mut chosen = self.all.clone();
        for (narrowed, part) in chosen.iter_mut().zip(&self.all) {
            narrowed.objects.retain(|(_, own)| counts(part, *own));
        }
        let indices: Vec<usize> =
            (0..chosen.len()).filter(|part| !chosen[*part].objects.is_empty()).collect();
        chosen.retain(|part| !part.objects.is_empty());

        let environments = environments::group(&chosen, self, roots);
        let parts = environments.iter().flat_map(|environment| &environment.parts);
        let mut total: usize = parts.map(|(part, _)| chosen[*part].objects.len()).sum();
        self.require_few_copies(total, &environments)?;

        let mut layouts = Vec::new();
        for environment in &environments {
            let mut identity =
                ClusterIdentity { name: environment.name.clone(), ..ClusterIdentity::default() };
            let mut positions = Vec::new();
            let parts: Vec<usize> =
                environment.parts.iter().map(|(part, _)| indices[*part]).collect();
            for &(part, is_specific) in &environment.parts {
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

            let variants = self.variants(&positions)?;
            total += positions.len() * (variants.len() - 1);
            self.require_few_copies(total, &environments)?;
            for positions in variants {
                layouts.push(Layout {
                    identity: identity.clone(),
                    positions,
                    parts: parts.clone(),
                });
            }
        }
        Ok(layouts)
    }

    /// `total` is the number of objects in all clusters together.
    fn require_few_copies(&self, total: usize, clusters: &[Environment]) -> anyhow::Result<()> {
        let copies = total.saturating_sub(self.manifests.len());
        ensure!(
            copies <= MAX_COPIES,
            "these directories look like {} clusters: {}; they would need {copies} copies of the objects that they share, and the limit is {MAX_COPIES}; check one cluster at a time, or leave out what is not deployed with --exclude",
            clusters.len(),
            short_list(
                clusters
                    .iter()
                    .map(|cluster| cluster.name.as_str())
                    .filter(|name| !name.is_empty())
            )
        );
        Ok(())
    }

    /// Splits a cluster that still has several definitions of an object. The first variant has the first of each, the
    /// second variant the second, and so on.
    fn variants(&self, positions: &[usize]) -> anyhow::Result<Vec<Vec<usize>>> {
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

        if let Some((reference, all)) = definitions.iter().find(|(_, all)| all.len() > MAX_VARIANTS)
        {
            let files: BTreeSet<&str> =
                all.iter().map(|position| self.manifests[*position].file.as_str()).collect();
            bail!(
                "{reference} has {} differing definitions for one cluster, and the limit is {MAX_VARIANTS}; they are in {}; leave out those that are not deployed with --exclude, or with `exclude` in the project file",
                all.len(),
                short_list(files)
            );
        }

        let variant = |number: usize| {
            let is_chosen = |position: &usize| {
                definitions
                    .get(object(position).reference())
                    .is_none_or(|all| all.get(number).unwrap_or(&all[0]) == position)
            };
            positions.iter().copied().filter(is_chosen).collect()
        };
        Ok((0..definitions.values().map(Vec::len).max().unwrap_or(1)).map(variant).collect())
    }
}
