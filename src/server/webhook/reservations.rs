//! Reservations, which stop two concurrently admitted experiments from together violating a limit
//! that each satisfies alone.
//!
//! Before an experiment is admitted, everything it may hit is written to a ledger by
//! compare-and-swap, and the request is judged again as if the ledger's reservations were live. So
//! each write is judged against exactly the version that it replaces, and the store orders the
//! versions. ResourceQuota uses the same model.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::try_join_all;
use jiff::Timestamp;
use tokio::sync::{Mutex, MutexGuard};

use super::removals::{AdmittedRemovals, denial_without_reservation};
use super::turns::WaitingEvictions;
use crate::admit::view::judge_with_reservations;
use crate::admit::view::{View, warn_of_reservations};
use crate::base::calendar::format_measured;
use crate::base::request::Request;
use crate::chaos;
use crate::cluster::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::{Decision, Verdict, deny_under_policies};
use crate::guard::ledger::reserve_update;
use crate::guard::ledger::{
    Ledger, REFUSAL_TIMEOUT, REMOVAL_TIMEOUT, Reservation, build_reservation, ledgers_for_groups,
    ledgers_for_verdict, pod_health, reserve_removal, with_reservations,
};
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::Inventory;

/// Maximum number of attempts when a write conflicts.
const MAX_ATTEMPTS: u32 = 4;

/// Timeout of a reservation, including retries.
const RESERVE_TIMEOUT: Duration = Duration::from_secs(3);

/// Maximum delay before a retry.
const MAX_RETRY_DELAY: Duration = Duration::from_millis(50);

/// Number of locks that serialize the requests of this process, so that they do not conflict in the
/// store.
const LOCK_COUNT: usize = 64;

/// Reserves targets in the ledgers during admission.
pub struct Ledgers {
    store: Arc<dyn LedgerStore>,
    locks: Vec<Mutex<()>>,
    admitted: AdmittedRemovals,
    waiting: WaitingEvictions,
}

/// A request and its verdict before reservations are considered.
#[derive(Clone, Copy)]
pub struct JudgedRequest<'a> {
    /// The view that the request was judged against.
    pub view: &'a View,
    /// The request.
    pub request: &'a Request,
    /// The verdict without reservations.
    pub verdict: &'a Verdict,
    /// Time of the verdict.
    pub now: Timestamp,
    /// Computes the violations in place of `judge`, if the object of the request only represents
    /// the actual fault.
    pub instead: Option<&'a ViolationsFn<'a>>,
}

/// Returns the violations of a fault against an inventory.
pub(crate) type ViolationsFn<'a> = dyn Fn(&Inventory) -> Vec<Violation> + Sync + 'a;

/// A reservation to write, with the name and the subject of each ledger that it goes into.
struct PendingReservation {
    new: Reservation,
    ledgers: Vec<(String, String)>,
    /// Current number of healthy pods, by ledger subject.
    healthy: BTreeMap<String, u32>,
}

impl Ledgers {
    /// Creates ledgers backed by this store.
    #[must_use]
    pub fn new(store: Arc<dyn LedgerStore>) -> Self {
        let locks = (0..LOCK_COUNT).map(|_| Mutex::new(())).collect();
        Self {
            store,
            locks,
            admitted: AdmittedRemovals::default(),
            waiting: WaitingEvictions::default(),
        }
    }

    /// Reserves what an allowed request may hit. Returns the original verdict, or a denial if other
    /// reservations conflict with it or the reservation fails. A denied request can become allowed
    /// only if its parent is not in the cache yet.
    pub async fn admit(&self, judged: JudgedRequest<'_>) -> Verdict {
        self.admit_within(judged, RESERVE_TIMEOUT).await.0
    }

    /// Like [`Self::admit`], but with a time limit, and also returns the other reservations that
    /// counted as live.
    ///
    /// The caller must still be waiting when this returns: a late response is ignored, and a
    /// webhook that fails open would admit the request without a reservation.
    pub(crate) async fn admit_within(
        &self,
        judged: JudgedRequest<'_>,
        limit: Duration,
    ) -> (Verdict, Vec<Reservation>) {
        let Some(pending) = judged.pending_reservation() else {
            return (judged.verdict.clone(), Vec::new());
        };
        if let Some(denial) = self.waiting.denial(judged, &pending.new, &pending.ledgers) {
            return (denial, Vec::new());
        }

        let limit = limit.min(RESERVE_TIMEOUT);
        let reserved = self.reserve(judged, &pending);
        let message = match tokio::time::timeout(limit, reserved).await {
            Ok(Ok(result)) => {
                // From then on the ledger decides, because only the leader learns of a refusal.
                self.remember(judged, &pending, &result.0, REFUSAL_TIMEOUT);
                let has_to_wait = result.0.decision == Decision::Deny;
                self.waiting.note(judged, &pending.new, &pending.ledgers, has_to_wait);
                return result;
            }
            Ok(Err(refused)) => format!("failed to reserve targets in the ledger: {refused}"),
            Err(_) => format!(
                "timed out reserving targets in the ledger after {}",
                format_measured(limit)
            ),
        };
        metrics().count(Family::ReservationFailures, &[]);
        if !pending.new.is_removal() {
            return (judged.reservation_failed(&message), Vec::new());
        }
        tracing::warn!(object = %judged.request.target, error = message, "failed to reserve a removal");
        let cached: Vec<VersionedLedger> =
            pending.ledgers.iter().filter_map(|(name, _)| self.store.read_cached(name)).collect();
        let others = self.other_reservations(judged, &pending, &cached);
        let mut verdict = judged.verdict_with(&others);
        if verdict.decision != Decision::Deny
            && let Some(denial) = denial_without_reservation(judged, &pending.new, &message)
        {
            verdict = denial;
        }

        // No sync may depend on the ledger.
        if verdict.decision != Decision::Deny && !verdict.to_reserve.departures.is_empty() {
            let warning = format!(
                "another request may be taking a member at the same time, because firebreak {message}"
            );
            verdict.warnings.push(warning.into());
        }
        self.remember(judged, &pending, &verdict, REMOVAL_TIMEOUT);
        (verdict, others)
    }

    /// Whether a request is an allowed dry run of chaos whose ledgers are empty. It reserves nothing, and no
    /// reservation can change its verdict.
    pub(super) fn is_uncontested_dry_run(&self, judged: JudgedRequest<'_>) -> bool {
        let JudgedRequest { view, request, verdict, .. } = judged;
        let is_chaos = verdict.assessment.iter().any(|assessment| assessment.experiment.declared);
        let is_empty = |(name, _): &(String, String)| {
            self.store.read_cached(name).is_some_and(|cached| cached.ledger.reservations.is_empty())
                && self.admitted.of(name, &view.inventory).reservations.is_empty()
        };
        request.dry_run
            && is_chaos
            && verdict.decision != Decision::Deny
            && ledgers_for_verdict(verdict, &view.inventory, &view.policies).iter().all(is_empty)
    }

    /// Counts an admitted removal in this replica for a while, whatever becomes of the ledger.
    fn remember(
        &self,
        judged: JudgedRequest<'_>,
        pending: &PendingReservation,
        verdict: &Verdict,
        period: Duration,
    ) {
        if pending.new.is_removal() && !judged.request.dry_run && verdict.decision != Decision::Deny
        {
            for (name, _) in &pending.ledgers {
                self.admitted.add(name, &pending.new, period);
            }
        }
    }

    /// Returns the reservations that count against a new one, without duplicates.
    fn other_reservations(
        &self,
        judged: JudgedRequest<'_>,
        pending: &PendingReservation,
        stored: &[VersionedLedger],
    ) -> Vec<Reservation> {
        let inventory = &judged.view.inventory;
        let admitted: Vec<Ledger> =
            pending.ledgers.iter().map(|(name, _)| self.admitted.of(name, inventory)).collect();
        let ledgers = stored.iter().map(|versioned| &versioned.ledger).chain(&admitted);

        // A stale cache still shows the pods of removals that are long over.
        let is_stale = inventory.stale_for().is_some();
        let others = ledgers
            .flat_map(|ledger| ledger.others(&pending.new, inventory))
            .filter(|other| is_stale || !other.has_outlasted_removal(judged.now));
        let mut distinct: Vec<&Reservation> = Vec::new();
        for other in others {
            if !distinct.iter().any(|it| it.is_same(other)) {
                distinct.push(other);
            }
        }
        distinct.into_iter().cloned().collect()
    }

    async fn reserve(
        &self,
        judged: JudgedRequest<'_>,
        pending: &PendingReservation,
    ) -> Result<(Verdict, Vec<Reservation>), StoreError> {
        // A dry run writes nothing, so it cannot conflict and takes no locks. A pipeline may send
        // hundreds at once.
        let _locks =
            if judged.request.dry_run { Vec::new() } else { self.lock_ledgers(pending).await };
        if let Some(reserved) = self.reserve_from_cache(judged, pending).await? {
            return Ok(reserved);
        }
        for attempt in 0..MAX_ATTEMPTS {
            if attempt > 0 {
                tokio::time::sleep(MAX_RETRY_DELAY.mul_f64(fastrand::f64())).await;
            }
            let reads = pending.ledgers.iter().map(|it| self.store.read(&it.0));
            let stored = try_join_all(reads).await?;
            let others = self.other_reservations(judged, pending, &stored);
            let verdict = judged.verdict_with(&others);
            // A child of an object that was already judged needs no reservation of its own.
            let needs_write = !judged.request.dry_run && needs_reservation(&verdict);
            match (verdict.decision, needs_write) {
                (_, false) => return Ok((verdict, others)),
                (Decision::Deny, true) => {
                    self.withdraw(pending, stored).await;
                    return Ok((verdict, others));
                }
                (Decision::Allow | Decision::Warn, true) => {}
            }
            match self.write_reservation(pending, stored).await {
                Ok(()) => return Ok((verdict, others)),
                Err(StoreError::Conflict) => metrics().count(Family::Conflicts, &[]),
                Err(failed @ StoreError::Failed(_)) => return Err(failed),
            }
        }
        Err(StoreError::Failed(format!(
            "update conflicted {MAX_ATTEMPTS} times in a row; try again"
        )))
    }

    /// Reserves with one write per ledger and no read. Only a successful write shows that the
    /// cache was current, so every other outcome returns `None`. The exception is an allowed dry
    /// run, which promises nothing: the real request is judged again.
    async fn reserve_from_cache(
        &self,
        judged: JudgedRequest<'_>,
        pending: &PendingReservation,
    ) -> Result<Option<(Verdict, Vec<Reservation>)>, StoreError> {
        let cached = pending.ledgers.iter().map(|it| self.store.read_cached(&it.0));
        let cached: Option<Vec<VersionedLedger>> = cached.collect();
        let Some(stored) = cached else {
            return Ok(None);
        };
        let others = self.other_reservations(judged, pending, &stored);
        let verdict = judged.verdict_with(&others);
        if verdict.decision == Decision::Deny || !needs_reservation(&verdict) {
            return Ok(None);
        }
        if judged.request.dry_run {
            return Ok(Some((verdict, others)));
        }
        match self.write_reservation(pending, stored).await {
            Ok(()) => Ok(Some((verdict, others))),
            Err(StoreError::Conflict) => Ok(None),
            Err(failed @ StoreError::Failed(_)) => Err(failed),
        }
    }

    /// Waits until no other request of this process is writing these ledgers. Locks are taken in a
    /// fixed order.
    async fn lock_ledgers(&self, pending: &PendingReservation) -> Vec<MutexGuard<'_, ()>> {
        let _timer = LockWaitTimer(Instant::now());
        let indexes: BTreeSet<usize> = pending.ledgers.iter().map(|it| lock_index(&it.0)).collect();
        let mut guards = Vec::with_capacity(indexes.len());
        for lock in indexes.iter().filter_map(|at| self.locks.get(*at)) {
            guards.push(lock.lock().await);
        }
        guards
    }

    async fn write_reservation(
        &self,
        pending: &PendingReservation,
        stored: Vec<VersionedLedger>,
    ) -> Result<(), StoreError> {
        for ((name, subject), mut versioned) in pending.ledgers.iter().zip(stored) {
            versioned.ledger.of.clone_from(subject);
            if versioned.ledger.reservations.iter().all(Reservation::is_removal) {
                versioned.ledger.healthy = pending.healthy.get(subject).copied();
            }
            versioned.ledger.insert(pending.new.clone());
            self.store.write(name, &versioned).await?;
        }
        Ok(())
    }

    /// Removes what an earlier attempt wrote, on a best-effort basis. A leftover reservation has no
    /// object, so it expires.
    async fn withdraw(&self, pending: &PendingReservation, stored: Vec<VersionedLedger>) {
        // An earlier request for the same removal may have been admitted, and still be on its way.
        if pending.new.is_removal() {
            return;
        }

        for ((name, _), mut versioned) in pending.ledgers.iter().zip(stored) {
            let before = versioned.ledger.reservations.len();
            versioned.ledger.withdraw(&pending.new);
            if versioned.ledger.reservations.len() < before
                && let Err(refused) = self.store.write(name, &versioned).await
            {
                tracing::debug!(ledger = name, %refused, "failed to withdraw reservation from BlastLedger");
            }
        }
    }
}

/// Records how long a request waited for its locks, whether it got them or was cancelled.
struct LockWaitTimer(Instant);

impl Drop for LockWaitTimer {
    fn drop(&mut self) {
        metrics().observe(Family::Turns, &[], self.0.elapsed());
    }
}

impl JudgedRequest<'_> {
    /// Returns the reservation to write, if one is needed.
    fn pending_reservation(self) -> Option<PendingReservation> {
        let Self { view, request, verdict, now, .. } = self;
        if verdict.decision == Decision::Deny && !self.parent_not_cached() {
            return None;
        }
        if let Some((new, group)) = reserve_removal(request, verdict, &view.inventory, now) {
            let ledgers =
                ledgers_for_groups(&BTreeSet::from([group]), &view.inventory, &view.policies);
            return Some(PendingReservation { new, ledgers, healthy: BTreeMap::new() });
        }
        let ledgers = ledgers_for_verdict(verdict, &view.inventory, &view.policies);
        if ledgers.is_empty() {
            let (new, ledgers) =
                reserve_update(request, &verdict.to_reserve, &view.inventory, &view.policies, now)?;
            return Some(PendingReservation { new, ledgers, healthy: BTreeMap::new() });
        }

        let new = build_reservation(request, verdict, &view.inventory, now)?;
        let healthy = ledgers.iter().filter_map(|(_, subject)| {
            let (healthy, _) = pod_health(subject, &view.inventory)?;
            Some((subject.clone(), healthy))
        });
        Some(PendingReservation { new, healthy: healthy.collect(), ledgers })
    }

    /// Whether this may be a workflow step or a Job's pod whose parent, which would bound its
    /// duration, is not in the cache yet. The first child is created within milliseconds, and Chaos
    /// Mesh skips a step that is denied. The ledger already has the admitted parent.
    fn parent_not_cached(self) -> bool {
        let view = self.view;
        let request = self.request;
        let Some(object) = &request.object else {
            return false;
        };
        if object.is("", "Pod") {
            let of_a_job = object.controller().is_some_and(|it| it.0 == "Job");
            return of_a_job && chaos::is_system_account(&request.user);
        }
        let is_step = chaos::workflow_of(object).is_some() && view.policies.is_by_tool(request);
        let workflow = chaos::parent_of(object, view.inventory.referenced_objects());
        is_step && workflow.is_some_and(|it| !view.inventory.is_live(&it))
    }

    /// Returns the verdict with these reservations counted as live.
    fn verdict_with(self, others: &[Reservation]) -> Verdict {
        if others.is_empty() {
            return self.verdict.clone();
        }
        let Some(violations) = self.instead else {
            return judge_with_reservations(self.view, self.request, self.now, others);
        };
        let mut verdict = self.verdict.clone();
        verdict.set_violations(violations(&with_reservations(&self.view.inventory, others)));
        warn_of_reservations(verdict, others)
    }

    /// Returns the verdict for a failed reservation. A request that was already denied keeps its
    /// original reasons.
    fn reservation_failed(self, message: &str) -> Verdict {
        if self.verdict.decision == Decision::Deny {
            let mut verdict = self.verdict.clone();
            let warning = format!(
                "cannot determine whether the object belongs to an admitted experiment: {message}"
            );
            verdict.warnings.push(warning.into());
            return verdict;
        }
        let reason = Reason::ReservationFailed;
        deny_under_policies(&self.view.policies, self.request, reason, message)
    }
}

fn needs_reservation(verdict: &Verdict) -> bool {
    verdict.passed.is_none() || !verdict.to_reserve.is_empty()
}

/// Returns the index of the lock for a ledger.
fn lock_index(name: &str) -> usize {
    let mut hasher = DefaultHasher::new();
    name.hash(&mut hasher);
    usize::try_from(hasher.finish() % LOCK_COUNT as u64).unwrap_or_default()
}
