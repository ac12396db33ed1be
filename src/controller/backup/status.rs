//! Status of a BackupDefaults: whether it is valid, and which databases have no backups.

use jiff::Timestamp;

use crate::backup::spec::{BackupDefaultsStatus, UnprotectedSpec};
use crate::k8s::backup_cache::Beside;
use crate::object::Object;
use crate::policy::spec::condition::Condition;

/// Maximum number of unprotected databases listed in the status.
const MOST: usize = 100;

/// Backup coverage of the databases to which one BackupDefaults applies.
#[derive(Debug, Default)]
pub(super) struct Found {
    pub(super) injected: u32,
    pub(super) unprotected: Vec<UnprotectedSpec>,
}

/// Computes the new status from `coverage`. Conditions that other writers maintain are preserved.
pub(super) fn status(
    defaults: &Object,
    before: &BackupDefaultsStatus,
    (found, beside): (Found, &Beside),
    now: Timestamp,
) -> BackupDefaultsStatus {
    let ready = ready(defaults, beside, now).as_before(&before.conditions);
    let mut conditions = before.conditions.clone();
    match conditions.iter_mut().find(|it| it.type_ == ready.type_) {
        Some(known) => *known = ready,
        None => conditions.push(ready),
    }
    let mut unprotected = found.unprotected;
    unprotected.truncate(MOST);
    BackupDefaultsStatus {
        observed_generation: defaults.generation(),
        injected: Some(found.injected),
        unprotected,
        conditions,
    }
}

fn ready(defaults: &Object, beside: &Beside, now: Timestamp) -> Condition {
    let name = &defaults.reference().name;
    let problems = beside.problems(name);
    let one = beside.defaults().all().iter().find(|one| one.name == *name);
    let notes = one.map(|one| one.notes().join("; ")).unwrap_or_default();
    let sound = problems.is_empty();
    let (reason, message) = if sound {
        ("Compiled", notes)
    } else {
        ("Invalid", problems.join("; "))
    };
    Condition::new(
        "Ready",
        sound,
        (reason, &message),
        (defaults.generation(), now),
    )
}
