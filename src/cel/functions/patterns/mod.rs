//! Regular expressions in RE2's syntax, matched in linear time.

mod class;
mod scripts;
mod syntax;

use std::borrow::Cow;

use regex::{Regex, RegexBuilder};

use super::opaque::Opaque;
use super::{Function, LiteralHandling, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::value::{Text, Value};
use syntax::Rewritten;

/// Maximum size of a compiled pattern, in bytes.
const MAX_COMPILED_BYTES: usize = 4 << 20;
/// Maximum weight of a pattern: its length in characters with repetitions expanded.
const MAX_WEIGHT: usize = 20_000;
/// Number of bytes that a search may scan past its match for one step of cost.
const LOOKAHEAD_BYTES_PER_STEP: usize = 512;

/// A compiled pattern.
#[derive(Debug, Clone)]
pub struct Pattern {
    regex: Regex,
    /// Length in characters with repetitions expanded.
    weight: usize,
}

impl PartialEq for Pattern {
    fn eq(&self, other: &Self) -> bool {
        self.regex.as_str() == other.regex.as_str()
    }
}

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &[
            "matches(string, string) -> bool",
            "<string>.matches(string) -> bool",
        ],
        "Whether the regular expression matches anywhere in the string. Use `^` and `$` to anchor it.",
        matches,
    )
    .with_examples(&[
        ("'ledger-0'.matches('^ledger-[0-9]+$')", "true"),
        ("'my ledger-0'.matches('ledger')", "true"),
        ("matches('LEDGER', 'ledger')", "false"),
        ("matches('LEDGER', '(?i)ledger')", "true"),
    ])
    .literal(LiteralHandling::Pattern(1)),
    function(
        &["<string>.find(string) -> string"],
        "The first match of the regular expression, or the empty string if there is none.",
        find,
    )
    .with_examples(&[
        ("'abc 123'.find('[0-9]+')", "\"123\""),
        ("'abc 123'.find('[0-9]*')", "\"\""),
        ("'abc 123'.find('xyz')", "\"\""),
    ])
    .literal(LiteralHandling::Pattern(1)),
    function(
        &[
            "<string>.findAll(string) -> list(string)",
            "<string>.findAll(string, int) -> list(string)",
        ],
        "All successive matches of the regular expression. A non-negative limit caps their number.",
        find_all,
    )
    .with_examples(&[
        ("'123 abc 456'.findAll('[0-9]+')", "[\"123\", \"456\"]"),
        ("'123 abc 456'.findAll('[0-9]+', 1)", "[\"123\"]"),
        ("'123 abc 456'.findAll('[0-9]+', -1)", "[\"123\", \"456\"]"),
        ("'123 abc 456'.findAll('xyz')", "[]"),
    ])
    .literal(LiteralHandling::Pattern(1)),
];

/// Compiles a pattern.
pub(in crate::cel) fn compile(text: &str) -> Result<Pattern, EvalError> {
    build(&translate(text)?, text)
}

/// Translates a pattern to the syntax of the `regex` crate and enforces the size limits.
fn translate(text: &str) -> Result<Rewritten, EvalError> {
    let rewritten = match text.len() {
        0..=MAX_WEIGHT => syntax::rewrite(text),
        _ => return Err(eval_error("regular expression is longer than 20,000 bytes")),
    };
    match rewritten {
        Ok(rewritten) if rewritten.weight > MAX_WEIGHT => {
            Err(invalid_pattern(text, "repetitions expand to more than 20,000 characters"))
        }
        rewritten => rewritten.map_err(|reason| invalid_pattern(text, &reason)),
    }
}

fn build(rewritten: &Rewritten, text: &str) -> Result<Pattern, EvalError> {
    let mut builder = RegexBuilder::new(&rewritten.text);
    let regex = builder.size_limit(MAX_COMPILED_BYTES).build();
    Ok(Pattern {
        regex: regex.map_err(|_| invalid_pattern(text, "too large or too deeply nested"))?,
        weight: rewritten.weight,
    })
}

fn invalid_pattern(text: &str, reason: &str) -> EvalError {
    eval_error(format!("invalid regular expression {text:?}: {reason}"))
}

/// Returns the precompiled pattern in `value`, or compiles it from a string.
fn to_pattern<'v>(
    value: &'v Value<'_>,
    budget: &mut CostBudget,
) -> Result<Cow<'v, Pattern>, EvalError> {
    match value {
        Value::String(text) => {
            budget.charge_bytes(text.len())?;
            let rewritten = translate(text)?;
            budget.charge(rewritten.weight)?;
            build(&rewritten, text).map(Cow::Owned)
        }
        Value::Opaque(opaque) => match &**opaque {
            Opaque::Pattern(pattern) => Ok(Cow::Borrowed(pattern)),
            _ => Err(EvalError::Unfit),
        },
        _ => Err(EvalError::Unfit),
    }
}

impl Pattern {
    /// Charges for one search, in proportion to the input length times the pattern weight.
    fn charge(&self, text: &str, budget: &mut CostBudget) -> Result<(), EvalError> {
        let input_cost = text.len().saturating_add(1).div_ceil(10);
        budget.charge(input_cost.saturating_mul(self.weight.div_ceil(4).max(1)))
    }
}

fn matches<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text), pattern_arg] = args else {
        return Err(EvalError::Unfit);
    };
    let pattern = to_pattern(pattern_arg, budget)?;
    pattern.charge(text, budget)?;
    Ok(Value::Bool(pattern.regex.is_match(text)))
}

fn find<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text), pattern_arg] = args else {
        return Err(EvalError::Unfit);
    };
    let pattern = to_pattern(pattern_arg, budget)?;
    pattern.charge(text, budget)?;
    let found = pattern.regex.find(text);
    Ok(found.map_or(Value::text(""), |found| substring(text, found.range())))
}

fn find_all<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (text, pattern_arg, limit) = match args {
        [Value::String(text), pattern_arg] => (text, pattern_arg, -1),
        [Value::String(text), pattern_arg, Value::Int(limit)] => (text, pattern_arg, *limit),
        _ => return Err(EvalError::Unfit),
    };
    let pattern = to_pattern(pattern_arg, budget)?;
    pattern.charge(text, budget)?;
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let mut parts = Vec::new();
    for found in pattern.regex.find_iter(text).take(limit) {
        let rest = text.len().saturating_sub(found.end());
        budget.charge((rest / LOOKAHEAD_BYTES_PER_STEP).saturating_add(1))?;
        budget.charge_bytes(found.len())?;
        parts.push(substring(text, found.range()));
    }
    Ok(Value::list(parts))
}

/// Returns a substring, borrowed if `text` is.
fn substring<'a>(text: &Text<'a>, range: std::ops::Range<usize>) -> Value<'a> {
    match text {
        Text::Borrowed(text) => Value::text(text.get(range).unwrap_or_default()),
        Text::Shared(text) => Value::text(text.get(range).unwrap_or_default().to_owned()),
    }
}

#[cfg(test)]
mod tests;
