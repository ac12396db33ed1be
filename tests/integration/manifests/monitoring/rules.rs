//! Checks the rule files: the PrometheusRules generated from them, `promtool` lints, and that every
//! alert has a runbook and tests.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::Write as _;
use std::process::{Command, Stdio};

use super::{document, find_binary, rules_of, string_field};
use crate::docs::readme::words;
use crate::manifests::webhook_config::assert_up_to_date;
use crate::support::source::{root, source, sources};

const MONITORING_DIR: &str = "manifests/monitoring";
const RULES: &str = "manifests/monitoring/rules.yaml";
const FORMER_NAMES: &str = "manifests/monitoring/former-names.yaml";
const RULE_TESTS: &str = "tests/integration/manifests/monitoring/rules.test.yaml";
const RUNBOOK_DIR: &str = "docs/runbook/";

/// Required headings of every runbook.
const HEADINGS: [&str; 4] = ["## Meaning", "## Diagnosis", "## Mitigation", "## Harmless when"];

fn alerts() -> BTreeSet<String> {
    let rules = rules_of(RULES);
    rules.iter().map(|it| string_field(it, "alert").to_owned()).collect()
}

/// Wraps a rule file in a PrometheusRule for the Prometheus Operator.
fn to_prometheus_rule(name: &str, rules: &str) -> String {
    let mut object = format!(
        "# Generated from the rule file in this directory; do not edit.\napiVersion: \
         monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata:\n  name: {name}\n  \
         namespace: firebreak\n  labels:\n    app.kubernetes.io/name: firebreak\n    \
         app.kubernetes.io/part-of: firebreak\nspec:\n"
    );
    for line in rules.lines() {
        let line = format!("  {line}");
        writeln!(object, "{}", line.trim_end()).unwrap();
    }
    object
}

#[test]
fn prometheus_rule_objects_match_the_rule_files() {
    for (name, path) in [("firebreak", RULES), ("firebreak-former-names", FORMER_NAMES)] {
        let file = path.replace(".yaml", "-prometheusrule.yaml");
        let generated = to_prometheus_rule(name, &source(path).text);
        assert_up_to_date(&file, &generated);
        assert_eq!(document(&file)["spec"], document(path));
    }
}

#[test]
fn alerts_and_runbooks_correspond() {
    let runbooks = sources(RUNBOOK_DIR.trim_end_matches('/'));
    let alert_name = |path: &str| {
        let name = path.strip_prefix(RUNBOOK_DIR)?.strip_suffix(".md")?;
        name.starts_with("Firebreak").then(|| name.to_owned())
    };
    let names: BTreeSet<String> = runbooks.iter().filter_map(|it| alert_name(&it.path)).collect();
    assert_eq!(names, alerts());
    for rule in rules_of(RULES) {
        let alert = string_field(&rule, "alert");
        let annotations = &rule["annotations"];
        assert_eq!(string_field(annotations, "runbook_url"), format!("{RUNBOOK_DIR}{alert}.md"));
        assert!(string_field(annotations, "summary").len() < 120, "{alert}");
        assert!(string_field(annotations, "description").ends_with('.'), "{alert}");
        let severity = string_field(&rule["labels"], "severity");
        let valid = ["critical", "warning", "info", "none"].contains(&severity);
        assert!(valid, "{alert}: {severity}");
    }
    for runbook in runbooks.iter().filter(|it| alert_name(&it.path).is_some()) {
        let title = format!("# {}\n", alert_name(&runbook.path).unwrap());
        assert!(runbook.text.starts_with(&title), "{}", runbook.path);
        let positions = HEADINGS.map(|it| runbook.text.find(&format!("\n{it}\n")));
        let in_order = positions.iter().all(Option::is_some) && positions.is_sorted();
        assert!(in_order, "{}: expected the headings {HEADINGS:?}, in this order", runbook.path);
    }
    let index = source("docs/runbook/README.md").text;
    for alert in alerts() {
        assert!(index.contains(&format!("]({alert}.md)")), "README: {alert}");
    }
}

#[test]
fn every_alert_is_tested_firing_and_not_firing() {
    let mut fires = BTreeSet::new();
    let mut silent = BTreeSet::new();
    for test in document(RULE_TESTS)["tests"].as_array().unwrap() {
        for case in test["alert_rule_test"].as_array().into_iter().flatten() {
            let expected = case["exp_alerts"].as_array();
            let any = expected.is_some_and(|it| !it.is_empty());
            let set = if any { &mut fires } else { &mut silent };
            set.insert(string_field(case, "alertname").to_owned());
        }
    }
    assert_eq!(fires, alerts(), "every alert needs a test in which it fires");
    assert_eq!(silent, alerts(), "every alert needs a test in which it does not fire");
}

/// Upper-case words are placeholders for the reader's own names. `--help` keeps the commands from
/// running.
#[test]
fn firebreak_commands_in_runbooks_are_valid() {
    let runbooks = sources(RUNBOOK_DIR.trim_end_matches('/'));
    // That page quotes messages which start with the program's name. tests/integration/docs/pages.rs checks its commands.
    let runbooks = runbooks.iter().filter(|page| !page.path.ends_with("error-messages.md"));
    let parts = runbooks.flat_map(|it| it.text.split(['`', '\n']));
    let commands = parts.filter_map(|it| it.trim().strip_prefix("firebreak "));
    let commands: BTreeSet<&str> = commands.collect();
    assert!(commands.len() > 5, "{commands:?}");
    for command in commands {
        let output = Command::new(env!("CARGO_BIN_EXE_firebreak"))
            .args(words(command))
            .arg("--help")
            .output()
            .unwrap();
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "firebreak {command}: {printed}");
    }
}

/// Runs `promtool` and asserts that it succeeds.
pub(super) fn promtool(arguments: &[&str], input: &str) {
    let mut child = Command::new(find_binary("promtool"))
        .args(arguments)
        .current_dir(root())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = child.stdin.take().unwrap();
    stdin.write_all(input.as_bytes()).unwrap();
    drop(stdin);
    let output = child.wait_with_output().unwrap();
    let printed = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&printed));
}

#[test]
#[ignore = "needs promtool"]
fn promtool_accepts_the_rules() {
    promtool(&["check", "rules", "--lint=all", RULES, FORMER_NAMES], "");
}

#[test]
#[ignore = "needs promtool"]
fn alert_unit_tests_pass() {
    promtool(&["test", "rules", RULE_TESTS], "");
}

#[test]
fn standalone_manifests_parse_and_honor_labels() {
    for file in sources(MONITORING_DIR) {
        if file.text.starts_with('#') {
            assert!(document(&file.path).is_object(), "{}", file.path);
        }
    }
    let monitor = document("manifests/monitoring/podmonitor.yaml");
    assert_eq!(monitor["spec"]["podMetricsEndpoints"][0]["honorLabels"], true);
    let scrape = document("manifests/monitoring/scrape.yaml");
    assert_eq!(scrape["scrape_configs"][0]["honor_labels"], true);
}
