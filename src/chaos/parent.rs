//! Finds the parent of a chaos object. Schedules create runs and workflows create steps, with a
//! different name, kind and user than those of the parent.

use super::accounts::CHAOS_MESH_CONTROLLER;
use super::writes::STOP_LABEL;
use super::{CHAOS_MESH, LITMUS, ReferencedObjects, argo, workflow_of};
use crate::base::object::{Object, ObjectRef};

/// API group and kind of the schedules that repeatedly create and own objects of their own group.
const SCHEDULES: &[(&str, &str)] =
    &[(argo::GROUP, "CronWorkflow"), ("batch", "CronJob"), (CHAOS_MESH, "Schedule")];

/// Returns the workflow that an object claims to be a step of, or the schedule that it claims to be
/// a run of. Any user can write that metadata, so it is reliable only from the controller that
/// creates such objects.
#[must_use]
pub(crate) fn parent_of(object: &Object, referenced: &ReferencedObjects) -> Option<ObjectRef> {
    let own = object.reference();
    if object.is(LITMUS, "ChaosEngine") {
        let uid = object.label(STOP_LABEL)?;
        let mut schedules = referenced.within((LITMUS, "ChaosSchedule"), &own.namespace);
        let parent = schedules.find(|it| it.uid() == Some(uid))?;
        return Some(parent.reference().clone());
    }
    let named = |kind: &str, name: &str| ObjectRef {
        kind: kind.to_owned(),
        name: name.to_owned(),
        ..own.clone()
    };
    if let Some(workflow) = workflow_of(object) {
        return Some(named("Workflow", workflow));
    }
    let (kind, name) = object.controller()?;
    let creates_children = SCHEDULES.contains(&(own.group.as_str(), kind));
    creates_children.then(|| named(kind, name))
}

/// Returns the ServiceAccount that creates the runs or steps of an object in the documented
/// installation of its tool. Returns `None` if that is unknown or the object has no runs or steps.
#[must_use]
pub(crate) fn child_creator_account(object: &ObjectRef) -> Option<&'static str> {
    let creates_children = ["Schedule", "Workflow"].contains(&object.kind.as_str());
    (creates_children && object.group == CHAOS_MESH).then_some(CHAOS_MESH_CONTROLLER)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn object(api_version: &str, kind: &str, metadata: &Value) -> Object {
        let mut value = json!({"apiVersion": api_version, "kind": kind, "metadata": metadata});
        value["metadata"]["name"] = json!("made");
        value["metadata"]["namespace"] = json!("db");
        Object::new(value).unwrap()
    }

    #[test]
    fn runs_and_steps_name_their_parent() {
        let owned = |kind: &str| json!({"ownerReferences": [{"kind": kind, "name": "nightly", "controller": true}]});
        let chaos = ("chaos-mesh.org/v1alpha1", "PodChaos");
        let step = json!({"labels": {"chaos-mesh.org/workflow": "drill"}});
        let rows = [
            (chaos, owned("Schedule"), Some("Schedule db/nightly")),
            (chaos, step, Some("Workflow db/drill")),
            (chaos, owned("CronJob"), None),
            (chaos, json!({}), None),
            (("batch/v1", "Job"), owned("CronJob"), Some("CronJob db/nightly")),
            (("v1", "Pod"), owned("ReplicaSet"), None),
        ];
        for ((api_version, kind), metadata, expected) in rows {
            let parent = parent_of(&object(api_version, kind, &metadata), ReferencedObjects::NONE);
            let parent = parent.map(|it| it.to_string());
            assert_eq!(parent.as_deref(), expected, "{api_version} {kind} {metadata}");
        }
    }

    #[test]
    fn engine_is_linked_to_its_schedule_by_uid() {
        let schedule = object("litmuschaos.io/v1alpha1", "ChaosSchedule", &json!({"uid": "u1"}));
        let referenced = ReferencedObjects::of(&[schedule]);
        let parent = |uid: &str| {
            let metadata = json!({"labels": {"chaosUID": uid}});
            let engine = object("litmuschaos.io/v1alpha1", "ChaosEngine", &metadata);
            parent_of(&engine, &referenced).map(|it| it.kind)
        };
        assert_eq!(parent("u1").as_deref(), Some("ChaosSchedule"));
        assert_eq!(parent("u2"), None);
    }

    #[test]
    fn child_creator_is_known_only_for_chaos_mesh() {
        let mesh = "chaos-mesh.org/v1alpha1";
        for ((api_version, kind), expected) in [
            ((mesh, "Schedule"), Some(CHAOS_MESH_CONTROLLER)),
            ((mesh, "Workflow"), Some(CHAOS_MESH_CONTROLLER)),
            ((mesh, "PodChaos"), None),
            (("argoproj.io/v1alpha1", "Workflow"), None),
        ] {
            let parent = object(api_version, kind, &json!({}));
            assert_eq!(child_creator_account(parent.reference()), expected, "{api_version} {kind}");
        }
    }
}
