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
mod lexis;
mod list;
mod macros;
mod map;
mod order;
mod parse;
mod program;
mod refusal;
mod signature;
mod tree;
mod types;
mod unify;
mod value;

pub use budget::{Answer, Budget, Failure};
pub use environment::{Declared, Environment, Shape};
pub use evaluate::Scope;
pub use forms::{FORMS, Form};
pub use instant::Instant;
pub use json::to_json;
pub use lexis::{LONGEST, NESTING};
pub use list::{Items, List};
pub use map::{Fields, Key, Map};
pub use program::Program;
pub use refusal::Refusal;
pub use types::{Record, Type};
pub use value::{Text, Value};

#[cfg(test)]
mod tests;
