//! Finds the objects that no policy denies, but only because they could not be judged.

use crate::admit::{Gap, Ruling};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::{self, Lifetime, TOOL_GROUPS};
use crate::guard::judge::Decision;
use crate::guard::policy::{did_you_mean, nearest};

/// What the text says of an experiment whose runs would all be skipped.
pub(super) const CANNOT_RUN: &str = "cannot run";

/// Returns why a ruling says nothing about what its object would do. Pods that the files lack are reported apart.
pub(super) fn cause(request: &Request, ruling: &Ruling) -> Option<String> {
    let verdict = &ruling.verdict;
    if verdict.decision == Decision::Deny {
        return None;
    }
    if verdict.passed.is_some() {
        return unknown_group(&request.target);
    }
    match &ruling.gap {
        Some(Gap::NoRun(cause) | Gap::Obstacle(cause)) => Some(format!("it {CANNOT_RUN}: {cause}")),
        Some(Gap::PodsNotInFiles | Gap::TargetNotInFiles(_)) => None,
        None => {
            let assessed = verdict.assessment.as_ref()?;
            let mut faults = assessed.experiment.faults.iter();
            let selects_pods = faults
                .any(|fault| fault.pod_target().is_some() && fault.lifetime != Lifetime::Never);
            if assessed.experiment.declared && selects_pods && assessed.blast.candidates.is_empty()
            {
                let remedy = "correct its selector, or replace the snapshot if it lacks them";
                return Some(format!("it matches no pods, so its targets are unknown; {remedy}"));
            }
            None
        }
    }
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
