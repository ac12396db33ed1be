//! Samples a recovering target more often than its status is written.
//!
//! The recovery time lies between the last failing sample and the first passing one, so the samples
//! must be close together. One that only moves the lower bound stays in memory. A new leader starts
//! from the stored bound, which is earlier and so still true.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::api::experiment::recovery::RecoveryStatus;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::cluster::k8s::run_target::MAX_POD_GETS;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::advance::Step;

/// Interval between samples until the target has recovered.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(400);

/// The latest sample that was not stored, and the stored status that it continues, by run UID.
type Samples = BTreeMap<String, (Option<u64>, RecoveryStatus)>;

#[derive(Default)]
pub(super) struct RecoverySamples(Mutex<Samples>);

impl RecoverySamples {
    fn lock(&self) -> MutexGuard<'_, Samples> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Continues a run from its latest sample.
    pub(super) fn restore(&self, loaded: &mut LoadedRun) {
        let status = &mut loaded.run.status;
        if let Some((epoch, sample)) = self.lock().get(&loaded.run.uid)
            && *epoch == status.epoch
        {
            status.recovery = Some(sample.clone());
        }
    }

    /// Keeps a step in memory if it only says that the target has still not recovered, and the
    /// stored sample is less than one polling interval old. Returns whether it did.
    pub(super) fn defer(&self, loaded: &LoadedRun, step: &Step) -> bool {
        let stored = &loaded.stored.status;
        let (Some(before), Some(sample)) = (&stored.recovery, &step.status.recovery) else {
            return false;
        };
        let without_times = ExperimentRunStatus {
            epoch: stored.epoch,
            recovery: Some(RecoveryStatus {
                last_bad: before.last_bad,
                last_sample: before.last_sample,
                ..sample.clone()
            }),
            ..step.status.clone()
        };
        let times = before.last_sample.zip(sample.last_sample);
        let age = times.map(|(stored, now)| now.0.duration_since(stored.0).unsigned_abs());
        let defers = is_recovering(step)
            && step.effects.is_empty()
            && without_times == *stored
            && age.is_some_and(|age| age < loaded.run.plan.poll);
        if defers {
            let sample = (stored.epoch, sample.clone());
            self.lock().insert(loaded.run.uid.clone(), sample);
        }
        defers
    }

    pub(super) fn forget(&self, uid: &str) {
        self.lock().remove(uid);
    }
}

fn is_recovering(step: &Step) -> bool {
    let recovery = step.status.recovery.as_ref();
    step.status.phase == RunPhase::Verifying && recovery.is_some_and(|it| it.first_good.is_none())
}

/// Returns the time until the next sample of a recovering target. One with many members keeps its
/// polling interval, because each sample lists the pods of its namespace.
pub(super) fn sample_interval(step: &Step) -> Option<Duration> {
    (is_recovering(step) && step.status.before.len() <= MAX_POD_GETS).then_some(SAMPLE_INTERVAL)
}
