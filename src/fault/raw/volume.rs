//! Reads volumes that do not belong to a workload: the PVC of a database, or a `hostPath`
//! directory.

use super::container::is_privileged;
use super::findings::Findings;
use super::program::Program;
use super::{fault, placement};
use crate::fault::shell::is_literal;
use crate::fault::{Action, Aim, Effect, Namespaces, PodQuery, Target, Unreadable};
use crate::object::Field;

/// Host directories that contain no application data.
const HARMLESS: &[&str] = &[
    "/etc/localtime",
    "/etc/ssl",
    "/etc/timezone",
    "/lib/modules",
    "/usr/lib/modules",
    "/usr/share/zoneinfo",
];

/// Kernel interfaces. They contain no application data either, but writing to them can stop
/// processes or the node.
const KERNEL: &[&str] = &["/proc", "/sys/fs/cgroup"];

const SOCKET: &str = ".sock";

const DAMAGE: (Action, Effect) = (Action::DiskCorruption, Effect::Corrupting);

/// Reads the damage that a workload may do through its volumes. PVCs always count, because only a
/// database member should mount its PVC. Host directories count only if something else indicates
/// chaos.
pub(super) fn read(program: &Program<'_>, is_chaos: bool) -> Result<Findings, Unreadable> {
    let mut found = Findings::default();
    for volume in program.pod.get("volumes").items().unwrap_or_default() {
        let name = name(&volume);
        if let Some(own) = &program.own
            && let Some(claim) = claim(&volume)
            && is_written(program, &name)
        {
            let query = PodQuery {
                namespaces: Namespaces::of(program.namespace),
                claims: is_literal(claim).then(|| vec![claim.to_owned()]),
                not_of: own.clone(),
                ..PodQuery::default()
            };
            let lifetime = program.lifetime(None)?;
            let aim = Aim::Pods(Target::all_of(query, volume.path()));
            let damage = vec![fault(volume.path(), DAMAGE, aim, lifetime)];
            found.add(Findings::new(damage, is_literal(claim)));
        }
        // A socket contains no data; its use is judged from the container's commands.
        let directory = of_node(&volume);
        let directory = directory.filter(|it| !it.ends_with(SOCKET) && !is_among(it, KERNEL));
        let is_chaos = program.marked || is_chaos;
        if is_chaos && directory.is_some() && is_written(program, &name) {
            let aim = Aim::Nodes(placement::nodes(program)?);
            let lifetime = program.lifetime(None)?;
            found
                .faults
                .push(fault(volume.path(), DAMAGE, aim, lifetime));
        }
    }
    Ok(found)
}

/// Returns true if a workload controls its node through a writable host directory or a socket. A
/// socket works even when it is mounted read-only.
pub(super) fn has_node(program: &Program<'_>) -> bool {
    let volumes = program.pod.get("volumes").items().unwrap_or_default();
    volumes.iter().any(|volume| {
        let path = of_node(volume);
        path.is_some_and(|path| path.ends_with(SOCKET) || is_written(program, &name(volume)))
    })
}

fn name(volume: &Field<'_>) -> String {
    let name = volume.get("name").text().ok().flatten();
    name.unwrap_or_default().to_owned()
}

fn claim<'a>(volume: &Field<'a>) -> Option<&'a str> {
    let claim = volume.get("persistentVolumeClaim");
    let read_only = claim.get("readOnly").boolean().ok().flatten() == Some(true);
    let name = claim.get("claimName").text().ok().flatten();
    name.filter(|_| !read_only)
}

/// Returns the `hostPath` of a volume, unless it is harmless.
fn of_node<'a>(volume: &Field<'a>) -> Option<&'a str> {
    let path = volume.get("hostPath").get("path").text().ok().flatten();
    path.filter(|path| !is_among(path, HARMLESS))
}

/// Returns true if a path is one of these directories or is inside one.
fn is_among(path: &str, directories: &[&str]) -> bool {
    let is_below = |rest: &str| rest.is_empty() || rest.starts_with('/');
    let mut directories = directories.iter();
    directories.any(|of| path.strip_prefix(*of).is_some_and(is_below))
}

/// Returns true if any container mounts the volume with write access.
fn is_written(program: &Program<'_>, name: &str) -> bool {
    let lists = ["initContainers", "containers"];
    let containers = lists
        .iter()
        .flat_map(|list| program.pod.get(list).items().unwrap_or_default());
    containers.into_iter().any(|container| {
        let uses = |list: &str| {
            let mounts = container.get(list).items().unwrap_or_default();
            mounts.into_iter().any(|mount| {
                let read_only = mount.get("readOnly").boolean().ok().flatten() == Some(true);
                mount.get("name").text().ok().flatten() == Some(name)
                    && (!read_only || is_privileged(&container))
            })
        };
        uses("volumeMounts") || uses("volumeDevices")
    })
}
