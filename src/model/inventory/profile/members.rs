//! Decides which DatabaseProfile a pod is a member of.

use crate::model::inventory::Labels;
use crate::model::inventory::database::engine;
use crate::model::inventory::database::pod_set::{CHART_LABELS, NAME_LABELS, PodSet};
use crate::model::inventory::group::names_kind;
use crate::model::inventory::profile::{MemberRequirement, Profile, ProfileIndex, ResourceKind};

/// Label that a pod keeps while its StatefulSet is recreated, as operators do to grow a volume.
const STATEFUL_POD: &str = "statefulset.kubernetes.io/pod-name";

/// Finds the profiles of the pods of one workload.
pub(super) struct Membership<'m> {
    index: &'m ProfileIndex<'m>,
    set: &'m PodSet<'m>,
    /// Positions of the profiles of the workload's Helm chart.
    of_chart: Vec<usize>,
}

impl<'m> Membership<'m> {
    pub(crate) fn new(index: &'m ProfileIndex<'m>, set: &'m PodSet<'m>) -> Self {
        let mut of_chart = Vec::new();
        if set.is_stateful() {
            let labelled = set.first_label(&CHART_LABELS);
            // The alias of a dependency renames the chart too, which leaves only the image.
            let image =
                set.containers().first().map(|container| engine::basename(&container.image));
            let charts = index.charts.iter().filter(|(chart, _)| {
                is_version_of(labelled, chart)
                    || image == Some(*chart) && set.has_persistent_volumes()
            });
            of_chart.extend(charts.map(|(_, position)| *position));
        }
        Self { index, set, of_chart }
    }

    /// Returns the position of the first profile that has a pod with these labels as a member.
    pub(super) fn profile_of(&self, labels: &Labels) -> Option<usize> {
        let profiles = &self.index.profiles;
        let renamed = self.of_chart.iter().copied().filter(|position| {
            let mut requirements = profiles[*position].members.requirements.iter();
            requirements.all(|required| {
                NAME_LABELS.contains(&required.key.as_str()) || required.matches(labels)
            })
        });
        let candidates = self.index.matching(labels).chain(renamed);
        candidates.filter(|position| self.is_member(profiles[*position], labels)).min()
    }

    fn is_member(&self, profile: &Profile, labels: &Labels) -> bool {
        let owners = || [Some(&self.set.owner), self.set.controller()].into_iter().flatten();
        let is_owned = |kind: &ResourceKind| {
            !kind.owns_members
                || owners()
                    .any(|owner| owner.resource() == (kind.group.as_str(), kind.kind.as_str()))
        };
        let has_owner = |kind: &str| {
            owners().any(|owner| names_kind(kind, &owner.api_group, &owner.kind))
                || names_kind(kind, "apps", "StatefulSet") && labels.contains_key(STATEFUL_POD)
        };
        let holds = |required: &MemberRequirement| {
            required.owner.as_deref().is_none_or(has_owner)
                && (!required.volume || self.set.has_persistent_volumes())
                && required.labels.matches(labels)
        };
        profile.resource.as_ref().is_none_or(is_owned)
            && (profile.require_one_of.is_empty() || profile.require_one_of.iter().any(holds))
    }
}

/// Whether the value of a chart label is this name, with or without a version.
fn is_version_of(label: &str, chart: &str) -> bool {
    let is_version =
        |text: &str| text.trim_start_matches('v').starts_with(|first: char| first.is_ascii_digit());
    label.strip_prefix(chart).is_some_and(|rest| {
        ["", "-helm"].contains(&rest) || rest.strip_prefix('-').is_some_and(is_version)
    })
}
