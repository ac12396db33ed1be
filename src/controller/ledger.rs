//! Ledger controller. Confirms reservations whose object has been observed, expires those whose
//! object never appeared, and releases finished ones once their victims have recovered.
//!
//! Safe to run on two replicas at once, because every write uses optimistic concurrency. Unchanged
//! ledgers are not written.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::{Instant, timeout};

use crate::k8s::ledger_store::{LedgerStore, StoreError, VersionedLedger};
use crate::k8s::view::ViewSource;
use crate::ledger::{Reservation, settle};
use crate::telemetry::metrics::gauges::reservation_gauges;
use crate::telemetry::metrics::{Family, metrics};

/// Interval between reconcile passes.
const RECONCILE_INTERVAL: Duration = Duration::from_secs(5);

/// Timeout of one pass. A request that hangs must not keep reservations in place forever.
const RECONCILE_TIMEOUT: Duration = Duration::from_secs(30);

/// Time at which this replica first saw each reservation, keyed by ledger, UID and `since`. Neither
/// the UID nor the time alone distinguishes two attempts of one request.
type FirstSeen = HashMap<(String, String, String), Instant>;

/// Reconciles the ledgers until cancelled.
pub async fn run(store: Arc<dyn LedgerStore>, views: Arc<dyn ViewSource>) {
    let mut first_seen = FirstSeen::new();
    loop {
        let reconciling = reconcile(store.as_ref(), views.as_ref(), &mut first_seen);
        match timeout(RECONCILE_TIMEOUT, reconciling).await {
            Ok(Ok(())) => {}
            Ok(Err(refused)) => tracing::warn!(%refused, "failed to list ledgers"),
            Err(_) => tracing::warn!("ledger reconcile timed out after {RECONCILE_TIMEOUT:?}"),
        }
        tokio::time::sleep(RECONCILE_INTERVAL).await;
    }
}

async fn reconcile(
    store: &dyn LedgerStore,
    views: &dyn ViewSource,
    first_seen: &mut FirstSeen,
) -> Result<(), StoreError> {
    let stored_ledgers = store.all().await?;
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
            let since = first_seen
                .get(&reservation_key(name, it))
                .copied()
                .unwrap_or(now);
            now.saturating_duration_since(since)
        };
        let ledger = settle(&stored.ledger, &inventory, age);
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
