//! Says for each object which deployer applies it, and to which clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::Scan;
use super::clusters::Layout;
use super::deployers::Deployment;
use super::kustomization::{self, directory};
use super::parts::{Kind, Part, Parts, Use};
use crate::api::policy::{GROUP, POLICY};
use crate::base::yaml::Position;
use crate::cli::inputs::manifest::{Manifest, ReadFailure};
use crate::gate::{Deployer, Placed};

/// kustomize reads an object with this annotation, and leaves it out of its output.
const LOCAL_CONFIG: &str = "config.kubernetes.io/local-config";

fn deployer_of(deployment: &Deployment) -> Deployer {
    let Deployment { deployer, source, .. } = deployment;
    let is_generated = deployer.object.reference().kind == "ApplicationSet";
    let generated_for = match source.dir.strip_prefix(&source.root) {
        Ok(dir) if is_generated => Some(dir.to_owned()),
        Ok(_) | Err(_) => None,
    };
    Deployer::new(&deployer.object, &deployer.file, generated_for)
}

impl Scan<'_> {
    /// Returns each object once for each part that has it. The paths of the parts count from `root`.
    pub(super) fn place(&self, parts: &Parts, layouts: &[Layout], root: &Path) -> Vec<Placed> {
        let mut clusters_of = vec![Vec::new(); parts.all.len()];
        for (cluster, layout) in layouts.iter().enumerate() {
            if !layout.identity.is_manual {
                layout.parts.iter().for_each(|part| clusters_of[*part].push(cluster));
            }
        }
        let unrendered = self.unrendered_inputs();

        let mut all = Vec::new();
        for (part, clusters) in parts.all.iter().zip(clusters_of) {
            let deployer = parts.deployment_of(part).map(deployer_of);
            let sources = self.unrendered_sources(part, parts, &unrendered);

            for (position, usage) in &part.objects {
                let manifest = &parts.manifests[*position];
                let is_applied = *usage == Use::Applied;
                // Of the variants of a cluster, only one has each definition.
                let has_it =
                    |cluster: &usize| layouts[*cluster].positions.binary_search(position).is_ok();
                all.push(Placed {
                    object: manifest.object.clone(),
                    source: manifest.into(),
                    deployer: if is_applied { deployer.clone() } else { None },
                    part: part.file.strip_prefix(root).unwrap_or(&part.file).to_owned(),
                    is_applied,
                    is_unrendered: !sources.is_empty()
                        && sources.contains(&self.identity_of(&manifest.file)),
                    clusters: clusters.iter().copied().filter(has_it).collect(),
                });
            }
        }
        all
    }

    /// Returns the files that each unrendered kustomization or deployer would have been built from.
    fn unrendered_inputs(&self) -> BTreeMap<PathBuf, BTreeSet<PathBuf>> {
        let mut by_input = BTreeMap::<_, BTreeSet<_>>::new();
        for input in self.output.unrendered.iter().filter(|input| !input.is_of_other_tool()) {
            let sources = input.inputs.paths.iter().map(|path| kustomization::identity(path));
            by_input.entry(self.identity_of(&input.file)).or_default().extend(sources);
        }
        by_input
    }

    /// Returns the files of a part that were read as they are written. Another overlay may build the same files well.
    fn unrendered_sources<'u>(
        &self,
        part: &Part,
        parts: &Parts,
        unrendered: &'u BTreeMap<PathBuf, BTreeSet<PathBuf>>,
    ) -> BTreeSet<&'u PathBuf> {
        let deployment = parts.deployment_of(part);
        let is_of_part = |input: &PathBuf| match deployment {
            Some(deployment) => {
                deployment.included.contains(input)
                    || self.identity_of(&deployment.deployer.file) == *input
            }
            None => part.kind == Kind::Bundle && part.file == *input,
        };
        unrendered
            .iter()
            .filter(|(input, _)| is_of_part(input))
            .flat_map(|(_, sources)| sources)
            .collect()
    }
}

impl Parts {
    /// Leaves out what kustomize would, also where a mere list of files was read without running it.
    pub(super) fn remove_local_config(&mut self) {
        let is_local = |manifest: &Manifest| {
            manifest.object.annotation(LOCAL_CONFIG).is_some_and(|value| value != "false")
        };

        for index in 0..self.all.len() {
            let part = &self.all[index];
            let has_local =
                part.objects.iter().any(|(position, _)| is_local(&self.manifests[*position]));
            if has_local && self.is_built_by_kustomize(part) {
                let manifests = &self.manifests;
                self.all[index].objects.retain(|(position, _)| !is_local(&manifests[*position]));
            }
        }
    }

    fn is_built_by_kustomize(&self, part: &Part) -> bool {
        let Some(deployment) = self.deployment_of(part) else {
            return kustomization::is_kustomization(&part.file);
        };
        // Flux writes a kustomization for a directory that has none.
        deployment.deployer.object.reference().kind == "Kustomization"
            || kustomization::find_in(&deployment.source.dir).is_some()
    }

    /// Reports the policies that are applied together with another of their name. A cluster keeps only one of them.
    pub(super) fn repeated_policies(&self) -> Vec<ReadFailure> {
        let mut first_of = BTreeMap::new();
        let mut failures = BTreeMap::new();
        for (index, part) in self.all.iter().enumerate() {
            // Single files are applied by the directory.
            let together =
                if part.kind == Kind::File { Err(directory(&part.file)) } else { Ok(index) };

            for (position, usage) in &part.objects {
                let manifest = &self.manifests[*position];
                if *usage != Use::Applied || !manifest.object.is(GROUP, POLICY) {
                    continue;
                }

                let name = &manifest.object.reference().name;
                let first: &Manifest = first_of.entry((together, name)).or_insert(manifest);
                if first.object.value()["spec"] != manifest.object.value()["spec"] {
                    let failure = ReadFailure {
                        file: manifest.file.clone(),
                        position: Some(Position { line: manifest.line, column: 1 }),
                        message: format!(
                            "the policy {name} is also declared at {}:{}, and a cluster keeps only one of them; merge them, or rename one",
                            first.file, first.line
                        ),
                    };
                    failures.insert((&manifest.file, manifest.line), failure);
                }
            }
        }
        failures.into_values().collect()
    }
}
