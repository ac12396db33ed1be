//! `firebreak manifests`: prints the webhook configurations and RBAC objects, generated from
//! firebreak's tables.

use std::io::Write;

use clap::{Args, Subcommand};
use serde_json::Value;

use crate::cli::terminal::Outcome;
use crate::server::manifests::backups::mutating_configuration;
use crate::server::manifests::data_guard;
use crate::server::manifests::rbac::roles_and_bindings;
use crate::server::manifests::webhooks::{deletion_configuration, validating_configuration};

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
    Webhooks,
    /// Print the configuration of the webhooks that validate pod deletions
    #[command(hide = true)]
    Pods,
    /// Print the configurations of the webhooks that guard the data of databases against deletion
    #[command(hide = true)]
    Data,
    /// Print the configuration of the mutating webhook that adds backups to databases
    #[command(hide = true)]
    Backups,
    /// Print the RBAC roles and bindings
    Rbac,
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
        ManifestPart::Webhooks => vec![validating_configuration()],
        ManifestPart::Pods => vec![deletion_configuration()],
        ManifestPart::Data => {
            vec![data_guard::validating_configuration(), data_guard::mutating_configuration()]
        }
        ManifestPart::Backups => vec![mutating_configuration()],
        ManifestPart::Rbac => roles_and_bindings(),
    }
}
