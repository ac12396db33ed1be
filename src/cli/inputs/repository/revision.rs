//! Reads a repository as it was at another revision. The files are checked out into a temporary
//! directory, so that kustomize and Helm can render them.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use anyhow::{Context as _, anyhow, ensure};

use super::scratch::Scratch;
use super::unrendered::Unrendered;
use super::walk::normalize;
use super::{RepositoryArgs, RepositoryObjects};
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::files::{MANIFEST_EXTENSIONS, has_extension};
use crate::cli::inputs::manifest::ManifestReader;

/// The files of a commit, until this is dropped.
pub(crate) struct Checkout {
    /// The revision, as the user named it.
    pub(crate) name: String,
    commit: String,
    /// The root of the working tree.
    pub(crate) root: PathBuf,
    working_dir: PathBuf,
    scratch: Scratch,
    changed: OnceLock<Vec<PathBuf>>,
}

impl Checkout {
    pub(crate) fn of(revision: &str) -> anyhow::Result<Self> {
        let commit = git(Command::new("git").args(["rev-parse", "--verify", "--end-of-options", &format!("{revision}^{{commit}}")]))
            .map_err(|error| anyhow!("--base {revision:?} is not a revision of this repository; in a shallow clone, fetch it first: {}", error.root_cause()))?;
        let root = git(Command::new("git").args(["rev-parse", "--show-toplevel"]))?;
        let checkout = Self {
            name: revision.to_owned(),
            commit: merge_base(commit.trim()),
            root: Path::new(root.trim_end()).canonicalize()?,
            working_dir: std::env::current_dir()?.canonicalize()?,
            scratch: Scratch::new().context("failed to create a temporary directory")?,
            changed: OnceLock::new(),
        };
        check_out(&checkout.commit, &checkout.root, &checkout.scratch.root())?;
        Ok(checkout)
    }

    /// Returns the place that a path of the working tree has here. A path outside the repository has none.
    pub(crate) fn place_of(&self, path: impl AsRef<Path>) -> Option<PathBuf> {
        let absolute = normalize(&self.working_dir.join(path));
        let absolute = absolute.canonicalize().unwrap_or(absolute);
        Some(self.scratch.root().join(absolute.strip_prefix(&self.root).ok()?))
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
            let place = self.place_of(path);
            all.iter()
                .filter_map(|outer| self.place_of(outer))
                .any(|outer| place.as_ref().is_some_and(|place| place.starts_with(outer)))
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
        let is_same = |old: &Unrendered| {
            self.place_of(&old.file) == place
                && input.problem.has_cause_of(&old.problem)
                && input.inputs.settings == old.inputs.settings
        };
        Ok(!at_base.iter().any(is_same)
            || input.inputs.include_any(self.changed()?, &self.working_dir))
    }

    /// Returns the files that were added, edited or removed since the commit.
    pub(crate) fn changed_files(&self) -> anyhow::Result<Vec<PathBuf>> {
        Ok(self.changed()?.to_vec())
    }

    fn changed(&self) -> anyhow::Result<&[PathBuf]> {
        if let Some(files) = self.changed.get() {
            return Ok(files);
        }
        let list = |arguments: &[&str]| {
            git(Command::new("git")
                .current_dir(&self.root)
                .args(["-c", "core.fsmonitor=false"])
                .args(arguments))
        };
        let names = list(&[
            "diff",
            "--no-ext-diff",
            "--no-renames",
            "--name-only",
            "-z",
            &self.commit,
            "--",
        ])? + &list(&["ls-files", "--others", "--exclude-standard", "-z"])?;
        let files = names.split_terminator('\0').map(|name| self.root.join(name));
        Ok(self.changed.get_or_init(|| files.collect()))
    }

    /// Gives a file of the commit the name that it has in the working tree.
    pub(crate) fn rename(&self, file: &mut String) {
        let path = normalize(&self.working_dir.join(&*file));
        let path = path
            .strip_prefix(self.scratch.root())
            .map_or(path.clone(), |rest| self.root.join(rest));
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
        let args = self.arguments(args, paths)?;
        let mut objects = args.read(reader, &self.versions_of(paths), &self.versions_of(world))?;
        self.rename_files(&mut objects);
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
            "--base compares files, expected paths instead of `-`"
        );
        if let Some(outside) = paths.iter().find(|path| self.place_of(path).is_none()) {
            anyhow::bail!("{outside} is not in the repository of --base, {}", self.root.display());
        }
        let own_version = |file: &PathBuf| {
            self.place_of(file).filter(|own| own.is_file()).unwrap_or_else(|| file.clone())
        };
        Ok(RepositoryArgs {
            no_ignore: true,
            values: args.values.iter().map(own_version).collect(),
            project_excludes: (
                self.place_of(&args.project_excludes.0).unwrap_or_default(),
                args.project_excludes.1.clone(),
            ),
            copied_dir: self.place_of("."),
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

/// Returns the commit at which the working tree left `commit`, so that a branch is not blamed for what its base
/// has gained since. A shallow clone may not have that commit, and is then compared with `commit` itself.
pub(crate) fn merge_base(commit: &str) -> String {
    // During a merge, the working tree already has the changes of MERGE_HEAD.
    let found = git(Command::new("git").args(["merge-base", commit, "HEAD", "MERGE_HEAD"]))
        .or_else(|_| git(Command::new("git").args(["merge-base", commit, "HEAD"])));
    found.as_deref().unwrap_or(commit).trim().to_owned()
}

/// Writes the files of a commit to `copy`, without touching the repository's index.
fn check_out(commit: &str, root: &Path, copy: &Path) -> anyhow::Result<()> {
    let git_dir = copy.join(".git");
    std::fs::create_dir_all(&git_dir)?;
    let with_own_index = || {
        let mut command = Command::new("git");
        command.current_dir(root).env("GIT_INDEX_FILE", git_dir.join("index"));
        command.args(["-c", "core.sparseCheckout=false"]);
        command
    };
    git(with_own_index().args(["read-tree", commit]))?;
    git(with_own_index().args([
        "checkout-index",
        "--all",
        &format!("--prefix={}/", copy.display()),
    ]))?;
    // A deployer refers to this repository by the URL of a remote.
    let config = read_file(&root.join(".git/config")).unwrap_or_default();
    let remotes: Vec<&str> =
        config.lines().filter(|line| line.trim().starts_with("url = ")).collect();
    Ok(std::fs::write(git_dir.join("config"), remotes.join("\n"))?)
}

fn git(command: &mut Command) -> anyhow::Result<String> {
    let output = command.stdin(Stdio::null()).output().context("failed to run git")?;
    ensure!(
        output.status.success(),
        "git failed: {:?}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}
