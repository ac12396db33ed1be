//! Adds the runs that a policy denies to the history of denials. The webhook cannot, because it sees at most a dry run
//! of their faults.

use jiff::Timestamp;

use crate::api::common::values::Rfc3339Time;
use crate::api::history::DenialRecord;
use crate::base::identity::REQUESTER;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::merge_violations;
use crate::guard::policy::{Enforcement, ReasonCode, Violation};
use crate::run::observed::TargetingErrorReason;
use crate::run::sanctioned::KIND;
use crate::server::webhook::denial_history::DenialHistory;

/// The history, unless that is turned off.
#[derive(Default)]
pub(super) struct RunDenials(pub(super) Option<DenialHistory>);

impl RunDenials {
    /// Records the violations that deny a run, or else those that would without Audit mode.
    pub(super) fn record(&self, loaded: &LoadedRun, violations: &[Violation], now: Timestamp) {
        let enforced = |enforcement: Enforcement| -> Vec<&Violation> {
            let open = violations.iter().filter(|violation| violation.exempted_by.is_none());
            open.filter(|violation| violation.enforcement == enforcement).collect()
        };
        let mut denying = enforced(Enforcement::Deny);
        let audit = denying.is_empty();
        if audit {
            denying = enforced(Enforcement::Audit);
            denying.retain(|violation| violation.code() != ReasonCode::SuspectedChaos);
        }
        if denying.is_empty() {
            return;
        }
        let merged = merge_violations(denying.iter().copied());
        let messages: Vec<&str> = merged.iter().map(|own| own.violation.message.as_str()).collect();
        let policies = denying.iter().map(|violation| violation.policy.clone());
        let denial = DenialRecord {
            audit,
            reasons: denying.iter().map(|violation| violation.reason_name().to_owned()).collect(),
            policies: policies.filter(|policy| !policy.is_empty()).collect(),
            ..denial_of(loaded, &messages.join("; "), now)
        };
        self.add(loaded, denial);
    }

    /// Records that a policy has denied a run for a cause other than its fault.
    pub(super) fn record_refusal(
        &self,
        loaded: &LoadedRun,
        policy: &str,
        message: &str,
        now: Timestamp,
    ) {
        let denial =
            DenialRecord { policies: vec![policy.to_owned()], ..denial_of(loaded, message, now) };
        self.add(loaded, denial);
    }

    fn add(&self, loaded: &LoadedRun, denial: DenialRecord) {
        if let Some(history) = &self.0
            && !loaded.run.spec.dry_run
        {
            history.add(denial);
        }
    }
}

/// The record names the experiment, so that the denied runs of a schedule fold into one.
fn denial_of(loaded: &LoadedRun, message: &str, now: Timestamp) -> DenialRecord {
    DenialRecord {
        first: Rfc3339Time(now),
        last: Rfc3339Time(now),
        count: 1,
        user: loaded.stored.object.annotation(REQUESTER).unwrap_or("unknown").to_owned(),
        kind: KIND.to_owned(),
        namespace: loaded.run.namespace.clone(),
        name: loaded.stored.spec.experiment.clone(),
        audit: false,
        reasons: vec![TargetingErrorReason::Denied.name().to_owned()],
        policies: Vec::new(),
        message: format!("run {}: {message}", loaded.run.name),
    }
}
