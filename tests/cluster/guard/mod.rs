//! Blast radius, verdicts, reservations and deletions.

pub(crate) mod agreement;
pub(crate) mod bypasses;
pub(crate) mod controllers;
pub(crate) mod deletions;
pub(crate) mod drains;
pub(crate) mod edition;
pub(crate) mod end_to_end;
pub(crate) mod kept_volumes;
pub(crate) mod kill_loop;
pub(crate) mod peers;
pub(crate) mod maintenance;
pub(crate) mod members;
pub(crate) mod overrides;
pub(crate) mod own_removal;
pub(crate) mod secrets;
pub(crate) mod slow_server;
pub(crate) mod reservations;
pub(crate) mod updates;
