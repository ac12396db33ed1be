//! Health of a database according to its own servers.
//!
//! The prober samples all members in rounds. `history` retains the rounds, `split_brain` finds
//! members that write independently of each other, and `assess` derives the health. `effect` looks for
//! what a fault does to replication.
//!
//! Soundness: a member that could not be read is unknown. It is never counted as broken for that
//! alone, and never as a writer.

mod server;
mod history;
mod split_brain;
mod assess;
mod effect;

#[cfg(test)]
mod tests;

use std::time::Duration;

use jiff::Timestamp;

pub(crate) use assess::assess;
pub(crate) use effect::{FaultEffect, fault_effect};
pub(crate) use history::{History, Round, Sample, is_same_process};
pub(crate) use server::{Link, Progress, ServerState, Standbys, View};

/// Replication state of a database, as reported by its members.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ReplicationHealth {
    /// Start of the latest round of samples, if it is recent.
    pub sampled_at: Option<Timestamp>,
    /// Whether a ready member has no recent sample yet.
    pub sampling: bool,
    /// Ready members that do not replicate.
    pub broken: Vec<MemberProblem>,
    /// States that delay injection and recovery, but are expected during a fault.
    pub unsettled: Vec<MemberProblem>,
    /// Ready members whose state could not be read. They do not hold up a run.
    pub unverified: Vec<MemberProblem>,
    /// Names of the members that accept writes.
    pub writers: Vec<String>,
    /// Whether the database had a single writer, and now all ready members are read-only.
    pub writer_lost: bool,
    /// Description of a confirmed split brain.
    pub split_brain: Option<String>,
    /// Name and lag of the replica that is furthest behind.
    pub lag: Option<(String, Duration)>,
    /// Human-readable description of what is healthy.
    pub summary: String,
}

/// A finding about one member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberProblem {
    /// Name of the member.
    pub member: String,
    /// Human-readable description.
    pub detail: String,
}
