//! Argument parsing, including invocation as a kubectl plugin, and the commands generated from the
//! argument definitions: shell completions and man pages.

use std::ffi::OsStr;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::{Args, CommandFactory, FromArgMatches};
use clap_complete::Shell;

use super::{Cli, with_grouped_help};
use crate::terminal::Outcome;

/// File name under which kubectl finds the plugin, and the command that users type.
const PLUGIN: (&str, &str) = ("kubectl-firebreak", "kubectl firebreak");

/// Parses the process arguments. Exits the process after printing help or a usage error.
pub(super) fn parse_args() -> Cli {
    let argv0 = std::env::args_os().next();
    let argv0 = argv0.as_deref().map(Path::new);
    let mut command = with_grouped_help(Cli::command());
    if argv0.and_then(Path::file_stem) == Some(OsStr::new(PLUGIN.0)) {
        command = command.bin_name(PLUGIN.1);
    }
    let parsed = Cli::from_arg_matches(&command.get_matches());
    parsed.unwrap_or_else(|error| error.exit())
}

/// Arguments of `completions`.
#[derive(Debug, Clone, Args)]
pub struct CompletionsArgs {
    /// Shell to generate completions for
    shell: Shell,
}

impl CompletionsArgs {
    /// Prints the completion script.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        // Generate into a buffer, because clap_complete panics on a broken pipe.
        let mut script = Vec::new();
        let mut command = Cli::command();
        clap_complete::generate(self.shell, &mut command, "firebreak", &mut script);
        out.write_all(&script)?;
        Ok(Outcome::Fine)
    }
}

/// Arguments of `man`.
#[derive(Debug, Clone, Args)]
pub struct ManArgs {
    /// Output directory, such as `~/.local/share/man/man1`. Created if it does not exist
    #[arg(value_name = "DIR")]
    folder: PathBuf,
}

impl ManArgs {
    /// Writes a man page for the binary and one for each subcommand.
    ///
    /// # Errors
    /// Fails if a page cannot be written.
    pub fn run(&self) -> anyhow::Result<Outcome> {
        let path = || self.folder.display().to_string();
        fs::create_dir_all(&self.folder).with_context(path)?;
        clap_mangen::generate_to(Cli::command(), &self.folder).with_context(path)?;
        Ok(Outcome::Fine)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// kubectl users expect `-o json` to work.
    #[test]
    fn format_flag_accepts_kubectl_spellings() {
        let (mut pending, mut checked) = (vec![Cli::command()], 0);
        while let Some(command) = pending.pop() {
            pending.extend(command.get_subcommands().cloned());
            let mut arguments = command.get_arguments();
            let Some(format) = arguments.find(|it| it.get_long() == Some("format")) else {
                continue;
            };
            let name = command.get_name();
            assert_eq!(format.get_short(), Some('o'), "{name}");
            let aliases = format.get_visible_aliases().unwrap_or_default();
            assert_eq!(aliases, ["output"], "{name}");
            checked += 1;
        }
        assert!(checked > 7, "{checked}");
    }
}
