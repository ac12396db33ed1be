//! Finds what databases lose with something that supports them: a node, a plugin, their operator or a backup CronJob.

use serde_json::Value;

use super::change::{Affected, Change};
use super::harm::{Harm, WayPast};
use super::scale;
use crate::base::advice::Advice;
use crate::base::object::{Object, short_list};
use crate::guard::policy::{Reason, describe_hazard, drain_command};
use crate::model::assessment::{Assessment, CopyLoss, ephemeral_engine};
use crate::model::inventory::{
    Dependency, DependencyRole, Group, GroupId, Inventory, NodeId, Part, PodId, UnclaimedData,
};
use crate::operators::DatabaseOperator;

fn all_databases(inventory: &Inventory) -> impl Iterator<Item = Affected<'_>> {
    inventory.groups().filter_map(|(id, _)| Affected::of(id, inventory))
}

/// Kubernetes deletes all pods of a node that is gone, at once and whatever their budgets say. Its disks go with the machine.
pub(super) fn of_node(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let found = inventory.nodes().find(|(_, node)| node.name == change.subject.name);
    let (None, Some((node, _))) = (change.new, found) else {
        return Vec::new();
    };

    let mut harms = Vec::new();
    for (id, group) in inventory.groups() {
        let harm = match Affected::of(id, inventory) {
            Some(affected) => {
                of_disks(affected, node, inventory).or_else(|| of_pods(affected, node, inventory))
            }
            None => of_host_path(group, node, inventory),
        };
        harms.extend(harm.map(|harm| harm.to(id)));
    }
    harms
}

fn only_copy(group: &Group) -> Harm {
    Harm::surprise(
        Reason::DatabaseRemoved,
        format!("takes the node whose disk has the only copy of {group}"),
        "first move the data to another node, or take a backup to restore it from",
    )
}

fn of_disks(affected: Affected<'_>, node: NodeId, inventory: &Inventory) -> Option<Harm> {
    let database = affected.database;
    if database.loss_with_disks_of(node) == Some(CopyLoss::Last) {
        return Some(only_copy(database.group));
    }

    let loss = database.storage_loss(&[], |part| part.nodes(inventory).any(|host| host == node))?;
    Some(Harm::surprise(
        Reason::DependencyLost,
        format!("takes {}, without which {} stops", loss.describe(), database.group),
        loss.storage.remedy,
    ))
}

/// Returns the harm to a server without a claim, whose members and primary are unknown.
fn of_host_path(group: &Group, node: NodeId, inventory: &Inventory) -> Option<Harm> {
    let is_on_disk = |member: &PodId| {
        let pod = inventory.pod(*member);
        pod.node == Some(node) && pod.unclaimed_data == Some(UnclaimedData::HostPath)
    };
    let has_data =
        group.members.iter().any(is_on_disk) && ephemeral_engine(inventory, group).is_some();
    has_data.then(|| only_copy(group))
}

fn of_pods(affected: Affected<'_>, node: NodeId, inventory: &Inventory) -> Option<Harm> {
    let database = affected.database;
    let is_on_node = |member: &PodId| inventory.pod(*member).node == Some(node);
    let members: Vec<PodId> = database.health().members_up().filter(is_on_node).collect();
    if members.is_empty() {
        return None;
    }

    let (code, cause) =
        describe_hazard(&database.removal_hazard(&members)?, database, &members, inventory);
    let drain = drain_command(&inventory.node(node).name);
    let safe_way = Advice::run("drain the node first, and then retry", drain);
    Some(Harm::surprise(code, format!("takes all pods of the node: {cause}"), safe_way))
}

/// Returns the harms of removing a pod that databases need: of their storage, their operator or its plugin.
pub(super) fn of_pod(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let is_removal = change.new.is_none() || change.subject.kind == "Eviction";
    let pod = inventory.find_pod(&change.subject.namespace, &change.subject.name);
    let Some(pod) = pod.filter(|pod| is_removal && inventory.pod(*pod).healthy) else {
        return Vec::new();
    };

    let has_pod = |part: &Part| part.pods.contains(&pod);
    let mut harms = Vec::new();
    for index in inventory.dependencies_in(inventory.pod(pod).group) {
        let dependency = &inventory.dependencies()[index];
        if !dependency.intact(inventory).any(has_pod)
            || dependency.left_without(inventory, has_pod).is_none()
        {
            continue;
        }

        for Affected { id, database } in
            dependency.databases.iter().filter_map(|id| Affected::of(*id, inventory))
        {
            let harm = match dependency.role {
                DependencyRole::Storage => of_storage(database, has_pod),
                DependencyRole::Operator | DependencyRole::Plugin => {
                    of_switchover(database, dependency)
                }
                DependencyRole::Proxy => None,
            };
            let harm = harm.map(|harm| Harm { way_past: WayPast::Retry, ..harm.to(id) });
            harms.extend(harm.filter(|harm| !harms.contains(harm)));
        }
    }
    harms
}

/// A drain may be waiting for that very switchover.
fn of_switchover(database: Assessment<'_>, dependency: &Dependency) -> Option<Harm> {
    let effect = format!(
        "takes the last pod of {}, without which the switchover of {} cannot finish",
        dependency.name, database.group
    );
    database.is_switching_over().then(|| {
        Harm::surprise(Reason::DependencyLost, effect, "retry when the switchover has finished")
    })
}

fn of_storage(database: Assessment<'_>, is_lost: impl Fn(&Part) -> bool) -> Option<Harm> {
    let loss = database.storage_loss(&[], is_lost)?;
    let effect = format!("takes {}, without which {} stops", loss.describe(), database.group);

    // A drain waits only for what can change.
    Some(if loss.may_pass() {
        Harm::surprise(Reason::DependencyLost, effect, "retry when its other copies are healthy")
    } else {
        Harm::intent(effect)
    })
}

/// Returns a warning for the databases of an operator whose Deployment is stopped, deleted or upgraded.
pub(super) fn of_operator(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let is_subject = |(_, group): &(GroupId, &Group)| group.is_resource(&change.subject);
    let Some((workload, group)) = inventory.groups_in(&change.subject.namespace).find(is_subject)
    else {
        return Vec::new();
    };
    let app = group
        .members
        .first()
        .map_or("", |member| inventory.pod(*member).label("app.kubernetes.io/name"));
    let dependencies =
        inventory.dependencies_in(workload).map(|index| &inventory.dependencies()[index]);
    let mut dependents: Vec<GroupId> = dependencies
        .filter(|own| own.role.enables_failover())
        .flat_map(|own| own.databases.clone())
        .collect();
    if dependents.is_empty()
        && DatabaseOperator::all().any(|operator| operator.app_names.contains(&app))
    {
        let is_managed = |affected: &Affected<'_>| {
            DatabaseOperator::of_database(affected.database.group)
                .is_some_and(|own| own.app_names.contains(&app))
        };
        dependents.extend(all_databases(inventory).filter(is_managed).map(|affected| affected.id));
    }
    if dependents.is_empty() {
        return Vec::new();
    }

    let (before, after) = scale::replicas(change);
    let is_upgrade =
        change.versions().is_some_and(|(old, new)| first_image(old) != first_image(new));
    if before == 0 || after > 0 && !is_upgrade {
        return Vec::new();
    }

    let effect = match dependents.as_slice() {
        all if after > 0 => {
            let names: Vec<String> =
                all.iter().map(|id| inventory.group(*id).to_string()).collect();
            format!(
                "upgrades an operator, which may then restart {}",
                short_list(names.iter().map(String::as_str))
            )
        }
        [only] => format!(
            "stops what manages {}, so its failovers and backups may stop too",
            inventory.group(*only)
        ),
        all => format!(
            "stops what manages {} databases, so their failovers and backups may stop too",
            all.len()
        ),
    };
    dependents.iter().map(|id| Harm::intent(effect.clone()).to(*id)).collect()
}

fn first_image(workload: &Object) -> Option<&Value> {
    workload.value().pointer("/spec/template/spec/containers/0/image")
}

/// Returns a warning for each database whose only schedule is a CronJob that is suspended or deleted.
pub(super) fn of_cron_job(change: &Change<'_>) -> Vec<Harm> {
    let is_active = |cron_job: Option<&Object>| {
        cron_job.is_some_and(|own| own.value()["spec"]["suspend"] != true)
    };
    if !is_active(change.old) || is_active(change.new) {
        return Vec::new();
    }
    let subject = &change.subject;
    let depends_on_it = |affected: &Affected<'_>| {
        let database = affected.database;
        let mut taken_by =
            database.group.database.iter().filter_map(|facts| facts.backed_up_by.as_ref());
        let mut schedules = database.schedules();
        taken_by.any(|(namespace, name)| *namespace == subject.namespace && *name == subject.name)
            && schedules.all(|schedule| schedule.cron_job.as_ref() == Some(&subject.name))
    };
    let databases = all_databases(change.inventory).filter(depends_on_it);
    databases
        .map(|own| {
            Harm::intent(format!("leaves {} without scheduled backups", own.database.group))
                .to(own.id)
        })
        .collect()
}
