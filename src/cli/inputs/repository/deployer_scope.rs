//! Decides which deployers exist, and which of their files the arguments ask for.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::Scan;
use super::deployer_build::{Build, Edits};
use super::deployers::{ARGO, Deployment, declared};
use super::flux_settings::{Settings, is_setting, references};
use super::kustomization::{self, directory, git_root};
use super::reach::Reach;
use crate::base::object::Object;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::gate::is_deployer;

const FLUX: &str = "toolkit.fluxcd.io";

impl Scan<'_> {
    /// Returns the deployers in the files of the arguments' repositories that are not judged, and the
    /// objects that they may refer to.
    pub(super) fn read_elsewhere(&self) -> Vec<Manifest> {
        let root = |path: &Path| git_root(if path.is_dir() { path } else { directory(path) });
        let paths = self.paths.iter().filter(|path| *path != "-").map(Path::new);
        let roots: BTreeSet<PathBuf> = paths.filter_map(root).collect();
        let files = roots.iter().flat_map(|root| self.filter.walk_with_hidden(root).files);
        let is_of_interest = |file: &Path, text: &str| {
            kustomization::has_reserved_name(file)
                || [FLUX, ARGO, "ConfigMap", "Secret"].iter().any(|word| text.contains(word))
        };
        let texts: Vec<(PathBuf, String)> = files
            .filter(|file| !self.was_read(file))
            .filter_map(|file| {
                read_file(&file)
                    .ok()
                    .filter(|text| is_of_interest(&file, text))
                    .map(|text| (file, text))
            })
            .collect();
        let read =
            |may_match: &dyn Fn(&str) -> bool, is_wanted: fn(&Object) -> bool| -> Vec<Manifest> {
                texts
                    .iter()
                    .filter(|(_, text)| may_match(text))
                    .flat_map(|(file, text)| {
                        ManifestReader::default().read_discovered(&self.shown(file), text).manifests
                    })
                    .filter(|manifest| is_wanted(&manifest.object))
                    .collect()
            };
        let reach = self
            .argument_dirs
            .is_empty()
            .then(|| Reach::of(self.done.iter().chain(&self.rendered_files), &texts));
        let may_deploy = |text: &str| {
            (text.contains(FLUX) || text.contains(ARGO))
                && reach.as_ref().is_none_or(|reach| reach.may_be_deployed_by(text))
        };
        let mut found = read(&may_deploy, is_deployer);
        let deployers =
            self.output.set.manifests.iter().chain(&found).map(|manifest| &manifest.object);
        let names: BTreeSet<&str> = deployers
            .filter(|object| object.reference().group.ends_with(FLUX))
            .flat_map(referred_names)
            .collect();
        let is_setting_kind = |text: &str| {
            ["source.toolkit", "ConfigMap", "Secret"].iter().any(|word| text.contains(word))
        };
        let settings = read(
            &|text| names.iter().any(|name| text.contains(name)) && is_setting_kind(text),
            is_setting,
        );
        found.extend(settings);
        found
    }

    /// Returns the deployments that these objects declare.
    pub(super) fn deployments(
        &self,
        judged: &[Manifest],
        elsewhere: &[Manifest],
    ) -> Vec<Deployment> {
        let all = || judged.iter().chain(elsewhere).filter(|manifest| manifest.file != "-");
        let settings = Settings::among(all());
        let deployers = all().filter(|manifest| is_deployer(&manifest.object));
        let mut deployments: Vec<_> =
            deployers.flat_map(|deployer| declared(deployer, &settings)).collect();
        for deployment in &mut deployments {
            if matches!(deployment.build, Ok(Build::AsRead)) && !self.has_read_all(deployment) {
                deployment.build = Ok(Build::Kustomize(Edits::default()));
            }
            deployment.require_certain_variables();
        }
        deployments
    }

    /// Whether each requested entry of a deployment was read for itself. A base is read only through
    /// its overlays, and a hidden file not at all.
    fn has_read_all(&self, deployment: &Deployment) -> bool {
        let dir = &deployment.source.dir;
        let listed = deployment.entries.iter().map(|entry| dir.join(entry));
        let listed = listed.map(|path| kustomization::find_in(&path).unwrap_or(path));
        let mut files = kustomization::find_in(dir).into_iter().chain(listed);
        files.all(|file| {
            let file = kustomization::identity(&file);
            self.done.contains(&file) || !self.is_requested(&file, deployment)
        })
    }

    /// Whether a file, given by its identity, is among the arguments or rendered with them.
    pub(super) fn was_read(&self, file: &Path) -> bool {
        self.done.contains(file) || self.rendered_files.contains(file)
    }

    /// Whether a deployment's file is to be judged. A hidden one is if an argument holds it.
    pub(super) fn is_requested(&self, file: &Path, deployment: &Deployment) -> bool {
        let is_hidden_in = |dir: &PathBuf| {
            let below = file.strip_prefix(dir);
            below.is_ok_and(|path| path.iter().any(|name| name.to_string_lossy().starts_with('.')))
        };
        let is_implied = self.was_read(file) || self.argument_dirs.iter().any(is_hidden_in);
        self.done.contains(file)
            || is_implied && !self.filter.rejects(file, &deployment.source.root, false)
    }

    /// Whether the arguments ask for any part of a deployment.
    pub(super) fn is_in_scope(&self, deployment: &Deployment) -> bool {
        let source = &deployment.source;
        let is_whole = self.argument_dirs.iter().any(|dir| source.dir.starts_with(dir));
        is_whole && !self.filter.rejects(&source.dir, &source.root, true)
            || deployment.included.iter().any(|file| self.is_requested(file, deployment))
    }

    /// Returns a canonical path as the user would write it.
    pub(super) fn shown(&self, file: &Path) -> String {
        file.strip_prefix(&self.filter.working_dir).unwrap_or(file).display().to_string()
    }
}

/// Returns the names of the sources, ConfigMaps and Secrets that one of Flux's deployers refers to.
pub(super) fn referred_names(deployer: &Object) -> impl Iterator<Item = &str> {
    let spec = &deployer.value()["spec"];
    let sources = [&spec["sourceRef"], &spec["chartRef"], &spec["chart"]["spec"]["sourceRef"]];
    references(deployer).chain(sources).filter_map(|reference| reference["name"].as_str())
}
