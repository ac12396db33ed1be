//! Observes the Job that undoes the change of a run's Job.

use super::Scheduler;
use crate::api::experiment::status::RunPhase;
use crate::cluster::k8s::stored_runs::{LoadedRun, chaos_object_ref};
use crate::run::job_undo::{self, FaultJob};
use crate::run::observed::Check;

impl Scheduler {
    /// Returns the result of the undo. Returns `None` until its Job is found, and the run then creates that.
    pub(super) async fn observe_undo(&self, loaded: &LoadedRun) -> Option<Check> {
        let run = &loaded.run;
        if run.status.phase != RunPhase::Reverting {
            return None;
        }
        let undo = FaultJob::of(run.status.chaos_object.as_ref())?.undo(&run.uid)?;
        let found = self.client.get(&chaos_object_ref(&undo)).await.ok()??;
        Some(job_undo::check(&found))
    }
}
