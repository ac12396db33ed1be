//! What becomes of reservations: they are confirmed, expire or are released, by what is seen in the
//! cluster.
//!
//! Nothing here reads a wall clock. Replicas whose clocks differ would drop what the other has just
//! entered; how long a reservation has been waiting is measured by whoever watches it.

use std::time::Duration;

use super::reservation::{Ledger, Reservation, State, healthy_of};
use crate::blast;
use crate::inventory::Inventory;

/// How long the object of a reservation may take to appear. Longer than a webhook may take (30 s) and an
/// API request (60 s).
pub const PATIENCE: Duration = Duration::from_secs(95);

/// The ledger as it should be, for what is in the cluster now. `waited` says how long this process has
/// seen a reservation there.
#[must_use]
pub fn settle(
    ledger: &Ledger,
    inventory: &Inventory,
    waited: impl Fn(&Reservation) -> Duration,
) -> Ledger {
    if inventory.unavailable().is_some() {
        return ledger.clone();
    }
    let state = |it: &Reservation| next(it, ledger, inventory, waited(it));
    let kept = ledger.reservations.iter().filter_map(|it| {
        let state = state(it)?;
        Some(Reservation {
            state,
            ..it.clone()
        })
    });
    Ledger {
        of: ledger.of.clone(),
        healthy: ledger.healthy,
        reservations: kept.collect(),
    }
}

/// What a reservation becomes; `None` when it is no longer needed. Time alone never ends one whose
/// object has been seen: the fault may still be there.
fn next(
    reservation: &Reservation,
    ledger: &Ledger,
    inventory: &Inventory,
    waited: Duration,
) -> Option<State> {
    if reservation.is_awaited_in(inventory) && waited < PATIENCE {
        return Some(State::Tentative);
    }
    // A change that never came leaves what it was to change, for which nothing else is reserved any more.
    if inventory.is_live(reservation.holder()) {
        return Some(State::Confirmed);
    }
    let seen = inventory.has_seen(reservation.holder());
    if reservation.state == State::Tentative && !seen {
        return None;
    }
    (!victims_are_back(reservation, ledger, inventory)).then_some(State::Releasing)
}

/// Whether as many pods of what the ledger is of are healthy as before: what was away already may never come back. Of
/// whatever else it could hit other ledgers tell. Where that was not written down, all that it could hit has to be whole.
fn victims_are_back(reservation: &Reservation, ledger: &Ledger, inventory: &Inventory) -> bool {
    if let Some(before) = ledger.healthy {
        let now = healthy_of(&ledger.of, inventory);
        return now.is_none_or(|(healthy, size)| healthy >= size.min(before));
    }
    let live = reservation.live(inventory);
    let blasts = live.experiments.iter();
    let mut impacts =
        blasts.flat_map(|active| blast::measure(&active.experiment, inventory).impacts);
    impacts.all(|impact| impact.healthy >= impact.size)
}
