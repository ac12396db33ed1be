//! Backups taken by a CronJob. Triggers one extra Job, as a user would manually.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::run::observed::BackupState;

/// Minimum `ttlSecondsAfterFinished` of the Job, so that its result can be observed.
const MIN_TTL_SECONDS: u64 = 600;

/// Fetches a CronJob by namespace and name, and returns the spec and owner references of its next
/// Job.
pub(super) async fn desired_job(
    client: &DynamicClient,
    namespace: &str,
    cron_job: &str,
) -> Result<(Value, Value), ApiError> {
    let it = named_ref("batch", "v1", "CronJob", namespace, cron_job);
    let found = client.get(&it).await?;
    let found = found.ok_or_else(|| ApiError::Unavailable(format!("{it} not found")))?;
    job_from_template(&found).map_err(ApiError::Unavailable)
}

/// Returns the spec and owner references of the Job that a CronJob would create now. The CronJob
/// owns the Job, so it records the Job's success.
pub(super) fn job_from_template(cron_job: &Object) -> Result<(Value, Value), String> {
    let it = cron_job.reference();
    let spec = cron_job.value().pointer("/spec/jobTemplate/spec").cloned();
    let mut spec = spec.ok_or_else(|| format!("{it} has no spec.jobTemplate.spec"))?;
    if let Some(ttl) = spec.get_mut("ttlSecondsAfterFinished") {
        *ttl = json!(ttl.as_u64().max(Some(MIN_TTL_SECONDS)));
    }
    let owners = json!([{"apiVersion": it.api_version(), "kind": it.kind, "name": it.name,
        "uid": cron_job.uid(), "controller": true}]);
    Ok((spec, owners))
}

/// Returns the state of the backup that a Job takes.
pub(super) fn backup_state(job: &Object) -> BackupState {
    let finished = job.at(&["status", "completionTime"]).and_then(Value::as_str);
    match finished.and_then(|it| it.parse().ok()) {
        Some(finished) if job.has_condition(&["Complete"]) => {
            BackupState::At { finished, own: true }
        }
        _ if job.has_condition(&["Failed"]) => {
            BackupState::Failed("the backup Job failed".to_owned())
        }
        Some(_) | None => BackupState::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn job_status_maps_to_backup_state() {
        let job = |condition: &str, finished: &str| {
            let value = json!({"apiVersion": "batch/v1", "kind": "Job",
                "metadata": {"name": "drill-1", "namespace": "db"},
                "status": {"completionTime": finished,
                    "conditions": [{"type": condition, "status": "True"}]}});
            backup_state(&Object::new(value).unwrap())
        };
        let at = "2026-10-01T10:00:00Z";
        assert!(matches!(job("Complete", at), BackupState::At { own: true, .. }));
        assert!(matches!(job("Failed", ""), BackupState::Failed(_)));
        assert_eq!(job("Suspended", ""), BackupState::Running);
    }
}
