//! Confirms, expires and releases reservations according to the observed cluster state.
//!
//! This module never reads a wall clock: with clock skew, one replica would drop what another has
//! just added. Each replica measures for itself how long it has seen a reservation waiting.

use std::time::Duration;

use super::reservation::{Ledger, Reservation, State, pod_health};
use crate::guard::blast;
use crate::model::inventory::Inventory;

/// Time allowed for the object of a reservation to appear. Longer than the maximum webhook timeout
/// (30 s) plus the API request timeout (60 s).
pub const TENTATIVE_TIMEOUT: Duration = Duration::from_secs(95);

/// Time for which the victims of ended chaos are awaited. Verdicts count those that stay down in any case.
pub(crate) const RELEASE_TIMEOUT: Duration = Duration::from_mins(30);

/// Returns the ledger updated for the current cluster state. `waited` returns how long this process
/// has seen a reservation in the ledger.
#[must_use]
pub fn settle(
    ledger: &Ledger,
    inventory: &Inventory,
    waited: impl Fn(&Reservation) -> Duration,
) -> Ledger {
    if inventory.unavailable().is_some() {
        return ledger.clone();
    }
    let state = |it: &Reservation| next_state(it, ledger, inventory, waited(it));
    let retained = ledger.reservations.iter().filter_map(|it| {
        let state = state(it)?;
        Some(Reservation { state, ..it.clone() })
    });
    Ledger { of: ledger.of.clone(), healthy: ledger.healthy, reservations: retained.collect() }
}

/// Returns the next state of a reservation, or `None` if it is no longer needed. Once the object
/// has been observed, the reservation never simply times out, because the fault may still be in
/// effect.
fn next_state(
    reservation: &Reservation,
    ledger: &Ledger,
    inventory: &Inventory,
    waited: Duration,
) -> Option<State> {
    if reservation.is_removal() {
        if reservation.state != State::Releasing && waited < super::removal::REMOVAL_TIMEOUT {
            return Some(reservation.state);
        }
        return reservation.has_uncounted_voters(inventory).then_some(State::Releasing);
    }
    if reservation.is_unobserved_in(inventory) && waited < TENTATIVE_TIMEOUT {
        return Some(State::Tentative);
    }
    // If an update was never persisted, the old object is still live, and no other reservation
    // covers it any more.
    if inventory.is_live(reservation.holder()) {
        return Some(State::Confirmed);
    }
    let seen = inventory.has_chaos_object(reservation.holder());
    if reservation.state == State::Tentative && !seen {
        return None;
    }
    (!victims_recovered(reservation, ledger, inventory)).then_some(State::Releasing)
}

/// Whether the ledger's resource has as many healthy pods as before. Pods that were already down
/// are not awaited, since they may never return. Other resources that the experiment could hit have
/// their own ledgers.
///
/// If the earlier count was not recorded, everything the experiment could hit must be fully
/// healthy.
fn victims_recovered(reservation: &Reservation, ledger: &Ledger, inventory: &Inventory) -> bool {
    if let Some(before) = ledger.healthy {
        let now = pod_health(&ledger.of, inventory);
        return now.is_none_or(|(healthy, size)| healthy >= size.min(before));
    }
    let live = reservation.live(inventory);
    let blasts = live.experiments.iter();
    let mut impacts =
        blasts.flat_map(|active| blast::measure(&active.experiment, inventory).impacts);
    impacts.all(|impact| impact.healthy >= impact.size)
}
