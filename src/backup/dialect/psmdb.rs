//! Percona Server for MongoDB. Backups are configured in `spec.backup`, which requires `enabled`
//! and `image`.
//!
//! At most one storage is injected, and none if the user has defined any. A second storage without
//! a `main` stops the cluster or its point-in-time recovery, depending on the release.

use serde_json::{Map, Value, json};

use super::case::{Case, Proposal, incomplete};
use super::percona::{
    Storage, add_section, fill_overrides, is_declined, names_known_storages, retains, storages,
    unknown_storage,
};
use super::release::Release;
use super::{Dialect, Restores, is_any, is_paused, no_companions, no_notes, refuses_nothing};
use crate::backup::cadence::{FIVE_FIELDS, Notation};
use crate::backup::injection::{Left, Why};
use crate::backup::known::Around;
use crate::backup::spec::ScheduleSpec;
use crate::object::{Field, Object};

const KIND: &str = "PerconaServerMongoDB";
/// First `crVersion` for which the operator honors `retention`.
const RETENTION: Release = Release(1, 21, 0);

pub(super) const DIALECT: Dialect = Dialect {
    group: "psmdb.percona.com",
    kind: KIND,
    versions: &["v1"],
    notation: Notation {
        every: true,
        ..FIVE_FIELDS
    },
    makers: &[],
    restores: Some(Restores {
        kind: "PerconaServerMongoDBRestore",
        database: "/spec/clusterName",
        is_over: |restore| is_any(restore, "/status/state", &["ready", "error", "rejected"]),
    }),
    rests,
    refuses: refuses_nothing,
    notes: no_notes,
    propose,
    companions: no_companions,
    clashes,
    lacks,
};

fn lacks(object: &Object, _: &dyn Around) -> Option<String> {
    let backup = object.spec().get("backup");
    if backup.get("enabled").boolean() != Ok(Some(true)) {
        return Some("spec.backup.enabled is not true".to_owned());
    }
    let tasks = backup.get("tasks").items().unwrap_or_default();
    let is_on = |task: &Field<'_>| {
        task.get("enabled").boolean() == Ok(Some(true)) && task.get("schedule").is_set()
    };
    let none = !tasks.iter().any(is_on);
    none.then(|| "spec.backup.tasks has no enabled entry".to_owned())
}

/// An unmanaged cluster replicates a cluster elsewhere. The operator rejects it entirely if it has
/// backups.
fn rests(object: &Object) -> Option<String> {
    let why = "spec.unmanaged is true, and the operator rejects backups for unmanaged clusters";
    is_paused(object).or_else(|| is_unmanaged(&object.spec()).then(|| why.to_owned()))
}

fn is_unmanaged(spec: &Field<'_>) -> bool {
    spec.get("unmanaged").boolean() == Ok(Some(true))
}

fn clashes(spec: &Field<'_>) -> Option<String> {
    let enabled = spec.get("backup").get("enabled");
    if is_unmanaged(spec) && enabled.boolean() == Ok(Some(true)) {
        return Some(format!(
            "{}: true together with spec.unmanaged",
            enabled.path()
        ));
    }
    let storages = spec.get("backup").get("storages");
    let found = storages.entries().unwrap_or_default();
    let mains = found.iter().filter(|(_, it)| is_main(it)).count();
    if found.len() > 1 && mains != 1 {
        let (path, several) = (storages.path(), found.len());
        return Some(format!(
            "{path}: {several} storages without exactly one main storage"
        ));
    }
    unknown_storage(&spec.get("backup"), "tasks")
}

fn is_main(storage: &Field<'_>) -> bool {
    storage.get("main").boolean() == Ok(Some(true))
}

fn propose(case: &Case<'_>) -> Result<Proposal, Left> {
    let backup = case.spec().get("backup");
    let mut proposal = Proposal::default();
    if backup.is_set() {
        filled(case, &backup, &mut proposal)?;
        return Ok(proposal);
    }
    let mut section = Map::new();
    section.insert("enabled".to_owned(), json!(true));
    section.insert("image".to_owned(), json!(image(case)?));
    section.insert("storages".to_owned(), storages(case, &mut proposal)?);
    let name = &case.one.spec.storage.name;
    section.insert("tasks".to_owned(), tasks(case, name, &mut proposal)?);
    if case.one.has_logs() {
        section.insert("pitr".to_owned(), logs(case, &mut proposal));
    }
    add_section(case, section, &mut proposal);
    proposal.restarts = true;
    Ok(proposal)
}

fn filled(case: &Case<'_>, backup: &Field<'_>, proposal: &mut Proposal) -> Result<(), Left> {
    for required in ["enabled", "image"] {
        backup.entries()?;
        if !backup.get(required).is_set() {
            return Err(incomplete(&backup.get(required), "required by the CRD"));
        }
    }
    if backup.get("enabled").boolean()? != Some(true) {
        proposal.off("spec.backup.enabled is false: left unchanged, so no backups are taken");
        return Ok(());
    }
    names_known_storages(backup, "tasks")?;
    if is_declined(&backup.get("tasks"), proposal)? {
        return Ok(());
    }
    let storage = if backup.get("storages").is_set() {
        main(backup, proposal)?
    } else if backup.get("tasks").is_set() {
        None
    } else {
        let ours = storages(case, proposal)?;
        proposal.add(&["spec", "backup", "storages"], ours);
        Some(Storage::Ours)
    };
    if !backup.get("tasks").is_set()
        && let Some(storage) = &storage
    {
        let entries = tasks(case, storage.name(case), proposal)?;
        proposal.add(&["spec", "backup", "tasks"], entries);
    }
    let pitr = backup.get("pitr");
    if case.one.has_logs() && pitr.is_set() && pitr.get("enabled").boolean()? != Some(true) {
        proposal.off("spec.backup.pitr is not enabled: left unchanged, so point-in-time recovery is not possible");
    } else if case.one.has_logs() && !pitr.is_set() && storage.is_some() {
        let logs = logs(case, proposal);
        proposal.add(&["spec", "backup", "pitr"], logs);
    }
    fill_overrides(case, proposal);
    Ok(())
}

/// Returns the user's main storage, or else their only storage.
fn main<'a>(backup: &Field<'a>, proposal: &mut Proposal) -> Result<Option<Storage<'a>>, Left> {
    let found = backup.get("storages").entries()?;
    let mains: Vec<_> = found.iter().filter(|(_, it)| is_main(it)).collect();
    match (mains.as_slice(), found.as_slice()) {
        ([(name, field)], _) | ([], [(name, field)]) => {
            Ok(Some(Storage::Theirs(name, field.clone())))
        }
        (_, several) => {
            proposal.off(format!(
                "spec.backup: not extended, because spec.backup.storages has {} storages without exactly one main storage",
                several.len()
            ));
            Ok(None)
        }
    }
}

/// Returns the image of the backup agent, which must match the operator release in `crVersion`.
fn image<'a>(case: &Case<'a>) -> Result<&'a str, Left> {
    let version = case.spec().get("crVersion").text()?;
    let found = case.image(None, version.and_then(Release::read));
    found.ok_or_else(|| {
        let message = format!(
            "spec.crVersion {:?}: {} has no backup image for this release (images.{KIND}); no backups are added",
            version.unwrap_or_default(),
            case.one
        );
        Left::new(Why::Image, message)
    })
}

fn tasks(case: &Case<'_>, storage: &str, proposal: &mut Proposal) -> Result<Value, Left> {
    let retains = retains(case, "spec.backup.tasks", RETENTION)?;
    if !retains {
        proposal
            .warn("spec.backup.tasks: using keep, because this release does not support retention");
    }
    if !retains && case.one.spec.storage.delete_data == Some(false) {
        proposal
            .warn("spec.backup.tasks: keep also deletes the backup data; this operator cannot honor storage.deleteData: false");
    }
    let task = |it: &ScheduleSpec| -> Result<Value, Left> {
        let mut task = json!({
            "name": it.name, "enabled": true, "schedule": case.cron(it)?, "storageName": storage,
        });
        let (key, value) = if retains {
            ("retention", case.retention(it.keep))
        } else {
            ("keep", json!(it.keep))
        };
        task[key] = value;
        Ok(task)
    };
    let tasks: Result<Vec<Value>, Left> = case.one.spec.schedules.iter().map(task).collect();
    tasks.map(Value::Array)
}

/// Builds the `pitr` section. The oplog is written to the main storage, at an interval of whole
/// minutes.
fn logs(case: &Case<'_>, proposal: &mut Proposal) -> Value {
    let mut pitr = json!({"enabled": true});
    if let Some(seconds) = case.log_interval() {
        let minutes = seconds.div_ceil(60);
        pitr["oplogSpanMin"] = json!(minutes);
        if seconds % 60 != 0 {
            proposal.warn(format!(
                "spec.backup.pitr.oplogSpanMin: rounded up to {minutes}, because this operator counts in minutes; pointInTime.interval is {seconds}s"
            ));
        }
    }
    pitr
}
