//! Intensity of Litmus faults, and the thresholds above which a fault is worse than its default
//! effect.

use std::time::Duration;

use super::env::{Env, Knob};
use crate::fault::bandwidth::cuts_off;
use crate::fault::experiment::{EVICTING, EXTREME_DELAY, EXTREME_LOSS, cpu_load};
use crate::fault::{Action, Effect, Intensity, Unreadable};

/// The impact of a fault on a target.
#[derive(Debug, Clone, Copy)]
pub(super) struct Blow {
    pub(super) action: Action,
    pub(super) effect: Effect,
    pub(super) intensity: Intensity,
    /// A second action that affects the same targets.
    pub(super) also: Option<Action>,
    /// Whether the fault is never reverted.
    pub(super) stays: bool,
}

/// An intensity with no known values.
pub(super) const UNTOLD: Intensity = Intensity {
    cpu_percent: None,
    memory_percent: None,
    disk_fill_percent: None,
    node_disk: false,
    latency: None,
    loss_percent: None,
    grace: None,
};

/// Full CPU load.
pub(super) const FULL_CPU: Intensity = Intensity {
    cpu_percent: Some(100),
    ..UNTOLD
};

/// A completely filled disk.
pub(super) const FULL_DISK: Intensity = Intensity {
    disk_fill_percent: Some(100),
    ..UNTOLD
};

/// Updates an impact from the environment variables.
pub(super) type Set = fn(&Env, &mut Blow) -> Result<(), Unreadable>;

/// Minimum fill percentage, regardless of the variables.
const LEAST_FILL: u32 = 10;

/// Variable that sets how much storage to fill if the container has no limit.
const AMOUNT: &str = "EPHEMERAL_STORAGE_MEBIBYTES";
const FILLS_NODE: &str = "if the container has no ephemeral storage limit, this fills the node's disk, and the node evicts other pods too";

/// Minimum percentage of memory pressure on a node, regardless of the variables.
const LEAST_NODE_MEMORY: u32 = 30;

/// Reads the intensity of a pod deletion.
pub(super) fn deletion(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    forced(env, blow, false)
}

/// Reads the intensity of a broker deletion, which the binary forces by default.
pub(super) fn broker_deletion(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    forced(env, blow, true)
}

/// Sets a zero grace period if the deletion is forced, as it is in the published ChaosExperiments.
fn forced(env: &Env, blow: &mut Blow, default: bool) -> Result<(), Unreadable> {
    const NAME: &str = "FORCE";
    if env.may_be_published(NAME) || env.is_on(NAME, default)? {
        blow.intensity.grace = Some(Duration::ZERO);
    }
    Ok(())
}

/// Reads the CPU load on a pod. Zero cores means all cores of the node, while the pod may be
/// limited to one.
pub(super) fn pod_cpu(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let cores = env.number(Knob::new("CPU_CORES", 1).program(0).ranged())?;
    let all = cores.least == 0;
    cpu(env, blow, if all { u32::MAX } else { cores.most })
}

/// Reads the CPU load on a node. Zero cores means all of them, so the load applies to the node as a
/// whole.
pub(super) fn node_cpu(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let cores = env.number(Knob::new("NODE_CPU_CORE", 0).ranged())?;
    cpu(env, blow, cores.most.max(1))
}

/// Sets the CPU load of `workers` workers, each of which uses `CPU_LOAD` percent of a core.
fn cpu(env: &Env, blow: &mut Blow, workers: u32) -> Result<(), Unreadable> {
    let load = env.number(Knob::new("CPU_LOAD", 100).ranged())?;
    blow.intensity.cpu_percent = Some(cpu_load(workers, load.most));
    Ok(())
}

/// Validates the variables for pod memory stress. They are in megabytes and the pod's limit is
/// unknown, so no percentage is set.
pub(super) fn pod_memory(env: &Env, _: &mut Blow) -> Result<(), Unreadable> {
    env.number(Knob::new("MEMORY_CONSUMPTION", 500).ranged())?;
    env.number(Knob::new("NUMBER_OF_WORKERS", 1).program(4).ranged())?;
    Ok(())
}

/// Reads the reboot command, which may power the node off instead.
pub(super) fn reboot(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    if env.text("REBOOT_COMMAND")?.contains("poweroff") {
        blow.action = Action::NodeStop;
        blow.stays = true;
    }
    Ok(())
}

/// Reads the packet loss.
pub(super) fn loss(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    lossy(env, blow, "NETWORK_PACKET_LOSS_PERCENTAGE")
}

/// Reads the packet corruption.
pub(super) fn corruption(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    lossy(env, blow, "NETWORK_PACKET_CORRUPTION_PERCENTAGE")
}

fn lossy(env: &Env, blow: &mut Blow, name: &'static str) -> Result<(), Unreadable> {
    let percent = env.number(Knob::new(name, 100).ranged())?.most;
    blow.intensity.loss_percent = Some(percent);
    blow.effect = if percent >= EXTREME_LOSS {
        Effect::Isolated
    } else {
        Effect::Degraded
    };
    Ok(())
}

/// Reads the delay per packet.
pub(super) fn latency(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let latency = env.number(Knob::new("NETWORK_LATENCY", 2000))?.most;
    let jitter = env.number(Knob::new("JITTER", 0))?.most;
    let delay = Duration::from_millis(u64::from(latency).saturating_add(u64::from(jitter)));
    blow.intensity.latency = Some(delay);
    if delay >= EXTREME_DELAY {
        blow.effect = Effect::Isolated;
    }
    Ok(())
}

/// Reads the delay per request.
pub(super) fn http_latency(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let latency = env.number(Knob::new("LATENCY", 2000).program(6000))?.most;
    blow.intensity.latency = Some(Duration::from_millis(u64::from(latency)));
    Ok(())
}

/// Reads the bandwidth limit.
pub(super) fn bandwidth(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    const NAME: &str = "NETWORK_BANDWIDTH";
    const ACCEPTED: &str = "a number followed by bit, kbit, mbit, gbit, bps or kbps";
    let rate = env.text(NAME)?;
    if rate.is_empty() {
        return Ok(());
    }
    if cuts_off(rate).ok_or_else(|| env.unreadable(NAME, ACCEPTED))? {
        blow.effect = Effect::Isolated;
    }
    Ok(())
}

/// Reads the ephemeral storage fill. An absolute amount may be all of the storage: it applies if
/// the container has no limit, and then fills the node's disk. A pod that reaches its limit is
/// evicted, and the evicted pod is deleted.
pub(super) fn disk_fill(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let percent = env.number(Knob::new("FILL_PERCENTAGE", 80).ranged())?.most;
    let amount = !env.text(AMOUNT)?.is_empty();
    if amount {
        env.note(AMOUNT, FILLS_NODE);
    }
    let percent = if amount { percent.max(100) } else { percent };
    blow.intensity.disk_fill_percent = Some(percent);
    blow.intensity.node_disk = amount;
    blow.also = (percent >= 100).then_some(Action::PodKill);
    Ok(())
}

/// Reads the I/O stress in a pod. With a mount path, files are written to that volume, otherwise to
/// the node's disk.
pub(super) fn pod_io(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    file_system(env, blow)?;
    if !env.text("VOLUME_MOUNT_PATH")?.is_empty() {
        blow.action = Action::DiskFill;
        blow.effect = Effect::Down;
    } else if blow.intensity.disk_fill_percent >= Some(EVICTING) {
        blow.intensity.node_disk = true;
        blow.effect = Effect::Down;
    }
    Ok(())
}

/// Reads the I/O stress and disk fill on a node.
pub(super) fn node_io(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    file_system(env, blow)
}

/// Reads the file system utilization. Whether the percentage or the amount applies depends on the
/// version, so the larger is used.
fn file_system(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let knob = Knob::new("FILESYSTEM_UTILIZATION_PERCENTAGE", LEAST_FILL).ranged();
    let percent = env.number(knob)?.most.max(LEAST_FILL);
    let amount = env.text("FILESYSTEM_UTILIZATION_BYTES")?;
    let unbounded = !["", "0"].contains(&amount);
    blow.intensity.disk_fill_percent = Some(if unbounded { percent.max(100) } else { percent });
    Ok(())
}

/// Reads the memory stress on a node.
pub(super) fn node_memory(env: &Env, blow: &mut Blow) -> Result<(), Unreadable> {
    let knob = Knob::new("MEMORY_CONSUMPTION_PERCENTAGE", LEAST_NODE_MEMORY).ranged();
    let percent = env.number(knob)?.most.max(LEAST_NODE_MEMORY);
    let amount = env.text("MEMORY_CONSUMPTION_MEBIBYTES")?;
    let unbounded = !["", "0"].contains(&amount);
    let percent = if unbounded { 100 } else { percent.min(100) };
    blow.intensity.memory_percent = Some(percent);
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::object::Field;

    const KILL: Blow = Blow {
        action: Action::PodKill,
        effect: Effect::Down,
        intensity: UNTOLD,
        also: None,
        stays: false,
    };

    /// Returns the intensity for these variables. If `available` is true, they are layered over a
    /// ChaosExperiment that sets none.
    fn intensity(read: Set, own: &Value, in_view: bool) -> Intensity {
        let (experiment, none) = (json!({"spec": {"components": {"env": own}}}), json!([]));
        let definition = Field::at("definition", &none);
        let definition = in_view.then_some(&definition);
        let env = Env::of(&Field::at("", &experiment), definition).unwrap();
        let mut blow = KILL;
        read(&env, &mut blow).unwrap();
        blow.intensity
    }

    /// Returns the grace period for these variables.
    fn grace(read: Set, own: &Value, in_view: bool) -> Option<Duration> {
        intensity(read, own, in_view).grace
    }

    #[test]
    fn a_pod_that_is_deleted_by_force_has_no_time_to_stop() {
        let at_once = Some(Duration::ZERO);
        let force = |value: &str| json!([{"name": "FORCE", "value": value}]);
        let readers: [Set; 2] = [deletion, broker_deletion];
        for read in readers {
            assert_eq!(grace(read, &force("true"), true), at_once);
            assert_eq!(grace(read, &force("false"), false), None);
            assert_eq!(grace(read, &json!([]), false), at_once);
        }
        // If neither sets the variable, the binary's default applies.
        assert_eq!(grace(deletion, &json!([]), true), None);
        assert_eq!(grace(broker_deletion, &json!([]), true), at_once);
    }

    #[test]
    fn a_disk_that_is_as_full_as_evicts_is_that_of_the_node() {
        let fills_node = |percent: u32| {
            let name = "FILESYSTEM_UTILIZATION_PERCENTAGE";
            let own = json!([{"name": name, "value": percent.to_string()}]);
            intensity(pod_io, &own, true).node_disk
        };
        assert!(fills_node(EVICTING));
        assert!(!fills_node(EVICTING - 1));
    }

    #[test]
    fn memory_that_is_misread_is_told() {
        let own = json!([{"name": "MEMORY_CONSUMPTION", "value": "1Gi"}]);
        let experiment = json!({"spec": {"components": {"env": own}}});
        let env = Env::of(&Field::at("", &experiment), None).unwrap();
        let mut blow = KILL;
        pod_memory(&env, &mut blow).unwrap();
        let (notes, _) = env.told();
        assert_eq!(notes[0].message, "\"1Gi\" is read as 0");
    }
}
