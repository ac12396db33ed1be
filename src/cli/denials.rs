//! `firebreak denials`: lists the requests that were denied, or would have been without Audit mode.

use std::io::Write;
use std::time::Duration;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::calendar::{format_duration, parse_own_duration};
use crate::inputs::cluster::ClusterArgs;
use crate::inputs::fleet::{Fleet, FleetCommand};
use crate::inputs::project::{HasInputs, Inputs};
use crate::inputs::records::{DenialFilter, Records};
use crate::report;
use crate::run::history::HISTORY_PAGE;
use crate::run::spec::history::DenialRecord;
use crate::terminal::Outcome;
use crate::terminal::columns::{columns, qualified};
use crate::terminal::output::TableFormat;
use crate::terminal::sanitize::{print_diagnostic, sanitize_text};

const HEADER: [&str; 9] =
    ["LAST", "COUNT", "RESULT", "USER", "OBJECT", "REASONS", "POLICIES", "FIRST", "MESSAGE"];
/// Number of columns without `-o wide`.
const NARROW: usize = 7;

/// Arguments of `denials`.
#[derive(Debug, Clone, Args)]
pub(super) struct DenialsArgs {
    /// Show the denials of this last period
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration, default_value = "7d")]
    since: Duration,
    /// Show only users whose name contains this text
    #[arg(long)]
    user: Option<String>,
    /// Show only objects in this namespace
    #[arg(long, short)]
    namespace: Option<String>,
    /// Show only denials with this reason, such as QuorumLost
    #[arg(long)]
    reason: Option<String>,
    /// Show only denials by the policy of this name
    #[arg(long, value_name = "NAME")]
    policy: Option<String>,
    /// Show only what was admitted because a policy is in Audit mode
    #[arg(long)]
    audit: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// End of the period, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: TableFormat,
}

/// The denials of one cluster, in both formats.
struct Denials {
    report: Value,
    rows: Vec<[String; 9]>,
    outcome: Outcome,
}

impl DenialsArgs {
    fn read(&self) -> anyhow::Result<Denials> {
        let cluster = self.cluster.for_team(self.namespace.as_deref())?;
        let records = Records::read(&cluster, &[HISTORY_PAGE], "")?;
        if records.pages.is_empty() && !records.gaps.is_empty() {
            bail!("{}", records.gaps.join("; "));
        }
        let now = self.now.unwrap_or_else(Timestamp::now);
        let filter = DenialFilter {
            since: now.checked_sub(self.since).ok(),
            user: self.user.as_deref().unwrap_or_default(),
            namespace: self.namespace.as_deref().unwrap_or_default(),
            reason: self.reason.as_deref().unwrap_or_default(),
            policy: self.policy.as_deref().unwrap_or_default(),
            audit: self.audit.then_some(true),
        };
        let (mut denials, dropped) = records.denials(&filter);
        denials.retain(|it| self.now.is_none() || it.first.0 <= now);
        records.gaps.iter().for_each(|it| print_diagnostic(it));
        if dropped > 0 {
            print_diagnostic(&format!(
                "{dropped} more requests were denied on days whose history was full"
            ));
        }
        Ok(Denials {
            report: json!({"version": report::VERSION, "since": filter.since, "oldest": records.first_denial(),
                "dropped": dropped, "denials": denials}),
            rows: denials
                .into_iter()
                .map(|denial| self.format.cells(row(denial), NARROW))
                .collect(),
            outcome: Outcome::from_counts(0, records.gaps.len()),
        })
    }

    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Denials { report, mut rows, outcome } = self.read()?;
        match self.format {
            TableFormat::Json => report::write(out, &report)?,
            TableFormat::Text | TableFormat::Wide
                if rows.is_empty() && outcome != Outcome::Fine =>
            {
                writeln!(out, "no denials found in what could be read")?;
            }
            TableFormat::Text | TableFormat::Wide if rows.is_empty() => {
                writeln!(out, "no denials found in the last {}", format_duration(self.since))?;
            }
            TableFormat::Text | TableFormat::Wide => {
                rows.insert(0, self.format.cells(HEADER, NARROW).map(str::to_owned));
                write!(out, "{}", sanitize_text(&columns(&rows)))?;
            }
        }
        Ok(outcome)
    }
}

fn row(denial: &DenialRecord) -> [String; 9] {
    [
        format!("{:.0}", denial.last.0),
        denial.count.to_string(),
        if denial.audit { "WouldBeDenied" } else { "Denied" }.to_owned(),
        denial.user.clone(),
        format!("{} {}", denial.kind, qualified(&denial.namespace, &denial.name)),
        denial.reasons.join(","),
        denial.policies.join(","),
        format!("{:.0}", denial.first.0),
        denial.message.clone(),
    ]
}

impl HasInputs for DenialsArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_cluster(&mut self.cluster, None)
    }
}

impl FleetCommand for DenialsArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.format {
            TableFormat::Json => fleet.print_json(self, Self::run, &["denials"], out),
            TableFormat::Text | TableFormat::Wide => fleet
                .print_table(
                    self,
                    Self::read,
                    self.format.cells(HEADER, NARROW),
                    |denials| denials.rows.clone(),
                    out,
                )?
                .conclude(|denials| denials.outcome, out),
        }
    }
}
