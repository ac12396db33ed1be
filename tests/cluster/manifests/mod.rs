//! The shipped manifests.

pub(crate) mod chart_upgrades;
pub(crate) mod confinement;
pub(crate) mod defaults;
pub(crate) mod install;
pub(crate) mod roles;
pub(crate) mod rbac;
pub(crate) mod removal;
pub(crate) mod values;
