//! Checks the rule files: the PrometheusRules generated from them, `promtool` lints, and that every
//! alert has a runbook and tests.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::Write as _;
use std::process::{Command, Stdio};

use super::{document, program, rules_of, text};
use crate::docs::readme::words;
use crate::manifests::webhook_config::is_as_generated;
use crate::support::source::{root, source, sources};

const FOLDER: &str = "manifests/monitoring";
const RULES: &str = "manifests/monitoring/rules.yaml";
const FORMER: &str = "manifests/monitoring/former-names.yaml";
const TRIED: &str = "tests/manifests/monitoring/rules.test.yaml";
const PAGES: &str = "docs/runbook/";

/// Required headings of every runbook.
const HEADINGS: [&str; 4] = ["## Meaning", "## Diagnosis", "## Mitigation", "## Harmless when"];

fn alerts() -> BTreeSet<String> {
    let rules = rules_of(RULES);
    rules
        .iter()
        .map(|it| text(it, "alert").to_owned())
        .collect()
}

/// Wraps a rule file in a PrometheusRule for the Prometheus Operator.
fn for_operator(name: &str, rules: &str) -> String {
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
fn the_operator_gets_the_same_rules() {
    for (name, path) in [("firebreak", RULES), ("firebreak-former-names", FORMER)] {
        let file = path.replace(".yaml", "-prometheusrule.yaml");
        let generated = for_operator(name, &source(path).text);
        is_as_generated(&file, &generated);
        assert_eq!(document(&file)["spec"], document(path));
    }
}

#[test]
fn every_alert_has_a_page_and_every_page_an_alert() {
    let pages = sources(PAGES.trim_end_matches('/'));
    let named = |path: &str| {
        let name = path.strip_prefix(PAGES)?.strip_suffix(".md")?;
        (name != "README").then(|| name.to_owned())
    };
    let names: BTreeSet<String> = pages.iter().filter_map(|it| named(&it.path)).collect();
    assert_eq!(names, alerts());
    for rule in rules_of(RULES) {
        let alert = text(&rule, "alert");
        let annotations = &rule["annotations"];
        assert_eq!(
            text(annotations, "runbook_url"),
            format!("{PAGES}{alert}.md")
        );
        assert!(text(annotations, "summary").len() < 120, "{alert}");
        assert!(text(annotations, "description").ends_with('.'), "{alert}");
        let severity = text(&rule["labels"], "severity");
        let known = ["critical", "warning", "info", "none"].contains(&severity);
        assert!(known, "{alert}: {severity}");
    }
    for page in pages.iter().filter(|it| named(&it.path).is_some()) {
        let title = format!("# {}\n", named(&page.path).unwrap());
        assert!(page.text.starts_with(&title), "{}", page.path);
        let places = HEADINGS.map(|it| page.text.find(&format!("\n{it}\n")));
        let there = places.iter().all(Option::is_some) && places.is_sorted();
        assert!(
            there,
            "{}: expected the headings {HEADINGS:?}, in this order",
            page.path
        );
    }
    let index = source("docs/runbook/README.md").text;
    for alert in alerts() {
        assert!(index.contains(&format!("]({alert}.md)")), "README: {alert}");
    }
}

#[test]
fn every_alert_is_tried_where_it_fires_and_where_it_does_not() {
    let (mut fires, mut silent) = (BTreeSet::new(), BTreeSet::new());
    for test in document(TRIED)["tests"].as_array().unwrap() {
        for tried in test["alert_rule_test"].as_array().into_iter().flatten() {
            let expected = tried["exp_alerts"].as_array();
            let any = expected.is_some_and(|it| !it.is_empty());
            let to = if any { &mut fires } else { &mut silent };
            to.insert(text(tried, "alertname").to_owned());
        }
    }
    assert_eq!(
        fires,
        alerts(),
        "every alert needs a test in which it fires"
    );
    assert_eq!(
        silent,
        alerts(),
        "every alert needs a test in which it does not fire"
    );
}

/// Upper-case words are placeholders for the reader's own names. `--help` keeps the commands from
/// running.
#[test]
fn every_command_of_ours_on_the_pages_is_one() {
    let pages = sources(PAGES.trim_end_matches('/'));
    let parts = pages.iter().flat_map(|it| it.text.split(['`', '\n']));
    let commands = parts.filter_map(|it| it.trim().strip_prefix("firebreak "));
    let commands: BTreeSet<&str> = commands.collect();
    assert!(commands.len() > 5, "{commands:?}");
    for command in commands {
        let ended = Command::new(env!("CARGO_BIN_EXE_firebreak"))
            .args(words(command))
            .arg("--help")
            .output()
            .unwrap();
        let told = String::from_utf8_lossy(&ended.stderr);
        assert!(ended.status.success(), "firebreak {command}: {told}");
    }
}

/// Runs `promtool` and asserts that it succeeds.
pub(super) fn promtool(arguments: &[&str], input: &str) {
    let Some(promtool) = program("promtool") else {
        return;
    };
    let mut child = Command::new(promtool)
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
    let ended = child.wait_with_output().unwrap();
    let told = [ended.stdout, ended.stderr].concat();
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&told));
}

#[test]
fn promtool_accepts_the_rules() {
    promtool(&["check", "rules", "--lint=all", RULES, FORMER], "");
}

#[test]
fn the_alerts_do_as_they_are_told() {
    promtool(&["test", "rules", TRIED], "");
}

#[test]
fn what_is_applied_by_itself_is_whole() {
    for file in sources(FOLDER) {
        if file.text.starts_with('#') {
            assert!(document(&file.path).is_object(), "{}", file.path);
        }
    }
    let monitor = document("manifests/monitoring/podmonitor.yaml");
    assert_eq!(
        monitor["spec"]["podMetricsEndpoints"][0]["honorLabels"],
        true
    );
    let scrape = document("manifests/monitoring/scrape.yaml");
    assert_eq!(scrape["scrape_configs"][0]["honor_labels"], true);
}
