//! Finds what databases lose with something that supports them: a node, a plugin, their operator or a backup CronJob.

use super::change::{Affected, Change};
use super::harm::{Harm, WayPast};
use super::scale;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::guard::policy::{Reason, describe_hazard, drain_command};
use crate::model::inventory::{DependencyRole, Group, GroupId, Inventory, PodId};
use crate::operators::DatabaseOperator;

fn all_databases(inventory: &Inventory) -> impl Iterator<Item = Affected<'_>> {
    inventory.groups().filter_map(|(id, _)| Affected::of(id, inventory))
}

/// Kubernetes deletes all pods of a node that is gone, at once and whatever their budgets say.
pub(super) fn of_node(change: &Change<'_>) -> Vec<Harm> {
    if change.new.is_some() {
        return Vec::new();
    }
    let (inventory, node) = (change.inventory, &change.subject.name);
    let harm = |Affected { id, database }: Affected<'_>| {
        let is_on_node = |member: &PodId| inventory.pod(*member).node_name == *node;
        let members: Vec<PodId> = database.health().members_up().filter(is_on_node).collect();
        if members.is_empty() {
            return None;
        }
        let (code, cause) =
            describe_hazard(&database.removal_hazard(&members)?, database, &members, inventory);
        let safe_way = Advice::run("drain the node first, and then retry", drain_command(node));
        Some(Harm::surprise(code, format!("takes all pods of the node: {cause}"), safe_way).to(id))
    };
    all_databases(inventory).filter_map(harm).collect()
}

/// An operator waits for its plugin before it promotes a standby, and a drain may be waiting for that promotion.
pub(super) fn of_pod(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let is_removal = change.new.is_none() || change.subject.kind == "Eviction";
    let Some(pod) =
        inventory.find_pod(&change.subject.namespace, &change.subject.name).filter(|_| is_removal)
    else {
        return Vec::new();
    };
    let mut harms = Vec::new();
    for dependency in inventory
        .dependencies_in(inventory.pod(pod).group)
        .map(|index| &inventory.dependencies()[index])
    {
        let is_last = inventory.pod(pod).healthy
            && dependency.intact(inventory).all(|part| part.pods.contains(&pod));
        if dependency.role != DependencyRole::Plugin || !is_last {
            continue;
        }
        let databases = dependency.databases.iter().filter_map(|id| Affected::of(*id, inventory));
        for Affected { id, database } in
            databases.filter(|affected| affected.database.is_switching_over())
        {
            let harm = Harm::surprise(
                Reason::DependencyLost,
                format!(
                    "takes the last pod of {}, without which the switchover of {} cannot finish",
                    dependency.name, database.group
                ),
                "retry when the switchover has finished",
            );
            harms.push(Harm { way_past: WayPast::Retry, ..harm.to(id) });
        }
    }
    harms
}

/// Returns a warning for the databases of an operator whose Deployment is stopped or deleted.
pub(super) fn of_operator(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let (before, after) = scale::replicas(change);
    if before == 0 || after > 0 {
        return Vec::new();
    }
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
    let effect = match dependents.as_slice() {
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
