//! `firebreak risks` in a fleet.

use std::io::Write;

use super::RisksArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::terminal::Outcome;

impl FleetCommand for RisksArgs {
    const READS_REPOSITORIES: bool = true;

    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        anyhow::ensure!(self.wait.is_none(), "--wait takes one cluster, expected --context");
        let mut responses = fleet.read(self, Self::read);
        for (name, input) in responses.results.iter_mut().filter(|_| fleet.is_repository()) {
            input.name_in_repository(std::mem::take(name));
        }
        let missing: Vec<_> = responses
            .failures()
            .map(|status| (status.cluster.clone(), status.error.clone().unwrap_or_default()))
            .collect();
        let outcome = self.write(&responses.results, &missing, out)?;
        Ok(responses.outcome(|_| outcome))
    }
}
