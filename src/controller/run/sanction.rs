//! Checks that the frozen spec of a run matches its SanctionedExperiment. A user who may create
//! runs can put anything in `spec.frozen`, without being allowed to sanction experiments.

use serde_json::Value;

use super::Scheduler;
use crate::k8s::dynamic::Failure;
use crate::k8s::stored_runs::{Open, own};
use crate::object::Object;
use crate::policy;
use crate::run::sanctioned::KIND;
use crate::run::spec::sanctioned::SanctionedExperimentSpec;
use crate::run::spec::status::PhaseWord;

impl Scheduler {
    /// Returns the reason why a pending run must not start. Once a run has started, changes to its
    /// experiment do not affect it.
    pub(super) async fn unsanctioned(&self, open: &Open) -> Result<Option<String>, Failure> {
        let run = &open.run;
        let begins = run.status.phase == PhaseWord::Pending && !run.deleting && !run.spec.abort;
        if !begins {
            return Ok(None);
        }
        let name = run.spec.experiment.as_str();
        let found = self.reach.get(&own(KIND, (&run.namespace, name))).await?;
        let same = found.is_some_and(|found| says(&found, &open.spec));
        let why = || format!("spec.frozen does not match {KIND} {name:?}; create a new run");
        Ok((!same).then(why))
    }
}

/// Fields that control when ticks start runs and do not affect an existing run. For example,
/// suspending an experiment does not end its runs.
const TICKS: [&str; 6] = [
    "concurrency",
    "history",
    "minimumInterval",
    "schedules",
    "stopAfterFailures",
    "suspend",
];

/// Whether the spec of an experiment matches a frozen spec.
fn says(experiment: &Object, frozen: &SanctionedExperimentSpec) -> bool {
    let said = policy::read::<SanctionedExperimentSpec>(experiment).ok();
    let said = said.as_ref().and_then(told);
    said.is_some() && said == told(frozen)
}

/// Returns the part of a spec that affects runs, normalized for comparison.
fn told(spec: &SanctionedExperimentSpec) -> Option<Value> {
    let mut spec = serde_json::to_value(spec).ok()?;
    let fields = spec.as_object_mut()?;
    fields.retain(|name, _| !TICKS.contains(&name.as_str()));
    Some(bare(spec))
}

/// Removes null fields recursively, as a merge patch does.
fn bare(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let set = fields.into_iter().filter(|(_, it)| !it.is_null());
            set.map(|(name, it)| (name, bare(it))).collect()
        }
        Value::Array(items) => items.into_iter().map(bare).collect(),
        plain @ (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_)) => plain,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_is_frozen_is_what_the_experiment_says_but_for_nothing() {
        let spec = |value: &Value| {
            json!({"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "ledger"},
                "template": {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                    "spec": {"action": "pod-kill", "mode": "one", "value": value}}})
        };
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "drill", "namespace": "db"}, "spec": spec(&Value::Null)});
        let experiment = Object::new(experiment).unwrap();
        let is_said = |mut frozen: Value| {
            let map = frozen["template"]["spec"].as_object_mut().unwrap();
            map.retain(|_, it| !it.is_null());
            says(&experiment, &serde_json::from_value(frozen).unwrap())
        };
        assert!(is_said(spec(&Value::Null)));
        assert!(!is_said(spec(&json!("2"))));
        let mut before = spec(&Value::Null);
        before["suspend"] = json!(true);
        before["schedules"] = json!([{"schedule": "@daily"}]);
        assert!(is_said(before));
        let mut elsewhere = spec(&Value::Null);
        elsewhere["workload"]["namespace"] = json!("other");
        assert!(!is_said(elsewhere));
    }
}
