//! GitLab code quality report, shown next to the diff of a merge request.

use serde_json::{Value, json};

use super::{Findings, KeyedFinding, Severity};
use crate::cli::terminal::sanitize::escape_ci_commands_in_json;

pub(super) fn render(findings: &Findings) -> String {
    let keyed = findings.keyed();
    // The format cannot represent a finding that an Exemption lifts.
    let unexempted = keyed.iter().filter(|it| it.finding.lifted_by.is_none());
    let issues: Value = unexempted.map(issue).collect();
    escape_ci_commands_in_json(&format!("{issues:#}\n"))
}

fn issue(keyed: &KeyedFinding<'_>) -> Value {
    let KeyedFinding { entry, finding, .. } = keyed;
    let message = finding.message.replace('\n', "; ");
    json!({
        "check_name": finding.reason,
        "description": match entry.name.as_str() {
            "" => message,
            name => format!("{name}: {message}"),
        },
        "fingerprint": keyed.fingerprint,
        "severity": severity(finding.weight),
        "location": {
            "path": finding.place.file,
            "lines": {"begin": finding.place.line},
        },
    })
}

fn severity(weight: Severity) -> &'static str {
    match weight {
        Severity::Note => "info",
        Severity::Warning => "minor",
        Severity::Error => "critical",
    }
}
