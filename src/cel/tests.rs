//! End-to-end tests of edge cases: compile errors, runtime errors and cost.

use super::functions::LIBRARIES;
use super::{
    CostBudget, Declaration, Environment, EvalError, EvalResult, Map, RecordDecl, RecordView,
    Scope, Value,
};

/// A record with one field, and the scope that binds it to `pod`.
struct Pod;

impl RecordView for Pod {
    fn names(&self) -> Vec<&str> {
        vec!["name"]
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        (name == "name").then(|| Value::text("web"))
    }
}

impl<'a> Scope<'a> for Pod {
    fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(Value::Map(Map::View(&Pod)))
    }
}

const COST_LIMIT: u64 = 10_000;

fn environment() -> Environment {
    let record = RecordDecl { name: "Pod", says: "", fields: &[] };
    let pod = Declaration { name: "pod", kind: "Pod", says: "", example: "" };
    Environment::new(&[record], &[pod])
}

fn eval_bool(expression: &str, budget: &mut CostBudget) -> Result<bool, EvalError> {
    let program = environment().compile(expression).unwrap();
    let value = program.evaluate(&Pod, budget)?;
    Ok(matches!(value, Value::Bool(true)))
}

/// Returns the cost of an expression that evaluates to true.
fn cost(expression: &str) -> u64 {
    let mut budget = CostBudget::new(COST_LIMIT);
    assert_eq!(eval_bool(expression, &mut budget), Ok(true), "{expression}");
    COST_LIMIT - budget.remaining()
}

fn error(expression: &str) -> String {
    let result = eval_bool(expression, &mut CostBudget::new(COST_LIMIT));
    result.expect_err(expression).to_string()
}

#[test]
fn every_function_rejects_arguments_matching_no_overload() {
    let args = [const { Value::Null }; 5];
    for function in LIBRARIES.iter().flat_map(|(_, functions)| *functions) {
        let error = (function.run)(&args, &mut CostBudget::new(COST_LIMIT)).err();
        assert_eq!(error, Some(EvalError::Unfit), "{:?}", function.signatures);
    }
}

#[test]
fn wrong_runtime_type_has_no_matching_overload() {
    for (expression, call) in [
        ("dyn(ip('::1')).validate('a')", "validate(net.IP, string)"),
        ("dyn(ip('::1')).getHost()", "getHost(net.IP)"),
        ("'a'.matches(dyn(ip('::1')))", "matches(string, net.IP)"),
        ("dyn(url('/a')).major()", "major(kubernetes.URL)"),
        ("string(dyn(url('/a')))", "string(kubernetes.URL)"),
        ("dyn(1).major()", "major(int)"),
        ("dyn(1).masked()", "masked(int)"),
        ("dyn([1]).unwrapOpt()", "unwrapOpt(list)"),
        ("dyn(semver('1.0.0')).isInteger()", "isInteger(kubernetes.Semver)"),
        (
            "dyn(semver('1.0.0')).compareTo(quantity('1'))",
            "compareTo(kubernetes.Semver, kubernetes.Quantity)",
        ),
    ] {
        assert_eq!(error(expression), format!("no matching overload for `{call}`"));
    }
}

#[test]
fn static_errors_fail_compilation() {
    for (expression, expected) in [
        ("Object{a: 1}", "`Object{…}` is for mutations"),
        ("JSONPatch{op: 'add'}", "`JSONPatch{…}` is for mutations"),
        ("{'a': 1}.sortBy(k, k)", "expected a list, found"),
        ("optional.of(1).optFlatMap(x, x)", "expected an optional, found"),
        ("[1].all(x, x, true)", "duplicate iteration variable `x`"),
        ("'a'.frobnicate()", "undeclared function `frobnicate`"),
        ("duration(90)", "90 is not a duration"),
        ("pod + 1", "no matching overload for `Pod + int`"),
    ] {
        let message = environment().compile(expression).unwrap_err().message;
        assert!(message.contains(expected), "{expression}: {message}");
    }
}

#[test]
fn dynamic_errors_fail_evaluation() {
    for (expression, expected) in [
        ("optional.of(1).optFlatMap(x, dyn(x))", "expected an optional, found"),
        ("[?dyn(1)]", "expected an optional, found int"),
        ("has(dyn([1]).a)", "type list does not support field selection"),
        ("dyn([1])[?0.5]", "cannot index list with double"),
        ("dyn(1)[?[1]]", "cannot index int with list"),
        (r"'%s'.format([[[b'\xff']]])", "bytes are not valid UTF-8"),
    ] {
        let message = error(expression);
        assert!(message.contains(expected), "{expression}: {message}");
    }
}

#[test]
fn uncommon_expressions_evaluate_correctly() {
    for expression in [
        "-dyn(duration('1s')) == duration('-1s')",
        "timestamp('2020-01-01T10:00:00+02:00').getHours('') == 8",
        "url('/a b') == url('/a%20b')",
        "url('https://a/b') != url('https://c/b')",
        "[b'b', b'a'].min() == b'a'",
        r"'\n'.matches('(?s).') && !'\n'.matches('.')",
        "size(dyn(pod)) == 1 && dyn(pod) == {'name': 'web'}",
    ] {
        let result = eval_bool(expression, &mut CostBudget::new(COST_LIMIT));
        assert_eq!(result, Ok(true), "{expression}");
    }
}

#[test]
fn datetime_format_requires_seconds_colons_and_no_newline() {
    for (time, invalid) in
        [("10:00:00Z", false), ("10:00Z", true), ("10-00-00Z", true), (r"10:00:00\n5Z", true)]
    {
        let expression = format!("format.datetime().validate('2020-01-01T{time}').hasValue()");
        let result = eval_bool(&expression, &mut CostBudget::new(COST_LIMIT));
        assert_eq!(result, Ok(invalid), "{time}");
    }
}

#[test]
fn cost_limit_error_is_never_absorbed() {
    for expression in ["1 / 0 == 1 || 1 < 2", "{'a': 1}[?'a'].hasValue()", "isCIDR('10.0.0.0/8')"] {
        for steps in 0..cost(expression) {
            let result = eval_bool(expression, &mut CostBudget::new(steps));
            assert_eq!(result, Err(EvalError::Exhausted), "{expression}: {steps}");
        }
    }
}

#[test]
fn url_comparison_charges_for_every_component() {
    for template in ["X://h", "s:X", "s://X@h", "s://u:X@h", "s://X", "/X", "/?X", "/#X"] {
        let text = template.replace('X', &"a".repeat(500));
        let with = |body: &str| cost(&format!("[url('{text}')].all(u, {body})"));
        assert!(with("u == u") >= with("true") + 50, "{template}");
    }
}
