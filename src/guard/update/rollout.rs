//! Finds the members that an update stops for a while: by a rollout, by the edit of a pod, or by a fence.

use std::cmp::Reverse;
use std::ops::Range;

use serde_json::Value;

use super::change::{Affected, Change};
use super::harm::Harm;
use super::scale;
use crate::base::advice::{Advice, advice};
use crate::base::object::Object;
use crate::guard::deletion::{self};
use crate::guard::members::{Departure, Manner};
use crate::guard::policy::Reason;
use crate::model::assessment::{Outage, Outlook};
use crate::model::inventory::{PodId, to_u32};
use crate::operators::DatabaseOperator;

/// Whether a workload replaces its pods by itself when its template changes.
pub(super) fn rolls_by_itself(workload: &Object) -> bool {
    let spec = &workload.value()["spec"];
    spec["updateStrategy"]["type"] != "OnDelete" && spec["paused"] != true
}

/// Returns the ordinals that a StatefulSet keeps at its newest template. Its partition counts from the first.
pub(super) fn rolled_ordinals(workload: &Object) -> Range<u32> {
    let all = deletion::ordinals(workload, 0);
    if !rolls_by_itself(workload) {
        return all.end..all.end;
    }

    let partition = rolling_update(workload)["partition"].as_u64().unwrap_or(0);
    all.start.saturating_add(u32::try_from(partition).unwrap_or(u32::MAX))..all.end
}

fn rolling_update(workload: &Object) -> &Value {
    &workload.value()["spec"]["updateStrategy"]["rollingUpdate"]
}

/// Returns how many pods of a StatefulSet a rollout stops at the same time.
fn max_unavailable(workload: &Object) -> usize {
    let setting = &rolling_update(workload)["maxUnavailable"];
    let percent = setting.as_str().and_then(|text| text.strip_suffix('%')?.parse::<usize>().ok());

    let count = match percent {
        Some(percent) => deletion::ordinals(workload, 0).len().saturating_mul(percent) / 100,
        None => setting.as_u64().and_then(|count| usize::try_from(count).ok()).unwrap_or(1),
    };
    count.max(1)
}

/// Returns the members with which the rollout of a StatefulSet begins. It goes down from the highest ordinal.
pub(super) fn of_workload(change: &Change<'_>, affected: Affected<'_>) -> Option<Departure> {
    let (old, new) = change.versions().filter(|(_, new)| new.is("apps", "StatefulSet"))?;
    let has_new_template = old.at(&["spec", "template"]) != new.at(&["spec", "template"]);
    let has_old_pods =
        old.at(&["status", "currentRevision"]) != old.at(&["status", "updateRevision"]);

    // A lower partition releases pods that an earlier update has left.
    let (before, after) = (rolled_ordinals(old), rolled_ordinals(new));
    let is_replaced = |ordinal: u32| {
        after.contains(&ordinal) && (has_new_template || has_old_pods && !before.contains(&ordinal))
    };

    let ordinal = |member: &PodId| change.inventory.pod(*member).ordinal();
    let mut members = change.members_of(affected.database.group);
    members.retain(|member| ordinal(member).is_some_and(is_replaced));
    if members.is_empty() {
        return None;
    }
    members.sort_by_key(|member| Reverse(ordinal(member)));

    let at_once = max_unavailable(new);
    members.truncate(at_once);

    // A pod that is missing has its turn all the same, so the rollout does not begin with a lower one.
    if !change.is_ahead_of_inventory(affected.database.group) {
        let end = if has_new_template { after.end } else { after.end.min(before.start) };
        let lowest = end.saturating_sub(to_u32(at_once));
        members.retain(|member| ordinal(member) >= Some(lowest));
    }

    if waits_for_members(change, affected) {
        members.clear();
    }

    let manner = Manner::Rollout { is_parallel: is_parallel(new) };
    Some(Departure { database: affected.id, members, manner })
}

fn is_parallel(workload: &Object) -> bool {
    workload.value()["spec"]["podManagementPolicy"] == "Parallel"
}

/// Whether Kubernetes holds a rollout back until a member that is down has come back.
fn waits_for_members(change: &Change<'_>, affected: Affected<'_>) -> bool {
    let Some(new) = change.new else { return false };
    if change.is_ahead_of_inventory(affected.database.group) {
        return false;
    }

    let ordinals = deletion::ordinals(new, 0);
    let members = change.members_of(affected.database.group);

    // A reserved member may be Ready for a while before it goes.
    let may_be_ready = |member: &&PodId| {
        let pod = change.inventory.pod(**member);
        pod.ordinal().is_some_and(|number| ordinals.contains(&number))
            && (pod.is_ready() || affected.database.is_reserved(**member))
    };
    let ready = members.iter().filter(may_be_ready).count();

    ready < ordinals.len() && !is_parallel(new)
}

/// Returns the member whose server the kubelet restarts after the edit or the resize of its pod.
pub(super) fn of_pod(change: &Change<'_>) -> Option<Departure> {
    let (old, new) = change.versions()?;
    let inventory = change.inventory;
    let member = inventory.find_pod(&change.subject.namespace, &change.subject.name)?;
    let pod = inventory.pod(member);
    Affected::of(pod.group, inventory)?;

    let (server, _) = pod.server()?;
    let container = |pod: &'_ Object| {
        let mut containers = pod.at(&["spec", "containers"])?.as_array()?.iter();
        containers.find(|container| container["name"] == server).cloned()
    };
    restarts(&container(old)?, &container(new)?).then(|| Departure {
        database: pod.group,
        members: vec![member],
        manner: Manner::Restart,
    })
}

fn restarts(old: &Value, new: &Value) -> bool {
    let is_resized = |resource: &str| {
        let amount = |container: &Value, part: &str| container["resources"][part][resource].clone();
        ["requests", "limits"].iter().any(|part| amount(old, part) != amount(new, part))
    };

    let mut policies = new["resizePolicy"].as_array().into_iter().flatten();
    old["image"] != new["image"]
        || policies.any(|policy| {
            policy["restartPolicy"] == "RestartContainer"
                && policy["resourceName"].as_str().is_some_and(is_resized)
        })
}

/// Returns the members whose servers an operator stops, while their pods stay.
pub(super) fn of_fence(
    change: &Change<'_>,
    affected: Affected<'_>,
    operator: &DatabaseOperator,
) -> Option<Departure> {
    let (old, new) = change.versions()?;
    let is_fenced = operator.settings.is_fenced?;

    let mut members = affected.database.group.members.clone();
    members.retain(|member| {
        let name = change.inventory.pod(*member).name.as_str();
        is_fenced(new, name) && !is_fenced(old, name)
    });
    (!members.is_empty()).then_some(Departure {
        database: affected.id,
        members,
        manner: Manner::Fence,
    })
}

pub(super) fn harm(
    change: &Change<'_>,
    affected: Affected<'_>,
    departure: &Departure,
    outlook: Outlook<'_>,
) -> Option<Harm> {
    let database = affected.database;
    let group = database.group;
    let members = &departure.members;
    let names = change.names_of(departure);

    if departure.manner == Manner::Fence {
        // The operator promotes no standby in the place of a fenced primary.
        let stops = outlook.outage().is_some() || outlook.lost_primary().is_some();
        let effect = format!("fences {names}, so writes stop in {group} until that is undone");
        return stops.then(|| Harm::intent(effect));
    }

    let outage = outlook.outage()?;

    // Waiting helps only if the database could spare these members at a better time.
    let alone = departure.outlook(database, members, change.inventory);
    let health = database.health();
    let lacks_members = health.lacks_members() || health.former_members().is_some();
    let also_shrinks = scale::replicas(change).1 < scale::replicas(change).0;
    if !lacks_members && (also_shrinks || alone.outage().is_some()) {
        let effect =
            format!("restarts {names}, without which {group} has no quorum until that is over");
        return (outage == Outage::NoQuorum).then(|| Harm::intent(effect));
    }
    if outage == Outage::NoSuccessor && !database.has_standbys() {
        return None;
    }

    let safe_way = match departure.manner {
        _ if !lacks_members => {
            format!("retry after {} has ended", scale::other_cause(database)).into()
        }
        Manner::Rollout { .. } => advice![
            "first bring back the members that are down; if this update is their repair, add ",
            Advice::edit("spec.updateStrategy", "{type: OnDelete, rollingUpdate: null}"),
            " to it, and delete their pods first"
        ],
        Manner::Restart | Manner::Fence | Manner::ScaleDown { .. } => {
            "first bring back the members that are down".into()
        }
    };
    let reason =
        if outage == Outage::NoSuccessor { Reason::PrimaryAtRisk } else { Reason::QuorumLost };
    let effect = format!("restarts {names} while {group} can spare no member, so writes stop");
    Some(Harm::surprise(reason, effect, safe_way))
}
