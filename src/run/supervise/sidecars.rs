//! Pods in which Chaos Mesh's `pod-failure` outlasts its experiment.
//!
//! That fault replaces every image of a pod, and Chaos Mesh reports its end once the spec is
//! restored. But the kubelet does not apply a changed spec to a native sidecar until its startup
//! probe has a result. A probe whose command is missing from the pause image never has one.

use std::collections::BTreeSet;

use serde_json::Value;

use super::existing::{ChaosObject, ExistingChaos};
use crate::api::stop::{StopState, StoppedObject};
use crate::base::object::Object;
use crate::chaos;
use crate::model::inventory::basename;

/// Returns the entry for a pod whose sidecar is stuck with another image than its spec has. The image of a
/// `pod-failure` can have any name.
pub(crate) fn entry_without_record(pod: &Object) -> Option<StoppedObject> {
    entry(pod, false)
}

fn entry(pod: &Object, is_injected: bool) -> Option<StoppedObject> {
    let sidecar = stuck_sidecar(pod.value(), is_injected)?;
    let message =
        format!("a pod-failure has left its pause image running in the sidecar {sidecar}");
    Some(StoppedObject::new(pod.reference(), StopState::Stopping, message, None))
}

/// Whether an entry of a stop is a pod whose fault has not ended. The next pass looks at it again.
pub(crate) fn is_unfinished_pod(entry: &StoppedObject) -> bool {
    entry.kind == "Pod" && entry.state == StopState::Stopping
}

/// Whether an entry of a stop is a pod that has a fault, and is no chaos itself.
pub(crate) fn is_stuck_pod(entry: &StoppedObject, existing: &ExistingChaos<'_>) -> bool {
    is_unfinished_pod(entry) && existing.get(&entry.reference()).is_none()
}

/// The pods that a `pod-failure` has hit, by namespace and name.
#[derive(Debug, Default)]
pub(crate) struct FailedPods {
    all: BTreeSet<(String, String)>,
    /// Those whose spec may still name the pause image.
    injected: BTreeSet<(String, String)>,
}

impl FailedPods {
    /// Collects the pods from the records of the selected chaos and its children, active or not. The
    /// `earlier` entries of a stop have the pods of an experiment that it has deleted.
    pub(crate) fn find<'a>(
        existing: &ExistingChaos<'a>,
        is_selected: impl Fn(&ChaosObject<'a>) -> bool,
        earlier: &[StoppedObject],
    ) -> Self {
        let mut found = Self::default();
        let records = existing
            .iter()
            .filter(|chaos| chaos.object.value()["spec"]["action"] == "pod-failure")
            .filter(|chaos| existing.lineage(chaos).any(&is_selected))
            .flat_map(|chaos| chaos::records(chaos.object));
        for record in records {
            let Some((namespace, name)) = chaos::recorded_pod(record) else {
                continue;
            };
            let pod = (namespace.to_owned(), name.to_owned());
            if record["phase"] != "Not Injected" {
                found.injected.insert(pod.clone());
            }
            found.all.insert(pod);
        }
        for entry in earlier.iter().filter(|entry| is_unfinished_pod(entry)) {
            found.all.insert((entry.namespace.clone(), entry.name.clone()));
        }
        found
    }

    pub(crate) fn namespaces(&self) -> BTreeSet<&str> {
        self.all.iter().map(|(namespace, _)| namespace.as_str()).collect()
    }

    /// Returns the entry for a pod, if it was hit and a sidecar of it still runs the pause image. It
    /// may be terminating, because CloudNativePG deletes a pod whose image has changed.
    pub(crate) fn entry_for(&self, pod: &Object) -> Option<StoppedObject> {
        let reference = pod.reference();
        let key = (reference.namespace.clone(), reference.name.clone());
        if !self.all.contains(&key) {
            return None;
        }
        entry(pod, self.injected.contains(&key))
    }

    /// Leaves out the pods whose fault is still injected.
    pub(crate) fn ended(self) -> Self {
        Self { all: &self.all - &self.injected, injected: BTreeSet::new() }
    }
}

/// Returns the name of a sidecar that was restarted with the pause image, and has not passed its
/// startup probe since.
fn stuck_sidecar(pod: &Value, is_injected: bool) -> Option<&str> {
    let statuses = pod["status"]["initContainerStatuses"].as_array()?;
    pod["spec"]["initContainers"]
        .as_array()?
        .iter()
        .filter(|container| container["restartPolicy"] == "Always")
        .find_map(|sidecar| {
            let status = statuses.iter().find(|status| status["name"] == sidecar["name"])?;
            let is_starting_again = status["state"]["running"].is_object()
                && status["started"] != true
                && status["restartCount"].as_u64() > Some(0);
            let has_other_image =
                basename(status["image"].as_str()?) != basename(sidecar["image"].as_str()?);
            let is_stuck = is_starting_again && (is_injected || has_other_image);
            sidecar["name"].as_str().filter(|_| is_stuck)
        })
}
