//! `docs/reference/annotations.md` is generated from a table that has exactly the keys in use.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use regex::Regex;

use crate::manifests::webhook_config::assert_up_to_date;
use crate::support::source::{source, sources};

/// Sections that each have a title and rows of tab-separated cells, with an empty line between them.
const TABLE: &str = "tests/data/annotations.tsv";

const INTRODUCTION: &str = "\
# Annotations and labels

This page is generated from `tests/data/annotations.tsv`. It lists every key that firebreak reads or \
writes under its own prefix.
";
const HEADER: &str = "| Key | Type | On | Set by | Meaning |\n|---|---|---|---|---|";

/// Other names with the prefix: a field that exists only in memory, the source of Events, and the
/// versions of reports and of the API.
const NOT_KEYS: [&str; 4] = ["contents", "guard", "report", "v1alpha1"];

/// Returns the keys in the manifests and in the source without its tests, without their prefix.
fn keys_in_use() -> BTreeSet<String> {
    let key = Regex::new(r"firebreak\.dev/([a-z][a-z0-9-]*)").unwrap();
    // `src/cluster/k8s/record_pages.rs` derives a label from this constant of each kind of record.
    let record_field = Regex::new(r#"const FIELD: &str = "(\w+)""#).unwrap();
    let test_file = Regex::new(r"/(tests|fixture)(/|\.rs$)").unwrap();
    let test_module = Regex::new(r"(?ms)^#\[cfg\(test\)\]\n[^\n]*\{$.*?^\}$").unwrap();
    let mut keys = BTreeSet::new();
    let files = ["src", "manifests", "overlays", "profiles"].into_iter().flat_map(sources);
    for file in files.filter(|file| !test_file.is_match(&file.path)) {
        let text = test_module.replace_all(&file.text, "");
        keys.extend(key.captures_iter(&text).map(|found| found[1].to_owned()));
    }
    let records = source("src/cluster/k8s/record_pages.rs").text;
    keys.extend(record_field.captures_iter(&records).map(|found| format!("{}-of", &found[1])));
    // A name that ends in a hyphen is the start of several keys, or kubectl's removal of one.
    keys.retain(|name| !name.ends_with('-') && !NOT_KEYS.contains(&name.as_str()));
    keys
}

#[test]
fn annotations_table_has_exactly_the_keys_in_use() {
    let table = source(TABLE).text;
    let mut listed = BTreeSet::new();
    for (key, _) in table.lines().filter_map(|row| row.split_once('\t')) {
        assert!(listed.insert(key.trim_end_matches(".REASON").to_owned()), "{key} is listed twice");
    }
    let used = keys_in_use();
    let missing: Vec<_> = used.difference(&listed).collect();
    let stale: Vec<_> = listed.difference(&used).collect();
    assert!(
        missing.is_empty() && stale.is_empty(),
        "{TABLE}: missing rows for {missing:?}, stale rows for {stale:?}"
    );
}

#[test]
fn annotations_page_is_up_to_date() {
    let mut page = INTRODUCTION.to_owned();
    for section in source(TABLE).text.split("\n\n") {
        let (title, rows) = section.split_once('\n').expect("section has a title");
        writeln!(page, "\n## {title}\n\n{HEADER}").unwrap();
        for row in rows.lines() {
            let cells: Vec<&str> = row.split('\t').filter(|cell| !cell.is_empty()).collect();
            assert_eq!(cells.len(), 5, "{TABLE}: {row}");
            writeln!(page, "| `firebreak.dev/{}` | {} |", cells[0], cells[1..].join(" | "))
                .unwrap();
        }
    }
    assert_up_to_date("docs/reference/annotations.md", &page);
}
