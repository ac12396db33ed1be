//! SARIF 2.1.0 output for code scanning. Each reason becomes a SARIF rule with its explanation.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::{Value, json};

use super::explained::explanation;
use super::place::Place;
use super::{Entry, Finding, Findings, Marked, Weight};
use crate::cli::shown::harmless_json;

const SCHEMA: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// Key of firebreak's fingerprints. GitHub reads `primaryLocationLineHash`, but that is left to its
/// uploader, which warns about every value that it did not compute itself.
const FINGERPRINT: &str = "firebreak/v1";

pub(super) fn written(findings: &Findings) -> String {
    let marked = findings.marked();
    let words = marked.iter().map(|it| it.finding);
    let words: BTreeMap<&str, &str> = words.map(|it| (&*it.reason, it.explained)).collect();
    let docs = findings.docs.as_deref();
    let rules: Vec<Value> = words.iter().map(|it| rule(it, docs)).collect();
    let index = |it: &Marked<'_>| words.keys().position(|word| *word == it.finding.reason);
    let results: Vec<Value> = marked.iter().map(|it| result(it, index(it))).collect();
    let whole = findings.entries.iter().all(Entry::is_read);
    let log = json!({
        "$schema": SCHEMA,
        "version": "2.1.0",
        "runs": [{
            "tool": {"driver": {
                "name": "firebreak",
                "semanticVersion": env!("CARGO_PKG_VERSION"),
                "rules": rules,
            }},
            "invocations": [{"executionSuccessful": whole}],
            "columnKind": "unicodeCodePoints",
            "results": results,
        }],
    });
    harmless_json(&format!("{log:#}\n"))
}

fn rule((word, explained): (&&str, &&str), docs: Option<&str>) -> Value {
    let mut rule = json!({"id": word});
    if let Some(found) = explanation(explained) {
        let meaning = json!({"text": found.meaning()});
        rule["shortDescription"] = meaning.clone();
        rule["fullDescription"] = meaning;
        rule["help"] = json!({"text": found.plain(), "markdown": found.markdown(docs)});
        if let Some(docs) = docs {
            rule["helpUri"] = json!(found.link(docs));
        }
    }
    rule
}

fn result(marked: &Marked<'_>, rule: Option<usize>) -> Value {
    let Marked { entry, finding, .. } = marked;
    let mut result = json!({
        "ruleId": finding.reason,
        "ruleIndex": rule,
        "level": level(finding.weight),
        "message": {"text": message(entry, finding)},
        "locations": [{"physicalLocation": location(&finding.place)}],
        "partialFingerprints": {FINGERPRINT: marked.fingerprint},
        // If any result has `suppressions`, all results must.
        "suppressions": suppressions(finding),
    });
    if !entry.name.is_empty() {
        let object = json!({"fullyQualifiedName": entry.name, "kind": "object"});
        result["locations"][0]["logicalLocations"] = json!([object]);
    }
    result
}

fn level(weight: Weight) -> &'static str {
    match weight {
        Weight::Note => "note",
        Weight::Warning => "warning",
        Weight::Error => "error",
    }
}

/// Formats the message of a result. `[a](1)` is broken up, because SARIF would treat it as a link
/// to another location.
fn message(entry: &Entry, finding: &Finding) -> String {
    let text = match entry.name.as_str() {
        "" => finding.message.clone(),
        name => format!("{name}: {}", finding.message),
    };
    text.replace("](", "] (")
}

fn location(Place { file, line, column }: &Place) -> Value {
    let mut artifact = json!({"uri": address(file)});
    if !file.starts_with('/') {
        artifact["uriBaseId"] = json!("%SRCROOT%");
    }
    json!({
        "artifactLocation": artifact,
        "region": {"startLine": line, "startColumn": column},
    })
}

/// Converts a path to a URI reference, which is relative if the path is.
fn address(file: &str) -> String {
    let mut address = if file.starts_with('/') {
        "file://".to_owned()
    } else {
        String::new()
    };
    for byte in file.bytes() {
        if byte.is_ascii_alphanumeric() || b"/-._~".contains(&byte) {
            address.push(char::from(byte));
        } else {
            let _ = write!(address, "%{byte:02X}");
        }
    }
    address
}

fn suppressions(finding: &Finding) -> Value {
    let lifted = finding.lifted_by.iter();
    let lifted = lifted.map(|exemption| {
        json!({
            "kind": "external",
            "status": "accepted",
            "justification": format!("lifted by Exemption {exemption}"),
        })
    });
    lifted.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_a_reference_whatever_it_is_called() {
        assert_eq!(address("a/b-1.yaml"), "a/b-1.yaml");
        assert_eq!(address("a b/c:50%.yaml"), "a%20b/c%3A50%25.yaml");
        assert_eq!(address("/é.yaml"), "file:///%C3%A9.yaml");
    }
}
