//! The text of a verdict: its advice is safe to follow, and it does not repeat itself.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::assert_output;

const SECOND_REPLICA: &str = "give it a second replica";

fn deployment(name: &str, image: &str, has_claim: bool) -> Value {
    let labels = json!({"app": name, "tier": "back"});
    let mut pod = json!({"containers": [{"name": "main", "image": image, "ports": [{"containerPort": 5432}]}]});
    if has_claim {
        pod["volumes"] = json!([{"name": "data", "persistentVolumeClaim": {"claimName": name}}]);
    }
    json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": "shop"},
        "spec": {"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}})
}

/// Checks the kill of one pod of any of the workloads.
fn check(workloads: &[Value], flags: &[&str]) -> CommandOutput {
    let kill = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "one", "namespace": "shop"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["shop"]}}});
    let documents: Vec<String> = workloads.iter().chain([&kill]).map(Value::to_string).collect();
    TempDir::with(&[("all.yaml", &documents.join("\n---\n"))])
        .run(&[&["check", "."], flags].concat())
}

#[test]
fn second_replica_is_advised_only_where_it_starts_no_second_server() {
    let cluster = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "pg", "namespace": "shop"}, "spec": {"instances": 1}});
    for workload in [deployment("web", "example.com/web:1", false), cluster] {
        assert_output(&check(&[workload], &[]), 1, &[SECOND_REPLICA]);
    }
    for (image, has_claim) in
        [("postgres:16", true), ("postgres:16", false), ("getmeili/meilisearch:v1", true)]
    {
        let output = check(&[deployment("notes", image, has_claim)], &[]);
        assert_output(&output, 1, &["scaling it up would not copy the data"]);
        assert!(!output.out.contains(SECOND_REPLICA), "{}", output.out);
    }
}

#[test]
fn each_limit_has_one_paragraph_and_json_stays_complete() {
    for image in ["example.com/web:1", "postgres:16"] {
        let workload = |index| deployment(&format!("part{index}"), image, true);
        let workloads: Vec<Value> = (0..12).map(workload).collect();
        let output = check(&workloads, &[]);
        let expected =
            ["and pods of 9 more workloads", "limit minHealthy: violated for 12 workloads"];
        assert_output(&output, 1, &expected);
        for once in ["MinHealthyBreached", "MaxShareExceeded"] {
            assert_eq!(output.out.matches(once).count(), 1, "{}", output.out);
        }
        assert!(output.out.matches("warning:").count() <= 2, "{}", output.out);
        assert!(output.out.lines().count() < 40 && !output.out.contains("part9"), "{}", output.out);
        let json = check(&workloads, &["-ojson"]).out;
        assert!(json.contains("0 of 1 healthy pods of Deployment shop/part9"), "{json}");
    }
}

#[test]
fn few_workloads_are_all_listed() {
    let workload = |index| deployment(&format!("part{index}"), "example.com/web:1", false);
    let output = check(&(0..5).map(workload).collect::<Vec<_>>(), &[]);
    assert_output(&output, 1, &["it can hit 1 of 1 pods of Deployment shop/part4"]);
    assert_eq!(output.out.matches("  MinHealthyBreached").count(), 5, "{}", output.out);
    assert_eq!(output.out.matches("change the target").count(), 1, "{}", output.out);
}
