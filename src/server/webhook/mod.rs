//! The validating and mutating admission webhooks.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

mod deadline;
pub mod reservations;
mod removals;
mod turns;
pub(crate) mod run;
pub mod exemption_usage;
pub(crate) mod denial_history;
pub(crate) mod outcome;
pub(crate) mod deletions;
mod departed;
mod harms;
pub mod denials;
pub(crate) mod recognition;
pub mod middleware;
pub(crate) mod stops;
mod hold;
mod members;
pub(crate) mod records;
mod bodies;
pub(crate) mod lookups;
pub mod mutation;
pub mod handlers;
