//! The shipped manifests.

pub(crate) mod confinement;
pub(crate) mod install;
pub(crate) mod long;
pub(crate) mod rbac;
pub(crate) mod recommended;
pub(crate) mod removal;
