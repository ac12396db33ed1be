//! Every example declares its expected verdict and its source, and gets that verdict. Together the
//! examples cover every chaos object in their source documents.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use firebreak::backup;
use firebreak::cli::inputs::databases::BackupContextSource;
use firebreak::cli::inputs::examples;
use firebreak::cli::report::backup_defaults;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use serde_json::Value;

use crate::server::webhook::validating::{guard, send};
use crate::support::source::root;

/// Facts in the source documents that describe a chaos object, or its targets, values or faults.
const FACTS: [&str; 45] = [
    "000.31", "000.32", "000.33", "000.36", "000.38", "000.42", "000.46", //
    "001.4", "001.5", "001.6", "001.7", "001.9", "001.37", "001.38", "001.39", //
    "002.1", "002.2", "002.3", "002.4", "002.5", "002.6", "002.7", "002.9", "002.12", "002.13",
    "002.14", "002.16", "002.17", "002.19", "002.23", "002.24", "002.36", "002.37", "002.38",
    "002.40", "002.41", //
    "003.2", "003.14", "003.15", "003.16", "003.18", //
    "004.2", "004.4", "004.6", "004.12",
];

/// Number of facts in each document.
const DOCUMENTS: [(&str, u32); 5] =
    [("000", 54), ("001", 40), ("002", 60), ("003", 19), ("004", 15)];

/// Directories in `examples/` that are not chaos examples.
const EXCLUDED_DIRS: [&str; 4] = ["world", "databases", "playground", "ci"];

/// Lists the files of the chaos examples.
fn files() -> Vec<PathBuf> {
    let mut found = Vec::new();
    for dir in fs::read_dir(root().join("examples")).unwrap() {
        let dir = dir.unwrap().path();
        let excluded = EXCLUDED_DIRS.iter().any(|name| dir.ends_with(name));
        if dir.is_dir() && !excluded {
            let files = fs::read_dir(dir).unwrap();
            found.extend(files.map(|file| file.unwrap().path()));
        }
    }
    found.sort();
    assert!(found.len() > 80, "only {} examples", found.len());
    found
}

fn sources(path: &Path) -> Vec<String> {
    let text = fs::read_to_string(path).unwrap();
    let line = text.lines().nth(1).unwrap_or_default();
    let facts = line.strip_prefix("# source: ");
    let facts = facts.unwrap_or_else(|| {
        panic!("{}: the second line must start with `# source: `", path.display())
    });
    facts.split(", ").map(str::to_owned).collect()
}

#[test]
fn every_example_declares_its_verdict_and_source() {
    // A unit test checks that this page has a section for each reason.
    let page = crate::support::source::source("docs/reference/denial-reasons.md").text;
    let known: BTreeSet<&str> = page.lines().filter_map(|line| line.strip_prefix("## ")).collect();
    for path in files() {
        let file = path.display();
        let text = fs::read_to_string(&path).unwrap();
        let expected = examples::parse_expectation(&text).unwrap_or_else(|e| panic!("{file}: {e}"));
        for reason in &expected.reasons {
            assert!(known.contains(reason.as_str()), "{file}: unknown reason {reason}");
        }
        if expected.decision == "Allow" {
            assert!(
                expected.reasons.is_empty(),
                "{file}: an allowed example must not list reasons"
            );
        }
        for fact in sources(&path) {
            let (document, number) = fact.split_once('.').unwrap_or_default();
            let facts = DOCUMENTS.iter().find(|(name, _)| *name == document);
            let number: u32 = number.parse().unwrap_or(0);
            let exists = facts.is_some_and(|(_, facts)| (1..=*facts).contains(&number));
            assert!(exists, "{file}: unknown fact {fact:?}");
        }
        let explanation = text.lines().nth(2).unwrap_or_default();
        assert!(
            explanation.starts_with("# "),
            "{file}: the third line must be a comment that explains the verdict"
        );
    }
}

#[test]
fn every_chaos_object_of_the_documents_is_an_example() {
    let covered: BTreeSet<String> = files().iter().flat_map(|path| sources(path)).collect();
    let missing: Vec<&&str> = FACTS.iter().filter(|fact| !covered.contains(**fact)).collect();
    assert!(missing.is_empty(), "no example covers {missing:?}");
}

#[test]
fn every_example_database_gets_its_expected_backup_defaults() {
    let databases = examples::databases().unwrap();
    let defaults = examples::backup_defaults().unwrap();
    let lookup = BackupContextSource::Files(Box::new(databases.vicinity));
    let results = lookup.inspect_all(&databases.subjects, &defaults, backup_defaults::preview);
    let results = results.unwrap();
    let got: Vec<String> = results.iter().map(backup_defaults::BackupPreview::summary).collect();
    assert_eq!(got, databases.expected);
    let kinds = results.iter().map(|it| &it.object().reference().kind);
    let kinds: BTreeSet<&String> = kinds.collect();
    let known: BTreeSet<String> = backup::kinds().map(|it| it.kind.to_owned()).collect();
    assert_eq!(kinds, known.iter().collect());
}

#[tokio::test]
async fn every_example_gets_its_expected_verdict() {
    let mut failures = Vec::new();
    let guard = guard(BUILT_IN_POLICIES);
    for example in examples::examples().unwrap() {
        let (_, body) = send(Arc::clone(&guard), example.review.to_string()).await;
        let review: Value = serde_json::from_str(&body).unwrap();
        let response = &review["response"];
        let decision = match response.pointer("/auditAnnotations/decision") {
            Some(decision) => decision.as_str().unwrap_or_default(),
            None => "Allow",
        };
        let message = response.pointer("/status/message").and_then(Value::as_str);
        let causes = response["status"]["details"]["causes"].clone();
        let has_reason = |reason: &String| {
            let causes = causes.as_array().into_iter().flatten();
            causes.into_iter().any(|cause| cause["reason"] == **reason)
                || decision == "Warn" && response["warnings"].to_string().contains(reason)
        };
        if decision != example.expected.decision || !example.expected.reasons.iter().all(has_reason)
        {
            let file = example.file;
            let expected = example.expected;
            let message = message.unwrap_or("");
            failures.push(format!("{file}: {decision}, expected {expected:?}\n{message}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
