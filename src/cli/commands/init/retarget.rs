//! Replaces the names in a file of the library with those of a user's database.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::related::{NEEDS, Related, SELECTING_LABELS, replace};
use crate::model::assessment::Assessment;
use crate::model::inventory::{BackupStore, CommitWait, Group, Inventory, Pod, PodId};
use crate::run::region::REGION_LABEL;
use crate::run::target::is_primary;

/// Annotation with the examples that a file for another workload is about.
pub(super) const DATABASES: &str = "firebreak.dev/databases";
const ZONE: &str = "topology.kubernetes.io/zone";
/// The names of the replica cluster and of the redirected Service in a region drill.
const REPLICA_CLUSTER: &str = "pg-us";
const APPLICATION_SERVICE: &str = "pg-global";
/// Number of members that the files are written for.
const SIZE: u32 = 3;

/// A database that files of the library are written for.
struct Example {
    api_group: &'static str,
    engine: &'static str,
    namespace: &'static str,
    name: &'static str,
}

const EXAMPLES: [Example; 6] = [
    Example {
        api_group: "pxc.percona.com",
        engine: "mysql",
        namespace: "percona",
        name: "cluster1",
    },
    Example {
        api_group: "postgresql.cnpg.io",
        engine: "postgresql",
        namespace: "databases",
        name: "pg-eu",
    },
    Example { api_group: "apps", engine: "mysql", namespace: "default", name: "mysql" },
    Example {
        api_group: "apps",
        engine: "postgresql",
        namespace: "database",
        name: "pake-postgresql",
    },
    Example { api_group: "apps", engine: "redis", namespace: "pake-ai", name: "redis" },
    Example { api_group: "apps", engine: "chroma", namespace: "pake-ai", name: "chromadb" },
];

/// A database, and the example that it takes the place of.
pub(super) struct Retarget<'a> {
    example: &'static Example,
    group: &'a Group,
    inventory: &'a Inventory,
    related: Related<'a>,
}

impl<'a> Retarget<'a> {
    pub(super) fn to(related: Related<'a>) -> Option<Self> {
        let Related { database: group, inventory, .. } = related;
        let engine = &group.database.as_ref()?.engine;
        let example = EXAMPLES
            .iter()
            .find(|example| group.api_group == example.api_group && engine == example.engine)?;
        Some(Self { example, group, inventory, related })
    }

    fn has_operator(&self) -> bool {
        self.example.api_group != "apps"
    }

    /// Whether an experiment is about the example, or about a workload that its operator names after it.
    pub(super) fn fits(&self, experiment: &Value) -> bool {
        let spec = &experiment["spec"];
        let workload = spec["workload"]["name"].as_str().filter(|_| self.has_operator());
        let listed = experiment["metadata"]["annotations"][DATABASES].as_str().unwrap_or_default();
        spec["database"]["name"] == self.example.name
            || workload.is_some_and(|name| name.starts_with(self.example.name))
            || listed.split(", ").any(|name| name == self.example.name)
    }

    /// Says what the hypothesis of an experiment assumes, and the database lacks.
    pub(super) fn unmet_premise(&self, experiment: &Value) -> Option<&'static str> {
        let zone_of = |is_primary| self.zone(self.member(is_primary)?);
        let nodes = &experiment["spec"]["template"]["spec"]["selector"]["nodeSelectors"];
        let regions: BTreeSet<_> = self
            .group
            .members
            .iter()
            .filter_map(|member| self.node_label(self.inventory.pod(*member), REGION_LABEL))
            .collect();
        if nodes[REGION_LABEL].is_string() && regions.len() < 2 {
            return Some("its members are not in several regions");
        }
        if nodes[ZONE].is_string() && zone_of(false) == zone_of(true) {
            return Some("no member is in another zone than the primary");
        }
        let is_asynchronous =
            self.group.database.as_ref()?.replication.waits_for == CommitWait::Never;
        (is_asynchronous && experiment["metadata"]["name"].as_str()?.contains("-synchronous-"))
            .then_some("it has no synchronous standby")
    }

    pub(super) fn experiment(&self, original: &Value) -> anyhow::Result<Value> {
        if original["metadata"]["annotations"][NEEDS] == "ReplicaCluster" {
            self.related.replica_cluster()?;
        }
        let mut experiment = self.rename(original);
        let spec = &mut experiment["spec"];
        if spec["database"].is_object() {
            spec["database"]["name"] = json!(self.group.name.as_str());
            if !self.has_operator() {
                spec["database"]["kind"] = json!(self.group.kind.as_str());
            }
            if let Some(safety) =
                spec.get_mut("safety").and_then(Value::as_object_mut).filter(|safety| {
                    self.group.size != SIZE && safety.get("minHealthy") != Some(&json!(0))
                })
            {
                safety.remove("minHealthy");
            }
            let member = self.member(spec["targets"] != "Replicas");
            if let Some((fault, member)) = spec.pointer_mut("/template/spec").zip(member) {
                self.aim_fault(fault, member);
            }
        }
        if let Some((host, service)) =
            spec.pointer_mut("/safety/probes/0/sql/host").zip(self.primary_service())
        {
            *host = json!(format!("{service}.{}.svc", self.group.namespace));
        }
        if let Some(database) =
            self.group.login.as_ref().and_then(|login| login.database.as_deref())
        {
            replace(spec, "/safety/probes/0/sql/database", json!(database));
        }
        self.related.aim(&mut experiment)?;
        Ok(experiment)
    }

    /// Replaces the names in every string and key.
    pub(super) fn rename(&self, value: &Value) -> Value {
        match value {
            Value::String(text) => json!(self.rename_text(text)),
            Value::Array(entries) => entries.iter().map(|entry| self.rename(entry)).collect(),
            Value::Object(fields) => Value::Object(
                fields
                    .iter()
                    .map(|(key, field)| {
                        (
                            if self.has_operator() { self.rename_text(key) } else { key.clone() },
                            self.rename(field),
                        )
                    })
                    .collect(),
            ),
            Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
        }
    }

    fn rename_text(&self, text: &str) -> String {
        let Example { namespace, name, .. } = self.example;
        let login = self.group.login.as_deref().cloned().unwrap_or_default();
        if text == *namespace {
            return self.group.namespace.to_string();
        }
        if !self.has_operator() {
            return text.to_owned();
        }
        if let Some(secret) = login.secret.filter(|_| text.strip_prefix(name) == Some("-app")) {
            return secret;
        }
        let proxy = if login.has_other_proxy { "proxysql" } else { "haproxy" };
        let text = text
            .replace("haproxy", proxy)
            .replace(&format!(".{namespace}.svc"), &format!(".{}.svc", self.group.namespace));
        if (text == REPLICA_CLUSTER || text.starts_with(APPLICATION_SERVICE))
            && let Ok([replica, service]) = self.related.replica_cluster()
        {
            return text.replace(REPLICA_CLUSTER, replica).replace(APPLICATION_SERVICE, service);
        }
        text.replace(name, &self.group.name)
    }

    fn is_primary(&self, member: PodId) -> bool {
        self.group.database.iter().any(|database| is_primary(database, member))
    }

    /// Returns the primary, or else a replica, in another zone if there is one.
    fn member(&self, wants_primary: bool) -> Option<&'a Pod> {
        let avoided = (!wants_primary).then(|| self.zone(self.member(true)?)).flatten();
        self.group
            .members
            .iter()
            .filter(|member| self.is_primary(**member) == wants_primary)
            .map(|member| self.inventory.pod(*member))
            .max_by_key(|pod| self.zone(pod) != avoided)
    }

    fn zone(&self, pod: &Pod) -> Option<String> {
        self.node_label(pod, ZONE)
    }

    fn node_label(&self, pod: &Pod, key: &str) -> Option<String> {
        self.inventory.node(pod.node?).labels.get(key).map(ToString::to_string)
    }

    /// Returns the Service that leads only to the primary of a database without an operator.
    fn primary_service(&self) -> Option<&'a str> {
        self.inventory.services_in(&self.group.namespace)
            .filter(|(_, pods)| !self.has_operator() && matches!(pods, [only] if self.group.members.contains(only) && self.is_primary(*only)))
            .map(|(name, _)| name)
            .min_by_key(|name| name.len())
    }

    fn bucket_host(&self) -> Option<String> {
        let BackupStore::Server(address) =
            Assessment::lasting(self.inventory, self.group)?.configured_stores().next()?
        else {
            return None;
        };
        address.rsplit("://").next()?.split([':', '/']).next().map(str::to_owned)
    }

    /// Sets what the spec of a chaos object or a Job says about one member.
    fn aim_fault(&self, fault: &mut Value, member: &Pod) {
        let (container, image) = member.server().unwrap_or_default();
        let mut replace = |pointer: &str, value: Value| replace(fault, pointer, value);
        replace("/selector/namespaces", json!([member.namespace.as_str()]));
        if let Some(host) = self.bucket_host() {
            replace("/externalTargets", json!([host]));
        }
        for key in [ZONE, REGION_LABEL] {
            replace(
                &format!("/selector/nodeSelectors/{}", key.replace('/', "~1")),
                json!(self.node_label(member, key)),
            );
        }
        if !self.has_operator() {
            let labels =
                SELECTING_LABELS.iter().filter_map(|key| Some((*key, member.labels.get(key)?)));
            replace("/selector/labelSelectors", labels.collect());
            if !image.contains("bitnami") {
                replace(
                    "/template/spec/securityContext",
                    json!({"runAsUser": 999, "runAsGroup": 999}),
                );
            }
            replace("/containerNames", json!([container]));
        }
        if let Some(job) =
            fault.pointer_mut("/template/spec/containers/0").filter(|job| job["name"] == "client")
        {
            job["image"] = json!(image);
        }
        let database = self.group.login.as_ref().and_then(|login| login.database.as_deref());
        let values = [
            ("TARGET_PODS", Some(member.name.as_str())),
            ("TARGET_NODE", Some(member.node_name.as_str())),
            ("PGDATABASE", database),
        ];
        for pointer in ["/experiments/0/spec/components/env", "/template/spec/containers/0/env"] {
            for variable in
                fault.pointer_mut(pointer).and_then(Value::as_array_mut).into_iter().flatten()
            {
                if let Some((_, Some(value))) =
                    values.iter().find(|(name, _)| variable["name"] == *name)
                {
                    variable["value"] = json!(value);
                }
            }
        }
    }
}
