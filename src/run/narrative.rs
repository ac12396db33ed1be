//! The phases, events and checks of a run as people read them. The stored phases are the same for
//! every fault, and earlier releases stored a check that had nothing to go by as `Good`.

use super::availability;
use super::history::read_experiment;
use super::plan::Plan;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::{
    CheckOutcome, CheckStatus, ExperimentRunStatus, RunPhase, TimelineEntry,
};
use crate::recover::network::NOT_IN_FORCE;

/// Event with which an instantaneous fault, such as a deletion, leaves `Reverting`.
pub(super) const NOTHING_TO_UNDO: &str = "nothing to undo; waiting for recovery";

const ALL_PASSED: &str = "all pre-flight checks passed";
const NO_ROLES: &str = "member roles are not reported";
const NO_LAG: &str = "replication lag is not reported";

/// The sentences of releases 0.2.0 and 0.1.0, whose runs have no other record of these facts.
const RELEASED_ALL_PASSED: [&str; 2] = [ALL_PASSED, "what must hold before holds"];
const RELEASED_NO_ROLES: [&str; 2] = [NO_ROLES, "nobody tells who takes writes"];
const RELEASED_NO_LAG: [&str; 2] = [NO_LAG, "nothing tells that replicas are behind"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// In effect until it is reverted.
    Lasting,
    /// Over as soon as it is injected.
    Instant,
    Restore,
}

/// The facts that the target of a run reports.
#[derive(Clone, Copy)]
pub(super) struct Reported {
    pub(super) roles: bool,
    pub(super) lag: bool,
}

impl Reported {
    /// Returns the reason why a check that found no problem could not have found one.
    pub(super) fn gap(self, check: &str, spec: &ExperimentRunSpec) -> Option<&'static str> {
        let target = spec.frozen.as_deref().and_then(|frozen| frozen.subject());
        let is_workload = target.is_some_and(|target| {
            matches!(target.kind_and_group().0, "StatefulSet" | "Deployment")
        });
        match check {
            "NoPrimary" | "SplitBrain" if !self.roles => Some(NO_ROLES),
            "Lagging" if !self.lag => Some(NO_LAG),
            "Unhealthy" if is_workload => Some("a workload reports no health beyond readiness"),
            _ => None,
        }
    }
}

/// Summarizes pre-flight checks that let a run start.
pub(crate) fn preflight_summary(checks: &[CheckStatus]) -> String {
    let checks = checks.iter().filter(|check| !is_remark(check));
    let (passed, unchecked): (Vec<_>, Vec<_>) =
        checks.partition(|check| check.result == CheckOutcome::Good);
    if unchecked.is_empty() {
        return ALL_PASSED.to_owned();
    }
    let subjects: Vec<&str> = unchecked.iter().map(|check| subject_of(&check.name)).collect();
    format!("pre-flight checks: {} passed; not checked: {}", passed.len(), subjects.join(", "))
}

/// Says what a check looks at. Its name is that of the problem, which would read as a finding.
fn subject_of(check: &str) -> &str {
    match check {
        "NoPrimary" => "whether there is a primary",
        "SplitBrain" => "whether there are two primaries",
        "Lagging" => "replication lag",
        "Unhealthy" => "health beyond readiness",
        "ReplicationUnverified" => "whether the members replicate",
        other => other,
    }
}

/// Whether an entry of `status.checks` is a remark on the outcome instead of a check.
pub(crate) fn is_remark(check: &CheckStatus) -> bool {
    check.name == availability::CHECK
}

pub(crate) struct Narrative<'a> {
    spec: &'a ExperimentRunSpec,
    status: &'a ExperimentRunStatus,
    pub(crate) kind: FaultKind,
}

impl<'a> Narrative<'a> {
    pub(crate) fn new(spec: &'a ExperimentRunSpec, status: &'a ExperimentRunStatus) -> Self {
        let kind = match spec.frozen.as_deref() {
            Some(frozen) if frozen.restore().is_some() => FaultKind::Restore,
            Some(frozen)
                if read_experiment(frozen)
                    .is_some_and(|experiment| Plan::new(frozen, &experiment).lasts.is_none()) =>
            {
                FaultKind::Instant
            }
            Some(_) | None => FaultKind::Lasting,
        };
        Self { spec, status, kind }
    }

    /// Returns the name of the current phase.
    pub(crate) fn phase(&self) -> String {
        self.phase_name(self.status.phase)
    }

    pub(crate) fn phase_name(&self, phase: RunPhase) -> String {
        match (self.kind, phase) {
            (FaultKind::Restore, RunPhase::Injecting) => "Restoring".to_owned(),
            (FaultKind::Restore, RunPhase::Active) => "Checking".to_owned(),
            (FaultKind::Restore | FaultKind::Instant, RunPhase::Reverting) => "Cleanup".to_owned(),
            _ => format!("{phase:?}"),
        }
    }

    /// Returns the text of an entry of the timeline.
    pub(crate) fn event(&self, entry: &TimelineEntry) -> String {
        let status = self.status;
        let last_of_reverting = status
            .timeline
            .iter()
            .rfind(|other| other.phase == RunPhase::Reverting && status.recovery.is_some());
        if self.kind == FaultKind::Instant && last_of_reverting == Some(entry) {
            return NOTHING_TO_UNDO.to_owned();
        }
        match RELEASED_ALL_PASSED.iter().find_map(|claim| entry.what.strip_prefix(claim)) {
            Some(rest) => preflight_summary(&self.checks()) + rest,
            None => entry.what.clone(),
        }
    }

    /// Returns `status.checks`, with the result `Unknown` for each that had nothing to go by.
    pub(crate) fn checks(&self) -> Vec<CheckStatus> {
        let mut checks = self.status.checks.clone();
        let says = |texts: [&str; 2]| checks.iter().any(|check| texts.contains(&&*check.seen));
        let reported = Reported { roles: !says(RELEASED_NO_ROLES), lag: !says(RELEASED_NO_LAG) };
        for check in &mut checks {
            if check.result == CheckOutcome::Good
                && let Some(gap) = reported.gap(&check.name, self.spec)
            {
                (check.result, check.seen) = (CheckOutcome::Unknown, gap.to_owned());
            }
        }
        checks
    }

    pub(crate) fn checks_title(&self) -> &'static str {
        match self.kind {
            FaultKind::Restore => "Checks of the restored copy",
            FaultKind::Lasting | FaultKind::Instant => "Pre-flight checks",
        }
    }

    pub(crate) fn result_name(&self, check: &CheckStatus) -> &'static str {
        match check.result {
            CheckOutcome::Good => "Passed",
            CheckOutcome::Waiting if self.status.outcome.is_none() => "Waiting",
            CheckOutcome::Bad | CheckOutcome::Waiting => "Failed",
            CheckOutcome::Unknown if check.seen.starts_with(NOT_IN_FORCE) => "Warning",
            CheckOutcome::Unknown => "Not checked",
        }
    }
}
