//! `firebreak stop` for one run, whose controller ends the fault.

use std::io::Write;
use std::time::Duration;

use kube::{Api, Client};
use tokio::time::{Instant, sleep};

use super::progress::POLL_INTERVAL;
use crate::api::experiment::ExperimentRun;
use crate::cli::inputs::live_runs::is_finished;
use crate::cli::inputs::lookup::{NamespacedName, with_timeout};
use crate::cli::terminal::Outcome;
use crate::run::supervise::runs::may_have_fault;

/// Waits until the fault of an aborted run has ended, and until the timeout at most.
pub(super) async fn follow(
    client: Client,
    name: &NamespacedName,
    mut run: ExperimentRun,
    timeout: Duration,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    if is_finished(&run) {
        writeln!(out, "{name} has already finished")?;
        return Ok(Outcome::Fine);
    }
    writeln!(out, "{name} is stopping")?;
    out.flush()?;

    let runs: Api<ExperimentRun> = Api::namespaced(client, &name.namespace);
    let started = Instant::now();
    while run.status.as_ref().is_some_and(may_have_fault) {
        if started.elapsed() >= timeout {
            writeln!(
                out,
                "its fault may still be in effect; repeat this command to go on waiting"
            )?;
            return Ok(Outcome::Denied);
        }
        sleep(POLL_INTERVAL).await;

        // A run's finalizer keeps it until its fault has ended.
        match with_timeout(runs.get_opt(&name.name)).await? {
            Some(current) => run = current,
            None => break,
        }
    }

    writeln!(out, "no fault of it is in effect")?;
    Ok(Outcome::Fine)
}
