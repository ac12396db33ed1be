//! Gets the output of kustomize or Helm: from the cache, or by running the tool.

use std::path::Path;

use super::fingerprint::Fingerprint;
use super::kustomization::{Kustomization, directory};
use super::scratch::Scratch;
use super::tools::{self, HelmOptions, KustomizeOptions};
use super::unrendered::{CORRECT_OR_EXCLUDE, Problem};
use super::{RepositoryArgs, Scan, inflation};
use crate::cli::inputs::manifest::ManifestReader;

/// The part of a [`Scan`] that threads can share.
#[derive(Clone, Copy)]
pub(super) struct Renderer<'r> {
    pub(super) args: &'r RepositoryArgs,
    pub(super) reader: &'r ManifestReader<'r>,
}

impl<'r> Scan<'r> {
    pub(super) fn renderer(&self) -> Renderer<'r> {
        Renderer { args: self.args, reader: self.reader }
    }
}

impl Renderer<'_> {
    /// Renders the first kustomization of a tree, which is that of the directory `source`, or its mirror in `scratch`.
    pub(super) fn kustomize(
        self,
        tree: &[Kustomization],
        loads_any_file: bool,
        source: &Path,
        scratch: Option<&Scratch>,
    ) -> Result<String, Problem> {
        let RepositoryArgs { remote_bases, ref cache, .. } = *self.args;
        if let Some(error) = tree.iter().find_map(|member| member.error.clone()) {
            return Err(Problem::new(error, CORRECT_OR_EXCLUDE));
        }
        if let Some(url) = tree.iter().flat_map(|member| &member.remote).next()
            && !remote_bases
        {
            return Err(Problem::remote(url));
        }
        let runs_helm = inflation::needs_helm(tree, remote_bases)?;
        let options = KustomizeOptions { remote_bases, loads_any_file, runs_helm };
        let mut fingerprint = Fingerprint::new(&format!("{options:?}"));
        fingerprint.add_tree(tree);
        let key = fingerprint.finish(source);
        let dir = tree.first().map_or(source, |top| directory(&top.file));
        cache.get_or_run(key, source, || without_scratch(tools::kustomize(dir, options), scratch))
    }

    /// Renders the chart in `dir`, which is `source`, or its mirror in `scratch` without default values.
    pub(super) fn helm(
        self,
        source: &Path,
        dir: &Path,
        options: &HelmOptions<'_>,
        scratch: Option<&Scratch>,
    ) -> Result<String, Problem> {
        let HelmOptions { release, namespace, values, flags } = options;
        let settings = (release, namespace, flags, values.len(), dir == source);
        let mut fingerprint = Fingerprint::new(&format!("helm {settings:?}"));
        for file in *values {
            fingerprint.add_file(file);
        }
        fingerprint.add_directory(source);
        let run = || without_scratch(tools::helm(dir, options), scratch);
        self.args.cache.get_or_run(fingerprint.finish(source), source, run)
    }
}

/// A problem stays in the cache for longer than its temporary directory exists.
fn without_scratch(
    result: Result<String, Problem>,
    scratch: Option<&Scratch>,
) -> Result<String, Problem> {
    match scratch {
        Some(scratch) => result.map_err(|problem| problem.without_prefix(&scratch.root())),
        None => result,
    }
}
