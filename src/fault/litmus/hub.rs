//! Table of the Litmus hub faults, with their target selection, effect and duration.

use super::env::Knob;
use super::strength::{self, Set};
use crate::fault::{Action, Effect, Intensity};

/// A fault from the Litmus hub.
pub(super) struct HubFault {
    /// Name as used in `experiments[].name`.
    pub(super) name: &'static str,
    /// Method of target selection.
    pub(super) select: Select,
    /// The corresponding firebreak action.
    pub(super) action: Action,
    /// Effect at the default intensity.
    pub(super) effect: Effect,
    /// Variable that holds the duration in seconds.
    pub(super) duration: Knob,
    /// Intensity, if it is not configurable.
    pub(super) intensity: Intensity,
    /// Reader of the intensity, if it is configurable.
    pub(super) strength: Option<Set>,
    /// Whether the fault selects new targets in every round.
    pub(super) redraws: bool,
    /// Maximum lifetime as a multiple of the duration, or `None` if the fault never ends.
    pub(super) stretch: Option<u32>,
    /// Order in which the binary hits the targets if `SEQUENCE` is unset.
    pub(super) order: Order,
}

/// Whether an experiment hits its targets in parallel or serially.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    /// All targets at the same time.
    Together,
    /// One target at a time.
    InTurn,
    /// Parallel or serial; which one is unknown.
    Either,
    /// The binary refuses to run.
    Refused,
}

/// The way in which a fault selects its targets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Select {
    /// The selection that most pod faults use.
    Pods,
    /// Like `Pods`, but without a node label or ranges.
    PodsPlain,
    /// Every pod that matches the first label.
    Partition,
    /// The pods of the workloads that match the first label.
    Workloads,
    /// A percentage of the nodes.
    ManyNodes,
    /// One node, possibly one that hosts a pod that matches the first label.
    OneNode,
    /// The broker of a Kafka cluster, plus the engine's targets.
    Broker,
    /// Cloud instances, by ID if they are listed.
    Machines(&'static Machines),
    /// Targets that cannot be identified in this cluster, with a description.
    Elsewhere(&'static str),
}

/// A variable that lists cloud instances.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Machines {
    /// Name of the variable.
    pub(super) list: &'static str,
    /// Text that precedes the instance name at the end of a Node's `spec.providerID`.
    pub(super) prefix: &'static str,
}

const EC2: Machines = Machines {
    list: "EC2_INSTANCE_ID",
    prefix: "/",
};
const AZURE: Machines = Machines {
    list: "AZURE_INSTANCE_NAMES",
    prefix: "/virtualmachines/",
};
const GCP: Machines = Machines {
    list: "VM_INSTANCE_NAMES",
    prefix: "/",
};

impl HubFault {
    /// Looks up a fault by the name of its published ChaosExperiment.
    pub(super) fn named(name: &str) -> Option<&'static Self> {
        HUB.iter().find(|fault| fault.name == name)
    }

    /// Looks up the fault that the binary runs for this `-name` argument.
    pub(super) fn run_as(name: &str) -> Option<&'static Self> {
        match PUBLISHED_AS.iter().find(|(_, program)| *program == name) {
            Some((published, _)) => Self::named(published),
            None => Self::named(name).filter(|it| !OBJECTS_ONLY.contains(&it.name)),
        }
    }
}

/// Names of published ChaosExperiments that no binary recognizes.
const OBJECTS_ONLY: &[&str] = &[
    "ec2-stop-by-id",
    "ec2-stop-by-tag",
    "node-poweroff",
    "vmware-vm-poweroff",
];

/// ChaosExperiments published under a name other than that of their fault, where the fault has no
/// row of its own.
const PUBLISHED_AS: &[(&str, &str)] = &[("vmware-vm-poweroff", "vm-poweroff")];

/// Suggests a replacement for a name that is not in the hub.
pub(super) fn suggestion(name: &str) -> String {
    let bare = name.rsplit('/').next().unwrap_or(name);
    if HubFault::named(bare).is_some() {
        return format!("{bare}: the prefix is a hub category, not part of the name");
    }
    match ALIASES.iter().find(|(alias, _)| *alias == bare) {
        Some((_, real)) => (*real).to_owned(),
        None => "the name of a Litmus hub fault, such as pod-delete".to_owned(),
    }
}

/// Common mistaken names, with a suggestion for each.
const ALIASES: &[(&str, &str)] = &[
    ("network-partition", "pod-network-partition"),
    ("network-latency", "pod-network-latency"),
    ("network-loss", "pod-network-loss"),
    ("network-corruption", "pod-network-corruption"),
    ("network-duplication", "pod-network-duplication"),
    (
        "disk-loss",
        "ebs-loss-by-id, ebs-loss-by-tag, azure-disk-loss or gcp-vm-disk-loss: there is no generic disk loss fault",
    ),
    ("dns-chaos", "pod-dns-error or pod-dns-spoof"),
    ("node-reboot", "node-restart or node-poweroff"),
    ("pod-kill", "pod-delete"),
    (
        "pod-failure",
        "pod-delete: Litmus has no equivalent of pod-failure",
    ),
    ("cpu-hog", "pod-cpu-hog or node-cpu-hog"),
    ("memory-hog", "pod-memory-hog or node-memory-hog"),
    ("io-chaos", "pod-io-stress or node-io-stress"),
    ("disk-stress", "pod-io-stress or node-io-stress"),
    ("drain-node", "node-drain"),
    ("vm-poweroff", "vmware-vm-poweroff"),
];

const INSTANCES: &str = "the fault stops cloud instances, which may be nodes of this cluster";
const VOLUMES: &str = "the fault detaches cloud disks, which may hold data of this cluster";
const COMMANDS: &str = "the fault runs commands on cloud instances";

const HUB: &[HubFault] = &[
    HubFault {
        redraws: true,
        ..pods("pod-delete", Action::PodKill, Effect::Down)
            .lasts(15, 30)
            .reads(strength::deletion)
    },
    HubFault {
        redraws: true,
        ..pods("cassandra-pod-delete", Action::PodKill, Effect::Down)
            .lasts(30, 30)
            .reads(strength::deletion)
    },
    HubFault {
        redraws: true,
        ..row(
            "kafka-broker-pod-failure",
            Select::Broker,
            Action::PodKill,
            Effect::Down,
        )
        .reads(strength::broker_deletion)
    },
    pods("container-kill", Action::ContainerKill, Effect::Down).lasts(20, 20),
    pods("pod-cpu-hog", Action::CpuStress, Effect::Degraded).reads(strength::pod_cpu),
    plain("pod-cpu-hog-exec", Action::CpuStress, Effect::Degraded).at(strength::FULL_CPU),
    pods("pod-memory-hog", Action::MemoryStress, Effect::Down).reads(strength::pod_memory),
    plain("pod-memory-hog-exec", Action::MemoryStress, Effect::Down).lasts(60, 30),
    pods("pod-io-stress", Action::IoStress, Effect::Degraded)
        .lasts(120, 120)
        .reads(strength::pod_io),
    plain("pod-fio-stress", Action::IoStress, Effect::Down)
        .lasts(30, 30)
        .at(strength::FULL_DISK)
        .ordered(Order::Refused),
    pods("disk-fill", Action::DiskFill, Effect::Down).reads(strength::disk_fill),
    pods("pod-network-loss", Action::NetworkLoss, Effect::Isolated).reads(strength::loss),
    pods(
        "pod-network-latency",
        Action::NetworkDelay,
        Effect::Degraded,
    )
    .reads(strength::latency),
    pods(
        "pod-network-corruption",
        Action::NetworkCorrupt,
        Effect::Isolated,
    )
    .reads(strength::corruption),
    pods(
        "pod-network-duplication",
        Action::NetworkDuplicate,
        Effect::Degraded,
    ),
    pods(
        "pod-network-rate-limit",
        Action::NetworkBandwidth,
        Effect::Degraded,
    )
    .reads(strength::bandwidth),
    row(
        "pod-network-partition",
        Select::Partition,
        Action::NetworkPartition,
        Effect::Isolated,
    )
    .lasts(60, 30),
    plain("pod-dns-error", Action::DnsError, Effect::Degraded),
    plain("pod-dns-spoof", Action::DnsRandom, Effect::Degraded),
    // The injected proxy effectively cuts off a port that does not serve HTTP.
    pods("pod-http-latency", Action::HttpFault, Effect::Isolated).reads(strength::http_latency),
    pods("pod-http-reset-peer", Action::HttpFault, Effect::Isolated),
    pods("pod-http-status-code", Action::HttpFault, Effect::Isolated),
    pods("pod-http-modify-body", Action::HttpFault, Effect::Isolated),
    pods(
        "pod-http-modify-header",
        Action::HttpFault,
        Effect::Isolated,
    ),
    row(
        "pod-autoscaler",
        Select::Workloads,
        Action::Scale,
        Effect::Down,
    ),
    nodes("node-cpu-hog", Effect::Degraded)
        .lasts(60, 30)
        .reads(strength::node_cpu),
    nodes("node-memory-hog", Effect::Down)
        .lasts(120, 60)
        .reads(strength::node_memory),
    nodes("node-io-stress", Effect::Down)
        .lasts(120, 120)
        .reads(strength::node_io),
    HubFault {
        stretch: Some(2),
        ..node("node-drain", Action::NodeDrain)
    },
    node("node-taint", Action::NodeDrain),
    node("node-restart", Action::NodeRestart)
        .lasts(60, 30)
        .reads(strength::reboot),
    HubFault {
        stretch: None,
        ..node("node-poweroff", Action::NodeStop)
    },
    node("kubelet-service-kill", Action::NodeRestart).lasts(60, 90),
    node("docker-service-kill", Action::NodeRestart).lasts(90, 90),
    spring("spring-boot-app-kill", Effect::Down),
    spring("spring-boot-cpu-stress", Effect::Degraded).at(strength::FULL_CPU),
    spring("spring-boot-exceptions", Effect::Down),
    spring("spring-boot-faults", Effect::Down),
    spring("spring-boot-latency", Effect::Degraded).reads(strength::http_latency),
    spring("spring-boot-memory-stress", Effect::Down),
    cloud("aws-az-chaos", Action::MachineFault, INSTANCES),
    machines("aws-ssm-chaos-by-id", Action::MachineFault, &EC2).lasts(60, 60),
    cloud("aws-ssm-chaos-by-tag", Action::MachineFault, COMMANDS).lasts(60, 60),
    cloud("azure-disk-loss", Action::VolumeLoss, VOLUMES),
    machines("azure-instance-stop", Action::NodeStop, &AZURE),
    cloud("ebs-loss-by-id", Action::VolumeLoss, VOLUMES),
    cloud("ebs-loss-by-tag", Action::VolumeLoss, VOLUMES),
    machines("ec2-stop-by-id", Action::NodeStop, &EC2),
    cloud("ec2-stop-by-tag", Action::NodeStop, INSTANCES),
    machines("ec2-terminate-by-id", Action::NodeStop, &EC2),
    cloud("ec2-terminate-by-tag", Action::NodeStop, INSTANCES),
    cloud("gcp-vm-disk-loss", Action::VolumeLoss, VOLUMES),
    cloud("gcp-vm-disk-loss-by-label", Action::VolumeLoss, VOLUMES),
    machines("gcp-vm-instance-stop", Action::NodeStop, &GCP),
    cloud("gcp-vm-instance-stop-by-label", Action::NodeStop, INSTANCES),
    cloud(
        "rds-instance-stop",
        Action::MachineFault,
        "the fault stops cloud databases",
    ),
    cloud("vmware-vm-poweroff", Action::NodeStop, INSTANCES),
    cloud("redfish-node-restart", Action::NodeRestart, INSTANCES),
    cloud(
        "k6-loadgen",
        Action::ArbitraryCode,
        "the fault runs a script from a Secret",
    ),
];

const fn row(name: &'static str, select: Select, action: Action, effect: Effect) -> HubFault {
    HubFault {
        name,
        select,
        action,
        effect,
        duration: Knob::new("TOTAL_CHAOS_DURATION", 60),
        intensity: strength::UNTOLD,
        strength: None,
        redraws: false,
        stretch: Some(1),
        order: Order::Together,
    }
}

const fn pods(name: &'static str, action: Action, effect: Effect) -> HubFault {
    row(name, Select::Pods, action, effect)
}

const fn plain(name: &'static str, action: Action, effect: Effect) -> HubFault {
    row(name, Select::PodsPlain, action, effect)
}

const fn nodes(name: &'static str, effect: Effect) -> HubFault {
    row(name, Select::ManyNodes, Action::NodeStress, effect)
}

const fn node(name: &'static str, action: Action) -> HubFault {
    row(name, Select::OneNode, action, Effect::Down)
}

const fn spring(name: &'static str, effect: Effect) -> HubFault {
    plain(name, Action::JvmFault, effect)
        .lasts(30, 30)
        .ordered(Order::InTurn)
}

const fn machines(name: &'static str, action: Action, list: &'static Machines) -> HubFault {
    row(name, Select::Machines(list), action, Effect::Down).lasts(30, 30)
}

const fn cloud(name: &'static str, action: Action, why: &'static str) -> HubFault {
    row(name, Select::Elsewhere(why), action, Effect::Down).lasts(30, 30)
}

impl HubFault {
    /// Sets the default durations of the chart and of the binary.
    const fn lasts(mut self, chart: u32, program: u32) -> Self {
        self.duration = Knob::new("TOTAL_CHAOS_DURATION", chart).program(program);
        self
    }

    /// Sets the reader of the intensity.
    const fn reads(mut self, strength: Set) -> Self {
        self.strength = Some(strength);
        self
    }

    /// Sets the order in which the binary hits targets by default.
    const fn ordered(mut self, order: Order) -> Self {
        self.order = order;
        self
    }

    /// Sets a fixed intensity.
    const fn at(mut self, intensity: Intensity) -> Self {
        self.intensity = intensity;
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_alias_is_a_name_of_the_hub() {
        for (alias, _) in ALIASES {
            assert!(HubFault::named(alias).is_none(), "{alias}");
        }
    }

    #[test]
    fn what_is_not_published_is_known_to_the_programs() {
        const PROGRAMS_ONLY: [&str; 6] = [
            "cassandra-pod-delete",
            "ec2-terminate-by-id",
            "ec2-terminate-by-tag",
            "kafka-broker-pod-failure",
            "pod-fio-stress",
            "redfish-node-restart",
        ];
        const PUBLISHED: usize = 53;
        assert_eq!(HUB.len(), PUBLISHED + PROGRAMS_ONLY.len());
        for name in PROGRAMS_ONLY {
            assert!(HubFault::run_as(name).is_some(), "{name}");
        }
        for name in OBJECTS_ONLY {
            assert!(HubFault::named(name).is_some(), "{name}");
            assert!(HubFault::run_as(name).is_none(), "{name}");
        }
        assert!(HubFault::run_as("vm-poweroff").is_some());
    }

    #[test]
    fn each_name_stands_once() {
        for fault in HUB {
            let count = HUB.iter().filter(|other| other.name == fault.name).count();
            assert_eq!(count, 1, "{}", fault.name);
        }
    }

    #[test]
    fn a_name_with_a_category_in_front_is_looked_up_without_it() {
        let known = suggestion("generic/pod-delete");
        assert!(known.starts_with("pod-delete: the prefix is"), "{known}");
        assert_eq!(suggestion("generic/pod-kill"), "pod-delete");
    }
}
