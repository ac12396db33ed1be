//! Logs, Prometheus metrics and OpenTelemetry traces.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

pub(crate) mod logging;
pub mod metrics;
pub mod traces;
