//! Objects for native faults: the NetworkPolicy of a partition, the Job of a stress, and the undo
//! entries for changes to existing objects.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::api::experiment::native::{NativeSpec, PartitionDirection, PartitionSpec, StressSpec};
use crate::api::experiment::status::{UndoAction, UndoStatus};
use crate::base::object::Object;
use crate::chaos::PROGRAM_LABELS;
use crate::model::inventory::{Inventory, Owner};
use crate::operators::DatabaseOperator;
use crate::run::observed::{Member, TargetingError, TargetingErrorReason};
use crate::run::pin::{
    FENCE_ANNOTATION, MANAGED_BY, RUN_LABEL, RUN_NAMESPACE_ANNOTATION, RUN_UID_LABEL, RunRef,
};

/// Seconds that a stress Job may live beyond its duration, since its pods may have to pull their
/// image. firebreak normally ends the Job; this deadline ends it otherwise.
const DEADLINE_MARGIN_SECONDS: u64 = 180;
/// Label that has a distinct value on each node.
const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
/// Pod Security Admission label of a namespace, and its strictest level.
const POD_SECURITY_RESTRICTED: (&str, &str) = ("pod-security.kubernetes.io/enforce", "restricted");
/// UID and GID of the user `nobody`.
const NOBODY: u32 = 65534;

fn refused(reason: TargetingErrorReason, message: impl Into<String>) -> TargetingError {
    TargetingError { reason, message: message.into() }
}

/// Builds the object that a native fault creates, if any.
pub(super) fn object(
    native: &NativeSpec,
    members: &[&Member],
    run: RunRef<'_>,
    inventory: &Inventory,
) -> Result<Option<Object>, TargetingError> {
    let value = match (&native.partition, &native.stress) {
        (Some(partition), _) => network_policy(partition, members, run, inventory)?,
        (None, Some(stress)) => {
            let job = stress_job(stress, members, run)?;
            // In other namespaces the image runs as built, because some do not work without root.
            if is_restricted(inventory, run.namespace) {
                with_restricted_security(job)
            } else {
                job
            }
        }
        (None, None) => return Ok(None),
    };
    let object = Object::new(value)
        .map_err(|error| refused(TargetingErrorReason::NotPinned, error.to_string()))?;
    Ok(Some(object))
}

fn metadata(run: RunRef<'_>, namespace: &str) -> Value {
    json!({
        "name": run.name, "namespace": namespace,
        "labels": {RUN_LABEL: run.name, RUN_UID_LABEL: run.uid, MANAGED_BY.0: MANAGED_BY.1},
        "annotations": {FENCE_ANNOTATION: run.fence, RUN_NAMESPACE_ANNOTATION: run.namespace},
    })
}

/// Builds a NetworkPolicy that selects exactly these pods and allows them no traffic. It is
/// labelled as chaos, so that it is created only if the validating webhook responds, and so that
/// other verdicts count it.
fn network_policy(
    partition: &PartitionSpec,
    members: &[&Member],
    run: RunRef<'_>,
    inventory: &Inventory,
) -> Result<Value, TargetingError> {
    let namespaces: BTreeSet<&str> = members.iter().map(|it| it.namespace.as_str()).collect();
    let mut namespaces = namespaces.into_iter();
    let (Some(namespace), None) = (namespaces.next(), namespaces.next()) else {
        return Err(refused(
            TargetingErrorReason::NotPinned,
            "the targets are not all in one namespace",
        ));
    };
    let (key, values) = unique_selector(members, inventory)?;
    let types = match partition.direction {
        PartitionDirection::Ingress => json!(["Ingress"]),
        PartitionDirection::Egress => json!(["Egress"]),
        PartitionDirection::Both => json!(["Ingress", "Egress"]),
    };
    let mut metadata = metadata(run, namespace);
    for label in PROGRAM_LABELS.iter().take(1) {
        metadata["labels"][*label] = json!(run.name);
    }
    Ok(json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata,
        "spec": {
            "podSelector": {"matchExpressions": [{"key": key, "operator": "In", "values": values}]},
            "policyTypes": types,
        },
    }))
}

/// Finds a label, and its values on these pods, that no other pod in their namespace has.
fn unique_selector<'m>(
    members: &[&'m Member],
    inventory: &'m Inventory,
) -> Result<(&'static str, BTreeSet<String>), TargetingError> {
    let label = |member: &Member, key: &str| {
        let id = inventory.find_pod(&member.namespace, &member.name)?;
        let value = inventory.pod(id).labels.get(key)?;
        Some(value.to_owned())
    };
    let matches_others = |key: &str, values: &BTreeSet<String>| {
        let mut pods = inventory.pods().map(|(_, pod)| pod);
        pods.any(|pod| {
            let is_target = members
                .iter()
                .any(|it| pod.namespace == it.namespace.as_str() && pod.name == it.name.as_str());
            let same_namespace = members.iter().any(|it| pod.namespace == it.namespace.as_str());
            let has_value = pod.labels.get(key).is_some_and(|it| values.contains(it));
            same_namespace && !is_target && has_value
        })
    };
    let mut keys = std::iter::once("statefulset.kubernetes.io/pod-name")
        .chain(DatabaseOperator::by_group().filter_map(|operator| operator.member_label))
        .chain(["apps.kubernetes.io/pod-index"]);
    let found = keys.find_map(|key| {
        let values: Option<BTreeSet<String>> =
            members.iter().map(|member| label(member, key)).collect();
        let values = values.filter(|values| !values.is_empty() && !matches_others(key, values))?;
        Some((key, values))
    });
    let message = "no label distinguishes the targets from all other pods, so a NetworkPolicy cannot select them";
    found.ok_or_else(|| refused(TargetingErrorReason::NotPinned, message))
}

/// Builds a Job with one pod on the node of each target.
fn stress_job(
    stress: &StressSpec,
    members: &[&Member],
    run: RunRef<'_>,
) -> Result<Value, TargetingError> {
    let nodes: BTreeSet<&str> = members.iter().map(|it| it.node.as_str()).collect();
    if nodes.contains("") || nodes.is_empty() {
        return Err(refused(
            TargetingErrorReason::NotPinned,
            "a target is not scheduled to a node",
        ));
    }
    let pods = nodes.len();
    let labels = json!({RUN_LABEL: run.name, RUN_UID_LABEL: run.uid, MANAGED_BY.0: MANAGED_BY.1});
    let anti_affinity = json!([{"labelSelector": {"matchLabels": {RUN_UID_LABEL: run.uid}},
        "topologyKey": HOSTNAME_LABEL}]);
    // One term per node, because a `metadata.name` requirement accepts only one value.
    let node_term = |node: &&str| json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]});
    let node_terms: Vec<Value> = nodes.iter().map(node_term).collect();
    let seconds = stress.duration.0.as_secs();
    Ok(json!({
        "apiVersion": "batch/v1", "kind": "Job", "metadata": metadata(run, run.namespace),
        "spec": {
            "parallelism": pods, "completions": pods, "backoffLimit": 0,
            "activeDeadlineSeconds": seconds.saturating_add(DEADLINE_MARGIN_SECONDS),
            "template": {"metadata": {"labels": labels}, "spec": {
                "restartPolicy": "Never",
                "automountServiceAccountToken": false,
                // Tolerate every taint, so that the stress pod can run wherever its target does.
                "tolerations": [{"operator": "Exists"}],
                "affinity": {
                    "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
                        "nodeSelectorTerms": node_terms}},
                    "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": anti_affinity},
                },
                "containers": [{
                    "name": "stress", "image": stress.image, "command": stress.command,
                    "resources": {"limits": stress.limits, "requests": {"cpu": "10m", "memory": "16Mi"}},
                    "securityContext": {"allowPrivilegeEscalation": false,
                        "capabilities": {"drop": ["ALL"]}},
                }],
            }},
        },
    }))
}

/// Whether a namespace enforces the `restricted` Pod Security Standard.
fn is_restricted(inventory: &Inventory, namespace: &str) -> bool {
    let (label, strictest) = POD_SECURITY_RESTRICTED;
    let found = inventory.namespace(namespace);
    let level = found.and_then(|it| it.labels.get(label));
    level.is_some_and(|it| it == strictest)
}

/// Makes the pods of a Job run as `nobody`, as the `restricted` standard requires a non-root user.
fn with_restricted_security(mut job: Value) -> Value {
    if let Some(pod) = job.pointer_mut("/spec/template/spec") {
        pod["securityContext"] = json!({
            "runAsNonRoot": true, "runAsUser": NOBODY, "runAsGroup": NOBODY,
            "seccompProfile": {"type": "RuntimeDefault"},
        });
    }
    // The user `nobody` cannot write to `/`, the working directory of most images, and stress-ng
    // exits if it cannot write there.
    if let Some(container) = job.pointer_mut("/spec/template/spec/containers/0") {
        container["workingDir"] = json!("/tmp");
    }
    job
}

/// Returns the undo entries for the nodes that a native fault cordons.
pub(super) fn drain_undo(
    native: &NativeSpec,
    members: &[&Member],
) -> Result<Vec<UndoStatus>, TargetingError> {
    if native.drain.is_none() {
        return Ok(Vec::new());
    }
    let nodes: BTreeSet<&str> = members.iter().map(|it| it.node.as_str()).collect();
    if nodes.contains("") {
        return Err(refused(
            TargetingErrorReason::NotPinned,
            "a target is not scheduled to a node",
        ));
    }
    let uncordon = |node: &str| core_undo(UndoAction::Uncordon, "Node", "", node);
    Ok(nodes.into_iter().map(uncordon).collect())
}

fn core_undo(what: UndoAction, kind: &str, namespace: &str, name: &str) -> UndoStatus {
    UndoStatus {
        what,
        api_version: "v1".to_owned(),
        kind: kind.to_owned(),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        replicas: None,
        done: false,
    }
}

/// Returns the undo entries for scaling a workload of `replicas` pods down by `members`.
pub(super) fn scale_undo(
    members: &[&Member],
    namespace: &str,
    workload: &Owner,
    replicas: u32,
) -> Vec<UndoStatus> {
    // A StatefulSet removes its highest ordinals. The targets in a Deployment need a deletion cost
    // to be removed first.
    let ranked = members.iter().filter(|_| workload.kind == "Deployment");
    let rank = |it: &&Member| core_undo(UndoAction::Rank, "Pod", &it.namespace, &it.name);
    let mut undo: Vec<UndoStatus> = ranked.map(rank).collect();
    undo.push(UndoStatus {
        what: UndoAction::Scale,
        api_version: "apps/v1".to_owned(),
        kind: workload.kind.to_string(),
        namespace: namespace.to_owned(),
        name: workload.name.to_string(),
        replicas: Some(replicas),
        done: false,
    });
    undo
}

/// Builds the PodChaos that represents a native fault in the ledger, in a form that every verdict
/// understands. Its targets count as down.
pub(super) fn stand_in(run: RunRef<'_>, members: &[(&str, &str)], seconds: u64) -> Option<Object> {
    let mut names = serde_json::Map::new();
    for (namespace, name) in members {
        let list = names.entry((*namespace).to_owned()).or_insert(json!([]));
        if let Some(list) = list.as_array_mut() {
            list.push(json!(name));
        }
    }
    let mut spec = json!({"action": "pod-kill", "mode": "all", "selector": {"pods": names}});
    if seconds > 0 {
        spec["action"] = json!("pod-failure");
        spec["duration"] = json!(format!("{seconds}s"));
    }
    let metadata = metadata(run, run.namespace);
    let value = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": metadata, "spec": spec});
    Object::new(value).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::{self, ReferencedObjects};
    use crate::model::inventory::Origin;

    const RUN_REF: RunRef<'_> =
        RunRef { namespace: "drills", name: "drill-1", uid: "run", fence: "f" };

    fn member(index: u32) -> Member {
        Member {
            namespace: "db".to_owned(),
            name: format!("ledger-{index}"),
            uid: format!("uid-{index}"),
            node: format!("node-{index}"),
            ready: true,
            ..Member::default()
        }
    }

    fn world(label: &str) -> Inventory {
        let pod = |index: u32| {
            let name = format!("ledger-{index}");
            let value = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": name, "namespace": "db", "labels": {label: name}},
                "spec": {"containers": []}});
            Object::new(value).unwrap()
        };
        Inventory::from_objects(&[pod(0), pod(1), pod(2)], Origin::Recorded)
    }

    fn native(value: Value) -> NativeSpec {
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn partition_selects_only_its_targets_and_is_labelled_as_chaos() {
        let world = world("statefulset.kubernetes.io/pod-name");
        let partition = native(json!({"partition": {"duration": "60s"}}));
        let member = member(1);
        let built = object(&partition, &[&member], RUN_REF, &world).unwrap().unwrap();
        assert_eq!(built.reference().namespace, "db");
        let chosen = built.value().pointer("/spec/podSelector/matchExpressions/0/values");
        assert_eq!(chosen, Some(&json!(["ledger-1"])));
        let read = chaos::read(&built, ReferencedObjects::NONE).unwrap().unwrap();
        assert!(read.declared);
        assert_eq!(built.annotation(RUN_NAMESPACE_ANNOTATION), Some("drills"));
    }

    #[test]
    fn partition_is_rejected_without_a_unique_label() {
        let partition = native(json!({"partition": {"duration": "60s"}}));
        let member = member(1);
        let refused = object(&partition, &[&member], RUN_REF, &world("app")).unwrap_err();
        assert_eq!(refused.reason, TargetingErrorReason::NotPinned);
    }

    #[test]
    fn stress_runs_on_target_nodes_with_its_limits() {
        let stress = native(json!({"stress": {"duration": "60s", "image": "stress:1",
            "command": ["stress"], "limits": {"cpu": "1", "memory": "1Gi"}}}));
        let one = member(0);
        let two = member(1);
        let world = world("app");
        let built = object(&stress, &[&one, &two], RUN_REF, &world).unwrap().unwrap();
        assert_eq!(built.value().pointer("/spec/parallelism"), Some(&json!(2)));
        let limits = "/spec/template/spec/containers/0/resources/limits/cpu";
        assert_eq!(built.value().pointer(limits), Some(&json!("1")));
    }

    /// Otherwise Pod Security Admission rejects the pods and no load is ever applied.
    #[test]
    fn stress_runs_as_non_root_in_restricted_namespace() {
        let stress = native(json!({"stress": {"duration": "60s", "image": "stress:1",
            "command": ["stress"], "limits": {"cpu": "1", "memory": "1Gi"}}}));
        let pod = |level: &str| {
            let labels = json!({"pod-security.kubernetes.io/enforce": level});
            let namespace = json!({"apiVersion": "v1", "kind": "Namespace",
                "metadata": {"name": RUN_REF.namespace, "labels": labels}});
            let world = [Object::new(namespace).unwrap()];
            let world = Inventory::from_objects(&world, Origin::Recorded);
            let built = object(&stress, &[&member(0)], RUN_REF, &world).unwrap();
            built.unwrap().value()["spec"]["template"]["spec"].clone()
        };
        let restricted = pod("restricted");
        let secure = &restricted["securityContext"];
        assert_eq!(secure["runAsNonRoot"], true);
        assert_eq!(secure["seccompProfile"]["type"], "RuntimeDefault");
        let container = &restricted["containers"][0]["securityContext"];
        assert_eq!(container["allowPrivilegeEscalation"], false);
        assert_eq!(container["capabilities"]["drop"], json!(["ALL"]));
        assert_eq!(pod("baseline")["securityContext"], Value::Null);
    }

    #[test]
    fn stand_in_parses_as_a_chaos_object() {
        for seconds in [0, 60] {
            let built = stand_in(RUN_REF, &[("db", "ledger-1")], seconds).unwrap();
            let read = chaos::read(&built, ReferencedObjects::NONE).unwrap();
            assert!(read.is_some(), "{seconds}");
        }
    }
}
