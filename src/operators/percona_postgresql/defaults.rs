//! Percona Operator for PostgreSQL. Backups are configured in `spec.backups`, which the CRD
//! requires.

use serde_json::json;

use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::{
    Dialect, RestoreKind, has_content, has_state, no_caveat, no_companions, no_conflict,
    no_unsupported_setting, paused_reason,
};
use crate::backup::injection::BackupSkip;
use crate::base::object::Object;
use crate::operators::percona::image;
use crate::operators::pgbackrest::defaults as pgbackrest;

pub(crate) const KIND: &str = "PerconaPGCluster";

pub(crate) const DIALECT: Dialect = Dialect {
    group: "pgv2.percona.com",
    kind: KIND,
    versions: &["v2"],
    cron_syntax: FIVE_FIELDS,
    parent_kinds: &[],
    restores: Some(RestoreKind {
        kind: "PerconaPGRestore",
        database_pointer: "/spec/pgCluster",
        is_finished: |restore| has_state(restore, "/status/state", &["Succeeded", "Failed"]),
    }),
    inactive_reason,
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions: no_companions,
    find_conflict: no_conflict,
    owner_settings: |own, stored| pgbackrest::owner_settings(own, stored, false),
    check_prerequisites: None,
    backup_image: None,
    unprotected_reason,
    extras: crate::operators::pgbackrest::defaults::EXTRAS,
};

/// A standby reads the backups of another cluster, and would look for them in its own repository.
fn inactive_reason(object: &Object) -> Option<String> {
    let standby = object.spec().get("standby").get("enabled");
    let is_standby = standby.boolean() == Ok(Some(true));
    paused_reason(object).or_else(|| is_standby.then(|| "spec.standby.enabled is true".to_owned()))
}

fn unprotected_reason(object: &Object, _: &dyn ClusterLookup) -> Option<String> {
    let backups = object.spec().get("backups");
    if backups.get("enabled").boolean() == Ok(Some(false)) {
        return Some("spec.backups.enabled is false".to_owned());
    }
    pgbackrest::unprotected_reason(&backups)
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let backups = ctx.spec().get("backups");
    let mut proposal = Proposal::default();
    if has_content(&backups) {
        if backups.get("enabled").boolean()? == Some(false) {
            proposal.warn_unchanged(
                "spec.backups.enabled is false: left unchanged, so no backups are taken",
            );
        } else {
            pgbackrest::check_user_section(&backups.get("pgbackrest"), &mut proposal)?;
        }
        return Ok(proposal);
    }
    let mut section = pgbackrest::build_section(ctx, &mut proposal)?;
    if let Some(image) = image::for_operator(ctx) {
        section.insert("image".to_owned(), json!(image));
    } else if ctx.spec().get("dataSource").is_set() {
        proposal.warn("spec.backups.pgbackrest.image: not added, but required with spec.dataSource unless the operator has a default");
    }
    pgbackrest::add_section(ctx, section, &mut proposal);
    Ok(proposal)
}
