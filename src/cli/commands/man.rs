//! `firebreak man`: writes the man pages.

use std::fs;
use std::path::PathBuf;

use anyhow::Context as _;
use clap::Args;

use crate::cli::command;
use crate::cli::terminal::Outcome;

/// Arguments of `man`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ManArgs {
    /// Output directory, such as `~/.local/share/man/man1`. Created if it does not exist
    #[arg(value_name = "DIR")]
    folder: PathBuf,
}

impl ManArgs {
    /// Writes a man page for the binary and one for each subcommand.
    ///
    /// # Errors
    /// Fails if a page cannot be written.
    pub(crate) fn run(&self) -> anyhow::Result<Outcome> {
        let path = || self.folder.display().to_string();
        fs::create_dir_all(&self.folder).with_context(path)?;
        clap_mangen::generate_to(command(), &self.folder).with_context(path)?;
        Ok(Outcome::Fine)
    }
}
