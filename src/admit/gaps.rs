//! Finds what a preview leaves open: no policy denies the object, but only because it could not be judged.

use crate::base::object::ObjectRef;
use crate::chaos::{self, Lifetime, TOOL_GROUPS};
use crate::guard::judge::{Decision, Gap, Verdict};
use crate::guard::policy::{did_you_mean, has_unlisted_targets, nearest};
use crate::model::inventory::Inventory;

/// Returns the gap in the verdict on an object that is, or may be meant as, chaos.
pub(super) fn of_chaos(verdict: &Verdict, inventory: &Inventory) -> Option<Gap> {
    if verdict.passed.is_some() {
        return unknown_group(&verdict.subject).map(Gap::UnknownTool);
    }

    let assessed = verdict.assessment.as_ref()?;
    if has_unlisted_targets(&assessed.experiment, &assessed.blast, inventory) {
        return Some(Gap::PodsNotInFiles);
    }

    let mut faults = assessed.experiment.faults.iter();
    let selects_pods =
        faults.any(|fault| fault.pod_target().is_some() && fault.lifetime != Lifetime::Never);
    let has_no_target =
        assessed.experiment.declared && selects_pods && assessed.blast.candidates.is_empty();
    (has_no_target && verdict.decision != Decision::Deny).then_some(Gap::MatchesNoPods)
}

/// Describes an object that is meant as chaos, but has the API group of no chaos tool.
fn unknown_group(object: &ObjectRef) -> Option<String> {
    let ObjectRef { group, kind, .. } = object;
    if TOOL_GROUPS.contains(&group.as_str()) || chaos::has_reader(group, kind) {
        return None;
    }
    let meant = nearest(group, TOOL_GROUPS.iter().copied());
    let is_chaos_kind = kind.ends_with("Chaos") || kind.starts_with("Chaos");
    if meant.is_none() && !is_chaos_kind && !group.contains("chaos") {
        return None;
    }
    let hint = match meant {
        Some(_) => did_you_mean(meant),
        None => "; `firebreak kinds` lists the known ones".to_owned(),
    };
    Some(format!("no known chaos tool has the API group {group:?}{hint}"))
}
