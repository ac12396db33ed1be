//! Human-readable output also ends up in CI logs. Text from a manifest, a test or a file name must
//! not be able to hide output, forge a line or inject a workflow command.

use serde_json::json;

use super::parsers::command;
use crate::support::command::TempDir;
use crate::support::shop::{LEDGER, POLICY};

/// Ends the line, injects a workflow command in both syntaxes, and hides the text that follows.
const HOSTILE_NAME: &str = "a\n::error::b\r ##[error]c \u{1b}[8md\u{1b}[2K \u{202e}e";

/// `HOSTILE_NAME` as it must appear in the output.
const ESCAPED_NAME: &str = "a\\u{a}::error::b\\u{d} # #[error]c \\u{1b}[8md\\u{1b}[2K \\u{202e}e";

fn hostile_inputs() -> TempDir {
    let chaos = json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": HOSTILE_NAME, "namespace": "payments"},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["payments"]}},
    });
    // A policy with a multi-line message would be rejected.
    let on_one_line = HOSTILE_NAME.replace(['\n', '\r'], " ");
    let policy = json!({
        "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "rules"},
        "spec": {"rules": [{"name": "never", "expression": "false", "message": on_one_line}]},
    });
    let test =
        json!({"name": HOSTILE_NAME, "object": "chaos.json", "expect": {"decision": "Allow"}});
    let tests = json!({"policies": ["new/rules.json"], "world": ["world"], "tests": [test]});
    TempDir::with(&[
        ("chaos.json", &chaos.to_string()),
        ("::error::f\n::error::g.json", &chaos.to_string()),
        ("old/policy.yaml", POLICY),
        ("new/rules.json", &policy.to_string()),
        ("world/ledger.yaml", LEDGER),
        ("tests.json", &tests.to_string()),
        ("list.json", &json!([{"scenario": HOSTILE_NAME}]).to_string()),
    ])
}

#[test]
fn text_output_escapes_control_characters_and_commands() {
    let dir = hostile_inputs();
    let other = "::error::f\n::error::g.json";
    let calls: [&[&str]; 6] = [
        &["check", "chaos.json", other, "world", "--policy", "new"],
        &["plan", "chaos.json", other, "--world", "world"],
        &["review", "--from", "old", "--to", "new", "chaos.json", other, "world"],
        &["test", "tests.json"],
        &["dr", "coverage", "list.json"],
        &["check", "no\n::error::such.json"],
    ];
    for call in calls {
        let ended = dir.run(call);
        for line in ended.out.lines().chain(ended.err.lines()) {
            assert_eq!(command(line), None, "{call:?}: {line}");
            let hidden = |c: char| c.is_control() || c == '\u{202e}';
            assert!(!line.contains(hidden), "{call:?}: {line:?}");
        }
        let named = call.contains(&"no\n::error::such.json") || ended.out.contains(ESCAPED_NAME);
        assert!(named, "{call:?}: {}", ended.describe());
    }
}
