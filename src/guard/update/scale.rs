//! Finds what a database is left with when one of its workloads runs fewer pods, or is deleted.

use std::ops::Range;

use super::change::{Affected, Change};
use super::harm::Harm;
use crate::base::object::Object;
use crate::guard::deletion::{self, name_list};
use crate::guard::policy::Reason;
use crate::model::assessment::{Outage, Outlook};
use crate::model::inventory::{EngineFacts, Pod, PodId};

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
    // A Scale lacks the first ordinal.
    let first = members
        .iter()
        .filter_map(|member| pod(member).ordinal())
        .min()
        .filter(|_| change.is_scale());
    let ordinals = |object: &Object| deletion::ordinals(object, first.unwrap_or(0));
    let has = |range: &Range<u32>, member: &PodId| {
        pod(member).ordinal().is_some_and(|ordinal| range.contains(&ordinal))
    };
    let (before, after) = (change.old.map(ordinals).unwrap_or_default(), ordinals(new));
    members.iter().copied().filter(|member| has(&before, member) && !has(&after, member)).collect()
}

pub(super) fn harm(change: &Change<'_>, affected: Affected<'_>) -> Option<Harm> {
    let Affected { id, database } = affected;
    let group = database.group;
    let gone = removed(change, &change.members_of(group));
    let takes_live_member = gone.iter().any(|member| database.health().is_up(*member));
    // What is down already, or has no clients, is no worse off.
    if !takes_live_member || database.without(&[]).outage().is_some() {
        return None;
    }
    let is_whole = change.inventory.data(id).is_some_and(|data| data.resource == change.owner());
    if change.new.is_none() && is_whole {
        // The guard on deletions speaks for that.
        return None;
    }
    let outlook = outlook(change, affected, &gone);
    let names = name_list(gone.iter().map(|member| change.inventory.pod(*member).name.as_str()));
    let is_meant = replicas(change).1 == 0;
    let harm = match outlook.outage() {
        Some(Outage::NoMember) if is_meant => {
            Harm::intent(format!("stops {group}, which is down until it is scaled up again"))
        }
        Some(_) if is_meant => {
            Harm::intent(format!("stops {names}, without which {group} takes no writes"))
        }
        Some(Outage::NoQuorum) => lost_quorum(change, affected, outlook, &gone),
        Some(Outage::NoMember | Outage::NoSuccessor) => Harm::surprise(
            Reason::PrimaryAtRisk,
            format!("stops {names}, and no member of {group} that stays can take over"),
            "first make a member that stays healthy, and the primary",
        ),
        None if outlook.count_up() == 1 => Harm::intent(format!(
            "stops {names}, and leaves {group} with one member, so nothing can take over from that"
        )),
        None => return None,
    };
    Some(harm.to(id))
}

/// Returns the database without these members, with the quorum that it then needs.
fn outlook<'a>(
    change: &Change<'_>,
    Affected { database, .. }: Affected<'a>,
    gone: &'a [PodId],
) -> Outlook<'a> {
    let pods = || gone.iter().map(|member| change.inventory.pod(*member));
    let leaves_by_itself = pods().all(|pod| pod.leaves_when_stopped());
    let is_unlisted = EngineFacts(database.engine()).lists_members()
        && pods().all(|pod| is_dropped_from_template(change, pod));
    if !database.has_fixed_membership() || leaves_by_itself || is_unlisted {
        return database.without(gone).without_quorum();
    }
    // A database that works although it could not with its former members has had them removed.
    if database.without(&[]).with_former_members().outage().is_none() {
        database.without(gone).with_former_members()
    } else {
        database.without(gone)
    }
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

fn lost_quorum(
    change: &Change<'_>,
    affected: Affected<'_>,
    outlook: Outlook<'_>,
    gone: &[PodId],
) -> Harm {
    let database = affected.database;
    let group = database.group;
    let pods = gone.iter().map(|member| change.inventory.pod(*member));
    let last = pods.max_by_key(|pod| pod.ordinal()).map_or("", |pod| pod.name.as_str());
    let engine = EngineFacts(database.engine());
    let safe_way = match engine.member_removal() {
        _ if database.health().lacks_members() => {
            "first bring back the members that are down".to_owned()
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
