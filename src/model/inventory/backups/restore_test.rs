//! Restore drills that passed or found a backup unusable, and the identity of the database that each belongs to.

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::cache::kinds;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::lenient::{count, list, text, timestamp};
use crate::model::inventory::{Group, Inventory};

/// Kind of the object that records a restore drill.
pub(crate) const RESTORE_TEST: &str = kinds::RESTORE_TEST.name();

/// Label of the scratch databases, Jobs and restores that a running drill has created.
pub(crate) const RESTORE_DRILL_LABEL: &str = "firebreak.dev/restore-drill";

/// Start of the name of a drill's scratch database.
pub(crate) const SCRATCH_PREFIX: &str = "restore-";

/// Number of UID characters in the name of a scratch database. Percona allows 22 characters in all.
pub(crate) const SCRATCH_UID_LEN: usize = 12;

/// Start of the ID of a rehearsal's twin, and so of the rest of its name.
pub(crate) const TWIN_PREFIX: &str = "twin";

/// Annotation of a RestoreTest whose drill had no assertion, probe or server.
pub(crate) const UNCHECKED_ANNOTATION: &str = "firebreak.dev/data-unchecked";

pub(crate) fn is_scratch_name(name: &str) -> bool {
    let uid = name.strip_prefix(SCRATCH_PREFIX).unwrap_or_default();
    let digits = uid.strip_prefix(TWIN_PREFIX).unwrap_or(uid);
    uid.len() == SCRATCH_UID_LEN && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether `resource` is the database of a drill, a restore or a rehearsal. The label is not enough:
/// any user can set it, but a database cannot be renamed.
pub(crate) fn is_scratch_resource(resource: &Object) -> bool {
    resource.label(RESTORE_DRILL_LABEL).is_some()
        && resource.reference().name.starts_with(SCRATCH_PREFIX)
}

pub(crate) fn is_twin_name(name: &str) -> bool {
    is_scratch_name(name) && name[SCRATCH_PREFIX.len()..].starts_with(TWIN_PREFIX)
}

/// The object that represents a database: its operator's custom resource, or else its workload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DatabaseIdentity {
    /// API group and version, such as `apps/v1`.
    pub api_version: String,
    /// Kind.
    pub kind: String,
    /// Name.
    pub name: String,
    /// UID, which changes when the database is recreated.
    pub uid: String,
}

impl DatabaseIdentity {
    pub(crate) fn of(object: &Object) -> Option<Self> {
        let reference = object.reference();
        Some(Self {
            api_version: reference.api_version(),
            kind: reference.kind.clone(),
            name: reference.name.clone(),
            uid: object.uid().filter(|it| !it.is_empty())?.to_owned(),
        })
    }
}

/// A restore drill that passed, as a RestoreTest records it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PassedDrill {
    pub(crate) restored_at: Timestamp,
    /// Name of the ExperimentRun.
    pub(crate) run: String,
    pub(crate) restore_seconds: Option<u32>,
    pub(crate) data_age_seconds: Option<u32>,
    pub(crate) is_checked: bool,
}

/// A restore drill that failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FailedDrill {
    pub(crate) started_at: Timestamp,
    /// Name of the ExperimentRun.
    pub(crate) run: String,
    /// What it found, or else the reason of its run.
    pub(crate) message: String,
    /// Whether it showed that the backup is damaged or incomplete.
    pub(crate) found_damage: bool,
    /// The experiment that has to pass again. Without one, any drill that passes clears the failure.
    pub(crate) experiment: Option<String>,
}

impl FailedDrill {
    fn read(failure: &Value, found_damage: bool) -> Option<Self> {
        Some(Self {
            started_at: timestamp(failure, "/startedAt")?,
            run: text(failure, "/run").to_owned(),
            message: text(failure, "/message").to_owned(),
            found_damage,
            experiment: failure["experiment"].as_str().map(str::to_owned),
        })
    }
}

/// The drills of a database, and not those of an earlier one of its name.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Drills {
    pub(crate) passed: Vec<PassedDrill>,
    pub(crate) failed: Vec<FailedDrill>,
}

impl Drills {
    pub(crate) fn of(world: &World<'_>, group: &Group) -> Self {
        let records = group.identity().into_iter().flat_map(|identity| {
            world.with_field(
                kinds::RESTORE_TEST,
                &group.namespace,
                "/spec/database/uid",
                &identity.uid,
            )
        });
        let mut drills = Self::default();
        for record in records {
            let spec = &record.value()["spec"];
            drills.passed.extend(timestamp(spec, "/restoredAt").map(|restored_at| PassedDrill {
                restored_at,
                run: text(spec, "/run").to_owned(),
                restore_seconds: count(spec, "/restoreSeconds"),
                data_age_seconds: count(spec, "/dataAgeSeconds"),
                is_checked: record.annotation(UNCHECKED_ANNOTATION).is_none(),
            }));
            drills.failed.extend(FailedDrill::read(&spec["failure"], true));
            let others =
                [&spec["otherFailure"]].into_iter().chain(list(spec, "/failedExperiments"));
            drills.failed.extend(others.filter_map(|failure| FailedDrill::read(failure, false)));
        }
        drills
    }
}

impl Inventory {
    /// Returns the reason if RestoreTests cannot be listed.
    pub(crate) fn drills_unavailable(&self) -> Option<&str> {
        self.list_error(kinds::RESTORE_TEST.group(), RESTORE_TEST)
    }
}
