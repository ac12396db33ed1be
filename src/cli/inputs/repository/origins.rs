//! Traces the objects of a kustomization back to the files in which they are written.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::Scan;
use super::kustomization::{Kustomization, directory, identity};
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::Manifest;

impl Scan<'_> {
    /// Like [`identity`], but resolves each directory once.
    pub(super) fn identity_of(&self, file: &str) -> PathBuf {
        let file = Path::new(file);
        let mut known = self.directories.borrow_mut();
        let dir = known
            .entry(directory(file).to_owned())
            .or_insert_with(|| directory(&identity(file)).to_owned());
        dir.join(file.file_name().unwrap_or_default())
    }

    /// Returns the files at which the objects of a kustomization were read. One that was rendered stands for all
    /// that it includes.
    pub(super) fn files_read_for(&self, kustomization: &Path) -> BTreeSet<PathBuf> {
        let mut files = BTreeSet::new();
        let mut pending = vec![identity(kustomization)];
        while let Some(file) = pending.pop() {
            if files.insert(file.clone()) && !self.built.contains(&file) {
                let listed = Kustomization::read(&file);
                files.extend(listed.resources.iter().map(|resource| identity(resource)));
                pending.extend(listed.bases.iter().map(|base| identity(base)));
            }
        }
        files
    }

    /// Locates a rendered object at the one among these files that it was made from, if there is one. kustomize may
    /// have changed its namespace, and added to its name.
    pub(super) fn relocated(&self, rendered: Manifest, files: &[PathBuf]) -> Manifest {
        let mut written = self.written.borrow_mut();
        for file in files {
            if !written.contains_key(file) {
                let text = read_file(file).unwrap_or_default();
                written.insert(
                    file.clone(),
                    self.reader.read_discovered(&self.as_argument(file), &text).manifests,
                );
            }
        }
        let wanted = rendered.object.reference();
        let origin = files
            .iter()
            .flat_map(|file| &written[file])
            .filter(|own| {
                own.object.is(&wanted.group, &wanted.kind)
                    && wanted.name.contains(&own.object.reference().name)
            })
            .max_by_key(|own| {
                let reference = own.object.reference();
                (
                    reference.name.len(),
                    reference.namespace == wanted.namespace,
                    own.object.value()["spec"] == rendered.object.value()["spec"],
                )
            });
        match origin {
            Some(origin) => Manifest {
                file: origin.file.clone(),
                line: origin.line,
                positions: origin.positions.clone(),
                ..rendered
            },
            None => rendered,
        }
    }

    /// Spells a canonical path as the search of the arguments does.
    pub(super) fn as_argument(&self, file: &Path) -> String {
        let below = |argument: &String| {
            let rest =
                file.strip_prefix(Path::new(argument).join(".").canonicalize().ok()?).ok()?;
            rest.file_name().map(|_| Path::new(argument).join(rest).display().to_string())
        };
        self.paths.iter().find_map(below).unwrap_or_else(|| self.shown(file))
    }
}
