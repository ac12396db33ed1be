//! Workloads, which group the pods that belong to no database.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::lenient::{count, is_true, list, string_map, text, timestamp};
use super::pod::PodFacts;
use crate::base::object::Object;
use crate::model::inventory::cache::intern::{Interner, Labels, SharedStr};
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::{Group, Need, Owner, Pod, PodId, to_u32};

/// Intermediate owners, which are replaced by their own owner.
pub(super) const INTERMEDIATE_KINDS: [&str; 2] = ["ReplicaSet", "ReplicationController"];

/// Labels that identify the owner of a ReplicaSet that is not in the inventory. The ReplicaSet's
/// name is the owner's name followed by the label's value.
const TEMPLATE_HASH_LABELS: [(&str, &str, &str); 2] = [
    ("pod-template-hash", "apps", "Deployment"),
    ("rollouts-pod-template-hash", "argoproj.io", "Rollout"),
];

/// Workload data that verdicts need.
#[derive(Debug, Clone, PartialEq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent fields of the object")]
pub(crate) struct Workload {
    pub(crate) namespace: SharedStr,
    pub(crate) name: SharedStr,
    pub(in crate::model::inventory) api_version: SharedStr,
    pub(crate) uid: Option<SharedStr>,
    pub(crate) labels: Labels,
    pub(crate) annotations: Labels,
    /// Controller from its `ownerReferences`.
    pub(crate) controller: Option<Arc<Owner>>,
    /// Pod template.
    pub(crate) template: Option<Arc<PodFacts>>,
    /// Desired number of pods, if specified.
    pub(crate) desired: Option<u32>,
    /// `spec.replicas`.
    pub(crate) replicas: Option<u32>,
    /// Ordinal of its first pod, if its pods have ordinals.
    pub(in crate::model::inventory) first_ordinal: u32,
    /// `spec.suspend`.
    pub(crate) suspended: bool,
    /// Whether it is a Job that has succeeded or failed.
    pub(in crate::model::inventory) has_finished: bool,
    pub(in crate::model::inventory) has_failed: bool,
    /// Names of its `volumeClaimTemplates`.
    pub(in crate::model::inventory) claims: Arc<[SharedStr]>,
    /// What it needs besides its claims, if it has any.
    pub(in crate::model::inventory) needs: Box<[Need]>,
    /// Whether its claims are deleted with it.
    pub(in crate::model::inventory) deletes_claims: bool,
    /// Whether the claims of the pods that a scale-down removes are deleted.
    pub(in crate::model::inventory) deletes_scaled_claims: bool,
    pub(crate) created: Option<Timestamp>,
    pub(crate) generation: Option<i64>,
    /// Whether it is being deleted.
    pub(in crate::model::inventory) terminating: bool,
    /// Whether a change of its template leaves some pods as they are until they are deleted.
    pub(in crate::model::inventory) is_rolled_by_hand: bool,
    /// Whether its `spec.strategy`, if it has one, starts a new pod before the old one has stopped.
    pub(in crate::model::inventory) overlaps_pods: Option<bool>,
    /// Number of updated pods and of all pods, during a rollout.
    pub(crate) rollout: Option<(u32, u32)>,
    /// The revision of its present template, during what looks like a rollout.
    pub(in crate::model::inventory) update_revision: Option<SharedStr>,
    /// Only a StatefulSet has these.
    pub(in crate::model::inventory) counts: Option<PodCounts>,
}

/// How many pods a StatefulSet reports, and how many of them have its newest template.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PodCounts {
    all: u32,
    updated: u32,
}

impl PodCounts {
    pub(crate) fn of(workload: &Object) -> Option<Self> {
        if !workload.is("apps", "StatefulSet") {
            return None;
        }

        Some(Self {
            all: count(workload.value(), "/status/replicas")?,
            updated: count(workload.value(), "/status/updatedReplicas").unwrap_or(0),
        })
    }
}

impl Workload {
    pub(in crate::model::inventory) fn from_object(
        object: &Object,
        interner: &mut Interner,
    ) -> Self {
        let value = object.value();
        let template = object.at(&["spec", "template"]);
        let claims = list(value, "/spec/volumeClaimTemplates").iter();
        let claims = claims.map(|it| interner.string(text(it, "/metadata/name")));
        let retention = &value["spec"]["persistentVolumeClaimRetentionPolicy"];
        Self {
            claims: claims.collect(),
            needs: Need::of_workload(object).into_iter().collect(),
            deletes_claims: retention["whenDeleted"] == "Delete",
            deletes_scaled_claims: retention["whenScaled"] == "Delete",
            namespace: interner.string(namespace(object)),
            name: interner.string(&object.reference().name),
            api_version: interner.string(&object.reference().api_version()),
            uid: object.uid().filter(|it| !it.is_empty()).map(Into::into),
            labels: interner.labels(&string_map(value, "/metadata/labels")),
            annotations: interner.labels(&firebreak_annotations(value)),
            controller: controller(object).map(|it| interner.owner(it)),
            template: template.map(|it| Arc::new(PodFacts::from_spec(it, interner))),
            desired: desired_pods(value, &object.reference().kind),
            replicas: count(value, "/spec/replicas"),
            first_ordinal: count(value, "/spec/ordinals/start").unwrap_or(0),
            is_rolled_by_hand: value["spec"]["updateStrategy"]["type"] == "OnDelete"
                || value["spec"]["updateStrategy"]["rollingUpdate"]["partition"].as_u64() > Some(0),
            overlaps_pods: value["spec"].get("strategy").map(|strategy| {
                let surge = &strategy["rollingUpdate"]["maxSurge"];
                strategy["type"] != "Recreate" && surge != 0 && surge != "0%"
            }),
            has_finished: object.has_condition(&["Complete", "Failed"])
                || value["status"]["completionTime"].is_string(),
            has_failed: object.has_condition(&["Failed"]),
            suspended: is_true(value, "/spec/suspend"),
            generation: object.generation(),
            created: timestamp(value, "/metadata/creationTimestamp"),
            terminating: object.is_terminating(),
            rollout: rollout(value),
            update_revision: rollout(value).map(|_| text(value, "/status/updateRevision").into()),
            counts: PodCounts::of(object),
        }
    }

    /// Returns the annotation with this key, or else the label.
    pub(in crate::model::inventory) fn annotation_or_label(&self, key: &str) -> Option<&str> {
        self.annotations.get(key).or_else(|| self.labels.get(key))
    }

    /// Whether it is only an intermediate owner whose own owner can be inferred from its pods.
    pub(in crate::model::inventory) fn is_inferable_from_pods(&self, name: &str) -> bool {
        let (Some(owner), Some(template)) = (&self.controller, &self.template) else {
            return false;
        };
        infer_owner(&template.labels, name).as_ref() == Some(&**owner)
    }
}

/// Returns firebreak's own annotations. No other workload annotations are used.
fn firebreak_annotations(workload: &Value) -> BTreeMap<&str, &str> {
    let mut annotations = string_map(workload, "/metadata/annotations");
    annotations.retain(|key, _| key.starts_with(ANNOTATION_PREFIX));
    annotations
}

/// Prefix of the annotations that users set for firebreak.
pub(in crate::model::inventory) const ANNOTATION_PREFIX: &str = "firebreak.dev/";

fn rollout(workload: &Value) -> Option<(u32, u32)> {
    let pods = count(workload, "/status/replicas").unwrap_or(0);
    let updated = count(workload, "/status/updatedReplicas").unwrap_or(0);
    let revision = |which: &str| text(workload, &format!("/status/{which}Revision"));
    (updated < pods && revision("update") != revision("current")).then_some((updated, pods))
}

/// Returns the controller in an object's `ownerReferences`.
pub(crate) fn controller(object: &Object) -> Option<Owner> {
    let owners = list(object.value(), "/metadata/ownerReferences").iter();
    let mut controllers = owners.filter(|owner| is_true(owner, "/controller"));
    let owner = controllers.next()?;
    let api_version = text(owner, "/apiVersion");
    Some(Owner {
        api_group: api_version.split_once('/').map_or("", |it| it.0).into(),
        kind: text(owner, "/kind").into(),
        name: text(owner, "/name").into(),
    })
}

/// Returns the workload of a recorded pod: its controller, or the controller of its ReplicaSet or
/// ReplicationController. A static pod has none: its Node owner only indicates where it runs.
pub(crate) fn owner(world: &World<'_>, pod: &PodFacts) -> Option<Arc<Owner>> {
    let owner = pod.controller.as_ref().filter(|it| it.kind != "Node")?;
    if !INTERMEDIATE_KINDS.contains(&owner.kind.as_str()) {
        return Some(Arc::clone(owner));
    }
    let parent = match world.workload(&pod.namespace, owner) {
        Some(found) => &found.controller,
        None => &pod.controller_owner,
    };
    parent.as_ref().or(Some(owner)).map(Arc::clone)
}

/// Infers the owner of an intermediate owner that is not in the inventory from its pods' labels.
pub(super) fn infer_owner(labels: &Labels, intermediate: &str) -> Option<Owner> {
    let parent = |(label, api_group, kind): &(&str, &str, &str)| {
        let name = intermediate.strip_suffix(labels.get(label)?)?;
        Some(Owner {
            api_group: (*api_group).into(),
            kind: (*kind).into(),
            name: name.strip_suffix('-')?.into(),
        })
    };
    TEMPLATE_HASH_LABELS.iter().find_map(parent)
}

/// Returns the desired number of pods of a workload object, if specified.
fn desired_pods(workload: &Value, kind: &str) -> Option<u32> {
    match kind {
        "DaemonSet" => count(workload, "/status/desiredNumberScheduled"),
        "Job" => Some(count(workload, "/spec/parallelism").unwrap_or(1)),
        "Deployment" | "StatefulSet" | "ReplicaSet" | "ReplicationController" => {
            Some(count(workload, "/spec/replicas").unwrap_or(1))
        }
        _ => count(workload, "/spec/replicas"),
    }
}

/// Returns the desired size of a workload, or else its current number of pods.
pub(crate) fn size(world: &World<'_>, ns: &str, owner: &Owner, present: usize) -> u32 {
    let desired = world.workload(ns, owner).and_then(|it| it.desired);
    desired.unwrap_or_else(|| to_u32(present))
}

/// Groups the pods that belong to no database by workload. Each group comes with all its pods,
/// including finished ones.
pub(in crate::model::inventory) fn groups(
    world: &World<'_>,
    pods: &[Pod],
    claimed: &[bool],
) -> Vec<(Group, Vec<PodId>)> {
    let mut workloads = BTreeMap::<(&SharedStr, Owner), Vec<PodId>>::new();
    for ((id, pod), _) in world.ids().zip(pods).zip(claimed).filter(|(_, claimed)| !**claimed) {
        let owner = pod.workload();
        workloads.entry((&pod.namespace, owner)).or_default().push(PodId(id));
    }
    let workloads = workloads.into_iter();
    let mut groups: Vec<_> =
        workloads.map(|((ns, owner), all)| (group(world, pods, ns, owner, &all), all)).collect();
    // The finished pods of a database's workload are no second workload that has lost all its pods.
    for (group, all) in &mut groups {
        let finished = all.first().and_then(|id| pods.get(id.position()));
        if let (Some(finished), true) = (finished, group.members.is_empty() && group.size > 0) {
            let start = pods.partition_point(|pod| pod.namespace < finished.namespace);
            let mut neighbours = pods
                .iter()
                .zip(claimed)
                .skip(start)
                .take_while(|(pod, _)| pod.namespace == finished.namespace);
            if neighbours.any(|(pod, claimed)| *claimed && pod.owner == finished.owner) {
                group.size = 0;
            }
        }
    }
    groups
}

fn group(world: &World<'_>, pods: &[Pod], ns: &SharedStr, owner: Owner, all: &[PodId]) -> Group {
    let is_unfinished = |id: &&PodId| pods.get(id.position()).is_some_and(|pod| !pod.is_finished());
    let members: Vec<PodId> = all.iter().filter(is_unfinished).copied().collect();
    let done = members.is_empty() && owner.kind == "Job";
    let size = size(world, ns, &owner, members.len());
    Group {
        kind: owner.kind,
        api_group: owner.api_group,
        namespace: ns.clone(),
        name: owner.name,
        size: if done { 0 } else { size },
        members,
        ..Group::default()
    }
}
