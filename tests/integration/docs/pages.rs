//! Documentation for operators who have not read the source: quoted messages exist in the code,
//! every RBAC rule is explained, and every command is valid.

use std::collections::BTreeSet;
use std::path::Path;

use firebreak::base::yaml;
use firebreak::server::manifests::rbac::{AGGREGATE_LABEL, roles_and_bindings};
use regex::Regex;
use serde_json::Value;

use crate::docs::readme::words;
use crate::manifests::webhook_config::{as_string, string_list};
use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::source::{pages, root, rust_sources, source};

const ERROR_MESSAGES_PAGE: &str = "docs/runbook/error-messages.md";
const SECURITY_PAGE: &str = "docs/reference/security.md";
const ROLES_PAGE: &str = "docs/reference/roles.md";
const RUNS_PAGE: &str = "docs/reference/run-outcomes.md";

/// Returns the inline code spans of a line.
fn quoted(line: &str) -> impl Iterator<Item = &str> {
    line.split('`').skip(1).step_by(2)
}

/// Returns the rows of the table that follows `mark`. An empty first cell repeats the one above it.
fn table(page: &str, mark: &str) -> Vec<[String; 3]> {
    let page = source(page).text;
    let (_, table) = page.split_once(mark).expect("page has the start marker");
    let (table, _) = table.split_once("<!-- end -->").expect("page has the end marker");
    let mut rows: Vec<[String; 3]> = Vec::new();
    for line in table.trim().lines().skip(2) {
        let mut cells = line.split('|').skip(1).map(|it| it.trim().to_owned());
        let mut row = [(); 3].map(|()| cells.next().expect("row has three cells"));
        if row[0].is_empty() {
            row[0].clone_from(&rows.last().expect("first row has a first cell")[0]);
        }
        rows.push(row);
    }
    rows
}

/// Asserts that the page and the code have the same entries, and lists the differences otherwise.
fn assert_same_rows(
    page: &str,
    documented: &BTreeSet<[String; 2]>,
    actual: &BTreeSet<[String; 2]>,
) {
    let missing: Vec<_> = actual.difference(documented).collect();
    let stale: Vec<_> = documented.difference(actual).collect();
    assert!(
        missing.is_empty() && stale.is_empty(),
        "{page}: missing rows for {missing:#?}, stale rows for {stale:#?}"
    );
}

/// Returns the source of `src` and of the cluster tests, which quote the API server, with each
/// format placeholder replaced by `…`.
fn message_sources() -> String {
    let continuation = Regex::new(r"\\\n\s*").unwrap();
    let placeholder = Regex::new(r"\{[^{}\n]*\}").unwrap();
    let files = ["src", "tests/cluster"].into_iter().flat_map(rust_sources);
    let contents = files.map(|file| {
        let text = continuation.replace_all(&file.text, "");
        placeholder.replace_all(&text, "…").replace("\\\"", "\"")
    });
    contents.collect()
}

#[test]
fn documented_messages_exist_in_the_source() {
    let page = source(ERROR_MESSAGES_PAGE).text;
    let code = message_sources();
    let rows = page.lines().filter(|line| line.starts_with("| `"));
    let messages = rows.filter_map(|row| row.split(" | ").next());
    let messages: Vec<&str> = messages.flat_map(quoted).collect();
    assert!(messages.len() > 30, "{messages:?}");
    let stale = messages.iter().filter(|it| !code.contains(**it));
    let stale: Vec<_> = stale.collect();
    assert!(
        stale.is_empty(),
        "{ERROR_MESSAGES_PAGE} quotes messages that are not in the source: {stale:#?}"
    );
}

/// The reasons of aborts and of restore drills have tables of their own.
#[test]
fn every_run_outcome_and_reason_is_documented() {
    let source = source("src/cluster/telemetry/metrics/zero_init.rs").text;
    // The table of outcomes and their reasons is the only constant of this type.
    let (_, ends) = source
        .split_once(": &[(&str, &[&str])] = ")
        .expect("source defines the table of run outcomes");
    let ending = Regex::new(r#"\(\s*"(\w+)",\s*&\[([^\]]*)\]"#).unwrap();
    let reason = Regex::new(r#""(\w+)""#).unwrap();
    let mut actual = BTreeSet::new();
    for ending in ending.captures_iter(ends) {
        let reasons = reason.captures_iter(&ending[2]);
        actual.extend(reasons.map(|reason| [ending[1].to_owned(), reason[1].to_owned()]));
    }
    assert!(actual.len() > 30, "{actual:?}");
    let rows = table(RUNS_PAGE, "<!-- reasons -->");
    let documented = rows.iter().flat_map(|[reasons, outcome, _]| {
        let outcome = outcome.trim_matches('`');
        quoted(reasons).map(|reason| [outcome.to_owned(), reason.to_owned()])
    });
    assert_same_rows(RUNS_PAGE, &documented.collect(), &actual);
}

/// firebreak resources that the runbook reads: the kubectl arguments, and the name of the CRD file.
const RUNBOOK_RESOURCES: [(&str, &str); 4] = [
    ("get suite ", "experimentsuites"),
    ("get run ", "experimentruns"),
    ("get sanctionedexperiment ", "sanctionedexperiments"),
    ("get emergencystops ", "emergencystops"),
];

/// kubectl silently prints nothing for a field that does not exist.
#[test]
fn runbook_jsonpath_fields_exist_in_the_crds() {
    let field = Regex::new(r"\.(?:status|spec)(?:\.\w+|\[\*\])*").unwrap();
    let mut checked = 0;
    for page in root().join("docs/runbook").read_dir().unwrap() {
        let page = std::fs::read_to_string(page.unwrap().path()).unwrap();
        for line in page.lines().filter(|it| it.contains("jsonpath")) {
            let (_, plural) = RUNBOOK_RESOURCES.iter().find(|it| line.contains(it.0)).expect(line);
            let crd = source(&format!("manifests/crds/{plural}.yaml")).text;
            let crd = yaml::read(&crd, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap();
            let schema = &crd.value["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
            for found in field.find_iter(line) {
                let names = found.as_str().replace("[*]", "");
                let mut names = names.split('.').skip(1);
                let end = names.try_fold(schema, |parent, name| {
                    let parent = parent.get("items").unwrap_or(parent);
                    parent["properties"].get(name)
                });
                assert!(end.is_some(), "{}: {line}", found.as_str());
                checked += 1;
            }
        }
    }
    assert!(checked > 15, "{checked} fields");
}

/// Roles that have a rule for every watched kind.
const WATCH_ROLES: [&str; 4] =
    ["firebreak-watch", "firebreak-team-viewer", "firebreak-viewer", "firebreak-console"];

/// Formats a role and its scope as the page does.
fn role_label(role: &Value, all: &[Value]) -> String {
    let name = as_string(&role["metadata"]["name"]);
    let is_bound = role["metadata"]["labels"][AGGREGATE_LABEL] == "true"
        || all.iter().any(|it| it["roleRef"]["name"] == name);
    let scope = match (as_string(&role["kind"]), is_bound) {
        ("Role", _) => ", in its own namespace",
        (_, true) => "",
        (_, false) => ", unbound",
    };
    format!("`{name}`{scope}")
}

/// Formats a rule that a role for users shares with the role that it extends.
fn inherited_label(rule: &Value, role: &Value, all: &[Value]) -> Option<String> {
    let bases: &[&str] = match as_string(&role["metadata"]["name"]) {
        "firebreak-author" | "firebreak-approver" => &["firebreak-team-viewer"],
        "firebreak-on-call" => &["firebreak-console", "firebreak-stops"],
        _ => return None,
    };
    let mut without_get = rule.clone();
    without_get["verbs"].as_array_mut()?.retain(|verb| verb != "get");
    bases.iter().find_map(|name| {
        let rules =
            all.iter().find(|base| base["metadata"]["name"] == *name)?["rules"].as_array()?;
        (rules.contains(rule) || rules.contains(&without_get)).then(|| format!("those of `{name}`"))
    })
}

/// Formats an RBAC rule as the page does.
fn rule_label(rule: &Value, role: &Value) -> String {
    let verbs = string_list(&rule["verbs"]).join(", ");
    let resources = string_list(&rule["resources"]);
    let watching = WATCH_ROLES.contains(&as_string(&role["metadata"]["name"]));
    let is_extra = resources == ["customresourcedefinitions"]
        || resources == ["events"]
        || resources == ["workflows"]
        || resources.iter().any(|it| it == "historypages");
    if watching && !is_extra {
        return format!("`{verbs}` what is watched");
    }
    let group = as_string(&rule["apiGroups"][0]);
    let qualified = |name: String| match group {
        "" => format!("`{name}`"),
        group => format!("`{name}.{group}`"),
    };
    let resources: Vec<String> = resources.into_iter().map(qualified).collect();
    let text = format!("`{verbs}` {}", resources.join(" "));
    if rule["resourceNames"].is_null() {
        return text;
    }
    let names = string_list(&rule["resourceNames"]).join("` `");
    format!("{text} named `{names}`")
}

#[test]
fn documented_rbac_rules_match_the_manifests() {
    let all = roles_and_bindings();
    let mut actual = BTreeSet::new();
    for it in &all {
        let rules = it["rules"].as_array().into_iter().flatten();
        let label = |rule| inherited_label(rule, it, &all).unwrap_or_else(|| rule_label(rule, it));
        actual.extend(rules.map(|rule| [role_label(it, &all), label(rule)]));
    }
    let rows = ["<!-- user roles -->", "<!-- server roles -->"]
        .map(|mark| table(ROLES_PAGE, mark))
        .concat();
    assert!(rows.iter().all(|[.., purpose]| !purpose.is_empty()));
    let documented = rows.into_iter().map(|[role, rule, _]| [role, rule]);
    assert_same_rows(ROLES_PAGE, &documented.collect(), &actual);
}

/// The page removes the rule by its index, 0.
#[test]
fn removable_rbac_rule_is_first_in_its_role() {
    let page = source(SECURITY_PAGE).text;
    let command = r#"clusterrole firebreak-webhooks --type json --patch '[{"op": "remove", "path": "/rules/0"}]'"#;
    assert!(page.contains(command));
    let all = roles_and_bindings();
    let mut roles = all.iter();
    let role =
        roles.find(|it| it["metadata"]["name"] == "firebreak-webhooks" && it["rules"].is_array());
    let resources =
        string_list(&role.expect("ClusterRole firebreak-webhooks exists")["rules"][0]["resources"]);
    assert_eq!(resources, ["mutatingwebhookconfigurations", "validatingwebhookconfigurations"]);
}

/// Returns the inline code spans of a page and the lines of its `sh` blocks.
fn code_snippets(page: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut block = None;
    for line in page.lines() {
        match (line.strip_prefix("```"), block) {
            (Some(language), None) => block = Some(language),
            (Some(_), Some(_)) => block = None,
            (None, Some("sh")) => found.extend(line.split(" #").next()),
            (None, Some(_)) => {}
            (None, None) => found.extend(quoted(line)),
        }
    }
    found
}

/// With a selector, `kubectl logs` shows only ten lines per pod by default, regardless of
/// `--since`.
#[test]
fn kubectl_logs_with_a_selector_sets_tail() {
    let pages = pages();
    let code = pages.iter().flat_map(|page| code_snippets(&page.text));
    let log_commands = code.filter(|it| it.contains(" logs ") && it.contains("--selector"));
    let log_commands: BTreeSet<&str> = log_commands.collect();
    assert!(!log_commands.is_empty());
    for command in log_commands {
        assert!(command.contains("--tail"), "{command}");
    }
}

#[test]
fn documented_commands_parse_and_their_files_exist() {
    let mut pages = pages();
    // The first column of the upgrade steps names what is gone.
    let changelog = pages.iter_mut().find(|page| page.path == "CHANGELOG.md").unwrap();
    let first_column = regex::Regex::new(r"(?m)^\|[^|\n]*").unwrap();
    changelog.text = first_column.replace_all(&changelog.text, "").into_owned();

    let code: BTreeSet<&str> = pages.iter().flat_map(|page| code_snippets(&page.text)).collect();
    let mut commands = 0;
    let mut files = 0;
    // A snippet that contains `…` is a message, not a command.
    for command in code.into_iter().filter(|it| !it.contains('…')) {
        if let Some(arguments) = command.strip_prefix("firebreak ") {
            // Strip pipes and redirections.
            let ends = [" | ", " > "].into_iter().filter_map(|it| arguments.find(it));
            let end = ends.min().unwrap_or(arguments.len());
            let arguments = words(&arguments[..end]);
            let mut call = firebreak_command(&[]);
            let ended = CommandOutput::from(call.args(arguments).arg("--help").output().unwrap());
            assert_eq!(ended.code, Some(0), "{command}: {}", ended.describe());
            commands += 1;
        }
        let is_yaml = |it: &&str| Path::new(it).extension() == Some("yaml".as_ref());
        // Helm looks for a template in the chart.
        let command = command.replace("--show-only ", "manifests/chart/");
        let named = command.split_whitespace();
        for file in named.filter(|it| it.contains('/') && is_yaml(it)) {
            assert!(root().join(file).exists(), "{command}: {file}");
            files += 1;
        }
    }
    assert!(commands > 50 && files > 10, "{commands} commands, {files} files");
}

#[test]
fn documented_deny_all_policy_passes_its_tests() {
    let mut call = firebreak_command(&["test", "docs/guides/operations.md"]);
    let ended = CommandOutput::from(call.current_dir(root()).output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.describe());
}
