//! `firebreak denials`: lists the requests that were denied, or would have been without Audit mode.

use std::io::Write;
use std::time::Duration;

use anyhow::{bail, ensure};
use clap::Args;
use jiff::Timestamp;
use kube::Client;
use serde_json::{Value, json};

use crate::api::history::DenialRecord;
use crate::api::history::intervention::Intervention;
use crate::api::policy::POLICY;
use crate::base::calendar::{format_duration, parse_own_duration};
use crate::base::object::Object;
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::lookup::{require_name, require_namespace};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::records::{DenialFilter, Records};
use crate::cli::report;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::{has_headers, qualified, table};
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::guard::policy::{Reason, built_in_policy, did_you_mean, nearest};
use crate::run::history::HISTORY_PAGE;

const HEADER: [&str; 9] =
    ["LAST", "COUNT", "RESULT", "USER", "OBJECT", "REASONS", "POLICIES", "FIRST", "MESSAGE"];
/// Number of columns without `-o wide`.
const NARROW: usize = 7;

/// Arguments of `denials`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct DenialsArgs {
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
    /// List the overrides, what they admitted, and the stops of chaos instead, each with its user and reason
    #[arg(long, conflicts_with_all = ["reason", "policy", "audit"])]
    interventions: bool,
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
    /// What was searched.
    searched: String,
}

impl DenialsArgs {
    fn read(&self) -> anyhow::Result<Denials> {
        let cluster = self.cluster.for_team_records(self.namespace.as_deref())?;
        let namespace = self.namespace.as_deref().unwrap_or_default();
        let records = Records::read(&cluster, &[HISTORY_PAGE], namespace)?;
        if records.lacks_denials() {
            bail!("{}", records.gaps.join("; "));
        }
        let now = self.now.unwrap_or_else(Timestamp::now);
        let filter = DenialFilter {
            since: now.checked_sub(self.since).ok(),
            user: self.user.as_deref().unwrap_or_default(),
            namespace,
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
        let mut searched = describe(&cluster, &records)?;
        if denials.is_empty() && cluster.world.is_empty() && cluster.live.team().is_none() {
            let check = async |client| Box::pin(self.check_filters(&client)).await;
            searched += cluster.live.try_with_client(check)?;
        }
        Ok(Denials {
            report: json!({"version": report::VERSION, "searched": searched, "since": filter.since, "oldest": records.first_denial(),
                "dropped": dropped, "denials": denials}),
            rows: denials
                .into_iter()
                .map(|denial| self.format.cells(row(denial), NARROW))
                .collect(),
            outcome: Outcome::from_counts(0, records.gaps.len()),
            searched,
        })
    }

    /// Fails for a filter that is misspelt. Returns a clause if `--audit` can match nothing new.
    async fn check_filters(&self, client: &Client) -> anyhow::Result<&'static str> {
        require_namespace(client, self.namespace.as_deref()).await?;
        // A rule may have a reason of its own, so only a near miss is a mistake.
        let reasons = Reason::ALL.iter().map(|reason| reason.name());
        if let Some(reason) = self.reason.as_deref()
            && reasons.clone().all(|known| known != reason)
        {
            if let Some(known) = nearest(reason, reasons) {
                bail!("no denial has the reason {reason:?}{}", did_you_mean(Some(known)));
            }
            print_diagnostic(&format!(
                "note: {reason:?} is none of the reasons that `firebreak explain reasons` lists"
            ));
        }
        let kind = firebreak_ref(POLICY, "", "");
        let stored = self.policy.as_deref().filter(|name| built_in_policy(name).is_none());
        let policies = require_name(client, &kind, "policy", stored).await?;
        let is_audit = |policy: &Object| {
            let spec = &policy.value()["spec"];
            spec["enforcement"] == "Audit" || spec["deletions"]["enforcement"] == "Audit"
        };
        let lacks_audit = policies.is_some_and(|policies| !policies.iter().any(is_audit));
        Ok(if self.audit && lacks_audit { ", where no policy is in Audit mode" } else { "" })
    }

    fn list_interventions(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let records = Records::read(&self.cluster, &[HISTORY_PAGE], "")?;
        ensure!(records.gaps.is_empty(), "{}", records.gaps.join("; "));
        let since = self.now.unwrap_or_else(Timestamp::now).checked_sub(self.since).ok();
        let mut all: Vec<&Intervention> =
            records.admitted.iter().flat_map(|page| &page.interventions).collect();
        all.retain(|Intervention { time, user, namespaces, .. }| {
            Some(time.0) >= since
                && self.now.is_none_or(|now| time.0 <= now)
                && self.user.iter().all(|wanted| user.contains(wanted))
                && self
                    .namespace
                    .iter()
                    .all(|wanted| namespaces.is_empty() || namespaces.contains(wanted))
        });
        all.sort_by_key(|record| std::cmp::Reverse(record.time));
        if self.format == TableFormat::Json {
            report::write(
                out,
                &json!({"version": report::VERSION, "since": since, "interventions": all}),
            )?;
        } else if all.is_empty() {
            writeln!(
                out,
                "no overrides, stops or removed guards are on record for the last {}",
                format_duration(self.since)
            )?;
        } else {
            let mut rows = vec![["TIME", "USER", "OBJECT", "EFFECT", "REASON"].map(str::to_owned)];
            rows.extend(all.into_iter().cloned().map(|record| {
                [
                    format!("{:.0}", record.time.0),
                    record.user,
                    record.object,
                    record.effect,
                    record.reason,
                ]
            }));
            write!(out, "{}", sanitize_text(&table(&rows)))?;
        }
        Ok(Outcome::Fine)
    }

    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.interventions {
            return self.list_interventions(out);
        }
        let Denials { report, mut rows, outcome, searched } = self.read()?;
        match self.format {
            TableFormat::Json => report::write(out, &report)?,
            TableFormat::Text | TableFormat::Wide if rows.is_empty() && !has_headers() => {}
            TableFormat::Text | TableFormat::Wide
                if rows.is_empty() && outcome != Outcome::Fine =>
            {
                writeln!(out, "no denials found in what could be read")?;
            }
            TableFormat::Text | TableFormat::Wide if rows.is_empty() => {
                let since = format_duration(self.since);
                let kind = if self.audit { "audited denials" } else { "denials" };
                writeln!(
                    out,
                    "no {kind} found in the last {since}, among {}; dry runs are not recorded",
                    sanitize_text(&searched)
                )?;
            }
            TableFormat::Text | TableFormat::Wide => {
                rows.insert(0, self.format.cells(HEADER, NARROW).map(str::to_owned));
                write!(out, "{}", sanitize_text(&table(&rows)))?;
            }
        }
        Ok(outcome)
    }
}

/// Describes the records that are searched.
fn describe(cluster: &ClusterArgs, records: &Records) -> anyhow::Result<String> {
    let count: usize = records.pages.iter().map(|page| page.denials.len()).sum();
    let source =
        if cluster.world.is_empty() { cluster.live.describe()? } else { cluster.world.join(", ") };
    Ok(format!("{count} on record in {source}"))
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
        Inputs { as_of: Some(&mut self.now), ..Inputs::of_cluster(&mut self.cluster, None) }
    }
}

impl FleetCommand for DenialsArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match self.format {
            TableFormat::Json if self.interventions => {
                fleet.print_json(self, Self::run, &["interventions"], out)
            }
            _ if self.interventions => {
                fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out)
            }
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
