//! Reports breaches, restarts stalled Schedules, and aborts the chaos whose policy says so.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::Supervisor;
use crate::admit::view::View;
use crate::api::notification::{Notification, NotificationEvent};
use crate::api::policy::BreachAction;
use crate::api::stop::{StopState, StoppedObject};
use crate::base::advice::{Command, advice};
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::stored_runs::resource_version;
use crate::cluster::telemetry::metrics::{Family, Sample, metrics};
use crate::run::supervise::attempt::{Attempt, StopErrorKind};
use crate::run::supervise::breach::{Breach, breaches};
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::stall::{Stall, stalls};
use crate::run::supervise::stop::{STOPPED_BY, StopCause, StopMethod, restart_command};
use crate::server::controller::audit::Findings;
use crate::server::controller::passes::{Pace, Passes, idle_pause};
use crate::server::controller::queue::Requeue;

/// Interval between passes while chaos is live. A blackout begins without any event.
const LIVE_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between passes otherwise, for the ticks of Schedules. A pass sends no request unless it
/// finds something.
const IDLE_INTERVAL: Duration = Duration::from_secs(5);
/// Time for which a Schedule must look stalled. One that was just resumed is late for a moment.
const STALL_CONFIRMATION: Duration = Duration::from_secs(5);
/// Delay before another attempt to abort chaos that could not be stopped.
const ABORT_RETRY_DELAY: Duration = Duration::from_secs(30);
/// After a pass, pause for this multiple of its CPU time, up to `LIVE_INTERVAL`.
const PAUSE_FACTOR: u32 = 4;

/// What one pass has found.
#[derive(Default)]
struct Pass {
    breaches: Vec<Breach>,
    stalls: Vec<Stall>,
    /// The objects that these concern, and the rest of their families.
    objects: Vec<Arc<Object>>,
}

/// What is remembered between passes.
#[derive(Default)]
struct Memory {
    /// Time at which each Schedule first looked stalled.
    stalled_since: BTreeMap<ObjectRef, Instant>,
    /// Time of the next attempt to abort or restart each object.
    retry_at: BTreeMap<ObjectRef, Instant>,
}

/// Clears the gauges when leadership ends.
struct GaugeGuard;

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        metrics().replace(&[Family::LiveBreaches, Family::StalledSchedules], &[]);
    }
}

impl Supervisor {
    pub(super) async fn breach_loop(&self) {
        let mut memory = Memory::default();
        let _guard = GaugeGuard;
        let pace = Pace::new("breaches", Duration::ZERO);
        let mut passes = Passes::new(pace, [self.views.changes()]);
        loop {
            passes.on_change(self.find_breaches(&mut memory)).await;
        }
    }

    async fn find_breaches(&self, memory: &mut Memory) -> Requeue {
        let view = self.views.view((self.now)());
        let objects = self.views.whole();
        let started = Instant::now();
        // Nothing is known without an inventory, so the last findings stay as they are.
        if view.inventory.unavailable().is_none() {
            let cached = view.clone();
            let now = (self.now)();
            let pass = tokio::task::spawn_blocking(move || examine(&cached, &objects, now)).await;
            let mut pause = started.elapsed().saturating_mul(PAUSE_FACTOR);
            if view.inventory.active().is_empty() {
                pause = pause.max(idle_pause(started.elapsed()));
            }
            Box::pin(self.act(pass.unwrap_or_default(), &view, memory)).await;
            sleep(pause.min(LIVE_INTERVAL)).await;
        }
        let is_idle = view.inventory.active().is_empty();
        let interval = if is_idle { IDLE_INTERVAL } else { LIVE_INTERVAL };
        Requeue::After(interval.saturating_sub(started.elapsed()).max(Duration::from_millis(1)))
    }

    async fn act(&self, mut pass: Pass, view: &View, memory: &mut Memory) {
        let existing = ExistingChaos::find(pass.objects.iter().map(Arc::as_ref), &view.inventory);
        memory.retry_at.retain(|_, at| *at > Instant::now());
        for breach in &pass.breaches {
            if let Some(it) = existing.get(&breach.object) {
                let reason = breach.violation.reason.name();
                self.announce(breach, existing.root(it).object, view, reason, describe(breach));
            }
        }
        let mut handled = BTreeSet::new();
        for breach in pass.breaches.iter().filter(|it| it.action == BreachAction::Abort) {
            let Some(it) = existing.get(&breach.object) else {
                continue;
            };
            if !memory.retry_at.contains_key(&breach.object) && handled.insert(&breach.object) {
                let delay = self.abort(breach, it, &existing, view).await;
                memory.retry_at.insert(breach.object.clone(), Instant::now() + delay);
            }
        }
        let since = &mut memory.stalled_since;
        since.retain(|schedule, _| pass.stalls.iter().any(|it| it.schedule == *schedule));
        pass.stalls.retain(|it| {
            let first = since.entry(it.schedule.clone()).or_insert_with(Instant::now);
            first.elapsed() >= STALL_CONFIRMATION
        });
        self.report(&pass.breaches, &pass.stalls, &existing);
        for schedule in pass.stalls.iter().filter_map(|stall| existing.get(&stall.schedule)) {
            if !memory.retry_at.contains_key(schedule.reference()) {
                let delay = self.restart_schedule(schedule.object).await;
                memory.retry_at.insert(schedule.reference().clone(), Instant::now() + delay);
            }
        }
    }

    /// Makes Chaos Mesh skip the missed ticks of a Schedule, and wait for the next. Any other update would
    /// start a run at once. Returns the delay before another attempt.
    async fn restart_schedule(&self, schedule: &Object) -> Duration {
        let patch = serde_json::json!({
            "metadata": {"resourceVersion": resource_version(schedule)},
            "status": {"time": format!("{:.0}", (self.now)())},
        });
        let Err(error) = self.client.patch(schedule.reference(), &patch).await else {
            return LIVE_INTERVAL;
        };
        tracing::warn!(schedule = %schedule.reference(), %error, "failed to restart stalled Schedule");
        ABORT_RETRY_DELAY
    }

    /// Stops the chaos of a breach, with its family. Returns the delay before another attempt.
    async fn abort<'a>(
        &self,
        breach: &Breach,
        it: &ChaosObject<'a>,
        existing: &ExistingChaos<'a>,
        view: &View,
    ) -> Duration {
        let mut targets = existing.active_families(|other| other.reference() == it.reference());
        targets.retain(|it| !StopMethod::of(it).is_requested(it.object));
        if targets.is_empty() {
            return Duration::ZERO;
        }
        if let Err(cause) = self.confirm(breach, it.object, view).await {
            tracing::info!(object = %breach.object, cause, "postponed abort of chaos object until the cache is current");
            return Duration::ZERO;
        }
        let cause = StopCause {
            by: format!("BlastRadiusPolicy {}", breach.violation.policy),
            reason: describe(breach),
            stop: None,
        };
        // The cache shows the patch a moment later.
        let mut delay = LIVE_INTERVAL;
        for (progress, attempt) in chaos::stop(&self.client, existing, &targets, &cause).await {
            if progress.state == StopState::NotStoppable {
                delay = ABORT_RETRY_DELAY;
            }
            let Some(target) = existing.get(&progress.reference()) else {
                continue;
            };
            let restart = restart_command(target, existing);
            let Some((reason, message)) = abort_event(&cause, progress, &attempt, restart) else {
                continue;
            };
            self.announce(breach, target.object, view, reason, format!("{reason}: {message}"));
            let key = (&cause.reason, target.object.annotation(STOPPED_BY));
            drop(self.events.emit(target.object, reason, key, &message));
        }
        delay
    }

    /// Passes an event about a breach to the notifier.
    fn announce(
        &self,
        breach: &Breach,
        object: &Object,
        view: &View,
        reason: &str,
        message: String,
    ) {
        let it = object.reference();
        let uid = object.uid().unwrap_or_default();
        let cause = format!("{uid} {} {reason}", breach.violation.policy);
        let targets = breach.groups.iter().map(|id| &*view.inventory.group(*id).namespace);
        let event = Notification::new(NotificationEvent::Breach, it, cause, (self.now)(), message);
        self.announcements.add(event.in_namespaces(targets.chain([it.namespace.as_str()])));
    }

    fn report(&self, breaches: &[Breach], stalls: &[Stall], existing: &ExistingChaos<'_>) {
        let mut findings = Findings::new();
        let mut samples = Vec::new();
        for breach in breaches {
            let it = &breach.object;
            let violation = &breach.violation;
            let Some(found) = existing.get(it) else {
                continue;
            };
            let policy = violation.policy.as_str();
            let reason = violation.reason.name();
            let labels = [&it.namespace, &it.kind, &it.name, policy, reason];
            if let Some(emitting) =
                self.events.emit(found.object, "PolicyBreached", labels, &describe(breach))
            {
                drop(emitting);
                metrics().count(
                    Family::BreachesSeen,
                    &[policy, reason, &format!("{:?}", breach.action)],
                );
            }
            samples.push(sample(Family::LiveBreaches, &labels));
            let root = existing.root(found).reference().clone();
            findings.entry(root).or_default().push(violation.clone());
        }
        for Stall { schedule, violation } in stalls {
            if let Some(found) = existing.get(schedule) {
                let message =
                    format!("{}; {}", violation.message, violation.remedy.for_any_reader());
                drop(self.events.emit(found.object, violation.reason.name(), &message, &message));
            }
            samples.push(sample(Family::StalledSchedules, &[&schedule.namespace, &schedule.name]));
            findings.entry(schedule.clone()).or_default().push(violation.clone());
        }
        samples.dedup();
        metrics().replace(&[Family::LiveBreaches, Family::StalledSchedules], &samples);
        self.auditor.set_findings(findings);
    }
}

/// Returns the reason and message of the Event for an attempt to abort an object, if it has a result.
fn abort_event(
    cause: &StopCause,
    progress: StoppedObject,
    attempt: &Attempt,
    restart: Option<Command>,
) -> Option<(&'static str, String)> {
    let remark = match attempt {
        Attempt::LeftToParent => return None,
        Attempt::Failed(error) if error.kind == StopErrorKind::Transient => return None,
        Attempt::Failed(_) | Attempt::NotSent => {
            let advice = progress.command.map(|command| format!("stop it with `{command}`: "));
            return Some(("AbortFailed", advice.unwrap_or_default() + &progress.message));
        }
        Attempt::DeletedInstead => {
            "; deleted, because Chaos Mesh does not let firebreak pause it".to_owned()
        }
        Attempt::Accepted => restart.map_or_else(String::new, |command| {
            advice!["; it stays paused until you run ", command].for_any_reader()
        }),
    };
    Some(("ChaosAborted", format!("{}{remark}", cause.reason)))
}

fn examine(view: &View, objects: &[Arc<Object>], now: jiff::Timestamp) -> Pass {
    let has_schedule = objects.iter().any(|it| it.is("chaos-mesh.org", "Schedule"));
    if view.inventory.active().is_empty() && !has_schedule {
        return Pass::default();
    }
    let existing = ExistingChaos::find(objects.iter().map(Arc::as_ref), &view.inventory);
    let breaches = breaches(&existing, &view.inventory, &view.policies, now);
    let stalls = stalls(&existing, now);
    let concerned =
        breaches.iter().map(|it| &it.object).chain(stalls.iter().map(|it| &it.schedule));
    let roots = concerned.filter_map(|it| Some(existing.root(existing.get(it)?).reference()));
    let roots: BTreeSet<&ObjectRef> = roots.collect();
    let is_related = |it: &&Arc<Object>| {
        let found = existing.get(it.reference());
        found.is_some_and(|it| roots.contains(existing.root(it).reference()))
    };
    Pass { objects: objects.iter().filter(is_related).cloned().collect(), breaches, stalls }
}

fn describe(breach: &Breach) -> String {
    let it = &breach.violation;
    format!("{} (policy {}): {}", it.reason.name(), it.policy, it.message)
}

fn sample(family: Family, labels: &[&str]) -> Sample {
    Sample { family, labels: labels.iter().map(|it| (*it).to_owned()).collect(), number: 1.0 }
}
