//! Finds the updates after which a Service no longer leads to its database.

use serde_json::Value;

use super::change::{Affected, Change};
use super::harm::Harm;
use crate::base::object::Object;
use crate::model::inventory::{Group, Pod};

fn selects(service: &Object, pod: &Pod) -> bool {
    let Some(selector) = service.value()["spec"]["selector"].as_object() else { return false };
    !selector.is_empty()
        && selector.iter().all(|(key, value)| pod.labels.get(key) == value.as_str())
}

/// Returns a warning for each database that a Service no longer leads to, or whose last Service is deleted.
pub(super) fn of_service(change: &Change<'_>) -> Vec<Harm> {
    let inventory = change.inventory;
    let Some(old) = change.old else { return Vec::new() };
    // A commit may relabel the pods too, or rename the Service. An operator makes its own Service again.
    if inventory.is_from_manifests() || change.new.is_none() && old.controller().is_some() {
        return Vec::new();
    }

    let (namespace, name) = (&change.subject.namespace, &change.subject.name);
    let mut harms = Vec::new();
    for affected in inventory.groups_in(namespace).filter_map(|(id, _)| Affected::of(id, inventory))
    {
        let group = affected.database.group;
        let leads_to_it = |service: &Object| {
            group.members.iter().any(|member| selects(service, inventory.pod(*member)))
        };
        if !leads_to_it(old) {
            continue;
        }
        if let Some(new) = change.new.filter(|new| leads_to_it(new)) {
            harms.extend(of_ports(old, new, group).map(|harm| harm.to(affected.id)));
            continue;
        }

        let mut others = inventory.services_in(namespace).filter(|(other, _)| other != name);
        let has_other = others.any(|(_, pods)| pods.iter().any(|pod| group.members.contains(pod)));
        if change.new.is_some() || !has_other {
            harms.push(
                Harm::intent(format!("cuts the clients of the Service {name} off from {group}"))
                    .to(affected.id),
            );
        }
    }
    harms
}

/// Returns a warning if a port of a Service goes, or leads to another port of the members.
fn of_ports(old: &Object, new: &Object, database: &Group) -> Option<Harm> {
    let routes = |service: &Object| -> Vec<(Value, Value)> {
        let ports = service.value()["spec"]["ports"].as_array().into_iter().flatten();
        let with_target = |port: &Value| {
            (port["port"].clone(), port.get("targetPort").unwrap_or(&port["port"]).clone())
        };
        ports.map(with_target).collect()
    };

    let kept = routes(new);
    let (port, _) = routes(old).into_iter().find(|route| !kept.contains(route))?;

    let name = &old.reference().name;
    Some(Harm::intent(format!(
        "changes port {port} of the Service {name}, which may cut its clients off from {database}"
    )))
}

/// Collects the labels that a spec hands on to pods, wherever its operator takes them from.
fn collect_labels<'v>(value: &'v Value, found: &mut Vec<(&'v str, &'v Value)>) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                if let ("labels" | "podLabels", Value::Object(labels)) = (name.as_str(), field) {
                    found.extend(labels.iter().map(|(key, value)| (key.as_str(), value)));
                } else {
                    collect_labels(field, found);
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_labels(item, found)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Returns a warning if the new pods of a workload or of a resource lack a label by which a Service finds the present ones.
pub(super) fn of_labels(change: &Change<'_>, affected: Affected<'_>) -> Option<Harm> {
    let (old, new) = change.versions()?;
    if change.inventory.is_from_manifests() {
        return None;
    }

    let is_workload = change.is_of_workload();
    let [before, after] = [old, new].map(|object| {
        let spec = &object.value()["spec"];
        let mut labels = Vec::new();
        collect_labels(if is_workload { &spec["template"] } else { spec }, &mut labels);
        labels
    });
    let lost = before.iter().filter(|label| !after.contains(label));
    let lost: Vec<&str> = lost.map(|(key, _)| *key).collect();
    if lost.is_empty() {
        return None;
    }

    let group = affected.database.group;
    let members = if is_workload { change.members_of(group) } else { group.members.clone() };
    let member = *members.first()?;
    let service = change.inventory.service_that_loses(member, &lost)?;
    Some(Harm::intent(format!(
        "changes a label by which the Service {service} finds {}, which cuts its clients off",
        affected.database.group
    )))
}
