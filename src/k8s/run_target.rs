//! Observes the database or workload that a run targets. Membership comes from the watch cache, and
//! the state of each pod is read from the API server.

use std::collections::BTreeSet;

use futures::future::join_all;
use serde_json::Value;

use super::backup_cache::Beside;
use super::dynamic::{Age, Failure, Reach, kind, named};
use super::unrelated_failures::failing;
use crate::inventory::{Database, Group, GroupId, Inventory, PodId, Quorum, Writer};
use crate::object::Object;
use crate::run::observed::{Member, Sight, Subject};
use crate::run::spec::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::run::spec::status::PinnedPod;

/// Above this number of members, pods are listed instead of fetched one by one.
const MANY: usize = 16;

/// Finds the target of an experiment. `namespace` is the default for a target that names none.
///
/// # Errors
/// Returns a message if the target does not exist or the inventory is unavailable.
pub(crate) fn find(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Result<GroupId, String> {
    if let Some(why) = inventory.unavailable() {
        return Err(why.to_owned());
    }
    let subject = spec
        .aimed_at()
        .ok_or("neither spec.database nor spec.workload is set")?;
    let place = subject.namespace.as_deref().unwrap_or(namespace);
    let mut groups = inventory.groups_in(place);
    let found = groups.find(|(_, group)| is_meant(subject, group));
    let (id, group) = found.ok_or_else(|| missing(subject, place, inventory))?;
    if spec.database.is_some() && group.database.is_none() {
        return Err(format!("{group} is not a supported database"));
    }
    Ok(id)
}

/// Explains why no group matches: the target does not exist, or it has units and `unit` must name
/// one.
fn missing(subject: &SubjectSpec, place: &str, inventory: &Inventory) -> String {
    let SubjectSpec { kind, name, .. } = subject;
    let has = |group: &Group| {
        let unit = Some(group.unit.to_string());
        let named = SubjectSpec {
            unit,
            ..subject.clone()
        };
        is_meant(&named, group)
    };
    let units = inventory.groups_in(place).map(|(_, group)| group);
    let units = units.filter(|group| !group.unit.is_empty() && has(group));
    let units: Vec<&str> = units.map(|group| group.unit.as_str()).collect();
    match units.as_slice() {
        [] => format!("{kind} {place}/{name} does not exist"),
        units => {
            let units = units.join(", ");
            format!("{kind} {place}/{name} has units; set `unit` to one of: {units}")
        }
    }
}

/// Whether `group` is the one that `subject` names.
fn is_meant(subject: &SubjectSpec, group: &Group) -> bool {
    let (kind, api_group) = subject.kind_and_group();
    group.kind == kind
        && group.name == subject.name.as_str()
        && api_group.is_none_or(|it| group.api_group == it)
        && group.unit == subject.unit.as_deref().unwrap_or_default()
}

/// Observes the current state of the target.
pub(crate) async fn look(
    reach: &Reach,
    spec: &SanctionedExperimentSpec,
    (inventory, group): (&Inventory, Result<GroupId, String>),
    pinned: &[PinnedPod],
) -> Sight<Subject> {
    let id = match group {
        Ok(id) => id,
        Err(why) => return Sight::Blind(why),
    };
    let group = inventory.group(id);
    match pods(reach, inventory, &group.members).await {
        Ok(pods) => {
            let members = pods.iter().map(|(id, pod)| member(inventory, *id, pod));
            Sight::Seen(Subject {
                failing: failing(inventory, id, pinned),
                ..subject(spec, group, members.collect())
            })
        }
        Err(failure) => Sight::Blind(format!("failed to read the pods of the target: {failure}")),
    }
}

fn subject(spec: &SanctionedExperimentSpec, group: &Group, members: Vec<Member>) -> Subject {
    let database = group.database.as_deref();
    let paused = database.is_some_and(|it| it.paused);
    let paused = paused.then(|| "the database is paused".to_owned());
    Subject {
        size: group.size,
        minimum: minimum(spec, group),
        members,
        has_primary: database.is_some_and(|it| matches!(it.writer, Writer::Known(_))),
        unhealthy: paused.or_else(|| {
            let doubt = database.and_then(|it| it.doubt.clone());
            database.and_then(|it| it.unhealthy.clone()).or(doubt)
        }),
        busy: database.and_then(|it| it.busy.clone()),
        mending: database.is_some_and(|it| it.mending),
        lag: database.and_then(|it| it.lag),
        failing: None,
        generation: None,
    }
}

/// Returns the `metadata.generation` of a database. Returns `None` for MariaDB, whose operator
/// writes the current primary into the spec.
pub(crate) fn generation(group: &Group, beside: &Beside) -> Option<i64> {
    if group.kind == "MariaDB" {
        return None;
    }
    let all = beside.objects((&group.api_group, &group.kind), &group.namespace)?;
    let named = |it: &&Object| group.name == it.reference().name.as_str();
    all.iter().find(named)?.generation()
}

/// Returns the minimum number of healthy members.
pub(crate) fn minimum(spec: &SanctionedExperimentSpec, group: &Group) -> u32 {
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
        Writer::Any { probable } => *probable == Some(pod),
        Writer::Untold { .. } => true,
    }
}

/// Fetches the current state of these pods, omitting those that are gone.
async fn pods(
    reach: &Reach,
    inventory: &Inventory,
    members: &[PodId],
) -> Result<Vec<(PodId, Object)>, Failure> {
    if members.len() > MANY {
        return listed(reach, inventory, members).await;
    }
    let looks = members.iter().map(|id| async {
        let pod = inventory.pod(*id);
        let it = named(("", "v1"), "Pod", (&pod.namespace, &pod.name));
        Ok(reach.get(&it).await?.map(|pod| (*id, pod)))
    });
    let found: Result<Vec<_>, Failure> = join_all(looks).await.into_iter().collect();
    Ok(found?.into_iter().flatten().collect())
}

/// Fetches many pods with one list request per namespace.
async fn listed(
    reach: &Reach,
    inventory: &Inventory,
    members: &[PodId],
) -> Result<Vec<(PodId, Object)>, Failure> {
    let names = members.iter().map(|id| &*inventory.pod(*id).namespace);
    let namespaces: BTreeSet<&str> = names.collect();
    let mut found = Vec::new();
    for namespace in namespaces {
        let of = kind(("", "v1"), "Pod", namespace);
        let pods = reach.list(&of, "", Age::Now).await?;
        found.extend(pods.into_iter().filter_map(|pod| {
            let id = inventory.find_pod(namespace, &pod.reference().name)?;
            members.contains(&id).then_some((id, pod))
        }));
    }
    Ok(found)
}

/// Builds a `Member` from a pod that was just fetched.
fn member(inventory: &Inventory, id: PodId, object: &Object) -> Member {
    let pod = inventory.pod(id);
    let database = inventory.group(pod.group).database.as_deref();
    let primary = database.is_some_and(|it| is_primary(it, id));
    let mut member = of_pod(object, primary);
    // A faulted pod can still be Ready. Only the records of the chaos tool show the fault then.
    member.hidden = member.ready && !pod.healthy && hides(inventory, id);
    member.ready &= !member.hidden;
    member
}

/// Whether a chaos tool has recorded an active fault in this pod.
fn hides(inventory: &Inventory, id: PodId) -> bool {
    let mut active = inventory.active().iter();
    active.any(|it| it.records.as_ref().is_some_and(|held| held.contains(&id)))
}

/// Builds a `Member` from the pod object alone.
fn of_pod(object: &Object, primary: bool) -> Member {
    let statuses = object.at(&["status", "containerStatuses"]);
    let statuses = statuses.and_then(Value::as_array).into_iter().flatten();
    let restarts = statuses.filter_map(|it| it.get("restartCount")?.as_u64());
    let restarts = restarts.fold(0_u64, u64::saturating_add);
    let node = object.at(&["spec", "nodeName"]).and_then(Value::as_str);
    Member {
        namespace: object.reference().namespace.clone(),
        name: object.reference().name.clone(),
        uid: object.uid().unwrap_or_default().to_owned(),
        node: node.unwrap_or_default().to_owned(),
        container: container(object).to_owned(),
        ready: object.has_condition(&["Ready"]) && !object.is_leaving(),
        hidden: false,
        restarts: u32::try_from(restarts).unwrap_or(u32::MAX),
        primary,
    }
}

/// Returns the default container for commands: the one named by the pod's annotation, or else the
/// first.
fn container(pod: &Object) -> &str {
    let all = pod.at(&["spec", "containers"]).and_then(Value::as_array);
    let names = all.into_iter().flatten();
    let names: Vec<&str> = names.filter_map(|it| it.get("name")?.as_str()).collect();
    let said = pod.annotation("kubectl.kubernetes.io/default-container");
    let said = said.filter(|it| names.contains(it));
    said.or(names.first().copied()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::inventory::Origin;

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    #[test]
    fn a_command_runs_in_the_container_that_a_pod_says_or_the_first() {
        let container = |said: &str| {
            let pod = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "pxc-0", "namespace": "db",
                    "annotations": {"kubectl.kubernetes.io/default-container": said}},
                "spec": {"containers": [{"name": "logs"}, {"name": "pxc"}]}});
            of_pod(&object(pod), false).container
        };
        assert_eq!(container("pxc"), "pxc");
        assert_eq!(container("gone"), "logs");
    }

    fn inventory() -> Inventory {
        let labels = json!({"app": "ledger"});
        let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "ledger", "namespace": "db"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
        Inventory::from_objects(&[object(set)], Origin::Manifests)
    }

    fn spec(value: &Value) -> SanctionedExperimentSpec {
        let mut whole = json!({"hypothesis": "it holds", "native": {"podDelete": {}}});
        for (key, value) in value.as_object().unwrap() {
            whole[key] = value.clone();
        }
        serde_json::from_value(whole).unwrap()
    }

    #[test]
    fn it_is_found_by_what_it_is_called_and_else_it_is_said_why_not() {
        let world = inventory();
        let set = |kind: &str, name: &str| json!({"workload": {"kind": kind, "name": name}});
        let found = |value: Value| find(&spec(&value), "db", &world).is_ok();
        assert!(found(set("StatefulSet", "ledger")));
        assert!(found(set("StatefulSet.apps", "ledger")));
        assert!(!found(set("StatefulSet.batch", "ledger")));
        assert!(!found(set("Deployment", "ledger")));
        assert!(!found(set("StatefulSet", "other")));
        assert!(!found(
            json!({"database": {"kind": "StatefulSet", "name": "ledger"}})
        ));
        let unknown = Inventory::unlisted("not listed yet");
        let value = spec(&set("StatefulSet", "ledger"));
        assert_eq!(
            find(&value, "db", &unknown),
            Err("not listed yet".to_owned())
        );
    }

    #[test]
    fn of_a_database_with_units_one_is_to_be_named() {
        let cluster = json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
            "metadata": {"name": "m", "namespace": "db"},
            "spec": {"crVersion": "1.20.0", "replsets": [{"name": "rs0", "size": 3}]}});
        let world = Inventory::from_objects(&[object(cluster)], Origin::Recorded);
        let aimed = |unit: Value| {
            let named = json!({"kind": "PerconaServerMongoDB", "name": "m", "unit": unit});
            find(&spec(&json!({"database": named})), "db", &world)
        };
        assert!(aimed(json!("rs0")).is_ok());
        let why = "PerconaServerMongoDB db/m has units; set `unit` to one of: rs0";
        assert_eq!(aimed(Value::Null), Err(why.to_owned()));
    }

    #[test]
    fn a_pod_that_is_about_to_go_is_not_ready() {
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "ledger-0", "namespace": "db", "uid": "a"},
            "spec": {"nodeName": "n"},
            "status": {"conditions": [{"type": "Ready", "status": "True"}],
                "containerStatuses": [{"restartCount": 2}, {"restartCount": 1}]}});
        let member = of_pod(&object(pod.clone()), false);
        assert!(member.ready);
        assert_eq!((member.restarts, member.node.as_str()), (3, "n"));
        let mut leaving = pod;
        leaving["metadata"]["deletionTimestamp"] = json!("2026-10-01T10:00:00Z");
        assert!(!of_pod(&object(leaving), false).ready);
    }

    #[test]
    fn a_workload_keeps_one_unless_more_is_asked_for() {
        let world = inventory();
        let named = json!({"workload": {"kind": "StatefulSet", "name": "ledger"}});
        let one = spec(&named);
        let id = find(&one, "db", &world).unwrap();
        assert_eq!(minimum(&one, world.group(id)), 1);
        let mut more = named;
        more["safety"] = json!({"minHealthy": "100%"});
        assert_eq!(minimum(&spec(&more), world.group(id)), 2);
    }
}
