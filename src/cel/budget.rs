//! Cost limit of an evaluation. Cost is counted in steps, so the same expression over the same
//! object always costs the same.

use std::borrow::Cow;

use super::value::Value;

/// Remaining cost budget of an evaluation, in steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Budget {
    left: u64,
}

/// Error from evaluating an expression.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Failure {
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
pub type Answer<'a> = Result<Value<'a>, Failure>;

/// Creates a runtime error.
pub(super) fn wrong(why: impl Into<Cow<'static, str>>) -> Failure {
    Failure::Wrong(why.into())
}

impl Budget {
    /// Creates a budget of `steps` steps.
    #[must_use]
    pub fn new(steps: u64) -> Self {
        Self { left: steps }
    }

    /// Returns the number of steps remaining.
    #[must_use]
    pub fn left(&self) -> u64 {
        self.left
    }

    /// Deducts `steps` from the budget.
    ///
    /// # Errors
    ///
    /// Returns `Exhausted` and empties the budget if fewer steps remain.
    pub fn charge(&mut self, steps: usize) -> Result<(), Failure> {
        let steps = u64::try_from(steps).unwrap_or(u64::MAX);
        let rest = self.left.checked_sub(steps);
        self.left = rest.unwrap_or(0);
        rest.map(|_| ()).ok_or(Failure::Exhausted)
    }

    /// Charges for scanning or allocating `length` bytes, at one step per ten bytes.
    ///
    /// # Errors
    ///
    /// See [`CostBudget::charge`].
    pub fn charge_text(&mut self, length: usize) -> Result<(), Failure> {
        self.charge(length.div_ceil(10))
    }
}
