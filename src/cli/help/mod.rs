//! The help: which commands it lists, and the examples and main flags of each.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use clap::{Arg, Command};
use serde::Deserialize;

use crate::base::yaml;

/// The paragraph of the top-level help that follows the description.
const GUARDS: &str = "\
firebreak guards four things:
* chaos: faults from Chaos Mesh, Litmus or a script
* maintenance: deletions and evictions of pods
* updates: changes that take a quorum, a volume or the backups
* data: deletions of databases, their namespaces and their volumes";

/// A heading of the top-level help, with its commands in display order.
type CommandGroup = (&'static str, &'static [&'static str]);

/// The commands that `--help` lists. One of them covers each other command, or prints it when it is needed.
const MAIN_COMMANDS: [CommandGroup; 4] = [
    ("Look", &["risks", "databases", "ui", "explain"]),
    ("Gate and enforce", &["init", "check", "doctor"]),
    ("Run and stop chaos", &["run", "status", "stop"]),
    ("Get data back", &["restore", "undelete"]),
];

/// The commands that only `help --all` lists.
const OTHER_COMMANDS: [CommandGroup; 4] = [
    (
        "More on policies",
        &["plan", "audit", "denials", "exempt", "test", "review", "rules", "schema", "kinds"],
    ),
    (
        "More on experiments",
        &["rehearse", "approve", "resume", "report", "schedule", "notify", "dr"],
    ),
    ("More on clusters", &["backups", "snapshot", "hash-names", "replay", "version"]),
    ("Try and install", &["demo", "serve", "manifests", "completions"]),
];

/// The entry of one command in `commands.yaml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Usage {
    /// The long names of the flags that `-h` shows.
    #[serde(default)]
    flags: Vec<String>,
    examples: String,
}

/// Returns the entries by the words that name their command.
fn usages() -> BTreeMap<String, Usage> {
    let document = yaml::read(include_str!("commands.yaml"), usize::MAX).into_iter().next();
    let entries = document.and_then(|found| serde_json::from_value(found.ok()?.value).ok());
    entries.unwrap_or_default()
}

/// Adds the examples to each subcommand, and leaves only its main flags in its short help.
pub(super) fn with_examples(root: Command) -> Command {
    let usages = usages();
    root.mut_subcommands(|command| with_usage(command, "", &usages))
}

fn with_usage(command: Command, parent: &str, usages: &BTreeMap<String, Usage>) -> Command {
    let path = format!("{parent} {}", command.get_name()).trim_start().to_owned();
    let command = command.mut_subcommands(|inner| with_usage(inner, &path, usages));
    let Some(usage) = usages.get(&path) else {
        return command;
    };
    let examples = examples_section(&command, &usage.examples);
    command.mut_args(|arg| with_short_help(arg, &usage.flags)).before_help(examples).help_template(
        "{about-with-newline}\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}",
    )
}

fn examples_section(command: &Command, examples: &str) -> String {
    let header = command.get_styles().get_header();
    let mut section = format!("{header}Examples:{header:#}");
    for line in examples.lines() {
        let _ = write!(section, "\n  {line}");
    }
    section
}

/// Hides a flag in the short help, unless it is a main one. Of those, it shows only the first sentence.
fn with_short_help(arg: Arg, main_flags: &[String]) -> Arg {
    if arg.get_long().is_some_and(|long| main_flags.iter().all(|main| main != long)) {
        return arg.hide_short_help(true);
    }
    let Some(help) = arg.get_help().map(ToString::to_string) else {
        return arg;
    };
    let long_help = arg.get_long_help().map_or_else(|| help.clone(), ToString::to_string);
    let first_sentence = help.split(". ").next().unwrap_or_default().to_owned();
    arg.help(first_sentence).long_help(long_help)
}

/// Makes the top-level help list the main commands under their headings, or with `lists_all` every command.
///
/// clap supports only one heading for subcommands, so the listing goes into the help template.
/// Only the commands that serve the build are hidden from clap, so completions and man pages include all others.
pub(super) fn with_listing(root: Command, lists_all: bool) -> Command {
    let styles = root.get_styles();
    let header = styles.get_header();
    let literal = styles.get_literal();
    let others = if lists_all { &OTHER_COMMANDS[..] } else { &[] };
    let groups = || MAIN_COMMANDS.iter().chain(others);
    let width = groups().flat_map(|(_, names)| *names).map(|name| name.len()).max().unwrap_or(0);

    let examples = usages().remove("").map(|usage| usage.examples).unwrap_or_default();
    let examples = examples_section(&root, &examples);
    let mut template =
        format!("{{about-with-newline}}{GUARDS}\n\n{examples}\n\n{{usage-heading}} {{usage}}\n");
    for (heading, names) in groups() {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        for name in *names {
            let about = root.find_subcommand(name).and_then(Command::get_about);
            let about = about.map(ToString::to_string).unwrap_or_default();
            let _ = writeln!(template, "  {literal}{name:<width$}{literal:#}  {about}");
        }
    }
    if lists_all {
        let _ = writeln!(template, "\n{header}Options:{header:#}\n{{options}}");
        template.push_str("\nThese options may come before or after the command.");
    } else {
        template
            .push_str("\n`help --all` lists the other commands, and the options that all share.");
    }
    template.push_str(
        "\n`COMMAND -h` shows examples and the main flags, and `COMMAND --help` all flags.",
    );
    root.help_template(template)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::command;

    /// Returns each subcommand at any depth, with the words that name it.
    fn descendants(command: &Command, parent: &str) -> Vec<(String, Command)> {
        let mut found = Vec::new();
        for inner in command.get_subcommands() {
            let path = format!("{parent} {}", inner.get_name()).trim_start().to_owned();
            found.extend(descendants(inner, &path));
            found.push((path, inner.clone()));
        }
        found
    }

    #[test]
    fn every_visible_subcommand_is_in_exactly_one_group() {
        let root = command();
        let visible = root.get_subcommands().filter(|command| !command.is_hide_set());
        let mut defined: Vec<&str> = visible.map(Command::get_name).collect();
        let groups = MAIN_COMMANDS.iter().chain(&OTHER_COMMANDS);
        let mut grouped: Vec<&str> = groups.flat_map(|(_, names)| names.iter().copied()).collect();
        defined.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, defined);
    }

    #[test]
    fn every_command_has_examples_and_only_flags_that_exist() {
        let mut usages = usages();
        for (path, command) in descendants(&command(), "") {
            let usage = usages.remove(&path).unwrap_or_else(|| panic!("{path} has no entry"));
            assert!(usage.examples.contains(&format!("firebreak {path}")), "{path}");
            for flag in &usage.flags {
                let mut arguments = command.get_arguments();
                assert!(arguments.any(|arg| arg.get_long() == Some(flag)), "{path} --{flag}");
            }
        }
        assert_eq!(usages.into_keys().collect::<Vec<_>>(), [""]);
    }
}
