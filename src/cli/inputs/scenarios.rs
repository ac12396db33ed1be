//! Reads lists of disaster recovery scenarios.

use std::path::Path;

use anyhow::bail;

use super::files;
use crate::base::yaml::{self, Document};
use crate::run::disaster::{self, ScenarioList};

/// Reads a file that must contain exactly one document.
///
/// # Errors
/// Fails if the file cannot be read, or has no document or more than one.
pub(crate) fn read_document(file: &Path) -> anyhow::Result<Document> {
    let text =
        files::read_file(file).map_err(|cause| anyhow::anyhow!("{}: {cause}", file.display()))?;
    let mut documents = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).into_iter();
    let first = documents.next();
    let rest = documents.next();
    match (first, rest) {
        (Some(Ok(document)), None) => Ok(document),
        (Some(Err(error)), _) => bail!("{}:{error}", file.display()),
        _ => bail!("{}: expected one document", file.display()),
    }
}

/// Reads the scenario list from a file.
///
/// # Errors
/// Fails if the file cannot be read or contains no scenarios.
pub(crate) fn read_scenarios(file: &Path) -> anyhow::Result<ScenarioList> {
    let list = disaster::read(&read_document(file)?.value, None);
    if list.scenarios.is_empty() {
        bail!("{}: expected a list with at least one scenario", file.display());
    }
    Ok(list)
}
