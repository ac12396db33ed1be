//! Status conditions, following the Kubernetes API conventions.

use jiff::{RoundMode, Timestamp, TimestampRound, Unit};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::values::Rfc3339Time;

/// One aspect of the current state of a resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Condition {
    /// Type of the condition, such as `Ready`.
    #[serde(rename = "type")]
    pub(crate) type_: String,
    /// Status of the condition: `True` or `False`.
    pub(crate) status: String,
    /// Machine-readable reason for the status.
    pub(crate) reason: String,
    /// Human-readable explanation of the status.
    pub(crate) message: String,
    /// Generation of the object that the condition was computed from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) observed_generation: Option<i64>,
    /// Time at which the status last changed.
    pub(crate) last_transition_time: Rfc3339Time,
}

impl Condition {
    /// Creates a condition whose last transition time is `now`.
    #[must_use]
    pub(crate) fn with_status(
        type_: &str,
        is_true: bool,
        reason: &str,
        message: &str,
        generation: Option<i64>,
        now: Timestamp,
    ) -> Self {
        // Kubernetes timestamps have a resolution of one second.
        let seconds = TimestampRound::new().smallest(Unit::Second);
        let now = now.round(seconds.mode(RoundMode::Trunc)).unwrap_or(now);
        Self {
            type_: type_.to_owned(),
            status: if is_true { "True" } else { "False" }.to_owned(),
            reason: reason.to_owned(),
            message: message.to_owned(),
            observed_generation: generation,
            last_transition_time: Rfc3339Time(now),
        }
    }

    /// Keeps the transition time of a previous condition that has the same type and status.
    #[must_use]
    pub(crate) fn preserve_transition_time(mut self, before: &[Self]) -> Self {
        let same = |old: &&Self| old.type_ == self.type_ && old.status == self.status;
        if let Some(old) = before.iter().find(same) {
            self.last_transition_time = old.last_transition_time;
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transition_time_changes_only_with_the_status() {
        let condition = |is_true: bool, second: i64| {
            let now = Timestamp::from_second(second).unwrap();
            Condition::with_status("Ready", is_true, "Said", "so", None, now)
        };
        let before = [condition(true, 1)];
        assert_eq!(condition(true, 9).preserve_transition_time(&before), condition(true, 1));
        assert_eq!(condition(false, 9).preserve_transition_time(&before), condition(false, 9));
    }
}
