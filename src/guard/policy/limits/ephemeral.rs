//! Extends `database.primary` to the databases without a volume, each pod of which has the only copy of its data.

use crate::guard::policy::accepted_risks::is_accepted;
use crate::guard::policy::accepted_risks::reason::Reason as Risk;
use crate::guard::policy::context::{LimitContext, ReachedGroup};
use crate::guard::policy::{Reason, Violation};
use crate::model::assessment::ephemeral_engine;
use crate::model::inventory::ACCEPT_RISK;

pub(super) fn primary(context: &LimitContext<'_>) -> Vec<Violation> {
    let mut violations = super::database::primary(context);
    if context.policy.has_database_limits() {
        violations.extend(context.reached.iter().filter_map(|reached| violation(context, reached)));
    }
    violations
}

fn violation(context: &LimitContext<'_>, reached: &ReachedGroup<'_>) -> Option<Violation> {
    let (inventory, id) = (context.inventory(), reached.impact.group);
    let engine = ephemeral_engine(inventory, reached.group)?;
    let risk = Risk::DataNotPersistent;
    if reached.impact.lost == 0 || is_accepted(inventory, id, risk, context.case.now) {
        return None;
    }
    Some(Violation {
        group: Some(id),
        message: format!(
            "the experiment can take down {}, which runs {engine} without a standby and without a PersistentVolumeClaim, so its data goes with its pod",
            reached.group
        ),
        remedy: format!(
            "if its data may be lost, give it the annotation `{ACCEPT_RISK}{}: YYYY-MM-DD REASON`",
            risk.name()
        )
        .into(),
        ..context.violation(Reason::PrimaryAtRisk, "database.primary")
    })
}
