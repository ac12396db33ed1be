//! Checks which kinds of fault a database has passed, and when.

use super::coverage::{Coverage, FaultKind};
use super::finding::{Findings, Proof};
use super::{Limits, Reason, Subject};
use crate::api::experiment::sanctioned::TargetRole;
use crate::api::experiment::status::RunOutcome;
use crate::base::advice::{Advice, advice, command};
use crate::model::assessment::age_of;

fn schedule() -> Advice {
    advice![
        "schedule these faults; ",
        command!("firebreak init suite"),
        " prints a suite to start with"
    ]
}

pub(super) fn check(
    subject: &Subject<'_>,
    coverage: &Result<Coverage<'_>, &str>,
    limits: Limits,
    findings: &mut Findings,
) {
    let mut results = match coverage {
        Ok(coverage) => coverage.last_runs(subject.id, subject.inventory),
        // The report says once that manifests have no runs.
        Err(_) if subject.inventory.is_from_manifests() => return,
        Err(cause) => {
            return findings.add(Reason::HistoryUnknown, *cause).fix(
                "read a live cluster with the ClusterRole firebreak-console, which may list ExperimentRuns and HistoryPages",
            );
        }
    };
    // A finding proposes the experiment for its first kind, which should be the mildest.
    results.sort_by_key(|(kind, _)| *kind != FaultKind::MemberLoss);
    let targets = if subject.group.size > 1 && !subject.primaries().is_empty() {
        TargetRole::Replicas
    } else {
        TargetRole::Any
    };
    for (kind, run) in results {
        let proof = match kind {
            FaultKind::Failover => Proof::Delete(TargetRole::Primary),
            FaultKind::MemberLoss => Proof::Delete(targets),
            FaultKind::Network => Proof::Partition(targets, 1),
            FaultKind::Node => Proof::Drain(1),
            FaultKind::Restore => Proof::Restore,
            FaultKind::Resources | FaultKind::Disk | FaultKind::Other => Proof::Library,
        };
        let (reason, evidence, fix) = match run {
            Some(run) if run.outcome != Some(RunOutcome::Passed) => (
                Reason::FaultFailed,
                format!("run {} did not pass at {} ({})", run.name, run.time.0, run.reason),
                advice![
                    "fix what ",
                    command!("firebreak status {}/{}", run.namespace, run.name),
                    " shows, and run it again"
                ],
            ),
            // The findings about backups cover restores.
            _ if kind == FaultKind::Restore
                || kind == FaultKind::Failover && subject.group.size < 2 =>
            {
                continue;
            }
            Some(run)
                if age_of(run.time.0, limits.now).is_some_and(|age| age <= limits.test_age) =>
            {
                continue;
            }
            Some(run) => {
                (Reason::FaultNotRecent, format!("last passed at {}", run.time.0), schedule())
            }
            None => (Reason::FaultNeverPassed, "no conclusive run".to_owned(), schedule()),
        };
        let name = kind.name();
        findings.add(reason, format!("{name}: {evidence}")).about(name).proof(proof).fix(fix);
    }
}
