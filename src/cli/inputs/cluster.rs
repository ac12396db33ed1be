//! Selects the cluster state: a live cluster, a recorded world, or the input manifests themselves.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};

use super::files;
use super::live::{Found, Live};
use super::manifest::{Manifest, ReadFailure, Reader, Reading};
use super::policies::{Permitted, is_rule};
use crate::inventory::{Cluster, Inventory, Origin};
use crate::object::Object;
use crate::policy::spec::GROUP;

/// Error for an input path that is inside the world.
const WITHIN: &str = "path is inside --world, whose objects are not judged; expected a --world that does not contain it";

/// Error for an input directory that contains only the world.
const NOTHING_ELSE: &str =
    "directory contains only --world, whose objects are not judged; expected other manifests in it";

/// Arguments that select the cluster.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct Meant {
    /// Files or directories with the cluster state, from `kubectl get -o yaml` or
    /// `firebreak snapshot`. If neither this nor a live cluster is given, the manifests in PATHS
    /// are used as the world
    #[arg(long)]
    pub world: Vec<String>,
    /// Arguments that select a live cluster.
    #[command(flatten)]
    pub live: Live,
}

impl Meant {
    /// Whether a live cluster is selected.
    ///
    /// # Errors
    /// Fails if `--world` is combined with a live cluster, or `--read-as` is given without one.
    pub fn is_live(&self) -> anyhow::Result<bool> {
        let live = self.live.is_asked()?;
        if live && !self.world.is_empty() {
            bail!(
                "--world cannot be combined with --context or --kubeconfig, expected only one cluster"
            );
        }
        Ok(live)
    }

    /// Whether no cluster is selected, so that the manifests are the only source of state.
    ///
    /// # Errors
    /// See [`Self::is_live`].
    pub fn is_absent(&self) -> anyhow::Result<bool> {
        Ok(!self.is_live()? && self.world.is_empty())
    }

    /// Reads the cluster and its policies; those of a live cluster only if `with_policies` is set.
    /// If no cluster is selected, it is built from `manifests`, and the policies are removed from
    /// them.
    ///
    /// # Errors
    /// Fails if the cluster cannot be read.
    pub fn read(
        &self,
        manifests: &mut Reading,
        policed: bool,
    ) -> anyhow::Result<(Inventory, Permitted)> {
        if self.is_live()? {
            let Found { cluster, permitted } = self.live.read(policed)?;
            return Ok((cluster.inventory(), permitted));
        }
        if self.world.is_empty() {
            return Ok(told(manifests, Origin::Manifests));
        }
        let mut world = recorded(&Reader::default(), &self.world)?;
        Ok(told(&mut world, Origin::Recorded))
    }
}

/// Builds an inventory from manifests. Policies are removed from `source` and returned separately,
/// because they are not judged.
#[must_use]
pub fn told(source: &mut Reading, origin: Origin) -> (Inventory, Permitted) {
    let permitted = Permitted {
        found: take_policies(source),
        untold: None,
    };
    (inventory(source, origin), permitted)
}

/// Reads all manifests of a recorded world.
///
/// # Errors
/// Fails if any of them cannot be read.
pub fn recorded(reader: &Reader<'_>, paths: &[String]) -> anyhow::Result<Reading> {
    let reader = reader.of_worlds();
    let world = reader.read(paths, &mut std::io::stdin().lock());
    world.whole().context("failed to read world")
}

/// Reads the inventory of a recorded world.
///
/// # Errors
/// Fails if any of its files cannot be read.
pub fn world(reader: &Reader<'_>, paths: &[String]) -> anyhow::Result<Inventory> {
    let world = recorded(reader, paths)?;
    Ok(inventory(&world, Origin::Recorded))
}

/// Removes the inputs that are part of the world, which is trusted rather than judged. An input
/// path with nothing left to judge is recorded as a failure.
pub fn believed(given: &mut Reading, paths: &[String], world: &[String]) {
    let canonical = |path: &String| Path::new(path).canonicalize().ok();
    let roots: Vec<PathBuf> = world.iter().filter_map(canonical).collect();
    if roots.is_empty() {
        return;
    }
    let judged = |file: &Path| {
        let file = file.canonicalize();
        file.map_or(true, |file| {
            !roots.iter().any(|root| file.starts_with(root))
        })
    };
    given.manifests.retain(|it| judged(Path::new(&it.file)));
    given.skipped.retain(|it| judged(Path::new(&it.file)));
    // The world is read separately, with a higher size limit.
    given.failures.retain(|it| judged(Path::new(&it.file)));
    let unjudged = |path: &Path| {
        if !judged(path) {
            return Some(WITHIN);
        }
        let below = files::below(path).files;
        let nothing_else = !below.is_empty() && !below.iter().any(|file| judged(file));
        nothing_else.then_some(NOTHING_ELSE)
    };
    let believed = paths.iter().filter_map(|path| {
        Some(ReadFailure {
            file: path.clone(),
            position: None,
            message: unjudged(Path::new(path))?.to_owned(),
        })
    });
    given.failures.extend(believed);
}

/// Removes and returns the objects that others are judged by.
fn take_policies(reading: &mut Reading) -> Vec<Object> {
    let rules = |it: &mut Manifest| is_rule(&it.object);
    let taken = reading.manifests.extract_if(.., rules);
    taken.map(|manifest| manifest.object).collect()
}

/// Builds the inventory of these manifests, ignoring firebreak's own kinds. In a recorded world, a
/// chaos object counts as a live experiment.
#[must_use]
pub fn inventory(reading: &Reading, origin: Origin) -> Inventory {
    let objects = reading.manifests.iter().map(|it| &it.object);
    let objects = objects.filter(|it| it.reference().group != GROUP).cloned();
    match origin {
        Origin::Manifests => Inventory::from_objects(&objects.collect::<Vec<_>>(), origin),
        Origin::Recorded => {
            let mut cluster = Cluster::default();
            for (group, kind) in &reading.none {
                cluster.adopt(group, kind, Cluster::default());
            }
            objects.for_each(|object| cluster.put(object));
            cluster.told()
        }
    }
}
