//! Webhooks, controllers and probes.

pub(crate) mod audits;
pub(crate) mod history;
