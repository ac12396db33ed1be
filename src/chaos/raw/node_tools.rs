//! Reads tools that disrupt other pods on their node through its network, containers or disks.

use super::container::{ParsedContainer, argv, is_privileged, mentions};
use super::findings::Findings;
use super::load::{is_stressor, load_faults, parse_seconds};
use super::workload_spec::WorkloadSpec;
use super::{FaultKind, fault, placement};
use crate::base::object::Field;
use crate::chaos::shell::{Command, is_literal};
use crate::chaos::workload::image;
use crate::chaos::{Action, Effect, Fault, FaultTarget, Lifetime, Unreadable};

/// Network tools, each with the arguments that make it read-only.
const NETWORK_TOOLS: &[(&str, &[&str])] = &[
    ("ip6tables", &["-L", "-S", "--list", "--list-rules", "--version"]),
    ("iptables", &["-L", "-S", "--list", "--list-rules", "--version"]),
    ("nft", &["list"]),
    ("tc", &["show", "ls", "list"]),
];

/// Action and effect of each Pumba subcommand. Any other subcommand may do anything.
const PUMBA_COMMANDS: &[(&str, Action, Effect)] = &[
    ("kill", Action::ContainerKill, Effect::Down),
    ("netem", Action::NetworkLoss, Effect::Isolated),
    ("iptables", Action::NetworkPartition, Effect::Isolated),
    ("pause", Action::PodFailure, Effect::Down),
    ("restart", Action::ContainerKill, Effect::Down),
    ("rm", Action::ContainerKill, Effect::Down),
    ("stop", Action::ContainerKill, Effect::Down),
    ("stress", Action::NodeStress, Effect::Down),
];

const ARBITRARY_CODE: FaultKind = FaultKind::new(Action::ArbitraryCode, Effect::Corrupting);
const PARTITION: FaultKind = FaultKind::new(Action::NetworkPartition, Effect::Isolated);
const FILL: FaultKind = FaultKind::new(Action::DiskFill, Effect::Down);
const OVERWRITE: FaultKind = FaultKind::new(Action::DiskCorruption, Effect::Corrupting);
const LOAD: FaultKind = FaultKind::new(Action::NodeStress, Effect::Degraded);

const PUMBA_NAME: &str = "pumba";
pub(super) const NSENTER: &str = "nsenter";
const DD: &str = "dd";

/// Devices that produce unlimited data.
const ENDLESS_SOURCES: &[&str] = &["/dev/zero", "/dev/urandom", "/dev/random", "/dev/full"];
/// Devices that store nothing.
const SINKS: &[&str] = &["/dev/null", "/dev/stdout", "/dev/stderr", "/dev/zero"];

/// Returns true if a program is one of these tools, none of which calls the API server.
pub(super) fn is_tool(name: &str) -> bool {
    [PUMBA_NAME, DD].contains(&name) || NETWORK_TOOLS.iter().any(|row| row.0 == name)
}

/// Reads the faults that a container injects into its node with these tools.
pub(super) fn read(
    workload: &WorkloadSpec<'_>,
    parsed: &ParsedContainer<'_>,
) -> Result<Findings, Unreadable> {
    let container = &parsed.field;
    let commands = &parsed.script.commands;
    let mut findings = Findings::default();
    let is_pumba = |command: &&Command| command.program() == PUMBA_NAME;
    for command in commands.iter().filter(is_pumba) {
        findings.add(pumba(workload, container, &command.words)?);
    }
    if findings.faults.is_empty() && image(container) == PUMBA_NAME {
        findings.add(pumba(workload, container, &argv(container))?);
    }
    // A long-running workload is assumed to maintain the node and its network, not to disrupt them.
    if workload.long_running {
        return Ok(findings);
    }
    let context = ContainerContext { workload, container };
    for command in commands {
        let runs_once = !command.repeats && parsed.script.is_complete();
        let faults = context.faults(&Command {
            limit: command.limit.clone().filter(|_| runs_once),
            ..command.clone()
        })?;
        // An unknown program in the node's namespaces is a suspicion, and so is a fault on an arbitrary node.
        let is_known = |it: &Fault| it.action != Action::ArbitraryCode && it.effect.takes_down();
        let is_evidence = !faults.is_empty()
            && faults.iter().all(is_known)
            && command.words.iter().all(|arg| is_literal(arg))
            && placement::is_pinned(workload)?;
        findings.declared |=
            command.program() == NSENTER && faults.iter().any(|it| it.action == Action::NodeStress);
        findings.add(Findings::new(faults, is_evidence));
    }
    if mentions(&parsed.script.unparsed, &[NSENTER]) && workload.has_host_pid() {
        let target = FaultTarget::Nodes(placement::nodes(workload)?);
        let entered = fault(container.path(), ARBITRARY_CODE, target, Lifetime::Forever);
        findings.faults.push(entered);
    }
    Ok(findings)
}

/// Reads the fault that Pumba injects into the containers of its node. The first argument that is a
/// known subcommand determines it.
fn pumba(
    workload: &WorkloadSpec<'_>,
    container: &Field<'_>,
    args: &[String],
) -> Result<Findings, Unreadable> {
    let mut subcommands =
        args.iter().filter_map(|arg| PUMBA_COMMANDS.iter().find(|row| row.0 == arg));
    let kind = subcommands
        .next()
        .map_or(ARBITRARY_CODE, |&(_, action, effect)| FaultKind::new(action, effect));
    let target = FaultTarget::Nodes(placement::nodes(workload)?);
    let lifetime = workload.lifetime(None)?;
    Ok(Findings {
        declared: true,
        ..Findings::possible(vec![fault(container.path(), kind, target, lifetime)])
    })
}

/// A container together with its workload.
struct ContainerContext<'o> {
    workload: &'o WorkloadSpec<'o>,
    container: &'o Field<'o>,
}

impl ContainerContext<'_> {
    /// Returns the faults that a command causes outside its container.
    fn faults(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        match command.program() {
            NSENTER => self.nsenter_faults(command),
            DD => self.dd_faults(command),
            name => match NETWORK_TOOLS.iter().find(|row| row.0 == name) {
                Some(row) if self.workload.has_host_network() => {
                    self.network_faults(row.1, command)
                }
                // In its own network namespace it affects no other pod.
                Some(_) | None => Ok(Vec::new()),
            },
        }
    }

    fn network_faults(
        &self,
        read_only_args: &[&str],
        command: &Command,
    ) -> Result<Vec<Fault>, Unreadable> {
        let is_read_only = command.words.iter().any(|it| read_only_args.contains(&it.as_str()));
        // The rules persist after the command exits.
        if is_read_only { Ok(Vec::new()) } else { self.node_faults(PARTITION, Lifetime::Forever) }
    }

    /// Reads `nsenter`, which runs a command in the namespaces of another process, possibly one of
    /// the node.
    fn nsenter_faults(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        if !self.workload.has_host_pid() {
            return Ok(Vec::new());
        }
        let options = command.words.iter().skip(1);
        let inner: Vec<String> = options
            .skip_while(|it| it.starts_with('-') || it.chars().all(|c| c.is_ascii_digit()))
            .cloned()
            .collect();
        if !command.words.iter().all(|arg| is_literal(arg)) || command.repeats {
            return self.node_faults(ARBITRARY_CODE, Lifetime::Forever);
        }
        let inner = Command { words: inner, limit: command.limit.clone(), ..Command::default() };
        if is_stressor(inner.program()) {
            return load_faults(self.workload, self.container, &inner);
        }
        match NETWORK_TOOLS.iter().find(|row| row.0 == inner.program()) {
            Some(row) => self.network_faults(row.1, &inner),
            None => self.node_faults(ARBITRARY_CODE, Lifetime::Forever),
        }
    }

    /// Reads `dd`. Unlimited input fills a disk, and writing to a device destroys its data. A copy
    /// with `count=` is ignored unless labels declare it as chaos.
    fn dd_faults(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        let value = |key: &str| {
            let mut args = command.words.iter();
            args.find_map(|arg| arg.strip_prefix(key))
        };
        let to = value("of=").unwrap_or("/dev/stdout");
        let endless = value("if=").is_some_and(|from| ENDLESS_SOURCES.contains(&from));
        let counted = value("count=").is_some();
        if to.starts_with("/dev/") && !SINKS.contains(&to) && !to.starts_with("/dev/shm/") {
            return if is_privileged(self.container) {
                self.node_faults(OVERWRITE, Lifetime::Forever)
            } else {
                Ok(Vec::new())
            };
        }
        if !self.workload.marked && (counted || !endless) {
            return Ok(Vec::new());
        }
        let limit = command.limit.as_deref().and_then(parse_seconds);
        let lifetime = self.workload.lifetime(limit)?;
        let FaultKind { action, effect } = if SINKS.contains(&to) { LOAD } else { FILL };
        let bounded = self.workload.is_bounded(self.container, "ephemeral-storage");
        let effect = if bounded { Effect::Degraded } else { effect };
        self.node_faults(FaultKind { action, effect }, lifetime)
    }

    fn node_faults(&self, kind: FaultKind, lifetime: Lifetime) -> Result<Vec<Fault>, Unreadable> {
        let target = FaultTarget::Nodes(placement::nodes(self.workload)?);
        let mut fault = fault(self.container.path(), kind, target, lifetime);
        self.workload.deadline().path().clone_into(&mut fault.duration_field);
        fault.later = self.workload.job.is_some();
        Ok(vec![fault])
    }
}
