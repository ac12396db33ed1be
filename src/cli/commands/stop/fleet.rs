//! `firebreak stop` in a fleet. It succeeds only if every cluster confirms.

use std::io::Write;
use std::time::Duration;

use super::StopArgs;
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::fleet::{Fleet, FleetCommand, no_response};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::sanitize_text;

impl StopArgs {
    /// Like [`Self::run`], but gives up if the API server responds to nothing within `timeout`.
    fn run_if_reachable(&self, timeout: Duration, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.try_with_client(async |client| {
            tokio::select! {
                result = Box::pin(self.stop(client.clone(), out)) => result,
                Err(_) = tokio::time::timeout(timeout, client.apiserver_version()) => Err(no_response(timeout)),
            }
        })
    }
}

impl HasInputs for StopArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_live(&mut self.live)
    }
}

impl FleetCommand for StopArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let timeout = fleet.timeout;
        // A cluster that responds also gets the time for which its chaos is awaited.
        let responses = fleet.with_timeout(timeout.saturating_add(self.timeout)).print_text(
            self,
            move |args, out| args.run_if_reachable(timeout, out),
            out,
        )?;
        let mut unconfirmed = responses.describe_failures();
        unconfirmed.extend(
            responses
                .results
                .iter()
                .filter(|(_, outcome)| *outcome != Outcome::Fine)
                .map(|(cluster, _)| format!("{cluster} (chaos may still be live)")),
        );
        if !responses.results.is_empty() && (self.run.is_none() || !unconfirmed.is_empty()) {
            writeln!(
                out,
                "to resume, give the command the --context of its cluster, or --contexts"
            )?;
        }
        let all = responses.clusters.len();
        let found = responses.results.len();
        let summary = match unconfirmed.len() {
            0 if found == all => format!("confirmed by {all} of {all} clusters"),
            0 => {
                format!("confirmed by {found} of {all} clusters; the others do not have the target")
            }
            count => {
                format!("NOT CONFIRMED by {count} of {all} clusters: {}", unconfirmed.join(", "))
            }
        };
        writeln!(out, "{}", sanitize_text(&escape_to_one_line(&summary)))?;
        Ok(responses.outcome(|outcome| *outcome))
    }
}
