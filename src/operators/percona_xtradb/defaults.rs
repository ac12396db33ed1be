//! Percona XtraDB Cluster. The presence of `spec.backup` alone turns backups on.

use serde_json::{Map, Value, json};

use crate::api::backup_defaults::{BackupDefaultsSpec, ScheduleSpec};
use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::release::Release;
use crate::backup::dialect::{
    Dialect, RestoreKind, has_state, no_companions, no_unsupported_setting, paused_reason,
};
use crate::backup::dialect::{Extras, SECRET_KEYS};
use crate::backup::dialect::{Intent, OwnerSettings, has_content};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::{Field, Object};
use crate::operators::percona::defaults::{
    TargetStorage, add_section, check_storage_references, fill_overrides, is_declined,
    section_conflict, supports_retention, user_storage,
};
use crate::operators::percona::{defaults as percona, image};

const GROUP: &str = "pxc.percona.com";
const KIND: &str = "PerconaXtraDBCluster";
/// Warning for an injected backup image.
const IMAGE_ADDED: &str =
    "spec.backup.image: added, because the operator rejects a cluster without it";
/// First `crVersion` for which the operator honors all of `retention`, and copies its own scripts into
/// the backup image.
const MIN_RETENTION_RELEASE: Release = Release(1, 18, 0);
/// First server release that supports binlog collection.
const MIN_PITR_RELEASE: Release = Release(8, 0, 21);

pub(super) const DIALECT: Dialect = Dialect {
    group: GROUP,
    kind: KIND,
    versions: &["v1"],
    cron_syntax: FIVE_FIELDS,
    parent_kinds: &[],
    restores: Some(RestoreKind {
        kind: "PerconaXtraDBClusterRestore",
        database_pointer: "/spec/pxcCluster",
        is_finished: |restore| has_state(restore, "/status/state", &["Succeeded", "Failed"]),
    }),
    inactive_reason: paused_reason,
    unsupported_setting: no_unsupported_setting,
    caveat,
    propose,
    companions: no_companions,
    find_conflict: |spec| section_conflict(&spec.get("backup"), "schedule"),
    owner_settings,
    check_prerequisites: None,
    backup_image: Some(backup_image),
    unprotected_reason,
    extras: Extras { image_depends_on: &["/spec/crVersion", "/spec/pxc/image"], ..Extras::NONE },
};

/// Whether the chart value `backup.enabled` is false, for which the chart omits the section.
fn is_disabled_in_chart(database: &Object) -> bool {
    percona::is_from_chart(database) && !database.spec().get("backup").is_set()
}

fn owner_settings(own: &Object, stored: &Object) -> OwnerSettings {
    let mut settings = percona::owner_settings(own, stored, "schedule");
    if is_disabled_in_chart(own) {
        settings.intent = Intent::Disabled;
    }
    settings
}

fn caveat(spec: &BackupDefaultsSpec) -> Option<String> {
    let with_pitr = spec.point_in_time.as_ref().is_some_and(|it| it.enabled);
    let deletes = spec.storage.delete_data.unwrap_or(false);
    let message = "according to the operator's documentation, pointInTime is incompatible with retention \
     counts that delete data: set storage.deleteData: false and use a bucket lifecycle rule";
    (with_pitr && deletes).then(|| message.to_owned()).or_else(|| percona::retention_caveat(spec))
}

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let backup = object.spec().get("backup");
    if !backup.is_set() {
        return Some("spec.backup is missing".to_owned());
    }
    let schedules = backup.get("schedule").items().unwrap_or_default();
    let is_empty = schedules.is_empty();
    is_empty.then(|| "spec.backup.schedule has no entry".to_owned())
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    if !ctx.schema.has("spec.backup.schedule[].storageName") {
        let version = &ctx.object.reference().version;
        let message = format!("spec.backup: not in the CRD schema of version {version}");
        return Err(BackupSkip::new(BackupSkipReason::Unknown, message));
    }
    let backup = ctx.spec().get("backup");
    if backup.is_set() {
        fill_section(ctx, &backup)
    } else if is_disabled_in_chart(ctx.object) {
        let mut proposal = Proposal::default();
        proposal.warn_unchanged(
            "spec.backup: not added, because the chart omits it only if backup.enabled is false",
        );
        Ok(proposal)
    } else {
        propose_section(ctx)
    }
}

/// Proposes a complete `spec.backup` section.
fn propose_section(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let mut proposal = Proposal::default();
    let storage = &ctx.defaults.spec.storage.name;
    let mut section = Map::new();
    section.insert("image".to_owned(), json!(backup_image(ctx)?));
    proposal.warn(IMAGE_ADDED);
    let pitr = default_pitr(ctx, &mut proposal);
    let all = build_storages(ctx, pitr.is_some(), &mut proposal)?;
    section.insert("storages".to_owned(), all);
    section.insert("schedule".to_owned(), build_schedule(ctx, storage, &mut proposal)?);
    section.extend(pitr.map(|pitr| ("pitr".to_owned(), pitr)));
    add_section(ctx, section, &mut proposal);
    Ok(proposal)
}

/// Proposes the fields that an existing section lacks.
fn fill_section(ctx: &DialectContext<'_>, backup: &Field<'_>) -> Result<Proposal, BackupSkip> {
    backup.entries()?;
    check_storage_references(backup, "schedule")?;
    let mut proposal = Proposal::default();
    if !backup.get("image").is_set() {
        proposal.add(&["spec", "backup", "image"], json!(backup_image(ctx)?));
        proposal.warn(IMAGE_ADDED);
    }
    if is_declined(ctx, "schedule", &mut proposal) {
        return Ok(proposal);
    }
    let needs_storage = !has_content(&backup.get("schedule")) || !backup.get("pitr").is_set();
    let storage = if has_content(&backup.get("storages")) {
        user_storage(ctx, backup, "schedule", &mut proposal)?
    } else if needs_storage {
        let with_pitr = !backup.get("pitr").is_set() && ctx.defaults.pitr_enabled();
        let injected = build_storages(ctx, with_pitr, &mut proposal)?;
        proposal.add(&["spec", "backup", "storages"], injected);
        Some(TargetStorage::Injected)
    } else {
        None
    };
    if !has_content(&backup.get("schedule"))
        && let Some(storage) = &storage
    {
        let entries = build_schedule(ctx, storage.name(ctx), &mut proposal)?;
        proposal.add(&["spec", "backup", "schedule"], entries);
    }
    fill_pitr(ctx, backup, storage.as_ref(), &mut proposal)?;
    fill_overrides(ctx, &mut proposal);
    Ok(proposal)
}

fn fill_pitr(
    ctx: &DialectContext<'_>,
    backup: &Field<'_>,
    storage: Option<&TargetStorage<'_>>,
    proposal: &mut Proposal,
) -> Result<(), BackupSkip> {
    let field = backup.get("pitr");
    if !ctx.defaults.pitr_enabled() {
        return Ok(());
    }
    if field.is_set() {
        if field.get("enabled").boolean()? != Some(true) {
            proposal.warn_unchanged("spec.backup.pitr is not enabled: left unchanged, so point-in-time recovery is not possible");
        } else if let Some(other) = cluster_sharing_pitr_bucket(ctx, backup)? {
            proposal.warn(format!(
                "spec.backup.pitr: {other} uses the same bucket name, and binlogs carry no cluster name: give each cluster its own path, or point-in-time recovery fails for both"
            ));
        }
        return Ok(());
    }
    let added = match storage {
        None => None,
        Some(TargetStorage::Injected) => default_pitr(ctx, proposal),
        Some(TargetStorage::UserDefined(name, storage)) => {
            match check_bucket_unshared(ctx, storage) {
                Ok(()) => build_pitr(ctx, name, proposal).inspect(|_| {
                    proposal.warn(format!(
                        "spec.backup.pitr: archives binlogs to your storage {name}; change its path if you recreate the cluster"
                    ));
                }),
                Err(reason) => {
                    proposal
                        .warn_unchanged(format!("spec.backup.pitr: not added, because {reason}"));
                    None
                }
            }
        }
    };
    if let Some(pitr) = added {
        proposal.add(&["spec", "backup", "pitr"], pitr);
    }
    Ok(())
}

/// Checks that no other cluster writes to this storage, because binlogs are stored without a
/// cluster name.
fn check_bucket_unshared(ctx: &DialectContext<'_>, storage: &Field<'_>) -> Result<(), String> {
    let kind = storage.get("type").string().ok().flatten();
    if !matches!(kind, Some("s3" | "azure")) {
        return Err(format!("{} is neither s3 nor azure", storage.path()));
    }
    let bucket_name =
        bucket(storage).ok_or_else(|| format!("{} specifies no bucket", storage.path()))?;
    match cluster_using_bucket(ctx, &bucket_name)? {
        Some(other) => Err(format!("{other} uses the same bucket")),
        None => Ok(()),
    }
}

/// Finds another cluster that writes to the bucket of the user's `pitr` storage, as happens when a
/// manifest is copied.
fn cluster_sharing_pitr_bucket(
    ctx: &DialectContext<'_>,
    backup: &Field<'_>,
) -> Result<Option<String>, BackupSkip> {
    let name = backup.get("pitr").get("storageName").string()?;
    let storage = backup.get("storages").get(name.unwrap_or_default());
    let found = bucket(&storage).map(|bucket_name| cluster_using_bucket(ctx, &bucket_name));
    Ok(found.and_then(Result::ok).flatten())
}

/// Finds another cluster that has a storage in `bucket_name`.
fn cluster_using_bucket(
    ctx: &DialectContext<'_>,
    bucket_name: &str,
) -> Result<Option<String>, String> {
    let others = ctx.cluster.objects(GROUP, KIND, "");
    let others = others.ok_or("it is unknown whether another cluster uses the same bucket")?;
    let uses = |other: &&Object| {
        let it = other.reference();
        let storages = other.spec().get("backup").get("storages");
        let storages = storages.entries().unwrap_or_default();
        (it.namespace != ctx.namespace || it.name != ctx.name)
            && storages.iter().any(|(_, it)| bucket(it).as_deref() == Some(bucket_name))
    };
    let found = others.iter().find(uses);
    Ok(found.map(|other| other.reference().to_string()))
}

/// Returns the bucket or container of a storage with its prefix, which is used to compare storage locations.
fn bucket(storage: &Field<'_>) -> Option<String> {
    [("s3", "bucket"), ("azure", "container")].into_iter().find_map(|(kind, key)| {
        let part = |key| Some(storage.get(kind).get(key).string().ok()??.trim_matches('/'));
        let path = format!("{}/{}", part(key)?, part("prefix").unwrap_or_default());
        Some(path.trim_end_matches('/').to_owned())
    })
}

/// Returns the backup image for this server, whose major release it must match, and this operator.
fn backup_image<'a>(ctx: &DialectContext<'a>) -> Result<&'a str, BackupSkip> {
    let server = ctx.spec().get("pxc").get("image").string()?;
    let operator = image::operator_release(ctx).map(Release::series);
    // Without a `crVersion`, only the CRD shows which operator is installed.
    let is_recent = ctx.cr_version_is_at_least(MIN_RETENTION_RELEASE)?
        && (operator.is_some() || ctx.schema.has("spec.backup.schedule[].retention"));
    // Older operators run scripts that only their own images contain, such as
    // `percona-xtradb-cluster-operator:1.17.0-pxc8.0-backup-pxb8.0.35`.
    let fits = |image: &&str| {
        let (name, tag) = image.rsplit_once(':').unwrap_or((image, ""));
        match Release::parse(tag).filter(|_| tag.contains("-pxc") && tag.contains("-backup")) {
            Some(built_for) if operator.is_some() => Some(built_for.series()) == operator,
            Some(_) => !is_recent,
            None => is_recent || !name.contains("xtrabackup"),
        }
    };
    image::for_server(ctx, server).find(fits).ok_or_else(|| {
        let problem = if image::for_server(ctx, server).next().is_none() {
            format!("spec.pxc.image {:?}", server.unwrap_or_default())
        } else if is_recent {
            "spec.crVersion: 1.18 and later need a plain XtraBackup image".to_owned()
        } else {
            "spec.crVersion: releases before 1.18 need the backup image of that release, under a key such as \"1.17/8.0\"".to_owned()
        };
        let message = format!(
            "{problem}: {} has no matching backup image (images.{KIND})",
            ctx.defaults
        );
        BackupSkip::new(BackupSkipReason::Image, message)
    })
}

/// Builds `storages`: one for backups and, if `with_pitr` is set, a separate one for binlogs.
fn build_storages(
    ctx: &DialectContext<'_>,
    with_pitr: bool,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    proposal.warnings.extend(ctx.check_secret(SECRET_KEYS)?);
    let path = ctx.storage_path()?;
    let storage = &ctx.defaults.spec.storage;
    let storage_at = |part: &str| {
        let mut s3 = ctx.s3_settings();
        let bucket = format!("{}/{path}/{part}", storage.s3.bucket);
        s3.insert("bucket".to_owned(), json!(bucket));
        let mut entry = Map::new();
        entry.insert("type".to_owned(), json!("s3"));
        entry.insert("s3".to_owned(), Value::Object(s3));
        if let Some(verify) = storage.s3.verify_tls {
            entry.insert("verifyTLS".to_owned(), json!(verify));
        }
        Value::Object(entry)
    };
    let mut storages = Map::new();
    storages.insert(storage.name.clone(), storage_at("full"));
    if with_pitr {
        storages.insert(binlog_storage_name(ctx), storage_at("binlogs"));
    }
    Ok(Value::Object(storages))
}

fn binlog_storage_name(ctx: &DialectContext<'_>) -> String {
    format!("{}-binlogs", ctx.defaults.spec.storage.name)
}

fn build_schedule(
    ctx: &DialectContext<'_>,
    storage: &str,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    let use_retention = supports_retention(ctx, "spec.backup.schedule", MIN_RETENTION_RELEASE)?;
    if !use_retention && !ctx.schema.has("spec.backup.schedule[].keep") {
        let message = "spec.backup.schedule: the CRD schema has neither retention nor keep, so backups would \
         never be deleted";
        return Err(BackupSkip::new(BackupSkipReason::Impossible, message));
    }
    if !use_retention {
        proposal.warn(
            "spec.backup.schedule: using keep, because this release does not support retention",
        );
    }
    if !use_retention && ctx.defaults.spec.storage.delete_data != Some(true) {
        proposal
            .warn("spec.backup.schedule: keep also deletes the backup data; this operator cannot honor storage.deleteData: false");
    }
    let entry = |schedule| schedule_entry(ctx, schedule, storage, use_retention);
    let entries: Result<Vec<Value>, BackupSkip> =
        ctx.defaults.spec.schedules.iter().map(entry).collect();
    entries.map(Value::Array)
}

fn schedule_entry(
    ctx: &DialectContext<'_>,
    schedule: &ScheduleSpec,
    storage: &str,
    use_retention: bool,
) -> Result<Value, BackupSkip> {
    let mut entry = Map::new();
    entry.insert("name".to_owned(), json!(schedule.name));
    entry.insert("schedule".to_owned(), json!(ctx.cron(schedule)?));
    entry.insert("storageName".to_owned(), json!(storage));
    if use_retention {
        entry.insert("retention".to_owned(), ctx.retention(schedule.keep));
    } else {
        entry.insert("keep".to_owned(), json!(schedule.keep));
    }
    Ok(Value::Object(entry))
}

/// Builds `pitr` for the injected binlog storage, if the defaults enable point-in-time recovery.
fn default_pitr(ctx: &DialectContext<'_>, proposal: &mut Proposal) -> Option<Value> {
    if !ctx.defaults.pitr_enabled() {
        return None;
    }
    build_pitr(ctx, &binlog_storage_name(ctx), proposal)
}

fn build_pitr(ctx: &DialectContext<'_>, storage: &str, proposal: &mut Proposal) -> Option<Value> {
    let server = ctx.spec().get("pxc").get("image").string().ok().flatten();
    let release = server.and_then(Release::from_image);
    if release.is_none_or(|release| release < MIN_PITR_RELEASE) {
        proposal.warn_unchanged("spec.backup.pitr: not added, because spec.pxc.image does not indicate release 8.0.21 or later");
        return None;
    }
    if ctx.defaults.spec.recovery_window.is_some() {
        proposal.warn("spec.backup.pitr: the operator never deletes binary logs, so recoveryWindow needs a lifecycle rule for their prefix binlog_");
    }

    let mut pitr = Map::new();
    pitr.insert("enabled".to_owned(), json!(true));
    pitr.insert("storageName".to_owned(), json!(storage));
    if let Some(seconds) = ctx.pitr_interval_secs() {
        pitr.insert("timeBetweenUploads".to_owned(), json!(seconds));
    }
    Some(Value::Object(pitr))
}
