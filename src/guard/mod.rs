//! Policies, and the verdicts on chaos, maintenance, updates and requests that destroy data.

pub mod blast;
pub(crate) mod members;
pub mod policy;
pub mod judge;
pub(crate) mod case;
pub(crate) mod deletion;
pub(crate) mod update;
pub mod ledger;
