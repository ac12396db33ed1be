//! What a run that takes the primary away must show before it counts as the test of a failover.

use super::plan::InjectionEvidence;
use crate::api::experiment::status::ExperimentRunStatus;

/// Why a run that took the primary away, and has passed, proves no failover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shortfall {
    SamePrimary,
    WritesNotMeasured,
}

impl Shortfall {
    /// Returns what a run lacks, if it took the primary away.
    pub(super) fn of(
        evidence: InjectionEvidence,
        status: &ExperimentRunStatus,
        has_measured_writes: bool,
    ) -> Option<Self> {
        // The faults that show in their pods are those that take a member away.
        if evidence != InjectionEvidence::Pods || !hits_primary(status) {
            return None;
        }

        let has_new_primary = status.worst.is_some_and(|worst| worst.role_change_seconds.is_some());
        if !has_measured_writes {
            Some(Self::WritesNotMeasured)
        } else if has_new_primary {
            None
        } else {
            Some(Self::SamePrimary)
        }
    }

    /// Returns that of a run which has ended with this reason.
    pub(crate) fn from_reason(reason: &str) -> Option<Self> {
        let all = [Self::SamePrimary, Self::WritesNotMeasured];
        all.into_iter().find(|shortfall| shortfall.reason() == reason)
    }

    pub(super) fn reason(self) -> &'static str {
        match self {
            Self::SamePrimary => "RecoveredWithoutFailover",
            Self::WritesNotMeasured => "WritesNotMeasured",
        }
    }

    pub(super) fn message(self, status: &ExperimentRunStatus) -> String {
        if self == Self::SamePrimary {
            return "no other member took over, so the run shows a restart and not a failover"
                .to_owned();
        }

        let mut message = "lost writes were not measured, so the run proves no failover; that needs an sql probe with mode: WriteThenRead in safety.probes".to_owned();
        if let Some(cause) = status.default_probe.as_ref().and_then(|probe| probe.message.as_ref())
        {
            message = format!("{message}; the default probe was left out, because {cause}");
        }
        message
    }
}

/// Whether a run is aimed at a pod that was known to be the primary.
pub(super) fn hits_primary(status: &ExperimentRunStatus) -> bool {
    status.primary_told && status.pinned.iter().flatten().any(|pod| pod.primary)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::InjectionEvidence::{Pods, ToolAlone};
    use super::*;

    fn status(is_primary: bool, role_change_seconds: Option<f64>) -> ExperimentRunStatus {
        let pod =
            json!({"namespace": "shop", "name": "orders-0", "uid": "a", "primary": is_primary});
        let worst = json!({"roleChangeSeconds": role_change_seconds});
        serde_json::from_value(json!({"primaryTold": true, "pinned": [pod], "worst": worst}))
            .unwrap()
    }

    #[test]
    fn failover_needs_another_primary_and_measured_writes() {
        let moved = status(true, Some(4.0));
        assert_eq!(Shortfall::of(Pods, &moved, true), None);
        assert_eq!(Shortfall::of(Pods, &moved, false), Some(Shortfall::WritesNotMeasured));

        let stayed = status(true, None);
        assert_eq!(Shortfall::of(Pods, &stayed, true), Some(Shortfall::SamePrimary));
    }

    #[test]
    fn other_runs_claim_no_failover() {
        assert_eq!(Shortfall::of(Pods, &status(false, None), false), None);
        assert_eq!(Shortfall::of(ToolAlone, &status(true, None), false), None);
    }
}
