//! Loads the chaos objects on which two versions of the policies are compared, and the cluster
//! state.

use std::io;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use crate::cli::inputs::cluster::{believed, inventory, recorded};
use crate::cli::inputs::live::unlisted;
use crate::cli::inputs::manifest::{Manifest, Reader, Reading};
use crate::cli::inputs::{Inputs, Subject, Submitter};
use crate::cli::report::{self, Failure, NotJudged, Source};
use crate::fault::{self, Surroundings};
use crate::inventory::{Cluster, Inventory, Origin};
use crate::judge::{as_written, made_and_others};
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::request::User;

/// Arguments that select the chaos objects and the cluster.
#[derive(Debug, Clone, Args)]
pub struct Against {
    /// Chaos objects to judge: files, directories, or `-` for standard input. Defaults to the chaos
    /// objects in the cluster
    paths: Vec<String>,
    #[command(flatten)]
    inputs: Inputs,
    #[command(flatten)]
    submitter: Submitter,
}

/// The loaded inputs of `review`.
pub struct Objects {
    /// Requests to judge, sorted by file and line, or by kind and name.
    pub subjects: Vec<Subject>,
    /// State of the cluster.
    pub inventory: Inventory,
    /// Time at which to judge.
    pub now: Timestamp,
    /// Objects that are not judged, by reason and kind.
    pub not_judged: NotJudged,
    /// Documents found in directories that are not Kubernetes objects.
    pub skipped: Vec<Source>,
    /// Inputs that could not be read.
    pub failures: Vec<Failure>,
}

/// An object with its source location.
type Placed = (Source, Object);

impl Against {
    /// Reads the objects and the cluster, each only once.
    ///
    /// # Errors
    /// Fails if the cluster cannot be read or there is nothing to judge.
    pub fn read(&self) -> anyhow::Result<Objects> {
        let home = self.inputs.home()?;
        let reader = Reader::at(&home);
        let mut given = reader.read(&self.paths, &mut io::stdin().lock());
        believed(&mut given, &self.paths, &self.inputs.meant.world);
        judged_by(&mut given);
        let around = self.around(&reader, &given)?;
        let mut failures: Vec<Failure> = given.failures.iter().map(Failure::from).collect();
        let mut not_judged = NotJudged::new();
        let found = if self.paths.is_empty() {
            failures.extend(around.unlisted);
            independent(around.chaos, &mut not_judged)
        } else {
            given.manifests.iter().map(placed).collect()
        };
        let mut objects = Objects {
            subjects: Vec::new(),
            inventory: around.inventory,
            now: self.inputs.now.unwrap_or_else(Timestamp::now),
            not_judged,
            skipped: given.skipped.iter().map(Source::from).collect(),
            failures,
        };
        objects.add(found, &self.submitter.user());
        Ok(objects)
    }

    /// Reads the cluster and the chaos objects in it.
    fn around(&self, reader: &Reader<'_>, given: &Reading) -> anyhow::Result<Around> {
        let meant = &self.inputs.meant;
        if meant.is_live()? {
            let cluster = meant.live.read(false)?.cluster;
            return Ok(Around {
                inventory: cluster.inventory(),
                chaos: chaos(&cluster),
                unlisted: unlisted(&cluster, "compared"),
            });
        }
        if !meant.world.is_empty() {
            let mut world = recorded(reader, &meant.world)?;
            judged_by(&mut world);
            let chaos = world.manifests.iter();
            let chaos = chaos.filter(|it| is_chaos(&it.object));
            return Ok(Around {
                inventory: inventory(&world, Origin::Recorded),
                chaos: chaos.map(placed).collect(),
                unlisted: Vec::new(),
            });
        }
        if self.paths.is_empty() {
            bail!("no objects to compare the policies on, expected PATHS, --world or --context");
        }
        Ok(Around {
            inventory: inventory(given, Origin::Manifests),
            chaos: Vec::new(),
            unlisted: Vec::new(),
        })
    }
}

/// State of a cluster.
struct Around {
    inventory: Inventory,
    /// Chaos objects in the cluster.
    chaos: Vec<Placed>,
    /// One failure for each chaos kind that could not be listed.
    unlisted: Vec<Failure>,
}

impl Objects {
    fn add(&mut self, objects: Vec<Placed>, user: &User) {
        for (source, object) in objects {
            match Subject::of(source, as_written(object), user) {
                Ok(subject) => self.subjects.push(subject),
                Err(failure) => self.failures.push(failure),
            }
        }
    }
}

fn placed(manifest: &Manifest) -> Placed {
    (Source::from(manifest), manifest.object.clone())
}

/// Removes policies and all other firebreak objects, which the rest is judged by.
fn judged_by(reading: &mut Reading) {
    let others = |it: &Manifest| it.object.reference().group != GROUP;
    reading.manifests.retain(others);
}

/// Whether an object is declared as chaos, or cannot be parsed and might be. All other objects are
/// just cluster state.
fn is_chaos(object: &Object) -> bool {
    match fault::read(object, Surroundings::NONE) {
        Ok(found) => found.is_some_and(|it| it.declared),
        Err(_) => true,
    }
}

/// Returns the chaos objects of a live cluster. They have no source file.
fn chaos(cluster: &Cluster) -> Vec<Placed> {
    let objects = cluster.whole().filter(|it| is_chaos(it)).cloned();
    objects.map(|object| (Source::whole(""), object)).collect()
}

/// Removes objects that are created by another of the objects, such as the runs of a schedule. Only
/// the parent is judged.
fn independent(objects: Vec<Placed>, not_judged: &mut NotJudged) -> Vec<Placed> {
    let (made, independent) = made_and_others(objects, |(_, object)| object);
    for (_, object) in &made {
        let kind = &object.reference().kind;
        report::pass(not_judged, "made by an object that is judged", kind);
    }
    independent
}
