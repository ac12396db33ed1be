//! Which inputs the command line judges, which policies it uses, and how it reports the other
//! inputs.

use serde_json::{Value, json};

use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one, pod_failure, shop};
use crate::support::source::source;

const BUILT_IN_POLICIES: &str = "policies: baseline-system, baseline (built in)\n";

#[test]
fn every_input_form_is_read() {
    let shop = shop();
    let list = "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [{\"apiVersion\": \
                \"chaos-mesh.org/v1alpha1\", \"kind\": \"PodChaos\", \"metadata\": {\"name\": \"a\", \
                \"namespace\": \"payments\"}, \"spec\": {\"action\": \"pod-kill\", \"mode\": \"all\", \
                \"selector\": {\"namespaces\": [\"payments\"]}}}]}";
    shop.add("list.json", list);
    shop.add("odd.json", &list.replace("\"List\"", "\"ConfigMap\""));
    let typed = list.replace("\"List\"", "\"PodChaosList\"");
    shop.add("typed.json", &typed.replace("\"v1\"", "\"chaos-mesh.org/v1alpha1\""));
    shop.add("many.yaml", &format!("{}---\n{}---\n# empty\n", kill_one(), kill_half()));
    shop.add("folder/deep/half.yml", &kill_half());
    shop.add("review.yaml", &update_review());
    let cases = [
        ("list.json", "list.json:1: PodChaos payments/a is denied"),
        ("odd.json", "odd.json:1: PodChaos payments/a is denied"),
        ("typed.json", "typed.json:1: PodChaos payments/a is denied"),
        ("many.yaml", "many.yaml:10: PodChaos payments/kill-half is denied"),
        ("folder", "folder/deep/half.yml:1: PodChaos payments/kill-half is denied"),
        ("./folder/", "folder/deep/half.yml:1: PodChaos payments/kill-half is denied"),
        ("review.yaml", "review.yaml:1: PodChaos payments/kill-half is denied"),
    ];
    for (path, expected) in cases {
        assert_output(&shop.run(&["check", path, "world"]), 1, &[expected]);
    }
    let ended = shop.run_with_stdin(&["check", "-", "world"], &kill_half());
    assert_output(&ended, 1, &["-:1: PodChaos payments/kill-half is denied"]);
}

/// Returns an AdmissionReview that updates the spec of `kill-one` to that of `kill-half`.
fn update_review() -> String {
    let indented = |text: &str| text.replace('\n', "\n    ");
    format!(
        "apiVersion: admission.k8s.io/v1\nkind: AdmissionReview\nrequest:\n  uid: a\n  \
         kind: {{group: chaos-mesh.org, version: v1alpha1, kind: PodChaos}}\n  \
         name: kill-half\n  namespace: payments\n  operation: UPDATE\n  \
         userInfo: {{username: engineer}}\n  oldObject:\n    {}\n  object:\n    {}\n",
        indented(&kill_one().replace("kill-one", "kill-half")),
        indented(&kill_half())
    )
}

#[test]
fn delete_review_is_not_judged() {
    let shop = shop();
    shop.add("delete.yaml", &update_review().replace("UPDATE", "DELETE"));
    let ended = shop.run(&["check", "delete.yaml", "world"]);
    assert_output(
        &ended,
        0,
        &[
            "harmless, a deletion: PodChaos 1",
            "no database, and no chaos: PodDisruptionBudget 1, StatefulSet 1",
            "3 read: 0 denied, 0 allowed, 1 harmless, 2 no database",
        ],
    );
    shop.add("odd.yaml", &update_review().replace("operation: UPDATE", "operation: JUDGE"));
    assert_output(&shop.run(&["check", "odd.yaml", "world"]), 2, &["odd.yaml:1: ", "JUDGE"]);
}

#[test]
fn skipped_inputs_are_reported() {
    let shop = shop();
    shop.add("chart/values.yaml", "replicas: 3\n");
    shop.add("chart/secret.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n");
    let expected = [
        "skipped, not Kubernetes objects: chart/values.yaml:1\n",
        "1 skipped",
        ": PodDisruptionBudget 1, Secret 1, StatefulSet 1",
    ];
    for subcommand in ["check", "plan"] {
        let ended = shop.run(&[subcommand, "chart", "one.yaml", "world"]);
        assert_output(&ended, 0, &expected);
    }
    let report = shop.run(&["check", "chart", "--format", "json"]).json();
    assert_eq!(report["skipped"][0]["file"], "chart/values.yaml");
    assert_eq!(report["summary"]["skipped"], 1);
    assert_eq!(report["summary"]["notJudged"]["no chaos object"]["Secret"], 1);
}

#[test]
fn input_path_inside_world_is_an_error() {
    let shop = shop();
    shop.add("world/chaos/half.yaml", &kill_half());
    let expected = "path is inside --world, whose objects are not judged";
    for subcommand in ["check", "plan", "audit"] {
        for (path, world) in [
            ("world/chaos/half.yaml", "world"),
            ("world/chaos", "./world"),
            ("world", "world"),
            (".", "."),
        ] {
            let ended = shop.run(&[subcommand, path, "--world", world]);
            assert_output(&ended, 2, &[&format!("{path}: {expected}")]);
        }
    }
    let review = ["review", "--from", "world", "--to", "world", "world/chaos"];
    let ended = shop.run(&[&review[..], &["--world", "world"]].concat());
    assert_output(&ended, 2, &[expected]);
    shop.add("around/world/half.yaml", &kill_half());
    for subcommand in ["check", "plan", "audit"] {
        let ended = shop.run(&[subcommand, "around", "--world", "around/world"]);
        assert_output(&ended, 2, &["around: directory contains only --world"]);
    }
    // If a directory contains more than the world, the rest of it is judged.
    let ended = crate::support::shop::shop().run(&["check", ".", "--world", "world"]);
    assert_output(&ended, 1, &["2 read: 1 denied"]);
}

#[test]
fn world_list_may_exceed_the_document_size_limit() {
    let shop = shop();
    let note = "x".repeat(1 << 20);
    let pod = |index: usize| {
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": format!("ledger-{index}"),
            "namespace": "payments", "labels": {"app": "ledger"}, "annotations": {"note": note}},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let pods: Vec<Value> = (0..4).map(pod).collect();
    let list = json!({"apiVersion": "v1", "kind": "List", "items": pods});
    shop.add("world/pods.json", &list.to_string());
    let ended = shop.run(&["plan", "half.yaml", "--world", "world"]);
    assert_output(&ended, 0, &["payments/ledger-3", "1 measured"]);
    // A world file that is too large to be judged is still used as the world, even if it is inside
    // an input directory.
    assert_output(&shop.run(&["check", ".", "--world", "world"]), 1, &[]);
}

#[test]
fn world_without_pods_infers_them_from_workloads() {
    let shop = shop();
    let check = || shop.run(&["check", "half.yaml", "--world", "world"]);
    let assumed = "pods were inferred from manifests and assumed to be healthy";
    assert_output(&check(), 1, &["it can hit 6 of 10 pods", assumed]);
    // If the world contains any Pod with a status, its list of Pods is taken to be complete.
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: other, namespace: shop}\nstatus: {phase: Running}\n";
    shop.add("world/pods.yaml", pod);
    assert_output(&check(), 1, &["it matches no pods now", "NoTarget"]);
}

#[test]
fn unknown_chaos_kind_is_denied() {
    let shop = shop();
    shop.add("new.yaml", &kill_one().replace("PodChaos", "PlanetChaos"));
    assert_output(&shop.run(&["check", "new.yaml"]), 1, &["Unreadable", "PlanetChaos"]);
    assert_output(&shop.run(&["plan", "new.yaml"]), 2, &["PlanetChaos", "1 unreadable"]);
}

#[test]
fn policies_of_the_flag_and_of_the_files_add_to_the_built_in_ones() {
    let shop = shop();
    shop.add("mild.yaml", &POLICY.replace("production", "mild").replace("25", "100"));
    shop.add("bare/ledger.yaml", LEDGER);
    let given = shop.run(&["check", "one.yaml", "world", "--policy", "mild.yaml"]);
    assert_output(&given, 0, &["(built in); mild (named); production (from the repository)\n"]);
    let found = shop.run(&["check", "one.yaml", "world"]);
    assert_output(&found, 0, &["(built in); production (from the repository)\n"]);
    let shipped = shop.run(&["check", "one.yaml", "bare"]);
    assert_output(&shipped, 0, &[BUILT_IN_POLICIES]);
    let json = shop.run(&["check", "one.yaml", "bare", "--format", "json"]).json();
    assert_eq!(json["policies"], serde_json::json!(["baseline", "baseline-system"]));
    assert_eq!(json["policiesFrom"], "shipped");
}

#[test]
fn exemption_alone_does_not_replace_built_in_policies() {
    let shop = shop();
    shop.add("bare/ledger.yaml", LEDGER);
    shop.add("bare/exemption.yaml", EXEMPTION);
    let ended = shop.run(&["check", "half.yaml", "bare", "--now", "2026-11-21T10:00:00Z"]);
    let expected =
        [BUILT_IN_POLICIES, "MaxShareExceeded is lifted by Exemption game-day", "BudgetExceeded"];
    assert_output(&ended, 1, &expected);
}

const EXEMPTION: &str = "apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: game-day}
spec:
  reason: the game day
  approvedBy: the owner of the ledger
  policies: [baseline, production]
  permits: [MaxShareExceeded]
  objects: {namespaces: [payments]}
  from: 2026-11-21T08:00:00Z
  until: 2026-11-21T12:00:00Z
";

#[test]
fn now_flag_decides_whether_an_exemption_applies() {
    let shop = shop();
    shop.add("world/exemption.yaml", &EXEMPTION.replace("[Max", "[BudgetExceeded, Max"));
    let check = |now| shop.run(&["check", "half.yaml", "world", "--now", now]);
    assert_output(&check("2026-11-21T10:00:00Z"), 0, &["lifted by Exemption game-day"]);
    assert_output(&check("2026-11-21T13:00:00Z"), 1, &["MaxShareExceeded"]);
}

#[test]
fn as_flags_set_the_requesting_user() {
    let shop = shop();
    let spec = "spec: {limits: {accounts: {allow: [alice, 'group:sre']}}}";
    let policy = format!("{}{spec}\n", &POLICY[..POLICY.find("spec").unwrap()]);
    shop.add("policy.yaml", &policy);
    let check = |user_args: &[&str]| {
        let arguments = ["check", "one.yaml", "world", "--policy", "policy.yaml"];
        shop.run(&[&arguments, user_args].concat())
    };
    assert_output(&check(&[]), 1, &["AccountDenied"]);
    assert_output(&check(&["--as", "bob"]), 1, &["AccountDenied"]);
    assert_output(&check(&["--as", "alice"]), 0, &[" is allowed\n"]);
    assert_output(&check(&["--as", "bob", "--as-group", "dev", "--as-group", "sre"]), 0, &[]);
}

#[test]
fn built_in_policies_match_baseline_yaml() {
    let shop = shop();
    let shipped = source("policies/baseline.yaml").text;
    shop.add("baseline.yaml", &shipped);
    shop.add("bare/ledger.yaml", LEDGER);
    let by_name = shop.run(&["check", "half.yaml", "bare", "--policy", "baseline.yaml"]);
    let by_default = shop.run(&["check", "half.yaml", "bare"]);
    assert_eq!(by_name.out.replace(" --policy=baseline.yaml", ""), by_default.out);
}

#[test]
fn invalid_firebreak_objects_are_denied_as_by_the_webhook() {
    let shop = shop();
    let manifest = |kind: &str, spec: &str| {
        format!(
            "apiVersion: firebreak.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: drill, namespace: payments}}\n\
             spec: {spec}\n"
        )
    };
    let drill = "{hypothesis: it holds, native: {podDelete: {}}, workload: {kind: StatefulSet, name: ledger}}";
    shop.add("good.yaml", &manifest("SanctionedExperiment", drill));
    let never = drill.replace("native", "schedules: [{schedule: '0 0 31 2 *'}], native");
    shop.add("never.yaml", &manifest("SanctionedExperiment", &never));
    shop.add("defaults.yaml", &manifest("BackupDefaults", "{schedules: [{schedule: never}]}"));
    let [allowed, denied] =
        ["allowed", "denied"].map(|it| format!("SanctionedExperiment payments/drill is {it}"));
    for world in [&["world"][..], &["--world", "world"]] {
        let check = |file| shop.run(&[&["check", file][..], world].concat());
        assert_output(&check("good.yaml"), 0, &[&allowed]);
        let expected = [denied.as_str(), "PolicyInvalid", "spec.schedules[0]"];
        assert_output(&check("never.yaml"), 1, &expected);
    }
    let ended = shop.run(&["check", "defaults.yaml", "--world", "world"]);
    assert_output(&ended, 1, &["BackupDefaults payments/drill is denied", "PolicyInvalid"]);
}

#[test]
fn policy_of_unknown_kind_is_rejected() {
    let shop = shop();
    let policy = POLICY.replace("BlastRadiusPolicy", "BlastRadiusPolcy");
    shop.add("policies/a.yaml", &policy);
    shop.add("policies/b.yaml", &POLICY.replace("25", "100"));
    let expected = "production: kind: unknown kind, expected one of BackupDefaults, BlastLedger, BlastRadiusPolicy, \
        DatabaseProfile, EmergencyStop, Exemption, ExperimentRun, ExperimentSuite, HistoryPage, NotificationRoute, RestoreTest, \
        SanctionedExperiment; did you mean `BlastRadiusPolicy`?";
    let given = ["check", "half.yaml", "world", "--policy", "policies"];
    assert_output(&shop.run(&given), 2, &[expected]);
    assert_output(&shop.run(&["check", "half.yaml", "policies"]), 2, &[expected]);
}

#[test]
fn invalid_policy_is_rejected_even_if_another_is_in_force() {
    let shop = shop();
    shop.add("mild.yaml", &POLICY.replace("25", "100"));
    let check = || {
        shop.run(&[
            "check",
            "one.yaml",
            "policies",
            "--world=world/ledger.yaml",
            "--policy",
            "mild.yaml",
        ])
    };
    // Policies of two directories may have the same name, since each may be for a different cluster.
    shop.add("policies/other/a.yaml", POLICY);
    shop.add("policies/b.yaml", &POLICY.replace("25", "50"));
    assert_output(&check(), 0, &["3 read: 0 denied"]);
    shop.add("policies/b.yaml", &POLICY.replace("25", "250"));
    let expected = ["BlastRadiusPolicy production is denied", "spec.limits.maxSharePercent"];
    assert_output(&check(), 1, &expected);
    let defaults = "apiVersion: firebreak.dev/v1alpha1\nkind: BackupDefaults\nmetadata: {name: a}\n\
                    spec: {schedules: [{schedule: never}]}\n";
    shop.add("policies/b.yaml", defaults);
    assert_output(&check(), 1, &["BackupDefaults a is denied", "PolicyInvalid"]);
}

#[test]
fn policy_input_with_world_is_checked_but_not_planned() {
    let shop = shop();
    shop.add("new.yaml", &POLICY.replace("production", "new"));
    let check = |arguments: &[&str]| shop.run(&[arguments, &["--world", "world"]].concat());
    assert_output(&check(&["check", "new.yaml"]), 0, &[" is allowed\n"]);
    assert_output(&check(&["plan", "new.yaml"]), 0, &["1 read: 0 measured, 1 not measured"]);
    shop.add("new.yaml", &POLICY.replace("25", "250"));
    assert_output(&check(&["check", "new.yaml"]), 1, &["PolicyInvalid"]);
}

#[test]
fn live_object_is_not_concurrent_with_itself() {
    let shop = shop();
    shop.add("world/live.yaml", &kill_one());
    shop.add("other.yaml", &pod_failure("other", "mode: one"));
    let policy = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\n\
                 metadata: {name: alone}\nspec: {limits: {maxConcurrent: 1}}\n";
    shop.add("alone.yaml", policy);
    let check = |file: &str| {
        let given = ["--world", "world", "--policy", "alone.yaml"];
        shop.run(&[&["check", file], &given[..]].concat())
    };
    assert_output(&check("one.yaml"), 0, &["kill-one is allowed"]);
    assert_output(&check("other.yaml"), 1, &["ConcurrencyExceeded"]);
}

#[test]
fn empty_selection_asks_for_a_cluster_only_if_none_was_given() {
    let shop = shop();
    let advice = "specify --world or --context";
    assert_output(&shop.run(&["check", "one.yaml"]), 2, &[advice]);
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: other, namespace: shop}\nstatus: {phase: Running}\n";
    shop.add("other/pod.yaml", pod);
    for (call, code, expected) in [
        (&["check", "one.yaml", "world"][..], 0, "it can hit 1 of 10 pods"),
        (&["check", "one.yaml", "--world", "other"][..], 2, "it matches no pods now"),
    ] {
        let ended = shop.run(call);
        assert_output(&ended, code, &[expected]);
        assert!(!ended.describe().contains(advice), "{}", ended.describe());
    }
}
