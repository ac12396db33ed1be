//! Selects the cluster state: a live cluster, a recorded world, or the input manifests themselves.

use std::path::{Path, PathBuf};

use anyhow::bail;

use super::live::{LiveClusterArgs, LiveClusterState};
use super::manifest::{Manifest, ManifestReader, ManifestSet, ReadFailure};
use super::policies::{ReadOptions, WorldPolicies, is_policy_kind};
use super::policy_files::{PolicyFiles, valid_profiles};
use super::{files, team};
use crate::api::policy::GROUP;
use crate::base::advice::{Destination, advice, command};
use crate::base::object::Object;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::gate::ClusterIdentity;
use crate::model::inventory::{ClusterCache, Inventory, Origin, PROFILE, RESTORE_TEST};
use crate::recover::diagnosis::stored_failure_record;
use std::collections::BTreeSet;

/// Error for an input path that is inside the world.
const INSIDE_WORLD: &str = "path is inside --world, whose objects are not judged; expected a --world that does not contain it";

/// Error for an input directory that contains only the world.
const ONLY_WORLD: &str =
    "directory contains only --world, whose objects are not judged; expected other manifests in it";

/// Arguments that select the cluster.
#[derive(Debug, Clone, Default, clap::Args)]
pub(crate) struct ClusterArgs {
    /// Files or directories with the cluster state, from `kubectl get -o yaml` or
    /// `firebreak snapshot`, or a repository. Without this or a live cluster, a command that takes
    /// PATHS uses their manifests as the world
    #[arg(long)]
    pub(crate) world: Vec<String>,
    /// Arguments that select a live cluster.
    #[command(flatten)]
    pub(crate) live: LiveClusterArgs,
}

impl ClusterArgs {
    /// Returns where the commands must go that are printed about these files or this cluster.
    pub(crate) fn destination(&self) -> Destination {
        Destination { worlds: self.world.clone(), ..self.live.destination() }
    }

    /// Whether a live cluster is selected.
    ///
    /// # Errors
    /// Fails if `--world` is combined with a live cluster, or a user to impersonate is given without one.
    pub(crate) fn is_live(&self) -> anyhow::Result<bool> {
        let live = self.live.is_selected()?;
        if live && !self.world.is_empty() {
            bail!(
                "--world cannot be combined with --context or --kubeconfig, expected only one cluster"
            );
        }
        Ok(live)
    }

    /// Whether no cluster is selected, so that the manifests are the only source of state.
    ///
    /// # Errors
    /// See [`Self::is_live`].
    pub(crate) fn is_absent(&self) -> anyhow::Result<bool> {
        Ok(!self.is_live()? && self.world.is_empty())
    }

    /// Selects the current context, if there is a kubeconfig.
    pub(crate) fn default_to_current_context(&mut self) {
        if self.live.default_namespace().is_ok() {
            self.live.context = Some(String::new());
        }
    }

    /// Reads the cluster and its policies; those of a live cluster only if `with_policies` is set.
    /// If no cluster is selected, it is built from `manifests`, and the policies are removed from
    /// them.
    ///
    /// # Errors
    /// Fails if the cluster cannot be read.
    pub(crate) fn read(
        &self,
        manifests: &mut ManifestSet,
        with_policies: bool,
    ) -> anyhow::Result<(Inventory, WorldPolicies)> {
        self.read_with(manifests, ReadOptions::new(with_policies))
    }

    /// Like [`Self::read`], with additional profiles. Those among `manifests` count too.
    pub(crate) fn read_with(
        &self,
        manifests: &mut ManifestSet,
        options: ReadOptions<'_>,
    ) -> anyhow::Result<(Inventory, WorldPolicies)> {
        let profiles = &[&valid_profiles(manifests)?, options.profiles].concat();
        if self.is_live()? {
            let LiveClusterState { cluster, permitted } =
                self.live.read_with(options.with_profiles(profiles))?;
            return Ok((cluster.inventory(), permitted));
        }
        if self.world.is_empty() {
            PolicyFiles::collect(manifests, None, options)?;
            return Ok(split_with_profiles(manifests, Origin::Manifests, profiles));
        }
        let mut world = self.read_world()?;
        PolicyFiles::collect(&world, None, options)?;
        Ok(split_with_profiles(&mut world, Origin::Recorded, profiles))
    }

    /// Reads the world, or the cluster of it that this command was given.
    pub(crate) fn read_world(&self) -> anyhow::Result<ManifestSet> {
        match &self.live.deployed {
            Some(world) => Ok(ManifestSet::clone(world)),
            None => read_world(&ManifestReader::default(), &self.world),
        }
    }

    /// Applies [`LiveClusterArgs::for_team`], unless a world is selected.
    pub(crate) fn for_team(&self, requested: Option<&str>) -> anyhow::Result<Self> {
        if !self.world.is_empty() {
            return Ok(self.clone());
        }
        Ok(Self { world: Vec::new(), live: self.live.for_team(requested)? })
    }

    /// Applies [`LiveClusterArgs::for_team_records`], unless a world is selected.
    pub(crate) fn for_team_records(&self, requested: Option<&str>) -> anyhow::Result<Self> {
        if !self.world.is_empty() {
            return Ok(self.clone());
        }
        Ok(Self { world: Vec::new(), live: self.live.for_team_records(requested)? })
    }

    /// Like [`Self::read_inventory`], but falls back to one namespace and says so. The name of the
    /// `database` may include that namespace.
    pub(crate) fn read_visible_inventory(
        &self,
        profiles: &[Object],
        namespace: Option<&str>,
        database: Option<&str>,
    ) -> anyhow::Result<Inventory> {
        let prefix = database.and_then(|name| Some(name.split_once('/')?.0));
        let cluster = self.for_team(prefix.or(namespace))?;
        if let Some(namespace) = cluster.live.team() {
            print_diagnostic(&team::gap(namespace));
        }
        let inventory = cluster.read_inventory(profiles)?;
        if inventory.assumed() && database.is_some() {
            print_diagnostic(
                "note: members, their roles and their health are assumed from manifests",
            );
        }
        for declared in inventory.declared().iter().filter(|declared| !declared.has_members) {
            print_diagnostic(
                &advice![
                    format!(
                        "warning: {} declares a database whose workloads are not in the files; ",
                        declared.group
                    ),
                    command!("firebreak risks"),
                    " assesses it"
                ]
                .text(&self.destination()),
            );
        }
        Ok(inventory)
    }

    /// Reads the inventory of the world or else of the live cluster, which defaults to the current
    /// context.
    pub(crate) fn read_inventory(&self, profiles: &[Object]) -> anyhow::Result<Inventory> {
        let inventory = self.read_isolated(profiles)?;
        let invalid = inventory.invalid_profiles().first().map(String::as_str);
        if let Some(cause) = inventory.unavailable().or(invalid) {
            bail!("failed to read the cluster: {cause}");
        }
        self.require_workloads(&inventory)?;
        Ok(inventory)
    }

    fn read_isolated(&self, profiles: &[Object]) -> anyhow::Result<Inventory> {
        let read = |with_policies| -> anyhow::Result<(Inventory, WorldPolicies)> {
            let options = ReadOptions::new(with_policies).with_profiles(profiles);
            if !self.world.is_empty() {
                return self.read_with(&mut ManifestSet::default(), options);
            }
            let state = self.live.read_with(options)?;
            Ok((state.cluster.inventory(), state.permitted))
        };
        let mut inventory = read(false)?.0;
        // Policies need another permission, so they are read only if they matter.
        if inventory.has_foreign_claims() {
            inventory = read(true)?.1.isolate(&inventory);
        }
        Ok(inventory)
    }

    /// Reads as much of the live cluster as the user may. Its [`Inventory::list_errors`] say what is missing.
    pub(crate) fn read_permitted(&self, profiles: &[Object]) -> anyhow::Result<Inventory> {
        let mut cluster = self.clone();
        cluster.live.reports_gaps = true;
        let inventory = cluster.read_isolated(profiles)?;
        let invalid = inventory.invalid_profiles().first().map(String::as_str);
        if let Some(cause) = inventory.list_error("", "Pod") {
            bail!(
                "failed to read the cluster: {cause}; ask for a binding to the role `view` or firebreak-viewer, or specify your own --namespace"
            );
        } else if let Some(cause) = invalid {
            bail!("failed to read the cluster: {cause}");
        }
        Ok(inventory.as_far_as_read())
    }

    /// Fails for a world that has nothing to look at. Every real cluster has workloads.
    pub(crate) fn require_workloads(&self, inventory: &Inventory) -> anyhow::Result<()> {
        let is_empty = inventory.groups().len() == 0
            && inventory.empty_workloads().is_empty()
            && inventory.declared().is_empty();
        if is_empty && !self.world.is_empty() && !self.live.has_siblings {
            bail!(
                "{} has no pod, workload or database, expected a snapshot or a repository with some",
                self.world.join(", ")
            );
        }
        Ok(())
    }
}

/// Builds an inventory from manifests. Policies are removed from `source` and returned separately,
/// because they are not judged.
#[must_use]
pub(crate) fn split_policies(
    source: &mut ManifestSet,
    origin: Origin,
) -> (Inventory, WorldPolicies) {
    split_with_profiles(source, origin, &[])
}

/// Like [`split_policies`], with additional DatabaseProfiles.
pub(crate) fn split_with_profiles(
    source: &mut ManifestSet,
    origin: Origin,
    profiles: &[Object],
) -> (Inventory, WorldPolicies) {
    let world_policies = WorldPolicies { found: take_policies(source), untold: None };
    (inventory_with_profiles(source, origin, profiles), world_policies)
}

/// Reads a snapshot, or each cluster that a repository deploys.
pub(crate) fn read_worlds(
    reader: &ManifestReader<'_>,
    paths: &[String],
) -> anyhow::Result<Vec<(ClusterIdentity, ManifestSet)>> {
    let objects = super::repository::world::read(reader, paths)?;
    let mut worlds = Vec::new();
    for cluster in objects.clusters {
        let world = ManifestSet { manifests: cluster.manifests, ..objects.set.clone() };
        valid_profiles(&world)?;
        worlds.push((cluster.identity, world));
    }
    Ok(worlds)
}

/// Reads all manifests of a world, which is a snapshot or a repository. If that deploys several clusters, each namespace
/// is taken whole from the last one that has it.
///
/// # Errors
/// Fails if any of them cannot be read.
pub(crate) fn read_world(
    reader: &ManifestReader<'_>,
    paths: &[String],
) -> anyhow::Result<ManifestSet> {
    let mut others = read_worlds(reader, paths)?;
    let (identity, mut world) = others.pop().unwrap_or_default();
    if others.iter().any(|(other, _)| other.name != identity.name) {
        print_diagnostic(&format!(
            "warning: the world has several clusters, and a namespace that they share is read from {}; for another, name its directory",
            identity.label()
        ));
    }
    let namespace = |manifest: &Manifest| manifest.object.reference().namespace.clone();
    for (_, other) in others.into_iter().rev() {
        let taken: BTreeSet<String> = world.manifests.iter().map(namespace).collect();
        world.manifests.extend(
            other.manifests.into_iter().filter(|manifest| !taken.contains(&namespace(manifest))),
        );
    }
    Ok(world)
}

/// Reads the inventory of a recorded world.
///
/// # Errors
/// Fails if any of its files cannot be read.
pub fn read_world_inventory(
    reader: &ManifestReader<'_>,
    paths: &[String],
) -> anyhow::Result<Inventory> {
    let world = read_world(reader, paths)?;
    Ok(inventory(&world, Origin::Recorded))
}

/// Removes the inputs that are part of the world, which is trusted rather than judged. An input
/// path with nothing left to judge is recorded as a failure.
pub(crate) fn exclude_world(inputs: &mut ManifestSet, paths: &[String], world: &[String]) {
    let canonical = |path: &String| Path::new(path).canonicalize().ok();
    let roots: Vec<PathBuf> = world.iter().filter_map(canonical).collect();
    if roots.is_empty() {
        return;
    }
    let is_outside_world = |file: &Path| {
        let file = file.canonicalize();
        file.map_or(true, |file| !roots.iter().any(|root| file.starts_with(root)))
    };
    inputs.manifests.retain(|it| is_outside_world(Path::new(&it.file)));
    inputs.skipped.retain(|it| is_outside_world(Path::new(&it.file)));
    // Drop read errors for `--world` files: `read_world` reads them without the size limit.
    inputs.failures.retain(|it| is_outside_world(Path::new(&it.file)));
    let path_error = |path: &Path| {
        if !is_outside_world(path) {
            return Some(INSIDE_WORLD);
        }
        let contained = files::find_manifests(path).files;
        let only_world =
            !contained.is_empty() && !contained.iter().any(|file| is_outside_world(file));
        only_world.then_some(ONLY_WORLD)
    };
    let path_failures = paths.iter().filter_map(|path| {
        Some(ReadFailure {
            file: path.clone(),
            position: None,
            message: path_error(Path::new(path))?.to_owned(),
        })
    });
    inputs.failures.extend(path_failures);
}

/// Removes and returns the objects that others are judged by.
fn take_policies(manifest_set: &mut ManifestSet) -> Vec<Object> {
    let is_policy = |it: &mut Manifest| is_policy_kind(&it.object);
    let taken = manifest_set.manifests.extract_if(.., is_policy);
    taken.map(|manifest| manifest.object).collect()
}

/// Whether an object is part of an inventory.
pub(crate) fn is_cluster_state(object: &Object) -> bool {
    is_cluster_state_kind(&object.reference().group, &object.reference().kind)
}

/// Whether a kind is part of an inventory. Of firebreak's own, only profiles and RestoreTests are.
pub(super) fn is_cluster_state_kind(group: &str, kind: &str) -> bool {
    group != GROUP || [PROFILE, RESTORE_TEST].contains(&kind)
}

/// Builds the inventory of these manifests. In a recorded world, a chaos object counts as a live
/// experiment.
#[must_use]
pub(crate) fn inventory(manifest_set: &ManifestSet, origin: Origin) -> Inventory {
    inventory_with_profiles(manifest_set, origin, &[])
}

/// Returns what the server records about a drill that failed. Earlier releases recorded nothing.
fn restore_test_of_failed_drill(object: &Object) -> Option<Object> {
    // A snapshot can have thousands of runs, and few of them are worth parsing.
    if !object.is(GROUP, "ExperimentRun") || object.value()["status"]["outcome"] != "Failed" {
        return None;
    }

    let run = StoredRun::read(object.clone()).ok()?;
    let reference = object.reference();
    let record = serde_json::json!({"apiVersion": reference.api_version(), "kind": RESTORE_TEST,
        "metadata": {"name": reference.name, "namespace": reference.namespace},
        "spec": stored_failure_record(&reference.name, &run.status)?});
    Object::new(record).ok()
}

fn inventory_with_profiles(
    manifest_set: &ManifestSet,
    origin: Origin,
    profiles: &[Object],
) -> Inventory {
    let objects = manifest_set.manifests.iter().map(|manifest| &manifest.object);
    let failed_drills: Vec<Object> =
        objects.clone().filter_map(restore_test_of_failed_drill).collect();

    let of_cluster = objects.filter(|object| is_cluster_state(object));
    let objects = of_cluster.chain(profiles).chain(&failed_drills);
    match origin {
        Origin::Manifests => Inventory::from_objects(&objects.cloned().collect::<Vec<_>>(), origin),
        Origin::Recorded => {
            let mut cluster = ClusterCache::default();
            for (group, kind) in &manifest_set.none {
                cluster.replace_kind(group, kind, ClusterCache::default());
            }
            for object in objects {
                cluster.put_borrowed(object);
            }
            // A Pod without a status is a manifest, and says nothing about the pods of workloads.
            let mut objects = manifest_set.manifests.iter().map(|manifest| &manifest.object);
            if objects.any(|object| {
                object.is("", "Pod")
                    && object.value()["status"].as_object().is_some_and(|status| !status.is_empty())
            }) {
                cluster.inventory()
            } else {
                let objects = manifest_set.manifests.iter().map(|manifest| &manifest.object);
                cluster.inventory_from_manifests().with_secrets(objects)
            }
        }
    }
}
