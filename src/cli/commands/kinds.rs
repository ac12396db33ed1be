//! `firebreak kinds`: lists the supported kinds, from the lookup tables of readers and database
//! families.

use std::collections::BTreeSet;
use std::io::Write;

use clap::Args;
use serde::Serialize;

use crate::chaos;
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::{Format, Outcome};
use crate::model::inventory;

/// Arguments of `kinds`.
#[derive(Debug, Clone, Args)]
pub(crate) struct KindsArgs {
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
}

/// Output of `kinds --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct KindsReport {
    version: &'static str,
    chaos: Vec<ChaosKind>,
    databases: Vec<DatabaseKind>,
    engines: Vec<&'static str>,
}

/// A kind of chaos object.
#[derive(Debug, Serialize)]
struct ChaosKind {
    group: &'static str,
    /// `*` stands for every kind of the group that is not listed separately. Those kinds are
    /// denied.
    kind: &'static str,
}

/// The custom resource of a database operator.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct DatabaseKind {
    group: &'static str,
    kind: &'static str,
    api_versions: &'static [&'static str],
    /// Newest operator release whose fields and values are recognized, as `major.minor`.
    newest_known: String,
}

impl KindsArgs {
    /// Writes the tables.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let report = KindsReport {
            version: VERSION,
            chaos: chaos::kinds().map(|(group, kind)| ChaosKind { group, kind }).collect(),
            databases: inventory::families().map(DatabaseKind::from).collect(),
            engines: inventory::engines(),
        };
        match self.format {
            Format::Text => write_text(out, &report)?,
            Format::Json => report::write(out, &report)?,
        }
        Ok(Outcome::Fine)
    }
}

impl From<inventory::FamilyKind> for DatabaseKind {
    fn from(family: inventory::FamilyKind) -> Self {
        let (major, minor) = family.newest;
        Self {
            group: family.group,
            kind: family.kind,
            api_versions: family.api,
            newest_known: format!("{major}.{minor}"),
        }
    }
}

fn write_text(out: &mut dyn Write, report: &KindsReport) -> anyhow::Result<()> {
    writeln!(out, "chaos objects, and objects that may cause chaos")?;
    for ChaosKind { group, kind } in &report.chaos {
        let group = if group.is_empty() { "(core)" } else { group };
        match *kind {
            "*" => writeln!(out, "  {:<26}{group}: denied", "every other kind")?,
            kind => writeln!(out, "  {kind:<25} {group}")?,
        }
    }
    let unread: BTreeSet<&str> = chaos::UNSUPPORTED_KINDS.iter().map(|row| row.group).collect();
    writeln!(out, "\ngroups whose chaos objects are denied, because their specs are not read")?;
    writeln!(out, "  {}", Vec::from_iter(unread).join(", "))?;
    writeln!(out, "\ndatabases managed by an operator")?;
    for family in &report.databases {
        writeln!(
            out,
            "  {:<26}{} {}, operator up to {}",
            family.kind,
            family.group,
            family.api_versions.join(", "),
            family.newest_known
        )?;
    }
    let engines = report.engines.join(", ");
    writeln!(out, "\ndatabases without an operator\n  {engines}")?;
    Ok(())
}
