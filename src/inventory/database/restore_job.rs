//! Jobs that restore a database. They can be identified only by a user's annotation.

use super::backup::{Success, named};
use super::cron_job::names;
use crate::inventory::kinds::JOB;
use crate::inventory::lenient::{condition, instant, truth};
use crate::inventory::world::World;
use crate::object::Object;

/// Annotation on a Job that lists the databases it restores, each as `namespace/name`.
pub(super) const RESTORES: &str = "firebreak.dev/restores";

/// The Jobs that restore one database.
pub(super) struct RestoreJobs<'j>(Vec<&'j Object>);

impl<'j> RestoreJobs<'j> {
    /// Returns the Jobs whose annotation lists a database with one of `database_names`.
    pub(super) fn marked(world: &World<'j>, place: &str, all: &[&str]) -> Self {
        let says = |it: &&Object| names(it.annotation(RESTORES), place, all);
        Self(world.all(JOB).filter(says).collect())
    }

    /// Returns the successful restores.
    pub(super) fn successes(&self) -> Vec<Success> {
        let complete = self.0.iter().filter(|it| is(it, "Complete"));
        let success = |it: &&Object| Success {
            what: named(it),
            at: instant(it.value(), "/status/completionTime"),
        };
        complete.map(success).collect()
    }

    /// Describes a Job that is running or about to start.
    pub(super) fn running(&self) -> Option<String> {
        let ended = |it: &Object| is(it, "Complete") || is(it, "Failed");
        let stays = |it: &Object| !truth(it.value(), "/spec/suspend") && !it.is_leaving();
        let mut jobs = self.0.iter();
        let running = jobs.find(|it| !ended(it) && stays(it))?;
        Some(format!("{} is restoring it", named(running)))
    }
}

/// Whether a Job is annotated as restoring a database.
pub(super) fn restores(object: &Object) -> bool {
    object.annotation(RESTORES).is_some()
}

fn is(job: &Object, kind: &str) -> bool {
    condition(job.value(), kind) == Some("True")
}
