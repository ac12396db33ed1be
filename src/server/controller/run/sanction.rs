//! Freezes the spec of a SanctionedExperiment in a run, and checks that they match. A user who may create
//! runs can put anything in `spec.frozen`, without being allowed to sanction experiments.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Scheduler;
use super::approval::copy_approval;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::experiment::status::RunPhase;
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{
    GENERATION, LoadedRun, REQUESTED_AT, StoredRun, compile, firebreak_ref,
};
use crate::guard::policy;
use crate::run::sanctioned::{CompiledExperiment, KIND};

impl Scheduler {
    /// Copies the experiment's spec into a run that a user created, so that later edits to the
    /// experiment do not affect it. Returns the requeue time.
    pub(super) async fn freeze(&self, stored: &StoredRun) -> Result<Option<Timestamp>, ApiError> {
        let name = stored.spec.experiment.as_str();
        let found = firebreak_ref(KIND, stored.namespace(), name);
        let found = self.client.get(&found).await?;
        let view = self.views.view((self.now)());
        let sanctioned = match found {
            None => Err(format!("{KIND}.{GROUP} {name:?} not found")),
            Some(found) => compile(&found, view.inventory.referenced_objects())
                .map(|sanctioned| (found, sanctioned)),
        };
        let patch = match sanctioned {
            Ok((experiment, sanctioned)) => freeze_patch(stored, &experiment, &sanctioned)?,
            Err(message) => return self.close_as_invalid(stored, &message).await,
        };
        match self.client.patch(stored.object.reference(), &patch).await {
            Err(other) if !other.is_conflict() => Err(other),
            Ok(()) | Err(_) => Ok(Some((self.now)())),
        }
    }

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
        let found = self.client.get(&firebreak_ref(KIND, &run.namespace, name)).await?;
        let same = found.is_some_and(|found| matches_frozen(&found, &loaded.stored));
        let message = || format!("spec.frozen does not match {KIND} {name:?}; create a new run");
        Ok((!same).then(message))
    }

    /// Whether the experiment of a run in pre-flight has been deleted. The garbage collector ends only
    /// the runs that it owns, and not those that a user has started.
    pub(super) async fn has_lost_its_experiment(
        &self,
        loaded: &LoadedRun,
    ) -> Result<bool, ApiError> {
        let run = &loaded.run;
        if run.status.phase != RunPhase::Preflight || run.deleting || run.spec.abort {
            return Ok(false);
        }
        let experiment = firebreak_ref(KIND, &run.namespace, &run.spec.experiment);
        let cached = self.caches.experiments.last_known().unwrap_or_default();
        let is_cached = cached.iter().any(|found| {
            let reference = found.reference();
            reference.namespace == experiment.namespace
                && reference.name == experiment.name
                && !found.is_terminating()
        });
        if is_cached {
            return Ok(false);
        }
        // The watch may not have delivered a new experiment yet.
        Ok(self.client.get(&experiment).await?.is_none_or(|found| found.is_terminating()))
    }
}

/// Returns the patch that freezes the current spec of the experiment in a run.
fn freeze_patch(
    stored: &StoredRun,
    experiment: &Object,
    sanctioned: &CompiledExperiment,
) -> Result<Value, ApiError> {
    let spec = serde_json::to_value(&sanctioned.spec);
    let spec = spec.map_err(|error| ApiError::Unavailable(error.to_string()))?;
    let mut patch = json!({
        "metadata": {"resourceVersion": stored.resource_version(),
            "annotations": {GENERATION: sanctioned.timetable.generation.to_string(),
                REQUESTED_AT: stored.created().to_string()}},
        "spec": {"frozen": spec},
    });
    if stored.spec.approved_by.is_none() {
        copy_approval(experiment, sanctioned, &mut patch);
    }
    Ok(patch)
}

/// Fields that control when ticks start runs and do not affect an existing run. For example,
/// suspending an experiment does not end its runs.
const SCHEDULING_FIELDS: [&str; 6] =
    ["concurrency", "history", "minimumInterval", "schedules", "stopAfterFailures", "suspend"];

/// Whether the spec of an experiment matches the one that is frozen in a run.
pub(super) fn matches_frozen(experiment: &Object, run: &StoredRun) -> bool {
    let current = policy::read::<SanctionedExperimentSpec>(experiment).ok();
    let current = current.as_ref().and_then(comparable_spec);
    current.is_some() && current == run.experiment().and_then(comparable_spec)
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
            let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
                "metadata": {"name": "now"}, "spec": {"experiment": "drill", "frozen": frozen}});
            matches_frozen(&experiment, &StoredRun::read(Object::new(run).unwrap()).unwrap())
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
        let mut loaded = spec(&Value::Null);
        loaded["load"] = json!({"connections": 16, "writesPerSecond": 100});
        assert!(!is_match(loaded));
    }
}
