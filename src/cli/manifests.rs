//! `firebreak manifests`: prints the webhook configurations and RBAC objects, generated from
//! firebreak's tables.

use std::io::Write;

use clap::{Args, Subcommand};
use serde_json::Value;

use super::Outcome;
use crate::manifests::backups::injections;
use crate::manifests::rbac::rights;
use crate::manifests::webhooks::{Conditions, deletions, webhooks};

/// Arguments of `manifests`.
#[derive(Debug, Clone, Args)]
pub struct Manifests {
    #[command(subcommand)]
    part: Part,
}

/// A generated installation manifest.
#[derive(Debug, Clone, Copy, Subcommand)]
pub enum Part {
    /// Print the main validating webhook configuration
    Webhooks(Age),
    /// Print the configuration of the webhooks that validate pod deletions
    Deletions(Age),
    /// Print the configuration of the mutating webhook that adds backups to databases
    Backups(Age),
    /// Print the RBAC roles and bindings
    Rbac,
}

/// Arguments for compatibility with older API servers.
#[derive(Debug, Clone, Copy, Args)]
pub struct Age {
    /// Omit `matchConditions`, which API servers before 1.30 may not support
    #[arg(long)]
    pub without_conditions: bool,
}

impl Manifests {
    /// Writes the objects as YAML documents.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        out.write_all(text(self.part)?.as_bytes())?;
        Ok(Outcome::Fine)
    }
}

/// Renders `part` as YAML documents.
///
/// # Errors
/// Fails if an object cannot be serialized.
pub fn text(part: Part) -> anyhow::Result<String> {
    let mut text = String::new();
    for object in objects(part) {
        text += "---\n";
        text += &serde_saphyr::to_string(&object)?;
    }
    Ok(text)
}

fn objects(part: Part) -> Vec<Value> {
    match part {
        Part::Webhooks(age) => vec![webhooks(age.conditions())],
        Part::Deletions(age) => vec![deletions(age.conditions())],
        Part::Backups(age) => vec![injections(age.conditions())],
        Part::Rbac => rights(),
    }
}

impl Age {
    fn conditions(self) -> Conditions {
        if self.without_conditions {
            Conditions::Unknown
        } else {
            Conditions::Known
        }
    }
}
