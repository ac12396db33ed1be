//! The report of one run. Its JSON form is a stable API.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::figures::{figures, not_measured};
use crate::base::identity::{self, REQUESTER};
use crate::cli::report::VERSION;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::run::narrative::is_remark;

/// Builds the report of a run.
pub(crate) fn run_report(run: &StoredRun, now: Timestamp) -> Value {
    let status = &run.status;
    let frozen = run.experiment();
    let narrative = run.narrative();
    let figures = figures(run);
    let checks = status.checks.iter().zip(narrative.checks()).map(|(stored, check)| {
        let verdict = (!is_remark(&check)).then(|| narrative.result_name(&check));
        json!({"name": check.name, "result": stored.result, "verdict": verdict, "seen": check.seen, "at": check.at})
    });
    let timeline = status
        .timeline
        .iter()
        .map(|entry| json!({"at": entry.at, "phase": entry.phase, "what": narrative.event(entry)}));
    let phases = status.timeline.iter().map(|entry| entry.phase).chain([status.phase]);
    let phase_names: Value =
        phases.map(|phase| (format!("{phase:?}"), narrative.phase_name(phase))).collect();
    let chaos = status.chaos_object.as_ref();
    let mut report = json!({
        "version": VERSION,
        "generated": now,
        "cluster": null,
        "run": run.summary(),
        "created": run.created(),
        "tick": run.spec.tick,
        "dryRun": run.spec.dry_run,
        "phase": status.phase,
        "phaseNames": phase_names,
        "message": status.message,
        "hypothesis": frozen.map(|it| &it.hypothesis),
        "approval": frozen.map(|it| it.approval),
        "requester": run.object.annotation(REQUESTER),
        "appliedBy": identity::applied_by(&run.object),
        "approver": run.approver(),
        "exemptions": run.exemptions(),
        "policies": status.policy_names,
        "pods": status.pinned.clone().unwrap_or_default(),
        "chaosObject": chaos.map(|it| format!("{} {}/{}", it.kind, it.namespace, it.name)),
        "injectedAt": status.injected_at,
        "injection": status.injection,
        "backup": status.backup,
        "restore": status.restore,
        "notRecovered": status.recovery.as_ref().map(|it| it.missing.clone()).unwrap_or_default(),
        "figures": figures,
        "notMeasured": not_measured(status, &figures),
        "checksTitle": narrative.checks_title(),
        "checks": checks.collect::<Vec<_>>(),
        "timeline": timeline.collect::<Vec<_>>(),
        "series": status.series,
    });
    if let Some(clients) = &run.clients {
        report["clients"] = json!(clients);
    }
    report
}
