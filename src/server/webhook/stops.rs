//! Makes sure that chaos is not admitted during an EmergencyStop that the watch has missed.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use kube::Client;
use tokio::time::Instant;

use super::deadline::within;
use crate::api::policy::GROUP;
use crate::base::advice::{advice, command};
use crate::base::request::Request;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::{EMERGENCY_STOP, list_all};
use crate::guard::judge::{Verdict, policy_independent};
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::{ActiveStop, Inventory};

/// Time for which a list that agreed with the cache vouches for it.
const MAX_AGE: Duration = Duration::from_secs(1);
/// Timeout of the list. If it fails, the cache decides.
const LIST_TIMEOUT: Duration = Duration::from_millis(500);

/// Lists the EmergencyStops before chaos is admitted, at most once a second.
pub(crate) struct StopCheck {
    client: DynamicClient,
    agreed_at: Mutex<Option<Instant>>,
}

impl StopCheck {
    pub(crate) fn new(client: Client) -> Self {
        Self { client: DynamicClient::new(client), agreed_at: Mutex::default() }
    }

    /// Returns the inventory with the current stops, if it lacks any of them.
    pub(super) async fn with_missed(&self, inventory: &Inventory) -> Option<Inventory> {
        let agreed_at = || self.agreed_at.lock().unwrap_or_else(PoisonError::into_inner);
        if agreed_at().is_some_and(|at| at.elapsed() < MAX_AGE) {
            return None;
        }
        let started = Instant::now();
        let listed = within(LIST_TIMEOUT, list_all(&self.client, EMERGENCY_STOP)).await;
        let listed = listed.into_iter().flatten().flatten();
        let stops: Vec<ActiveStop> = listed.map(|it| ActiveStop::read(&it)).collect();
        if stops.iter().all(|it| inventory.stops().contains(it)) {
            *agreed_at() = Some(started);
            return None;
        }
        Some(inventory.with_stops(stops))
    }
}

/// Returns the denial of chaos while it is unknown whether a stop is in force.
pub(super) fn denial_if_unknown(request: &Request, inventory: &Inventory) -> Option<Verdict> {
    let error = inventory.list_error(GROUP, EMERGENCY_STOP)?;
    let message =
        format!("an EmergencyStop may be in force, because they cannot be listed: {error}");
    let violation = Violation {
        remedy: advice!["run ", command!("firebreak doctor"), ", which prints the fix"],
        ..policy_independent(Reason::InventoryUnavailable, &message)
    };
    Some(Verdict::of(request, vec![violation]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::judge::Decision;
    use crate::model::inventory::ClusterCache;

    #[test]
    fn request_is_denied_only_while_stops_cannot_be_listed() {
        let request = Request::eviction("shop", "orders-1").unwrap();
        let mut cache = ClusterCache::default();
        assert!(denial_if_unknown(&request, &cache.inventory()).is_none());
        cache.set_list_error(GROUP, EMERGENCY_STOP, Some("forbidden".to_owned()));
        assert_eq!(
            denial_if_unknown(&request, &cache.inventory()).unwrap().decision,
            Decision::Deny
        );
    }
}
