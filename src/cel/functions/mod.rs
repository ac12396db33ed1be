//! The function libraries: one table per library, one row per function. The type checker resolves
//! calls against these tables, and the documentation is generated from them.

pub(super) mod elements;
mod arithmetic;
mod operators;
mod numbers;
mod conversions;
mod positions;
mod split_join;
mod strings;
mod format_values;
mod format_numbers;
pub(super) mod text_format;
pub(super) mod ordered;
mod lists;
mod sets;
mod optionals;
mod times;
pub(super) mod patterns;
mod url;
mod quantity;
mod network;
mod format;
mod versions;
mod jsonpatch;
pub(super) mod opaque;

pub(crate) use quantity::approximate_quantity;

use super::budget::{CostBudget, EvalResult};
use super::value::Value;

/// A function with its overloads, documentation and implementation.
#[derive(Debug, Clone, Copy)]
pub struct Function {
    /// Overload signatures, such as `<string>.charAt(int) -> string`. All must have the same
    /// function name.
    pub signatures: &'static [&'static str],
    /// Description of the result.
    pub says: &'static str,
    /// Example expressions with their results as JSON.
    pub examples: &'static [(&'static str, &'static str)],
    /// Compile-time handling of literal arguments.
    pub(crate) literal: LiteralHandling,
    /// The implementation. A member function gets its receiver as the first argument. Arguments
    /// that match no overload are rejected with `EvalError::Unfit`, never coerced.
    pub(super) run: FunctionImpl,
    /// Computes the result from the first of two arguments, if possible, so that the second is not
    /// evaluated.
    pub(super) short_circuit: Option<ShortCircuit>,
}

/// Implementation of a function.
pub(super) type FunctionImpl = for<'a> fn(&[Value<'a>], &mut CostBudget) -> EvalResult<'a>;

/// Returns the result of a call if its first argument alone determines it.
pub(super) type ShortCircuit = for<'a> fn(&Value<'a>) -> Option<Value<'a>>;

/// Compile-time handling of a call's literal arguments.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LiteralHandling {
    /// No special handling.
    Unread,
    /// A call whose arguments are all constant is folded at compile time. If it fails, it is left
    /// for runtime.
    Folded,
    /// Like `Folded`, but a failing call is a compile error.
    Checked,
    /// The argument at this index is a regular expression. A literal one is compiled once, and an
    /// invalid literal is a compile error.
    Pattern(usize),
}

/// Creates a table row from signatures, a description and an implementation.
pub(super) const fn function(
    signatures: &'static [&'static str],
    description: &'static str,
    run: FunctionImpl,
) -> Function {
    Function {
        signatures,
        says: description,
        examples: &[],
        literal: LiteralHandling::Unread,
        run,
        short_circuit: None,
    }
}

impl Function {
    /// Sets the example expressions and their results as JSON.
    pub(super) const fn with_examples(
        self,
        examples: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self { examples, ..self }
    }

    /// Sets the short-circuit check on the first of two arguments.
    pub(super) const fn short_circuit(self, short_circuit: ShortCircuit) -> Self {
        Self { short_circuit: Some(short_circuit), ..self }
    }

    /// Sets the compile-time handling of literal arguments.
    pub(super) const fn literal(self, literal: LiteralHandling) -> Self {
        Self { literal, ..self }
    }
}

/// Calls a function with one argument.
#[cfg(test)]
pub(super) fn call_unary(run: FunctionImpl, value: Value<'_>) -> EvalResult<'_> {
    run(&[value], &mut CostBudget::new(1_000))
}

/// All libraries, each with its name and functions.
pub const LIBRARIES: &[(&str, &[Function])] = &[
    ("operators", operators::FUNCTIONS),
    ("conversions", conversions::FUNCTIONS),
    ("strings", strings::FUNCTIONS),
    ("text_format", text_format::FUNCTIONS),
    ("lists", lists::FUNCTIONS),
    ("sets", sets::FUNCTIONS),
    ("optionals", optionals::FUNCTIONS),
    ("times", times::FUNCTIONS),
    ("patterns", patterns::FUNCTIONS),
    ("url", url::FUNCTIONS),
    ("quantity", quantity::FUNCTIONS),
    ("network", network::FUNCTIONS),
    ("format", format::FUNCTIONS),
    ("versions", versions::FUNCTIONS),
    ("jsonpatch", jsonpatch::FUNCTIONS),
];
