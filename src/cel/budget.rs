//! Cost limit of an evaluation. Cost is counted in steps, so the same expression over the same
//! object always costs the same.

use std::borrow::Cow;

use super::value::Value;

/// Remaining cost budget of an evaluation, in steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CostBudget {
    remaining: u64,
}

/// Error from evaluating an expression.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EvalError {
    /// A runtime error, with a human-readable message.
    #[error("{0}")]
    Wrong(Cow<'static, str>),
    /// No overload of the function accepts the argument types.
    #[error("no matching overload for these argument types")]
    Unfit,
    /// The cost limit was exceeded. No operator absorbs this error.
    #[error("cost limit exceeded")]
    Exhausted,
}

/// Result of evaluating an expression.
pub type EvalResult<'a> = Result<Value<'a>, EvalError>;

/// Creates a runtime error.
pub(super) fn eval_error(message: impl Into<Cow<'static, str>>) -> EvalError {
    EvalError::Wrong(message.into())
}

impl CostBudget {
    /// Creates a budget of `steps` steps.
    #[must_use]
    pub fn new(steps: u64) -> Self {
        Self { remaining: steps }
    }

    /// Returns the number of steps remaining.
    #[must_use]
    pub fn remaining(&self) -> u64 {
        self.remaining
    }

    /// Deducts `steps` from the budget.
    ///
    /// # Errors
    ///
    /// Returns `Exhausted` and empties the budget if fewer steps remain.
    pub(crate) fn charge(&mut self, steps: usize) -> Result<(), EvalError> {
        let steps = u64::try_from(steps).unwrap_or(u64::MAX);
        let rest = self.remaining.checked_sub(steps);
        self.remaining = rest.unwrap_or(0);
        rest.map(|_| ()).ok_or(EvalError::Exhausted)
    }

    /// Charges for scanning or allocating `length` bytes, at one step per ten bytes.
    ///
    /// # Errors
    ///
    /// See [`CostBudget::charge`].
    pub(crate) fn charge_bytes(&mut self, length: usize) -> Result<(), EvalError> {
        self.charge(length.div_ceil(10))
    }
}
