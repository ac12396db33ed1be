//! Reads the files of `--world`, which are a snapshot or a repository.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Context as _;

use super::{RepositoryArgs, is_entry_point};
use crate::inputs::files::find_manifests;
use crate::inputs::manifest::{Manifest, ManifestReader, ManifestSet};
use crate::object::ObjectRef;
use crate::terminal::sanitize::print_diagnostic;

/// Reads one path. Any unreadable part of a snapshot is an error, because it may hide a database. A
/// repository is read as by `check`, and what cannot be rendered is a warning.
pub(crate) fn read(reader: &ManifestReader<'_>, argument: &String) -> anyhow::Result<ManifestSet> {
    let path = Path::new(argument);
    let paths = std::slice::from_ref(argument);
    let is_repository = path.is_dir()
        && (path.join(".git").exists()
            || find_manifests(path).files.iter().any(|file| is_entry_point(file)));
    let mut world = if is_repository {
        let mut world = RepositoryArgs::default().read(reader, paths, &[])?.set;
        for failure in std::mem::take(&mut world.failures) {
            print_diagnostic(&format!("warning: not part of the world: {failure}"));
        }
        world
    } else {
        let world = reader.read(paths, &mut std::io::stdin().lock());
        world.into_result().context("failed to read world")?
    };
    if path.is_dir() {
        remove_patches(&mut world.manifests);
    }
    Ok(world)
}

/// Removes each object that repeats another one with only some of the fields of its spec.
fn remove_patches(manifests: &mut Vec<Manifest>) {
    let mut definitions = BTreeMap::<&ObjectRef, Vec<&Manifest>>::new();
    for manifest in manifests.iter() {
        definitions.entry(manifest.object.reference()).or_default().push(manifest);
    }
    let base_of = |patch: &Manifest| {
        let own = patch.object.value()["spec"].as_object()?;
        // A workload without a selector is incomplete, whatever else it has.
        let is_workload = patch.object.reference().group == "apps";
        definitions.get(patch.object.reference())?.iter().find(|base| {
            let Some(fields) = base.object.value()["spec"].as_object() else {
                return false;
            };
            if is_workload {
                return fields.contains_key("selector") && !own.contains_key("selector");
            }
            own.len() < fields.len() && own.keys().all(|key| fields.contains_key(key))
        })
    };
    let mut keep = Vec::with_capacity(manifests.len());
    for manifest in manifests.iter() {
        let base = base_of(manifest);
        if let Some(base) = base {
            print_diagnostic(&format!(
                "warning: {}:{}: {} is left out of the world, because it looks like a patch of {}",
                manifest.file,
                manifest.line,
                manifest.object.reference(),
                base.file
            ));
        }
        keep.push(base.is_none());
    }
    let mut keep = keep.into_iter();
    manifests.retain(|_| keep.next().unwrap_or(true));
}
