//! Access to the Kubernetes API server: clients, watches, and the cached view of the cluster.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

pub(crate) mod request_timeout;
pub(crate) mod proxy;
mod kubeconfig;
mod bearer;
mod oidc;
mod exec_plugin;
pub mod client;
#[cfg(test)]
pub(crate) mod fake_client;
pub mod retry;
pub(crate) mod strip_managed_fields;
mod unguarded;
pub mod review;
pub mod resources;
pub mod backup_cache;
pub mod changes;
pub mod view;
pub mod watch;
pub mod ledger_store;
pub(crate) mod dynamic;
pub(crate) mod events;
pub(crate) mod stored_runs;
pub(crate) mod history;
pub(crate) mod record_pages;
pub(crate) mod database_records;
pub(crate) mod chaos;
pub(crate) mod resume;
pub(crate) mod object_stop;
pub mod backup;
pub(crate) mod probe_secrets;
pub(crate) mod run_target;
pub(crate) mod scratch;

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;

use jiff::Timestamp;

/// Source of the current time. Tests pass their own.
pub type Clock = Arc<dyn Fn() -> Timestamp + Send + Sync>;

/// A background task of the server.
pub(crate) type Task = Pin<Box<dyn Future<Output = ()> + Send>>;
