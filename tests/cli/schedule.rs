//! `schedule next`, which previews ticks, and `dr`, which processes lists of disaster recovery
//! scenarios.

use serde_json::{Value, json};

use crate::docs::report::{PAGE, documented};
use crate::support::command::{Ended, Folder, program};
use crate::support::source::root;

fn next(arguments: &[&str]) -> String {
    let all = [&["schedule", "next"], arguments].concat();
    let ended = Ended::from(program(&all).output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.told());
    ended.out
}

#[test]
fn a_tick_that_a_change_of_clocks_repeats_is_dropped_and_one_that_it_skips_is_shifted() {
    let zone = [
        "--schedule",
        "30 2 * * *",
        "--time-zone",
        "Europe/Prague",
        "--count",
        "3",
    ];
    let autumn = next(&[&zone[..], &["--from", "2026-10-24T00:00:00Z"]].concat());
    assert_eq!(
        autumn,
        "30 2 * * * in Europe/Prague\n\
         \x20 2026-10-24T00:30:00Z  Sat 2026-10-24 02:30:00 CEST\n\
         \x20 2026-10-25T00:30:00Z  Sun 2026-10-25 02:30:00 CEST\n\
         \x20 2026-10-25T01:30:00Z  Sun 2026-10-25 02:30:00 CET  \
         dropped: the scheduled time repeats when clocks go back\n\
         \x20 2026-10-26T01:30:00Z  Mon 2026-10-26 02:30:00 CET\n"
    );
    let spring = next(&[&zone[..], &["--from", "2027-03-27T12:00:00Z"]].concat());
    assert_eq!(
        spring,
        "30 2 * * * in Europe/Prague\n\
         \x20 2027-03-28T01:00:00Z  Sun 2027-03-28 03:00:00 CEST  shifted: the scheduled time is skipped when clocks go forward\n\
         \x20 2027-03-29T00:30:00Z  Mon 2027-03-29 02:30:00 CEST\n\
         \x20 2027-03-30T00:30:00Z  Tue 2027-03-30 02:30:00 CEST\n"
    );
}

#[test]
fn the_ticks_of_an_experiment_are_those_of_its_schedules() {
    let folder = Folder::with(&[(
        "drill.yaml",
        "apiVersion: firebreak.dev/v1alpha1\n\
         kind: SanctionedExperiment\n\
         metadata: {name: drill, namespace: db}\n\
         spec:\n\
         \x20 hypothesis: it comes back\n\
         \x20 database: {kind: Cluster, name: pg}\n\
         \x20 native: {podDelete: {}}\n\
         \x20 schedules:\n\
         \x20   - {schedule: \"0 10 * * 2\", timeZone: Europe/Prague}\n\
         \x20   - {schedule: \"0 3 1 1,4,7,10 *\"}\n",
    )]);
    let from = ["--from", "2026-11-21T00:00:00Z"];
    let call = [
        "schedule",
        "next",
        "drill.yaml",
        "--count",
        "1",
        "--format",
        "json",
    ];
    let report = folder.run(&[&call[..], &from].concat()).json();
    let ticks = |at: usize| report["schedules"][at]["ticks"][0]["utc"].clone();
    assert_eq!(
        (ticks(0), ticks(1)),
        (json!("2026-11-24T09:00:00Z"), json!("2027-01-01T03:00:00Z"))
    );
    assert_eq!(report["schedules"][0]["experiment"], "db/drill");
}

/// Creates a StatefulSet, an experiment on it at 10:00 and 13:55, and two policies. One has a
/// blackout from 14:00. The other has one that covers 10:00, but protects another namespace.
fn month_end() -> Folder {
    let ledger = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: ledger, namespace: db}\n\
        spec: {replicas: 3, template: {metadata: {labels: {app: ledger}}, spec: {containers: []}}}\n";
    let drill = "apiVersion: firebreak.dev/v1alpha1\nkind: SanctionedExperiment\n\
        metadata: {name: drill, namespace: db}\nspec:\n  hypothesis: it comes back\n  \
        workload: {kind: StatefulSet, name: ledger}\n  native: {podDelete: {}}\n  \
        schedules: [{schedule: \"0 10 * * *\"}, {schedule: \"55 13 * * *\"}]\n";
    let policy = |name: &str, place: &str, schedule: &str| {
        format!(
            "---\napiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {{name: {name}}}\n\
             spec:\n  protects: {{namespaces: {{matchLabels: {{kubernetes.io/metadata.name: {place}}}}}}}\n  \
             windows: {{blackouts: [{{name: month-end, schedule: \"{schedule}\", duration: 2h}}]}}\n"
        )
    };
    let policies = policy("ours", "db", "0 14 30 * *") + &policy("theirs", "shop", "0 9 30 * *");
    let pod = "---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: ledger-0\n  namespace: db\n  \
        ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ledger, controller: true}]\n";
    let namespace = "---\napiVersion: v1\nkind: Namespace\n\
        metadata: {name: db, labels: {kubernetes.io/metadata.name: db}}\n";
    Folder::with(&[
        ("world/ledger.yaml", &format!("{ledger}{pod}{namespace}")),
        ("drill.yaml", drill),
        ("policies.yaml", &policies),
    ])
}

const FROM: [&str; 4] = ["--from", "2026-11-29T12:00:00Z", "--count", "2"];

#[test]
fn ticks_that_a_window_of_a_policy_closes_are_told_with_both() {
    let folder = month_end();
    let call = [
        "schedule",
        "next",
        "drill.yaml",
        "--policy",
        "policies.yaml",
        "--world",
        "world",
    ];
    let ended = folder.run(&[&call[..], &FROM].concat());
    assert_eq!(
        ended.out,
        "db/drill: 0 10 * * * in UTC\n\
         \x20 2026-11-30T10:00:00Z  Mon 2026-11-30 10:00:00 UTC\n\
         \x20 2026-12-01T10:00:00Z  Tue 2026-12-01 10:00:00 UTC\n\
         \n\
         db/drill: 55 13 * * * in UTC\n\
         \x20 2026-11-29T13:55:00Z  Sun 2026-11-29 13:55:00 UTC\n\
         \x20 2026-11-30T13:55:00Z  Mon 2026-11-30 13:55:00 UTC  \
         skipped: the experiment may still be running at 2026-11-30T14:00:00Z, \
         blackout month-end (policy ours)\n",
        "{}",
        ended.told()
    );
}

#[test]
fn what_it_is_aimed_at_is_not_known_without_a_cluster_and_every_window_counts() {
    let folder = month_end();
    let call = [
        "schedule",
        "next",
        "drill.yaml",
        "--policy",
        "policies.yaml",
    ];
    let ended = folder.run(&[&call[..], &FROM].concat());
    for said in [
        "StatefulSet db/ledger does not exist, so the windows of every policy are applied\n",
        "10:00:00 UTC  may be skipped: blackout month-end until 2026-11-30T11:00:00Z (policy theirs)\n",
        "13:55:00 UTC  may be skipped: the experiment may still be running at 2026-11-30T14:00:00Z, blackout month-end (policy ours)\n",
    ] {
        assert!(ended.out.contains(said), "{}", ended.told());
    }
    let bare = [
        "schedule",
        "next",
        "--schedule",
        "0 10 * * *",
        "--policy",
        "policies.yaml",
    ];
    let ended = folder.run(&[&bare[..], &FROM].concat());
    assert!(!ended.out.contains("every policy"), "{}", ended.told());
    let said = "10:00:00 UTC  may be skipped: blackout month-end until 2026-11-30T11:00:00Z (policy theirs)\n";
    assert!(ended.out.contains(said), "{}", ended.told());
}

#[test]
fn the_ticks_for_machines_are_as_documented() {
    let folder = month_end();
    let json = ["--policy", "policies.yaml", "--format", "json"];
    let files = ["schedule", "next", "drill.yaml"];
    let report = folder.run(&[&files[..], &json, &FROM].concat()).json();
    let zone = ["--schedule", "30 2 * * *", "--time-zone", "Europe/Prague"];
    let clocks = [
        "schedule",
        "next",
        "--format",
        "json",
        "--from",
        "2026-10-24T00:00:00Z",
    ];
    let clocks = folder.run(&[&clocks[..], &zone].concat()).json();
    let heading = "## `schedule next --format json`";
    documented((PAGE, heading), &[], &[report, clocks]);
}

#[test]
fn what_is_no_schedule_is_refused() {
    for (text, zone, why) in [
        ("0 10 31 2 *", "UTC", "matches no date"),
        ("0 10 * *", "UTC", "4 fields"),
        ("0 10 * * *", "Europe/Prag", "Europe/Prag"),
    ] {
        let call = ["schedule", "next", "--schedule", text, "--time-zone", zone];
        let ended = Ended::from(program(&call).output().unwrap());
        assert_eq!(ended.code, Some(2), "{}", ended.told());
        assert!(ended.err.contains(why), "{}", ended.told());
    }
}

#[test]
fn files_without_schedules_or_scenarios_are_refused() {
    let drill = "apiVersion: firebreak.dev/v1alpha1\nkind: SanctionedExperiment\n\
        metadata: {name: drill, namespace: db}\nspec:\n  hypothesis: it comes back\n  \
        workload: {kind: StatefulSet, name: ledger}\n  native: {podDelete: {}}\n";
    let folder = Folder::with(&[("drill.yaml", drill), ("list.json", "{\"scenarios\": []}")]);
    let import = ["dr", "import", "list.json", "--namespace", "db"];
    let import = [&import[..], &["--database", "Cluster/pg"]].concat();
    let schedule =
        "no schedule found in drill.yaml: expected a SanctionedExperiment with `schedules`";
    let scenario = "list.json: expected a list with at least one scenario";
    for (call, why) in [
        (&["schedule", "next", "drill.yaml"][..], schedule),
        (&["dr", "coverage", "list.json", "drill.yaml"], scenario),
        (&import[..], scenario),
    ] {
        let ended = folder.run(call);
        assert_eq!(ended.code, Some(2), "{}", ended.told());
        assert!(ended.err.contains(why), "{}", ended.told());
    }
}

/// Returns a typical scenario, with the fields in `changes` overridden.
fn scenario(name: &str, changes: &[(&str, Value)]) -> Value {
    let mut scenario = json!({
        "scenario": name, "primary_recovery_method": "the operator", "alternate_fallback": "restore",
        "detection_signals": "alerts", "rto_target": "5m", "rpo_target": "60s", "mttr_expected": "2m",
        "expected_data_loss": "none", "likelihood": "High", "business_impact": "Medium",
        "affected_components": ["pxc"], "notes_assumptions": "", "test_enabled": true,
        "test_file": "test_dr_single_mysql_pod_failure.py", "test_description": "kills a pod",
        "chaos_type": "pod-delete", "target_label": "app.kubernetes.io/component=pxc", "app_kind": "statefulset",
        "expected_recovery": "cluster_ready", "mttr_seconds": 120, "poll_interval": 15,
        "total_chaos_duration": 60, "chaos_interval": 10,
    });
    scenario["notes_assumptions"] = json!("three members");
    for (key, value) in changes {
        scenario[*key] = value.clone();
    }
    scenario
}

fn dr(list: &Value, arguments: &[&str]) -> Ended {
    let text = serde_json::to_string_pretty(list).unwrap();
    let folder = Folder::with(&[
        ("list.json", &text),
        ("tests/test_dr_single_mysql_pod_failure.py", ""),
        ("tests/test_dr_forgotten.py", ""),
        ("tests/conftest.py", ""),
    ]);
    let all = [&["dr"], arguments].concat();
    folder.run(&all)
}

#[test]
fn a_list_that_keeps_its_rules_has_no_findings() {
    // Durations may be written in several styles.
    let spaced = vec![
        ("mttr_expected", json!("2 m")),
        ("rto_target", json!("< 90 s")),
        ("rpo_target", json!("1 hour")),
    ];
    for changes in [Vec::new(), spaced] {
        let list = json!([scenario("Single MySQL pod failure", &changes)]);
        let ended = dr(&list, &["validate", "list.json"]);
        assert_eq!(
            (ended.code, ended.out.as_str()),
            (Some(0), "1 scenarios, 0 errors, 0 warnings\n")
        );
    }
}

fn off(file: Value) -> Value {
    let changes = [("test_enabled", json!(false)), ("test_file", file)];
    scenario("Region loss", &changes)
}

fn one(changes: &[(&str, Value)]) -> Value {
    scenario("Single MySQL pod failure", changes)
}

/// Returns scenarios with an invalid test file or enum value, each with the expected finding.
fn broken_words() -> Vec<(Value, &'static str)> {
    vec![
        (
            off(json!("test_dr_region_loss.py")),
            "error: [0].test_file: must be null when test_enabled is false",
        ),
        (
            one(&[("test_file", Value::Null)]),
            "error: [0].test_file: required when test_enabled is true",
        ),
        (
            one(&[("test_file", json!("mysql.py"))]),
            "expected the form test_dr_<scenario>.py, here test_dr_single_mysql_pod_failure.py",
        ),
        (
            one(&[("test_file", json!("test_dr_other.py"))]),
            "warning: [0].test_file: \"test_dr_other.py\" does not match the scenario name",
        ),
        (
            one(&[("likelihood", json!("Often"))]),
            "error: [0].likelihood: \"Often\", expected one of Low, Medium, High",
        ),
        (
            one(&[("expected_recovery", json!("ready"))]),
            "expected one of cluster_ready, statefulset_ready, service_endpoints, pods_running",
        ),
    ]
}

/// Returns scenarios with an invalid number, duration or string, or an unknown field or chaos type,
/// each with the expected finding.
fn broken_numbers() -> Vec<(Value, &'static str)> {
    vec![
        (
            one(&[("mttr_seconds", json!("120"))]),
            "error: [0].mttr_seconds: \"120\", expected a positive integer",
        ),
        (
            one(&[("poll_interval", json!(120))]),
            "error: [0].poll_interval: 120, expected less than mttr_seconds (120)",
        ),
        (
            one(&[("chaos_interval", json!(61))]),
            "error: [0].chaos_interval: 61, expected at most total_chaos_duration (60)",
        ),
        (
            one(&[("mttr_expected", json!("10 minutes"))]),
            "warning: [0].mttr_seconds: 120s differs from mttr_expected (600s)",
        ),
        (
            one(&[("rto_target", json!("soon"))]),
            "warning: [0].rto_target: \"soon\" is not a duration",
        ),
        (
            one(&[("test_descripton", json!("x"))]),
            "warning: [0].test_descripton: unknown field",
        ),
        (
            one(&[("chaos_type", json!("disk-loss"))]),
            "error: [0].chaos_type: ",
        ),
        (
            one(&[("test_description", json!(" "))]),
            "error: [0].test_description: \" \", expected a non-empty string",
        ),
    ]
}

#[test]
fn each_rule_that_is_broken_is_told_with_its_place() {
    for (row, expected) in broken_words().into_iter().chain(broken_numbers()) {
        let ended = dr(&json!([row]), &["validate", "list.json"]);
        assert!(
            ended.out.contains(expected),
            "{expected:?} not found in {}",
            ended.told()
        );
        let failed = expected.contains("warning");
        assert_eq!(ended.code, Some(i32::from(!failed)), "{}", ended.told());
    }
    let twice = json!([one(&[]), one(&[])]);
    let ended = dr(&twice, &["validate", "list.json"]);
    assert!(
        ended.out.contains("duplicates the scenario at [0]"),
        "{}",
        ended.told()
    );
    assert!(ended.out.contains("list.json:"), "{}", ended.told());
}

#[test]
fn no_experiment_of_a_list_has_the_name_of_another_or_none() {
    let zone = |zone: &str| format!("Kubernetes worker node failure in availability zone {zone}");
    let names = [zone("one"), zone("two"), "Ü".to_owned()];
    let list = names.map(|name| scenario(&name, &[]));
    let ended = dr(&json!(list), &["validate", "list.json"]);
    assert_eq!(ended.code, Some(1), "{}", ended.told());
    for expected in [
        "collides with that of [0]",
        "expected at least one letter from a to z",
    ] {
        assert!(ended.out.contains(expected), "{}", ended.told());
    }
}

#[test]
fn tests_and_scenarios_belong_together() {
    let list = json!({"scenarios": [
        scenario("Single MySQL pod failure", &[]),
        scenario("Ingress/VIP failure", &[("test_file", json!("test_dr_ingressvip_failure.py"))]),
    ]});
    let ended = dr(&list, &["validate", "list.json", "--tests", "tests"]);
    assert_eq!(ended.code, Some(1));
    assert!(
        ended
            .out
            .contains("\"test_dr_ingressvip_failure.py\" does not exist"),
        "{}",
        ended.told()
    );
    assert!(
        ended
            .out
            .contains("\"test_dr_forgotten.py\" is not referenced by any scenario"),
        "{}",
        ended.told()
    );
    assert!(!ended.out.contains("conftest"), "{}", ended.told());
}

#[test]
fn what_is_automated_is_imported_as_an_experiment_that_is_accepted() {
    let list = json!([
        scenario("Single MySQL pod failure", &[]),
        scenario(
            "Ingress/VIP failure",
            &[
                ("app_kind", json!("deployment")),
                ("business_impact", json!("Critical"))
            ]
        ),
        scenario(
            "Region loss",
            &[("test_enabled", json!(false)), ("test_file", Value::Null)]
        ),
        scenario("Odd fault", &[("chaos_type", json!("disk-loss"))]),
    ]);
    let call = [
        "import",
        "list.json",
        "--namespace",
        "percona",
        "--database",
        "PerconaXtraDBCluster/pxc-cluster",
        "--target",
        "ingressvip_failure=Deployment/haproxy",
    ];
    let ended = dr(&list, &call);
    assert_eq!(ended.code, Some(2), "{}", ended.told());
    assert!(
        ended.out.contains("# Odd fault: not imported: "),
        "{}",
        ended.told()
    );
    let documents = firebreak::yaml::read(&ended.out, firebreak::yaml::LARGEST);
    let values: Vec<Value> = documents.into_iter().map(|it| it.unwrap().value).collect();
    assert_eq!(values.len(), 2, "{}", ended.out);
    assert_eq!(values[0]["metadata"]["name"], "single-mysql-pod-failure");
    assert_eq!(
        values[0]["spec"]["database"],
        json!({"kind": "PerconaXtraDBCluster", "name": "pxc-cluster"})
    );
    assert_eq!(
        values[0]["spec"]["recovery"],
        json!({"deadline": "120s", "poll": "15s"})
    );
    assert_eq!(
        values[1]["spec"]["workload"],
        json!({"kind": "Deployment", "name": "haproxy"})
    );
    assert_eq!(values[1]["spec"]["approval"], "Required");
}

#[test]
fn coverage_tells_the_gravest_first_and_why_others_are_not_automated() {
    let list = json!([
        scenario(
            "Region loss",
            &[
                ("test_enabled", json!(false)),
                ("test_file", Value::Null),
                ("business_impact", json!("Critical")),
                ("test_description", json!("needs two regions"))
            ]
        ),
        scenario("Single MySQL pod failure", &[]),
    ]);
    let ended = dr(&list, &["coverage", "list.json"]);
    let lines: Vec<&str> = ended.out.lines().collect();
    assert!(
        lines[0].contains("Region loss") && lines[0].contains("needs two regions"),
        "{}",
        ended.out
    );
    assert!(
        lines[1].contains("marked as automated, but no experiment exercises it"),
        "{}",
        ended.out
    );
    assert_eq!(
        lines[2..],
        [
            "",
            "     pxc                                       exercised in 0 of 2",
            "",
            "0 of 2 scenarios are exercised (0 %), 1 are marked as automated"
        ]
    );
}

#[test]
fn where_nothing_may_be_lost_rows_are_written_and_read_again() {
    let imported = |name: &str, loss: &str| {
        let list = json!([one(&[("expected_data_loss", json!(loss))])]);
        let database = format!("{name}/pxc");
        let call = [
            "import",
            "list.json",
            "--namespace",
            "db",
            "--database",
            &database,
        ];
        let ended = dr(&list, &call);
        assert_eq!(ended.code, Some(0), "{}", ended.told());
        ended.out
    };
    let known = imported("PerconaXtraDBCluster", "None (synchronous)");
    for said in [
        "# The probes log in with the Secret firebreak-probe in the same namespace.\n",
        "mode: WriteThenRead",
        "host: pxc-haproxy.db.svc.cluster.local",
        "firebreak.dev/components: pxc",
    ] {
        assert!(known.contains(said), "{said:?} not found in {known}");
    }
    let other = imported("PerconaServerMySQL", "zero");
    assert!(
        other.contains("# This scenario allows no data loss, but no probe checks that"),
        "{other}"
    );
    let some = imported("PerconaXtraDBCluster", "up to 60 seconds");
    assert!(!some.contains("probes"), "{some}");
}

#[test]
fn with_a_cluster_only_what_the_guard_would_admit_is_imported() {
    let list = json!([
        one(&[]),
        scenario("Two at once", &[("chaos_type", json!("node-reboot"))]),
    ]);
    let world = root().join("examples/world").display().to_string();
    let call = [
        "import",
        "list.json",
        "--namespace",
        "percona",
        "--world",
        &world,
    ];
    let database = [
        "--database",
        "PerconaXtraDBCluster/cluster1",
        "--now",
        "2026-11-21T10:00:00Z",
    ];
    let ended = dr(&list, &[&call[..], &database].concat());
    assert_eq!(ended.code, Some(2), "{}", ended.told());
    assert!(
        ended.out.contains("name: single-mysql-pod-failure"),
        "{}",
        ended.out
    );
    let denied = "# Two at once: not imported: its runs would be denied: ";
    assert!(ended.out.contains(denied), "{}", ended.out);
    let absent = ["--database", "PerconaXtraDBCluster/other"];
    let ended = dr(&list, &[&call[..], &absent].concat());
    let why = "PerconaXtraDBCluster percona/other does not exist";
    assert!(ended.out.contains(why), "{}", ended.told());
    let elsewhere = "; use --target single_mysql_pod_failure=KIND/NAME to choose another target";
    assert!(ended.out.contains(elsewhere), "{}", ended.told());
}
