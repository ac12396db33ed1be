//! Reader for ChaosBlade. Each experiment has a scope, a target and an action, plus matchers that
//! select what it hits.
//!
//! Without a count or a percentage, everything that matches is hit. A spec change destroys and
//! recreates the experiments, so an update is judged like a new object.

mod matchers;

use std::time::Duration;

use super::experiment::{EVICTION_DISK_PERCENT, EXTREME_DELAY, EXTREME_LOSS};
use super::workload::experiment;
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Note, Overlap, ReadResult,
    Tool, Unreadable,
};
use crate::base::object::{Field, Object};
use matchers::Matchers;

/// The only kind in the API group.
const KIND: &str = "ChaosBlade";
const SCOPES: &str = "one of node, pod, container";
const EVICTS_TOOL: &str = "may outlast the timeout: disk pressure evicts the chaosblade-tool pod, \
    which removes the file; set the matcher percent below the node's eviction threshold";

/// A ChaosBlade target and its actions, mapped to a firebreak action.
struct BladeAction {
    target: &'static str,
    actions: &'static [&'static str],
    action: Action,
    effect: Effect,
    /// Lifetime of an action that does not depend on `timeout`.
    lifetime: Option<Lifetime>,
    /// The matcher that sets the intensity, its default value, and the function that stores the
    /// value.
    intensity_matcher: Option<(&'static str, Option<u32>, SetIntensity)>,
}

/// Stores an intensity value, and returns whether it is high enough to isolate a pod.
type SetIntensity = fn(&mut Intensity, u32) -> bool;

const ACTIONS: &[BladeAction] =
    &[
        blade_action("pod", &["delete"], Action::PodKill, Effect::Down).one_shot(),
        // The operator injects these two itself, and only the blade binary reads `timeout`.
        blade_action("pod", &["fail"], Action::PodFailure, Effect::Down).endless(),
        blade_action("pod", &["IO"], Action::IoFault, Effect::Down).endless(),
        blade_action("container", &["remove"], Action::ContainerKill, Effect::Down).one_shot(),
        blade_action("cpu", &["fullload", "load"], Action::CpuStress, Effect::Degraded)
            .with_intensity("cpu-percent", Some(100), |intensity, percent| {
                intensity.cpu_percent = Some(percent);
                false
            }),
        // An absolute amount instead of a percentage may be all of the memory.
        blade_action("mem", &["load"], Action::MemoryStress, Effect::Down).with_intensity(
            "mem-percent",
            Some(100),
            |intensity, percent| {
                intensity.memory_percent = Some(percent);
                false
            },
        ),
        blade_action("disk", &["fill"], Action::DiskFill, Effect::Down).with_intensity(
            "percent",
            Some(100),
            |intensity, percent| {
                intensity.disk_fill_percent = Some(percent);
                // The path may be on a volume instead, but that cannot be determined.
                intensity.node_disk = percent >= EVICTION_DISK_PERCENT;
                false
            },
        ),
        blade_action("disk", &["burn"], Action::IoStress, Effect::Down),
        blade_action("network", &["delay"], Action::NetworkDelay, Effect::Degraded)
            .with_intensity("time", None, set_delay),
        blade_action("network", &["reorder"], Action::NetworkDelay, Effect::Degraded),
        blade_action("network", &["loss"], Action::NetworkLoss, Effect::Degraded)
            .with_intensity("percent", None, set_loss),
        blade_action("network", &["corrupt"], Action::NetworkCorrupt, Effect::Degraded)
            .with_intensity("percent", None, set_loss),
        blade_action("network", &["duplicate"], Action::NetworkDuplicate, Effect::Degraded),
        blade_action("network", &["drop"], Action::NetworkPartition, Effect::Isolated),
        blade_action("network", &["dns"], Action::DnsError, Effect::Degraded),
        // A port that is in use is taken from the process that uses it.
        blade_action("network", &["occupy"], Action::PodFailure, Effect::Down),
        blade_action("process", &["kill"], Action::ContainerKill, Effect::Down).one_shot(),
        blade_action("process", &["stop"], Action::PodFailure, Effect::Down),
        blade_action(
            "file",
            &["add", "append", "chmod", "delete", "move"],
            Action::DiskCorruption,
            Effect::Corrupting,
        ),
    ];

/// Targets that exist only in the scope of the same name.
const SCOPED_TARGETS: &[&str] = &["pod", "container"];

/// Targets whose actions run arbitrary code or change the responses that processes receive.
const CODE_TARGETS: &[&str] = &["script", "strace"];

const fn blade_action(
    target: &'static str,
    actions: &'static [&'static str],
    action: Action,
    effect: Effect,
) -> BladeAction {
    BladeAction { target, actions, action, effect, lifetime: None, intensity_matcher: None }
}

impl BladeAction {
    const fn one_shot(self) -> Self {
        Self { lifetime: Some(Lifetime::Instant), ..self }
    }

    const fn endless(self) -> Self {
        Self { lifetime: Some(Lifetime::Forever), ..self }
    }

    const fn with_intensity(
        self,
        matcher: &'static str,
        default: Option<u32>,
        set: SetIntensity,
    ) -> Self {
        let intensity_matcher = Some((matcher, default, set));
        Self { intensity_matcher, ..self }
    }

    fn lookup(scope: &str, target: &str, action: &str) -> Option<&'static Self> {
        let is_match = |entry: &&Self| entry.target == target && entry.actions.contains(&action);
        let wrong_scope = SCOPED_TARGETS.contains(&target) && scope != target;
        ACTIONS.iter().find(is_match).filter(|_| !wrong_scope)
    }
}

fn set_delay(intensity: &mut Intensity, millis: u32) -> bool {
    let delay = Duration::from_millis(millis.into());
    intensity.latency = Some(delay);
    delay >= EXTREME_DELAY
}

fn set_loss(intensity: &mut Intensity, percent: u32) -> bool {
    intensity.loss_percent = Some(percent);
    percent >= EXTREME_LOSS
}

/// Reads a ChaosBlade object.
pub(super) fn read(object: &Object) -> ReadResult {
    let kind = object.root().get("kind");
    if object.reference().kind != KIND {
        return Err(kind.unreadable(KIND));
    }
    let experiments = object.spec().get("experiments");
    let mut read = experiment(object, Tool::ChaosBlade, Vec::new());
    for item in experiments.items()? {
        let fault = read_experiment(&item, &mut read)?;
        read.faults.push(fault);
    }
    if read.faults.is_empty() {
        return Err(experiments.unreadable("at least one experiment"));
    }
    Ok(Some(read))
}

/// Reads one experiment, and adds its notes and errors to `read`.
fn read_experiment(experiment: &Field<'_>, read: &mut Experiment) -> Result<Fault, Unreadable> {
    let scope = experiment.get("scope");
    let target = experiment.get("target");
    let action = experiment.get("action").required_string()?;
    let matchers = Matchers::read(experiment)?;
    let aim = match scope.required_string()? {
        "node" => matchers.nodes()?,
        "pod" | "container" => matchers.pods()?,
        _ => return Err(scope.unreadable(SCOPES)),
    };
    read.refusals.extend(matchers.dropped_label()?);
    if matchers.text("channel") == Some("ssh") {
        let cause =
            "the fault is injected over SSH, into a machine that may not be the selected node";
        return Ok(Fault::unresolved(matchers.path("channel"), cause));
    }
    let on_node = matches!(aim, FaultTarget::Nodes(_));
    let scope = scope.required_string()?;
    let target = target.required_string()?;
    let Some(entry) = BladeAction::lookup(scope, target, action) else {
        return Ok(Fault::unresolved(experiment.path(), describe_unknown(scope, target, action)));
    };
    let (intensity, isolates) = matchers.intensity(entry)?;
    let timeout = matchers.lifetime()?;
    let is_endless = entry.lifetime == Some(Lifetime::Forever);
    let caveat = if is_endless {
        Some("ignores the timeout, and lasts until the object is deleted")
    } else {
        intensity.node_disk.then_some(EVICTS_TOOL)
    };
    if let (Some(caveat), true) = (caveat, timeout.ends()) {
        read.notes.push(Note {
            field: matchers.path("timeout"),
            message: format!("\"{target} {action}\" {caveat}"),
        });
    }
    Ok(Fault {
        action: if on_node { node_action(entry.action) } else { entry.action },
        effect: if isolates { Effect::Isolated } else { entry.effect },
        aim: matchers.limit_traffic(aim, entry.action),
        lifetime: entry.lifetime.unwrap_or(timeout),
        overlap: Overlap::AtMost(1),
        intensity,
        field: experiment.path().to_owned(),
        duration_field: if is_endless {
            experiment.get("action").path().to_owned()
        } else {
            matchers.path("timeout")
        },
        later: false,
    })
}

/// Whether ChaosBlade ends this fault of its own after the `timeout`. For the others, the reader
/// names the action as the field that sets the duration.
pub(crate) fn honors_blade_timeout(fault: &Fault) -> bool {
    !fault.duration_field.ends_with(".action")
}

fn describe_unknown(scope: &str, target: &str, action: &str) -> String {
    let reason = if CODE_TARGETS.contains(&target) {
        "runs arbitrary code"
    } else {
        "has an unknown effect"
    };
    format!("the ChaosBlade action \"{target} {action}\" on a {scope} {reason}")
}

/// Maps resource stress to `NodeStress` for experiments in the node scope.
fn node_action(action: Action) -> Action {
    let stress_actions =
        [Action::CpuStress, Action::MemoryStress, Action::IoStress, Action::DiskFill];
    if stress_actions.contains(&action) { Action::NodeStress } else { action }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn disk_fill_at_the_eviction_threshold_affects_the_node() {
        let affects_node = |percent: &str| {
            let matchers = json!([{"name": "names", "value": ["web-0"]}, {"name": "percent", "value": [percent]}]);
            let fill = json!({"scope": "container", "target": "disk", "action": "fill", "matchers": matchers});
            let object = json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade",
                "metadata": {"name": "x"}, "spec": {"experiments": [fill]}});
            let experiment = read(&Object::new(object).unwrap()).unwrap().unwrap();
            experiment.faults[0].intensity.node_disk
        };
        assert_eq!(["84", "85", ""].map(affects_node), [false, true, true]);
    }

    #[test]
    fn extreme_loss_isolates_the_pod() {
        let cuts = |percent| set_loss(&mut Intensity::default(), percent);
        assert_eq!([EXTREME_LOSS - 1, EXTREME_LOSS].map(cuts), [false, true]);
    }
}
