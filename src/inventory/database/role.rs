//! Finds the primary of a database without an operator from its labels.

use super::part;
use super::release::{Member, Release};
use crate::inventory::PodId;
use crate::inventory::world::World;

/// Annotation that names the primary's label, as `key=value`.
pub const ROLE_LABEL: &str = "firebreak.dev/role-label";
/// Role label values that mean primary.
const WRITERS: &[&str] = &["primary", "master", "leader"];

/// The primary according to labels.
#[derive(Debug, Clone, Default)]
pub(super) struct Role {
    /// Members labelled as primary.
    pub(super) writers: Vec<PodId>,
    /// Whether the label moves to the new primary on failover.
    pub(super) moves: bool,
    /// Why the user's role label annotation is invalid.
    pub(super) doubt: Option<String>,
}

/// Determines the primary from labels. If the primary is elected, a label that never moves is
/// ignored.
pub(super) fn role(release: &Release<'_>, world: &World<'_>, elected: bool) -> Role {
    if let Some(mark) = mark(release, world) {
        let Some((key, value)) = mark.split_once('=') else {
            return Role {
                doubt: Some(format!(
                    "its {ROLE_LABEL} is \"{mark}\", expected key=value"
                )),
                ..Role::default()
            };
        };
        return told(release, |it| {
            (it.pod.label(key) == value).then(|| !it.share.set.fixes(key))
        });
    }
    let role = told(release, |it| by_role(it).filter(|moves| *moves || !elected));
    if role.writers.is_empty() && !elected {
        return by_chart(release);
    }
    role
}

/// Returns the user's role label annotation, from the workload or its namespace.
fn mark(release: &Release<'_>, world: &World<'_>) -> Option<String> {
    let mark = |set: &super::set::Set<'_>| {
        let own = set.own_mark(ROLE_LABEL).map(str::to_owned);
        own.or_else(|| set.namespace_mark(world, ROLE_LABEL).map(str::to_owned))
    };
    release.shares.iter().find_map(|it| mark(&it.set))
}

/// Collects the members for which `check` returns `Some`. The value is whether the member's label
/// moves on failover.
fn told(release: &Release<'_>, way: impl Fn(&Member<'_>) -> Option<bool>) -> Role {
    let found = release.members().filter_map(|it| Some((it.id, way(&it)?)));
    let found: Vec<(PodId, bool)> = found.collect();
    Role {
        moves: !found.is_empty() && found.iter().all(|(_, moves)| *moves),
        writers: found.into_iter().map(|it| it.0).collect(),
        doubt: None,
    }
}

/// Returns `Some` if a label on the member or its workload marks it as primary. The value is
/// whether that label can move.
fn by_role(member: &Member<'_>) -> Option<bool> {
    let set = &member.share.set;
    let mut labels = member.pod.labels.iter();
    let found = labels.find(|(key, value)| says_writer(key, value));
    let of_pod = found.map(|(key, _)| !set.fixes(key));
    of_pod.or_else(|| says_writer("role", set.own_label("role")).then_some(false))
}

/// Whether a label marks an object as the primary, or as serving the primary.
pub(in crate::inventory) fn says_writer(key: &str, value: &str) -> bool {
    let says_role = key == "role" || key.ends_with("/role") || key.ends_with("-role");
    let writer = WRITERS.iter().any(|word| value.eq_ignore_ascii_case(word));
    (says_role && writer) || (key == "isMaster" && value == "true")
}

/// Returns the members of workloads whose chart component is a fixed primary. Each workload is
/// checked once instead of once per member, because the check may scan all of its pods.
fn by_chart(release: &Release<'_>) -> Role {
    let shares = release.shares.iter();
    let primary = shares.filter(|it| part::is_primary(&release.engine, &it.set.words()));
    let writers = primary.flat_map(|it| it.set.members().map(|(id, _)| id));
    Role {
        writers: writers.collect(),
        ..Role::default()
    }
}
