//! The profiles in force, and the lookup of the one that matches a pod.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};

use include_dir::{Dir, include_dir};

use super::Profile;
use crate::base::object::Object;
use crate::base::selector::Operator;
use crate::base::yaml;
use crate::model::inventory::{Labels, SharedStr};

/// Kind of a profile.
pub(crate) const PROFILE: &str = "DatabaseProfile";

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/profiles");

/// A user's profile, or a message that says why it is invalid.
pub(crate) type StoredProfile = Result<Arc<Profile>, String>;

pub(in crate::model::inventory) fn stored_profile(object: &Object) -> StoredProfile {
    Profile::read(object).map(Arc::new).map_err(|errors| {
        let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
        format!("{} is invalid: {}", object.reference(), errors.join("; "))
    })
}

pub(crate) fn is_profile(object: &Object) -> bool {
    object.is("firebreak.dev", PROFILE)
}

/// Whether an API group can be that of an operator's CRD.
pub(in crate::model::inventory) fn is_custom_group(group: &str) -> bool {
    let is_valid = |it: char| it.is_ascii_lowercase() || it.is_ascii_digit() || "-.".contains(it);
    group.contains('.')
        && group.chars().all(is_valid)
        && !group.ends_with(".k8s.io")
        && group != "firebreak.dev"
}

pub(crate) fn shipped_profile_objects() -> impl Iterator<Item = Object> {
    let files = FILES.files();
    let tables = [
        "declarations.yaml",
        "engines.yaml",
        "images.yaml",
        "members.yaml",
        "tested.yaml",
        "workloads.yaml",
    ];
    let files = files.filter(move |file| !tables.iter().any(|table| file.path().ends_with(table)));
    let documents = files.flat_map(|it| yaml::read(it.contents_utf8().unwrap_or(""), usize::MAX));
    documents.filter_map(|it| Object::new(it.ok()?.value).ok())
}

/// Returns the embedded profiles, sorted by name.
pub(crate) fn shipped_profiles() -> &'static [Arc<Profile>] {
    static SHIPPED: LazyLock<Vec<Arc<Profile>>> = LazyLock::new(|| {
        let profiles = shipped_profile_objects().filter_map(|it| Profile::read(&it).ok());
        let shipped = |profile| Profile { is_shipped: true, ..profile };
        let mut all: Vec<Arc<Profile>> = profiles.map(shipped).map(Arc::new).collect();
        all.sort_by(|a, b| a.name.cmp(&b.name));
        all
    });
    &SHIPPED
}

/// Returns the API group and kind of the custom resources that these profiles read.
pub(crate) fn profile_resources<'o>(
    profiles: impl Iterator<Item = &'o Object>,
) -> BTreeSet<(String, String)> {
    let profiles = profiles.filter_map(|it| Profile::read(it).ok());
    let resources = profiles
        .filter(|it| !it.disabled)
        .flat_map(|profile| profile.resource.into_iter().chain(profile.related));
    resources.map(|it| (it.group, it.kind)).collect()
}

/// The profiles in force, indexed by one label that each requires.
pub(in crate::model::inventory) struct ProfileIndex<'s> {
    /// The profiles, in order of precedence.
    pub(crate) profiles: Vec<&'s Arc<Profile>>,
    /// Positions in `profiles` by label key.
    by_label: BTreeMap<&'s str, Vec<usize>>,
    /// Bit set of the lengths of those keys, modulo 64. It rules out most labels without a lookup.
    key_lengths: u64,
    /// Names of Helm charts, each with the position of its profile.
    pub(in crate::model::inventory) charts: Vec<(&'s str, usize)>,
}

impl<'s> ProfileIndex<'s> {
    pub(crate) fn new(own: &'s BTreeMap<SharedStr, StoredProfile>) -> Self {
        let shipped = shipped_profiles().iter();
        let shipped = shipped.filter(|it| !own.contains_key(it.name.as_str()));
        let all = own.values().flatten().chain(shipped);
        let profiles: Vec<&Arc<Profile>> = all.filter(|it| !it.disabled).collect();
        let mut by_label = BTreeMap::<&str, Vec<usize>>::new();
        for (position, profile) in profiles.iter().enumerate() {
            let required = profile.members.requirements.iter();
            let required =
                required.filter(|it| [Operator::In, Operator::Exists].contains(&it.operator));
            // Most pods have the labels that Kubernetes recommends, so any other is more selective.
            let rarest = required.min_by_key(|it| it.key.starts_with("app"));
            if let Some(requirement) = rarest {
                by_label.entry(&requirement.key).or_default().push(position);
            }
        }
        let charts = profiles.iter().copied().enumerate();
        let charts =
            charts.filter_map(|(position, profile)| Some((profile.chart.as_deref()?, position)));
        Self {
            charts: charts.collect(),
            key_lengths: by_label.keys().fold(0, |all, key| all | length_bit(key)),
            profiles,
            by_label,
        }
    }

    /// Returns the positions of the profiles whose `members` match these labels.
    pub(in crate::model::inventory) fn matching(
        &self,
        labels: &Labels,
    ) -> impl Iterator<Item = usize> {
        let keys = labels.iter().map(|(key, _)| key);
        let keys = keys.filter(|key| self.key_lengths & length_bit(key) != 0);
        let candidates = keys.filter_map(|key| self.by_label.get(key)).flatten();
        candidates.copied().filter(move |position| self.profiles[*position].members.matches(labels))
    }
}

fn length_bit(key: &str) -> u64 {
    1 << (key.len() % 64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shipped_profile_compiles_and_has_its_own_name() {
        let files = FILES.files().map(|it| it.contents_utf8().unwrap());
        let written: usize = files.map(|it| it.matches("\nkind: ").count()).sum();
        for object in shipped_profile_objects() {
            let errors = Profile::compile(&object).err();
            assert_eq!(errors, None, "{}", object.reference());
        }
        let names: BTreeSet<&str> = shipped_profiles().iter().map(|it| &*it.name).collect();
        assert_eq!(names.len(), written);
    }
}
