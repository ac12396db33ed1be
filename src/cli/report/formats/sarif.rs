//! SARIF 2.1.0 output for code scanning. Each reason becomes a SARIF rule with its explanation.

use std::collections::BTreeMap;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use super::explanations::explanation;
use super::location::FileLocation;
use super::{Finding, Findings, KeyedFinding, ReportEntry, Severity};
use crate::cli::terminal::sanitize::escape_ci_commands_in_json;

const SCHEMA: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// Key of firebreak's fingerprints. GitHub reads `primaryLocationLineHash`, but that is left to its
/// uploader, which warns about every value that it did not compute itself.
const FINGERPRINT: &str = "firebreak/v1";

pub(super) fn render(findings: &Findings) -> String {
    // GitHub ignores `suppressions`, and opens an alert for every result, even for a note.
    let mut keyed = findings.keyed();
    keyed.retain(|it| it.finding.lifted_by.is_none());
    let reasons = keyed.iter().map(|it| it.finding);
    let reasons: BTreeMap<&str, &str> = reasons.map(|it| (&*it.reason, it.explained)).collect();
    let docs = findings.docs.as_deref();
    let rules: Vec<Value> =
        reasons.iter().map(|(reason, documented_as)| rule(reason, documented_as, docs)).collect();
    let index =
        |it: &KeyedFinding<'_>| reasons.keys().position(|reason| *reason == it.finding.reason);
    let results: Vec<Value> = keyed.iter().map(|it| result(it, index(it))).collect();
    let all_readable = findings.entries.iter().all(ReportEntry::is_readable);
    let remarks = findings.remarks.iter().chain([&findings.counts]).filter(|text| !text.is_empty());
    let notifications: Vec<Value> =
        remarks.map(|text| json!({"level": "note", "message": {"text": text}})).collect();
    let log = json!({
        "$schema": SCHEMA,
        "version": "2.1.0",
        "runs": [{
            "tool": {"driver": {
                "name": "firebreak",
                "semanticVersion": env!("CARGO_PKG_VERSION"),
                "rules": rules,
            }},
            "invocations": [{"executionSuccessful": all_readable, "toolExecutionNotifications": notifications}],
            "columnKind": "unicodeCodePoints",
            "results": results,
        }],
    });
    escape_ci_commands_in_json(&format!("{log:#}\n"))
}

fn rule(reason: &str, documented_as: &str, docs: Option<&str>) -> Value {
    let mut rule = json!({"id": reason});
    if let Some(help) = explanation(documented_as) {
        let summary = json!({"text": help.summary()});
        rule["shortDescription"] = summary.clone();
        rule["fullDescription"] = summary;
        rule["help"] = json!({"text": help.plain(), "markdown": help.markdown(docs)});
        if let Some(docs) = docs {
            rule["helpUri"] = json!(help.link(docs));
        }
    }
    rule
}

fn result(keyed: &KeyedFinding<'_>, rule: Option<usize>) -> Value {
    let KeyedFinding { entry, finding, .. } = keyed;
    let mut result = json!({
        "ruleId": finding.reason,
        "ruleIndex": rule,
        "level": level(finding.weight),
        "message": {"text": message(entry, finding)},
        "locations": [{"physicalLocation": location(&finding.place)}],
        "partialFingerprints": {FINGERPRINT: keyed.fingerprint},
        "suppressions": [],
    });
    if !entry.name.is_empty() {
        let object = json!({"fullyQualifiedName": entry.name, "kind": "object"});
        result["locations"][0]["logicalLocations"] = json!([object]);
    }
    result
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => "note",
        Severity::Warning => "warning",
        Severity::Error => "error",
    }
}

/// Formats the message of a result. `[a](1)` is broken up, because SARIF would treat it as a link
/// to another location.
fn message(entry: &ReportEntry, finding: &Finding) -> String {
    let text = match entry.name.as_str() {
        "" => finding.message.clone(),
        name => format!("{name}: {}", finding.message),
    };
    text.replace("](", "] (")
}

fn location(FileLocation { file, line, column }: &FileLocation) -> Value {
    let mut artifact = json!({"uri": file_uri(file)});
    if !file.starts_with('/') {
        artifact["uriBaseId"] = json!("%SRCROOT%");
    }
    json!({
        "artifactLocation": artifact,
        "region": {"startLine": line, "startColumn": column},
    })
}

/// Converts a path to a URI reference, which is relative if the path is.
fn file_uri(file: &str) -> String {
    const RESERVED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'.').remove(b'_').remove(b'~');

    let scheme = if file.starts_with('/') { "file://" } else { "" };
    format!("{scheme}{}", utf8_percent_encode(file, RESERVED))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_uri_percent_encodes_special_characters() {
        assert_eq!(file_uri("a/b-1.yaml"), "a/b-1.yaml");
        assert_eq!(file_uri("a b/c:50%.yaml"), "a%20b/c%3A50%25.yaml");
        assert_eq!(file_uri("/é.yaml"), "file:///%C3%A9.yaml");
    }
}
