//! mariadb-operator. A MariaDB has no backup fields, so each schedule becomes a companion
//! PhysicalBackup.

use serde_json::{Map, Value, json};

use super::{MARIADB_BACKUP, MARIADB_PHYSICAL_BACKUP, MARIADB_RECOVERY};
use crate::api::backup_defaults::ScheduleSpec;
use crate::backup::cadence::{CronSyntax, FIVE_FIELDS, by_frequency, retention_age};
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::context::{Companions, DialectContext, Proposal};
use crate::backup::dialect::release::Release;
use crate::backup::dialect::{
    Dialect, OwnerSettings, RestoreKind, no_caveat, no_conflict, no_unsupported_setting,
};
use crate::backup::dialect::{Extras, SECRET_KEYS};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::backup::stamp;
use crate::base::object::Object;

const GROUP: &str = "k8s.mariadb.com";
const KIND: &str = "MariaDB";
/// Field that refers to a PointInTimeRecovery.
const PITR_REF_FIELD: &str = "pointInTimeRecoveryRef";
/// Kinds that back up a MariaDB.
const BACKUP_KINDS: [&str; 2] = ["PhysicalBackup", "Backup"];
/// First server release that supports log archiving.
const MIN_PITR_RELEASE: Release = Release(10, 8, 0);

pub(super) const DIALECT: Dialect = Dialect {
    group: GROUP,
    kind: KIND,
    versions: &["v1alpha1"],
    cron_syntax: CronSyntax { descriptors: false, ..FIVE_FIELDS },
    parent_kinds: &[],
    restores: Some(RestoreKind {
        kind: "Restore",
        database_pointer: "/spec/mariaDbRef/name",
        is_finished: |restore| restore.has_condition(&["Complete"]),
    }),
    inactive_reason: |object| {
        let suspended = object.spec().get("suspend").boolean() == Ok(Some(true));
        suspended.then(|| "spec.suspend is true".to_owned())
    },
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions,
    find_conflict: no_conflict,
    owner_settings: |_, _| OwnerSettings::default(),
    check_prerequisites: None,
    backup_image: None,
    unprotected_reason,
    extras: Extras {
        companion_kinds: &[MARIADB_PHYSICAL_BACKUP.pair()],
        immutable_fields: &["/schedule/cron", "/storage"],
        other_kinds: &[MARIADB_BACKUP.pair(), MARIADB_RECOVERY.pair()],
        ..Extras::NONE
    },
};

/// Lists the backup objects of this MariaDB. Returns `None` if they are unknown.
fn list_backups(cluster: &dyn ClusterLookup, namespace: &str, name: &str) -> Option<Vec<Object>> {
    let mut all = Vec::new();
    for kind in BACKUP_KINDS {
        let found = cluster.objects(GROUP, kind, namespace)?;
        all.extend(
            found
                .into_iter()
                .filter(|it| it.value().pointer("/spec/mariaDbRef/name") == Some(&json!(name))),
        );
    }
    Some(all)
}

/// Whether a backup recurs. One that is taken on demand or before an experiment does not. Nor does the one from which
/// the operator adds a replica, whose schedule has an empty `cron`.
pub(super) fn is_scheduled(backup: &Object) -> bool {
    backup.value()["spec"]["schedule"]["cron"].as_str().is_some_and(|cron| !cron.is_empty())
}

fn is_suspended(backup: &Object) -> bool {
    backup.spec().get("schedule").get("suspend").boolean() == Ok(Some(true))
}

fn unprotected_reason(object: &Object, cluster: &dyn ClusterLookup) -> Option<String> {
    let it = object.reference();
    let found = list_backups(cluster, &it.namespace, &it.name)?;
    let mut scheduled = found.iter().filter(|it| is_scheduled(it));
    let Some(first) = scheduled.next() else {
        return Some("no scheduled PhysicalBackup or Backup refers to the database".to_owned());
    };
    let all_suspended = is_suspended(first) && scheduled.all(is_suspended);
    let first = first.reference();
    all_suspended.then(|| format!("{} {} is suspended", first.kind, first.name))
}

/// Proposes only the `pointInTimeRecoveryRef` from the `overrides`, if any. Nothing else is added
/// at admission.
fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let uses_companions = || {
        BackupSkip::new(
            BackupSkipReason::Companions,
            "backups of this database are configured in separate objects",
        )
    };
    let reference = ctx.override_field(PITR_REF_FIELD).filter(|_| ctx.defaults.pitr_enabled());
    let Some(reference) = reference else {
        return Err(uses_companions());
    };
    let mut proposal = Proposal::default();
    if ctx.spec().get(PITR_REF_FIELD).is_set() {
        return Err(uses_companions());
    }
    let decline = |proposal: &mut Proposal, reason: &str| {
        proposal.warn_unchanged(format!("spec.{PITR_REF_FIELD}: not added, because {reason}"));
    };
    let image = ctx.spec().get("image").string()?;
    let name = reference.get("name").and_then(Value::as_str).unwrap_or_default();
    let recoveries = ctx.cluster.objects(GROUP, "PointInTimeRecovery", ctx.namespace);
    let recoveries = recoveries.unwrap_or_default();
    let recovery = recoveries.iter().find(|it| it.reference().name == name);
    if ctx.spec().get("replication").get("enabled").boolean()? != Some(true) {
        decline(&mut proposal, "spec.replication.enabled is not true");
    } else if image.and_then(Release::from_image).is_none_or(|it| it < MIN_PITR_RELEASE) {
        decline(&mut proposal, "spec.image does not indicate release 10.8 or later");
    } else if let Some(recovery) = recovery {
        check_archive_unused(ctx, recovery)?;
        proposal.add(&["spec", PITR_REF_FIELD], reference.clone());
        proposal.restarts = true;
    } else {
        decline(&mut proposal, &format!("PointInTimeRecovery {name:?} was not found"));
    }
    Ok(proposal)
}

/// Checks that no other database archives binlogs through a PointInTimeRecovery, or has done so.
fn check_archive_unused(ctx: &DialectContext<'_>, recovery: &Object) -> Result<(), BackupSkip> {
    let name = recovery.reference().name.as_str();
    let is_other_user = |it: &Object| {
        it.reference().name != ctx.name
            && it.spec().get(PITR_REF_FIELD).get("name").string() == Ok(Some(name))
    };
    let databases = ctx.cluster.objects(GROUP, KIND, ctx.namespace);
    let has_binlogs = recovery.at(&["status", "lastRecoverableTime"]).is_some();
    if !has_binlogs && databases.is_some_and(|all| !all.iter().any(is_other_user)) {
        return Ok(());
    }
    let message = format!(
        "spec.{PITR_REF_FIELD}: not added, because PointInTimeRecovery {name:?} may hold the binlogs of another database"
    );
    Err(BackupSkip::new(BackupSkipReason::SamePlace, message))
}

/// Returns the path of the database. Companions from release 0.1.0 keep theirs, which has no stamp.
fn storage_path(ctx: &DialectContext<'_>, backups: &[Object]) -> Result<String, BackupSkip> {
    let stamp = stamp::of(ctx.object);
    let is_unstamped = |backup: &Object| {
        let text = |pointer| backup.value().pointer(pointer).and_then(Value::as_str);
        ctx.is_managed(backup)
            && text("/metadata/ownerReferences/0/uid") == ctx.object.uid()
            && text("/spec/storage/s3/prefix").is_some_and(|it| !it.contains(&stamp))
    };
    if backups.iter().any(is_unstamped) {
        return ctx.path_ending_in(ctx.pinned_epoch()?.unwrap_or("1"));
    }
    ctx.storage_path()
}

/// Whether a PointInTimeRecovery takes its base backups from one of the companions among `backups`.
fn is_base_of_recovery(ctx: &DialectContext<'_>, backups: &[Object]) -> bool {
    let is_companion = |name: &str| {
        let mut backups = backups.iter();
        backups.any(|it| ctx.is_managed(it) && it.reference().name == name)
    };
    let recoveries = ctx.cluster.objects(GROUP, "PointInTimeRecovery", ctx.namespace);
    recoveries.unwrap_or_default().iter().any(|it| {
        let base = it.spec().get("physicalBackupRef").get("name").string();
        base.ok().flatten().is_some_and(is_companion)
    })
}

/// Returns one PhysicalBackup per schedule, unless the user has created scheduled backups of their
/// own.
fn companions(ctx: &DialectContext<'_>) -> Result<Companions, BackupSkip> {
    let found = list_backups(ctx.cluster, ctx.namespace, ctx.require_name()?);
    let found = found.ok_or_else(|| {
        BackupSkip::new(
            BackupSkipReason::Unknown,
            "cannot determine whether the database already has backups",
        )
    })?;
    if !is_base_of_recovery(ctx, &found) {
        ctx.check_no_own_schedule(found.iter().filter(|it| is_scheduled(it)), is_suspended)?;
    }
    let path = storage_path(ctx, &found)?;
    let mut companions = Companions::default();
    if let Some(warning) = ctx.check_secret(SECRET_KEYS)? {
        companions.warn(warning);
    }
    let sorted = by_frequency(&ctx.defaults.spec.schedules);
    let first = sorted.first().map(|it| it.name.clone());
    for schedule in &ctx.defaults.spec.schedules {
        let immediate = first.as_ref() == Some(&schedule.name);
        let object = physical_backup(ctx, schedule, &path, immediate)?;
        companions.objects.push(object);
    }
    companions.warn("PhysicalBackup: this operator retains by age, not by count, so maxRetention is derived from the keep count of each schedule");
    Ok(companions)
}

fn physical_backup(
    ctx: &DialectContext<'_>,
    schedule: &ScheduleSpec,
    path: &str,
    immediate: bool,
) -> Result<Value, BackupSkip> {
    let hours = retention_age(schedule).map(|age| age.as_secs().div_ceil(3600));
    let mut object = ctx.companion("k8s.mariadb.com/v1alpha1", "PhysicalBackup", &schedule.name);
    object["spec"] = json!({
        "mariaDbRef": {"name": ctx.name},
        "target": "PreferReplica",
        "schedule": {"cron": ctx.cron(schedule)?, "immediate": immediate},
        "maxRetention": format!("{}h", hours.unwrap_or(720)),
        "compression": "gzip",
        "storage": {"s3": s3_storage(ctx, &format!("{path}/{}", schedule.name))},
    });
    Ok(object)
}

fn s3_storage(ctx: &DialectContext<'_>, prefix: &str) -> Map<String, Value> {
    let settings = &ctx.defaults.spec.storage.s3;
    let secret = &settings.credentials_secret;
    let region = settings.region.as_deref().unwrap_or("us-east-1");
    let url = settings.endpoint_url.clone();
    let url = url.unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"));
    let (scheme, host) = url.split_once("://").unwrap_or(("https", &url));
    let mut s3 = Map::new();
    s3.insert("bucket".to_owned(), json!(settings.bucket));
    s3.insert("prefix".to_owned(), json!(prefix));
    s3.insert("endpoint".to_owned(), json!(host.trim_end_matches('/')));
    s3.insert("region".to_owned(), json!(region));
    let key = |key: &str| json!({"name": secret, "key": key});
    s3.insert("accessKeyIdSecretKeyRef".to_owned(), key("AWS_ACCESS_KEY_ID"));
    s3.insert("secretAccessKeySecretKeyRef".to_owned(), key("AWS_SECRET_ACCESS_KEY"));
    if scheme == "https" {
        let mut tls = json!({"enabled": true});
        if let Some(ca) = ctx.defaults.ca_selector() {
            tls["caSecretKeyRef"] = ca;
        }
        s3.insert("tls".to_owned(), tls);
    }
    s3
}
