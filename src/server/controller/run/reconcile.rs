//! Reconciles one ExperimentRun. The order makes it safe:
//!
//! 1. get the run from the API server,
//! 2. observe its target, probes and chaos object,
//! 3. compute the next status with `advance`,
//! 4. write the status with a `resourceVersion` precondition; on a conflict, start over,
//! 5. only then execute the effects.
//!
//! The one exception is ending a fault, which does not wait indefinitely for the status write.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

use super::emergency_stop::Stops;
use super::measure::annotate;
use super::metrics::record_transition;
use super::{ReplicaRole, Scheduler, recovery};
use crate::admit::view::View;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{LoadedRun, StoredRun, firebreak_ref};
use crate::model::inventory::Inventory;
use crate::run::advance::{DURATION_OVER, advance_with};
use crate::run::clients::ClientView;
use crate::run::effect::RunEffect;
use crate::run::observed::Observed;
use crate::run::sanctioned::RUN_KIND;
use crate::run::{Step, advance, target};
use crate::server::controller::queue::Requeue;

/// Phases in which a fault may be in effect. Every replica checks whether a run in one of them must
/// stop.
pub(super) const IN_EFFECT_PHASES: [RunPhase; 3] =
    [RunPhase::Injecting, RunPhase::Active, RunPhase::Reverting];

/// Time that a run in a deleted namespace gets to clean up.
const NAMESPACE_DELETION_GRACE: Duration = Duration::from_secs(30);

/// The run before an unacknowledged write, and the status that was sent, by UID.
type PendingWrites = BTreeMap<String, (StoredRun, ExperimentRunStatus)>;

/// Status writes with an unknown outcome. A later reconcile checks whether they were stored.
#[derive(Default)]
pub(super) struct UnackedWrites(Mutex<PendingWrites>);

impl UnackedWrites {
    fn lock(&self) -> MutexGuard<'_, PendingWrites> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Removes and returns the pending write of a run whose stored status has changed since. While
    /// the status is unchanged, the write may still land.
    fn take_if_superseded(&self, stored: &StoredRun) -> Option<(StoredRun, ExperimentRunStatus)> {
        let mut writes = self.lock();
        let (before, _) = writes.get(stored.uid())?;
        if before.status == stored.status {
            return None;
        }
        writes.remove(stored.uid())
    }

    /// Returns the pending status that ends a fault early, if it has not been stored. A fault that
    /// ended normally is not replayed, because the recovery of its database was not observed in the
    /// meantime.
    fn pending_abort(&self, stored: &StoredRun) -> Option<ExperimentRunStatus> {
        let writes = self.lock();
        let (before, after) = writes.get(stored.uid())?;
        let ends = after.phase == RunPhase::Reverting && before.status.phase < after.phase;
        let early = after.revert.as_ref().is_some_and(|it| it.reason != DURATION_OVER);
        (ends && early && before.status == stored.status).then(|| after.clone())
    }

    pub(super) fn forget(&self, uid: &str) {
        self.lock().remove(uid);
    }
}

impl Scheduler {
    /// Advances a run by one step. A replica that is not the leader only ends faults that must not
    /// continue.
    pub(super) async fn reconcile(
        &self,
        namespace: &str,
        name: &str,
        stops: &Stops,
        role: ReplicaRole,
    ) -> Requeue {
        match Box::pin(self.try_reconcile(namespace, name, stops, role)).await {
            Ok(result) => result,
            Err(failure) => {
                tracing::warn!(namespace, name, %failure, "failed to reconcile ExperimentRun");
                Requeue::Backoff
            }
        }
    }

    async fn try_reconcile(
        &self,
        namespace: &str,
        name: &str,
        stops: &Stops,
        role: ReplicaRole,
    ) -> Result<Requeue, ApiError> {
        let immediately = Requeue::After(Duration::ZERO);
        let found = self.client.get(&firebreak_ref(RUN_KIND, namespace, name)).await?;
        let Some(found) = found else {
            return Ok(Requeue::Never);
        };
        let stored = StoredRun::read(found).map_err(ApiError::Unavailable)?;
        self.resolve_unacked_write(&stored);
        if stored.is_finished() {
            return Ok(Requeue::Never);
        }
        if role == ReplicaRole::Any && !IN_EFFECT_PHASES.contains(&stored.status.phase) {
            return Ok(immediately);
        }
        let view = self.views.view((self.now)());
        let referenced = view.inventory.referenced_objects();
        let Some(mut loaded) = LoadedRun::load(stored.clone(), referenced) else {
            return Ok(self.requeue_at(self.freeze(&stored).await?));
        };
        if let Some(message) = self.unsanctioned_reason(&loaded).await? {
            return Ok(self.requeue_at(self.close_as_invalid(&stored, &message).await?));
        }
        loaded.run.spec.abort |= self.has_lost_its_experiment(&loaded).await?;
        if blocks_namespace_deletion(&stored, &view.inventory, (self.now)()) {
            return Ok(self.requeue_at(self.close_with_namespace(&stored).await?));
        }
        if let Some(status) = self.approval_status(&mut loaded, &view) {
            self.write_status(&stored, &status).await?;
            return Ok(immediately);
        }
        if let Some(decision) = Box::pin(self.decide_on_default_probe(&loaded, &view)).await {
            // It is stored with the results of the first checks.
            loaded.run.status.default_probe = Some(decision);
        }
        self.logins.fill(&mut loaded, &view.inventory);
        if loaded.spec.restore().is_some() || loaded.run.status.restore.is_some() {
            return Box::pin(self.reconcile_drill(loaded, stops, role)).await;
        }
        Box::pin(self.reconcile_fault(loaded, &view, stops, role)).await
    }

    async fn reconcile_fault(
        &self,
        mut loaded: LoadedRun,
        view: &View,
        stops: &Stops,
        role: ReplicaRole,
    ) -> Result<Requeue, ApiError> {
        self.recovery_samples.restore(&mut loaded);
        let observed = Box::pin(self.observe(&loaded, stops, role)).await;
        self.record_probes(&loaded, &observed, role);
        let clients = self.client_view(&loaded, &observed, role);
        let mut step = self.decide(&loaded, &observed, clients.clone());
        self.add_metrics(&loaded, &mut step, &clients);
        let ends = step.status.phase == RunPhase::Reverting;
        let series = (role == ReplicaRole::Leader).then(|| self.series(&loaded, &observed));
        if self.recovery_samples.defer(&loaded, &step) {
            return Ok(self.requeue_after(&step, &loaded));
        }
        annotate(&mut step.status, &loaded, series.flatten(), view);
        self.record_exemptions(&loaded, &mut step.status, view);
        if role == ReplicaRole::Any && !ends
            || !self.store_status_or_end_fault(&mut loaded, &observed, &step).await?
        {
            return Ok(Requeue::After(Duration::ZERO));
        }
        for effect in &step.effects {
            self.execute(&loaded, effect).await;
        }
        let before = &loaded.run.status.before;
        let group =
            target::find_for_run(&loaded.spec, &loaded.run.namespace, before, &view.inventory);
        if let (Ok(group), ReplicaRole::Leader) = (group, role) {
            let now = (self.now)();
            self.reservations.renew(&loaded, view, group, now).await;
        }
        Ok(self.requeue_after(&step, &loaded))
    }

    pub(super) fn requeue_at(&self, wake: Option<Timestamp>) -> Requeue {
        wake.map_or(Requeue::Never, |wake| {
            let delay = Duration::try_from(wake.duration_since((self.now)()));
            Requeue::After(delay.unwrap_or_default())
        })
    }

    /// Returns when to reconcile a run again after a step.
    fn requeue_after(&self, step: &Step, loaded: &LoadedRun) -> Requeue {
        // No watch of the run reports a new reservation.
        let has_reserved = step.effects.contains(&RunEffect::Reserve)
            && self.last_failure.get(&loaded.run.uid).is_none();
        match (self.requeue_at(step.wake), recovery::sample_interval(step)) {
            _ if has_reserved => Requeue::After(Duration::ZERO),
            (Requeue::After(delay), Some(interval)) => Requeue::After(delay.min(interval)),
            (requeue, _) => requeue,
        }
    }

    /// Computes the next step. A decision to end a fault early holds until it is stored, because
    /// the evidence for it may disappear with the fault.
    fn decide(&self, loaded: &LoadedRun, observed: &Observed, clients: ClientView) -> Step {
        let now = (self.now)();
        match self.unacked_writes.pending_abort(&loaded.stored) {
            Some(status) => Step { status, effects: Vec::new(), wake: Some(now) },
            None => advance_with(&loaded.run, observed, clients, now),
        }
    }

    /// Stores the next status. Returns false on a conflict.
    ///
    /// If writes have been failing for a while, for example because etcd is full, a fault that
    /// should end is ended anyway, since deletions may still work. This applies only once the fault
    /// was observed in effect; before that, a deleted chaos object would be created again.
    async fn store_status_or_end_fault(
        &self,
        loaded: &mut LoadedRun,
        observed: &Observed,
        step: &Step,
    ) -> Result<bool, ApiError> {
        let stored = self.store(loaded, step).await;
        let is_live = loaded.run.status.phase >= RunPhase::Active;
        let ends = is_live && step.status.phase == RunPhase::Reverting;
        if stored.is_ok() || !ends || !is_last_sample_stale(loaded, (self.now)()) {
            return stored;
        }
        loaded.run.status = step.status.clone();
        for effect in advance(&loaded.run, observed, (self.now)()).effects {
            self.execute(loaded, &effect).await;
        }
        stored
    }

    /// Stores the next status with a `resourceVersion` precondition. Returns false on a conflict.
    pub(super) async fn store(
        &self,
        loaded: &mut LoadedRun,
        step: &Step,
    ) -> Result<bool, ApiError> {
        if step.status == loaded.run.status {
            return Ok(true);
        }
        let Some(written) = self.write_status(&loaded.stored, &step.status).await? else {
            return Ok(false);
        };
        self.skew.record(&written, (self.now)());
        loaded.stored.object = written.into();
        loaded.run.status = step.status.clone();
        loaded.stored.status = step.status.clone();
        Ok(true)
    }

    /// Writes the status and reports the transition. Returns the stored run, or `None` on a
    /// conflict.
    async fn write_status(
        &self,
        stored: &StoredRun,
        after: &ExperimentRunStatus,
    ) -> Result<Option<Object>, ApiError> {
        let status = status_json(after)?;
        match self.client.write_status(&stored.object, &status).await {
            Ok(written) => {
                self.unacked_writes.forget(stored.uid());
                self.on_transition(stored, after);
                Ok(Some(written))
            }
            Err(other) if other.is_conflict() => Ok(None),
            Err(other) => {
                // The write may have succeeded anyway.
                let pending = (stored.clone(), after.clone());
                self.unacked_writes.lock().insert(stored.uid().to_owned(), pending);
                Err(other)
            }
        }
    }

    /// Reports the transition of an unacknowledged write that turns out to have been stored.
    pub(super) fn resolve_unacked_write(&self, stored: &StoredRun) {
        let pending = self.unacked_writes.take_if_superseded(stored);
        // Another writer would have entered the phase at a different time.
        let transition_key = |it: &ExperimentRunStatus| (it.epoch, it.phase, it.since);
        if let Some((before, after)) =
            pending.filter(|it| transition_key(&it.1) == transition_key(&stored.status))
        {
            self.on_transition(&before, &after);
        }
    }

    /// Logs and records a status transition, and notifies the run's probes.
    fn on_transition(&self, run: &StoredRun, after: &ExperimentRunStatus) {
        log_transition(run, after);
        record_transition(run, after);
        // A probe that writes would go on, and its failures would count as downtime. The others start again.
        if run.status.has_default_probe() && !after.has_default_probe() {
            self.prober.stop_run(run.uid());
        }
        match (run.status.phase, after.phase) {
            (RunPhase::Reserving, RunPhase::Injecting) => self.count_exemptions(run, after),
            (RunPhase::Injecting, RunPhase::Active) => self.prober.probe_now(run.uid()),
            // Probe failures during the fault say nothing about recovery.
            (before, RunPhase::Verifying) if before != RunPhase::Verifying => {
                self.prober.reset(run.uid());
            }
            _ => {}
        }
    }

    /// Closes a run whose namespace waits for it. The sweep removes whatever it has left in other
    /// namespaces, and its reservations expire. Returns the requeue time.
    async fn close_with_namespace(
        &self,
        stored: &StoredRun,
    ) -> Result<Option<Timestamp>, ApiError> {
        let mut after = ExperimentRunStatus {
            phase: RunPhase::Closed,
            since: Some(Rfc3339Time((self.now)())),
            ..stored.status.clone()
        };
        if after.outcome.is_none() {
            after.outcome = Some(RunOutcome::Aborted);
            after.reason = Some("UserAbort".to_owned());
            after.message =
                Some("its namespace was deleted before cleanup was confirmed".to_owned());
        }
        self.write_status(stored, &after).await?;
        Ok(Some((self.now)()))
    }

    /// Closes a run that cannot start. Returns the requeue time.
    pub(super) async fn close_as_invalid(
        &self,
        stored: &StoredRun,
        message: &str,
    ) -> Result<Option<Timestamp>, ApiError> {
        let after = ExperimentRunStatus {
            phase: RunPhase::Closed,
            since: Some(Rfc3339Time((self.now)())),
            outcome: Some(RunOutcome::Error),
            reason: Some("Invalid".to_owned()),
            message: Some(message.to_owned()),
            ..stored.status.clone()
        };
        let written = self.write_status(stored, &after).await?;
        if written.is_some() {
            drop(self.events.emit(&stored.object, "Invalid", (), message));
        }
        Ok(written.is_none().then(|| (self.now)()))
    }
}

/// Whether an open run has kept its namespace from being deleted for too long. The RoleBindings
/// that it needs to clean up are deleted with that namespace.
fn blocks_namespace_deletion(run: &StoredRun, inventory: &Inventory, now: Timestamp) -> bool {
    let namespace = inventory.namespace(run.namespace());
    let namespace = namespace.and_then(|namespace| namespace.object.as_deref());
    let deleted = run.object.at(&["metadata", "deletionTimestamp"]);
    let deleted: Option<Timestamp> = deleted.and_then(|time| time.as_str()?.parse().ok());
    run.status.phase != RunPhase::Closed
        && namespace.is_some_and(|namespace| namespace["metadata"]["deletionTimestamp"].is_string())
        && deleted.is_some_and(|deleted| deleted + NAMESPACE_DELETION_GRACE < now)
}

/// Whether the last stored observation of a fault is so old that later writes must have failed.
fn is_last_sample_stale(loaded: &LoadedRun, now: Timestamp) -> bool {
    let watch = loaded.run.status.watch.as_ref();
    let last = watch.and_then(|it| it.last_sample);
    last.is_none_or(|last| now.duration_since(last.0).unsigned_abs() > loaded.run.plan.blind)
}

fn log_transition(run: &StoredRun, after: &ExperimentRunStatus) {
    let before = run.status.phase;
    if after.phase == before {
        return;
    }
    let run = run.object.reference();
    let reason = after.reason.as_deref().unwrap_or_default();
    tracing::info!(%run, ?before, after = ?after.phase, outcome = ?after.outcome, reason, "ExperimentRun changed phase");
}

fn status_json(status: &ExperimentRunStatus) -> Result<Value, ApiError> {
    serde_json::to_value(status).map_err(|error| ApiError::Unavailable(error.to_string()))
}
