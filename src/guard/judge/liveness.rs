//! Warns of a network fault that also fails the liveness probe of its pods. The kubelet then restarts them, which
//! the experiment did not ask for.

use super::Assessment;
use crate::base::calendar::duration::format_duration;
use crate::chaos::{Action, Effect, Fault, FaultTarget, Lifetime, Tool};
use crate::model::inventory::Inventory;
use crate::model::inventory::objects::liveness::LivenessProbe;

/// The share of lost packets, in percent, from which no probe gets through.
const HOPELESS_LOSS: u32 = 90;

pub(super) fn warning(assessment: &Assessment, inventory: &Inventory) -> Option<String> {
    let Assessment { experiment, blast } = assessment;

    for (fault, reach) in experiment.faults.iter().zip(&blast.faults) {
        // A fault that names a peer leaves the traffic of the kubelet alone.
        if !matches!(fault.aim, FaultTarget::Pods(_) | FaultTarget::Each { .. }) {
            continue;
        }

        for pod in reach.candidates.iter().map(|id| inventory.pod(*id)) {
            let mut probes = pod.liveness_probes.iter();
            if let Some(failure) = probes.find_map(|probe| failure(*probe, fault, experiment.tool))
            {
                return Some(format!("the liveness probe of {} {failure}", pod.name));
            }
        }
    }
    None
}

/// Says how a probe fails under a fault, and what to do about that.
fn failure(probe: LivenessProbe, fault: &Fault, tool: Tool) -> Option<String> {
    if fault.lifetime < Lifetime::For(probe.patience()) {
        return None;
    }

    if cuts_off_kubelet(fault, tool) {
        return Some(format!(
            "fails after {} without a network and restarts its container, after which the tool may not remove its rule; use a shorter duration",
            format_duration(probe.patience())
        ));
    }

    let delay = fault.intensity.latency?;
    if fault.action == Action::NetworkDelay && probe.times_out_under(delay) {
        return Some(format!(
            "times out under this delay, because it waits only {} for a connection and an answer, and restarts its container after {}; use a shorter delay or duration",
            format_duration(probe.timeout()),
            format_duration(probe.patience())
        ));
    }
    None
}

/// Whether a fault stops all traffic of its pods, that of the kubelet too. A NetworkPolicy never stops that.
fn cuts_off_kubelet(fault: &Fault, tool: Tool) -> bool {
    let stops_probes = if [Action::NetworkLoss, Action::NetworkCorrupt].contains(&fault.action) {
        fault.intensity.loss_percent >= Some(HOPELESS_LOSS)
    } else {
        fault.action == Action::NetworkDelay
            || fault.action == Action::NetworkPartition && tool == Tool::ChaosMesh
    };
    stops_probes && fault.effect == Effect::Isolated
}
