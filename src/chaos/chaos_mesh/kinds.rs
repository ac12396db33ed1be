//! Tables of Chaos Mesh experiment kinds and their actions.

use super::chaos_spec::{ChaosSpec, SpecFindings};
use super::{external, network, pods, stress};
use crate::chaos::{Action, Effect, Unreadable};

/// An experiment kind.
pub(super) struct ChaosKind {
    /// Value of `kind`.
    pub(super) name: &'static str,
    /// The field of a Schedule or Workflow template that embeds its spec.
    pub(super) embedded_field: &'static str,
    /// Reader of the spec.
    pub(super) read: fn(&ChaosSpec<'_>, &mut SpecFindings) -> Result<(), Unreadable>,
    /// Valid fields of the spec.
    pub(super) fields: &'static [&'static str],
}

impl ChaosKind {
    /// Looks up a kind by name.
    pub(super) fn named(name: &str) -> Option<&'static Self> {
        KINDS.iter().find(|kind| kind.name == name)
    }

    /// Returns the names of all kinds, comma-separated for error messages.
    pub(super) fn names() -> String {
        let names: Vec<&str> = KINDS.iter().map(|kind| kind.name).collect();
        names.join(", ")
    }
}

/// Placeholder for a kind whose fields are not checked.
pub(super) const ANY_FIELD: &[&str] = &["*"];

/// Builds a slice of strings from identifiers.
macro_rules! names {
    ($($name:ident)+) => { &[$(stringify!($name)),+] };
}

/// All experiment kinds.
pub(super) const KINDS: &[ChaosKind] = &[
    ChaosKind {
        name: "PodChaos",
        embedded_field: "podChaos",
        read: pods::read,
        fields: names![
            action containerNames duration gracePeriod mode remoteCluster selector value
        ],
    },
    ChaosKind {
        name: "NetworkChaos",
        embedded_field: "networkChaos",
        read: network::read,
        fields: names![
            action bandwidth corrupt delay device direction duplicate duration externalTargets
            loss mode rate remoteCluster selector target targetDevice value
        ],
    },
    ChaosKind {
        name: "IOChaos",
        embedded_field: "ioChaos",
        read: pods::read,
        fields: names![
            action attr containerNames delay duration errno methods mistake mode path percent
            remoteCluster selector value volumePath
        ],
    },
    ChaosKind {
        name: "StressChaos",
        embedded_field: "stressChaos",
        read: stress::read,
        fields: names![
            containerNames duration mode remoteCluster selector stressngStressors stressors
            value
        ],
    },
    ChaosKind {
        name: "TimeChaos",
        embedded_field: "timeChaos",
        read: pods::read,
        fields: names![
            clockIds containerNames duration mode remoteCluster selector timeOffset value
        ],
    },
    ChaosKind {
        name: "DNSChaos",
        embedded_field: "dnsChaos",
        read: pods::read,
        fields: names![action containerNames duration mode patterns remoteCluster selector value],
    },
    ChaosKind {
        name: "KernelChaos",
        embedded_field: "kernelChaos",
        read: pods::read,
        fields: names![containerNames duration failKernRequest mode remoteCluster selector value],
    },
    ChaosKind {
        name: "HTTPChaos",
        embedded_field: "httpChaos",
        read: pods::read,
        fields: names![
            abort code delay duration method mode patch path port remoteCluster replace
            request_headers response_headers selector target tls value
        ],
    },
    ChaosKind {
        name: "JVMChaos",
        embedded_field: "jvmChaos",
        read: pods::read,
        fields: names![
            action class containerNames cpuCount database duration exception latency memType
            method mode mysqlConnectorVersion name pid port remoteCluster returnValue ruleData
            selector sqlType table value
        ],
    },
    ChaosKind {
        name: "BlockChaos",
        embedded_field: "blockChaos",
        read: pods::read,
        fields: names![
            action containerNames delay duration mode remoteCluster selector value volumeName
        ],
    },
    ChaosKind {
        name: "AWSChaos",
        embedded_field: "awsChaos",
        read: external::read_cloud,
        fields: names![
            action awsRegion deviceName duration ec2Instance endpoint remoteCluster secretName
            volumeID
        ],
    },
    ChaosKind {
        name: "AzureChaos",
        embedded_field: "azureChaos",
        read: external::read_cloud,
        fields: names![
            action diskName duration lun remoteCluster resourceGroupName secretName
            subscriptionID vmName
        ],
    },
    ChaosKind {
        name: "GCPChaos",
        embedded_field: "gcpChaos",
        read: external::read_cloud,
        fields: names![action deviceNames duration instance project remoteCluster secretName zone],
    },
    ChaosKind {
        name: "PhysicalMachineChaos",
        embedded_field: "physicalmachineChaos",
        read: external::read_machine,
        // There is a block for each of the many actions, and none of them changes the target.
        fields: ANY_FIELD,
    },
];

/// The effect of one action of a kind.
pub(super) struct ActionInfo {
    kind: &'static str,
    /// Value of `spec.action`. Empty for kinds without actions.
    name: &'static str,
    /// The corresponding firebreak action.
    pub(super) action: Action,
    /// Effect on an affected pod.
    pub(super) effect: Effect,
    /// Whether the action is instantaneous, so that duration and pausing do not apply.
    pub(super) one_shot: bool,
}

/// Defines an action that lasts for a duration.
const fn lasting(
    kind: &'static str,
    name: &'static str,
    action: Action,
    effect: Effect,
) -> ActionInfo {
    ActionInfo { kind, name, action, effect, one_shot: false }
}

/// Defines an instantaneous action.
const fn one_shot(kind: &'static str, name: &'static str, action: Action) -> ActionInfo {
    ActionInfo { one_shot: true, ..lasting(kind, name, action, Effect::Down) }
}

/// Actions of all kinds except NetworkChaos, StressChaos and PhysicalMachineChaos, which combine
/// several.
const ACTIONS: &[ActionInfo] = &[
    one_shot("PodChaos", "pod-kill", Action::PodKill),
    lasting("PodChaos", "pod-failure", Action::PodFailure, Effect::Down),
    one_shot("PodChaos", "container-kill", Action::ContainerKill),
    lasting("IOChaos", "latency", Action::IoDelay, Effect::Degraded),
    lasting("IOChaos", "fault", Action::IoFault, Effect::Down),
    lasting("IOChaos", "attrOverride", Action::DiskCorruption, Effect::Corrupting),
    lasting("IOChaos", "mistake", Action::DiskCorruption, Effect::Corrupting),
    lasting("TimeChaos", "", Action::ClockSkew, Effect::Degraded),
    lasting("DNSChaos", "error", Action::DnsError, Effect::Degraded),
    lasting("DNSChaos", "random", Action::DnsRandom, Effect::Degraded),
    lasting("KernelChaos", "", Action::KernelFault, Effect::Corrupting),
    lasting("HTTPChaos", "", Action::HttpFault, Effect::Degraded),
    lasting("JVMChaos", "latency", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "return", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "exception", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "stress", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "gc", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "ruleData", Action::JvmFault, Effect::Degraded),
    lasting("JVMChaos", "mysql", Action::JvmFault, Effect::Degraded),
    lasting("BlockChaos", "delay", Action::BlockDelay, Effect::Degraded),
    lasting("AWSChaos", "ec2-stop", Action::NodeStop, Effect::Down),
    one_shot("AWSChaos", "ec2-restart", Action::NodeRestart),
    lasting("AWSChaos", "detach-volume", Action::VolumeLoss, Effect::Down),
    lasting("AzureChaos", "vm-stop", Action::NodeStop, Effect::Down),
    one_shot("AzureChaos", "vm-restart", Action::NodeRestart),
    lasting("AzureChaos", "disk-detach", Action::VolumeLoss, Effect::Down),
    lasting("GCPChaos", "node-stop", Action::NodeStop, Effect::Down),
    one_shot("GCPChaos", "node-reset", Action::NodeRestart),
    lasting("GCPChaos", "disk-loss", Action::VolumeLoss, Effect::Down),
];

/// Looks up the action that `chaos` specifies.
pub(super) fn lookup_action(chaos: &ChaosSpec<'_>) -> Result<&'static ActionInfo, Unreadable> {
    let rows = || ACTIONS.iter().filter(|row| row.kind == chaos.kind.name);
    let field = chaos.spec.get("action");
    let name = if rows().all(|row| row.name.is_empty()) { "" } else { field.required_string()? };
    rows().find(|row| row.name == name).ok_or_else(|| {
        let accepted: Vec<&str> = rows().map(|row| row.name).collect();
        field.unreadable(format!("one of {}", accepted.join(", ")))
    })
}
