//! Reads the objects to judge from a repository, which also holds other files, kustomizations and
//! Helm charts.
//!
//! An input that cannot be read is a failure if it was named on the command line or looks like
//! chaos, and a warning if it looks like another manifest. Anything else is skipped.

mod application_set;
mod argo;
mod chart;
pub(crate) mod clusters;
mod dependencies;
mod deployed;
mod deployer_build;
mod deployer_scope;
mod deployers;
mod environments;
mod envsubst;
mod fingerprint;
mod flux;
mod flux_settings;
mod flux_variables;
pub(crate) mod git;
mod gitops;
mod inflation;
mod kustomization;
mod objects;
mod origins;
pub(crate) mod other_tools;
mod parts;
mod patches;
mod plain_files;
mod placement;
mod reach;
pub(crate) mod recognize;
pub(super) mod releases;
mod renderer;
mod rendering;
pub(crate) mod revision;
mod scratch;
mod sizes;
mod tool_cache;
mod tools;
mod undeployed;
pub(crate) mod unrendered;
mod values;
pub(crate) mod walk;
pub(crate) mod world;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::ensure;

use super::cluster::exclude_world;
use super::files;
use super::manifest::{Manifest, ManifestReader, ManifestSet, NO_FILES, ReadFailure};
use crate::cli::terminal::sanitize::print_diagnostic;
use kustomization::{directory, git_root, identity};
pub(crate) use objects::RepositoryObjects;
use tool_cache::ToolCache;
use unrendered::{Inputs, NotJudged, Problem, Unrendered};
use walk::{Excludes, PathFilter};

/// Arguments that select and render the files in directories.
#[derive(Debug, Clone, Default, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent flags")]
pub(crate) struct RepositoryArgs {
    /// Skip the files and directories that match this pattern, in .gitignore syntax. Can be repeated
    #[arg(long, value_name = "PATTERN")]
    pub(crate) exclude: Vec<String>,
    /// Also read the untracked files that .gitignore excludes
    #[arg(long)]
    no_ignore: bool,
    /// Fail on every manifest, kustomization or chart that cannot be read or rendered. `check` always
    /// does, but with --base only if the change touches it
    #[arg(long)]
    pub(crate) require_rendered: bool,
    /// Values file for Helm charts. Can be repeated; later files take precedence
    #[arg(long, value_name = "FILE")]
    pub(crate) values: Vec<PathBuf>,
    /// Release name for Helm charts. Defaults to Helm's `release-name`
    #[arg(long, value_name = "NAME")]
    pub(crate) release: Option<String>,
    /// Let kustomize download remote bases, and Helm remote values schemas
    #[arg(long)]
    pub(super) remote_bases: bool,
    /// Directory of the project file, and its exclude patterns.
    #[arg(skip)]
    pub(crate) project_excludes: (PathBuf, Vec<String>),
    /// The world of the project file, which is no part of the manifests.
    #[arg(skip)]
    pub(crate) project_world: Vec<String>,
    /// Whether to report which deployer applies each object.
    #[arg(skip)]
    pub(crate) places_objects: bool,
    /// Whether the caller reports what was not read itself.
    #[arg(skip)]
    pub(crate) reports_gaps: bool,
    /// The directory that stands for the working directory, if a copy of another revision is read.
    #[arg(skip)]
    copied_dir: Option<PathBuf>,
    /// Clones share it, so that a command renders nothing twice.
    #[arg(skip)]
    cache: Arc<ToolCache>,
}

impl RepositoryArgs {
    /// Reads files, directories and standard input, without the files of `world`.
    ///
    /// # Errors
    /// Fails if an argument is invalid. Unreadable inputs are part of the result.
    pub(crate) fn read(
        &self,
        reader: &ManifestReader<'_>,
        paths: &[String],
        world: &[String],
    ) -> anyhow::Result<RepositoryObjects> {
        for file in &self.values {
            ensure!(file.is_file(), "{}: values file not found", file.display());
        }
        let working_dir = self.copied_dir.as_deref().unwrap_or(Path::new("."));
        let lists =
            [(working_dir, &self.exclude), (&self.project_excludes.0, &self.project_excludes.1)];
        let lists = lists.into_iter().filter(|(_, patterns)| !patterns.is_empty());
        let filter = PathFilter {
            working_dir: std::env::current_dir().unwrap_or_default(),
            excludes: lists
                .map(|(base, patterns)| Excludes::new(base, patterns))
                .collect::<Result<_, _>>()?,
            world: world.iter().filter_map(|it| Path::new(it).canonicalize().ok()).collect(),
            use_gitignore: !self.no_ignore,
        };
        let files = paths.iter().map(Path::new).filter(|it| it.is_file());
        let mut scan = Scan {
            args: self,
            reader,
            paths,
            argument_dirs: paths
                .iter()
                .filter_map(|path| Path::new(path).canonicalize().ok())
                .filter(|path| path.is_dir())
                .collect(),
            not_judged: Vec::new(),
            rendered_files: BTreeSet::new(),
            inflated_charts: Vec::new(),
            ignored_chaos: Vec::new(),
            entry_points: Vec::new(),
            filter,
            done: files.clone().filter(|it| !is_entry_point(it)).map(identity).collect(),
            patches: BTreeMap::new(),
            searched: BTreeSet::new(),
            consumed: BTreeSet::new(),
            named: files.map(identity).collect(),
            roots: Vec::new(),
            built: BTreeSet::new(),
            commented_out: BTreeSet::new(),
            test_inputs: BTreeSet::new(),
            rendered_by: BTreeMap::new(),
            directories: RefCell::default(),
            written: RefCell::default(),
            warnings: Vec::new(),
            output: RepositoryObjects::default(),
        };
        for path in paths {
            scan.argument(path, world);
        }
        scan.finish()
    }
}

fn is_entry_point(file: &Path) -> bool {
    kustomization::is_kustomization(file) || chart::is_chart(file)
}

/// State of reading all arguments. Its sets hold the [`identity`] of files.
pub(super) struct Scan<'a> {
    pub(super) args: &'a RepositoryArgs,
    pub(super) reader: &'a ManifestReader<'a>,
    pub(super) filter: PathFilter,
    paths: &'a [String],
    /// Canonical paths of the arguments that are directories.
    argument_dirs: Vec<PathBuf>,
    /// Reported last, because a deployer may still render them.
    not_judged: Vec<NotJudged>,
    /// Files of all arguments that a kustomization or chart accounts for.
    rendered_files: BTreeSet<PathBuf>,
    /// Directories of the charts that a kustomization has rendered with its own values.
    inflated_charts: Vec<PathBuf>,
    ignored_chaos: Vec<PathBuf>,
    /// The charts and kustomizations that were found.
    entry_points: Vec<PathBuf>,
    /// Files that are named or already read, including kustomizations and charts.
    pub(super) done: BTreeSet<PathBuf>,
    /// The kustomization of each patch.
    patches: BTreeMap<PathBuf, PathBuf>,
    /// Directories whose kustomization has been searched for patches.
    searched: BTreeSet<PathBuf>,
    /// Files of the current argument that a kustomization or chart accounts for.
    pub(super) consumed: BTreeSet<PathBuf>,
    /// The files among the arguments.
    named: BTreeSet<PathBuf>,
    /// The kustomizations that no other includes.
    roots: Vec<PathBuf>,
    /// The kustomizations that kustomize has rendered.
    built: BTreeSet<PathBuf>,
    /// The files and directories that a kustomization lists in a comment.
    commented_out: BTreeSet<PathBuf>,
    /// The manifests that policy tests submit.
    test_inputs: BTreeSet<PathBuf>,
    /// For each file of a rendered object, the kustomization or chart that it belongs to.
    rendered_by: BTreeMap<String, PathBuf>,
    /// Caches of canonical directories, and of the objects in the files that kustomize has read.
    directories: RefCell<BTreeMap<PathBuf, PathBuf>>,
    written: RefCell<BTreeMap<PathBuf, Vec<Manifest>>>,
    warnings: Vec<String>,
    pub(super) output: RepositoryObjects,
}

impl Scan<'_> {
    /// Turns what was read into the objects of each cluster.
    fn finish(mut self) -> anyhow::Result<RepositoryObjects> {
        for file in std::mem::take(&mut self.ignored_chaos) {
            if self.done.insert(identity(&file)) {
                let problem = Problem::new(
                    "it looks like chaos, but .gitignore excludes it",
                    "specify --no-ignore or --exclude",
                );
                self.not_judged(&file, problem);
            }
        }
        self.output
            .set
            .manifests
            .extend(self.entry_points.iter().flat_map(|file| releases::named_by(file, None)));
        self.remove_inflated_charts();
        let mut deployed = self.apply_deployers();
        let rendered = std::mem::take(&mut deployed.rendered);
        let applied = deployed.applied.iter_mut().map(|(_, manifests)| manifests);
        for manifests in applied.chain([&mut deployed.loose]) {
            self.add_embedded_chaos(manifests, &rendered);
        }
        let mut parts = self.parts(deployed);
        parts.remove_local_config();
        self.mark_undeployed(&mut parts);
        self.report_not_judged();
        self.relocate(&mut parts.manifests);
        self.output.undeployed.splice(..0, parts.undeployed_files());
        let mut roots =
            Vec::from_iter(parts.all.first().and_then(|part| git_root(directory(&part.file))));
        roots.push(self.filter.working_dir.clone());
        roots.extend(self.argument_dirs.iter().map(|dir| directory(dir).to_owned()));

        self.output.set.failures.extend(parts.repeated_policies());
        parts.separate_releases();
        let layouts = parts.all_layouts(&roots)?;
        if self.args.places_objects {
            self.output.placed = self.place(&parts, &layouts, &roots[0]);
        }
        self.output.clusters = parts.into_clusters(layouts);
        for cluster in &mut self.output.clusters {
            releases::complete(&mut cluster.manifests, &rendered);
            sizes::require_sensible(&cluster.manifests)?;
        }

        for warning in &self.warnings {
            print_diagnostic(warning);
        }
        Ok(self.output)
    }

    fn argument(&mut self, argument: &str, world: &[String]) {
        let path = Path::new(argument);
        let first = self.output.set.manifests.len();
        self.consumed.clear();
        if self.filter.is_in_world(path) {
            exclude_world(&mut self.output.set, &[argument.to_owned()], world);
        } else if argument != "-" && path.is_dir() {
            self.find_enclosing_patches(path);
            let mut listing = self.filter.walk(path);
            self.add_tracked(path, &mut listing.files);
            if listing.files.is_empty() && listing.failures.is_empty() {
                self.report_empty(argument, world);
            }
            self.read_files(&listing.files, path);
            for (path, error) in listing.failures {
                self.fail(&path, error.to_string());
            }
        } else if argument != "-" && (is_entry_point(path) || self.is_patch(path)) {
            self.read_files(&[path.to_owned()], directory(path));
        } else {
            let named = self.reader.read(&[argument.to_owned()], &mut std::io::stdin().lock());
            self.output.set.append(named);
        }
        self.rendered_files.extend(self.consumed.iter().cloned());
        if let Some(added) = self.output.set.manifests.get_mut(first..) {
            added.sort_by(|a, b| Path::new(&a.file).cmp(Path::new(&b.file)));
        }
    }

    fn report_empty(&mut self, dir: &str, world: &[String]) {
        let mut only_world = ManifestSet::default();
        exclude_world(&mut only_world, &[dir.to_owned()], world);
        let dir = Path::new(dir);
        if !only_world.failures.is_empty() {
            self.output.set.append(only_world);
        } else if files::find_manifests(dir).files.is_empty() {
            self.fail(dir, NO_FILES.to_owned());
        } else {
            let message = "every manifest in the directory is ignored or excluded; check .gitignore \
                           and the exclude patterns, or specify --no-ignore";
            self.fail(dir, message.to_owned());
        }
    }

    /// Reads the files that were found from the directory `root`.
    fn read_files(&mut self, files: &[PathBuf], root: &Path) {
        let names_charts = |file: &&PathBuf| is_entry_point(file) || file.ends_with("Chart.yaml");
        self.entry_points.extend(files.iter().filter(names_charts).cloned());
        let mut dir: (&Path, PathBuf) = (Path::new(""), PathBuf::new());
        let identities = files.iter().map(|file| {
            if dir.0.as_os_str() != directory(file).as_os_str() {
                dir = (directory(file), directory(&identity(file)).to_owned());
            }
            dir.1.join(file.file_name().unwrap_or_default())
        });
        let identities: Vec<PathBuf> = identities.collect();
        self.charts(files.iter().filter(|file| chart::is_chart(file)).collect(), root);
        let found = files.iter().zip(&identities).filter(|(_, id)| !self.consumed.contains(*id));
        let found = found.filter_map(|(file, id)| match self.patches.get(id) {
            Some(owner) => Some(owner.clone()),
            None => kustomization::is_kustomization(file).then(|| file.clone()),
        });
        let listed = self.kustomizations(&found.collect::<Vec<_>>());
        let mut listed: BTreeMap<_, _> = listed.into_iter().map(|it| (identity(&it), it)).collect();
        for (file, id) in files.iter().zip(identities) {
            let is_listed = listed.remove(&id).is_some();
            let is_consumed = self.consumed.contains(&id) || self.patches.contains_key(&id);
            if (is_listed || !is_consumed) && self.done.insert(id) {
                self.plain_file(file);
            }
        }
        for (id, file) in listed {
            let is_rejected =
                self.filter.rejects(&file, root, false) || self.filter.is_in_world(&file);
            if !is_rejected && self.done.insert(id) {
                self.plain_file(&file);
            }
        }
    }

    /// Records a file without chaos that depends on no other.
    fn not_judged(&mut self, file: &Path, problem: Problem) {
        self.not_rendered(file, problem, false, Inputs::of([file.to_owned()]));
    }

    fn not_rendered(&mut self, path: &Path, problem: Problem, has_chaos: bool, inputs: Inputs) {
        NotJudged { path: path.to_owned(), problem, has_chaos, inputs }
            .add_to(&mut self.not_judged);
    }

    /// Reports each input that was not judged: as a failure if it has chaos, else as a warning.
    fn report_not_judged(&mut self) {
        for NotJudged { path, problem, has_chaos, inputs } in std::mem::take(&mut self.not_judged) {
            let file = path.display().to_string();
            if has_chaos {
                self.fail(&path, format!("contains chaos that was not judged: {problem}"));
            } else if self.args.require_rendered
                && inputs.tool.is_none_or(|tool| tool.may_hold_database)
            {
                self.fail(&path, format!("not judged: {problem}"));
            } else if self.args.copied_dir.is_none() && !self.args.reports_gaps {
                self.warnings.push(format!("warning: not judged: {file}: {problem}"));
            }
            self.output.unrendered.push(Unrendered { file, problem, inputs });
        }
    }

    fn fail(&mut self, path: &Path, message: String) {
        let file = path.display().to_string();
        let position = None;
        self.output.set.failures.push(ReadFailure { file, position, message });
    }
}
