//! `docs/reference/chart-values.md` is generated from the chart's values and their comments.

use std::fmt::Write as _;

use firebreak::base::yaml;
use regex::Regex;
use serde_json::Value;

use crate::manifests::webhook_config::assert_up_to_date;
use crate::support::source::source;

const DEFAULTS: &str = "manifests/chart/values.yaml";

const INTRODUCTION: &str = "\
# Chart values

This page is generated from [values.yaml](../../manifests/chart/values.yaml). For the \
commands, see [Installation](../install.md).

| Value | Default | Description |
---|---|---|
";

fn read_values(path: &str) -> Value {
    yaml::read(&source(path).text, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value
}

/// Returns the dotted name of each key, in the order of the file, with the comment above it.
fn keys_with_comments(text: &str) -> Vec<(String, String)> {
    let key = Regex::new(r"^( *)(\w+):").unwrap();
    let mut keys = Vec::new();
    let mut path: Vec<String> = Vec::new();
    let mut comment: Vec<&str> = Vec::new();
    for line in text.lines() {
        if let Some(words) = line.trim_start().strip_prefix("# ") {
            comment.push(words);
            continue;
        }
        if let Some(found) = key.captures(line) {
            path.truncate(found[1].len() / 2);
            path.push(found[2].to_owned());
            keys.push((path.join("."), comment.join(" ")));
        }
        comment.clear();
    }
    keys
}

/// Formats a value. The cell is empty if the value is not set, or only groups other values.
fn value_cell(values: &Value, name: &str) -> String {
    let value = name.split('.').fold(values, |parent, key| &parent[key]);
    let is_group = value.as_object().is_some_and(|fields| !fields.is_empty());
    if value.is_null() || is_group { String::new() } else { format!("`{value}`") }
}

#[test]
fn chart_values_page_describes_every_value() {
    let defaults = read_values(DEFAULTS);
    let page_path = Regex::new(r"docs/([\w/-]+\.md)").unwrap();
    let mut page = INTRODUCTION.to_owned();
    for (name, comment) in keys_with_comments(&source(DEFAULTS).text) {
        let default = value_cell(&defaults, &name);
        if comment.is_empty() {
            assert!(default.is_empty(), "{DEFAULTS}: {name} has no comment");
            continue;
        }
        let description = page_path.replace_all(&comment, "[$1](../$1)").replace('|', "\\|");
        writeln!(page, "| `{name}` | {default} | {description} |").unwrap();
    }
    assert_up_to_date("docs/reference/chart-values.md", &page);
}

#[test]
fn comment_describes_only_the_key_below_it() {
    let keys = keys_with_comments("# Title\n\na:\n  # One\n  # two.\n  b: 1\n  c: 2\nd: 3\n");
    let found: Vec<_> = keys.iter().map(|(name, comment)| format!("{name}={comment}")).collect();
    assert_eq!(found, ["a=", "a.b=One two.", "a.c=", "d="]);
}
