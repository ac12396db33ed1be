//! Previews the validating webhook's verdict on the runs of a scenario.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::admit::account_in;
use crate::admit::policy_preview::preview_policies;
use crate::cli::inputs::windows::ClusterPolicies;
use crate::guard::policy::Enforcement;
use crate::run::sanctioned::CompiledExperiment;

/// Maximum number of denial reasons to report.
const MAX_REASONS: usize = 4;

/// Returns the reasons that the webhook would deny the experiment's runs. Empty if it would admit
/// them.
///
/// # Errors
/// Returns a message if the experiment has nothing to target.
pub(crate) fn denial_reasons(
    sanctioned: &CompiledExperiment,
    cluster_policies: &ClusterPolicies,
    now: Timestamp,
) -> Result<Vec<String>, String> {
    if sanctioned.spec.restore().is_some() {
        return Err("the experiment has no chaos object".to_owned());
    }
    let ClusterPolicies { inventory, policies, .. } = cluster_policies;
    let verdict = preview_policies(sanctioned, &account_in(inventory), inventory, policies, now)?;
    let denials = verdict.violations.iter();
    let denials =
        denials.filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    let reasons: BTreeSet<String> = denials
        .map(|it| {
            let remedy = it.remedy.gist().plain();
            let parts = [it.message.as_str(), &remedy];
            let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
            format!("{}: {}", it.reason_name(), parts.join(", "))
        })
        .collect();
    let omitted = reasons.len().saturating_sub(MAX_REASONS);
    let mut reported: Vec<String> = reasons.into_iter().take(MAX_REASONS).collect();
    if omitted > 0 {
        reported.push(format!("and {omitted} more"));
    }
    Ok(reported)
}
