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

use crate::k8s::ledger_store::{Page, Refused, Store};
use crate::k8s::view::Outlook;
use crate::ledger::{Reservation, settle};
use crate::telemetry::metrics::gauges::reservations;
use crate::telemetry::metrics::{Family, metrics};

/// Interval between reconcile passes.
const EVERY: Duration = Duration::from_secs(5);

/// Timeout of one pass. A request that hangs must not keep reservations in place forever.
const LONGEST: Duration = Duration::from_secs(30);

/// Time at which this replica first saw each reservation, keyed by ledger, UID and `since`. Neither
/// the UID nor the time alone distinguishes two attempts of one request.
type Known = HashMap<(String, String, String), Instant>;

/// Reconciles the ledgers until cancelled.
pub async fn keep(store: Arc<dyn Store>, outlook: Arc<dyn Outlook>) {
    let mut known = Known::new();
    loop {
        let looked = pass(store.as_ref(), outlook.as_ref(), &mut known);
        match timeout(LONGEST, looked).await {
            Ok(Ok(())) => {}
            Ok(Err(refused)) => tracing::warn!(%refused, "failed to list ledgers"),
            Err(_) => tracing::warn!("ledger reconcile timed out after {LONGEST:?}"),
        }
        tokio::time::sleep(EVERY).await;
    }
}

async fn pass(store: &dyn Store, outlook: &dyn Outlook, known: &mut Known) -> Result<(), Refused> {
    let pages = store.all().await?;
    let ledgers = pages.iter().map(|(_, page)| &page.ledger);
    metrics().replace(&[Family::Reservations], &reservations(ledgers));
    let inventory = outlook.view(Timestamp::now()).inventory;
    let now = Instant::now();
    let keys = pages.iter().flat_map(|(name, page)| {
        let reservations = page.ledger.reservations.iter();
        reservations.map(|it| key(name, it))
    });
    *known = keys
        .map(|key| {
            let since = known.get(&key).copied().unwrap_or(now);
            (key, since)
        })
        .collect();
    for (name, page) in &pages {
        let waited = |it: &Reservation| {
            let since = known.get(&key(name, it)).copied().unwrap_or(now);
            now.saturating_duration_since(since)
        };
        let ledger = settle(&page.ledger, &inventory, waited);
        if ledger != page.ledger || ledger.reservations.is_empty() {
            let version = page.version.clone();
            put(store, name, &Page { ledger, version }).await;
        }
    }
    Ok(())
}

fn key(name: &str, it: &Reservation) -> (String, String, String) {
    (name.to_owned(), it.uid.clone(), it.since.clone())
}

/// Writes a ledger, or deletes it if it is empty. A conflict is left to the next pass.
async fn put(store: &dyn Store, name: &str, page: &Page) {
    let put = if page.ledger.reservations.is_empty() {
        store.remove(name, page).await
    } else {
        store.write(name, page).await
    };
    match put {
        Ok(()) | Err(Refused::Conflict) => {}
        Err(Refused::Failed(why)) => {
            tracing::warn!(ledger = name, why, "failed to update ledger");
        }
    }
}
