//! Verdicts where a chaos tool does not do what its object says: it ignores input, falls back to a
//! wider selection, or waits between rounds. The expectations follow the tools' sources.

mod chaosblade;
mod litmus;
mod memory;
mod unsupported;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::{Enforcement, PolicySet, Violation};
use firebreak::model::inventory::{Inventory, Origin, find_live};
use serde_json::{Value, json};

use crate::support::world::World;

const ALLOWED: [&str; 0] = [];

/// A cluster and its policies. In the namespace `shop`, all with the label `part: store`:
///
/// - the Deployment `web`, with `web-0` to `web-3`;
/// - the StatefulSet `queue`, with `queue-0` to `queue-3`;
/// - the CloudNativePG cluster `pg`, with the primary `pg-0`, `pg-1` and `pg-2`.
///
/// A pod runs on the node with its number. No container has a memory limit.
struct Shop {
    objects: Vec<Value>,
    policies: Vec<Object>,
}

impl Shop {
    fn new() -> Self {
        let mut all = vec![json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
                "metadata": {"name": "pg", "namespace": "shop"}, "spec": {"instances": 3},
                "status": {"phase": "Cluster in healthy state", "currentPrimary": "pg-0",
                    "targetPrimary": "pg-0", "readyInstances": 3,
                    "conditions": [{"type": "Ready", "status": "True"}]}})];
        for number in 0..4 {
            let labels = json!({"zone": format!("z{number}")});
            all.push(json!({"apiVersion": "v1", "kind": "Node",
                "metadata": {"name": format!("node-{number}"), "labels": labels}}));
            let hash = json!({"pod-template-hash": "5d8f7"});
            all.push(pod("web", number, ["apps/v1", "ReplicaSet", "web-5d8f7"], hash));
            all.push(pod("queue", number, ["apps/v1", "StatefulSet", "queue"], json!({})));
        }
        for (number, role) in ["primary", "replica", "replica"].iter().enumerate() {
            let labels = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance",
                "cnpg.io/instanceRole": role});
            let owner = ["postgresql.cnpg.io/v1", "Cluster", "pg"];
            all.push(pod("pg", number, owner, labels));
        }
        Self { objects: all, policies: World::from_yaml(BUILT_IN_POLICIES).to_objects() }
    }

    fn with(mut self, object: Value) -> Self {
        self.objects.push(object);
        self
    }

    /// Returns the verdict on the creation of an object.
    fn judge(&self, object: &Value) -> Verdict {
        let object = Object::new(object.clone()).unwrap();
        self.judge_request(&Request::create(object, User::named("engineer")))
    }

    fn judge_request(&self, request: &Request) -> Verdict {
        let all = self.objects.iter().cloned();
        let all: Vec<Object> = all.map(|it| Object::new(it).unwrap()).collect();
        let inventory = Inventory::from_objects(&all, Origin::Recorded);
        let live = find_live(&all, &inventory);
        let policies = PolicySet::compile(&self.policies).unwrap();
        judge(&inventory.with_live(live), &policies, request, examples::now())
    }

    /// Returns the reasons for which an object is denied, sorted.
    fn reasons(&self, object: &Value) -> Vec<String> {
        let verdict = self.judge(object);
        let denied = verdict.enforced(Enforcement::Deny);
        let mut reasons: Vec<String> = denied.map(|it| it.reason_name().to_owned()).collect();
        reasons.sort();
        reasons.dedup();
        reasons
    }

    fn violation(&self, object: &Value, reason: &str) -> Violation {
        let verdict = self.judge(object);
        let found = verdict.violations.iter().find(|it| it.reason_name() == reason);
        let found = found.unwrap_or_else(|| panic!("no {reason}: {}", verdict.explain()));
        found.clone()
    }

    /// Asserts that a violation points to a field that ends with `field`, and has this advice.
    #[track_caller]
    fn assert_remedy(&self, object: &Value, reason: &str, field: &str, advice: &str) {
        let violation = self.violation(object, reason);
        let fits = violation.field.ends_with(field) && violation.remedy.plain().contains(advice);
        assert!(fits, "at {}: {}", violation.field, violation.remedy.plain());
    }

    /// Returns the number of pods that an object can hit at once.
    fn pods_hit(&self, object: &Value) -> u32 {
        self.judge(object).assessment.unwrap().blast.pods
    }

    fn warns(&self, object: &Value, text: &str) -> bool {
        let warnings = self.judge(object).warnings;
        warnings.iter().any(|it| it.plain().contains(text))
    }
}

fn pod(app: &str, number: usize, [api, kind, owner]: [&str; 3], mut labels: Value) -> Value {
    labels["app"] = json!(app);
    labels["part"] = json!("store");
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("{app}-{number}"), "namespace": "shop", "labels": labels,
            "ownerReferences": [{"apiVersion": api, "kind": kind, "name": owner, "controller": true}]},
        "spec": {"nodeName": format!("node-{number}"), "containers": [{"name": "main"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

/// Returns a ChaosEngine with one fault, for the pods of this label and owner kind.
fn engine(fault: &str, label: &str, kind: &str, variables: &[(&str, &str)]) -> Value {
    let variable = |(name, value): &(&str, &str)| json!({"name": name, "value": value});
    let env: Vec<Value> = variables.iter().map(variable).collect();
    json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "metadata": {"name": "drill", "namespace": "shop"},
        "spec": {"appinfo": {"appns": "shop", "applabel": label, "appkind": kind},
            "experiments": [{"name": fault, "spec": {"components": {"env": env}}}]}})
}

/// Returns a ChaosBlade with one experiment, given as `scope target action`.
fn blade(action: &str, matchers: &[(&str, &str)]) -> Value {
    let parts: Vec<&str> = action.split(' ').collect();
    let matchers = [&[("namespace", "shop")], matchers].concat();
    let matcher = |(name, value): &(&str, &str)| json!({"name": name, "value": [value]});
    let matchers: Vec<Value> = matchers.iter().map(matcher).collect();
    json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade", "metadata": {"name": "drill"},
        "spec": {"experiments": [
            {"scope": parts[0], "target": parts[1], "action": parts[2], "matchers": matchers}]}})
}
