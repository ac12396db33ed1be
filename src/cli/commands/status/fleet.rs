//! `firebreak status` in a fleet.

use std::io::Write;
use std::time::Duration;

use serde_json::Value;

use super::StatusArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::report;
use crate::cli::report::fleet::label_records;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::print_diagnostic;

/// The lists of records in the JSON report.
const LISTS: [&str; 4] = ["emergencyStops", "runs", "chaos", "paused"];
/// Delay before `--watch` tries a cluster again that it has never read.
const RETRY_DELAY: Duration = Duration::from_secs(10);

impl HasInputs for StatusArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_live(&mut self.live)
    }
}

impl FleetCommand for StatusArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.format {
            _ if self.watch => self.watch_fleet(fleet, out),
            TableFormat::Json if self.run.is_some() => fleet.print_json(self, Self::run, &[], out),
            TableFormat::Json => fleet.print_json(self, Self::run, &LISTS, out),
            TableFormat::Text | TableFormat::Wide => {
                fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out)
            }
        }
    }
}

impl StatusArgs {
    /// Prints the changes in all clusters until interrupted.
    fn watch_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let args = Self { shares_output: true, ..self.clone() };
        let mut calls = fleet.with_timeout(Duration::MAX).start(&args, |args, out| {
            while let Err(error) = args.run(out) {
                print_diagnostic(&format!("{error:#}; retrying"));
                std::thread::sleep(RETRY_DELAY);
            }
            Ok(())
        });
        while let Some(batch) = calls.next_batch() {
            for (cluster, text) in batch.output {
                if self.format != TableFormat::Json {
                    fleet.write_lines(cluster, &text, out)?;
                    continue;
                }
                let mut status: Value = serde_json::from_str(&text)?;
                label_records(&mut status, &LISTS, cluster);
                status["cluster"] = cluster.into();
                report::write(out, &status)?;
                out.flush()?;
            }
        }
        Ok(Outcome::Failed)
    }
}
