//! Builds worlds with nodes in zones and databases in the namespace `db`, and runs `firebreak risks`
//! on them.

use regex::Regex;
use serde_json::{Value, json};

use super::command::CommandOutput;
use super::objects::{items, merged, resource};
use super::source::source;
use super::world::World;

pub(crate) const NOW: &str = "--now=2026-11-21T10:00:00Z";
pub(crate) const HOST: &str = "kubernetes.io/hostname";
pub(crate) const ZONE: &str = "topology.kubernetes.io/zone";
pub(crate) const CNPG: &str = "postgresql.cnpg.io/v1";

/// Returns the name and severity of every reason.
pub(crate) fn risk_reasons() -> Vec<(String, String)> {
    let row = Regex::new(r#"(?m)^    (\w+), (\w+), ""#).unwrap();
    let code = source("src/guard/policy/accepted_risks/reason.rs").text;
    row.captures_iter(&code).map(|row| (row[1].to_owned(), row[2].to_owned())).collect()
}

impl World {
    /// Creates the nodes `n0`, `n1`, ... in these zones. Each region has three zones.
    pub(crate) fn with_zones(zones: &[usize]) -> Self {
        let node = |(index, zone): (usize, &usize)| {
            let labels = json!({ZONE: format!("z{zone}"), "topology.kubernetes.io/region": format!("r{}", zone / 3)});
            json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("n{index}"), "labels": labels}})
        };
        Self::new(zones.iter().enumerate().map(node))
    }

    /// Returns a cluster with three zones, and the database `pg` on these nodes.
    pub(crate) fn with_postgres(nodes: &[usize]) -> Self {
        let mut world = Self::with_zones(&[0, 1, 2, 3]);
        world.postgres("pg", nodes);
        world
    }

    /// Adds an object to the namespace `db`. Its UID is its name.
    pub(crate) fn add_to_db(&mut self, api_version: &str, kind: &str, name: &str, fields: Value) {
        let fields = merged(fields, &json!({"metadata": {"uid": name}}));
        self.objects.push(resource(api_version, kind, &format!("db/{name}"), &fields));
    }

    pub(crate) fn pod(&mut self, name: &str, node: usize, labels: &Value) {
        let pod = json!({"metadata": {"labels": labels}, "spec": {"nodeName": format!("n{node}")},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        self.add_to_db("v1", "Pod", name, pod);
    }

    /// Adds a CloudNativePG cluster whose primary is `NAME-0`.
    pub(crate) fn postgres(&mut self, name: &str, nodes: &[usize]) {
        self.add_to_db(CNPG, "Cluster", name, json!({"spec": {"instances": nodes.len()}}));
        for (index, node) in nodes.iter().enumerate() {
            let role = if index == 0 { "primary" } else { "replica" };
            let labels = json!({"app": name, "cnpg.io/cluster": name, "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": role});
            self.pod(&format!("{name}-{index}"), *node, &labels);
        }
    }

    pub(crate) fn galera(&mut self, name: &str, nodes: &[usize]) {
        self.add_to_db(
            "pxc.percona.com/v1",
            "PerconaXtraDBCluster",
            name,
            json!({"spec": {"pxc": {"size": nodes.len()}}}),
        );
        let labels = json!({"app": name, "app.kubernetes.io/instance": name, "app.kubernetes.io/component": "pxc",
            "app.kubernetes.io/name": "percona-xtradb-cluster", "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator"});
        for (index, node) in nodes.iter().enumerate() {
            self.pod(&format!("{name}-{index}"), *node, &labels);
        }
    }

    /// Adds a workload whose pods are `NAME-0`, `NAME-1`, ... and have the label `app`.
    pub(crate) fn workload(&mut self, kind: &str, name: &str, nodes: &[usize]) {
        let labels = json!({"app": name});
        let spec = json!({"replicas": nodes.len(), "template": {"metadata": {"labels": labels}}});
        self.add_to_db("apps/v1", kind, name, json!({"spec": spec}));
        let owner =
            json!({"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true});
        for (index, node) in nodes.iter().enumerate() {
            let pod = format!("{name}-{index}");
            self.pod(&pod, *node, &labels);
            self.patch(&pod, &json!({"metadata": {"ownerReferences": [owner]}}));
        }
    }

    /// Gives a pod a volume, which may be tied to a value of a topology key.
    pub(crate) fn mount(&mut self, pod: &str, tie: Option<(&str, String)>) {
        let claim = format!("data-{pod}");
        self.patch(
            pod,
            &json!({"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": claim}}]}}),
        );
        let terms = tie.map(|(key, value)| json!([{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]));
        let spec = json!({"claimRef": {"namespace": "db", "name": claim}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}});
        self.objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim}, "spec": spec}));
    }

    /// Gives a pod a required anti-affinity against those with an `app` label.
    pub(crate) fn repel(&mut self, pod: &str, app: &str, key: &str) {
        let term = json!({"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}});
        let affinity =
            json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}});
        self.patch(pod, &json!({"spec": {"affinity": affinity}}));
    }

    pub(crate) fn budget(&mut self, name: &str, labels: &Value, min_available: usize) {
        let spec = json!({"selector": {"matchLabels": labels}, "minAvailable": min_available});
        self.add_to_db("policy/v1", "PodDisruptionBudget", name, json!({"spec": spec}));
    }

    pub(crate) fn backup(&mut self, time: &str) {
        let backup = json!({"spec": {"cluster": {"name": "pg"}}, "status": {"phase": "completed", "stoppedAt": time}});
        self.add_to_db(CNPG, "Backup", "nightly", backup);
        let schedule = json!({"spec": {"cluster": {"name": "pg"}, "schedule": "0 0 2 * * *"}});
        self.add_to_db(CNPG, "ScheduledBackup", "schedule", schedule);
    }

    /// Runs `firebreak risks` on a snapshot of the world.
    pub(crate) fn risks(&self, arguments: &[&str]) -> CommandOutput {
        self.directory().run(&[&["risks", "--world=world.json", NOW], arguments].concat())
    }

    /// Returns the findings whose reasons contain a string.
    pub(crate) fn findings(&self, part: &str) -> Vec<Value> {
        let mut all = items(&self.risks(&["-ojson"]).json()["findings"]).to_vec();
        all.retain(|finding| finding["reason"].as_str().unwrap().contains(part));
        all
    }

    /// Returns their reasons, separated by spaces.
    pub(crate) fn reasons(&self, part: &str) -> String {
        self.findings(part)
            .iter()
            .map(|finding| finding["reason"].as_str().unwrap())
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// Returns their evidence, separated by semicolons.
    pub(crate) fn evidence(&self, part: &str) -> String {
        let findings = self.findings(part);
        let evidence = findings.iter().flat_map(|finding| items(&finding["evidence"]));
        evidence.map(|text| text.as_str().unwrap()).collect::<Vec<_>>().join("; ")
    }
}
