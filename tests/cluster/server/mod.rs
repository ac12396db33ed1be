//! Webhooks, controllers and probes.

pub(crate) mod audits;
pub(crate) mod history;
pub(crate) mod outcomes;
pub(crate) mod ports;
