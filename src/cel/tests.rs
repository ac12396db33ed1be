//! End-to-end tests of edge cases: compile errors, runtime errors and cost.

use super::functions::LIBRARIES;
use super::{Answer, Budget, Declared, Environment, Failure, Fields, Map, Scope, Shape, Value};

/// A record with one field, and the scope that binds it to `pod`.
struct Pod;

impl Fields for Pod {
    fn names(&self) -> Vec<&str> {
        vec!["name"]
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        (name == "name").then(|| Value::text("web"))
    }
}

impl<'a> Scope<'a> for Pod {
    fn variable(&self, _: usize, _: &mut Budget) -> Answer<'a> {
        Ok(Value::Map(Map::View(&Pod)))
    }
}

const STEPS: u64 = 10_000;

fn environment() -> Environment {
    let shape = Shape {
        name: "Pod",
        says: "",
        fields: &[],
    };
    let pod = Declared {
        name: "pod",
        kind: "Pod",
        says: "",
        example: "",
    };
    Environment::new(&[shape], &[pod])
}

fn holds(expression: &str, budget: &mut Budget) -> Result<bool, Failure> {
    let program = environment().compile(expression).unwrap();
    let value = program.evaluate(&Pod, budget)?;
    Ok(matches!(value, Value::Bool(true)))
}

/// Returns the cost of an expression that evaluates to true.
fn cost(expression: &str) -> u64 {
    let mut budget = Budget::new(STEPS);
    assert_eq!(holds(expression, &mut budget), Ok(true), "{expression}");
    STEPS - budget.left()
}

fn error(expression: &str) -> String {
    let answer = holds(expression, &mut Budget::new(STEPS));
    answer.expect_err(expression).to_string()
}

#[test]
fn every_function_refuses_values_that_fit_none_of_its_signatures() {
    let given = [const { Value::Null }; 5];
    for function in LIBRARIES.iter().flat_map(|(_, functions)| *functions) {
        let failure = (function.run)(&given, &mut Budget::new(STEPS)).err();
        assert_eq!(failure, Some(Failure::Unfit), "{:?}", function.signatures);
    }
}

#[test]
fn a_value_of_one_type_is_not_taken_for_one_of_another() {
    for (expression, call) in [
        ("dyn(ip('::1')).validate('a')", "validate(net.IP, string)"),
        ("dyn(ip('::1')).getHost()", "getHost(net.IP)"),
        ("'a'.matches(dyn(ip('::1')))", "matches(string, net.IP)"),
        ("dyn(url('/a')).major()", "major(kubernetes.URL)"),
        ("string(dyn(url('/a')))", "string(kubernetes.URL)"),
        ("dyn(1).major()", "major(int)"),
        ("dyn(1).masked()", "masked(int)"),
        ("dyn([1]).unwrapOpt()", "unwrapOpt(list)"),
        (
            "dyn(semver('1.0.0')).isInteger()",
            "isInteger(kubernetes.Semver)",
        ),
        (
            "dyn(semver('1.0.0')).compareTo(quantity('1'))",
            "compareTo(kubernetes.Semver, kubernetes.Quantity)",
        ),
    ] {
        assert_eq!(
            error(expression),
            format!("no matching overload for `{call}`")
        );
    }
}

#[test]
fn what_is_known_to_be_wrong_does_not_compile() {
    for (expression, why) in [
        ("Object{a: 1}", "`Object{…}` is for mutations"),
        ("JSONPatch{op: 'add'}", "`JSONPatch{…}` is for mutations"),
        ("{'a': 1}.sortBy(k, k)", "expected a list, found"),
        (
            "optional.of(1).optFlatMap(x, x)",
            "expected an optional, found",
        ),
        ("[1].all(x, x, true)", "duplicate iteration variable `x`"),
        ("'a'.frobnicate()", "undeclared function `frobnicate`"),
        ("duration(90)", "90 is not a duration"),
        ("pod + 1", "no matching overload for `Pod + int`"),
    ] {
        let message = environment().compile(expression).unwrap_err().message;
        assert!(message.contains(why), "{expression}: {message}");
    }
}

#[test]
fn what_turns_out_wrong_as_it_runs_errs() {
    for (expression, why) in [
        (
            "optional.of(1).optFlatMap(x, dyn(x))",
            "expected an optional, found",
        ),
        ("[?dyn(1)]", "expected an optional, found int"),
        (
            "has(dyn([1]).a)",
            "type list does not support field selection",
        ),
        ("dyn([1])[?0.5]", "cannot index list with double"),
        ("dyn(1)[?[1]]", "cannot index int with list"),
        (r"'%s'.format([[[b'\xff']]])", "bytes are not valid UTF-8"),
    ] {
        let message = error(expression);
        assert!(message.contains(why), "{expression}: {message}");
    }
}

#[test]
fn what_is_seldom_written_has_its_meaning() {
    for expression in [
        "-dyn(duration('1s')) == duration('-1s')",
        "timestamp('2020-01-01T10:00:00+02:00').getHours('') == 8",
        "url('/a b') == url('/a%20b')",
        "url('https://a/b') != url('https://c/b')",
        "[b'b', b'a'].min() == b'a'",
        r"'\n'.matches('(?s).') && !'\n'.matches('.')",
        "size(dyn(pod)) == 1 && dyn(pod) == {'name': 'web'}",
    ] {
        let answer = holds(expression, &mut Budget::new(STEPS));
        assert_eq!(answer, Ok(true), "{expression}");
    }
}

#[test]
fn the_time_of_a_datetime_has_seconds_and_colons_and_one_line() {
    for (time, wrong) in [
        ("10:00:00Z", false),
        ("10:00Z", true),
        ("10-00-00Z", true),
        (r"10:00:00\n5Z", true),
    ] {
        let expression = format!("format.datetime().validate('2020-01-01T{time}').hasValue()");
        let answer = holds(&expression, &mut Budget::new(STEPS));
        assert_eq!(answer, Ok(wrong), "{time}");
    }
}

#[test]
fn the_end_of_the_budget_is_taken_for_no_answer_and_no_other_error() {
    for expression in [
        "1 / 0 == 1 || 1 < 2",
        "{'a': 1}[?'a'].hasValue()",
        "isCIDR('10.0.0.0/8')",
    ] {
        for steps in 0..cost(expression) {
            let answer = holds(expression, &mut Budget::new(steps));
            assert_eq!(answer, Err(Failure::Exhausted), "{expression}: {steps}");
        }
    }
}

#[test]
fn every_part_of_a_url_is_paid_for_when_it_is_compared() {
    for shape in [
        "X://h",
        "s:X",
        "s://X@h",
        "s://u:X@h",
        "s://X",
        "/X",
        "/?X",
        "/#X",
    ] {
        let text = shape.replace('X', &"a".repeat(500));
        let with = |body: &str| cost(&format!("[url('{text}')].all(u, {body})"));
        assert!(with("u == u") >= with("true") + 50, "{shape}");
    }
}
