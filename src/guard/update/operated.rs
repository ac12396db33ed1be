//! Compares what a built-in operator would run before and after a change of its resource, a store or a schedule.

use std::sync::Arc;

use serde_json::Value;

use super::change::{Affected, Change};
use super::declared::backups_stopped;
use super::fields::{Field, Fields};
use super::harm::Harm;
use super::part::{Part, are_linked};
use super::{retention, stores};
use crate::api::backup_defaults::OPT_OUT_ANNOTATION;
use crate::base::advice::{Advice, advice};
use crate::base::object::Object;
use crate::guard::policy::Reason;
use crate::model::assessment::{Archive, Assessment, Plan, archives_of};
use crate::model::inventory::{ArchiveClaim, Inventory, Meaning};
use crate::operators::DatabaseOperator;

/// Parts of the names of the settings that decide whether backups are taken, where to, and what a commit waits for.
const COMPARED_SETTINGS: [&str; 4] = ["backup", "plugins", "recoveryref", "sync"];

/// `versions` are those of the resource, if it is updated.
pub(super) fn of_resource(
    change: &Change<'_>,
    versions: Option<(&Object, &Object)>,
    operator: &DatabaseOperator,
    claims: &mut Vec<ArchiveClaim>,
) -> Vec<Harm> {
    let databases = change.databases();
    let part =
        |resource: &Object| Part::in_cluster(resource, &change.subject.namespace, change.inventory);
    if databases.is_empty() {
        // `risks` compares the archives of manifests with each other.
        let created =
            change.new.filter(|_| change.old.is_none() && !change.inventory.is_from_manifests());
        return Vec::from_iter(
            created.and_then(|new| {
                shared_archive(None, &part(new), operator, change.inventory, claims)
            }),
        );
    }
    let Some((old, new)) = versions else { return Vec::new() };
    let (before, after) = (part(old), part(new));

    let mut harms: Vec<Harm> = databases
        .iter()
        .filter_map(|unit| of_unit(*unit, &before, &after, operator, change.inventory))
        .collect();
    // A resource that is stopped says so once, however many shards it has.
    harms.dedup_by(|one, other| one.effect == other.effect);
    harms.extend(of_backups(&before, &after, operator));
    harms.extend(shared_archive(Some(&before), &after, operator, change.inventory, claims));
    harms
}

/// Whether an update can do a harm that [`of_resource`] finds. Building a database is what costs, and that builds two.
pub(super) fn may_harm(
    change: &Change<'_>,
    fields: &Fields<'_>,
    operator: &DatabaseOperator,
) -> bool {
    let is_compared = |field: &Field<'_>| match field.meaning {
        Meaning::Harmless | Meaning::Placement | Meaning::Version | Meaning::Claim => false,
        Meaning::Setting => field.changed.path.iter().any(|step| {
            let name = step.text().to_lowercase();
            COMPARED_SETTINGS.iter().any(|part| name.contains(part))
        }),
        Meaning::Judged
        | Meaning::Size
        | Meaning::Mount
        | Meaning::DataName
        | Meaning::Fixed
        | Meaning::Unchecked => true,
    };

    // An operator's annotations are in the domain of its API group.
    let domain = operator.group.split_once('.').map_or(operator.group, |(_, domain)| domain);
    let annotations = [fields.old, fields.new]
        .map(|resource| resource.value()["metadata"]["annotations"].as_object());
    let mut keys = annotations.into_iter().flatten().flatten().map(|(key, _)| key.as_str());

    let has_new_annotation = keys.any(|key| {
        (key.contains(domain) || key.starts_with("firebreak.dev/"))
            && fields.old.annotation(key) != fields.new.annotation(key)
    });

    let compared: Vec<&Field<'_>> = fields.all.iter().filter(|field| is_compared(field)).collect();
    let is_count = |field: &&Field<'_>| {
        field.meaning == Meaning::Judged && field.changed.old.is_u64() && field.changed.new.is_u64()
    };
    if has_new_annotation || !compared.iter().all(is_count) {
        return true;
    }
    if compared.is_empty() {
        return false;
    }

    // A count has no bearing on backups, so the result alone shows that nothing is worse.
    let after = Part::in_cluster(fields.new, &change.subject.namespace, change.inventory);
    let mut databases = change.databases().into_iter();
    !databases.all(|Affected { database, .. }| {
        !database.health().lacks_members() && after.unit(&database.group.unit).is_some_and(is_sound)
    })
}

/// Whether a database has none of the flaws that [`of_unit`] looks for.
fn is_sound(database: Assessment<'_>) -> bool {
    !is_stopped(database)
        && database.health().complaint().is_none()
        && database.without(&[]).outage().is_none()
        && database.group.size > 1
        && (!database.waits_for_standbys() || has_spare(database))
}

fn is_stopped(database: Assessment<'_>) -> bool {
    database.is_paused() || database.group.size == 0
}

fn has_spare(database: Assessment<'_>) -> bool {
    database.group.size > database.without(&[]).needs()
}

/// Returns the resource before and after its Scale is updated.
pub(super) fn scaled(change: &Change<'_>, operator: &DatabaseOperator) -> Option<(Object, Object)> {
    if !change.is_scale() {
        return None;
    }
    let resource =
        change.inventory.definition(change.databases().first()?.id)?.resource.as_deref()?;
    let pointer = format!("/{}", operator.settings.size?.replace('.', "/"));

    let with_size = |scale: &Object| {
        let mut value = resource.value().clone();
        *value.pointer_mut(&pointer)? =
            Value::from(scale.value()["spec"]["replicas"].as_u64().unwrap_or(0));
        Object::new(value).ok()
    };
    with_size(change.old?).zip(with_size(change.new?))
}

/// Returns the harm of a new version of a store or a schedule, or of its deletion, to the databases that use it.
pub(super) fn of_setting(
    change: &Change<'_>,
    operator: &DatabaseOperator,
    claims: &mut Vec<ArchiveClaim>,
) -> Vec<Harm> {
    let inventory = change.inventory;
    let namespace = &change.subject.namespace;
    let is_other = |setting: &&Object| {
        let reference = setting.reference();
        reference.kind != change.subject.kind || reference.name != change.subject.name
    };
    let others = || inventory.backup_settings_in(namespace).map(Arc::as_ref).filter(is_other);
    let mut harms = Vec::new();
    for (id, group) in inventory.groups_in(namespace).filter(|(id, group)| {
        group.kind == operator.kind && inventory.units(*id).next() == Some(*id)
    }) {
        let resource =
            Affected::of(id, inventory).and_then(|_| inventory.definition(id)?.resource.as_deref());
        let is_linked = |resource: &&Object| {
            change.old.into_iter().chain(change.new).any(|setting| are_linked(resource, setting))
        };
        let Some(resource) = resource.filter(is_linked) else {
            continue;
        };
        let [before, after] =
            [change.old, change.new].map(|setting| Part::of(resource, others().chain(setting)));
        // Suspending or deleting a schedule has no other purpose.
        if before.is_scheduled() && !after.is_scheduled() {
            harms.push(Harm::intent(format!("leaves {group} without scheduled backups")).to(id));
        }

        let mut harm = None;
        if change.new.is_some() && !inventory.is_from_manifests() {
            harm = shared_archive(Some(&before), &after, operator, inventory, claims);
        }
        let harm = harm.or_else(|| stores::harm(change.old?, change.new?));
        harms.extend(harm.map(|harm| harm.to(id)));

        if let (Some(old), Some(new)) = (change.old, change.new) {
            harms.extend(retention::harm(old, new, inventory).map(|harm| harm.to(id)));
        }
    }
    harms
}

/// Compares one database of the resource. Its operator changes the membership safely, so only the result counts.
fn of_unit(
    affected: Affected<'_>,
    before: &Part,
    after: &Part,
    operator: &DatabaseOperator,
    inventory: &Inventory,
) -> Option<Harm> {
    let unit = &affected.database.group.unit;
    let old = before.unit(unit)?;
    let engine = old.engine();
    let Some(new) = after.unit(unit) else {
        // The operator drains a shard that is removed. If none of them stays, it has nowhere to put the data.
        let is_replaced = after.units().all(|new| before.unit(&new.group.unit).is_none());
        let harm =
            Harm { always_fails_gate: false, ..Harm::lost_volume("gives other claims to", engine) };
        return (is_replaced && after.units().next().is_some()).then_some(harm);
    };

    let harm = if is_stopped(old) {
        return None;
    } else if is_stopped(new) {
        Harm::intent(format!(
            "pauses its {engine} database, so its operator stops it or no longer fails over"
        ))
    } else if let (None, Some(complaint)) = (old.health().complaint(), new.health().complaint()) {
        Harm::intent(format!("holds back its {engine} database: {complaint}"))
    } else if new.without(&[]).outage().is_some() && old.without(&[]).outage().is_none() {
        let needs = new.without(&[]).needs();
        Harm::surprise(
            Reason::QuorumLost,
            format!(
                "leaves its {engine} database with {} of the {needs} members that its quorum needs, so writes stop",
                new.group.size
            ),
            fewer_confirmations(operator, new.group.size),
        )
    } else if let Some(harm) = super::standbys::too_few_work(affected.database, old, new, inventory)
    {
        harm
    } else if new.group.size == 1 && old.group.size > 1 {
        Harm::intent(format!(
            "leaves {} with one member, so nothing can take over from that",
            affected.database.group
        ))
    } else if new.waits_for_standbys() && !has_spare(new) && has_spare(old) {
        Harm::intent(format!(
            "leaves {} without a spare synchronous standby, so every restart of a standby stops writes",
            affected.database.group
        ))
    } else {
        return None;
    };
    Some(harm.to(affected.id))
}

fn of_backups(before: &Part, after: &Part, operator: &DatabaseOperator) -> Option<Harm> {
    let (old, new) = before.units().next().zip(after.units().next())?;
    let engine = old.engine();
    // A database that is paused is meant to take none.
    if new.is_paused() {
        return None;
    }

    let loses_store = before.can_back_up(operator) && !after.can_back_up(operator);
    if !before.is_scheduled() || after.is_scheduled() && !loses_store {
        let stops_archive = new.archive() == Archive::Off && old.archive() != Archive::Off;
        return stops_archive.then(|| {
            Harm::intent(format!("ends point-in-time recovery for its {engine} database"))
        });
    }
    let opts_out = |part: &Part| part.resource.annotation(OPT_OUT_ANNOTATION) == Some("ignore");
    if opts_out(after) && !opts_out(before) {
        return Some(Harm::intent(format!(
            "opts its {engine} database out of the backup defaults, which stops its backups"
        )));
    }
    let cause = if let Plan::Ineffective(cause) = new.plan() { Some(cause) } else { None };
    // A schedule of its own may follow in the same sync, as when a database moves to another method.
    let may_follow = !loses_store && !operator.data.schedule_kinds.is_empty();
    Some(backups_stopped(engine, cause.as_deref()).doubtful_if(may_follow))
}

/// Two databases in one archive overwrite each other's log, so that neither can be restored to a time.
fn shared_archive(
    before: Option<&Part>,
    after: &Part,
    operator: &DatabaseOperator,
    cluster: &Inventory,
    claims: &mut Vec<ArchiveClaim>,
) -> Option<Harm> {
    let earlier = before.map(Part::archives).unwrap_or_default();
    let mut added = after.archives();
    added.retain(|location| !earlier.contains(location));
    if added.is_empty() {
        return None;
    }

    let writer = after.units().next()?.group;
    let database = writer.to_string();
    claims.extend(
        added
            .iter()
            .map(|location| ArchiveClaim { archive: location.id(), database: database.clone() }),
    );

    let others = cluster.groups().map(|(_, group)| group);
    let of_cached = others
        .filter(|other| {
            other.api_group == writer.api_group && other.resource() != writer.resource()
        })
        .find_map(|other| {
            let archives = archives_of(cluster, other)?;
            Some((added.iter().find(|location| archives.contains(location))?, other.to_string()))
        });
    let of_admitted = || {
        let mut others =
            cluster.claimed_archives().iter().filter(|claim| claim.database != database);
        others.find_map(|claim| {
            let location = added.iter().find(|location| location.id() == claim.archive)?;
            Some((location, claim.database.clone()))
        })
    };

    let (location, other) = of_cached.or_else(of_admitted)?;
    Some(Harm::surprise(
        Reason::BackupArchiveShared,
        format!(
            "has {database} write its log to {}, which is the archive of {other}",
            location.path
        ),
        format!("give it an archive of its own, with {}", operator.data.archive.as_ref()?.field),
    ))
}

/// Says how to have a write wait for no more standbys than a database of this size has.
fn fewer_confirmations(operator: &DatabaseOperator, size: u32) -> Advice {
    let settings = &operator.settings;
    match settings.without_standbys {
        // The number of standbys cannot be set to zero.
        Some(edit) if size <= 1 => advice!["in the same update, ", edit()],
        Some(_) | None => advice![
            "in the same update, lower the number of members that a write waits for, in ",
            settings.synchronous
        ],
    }
}
