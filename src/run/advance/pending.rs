//! The `Pending` phase: adds the finalizer, so that the run cannot be deleted before it is closed,
//! and waits for approval and for the check of its author.

use std::time::Duration;

use super::transition::Transition;
use crate::api::experiment::status::{CheckOutcome, RunPhase};
use crate::run::effect::RunEffect;
use crate::run::observed::TargetingErrorReason;
use crate::run::state::due;

/// Polling interval while waiting for the finalizer or for approval.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) fn step(transition: &mut Transition<'_>) {
    let due = due(&transition.run.spec, transition.run.created);
    let late = transition.since(Some(due)) > transition.plan.starting_deadline;
    // A dry run needs no approval: the approver may want to see what would be hit.
    let unapproved = transition.run.unapproved && !transition.run.spec.dry_run;
    let mut checks = transition.observed.checks.iter();
    let authorization = checks.find(|check| check.name == TargetingErrorReason::Denied.name());

    if let Some(denial) = authorization.filter(|check| late || check.result == CheckOutcome::Bad) {
        transition.skip(&denial.name, &denial.seen);
    } else if late && unapproved {
        transition.skip("NotApproved", "not approved before the starting deadline");
    } else if late {
        transition.skip("TooLate", "missed the starting deadline");
    } else if !transition.run.held {
        transition.request(RunEffect::Hold);
        transition.wait(POLL_INTERVAL);
    } else if unapproved || authorization.is_some() {
        transition.wait(POLL_INTERVAL);
    } else {
        transition.enter(RunPhase::Preflight, "started");
    }
}
