//! `firebreak hash-names` and `snapshot --hash-names`: pseudonymize objects so that they can be
//! shared.

use std::io::Write;

use anyhow::bail;
use clap::Args;

use super::Outcome;
use super::inputs::manifest::{Manifest, Reader};
use super::shown::say;
use super::snapshot::{document, nothing};
use crate::hashed::Hashing;
use crate::object::Object;
use crate::webhook::record::salt;

/// Arguments of `hash-names`.
#[derive(Debug, Clone, Args)]
pub struct HashNames {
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

impl HashNames {
    /// Writes all inputs with pseudonymized names as one YAML stream. Writes nothing unless every
    /// input can be read.
    ///
    /// # Errors
    /// Fails if an input cannot be read or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let hashing = salted(&self.salt)?;
        if let Some(text) = &self.text {
            writeln!(out, "{}", hashing.text(text))?;
            return Ok(Outcome::Fine);
        }
        let reader = Reader::default().of_worlds();
        let reading = reader.read(&self.paths, &mut std::io::stdin().lock());
        let reading = reading.whole()?;
        for Manifest { object, .. } in &reading.manifests {
            let (text, doubts) = hashed(&hashing, object)?;
            tell(&doubts);
            write!(out, "---\n{text}")?;
        }
        for (group, kind) in &reading.none {
            let version = if group.is_empty() {
                "v1".to_owned()
            } else {
                format!("{group}/v1")
            };
            write!(out, "---\n{}", nothing(&version, kind))?;
        }
        Ok(Outcome::Fine)
    }
}

/// Arguments that control pseudonymization of a snapshot.
#[derive(Debug, Clone, Args)]
pub struct Naming {
    /// Replace all names with pseudonyms so that the snapshot can be shared. Verdicts are unchanged
    /// (see docs/live.md)
    #[arg(long)]
    pub hash_names: bool,
    /// Salt for hashing names. The same salt gives the same pseudonyms. If omitted, a random salt
    /// is generated and printed to standard error
    #[arg(long, value_name = "TEXT", requires = "hash_names")]
    salt: Option<String>,
}

impl Naming {
    /// Returns the pseudonymizer if `--hash-names` is set.
    ///
    /// # Errors
    /// Fails if the salt is empty.
    pub fn hashing(&self) -> anyhow::Result<Option<Hashing>> {
        match &self.salt {
            _ if !self.hash_names => Ok(None),
            Some(salt) => salted(salt).map(Some),
            None => {
                let salt = salt();
                say(&format!(
                    "names are hashed with the salt {salt}: save it and keep it secret; use \
                     `hash-names --salt {salt}` to give other files the same pseudonyms"
                ));
                salted(&salt).map(Some)
            }
        }
    }
}

fn salted(salt: &str) -> anyhow::Result<Hashing> {
    if salt.is_empty() {
        bail!("--salt must not be empty: use a string that cannot be guessed");
    }
    Ok(Hashing::new(salt))
}

/// Returns the pseudonymized object as YAML, with warnings about values whose meaning may have
/// changed.
///
/// # Errors
/// Fails if the object cannot be serialized.
pub fn hashed(hashing: &Hashing, object: &Object) -> anyhow::Result<(String, Vec<String>)> {
    let hashed = hashing.object(object)?;
    Ok((document(&hashed.object)?, hashed.doubts))
}

/// Prints warnings about values whose meaning may have changed.
pub fn tell(doubts: &[String]) {
    for doubt in doubts {
        say(&format!(
            "{doubt}; names are hashed as whole words, so its meaning may have changed"
        ));
    }
}
