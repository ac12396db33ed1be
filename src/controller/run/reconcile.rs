//! One turn of a run, in the order that makes it safe: it is read as it is stored now, what it depends on is looked
//! at, the core decides, that is stored in the version that was read, and only then anything is done. Who finds
//! that somebody else has stored something begins anew. Only the end of a fault does not wait for ever to be stored.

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

/// The phases in which something may be in effect, so that every replica looks whether it must not go on.
pub(super) const IN_EFFECT: [PhaseWord; 3] = [
    PhaseWord::Injecting,
    PhaseWord::Active,
    PhaseWord::Reverting,
];

/// When a run is to be looked at again, none where it is over or gone; and in which version it is now.
pub(super) type Turned = (Option<Timestamp>, String);

/// Runs whose next status was to be stored when nobody answered: what each was, and that status, by uid.
type Asked = BTreeMap<String, (Stored, ExperimentRunStatus)>;

/// The same, for whoever looks next whether it is stored.
#[derive(Default)]
pub(super) struct Unanswered(Mutex<Asked>);

impl Unanswered {
    fn all(&self) -> MutexGuard<'_, Asked> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// What was asked of a run whose status has been stored since. While it has not, that may still come.
    fn of(&self, stored: &Stored) -> Option<(Stored, ExperimentRunStatus)> {
        let mut all = self.all();
        let (before, _) = all.get(stored.uid())?;
        if before.status == stored.status {
            return None;
        }
        all.remove(stored.uid())
    }

    /// The end of a fault that was to be stored, and is not. Of one that was over nothing is kept: how long its database took
    /// to recover nobody has seen meanwhile.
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
    /// Takes a run on by one step. Who does not lead only ends what must not go on.
    pub(super) async fn turn(&self, place: (&str, &str), stops: &Stops, who: Who) -> Turned {
        match Box::pin(self.try_turn(place, stops, who)).await {
            Ok(turned) => turned,
            Err(failure) => {
                let (namespace, name) = place;
                tracing::warn!(namespace, name, %failure, "a run was not taken on");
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

    /// What a run does next. Once it was decided that its fault ends early, that stays so until it is stored: what has shown why
    /// may be gone with the fault.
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

    /// Adds to a run that begins to close what it measured.
    fn measure(&self, open: &Open, step: &mut Step) {
        let before = open.run.status.phase;
        let closes = step.status.phase == PhaseWord::Closing && before != PhaseWord::Closing;
        if !closes || step.status.injected_at.is_none() {
            return;
        }
        let uid = &open.run.uid;
        let since = step.status.asked_at.map(|it| it.0);
        let failed = since.and_then(|since| self.prober.first_failed(uid, since));
        // Pods that were hit showed that it was in effect.
        let by_pods = open.run.plan.evidence == Evidence::Pods;
        let shown = step.status.injected_at.filter(|_| by_pods).map(|it| it.0);
        let noticed = failed.into_iter().chain(shown).min();
        let traffic = self.prober.traffic(uid);
        let drop = self.prober.throughput_drop(uid);
        step.status.metrics = Some(measured(&step.status, &traffic, (noticed, drop)));
    }

    /// Stores what is next; whether nobody else has stored something. Where nothing could be stored for a while, as in a store
    /// that is full, a fault that is to end ends all the same: what removes it may work. Only what was seen to be in effect,
    /// for before that what is gone would be made again.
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

    /// Stores what is next, in the version that was read; whether nobody else has stored something.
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

    /// Writes what a run is next, and tells that; the run as it is stored then, or nothing where somebody else has stored
    /// something.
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
                // It may be stored all the same.
                let asked = (stored.clone(), after.clone());
                self.unanswered.all().insert(stored.uid().to_owned(), asked);
                Err(other)
            }
        }
    }

    /// Does what follows from a status that was stored although nobody had said so.
    pub(super) fn catch_up(&self, stored: &Stored) {
        let asked = self.unanswered.of(stored);
        // Whoever else stores something enters a phase at another instant.
        let of = |it: &ExperimentRunStatus| (it.epoch, it.phase, it.since);
        if let Some((before, after)) = asked.filter(|it| of(&it.1) == of(&stored.status)) {
            self.went_on(&before, &after);
        }
    }

    /// Tells that a run has another status now, and has its probes know.
    fn went_on(&self, run: &Stored, after: &ExperimentRunStatus) {
        told(run, after);
        count(run, after);
        match (run.status.phase, after.phase) {
            (PhaseWord::Injecting, PhaseWord::Active) => self.prober.hurry(run.uid()),
            // What failed during the fault says nothing of recovery.
            (before, PhaseWord::Verifying) if before != PhaseWord::Verifying => {
                self.prober.anew(run.uid());
            }
            _ => {}
        }
    }

    /// Writes into a run that somebody made what it is to do, so that it stays what it was when it was made.
    /// When to look at it again.
    async fn freeze(&self, stored: &Stored) -> Result<Option<Timestamp>, Failure> {
        let name = stored.spec.experiment.as_str();
        let found = own(KIND, (stored.namespace(), name));
        let found = self.reach.get(&found).await?;
        let view = self.outlook.view((self.now)());
        let sanctioned = match found {
            None => Err(format!("there is no {KIND} {name:?} in {GROUP}")),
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

    /// Closes a run that cannot be begun. When to look at it again.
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

/// Whether the last look at a fault that was stored is so long ago that the next ones could not be.
fn is_long_ago(open: &Open, now: Timestamp) -> bool {
    let watch = open.run.status.watch.as_ref();
    let last = watch.and_then(|it| it.last_sample);
    last.is_none_or(|last| now.duration_since(last.0).unsigned_abs() > open.run.plan.blind)
}

/// What a run gets of its experiment as that is now.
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
    tracing::info!(%run, ?before, after = ?after.phase, outcome = ?after.outcome, reason, "a run went on");
}

fn value(status: &ExperimentRunStatus) -> Result<Value, Failure> {
    serde_json::to_value(status).map_err(|error| Failure::Silent(error.to_string()))
}
