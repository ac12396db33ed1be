//! `firebreak stop --all`: creates an EmergencyStop, ends all chaos with the caller's credentials,
//! and waits until the tools confirm it. The server does the same, so either one is enough.

use std::io::Write;
use std::time::Duration;

use anyhow::bail;
use jiff::Timestamp;
use kube::api::{ListParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use tokio::time::{Instant, sleep};

use super::whoami;
use crate::cli::Outcome;
use crate::cli::columns::{columns, qualified};
use crate::cli::lookup::{explain_not_installed, has_status, with_timeout};
use crate::cli::sanitize::sanitize_text;
use crate::inventory::{Inventory, Origin};
use crate::k8s::chaos;
use crate::k8s::dynamic::DynamicClient;
use crate::k8s::stored_runs::{RUN_KIND, StoredRun, list_all};
use crate::object::{Object, ObjectRef};
use crate::run::spec::status::RunPhase;
use crate::run::spec::stop::{
    EmergencyStop, EmergencyStopSpec, EmergencyStopStatus, StopState, StoppedObject,
};
use crate::supervise::existing::ExistingChaos;
use crate::supervise::runs;
use crate::supervise::stop::{CREATED_BY, StopCause, StopMethod};

/// Name of the EmergencyStop. If that is taken by a narrower one, it gets a suffix.
pub(super) const STOP_ALL_NAME: &str = "stop-all";
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Time for which the server is awaited to do what the caller may not.
const SERVER_TIMEOUT: Duration = Duration::from_secs(10);

/// What is known about the chaos of the cluster.
#[derive(Default)]
struct Progress {
    objects: Vec<StoppedObject>,
    /// Errors from listing kinds that neither the caller nor the server could list.
    unlisted: Vec<String>,
    /// Objects that the caller was not allowed to stop.
    refused: Vec<ObjectRef>,
    /// Whether the server may yet stop or list something that the caller cannot.
    needs_server: bool,
}

/// Stops all chaos, and waits for at most `timeout`.
pub(super) async fn stop_all(
    client: Client,
    reason: &str,
    timeout: Duration,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let stops: Api<EmergencyStop> = Api::all(client.clone());
    let stop = create(&stops, reason, whoami(client.clone()).await.ok()).await?;
    let name = stop.name_any();
    let cause = StopCause::of_stop(&Object::new(serde_json::to_value(&stop)?)?);
    // Chaos must be stopped even if the output is closed.
    let announced = writeln!(
        out,
        "EmergencyStop {name} is in force: new chaos is denied until you run `firebreak resume`"
    );
    let announced = announced.and_then(|()| out.flush());
    let (client, started) = (DynamicClient::new(client), Instant::now());
    let mut progress = Progress::default();
    loop {
        progress = Box::pin(stop_once(&client, &cause, &name, progress.objects)).await;
        let server = find(&stops, &name).await.and_then(|it| it.status);
        progress.merge(server.unwrap_or_default());
        let is_stopping = progress
            .objects
            .iter()
            .any(|it| it.state == StopState::Stopping);
        let awaits_server = progress.needs_server && started.elapsed() < SERVER_TIMEOUT;
        if !is_stopping && !awaits_server || started.elapsed() >= timeout {
            break;
        }
        sleep(POLL_INTERVAL).await;
    }
    announced?;
    write!(out, "{}", sanitize_text(&progress.render()))?;
    Ok(Outcome::from_counts(
        progress.remaining() + progress.unlisted.len(),
        0,
    ))
}

/// Creates an EmergencyStop without a scope, unless one with the usual name exists.
async fn create(
    stops: &Api<EmergencyStop>,
    reason: &str,
    user: Option<String>,
) -> anyhow::Result<EmergencyStop> {
    let fallback = format!("{STOP_ALL_NAME}-{}", Timestamp::now().as_second());
    for name in [STOP_ALL_NAME, &fallback] {
        let spec = EmergencyStopSpec {
            reason: reason.to_owned(),
            scope: None,
        };
        let mut stop = EmergencyStop::new(name, spec);
        stop.metadata.annotations = user.clone().map(|it| [(CREATED_BY.to_owned(), it)].into());
        match with_timeout(stops.create(&PostParams::default(), &stop)).await {
            Ok(_) => return Ok(stop),
            Err(error) if !has_status(&error, &[409]) => return Err(explain_not_installed(error)),
            Err(_) => {}
        }
        let existing = find(stops, name).await;
        if existing
            .is_some_and(|it| it.spec.scope.is_none() && it.metadata.deletion_timestamp.is_none())
        {
            return Ok(stop);
        }
    }
    bail!(
        "failed to stop all chaos: EmergencyStop {fallback} already exists and may not cover all of it"
    )
}

/// Finds a stop with a list, because that is the RBAC permission that users have.
async fn find(stops: &Api<EmergencyStop>, name: &str) -> Option<EmergencyStop> {
    let params = ListParams::default().fields(&format!("metadata.name={name}"));
    let listed = with_timeout(stops.list(&params)).await.ok()?;
    listed.into_iter().find(|it| it.name_any() == name)
}

/// Lists all chaos and asks for what is active to be stopped.
async fn stop_once(
    client: &DynamicClient,
    cause: &StopCause,
    name: &str,
    earlier: Vec<StoppedObject>,
) -> Progress {
    let (listing, all_runs) = tokio::join!(chaos::list(client), list_all(client, RUN_KIND));
    let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
    let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
    let current = chaos::stop(
        client,
        &existing,
        &existing.active_families(|_| true),
        cause,
    )
    .await;
    let (earlier_runs, mut earlier): (Vec<_>, Vec<_>) =
        earlier.into_iter().partition(|it| it.kind == RUN_KIND);
    earlier.extend(chaos::stopped_by(&existing, name));
    let mut objects = chaos::with_earlier(current, earlier, &existing, listing.errors.is_empty());
    let mut unlisted = listing.errors.clone();
    let all_runs = all_runs
        .inspect_err(|error| unlisted.push(format!("failed to list ExperimentRuns: {error}")));
    for run in all_runs
        .into_iter()
        .flatten()
        .filter_map(|it| StoredRun::read(it).ok())
    {
        let it = run.object.reference();
        if run.status.phase != RunPhase::Closed
            || earlier_runs.iter().any(|run| run.reference() == *it)
        {
            objects.push(runs::progress(it, &run.status, &objects));
        }
    }
    let left = objects
        .iter()
        .filter(|it| it.state == StopState::NotStoppable);
    let has_method = |it: &ObjectRef| {
        let method = existing.get(it).map(StopMethod::of);
        !matches!(method, Some(StopMethod::Manual { .. }))
    };
    Progress {
        refused: left
            .map(StoppedObject::reference)
            .filter(has_method)
            .collect(),
        objects,
        unlisted,
        needs_server: false,
    }
}

impl Progress {
    /// Adds what the server reports about the objects that the caller cannot see.
    fn merge(&mut self, server: EmergencyStopStatus) {
        let is_settled = |it: &ObjectRef| {
            let mut reported = server.objects.iter();
            reported.any(|other| other.state == StopState::NotStoppable && other.reference() == *it)
        };
        self.needs_server = !self.refused.iter().all(is_settled);
        if !self.unlisted.is_empty() {
            self.needs_server |= server.complete.is_none();
            for reported in server.objects {
                self.objects
                    .retain(|it| it.reference() != reported.reference());
                self.objects.push(reported);
            }
            if server.complete.is_some() {
                self.unlisted = server.unlisted;
            }
        }
        self.objects.sort_by_key(|it| (it.state, it.reference()));
    }

    fn remaining(&self) -> usize {
        let objects = self.objects.iter();
        objects.filter(|it| it.state != StopState::Stopped).count()
    }

    fn render(&self) -> String {
        let mut lines = Vec::new();
        if !self.objects.is_empty() {
            lines.push(render_objects(&self.objects).trim_end().to_owned());
        }
        lines.extend(self.unlisted.iter().map(|it| format!("not verified: {it}")));
        let (remaining, all) = (self.remaining(), self.objects.len());
        lines.push(match remaining {
            0 if !self.unlisted.is_empty() => {
                "chaos of the kinds that could not be listed may still be live".to_owned()
            }
            0 if all == 0 => "no chaos is live".to_owned(),
            0 => "all chaos has stopped".to_owned(),
            _ => format!("{remaining} of {all} objects may still be live"),
        });
        lines.join("\n") + "\n"
    }
}

/// Renders the objects of a stop as a table, followed by the commands that stop the rest.
pub(in crate::cli) fn render_objects(objects: &[StoppedObject]) -> String {
    let row = |it: &StoppedObject| {
        let name = qualified(&it.namespace, &it.name);
        [
            format!("{:?}", it.state),
            it.kind.clone(),
            name,
            it.message.clone(),
        ]
    };
    let header = ["STATE", "KIND", "NAMESPACE/NAME", "MESSAGE"].map(str::to_owned);
    let rows: Vec<_> = [header]
        .into_iter()
        .chain(objects.iter().map(row))
        .collect();
    let commands = objects.iter().filter_map(|it| it.command.as_ref());
    let commands: Vec<_> = commands.map(|it| [String::new(), it.clone()]).collect();
    let heading = if commands.is_empty() {
        ""
    } else {
        "to stop the rest:\n"
    };
    format!("{}{heading}{}", columns(&rows), columns(&commands))
}
