//! `spec.drains` of a policy. An eviction is denied only while waiting or a switchover can change
//! the verdict, so that every drain can finish.

use super::{
    Enforcement, Maintenance, Policy, PolicyCase, PolicySet, Reason, Violation, applicable_policies,
};
use crate::api::policy::Strictness;
use crate::api::reason_traits::Resolution;
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::is_autoscaler;
use crate::model::assessment::{Assessment, Outage};
use crate::model::inventory::{Inventory, PodId};
use crate::operators::Promotion;

/// Returns what can end a violation by an eviction or a pod deletion.
fn resolution(violation: &Violation, inventory: &Inventory) -> Resolution {
    let lag = || inventory.group(violation.group?).database.as_ref()?.lag;
    // A standby whose lag is known can catch up by itself.
    if violation.reason == Reason::ReplicationLagExceeded && lag().is_some() {
        return Resolution::OwnRemedy;
    }
    violation.reason.traits().ends_with
}

impl PolicySet {
    /// Whether an autoscaler evicts a pod, and a policy asks to judge that. Kubernetes' own
    /// controllers delete pods and never evict them.
    pub(crate) fn judges_autoscaler(&self, request: &Request, inventory: &Inventory) -> bool {
        request.subresource == "eviction"
            && self.policies().iter().any(Policy::judges_autoscalers)
            && is_autoscaler(&request.user, inventory.referenced_objects())
    }
}

/// Gives the violations of an eviction or a pod deletion a remedy that can be followed. If there is
/// none, those of an eviction become warnings.
pub(super) fn resolve(
    policies: &PolicySet,
    case: &PolicyCase<'_>,
    violations: &mut Vec<Violation>,
) {
    let request = case.request;
    let target = &case.request.target;
    if super::is_taint(case) {
        return resolve_taint(policies, case, violations);
    }
    let is_eviction = target.kind == "Eviction";
    let is_deletion = target.kind == "Pod" && request.object.is_none();
    if violations.is_empty() || !is_eviction && !is_deletion {
        return;
    }
    let Some(pod) = case.inventory.find_pod(&target.namespace, &target.name) else {
        return;
    };
    let names = applicable_policies(policies, case);
    let applicable =
        || policies.policies().iter().filter(|policy| names.contains(&policy.name.as_str()));
    if is_autoscaler(&request.user, case.inventory.referenced_objects()) {
        let judging = applicable().filter(|policy| policy.judges_autoscalers());
        let Some(strictest) = judging.map(|policy| policy.enforcement).max() else {
            return violations.clear();
        };
        for violation in violations.iter_mut() {
            violation.enforcement = violation.enforcement.min(strictest);
        }
    }
    // The failover of a drain is only announced, and needs no remedy.
    let is_announced = |found: &Violation| {
        found.reason == Reason::PrimaryAtRisk && found.enforcement == Enforcement::Warn
    };
    if violations.iter().all(is_announced)
        && Maintenance::of(policies, case).is_some_and(Maintenance::is_unattended_drain)
    {
        return;
    }

    let holding = applicable().find(|policy| {
        policy.drains.is_some_and(|drains| drains.when_stuck == Strictness::Deny)
            && policy.enforcement == Enforcement::Deny
    });
    // What cannot be read would hold an eviction for good. The state of the pods still counts.
    let is_unread =
        is_eviction && case.inventory.list_error_of(case.inventory.pod(pod).group).is_some();
    let holding = holding.filter(|_| !is_unread);
    let step = next_step(case, pod, violations, is_unread);
    let is_waived = step.is_none()
        && if is_eviction {
            holding.is_none()
        } else {
            Maintenance::of(policies, case)
                .is_some_and(|removal| removal.is_waived_when_stuck(violations, holding.is_some()))
        };
    let remedy = step.unwrap_or_else(|| stuck_remedy(is_waived, is_eviction).into());
    for violation in violations.iter_mut().filter(|found| {
        is_unread && !found.is_about_deletion()
            || resolution(found, case.inventory) != Resolution::OwnRemedy
    }) {
        violation.field.clear();
        violation.remedy.clone_from(&remedy);
        if is_waived {
            violation.enforcement = violation.enforcement.min(Enforcement::Warn);
        }
    }
}

/// Returns the command that empties a node one member at a time.
pub(crate) fn drain_command(node: &str) -> Command {
    command!("kubectl drain {} --ignore-daemonsets --delete-emptydir-data", node)
}

/// Lifts what an override covers of a taint that was judged as maintenance, and ends the rest with one way on.
fn resolve_taint(policies: &PolicySet, case: &PolicyCase<'_>, violations: &mut [Violation]) {
    let PolicyCase { request, inventory, now, .. } = *case;
    let mut open = Vec::new();
    for violation in violations.iter_mut().filter(|found| found.limit == super::maintenance::LIMIT)
    {
        policies.lift_deletion(violation, &request.target, &request.user, inventory, now);
        if violation.exempted_by.is_none() && !violation.is_about_deletion() {
            open.push(violation);
        }
    }
    let Some(last) = open.last().map(|violation| violation.message.clone()) else {
        return;
    };
    // Violations of several policies are shown once if their remedies are the same.
    for violation in open.into_iter().filter(|violation| violation.message == last) {
        violation.remedy = Advice::run(
            "the taint evicts all pods at once, so drain the node first, and then retry",
            drain_command(&request.target.name),
        );
    }
}

/// Remedy of a violation that became a warning.
pub(crate) const STUCK_EVICTION: &str = "no retry could satisfy the limits, so they do not block the eviction; see spec.drains.whenStuck";

fn stuck_remedy(is_waived: bool, is_eviction: bool) -> &'static str {
    match (is_waived, is_eviction) {
        (true, true) => STUCK_EVICTION,
        (true, false) => "",
        (false, _) => "neither a retry nor a switchover can change that",
    }
}

/// Whether an eviction has violations that no retry could end.
pub(crate) fn is_stuck(violations: &[Violation], case: &PolicyCase<'_>) -> bool {
    let target = &case.request.target;
    let pod = case.inventory.find_pod(&target.namespace, &target.name);
    pod.filter(|_| target.kind == "Eviction").is_some_and(|pod| {
        let is_unread = case.inventory.list_error_of(case.inventory.pod(pod).group).is_some();
        violations
            .iter()
            .any(|found| is_unread || resolution(found, case.inventory) != Resolution::OwnRemedy)
            && next_step(case, pod, violations, is_unread).is_none()
    })
}

/// Returns what would make the removal of a member less harmful, if anything can.
fn next_step(
    case: &PolicyCase<'_>,
    id: PodId,
    violations: &[Violation],
    is_unread: bool,
) -> Option<Advice> {
    let inventory = case.inventory;
    let pod = inventory.pod(id);
    let group = inventory.group(pod.group);
    let database = group.database.as_ref()?;
    // Maintenance does not wait for chaos that takes no other member down.
    let is_maintenance = violations.iter().all(|found| found.limit == super::maintenance::LIMIT);
    let awaits_chaos = !is_maintenance || case.blast.impacts.iter().any(|impact| impact.lost > 1);
    let mut concurrent = case.blast.concurrent.iter();
    if let Some(other) = concurrent.find(|other| awaits_chaos && other.group == pod.group) {
        let object = &inventory.active().get(other.active)?.experiment.object;
        return Some(format!("retry after {object} has ended").into());
    }
    let assessment = Assessment::of(inventory, group, case.now)?;
    let health = assessment.health();
    if health.lacks_members() {
        let down = group.members.iter().filter(|member| !health.is_up(**member));
        let causes = down.map(|member| describe_absence(*member, inventory));
        return Some(causes.fold("retry when the other members are healthy".into(), Advice::and));
    }
    if database.paused {
        return Some("resume the database first, then retry".into());
    }
    // A proxy without a node may be waiting for this very drain to end.
    let lacks_proxy = || {
        let proxies = inventory.proxies_of(pod.group);
        proxies.iter().any(|proxy| inventory.pod(*proxy).node_name.is_empty())
    };
    let is_unhealthy = || health.complaint().is_some() && group.size > 1 && !lacks_proxy();
    let is_settled = is_maintenance && assessment.instability().is_none();
    if !is_unread && !is_settled && (assessment.operation().is_some() || is_unhealthy()) {
        return Some("retry when the database is healthy and idle".into());
    }
    let removed = [id];
    let outlook = assessment.without(&removed);
    let successor = outlook.lost_primary().and(outlook.successor())?;
    let helps = |found: &Violation| resolution(found, inventory) == Resolution::Switchover;
    // Without a spare member, the former primary could not go either.
    let has_spare = outlook.outage() != Some(Outage::NoQuorum);
    (violations.iter().any(helps) && (has_spare || !is_maintenance)).then(|| {
        let purpose = format!("switch over from {} to another member first, then retry", pod.name);
        let step = match health.switchover(successor) {
            Promotion::Command(command) => Advice::run(purpose, command),
            Promotion::ByHand(instruction) => Advice::from(purpose).next(instruction),
        };
        let warning = assessment.switchover_warning().map(|warning| format!("but {warning}"));
        step.next("the database's owner or an administrator can do that")
            .and(warning.unwrap_or_default())
    })
}

/// Names a member that is down, and the chaos that keeps it so.
fn describe_absence(member: PodId, inventory: &Inventory) -> Advice {
    let pod = &inventory.pod(member).name;
    let Some(chaos) = inventory.active().iter().find(|active| active.lives_in(member, inventory))
    else {
        return format!("{pod} is down").into();
    };
    let ObjectRef { kind, namespace, name, .. } = &chaos.experiment.object;
    let stop = command!("firebreak stop {}/{}/{}", kind, namespace, name);
    advice![format!("{pod} is down under chaos, which "), stop, " ends"]
}
