//! Fuzzes CEL compilation and evaluation. Any expression compiles or is rejected, evaluates to a
//! value or an error within its cost budget, and has the same result and cost when evaluated again.
//!
//! Input: an expression, a `---` line, and a JSON object.

#![no_main]

use firebreak::cel::{CostBudget, Declaration, Environment, EvalResult, Scope, Value, to_json};
use libfuzzer_sys::fuzz_target;
use serde_json::Value as Json;

const COST_LIMIT: u64 = 20_000;

const VARIABLES: [Declaration; 2] = [variable("object"), variable("oldObject")];

const fn variable(name: &'static str) -> Declaration {
    Declaration { name, kind: "dyn", says: "", example: "" }
}

struct Bindings([Json; 2]);

impl<'a> Scope<'a> for &'a Bindings {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(Value::from_json(&self.0[slot]))
    }
}

fuzz_target!(|data: &str| {
    let (expression, object) = data.split_once("\n---\n").unwrap_or((data, "{}"));
    let Ok(object) = serde_json::from_str(object) else {
        return;
    };
    let bindings = Bindings([object, Json::Null]);
    let environment = Environment::new(&[], &VARIABLES);
    let Ok(program) = environment.compile(expression) else {
        return;
    };
    let run = || {
        let mut budget = CostBudget::new(COST_LIMIT);
        let result = program.evaluate(&&bindings, &mut budget);
        let json = result.and_then(|value| to_json(&value, &mut CostBudget::new(COST_LIMIT)));
        (json, budget.remaining())
    };
    let first = run();
    assert_eq!(first, run(), "evaluation must be deterministic");
    program.blame(&&bindings, &mut CostBudget::new(COST_LIMIT));
});
