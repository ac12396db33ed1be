//! The experiments that are live in a cluster, and the pods that a chaos tool would select.

pub(super) mod records;
pub(super) mod live;
pub(super) mod active;
pub(super) mod object_version;
pub(super) mod audited;
pub(super) mod stops;
mod daemons;
pub(super) mod select;
mod sets;
pub(super) mod traffic;
