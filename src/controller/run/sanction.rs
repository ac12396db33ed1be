//! Checks that the frozen spec of a run matches its SanctionedExperiment. A user who may create
//! runs can put anything in `spec.frozen`, without being allowed to sanction experiments.

use serde_json::Value;

use super::Scheduler;
use crate::k8s::dynamic::ApiError;
use crate::k8s::stored_runs::{LoadedRun, firebreak_ref};
use crate::object::Object;
use crate::policy;
use crate::run::sanctioned::KIND;
use crate::run::spec::sanctioned::SanctionedExperimentSpec;
use crate::run::spec::status::RunPhase;

impl Scheduler {
    /// Returns the reason why a pending run must not start. Once a run has started, changes to its
    /// experiment do not affect it.
    pub(super) async fn unsanctioned_reason(
        &self,
        loaded: &LoadedRun,
    ) -> Result<Option<String>, ApiError> {
        let run = &loaded.run;
        let is_starting = run.status.phase == RunPhase::Pending && !run.deleting && !run.spec.abort;
        if !is_starting {
            return Ok(None);
        }
        let name = run.spec.experiment.as_str();
        let found = self
            .client
            .get(&firebreak_ref(KIND, &run.namespace, name))
            .await?;
        let same = found.is_some_and(|found| matches_frozen(&found, &loaded.spec));
        let message = || format!("spec.frozen does not match {KIND} {name:?}; create a new run");
        Ok((!same).then(message))
    }
}

/// Fields that control when ticks start runs and do not affect an existing run. For example,
/// suspending an experiment does not end its runs.
const SCHEDULING_FIELDS: [&str; 6] = [
    "concurrency",
    "history",
    "minimumInterval",
    "schedules",
    "stopAfterFailures",
    "suspend",
];

/// Whether the spec of an experiment matches a frozen spec.
fn matches_frozen(experiment: &Object, frozen: &SanctionedExperimentSpec) -> bool {
    let current = policy::read::<SanctionedExperimentSpec>(experiment).ok();
    let current = current.as_ref().and_then(comparable_spec);
    current.is_some() && current == comparable_spec(frozen)
}

/// Returns the part of a spec that affects runs, normalized for comparison.
fn comparable_spec(spec: &SanctionedExperimentSpec) -> Option<Value> {
    let mut spec = serde_json::to_value(spec).ok()?;
    let fields = spec.as_object_mut()?;
    fields.retain(|name, _| !SCHEDULING_FIELDS.contains(&name.as_str()));
    Some(strip_nulls(spec))
}

/// Removes null fields recursively, as a merge patch does.
fn strip_nulls(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let set = fields.into_iter().filter(|(_, it)| !it.is_null());
            set.map(|(name, it)| (name, strip_nulls(it))).collect()
        }
        Value::Array(items) => items.into_iter().map(strip_nulls).collect(),
        plain @ (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_)) => plain,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn frozen_spec_must_match_except_nulls_and_scheduling() {
        let spec = |value: &Value| {
            json!({"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "ledger"},
                "template": {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                    "spec": {"action": "pod-kill", "mode": "one", "value": value}}})
        };
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "drill", "namespace": "db"}, "spec": spec(&Value::Null)});
        let experiment = Object::new(experiment).unwrap();
        let is_match = |mut frozen: Value| {
            let map = frozen["template"]["spec"].as_object_mut().unwrap();
            map.retain(|_, it| !it.is_null());
            matches_frozen(&experiment, &serde_json::from_value(frozen).unwrap())
        };
        assert!(is_match(spec(&Value::Null)));
        assert!(!is_match(spec(&json!("2"))));
        let mut before = spec(&Value::Null);
        before["suspend"] = json!(true);
        before["schedules"] = json!([{"schedule": "@daily"}]);
        assert!(is_match(before));
        let mut elsewhere = spec(&Value::Null);
        elsewhere["workload"]["namespace"] = json!("other");
        assert!(!is_match(elsewhere));
    }
}
