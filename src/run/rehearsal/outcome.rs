//! The result of a rehearsal whose twin has settled, and still has its tables and extensions.

use super::Conclusion;
use crate::api::experiment::clients::{ClientsStatus, ObjectivesSpec};
use crate::api::experiment::status::RunOutcome;
use crate::run::clients::{ClientView, seconds};

/// What was done to the twin.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Tried<'t> {
    /// A change, with the parts of it that a twin cannot show.
    Change { left_out: &'t [String] },
    /// A fault, with the description of the twin's recovery.
    Fault { had_effect: bool, recovery: &'t str },
}

pub(crate) fn conclude(
    tried: Tried<'_>,
    clients: Option<&ClientsStatus>,
    objectives: ObjectivesSpec,
    databases: usize,
) -> Conclusion {
    if let Some(failure) = failure_of_client(clients, objectives) {
        return failure;
    }

    let passed = |reason, summary: String| {
        let message =
            format!("{summary} its {databases} databases have their tables and extensions");
        Conclusion::new(RunOutcome::Passed, reason, &message)
    };
    match tried {
        Tried::Change { left_out: [] } => {
            passed("RolledOut", "every member runs with the change, and".to_owned())
        }
        Tried::Change { left_out } => Conclusion::inconclusive(
            "PartlyTried",
            &format!("the rest works, but a twin cannot try {}", left_out.join(", ")),
        ),
        Tried::Fault { had_effect: true, recovery } => passed("Recovered", format!("{recovery};")),
        Tried::Fault { had_effect: false, .. } => Conclusion::inconclusive(
            "FaultNotObserved",
            "Chaos Mesh reports the fault, but neither the members nor the client showed an effect",
        ),
    }
}

fn failure_of_client(
    clients: Option<&ClientsStatus>,
    objectives: ObjectivesSpec,
) -> Option<Conclusion> {
    let writes = clients.and_then(|clients| clients.writes).unwrap_or_default();
    if writes.lost > 0
        && objectives.max_data_loss.is_none_or(|limit| seconds(writes.lost_seconds) > limit.0)
    {
        let message =
            format!("{} of {} acknowledged writes are lost", writes.lost, writes.acknowledged);
        return Some(Conclusion::failed("WritesLost", &message));
    }

    // The client's time for a write is mostly that of its login, so it says nothing about latency.
    let objectives = ObjectivesSpec { max_latency: None, ..objectives };
    let view = ClientView { objectives, measured: clients.cloned(), ..ClientView::default() };
    view.miss().map(|miss| Conclusion::failed(miss.reason, &miss.message))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::api::experiment::clients::WritesStatus;

    fn reason(tried: Tried<'_>, lost: u64, objectives: Value) -> &'static str {
        let writes =
            WritesStatus { acknowledged: 50, lost, lost_seconds: 2.0, members_compared: 3 };
        let clients = ClientsStatus {
            downtime_seconds: 12.0,
            writes: Some(writes),
            ..ClientsStatus::default()
        };
        conclude(tried, Some(&clients), serde_json::from_value(objectives).unwrap(), 2).reason
    }

    #[test]
    fn only_a_whole_change_or_a_fault_with_an_effect_passes() {
        for (tried, expected) in [
            (Tried::Change { left_out: &[] }, "RolledOut"),
            (Tried::Change { left_out: &["spec.backup".to_owned()] }, "PartlyTried"),
            (Tried::Fault { had_effect: true, recovery: "" }, "Recovered"),
            (Tried::Fault { had_effect: false, recovery: "" }, "FaultNotObserved"),
        ] {
            assert_eq!(reason(tried, 0, json!({})), expected);
        }
    }

    #[test]
    fn lost_writes_and_downtime_fail_beyond_their_objectives() {
        for (lost, objectives, expected) in [
            (1, json!({}), "WritesLost"),
            (1, json!({"maxDataLoss": "1s"}), "WritesLost"),
            (1, json!({"maxDataLoss": "3s"}), "Recovered"),
            (0, json!({"maxDowntime": "10s"}), "DowntimeExceeded"),
            (0, json!({"maxDowntime": "15s"}), "Recovered"),
        ] {
            let kill = Tried::Fault { had_effect: true, recovery: "" };
            assert_eq!(reason(kill, lost, objectives), expected);
        }
    }
}
