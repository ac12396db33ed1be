//! The part of the guard on deletions that talks to the API server: it reads claims again before one is
//! deleted, and stores the records of the requests that take effect.

use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use k8s_openapi::api::core::v1::PersistentVolumeClaim;
use kube::api::{ListParams, ObjectMeta};
use kube::{Api, Client};

use super::deadline::within;
use super::outcome::OutcomeWatch;
use super::records::RecordWriter;
use crate::admit::deletion_record;
use crate::admit::view::View;
use crate::api::history::deletion::DeletionRecord;
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::Task;
use crate::guard::judge::{Decision, Verdict};
use crate::model::inventory::{CLAIM, ClaimState, DataVolume};

pub(super) const LIST_TIMEOUT: Duration = Duration::from_millis(1_500);

pub(crate) struct DataGuard {
    pub(super) client: Client,
    records: RecordWriter<DeletionRecord>,
}

impl DataGuard {
    /// Returns the guard, and adds the task that writes its records to `tasks`.
    pub(crate) fn start(client: Client, tasks: &mut Vec<Task>) -> Self {
        Self { records: RecordWriter::start(client.clone(), tasks), client }
    }

    /// Records a request if it is admitted, and a watch then sees its effect.
    pub(super) fn record(
        &self,
        request: &Request,
        verdict: &Verdict,
        view: &View,
        outcomes: &OutcomeWatch,
        now: Timestamp,
    ) {
        if verdict.decision == Decision::Deny || request.dry_run {
            return;
        }

        let records = deletion_record::records(request, verdict, view, now);
        if !records.is_empty() {
            let dependents = || deletion_record::dependents(request, &view.inventory);
            self.records.write_after(outcomes.expect(request, dependents), records);
        }
    }

    /// Returns another view if more of the database's claims are bound or being deleted than the cache shows.
    /// Operators and the garbage collector delete claims without a reservation.
    pub(super) async fn with_current_claims(&self, request: &Request, view: &View) -> Option<View> {
        let target = &request.target;
        (request.operation == Operation::Delete && target.kind == CLAIM).then_some(())?;
        let id = view.inventory.database_with_claim(&target.namespace, &target.name)?;
        let api = Api::<PersistentVolumeClaim>::namespaced(self.client.clone(), &target.namespace);
        let listed =
            within(LIST_TIMEOUT, api.list_metadata(&ListParams::default())).await.ok()?.ok()?;
        let state_of = |volume: &DataVolume| {
            let mut claims = listed.items.iter().map(|claim| &claim.metadata);
            current_state(
                volume.state,
                claims.find(|claim| claim.name.as_deref() == Some(volume.claim.as_str())),
            )
        };
        let is_behind =
            view.inventory.data(id)?.volumes.iter().any(|volume| state_of(volume) != volume.state);
        is_behind.then(|| View {
            inventory: Arc::new(view.inventory.with_claim_states(id, state_of)),
            policies: Arc::clone(&view.policies),
        })
    }
}

/// Returns the state of a claim that may have been bound or deleted since it was `cached`.
fn current_state(cached: ClaimState, listed: Option<&ObjectMeta>) -> ClaimState {
    let Some(claim) = listed.filter(|claim| claim.deletion_timestamp.is_none()) else {
        return ClaimState::Terminating;
    };
    let is_bound =
        claim.annotations.iter().any(|all| all.contains_key("pv.kubernetes.io/bind-completed"));
    if is_bound && cached == ClaimState::Empty { ClaimState::InUse } else { cached }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn claim_that_was_bound_since_it_was_cached_holds_data() {
        for (metadata, expected) in [
            (json!({}), ClaimState::Empty),
            (json!({"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}), ClaimState::InUse),
            (json!({"deletionTimestamp": "2026-11-21T10:00:00Z"}), ClaimState::Terminating),
        ] {
            let listed = serde_json::from_value(metadata).unwrap();
            assert_eq!(current_state(ClaimState::Empty, Some(&listed)), expected);
        }
    }
}
