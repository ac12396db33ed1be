//! Judges a restore that a user asks of an operator by what it will leave. The guard on data asks only whether the old
//! data may go.

use jiff::Timestamp;

use super::change::{Affected, Change};
use super::harm::Harm;
use super::successor::has_name_of_claim;
use crate::base::advice::{advice, command};
use crate::base::object::Object;
use crate::guard::deletion::name_list;
use crate::guard::policy::Reason;
use crate::model::assessment::{Archive, starts_from_data};
use crate::operators::{DatabaseOperator, RestoreEnd, RestoreOrigin};

pub(super) fn harms(change: &Change<'_>, now: Timestamp) -> Vec<Harm> {
    let Some((new, operator)) = change.new.zip(DatabaseOperator::of(&change.subject.group)) else {
        return Vec::new();
    };
    let starts_restore = change.old.is_none_or(|old| (operator.data.restores_in_place)(old, new));
    if !starts_restore {
        return Vec::new();
    }

    let mut harms = Vec::from_iter(overwritten_claims(change, new, operator));
    harms.extend(of_requested_restore(change, new, operator, now));
    harms
}

/// A manifest keeps its source after the first start. Applied again, as by Velero, it restores that over newer data.
fn overwritten_claims(
    change: &Change<'_>,
    new: &Object,
    operator: &DatabaseOperator,
) -> Option<Harm> {
    if change.old.is_some() || change.subject.kind != operator.kind {
        return None;
    }
    let mut sources = operator.data.overwriting_sources.iter();
    let source = sources
        .find(|pointer| new.value().pointer(pointer).is_some_and(|source| !source.is_null()))?;

    let unused = change.inventory.claims_without_database(&change.subject.namespace);
    let mut claims: Vec<&str> = unused.iter().map(|claim| &**claim).collect();
    claims.retain(|claim| has_name_of_claim(new, claim));
    if claims.is_empty() {
        return None;
    }

    let field = source.trim_start_matches('/').replace('/', ".");
    Some(Harm::surprise(
        Reason::RestoreOverwritesClaims,
        format!(
            "restores the backup in {field} over the data in the existing claims {}",
            name_list(claims)
        ),
        format!("to start on the data in those claims, remove {field}"),
    ))
}

fn of_requested_restore(
    change: &Change<'_>,
    new: &Object,
    operator: &DatabaseOperator,
    now: Timestamp,
) -> Option<Harm> {
    let restore = (operator.data.requested_restore)(new)?;
    let inventory = change.inventory;
    let Affected { id, database } = inventory
        .groups_in(&change.subject.namespace)
        .filter(|(_, group)| group.api_group == operator.group)
        .filter_map(|(id, _)| Affected::of(id, inventory))
        .find(|source| match restore.origin {
            RestoreOrigin::Database(name) => source.database.group.name == name,
            RestoreOrigin::Snapshot(name) => source.database.has_snapshot(name),
        })?;

    let harm = match restore.end {
        RestoreEnd::Time(time) => unreachable_time(Affected { id, database }, change, time, now)?,
        RestoreEnd::Backup { field } if matches!(database.archive(), Archive::Open { .. }) => {
            let effect = format!(
                "leaves out the writes since that backup, which the log archive of {} has",
                database.group
            );
            Harm { safe_way: format!("to replay them, set {field}").into(), ..Harm::intent(effect) }
        }
        RestoreEnd::Backup { .. } => return None,
    };
    Some(harm.to(id))
}

/// The operator stops the database before it finds that out, and then leaves it stopped.
fn unreachable_time(
    Affected { id, database }: Affected<'_>,
    change: &Change<'_>,
    time: Timestamp,
    now: Timestamp,
) -> Option<Harm> {
    let inventory = change.inventory;
    let resource = inventory.definition(id).and_then(|definition| definition.resource.as_deref());
    let created = inventory.data(id).and_then(|data| data.created);

    // A store may hold more backups than the cluster has records of, so only the first two causes are certain.
    let (cause, is_certain) = if time > now {
        ("is in the future".to_owned(), true)
    } else if let Some(created) = created.filter(|created| time < *created) {
        let cause = format!("is before the database was created, at {created}");
        (cause, !resource.is_some_and(starts_from_data))
    } else {
        match database.reach() {
            Err(cause) => (format!("cannot be reached, because {cause}"), false),
            Ok(reach) => match (reach.from, reach.until) {
                (Some(from), _) if time < from => {
                    (format!("is before the oldest known backup, from {from}"), false)
                }
                (_, Some(until)) if time > until => {
                    (format!("is after the end of the archived log, at {until}"), false)
                }
                _ => return None,
            },
        }
    };

    let group = database.group;
    let effect = format!("stops {group} for a restore whose target, {time}, {cause}");
    let safe_way = advice![
        "choose a time in the recovery window that ",
        command!("firebreak backups {}/{}", group.namespace, group.name),
        " shows"
    ];
    Some(Harm::surprise(Reason::RestoreOutOfReach, effect, safe_way).doubtful_if(!is_certain))
}
