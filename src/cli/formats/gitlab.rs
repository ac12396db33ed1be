//! GitLab code quality report, shown next to the diff of a merge request.

use serde_json::{Value, json};

use super::{Findings, Marked, Weight};
use crate::cli::shown::harmless_json;

pub(super) fn written(findings: &Findings) -> String {
    let marked = findings.marked();
    // The format cannot represent a finding that an Exemption lifts.
    let counting = marked.iter().filter(|it| it.finding.lifted_by.is_none());
    let issues: Value = counting.map(issue).collect();
    harmless_json(&format!("{issues:#}\n"))
}

fn issue(marked: &Marked<'_>) -> Value {
    let Marked { entry, finding, .. } = marked;
    let message = finding.message.replace('\n', "; ");
    json!({
        "check_name": finding.reason,
        "description": match entry.name.as_str() {
            "" => message,
            name => format!("{name}: {message}"),
        },
        "fingerprint": marked.fingerprint,
        "severity": severity(finding.weight),
        "location": {
            "path": finding.place.file,
            "lines": {"begin": finding.place.line},
        },
    })
}

fn severity(weight: Weight) -> &'static str {
    match weight {
        Weight::Note => "info",
        Weight::Warning => "minor",
        Weight::Error => "critical",
    }
}
