//! Evaluates a single ad hoc expression.

use serde_json::Value as Json;

use super::evaluate::MAX_STEPS_PER_RULE;
use super::inputs::RuleInputs;
use super::shapes::environment;
use crate::cel::{CostBudget, EvalError, EvalResult, Program, Scope, to_json};

/// A compiled expression that can be evaluated against any number of cases.
#[derive(Debug)]
pub struct CompiledExpression(Program);

impl CompiledExpression {
    /// Compiles an expression.
    ///
    /// # Errors
    ///
    /// Returns the compile error and its position in the expression.
    pub fn compile(expression: &str) -> Result<Self, String> {
        let program = environment().compile(expression);
        program.map(Self).map_err(|error| error.to_string())
    }

    /// Evaluates the expression and returns its value as JSON.
    ///
    /// # Errors
    ///
    /// Returns the evaluation error.
    pub fn evaluate(&self, inputs: &RuleInputs<'_>) -> Result<Json, String> {
        let Self(program) = self;
        let mut budget = CostBudget::new(MAX_STEPS_PER_RULE);
        let value = program.evaluate(&BuiltinScope(inputs), &mut budget);
        let json = value.and_then(|value| to_json(&value, &mut budget));
        json.map_err(|failure| {
            let part =
                program.blame(&BuiltinScope(inputs), &mut CostBudget::new(MAX_STEPS_PER_RULE));
            match (failure, part) {
                (EvalError::Wrong(reason), Some(part)) => format!("{reason}, in `{part}`"),
                (failure, _) => failure.to_string(),
            }
        })
    }
}

/// Compiles and evaluates an expression, and returns its value as JSON.
///
/// # Errors
///
/// Returns the compile error with its position, or the evaluation error.
pub fn evaluate_expression(expression: &str, inputs: &RuleInputs<'_>) -> Result<Json, String> {
    CompiledExpression::compile(expression)?.evaluate(inputs)
}

/// Scope with only the built-in variables.
struct BuiltinScope<'a, 'c>(&'a RuleInputs<'c>);

impl<'a> Scope<'a> for BuiltinScope<'a, '_> {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        let missing = || Err(EvalError::Wrong("undeclared variable".into()));
        self.0.value(slot).unwrap_or_else(missing)
    }
}
