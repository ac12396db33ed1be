//! The fields with which an operator's user makes a database resilient.

use serde_json::Value;

/// Instructions in an operator's own fields, and the paths at which to read them.
#[derive(Debug)]
pub(crate) struct Settings {
    /// Field with the number of members.
    pub(crate) size: &'static str,
    /// Instruction to keep members apart. `{key}` is a topology key.
    pub(crate) spread: &'static str,
    /// Instruction to allow one eviction at a time.
    pub(crate) budget: &'static str,
    /// Instruction to take backups.
    pub(crate) backups: &'static str,
    /// Setting that decides which standbys a commit waits for.
    pub(crate) synchronous: &'static str,
    /// Instruction to promote `{pod}` of the database `{namespace}/{name}`.
    pub(crate) switchover: &'static str,
    /// Path, for [`values_at`], of the members' part of the resource.
    pub(crate) members: &'static str,
    /// Whether that part keeps members on different nodes. `None` if it does not decide that.
    pub(crate) separates: fn(&Value) -> Option<bool>,
    /// Paths of the backup stores, in the resource or in its backup objects.
    pub(crate) stores: &'static [&'static str],
}

impl Settings {
    /// The settings of a database without a built-in operator.
    pub(crate) const WORKLOAD: Self = Self {
        size: "spec.replicas",
        spread: "add a required term with `topologyKey: {key}` to `spec.template.spec.affinity.podAntiAffinity`, through the chart or operator if there is one",
        budget: "select all members with one PodDisruptionBudget that has `maxUnavailable: 1`",
        backups: "take backups with a CronJob that has the annotation `firebreak.dev/backs-up: NAMESPACE/NAME`",
        synchronous: "the database's replication settings",
        switchover: "promote {pod} with the database's own tools",
        members: "spec",
        separates: |members| Some(has_hard_rule(members, &members["affinity"]["podAntiAffinity"])),
        stores: &[],
    };
}

/// Whether an anti-affinity, or a spread constraint of the members, binds the scheduler.
pub(super) fn has_hard_rule(members: &Value, anti_affinity: &Value) -> bool {
    !anti_affinity["requiredDuringSchedulingIgnoredDuringExecution"][0].is_null()
        || values_at(members, "topologySpreadConstraints.*")
            .iter()
            .any(|rule| rule["whenUnsatisfiable"] == "DoNotSchedule" && rule["maxSkew"] == 1)
}

/// Returns the values at a dotted path, in which `*` stands for every entry of a list or map.
pub(crate) fn values_at<'v>(root: &'v Value, path: &str) -> Vec<&'v Value> {
    let mut found = vec![root];
    for key in path.split('.') {
        for parent in std::mem::take(&mut found) {
            match (key, parent) {
                ("*", Value::Array(items)) => found.extend(items),
                ("*", Value::Object(fields)) => found.extend(fields.values()),
                _ => found.extend(parent.get(key).filter(|value| !value.is_null())),
            }
        }
    }
    found
}
