//! Turns the kustomizations and charts of a repository into objects, or reports why it cannot.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::Scan;
use super::chart::{self, Chart};
use super::kustomization::{Kustomization, directory, identity};
use super::recognize::looks_like_chaos;
use super::tools::{self, HelmOptions};
use crate::inputs::files;
use crate::yaml::{Position, Positions};

impl Scan<'_> {
    /// Renders those kustomizations that no other includes. Returns the resources that need no
    /// rendering.
    pub(crate) fn kustomizations(&mut self, files: &[PathBuf]) -> Vec<PathBuf> {
        let all: Vec<Kustomization> = files.iter().map(|it| Kustomization::read(it)).collect();
        let included: BTreeSet<PathBuf> = all
            .iter()
            .flat_map(|it| &it.bases)
            .map(|it| identity(it))
            .collect();
        // Those that are included come last, and are then only left if they form a cycle.
        let (bases, roots): (Vec<_>, Vec<_>) = files
            .iter()
            .partition(|it| included.contains(&identity(it)));
        let mut listed = Vec::new();
        for file in roots.into_iter().chain(bases) {
            if !self.consumed.contains(&identity(file)) {
                self.kustomization(file, &mut listed);
            }
        }
        listed
    }

    fn kustomization(&mut self, file: &Path, listed: &mut Vec<PathBuf>) {
        let tree = Kustomization::read_with_bases(file);
        for member in &tree {
            self.consumed.insert(identity(&member.file));
            self.record_patches(member);
        }
        let Some(top) = tree.first() else {
            return;
        };
        let resources = || tree.iter().flat_map(|it| &it.resources);
        if !self.done.insert(identity(file)) {
            self.consumed.extend(resources().map(|it| identity(it)));
            return;
        }
        let downloads = self.args.remote_bases && !top.remote.is_empty();
        if top.is_component {
            self.not_judged(file, "no kustomization here includes this component", false);
        }
        // A mere list is read without kustomize, which keeps the lines of its objects.
        if top.is_component || (!top.transforms && top.error.is_none() && !downloads) {
            listed.extend(top.resources.iter().cloned());
            for url in &top.remote {
                self.not_judged(file, &remote_reason(url), false);
            }
            for base in &top.bases {
                self.kustomization(base, listed);
            }
            return;
        }
        let remote = tree
            .iter()
            .flat_map(|it| &it.remote)
            .find(|_| !self.args.remote_bases);
        let obstacle = tree.iter().find_map(|it| it.error.clone());
        let output = match obstacle.or_else(|| remote.map(|it| remote_reason(it))) {
            Some(reason) => Err(reason),
            None => tools::kustomize(directory(file), self.args.remote_bases),
        };
        match output {
            Ok(output) => {
                self.consumed.extend(resources().map(|it| identity(it)));
                self.rendered(file, &output, &[]);
            }
            Err(reason) => {
                let others = tree
                    .iter()
                    .flat_map(|it| it.patches.iter().chain([&it.file]));
                let has_chaos = resources().chain(others).any(|it| chart::has_chaos(it));
                self.not_judged(file, &reason, has_chaos);
            }
        }
    }

    pub(crate) fn chart(&mut self, chart: &Chart<'_>, root: &Path) {
        let mut templates = chart.templates();
        self.consumed
            .extend(templates.iter().map(|it| identity(it)));
        templates.retain(|it| !self.filter.rejects(it, root, false));
        let options = HelmOptions {
            release: self.args.release.as_deref(),
            namespace: self.reader.namespace,
            values: &self.args.values,
        };
        let output = if chart.is_library() {
            Ok(String::new())
        } else if !self.args.remote_bases && chart.has_remote_schema() {
            Err(remote_reason("a reference in values.schema.json"))
        } else {
            tools::helm(directory(chart.file), &options)
        };
        let output = match output {
            Ok(output) => output,
            Err(reason) => return self.unrendered_chart(chart, templates, &reason),
        };
        let sources = chart.sources(&output);
        for file in templates.iter().filter(|it| chart::has_chaos(it)) {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let is_template = !name.starts_with('_') && name != "values.yaml";
            if is_template && !sources.iter().any(|(_, source)| source == file) {
                self.not_judged(
                    file,
                    "it renders nothing with these values; specify --values",
                    false,
                );
            }
        }
        self.rendered(chart.file, &output, &sources);
        let (filter, set) = (&self.filter, &mut self.output.set);
        let is_excluded = |file: &Path| {
            sources.iter().any(|it| it.1 == file) && filter.rejects(file, root, false)
        };
        if !filter.excludes.is_empty() {
            set.manifests.retain(|it| !is_excluded(Path::new(&it.file)));
        }
    }

    /// Reports a chart that Helm did not render, and reads its templates that have no placeholders.
    fn unrendered_chart(&mut self, chart: &Chart<'_>, templates: Vec<PathBuf>, reason: &str) {
        let is_static = |it: &PathBuf| files::read_file(it).is_ok_and(|it| !it.contains("{{"));
        let (plain, mut unread): (Vec<_>, Vec<_>) = templates.into_iter().partition(is_static);
        // Values can contain entire objects.
        let values = plain.iter().filter(|it| it.ends_with("values.yaml"));
        unread.extend(values.chain(&self.args.values).cloned());
        unread.push(chart.file.with_file_name("values.yaml"));
        self.not_judged(
            chart.file,
            reason,
            unread.iter().any(|it| chart::has_chaos(it)),
        );
        for file in plain {
            if self.done.insert(identity(&file)) {
                self.plain_file(&file);
            }
        }
    }

    /// Adds the objects that were rendered from `owner`. Lines of the output mean nothing in the
    /// user's files, so each object is located at the start of its source, or else of `owner`.
    fn rendered(&mut self, owner: &Path, output: &str, sources: &[(usize, PathBuf)]) {
        let source = |line: usize| {
            let found = sources.iter().rev().find(|(start, _)| *start <= line);
            found.map_or(owner, |(_, file)| file).display().to_string()
        };
        let mut set = self.reader.read_discovered("", output);
        for manifest in &mut set.manifests {
            (manifest.file, manifest.line) = (source(manifest.line), 1);
            manifest.positions = Positions::of_scalar(Position { line: 1, column: 1 });
            self.output
                .rendered_by
                .insert(manifest.file.clone(), owner.to_owned());
        }
        set.skipped.clear();
        for failure in std::mem::take(&mut set.failures) {
            let line = failure.position.map_or(0, |it| it.line);
            let reason = format!("line {line} of the rendered output: {}", failure.message);
            self.not_judged(Path::new(&source(line)), &reason, looks_like_chaos(output));
        }
        self.output.set.append(set);
    }
}

fn remote_reason(url: &str) -> String {
    format!("{url} is remote; specify --remote-bases to download it")
}
