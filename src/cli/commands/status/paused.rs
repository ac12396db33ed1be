//! The chaos that firebreak has paused. It stays paused until a user restarts it.

use serde::Serialize;

use crate::base::advice::Destination;
use crate::cli::terminal::columns::{columns, qualified};
use crate::run::state::STOP_REASON;
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::stop::{STOPPED_BY, StopMethod, restart_command};

/// A chaos object that a policy, an EmergencyStop or `firebreak stop` has paused.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct PausedRow {
    api_version: String,
    kind: String,
    namespace: String,
    name: String,
    by: String,
    reason: String,
    /// Command that restarts it.
    command: String,
}

impl PausedRow {
    pub(super) fn of(
        chaos: &ChaosObject<'_>,
        existing: &ExistingChaos<'_>,
        destination: &Destination,
    ) -> Option<Self> {
        let object = chaos.object;
        let own = chaos.reference();
        let row = Self {
            api_version: own.api_version(),
            kind: own.kind.clone(),
            namespace: own.namespace.clone(),
            name: own.name.clone(),
            by: object.annotation(STOPPED_BY)?.to_owned(),
            reason: object.annotation(STOP_REASON).unwrap_or_default().to_owned(),
            command: restart_command(chaos, existing)?.line(destination),
        };
        (!chaos.is_active && StopMethod::of(chaos).is_requested(object)).then_some(row)
    }
}

/// Renders the rows as a table, or nothing if there are none.
pub(super) fn render(rows: &[PausedRow]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let header = ["PAUSED", "KIND", "BY", "RESTART WITH", "REASON"].map(str::to_owned);
    let cells = rows.iter().cloned().map(|row| {
        [qualified(&row.namespace, &row.name), row.kind, row.by, row.command, row.reason]
    });
    columns(&[header].into_iter().chain(cells).collect::<Vec<_>>()) + "\n"
}
