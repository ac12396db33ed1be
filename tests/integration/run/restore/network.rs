//! A drill blocks the ports of databases for its pods, and never widens another policy.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{ALL, CNPG, CRUNCHY, Drill, SCRATCH};
use crate::support::fake_api::path_of;

impl Drill {
    /// Returns the run's NetworkPolicies.
    pub(super) fn policies(&self) -> Vec<Value> {
        self.find(|object| {
            object["kind"] == "NetworkPolicy" && object["metadata"]["ownerReferences"].is_array()
        })
    }

    fn policy_types(&self) -> Value {
        let policies = self.policies();
        policies.iter().map(|policy| policy["spec"]["policyTypes"][0].clone()).collect()
    }

    fn isolation(&self) -> String {
        let status = self.status();
        let mut checks = status["checks"].as_array().unwrap().iter();
        let check = checks.find(|check| check["name"] == "NetworkIsolation");
        check.unwrap()["seen"].as_str().unwrap().to_owned()
    }
}

fn policy(policy_type: &str, labels: &Value) -> Value {
    json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
        "metadata": {"name": "own", "namespace": "db"},
        "spec": {"podSelector": {"matchLabels": labels}, "policyTypes": [policy_type]}})
}

#[tokio::test(start_paused = true)]
async fn policy_blocks_database_ports_from_before_the_instance_until_its_pods_are_gone() {
    for database in ALL {
        let drill = Drill::new(database, &json!({}));
        let ports = json!([{"containerPort": 7777}, {"containerPort": 443}]);
        let member = json!({"spec": {"containers": [{"name": "main", "ports": ports}]}});
        drill.cluster.patch("/api/v1/namespaces/db/pods/ledger-0", &member);
        drill.succeed().await;
        let history = drill.cluster.history();
        let position = |event: &str, name: &str| {
            let mut changes = history.iter();
            changes
                .position(|change| change.event == event && path_of(&change.object).ends_with(name))
                .unwrap()
        };
        assert!(position("ADDED", "-egress") < position("ADDED", SCRATCH));
        assert!(position("DELETED", "pods/scratch-0") < position("DELETED", "-egress"));
        let spec = &history[position("ADDED", "-egress")].object["spec"];
        let pod = &history[position("ADDED", "pods/scratch-0")].object;
        for (key, value) in spec["podSelector"]["matchLabels"].as_object().unwrap() {
            assert_eq!(&pod["metadata"]["labels"][key], value);
        }
        let is_allowed = |port: u64| {
            let mut ranges = spec["egress"][1]["ports"].as_array().unwrap().iter();
            ranges.any(|range| {
                (range["port"].as_u64()..=range["endPort"].as_u64()).contains(&Some(port))
            })
        };
        let allowed = [5432, 3306, 7777, 443, 9000, 8432].map(is_allowed);
        assert_eq!(allowed, [false, false, false, true, true, true]);
        // Nothing enforces policies on the loopback interface.
        assert!(drill.isolation().starts_with("not "), "{}", drill.isolation());
    }
}

#[tokio::test(start_paused = true)]
async fn policy_is_not_added_where_it_would_widen_another() {
    let restore_job = json!({"postgres-operator.crunchydata.com/pgbackrest-restore": ""});
    let consent = json!({"firebreak.dev/allow-drills": "true"});
    for (own, added) in [
        (policy("Egress", &json!({"app": "web"})), json!(["Egress", "Ingress"])),
        (policy("Ingress", &json!({})), json!(["Egress"])),
        (policy("Egress", &json!({})), json!([])),
        (policy("Egress", &restore_job), json!([])),
        (cilium(&json!({"ingress": [{}]}), &json!({})), json!(["Egress"])),
        (cilium(&json!({"egress": [{}]}), &consent), json!([])),
    ] {
        let drill = Drill::new(CRUNCHY, &json!({}));
        drill.put(&own);
        drill.run(drill.created()).await;
        assert_eq!(drill.policy_types(), added, "{own}");
        let names_it = drill.isolation().contains("db/own, which decides instead");
        assert_eq!(names_it, added == json!([]), "{}", drill.isolation());
    }
}

#[tokio::test(start_paused = true)]
async fn policy_is_withdrawn_when_another_starts_to_isolate_the_pods() {
    let drill = Drill::new(CNPG, &json!({}));
    let own = policy("Egress", &json!({}));
    drill
        .run(async {
            drill.created().await;
            drill.start_pod(&json!({"phase": "Pending"}));
            drill.put(&own);
            sleep(Duration::from_secs(15)).await;
        })
        .await;
    assert_eq!(drill.policy_types(), json!(["Ingress"]));
    assert!(drill.cluster.get(&path_of(&own)).is_some());
    assert!(drill.isolation().starts_with("not in force"), "{}", drill.isolation());
}

#[tokio::test(start_paused = true)]
async fn drill_runs_without_the_permission_for_policies_and_says_so() {
    let drill = Drill::new(CNPG, &json!({}));
    drill.cluster.reject_writes("networkpolicies", 403);
    drill.succeed().await;
    assert_eq!(drill.result(), "Passed Restored");
    assert!(drill.isolation().starts_with("not in force: failed to create"));
}

fn cilium(spec: &Value, annotations: &Value) -> Value {
    json!({"apiVersion": "cilium.io/v2", "kind": "CiliumNetworkPolicy",
        "metadata": {"name": "own", "namespace": "db", "annotations": annotations}, "spec": spec})
}

#[tokio::test(start_paused = true)]
async fn drill_that_cannot_be_isolated_needs_consent() {
    let drill = Drill::new(CNPG, &json!({}));
    drill.put(&cilium(&json!({"egress": [{}]}), &json!({})));
    drill.run(drill.closed()).await;
    assert_eq!(drill.result(), "Error NotIsolated");
    assert!(drill.status()["message"].as_str().unwrap().contains("allow-drills=true"));
}
