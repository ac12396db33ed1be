//! The limits on the backups that a database must have.

use jiff::Timestamp;

use crate::api::policy::limits::{BackupRule, OnUnknown};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::{BackupProblem, Enforcement, Policy, Reason, Violation};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, Inventory};

pub(super) fn backup(context: &LimitContext<'_>) -> Vec<Violation> {
    let case = context.case;
    context
        .reached
        .iter()
        .flat_map(|reached| {
            let violations =
                context.policy.backup_violations(reached.group, case.inventory, case.now);
            violations
                .into_iter()
                .map(|violation| Violation { group: Some(reached.impact.group), ..violation })
        })
        .collect()
}

impl Policy {
    /// Compares the assessment of a database with the limits on its backups.
    pub(crate) fn backup_violations(
        &self,
        group: &Group,
        inventory: &Inventory,
        now: Timestamp,
    ) -> Vec<Violation> {
        let rule = self.limits.database.as_ref().and_then(|limits| limits.backup);
        let Some((rule, database)) = rule.zip(Assessment::of_data(inventory, group, now)) else {
            return Vec::new();
        };
        let problems = [
            rule.check_age(database),
            rule.check_point_in_time(database),
            rule.check_restore_test(database, inventory),
        ];
        problems
            .into_iter()
            .flatten()
            .filter_map(|problem| violation(self, rule, problem))
            .collect()
    }
}

fn violation(policy: &Policy, rule: BackupRule, problem: BackupProblem) -> Option<Violation> {
    let enforcement = match (problem.reason, rule.on_unknown) {
        (Reason::BackupUnknown, OnUnknown::Allow) => return None,
        (Reason::BackupUnknown, OnUnknown::Warn) => policy.enforcement.min(Enforcement::Warn),
        _ => policy.enforcement,
    };
    Some(Violation {
        policy: policy.name.clone(),
        limit: problem.limit.to_owned(),
        measured: problem.measured,
        permitted: problem.permitted,
        message: problem.message,
        remedy: problem.remedy.into(),
        enforcement,
        ..Violation::new(problem.reason)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::guard::policy::fixture::Fixture;
    use crate::model::inventory::{LogArchive, Unseen};

    #[test]
    fn latest_backup_must_be_recent() {
        let limits = json!({"database": {"backup": {"maxAge": "26h"}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(
            fixture.single_violation(&limits).message,
            "StatefulSet shop/ledger has no backup"
        );
        fixture.set_backup("2026-11-20T07:59:59Z");
        assert_eq!(fixture.single_violation(&limits).reason, Reason::BackupStale);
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
        assert_eq!(fixture.single_violation(&limits).reason, Reason::BackupUnknown);
    }

    #[test]
    fn point_in_time_recovery_can_be_required() {
        let limits = json!({"database": {"backup": {"requirePointInTime": true}}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(fixture.single_violation(&limits).reason, Reason::BackupUnknown);
        fixture.set_backup("2026-11-21T02:00:00Z");
        fixture.backup_facts().log = LogArchive::Off;
        assert_eq!(fixture.single_violation(&limits).reason, Reason::BackupStale);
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
        assert_eq!(fixture.single_violation(&limits).reason, Reason::BackupUnknown);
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
