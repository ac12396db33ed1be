//! Keeps an eviction that cannot succeed from starving those of the other members.
//!
//! A drain retries all its evictions at the same moment. If a PodDisruptionBudget holds the pod that comes first, its
//! eviction is reserved and then refused each time, and the others are denied for that reservation each time.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use super::reservations::JudgedRequest;
use crate::base::object::ObjectRef;
use crate::guard::judge::{Verdict, deny_under_policies};
use crate::guard::ledger::Reservation;
use crate::guard::policy::Reason;

/// Time for which a denied eviction is expected back. kubectl retries after five seconds.
const RETRY_INTERVAL: Duration = Duration::from_secs(12);

/// The evictions that this replica has just denied for nothing but a reservation.
#[derive(Default)]
pub(super) struct WaitingEvictions(Mutex<Vec<Waiting>>);

struct Waiting {
    ledgers: Vec<String>,
    pod: ObjectRef,
    since: Instant,
}

impl WaitingEvictions {
    fn current(&self) -> MutexGuard<'_, Vec<Waiting>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|waiting| waiting.since.elapsed() < RETRY_INTERVAL);
        all
    }

    /// Notes whether an eviction that was allowed by itself has to wait for the reservations in these ledgers.
    pub(super) fn note(
        &self,
        judged: JudgedRequest<'_>,
        eviction: &Reservation,
        ledgers: &[(String, String)],
        has_to_wait: bool,
    ) {
        if !is_real_eviction(judged) {
            return;
        }

        let mut all = self.current();
        all.retain(|waiting| waiting.pod != *eviction.holder());

        // Two held pods would otherwise keep each other from ever reaching the API server.
        if has_to_wait && eviction.holding_budget(&judged.view.inventory).is_none() {
            let ledgers = ledgers.iter().map(|(name, _)| name.clone()).collect();
            all.push(Waiting { ledgers, pod: eviction.holder().clone(), since: Instant::now() });
        }
    }

    /// Denies an eviction that the API server would refuse, if another one is waiting for the same ledger.
    pub(super) fn denial(
        &self,
        judged: JudgedRequest<'_>,
        eviction: &Reservation,
        ledgers: &[(String, String)],
    ) -> Option<Verdict> {
        if !is_real_eviction(judged) {
            return None;
        }

        let is_rival = |waiting: &&Waiting| {
            waiting.pod != *eviction.holder()
                && ledgers.iter().any(|(name, _)| waiting.ledgers.contains(name))
        };
        let rival = self.current().iter().find(is_rival)?.pod.name.clone();
        let budget = eviction.holding_budget(&judged.view.inventory)?;

        let message = format!(
            "PodDisruptionBudget {}/{} holds this pod, so the eviction of {rival} goes first",
            budget.namespace, budget.name
        );
        let mut denial = deny_under_policies(
            &judged.view.policies,
            judged.request,
            Reason::BudgetExceeded,
            &message,
        );
        for violation in &mut denial.violations {
            violation.remedy = "retry, as a drain does by itself".into();
        }
        Some(denial)
    }
}

/// A budget does not hold up the deletion of a pod.
fn is_real_eviction(judged: JudgedRequest<'_>) -> bool {
    judged.request.subresource == "eviction" && !judged.request.dry_run
}
