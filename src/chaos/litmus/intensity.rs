//! Intensity of Litmus faults, and the thresholds above which a fault is worse than its default
//! effect.

use std::time::Duration;

use super::env::{Env, NumericVar};
use crate::chaos::bandwidth::cuts_off;
use crate::chaos::experiment::{EVICTION_DISK_PERCENT, EXTREME_DELAY, EXTREME_LOSS, cpu_load};
use crate::chaos::{Action, Effect, Intensity, Unreadable};

/// The impact of a fault on a target.
#[derive(Debug, Clone, Copy)]
pub(super) struct FaultImpact {
    pub(super) action: Action,
    pub(super) effect: Effect,
    pub(super) intensity: Intensity,
    /// A second action that affects the same targets.
    pub(super) secondary_action: Option<Action>,
    /// Whether the fault is never reverted.
    pub(super) permanent: bool,
}

/// An intensity with no known values.
pub(super) const UNSPECIFIED: Intensity = Intensity {
    cpu_percent: None,
    memory_percent: None,
    disk_fill_percent: None,
    node_disk: false,
    latency: None,
    loss_percent: None,
    grace: None,
};

/// Full CPU load.
pub(super) const FULL_CPU: Intensity = Intensity { cpu_percent: Some(100), ..UNSPECIFIED };

/// A completely filled disk.
pub(super) const FULL_DISK: Intensity = Intensity { disk_fill_percent: Some(100), ..UNSPECIFIED };

/// Updates an impact from the environment variables.
pub(super) type IntensityReader = fn(&Env, &mut FaultImpact) -> Result<(), Unreadable>;

/// Minimum fill percentage, regardless of the variables.
const MIN_FILL_PERCENT: u32 = 10;

/// Variable that sets how much storage to fill if the container has no limit.
const STORAGE_AMOUNT_VAR: &str = "EPHEMERAL_STORAGE_MEBIBYTES";
const FILLS_NODE_NOTE: &str = "if the container has no ephemeral storage limit, this fills the node's disk, and the node evicts other pods too";

/// Minimum percentage of memory pressure on a node, regardless of the variables.
const MIN_NODE_MEMORY_PERCENT: u32 = 30;

/// Reads the intensity of a pod deletion.
pub(super) fn deletion(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    read_force(env, impact, false)
}

/// Reads the intensity of a broker deletion, which the binary forces by default.
pub(super) fn broker_deletion(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    read_force(env, impact, true)
}

/// Sets a zero grace period if the deletion is forced, as it is in the published ChaosExperiments.
fn read_force(env: &Env, impact: &mut FaultImpact, default: bool) -> Result<(), Unreadable> {
    const NAME: &str = "FORCE";
    if env.may_be_published(NAME) || env.is_on(NAME, default)? {
        impact.intensity.grace = Some(Duration::ZERO);
    }
    Ok(())
}

/// Reads the CPU load on a pod. Zero cores means all cores of the node, while the pod may be
/// limited to one.
pub(super) fn pod_cpu(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let cores = env.number(NumericVar::new("CPU_CORES", 1).with_binary_default(0).ranged())?;
    // Every published ChaosExperiment sets the variable, so only an empty value selects all cores.
    let all = cores.min == 0 && !env.may_be_published("CPU_CORES");
    cpu(env, impact, if all { u32::MAX } else { cores.max })
}

/// Reads the CPU load on a node. Zero cores means all of them, so the load applies to the node as a
/// whole.
pub(super) fn node_cpu(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let cores = env.number(NumericVar::new("NODE_CPU_CORE", 0).ranged())?;
    cpu(env, impact, cores.max.max(1))
}

/// Sets the CPU load of `workers` workers, each of which uses `CPU_LOAD` percent of a core.
fn cpu(env: &Env, impact: &mut FaultImpact, workers: u32) -> Result<(), Unreadable> {
    let load = env.number(NumericVar::new("CPU_LOAD", 100).ranged())?;
    impact.intensity.cpu_percent = Some(cpu_load(workers, load.max));
    Ok(())
}

/// Validates the variables for pod memory stress. They are in megabytes and the pod's limit is
/// unknown, so no percentage is set.
pub(super) fn pod_memory(env: &Env, _: &mut FaultImpact) -> Result<(), Unreadable> {
    env.number(NumericVar::new("MEMORY_CONSUMPTION", 500).ranged())?;
    env.number(NumericVar::new("NUMBER_OF_WORKERS", 1).with_binary_default(4).ranged())?;
    Ok(())
}

/// Reads the reboot command, which may power the node off instead.
pub(super) fn reboot(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    if env.text("REBOOT_COMMAND")?.contains("poweroff") {
        impact.action = Action::NodeStop;
        impact.permanent = true;
    }
    Ok(())
}

/// Reads the packet loss.
pub(super) fn loss(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    read_loss_percent(env, impact, "NETWORK_PACKET_LOSS_PERCENTAGE")
}

/// Reads the packet corruption.
pub(super) fn corruption(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    read_loss_percent(env, impact, "NETWORK_PACKET_CORRUPTION_PERCENTAGE")
}

fn read_loss_percent(
    env: &Env,
    impact: &mut FaultImpact,
    name: &'static str,
) -> Result<(), Unreadable> {
    let percent = env.number(NumericVar::new(name, 100).ranged())?.max;
    impact.intensity.loss_percent = Some(percent);
    impact.effect = if percent >= EXTREME_LOSS { Effect::Isolated } else { Effect::Degraded };
    Ok(())
}

/// Reads the delay per packet.
pub(super) fn latency(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let latency = env.number(NumericVar::new("NETWORK_LATENCY", 2000))?.max;
    let jitter = env.number(NumericVar::new("JITTER", 0))?.max;
    let delay = Duration::from_millis(u64::from(latency).saturating_add(u64::from(jitter)));
    impact.intensity.latency = Some(delay);
    if delay >= EXTREME_DELAY {
        impact.effect = Effect::Isolated;
    }
    Ok(())
}

/// Reads the delay per request.
pub(super) fn http_latency(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let latency = env.number(NumericVar::new("LATENCY", 2000).with_binary_default(6000))?.max;
    impact.intensity.latency = Some(Duration::from_millis(u64::from(latency)));
    Ok(())
}

/// Reads the bandwidth limit.
pub(super) fn bandwidth(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    const NAME: &str = "NETWORK_BANDWIDTH";
    const ACCEPTED: &str = "a number followed by bit, kbit, mbit, gbit, bps or kbps";
    let rate = env.text(NAME)?;
    if rate.is_empty() {
        return Ok(());
    }
    if cuts_off(rate).ok_or_else(|| env.unreadable(NAME, ACCEPTED))? {
        impact.effect = Effect::Isolated;
    }
    Ok(())
}

/// Reads the ephemeral storage fill. An absolute amount may be all of the storage: it applies if
/// the container has no limit, and then fills the node's disk. A pod that reaches its limit is
/// evicted, and the evicted pod is deleted.
pub(super) fn disk_fill(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let percent = env.number(NumericVar::new("FILL_PERCENTAGE", 80).ranged())?.max;
    let amount = !env.text(STORAGE_AMOUNT_VAR)?.is_empty();
    if amount {
        env.note(STORAGE_AMOUNT_VAR, FILLS_NODE_NOTE);
    }
    let percent = if amount { percent.max(100) } else { percent };
    impact.intensity.disk_fill_percent = Some(percent);
    impact.intensity.node_disk = amount;
    impact.secondary_action = (percent >= 100).then_some(Action::PodKill);
    Ok(())
}

/// Reads the I/O stress in a pod. With a mount path, files are written to that volume, otherwise to
/// the node's disk.
pub(super) fn pod_io(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    file_system(env, impact)?;
    if !env.text("VOLUME_MOUNT_PATH")?.is_empty() {
        impact.action = Action::DiskFill;
        impact.effect = Effect::Down;
    } else if impact.intensity.disk_fill_percent >= Some(EVICTION_DISK_PERCENT) {
        impact.intensity.node_disk = true;
        impact.effect = Effect::Down;
    }
    Ok(())
}

/// Reads the I/O stress and disk fill on a node.
pub(super) fn node_io(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    file_system(env, impact)
}

/// Reads the file system utilization. Whether the percentage or the amount applies depends on the
/// version, so the larger is used.
fn file_system(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let var = NumericVar::new("FILESYSTEM_UTILIZATION_PERCENTAGE", MIN_FILL_PERCENT).ranged();
    let percent = env.number(var)?.max.max(MIN_FILL_PERCENT);
    let amount = env.text("FILESYSTEM_UTILIZATION_BYTES")?;
    let unbounded = !["", "0"].contains(&amount);
    impact.intensity.disk_fill_percent = Some(if unbounded { percent.max(100) } else { percent });
    Ok(())
}

/// Reads the memory stress on a node.
pub(super) fn node_memory(env: &Env, impact: &mut FaultImpact) -> Result<(), Unreadable> {
    let var = NumericVar::new("MEMORY_CONSUMPTION_PERCENTAGE", MIN_NODE_MEMORY_PERCENT).ranged();
    let percent = env.number(var)?.max.max(MIN_NODE_MEMORY_PERCENT);
    let amount = env.text("MEMORY_CONSUMPTION_MEBIBYTES")?;
    let unbounded = !["", "0"].contains(&amount);
    let percent = if unbounded { 100 } else { percent.min(100) };
    impact.intensity.memory_percent = Some(percent);
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Field;

    const KILL: FaultImpact = FaultImpact {
        action: Action::PodKill,
        effect: Effect::Down,
        intensity: UNSPECIFIED,
        secondary_action: None,
        permanent: false,
    };

    /// Returns the intensity for these variables. If `available` is true, they are layered over a
    /// ChaosExperiment that sets none.
    fn intensity(read: IntensityReader, own: &Value, available: bool) -> Intensity {
        let experiment = json!({"spec": {"components": {"env": own}}});
        let none = json!([]);
        let definition = Field::at("definition", &none);
        let definition = available.then_some(&definition);
        let env = Env::for_experiment(&Field::at("", &experiment), definition).unwrap();
        let mut impact = KILL;
        read(&env, &mut impact).unwrap();
        impact.intensity
    }

    /// Returns the grace period for these variables.
    fn grace(read: IntensityReader, own: &Value, available: bool) -> Option<Duration> {
        intensity(read, own, available).grace
    }

    #[test]
    fn forced_deletion_has_zero_grace_period() {
        let zero = Some(Duration::ZERO);
        let force = |value: &str| json!([{"name": "FORCE", "value": value}]);
        let readers: [IntensityReader; 2] = [deletion, broker_deletion];
        for read in readers {
            assert_eq!(grace(read, &force("true"), true), zero);
            assert_eq!(grace(read, &force("false"), false), None);
            assert_eq!(grace(read, &json!([]), false), zero);
        }
        // If neither sets the variable, the binary's default applies.
        assert_eq!(grace(deletion, &json!([]), true), None);
        assert_eq!(grace(broker_deletion, &json!([]), true), zero);
    }

    #[test]
    fn fill_at_the_eviction_threshold_affects_the_node_disk() {
        let fills_node = |percent: u32| {
            let name = "FILESYSTEM_UTILIZATION_PERCENTAGE";
            let own = json!([{"name": name, "value": percent.to_string()}]);
            intensity(pod_io, &own, true).node_disk
        };
        assert!(fills_node(EVICTION_DISK_PERCENT));
        assert!(!fills_node(EVICTION_DISK_PERCENT - 1));
    }

    #[test]
    fn malformed_memory_amount_is_noted() {
        let own = json!([{"name": "MEMORY_CONSUMPTION", "value": "1Gi"}]);
        let experiment = json!({"spec": {"components": {"env": own}}});
        let env = Env::for_experiment(&Field::at("", &experiment), None).unwrap();
        let mut impact = KILL;
        pod_memory(&env, &mut impact).unwrap();
        let (notes, _) = env.diagnostics();
        assert_eq!(notes[0].message, "\"1Gi\" is read as 0");
    }
}
