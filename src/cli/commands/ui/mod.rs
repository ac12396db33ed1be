//! `firebreak ui`: a console in the browser, served from the user's machine.
//!
//! `server` checks each request, and `routes` renders a template of `src/cli/report/assets/console` from a snapshot of
//! the `source`. Verdicts, reports and actions come from the code of the other commands.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

mod params;
mod drafts;
mod permissions;
mod creators;
mod enforcement;
mod problem;
mod source;
mod clusters;
mod calendar;
mod chaos;
mod restore;
mod databases;
mod drains;
mod pages;
mod fleet_pages;
mod starting_points;
mod what_if;
mod actions;
mod routes;
mod server;
mod command;

use std::io::Write;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::Args;
use jiff::Timestamp;
use tokio::runtime::Runtime;
use tokio::sync::watch;

use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::Outcome;
use crate::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use clusters::Cluster;
use server::Console;
pub(crate) use source::Source;

/// Arguments of `ui`.
#[derive(Debug, Clone, Args)]
pub(crate) struct UiArgs {
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Show only this namespace. Defaults to all, or to that of the context if you may not read all
    #[arg(long, short)]
    namespace: Option<String>,
    /// Port on 127.0.0.1. Defaults to a free one
    #[arg(long, default_value_t = 0, hide_default_value = true)]
    port: u16,
    /// Time at which to show the world, in RFC 3339 format. Defaults to the current time
    #[arg(long, requires = "world")]
    now: Option<Timestamp>,
    #[arg(skip)]
    project_policies: Vec<String>,
}

impl UiArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let ClusterArgs { world, live } = &self.cluster;
        if !self.cluster.is_live()? && !world.is_empty() {
            ensure!(
                self.namespace.is_none(),
                "--namespace requires a live cluster, expected --context"
            );
            let manifests = self.cluster.read_world()?;
            let source = Source::world(
                manifests,
                world.join(", "),
                self.now,
                &PolicyOverride::read(&self.project_policies)?,
            )?
            .with_files(world.clone());
            return serve(async || Ok(source), self.port, out);
        }
        let source = async || Box::pin(Source::live(live, self.namespace.clone())).await;
        serve(source, self.port, out)
    }
}

/// Serves the console on loopback until the user interrupts it.
pub(crate) fn serve(
    source: impl AsyncFnOnce() -> anyhow::Result<Source>,
    port: u16,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    serve_clusters(async || Ok(vec![Cluster::single(source().await?)]), None, port, out)
}

fn serve_clusters(
    clusters: impl AsyncFnOnce() -> anyhow::Result<Vec<Arc<Cluster>>>,
    fleet: Option<Fleet>,
    port: u16,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let runtime = Runtime::new().context("failed to start the async runtime")?;
    runtime.block_on(async {
        let listener = Listener::bind(&format!("127.0.0.1:{port}"), None, ConnectionLimits::default())?;
        let address = listener.address()?;
        let console = Console::new(clusters().await?, fleet, address.port())?;
        let link = format!("http://{address}/{}/", console.token);
        writeln!(out, "Open {link}\nAnyone on this machine who has the link acts as you. Press Ctrl-C to stop.")?;
        out.flush()?;
        let (_phase, phases) = watch::channel(ListenerPhase::Serving);
        tokio::select! {
            result = listener.serve(console.into_router(), phases, Duration::ZERO) => result?,
            result = tokio::signal::ctrl_c() => result.context("failed to wait for Ctrl-C")?,
        }
        Ok(Outcome::Fine)
    })
}

impl HasInputs for UiArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs {
            as_of: Some(&mut self.now),
            ..Inputs::of_cluster(&mut self.cluster, Some(&mut self.project_policies))
        }
    }
}

impl FleetCommand for UiArgs {
    const READS_REPOSITORIES: bool = true;

    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if fleet.is_repository() {
            ensure!(
                self.namespace.is_none(),
                "--namespace requires a live cluster, expected --context"
            );
            let worlds = fleet.read(self, |args| args.cluster.read_world()).results.into_iter();
            let given = PolicyOverride::read(&self.project_policies)?;
            let clusters = worlds.map(|(name, world)| {
                Source::world(world, name, self.now, &given).map(Cluster::single)
            });
            let no_access =
                |name: &String| (name.clone(), Err("a repository has no live chaos".to_owned()));
            let without_access = Fleet {
                clusters: fleet.clusters.iter().map(|(name, _)| no_access(name)).collect(),
                ..fleet.clone()
            };
            return serve_clusters(
                async || clusters.collect(),
                Some(without_access),
                self.port,
                out,
            );
        }
        let clusters = async || Ok(Cluster::connect_all(fleet, self.namespace.as_deref()));
        serve_clusters(clusters, Some(fleet.clone()), self.port, out)
    }
}
