//! What `firebreak serve` runs in a cluster: the webhooks, the controllers and the probes of runs.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

pub(crate) mod probes;
pub(crate) mod connections;
pub(crate) mod recording;
pub(crate) mod webhook;
pub(crate) mod controller;
pub(crate) mod manifests;
pub(crate) mod process;

pub use process::{ops, serve, signals};

pub use crate::compat::server_paths::server::*;
