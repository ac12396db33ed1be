//! The tests of `make test`: the main job from end to end, and the integration tests of the core.
//!
//! They are a binary of their own, so that a newcomer does not wait for the other tests to compile.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests panic on the first unexpected result"
)]
#![allow(clippy::disallowed_methods, reason = "tests read files and run the binary")]
#![allow(clippy::disallowed_fields, reason = "tests check the facts that were read of a database")]
#![allow(dead_code, reason = "the shared modules have helpers for the other integration tests")]

#[path = "../support"]
mod support {
    pub(crate) mod api_server;
    pub(crate) mod command;
    pub(crate) mod fake_cluster;
    pub(crate) mod mangle;
    pub(crate) mod render;
    pub(crate) mod shop;
    pub(crate) mod source;
    pub(crate) mod tls_client;
    pub(crate) mod upstream;
}

// The tests have the same paths here as among the integration tests.
#[path = "mod.rs"]
mod quick;
// These wait on the real clock and have no random cases, so a second run would add nothing.
mod server;
