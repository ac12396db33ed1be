//! Escaping of keys for JSON Patch paths.

use super::{Function, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult};
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[function(
    &["jsonpatch.escapeKey(string) -> string"],
    "Escapes a key for use in a JSON Patch path: `/` becomes `~1` and `~` becomes `~0`.",
    escape_key,
)
.with_examples(&[
    ("jsonpatch.escapeKey('k8s.io/my~label')", "\"k8s.io~1my~0label\""),
    (
        "'/metadata/labels/' + jsonpatch.escapeKey('k8s.io/my~label')",
        "\"/metadata/labels/k8s.io~1my~0label\"",
    ),
])];

fn escape_key<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(key)] = args else {
        return Err(EvalError::Unfit);
    };
    let escapes = key.bytes().filter(|c| matches!(c, b'~' | b'/')).count();
    budget.charge_bytes(key.len().saturating_add(escapes))?;
    Ok(Value::text(key.replace('~', "~0").replace('/', "~1")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escaped_slash_is_not_escaped_twice() {
        for (key, escaped) in [("", ""), ("a/b~c", "a~1b~0c"), ("~1/", "~01~1"), ("é", "é")] {
            let result = escape_key(&[Value::text(key)], &mut CostBudget::new(10));
            assert!(matches!(result, Ok(Value::String(text)) if *text == *escaped));
        }
    }

    #[test]
    fn escape_key_is_charged_by_output_length() {
        let key = "/".repeat(100);
        let result = escape_key(&[Value::text(key.as_str())], &mut CostBudget::new(19));
        assert_eq!(result.err(), Some(EvalError::Exhausted));
        assert!(escape_key(&[Value::Int(1)], &mut CostBudget::new(19)).is_err());
    }
}
