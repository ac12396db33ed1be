//! Resolves the database or workload that an experiment names. A database also goes by the name of
//! any workload that owns some of its members.

use std::collections::BTreeSet;

use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::api::experiment::status::MemberStatus;
use crate::base::object::Object;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{
    ActiveStop, Database, Group, GroupId, Inventory, Owner, PodId, Quorum, StopTarget, Writer,
    names_kind,
};

/// Returns how an experiment in its own namespace names a database or a workload.
pub(crate) fn subject_of(group: &Group) -> SubjectSpec {
    SubjectSpec {
        kind: format!("{}.{}", group.kind, group.api_group).trim_end_matches('.').to_owned(),
        name: group.name.to_string(),
        namespace: None,
        unit: (!group.unit.is_empty()).then(|| group.unit.to_string()),
    }
}

/// Finds the target of an experiment. `namespace` is the default for a target that names none.
///
/// # Errors
/// Returns a message if the target does not exist or the inventory is unavailable.
pub(crate) fn find(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Result<GroupId, String> {
    if let Some(message) = inventory.unavailable() {
        return Err(message.to_owned());
    }
    let subject = spec.subject().ok_or("neither spec.database nor spec.workload is set")?;
    let namespace = subject.namespace.as_deref().unwrap_or(namespace);
    let name_match =
        |group: &Group| group.name_match(Some(&subject.kind), Some(&subject.name), inventory);
    let groups = || inventory.groups_in(namespace);
    let closest = groups().filter_map(|it| name_match(it.1)).min();
    let is_closest = |it: &(GroupId, &Group)| closest.is_some() && name_match(it.1) == closest;
    let named: Vec<_> = groups().filter(is_closest).collect();
    let unit = subject.unit.as_deref();
    let found = named.iter().find(|it| it.1.unit == unit.unwrap_or_default());
    let (id, group) = match (found, named.as_slice()) {
        (Some(found), _) => *found,
        (None, [only]) if unit.is_none() => *only,
        (None, []) => return Err(not_found_message(subject, namespace, inventory)),
        (None, named) => return Err(unit_message(subject, namespace, named)),
    };
    if spec.database.is_some() && group.database.is_none() {
        return Err(format!(
            "{group} is not a supported database; name it in spec.workload instead"
        ));
    }
    Ok(id)
}

/// Finds the target of a run whose members were `before` when it chose its targets. They still
/// identify a database while the fault leaves the named workload without pods.
///
/// # Errors
/// Fails like [`find`].
pub(crate) fn find_for_run(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    before: &[MemberStatus],
    inventory: &Inventory,
) -> Result<GroupId, String> {
    let database_of = |member: &MemberStatus| {
        let pod = inventory.find_pod(&member.namespace, &member.name)?;
        let id = inventory.pod(pod).group;
        inventory.group(id).database.is_some().then_some(id)
    };
    let is_available = inventory.unavailable().is_none();
    find(spec, namespace, inventory).or_else(|message| {
        let found = before.iter().find_map(database_of);
        found.filter(|_| is_available).ok_or(message)
    })
}

/// Returns the workload that a `scale` fault scales, and its members.
///
/// # Errors
/// Returns a message if the target is no StatefulSet or Deployment, or consists of several and the
/// experiment names none of them.
pub(crate) fn scaled_members<'i>(
    spec: &SanctionedExperimentSpec,
    group: &Group,
    inventory: &'i Inventory,
) -> Result<(&'i Owner, Vec<PodId>), String> {
    let is_scalable = |api_group: &str, kind: &str| {
        api_group == "apps" && ["Deployment", "StatefulSet"].contains(&kind)
    };
    let mut all: BTreeSet<&Owner> = group.workloads(inventory).collect();
    all.retain(|it| is_scalable(&it.api_group, &it.kind));
    if all.is_empty() || !is_scalable(&group.api_group, &group.kind) {
        return Err(format!(
            "{group} cannot be scaled: only StatefulSets and Deployments are supported"
        ));
    }
    let is_named = |it: &&&Owner| spec.subject().is_some_and(|name| names_owner(name, it));
    let only = all.first().filter(|_| all.len() == 1);
    let Some(owner) = all.iter().find(is_named).or(only).copied() else {
        let names: Vec<&str> = all.iter().map(|it| it.name.as_str()).collect();
        return Err(format!(
            "{group} consists of several workloads; name the one to scale: {}",
            names.join(", ")
        ));
    };
    let members = group.members.iter().copied();
    let owned = members.filter(|id| inventory.pod(*id).owner.as_deref() == Some(owner));
    Ok((owner, owned.collect()))
}

fn names_owner(subject: &SubjectSpec, owner: &Owner) -> bool {
    owner.name == subject.name.as_str() && names_kind(&subject.kind, &owner.api_group, &owner.kind)
}

/// Explains that `unit` selects none of the groups that have the subject's name.
fn unit_message(subject: &SubjectSpec, namespace: &str, named: &[(GroupId, &Group)]) -> String {
    let SubjectSpec { kind, name, .. } = subject;
    let units = named.iter().map(|it| it.1.unit.as_str());
    let units: Vec<&str> = units.filter(|it| !it.is_empty()).collect();
    if units.is_empty() {
        return format!("{kind} {namespace}/{name} has no units; remove `unit`");
    }
    let units = units.join(", ");
    format!("{kind} {namespace}/{name} has units; set `unit` to one of: {units}")
}

/// Explains that nothing has the subject's name, and suggests the nearest kind and name.
fn not_found_message(subject: &SubjectSpec, namespace: &str, inventory: &Inventory) -> String {
    let SubjectSpec { kind, name, .. } = subject;
    let empty = inventory.empty_workloads().iter().map(|it| &it.group);
    let empty: Vec<&Group> = empty.filter(|it| it.namespace == namespace).collect();
    let is_named = |it: &&Group| it.name_match(Some(kind), Some(name), inventory).is_some();
    if empty.iter().any(is_named) {
        return format!("{kind} {namespace}/{name} has no pods");
    }
    let mut known = BTreeSet::<(&str, &str)>::new();
    for group in inventory.groups_in(namespace).map(|it| it.1).chain(empty) {
        known.insert((&group.kind, &group.name));
        known.extend(group.workloads(inventory).map(|it| (&*it.kind, &*it.name)));
    }
    let (wanted, _) = subject.kind_and_group();
    let of_kind = known.iter().filter(|it| it.0 == wanted).map(|it| it.1);
    let suggestion = match known.iter().find(|it| it.1 == name && it.0 != wanted) {
        Some((other, _)) => format!("; did you mean the kind `{other}`?"),
        None => did_you_mean(nearest(name, of_kind)),
    };
    format!("{kind} {namespace}/{name} does not exist{suggestion}")
}

/// Returns the minimum number of healthy members.
pub(crate) fn min_healthy(spec: &SanctionedExperimentSpec, group: &Group) -> u32 {
    if let Some(count) = spec.safety.min_healthy {
        return count.of(group.size);
    }
    match group.database.as_deref().map(|it| it.quorum) {
        Some(Quorum::None) | None => 1,
        Some(quorum) => quorum.needs(),
    }
}

/// Whether a member is or may be the primary. If the primary is unknown, every member counts as
/// one.
pub(crate) fn is_primary(database: &Database, pod: PodId) -> bool {
    match &database.writer {
        Writer::Known(writers) => writers.contains(&pod),
        Writer::Any { .. } => database.routed_writers().contains(&pod),
        Writer::Unknown { .. } => true,
    }
}

/// Whether an experiment is in the scope of an EmergencyStop, under any name of its target. `before`
/// holds the members that its run has recorded.
pub(crate) fn stop_covers(
    stop: &Object,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    before: &[MemberStatus],
    inventory: &Inventory,
) -> bool {
    let stop = ActiveStop::read(stop);
    let found = find_for_run(spec, namespace, before, inventory);
    if stop.covers_all_runs()
        || found.is_ok_and(|id| stop.covers_group(inventory.group(id), inventory))
    {
        return true;
    }
    spec.subject().is_none_or(|subject| {
        let (kind, api_group) = subject.kind_and_group();
        let target = StopTarget {
            api_group,
            kind,
            namespace: subject.namespace.as_deref().unwrap_or(namespace),
            name: &subject.name,
            unit: subject.unit.as_deref().unwrap_or_default(),
        };
        stop.covers(target, inventory)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

    fn inventory() -> Inventory {
        let set = |name: &str, replicas: u32| {
            let labels = json!({"app": name});
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
                "metadata": {"name": name, "namespace": "db"},
                "spec": {"replicas": replicas, "selector": {"matchLabels": labels},
                    "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}})
        };
        let mongo = |name: &str, replsets: Value| {
            json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
                "metadata": {"name": name, "namespace": "db"}, "spec": {"replsets": replsets}})
        };
        let objects = [
            set("ledger", 2),
            set("idle", 0),
            mongo("one", json!([{"name": "rs0"}])),
            mongo("two", json!([{"name": "rs0"}, {"name": "rs1"}])),
        ];
        Inventory::from_objects(&objects.map(|it| Object::new(it).unwrap()), Origin::Manifests)
    }

    /// Parses a target such as `database StatefulSet ledger`, optionally followed by a unit.
    fn spec(target: &str) -> SanctionedExperimentSpec {
        let parts: Vec<&str> = target.split(' ').collect();
        let subject = json!({"kind": parts[1], "name": parts[2], "unit": parts.get(3)});
        let value = json!({"hypothesis": "x", "native": {"podDelete": {}}, parts[0]: subject});
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn target_is_found_by_its_name_or_that_of_a_workload() {
        let world = inventory();
        let second_shard = "PerconaServerMongoDB db/two (rs1)";
        for (target, expected) in [
            ("workload StatefulSet ledger", "StatefulSet db/ledger"),
            ("workload StatefulSet.apps ledger", "StatefulSet db/ledger"),
            ("database PerconaServerMongoDB two rs1", second_shard),
            ("database StatefulSet two-rs1", second_shard),
            ("workload StatefulSet two-rs1 rs1", second_shard),
            ("database PerconaServerMongoDB one", "PerconaServerMongoDB db/one (rs0)"),
        ] {
            let found = find(&spec(target), "db", &world).map(|id| world.group_name(id));
            assert_eq!(found.as_deref(), Ok(expected), "{target}");
        }
    }

    #[test]
    fn unknown_target_is_explained() {
        let world = inventory();
        for (target, expected) in [
            ("workload StatefulSet.batch ledger", "does not exist"),
            ("workload StatefulSet other", "does not exist"),
            ("workload StatefulSet legder", "did you mean `ledger`?"),
            ("workload Deployment ledger", "the kind `StatefulSet`?"),
            ("workload StatefulSet idle", "db/idle has no pods"),
            ("workload StatefulSet ledger rs0", "remove `unit`"),
            ("database StatefulSet ledger", "spec.workload instead"),
            ("database PerconaServerMongoDB two", "one of: rs0, rs1"),
            ("database StatefulSet two-rs1 rs0", "one of: rs1"),
        ] {
            let message = find(&spec(target), "db", &world).unwrap_err();
            assert!(message.ends_with(expected), "{target}: {message}");
        }
        let unavailable = Inventory::new_unavailable("not listed yet");
        let found = find(&spec("workload StatefulSet ledger"), "db", &unavailable);
        assert_eq!(found, Err("not listed yet".to_owned()));
    }
}
