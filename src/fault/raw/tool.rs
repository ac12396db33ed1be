//! Reads tools that disrupt other pods on their node through its network, containers or disks.

use super::container::{Container, is_privileged, mentions, words};
use super::findings::Findings;
use super::load::{is_stressor, loads, seconds};
use super::program::Program;
use super::{fault, placement};
use crate::fault::shell::{Command, is_literal};
use crate::fault::workload::image;
use crate::fault::{Action, Aim, Effect, Fault, Lifetime, Unreadable};
use crate::object::Field;

/// Network tools, each with the arguments that make it read-only.
const NETWORK: &[(&str, &[&str])] = &[
    (
        "ip6tables",
        &["-L", "-S", "--list", "--list-rules", "--version"],
    ),
    (
        "iptables",
        &["-L", "-S", "--list", "--list-rules", "--version"],
    ),
    ("nft", &["list"]),
    ("tc", &["show", "ls", "list"]),
];

/// Action and effect of each Pumba subcommand. Any other subcommand may do anything.
const PUMBA: &[(&str, Action, Effect)] = &[
    ("kill", Action::ContainerKill, Effect::Down),
    ("netem", Action::NetworkLoss, Effect::Isolated),
    ("iptables", Action::NetworkPartition, Effect::Isolated),
    ("pause", Action::PodFailure, Effect::Down),
    ("restart", Action::ContainerKill, Effect::Down),
    ("rm", Action::ContainerKill, Effect::Down),
    ("stop", Action::ContainerKill, Effect::Down),
    ("stress", Action::NodeStress, Effect::Down),
];

const ANYTHING: (Action, Effect) = (Action::ArbitraryCode, Effect::Corrupting);
const CUT: (Action, Effect) = (Action::NetworkPartition, Effect::Isolated);
const FILL: (Action, Effect) = (Action::DiskFill, Effect::Down);
const OVERWRITE: (Action, Effect) = (Action::DiskCorruption, Effect::Corrupting);
const LOAD: (Action, Effect) = (Action::NodeStress, Effect::Degraded);

const PUMBA_NAME: &str = "pumba";
pub(super) const ENTER: &str = "nsenter";
const COPY: &str = "dd";

/// Devices that produce unlimited data.
const ENDLESS: &[&str] = &["/dev/zero", "/dev/urandom", "/dev/random", "/dev/full"];
/// Devices that store nothing.
const SINKS: &[&str] = &["/dev/null", "/dev/stdout", "/dev/stderr", "/dev/zero"];

/// Returns true if a program is one of these tools, none of which calls the API server.
pub(super) fn is_tool(program: &str) -> bool {
    [PUMBA_NAME, COPY].contains(&program) || NETWORK.iter().any(|row| row.0 == program)
}

/// Reads the faults that a container injects into its node with these tools.
pub(super) fn read(program: &Program<'_>, parsed: &Container<'_>) -> Result<Findings, Unreadable> {
    let (container, commands) = (&parsed.field, &parsed.script.commands);
    let mut found = Findings::default();
    let of_pumba = |command: &&Command| command.program() == PUMBA_NAME;
    for command in commands.iter().filter(of_pumba) {
        found.add(pumba(program, container, &command.words)?);
    }
    if found.faults.is_empty() && image(container) == PUMBA_NAME {
        found.add(pumba(program, container, &words(container))?);
    }
    // A long-running workload is assumed to maintain the node and its network, not to disrupt them.
    if program.serves {
        return Ok(found);
    }
    let own = Own { program, container };
    for command in commands {
        let runs_once = !command.repeats && parsed.script.is_complete();
        let faults = own.disturbs(&Command {
            limit: command.limit.clone().filter(|_| runs_once),
            ..command.clone()
        })?;
        // An unknown program in the node's namespaces is a suspicion, and so is a fault on an arbitrary node.
        let is_known = |it: &Fault| it.action != Action::ArbitraryCode && it.effect.takes_down();
        let is_evidence = !faults.is_empty()
            && faults.iter().all(is_known)
            && command.words.iter().all(|word| is_literal(word))
            && placement::is_pinned(program)?;
        found.declared |=
            command.program() == ENTER && faults.iter().any(|it| it.action == Action::NodeStress);
        found.add(Findings::new(faults, is_evidence));
    }
    if mentions(&parsed.script.unparsed, &[ENTER]) && program.sees_node() {
        let aim = Aim::Nodes(placement::nodes(program)?);
        let entered = fault(container.path(), ANYTHING, aim, Lifetime::Forever);
        found.faults.push(entered);
    }
    Ok(found)
}

/// Reads the fault that Pumba injects into the containers of its node. The first argument that is a
/// known subcommand determines it.
fn pumba(
    program: &Program<'_>,
    container: &Field<'_>,
    words: &[String],
) -> Result<Findings, Unreadable> {
    let mut known = words
        .iter()
        .filter_map(|word| PUMBA.iter().find(|row| row.0 == word));
    let kind = known.next().map_or(ANYTHING, |row| (row.1, row.2));
    let aim = Aim::Nodes(placement::nodes(program)?);
    let lifetime = program.lifetime(None)?;
    Ok(Findings {
        declared: true,
        ..Findings::possible(vec![fault(container.path(), kind, aim, lifetime)])
    })
}

/// A container together with its workload.
struct Own<'o> {
    program: &'o Program<'o>,
    container: &'o Field<'o>,
}

impl Own<'_> {
    /// Returns the faults that a command causes outside its container.
    fn disturbs(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        match command.program() {
            ENTER => self.enters(command),
            COPY => self.copies(command),
            name => match NETWORK.iter().find(|row| row.0 == name) {
                Some(row) if self.program.is_on_node_network() => self.network(row.1, command),
                // In its own network namespace it affects no other pod.
                Some(_) | None => Ok(Vec::new()),
            },
        }
    }

    fn network(&self, looking: &[&str], command: &Command) -> Result<Vec<Fault>, Unreadable> {
        let looks = command
            .words
            .iter()
            .any(|it| looking.contains(&it.as_str()));
        // The rules persist after the command exits.
        if looks {
            Ok(Vec::new())
        } else {
            self.on_node(CUT, Lifetime::Forever)
        }
    }

    /// Reads `nsenter`, which runs a command in the namespaces of another process, possibly one of
    /// the node.
    fn enters(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        if !self.program.sees_node() {
            return Ok(Vec::new());
        }
        let options = command.words.iter().skip(1);
        let inner: Vec<String> = options
            .skip_while(|it| it.starts_with('-') || it.chars().all(|c| c.is_ascii_digit()))
            .cloned()
            .collect();
        if !command.words.iter().all(|word| is_literal(word)) || command.repeats {
            return self.on_node(ANYTHING, Lifetime::Forever);
        }
        let inner = Command {
            words: inner,
            limit: command.limit.clone(),
            ..Command::default()
        };
        if is_stressor(inner.program()) {
            return loads(self.program, self.container, &inner);
        }
        match NETWORK.iter().find(|row| row.0 == inner.program()) {
            Some(row) => self.network(row.1, &inner),
            None => self.on_node(ANYTHING, Lifetime::Forever),
        }
    }

    /// Reads `dd`. Unlimited input fills a disk, and writing to a device destroys its data. A copy
    /// with `count=` is ignored unless labels declare it as chaos.
    fn copies(&self, command: &Command) -> Result<Vec<Fault>, Unreadable> {
        let value = |key: &str| {
            let mut words = command.words.iter();
            words.find_map(|word| word.strip_prefix(key))
        };
        let to = value("of=").unwrap_or("/dev/stdout");
        let endless = value("if=").is_some_and(|from| ENDLESS.contains(&from));
        let counted = value("count=").is_some();
        if to.starts_with("/dev/") && !SINKS.contains(&to) && !to.starts_with("/dev/shm/") {
            return if is_privileged(self.container) {
                self.on_node(OVERWRITE, Lifetime::Forever)
            } else {
                Ok(Vec::new())
            };
        }
        if !self.program.marked && (counted || !endless) {
            return Ok(Vec::new());
        }
        let limit = command.limit.as_deref().and_then(seconds);
        let lifetime = self.program.lifetime(limit)?;
        let (action, effect) = if SINKS.contains(&to) { LOAD } else { FILL };
        let bounded = self.program.is_bounded(self.container, "ephemeral-storage");
        let effect = if bounded { Effect::Degraded } else { effect };
        self.on_node((action, effect), lifetime)
    }

    fn on_node(
        &self,
        kind: (Action, Effect),
        lifetime: Lifetime,
    ) -> Result<Vec<Fault>, Unreadable> {
        let aim = Aim::Nodes(placement::nodes(self.program)?);
        let mut fault = fault(self.container.path(), kind, aim, lifetime);
        self.program
            .deadline()
            .path()
            .clone_into(&mut fault.duration_field);
        fault.later = self.program.job.is_some();
        Ok(vec![fault])
    }
}
