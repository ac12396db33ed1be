//! Which inputs the command line judges, which policies it uses, and how it reports the other
//! inputs.

use serde_json::{Value, json};

use crate::support::shop::{LEDGER, POLICY, assert_ends, failure, half, one, shop};
use crate::support::source::source;

const SHIPPED: &str = "policies: default, default-databases, default-system (built-in default, because none was \
 given)\n";

#[test]
fn every_way_to_hand_over_an_object_is_read() {
    let shop = shop();
    let list = "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [{\"apiVersion\": \
                \"chaos-mesh.org/v1alpha1\", \"kind\": \"PodChaos\", \"metadata\": {\"name\": \"a\", \
                \"namespace\": \"payments\"}, \"spec\": {\"action\": \"pod-kill\", \"mode\": \"all\", \
                \"selector\": {\"namespaces\": [\"payments\"]}}}]}";
    shop.add("list.json", list);
    shop.add("odd.json", &list.replace("\"List\"", "\"ConfigMap\""));
    let typed = list.replace("\"List\"", "\"PodChaosList\"");
    shop.add(
        "typed.json",
        &typed.replace("\"v1\"", "\"chaos-mesh.org/v1alpha1\""),
    );
    shop.add(
        "many.yaml",
        &format!("{}---\n{}---\n# empty\n", one(), half()),
    );
    shop.add("folder/deep/half.yml", &half());
    shop.add("review.yaml", &review());
    let cases = [
        ("list.json", "list.json:1: PodChaos payments/a is denied"),
        ("odd.json", "odd.json:1: PodChaos payments/a is denied"),
        ("typed.json", "typed.json:1: PodChaos payments/a is denied"),
        (
            "many.yaml",
            "many.yaml:10: PodChaos payments/kill-half is denied",
        ),
        (
            "folder",
            "folder/deep/half.yml:1: PodChaos payments/kill-half is denied",
        ),
        (
            "./folder/",
            "folder/deep/half.yml:1: PodChaos payments/kill-half is denied",
        ),
        (
            "review.yaml",
            "review.yaml:1: PodChaos payments/kill-half is denied",
        ),
    ];
    for (path, expected) in cases {
        assert_ends(&shop.run(&["check", path, "world"]), 1, &[expected]);
    }
    let ended = shop.feed(&["check", "-", "world"], &half());
    assert_ends(&ended, 1, &["-:1: PodChaos payments/kill-half is denied"]);
}

/// Returns an AdmissionReview that updates the spec of `kill-one` to that of `kill-half`.
fn review() -> String {
    let indented = |text: &str| text.replace('\n', "\n    ");
    format!(
        "apiVersion: admission.k8s.io/v1\nkind: AdmissionReview\nrequest:\n  uid: a\n  \
         kind: {{group: chaos-mesh.org, version: v1alpha1, kind: PodChaos}}\n  \
         name: kill-half\n  namespace: payments\n  operation: UPDATE\n  \
         userInfo: {{username: engineer}}\n  oldObject:\n    {}\n  object:\n    {}\n",
        indented(&one().replace("kill-one", "kill-half")),
        indented(&half())
    )
}

#[test]
fn a_review_that_injects_nothing_is_not_judged() {
    let shop = shop();
    shop.add("delete.yaml", &review().replace("UPDATE", "DELETE"));
    let ended = shop.run(&["check", "delete.yaml", "world"]);
    assert_ends(
        &ended,
        0,
        &[
            "not judged, a deletion: PodChaos 1",
            "not judged, no chaos object: PodDisruptionBudget 1, StatefulSet 1",
            "3 read: 0 denied, 0 with warnings, 0 allowed, 3 not judged",
        ],
    );
    shop.add(
        "odd.yaml",
        &review().replace("operation: UPDATE", "operation: JUDGE"),
    );
    assert_ends(
        &shop.run(&["check", "odd.yaml", "world"]),
        2,
        &["odd.yaml:1: ", "JUDGE"],
    );
}

#[test]
fn nothing_is_left_aside_in_silence() {
    let shop = shop();
    shop.add("chart/values.yaml", "replicas: 3\n");
    shop.add(
        "chart/secret.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n",
    );
    let expected = [
        "chart/values.yaml:1: skipped, not a Kubernetes object",
        "1 skipped",
        "no chaos object: PodDisruptionBudget 1, Secret 1, StatefulSet 1",
    ];
    for verb in ["check", "plan"] {
        let ended = shop.run(&[verb, "chart", "one.yaml", "world"]);
        assert_ends(&ended, 0, &expected);
    }
    let report = shop.run(&["check", "chart", "--format", "json"]).json();
    assert_eq!(report["skipped"][0]["file"], "chart/values.yaml");
    assert_eq!(report["summary"]["skipped"], 1);
    assert_eq!(
        report["summary"]["notJudged"]["no chaos object"]["Secret"],
        1
    );
}

#[test]
fn what_is_named_and_lies_in_the_world_does_not_pass_for_judged() {
    let shop = shop();
    shop.add("world/chaos/half.yaml", &half());
    let said = "path is inside --world, whose objects are not judged";
    for verb in ["check", "plan", "audit"] {
        for (path, world) in [
            ("world/chaos/half.yaml", "world"),
            ("world/chaos", "./world"),
            ("world", "world"),
            (".", "."),
        ] {
            let ended = shop.run(&[verb, path, "--world", world]);
            assert_ends(&ended, 2, &[&format!("{path}: {said}")]);
        }
    }
    let review = ["review", "--from", "world", "--to", "world", "world/chaos"];
    let ended = shop.run(&[&review[..], &["--world", "world"]].concat());
    assert_ends(&ended, 2, &[said]);
    shop.add("around/world/half.yaml", &half());
    for verb in ["check", "plan", "audit"] {
        let ended = shop.run(&[verb, "around", "--world", "around/world"]);
        assert_ends(&ended, 2, &["around: directory contains only --world"]);
    }
    // If a directory contains more than the world, the rest of it is judged.
    let ended = crate::support::shop::shop().run(&["check", ".", "--world", "world"]);
    assert_ends(&ended, 1, &["2 read: 1 denied"]);
}

#[test]
fn a_world_is_a_list_as_long_as_the_cluster_is_large() {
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
    assert_ends(&ended, 0, &["payments/ledger-3", "1 measured"]);
    // A world file that is too large to be judged is still used as the world, even if it is inside
    // an input directory.
    assert_ends(&shop.run(&["check", ".", "--world", "world"]), 1, &[]);
}

#[test]
fn a_world_that_names_no_pod_has_those_of_its_workloads() {
    let shop = shop();
    let check = || shop.run(&["check", "half.yaml", "--world", "world"]);
    let assumed = "pods were inferred from manifests and assumed to be healthy";
    assert_ends(&check(), 1, &["it can hit 6 of 10 pods", assumed]);
    // If the world contains any Pod, its list of Pods is taken to be complete.
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: other, namespace: shop}\n";
    shop.add("world/pods.yaml", pod);
    assert_ends(&check(), 0, &["it matches no pods now"]);
}

#[test]
fn a_chaos_kind_that_nobody_knows_is_denied() {
    let shop = shop();
    shop.add("new.yaml", &one().replace("PodChaos", "PlanetChaos"));
    assert_ends(
        &shop.run(&["check", "new.yaml"]),
        1,
        &["Unreadable", "PlanetChaos"],
    );
    assert_ends(
        &shop.run(&["plan", "new.yaml"]),
        2,
        &["PlanetChaos", "1 unreadable"],
    );
}

#[test]
fn the_policies_are_those_given_else_those_of_the_world_else_the_shipped_ones() {
    let shop = shop();
    shop.add(
        "mild.yaml",
        &POLICY.replace("production", "mild").replace("25", "100"),
    );
    shop.add("bare/ledger.yaml", LEDGER);
    let given = shop.run(&["check", "one.yaml", "world", "--policy", "mild.yaml"]);
    assert_ends(&given, 0, &["policies: mild (given)\n"]);
    let found = shop.run(&["check", "one.yaml", "world"]);
    assert_ends(&found, 0, &["policies: production (from the cluster)\n"]);
    let shipped = shop.run(&["check", "one.yaml", "bare"]);
    assert_ends(&shipped, 0, &[SHIPPED]);
    let json = shop
        .run(&["check", "one.yaml", "bare", "--format", "json"])
        .json();
    assert_eq!(json["policies"].as_array().unwrap().len(), 3);
    assert_eq!(json["policiesFrom"], "shipped");
}

#[test]
fn an_exemption_alone_does_not_take_the_shipped_policies_away() {
    let shop = shop();
    shop.add("bare/ledger.yaml", LEDGER);
    shop.add("bare/exemption.yaml", EXEMPTION);
    let ended = shop.run(&[
        "check",
        "half.yaml",
        "bare",
        "--now",
        "2026-11-21T10:00:00Z",
    ]);
    let expected = [
        SHIPPED,
        "MaxShareExceeded is lifted by Exemption game-day",
        "BudgetExceeded",
    ];
    assert_ends(&ended, 1, &expected);
}

const EXEMPTION: &str = "apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: game-day}
spec:
  reason: the game day
  approvedBy: the owner of the ledger
  policies: [default, production]
  permits: [MaxShareExceeded]
  objects: {namespaces: [payments]}
  from: 2026-11-21T08:00:00Z
  until: 2026-11-21T12:00:00Z
";

#[test]
fn now_decides_whether_an_exemption_holds() {
    let shop = shop();
    shop.add(
        "world/exemption.yaml",
        &EXEMPTION.replace("[Max", "[BudgetExceeded, Max"),
    );
    let check = |now| shop.run(&["check", "half.yaml", "world", "--now", now]);
    assert_ends(
        &check("2026-11-21T10:00:00Z"),
        0,
        &["lifted by Exemption game-day"],
    );
    assert_ends(&check("2026-11-21T13:00:00Z"), 1, &["MaxShareExceeded"]);
}

#[test]
fn who_asks_is_who_the_arguments_say() {
    let shop = shop();
    let spec = "spec: {limits: {accounts: {allow: [alice, 'group:sre']}}}";
    let policy = format!("{}{spec}\n", &POLICY[..POLICY.find("spec").unwrap()]);
    shop.add("policy.yaml", &policy);
    let check = |who: &[&str]| {
        let arguments = ["check", "one.yaml", "world", "--policy", "policy.yaml"];
        shop.run(&[&arguments, who].concat())
    };
    assert_ends(&check(&[]), 1, &["AccountDenied"]);
    assert_ends(&check(&["--as", "bob"]), 1, &["AccountDenied"]);
    assert_ends(&check(&["--as", "alice"]), 0, &["1 allowed"]);
    assert_ends(
        &check(&["--as", "bob", "--as-group", "dev", "--as-group", "sre"]),
        0,
        &[],
    );
}

#[test]
fn the_shipped_policies_are_the_file_of_the_project() {
    let shop = shop();
    let shipped = source("policies/default.yaml").text;
    shop.add("default.yaml", &shipped);
    shop.add("bare/ledger.yaml", LEDGER);
    let by_name = shop.run(&["check", "half.yaml", "bare", "--policy", "default.yaml"]);
    let by_default = shop.run(&["check", "half.yaml", "bare"]);
    assert_eq!(
        by_name.out.replace("(given)", ""),
        by_default
            .out
            .replace("(built-in default, because none was given)", "")
    );
}

#[test]
fn what_the_webhook_refuses_of_our_own_kinds_is_denied_here_too() {
    let shop = shop();
    let ours = |kind: &str, spec: &str| {
        format!(
            "apiVersion: firebreak.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: drill, namespace: payments}}\n\
             spec: {spec}\n"
        )
    };
    let drill = "{hypothesis: it holds, native: {podDelete: {}}, workload: {kind: StatefulSet, name: ledger}}";
    shop.add("good.yaml", &ours("SanctionedExperiment", drill));
    let never = drill.replace("native", "schedules: [{schedule: '0 0 31 2 *'}], native");
    shop.add("never.yaml", &ours("SanctionedExperiment", &never));
    shop.add(
        "defaults.yaml",
        &ours("BackupDefaults", "{schedules: [{schedule: never}]}"),
    );
    let [allowed, denied] =
        ["allowed", "denied"].map(|it| format!("SanctionedExperiment payments/drill is {it}"));
    for world in [&["world"][..], &["--world", "world"]] {
        let check = |file| shop.run(&[&["check", file][..], world].concat());
        assert_ends(&check("good.yaml"), 0, &[&allowed]);
        let expected = [denied.as_str(), "PolicyInvalid", "spec.schedules[0]"];
        assert_ends(&check("never.yaml"), 1, &expected);
    }
    let ended = shop.run(&["check", "defaults.yaml", "--world", "world"]);
    assert_ends(
        &ended,
        1,
        &["BackupDefaults payments/drill is denied", "PolicyInvalid"],
    );
}

#[test]
fn a_policy_of_a_kind_that_nobody_knows_is_refused() {
    let shop = shop();
    let policy = POLICY.replace("BlastRadiusPolicy", "BlastRadiusPolcy");
    shop.add("policies/a.yaml", &policy);
    shop.add("policies/b.yaml", &POLICY.replace("25", "100"));
    let said = "production: unknown kind, expected BackupDefaults, BlastRadiusPolicy, Exemption";
    let given = ["check", "half.yaml", "world", "--policy", "policies"];
    assert_ends(&shop.run(&given), 2, &[said]);
    assert_ends(&shop.run(&["check", "half.yaml", "policies"]), 2, &[said]);
}

#[test]
fn a_policy_that_cannot_be_used_is_refused_though_another_one_is_in_force() {
    let shop = shop();
    shop.add("mild.yaml", &POLICY.replace("25", "100"));
    let check = || shop.run(&["check", "one.yaml", "policies", "--policy", "mild.yaml"]);
    // Two policies may have the same name, since each may be for a different cluster.
    shop.add("policies/a.yaml", POLICY);
    shop.add("policies/b.yaml", &POLICY.replace("25", "50"));
    assert_ends(&check(), 0, &["1 allowed"]);
    shop.add("policies/b.yaml", &POLICY.replace("25", "250"));
    let refused = ["invalid policy", "spec.limits.maxSharePercent"];
    assert_ends(&check(), 2, &refused);
    let defaults = "apiVersion: firebreak.dev/v1alpha1\nkind: BackupDefaults\nmetadata: {name: a}\n\
                    spec: {schedules: [{schedule: never}]}\n";
    shop.add("policies/b.yaml", defaults);
    assert_ends(&check(), 2, &["invalid BackupDefaults"]);
}

#[test]
fn a_policy_beside_a_world_is_judged_but_not_measured() {
    let shop = shop();
    shop.add("new.yaml", &POLICY.replace("production", "new"));
    let check = |arguments: &[&str]| shop.run(&[arguments, &["--world", "world"]].concat());
    assert_ends(&check(&["check", "new.yaml"]), 0, &["1 allowed"]);
    assert_ends(
        &check(&["plan", "new.yaml"]),
        0,
        &["1 read: 0 measured, 1 not measured"],
    );
    shop.add("new.yaml", &POLICY.replace("25", "250"));
    assert_ends(&check(&["check", "new.yaml"]), 1, &["PolicyInvalid"]);
}

#[test]
fn what_is_live_already_is_not_counted_beside_itself() {
    let shop = shop();
    shop.add("world/live.yaml", &one());
    shop.add("other.yaml", &failure("other", "mode: one"));
    let alone = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\n\
                 metadata: {name: alone}\nspec: {limits: {maxConcurrent: 1}}\n";
    shop.add("alone.yaml", alone);
    let check = |file: &str| {
        let given = ["--world", "world", "--policy", "alone.yaml"];
        shop.run(&[&["check", file], &given[..]].concat())
    };
    assert_ends(&check("one.yaml"), 0, &["kill-one is allowed"]);
    assert_ends(&check("other.yaml"), 1, &["ConcurrencyExceeded"]);
}

#[test]
fn that_nobody_would_be_hit_is_doubted_where_no_cluster_was_given() {
    let shop = shop();
    let (nobody, doubt) = ("it matches no pods now", "warning: no cluster was given");
    assert_ends(&shop.run(&["check", "one.yaml"]), 0, &[nobody, doubt]);
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: other, namespace: shop}\n";
    shop.add("other/pod.yaml", pod);
    for (call, said) in [
        (
            &["check", "one.yaml", "world"][..],
            "it can hit 1 of 10 pods",
        ),
        (&["check", "one.yaml", "--world", "other"][..], nobody),
    ] {
        let ended = shop.run(call);
        assert_ends(&ended, 0, &[said]);
        assert!(!ended.told().contains(doubt), "{}", ended.told());
    }
}
