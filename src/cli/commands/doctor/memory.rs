//! Compares the memory of firebreak's pods with what a cluster of this size needs.

use serde_json::Value;

use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::cel::functions::approximate_quantity;
use crate::model::inventory::ClusterCache;

/// The peak of a replica, in KiB, as `docs/reference/performance.md` derives it.
const BASE: usize = 64 * 1024;
const PER_POD: usize = 4;
/// For a database resource, a backup or any other object that is cached in full.
const PER_FULL_OBJECT: usize = 12;

/// The suggested amounts are multiples of this many MiB.
const STEP: usize = 128;

pub(super) fn check(observed: &Observation) -> Option<Finding> {
    let resources = &observed.deployment.as_ref()?.value()["spec"]["template"]["spec"]["containers"]
        [0]["resources"];
    compare(resources, Size::of(&observed.cluster))
}

#[derive(Clone, Copy)]
struct Size {
    pods: usize,
    full_objects: usize,
}

impl Size {
    fn of(cluster: &ClusterCache) -> Self {
        Self { pods: cluster.count("", "Pod"), full_objects: cluster.full_objects().count() }
    }

    fn mebibytes(self) -> usize {
        (BASE + self.pods * PER_POD + self.full_objects * PER_FULL_OBJECT).div_ceil(1024)
    }
}

/// Without a limit, the request decides whether a node that is short of memory evicts the pod.
fn compare(resources: &Value, size: Size) -> Option<Finding> {
    let (bound, bytes) =
        [("limit", "limits"), ("request", "requests")].into_iter().find_map(|(bound, field)| {
            Some((
                bound,
                approximate_quantity(resources[field]["memory"].as_str()?)
                    .filter(|bytes| *bytes > 0.0)?,
            ))
        })?;
    let needed = size.mebibytes();
    if bytes >= approximate_quantity(&format!("{needed}Mi"))? {
        return None;
    }
    let given = (bytes / 1024.0 / 1024.0).floor();
    let request = needed.next_multiple_of(STEP);
    let limit = (needed + needed / 2).next_multiple_of(STEP);
    let message = format!(
        "a replica may need about {needed}Mi for {} pods and {} other objects, and its memory {bound} is {given}Mi",
        size.pods, size.full_objects
    );
    Some(Check::Memory.finding(Status::Warning, message).fix(format!(
        "set the chart values resources.requests.memory={request}Mi and resources.limits.memory={limit}Mi, or the same in the Deployment"
    )))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn default_limit_holds_the_stated_cluster_and_the_fix_holds_a_larger_one() {
        let values = crate::base::yaml::read(
            include_str!("../../../../manifests/chart/values.yaml"),
            usize::MAX,
        )
        .remove(0)
        .unwrap()
        .value;
        let default = &values["resources"];
        assert_eq!(compare(default, Size { pods: 50_000, full_objects: 10_000 }), None);
        let most = (512 * 1024 - BASE) / PER_POD;
        assert_eq!(compare(default, Size { pods: most, full_objects: 0 }), None);
        let larger = Size { pods: most + 1, full_objects: 0 };
        assert!(
            compare(&json!({"limits": {"memory": "66M"}}), larger)
                .unwrap()
                .message
                .ends_with("is 62Mi")
        );
        assert_eq!(compare(&json!({"limits": {"memory": "0"}}), larger), None);
        let fix = compare(default, larger).unwrap().fix.unwrap();
        assert!(fix.plain().contains("resources.limits.memory=896Mi"), "{fix:?}");
        assert_eq!(compare(&json!({"limits": {"memory": "896Mi"}}), larger), None);
    }
}
