//! The table of databases, the page of one, and the drawing of a database or workload.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::chaos::{self, DatabaseChaos};
use super::params::{PAGE_SIZE, Params};
use super::restore;
use super::source::{Snapshot, Source};
use crate::api::experiment::status::RunOutcome;
use crate::cli::commands::backups::default_rule;
use crate::cli::commands::backups::report::DatabaseBackups;
use crate::cli::commands::databases::report::DatabaseReport;
use crate::cli::commands::report::coverage::LastResult;
use crate::cli::commands::risks::RisksReport;
use crate::cli::commands::status::chaos::rows as chaos_rows;
use crate::cli::report::outage::OutageReport;
use crate::guard::policy::Enforcement;
use crate::model::assessment::Start;
use crate::model::assessment::{Assessment, Health, Loss};
use crate::model::inventory::{Group, GroupId, Inventory, PodId, Writer};
use crate::risk::Coverage;
use crate::risk::{Reason, Severity};

const MAX_RECENT_RUNS: usize = 5;
const MAX_FINDINGS: usize = 5;
const MAX_DRAWN_MEMBERS: usize = 24;

/// The pods that a chaos object can hit, and those of its worst case.
#[derive(Clone, Copy, Default)]
pub(super) struct Marks<'a> {
    /// Ascending.
    pub(super) candidates: &'a [PodId],
    pub(super) worst: &'a [PodId],
}

/// Returns the members that are known to be primaries.
pub(super) fn leaders(group: &Group) -> &[PodId] {
    match group.database.as_ref().map(|database| &database.writer) {
        Some(Writer::Known(leaders)) => leaders,
        Some(Writer::Any { .. } | Writer::Unknown { .. }) | None => &[],
    }
}

/// Describes a group, with its members by zone.
pub(super) fn drawing(
    group: &Group,
    inventory: &Inventory,
    marks: Marks<'_>,
    now: Timestamp,
) -> Value {
    // Once a primary is down, a failover may be under way, and it is only the probable one.
    let fallen = Health::of(inventory, group).and_then(Health::fallen_primary);
    let leaders: Vec<PodId> = leaders(group).iter().copied().chain(fallen).collect();
    let mut members = group.members.clone();
    members.sort_by_key(|id| {
        (!marks.worst.contains(id), !leaders.contains(id), inventory.pod(*id).healthy)
    });
    members.truncate(MAX_DRAWN_MEMBERS);
    members.sort_unstable();
    let mut zones = BTreeMap::<&str, Vec<Value>>::new();
    for id in &members {
        let pod = inventory.pod(*id);
        let zone = pod.node.map_or("", |it| &inventory.node(it).zone);
        zones.entry(zone).or_default().push(json!({
            "name": &*pod.name, "node": &*pod.node_name, "healthy": pod.healthy, "leader": leaders.contains(id),
            "candidate": marks.candidates.binary_search(id).is_ok(), "worst": marks.worst.contains(id),
        }));
    }
    let zones = zones.into_iter().map(|(name, members)| json!({"name": name, "members": members}));
    json!({
        "kind": &*group.kind, "namespace": &*group.namespace, "name": &*group.name, "unit": &*group.unit,
        "size": group.size, "healthy": healthy(group, inventory), "hidden": group.members.len() - members.len(),
        "missing": (group.size as usize).saturating_sub(group.members.len()),
        "zones": zones.collect::<Vec<_>>(), "database": DatabaseReport::new(group, inventory, now),
    })
}

fn healthy(group: &Group, inventory: &Inventory) -> u32 {
    group.members.iter().map(|id| u32::from(inventory.pod(*id).healthy)).sum()
}

pub(super) fn is_degraded(group: &Group, inventory: &Inventory) -> bool {
    Health::of(inventory, group).is_some_and(Health::needs_attention)
}

/// Returns the databases that are degraded, and those with a backup problem, each with what is wrong.
pub(super) fn troubles(snapshot: &Snapshot) -> [Vec<Value>; 2] {
    let (inventory, now) = (&*snapshot.view.inventory, snapshot.now);
    let mut degraded = Vec::new();
    let mut unprotected = Vec::new();
    for (_, group) in all(inventory) {
        let describe = |title: &str, message: &str| {
            json!({"id": full_name(group), "namespace": &*group.namespace, "name": &*group.name,
                "unit": &*group.unit, "title": title, "message": message})
        };
        if let Some(outage) = OutageReport::of(inventory, group, now, &snapshot.destination) {
            let mut trouble = describe("Not serving", &outage.summary);
            trouble["isDown"] = true.into();
            trouble["outage"] = json!(outage);
            degraded.push(trouble);
        } else if let Some(health) =
            Health::of(inventory, group).filter(|health| health.needs_attention())
        {
            let problem = health.problem().unwrap_or_else(|| health.describe_members());
            degraded.push(describe("Degraded", &problem));
        }

        let backups = Assessment::of_data(inventory, group, now).map(|database| {
            DatabaseBackups::new(database, default_rule(), inventory, &snapshot.destination)
        });
        if let Some(problem) = backups.as_ref().and_then(|backups| backups.problems.first()) {
            unprotected.push(describe(problem.finding, &problem.message));
        }
    }

    degraded.sort_by_key(|trouble| trouble["isDown"] != true);
    [degraded, unprotected]
}

pub(super) fn all(inventory: &Inventory) -> impl Iterator<Item = (GroupId, &Group)> {
    inventory.groups().filter(|(_, it)| it.database.is_some() && !it.is_scratch)
}

/// Returns `KIND/NAMESPACE/NAME`, followed by `/UNIT` if there is one.
pub(super) fn full_name(group: &Group) -> String {
    let separator = if group.unit.is_empty() { "" } else { "/" };
    format!("{}/{}/{}{separator}{}", group.kind, group.namespace, group.name, group.unit)
}

/// Finds a database by its full name, or else by `NAMESPACE/NAME`.
pub(super) fn find<'i>(inventory: &'i Inventory, name: &str) -> Option<(GroupId, &'i Group)> {
    let short = name.split_once('/');
    all(inventory).find(|(_, group)| full_name(group) == name).or_else(|| {
        all(inventory).find(|(_, group)| short == Some((&*group.namespace, &*group.name)))
    })
}

type WorstRisks = BTreeMap<GroupId, (Severity, Reason)>;

fn risks(snapshot: &Snapshot) -> RisksReport<'_> {
    let namespace = snapshot.team.as_deref().unwrap_or_default();
    RisksReport::of(
        &snapshot.view.inventory,
        &snapshot.records,
        namespace,
        snapshot.now,
        &[],
        &snapshot.destination,
    )
}

/// Returns the first finding that the Risks page lists for each database.
fn worst_risks(report: &RisksReport<'_>) -> WorstRisks {
    let open =
        report.findings.iter().filter(|row| row.finding.accepted.is_none() && !row.is_declared);
    let mut worst = WorstRisks::new();
    for finding in open.map(|row| &row.finding) {
        worst.entry(finding.group).or_insert((finding.severity, finding.reason));
    }
    worst
}

/// The facts by which databases are filtered and sorted.
struct Row<'s> {
    group: &'s Group,
    is_down: bool,
    is_degraded: bool,
    /// Number of members that are missing or not ready.
    down: u32,
    may_lose: u32,
    is_under_chaos: bool,
    backups: Option<DatabaseBackups>,
    /// The severity and the reason of its worst finding that is not accepted.
    worst_risk: Option<(Severity, Reason)>,
    results: Vec<LastResult<'s>>,
    passed: usize,
    failed: usize,
}

impl<'s> Row<'s> {
    fn new(
        id: GroupId,
        snapshot: &'s Snapshot,
        coverage: &Coverage<'s>,
        is_under_chaos: bool,
        risks: &WorstRisks,
    ) -> Self {
        let inventory = &*snapshot.view.inventory;
        let group = inventory.group(id);
        let results = coverage.last_results(id, inventory);
        let runs = results.iter().filter_map(|result| result.run);
        let (passed, failed): (Vec<_>, Vec<_>) =
            runs.partition(|run| run.outcome == Some(RunOutcome::Passed));
        Self {
            group,
            is_down: Health::of(inventory, group).is_some_and(Health::is_down),
            is_degraded: is_degraded(group, inventory),
            down: group.size.saturating_sub(healthy(group, inventory)),
            may_lose: Health::of(inventory, group).map_or(0, Health::spare_members),
            is_under_chaos,
            worst_risk: risks.get(&id).copied(),
            backups: Assessment::of_data(inventory, group, snapshot.now).map(|database| {
                DatabaseBackups::new(database, default_rule(), inventory, &snapshot.destination)
            }),
            results,
            passed: passed.len(),
            failed: failed.len(),
        }
    }

    fn has_backup_problems(&self) -> bool {
        self.backups.as_ref().is_some_and(DatabaseBackups::has_problems)
    }

    fn last_backup(&self) -> Option<Timestamp> {
        self.backups.as_ref()?.last_backup
    }

    /// Orders by what needs attention now, and then by what is known to be broken.
    fn severity(&self) -> impl Ord + use<> {
        let down = if self.is_degraded { self.down + 1 } else { 0 };
        (
            self.is_down,
            down,
            self.is_under_chaos,
            Reverse(self.risk_rank()),
            self.failed,
            self.has_backup_problems(),
            self.may_lose == 0,
        )
    }

    /// Orders by the worst risk, and puts the databases without one last.
    fn risk_rank(&self) -> impl Ord + use<> {
        (self.worst_risk.is_none(), self.worst_risk.map(|(severity, _)| severity))
    }

    /// Says whether a policy guards it against deletion, and what it would come back from.
    fn deletion(&self, snapshot: &Snapshot) -> Option<Value> {
        let inventory = &*snapshot.view.inventory;
        let data = inventory.data(inventory.id_of(self.group)?)?;
        let mut rules = snapshot.view.policies.deletion_rules(self.group, inventory);
        let backup = Assessment::of_data(inventory, self.group, snapshot.now)
            .and_then(|own| own.best_against(Loss::Namespace));
        let way_back = Assessment::lasting(inventory, self.group)
            .and_then(|own| own.way_back(Loss::Namespace, |_| true))
            .filter(|way| way.start != Start::Impossible);
        let sent = snapshot.data_guard.as_ref().and_then(|check| check.resources.as_deref());
        let guarded = rules.any(|(policy, rule)| {
            policy.deletion_enforcement() == Enforcement::Deny
                && (rule.even_if_data_stays || !data.has_only_retained_volumes())
        });
        Some(json!({
            "guarded": guarded,
            "webhook": snapshot.data_guard.as_ref().map(|check| check.state),
            "openOwner": crate::guard::deletion::unguarded_owners(data, sent).next().map(|owner| owner.kind.as_str()),
            "volumes": way_back.as_ref().map(|way| json!({
                "everyWrite": way.has_every_write(),
                "needs": way.missing.iter().map(ToString::to_string).collect::<Vec<_>>(),
            })),
            "backup": backup.is_some_and(|(_, survival)| survival.outlives(Loss::Namespace) == Some(true)),
        }))
    }

    fn describe(&self, snapshot: &Snapshot) -> Value {
        let group = self.group;
        let inventory = &*snapshot.view.inventory;
        let policies = snapshot.view.policies.policies().iter();
        let policies = policies.filter(|policy| policy.protects.covers(group, &[], inventory));
        json!({"id": full_name(group), "drawing": drawing(group, inventory, Marks::default(), snapshot.now),
            "risk": self.worst_risk.map(|(severity, reason)| json!({"severity": severity.name(), "reason": reason.name(), "summary": reason.meaning()})),
            "deletion": self.deletion(snapshot), "underChaos": self.is_under_chaos, "backups": self.backups, "faults": self.results,
            "policies": policies.map(|policy| &policy.name).collect::<Vec<_>>()})
    }
}

pub(super) fn table(snapshot: &Snapshot, params: &Params) -> Value {
    let inventory = &*snapshot.view.inventory;
    let history = snapshot.records.history();
    let coverage = Coverage::new(history.iter().map(|(run, _)| *run), inventory);
    let live = chaos_rows(
        snapshot.objects.iter().map(AsRef::as_ref),
        inventory,
        None,
        snapshot.now,
        &snapshot.destination,
    );
    let under_chaos = chaos::by_database(&live, snapshot);
    let found = all(inventory).filter(|(_, group)| {
        let engine = group.database.as_ref().map_or("", |database| &database.engine);
        params.finds(&[&group.namespace, &group.name, &group.kind, engine])
    });
    let risks = worst_risks(&risks(snapshot));
    let mut rows: Vec<_> = found
        .map(|(id, _)| Row::new(id, snapshot, &coverage, under_chaos.contains_key(&id), &risks))
        .collect();
    let is_shown = |row: &Row<'_>, filter: &str| match filter {
        "degraded" => row.is_degraded,
        "chaos" => row.is_under_chaos,
        "failed" => row.failed > 0,
        "backup" => row.has_backup_problems(),
        "untested" => row.passed + row.failed == 0,
        _ => true,
    };
    let counts = BTreeMap::from(
        ["", "degraded", "chaos", "failed", "backup", "untested"]
            .map(|filter| (filter, rows.iter().filter(|row| is_shown(row, filter)).count())),
    );
    rows.retain(|row| is_shown(row, params.get("show")));
    // The sorts are stable, so names break ties.
    rows.sort_by_key(|row| (&row.group.namespace, &row.group.name, &row.group.unit));
    let sort = params.get("sort");
    match sort.trim_start_matches('-') {
        "name" => {}
        "risk" => rows.sort_by_key(Row::risk_rank),
        "margin" => rows.sort_by_key(|row| row.may_lose),
        "backup" => rows.sort_by_key(Row::last_backup),
        "tests" => rows.sort_by_key(|row| (Reverse(row.failed), row.passed)),
        _ => rows.sort_by_key(|row| Reverse(row.severity())),
    }
    if sort.starts_with('-') {
        rows.reverse();
    }
    json!({"deleted": deleted(snapshot, params), "counts": counts, "list": params.page(&rows, PAGE_SIZE, |row| row.describe(snapshot))})
}

/// Returns the latest deletions of databases that no longer exist.
fn deleted(snapshot: &Snapshot, params: &Params) -> Vec<Value> {
    let existing =
        all(&snapshot.view.inventory).filter_map(|(_, group)| Some(group.identity()?.uid.as_str()));
    let mut seen: std::collections::BTreeSet<&str> = existing.collect();
    let mut records: Vec<_> = snapshot
        .records
        .deletions()
        .filter(|record| params.finds(&[&record.namespace, &record.name]))
        .collect();
    records.sort_by_key(|record| Reverse(record.time));
    let gone =
        records.into_iter().filter(|record| !record.uid.is_empty() && seen.insert(&record.uid));
    gone.take(PAGE_SIZE)
        .map(|record| json!({"record": record, "fate": snapshot.records.fate_of(record)}))
        .collect()
}

/// Returns the page on which the user chooses the time to restore a database to.
pub(super) fn restore_page(snapshot: &Snapshot, params: &Params) -> Option<Value> {
    let (_, group) = find(&snapshot.view.inventory, params.get("name"))?;
    Some(json!({
        "id": full_name(group), "name": format!("{}/{}", group.namespace, group.name),
        "reach": restore::reach(group, snapshot, params.get("to")),
    }))
}

pub(super) fn page(snapshot: &Snapshot, source: &Source, params: &Params) -> Option<Value> {
    let inventory = &*snapshot.view.inventory;
    let (id, _) = find(inventory, params.get("name"))?;
    let history = snapshot.records.history();
    let coverage = Coverage::new(history.iter().map(|(run, _)| *run), inventory);
    let live = chaos::rows(snapshot);
    let own = chaos::by_database(&live, snapshot).remove(&id);
    let report = risks(snapshot);
    let row = Row::new(id, snapshot, &coverage, own.is_some(), &worst_risks(&report));
    let findings = report.findings.iter().filter(|row| row.finding.group == id && !row.is_declared);
    let findings: Vec<_> = findings.collect();
    let DatabaseChaos { rows, runs, pods } = own.unwrap_or_default();
    let existing = chaos::existing(snapshot);
    let recent = coverage.runs(id).iter().take(MAX_RECENT_RUNS).map(|run| {
        let record = snapshot.records.run(&format!("{}/{}", run.namespace, run.name));
        json!({"run": run, "phase": record.map(|record| record.stored.narrative().phase())})
    });
    Some(json!({
        "risks": {"total": findings.len(), "rows": findings.iter().take(MAX_FINDINGS).collect::<Vec<_>>()},
        "reach": restore::reach(row.group, snapshot, ""),
        "outage": OutageReport::of(inventory, row.group, snapshot.now, &snapshot.destination),
        "database": row.describe(snapshot), "hit": pods, "recent": recent.collect::<Vec<_>>(),
        "open": runs.into_iter().map(chaos::describe_run).collect::<Vec<_>>(),
        "chaos": params.page(&rows, PAGE_SIZE, |index| chaos::describe(&live[*index], &existing, snapshot, source)),
    }))
}
