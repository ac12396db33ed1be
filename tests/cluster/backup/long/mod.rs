//! Tests that CI leaves out.

pub(crate) mod backup_lifecycle;
pub(crate) mod gitops;
pub(crate) mod storage;
