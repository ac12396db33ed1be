//! Finds the namespaces into which Flux and Argo CD deploy the files of a repository.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::kustomization::{self, Kustomization, directory, git_root, identity};
use crate::inputs::files::read_file;
use crate::inputs::manifest::{Manifest, ManifestReader};
use crate::object::Object;
use crate::selector_text::is_dns_label;

const FLUX: &str = "kustomize.toolkit.fluxcd.io";
const ARGO: &str = "argoproj.io";

/// A directory that a Flux Kustomization or an Argo CD Application deploys.
struct Deployment {
    /// Canonical path.
    dir: PathBuf,
    /// The files that its kustomization includes, wherever they are.
    included: BTreeSet<PathBuf>,
    target: Target,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Target {
    namespace: Option<String>,
    /// Whether the namespace also replaces the one that an object names, as Flux's does.
    overrides: bool,
}

pub(super) struct Deployments(Vec<Deployment>);

/// Whether an object tells Flux or Argo CD to deploy something.
pub(super) fn is_deployer(object: &Object) -> bool {
    object.is(FLUX, "Kustomization") || object.is(ARGO, "Application")
}

impl Deployments {
    /// Reads the deployments that these files declare.
    pub(super) fn find(files: impl Iterator<Item = PathBuf>) -> Self {
        let mut all = Vec::new();
        for file in files {
            let text = read_file(&file).unwrap_or_default();
            if text.contains(FLUX) || text.contains(ARGO) && text.contains("Application") {
                let manifests = ManifestReader::default().read_discovered("", &text).manifests;
                let objects = manifests.iter().map(|manifest| &manifest.object);
                let file = identity(&file);
                all.extend(
                    objects
                        .filter(|object| is_deployer(object))
                        .flat_map(|object| declared(object, &file)),
                );
            }
        }
        Self(all)
    }

    /// Returns where a file is deployed: by each kustomization that includes it, or else with the
    /// innermost directory that holds it.
    fn targets(&self, file: &Path) -> BTreeSet<&Target> {
        let file = identity(file);
        let closeness = |deployment: &Deployment| {
            if deployment.included.contains(&file) {
                return Some(usize::MAX);
            }
            file.starts_with(&deployment.dir).then(|| deployment.dir.components().count())
        };
        let closest = self.0.iter().filter_map(closeness).max();
        self.0
            .iter()
            .filter(|deployment| closest.is_some() && closeness(deployment) == closest)
            .map(|deployment| &deployment.target)
            .collect()
    }

    /// Returns the namespace of a file, if it has exactly one.
    pub(super) fn only_namespace(&self, file: &Path) -> Option<&str> {
        let targets = self.targets(file);
        targets.first().filter(|_| targets.len() == 1)?.namespace.as_deref()
    }

    /// Returns a copy of the manifest for each namespace that it is deployed into.
    pub(super) fn place(&self, manifest: Manifest) -> Vec<Manifest> {
        if self.0.is_empty()
            || manifest.file == "-"
            || manifest.object.reference().namespace.is_empty()
        {
            return vec![manifest];
        }
        let own = manifest.object.reference().namespace.as_str();
        let namespaces: BTreeSet<&str> = self
            .targets(Path::new(&manifest.file))
            .into_iter()
            .map(|target| match &target.namespace {
                Some(namespace) if target.overrides || lacks_namespace(&manifest.object) => {
                    namespace
                }
                Some(_) | None => own,
            })
            .collect();
        if namespaces.iter().all(|namespace| *namespace == own) {
            return vec![manifest];
        }
        let copy = |namespace: &str| {
            let mut value = manifest.object.value().clone();
            if let Some(written) = value.pointer_mut("/metadata/namespace") {
                *written = namespace.into();
            }
            Manifest {
                object: Object::new(value).map_or_else(
                    |_| manifest.object.clone(),
                    |object| object.in_namespace(namespace),
                ),
                ..manifest.clone()
            }
        };
        namespaces.into_iter().map(copy).collect()
    }
}

/// Whether a namespaced object got the default namespace.
pub(super) fn lacks_namespace(object: &Object) -> bool {
    let written = object.value()["metadata"]["namespace"].as_str();
    written.is_none_or(str::is_empty) && !object.reference().namespace.is_empty()
}

/// Returns the deployments of an object in `file`.
fn declared(object: &Object, file: &Path) -> Vec<Deployment> {
    let spec = &object.value()["spec"];
    let target = |namespace: &Value, overrides| Target {
        // Anything else is a variable.
        namespace: namespace.as_str().filter(|name| is_dns_label(name)).map(str::to_owned),
        overrides,
    };
    let sources: Vec<(&Value, Target)> = if object.is(FLUX, "Kustomization") {
        vec![(spec, target(&spec["targetNamespace"], true))]
    } else {
        let sources = spec["sources"].as_array().into_iter().flatten().chain([&spec["source"]]);
        let with_target = |source| match Value::pointer(source, "/kustomize/namespace") {
            Some(namespace) => (source, target(namespace, true)),
            None => (source, target(&spec["destination"]["namespace"], false)),
        };
        sources.map(with_target).collect()
    };
    let deployments = sources.into_iter().filter_map(|(source, target)| {
        let dir = resolve(source["path"].as_str()?, file)?;
        let tree = kustomization::find_in(&dir).map(|file| Kustomization::read_with_bases(&file));
        let included = tree
            .iter()
            .flatten()
            .flat_map(|member| member.resources.iter().chain([&member.file]))
            .map(|file| identity(file))
            .collect();
        Some(Deployment { dir, included, target })
    });
    deployments.collect()
}

/// Resolves a path from the root of the repository, or else from the nearest directory above `file`
/// that has it. `.` is left out, because it usually means the root of another repository.
fn resolve(path: &str, file: &Path) -> Option<PathBuf> {
    let path = Path::new(path.trim_start_matches('/'));
    path.file_name()?;
    let root = git_root(directory(file));
    let above = file
        .ancestors()
        .skip(1)
        .take_while(|dir| root.as_ref().is_none_or(|root| dir.starts_with(root)));
    let dir = root
        .as_deref()
        .into_iter()
        .chain(above)
        .map(|base| base.join(path))
        .find(|dir| dir.is_dir())?;
    dir.canonicalize().ok()
}
