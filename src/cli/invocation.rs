//! Argument parsing, including invocation as a kubectl plugin.

use std::ffi::{OsStr, OsString};
use std::path::PathBuf;
use std::time::Duration;

use clap::error::ErrorKind;
use clap::parser::ValueSource;
use clap::{ArgMatches, Command, FromArgMatches};

use super::completion::Completion;
use super::flags::{CommandLine, NO_HEADERS, REQUEST_TIMEOUT};
use super::{Cli, command, help};
use crate::base::advice::Destination;
use crate::cli::terminal::output::Conversion;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::{Outcome, columns};
use crate::cluster::k8s::request_timeout;

/// File name under which kubectl finds the plugin.
const PLUGIN: &str = "kubectl-firebreak";
/// File name under which kubectl finds the completion of the plugin.
const PLUGIN_COMPLETION: &str = "kubectl_complete-firebreak";

/// What the process was started for.
pub(super) enum Invocation {
    Command(Cli),
    /// A command whose JSON output is to be printed in another form.
    ConvertedCommand(Cli, Conversion),
    /// A request for completions, with its response.
    Completion(String, Outcome),
}

/// Parses the process arguments, and returns the cluster that they name too. Exits the process after printing help or a usage error.
pub(super) fn parse_args() -> (Invocation, Destination) {
    let mut args = std::env::args_os();
    let argv0 = PathBuf::from(args.next().unwrap_or_default());
    let args: Vec<OsString> = args.collect();
    let root = command();
    let name = match (argv0.file_stem().and_then(OsStr::to_str), args.as_slice()) {
        (Some(PLUGIN_COMPLETION), words) => {
            let completion = Completion::new(&root, words);
            let candidates = completion.names().or_else(|| completion.keywords());
            // kubectl takes the last line as a directive of Cobra: 4 turns off the completion of paths.
            let directive = if candidates.is_some() { ":4" } else { ":0" };
            let lines = candidates.into_iter().flatten().chain([directive.to_owned()]);
            let text = lines.map(|line| line + "\n").collect();
            return (Invocation::Completion(text, Outcome::Fine), Destination::default());
        }
        (_, [first, words @ ..]) if first == "__complete" => {
            let names = Completion::new(&root, words).names();
            let outcome = Outcome::from_counts(usize::from(names.is_none()), 0);
            let lines = names.into_iter().flatten().map(|name| name + "\n");
            return (Invocation::Completion(lines.collect(), outcome), Destination::default());
        }
        (Some(PLUGIN), _) => "kubectl firebreak",
        _ => "firebreak",
    };
    parse(&root, name, &args).unwrap_or_else(|error| error.exit())
}

fn parse(
    root: &Command,
    name: &'static str,
    args: &[OsString],
) -> Result<(Invocation, Destination), clap::Error> {
    let is_help = |arg: &OsString| ["help", "--help", "-h"].iter().any(|word| arg == word);
    let lists_all = matches!(args, [first, second] if is_help(first) && second == "--all");
    let args = if lists_all { &args[..1] } else { args };
    let mut line = CommandLine::split(root, args);
    let hint = line.release_path_after_context();
    let mut parser = root.clone();
    // Without a command, clap prints the help too. No other invocation should pay for building it.
    if args.iter().any(is_help) || line.command.has_subcommands() {
        parser = help::with_listing(help::with_examples(parser), lists_all);
    }
    let mut parser = parser.bin_name(name).override_usage(format!("{name} <COMMAND> [OPTIONS]"));
    let matches = parser
        .try_get_matches_from_mut([OsString::from(name)].into_iter().chain(line.args()))
        .map_err(|error| line.explain(error));
    if let Some(hint) = hint
        && !matches.as_ref().is_err_and(|error| !error.use_stderr())
    {
        print_diagnostic(&hint);
    }
    let matches = matches?;
    // No command reads the flags of the root, so one that was not moved would be ignored.
    // The edition only has to be a known one.
    let mut flags =
        root.get_arguments().map(|flag| flag.get_id().as_str()).filter(|id| *id != "edition");
    if let Some(flag) = flags.find(|id| matches.value_source(id) == Some(ValueSource::CommandLine))
    {
        let message =
            format!("put {flag} after the command, or write it as an argument of its own");
        return Err(parser.error(ErrorKind::UnknownArgument, message));
    }
    let cli = Cli::from_arg_matches(&matches)?;
    let matches = innermost(&matches);
    if let Ok(limit) = matches.try_get_one::<Duration>(REQUEST_TIMEOUT) {
        request_timeout::set_for_command(limit.copied().unwrap_or(request_timeout::DEFAULT));
    }
    if matches!(matches.try_get_one::<bool>(NO_HEADERS), Ok(Some(true))) {
        columns::leave_out_headers();
    }
    let mut formats = matches.try_get_raw("format").ok().flatten().into_iter().flatten();
    match formats.find_map(|format| Conversion::named(format.to_str()?)) {
        None => Ok((Invocation::Command(cli), destination(matches))),
        Some(_) if matches.try_contains_id("file").unwrap_or_default() => {
            let message =
                "--file cannot be combined with -o yaml; redirect standard output instead";
            Err(parser.error(ErrorKind::ArgumentConflict, message))
        }
        Some(conversion) => {
            Ok((Invocation::ConvertedCommand(cli, conversion), destination(matches)))
        }
    }
}

/// Returns the cluster that the flags of a command name.
fn destination(matches: &ArgMatches) -> Destination {
    let values = |id: &str| -> Vec<String> {
        let given = matches.try_get_raw(id).ok().flatten().into_iter().flatten();
        given
            .filter(|value| !value.is_empty())
            .map(|value| value.to_string_lossy().into_owned())
            .collect()
    };

    Destination {
        kubeconfig: values("kubeconfig").pop(),
        context: values("context").pop(),
        user: values("read_as").pop(),
        groups: values("read_as_group"),
        worlds: values("world"),
        is_unknown: false,
    }
}

fn innermost(matches: &ArgMatches) -> &ArgMatches {
    matches.subcommand().map_or(matches, |(_, inner)| innermost(inner))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Subcommands that use no live cluster.
    const OFFLINE: [&str; 16] = [
        "test",
        "explain",
        "schema",
        "demo",
        "kinds",
        "dr validate",
        "replay",
        "hash-names",
        "crds",
        "manifests webhooks",
        "manifests pods",
        "manifests data",
        "manifests backups",
        "manifests rbac",
        "completions",
        "man",
    ];
    /// Subcommands that list the objects of a cluster.
    const LISTINGS: [&str; 6] = ["audit", "backups", "databases", "denials", "risks", "status"];

    /// Returns the words that name each subcommand without subcommands, with its definition.
    fn leaves(command: &Command) -> Vec<(String, Command)> {
        let below = |subcommand: &Command| {
            let name = subcommand.get_name();
            if !subcommand.has_subcommands() {
                return vec![(name.to_owned(), subcommand.clone())];
            }
            let inner = leaves(subcommand).into_iter();
            inner.map(|(path, leaf)| (format!("{name} {path}"), leaf)).collect()
        };
        command.get_subcommands().flat_map(below).collect()
    }

    fn parse_line(line: &str) -> Result<Invocation, clap::Error> {
        let args: Vec<OsString> = line.split(' ').map(OsString::from).collect();
        parse(&command(), "firebreak", &args).map(|(invocation, _)| invocation)
    }

    /// Asserts that a subcommand takes flags before and after its name. clap parses what precedes `--help`.
    fn assert_takes(path: &str, flags: &str) {
        for line in [format!("{flags} {path} --help"), format!("{path} {flags} --help")] {
            let error = parse_line(&line).err().unwrap();
            assert_eq!(error.kind(), ErrorKind::DisplayHelp, "{line}: {error}");
            let usage = format!("Usage: firebreak {path} ");
            assert!(error.to_string().contains(&usage), "{line}: {error}");
        }
    }

    #[test]
    fn every_command_takes_the_shared_flags_or_says_why_not() {
        command().debug_assert();
        let leaves = leaves(&command());
        for (path, leaf) in &leaves {
            let flag = |long| leaf.get_arguments().find(|arg| arg.get_long() == Some(long));
            if OFFLINE.contains(&path.as_str()) {
                let error = parse_line(&format!("--context=prod {path}")).err().unwrap();
                let tip = format!("`{path}` does not use a live cluster");
                assert!(error.to_string().contains(&tip), "{error}");
            } else {
                assert_takes(path, "--kubeconfig file --context=prod");
            }
            if flag("namespace").is_some() {
                assert_takes(path, "-n shop");
            }
            if flag("format").is_some() {
                assert_takes(path, "-o json");
                assert_takes(path, "--output=yaml");
            }
            if LISTINGS.contains(&path.as_str()) {
                assert_takes(path, "-A -nshop -o wide");
            }
        }
        for name in OFFLINE.iter().chain(&LISTINGS) {
            assert!(leaves.iter().any(|(path, _)| path == name), "{name}");
        }
    }

    #[test]
    fn flag_that_would_be_ignored_is_an_error() {
        for (line, message) in [
            ("-An shop status", "after the command"),
            ("stop -A", "--all"),
            ("stop drill -A", "cannot be used with"),
            ("-A run drill", "`run` does not list objects across namespaces"),
            ("manifests backups -A", "does not list objects across namespaces"),
            ("manifests backups --no-headers", "unexpected argument '--no-headers'"),
            ("-n shop snapshot", "`snapshot` is not limited to a namespace"),
            ("report drill -o yaml -f out", "redirect standard output"),
        ] {
            let error = parse_line(line).err().unwrap().to_string();
            assert!(error.contains(message), "{line}: {error}");
        }
    }
}
