//! Plans how a deleted database comes back, from what the command has read of the cluster.
//!
//! `choose` finds its record, `unrecorded` stands in for one that is gone, `values` adds what it left out, and `remains`
//! finds what is left of it. The assessment decides which members start, and `compare` reads their volumes where it
//! cannot. `plan` turns that into objects, `plan_text` shows them, and `steps` puts the writes in order. `successor` and
//! `obstacles` say what the user has to do first, and `next_steps` what is left to do afterwards.

pub(crate) mod found;
mod choose;
mod unrecorded;
pub(crate) mod values;
pub(crate) mod remains;
pub(crate) mod compare;
pub(crate) mod plan;
mod plan_text;
mod successor;
mod obstacles;
pub(crate) mod steps;
mod next_steps;

use crate::base::advice::{Advice, Command, command};
use found::Found;

/// What the user asks for.
#[derive(Debug, Clone, Default)]
pub(crate) struct Request {
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// The one to bring back, if several of this name were deleted.
    pub(crate) uid: Option<String>,
    pub(crate) source: Option<Source>,
    /// The member to start from.
    pub(crate) primary: Option<String>,
    /// The path of the user's manifests.
    pub(crate) manifest: Option<String>,
    pub(crate) is_dry_run: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    Volumes,
    Backup,
}

/// Why there is no plan.
#[derive(Debug)]
pub(crate) enum Refusal {
    /// The user has to do something first.
    Blocked(Advice),
    /// The request cannot be met.
    Invalid(Advice),
}

impl Refusal {
    fn invalid(cause: impl Into<Advice>) -> Self {
        Self::Invalid(cause.into())
    }
}

/// Answers a request from what has been found in the cluster.
#[derive(Clone, Copy)]
pub(crate) struct Planner<'p> {
    pub(crate) request: &'p Request,
    pub(crate) found: &'p Found,
}

impl Request {
    /// Returns the command for one deletion, with further options.
    fn command(&self, uid: &str, options: Command) -> Command {
        let is_dry_run = self.is_dry_run && options == Command::default();
        command!("firebreak undelete {}/{}", self.namespace, self.name)
            .flag("--uid", (!uid.is_empty()).then_some(uid))
            .flag("--manifest", &self.manifest)
            .append(options)
            .switch("--dry-run", is_dry_run)
    }
}
