//! `firebreak report` in a fleet: one document with an overview, and a part for each cluster.

use std::io::Write;

use jiff::Timestamp;
use serde_json::json;

use super::{Report, ReportArgs, ReportFormat};
use crate::cli::commands::risks::RisksReport;
use crate::cli::inputs::fleet::{Fleet, FleetCommand, Responses};
use crate::cli::report::fleet::label_records;
use crate::cli::report::{self, templates};
use crate::cli::terminal::Outcome;
use crate::model::inventory::Inventory;

/// The lists of records in the JSON report of a period.
const PERIOD_LISTS: [&str; 4] = ["databases", "scenarios", "exemptions", "runs"];
/// The place of the clusters' parts in a template. Escaped text cannot contain it.
const PARTS: &str = "<!-- clusters -->\n";

impl FleetCommand for ReportArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let format = self.format()?;
        let now = self.now.unwrap_or_else(Timestamp::now);
        let mut responses = fleet.read(self, move |args| args.read(now));
        link_risks(&mut responses, now);
        let lists: &[&str] = if self.run.is_some() { &[] } else { &PERIOD_LISTS };
        self.deliver(&render(&responses, lists, format, now)?, now, out)?;
        Ok(responses.outcome(Report::outcome))
    }
}

/// Assesses the risks of each cluster with the replica clusters in the others.
fn link_risks(responses: &mut Responses<Report>, now: Timestamp) {
    let inventories: Vec<_> = responses
        .results
        .iter()
        .filter_map(|(cluster, report)| Some((cluster.clone(), report.inputs.as_ref()?.0.clone())))
        .collect();
    let unread = (inventories.len() < responses.clusters.len())
        .then(|| Inventory::new_unavailable("a cluster was not read"));
    for (cluster, report) in &mut responses.results {
        let Some((inventory, records, destination)) = &report.inputs else {
            continue;
        };
        let others: Vec<_> = inventories
            .iter()
            .filter(|(name, _)| name != cluster)
            .map(|(_, other)| other)
            .chain(&unread)
            .collect();
        let namespace = report.data["namespace"].as_str().unwrap_or_default();
        let mut risks = serde_json::json!(RisksReport::of(
            inventory,
            records,
            namespace,
            now,
            &others,
            destination
        ));
        label_records(&mut risks, &["findings"], cluster);
        report.data["risks"] = risks;
    }
}

fn render(
    responses: &Responses<Report>,
    lists: &[&str],
    format: ReportFormat,
    now: Timestamp,
) -> anyhow::Result<String> {
    let merged = responses.to_json(lists, |report| report.data.clone());
    let template = match format {
        ReportFormat::Html => "reports/fleet.html",
        ReportFormat::Markdown => "reports/fleet.md.jinja",
        ReportFormat::Junit => "reports/fleet.xml",
        ReportFormat::Json => {
            let mut json = Vec::new();
            report::write(&mut json, &merged)?;
            return Ok(String::from_utf8(json)?);
        }
    };
    let mut parts = String::new();
    for (cluster, report) in &responses.results {
        let part = report.render_part(format, Some(cluster))?;
        parts += &if format == ReportFormat::Markdown {
            let title = format!("\n# {}: ", report::formats::markdown::escape_all(cluster));
            part.replacen("# ", &title, 1).replace("\n#", "\n##")
        } else {
            part
        };
    }
    let failures: Vec<_> = responses.failures().collect();
    let context = json!({"clusters": merged["clusters"], "failures": failures, "now": now, "release": env!("CARGO_PKG_VERSION")});
    Ok(templates::render(template, &context)?.replace(PARTS, &parts))
}
