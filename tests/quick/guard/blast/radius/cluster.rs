//! Generates the objects of small random clusters.

use std::collections::BTreeSet;

use fastrand::Rng;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Map, Value, json};

use super::oracle::MAX_PODS;
use crate::support::world::World;

pub(super) const NAMESPACES: [&str; 2] = ["a", "b"];
/// Names of workloads and databases.
pub(super) const NAMES: [&str; 3] = ["x", "y", "z"];
/// Node names. The last one never has a Node object.
pub(super) const NODES: [&str; 4] = ["n0", "n1", "n2", "gone"];

/// Value of the label `tier` on the recorded pods that have a memory limit. Assumed pods all do.
pub(super) const LIMITED_TIER: &str = "one";

fn memory_limit() -> Value {
    json!({"limits": {"memory": "1Gi"}})
}

/// Objects of a cluster, and their origin.
#[derive(Debug, Clone)]
pub(super) struct RandomCluster {
    pub(super) world: World,
    pub(super) origin: Origin,
}

impl RandomCluster {
    /// Generates a cluster with a few pods. Also returns its inventory, which is the slowest part
    /// to build.
    pub(super) fn random(rng: &mut Rng) -> (Self, Inventory) {
        loop {
            let cluster = Generator::new(rng).build();
            // An inventory contains every Pod object, and possibly more pods.
            let pod_objects = cluster.world.objects.iter().filter(|object| object["kind"] == "Pod");
            if pod_objects.count() > MAX_PODS {
                continue;
            }
            let inventory = cluster.inventory();
            if (1..=MAX_PODS).contains(&inventory.pods().len()) {
                return (cluster, inventory);
            }
        }
    }

    pub(super) fn inventory(&self) -> Inventory {
        Inventory::from_objects(&self.world.to_objects(), self.origin)
    }
}

struct Generator<'r> {
    rng: &'r mut Rng,
    origin: Origin,
    world: World,
    pods: BTreeSet<(String, String)>,
}

impl<'r> Generator<'r> {
    fn new(rng: &'r mut Rng) -> Self {
        let assumed = rng.u8(..8) == 0;
        let origin = if assumed { Origin::Manifests } else { Origin::Recorded };
        Self { rng, origin, world: World::default(), pods: BTreeSet::new() }
    }

    fn build(mut self) -> RandomCluster {
        self.nodes();
        for name in &NAMES[..self.rng.usize(1..=NAMES.len())] {
            let namespace = NAMESPACES[self.rng.usize(..NAMESPACES.len())];
            match self.rng.u8(..8) {
                0 => self.bare_pod(namespace, name),
                1 => self.job(namespace, name),
                2 => self.deployment(namespace, name),
                3 => self.stateful_set(namespace, name, false),
                4 => self.stateful_set(namespace, name, true),
                5 | 6 => self.cnpg(namespace, name),
                _ => self.pxc(namespace, name),
            }
        }
        for at in 0..self.rng.usize(..=2) {
            self.budget(at);
        }
        let service = json!({"clusterIP": "10.96.0.1", "selector": {"app": "x"}});
        self.add("v1", "Service", "a", "x", json!({"spec": service}));
        RandomCluster { world: self.world, origin: self.origin }
    }

    fn add(&mut self, version: &str, kind: &str, namespace: &str, name: &str, body: Value) {
        let mut object = body;
        object["apiVersion"] = json!(version);
        object["kind"] = json!(kind);
        object["metadata"]["name"] = json!(name);
        if !namespace.is_empty() {
            object["metadata"]["namespace"] = json!(namespace);
        }
        self.world.objects.push(object);
    }

    fn nodes(&mut self) {
        if self.rng.u8(..8) == 0 {
            return;
        }
        for name in &NODES[..self.rng.usize(1..NODES.len())] {
            let labels = json!({"topology.kubernetes.io/zone": format!("z{}", self.rng.u8(..2))});
            self.add("v1", "Node", "", name, json!({"metadata": {"labels": labels}}));
        }
    }

    fn replicas(&mut self) -> usize {
        self.rng.usize(1..=4)
    }

    /// Returns labels for selectors to match.
    fn labels(&mut self, app: &str) -> Map<String, Value> {
        let tier = if self.rng.bool() { "one" } else { "two" };
        let labels = json!({"app": app, "tier": tier});
        labels.as_object().cloned().unwrap_or_default()
    }

    /// Adds a pod in a random state, with `extra` labels in addition to its own.
    fn pod(&mut self, namespace: &str, name: &str, owner: Option<Value>, extra: &Value) {
        let app = name.split('-').next().unwrap_or_default();
        let mut labels = self.labels(app);
        labels.extend(extra.as_object().cloned().unwrap_or_default());
        let phases = ["Running", "Running", "Pending", "Failed", "Succeeded"];
        let healthy = self.rng.u8(..5) != 0;
        let phase = if healthy { "Running" } else { phases[self.rng.usize(..phases.len())] };
        let ready = if healthy || self.rng.bool() { "True" } else { "False" };
        let mut spec = json!({"containers": [{"name": "main"}]});
        if labels["tier"] == LIMITED_TIER {
            spec["containers"][0]["resources"] = memory_limit();
        }
        if self.rng.u8(..10) != 0 {
            spec["nodeName"] = json!(NODES[self.rng.usize(..NODES.len())]);
        }
        let mut metadata = json!({"labels": labels});
        if !healthy && self.rng.bool() {
            metadata["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
        }
        metadata["ownerReferences"] = json!(owner.into_iter().collect::<Vec<_>>());
        let ip = format!("10.0.0.{}", self.pods.len());
        let conditions = json!([{"type": "Ready", "status": ready}]);
        let status = json!({"phase": phase, "podIP": ip, "conditions": conditions});
        self.pods.insert((namespace.to_owned(), name.to_owned()));
        let body = json!({"metadata": metadata, "spec": spec, "status": status});
        self.add("v1", "Pod", namespace, name, body);
    }

    /// Adds pods named `<name>-<number>`, unless pods are assumed from manifests. Returns the
    /// replica count.
    fn members(
        &mut self,
        namespace: &str,
        name: &str,
        owner: &Value,
        labels: impl Fn(&mut Rng, usize) -> Value,
    ) -> usize {
        let replicas = self.replicas();
        // Sometimes one is missing.
        let present = replicas - usize::from(replicas > 1 && self.rng.u8(..8) == 0);
        if self.origin == Origin::Recorded {
            for at in 0..present {
                let extra = labels(self.rng, at);
                let pod = format!("{name}-{at}");
                self.pod(namespace, &pod, Some(owner.clone()), &extra);
            }
        }
        replicas
    }

    fn bare_pod(&mut self, namespace: &str, name: &str) {
        self.pod(namespace, name, None, &json!({}));
    }

    fn job(&mut self, namespace: &str, name: &str) {
        let job = owner("batch/v1", "Job", name);
        let replicas = self.members(namespace, name, &job, |_, _| json!({}));
        let spec = json!({"parallelism": replicas});
        self.add("batch/v1", "Job", namespace, name, json!({"spec": spec}));
    }

    fn deployment(&mut self, namespace: &str, name: &str) {
        let set = format!("{name}-hash");
        let replica_set = owner("apps/v1", "ReplicaSet", &set);
        let replicas = self.members(namespace, name, &replica_set, |_, _| json!({}));
        let owners = json!([owner("apps/v1", "Deployment", name)]);
        let body = json!({"metadata": {"ownerReferences": owners}, "spec": {"replicas": 0}});
        self.add("apps/v1", "ReplicaSet", namespace, &set, body);
        let template = json!({"metadata": {"labels": {"app": name}}});
        let spec = json!({"replicas": replicas, "template": template});
        self.add("apps/v1", "Deployment", namespace, name, json!({"spec": spec}));
    }

    /// Adds a StatefulSet. If `marked`, it is a database, with or without role labels.
    fn stateful_set(&mut self, namespace: &str, name: &str, marked: bool) {
        let engines = ["postgresql", "mongodb", "redis", "etcd", "cassandra"];
        let engine = engines[self.rng.usize(..engines.len())];
        let has_roles = self.rng.bool();
        let role = |_: &mut Rng, at: usize| match (marked && has_roles, at) {
            (true, 0) => json!({"role": "primary"}),
            (true, _) => json!({"role": "replica"}),
            (false, _) => json!({}),
        };
        let set = owner("apps/v1", "StatefulSet", name);
        let replicas = self.members(namespace, name, &set, role);
        let mark = if marked { json!({"firebreak.dev/database": engine}) } else { json!({}) };
        let template = json!({"metadata": {"labels": {"app": name}}});
        let spec = json!({"replicas": replicas, "template": template});
        let body = json!({"metadata": {"annotations": mark}, "spec": spec});
        self.add("apps/v1", "StatefulSet", namespace, name, body);
    }

    fn cnpg(&mut self, namespace: &str, name: &str) {
        let has_roles = self.rng.u8(..6) != 0;
        let labels = |rng: &mut Rng, at: usize| {
            let primary = at == 0 || rng.u8(..8) == 0;
            let role = match (has_roles, primary) {
                (false, _) => "",
                (true, true) => "primary",
                (true, false) => "replica",
            };
            json!({"cnpg.io/cluster": name, "cnpg.io/podRole": "instance",
                   "cnpg.io/instanceRole": role})
        };
        let version = "postgresql.cnpg.io/v1";
        let instances = self.members(namespace, name, &owner(version, "Cluster", name), labels);
        let needed = self.rng.u32(..3);
        let spec = json!({"instances": instances, "postgresql": {"synchronous": (needed > 0).then(|| json!({"method": "any", "number": needed}))}, "resources": memory_limit()});
        let mut body = json!({"spec": spec});
        if self.rng.u8(..6) == 0 {
            let fenced = json!([format!("{name}-1")]).to_string();
            body["metadata"]["annotations"] = json!({"cnpg.io/fencedInstances": fenced});
        }
        self.add(version, "Cluster", namespace, name, body);
    }

    fn pxc(&mut self, namespace: &str, name: &str) {
        let labels = |_: &mut Rng, _| {
            json!({"app.kubernetes.io/name": "percona-xtradb-cluster",
                   "app.kubernetes.io/instance": name, "app.kubernetes.io/component": "pxc"})
        };
        let set = format!("{name}-pxc");
        let size = self.members(namespace, &set, &owner("apps/v1", "StatefulSet", &set), labels);
        let body = json!({"spec": {"pxc": {"size": size, "resources": memory_limit()}}});
        self.add("pxc.percona.com/v1", "PerconaXtraDBCluster", namespace, name, body);
    }

    fn budget(&mut self, at: usize) {
        let selectors = [
            json!({}),
            json!({"matchLabels": {"tier": "one"}}),
            json!({"matchLabels": {"app": "x"}}),
            json!({"matchLabels": {"cnpg.io/instanceRole": "primary"}}),
        ];
        let selector = selectors[self.rng.usize(..selectors.len())].clone();
        let min_available = if self.rng.bool() { json!("50%") } else { json!(self.rng.u8(..3)) };
        let namespace = NAMESPACES[self.rng.usize(..NAMESPACES.len())];
        let spec = json!({"selector": selector, "minAvailable": min_available});
        let name = format!("budget-{at}");
        let kind = "PodDisruptionBudget";
        self.add("policy/v1", kind, namespace, &name, json!({"spec": spec}));
    }
}

fn owner(version: &str, kind: &str, name: &str) -> Value {
    json!({"apiVersion": version, "kind": kind, "name": name, "controller": true})
}
