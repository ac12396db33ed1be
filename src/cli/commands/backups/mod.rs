//! `firebreak backups`: lists the backups of every database, and what is wrong with them.

pub(crate) mod report;
mod text;
mod deleted;
mod volumes;
mod volumes_text;

use std::io::Write;
use std::time::Duration;

use clap::Args;
use jiff::Timestamp;

use crate::api::common::values::DurationString;
use crate::api::policy::limits::{BackupRule, OnUnknown};
use crate::base::calendar::parse_own_duration;
use crate::cli::commands::databases::select;
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::selector::SelectorArgs;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::has_headers;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text, write_sanitized};
use crate::model::assessment::{Assessment, DEFAULT_BACKUP_MAX_AGE};
use report::{BackupsReport, DatabaseBackups};

/// Arguments of `backups`.
#[derive(Debug, Clone, Default, Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(crate) struct BackupsArgs {
    /// Database to show, as NAME or NAMESPACE/NAME. Defaults to all
    name: Option<String>,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Namespace to list. Defaults to all
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    labels: SelectorArgs,
    /// List the databases that were deleted instead. With a name, print what its restore needs
    #[arg(long, conflicts_with = "selector")]
    deleted: bool,
    /// List the volumes that firebreak has set to Retain instead. With a name, print the command that frees its spare ones
    #[arg(long, conflicts_with_all = ["deleted", "world", "selector"])]
    volumes: bool,
    /// Also print the command that destroys the volumes which may be the only copy of that database
    #[arg(long, requires_all = ["volumes", "name"])]
    include_only_copy: bool,
    /// Maximum age of the latest backup
    #[arg(long = "max-backup-age", value_name = "DURATION", value_parser = parse_own_duration, default_value = "26h")]
    max_age: Duration,
    /// Maximum time since a restore drill last passed. By default, none is required
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration)]
    max_test_age: Option<Duration>,
    /// Require point-in-time recovery. By default, it is a problem only if it is enabled and does
    /// not work
    #[arg(long)]
    require_point_in_time: bool,
    /// Maximum age of the latest restorable time. Defaults to 1h
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration)]
    max_archive_lag: Option<Duration>,
    /// Do not count it as a problem if the state of a backup is unknown
    #[arg(long)]
    allow_unknown: bool,
    /// Files or directories with DatabaseProfiles to use in addition to those of the cluster
    #[arg(long, visible_alias = "profile")]
    policy: Vec<String>,
    /// Time at which to measure ages, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: TableFormat,
}

/// Returns the requirements of `backups` without flags.
pub(crate) fn default_rule() -> BackupRule {
    BackupRule {
        max_age: Some(DurationString(DEFAULT_BACKUP_MAX_AGE)),
        on_unknown: OnUnknown::Deny,
        ..BackupRule::default()
    }
}

impl BackupsArgs {
    /// Returns the arguments of `backups --deleted`.
    pub(crate) fn of_deleted(live: &LiveClusterArgs, namespace: Option<String>) -> Self {
        let cluster = ClusterArgs { live: live.with_context_name(), ..ClusterArgs::default() };
        Self { deleted: true, cluster, namespace, ..Self::default() }
    }

    fn read(&self) -> anyhow::Result<BackupsReport> {
        let overrides = PolicyOverride::read(&self.policy)?;
        let namespace = self.namespace.as_deref();
        let name = self.name.as_deref();
        let mut cluster = self.cluster.clone();
        cluster.live.skips_chaos = true;
        let inventory = cluster.read_visible_inventory(overrides.profiles(), namespace, name)?;
        let groups = self.labels.narrow(select(&inventory, namespace, name)?, &inventory)?;
        let now = self.now.unwrap_or_else(Timestamp::now);
        let groups = groups.into_iter();
        let databases = groups.filter_map(|it| Assessment::of_data(&inventory, it, now));
        let databases: Vec<Assessment<'_>> = databases.collect();
        if let Some(Err(reason)) = databases.first().map(|it| it.passed_drill()) {
            print_diagnostic(&format!("{reason}; restore tests are not shown"));
        }
        let destination = self.cluster.destination();
        let describe = |it| DatabaseBackups::new(it, self.rule(), &inventory, &destination);
        let workloads = crate::cli::commands::databases::count_workloads(&inventory, namespace);
        let mut report =
            BackupsReport::new(databases.into_iter().map(describe).collect(), now, workloads);
        let declared = inventory
            .declared()
            .iter()
            .filter(|declared| {
                !declared.has_members && self.labels.matches(&declared.group, &inventory)
            })
            .map(|declared| &declared.group);
        let declared = declared
            .filter(|group| name.is_none() && namespace.is_none_or(|own| group.namespace == own));
        report.not_assessed.extend(declared.map(ToString::to_string));
        Ok(report)
    }

    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.volumes {
            return self.run_volumes(out);
        }
        if self.deleted {
            return self.run_deleted(out);
        }
        let report = self.read()?;
        match self.format {
            TableFormat::Json => crate::cli::report::write(out, &report)?,
            TableFormat::Text | TableFormat::Wide => {
                write_sanitized(out, |out| text::write(out, &report, self.format))?;
            }
        }
        Ok(self.outcome(&report))
    }

    fn outcome(&self, report: &BackupsReport) -> Outcome {
        let unknown = if self.allow_unknown { 0 } else { report.not_assessed.len() };
        Outcome::from_counts(report.summary.with_problems + unknown, 0)
    }

    fn rule(&self) -> BackupRule {
        BackupRule {
            max_age: Some(DurationString(self.max_age)),
            max_restore_test_age: self.max_test_age.map(DurationString),
            require_point_in_time: self.require_point_in_time,
            max_archive_lag: self.max_archive_lag.map(DurationString),
            on_unknown: if self.allow_unknown { OnUnknown::Allow } else { OnUnknown::Deny },
        }
    }
}

impl HasInputs for BackupsArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs {
            as_of: Some(&mut self.now),
            ..Inputs::of_cluster(&mut self.cluster, Some(&mut self.policy))
        }
    }
}

impl FleetCommand for BackupsArgs {
    const READS_REPOSITORIES: bool = true;

    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.format == TableFormat::Json {
            let list = if self.volumes {
                "volumes"
            } else if self.deleted {
                "deletions"
            } else {
                "databases"
            };
            return fleet.print_json(self, Self::run, &[list], out);
        }
        if self.deleted || self.volumes {
            return fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out);
        }
        let rows = |report: &BackupsReport| text::rows(report, self.format);
        let responses =
            fleet.print_table(self, Self::read, text::header(self.format), rows, out)?;
        if has_headers() {
            writeln!(out)?;
            for (cluster, report) in &responses.results {
                fleet.write_lines(cluster, &sanitize_text(&text::problems(report)), out)?;
            }
        }
        responses.conclude(|report| self.outcome(report), out)
    }
}
