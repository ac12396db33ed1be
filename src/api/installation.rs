//! The names of the objects that install firebreak.

/// Name of most of firebreak's objects in a cluster.
pub(crate) const NAME: &str = "firebreak";
/// Name of the webhook configuration of the guard on pods.
pub(crate) const PODS_GUARD_NAME: &str = "firebreak-deletions";
/// Name of both webhook configurations of the guard on data.
pub(crate) const DATA_GUARD_NAME: &str = "firebreak-data";
