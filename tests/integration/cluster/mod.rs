//! Settings, watches, TLS and telemetry.

pub(crate) mod cert_rotation;
pub(crate) mod configuration;
pub(crate) mod metrics;
pub(crate) mod tls;
pub(crate) mod traces;
mod watch;
