//! The Job of a sanctioned run. Whatever it does, it is a fault of the members that the run has chosen.

use std::time::Duration;

use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    Overlap, PodQuery, Selection, Target, Tool,
};
use crate::object::Object;

/// Annotation with the pod that a run has chosen, as `NAMESPACE/NAME`.
pub(crate) const TARGET_ANNOTATION: &str = "firebreak.dev/target";

/// Describes a Job as a fault of one of these pods, which lasts until the Job's deadline at most.
pub(crate) fn experiment(job: &Object, pods: PodQuery) -> Experiment {
    let deadline =
        job.value()["spec"]["activeDeadlineSeconds"].as_u64().filter(|seconds| *seconds > 0);
    let fault = Fault {
        action: Action::ArbitraryCode,
        effect: Effect::Degraded,
        aim: FaultTarget::Pods(Target {
            selection: Selection { queries: vec![pods], list: Listing::WithRepeats },
            mode: Mode::One,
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
    let Some((namespace, name)) = target.and_then(|target| target.split_once('/')) else {
        return read;
    };
    let pod = PodQuery {
        namespaces: Namespaces::Named(vec![namespace.to_owned()]),
        names: Some(vec![name.to_owned()]),
        ..PodQuery::default()
    };
    let declared = experiment(object, pod);
    Some(match read {
        Some(read) => {
            Experiment { faults: [read.faults, declared.faults].concat(), declared: true, ..read }
        }
        None => declared,
    })
}
