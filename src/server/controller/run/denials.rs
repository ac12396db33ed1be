//! Adds the runs that a policy denies to the history of denials. The webhook cannot, because it sees at most a dry run
//! of their faults.

use jiff::Timestamp;

use crate::api::common::values::Rfc3339Time;
use crate::api::history::DenialRecord;
use crate::base::advice::StoredAdvice;
use crate::base::identity::REQUESTER;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::Verdict;
use crate::guard::policy::Violation;
use crate::run::observed::TargetingErrorReason;
use crate::run::sanctioned::KIND;
use crate::server::webhook::denial_history::DenialHistory;
use crate::server::webhook::denials::denial_record;

/// The history, unless that is turned off.
#[derive(Default)]
pub(super) struct RunDenials(pub(super) Option<DenialHistory>);

impl RunDenials {
    /// Records the violations that deny a run, or else those that would without Audit mode.
    pub(super) fn record(&self, loaded: &LoadedRun, violations: &[Violation], now: Timestamp) {
        let request = Request::create(Object::clone(&loaded.stored.object), User::named(""));
        let verdict = Verdict::of(&request, violations.to_vec());
        let Some(of_request) = denial_record(&request, &verdict, now) else {
            return;
        };
        let denial = DenialRecord {
            audit: of_request.audit,
            reasons: of_request.reasons,
            policies: of_request.policies,
            remedy: of_request.remedy,
            ..denial_of(loaded, &of_request.message, now)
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
        remedy: StoredAdvice::default(),
    }
}
