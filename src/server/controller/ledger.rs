//! Ledger controller. Confirms reservations whose object has been observed, expires those whose
//! object never appeared, and releases finished ones once their victims have recovered.
//!
//! Safe to run on two replicas at once, because every write uses optimistic concurrency. Unchanged
//! ledgers are not written.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::{Instant, timeout};

use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::telemetry::metrics::gauges::reservation_gauges;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::ledger::{REFUSAL_TIMEOUT, RELEASE_TIMEOUT, Reservation, State, settle};
use crate::model::inventory::Inventory;
use tokio::time::sleep_until;

/// Interval between passes while any ledger exists. Reservations expire without an event.
const RESYNC_INTERVAL: Duration = Duration::from_secs(5);
/// Minimum interval between passes, whose writes compete with those of admissions.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
/// Timeout of one pass. A request that hangs must not keep reservations in place forever.
const RECONCILE_TIMEOUT: Duration = Duration::from_secs(30);

/// The ledger, UID and `since` of a reservation, and whether it is being released. Neither the UID nor the
/// time alone distinguishes two attempts of one request.
type Key = (String, String, String, bool);

/// Time at which this replica first saw each reservation.
type FirstSeen = HashMap<Key, Instant>;

/// Keys of the reservations whose object has been seen.
type Observed = HashSet<Key>;

/// Reconciles the ledgers until cancelled. With a `client`, a removal that the API server has refused is
/// released early.
pub async fn run(
    store: Arc<dyn LedgerStore>,
    views: Arc<dyn ViewSource>,
    client: Option<DynamicClient>,
) {
    let mut first_seen = FirstSeen::new();
    let mut ledgers = store.changes();
    let mut cluster = views.changes();
    let mut observed = Observed::new();
    let mut last_pass: Option<Instant> = None;
    let mut due = Some(Instant::now());
    loop {
        if due.is_some_and(|at| at <= Instant::now()) {
            let reconciling = reconcile(
                store.as_ref(),
                views.as_ref(),
                client.as_ref(),
                &mut first_seen,
                &observed,
            );
            match timeout(RECONCILE_TIMEOUT, reconciling).await {
                Ok(Ok(())) => {}
                Ok(Err(refused)) => tracing::warn!(%refused, "failed to list ledgers"),
                Err(_) => tracing::warn!("ledger reconcile timed out after {RECONCILE_TIMEOUT:?}"),
            }
            observed.retain(|key| first_seen.contains_key(key));
            last_pass = Some(Instant::now());
            due = resync_interval(store.as_ref()).map(|interval| Instant::now() + interval);
        }
        tokio::select! {
            () = sleep_until(due.unwrap_or_else(Instant::now)), if due.is_some() => continue,
            () = ledgers.next() => {}
            () = cluster.next(), if due.is_some() => {}
        }
        if let Some(cached) = store.all_cached() {
            observe(&cached, &views.view(Timestamp::now()).inventory, &mut observed);
            due = last_pass.map(|at| at + MIN_INTERVAL);
        }
    }
}

/// Returns the time until the next pass, unless there is no ledger.
fn resync_interval(store: &dyn LedgerStore) -> Option<Duration> {
    let Some(all) = store.all_cached() else {
        return Some(RESYNC_INTERVAL);
    };
    let mut reservations = all.iter().flat_map(|(_, stored)| &stored.ledger.reservations);
    let awaits_removal = reservations.any(is_tentative_removal);
    (!all.is_empty()).then_some(if awaits_removal { MIN_INTERVAL / 2 } else { RESYNC_INTERVAL })
}

fn is_tentative_removal(reservation: &Reservation) -> bool {
    reservation.state == State::Tentative && reservation.removed_object().is_some()
}

/// Asks the API server whether a removal has happened, because the cache may be behind. Returns the state
/// of its reservation, or `None` if it was refused.
async fn verify_removal(
    client: &DynamicClient,
    reservation: &Reservation,
    is_overdue: bool,
) -> Option<State> {
    match client.find(&reservation.removed_object()?).await {
        // Another webhook may still be holding the request.
        Ok(Some(current)) if reservation.is_outstanding(&current) => {
            (!is_overdue).then_some(State::Tentative)
        }
        Ok(_) => Some(State::Confirmed),
        Err(_) => Some(State::Tentative),
    }
}

/// Remembers the tentative reservations whose object exists. It may be gone again before the next
/// pass, which would then wait for it to appear.
fn observe(ledgers: &[(String, VersionedLedger)], inventory: &Inventory, observed: &mut Observed) {
    for (name, stored) in ledgers {
        let reservations = stored.ledger.reservations.iter();
        let seen = reservations
            .filter(|it| it.state == State::Tentative && !it.is_unobserved_in(inventory));
        observed.extend(seen.map(|it| reservation_key(name, it)));
    }
}

async fn reconcile(
    store: &dyn LedgerStore,
    views: &dyn ViewSource,
    client: Option<&DynamicClient>,
    first_seen: &mut FirstSeen,
    observed: &Observed,
) -> Result<(), StoreError> {
    let stored_ledgers = match store.all_cached() {
        Some(cached) => cached,
        None => store.all().await?,
    };
    let ledgers = stored_ledgers.iter().map(|(_, stored)| &stored.ledger);
    metrics().replace(&[Family::Reservations], &reservation_gauges(ledgers));
    let inventory = views.view(Timestamp::now()).inventory;
    let now = Instant::now();
    let keys = stored_ledgers.iter().flat_map(|(name, stored)| {
        let reservations = stored.ledger.reservations.iter();
        reservations.map(|it| reservation_key(name, it))
    });
    *first_seen = keys
        .map(|key| {
            let since = first_seen.get(&key).copied().unwrap_or(now);
            (key, since)
        })
        .collect();
    for (name, stored) in &stored_ledgers {
        let age = |it: &Reservation| {
            let since = first_seen.get(&reservation_key(name, it)).copied().unwrap_or(now);
            now.saturating_duration_since(since)
        };
        let mut ledger = stored.ledger.clone();
        for reservation in std::mem::take(&mut ledger.reservations) {
            let state = match (reservation.state, client) {
                (_, Some(client))
                    if is_tentative_removal(&reservation)
                        && age(&reservation) >= REFUSAL_TIMEOUT =>
                {
                    let is_overdue = age(&reservation) >= reservation.refusal_timeout(&inventory);
                    verify_removal(client, &reservation, is_overdue).await
                }
                (State::Tentative, _)
                    if observed.contains(&reservation_key(name, &reservation)) =>
                {
                    Some(State::Confirmed)
                }
                (State::Releasing, _)
                    if age(&reservation) >= RELEASE_TIMEOUT
                        && inventory.unavailable().is_none() =>
                {
                    None
                }
                (state, _) => Some(state),
            };
            ledger.reservations.extend(state.map(|state| Reservation { state, ..reservation }));
        }
        let ledger = settle(&ledger, &inventory, age);
        if ledger != stored.ledger || ledger.reservations.is_empty() {
            let version = stored.version.clone();
            write_or_delete(store, name, &VersionedLedger { ledger, version }).await;
        }
    }
    Ok(())
}

fn reservation_key(name: &str, reservation: &Reservation) -> Key {
    let Reservation { uid, since, state, .. } = reservation;
    (name.to_owned(), uid.clone(), since.clone(), *state == State::Releasing)
}

/// Writes a ledger, or deletes it if it is empty. A conflict is left to the next pass.
async fn write_or_delete(store: &dyn LedgerStore, name: &str, stored: &VersionedLedger) {
    let result = if stored.ledger.reservations.is_empty() {
        store.remove(name, stored).await
    } else {
        store.write(name, stored).await
    };
    match result {
        Ok(()) | Err(StoreError::Conflict) => {}
        Err(StoreError::Failed(why)) => {
            tracing::warn!(ledger = name, why, "failed to update ledger");
        }
    }
}
