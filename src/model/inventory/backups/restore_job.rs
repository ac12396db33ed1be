//! Jobs that restore a database. They can be identified only by a user's annotation.

use super::cron_job::NamedDatabase;
use super::records::{CompletedOperation, kind_and_name};
use crate::base::object::Object;
use crate::model::inventory::RESTORE_DRILL_LABEL;
use crate::model::inventory::cache::kinds::JOB;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::lenient::{condition, is_true};

/// Annotation on a Job that lists the databases it restores, each as `namespace/name`.
pub(crate) const RESTORES: &str = "firebreak.dev/restores";

/// The Jobs that restore one database.
pub(super) struct RestoreJobs<'j>(Vec<&'j Object>);

impl<'j> RestoreJobs<'j> {
    /// Returns the Jobs whose annotation lists the database. The Job of
    /// a drill restores into a scratch database, even if its template has the annotation.
    pub(crate) fn annotated(world: &World<'j>, database: &NamedDatabase<'_>) -> Self {
        let jobs = database.listing(JOB, RESTORES, world).into_iter();
        Self(jobs.filter(|it| it.label(RESTORE_DRILL_LABEL).is_none()).collect())
    }

    /// Returns the successful restores.
    pub(crate) fn successes(&self) -> Vec<CompletedOperation> {
        let complete = self.0.iter().filter(|it| has_condition(it, "Complete"));
        let success = |it: &&Object| CompletedOperation::restore(it, "/status/completionTime");
        complete.map(success).collect()
    }

    /// Describes a Job that is running or about to start.
    pub(crate) fn running(&self) -> Option<String> {
        let ended = |it: &Object| has_condition(it, "Complete") || has_condition(it, "Failed");
        let active = |it: &Object| !is_true(it.value(), "/spec/suspend") && !it.is_terminating();
        let mut jobs = self.0.iter();
        let running = jobs.find(|it| !ended(it) && active(it))?;
        Some(format!("{} is restoring it", kind_and_name(running)))
    }
}

/// Whether a Job is annotated as restoring a database.
pub(in crate::model::inventory) fn is_restore_job(object: &Object) -> bool {
    object.annotation(RESTORES).is_some()
}

fn has_condition(job: &Object, kind: &str) -> bool {
    condition(job.value(), kind) == Some("True")
}
