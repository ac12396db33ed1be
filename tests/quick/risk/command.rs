//! Inputs, formats and exit codes.

use firebreak::base::object::Object;
use firebreak::chaos::ReferencedObjects;
use firebreak::run::sanctioned::CompiledExperiment;
use serde_json::json;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::objects::items;
use crate::support::source::root;
use crate::support::topology::{CNPG, NOW};
use crate::support::world::World;

fn on_examples(arguments: &[&str]) -> CommandOutput {
    let inputs = ["--world=examples/world", "--world=src/cli/report/assets/demo/history.yaml", NOW];
    firebreak_command(arguments).args(inputs).current_dir(root()).output().unwrap().into()
}

#[track_caller]
fn assert_shows(output: &CommandOutput, code: i32, text: &str) {
    assert!(
        output.code == Some(code) && output.describe().contains(text),
        "{text}: {}",
        output.describe()
    );
}

#[test]
fn findings_are_sorted_and_have_evidence_a_fix_and_a_valid_experiment() {
    let report = on_examples(&["risks", "-ojson"]).json();
    let findings = items(&report["findings"]);
    let order = ["Critical", "High", "Medium", "Low", "Unknown"];
    assert!(findings.len() > 20);
    assert!(
        findings
            .is_sorted_by_key(|finding| order.iter().position(|name| finding["severity"] == *name))
    );
    for finding in findings {
        assert!(finding["evidence"][0].is_string() && finding["fix"] != "", "{finding}");
        // No native fault takes a member together with its operator, or should prove that data is lost.
        let needs_experiment = finding["severity"] != "Unknown"
            && finding["reason"] != "DataNotPersistent"
            && !finding["reason"].as_str().unwrap().ends_with("DelaysFailover");
        assert!(finding["experiment"].is_object() || !needs_experiment, "{finding}");
        let manifest = &finding["experiment"]["manifest"];
        if !manifest.is_null() {
            let errors = CompiledExperiment::compile(
                &Object::new(manifest.clone()).unwrap(),
                ReferencedObjects::NONE,
            )
            .err();
            assert!(errors.is_none(), "{manifest}: {errors:?}");
        }
    }
}

#[test]
fn every_format_and_the_period_report_have_the_same_findings() {
    let report = on_examples(&["risks", "-ojson"]).json();
    let reasons: Vec<_> =
        items(&report["findings"]).iter().map(|finding| &finding["reason"]).collect();
    let sarif = &on_examples(&["risks", "-osarif"]).json()["runs"][0];
    assert_eq!(
        items(&sarif["results"]).iter().map(|result| &result["ruleId"]).collect::<Vec<_>>(),
        reasons
    );
    assert!(items(&sarif["tool"]["driver"]["rules"]).iter().all(|rule| rule["help"].is_object()));
    assert_eq!(
        on_examples(&["report", "--since=30d", "-ojson"]).json()["risks"]["summary"],
        report["summary"]
    );
    for command in [
        "risks --all --fail-on=never",
        "risks -omarkdown --fail-on=never",
        "report --since=30d -omarkdown",
        "report --since=30d -ohtml",
    ] {
        let output = on_examples(&command.split(' ').collect::<Vec<_>>());
        for reason in &reasons {
            assert_shows(&output, 0, reason.as_str().unwrap());
        }
    }
}

#[test]
fn flags_select_gate_and_reject() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.report_healthy();
    let hostile = "2027-01-01 a|b <img>\n::error::forged \u{1b}[2J";
    world.patch(
        "pg",
        &json!({"metadata": {"annotations": {"firebreak.dev/accept-risk.NoBackup": hostile}}}),
    );
    for (arguments, code, text) in [
        ("--fail-on=high", 0, "1 accepted"),
        ("--fail-on=Medium", 1, "NoBudget"),
        ("--fail-on=high,unknown", 1, "HistoryUnknown"),
        ("--fail-on=severe", 2, "expected critical"),
        ("-d db/pg", 0, "spec.affinity.podAntiAffinityType: required"),
        ("-d other", 2, "database \"other\" not found"),
        ("-n other", 2, "namespace \"other\" not found"),
        ("--lose=node/n1", 0, "Yes: every database"),
        ("--lose=zone/z0", 0, "first: kubectl cnpg promote --namespace db pg pg-1"),
        ("--lose=node/n0,node/n1 --lose=zone/z2", 1, "No: a database"),
        ("--lose=region/r0", 1, "takes all members"),
        ("--lose=node/n9", 2, "node \"n9\" not found"),
        ("--lose=n0", 2, "expected node/NAME"),
        ("--lose=node/n0 -n db", 2, "cannot be used with"),
        ("--drain-order", 0, "Wave 2 (forecast)\n  drain n1\nWave 3"),
        ("--drain-order -osarif", 2, "only the formats"),
    ] {
        assert_shows(&world.risks(&arguments.split(' ').collect::<Vec<_>>()), code, text);
    }
    for flag in ["--all", "-owide", "--explain", "-omarkdown"] {
        let text = world.risks(&[flag]).out;
        assert!(
            text.contains("forged") && !text.contains("\n::") && !text.contains('\u{1b}'),
            "{text}"
        );
        assert!(flag != "-omarkdown" || !text.contains("a|b") && !text.contains("<img>"), "{text}");
    }
}

#[test]
fn live_chaos_counts_for_lose_but_is_no_finding() {
    let mut world = World::with_zones(&[0, 1, 2]);
    world.galera("mysql", &[0, 1, 2]);
    assert_shows(&world.risks(&["--lose=node/n0"]), 0, "stalls writes");
    let spec = json!({"action": "pod-failure", "mode": "all", "duration": "1h", "selector": {"pods": {"db": ["mysql-1"]}}});
    world.add_to_db("chaos-mesh.org/v1alpha1", "PodChaos", "live", json!({"spec": spec}));
    assert_shows(&world.risks(&["--lose=node/n0"]), 1, "takes the quorum");
    assert_shows(&world.risks(&["--drain-order"]), 1, "Blocked: n0");
    assert_eq!(world.reasons("NodeLoss"), "NodeLossStallsWrites");
}

#[test]
fn each_definition_in_a_repository_is_assessed_at_its_file() {
    let cluster = |spec: &str| {
        format!("apiVersion: {CNPG}\nkind: Cluster\nmetadata: {{name: pg}}\nspec: {spec}\n")
    };
    let repository = TempDir::with(&[
        ("dev.yaml", &cluster("{instances: 1}")),
        (
            "prod.yaml",
            &format!(
                "{}---\napiVersion: {CNPG}\nkind: ScheduledBackup\nmetadata: {{name: pg}}\nspec: {{cluster: {{name: pg}}, schedule: '@daily'}}\n",
                cluster(
                    "{instances: 3, affinity: {podAntiAffinityType: required}, backup: {barmanObjectStore: {}}}",
                )
            )
            .replace("metadata: {", "metadata: {namespace: prod, "),
        ),
        ("test.yaml", &cluster("{instances: 3}")),
    ]);
    let report = repository.run(&["risks", ".", "-ojson"]).json();
    let known: Vec<String> = items(&report["findings"])
        .iter()
        .filter(|finding| finding["severity"] != "Unknown")
        .map(|finding| {
            format!("{} {}", finding["source"]["file"], finding["reason"])
                .replace("./", "")
                .replace('"', "")
        })
        .collect();
    assert_eq!(
        known,
        [
            "dev.yaml NoBackup",
            "test.yaml NoBackup",
            "dev.yaml NodeLossTakesAllMembers",
            "test.yaml NodeSpreadNotEnforced"
        ]
    );
    assert_shows(
        &repository.run(&["risks", "prod.yaml", "--fail-on=low,unknown"]),
        0,
        "Manifests do not show where members run",
    );
    assert_shows(
        &repository.run(&["risks", ".", "--drain-order"]),
        2,
        "manifests do not say where pods run",
    );
    assert_shows(&repository.run(&["risks", "missing.yaml"]), 2, "incomplete: missing.yaml");
}

#[test]
fn demo_shows_risks_and_a_suite() {
    let output = TempDir::with(&[]).run(&["demo", "--all"]);
    assert_shows(&output, 0, "NoCopyOutsideRegion");
    assert_shows(&output, 0, "ExperimentSuite monthly is allowed");
}
