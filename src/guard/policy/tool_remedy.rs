//! Remedies in the terms of one chaos tool, where its fields do not work as the general remedy
//! assumes.

use super::context::LimitContext;
use super::remedy::{LargestFault, Remedy};
use super::violation::quantity;
use super::{Reason, Violation};
use crate::base::advice::Advice;
use crate::base::calendar::format_duration;
use crate::chaos::{
    self, Action, Fault, FaultTarget, Mode, Overlap, Spillover, Target, Tool, honors_blade_timeout,
    is_litmus_fault,
};
use crate::model::inventory::{Pod, PodId, SelectionTime, Writer};

const UNSUPPORTED_REMEDY: &str = "use a tool that firebreak supports, or create an Exemption for this \
    object that permits Unresolvable, EffectDenied and DurationMissing";

/// Actions with the Litmus variable and the ChaosBlade matcher that set their intensity, and the
/// unit of both.
const INTENSITY_FIELDS: &[(Action, &str, &str, &str)] = &[
    (Action::CpuStress, "CPU_LOAD", "cpu-percent", PERCENT),
    (Action::MemoryStress, "", "mem-percent", PERCENT),
    (Action::DiskFill, "", "percent", PERCENT),
    (Action::NetworkDelay, "NETWORK_LATENCY", "time", MILLIS),
    (Action::NetworkLoss, LOSS, "percent", PERCENT),
    (Action::NetworkCorrupt, CORRUPTION, "percent", PERCENT),
];
const PERCENT: &str = "a number without a percent sign";
const MILLIS: &str = "milliseconds, including the jitter";
const LOSS: &str = "NETWORK_PACKET_LOSS_PERCENTAGE";
const CORRUPTION: &str = "NETWORK_PACKET_CORRUPTION_PERCENTAGE";

/// Replaces the field and the remedy of a violation if its tool needs others.
pub(super) fn adapt(context: &LimitContext<'_>, violation: Violation) -> Violation {
    let remedy = limit_memory(context, &violation).or_else(|| {
        let is = |reasons: &[Reason]| reasons.contains(&violation.reason);
        if is(&[Reason::PrimaryAtRisk, Reason::StandbysTooFew]) {
            spare_primary(context, &violation)
        } else if is(&[Reason::DurationMissing, Reason::DurationExceeded]) {
            shorten(context, &violation)
        } else if is(&[Reason::IntensityExceeded]) {
            weaken(context, &violation)
        } else {
            let object = &context.case.experiment.object;
            let is_own = is(&[Reason::Unresolvable]) && !violation.field.is_empty();
            (is_own && chaos::is_unsupported(object)).then(|| at("spec", UNSUPPORTED_REMEDY))
        }
    });
    match remedy {
        Some(Remedy { field, advice }) => Violation { field, remedy: advice, ..violation },
        None => violation,
    }
}

fn at(field: &str, advice: impl Into<Advice>) -> Remedy {
    Remedy { field: field.to_owned(), advice: advice.into() }
}

/// Returns a remedy that makes the fault at `index` hit at most `permitted` of `size` pods, if the
/// general one does not apply to its tool.
pub(super) fn fewer_pods(
    context: &LimitContext<'_>,
    index: usize,
    permitted: u32,
    size: u32,
) -> Option<Remedy> {
    let experiment = context.case.experiment;
    let fault = experiment.faults.get(index)?;
    let pods = quantity(permitted, "pod");
    let target = match &fault.aim {
        _ if permitted == 0 || !context.reach(index)?.nodes.is_empty() => return None,
        FaultTarget::Each { .. } if experiment.tool == Tool::Chaoskube => {
            let schedule = experiment.schedule.as_ref()?;
            let gap = format_duration(schedule.required_gap(fault.lifetime)?);
            let advice = format!(
                "run one instance, with an --interval of at least {gap} and a --max-kill of at most {permitted}"
            );
            return Some(at(&schedule.field, advice));
        }
        FaultTarget::Pods(target) => target,
        FaultTarget::Nodes(_)
        | FaultTarget::Each { .. }
        | FaultTarget::Cut { .. }
        | FaultTarget::Isolation(_)
        | FaultTarget::Unknown(_) => return None,
    };
    let advice = match experiment.tool {
        _ if is_litmus_fault(fault) => {
            return fewer_litmus_pods(context, index, target, permitted, size);
        }
        Tool::ChaosBlade => format!("add the matcher evict-count, to hit at most {pods}"),
        Tool::KubeMonkey => {
            format!("set it to fixed, and kube-monkey/kill-value to \"{permitted}\" or less")
        }
        Tool::ChaosMesh
        | Tool::Litmus
        | Tool::Argo
        | Tool::Krkn
        | Tool::Chaoskube
        | Tool::Kubernetes => return None,
    };
    (target.mode == Mode::All).then(|| at(&target.mode_field, advice))
}

fn fewer_litmus_pods(
    context: &LimitContext<'_>,
    index: usize,
    target: &Target,
    permitted: u32,
    size: u32,
) -> Option<Remedy> {
    let experiment = context.case.experiment;
    let fault = experiment.faults.get(index)?;
    let pods = quantity(permitted, "pod");
    let mut owners = target.selection.queries.iter().flat_map(|it| &it.owner);
    if let Some(owner) = owners.find(|it| it.scaled.is_some()) {
        // Any pod of a Deployment may be the one that is removed.
        let is_ordered = owner.kind == "statefulset";
        let replicas = size.saturating_sub(if is_ordered { permitted } else { 0 });
        return Some(at(&target.value_field, format!("keep at least {replicas} replicas")));
    }
    if selects_by_name(target) {
        return Some(at(&target.selector_field, format!("list at most {pods}")));
    }
    if target.mode == Mode::All {
        let advice =
            format!("this fault hits every pod that matches; use a label of at most {pods}");
        return Some(at(&target.selector_field, advice));
    }
    // If one round is already too large and rounds overlap, both have to change.
    let listed = context.list_size(index, target);
    let rounds_fit = matches!(fault.overlap, Overlap::AtMost(rounds) if rounds <= permitted);
    if rounds_fit || target.mode.max_draws(listed) <= permitted as usize {
        return None;
    }
    let value = target.mode.max_value_for(permitted.into(), listed);
    let schedule = experiment.schedule.as_ref();
    let gap = schedule.and_then(|it| it.required_gap(fault.lifetime));
    let gap = gap.map(|it| format!(", with at least {} between runs", format_duration(it)));
    let advice = format!(
        "reduce the value to {} or less, and set CHAOS_INTERVAL to at least TOTAL_CHAOS_DURATION \
         so that pods are selected only once{}",
        value.unwrap_or(0),
        gap.unwrap_or_default()
    );
    Some(at(&target.value_field, advice))
}

fn selects_by_name(target: &Target) -> bool {
    let mut queries = target.selection.queries.iter();
    queries.all(|it| it.names.is_some())
}

/// Returns the primaries of the database that a violation is about, if they are known.
fn primaries<'c>(context: &LimitContext<'c>, violation: &Violation) -> Option<&'c [PodId]> {
    let group = context.inventory().group(violation.group?);
    match &group.database.as_ref()?.writer {
        Writer::Known(primaries) => Some(primaries),
        Writer::Any { .. } | Writer::Unknown { .. } => None,
    }
}

/// Returns a remedy that keeps a fault away from the primary.
fn spare_primary(context: &LimitContext<'_>, violation: &Violation) -> Option<Remedy> {
    let inventory = context.inventory();
    let tool = context.case.experiment.tool;
    let primaries = primaries(context, violation).filter(|_| !violation.field.is_empty())?;
    let mut reached = context.reached.iter();
    let reached = reached.find(|it| Some(it.impact.group) == violation.group)?;
    let largest = LargestFault::on_primary(context, *reached)?;
    let name = |pod: &PodId| inventory.pod(*pod).name.as_str();
    let FaultTarget::Pods(target) = &largest.fault.aim else {
        return None;
    };
    let is_litmus = is_litmus_fault(largest.fault);
    if largest.is_node_wide(context) || !is_litmus && tool != Tool::ChaosBlade {
        return None;
    }
    let mut members = reached.group.members.iter();
    let replica = name(members.find(|it| !primaries.contains(it))?);
    let advice = if selects_by_name(target) {
        format!("list only replicas, such as {replica}").into()
    } else if is_litmus {
        violation.remedy.clone().and("each further label selects more pods")
    } else {
        return None;
    };
    Some(at(&violation.field, advice))
}

/// Returns the remedy for memory stress that reaches other pods because a target has no limit.
fn limit_memory(context: &LimitContext<'_>, violation: &Violation) -> Option<Remedy> {
    let experiment = context.case.experiment;
    let inventory = context.inventory();
    let spills = |(index, fault): &(usize, &Fault)| {
        fault.action == Action::MemoryStress
            && Spillover::of(fault, experiment.tool) == Spillover::Nobody
            && context.reach(*index).is_some_and(|it| !it.nodes.is_empty())
    };
    let (_, fault) = experiment.faults.iter().enumerate().find(spills)?;
    let (FaultTarget::Pods(target) | FaultTarget::Each { target, .. }) = &fault.aim else {
        return None;
    };
    let time = SelectionTime::of(fault);
    let selected = inventory.select(&target.selection, time).pods;
    let pods = || selected.iter().map(|id| inventory.pod(*id));
    let is_in_group = |pod: &Pod| violation.group.is_none_or(|it| it == pod.group);
    let is_selected = pods().any(is_in_group);
    if is_selected && violation.field != target.selector_field {
        return None;
    }
    let (pod, container) = pods().find_map(|it| Some((it, it.unlimited_memory.as_ref()?)))?;
    let hits_primary = |primaries: &[PodId]| primaries.iter().any(|it| selected.contains(it));
    let more = if primaries(context, violation).is_some_and(hits_primary) {
        ", and select only replicas"
    } else if is_selected && target.mode.max_draws(selected.len()) > 1 {
        ", and select fewer pods"
    } else {
        ""
    };
    let advice = format!(
        "container {container} of {} has no memory limit, so the stress can exhaust its node; \
         set a memory limit on every container of the selected pods, which restarts them{more}",
        pod.name
    );
    Some(at(&target.selector_field, advice))
}

/// Returns a remedy for a fault whose duration is not simply the value of one field.
fn shorten(context: &LimitContext<'_>, violation: &Violation) -> Option<Remedy> {
    let experiment = context.case.experiment;
    let mut faults = experiment.faults.iter();
    let fault = faults.find(|it| it.duration_field == violation.field)?;
    let is_endless = violation.reason == Reason::DurationMissing;
    let permitted = &violation.permitted;
    let no_timer = "the tool never ends this fault by itself; use another fault, or create an \
        Exemption that permits DurationMissing";
    if experiment.tool == Tool::ChaosBlade {
        return Some(if honors_blade_timeout(fault) {
            let advice = format!("set the matcher timeout to {permitted} or less, and at least 1s");
            at(&violation.field, advice)
        } else {
            at(&violation.field, no_timer)
        });
    }
    let remedy = match (is_endless, fault.action) {
        (true, Action::NodeStop) => at(&fault.field, no_timer),
        (true, _) => {
            let is_on_nodes = matches!(fault.aim, FaultTarget::Nodes(_));
            let list = if is_on_nodes { "TARGET_NODES" } else { "TARGET_PODS" };
            at(&variable(fault, list), "list the targets here, so that their number is known")
        }
        (false, _) => at(
            &violation.field,
            format!(
                "lower this number of seconds until the engine ends within {permitted}; its \
                 experiments and serially hit targets add up"
            ),
        ),
    };
    is_litmus_fault(fault).then_some(remedy)
}

/// Returns a remedy that names the variable or matcher that sets an intensity.
fn weaken(context: &LimitContext<'_>, violation: &Violation) -> Option<Remedy> {
    let experiment = context.case.experiment;
    let mut faults = experiment.faults.iter();
    let fault = faults.find(|it| it.field == violation.field)?;
    let action = match (fault.action, violation.limit.as_str()) {
        (Action::NodeStress, "intensity.cpuPercent") => Action::CpuStress,
        (Action::NodeStress, "intensity.memoryPercent") => Action::MemoryStress,
        (Action::NodeStress, "intensity.diskFillPercent") => Action::DiskFill,
        (action, _) => action,
    };
    let (_, name, matcher, unit) = INTENSITY_FIELDS.iter().find(|it| it.0 == action)?;
    let permitted = &violation.permitted;
    if experiment.tool == Tool::ChaosBlade {
        let advice = format!("set the matcher {matcher} to {permitted} or less, as {unit}");
        return Some(at(&format!("{}.matchers", fault.field), advice));
    }
    let cores = if fault.action == Action::CpuStress {
        ", on one core (CPU_CORES) of pod-cpu-hog"
    } else {
        ""
    };
    let advice = format!("set it to {permitted} or less, as {unit}{cores}");
    (is_litmus_fault(fault) && !name.is_empty()).then(|| at(&variable(fault, name), advice))
}

/// Returns the path of an environment variable of a Litmus fault.
fn variable(fault: &Fault, name: &str) -> String {
    let list = fault.duration_field.rsplit_once('[');
    format!("{}[{name}]", list.map_or("", |(list, _)| list))
}
