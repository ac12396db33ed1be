//! Verdicts on faults that affect part of the traffic, and on narrower versions of any fault.

mod drill;
mod monotonic;
mod partitions;
mod stalls;

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin, find_live};
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, namespace, to_objects};
use crate::support::world::World;

/// Name, size and database engine of each group. Member 0 of `pg` and of `mysql` is the primary.
const GROUPS: [(&str, usize, &str); 5] = [
    ("pg", 3, "postgresql"),
    ("mysql", 5, "mysql"),
    ("zk", 3, "zookeeper"),
    ("kv", 4, "etcd"),
    ("web", 4, ""),
];

fn members(group: &str) -> Vec<String> {
    let size = GROUPS.iter().find(|it| it.0 == group).unwrap().1;
    (0..size).map(|at| format!("{group}-{at}")).collect()
}

fn ip_of(pod: &str) -> String {
    let (group, index) = pod.split_once('-').unwrap();
    let subnet = GROUPS.iter().position(|it| it.0 == group).unwrap();
    format!("10.0.{subnet}.1{index}")
}

fn world() -> Vec<Value> {
    let mut all = vec![namespace("shop")];
    for (group, size, engine) in GROUPS {
        let mut metadata = json!({"name": group, "namespace": "shop"});
        let has_primary = ["pg", "mysql"].contains(&group);
        if !engine.is_empty() {
            metadata["annotations"] = json!({"firebreak.dev/database": engine});
        }
        all.push(json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata,
            "spec": {"replicas": size}, "status": {"replicas": size, "readyReplicas": size}}));
        for (at, name) in members(group).iter().enumerate() {
            let mut labels = json!({"env": "prod", "app": group, "name": name});
            if has_primary {
                labels["role"] = json!(if at == 0 { "primary" } else { "replica" });
            }
            let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": group, "controller": true});
            all.push(json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": name, "namespace": "shop", "labels": labels, "ownerReferences": [owner]},
                "spec": {"nodeName": format!("node-{at}"), "containers": [{"name": "main"}]},
                "status": {"phase": "Running", "podIP": ip_of(name),
                    "conditions": [{"type": "Ready", "status": "True"}]}}));
        }
    }
    all
}

/// Returns the world in which `pg` and `mysql` declare these replication modes.
fn synchronous_world(pg: &str, mysql: &str) -> Vec<Value> {
    let mut all = world();
    for (name, mode) in [("pg", pg), ("mysql", mysql)] {
        let set = all.iter_mut().find(|object| object["metadata"]["name"] == name);
        set.unwrap()["metadata"]["annotations"]["firebreak.dev/synchronous"] = json!(mode);
    }
    all
}

/// Builds the inventory of these objects. The chaos objects among them are live.
fn inventory(objects: Vec<Value>) -> Inventory {
    let objects = to_objects(objects);
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let live = find_live(&objects, &inventory);
    inventory.with_active(live.experiments)
}

fn default_policies() -> PolicySet {
    let read = ManifestReader::default().read_text("default", BUILT_IN_POLICIES);
    let policies: Vec<Object> = read.manifests.into_iter().map(|it| it.object).collect();
    PolicySet::compile(&policies).unwrap()
}

fn policy(limits: &Value) -> PolicySet {
    let policy = blast_radius_policy("limits", &json!({"limits": limits}));
    World::new([policy]).policies()
}

fn verdict(object: Value, inventory: &Inventory, policies: &PolicySet) -> Verdict {
    let request = Request::create(Object::new(object).unwrap(), User::named("engineer"));
    judge(inventory, policies, &request, now())
}

fn reasons(verdict: &Verdict) -> BTreeSet<&'static str> {
    verdict.violations.iter().map(|it| it.reason.name()).collect()
}
