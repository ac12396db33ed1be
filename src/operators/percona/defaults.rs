//! Logic shared by the Percona operators for MySQL and MongoDB, which have named storages and
//! schedule entries that refer to them.

use serde_json::{Map, Value, json};

use crate::api::backup_defaults::BackupDefaultsSpec;
use crate::backup::dialect::SECRET_KEYS;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::release::Release;
use crate::backup::dialect::{Intent, OwnerSettings, has_content};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::{Field, Object, Unreadable};

/// Prefixes of the label `helm.sh/chart` that Percona's charts set.
const CHARTS: [&str; 3] = ["pxc-db-", "ps-db-", "psmdb-db-"];

/// The storage that backups are written to.
pub(in crate::operators) enum TargetStorage<'a> {
    /// The storage that firebreak injects.
    Injected,
    /// A storage that the user defined.
    UserDefined(&'a str, Field<'a>),
}

impl TargetStorage<'_> {
    pub(crate) fn name<'n>(&'n self, ctx: &'n DialectContext<'_>) -> &'n str {
        match self {
            Self::Injected => &ctx.defaults.spec.storage.name,
            Self::UserDefined(name, _) => name,
        }
    }
}

/// Selects a user-defined storage: the one with the name from the defaults, or else the only one.
pub(in crate::operators) fn user_storage<'a>(
    ctx: &DialectContext<'_>,
    backup: &Field<'a>,
    list: &str,
    proposal: &mut Proposal,
) -> Result<Option<TargetStorage<'a>>, BackupSkip> {
    let defined = backup.get("storages").entries()?;
    let default_name = ctx.defaults.spec.storage.name.as_str();
    let matching = defined.iter().find(|(name, _)| *name == default_name);
    match (matching, defined.as_slice()) {
        (Some((name, field)), _) | (None, [(name, field)]) => {
            Ok(Some(TargetStorage::UserDefined(name, field.clone())))
        }
        (None, several) => {
            if !has_content(&backup.get(list)) {
                proposal.warn_unchanged(format!(
                    "{}: not added, because spec.backup.storages has {} storages and none is named {default_name:?}",
                    backup.get(list).path(),
                    several.len()
                ));
            }
            Ok(None)
        }
    }
}

/// Checks that every storage that `list` or `pitr` refers to is defined. Otherwise the operator
/// rejects the database.
pub(in crate::operators) fn check_storage_references(
    backup: &Field<'_>,
    list: &str,
) -> Result<(), BackupSkip> {
    match find_dangling_reference(backup, list)? {
        Some(problem) => {
            let message = problem.clone();
            Err(BackupSkip::new(BackupSkipReason::Incomplete, message))
        }
        None => Ok(()),
    }
}

/// Describes a reference to an undefined storage or a missing image, unless backups are disabled.
pub(in crate::operators) fn section_conflict(backup: &Field<'_>, list: &str) -> Option<String> {
    let disabled = backup.get("enabled").boolean() == Ok(Some(false));
    let found = find_dangling_reference(backup, list).ok().flatten();
    let lacks_image = has_content(&backup.get(list)) && !backup.get("image").is_set();
    let found = found.or_else(|| lacks_image.then(|| "spec.backup.image: missing".to_owned()));
    found.filter(|_| !disabled)
}

fn find_dangling_reference(backup: &Field<'_>, list: &str) -> Result<Option<String>, Unreadable> {
    let storages = backup.get("storages").entries()?;
    let entries = backup.get(list).items()?;
    let mut references: Vec<Field<'_>> = entries.iter().map(|it| it.get("storageName")).collect();
    let pitr = backup.get("pitr");
    if pitr.get("enabled").boolean()? == Some(true) {
        references.push(pitr.get("storageName"));
    }
    for field in references {
        if let Some(name) = field.string()?
            && !name.is_empty()
            && storages.iter().all(|(defined, _)| *defined != name)
        {
            let path = field.path();
            let problem = format!("{path}: {name:?} is not in spec.backup.storages");
            return Ok(Some(problem));
        }
    }
    Ok(None)
}

/// Whether Percona's Helm chart for this kind of database rendered `database`.
pub(in crate::operators) fn is_from_chart(database: &Object) -> bool {
    let chart = database.label("helm.sh/chart").unwrap_or_default();
    CHARTS.iter().any(|prefix| chart.starts_with(prefix))
}

/// Whether an empty `list` is the owner's decision against backups. The charts write one by default,
/// with empty `storages`.
fn declines(database: &Object, list: &str) -> bool {
    let backup = database.spec().get("backup");
    let is_empty = |key| backup.get(key).is_set() && !has_content(&backup.get(key));
    is_empty(list) && !is_empty("storages") && !is_from_chart(database)
}

/// Warns if the owner has declined backups. Logs alone cannot restore anything.
pub(in crate::operators) fn is_declined(
    ctx: &DialectContext<'_>,
    list: &str,
    proposal: &mut Proposal,
) -> bool {
    let declined = declines(ctx.object, list);
    if declined {
        proposal.warn_unchanged(format!(
            "spec.backup.{list} is empty: left unchanged, so no backups are taken"
        ));
    }
    declined
}

/// Interprets the owner's part of `spec.backup`, whose schedules are in `list`.
pub(crate) fn owner_settings(own: &Object, stored: &Object, list: &str) -> OwnerSettings {
    let backup = own.spec().get("backup");
    if !backup.is_set() {
        return OwnerSettings::default();
    }
    let storages = backup.get("storages").entries().unwrap_or_default();
    let is_complete = |name: &str| {
        let storage = backup.get("storages").get(name);
        let kind = storage.get("type").string().ok().flatten();
        kind.is_some_and(|kind| kind != "s3" || storage.get("s3").get("bucket").is_set())
    };
    let entries = backup.get(list).items().unwrap_or_default();
    let scheduled: Vec<&str> = entries.iter().filter_map(storage_name).collect();
    let has_own = !scheduled.is_empty() && scheduled.iter().all(|name| is_complete(name));
    let mut needs = vec!["image".to_owned(), "enabled".to_owned()];
    let mut used = scheduled;
    used.extend(storages.iter().map(|(name, _)| *name));
    let pitr = backup.get("pitr");
    if pitr.get("enabled").boolean() == Ok(Some(true)) {
        let injected = storage_name(&stored.spec().get("backup").get("pitr"));
        let name = storage_name(&pitr).or(injected);
        used.extend(name);
        needs.push("pitr/storageName".to_owned());
        // The MongoDB operator archives to its only storage without naming it.
        if name.is_none() && storages.is_empty() {
            needs.push("storages".to_owned());
        }
    }
    used.retain(|name| !is_complete(name));
    needs.extend(used.iter().map(|name| format!("storages/{name}")));
    let is_disabled = backup.get("enabled").boolean() == Ok(Some(false)) || declines(own, list);
    OwnerSettings {
        intent: Intent::new(is_disabled, has_own),
        needs: needs.iter().map(|it| format!("/spec/backup/{it}")).collect(),
    }
}

fn storage_name<'a>(entry: &Field<'a>) -> Option<&'a str> {
    entry.get("storageName").string().ok().flatten()
}

/// Whether both the CRD schema and this `crVersion` support `retention`. If not, entries use
/// `keep`.
pub(in crate::operators) fn supports_retention(
    ctx: &DialectContext<'_>,
    list: &str,
    since: Release,
) -> Result<bool, BackupSkip> {
    Ok(ctx.schema.has(&format!("{list}[].retention.count")) && ctx.cr_version_is_at_least(since)?)
}

/// Builds `storages` with a single entry, whose `prefix` is the path of this database.
pub(in crate::operators) fn build_storages(
    ctx: &DialectContext<'_>,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    proposal.warnings.extend(ctx.check_secret(SECRET_KEYS)?);
    let storage = &ctx.defaults.spec.storage;
    let mut s3 = ctx.s3_settings();
    s3.insert("bucket".to_owned(), json!(storage.s3.bucket));
    s3.insert("prefix".to_owned(), json!(ctx.storage_path()?));
    let mut entry = Map::new();
    entry.insert("type".to_owned(), json!("s3"));
    if let Some(verify) = storage.s3.verify_tls {
        if ctx.schema.has("spec.backup.storages{}.verifyTLS") {
            entry.insert("verifyTLS".to_owned(), json!(verify));
        } else if ctx.schema.has("spec.backup.storages{}.s3.insecureSkipTLSVerify") {
            s3.insert("insecureSkipTLSVerify".to_owned(), json!(!verify));
        } else {
            proposal.warn("spec.backup.storages: storage.s3.verifyTls is ignored, because this release has no field for it");
        }
    }
    entry.insert("s3".to_owned(), Value::Object(s3));
    let mut storages = Map::new();
    storages.insert(storage.name.clone(), Value::Object(entry));
    Ok(Value::Object(storages))
}

/// Adds the `overrides` for this kind to an existing section, if anything else is being added to
/// it.
pub(in crate::operators) fn fill_overrides(ctx: &DialectContext<'_>, proposal: &mut Proposal) {
    if proposal.additions.is_empty() {
        return;
    }
    let (overrides, warnings) = ctx.overrides(&["spec", "backup"]);
    for (key, value) in overrides {
        proposal.add(&["spec", "backup", &key], value);
    }
    proposal.warnings.extend(warnings);
}

/// Adds the complete section, including `overrides`, as a single addition.
pub(in crate::operators) fn add_section(
    ctx: &DialectContext<'_>,
    mut section: Map<String, Value>,
    proposal: &mut Proposal,
) {
    let (overrides, warnings) = ctx.overrides(&["spec", "backup"]);
    section.extend(overrides);
    proposal.warnings.extend(warnings);
    proposal.add(&["spec", "backup"], Value::Object(section));
}

/// Says that old backups pile up, unless the defaults decide about that.
pub(in crate::operators) fn retention_caveat(spec: &BackupDefaultsSpec) -> Option<String> {
    let message = "retention leaves the data of old backups in the bucket: give it a lifecycle rule, or set storage.deleteData: true";
    spec.storage.delete_data.is_none().then(|| message.to_owned())
}
