//! Labels shared by all series of an experiment.

use super::{Family, Sample};
use crate::fault::{self, Surroundings};
use crate::object::ObjectRef;
use crate::run::spec::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::run::{native, pin};

/// Label value used when the real one cannot be determined.
const UNKNOWN: &str = "unknown";

/// Label values that identify an experiment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Whose {
    /// Namespace of the experiment.
    pub namespace: String,
    /// Name of the experiment.
    pub experiment: String,
    /// Target, such as `PerconaXtraDBCluster percona/cluster1`.
    pub database: String,
    /// Action of the first fault, as named in policies, such as `PodKill`.
    pub fault: String,
}

impl Whose {
    /// Derives the labels from an experiment's namespace, name and spec.
    #[must_use]
    pub fn of((namespace, name): (&str, &str), spec: Option<&SanctionedExperimentSpec>) -> Self {
        let aimed = spec.and_then(SanctionedExperimentSpec::aimed_at);
        let unknown = || UNKNOWN.to_owned();
        Self {
            namespace: namespace.to_owned(),
            experiment: name.to_owned(),
            database: aimed.map_or_else(unknown, |it| called(it, namespace)),
            fault: spec.and_then(action).map_or_else(unknown, str::to_owned),
        }
    }

    /// Builds a sample with these labels, followed by `extra_labels`.
    pub(super) fn number(&self, family: Family, more: &[&str], number: f64) -> Sample {
        let own = [
            &self.namespace,
            &self.experiment,
            &self.database,
            &self.fault,
        ];
        let own = own.into_iter().cloned();
        Sample {
            family,
            labels: own.chain(more.iter().map(|it| (*it).to_owned())).collect(),
            number,
        }
    }
}

/// Formats a database or workload as `Kind namespace/name`, like the rest of firebreak.
fn called(it: &SubjectSpec, namespace: &str) -> String {
    let kind = it.kind.split('.').next().unwrap_or_default();
    let place = it.namespace.as_deref().unwrap_or(namespace);
    let unit = it.unit.as_ref().map(|unit| format!(" ({unit})"));
    format!("{kind} {place}/{}{}", it.name, unit.unwrap_or_default())
}

/// Returns the action of the experiment's first fault.
fn action(spec: &SanctionedExperimentSpec) -> Option<&'static str> {
    let experiment = match (&spec.native, &spec.template) {
        (Some(native), _) => native::experiment(native, &ObjectRef::default(), &[]),
        (None, Some(template)) => {
            let object = pin::object(template, UNKNOWN, UNKNOWN).ok()?;
            fault::read(&object, Surroundings::NONE).ok()??
        }
        (None, None) => return None,
    };
    let mut faults = experiment.faults.iter();
    faults.next().map(|it| it.action.name())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn whose(aimed: &Value, does: &Value) -> Whose {
        let mut spec = json!({"hypothesis": "it holds"});
        for (key, value) in [aimed, does]
            .into_iter()
            .flat_map(|it| it.as_object().unwrap())
        {
            spec[key] = value.clone();
        }
        let spec: SanctionedExperimentSpec = serde_json::from_value(spec).unwrap();
        Whose::of(("db", "drill"), Some(&spec))
    }

    #[test]
    fn it_is_named_by_what_it_is_aimed_at_and_by_what_it_does() {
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
            (
                &shard,
                &engine,
                "PerconaServerMongoDB mongo/shop (rs0)",
                "PodKill",
            ),
            (
                &set,
                &json!({"template": {"kind": 3}}),
                "StatefulSet db/ledger",
                "unknown",
            ),
        ];
        for (aimed, does, database, fault) in rows {
            let found = whose(aimed, does);
            assert_eq!(
                (found.database.as_str(), found.fault.as_str()),
                (database, fault),
                "{does}"
            );
        }
    }

    #[test]
    fn of_a_run_whose_experiment_is_not_known_the_name_is() {
        let found = Whose::of(("db", "drill"), None);
        assert_eq!(found.experiment, "drill");
        assert_eq!(
            (found.database, found.fault),
            ("unknown".into(), "unknown".into())
        );
    }
}
