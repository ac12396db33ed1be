//! `firebreak stop --all` and `--database`: creates an EmergencyStop, ends the chaos in its scope with
//! the caller's credentials, and waits until the tools confirm it. The server does the same, so either
//! one is enough.

use std::io::Write;
use std::time::Duration;

use anyhow::{Context as _, bail};
use jiff::Timestamp;
use kube::api::{ListParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::StopArgs;
use super::progress::{POLL_INTERVAL, Progress, Selection};
use crate::api::stop::{EmergencyStop, EmergencyStopSpec, EmergencyStopStatus, ScopeSpec};
use crate::base::advice::{Advice, advice, command};
use crate::base::identity::AUTHOR;
use crate::base::object::Object;
use crate::cli::commands::status::chaos::read_cluster;
use crate::cli::inputs::live_runs::whoami;
use crate::cli::inputs::lookup::{
    NamespacedName, NotFound, explain_not_installed, has_status, with_timeout,
};
use crate::cli::inputs::webhook_state::{NOT_INSTALLED, WebhookState};
use crate::cli::terminal::Outcome;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::created;
use crate::model::inventory::Inventory;
use crate::run::supervise::stop::{CREATED_BY, StopCause};

/// Name of the EmergencyStop without a scope. A name that a different stop has taken gets a suffix.
pub(in crate::cli::commands) const STOP_ALL_NAME: &str = "stop-all";
/// Time for which the server is awaited to do what the caller may not.
pub(super) const SERVER_TIMEOUT: Duration = Duration::from_secs(10);
/// Time for which the server is awaited to report what the caller has already seen.
const REPORT_TIMEOUT: Duration = Duration::from_secs(5);
const REPORT_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The chaos that an EmergencyStop covers.
pub(in crate::cli::commands) enum Scope {
    All,
    Namespace(String),
    Database(NamespacedName),
}

impl Scope {
    /// Returns the name and the scope of the stop. A misspelt target would stop nothing, so it must
    /// exist.
    fn resolve(
        &self,
        inventory: Result<&Inventory, &String>,
    ) -> anyhow::Result<(String, Option<ScopeSpec>)> {
        let (name, scope) = match self {
            Self::All => return Ok((STOP_ALL_NAME.to_owned(), None)),
            Self::Namespace(name) => {
                if inventory.is_ok_and(|inventory| inventory.namespace(name).is_none()) {
                    bail!(NotFound(format!("namespace {name:?} not found; nothing was stopped")));
                }
                (format!("stop-namespace-{name}"), json!({"namespaces": [name]}))
            }
            Self::Database(database) => {
                let inventory = inventory.map_err(|error| anyhow::anyhow!("{error}"));
                let inventory = inventory
                    .context("failed to look up the database; use --all --namespace instead")?;
                let (kind, name) = find_database(database, inventory)?;
                let namespace = &database.namespace;
                let subject = json!({"kind": kind, "namespace": namespace, "name": name});
                (format!("stop-database-{namespace}-{name}"), json!({"database": subject}))
            }
        };
        Ok((name, Some(serde_json::from_value(scope)?)))
    }
}

/// Returns the kind and name of the database, or else of the workload, that has this name.
pub(crate) fn find_database<'i>(
    wanted: &NamespacedName,
    inventory: &'i Inventory,
) -> anyhow::Result<(&'i str, &'i str)> {
    let groups = || inventory.groups_in(&wanted.namespace).map(|(_, group)| group);
    let mut found: Vec<_> = groups()
        .filter_map(|group| {
            let closeness = group.name_match(None, Some(&wanted.name), inventory)?;
            Some(((group.database.is_none(), closeness), group.kind.as_str(), group.name.as_str()))
        })
        .collect();
    found.sort_unstable();
    found.dedup();
    match found.as_slice() {
        [] => {
            let databases = groups().filter(|group| group.database.is_some());
            Err(wanted.not_found(
                "database",
                databases.map(|group| NamespacedName {
                    namespace: wanted.namespace.clone(),
                    name: group.name.to_string(),
                }),
            ))
        }
        [first, second, ..] if first.0 == second.0 => {
            bail!(
                "{wanted} names both a {} and a {}; use --all --namespace instead",
                first.1,
                second.1
            )
        }
        [(_, kind, name), ..] => Ok((kind, name)),
    }
}

/// Stops all chaos in a scope, and waits until the timeout at most.
pub(in crate::cli::commands) async fn stop_all(
    client: Client,
    scope: &Scope,
    args: &StopArgs,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let reason = &args.reason;
    let stops: Api<EmergencyStop> = Api::all(client.clone());
    let inventory = match scope {
        Scope::All => Ok(Inventory::default()),
        Scope::Namespace(_) | Scope::Database(_) => {
            read_cluster(&client).await.map(|cluster| cluster.0)
        }
    };
    let is_complete = inventory.as_ref().is_ok_and(|inventory| inventory.list_errors().is_empty());
    let (name, spec_scope) =
        scope.resolve(inventory.as_ref()).map_err(|error| NotFound::only_if(is_complete, error))?;
    let spec = EmergencyStopSpec { reason: reason.clone(), scope: spec_scope };
    let user = whoami(client.clone()).await.ok();
    let (stop, is_stored) = match create(&stops, &name, &spec, user.clone()).await {
        Err(error) if has_status(&error, &[404]) => (EmergencyStop::new(&name, spec), false),
        stored => (stored?, true),
    };
    let reported = stop.status.clone().unwrap_or_default();
    let stop = Object::new(serde_json::to_value(&stop)?)?;
    let selection = match (scope, inventory) {
        (Scope::All, _) => Selection::All,
        (_, Ok(inventory)) => Selection::Scope(stop.clone(), Box::new(inventory)),
        (_, Err(error)) => Selection::Unknown(error),
    };
    let client = DynamicClient::new(client);
    let name = &stop.reference().name;
    let (cause, since) = if is_stored {
        (StopCause::of_stop(&stop), created(&stop))
    } else {
        (StopCause::of_user(user.as_deref(), reason), None)
    };
    let announce = |webhook| {
        if is_stored { announcement(name, scope, webhook) } else { NOT_INSTALLED.into() }
    };
    let since = since.unwrap_or_else(Timestamp::now);
    let stopping = Stopping { selection, cause, since, reported };
    Box::pin(stopping.follow(&client, &announce, args, out)).await
}

/// Chaos that is being ended by the caller and, under an EmergencyStop, by the server.
pub(super) struct Stopping {
    pub(super) selection: Selection,
    pub(super) cause: StopCause,
    pub(in crate::cli::commands) since: Timestamp,
    /// The status of the EmergencyStop, if it existed before.
    pub(in crate::cli::commands) reported: EmergencyStopStatus,
}

impl Stopping {
    /// Ends the chaos, prints the line that `announce` returns, and waits until the timeout at most.
    pub(in crate::cli::commands) async fn follow(
        &self,
        client: &DynamicClient,
        announce: &dyn Fn(WebhookState) -> Advice,
        args: &StopArgs,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let Self { selection, cause, since, reported } = self;
        let stops: Api<EmergencyStop> = Api::all(client.client());
        let started = Instant::now();
        let mut progress = Progress::continuing(reported);
        let (webhook, ()) = tokio::join!(
            Box::pin(WebhookState::check(client)),
            Box::pin(progress.advance(client, selection, cause))
        );
        progress.is_unguarded = webhook.warning().is_some();
        // Chaos must be stopped even if the output is closed.
        let announcement = announce(webhook).text(&args.live.destination());
        let announced = writeln!(out, "{announcement}").and_then(|()| out.flush());
        loop {
            let mut needs_server = false;
            if let Some(name) = &cause.stop {
                let server = find(&stops, name).await.and_then(|stop| stop.status);
                needs_server = progress.merge(server.unwrap_or_default());
            }
            let awaits_server = needs_server && started.elapsed() < SERVER_TIMEOUT;
            if !progress.is_stopping() && !awaits_server || started.elapsed() >= args.timeout {
                break;
            }
            sleep(POLL_INTERVAL).await;
            Box::pin(progress.advance(client, selection, cause)).await;
        }
        Box::pin(progress.find_unlabelled(client, selection)).await;
        announced?;
        progress.advise(client, *since).await;
        let outcome = progress.report(&args.live.destination(), out)?;
        if let Some(name) = &cause.stop
            && outcome == Outcome::Fine
            && webhook.warning().is_none()
        {
            out.flush()?;
            await_report(&stops, name).await;
        }
        Ok(outcome)
    }
}

/// Waits until the server no longer reports anything as stopping, so that `status` agrees with this command.
async fn await_report(stops: &Api<EmergencyStop>, name: &str) {
    let deadline = Instant::now() + REPORT_TIMEOUT;
    while Instant::now() < deadline {
        let status = find(stops, name).await.and_then(|stop| stop.status);
        if status.is_none_or(|status| status.stopping == 0) {
            return;
        }
        sleep(REPORT_POLL_INTERVAL).await;
    }
}

fn announcement(name: &str, scope: &Scope, webhook: WebhookState) -> Advice {
    let (chaos, flag) = match scope {
        Scope::All => ("new chaos", None),
        Scope::Namespace(_) | Scope::Database(_) => ("new chaos in its scope", Some(name)),
    };
    let until = advice!["until you run ", command!("firebreak resume").flag("--stop", flag)];
    match webhook.warning() {
        None => advice![format!("EmergencyStop {name} is in force: {chaos} is denied "), until],
        Some(warning) => advice![format!("EmergencyStop {name} exists "), until, ", but ", warning],
    }
}

/// Creates an EmergencyStop, unless one with this name and scope exists.
async fn create(
    stops: &Api<EmergencyStop>,
    name: &str,
    spec: &EmergencyStopSpec,
    user: Option<String>,
) -> anyhow::Result<EmergencyStop> {
    let fallback = format!("{name}-{}", Timestamp::now().as_second());
    for name in [name, &fallback] {
        let mut stop = EmergencyStop::new(name, spec.clone());
        stop.metadata.annotations = user
            .as_ref()
            .map(|user| [CREATED_BY, AUTHOR].map(|key| (key.to_owned(), user.clone())).into());
        match with_timeout(stops.create(&PostParams::default(), &stop)).await {
            Ok(_) => return Ok(stop),
            Err(error) if !has_status(&error, &[409]) => return Err(explain_not_installed(error)),
            Err(_) => {}
        }
        let existing = find(stops, name).await;
        if let Some(existing) = existing.filter(|existing| {
            existing.spec.scope == spec.scope && existing.metadata.deletion_timestamp.is_none()
        }) {
            stop.metadata.creation_timestamp = existing.metadata.creation_timestamp;
            stop.status = existing.status;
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::k8s::fake_client::answering;

    /// Returns how long the command waits for a server that reports the end after `delay`.
    async fn time_to_report(delay: Duration) -> Duration {
        let start = Instant::now();
        let client = answering(move || {
            let stop = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
                "metadata": {"name": STOP_ALL_NAME}, "spec": {},
                "status": {"stopping": u32::from(start.elapsed() < delay)}});
            json!({"metadata": {}, "items": [stop]})
        });
        await_report(&Api::all(client), STOP_ALL_NAME).await;
        start.elapsed()
    }

    #[tokio::test(start_paused = true)]
    async fn report_of_the_server_is_awaited_for_a_limited_time() {
        assert_eq!(time_to_report(Duration::ZERO).await, Duration::ZERO);
        assert_eq!(time_to_report(Duration::from_secs(2)).await, Duration::from_secs(2));
        assert_eq!(time_to_report(Duration::from_hours(1)).await, REPORT_TIMEOUT);
    }
}
