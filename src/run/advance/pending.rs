//! A run that was just made: it is held, so that it is not gone before it is closed.

use std::time::Duration;

use super::turn::Turn;
use crate::run::effect::Effect;
use crate::run::spec::status::PhaseWord;
use crate::run::state::due;

/// How often a run is looked at that waits for somebody.
const AGAIN: Duration = Duration::from_secs(1);

pub(super) fn step(turn: &mut Turn<'_>) {
    let due = due(&turn.run.spec, turn.run.created);
    let late = turn.since(Some(due)) > turn.plan.starting_deadline;
    // Whoever is to agree may want to see what would be hit.
    let unapproved = turn.run.unapproved && !turn.run.spec.dry_run;
    if late && unapproved {
        turn.skip(
            "NotApproved",
            "nobody approved it before its starting deadline",
        );
    } else if late {
        turn.skip("TooLate", "its starting deadline has passed");
    } else if !turn.run.held {
        turn.ask(Effect::Hold);
        turn.wait(AGAIN);
    } else if unapproved {
        turn.wait(AGAIN);
    } else {
        turn.enter(PhaseWord::Preflight, "begun");
    }
}
