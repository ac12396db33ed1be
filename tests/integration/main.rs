//! The integration tests: one binary, with one module for each area.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests panic on the first unexpected result"
)]
#![allow(clippy::disallowed_methods, reason = "tests read files and run the binary")]
#![allow(clippy::disallowed_fields, reason = "tests check the facts that were read of a database")]

#[allow(dead_code, reason = "some helpers serve only the quick tests")]
#[path = "../support/mod.rs"]
mod support;

mod base;
mod api;
mod cel;
mod chaos;
mod model;
mod guard;
mod backup;
mod run;
mod risk;
mod cluster;
mod server;
mod cli;
mod docs;
mod manifests;
mod releases;
