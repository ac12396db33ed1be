//! No rule overflows the stack. `make test` runs these without optimization, where frames are largest.

use firebreak::cel::{CostBudget, Declaration, Environment, EvalResult, Scope};
use serde_json::json;

use crate::support::command::TempDir;
use crate::support::shop::assert_output;

/// An eighth of the stack of the webhook's threads.
const STACK_BYTES: usize = 256 << 10;

/// Prefix, middle and suffix, and the most repetitions of the prefix and suffix that are within the limits.
const PATTERNS: [(&str, &str, &str, usize); 11] = [
    ("(", "1", ")", 63),
    ("[", "1", "]", 63),
    ("{1: ", "1", "}", 63),
    ("dyn(", "1", ")", 63),
    ("[1].all(x, ", "true", ")", 40),
    ("false ? 1 : ", "1", "", 63),
    ("!(", "true", ")", 63),
    ("-(", "1", ")", 63),
    ("", "1", "+1", 127),
    ("", "object", ".b", 126),
    ("", "object", "[0]", 126),
];

struct Unbound;

impl<'a> Scope<'a> for Unbound {
    fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(firebreak::cel::Value::Null)
    }
}

fn nested((open, middle, close, _): (&str, &str, &str, usize), depth: usize) -> String {
    [&open.repeat(depth), middle, &close.repeat(depth)].concat()
}

/// Compiles and evaluates an expression on a small stack. Returns the message of the compiler.
fn compile_error(source: String) -> Option<String> {
    let run = move || {
        let object = Declaration { name: "object", kind: "dyn", says: "", example: "" };
        let program = match Environment::new(&[], &[object]).compile(&source) {
            Ok(program) => program,
            Err(error) => return Some(error.message),
        };
        let _ = program.evaluate(&Unbound, &mut CostBudget::new(100_000));
        program.blame(&Unbound, &mut CostBudget::new(100_000));
        None
    };
    std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run).unwrap().join().unwrap()
}

#[test]
fn nesting_within_the_limits_runs_and_deeper_nesting_is_refused_on_a_small_stack() {
    for pattern in PATTERNS {
        assert_eq!(compile_error(nested(pattern, pattern.3)), None, "{pattern:?}");
        let message = compile_error(nested(pattern, 1_000)).unwrap();
        assert!(message.contains("maximum nesting depth"), "{pattern:?}: {message}");
    }
    // The parser cancels pairs of these, and refuses only their number.
    for sign in ["!", "-"] {
        let message = compile_error(sign.repeat(4_000) + "object").unwrap();
        assert!(message.contains("more than 3000 operators"), "{message}");
    }
    let longest_chain = format!("object{}", ".b".repeat(3_000));
    let both = format!("{}{longest_chain}{}", "(".repeat(63), ")".repeat(63));
    assert!(compile_error(both).unwrap().contains("maximum nesting depth"));
}

#[test]
fn commands_refuse_a_deeply_nested_rule() {
    let expression = nested(("(", "true", ")", 0), 500);
    let spec = json!({"rules": [{"name": "deep", "expression": expression}]});
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "deep"}, "spec": spec});
    let files = TempDir::with(&[("policy.yaml", &policy.to_string())]);
    let refusal = ["brackets exceed the maximum nesting depth of 64"];
    assert_output(&files.run(&["check", "policy.yaml"]), 2, &refusal);
    assert_output(&files.run(&["rules", "eval", "--object=policy.yaml", &expression]), 2, &refusal);
}
