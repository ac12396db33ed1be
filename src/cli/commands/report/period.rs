//! The report of a period. Its JSON form is a stable API.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::chart::to_f64;
use crate::api::experiment::status::RunOutcome;
use crate::api::history::{DenialRecord, ReportedRun};
use crate::api::policy::{EXEMPTION, GROUP};
use crate::base::advice::Destination;
use crate::base::identity::{self, APPROVER, AUTHOR};
use crate::base::object::Object;
use crate::cli::commands::risks::RisksReport;
use crate::cli::inputs::records::{DenialFilter, Records};
use crate::cli::report::VERSION;
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::Inventory;
use crate::risk::Coverage;
use crate::run::disaster::{SCENARIO, Scenario};
use crate::run::history::{MAX_RUNS_PER_DAY, RESTORE};

/// The inputs of a period report.
pub(crate) struct Period<'a> {
    pub(crate) since: Timestamp,
    pub(crate) until: Timestamp,
    /// Empty for all namespaces.
    pub(crate) namespace: &'a str,
    pub(crate) records: &'a Records,
    pub(crate) inventory: &'a Inventory,
    /// Objects that include the Exemptions.
    pub(crate) objects: Vec<&'a Object>,
    /// Scenarios to list even if they have no experiment.
    pub(crate) scenarios: &'a [Scenario],
    pub(crate) destination: &'a Destination,
}

impl Period<'_> {
    pub(crate) fn report(&self) -> Value {
        let all = self.records.history().into_iter().map(|it| it.0);
        let all: Vec<&ReportedRun> =
            all.filter(|it| it.outcome.is_some() && self.includes(&it.namespace)).collect();
        let runs: Vec<&ReportedRun> = all.iter().copied().filter(|it| self.has_run(it)).collect();
        let mut gaps = self.records.gaps.clone();
        gaps.extend(
            self.inventory.unavailable().map(|it| format!("the databases are unknown: {it}")),
        );
        gaps.extend(self.inventory.list_error(GROUP, EXEMPTION).map(str::to_owned));
        if self.records.pages.iter().any(|it| it.runs.len() >= MAX_RUNS_PER_DAY) {
            gaps.push(format!("the history has only {MAX_RUNS_PER_DAY} of the runs of some days"));
        }
        json!({
            "version": VERSION,
            "generated": self.until,
            "cluster": null,
            "since": self.since,
            "namespace": (!self.namespace.is_empty()).then_some(self.namespace),
            "oldestRun": all.last().map(|it| it.time),
            "oldestDenial": self.records.first_denial(),
            "gaps": gaps,
            "denialsKnown": !self.records.lacks_denials(),
            "totals": totals(&runs),
            "databases": self.databases(&runs),
            "risks": RisksReport::of(self.inventory, self.records, self.namespace, self.until, &[], self.destination),
            "scenarios": self.scenario_coverage(&runs),
            "denials": self.denials(),
            "exemptions": self.exemptions(),
            "runs": self.run_rows(),
        })
    }

    /// Returns the finished runs. Earlier releases archived no requester and no Exemptions.
    fn run_rows(&self) -> Vec<Value> {
        let history = self.records.history().into_iter();
        let finished = history.filter(|(run, _)| run.outcome.is_some() && self.has_run(run));
        let rows = finished.map(|(run, record)| {
            let mut row = json!(run);
            if let Some(stored) = record.map(|record| &record.stored) {
                row["approver"] = json!(stored.approver());
            }
            if record.is_some() || run.requester.is_some() || !run.exemptions.is_empty() {
                row["requester"] = json!(run.requester);
                row["exemptions"] = json!(run.exemptions);
            }
            row
        });
        rows.collect()
    }

    pub(super) fn has_run(&self, run: &ReportedRun) -> bool {
        self.includes(&run.namespace) && (self.since..=self.until).contains(&run.time.0)
    }

    fn includes(&self, namespace: &str) -> bool {
        self.namespace.is_empty() || self.namespace == namespace
    }

    fn databases(&self, runs: &[&ReportedRun]) -> Vec<Value> {
        let inventory = self.inventory;
        let coverage = Coverage::new(runs.iter().copied(), self.inventory);
        let groups = inventory.groups().filter(|it| self.includes(&it.1.namespace));
        let databases = groups.filter_map(|(id, group)| {
            let it = Assessment::of_data(inventory, group, self.until)?;
            let drill = it.passed_drill().ok().flatten().map(|(it, _)| {
                json!({"restoredAt": it.restored_at, "restoreSeconds": it.restore_seconds, "dataAgeSeconds": it.data_age_seconds, "dataChecked": it.is_checked})
            });
            let backup = match it.latest() { Ok(_) => "Completed", Err(NoBackup::Missing | NoBackup::Unusable(_)) => "None", Err(NoBackup::Unknown(_)) => "Unknown",};
            Some(json!({
                "kind": &*group.kind, "namespace": &*group.namespace, "name": &*group.name,
                "unit": (!group.unit.is_empty()).then_some(&*group.unit),
                "totals": totals(coverage.runs(id)),
                "faults": coverage.last_results(id, inventory),
                "backup": backup,
                "lastBackup": it.backed_up_at(),
                "lastRestoreTest": drill,
            }))
        });
        databases.collect()
    }

    fn scenario_coverage(&self, runs: &[&ReportedRun]) -> Vec<Value> {
        let listed =
            self.scenarios.iter().map(|it| (it.slug.as_str(), (it.name.as_str(), Vec::new())));
        let mut all: BTreeMap<&str, (&str, Vec<String>)> = listed.collect();
        for object in self.records.experiments.iter().map(|it| &it.object) {
            let it = object.reference();
            if let Some(slug) = object.annotation(SCENARIO).filter(|_| self.includes(&it.namespace))
            {
                let entry = all.entry(slug).or_insert((slug, Vec::new()));
                entry.1.push(format!("{}/{}", it.namespace, it.name));
            }
        }
        let row = |(slug, (name, experiments)): (&str, (&str, Vec<String>))| {
            let is_own = |it: &&ReportedRun| {
                let own = Some((it.namespace.as_str(), it.experiment.as_str()));
                it.conclusive && experiments.iter().any(|name| name.split_once('/') == own)
            };
            let runs: Vec<&ReportedRun> = runs.iter().copied().filter(is_own).collect();
            json!({"scenario": slug, "name": name, "experiments": experiments, "totals": totals(&runs), "last": runs.first()})
        };
        all.into_iter().map(row).collect()
    }

    fn denials(&self) -> Value {
        let (mut all, dropped) = self.records.denials(&DenialFilter {
            since: Some(self.since),
            namespace: self.namespace,
            ..DenialFilter::default()
        });
        all.retain(|it| it.first.0 <= self.until);
        let by = |keys: fn(&DenialRecord) -> &[String]| {
            let mut groups = BTreeMap::<&str, Vec<&DenialRecord>>::new();
            for (key, denial) in all.iter().flat_map(|it| keys(it).iter().map(move |key| (key, it)))
            {
                groups.entry(key).or_default().push(denial);
            }
            let mut rows: Vec<_> = groups.iter().map(|(key, all)| (requests(all), key)).collect();
            rows.sort_by_key(|it| std::cmp::Reverse(it.0));
            let row = |([denied, audit], key): &([u64; 2], _)| json!({"name": key, "denied": denied, "wouldBeDenied": audit});
            rows.iter().map(row).collect::<Vec<_>>()
        };
        let [denied, audit] = requests(&all);
        json!({"denied": denied, "wouldBeDenied": audit, "dropped": dropped,
            "byReason": by(|it| &it.reasons), "byUser": by(|it| std::slice::from_ref(&it.user))})
    }

    /// Returns the existing Exemptions that were valid at some time in the period.
    fn exemptions(&self) -> Vec<Value> {
        let all = self.objects.iter().filter(|it| it.is(GROUP, EXEMPTION));
        let rows = all.filter_map(|object| {
            let spec = &object.value()["spec"];
            let time = |it: &Value| it.as_str()?.parse::<Timestamp>().ok();
            let applies = spec["objects"]["namespaces"].as_array().is_none_or(|all| {
                all.iter().any(|it| self.includes(it.as_str().unwrap_or_default()))
            });
            let overlaps =
                time(&spec["from"])? <= self.until && time(&spec["until"])? >= self.since;
            (applies && overlaps).then(|| exemption(object))
        });
        rows.collect()
    }
}

/// Describes an Exemption.
pub(crate) fn exemption(object: &Object) -> Value {
    let spec = &object.value()["spec"];
    let status = &object.value()["status"];
    json!({"name": object.reference().name, "reason": spec["reason"], "approvedBy": spec["approvedBy"],
        "policies": spec["policies"], "permits": spec["permits"], "from": spec["from"], "until": spec["until"],
        "author": object.annotation(AUTHOR), "approver": identity::describe(object.annotation(APPROVER), spec["approvedBy"].as_str()),
        "uses": status["uses"].as_u64().unwrap_or(0)})
}

/// Counts the requests that were denied, and those that would have been.
pub(crate) fn requests(denials: &[&DenialRecord]) -> [u64; 2] {
    [false, true].map(|audit| {
        let selected = denials.iter().filter(|it| it.audit == audit);
        selected.map(|it| it.count).fold(0, u64::saturating_add)
    })
}

/// Returns the counts, the pass rate and the recovery times of some runs.
pub(crate) fn totals(runs: &[&ReportedRun]) -> Value {
    let conclusive = runs.iter().filter(|it| it.conclusive);
    let has_passed = |it: &&&ReportedRun| it.outcome == Some(RunOutcome::Passed);
    let count = conclusive.clone().count();
    let passed = conclusive.clone().filter(has_passed).count();
    let mut outcomes = BTreeMap::<String, usize>::new();
    for outcome in runs.iter().filter_map(|it| it.outcome) {
        *outcomes.entry(format!("{outcome:?}")).or_default() += 1;
    }
    let mut times: Vec<u64> =
        conclusive.clone().filter_map(|it| it.recovery_milliseconds).collect();
    times.sort_unstable();
    // The nearest-rank method, so that each percentile is a time that was measured.
    let percentile = |percent: usize| {
        let rank = (times.len() * percent).div_ceil(100).checked_sub(1)?;
        Some(to_f64(*times.get(rank)?) / 1e3)
    };
    let not_recovered = runs.iter().filter(|run| run.not_recovered);
    let mut deadlines: Vec<_> =
        not_recovered.clone().map(|run| run.recovery_deadline_seconds).collect();
    deadlines.dedup();
    let deadline = if let [only] = *deadlines { only } else { None };
    let late =
        runs.iter().filter(|run| !run.not_recovered && run.reason == "RecoveryDeadlineExceeded");
    let drills = conclusive.filter(|it| it.fault == RESTORE);
    json!({
        "runs": runs.len(), "conclusive": count, "passed": passed, "outcomes": outcomes,
        "passRate": (count > 0).then(|| to_f64(passed) / to_f64(count)),
        "recoverySeconds": {"runs": times.len(), "p50": percentile(50), "p90": percentile(90),
            "p99": percentile(99), "max": percentile(100),
            "notRecovered": not_recovered.count(), "deadline": deadline, "late": late.count()},
        "restoreDrills": {"runs": drills.clone().count(), "passed": drills.filter(has_passed).count()},
    })
}
