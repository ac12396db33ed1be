//! Ledger reservations of a run. A run is entered as the chaos object that it will create or, for a
//! native fault, as an equivalent stand-in. When the object is created, the validating webhook
//! finds that reservation and does not add a second one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::{Instant, timeout};

use super::deed::Deed;
use super::native::stand_in;
use super::refusals::Refusals;
use crate::inventory::{GroupId, Inventory};
use crate::judge::{Decision, Verdict, judge};
use crate::k8s::dynamic::WAIT;
use crate::k8s::ledger_store::{Page, Refused, Store};
use crate::k8s::stored_runs::Open;
use crate::k8s::view::View;
use crate::ledger::{PATIENCE, Reservation, State, ledgers_about, ledgers_of};
use crate::object::{Object, ObjectRef};
use crate::policy::{Enforcement, Reason};
use crate::request::{Request, User};
use crate::run::observed::Promise;
use crate::run::spec::status::PhaseWord;
use crate::webhook::reservations::{Admitted, Instead, Ledgers};

/// Interval at which a reservation is renewed, well before it expires.
const AGAIN: Duration = PATIENCE.saturating_sub(Duration::from_mins(1));

/// Manages the ledger reservations of runs.
pub(super) struct Promises {
    store: Arc<dyn Store>,
    ledgers: Ledgers,
    account: String,
    /// Reason why a reservation was denied, by run.
    refused: Refusals,
    /// Time of the last renewal, by run UID.
    renewed: Mutex<BTreeMap<String, Instant>>,
}

impl Promises {
    pub(super) fn new(store: Arc<dyn Store>, account: &str) -> Self {
        Self {
            ledgers: Ledgers::new(Arc::clone(&store)),
            store,
            account: account.to_owned(),
            refused: Refusals::default(),
            renewed: Mutex::default(),
        }
    }

    /// Observes the reservation of a run, in the phases that need it.
    pub(super) async fn look(&self, open: &Open, view: &View, now: Timestamp) -> Promise {
        let phase = open.run.status.phase;
        let reserving = phase == PhaseWord::Reserving;
        if !reserving && phase != PhaseWord::Closing {
            return Promise::Unknown("not checked in this phase".to_owned());
        }
        let Some(object) = held(open) else {
            return Promise::None;
        };
        let pages = match within(self.store.all()).await {
            Ok(pages) => pages,
            Err(refused) => return Promise::Unknown(refused.to_string()),
        };
        let within = |page: &Page| {
            let mut all = page.ledger.reservations.iter();
            all.any(|it| it.holder() == object.reference())
        };
        let entered = |name: &str| pages.iter().any(|(it, page)| it == name && within(page));
        if !reserving {
            let any = pages.iter().any(|(_, page)| within(page));
            return if any { Promise::Held } else { Promise::None };
        }
        if let Some(why) = self.refused.of(&open.run.uid) {
            return Promise::Refused(why);
        }
        let request = Request::create(object.clone(), User::named(&self.account));
        let deed = Deed::pinned(open, &self.account);
        let verdict = verdict(deed.as_ref(), &request, (view, now));
        let wanted = ledgers_of(&verdict, &view.inventory, &view.policies);
        if verdict.decision == Decision::Deny {
            return Promise::None;
        }
        if wanted.iter().all(|(name, _)| entered(name)) {
            Promise::Held
        } else {
            Promise::None
        }
    }

    /// Reserves the pinned pods of a run, or records why that is permanently denied. Fails if the
    /// denial is transient.
    pub(super) async fn reserve(
        &self,
        open: &Open,
        view: &View,
        now: Timestamp,
    ) -> Result<(), Refused> {
        let Some(object) = held(open) else {
            return Ok(());
        };
        let request = Request::create(object, User::named(&self.account));
        let deed = Deed::pinned(open, &self.account);
        let verdict = verdict(deed.as_ref(), &request, (view, now));
        let violations =
            |deed: &Deed, inventory: &Inventory| deed.violations((inventory, &view.policies), now);
        let deed = deed.as_ref();
        let instead = deed.map(|it| move |inventory: &Inventory| violations(it, inventory));
        let admitted = Admitted {
            instead: instead.as_ref().map(|it| it as &Instead<'_>),
            view,
            request: &request,
            verdict: &verdict,
            now,
        };
        let verdict = match verdict.decision {
            Decision::Deny => verdict.clone(),
            Decision::Allow | Decision::Warn => self.ledgers.admit(admitted).await,
        };
        if verdict.decision != Decision::Deny {
            return Ok(());
        }
        let why = verdict.violations.iter().map(|it| it.message.clone());
        let why: Vec<String> = why.chain(verdict.warnings.iter().cloned()).collect();
        let mut denying = verdict.counting(Enforcement::Deny);
        if denying.all(|it| Reason::TRANSIENT.contains(&it.reason)) {
            return Err(Refused::Failed(why.join("; ")));
        }
        self.refused.note(&open.run.uid, why.join("; "));
        Ok(())
    }

    /// Renews the reservation of a run with a native fault. Its stand-in never appears in the
    /// cluster, and a reservation whose object is never observed expires.
    pub(super) async fn renew(&self, open: &Open, at: (&View, GroupId), now: Timestamp) {
        let status = &open.run.status;
        let runs = status.phase >= PhaseWord::Injecting && status.phase <= PhaseWord::Verifying;
        let has_hit = status.phase == PhaseWord::Closing && status.injected_at.is_some();
        let Some(object) = held(open).filter(|_| (runs || has_hit) && is_native(open)) else {
            return;
        };
        if !self.is_due(&open.run.uid) {
            return;
        }
        let kept = if runs {
            self.enter_again(open, object, (at, now)).await
        } else {
            self.hand_over(object.reference()).await
        };
        if let Err(refused) = kept {
            let run = &open.run.name;
            tracing::warn!(run, %refused, "failed to renew ledger reservation of ExperimentRun");
            // Retry in the next reconcile. At the usual interval, a second failure would let the
            // reservation expire.
            self.renewed().remove(&open.run.uid);
        }
    }

    /// Enters the run's reservation again in each of its ledgers. A failure on one ledger does not
    /// skip the others.
    async fn enter_again(
        &self,
        open: &Open,
        object: Object,
        ((view, group), now): ((&View, GroupId), Timestamp),
    ) -> Result<(), Refused> {
        let pinned = open.run.status.pinned.iter().flatten();
        let new = Reservation {
            object,
            uid: String::new(),
            state: State::Tentative,
            since: now.to_string(),
            pods: pinned
                .map(|pod| format!("{}/{}", pod.namespace, pod.name))
                .collect(),
        };
        let hit = BTreeSet::from([group]);
        let mut entered = Ok(());
        for (name, of) in ledgers_about(&hit, &view.inventory, &view.policies) {
            entered = entered.and(self.enter((&name, of), new.clone()).await);
        }
        entered
    }

    /// Marks the run's reservation as releasing, so that the ledgers hold it until the victims
    /// recover, as for a finished chaos object. The ledger controller detects victims that will
    /// never return; renewing indefinitely would keep the run open forever.
    async fn hand_over(&self, holder: &ObjectRef) -> Result<(), Refused> {
        for (name, mut page) in within(self.store.all()).await? {
            let before = page.ledger.clone();
            for it in &mut page.ledger.reservations {
                if it.holder() == holder {
                    it.state = State::Releasing;
                }
            }
            if page.ledger != before {
                within(self.store.write(&name, &page)).await?;
            }
        }
        Ok(())
    }

    async fn enter(&self, (name, of): (&str, String), new: Reservation) -> Result<(), Refused> {
        let mut page = within(self.store.read(name)).await?;
        page.ledger.of = of;
        page.ledger.enter(new);
        within(self.store.write(name, &page)).await
    }

    /// Whether a renewal is due. Returning true restarts the interval.
    fn is_due(&self, uid: &str) -> bool {
        let now = Instant::now();
        let mut renewed = self.renewed();
        let last = renewed.get(uid);
        let due = last.is_none_or(|at| now.saturating_duration_since(*at) >= AGAIN);
        if due {
            renewed.insert(uid.to_owned(), now);
        }
        due
    }

    /// Releases the reservation of a run. After a conflict, the next reconcile tries again.
    pub(super) async fn release(&self, open: &Open) -> Result<(), Refused> {
        let Some(object) = held(open) else {
            return Ok(());
        };
        for (name, mut page) in within(self.store.all()).await? {
            let before = page.ledger.reservations.len();
            page.ledger
                .reservations
                .retain(|it| it.holder() != object.reference());
            if page.ledger.reservations.len() < before {
                within(self.store.write(&name, &page)).await?;
            }
        }
        Ok(())
    }

    /// Drops the in-memory state of a run.
    pub(super) fn forget(&self, uid: &str) {
        self.refused.forget(uid);
        self.renewed().remove(uid);
    }

    fn renewed(&self) -> MutexGuard<'_, BTreeMap<String, Instant>> {
        self.renewed.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Judges the object that represents a run in the ledger. A native fault is judged as itself, not
/// as its stand-in.
fn verdict(deed: Option<&Deed>, request: &Request, (view, now): (&View, Timestamp)) -> Verdict {
    let (inventory, policies) = (&*view.inventory, &*view.policies);
    let mut verdict = judge(inventory, policies, request, now);
    let known = inventory.unavailable().is_none() && policies.broken().is_empty();
    if let Some(deed) = deed.filter(|_| known) {
        verdict.judged_as(deed.violations((inventory, policies), now));
    }
    verdict
}

/// Awaits a ledger request, with the same timeout as other API requests.
async fn within<T>(request: impl Future<Output = Result<T, Refused>>) -> Result<T, Refused> {
    let answer = timeout(WAIT, request).await;
    answer.unwrap_or_else(|_| Err(Refused::Failed(format!("no response within {WAIT:?}"))))
}

/// Returns the object that represents a run in the ledgers, or `None` if no pods are pinned.
pub(super) fn held(open: &Open) -> Option<Object> {
    let status = &open.run.status;
    let pinned = status.pinned.as_ref()?;
    if let (false, Some(object)) = (is_native(open), &status.chaos_object) {
        return Object::new(object.object.clone()).ok();
    }
    let pods: Vec<(&str, &str)> = pinned
        .iter()
        .map(|pod| (pod.namespace.as_str(), pod.name.as_str()))
        .collect();
    let seconds = open.run.plan.lasts.map_or(0, |lasts| lasts.as_secs());
    stand_in(open.run.identity(), &pods, seconds)
}

/// Whether firebreak injects the run's fault itself, without a chaos tool.
pub(super) fn is_native(open: &Open) -> bool {
    open.spec.native.is_some()
}
