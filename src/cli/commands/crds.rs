//! `firebreak crds`: prints the CRDs that are generated from the Rust types.

use std::io::Write;

use crate::api::crds::CRD_FILES;
use crate::cli::terminal::Outcome;

/// Writes each CRD as a YAML document.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn run(out: &mut dyn Write) -> anyhow::Result<Outcome> {
    for crd in CRD_FILES {
        // Drop the first line, a comment that says how the file was generated.
        let (_, yaml) = crd.split_once('\n').unwrap_or_default();
        writeln!(out, "---\n{}", yaml.trim_end())?;
    }
    Ok(Outcome::Fine)
}
