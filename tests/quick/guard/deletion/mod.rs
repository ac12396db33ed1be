//! Tests of the guard on deletions: verdicts on requests, and `check --base`.

mod clusters;
pub(crate) mod commits;
mod confirmations;
mod gate;
mod operators;
mod own_removal;
mod policies;
mod requests;
mod snapshots;
mod way_back;
pub(crate) mod world;
