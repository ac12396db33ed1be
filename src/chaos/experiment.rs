//! Tool-independent model of what a chaos object would do.

use std::time::Duration;

use super::network_policy::NetworkPolicy;
use super::target::{NodeTarget, SetGrouping, Target};
use crate::base::object::{ObjectRef, Unreadable};

/// The faults that one chaos object may have live at the same time.
#[derive(Debug, Clone, PartialEq)]
pub struct Experiment {
    /// The chaos object it was read from.
    pub object: ObjectRef,
    /// The tool that would execute it.
    pub tool: Tool,
    /// Every fault that may be live. This is an upper bound: all steps of a sequence are listed.
    pub faults: Vec<Fault>,
    /// Schedule, if it recurs.
    pub schedule: Option<Recurrence>,
    /// Notes for the author, which are returned as warnings.
    pub notes: Vec<Note>,
    /// Errors that make the object unacceptable although the rest can be read: the tool would
    /// ignore a part of it and not do what the author wrote. `faults` holds the faults that it
    /// would have.
    pub refusals: Vec<Unreadable>,
    /// Whether nothing is injected when the object is applied, because it is paused or stopped.
    pub dormant: bool,
    /// Whether the object declares itself as chaos. One that does not (a pod deletion, a node
    /// drain, a manually applied NetworkPolicy) is judged only if it reaches a database.
    pub declared: bool,
}

impl Experiment {
    /// Whether the experiment repeats without further admission requests, because a process loops
    /// or a workload restarts it.
    #[must_use]
    pub(crate) fn repeats_unchecked(&self) -> bool {
        let repeats = self.schedule.is_some() && !self.tool.runs_are_objects();
        let ObjectRef { group, kind, .. } = &self.object;
        let restarts = group == "apps" || kind == "ReplicationController";
        let is_instant = |fault: &Fault| fault.lifetime == Lifetime::Instant;
        repeats || restarts && self.faults.iter().any(is_instant)
    }
}

/// The tool that executes an experiment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Tool {
    /// Chaos Mesh.
    ChaosMesh,
    /// LitmusChaos.
    Litmus,
    /// Argo Workflows.
    Argo,
    /// ChaosBlade.
    ChaosBlade,
    /// krkn, formerly Kraken.
    Krkn,
    /// kube-monkey.
    KubeMonkey,
    /// chaoskube.
    Chaoskube,
    /// Kubernetes itself: a NetworkPolicy, a Job, a deletion.
    Kubernetes,
}

impl Tool {
    /// Whether every run of a schedule is a separate object, which is judged on creation.
    #[must_use]
    pub(crate) fn runs_are_objects(self) -> bool {
        match self {
            Self::ChaosMesh
            | Self::Litmus
            | Self::Argo
            | Self::Kubernetes
            | Self::ChaosBlade
            | Self::Krkn => true,
            Self::KubeMonkey | Self::Chaoskube => false,
        }
    }
}

/// One harmful action in an experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Fault {
    /// Kind of fault.
    pub action: Action,
    /// Effect on a pod that it hits.
    pub effect: Effect,
    /// Target of the fault.
    pub aim: FaultTarget,
    /// Time from the first injection to the last recovery.
    pub lifetime: Lifetime,
    /// Number of draws that may be in effect together, because the fault repeats before earlier
    /// victims have recovered.
    pub overlap: Overlap,
    /// Intensity, as far as the object specifies it.
    pub intensity: Intensity,
    /// The field of the chaos object that describes it, such as `spec` or
    /// `spec.templates[1].podChaos`. Faults of one experiment with the same field and target share
    /// one draw and hit the same pods (CPU and memory stress, delay and loss).
    pub field: String,
    /// The field that holds its duration, for denials that name it.
    pub duration_field: String,
    /// Whether victims are selected some time after admission (a schedule, a later step, a paused
    /// object), so that the current phase, node and readiness of pods are irrelevant.
    pub later: bool,
}

impl Fault {
    /// Returns the pods that the fault is injected into, if a selector names them.
    pub(crate) fn pod_target(&self) -> Option<&Target> {
        match &self.aim {
            FaultTarget::Pods(target)
            | FaultTarget::Each { target, .. }
            | FaultTarget::Cut { from: target, .. } => Some(target),
            FaultTarget::Nodes(_) | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => None,
        }
    }

    /// Creates a fault at `field` whose behaviour cannot be determined in advance. It may do
    /// anything, indefinitely.
    pub(super) fn unresolved(field: impl Into<String>, description: impl Into<String>) -> Self {
        let field = field.into();
        Self {
            action: Action::ArbitraryCode,
            effect: Effect::Corrupting,
            aim: FaultTarget::Unknown(description.into()),
            lifetime: Lifetime::Forever,
            overlap: Overlap::AtMost(1),
            intensity: Intensity::default(),
            duration_field: field.clone(),
            field,
            later: true,
        }
    }
}

/// The target of a fault.
#[derive(Debug, Clone, PartialEq)]
pub enum FaultTarget {
    /// Pods.
    Pods(Target),
    /// Pods that are split into sets, each of which is drawn from separately.
    Each {
        /// The pods, and how many are drawn from each set.
        target: Target,
        /// Criterion by which the pods are split.
        sets: SetGrouping,
        /// Maximum number of pods over all sets.
        most: u32,
    },
    /// The traffic between two sets of pods.
    Cut {
        /// One side.
        from: Target,
        /// The other side.
        to: Target,
    },
    /// Nodes, and with them every pod that runs there.
    Nodes(NodeTarget),
    /// The members of databases that a NetworkPolicy would newly cut off.
    Isolation(Box<Isolation>),
    /// A target that cannot be resolved in this cluster, with a description. Exceeds every limit.
    Unknown(String),
}

/// A NetworkPolicy to be compared with those in force.
#[derive(Debug, Clone, PartialEq)]
pub struct Isolation {
    /// The policy.
    pub(crate) policy: NetworkPolicy,
    /// Class of the connections to check.
    pub ties: DependencyClass,
}

/// Class of the connections that a database member depends on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DependencyClass {
    /// Needed to serve: the other members, external clients, and the API server if it is used for
    /// leader election.
    Vital,
    /// Needed only to recover: the operator and DNS.
    Helpful,
}

/// Duration of a fault, ordered from shortest to longest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lifetime {
    /// Its end time passes before it starts, so it never acts.
    Never,
    /// A one-shot action. The victim has to recover by itself.
    Instant,
    /// At most this long.
    For(Duration),
    /// Until it is ended explicitly.
    Forever,
}

impl Lifetime {
    /// Whether the tool ends the fault after a duration.
    #[must_use]
    pub(crate) fn ends(self) -> bool {
        match self {
            Self::For(_) => true,
            Self::Instant | Self::Forever | Self::Never => false,
        }
    }
}

/// Number of draws of one fault that may be in effect together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Overlap {
    /// Upper bound on the draws that are in effect at the same time. At least 1.
    AtMost(u32),
    /// No bound.
    Unbounded,
}

impl Overlap {
    /// Multiplies two counts of draws.
    pub(super) fn times(self, other: Self) -> Self {
        self.combine(other, u32::saturating_mul)
    }

    /// Adds two counts of draws.
    pub(super) fn plus(self, other: Self) -> Self {
        self.combine(other, u32::saturating_add)
    }

    fn combine(self, other: Self, join: fn(u32, u32) -> u32) -> Self {
        match (self, other) {
            (Self::AtMost(one), Self::AtMost(other)) => Self::AtMost(join(one, other)),
            (Self::Unbounded, _) | (_, Self::Unbounded) => Self::Unbounded,
        }
    }
}

/// Intensity of a fault. Values that the object does not specify are `None`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Intensity {
    /// CPU load, in percent of what the pod or node may use.
    pub cpu_percent: Option<u32>,
    /// Memory consumed, in percent of the limit.
    pub memory_percent: Option<u32>,
    /// Disk filled, in percent.
    pub disk_fill_percent: Option<u32>,
    /// Whether the filled disk may be that of the node, which then evicts its pods.
    pub node_disk: bool,
    /// Delay added to each packet or call.
    pub latency: Option<Duration>,
    /// Packets lost or corrupted, in percent.
    pub loss_percent: Option<u32>,
    /// Grace period of a deleted pod.
    pub grace: Option<Duration>,
}

/// Returns the total CPU load in percent of `workers` that each load one CPU by `percent_each`. The
/// CPU count of the pod or node is unknown, so one is assumed.
pub(super) fn cpu_load(workers: u32, percent_each: u32) -> u32 {
    percent_each.saturating_mul(workers).min(100)
}

/// The schedule of a recurring experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Recurrence {
    /// The schedules as written.
    pub schedules: Vec<String>,
    /// The field that holds them.
    pub(crate) field: String,
    /// IANA time zone, if the object specifies one.
    pub time_zone: Option<String>,
    /// The shortest time between two runs, over a year.
    pub shortest_gap: Duration,
}

/// A warning for the author of a chaos object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// The field it is about.
    pub field: String,
    /// Human-readable message.
    pub message: String,
}

/// Delay at which probes and clients time out, so that a pod counts as lost.
pub(super) const EXTREME_DELAY: Duration = Duration::from_secs(10);

/// Percentage of lost or corrupted packets at which replication stops working, so that a pod counts
/// as cut off.
pub(crate) const EXTREME_LOSS: u32 = 20;

/// Disk usage in percent at which a node starts to evict pods.
pub(super) const EVICTION_DISK_PERCENT: u32 = 85;

/// Effect of a fault on a pod, ordered by severity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect {
    /// Slow or lossy, but serving.
    Degraded,
    /// Cut off.
    Isolated,
    /// Stops serving.
    Down,
    /// May damage data.
    Corrupting,
}

impl Effect {
    /// The name used in policies.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Degraded => "Degraded",
            Self::Isolated => "Isolated",
            Self::Down => "Down",
            Self::Corrupting => "Corrupting",
        }
    }

    /// Whether a pod it hits no longer counts as healthy.
    #[must_use]
    pub fn takes_down(self) -> bool {
        self > Self::Degraded
    }
}

macro_rules! actions {
    ($($(#[doc = $doc:literal])+ $name:ident,)+) => {
        /// Kinds of fault, named independently of the tool that injects them.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Action { $($(#[doc = $doc])+ $name,)+ }

        impl Action {
            /// Every action, in the order of the documentation.
            pub const ALL: &'static [Action] = &[$(Action::$name,)+];

            /// The name used in policies.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }
        }
    };
}

actions! {
    /// A pod is deleted.
    PodKill,
    /// A pod is made to fail until the fault ends.
    PodFailure,
    /// Containers of a pod are killed.
    ContainerKill,
    /// Traffic is cut.
    NetworkPartition,
    /// Packets are delayed.
    NetworkDelay,
    /// Packets are lost.
    NetworkLoss,
    /// Packets are sent twice.
    NetworkDuplicate,
    /// Packets are corrupted.
    NetworkCorrupt,
    /// Bandwidth is limited.
    NetworkBandwidth,
    /// The CPU is put under load.
    CpuStress,
    /// Memory is consumed.
    MemoryStress,
    /// Disks are put under I/O load.
    IoStress,
    /// A disk is filled.
    DiskFill,
    /// File operations are delayed.
    IoDelay,
    /// File operations fail.
    IoFault,
    /// Reads or writes return or store wrong data, or file attributes are changed.
    DiskCorruption,
    /// A block device is delayed.
    BlockDelay,
    /// Clocks are shifted.
    ClockSkew,
    /// DNS lookups fail.
    DnsError,
    /// DNS lookups return random addresses.
    DnsRandom,
    /// System calls fail.
    KernelFault,
    /// HTTP traffic is changed or cut.
    HttpFault,
    /// Faults are injected into a JVM.
    JvmFault,
    /// A workload is scaled.
    Scale,
    /// A node is drained, cordoned or tainted.
    NodeDrain,
    /// A node, its kubelet or its container runtime is restarted.
    NodeRestart,
    /// A node is stopped.
    NodeStop,
    /// A node's CPU, memory or disks are put under load.
    NodeStress,
    /// A volume is detached.
    VolumeLoss,
    /// A machine outside the cluster is attacked.
    MachineFault,
    /// Arbitrary code of the author's choice is run.
    ArbitraryCode,
}
