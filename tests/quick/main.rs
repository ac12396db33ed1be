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

#[allow(dead_code, unused_imports, reason = "some helpers serve only the integration tests")]
#[path = "../support"]
mod support {
    pub(crate) mod case;
    pub(crate) mod command;
    pub(crate) mod examples;
    pub(crate) mod fake_api;
    pub(crate) mod injection;
    pub(crate) mod mangle;
    pub(crate) mod objects;
    pub(crate) mod planted;
    pub(crate) mod render;
    pub(crate) mod run_cluster;
    pub(crate) mod seeds;
    pub(crate) mod shop;
    pub(crate) mod source;
    pub(crate) mod spec;
    pub(crate) mod systems;
    pub(crate) mod tls_client;
    pub(crate) mod topology;
    pub(crate) mod upstream;
    pub(crate) mod upstream_crds;
    pub(crate) mod world;
}

mod base;
mod chaos;
mod model;
mod guard;
mod backup;
mod risk;
mod server;
mod cli;
