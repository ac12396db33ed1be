//! Labels shared by all series of an experiment.

use super::{Family, Sample};
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::run::history::first_action;

/// Label value used when the real one cannot be determined.
const UNKNOWN: &str = "unknown";

/// Label values that identify an experiment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExperimentLabels {
    /// Namespace of the experiment.
    pub namespace: String,
    /// Name of the experiment.
    pub experiment: String,
    /// Target, such as `PerconaXtraDBCluster percona/cluster1`.
    pub database: String,
    /// Action of the first fault, as named in policies, such as `PodKill`.
    pub fault: String,
}

impl ExperimentLabels {
    /// Derives the labels from an experiment's namespace, name and spec.
    #[must_use]
    pub fn new(namespace: &str, name: &str, spec: Option<&SanctionedExperimentSpec>) -> Self {
        let target = spec.and_then(SanctionedExperimentSpec::subject);
        let unknown = || UNKNOWN.to_owned();
        Self {
            namespace: namespace.to_owned(),
            experiment: name.to_owned(),
            database: target.map_or_else(unknown, |it| display_name(it, namespace)),
            fault: spec.and_then(first_action).map_or_else(unknown, str::to_owned),
        }
    }

    /// Builds a sample with these labels, followed by `extra_labels`.
    pub(super) fn sample(&self, family: Family, extra_labels: &[&str], value: f64) -> Sample {
        let base = [&self.namespace, &self.experiment, &self.database, &self.fault];
        let base = base.into_iter().cloned();
        Sample {
            family,
            labels: base.chain(extra_labels.iter().map(|it| (*it).to_owned())).collect(),
            number: value,
        }
    }
}

/// Formats a database or workload as `Kind namespace/name`, like the rest of firebreak.
fn display_name(it: &SubjectSpec, namespace: &str) -> String {
    let kind = it.kind.split('.').next().unwrap_or_default();
    let target_namespace = it.namespace.as_deref().unwrap_or(namespace);
    let unit = it.unit.as_ref().map(|unit| format!(" ({unit})"));
    format!("{kind} {target_namespace}/{}{}", it.name, unit.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn labels_for(target: &Value, fault_spec: &Value) -> ExperimentLabels {
        let mut spec = json!({"hypothesis": "it holds"});
        for (key, value) in [target, fault_spec].into_iter().flat_map(|it| it.as_object().unwrap())
        {
            spec[key] = value.clone();
        }
        let spec: SanctionedExperimentSpec = serde_json::from_value(spec).unwrap();
        ExperimentLabels::new("db", "drill", Some(&spec))
    }

    #[test]
    fn labels_name_the_target_and_the_action() {
        let set = json!({"workload": {"kind": "StatefulSet", "name": "ledger"}});
        let shard = json!({"database": {"kind": "PerconaServerMongoDB.psmdb.percona.com",
            "name": "shop", "namespace": "mongo", "unit": "rs0"}});
        let delete = json!({"native": {"podDelete": {}}});
        let delay = json!({"template": {"apiVersion": "chaos-mesh.org/v1alpha1",
            "kind": "NetworkChaos", "spec": {"action": "delay", "mode": "one", "duration": "60s",
                "delay": {"latency": "100ms"}, "selector": {"namespaces": ["db"]}}}});
        let engine = json!({"template": {"apiVersion": "litmuschaos.io/v1alpha1",
            "kind": "ChaosEngine", "spec": {"engineState": "active",
                "appinfo": {"appns": "db", "applabel": "app=ledger", "appkind": "statefulset"},
                "experiments": [{"name": "pod-delete"}]}}});
        let rows = [
            (&set, &delete, "StatefulSet db/ledger", "PodKill"),
            (&set, &delay, "StatefulSet db/ledger", "NetworkDelay"),
            (&shard, &engine, "PerconaServerMongoDB mongo/shop (rs0)", "PodKill"),
            (&set, &json!({"template": {"kind": 3}}), "StatefulSet db/ledger", "unknown"),
        ];
        for (target, fault_spec, database, fault) in rows {
            let labels = labels_for(target, fault_spec);
            assert_eq!(
                (labels.database.as_str(), labels.fault.as_str()),
                (database, fault),
                "{fault_spec}"
            );
        }
    }

    #[test]
    fn missing_spec_yields_unknown_labels() {
        let labels = ExperimentLabels::new("db", "drill", None);
        assert_eq!(labels.experiment, "drill");
        assert_eq!((labels.database, labels.fault), ("unknown".into(), "unknown".into()));
    }
}
