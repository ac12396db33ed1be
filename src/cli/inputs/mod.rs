//! Inputs of commands: the objects to judge, the `cluster` to judge them against, and the
//! `policies`.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub mod cluster;
pub mod databases;
pub(crate) mod files;
pub(crate) mod live;
pub mod manifest;
pub(crate) mod policies;
pub(crate) mod policy_candidates;
pub(crate) mod policy_selection;
pub(crate) mod policy_search;
pub(crate) mod policy_files;
pub(crate) mod scope;
pub mod manifest_lookup;
pub(crate) mod project;
pub(crate) mod project_lookup;
pub(crate) mod fleet;
pub(crate) mod repository;
mod list;
pub(crate) mod location;
pub(crate) mod scenarios;
pub mod examples;
pub(crate) mod lookup;
pub(crate) mod live_runs;
pub(crate) mod session;
pub(crate) mod selector;
pub(crate) mod windows;
pub(crate) mod team;
pub(crate) mod time;
pub(crate) mod list_errors;
pub(crate) mod records;
pub(crate) mod webhook_state;

use std::collections::BTreeMap;

use anyhow::{Context as _, bail};
use jiff::Timestamp;

use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::base::yaml::Positions;
use crate::chaos;
use crate::cli::inputs::location::InputFailure;
use crate::cluster::k8s::review;
use crate::gate::is_stand_in;
use crate::gate::{ClusterIdentity, is_ahead_of};
use crate::model::inventory::{Inventory, Origin};
use cluster::{ClusterArgs, split_with_profiles};
use databases::BackupContextSource;
use live::LiveClusterState;
use manifest::{Manifest, ManifestReader, ManifestSet, ReadFailure, SkippedDocument};
use manifest_lookup::{ManifestLookup, database_kind};
use policies::{ActivePolicies, ReadOptions, WorldPolicies};
use policy_files::{PolicyFiles, valid_profiles};
use repository::clusters::Cluster;
use repository::{RepositoryArgs, RepositoryObjects};

/// Follows the name of an object on which the limits that need pods were not evaluated.
pub(crate) const LACKS_PODS: &str = "could not be judged in full, because the files do not define its pods; \
    name their manifests too, or specify --world or --context";

/// Arguments that select the cluster, the default namespace and the time.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct InputArgs {
    /// Source of the cluster state.
    #[command(flatten)]
    pub(crate) meant: ClusterArgs,
    /// Namespace for objects that do not specify one. Defaults to the namespace of the kubeconfig
    /// context when reading a live cluster, as with kubectl, and to `default` otherwise
    #[arg(long, short)]
    pub(crate) namespace: Option<String>,
    /// Time at which to judge, in RFC 3339 format. Defaults to the current time. Without it, files are
    /// checked as of their snapshot, and without windows
    #[arg(long)]
    pub(crate) now: Option<Timestamp>,
}

/// Arguments that identify the user who would submit the objects.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct SubmitterArgs {
    /// Username to judge the objects as, for rules about users. To impersonate a user when reading
    /// the cluster, use --read-as
    #[arg(long = "as", value_name = "USER", default_value = "")]
    user: String,
    /// Group to judge the objects as. Can be repeated
    #[arg(long = "as-group", value_name = "GROUP")]
    groups: Vec<String>,
}

impl SubmitterArgs {
    /// Returns the submitting user.
    #[must_use]
    pub(crate) fn user(&self) -> User {
        User { groups: self.groups.clone(), ..User::named(&self.user) }
    }
}

/// A request to judge, with its source location.
pub struct InputRequest {
    /// File and line that the request was read from.
    pub(crate) source: SourceLocation,
    /// The request.
    pub(crate) request: Request,
}

/// All inputs of a command.
pub(crate) struct LoadedInputs {
    /// Requests to judge, sorted by file and line.
    pub(crate) subjects: Vec<InputRequest>,
    /// State of the cluster.
    pub(crate) inventory: Inventory,
    /// Policies and Exemptions found in the world, not yet compiled.
    pub(crate) permitted: WorldPolicies,
    /// Source of the objects that the backups of databases depend on.
    pub(crate) sight: BackupContextSource,
    /// Time at which to judge.
    pub(crate) now: Timestamp,
    /// Documents found in directories that are not Kubernetes objects.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub(crate) failures: Vec<InputFailure>,
    /// Field positions of the manifests, by file and line.
    pub(crate) places: FieldPositions,
}

/// The inputs in one cluster of a repository. Only the first has what was skipped or could not be read.
pub(crate) struct ClusterInputs {
    pub(crate) identity: ClusterIdentity,
    pub(crate) loaded: LoadedInputs,
    pub(crate) policy_files: PolicyFiles,
    /// Those of `policy_files` that are among the inputs.
    pub(crate) own_policies: PolicyFiles,
    /// The world of the inputs alone, if they declare a database that the given cluster lacks.
    pub(crate) declared: Option<Inventory>,
}

/// Field positions of manifests, keyed by the file and the first line of each manifest.
pub(crate) type FieldPositions = BTreeMap<(String, usize), Positions>;

impl InputArgs {
    /// Returns the namespace for objects that do not specify one.
    ///
    /// # Errors
    /// Fails if it has to come from the kubeconfig and cannot be read from there.
    pub(crate) fn default_namespace(&self) -> anyhow::Result<String> {
        match &self.namespace {
            Some(namespace) => Ok(namespace.clone()),
            None if self.meant.is_live()? => self.meant.live.default_namespace(),
            None => Ok(ManifestReader::default().namespace.to_owned()),
        }
    }

    pub(crate) fn read_repository(
        &self,
        repository: &RepositoryArgs,
        paths: &[String],
    ) -> anyhow::Result<RepositoryObjects> {
        if !self.meant.is_live()? && self.meant.world.is_empty() && paths.is_empty() {
            bail!("no input given, expected PATHS, --world or --context");
        }
        repository.read(
            &ManifestReader::with_namespace(&self.default_namespace()?),
            paths,
            &self.meant.world,
        )
    }

    /// Takes the objects that were read from `paths`, and returns them for each cluster that they are judged in.
    pub(crate) fn load_clusters(
        &self,
        objects: &mut RepositoryObjects,
        paths: &[String],
        user: &User,
        options: ReadOptions<'_>,
    ) -> anyhow::Result<Vec<ClusterInputs>> {
        let mut all = Vec::new();
        if self.meant.is_absent()? {
            for Cluster { identity, manifests } in std::mem::take(&mut objects.clusters) {
                let inputs = ManifestSet { manifests, ..std::mem::take(&mut objects.set) };
                all.push(self.load_cluster(
                    identity,
                    inputs,
                    ManifestSet::default(),
                    user,
                    options,
                )?);
            }
            return Ok(all);
        }
        *objects = std::mem::take(objects).merged();
        let mut subjects = objects.clusters.pop().unwrap_or_default().manifests;
        let mut worlds = repository::world::read(
            &ManifestReader::with_namespace(&self.default_namespace()?),
            &self.meant.world,
        )?;
        let count = worlds.clusters.len();
        for Cluster { identity, manifests } in worlds.clusters {
            let own = if count == 1 { std::mem::take(&mut subjects) } else { subjects.clone() };
            let mut inputs = ManifestSet { manifests: own, ..std::mem::take(&mut objects.set) };
            if paths.is_empty() {
                inputs.manifests.extend(
                    manifests
                        .iter()
                        .filter(|manifest| database_kind(&manifest.object).is_some())
                        .cloned(),
                );
            }
            let world = ManifestSet { manifests, ..std::mem::take(&mut worlds.set) };
            valid_profiles(&world)?;
            let mut cluster = self.load_cluster(identity, inputs, world, user, options)?;
            if paths.is_empty() {
                cluster.loaded.subjects.extend(cluster.loaded.sight.databases());
            }
            all.push(cluster);
        }
        Ok(all)
    }

    fn load_cluster(
        &self,
        identity: ClusterIdentity,
        mut inputs: ManifestSet,
        mut world: ManifestSet,
        user: &User,
        options: ReadOptions<'_>,
    ) -> anyhow::Result<ClusterInputs> {
        let access = &self.meant.live;
        let is_absent = self.meant.is_absent()?;
        let profiles = &[&valid_profiles(&inputs)?, options.profiles].concat();
        let policy_files = PolicyFiles::collect(&inputs, (!is_absent).then_some(&world), options)?;
        let own_policies = PolicyFiles::of(&inputs);
        let mut backup_source = backup_context(&inputs, &world);
        let (inventory, world_policies) = if self.meant.is_live()? {
            let LiveClusterState { cluster, permitted } =
                access.read_with(options.with_profiles(profiles))?;
            backup_source = BackupContextSource::from_cluster(access, &cluster);
            (cluster.inventory(), permitted)
        } else if is_absent {
            split_with_profiles(&mut inputs, Origin::Manifests, profiles)
        } else {
            split_with_profiles(&mut world, Origin::Recorded, profiles)
        };
        let applied: Vec<&Object> =
            inputs.manifests.iter().map(|manifest| &manifest.object).collect();
        let inventory = inventory.with_input(&applied, is_absent);
        let declared = (options.expects_sync && !is_absent)
            .then(|| declared_world(&inputs, profiles, &inventory));
        inputs.manifests.retain(|Manifest { object, .. }| {
            !is_stand_in(object)
                && (!identity.is_manual || repository::recognize::is_chaos_or_policy(object))
        });
        let mut failures = inputs.failures.iter().map(InputFailure::from).collect();
        let loaded = LoadedInputs {
            skipped: inputs
                .skipped
                .iter()
                .chain(&world.skipped)
                .map(SourceLocation::from)
                .collect(),
            places: field_positions(&inputs),
            subjects: to_requests(inputs.manifests, user, &mut failures),
            inventory,
            permitted: world_policies,
            sight: backup_source,
            now: self.now.unwrap_or_else(Timestamp::now),
            failures,
        };
        Ok(ClusterInputs {
            identity,
            loaded,
            policy_files,
            own_policies,
            declared: declared.flatten(),
        })
    }
}

impl LoadedInputs {
    /// Calls `inspect` for each database among the subjects, using the BackupDefaults of `rules`.
    ///
    /// # Errors
    /// Fails if the BackupDefaults do not compile, or the live cluster is no longer reachable.
    pub(crate) fn inspect_databases<T>(
        &mut self,
        rules: &ActivePolicies,
        inspect: impl Fn(&databases::DatabaseQuery<'_>) -> Option<T>,
    ) -> anyhow::Result<Vec<T>> {
        let defaults = rules.backup_defaults()?;
        if let BackupContextSource::Files(lookup) = &mut self.sight {
            for object in &rules.defaults {
                lookup.put(object);
            }
        }
        let databases = self.subjects.iter();
        let has_databases = databases
            .filter_map(|it| it.request.object.as_ref())
            .any(|it| database_kind(it).is_some());
        if has_databases {
            self.sight.inspect_all(&self.subjects, &defaults, inspect)
        } else {
            Ok(Vec::new())
        }
    }
}

/// Returns the world of the inputs, if it has a database that the cluster does not show yet.
fn declared_world(
    inputs: &ManifestSet,
    profiles: &[Object],
    cluster: &Inventory,
) -> Option<Inventory> {
    if inputs.manifests.iter().all(|manifest| chaos::is_tool_object(&manifest.object)) {
        return None;
    }

    let (declared, _) = split_with_profiles(&mut inputs.clone(), Origin::Manifests, profiles);
    let has_more = declared.groups().any(|(_, group)| is_ahead_of(cluster, group));
    has_more.then_some(declared)
}

fn backup_context(inputs: &ManifestSet, world: &ManifestSet) -> BackupContextSource {
    let mut lookup = ManifestLookup::default();
    for manifest in inputs.manifests.iter().chain(&world.manifests) {
        lookup.put(&manifest.object);
    }
    BackupContextSource::Files(Box::new(lookup))
}

fn field_positions(inputs: &ManifestSet) -> FieldPositions {
    let manifests = inputs.manifests.iter();
    let positions = manifests.map(|it| ((it.file.clone(), it.line), it.positions.clone()));
    positions.collect()
}

fn to_requests(
    manifests: Vec<Manifest>,
    user: &User,
    failures: &mut Vec<InputFailure>,
) -> Vec<InputRequest> {
    let mut subjects = Vec::new();
    for manifest in manifests {
        match InputRequest::from_object(SourceLocation::from(&manifest), manifest.object, user) {
            Ok(subject) => subjects.push(subject),
            Err(failure) => failures.push(failure),
        }
    }
    subjects
}

impl InputRequest {
    /// Builds the request in which `user` submits `object`.
    ///
    /// # Errors
    /// Fails if the object is an invalid AdmissionReview.
    pub(crate) fn from_object(
        source: SourceLocation,
        object: Object,
        user: &User,
    ) -> Result<Self, InputFailure> {
        match request(object, user) {
            Ok(request) => Ok(Self { source, request }),
            Err(error) => Err(InputFailure::at(source, format!("{error:#}"))),
        }
    }
}

/// Returns a create request for `object`, or the request inside it if it is a recorded
/// AdmissionReview.
///
/// # Errors
/// Fails if the object is an invalid AdmissionReview.
pub(crate) fn request(object: Object, user: &User) -> anyhow::Result<Request> {
    if !object.is("admission.k8s.io", "AdmissionReview") {
        return Ok(Request::create(object.without_managed_fields(), user.clone()));
    }
    let body = serde_json::to_vec(object.value()).context("AdmissionReview")?;
    let (_, request) = review::read(&body)?;
    Ok(request)
}

impl From<&Manifest> for SourceLocation {
    fn from(manifest: &Manifest) -> Self {
        Self { file: manifest.file.clone(), line: manifest.line }
    }
}

impl From<&SkippedDocument> for SourceLocation {
    fn from(skipped: &SkippedDocument) -> Self {
        Self { file: skipped.file.clone(), line: skipped.line }
    }
}

impl From<&ReadFailure> for InputFailure {
    fn from(failure: &ReadFailure) -> Self {
        Self {
            file: failure.file.clone(),
            line: failure.position.map_or(0, |position| position.line),
            column: failure.position.map_or(0, |position| position.column),
            message: failure.message.clone(),
        }
    }
}
