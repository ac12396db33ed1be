//! Finds what the change of a custom resource does to databases. What a built-in operator would build from it is
//! compared in `operated`.

use serde_json::Value;

use super::change::{Affected, Change};
use super::declared::{alone, declared_engine, declared_harms, is_release};
use super::field_harms::Subject;
use super::fields::Fields;
use super::harm::Harm;
use super::restart::{RESTARTED_AT, Restart};
use super::{clients, operated, retention, stores};
use crate::base::changes::{Step, resolve};
use crate::base::object::Object;
use crate::guard::policy::Reason;
use crate::model::inventory::{ArchiveClaim, Meaning, PodId, Shape, UpdateTable};
use crate::operators::DatabaseOperator;

/// Fields of a spec with which operators stop a database, or their own work on it.
const PAUSE_FIELDS: [&str; 6] = ["halted", "pause", "paused", "stop", "stopped", "suspend"];

/// Adds to `claims` the archives that databases begin to use.
pub(super) fn harms(change: &Change<'_>, claims: &mut Vec<ArchiveClaim>) -> Vec<Harm> {
    let kind = (change.subject.group.as_str(), change.subject.kind.as_str());
    let has_setting = |operator: &&DatabaseOperator| {
        operator.backup_setting_kinds().any(|setting| setting.pair() == kind)
    };
    if let Some(operator) = DatabaseOperator::all().find(has_setting) {
        return operated::of_setting(change, operator, claims);
    }

    let operator = DatabaseOperator::of(kind.0).filter(|operator| operator.kind == kind.1);
    let scaled = operator.and_then(|operator| operated::scaled(change, operator));
    let versions = change.versions().or(scaled.as_ref().map(|(old, new)| (old, new)));

    let mut harms = match (versions, operator) {
        (Some((old, new)), _) => of_update(change, (old, new), operator, claims),
        (None, Some(operator)) => operated::of_resource(change, None, operator, claims),
        (None, None) => Vec::from_iter(of_scale_or_deletion(change)),
    };

    if let Some(first) = change.databases().first() {
        for harm in &mut harms {
            harm.database.get_or_insert(first.id);
        }
    }
    harms
}

fn of_update(
    change: &Change<'_>,
    (old, new): (&Object, &Object),
    operator: Option<&DatabaseOperator>,
    claims: &mut Vec<ArchiveClaim>,
) -> Vec<Harm> {
    let inventory = change.inventory;
    let running = change.databases().first().copied();
    let of_declarations = || declared_harms((old, &alone(old)), (new, &alone(new)));

    // Manifests have no members for an operator without a profile, and a stale cache lacks the newest databases.
    let engine = match running {
        Some(affected) => Some(affected.database.engine().to_owned()),
        None if inventory.is_from_manifests() || inventory.stale_for().is_some() => {
            let of_profile = || change.table().map(|_| change.subject.kind.clone());
            declared_engine(old, None).or_else(of_profile)
        }
        None => None,
    };
    let Some(engine) = engine else { return Vec::new() };
    if is_release(new) {
        return of_declarations();
    }

    let mut fields =
        Fields::compare(old, new, change.table().unwrap_or(UpdateTable::of_other_resources()));
    let restarts_all = fields.has(Meaning::Version) || asks_for_restart(old, new);
    let mut harms = Vec::new();

    match operator {
        Some(operator) if running.is_some() => {
            if operated::may_harm(change, &fields, operator) {
                harms.extend(operated::of_resource(change, Some((old, new)), operator, claims));
            }
        }
        _ if fields.table.database.is_some() => {}
        Some(_) | None => {
            harms.extend(of_pause(old, new, &engine));
            if !running.is_some_and(Affected::is_down) {
                harms.extend(of_declarations());
            }
        }
    }

    for harm in (Subject { engine: &engine, running, inventory }).harms(&mut fields) {
        if harms.iter().all(|earlier| earlier.effect != harm.effect) {
            harms.push(harm);
        }
    }
    // A denial that concerns the backups says more.
    let is_about_backups = |harm: &Harm| {
        matches!(harm.code(), Some(Reason::BackupsStopped | Reason::BackupArchiveShared))
    };
    if !harms.iter().any(is_about_backups) {
        harms.extend(stores::harm(old, new));
        harms.extend(retention::harm(old, new, inventory));
    }
    harms.extend(of_restart(change, &mut fields, restarts_all, operator));
    harms.extend(running.and_then(|affected| clients::of_labels(change, affected)));

    // Without a table, it is only a guess that a field means what it usually does.
    if change.table().is_none() && harms.is_empty() {
        for field in &mut fields.all {
            field.meaning = Meaning::Unchecked;
        }
    }
    harms.extend(fields.finish(running));
    harms
}

fn of_scale_or_deletion(change: &Change<'_>) -> Option<Harm> {
    change.databases().first()?;
    if change.is_scale() {
        return Some(Harm::unchecked(
            vec!["spec.replicas".to_owned()],
            "changes spec.replicas, which firebreak checks only in an update of the whole resource",
        ));
    }

    // A commit that renames a pooler deletes one too.
    if change.new.is_some() || change.inventory.is_from_manifests() {
        return None;
    }
    Some(Harm::intent(change.table()?.deletion.as_deref()?))
}

fn of_pause(old: &Object, new: &Object, engine: &str) -> Option<Harm> {
    let is_paused = |resource: &Object| {
        PAUSE_FIELDS.iter().any(|field| {
            let value = &resource.value()["spec"][field];
            value == true || ["true", "yes", "1"].iter().any(|word| value == word)
        })
    };
    (is_paused(new) && !is_paused(old)).then(|| {
        Harm::intent(format!(
            "pauses its {engine} database, so its operator stops it or no longer fails over"
        ))
    })
}

fn asks_for_restart(old: &Object, new: &Object) -> bool {
    new.annotation(RESTARTED_AT).is_some()
        && old.annotation(RESTARTED_AT) != new.annotation(RESTARTED_AT)
}

/// Returns the harm of the restart that follows a new version or new needs. Whether any other setting restarts the
/// members is up to the operator.
fn of_restart(
    change: &Change<'_>,
    fields: &mut Fields<'_>,
    restarts_all: bool,
    operator: Option<&DatabaseOperator>,
) -> Option<Harm> {
    let Fields { old, new, table, .. } = *fields;
    let databases = change.databases();
    let mut harm = None;

    for (pattern, shape) in table.member_parts() {
        let mut paths = pattern.paths_in(new.value());
        paths.extend(
            pattern
                .paths_in(old.value())
                .into_iter()
                .filter(|path| resolve(new.value(), path).is_null()),
        );

        for path in &paths {
            let mut placed: Vec<_> = fields
                .with(Meaning::Placement)
                .filter(|field| field.changed.path.starts_with(path))
                .collect();
            if placed.is_empty() && !restarts_all {
                continue;
            }

            let [before, after] = [old, new].map(|resource| resolve(resource.value(), path));
            let restart = match shape {
                Shape::PodTemplate => Restart::of_templates(before, after),
                Shape::Members | Shape::Component | Shape::Container => {
                    Restart::of_members(before, after, operator)
                }
            };

            for (affected, members) in members_of_part(change, &databases, path) {
                harm = harm.or_else(|| restart.harm(affected, &members, change.inventory));
                for field in
                    placed.iter_mut().filter(|field| Restart::is_predicted(field, change.inventory))
                {
                    field.meaning = Meaning::Judged;
                }
            }
        }
    }
    harm
}

/// Returns the members that a part of a resource describes. Operators put the name of the part into those of its pods.
fn members_of_part<'a>(
    change: &Change<'a>,
    databases: &[Affected<'a>],
    path: &[Step<'_>],
) -> Vec<(Affected<'a>, Vec<PodId>)> {
    let entry = path.iter().rposition(|step| matches!(step, Step::Named(_)));
    let name = entry.map_or(change.subject.name.as_str(), |entry| path[entry].text());
    let infix = format!("-{name}-");

    let with_members = |is_wanted: &dyn Fn(&str) -> bool| -> Vec<(Affected<'a>, Vec<PodId>)> {
        let each = databases.iter().map(|affected| {
            let members = affected.database.group.members.iter().copied();
            (
                *affected,
                members
                    .filter(|member| is_wanted(&change.inventory.pod(*member).name))
                    .collect::<Vec<_>>(),
            )
        });
        each.filter(|(_, members)| !members.is_empty()).collect()
    };

    let named = with_members(&|pod| pod.contains(&infix));
    let siblings = entry
        .zip(change.new)
        .map_or(&Value::Null, |(entry, new)| resolve(new.value(), &path[..entry]));
    if named.is_empty() && siblings[1].is_null() { with_members(&|_| true) } else { named }
}
