//! Selects the policies to judge with: those given as arguments, those of the cluster, or the
//! built-in default.

use std::collections::BTreeMap;

use anyhow::{Context as _, anyhow, bail};

use super::DEFAULT_POLICIES;
use super::location::PolicyOrigin;
use super::manifest::{ManifestReader, ManifestSet};
use super::policy_files::{PolicyFiles, valid_profiles};
use crate::admit::configuration::{has_wrong_group, unknown_kind};
use crate::api::policy::{GROUP, POLICY};
use crate::backup::{self, Defaults};
use crate::base::object::Object;
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;

pub use crate::compat::cli_paths::cli_inputs_policies::*;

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
pub struct WorldPolicies {
    /// The objects found in the world.
    pub found: Vec<Object>,
    /// Reason why the policies could not be listed, if so.
    pub untold: Option<String>,
}

impl WorldPolicies {
    /// Whether the policies could not be listed.
    pub(crate) fn is_unknown(&self) -> bool {
        matches!(self, Self { untold: Some(_), .. })
    }

    /// Applies the isolation of these policies to an inventory, or that of the built-in ones if there are none.
    pub(crate) fn isolate(&self, inventory: &Inventory) -> Inventory {
        let own = PolicySet::in_force(&self.found);
        let policies = if own.is_empty() { PolicySet::built_in() } else { &own };
        policies.isolate(inventory).into_owned()
    }

    /// Validates the objects, even if others override them. Each is compiled separately, so
    /// duplicate names, such as from several clusters, are not an error.
    ///
    /// # Errors
    /// Returns all problems of the first invalid object.
    pub fn validate(&self) -> anyhow::Result<()> {
        for object in self.found.chunks(1) {
            compile(object)?;
            compile_defaults(object)?;
        }
        Ok(())
    }
}

/// Policies and BackupDefaults given as arguments, which override those of the cluster.
#[derive(Default, Clone)]
pub struct PolicyOverride {
    /// Policies and Exemptions.
    set: PolicySet,
    /// BackupDefaults, or `None` if the paths have none.
    defaults: Option<Vec<Object>>,
    /// DatabaseProfiles, which are used in addition to those of the cluster.
    profiles: Vec<Object>,
    /// Objects that apply besides whichever policies are chosen.
    added: Vec<Object>,
    /// The real names of the added policies that have another, because they apply besides their namesakes.
    pub(crate) real_names: BTreeMap<String, String>,
    /// The manifests of these and of other policies to warn about.
    pub(crate) files: PolicyFiles,
}

impl PolicyOverride {
    /// Reads the objects at these paths.
    ///
    /// # Errors
    /// Fails if an input cannot be read or does not compile, listing every problem. Also fails if
    /// the paths contain neither policies nor BackupDefaults, because nothing would be protected.
    pub fn read(paths: &[String]) -> anyhow::Result<Self> {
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
        let has_only_profiles = set.is_empty() && defaults.is_empty();
        if has_only_profiles && profiles.is_empty() {
            bail!("no BlastRadiusPolicy in {}, expected at least one", paths.join(", "));
        }
        Ok(Self {
            set,
            defaults: (!defaults.is_empty()).then_some(defaults),
            profiles,
            files,
            added: Vec::new(),
            real_names: BTreeMap::new(),
        })
    }

    /// Whether there is at least one policy. With only BackupDefaults, the policies of the cluster
    /// stay in force.
    #[must_use]
    pub fn has_policies(&self) -> bool {
        !self.set.is_empty()
    }

    /// Like [`Self::read`], with further paths whose policies replace only those of their names.
    pub(crate) fn read_with_added(paths: &[String], added: &[String]) -> anyhow::Result<Self> {
        let mut own = Self::read(paths)?;
        if added.is_empty() {
            return Ok(own);
        }
        let further = Self::read(added)?;
        own.added = further.files.objects().cloned().collect();
        if own.has_policies() {
            own.set = compile(&with_added(own.files.objects().cloned().collect(), &own.added))?;
        }
        own.profiles.extend(further.profiles);
        own.files.merge(further.files);
        Ok(own)
    }

    /// Returns the objects that apply besides whichever policies are chosen.
    pub(crate) fn added(&self) -> &[Object] {
        &self.added
    }

    /// Adds policies and Exemptions. Each replaces the one of its name.
    pub(crate) fn add(&mut self, objects: impl IntoIterator<Item = Object>) {
        self.added.extend(objects);
    }

    pub(crate) fn defaults(&self) -> Option<&[Object]> {
        self.defaults.as_deref()
    }

    pub(crate) fn profiles(&self) -> &[Object] {
        &self.profiles
    }

    /// Returns how the cluster is read with these overrides.
    pub(crate) fn read_options(&self) -> ReadOptions<'_> {
        ReadOptions { with_policies: !self.has_policies(), profiles: &self.profiles }
    }
}

/// Options for reading a cluster.
#[derive(Clone, Copy)]
pub(crate) struct ReadOptions<'o> {
    /// Whether the policies of the cluster are in force.
    pub(crate) with_policies: bool,
    /// DatabaseProfiles to use in addition to those of the cluster.
    pub(crate) profiles: &'o [Object],
}

impl ReadOptions<'_> {
    pub(crate) fn with_profiles(self, profiles: &[Object]) -> ReadOptions<'_> {
        ReadOptions { with_policies: self.with_policies, profiles }
    }

    pub(crate) fn new(with_policies: bool) -> Self {
        Self { with_policies, profiles: &[] }
    }
}

/// The policies to judge with, and their origin.
pub struct ActivePolicies {
    /// The policies.
    pub set: PolicySet,
    /// Origin of the policies.
    pub origin: PolicyOrigin,
    /// The BackupDefaults in force.
    pub defaults: Vec<Object>,
}

impl ActivePolicies {
    /// Selects the given policies, or else those of the world, or else the built-in default. If the
    /// policies of a live cluster cannot be listed, the resulting set permits nothing. Exemptions
    /// of the world also apply to the built-in default.
    ///
    /// # Errors
    /// Fails if an object of the world does not compile, listing every problem.
    pub fn choose(overrides: PolicyOverride, world: WorldPolicies) -> anyhow::Result<Self> {
        let WorldPolicies { found, untold: list_error } = world;
        let PolicyOverride { set, defaults, added, real_names, .. } = overrides;
        let defaults = with_added(
            defaults.unwrap_or_else(|| backup_defaults(&found)),
            &backup_defaults(&added),
        );
        if !set.is_empty() {
            return Ok(Self { set, origin: PolicyOrigin::Given, defaults });
        }
        let has_own = list_error.is_some() || found.iter().any(|object| object.is(GROUP, POLICY));
        let found = with_added(found, &added);
        let set = match list_error {
            Some(reason) => PolicySet::unknown(&reason),
            None => compile(&found)?,
        };
        if has_own {
            let origin = PolicyOrigin::World;
            return Ok(Self { set: set.with_names(&real_names), origin, defaults });
        }
        let objects = with_added(default_policies()?, &found);
        let set = compile(&objects)?.with_names(&real_names);
        Ok(Self { set, origin: PolicyOrigin::Shipped, defaults })
    }

    /// Compiles the BackupDefaults.
    ///
    /// # Errors
    /// Fails if one does not compile, listing every problem.
    pub fn backup_defaults(&self) -> anyhow::Result<Defaults> {
        compile_defaults(&self.defaults)
    }
}

pub(crate) fn default_policies() -> anyhow::Result<Vec<Object>> {
    into_objects(ManifestReader::default().read_text("policies/default.yaml", DEFAULT_POLICIES))
}

fn with_added(mut objects: Vec<Object>, added: &[Object]) -> Vec<Object> {
    objects.retain(|object| added.iter().all(|other| other.reference() != object.reference()));
    objects.extend_from_slice(added);
    objects
}

fn compile_defaults(objects: &[Object]) -> anyhow::Result<Defaults> {
    let defaults = Defaults::compile(objects);
    defaults.map_err(|problems| error_list("invalid BackupDefaults", &problems))
}

fn backup_defaults(objects: &[Object]) -> Vec<Object> {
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
pub fn is_policy_kind(object: &Object) -> bool {
    let it = object.reference();
    it.group == GROUP && !OTHER_KINDS.contains(&it.kind.as_str()) || has_wrong_group(object)
}

fn compile(objects: &[Object]) -> anyhow::Result<PolicySet> {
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
        let defined = crate::run::crds().into_iter();
        let mut defined: Vec<String> = defined.map(|it| it.spec.names.kind).collect();
        let policy_kinds = ["BackupDefaults", "BlastRadiusPolicy", "Exemption"];
        let mut known = [&policy_kinds[..], &OTHER_KINDS[..]].concat();
        defined.sort_unstable();
        known.sort_unstable();
        assert_eq!(defined, known);
    }
}
