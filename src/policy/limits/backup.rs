//! The limits on the backups that a database must have.

use super::database::{DatabaseContext, check_each_database};
use crate::policy::context::LimitContext;
use crate::policy::spec::limits::{BackupRule, OnUnknown};
use crate::policy::{BackupProblem, Enforcement, Freshness, ReasonCode, Violation};

pub(super) fn backup(context: &LimitContext<'_>) -> Vec<Violation> {
    let checks: [fn(DatabaseContext<'_>) -> Option<Violation>; 3] = [
        |db| violation(db, Freshness::check_age),
        |db| {
            let is_required = db.limits.backup?.require_point_in_time;
            is_required.then(|| violation(db, Freshness::check_point_in_time))?
        },
        |db| violation(db, Freshness::check_restore_test),
    ];
    let checks = checks.into_iter();
    checks.flat_map(|it| check_each_database(context, it)).collect()
}

fn violation<'a>(
    db: DatabaseContext<'a>,
    check: fn(Freshness<'a>, BackupRule) -> Option<BackupProblem>,
) -> Option<Violation> {
    let freshness = Freshness {
        inventory: db.context.case.inventory,
        group: db.reached.group,
        database: db.database,
        now: db.context.case.now,
    };
    let rule = db.limits.backup?;
    let problem = check(freshness, rule)?;
    let violation = db.violation(problem.reason, problem.limit);
    let enforcement = match (problem.reason, rule.on_unknown) {
        (ReasonCode::BackupUnknown, OnUnknown::Allow) => return None,
        (ReasonCode::BackupUnknown, OnUnknown::Warn) => {
            violation.enforcement.min(Enforcement::Warn)
        }
        _ => violation.enforcement,
    };
    Some(Violation {
        measured: problem.measured,
        permitted: problem.permitted,
        message: problem.message,
        remedy: problem.remedy.to_owned(),
        enforcement,
        ..violation
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::inventory::{LastBackup, LogArchive};
    use crate::policy::fixture::Fixture;

    #[test]
    fn latest_backup_must_be_recent() {
        let limits = json!({"database": {"backup": {"maxAge": "26h"}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(
            fixture.single_violation(&limits).message,
            "StatefulSet shop/ledger has no backup"
        );
        fixture.database_mut().backup = LastBackup::At("2026-11-20T07:59:59Z".parse().unwrap());
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupStale);
        let message_has = |fixture: &Fixture, text: &str| {
            fixture.single_violation(&limits).message.contains(text)
        };
        assert!(message_has(&fixture, "no restore has been recorded"));
        fixture.database_mut().restored = Some("2026-11-01T00:00:00Z".parse().unwrap());
        assert!(message_has(&fixture, "the last successful restore was at 2026-11-01T00:00:00Z"));
        fixture.database_mut().backup = LastBackup::At("2026-11-20T08:00:00Z".parse().unwrap());
        fixture.assert_satisfies(&limits);
        fixture.database_mut().backup = LastBackup::At("2026-11-21T10:05:00Z".parse().unwrap());
        fixture.assert_satisfies(&limits);
        fixture.database_mut().backup = LastBackup::At("2026-11-21T10:05:01Z".parse().unwrap());
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
    }

    #[test]
    fn point_in_time_recovery_can_be_required() {
        let limits = json!({"database": {"backup": {"requirePointInTime": true}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
        fixture.database_mut().recovery.log = LogArchive::Off;
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupStale);
        fixture.database_mut().recovery.log = LogArchive::Working;
        fixture.assert_satisfies(&limits);
        let until = |time: &str| LogArchive::Until(time.parse().unwrap());
        fixture.database_mut().recovery.log = until("2026-11-21T09:00:00Z");
        fixture.assert_satisfies(&limits);
        fixture.database_mut().recovery.log = until("2026-11-21T08:59:59Z");
        assert_eq!(fixture.single_violation(&limits).measured, "1h1s");
        let idle = json!({"requirePointInTime": true, "maxArchiveLag": "2h"});
        fixture.assert_satisfies(&json!({"database": {"backup": idle}}));
        fixture.database_mut().recovery.log = until("2026-11-21T11:00:00Z");
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
    }

    #[test]
    fn on_unknown_sets_enforcement_for_unknown_backup() {
        let mut fixture = Fixture::database(3, 1);
        fixture.database_mut().backup =
            LastBackup::Unknown("its status reports no backups".to_owned());
        let limits = |on_unknown: &str| json!({"database": {"backup": {"maxAge": "1h", "onUnknown": on_unknown}}});
        assert_eq!(fixture.single_violation(&limits("Deny")).enforcement, Enforcement::Deny);
        assert_eq!(fixture.single_violation(&limits("Warn")).enforcement, Enforcement::Warn);
        let audit = json!({"enforcement": "Audit", "limits": limits("Warn")});
        assert_eq!(fixture.violations(&audit)[0].enforcement, Enforcement::Audit);
        fixture.assert_satisfies(&limits("Allow"));
    }
}
