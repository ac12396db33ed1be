//! Percona Server for MongoDB. Backups are configured in `spec.backup`, which requires `enabled`
//! and `image`.
//!
//! At most one storage is injected, and none if the user has defined any. A second storage without
//! a `main` stops the cluster or its point-in-time recovery, depending on the release.

use serde_json::{Map, Value, json};

use crate::api::backup_defaults::ScheduleSpec;
use crate::backup::cadence::{CronSyntax, FIVE_FIELDS};
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::Extras;
use crate::backup::dialect::context::{DialectContext, Proposal, incomplete};
use crate::backup::dialect::has_content;
use crate::backup::dialect::release::Release;
use crate::backup::dialect::{
    Dialect, RestoreKind, has_state, no_companions, no_unsupported_setting, paused_reason,
};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::{Field, Object};
use crate::operators::percona::defaults::{
    TargetStorage, add_section, build_storages, check_storage_references, fill_overrides,
    is_declined, section_conflict, supports_retention,
};
use crate::operators::percona::{defaults as percona, image};

const KIND: &str = "PerconaServerMongoDB";
/// First `crVersion` for which the operator honors `retention`.
const MIN_RETENTION_RELEASE: Release = Release(1, 21, 0);

pub(super) const DIALECT: Dialect = Dialect {
    group: "psmdb.percona.com",
    kind: KIND,
    versions: &["v1"],
    cron_syntax: CronSyntax { every: true, ..FIVE_FIELDS },
    parent_kinds: &[],
    restores: Some(RestoreKind {
        kind: "PerconaServerMongoDBRestore",
        database_pointer: "/spec/clusterName",
        is_finished: |restore| has_state(restore, "/status/state", &["ready", "error", "rejected"]),
    }),
    inactive_reason,
    unsupported_setting: no_unsupported_setting,
    caveat: percona::retention_caveat,
    propose,
    companions: no_companions,
    find_conflict,
    owner_settings: |own, stored| percona::owner_settings(own, stored, "tasks"),
    check_prerequisites: None,
    backup_image: Some(backup_image),
    unprotected_reason,
    extras: Extras { image_depends_on: &["/spec/crVersion"], ..Extras::NONE },
};

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let backup = object.spec().get("backup");
    if backup.get("enabled").boolean() != Ok(Some(true)) {
        return Some("spec.backup.enabled is not true".to_owned());
    }
    let tasks = backup.get("tasks").items().unwrap_or_default();
    let is_enabled = |task: &Field<'_>| {
        task.get("enabled").boolean() == Ok(Some(true)) && task.get("schedule").is_set()
    };
    let none_enabled = !tasks.iter().any(is_enabled);
    none_enabled.then(|| "spec.backup.tasks has no enabled entry".to_owned())
}

/// An unmanaged cluster replicates a cluster elsewhere. The operator rejects it entirely if it has
/// backups.
fn inactive_reason(object: &Object) -> Option<String> {
    let reason = "spec.unmanaged is true, and the operator rejects backups for unmanaged clusters";
    paused_reason(object).or_else(|| is_unmanaged(&object.spec()).then(|| reason.to_owned()))
}

fn is_unmanaged(spec: &Field<'_>) -> bool {
    spec.get("unmanaged").boolean() == Ok(Some(true))
}

fn find_conflict(spec: &Field<'_>) -> Option<String> {
    let enabled = spec.get("backup").get("enabled");
    if is_unmanaged(spec) && enabled.boolean() == Ok(Some(true)) {
        return Some(format!("{}: true together with spec.unmanaged", enabled.path()));
    }
    let storages = spec.get("backup").get("storages");
    let found = storages.entries().unwrap_or_default();
    let mains = found.iter().filter(|(_, it)| is_main(it)).count();
    if found.len() > 1 && mains != 1 {
        let path = storages.path();
        let count = found.len();
        return Some(format!("{path}: {count} storages without exactly one main storage"));
    }
    section_conflict(&spec.get("backup"), "tasks")
}

fn is_main(storage: &Field<'_>) -> bool {
    storage.get("main").boolean() == Ok(Some(true))
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let backup = ctx.spec().get("backup");
    let mut proposal = Proposal::default();
    if backup.is_set() {
        fill_section(ctx, &backup, &mut proposal)?;
        return Ok(proposal);
    }
    let mut section = Map::new();
    section.insert("enabled".to_owned(), json!(true));
    section.insert("image".to_owned(), json!(backup_image(ctx)?));
    section.insert("storages".to_owned(), build_storages(ctx, &mut proposal)?);
    let name = &ctx.defaults.spec.storage.name;
    section.insert("tasks".to_owned(), build_tasks(ctx, name, &mut proposal)?);
    if ctx.defaults.pitr_enabled() {
        section.insert("pitr".to_owned(), build_pitr(ctx, &mut proposal));
    }
    add_section(ctx, section, &mut proposal);
    proposal.restarts = true;
    Ok(proposal)
}

fn fill_section(
    ctx: &DialectContext<'_>,
    backup: &Field<'_>,
    proposal: &mut Proposal,
) -> Result<(), BackupSkip> {
    for required in ["enabled", "image"] {
        backup.entries()?;
        if !backup.get(required).is_set() {
            return Err(incomplete(&backup.get(required), "required by the CRD"));
        }
    }
    if backup.get("enabled").boolean()? != Some(true) {
        proposal.warn_unchanged(
            "spec.backup.enabled is false: left unchanged, so no backups are taken",
        );
        return Ok(());
    }
    check_storage_references(backup, "tasks")?;
    if is_declined(ctx, "tasks", proposal) {
        return Ok(());
    }
    let storage = if has_content(&backup.get("storages")) {
        main_storage(backup, proposal)?
    } else if has_content(&backup.get("tasks")) {
        None
    } else {
        let injected = build_storages(ctx, proposal)?;
        proposal.add(&["spec", "backup", "storages"], injected);
        Some(TargetStorage::Injected)
    };
    if !has_content(&backup.get("tasks"))
        && let Some(storage) = &storage
    {
        let entries = build_tasks(ctx, storage.name(ctx), proposal)?;
        proposal.add(&["spec", "backup", "tasks"], entries);
    }
    let pitr = backup.get("pitr");
    if ctx.defaults.pitr_enabled() && pitr.is_set() && pitr.get("enabled").boolean()? != Some(true)
    {
        proposal.warn_unchanged("spec.backup.pitr is not enabled: left unchanged, so point-in-time recovery is not possible");
    } else if ctx.defaults.pitr_enabled() && !pitr.is_set() && storage.is_some() {
        let pitr_section = build_pitr(ctx, proposal);
        proposal.add(&["spec", "backup", "pitr"], pitr_section);
    }
    fill_overrides(ctx, proposal);
    Ok(())
}

/// Returns the user's main storage, or else their only storage.
fn main_storage<'a>(
    backup: &Field<'a>,
    proposal: &mut Proposal,
) -> Result<Option<TargetStorage<'a>>, BackupSkip> {
    let found = backup.get("storages").entries()?;
    let mains: Vec<_> = found.iter().filter(|(_, it)| is_main(it)).collect();
    match (mains.as_slice(), found.as_slice()) {
        ([(name, field)], _) | ([], [(name, field)]) => {
            Ok(Some(TargetStorage::UserDefined(name, field.clone())))
        }
        (_, several) => {
            proposal.warn_unchanged(format!(
                "spec.backup: not extended, because spec.backup.storages has {} storages without exactly one main storage",
                several.len()
            ));
            Ok(None)
        }
    }
}

/// Returns the image of the backup agent, which must match the operator release in `crVersion`.
fn backup_image<'a>(ctx: &DialectContext<'a>) -> Result<&'a str, BackupSkip> {
    let version = ctx.spec().get("crVersion").string()?;
    let found = image::for_operator(ctx);
    found.ok_or_else(|| {
        let message = format!(
            "spec.crVersion {:?}: {} has no backup image for this release (images.{KIND})",
            version.unwrap_or_default(),
            ctx.defaults
        );
        BackupSkip::new(BackupSkipReason::Image, message)
    })
}

fn build_tasks(
    ctx: &DialectContext<'_>,
    storage: &str,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    let use_retention = supports_retention(ctx, "spec.backup.tasks", MIN_RETENTION_RELEASE)?;
    if !use_retention {
        proposal
            .warn("spec.backup.tasks: using keep, because this release does not support retention");
    }
    if !use_retention && ctx.defaults.spec.storage.delete_data != Some(true) {
        proposal
            .warn("spec.backup.tasks: keep also deletes the backup data; this operator cannot honor storage.deleteData: false");
    }
    let task = |it: &ScheduleSpec| -> Result<Value, BackupSkip> {
        let mut task = json!({
            "name": it.name, "enabled": true, "schedule": ctx.cron(it)?, "storageName": storage,
        });
        let (key, value) = if use_retention {
            ("retention", ctx.retention(it.keep))
        } else {
            ("keep", json!(it.keep))
        };
        task[key] = value;
        Ok(task)
    };
    let tasks: Result<Vec<Value>, BackupSkip> =
        ctx.defaults.spec.schedules.iter().map(task).collect();
    tasks.map(Value::Array)
}

/// Builds the `pitr` section. The oplog is written to the main storage, at an interval of whole
/// minutes.
fn build_pitr(ctx: &DialectContext<'_>, proposal: &mut Proposal) -> Value {
    let mut pitr = json!({"enabled": true});
    if let Some(seconds) = ctx.pitr_interval_secs() {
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
