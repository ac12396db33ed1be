//! CI output formats. Each is read back with an independent parser, reports the same findings at
//! the same locations, and escapes hostile names. `UPDATE=1` rewrites the golden files. This file
//! covers `firebreak check`.

mod review_and_test;
mod text_output;
mod parsers;
mod schema;

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use firebreak::base::object::escape_to_one_line;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one, pod_failure};
use crate::support::source::{root, source};
use parsers::{Element, WorkflowCommand, command, markdown, xml};
use schema::Schema;

/// Each format, with the suffix of its golden file.
const FORMATS: [(&str, &str); 5] = [
    ("sarif", "sarif.json"),
    ("junit", "junit.xml"),
    ("github", "github.txt"),
    ("gitlab", "gitlab.json"),
    ("markdown", "md"),
];

/// A policy that warns if more than one pod is hit.
const WARN_POLICY: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: trial}
spec: {enforcement: Warn, limits: {maxPods: 1}}
";

const EXEMPTION: &str = "apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: november}
spec:
  reason: the drill of this quarter
  approvedBy: dba
  policies: [baseline, production, trial]
  permits: [BudgetExceeded, MaxPodsExceeded, MaxShareExceeded, MinHealthyBreached]
  objects: {names: [drill]}
  from: 2026-11-21T09:00:00Z
  until: 2026-11-21T17:00:00Z
";

const ORDERS: &str = "# The database of the shop.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: orders, namespace: shop}
spec:
  crVersion: 1.19.0
  pxc: {size: 3, image: percona/percona-xtradb-cluster:8.4.7-7.1}
";

/// Creates inputs for a denial, a warning, an exemption, an allowed object, an unreadable file, a
/// database without backups, and a file that is not a Kubernetes object.
fn examples() -> TempDir {
    let half = kill_half();
    let one = kill_one();
    let two = pod_failure("kill-two", "mode: fixed\n  value: \"2\"");
    let drill = pod_failure("drill", "mode: all");
    TempDir::with(&[
        ("policies/production.yaml", POLICY),
        ("policies/trial.yaml", WARN_POLICY),
        ("policies/november.yaml", EXEMPTION),
        ("shop/ledger.yaml", LEDGER),
        ("shop/orders.yaml", ORDERS),
        ("shop/values.yaml", "replicas: 3\n"),
        ("chaos/half.yaml", &half),
        ("chaos/two.yaml", &two),
        ("chaos/one.yaml", &one),
        ("chaos/drill.yaml", &drill),
        ("chaos/broken.yaml", "kind: PodChaos\nspec: [\n"),
    ])
}

fn check(dir: &TempDir, format: &str, extra_args: &[&str]) -> CommandOutput {
    let arguments = ["check", "chaos", "shop", "--policy", "policies"];
    let now = ["--now", "2026-11-21T10:00:00Z", "--format", format];
    dir.run(&[&arguments[..], &now, extra_args].concat())
}

#[test]
fn each_format_matches_its_golden_file() {
    let dir = examples();
    for (format, suffix) in FORMATS {
        let ended = check(&dir, format, &[]);
        assert_eq!((ended.code, ended.err.as_str()), (Some(2), ""), "{format}");
        assert_golden(&format!("check.{suffix}"), &ended.out);
    }
}

/// Asserts that the output equals the golden file `name`.
fn assert_golden(name: &str, actual: &str) {
    let path = format!("tests/data/formats/{name}");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(root().join(&path), actual).unwrap();
    }
    assert_eq!(source(&path).text, actual, "{path} differs; run with UPDATE=1 to regenerate it");
}

#[test]
fn exit_code_does_not_depend_on_the_format() {
    let dir = examples();
    for (file, code) in [("chaos/one.yaml", 0), ("chaos/half.yaml", 1), ("chaos", 2)] {
        for (format, _) in FORMATS.into_iter().chain([("text", "")]) {
            let ended = dir.run(&["check", file, "shop/ledger.yaml", "--format", format]);
            assert_eq!(ended.code, Some(code), "{format}: {}", ended.describe());
        }
    }
}

fn sarif(dir: &TempDir, extra_args: &[&str]) -> Value {
    validated_sarif_run(&check(dir, "sarif", extra_args).json())
}

/// Validates a log against the SARIF schema and returns its first run.
fn validated_sarif_run(log: &Value) -> Value {
    let schema = source("tests/data/formats/sarif-2.1.0.schema.json").text;
    let problems = Schema(serde_json::from_str(&schema).unwrap()).problems(log);
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    let run = &log["runs"][0];
    let rules = run["tool"]["driver"]["rules"].as_array().unwrap();
    for result in run["results"].as_array().unwrap() {
        let index = usize::try_from(result["ruleIndex"].as_u64().unwrap()).unwrap();
        assert_eq!(rules[index]["id"], result["ruleId"]);
        assert!(result["suppressions"].is_array(), "{result}");
    }
    run.clone()
}

/// Returns the rule, level, file, line and number of suppressions of every result.
fn results(run: &Value) -> Vec<(String, String, String, u64, usize)> {
    let results = run["results"].as_array().unwrap().iter();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let rows = results.map(|it| {
        let location = &it["locations"][0]["physicalLocation"];
        (
            text(&it["ruleId"]),
            text(&it["level"]),
            text(&location["artifactLocation"]["uri"]),
            location["region"]["startLine"].as_u64().unwrap(),
            it["suppressions"].as_array().unwrap().len(),
        )
    });
    rows.collect()
}

#[test]
fn sarif_is_valid_and_points_at_the_offending_field() {
    let dir = examples();
    let run = sarif(&dir, &[]);
    let found = results(&run);
    let has = |rule: &str, level: &str, location: (&str, u64), lifted| {
        let (file, line) = location;
        let wanted = (rule.to_owned(), level.to_owned(), file.to_owned(), line, lifted);
        assert!(found.contains(&wanted), "{wanted:?} not found in {found:#?}");
    };
    // The lines of `value`, `mode`, the unclosed bracket and the start of the database object.
    has("MaxShareExceeded", "error", ("chaos/half.yaml", 7), 0);
    has("MaxPodsExceeded", "warning", ("chaos/two.yaml", 7), 0);
    // GitHub would open an alert for an exempted finding, even with `suppressions`.
    let is_exempted = |it: &(String, String, String, u64, usize)| {
        it.0 == "MaxShareExceeded" && it.2 == "chaos/drill.yaml"
    };
    assert!(!found.iter().any(is_exempted), "{found:#?}");
    has("InputUnreadable", "error", ("chaos/broken.yaml", 2), 0);
    has("NoBackups", "warning", ("shop/orders.yaml", 2), 0);
    assert_eq!(run["invocations"][0]["executionSuccessful"], false);
}

#[test]
fn schema_validator_rejects_invalid_sarif() {
    let log = check(&examples(), "sarif", &[]).json();
    let schema = source("tests/data/formats/sarif-2.1.0.schema.json").text;
    let schema = Schema(serde_json::from_str(&schema).unwrap());
    assert!(schema.problems(&log).is_empty());
    let result = "/runs/0/results/0";
    let corruptions = [
        ("/version", json!("2.0.0")),
        (&*format!("{result}/level"), json!("fatal")),
        (&*format!("{result}/locations/0/physicalLocation/region/startLine"), json!(0)),
        (&*format!("{result}/message"), json!({})),
        (&*format!("{result}/suppressions"), json!([{"kind": "external", "by": "me"}])),
        ("/runs/0/tool/driver/rules/0/helpUri", json!("not an address")),
    ];
    for (pointer, value) in corruptions {
        let mut log = log.clone();
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        log.pointer_mut(parent).unwrap()[key] = value;
        assert!(!schema.problems(&log).is_empty(), "{pointer}");
    }
}

#[test]
fn fingerprints_survive_line_and_value_changes() {
    let dir = examples();
    let fingerprints = |run: &Value| -> Vec<String> {
        let results = run["results"].as_array().unwrap().iter();
        let fingerprints = results.map(|it| it["partialFingerprints"]["firebreak/v1"].to_string());
        fingerprints.collect()
    };
    let before = sarif(&dir, &[]);
    let moved = kill_half().replace("60", "70");
    dir.add("chaos/half.yaml", &format!("# It was\n# moved.\n{moved}"));
    let after = sarif(&dir, &[]);
    assert_eq!(fingerprints(&before), fingerprints(&after));
    assert_ne!(results(&before), results(&after));
    let different: BTreeSet<String> = fingerprints(&before).into_iter().collect();
    assert_eq!(different.len(), fingerprints(&before).len());
}

#[test]
fn docs_flag_sets_the_base_url_of_links() {
    let dir = examples();
    let docs = ["--docs", "https://git.example.com/sre/firebreak/blob/main/docs/"];
    let link = "https://git.example.com/sre/firebreak/blob/main/docs/reference/denial-reasons.md#maxshareexceeded";
    let run = sarif(&dir, &docs);
    let rules = run["tool"]["driver"]["rules"].as_array().unwrap();
    assert!(rules.iter().any(|it| it["helpUri"] == link), "{rules:#?}");
    let comment = markdown(&check(&dir, "markdown", &docs).out);
    assert!(comment.links.iter().any(|it| it == link), "{comment:#?}");
    let failed = check(&dir, "sarif", &["--docs", "docs"]);
    assert_output(&failed, 2, &["invalid value 'docs' for '--docs <URL>'"]);
}

/// Parses a JUnit report, asserts the structure that common consumers expect, and returns its root.
fn junit(text: &str) -> Element {
    let root = xml(text);
    assert_eq!(root.name, "testsuites");
    let outcomes = [("failures", "failure"), ("errors", "error"), ("skipped", "skipped")];
    for suite in root.all("testsuite").into_iter().chain([&root]) {
        assert!(!suite.attributes["name"].is_empty());
        assert_eq!(suite.number("tests"), suite.all("testcase").len());
        for (counted, name) in outcomes {
            assert_eq!(suite.number(counted), suite.all(name).len(), "{counted}");
        }
    }
    for case in root.all("testcase") {
        assert!(!case.attributes["classname"].is_empty() && !case.attributes["name"].is_empty());
        assert!(case.attributes.contains_key("time"));
        let children = case.children.iter().map(|it| it.name.as_str());
        let (outcomes, others): (Vec<&str>, Vec<&str>) =
            children.partition(|it| outcomes.iter().any(|(_, name)| name == it));
        assert!(outcomes.len() <= 1, "{case:?}");
        assert!(others.iter().all(|it| *it == "system-out"), "{case:?}");
    }
    root
}

#[test]
fn junit_has_one_suite_per_file_and_one_case_per_object() {
    let dir = examples();
    let report = junit(&check(&dir, "junit", &[]).out);
    let suites = report.all("testsuite");
    let files: Vec<&str> = suites.iter().map(|it| &*it.attributes["name"]).collect();
    let expected = [
        "chaos/broken.yaml",
        "chaos/drill.yaml",
        "chaos/half.yaml",
        "chaos/one.yaml",
        "chaos/two.yaml",
        "shop/ledger.yaml",
        "shop/orders.yaml",
        "shop/values.yaml",
    ];
    assert_eq!(files, expected);
    let denied = report.all("failure");
    assert_eq!(denied.len(), 1);
    let text_output = check(&dir, "text", &[]).out;
    let (_, denial) =
        text_output.split_once("kill-half is denied").expect("text output has the denial");
    let (denial, _) =
        denial.split_once("the request would be allowed").expect("denial has a suggestion");
    assert!(denied[0].text.contains(denial), "{}", denied[0].text);
}

/// Returns the workflow commands that the GitHub runner would find in a log, and the number of
/// other lines. Asserts that all commands are annotations.
fn annotations(log: &str) -> (Vec<WorkflowCommand>, usize) {
    let commands: Vec<WorkflowCommand> = log.lines().filter_map(command).collect();
    for kind in ["error", "warning", "notice"] {
        let shown = commands.iter().filter(|it| it.name == kind);
        assert!(shown.count() <= 10, "more {kind}s than GitHub displays");
    }
    let allowed_properties = ["col", "file", "line", "title"];
    for command in &commands {
        assert!(["error", "warning", "notice"].contains(&&*command.name), "{command:?}");
        assert!(
            command.properties.keys().all(|it| allowed_properties.contains(&&**it)),
            "{command:?}"
        );
    }
    let lines = log.lines().count() - commands.len();
    (commands, lines)
}

#[test]
fn github_annotations_are_sorted_by_severity() {
    let dir = examples();
    let (commands, others) = annotations(&check(&dir, "github", &[]).out);
    let kinds: Vec<&str> = commands.iter().map(|it| &*it.name).collect();
    assert!(
        kinds.is_sorted_by_key(|it| ["error", "warning", "notice"].iter().position(|k| k == it))
    );
    assert_eq!((kinds.last(), others), (Some(&"notice"), 0));
    assert!(commands.iter().all(|it| !it.properties["title"].contains("drill")));
    let summary = &commands.last().unwrap().data;
    assert!(summary.contains("1 denied"), "{summary}");
}

#[test]
fn findings_over_the_github_limit_go_to_the_log() {
    let dir = examples();
    for number in 0..30 {
        let chaos = pod_failure(&format!("all-{number}"), "mode: all");
        dir.add(&format!("chaos/all-{number}.yaml"), &chaos);
    }
    let (commands, others) = annotations(&check(&dir, "github", &[]).out);
    let errors = commands.iter().filter(|it| it.name == "error");
    let files: BTreeSet<&String> = errors.map(|it| &it.properties["file"]).collect();
    assert_eq!(files.len(), 10, "each error must be for a different object");
    let summary = &commands.last().unwrap().data;
    assert!(summary.contains(&format!("{others} more in the log")), "{summary}");
    assert!(others > 50, "{others}");
}

/// Returns the issues of a GitLab report, and asserts that each has the required fields.
fn gitlab(ended: &CommandOutput) -> Vec<Value> {
    let issues = ended.json().as_array().unwrap().clone();
    let mut fingerprints = BTreeSet::new();
    for issue in &issues {
        for field in ["description", "check_name", "fingerprint", "severity"] {
            assert!(issue[field].as_str().is_some_and(|it| !it.is_empty()), "{issue}");
        }
        let severities = ["info", "minor", "major", "critical", "blocker"];
        assert!(severities.contains(&issue["severity"].as_str().unwrap()), "{issue}");
        let path = issue["location"]["path"].as_str().unwrap();
        assert!(!path.starts_with("./") && !path.starts_with('/'), "{issue}");
        assert!(issue["location"]["lines"]["begin"].as_u64().unwrap() > 0, "{issue}");
        assert!(
            fingerprints.insert(issue["fingerprint"].to_string()),
            "duplicate fingerprint: {issue}"
        );
    }
    issues
}

#[test]
fn gitlab_reports_the_same_findings_as_sarif() {
    let dir = examples();
    let issues = gitlab(&check(&dir, "gitlab", &[]));
    let all = results(&sarif(&dir, &[]));
    assert!(!all.is_empty());
    assert_eq!(issues.len(), all.len());
}

#[test]
fn markdown_has_a_row_and_details_for_each_object() {
    let comment = markdown(&check(&examples(), "markdown", &[]).out);
    let (head, rows) = comment.rows.split_first().expect("comment has a table");
    assert_eq!(head.len(), 4);
    let decisions: Vec<&str> = rows.iter().map(|it| &*it[0]).collect();
    let expected = ["unreadable", "denied", "allowed, with warnings", "not checked", "allowed"];
    assert_eq!(decisions, expected);
    // One for each row, and one for the policies.
    assert_eq!(comment.blocks.len(), rows.len() + 1);
    let lifted = "MinHealthyBreached, BudgetExceeded, MaxShareExceeded, MaxPodsExceeded (lifted by november)";
    assert_eq!(rows[4][3], lifted);
}

#[test]
fn long_markdown_is_truncated_with_a_notice() {
    let dir = examples();
    let mut many = String::new();
    for number in 0..2_000 {
        let _ = write!(many, "---\n{}", pod_failure(&format!("all-{number}"), "mode: all"));
    }
    dir.add("chaos/many.yaml", &many);
    let text = check(&dir, "markdown", &[]).out;
    let length = text.chars().count();
    assert!((50_000..=60_000).contains(&length), "{length}");
    let comment = markdown(&text);
    for notice in ["more rows omitted for length", "more explanations omitted for length"] {
        assert!(comment.text.contains(notice), "{notice}");
    }
    let count = |tag: &str| comment.tags.iter().filter(|it| *it == tag).count();
    assert_eq!(count("details"), count("/details"));
    assert!(comment.blocks.last().unwrap().starts_with("policies: "));
}

#[test]
fn paths_are_relative_to_the_repository_root() {
    let dir = examples();
    dir.add(".git/HEAD", "ref: refs/heads/main\n");
    dir.add("chaos/deeper/half.yaml", &kill_half());
    let path_from = |directory: &str, file: &str| {
        let mut command =
            crate::support::command::firebreak_command(&["check", file, "--format", "gitlab"]);
        let command = command.current_dir(dir.path().join(directory));
        let ended = CommandOutput::from(command.output().unwrap());
        gitlab(&ended)[0]["location"]["path"].clone()
    };
    assert_eq!(path_from("chaos", "broken.yaml"), "chaos/broken.yaml");
    assert_eq!(path_from("chaos/deeper", "../broken.yaml"), "chaos/broken.yaml");
    assert_eq!(path_from("shop", "./../chaos/broken.yaml"), "chaos/broken.yaml");
    let absolute = dir.path().join("chaos/broken.yaml").display().to_string();
    assert_eq!(path_from("shop", &absolute), "chaos/broken.yaml");
}

/// Contains every sequence that has a special meaning in one of the formats.
const HOSTILE_NAME: &str = "a\"b'c\nd %0A e%::error::f,g=<b> ]]> h|i `j` ```k \u{1b}[31m é☃\u{202e} @dba #1 \
     [l](m) </code></details> ##[error]n {0} &amp; *o* \\";

#[test]
fn hostile_names_are_escaped_in_every_format() {
    let escaped = escape_to_one_line(HOSTILE_NAME);
    let file = "chaos/it's 50%, a:b|`é`\n<x>&.json";
    let chaos = json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": HOSTILE_NAME, "namespace": "payments"},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["payments"]}},
    });
    let ledger = LEDGER.replace("name: ledger, namespace", "name: \"l|`<x>\", namespace");
    let dir = TempDir::with(&[
        (file, &chaos.to_string()),
        ("shop/ledger.yaml", &ledger),
        ("policies/production.yaml", POLICY),
    ]);
    let object = format!("PodChaos payments/{escaped}");
    let run = sarif(&dir, &[]);
    let location = &run["results"][0]["locations"][0];
    assert_eq!(location["logicalLocations"][0]["fullyQualifiedName"], object);
    let uri = location["physicalLocation"]["artifactLocation"]["uri"].as_str();
    let expected = "chaos/it%27s%2050%25%2C%20a%3Ab%7C%60%C3%A9%60%0A%3Cx%3E%26.json";
    assert_eq!(uri, Some(expected));
    let report = junit(&check(&dir, "junit", &[]).out);
    let case = report.all("testcase")[0];
    assert_eq!((&*case.attributes["name"], &*case.attributes["classname"]), (&*object, file));
    assert!(report.all("failure")[0].text.contains(&escaped));
    let (commands, _) = annotations(&check(&dir, "github", &[]).out);
    assert!(commands[0].properties["title"].starts_with(&object), "{commands:?}");
    assert_eq!(commands[0].properties["file"], file);
    let issue = &gitlab(&check(&dir, "gitlab", &[]))[0];
    assert!(issue["description"].as_str().unwrap().starts_with(&object), "{issue}");
    assert_eq!(issue["location"]["path"], file);
    let comment = markdown(&check(&dir, "markdown", &[]).out);
    assert_eq!(comment.rows.len(), 2, "{comment:#?}");
    assert_eq!(comment.rows[1].len(), 4);
    assert_eq!(comment.rows[1][1], object);
    let shown = escaped.replace("##[", "# #[");
    assert!(comment.blocks[0].contains(&shown), "{comment:#?}");
    assert!(comment.links.is_empty());
    let tags =
        ["!-- firebreak check --", "code", "/code", "details", "/details", "summary", "/summary"];
    assert!(comment.tags.iter().all(|it| tags.contains(&&**it)), "{:?}", comment.tags);
}

#[test]
fn names_cannot_inject_pipeline_logging_commands() {
    let name = "'a ##vso[task.setvariable variable=b]c ##[error]d'";
    let dir = TempDir::with(&[
        ("chaos/half.yaml", &kill_half().replace("kill-half", name)),
        ("shop/ledger.yaml", LEDGER),
        ("policies/production.yaml", POLICY),
    ]);
    for format in ["text", "json", "sarif", "gitlab", "junit", "markdown"] {
        let ended = check(&dir, format, &[]);
        assert_eq!(ended.code, Some(1), "{format}: {}", ended.describe());
        assert!(ended.out.contains("task.setvariable"), "{format}");
        assert!(!ended.out.contains("##"), "{format}: {}", ended.out);
    }
}

#[test]
fn names_over_the_github_limit_cannot_inject_commands() {
    let chaos = (0..40).map(|number| {
        json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": format!("{number}{HOSTILE_NAME}"), "namespace": "payments"},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["payments"]}},
        })
    });
    let list = json!({"apiVersion": "v1", "kind": "List", "items": chaos.collect::<Vec<_>>()});
    let dir = TempDir::with(&[
        ("chaos/list.json", &list.to_string()),
        ("shop/ledger.yaml", LEDGER),
        ("policies/production.yaml", POLICY),
    ]);
    let (commands, others) = annotations(&check(&dir, "github", &[]).out);
    // Each of the 40 objects has five findings, of which ten in all are annotations.
    assert_eq!((commands.len(), others), (11, 190));
}

#[test]
fn no_format_leaks_other_fields_of_an_object() {
    let dir = examples();
    let secret =
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {password: hunter2}\n";
    dir.add("shop/secret.yaml", secret);
    let env = "image: ledger, env: [{name: PASSWORD, value: hunter2}]";
    dir.add("shop/ledger.yaml", &LEDGER.replace("image: ledger", env));
    let annotation =
        "annotations: {kubectl.kubernetes.io/last-applied-configuration: hunter2}, name: ";
    dir.add("shop/orders.yaml", &ORDERS.replace("name: ", annotation));
    dir.add("chaos/half.yaml", &kill_half().replace("name: ", annotation));
    for (format, _) in FORMATS {
        let ended = check(&dir, format, &[]);
        assert!(ended.out.contains("kill-half"), "{format}: {}", ended.describe());
        assert!(!ended.describe().contains("hunter2"), "{format}: {}", ended.describe());
    }
}
