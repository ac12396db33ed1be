//! CI output formats of `firebreak review` and `firebreak test`, read back with the same parsers as
//! those of `check`.

use serde_json::Value;

use super::{annotations, gitlab, is_expected, junit, results, sound};
use crate::support::command::{Ended, Folder};
use crate::support::shop::{LEDGER, POLICY, assert_ends, half, one};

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
fn versions() -> Folder {
    let policy = |limits: &str| POLICY.replace("maxSharePercent: 25, respectBudgets: true", limits);
    let long = one().replace("kill-one", "kill-long").replace("5m", "10m");
    Folder::with(&[
        ("old/policy.yaml", &policy("maxPods: 2")),
        (
            "new/policy.yaml",
            &policy("maxPods: 6, maxDuration: 6m, minHealthy: 1"),
        ),
        ("world/ledger.yaml", LEDGER),
        ("chaos/half.yaml", &half()),
        ("chaos/long.yaml", &long),
        ("chaos/one.yaml", &one()),
        ("tests.yaml", TESTS),
    ])
}

fn written(folder: &Folder, command: &[&str], format: &str) -> Ended {
    folder.run(&[command, &["--format", format]].concat())
}

/// Asserts that an independent parser accepts the output.
fn is_understood(format: &str, ended: &Ended) {
    match format {
        "sarif" => drop(sound(&ended.json())),
        "junit" => drop(junit(&ended.out)),
        "github" => drop(annotations(&ended.out)),
        _ => drop(gitlab(ended)),
    }
}

#[test]
fn reviews_and_tests_are_written_as_expected_and_understood() {
    let folder = versions();
    for command in [&REVIEW[..], &TEST] {
        let text = folder.run(command);
        for (format, ending) in FORMATS {
            let ended = written(&folder, command, format);
            assert_eq!((ended.code, ended.err.as_str()), (Some(1), ""), "{format}");
            assert_eq!(ended.code, text.code);
            is_expected(&format!("{}.{ending}", command[0]), &ended.out);
            is_understood(format, &ended);
        }
    }
}

/// Returns the rule, level, file and line of every result.
fn found(run: &Value) -> Vec<(String, String, String, u64)> {
    let all = results(run).into_iter();
    all.map(|(rule, level, file, line, _)| (rule, level, file, line))
        .collect()
}

fn is_found(run: &Value, rule: &str, level: &str, (file, line): (&str, u64)) {
    let wanted = [rule, level, file].map(str::to_owned);
    let [rule, level, file] = wanted;
    let (wanted, found) = ((rule, level, file, line), found(run));
    assert!(
        found.contains(&wanted),
        "{wanted:?} not found in {found:#?}"
    );
}

#[test]
fn a_review_points_at_the_limit_that_makes_the_difference() {
    let folder = versions();
    let run = sound(&written(&folder, &REVIEW, "sarif").json());
    is_found(&run, "NewlyDenied", "error", ("new/policy.yaml", 4));
    is_found(&run, "NewlyAllowed", "error", ("new/policy.yaml", 4));
    is_found(&run, "LimitUnused", "note", ("new/policy.yaml", 4));
    // The new version has no policy, so there is no limit to point at.
    let gone = ["review", "--from", "old", "--to", "world", "chaos", "world"];
    let run = sound(&written(&folder, &gone, "sarif").json());
    is_found(&run, "NewlyAllowed", "error", ("chaos/half.yaml", 1));
    // A change that `--fail-on` does not select is a warning.
    let denied = [&REVIEW[..], &["--fail-on", "denied"]].concat();
    let run = sound(&written(&folder, &denied, "sarif").json());
    is_found(&run, "NewlyAllowed", "warning", ("new/policy.yaml", 4));
}

#[test]
fn a_test_is_a_case_and_fails_where_it_stands() {
    let folder = versions();
    let run = sound(&written(&folder, &TEST, "sarif").json());
    is_found(&run, "TestFailed", "error", ("tests.yaml", 7));
    is_found(&run, "LimitUntested", "note", ("new/policy.yaml", 4));
    let report = junit(&written(&folder, &TEST, "junit").out);
    let failed = report.all("failure");
    assert_eq!(failed.len(), 1);
    assert!(
        failed[0].text.contains("\n-Allow\n+Deny\n"),
        "{}",
        failed[0].text
    );
}

/// Otherwise a job whose tests all pass would exit with 1 without any explanation.
#[test]
fn limits_that_tests_fall_short_by_fail_as_tests_do() {
    let folder = versions();
    let (passing, _) = TESTS.split_once("  - name: it may last").unwrap();
    folder.add("tests.yaml", passing);
    let short = [&TEST[..], &["--min-coverage", "50"]].concat();
    let ended = written(&folder, &short, "junit");
    assert_ends(&ended, 1, &[]);
    assert_eq!(junit(&ended.out).all("failure").len(), 3);
    let enough = written(&folder, &TEST, "junit");
    assert_ends(&enough, 0, &[]);
    assert_eq!(junit(&enough.out).all("failure").len(), 0);
}
