//! `firebreak hash-names` and `snapshot --hash-names`: pseudonymize objects so that they can be
//! shared.

use std::io::Write;

use anyhow::bail;
use clap::Args;

use super::snapshot::empty_list;
use crate::base::object::Object;
use crate::base::pseudonymize::Pseudonymizer;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::to_yaml;
use crate::model::redact::Redactor;
use crate::server::recording::salt;

/// Arguments of `hash-names`.
#[derive(Debug, Clone, Args)]
pub(crate) struct HashNamesArgs {
    /// Files or directories to pseudonymize, or `-` for standard input. Accepts the same input as
    /// `check`
    #[arg(required_unless_present = "text")]
    paths: Vec<String>,
    /// Salt of the snapshot that the manifests should match
    #[arg(long, value_name = "TEXT")]
    salt: String,
    /// Pseudonymize a single name, for use in a flag such as `check --as`
    #[arg(long, value_name = "NAME", conflicts_with = "paths")]
    text: Option<String>,
}

impl HashNamesArgs {
    /// Writes all inputs with pseudonymized names as one YAML stream. Writes nothing unless every
    /// input can be read.
    ///
    /// # Errors
    /// Fails if an input cannot be read or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let pseudonymizer = with_salt(&self.salt)?;
        if let Some(text) = &self.text {
            writeln!(out, "{}", pseudonymizer.text(text))?;
            return Ok(Outcome::Fine);
        }
        let reader = ManifestReader::default().without_size_limit();
        let reading = reader.read(&self.paths, &mut std::io::stdin().lock());
        let reading = reading.into_result()?;

        // Pseudonyms keep numbers and common words, so they do not hide every credential.
        let redactor = Redactor::new(reading.manifests.iter().map(|manifest| &manifest.object));
        for Manifest { object, .. } in &reading.manifests {
            let (text, warnings) = pseudonymize(&pseudonymizer, &redactor.document(object))?;
            print_warnings(&warnings);
            write!(out, "---\n{text}")?;
        }
        for (group, kind) in &reading.none {
            let version = if group.is_empty() { "v1".to_owned() } else { format!("{group}/v1") };
            write!(out, "---\n{}", empty_list(&version, kind))?;
        }
        Ok(Outcome::Fine)
    }
}

/// Arguments that control pseudonymization of a snapshot.
#[derive(Debug, Clone, Args)]
pub(crate) struct PseudonymizeArgs {
    /// Replace all names with pseudonyms so that the snapshot can be shared. Verdicts are unchanged
    /// (see docs/guides/ci.md)
    #[arg(long)]
    pub(crate) hash_names: bool,
    /// Salt for hashing names. The same salt gives the same pseudonyms. If omitted, a random salt
    /// is generated and printed to standard error
    #[arg(long, value_name = "TEXT", requires = "hash_names")]
    salt: Option<String>,
}

impl PseudonymizeArgs {
    /// Returns the pseudonymizer if `--hash-names` is set.
    ///
    /// # Errors
    /// Fails if the salt is empty.
    pub(crate) fn pseudonymizer(&self) -> anyhow::Result<Option<Pseudonymizer>> {
        match &self.salt {
            _ if !self.hash_names => Ok(None),
            Some(salt) => with_salt(salt).map(Some),
            None => {
                let salt = salt();
                print_diagnostic(&format!(
                    "names are hashed with the salt {salt}: save it and keep it secret; use \
                     `hash-names --salt {salt}` to give other files the same pseudonyms"
                ));
                with_salt(&salt).map(Some)
            }
        }
    }
}

fn with_salt(salt: &str) -> anyhow::Result<Pseudonymizer> {
    if salt.is_empty() {
        bail!("--salt must not be empty: use a string that cannot be guessed");
    }
    Ok(Pseudonymizer::new(salt))
}

/// Returns the pseudonymized object as YAML, with warnings about values whose meaning may have
/// changed.
///
/// # Errors
/// Fails if the object cannot be serialized.
pub fn pseudonymize(
    pseudonymizer: &Pseudonymizer,
    object: &Object,
) -> anyhow::Result<(String, Vec<String>)> {
    let hashed = pseudonymizer.object(object)?;
    Ok((to_yaml(&hashed.object)?, hashed.doubts))
}

/// Prints warnings about values whose meaning may have changed.
pub(crate) fn print_warnings(warnings: &[String]) {
    for warning in warnings {
        print_diagnostic(&format!(
            "{warning}; names are hashed as whole words, so its meaning may have changed"
        ));
    }
}
