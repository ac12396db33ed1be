//! Leader election and the controllers: runs, backups, audits, ledgers, policy status, history,
//! notifications, and the supervisor of admitted chaos.

#![allow(clippy::disallowed_methods, reason = "controllers do I/O and read the clock")]

pub mod leader;
mod queue;
mod passes;
pub mod ledger;
pub mod backup;
pub(crate) mod backup_metrics;
pub mod run;
pub(crate) mod run_bindings;
pub(crate) mod history;
pub(crate) mod keeper;
pub(crate) mod notify;
pub mod audit;
mod profile_status;
pub mod policy_status;
pub(crate) mod supervisor;
