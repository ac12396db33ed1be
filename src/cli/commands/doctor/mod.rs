//! `firebreak doctor`: checks the installation in a live cluster, and prints a fix for each finding.
//!
//! `observe` sends the requests, none of which stores anything. The checks are functions of its
//! result.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

mod report;
mod access;
mod observation;
mod observe;
mod webhook;
mod coverage;
mod tested;
mod data_guard;
mod baseline;
mod protection;
mod lost_guards;
mod maintenance;
mod memory;
mod backups;
mod controllers;
mod permissions;
mod stops;
mod confinement;
mod ports;
mod upgrade;
mod rollback;

use std::io::Write;

use clap::Args;

use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cli::terminal::{Format, Outcome};
use observation::Observation;
use protection::Protection;
use report::{DoctorReport, Finding};
use rollback::Release;

/// Arguments of `doctor`.
#[derive(Debug, Clone, Args)]
pub(crate) struct DoctorArgs {
    /// Namespace that firebreak is installed in. Defaults to that of its webhook's Service
    #[arg(short, long)]
    namespace: Option<String>,
    /// Check only whether stored objects would stop a rollback to this version, which must be the previous release
    #[arg(long, value_parser = Release::parse, value_name = "VERSION")]
    rollback_to: Option<Release>,
    /// List only what this release would deny among the live objects. Run it before you upgrade or install
    #[arg(long, conflicts_with = "rollback_to")]
    upgrade: bool,
    /// Show every finding in full, also those that are ok
    #[arg(long, short)]
    verbose: bool,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
    #[command(flatten)]
    live: LiveClusterArgs,
}

impl DoctorArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let observed = observe::observe(&self.live, self.namespace.as_deref())?;
        let findings = match &self.rollback_to {
            Some(release) => rollback::check(&observed.stored, release),
            None if self.upgrade => {
                let mut findings = upgrade::check_authors(&observed, &self.live)?;
                findings.extend(upgrade::check(&observed));
                findings
            }
            None => diagnose(&observed),
        };
        let is_diagnosis = self.rollback_to.is_none() && !self.upgrade;
        let destination = self.live.destination();
        let protection = is_diagnosis.then(|| Protection::of(&observed, &findings, &destination));
        let report = DoctorReport::new(observed.namespace, protection, findings, &destination);
        match self.format {
            Format::Text => {
                write!(out, "{}", sanitize_text(&report.text(self.verbose || !is_diagnosis)))?;
            }
            Format::Json => crate::cli::report::write(out, &report)?,
        }
        Ok(report.outcome())
    }
}

fn diagnose(observed: &Observation) -> Vec<Finding> {
    let inventory = observed.cluster.inventory();
    let mut findings = webhook::check(observed, &inventory);
    findings.extend(coverage::check(observed, &inventory));
    findings.extend(tested::check(&inventory));
    findings.extend(backups::check(observed));
    findings.extend(backups::check_copies(observed));
    findings.extend(stops::check_daemons(&inventory));
    findings.extend(controllers::check(observed, &inventory));
    if observed.is_installed() {
        findings.extend(permissions::check(observed, &inventory));
        findings.extend(memory::check(observed));
        findings.push(confinement::check(observed));
        findings.extend(ports::check(observed));
        findings.push(webhook::check_deletions(observed));
        let policies = crate::cluster::k8s::watch::policies(&observed.cluster);
        findings.extend(maintenance::check_policies(observed, &policies));
        findings.push(data_guard::check(observed, &inventory));
        findings.extend(maintenance::check_overrides(observed, &inventory, &policies));
        // What restores a guard is the first advice.
        let mut of_guards = baseline::check(observed, &inventory, &policies);
        of_guards.extend(lost_guards::check(observed, &inventory, &policies));
        of_guards.extend(protection::missing_guards(observed, &findings));
        findings.splice(..0, of_guards);
    }
    findings
}

impl HasInputs for DoctorArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_live(&mut self.live)
    }
}

impl FleetCommand for DoctorArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.format {
            Format::Json => fleet.print_json(self, Self::run, &["findings"], out),
            Format::Text => {
                fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out)
            }
        }
    }
}
