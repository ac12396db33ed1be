//! Expressions, compared with results recorded from Kubernetes: the same values, evaluation errors
//! and compile errors.

use crate::support::source;
use std::collections::BTreeMap;
use std::path::PathBuf;

use firebreak::base::calendar::parse_go_duration;
use firebreak::cel::{CostBudget, Declaration, Environment, EvalResult, Scope, Value, to_json};
use serde_json::{Value as Json, json};

const STEPS: u64 = 1_000_000;

/// Returns the variables that the results were recorded with.
fn variables() -> [Declaration; 4] {
    ["object", "oldObject", "request", "namespaceObject"].map(|name| Declaration {
        name,
        kind: "dyn",
        says: "",
        example: "",
    })
}

/// Values of the variables.
struct Bindings([Json; 4]);

impl<'a> Scope<'a> for &'a Bindings {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(Value::from_json(&self.0[slot]))
    }
}

fn data_dir() -> PathBuf {
    source::root().join("tests/data/cel-kubernetes")
}

fn read_data(name: &str) -> String {
    std::fs::read_to_string(data_dir().join(name)).unwrap()
}

fn bindings() -> Bindings {
    Bindings([
        serde_json::from_str(&read_data("object.json")).unwrap(),
        Json::Null,
        json!({"operation": "CREATE", "userInfo": {"username": "jo", "groups": ["sre"]}}),
        json!({"metadata": {"name": "db", "labels": {"team": "a"}}}),
    ])
}

/// Evaluates an expression. Returns the type and value, or an error that names the phase that
/// failed.
fn evaluate(
    environment: &Environment,
    vars: &Bindings,
    expression: &str,
) -> Result<(String, Json), String> {
    let program = environment
        .compile(expression)
        .map_err(|error| format!("compile error: {}", error.message))?;
    let mut budget = CostBudget::new(STEPS);
    let value =
        program.evaluate(&vars, &mut budget).map_err(|failure| format!("error: {failure}"))?;
    let json = to_json(&value, &mut budget).map_err(|failure| format!("error: {failure}"))?;
    Ok((value.type_name().to_owned(), json))
}

/// Whether a value equals the recorded one.
fn matches_recorded(expected: &Json, value: &Json, kind: &str) -> bool {
    match (expected, value) {
        (Json::String(text), _) if text.starts_with('<') && text.ends_with('>') => {
            !matches!(kind, "string")
        }
        (Json::Number(a), Json::Number(b)) => a.as_f64() == b.as_f64(),
        (Json::Array(a), Json::Array(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| matches_recorded(a, b, ""))
        }
        (Json::Object(a), Json::Object(b)) if a.contains_key("empty") => {
            a.get("empty") == b.get("empty")
        }
        (Json::Object(a), Json::Object(b)) => {
            let of = |(key, value): (&String, &Json)| {
                b.get(key).is_some_and(|other| matches_recorded(value, other, ""))
            };
            a.len() == b.len() && a.iter().all(of)
        }
        (Json::String(a), Json::String(b)) if a != b && kind != "string" => {
            match (parse_go_duration(a), parse_go_duration(b)) {
                (Ok(a), Ok(b)) => a.nanoseconds() == b.nanoseconds(),
                _ => false,
            }
        }
        (a, b) => a == b,
    }
}

/// Describes how firebreak's result differs from the recorded one; `None` if they agree.
fn difference(case: &Json, actual: &Result<(String, Json), String>) -> Option<String> {
    match (case["kind"].as_str().unwrap(), actual) {
        ("value", Ok((kind, value))) => {
            let expected = &case["value"];
            let matches = case["type"] == json!(kind) && matches_recorded(expected, value, kind);
            (!matches).then(|| format!("Kubernetes: {expected}, firebreak: {value} ({kind})"))
        }
        ("value", Err(reason)) => {
            Some(format!("Kubernetes: {}, firebreak: {reason}", case["value"]))
        }
        ("compileError", Ok((_, value))) => {
            Some(format!("Kubernetes: compile error, firebreak: {value}"))
        }
        ("evalError", Ok((_, value))) => {
            Some(format!("Kubernetes: evaluation error, firebreak: {value}"))
        }
        _ => None,
    }
}

fn known_differences() -> BTreeMap<String, String> {
    let rows = read_data("known.md");
    let rows = rows.lines().filter_map(|row| {
        let row = row.strip_prefix("| `")?.strip_suffix(" |")?;
        row.rsplit_once("` | ")
    });
    rows.map(|(expression, reason)| (expression.replace("\\|", "|"), reason.to_owned())).collect()
}

#[test]
fn expressions_match_kubernetes() {
    let environment = Environment::new(&[], &variables());
    let vars = bindings();
    let differences = known_differences();
    let mut unknown = Vec::new();
    let mut agreed = Vec::new();
    let mut cases = 0;
    let mut early = 0;
    let recorded = read_data("cases.jsonl") + &read_data("random.jsonl");
    for line in recorded.lines() {
        let case: Json = serde_json::from_str(line).unwrap();
        let expression = case["expr"].as_str().unwrap();
        let actual = evaluate(&environment, &vars, expression);
        cases += 1;
        early += usize::from(
            case["kind"] == "compileError"
                && actual.as_ref().is_err_and(|reason| reason.starts_with("compile error")),
        );
        match (difference(&case, &actual), differences.contains_key(expression)) {
            (None, true) => agreed.push(expression.to_owned()),
            (Some(difference), false) => unknown.push(format!("{expression}\n      {difference}")),
            _ => {}
        }
    }
    println!(
        "{} of {cases} expressions match Kubernetes; {early} of its compile errors are caught at compile time",
        cases - unknown.len() - differences.len()
    );
    assert!(agreed.is_empty(), "these expressions match, remove them from known.md: {agreed:#?}");
    assert!(unknown.is_empty(), "{} results differ:\n  {}", unknown.len(), unknown.join("\n  "));
}

/// Fragments from which random URLs are built.
const URL_FRAGMENTS: &[&str] = &[
    "http",
    "://",
    ":",
    "/",
    "//",
    "a",
    "b.c",
    "@",
    "[",
    "]",
    "[::1]",
    "[1.2.3.4]",
    ":80",
    ":x",
    "?",
    "#",
    "%",
    "%41",
    "%zz",
    "%25",
    "é",
    " ",
    "\"",
    "<",
    "*",
    "..",
    "\u{7f}",
    "+",
    "1",
    "fe80::1%25en0",
];

/// `isURL` only accepts or rejects, while `format.uri()` separately produces Go's error messages.
#[test]
fn is_url_agrees_with_format_uri() {
    let text = Declaration { name: "text", kind: "string", says: "", example: "" };
    let environment = Environment::new(&[], &[text]);
    let program = environment.compile("isURL(text) != format.uri().validate(text).hasValue()");
    let program = program.unwrap();
    let mut random = fastrand::Rng::with_seed(11);
    for _ in 0..20_000 {
        let fragments =
            (0..random.usize(0..9)).map(|_| URL_FRAGMENTS[random.usize(..URL_FRAGMENTS.len())]);
        let text: String = fragments.collect();
        let vars = Bindings([json!(text), Json::Null, Json::Null, Json::Null]);
        let value = program.evaluate(&&vars, &mut CostBudget::new(STEPS));
        assert!(matches!(value, Ok(Value::Bool(true))), "{text:?}: {value:?}");
    }
}
