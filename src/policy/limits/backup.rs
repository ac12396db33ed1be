//! The limits on the backups that a database must have.

use super::database::{DatabaseContext, check_each_database};
use crate::assessment::Assessment;
use crate::policy::context::LimitContext;
use crate::policy::spec::limits::{BackupRule, OnUnknown};
use crate::policy::{BackupProblem, Enforcement, ReasonCode, Violation};

pub(super) fn backup(context: &LimitContext<'_>) -> Vec<Violation> {
    let checks: [fn(DatabaseContext<'_>) -> Option<Violation>; 3] = [
        |db| violation(db, BackupRule::check_age),
        |db| violation(db, BackupRule::check_point_in_time),
        |db| {
            violation(db, |rule, database| {
                rule.check_restore_test(database, db.context.case.inventory)
            })
        },
    ];
    let checks = checks.into_iter();
    checks.flat_map(|it| check_each_database(context, it)).collect()
}

fn violation<'a>(
    db: DatabaseContext<'a>,
    check: impl Fn(BackupRule, Assessment<'a>) -> Option<BackupProblem>,
) -> Option<Violation> {
    let case = db.context.case;
    let rule = db.limits.backup?;
    let problem = check(rule, Assessment::of_data(case.inventory, db.reached.group, case.now)?)?;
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
    use crate::inventory::{LogArchive, Unseen};
    use crate::policy::fixture::Fixture;

    #[test]
    fn latest_backup_must_be_recent() {
        let limits = json!({"database": {"backup": {"maxAge": "26h"}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(
            fixture.single_violation(&limits).message,
            "StatefulSet shop/ledger has no backup"
        );
        fixture.set_backup("2026-11-20T07:59:59Z");
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupStale);
        let message_has = |fixture: &Fixture, text: &str| {
            fixture.single_violation(&limits).message.contains(text)
        };
        assert!(message_has(&fixture, "no restore has been recorded"));
        fixture.database_mut().restored = Some("2026-11-01T00:00:00Z".parse().unwrap());
        assert!(message_has(&fixture, "the last successful restore was at 2026-11-01T00:00:00Z"));
        fixture.set_backup("2026-11-20T08:00:00Z");
        fixture.assert_satisfies(&limits);
        fixture.set_backup("2026-11-21T10:05:00Z");
        fixture.assert_satisfies(&limits);
        fixture.set_backup("2026-11-21T10:05:01Z");
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
    }

    #[test]
    fn point_in_time_recovery_can_be_required() {
        let limits = json!({"database": {"backup": {"requirePointInTime": true}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
        fixture.set_backup("2026-11-21T02:00:00Z");
        fixture.backup_facts().log = LogArchive::Off;
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupStale);
        fixture.backup_facts().log = LogArchive::Working;
        fixture.assert_satisfies(&limits);
        let until = |time: &str| LogArchive::Until(time.parse().unwrap());
        fixture.backup_facts().log = until("2026-11-21T09:00:00Z");
        fixture.assert_satisfies(&limits);
        fixture.backup_facts().log = until("2026-11-21T08:59:59Z");
        assert_eq!(fixture.single_violation(&limits).measured, "1h1s");
        let idle = json!({"requirePointInTime": true, "maxArchiveLag": "2h"});
        fixture.assert_satisfies(&json!({"database": {"backup": idle}}));
        fixture.backup_facts().log = until("2026-11-21T11:00:00Z");
        assert_eq!(fixture.single_violation(&limits).code(), ReasonCode::BackupUnknown);
    }

    #[test]
    fn on_unknown_sets_enforcement_for_unknown_backup() {
        let mut fixture = Fixture::database(3, 1);
        fixture.backup_facts().unseen =
            Some(Unseen::Other("its status reports no backups".to_owned()));
        let limits = |on_unknown: &str| json!({"database": {"backup": {"maxAge": "1h", "onUnknown": on_unknown}}});
        assert_eq!(fixture.single_violation(&limits("Deny")).enforcement, Enforcement::Deny);
        assert_eq!(fixture.single_violation(&limits("Warn")).enforcement, Enforcement::Warn);
        let audit = json!({"enforcement": "Audit", "limits": limits("Warn")});
        assert_eq!(fixture.violations(&audit)[0].enforcement, Enforcement::Audit);
        fixture.assert_satisfies(&limits("Allow"));
    }
}
