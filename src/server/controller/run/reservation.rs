//! Ledger reservations of a run. A run is entered as the chaos object that it will create or, for a
//! native fault, as an equivalent stand-in. When the object is created, the validating webhook
//! finds that reservation and does not add a second one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::{Instant, timeout};

use super::denials::RunDenials;
use super::native::stand_in;
use super::native_fault::NativeFault;
use super::run_errors::RunErrors;
use crate::admit::view::View;
use crate::api::experiment::status::RunPhase;
use crate::base::advice::Advice;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::cluster::k8s::dynamic::REQUEST_TIMEOUT;
use crate::cluster::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::{Decision, Verdict, judge};
use crate::guard::ledger::{
    Reservation, State, TENTATIVE_TIMEOUT, ledgers_for_groups, ledgers_for_verdict,
};
use crate::guard::policy::{Enforcement, Reason};
use crate::model::inventory::{GroupId, Inventory};
use crate::run::observed::RunReservation;
use crate::server::webhook::reservations::{JudgedRequest, Ledgers, ViolationsFn};

/// Interval at which a reservation is renewed, well before it expires.
const RENEW_INTERVAL: Duration = TENTATIVE_TIMEOUT.saturating_sub(Duration::from_mins(1));

/// Manages the ledger reservations of runs.
pub(super) struct RunReservations {
    store: Arc<dyn LedgerStore>,
    ledgers: Ledgers,
    account: String,
    /// Reason why a reservation was denied, by run.
    denials: RunErrors,
    /// Time of the last renewal, by run UID.
    last_renewals: Mutex<BTreeMap<String, Instant>>,
}

impl RunReservations {
    pub(super) fn new(store: Arc<dyn LedgerStore>, account: &str) -> Self {
        Self {
            ledgers: Ledgers::new(Arc::clone(&store)),
            store,
            account: account.to_owned(),
            denials: RunErrors::default(),
            last_renewals: Mutex::default(),
        }
    }

    /// Observes the reservation of a run, in the phases that need it.
    pub(super) async fn observe(
        &self,
        loaded: &LoadedRun,
        view: &View,
        now: Timestamp,
    ) -> RunReservation {
        let phase = loaded.run.status.phase;
        let reserving = phase == RunPhase::Reserving;
        if !reserving && phase != RunPhase::Closing {
            return RunReservation::Unknown("not checked in this phase".to_owned());
        }
        let Some(object) = ledger_object(loaded) else {
            return RunReservation::None;
        };
        let stored_ledgers = match with_timeout(self.store.all()).await {
            Ok(stored_ledgers) => stored_ledgers,
            Err(error) => return RunReservation::Unknown(error.to_string()),
        };
        let has_reservation = |stored: &VersionedLedger| {
            let mut all = stored.ledger.reservations.iter();
            all.any(|it| it.holder() == object.reference())
        };
        let entered = |name: &str| {
            stored_ledgers.iter().any(|(it, stored)| it == name && has_reservation(stored))
        };
        if !reserving {
            let any = stored_ledgers.iter().any(|(_, stored)| has_reservation(stored));
            return if any { RunReservation::Held } else { RunReservation::None };
        }
        if let Some(message) = self.denials.get(&loaded.run.uid) {
            return RunReservation::Refused(message);
        }
        let request = Request::create(object.clone(), User::named(&self.account));
        let fault = NativeFault::pinned(loaded, &self.account);
        let verdict = verdict(fault.as_ref(), &request, view, now);
        let required = ledgers_for_verdict(&verdict, &view.inventory, &view.policies);
        if verdict.decision == Decision::Deny {
            return RunReservation::None;
        }
        if required.iter().all(|(name, _)| entered(name)) {
            RunReservation::Held
        } else {
            RunReservation::None
        }
    }

    /// Reserves the pinned pods of a run, or records why that is permanently denied. Fails if the
    /// denial is transient.
    pub(super) async fn reserve(
        &self,
        loaded: &LoadedRun,
        view: &View,
        history: &RunDenials,
        now: Timestamp,
    ) -> Result<(), StoreError> {
        let Some(object) = ledger_object(loaded) else {
            return Ok(());
        };
        let request = Request::create(object, User::named(&self.account));
        let fault = NativeFault::pinned(loaded, &self.account);
        let verdict = verdict(fault.as_ref(), &request, view, now);
        let violations = |fault: &NativeFault, inventory: &Inventory| {
            fault.violations(inventory, &view.policies, now)
        };
        let fault = fault.as_ref();
        let instead = fault.map(|it| move |inventory: &Inventory| violations(it, inventory));
        let admitted = JudgedRequest {
            instead: instead.as_ref().map(|it| it as &ViolationsFn<'_>),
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
        let messages = verdict.violations.iter().map(|it| it.message.clone());
        let messages: Vec<String> =
            messages.chain(verdict.warnings.iter().map(Advice::plain)).collect();
        let mut denying = verdict.enforced(Enforcement::Deny);
        if denying.all(|it| Reason::TRANSIENT.contains(&it.reason)) {
            return Err(StoreError::Failed(messages.join("; ")));
        }
        history.record(loaded, &verdict.violations, now);
        self.denials.record(&loaded.run.uid, messages.join("; "));
        Ok(())
    }

    /// Renews the reservation of a run with a native fault. Its stand-in never appears in the
    /// cluster, and a reservation whose object is never observed expires.
    pub(super) async fn renew(
        &self,
        loaded: &LoadedRun,
        view: &View,
        group: GroupId,
        now: Timestamp,
    ) {
        let status = &loaded.run.status;
        let is_running = status.phase >= RunPhase::Injecting && status.phase <= RunPhase::Verifying;
        let has_injected = status.phase == RunPhase::Closing && status.injected_at.is_some();
        let Some(object) =
            ledger_object(loaded).filter(|_| (is_running || has_injected) && is_native(loaded))
        else {
            return;
        };
        if !self.is_due(&loaded.run.uid) {
            return;
        }
        let result = if is_running {
            self.renew_in_ledgers(loaded, object, view, group, now).await
        } else {
            self.mark_releasing(object.reference()).await
        };
        if let Err(refused) = result {
            let run = &loaded.run.name;
            tracing::warn!(run, %refused, "failed to renew ledger reservation of ExperimentRun");
            // Retry in the next reconcile. At the usual interval, a second failure would let the
            // reservation expire.
            self.last_renewals().remove(&loaded.run.uid);
        }
    }

    /// Enters the run's reservation again in each of its ledgers. A failure on one ledger does not
    /// skip the others.
    async fn renew_in_ledgers(
        &self,
        loaded: &LoadedRun,
        object: Object,
        view: &View,
        group: GroupId,
        now: Timestamp,
    ) -> Result<(), StoreError> {
        let pinned = loaded.run.status.pinned.iter().flatten();
        let new = Reservation {
            object,
            uid: String::new(),
            state: State::Tentative,
            since: now.to_string(),
            pods: pinned.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect(),
        };
        let hit = BTreeSet::from([group]);
        let mut entered = Ok(());
        for (name, of) in ledgers_for_groups(&hit, &view.inventory, &view.policies) {
            entered = entered.and(self.enter(&name, of, new.clone()).await);
        }
        entered
    }

    /// Marks the run's reservation as releasing, so that the ledgers hold it until the victims
    /// recover, as for a finished chaos object. The ledger controller detects victims that will
    /// never return; renewing indefinitely would keep the run open forever.
    async fn mark_releasing(&self, holder: &ObjectRef) -> Result<(), StoreError> {
        for (name, mut stored) in with_timeout(self.store.all()).await? {
            let before = stored.ledger.clone();
            for it in &mut stored.ledger.reservations {
                if it.holder() == holder {
                    it.state = State::Releasing;
                }
            }
            if stored.ledger != before {
                with_timeout(self.store.write(&name, &stored)).await?;
            }
        }
        Ok(())
    }

    async fn enter(&self, name: &str, of: String, new: Reservation) -> Result<(), StoreError> {
        let mut stored = with_timeout(self.store.read(name)).await?;
        stored.ledger.of = of;
        stored.ledger.insert(new);
        with_timeout(self.store.write(name, &stored)).await
    }

    /// Whether a renewal is due. Returning true restarts the interval.
    fn is_due(&self, uid: &str) -> bool {
        let now = Instant::now();
        let mut renewed = self.last_renewals();
        let last = renewed.get(uid);
        let due = last.is_none_or(|at| now.saturating_duration_since(*at) >= RENEW_INTERVAL);
        if due {
            renewed.insert(uid.to_owned(), now);
        }
        due
    }

    /// Releases the reservation of a run. After a conflict, the next reconcile tries again.
    pub(super) async fn release(&self, loaded: &LoadedRun) -> Result<(), StoreError> {
        let Some(object) = ledger_object(loaded) else {
            return Ok(());
        };
        for (name, mut stored) in with_timeout(self.store.all()).await? {
            let before = stored.ledger.reservations.len();
            stored.ledger.reservations.retain(|it| it.holder() != object.reference());
            if stored.ledger.reservations.len() < before {
                with_timeout(self.store.write(&name, &stored)).await?;
            }
        }
        Ok(())
    }

    /// Drops the in-memory state of a run.
    pub(super) fn forget(&self, uid: &str) {
        self.denials.forget(uid);
        self.last_renewals().remove(uid);
    }

    fn last_renewals(&self) -> MutexGuard<'_, BTreeMap<String, Instant>> {
        self.last_renewals.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Judges the fault of a run on its pinned pods.
pub(super) fn run_verdict(
    loaded: &LoadedRun,
    account: &str,
    view: &View,
    now: Timestamp,
) -> Option<Verdict> {
    let request = Request::create(ledger_object(loaded)?, User::named(account));
    Some(verdict(NativeFault::pinned(loaded, account).as_ref(), &request, view, now))
}

/// Judges the object that represents a run in the ledger. A native fault is judged as itself, not
/// as its stand-in.
fn verdict(fault: Option<&NativeFault>, request: &Request, view: &View, now: Timestamp) -> Verdict {
    // A run that an EmergencyStop has aborted keeps its reservation until its targets recover.
    let inventory = &view.inventory.without_stops();
    let policies = &*view.policies;
    let mut verdict = judge(inventory, policies, request, now);
    let can_judge = inventory.unavailable().is_none() && policies.broken().is_empty();
    if let Some(fault) = fault.filter(|_| can_judge) {
        verdict.set_violations(fault.violations(inventory, policies, now));
    }
    verdict
}

/// Awaits a ledger request, with the same timeout as other API requests.
async fn with_timeout<T>(
    request: impl Future<Output = Result<T, StoreError>>,
) -> Result<T, StoreError> {
    let response = timeout(REQUEST_TIMEOUT, request).await;
    response.unwrap_or_else(|_| {
        Err(StoreError::Failed(format!("no response within {REQUEST_TIMEOUT:?}")))
    })
}

/// Returns the object that represents a run in the ledgers, or `None` if no pods are pinned.
pub(super) fn ledger_object(loaded: &LoadedRun) -> Option<Object> {
    let status = &loaded.run.status;
    let pinned = status.pinned.as_ref()?;
    if let (false, Some(object)) = (is_native(loaded), &status.chaos_object) {
        return Object::new(object.object.clone()).ok();
    }
    let pods: Vec<(&str, &str)> =
        pinned.iter().map(|pod| (pod.namespace.as_str(), pod.name.as_str())).collect();
    let seconds = loaded.run.plan.lasts.map_or(0, |duration| duration.as_secs());
    stand_in(loaded.run.identity(), &pods, seconds)
}

/// Whether firebreak injects the run's fault itself, without a chaos tool.
pub(super) fn is_native(loaded: &LoadedRun) -> bool {
    loaded.spec.native.is_some()
}
