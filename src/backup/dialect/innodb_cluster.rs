//! InnoDBCluster. Backups are configured in `spec.backupProfiles` and `spec.backupSchedules`. They
//! are dumps that are kept forever, and no logs are archived.

use serde_json::{Map, Value, json};

use super::case::{Case, Proposal};
use super::names::cron_job;
use super::{Dialect, no_companions, no_notes, refuses_nothing};
use crate::backup::cadence::FIVE_FIELDS;
use crate::backup::injection::{Left, Why};
use crate::backup::known::Around;
use crate::backup::spec::ScheduleSpec;
use crate::object::{Field, Object};

/// Key of the Secret that mysqlsh reads as a file.
const KEYS: &[&str] = &["credentials"];

pub(super) const DIALECT: Dialect = Dialect {
    group: "mysql.oracle.com",
    kind: "InnoDBCluster",
    versions: &["v2"],
    notation: FIVE_FIELDS,
    makers: &[],
    restores: None,
    rests: |_| None,
    refuses: refuses_nothing,
    notes: no_notes,
    propose,
    companions: no_companions,
    clashes,
    lacks,
};

fn lacks(object: &Object, _: &dyn Around) -> Option<String> {
    let schedules = object
        .spec()
        .get("backupSchedules")
        .items()
        .unwrap_or_default();
    let is_on = |it: &Field<'_>| it.get("enabled").boolean() != Ok(Some(false));
    let none = !schedules.iter().any(is_on);
    none.then(|| "spec.backupSchedules has no enabled entry".to_owned())
}

fn clashes(spec: &Field<'_>) -> Option<String> {
    let items = |key| spec.get(key).items().unwrap_or_default();
    let profiles = items("backupProfiles");
    let is_unknown = |name: &&str| {
        let mut known = profiles.iter().map(|it| it.get("name").text());
        !name.is_empty() && !known.any(|it| it == Ok(Some(*name)))
    };
    items("backupSchedules").iter().find_map(|schedule| {
        let field = schedule.get("backupProfileName");
        let name = field.text().ok().flatten().filter(is_unknown)?;
        let path = field.path();
        Some(format!("{path}: {name:?} is not in spec.backupProfiles"))
    })
}

fn propose(case: &Case<'_>) -> Result<Proposal, Left> {
    let (profiles, schedules) = (
        case.spec().get("backupProfiles"),
        case.spec().get("backupSchedules"),
    );
    let mut proposal = Proposal::default();
    if schedules.is_set() {
        if schedules.items()?.is_empty() {
            proposal.off("spec.backupSchedules is empty: left unchanged, so no backups are taken");
        }
        return Ok(proposal);
    }
    let profile = if profiles.is_set() {
        match profiles.items()?.as_slice() {
            [only] => only.get("name").required_text()?.to_owned(),
            several => {
                proposal.off(format!(
                    "spec.backupSchedules: not added, because spec.backupProfiles has {} entries",
                    several.len()
                ));
                return Ok(proposal);
            }
        }
    } else {
        let name = case.one.spec.storage.name.clone();
        let ours = ours(case, &name, &mut proposal)?;
        proposal.add(&["spec", "backupProfiles"], json!([ours]));
        name
    };
    let schedule = |it: &ScheduleSpec| -> Result<Value, Left> {
        cron_job(&format!("{}-{}-cb", case.name, it.name))?;
        Ok(json!({
            "name": it.name, "schedule": case.cron(it)?, "backupProfileName": profile,
            "enabled": true, "deleteBackupData": false,
        }))
    };
    let all: Result<Vec<Value>, Left> = case.one.spec.schedules.iter().map(schedule).collect();
    proposal.add(&["spec", "backupSchedules"], Value::Array(all?));
    proposal.warn("spec.backupSchedules: this operator never deletes dumps; use a bucket lifecycle rule to expire them");
    if case.one.has_logs() {
        proposal.warn("spec.backupSchedules: this operator does not archive logs, so point-in-time recovery is not possible");
    }
    Ok(proposal)
}

fn ours(case: &Case<'_>, name: &str, proposal: &mut Proposal) -> Result<Value, Left> {
    let settings = &case.one.spec.storage.s3;
    let place = case.place()?;
    let source = case
        .spec()
        .get("initDB")
        .get("dump")
        .get("storage")
        .get("s3");
    let from = source
        .get("prefix")
        .text()?
        .map(|prefix| prefix.trim_matches('/'));
    if source.get("bucketName").text()? == Some(&settings.bucket) && from == Some(&place) {
        let message = "spec.initDB: the cluster is initialized from the location that its backups would be written to; no backups are added";
        return Err(Left::new(Why::SamePlace, message));
    }
    proposal.warnings.extend(case.secret(KEYS)?);
    let mut s3 = Map::new();
    s3.insert("bucketName".to_owned(), json!(settings.bucket));
    s3.insert("prefix".to_owned(), json!(place));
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
    fn a_schedule_clashes_where_it_names_a_profile_that_is_not_there() {
        for (name, expected) in [("a", false), ("", false), ("b", true)] {
            let schedules = json!([{"backupProfileName": name}]);
            let spec = json!({"backupProfiles": [{"name": "a"}], "backupSchedules": schedules});
            let found = clashes(&Field::at("spec", &spec));
            assert_eq!(found.is_some(), expected, "{name:?}");
        }
    }
}
