//! The state machine of a restore drill. It restores in `Injecting`, checks the data in `Active`
//! and deletes the scratch instance in `Reverting`, so whatever stops a fault also stops a drill.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

use super::preflight::{check_status, probe_check};
use super::reverting::CLEANUP_STUCK;
use super::transition::Transition;
use super::{Step, closing, pending};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::status::{CheckOutcome, RunOutcome, RunPhase};
use crate::base::calendar::format_duration;
use crate::base::object::Object;
use crate::recover::Scratch;
use crate::recover::checks::{Answer, seconds};
use crate::recover::diagnosis::{DIAGNOSIS_CHECK, failure_record};
use crate::recover::network::{ISOLATION_CHECK, Isolation};
use crate::recover::plan::Plan;
use crate::recover::progress::{Instance, Progress};
use crate::recover::reason::{self, Ending};
use crate::run::observed::{Check, Observation, Observed};
use crate::run::state::Run;

const RETAINED_VOLUME: &str = "VolumeRetained";

const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// Polling interval while checking and deleting, which are short.
const FAST_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Time after which a scratch instance that still exists is reported as stuck.
const STUCK_AFTER: Duration = Duration::from_mins(5);
/// Time for which a drill waits for its role to be bound again, before it closes without it.
const FORBIDDEN_TIMEOUT: Duration = Duration::from_secs(30);

/// What the controller observed for the current phase of a drill. It is unavailable as a whole if
/// a request failed.
#[derive(Debug, Default)]
pub(crate) struct DrillObserved {
    /// The plan, whose objects the API server would admit.
    /// Present in `Preflight`, and whenever the instance needs an object.
    pub(crate) prepared: Option<Result<Plan, Ending>>,
    pub(crate) instance: Instance,
    /// Those of the instance's NetworkPolicies that widen another, and must be deleted.
    pub(crate) widening: Vec<Object>,
    /// Any news on whether the instance can connect to databases.
    pub(crate) isolation: Option<Isolation>,
    /// The PersistentVolumes that are kept when the instance's claims are deleted.
    pub(crate) retained_volumes: Vec<String>,
    /// Whether firebreak has lost the role that lets it delete the instance.
    pub(crate) is_forbidden: bool,
    /// The answers to the queries, or why there are none yet. Only the leader has them.
    pub(crate) answers: Option<Result<Vec<Answer>, String>>,
    /// Whether the database's RestoreTest shows this run or a later one.
    pub(crate) recorded: bool,
}

/// An action to execute after the status that requests it has been stored. All are idempotent.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum DrillEffect {
    /// Create each object after the one before it.
    Create(Vec<Object>),
    Delete(Vec<Object>),
    /// Apply this patch to a terminating object, so that its operator reconciles it again.
    Nudge(Box<Object>, Value),
    /// Write the database's RestoreTest.
    Record,
}

/// Computes the next step of a drill. Of `observed`, only stops, checks and probes are used.
pub(crate) fn advance_drill(
    run: &Run,
    spec: &RestoreSpec,
    observed: &Observed,
    drill: &Observation<DrillObserved>,
    now: Timestamp,
) -> (Step, Option<DrillEffect>) {
    let mut drill = Drill {
        transition: Transition::new(run, observed, now),
        spec,
        observed: drill,
        effect: None,
    };
    if !drill.transition.abort_if_required() {
        match run.status.phase {
            RunPhase::Pending => pending::step(&mut drill.transition),
            RunPhase::Preflight => drill.start(),
            RunPhase::Injecting | RunPhase::Active => drill.follow(),
            RunPhase::Reverting => {
                drill.record_retained_volumes();
                drill.delete();
            }
            RunPhase::Closing => drill.close(),
            RunPhase::Closed => closing::step_closed(&mut drill.transition),
            RunPhase::BackingUp | RunPhase::Reserving | RunPhase::Verifying => {
                drill.end_tampered();
            }
        }
    }
    let next = &mut drill.transition.next;
    if let Some(status) = next.restore.as_mut().filter(|_| next.phase != run.status.phase) {
        status.waiting_for = None;
    }
    (drill.transition.finish(), drill.effect)
}

struct Drill<'a> {
    transition: Transition<'a>,
    spec: &'a RestoreSpec,
    observed: &'a Observation<DrillObserved>,
    effect: Option<DrillEffect>,
}

impl Drill<'_> {
    /// Ends the drill, after deleting its instance if it may have one.
    fn end(&mut self, Ending { reason, message, diagnosis }: &Ending) {
        if let Some(diagnosis) = diagnosis.filter(|_| reason::outcome(reason) == RunOutcome::Failed)
        {
            self.set_check(Check {
                name: DIAGNOSIS_CHECK.to_owned(),
                result: CheckOutcome::Bad,
                seen: diagnosis.to_owned(),
            });
        }
        let transition = &mut self.transition;
        if (RunPhase::Injecting..RunPhase::Reverting).contains(&transition.run.status.phase) {
            transition.next.message = Some(message.clone());
            transition.enter_reverting(reason, message);
        } else {
            transition.close(reason::outcome(reason), reason, message);
        }
    }

    fn set_check(&mut self, check: Check) {
        let check = check_status(&self.transition, check, Rfc3339Time(self.transition.now));
        let checks = &mut self.transition.next.checks;
        checks.retain(|other| other.name != check.name);
        checks.push(check);
    }

    /// Names the volumes that will outlive their claims, before those are deleted.
    fn record_retained_volumes(&mut self) {
        for volume in
            self.observed.value().into_iter().flat_map(|observed| &observed.retained_volumes)
        {
            let name = format!("{RETAINED_VOLUME}:{volume}");
            if self.transition.next.checks.iter().any(|check| check.name == name) {
                continue;
            }
            let seen = format!(
                "a copy of the data stays in PersistentVolume {volume} until its persistentVolumeReclaimPolicy is set to Delete"
            );
            self.transition.emit_event(RETAINED_VOLUME, &seen);
            let result = self.transition.next.message.take().map(|message| message + "; ");
            self.transition.next.message = Some(result.unwrap_or_default() + &seen);
            self.set_check(Check { name, result: CheckOutcome::Unknown, seen });
        }
    }

    fn end_tampered(&mut self) {
        let message = "the status is not that of a restore drill";
        self.end(&Ending::new(reason::STATUS_TAMPERED, message));
    }

    /// Waits, or ends the drill with `late` if its phase has lasted longer than `limit`.
    fn wait(&mut self, detail: &str, limit: Duration, late: &'static str) {
        if self.transition.elapsed() > limit {
            let message = format!("timed out after {}: {detail}", format_duration(limit));
            return self.end(&Ending::new(late, message));
        }
        if let Some(status) = &mut self.transition.next.restore {
            status.waiting_for = Some(reason::one_line(detail));
        }
        let is_restoring = self.transition.run.status.phase == RunPhase::Injecting;
        self.transition.wait(if is_restoring { POLL_INTERVAL } else { FAST_POLL_INTERVAL });
    }

    fn start(&mut self) {
        let mut checks = self.transition.observed.checks.iter();
        if let Some(bad) = checks.find(|it| it.result == CheckOutcome::Bad) {
            return self.transition.skip(&bad.name, &bad.seen);
        }
        let limit = self.transition.plan.preflight;
        match self.observed {
            Observation::Blind(error) => self.wait(error, limit, reason::UNOBSERVED),
            Observation::Seen(observed) => match &observed.prepared {
                None => self.transition.wait(FAST_POLL_INTERVAL),
                Some(Err(ending)) => self.end(ending),
                Some(Ok(Plan { status, .. })) => {
                    let from = status.point_in_time.map(|it| format!("to {}", it.0));
                    let from = from.unwrap_or_else(|| "the latest backup".to_owned());
                    let what = format!("{from} into {}", status.instance);
                    if self.transition.run.spec.dry_run {
                        return self.transition.skip("DryRun", &format!("would restore {what}"));
                    }
                    self.transition.next.restore = Some(status.clone());
                    self.transition.enter(RunPhase::Injecting, &format!("restoring {what}"));
                }
            },
        }
    }

    /// Follows the instance until it is up, and then until its data is checked.
    fn follow(&mut self) {
        let is_restoring = self.transition.run.status.phase == RunPhase::Injecting;
        let (limit, late) = if is_restoring {
            (self.spec.time_allowed(), reason::RESTORE_TIMED_OUT)
        } else {
            (self.transition.plan.recovery, reason::RESTORE_FAILED)
        };
        let now = self.transition.now;
        let Some(status) = &mut self.transition.next.restore else {
            return self.end_tampered();
        };
        let observed = match self.observed {
            Observation::Seen(observed) => observed,
            Observation::Blind(error) => return self.wait(error, limit, reason::UNOBSERVED),
        };
        let first = observed.instance.database(status.method);
        if status.created && first.is_none_or(Object::is_terminating) {
            let message = format!("the scratch instance {} was deleted", status.instance);
            return self.end(&Ending::new(reason::SCRATCH_DELETED, message));
        }
        status.created = first.is_some();
        let progress = status.advance(&observed.instance, self.spec, true, now);
        let restore_start = status.started_at.0;
        self.record_isolation(observed);
        match progress {
            Progress::Ended(ending) => self.end(&ending),
            Progress::Waiting(detail) => self.wait(&detail, limit, late),
            Progress::NeedsObject => match &observed.prepared {
                Some(Err(ending)) => self.end(ending),
                prepared => {
                    self.wait("the scratch instance is being created", limit, late);
                    if let Some(Ok(plan)) = prepared
                        && self.transition.next.phase == RunPhase::Injecting
                    {
                        let objects = plan.next_objects(observed.instance.objects.len());
                        self.effect = Some(DrillEffect::Create(objects));
                    }
                    self.transition.wait(FAST_POLL_INTERVAL);
                }
            },
            Progress::Up { since, .. } if is_restoring => {
                let up = since.filter(|since| (restore_start..now).contains(since));
                if let Some(status) = &mut self.transition.next.restore {
                    status.restore_seconds = Some(seconds(restore_start, up.unwrap_or(now)));
                }
                self.transition.enter(RunPhase::Active, "the scratch instance is up");
            }
            Progress::Up { .. } => self.check(observed),
        }
    }

    /// Updates the check that says whether the instance can connect to databases.
    fn record_isolation(&mut self, observed: &DrillObserved) {
        if let Some(isolation) = &observed.isolation {
            self.set_check(isolation.check());
        }
        if !observed.widening.is_empty() {
            self.effect = Some(DrillEffect::Delete(observed.widening.clone()));
        }
    }

    fn check(&mut self, observed: &DrillObserved) {
        let limit = self.transition.plan.recovery;
        let answers = match &observed.answers {
            Some(Ok(answers)) => answers,
            Some(Err(detail)) => return self.wait(detail, limit, reason::QUERIES_INCOMPLETE),
            None => return self.wait("no leader checks the data", limit, reason::UNOBSERVED),
        };
        let assertions = self.spec.assertions.iter().zip(answers);
        let assertions = assertions.map(|(assertion, answer)| assertion.check(answer));
        let probes = self.transition.observed.probes.iter().map(probe_check);
        let checks: Vec<Check> = assertions.chain(probes).collect();
        let with = |results: &[CheckOutcome]| {
            let found = checks.iter().find(|it| results.contains(&it.result))?;
            Some(format!("{}: {}", found.name, found.seen))
        };
        let failed = with(&[CheckOutcome::Bad]);
        let pending = with(&[CheckOutcome::Waiting, CheckOutcome::Unknown]);
        let at = Rfc3339Time(self.transition.now);
        let checks = checks.into_iter().map(|it| check_status(&self.transition, it, at));
        let earlier = self.transition.next.checks.iter();
        let isolation = earlier.filter(|check| check.name == ISOLATION_CHECK);
        self.transition.next.checks = checks.chain(isolation.cloned()).collect();
        if let Some(failed) = failed {
            self.end(&Ending::new(reason::ASSERTION_FAILED, failed));
        } else if let Some(pending) = pending {
            self.wait(&pending, limit, reason::PROBE_FAILED);
        } else if let Some(status) = &mut self.transition.next.restore {
            let ending = self.spec.conclude(status, answers);
            self.end(&ending);
        }
    }

    /// Deletes the instance, then its volumes once nothing can create them again, and its
    /// NetworkPolicies once the garbage collector has deleted its pods.
    fn delete(&mut self) {
        let transition = &mut self.transition;
        let Some(mut revert) = transition.run.status.revert.clone() else {
            let message = "status.revert is missing";
            return transition.revert(reason::STATUS_TAMPERED, message);
        };
        let left = match self.observed {
            Observation::Blind(error) => Some(error.clone()),
            Observation::Seen(observed) if observed.is_forbidden => {
                if transition.elapsed() <= FORBIDDEN_TIMEOUT {
                    return transition.wait(FAST_POLL_INTERVAL);
                }
                let message = "the ClusterRole firebreak-restores is no longer bound; if the scratch instance is left, \
                    firebreak deletes this run, which owns it. Check for remaining PersistentVolumeClaims";
                transition.record(message);
                transition.emit_event(CLEANUP_STUCK, message);
                let message = transition.run.status.message.clone().unwrap_or_default();
                return transition.close(reason::outcome(&revert.reason), &revert.reason, &message);
            }
            Observation::Seen(DrillObserved { instance, .. }) => {
                let mut lists = [&instance.objects, &instance.claims].into_iter();
                let next = lists.find(|list| !list.is_empty());
                let next = next.or(instance.pods.is_empty().then_some(&instance.policies));
                let live = next.into_iter().flatten().filter(|it| !it.is_terminating());
                let nudge = instance.objects.iter().find_map(|object| {
                    let patch = Scratch::patch_while_terminating(object, transition.elapsed())?;
                    Some(DrillEffect::Nudge(Box::new(object.clone()), patch))
                });
                self.effect = nudge.or_else(|| Some(DrillEffect::Delete(live.cloned().collect())));
                let mut left = next.into_iter().flatten().chain(&instance.pods);
                left.next().map(|it| format!("{} still exists", it.reference()))
            }
        };
        let now = Some(Rfc3339Time(transition.now));
        match left {
            None => {
                revert.reverted_at = now;
                transition.record("the scratch instance is deleted");
                let message = transition.run.status.message.clone().unwrap_or_default();
                transition.close(reason::outcome(&revert.reason), &revert.reason, &message);
            }
            Some(left) if transition.elapsed() > STUCK_AFTER => {
                revert.stuck_since = revert.stuck_since.or(now);
                let message = format!("the run stays open until its instance is gone: {left}");
                transition.emit_event(CLEANUP_STUCK, &message);
                transition.wait(POLL_INTERVAL);
            }
            Some(_) => transition.wait(FAST_POLL_INTERVAL),
        }
        transition.next.revert = Some(revert);
    }

    /// Records a drill that passed or failed, and closes the run.
    fn close(&mut self) {
        let transition = &mut self.transition;
        let status = &transition.run.status;
        closing::report_failure(transition);
        let has_source = status.restore.as_ref().is_some_and(|it| it.source.is_some());
        let is_recorded = self.observed.value().is_some_and(|it| it.recorded);
        let is_evidence = status.outcome == Some(RunOutcome::Passed)
            || failure_record(&transition.run.name, status).is_some();
        if !is_evidence || !has_source || is_recorded {
            transition.enter(RunPhase::Closed, "closed");
        } else if transition.elapsed() > transition.plan.stuck_after {
            let message = "failed to write the RestoreTest; check that its CRD is installed";
            transition.emit_event("NotRecorded", message);
            transition.enter(RunPhase::Closed, message);
        } else {
            self.effect = Some(DrillEffect::Record);
            transition.wait(FAST_POLL_INTERVAL);
        }
    }
}
