//! Cleans up after runs that are over or deleted. Chaos left behind by others is reported but not
//! deleted.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::OptionFuture;
use serde_json::Value;

use super::Scheduler;
use super::caches::RunSnapshot;
use super::changes::{CHANGED_BY, CHANGED_KINDS, restore};
use super::metrics::record_orphans;
use super::observe::CREATED_KINDS;
use crate::api::experiment::status::RunPhase;
use crate::base::calendar::format_age;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::PROGRAM_LABELS;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{StoredRun, created, firebreak_ref};
use crate::model::inventory::RESTORE_DRILL_LABEL;
use crate::recover::{Scratch, orphaned_job};
use crate::run::pin;
use crate::run::pin::{RUN_NAMESPACE_ANNOTATION, RUN_UID_LABEL};
use crate::run::sanctioned::RUN_KIND;
use crate::server::controller::passes::{Pace, Passes};
use crate::server::controller::queue::Requeue;

/// Age at which chaos left behind by others is reported.
const FOREIGN_LEFTOVER_AGE: Duration = Duration::from_hours(1);

/// Number of leftover objects, by kind.
pub(super) type LeftoverCounts = BTreeMap<String, u32>;

/// Interval between sweeps. A sweep only reads the caches unless it finds something.
const SWEEP_INTERVAL: Duration = Duration::from_secs(15);

impl Scheduler {
    /// Finds and cleans up leftover objects.
    pub(super) async fn sweep_loop(&self) {
        let pace = Pace::new("sweep", Duration::ZERO);
        let mut passes = Passes::new(pace, [self.caches.runs.changes()]);
        loop {
            let is_synced = || u64::from(self.caches.snapshot().is_some());
            passes.run(is_synced, self.sweep_all()).await;
        }
    }

    async fn sweep_all(&self) -> Requeue {
        if let Some(snapshot) = self.caches.snapshot() {
            let objects = self.views.whole();
            let mut leftovers = LeftoverCounts::default();
            for object in objects.iter() {
                let it = object.reference();
                let is_in =
                    |kinds: &[(&str, &str, &str)]| kinds.iter().any(|it| object.is(it.0, it.2));
                let is_created =
                    is_in(&CREATED_KINDS) || pin::kinds().any(|kind| object.is(kind.0, kind.1));
                if let Some((restore, patch)) = orphaned_job(object) {
                    self.release_job(it, &restore, &patch, &mut leftovers).await;
                } else if is_created && object.label(RUN_UID_LABEL).is_some() {
                    self.sweep_one(object, RUN_UID_LABEL, &snapshot, &mut leftovers).await;
                } else if Scratch::of_object(object).is_some() {
                    self.sweep_one(object, RESTORE_DRILL_LABEL, &snapshot, &mut leftovers).await;
                } else if is_in(&CHANGED_KINDS) && object.label(CHANGED_BY).is_some() {
                    self.sweep_one(object, CHANGED_BY, &snapshot, &mut leftovers).await;
                } else if ["NetworkPolicy", "Job"].contains(&it.kind.as_str())
                    && is_in(&CREATED_KINDS)
                {
                    self.report_if_left_behind(object, &mut leftovers).await;
                }
            }
            record_orphans(&leftovers);
        }
        Requeue::After(SWEEP_INTERVAL)
    }

    /// Deletes an object that a finished or deleted run created, or restores one that it changed.
    async fn sweep_one(
        &self,
        object: &Object,
        mark: &str,
        snapshot: &RunSnapshot,
        leftovers: &mut LeftoverCounts,
    ) {
        let uid = object.label(mark).unwrap_or_default();
        let open = |run: &StoredRun| run.uid() == uid && run.status.phase != RunPhase::Closed;
        if snapshot.runs.iter().any(|run| open(run)) {
            return;
        }
        let it = object.reference();
        // The snapshot may be older than the run, so get the run again before deleting anything.
        match self.is_open(object, uid).await {
            Ok(false) => {}
            Ok(true) => return,
            Err(failure) => {
                tracing::warn!(object = %it, %failure, "failed to look up the ExperimentRun that owns a leftover object");
                return;
            }
        }
        let uid = object.uid().unwrap_or_default();
        let result = match (mark, Scratch::of_object(object)) {
            (CHANGED_BY, _) => self.restore_current(it).await,
            (_, Some(scratch)) => self.sweep_scratch(scratch, object).await,
            _ => self.client.delete(it, uid, None).await,
        };
        // An object that is still terminating from an earlier deletion is blocked by someone else.
        let stuck = mark != CHANGED_BY && object.is_terminating();
        match result {
            Ok(()) if stuck => *leftovers.entry(it.kind.clone()).or_default() += 1,
            Ok(()) => {
                tracing::warn!(object = %it, mark, "deleted or restored leftover object of a finished ExperimentRun");
            }
            Err(failure) => {
                *leftovers.entry(it.kind.clone()).or_default() += 1;
                tracing::warn!(object = %it, %failure, "failed to delete or restore leftover object of an ExperimentRun");
            }
        }
    }

    /// Deletes an object of a scratch instance. Without the role for that, deletes the run that owns
    /// it, so that the garbage collector does.
    async fn sweep_scratch(&self, scratch: Scratch<'_>, object: &Object) -> Result<(), ApiError> {
        match self.client.delete_scratch(scratch, object).await {
            Err(forbidden) if forbidden.lacks_permission() && !object.is_terminating() => {
                let Some(run) = scratch.run else { return Err(forbidden) };
                let run = firebreak_ref(RUN_KIND, scratch.namespace, run);
                self.client.delete(&run, scratch.uid, None).await
            }
            other => other,
        }
    }

    /// Patches a Job of a scratch restore, once that restore is gone.
    async fn release_job(
        &self,
        job: &ObjectRef,
        restore: &ObjectRef,
        patch: &Value,
        leftovers: &mut LeftoverCounts,
    ) {
        let released = match self.client.get(restore).await {
            Ok(None) => self.client.patch(job, patch).await,
            other => other.map(drop),
        };
        if let Err(failure) = released {
            *leftovers.entry(job.kind.clone()).or_default() += 1;
            tracing::warn!(object = %job, %failure, "failed to remove the finalizer of a scratch restore's Job");
        }
    }

    /// Whether the run that owns an object is currently open.
    async fn is_open(&self, object: &Object, uid: &str) -> Result<bool, ApiError> {
        let it = object.reference();
        let namespace = object.annotation(RUN_NAMESPACE_ANNOTATION).unwrap_or(&it.namespace);
        let name = object.label(pin::RUN_LABEL).unwrap_or(&it.name);
        let found = self.client.get(&firebreak_ref(RUN_KIND, namespace, name)).await?;
        let Some(found) = found.filter(|it| it.uid() == Some(uid)) else {
            return Ok(false);
        };
        let stored = StoredRun::read(found).map_err(ApiError::Unavailable)?;
        Ok(stored.status.phase != RunPhase::Closed)
    }

    /// Restores an object from its current state, which the cache may lack.
    async fn restore_current(&self, it: &ObjectRef) -> Result<(), ApiError> {
        match self.client.get(it).await? {
            Some(current) if current.label(CHANGED_BY).is_some() => {
                restore(&self.client, &current).await
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Emits an Event for an old object that is labelled as chaos and belongs to no run.
    async fn report_if_left_behind(&self, object: &Object, leftovers: &mut LeftoverCounts) {
        let label = PROGRAM_LABELS.iter().find(|it| object.label(it).is_some());
        let now = (self.now)();
        let age = now.duration_since(created(object).unwrap_or(now));
        let age = Duration::try_from(age).unwrap_or_default();
        if let Some(label) = label.filter(|_| age >= FOREIGN_LEFTOVER_AGE) {
            *leftovers.entry(object.reference().kind.clone()).or_default() += 1;
            let age = format_age(age);
            let message = format!("labelled as chaos by {label} and still present after {age}");
            let emitting = self.events.emit(object, "ChaosLeftBehind", (), &message);
            // Emit one at a time, because there may be many.
            drop(OptionFuture::from(emitting).await);
        }
    }
}
