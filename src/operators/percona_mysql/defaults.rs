//! Percona Server for MySQL. Backups are configured in `spec.backup` and turned on by `enabled`,
//! which restarts a running cluster.

use serde_json::{Map, Value, json};

use crate::api::backup_defaults::ScheduleSpec;
use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::Extras;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::has_content;
use crate::backup::dialect::{
    Dialect, RestoreKind, has_state, no_caveat, no_companions, no_unsupported_setting,
    paused_reason,
};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::Object;
use crate::operators::percona::defaults::{
    TargetStorage, add_section, build_storages, check_storage_references, fill_overrides,
    is_declined, section_conflict, user_storage,
};
use crate::operators::percona::{defaults as percona, image};

const KIND: &str = "PerconaServerMySQL";

pub(super) const DIALECT: Dialect = Dialect {
    group: "ps.percona.com",
    kind: KIND,
    versions: &["v1"],
    cron_syntax: FIVE_FIELDS,
    parent_kinds: &[],
    restores: Some(RestoreKind {
        kind: "PerconaServerMySQLRestore",
        database_pointer: "/spec/clusterName",
        is_finished: |restore| {
            has_state(restore, "/status/state", &["Succeeded", "Failed", "Error"])
        },
    }),
    inactive_reason: paused_reason,
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions: no_companions,
    find_conflict: |spec| section_conflict(&spec.get("backup"), "schedule"),
    owner_settings: |own, stored| percona::owner_settings(own, stored, "schedule"),
    check_prerequisites: None,
    backup_image: Some(backup_image),
    unprotected_reason,
    extras: Extras { image_depends_on: &["/spec/crVersion", "/spec/mysql/image"], ..Extras::NONE },
};

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let backup = object.spec().get("backup");
    if backup.get("enabled").boolean() != Ok(Some(true)) {
        return Some("spec.backup.enabled is not true".to_owned());
    }
    let is_empty = backup.get("schedule").items().unwrap_or_default().is_empty();
    is_empty.then(|| "spec.backup.schedule has no entry".to_owned())
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let backup = ctx.spec().get("backup");
    backup.entries()?;
    let mut proposal = Proposal::default();
    if backup.get("enabled").boolean()? == Some(false) {
        proposal.warn_unchanged(
            "spec.backup.enabled is false: left unchanged, so no backups are taken",
        );
        return Ok(proposal);
    }
    check_storage_references(&backup, "schedule")?;
    if is_declined(ctx, "schedule", &mut proposal) {
        return Ok(proposal);
    }
    let mut section = Map::new();
    proposal.restarts = !backup.get("enabled").is_set();
    if proposal.restarts {
        section.insert("enabled".to_owned(), json!(true));
    }
    if !backup.get("image").is_set() {
        section.insert("image".to_owned(), json!(backup_image(ctx)?));
    }
    let storage = if has_content(&backup.get("storages")) {
        user_storage(ctx, &backup, "schedule", &mut proposal)?
    } else if has_content(&backup.get("schedule")) {
        None
    } else {
        section.insert("storages".to_owned(), build_storages(ctx, &mut proposal)?);
        Some(TargetStorage::Injected)
    };
    if proposal.restarts && storage.is_none() && !has_content(&backup.get("schedule")) {
        // Enabling backups would restart a running cluster without scheduling any.
        return Ok(proposal);
    }
    if backup.is_set() {
        for (key, value) in section {
            proposal.additions.add(&["spec", "backup", &key], value);
        }
        if !has_content(&backup.get("schedule"))
            && let Some(storage) = &storage
        {
            let entries = build_schedule(ctx, storage.name(ctx), &mut proposal)?;
            proposal.add(&["spec", "backup", "schedule"], entries);
        }
        fill_overrides(ctx, &mut proposal);
    } else {
        let name = &ctx.defaults.spec.storage.name;
        let entries = build_schedule(ctx, name, &mut proposal)?;
        section.insert("schedule".to_owned(), entries);
        add_section(ctx, section, &mut proposal);
    }
    if ctx.defaults.pitr_enabled() && !proposal.additions.is_empty() && !backup.get("pitr").is_set()
    {
        proposal.warn(
            "spec.backup.pitr: not added, because binlog archiving is a preview feature of this \
             operator; point-in-time recovery is not possible",
        );
    }
    Ok(proposal)
}

fn backup_image<'a>(ctx: &DialectContext<'a>) -> Result<&'a str, BackupSkip> {
    let server = ctx.spec().get("mysql").get("image").string()?;
    let found = image::for_server(ctx, server).next();
    found.ok_or_else(|| {
        let message = format!(
            "spec.mysql.image {:?}: {} has no matching backup image (images.{KIND})",
            server.unwrap_or_default(),
            ctx.defaults
        );
        BackupSkip::new(BackupSkipReason::Image, message)
    })
}

fn build_schedule(
    ctx: &DialectContext<'_>,
    storage: &str,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    if ctx.defaults.spec.storage.delete_data != Some(true) {
        proposal
            .warn("spec.backup.schedule: keep also deletes the backup data; this operator cannot honor storage.deleteData: false");
    }
    let entry = |it: &ScheduleSpec| -> Result<Value, BackupSkip> {
        Ok(json!({
            "name": it.name, "schedule": ctx.cron(it)?, "storageName": storage, "keep": it.keep,
        }))
    };
    let entries: Result<Vec<Value>, BackupSkip> =
        ctx.defaults.spec.schedules.iter().map(entry).collect();
    entries.map(Value::Array)
}
