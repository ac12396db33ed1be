//! Webhooks, controllers and probes.

pub(crate) mod audit;
pub(crate) mod controller;
pub(crate) mod leader;
pub(crate) mod probes;
pub(crate) mod serve;
pub(crate) mod webhook;
