//! Judges the deletion or eviction of a pod, so that the guard never blocks a repair.

use super::controller::sender_pod;
use super::undeclared::is_member;
use super::{JudgeContext, Pass, Verdict, deny_under_policies};
use crate::base::advice::{Advice, advice, command};
use crate::base::object::Object;
use crate::chaos::run_job::RUN_UID_LABEL;
use crate::chaos::{self, Effect, Experiment};
use crate::guard::blast;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::model::assessment::Assessment;

pub(super) const ALREADY_DOWN: Pass = Pass::harmless("the member is already down");

const ROLLOUT_COMES_FIRST: &str =
    "a rollout is about to restart this member; retry in a few seconds";

impl JudgeContext<'_> {
    /// Allows the removal of a member that is down. Forcing it still gets its warning, because a
    /// member on a node that is cut off only looks down.
    pub(super) fn pass_repair(self) -> Verdict {
        // Kubernetes evicts by name. If another webhook holds the request up, it would take the pod's
        // replacement, just when the rollout has gone on to the next member.
        if self.is_about_to_be_rolled_out() {
            let reason = Reason::InventoryUnavailable;
            return deny_under_policies(self.policies, self.request, reason, ROLLOUT_COMES_FIRST);
        }

        let warnings = chaos::force_note(self.request.grace).as_ref().map(super::explain::note);
        Verdict {
            warnings: Vec::from_iter(warnings.map(Advice::from)),
            ..Verdict::passed(self.request, ALREADY_DOWN)
        }
    }

    /// Whether the member still runs, and counts as down only because an admitted rollout begins with it.
    fn is_about_to_be_rolled_out(self) -> bool {
        let Self { request, inventory, now, .. } = self;
        let Some(member) = inventory.find_pod(&request.target.namespace, &request.target.name)
        else {
            return false;
        };

        let database = Assessment::of(inventory, inventory.group(inventory.pod(member).group), now);
        database.is_some_and(|database| database.is_rolling_out() && database.is_reserved(member))
    }

    /// Returns why a removal is not judged, if it is not.
    pub(super) fn unjudged_removal(self) -> Option<Pass> {
        let Self { request, inventory, policies, .. } = self;
        if chaos::is_autoscaler(&request.user, inventory.referenced_objects())
            && !policies.judges_autoscaler(request, inventory)
        {
            return Some(super::request_class::HOUSEKEEPING);
        }
        let id = inventory.find_pod(&request.target.namespace, &request.target.name)?;
        let pod = is_member(id, inventory).then(|| inventory.pod(id))?;
        if !pod.healthy {
            return Some(ALREADY_DOWN);
        }
        // A token that is bound to no pod can only be told by its ServiceAccount, which must then
        // be the database's own.
        let is_own = match sender_pod(request, inventory) {
            Some(sender) => sender.namespace == pod.namespace && sender.name == pod.name,
            None => {
                !super::controller::has_bound_token(&request.user)
                    && pod.service_account != "default"
                    && request.user.as_service_account()
                        == Some((&pod.namespace, &pod.service_account))
            }
        };
        is_own.then_some(Pass::not_checked("the member removes its own pod"))
    }

    /// Whether the sender is a pod of a workload that is declared as chaos, such as chaoskube.
    fn is_sender_chaos(self) -> bool {
        let Some(sender) = sender_pod(self.request, self.inventory) else {
            return false;
        };
        let workload = self.inventory.group(sender.group);
        let live = self.inventory.active().iter().map(|active| &active.experiment);
        live.filter(|experiment| experiment.declared).any(|experiment| {
            let object = &experiment.object;
            sender.namespace == object.namespace
                && (workload.kind == object.kind && workload.name == object.name
                    || object.kind == "Job" && sender.label(super::JOB_NAME_LABEL) == object.name)
        })
    }

    /// Whether the sender is the pod of a run's Job, which was judged as taking down this very pod. Its fault would
    /// otherwise be denied halfway, by the limits that bind everything but a run.
    pub(super) fn is_fault_of_job(self) -> bool {
        let Self { request, inventory, .. } = self;
        let sender = sender_pod(request, inventory);
        let sender = sender.filter(|pod| pod.labels.get(RUN_UID_LABEL).is_some());
        let target = inventory.find_pod(&request.target.namespace, &request.target.name);
        let Some((sender, target)) = sender.zip(target) else {
            return false;
        };
        let is_own_job = |experiment: &&Experiment| {
            let job = &experiment.object;
            job.kind == "Job"
                && sender.namespace == job.namespace
                && sender.label(super::JOB_NAME_LABEL) == job.name
        };
        let mut live = inventory.active().iter().map(|active| &*active.experiment);
        live.find(is_own_job).filter(|job| job.declared && !job.dormant).is_some_and(|job| {
            let reaches = blast::measure(job, inventory).faults;
            job.faults
                .iter()
                .zip(reaches)
                .any(|(fault, reach)| fault.effect == Effect::Down && reach.candidates == [target])
        })
    }

    /// Judges an eviction or a deletion by what could be read of the cluster.
    pub(super) fn judge_removal(self, object: &Object) -> Verdict {
        let of_chaos = self.is_sender_chaos().then(|| self.policies.for_chaos_sender());
        if let Some(cause) = self.inventory.unavailable().filter(|_| of_chaos.is_some()) {
            return self.refuse(Reason::InventoryUnavailable, &super::inventory_unavailable(cause));
        }
        let inventory = &self.inventory.as_far_as_read();
        let context = JudgeContext {
            inventory,
            policies: of_chaos.as_ref().unwrap_or(self.policies),
            ..self
        };
        let mut verdict =
            context.judge_parsed(chaos::read_removal(object, self.request.grace), object);
        let target = &self.request.target;
        let pod = inventory.find_pod(&target.namespace, &target.name);
        if let Some(error) = pod.and_then(|pod| inventory.list_error_of(inventory.pod(pod).group)) {
            let doctor = command!("firebreak doctor");
            verdict.warnings.push(advice![
                "only the pods were judged; see ",
                doctor,
                format!(": {error}")
            ]);
        }
        verdict
    }

    /// Turns the violations of an eviction that only say that something cannot be read into
    /// warnings. No retry would end them.
    pub(super) fn waive_unreadable(self, violations: &mut [Violation]) {
        let codes = [Reason::PolicyInvalid, Reason::Unresolvable];
        for violation in violations.iter_mut().filter(|violation| codes.contains(&violation.reason))
        {
            if self.request.target.kind == "Eviction" {
                violation.enforcement = violation.enforcement.min(Enforcement::Warn);
            }
        }
    }
}
