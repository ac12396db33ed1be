//! Policies, and the verdicts on chaos, maintenance and requests that destroy data.

pub mod blast;
pub mod policy;
pub mod judge;
pub(crate) mod deletion;
pub mod ledger;
