//! `firebreak serve`: runs the admission webhooks and controllers on a cluster.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Context as _;
use clap::{Arg, ArgMatches, Args, Command, FromArgMatches};
use jiff::Timestamp;

use crate::cli::inputs::files::read_file;
use crate::cli::terminal::Outcome;
use crate::cluster::config;
use crate::cluster::config::{Config, ConfigSources, SETTINGS};
use crate::cluster::k8s::client::{self, ClientOptions, ConfigSource};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::telemetry::logging;
use crate::server::process::serve::{Server, ServerDeps, connect};
use crate::server::process::signals::shutdown_signals;
use crate::server::process::uninstall;

/// Arguments of `serve`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ServeArgs {
    /// Path of the configuration file [env: FIREBREAK_CONFIG]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Print the effective value and source of every setting
    #[arg(long)]
    print_config: bool,
    /// Do not serve, but have the running server end all runs, as is needed before it is uninstalled
    #[arg(long)]
    end_runs: bool,
    #[command(flatten)]
    flags: SettingFlags,
}

/// Settings passed as flags, by key. The flags are generated from `SETTINGS`.
#[derive(Debug, Clone, Default)]
struct SettingFlags(BTreeMap<&'static str, String>);

impl Args for SettingFlags {
    fn augment_args(mut command: Command) -> Command {
        for setting in SETTINGS {
            let flag: &'static str = String::leak(setting.flag());
            let help = setting.says.trim_end_matches('.');
            let default_note = if setting.default.is_empty() {
                String::new()
            } else {
                format!(", default: {}", setting.default)
            };
            let help = format!("{help} [env: {}{default_note}]", setting.env_var());
            let arg = Arg::new(setting.key).long(flag).value_name("VALUE").help(help);
            command = command.arg(arg);
        }
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for SettingFlags {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let values = SETTINGS.iter().filter_map(|setting| {
            let text = matches.get_one::<String>(setting.key)?;
            Some((setting.key, text.clone()))
        });
        Ok(Self(values.collect()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0.extend(Self::from_arg_matches(matches)?.0);
        Ok(())
    }
}

impl ServeArgs {
    /// Serves until the process receives a shutdown signal.
    ///
    /// # Errors
    /// Fails if the configuration is invalid or a port is in use.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        // `std::env::vars` would panic on a variable that is not UTF-8, even one of another program.
        let variables: BTreeMap<String, String> = std::env::vars_os()
            .map(|(name, value)| (name.display().to_string(), value.display().to_string()))
            .collect();

        let path = self.config.clone();
        let path = path.or_else(|| variables.get("FIREBREAK_CONFIG").map(PathBuf::from));
        let file = match &path {
            None => None,
            Some(path) => {
                let name = path.display().to_string();
                let text =
                    read_file(path).map_err(anyhow::Error::msg).with_context(|| name.clone())?;
                Some((name, text))
            }
        };
        let sources = ConfigSources {
            file: file.as_ref().map(|(name, text)| (name.as_str(), text.as_str())),
            variables: &variables,
            flags: &self.flags.0,
        };
        let config = Config::read(&sources)?;
        if self.print_config {
            write!(out, "{}", config::render_effective(&sources))?;
            return Ok(Outcome::Fine);
        }
        if self.end_runs { end_runs(&config, out) } else { serve(&config) }
    }
}

fn end_runs(config: &Config, out: &mut dyn Write) -> anyhow::Result<Outcome> {
    let runtime = tokio::runtime::Runtime::new().context("failed to start the async runtime")?;
    runtime.block_on(async {
        // The chart's hook runs this in a pod. Without Helm, a user runs it beside kubectl.
        let is_in_pod = std::env::var_os("KUBERNETES_SERVICE_HOST").is_some();
        let client = if is_in_pod {
            connect(config).await?
        } else {
            let (path, context) = (config.kubeconfig.clone(), config.context.clone());
            let place = ConfigSource::Kubeconfig { path, context };
            client::connect(&ClientOptions { place, ..ClientOptions::default() }).await?
        };

        let client = DynamicClient::new(client);
        Box::pin(uninstall::end_runs(&client, out)).await?;
        Ok(Outcome::Fine)
    })
}

fn serve(config: &Config) -> anyhow::Result<Outcome> {
    logging::init(config.log)?;
    let runtime = tokio::runtime::Runtime::new().context("failed to start the async runtime")?;
    let result = runtime.block_on(async {
        let signals = shutdown_signals()?;
        let parts = ServerDeps::from_config(config, Arc::new(Timestamp::now)).await?;
        Server::bind(config, parts)?.run(signals).await
    });
    // Remaining tasks have already had their grace period, so do not wait for them.
    runtime.shutdown_background();
    result.map(|()| Outcome::Fine)
}
