//! Advice that once caused an outage, had no effect, or blocked a repair. The inputs are in
//! `tests/data/advice`.

use firebreak::base::yaml;
use firebreak::cluster::k8s::resources::resources;
use regex::Regex;
use serde_json::{Value, json};

use crate::support::case::Case;
use crate::support::command::CommandOutput;
use crate::support::objects::items;
use crate::support::source::{root, source};
use crate::support::topology::NOW;
use crate::support::upstream_crds::crds;

fn run(case: &str, arguments: &str) -> CommandOutput {
    let case = Case::load(&format!("tests/data/advice/{case}"));
    let now = case.now.as_deref().unwrap_or(NOW);
    let arguments: Vec<&str> = arguments.split(' ').chain([now]).collect();
    case.directory().run(&arguments)
}

fn finding(case: &str, input: &str, reason: &str) -> Value {
    let report = run(case, &format!("risks {input} -ojson")).json();
    let found = items(&report["findings"]).iter().find(|finding| finding["reason"] == reason);
    found.unwrap_or_else(|| panic!("no {reason} in {report}")).clone()
}

fn order(case: &str) -> Value {
    run(case, "risks --drain-order --world=world.yaml -ojson").json()
}

#[track_caller]
fn assert_contains(text: &Value, part: &str) {
    assert!(text.to_string().contains(part), "no {part:?} in {text}");
}

#[test]
fn accepted_single_member_is_announced_and_does_not_block_its_node() {
    let order = order("accepted-single-member-blocks-its-node");
    assert_eq!(order["blocked"], json!([]));
    let wave = items(&order["waves"]).iter().find(|wave| wave["nodes"] == json!(["n0"])).unwrap();
    assert_contains(&wave["down"], "Cluster shop/dev is down until n0 is back");
    assert_eq!(wave["switchovers"][0]["from"], "pg-1");
}

#[test]
fn control_plane_nodes_come_first_and_alone() {
    let order = order("control-plane-comes-first");
    let waves = items(&order["waves"]).iter().map(|wave| wave["nodes"].to_string());
    let waves = waves.collect::<Vec<_>>().concat();
    assert!(Regex::new(r#"^(\["cp\d"\])+(\[("n\d",?)+\])+$"#).unwrap().is_match(&waves), "{waves}");
}

#[test]
fn unready_pod_under_an_unmet_budget_blocks_its_node() {
    let order = order("drain-order-ignores-unready-pods");
    assert_eq!(order["blocked"][0]["node"], "node-1");
    assert_contains(&order["blocked"], "which is not ready, cannot be evicted");
}

#[test]
fn budgets_of_longhorn_block_no_node() {
    let order = order("drain-order-with-longhorn");
    assert_eq!(order["blocked"], json!([]));
    assert_eq!(items(&order["waves"]).len(), 3);
    assert_contains(&order["notes"], "Longhorn lifts its own budgets");
}

#[test]
fn backup_fix_begins_with_the_plugin() {
    let finding = finding("backup-fix-blocks-the-operator", "--world=world.yaml", "NoBackup");
    assert!(finding["fix"].as_str().unwrap().starts_with("install the Barman Cloud plugin"));
    assert_eq!(finding["changes"], json!([]));
}

#[test]
fn setting_that_is_there_is_not_advised() {
    let finding = finding("fix-is-already-there", "db.yaml", "NodeLossTakesLastStandby");
    assert_eq!(finding["changes"][0]["patch"], json!({"spec": {"instances": 3}}));
    assert_eq!(finding["restartsMembers"], false);
}

#[test]
fn lone_server_is_not_multiplied_and_a_shared_volume_is_critical() {
    let case = "fix-multiplies-a-lone-database";
    let lone = finding(case, "one.yaml", "NodeLossTakesAllMembers");
    assert_contains(&lone["fix"], "more replicas of its workload would not copy the data");
    assert_eq!(lone["changes"], json!([]));
    assert_eq!(finding(case, "three.yaml", "MembersShareVolume")["severity"], "Critical");
}

#[test]
fn database_with_a_profile_gets_a_goal_and_no_field() {
    let case = "fix-names-a-field-that-the-operator-lacks";
    let finding = finding(case, "--world=world.yaml", "NodeLossTakesQuorum");
    assert_contains(&finding["fix"], "add members to its warm tier");
    assert!(!finding["fix"].to_string().contains("spec."), "{finding}");
}

#[test]
fn budget_that_its_operator_never_updates_is_patched_itself() {
    let case = "mariadb-budget-fix-has-no-effect";
    let finding = finding(case, "--world=world.yaml", "BudgetAllowsQuorumLoss");
    let [change] = items(&finding["changes"]) else { panic!("{finding}") };
    assert_eq!(change["object"]["kind"], "PodDisruptionBudget");
    assert_eq!(change["patch"], json!({"spec": {"maxUnavailable": 1, "minAvailable": null}}));
}

#[test]
fn spread_fix_has_no_patch_while_it_would_strand_a_member() {
    let finding =
        finding("spread-fix-strands-a-member", "--world=world.yaml", "ZoneLossTakesQuorum");
    assert_contains(&finding["prerequisites"], "give locks-1 a new volume outside zone/eu-a");
    assert_eq!(finding["changes"], json!([]));
}

#[test]
fn forced_kill_warns_that_the_process_outlives_the_pod() {
    let output = run("forced-kill-warning", "check chaos.yaml --world=world.yaml");
    assert!(output.out.contains("the old primary may still run"), "{}", output.describe());
}

#[test]
fn repair_and_operator_without_a_status_subresource_are_admitted() {
    for case in ["crashing-members-cannot-be-deleted", "tidb-operator-is-not-recognized"] {
        let output = run(case, "check review.yaml --world=world.yaml --policy=policy.yaml");
        assert_eq!(output.code, Some(0), "{}", output.describe());
    }
}

#[test]
fn shipped_profiles_and_roles_name_the_plurals_of_the_crds() {
    let table = source("tests/data/crd-names.tsv").text;
    let rows: Vec<Vec<&str>> =
        table.lines().skip(2).map(|line| line.split('\t').collect()).collect();
    for row in &rows {
        let known = resources().find(|known| [known.group, known.kind] == row[..2]);
        assert_eq!(known.map(|known| known.plural), Some(row[2]), "{row:?}");
    }
    let roles = source("manifests/rbac.yaml").text;
    for path in std::fs::read_dir(root().join("profiles")).unwrap() {
        let text = std::fs::read_to_string(path.unwrap().path()).unwrap();
        for document in yaml::read(&text, usize::MAX).into_iter().flatten() {
            let spec = &document.value["spec"];
            for kind in spec["related"].as_array().into_iter().flatten().chain(spec.get("resource"))
            {
                let row = rows.iter().find(|row| kind["group"] == row[0] && kind["kind"] == row[1]);
                let plural = row.unwrap_or_else(|| panic!("look up the CRD of {kind}"))[2];
                assert_eq!(kind["plural"], plural);
                assert!(roles.contains(&format!("- {plural}\n")), "no role has {plural}");
            }
        }
    }
}

#[test]
#[ignore = "needs upstream"]
fn built_in_operators_have_the_plurals_of_their_crds() {
    let mut checked = 0;
    for crd in crds() {
        let spec = &crd["spec"];
        for known in resources()
            .filter(|known| spec["group"] == known.group && spec["names"]["kind"] == known.kind)
        {
            assert_eq!(spec["names"]["plural"], known.plural);
            checked += 1;
        }
    }
    assert!(checked > 30, "only {checked} kinds");
}
