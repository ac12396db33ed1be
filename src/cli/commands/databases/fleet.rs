//! `firebreak databases` in a fleet, where replica clusters are shown with their sources.

use std::io::Write;
use std::sync::{Arc, Mutex, PoisonError};

use serde::Serialize;
use serde_json::json;

use super::report::DatabasesReport;
use super::{DatabasesArgs, text};
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::report;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::{columns, qualified};
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{sanitize_text, write_sanitized};
use crate::model::inventory::{GroupId, Inventory};

/// A CloudNativePG replica cluster. Its JSON form is a stable API.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReplicaReport {
    #[serde(flatten)]
    replica: DatabaseName,
    /// `None` unless exactly one database of the clusters that were read matches.
    source: Option<DatabaseName>,
    /// Name of the source in the replica's `spec.externalClusters`.
    external_cluster: String,
}

#[derive(Serialize)]
struct DatabaseName {
    cluster: String,
    namespace: String,
    name: String,
}

/// Returns the replica clusters in these named clusters.
pub(crate) fn replicas(clusters: &[(&str, &Inventory)]) -> Vec<ReplicaReport> {
    let name = |(index, id): (usize, GroupId)| {
        let (cluster, inventory) = clusters[index];
        let group = inventory.group(id);
        DatabaseName {
            cluster: cluster.to_owned(),
            namespace: group.namespace.to_string(),
            name: group.name.to_string(),
        }
    };
    let inventories: Vec<&Inventory> = clusters.iter().map(|(_, inventory)| *inventory).collect();
    Inventory::replica_links(&inventories)
        .into_iter()
        .map(|link| ReplicaReport {
            replica: name(link.replica),
            source: link.source.map(name),
            external_cluster: link.source_name,
        })
        .collect()
}

fn replica_table(replicas: &[ReplicaReport]) -> String {
    let mut rows = vec![["CLUSTER", "REPLICA", "SOURCE"].map(str::to_owned)];
    for ReplicaReport { replica, source, external_cluster } in replicas {
        let source = match source {
            Some(source) => format!("{}/{} in {}", source.namespace, source.name, source.cluster),
            None => format!("unknown (external cluster {external_cluster})"),
        };
        rows.push([replica.cluster.clone(), qualified(&replica.namespace, &replica.name), source]);
    }
    columns(&rows)
}

/// Returns the replica clusters of which the replica or the source is in a report.
fn listed_replicas(
    inventories: &[(String, Inventory)],
    reports: &[(String, DatabasesReport)],
) -> Vec<ReplicaReport> {
    let is_listed = |wanted: &DatabaseName| {
        reports
            .iter()
            .filter(|(cluster, _)| *cluster == wanted.cluster)
            .flat_map(|(_, report)| &report.databases)
            .any(|database| database.namespace == wanted.namespace && database.name == wanted.name)
    };
    let mut clusters: Vec<_> =
        inventories.iter().map(|(name, inventory)| (name.as_str(), inventory)).collect();
    clusters.sort_by_key(|(name, _)| *name);
    let mut replicas = replicas(&clusters);
    replicas.retain(|link| is_listed(&link.replica) || link.source.as_ref().is_some_and(is_listed));
    replicas
}

impl FleetCommand for DatabasesArgs {
    const READS_REPOSITORIES: bool = true;

    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        // A cluster that lacks the selected database can still have its source or its replica.
        let inventories = Arc::new(Mutex::new(Vec::new()));
        let collected = Arc::clone(&inventories);
        let read = move |args: &Self| {
            let cluster = args.cluster.live.context.clone().unwrap_or_default();
            let inventory = args.read()?;
            let report = args.report(&inventory);
            collected.lock().unwrap_or_else(PoisonError::into_inner).push((cluster, inventory));
            report
        };
        let responses = match (self.format, &self.name) {
            (TableFormat::Json, _) => fleet.read(self, read),
            (TableFormat::Text | TableFormat::Wide, None) => fleet.print_table(
                self,
                read,
                text::header(self.format),
                |report| {
                    report
                        .databases
                        .iter()
                        .map(|database| text::row(database, self.format))
                        .collect()
                },
                out,
            )?,
            (TableFormat::Text | TableFormat::Wide, Some(_)) => {
                let explain = move |args: &Self, out: &mut dyn Write| {
                    let report = read(args)?;
                    write_sanitized(out, |out| text::explain(out, &report))?;
                    Ok(report)
                };
                fleet.print_text(self, explain, out)?
            }
        };
        let replicas = listed_replicas(
            &inventories.lock().unwrap_or_else(PoisonError::into_inner),
            &responses.results,
        );
        if self.format == TableFormat::Json {
            let mut merged = responses.to_json(&["databases"], |report| json!(report));
            merged["replicas"] = json!(replicas);
            report::write(out, &fleet.with_totals(merged))?;
            return Ok(responses.outcome(|_| Outcome::Fine));
        }
        if !replicas.is_empty() {
            write!(out, "\n{}", sanitize_text(&replica_table(&replicas)))?;
        }
        responses.conclude(|_| Outcome::Fine, out)
    }
}
