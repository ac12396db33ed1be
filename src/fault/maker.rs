//! Finds the parent of a chaos object. Schedules create runs and workflows create steps, with a
//! different name, kind and user than those of the parent.

use super::accounts::CHAOS_MESH_CONTROLLER;
use super::writes::STOP_LABEL;
use super::{CHAOS_MESH, LITMUS, Surroundings, argo, workflow_of};
use crate::object::{Object, ObjectRef};

/// API group and kind of the schedules that repeatedly create and own objects of their own group.
const SCHEDULES: &[(&str, &str)] = &[
    (argo::GROUP, "CronWorkflow"),
    ("batch", "CronJob"),
    (CHAOS_MESH, "Schedule"),
];

/// Returns the workflow that an object claims to be a step of, or the schedule that it claims to be
/// a run of. Any user can write that metadata, so it is reliable only from the controller that
/// creates such objects.
#[must_use]
pub fn maker_of(object: &Object, around: &Surroundings) -> Option<ObjectRef> {
    let own = object.reference();
    if object.is(LITMUS, "ChaosEngine") {
        let uid = object.label(STOP_LABEL)?;
        let mut schedules = around.within((LITMUS, "ChaosSchedule"), &own.namespace);
        let maker = schedules.find(|it| it.uid() == Some(uid))?;
        return Some(maker.reference().clone());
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
    let makes = SCHEDULES.contains(&(own.group.as_str(), kind));
    makes.then(|| named(kind, name))
}

/// Returns the ServiceAccount that creates the runs or steps of an object in the documented
/// installation of its tool. Returns `None` if that is unknown or the object has no runs or steps.
#[must_use]
pub fn account_of_runs(object: &ObjectRef) -> Option<&'static str> {
    let makes = ["Schedule", "Workflow"].contains(&object.kind.as_str());
    (makes && object.group == CHAOS_MESH).then_some(CHAOS_MESH_CONTROLLER)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn object((api_version, kind): (&str, &str), metadata: &Value) -> Object {
        let mut value = json!({"apiVersion": api_version, "kind": kind, "metadata": metadata});
        value["metadata"]["name"] = json!("made");
        value["metadata"]["namespace"] = json!("db");
        Object::new(value).unwrap()
    }

    #[test]
    fn runs_and_steps_say_what_they_are_made_of() {
        let owned = |kind: &str| json!({"ownerReferences": [{"kind": kind, "name": "nightly", "controller": true}]});
        let chaos = ("chaos-mesh.org/v1alpha1", "PodChaos");
        let step = json!({"labels": {"chaos-mesh.org/workflow": "drill"}});
        let rows = [
            (chaos, owned("Schedule"), Some("Schedule db/nightly")),
            (chaos, step, Some("Workflow db/drill")),
            (chaos, owned("CronJob"), None),
            (chaos, json!({}), None),
            (
                ("batch/v1", "Job"),
                owned("CronJob"),
                Some("CronJob db/nightly"),
            ),
            (("v1", "Pod"), owned("ReplicaSet"), None),
        ];
        for (kind, metadata, expected) in rows {
            let maker = maker_of(&object(kind, &metadata), Surroundings::NONE);
            let maker = maker.map(|it| it.to_string());
            assert_eq!(maker.as_deref(), expected, "{kind:?} {metadata}");
        }
    }

    #[test]
    fn an_engine_bears_the_uid_of_its_schedule() {
        let schedule = ("litmuschaos.io/v1alpha1", "ChaosSchedule");
        let around = Surroundings::of(&[object(schedule, &json!({"uid": "u1"}))]);
        let maker = |uid: &str| {
            let metadata = json!({"labels": {"chaosUID": uid}});
            let engine = object(("litmuschaos.io/v1alpha1", "ChaosEngine"), &metadata);
            maker_of(&engine, &around).map(|it| it.kind)
        };
        assert_eq!(maker("u1").as_deref(), Some("ChaosSchedule"));
        assert_eq!(maker("u2"), None);
    }

    #[test]
    fn the_account_that_makes_runs_and_steps_is_known_of_chaos_mesh_alone() {
        let mesh = "chaos-mesh.org/v1alpha1";
        for (kind, expected) in [
            ((mesh, "Schedule"), Some(CHAOS_MESH_CONTROLLER)),
            ((mesh, "Workflow"), Some(CHAOS_MESH_CONTROLLER)),
            ((mesh, "PodChaos"), None),
            (("argoproj.io/v1alpha1", "Workflow"), None),
        ] {
            let maker = object(kind, &json!({}));
            assert_eq!(account_of_runs(maker.reference()), expected, "{kind:?}");
        }
    }
}
