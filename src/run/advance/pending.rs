//! The `Pending` phase: adds the finalizer, so that the run cannot be deleted before it is closed,
//! and waits for approval.

use std::time::Duration;

use super::turn::Turn;
use crate::run::effect::Effect;
use crate::run::spec::status::PhaseWord;
use crate::run::state::due;

/// Polling interval while waiting for the finalizer or for approval.
const AGAIN: Duration = Duration::from_secs(1);

pub(super) fn step(turn: &mut Turn<'_>) {
    let due = due(&turn.run.spec, turn.run.created);
    let late = turn.since(Some(due)) > turn.plan.starting_deadline;
    // A dry run needs no approval: the approver may want to see what would be hit.
    let unapproved = turn.run.unapproved && !turn.run.spec.dry_run;
    if late && unapproved {
        turn.skip("NotApproved", "not approved before the starting deadline");
    } else if late {
        turn.skip("TooLate", "missed the starting deadline");
    } else if !turn.run.held {
        turn.ask(Effect::Hold);
        turn.wait(AGAIN);
    } else if unapproved {
        turn.wait(AGAIN);
    } else {
        turn.enter(PhaseWord::Preflight, "started");
    }
}
