//! Settings, API clients, watches, TLS and telemetry.

pub(crate) mod client_auth;
pub(crate) mod proxy;
pub(crate) mod restarts;
pub(crate) mod staleness;
