//! Leader election and the controllers: runs, backups, audits, ledgers and policy status.

#![allow(
    clippy::disallowed_methods,
    reason = "controllers do I/O and read the clock"
)]

pub mod leader;
pub mod ledger;
pub mod backup;
pub mod run;
pub mod audit;
pub mod policy_status;
