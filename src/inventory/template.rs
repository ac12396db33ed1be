//! Pod spec fields that all pods of one template share.

use serde_json::Value;

use super::database::Program;
use super::lenient::{count, list, text, truth};
use super::toleration::Toleration;
use super::words::{Text, Words};

/// Pod spec fields that all pods of one template share.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Template {
    /// `spec.schedulerName`.
    pub scheduler: Text,
    /// `spec.restartPolicy`.
    pub restart_policy: Text,
    /// `spec.hostNetwork`.
    pub host_network: bool,
    /// `NoExecute` tolerations without a time limit.
    pub tolerations: Vec<Toleration>,
    /// Names of the regular containers, in order.
    pub containers: Vec<Text>,
    /// Declared container ports, except those of metrics exporters.
    pub ports: Vec<ContainerPort>,
    /// The program that each container runs, used to recognize databases.
    pub(super) programs: Vec<Program>,
}

/// A declared container port.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct ContainerPort {
    /// Port name, or empty.
    pub name: Text,
    /// Port number.
    pub number: u32,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: Text,
}

impl Template {
    /// Reads the spec of a pod or pod template, applying API defaults.
    pub(super) fn read(value: &Value, words: &mut Words) -> Self {
        let containers = list(value, "/spec/containers");
        let names = containers.iter().map(|it| words.text(text(it, "/name")));
        let names = names.collect();
        let served = containers.iter().filter(|it| !exports(it));
        let served = served.flat_map(|it| ports(it).iter().filter(|port| !exports(port)));
        let ports = served.filter_map(|port| ContainerPort::read(port, words));
        let ports = ports.collect();
        let mut or = |pointer: &str, default: &str| match text(value, pointer) {
            "" => words.text(default),
            found => words.text(found),
        };
        Self {
            scheduler: or("/spec/schedulerName", "default-scheduler"),
            restart_policy: or("/spec/restartPolicy", "Always"),
            host_network: truth(value, "/spec/hostNetwork"),
            tolerations: Toleration::all_of(value),
            programs: containers
                .iter()
                .map(|it| Program::read(it, words))
                .collect(),
            containers: names,
            ports,
        }
    }
}

/// Name fragments of exporter containers and ports, which only monitoring connects to.
const EXPORTERS: &[&str] = &["metrics", "exporter", "prom"];

fn exports(value: &Value) -> bool {
    EXPORTERS.iter().any(|it| text(value, "/name").contains(it))
}

fn ports(container: &Value) -> &[Value] {
    list(container, "/ports")
}

impl ContainerPort {
    /// Reads a container port. Returns `None` if it has no number.
    pub(super) fn read(port: &Value, words: &mut Words) -> Option<Self> {
        Some(Self {
            name: words.text(text(port, "/name")),
            number: count(port, "/containerPort")?,
            protocol: match text(port, "/protocol") {
                "" => words.text("TCP"),
                protocol => words.text(protocol),
            },
        })
    }
}
