//! The list of mutations that no test can catch. Each line has the name that this tool prints,
//! below a comment line with the reason.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::change::Mutation;

pub(crate) struct Explained(BTreeSet<String>);

impl Explained {
    /// Reads the entries under the paths that are being mutated.
    pub(crate) fn read(path: &Path, parts: &[String]) -> Result<Self> {
        let text = fs::read_to_string(path).with_context(|| path.display().to_string())?;
        let mut explained = BTreeSet::new();
        let mut reason = false;
        for line in text.lines() {
            if line.is_empty() || line.starts_with("# ") {
                reason = !line.is_empty();
                continue;
            }
            ensure!(
                reason,
                "{}: entry has no reason comment above it: {line}",
                path.display()
            );
            if parts.iter().any(|part| line.starts_with(part.as_str())) {
                explained.insert(line.to_owned());
            }
        }
        Ok(Self(explained))
    }

    pub(crate) fn has(&self, mutation: &Mutation) -> bool {
        self.0.contains(&mutation.name)
    }

    /// Returns the entries that no longer match a mutation.
    pub(crate) fn outdated(&self, mutations: &[Mutation]) -> Vec<&str> {
        let names: BTreeSet<&str> = mutations.iter().map(|it| it.name.as_str()).collect();
        let all = self.0.iter().map(String::as_str);
        all.filter(|name| !names.contains(name)).collect()
    }
}
