//! Percona Operator for PostgreSQL. Backups are configured in `spec.backups`, which the CRD
//! requires.

use serde_json::json;

use super::case::{Case, Proposal};
use super::{
    Dialect, Restores, is_any, is_paused, never_clashes, no_companions, no_notes, pgbackrest,
    refuses_nothing,
};
use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::injection::Left;
use crate::backup::known::Around;
use crate::object::Object;

pub(super) const KIND: &str = "PerconaPGCluster";

pub(super) const DIALECT: Dialect = Dialect {
    group: "pgv2.percona.com",
    kind: KIND,
    versions: &["v2"],
    notation: FIVE_FIELDS,
    makers: &[],
    restores: Some(Restores {
        kind: "PerconaPGRestore",
        database: "/spec/pgCluster",
        is_over: |restore| is_any(restore, "/status/state", &["Succeeded", "Failed"]),
    }),
    rests,
    refuses: refuses_nothing,
    notes: no_notes,
    propose,
    companions: no_companions,
    clashes: never_clashes,
    lacks,
};

/// A standby reads the backups of another cluster, and would look for them in its own repository.
fn rests(object: &Object) -> Option<String> {
    let standby = object.spec().get("standby").get("enabled");
    let follows = standby.boolean() == Ok(Some(true));
    is_paused(object).or_else(|| follows.then(|| "spec.standby.enabled is true".to_owned()))
}

fn lacks(object: &Object, _: &dyn Around) -> Option<String> {
    let backups = object.spec().get("backups");
    if backups.get("enabled").boolean() == Ok(Some(false)) {
        return Some("spec.backups.enabled is false".to_owned());
    }
    pgbackrest::lacks(&backups)
}

fn propose(case: &Case<'_>) -> Result<Proposal, Left> {
    let backups = case.spec().get("backups");
    let mut proposal = Proposal::default();
    if backups.is_set() {
        if backups.get("enabled").boolean()? == Some(false) {
            proposal.off("spec.backups.enabled is false: left unchanged, so no backups are taken");
        } else {
            pgbackrest::theirs(&backups.get("pgbackrest"), &mut proposal)?;
        }
        return Ok(proposal);
    }
    let mut section = pgbackrest::section(case, &mut proposal)?;
    if let Some(image) = case.image(None, None) {
        section.insert("image".to_owned(), json!(image));
    } else if case.spec().get("dataSource").is_set() {
        proposal.warn("spec.backups.pgbackrest.image: not added, but required with spec.dataSource unless the operator has a default");
    }
    pgbackrest::add(case, section, &mut proposal);
    Ok(proposal)
}
