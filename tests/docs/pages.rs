//! Documentation for operators who have not read the source: quoted messages exist in the code,
//! every RBAC rule is explained, and every command is valid.

use std::collections::BTreeSet;
use std::path::Path;

use firebreak::manifests::rbac::{AGGREGATE, rights};
use firebreak::yaml;
use regex::Regex;
use serde_json::Value;

use crate::docs::readme::words;
use crate::docs::site::pages;
use crate::manifests::webhook_config::{texts, word};
use crate::support::command::{Ended, program};
use crate::support::source::{root, rust, source};

const MESSAGES: &str = "docs/troubleshooting.md";
const RIGHTS: &str = "docs/security.md";

/// Returns the inline code spans of a line.
fn quoted(line: &str) -> impl Iterator<Item = &str> {
    line.split('`').skip(1).step_by(2)
}

/// Returns the rows of the table that follows `mark`. An empty first cell repeats the one above it.
fn table(page: &str, mark: &str) -> Vec<[String; 3]> {
    let page = source(page).text;
    let (_, table) = page.split_once(mark).expect("page has the start marker");
    let (table, _) = table
        .split_once("<!-- end -->")
        .expect("page has the end marker");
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
fn same(page: &str, shown: &BTreeSet<[String; 2]>, known: &BTreeSet<[String; 2]>) {
    let missing: Vec<_> = known.difference(shown).collect();
    let gone: Vec<_> = shown.difference(known).collect();
    assert!(
        missing.is_empty() && gone.is_empty(),
        "{page}: missing rows for {missing:#?}, stale rows for {gone:#?}"
    );
}

/// Returns the source of `src` and of the cluster tests, which quote the API server, with each
/// format placeholder replaced by `…`.
fn written() -> String {
    let joined = Regex::new(r"\\\n\s*").unwrap();
    let put_in = Regex::new(r"\{[^{}\n]*\}").unwrap();
    let files = ["src", "tests/cluster"].into_iter().flat_map(rust);
    let texts = files.map(|file| {
        let text = joined.replace_all(&file.text, "");
        put_in.replace_all(&text, "…").replace("\\\"", "\"")
    });
    texts.collect()
}

#[test]
fn every_message_that_is_explained_is_one_that_is_said() {
    let (page, written) = (source(MESSAGES).text, written());
    let (tables, _) = page
        .split_once("\n## Why a run")
        .expect("page has the section on run outcomes");
    let rows = tables.lines().filter(|line| line.starts_with("| `"));
    let messages = rows.filter_map(|row| row.split(" | ").next());
    let messages: Vec<&str> = messages.flat_map(quoted).collect();
    assert!(messages.len() > 30, "{messages:?}");
    let gone = messages.iter().filter(|it| !written.contains(**it));
    let gone: Vec<_> = gone.collect();
    assert!(
        gone.is_empty(),
        "{MESSAGES} quotes messages that are not in the source: {gone:#?}"
    );
}

/// Abort reasons are documented on a separate page.
#[test]
fn every_way_in_which_a_run_ends_is_explained() {
    let source = source("src/telemetry/metrics/zero_init.rs").text;
    // The table of outcomes and their reasons is the only constant of this type.
    let (_, ends) = source
        .split_once(": &[(&str, &[&str])] = ")
        .expect("source defines the table of run outcomes");
    let ending = Regex::new(r#"\(\s*"(\w+)",\s*&\[([^\]]*)\]"#).unwrap();
    let reason = Regex::new(r#""(\w+)""#).unwrap();
    let mut known = BTreeSet::new();
    for ending in ending.captures_iter(ends) {
        let reasons = reason.captures_iter(&ending[2]);
        known.extend(reasons.map(|reason| [ending[1].to_owned(), reason[1].to_owned()]));
    }
    assert!(known.len() > 30, "{known:?}");
    let rows = table(MESSAGES, "<!-- reasons -->");
    let shown = rows.iter().flat_map(|[outcome, reasons, _]| {
        let outcome = outcome.trim_matches('`');
        quoted(reasons).map(|reason| [outcome.to_owned(), reason.to_owned()])
    });
    same(MESSAGES, &shown.collect(), &known);
}

/// firebreak resources that the runbook reads: the kubectl arguments, and the name of the CRD file.
const READ: [(&str, &str); 3] = [
    ("get run ", "experimentruns"),
    ("get sanctionedexperiment ", "sanctionedexperiments"),
    ("get emergencystops ", "emergencystops"),
];

/// kubectl silently prints nothing for a field that does not exist.
#[test]
fn every_field_that_the_runbook_reads_is_one() {
    let field = Regex::new(r"\.(?:status|spec)(?:\.\w+|\[\*\])*").unwrap();
    let mut read = 0;
    for page in root().join("docs/runbook").read_dir().unwrap() {
        let page = std::fs::read_to_string(page.unwrap().path()).unwrap();
        for line in page.lines().filter(|it| it.contains("jsonpath")) {
            let (_, plural) = READ.iter().find(|it| line.contains(it.0)).expect(line);
            let definition = source(&format!("manifests/crds/{plural}.yaml")).text;
            let definition = yaml::read(&definition, yaml::LARGEST).remove(0).unwrap();
            let schema = &definition.value["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
            for found in field.find_iter(line) {
                let names = found.as_str().replace("[*]", "");
                let mut names = names.split('.').skip(1);
                let end = names.try_fold(schema, |above, name| {
                    let above = above.get("items").unwrap_or(above);
                    above["properties"].get(name)
                });
                assert!(end.is_some(), "{}: {line}", found.as_str());
                read += 1;
            }
        }
    }
    assert!(read > 15, "{read} fields");
}

/// Roles that have a rule for every watched kind.
const WATCHING: [&str; 2] = ["firebreak-watch", "firebreak-viewer"];

/// Formats a role and its scope as the page does.
fn role(role: &Value, all: &[Value]) -> String {
    let name = word(&role["metadata"]["name"]);
    let is_bound = role["metadata"]["labels"][AGGREGATE] == "true"
        || all.iter().any(|it| it["roleRef"]["name"] == name);
    let reach = match (word(&role["kind"]), is_bound) {
        ("Role", _) => ", in its own namespace",
        (_, true) => "",
        (_, false) => ", unbound",
    };
    format!("`{name}`{reach}")
}

/// Formats an RBAC rule as the page does.
fn rule(rule: &Value, role: &Value) -> String {
    let (verbs, resources) = (texts(&rule["verbs"]).join(", "), texts(&rule["resources"]));
    let watching = WATCHING.contains(&word(&role["metadata"]["name"]));
    if watching && resources != ["customresourcedefinitions"] {
        return format!("`{verbs}` what is watched");
    }
    let group = word(&rule["apiGroups"][0]);
    let whole = |name: String| match group {
        "" => format!("`{name}`"),
        group => format!("`{name}.{group}`"),
    };
    let resources: Vec<String> = resources.into_iter().map(whole).collect();
    let text = format!("`{verbs}` {}", resources.join(" "));
    if rule["resourceNames"].is_null() {
        return text;
    }
    let names = texts(&rule["resourceNames"]).join("` `");
    format!("{text} named `{names}`")
}

#[test]
fn every_right_is_explained_and_no_other() {
    let all = rights();
    let mut known = BTreeSet::new();
    for it in &all {
        let rules = it["rules"].as_array().into_iter().flatten();
        known.extend(rules.map(|one| [role(it, &all), rule(one, it)]));
    }
    let rows = table(RIGHTS, "<!-- rights -->");
    assert!(rows.iter().all(|[.., what_for]| !what_for.is_empty()));
    let shown = rows.into_iter().map(|[role, rule, _]| [role, rule]);
    same(RIGHTS, &shown.collect(), &known);
}

/// The page removes the rule by its index, 0.
#[test]
fn the_right_that_may_be_taken_away_is_the_first_of_its_role() {
    let page = source(RIGHTS).text;
    let command = r#"clusterrole firebreak-webhooks --type json --patch '[{"op": "remove", "path": "/rules/0"}]'"#;
    assert!(page.contains(command));
    let all = rights();
    let mut roles = all.iter();
    let role =
        roles.find(|it| it["metadata"]["name"] == "firebreak-webhooks" && it["rules"].is_array());
    let resources =
        texts(&role.expect("ClusterRole firebreak-webhooks exists")["rules"][0]["resources"]);
    assert_eq!(
        resources,
        [
            "mutatingwebhookconfigurations",
            "validatingwebhookconfigurations"
        ]
    );
}

/// Returns the inline code spans of a page and the lines of its `sh` blocks.
fn code(page: &str) -> Vec<&str> {
    let (mut found, mut block) = (Vec::new(), None);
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
fn logs_that_are_asked_for_are_shown_whole() {
    let pages = pages();
    let code = pages.iter().flat_map(|page| code(&page.text));
    let asked = code.filter(|it| it.contains(" logs ") && it.contains("--selector"));
    let asked: BTreeSet<&str> = asked.collect();
    assert!(!asked.is_empty());
    for command in asked {
        assert!(command.contains("--tail"), "{command}");
    }
}

#[test]
fn every_command_is_one_and_every_file_in_it_is_there() {
    let pages = pages();
    let code: BTreeSet<&str> = pages.iter().flat_map(|page| code(&page.text)).collect();
    let (mut own, mut files) = (0, 0);
    // A snippet that contains `…` is a message, not a command.
    for command in code.into_iter().filter(|it| !it.contains('…')) {
        if let Some(arguments) = command.strip_prefix("firebreak ") {
            // Strip pipes and redirections.
            let ends = [" | ", " > "]
                .into_iter()
                .filter_map(|it| arguments.find(it));
            let end = ends.min().unwrap_or(arguments.len());
            let arguments = words(&arguments[..end]);
            let mut call = program(&[]);
            let ended = Ended::from(call.args(arguments).arg("--help").output().unwrap());
            assert_eq!(ended.code, Some(0), "{command}: {}", ended.told());
            own += 1;
        }
        let is_yaml = |it: &&str| Path::new(it).extension() == Some("yaml".as_ref());
        let named = command.split_whitespace();
        for file in named.filter(|it| it.contains('/') && is_yaml(it)) {
            assert!(root().join(file).exists(), "{command}: {file}");
            files += 1;
        }
    }
    assert!(own > 50 && files > 10, "{own} commands, {files} files");
}

#[test]
fn the_policy_that_forbids_all_chaos_does() {
    let mut call = program(&["test", "docs/operations.md"]);
    let ended = Ended::from(call.current_dir(root()).output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.told());
}
