//! The shipped manifests.

pub(crate) mod confinement;
pub(crate) mod install;
pub(crate) mod roles;
pub(crate) mod rbac;
pub(crate) mod recommended;
pub(crate) mod removal;
