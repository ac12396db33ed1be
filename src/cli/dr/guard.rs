//! What the guard would say to the runs of a scenario.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::cli::windows::Held;
use crate::k8s::account;
use crate::manifests::NAMESPACE;
use crate::policy::Enforcement;
use crate::run::sanctioned::Sanctioned;
use crate::webhook::run::foreseen;

/// How many reasons are told.
const TOLD: usize = 4;

/// Why the guard would deny its runs; nothing where it would not.
///
/// # Errors
/// When there is nobody whom it could hit; a phrase.
pub fn denied(sanctioned: &Sanctioned, held: &Held, now: Timestamp) -> Result<Vec<String>, String> {
    if sanctioned.template.is_none() {
        return Err("it has no chaos object".to_owned());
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
