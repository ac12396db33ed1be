//! Pod spec fields that all pods of one template share.

use serde_json::Value;

use super::lenient::{count, is_true, list, text};
use super::liveness::LivenessProbe;
use super::scheduling::PodNeeds;
use super::spread::SpreadRule;
use super::toleration::Toleration;
use crate::model::inventory::cache::intern::{Interner, SharedStr};
use crate::model::inventory::data::directory;
use crate::model::inventory::database::ContainerSummary;

/// Pod spec fields that all pods of one template share.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct SharedPodSpec {
    /// `spec.schedulerName`.
    pub(crate) scheduler: SharedStr,
    /// `spec.restartPolicy`.
    pub(crate) restart_policy: SharedStr,
    /// `spec.hostNetwork`.
    pub host_network: bool,
    /// `NoExecute` tolerations without a time limit.
    pub(crate) tolerations: Vec<Toleration>,
    /// Names of the regular containers, in order.
    pub containers: Vec<SharedStr>,
    /// Declared container ports, except those of metrics exporters.
    pub(crate) ports: Vec<ContainerPort>,
    /// Name of the first container whose memory neither its own limit nor the pod's bounds.
    pub(crate) unlimited_memory: Option<SharedStr>,
    /// Where it keeps its data, if it has no claim.
    pub(crate) unclaimed_data: Option<UnclaimedData>,
    /// The data directory of its server, if that is on none of its lasting volumes.
    pub(crate) unmounted_data: Option<SharedStr>,
    /// Whether the startup probe of a native sidecar runs a command.
    pub(crate) has_sidecar_with_startup_command: bool,
    pub(crate) liveness_probes: Vec<LivenessProbe>,
    pub(crate) root: RootFileSystem,
    pub(crate) spread: Vec<SpreadRule>,
    pub(crate) needs: PodNeeds,
    /// The program that each container runs, used to recognize databases.
    pub(in crate::model::inventory) programs: Vec<ContainerSummary>,
}

/// The root file systems of a pod's containers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub(crate) struct RootFileSystem {
    /// Whether all are read-only.
    pub(crate) is_read_only: bool,
    /// Whether any has an ephemeral-storage limit.
    pub(crate) is_limited: bool,
}

impl RootFileSystem {
    fn read(containers: &[Value]) -> Self {
        let is_read_only =
            |container: &Value| container["securityContext"]["readOnlyRootFilesystem"] == true;
        Self {
            is_read_only: !containers.is_empty() && containers.iter().all(is_read_only),
            is_limited: containers
                .iter()
                .any(|container| !container["resources"]["limits"]["ephemeral-storage"].is_null()),
        }
    }
}

/// A declared container port.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct ContainerPort {
    /// Port name, or empty.
    pub(crate) name: SharedStr,
    /// Port number.
    pub(crate) number: u32,
    /// `TCP`, `UDP` or `SCTP`.
    pub(crate) protocol: SharedStr,
}

impl SharedPodSpec {
    /// Returns the name and the image of the container that runs a database server, or else of the first.
    pub(crate) fn server(&self) -> Option<(&str, &str)> {
        let server = self.programs.iter().find(|program| program.served_engine().is_some());
        server.or(self.programs.first()).map(|server| (server.name.as_str(), server.image.as_str()))
    }

    /// Whether a member takes itself out of its cluster when its pod is stopped.
    pub(crate) fn leaves_when_stopped(&self) -> bool {
        self.programs.iter().any(|program| program.leaves_when_stopped)
    }

    /// Reads the spec of a pod or pod template, applying API defaults.
    pub(crate) fn read(value: &Value, interner: &mut Interner) -> Self {
        let containers = list(value, "/spec/containers");
        let names = containers.iter().map(|it| interner.string(text(it, "/name")));
        let names = names.collect();
        let served = containers.iter().filter(|it| !is_exporter(it));
        let served = served.flat_map(|it| ports(it).iter().filter(|port| !is_exporter(port)));
        let ports = served.filter_map(|port| ContainerPort::read(port, interner));
        let ports = ports.collect();
        let is_unlimited = |it: &&Value| !limits_memory(it) && !limits_memory(&value["spec"]);
        let unlimited = containers.iter().find(is_unlimited);
        let unlimited_memory = unlimited.map(|it| interner.string(text(it, "/name")));
        let mut or = |pointer: &str, default: &str| match text(value, pointer) {
            "" => interner.string(default),
            found => interner.string(found),
        };
        Self {
            scheduler: or("/spec/schedulerName", "default-scheduler"),
            restart_policy: or("/spec/restartPolicy", "Always"),
            host_network: is_true(value, "/spec/hostNetwork"),
            tolerations: Toleration::from_pod(value),
            unclaimed_data: UnclaimedData::of(value),
            unmounted_data: directory::unmounted(value).map(SharedStr::from),
            has_sidecar_with_startup_command: has_sidecar_with_startup_command(value),
            liveness_probes: containers.iter().filter_map(LivenessProbe::of).collect(),
            root: RootFileSystem::read(containers),
            spread: SpreadRule::from_pod(value),
            needs: PodNeeds::read(value),
            programs: containers.iter().map(|it| ContainerSummary::read(it, interner)).collect(),
            containers: names,
            unlimited_memory,
            ports,
        }
    }
}

/// The volume with the data of a pod that has no claim.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum UnclaimedData {
    EmptyDir,
    HostPath,
}

impl UnclaimedData {
    /// Such a volume is named as one with data is, or is mounted where a known server writes.
    pub(in crate::model::inventory) fn of(pod: &Value) -> Option<Self> {
        const ENDINGS: [&str; 4] = ["data", "datadir", "persistence", "storage"];
        const MINIO_VOLUME: &str = "export";

        let volumes = list(pod, "/spec/volumes");
        if volumes.iter().any(|volume| !volume["persistentVolumeClaim"].is_null()) {
            return None;
        }

        let is_data = |volume: &&Value| {
            let name = text(volume, "/name");
            let has_usual_name =
                name == MINIO_VOLUME || ENDINGS.iter().any(|ending| name.ends_with(ending));
            name != directory::RECORDED
                && (has_usual_name || volume["hostPath"].is_object() && directory::is_on(pod, name))
        };
        volumes.iter().filter(is_data).find_map(|volume| {
            [Self::EmptyDir, Self::HostPath]
                .into_iter()
                .find(|kind| volume[kind.field()].is_object())
        })
    }

    /// Returns the field that a volume of this kind has.
    pub(in crate::model::inventory) fn field(self) -> &'static str {
        match self {
            Self::EmptyDir => "emptyDir",
            Self::HostPath => "hostPath",
        }
    }
}

/// Whether a container or a pod spec has a memory limit. Kubernetes reads 0 as none.
fn limits_memory(value: &Value) -> bool {
    let limit = &value["resources"]["limits"]["memory"];
    let is_positive = |text: &str| text.contains(|it| ('1'..='9').contains(&it));
    limit.as_str().is_some_and(is_positive) || limit.as_f64().is_some_and(|it| it > 0.0)
}

/// Name fragments of exporter containers and ports, which only monitoring connects to.
const EXPORTER_NAMES: &[&str] = &["metrics", "exporter", "prom"];

fn is_exporter(value: &Value) -> bool {
    let name = text(value, "/name");
    EXPORTER_NAMES.iter().any(|it| name.contains(it))
}

fn ports(container: &Value) -> &[Value] {
    list(container, "/ports")
}

impl ContainerPort {
    /// Reads a container port. Returns `None` if it has no number.
    pub(crate) fn read(port: &Value, interner: &mut Interner) -> Option<Self> {
        Some(Self {
            name: interner.string(text(port, "/name")),
            number: count(port, "/containerPort")?,
            protocol: match text(port, "/protocol") {
                "" => interner.string("TCP"),
                protocol => interner.string(protocol),
            },
        })
    }
}

pub(in crate::model::inventory) fn has_sidecar_with_startup_command(pod: &Value) -> bool {
    list(pod, "/spec/initContainers")
        .iter()
        .any(|sidecar| sidecar["startupProbe"]["exec"].is_object())
}
