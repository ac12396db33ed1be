//! Compares the memory of firebreak's pods with what a cluster of this size needs.

use serde_json::Value;

use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::cel::functions::approximate_quantity;

/// The peak of a replica, in KiB, as `docs/reference/performance.md` derives it.
const BASE: usize = 64 * 1024;
const PER_POD: usize = 4;
/// For each KiB of JSON of an object that is cached in full, such as a database resource, a backup or a run.
const PER_JSON_KIB: usize = 20;

/// The suggested amounts are multiples of this many MiB.
const STEP: usize = 128;

pub(super) fn check(observed: &Observation) -> Option<Finding> {
    let resources = &observed.deployment.as_ref()?.value()["spec"]["template"]["spec"]["containers"]
        [0]["resources"];
    compare(resources, Size::of(observed))
}

#[derive(Clone, Copy)]
struct Size {
    pods: usize,
    /// Of the objects that are cached in full.
    json_kib: usize,
}

impl Size {
    fn of(observed: &Observation) -> Self {
        let cluster = &observed.cluster;
        let watched: usize =
            cluster.full_objects().map(|object| object.value().to_string().len()).sum();
        let json_kib = (watched + observed.stored.json_bytes).div_ceil(1024);
        Self { pods: cluster.count("", "Pod"), json_kib }
    }

    fn mebibytes(self) -> usize {
        (BASE + self.pods * PER_POD + self.json_kib * PER_JSON_KIB).div_ceil(1024)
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
        "a replica may need about {needed}Mi for {} pods and {}Mi of database resources, backups and runs, and its memory {bound} is {given}Mi",
        size.pods,
        size.json_kib.div_ceil(1024)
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
        assert_eq!(compare(default, Size { pods: 50_000, json_kib: 12 * 1024 }), None);
        let most = (512 * 1024 - BASE) / PER_POD;
        assert_eq!(compare(default, Size { pods: most, json_kib: 0 }), None);
        let larger = Size { pods: most + 1, json_kib: 0 };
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

    #[test]
    fn runs_count_for_the_memory() {
        let mut observed = Observation::with([]);
        let without_runs = Size::of(&observed).mebibytes();

        observed.stored.json_bytes = 40 << 20;
        assert_eq!(Size::of(&observed).mebibytes(), without_runs + 800);
    }
}
