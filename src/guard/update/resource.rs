//! Finds what the change of a custom resource does to databases. That of a built-in operator goes to `operated`.

use serde_json::Value;

use super::change::{Affected, Change};
use super::declared::{alone, declared_harms, version_field};
use super::harm::Harm;
use super::operated;
use super::restart::{RESTARTED_AT, Restart};
use super::version::Version;
use crate::base::object::Object;
use crate::model::inventory::{ArchiveClaim, Inventory};
use crate::operators::{DatabaseOperator, values_at};

/// Fields of a spec with which operators stop a database, or their own work on it.
const PAUSE_FIELDS: [&str; 6] = ["halted", "pause", "paused", "stop", "stopped", "suspend"];

/// Adds to `claims` the archives that databases begin to use.
pub(super) fn harms(change: &Change<'_>, claims: &mut Vec<ArchiveClaim>) -> Vec<Harm> {
    let kind = (change.subject.group.as_str(), change.subject.kind.as_str());
    for operator in DatabaseOperator::all() {
        if kind == (operator.group, operator.kind) {
            return operated::of_resource(change, operator, claims);
        }
        if operator.backup_setting_kinds().any(|setting| setting.pair() == kind) {
            return operated::of_setting(change, operator, claims);
        }
    }
    let Some((old, new)) = change.versions() else {
        return Vec::new();
    };
    let databases = change.databases();
    let Some(first) = databases.first() else {
        // Manifests have no members for an operator without a profile, or for a chart.
        let is_declared = change.inventory.is_from_manifests();
        return if is_declared {
            declared_harms((old, &alone(old)), (new, &alone(new)))
        } else {
            Vec::new()
        };
    };
    let mut harms = Vec::new();
    if !first.is_down() && !runs_version_of(new, *first, change.inventory) {
        harms.extend(declared_harms((old, &alone(old)), (new, &alone(new))));
    }
    if is_paused(new) && !is_paused(old) {
        let engine = first.database.engine();
        harms.push(Harm::intent(format!(
            "pauses its {engine} database, so its operator stops it or no longer fails over"
        )));
    }
    harms.extend(of_restart(change, &databases, "spec"));
    harms
        .into_iter()
        .map(|harm| Harm { database: harm.database.or(Some(first.id)), ..harm })
        .collect()
}

fn is_paused(resource: &Object) -> bool {
    PAUSE_FIELDS.iter().any(|field| {
        let value = &resource.value()["spec"][field];
        value == true || ["true", "yes", "1"].iter().any(|word| value == word)
    })
}

/// Whether a database that lacks members goes back to the version that a healthy one still runs.
pub(super) fn runs_version_of(
    resource: &Object,
    affected: Affected<'_>,
    inventory: &Inventory,
) -> bool {
    let health = affected.database.health();
    let Some(wanted) =
        version_field(resource).and_then(Version::of_value).filter(|_| health.lacks_members())
    else {
        return false;
    };
    let mut images = health.members_up().filter_map(|member| inventory.pod(member).server());
    images.any(|(_, image)| Version::of(image).is_some_and(|running| running.is_within(wanted)))
}

/// Returns the harm of the restart that follows a new version or new needs. `members` is the path of the part of the
/// resource that describes the members. Whether any other setting restarts them is up to the operator.
pub(super) fn of_restart(
    change: &Change<'_>,
    databases: &[Affected<'_>],
    members: &str,
) -> Option<Harm> {
    let (old, new) = change.versions()?;
    let asks_for_restart = new.annotation(RESTARTED_AT).is_some()
        && old.annotation(RESTARTED_AT) != new.annotation(RESTARTED_AT);
    let restarts_all = asks_for_restart || version_field(old) != version_field(new);
    databases.iter().find_map(|affected| {
        let group = affected.database.group;
        let [before, after] = [old, new].map(|resource| part_of(resource, members, &group.unit));
        let restart = Restart::of_members(before, after);
        if !restarts_all && !restart.changes_needs() {
            return None;
        }
        restart.harm(*affected, &group.members, change.inventory)
    })
}

/// Returns the part of a resource that describes all members of one of its databases, if a single one does.
fn part_of<'r>(resource: &'r Object, members: &str, unit: &str) -> &'r Value {
    match values_at(resource.value(), members).as_slice() {
        [only] if unit.is_empty() => only,
        all => all.iter().copied().find(|part| part["name"] == unit).unwrap_or(&Value::Null),
    }
}
