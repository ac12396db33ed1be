//! Applies every printed fix to random clusters, lets simple models of the operators and of the
//! scheduler follow it, and runs `risks` again.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use fastrand::Rng;
use firebreak::base::object::Object;
use serde_json::{Value, json};

use crate::support::command::TempDir;
use crate::support::objects::items;
use crate::support::seeds::{cases, seeds};
use crate::support::topology::{CNPG, HOST, ZONE, risk_reasons};
use crate::support::upstream_crds::{problems, schemas};
use crate::support::world::World;

const SEVERITIES: [&str; 5] = ["Critical", "High", "Medium", "Low", "Unknown"];

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Postgres,
    Galera,
    Etcd,
}

/// One database named `db`, and the nodes around it.
#[derive(Clone)]
struct Cluster {
    kind: Kind,
    /// The zone of each node.
    zones: Vec<usize>,
    /// The custom resource or StatefulSet, followed by the user's own budgets.
    objects: Vec<Value>,
    /// The node of each member. The first is the primary.
    members: Vec<usize>,
    /// The topology key that each volume is tied to, if any.
    volume_key: Option<&'static str>,
}

impl Cluster {
    fn random(rng: &mut Rng) -> Self {
        let kind = rng.choice([Kind::Postgres, Kind::Postgres, Kind::Galera, Kind::Etcd]).unwrap();
        let zone_count = rng.usize(1..5);
        let zones: Vec<usize> = (0..rng.usize(2..10)).map(|_| rng.usize(..zone_count)).collect();
        let size = rng.choice([1, 2, 3, 3, 3, 4, 5]).unwrap();
        let mut world = World::default();
        match kind {
            Kind::Postgres => {
                let synchronous = rng.usize(..size.min(3));
                let mut spec = json!({"instances": size, "enablePDB": rng.bool()});
                if synchronous > 0 {
                    spec["postgresql"]["synchronous"] =
                        json!({"method": "any", "number": synchronous});
                }
                world.add_to_db(CNPG, "Cluster", "db", json!({"spec": spec}));
            }
            Kind::Galera => {
                let budget = rng.choice([
                    json!({"maxUnavailable": 1}),
                    json!({"minAvailable": 1}),
                    json!({"maxUnavailable": 0}),
                ]);
                let members = json!({"size": size, "affinity": {"antiAffinityTopologyKey": "none"}, "podDisruptionBudget": budget});
                world.add_to_db(
                    "pxc.percona.com/v1",
                    "PerconaXtraDBCluster",
                    "db",
                    json!({"spec": {"pxc": members}}),
                );
            }
            Kind::Etcd => {
                let metadata = json!({"annotations": {"firebreak.dev/database": "etcd"}});
                let spec =
                    json!({"replicas": size, "template": {"metadata": {"labels": {"app": "db"}}}});
                world.add_to_db(
                    "apps/v1",
                    "StatefulSet",
                    "db",
                    json!({"metadata": metadata, "spec": spec}),
                );
            }
        }
        for index in 0..rng.choice([0, 0, 0, 1, 1, 2]).unwrap() {
            world.budget(&format!("own-{index}"), &json!({"app": "db"}), rng.usize(..=size));
        }
        let members = (0..size).map(|_| rng.usize(..zones.len())).collect();
        let volume_key = rng.choice([None, None, Some(ZONE), Some(HOST)]).unwrap();
        Self { kind, zones, objects: world.objects, members, volume_key }
    }

    fn spec(&self) -> &Value {
        &self.objects[0]["spec"]
    }

    fn size(&self) -> usize {
        let field = ["/instances", "/pxc/size", "/replicas"][self.kind as usize];
        usize::try_from(self.spec().pointer(field).unwrap().as_u64().unwrap()).unwrap()
    }

    /// Returns the topology key of the required anti-affinity that the members get.
    fn rule(&self) -> Option<&str> {
        let spec = self.spec();
        match self.kind {
            Kind::Postgres => (spec["affinity"]["podAntiAffinityType"] == "required")
                .then(|| spec["affinity"]["topologyKey"].as_str().unwrap_or(HOST)),
            Kind::Galera => spec["pxc"]["affinity"]["antiAffinityTopologyKey"]
                .as_str()
                .filter(|key| *key != "none"),
            Kind::Etcd => {
                spec["template"]["spec"]["affinity"]["podAntiAffinity"][REQUIRED][0]["topologyKey"]
                    .as_str()
            }
        }
    }

    fn domain(&self, key: &str, node: usize) -> String {
        if key == ZONE { format!("z{}", self.zones[node]) } else { format!("n{node}") }
    }

    /// Starts the new members, and restarts the others in any order. A member stays where it is if
    /// it may. Fails if one has nowhere to go.
    fn reconcile(&mut self, rng: &mut Rng) -> Result<(), String> {
        let mut order: Vec<usize> = (0..self.size()).collect();
        rng.shuffle(&mut order[..self.members.len()]);
        for member in order {
            let present = self.members.get(member).copied();
            let fits = |node: &usize| {
                let mut others = (0..self.members.len()).filter(|other| *other != member);
                let is_same =
                    |key: &str, other: usize| self.domain(key, other) == self.domain(key, *node);
                self.rule().is_none_or(|key| !others.any(|other| is_same(key, self.members[other])))
                    && self.volume_key.zip(present).is_none_or(|(key, own)| is_same(key, own))
            };
            let free: Vec<usize> = (0..self.zones.len()).filter(fits).collect();
            let node = present.filter(fits).or_else(|| rng.choice(free));
            self.members.resize(self.members.len().max(member + 1), 0);
            self.members[member] = node.ok_or(format!("member {member} stays Pending"))?;
        }
        Ok(())
    }

    fn add_managed_budgets(&self, world: &mut World) {
        let mut add = |name: &str, labels: Value, mut spec: Value| {
            spec["selector"] = json!({"matchLabels": labels});
            let metadata =
                json!({"ownerReferences": [{"kind": self.objects[0]["kind"], "name": "db"}]});
            world.add_to_db(
                "policy/v1",
                "PodDisruptionBudget",
                name,
                json!({"metadata": metadata, "spec": spec}),
            );
        };
        if self.spec()["enablePDB"] == true {
            add(
                "db-primary",
                json!({"cnpg.io/instanceRole": "primary"}),
                json!({"minAvailable": 1}),
            );
            if self.size() > 2 {
                add(
                    "db",
                    json!({"cnpg.io/instanceRole": "replica"}),
                    json!({"minAvailable": self.size() - 2}),
                );
            }
        } else if self.kind == Kind::Galera {
            add("db-pxc", json!({"app": "db"}), self.spec()["pxc"]["podDisruptionBudget"].clone());
        }
    }

    fn findings(&self) -> Vec<Value> {
        let mut world = World::with_zones(&self.zones);
        match self.kind {
            Kind::Postgres => world.postgres("db", &self.members),
            Kind::Galera => world.galera("db", &self.members),
            Kind::Etcd => world.workload("StatefulSet", "db", &self.members),
        }
        world.objects.retain(|object| object["metadata"]["name"] != "db");
        world.objects.extend(self.objects.clone());
        for (index, node) in self.members.iter().enumerate() {
            let pod = format!("db-{index}");
            world.mount(&pod, self.volume_key.map(|key| (key, self.domain(key, *node))));
            if let Some(key) = self.rule() {
                world.repel(&pod, "db", key);
            }
        }
        self.add_managed_budgets(&mut world);
        world.findings("")
    }

    fn apply(&mut self, change: &Value) {
        let is_target = |object: &Value| {
            object["kind"] == change["object"]["kind"]
                && object["metadata"]["name"] == change["object"]["name"]
        };
        match (change["operation"].as_str().unwrap(), self.objects.iter().position(is_target)) {
            ("Create", None) => self.objects.push(change["manifest"].clone()),
            ("Delete", Some(index)) => drop(self.objects.remove(index)),
            ("Patch", Some(index)) => {
                let before = self.objects[index].clone();
                patch(&mut self.objects[index], change);
                assert_ne!(self.objects[index], before, "it was already there: {change}");
            }
            _ => panic!("the API server or an operator would undo {change}"),
        }
    }
}

fn patch(object: &mut Value, change: &Value) {
    if change["patchType"] == "merge" {
        json_patch::merge(object, &change["patch"]);
    } else {
        let operations: json_patch::Patch =
            serde_json::from_value(change["patch"].clone()).unwrap();
        json_patch::patch(object, &operations).unwrap();
    }
}

/// Calls `check` with each finding that has changes, all findings, and the cluster with those changes.
fn for_each_fix(mut check: impl FnMut(&Value, &[Value], Cluster, &mut Rng)) {
    // Each cluster takes a process, and so does each fix.
    for seed in seeds(cases().div_ceil(16).min(2_000)) {
        let rng = &mut Rng::with_seed(seed);
        let cluster = Cluster::random(rng);
        let before = cluster.findings();
        for finding in before.iter().filter(|finding| finding["changes"] != json!([])) {
            let mut fixed = cluster.clone();
            for change in items(&finding["changes"]) {
                fixed.apply(change);
            }
            let mut finding = finding.clone();
            finding["seed"] = json!(seed);
            check(&finding, &before, fixed, rng);
        }
    }
}

/// Ranks a finding by its reason. That of a single instance is lowered only until it gets replicas.
fn severity(finding: &Value) -> usize {
    static REASONS: LazyLock<Vec<(String, String)>> = LazyLock::new(risk_reasons);
    let (_, severity) = REASONS.iter().find(|(name, _)| finding["reason"] == *name).unwrap();
    SEVERITIES.iter().position(|name| severity == name).unwrap()
}

#[test]
fn every_fix_ends_its_finding_and_brings_none_as_severe() {
    let mut fixed_reasons = BTreeSet::new();
    for_each_fix(|finding, before, mut cluster, rng| {
        assert_eq!(cluster.reconcile(rng), Ok(()), "{finding}");
        assert_eq!(finding["restartsMembers"], cluster.rule().is_some(), "{finding}");
        for after in cluster.findings() {
            // A loss that took all members took their quorum too, and is reported only as the former.
            let worse = after["reason"].as_str().unwrap().replace("TakesQuorum", "TakesAllMembers");
            let is_new = before
                .iter()
                .all(|other| other["reason"] != after["reason"] && other["reason"] != worse);
            assert!(after["reason"] != finding["reason"], "not fixed: {finding}");
            assert!(!is_new || severity(&after) > severity(finding), "{finding}\nbrings {after}");
        }
        fixed_reasons.insert(finding["reason"].to_string());
    });
    assert!(fixed_reasons.len() >= 10, "only {fixed_reasons:?}");
}

#[test]
#[ignore = "needs upstream"]
fn every_patch_fits_the_crd_of_its_operator() {
    let schemas = schemas();
    let check = |mut resource: Value| {
        resource["metadata"]["generation"] = json!(1);
        let found = problems(&schemas, &Object::new(resource).unwrap());
        assert_eq!(found.unwrap_or_default(), [""; 0]);
    };
    for_each_fix(|_, _, cluster, _| check(cluster.objects[0].clone()));
    let apart = json!({"antiAffinityTopologyKey": "none"});
    let instances = json!({"instances": [{"name": "main", "replicas": 1}]});
    for (api_version, kind, spec) in [
        (CNPG, "Cluster", json!({"instances": 1, "affinity": {"topologyKey": ZONE}})),
        ("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", instances.clone()),
        ("pgv2.percona.com/v2", "PerconaPGCluster", instances),
        (
            "k8s.mariadb.com/v1alpha1",
            "MariaDB",
            json!({"replicas": 2, "galera": {"enabled": true}}),
        ),
        (
            "pxc.percona.com/v1",
            "PerconaXtraDBCluster",
            json!({"pxc": {"size": 1, "affinity": apart}}),
        ),
        (
            "ps.percona.com/v1",
            "PerconaServerMySQL",
            json!({"mysql": {"size": 1, "clusterType": "group-replication", "affinity": apart}}),
        ),
        (
            "psmdb.percona.com/v1",
            "PerconaServerMongoDB",
            json!({"replsets": [{"name": "rs0", "size": 1, "affinity": apart}]}),
        ),
    ] {
        let mut resource = json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": "db"}, "spec": spec});
        let findings = |resource: &Value| {
            let report = TempDir::with(&[("db.json", &resource.to_string())])
                .run(&["risks", "db.json", "-ojson"])
                .json();
            let about_nodes = items(&report["findings"])
                .iter()
                .filter(|finding| finding["reason"].as_str().unwrap().starts_with("Node"));
            // Percona's PostgreSQL has one PgBouncer by default, which has a finding of its own.
            about_nodes
                .filter(|finding| finding["severity"] != "Low")
                .filter(|finding| !finding["fix"].as_str().unwrap().starts_with("for the proxy"))
                .cloned()
                .collect::<Vec<_>>()
        };
        let finding = findings(&resource).remove(0);
        let [change] = items(&finding["changes"]) else { panic!("{finding}") };
        patch(&mut resource, change);
        assert_eq!(findings(&resource), [] as [Value; 0], "{resource}");
        check(resource);
    }
}
