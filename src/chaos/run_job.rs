//! The Job of a sanctioned run. Whatever it does, it is a fault of the members that the run has chosen.

use std::time::Duration;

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
    Some(match read {
        Some(read) => {
            Experiment { faults: [read.faults, declared.faults].concat(), declared: true, ..read }
        }
        None => declared,
    })
}
