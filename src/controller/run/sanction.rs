//! Whether what a run is to do is what its experiment says. Who may make runs may write anything down as frozen, and be no
//! one who may say what is sanctioned.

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
    /// Why a run that has not begun may not, a phrase. Once it has, what becomes of its experiment is nothing to it.
    pub(super) async fn unsanctioned(&self, open: &Open) -> Result<Option<String>, Failure> {
        let run = &open.run;
        let begins = run.status.phase == PhaseWord::Pending && !run.deleting && !run.spec.abort;
        if !begins {
            return Ok(None);
        }
        let name = run.spec.experiment.as_str();
        let found = self.reach.get(&own(KIND, (&run.namespace, name))).await?;
        let same = found.is_some_and(|found| says(&found, &open.spec));
        let why = || format!("{KIND} {name:?} does not say what is frozen in it; make another run");
        Ok((!same).then(why))
    }
}

/// What says when ticks start runs, and nothing of one that is there: who suspends an experiment ends none.
const TICKS: [&str; 6] = [
    "concurrency",
    "history",
    "minimumInterval",
    "schedules",
    "stopAfterFailures",
    "suspend",
];

/// Whether an experiment says that its runs do this.
fn says(experiment: &Object, frozen: &SanctionedExperimentSpec) -> bool {
    let said = policy::read::<SanctionedExperimentSpec>(experiment).ok();
    let said = said.as_ref().and_then(told);
    said.is_some() && said == told(frozen)
}

/// What is told of runs.
fn told(spec: &SanctionedExperimentSpec) -> Option<Value> {
    let mut spec = serde_json::to_value(spec).ok()?;
    let fields = spec.as_object_mut()?;
    fields.retain(|name, _| !TICKS.contains(&name.as_str()));
    Some(bare(spec))
}

/// The same without what is null, which is left out where something is written by a merge patch.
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
