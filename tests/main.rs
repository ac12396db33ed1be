//! The one test program: a module a subject.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests stop at the first surprise"
)]
#![allow(
    clippy::disallowed_methods,
    reason = "tests read files and start the program"
)]

mod support;
mod calendar;
mod readers;
mod inventory;
mod blast;
mod cel;
mod judge;
mod backup;
mod run;
mod webhook;
mod server;
mod cli;
mod manifests;
mod docs;
mod project;
