//! `firebreak run`, `stop` and `approve`: runs of sanctioned experiments, on a cluster that carries them out. The
//! commands only write down what is wanted; the leader of the cluster does it.

pub mod follow;

use std::io::Write;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use kube::api::{ListParams, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};

use super::Outcome;
use super::inputs::live::Live;
use super::lookup::{Called, all, ask, has_status, is_unanswered, uninstalled};
use crate::calendar::parse_duration;
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::status::PhaseWord;
use crate::run::spec::stop::{EmergencyStop, EmergencyStopSpec};
use crate::run::spec::{ExperimentRun, SanctionedExperiment};
use crate::run::state::STOP_REASON;
use follow::Followed;

/// The emergency stop that `stop --all` makes.
const ALL: &str = "stop-all";

/// Arguments of `run`.
#[derive(Debug, Clone, Args)]
pub struct Running {
    /// The SanctionedExperiment: NAME or NAMESPACE/NAME
    experiment: String,
    /// Its namespace; else that of the context in the kubeconfig
    #[arg(short, long)]
    namespace: Option<String>,
    /// Wait until the run is over, and tell what happens. Exit 0: passed, 1: failed, 2: aborted, 3: inconclusive,
    /// 4: skipped, 5: error, 6: not over within --timeout. A dry run that would have gone on is 0
    #[arg(long)]
    wait: bool,
    /// How long to wait, such as 30m; the run goes on after that
    #[arg(long, value_name = "DURATION", requires = "wait", value_parser = parse_duration)]
    timeout: Option<Duration>,
    /// Check everything and choose the targets, and inject nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    live: Live,
}

/// Arguments of `stop`.
#[derive(Debug, Clone, Args)]
pub struct Stopping {
    /// The run: NAME or NAMESPACE/NAME. Without it and without --all, the runs that can be stopped are listed
    run: Option<String>,
    /// Its namespace; else that of the context in the kubeconfig
    #[arg(short, long)]
    namespace: Option<String>,
    /// End every run, and let none start until the EmergencyStop that this creates is deleted
    #[arg(long, conflicts_with_all = ["run", "namespace"])]
    all: bool,
    /// Why; whoever finds it stopped can read this
    #[arg(long, default_value = "")]
    reason: String,
    #[command(flatten)]
    live: Live,
}

/// Arguments of `approve`.
#[derive(Debug, Clone, Args)]
pub struct Approving {
    /// The run: NAME or NAMESPACE/NAME
    run: String,
    /// Its namespace; else that of the context in the kubeconfig
    #[arg(short, long)]
    namespace: Option<String>,
    /// Who approves it; without this, the user that the API server takes you for
    #[arg(long)]
    by: Option<String>,
    #[command(flatten)]
    live: Live,
}

impl Running {
    /// Makes a run, and waits for it where that is asked for.
    ///
    /// # Errors
    /// When it cannot be made. Who waits gets an exit code of runs in place of an error.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let ended = self.live.told(async |client| {
            let run = self.make(&client).await?;
            let told = writeln!(out, "{run} is made").and_then(|()| out.flush());
            told.inspect_err(|_| follow::goes_on(&run, "is made"))?;
            if self.wait {
                Followed::new(client, run).end(self.timeout, out).await
            } else {
                Ok(Outcome::Fine)
            }
        });
        match ended {
            Err(error) if self.wait => Ok(follow::failed(&error)),
            other => other,
        }
    }

    async fn make(&self, client: &Client) -> anyhow::Result<Called> {
        let wanted = Called::read(&self.experiment, self.namespace.as_deref(), client)?;
        let experiments: Api<SanctionedExperiment> =
            Api::namespaced(client.clone(), &wanted.namespace);
        let found = ask(experiments.get_opt(&wanted.name)).await;
        if found.map_err(uninstalled)?.is_none() {
            let known: Vec<SanctionedExperiment> = all(client, &wanted.namespace).await?;
            let known = known.iter().map(Called::from_object);
            return Err(wanted.missing("SanctionedExperiment", known));
        }
        // Those of ticks count minutes, so that no name is that of one of them.
        let name = format!("{}-{}", wanted.name, Timestamp::now().as_second());
        let spec = ExperimentRunSpec {
            experiment: wanted.name,
            dry_run: self.dry_run,
            ..ExperimentRunSpec::default()
        };
        let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &wanted.namespace);
        let run = ExperimentRun::new(&name, spec);
        let made = ask(runs.create(&PostParams::default(), &run)).await;
        let called = Called {
            namespace: wanted.namespace,
            name,
        };
        match made {
            // Whoever tries again would have two.
            Err(error) if is_unanswered(&error) => Err(error.context(format!(
                "{called} may be made all the same: `firebreak status` tells whether it is"
            ))),
            made => made.map(|_| called),
        }
    }
}

/// Changes a run by what is wanted of it, and tells what it is then.
async fn change(client: &Client, run: &Called, wanted: Value) -> anyhow::Result<ExperimentRun> {
    let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &run.namespace);
    let patch = Patch::Merge(wanted);
    let changed = ask(runs.patch(&run.name, &PatchParams::default(), &patch)).await;
    let is_missing = |error: &anyhow::Error| has_status(error, &[404]);
    if !changed.as_ref().is_err_and(is_missing) {
        return changed;
    }
    Err(run.missing("run", open(client, &run.namespace).await?))
}

/// The runs that are not over, as far as they may be seen.
async fn open(client: &Client, namespace: &str) -> anyhow::Result<Vec<Called>> {
    let known: Vec<ExperimentRun> = all(client, namespace).await?;
    let open = known.iter().filter(|it| !is_over(it));
    Ok(open.map(Called::from_object).collect())
}

fn is_over(run: &ExperimentRun) -> bool {
    let status = run.status.as_ref();
    status.is_some_and(|it| it.phase == PhaseWord::Closed)
}

impl Stopping {
    /// Ends a run, or all of them.
    ///
    /// # Errors
    /// When that cannot be written down.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.told(async |client| {
            match &self.run {
                Some(run) => {
                    let run = Called::read(run, self.namespace.as_deref(), &client)?;
                    let changed = change(&client, &run, self.abort()).await?;
                    let told = if is_over(&changed) {
                        "was over before"
                    } else {
                        "is being ended"
                    };
                    writeln!(out, "{run} {told}")?;
                }
                None if self.all => self.everything(client, out).await?,
                None => self.unnamed(&client).await?,
            }
            Ok(Outcome::Fine)
        })
    }

    /// That a run is to end, with the reason where there is one.
    fn abort(&self) -> Value {
        let mut wanted = json!({"spec": {"abort": true}});
        if !self.reason.is_empty() {
            wanted["metadata"] = json!({"annotations": {STOP_REASON: self.reason}});
        }
        wanted
    }

    /// Refuses to end what nobody has named, and tells what could be.
    async fn unnamed(&self, client: &Client) -> anyhow::Result<()> {
        let usual = client.default_namespace();
        let open = open(client, self.namespace.as_deref().unwrap_or(usual)).await?;
        let open: Vec<String> = open.iter().map(ToString::to_string).collect();
        let open = match open.as_slice() {
            [] => String::new(),
            open => format!("; not over: {}", open.join(", ")),
        };
        bail!("nothing is named, expected a run, or --all to end everything{open}")
    }

    async fn everything(&self, client: Client, out: &mut dyn Write) -> anyhow::Result<()> {
        let stops: Api<EmergencyStop> = Api::all(client);
        let mut name = ALL.to_owned();
        if !self.stop(&stops, &name).await? {
            name = format!("{ALL}-{}", Timestamp::now().as_second());
            if !self.stop(&stops, &name).await? {
                bail!("EmergencyStop {name} ends a part alone, expected one of everything");
            }
        }
        writeln!(
            out,
            "everything is being ended, and nothing starts until `kubectl delete emergencystop {name}`"
        )?;
        Ok(())
    }

    /// Makes an emergency stop of this name, and tells whether everything is stopped by it: one that somebody else
    /// has made may have a scope, or be on its way out.
    async fn stop(&self, stops: &Api<EmergencyStop>, name: &str) -> anyhow::Result<bool> {
        let spec = EmergencyStopSpec {
            reason: self.reason.clone(),
            scope: None,
        };
        let stop = EmergencyStop::new(name, spec);
        let made = ask(stops.create(&PostParams::default(), &stop)).await;
        let Err(error) = made else {
            return Ok(true);
        };
        if !has_status(&error, &[409]) {
            return Err(uninstalled(error));
        }
        // People have the right to list them. Who may make one, and not see what is there, makes another.
        let called = ListParams::default().fields(&format!("metadata.name={name}"));
        let Ok(there) = ask(stops.list(&called)).await else {
            return Ok(false);
        };
        let stays = |it: &EmergencyStop| it.metadata.deletion_timestamp.is_none();
        let whole = |it: &EmergencyStop| it.spec.scope.is_none() && stays(it);
        let mut there = there.iter();
        Ok(there.any(|it| it.name_any() == name && whole(it)))
    }
}

impl Approving {
    /// Agrees to a run.
    ///
    /// # Errors
    /// When that cannot be written down, or nobody can tell who agrees.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.told(async |client| {
            let run = Called::read(&self.run, self.namespace.as_deref(), &client)?;
            let by = match &self.by {
                Some(by) => by.clone(),
                None => whoami(client.clone()).await?,
            };
            let wanted = json!({"spec": {"approvedBy": by}});
            let changed = change(&client, &run, wanted).await?;
            if is_over(&changed) {
                bail!("{run} is over, and waits for nobody");
            }
            writeln!(out, "{run} is approved by {by}")?;
            Ok(Outcome::Fine)
        })
    }
}

/// Who the API server takes us for.
async fn whoami(client: Client) -> anyhow::Result<String> {
    let reviews: Api<SelfSubjectReview> = Api::all(client);
    let asked = SelfSubjectReview::default();
    let review = ask(reviews.create(&PostParams::default(), &asked)).await;
    let review = review.context("nobody can tell who you are, expected --by")?;
    let user = review.status.and_then(|it| it.user_info);
    let name = user.and_then(|it| it.username);
    name.context("nobody can tell who you are, expected --by")
}
