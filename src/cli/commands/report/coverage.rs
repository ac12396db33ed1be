//! The last result of each kind of fault, as reports show it.

use serde::Serialize;

use crate::api::history::ReportedRun;
use crate::model::inventory::{GroupId, Inventory};
use crate::risk::Coverage;

/// The last conclusive run with one kind of fault, if there was one.
#[derive(Serialize)]
pub(crate) struct LastResult<'r> {
    kind: &'static str,
    pub(crate) run: Option<&'r ReportedRun>,
}

impl<'r> Coverage<'r> {
    /// Returns a result for each kind of fault that applies to a database.
    pub(crate) fn last_results(
        &self,
        group: GroupId,
        inventory: &Inventory,
    ) -> Vec<LastResult<'r>> {
        self.last_runs(group, inventory)
            .into_iter()
            .map(|(kind, run)| LastResult { kind: kind.name(), run })
            .collect()
    }
}
