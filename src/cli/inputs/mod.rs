//! What commands are given: the objects that are judged, the cluster that they are judged in (`cluster`), and the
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

/// The policies that apply where none are given.
pub const DEFAULT_POLICIES: &str = include_str!("../../../policies/default.yaml");

/// Arguments that say what is judged, and with what.
#[derive(Debug, Clone, clap::Args)]
pub struct Inputs {
    /// The cluster.
    #[command(flatten)]
    pub meant: Meant,
    /// Namespace of objects that name none; else that of the context of the live cluster, as with kubectl, and
    /// `default` where none is read
    #[arg(long, short)]
    pub namespace: Option<String>,
    /// The instant of the judgement, RFC 3339; now by default
    #[arg(long)]
    pub now: Option<Timestamp>,
}

/// Arguments that say who would submit the objects.
#[derive(Debug, Clone, clap::Args)]
pub struct Submitter {
    /// Who would submit the objects, for rules about accounts; --read-as says who reads the cluster
    #[arg(long = "as", value_name = "USER", default_value = "")]
    user: String,
    /// Groups of that user
    #[arg(long = "as-group", value_name = "GROUP")]
    groups: Vec<String>,
}

impl Submitter {
    /// That user.
    #[must_use]
    pub fn user(&self) -> User {
        User {
            groups: self.groups.clone(),
            ..User::named(&self.user)
        }
    }
}

/// Something to be judged, and where it stands.
pub struct Subject {
    /// Where.
    pub source: Source,
    /// The request.
    pub request: Request,
}

/// Everything read.
pub struct Loaded {
    /// What is judged, in order of file and line.
    pub subjects: Vec<Subject>,
    /// The cluster.
    pub inventory: Inventory,
    /// Policies and exemptions found in the world, not compiled yet.
    pub permitted: Permitted,
    /// What tells what is around databases.
    pub sight: Sight,
    /// The instant of the judgement.
    pub now: Timestamp,
    /// Documents found in directories that are no objects.
    pub skipped: Vec<Source>,
    /// What could not be read.
    pub failures: Vec<Failure>,
    /// Where the fields of manifests stand, by file and line.
    pub places: Places,
}

/// Where the fields of manifests stand, by the file and the line in which each begins.
pub type Places = BTreeMap<(String, usize), Positions>;

impl Inputs {
    /// The namespace of objects that name none.
    ///
    /// # Errors
    /// When it is that of a live cluster which the kubeconfig does not tell.
    pub fn home(&self) -> anyhow::Result<String> {
        match &self.namespace {
            Some(namespace) => Ok(namespace.clone()),
            None if self.meant.is_live()? => self.meant.live.home(),
            None => Ok(Reader::default().namespace.to_owned()),
        }
    }

    /// Reads everything, as `user` would submit it, and the policies of a live cluster where that is
    /// `policed`.
    ///
    /// # Errors
    /// When the world cannot be read: a verdict on part of a cluster would be no verdict.
    pub fn load(&self, paths: &[String], user: &User, policed: bool) -> anyhow::Result<Loaded> {
        let Meant {
            world,
            live: access,
        } = &self.meant;
        let live = self.meant.is_live()?;
        if paths.is_empty() && !live && world.is_empty() {
            bail!("nothing to read, expected PATHS, --world or --context");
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
    /// What is told of the databases among the subjects, by the defaults beside these policies.
    ///
    /// # Errors
    /// When defaults do not compile, or the live cluster cannot be reached any more.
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
    /// An object that stands there, as `user` would submit it.
    ///
    /// # Errors
    /// When it is an AdmissionReview that cannot be read.
    pub fn of(source: Source, object: Object, user: &User) -> Result<Self, Failure> {
        match request(object, user) {
            Ok(request) => Ok(Self { source, request }),
            Err(error) => Err(Failure::at(source, format!("{error:#}"))),
        }
    }
}

/// The creation of an object, or the request in a recorded AdmissionReview.
///
/// # Errors
/// When it is an AdmissionReview that cannot be read.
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
