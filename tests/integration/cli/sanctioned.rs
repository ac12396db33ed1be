//! SanctionedExperiments are judged like the chaos that their runs will create.

use serde_json::{Value, json};

use crate::support::command::TempDir;
use crate::support::objects::blast_radius_policy;
use crate::support::source::{root, source};

fn experiment(fault: &Value) -> Value {
    let mut spec = json!({"hypothesis": "x", "workload": {"kind": "Deployment", "name": "web"}});
    spec.as_object_mut().unwrap().extend(fault.as_object().unwrap().clone());
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "shop",
            "annotations": {"firebreak.dev/scenario": "pod_failure"}},
        "spec": spec})
}

fn deletes(count: u32) -> Value {
    experiment(&json!({"native": {"podDelete": {"count": count}}}))
}

fn fails_for(duration: &str) -> Value {
    experiment(&json!({"template": {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": duration,
            "selector": {"labelSelectors": {"app": "web"}}}}}))
}

/// Returns a directory with the experiment, and a Deployment of three pods in `shop.yaml`.
fn files(experiment: &Value) -> TempDir {
    let shop = source("tests/data/web-shop.yaml").text;
    TempDir::with(&[("drill.json", &experiment.to_string()), ("shop.yaml", &shop)])
}

/// Returns the exit code of `check`, and the reason and field of each violation.
fn check(experiment: &Value, others: &[&str]) -> (Option<i32>, Vec<String>) {
    let ended =
        files(experiment).run(&[&["check", "drill.json", "--format=json"], others].concat());
    let report = ended.json();
    let violations = report["results"][0]["violations"].as_array().unwrap().iter();
    let describe = |it: &Value| format!("{} {}", it["reason"], it["field"]).replace('"', "");
    (ended.code, violations.map(describe).collect())
}

#[test]
fn check_denies_an_experiment_whose_runs_would_be_denied() {
    let denied = |violation: &str| (Some(1), vec![violation.to_owned()]);
    assert_eq!(check(&deletes(1), &["shop.yaml"]), (Some(0), Vec::new()));
    assert_eq!(
        check(&deletes(2), &["shop.yaml"]),
        denied("MaxShareExceeded spec.native.podDelete.count")
    );
    // Without its pods, an experiment is not judged in full, which the exit code says first.
    for (others, if_allowed, if_denied) in [(&["shop.yaml"][..], 0, 1), (&[], 2, 2)] {
        assert_eq!(check(&fails_for("1m"), others), (Some(if_allowed), Vec::new()));
        assert_eq!(
            check(&fails_for("2h"), others),
            (Some(if_denied), vec!["DurationExceeded spec.template.spec.duration".to_owned()])
        );
    }
}

#[test]
fn experiment_without_its_target_is_reported_as_not_fully_judged() {
    let dir = files(&deletes(2));
    let failed = dir.run(&["check", "drill.json"]);
    assert_eq!(failed.code, Some(2), "{}", failed.describe());
    assert!(failed.out.contains("specify --world"), "{}", failed.out);
    let mut protected = deletes(1);
    protected["metadata"]["namespace"] = json!("kube-system");
    assert_eq!(check(&protected, &[]).1, ["ProtectedTarget spec.targets"]);
}

#[test]
fn plan_measures_the_runs_of_an_experiment() {
    let plan = files(&deletes(2)).run(&["plan", "drill.json", "shop.yaml", "--format=json"]);
    let result = &plan.json()["results"][0];
    assert_eq!(result["object"]["kind"], "SanctionedExperiment");
    assert_eq!(result["groups"][0]["hits"], 2);
}

#[test]
fn review_finds_an_experiment_that_is_newly_denied() {
    let dir = files(&deletes(2));
    for (file, minimum) in [("before.json", 1), ("after.json", 3)] {
        let policy = blast_radius_policy("baseline", &json!({"limits": {"minHealthy": minimum}}));
        dir.add(file, &policy.to_string());
    }
    let versions = ["--from", "before.json", "--to", "after.json"];
    let review = dir.run(&[&["review", "drill.json", "shop.yaml"][..], &versions].concat());
    assert_eq!(review.code, Some(1), "{}", review.describe());
    assert!(review.out.contains("MinHealthyBreached"), "{}", review.out);
}

#[test]
fn dr_coverage_separates_existing_allowed_and_passed() {
    let run = |name: &str, at: &str, status: Value| {
        let mut run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": name, "namespace": "shop"}, "spec": {"experiment": "drill"}, "status": status});
        run["status"]["timeline"] = json!([{"at": at, "phase": "Closed"}]);
        run
    };
    let runs = json!({"apiVersion": "v1", "kind": "List", "items": [
        run("a", "2026-01-01T00:00:00Z", json!({"outcome": "Passed"})),
        run("b", "2026-02-01T00:00:00Z", json!({"outcome": "Failed"})),
        run("c", "2026-03-01T00:00:00Z", json!({"outcome": "Passed", "injection": {"verified": false}})),
    ]});
    let list = json!([super::schedule::scenario("Pod failure", &[])]);
    let cases = [
        (1, &[][..], "not judged (target not found); no passed run found"),
        (1, &["shop.yaml"], "would be allowed; no passed run found"),
        (
            2,
            &["shop.yaml", "runs.json"],
            "would be denied (MaxShareExceeded); last passed at 2026-01-01T00:00:00Z",
        ),
    ];
    for (count, others, expected) in cases {
        let dir = files(&deletes(count));
        dir.add("list.json", &list.to_string());
        dir.add("runs.json", &runs.to_string());
        let ended = dir.run(&[&["dr", "coverage", "list.json", "drill.json"], others].concat());
        let expected = format!("has experiment shop/drill; {expected}");
        assert!(ended.out.contains(&expected), "{}", ended.describe());
    }
}

/// Checks an experiment in `db` against databases without an operator. Returns the whole result.
fn check_in_db(spec: &Value) -> Value {
    let mut drill = experiment(spec);
    drill["metadata"]["namespace"] = json!("db");
    let dir = files(&drill);
    dir.add("world.yaml", &source("tests/data/without-operators.yaml").text);
    let ended = dir.run(&["check", "drill.json", "--world=world.yaml", "--format=json"]);
    ended.json()["results"][0].take()
}

#[test]
fn check_explains_why_an_experiment_cannot_run() {
    let delete = json!({"podDelete": {}});
    let cases = [
        ("StatefulSet ledger", &delete, "annotate it with firebreak.dev/database"),
        ("StatefulSet ledger", &delete, "the annotation firebreak.dev/role-label"),
        ("StatefulSet legder", &delete, "does not exist; did you mean `ledger`?"),
        ("Deployment api", &json!({"podDelete": {"count": 5}}), "change the number of pods to hit"),
        ("Deployment api", &json!({"podDelete": {"count": 4}}), "lets the run take it down"),
        (
            "StatefulSet mysql",
            &json!({"scale": {"by": 1, "duration": "1m"}}),
            "name the one to scale: mysql-primary, mysql-secondary",
        ),
    ];
    for (target, native, fix) in cases {
        let (kind, name) = target.split_once(' ').unwrap();
        let result =
            check_in_db(&json!({"workload": {"kind": kind, "name": name}, "native": native}));
        let warnings = result["warnings"].as_array().unwrap().iter();
        let mut warnings = warnings.filter_map(Value::as_str);
        // A cluster may have the workload or the role label that the files lack.
        let is_certain = !fix.ends_with("role-label") && name != "legder";
        let explains =
            |it: &str| it.starts_with("it cannot run: ") == is_certain && it.ends_with(fix);
        assert!(warnings.any(explains), "{fix}: {result:#}");
    }
}

#[test]
fn database_goes_by_the_name_of_any_of_its_workloads() {
    for name in ["mysql", "mysql-primary", "mysql-secondary"] {
        let target = json!({"kind": "StatefulSet", "name": name});
        let result = check_in_db(
            &json!({"workload": null, "database": target, "native": {"podDelete": {}}}),
        );
        let text = result.to_string();
        assert!(text.contains("1 of 3 pods of StatefulSet db/mysql "), "{text}");
        assert!(!text.contains("cannot run"), "{text}");
        assert_eq!(result["violations"], json!([]));
    }
}

#[test]
fn documented_policy_allows_a_failover_but_not_by_eviction() {
    let page = source("docs/guides/policies.md").text;
    let policy = page.split("```yaml\n").nth(1).unwrap();
    let backup = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup",
        "metadata": {"name": "monday", "namespace": "databases"}, "spec": {"cluster": {"name": "pg-eu"}},
        "status": {"phase": "completed", "stoppedAt": "2026-11-23T02:00:00Z"}});
    let world = format!("--world={}", root().join("examples/world").display());
    for (how, is_refused) in [("Delete", false), ("Evict", true)] {
        let target = json!({"kind": "Cluster", "name": "pg-eu", "namespace": "databases"});
        let dir = files(&experiment(&json!({"workload": null, "database": target,
            "targets": "Primary", "native": {"podDelete": {"how": how}}})));
        dir.add("policy.yaml", policy.split("```").next().unwrap());
        dir.add("backup.json", &backup.to_string());
        // Under the edition, an experiment in another namespace would need consent.
        let path = dir.path().join("drill.json");
        let mut drill: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        drill["metadata"]["namespace"] = json!("databases");
        dir.add("drill.json", &drill.to_string());
        let inputs = ["--policy=policy.yaml", "--world=backup.json", "--now=2026-11-23T10:00:00Z"];
        let ended = dir.run(&[&["check", "drill.json", &world][..], &inputs].concat());
        assert_eq!(ended.code, Some(if is_refused { 2 } else { 0 }), "{}", ended.describe());
        assert!(ended.out.contains("pg-eu-1"), "{}", ended.out);
        let warning = "it cannot run: PodDisruptionBudget databases/pg-eu-primary forbids";
        assert_eq!(ended.out.contains(warning), is_refused, "{}", ended.out);
    }
}

#[test]
fn missing_backup_counts_in_no_command_if_the_run_takes_one() {
    let world = format!("--world={}", root().join("examples/world").display());
    let policy =
        blast_radius_policy("p", &json!({"limits": {"database": {"backup": {"maxAge": "1d"}}}}));
    let target = json!({"kind": "Cluster", "name": "pg-eu", "namespace": "databases"});
    for (before, is_stale) in [("Never", true), ("IfStale", false), ("Always", false)] {
        let mut drill = experiment(&json!({"workload": null, "database": target,
            "backup": {"before": before}, "native": {"podDelete": {}}}));
        drill["metadata"]["namespace"] = json!("databases");
        let dir = files(&drill);
        dir.add("policy.yaml", &policy.to_string());
        let inputs = ["drill.json", &world, "--policy=policy.yaml", "--now=2027-06-01T10:00:00Z"];
        for command in [&["check"][..], &["audit"], &["exempt", "--for=1h", "--reason=x"]] {
            let ended = dir.run(&[command, &inputs].concat());
            let context = format!("{before} {command:?}: {}", ended.describe());
            assert_eq!(ended.out.contains("BackupStale"), is_stale, "{context}");
            assert!(is_stale || ended.code == Some(0), "{context}");
        }
    }
}

#[test]
fn template_that_cannot_be_pinned_gets_a_warning_with_a_fix() {
    let namespace = "eql-cnpg-cluster-projvol";
    let name = "eql-storage-postgresql-cluster";
    let world = format!("--world={}", root().join("examples/world").display());
    let probe = json!({"name": "ok", "type": "cmdProbe", "mode": "EOT", "cmdProbe/inputs": {"command": "true"}});
    for (fault, fix) in [
        (json!({"name": "pod-network-partition"}), "; use spec.native"),
        (
            json!({"name": "pod-delete", "spec": {"probe": [probe]}}),
            "remove spec.template.spec.experiments[0].spec.probe[0], because",
        ),
    ] {
        let engine = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "spec": {"engineState": "active", "experiments": [fault],
                "appinfo": {"appns": namespace, "applabel": format!("cnpg.io/cluster={name}")}}});
        let mut drill = experiment(&json!({}));
        drill["metadata"]["namespace"] = json!(namespace);
        drill["spec"] = json!({"hypothesis": "x", "targets": "Replicas", "template": engine,
            "database": {"kind": "Cluster.postgresql.cnpg.io", "name": name}});
        let checked = files(&drill).run(&["check", "drill.json", &world]);
        assert!(
            checked.out.contains("it cannot run") && checked.out.contains(fix),
            "{}",
            checked.describe()
        );
    }
}
