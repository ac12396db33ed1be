//! `firebreak test` runs policy tests. The examples in its documentation pass as written, and
//! errors in test files are reported with their location.

use std::fs;

use crate::docs::report::documented;
use crate::support::command::Folder;
use crate::support::shop::{LEDGER, POLICY, assert_ends, half, one};
use crate::support::source::source;

const PAGE: &str = "docs/policy-tests.md";

/// Returns the content of the first block of the page that opens with `fence` and contains
/// `marker`.
fn shown(fence: &str, holds: &str, end: &str) -> String {
    let page = source(PAGE).text;
    let mut blocks = page.split(fence).skip(1);
    let block = blocks.find(|block| block.contains(holds)).expect(holds);
    block.split(end).next().expect("block is closed").to_owned()
}

/// Writes the examples of the page to a directory.
fn payments() -> Folder {
    let policy = POLICY.replace("production", "payments");
    let policy = policy.replace(", respectBudgets: true", "");
    Folder::with(&[
        (
            "payments.md",
            &shown("````markdown\n", "# Payments", "````"),
        ),
        ("list.yaml", &shown("```yaml\n", "tests:", "```")),
        ("payments.yaml", &policy),
        ("ledger.yaml", LEDGER),
        ("half.yaml", &half()),
    ])
}

#[test]
fn the_tests_that_the_page_shows_pass() {
    let folder = payments();
    assert_ends(
        &folder.run(&["test", "payments.md"]),
        0,
        &["2 run: 2 passed, 0 failed\n"],
    );
    assert_ends(
        &folder.run(&["test", "."]),
        0,
        &["4 run: 4 passed, 0 failed\n"],
    );
}

#[test]
fn tests_behind_a_byte_order_mark_are_run() {
    let folder = payments();
    let list = "\u{feff}tests:\n- {name: half, policies: [payments.yaml], world: [ledger.yaml], object: half.yaml, \
                expect: {decision: Deny}}\n";
    folder.add("list.yaml", list);
    assert_ends(&folder.run(&["test", "."]), 0, &["3 run: 3 passed"]);
}

#[test]
fn a_failure_reads_as_the_page_shows_it() {
    let folder = payments();
    let page = fs::read_to_string(folder.path().join("payments.md")).unwrap();
    folder.add("payments.md", &page.replace("value: \"2\"", "value: \"3\""));
    let expected = shown("```text\n", "A fifth of the ledger may fail: failed", "```");
    let ended = folder.run(&["test", "payments.md"]);
    assert_ends(&ended, 1, &[&expected, "2 run: 1 passed, 1 failed"]);
    let markdown = folder.run(&["test", "payments.md", "-o", "markdown"]);
    assert_ends(
        &markdown,
        1,
        &[
            "<code>payments.md:17</code> A fifth of the ledger may fail: failed",
            "\n-Allow\n+Deny\n",
        ],
    );
}

#[test]
fn what_fails_is_written_anew_as_it_stood_there() {
    let folder = payments();
    let (page, list) = ("payments.md", "list.yaml");
    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
    let (old_page, old_list) = (read(page), read(list));
    let wrong = old_page.replace("MaxShareExceeded", "MaxPodsExceeded");
    folder.add(page, &wrong);
    let wrong = old_list.replace("Deny, reasons: [MaxShareExceeded]", "Allow");
    folder.add(list, &wrong.replace("decision: Deny\n", "decision: Warn\n"));
    let ended = folder.run(&["test", ".", "--update"]);
    assert_ends(
        &ended,
        0,
        &[
            "4 run: 1 passed, 0 failed, 3 rewritten",
            "list.yaml:4: half of",
        ],
    );
    assert_eq!(read(page), old_page);
    let new = "    expect: {decision: Deny, reasons: [MaxShareExceeded]}\n";
    assert_eq!(read(list).matches(new).count(), 1, "{}", read(list));
    // The other test did not list its reasons, so its rewritten list stays open-ended.
    let open = "    expect: {decision: Deny, reasons: [MaxShareExceeded, \"...\"]}\n";
    assert!(read(list).ends_with(open), "{}", read(list));
    assert_ends(
        &folder.run(&["test", "."]),
        0,
        &["4 run: 4 passed, 0 failed\n"],
    );

    let whole = "Deny\nMaxShareExceeded  payments maxSharePercent: 99% exceeds the limit of 25%\n";
    folder.add(page, &old_page.replace("Deny\nMaxShareExceeded\n", whole));
    assert_ends(
        &folder.run(&["test", page, "--update"]),
        0,
        &["1 rewritten"],
    );
    let sentence = "\nMaxShareExceeded  payments maxSharePercent: 60% of StatefulSet payments/ledger (6 of 10 \
     pods) exceeds the limit of 25%\n  at spec.value; reduce the value to 20 or less\n```\n";
    assert!(read(page).contains(sentence), "{}", read(page));
}

#[test]
fn limits_that_no_test_breaks_are_named_with_their_line() {
    let folder = payments();
    let expected = [
        "payments.yaml:4: limit respectBudgets of policy payments: not violated by any test",
        "other.yaml:4: limit maxPods of policy other: not evaluated by any test",
        "coverage: tests violate 1 of 3 limits and rules (33%)",
    ];
    let policy = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {name: other}\n\
                  spec: {limits: {maxPods: 3, respectBudgets: false}}\n";
    folder.add("other.yaml", policy);
    let both = POLICY.replace("production", "payments");
    folder.add("payments.yaml", &both);
    let list = "policies: [payments.yaml]\nworld: [ledger.yaml]\ntests:\n- name: one\n  object: half.yaml\n  \
                expect: {decision: Deny}\n";
    folder.add("list.yaml", list);
    folder.add(
        "ledger.yaml",
        &LEDGER.replace("maxUnavailable: 2", "maxUnavailable: 8"),
    );
    let run = |more: &[&str]| {
        folder.run(&[&["test", "list.yaml", "--policy", "other.yaml"], more].concat())
    };
    assert_ends(&run(&[]), 0, &expected);
    assert_ends(&run(&["--min-coverage", "33"]), 0, &[]);
    let short = "(33%), below the required 34%\n1 run: 1 passed, 0 failed";
    assert_ends(&run(&["--min-coverage", "34"]), 1, &[short]);
    let only = run(&["--only", "one"]);
    assert!(!only.out.contains("coverage"), "{}", only.out);
}

/// Runs one invalid test file, and asserts exit code 2 and the `expected` error.
fn refused(name: &str, text: &str, expected: &str) {
    let others = [("half.yaml", half()), ("policy.yaml", POLICY.to_owned())];
    let folder = Folder::with(&[(name, text)]);
    for (name, text) in &others {
        folder.add(name, text);
    }
    let ended = folder.run(&["test", name]);
    assert_eq!(ended.code, Some(2), "{text}\n{}", ended.told());
    let told = ended.told();
    assert!(told.contains(expected), "{expected}\n{text}\n{told}");
}

const OBJECT: &str = "```text object\nhalf.yaml\n```\n";
const ALLOW: &str = "```text expected\nAllow\n```\n";

#[test]
fn what_is_wrong_with_a_page_is_told_with_its_place() {
    let policy = POLICY.replace("25", "many");
    let cases = [
        (
            OBJECT.to_owned(),
            "a.md:3: object has no expectation, expected a `text expected` block",
        ),
        (
            ALLOW.to_owned(),
            "a.md:3: test has no object, expected a `yaml object` block before this one",
        ),
        (
            format!("{OBJECT}{ALLOW}"),
            "a.md:1: test has no policy, expected",
        ),
        (
            format!("{OBJECT}```text expected\nDenied\n```"),
            "a.md:7: \"Denied\", expected Allow, Warn, Deny, NotJudged",
        ),
        (
            format!("```yaml objekt\n```\n{OBJECT}{ALLOW}"),
            "a.md:3: `yaml objekt`, expected `yaml policy`, `yaml world`",
        ),
        (
            format!("{ALLOW}{OBJECT}"),
            "a.md:6: expected exactly one `text expected` block, as the last block of the test",
        ),
        (
            format!("```text object on x\nhalf.yaml\n```\n{ALLOW}"),
            "a.md:3: \"on\", expected `at TIME`, `user=NAME`",
        ),
        (
            format!("```text object at noon\nhalf.yaml\n```\n{ALLOW}"),
            "a.md:3: at \"noon\", expected a time such as",
        ),
        (
            format!("```text object\nnone.yaml\n```\n{ALLOW}"),
            "none.yaml: No such file",
        ),
        (
            format!("```yaml object\nkind: x\na: [\n```\n{ALLOW}"),
            "a.md:5:",
        ),
        (
            format!("```yaml policy\n{policy}```\n{OBJECT}{ALLOW}"),
            "a.md:7:17: BlastRadiusPolicy production: spec.limits.maxSharePercent",
        ),
    ];
    for (text, expected) in cases {
        refused("a.md", &format!("# A\n\n{text}"), expected);
    }
}

#[test]
fn what_is_wrong_with_a_list_is_told_with_its_place() {
    let cases = [
        (
            "  object: half.yaml\n",
            "a.yaml:3:3: tests[0]: missing field `expect`",
        ),
        (
            "  object: half.yaml\n  expect: {decision: Denied}\n",
            "a.yaml:5:12: tests[0].expect.decision: \"Denied\", expected Allow, Warn",
        ),
        (
            "  object: 7\n  expect: {decision: Deny}\n",
            "a.yaml:4:3: tests[0].object: 7, expected a file name or an object",
        ),
        ("  objekt: x\n", "unknown field `objekt`, expected one of"),
    ];
    for (case, expected) in cases {
        let text = format!("policies: [policy.yaml]\ntests:\n- name: a\n{case}");
        refused("a.yaml", &text, expected);
    }
    refused("a.yaml", "tests: [\n", "a.yaml:");
    refused(
        "a.yaml",
        &one(),
        "no tests found in a.yaml, expected a heading followed by `yaml object`",
    );
}

#[test]
fn what_is_no_chaos_is_not_allowed_by_anybody() {
    let text = "# A\n```yaml object\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n```\n\
                ```text expected\nAllow\n```\n";
    let folder = Folder::with(&[("a.md", text), ("a.yaml", POLICY)]);
    assert_ends(
        &folder.run(&["test", "a.md"]),
        1,
        &["  -Allow\n  +NotJudged\n  +no chaos object\n"],
    );
}

#[test]
fn every_field_of_its_report_is_documented_with_its_type() {
    let folder = payments();
    folder.add("wrong.md", "# A\n```text expected\nAllow\n```\n");
    folder.add("backups.md", "```yaml database\n```\n");
    let page = fs::read_to_string(folder.path().join("payments.md")).unwrap();
    folder.add("payments.md", &page.replace("\nAllow\n", "\nWarn\n"));
    let only = folder.run(&["test", ".", "--only", "half", "-o", "json"]);
    let all = folder.run(&["test", ".", "-o", "json", "--min-coverage", "1"]);
    documented(
        (PAGE, "## `test --format json`"),
        &[],
        &[all.json(), only.json()],
    );
}
