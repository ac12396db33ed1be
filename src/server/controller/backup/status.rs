//! Status of a BackupDefaults: whether it is valid, what it lacks, and which databases have no backups.

use jiff::Timestamp;

use crate::api::backup_defaults::{BackupDefaultsStatus, UnprotectedSpec};
use crate::api::common::condition::Condition;
use crate::backup::PREREQUISITES_MET;
use crate::base::object::Object;
use crate::cluster::k8s::backup_cache::BackupCache;

/// Maximum number of unprotected databases listed in the status.
const MAX_UNPROTECTED: usize = 100;
/// Maximum number of missing prerequisites listed in the status.
const MAX_MISSING: usize = 30;

/// Backup coverage of the databases to which one BackupDefaults applies.
#[derive(Debug, Default)]
pub(super) struct DefaultsCoverage {
    pub(super) injected: u32,
    pub(super) unprotected: Vec<UnprotectedSpec>,
    /// The prerequisites that are missing, as instructions.
    pub(super) missing: Vec<String>,
}

/// Computes the new status from `coverage`. Conditions that other writers maintain are preserved.
pub(super) fn status(
    defaults: &Object,
    before: &BackupDefaultsStatus,
    coverage: DefaultsCoverage,
    cache: &BackupCache,
    now: Timestamp,
) -> BackupDefaultsStatus {
    let ready = ready_condition(defaults, cache, now);
    let prerequisites = prerequisites_condition(&ready, &coverage.missing, now);
    let mut conditions = before.conditions.clone();
    for condition in [ready, prerequisites] {
        let condition = condition.preserve_transition_time(&before.conditions);
        match conditions.iter_mut().find(|existing| existing.type_ == condition.type_) {
            Some(existing) => *existing = condition,
            None => conditions.push(condition),
        }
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

/// Returns the condition that lists the missing prerequisites, one on each line. They do not make
/// `Ready` false, because a GitOps controller would then hold back what comes after the defaults.
fn prerequisites_condition(ready: &Condition, missing: &[String], now: Timestamp) -> Condition {
    let mut lines: Vec<String> = missing.iter().take(MAX_MISSING).cloned().collect();
    if missing.len() > MAX_MISSING {
        lines.push(format!("and {} more", missing.len() - MAX_MISSING));
    }
    let (reason, message) = if ready.status != "True" {
        ("Invalid", "see the condition Ready".to_owned())
    } else if missing.is_empty() {
        ("Met", "nothing is missing for the kinds and namespaces that spec.appliesTo names, or for a database that waits".to_owned())
    } else {
        ("Missing", lines.join("\n"))
    };
    let generation = ready.observed_generation;
    Condition::with_status(PREREQUISITES_MET, reason == "Met", reason, &message, generation, now)
}
