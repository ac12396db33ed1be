//! `firebreak report` and `firebreak denials`, on the demo's history and on hostile text.

use pulldown_cmark::{Event, Options, Parser, Tag};
use quick_xml::Reader;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::root;

pub(super) const WORLD: [&str; 4] = [
    "--world=examples/world",
    "--world=src/cli/report/assets/demo/history.yaml",
    "--world=tests/data/hostile-history.yaml",
    "--now=2026-11-21T10:00:00Z",
];
const FAILOVER: &str = "databases/example-failover-47";

fn run(arguments: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(arguments);
    command.args(WORLD).current_dir(root()).output().unwrap().into()
}

fn report(arguments: &[&str], format: &str) -> CommandOutput {
    let output = run(&[&["report", "--format", format], arguments].concat());
    assert_eq!(output.code, Some(0), "{}", output.describe());
    output
}

fn find<'v>(list: &'v Value, key: &str, value: &str) -> &'v Value {
    let mut all = list.as_array().unwrap().iter();
    all.find(|it| it[key] == value).unwrap_or_else(|| panic!("{value} is not in {list}"))
}

#[test]
fn run_report_has_the_evidence_and_says_what_was_not_measured() {
    for format in ["html", "markdown"] {
        let expected = [
            "A standby takes over within a minute",
            "example-oncall",
            "baseline",
            "pg-eu-2 (primary)",
            "Verified: pod pg-eu-2 was replaced",
            "18.6-19.1s",
            "at most 1m",
            "Not measured",
            "pinned pg-eu-2",
        ];
        assert_output(&report(&[FAILOVER], format), 0, &expected);
    }
    let figures = &report(&[FAILOVER], "json").json()["figures"];
    let figure = |key| ["value", "limit", "met"].map(|it| find(figures, "key", key)[it].clone());
    assert_eq!(figure("recoveryTime"), [json!(19.1), json!(60.0), json!(true)]);
    assert_eq!(figure("replicationLag"), [Value::Null, Value::Null, Value::Null]);
    let drill = &report(&["example-restore-47", "-n", "databases"], "json").json()["figures"];
    assert_eq!((&drill[0]["value"], &drill[0]["limit"]), (&json!(412.0), &json!(900.0)));
}

#[test]
fn restart_of_the_primary_does_not_count_as_a_failover() {
    let history = std::fs::read_to_string(root().join("src/cli/report/assets/demo/history.yaml"));
    let restarts =
        history.unwrap().replace("reason: Recovered", "reason: RecoveredWithoutFailover");
    let directory = TempDir::with(&[("history.yaml", &restarts)]);
    let examples = format!("--world={}", root().join("examples/world").display());

    let arguments =
        ["report", "--since=90d", "--format=json", "--world=history.yaml", &examples, WORLD[3]];
    let report = directory.run(&arguments).json();

    let database = find(&report["databases"], "name", "pg-eu");
    let last = |kind| &find(&database["faults"], "kind", kind)["run"];
    assert_eq!(last("Member loss")["name"], "example-failover-47");
    assert_ne!(last("Failover")["outcome"], "Passed");
}

#[test]
fn pass_without_evidence_of_the_fault_is_not_conclusive() {
    let released = "--world=tests/data/released/6695b20/stored/closed-run.json";
    let arguments = ["experiments/pxc-pod-delete-1798272076", released];
    assert_eq!(report(&arguments, "json").json()["run"]["conclusive"], false);
    for format in ["html", "markdown"] {
        let expected = ["Passed, but the fault was not verified", "no evidence was recorded"];
        assert_output(&report(&arguments, format), 0, &expected);
    }
}

#[test]
fn reports_say_when_availability_was_not_measured() {
    const REMARK: &str = "availability not measured";
    let page = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage",
        "metadata": {"name": "runs-2026-11-19",
            "annotations": {"firebreak.dev/availability-not-measured": "0"}},
        "spec": {"runs": [{"namespace": "archive", "name": "old", "experiment": "old",
            "time": "2026-11-19T10:00:00Z", "outcome": "Passed", "conclusive": true}]}});
    let dir = TempDir::with(&[("page.json", &page.to_string())]);
    for format in ["html", "markdown", "junit"] {
        assert!(!report(&[FAILOVER], format).out.contains(REMARK), "{format}");
        assert_output(&report(&["cnpg-test/example-partition-47"], format), 0, &[REMARK]);
        let period = ["report", "--since=7d", "--world=page.json", WORLD[3], "--format", format];
        assert_output(&dir.run(&period), 0, &[REMARK]);
    }
}

#[test]
fn html_report_is_one_file_with_charts_and_without_scripts() {
    for arguments in [FAILOVER, "databases/hostile", "--since=90d"] {
        let html = report(&[arguments], "html").out;
        for reference in ["<script", "<link", "<img", "<a ", "<b id", "@import", "##["] {
            assert!(!html.contains(reference), "{arguments}: {reference}");
        }
        assert!(html.contains("role=\"img\"") && html.contains("@media print"), "{arguments}");
    }
    let html = report(&[FAILOVER], "html").out;
    assert!(html.contains("pg-eu-2: Primary, then NotReady, then Ready"), "{html}");
    assert_eq!(html.matches("<rect class=\"failed\"").count(), 7);
}

#[test]
fn period_report_counts_existing_and_pruned_runs() {
    let it = report(&["--since=90d"], "json").json();
    // Of 20 runs, the hostile one passed without a verified fault, and two failed.
    let totals = json!({"runs": 20, "conclusive": 19, "passed": 17, "passRate": 17.0 / 19.0,
        "outcomes": {"Failed": 2, "Passed": 18}, "restoreDrills": {"runs": 1, "passed": 1}});
    for (key, value) in totals.as_object().unwrap() {
        assert_eq!(&it["totals"][key], value, "{key}");
    }
    let runs = it["runs"].as_array().unwrap().iter();
    let mut times: Vec<f64> =
        runs.filter_map(|it| Some(it["recoveryMilliseconds"].as_f64()? / 1e3)).collect();
    times.sort_by(f64::total_cmp);
    let expected = json!({"runs": 17, "p50": times[8], "p90": times[15], "p99": 71.3, "max": 71.3,
        "notRecovered": 1, "deadline": 120.0, "late": 1});
    assert_eq!(it["totals"]["recoverySeconds"], expected);
    assert_eq!(it["oldestRun"], "2026-09-22T09:03:00Z");
    assert_eq!(it["oldestDenial"], "2026-11-01T07:00:00Z");
    let database = find(&it["databases"], "name", "pg-eu");
    let last = |kind| &find(&database["faults"], "kind", kind)["run"];
    assert_eq!(
        (&last("Failover")["name"], last("Member loss")),
        (&json!("example-failover-47"), &Value::Null)
    );
    assert_eq!(database["lastRestoreTest"]["restoreSeconds"], 412);
    assert_eq!(
        find(&it["scenarios"], "scenario", "network_partition")["last"]["outcome"],
        "Failed"
    );
    assert_eq!(
        ["denied", "wouldBeDenied", "dropped"].map(|key| it["denials"][key].as_u64()),
        [4, 2, 7].map(Some)
    );
    assert_eq!(it["exemptions"][0]["uses"], 4);
    let week = report(&["--since=1w", "--namespace=percona"], "json").json();
    assert_eq!((&week["totals"]["runs"], &week["denials"]["denied"]), (&json!(1), &json!(0)));
    assert_eq!(week["exemptions"], json!([]));
}

#[test]
fn listed_scenario_without_an_experiment_is_reported_as_untested() {
    let dir = TempDir::with(&[("dr.json", r#"{"scenarios": [{"scenario": "Region loss"}]}"#)]);
    let flag = format!("--scenarios={}", dir.path().join("dr.json").display());
    let output = report(&["--since=90d", &flag], "markdown");
    assert_output(&output, 0, &["| Region loss | None | 0 of 0 | Not tested |"]);
}

#[test]
fn hostile_text_stays_text_in_markdown() {
    for (arguments, headings) in [("databases/hostile", 4), ("--since=90d", 8)] {
        let markdown = report(&[arguments], "markdown").out;
        let mut found = 0;
        for event in Parser::new_ext(&markdown, Options::ENABLE_TABLES) {
            let is_markup = matches!(
                event,
                Event::Html(_)
                    | Event::InlineHtml(_)
                    | Event::Start(Tag::Link { .. } | Tag::Image { .. })
            );
            assert!(!is_markup, "{event:?}");
            found += usize::from(matches!(event, Event::Start(Tag::Heading { .. })));
        }
        assert_eq!(found, headings, "{markdown}");
    }
}

#[test]
fn junit_counts_only_a_verified_pass_as_a_success() {
    for (arguments, counts) in [
        (FAILOVER, [1, 0, 0]),
        ("cnpg-test/example-partition-47", [1, 1, 0]),
        ("databases/hostile", [1, 0, 1]),
        ("databases/example-failover-now", [1, 0, 1]),
        ("--since=90d", [20, 2, 1]),
    ] {
        let xml = report(&[arguments], "junit").out;
        let mut reader = Reader::from_str(&xml);
        let mut names = Vec::new();
        loop {
            let event = reader.read_event().unwrap();
            if let quick_xml::events::Event::Start(it) = &event {
                names.push(it.name().as_ref().to_vec());
            } else if event == quick_xml::events::Event::Eof {
                break;
            }
        }
        let count = |name: &str| names.iter().filter(|it| *it == name.as_bytes()).count();
        assert_eq!(["testcase", "failure", "error"].map(count), counts, "{xml}");
        let [tests, failures, errors] = counts;
        assert!(
            xml.contains(&format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\"")),
            "{xml}"
        );
    }
}

#[test]
fn file_gets_the_format_of_its_extension_and_mistakes_are_named() {
    let dir = TempDir::with(&[]);
    let file = |name: &str| dir.path().join(name).display().to_string();
    assert_output(&run(&["report", FAILOVER, "--file", &file("r.md")]), 0, &["wrote "]);
    assert_eq!(std::fs::read_to_string(file("r.md")).unwrap(), report(&[FAILOVER], "markdown").out);
    for (arguments, cause) in [
        (&[FAILOVER, "--file", &file("r.pdf")][..], "expected the extension .html"),
        (&[FAILOVER, "--file", &file("no/r.html")], "failed to write"),
        (&["databases/example-failover-46"], "similar names: databases/example-failover-47"),
        (&["--since=soon"], "--since"),
        (&["--since=7d", "-n", "perkona"], "percona"),
        (&[], "<RUN|--since <DURATION>>"),
    ] {
        assert_output(&run(&[&["report"], arguments].concat()), 2, &[cause]);
    }
    for (path, cause) in [("r.pdf", "unknown report format"), ("no/r.html", "does not exist")] {
        assert_output(&dir.run(&["run", "drill", "--wait", "--report", path]), 2, &[cause]);
    }
}

#[test]
fn denials_are_filtered_and_cannot_forge_a_line() {
    for (arguments, expected) in [
        (&[][..], 2),
        (&["--since=30d"], 3),
        (&["--since=30d", "--user=jane"], 2),
        (&["--since=30d", "--user=jane", "-n", "percona"], 1),
        (&["--audit"], 1),
        (&["--policy=default"], 1),
        (&["--reason=QuorumLost"], 0),
    ] {
        let found = run(&[&["denials", "--format=json"], arguments].concat()).json();
        assert_eq!(found["denials"].as_array().unwrap().len(), expected, "{arguments:?}");
        let text = run(&[&["denials"], arguments].concat());
        assert_eq!(text.out.lines().count(), expected + 1, "{}", text.out);
        assert_output(&text, 0, &["7 more requests were denied"]);
    }
}

#[test]
fn check_names_the_mistakes_of_a_notification_route() {
    let route = "apiVersion: firebreak.dev/v1alpha1\nkind: NotificationRoute\nmetadata: {name: a}\n\
                 spec: {format: Slack, url: {key: url}, events: [RunFinished]}\n";
    let dir = TempDir::with(&[
        ("good.yaml", route),
        ("bad.yaml", &route.replace("RunFinished", "RunFinish")),
    ]);
    assert_eq!(dir.run(&["check", "good.yaml"]).code, Some(0));
    assert_output(&dir.run(&["check", "bad.yaml"]), 1, &["spec.events[0]", "RunFinished"]);
}

#[test]
fn audit_counts_unjudged_objects_under_a_key_that_scripts_can_read() {
    let mut audit = firebreak_command(&["audit", "--world=examples/world", "--format=json"]);
    let audited = CommandOutput::from(audit.current_dir(root()).output().unwrap()).json();
    let reasons = audited["summary"]["notJudged"].as_object().unwrap();
    assert_eq!(reasons.keys().collect::<Vec<_>>(), ["no chaos object"]);
}
