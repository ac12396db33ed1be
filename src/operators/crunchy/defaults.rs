//! Crunchy PostgresCluster. Adding `spec.backups` is irreversible: once the operator has created a
//! repository host, it stops reconciling a cluster from which the section is removed.

use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::context::ClusterLookup;
use crate::backup::dialect::context::{DialectContext, Proposal};
use crate::backup::dialect::names::check_cron_job_name;
use crate::backup::dialect::{
    Dialect, has_content, no_caveat, no_companions, no_conflict, no_unsupported_setting,
};
use crate::backup::injection::BackupSkip;
use crate::base::object::Object;
use crate::operators::percona_postgresql::defaults as percona_pg;
use crate::operators::pgbackrest::defaults as pgbackrest;

/// Annotation that lets the operator continue without `spec.backups`.
const AUTHORIZE_REMOVAL: &str = "postgres-operator.crunchydata.com/authorizeBackupRemoval";

pub(super) const DIALECT: Dialect = Dialect {
    group: "postgres-operator.crunchydata.com",
    kind: "PostgresCluster",
    versions: &["v1", "v1beta1"],
    cron_syntax: FIVE_FIELDS,
    parent_kinds: &[percona_pg::KIND],
    restores: None,
    inactive_reason,
    unsupported_setting: no_unsupported_setting,
    caveat: no_caveat,
    propose,
    companions: no_companions,
    find_conflict: no_conflict,
    owner_settings: |own, stored| {
        let may_remove = own.annotation(AUTHORIZE_REMOVAL) == Some("true");
        pgbackrest::owner_settings(own, stored, may_remove)
    },
    check_prerequisites: None,
    backup_image: None,
    unprotected_reason: |object, _: &dyn ClusterLookup| {
        pgbackrest::unprotected_reason(&object.spec().get("backups"))
    },
    extras: crate::operators::pgbackrest::defaults::EXTRAS,
};

fn inactive_reason(object: &Object) -> Option<String> {
    let spec = object.spec();
    let is_true = |path: &[&str]| {
        let field = path.iter().fold(spec.clone(), |field, key| field.get(key));
        (field.boolean() == Ok(Some(true))).then(|| format!("{} is true", field.path()))
    };
    let states = [&["paused"][..], &["shutdown"], &["standby", "enabled"]];
    let found = states.iter().find_map(|path| is_true(path));
    let status = object.root().get("status").get("pgbackrest").get("restore");
    let restoring = status.is_set() && status.get("finished").boolean() != Ok(Some(true));
    found.or_else(|| restoring.then(|| "status.pgbackrest.restore is not finished".to_owned()))
}

fn propose(ctx: &DialectContext<'_>) -> Result<Proposal, BackupSkip> {
    let backups = ctx.spec().get("backups");
    let mut proposal = Proposal::default();
    if has_content(&backups) {
        backups.entries()?;
        pgbackrest::check_user_section(&backups.get("pgbackrest"), &mut proposal)?;
        return Ok(proposal);
    }
    check_cron_job_name(&format!("{}-repo1-full", ctx.name))?;
    let section = pgbackrest::build_section(ctx, &mut proposal)?;
    pgbackrest::add_section(ctx, section, &mut proposal);
    proposal.is_permanent = true;
    Ok(proposal)
}
