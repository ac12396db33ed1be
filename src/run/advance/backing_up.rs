//! The `BackingUp` phase: requests one backup and waits for it.

use std::time::Duration;

use super::turn::Turn;
use crate::policy::spec::values::Moment;
use crate::run::effect::Effect;
use crate::run::observed::Backup;
use crate::run::spec::status::PhaseWord;

const LOOK: Duration = Duration::from_secs(5);

pub(super) fn step(turn: &mut Turn<'_>) {
    let late = turn.elapsed() > turn.plan.backup_within;
    match &turn.seen.backup {
        Backup::At {
            finished,
            own: true,
        } => {
            if let Some(taken) = &mut turn.next.backup {
                taken.finished_at = Some(Moment(*finished));
            }
            turn.enter(PhaseWord::Reserving, "backup completed");
        }
        Backup::Failed(why) => turn.skip("BackupFailed", why),
        _ if late => turn.skip("BackupFailed", "timed out waiting for the backup"),
        Backup::Running => turn.wait(LOOK),
        Backup::At { own: false, .. } | Backup::Never | Backup::Unknown(_) => {
            turn.ask(Effect::BackUp(turn.run.backup_name()));
            turn.wait(LOOK);
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::Sight;

    #[test]
    fn a_run_is_skipped_whose_backup_takes_longer_than_it_may() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = PhaseWord::BackingUp;
        let mut seen = seen(Sight::Seen(false));
        seen.backup = Backup::Running;
        let most = run.plan.backup_within;
        let reasons = [most, most + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Moment(now - ago));
            let mut turn = Turn::new(&run, &seen, now);
            step(&mut turn);
            turn.next.reason
        });
        assert_eq!(reasons, [None, Some("BackupFailed".to_owned())]);
    }
}
