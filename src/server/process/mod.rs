//! The `serve` process: starts the webhooks and controllers, and shuts them down.

pub(crate) mod ops;
pub(crate) mod signals;
mod shutdown;
mod controllers;
pub(crate) mod webhook_configurations;
mod webhook_metrics;
mod webhook_owner;
pub(crate) mod serve;
pub(crate) mod uninstall;
