//! The `serve` process: starts the webhooks and controllers, and shuts them down.

pub mod ops;
pub mod signals;
mod shutdown;
mod controllers;
pub(crate) mod webhook_configurations;
mod webhook_metrics;
mod webhook_owner;
pub mod serve;
pub(crate) mod uninstall;
