//! Status of a BackupDefaults: whether it is valid, and which databases have no backups.

use jiff::Timestamp;

use crate::backup::spec::{BackupDefaultsStatus, UnprotectedSpec};
use crate::k8s::backup_cache::BackupCache;
use crate::object::Object;
use crate::policy::spec::condition::Condition;

/// Maximum number of unprotected databases listed in the status.
const MAX_UNPROTECTED: usize = 100;

/// Backup coverage of the databases to which one BackupDefaults applies.
#[derive(Debug, Default)]
pub(super) struct DefaultsCoverage {
    pub(super) injected: u32,
    pub(super) unprotected: Vec<UnprotectedSpec>,
}

/// Computes the new status from `coverage`. Conditions that other writers maintain are preserved.
pub(super) fn status(
    defaults: &Object,
    before: &BackupDefaultsStatus,
    coverage: DefaultsCoverage,
    cache: &BackupCache,
    now: Timestamp,
) -> BackupDefaultsStatus {
    let ready = ready_condition(defaults, cache, now).preserve_transition_time(&before.conditions);
    let mut conditions = before.conditions.clone();
    match conditions.iter_mut().find(|it| it.type_ == ready.type_) {
        Some(existing) => *existing = ready,
        None => conditions.push(ready),
    }
    let mut unprotected = coverage.unprotected;
    unprotected.truncate(MAX_UNPROTECTED);
    BackupDefaultsStatus {
        observed_generation: defaults.generation(),
        injected: Some(coverage.injected),
        unprotected,
        conditions,
    }
}

fn ready_condition(defaults: &Object, cache: &BackupCache, now: Timestamp) -> Condition {
    let name = &defaults.reference().name;
    let problems = cache.problems(name);
    let compiled = cache.defaults().all().iter().find(|compiled| compiled.name == *name);
    let notes = compiled.map(|compiled| compiled.caveats().join("; ")).unwrap_or_default();
    let valid = problems.is_empty();
    let (reason, message) =
        if valid { ("Compiled", notes) } else { ("Invalid", problems.join("; ")) };
    Condition::with_status("Ready", valid, reason, &message, defaults.generation(), now)
}
