//! `firebreak init` without a command: gives a repository its project file and its draft policies.

use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

use super::pipeline;
use super::policy::draft;
use crate::api::policy::edition::Edition;
use crate::base::source::normalize;
use crate::cli::inputs::files::{ensure_rewritable, read_file};
use crate::cli::inputs::policy_search::files_with_policies;
use crate::cli::inputs::project::Project;
use crate::cli::inputs::project_lookup::FILE_NAMES;
use crate::cli::inputs::repository::git;
use crate::cli::terminal::Outcome;

/// It has a directory of its own, because a sync of an existing one would fail while firebreak is not installed.
const DRAFT_FILE: &str = "firebreak/policies.yaml";

const PROJECT_HEADER: &str = "# The settings of firebreak for this repository. `firebreak check --base REVISION` gates a change.\n";

/// Writes what the repository lacks, and says how to use it. It can be run again.
pub(super) fn set_up(project_file: Option<&Path>, out: &mut dyn Write) -> anyhow::Result<Outcome> {
    let top = git::output_of(&["rev-parse", "--show-cdup"]).unwrap_or_default();
    let file = project_file.map_or_else(|| Path::new(&top).join(FILE_NAMES[0]), Path::to_owned);
    let dir = file.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let text = if project_file.is_some() || file.exists() {
        read_file(&file).map_err(anyhow::Error::msg).with_context(|| file.display().to_string())?
    } else {
        String::new()
    };
    let project = Project::of_revision(&file, &text);
    let draft_file = normalize(&dir.join(DRAFT_FILE));
    let own_policies = project
        .policies
        .first()
        .map(PathBuf::from)
        .or_else(|| files_with_policies(dir).into_iter().next());

    let mut settings = Vec::new();
    if project.written.is_empty() {
        settings.push(format!("edition: {}", Edition::LATEST));
    }
    if own_policies.is_none() {
        settings.push(format!("policies: [{DRAFT_FILE}]"));
    }
    let header = if text.is_empty() { PROJECT_HEADER } else { "" };
    let line_break = if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
    let extended_text = format!("{text}{header}{line_break}{}\n", settings.join("\n"));
    // Lines cannot be appended to every form of YAML.
    let extended = Project::of_revision(&file, &extended_text);
    ensure!(
        extended.written.len() == project.written.len() + settings.len(),
        "{} cannot be extended, so nothing was written; add `{}` to it",
        file.display(),
        settings.join("` and `")
    );

    if !settings.is_empty() {
        ensure_rewritable(&text).with_context(|| file.display().to_string())?;
    }

    if let Some(own) = &own_policies {
        writeln!(
            out,
            "Wrote no draft, because the repository has policies, as in {}.",
            normalize(own).display()
        )?;
    } else {
        create(&draft_file, &draft())
            .with_context(|| format!("failed to write {}", draft_file.display()))?;
        writeln!(
            out,
            "Wrote {}, a copy of the built-in policies for you to adapt.",
            draft_file.display()
        )?;
    }
    if settings.is_empty() {
        writeln!(out, "Left {} as it is.", file.display())?;
    } else {
        // The whole file is written, because UTF-8 cannot be appended to UTF-16.
        fs::write(&file, extended_text)
            .with_context(|| format!("failed to write {}", file.display()))?;
        writeln!(out, "Wrote `{}` to {}.", settings.join("` and `"), file.display())?;
    }

    pipeline::write(dir, out)?;
    Ok(Outcome::Fine)
}

/// Creates a file that does not exist yet.
fn create(file: &Path, text: &str) -> std::io::Result<()> {
    fs::create_dir_all(file.parent().unwrap_or(file))?;
    OpenOptions::new().write(true).create_new(true).open(file)?.write_all(text.as_bytes())
}
