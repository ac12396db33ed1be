//! Loads one version of the policies from a directory, a file or a git revision.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context as _, anyhow, bail};

use super::clauses::{clauses, compile, select_policies};
use crate::api::policy::{GROUP, POLICY};
use crate::base::yaml::Position;
use crate::cli::inputs::files;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::inputs::repository::git;
use crate::cli::inputs::repository::revision::Checkout;
use crate::guard::policy::PolicySet;

/// The path of a file, and its content.
type SourceFile = (String, String);

/// One version of the policies and Exemptions.
pub(crate) struct PolicyVersion {
    /// The path or revision, as given.
    pub(crate) name: String,
    /// Manifests of the policies and Exemptions.
    pub(crate) written: Vec<Manifest>,
    /// What is in force in a cluster that stores them, with the built-in policies that they do not replace.
    pub(crate) set: PolicySet,
    /// The search paths that do not exist in this version.
    pub(crate) missing: Vec<String>,
}

impl PolicyVersion {
    /// Reads the policies from `name`, which is a file or directory if one exists, and a git
    /// revision otherwise. If `search_paths` is not empty, only those paths of a directory or
    /// revision are searched.
    ///
    /// # Errors
    /// Fails if the version does not exist, or if a file that may contain a policy cannot be read,
    /// because its restrictions would be unknown.
    pub(crate) fn read(name: &str, search_paths: &[String]) -> anyhow::Result<Self> {
        let (texts, missing) = read_files(name, search_paths)?;
        let mut manifests = Vec::new();
        let mut failures = Vec::new();
        let reader = ManifestReader::default();
        for (file, text) in texts.iter().filter(|(_, text)| may_contain_policies(text)) {
            let parsed = reader.read_discovered(file, text);
            // An unreadable file that does not mention firebreak's API group is a template for
            // something else.
            if text.contains(GROUP) {
                failures.extend(parsed.failures.iter().map(InputFailure::from));
            }
            manifests.extend(parsed.manifests);
        }
        let policies = select_policies(&manifests);
        failures.extend(compile(&policies).err().unwrap_or_default());
        if !failures.is_empty() {
            return Err(read_error(name, &failures));
        }

        let set = PolicySet::of_cluster(policies.iter().map(|manifest| &manifest.object));
        Ok(Self { name: name.to_owned(), written: policies, set, missing })
    }

    /// Locates a limit or rule by the names that a violation uses, falling back to the start of the
    /// policy. Returns `None` if there is no such policy.
    #[must_use]
    pub(crate) fn locate(&self, policy: &str, limit: &str) -> Option<(&str, Position)> {
        let mut policies = self.written.iter().filter(|it| it.object.is(GROUP, POLICY));
        let found = policies.find(|it| it.object.reference().name == policy)?;
        let all = clauses(&found.object);
        let exact = all.iter().find(|it| it.name == limit);
        let clause = exact.or_else(|| all.iter().find(|it| it.covers(limit)));
        let start = Position { line: found.line, column: 1 };
        let position = clause.map_or(start, |it| found.positions.locate(&it.field));
        Some((&found.file, position))
    }
}

/// Returns the files of the version `earlier` with a policy that the same file of `later` lacks.
pub(super) fn files_that_lost_a_policy(earlier: &str, later: &str) -> anyhow::Result<Vec<String>> {
    let before = policies_by_file(earlier, &[])?;
    let files: Vec<String> = before.keys().cloned().collect();
    let after = policies_by_file(later, &files)?;
    let has_lost_one =
        |file: &String| after.get(file).is_none_or(|kept| !kept.is_superset(&before[file]));
    Ok(files.into_iter().filter(has_lost_one).collect())
}

/// Returns the names of the policies in each file that has any, by its path within the version.
fn policies_by_file(
    name: &str,
    search_paths: &[String],
) -> anyhow::Result<BTreeMap<String, BTreeSet<String>>> {
    let (texts, _) = read_files(name, search_paths)?;
    let root = Path::new(name);
    let reader = ManifestReader::default();
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (file, text) in texts.iter().filter(|(_, text)| may_contain_policies(text)) {
        let path = Path::new(file);
        let path = path.strip_prefix(root).ok().filter(|_| root.is_dir()).unwrap_or(path);
        for manifest in reader.read_discovered(file, text).manifests {
            if manifest.object.is(GROUP, POLICY) {
                let names = found.entry(path.display().to_string()).or_default();
                names.insert(manifest.object.reference().name.clone());
            }
        }
    }
    Ok(found)
}

/// Returns the manifest files of a version, and the search paths that it lacks.
fn read_files(
    name: &str,
    search_paths: &[String],
) -> anyhow::Result<(Vec<SourceFile>, Vec<String>)> {
    let path = Path::new(name);
    if path.exists() {
        return Ok((read_path(path, search_paths)?, missing_in_dir(path, search_paths)));
    }

    let checkout = Checkout::of_commit(name, resolve(name)?)?;
    let dir = checkout.place_of(".").context("the working directory is outside the repository")?;
    let mut texts = read_path(&dir, search_paths)?;
    for (file, _) in &mut texts {
        checkout.rename(file);
    }
    Ok((texts, missing_in_dir(&dir, search_paths)))
}

/// Returns the commit of a version that is no file or directory.
pub(super) fn resolve(revision: &str) -> anyhow::Result<String> {
    git::resolve_commit(revision).with_context(|| {
        format!(
            "{revision:?} is not a file, a directory or a known git revision, expected a \
             revision such as origin/main; in a shallow clone, fetch it first"
        )
    })
}

/// Returns the search paths that do not exist in a directory. Search paths do not apply to a single
/// file.
fn missing_in_dir(dir: &Path, search_paths: &[String]) -> Vec<String> {
    let missing = search_paths.iter().filter(|it| !dir.join(it).exists());
    if dir.is_file() { Vec::new() } else { missing.cloned().collect() }
}

fn read_error(name: &str, failures: &[InputFailure]) -> anyhow::Error {
    let lines: Vec<String> = failures.iter().map(ToString::to_string).collect();
    let lines = lines.join("\n  ");
    anyhow!(
        "failed to read the policies of {name}, so nothing was compared:\n  {lines}\nif these \
         files are not policies, use --policy to select the files or directories that are"
    )
}

/// Whether `text` could contain firebreak's API group, either literally or through an escape
/// sequence.
fn may_contain_policies(text: &str) -> bool {
    text.contains(GROUP) || text.contains('\\')
}

fn read_path(path: &Path, search_paths: &[String]) -> anyhow::Result<Vec<SourceFile>> {
    let roots = match search_paths {
        [] => vec![path.to_owned()],
        _ if path.is_file() => vec![path.to_owned()],
        search_paths => search_paths.iter().map(|it| path.join(it)).collect(),
    };
    let mut paths = Vec::new();
    for root in roots.into_iter().filter(|root| root.exists()) {
        if !root.is_dir() {
            paths.push(root);
            continue;
        }
        let listing = files::find_manifests(&root);
        if let Some((path, error)) = listing.failures.first() {
            bail!("{}: {error}", path.display());
        }
        paths.extend(listing.files);
    }
    let texts = paths.iter().map(|file| {
        let name = file.display().to_string();
        let text = files::read_file(file).map_err(|message| anyhow!("{name}: {message}"))?;
        Ok((name, text))
    });
    texts.collect()
}
