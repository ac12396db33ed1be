//! pgBackRest, with which Crunchy's operator and Percona's operator for PostgreSQL take backups.

pub(super) mod defaults;
pub(super) mod status;
pub(super) mod backups;

use std::collections::BTreeSet;

use serde_json::Value;

use super::{
    ArchiveLocation, ArchiveSetting, RequestedRestore, RestoreEnd, RestoreOrigin, values_at,
};
use crate::base::object::Object;
use crate::model::inventory::objects::lenient::{list, text};
use status::Status;

/// Annotations whose change starts a restore in place.
pub(super) const RESTORE_ANNOTATIONS: &[&str] = &[
    "postgres-operator.crunchydata.com/pgbackrest-restore",
    "pgv2.percona.com/pgbackrest-restore",
];

/// The sources from which a new cluster is restored, whatever its claims hold.
pub(super) const DATA_SOURCES: &[&str] =
    &["/spec/dataSource/pgbackrest", "/spec/dataSource/postgresCluster"];

/// Reads a restore in place to a time, from a restore object or from the cluster's own spec.
pub(super) fn restore_to_a_time(object: &Object) -> Option<RequestedRestore<'_>> {
    let spec = &object.value()["spec"];
    let (database, settings) = match spec["pgCluster"].as_str() {
        Some(name) => (name, spec),
        None => (object.reference().name.as_str(), &spec["backups"]["pgbackrest"]["restore"]),
    };
    if settings["clusterName"].as_str().is_some_and(|source| source != database) {
        return None;
    }

    // The operator joins the options, and gives them to a shell.
    let options: Vec<&str> = list(settings, "/options").iter().filter_map(Value::as_str).collect();
    let options = options.join(" ");
    let (_, rest) = options.split_once("--target=").or_else(|| options.split_once("--target "))?;
    let target = rest.split(" --").next()?.trim_matches([' ', '"', '\'']);

    // A time without a zone is in that of the container, which is UTC.
    let time = target.parse().or_else(|_| format!("{}Z", target.trim_end_matches(" UTC")).parse());
    Some(RequestedRestore {
        origin: RestoreOrigin::Database(database),
        end: RestoreEnd::Time(time.ok()?),
    })
}

/// Returns the Secrets with the settings of pgBackRest, if a repository is encrypted. One of them has its passphrase.
pub(super) fn cipher_secrets(cluster: &Object) -> Vec<String> {
    let settings = &cluster.value()["spec"]["backups"]["pgbackrest"];
    let mut options = settings["global"].as_object().into_iter().flatten();
    if !options.any(|(name, value)| name.ends_with("-cipher-type") && value != "none") {
        return Vec::new();
    }

    let sources = list(settings, "/configuration").iter();
    sources.filter_map(|source| source["secret"]["name"].as_str()).map(str::to_owned).collect()
}

/// Whether an update makes the operator restore a backup over the live database.
pub(super) fn restores_in_place(old: &Object, new: &Object) -> bool {
    pending_restore(new).is_some_and(|id| pending_restore(old) != Some(id))
        || gets_data_source(old, new)
}

/// Whether an update deletes the volume of a pgBackRest repository, and keeps no other repository.
pub(super) fn removes_repositories(old: &Object, new: &Object) -> bool {
    let repositories = |cluster: &Object| -> BTreeSet<(String, bool)> {
        let all = values_at(cluster.value(), "spec.backups.pgbackrest.repos.*").into_iter();
        all.map(|repo| (repo["name"].to_string(), repo["volume"].is_object())).collect()
    };
    let before = repositories(old);
    before.iter().any(|(_, is_volume)| *is_volume) && before.is_disjoint(&repositories(new))
}

/// Returns the ID of the restore in place that a resource asks pgBackRest for.
fn requested_restore(cluster: &Object) -> Option<&str> {
    let id = RESTORE_ANNOTATIONS.iter().find_map(|key| cluster.annotation(key))?;
    let is_enabled = cluster.value()["spec"]["backups"]["pgbackrest"]["restore"]["enabled"] == true;
    (is_enabled && !id.is_empty()).then_some(id)
}

/// Returns that ID, unless the restore has begun.
fn pending_restore(cluster: &Object) -> Option<&str> {
    requested_restore(cluster).filter(|id| Status::of(cluster.value()).restore_id() != *id)
}

/// Whether a running cluster of pgBackRest falls to a `dataSource` that its latest restore was not from. Its operator then
/// restores that over the data.
fn gets_data_source(old: &Object, new: &Object) -> bool {
    // A restore in place takes precedence for as long as it is asked for, even after it has finished.
    let wants_source = |cluster: &Object| {
        let source = &cluster.value()["spec"]["dataSource"];
        (source["pgbackrest"].is_object() || source["postgresCluster"].is_object())
            && requested_restore(cluster).is_none()
    };
    let was_bootstrapped = Status::of(old.value()).restore_id().starts_with("~pgo-bootstrap-");
    wants_source(new) && !wants_source(old) && !was_bootstrapped
}

pub(super) fn requested_store<'v>(request: &Value, spec: &'v Value) -> Option<&'v Value> {
    let mut repositories = spec["backups"]["pgbackrest"]["repos"].as_array().into_iter().flatten();
    repositories.find(|repository| repository["name"] == request["repoName"])
}

/// Returns the database that a claim such as `hippo-repo1` is a repository of.
pub(super) fn repository_of(claim: &str) -> Option<&str> {
    let (name, number) = claim.rsplit_once("-repo")?;
    number.parse::<u8>().ok()?;
    Some(name)
}

pub(super) const ARCHIVE: ArchiveSetting = ArchiveSetting {
    field: "spec.backups.pgbackrest.global.repoN-path",
    locations: |cluster, _| written_repositories(cluster),
};

/// Returns the repositories in buckets. Every cluster has the same stanza and the same default path. An Azure container
/// is left out, because its account is in a Secret.
fn written_repositories(cluster: &Object) -> Vec<ArchiveLocation> {
    let spec = &cluster.value()["spec"];
    // A standby cluster only reads the repository of its primary.
    if spec["standby"]["enabled"] == true || spec["shutdown"] == true {
        return Vec::new();
    }
    let settings = &spec["backups"]["pgbackrest"];
    let location = |repository: &Value| {
        let bucket = repository["s3"]["bucket"].as_str().or(repository["gcs"]["bucket"].as_str())?;
        let name = text(repository, "/name");
        let default = format!("pgbackrest/{name}");
        let path = settings["global"][format!("{name}-path")].as_str().unwrap_or(&default);
        Some(ArchiveLocation::new(cluster, text(repository, "/s3/endpoint"), &[bucket, path]))
    };
    list(settings, "/repos").iter().filter_map(location).collect()
}
