//! Decides whether a finding is worse than one that the base of a change already had.

use super::row::Row;
use crate::risk::{Level, Reason, Severity, Topic};

/// Whether a finding is no worse than an earlier one. A step towards a fix often swaps a finding for a milder one.
pub(super) fn is_no_worse(row: &Row<'_>, (reason, level): (Reason, Level)) -> bool {
    let own = &row.finding;
    // No backup in sight is worse than one that may or may not hold the data.
    let weight = |reason: Reason, level: Level| {
        if (reason, level) == (Reason::BackupUnknown, Level::Open(Severity::Unknown)) {
            Level::Open(Severity::High)
        } else {
            level
        }
    };
    // Backups that are rare, untested or badly placed exist. To have none is another finding.
    if may_lack_backups(own.reason, own.level()) && !may_lack_backups(reason, level) {
        return false;
    }
    let is_related = own.reason == reason
        || own.reason.topic() == reason.topic()
            && reason.topic() != Topic::Other
            && (own.level() != level || reason.topic() == Reason::NoBackup.topic());
    is_related && weight(own.reason, own.level()) >= weight(reason, level)
}

/// Whether an open finding says that no more backups may be taken, or that none is usable.
fn may_lack_backups(reason: Reason, level: Level) -> bool {
    [Reason::NoBackup, Reason::BackupStale].contains(&reason) && level != Level::Accepted
        || (reason, level) == (Reason::BackupUnknown, Level::Open(Severity::Unknown))
}
