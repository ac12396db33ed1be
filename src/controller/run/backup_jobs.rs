//! Backups taken by a CronJob. Triggers one extra Job, as a user would manually.

use serde_json::{Value, json};

use crate::k8s::dynamic::{Failure, Reach, named};
use crate::object::Object;
use crate::run::observed::Backup;

/// Minimum `ttlSecondsAfterFinished` of the Job, so that its result can be observed.
const KEPT: u64 = 600;

/// Fetches a CronJob by namespace and name, and returns the spec and owner references of its next
/// Job.
pub(super) async fn wanted(reach: &Reach, place: (&str, &str)) -> Result<(Value, Value), Failure> {
    let it = named(("batch", "v1"), "CronJob", place);
    let found = reach.get(&it).await?;
    let found = found.ok_or_else(|| Failure::Silent(format!("{it} not found")))?;
    once(&found).map_err(Failure::Silent)
}

/// Returns the spec and owner references of the Job that a CronJob would create now. The CronJob
/// owns the Job, so it records the Job's success.
pub(super) fn once(cron_job: &Object) -> Result<(Value, Value), String> {
    let it = cron_job.reference();
    let spec = cron_job.value().pointer("/spec/jobTemplate/spec").cloned();
    let mut spec = spec.ok_or_else(|| format!("{it} has no spec.jobTemplate.spec"))?;
    if let Some(kept) = spec.get_mut("ttlSecondsAfterFinished") {
        *kept = json!(kept.as_u64().max(Some(KEPT)));
    }
    let owners = json!([{"apiVersion": it.api_version(), "kind": it.kind, "name": it.name,
        "uid": cron_job.uid(), "controller": true}]);
    Ok((spec, owners))
}

/// Returns the state of the backup that a Job takes.
pub(super) fn told(job: &Object) -> Backup {
    let finished = job
        .at(&["status", "completionTime"])
        .and_then(Value::as_str);
    match finished.and_then(|it| it.parse().ok()) {
        Some(finished) if job.has_condition(&["Complete"]) => Backup::At {
            finished,
            own: true,
        },
        _ if job.has_condition(&["Failed"]) => Backup::Failed("the backup Job failed".to_owned()),
        Some(_) | None => Backup::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_tells_when_its_backup_is_made() {
        let job = |condition: &str, finished: &str| {
            let value = json!({"apiVersion": "batch/v1", "kind": "Job",
                "metadata": {"name": "drill-1", "namespace": "db"},
                "status": {"completionTime": finished,
                    "conditions": [{"type": condition, "status": "True"}]}});
            told(&Object::new(value).unwrap())
        };
        let at = "2026-10-01T10:00:00Z";
        assert!(matches!(job("Complete", at), Backup::At { own: true, .. }));
        assert!(matches!(job("Failed", ""), Backup::Failed(_)));
        assert_eq!(job("Suspended", ""), Backup::Running);
    }
}
