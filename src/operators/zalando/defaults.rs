//! Zalando postgresql. A boolean enables logical backups. Physical backups are configured in the
//! operator, and the cluster object does not show them.

use serde_json::json;

use crate::backup::Prerequisites;
use crate::backup::cadence::{CronFields, CronSyntax, by_frequency, retention_age};
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::Extras;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::{
    Dialect, Intent, OwnerSettings, no_caveat, no_companions, no_conflict, no_unsupported_setting,
};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::Object;

const KIND: &str = "postgresql";
pub(super) const ENABLE: &str = "enableLogicalBackup";

pub(super) const DIALECT: Dialect = Dialect {
    group: "acid.zalan.do",
    kind: KIND,
    versions: &["v1"],
    cron_syntax: CronSyntax { every: false, descriptors: false, fields: CronFields::Plain },
    parent_kinds: &[],
    restores: None,
    inactive_reason,
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions: no_companions,
    find_conflict: no_conflict,
    owner_settings,
    check_prerequisites: None,
    backup_image: None,
    unprotected_reason,
    extras: Extras { secret_keys: &[], missing_everywhere, ..Extras::NONE },
};

fn owner_settings(own: &Object, _: &Object) -> OwnerSettings {
    let enabled = own.spec().get(ENABLE).boolean().ok().flatten();
    let has_schedule = own.spec().get("logicalBackupSchedule").is_set();
    OwnerSettings {
        intent: Intent::new(enabled == Some(false), enabled.is_some() && has_schedule),
        needs: Vec::from_iter(has_schedule.then(|| format!("/spec/{ENABLE}"))),
    }
}

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let enabled = object.spec().get(ENABLE).boolean() == Ok(Some(true));
    (!enabled)
        .then(|| format!("spec.{ENABLE} is not true, and there is no evidence of physical backups"))
}

fn inactive_reason(object: &Object) -> Option<String> {
    let spec = object.spec();
    if spec.get("numberOfInstances").integer() == Ok(Some(0)) {
        return Some("spec.numberOfInstances is 0".to_owned());
    }
    let reason = "spec.standby is set, so the cluster is not an independent primary";
    spec.get("standby").is_set().then(|| reason.to_owned())
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let spec = ctx.spec();
    let mut proposal = Proposal::default();
    let enabled = spec.get(ENABLE);
    if enabled.is_set() {
        if enabled.boolean()? != Some(true) {
            proposal.warn_unchanged(format!(
                "spec.{ENABLE} is false: left unchanged, so no dumps are taken"
            ));
        }
        return Ok(proposal);
    }
    if spec.get("logicalBackupSchedule").is_set() {
        proposal.warn_unchanged(format!(
            "spec.logicalBackupSchedule is set without {ENABLE}: left unchanged"
        ));
        return Ok(proposal);
    }
    if ctx.override_field(ENABLE) != Some(&json!(true)) {
        let message = format!(
            "spec.{ENABLE}: {} does not declare that the operator has a bucket \
             (overrides.{KIND}.{ENABLE}: true)",
            ctx.defaults
        );
        return Err(BackupSkip::new(BackupSkipReason::Storage, message));
    }
    let sorted = by_frequency(&ctx.defaults.spec.schedules);
    let Some(first) = sorted.first() else {
        return Ok(proposal);
    };
    proposal.add(&["spec", ENABLE], json!(true));
    proposal.add(&["spec", "logicalBackupSchedule"], json!(ctx.cron(first)?));
    let retention = "spec.logicalBackupRetention";
    let days = retention_age(first).map(|age| age.as_secs().div_ceil(24 * 60 * 60));
    match days {
        Some(days) if ctx.schema.has(retention) => {
            proposal.add(
                &["spec", "logicalBackupRetention"],
                json!(format!("{days} days")),
            );
        }
        _ => proposal.warn(
            "spec.logicalBackupRetention: not in the CRD schema; the operator's own retention applies",
        ),
    }
    if sorted.len() > 1 {
        proposal.warn(format!(
            "spec.logicalBackupSchedule: accepts a single schedule; only {} is added",
            first.name
        ));
    }
    if ctx.defaults.pitr_enabled() {
        proposal.warn(
            "dumps do not provide point-in-time recovery, which can only be enabled operator-wide",
        );
    }
    Ok(proposal)
}

/// The bucket is a setting of the operator, so only its administrator can say that there is one.
fn missing_everywhere(needs: Prerequisites<'_>) -> Vec<String> {
    if needs.overridden(ENABLE) == Some(&json!(true)) {
        return Vec::new();
    }
    vec![format!(
        "give the operator a bucket for logical backups, and then set spec.overrides.{KIND}.{ENABLE} to true"
    )]
}
