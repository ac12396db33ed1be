//! The tests of `make test`: the main job from end to end, and the integration tests of the core.
//!
//! They are a package of their own, so that they link the library that `cargo run` has built. The
//! other tests turn on features of its dependencies, such as Tokio's paused clock.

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
#![allow(dead_code, reason = "the shared modules have helpers for the other integration tests")]

mod scheduled_run;
mod webhooks;

#[path = "../support"]
mod support {
    pub(crate) mod api_server;
    pub(crate) mod command;
    pub(crate) mod render;
    pub(crate) mod shop;
    pub(crate) mod source;
    pub(crate) mod tls_client;
    pub(crate) mod upstream;
}
#[path = "../run/controller/cluster.rs"]
mod fake_cluster;

#[path = "../readers/mod.rs"]
mod readers;
#[path = "../inventory/mod.rs"]
mod inventory;
#[path = "../blast/mod.rs"]
mod blast;
#[path = "../judge"]
mod judge {
    mod messages;
    mod policies;
    mod recorded_traffic;
    mod restore_tests;
    pub(crate) mod spec;
    mod stops;
}
#[path = "../backup"]
mod backup {
    mod spec;
}
#[path = "../risks/mod.rs"]
mod risks;
#[path = "../deletions/mod.rs"]
mod deletions;
#[path = "../cli/demo.rs"]
mod demo;
