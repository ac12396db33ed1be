//! What a run is promised: it stands in the ledgers as the chaos object that it makes, or as one that does what
//! it does by itself. The guard then finds it there when that object is made, and enters no second one.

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

/// How often it is entered again: well before it expires.
const AGAIN: Duration = PATIENCE.saturating_sub(Duration::from_mins(1));

/// The ledgers, for runs.
pub(super) struct Promises {
    store: Arc<dyn Store>,
    ledgers: Ledgers,
    account: String,
    /// Why nothing was promised to a run.
    refused: Refusals,
    /// When what is promised to a run was last entered again, by its uid.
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

    /// What is promised to a run, where it is asked for that.
    pub(super) async fn look(&self, open: &Open, view: &View, now: Timestamp) -> Promise {
        let phase = open.run.status.phase;
        let reserving = phase == PhaseWord::Reserving;
        if !reserving && phase != PhaseWord::Closing {
            return Promise::Unknown("it was not asked for".to_owned());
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

    /// Has what a run is pinned to promised to it, or notes why it never will be. It fails where that cannot be told yet.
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

    /// Keeps what was promised to a run that injects by itself: nobody sees an object of the name in the ledger, and what
    /// nobody sees expires.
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
            tracing::warn!(run, %refused, "what is promised may expire");
            // It is tried again at the next look: a second failure at the usual pace, and it would have expired.
            self.renewed().remove(&open.run.uid);
        }
    }

    /// Enters again what was promised to a run. One ledger that does not answer keeps it from no other.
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

    /// Has the ledgers keep what was promised to a run until its victims are back, as they do for a chaos object that is over.
    /// They know when nobody is to come back any more; entered again without end, it would keep the run open for ever.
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

    /// Whether it is time to enter something again. Once it was asked it is not, for a while.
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

    /// Gives back what was promised to a run. Whatever others have written meanwhile is looked at again.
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

    /// Forgets a run.
    pub(super) fn forget(&self, uid: &str) {
        self.refused.forget(uid);
        self.renewed().remove(uid);
    }

    fn renewed(&self) -> MutexGuard<'_, BTreeMap<String, Instant>> {
        self.renewed.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// What is said to what stands for a run in the ledger: what is said to the run, where it does that by itself.
fn verdict(deed: Option<&Deed>, request: &Request, (view, now): (&View, Timestamp)) -> Verdict {
    let (inventory, policies) = (&*view.inventory, &*view.policies);
    let mut verdict = judge(inventory, policies, request, now);
    let known = inventory.unavailable().is_none() && policies.broken().is_empty();
    if let Some(deed) = deed.filter(|_| known) {
        verdict.judged_as(deed.violations((inventory, policies), now));
    }
    verdict
}

/// Waits for the store, as long as for any other answer.
async fn within<T>(request: impl Future<Output = Result<T, Refused>>) -> Result<T, Refused> {
    let answer = timeout(WAIT, request).await;
    answer.unwrap_or_else(|_| Err(Refused::Failed(format!("no answer within {WAIT:?}"))))
}

/// The object under which a run stands in the ledgers; none where it is pinned to nothing.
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

/// Whether it injects by itself.
pub(super) fn is_native(open: &Open) -> bool {
    open.spec.native.is_some()
}
