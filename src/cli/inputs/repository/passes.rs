//! Reads a repository in passes, so that kustomize runs only for the outputs that are used.
//!
//! A deployer replaces the output of a directory with its own, and is often changed by another deployer in turn. The
//! first pass therefore has [sketches](sketch) for outputs. Those that are left at its end are rendered in the next.

use std::collections::BTreeSet;

use super::deployed::Deployed;
use super::deployer_scope::referred_names;
use super::deployers::is_deployer;
use super::{RepositoryArgs, RepositoryObjects, Scan, sizes, sketch, untouched};
use crate::base::object::Object;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::terminal::sanitize::print_diagnostic;

/// Minimum number of kustomizations and charts for which a second pass is worth its time.
const MIN_ENTRY_POINTS: usize = 20;

/// The result of one pass.
#[derive(Default)]
pub(super) struct Pass {
    pub(super) objects: RepositoryObjects,
    /// Only those of the last pass are printed.
    pub(super) warnings: Vec<String>,
    /// The objects of sketches that no deployer has replaced.
    pub(super) sketched: Vec<Object>,
}

impl RepositoryArgs {
    /// Reads files, directories and standard input, without the files of `world`.
    ///
    /// # Errors
    /// Fails if an argument is invalid. Unreadable inputs are part of the result.
    pub(crate) fn read(
        &self,
        reader: &ManifestReader<'_>,
        paths: &[String],
        world: &[String],
    ) -> anyhow::Result<RepositoryObjects> {
        let Pass { mut objects, warnings, sketched } = loop {
            let required = self.cache.required_count();
            let pass = self.scan(reader, paths, world)?;
            // If the pass lacked a deployer or a setting, its other sketches may be of the wrong runs.
            if self.cache.required_count() == required {
                self.require_outside(&self.untouched, &pass);
            }
            if self.cache.required_count() == required {
                break pass;
            }
        };
        for warning in &warnings {
            print_diagnostic(warning);
        }
        objects.untouched = sketched.iter().filter_map(sketch::key).collect::<BTreeSet<_>>().len();
        let is_kept = |object: &Object| !untouched::holds(&self.untouched, object);
        objects.placed.retain(|placed| is_kept(&placed.object));
        for cluster in &mut objects.clusters {
            cluster.manifests.retain(|manifest| is_kept(&manifest.object));
            sizes::require_sensible(&cluster.manifests)?;
        }
        Ok(objects)
    }

    /// Has the next pass render each sketch, unless it is known to be entirely in the `untouched` namespaces.
    pub(super) fn require_outside(&self, untouched: &BTreeSet<String>, pass: &Pass) {
        for object in &pass.sketched {
            if !sketch::is_faithful(object) || !untouched::holds(untouched, object) {
                self.require(object);
            }
        }
    }

    /// Has the next pass render an object, if it is of a sketch.
    pub(super) fn require(&self, object: &Object) {
        if let Some(key) = sketch::key(object) {
            self.cache.require(key);
        }
    }
}

impl Scan<'_> {
    /// Only directories can be read again: a file may be a pipe.
    pub(super) fn may_sketch(&self) -> bool {
        self.entry_points.len() >= MIN_ENTRY_POINTS
            && self.argument_dirs.len() == self.paths.len()
            && self.paths.iter().all(|path| path != "-")
    }

    /// Has the next pass render those of the deployers and settings that have decided what is `deployed`.
    pub(super) fn require_instructions(&self, instructions: &[Manifest], deployed: &Deployed) {
        let objects = || instructions.iter().map(|manifest| &manifest.object);
        let names: BTreeSet<&str> =
            objects().filter(|object| is_deployer(object)).flat_map(referred_names).collect();
        for object in objects().filter(|object| !is_deployer(object)) {
            let reference = object.reference();
            let is_remote = ["HelmRepository", "OCIRepository"].contains(&reference.kind.as_str());
            if !is_remote && names.contains(reference.name.as_str()) {
                self.args.require(object);
            }
        }
        for (deployment, _) in &deployed.applied {
            self.args.require(&deployment.deployer.object);
        }
    }
}
