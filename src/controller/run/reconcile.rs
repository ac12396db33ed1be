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

use jiff::Timestamp;
use serde_json::{Value, json};

use super::measure::measured;
use super::metrics::count;
use super::stopped::Stops;
use super::{Scheduler, Who};
use crate::k8s::dynamic::Failure;
use crate::k8s::run_target;
use crate::k8s::stored_runs::{ASKED_FOR, GENERATION, Open, RUN, Stored, compile, own};
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::policy::spec::values::Moment;
use crate::run::advance::OVER;
use crate::run::observed::Observed;
use crate::run::plan::Evidence;
use crate::run::sanctioned::{KIND, Sanctioned};
use crate::run::spec::status::{ExperimentRunStatus, OutcomeWord, PhaseWord};
use crate::run::{Step, advance};

/// Phases in which a fault may be in effect. Every replica checks whether a run in one of them must
/// stop.
pub(super) const IN_EFFECT: [PhaseWord; 3] = [
    PhaseWord::Injecting,
    PhaseWord::Active,
    PhaseWord::Reverting,
];

/// Requeue time of a run (`None` if it is over or deleted) and its current `resourceVersion`.
pub(super) type Turned = (Option<Timestamp>, String);

/// The run before an unacknowledged write, and the status that was sent, by UID.
type Asked = BTreeMap<String, (Stored, ExperimentRunStatus)>;

/// Status writes with an unknown outcome. A later reconcile checks whether they were stored.
#[derive(Default)]
pub(super) struct Unanswered(Mutex<Asked>);

impl Unanswered {
    fn all(&self) -> MutexGuard<'_, Asked> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Removes and returns the pending write of a run whose stored status has changed since. While
    /// the status is unchanged, the write may still land.
    fn of(&self, stored: &Stored) -> Option<(Stored, ExperimentRunStatus)> {
        let mut all = self.all();
        let (before, _) = all.get(stored.uid())?;
        if before.status == stored.status {
            return None;
        }
        all.remove(stored.uid())
    }

    /// Returns the pending status that ends a fault early, if it has not been stored. A fault that
    /// ended normally is not replayed, because the recovery of its database was not observed in the
    /// meantime.
    fn end_of(&self, stored: &Stored) -> Option<ExperimentRunStatus> {
        let all = self.all();
        let (before, after) = all.get(stored.uid())?;
        let ends = after.phase == PhaseWord::Reverting && before.status.phase < after.phase;
        let early = after.revert.as_ref().is_some_and(|it| it.reason != OVER);
        (ends && early && before.status == stored.status).then(|| after.clone())
    }

    pub(super) fn forget(&self, uid: &str) {
        self.all().remove(uid);
    }
}

impl Scheduler {
    /// Advances a run by one step. A replica that is not the leader only ends faults that must not
    /// continue.
    pub(super) async fn turn(&self, place: (&str, &str), stops: &Stops, who: Who) -> Turned {
        match Box::pin(self.try_turn(place, stops, who)).await {
            Ok(turned) => turned,
            Err(failure) => {
                let (namespace, name) = place;
                tracing::warn!(namespace, name, %failure, "failed to reconcile ExperimentRun");
                (Some((self.now)()), String::new())
            }
        }
    }

    async fn try_turn(
        &self,
        place: (&str, &str),
        stops: &Stops,
        who: Who,
    ) -> Result<Turned, Failure> {
        let soon = Some((self.now)());
        let found = self.reach.get(&own(RUN, place)).await?;
        let Some(found) = found else {
            return Ok((None, String::new()));
        };
        let stored = Stored::read(found).map_err(Failure::Silent)?;
        self.catch_up(&stored);
        let version = stored.version().to_owned();
        if stored.is_over() {
            return Ok((None, version));
        }
        if who == Who::Any && !IN_EFFECT.contains(&stored.status.phase) {
            return Ok((soon, version));
        }
        let view = self.outlook.view((self.now)());
        let around = view.inventory.surroundings();
        let Some(mut open) = Open::of(stored.clone(), around) else {
            return Ok((self.freeze(&stored).await?, version));
        };
        if let Some(why) = self.unsanctioned(&open).await? {
            return Ok((self.refuse(&stored, &why).await?, version));
        }
        let seen = Box::pin(self.look(&open, stops, who)).await;
        self.tell_probes(&open, &seen, who);
        let mut step = self.decide(&open, &seen);
        self.measure(&open, &mut step);
        let ends = step.status.phase == PhaseWord::Reverting;
        if who == Who::Any && !ends || !self.store_or_end(&mut open, &seen, &step).await? {
            return Ok((soon, version));
        }
        for effect in &step.effects {
            self.carry_out(&open, effect).await;
        }
        let group = run_target::find(&open.spec, place.0, &view.inventory);
        if let (Ok(group), Who::Leader) = (group, who) {
            let now = (self.now)();
            self.promises.renew(&open, (&view, group), now).await;
        }
        let version = open.stored.version().to_owned();
        Ok((step.wake, version))
    }

    /// Computes the next step. A decision to end a fault early holds until it is stored, because
    /// the evidence for it may disappear with the fault.
    fn decide(&self, open: &Open, seen: &Observed) -> Step {
        let now = (self.now)();
        match self.unanswered.end_of(&open.stored) {
            Some(status) => Step {
                status,
                effects: Vec::new(),
                wake: Some(now),
            },
            None => advance(&open.run, seen, now),
        }
    }

    /// Adds the resilience metrics to a run that enters `Closing`.
    fn measure(&self, open: &Open, step: &mut Step) {
        let before = open.run.status.phase;
        let closes = step.status.phase == PhaseWord::Closing && before != PhaseWord::Closing;
        if !closes || step.status.injected_at.is_none() {
            return;
        }
        let uid = &open.run.uid;
        let since = step.status.asked_at.map(|it| it.0);
        let failed = since.and_then(|since| self.prober.first_failed(uid, since));
        // With pod evidence, the fault was detected when its pods were seen to be hit.
        let by_pods = open.run.plan.evidence == Evidence::Pods;
        let shown = step.status.injected_at.filter(|_| by_pods).map(|it| it.0);
        let noticed = failed.into_iter().chain(shown).min();
        let traffic = self.prober.traffic(uid);
        let drop = self.prober.throughput_drop(uid);
        step.status.metrics = Some(measured(&step.status, &traffic, (noticed, drop)));
    }

    /// Stores the next status. Returns false on a conflict.
    ///
    /// If writes have been failing for a while, for example because etcd is full, a fault that
    /// should end is ended anyway, since deletions may still work. This applies only once the fault
    /// was observed in effect; before that, a deleted chaos object would be created again.
    async fn store_or_end(
        &self,
        open: &mut Open,
        seen: &Observed,
        step: &Step,
    ) -> Result<bool, Failure> {
        let stored = self.store(open, step).await;
        let is_live = open.run.status.phase >= PhaseWord::Active;
        let ends = is_live && step.status.phase == PhaseWord::Reverting;
        if stored.is_ok() || !ends || !is_long_ago(open, (self.now)()) {
            return stored;
        }
        open.run.status = step.status.clone();
        for effect in advance(&open.run, seen, (self.now)()).effects {
            self.carry_out(open, &effect).await;
        }
        stored
    }

    /// Stores the next status with a `resourceVersion` precondition. Returns false on a conflict.
    async fn store(&self, open: &mut Open, step: &Step) -> Result<bool, Failure> {
        if step.status == open.run.status {
            return Ok(true);
        }
        let Some(written) = self.write(&open.stored, &step.status).await? else {
            return Ok(false);
        };
        self.skew.note(&written, (self.now)());
        open.stored.object = written;
        open.run.status = step.status.clone();
        open.stored.status = step.status.clone();
        Ok(true)
    }

    /// Writes the status and reports the transition. Returns the stored run, or `None` on a
    /// conflict.
    async fn write(
        &self,
        stored: &Stored,
        after: &ExperimentRunStatus,
    ) -> Result<Option<Object>, Failure> {
        let status = value(after)?;
        match self.reach.write_status(&stored.object, &status).await {
            Ok(written) => {
                self.unanswered.forget(stored.uid());
                self.went_on(stored, after);
                Ok(Some(written))
            }
            Err(other) if other.is_conflict() => Ok(None),
            Err(other) => {
                // The write may have succeeded anyway.
                let asked = (stored.clone(), after.clone());
                self.unanswered.all().insert(stored.uid().to_owned(), asked);
                Err(other)
            }
        }
    }

    /// Reports the transition of an unacknowledged write that turns out to have been stored.
    pub(super) fn catch_up(&self, stored: &Stored) {
        let asked = self.unanswered.of(stored);
        // Another writer would have entered the phase at a different time.
        let of = |it: &ExperimentRunStatus| (it.epoch, it.phase, it.since);
        if let Some((before, after)) = asked.filter(|it| of(&it.1) == of(&stored.status)) {
            self.went_on(&before, &after);
        }
    }

    /// Logs and records a status transition, and notifies the run's probes.
    fn went_on(&self, run: &Stored, after: &ExperimentRunStatus) {
        told(run, after);
        count(run, after);
        match (run.status.phase, after.phase) {
            (PhaseWord::Injecting, PhaseWord::Active) => self.prober.hurry(run.uid()),
            // Probe failures during the fault say nothing about recovery.
            (before, PhaseWord::Verifying) if before != PhaseWord::Verifying => {
                self.prober.anew(run.uid());
            }
            _ => {}
        }
    }

    /// Copies the experiment's spec into a run that a user created, so that later edits to the
    /// experiment do not affect it. Returns the requeue time.
    async fn freeze(&self, stored: &Stored) -> Result<Option<Timestamp>, Failure> {
        let name = stored.spec.experiment.as_str();
        let found = own(KIND, (stored.namespace(), name));
        let found = self.reach.get(&found).await?;
        let view = self.outlook.view((self.now)());
        let sanctioned = match found {
            None => Err(format!("{KIND}.{GROUP} {name:?} not found")),
            Some(found) => compile(&found, view.inventory.surroundings()),
        };
        let patch = match sanctioned {
            Ok(sanctioned) => frozen(stored, &sanctioned)?,
            Err(why) => return self.refuse(stored, &why).await,
        };
        match self.reach.patch(stored.object.reference(), &patch).await {
            Err(other) if !other.is_conflict() => Err(other),
            Ok(()) | Err(_) => Ok(Some((self.now)())),
        }
    }

    /// Closes a run that cannot start. Returns the requeue time.
    async fn refuse(&self, stored: &Stored, why: &str) -> Result<Option<Timestamp>, Failure> {
        let after = ExperimentRunStatus {
            phase: PhaseWord::Closed,
            since: Some(Moment((self.now)())),
            outcome: Some(OutcomeWord::Error),
            reason: Some("Invalid".to_owned()),
            message: Some(why.to_owned()),
            ..stored.status.clone()
        };
        let written = self.write(stored, &after).await?;
        Ok(written.is_none().then(|| (self.now)()))
    }
}

/// Whether the last stored observation of a fault is so old that later writes must have failed.
fn is_long_ago(open: &Open, now: Timestamp) -> bool {
    let watch = open.run.status.watch.as_ref();
    let last = watch.and_then(|it| it.last_sample);
    last.is_none_or(|last| now.duration_since(last.0).unsigned_abs() > open.run.plan.blind)
}

/// Returns the patch that freezes the current spec of the experiment in a run.
fn frozen(stored: &Stored, sanctioned: &Sanctioned) -> Result<Value, Failure> {
    let spec = serde_json::to_value(&sanctioned.spec);
    let spec = spec.map_err(|error| Failure::Silent(error.to_string()))?;
    let mut patch = json!({
        "metadata": {"resourceVersion": stored.version(),
            "annotations": {GENERATION: sanctioned.timetable.generation.to_string(),
                ASKED_FOR: stored.created().to_string()}},
        "spec": {"frozen": spec},
    });
    if let (None, Some(by)) = (&stored.spec.approved_by, sanctioned.approved_by()) {
        patch["spec"]["approvedBy"] = json!(by);
    }
    Ok(patch)
}

fn told(run: &Stored, after: &ExperimentRunStatus) {
    let before = run.status.phase;
    if after.phase == before {
        return;
    }
    let run = run.object.reference();
    let reason = after.reason.as_deref().unwrap_or_default();
    tracing::info!(%run, ?before, after = ?after.phase, outcome = ?after.outcome, reason, "ExperimentRun changed phase");
}

fn value(status: &ExperimentRunStatus) -> Result<Value, Failure> {
    serde_json::to_value(status).map_err(|error| Failure::Silent(error.to_string()))
}
