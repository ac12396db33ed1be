//! Backups that a CronJob makes: it is made to run once more, as by hand.

use serde_json::{Value, json};

use crate::k8s::dynamic::{Failure, Reach, named};
use crate::object::Object;
use crate::run::observed::Backup;

/// For how many seconds a Job stays at least once it is done: it is looked at whether it was.
const KEPT: u64 = 600;

/// The Job that the CronJob of this namespace and name would make now.
pub(super) async fn wanted(reach: &Reach, place: (&str, &str)) -> Result<(Value, Value), Failure> {
    let it = named(("batch", "v1"), "CronJob", place);
    let found = reach.get(&it).await?;
    let found = found.ok_or_else(|| Failure::Silent(format!("{it} is gone")))?;
    once(&found).map_err(Failure::Silent)
}

/// The spec of the Job that a CronJob would make now, and whose it is: of the CronJob, which then knows of its success.
pub(super) fn once(cron_job: &Object) -> Result<(Value, Value), String> {
    let it = cron_job.reference();
    let spec = cron_job.value().pointer("/spec/jobTemplate/spec").cloned();
    let mut spec = spec.ok_or_else(|| format!("{it} has no template"))?;
    if let Some(kept) = spec.get_mut("ttlSecondsAfterFinished") {
        *kept = json!(kept.as_u64().max(Some(KEPT)));
    }
    let owners = json!([{"apiVersion": it.api_version(), "kind": it.kind, "name": it.name,
        "uid": cron_job.uid(), "controller": true}]);
    Ok((spec, owners))
}

/// What a Job tells of the backup that it makes.
pub(super) fn told(job: &Object) -> Backup {
    let finished = job
        .at(&["status", "completionTime"])
        .and_then(Value::as_str);
    match finished.and_then(|it| it.parse().ok()) {
        Some(finished) if job.has_condition(&["Complete"]) => Backup::At {
            finished,
            own: true,
        },
        _ if job.has_condition(&["Failed"]) => Backup::Failed("its Job failed".to_owned()),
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
