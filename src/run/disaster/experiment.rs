//! Converts a scenario to the sanctioned experiment that exercises it.

use serde_json::{Value, json};

use super::{SCENARIO, Scenario};

/// Common names of Litmus faults, mapped to their names in the Litmus hub.
const ALIASES: [(&str, &str); 8] = [
    ("network-partition", "pod-network-partition"),
    ("network-latency", "pod-network-latency"),
    ("network-loss", "pod-network-loss"),
    ("network-duplication", "pod-network-duplication"),
    ("node-reboot", "node-restart"),
    ("dns-chaos", "pod-dns-error"),
    ("pod-cpu-stress", "pod-cpu-hog"),
    ("pod-memory-stress", "pod-memory-hog"),
];

/// Lower-case phrases that mean that no data loss is acceptable.
const NO_DATA_LOSS: [&str; 5] = ["none", "zero", "no loss", "no data loss", "nothing"];

/// Kind of each database whose operator has a Service for writes, its protocol, and the database that probes use.
const WRITE_ENDPOINTS: [(&str, &str, &str); 2] =
    [("PerconaXtraDBCluster", "MySQL", "firebreak"), ("Cluster", "PostgreSQL", "app")];

/// Kind of a database, its API version, the condition that says that it is ready, and the port of its proxy.
const READINESS: [(&str, &str, &str, u16); 2] = [
    ("PerconaXtraDBCluster", "pxc.percona.com/v1", "ready", 3306),
    ("Cluster", "postgresql.cnpg.io/v1", "Ready", 5432),
];

/// Name of the Secret with the probes' credentials, the same as in the experiment library.
pub(crate) const PROBE_SECRET: &str = "firebreak-probe";

impl Scenario {
    /// Whether the scenario allows no data loss.
    #[must_use]
    pub(crate) fn forbids_data_loss(&self) -> bool {
        let text = self.text("expected_data_loss").unwrap_or_default();
        let text = text.trim().to_lowercase();
        text == "0" || NO_DATA_LOSS.iter().any(|it| text.starts_with(it))
    }

    /// Builds the sanctioned experiment that exercises the scenario: a Litmus ChaosEngine aimed at
    /// a database or workload in `namespace`. `key` is "database" or "workload".
    #[must_use]
    pub fn to_experiment(&self, namespace: &str, key: &str, kind: &str, name: &str) -> Value {
        let text = |name: &str| self.text(name).unwrap_or_default();
        let seconds = |name: &str| self.number(name).unwrap_or(1);
        let chaos = text("chaos_type");
        let alias = ALIASES.iter().find(|(from, _)| *from == chaos);
        let env = [
            ("TOTAL_CHAOS_DURATION", seconds("total_chaos_duration")),
            ("CHAOS_INTERVAL", seconds("chaos_interval")),
        ];
        let env: Vec<Value> = env
            .iter()
            .map(|(name, value)| json!({"name": name, "value": value.to_string()}))
            .collect();
        let approval = match super::text::level(text("business_impact")) {
            "Critical" => "Required",
            _ => "Never",
        };
        let mttr = seconds("mttr_seconds");
        let mut experiment = json!({
            "apiVersion": "firebreak.dev/v1alpha1",
            "kind": "SanctionedExperiment",
            "metadata": {"name": self.object_name(), "namespace": namespace, "annotations": {
                SCENARIO: self.slug,
                "firebreak.dev/expected-recovery": text("expected_recovery"),
                "firebreak.dev/recovery-method": text("primary_recovery_method"),
                "firebreak.dev/fallback": text("alternate_fallback"),
                "firebreak.dev/expected-data-loss": text("expected_data_loss"),
                "firebreak.dev/detection": self.list_items("detection_signals").join(", "),
                "firebreak.dev/components": self.list_items("affected_components").join(", "),
                "firebreak.dev/notes": self.list_items("notes_assumptions").join(", "),
                "firebreak.dev/test-file": text("test_file"),
                "firebreak.dev/objectives": format!("RTO {}, RPO {}", text("rto_target"), text("rpo_target")),
            }},
            "spec": {
                "hypothesis": format!("{}: {} within {mttr}s", self.name, text("expected_recovery")),
                key: {"kind": kind, "name": name},
                "template": {
                    "apiVersion": "litmuschaos.io/v1alpha1",
                    "kind": "ChaosEngine",
                    "spec": {
                        "engineState": "active",
                        "chaosServiceAccount": "litmus-admin",
                        "appinfo": {"appns": namespace, "applabel": text("target_label"), "appkind": text("app_kind")},
                        "experiments": [{"name": alias.map_or(chaos, |(_, to)| to), "spec": {"components": {"env": env}}}],
                    },
                },
                "targets": "Replicas",
                "approval": approval,
                "recovery": {"deadline": format!("{mttr}s"), "poll": format!("{}s", seconds("poll_interval"))},
            },
        });
        let endpoint = write_endpoint(kind);
        if let Some(mut sql) = endpoint.filter(|_| self.forbids_data_loss()) {
            // Detect bad credentials before any fault is injected.
            let login = json!([{"name": "login", "sql": sql}]);
            sql["mode"] = json!("WriteThenRead");
            experiment["spec"]["preflight"] = json!({"probes": login});
            let rows =
                json!([{"name": "writes", "interval": "1s", "maxFailedPercent": 50, "sql": sql}]);
            experiment["spec"]["safety"] = json!({"probes": rows});
        }
        experiment
    }

    /// Replaces Litmus in an experiment with the native fault that the scenario describes, if there is one. Litmus
    /// would drain every pod of the node, the protected ones too.
    pub(crate) fn use_native_fault(&self, experiment: &mut Value) {
        let duration = format!("{}s", self.number("total_chaos_duration").unwrap_or(1));
        if self.text("chaos_type") == Some("node-drain") {
            let drain = json!({"drain": {"count": 1, "duration": duration, "evict": true}});
            experiment["spec"]["native"] = drain;
            experiment["spec"].as_object_mut().and_then(|spec| spec.remove("template"));
        }
    }

    /// Adds the probe for an `expected_recovery` that the readiness of a targeted workload does not show.
    pub(crate) fn add_recovery_probe(
        &self,
        experiment: &mut Value,
        database_kind: &str,
        database: &str,
    ) {
        let Some(workload) = experiment["spec"]["workload"]["name"].as_str() else { return };
        let namespace = experiment["metadata"]["namespace"].as_str().unwrap_or_default();
        let Some((kind, api_version, condition, port)) =
            READINESS.iter().find(|(kind, ..)| database_kind.split('.').next() == Some(*kind))
        else {
            return;
        };
        let probe = match self.text("expected_recovery") {
            Some("cluster_ready") => {
                json!({"name": "cluster-ready", "condition": {"apiVersion": api_version, "kind": kind, "name": database, "type": condition}})
            }
            Some("service_endpoints") if workload.starts_with(database) => {
                json!({"name": "service-endpoints", "tcp": {"host": format!("{workload}.{namespace}.svc"), "port": port}})
            }
            _ => return,
        };
        if !workload.starts_with(database) {
            // An operator has one pod.
            experiment["spec"]["safety"]["minHealthy"] = json!(0);
        }
        experiment["spec"]["recovery"]["probes"] = json!([probe]);
    }

    /// Returns the items of a field: the elements of a list, or the comma-separated parts of a
    /// string.
    #[must_use]
    pub(crate) fn list_items(&self, name: &str) -> Vec<&str> {
        let parts: Vec<&str> = match self.said.get(name) {
            Some(Value::Array(items)) => items.iter().filter_map(Value::as_str).collect(),
            Some(other) => other.as_str().unwrap_or_default().split(',').collect(),
            None => Vec::new(),
        };
        let parts = parts.into_iter().map(str::trim);
        parts.filter(|it| !it.is_empty()).collect()
    }

    /// Returns the name as a Kubernetes object name; empty if it has no valid characters.
    pub(super) fn object_name(&self) -> String {
        let is_allowed = |it: &char| it.is_ascii_lowercase() || it.is_ascii_digit() || *it == '-';
        let name = self.slug.replace('_', "-");
        let name: String = name.chars().filter(is_allowed).take(44).collect();
        name.trim_matches('-').to_owned()
    }
}

/// Returns the SQL probe settings for a database's write endpoint, or `None` if the kind is not
/// supported.
fn write_endpoint(kind: &str) -> Option<Value> {
    let kind = kind.split('.').next().unwrap_or_default();
    let row = WRITE_ENDPOINTS.iter().find(|(it, ..)| *it == kind)?;
    let (_, engine, database) = row;
    Some(json!({
        "engine": engine,
        "database": database,
        "credentialsSecret": PROBE_SECRET,
    }))
}
