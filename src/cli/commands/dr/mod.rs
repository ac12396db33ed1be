//! `firebreak dr`: validates and imports lists of disaster recovery scenarios, and reports which
//! scenarios are exercised.

pub(crate) mod preview;
pub(crate) mod import;
mod coverage;

use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::{Args, Subcommand};

use crate::base::yaml::Document;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::run::disaster;
use crate::run::disaster::{FindingLevel, ScenarioFinding};
use coverage::CoverageArgs;
use import::DrImportArgs;

use crate::cli::inputs::scenarios::read_document;

/// Arguments of `dr`.
#[derive(Debug, Clone, Args)]
pub(crate) struct DrArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Clone, Subcommand)]
enum Command {
    /// Validate a scenario list
    ///
    /// Exits with 1 if the list has errors.
    Validate {
        /// JSON file with the scenario list
        file: PathBuf,
        /// Directory with the scenarios' tests
        #[arg(long)]
        tests: Option<PathBuf>,
    },
    /// Print a SanctionedExperiment for each automated scenario
    ///
    /// If a cluster is given, prints only those whose runs the validating webhook would admit
    /// there.
    Import(Box<DrImportArgs>),
    /// Show which scenarios have an experiment, highest risk first
    ///
    /// With a cluster, also shows whether its runs would be allowed and when one last passed.
    Coverage(Box<CoverageArgs>),
}

impl HasInputs for DrArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        match &mut self.command {
            Command::Coverage(args) => args.cluster_policies.inputs(),
            Command::Validate { .. } | Command::Import(_) => Inputs::default(),
        }
    }
}

impl DrArgs {
    /// Runs the subcommand.
    ///
    /// # Errors
    /// Fails if a file cannot be read or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match &self.command {
            Command::Validate { file, tests } => {
                write_sanitized(out, |out| validate(out, file, tests.as_deref()))
            }
            Command::Import(args) => args.run(out),
            Command::Coverage(args) => write_sanitized(out, |out| args.run(out)),
        }
    }
}

fn validate(out: &mut dyn Write, file: &Path, tests: Option<&Path>) -> anyhow::Result<Outcome> {
    let document = read_document(file)?;
    let tests = tests.map(file_names).transpose()?;
    let list = disaster::read(&document.value, tests.as_ref());
    for finding in &list.findings {
        writeln!(out, "{}", format_finding(file, &document, finding))?;
    }
    let errors = list.findings.iter().filter(|it| it.level == FindingLevel::Error).count();
    let warnings = list.findings.len() - errors;
    let count = list.scenarios.len();
    writeln!(out, "{count} scenarios, {errors} errors, {warnings} warnings")?;
    Ok(Outcome::from_counts(errors, 0))
}

/// Returns the names of the files in a directory.
fn file_names(dir: &Path) -> anyhow::Result<BTreeSet<String>> {
    let entries = std::fs::read_dir(dir).with_context(|| dir.display().to_string())?;
    let mut names = BTreeSet::new();
    for entry in entries {
        names.insert(entry?.file_name().to_string_lossy().into_owned());
    }
    Ok(names)
}

fn format_finding(file: &Path, document: &Document, finding: &ScenarioFinding) -> String {
    let position = document.positions.locate(&finding.field);
    let level = match finding.level {
        FindingLevel::Error => "error",
        FindingLevel::Warning => "warning",
    };
    let field = match finding.field.as_str() {
        "" => String::new(),
        field => format!(" {field}:"),
    };
    format!("{}:{position}: {level}:{field} {}", file.display(), finding.message)
}
