//! The `BackingUp` phase: requests one backup and waits for it.

use std::time::Duration;

use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::RunPhase;
use crate::run::effect::RunEffect;
use crate::run::observed::BackupState;

const POLL_INTERVAL: Duration = Duration::from_secs(5);

pub(super) fn step(transition: &mut Transition<'_>) {
    let late = transition.elapsed() > transition.plan.backup_within;
    match &transition.observed.backup {
        BackupState::At { finished, own: true } => {
            if let Some(backup) = &mut transition.next.backup {
                backup.finished_at = Some(Rfc3339Time(*finished));
            }
            transition.enter(RunPhase::Reserving, "backup completed");
        }
        BackupState::Failed(error) => transition.skip("BackupFailed", error),
        _ if late => transition.skip("BackupFailed", "timed out waiting for the backup"),
        BackupState::Running => transition.wait(POLL_INTERVAL),
        BackupState::At { own: false, .. } | BackupState::Never | BackupState::Unknown(_) => {
            transition.request(RunEffect::BackUp(transition.run.backup_name()));
            transition.wait(POLL_INTERVAL);
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::*;
    use crate::run::observed::Observation;

    #[test]
    fn backup_timeout_skips_run() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = RunPhase::BackingUp;
        let mut observed = observed(Observation::Seen(false));
        observed.backup = BackupState::Running;
        let timeout = run.plan.backup_within;
        let reasons = [timeout, timeout + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Rfc3339Time(now - ago));
            let mut transition = Transition::new(&run, &observed, now);
            step(&mut transition);
            transition.next.reason
        });
        assert_eq!(reasons, [None, Some("BackupFailed".to_owned())]);
    }
}
