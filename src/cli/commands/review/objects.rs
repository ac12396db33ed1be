//! Loads the chaos objects on which two versions of the policies are compared, and the cluster
//! state.

use std::collections::BTreeSet;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::base::request::User;
use crate::base::source::SourceLocation;
use crate::chaos::{self, ReferencedObjects};
use crate::cli::inputs::cluster::{inventory, is_cluster_state, read_world, read_worlds};
use crate::cli::inputs::live::{experiments_list_failure, list_failures};
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::{Manifest, ManifestReader, ManifestSet};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::inputs::repository::{RepositoryArgs, RepositoryObjects};
use crate::cli::inputs::time::FileTime;
use crate::cli::inputs::{InputArgs, InputRequest, SubmitterArgs};
use crate::cli::report::Passes;
use crate::cluster::k8s::stored_runs::list_experiments;
use crate::gate::Placed;
use crate::guard::judge::{Pass, partition_owned, without_status};
use crate::model::inventory::{ClusterCache, Inventory, Origin};
use crate::run::sanctioned::KIND;

/// Arguments that select the chaos objects and the cluster.
#[derive(Debug, Clone, Args)]
pub(crate) struct ReviewInputArgs {
    /// Chaos objects to judge: files, directories, or `-` for standard input. Defaults to the paths
    /// of the project file, and to the chaos objects in the given cluster
    paths: Vec<String>,
    /// The paths of the project file, if the cluster's chaos objects are judged along with them.
    #[arg(skip)]
    project_paths: Vec<String>,
    #[command(flatten)]
    pub(super) inputs: InputArgs,
    #[command(flatten)]
    repository: RepositoryArgs,
    #[command(flatten)]
    submitter: SubmitterArgs,
}

/// The loaded inputs of `review`.
pub(crate) struct ReviewInputs {
    /// Requests to judge, sorted by file and line, or by kind and name.
    pub(crate) subjects: Vec<InputRequest>,
    /// State of the cluster.
    pub(crate) inventory: Inventory,
    /// Time at which to judge.
    pub(crate) now: Timestamp,
    /// Objects about which no policy is asked.
    pub(crate) passes: Passes,
    /// Documents found in directories that are not Kubernetes objects.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub(crate) failures: Vec<InputFailure>,
}

/// An object with its source location.
type SourcedObject = (SourceLocation, Object);

impl ReviewInputArgs {
    /// Reads the objects and the cluster, each only once.
    ///
    /// # Errors
    /// Fails if the cluster cannot be read or there is nothing to judge.
    pub(crate) fn read(&self) -> anyhow::Result<ReviewInputs> {
        self.load(self.read_paths()?.into_set(), None)
    }

    fn read_paths(&self) -> anyhow::Result<RepositoryObjects> {
        let namespace = self.inputs.default_namespace()?;
        let paths = if self.paths.is_empty() { &self.project_paths } else { &self.paths };
        self.repository.read(
            &ManifestReader::with_namespace(&namespace),
            paths,
            &self.inputs.meant.world,
        )
    }

    /// Returns the objects of the working directory with their deployers, at a revision and as they are now.
    pub(super) fn read_placed(&self, revision: &Checkout) -> anyhow::Result<[Vec<Placed>; 2]> {
        let namespace = self.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let mut repository = self.repository.clone();
        repository.places_objects = true;
        repository.reports_gaps = true;
        let paths = [".".to_owned()];
        let world = &self.inputs.meant.world;
        let base = revision.read(&repository, &reader, &paths, world)?;
        Ok([base.placed, repository.read(&reader, &paths, world)?.placed])
    }

    /// Like [`Self::read`], for each cluster of a repository.
    pub(super) fn read_clusters(&self) -> anyhow::Result<Vec<ReviewInputs>> {
        if self.inputs.meant.is_live()? {
            return Ok(vec![self.read()?]);
        }
        if !self.inputs.meant.world.is_empty() {
            let inputs = self.read_paths()?.into_set();
            let worlds = read_worlds(
                &ManifestReader::with_namespace(&self.inputs.default_namespace()?),
                &self.inputs.meant.world,
            )?;
            return worlds
                .into_iter()
                .map(|(_, world)| self.load(inputs.clone(), Some(world)))
                .collect();
        }
        let RepositoryObjects { clusters, mut set, .. } = self.read_paths()?;
        clusters
            .into_iter()
            .map(|cluster| {
                self.load(
                    ManifestSet { manifests: cluster.manifests, ..std::mem::take(&mut set) },
                    None,
                )
            })
            .collect()
    }

    fn load(
        &self,
        mut inputs: ManifestSet,
        world: Option<ManifestSet>,
    ) -> anyhow::Result<ReviewInputs> {
        let namespace = self.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        remove_firebreak_objects(&mut inputs);
        let state = self.read_cluster(&reader, &inputs, world)?;
        let mut failures: Vec<InputFailure> =
            inputs.failures.iter().map(InputFailure::from).collect();
        let mut passes = Passes::default();
        let mut found: Vec<SourcedObject> = inputs.manifests.iter().map(with_source).collect();
        if self.paths.is_empty() {
            failures.extend(state.list_failures);
            let mut applied = remove_children(state.chaos, &mut passes);
            let in_files: BTreeSet<_> =
                found.iter().map(|(_, object)| object.reference()).collect();
            applied.retain(|(_, object)| !in_files.contains(object.reference()));
            found.append(&mut applied);
        }
        let mut objects = ReviewInputs {
            subjects: Vec::new(),
            inventory: state.inventory,
            now: self.inputs.now.unwrap_or_else(Timestamp::now),
            passes,
            skipped: inputs.skipped.iter().map(SourceLocation::from).collect(),
            failures,
        };
        objects.add(found, &self.submitter.user());
        Ok(objects)
    }

    pub(super) fn file_time(&self) -> anyhow::Result<Option<FileTime>> {
        FileTime::of(&self.inputs, Timestamp::now())
    }

    /// Reads the cluster and the chaos objects in it.
    fn read_cluster(
        &self,
        reader: &ManifestReader<'_>,
        inputs: &ManifestSet,
        world: Option<ManifestSet>,
    ) -> anyhow::Result<ClusterState> {
        let cluster_args = &self.inputs.meant;
        if cluster_args.is_live()? {
            let cluster = cluster_args.live.read(false)?.cluster;
            let mut state = ClusterState {
                inventory: cluster.inventory(),
                chaos: live_chaos_objects(&cluster),
                list_failures: list_failures(&cluster, "compared"),
            };
            if self.paths.is_empty() {
                state.add_experiments(cluster_args.live.with_client(list_experiments)?);
            }
            return Ok(state);
        }
        if !cluster_args.world.is_empty() {
            let mut world = world.map_or_else(|| read_world(reader, &cluster_args.world), Ok)?;
            remove_firebreak_objects(&mut world);
            let chaos = world.manifests.iter();
            let chaos = chaos.filter(|it| is_chaos(&it.object));
            return Ok(ClusterState {
                inventory: inventory(&world, Origin::Recorded),
                chaos: chaos.map(with_source).collect(),
                list_failures: Vec::new(),
            });
        }
        if self.paths.is_empty() {
            bail!("no objects to compare the policies on, expected PATHS, --world or --context");
        }
        Ok(ClusterState {
            inventory: inventory(inputs, Origin::Manifests),
            chaos: Vec::new(),
            list_failures: Vec::new(),
        })
    }
}

/// State of a cluster.
struct ClusterState {
    inventory: Inventory,
    /// Chaos objects in the cluster.
    chaos: Vec<SourcedObject>,
    /// One failure for each chaos kind that could not be listed.
    list_failures: Vec<InputFailure>,
}

impl ClusterState {
    /// Adds the SanctionedExperiments of a live cluster, or the failure to list them.
    fn add_experiments(&mut self, listed: Result<Vec<Object>, String>) {
        match listed {
            Ok(experiments) => {
                let sourced = |it| (SourceLocation::without_line(""), it);
                self.chaos.extend(experiments.into_iter().map(sourced));
            }
            Err(error) => self.list_failures.push(experiments_list_failure(&error)),
        }
    }
}

impl ReviewInputs {
    fn add(&mut self, objects: Vec<SourcedObject>, user: &User) {
        for (source, object) in objects {
            match InputRequest::from_object(source, without_status(object), user) {
                Ok(subject) => self.subjects.push(subject),
                Err(failure) => self.failures.push(failure),
            }
        }
    }
}

fn with_source(manifest: &Manifest) -> SourcedObject {
    (SourceLocation::from(manifest), manifest.object.clone())
}

fn has_runs(object: &Object) -> bool {
    object.is(GROUP, KIND) || object.is(GROUP, crate::run::suite::KIND)
}

/// Removes firebreak's own objects, except for profiles, experiments and suites.
fn remove_firebreak_objects(manifest_set: &mut ManifestSet) {
    let others = |it: &Manifest| is_cluster_state(&it.object) || has_runs(&it.object);
    manifest_set.manifests.retain(others);
}

/// Whether an object is declared as chaos, or cannot be parsed and might be. All other objects are
/// just cluster state.
pub(crate) fn is_chaos(object: &Object) -> bool {
    match chaos::read(object, ReferencedObjects::NONE) {
        Ok(found) => found.is_some_and(|it| it.declared) || has_runs(object),
        Err(_) => true,
    }
}

/// Returns the chaos objects of a live cluster. They have no source file.
fn live_chaos_objects(cluster: &ClusterCache) -> Vec<SourcedObject> {
    let objects = cluster.full_objects().filter(|it| is_chaos(it)).cloned();
    objects.map(|object| (SourceLocation::without_line(""), object)).collect()
}

/// Removes objects that are created by another of the objects, such as the runs of a schedule. Only
/// the parent is judged.
fn remove_children(objects: Vec<SourcedObject>, passes: &mut Passes) -> Vec<SourcedObject> {
    let (children, independent) = partition_owned(objects, |(_, object)| object);
    for (_, object) in &children {
        let kind = &object.reference().kind;
        passes.count(Pass::harmless("made by an object that is judged"), kind);
    }
    independent
}

impl HasInputs for ReviewInputArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        // A cluster on the command line also supplies the objects.
        let has_cluster =
            !self.inputs.meant.world.is_empty() || !self.inputs.meant.live.is_unnamed();
        Inputs {
            paths: Some(if has_cluster { &mut self.project_paths } else { &mut self.paths }),
            ..Inputs::of_files(&mut self.inputs, &mut self.repository)
        }
    }
}
