//! Sanctioned experiments: the state machine of a run, and the ticks that start runs.

pub(crate) mod enabling;

pub(crate) mod availability;
pub mod effect;
pub mod evidence;
pub(crate) mod failover;
pub mod observed;
pub(crate) mod outcome;
pub mod plan;
pub(crate) mod region;
pub(crate) mod tolerance;
pub mod replication;
pub(crate) mod clients;
pub(crate) mod sql_endpoint;
pub(crate) mod default_probe;
pub mod state;
pub(crate) mod tick;

pub mod pin;

pub mod native;
pub(crate) mod tool;
pub(crate) mod drill;
pub mod sanctioned;
pub(crate) mod target;
pub(crate) mod logins;
pub(crate) mod job_undo;
pub(crate) mod forecast;
pub(crate) mod selection;
pub(crate) mod unrelated_failures;
pub mod disaster;
pub(crate) mod history;
pub(crate) mod narrative;
pub(crate) mod series;
pub(crate) mod suite;
pub(crate) mod rehearsal;

pub(crate) mod advance;
pub(crate) mod supervise;

pub(crate) use advance::Step;
pub use advance::advance;
