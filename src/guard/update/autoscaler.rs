//! Judges a HorizontalPodAutoscaler by the scales that it may send. Those come from Kubernetes itself, which is trusted.

use serde_json::json;

use super::change::{Affected, Change};
use super::harm::Harm;
use crate::base::object::{Object, ObjectRef, group_version};
use crate::base::request::{Operation, Request};

pub(super) const KIND: (&str, &str) = ("autoscaling", "HorizontalPodAutoscaler");

/// Returns the harms of a scale to each bound of an autoscaler that is new or has changed.
pub(super) fn harms(change: &Change<'_>) -> Vec<Harm> {
    let bounds = |autoscaler: &Object| {
        let spec = &autoscaler.value()["spec"];
        ["minReplicas", "maxReplicas"]
            .map(|field| (spec["scaleTargetRef"].clone(), spec[field].as_u64().unwrap_or(1)))
    };
    let Some(new) = change.new else { return Vec::new() };
    let earlier = change.old.map(bounds);

    let mut harms: Vec<Harm> = Vec::new();
    for bound in bounds(new) {
        if earlier.iter().flatten().any(|old| *old == bound) {
            continue;
        }

        let replicas = bound.1;
        for mut harm in of_scale(change, new, replicas).unwrap_or_default() {
            harm.effect = format!("lets the autoscaler scale to {replicas}, which {}", harm.effect);
            harm.safe_way =
                harm.safe_way.next("or keep the autoscaler's bounds at the present size");
            if !harms.contains(&harm) {
                harms.push(harm);
            }
        }
    }
    harms
}

fn of_scale(change: &Change<'_>, autoscaler: &Object, replicas: u64) -> Option<Vec<Harm>> {
    let target = &autoscaler.value()["spec"]["scaleTargetRef"];
    let (group, version) = group_version(target["apiVersion"].as_str().unwrap_or("apps/v1"));
    let subject = ObjectRef {
        group: group.to_owned(),
        version: version.to_owned(),
        kind: target["kind"].as_str()?.to_owned(),
        namespace: change.subject.namespace.clone(),
        name: target["name"].as_str()?.to_owned(),
    };

    let scale = |replicas: u64| {
        let metadata = json!({"namespace": subject.namespace, "name": subject.name});
        let value = json!({"apiVersion": "autoscaling/v1", "kind": "Scale", "metadata": metadata, "spec": {"replicas": replicas}});
        Object::new(value).ok()
    };
    let request = |present: u64| Request {
        operation: Operation::Update,
        target: subject.clone(),
        subresource: "scale".to_owned(),
        old_object: scale(present),
        object: scale(replicas),
        ..change.request.clone()
    };

    if subject.kind == "StatefulSet"
        && let Some(ordinals) = change.inventory.ordinals_of(&subject.namespace, &subject.name)
    {
        let present = u64::from(ordinals.end - ordinals.start);
        return Some(super::harms(&request(present), change.inventory));
    }

    // The size of any other target is known only from its members.
    let probe = request(u64::MAX);
    let of_target = Change::of(&probe, change.inventory)?;
    let Affected { database, .. } = *of_target.databases().first()?;
    let present = match of_target.members_of(database.group).len() {
        0 => u64::from(database.group.size),
        pods => u64::try_from(pods).ok()?,
    };
    Some(super::harms(&request(present), change.inventory))
}
