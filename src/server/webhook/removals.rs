//! What a replica does about the removal of a member when it cannot rely on the ledger.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use super::reservations::JudgedRequest;
use crate::admit::view::View;
use crate::base::advice::Advice;
use crate::base::request::Request;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::{Decision, Verdict, deny_under_policies};
use crate::guard::ledger::{Ledger, Reservation};
use crate::guard::policy::Enforcement;
use crate::guard::policy::{Reason, override_command};
use crate::model::inventory::{CLAIM, Inventory, PodId};

/// The removals that this replica has just admitted.
#[derive(Default)]
pub(super) struct AdmittedRemovals(Mutex<Vec<Admitted>>);

struct Admitted {
    ledger: String,
    reservation: Reservation,
    at: Instant,
    /// For how long it counts while the cache is current.
    period: Duration,
}

/// Time for which a removal is remembered, in case the cache turns out to have been stale since.
const MEMORY: Duration = Duration::from_hours(1);

impl AdmittedRemovals {
    fn lock(&self) -> MutexGuard<'_, Vec<Admitted>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn add(&self, ledger: &str, reservation: &Reservation, period: Duration) {
        let mut all = self.lock();
        all.retain(|admitted| {
            let is_retried =
                admitted.ledger == ledger && admitted.reservation.holder() == reservation.holder();
            !is_retried && admitted.at.elapsed() < MEMORY
        });

        let (ledger, reservation) = (ledger.to_owned(), reservation.clone());
        all.push(Admitted { ledger, reservation, at: Instant::now(), period });
    }

    /// Returns those that belong into a ledger. A stale cache shows none that was admitted since it fell silent.
    pub(super) fn of(&self, ledger: &str, inventory: &Inventory) -> Ledger {
        let stale_for = inventory.stale_for().unwrap_or_default();
        let all = self.lock();
        let current = all.iter().filter(|admitted| {
            admitted.ledger == ledger && admitted.at.elapsed() < admitted.period + stale_for
        });
        Ledger {
            reservations: current.map(|admitted| admitted.reservation.clone()).collect(),
            ..Ledger::default()
        }
    }
}

/// Asks for a retry of a removal that could not be reserved, if its verdict depends on the other members. Another
/// replica may be admitting their removal at this moment.
pub(super) fn denial_without_reservation(
    judged: JudgedRequest<'_>,
    removal: &Reservation,
    cause: &str,
) -> Option<Verdict> {
    let JudgedRequest { view, request, now, .. } = judged;
    let member = removal.removed_member(&view.inventory)?;
    let pod = view.inventory.pod(member);
    let has_fault =
        view.inventory.active().iter().any(|active| active.lives_in(member, &view.inventory));
    if !pod.healthy || has_fault {
        return None;
    }
    let group = view.inventory.group(pod.group);
    let others: Vec<PodId> =
        group.members.iter().copied().filter(|other| *other != member).collect();
    let mut inventory = Inventory::clone(&view.inventory);
    inventory.mark_unhealthy(&others);
    // An override, a policy in Audit mode and a lone member give the same answer with or without the others.
    let alone = View { inventory: Arc::new(inventory), policies: Arc::clone(&view.policies) };
    if alone.admit(request, now).decision != Decision::Deny {
        return None;
    }
    let message = format!(
        "another member of {group} may be going at the same time, because firebreak {cause}"
    );
    let mut denial =
        deny_under_policies(&view.policies, request, Reason::ReservationFailed, &message);
    for violation in &mut denial.violations {
        violation.remedy = Advice::run(
            "retry; if that does not end, on-call or an administrator can run this, and then remove one member at a time",
            override_command(group, request.target.kind == CLAIM),
        );
    }
    Some(denial)
}

/// Counts a denied eviction by its node, so that an alert can name the drain that waits.
pub(super) fn count_held_eviction(request: &Request, verdict: &Verdict, view: &View) {
    let inventory = view.inventory.or_last_known();
    let pod = inventory.find_pod(&request.target.namespace, &request.target.name);
    let (Some(pod), Some(violation)) = (pod, verdict.enforced(Enforcement::Deny).next()) else {
        return;
    };

    let pod = inventory.pod(pod);
    let group = inventory.group(violation.group.unwrap_or(pod.group));
    let database = format!("{} {}/{}", group.kind, group.namespace, group.name);
    let labels = [pod.node_name.as_str(), &group.namespace, &database, violation.reason_name()];
    metrics().count(Family::EvictionsDenied, &labels);
}
