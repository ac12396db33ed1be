//! `firebreak notify test`: asks the server to send a test, so that its permissions and network are
//! tested too.

use std::io::Write;
use std::time::{Duration, Instant};

use anyhow::bail;
use clap::{Args, Subcommand};
use jiff::Timestamp;
use kube::api::{ApiResource, DynamicObject};
use kube::api::{ListParams, Patch};
use kube::{Api, ResourceExt};
use serde_json::json;

use crate::api::notification::NotificationRoute;
use crate::api::notification::TEST_ANNOTATION;
use crate::base::advice::{AdvisedError, advice, command};
use crate::base::calendar::{format_duration, parse_own_duration};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{explain_not_installed, with_timeout};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cluster::k8s::dynamic::patch_params;
use crate::guard::policy::{did_you_mean, nearest};

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Arguments of `notify`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct NotifyArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Clone, Subcommand)]
enum Command {
    /// Make the server send a test notification
    ///
    /// Exits with 1 if the receiver did not accept it.
    Test(TestArgs),
}

#[derive(Debug, Clone, Args)]
struct TestArgs {
    /// Name of the NotificationRoute
    route: String,
    /// Maximum time to wait for the result
    #[arg(long, value_name = "DURATION", default_value = "1m", value_parser = parse_own_duration)]
    timeout: Duration,
    #[command(flatten)]
    live: LiveClusterArgs,
}

impl NotifyArgs {
    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Command::Test(test) = &self.command;
        let error = test.live.try_with_client(async |client| {
            test.ask(Api::all_with(client, &ApiResource::erase::<NotificationRoute>(&()))).await
        })?;
        let result =
            error.as_ref().map_or_else(|| "delivered".to_owned(), |it| format!("failed: {it}"));
        writeln!(out, "{}", sanitize_text(&format!("NotificationRoute {}: {result}", test.route)))?;
        Ok(Outcome::from_counts(error.iter().len(), 0))
    }
}

impl TestArgs {
    /// Asks for a test, and returns its error if it failed.
    async fn ask(&self, routes: Api<DynamicObject>) -> anyhow::Result<Option<String>> {
        let name = &self.route;
        let started = Instant::now();
        let all = with_timeout(routes.list_metadata(&ListParams::default())).await;
        let all: Vec<String> =
            all.map_err(explain_not_installed)?.iter().map(ResourceExt::name_any).collect();
        if !all.contains(name) {
            let hint = did_you_mean(nearest(name, all.iter().map(String::as_str)));
            bail!("NotificationRoute {name:?} not found{hint}");
        }
        let id = Timestamp::now().to_string();
        let patch = Patch::Merge(json!({"metadata": {"annotations": {TEST_ANNOTATION: id}}}));
        with_timeout(routes.patch(name, &patch_params(), &patch)).await?;
        while started.elapsed() < self.timeout {
            tokio::time::sleep(POLL_INTERVAL).await;
            let status = &with_timeout(routes.get(name)).await?.data["status"];
            if status["tested"] == id {
                return Ok(status["testError"].as_str().map(str::to_owned));
            }
        }
        let timeout = format_duration(self.timeout);
        bail!(AdvisedError(advice![
            format!("the server did not try the route within {timeout}; check it with "),
            command!("firebreak doctor")
        ]))
    }
}
