//! CI output formats of `firebreak review` and `firebreak test`, read back with the same parsers as
//! those of `check`.

use serde_json::Value;

use super::{annotations, assert_golden, gitlab, junit, results, validated_sarif_run};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::BASELINE_WITHOUT_LIMITS;
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one};

/// The formats shared with `check`, except Markdown, which has its own tests.
const FORMATS: [(&str, &str); 4] = [
    ("sarif", "sarif.json"),
    ("junit", "junit.xml"),
    ("github", "github.txt"),
    ("gitlab", "gitlab.json"),
];

const REVIEW: [&str; 7] = ["review", "--from", "old", "--to", "new", "chaos", "world"];
const TEST: [&str; 2] = ["test", "tests.yaml"];

const TESTS: &str = "policies: [new/policy.yaml]
world: [world/ledger.yaml]
tests:
  - name: half of it may fail
    object: chaos/half.yaml
    expect: {decision: Allow}
  - name: it may last ten minutes
    object: chaos/long.yaml
    expect: {decision: Allow}
";

/// Creates two policy versions under which one experiment is newly denied, one newly allowed and
/// one unchanged. Also creates two tests of the new version, one of which fails.
fn versions() -> TempDir {
    let policy = |limits: &str| POLICY.replace("maxSharePercent: 25, respectBudgets: true", limits);
    let long = kill_one().replace("kill-one", "kill-long").replace("5m", "10m");
    TempDir::with(&[
        ("old/policy.yaml", &policy("maxPods: 2")),
        ("new/policy.yaml", &policy("maxPods: 6, maxDuration: 6m, minHealthy: 1")),
        ("old/baseline.yaml", BASELINE_WITHOUT_LIMITS),
        ("new/baseline.yaml", BASELINE_WITHOUT_LIMITS),
        ("world/ledger.yaml", LEDGER),
        ("chaos/half.yaml", &kill_half()),
        ("chaos/long.yaml", &long),
        ("chaos/one.yaml", &kill_one()),
        ("tests.yaml", TESTS),
    ])
}

fn run_with_format(dir: &TempDir, command: &[&str], format: &str) -> CommandOutput {
    dir.run(&[command, &["--format", format]].concat())
}

/// Asserts that an independent parser accepts the output.
fn assert_parses(format: &str, ended: &CommandOutput) {
    match format {
        "sarif" => drop(validated_sarif_run(&ended.json())),
        "junit" => drop(junit(&ended.out)),
        "github" => drop(annotations(&ended.out)),
        _ => drop(gitlab(ended)),
    }
}

#[test]
fn review_and_test_output_matches_golden_files_and_parses() {
    let dir = versions();
    for command in [&REVIEW[..], &TEST] {
        let text = dir.run(command);
        for (format, suffix) in FORMATS {
            let ended = run_with_format(&dir, command, format);
            assert_eq!(ended.code, Some(1), "{format}");
            // Without an edition, the weakened limit is no finding. Its warning must stay out of the document.
            let warnings = ended
                .err
                .lines()
                .filter(|line| line.contains("it changes limits.maxPods from 2 to 6"));
            assert_eq!(ended.err.lines().count(), warnings.count(), "{format}: {}", ended.err);
            assert_eq!(ended.code, text.code);
            assert_golden(&format!("{}.{suffix}", command[0]), &ended.out);
            assert_parses(format, &ended);
        }
    }
}

/// Returns the rule, level, file and line of every result.
fn findings(run: &Value) -> Vec<(String, String, String, u64)> {
    let all = results(run).into_iter();
    all.map(|(rule, level, file, line, _)| (rule, level, file, line)).collect()
}

fn assert_finding(run: &Value, rule: &str, level: &str, file: &str, line: u64) {
    let wanted = [rule, level, file].map(str::to_owned);
    let [rule, level, file] = wanted;
    let wanted = (rule, level, file, line);
    let found = findings(run);
    assert!(found.contains(&wanted), "{wanted:?} not found in {found:#?}");
}

#[test]
fn review_points_at_the_limit_that_changed_the_verdict() {
    let dir = versions();
    let run = validated_sarif_run(&run_with_format(&dir, &REVIEW, "sarif").json());
    assert_finding(&run, "NewlyDenied", "error", "new/policy.yaml", 4);
    assert_finding(&run, "NewlyAllowed", "error", "new/policy.yaml", 4);
    assert_finding(&run, "LimitUnused", "note", "new/policy.yaml", 4);
    // The new version lacks the policy, so there is no limit to point at.
    let gone = ["review", "--from", "old", "--to", "new/baseline.yaml", "chaos", "world"];
    let run = validated_sarif_run(&run_with_format(&dir, &gone, "sarif").json());
    assert_finding(&run, "NewlyAllowed", "error", "chaos/half.yaml", 1);
    // A change that `--fail-on` does not select is a warning.
    let denied = [&REVIEW[..], &["--fail-on", "denied"]].concat();
    let run = validated_sarif_run(&run_with_format(&dir, &denied, "sarif").json());
    assert_finding(&run, "NewlyAllowed", "warning", "new/policy.yaml", 4);
}

#[test]
fn failed_test_is_reported_at_its_location() {
    let dir = versions();
    let run = validated_sarif_run(&run_with_format(&dir, &TEST, "sarif").json());
    assert_finding(&run, "TestFailed", "error", "tests.yaml", 7);
    assert_finding(&run, "LimitUntested", "note", "new/policy.yaml", 4);
    let report = junit(&run_with_format(&dir, &TEST, "junit").out);
    let failed = report.all("failure");
    assert_eq!(failed.len(), 1);
    assert!(failed[0].text.contains("\n-Allow\n+Deny\n"), "{}", failed[0].text);
}

/// Otherwise a job whose tests all pass would exit with 1 without any explanation.
#[test]
fn untested_limits_fail_junit_below_min_coverage() {
    let dir = versions();
    let (passing, _) = TESTS.split_once("  - name: it may last").unwrap();
    dir.add("tests.yaml", passing);
    let short = [&TEST[..], &["--min-coverage", "50"]].concat();
    let ended = run_with_format(&dir, &short, "junit");
    assert_output(&ended, 1, &[]);
    assert_eq!(junit(&ended.out).all("failure").len(), 3);
    let enough = run_with_format(&dir, &TEST, "junit");
    assert_output(&enough, 0, &[]);
    assert_eq!(junit(&enough.out).all("failure").len(), 0);
}
