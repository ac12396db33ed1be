//! CloudNativePG. Backups use either an entry of `spec.plugins` that names an ObjectStore, or the
//! in-tree store that 1.31 removes. Both need a companion ScheduledBackup.
//!
//! An entry for a plugin that is not installed stops the operator from reconciling the cluster.

use serde_json::{Value, json};

use super::Dialect;
use super::archive::{begins_elsewhere, begins_from_no_backup, is_tried, is_unused, serves};
use super::case::{Case, Companions, Proposal};
use super::percona::KEYS;
use crate::backup::cadence::{Fields, Notation, by_frequency, window};
use crate::backup::injection::{Left, Why};
use crate::backup::known::Around;
use crate::backup::spec::BackupDefaultsSpec;
use crate::object::{Field, Object};

const GROUP: &str = "postgresql.cnpg.io";
const PLUGIN: &str = "barman-cloud.cloudnative-pg.io";
/// Field of the in-tree store. Setting it in the `overrides` of the defaults requests that store.
const STORE: &str = "barmanObjectStore";
/// Name of both the volume snapshot field and the corresponding backup method.
const SNAPSHOT: &str = "volumeSnapshot";

pub(super) const DIALECT: Dialect = Dialect {
    group: GROUP,
    kind: "Cluster",
    versions: &["v1"],
    notation: Notation {
        every: true,
        descriptors: true,
        fields: Fields::Six,
    },
    makers: &[],
    restores: None,
    rests,
    refuses,
    notes,
    propose,
    companions,
    clashes,
    lacks,
};

fn refuses(spec: &BackupDefaultsSpec) -> Option<(&'static str, &'static str)> {
    let alike = spec.storage.name == spec.storage.s3.credentials_secret;
    alike.then_some((
        "storage.name",
        "a name other than that of the credentials Secret: the ObjectStore would have the same name as its Secret",
    ))
}

fn notes(spec: &BackupDefaultsSpec) -> Option<String> {
    let several = spec.schedules.len() > 1;
    let note = "the operator has a single retention window, so only the most frequent schedule is used; weekly and monthly backups cannot be kept longer";
    several.then(|| note.to_owned())
}

fn rests(object: &Object) -> Option<String> {
    if object.annotation("cnpg.io/hibernation") == Some("on") {
        return Some("the cluster is hibernated".to_owned());
    }
    if object.annotation("cnpg.io/skipWalArchiving") == Some("enabled") {
        return Some("the annotation cnpg.io/skipWalArchiving is enabled".to_owned());
    }
    let replica = object.spec().get("replica");
    let follows = replica.is_set() && replica.get("enabled").boolean() != Ok(Some(false));
    follows.then(|| "spec.replica: the cluster is a replica of another cluster".to_owned())
}

fn clashes(spec: &Field<'_>) -> Option<String> {
    let plugins = spec.get("plugins").items().unwrap_or_default();
    let archives = plugins.iter().any(|it| {
        it.get("isWALArchiver").boolean() == Ok(Some(true))
            && it.get("enabled").boolean() != Ok(Some(false))
    });
    let twice = archives && spec.get("backup").get(STORE).is_set();
    twice.then(|| {
        "spec.plugins: a plugin archives WAL in addition to spec.backup.barmanObjectStore"
            .to_owned()
    })
}

fn propose(case: &Case<'_>) -> Result<Proposal, Left> {
    let (plugins, backup) = (case.spec().get("plugins"), case.spec().get("backup"));
    let mut proposal = Proposal::default();
    if archiver(case.object).is_some() {
        return Ok(proposal);
    }
    if backup.get(STORE).is_set() {
        if !backup.get("retentionPolicy").is_set() {
            proposal.warn("spec.backup.retentionPolicy is not set, so backups are never deleted");
        }
        return Ok(proposal);
    }
    if backup.get(SNAPSHOT).is_set() {
        proposal.warn("spec.backup.volumeSnapshot: this operator never deletes snapshots, regardless of retentionPolicy; delete old ones yourself");
    }
    if plugins.is_set() {
        proposal.off(
            "spec.plugins is set but has no WAL archiver: left unchanged, so no backups are taken",
        );
        return Ok(proposal);
    }
    if backup.get(SNAPSHOT).is_set() {
        proposal.off("spec.backup has snapshots but no WAL archive: left unchanged, so point-in-time recovery is not possible");
        return Ok(proposal);
    }
    if is_installed(case)? {
        plugin(case, &mut proposal)?;
    } else if let Some(more) = case.own_field(STORE) {
        within(case, more, &mut proposal)?;
    } else {
        let message = format!(
            "spec.plugins: the plugin {PLUGIN} is not installed, and an entry for it would block the operator; no backups are added"
        );
        return Err(Left::new(Why::Impossible, message));
    }
    Ok(proposal)
}

/// Returns the plugin that archives the cluster's WAL: the Barman Cloud plugin, or else one with
/// `isWALArchiver`.
fn archiver(object: &Object) -> Option<&str> {
    let plugins = object.spec().get("plugins").items().unwrap_or_default();
    let archives = plugins.iter().filter(|it| {
        let says_so = it.get("isWALArchiver").boolean() == Ok(Some(true));
        let is_known = it.get("name").text() == Ok(Some(PLUGIN));
        (is_known || says_so) && it.get("enabled").boolean() != Ok(Some(false))
    });
    let names = archives.filter_map(|it| it.get("name").text().ok().flatten());
    names.max_by_key(|name| *name == PLUGIN)
}

fn is_installed(case: &Case<'_>) -> Result<bool, Left> {
    let services = case.around.objects("", "Service", "");
    let services = services.ok_or_else(|| {
        let message = format!("spec.plugins: cannot determine whether the plugin {PLUGIN} is installed; no backups are added");
        Left::new(Why::Unknown, message)
    })?;
    Ok(services
        .iter()
        .any(|it| it.label("cnpg.io/pluginName") == Some(PLUGIN)))
}

/// Returns the `serverName` of the archive if an epoch is set, so that a recreated cluster can use
/// a new archive.
fn server_name(case: &Case<'_>) -> Result<Option<String>, Left> {
    let name = case.named()?;
    let epoch = case.pinned_epoch()?;
    Ok(epoch.map(|epoch| format!("{name}-{epoch}")))
}

fn plugin(case: &Case<'_>, proposal: &mut Proposal) -> Result<(), Left> {
    let store = &case.one.spec.storage.name;
    let refuse = |why: Why, what: &str| {
        let message = format!(
            "ObjectStore {}/{store}: {what}; no backups are added",
            case.namespace
        );
        Left::new(why, message)
    };
    let stores = case
        .around
        .objects("barmancloud.cnpg.io", "ObjectStore", case.namespace);
    let stores =
        stores.ok_or_else(|| refuse(Why::Unknown, "cannot determine whether it exists"))?;
    let found = stores.iter().find(|it| it.reference().name == *store);
    let found = found.ok_or_else(|| refuse(Why::Storage, "not found"))?;
    let configuration = found.spec().get("configuration");
    let path = configuration
        .get("destinationPath")
        .text()?
        .unwrap_or_default();
    if !path.split('/').any(|part| part == case.namespace) {
        return Err(refuse(
            Why::Storage,
            "destinationPath does not contain the namespace, so clusters with the same name would share it",
        ));
    }
    let endpoint = configuration.get("endpointURL").text()?;
    if !is_tried(&case.one.spec.storage.s3, path, endpoint) {
        return Err(refuse(
            Why::Storage,
            "bucket or endpointURL differs from storage.s3, so it has not been verified to accept WAL",
        ));
    }
    let key = configuration.get("s3Credentials").get("accessKeyId");
    if let (Some(secret), Some(key)) = (key.get("name").text()?, key.get("key").text()?) {
        proposal.warnings.extend(case.secret_of(secret, &[key])?);
    }
    case.reached()?;
    let server = server_name(case)?;
    let own = server.as_deref().unwrap_or(case.name);
    begins_elsewhere(case, |source| {
        let parameters = source.get("plugin").get("parameters");
        // For a source without `serverName`, the plugin uses the name of the new cluster.
        parameters.get("barmanObjectName").text() == Ok(Some(store))
            && serves(&parameters, Some(case.name), own)
    })?;
    is_unused(found, own).map_err(|what| refuse(Why::SamePlace, &what))?;
    let mut parameters = json!({"barmanObjectName": store});
    if let Some(server) = server {
        parameters["serverName"] = json!(server);
    }
    let entry = json!([{"name": PLUGIN, "isWALArchiver": true, "parameters": parameters}]);
    proposal.add(&["spec", "plugins"], entry);
    proposal.restarts = true;
    if !found.spec().get("retentionPolicy").is_set() {
        proposal.warn(format!(
            "ObjectStore {store} has no retentionPolicy, so backups are never deleted"
        ));
    }
    Ok(())
}

/// Proposes the in-tree store, for releases that still have it.
fn within(case: &Case<'_>, more: &Value, proposal: &mut Proposal) -> Result<(), Left> {
    if !case
        .schema
        .has("spec.backup.barmanObjectStore.destinationPath")
    {
        let message = "spec.backup.barmanObjectStore: no longer supported by this release; no backups are added";
        return Err(Left::new(Why::Impossible, message));
    }
    proposal.warnings.extend(case.secret(KEYS)?);
    case.reached()?;
    let s3 = &case.one.spec.storage.s3;
    let path = format!("s3://{}/{}", s3.bucket, case.place()?);
    begins_from_no_backup(case)?;
    begins_elsewhere(case, |source| {
        let store = source.get(STORE);
        let from = store.get("destinationPath").text().ok().flatten();
        from.map(|from| from.trim_end_matches('/')) == Some(path.as_str())
            && serves(&store, source.get("name").text().ok().flatten(), case.name)
    })?;
    let key = |key: &str| json!({"name": s3.credentials_secret, "key": key});
    let mut store = json!({
        "destinationPath": path,
        "s3Credentials": {
            "accessKeyId": key("AWS_ACCESS_KEY_ID"), "secretAccessKey": key("AWS_SECRET_ACCESS_KEY"),
        },
    });
    if let Some(url) = &s3.endpoint_url {
        store["endpointURL"] = json!(url);
    }
    for (key, value) in more.as_object().into_iter().flatten() {
        store[key] = value.clone();
    }
    if s3.region.is_some() {
        proposal.warn(
            "spec.backup.barmanObjectStore.s3Credentials.region: not added, because this operator reads it from a Secret; storage.s3.region is ignored",
        );
    }
    let chosen = case.one.spec.recovery_window.clone();
    let is_chosen = chosen.is_some();
    let keeps = chosen.or_else(|| window(&case.one.spec.schedules));
    if let (Some(window), false) = (&keeps, is_chosen) {
        proposal.warn(format!(
            "spec.backup.retentionPolicy: set to {window}, a single window that covers the keep counts of all schedules; set recoveryWindow to override it"
        ));
    }
    if case.spec().get("backup").is_set() {
        proposal.add(&["spec", "backup", STORE], store);
        if let (Some(keeps), false) = (
            keeps,
            case.spec().get("backup").get("retentionPolicy").is_set(),
        ) {
            proposal.add(&["spec", "backup", "retentionPolicy"], json!(keeps));
        }
    } else {
        proposal.add(
            &["spec", "backup"],
            json!({STORE: store, "retentionPolicy": keeps}),
        );
    }
    Ok(())
}

fn scheduled(around: &dyn Around, namespace: &str, name: &str) -> Option<Vec<Object>> {
    let all = around.objects(GROUP, "ScheduledBackup", namespace)?;
    let of_it = |it: &Object| it.value().pointer("/spec/cluster/name") == Some(&json!(name));
    Some(all.into_iter().filter(of_it).collect())
}

fn lacks(object: &Object, around: &dyn Around) -> Option<String> {
    if method(object).is_none() {
        return Some("neither spec.plugins nor spec.backup configures backup storage".to_owned());
    }
    let it = object.reference();
    let found = scheduled(around, &it.namespace, &it.name)?;
    let Some(first) = found.first() else {
        return Some("no ScheduledBackup refers to the cluster".to_owned());
    };
    let is_suspended = |it: &Object| it.spec().get("suspend").boolean() == Ok(Some(true));
    let none = found.iter().all(is_suspended);
    none.then(|| format!("ScheduledBackup {} is suspended", first.reference().name))
}

/// Returns the backup method of a cluster. The operator's default is incorrect for clusters that
/// use the plugin.
fn method(object: &Object) -> Option<&'static str> {
    let backup = object.spec().get("backup");
    if archiver(object).is_some() {
        Some("plugin")
    } else if backup.get(STORE).is_set() {
        Some(STORE)
    } else {
        backup.get(SNAPSHOT).is_set().then_some(SNAPSHOT)
    }
}

/// Returns one ScheduledBackup, unless the user has created their own.
fn companions(case: &Case<'_>) -> Result<Companions, Left> {
    let found = scheduled(case.around, case.namespace, case.named()?);
    let found = found.ok_or_else(|| {
        Left::new(
            Why::Unknown,
            "cannot determine whether the cluster has a ScheduledBackup",
        )
    })?;
    if let Some(own) = found.iter().find(|it| !case.is_ours(it)) {
        let message = format!(
            "the cluster already has ScheduledBackup {}",
            own.reference().name
        );
        return Err(Left::new(Why::Complete, message));
    }
    let none = || {
        Left::new(
            Why::Incomplete,
            "the cluster has no backup storage, so no backups are scheduled",
        )
    };
    let method = method(case.object).ok_or_else(none)?;
    if let Some(other) = archiver(case.object).filter(|it| *it != PLUGIN) {
        let message = format!(
            "cannot determine whether the plugin {other} takes backups: create a ScheduledBackup for the cluster yourself"
        );
        return Err(Left::new(Why::Incomplete, message));
    }
    let sorted = by_frequency(&case.one.spec.schedules);
    let Some(schedule) = sorted.first() else {
        return Ok(Companions::default());
    };
    let mut object = case.companion("postgresql.cnpg.io/v1", "ScheduledBackup", &schedule.name);
    object["spec"] = json!({
        "cluster": {"name": case.name},
        "schedule": case.cron(schedule)?,
        "immediate": true,
        "backupOwnerReference": "cluster",
        "method": method,
    });
    if method == "plugin" {
        object["spec"]["pluginConfiguration"] = json!({"name": PLUGIN});
    }
    let mut companions = Companions::default();
    let others: Vec<&str> = sorted.iter().skip(1).map(|it| it.name.as_str()).collect();
    let keeps = if method == SNAPSHOT {
        "never deletes snapshots, so more schedules would not keep anything longer"
    } else {
        "has a single retention window, which would not keep them longer"
    };
    if !others.is_empty() {
        companions.warn(format!(
            "ScheduledBackup: only created for {}, not for {}: this operator {keeps}",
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
    fn only_more_than_one_schedule_needs_care() {
        let daily = json!({"name": "daily", "schedule": "0 2 * * *", "keep": 7});
        let weekly = json!({"name": "weekly", "schedule": "0 3 * * 0", "keep": 4});
        for (schedules, noted) in [(json!([daily]), false), (json!([daily, weekly]), true)] {
            let spec: BackupDefaultsSpec = serde_json::from_value(json!({
                "appliesTo": {"databases": ["Cluster"]},
                "storage": {"name": "s3", "s3": {"bucket": "b", "credentialsSecret": "c"}},
                "schedules": schedules,
            }))
            .unwrap();
            assert_eq!(notes(&spec).is_some(), noted);
        }
    }

    #[test]
    fn the_plugin_that_is_known_is_the_archiver_wherever_it_stands() {
        let known = json!({"name": PLUGIN});
        let other = json!({"name": "other", "isWALArchiver": true});
        for plugins in [json!([known, other]), json!([other, known])] {
            let cluster = Object::new(json!({
                "apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
                "spec": {"plugins": plugins}
            }))
            .unwrap();
            assert_eq!(archiver(&cluster), Some(PLUGIN), "{plugins}");
        }
    }

    #[test]
    fn only_a_plugin_that_archives_the_log_clashes_with_the_store() {
        for (plugin, expected) in [
            (json!({"isWALArchiver": true}), true),
            (json!({"isWALArchiver": true, "enabled": false}), false),
            (json!({"isWALArchiver": false}), false),
        ] {
            let spec = json!({"plugins": [plugin], "backup": {STORE: {}}});
            let found = clashes(&Field::at("spec", &spec));
            assert_eq!(found.is_some(), expected, "{plugin}");
        }
    }
}
