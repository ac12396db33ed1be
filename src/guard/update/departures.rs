//! Turns an update into the members that it takes away, and asks the same question of all of them.

use super::change::{Affected, Change};
use super::harm::{Harm, WayPast};
use super::{rollout, scale};
use crate::guard::members::{Departure, Manner};
use crate::guard::policy::Reason;
use crate::model::inventory::Group;
use crate::operators::DatabaseOperator;

pub(super) fn of(change: &Change<'_>) -> Vec<Departure> {
    let mut departures = Vec::new();
    let subject = &change.subject;

    if subject.group.is_empty() {
        departures.extend(rollout::of_pod(change));
    } else if change.is_of_workload() {
        for affected in change.databases() {
            departures.extend(scale::of_workload(change, affected));
            departures.extend(rollout::of_workload(change, affected));
        }
    } else if let Some(operator) = DatabaseOperator::of(&subject.group)
        && operator.kind == subject.kind
        // The size of a resource with several shards does not say which of them shrinks.
        && let [affected] = change.databases()[..]
    {
        departures.extend(scale::of_resource(change, affected, operator));
        departures.extend(rollout::of_fence(change, affected, operator));
    }

    // Nothing can make the restart of a lone member safer, and its author expects it to be down.
    departures.retain(|departure| {
        matches!(departure.manner, Manner::ScaleDown { .. } | Manner::Fence)
            || change.inventory.group(departure.database).size > 1
    });
    departures
}

/// Returns the harm of each departure. One update can have two for a database, and they add up.
pub(super) fn harms(change: &Change<'_>, departures: &[Departure]) -> Vec<Harm> {
    let mut harms: Vec<Harm> = Vec::new();

    for (position, departure) in departures.iter().enumerate() {
        let id = departure.database;
        let Some(affected) = Affected::of(id, change.inventory) else { continue };
        let database = affected.database;

        // The member that looks down may be back, and another one gone. A stale cache would never catch up, so it
        // has to decide from what it knows.
        if change.old.is_some_and(|old| database.is_behind(old))
            && change.inventory.stale_for().is_none()
            && database.has_fixed_membership()
        {
            if harms.iter().all(|harm| harm.database != Some(id)) {
                harms.push(not_cached(database.group).to(id));
            }
            continue;
        }

        let mut gone = departure.worst_case(database, change.inventory);
        if change.is_ahead_of_inventory(database.group) {
            let mut recovered = change.inventory.clone();
            recovered.mark_healthy(&departure.members);
            let Some(affected) = Affected::of(id, &recovered) else { continue };
            gone = departure.worst_case(affected.database, &recovered);
        } else if gone.is_empty() || database.is_down_already() {
            // What is down already, or has no clients, is no worse off.
            continue;
        }

        let mut judged = departure;
        if let Some(earlier) = departures[..position].iter().find(|other| other.database == id) {
            if harms.iter().any(|harm| harm.database == Some(id)) {
                continue;
            }
            gone.extend(&earlier.members);
            judged = earlier;
        }

        let outlook = judged.outlook(database, &gone, change.inventory);
        let harm = if matches!(departure.manner, Manner::ScaleDown { .. }) {
            scale::harm(change, affected, departure, outlook)
        } else {
            rollout::harm(change, affected, departure, outlook)
        };
        harms.extend(harm.map(|harm| with_former_members(harm, affected).to(id)));
    }
    harms
}

fn not_cached(database: &Group) -> Harm {
    let harm = Harm::surprise(
        Reason::InventoryUnavailable,
        format!(
            "stops members of {database}, whose pods have changed since firebreak last saw them"
        ),
        "retry in a few seconds",
    );
    Harm { way_past: WayPast::Retry, ..harm }
}

fn with_former_members(mut harm: Harm, affected: Affected<'_>) -> Harm {
    if let Some(clause) = affected.database.health().former_members() {
        harm.safe_way = harm.safe_way.next(clause);
    }
    harm
}
