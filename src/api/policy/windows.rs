//! API types for `spec.windows` of a BlastRadiusPolicy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::{DurationString, Rfc3339Time};

/// Times at which chaos is allowed. A schedule is not checked when it is created; each of its runs
/// is checked when it starts.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct WindowsSpec {
    /// IANA time zone for the allowed hours and the blackout schedules. Defaults to `UTC`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) time_zone: Option<String>,
    /// Hours during which chaos is allowed. Defaults to all hours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) allow: Option<Vec<Hours>>,
    /// Periods during which no chaos may run. An experiment must not overlap one, even partly.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) blackouts: Vec<BlackoutSpec>,
}

/// A time range on some days of the week.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Hours {
    /// Days of the week. Defaults to every day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 7))]
    pub(crate) days: Option<Vec<Day>>,
    /// Start time, such as `09:00`.
    #[schemars(regex(pattern = r"^([01][0-9]|2[0-3]):[0-5][0-9]$"), length(max = 5))]
    pub(crate) from: String,
    /// End time, such as `16:00`. `24:00` is the end of the day. A time at or before `from` refers
    /// to the next day.
    #[schemars(regex(pattern = r"^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$"), length(max = 5))]
    pub(crate) to: String,
}

/// A day of the week.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Day {
    /// Monday.
    Mon,
    /// Tuesday.
    Tue,
    /// Wednesday.
    Wed,
    /// Thursday.
    Thu,
    /// Friday.
    Fri,
    /// Saturday.
    Sat,
    /// Sunday.
    Sun,
}

/// A period during which no chaos may run. It is recurring (`schedule` and `duration`), one-time
/// (`from` and `to`), or follows the database's backup schedule (`fromDatabaseBackups`).
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "(has(self.schedule) ? 1 : 0) + (has(self.from) || has(self.to) ? 1 : 0) + (has(self.fromDatabaseBackups) && self.fromDatabaseBackups ? 1 : 0) == 1",
    "message": "exactly one of schedule and duration, from and to, or fromDatabaseBackups: true must be set",
}, {
    "rule": "!has(self.schedule) || has(self.duration)",
    "message": "duration is required when schedule is set",
}, {
    "rule": "has(self.from) == has(self.to)",
    "message": "from and to must be set together",
}]))]
pub(crate) struct BlackoutSpec {
    /// Name of the blackout, shown in messages.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: String,
    /// Start of a recurring blackout, as a five-field cron expression such as `0 0 28 * *`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 256))]
    pub(crate) schedule: Option<String>,
    /// Duration of a recurring blackout. With `fromDatabaseBackups`, the assumed duration of a
    /// backup, which defaults to 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) duration: Option<DurationString>,
    /// Start of a one-time blackout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) from: Option<Rfc3339Time>,
    /// End of a one-time blackout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) to: Option<Rfc3339Time>,
    /// If true, the blackout is in effect while a backup is due to be running according to the
    /// database's own backup schedules.
    #[serde(default)]
    pub(crate) from_database_backups: bool,
    /// If true, experiments that are running when the blackout starts are stopped.
    #[serde(default)]
    pub(crate) halt_running: bool,
}
