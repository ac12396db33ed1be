//! Tests against recorded results of Go's `regexp`, and of known differences between the two
//! engines.

use serde_json::{Value as Json, json};

use super::*;

const RECORDED: &str = include_str!("../../../../tests/data/patterns/cases.jsonl");

/// Returns all matches in `text`, or `None` if the pattern is invalid.
fn all_matches(pattern: &str, text: &str) -> Option<Vec<String>> {
    let pattern = compile(pattern).ok()?;
    let found = pattern.regex.find_iter(text);
    Some(found.map(|found| found.as_str().to_owned()).collect())
}

fn compile_error(pattern: &str) -> String {
    let message = compile(pattern).expect_err(pattern).to_string();
    assert!(message.contains("invalid regular expression "), "{message}");
    message
}

/// Whether the error is for syntax that Go accepts and that is documented as unsupported.
fn is_known_unsupported(error: &str) -> bool {
    ["nested repetition operator", "unknown Unicode class"]
        .iter()
        .any(|expected| error.contains(expected))
}

#[test]
fn matches_agree_with_recorded_go_results() {
    let mut compared = 0;
    for line in RECORDED.lines() {
        let row: Json = serde_json::from_str(line).unwrap();
        let pattern = row["pattern"].as_str().unwrap();
        match compile(pattern) {
            Err(error) => assert!(
                row.get("error").is_some() || is_known_unsupported(&error.to_string()),
                "{error}"
            ),
            Ok(_) => assert_eq!(row.get("error"), None, "{pattern:?} should be rejected"),
        }
        for case in row["texts"].as_array().into_iter().flatten() {
            let text = case[0].as_str().unwrap();
            let Some(found) = all_matches(pattern, text) else {
                continue;
            };
            assert_eq!(json!(found), case[1], "{pattern:?} in {text:?}");
            compared += 1;
        }
    }
    assert!(compared > 4000, "{compared}");
}

#[test]
fn perl_classes_are_ascii_only() {
    for (pattern, text, expected) in [
        (r"\d", "1\u{663}", vec!["1"]),
        (r"\w+", "aé_", vec!["a", "_"]),
        (r"\s", "\u{a0}\u{b} ", vec![" "]),
        (r"\bé", "é", vec![]),
        (r"[\W\d]", "é1", vec!["é", "1"]),
        (r"(?i)\w", "\u{17f}\u{212a}", vec!["\u{17f}", "\u{212a}"]),
        (r"(?i)straße", "STRAẞE", vec!["STRAẞE"]),
        (r"\p{Greek}\pL", "αβ", vec!["αβ"]),
        (r"\P{^Lu}", "aB", vec!["B"]),
    ] {
        assert_eq!(all_matches(pattern, text).unwrap(), expected, "{pattern}");
    }
}

#[test]
fn go_syntax_keeps_its_meaning() {
    for (pattern, text, expected) in [
        ("a{,2}", "a{,2}", vec!["a{,2}"]),
        ("a{01}", "a{01}", vec!["a{01}"]),
        (r"\Qa.b*\E+", "a.b**", vec!["a.b**"]),
        (r"\Q(", "(", vec!["("]),
        ("[a&&b]+", "a&b", vec!["a&b"]),
        ("[a[b]]", "[]", vec!["[]"]),
        ("[]a]+", "]a", vec!["]a"]),
        ("(?:a||b)", "b", vec!["", ""]),
        (r"\101\x42\x{43}\0", "ABC\0", vec!["ABC\0"]),
        ("^*a", "a", vec!["a"]),
        ("(?U)a+", "aa", vec!["a", "a"]),
        ("(?U)a+?", "aa", vec!["aa"]),
        ("a(?i)b|c", "aBC", vec!["aB", "C"]),
        ("(a(?i)b)b", "aBb aBB", vec!["aBb"]),
        ("(?P<x>a)(?<x>b)", "ab", vec!["ab"]),
        ("#a b", "#a b", vec!["#a b"]),
        ("a$", "a\n", vec![]),
        ("(?m)^a$", "b\na\n", vec!["a"]),
        ("a.b", "a\nb a\rb", vec!["a\rb"]),
    ] {
        assert_eq!(all_matches(pattern, text).unwrap(), expected, "{pattern}");
    }
}

#[test]
fn invalid_patterns_are_rejected_with_a_reason() {
    for (pattern, reason) in [
        ("(", "missing closing `)`"),
        (")", "unmatched `)`"),
        ("[a", "missing closing `]`"),
        ("*a", "missing argument to repetition operator `*`"),
        ("a|*", "missing argument to repetition operator `*`"),
        ("a**", "nested repetition operator `*`"),
        ("a{1001}", "from 0 to 1000"),
        ("a{2,1}", "from 0 to 1000"),
        ("a{99999999999999999999999}", "from 0 to 1000"),
        ("((a{100}){100}){100}", "more than 1000"),
        ("[b-a]", "start is after end"),
        ("[[:alfa:]]", "unknown POSIX class `[:alfa:]`"),
        (r"\", "trailing backslash"),
        (r"\Z", "invalid escape sequence `\\Z`"),
        (r"\C", "invalid escape sequence `\\C`"),
        (r"\<", "<"),
        (r"\1", "backreference `\\1`"),
        (r"\x4", "invalid code point"),
        (r"\x{110000}", "invalid code point"),
        (r"\x{+41}", "invalid code point"),
        (r"\p{Alphabetic}", "unknown Unicode class `Alphabetic`"),
        ("(?x)a", "the flags"),
        ("(?=a)", "the flags"),
        ("(?<!a)", "invalid group name"),
        ("(?i-)a", "the flags"),
    ] {
        match pattern {
            // Escaped punctuation matches literally.
            r"\<" => assert_eq!(all_matches(pattern, reason).unwrap(), [reason]),
            _ => assert!(compile_error(pattern).contains(reason), "{}", compile_error(pattern)),
        }
    }
}

#[test]
fn oversized_patterns_are_rejected() {
    let deep = "(".repeat(10_000) + &")".repeat(10_000);
    let long = "a".repeat(30_000);
    let heavy = "(a{1000}b)".repeat(100);
    let wide = r"[\pL\pN]{1,150}".repeat(4);
    for pattern in [&deep, &long, &heavy, &wide] {
        assert!(compile(pattern).is_err(), "{pattern:.20}");
    }
    assert!(compile(r"^[\p{L}\p{N}]{1,63}$").is_ok());
    assert!(compile("^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.]){1,8}$").is_ok());
}

#[test]
fn random_patterns_never_panic() {
    let pieces = [
        "(", ")", "[", "]", "\\", "{", "1", ",", "}", "?", "P<", "^", "-", "p", "x", "é", "|", "*",
        "Q",
    ];
    let mut random = fastrand::Rng::with_seed(7);
    for _ in 0..20_000 {
        let length = random.usize(0..12);
        let pattern: String = (0..length).filter_map(|_| random.choice(pieces)).collect();
        if let Ok(pattern) = compile(&pattern) {
            pattern.regex.find("aé1");
        }
    }
}

#[test]
fn quoted_literal_matches_itself() {
    let mut random = fastrand::Rng::with_seed(8);
    for _ in 0..2_000 {
        let text: String = (0..4).map(|_| random.char('\0'..'\u{250}')).collect();
        let quoted = format!(r"^\Q{text}\E$");
        assert_eq!(all_matches(&quoted, &text), Some(vec![text]), "{quoted:?}");
    }
}

/// Calls a function and returns its result and cost.
fn call_with_cost(
    run: super::super::FunctionImpl,
    args: &[Value<'_>],
) -> (Result<String, EvalError>, u64) {
    let mut budget = CostBudget::new(1_000_000);
    let result = run(args, &mut budget).map(|value| format!("{value:?}"));
    (result, 1_000_000 - budget.remaining())
}

#[test]
fn precompiled_pattern_has_same_result_at_lower_cost() {
    let text = Value::text("123 abc 456");
    let compiled = Value::Opaque(Opaque::Pattern(compile("[0-9]+").unwrap()).into());
    for run in [matches, find, find_all] {
        let (dynamic, expensive) = call_with_cost(run, &[text.clone(), Value::text("[0-9]+")]);
        let (precompiled, cheap) = call_with_cost(run, &[text.clone(), compiled.clone()]);
        assert_eq!(dynamic, precompiled);
        assert!(cheap < expensive, "{cheap} {expensive}");
    }
    assert_eq!(call_with_cost(find, &[text, Value::Int(1)]).0, Err(EvalError::Unfit));
}

#[test]
fn a_limit_of_zero_finds_nothing() {
    let found = |limit| {
        let args = [Value::text("aaa"), Value::text("a"), Value::Int(limit)];
        call_with_cost(find_all, &args).0.unwrap().matches("\"a\"").count()
    };
    assert_eq!([found(0), found(1), found(-1), found(i64::MIN)], [0, 1, 3, 3]);
}

#[test]
fn search_is_charged_for_input_and_pattern() {
    let long = "a".repeat(100_000);
    let (short, _) = call_with_cost(matches, &[Value::text("a"), Value::text("b{1000}")]);
    assert!(short.is_ok());
    let (expensive, _) =
        call_with_cost(matches, &[Value::text(long.as_str()), Value::text("b{1000}")]);
    assert_eq!(expensive, Err(EvalError::Exhausted));
}

#[test]
fn quadratic_find_all_exceeds_the_cost_limit() {
    let text = "A".repeat(1 << 18);
    let args = [Value::text(text.as_str()), Value::text(".*[^A-Z]|[A-Z]")];
    let mut once = CostBudget::new(200_000);
    assert!(find(&args, &mut once).is_ok());
    let all = find_all(&args, &mut CostBudget::new(200_000));
    assert_eq!(all.map(|_| ()), Err(EvalError::Exhausted));
}
