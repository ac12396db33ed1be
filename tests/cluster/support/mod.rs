//! Fixtures and fake controllers that the cluster tests share.

pub(crate) mod caller;
pub(crate) mod charts;
pub(crate) mod concurrent;
pub(crate) mod foreign_chaos;
pub(crate) mod guarded;
pub(crate) mod installation;
pub(crate) mod operators;
pub(crate) mod pool;
pub(crate) mod replay;
pub(crate) mod receiver;
pub(crate) mod run_history;
pub(crate) mod runbook;
pub(crate) mod runs;
pub(crate) mod sandbox;
pub(crate) mod tools;
pub(crate) mod backup_dependencies;
