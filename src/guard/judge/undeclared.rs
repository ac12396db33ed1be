//! Handles objects that are not declared as chaos. They are denied only on evidence; suspicion is
//! an audit finding.

use super::network_policy::{blocked_by, is_isolation};
use super::{JudgeContext, Verdict};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::chaos::{self, Experiment};
use crate::guard::blast;
use crate::guard::policy::{self, Enforcement};
use crate::model::inventory::{Inventory, PodId};

/// Returns the faults of an experiment that reach a database member; `None` if there are none.
pub(super) fn evidence(experiment: &Experiment, inventory: &Inventory) -> Option<Experiment> {
    let blast = blast::measure(experiment, inventory);
    let mut experiment = experiment.clone();
    let mut reaches = blast.faults.iter();
    experiment.faults.retain(|fault| {
        let mut candidates = reaches.next().into_iter().flat_map(|it| &it.candidates);
        candidates.any(|pod| is_member(*pod, inventory))
            && (!is_isolation(fault)
                || blocked_by(fault, inventory).iter().any(|cut| cut.is_certain))
    });
    (!experiment.faults.is_empty()).then_some(experiment)
}

pub(super) fn is_member(pod: PodId, inventory: &Inventory) -> bool {
    let group = inventory.group(inventory.pod(pod).group);
    group.database.is_some() && group.members.contains(&pod)
}

impl JudgeContext<'_> {
    /// Adds the findings for the worst case of an object to the verdict that was based on evidence.
    pub(super) fn add_suspicion(self, verdict: &mut Verdict, object: &Object) {
        let read = |it: &Object| chaos::read_suspicion(it, self.inventory.referenced_objects());
        let Some(experiment) = read(object) else {
            return;
        };
        let blast = blast::measure(&experiment, self.inventory);
        let mut findings =
            policy::evaluate_suspicion(self.policies, &self.case(&experiment, &blast));
        if findings.is_empty() {
            return;
        }
        if self.continues_existing(&experiment, object, read).is_some() {
            for finding in &mut findings {
                finding.enforcement = finding.enforcement.min(Enforcement::Warn);
            }
        }
        let warned = findings.iter().filter(|it| it.enforcement == Enforcement::Warn);
        let warned = super::merge_violations(warned);
        let summaries = warned.iter().map(super::render::MergedViolation::summary);
        verdict.warnings.extend(summaries.map(Advice::from));
        let mut violations = std::mem::take(&mut verdict.violations);
        violations.extend(findings);
        verdict.set_violations(violations);
        verdict.passed = None;
    }
}
