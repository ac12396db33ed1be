//! CloudNativePG. Backups use either an entry of `spec.plugins` that names an ObjectStore, or the
//! in-tree store that 1.31 removes. Both need a companion ScheduledBackup.
//!
//! An entry for a plugin that is not installed stops the operator from reconciling the cluster.

use serde_json::{Value, json};

use super::object_store::{barman_configuration, is_probed_bucket, object_stores, secret_keys_of};
use super::{CNPG_SCHEDULE, OBJECT_STORE, archive_warnings, prerequisites};
use crate::api::backup_defaults::BackupDefaultsSpec;
use crate::backup::cadence::{CronFields, CronSyntax, by_frequency, retention_window};
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::context::{Companions, DialectContext, Proposal};
use crate::backup::dialect::{Dialect, Intent, OwnerSettings, has_content};
use crate::backup::dialect::{Extras, SECRET_KEYS};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::{Field, Object};

const GROUP: &str = "postgresql.cnpg.io";
pub(super) const PLUGIN: &str = super::plugin::PLUGIN.name;
/// Field of the in-tree store. Setting it in the `overrides` of the defaults requests that store.
pub(super) const IN_TREE_STORE: &str = "barmanObjectStore";
/// Name of both the volume snapshot field and the corresponding backup method.
const SNAPSHOT: &str = "volumeSnapshot";
const PRIMARY: &str = "primary";

pub(super) const DIALECT: Dialect = Dialect {
    group: GROUP,
    kind: "Cluster",
    versions: &["v1"],
    cron_syntax: CronSyntax { every: true, descriptors: true, fields: CronFields::Six },
    parent_kinds: &[],
    restores: None,
    inactive_reason: database_inactive_reason,
    unsupported_setting,
    caveat,
    propose,
    companions,
    find_conflict,
    owner_settings,
    check_prerequisites: Some(missing_plugin),
    backup_image: None,
    unprotected_reason,
    extras: Extras {
        needs_verified_storage: true,
        missing_everywhere: prerequisites::missing_everywhere,
        missing_in: prerequisites::missing_in,
        missing_store: prerequisites::missing_store,
        companion_kinds: &[CNPG_SCHEDULE.pair()],
        awaits_rollout: plugin_rollout,
        other_kinds: &[OBJECT_STORE.pair()],
        warn: archive_warnings::warn,
        ..Extras::NONE
    },
};

fn owner_settings(own: &Object, _: &Object) -> OwnerSettings {
    let store = own.spec().get("backup").get(IN_TREE_STORE);
    let mut credentials = ["s3Credentials", "azureCredentials", "googleCredentials"].iter();
    let is_complete =
        store.get("destinationPath").is_set() && credentials.any(|key| store.get(key).is_set());
    let is_adjusted = store.is_set() && !is_complete;
    OwnerSettings {
        intent: Intent::new(false, is_complete || wal_archiver(own).is_some()),
        needs: Vec::from_iter(is_adjusted.then(|| format!("/spec/backup/{IN_TREE_STORE}"))),
    }
}

fn unsupported_setting(spec: &BackupDefaultsSpec) -> Option<(&'static str, &'static str)> {
    let same_name = spec.storage.name == spec.storage.s3.credentials_secret;
    same_name.then_some((
        "storage.name",
        "a name other than that of the credentials Secret: the ObjectStore would have the same name as its Secret",
    ))
}

fn caveat(spec: &BackupDefaultsSpec) -> Option<String> {
    let several = spec.schedules.len() > 1;
    let message = "the operator has a single retention window, so only the most frequent schedule is used; weekly and monthly backups cannot be kept longer";
    several.then(|| message.to_owned())
}

fn database_inactive_reason(object: &Object) -> Option<String> {
    if object.annotation("cnpg.io/hibernation") == Some("on") {
        return Some("the cluster is hibernated".to_owned());
    }
    if object.annotation("cnpg.io/skipWalArchiving") == Some("enabled") {
        return Some("the annotation cnpg.io/skipWalArchiving is enabled".to_owned());
    }
    let replica = object.spec().get("replica");
    let name = |key| replica.get(key).string().ok().flatten().filter(|it| !it.is_empty());
    // In a distributed topology, `enabled` is unset and `primary` names the cluster that is written to.
    let is_primary = name("primary") == name("self").or(Some(&object.reference().name));
    let enabled = replica.get("enabled").boolean().ok().flatten();
    let is_replica = replica.is_set() && enabled.unwrap_or(!is_primary);
    is_replica.then(|| "spec.replica: the cluster is a replica of another cluster".to_owned())
}

fn find_conflict(spec: &Field<'_>) -> Option<String> {
    let plugins = spec.get("plugins").items().unwrap_or_default();
    let archives = plugins.iter().any(|it| {
        it.get("isWALArchiver").boolean() == Ok(Some(true))
            && it.get("enabled").boolean() != Ok(Some(false))
    });
    let archives_twice = archives && spec.get("backup").get(IN_TREE_STORE).is_set();
    archives_twice.then(|| {
        "spec.plugins: a plugin archives WAL in addition to spec.backup.barmanObjectStore"
            .to_owned()
    })
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let plugins = ctx.spec().get("plugins");
    let backup = ctx.spec().get("backup");
    let mut proposal = Proposal::default();
    if wal_archiver(ctx.object).is_some() {
        return Ok(proposal);
    }
    if backup.get(IN_TREE_STORE).is_set() {
        if !backup.get("retentionPolicy").is_set() {
            proposal.warn("spec.backup.retentionPolicy is not set, so backups are never deleted");
        }
        return Ok(proposal);
    }
    if backup.get(SNAPSHOT).is_set() {
        proposal.warn("spec.backup.volumeSnapshot: this operator never deletes snapshots, regardless of retentionPolicy; delete old ones yourself");
    }
    if has_content(&plugins) {
        proposal.warn_unchanged(
            "spec.plugins is set but has no WAL archiver: left unchanged, so no backups are taken",
        );
        return Ok(proposal);
    }
    if backup.get(SNAPSHOT).is_set() {
        proposal.warn_unchanged("spec.backup has snapshots but no WAL archive: left unchanged, so point-in-time recovery is not possible");
        return Ok(proposal);
    }
    if is_plugin_installed(ctx)? {
        propose_plugin(ctx, &mut proposal)?;
    } else if let Some(overrides) = ctx.override_field(IN_TREE_STORE) {
        propose_in_tree_store(ctx, overrides, &mut proposal)?;
    } else {
        let message = format!(
            "spec.plugins: the plugin {PLUGIN} is not installed, and an entry for it would block the operator"
        );
        return Err(BackupSkip::new(BackupSkipReason::Impossible, message));
    }
    Ok(proposal)
}

/// Returns the plugin that archives the cluster's WAL: the Barman Cloud plugin, or else one with
/// `isWALArchiver`.
fn wal_archiver(object: &Object) -> Option<&str> {
    let plugins = object.spec().get("plugins").items().unwrap_or_default();
    let archives = plugins.iter().filter(|it| {
        let is_archiver = it.get("isWALArchiver").boolean() == Ok(Some(true));
        let is_barman = it.get("name").string() == Ok(Some(PLUGIN));
        (is_barman || is_archiver) && it.get("enabled").boolean() != Ok(Some(false))
    });
    let names = archives.filter_map(|it| it.get("name").string().ok().flatten());
    names.max_by_key(|name| *name == PLUGIN)
}

/// Whether the Barman Cloud plugin is installed, if that is known.
pub(super) fn has_plugin(cluster: &dyn ClusterLookup) -> Option<bool> {
    let services = cluster.objects("", "Service", "")?;
    Some(services.iter().any(|service| service.label(super::plugin::PLUGIN.label) == Some(PLUGIN)))
}

fn is_plugin_installed(ctx: &DialectContext<'_>) -> Result<bool, BackupSkip> {
    has_plugin(ctx.cluster).ok_or_else(|| {
        let message =
            format!("spec.plugins: cannot determine whether the plugin {PLUGIN} is installed");
        BackupSkip::new(BackupSkipReason::Unknown, message)
    })
}

/// Returns why the plugin that a Cluster names cannot archive its WAL.
fn missing_plugin(object: &Object, cluster: &dyn ClusterLookup) -> Option<String> {
    if wal_archiver(object) != Some(PLUGIN) {
        return None;
    }
    if !has_plugin(cluster)? {
        return Some(format!(
            "spec.plugins: {PLUGIN} is not installed, so the operator will stop reconciling this Cluster, failovers included; install the plugin first"
        ));
    }
    let plugins = object.at(&["spec", "plugins"])?.as_array()?;
    let entry = plugins.iter().find(|plugin| plugin["name"] == PLUGIN)?;
    let name = entry["parameters"]["barmanObjectName"].as_str()?;
    let stores = object_stores(cluster, &object.reference().namespace)?;
    (!stores.iter().any(|store| store.reference().name == name)).then(|| {
        format!("spec.plugins: ObjectStore {name} does not exist, so WAL cannot be archived and will fill the disk; create it first")
    })
}

/// Whether a ScheduledBackup has to wait until the operator has restarted the members with the
/// plugin's sidecar. Its first backup would fail before that, and the next one may be a day away.
fn plugin_rollout(cluster: &Object, schedule: &Value) -> bool {
    schedule["spec"]["method"] == "plugin"
        && schedule["spec"]["target"] == PRIMARY
        && cluster.at(&["status", "phase"]).is_some()
}

/// Returns the `serverName` of the archive. A cluster does not start unless its archive is empty.
fn server_name(ctx: &DialectContext<'_>) -> Result<String, BackupSkip> {
    Ok(format!("{}-{}", ctx.require_name()?, ctx.unique_segment()?))
}

fn propose_plugin(ctx: &DialectContext<'_>, proposal: &mut Proposal) -> Result<(), BackupSkip> {
    let store = &ctx.defaults.spec.storage.name;
    let skip = |reason: BackupSkipReason, detail: &str| {
        let namespace = ctx.namespace;
        let message = format!("ObjectStore {namespace}/{store}: {detail}");
        BackupSkip::new(reason, message)
    };
    let stores = object_stores(ctx.cluster, ctx.namespace);
    let unknown = "cannot determine whether it exists";
    let stores = stores.ok_or_else(|| skip(BackupSkipReason::Unknown, unknown))?;
    let object_store = stores.iter().find(|it| it.reference().name == *store);
    let object_store = object_store.ok_or_else(|| skip(BackupSkipReason::Storage, "not found"))?;
    let configuration = object_store.spec().get("configuration");
    let path = configuration.get("destinationPath").string()?.unwrap_or_default();
    if !path.split('/').any(|part| part == ctx.namespace) {
        return Err(skip(
            BackupSkipReason::Storage,
            "destinationPath does not contain the namespace, so clusters with the same name would share it",
        ));
    }
    let endpoint = configuration.get("endpointURL").string()?;
    if !is_probed_bucket(&ctx.defaults.spec.storage.s3, path, endpoint) {
        return Err(skip(
            BackupSkipReason::Storage,
            "bucket or endpointURL differs from storage.s3, so it has not been verified to accept WAL",
        ));
    }
    if ctx.defaults.ca_key().is_some() && !configuration.get("endpointCA").is_set() {
        return Err(skip(BackupSkipReason::Storage, "has no endpointCA for storage.s3.caKey"));
    }
    for (secret, keys) in secret_keys_of(object_store) {
        proposal.warnings.extend(ctx.check_named_secret(secret, &keys)?);
    }
    ctx.check_storage_reachable()?;
    let parameters = json!({"barmanObjectName": store, "serverName": server_name(ctx)?});
    let entry = json!([{"name": PLUGIN, "isWALArchiver": true, "parameters": parameters}]);
    proposal.add(&["spec", "plugins"], entry);
    proposal.restarts = true;
    if !object_store.spec().get("retentionPolicy").is_set() {
        proposal.warn(format!(
            "ObjectStore {store} has no retentionPolicy, so backups are never deleted"
        ));
    }
    Ok(())
}

/// Proposes the in-tree store, for releases that still have it.
fn propose_in_tree_store(
    ctx: &DialectContext<'_>,
    overrides: &Value,
    proposal: &mut Proposal,
) -> Result<(), BackupSkip> {
    if !ctx.schema.has("spec.backup.barmanObjectStore.destinationPath") {
        let message = "spec.backup.barmanObjectStore: no longer supported by this release";
        return Err(BackupSkip::new(BackupSkipReason::Impossible, message));
    }
    proposal.warnings.extend(ctx.check_secret(SECRET_KEYS)?);
    ctx.check_storage_reachable()?;
    let s3 = &ctx.defaults.spec.storage.s3;
    let path = format!("s3://{}/{}", s3.bucket, ctx.storage_path()?);
    let mut store = barman_configuration(ctx.defaults, &path);
    if overrides.get("destinationPath").is_some() {
        store["serverName"] = json!(server_name(ctx)?);
    }
    for (key, value) in overrides.as_object().into_iter().flatten() {
        store[key] = value.clone();
    }
    if s3.region.is_some() {
        proposal.warn(
            "spec.backup.barmanObjectStore.s3Credentials.region: not added, because this operator reads it from a Secret; storage.s3.region is ignored",
        );
    }
    let configured = ctx.defaults.spec.recovery_window.clone();
    let is_configured = configured.is_some();
    let retention = configured.or_else(|| retention_window(&ctx.defaults.spec.schedules));
    if let (Some(window), false) = (&retention, is_configured) {
        proposal.warn(format!(
            "spec.backup.retentionPolicy: set to {window}, a single window that covers the keep counts of all schedules; set recoveryWindow to override it"
        ));
    }
    if ctx.spec().get("backup").is_set() {
        proposal.add(&["spec", "backup", IN_TREE_STORE], store);
        if let (Some(retention), false) =
            (retention, ctx.spec().get("backup").get("retentionPolicy").is_set())
        {
            proposal.add(&["spec", "backup", "retentionPolicy"], json!(retention));
        }
    } else {
        proposal
            .add(&["spec", "backup"], json!({IN_TREE_STORE: store, "retentionPolicy": retention}));
    }
    Ok(())
}

fn scheduled_backups(
    cluster: &dyn ClusterLookup,
    namespace: &str,
    name: &str,
) -> Option<Vec<Object>> {
    let all = cluster.objects(GROUP, "ScheduledBackup", namespace)?;
    let targets_cluster =
        |it: &Object| it.value().pointer("/spec/cluster/name") == Some(&json!(name));
    Some(all.into_iter().filter(targets_cluster).collect())
}

fn is_suspended(schedule: &Object) -> bool {
    schedule.spec().get("suspend").boolean() == Ok(Some(true))
}

fn unprotected_reason(object: &Object, cluster: &dyn ClusterLookup) -> Option<String> {
    if backup_method(object).is_none() {
        return Some("neither spec.plugins nor spec.backup configures backup storage".to_owned());
    }
    let reference = object.reference();
    let schedules = scheduled_backups(cluster, &reference.namespace, &reference.name)?;
    let Some(first) = schedules.first() else {
        return Some("no ScheduledBackup refers to the cluster".to_owned());
    };
    let all_suspended = schedules.iter().all(is_suspended);
    all_suspended.then(|| format!("ScheduledBackup {} is suspended", first.reference().name))
}

/// Returns the backup method of a cluster. The operator's default is incorrect for clusters that
/// use the plugin.
fn backup_method(object: &Object) -> Option<&'static str> {
    let backup = object.spec().get("backup");
    if wal_archiver(object).is_some() {
        Some("plugin")
    } else if backup.get(IN_TREE_STORE).is_set() {
        Some(IN_TREE_STORE)
    } else {
        backup.get(SNAPSHOT).is_set().then_some(SNAPSHOT)
    }
}

/// Whether backups must come from the primary. One from a standby starts at its last restartpoint,
/// whose WAL is gone if the archive was added to a running Cluster. A schedule keeps its target.
fn needs_primary(ctx: &DialectContext<'_>, schedules: &[Object]) -> bool {
    match schedules.iter().find(|schedule| ctx.is_managed(schedule)) {
        Some(managed) => managed.value()["spec"]["target"] == PRIMARY,
        None => ctx.object.generation() > Some(1),
    }
}

/// Returns one ScheduledBackup, unless the user has created their own.
fn companions(ctx: &DialectContext<'_>) -> Result<Companions, BackupSkip> {
    let existing = scheduled_backups(ctx.cluster, ctx.namespace, ctx.require_name()?);
    let existing = existing.ok_or_else(|| {
        BackupSkip::new(
            BackupSkipReason::Unknown,
            "cannot determine whether the cluster has a ScheduledBackup",
        )
    })?;
    ctx.check_no_own_schedule(existing.iter(), is_suspended)?;
    let no_storage =
        || BackupSkip::new(BackupSkipReason::Incomplete, "the cluster has no backup storage");
    let method = backup_method(ctx.object).ok_or_else(no_storage)?;
    if let Some(other) = wal_archiver(ctx.object).filter(|it| *it != PLUGIN) {
        let message = format!(
            "cannot determine whether the plugin {other} takes backups: create a ScheduledBackup for the cluster yourself"
        );
        return Err(BackupSkip::new(BackupSkipReason::Incomplete, message));
    }
    let sorted = by_frequency(&ctx.defaults.spec.schedules);
    let Some(schedule) = sorted.first() else {
        return Ok(Companions::default());
    };
    let mut object = ctx.companion("postgresql.cnpg.io/v1", "ScheduledBackup", &schedule.name);
    object["spec"] = json!({
        "cluster": {"name": ctx.name},
        "schedule": ctx.cron(schedule)?,
        "immediate": true,
        "backupOwnerReference": "cluster",
        "method": method,
    });
    if method == "plugin" {
        object["spec"]["pluginConfiguration"] = json!({"name": PLUGIN});
    }
    if method != SNAPSHOT && needs_primary(ctx, &existing) {
        object["spec"]["target"] = json!(PRIMARY);
    }
    let mut companions = Companions::default();
    let others: Vec<&str> = sorted.iter().skip(1).map(|it| it.name.as_str()).collect();
    let limitation = if method == SNAPSHOT {
        "never deletes snapshots, so more schedules would not keep anything longer"
    } else {
        "has a single retention window, which would not keep them longer"
    };
    if !others.is_empty() {
        companions.warn(format!(
            "ScheduledBackup: only created for {}, not for {}: this operator {limitation}",
            schedule.name,
            others.join(" and ")
        ));
    }
    companions.objects.push(object);
    Ok(companions)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn caveat_requires_multiple_schedules() {
        let daily = json!({"name": "daily", "schedule": "0 2 * * *", "keep": 7});
        let weekly = json!({"name": "weekly", "schedule": "0 3 * * 0", "keep": 4});
        for (schedules, has_caveat) in [(json!([daily]), false), (json!([daily, weekly]), true)] {
            let spec: BackupDefaultsSpec = serde_json::from_value(json!({
                "appliesTo": {"databases": ["Cluster"]},
                "storage": {"name": "s3", "s3": {"bucket": "b", "credentialsSecret": "c"}},
                "schedules": schedules,
            }))
            .unwrap();
            assert_eq!(caveat(&spec).is_some(), has_caveat);
        }
    }

    #[test]
    fn barman_plugin_is_the_archiver_in_any_position() {
        let barman = json!({"name": PLUGIN});
        let other = json!({"name": "other", "isWALArchiver": true});
        for plugins in [json!([barman, other]), json!([other, barman])] {
            let cluster = Object::new(json!({
                "apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
                "spec": {"plugins": plugins}
            }))
            .unwrap();
            assert_eq!(wal_archiver(&cluster), Some(PLUGIN), "{plugins}");
        }
    }

    #[test]
    fn only_enabled_wal_archiver_conflicts_with_in_tree_store() {
        for (plugin, expected) in [
            (json!({"isWALArchiver": true}), true),
            (json!({"isWALArchiver": true, "enabled": false}), false),
            (json!({"isWALArchiver": false}), false),
        ] {
            let spec = json!({"plugins": [plugin], "backup": {IN_TREE_STORE: {}}});
            let found = find_conflict(&Field::at("spec", &spec));
            assert_eq!(found.is_some(), expected, "{plugin}");
        }
    }
}
