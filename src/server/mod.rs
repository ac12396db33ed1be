//! What `firebreak serve` runs in a cluster: the webhooks, the controllers and the probes of runs.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

pub mod probes;
pub mod connections;
pub mod recording;
pub mod webhook;
pub mod controller;
pub mod manifests;
pub(crate) mod process;
