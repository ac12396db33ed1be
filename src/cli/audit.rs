//! `firebreak audit`: judges the existing objects of a cluster again, like the background audit of
//! `serve`.

use std::io::Write;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use super::Outcome;
use super::check::{Asking, Question};
use super::inputs::cluster::{recorded, told};
use super::inputs::databases::Sight;
use super::inputs::live::{Found, Live, unlisted};
use super::inputs::manifest::{Manifest, Reader};
use super::inputs::policies::Instead;
use super::inputs::vicinity::Vicinity;
use super::inputs::{Loaded, Places, Subject};
use super::report::{Failure, Source};
use crate::controller::audit::{Court, chaos, is_database};
use crate::controller::run::experiments;
use crate::inventory::Origin;
use crate::judge::judge;
use crate::k8s::account;
use crate::manifests::NAMESPACE;
use crate::object::Object;
use crate::policy::PolicySet;
use crate::policy::spec::GROUP;
use crate::request::{Request, User};
use crate::run::sanctioned::KIND;

/// Arguments of `audit`.
#[derive(Debug, Clone, Args)]
pub struct Auditing {
    /// Files or directories to audit, or `-` for standard input. If omitted, audits the whole
    /// cluster: chaos objects that can still inject faults, sanctioned experiments and databases
    paths: Vec<String>,
    #[command(flatten)]
    asking: Asking,
}

/// The loaded inputs, and the subjects to judge in addition to the databases.
type Read = (Loaded, Vec<Subject>);

impl Auditing {
    /// Judges all existing objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the cluster or a policy cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let instead = Instead::read(&self.asking.policy)?;
        let (loaded, more) = self.read(!instead.has_policies())?;
        let (user, account) = (self.asking.user(), account(NAMESPACE));
        let again = |subject: &Subject, loaded: &Loaded, policies: &PolicySet| {
            let Some(object) = &subject.request.object else {
                return judge(&loaded.inventory, policies, &subject.request, loaded.now);
            };
            let court = Court {
                inventory: &loaded.inventory,
                policies,
                account: &account,
                now: loaded.now,
            };
            court.judge(object, &user).verdict
        };
        let question = Question {
            command: "firebreak audit",
            instead,
            loaded,
            more,
        };
        self.asking.answer(question, again, out)
    }

    /// Loads the objects to audit. With `with_policies`, also loads the policies of a live cluster.
    fn read(&self, policed: bool) -> anyhow::Result<Read> {
        let inputs = &self.asking.inputs;
        if !self.paths.is_empty() {
            let loaded = inputs.load(&self.paths, &self.asking.user(), policed)?;
            return Ok((loaded, Vec::new()));
        }
        let now = inputs.now;
        if inputs.meant.is_live()? {
            return live(&inputs.meant.live, policed, now);
        }
        if inputs.meant.world.is_empty() {
            bail!("nothing to audit: specify PATHS, --world or --context");
        }
        world(&Reader::at(&inputs.home()?), &inputs.meant.world, now)
    }
}

/// Loads the existing objects of a live cluster.
fn live(access: &Live, policed: bool, now: Option<Timestamp>) -> anyhow::Result<Read> {
    let Found { cluster, permitted } = access.read(policed)?;
    let inventory = cluster.inventory();
    let standing = chaos(cluster.whole(), |it| it, &inventory).into_iter();
    let mut standing: Vec<Object> = standing.cloned().collect();
    let mut failures = unlisted(&cluster, "judged");
    match access.asking(experiments)? {
        Ok(experiments) => standing.extend(experiments),
        Err(why) => failures.push(Failure::at(
            Source::whole("the live cluster"),
            format!("skipped SanctionedExperiments: {why}"),
        )),
    }
    let sight = Sight::of(access, &cluster);
    let databases = sight.databases().into_iter();
    let databases = databases.filter_map(|it| it.request.object);
    let loaded = Loaded {
        subjects: databases.map(subject).collect(),
        inventory,
        permitted,
        sight,
        now: now.unwrap_or_else(Timestamp::now),
        skipped: Vec::new(),
        failures,
        places: Places::new(),
    };
    Ok((loaded, standing.into_iter().map(subject).collect()))
}

/// Wraps an object of a live cluster. It has no file, so a path built from its name stands in for
/// output formats that need one.
fn subject(object: Object) -> Subject {
    let it = object.reference();
    let place = ["cluster", &it.namespace, &it.kind, &it.name];
    let place = place.into_iter().filter(|it| !it.is_empty());
    Subject {
        source: Source::whole(place.collect::<Vec<_>>().join("/")),
        request: Request::create(object, User::default()),
    }
}

/// Loads the existing objects of a recorded cluster.
fn world(reader: &Reader<'_>, paths: &[String], now: Option<Timestamp>) -> anyhow::Result<Read> {
    let mut world = recorded(reader, paths)?;
    let mut vicinity = Vicinity::default();
    for manifest in &world.manifests {
        vicinity.put(&manifest.object);
    }
    let all = world.manifests.iter();
    let experiments = all.filter(|it| it.object.is(GROUP, KIND)).cloned();
    let mut others: Vec<Manifest> = experiments.collect();
    let (inventory, permitted) = told(&mut world, Origin::Recorded);
    let (databases, rest): (Vec<Manifest>, Vec<Manifest>) = world
        .manifests
        .into_iter()
        .partition(|it| is_database(&it.object));
    others.extend(chaos(rest.into_iter(), |it| &it.object, &inventory));
    let placed = |it: &Manifest| ((it.file.clone(), it.line), it.positions.clone());
    let loaded = Loaded {
        places: databases.iter().chain(&others).map(placed).collect(),
        subjects: databases.into_iter().map(written).collect(),
        inventory,
        permitted,
        sight: Sight::Files(Box::new(vicinity)),
        now: now.unwrap_or_else(Timestamp::now),
        skipped: world.skipped.iter().map(Source::from).collect(),
        failures: Vec::new(),
    };
    Ok((loaded, others.into_iter().map(written).collect()))
}

fn written(manifest: Manifest) -> Subject {
    Subject {
        source: Source::from(&manifest),
        request: Request::create(manifest.object, User::default()),
    }
}
