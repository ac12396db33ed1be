//! Backup defaults and storage checks.

pub(crate) mod convergence;
pub(crate) mod lifecycle;
pub(crate) mod properties;
pub(crate) mod storage;
