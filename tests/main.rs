//! The single integration test binary, with one module per area.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests panic on the first unexpected result"
)]
#![allow(clippy::disallowed_methods, reason = "tests read files and run the binary")]
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_fields,
    reason = "tests use the public reasons, as callers of the library do"
)]

mod support;
mod calendar;
mod readers;
mod inventory;
mod assessment;
mod blast;
mod cel;
mod judge;
mod backup;
mod run;
mod risks;
mod webhook;
mod server;
mod cli;
mod manifests;
mod deletions;
mod docs;
mod project;
