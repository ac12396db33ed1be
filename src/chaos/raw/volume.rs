//! Reads volumes that do not belong to a workload: the PVC of a database, or a `hostPath`
//! directory.

use serde_json::Value;

use super::container::is_privileged;
use super::erasure::erases;
use super::findings::Findings;
use super::workload_spec::WorkloadSpec;
use super::{FaultKind, fault, placement};
use crate::base::object::Field;
use crate::chaos::shell::is_literal;
use crate::chaos::{Action, Effect, FaultTarget, Namespaces, PodQuery, Target, Unreadable};

/// Host directories that contain no application data.
const HARMLESS_HOST_PATHS: &[&str] = &[
    "/etc/localtime",
    "/etc/ssl",
    "/etc/timezone",
    "/lib/modules",
    "/usr/lib/modules",
    "/usr/share/zoneinfo",
];

/// Kernel interfaces. They contain no application data either, but writing to them can stop
/// processes or the node.
const KERNEL_PATHS: &[&str] = &["/proc", "/sys/fs/cgroup"];

const SOCKET_SUFFIX: &str = ".sock";

const DAMAGE: FaultKind = FaultKind::new(Action::DiskCorruption, Effect::Corrupting);

/// Reads the damage that a workload may do through its volumes. A mounted PVC is evidence only with another
/// fault, or with a command that erases it. Host directories count only if something else indicates chaos.
pub(super) fn read(workload: &WorkloadSpec<'_>, is_chaos: bool) -> Result<Findings, Unreadable> {
    let mut findings = Findings::default();
    for volume in workload.pod.get("volumes").items().unwrap_or_default() {
        let name = name(&volume);
        if let Some(owners) = &workload.owners
            && let Some(pvc) = writable_pvc(&volume)
            && is_writable(workload, name)
        {
            let query = PodQuery {
                namespaces: Namespaces::of(workload.namespace),
                claims: is_literal(pvc).then(|| vec![pvc.to_owned()]),
                not_of: owners.clone(),
                ..PodQuery::default()
            };
            let lifetime = workload.lifetime(None)?;
            let target = FaultTarget::Pods(Target::all_of(query, volume.path()));
            let damage = vec![fault(volume.path(), DAMAGE, target, lifetime)];
            let is_shown =
                is_chaos || workload.containers().any(|container| erases(&container, name));
            findings.add(Findings::new(damage, is_literal(pvc) && is_shown));
        }
        // A socket contains no data; its use is judged from the container's commands.
        let directory = host_path(&volume);
        let directory =
            directory.filter(|it| !it.ends_with(SOCKET_SUFFIX) && !is_under_any(it, KERNEL_PATHS));
        let is_chaos = workload.marked || is_chaos;
        if is_chaos && directory.is_some() && is_writable(workload, name) {
            let target = FaultTarget::Nodes(placement::nodes(workload)?);
            let lifetime = workload.lifetime(None)?;
            findings.faults.push(fault(volume.path(), DAMAGE, target, lifetime));
        }
    }
    Ok(findings)
}

/// Returns true if a workload controls its node through a writable host directory or a socket. A
/// socket works even when it is mounted read-only.
pub(super) fn controls_node(workload: &WorkloadSpec<'_>) -> bool {
    let volumes = workload.pod.get("volumes").items().unwrap_or_default();
    volumes.iter().any(|volume| {
        let path = host_path(volume);
        path.is_some_and(|path| {
            path.ends_with(SOCKET_SUFFIX) || is_writable(workload, name(volume))
        })
    })
}

fn name<'a>(volume: &Field<'a>) -> &'a str {
    let name = volume.peek("name").and_then(Value::as_str);
    name.unwrap_or_default()
}

fn writable_pvc<'a>(volume: &Field<'a>) -> Option<&'a str> {
    let pvc = volume.peek("persistentVolumeClaim")?;
    let read_only = pvc.get("readOnly") == Some(&Value::Bool(true));
    let name = pvc.get("claimName")?.as_str();
    name.filter(|_| !read_only)
}

/// Returns the `hostPath` of a volume, unless it is harmless.
fn host_path<'a>(volume: &Field<'a>) -> Option<&'a str> {
    let path = volume.peek("hostPath")?.get("path")?.as_str();
    path.filter(|path| !is_under_any(path, HARMLESS_HOST_PATHS))
}

/// Returns true if a path is one of these directories or is inside one.
fn is_under_any(path: &str, directories: &[&str]) -> bool {
    let is_below = |rest: &str| rest.is_empty() || rest.starts_with('/');
    let mut directories = directories.iter();
    directories.any(|directory| path.strip_prefix(*directory).is_some_and(is_below))
}

/// Returns true if any container mounts the volume with write access.
fn is_writable(workload: &WorkloadSpec<'_>, name: &str) -> bool {
    let lists = ["initContainers", "containers"];
    let containers =
        lists.iter().flat_map(|list| workload.pod.get(list).items().unwrap_or_default());
    containers.into_iter().any(|container| {
        let uses = |list: &str| {
            let mounts = container.get(list).items().unwrap_or_default();
            mounts.into_iter().any(|mount| {
                let read_only = mount.peek("readOnly") == Some(&Value::Bool(true));
                mount.peek("name").and_then(Value::as_str) == Some(name)
                    && (!read_only || is_privileged(&container))
            })
        };
        uses("volumeMounts") || uses("volumeDevices")
    })
}
