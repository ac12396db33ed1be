//! The Job of a sanctioned run. Whatever it does, it is a fault of the members that the run has chosen.

use std::time::Duration;

use serde_json::{Value, json};

use super::raw::changed_services;
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    NodeQuery, NodeTarget, Overlap, PodQuery, Selection, Target, Tool,
};
use crate::base::object::Object;

/// Label with the UID of the run that an object belongs to.
pub(crate) const RUN_UID_LABEL: &str = "firebreak.dev/run-uid";

/// Annotation with the pods that a run has chosen, as `NAMESPACE/NAME`, with further names after commas.
pub(crate) const TARGET_ANNOTATION: &str = "firebreak.dev/target";

/// Annotation of a Job that takes all members of a database down, with the replica cluster that it promotes.
pub(crate) const REPLICA_CLUSTER_ANNOTATION: &str = "firebreak.dev/replica-cluster";

/// Annotation with which a Job declares that it takes down the `Pod` that a run has chosen, or the `Node` in its `nodeName`.
pub(crate) const TAKES_DOWN_ANNOTATION: &str = "firebreak.dev/takes-down";

/// Annotation of a Job with the shell script that undoes its change and checks that, or [`NOTHING_TO_UNDO`].
pub(crate) const UNDO_ANNOTATION: &str = "firebreak.dev/undo";
pub(crate) const NOTHING_TO_UNDO: &str = "none";

/// Returns the template of the pod that runs a Job's undo script. It is like the Job's own.
pub(crate) fn undo_pod(job: &Value) -> Option<Value> {
    let script = job["metadata"]["annotations"][UNDO_ANNOTATION].as_str();
    let script = script.filter(|script| *script != NOTHING_TO_UNDO)?;
    let mut pod = job.pointer("/spec/template")?.clone();
    let mut container = pod.pointer("/spec/containers/0")?.as_object()?.clone();
    container.retain(|field, _| !field.ends_with("Probe") && field != "lifecycle");
    container.insert("command".to_owned(), json!(["/bin/sh", "-ec"]));
    container.insert("args".to_owned(), json!([script]));
    pod["spec"]["containers"] = json!([container]);
    // It would run the fault's first steps again.
    pod["spec"].as_object_mut()?.remove("initContainers");
    Some(pod)
}

/// Returns a copy of a Job in which its undo script is one more container, so that policies judge both together.
pub(super) fn with_undo_container(job: &Object) -> Option<Object> {
    let pod = undo_pod(job.value()).filter(|_| job.is("batch", "Job"))?;
    let mut container = pod["spec"]["containers"][0].clone();
    container["name"] = json!("undo");
    let mut value = job.value().clone();
    value.pointer_mut("/spec/template/spec/containers")?.as_array_mut()?.push(container);
    let namespace = &job.reference().namespace;
    Some(Object::new(value).ok()?.in_namespace(namespace))
}

/// Describes a Job as a fault of one of these pods, which lasts until the Job's deadline at most.
pub(crate) fn experiment(job: &Object, pods: PodQuery) -> Experiment {
    let deadline =
        job.value()["spec"]["activeDeadlineSeconds"].as_u64().filter(|seconds| *seconds > 0);
    let is_outage = job.annotation(REPLICA_CLUSTER_ANNOTATION).is_some();
    let fault = Fault {
        action: Action::ArbitraryCode,
        effect: if is_outage || job.annotation(TAKES_DOWN_ANNOTATION).is_some() {
            Effect::Down
        } else {
            Effect::Degraded
        },
        aim: FaultTarget::Pods(Target {
            selection: Selection { queries: vec![pods], list: Listing::WithRepeats },
            mode: if is_outage { Mode::All } else { Mode::One },
            mode_field: String::new(),
            value_field: String::new(),
            selector_field: String::new(),
        }),
        lifetime: deadline
            .map_or(Lifetime::Forever, |seconds| Lifetime::For(Duration::from_secs(seconds))),
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: "spec".to_owned(),
        duration_field: "spec.activeDeadlineSeconds".to_owned(),
        later: true,
    };
    Experiment {
        object: job.reference().clone(),
        tool: Tool::Kubernetes,
        faults: vec![fault],
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: job.value()["spec"]["suspend"] == true,
        declared: true,
    }
}

/// Adds the declared target of a run's Job to what was read from its containers.
pub(super) fn with_target(read: Option<Experiment>, object: &Object) -> Option<Experiment> {
    let target = object.annotation(TARGET_ANNOTATION).filter(|_| object.is("batch", "Job"));
    let Some((namespace, names)) = target.and_then(|target| target.split_once('/')) else {
        return read;
    };
    let pod = PodQuery {
        namespaces: Namespaces::Named(vec![namespace.to_owned()]),
        names: Some(names.split(',').map(str::to_owned).collect()),
        ..PodQuery::default()
    };
    let mut declared = experiment(object, pod);
    if object.annotation(TAKES_DOWN_ANNOTATION) == Some("Node")
        && let Some(fault) = declared.faults.first_mut()
    {
        let name = object.value()["spec"]["template"]["spec"]["nodeName"].as_str();
        let nodes =
            name.map(|name| NodeQuery { names: vec![name.to_owned()], ..NodeQuery::default() });
        fault.aim = FaultTarget::Nodes(NodeTarget {
            nodes,
            hosting: None,
            mode: Mode::All,
            field: String::new(),
        });
    }
    if let Some(own) = declared.faults.first().cloned() {
        declared.faults.extend(faults_of_services(object, &own));
    }
    Some(match read {
        Some(read) => {
            Experiment { faults: [read.faults, declared.faults].concat(), declared: true, ..read }
        }
        None => declared,
    })
}

/// Returns a partition for each Service that a Job changes. Like the Job's `own` fault, it lasts until the deadline.
fn faults_of_services(job: &Object, own: &Fault) -> Vec<Fault> {
    let mut services = changed_services(job);
    if job.annotation(REPLICA_CLUSTER_ANNOTATION).is_some() {
        // A region drill declares the outage of its database, and then has to redirect the clients to the replica cluster.
        let namespace = &job.reference().namespace;
        services.retain(|service| {
            service.name.is_none() || service.namespace.as_ref() != Some(namespace)
        });
    }
    let faults = services.iter().map(|service| Fault {
        action: Action::NetworkPartition,
        effect: Effect::Isolated,
        aim: FaultTarget::Pods(Target::all_of(service.pods(), "spec.template")),
        later: false,
        ..own.clone()
    });
    faults.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::{ReferencedObjects, read};

    #[test]
    fn undo_script_is_judged_with_the_job() {
        let actions = |undo: &str| {
            let container = json!({"name": "wait", "image": "docker.io/alpine/kubectl:1.34.1", "command": ["sleep", "9"]});
            let annotations = json!({TARGET_ANNOTATION: "db/pg-2", UNDO_ANNOTATION: undo});
            let job = json!({"apiVersion": "batch/v1", "kind": "Job",
                "metadata": {"name": "fault", "namespace": "db", "annotations": annotations},
                "spec": {"activeDeadlineSeconds": 60, "template": {"spec": {"containers": [container]}}}});
            let found = read(&Object::new(job).unwrap(), ReferencedObjects::NONE).unwrap().unwrap();
            found.faults.into_iter().map(|fault| fault.action).collect::<Vec<_>>()
        };
        assert_eq!(actions(NOTHING_TO_UNDO), [Action::ArbitraryCode]);
        assert_eq!(actions("kubectl get pod pg-1"), [Action::ArbitraryCode]);
        assert_eq!(actions("kubectl delete pod pg-1").len(), 2);
        assert_eq!(
            actions("kubectl set selector service pg-rw app=pg"),
            [Action::ArbitraryCode, Action::NetworkPartition]
        );
    }
}
