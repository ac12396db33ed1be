//! What only manifests show: the databases, pods and backups that they would create.

pub(crate) mod expand;
pub(super) mod definition;
pub(super) mod helm_values;
pub(crate) mod helm;
mod chart_defaults;
pub(super) mod engine_names;
pub(super) mod declared;
pub(super) mod declared_members;
pub(super) mod volume_requests;
pub(crate) mod planned_backups;
pub(super) mod secrets;
