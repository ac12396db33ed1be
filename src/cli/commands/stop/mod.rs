//! `firebreak stop`: aborts a run, or ends other chaos with the credentials of the caller.

pub(super) mod by_server;
pub(super) mod progress;
pub(crate) mod all;
mod fleet;
pub(super) mod object;
mod run;

use std::io::Write;
use std::time::Duration;

use anyhow::bail;
use clap::Args;
use kube::Client;
use serde_json::{Value, json};

use crate::base::calendar::parse_own_duration;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::live_runs::{patch_run, unfinished_runs};
use crate::cli::inputs::lookup::NamespacedName;
use crate::cli::terminal::Outcome;
use crate::run::sanctioned::RUN_KIND;
use crate::run::state::STOP_REASON;
use all::{Scope, stop_all};
use object::{ChaosName, stop_object};

/// Arguments of `stop`.
#[derive(Debug, Clone, Args)]
pub(crate) struct StopArgs {
    /// Run or chaos object to stop, as `status` lists it: NAME, NAMESPACE/NAME or KIND/NAMESPACE/NAME.
    /// A chaos object is stopped with its parent and siblings. Without a target, lists the runs that
    /// can be stopped
    #[arg(value_name = "TARGET")]
    pub(super) run: Option<String>,
    /// Namespace of the target, by default that of the kubeconfig context. With --all, stops only the
    /// chaos that can hit this namespace
    #[arg(short, long)]
    pub(super) namespace: Option<String>,
    /// End all chaos of all tools and wait until it has stopped. Creates an EmergencyStop, which
    /// denies new chaos until `firebreak resume`
    #[arg(long, conflicts_with = "run")]
    pub(super) all: bool,
    /// Like --all, for the chaos that can hit this database or workload: NAME or NAMESPACE/NAME
    #[arg(long, value_name = "NAME", conflicts_with = "run")]
    pub(super) database: Option<String>,
    /// Have the server delete the pod that a stop or `status` names, if you may not: NAME or NAMESPACE/NAME
    #[arg(long, value_name = "POD", conflicts_with_all = ["run", "all", "database"])]
    pub(super) delete_pod: Option<String>,
    /// Maximum time to wait for the chaos to stop. With 0s, asks for it to stop and does not wait
    #[arg(long, value_name = "DURATION", default_value = "2m", value_parser = parse_own_duration)]
    pub(super) timeout: Duration,
    /// Reason for stopping, recorded for other users to see
    #[arg(long, default_value = "")]
    pub(super) reason: String,
    #[command(flatten)]
    pub(super) live: LiveClusterArgs,
}

impl StopArgs {
    /// Stops one run, one chaos object, or all chaos in a scope.
    ///
    /// # Errors
    /// Fails if the request cannot be written to the cluster.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.try_with_client(async |client| self.stop(client, out).await)
    }

    async fn stop(&self, client: Client, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let namespace = self.namespace.as_deref();
        if let Some(pod) = &self.delete_pod {
            let pod = NamespacedName::parse(pod, namespace, &client)?;
            return Box::pin(by_server::delete_pod(client, &pod, &self.live.destination(), out))
                .await;
        }
        let scope = match (&self.run, &self.database) {
            (Some(target), _) => return Box::pin(self.stop_one(client, target, out)).await,
            (None, Some(name)) => Scope::Database(NamespacedName::parse(name, namespace, &client)?),
            (None, None) if self.all => self.namespace.clone().map_or(Scope::All, Scope::Namespace),
            (None, None) => return self.fail_without_name(&client).await,
        };
        Box::pin(stop_all(client, &scope, self, out)).await
    }

    /// Aborts the run with this name, or else stops the chaos object.
    async fn stop_one(
        &self,
        client: Client,
        target: &str,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let name = ChaosName::parse(target, self.namespace.as_deref(), &client)?;
        let as_run = match &name.kind {
            Some(kind) if !kind.eq_ignore_ascii_case(RUN_KIND) => None,
            Some(_) | None => match patch_run(&client, &name.name, self.abort_patch()).await {
                Ok(aborted) => {
                    let following = run::follow(client, &name.name, aborted, self.timeout, out);
                    return Box::pin(following).await;
                }
                Err(error) => Some(error),
            },
        };
        Box::pin(stop_object(client, &name, as_run, self, out)).await
    }

    /// Builds the merge patch that aborts a run, including the reason if one was given.
    fn abort_patch(&self) -> Value {
        let mut body = json!({"spec": {"abort": true}});
        if !self.reason.is_empty() {
            body["metadata"] = json!({"annotations": {STOP_REASON: self.reason}});
        }
        body
    }

    /// Returns the error for `stop` without a run name, listing the runs that could be stopped.
    async fn fail_without_name(&self, client: &Client) -> anyhow::Result<Outcome> {
        let default_namespace = client.default_namespace();
        let unfinished =
            unfinished_runs(client, self.namespace.as_deref().unwrap_or(default_namespace)).await?;
        let unfinished: Vec<String> = unfinished.iter().map(ToString::to_string).collect();
        let unfinished = match unfinished.as_slice() {
            [] => String::new(),
            unfinished => format!("; unfinished runs: {}", unfinished.join(", ")),
        };
        let scope =
            self.namespace.as_ref().map(|name| format!(" in namespace {name}")).unwrap_or_default();
        bail!("specify a run or a chaos object, or --all to stop all chaos{scope}{unfinished}")
    }
}
