//! CEL rules: the variables available to expressions, their compilation, and their evaluation
//! against a case.

mod adhoc;
mod request;
mod compile;
mod inputs;
mod group;
mod namespace_object;
mod experiment;
mod blast;
mod record;
mod evaluate;
mod shapes;
mod names;

pub use adhoc::{CompiledExpression, evaluate_expression};
pub(crate) use inputs::MaybeKnown;
pub use inputs::{RuleInputs, VARIABLES};
pub use shapes::{SHAPES, environment};

pub(super) use compile::CompiledRules;
pub(super) use evaluate::RuleEvaluator;
