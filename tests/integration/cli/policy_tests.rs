//! `firebreak test` runs policy tests. The examples in its documentation pass as written, and
//! errors in test files are reported with their location.

use std::fs;

use crate::docs::report::assert_documented;
use crate::support::command::TempDir;
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one};
use crate::support::source::source;

const PAGE: &str = "docs/reference/policies.md";

/// Returns the content of the first block of the page that opens with `fence` and contains
/// `marker`.
fn doc_block(fence: &str, marker: &str, end: &str) -> String {
    let page = source(PAGE).text;
    let (_, section) = page.split_once("\n## Policy tests\n").expect("page has the section");
    let mut blocks = section.split(fence).skip(1);
    let block = blocks.find(|block| block.contains(marker)).expect(marker);
    block.split(end).next().expect("block is closed").to_owned()
}

/// Writes the examples of the page to a directory.
fn payments_example() -> TempDir {
    let policy = POLICY.replace("production", "payments");
    let policy = policy.replace(", respectBudgets: true", "");
    TempDir::with(&[
        ("payments.md", &doc_block("````markdown\n", "# Payments", "````")),
        ("list.yaml", &doc_block("```yaml\n", "tests:", "```")),
        ("payments.yaml", &policy),
        ("ledger.yaml", LEDGER),
        ("half.yaml", &kill_half()),
    ])
}

#[test]
fn documented_tests_pass() {
    let dir = payments_example();
    assert_output(&dir.run(&["test", "payments.md"]), 0, &["2 run: 2 passed, 0 failed\n"]);
    assert_output(&dir.run(&["test", "."]), 0, &["4 run: 4 passed, 0 failed\n"]);
}

#[test]
fn tests_after_a_byte_order_mark_are_run() {
    let dir = payments_example();
    let list = "\u{feff}tests:\n- {name: half, policies: [payments.yaml], world: [ledger.yaml], object: half.yaml, \
                expect: {decision: Deny}}\n";
    dir.add("list.yaml", list);
    assert_output(&dir.run(&["test", "."]), 0, &["3 run: 3 passed"]);
}

#[test]
fn failure_output_matches_the_docs() {
    let dir = payments_example();
    let page = fs::read_to_string(dir.path().join("payments.md")).unwrap();
    dir.add("payments.md", &page.replace("value: \"2\"", "value: \"3\""));
    let expected = doc_block("```text\n", "A fifth of the ledger may fail: failed", "```");
    let ended = dir.run(&["test", "payments.md"]);
    assert_output(&ended, 1, &[&expected, "2 run: 1 passed, 1 failed"]);
    let markdown = dir.run(&["test", "payments.md", "-o", "markdown"]);
    assert_output(
        &markdown,
        1,
        &[
            "<code>payments.md:17</code> A fifth of the ledger may fail: failed",
            "\n-Allow\n+Deny\n",
        ],
    );
}

#[test]
fn update_rewrites_failing_expectations_in_their_style() {
    let dir = payments_example();
    let page = "payments.md";
    let list = "list.yaml";
    let read = |name| fs::read_to_string(dir.path().join(name)).unwrap();
    let old_page = read(page);
    let old_list = read(list);
    let failing = old_page.replace("MaxShareExceeded", "MaxPodsExceeded");
    dir.add(page, &failing);
    let failing = old_list.replace("Deny, reasons: [MaxShareExceeded]", "Allow");
    dir.add(list, &failing.replace("decision: Deny\n", "decision: Warn\n"));
    let ended = dir.run(&["test", ".", "--update"]);
    assert_output(&ended, 0, &["4 run: 1 passed, 0 failed, 3 rewritten", "list.yaml:4: half of"]);
    assert_eq!(read(page), old_page);
    let new = "    expect: {decision: Deny, reasons: [MaxShareExceeded]}\n";
    assert_eq!(read(list).matches(new).count(), 1, "{}", read(list));
    // The other test did not list its reasons, so its rewritten list stays open-ended.
    let open_ended = "    expect: {decision: Deny, reasons: [MaxShareExceeded, \"...\"]}\n";
    assert!(read(list).ends_with(open_ended), "{}", read(list));
    assert_output(&dir.run(&["test", "."]), 0, &["4 run: 4 passed, 0 failed\n"]);

    let with_message =
        "Deny\nMaxShareExceeded  payments maxSharePercent: 99% exceeds the limit of 25%\n";
    dir.add(page, &old_page.replace("Deny\nMaxShareExceeded\n", with_message));
    assert_output(&dir.run(&["test", page, "--update"]), 0, &["1 rewritten"]);
    let updated_message = "\nMaxShareExceeded  payments maxSharePercent: 60% of StatefulSet payments/ledger (6 of 10 \
     pods) exceeds the limit of 25%\n  at spec.value; reduce the value to 20 or less\n```\n";
    assert!(read(page).contains(updated_message), "{}", read(page));
}

#[test]
fn coverage_lists_unviolated_limits_with_their_line() {
    let dir = payments_example();
    let expected = [
        "payments.yaml:4: limit respectBudgets of policy payments: not violated by any test",
        "other.yaml:4: limit maxPods of policy other: not evaluated by any test",
        "coverage: tests violate 1 of 3 limits and rules (33%)",
    ];
    let policy = "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {name: other}\n\
                  spec: {limits: {maxPods: 3, respectBudgets: false}}\n";
    dir.add("other.yaml", policy);
    let both = POLICY.replace("production", "payments");
    dir.add("payments.yaml", &both);
    let list = "policies: [payments.yaml]\nworld: [ledger.yaml]\ntests:\n- name: one\n  object: half.yaml\n  \
                expect: {decision: Deny}\n";
    dir.add("list.yaml", list);
    dir.add("ledger.yaml", &LEDGER.replace("maxUnavailable: 2", "maxUnavailable: 8"));
    let run = |extra_args: &[&str]| {
        dir.run(&[&["test", "list.yaml", "--policy", "other.yaml"], extra_args].concat())
    };
    assert_output(&run(&[]), 0, &expected);
    assert_output(&run(&["--min-coverage", "33"]), 0, &[]);
    let shortfall = "(33%), below the required 34%\n1 run: 1 passed, 0 failed";
    assert_output(&run(&["--min-coverage", "34"]), 1, &[shortfall]);
    let only = run(&["--only", "one"]);
    assert!(!only.out.contains("coverage"), "{}", only.out);
}

/// Runs one invalid test file, and asserts exit code 2 and the `expected` error.
fn assert_rejected(name: &str, text: &str, expected: &str) {
    let others = [("half.yaml", kill_half()), ("policy.yaml", POLICY.to_owned())];
    let dir = TempDir::with(&[(name, text)]);
    for (name, text) in &others {
        dir.add(name, text);
    }
    let ended = dir.run(&["test", name]);
    assert_eq!(ended.code, Some(2), "{text}\n{}", ended.describe());
    let output = ended.describe();
    assert!(output.contains(expected), "{expected}\n{text}\n{output}");
}

const OBJECT: &str = "```text object\nhalf.yaml\n```\n";
const ALLOW: &str = "```text expected\nAllow\n```\n";

#[test]
fn markdown_test_errors_include_their_location() {
    let policy = POLICY.replace("25", "many");
    let cases = [
        (OBJECT.to_owned(), "a.md:3: object has no expectation, expected a `text expected` block"),
        (
            ALLOW.to_owned(),
            "a.md:3: test has no object, expected a `yaml object` block before this one",
        ),
        (format!("{OBJECT}{ALLOW}"), "a.md:1: test has no policy, expected"),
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
        (format!("```text object\nnone.yaml\n```\n{ALLOW}"), "none.yaml: No such file"),
        (format!("```yaml object\nkind: x\na: [\n```\n{ALLOW}"), "a.md:5:"),
        (
            format!("```yaml policy\n{policy}```\n{OBJECT}{ALLOW}"),
            "a.md:7:17: BlastRadiusPolicy production: spec.limits.maxSharePercent",
        ),
    ];
    for (text, expected) in cases {
        assert_rejected("a.md", &format!("# A\n\n{text}"), expected);
    }
}

#[test]
fn yaml_test_errors_include_their_location() {
    let cases = [
        ("  object: half.yaml\n", "a.yaml:3:3: tests[0]: missing field `expect`"),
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
        assert_rejected("a.yaml", &text, expected);
    }
    assert_rejected("a.yaml", "tests: [\n", "a.yaml:");
    let misspelled = "test:\n- {name: a, object: half.yaml, expect: {decision: Deny}}\n";
    assert_rejected("a.yaml", misspelled, "unknown field `test`");
    assert_rejected(
        "a.yaml",
        &kill_one(),
        "no tests found in a.yaml, expected a heading followed by `yaml object`",
    );
}

#[test]
fn non_chaos_object_is_not_judged_rather_than_allowed() {
    let text = "# A\n```yaml object\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n```\n\
                ```text expected\nAllow\n```\n";
    let dir = TempDir::with(&[("a.md", text), ("a.yaml", POLICY)]);
    assert_output(
        &dir.run(&["test", "a.md"]),
        1,
        &["  -Allow\n  +NotJudged\n  +no chaos object\n"],
    );
}

#[test]
fn test_report_fields_are_documented() {
    let dir = payments_example();
    dir.add("wrong.md", "# A\n```text expected\nAllow\n```\n");
    dir.add("backups.md", "```yaml database\n```\n");
    let page = fs::read_to_string(dir.path().join("payments.md")).unwrap();
    dir.add("payments.md", &page.replace("\nAllow\n", "\nWarn\n"));
    let only = dir.run(&["test", ".", "--only", "half", "-o", "json"]);
    let all = dir.run(&["test", ".", "-o", "json", "--min-coverage", "1"]);
    assert_documented(
        "docs/reference/output-formats.md",
        "## `test --format json`",
        &[],
        &[all.json(), only.json()],
    );
}
