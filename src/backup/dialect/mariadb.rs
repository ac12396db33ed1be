//! mariadb-operator. A MariaDB has no backup fields, so each schedule becomes a companion
//! PhysicalBackup.

use serde_json::{Map, Value, json};

use super::case::{Case, Companions, Proposal};
use super::percona::KEYS;
use super::release::Release;
use super::{Dialect, Restores, never_clashes, no_notes, refuses_nothing};
use crate::backup::cadence::{FIVE_FIELDS, Notation, by_frequency, oldest};
use crate::backup::injection::{Left, Why};
use crate::backup::known::Around;
use crate::backup::spec::ScheduleSpec;
use crate::object::Object;

const GROUP: &str = "k8s.mariadb.com";
const KIND: &str = "MariaDB";
/// Field that refers to a PointInTimeRecovery.
const RECOVERY: &str = "pointInTimeRecoveryRef";
/// Kinds that back up a MariaDB.
const BACKUPS: [&str; 2] = ["PhysicalBackup", "Backup"];
/// First server release that supports log archiving.
const LOGS: Release = Release(10, 8, 0);

pub(super) const DIALECT: Dialect = Dialect {
    group: GROUP,
    kind: KIND,
    versions: &["v1alpha1"],
    notation: Notation {
        descriptors: false,
        ..FIVE_FIELDS
    },
    makers: &[],
    restores: Some(Restores {
        kind: "Restore",
        database: "/spec/mariaDbRef/name",
        is_over: |restore| restore.has_condition(&["Complete"]),
    }),
    rests: |object| {
        let suspended = object.spec().get("suspend").boolean() == Ok(Some(true));
        suspended.then(|| "spec.suspend is true".to_owned())
    },
    refuses: refuses_nothing,
    notes: no_notes,
    propose,
    companions,
    clashes: never_clashes,
    lacks,
};

/// Lists the backup objects of this MariaDB. Returns `None` if they are unknown.
fn backups(around: &dyn Around, namespace: &str, name: &str) -> Option<Vec<Object>> {
    let mut all = Vec::new();
    for kind in BACKUPS {
        let found = around.objects(GROUP, kind, namespace)?;
        all.extend(
            found
                .into_iter()
                .filter(|it| it.value().pointer("/spec/mariaDbRef/name") == Some(&json!(name))),
        );
    }
    Some(all)
}

/// Whether a backup recurs. One that is taken on demand or before an experiment does not.
fn is_scheduled(backup: &Object) -> bool {
    backup.spec().get("schedule").get("cron").is_set()
}

fn is_suspended(backup: &Object) -> bool {
    backup.spec().get("schedule").get("suspend").boolean() == Ok(Some(true))
}

fn lacks(object: &Object, around: &dyn Around) -> Option<String> {
    let it = object.reference();
    let found = backups(around, &it.namespace, &it.name)?;
    let mut scheduled = found.iter().filter(|it| is_scheduled(it));
    let Some(first) = scheduled.next() else {
        return Some("no scheduled PhysicalBackup or Backup refers to the database".to_owned());
    };
    let none = is_suspended(first) && scheduled.all(is_suspended);
    let first = first.reference();
    none.then(|| format!("{} {} is suspended", first.kind, first.name))
}

/// Proposes only the `pointInTimeRecoveryRef` from the `overrides`, if any. Nothing else is added
/// at admission.
fn propose(case: &Case<'_>) -> Result<Proposal, Left> {
    let beside = || {
        Left::new(
            Why::Companions,
            "backups of this database are configured in separate objects",
        )
    };
    let reference = case.own_field(RECOVERY).filter(|_| case.one.has_logs());
    let Some(reference) = reference else {
        return Err(beside());
    };
    let mut proposal = Proposal::default();
    if case.spec().get(RECOVERY).is_set() {
        return Err(beside());
    }
    let refuse = |proposal: &mut Proposal, why: &str| {
        proposal.off(format!("spec.{RECOVERY}: not added, because {why}"));
    };
    let image = case.spec().get("image").text()?;
    let name = reference
        .get("name")
        .and_then(Value::as_str)
        .unwrap_or_default();
    let recoveries = case
        .around
        .objects(GROUP, "PointInTimeRecovery", case.namespace);
    let there = recoveries
        .unwrap_or_default()
        .iter()
        .any(|it| it.reference().name == name);
    if case.spec().get("replication").get("enabled").boolean()? != Some(true) {
        refuse(&mut proposal, "spec.replication.enabled is not true");
    } else if image.and_then(Release::of_image).is_none_or(|it| it < LOGS) {
        refuse(
            &mut proposal,
            "spec.image does not indicate release 10.8 or later",
        );
    } else if there {
        proposal.add(&["spec", RECOVERY], reference.clone());
        proposal.restarts = true;
    } else {
        refuse(
            &mut proposal,
            &format!("PointInTimeRecovery {name:?} was not found"),
        );
    }
    Ok(proposal)
}

/// Returns one PhysicalBackup per schedule, unless the user has created scheduled backups of their
/// own.
fn companions(case: &Case<'_>) -> Result<Companions, Left> {
    let found = backups(case.around, case.namespace, case.named()?);
    let found = found.ok_or_else(|| {
        Left::new(
            Why::Unknown,
            "cannot determine whether the database already has backups",
        )
    })?;
    let mut scheduled = found.iter().filter(|it| is_scheduled(it));
    if let Some(own) = scheduled.find(|it| !case.is_ours(it)) {
        let message = format!(
            "the database already has {} {}",
            own.reference().kind,
            own.reference().name
        );
        return Err(Left::new(Why::Complete, message));
    }
    let mut companions = Companions::default();
    if let Some(warning) = case.secret(KEYS)? {
        companions.warn(warning);
    }
    let sorted = by_frequency(&case.one.spec.schedules);
    let first = sorted.first().map(|it| it.name.clone());
    for schedule in &case.one.spec.schedules {
        let immediate = first.as_ref() == Some(&schedule.name);
        let object = companion(case, schedule, immediate)?;
        companions.objects.push(object);
    }
    companions.warn("PhysicalBackup: this operator retains by age, not by count, so maxRetention is derived from the keep count of each schedule");
    Ok(companions)
}

fn companion(case: &Case<'_>, schedule: &ScheduleSpec, immediate: bool) -> Result<Value, Left> {
    let hours = oldest(schedule).map(|age| age.as_secs().div_ceil(3600));
    let mut object = case.companion("k8s.mariadb.com/v1alpha1", "PhysicalBackup", &schedule.name);
    object["spec"] = json!({
        "mariaDbRef": {"name": case.name},
        "target": "PreferReplica",
        "schedule": {"cron": case.cron(schedule)?, "immediate": immediate},
        "maxRetention": format!("{}h", hours.unwrap_or(720)),
        "compression": "gzip",
        "storage": {"s3": storage(case, &schedule.name)?},
    });
    Ok(object)
}

fn storage(case: &Case<'_>, schedule: &str) -> Result<Map<String, Value>, Left> {
    let settings = &case.one.spec.storage.s3;
    let secret = &settings.credentials_secret;
    let region = settings.region.as_deref().unwrap_or("us-east-1");
    let url = settings.endpoint_url.clone();
    let url = url.unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"));
    let (scheme, host) = url.split_once("://").unwrap_or(("https", &url));
    let mut s3 = Map::new();
    s3.insert("bucket".to_owned(), json!(settings.bucket));
    s3.insert(
        "prefix".to_owned(),
        json!(format!("{}/{schedule}", case.place()?)),
    );
    s3.insert("endpoint".to_owned(), json!(host.trim_end_matches('/')));
    s3.insert("region".to_owned(), json!(region));
    let key = |key: &str| json!({"name": secret, "key": key});
    s3.insert(
        "accessKeyIdSecretKeyRef".to_owned(),
        key("AWS_ACCESS_KEY_ID"),
    );
    s3.insert(
        "secretAccessKeySecretKeyRef".to_owned(),
        key("AWS_SECRET_ACCESS_KEY"),
    );
    if scheme == "https" {
        s3.insert("tls".to_owned(), json!({"enabled": true}));
    }
    Ok(s3)
}
