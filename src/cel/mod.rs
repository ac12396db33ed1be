//! The Kubernetes dialect of CEL, in which policy rules are written.
//!
//! `parse` turns source text into an AST, `check` turns the AST into a program with resolved names,
//! types and functions, and `evaluate` runs the program over values that borrow from their source
//! objects.

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "an operation matches the types it supports and rejects every other value"
)]

mod budget;
mod check;
mod environment;
mod evaluate;
mod forms;
pub mod functions;
mod instant;
mod json;
mod prescan;
mod list;
mod macros;
mod map;
mod order;
mod parse;
mod program;
mod error;
mod signature;
mod stack;
mod ast;
mod types;
mod unify;
mod value;

pub use budget::{CostBudget, EvalError, EvalResult};
pub(crate) use environment::RecordDecl;
pub use environment::{Declaration, Environment};
pub use evaluate::Scope;
pub use forms::SYNTAX_FORMS;
pub use instant::Instant;
pub use json::to_json;
pub(crate) use list::{List, ListView};
pub(crate) use map::RecordView;
pub use map::{Map, MapKey};
pub use prescan::MAX_EXPRESSION_BYTES;
pub(crate) use program::Program;
pub use types::Type;
pub use value::Value;

#[cfg(test)]
mod tests;
