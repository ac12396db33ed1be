//! Requests that only continue something that is already running. Denying them would stop a backup
//! or a rollout whose behaviour has not changed, so their violations become warnings.

use super::JudgeContext;
use crate::base::object::Object;
use crate::chaos::{self, Experiment, Fault, Tool};
use crate::guard::blast::{self, FaultReach};
use crate::guard::policy::{Reason, Violation};

const UNCHANGED: &str = "admitted because the update leaves the harmful part unchanged";
const CHILD: &str = "admitted because its owner already exists and is not labelled as chaos";
const STOPPED: &str = "admitted because it is stopped; it is judged again when it is resumed";
const SCHEDULED: &str =
    "admitted because the edit does not widen the schedule; each firing is judged";

impl JudgeContext<'_> {
    /// Returns the reason to admit a request despite its violations, if there is one. `read` must
    /// parse the old object the same way as `experiment` was parsed.
    pub(super) fn continues_existing(
        self,
        experiment: &Experiment,
        object: &Object,
        read: impl Fn(&Object) -> Option<Experiment>,
    ) -> Option<&'static str> {
        let Some(old) = &self.request.old_object else {
            if self.is_created_stopped(experiment, object) {
                return Some(STOPPED);
            }
            return self.is_child_of_existing(experiment, object).then_some(CHILD);
        };
        self.request.object.as_ref()?;
        let before = read(old)?;
        let is_schedule =
            object.is("chaos-mesh.org", "Schedule") || object.is("litmuschaos.io", "ChaosSchedule");
        if is_schedule {
            let resumes = before.dormant && !experiment.dormant || chaos::arms(old, object);
            let is_narrow = experiment.refusals.is_empty() && self.is_within(experiment, &before);
            return (is_narrow && !resumes).then_some(SCHEDULED);
        }
        let is_unchanged = if experiment.declared {
            // An object that runs once, such as a chaos tool's experiment, runs again when it is
            // changed.
            let keeps_running = chaos::is_workload(object) && !chaos::runs_once(object);
            keeps_running && !chaos::arms(old, object) && is_same(experiment, &before)
        } else {
            self.is_within(experiment, &before)
        };
        let resumes = before.dormant && !experiment.dormant;
        (is_unchanged && !resumes).then_some(UNCHANGED)
    }

    /// Returns true if a controller creates the object for an owner that is not labelled as chaos.
    fn is_child_of_existing(self, experiment: &Experiment, object: &Object) -> bool {
        let by_cluster = chaos::is_system_account(&self.request.user);
        match object.controller() {
            Some(("CronJob", _)) if experiment.tool == Tool::Kubernetes => {
                by_cluster && !chaos::is_labelled_as_chaos(object)
            }
            Some(("CronWorkflow", _)) => self.is_by_tool() && !experiment.declared,
            Some(_) => by_cluster && !experiment.declared,
            None => false,
        }
    }

    /// Returns true if `old` already had every fault of `new`, on at least the same pods and at
    /// least as often.
    fn is_within(self, new: &Experiment, old: &Experiment) -> bool {
        let gap = |it: &Experiment| it.schedule.as_ref().map(|it| it.shortest_gap);
        let [reaches, reached] = [new, old].map(|it| blast::measure(it, self.inventory).faults);
        let is_known = |(fault, reach): (&Fault, &FaultReach)| {
            old.faults.iter().zip(&reached).any(|(before, reached)| {
                (fault.action, fault.effect) == (before.action, before.effect)
                    && fault.intensity == before.intensity
                    && fault.lifetime <= before.lifetime
                    && reach.hits <= reached.hits
                    && reach.candidates.iter().all(|it| reached.candidates.contains(it))
            })
        };
        gap(new) >= gap(old) && new.faults.iter().zip(&reaches).all(is_known)
    }
}

/// Whether a violation is only a warning for a request that is admitted for this `cause`. Rules and
/// accounts are about the edit of a Schedule, which no firing shows.
pub(super) fn is_waived(violation: &Violation, cause: &str) -> bool {
    let code = violation.reason;
    cause != SCHEDULED || !code.is_from_cel() && code != Reason::AccountDenied
}

fn is_same(new: &Experiment, old: &Experiment) -> bool {
    old.declared
        && new.faults == old.faults
        && new.schedule == old.schedule
        && new.refusals == old.refusals
}
