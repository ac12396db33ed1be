//! `schedule next`, which previews ticks, and `dr`, which processes lists of disaster recovery
//! scenarios.

use serde_json::{Value, json};

use crate::docs::report::{PAGE, assert_documented};
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::source::root;

fn schedule_next(arguments: &[&str]) -> String {
    let all = [&["schedule", "next"], arguments].concat();
    let ended = CommandOutput::from(firebreak_command(&all).output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.describe());
    ended.out
}

#[test]
fn dst_drops_repeated_ticks_and_shifts_skipped_ones() {
    let zone = ["--schedule", "30 2 * * *", "--time-zone", "Europe/Prague", "--count", "3"];
    let autumn = schedule_next(&[&zone[..], &["--from", "2026-10-24T00:00:00Z"]].concat());
    assert_eq!(
        autumn,
        "30 2 * * * in Europe/Prague\n\
         \x20 2026-10-24T00:30:00Z  Sat 2026-10-24 02:30:00 CEST\n\
         \x20 2026-10-25T00:30:00Z  Sun 2026-10-25 02:30:00 CEST\n\
         \x20 2026-10-25T01:30:00Z  Sun 2026-10-25 02:30:00 CET  \
         dropped: the scheduled time repeats when clocks go back\n\
         \x20 2026-10-26T01:30:00Z  Mon 2026-10-26 02:30:00 CET\n"
    );
    let spring = schedule_next(&[&zone[..], &["--from", "2027-03-27T12:00:00Z"]].concat());
    assert_eq!(
        spring,
        "30 2 * * * in Europe/Prague\n\
         \x20 2027-03-28T01:00:00Z  Sun 2027-03-28 03:00:00 CEST  shifted: the scheduled time is skipped when clocks go forward\n\
         \x20 2027-03-29T00:30:00Z  Mon 2027-03-29 02:30:00 CEST\n\
         \x20 2027-03-30T00:30:00Z  Tue 2027-03-30 02:30:00 CEST\n"
    );
}

#[test]
fn next_lists_ticks_of_each_schedule_of_an_experiment() {
    let dir = TempDir::with(&[(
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
    let args = ["schedule", "next", "drill.yaml", "--count", "1", "--format", "json"];
    let report = dir.run(&[&args[..], &from].concat()).json();
    let ticks = |at: usize| report["schedules"][at]["ticks"][0]["utc"].clone();
    assert_eq!(
        (ticks(0), ticks(1)),
        (json!("2026-11-24T09:00:00Z"), json!("2027-01-01T03:00:00Z"))
    );
    assert_eq!(report["schedules"][0]["experiment"], "db/drill");
}

/// Creates a StatefulSet, an experiment on it at 10:00 and 13:55, and two policies. One has a
/// blackout from 14:00. The other has one that covers 10:00, but protects another namespace.
fn month_end() -> TempDir {
    let ledger = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: ledger, namespace: db}\n\
        spec: {replicas: 3, template: {metadata: {labels: {app: ledger}}, spec: {containers: []}}}\n";
    let drill = "apiVersion: firebreak.dev/v1alpha1\nkind: SanctionedExperiment\n\
        metadata: {name: drill, namespace: db}\nspec:\n  hypothesis: it comes back\n  \
        workload: {kind: StatefulSet, name: ledger}\n  native: {podDelete: {}}\n  \
        schedules: [{schedule: \"0 10 * * *\"}, {schedule: \"55 13 * * *\"}]\n";
    let policy = |name: &str, protected_namespace: &str, schedule: &str| {
        format!(
            "---\napiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {{name: {name}}}\n\
             spec:\n  protects: {{namespaces: {{matchLabels: {{kubernetes.io/metadata.name: {protected_namespace}}}}}}}\n  \
             windows: {{blackouts: [{{name: month-end, schedule: \"{schedule}\", duration: 2h}}]}}\n"
        )
    };
    let policies = policy("ours", "db", "0 14 30 * *") + &policy("theirs", "shop", "0 9 30 * *");
    let pod = "---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: ledger-0\n  namespace: db\n  \
        ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ledger, controller: true}]\n";
    let namespace = "---\napiVersion: v1\nkind: Namespace\n\
        metadata: {name: db, labels: {kubernetes.io/metadata.name: db}}\n";
    TempDir::with(&[
        ("world/ledger.yaml", &format!("{ledger}{pod}{namespace}")),
        ("drill.yaml", drill),
        ("policies.yaml", &policies),
    ])
}

const FROM: [&str; 4] = ["--from", "2026-11-29T12:00:00Z", "--count", "2"];

#[test]
fn blocked_tick_names_the_window_and_the_policy() {
    let dir = month_end();
    let args = ["schedule", "next", "drill.yaml", "--policy", "policies.yaml", "--world", "world"];
    let ended = dir.run(&[&args[..], &FROM].concat());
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
         when blackout month-end starts (policy ours)\n",
        "{}",
        ended.describe()
    );
}

#[test]
fn windows_of_all_policies_apply_without_a_cluster() {
    let dir = month_end();
    let args = ["schedule", "next", "drill.yaml", "--policy", "policies.yaml"];
    let ended = dir.run(&[&args[..], &FROM].concat());
    for expected in [
        "StatefulSet db/ledger does not exist, so the windows of every policy are applied\n",
        "10:00:00 UTC  may be skipped: blackout month-end until 2026-11-30T11:00:00Z (policy theirs)\n",
        "13:55:00 UTC  may be skipped: the experiment may still be running at 2026-11-30T14:00:00Z, when blackout month-end starts (policy ours)\n",
    ] {
        assert!(ended.out.contains(expected), "{}", ended.describe());
    }
    let bare = ["schedule", "next", "--schedule", "0 10 * * *", "--policy", "policies.yaml"];
    let ended = dir.run(&[&bare[..], &FROM].concat());
    assert!(!ended.out.contains("every policy"), "{}", ended.describe());
    let expected = "10:00:00 UTC  may be skipped: blackout month-end until 2026-11-30T11:00:00Z (policy theirs)\n";
    assert!(ended.out.contains(expected), "{}", ended.describe());
}

#[test]
fn schedule_takes_policies_from_the_project_file() {
    let dir = month_end();
    dir.add(".firebreak.yaml", "world: world\npolicies: [policies.yaml]");
    for (flags, is_skipped) in [(&[][..], true), (&["--no-project"], false)] {
        let output =
            dir.run(&[&["schedule", "next", "--schedule=0 10 * * *"], flags, &FROM].concat());
        assert_eq!(
            (output.code, output.out.contains("blackout month-end")),
            (Some(0), is_skipped),
            "{}",
            output.describe()
        );
    }
}

#[test]
fn schedule_report_fields_are_documented() {
    let dir = month_end();
    let json = ["--policy", "policies.yaml", "--format", "json"];
    let files = ["schedule", "next", "drill.yaml"];
    let report = dir.run(&[&files[..], &json, &FROM].concat()).json();
    let zone = ["--schedule", "30 2 * * *", "--time-zone", "Europe/Prague"];
    let clocks = ["schedule", "next", "--format", "json", "--from", "2026-10-24T00:00:00Z"];
    let clocks = dir.run(&[&clocks[..], &zone].concat()).json();
    let heading = "## `schedule next --format json`";
    assert_documented(PAGE, heading, &[], &[report, clocks]);
}

#[test]
fn invalid_schedule_is_rejected() {
    for (text, zone, expected) in [
        ("0 10 31 2 *", "UTC", "matches no date"),
        ("0 10 * *", "UTC", "4 fields"),
        ("0 10 * * *", "Europe/Prag", "Europe/Prag"),
    ] {
        let args = ["schedule", "next", "--schedule", text, "--time-zone", zone];
        let ended = CommandOutput::from(firebreak_command(&args).output().unwrap());
        assert_eq!(ended.code, Some(2), "{}", ended.describe());
        assert!(ended.err.contains(expected), "{}", ended.describe());
    }
}

#[test]
fn files_without_schedules_or_scenarios_are_rejected() {
    let drill = "apiVersion: firebreak.dev/v1alpha1\nkind: SanctionedExperiment\n\
        metadata: {name: drill, namespace: db}\nspec:\n  hypothesis: it comes back\n  \
        workload: {kind: StatefulSet, name: ledger}\n  native: {podDelete: {}}\n";
    let dir = TempDir::with(&[("drill.yaml", drill), ("list.json", "{\"scenarios\": []}")]);
    let import = ["dr", "import", "list.json", "--namespace", "db"];
    let import = [&import[..], &["--database", "Cluster/pg"]].concat();
    let schedule =
        "no schedule found in drill.yaml: expected a SanctionedExperiment with `schedules`";
    let scenario = "list.json: expected a list with at least one scenario";
    for (args, expected) in [
        (&["schedule", "next", "drill.yaml"][..], schedule),
        (&["dr", "coverage", "list.json", "drill.yaml"], scenario),
        (&import[..], scenario),
    ] {
        let ended = dir.run(args);
        assert_eq!(ended.code, Some(2), "{}", ended.describe());
        assert!(ended.err.contains(expected), "{}", ended.describe());
    }
}

/// Returns a typical scenario, with the fields in `changes` overridden.
pub(super) fn scenario(name: &str, changes: &[(&str, Value)]) -> Value {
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

fn dr(list: &Value, arguments: &[&str]) -> CommandOutput {
    let text = serde_json::to_string_pretty(list).unwrap();
    let dir = TempDir::with(&[
        ("list.json", &text),
        ("tests/test_dr_single_mysql_pod_failure.py", ""),
        ("tests/test_dr_forgotten.py", ""),
        ("tests/conftest.py", ""),
    ]);
    let all = [&["dr"], arguments].concat();
    dir.run(&all)
}

#[test]
fn valid_scenario_list_has_no_findings() {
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

fn disabled_scenario(file: Value) -> Value {
    let changes = [("test_enabled", json!(false)), ("test_file", file)];
    scenario("Region loss", &changes)
}

fn pod_failure_scenario(changes: &[(&str, Value)]) -> Value {
    scenario("Single MySQL pod failure", changes)
}

/// Returns scenarios with an invalid test file or enum value, each with the expected finding.
fn invalid_file_and_enum_cases() -> Vec<(Value, &'static str)> {
    vec![
        (
            disabled_scenario(json!("test_dr_region_loss.py")),
            "error: [0].test_file: must be null when test_enabled is false",
        ),
        (
            pod_failure_scenario(&[("test_file", Value::Null)]),
            "error: [0].test_file: required when test_enabled is true",
        ),
        (
            pod_failure_scenario(&[("test_file", json!("mysql.py"))]),
            "expected the form test_dr_<scenario>.py, here test_dr_single_mysql_pod_failure.py",
        ),
        (
            pod_failure_scenario(&[("test_file", json!("test_dr_other.py"))]),
            "warning: [0].test_file: \"test_dr_other.py\" does not match the scenario name",
        ),
        (
            pod_failure_scenario(&[("likelihood", json!("Often"))]),
            "error: [0].likelihood: \"Often\", expected one of Low, Medium, High",
        ),
        (
            pod_failure_scenario(&[("expected_recovery", json!("ready"))]),
            "expected one of cluster_ready, statefulset_ready, service_endpoints, pods_running",
        ),
    ]
}

/// Returns scenarios with an invalid number, duration or string, or an unknown field or chaos type,
/// each with the expected finding.
fn invalid_value_cases() -> Vec<(Value, &'static str)> {
    vec![
        (
            pod_failure_scenario(&[("mttr_seconds", json!("120"))]),
            "error: [0].mttr_seconds: \"120\", expected a positive integer",
        ),
        (
            pod_failure_scenario(&[("poll_interval", json!(120))]),
            "error: [0].poll_interval: 120, expected less than mttr_seconds (120)",
        ),
        (
            pod_failure_scenario(&[("chaos_interval", json!(61))]),
            "error: [0].chaos_interval: 61, expected at most total_chaos_duration (60)",
        ),
        (
            pod_failure_scenario(&[("mttr_expected", json!("10 minutes"))]),
            "warning: [0].mttr_seconds: 120s differs from mttr_expected (600s)",
        ),
        (
            pod_failure_scenario(&[("rto_target", json!("soon"))]),
            "warning: [0].rto_target: \"soon\" is not a duration",
        ),
        (
            pod_failure_scenario(&[("test_descripton", json!("x"))]),
            "warning: [0].test_descripton: unknown field",
        ),
        (pod_failure_scenario(&[("chaos_type", json!("disk-loss"))]), "error: [0].chaos_type: "),
        (
            pod_failure_scenario(&[("test_description", json!(" "))]),
            "error: [0].test_description: \" \", expected a non-empty string",
        ),
    ]
}

#[test]
fn each_validation_finding_names_its_field() {
    for (row, expected) in invalid_file_and_enum_cases().into_iter().chain(invalid_value_cases()) {
        let ended = dr(&json!([row]), &["validate", "list.json"]);
        assert!(ended.out.contains(expected), "{expected:?} not found in {}", ended.describe());
        let is_warning = expected.contains("warning");
        assert_eq!(ended.code, Some(i32::from(!is_warning)), "{}", ended.describe());
    }
    let twice = json!([pod_failure_scenario(&[]), pod_failure_scenario(&[])]);
    let ended = dr(&twice, &["validate", "list.json"]);
    assert!(ended.out.contains("duplicates the scenario at [0]"), "{}", ended.describe());
    assert!(ended.out.contains("list.json:"), "{}", ended.describe());
}

#[test]
fn derived_experiment_names_must_be_unique_and_non_empty() {
    let zone = |zone: &str| format!("Kubernetes worker node failure in availability zone {zone}");
    let names = [zone("one"), zone("two"), "Ü".to_owned()];
    let list = names.map(|name| scenario(&name, &[]));
    let ended = dr(&json!(list), &["validate", "list.json"]);
    assert_eq!(ended.code, Some(1), "{}", ended.describe());
    for expected in ["collides with that of [0]", "expected at least one letter from a to z"] {
        assert!(ended.out.contains(expected), "{}", ended.describe());
    }
}

#[test]
fn missing_and_unreferenced_test_files_are_reported() {
    let list = json!({"scenarios": [
        scenario("Single MySQL pod failure", &[]),
        scenario("Ingress/VIP failure", &[("test_file", json!("test_dr_ingressvip_failure.py"))]),
    ]});
    let ended = dr(&list, &["validate", "list.json", "--tests", "tests"]);
    assert_eq!(ended.code, Some(1));
    assert!(
        ended.out.contains("\"test_dr_ingressvip_failure.py\" does not exist"),
        "{}",
        ended.describe()
    );
    assert!(
        ended.out.contains("\"test_dr_forgotten.py\" is not referenced by any scenario"),
        "{}",
        ended.describe()
    );
    assert!(!ended.out.contains("conftest"), "{}", ended.describe());
}

#[test]
fn automated_scenarios_are_imported_as_experiments() {
    let list = json!([
        scenario("Single MySQL pod failure", &[]),
        scenario(
            "Ingress/VIP failure",
            &[("app_kind", json!("deployment")), ("business_impact", json!("Critical"))]
        ),
        scenario("Region loss", &[("test_enabled", json!(false)), ("test_file", Value::Null)]),
        scenario("Odd fault", &[("chaos_type", json!("disk-loss"))]),
    ]);
    let args = [
        "import",
        "list.json",
        "--namespace",
        "percona",
        "--database",
        "PerconaXtraDBCluster/pxc-cluster",
        "--target",
        "ingressvip_failure=Deployment/haproxy",
    ];
    let ended = dr(&list, &args);
    assert_eq!(ended.code, Some(2), "{}", ended.describe());
    assert!(ended.out.contains("# Odd fault: not imported: "), "{}", ended.describe());
    let documents =
        firebreak::base::yaml::read(&ended.out, firebreak::base::yaml::MAX_DOCUMENT_BYTES);
    let values: Vec<Value> = documents.into_iter().map(|it| it.unwrap().value).collect();
    assert_eq!(values.len(), 2, "{}", ended.out);
    assert_eq!(values[0]["metadata"]["name"], "single-mysql-pod-failure");
    assert_eq!(
        values[0]["spec"]["database"],
        json!({"kind": "PerconaXtraDBCluster", "name": "pxc-cluster"})
    );
    assert_eq!(values[0]["spec"]["recovery"], json!({"deadline": "120s", "poll": "15s"}));
    assert_eq!(values[1]["spec"]["workload"], json!({"kind": "Deployment", "name": "haproxy"}));
    assert_eq!(values[1]["spec"]["approval"], "Required");
}

#[test]
fn coverage_sorts_by_impact_and_explains_manual_scenarios() {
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
    assert!(lines[1].contains("marked as automated, but has no experiment"), "{}", ended.out);
    assert_eq!(
        lines[2..],
        [
            "",
            "By component:",
            "     pxc                                       0 of 2 scenarios have an experiment, 0 would be allowed, 0 have passed",
            "",
            "0 of 2 scenarios have an experiment, 0 would be allowed, 0 have passed; 1 are marked as automated"
        ]
    );
}

#[test]
fn zero_data_loss_scenario_gets_a_write_then_read_probe() {
    let imported = |name: &str, loss: &str| {
        let list = json!([pod_failure_scenario(&[("expected_data_loss", json!(loss))])]);
        let database = format!("{name}/pxc");
        let args = ["import", "list.json", "--namespace", "db", "--database", &database];
        let ended = dr(&list, &args);
        assert_eq!(ended.code, Some(0), "{}", ended.describe());
        ended.out
    };
    let supported = imported("PerconaXtraDBCluster", "None (synchronous)");
    for expected in [
        "# The probes log in with the Secret firebreak-probe in the same namespace.\n",
        "mode: WriteThenRead",
        "engine: MySQL",
        "firebreak.dev/components: pxc",
    ] {
        assert!(supported.contains(expected), "{expected:?} not found in {supported}");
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
fn import_finds_the_kind_of_a_database_that_is_named_with_its_namespace() {
    let list = json!([pod_failure_scenario(&[])]);
    let world = root().join("examples/world").display().to_string();
    let import = |database: &str, cluster: &[&str]| {
        let args = ["import", "list.json", "--namespace", "percona", "--database", database];
        dr(&list, &[&args[..], &["--now", "2026-11-21T10:00:00Z"], cluster].concat())
    };
    let by_kind = import("PerconaXtraDBCluster/cluster1", &["--world", &world]);
    let by_namespace = import("percona/cluster1", &["--world", &world]);
    assert_eq!((by_namespace.code, by_namespace.out), (Some(0), by_kind.out));
    for (ended, cause) in [
        (import("percona/cluster1", &[]), "specify --context or --world"),
        (import("shop/cluster1", &[]), "expected the namespace percona"),
        (import("percona/cluster2", &["--world", &world]), "cluster2"),
    ] {
        assert!(ended.code == Some(2) && ended.err.contains(cause), "{}", ended.describe());
    }
}

#[test]
fn import_says_when_no_scenario_is_enabled() {
    let args = ["import", "list.json", "--namespace", "db", "--database", "Cluster/pg"];
    let ended = dr(&json!([disabled_scenario(Value::Null)]), &args);
    assert!(ended.out.starts_with("# No scenario has test_enabled"), "{}", ended.describe());
}

#[test]
fn import_with_a_cluster_skips_denied_scenarios() {
    let list = json!([
        pod_failure_scenario(&[]),
        scenario("Two at once", &[("chaos_type", json!("node-reboot"))]),
    ]);
    let world = root().join("examples/world").display().to_string();
    let args = ["import", "list.json", "--namespace", "percona", "--world", &world];
    let database = ["--database", "PerconaXtraDBCluster/cluster1", "--now", "2026-11-21T10:00:00Z"];
    let ended = dr(&list, &[&args[..], &database].concat());
    assert_eq!(ended.code, Some(2), "{}", ended.describe());
    assert!(ended.out.contains("name: single-mysql-pod-failure"), "{}", ended.out);
    let denied = "# Two at once: not imported: its runs would be denied: ";
    assert!(ended.out.contains(denied), "{}", ended.out);
    let absent = ["--database", "PerconaXtraDBCluster/other"];
    let ended = dr(&list, &[&args[..], &absent].concat());
    let expected = "PerconaXtraDBCluster percona/other does not exist";
    assert!(ended.out.contains(expected), "{}", ended.describe());
    let hint = "; use --target single_mysql_pod_failure=KIND/NAME to choose another target";
    assert!(ended.out.contains(hint), "{}", ended.describe());
}
