//! The remark on a run whose fault no probe watched. Such a run shows that the target recovered,
//! not that it kept serving.

use jiff::Timestamp;

use crate::api::common::condition::Condition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::{CheckOutcome, CheckStatus, ExperimentRunStatus};

/// The remark that accompanies the outcome.
pub(crate) const NOT_MEASURED: &str = "availability not measured";
/// Name of the entry in `status.checks` that holds the remark.
pub(super) const CHECK: &str = "Availability";
/// Type of the condition of an experiment whose last run has the remark.
const CONDITION: &str = "AvailabilityNotMeasured";
/// Text in the column `Availability` of `kubectl get`.
const COLUMN_TEXT: &str = "not measured";

/// Whether a run has finished a fault during which nothing probed the target. Only the probes and
/// circuit breakers of `safety` run at that time, and a `condition` probe sends no request.
pub(crate) fn is_unmeasured(spec: &ExperimentRunSpec, status: &ExperimentRunStatus) -> bool {
    let had_fault = status.outcome.is_some() && status.injected_at.is_some();
    had_fault
        && !status.has_default_probe()
        && spec.frozen.as_deref().is_some_and(|experiment| {
            let safety = &experiment.safety;
            experiment.restore().is_none()
                && safety.circuit_breakers.is_empty()
                && safety.probes.iter().all(|probe| probe.condition.is_some())
        })
}

/// Returns the message of a run, with the remark if it applies. Earlier releases did not store it.
pub(crate) fn message(spec: &ExperimentRunSpec, status: &ExperimentRunStatus) -> Option<String> {
    let stored = status.message.as_ref()?;
    let has_remark = status.checks.iter().any(|check| check.name == CHECK);
    Some(if is_unmeasured(spec, status) && !has_remark {
        format!("{stored}; {NOT_MEASURED}")
    } else {
        stored.clone()
    })
}

/// Stores the remark in the status of a run that has just got its outcome, if it applies.
pub(super) fn record(spec: &ExperimentRunSpec, status: &mut ExperimentRunStatus, now: Timestamp) {
    if is_unmeasured(spec, status) {
        status.message = message(spec, status);
        status.checks.push(CheckStatus {
            name: CHECK.to_owned(),
            result: CheckOutcome::Unknown,
            seen: COLUMN_TEXT.to_owned(),
            at: Rfc3339Time(now),
        });
    }
}

/// Stores the availability of a run whose probes were to measure it.
pub(super) fn record_measured(
    percent: Option<f64>,
    status: &mut ExperimentRunStatus,
    now: Timestamp,
) {
    let (result, seen) = match percent {
        Some(percent) => (CheckOutcome::Good, format!("{percent}%")),
        None => (CheckOutcome::Unknown, COLUMN_TEXT.to_owned()),
    };
    status.checks.retain(|check| check.name != CHECK);
    status.checks.push(CheckStatus { name: CHECK.to_owned(), result, seen, at: Rfc3339Time(now) });
}

/// Updates the conditions of an experiment for its last finished run.
pub(crate) fn update_conditions(
    conditions: &mut Vec<Condition>,
    spec: &ExperimentRunSpec,
    status: &ExperimentRunStatus,
    now: Timestamp,
) {
    let measured = status
        .checks
        .iter()
        .find(|check| check.name == CHECK && check.result == CheckOutcome::Good);
    let new = if is_unmeasured(spec, status) {
        Condition::with_status(CONDITION, true, "NoSafetyProbe", COLUMN_TEXT, None, now)
    } else if let Some(check) = measured {
        Condition::with_status(CONDITION, false, "Measured", &check.seen, None, now)
    } else {
        return conditions.retain(|condition| condition.type_ != CONDITION);
    };
    if conditions
        .iter()
        .all(|condition| condition.type_ != CONDITION || condition.message != new.message)
    {
        conditions.retain(|condition| condition.type_ != CONDITION);
        conditions.push(new);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn spec(section: &str, content: &Value) -> ExperimentRunSpec {
        let frozen = json!({"hypothesis": "it holds", section: content});
        serde_json::from_value(json!({"experiment": "drill", "frozen": frozen})).unwrap()
    }

    #[test]
    fn default_probe_measures_availability_unless_it_was_left_out() {
        for is_enabled in [true, false] {
            let status = json!({"outcome": "Passed", "injectedAt": NOW, "defaultProbe": {"enabled": is_enabled}});
            let status = serde_json::from_value(status).unwrap();
            assert_eq!(is_unmeasured(&spec("safety", &json!({})), &status), !is_enabled);
        }
    }

    #[test]
    fn only_a_fault_without_a_safety_probe_gets_the_remark() {
        let probes = json!({"probes": [{"name": "sql", "sql": {}}]});
        let mut conditions = Vec::new();
        for (spec, injected, expected) in [
            (spec("preflight", &probes), Some(NOW), true),
            (spec("recovery", &probes), Some(NOW), true),
            (spec("safety", &probes), Some(NOW), false),
            (spec("recovery", &probes), None, false),
            (spec("native", &json!({"restore": {}})), Some(NOW), false),
        ] {
            let status = json!({"outcome": "Passed", "message": "done", "injectedAt": injected});
            let mut status: ExperimentRunStatus = serde_json::from_value(status).unwrap();
            record(&spec, &mut status, NOW);
            update_conditions(&mut conditions, &spec, &status, NOW);
            let remarks = message(&spec, &status).unwrap().matches(NOT_MEASURED).count();
            let counts = [remarks, status.checks.len(), conditions.len()];
            assert_eq!(counts, [usize::from(expected); 3], "{spec:?}");
        }
    }
}
