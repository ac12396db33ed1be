//! Inputs of commands: the objects to judge, the `cluster` to judge them against, and the
//! `policies`.

pub mod cluster;
pub mod databases;
pub mod files;
pub mod live;
pub mod manifest;
pub mod policies;
pub mod scope;
pub mod vicinity;

use std::collections::BTreeMap;

use anyhow::{Context as _, bail};
use jiff::Timestamp;

use super::report::{Failure, Source};
use crate::inventory::{Inventory, Origin};
use crate::object::Object;
use crate::request::{Request, User};
use crate::webhook::review;
use crate::yaml::Positions;
use cluster::{Meant, believed, recorded, told};
use databases::{Sight, Tell};
use live::Found;
use manifest::{Manifest, ReadFailure, Reader, Reading, Skipped};
use policies::{Permitted, Rules};
use vicinity::{Vicinity, database};

/// The built-in policies, used when no others are given.
pub const DEFAULT_POLICIES: &str = include_str!("../../../policies/default.yaml");

/// Arguments that select the cluster, the default namespace and the time.
#[derive(Debug, Clone, clap::Args)]
pub struct Inputs {
    /// Source of the cluster state.
    #[command(flatten)]
    pub meant: Meant,
    /// Namespace for objects that do not specify one. Defaults to the namespace of the kubeconfig
    /// context when reading a live cluster, as with kubectl, and to `default` otherwise
    #[arg(long, short)]
    pub namespace: Option<String>,
    /// Time at which to judge, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    pub now: Option<Timestamp>,
}

/// Arguments that identify the user who would submit the objects.
#[derive(Debug, Clone, clap::Args)]
pub struct Submitter {
    /// Username to judge the objects as, for rules about users. To impersonate a user when reading
    /// the cluster, use --read-as
    #[arg(long = "as", value_name = "USER", default_value = "")]
    user: String,
    /// Group to judge the objects as. Can be repeated
    #[arg(long = "as-group", value_name = "GROUP")]
    groups: Vec<String>,
}

impl Submitter {
    /// Returns the submitting user.
    #[must_use]
    pub fn user(&self) -> User {
        User {
            groups: self.groups.clone(),
            ..User::named(&self.user)
        }
    }
}

/// A request to judge, with its source location.
pub struct Subject {
    /// File and line that the request was read from.
    pub source: Source,
    /// The request.
    pub request: Request,
}

/// All inputs of a command.
pub struct Loaded {
    /// Requests to judge, sorted by file and line.
    pub subjects: Vec<Subject>,
    /// State of the cluster.
    pub inventory: Inventory,
    /// Policies and Exemptions found in the world, not yet compiled.
    pub permitted: Permitted,
    /// Source of the objects that the backups of databases depend on.
    pub sight: Sight,
    /// Time at which to judge.
    pub now: Timestamp,
    /// Documents found in directories that are not Kubernetes objects.
    pub skipped: Vec<Source>,
    /// Inputs that could not be read.
    pub failures: Vec<Failure>,
    /// Field positions of the manifests, by file and line.
    pub places: Places,
}

/// Field positions of manifests, keyed by the file and the first line of each manifest.
pub type Places = BTreeMap<(String, usize), Positions>;

impl Inputs {
    /// Returns the namespace for objects that do not specify one.
    ///
    /// # Errors
    /// Fails if it has to come from the kubeconfig and cannot be read from there.
    pub fn home(&self) -> anyhow::Result<String> {
        match &self.namespace {
            Some(namespace) => Ok(namespace.clone()),
            None if self.meant.is_live()? => self.meant.live.home(),
            None => Ok(Reader::default().namespace.to_owned()),
        }
    }

    /// Reads all inputs as requests by `user`. The policies of a live cluster are read only if
    /// `with_policies` is set.
    ///
    /// # Errors
    /// Fails if the world cannot be read, because a verdict based on part of a cluster would be
    /// meaningless.
    pub fn load(&self, paths: &[String], user: &User, policed: bool) -> anyhow::Result<Loaded> {
        let Meant {
            world,
            live: access,
        } = &self.meant;
        let live = self.meant.is_live()?;
        if paths.is_empty() && !live && world.is_empty() {
            bail!("no input given, expected PATHS, --world or --context");
        }
        let home = self.home()?;
        let reader = Reader::at(&home);
        let mut given = reader.read(paths, &mut std::io::stdin().lock());
        believed(&mut given, paths, world);
        let mut world = recorded(&reader, world)?;
        if paths.is_empty() {
            let databases = world.manifests.iter();
            let databases = databases.filter(|it| database(&it.object).is_some());
            given.manifests.extend(databases.cloned());
        }
        let mut vicinity = Vicinity::default();
        for manifest in given.manifests.iter().chain(&world.manifests) {
            vicinity.put(&manifest.object);
        }
        let mut sight = Sight::Files(Box::new(vicinity));
        let (inventory, permitted) = if live {
            let Found { cluster, permitted } = access.read(policed)?;
            sight = Sight::of(access, &cluster);
            (cluster.inventory(), permitted)
        } else if self.meant.world.is_empty() {
            told(&mut given, Origin::Manifests)
        } else {
            told(&mut world, Origin::Recorded)
        };
        let input: Vec<&Object> = given.manifests.iter().map(|it| &it.object).collect();
        let inventory = inventory.with_input(&input, !live && self.meant.world.is_empty());
        let mut failures: Vec<Failure> = given.failures.iter().map(Failure::from).collect();
        let skipped = given.skipped.iter().chain(&world.skipped);
        let skipped = skipped.map(Source::from).collect();
        let places = places(&given);
        let mut subjects = subjects(given.manifests, user, &mut failures);
        if paths.is_empty() {
            subjects.extend(sight.databases());
        }
        Ok(Loaded {
            subjects,
            inventory,
            permitted,
            sight,
            now: self.now.unwrap_or_else(Timestamp::now),
            skipped,
            failures,
            places,
        })
    }
}

impl Loaded {
    /// Calls `inspect` for each database among the subjects, using the BackupDefaults of `rules`.
    ///
    /// # Errors
    /// Fails if the BackupDefaults do not compile, or the live cluster is no longer reachable.
    pub fn backups<T>(&mut self, rules: &Rules, tell: Tell<T>) -> anyhow::Result<Vec<T>> {
        let defaults = rules.backup_defaults()?;
        if let Sight::Files(vicinity) = &mut self.sight {
            for object in &rules.defaults {
                vicinity.put(object);
            }
        }
        let databases = self.subjects.iter();
        let any = databases
            .filter_map(|it| it.request.object.as_ref())
            .any(|it| database(it).is_some());
        if any {
            self.sight.tell(&self.subjects, &defaults, tell)
        } else {
            Ok(Vec::new())
        }
    }
}

fn places(given: &Reading) -> Places {
    let manifests = given.manifests.iter();
    let places = manifests.map(|it| ((it.file.clone(), it.line), it.positions.clone()));
    places.collect()
}

fn subjects(given: Vec<Manifest>, user: &User, failures: &mut Vec<Failure>) -> Vec<Subject> {
    let mut subjects = Vec::new();
    for manifest in given {
        match Subject::of(Source::from(&manifest), manifest.object, user) {
            Ok(subject) => subjects.push(subject),
            Err(failure) => failures.push(failure),
        }
    }
    subjects
}

impl Subject {
    /// Builds the request in which `user` submits `object`.
    ///
    /// # Errors
    /// Fails if the object is an invalid AdmissionReview.
    pub fn of(source: Source, object: Object, user: &User) -> Result<Self, Failure> {
        match request(object, user) {
            Ok(request) => Ok(Self { source, request }),
            Err(error) => Err(Failure::at(source, format!("{error:#}"))),
        }
    }
}

/// Returns a create request for `object`, or the request inside it if it is a recorded
/// AdmissionReview.
///
/// # Errors
/// Fails if the object is an invalid AdmissionReview.
pub fn request(object: Object, user: &User) -> anyhow::Result<Request> {
    if !object.is("admission.k8s.io", "AdmissionReview") {
        return Ok(Request::create(
            object.without_managed_fields(),
            user.clone(),
        ));
    }
    let body = serde_json::to_vec(object.value()).context("AdmissionReview")?;
    let (_, request) = review::read(&body)?;
    Ok(request)
}

impl From<&Manifest> for Source {
    fn from(manifest: &Manifest) -> Self {
        Self {
            file: manifest.file.clone(),
            line: manifest.line,
        }
    }
}

impl From<&Skipped> for Source {
    fn from(skipped: &Skipped) -> Self {
        Self {
            file: skipped.file.clone(),
            line: skipped.line,
        }
    }
}

impl From<&ReadFailure> for Failure {
    fn from(failure: &ReadFailure) -> Self {
        Self {
            file: failure.file.clone(),
            line: failure.position.map_or(0, |position| position.line),
            column: failure.position.map_or(0, |position| position.column),
            message: failure.message.clone(),
        }
    }
}
