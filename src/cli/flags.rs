//! kubectl's habits for flags: `-n`, `-A`, `-f` and `--no-headers`, and shared flags before the subcommand.

use std::ffi::{OsStr, OsString};
use std::os::unix::fs::FileTypeExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::error::{ContextKind, ContextValue};
use clap::{Arg, ArgAction, Command};

use crate::base::calendar::parse_own_duration;
use crate::cli::commands::report;
use crate::cli::commands::risks::RisksFormat;
use crate::cli::report::formats;
use crate::cli::report::formats::arguments::VerdictFormat;
use crate::cli::terminal::Format;
use crate::cli::terminal::output::{TableFormat, format_parser};
use crate::cluster::k8s::client::context_configs;
use crate::guard::policy::{did_you_mean, nearest};

/// Subcommands that cover all namespaces unless `-n` names one. `status` declares its own `-A`.
const ACROSS_NAMESPACES: [&str; 12] = [
    "audit",
    "backups",
    "databases",
    "denials",
    "init experiment",
    "init policy",
    "init suite",
    "report",
    "risks",
    "snapshot",
    "stop",
    "ui",
];

/// Subcommands that print a table, and so take `--no-headers`.
const TABLES: [&str; 5] = ["backups", "databases", "denials", "risks", "status"];

/// Subcommands that take `-o name`. Other commands accept what it prints as an argument.
const NAME_LISTS: [&str; 4] = ["backups", "databases", "risks", "status"];

/// IDs of the arguments that `with_kubectl_flags` adds.
pub(super) const NO_HEADERS: &str = "no_headers";
const FILENAME: &str = "filename";

/// `--context` with an empty name, which selects the current context and takes no further argument.
const CURRENT_CONTEXT: &str = "--context=";

/// Adds `-n`, `-A` and `-o yaml` to the subcommands, and declares the flags that may precede them. Their
/// IDs have dashes, so that the value of a subcommand's global argument is never stored under one.
pub(super) fn with_shared_flags(root: Command) -> Command {
    let flag = |id: &'static str, help: &'static str| Arg::new(id).long(&id[2..]).help(help);
    let switch = |id, help| flag(id, help).action(ArgAction::SetTrue);
    let root = root.mut_subcommands(with_impersonation_names);
    let root = root.mut_subcommands(with_request_timeout);
    let root = map_subcommands(root, "", with_kubectl_flags);
    let root = map_subcommands(root, "", with_namespace_flags);
    map_subcommands(root, "", with_shared_formats).args([
        flag("--context", "Kubeconfig context to use").value_name("NAME"),
        flag("--kubeconfig", "Kubeconfig file to use").value_name("FILE"),
        flag("--request-timeout", "Time to wait for each request to the API server")
            .value_name("DURATION"),
        flag("--namespace", "Namespace to use").short('n').value_name("NAME"),
        switch("--all-namespaces", "Use all namespaces").short('A'),
        flag("--output", "Output format, such as json, yaml or wide")
            .short('o')
            .alias("format")
            .value_name("FORMAT"),
        flag("--contexts", "Several contexts, separated by commas").value_name("NAMES"),
        switch("--all-contexts", "Use every context of the kubeconfig"),
        flag("--world", "Recorded cluster state to use").value_name("PATH"),
        flag("--project", "Project file to use").value_name("PATH"),
        switch("--no-project", "Ignore the project file"),
    ])
}

/// Applies `change` to the subcommands at any depth. It also gets the words that name each, because a name alone
/// does not tell `backups` from `manifests backups`.
fn map_subcommands(parent: Command, path: &str, change: fn(Command, &str) -> Command) -> Command {
    parent.mut_subcommands(|command| {
        let path = format!("{path} {}", command.get_name());
        let path = path.trim_start();
        change(map_subcommands(command, path, change), path)
    })
}

/// Gives `--read-as` and `--read-as-group` kubectl's names, in each subcommand in which `--as` does not name the author
/// of the requests that it judges.
fn with_impersonation_names(command: Command) -> Command {
    if has_own_as(&command) {
        return command;
    }
    command.mut_subcommands(with_impersonation_names).mut_args(|arg| match arg.get_id().as_str() {
        "read_as" => arg.long("as"),
        "read_as_group" => arg.long("as-group"),
        _ => arg,
    })
}

fn has_own_as(command: &Command) -> bool {
    command.get_arguments().any(|arg| arg.get_long() == Some("as"))
        || command.get_subcommands().any(has_own_as)
}

/// ID of the argument that limits each request of a command.
pub(super) const REQUEST_TIMEOUT: &str = "request_timeout";

/// Adds `--request-timeout` to each subcommand that reads a live cluster as its user.
fn with_request_timeout(command: Command) -> Command {
    let command = command.mut_subcommands(with_request_timeout);
    let Some(read_as) = command.get_arguments().find(|arg| arg.get_id() == "read_as") else {
        return command;
    };
    let parse =
        |text: &str| if text == "0" { Ok(Duration::ZERO) } else { parse_own_duration(text) };
    let timeout = Arg::new(REQUEST_TIMEOUT)
        .long("request-timeout")
        .value_name("DURATION")
        .value_parser(parse)
        .global(read_as.is_global_set())
        .help(
            "Time to wait for each request to the API server, or 0 for no limit. Defaults to 70s",
        );
    command.arg(timeout)
}

/// Adds `--no-headers` to each subcommand with a table, and `-f` to each that takes paths.
fn with_kubectl_flags(mut command: Command, path: &str) -> Command {
    if TABLES.contains(&path) {
        let flag = Arg::new(NO_HEADERS).long("no-headers").action(ArgAction::SetTrue);
        command =
            command.arg(flag.help("Leave out the header of the table, and the totals below it"));
    }
    if command.get_positionals().any(|arg| arg.get_id() == "paths") {
        let flag = Arg::new(FILENAME).short('f').long("filename").value_name("PATH");
        command = command.arg(flag.help("One of the paths, as in kubectl. Can be repeated"));
    }
    command
}

/// Replaces the parser of every argument whose type is an output format.
fn with_shared_formats(command: Command, path: &str) -> Command {
    let has_names = NAME_LISTS.contains(&path);
    let parsers = [
        format_parser::<Format>(has_names),
        format_parser::<TableFormat>(has_names),
        format_parser::<RisksFormat>(has_names),
        format_parser::<VerdictFormat>(has_names),
        format_parser::<formats::ReportFormat>(has_names),
        format_parser::<report::ReportFormat>(has_names),
    ];
    command.mut_args(|arg| {
        let parsed = arg.get_value_parser().type_id();
        match parsers.iter().find(|parser| parser.type_id() == parsed) {
            Some(parser) => arg.value_parser(parser.clone()),
            None => arg,
        }
    })
}

fn with_namespace_flags(command: Command, path: &str) -> Command {
    let is_namespace = |arg: &Arg| arg.get_long() == Some("namespace");
    let command = command.mut_args(|arg| if is_namespace(&arg) { arg.short('n') } else { arg });
    if !ACROSS_NAMESPACES.contains(&path) {
        return command;
    }
    let all = Arg::new("all_namespaces")
        .short('A')
        .long("all-namespaces")
        .action(ArgAction::SetTrue)
        .help("Use all namespaces, even with --namespace. This is the default");
    let namespace = command.get_arguments().filter(|arg| is_namespace(arg));
    let namespace: Vec<_> = namespace.map(|arg| arg.get_id().clone()).collect();
    let all = match path {
        // Its `-n` is for manifests that have no namespace.
        "audit" => all,
        "stop" => all
            .overrides_with_all(namespace)
            .requires("all")
            .conflicts_with_all(["run", "database"]),
        "report" => all.overrides_with_all(namespace).conflicts_with("run"),
        _ => all.overrides_with_all(namespace),
    };
    command.arg(all)
}

/// Whether a word is this flag. Returns what follows the name of the flag, such as `=prod`.
pub(super) fn strip_flag<'w>(flag: &Arg, word: &'w str) -> Option<&'w str> {
    let Some(long) = word.strip_prefix("--") else {
        let rest = word.strip_prefix('-')?.strip_prefix(flag.get_short()?)?;
        return (rest.is_empty() || flag.get_action().takes_values()).then_some(rest);
    };
    let (name, rest) = long.split_at(long.find('=').unwrap_or(long.len()));
    let aliases = flag.get_all_aliases().unwrap_or_default();
    (flag.get_long() == Some(name) || aliases.contains(&name)).then_some(rest)
}

/// Returns the value of a shared flag in arguments that clap may not be able to parse.
pub(super) fn flag_value(root: &Command, id: &str, args: &[OsString]) -> Option<String> {
    let flag = root.get_arguments().find(|flag| flag.get_id() == id)?;
    let mut words = args.iter().map(|arg| arg.to_str().unwrap_or_default());
    let value = match words.find_map(|word| strip_flag(flag, word))? {
        "" => words.next().filter(|word| !word.starts_with('-'))?,
        attached => attached.strip_prefix('=').unwrap_or(attached),
    };
    Some(value.to_owned())
}

/// Returns the contexts of a kubeconfig, or `None` if it is a pipe, which can be read only once.
pub(super) fn context_names(kubeconfig: Option<&Path>) -> Option<Vec<String>> {
    let files: Vec<PathBuf> = match kubeconfig {
        Some(file) => vec![file.to_owned()],
        None => {
            std::env::split_paths(&std::env::var_os("KUBECONFIG").unwrap_or_default()).collect()
        }
    };
    let is_pipe = |file: &PathBuf| file.metadata().is_ok_and(|info| info.file_type().is_fifo());
    if files.iter().any(is_pipe) {
        return None;
    }
    let configs = context_configs(kubeconfig).unwrap_or_default();
    Some(configs.into_iter().map(|(name, _)| name).collect())
}

/// A command line, split into the subcommand and its arguments.
pub(super) struct CommandLine<'c> {
    root: &'c Command,
    /// The innermost subcommand that was named.
    pub(super) command: &'c Command,
    /// The names of the subcommands that lead to it.
    pub(super) path: Vec<OsString>,
    /// The shared flags that came before it.
    leading: Vec<OsString>,
    /// The arguments after it.
    rest: Vec<OsString>,
    kubeconfig: Option<PathBuf>,
}

impl<'c> CommandLine<'c> {
    /// Splits the arguments that follow the name of the binary.
    pub(super) fn split(root: &'c Command, args: &[OsString]) -> Self {
        let mut line = Self {
            root,
            command: root,
            path: Vec::new(),
            leading: Vec::new(),
            rest: Vec::new(),
            kubeconfig: flag_value(root, "--kubeconfig", args).map(PathBuf::from),
        };
        let mut args = args;
        while line.command.has_subcommands()
            && let [first, rest @ ..] = args
            && let Some(word) = first.to_str()
        {
            let flag = root.get_arguments().find_map(|flag| {
                Some(strip_flag(flag, word)?.is_empty() && flag.get_action().takes_values())
            });
            args = match (line.command.find_subcommand(word), flag, rest) {
                (Some(subcommand), _, _) => {
                    line.command = subcommand;
                    line.path.push(first.clone());
                    rest
                }
                (None, None, _) => break,
                (None, Some(true), [next, ..]) if word == "--context" && line.is_no_name(next) => {
                    line.leading.push(CURRENT_CONTEXT.into());
                    rest
                }
                (None, Some(true), [value, rest @ ..]) => {
                    line.leading.extend([first.clone(), value.clone()]);
                    rest
                }
                (None, Some(_), _) => {
                    line.leading.push(first.clone());
                    rest
                }
            };
        }
        line.rest = args.to_vec();
        line
    }

    /// Whether the word after a leading `--context` is a flag, or a subcommand but not also a context.
    fn is_no_name(&self, word: &OsStr) -> bool {
        let word = word.to_string_lossy();
        word.starts_with('-')
            || self.command.find_subcommand(&*word).is_some()
                && self.unknown_context(&word).is_some()
    }

    /// Returns the contexts of the kubeconfig if `name` is not among them.
    fn unknown_context(&self, name: &str) -> Option<Vec<String>> {
        context_names(self.kubeconfig.as_deref())
            .filter(|names| names.iter().all(|known| known != name))
    }

    /// Keeps a bare `--context` from taking a path as its value. Any other word stays its value, so
    /// that a mistyped context never selects the current one. Returns a hint if that will fail.
    pub(super) fn release_path_after_context(&mut self) -> Option<String> {
        let mut flags = self.rest.iter().take_while(|arg| *arg != "--");
        let index = flags.position(|arg| arg == "--context")?;
        let word = self.rest.get(index + 1)?.to_str()?.to_owned();
        let mut positionals = self.command.get_positionals().peekable();
        if positionals.peek().is_none() || word.is_empty() || word.starts_with('-') && word != "-" {
            return None;
        }
        let contexts = self.unknown_context(&word)?;
        let is_path = word == "-" || word.contains(['/', '.']) && Path::new(&word).exists();
        if is_path && positionals.any(|arg| ["paths", "file"].contains(&arg.get_id().as_str())) {
            self.rest[index] = CURRENT_CONTEXT.into();
            return None;
        }
        if contexts.is_empty() {
            return None;
        }
        let similar = did_you_mean(nearest(&word, contexts.iter().map(String::as_str)));
        Some(format!(
            "--context took {word:?} as the name of a context; for the current context, put --context last or write --context={similar}"
        ))
    }

    /// Returns the arguments for clap, with the shared flags behind the subcommand.
    pub(super) fn args(&self) -> Vec<OsString> {
        if self.command.has_subcommands() {
            return [&self.leading[..], &self.path, &self.rest].concat();
        }
        let mut args = [&self.path[..], &self.leading, &self.rest].concat();
        // clap lets the last of `-n` and `-A` win, but in kubectl `-A` always does.
        let end = args.iter().position(|arg| arg == "--");
        let end = end.unwrap_or(args.len());
        let is_all = |arg: &OsString| arg == "-A" || arg == "--all-namespaces";
        if let Some(index) = args[..end].iter().position(is_all) {
            args[index..end].rotate_left(1);
        }
        self.with_filenames_as_paths(args)
    }

    /// Turns the value of each `-f` into a path. It goes behind `--`, where a bare `--context` cannot take it.
    fn with_filenames_as_paths(&self, args: Vec<OsString>) -> Vec<OsString> {
        let Some(flag) = self.command.get_arguments().find(|arg| arg.get_id() == FILENAME) else {
            return args;
        };
        let mut words = args.into_iter().peekable();
        let mut kept = Vec::new();
        let mut paths = Vec::new();
        while let Some(word) = words.next().filter(|word| word != "--") {
            let is_value =
                |next: &OsString| next == "-" || !next.to_string_lossy().starts_with('-');
            let path = match word.to_str().and_then(|word| strip_flag(flag, word)) {
                Some("") => words.next_if(is_value),
                Some(attached) => Some(attached.strip_prefix('=').unwrap_or(attached).into()),
                None => None,
            };
            match path {
                Some(path) => paths.push(path),
                // clap reports an `-f` without a value.
                None => kept.push(word),
            }
        }
        paths.extend(words);
        if !paths.is_empty() {
            kept.push("--".into());
        }
        [kept, paths].concat()
    }

    /// Adds to the error for an unexpected shared flag why the subcommand does not take it.
    pub(super) fn explain(&self, mut error: clap::Error) -> clap::Error {
        let (Some(ContextValue::String(word)), clap::error::ErrorKind::UnknownArgument) =
            (error.get(ContextKind::InvalidArg), error.kind())
        else {
            return error;
        };
        let mut flags = self.root.get_arguments();
        let flag = flags.find(|flag| strip_flag(flag, word).is_some());
        let reason = match flag.and_then(Arg::get_long) {
            None => return error,
            Some("context" | "kubeconfig" | "request-timeout") => "does not use a live cluster",
            Some("contexts" | "all-contexts") => "does not work on several clusters",
            Some("namespace") => "is not limited to a namespace",
            Some("all-namespaces") => "does not list objects across namespaces",
            Some("output") => "has only one output format",
            Some("world") => "does not read recorded cluster state",
            Some(_) => "does not use the project file",
        };
        let path = self.path.join(OsStr::new(" "));
        let tip = format!("`{}` {reason}", path.display());
        error.remove(ContextKind::SuggestedArg);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        error
    }
}
