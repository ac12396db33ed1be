//! `firebreak risks`: lists the weaknesses of every database, or plans work on nodes.

mod input;
mod changes;
mod row;
mod report;
mod overview;
mod gate;
mod new_risks;
mod maintenance;
mod drains;
mod fleet;

use std::collections::BTreeSet;
use std::io::Write;
use std::num::NonZeroUsize;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::{ArgGroup, Args, ValueEnum};
use jiff::Timestamp;

use crate::base::calendar::parse_own_duration;
use crate::base::object::short_list;
use crate::base::selector_text::is_dns_label;
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::repository::RepositoryArgs;
use crate::cli::inputs::selector::SelectorArgs;
use crate::cli::report::formats::CiFormat;
use crate::cli::report::templates;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::has_headers;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::risk::{AcceptedRisk, Domain, Limits, Severity, linked_copies};
pub(crate) use input::RiskInput;
pub(crate) use new_risks::{Change as RiskChange, NewRisks};
pub(crate) use report::RisksReport;
use report::{ClusterSource, Selected};

/// Arguments of `risks`.
#[derive(Debug, Clone, Default, Args)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent flags")]
#[command(group(ArgGroup::new("maintenance").args(["lose", "drain_order", "may_drain"]).conflicts_with_all(["namespace", "selector", "database", "fail_on", "explain", "all"])))]
#[command(group(ArgGroup::new("drain").args(["drain_order", "may_drain"])))]
pub(crate) struct RisksArgs {
    /// Manifests or a repository to read instead of a cluster, or a database as NAME or NAMESPACE/NAME
    paths: Vec<String>,
    #[command(flatten)]
    pub(crate) cluster: ClusterArgs,
    /// Namespace to list. Defaults to all
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    labels: SelectorArgs,
    /// Database to explain, as NAME or NAMESPACE/NAME
    #[arg(long, short, value_name = "NAME")]
    database: Option<String>,
    /// List every finding, instead of what to fix first
    #[arg(long)]
    all: bool,
    /// Show the evidence, the fix and the experiment of each finding
    #[arg(long)]
    explain: bool,
    /// Exit with 1 for a finding of this severity or worse: critical, high, medium or low. Add
    /// `unknown` to also fail on what could not be assessed. `never` only reports. Defaults to high
    #[arg(long, value_name = "SEVERITY", value_delimiter = ',', value_parser = parse_severity)]
    fail_on: Vec<FailOn>,
    /// What to compare the paths with: a Git revision such as origin/main, a directory or a file. Only new findings
    /// are shown, and fail the gate: those of --fail-on, which defaults to high, and every backup that is removed
    #[arg(long, value_name = "BASE", requires = "paths", conflicts_with = "maintenance")]
    base: Option<String>,
    /// Say whether node/NAME, zone/NAME or region/NAME can be taken down now. Several are lost
    /// together. Exits with 1 unless every database is known to keep serving
    #[arg(long, value_name = "KIND/NAME", value_delimiter = ',', value_parser = parse_domain)]
    lose: Vec<(Domain, String)>,
    /// Print waves of nodes that can be drained together, and the steps of the next one. Exits
    /// with 1 if a node cannot be drained
    #[arg(long)]
    drain_order: bool,
    /// Say whether these nodes may be drained now, by the verdicts of the eviction webhook and the
    /// PodDisruptionBudgets. Exits with 1 if not
    #[arg(long, value_name = "NODE", value_delimiter = ',', value_parser = parse_node)]
    may_drain: Vec<String>,
    /// Refuse a drain that takes down a database or its proxy, unless an annotation accepts that risk.
    /// This is the default
    #[arg(long, requires = "drain", hide = true)]
    no_downtime: bool,
    /// Wait at most this long for --may-drain to say yes, or for the nodes of --drain-order that are
    /// blocked only for now
    #[arg(long, value_name = "DURATION", requires = "drain", value_parser = parse_own_duration)]
    pub(crate) wait: Option<Duration>,
    /// Maximum number of nodes in a wave. Defaults to a third of the nodes
    #[arg(long, value_name = "NODES", requires = "drain_order")]
    wave_size: Option<NonZeroUsize>,
    /// Maximum age of the latest backup. Defaults to 26h
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration)]
    max_backup_age: Option<Duration>,
    /// Maximum time since a kind of fault or a restore last passed. Defaults to 90d
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration)]
    max_test_age: Option<Duration>,
    /// Files or directories with DatabaseProfiles to use in addition to those of the cluster. For
    /// drains, policies in them apply too
    #[arg(long, visible_alias = "profile")]
    policy: Vec<String>,
    /// Time at which to measure ages, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: RisksFormat,
    #[command(flatten)]
    repository: RepositoryArgs,
    #[arg(skip)]
    accepted_risks: Vec<AcceptedRisk>,
    /// Whether `database` was given in the place of a path.
    #[arg(skip)]
    is_named_as_path: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum RisksFormat {
    #[default]
    Text,
    Wide,
    Json,
    Sarif,
    Markdown,
}

/// A value of `--fail-on`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FailOn {
    Severity(Severity),
    Never,
}

fn parse_severity(text: &str) -> Result<FailOn, &'static str> {
    if text.trim() == "never" {
        return Ok(FailOn::Never);
    }
    let severity = Severity::named(text.trim());
    severity.map(FailOn::Severity).ok_or("expected critical, high, medium, low, unknown or never")
}

fn parse_node(text: &str) -> Result<String, &'static str> {
    let text = text.trim();
    let name = text.strip_prefix("node/").unwrap_or(text);
    (!name.is_empty()).then(|| name.to_owned()).ok_or("expected the name of a node")
}

fn parse_domain(text: &str) -> Result<(Domain, String), &'static str> {
    let (kind, name) = text.trim().split_once('/').unwrap_or_default();
    Domain::ALL
        .into_iter()
        .find(|domain| {
            domain.name().eq_ignore_ascii_case(kind.trim_end_matches('s')) && !name.is_empty()
        })
        .map(|domain| (domain, name.to_owned()))
        .ok_or("expected node/NAME, zone/NAME or region/NAME")
}

impl RisksArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let result = self.read_and_write(out);
        match self.database.as_ref().filter(|_| self.is_named_as_path) {
            Some(name) => result.with_context(|| {
                format!("{name} is no file or directory, so it was taken for a database")
            }),
            None => result,
        }
    }

    fn read_and_write(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        ensure!(
            !self.has_paths() || self.cluster.is_absent()?,
            "paths cannot be used with --world, --context or --kubeconfig, expected either files or a cluster"
        );
        if let Some(limit) = self.wait {
            return self.wait_for_answer(limit, out);
        }
        if let Some(base) = &self.base {
            return self.compare(base, out);
        }
        let inputs =
            if self.has_paths() { self.read_repository(None)? } else { vec![self.read()?] };
        let unnamed: Vec<_> = inputs.into_iter().map(|input| (String::new(), input)).collect();
        self.write(&unnamed, &[], out)
    }

    /// Whether it reads manifests, and no cluster.
    pub(crate) fn has_paths(&self) -> bool {
        !self.paths.is_empty()
    }

    fn is_maintenance(&self) -> bool {
        self.is_drain() || !self.lose.is_empty()
    }

    /// Returns the severities that fail the command.
    fn thresholds(&self) -> Vec<Severity> {
        if self.fail_on.is_empty() {
            return vec![Severity::High];
        }

        let severities = self.fail_on.iter().filter_map(|fail_on| match fail_on {
            FailOn::Severity(severity) => Some(*severity),
            FailOn::Never => None,
        });
        severities.collect()
    }

    fn is_drain(&self) -> bool {
        self.drain_order || !self.may_drain.is_empty()
    }

    /// Writes the result for the clusters that were read. The `missing` ones come with their errors.
    pub(crate) fn write(
        &self,
        clusters: &[(String, RiskInput)],
        missing: &[(String, String)],
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let mut gaps: Vec<String> =
            missing.iter().map(|(cluster, error)| in_cluster(cluster, error)).collect();
        for (cluster, input) in clusters {
            gaps.extend(input.gaps.iter().map(|gap| in_cluster(cluster, gap)));
        }
        let failures =
            missing.len() + clusters.iter().map(|(_, input)| input.failures).sum::<usize>();
        let is_fine = if self.is_maintenance() {
            self.conclude(self.answer(clusters, gaps)?, out)?
        } else {
            let report = self.assess(clusters, gaps, !missing.is_empty(), &mut |_, _| true)?;
            self.write_report(&report, out)?;
            !self.thresholds().iter().any(|severity| report.reaches(*severity))
        };
        Ok(Outcome::from_counts(usize::from(!is_fine), failures))
    }

    /// `is_shown` selects among the findings of each input.
    fn assess<'i>(
        &self,
        clusters: &'i [(String, RiskInput)],
        gaps: Vec<String>,
        is_partial: bool,
        is_shown: &mut dyn FnMut(&RiskInput, &mut row::Row<'i>) -> bool,
    ) -> anyhow::Result<RisksReport<'i>> {
        let mut limits = Limits::at(self.now.unwrap_or_else(Timestamp::now));
        limits.backup_age = self.max_backup_age.unwrap_or(limits.backup_age);
        limits.test_age = self.max_test_age.unwrap_or(limits.test_age);
        let inventories: Vec<_> = clusters.iter().map(|(_, input)| &input.inventory).collect();
        let mut report = RisksReport::new(limits, gaps);
        report.accepted_risks.clone_from(&self.accepted_risks);
        let has_names =
            clusters.iter().any(|(_, input)| input.identity.name != clusters[0].1.identity.name);
        let charts: BTreeSet<&String> =
            inventories.iter().flat_map(|inventory| inventory.unread_charts()).collect();
        report.remarks.extend(charts.first().map(|_| {
            format!(
                "charts that were not read, and may install a database by default ({}): {}",
                charts.len(),
                short_list(&charts)
            )
        }));
        let mut errors = Vec::new();
        for ((cluster, input), copies) in
            clusters.iter().zip(linked_copies(&inventories, is_partial))
        {
            match self.select(input) {
                Ok(selected) => {
                    let source = ClusterSource { name: cluster, destination: &input.destination };
                    let mut rows =
                        report.assess(source, &input.inventory, input.runs(), &copies, &selected);
                    rows.retain_mut(|row| is_shown(input, row));
                    report.add(rows, has_names.then(|| input.identity.label()));
                    report.remarks.extend(input.undeployed.clone());
                }
                Err(error) => errors.push(error),
            }
        }
        // A name has to exist in only one of the clusters.
        if errors.len() == clusters.len()
            && let Some(error) = errors.pop()
        {
            return Err(error);
        }
        report.findings.sort_by_key(|row| row.finding.rank());
        Ok(report)
    }

    fn select<'i>(&self, input: &'i RiskInput) -> anyhow::Result<Selected<'i>> {
        let inventory = &input.inventory;
        let mut selected = input.select(self.namespace.as_deref(), self.database.as_deref())?;
        selected.groups.retain(|id, _| self.labels.matches(inventory.group(*id), inventory));
        selected.declared.retain(|(declared, _)| self.labels.matches(&declared.group, inventory));
        let databases =
            selected.groups.keys().filter(|id| inventory.group(**id).database.is_some());
        self.labels.require_match(databases.count() + selected.declared.len())?;
        Ok(selected)
    }

    fn write_report(&self, report: &RisksReport<'_>, out: &mut dyn Write) -> anyhow::Result<()> {
        match self.format {
            RisksFormat::Text | RisksFormat::Wide if self.explain || self.database.is_some() => {
                write_sanitized(out, |out| report.write_explained(out))?;
            }
            // The overview is no table, so it has no header to leave out.
            RisksFormat::Text if self.all || !has_headers() => {
                write_sanitized(out, |out| report.write_columns(out, TableFormat::Text))?;
            }
            RisksFormat::Text => write_sanitized(out, |out| report.write_overview(out))?,
            RisksFormat::Wide => {
                write_sanitized(out, |out| report.write_columns(out, TableFormat::Wide))?;
            }
            RisksFormat::Json => crate::cli::report::write(out, report)?,
            RisksFormat::Sarif => {
                for gap in &report.gaps {
                    print_diagnostic(&format!("the report is incomplete: {gap}"));
                }
                report.to_findings().write(out, CiFormat::Sarif)?;
            }
            RisksFormat::Markdown => {
                let context = serde_json::json!({"risks": report});
                out.write_all(templates::render("reports/risks.md.jinja", &context)?.as_bytes())?;
            }
        }
        Ok(())
    }
}

/// Prefixes a string with the name of its cluster, if it has one.
fn in_cluster(cluster: &str, text: &str) -> String {
    if cluster.is_empty() { text.to_owned() } else { format!("{cluster}: {text}") }
}

/// Whether an argument has the form NAME or NAMESPACE/NAME, and is no path.
fn is_database_name(argument: &str) -> bool {
    argument.splitn(2, '/').all(is_dns_label) && !Path::new(argument).exists()
}

impl HasInputs for RisksArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        if let [only] = &self.paths[..]
            && is_database_name(only)
            && self.database.is_none()
            && self.base.is_none()
            && !self.is_maintenance()
        {
            self.database = self.paths.pop();
            self.is_named_as_path = true;
        }
        self.repository.reports_gaps = true;
        if self.has_paths() {
            return Inputs {
                accepted_risks: Some(&mut self.accepted_risks),
                policies: Some(&mut self.policy),
                repository: Some(&mut self.repository),
                ..Inputs::default()
            };
        }
        Inputs {
            as_of: Some(&mut self.now),
            accepted_risks: Some(&mut self.accepted_risks),
            ..Inputs::of_cluster(&mut self.cluster, Some(&mut self.policy))
        }
    }
}
