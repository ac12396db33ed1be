//! The data of the pages that can span clusters: the overview, the risks and the coverage grid.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::clusters::Cluster;
use super::params::Params;
use super::problem::Problem;
use super::server::Console;
use super::source::Snapshot;
use super::{chaos, databases};
use crate::admit::suite::grid;
use crate::inventory::Inventory;
use crate::report::databases::fleet::replicas;
use crate::report::risks::report_of;

const PAGE_SIZE: usize = 50;
/// Worst first.
const SEVERITIES: [&str; 5] = ["Critical", "High", "Medium", "Low", "Unknown"];
/// The states of a database in a suite, worst first.
const STATES: [&str; 6] = ["Failing", "CannotRun", "Running", "Due", "Waiting", "Proven"];

/// The data of one cluster at the time of a request.
struct ClusterView<'a> {
    cluster: &'a Cluster,
    /// Prefix of the links to its pages.
    link: String,
    is_shown: bool,
    /// `None` unless its databases are known and current.
    snapshot: Option<Snapshot>,
    problems: Vec<Problem>,
}

/// Returns the data of the page `name` for the `selected` cluster, or else for all.
pub(super) fn page(
    console: &Console,
    selected: Option<usize>,
    name: &str,
    params: &Params,
) -> Option<Value> {
    let render = match name {
        "clusters" => overview,
        "risks" => risks,
        "coverage" => coverage,
        _ => return None,
    };
    let views = console.clusters.iter().enumerate().map(|(index, cluster)| {
        let (problems, snapshot) = match cluster.snapshot() {
            Ok(snapshot) => (snapshot.problems.clone(), Some(snapshot)),
            Err(problem) => (vec![problem], None),
        };
        ClusterView {
            cluster,
            link: if selected.is_none() { format!("{index}/") } else { String::new() },
            is_shown: selected.is_none_or(|selected| selected == index),
            snapshot: snapshot.filter(|snapshot| {
                snapshot.view.inventory.unavailable().is_none()
                    && !snapshot.problems.iter().any(Problem::is_outage)
            }),
            problems,
        }
    });
    Some(render(&views.collect::<Vec<_>>(), params))
}

impl ClusterView<'_> {
    fn inventory(&self) -> Option<&Inventory> {
        Some(&self.snapshot.as_ref()?.view.inventory)
    }

    fn risks(&self, all: &[Self]) -> Option<Value> {
        let snapshot = self.snapshot.as_ref()?;
        let unread = Inventory::new_unavailable("a cluster was not read");
        let others: Vec<&Inventory> = all
            .iter()
            .filter(|other| other.cluster.name != self.cluster.name)
            .map(|other| other.inventory().unwrap_or(&unread))
            .collect();
        let namespace = snapshot.team.as_deref().unwrap_or_default();
        Some(report_of(
            &snapshot.view.inventory,
            &snapshot.records,
            namespace,
            snapshot.now,
            &others,
        ))
    }

    /// Returns the status of each suite with its name, or the reason why they are unknown.
    fn suites(&self) -> Result<Vec<Value>, String> {
        let (source, snapshot) =
            self.cluster.source.get().zip(self.snapshot.as_ref()).ok_or_else(|| self.outage())?;
        let suites = source.suites()?.into_iter().map(|suite| {
            let mut status =
                match grid(&suite, &snapshot.view.inventory, &snapshot.view.policies, snapshot.now)
                {
                    Ok(status) => json!(status),
                    Err(error) => json!({"error": error}),
                };
            status["name"] = json!(suite.reference().name);
            self.label(status)
        });
        Ok(suites.collect())
    }

    fn outage(&self) -> String {
        self.problems
            .first()
            .map_or("its databases are unknown", |problem| &problem.message)
            .to_owned()
    }

    fn label(&self, mut record: Value) -> Value {
        record["cluster"] = json!(self.cluster.name);
        record["link"] = json!(self.link);
        record
    }
}

fn text<'v>(record: &'v Value, key: &str) -> &'v str {
    record[key].as_str().unwrap_or_default()
}

fn take_list(record: &mut Value, key: &str) -> Vec<Value> {
    record[key].as_array_mut().map(std::mem::take).unwrap_or_default()
}

fn overview(views: &[ClusterView<'_>], _: &Params) -> Value {
    let rows = views.iter().filter(|view| view.is_shown).map(|view| {
        let source = view.cluster.source.get();
        let counts = view.snapshot.as_ref().map(|snapshot| {
            let inventory = &snapshot.view.inventory;
            let live = chaos::rows(snapshot);
            json!({
                "databases": databases::all(inventory).count(),
                "degraded": databases::all(inventory).filter(|(_, group)| databases::is_degraded(group, inventory)).count(),
                "chaos": live.len(), "breached": live.iter().filter(|row| row.has_breaches()).count(),
                "runs": chaos::open_runs(snapshot).count(),
                "stops": snapshot.stops.len(), "team": snapshot.team,
                "risks": view.risks(views).map(|mut report| report["summary"].take()),
                "suites": view.suites().ok(),
            })
        });
        view.label(json!({"problems": view.problems, "counts": counts, "hasPages": source.is_some(),
            "enforcement": view.cluster.enforcement()}))
    });
    let inventories: Vec<_> = views
        .iter()
        .filter_map(|view| Some((view.cluster.name.as_str(), view.inventory()?)))
        .collect();
    json!({"clusters": rows.collect::<Vec<_>>(), "replicas": replicas(&inventories)})
}

fn risks(views: &[ClusterView<'_>], params: &Params) -> Value {
    fn level(finding: &Value) -> &str {
        if finding["accepted"].is_null() { text(finding, "severity") } else { "Accepted" }
    }
    let mut findings = Vec::new();
    let mut gaps = Vec::new();
    for view in views.iter().filter(|view| view.is_shown) {
        let mut report = view.risks(views).unwrap_or_else(|| json!({"gaps": [view.outage()]}));
        findings.extend(
            take_list(&mut report, "findings").into_iter().map(|finding| view.label(finding)),
        );
        gaps.extend(
            take_list(&mut report, "gaps").iter().map(|gap| view.label(json!({"message": gap}))),
        );
    }
    let mut counts = BTreeMap::<&str, usize>::new();
    let mut reasons = BTreeSet::new();
    let mut shown = Vec::new();
    for finding in &findings {
        *counts.entry(level(finding)).or_default() += 1;
        reasons.insert(text(finding, "reason"));
        if params.finds(&["cluster", "namespace", "name"].map(|key| text(finding, key)))
            && params.allows("severity", level(finding))
            && params.allows("reason", text(finding, "reason"))
        {
            shown.push(finding);
        }
    }
    shown.sort_by_cached_key(|finding| {
        SEVERITIES
            .iter()
            .position(|severity| *severity == level(finding))
            .unwrap_or(SEVERITIES.len())
    });
    json!({"counts": counts, "reasons": reasons, "gaps": gaps,
        "list": params.page(&shown, PAGE_SIZE, |finding| json!(finding))})
}

fn coverage(views: &[ClusterView<'_>], params: &Params) -> Value {
    let mut suites = Vec::new();
    let mut rows = Vec::new();
    let mut gaps = Vec::new();
    for view in views.iter().filter(|view| view.is_shown) {
        match view.suites() {
            Ok(own) => suites.extend(own),
            Err(message) => gaps.push(view.label(json!({"message": message}))),
        }
    }
    for (index, suite) in suites.iter_mut().enumerate() {
        rows.extend(take_list(suite, "databases").into_iter().map(|row| (index, row)));
    }
    rows.retain(|(index, row)| {
        params.finds(&[text(&suites[*index], "cluster"), text(row, "namespace"), text(row, "name")])
            && params.allows("state", text(row, "state"))
    });
    rows.sort_by_cached_key(|(_, row)| {
        STATES.iter().position(|state| *state == text(row, "state"))
    });
    json!({"suites": suites, "gaps": gaps,
        "list": params.page(&rows, PAGE_SIZE, |(index, row)| json!({"suite": index, "database": row}))})
}
