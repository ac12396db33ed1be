//! Where a database keeps its data, and what else it needs to serve.

pub(super) mod directory;
pub(super) mod owner_kinds;
mod claim;
pub(super) mod layout;
pub(super) mod volume;
pub(super) mod database;
pub(super) mod index;
pub(super) mod departed;
pub(super) mod predecessor;
pub(super) mod dependencies;
mod ceph_pool;
pub(super) mod storage;
