//! Splits a repository into *parts*, each of which is applied as a whole: what one deployer applies, a
//! kustomization that no other includes, a chart, or a file.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::Scan;
use super::deployed::Deployed;
use super::deployers::{Deployment, destination, listed_files};
use super::kustomization::directory;
use crate::cli::inputs::manifest::Manifest;
use crate::gate::is_deployer;
use crate::gate::is_stand_in;

/// Whether an object gets into a cluster. Of two uses of one object, the lower counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Use {
    Applied,
    /// The repository has deployers, and none of them applies it.
    Unclaimed,
    /// It is in a directory of examples, or in an archive.
    Shelved,
    /// It or its deployer is commented out, or ignored.
    TurnedOff,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    File,
    /// A kustomization or a chart.
    Bundle,
    /// The deployment at this position.
    Deployment(usize),
}

#[derive(Debug, Clone)]
pub(super) struct Part {
    pub(super) kind: Kind,
    /// The canonical path of its file. For a deployment, that is the file of the topmost deployer above it.
    pub(super) file: PathBuf,
    /// The cluster that its deployer names.
    pub(super) destination: Option<String>,
    /// The position of each of its objects.
    pub(super) objects: Vec<(usize, Use)>,
}

#[derive(Default)]
pub(super) struct Parts {
    pub(super) manifests: Vec<Manifest>,
    pub(super) deployments: Vec<Deployment>,
    pub(super) all: Vec<Part>,
}

impl Scan<'_> {
    pub(super) fn parts(&self, deployed: Deployed) -> Parts {
        let mut parts = Parts {
            all: self.loose_parts(&deployed.loose),
            manifests: deployed.loose,
            ..Parts::default()
        };
        let tops = self.topmost_deployers(&deployed.applied);
        for ((deployment, manifests), tops) in deployed.applied.into_iter().zip(tops) {
            let first = parts.manifests.len();
            parts.manifests.extend(manifests);
            parts.all.extend(tops.into_iter().map(|file| {
                Part {
                    kind: Kind::Deployment(parts.deployments.len()),
                    file,
                    destination: deployment.destination.clone(),
                    objects: (first..parts.manifests.len())
                        .map(|position| (position, Use::Applied))
                        .collect(),
                }
            }));
            parts.deployments.push(deployment);
        }
        parts
    }

    fn loose_parts(&self, manifests: &[Manifest]) -> Vec<Part> {
        let mut listed_by = BTreeMap::<PathBuf, Vec<PathBuf>>::new();
        for root in &self.roots {
            for file in self.files_read_for(root) {
                listed_by.entry(file).or_default().push(root.clone());
            }
        }
        let mut parts: Vec<Part> = Vec::new();
        let mut bundles = BTreeMap::<PathBuf, usize>::new();
        let mut first = 0;
        for of_file in manifests.chunk_by(|one, other| one.file == other.file) {
            let objects = (first..first + of_file.len()).map(|position| (position, Use::Applied));
            first += of_file.len();
            let file = self.identity_of(&of_file[0].file);
            let chart = self
                .rendered_by
                .get(&of_file[0].file)
                .map(|owner| self.identity_of(&owner.to_string_lossy()));
            let chart = chart.or_else(|| is_stand_in(&of_file[0].object).then(|| file.clone()));
            let owners = listed_by.get(&file).map_or(chart.as_slice(), Vec::as_slice);
            for owner in owners {
                let position = *bundles.entry(owner.clone()).or_insert_with(|| {
                    parts.push(Part {
                        kind: Kind::Bundle,
                        file: owner.clone(),
                        destination: None,
                        objects: Vec::new(),
                    });
                    parts.len() - 1
                });
                parts[position].objects.extend(objects.clone());
            }
            if owners.is_empty() {
                parts.push(Part {
                    kind: Kind::File,
                    file,
                    destination: None,
                    objects: objects.collect(),
                });
            }
        }
        parts
    }

    /// Returns for each deployment the files of the deployers above it that nothing else deploys.
    fn topmost_deployers(&self, applied: &[(Deployment, Vec<Manifest>)]) -> Vec<BTreeSet<PathBuf>> {
        let mut including = BTreeMap::<&Path, Vec<usize>>::new();
        for (position, (deployment, _)) in applied.iter().enumerate() {
            for file in &deployment.included {
                including.entry(file).or_default().push(position);
            }
        }
        let files: Vec<PathBuf> = applied
            .iter()
            .map(|(deployment, _)| self.identity_of(&deployment.deployer.file))
            .collect();
        let parents_of = |(position, file): (usize, &PathBuf)| {
            let own = &applied[position].0.deployer.object;
            let mut parents = including.get(file.as_path()).cloned().unwrap_or_default();
            parents.retain(|parent| *parent != position);
            // Clusters that share the file of a deployer can each make another object of it.
            let yields_it =
                |parent: &usize| applied[*parent].1.iter().any(|manifest| manifest.object == *own);
            if parents.len() > 1 && parents.iter().any(yields_it) {
                parents.retain(yields_it);
            }
            parents
        };
        let parents: Vec<Vec<usize>> = files.iter().enumerate().map(parents_of).collect();
        let tops_of = |position: usize| {
            let mut above = BTreeSet::new();
            let mut pending = vec![position];
            while let Some(next) = pending.pop() {
                if above.insert(next) {
                    pending.extend(&parents[next]);
                }
            }
            above.retain(|ancestor| parents[*ancestor].is_empty());
            above.extend(above.is_empty().then_some(position));
            above.into_iter().map(|top| files[top].clone()).collect()
        };
        (0..applied.len()).map(tops_of).collect()
    }

    /// Locates each object that kustomize has rendered at its own file and line.
    pub(super) fn relocate(&self, manifests: &mut Vec<Manifest>) {
        if self.built.is_empty() {
            return;
        }
        let mut sources = BTreeMap::<String, Vec<PathBuf>>::new();
        let relocate = |manifest: Manifest| {
            let files = sources.entry(manifest.file.clone()).or_insert_with(|| {
                let file = self.identity_of(&manifest.file);
                if self.built.contains(&file) { listed_files(&file) } else { Vec::new() }
            });
            self.relocated(manifest, files)
        };
        *manifests = std::mem::take(manifests).into_iter().map(relocate).collect();
    }
}

impl Parts {
    /// Makes a part of each deployer that names a cluster, because the chart that it may install goes there.
    pub(super) fn separate_releases(&mut self) {
        let destination_of = |position: usize| {
            let object = &self.manifests[position].object;
            is_deployer(object).then(|| destination(object.value()))?
        };
        let mut separate = Vec::new();
        for part in &mut self.all {
            for entry in
                part.objects.extract_if(.., |(position, _)| destination_of(*position).is_some())
            {
                separate.push(Part {
                    kind: part.kind,
                    file: part.file.clone(),
                    destination: destination_of(entry.0),
                    objects: vec![entry],
                });
            }
        }
        self.all.extend(separate);
    }

    pub(super) fn deployment_of(&self, part: &Part) -> Option<&Deployment> {
        match part.kind {
            Kind::Deployment(position) => self.deployments.get(position),
            Kind::File | Kind::Bundle => None,
        }
    }

    /// Returns the directory that the objects of a part come from.
    pub(super) fn directory_of<'p>(&'p self, part: &'p Part) -> &'p Path {
        self.deployment_of(part).map_or(directory(&part.file), |deployment| &deployment.source.dir)
    }
}
