//! Readers for every kind in the LitmusChaos API group, `litmuschaos.io`.
//!
//! An `engine` lists experiments (`engine_experiment`), each of which refers to a
//! `chaos_experiment`. `hub` is a table of how each fault selects its targets and what it does to
//! them.
//!
//! Environment variables (`env`) determine the rest: the targets, the `rounds` and the `intensity`.
//! `target_string` is what the operator passes to a fault, and `target` and `nodes` are how faults
//! interpret it. `number` parses numbers as Go does, and `shell_safety` validates values that reach
//! a shell. Which `variables` a fault reads, and how it selects, also depends on its `release`.
//!
//! `code` finds what runs in addition to the faults. `schedule` starts an engine repeatedly.
//! `experiment_write` judges a ChaosExperiment by the engines that refer to it. `partition`
//! recognizes the NetworkPolicies that engines create, and `standalone` finds faults that run
//! without an engine.

mod code;
mod chaos_experiment;
mod engine;
mod env;
mod experiment_write;
mod hub;
mod nodes;
mod number;
mod partition;
mod release;
mod rounds;
mod schedule;
mod shell_safety;
mod engine_experiment;
mod standalone;
mod intensity;
mod target;
mod target_string;
mod variables;

pub(super) use engine::{read, read_result, read_unknown};
pub(super) use experiment_write::read as read_definition;
pub(super) use partition::{has_litmus_label, is_owned_by_engine};
pub(super) use schedule::read as read_schedule;
pub(super) use standalone::{read as read_program, strip_unverified_label};

/// Whether the hub has a fault with this name.
pub(super) fn is_fault(name: &str) -> bool {
    hub::HubFault::named(name).is_some()
}

/// Whether a fault was read from a ChaosEngine, which may be embedded in another object.
pub(crate) fn is_litmus_fault(fault: &super::Fault) -> bool {
    fault.duration_field.ends_with("env[TOTAL_CHAOS_DURATION]")
}

pub(crate) use rounds::{StatusCheck, has_random_interval, waits_for_recovery};
pub(crate) use standalone::{is_account_of_engine, is_created_for_engine};
