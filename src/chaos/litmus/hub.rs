//! Table of the Litmus hub faults, with their target selection, effect and duration.

use super::env::NumericVar;
use super::intensity::{self, IntensityReader};
use crate::chaos::{Action, Effect, Intensity};

/// A fault from the Litmus hub.
pub(super) struct HubFault {
    /// Name as used in `experiments[].name`.
    pub(super) name: &'static str,
    /// Method of target selection.
    pub(super) select: TargetSelection,
    /// The corresponding firebreak action.
    pub(super) action: Action,
    /// Effect at the default intensity.
    pub(super) effect: Effect,
    /// Variable that holds the duration in seconds.
    pub(super) duration: NumericVar,
    /// Intensity, if it is not configurable.
    pub(super) intensity: Intensity,
    /// Reader of the intensity, if it is configurable.
    pub(super) read_intensity: Option<IntensityReader>,
    /// Whether the fault selects new targets in every round.
    pub(super) redraws: bool,
    /// Maximum lifetime as a multiple of the duration, or `None` if the fault never ends.
    pub(super) duration_factor: Option<u32>,
    /// Order in which the binary hits the targets if `SEQUENCE` is unset.
    pub(super) sequence: Sequence,
}

/// Whether an experiment hits its targets in parallel or serially.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Sequence {
    /// All targets at the same time.
    Parallel,
    /// One target at a time.
    Serial,
    /// Parallel or serial; which one is unknown.
    Unknown,
    /// The binary refuses to run.
    Rejected,
}

/// The way in which a fault selects its targets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TargetSelection {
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
    Machines(&'static InstanceList),
    /// Targets that cannot be identified in this cluster, with a description.
    External(&'static str),
}

/// A variable that lists cloud instances.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct InstanceList {
    /// Name of the variable.
    pub(super) variable: &'static str,
    /// Text that precedes the instance name at the end of a Node's `spec.providerID`.
    pub(super) prefix: &'static str,
}

const EC2: InstanceList = InstanceList { variable: "EC2_INSTANCE_ID", prefix: "/" };
const AZURE: InstanceList =
    InstanceList { variable: "AZURE_INSTANCE_NAMES", prefix: "/virtualmachines/" };
const GCP: InstanceList = InstanceList { variable: "VM_INSTANCE_NAMES", prefix: "/" };

impl HubFault {
    /// Looks up a fault by the name of its published ChaosExperiment.
    pub(super) fn named(name: &str) -> Option<&'static Self> {
        HUB.iter().find(|fault| fault.name == name)
    }

    /// Looks up the fault that the binary runs for this `-name` argument.
    pub(super) fn by_argument(name: &str) -> Option<&'static Self> {
        match PUBLISHED_AS.iter().find(|(_, binary)| *binary == name) {
            Some((published, _)) => Self::named(published),
            None => Self::named(name).filter(|it| !PUBLISHED_ONLY.contains(&it.name)),
        }
    }
}

/// Names of published ChaosExperiments that no binary recognizes.
const PUBLISHED_ONLY: &[&str] =
    &["ec2-stop-by-id", "ec2-stop-by-tag", "node-poweroff", "vmware-vm-poweroff"];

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
    ("pod-failure", "pod-delete: Litmus has no equivalent of pod-failure"),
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
            .with_duration(15, 30)
            .with_reader(intensity::deletion)
    },
    HubFault {
        redraws: true,
        ..pods("cassandra-pod-delete", Action::PodKill, Effect::Down)
            .with_duration(30, 30)
            .with_reader(intensity::deletion)
    },
    HubFault {
        redraws: true,
        ..row("kafka-broker-pod-failure", TargetSelection::Broker, Action::PodKill, Effect::Down)
            .with_reader(intensity::broker_deletion)
    },
    pods("container-kill", Action::ContainerKill, Effect::Down).with_duration(20, 20),
    pods("pod-cpu-hog", Action::CpuStress, Effect::Degraded).with_reader(intensity::pod_cpu),
    plain("pod-cpu-hog-exec", Action::CpuStress, Effect::Degraded)
        .with_intensity(intensity::FULL_CPU),
    pods("pod-memory-hog", Action::MemoryStress, Effect::Down).with_reader(intensity::pod_memory),
    plain("pod-memory-hog-exec", Action::MemoryStress, Effect::Down).with_duration(60, 30),
    pods("pod-io-stress", Action::IoStress, Effect::Degraded)
        .with_duration(120, 120)
        .with_reader(intensity::pod_io),
    plain("pod-fio-stress", Action::IoStress, Effect::Down)
        .with_duration(30, 30)
        .with_intensity(intensity::FULL_DISK)
        .with_sequence(Sequence::Rejected),
    pods("disk-fill", Action::DiskFill, Effect::Down).with_reader(intensity::disk_fill),
    pods("pod-network-loss", Action::NetworkLoss, Effect::Isolated).with_reader(intensity::loss),
    pods("pod-network-latency", Action::NetworkDelay, Effect::Degraded)
        .with_reader(intensity::latency),
    pods("pod-network-corruption", Action::NetworkCorrupt, Effect::Isolated)
        .with_reader(intensity::corruption),
    pods("pod-network-duplication", Action::NetworkDuplicate, Effect::Degraded),
    pods("pod-network-rate-limit", Action::NetworkBandwidth, Effect::Degraded)
        .with_reader(intensity::bandwidth),
    row(
        "pod-network-partition",
        TargetSelection::Partition,
        Action::NetworkPartition,
        Effect::Isolated,
    )
    .with_duration(60, 30),
    plain("pod-dns-error", Action::DnsError, Effect::Degraded),
    plain("pod-dns-spoof", Action::DnsRandom, Effect::Degraded),
    // The injected proxy effectively cuts off a port that does not serve HTTP.
    pods("pod-http-latency", Action::HttpFault, Effect::Isolated)
        .with_reader(intensity::http_latency),
    pods("pod-http-reset-peer", Action::HttpFault, Effect::Isolated),
    pods("pod-http-status-code", Action::HttpFault, Effect::Isolated),
    pods("pod-http-modify-body", Action::HttpFault, Effect::Isolated),
    pods("pod-http-modify-header", Action::HttpFault, Effect::Isolated),
    row("pod-autoscaler", TargetSelection::Workloads, Action::Scale, Effect::Down),
    nodes("node-cpu-hog", Effect::Degraded).with_duration(60, 30).with_reader(intensity::node_cpu),
    nodes("node-memory-hog", Effect::Down)
        .with_duration(120, 60)
        .with_reader(intensity::node_memory),
    nodes("node-io-stress", Effect::Down).with_duration(120, 120).with_reader(intensity::node_io),
    HubFault { duration_factor: Some(2), ..node("node-drain", Action::NodeDrain) },
    node("node-taint", Action::NodeDrain),
    node("node-restart", Action::NodeRestart).with_duration(60, 30).with_reader(intensity::reboot),
    HubFault { duration_factor: None, ..node("node-poweroff", Action::NodeStop) },
    node("kubelet-service-kill", Action::NodeRestart).with_duration(60, 90),
    node("docker-service-kill", Action::NodeRestart).with_duration(90, 90),
    spring("spring-boot-app-kill", Effect::Down),
    spring("spring-boot-cpu-stress", Effect::Degraded).with_intensity(intensity::FULL_CPU),
    spring("spring-boot-exceptions", Effect::Down),
    spring("spring-boot-faults", Effect::Down),
    spring("spring-boot-latency", Effect::Degraded).with_reader(intensity::http_latency),
    spring("spring-boot-memory-stress", Effect::Down),
    cloud("aws-az-chaos", Action::MachineFault, INSTANCES),
    machines("aws-ssm-chaos-by-id", Action::MachineFault, &EC2).with_duration(60, 60),
    cloud("aws-ssm-chaos-by-tag", Action::MachineFault, COMMANDS).with_duration(60, 60),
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
    cloud("rds-instance-stop", Action::MachineFault, "the fault stops cloud databases"),
    cloud("vmware-vm-poweroff", Action::NodeStop, INSTANCES),
    cloud("redfish-node-restart", Action::NodeRestart, INSTANCES),
    cloud("k6-loadgen", Action::ArbitraryCode, "the fault runs a script from a Secret"),
];

const fn row(
    name: &'static str,
    select: TargetSelection,
    action: Action,
    effect: Effect,
) -> HubFault {
    HubFault {
        name,
        select,
        action,
        effect,
        duration: NumericVar::new("TOTAL_CHAOS_DURATION", 60),
        intensity: intensity::UNSPECIFIED,
        read_intensity: None,
        redraws: false,
        duration_factor: Some(1),
        sequence: Sequence::Parallel,
    }
}

const fn pods(name: &'static str, action: Action, effect: Effect) -> HubFault {
    row(name, TargetSelection::Pods, action, effect)
}

const fn plain(name: &'static str, action: Action, effect: Effect) -> HubFault {
    row(name, TargetSelection::PodsPlain, action, effect)
}

const fn nodes(name: &'static str, effect: Effect) -> HubFault {
    row(name, TargetSelection::ManyNodes, Action::NodeStress, effect)
}

const fn node(name: &'static str, action: Action) -> HubFault {
    row(name, TargetSelection::OneNode, action, Effect::Down)
}

const fn spring(name: &'static str, effect: Effect) -> HubFault {
    plain(name, Action::JvmFault, effect).with_duration(30, 30).with_sequence(Sequence::Serial)
}

const fn machines(name: &'static str, action: Action, list: &'static InstanceList) -> HubFault {
    row(name, TargetSelection::Machines(list), action, Effect::Down).with_duration(30, 30)
}

const fn cloud(name: &'static str, action: Action, description: &'static str) -> HubFault {
    row(name, TargetSelection::External(description), action, Effect::Down).with_duration(30, 30)
}

impl HubFault {
    /// Sets the default durations of the chart and of the binary.
    const fn with_duration(mut self, chart: u32, binary: u32) -> Self {
        self.duration = NumericVar::new("TOTAL_CHAOS_DURATION", chart).with_binary_default(binary);
        self
    }

    /// Sets the reader of the intensity.
    const fn with_reader(mut self, reader: IntensityReader) -> Self {
        self.read_intensity = Some(reader);
        self
    }

    /// Sets the order in which the binary hits targets by default.
    const fn with_sequence(mut self, sequence: Sequence) -> Self {
        self.sequence = sequence;
        self
    }

    /// Sets a fixed intensity.
    const fn with_intensity(mut self, intensity: Intensity) -> Self {
        self.intensity = intensity;
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_alias_is_a_hub_fault() {
        for (alias, _) in ALIASES {
            assert!(HubFault::named(alias).is_none(), "{alias}");
        }
    }

    #[test]
    fn table_covers_published_and_binary_only_faults() {
        const BINARY_ONLY: [&str; 6] = [
            "cassandra-pod-delete",
            "ec2-terminate-by-id",
            "ec2-terminate-by-tag",
            "kafka-broker-pod-failure",
            "pod-fio-stress",
            "redfish-node-restart",
        ];
        const PUBLISHED: usize = 53;
        assert_eq!(HUB.len(), PUBLISHED + BINARY_ONLY.len());
        for name in BINARY_ONLY {
            assert!(HubFault::by_argument(name).is_some(), "{name}");
        }
        for name in PUBLISHED_ONLY {
            assert!(HubFault::named(name).is_some(), "{name}");
            assert!(HubFault::by_argument(name).is_none(), "{name}");
        }
        assert!(HubFault::by_argument("vm-poweroff").is_some());
    }

    #[test]
    fn fault_names_are_unique() {
        for fault in HUB {
            let count = HUB.iter().filter(|other| other.name == fault.name).count();
            assert_eq!(count, 1, "{}", fault.name);
        }
    }

    #[test]
    fn suggestion_strips_the_category_prefix() {
        let hint = suggestion("generic/pod-delete");
        assert!(hint.starts_with("pod-delete: the prefix is"), "{hint}");
        assert_eq!(suggestion("generic/pod-kill"), "pod-delete");
    }
}
