//! pgBackRest, with which Crunchy's operator and Percona's operator for PostgreSQL take backups.

pub(super) mod defaults;
pub(super) mod resources;
pub(super) mod backups;

use std::collections::BTreeSet;

use serde_json::Value;

use super::{ArchiveLocation, ArchiveSetting, RequestedRestore, RestoreEnd, RestoreOrigin};
use crate::base::object::Object;
use crate::operators::typed::{Typed, field};
use resources::{Cluster, Repository, RestoreRequest, Spec};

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
    let (database, request) = match field(object.value(), "/spec/pgCluster") {
        Some(name) => (name, field::<RestoreRequest<'_>>(object.value(), "/spec")),
        None => (object.reference().name.as_str(), Cluster::of(object.value()).spec.restore),
    };
    if request.source.is_some_and(|source| source != database) {
        return None;
    }

    // The operator joins the options, and gives them to a shell.
    let options = request.options.join(" ");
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
    let spec = Cluster::of(cluster.value()).spec;
    if !spec.options.iter().any(|(name, value)| name.ends_with("-cipher-type") && *value != "none")
    {
        return Vec::new();
    }
    spec.configuration.iter().filter_map(|source| source.secret).map(str::to_owned).collect()
}

/// Whether an update makes the operator restore a backup over the live database.
pub(super) fn restores_in_place(old: &Object, new: &Object) -> bool {
    pending_restore(new).is_some_and(|id| pending_restore(old) != Some(id))
        || gets_data_source(old, new)
}

/// Whether an update deletes the volume of a pgBackRest repository, and keeps no other repository.
pub(super) fn removes_repositories(old: &Object, new: &Object) -> bool {
    let repositories = |cluster: &Object| -> BTreeSet<(String, bool)> {
        let repos = Cluster::of(cluster.value()).spec.repos;
        repos.iter().map(|repo| (repo.name.to_owned(), repo.volume.is_some())).collect()
    };
    let before = repositories(old);
    before.iter().any(|(_, is_volume)| *is_volume) && before.is_disjoint(&repositories(new))
}

/// Returns the ID of the restore in place that a resource asks pgBackRest for.
fn requested_restore(cluster: &Object) -> Option<&str> {
    let id = RESTORE_ANNOTATIONS.iter().find_map(|key| cluster.annotation(key))?;
    let is_enabled = Cluster::of(cluster.value()).spec.restores_in_place;
    (is_enabled && !id.is_empty()).then_some(id)
}

/// Returns that ID, unless the restore has begun.
fn pending_restore(cluster: &Object) -> Option<&str> {
    requested_restore(cluster).filter(|id| Cluster::of(cluster.value()).status.restore_id() != *id)
}

/// Whether a running cluster of pgBackRest falls to a `dataSource` that its latest restore was not from. Its operator then
/// restores that over the data.
fn gets_data_source(old: &Object, new: &Object) -> bool {
    // A restore in place takes precedence for as long as it is asked for, even after it has finished.
    let wants_source = |cluster: &Object| {
        let spec = Cluster::of(cluster.value()).spec;
        (spec.source_bucket.is_some() || spec.source_cluster.is_some())
            && requested_restore(cluster).is_none()
    };
    let was_bootstrapped =
        Cluster::of(old.value()).status.restore_id().starts_with("~pgo-bootstrap-");
    wants_source(new) && !wants_source(old) && !was_bootstrapped
}

pub(super) fn requested_store<'v>(request: &Value, spec: &'v Value) -> Option<&'v Value> {
    let repos = Spec::of(spec).repos;
    Some(repos.iter().find(|repo| request["repoName"] == repo.name)?.settings)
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
    let spec = Cluster::of(cluster.value()).spec;
    // A standby cluster only reads the repository of its primary.
    if spec.is_standby || spec.is_shut_down {
        return Vec::new();
    }

    let location = |repo: &Repository<'_>| {
        let s3 = repo.s3.clone().unwrap_or_default();
        let bucket = s3.name.or(repo.gcs_bucket)?;
        let default = format!("pgbackrest/{}", repo.name);
        let path = spec.option(repo.name, "path").unwrap_or(&default);
        Some(ArchiveLocation::new(cluster, s3.endpoint, &[bucket, path]))
    };
    spec.repos.iter().filter_map(location).collect()
}
