//! Parses the command line of a container and reads its limits and privileges.

use super::workload_spec::WorkloadSpec;
use crate::base::object::Field;
use crate::chaos::shell::{SHELLS, Script, basename};
use crate::chaos::workload::{command_line, image};

/// Command-line clients of the API server.
pub(super) const CLIENTS: &[&str] = &["kubectl", "oc"];

/// A container with its parsed command line.
pub(super) struct ParsedContainer<'a> {
    pub(super) field: Field<'a>,
    pub(super) script: Script,
}

impl<'a> ParsedContainer<'a> {
    pub(super) fn parse(field: &Field<'a>) -> Self {
        let mut args = argv(field);
        let first = args.first().map_or("", |it| basename(it));
        let names_program = SHELLS.contains(&first) || CLIENTS.contains(&first);
        let mut is_known = has_command(field);
        if !is_known && !names_program && CLIENTS.contains(&image(field)) {
            args.insert(0, CLIENTS[0].to_owned());
            is_known = true;
        }
        let mut script = Script::from_argv(args);
        // The entrypoint of the image may do anything with the arguments.
        script.indirect |= !is_known;
        Self { field: field.clone(), script }
    }
}

fn is_true(field: &Field<'_>) -> bool {
    field.boolean().ok().flatten() == Some(true)
}

/// Returns true if the container overrides the entrypoint of its image.
pub(super) fn has_command(container: &Field<'_>) -> bool {
    let command = container.get("command").items();
    command.is_ok_and(|it| !it.is_empty())
}

/// Returns `command` followed by `args`.
pub(super) fn argv(container: &Field<'_>) -> Vec<String> {
    command_line(container).map(str::to_owned).collect()
}

/// Splits a string into the names of programs that it might mention, without parsing it.
pub(super) fn program_names(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.' | '/');
    text.split(is_separator).map(basename)
}

/// Returns true if one of `wanted` occurs as a word in these strings.
pub(super) fn mentions(strings: &[String], wanted: &[&str]) -> bool {
    let mut names = strings.iter().flat_map(|text| program_names(text));
    names.any(|name| wanted.contains(&name))
}

pub(super) fn is_privileged(container: &Field<'_>) -> bool {
    is_true(&container.get("securityContext").get("privileged"))
}

impl WorkloadSpec<'_> {
    /// Returns true if the pod shares the PID namespace of its node.
    pub(super) fn has_host_pid(&self) -> bool {
        is_true(&self.pod.get("hostPID"))
    }

    /// Returns true if the pod shares the network namespace of its node.
    pub(super) fn has_host_network(&self) -> bool {
        is_true(&self.pod.get("hostNetwork"))
    }

    /// Returns true if a limit on this resource protects the other pods on the node.
    pub(super) fn is_bounded(&self, container: &Field<'_>, resource: &str) -> bool {
        let limits = container.get("resources").get("limits");
        limits.get(resource).is_set() && !is_privileged(container) && !self.has_host_pid()
    }
}
