//! The report of one run. Its JSON form is a stable API.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::figures::{figures, not_measured};
use crate::base::identity::{self, REQUESTER};
use crate::base::object::Object;
use crate::chaos::{self, Action, Namespaces, PodQuery, ReferencedObjects};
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
    let job =
        chaos.filter(|object| object.kind == "Job" && frozen.is_some_and(|it| it.native.is_none()));
    if let Some(faults) = job.and_then(|job| faults_of_commands(&job.object)) {
        report["jobFaults"] = json!(faults);
    }
    if let Some(clients) = &run.status.clients {
        report["clients"] = json!(clients);
    }
    report
}

/// Describes what the commands of a Job do, which can reach beyond the pods that the run has chosen.
fn faults_of_commands(job: &Value) -> Option<Vec<String>> {
    let experiment =
        chaos::read(&Object::new(job.clone()).ok()?, ReferencedObjects::NONE).ok()??;
    let mut lines = Vec::new();
    for fault in experiment.faults.iter().filter(|fault| fault.action != Action::ArbitraryCode) {
        for query in fault.pod_target().iter().flat_map(|target| &target.selection.queries) {
            lines.push(format!("{} of {}", fault.action.name(), describe_pods(query)));
        }
    }
    Some(lines)
}

fn describe_pods(query: &PodQuery) -> String {
    let owners = query.owner.as_ref().and_then(|owner| owner.names.as_ref());
    let pods = match (&query.names, query.addresses.as_ref().or(owners)) {
        (Some(names), _) => names.join(", "),
        (None, Some(names)) => format!("the pods of {}", names.join(", ")),
        (None, None) if query.labels.requirements.is_empty() => "pods".to_owned(),
        (None, None) => format!("the pods with {}", query.labels),
    };
    if let Namespaces::Named(names) = &query.namespaces {
        return format!("{pods} in {}", names.join(", "));
    }
    pods
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cascade_names_the_operator_and_the_primary() {
        let script = "kubectl delete pod -n operators -l app=operator\nkubectl delete pod pg-1";
        let job = json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"name": "cascade", "namespace": "db", "annotations": {"firebreak.dev/target": "db/pg-1"}},
            "spec": {"template": {"spec": {"containers": [{"name": "a", "command": ["sh", "-c", script]}]}}}});
        let expected =
            ["PodKill of the pods with app=operator in operators", "PodKill of pg-1 in db"];
        assert_eq!(faults_of_commands(&job).unwrap(), expected);
    }
}
