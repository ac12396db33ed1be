//! Reads the policies that are given as arguments, and compiles those that `policy_selection` chooses.

use anyhow::{Context as _, anyhow, bail};

use super::location::PolicyOrigin;
use super::manifest::{ManifestReader, ManifestSet};
use super::policy_files::{PolicyFiles, valid_profiles};
use super::policy_selection::PolicySelection;
use crate::admit::configuration::{has_wrong_group, unknown_kind};
use crate::api::policy::{GROUP, POLICY};
use crate::backup::{self, Defaults};
use crate::base::object::Object;
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use crate::operators::BackupPlugin;

/// The firebreak kinds that no other object is judged by.
const OTHER_KINDS: [&str; 9] = [
    "BlastLedger",
    "DatabaseProfile",
    "EmergencyStop",
    "ExperimentRun",
    "ExperimentSuite",
    "HistoryPage",
    "NotificationRoute",
    "RestoreTest",
    "SanctionedExperiment",
];

/// Policies and Exemptions of a world.
#[derive(Debug, Default)]
pub(crate) struct WorldPolicies {
    /// The objects found in the world.
    pub(crate) found: Vec<Object>,
    /// Reason why the policies could not be listed, if so.
    pub(crate) untold: Option<String>,
}

impl WorldPolicies {
    /// Whether the policies could not be listed.
    pub(crate) fn is_unknown(&self) -> bool {
        matches!(self, Self { untold: Some(_), .. })
    }

    /// Applies the isolation of these policies, and of the built-in ones, to an inventory.
    pub(crate) fn isolate(&self, inventory: &Inventory) -> Inventory {
        PolicySet::of_cluster(&self.found).isolate(inventory).into_owned()
    }
}

/// The objects given as arguments. Policies add to those of the cluster, and BackupDefaults replace them.
#[derive(Default, Clone)]
pub(crate) struct PolicyOverride {
    /// Policies and Exemptions.
    pub(super) named: Vec<Object>,
    /// BackupDefaults, or `None` if the paths have none.
    defaults: Option<Vec<Object>>,
    /// DatabaseProfiles, which are used in addition to those of the cluster.
    profiles: Vec<Object>,
    /// The stores of backup plugins, which the draft of BackupDefaults has beside them.
    pub(crate) stores: Vec<Object>,
    /// The policies among the checked files.
    pub(super) repository: PolicyFiles,
    /// Whether those are about to be applied to the cluster.
    pub(super) expects_sync: bool,
    /// Whether those files are also the world.
    pub(super) is_own_world: bool,
    /// The manifests of these and of other policies to warn about.
    pub(crate) files: PolicyFiles,
}

impl PolicyOverride {
    /// Reads the objects at these paths.
    ///
    /// # Errors
    /// Fails if an input cannot be read or does not compile, listing every problem. Also fails if
    /// the paths contain neither policies nor BackupDefaults, because nothing would be protected.
    pub(crate) fn read(paths: &[String]) -> anyhow::Result<Self> {
        if paths.is_empty() {
            return Ok(Self::default());
        }
        let manifests = ManifestReader::default().read(paths, &mut std::io::stdin().lock());
        let files = PolicyFiles::of(&manifests);
        let profiles = valid_profiles(&manifests);
        let objects = into_objects(manifests)?;
        let profiles = profiles?;
        files.validate()?;
        let set = compile(&objects)?;
        let defaults = backup_defaults(&objects);
        if set.is_empty()
            && set.exemptions().is_empty()
            && defaults.is_empty()
            && profiles.is_empty()
        {
            bail!("no BlastRadiusPolicy in {}, expected at least one", paths.join(", "));
        }
        Ok(Self {
            stores: objects
                .iter()
                .filter(|object| BackupPlugin::is_store(&object.reference().kind))
                .cloned()
                .collect(),
            named: objects.into_iter().filter(is_policy_kind).collect(),
            defaults: (!defaults.is_empty()).then_some(defaults),
            profiles,
            files,
            ..Self::default()
        })
    }

    /// Whether there is at least one policy, and not only BackupDefaults or profiles.
    #[must_use]
    pub(crate) fn has_policies(&self) -> bool {
        self.named.iter().any(|object| object.is(GROUP, POLICY))
    }

    /// Makes the checked files count as about to be applied, with their policies and their databases.
    pub(crate) fn expecting_sync(self, expects_sync: bool) -> Self {
        Self { expects_sync, ..self }
    }

    /// Adds the policies among the checked files. Without a cluster, they are also those of the world.
    pub(crate) fn with_repository(&self, repository: PolicyFiles, has_cluster: bool) -> Self {
        Self { repository, is_own_world: !has_cluster, ..self.clone() }
    }

    pub(crate) fn defaults(&self) -> Option<&[Object]> {
        self.defaults.as_deref()
    }

    pub(crate) fn profiles(&self) -> &[Object] {
        &self.profiles
    }

    /// Returns how the cluster is read with these overrides.
    pub(crate) fn read_options(&self) -> ReadOptions<'_> {
        ReadOptions {
            with_policies: true,
            profiles: &self.profiles,
            expects_sync: self.expects_sync,
        }
    }
}

/// Options for reading a cluster.
#[derive(Clone, Copy)]
pub(crate) struct ReadOptions<'o> {
    /// Whether the policies of the cluster are in force.
    pub(crate) with_policies: bool,
    /// DatabaseProfiles to use in addition to those of the cluster.
    pub(crate) profiles: &'o [Object],
    /// Whether the inputs are about to be applied to the cluster.
    pub(crate) expects_sync: bool,
}

impl ReadOptions<'_> {
    pub(crate) fn with_profiles(self, profiles: &[Object]) -> ReadOptions<'_> {
        let Self { with_policies, expects_sync, .. } = self;
        ReadOptions { with_policies, profiles, expects_sync }
    }

    pub(crate) fn new(with_policies: bool) -> Self {
        Self { with_policies, profiles: &[], expects_sync: false }
    }
}

/// The policies to judge with, and their origin.
pub(crate) struct ActivePolicies {
    /// The policies.
    pub(crate) set: PolicySet,
    /// Origin of the policies.
    pub(crate) origin: PolicyOrigin,
    /// The BackupDefaults in force.
    pub(crate) defaults: Vec<Object>,
}

impl ActivePolicies {
    /// Selects the given policies, those of the world and the built-in ones. If the policies of a
    /// live cluster cannot be listed, the resulting set permits nothing.
    ///
    /// # Errors
    /// Fails if an object of the world does not compile, listing every problem.
    pub(crate) fn choose(overrides: &PolicyOverride, world: WorldPolicies) -> anyhow::Result<Self> {
        PolicySelection::of(overrides, world).compile()
    }

    /// Compiles the BackupDefaults.
    ///
    /// # Errors
    /// Fails if one does not compile, listing every problem.
    pub(crate) fn backup_defaults(&self) -> anyhow::Result<Defaults> {
        compile_defaults(&self.defaults)
    }
}

fn compile_defaults(objects: &[Object]) -> anyhow::Result<Defaults> {
    let defaults = Defaults::compile(objects);
    defaults.map_err(|problems| error_list("invalid BackupDefaults", &problems))
}

pub(super) fn backup_defaults(objects: &[Object]) -> Vec<Object> {
    let all = objects.iter().filter(|it| it.is(GROUP, backup::KIND));
    all.cloned().collect()
}

fn into_objects(manifest_set: ManifestSet) -> anyhow::Result<Vec<Object>> {
    let manifest_set = manifest_set.into_result().context("failed to read policy")?;
    let manifests = manifest_set.manifests.into_iter();
    Ok(manifests.map(|manifest| manifest.object).collect())
}

/// Whether other objects are judged by this one. An unknown kind in firebreak's API group is
/// assumed to be meant as a policy, and so is one of its kinds in a misspelt group.
#[must_use]
pub(crate) fn is_policy_kind(object: &Object) -> bool {
    let it = object.reference();
    it.group == GROUP && !OTHER_KINDS.contains(&it.kind.as_str()) || has_wrong_group(object)
}

pub(super) fn compile(objects: &[Object]) -> anyhow::Result<PolicySet> {
    let unknown = objects.iter().filter(|it| is_policy_kind(it));
    let unknown =
        unknown.filter_map(|it| Some(format!("{}: {}", it.reference(), unknown_kind(it)?)));
    let unknown: Vec<String> = unknown.collect();
    if !unknown.is_empty() {
        return Err(error_list("invalid policy", &unknown));
    }
    PolicySet::compile(objects).map_err(|problems| error_list("invalid policy", &problems))
}

/// Builds an error from a summary, followed by one line per problem.
fn error_list(summary: &str, problems: &[impl ToString]) -> anyhow::Error {
    let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
    anyhow!("{summary}:\n  {}", lines.join("\n  "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kind_tables_cover_every_crd() {
        let defined = crate::api::all_crds().into_iter();
        let mut defined: Vec<String> = defined.map(|it| it.spec.names.kind).collect();
        let policy_kinds = ["BackupDefaults", "BlastRadiusPolicy", "Exemption"];
        let mut known = [&policy_kinds[..], &OTHER_KINDS[..]].concat();
        defined.sort_unstable();
        known.sort_unstable();
        assert_eq!(defined, known);
    }
}
