//! Observes the database or workload that a run targets. Membership comes from the watch cache, and
//! the state of each pod is read from the API server.

use std::collections::BTreeSet;

use futures::future::join_all;
use jiff::Timestamp;
use serde_json::Value;

use super::backup_cache::BackupCache;
use super::dynamic::{ApiError, Consistency, DynamicClient, kind_ref, named_ref};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::experiment::status::PinnedPod;
use crate::base::object::Object;
use crate::model::assessment::{Assessment, Health};
use crate::model::inventory::{Group, GroupId, Inventory, PodId, Writer};
use crate::operators::DatabaseOperator;
use crate::run::observed::{Member, Observation, RunSubject};
use crate::run::target::{is_primary, min_healthy};
use crate::run::unrelated_failures::unrelated_failure;

/// Above this number of members, pods are listed instead of fetched one by one.
pub(crate) const MAX_POD_GETS: usize = 16;

/// Observes the current state of the target.
pub(crate) async fn observe(
    client: &DynamicClient,
    spec: &SanctionedExperimentSpec,
    inventory: &Inventory,
    group: Result<GroupId, String>,
    pinned: &[PinnedPod],
    now: Timestamp,
) -> Observation<RunSubject> {
    let id = match group {
        Ok(id) => id,
        Err(message) => return Observation::Blind(message),
    };
    let group = inventory.group(id);
    match fetch_pods(client, inventory, &group.members).await {
        Ok(pods) => {
            let members = pods.iter().map(|(id, pod)| member(inventory, *id, pod));
            Observation::Seen(RunSubject {
                probable_primary: probable_primary(group)
                    .map(|it| inventory.pod(it).name.to_string()),
                failing: unrelated_failure(inventory, id, pinned),
                ..subject(spec, group, Assessment::of(inventory, group, now), members.collect())
            })
        }
        Err(error) => Observation::Blind(format!("failed to read the pods of the target: {error}")),
    }
}

/// Makes a Job that is the target count as recovered when it is Complete, and not before.
pub(crate) async fn add_job_result(
    client: &DynamicClient,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    subject: &mut Observation<RunSubject>,
) {
    let Some(target) =
        spec.workload.as_ref().filter(|workload| workload.kind_and_group().0 == "Job")
    else {
        return;
    };
    let reference = named_ref(
        "batch",
        "v1",
        "Job",
        target.namespace.as_deref().unwrap_or(namespace),
        &target.name,
    );
    *subject = match client.get(&reference).await {
        // It has no running pod, so the Job itself stands for its member.
        Ok(Some(job)) if job.has_condition(&["Complete"]) => Observation::Seen(RunSubject {
            size: 1,
            members: vec![Member { ready: true, ..member_from_pod(&job, false) }],
            ..RunSubject::default()
        }),
        Ok(_) => Observation::Seen(RunSubject {
            unhealthy: Some("the Job has not completed".to_owned()),
            ..subject.value().cloned().unwrap_or_default()
        }),
        Err(error) => Observation::Blind(format!("failed to read the Job: {error}")),
    };
}

fn subject(
    spec: &SanctionedExperimentSpec,
    group: &Group,
    assessment: Option<Assessment<'_>>,
    members: Vec<Member>,
) -> RunSubject {
    let database = group.database.as_deref();
    RunSubject {
        size: group.size,
        minimum: min_healthy(spec, group),
        members,
        has_primary: database.is_some_and(|it| matches!(it.writer, Writer::Known(_))),
        unhealthy: assessment
            .and_then(|database| database.health().problem_despite_readiness())
            .map(str::to_owned),
        busy: assessment.and_then(Assessment::operation).map(str::to_owned),
        mending: assessment.is_some_and(Assessment::is_repairing),
        lag: database.and_then(|it| it.lag),
        replication: None,
        probable_primary: None,
        failing: None,
        generation: None,
    }
}

fn probable_primary(group: &Group) -> Option<PodId> {
    match group.database.as_ref()?.writer {
        Writer::Unknown { probable } => probable,
        Writer::Known(_) | Writer::Any { .. } => None,
    }
}

/// Returns the `metadata.generation` of a database. Returns `None` if its operator
/// writes to the spec by itself.
pub(crate) fn generation(group: &Group, backups: &BackupCache) -> Option<i64> {
    if DatabaseOperator::of_database(group).is_some_and(|own| own.settings.operator_writes_spec) {
        return None;
    }
    let all = backups.objects_of_kind(&group.api_group, &group.kind, &group.namespace)?;
    let named = |it: &&Object| group.name == it.reference().name.as_str();
    all.iter().find(named)?.generation()
}

/// Fetches the current state of these pods, omitting those that are gone.
async fn fetch_pods(
    client: &DynamicClient,
    inventory: &Inventory,
    members: &[PodId],
) -> Result<Vec<(PodId, Object)>, ApiError> {
    if members.len() > MAX_POD_GETS {
        return list_pods(client, inventory, members).await;
    }
    let requests = members.iter().map(|id| async {
        let pod = inventory.pod(*id);
        let it = named_ref("", "v1", "Pod", &pod.namespace, &pod.name);
        Ok(client.get(&it).await?.map(|pod| (*id, pod)))
    });
    let found: Result<Vec<_>, ApiError> = join_all(requests).await.into_iter().collect();
    Ok(found?.into_iter().flatten().collect())
}

/// Fetches many pods with one list request per namespace.
async fn list_pods(
    client: &DynamicClient,
    inventory: &Inventory,
    members: &[PodId],
) -> Result<Vec<(PodId, Object)>, ApiError> {
    let names = members.iter().map(|id| &*inventory.pod(*id).namespace);
    let namespaces: BTreeSet<&str> = names.collect();
    let mut found = Vec::new();
    for namespace in namespaces {
        let pod_kind = kind_ref("", "v1", "Pod", namespace);
        let pods = client.list(&pod_kind, "", Consistency::Latest).await?;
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
    let mut member = member_from_pod(object, primary);
    // A faulted pod can still be Ready. Only the records of the chaos tool show the fault then.
    member.hidden = member.ready && !pod.healthy && has_recorded_fault(inventory, id);
    let health = Health::of(inventory, inventory.group(pod.group));
    member.ready &=
        !member.hidden && !health.is_some_and(|health| health.is_down_despite_readiness(id));
    member
}

/// Whether a chaos tool has recorded an active fault in this pod.
fn has_recorded_fault(inventory: &Inventory, id: PodId) -> bool {
    let mut active = inventory.active().iter();
    active.any(|it| it.records.as_ref().is_some_and(|records| records.contains(&id)))
}

/// Builds a `Member` from the pod object alone.
fn member_from_pod(object: &Object, primary: bool) -> Member {
    let statuses = object.at(&["status", "containerStatuses"]);
    let statuses = statuses.and_then(Value::as_array).into_iter().flatten();
    let restarts = statuses.filter_map(|it| it.get("restartCount")?.as_u64());
    let restarts = restarts.fold(0_u64, u64::saturating_add);
    let node = object.at(&["spec", "nodeName"]).and_then(Value::as_str);
    let ip = object.at(&["status", "podIP"]).and_then(Value::as_str);
    Member {
        namespace: object.reference().namespace.clone(),
        name: object.reference().name.clone(),
        uid: object.uid().unwrap_or_default().to_owned(),
        node: node.unwrap_or_default().to_owned(),
        ip: ip.unwrap_or_default().to_owned(),
        container: default_container(object).to_owned(),
        ready: object.has_condition(&["Ready"]) && !object.is_terminating(),
        hidden: false,
        restarts: u32::try_from(restarts).unwrap_or(u32::MAX),
        primary,
    }
}

/// Returns the default container for commands: the one named by the pod's annotation, or else the
/// first.
fn default_container(pod: &Object) -> &str {
    let all = pod.at(&["spec", "containers"]).and_then(Value::as_array);
    let names = all.into_iter().flatten();
    let names: Vec<&str> = names.filter_map(|it| it.get("name")?.as_str()).collect();
    let annotated = pod.annotation("kubectl.kubernetes.io/default-container");
    let annotated = annotated.filter(|it| names.contains(it));
    annotated.or(names.first().copied()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::model::inventory::Origin;
    use crate::run::target::find;

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    #[test]
    fn default_container_is_the_annotated_one_or_the_first() {
        let container = |annotated: &str| {
            let pod = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "pxc-0", "namespace": "db",
                    "annotations": {"kubectl.kubernetes.io/default-container": annotated}},
                "spec": {"containers": [{"name": "logs"}, {"name": "pxc"}]}});
            member_from_pod(&object(pod), false).container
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
        let mut merged = json!({"hypothesis": "it holds", "native": {"podDelete": {}}});
        for (key, value) in value.as_object().unwrap() {
            merged[key] = value.clone();
        }
        serde_json::from_value(merged).unwrap()
    }

    #[test]
    fn terminating_pod_is_not_ready() {
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "ledger-0", "namespace": "db", "uid": "a"},
            "spec": {"nodeName": "n"},
            "status": {"conditions": [{"type": "Ready", "status": "True"}],
                "containerStatuses": [{"restartCount": 2}, {"restartCount": 1}]}});
        let member = member_from_pod(&object(pod.clone()), false);
        assert!(member.ready);
        assert_eq!((member.restarts, member.node.as_str()), (3, "n"));
        let mut terminating = pod;
        terminating["metadata"]["deletionTimestamp"] = json!("2026-10-01T10:00:00Z");
        assert!(!member_from_pod(&object(terminating), false).ready);
    }

    #[test]
    fn min_healthy_of_a_workload_defaults_to_one() {
        let world = inventory();
        let named = json!({"workload": {"kind": "StatefulSet", "name": "ledger"}});
        let one = spec(&named);
        let id = find(&one, "db", &world).unwrap();
        assert_eq!(min_healthy(&one, world.group(id)), 1);
        let mut more = named;
        more["safety"] = json!({"minHealthy": "100%"});
        assert_eq!(min_healthy(&spec(&more), world.group(id)), 2);
    }
}
