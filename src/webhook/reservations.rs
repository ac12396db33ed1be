//! Reservations: two experiments that are admitted at once must not breach together what each of them
//! keeps.
//!
//! Whatever an admitted experiment may hit is entered in a ledger, by compare-and-swap, before it is
//! admitted; and every verdict is given again with what the ledger holds as if it were live. So each
//! write was judged against exactly the version that it replaces, and versions are ordered by the store.
//! That is the model of the quota of a namespace.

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

/// How often a write is tried that others come before.
const TRIES: u32 = 4;

/// How long all of it may take at most.
const BUDGET: Duration = Duration::from_secs(3);

/// The longest pause before another try.
const PAUSE: Duration = Duration::from_millis(50);

/// How many locks this process has for its own requests, which then need not collide in the store.
const LOCKS: usize = 64;

/// The ledgers, as far as requests are concerned.
pub struct Ledgers {
    store: Arc<dyn Store>,
    locks: Vec<Mutex<()>>,
}

/// A request, and the verdict on it as far as reservations are not asked.
#[derive(Clone, Copy)]
pub struct Admitted<'a> {
    /// What it was judged with.
    pub view: &'a View,
    /// The request.
    pub request: &'a Request,
    /// The verdict.
    pub verdict: &'a Verdict,
    /// The instant of the judgement.
    pub now: Timestamp,
    /// What is not kept in a cluster, where the object of the request only stands for what is done.
    pub instead: Option<&'a Instead<'a>>,
}

/// Says what is not kept in a cluster.
pub type Instead<'a> = dyn Fn(&Inventory) -> Vec<Violation> + Sync + 'a;

/// What is to be entered, and where: the name of each ledger, and what it is of.
struct Claim {
    new: Reservation,
    ledgers: Vec<(String, String)>,
    /// How many pods are healthy now, by what a ledger is of.
    healthy: BTreeMap<String, u32>,
}

impl Ledgers {
    /// The ledgers in this store.
    #[must_use]
    pub fn new(store: Arc<dyn Store>) -> Self {
        Self {
            store,
            locks: (0..LOCKS).map(|_| Mutex::new(())).collect(),
        }
    }

    /// Reserves what a permitted request may hit. The verdict is the one that was given, or a denial:
    /// for what others have been promised, or because nothing could be reserved. Only what is made of something that is
    /// not in sight yet may be permitted here although it was denied before.
    pub async fn admit(&self, admitted: Admitted<'_>) -> Verdict {
        self.admit_beside(admitted, BUDGET).await.0
    }

    /// The same within this time, with the reservations of others that counted as live. Whoever asks must still be
    /// there for the answer: one that comes too late is none, and what needs none would go ahead unreserved.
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
            Ok(Err(refused)) => format!("the ledger: {refused}"),
            Err(_) => format!("the ledger did not answer within {within:.1?}"),
        };
        (admitted.refuse(&why), Vec::new())
    }

    async fn reserve(
        &self,
        admitted: Admitted<'_>,
        claim: &Claim,
    ) -> Result<(Verdict, Vec<Reservation>), Refused> {
        // A dry run writes nothing, so that it collides with nobody: a pipeline may send hundreds at once.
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
            // A part of what was judged as a whole needs no promise of its own.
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
            "others have written it {TRIES} times in a row; try again"
        )))
    }

    /// Waits until no other request of this process writes these ledgers. Locks are taken in one order.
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

    /// Takes back what an earlier try has entered, as far as that works: what is left is found to be
    /// without an object, and expires.
    async fn withdraw(&self, claim: &Claim, pages: Vec<Page>) {
        for ((name, _), mut page) in claim.ledgers.iter().zip(pages) {
            let before = page.ledger.reservations.len();
            page.ledger.withdraw(&claim.new);
            if page.ledger.reservations.len() < before
                && let Err(refused) = self.store.write(name, &page).await
            {
                tracing::debug!(ledger = name, %refused, "a reservation was not withdrawn");
            }
        }
    }
}

/// Since when a request waits for its turn. Whether that comes, or the request is given up, it is told how long.
struct Waiting(Instant);

impl Drop for Waiting {
    fn drop(&mut self) {
        metrics().observe(Family::Turns, &[], self.0.elapsed());
    }
}

impl Admitted<'_> {
    /// What has to be reserved, if anything.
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

    /// Whether this may be a step of a workflow, or a pod of a Job, that firebreak does not see yet, and which would have
    /// it end. The first is made within milliseconds, and Chaos Mesh leaves out a step that is denied; the ledger knows
    /// already what was admitted.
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

    /// What the ledgers hold against what is new, each once.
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

    /// The verdict once these reservations count as live.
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

    /// What is said where the ledger does not tell. Who was denied before still has to know for what.
    fn refuse(self, why: &str) -> Verdict {
        if self.verdict.decision == Decision::Deny {
            let mut verdict = self.verdict.clone();
            let untold = format!("it may be part of what was admitted, but nobody can tell: {why}");
            verdict.warnings.push(untold);
            return verdict;
        }
        let reason = Reason::ReservationFailed;
        refuse(&self.view.policies, self.request, reason, why)
    }
}

/// The verdict on a request at an instant, where these reservations count as live.
#[must_use]
pub fn judge_beside(
    view: &View,
    (request, now): (&Request, Timestamp),
    others: &[Reservation],
) -> Verdict {
    let beside = promised(&view.inventory, others);
    told_of(judge(&beside, &view.policies, request, now), others)
}

/// A verdict that tells who else was promised something, where that may be why.
fn told_of(mut verdict: Verdict, others: &[Reservation]) -> Verdict {
    if verdict.decision == Decision::Deny {
        verdict
            .warnings
            .extend(others.iter().map(ToString::to_string));
    }
    verdict
}

/// Which lock a ledger has.
fn place(name: &str) -> usize {
    let mut hasher = DefaultHasher::new();
    name.hash(&mut hasher);
    usize::try_from(hasher.finish() % LOCKS as u64).unwrap_or_default()
}
