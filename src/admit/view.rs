//! The inputs of a verdict.

use std::sync::Arc;

use jiff::Timestamp;

use super::{Context, Occasion, admit};
use crate::base::advice::Advice;
use crate::base::request::Request;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::ledger::{Reservation, with_reservations};
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;

/// Snapshot of the cluster state and the policies.
#[derive(Debug, Clone)]
pub struct View {
    /// The cluster state. If it is unavailable, the inventory holds the reason.
    pub inventory: Arc<Inventory>,
    /// The policies and exemptions in force.
    pub policies: Arc<PolicySet>,
}

/// Judges a request with these reservations counted as live.
#[must_use]
pub fn judge_with_reservations(
    view: &View,
    request: &Request,
    now: Timestamp,
    others: &[Reservation],
) -> Verdict {
    warn_of_reservations(view.with_reservations(others).admit(request, now), others)
}

/// Adds the other reservations to a denial as warnings, since they may be its cause.
pub(crate) fn warn_of_reservations(mut verdict: Verdict, others: &[Reservation]) -> Verdict {
    if verdict.decision == Decision::Deny {
        verdict.warnings.extend(others.iter().map(|other| Advice::from(other.to_string())));
    }
    verdict
}

impl View {
    pub(crate) fn with_reservations(&self, reservations: &[Reservation]) -> Self {
        Self {
            inventory: Arc::new(with_reservations(&self.inventory, reservations)),
            policies: Arc::clone(&self.policies),
        }
    }

    /// Decides on a request to the API server.
    pub(crate) fn admit(&self, request: &Request, now: Timestamp) -> Verdict {
        let context = Context::new(Occasion::Apply, &self.inventory, &self.policies);
        admit(context, request, now)
    }
}
