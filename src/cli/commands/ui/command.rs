//! The commands that the console can execute.

use std::io::Write;
use std::time::Duration;

use crate::cli::commands::approve::ApproveArgs;
use crate::cli::commands::resume::ResumeArgs;
use crate::cli::commands::run::RunArgs;
use crate::cli::commands::stop::StopArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::terminal::Outcome;

/// Time for which an emergency stop is followed. The console then shows its progress.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// A command. Experiments and runs are named as `NAMESPACE/NAME`.
pub(crate) enum Action {
    Run {
        name: String,
        dry_run: bool,
    },
    Approve(String),
    /// Stop a run, or else all chaos.
    Stop {
        run: Option<String>,
        reason: String,
    },
    /// Restart the schedule of an experiment.
    Resume(String),
    /// Release an EmergencyStop.
    Release(String),
}

impl Action {
    /// Stops all chaos in every cluster of a fleet.
    pub(crate) fn stop_fleet(
        fleet: &Fleet,
        reason: String,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        stop_args(None, reason, LiveClusterArgs::default()).run_fleet(fleet, out)
    }

    /// Blocks until the command has finished.
    pub(crate) fn execute(
        self,
        live: LiveClusterArgs,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        match self {
            Self::Run { name, dry_run } => RunArgs {
                experiment: name,
                namespace: None,
                wait: false,
                timeout: None,
                reports: Vec::new(),
                dry_run,
                live,
            }
            .run(out),
            Self::Approve(run) => ApproveArgs::of_run(run, live).run(out),
            Self::Stop { run, reason } => stop_args(run, reason, live).run(out),
            Self::Resume(name) => ResumeArgs::new(Some(name), None, live).run(out),
            Self::Release(name) => ResumeArgs::new(None, Some(name), live).run(out),
        }
    }
}

fn stop_args(run: Option<String>, reason: String, live: LiveClusterArgs) -> StopArgs {
    StopArgs {
        delete_pod: None,
        all: run.is_none(),
        database: None,
        run,
        namespace: None,
        timeout: STOP_TIMEOUT,
        reason,
        live,
    }
}
