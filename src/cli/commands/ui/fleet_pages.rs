//! The data of the pages that can span clusters: the overview, the risks and the coverage grid.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::clusters::Cluster;
use super::params::{PAGE_SIZE, PROSE_PAGE_SIZE, Params};
use super::problem::Problem;
use super::server::Console;
use super::source::Snapshot;
use super::{chaos, databases};
use crate::admit::suite::grid;
use crate::api::experiment::suite::{ExperimentSuiteStatus, ProofState};
use crate::cli::commands::databases::fleet::replicas;
use crate::cli::commands::risks::RisksReport;
use crate::model::inventory::Inventory;
use crate::risk::Level;

/// The states of a database in a suite, worst first.
const STATES: [ProofState; 6] = [
    ProofState::Failing,
    ProofState::CannotRun,
    ProofState::Running,
    ProofState::Due,
    ProofState::Waiting,
    ProofState::Proven,
];

/// A suite of one cluster.
struct SuiteView {
    name: String,
    /// The error if the suite is invalid.
    status: Result<ExperimentSuiteStatus, String>,
}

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

    fn risks(&self, all: &[Self]) -> Option<RisksReport<'_>> {
        let snapshot = self.snapshot.as_ref()?;
        let unread = Inventory::new_unavailable("a cluster was not read");
        let others: Vec<&Inventory> = all
            .iter()
            .filter(|other| other.cluster.name != self.cluster.name)
            .map(|other| other.inventory().unwrap_or(&unread))
            .collect();
        let namespace = snapshot.team.as_deref().unwrap_or_default();
        Some(RisksReport::of(
            &snapshot.view.inventory,
            &snapshot.records,
            namespace,
            snapshot.now,
            &others,
            &snapshot.destination,
        ))
    }

    /// Returns the suites, or the reason why they are unknown.
    fn suites(&self) -> Result<Vec<SuiteView>, String> {
        let (source, snapshot) =
            self.cluster.source.get().zip(self.snapshot.as_ref()).ok_or_else(|| self.outage())?;
        let suites = source.suites()?.into_iter().map(|suite| SuiteView {
            name: suite.reference().name.clone(),
            status: grid(&suite, &snapshot.view.inventory, &snapshot.view.policies, snapshot.now),
        });
        Ok(suites.collect())
    }

    fn describe_suite(&self, suite: &SuiteView) -> Value {
        let mut record = match &suite.status {
            Ok(status) => json!(status),
            Err(error) => json!({"error": error}),
        };
        record["name"] = json!(suite.name);
        self.label(record)
    }

    fn describe_gap(&self, message: &str) -> Value {
        self.label(json!({"message": message}))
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

fn overview(views: &[ClusterView<'_>], _: &Params) -> Value {
    let rows = views.iter().filter(|view| view.is_shown).map(|view| {
        let source = view.cluster.source.get();
        let counts = view.snapshot.as_ref().map(|snapshot| {
            let inventory = &snapshot.view.inventory;
            let live = chaos::rows(snapshot);
            let suites: Option<Vec<Value>> = view.suites().ok().map(|suites| suites.iter().map(|suite| view.describe_suite(suite)).collect());
            json!({
                "databases": databases::all(inventory).count(),
                "degraded": databases::all(inventory).filter(|(_, group)| databases::is_degraded(group, inventory)).count(),
                "chaos": live.len(), "breached": live.iter().filter(|row| row.has_breaches()).count(),
                "runs": chaos::open_runs(snapshot).count(),
                "stops": snapshot.stops.len(), "team": snapshot.team,
                "risks": view.risks(views).map(|report| report.summary),
                "suites": suites,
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
    let mut rows = Vec::new();
    let mut gaps = Vec::new();
    for view in views.iter().filter(|view| view.is_shown) {
        let Some(report) = view.risks(views) else {
            gaps.push(view.describe_gap(&view.outage()));
            continue;
        };
        gaps.extend(report.gaps.iter().map(|gap| view.describe_gap(gap)));
        rows.extend(report.findings.into_iter().map(|row| (view, row)));
    }
    let mut counts = BTreeMap::<&str, usize>::new();
    let mut reasons = BTreeSet::new();
    for (_, row) in &rows {
        *counts.entry(row.finding.level().name()).or_default() += 1;
        reasons.insert(row.finding.reason.name());
    }
    rows.retain(|(view, row)| {
        params.finds(&[&view.cluster.name, &row.group.namespace, &row.group.name])
            && params.allows("severity", row.finding.level().name())
            && params.allows("reason", row.finding.reason.name())
    });
    rows.sort_by_key(|(_, row)| row.finding.level());
    let levels: Vec<&str> = Level::all().map(Level::name).collect();
    json!({"levels": levels, "counts": counts, "reasons": reasons, "gaps": gaps,
        "list": params.page(&rows, PROSE_PAGE_SIZE, |(view, row)| view.label(json!(row)))})
}

fn coverage(views: &[ClusterView<'_>], params: &Params) -> Value {
    let mut suites = Vec::new();
    let mut rows = Vec::new();
    let mut gaps = Vec::new();
    for view in views.iter().filter(|view| view.is_shown) {
        let own = view.suites().inspect_err(|message| gaps.push(view.describe_gap(message)));
        for mut suite in own.unwrap_or_default() {
            let databases =
                suite.status.as_mut().map(|status| std::mem::take(&mut status.databases));
            let shown = databases.unwrap_or_default().into_iter().filter(|database| {
                params.finds(&[&view.cluster.name, &database.namespace, &database.name])
                    && params.allows("state", &format!("{:?}", database.state))
            });
            rows.extend(shown.map(|database| (suites.len(), database)));
            suites.push(view.describe_suite(&suite));
        }
    }
    rows.sort_by_key(|(_, database)| STATES.iter().position(|state| *state == database.state));
    json!({"suites": suites, "gaps": gaps,
        "list": params.page(&rows, PAGE_SIZE, |(index, row)| json!({"suite": index, "database": row}))})
}
