//! `firebreak manifests`: prints the webhook configurations and RBAC objects, generated from
//! firebreak's tables.

use std::io::Write;

use clap::{Args, Subcommand};
use serde_json::Value;

use crate::cli::terminal::Outcome;
use crate::server::manifests::backups::mutating_configuration;
use crate::server::manifests::data_guard;
use crate::server::manifests::rbac::roles_and_bindings;
use crate::server::manifests::webhooks::{
    MatchConditionSupport, deletion_configuration, validating_configuration,
};

/// Arguments of `manifests`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ManifestsArgs {
    #[command(subcommand)]
    part: ManifestPart,
}

/// A generated installation manifest. The hidden ones only serve to generate the shipped files.
#[derive(Debug, Clone, Copy, Subcommand)]
pub enum ManifestPart {
    /// Print the main validating webhook configuration
    #[command(hide = true)]
    Webhooks(CompatibilityArgs),
    /// Print the configuration of the webhooks that validate pod deletions
    #[command(hide = true)]
    Pods(CompatibilityArgs),
    /// Print the configurations of the webhooks that guard the data of databases against deletion
    #[command(hide = true)]
    Data(CompatibilityArgs),
    /// Print the configuration of the mutating webhook that adds backups to databases
    #[command(hide = true)]
    Backups(CompatibilityArgs),
    /// Print the RBAC roles and bindings
    Rbac,
}

/// Arguments for compatibility with older API servers.
#[derive(Debug, Clone, Copy, Args)]
pub struct CompatibilityArgs {
    /// Omit `matchConditions`, which API servers before 1.30 may not support
    #[arg(long)]
    pub without_conditions: bool,
}

impl ManifestsArgs {
    /// Writes the objects as YAML documents.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        out.write_all(to_yaml(self.part)?.as_bytes())?;
        Ok(Outcome::Fine)
    }
}

/// Renders `part` as YAML documents.
///
/// # Errors
/// Fails if an object cannot be serialized.
pub fn to_yaml(part: ManifestPart) -> anyhow::Result<String> {
    let mut text = String::new();
    for object in objects(part) {
        text += "---\n";
        text += &serde_saphyr::to_string(&object)?;
    }
    Ok(text)
}

fn objects(part: ManifestPart) -> Vec<Value> {
    match part {
        ManifestPart::Webhooks(compatibility) => {
            vec![validating_configuration(compatibility.conditions())]
        }
        ManifestPart::Pods(compatibility) => {
            vec![deletion_configuration(compatibility.conditions())]
        }
        ManifestPart::Data(compatibility) => vec![
            data_guard::validating_configuration(compatibility.conditions()),
            data_guard::mutating_configuration(compatibility.conditions()),
        ],
        ManifestPart::Backups(compatibility) => {
            vec![mutating_configuration(compatibility.conditions())]
        }
        ManifestPart::Rbac => roles_and_bindings(),
    }
}

impl CompatibilityArgs {
    fn conditions(self) -> MatchConditionSupport {
        if self.without_conditions {
            MatchConditionSupport::Unknown
        } else {
            MatchConditionSupport::Known
        }
    }
}
