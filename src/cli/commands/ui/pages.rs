//! The data of the pages that list live chaos, runs, experiments, denials and policies.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::params::{PAGE_SIZE, PROSE_PAGE_SIZE, Params};
use super::source::{Snapshot, Source};
use super::{calendar, chaos, databases};
use crate::api::history::DenialRecord;
use crate::api::policy::edition::with_edition_defaults;
use crate::api::policy::{EXEMPTION, POLICY};
use crate::base::advice::Destination;
use crate::cli::commands::explain::remedy_of_denial;
use crate::cli::commands::report::chart;
use crate::cli::commands::report::period::{exemption, requests, totals};
use crate::cli::commands::report::run::run_report;
use crate::cli::commands::review::clauses::clauses;
use crate::cli::inputs::records::{DenialFilter, ExperimentRecord};
use crate::guard::policy::{Policy, Reason};
use crate::model::inventory::Group;
use crate::run::history::first_action;
use crate::run::sanctioned::approval_command;
use crate::run::tick::STOPPED_AFTER_FAILURES;

const WEEK: Duration = Duration::from_hours(7 * 24);
/// Number of a policy's databases that are named.
const MAX_NAMED: usize = 12;

pub(super) fn now(snapshot: &Snapshot, source: &Source, params: &Params) -> Value {
    let Snapshot { view, records, now, .. } = snapshot;
    let mut rows = chaos::rows(snapshot);
    let existing = chaos::existing(snapshot);
    rows.sort_by_key(|row| !row.has_breaches());
    let (waiting, open): (Vec<_>, Vec<_>) =
        chaos::open_runs(snapshot).partition(|run| run.stored.awaits_approval());
    let [waiting, open] =
        [waiting, open].map(|runs| runs.into_iter().map(chaos::describe_run).collect::<Vec<_>>());
    let blocked = records
        .experiments
        .iter()
        .filter(|it| is_stopped(it) || approval_command(&it.object).is_some());
    let filter = DenialFilter { since: now.checked_sub(WEEK).ok(), ..DenialFilter::default() };
    let [degraded, unprotected] = databases::troubles(snapshot);
    let troubles = || degraded.iter().chain(&unprotected);
    json!({
        "chaos": params.page(&rows, PAGE_SIZE, |row| chaos::describe(row, &existing, snapshot, source)),
        "breached": rows.iter().filter(|it| it.has_breaches()).count(),
        "scheduled": rows.iter().filter(|row| row.is_scheduled()).count(),
        "open": open, "waiting": waiting,
        "blocked": blocked.map(|it| experiment(it, &snapshot.destination)).collect::<Vec<_>>(),
        "databases": databases::all(&view.inventory).count(),
        "degraded": degraded.len(), "backupProblems": unprotected.len(),
        "troubles": troubles().take(PROSE_PAGE_SIZE).collect::<Vec<_>>(),
        "moreTroubles": troubles().skip(PROSE_PAGE_SIZE).count(),
        "denials": requests(&records.denials(&filter).0),
        "days": calendar::days(snapshot),
    })
}

fn is_stopped(it: &ExperimentRecord) -> bool {
    it.status.conditions.iter().any(|it| it.reason == STOPPED_AFTER_FAILURES)
}

pub(super) fn experiment(it: &ExperimentRecord, destination: &Destination) -> Value {
    let reference = it.object.reference();
    let spec = &it.object.value()["spec"];
    json!({
        "namespace": reference.namespace, "name": reference.name, "hypothesis": spec["hypothesis"],
        "target": it.compiled.as_ref().and_then(|it| it.spec.subject()),
        "fault": it.compiled.as_ref().and_then(|it| first_action(&it.spec)),
        "schedules": spec["schedules"], "suspended": spec["suspend"], "status": it.status,
        "stopped": is_stopped(it), "approve": approval_command(&it.object).map(|command| command.line(destination)),
    })
}

pub(super) fn experiments(snapshot: &Snapshot, params: &Params) -> Value {
    let mut all: Vec<_> = snapshot.records.experiments.iter().collect();
    all.retain(|it| params.finds(&[&it.object.reference().namespace, &it.object.reference().name]));
    all.sort_by_key(|it| it.object.reference());
    json!({"list": params.page(&all, PAGE_SIZE, |it| experiment(it, &snapshot.destination))})
}

pub(super) fn runs(snapshot: &Snapshot, params: &Params) -> Value {
    let mut all = snapshot.records.history();
    let since = params.since(snapshot.now);
    let faults: BTreeSet<&str> =
        all.iter().map(|it| it.0.fault.as_str()).filter(|it| !it.is_empty()).collect();
    all.retain(|(it, _)| {
        let target = it.target.as_ref().map_or("", |it| &it.name);
        let is_found =
            params.finds(&[&it.namespace, &it.name]) || params.finds(&[&it.namespace, target]);
        let outcome = it.outcome.map(|it| format!("{it:?}")).unwrap_or_default();
        is_found
            && params.allows("outcome", &outcome)
            && params.allows("fault", &it.fault)
            && since.is_none_or(|since| it.time.0 >= since)
    });
    let summaries: Vec<_> = all.iter().map(|it| it.0).collect();
    json!({
        "faults": faults, "totals": totals(&summaries), "trend": chart::trend(summaries.into_iter()),
        "list": params.page(&all, PAGE_SIZE, |(run, record)| {
            json!({"run": run, "phase": record.map(|it| it.stored.narrative().phase())})
        }),
    })
}

pub(super) fn run(snapshot: &Snapshot, params: &Params) -> Option<Value> {
    let record = snapshot.records.run(params.get("name"))?;
    let run = &record.stored;
    let own = &record.summary;
    let siblings = snapshot.records.history().into_iter().map(|it| it.0);
    let siblings =
        siblings.filter(|it| it.namespace == own.namespace && it.experiment == own.experiment);
    Some(json!({
        "report": run_report(run, snapshot.now), "chart": chart::timeline(&run.status, snapshot.now),
        "trend": chart::trend(siblings), "waiting": run.awaits_approval(), "stopping": run.spec.abort,
    }))
}

pub(super) fn denials(snapshot: &Snapshot, params: &Params) -> Value {
    let records = &snapshot.records;
    let (all, dropped) = records.denials(&DenialFilter {
        since: params.since(snapshot.now),
        user: params.get("user").trim(),
        namespace: params.get("namespace"),
        reason: params.get("reason"),
        policy: params.get("policy"),
        audit: params.get("audit").parse().ok(),
    });
    let known = || records.pages.iter().flat_map(|it| &it.denials);
    json!({
        "list": params.page(&all, PROSE_PAGE_SIZE, |it| with_remedies(it, &snapshot.destination)), "requests": requests(&all),
        "dropped": dropped, "oldest": records.first_denial(),
        "namespaces": known().map(|it| &it.namespace).filter(|it| !it.is_empty()).collect::<BTreeSet<_>>(),
        "reasons": known().flat_map(|it| &it.reasons).collect::<BTreeSet<_>>(),
        "policies": known().flat_map(|it| &it.policies).collect::<BTreeSet<_>>(),
    })
}

/// Adds the denial's own remedy. An Event has none, nor has a record whose remedy was too long to keep, so those get what
/// `explain` says about their reasons.
fn with_remedies(denial: &DenialRecord, destination: &Destination) -> Value {
    let mut described = json!(denial);
    if !denial.remedy.is_empty() {
        described["advice"] = json!(denial.remedy.advice().pieces(destination));
        return described;
    }

    // A reason that is not built in is that of a CEL rule.
    let of_rule = || remedy_of_denial(Reason::RuleNotKept.name());
    let mut remedies: Vec<String> = Vec::new();
    for remedy in
        denial.reasons.iter().filter_map(|reason| remedy_of_denial(reason).or_else(of_rule))
    {
        if !remedies.contains(&remedy) {
            remedies.push(remedy);
        }
    }
    described["remedies"] = json!(remedies);
    described
}

pub(super) fn policies(snapshot: &Snapshot, params: &Params) -> Value {
    let set = &snapshot.view.policies;
    let inventory = &*snapshot.view.inventory;
    let describe = |policy: &Policy| {
        let groups = inventory
            .groups()
            .map(|it| it.1)
            .filter(|it| policy.protects.covers(it, &[], inventory));
        let (databases, workloads): (Vec<&Group>, Vec<_>) =
            groups.partition(|it| it.database.is_some());
        let named =
            databases.iter().take(MAX_NAMED).map(|it| format!("{}/{}", it.namespace, it.name));
        let object = snapshot.policy_objects(POLICY).find(|it| it.reference().name == policy.name);
        let object = object.map(|object| with_edition_defaults(object));
        let object = object.as_deref();
        let clauses = object.map(clauses).unwrap_or_default();
        let filter = DenialFilter { policy: &policy.name, ..DenialFilter::default() };
        json!({"name": policy.name, "enforcement": format!("{:?}", policy.enforcement),
            "strictest": format!("{:?}", policy.strictest_enforcement()),
            "databases": databases.len(), "workloads": workloads.len(), "named": named.collect::<BTreeSet<_>>(),
            "spec": object.map(|object| &object.value()["spec"]),
            "limits": clauses.iter().map(|it| json!({"name": it.name, "value": it.value})).collect::<Vec<_>>(),
            "requests": requests(&snapshot.records.denials(&filter).0)})
    };
    let mut exemptions: Vec<_> =
        set.exemptions().iter().filter(|it| it.spec().until.0 > snapshot.now).collect();
    exemptions.sort_by_key(|it| it.spec().until);
    let exemptions = exemptions.iter().filter_map(|it| {
        let object =
            snapshot.policy_objects(EXEMPTION).find(|object| object.reference().name == it.name)?;
        let left = it.spec().until.0.duration_since(snapshot.now);
        Some(json!({"it": exemption(object), "spec": object.value()["spec"], "override": it.as_override(),
             "active": it.is_active(snapshot.now), "soon": left.as_hours() < 72}))
    });
    let is_unprotected =
        |group: &Group| set.policies().iter().all(|it| !it.protects.covers(group, &[], inventory));
    json!({
        "list": params.page(set.policies(), PROSE_PAGE_SIZE, describe),
        "broken": set.broken().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "unprotected": databases::all(inventory).filter(|it| is_unprotected(it.1)).count(),
        "exemptions": exemptions.collect::<Vec<_>>(),
    })
}
