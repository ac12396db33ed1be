//! Reports the policies that hold maintenance to their limits for chaos, and the overrides in force.

use serde_json::json;

use super::baseline::patch_policies;
use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::base::advice::advice;
use crate::guard::policy::{Enforcement, PolicySet};
use crate::model::inventory::Inventory;

pub(super) fn check_policies(observed: &Observation, policies: &PolicySet) -> Option<Finding> {
    observed.deletion_webhooks.as_ref().ok()?.first()?;
    let names: Vec<&str> = policies
        .policies()
        .iter()
        .filter(|policy| {
            policy.enforcement == Enforcement::Deny && policy.judges_maintenance_as_chaos()
        })
        .map(|policy| policy.name.as_str())
        .collect();
    (!names.is_empty()).then(|| {
        Check::Deletions
            .finding(Status::Note, "some policies judge evictions as chaos, so their windows, quotas and backup ages can block a drain")
            .fix(advice!["run ", patch_policies(&names, &json!({"drains": {"judgeAs": "Maintenance"}})), ", or make that change in Git"])
    })
}

pub(super) fn check_overrides(
    observed: &Observation,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<Finding> {
    policies
        .overrides(inventory, observed.now)
        .into_iter()
        .map(|own| {
            Check::Overrides.finding(Status::Problem, own.to_string()).fix(
                own.how_to_approve()
                    .unwrap_or_default()
                    .and(advice!["when the work is done, run ", own.end_command()]),
            )
        })
        .collect()
}
