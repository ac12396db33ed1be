//! Previews the validating webhook's verdict on the runs of a scenario.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::cli::windows::Held;
use crate::k8s::account;
use crate::manifests::NAMESPACE;
use crate::policy::Enforcement;
use crate::run::sanctioned::Sanctioned;
use crate::webhook::run::foreseen;

/// Maximum number of denial reasons to report.
const TOLD: usize = 4;

/// Returns the reasons that the webhook would deny the experiment's runs. Empty if it would admit
/// them.
///
/// # Errors
/// Returns a message if the experiment has nothing to target.
pub fn denied(sanctioned: &Sanctioned, held: &Held, now: Timestamp) -> Result<Vec<String>, String> {
    if sanctioned.template.is_none() {
        return Err("the experiment has no chaos object".to_owned());
    }
    let cluster = (&held.inventory, &held.policies);
    let foreseen = foreseen((sanctioned, &account(NAMESPACE)), cluster, now)?;
    let denying = foreseen.violations.iter();
    let denying =
        denying.filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    let reasons: BTreeSet<String> = denying
        .map(|it| {
            let said = [it.message.as_str(), it.remedy.as_str()];
            let said: Vec<&str> = said.into_iter().filter(|it| !it.is_empty()).collect();
            format!("{}: {}", it.word(), said.join(", "))
        })
        .collect();
    let more = reasons.len().saturating_sub(TOLD);
    let mut told: Vec<String> = reasons.into_iter().take(TOLD).collect();
    if more > 0 {
        told.push(format!("and {more} more"));
    }
    Ok(told)
}
