//! The inventory: cluster state, databases and live chaos.

mod assessed;
pub(crate) mod clusters;
pub(crate) mod databases;
pub(crate) mod databases_mysql;
pub(crate) mod databases_postgres;
mod declared_members;
pub(crate) mod facts;
pub(crate) mod live_chaos;
mod recorded_operators;
pub(crate) mod running_workloads;
pub(crate) mod selection;
pub(crate) mod shipped_profiles;
mod tested_systems;
pub(crate) mod unlistable;
pub(crate) mod upstream_databases;
pub(crate) mod upstream_schemas;
mod zalando_dumps;
