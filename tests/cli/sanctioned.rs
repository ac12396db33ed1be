//! SanctionedExperiments are judged like the chaos that their runs will create.

use serde_json::{Value, json};

use crate::support::command::TempDir;
use crate::support::source::source;

fn experiment(fault: &Value) -> Value {
    let mut spec = json!({"hypothesis": "x", "workload": {"kind": "Deployment", "name": "web"}});
    spec.as_object_mut()
        .unwrap()
        .extend(fault.as_object().unwrap().clone());
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "shop",
            "annotations": {"firebreak.dev/scenario": "pod_failure"}},
        "spec": spec})
}

fn deletes(count: u32) -> Value {
    experiment(&json!({"native": {"podDelete": {"count": count}}}))
}

fn fails_for(duration: &str) -> Value {
    experiment(
        &json!({"template": {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": duration,
            "selector": {"labelSelectors": {"app": "web"}}}}}),
    )
}

/// Returns a directory with the experiment, and a Deployment of three pods in `shop.yaml`.
fn files(experiment: &Value) -> TempDir {
    let shop = source("docs/quick-start/shop.yaml").text;
    TempDir::with(&[
        ("drill.json", &experiment.to_string()),
        ("shop.yaml", &shop),
    ])
}

/// Returns the exit code of `check`, and the reason and field of each violation.
fn check(experiment: &Value, others: &[&str]) -> (Option<i32>, Vec<String>) {
    let ended =
        files(experiment).run(&[&["check", "drill.json", "--format=json"], others].concat());
    let report = ended.json();
    let violations = report["results"][0]["violations"]
        .as_array()
        .unwrap()
        .iter();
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
    for others in [&["shop.yaml"][..], &[]] {
        assert_eq!(check(&fails_for("1m"), others), (Some(0), Vec::new()));
        assert_eq!(
            check(&fails_for("2h"), others),
            denied("DurationExceeded spec.template.spec.duration")
        );
    }
}

#[test]
fn experiment_without_its_target_is_reported_as_not_fully_judged() {
    let dir = files(&deletes(2));
    let warned = dir.run(&["check", "drill.json"]);
    assert_eq!(warned.code, Some(0), "{}", warned.describe());
    assert!(warned.out.contains("specify --world"), "{}", warned.out);
    let required = dir.run(&["check", "drill.json", "--require-world"]);
    assert_eq!(required.code, Some(2), "{}", required.describe());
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
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": {"limits": {"minHealthy": minimum}}});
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
        (
            1,
            &[][..],
            "not judged (target not found); no passed run found",
        ),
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
