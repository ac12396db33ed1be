//! Turns the kustomizations and charts of a repository into objects, or reports why it cannot.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::chart::{self, Chart};
use super::kustomization::{Kustomization, directory, git_root, identity};
use super::recognize::{is_chaos_or_policy, looks_like_chaos};
use super::renderer::Renderer;
use super::tools::{self, HelmOptions};
use super::unrendered::{CORRECT_OR_EXCLUDE, Inputs, Problem};
use super::{Scan, inflation};
use crate::base::yaml::{Position, Positions};
use crate::cli::inputs::files;

/// A kustomization to render, followed by those that it includes.
type Tree = Vec<Kustomization>;

impl Scan<'_> {
    /// Renders those kustomizations that no other includes. Returns the resources that need no
    /// rendering.
    pub(super) fn kustomizations(&mut self, files: &[PathBuf]) -> Vec<PathBuf> {
        let all: Vec<Kustomization> = files.iter().map(|it| Kustomization::read(it)).collect();
        let included: BTreeSet<PathBuf> =
            all.iter().flat_map(|it| &it.bases).map(|it| identity(it)).collect();
        // Those that are included come last, and are then only left if they form a cycle.
        let (bases, roots): (Vec<_>, Vec<_>) =
            files.iter().partition(|it| included.contains(&identity(it)));
        let mut listed = Vec::new();
        let mut trees = Vec::new();
        for file in roots.into_iter().chain(bases) {
            if !self.consumed.contains(&identity(file)) {
                self.roots.push(identity(file));
                self.kustomization(file, &mut listed, &mut trees);
            }
        }
        let renderer = self.renderer();
        let working_dir = &self.filter.working_dir;
        let outputs =
            tools::in_parallel(&trees, |(file, tree)| render(file, tree, renderer, working_dir));
        for ((file, tree), output) in trees.iter().zip(outputs) {
            let resources = tree.iter().flat_map(|member| &member.resources);
            match output {
                Ok(output) => {
                    self.consumed.extend(resources.map(|file| identity(file)));
                    self.inflated_charts.extend(inflation::chart_dirs(tree));
                    self.built.insert(identity(file));
                    self.rendered(file, &output, &[], &|| Inputs::of_tree(tree));
                }
                Err(problem) => {
                    let others =
                        tree.iter().flat_map(|member| member.patches.iter().chain([&member.file]));
                    let has_chaos = resources.chain(others).any(|file| chart::has_chaos(file));
                    self.not_rendered(file, problem, has_chaos, Inputs::of_tree(tree));
                }
            }
        }
        listed
    }

    /// Adds the resources of a mere list to `listed`, and any other kustomization to `trees`.
    fn kustomization(
        &mut self,
        file: &Path,
        listed: &mut Vec<PathBuf>,
        trees: &mut Vec<(PathBuf, Tree)>,
    ) {
        let tree = Kustomization::read_with_bases(file);
        for member in &tree {
            self.consumed.insert(identity(&member.file));
            self.record_patches(member);
            self.commented_out.extend(member.commented_out.iter().cloned());
        }
        let Some(top) = tree.first() else {
            return;
        };
        if !self.done.insert(identity(file)) {
            let resources = tree.iter().flat_map(|member| &member.resources);
            self.consumed.extend(resources.map(|file| identity(file)));
            return;
        }
        let downloads = self.args.remote_bases && !top.remote.is_empty();
        if top.is_component {
            let problem = Problem::new(
                "no kustomization here includes this component",
                "check one that does",
            );
            self.not_rendered(file, problem, false, Inputs::of_tree(&tree));
        }
        // A mere list is read without kustomize, which keeps the lines of its objects.
        let is_list = top.is_component || (!top.transforms && top.error.is_none() && !downloads);
        if !is_list || outside_repository(file, &tree).is_some() {
            return trees.push((file.to_owned(), tree));
        }
        listed.extend(top.resources.iter().cloned());
        for url in &top.remote {
            // No file of the repository changes what the entry holds, unless the list stops being a mere one.
            let inputs = Inputs { settings: [url.clone()].into(), ..Inputs::default() };
            self.not_rendered(file, Problem::remote(url), false, inputs);
        }
        for base in &top.bases {
            self.kustomization(base, listed, trees);
        }
    }

    /// Renders the charts with these `Chart.yaml` files, except subcharts.
    pub(super) fn charts(&mut self, mut files: Vec<&PathBuf>, root: &Path) {
        // A chart comes before its subcharts.
        files.sort_by_key(|file| file.components().count());
        let mut charts = Vec::new();
        for file in files {
            if !self.consumed.contains(&identity(file)) && self.done.insert(identity(file)) {
                let chart = Chart { file };
                let mut templates = chart.templates();
                self.consumed.extend(templates.iter().map(|file| identity(file)));
                templates.retain(|file| !self.filter.rejects(file, root, false));
                charts.push((chart, templates));
            }
        }
        let args = self.args;
        let renderer = self.renderer();
        let options = HelmOptions {
            release: args.release.as_deref(),
            namespace: self.reader.namespace,
            values: &args.values,
            flags: &[],
        };
        let outputs = tools::in_parallel(&charts, |(chart, _)| {
            if chart.is_library() {
                return Ok(String::new());
            }
            chart.require_local_schema(args.remote_bases)?;
            renderer.helm(directory(chart.file), directory(chart.file), &options, None)
        });
        for ((chart, templates), output) in charts.into_iter().zip(outputs) {
            match output {
                Ok(output) => self.rendered_chart(&chart, &templates, &output, root),
                Err(problem) => self.unrendered_chart(&chart, templates, problem),
            }
        }
    }

    /// Forgets what came of rendering a chart with its default values, if a kustomization inflates it.
    pub(super) fn remove_inflated_charts(&mut self) {
        if self.inflated_charts.is_empty() {
            return;
        }
        let is_inflated = |file: &Path| {
            let file = identity(file);
            self.inflated_charts.iter().any(|dir| file.starts_with(dir))
        };
        self.output.set.manifests.retain(|manifest| !is_inflated(Path::new(&manifest.file)));
        self.not_judged.retain(|input| !is_inflated(&input.path));
    }

    fn rendered_chart(
        &mut self,
        chart: &Chart<'_>,
        templates: &[PathBuf],
        output: &str,
        root: &Path,
    ) {
        let sources = chart.sources(output);
        let inputs = self.inputs_of(chart);
        for file in templates.iter().filter(|it| chart::has_chaos(it)) {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let is_template = !name.starts_with('_') && name != "values.yaml";
            if is_template && !sources.iter().any(|(_, source)| source == file) {
                let problem =
                    Problem::new("it renders nothing with these values", "specify --values");
                self.not_rendered(file, problem, false, inputs.clone());
            }
        }
        self.rendered(chart.file, output, &sources, &|| inputs.clone());
        let filter = &self.filter;
        let set = &mut self.output.set;
        let is_excluded = |file: &Path| {
            sources.iter().any(|it| it.1 == file) && filter.rejects(file, root, false)
        };
        if !filter.excludes.is_empty() {
            set.manifests.retain(|it| !is_excluded(Path::new(&it.file)));
        }
    }

    /// Reports a chart that Helm did not render, and reads the chaos and the policies among its templates that have no
    /// placeholders. Its databases are left out, because their backups or their volumes may be in the other templates.
    fn unrendered_chart(&mut self, chart: &Chart<'_>, templates: Vec<PathBuf>, problem: Problem) {
        let is_static = |it: &PathBuf| files::read_file(it).is_ok_and(|it| !it.contains("{{"));
        let (plain, mut unread): (Vec<_>, Vec<_>) = templates.into_iter().partition(is_static);
        // Values can contain entire objects.
        let values = plain.iter().filter(|it| it.ends_with("values.yaml"));
        unread.extend(values.chain(&self.args.values).cloned());
        unread.push(chart.file.with_file_name("values.yaml"));
        let has_chaos = unread.iter().any(|it| chart::has_chaos(it));
        self.not_rendered(chart.file, problem, has_chaos, self.inputs_of(chart));

        let first = self.output.set.manifests.len();
        for file in plain {
            if self.done.insert(identity(&file)) {
                self.plain_file(&file);
            }
        }
        let mut read = self.output.set.manifests.split_off(first);
        read.retain(|manifest| is_chaos_or_policy(&manifest.object));
        self.output.set.manifests.append(&mut read);
    }

    fn inputs_of(&self, chart: &Chart<'_>) -> Inputs {
        Inputs::of(self.args.values.iter().cloned().chain([directory(chart.file).to_owned()]))
    }

    /// Adds the objects that were rendered from `owner`. Lines of the output mean nothing in the
    /// user's files, so each object is located at the start of its source, or else of `owner`.
    fn rendered(
        &mut self,
        owner: &Path,
        output: &str,
        sources: &[(usize, PathBuf)],
        inputs: &dyn Fn() -> Inputs,
    ) {
        let source = |line: usize| {
            let found = sources.iter().rev().find(|(start, _)| *start <= line);
            found.map_or(owner, |(_, file)| file).display().to_string()
        };
        let mut set = self.reader.read_discovered("", output);
        for manifest in &mut set.manifests {
            (manifest.file, manifest.line) = (source(manifest.line), 1);
            manifest.positions = Positions::of_scalar(Position { line: 1, column: 1 });
            self.rendered_by.insert(manifest.file.clone(), owner.to_owned());
        }
        set.skipped.clear();
        for failure in std::mem::take(&mut set.failures) {
            let line = failure.position.map_or(0, |it| it.line);
            let reason = format!("line {line} of the rendered output: {}", failure.message);
            self.not_rendered(
                Path::new(&source(line)),
                Problem::new(reason, CORRECT_OR_EXCLUDE),
                looks_like_chaos(output),
                inputs(),
            );
        }
        self.output.set.append(set);
    }
}

/// Runs kustomize, unless it would fail or reach further than it may.
fn render(
    file: &Path,
    tree: &Tree,
    renderer: Renderer<'_>,
    working_dir: &Path,
) -> Result<String, Problem> {
    if let Some(problem) = outside_repository(file, tree) {
        return Err(problem);
    }
    // Without Git, the working directory stands for the repository.
    let root = git_root(directory(file)).unwrap_or_else(|| working_dir.to_owned());
    let is_contained = tree.iter().all(|member| member.outside(&root).next().is_none());
    let leaves_directory = |member: &Kustomization| {
        let own = identity(&member.file);
        member.outside(directory(&own)).any(|path| path.is_file())
    };
    let loads_any_file = is_contained && tree.iter().any(leaves_directory);
    renderer.kustomize(tree, loads_any_file, directory(&identity(file)), None)
}

fn outside_repository(file: &Path, tree: &Tree) -> Option<Problem> {
    require_inside(&git_root(directory(file))?, tree).err()
}

pub(super) fn require_inside(root: &Path, tree: &Tree) -> Result<(), Problem> {
    let outside = tree.iter().find_map(|member| member.outside(root).next());
    outside.map_or(Ok(()), |path| {
        Err(Problem::new(format!("{} is outside the repository", path.display()), "move it inside"))
    })
}
