//! Reads the files of `--world`, which are a snapshot or a repository.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Context as _;

use super::{RepositoryArgs, RepositoryObjects, is_entry_point};
use crate::base::object::ObjectRef;
use crate::cli::inputs::files::find_manifests;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::terminal::sanitize::print_diagnostic;

pub(crate) fn is_repository(path: &str) -> bool {
    let path = Path::new(path);
    path.is_dir()
        && (path.join(".git").exists()
            || find_manifests(path).files.iter().any(|file| is_entry_point(file)))
}

/// Reads the paths, and returns a world for each cluster that a repository among them deploys. Any unreadable part of a
/// snapshot is an error, because it may hide a database. What cannot be rendered of a repository is a warning.
pub(crate) fn read(
    reader: &ManifestReader<'_>,
    paths: &[String],
) -> anyhow::Result<RepositoryObjects> {
    let reader = reader.without_size_limit();
    let (repositories, others): (Vec<String>, Vec<String>) =
        paths.iter().cloned().partition(|path| is_repository(path));
    let mut world = RepositoryArgs::default().read(&reader, &repositories, &[])?;
    for failure in std::mem::take(&mut world.set.failures) {
        print_diagnostic(&format!("warning: not part of the world: {failure}"));
    }
    world.clusters.retain(|cluster| !cluster.identity.is_manual);
    for path in others.chunks(1) {
        let mut read = reader
            .read(path, &mut std::io::stdin().lock())
            .into_result()
            .context("failed to read world")?;
        if Path::new(&path[0]).is_dir() {
            let patches = patches(&read.manifests);
            let mut positions = 0..;
            read.manifests
                .retain(|_| positions.next().is_some_and(|position| !patches.contains(&position)));
        }
        super::sizes::require_sensible(&read.manifests)?;
        for cluster in world.clusters.iter_mut().skip(1) {
            cluster.manifests.extend(read.manifests.iter().cloned());
        }
        world.clusters[0].manifests.append(&mut read.manifests);
        world.set.append(read);
    }
    Ok(world)
}

/// Returns the position of each object that repeats another one with only some of the fields of its spec.
fn patches(manifests: &[Manifest]) -> BTreeSet<usize> {
    let mut definitions = BTreeMap::<&ObjectRef, Vec<&Manifest>>::new();
    for manifest in manifests {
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
    let mut found = BTreeSet::new();
    for (position, manifest) in manifests.iter().enumerate() {
        if let Some(base) = base_of(manifest) {
            found.insert(position);
            print_diagnostic(&format!(
                "warning: {}:{}: {} is left out of the world, because it looks like a patch of {}",
                manifest.file,
                manifest.line,
                manifest.object.reference(),
                base.file
            ));
        }
    }
    found
}
