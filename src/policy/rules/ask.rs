//! Evaluates a single ad hoc expression.

use serde_json::Value as Json;

use super::facts::Facts;
use super::run::STEPS_OF_A_RULE;
use super::shapes::environment;
use crate::cel::{Answer, Budget, Failure, Program, Scope, to_json};

/// A compiled expression that can be evaluated against any number of cases.
#[derive(Debug)]
pub struct Question(Program);

impl Question {
    /// Compiles an expression.
    ///
    /// # Errors
    ///
    /// Returns the compile error and its position in the expression.
    pub fn read(expression: &str) -> Result<Self, String> {
        let program = environment().compile(expression);
        program.map(Self).map_err(|refusal| refusal.to_string())
    }

    /// Evaluates the expression and returns its value as JSON.
    ///
    /// # Errors
    ///
    /// Returns the evaluation error.
    pub fn answer(&self, facts: &Facts<'_>) -> Result<Json, String> {
        let Self(program) = self;
        let mut budget = Budget::new(STEPS_OF_A_RULE);
        let value = program.evaluate(&Alone(facts), &mut budget);
        let json = value.and_then(|value| to_json(&value, &mut budget));
        json.map_err(|failure| {
            let part = program.blame(&Alone(facts), &mut Budget::new(STEPS_OF_A_RULE));
            match (failure, part) {
                (Failure::Wrong(why), Some(part)) => format!("{why}, in `{part}`"),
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
pub fn ask(expression: &str, facts: &Facts<'_>) -> Result<Json, String> {
    Question::read(expression)?.answer(facts)
}

/// Scope with only the built-in variables.
struct Alone<'a, 'c>(&'a Facts<'c>);

impl<'a> Scope<'a> for Alone<'a, '_> {
    fn variable(&self, slot: usize, _: &mut Budget) -> Answer<'a> {
        let missing = || Err(Failure::Wrong("undeclared variable".into()));
        self.0.value(slot).unwrap_or_else(missing)
    }
}
