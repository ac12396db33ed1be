//! Loads one version of the policies from a directory, a file or a git revision.

use std::path::Path;

use anyhow::{anyhow, bail};

use super::git;
use super::written::{clauses, compile, ours};
use crate::cli::inputs::files::{self, MANIFESTS};
use crate::cli::inputs::manifest::{Manifest, Reader};
use crate::cli::report::Failure;
use crate::policy::PolicySet;
use crate::policy::spec::{GROUP, POLICY};
use crate::yaml::Position;

/// One version of the policies and Exemptions.
pub struct Version {
    /// The path or revision, as given.
    pub name: String,
    /// Manifests of the policies and Exemptions.
    pub written: Vec<Manifest>,
    /// The compiled policies and Exemptions.
    pub set: PolicySet,
    /// The search paths that do not exist in this version.
    pub missing: Vec<String>,
}

impl Version {
    /// Reads the policies from `name`, which is a file or directory if one exists, and a git
    /// revision otherwise. If `search_paths` is not empty, only those paths of a directory or
    /// revision are searched.
    ///
    /// # Errors
    /// Fails if the version does not exist, or if a file that may contain a policy cannot be read,
    /// because its restrictions would be unknown.
    pub fn read(name: &str, below: &[String]) -> anyhow::Result<Self> {
        let path = Path::new(name);
        let (texts, missing) = if path.exists() {
            (of_path(path, below)?, missing_below(path, below))
        } else {
            let commit = git::commit(name)?;
            let texts = git::files(&commit, below, |path| is_found(path, below))?;
            (texts, missing_in(&commit, below)?)
        };
        let (mut manifests, mut failures) = (Vec::new(), Vec::new());
        let reader = Reader::default();
        for (file, text) in texts.iter().filter(|(_, text)| may_hold_ours(text)) {
            let reading = reader.read_found(file, text);
            // An unreadable file that does not mention firebreak's API group is a template for
            // something else.
            if text.contains(GROUP) {
                failures.extend(reading.failures.iter().map(Failure::from));
            }
            manifests.extend(reading.manifests);
        }
        let written = ours(&manifests);
        let set = match compile(&written) {
            Ok(set) if failures.is_empty() => set,
            Ok(_) => return Err(unreadable(name, &failures)),
            Err(problems) => return Err(unreadable(name, &[failures, problems].concat())),
        };
        Ok(Self {
            name: name.to_owned(),
            written,
            set,
            missing,
        })
    }
}

impl Version {
    /// Locates a limit or rule by the names that a violation uses, falling back to the start of the
    /// policy. Returns `None` if there is no such policy.
    #[must_use]
    pub fn place(&self, policy: &str, limit: &str) -> Option<(&str, Position)> {
        let mut policies = self.written.iter().filter(|it| it.object.is(GROUP, POLICY));
        let found = policies.find(|it| it.object.reference().name == policy)?;
        let all = clauses(&found.object);
        let exact = all.iter().find(|it| it.name == limit);
        let clause = exact.or_else(|| all.iter().find(|it| it.is_meant_by(limit)));
        let begins = Position {
            line: found.line,
            column: 1,
        };
        let position = clause.map_or(begins, |it| found.positions.locate(&it.field));
        Some((&found.file, position))
    }
}

/// Returns the search paths that do not exist in a directory. Search paths do not apply to a single
/// file.
fn missing_below(folder: &Path, below: &[String]) -> Vec<String> {
    let missing = below.iter().filter(|it| !folder.join(it).exists());
    missing.filter(|_| folder.is_dir()).cloned().collect()
}

/// Returns the search paths that do not exist in a commit.
fn missing_in(commit: &str, below: &[String]) -> anyhow::Result<Vec<String>> {
    let mut missing = Vec::new();
    for path in below {
        if !git::has(commit, path)? {
            missing.push(path.clone());
        }
    }
    Ok(missing)
}

fn unreadable(name: &str, failures: &[Failure]) -> anyhow::Error {
    let lines: Vec<String> = failures.iter().map(ToString::to_string).collect();
    let lines = lines.join("\n  ");
    anyhow!(
        "failed to read the policies of {name}, so nothing was compared:\n  {lines}\nif these \
         files are not policies, use --policy to select the files or directories that are"
    )
}

/// Whether a directory walk would find this file of a revision: it has a manifest extension, and no
/// path component is hidden unless it was named explicitly.
fn is_found(path: &str, below: &[String]) -> bool {
    let is_named = |part: &str| below.iter().any(|it| it.split('/').any(|it| it == part));
    let is_hidden = |part: &str| part.starts_with('.') && part != ".." && !is_named(part);
    !path.split('/').any(is_hidden) && files::ends_with(Path::new(path), MANIFESTS)
}

/// Whether `text` could contain firebreak's API group, either literally or through an escape
/// sequence.
fn may_hold_ours(text: &str) -> bool {
    text.contains(GROUP) || text.contains('\\')
}

fn of_path(path: &Path, below: &[String]) -> anyhow::Result<Vec<git::Text>> {
    let roots = match below {
        [] => vec![path.to_owned()],
        _ if path.is_file() => vec![path.to_owned()],
        below => below.iter().map(|it| path.join(it)).collect(),
    };
    let mut found = Vec::new();
    for root in roots.into_iter().filter(|root| root.exists()) {
        if !root.is_dir() {
            found.push(root);
            continue;
        }
        let there = files::below(&root);
        if let Some((path, error)) = there.failures.first() {
            bail!("{}: {error}", path.display());
        }
        found.extend(there.files);
    }
    let texts = found.iter().map(|file| {
        let name = file.display().to_string();
        let text = files::text(file).map_err(|why| anyhow!("{name}: {why}"))?;
        Ok((name, text))
    });
    texts.collect()
}
