//! Finds the members that a scale-down or the deletion of a workload takes away, and what their database is left with.

use std::ops::Range;

use serde_json::Value;

use super::change::{Affected, Change};
use super::harm::Harm;
use crate::base::object::Object;
use crate::guard::deletion::{self};
use crate::guard::members::{Departure, Manner};
use crate::guard::policy::Reason;
use crate::model::assessment::{Assessment, Outage, Outlook};
use crate::model::inventory::{EngineFacts, Pod, PodId};
use crate::operators::{DatabaseOperator, values_at};

/// Returns the numbers of pods that a workload asks for before and after.
pub(super) fn replicas(change: &Change<'_>) -> (usize, usize) {
    let count =
        |object: Option<&Object>| object.map_or(0, |object| deletion::ordinals(object, 0).len());
    (count(change.old), count(change.new))
}

/// Returns those members of the workload that it stops.
fn removed(change: &Change<'_>, members: &[PodId]) -> Vec<PodId> {
    let Some(new) = change.new else {
        let orphans = change.old.is_some_and(|old| deletion::orphans(change.request, old));
        return if orphans { Vec::new() } else { members.to_vec() };
    };
    let pod = |member: &PodId| change.inventory.pod(*member);
    if change.subject.kind != "StatefulSet" {
        // A ReplicaSet stops the pods first that are not Ready.
        let mut members = members.to_vec();
        members.sort_by_key(|member| !pod(member).healthy);
        return members.split_off(replicas(change).1.min(members.len()));
    }
    let first = change.inventory.first_ordinal_of_scale(new);
    let ordinals = |object: &Object| deletion::ordinals(object, first);
    let has = |range: &Range<u32>, member: &PodId| {
        pod(member).ordinal().is_some_and(|ordinal| range.contains(&ordinal))
    };
    let (before, after) = (change.old.map(ordinals).unwrap_or_default(), ordinals(new));
    members.iter().copied().filter(|member| has(&before, member) && !has(&after, member)).collect()
}

pub(super) fn of_workload(change: &Change<'_>, affected: Affected<'_>) -> Option<Departure> {
    let Affected { id, database } = affected;
    let members = removed(change, &change.members_of(database.group));

    // The guard on deletions speaks for the deletion of a whole database.
    let is_whole = change.inventory.data(id).is_some_and(|data| data.resource == change.owner());
    if change.new.is_none() && is_whole {
        return None;
    }

    // A rollout that waits for a pod goes on to the next one once that pod is no longer wanted.
    let (before, after) = replicas(change);
    let releases_rollout = after < before && database.is_rolling_out();
    if members.is_empty() && !releases_rollout {
        return None;
    }

    let leaves_membership = EngineFacts(database.engine()).lists_members()
        && !members.is_empty()
        && members
            .iter()
            .all(|member| is_dropped_from_template(change, change.inventory.pod(*member)));
    Some(Departure { database: id, members, manner: Manner::ScaleDown { leaves_membership } })
}

/// Returns the members that an operator removes when its resource asks for fewer, but not for none.
pub(super) fn of_resource(
    change: &Change<'_>,
    affected: Affected<'_>,
    operator: &DatabaseOperator,
) -> Option<Departure> {
    let path = if change.is_scale() { "spec.replicas" } else { operator.settings.size? };
    let sizes = |resource: &Object| -> Vec<u64> {
        let values = values_at(resource.value(), &path.replace("[]", ".*"));
        values.into_iter().filter_map(Value::as_u64).collect()
    };
    let (before, after) = (sizes(change.old?), sizes(change.new?));
    let stay = after.iter().sum::<u64>();
    if before.len() != after.len() || stay == 0 || stay >= before.iter().sum() {
        return None;
    }

    let Affected { id, database } = affected;
    let ordinal = |member: &PodId| change.inventory.pod(*member).ordinal();
    let mut members = database.group.members.clone();
    if database.is_one_stateful_set() {
        // The highest ordinals go, even if a lower one has no pod at the moment.
        members.retain(|member| ordinal(member).is_some_and(|ordinal| u64::from(ordinal) >= stay));
        members.sort_by_key(ordinal);
    } else {
        // An operator that manages each pod by itself spares the primary.
        members.sort_by_key(|member| (!database.is_primary(*member), ordinal(member)));
        members = members.split_off(members.len().min(usize::try_from(stay).ok()?));
    }

    let manner = Manner::ScaleDown { leaves_membership: true };
    (!members.is_empty()).then_some(Departure { database: id, members, manner })
}

pub(super) fn harm(
    change: &Change<'_>,
    affected: Affected<'_>,
    departure: &Departure,
    outlook: Outlook<'_>,
) -> Option<Harm> {
    let database = affected.database;
    let group = database.group;
    let gone = &departure.members;
    let names = change.names_of(departure);
    let is_workload = change.is_of_workload();
    let is_meant = is_workload && replicas(change).1 == 0;

    let harm = match outlook.outage() {
        Some(Outage::NoMember) if is_meant => {
            Harm::intent(format!("stops {group}, which is down until it is scaled up again"))
        }
        Some(_) if is_meant => {
            Harm::intent(format!("stops {names}, without which {group} takes no writes"))
        }
        Some(Outage::NoQuorum)
            if outlook.lost_primary().is_some() && database.waits_for_standbys() =>
        {
            Harm::surprise(
                Reason::PrimaryAtRisk,
                format!(
                    "stops {names}, and only a synchronous standby can take over from the primary of {group}"
                ),
                "first switch over to a member that stays",
            )
        }
        Some(Outage::NoQuorum) => lost_quorum(change, affected, outlook, departure),
        Some(Outage::NoMember | Outage::NoSuccessor) => Harm::surprise(
            Reason::PrimaryAtRisk,
            format!("stops {names}, and no member of {group} that stays can take over"),
            "first make a member that stays healthy, and the primary",
        ),
        // `operated` says this of a resource, by what its operator would build.
        None if is_workload && database.without(gone).count_up() == 1 => Harm::intent(format!(
            "stops {names}, and leaves {group} with one member, so nothing can take over from that"
        )),
        None => return None,
    };
    Some(harm)
}

/// Whether the update takes a pod out of the list of servers with which the others restart.
fn is_dropped_from_template(change: &Change<'_>, pod: &Pod) -> bool {
    let names_pod = |workload: &Object| {
        let template = workload.value()["spec"]["template"].to_string();
        let mut words =
            template.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
        words.any(|word| pod.name == word)
    };
    change.versions().is_some_and(|(old, new)| names_pod(old) && !names_pod(new))
}

/// Names what can take a further member of a database whose members are all up.
pub(super) fn other_cause(database: Assessment<'_>) -> &'static str {
    if database.is_rolling_out() { "its rollout" } else { "the live chaos" }
}

fn lost_quorum(
    change: &Change<'_>,
    affected: Affected<'_>,
    outlook: Outlook<'_>,
    departure: &Departure,
) -> Harm {
    let database = affected.database;
    let group = database.group;
    let pods = departure.members.iter().map(|member| change.inventory.pod(*member));
    let last = pods.max_by_key(|pod| pod.ordinal()).map_or("", |pod| pod.name.as_str());
    let engine = EngineFacts(database.engine());
    let safe_way = match engine.member_removal() {
        _ if database.health().lacks_members() => {
            "first bring back the members that are down".to_owned()
        }
        _ if departure.outlook(database, &departure.members, change.inventory).outage().is_none() => {
            format!("retry after {} has ended", other_cause(database))
        }
        _ if change.inventory.is_operated(affected.id) => {
            "change the size in its custom resource, so that its operator removes the members"
                .to_owned()
        }
        Some(removal) if engine.lists_members() => {
            format!("remove one member at a time, and {}", removal.replace("{pod}", last))
        }
        Some(removal) => format!(
            "remove one member at a time: {}, and then scale down by one
\
             firebreak cannot see the membership, so it may deny a later step too; confirm that one",
            removal.replace("{pod}", last)
        ),
        None => format!(
            "first lower the number of members that it needs, with its own tools, and then remove {last}"
        ),
    };
    let (up, needs) = (outlook.count_up(), outlook.needs());
    let effect = if up < needs {
        format!(
            "leaves {group} with {up} of the {needs} members that its quorum needs, so writes stop"
        )
    } else {
        format!("takes the quorum from the voters of {group}, so writes stop")
    };
    Harm::surprise(Reason::QuorumLost, effect, safe_way)
}
