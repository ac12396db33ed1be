//! A database that is down, as `databases`, `status` and the console show it. Its JSON form is a stable API.

use std::fmt::Write;

use jiff::Timestamp;
use serde::Serialize;

use crate::base::advice::{Destination, Piece};
use crate::base::object::escape_to_one_line;
use crate::cli::terminal::style::Paint;
use crate::model::inventory::{Group, Inventory};
use crate::risk::Downtime;

#[derive(Debug, Clone, Serialize)]
pub(crate) struct OutageReport {
    kind: String,
    namespace: String,
    name: String,
    unit: Option<String>,
    since: Option<Timestamp>,
    pub(crate) summary: String,
    causes: Vec<String>,
    /// The steps of the repair, as text and in pieces.
    steps: Vec<String>,
    advice: Vec<Vec<Piece>>,
}

/// The summary has an age, which changes while the outage does not.
impl PartialEq for OutageReport {
    fn eq(&self, other: &Self) -> bool {
        (&self.namespace, &self.name, &self.unit, self.since, &self.causes)
            == (&other.namespace, &other.name, &other.unit, other.since, &other.causes)
    }
}

impl OutageReport {
    /// Returns `None` for a database that serves, or is not known not to.
    pub(crate) fn of(
        inventory: &Inventory,
        group: &Group,
        now: Timestamp,
        destination: &Destination,
    ) -> Option<Self> {
        let Downtime { since, summary, causes, repair } = Downtime::of(inventory, group, now)?;
        Some(Self {
            kind: group.kind.to_string(),
            namespace: group.namespace.to_string(),
            name: group.name.to_string(),
            unit: (!group.unit.is_empty()).then(|| group.unit.to_string()),
            since,
            summary,
            causes,
            steps: repair.step_texts(destination),
            advice: repair.pieces(destination),
        })
    }

    pub(crate) fn text(&self) -> String {
        let Self { namespace, name, summary, .. } = self;
        let unit = self.unit.as_ref().map(|unit| format!(" ({unit})")).unwrap_or_default();
        let mut text = Paint::failure(&escape_to_one_line(&format!(
            "DOWN {namespace}/{name}{unit}: {summary}"
        ))) + "\n";

        let mut lines = self.causes.clone();
        if let [only] = self.steps.as_slice() {
            lines.push(format!("repair: {only}"));
        } else {
            lines.push("repair:".to_owned());
            lines
                .extend((1..).zip(&self.steps).map(|(number, step)| format!("  {number}. {step}")));
        }
        for line in lines {
            let _ = writeln!(text, "  {}", escape_to_one_line(&line));
        }
        text
    }
}
