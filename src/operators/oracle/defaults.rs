//! InnoDBCluster. Backups are configured in `spec.backupProfiles` and `spec.backupSchedules`. They
//! are dumps that are kept forever, and no logs are archived.

use serde_json::{Map, Value, json};

use crate::api::backup_defaults::ScheduleSpec;
use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::Extras;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::names::check_cron_job_name;
use crate::backup::dialect::{
    Dialect, Intent, OwnerSettings, no_caveat, no_companions, no_unsupported_setting,
};
use crate::backup::injection::BackupSkip;
use crate::base::object::{Field, Object};

/// Key of the Secret that mysqlsh reads as a file.
pub(super) const SECRET_KEYS: &[&str] = &["credentials"];

pub(super) const DIALECT: Dialect = Dialect {
    group: "mysql.oracle.com",
    kind: "InnoDBCluster",
    versions: &["v2"],
    cron_syntax: FIVE_FIELDS,
    parent_kinds: &[],
    restores: None,
    inactive_reason: |_| None,
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions: no_companions,
    find_conflict,
    owner_settings,
    check_prerequisites: None,
    backup_image: None,
    unprotected_reason,
    extras: Extras { secret_keys: SECRET_KEYS, ..Extras::NONE },
};

fn owner_settings(own: &Object, _: &Object) -> OwnerSettings {
    let schedules = own.spec().get("backupSchedules");
    let is_empty = schedules.items().unwrap_or_default().is_empty();
    let needs_profile = find_conflict(&own.spec()).is_some();
    OwnerSettings {
        intent: Intent::new(schedules.is_set() && is_empty, !is_empty && !needs_profile),
        needs: Vec::from_iter(needs_profile.then(|| "/spec/backupProfiles".to_owned())),
    }
}

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let schedules = object.spec().get("backupSchedules").items().unwrap_or_default();
    let is_enabled = |it: &Field<'_>| it.get("enabled").boolean() != Ok(Some(false));
    let none_enabled = !schedules.iter().any(is_enabled);
    none_enabled.then(|| "spec.backupSchedules has no enabled entry".to_owned())
}

fn find_conflict(spec: &Field<'_>) -> Option<String> {
    let items = |key| spec.get(key).items().unwrap_or_default();
    let profiles = items("backupProfiles");
    let is_unknown = |name: &&str| {
        let mut names = profiles.iter().map(|it| it.get("name").string());
        !name.is_empty() && !names.any(|it| it == Ok(Some(*name)))
    };
    items("backupSchedules").iter().find_map(|schedule| {
        let field = schedule.get("backupProfileName");
        let name = field.string().ok().flatten().filter(is_unknown)?;
        let path = field.path();
        Some(format!("{path}: {name:?} is not in spec.backupProfiles"))
    })
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let profiles = ctx.spec().get("backupProfiles");
    let schedules = ctx.spec().get("backupSchedules");
    let mut proposal = Proposal::default();
    if schedules.is_set() {
        if schedules.items()?.is_empty() {
            proposal.warn_unchanged(
                "spec.backupSchedules is empty: left unchanged, so no backups are taken",
            );
        }
        return Ok(proposal);
    }
    let profile = if profiles.is_set() {
        match profiles.items()?.as_slice() {
            [only] => only.get("name").required_string()?.to_owned(),
            several => {
                proposal.warn_unchanged(format!(
                    "spec.backupSchedules: not added, because spec.backupProfiles has {} entries",
                    several.len()
                ));
                return Ok(proposal);
            }
        }
    } else {
        let name = ctx.defaults.spec.storage.name.clone();
        let injected = default_profile(ctx, &name, &mut proposal)?;
        proposal.add(&["spec", "backupProfiles"], json!([injected]));
        name
    };
    let schedule = |it: &ScheduleSpec| -> Result<Value, BackupSkip> {
        check_cron_job_name(&format!("{}-{}-cb", ctx.name, it.name))?;
        Ok(json!({
            "name": it.name, "schedule": ctx.cron(it)?, "backupProfileName": profile,
            "enabled": true, "deleteBackupData": false,
        }))
    };
    let all: Result<Vec<Value>, BackupSkip> =
        ctx.defaults.spec.schedules.iter().map(schedule).collect();
    proposal.add(&["spec", "backupSchedules"], Value::Array(all?));
    proposal.warn("spec.backupSchedules: this operator never deletes dumps; use a bucket lifecycle rule to expire them");
    if ctx.defaults.pitr_enabled() {
        proposal.warn("spec.backupSchedules: this operator does not archive logs, so point-in-time recovery is not possible");
    }
    Ok(proposal)
}

fn default_profile(
    ctx: &DialectContext<'_>,
    name: &str,
    proposal: &mut Proposal,
) -> Result<Value, BackupSkip> {
    let settings = &ctx.defaults.spec.storage.s3;
    let path = ctx.storage_path()?;
    proposal.warnings.extend(ctx.check_secret(SECRET_KEYS)?);
    let mut s3 = Map::new();
    s3.insert("bucketName".to_owned(), json!(settings.bucket));
    s3.insert("prefix".to_owned(), json!(path));
    s3.insert("config".to_owned(), json!(settings.credentials_secret));
    if let Some(endpoint) = &settings.endpoint_url {
        s3.insert("endpoint".to_owned(), json!(endpoint));
    }
    Ok(json!({"name": name, "dumpInstance": {"storage": {"s3": s3}}}))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schedule_with_missing_profile_is_a_conflict() {
        for (name, expected) in [("a", false), ("", false), ("b", true)] {
            let schedules = json!([{"backupProfileName": name}]);
            let spec = json!({"backupProfiles": [{"name": "a"}], "backupSchedules": schedules});
            let found = find_conflict(&Field::at("spec", &spec));
            assert_eq!(found.is_some(), expected, "{name:?}");
        }
    }
}
