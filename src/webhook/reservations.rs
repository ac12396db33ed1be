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

use crate::fault;
use crate::inventory::Inventory;
use crate::judge::{Decision, Verdict, judge, refuse};
use crate::k8s::ledger_store::{Page, Refused, Store};
use crate::k8s::view::View;
use crate::ledger::{Reservation, healthy_of, ledgers_of, promised, reservation};
use crate::policy::{Reason, Violation};
use crate::request::Request;
use crate::telemetry::metrics::{Family, metrics};

/// Maximum number of attempts when a write conflicts.
const TRIES: u32 = 4;

/// Timeout of a reservation, including retries.
const BUDGET: Duration = Duration::from_secs(3);

/// Maximum delay before a retry.
const PAUSE: Duration = Duration::from_millis(50);

/// Number of locks that serialize the requests of this process, so that they do not conflict in the
/// store.
const LOCKS: usize = 64;

/// Reserves targets in the ledgers during admission.
pub struct Ledgers {
    store: Arc<dyn Store>,
    locks: Vec<Mutex<()>>,
}

/// A request and its verdict before reservations are considered.
#[derive(Clone, Copy)]
pub struct Admitted<'a> {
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
    pub instead: Option<&'a Instead<'a>>,
}

/// Returns the violations of a fault against an inventory.
pub type Instead<'a> = dyn Fn(&Inventory) -> Vec<Violation> + Sync + 'a;

/// A reservation to write, with the name and the subject of each ledger that it goes into.
struct Claim {
    new: Reservation,
    ledgers: Vec<(String, String)>,
    /// Current number of healthy pods, by ledger subject.
    healthy: BTreeMap<String, u32>,
}

impl Ledgers {
    /// Creates ledgers backed by this store.
    #[must_use]
    pub fn new(store: Arc<dyn Store>) -> Self {
        Self {
            store,
            locks: (0..LOCKS).map(|_| Mutex::new(())).collect(),
        }
    }

    /// Reserves what an allowed request may hit. Returns the original verdict, or a denial if other
    /// reservations conflict with it or the reservation fails. A denied request can become allowed
    /// only if its parent is not in the cache yet.
    pub async fn admit(&self, admitted: Admitted<'_>) -> Verdict {
        self.admit_beside(admitted, BUDGET).await.0
    }

    /// Like [`Self::admit`], but with a time limit, and also returns the other reservations that
    /// counted as live.
    ///
    /// The caller must still be waiting when this returns: a late response is ignored, and a
    /// webhook that fails open would admit the request without a reservation.
    pub async fn admit_beside(
        &self,
        admitted: Admitted<'_>,
        within: Duration,
    ) -> (Verdict, Vec<Reservation>) {
        let Some(claim) = admitted.claim() else {
            return (admitted.verdict.clone(), Vec::new());
        };
        let within = within.min(BUDGET);
        let reserved = self.reserve(admitted, &claim);
        let why = match tokio::time::timeout(within, reserved).await {
            Ok(Ok(given)) => return given,
            Ok(Err(refused)) => format!("failed to reserve targets in the ledger: {refused}"),
            Err(_) => format!("timed out reserving targets in the ledger after {within:.1?}"),
        };
        (admitted.refuse(&why), Vec::new())
    }

    async fn reserve(
        &self,
        admitted: Admitted<'_>,
        claim: &Claim,
    ) -> Result<(Verdict, Vec<Reservation>), Refused> {
        // A dry run writes nothing, so it cannot conflict and takes no locks. A pipeline may send
        // hundreds at once.
        let _turn = if admitted.request.dry_run {
            Vec::new()
        } else {
            self.turn(claim).await
        };
        for attempt in 0..TRIES {
            if attempt > 0 {
                tokio::time::sleep(PAUSE.mul_f64(fastrand::f64())).await;
            }
            let reads = claim.ledgers.iter().map(|it| self.store.read(&it.0));
            let pages = try_join_all(reads).await?;
            let others = admitted.others(&claim.new, &pages);
            let verdict = admitted.judged_beside(&others);
            // A child of an object that was already judged needs no reservation of its own.
            let enters = !admitted.request.dry_run && verdict.passed.is_none();
            match (verdict.decision, enters) {
                (_, false) => return Ok((verdict, others)),
                (Decision::Deny, true) => {
                    self.withdraw(claim, pages).await;
                    return Ok((verdict, others));
                }
                (Decision::Allow | Decision::Warn, true) => {}
            }
            match self.enter(claim, pages).await {
                Ok(()) => return Ok((verdict, others)),
                Err(Refused::Conflict) => metrics().count(Family::Conflicts, &[]),
                Err(failed @ Refused::Failed(_)) => return Err(failed),
            }
        }
        Err(Refused::Failed(format!(
            "update conflicted {TRIES} times in a row; try again"
        )))
    }

    /// Waits until no other request of this process is writing these ledgers. Locks are taken in a
    /// fixed order.
    async fn turn(&self, claim: &Claim) -> Vec<MutexGuard<'_, ()>> {
        let _waiting = Waiting(Instant::now());
        let places: BTreeSet<usize> = claim.ledgers.iter().map(|it| place(&it.0)).collect();
        let mut held = Vec::with_capacity(places.len());
        for lock in places.iter().filter_map(|at| self.locks.get(*at)) {
            held.push(lock.lock().await);
        }
        held
    }

    async fn enter(&self, claim: &Claim, pages: Vec<Page>) -> Result<(), Refused> {
        for ((name, of), mut page) in claim.ledgers.iter().zip(pages) {
            page.ledger.of.clone_from(of);
            if page.ledger.reservations.is_empty() {
                page.ledger.healthy = claim.healthy.get(of).copied();
            }
            page.ledger.enter(claim.new.clone());
            self.store.write(name, &page).await?;
        }
        Ok(())
    }

    /// Removes what an earlier attempt wrote, on a best-effort basis. A leftover reservation has no
    /// object, so it expires.
    async fn withdraw(&self, claim: &Claim, pages: Vec<Page>) {
        for ((name, _), mut page) in claim.ledgers.iter().zip(pages) {
            let before = page.ledger.reservations.len();
            page.ledger.withdraw(&claim.new);
            if page.ledger.reservations.len() < before
                && let Err(refused) = self.store.write(name, &page).await
            {
                tracing::debug!(ledger = name, %refused, "failed to withdraw reservation from BlastLedger");
            }
        }
    }
}

/// Records how long a request waited for its locks, whether it got them or was cancelled.
struct Waiting(Instant);

impl Drop for Waiting {
    fn drop(&mut self) {
        metrics().observe(Family::Turns, &[], self.0.elapsed());
    }
}

impl Admitted<'_> {
    /// Returns the reservation to write, if one is needed.
    fn claim(self) -> Option<Claim> {
        let Self {
            view,
            request,
            verdict,
            now,
            ..
        } = self;
        if verdict.decision == Decision::Deny && !self.awaits_its_maker() {
            return None;
        }
        let ledgers = ledgers_of(verdict, &view.inventory, &view.policies);
        if ledgers.is_empty() {
            return None;
        }
        let new = reservation(request, verdict, &view.inventory, now)?;
        let healthy = ledgers.iter().filter_map(|(_, of)| {
            let (healthy, _) = healthy_of(of, &view.inventory)?;
            Some((of.clone(), healthy))
        });
        Some(Claim {
            new,
            healthy: healthy.collect(),
            ledgers,
        })
    }

    /// Whether this may be a workflow step or a Job's pod whose parent, which would bound its
    /// duration, is not in the cache yet. The first child is created within milliseconds, and Chaos
    /// Mesh skips a step that is denied. The ledger already has the admitted parent.
    fn awaits_its_maker(self) -> bool {
        let (view, request) = (self.view, self.request);
        let Some(object) = &request.object else {
            return false;
        };
        if object.is("", "Pod") {
            let of_a_job = object.controller().is_some_and(|it| it.0 == "Job");
            return of_a_job && fault::is_system_account(&request.user);
        }
        let is_step = fault::workflow_of(object).is_some() && view.policies.is_by_tool(request);
        let workflow = fault::maker_of(object, view.inventory.surroundings());
        is_step && workflow.is_some_and(|it| !view.inventory.is_live(&it))
    }

    /// Returns the reservations in these ledgers that count against `new`, without duplicates.
    fn others(self, new: &Reservation, pages: &[Page]) -> Vec<Reservation> {
        let inventory = &self.view.inventory;
        let others = pages
            .iter()
            .flat_map(|page| page.ledger.others(new, inventory));
        let mut distinct: Vec<&Reservation> = Vec::new();
        for other in others {
            if !distinct.iter().any(|it| it.is_same(other)) {
                distinct.push(other);
            }
        }
        distinct.into_iter().cloned().collect()
    }

    /// Returns the verdict with these reservations counted as live.
    fn judged_beside(self, others: &[Reservation]) -> Verdict {
        if others.is_empty() {
            return self.verdict.clone();
        }
        let Some(violations) = self.instead else {
            return judge_beside(self.view, (self.request, self.now), others);
        };
        let mut verdict = self.verdict.clone();
        verdict.judged_as(violations(&promised(&self.view.inventory, others)));
        told_of(verdict, others)
    }

    /// Returns the verdict for a failed reservation. A request that was already denied keeps its
    /// original reasons.
    fn refuse(self, why: &str) -> Verdict {
        if self.verdict.decision == Decision::Deny {
            let mut verdict = self.verdict.clone();
            let untold = format!(
                "cannot determine whether the object belongs to an admitted experiment: {why}"
            );
            verdict.warnings.push(untold);
            return verdict;
        }
        let reason = Reason::ReservationFailed;
        refuse(&self.view.policies, self.request, reason, why)
    }
}

/// Judges a request with these reservations counted as live.
#[must_use]
pub fn judge_beside(
    view: &View,
    (request, now): (&Request, Timestamp),
    others: &[Reservation],
) -> Verdict {
    let beside = promised(&view.inventory, others);
    told_of(judge(&beside, &view.policies, request, now), others)
}

/// Adds the other reservations to a denial as warnings, since they may be its cause.
fn told_of(mut verdict: Verdict, others: &[Reservation]) -> Verdict {
    if verdict.decision == Decision::Deny {
        verdict
            .warnings
            .extend(others.iter().map(ToString::to_string));
    }
    verdict
}

/// Returns the index of the lock for a ledger.
fn place(name: &str) -> usize {
    let mut hasher = DefaultHasher::new();
    name.hash(&mut hasher);
    usize::try_from(hasher.finish() % LOCKS as u64).unwrap_or_default()
}
