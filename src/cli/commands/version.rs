//! `firebreak version`: shows the versions of the binary, of firebreak in the cluster, and of Kubernetes.

use std::io::Write;

use clap::Args;
use k8s_openapi::api::apps::v1::Deployment;
use kube::api::ListParams;
use kube::{Api, Client};
use serde::Serialize;
use serde_json::json;

use crate::admit::ping;
use crate::api::policy::{GROUP, VERSION};
use crate::base::advice::{Destination, advice, command};
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{has_status, with_timeout};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::webhook_state::WebhookState;
use crate::cli::report;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text};
use crate::cli::terminal::{Format, Outcome};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::server::manifests::NAME;

const CLIENT_VERSION: &str = env!("CARGO_PKG_VERSION");

/// Arguments of `version`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct VersionArgs {
    /// Show only the version of this binary, and contact no cluster
    #[arg(long)]
    pub(in crate::cli) client: bool,
    /// Namespace that firebreak is installed in, to read its image. Defaults to searching all
    #[arg(short, long)]
    namespace: Option<String>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
    #[command(flatten)]
    live: LiveClusterArgs,
}

/// firebreak in a cluster. Its JSON form is a stable API.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Server {
    /// Whether the API server serves firebreak's CRDs.
    installed: bool,
    /// The version that the webhook itself reported.
    version: Option<String>,
    webhook: Option<WebhookState>,
    /// The image of the Deployment, if the user may list Deployments.
    image: Option<String>,
    kubernetes_version: String,
}

impl VersionArgs {
    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.format == Format::Text {
            writeln!(out, "Client Version: {CLIENT_VERSION}")?;
            out.flush()?;
        }
        let read = async |client| Box::pin(self.read(client)).await;
        let server = (!self.client).then(|| self.live.try_with_client(read)).transpose();
        let found = server.as_ref().ok().and_then(Option::as_ref);
        match (self.format, found) {
            (Format::Json, _) => report::write(
                out,
                &json!({"version": report::VERSION, "client": {"version": CLIENT_VERSION}, "server": found}),
            )?,
            (Format::Text, Some(server)) => {
                write!(out, "{}", sanitize_text(&server.text(&self.live.destination())))?;
            }
            (Format::Text, None) => {}
        }
        if server?
            .and_then(|server| server.version)
            .is_some_and(|version| version != CLIENT_VERSION)
        {
            print_diagnostic("warning: client and server differ, so their verdicts may differ too");
        }
        Ok(Outcome::Fine)
    }

    async fn read(&self, client: Client) -> anyhow::Result<Server> {
        let kubernetes_version = with_timeout(client.apiserver_version()).await?.git_version;
        let group = format!("{GROUP}/{VERSION}");
        let installed = match with_timeout(client.list_api_group_resources(&group)).await {
            Err(error) if has_status(&error, &[404]) => false,
            resources => !resources?.resources.is_empty(),
        };
        let (webhook, message) = if installed {
            Some(WebhookState::ping(&DynamicClient::new(client.clone())).await).unzip()
        } else {
            (None, None)
        };
        Ok(Server {
            installed,
            version: message.as_deref().and_then(ping::version).map(str::to_owned),
            webhook,
            image: self.read_image(client).await,
            kubernetes_version,
        })
    }

    async fn read_image(&self, client: Client) -> Option<String> {
        let deployments: Api<Deployment> = match &self.namespace {
            Some(namespace) => Api::namespaced(client, namespace),
            None => Api::all(client),
        };
        let params = ListParams::default().labels(&format!("app.kubernetes.io/name={NAME}"));
        let deployment = with_timeout(deployments.list(&params)).await.ok()?.items.pop()?;
        deployment.spec.template.spec?.containers.into_iter().next()?.image
    }
}

impl Server {
    fn text(&self, destination: &Destination) -> String {
        let silent = advice![
            "unknown, because the webhook does not respond; run ",
            command!("firebreak doctor")
        ];
        let silent = silent.sentence(destination);
        let version = self.version.as_deref().unwrap_or(match self.webhook {
            None => "not installed",
            Some(WebhookState::Responding) => "older than 0.3.0",
            Some(WebhookState::NotResponding) => &silent,
            Some(WebhookState::NotVerified) => {
                "unknown, because you may not dry-run an EmergencyStop or a BlastRadiusPolicy"
            }
        });
        let line = |title: &str, value: &str| format!("{title}: {}\n", escape_to_one_line(value));
        let image = self.image.as_ref().map(|image| line("Server Image", image));
        line("Server Version", version)
            + &image.unwrap_or_default()
            + &line("Kubernetes Version", &self.kubernetes_version)
    }
}

impl HasInputs for VersionArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_live(&mut self.live)
    }
}

impl FleetCommand for VersionArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.format {
            Format::Json => fleet.print_json(self, Self::run, &[], out),
            Format::Text => {
                fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out)
            }
        }
    }
}
