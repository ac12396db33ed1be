//! Finds the primary of a database without an operator from its labels.

use super::release::{DatabaseRelease, ReleaseMember};
use super::workload_role;
use crate::model::inventory::PodId;
use crate::model::inventory::cache::world::World;

/// Annotation that names the primary's label, as `key=value`.
pub(crate) const ROLE_LABEL: &str = "firebreak.dev/role-label";
/// Role label values that mean primary.
const PRIMARY_VALUES: &[&str] = &["primary", "master", "leader"];

/// The primary according to labels.
#[derive(Debug, Clone, Default)]
pub(super) struct LabelledPrimary {
    /// Members labelled as primary.
    pub(crate) writers: Vec<PodId>,
    /// Whether the label moves to the new primary on failover.
    pub(super) moves: bool,
    /// Why the user's role label annotation is invalid.
    pub(in crate::model::inventory) doubt: Option<String>,
}

/// Determines the primary from labels. If the primary is elected, a label that never moves is
/// ignored.
pub(super) fn labelled_primary(
    release: &DatabaseRelease<'_>,
    world: &World<'_>,
    elected: bool,
) -> LabelledPrimary {
    let annotated = by_annotation(release, world);
    let detected = detect(release, elected);
    match annotated {
        // An annotation that marks no member must not hide an elected primary that a label marks.
        Some(role) if role.writers.is_empty() && elected => {
            LabelledPrimary { doubt: role.doubt, ..detected }
        }
        Some(role) => role,
        None => detected,
    }
}

/// Returns the members that the user's role label annotation marks as primary.
pub(in crate::model::inventory) fn annotated_primaries(
    release: &DatabaseRelease<'_>,
    world: &World<'_>,
) -> Vec<PodId> {
    by_annotation(release, world).unwrap_or_default().writers
}

fn by_annotation(release: &DatabaseRelease<'_>, world: &World<'_>) -> Option<LabelledPrimary> {
    let annotation = role_label_annotation(release, world)?;
    let Some((key, value)) = annotation.split_once('=') else {
        return Some(LabelledPrimary {
            doubt: Some(format!("its {ROLE_LABEL} is \"{annotation}\", expected key=value")),
            ..LabelledPrimary::default()
        });
    };
    Some(collect_primaries(release, |it| {
        (it.pod.label(key) == value).then(|| !it.workload.set.has_static_label(key))
    }))
}

fn detect(release: &DatabaseRelease<'_>, elected: bool) -> LabelledPrimary {
    let role =
        collect_primaries(release, |it| by_role_label(it).filter(|moves| *moves || !elected));
    if role.writers.is_empty() && !elected {
        return by_chart_component(release);
    }
    role
}

/// Returns the user's role label annotation, from the workload or its namespace.
fn role_label_annotation(release: &DatabaseRelease<'_>, world: &World<'_>) -> Option<String> {
    let annotation = |set: &super::pod_set::PodSet<'_>| {
        let own = set.annotation_or_label(ROLE_LABEL).map(str::to_owned);
        own.or_else(|| set.namespace_annotation_or_label(world, ROLE_LABEL).map(str::to_owned))
    };
    release.workloads.iter().find_map(|it| annotation(&it.set))
}

/// Collects the members for which `check` returns `Some`. The value is whether the member's label
/// moves on failover.
fn collect_primaries(
    release: &DatabaseRelease<'_>,
    check: impl Fn(&ReleaseMember<'_>) -> Option<bool>,
) -> LabelledPrimary {
    let found = release.members().filter_map(|it| Some((it.id, check(&it)?)));
    let found: Vec<(PodId, bool)> = found.collect();
    LabelledPrimary {
        moves: !found.is_empty() && found.iter().all(|(_, moves)| *moves),
        writers: found.into_iter().map(|it| it.0).collect(),
        doubt: None,
    }
}

/// Returns `Some` if a label on the member or its workload marks it as primary. The value is
/// whether that label can move.
fn by_role_label(member: &ReleaseMember<'_>) -> Option<bool> {
    let set = &member.workload.set;
    let mut labels = member.pod.labels.iter();
    let found = labels.find(|(key, value)| is_primary_label(key, value));
    let of_pod = found.map(|(key, _)| !set.has_static_label(key));
    of_pod.or_else(|| is_primary_label("role", set.workload_label("role")).then_some(false))
}

/// Whether a label marks an object as the primary, or as serving the primary.
pub(in crate::model::inventory) fn is_primary_label(key: &str, value: &str) -> bool {
    let is_role_key = key == "role" || key.ends_with("/role") || key.ends_with("-role");
    let writer = PRIMARY_VALUES.iter().any(|word| value.eq_ignore_ascii_case(word));
    (is_role_key && writer) || (key == "isMaster" && value == "true")
}

/// Returns the members of workloads whose chart component is a fixed primary. Each workload is
/// checked once instead of once per member, because the check may scan all of its pods.
fn by_chart_component(release: &DatabaseRelease<'_>) -> LabelledPrimary {
    let workloads = release.workloads.iter();
    let primary =
        workloads.filter(|it| workload_role::is_primary(&release.engine, &it.set.components()));
    let writers = primary.flat_map(|it| it.set.members().map(|(id, _)| id));
    LabelledPrimary { writers: writers.collect(), ..LabelledPrimary::default() }
}
