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

use crate::inventory::Inventory;
use crate::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use crate::k8s::view::ViewSource;
use crate::ledger::State;
use crate::ledger::{Reservation, settle};
use crate::telemetry::metrics::gauges::reservation_gauges;
use crate::telemetry::metrics::{Family, metrics};
use tokio::time::sleep_until;

/// Interval between passes while any ledger exists. Reservations expire without an event.
const RESYNC_INTERVAL: Duration = Duration::from_secs(5);
/// Minimum interval between passes, whose writes compete with those of admissions.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
/// Timeout of one pass. A request that hangs must not keep reservations in place forever.
const RECONCILE_TIMEOUT: Duration = Duration::from_secs(30);

/// Time at which this replica first saw each reservation, keyed by ledger, UID and `since`. Neither
/// the UID nor the time alone distinguishes two attempts of one request.
type FirstSeen = HashMap<(String, String, String), Instant>;

/// Keys of the reservations whose object has been seen.
type Observed = HashSet<(String, String, String)>;

/// Reconciles the ledgers until cancelled.
pub async fn run(store: Arc<dyn LedgerStore>, views: Arc<dyn ViewSource>) {
    let mut first_seen = FirstSeen::new();
    let mut ledgers = store.changes();
    let mut cluster = views.changes();
    let mut observed = Observed::new();
    let mut last_pass: Option<Instant> = None;
    let mut due = Some(Instant::now());
    loop {
        if due.is_some_and(|at| at <= Instant::now()) {
            let reconciling = reconcile(store.as_ref(), views.as_ref(), &mut first_seen, &observed);
            match timeout(RECONCILE_TIMEOUT, reconciling).await {
                Ok(Ok(())) => {}
                Ok(Err(refused)) => tracing::warn!(%refused, "failed to list ledgers"),
                Err(_) => tracing::warn!("ledger reconcile timed out after {RECONCILE_TIMEOUT:?}"),
            }
            observed.retain(|key| first_seen.contains_key(key));
            last_pass = Some(Instant::now());
            let is_idle = store.all_cached().is_some_and(|all| all.is_empty());
            due = (!is_idle).then(|| Instant::now() + RESYNC_INTERVAL);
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
        for it in ledger.reservations.iter_mut().filter(|it| it.state == State::Tentative) {
            if observed.contains(&reservation_key(name, it)) {
                it.state = State::Confirmed;
            }
        }
        let ledger = settle(&ledger, &inventory, age);
        if ledger != stored.ledger || ledger.reservations.is_empty() {
            let version = stored.version.clone();
            write_or_delete(store, name, &VersionedLedger { ledger, version }).await;
        }
    }
    Ok(())
}

fn reservation_key(name: &str, it: &Reservation) -> (String, String, String) {
    (name.to_owned(), it.uid.clone(), it.since.clone())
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
