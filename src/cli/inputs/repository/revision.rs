//! Reads the base of a comparison: a Git revision, or a directory or a file that the user has made. The files of a
//! revision are checked out into a temporary directory, so that kustomize and Helm can render them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use anyhow::{Context as _, anyhow, bail, ensure};
use ignore::WalkBuilder;

use super::scratch::Scratch;
use super::unrendered::Unrendered;
use super::{RepositoryArgs, RepositoryObjects, git};
use crate::base::source::normalize;
use crate::cli::inputs::files::{MANIFEST_EXTENSIONS, find_by_extension, has_extension, read_file};
use crate::cli::inputs::manifest::ManifestReader;
use crate::model::inventory::mentions_database;

/// Another version of the checked files, until this is dropped.
pub(crate) struct Checkout {
    /// As the user named it.
    pub(crate) name: String,
    kind: Kind,
    /// The directory of the working tree that `copy` stands for.
    pub(crate) root: PathBuf,
    copy: PathBuf,
    working_dir: PathBuf,
    changed: OnceLock<Vec<PathBuf>>,
}

enum Kind {
    Commit {
        id: String,
        _files: Scratch,
    },
    /// A directory that has the layout of `root`.
    Directory,
    /// Manifests that stand for all of the change. Everything else, such as the project file, is the same for both.
    Rendered,
}

impl Checkout {
    /// Opens the base of a change at `paths`, which the user has named. A revision wins over a file of its name.
    pub(crate) fn of(base: &str, paths: &[String]) -> anyhow::Result<Self> {
        match git::resolve_commit(base) {
            Ok(commit) => Self::of_commit(base, git::merge_base(&commit)),
            Err(_) if Path::new(base).exists() => Self::of_path(base, paths),
            Err(error) => Err(anyhow!(
                "--base {base:?} is not a revision of this repository, a directory or a file; in a shallow clone, fetch it first: {}",
                error.root_cause()
            )),
        }
    }

    pub(crate) fn of_commit(name: &str, id: String) -> anyhow::Result<Self> {
        let root = Path::new(&git::output_of(&["rev-parse", "--show-toplevel"])?).canonicalize()?;
        let scratch = Scratch::new().context("failed to create a temporary directory")?;
        let copy = scratch.root();
        git::check_out(&id, &root, &copy)?;
        Self::new(name, Kind::Commit { id, _files: scratch }, root, copy)
    }

    fn of_path(base: &str, paths: &[String]) -> anyhow::Result<Self> {
        let root = match paths {
            [only] => Path::new(only),
            _ => Path::new("."),
        };
        if !Path::new(base).is_dir() || !root.is_dir() {
            return Self::new(base, Kind::Rendered, PathBuf::new(), base.into());
        }

        let (root, copy) = (root.canonicalize()?, Path::new(base).canonicalize()?);
        ensure!(
            !copy.starts_with(&root),
            "--base {base} is inside the checked directory, {}; name the directory of the change, or move the base out of it",
            root.display()
        );
        Self::new(base, Kind::Directory, root, copy)
    }

    fn new(name: &str, kind: Kind, root: PathBuf, copy: PathBuf) -> anyhow::Result<Self> {
        let working_dir = std::env::current_dir()?.canonicalize()?;
        Ok(Self { name: name.to_owned(), kind, root, copy, working_dir, changed: OnceLock::new() })
    }

    pub(crate) fn is_of_commit(&self) -> bool {
        matches!(self.kind, Kind::Commit { .. })
    }

    pub(crate) fn is_rendered(&self) -> bool {
        matches!(self.kind, Kind::Rendered)
    }

    /// Returns the place that a path of the working tree has here. A path outside `root` has none.
    pub(crate) fn place_of(&self, path: impl AsRef<Path>) -> Option<PathBuf> {
        if self.is_rendered() {
            return None;
        }
        Some(self.copy.join(self.absolute(path).strip_prefix(&self.root).ok()?))
    }

    fn absolute(&self, path: impl AsRef<Path>) -> PathBuf {
        let absolute = normalize(&self.working_dir.join(path));
        absolute.canonicalize().unwrap_or(absolute)
    }

    /// Returns the commit's versions of those paths that it has. Paths outside the repository stay.
    pub(crate) fn versions_of(&self, paths: &[String]) -> Vec<String> {
        let places = paths.iter().map(|path| self.place_of(path).unwrap_or_else(|| path.into()));
        places.filter(|path| path.exists()).map(|path| path.display().to_string()).collect()
    }

    /// Returns the files of the working tree that are new or differ from the commit, and seem to hold chaos.
    pub(crate) fn changed_chaos(&self) -> anyhow::Result<Vec<PathBuf>> {
        let mut files = self.changed_files()?;
        files.retain(|file| {
            has_extension(file, MANIFEST_EXTENSIONS) && super::chart::has_chaos(file)
        });
        Ok(files)
    }

    /// Returns `paths` with the `others` that they do not contain, and without those that the others contain.
    pub(crate) fn union(&self, paths: &[String], others: &[String]) -> Vec<String> {
        let is_within = |path: &String, all: &[String]| {
            all.iter().any(|outer| self.absolute(path).starts_with(self.absolute(outer)))
        };
        let added: Vec<String> =
            others.iter().filter(|path| !is_within(path, paths)).cloned().collect();
        paths.iter().filter(|path| !is_within(path, &added)).chain(&added).cloned().collect()
    }

    /// Whether the change touches an input that was not rendered. `at_base` are those of the commit.
    pub(crate) fn touches(
        &self,
        input: &Unrendered,
        at_base: &[Unrendered],
    ) -> anyhow::Result<bool> {
        let place = self.place_of(&input.file);
        if place.is_none() && !self.is_of_commit() {
            return Ok(true);
        }

        let is_same = |old: &Unrendered| {
            self.place_of(&old.file) == place
                && input.problem.has_cause_of(&old.problem)
                && input.inputs.settings == old.inputs.settings
        };
        Ok(!at_base.iter().any(is_same)
            || input.inputs.include_any(self.changed()?, &self.working_dir))
    }

    /// Returns what the change removes of an input of the base, if that may have a database of which no object was read.
    pub(crate) fn removed_unseen(&self, input: &Unrendered) -> Option<String> {
        if input.is_of_other_tool() {
            let is_removed = input.may_hold_database() && !Path::new(&input.file).exists();
            return is_removed.then(|| input.file.clone());
        }

        // The input may be a deployer, with a chart among its paths.
        for dir in input.inputs.paths.iter().filter(|dir| dir.join("Chart.yaml").is_file()) {
            let mut chart = dir.join("Chart.yaml").display().to_string();
            self.rename(&mut chart);
            if Path::new(&chart).exists() {
                continue;
            }

            let mut files = find_by_extension(dir, MANIFEST_EXTENSIONS).files.into_iter();
            if files.any(|file| read_file(&file).is_ok_and(|text| mentions_database(&text))) {
                return Some(chart);
            }
        }
        None
    }

    /// Returns the files that were added, edited or removed since the commit.
    pub(crate) fn changed_files(&self) -> anyhow::Result<Vec<PathBuf>> {
        Ok(self.changed()?.to_vec())
    }

    fn changed(&self) -> anyhow::Result<&[PathBuf]> {
        if let Some(files) = self.changed.get() {
            return Ok(files);
        }
        let files = match &self.kind {
            Kind::Commit { id, .. } => git::changed_since(id, &self.root)?,
            Kind::Directory => differing_files(&self.root, &self.copy),
            Kind::Rendered => Vec::new(),
        };
        Ok(self.changed.get_or_init(|| files))
    }

    /// Gives a file of the base the name that it has in the working tree.
    pub(crate) fn rename(&self, file: &mut String) {
        if self.is_rendered() {
            return;
        }
        let path = normalize(&self.working_dir.join(&*file));
        let path = path.strip_prefix(&self.copy).map_or(path.clone(), |rest| self.root.join(rest));
        *file = path.strip_prefix(&self.working_dir).unwrap_or(&path).display().to_string();
    }

    /// Reads what the commit has at these paths. Files get the names that they have in the working tree.
    pub(crate) fn read(
        &self,
        args: &RepositoryArgs,
        reader: &ManifestReader<'_>,
        paths: &[String],
        world: &[String],
    ) -> anyhow::Result<RepositoryObjects> {
        if self.is_rendered() {
            return self.read_rendered(args, reader, world);
        }
        let args = self.arguments(args, paths)?;
        let mut objects = args.read(reader, &self.versions_of(paths), &self.versions_of(world))?;
        self.rename_files(&mut objects);
        Ok(objects)
    }

    /// A pipeline that failed to render its base must not pass, although that would make every database new.
    fn read_rendered(
        &self,
        args: &RepositoryArgs,
        reader: &ManifestReader<'_>,
        world: &[String],
    ) -> anyhow::Result<RepositoryObjects> {
        let args = RepositoryArgs { require_rendered: true, ..args.clone() };
        let objects = args.read(reader, std::slice::from_ref(&self.name), world)?;

        if let Some(failure) = objects.set.failures.first() {
            bail!("failed to read --base: {failure}");
        }
        ensure!(
            objects.clusters.iter().any(|cluster| !cluster.manifests.is_empty()),
            "--base {} has no Kubernetes objects; check the command that rendered it",
            self.name
        );
        Ok(objects)
    }

    /// Returns the arguments with which the commit's versions of these paths are read.
    pub(super) fn arguments(
        &self,
        args: &RepositoryArgs,
        paths: &[String],
    ) -> anyhow::Result<RepositoryArgs> {
        ensure!(!paths.is_empty(), "--base compares files, expected PATHS");
        ensure!(
            paths.iter().all(|path| path != "-"),
            "--base with a revision compares files, expected paths instead of `-`; to compare standard input, give --base a file"
        );
        if let Some(outside) = paths.iter().find(|path| self.place_of(path).is_none()) {
            bail!("{outside} is not in the repository of --base, {}", self.root.display());
        }
        let own_version = |file: &PathBuf| {
            self.place_of(file).filter(|own| own.is_file()).unwrap_or_else(|| file.clone())
        };
        Ok(RepositoryArgs {
            no_ignore: args.no_ignore || self.is_of_commit(),
            values: args.values.iter().map(own_version).collect(),
            project_excludes: (
                self.place_of(&args.project_excludes.0).unwrap_or_default(),
                args.project_excludes.1.clone(),
            ),
            copied_dir: Some(self.place_of(".").unwrap_or_else(|| self.working_dir.clone())),
            ..args.clone()
        })
    }

    pub(super) fn rename_files(&self, objects: &mut RepositoryObjects) {
        for placed in &mut objects.placed {
            self.rename(&mut placed.source.file);
            placed.deployer.iter_mut().for_each(|deployer| self.rename(&mut deployer.file));
        }
        let manifests = objects.clusters.iter_mut().flat_map(|cluster| &mut cluster.manifests);
        manifests
            .map(|manifest| &mut manifest.file)
            .chain(objects.unrendered.iter_mut().map(|input| &mut input.file))
            .chain(objects.set.failures.iter_mut().map(|failure| &mut failure.file))
            .for_each(|file| self.rename(file));
    }
}

/// Returns the files below `root` that differ from those below `copy`, or that only one of them has.
fn differing_files(root: &Path, copy: &Path) -> Vec<PathBuf> {
    let mut names = BTreeSet::new();
    for dir in [root, copy] {
        let mut walk = WalkBuilder::new(dir);
        walk.hidden(false).git_global(false).filter_entry(|entry| entry.file_name() != ".git");
        for entry in walk.build().flatten().filter(|entry| !entry.path().is_dir()) {
            names.extend(entry.path().strip_prefix(dir).map(Path::to_owned));
        }
    }

    let content = |dir: &Path, name: &Path| std::fs::read(dir.join(name)).ok();
    names.retain(|name| content(root, name) != content(copy, name));
    names.iter().map(|name| root.join(name)).collect()
}
