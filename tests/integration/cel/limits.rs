//! No expression can exceed its limits on stack, steps or memory.

use firebreak::cel::{
    CostBudget, Declaration, Environment, EvalError, EvalResult, MAX_EXPRESSION_BYTES, Scope, Value,
};
use serde_json::{Value as Json, json};

const STEPS: u64 = 1_000_000;

/// Stack size of the server's threads. The main thread has more.
const STACK_SIZE: usize = 2 << 20;

struct Bindings(Json);

impl<'a> Scope<'a> for &'a Bindings {
    fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(Value::from_json(&self.0))
    }
}

fn environment() -> Environment {
    let object = Declaration { name: "a", kind: "dyn", says: "", example: "" };
    Environment::new(&[], &[object])
}

/// Evaluates an expression on a thread with the server's stack size. Returns the formatted value or
/// error.
fn evaluate(expression: String, object: Json) -> Result<String, String> {
    let run = move || {
        let bindings = Bindings(object);
        let program = environment().compile(&expression);
        let program = program.map_err(|error| error.message)?;
        let mut budget = CostBudget::new(STEPS);
        let value = program.evaluate(&&bindings, &mut budget);
        program.blame(&&bindings, &mut CostBudget::new(STEPS));
        value.map(|value| format!("{value:?}")).map_err(|failure| failure.to_string())
    };
    let thread = std::thread::Builder::new().stack_size(STACK_SIZE).spawn(run);
    thread.unwrap().join().expect("evaluation should not panic")
}

/// Prefix, middle and suffix. The prefix and suffix are repeated to nest or chain an expression.
const NESTING_PATTERNS: &[(&str, &str, &str)] = &[
    ("(", "a", ")"),
    ("[", "1", "]"),
    ("{1: ", "a", "}"),
    ("size(", "a", ")"),
    ("[1].map(x, ", "x", ")"),
    ("[1].all(x, ", "true", ")"),
    ("[1].transformMap(i, x, ", "x", ")"),
    ("optional.of(1).optMap(x, ", "x", ")"),
    ("has(a.b) && (", "true", ")"),
    ("true ? ", "a", " : a"),
    ("false ? a : ", "a", ""),
    ("!", "true", ""),
    ("-", "1", ""),
    ("!(", "true", ")"),
    ("dyn([", "1", "])"),
    ("", "a", ".b"),
    ("", "a", ".?b"),
    ("", "a", "[0]"),
    ("", "a", "[?0]"),
    ("", "a", ".b()"),
    ("", "[1]", ".map(x, x)"),
    ("", "[1]", ".map(x, {x: x})"),
    ("", "1", "+1"),
    ("", "1", " in [1]"),
    ("", "a", " == a"),
    ("", "true", " && true"),
    ("", "true", " || a.b"),
    ("'", "a", "'"),
    ("'\\q ", "(", ""),
    ("r'\\' ", "(", "'"),
    ("rb'\\' ' ", "(", ""),
    ("'\n", "(", ""),
    ("// ", "(", "\n"),
    ("`", "(", "`"),
    ("\u{202e}", "é", "\0"),
];

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    let sizes = [1, 2, 31, 63, 64, 65, 126, 127, 128, 129, 500, 2_000, 5_000, 16_000];
    for (open, middle, close) in NESTING_PATTERNS {
        for size in sizes {
            let text = [&open.repeat(size), *middle, &close.repeat(size)].concat();
            let end = (0..=MAX_EXPRESSION_BYTES.min(text.len())).rev();
            let end = end.into_iter().find(|at| text.is_char_boundary(*at)).unwrap();
            let _ = evaluate(text[..end].to_owned(), json!({}));
            let _ = evaluate([*middle, &open.repeat(size.min(4_000))].concat(), json!({}));
        }
    }
}

#[test]
fn nesting_is_accepted_up_to_the_limit() {
    let chain = |size: usize| evaluate(format!("1{}", "+1".repeat(size)), json!({}));
    assert_eq!(chain(127), Ok("Int(128)".to_owned()));
    assert_eq!(chain(128), Err("expression exceeds the maximum nesting depth of 128".to_owned()));
    let nested = |size: usize| evaluate("[".repeat(size) + "1" + &"]".repeat(size), json!({}));
    assert!(nested(60).is_ok());
    assert_eq!(nested(70), Err("brackets exceed the maximum nesting depth of 64".to_owned()));
    let comprehensions = |size: usize| {
        let text = "[1].map(x, ".repeat(size) + "x" + &")".repeat(size);
        evaluate(text, json!({}))
    };
    assert!(comprehensions(25).is_ok(), "{:?}", comprehensions(25));
}

#[test]
fn inferred_types_do_not_grow_exponentially() {
    let maps = format!("[1]{}", ".map(x, {x: x})".repeat(3));
    let kind = environment().compile(&maps).unwrap().output().to_string();
    assert_eq!(kind, "list(map(dyn, map(dyn, map(int, int))))");
}

#[test]
fn deeply_nested_object_can_be_compared() {
    let deep = (0..120).fold(json!(1), |inner, _| json!({"a": [inner]}));
    assert_eq!(evaluate("a == a".to_owned(), deep), Ok("Bool(true)".to_owned()));
}

/// Expressions that would take too much time or memory.
const EXPENSIVE_EXPRESSIONS: &[&str] = &[
    "lists.range(1000000000).size() > 0",
    "lists.range(2000).all(x, lists.range(2000).all(y, x + y >= 0))",
    "a.all(b, a.all(c, a.all(d, a.all(e, a.all(f, a.all(g, true))))))",
    "a.map(b, a.map(c, a.map(d, a.map(e, a.map(f, a.map(g, 'x')))))).size() > 0",
    "a.map(b, a).map(b, b.map(c, a)).map(b, b.map(c, c.map(d, a))).flatten().flatten().flatten().map(x, a.map(y, a.map(z, a))).size() > 0",
    "lists.range(3000).map(x, 'xxxxxxxxxxxxxxxxxxxx').map(x, lists.range(3000).map(y, x + x)).size() > 0",
    "lists.range(100000).map(x, lists.range(100000)).size() > 0",
    "lists.range(20000).map(x, string(x)).join('xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx').split('').map(x, x + x + x + x).join('yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy').replace('x', 'yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy').replace('y', 'zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz').size() > 0",
    "lists.range(2000).all(x, !lists.range(5000).map(x, 'a').join('').matches('(a*)*b'))",
    "lists.range(3000).sortBy(x, lists.range(3000).sum()).size() > 0",
    "lists.range(30000).distinct().size() > 0",
    "sets.equivalent(lists.range(30000), lists.range(30000))",
    "lists.range(2000) in lists.range(2000).map(x, lists.range(2000))",
    "'%s'.format([lists.range(1000000)]).size() > 0",
    "lists.range(20000).transformMap(i, x, x).transformMap(k, v, lists.range(20000)).size() > 0",
];

#[test]
fn expensive_expressions_exceed_the_cost_limit() {
    let object = json!(["0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11"]);
    for bomb in EXPENSIVE_EXPRESSIONS {
        // `|| true` does not absorb the cost error.
        let hidden = format!("({bomb}) || true");
        for expression in [*bomb, &hidden] {
            let found = evaluate(expression.to_owned(), object.clone());
            assert_eq!(found, Err(EvalError::Exhausted.to_string()), "{expression}");
        }
    }
}

#[test]
fn cost_is_deterministic() {
    let bindings = Bindings(json!({"b": [3, 1, 2], "c": {"x": 1, "y": 2}}));
    let environment = environment();
    let cost = |expression: &str| {
        let program = environment.compile(expression).unwrap();
        let mut budget = CostBudget::new(STEPS);
        let value = program.evaluate(&&bindings, &mut budget);
        value.unwrap();
        STEPS - budget.remaining()
    };
    assert_eq!(cost("true"), 1);
    assert_eq!(cost("a.b.map(x, x)"), cost("a.b.map(y, y)"));
    assert!(cost("a.b.map(x, x)") > cost("a.b"));
    let costs: Vec<u64> = (0..3).map(|_| cost("a.c.all(k, v, v > 0)")).collect();
    assert!(costs.windows(2).all(|pair| pair[0] == pair[1]), "{costs:?}");
}

/// Valid and invalid tokens for random expressions.
const TOKENS: &[&str] = &[
    "a",
    "b",
    "x",
    "1",
    "2u",
    "0.5",
    "'s'",
    "b'\\xff'",
    "null",
    "true",
    "[",
    "]",
    "{",
    "}",
    "(",
    ")",
    ".",
    "?",
    ":",
    ",",
    "&&",
    "||",
    "!",
    "-",
    "+",
    "*",
    "/",
    "%",
    "==",
    "!=",
    "<",
    ">=",
    "in",
    ".?",
    "[?",
    "has(",
    ".map(x,",
    ".all(x,",
    ".exists(i, x,",
    ".size()",
    "size(",
    "dyn(",
    "duration('1h')",
    "timestamp('2026-01-01T00:00:00Z')",
    "quantity('1Gi')",
    "ip('10.0.0.1')",
    ".matches('(')",
    "optional.none()",
    ".orValue(",
    "type(",
    "'%d'.format([",
    "])",
    "//",
    "\n",
    "$",
    "\\",
    "`c-d`",
    "9223372036854775807",
    "'",
    "'''",
];

#[test]
fn random_token_sequences_do_not_panic() {
    let mut random = fastrand::Rng::with_seed(5);
    let environment = environment();
    let bindings = Bindings(json!({"b": [1, "x", {"c-d": null}], "c": 1.5}));
    let mut compiled = 0;
    for _ in 0..4_000 {
        let tokens = (0..random.usize(1..12)).map(|_| TOKENS[random.usize(..TOKENS.len())]);
        let text: String = tokens.collect();
        if let Ok(program) = environment.compile(&text) {
            compiled += 1;
            let _ = program.evaluate(&&bindings, &mut CostBudget::new(10_000));
            let _ = program.blame(&&bindings, &mut CostBudget::new(10_000));
        }
    }
    assert!(compiled > 100, "only {compiled} token sequences compiled");
}
