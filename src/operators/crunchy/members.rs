//! Crunchy Data PostgresCluster: one leader and its replicas in instance sets, managed by Patroni.

use serde_json::Value;

use super::pods::{self, OperatorProfile, ROLE};
use crate::base::object::Object;
use crate::model::inventory::backups::records::latest;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::database::family::Family;
use crate::model::inventory::database::patroni;
use crate::model::inventory::database::supported::SupportedVersions;
use crate::model::inventory::objects::lenient::{condition, count, is_set, is_true, list, text};
use crate::model::inventory::{Database, Pod};
use crate::operators::crunchy::POSTGRES_CLUSTER;
use crate::operators::percona_postgresql::members as percona_pg;
use crate::operators::pgbackrest::backups as pgbackrest;

pub(crate) const FAMILY: Family = Family {
    resource: POSTGRES_CLUSTER,
    supported: SupportedVersions {
        api: &["v1", "v1beta1"],
        version_sources: &[],
        newest: (6, 0),
        status_agrees,
    },
    member_of,
    size: pods::size,
    units: None,
    database,
    expand,
};

/// Pointer to the replication settings.
pub(in crate::operators) const PATRONI: &str = "/spec/patroni/dynamicConfiguration";
pub(in crate::operators) const PARAMETERS: &[&str] =
    &["/spec/patroni/dynamicConfiguration/postgresql/parameters", "/spec/config/parameters"];

/// Returns the cluster of a member. Percona's operator uses the same labels, so its pods are
/// excluded.
fn member_of<'p>(world: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let name = pods::cluster_of(pod)?;
    (!percona_pg::manages_pod(world, pod, name)).then_some(name)
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let restores = pgbackrest::restores(evidence);
    let mut database = Database {
        engine: "postgresql".to_owned(),
        recognised_by: evidence.recognised_by("postgres-operator.crunchydata.com/cluster and data"),
        writer: patroni::writer(evidence, ROLE),
        standbys: patroni::standbys(evidence, ROLE),
        quorum: patroni::quorum(evidence, PATRONI, PARAMETERS),
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        operation: busy(evidence),
        paused: is_true(resource, "/spec/shutdown") || is_true(resource, "/spec/paused"),
        replication: patroni::commit_wait(evidence, PATRONI, PARAMETERS).into(),
        restored: latest(&restores),
        ..Database::with_backups(pgbackrest::facts(evidence, &restores))
    };
    patroni::apply_member_status(&mut database, evidence.members());
    database
}

/// Whether the status counts a ready instance. It does not name the leader.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    sum_over_instance_sets(evidence.value(), "/readyReplicas") > 0
}

fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    let unhealthy = patroni::unhealthy(evidence);
    if unhealthy.is_some() || !evidence.has_status() {
        return unhealthy;
    }
    let resource = evidence.value();
    if condition(resource, "Progressing") == Some("False") {
        return Some(
            "its operator is not reconciling: the Progressing condition is False".to_owned(),
        );
    }
    let generation = count(resource, "/metadata/generation");
    if generation.is_some() && generation != count(resource, "/status/observedGeneration") {
        return Some("its operator has not observed the current generation yet".to_owned());
    }
    let ready = sum_over_instance_sets(resource, "/readyReplicas");
    let size = evidence.size.max(sum_over_instance_sets(resource, "/replicas"));
    (ready < size).then(|| format!("{ready} of its {size} instances are ready"))
}

/// Sums a status field over all instance sets.
fn sum_over_instance_sets(resource: &Value, pointer: &str) -> u32 {
    let sets = list(resource, "/status/instances").iter();
    let numbers = sets.filter_map(|it| count(it, pointer));
    numbers.fold(0, u32::saturating_add)
}

/// Operations requested by annotation: the annotation, the spec field that must enable it, the
/// status field that echoes the annotation once observed, and a description.
const REQUESTS: &[(&str, &str, &str, &str)] = &[
    (
        "postgres-operator.crunchydata.com/pgbackrest-restore",
        "/spec/backups/pgbackrest/restore/enabled",
        "/status/pgbackrest/restore/id",
        "a restore",
    ),
    (
        "postgres-operator.crunchydata.com/pgbackrest-backup",
        "/spec/backups/pgbackrest/manual",
        "/status/pgbackrest/manualBackup/id",
        "a backup",
    ),
    (
        "postgres-operator.crunchydata.com/trigger-switchover",
        "/spec/patroni/switchover/enabled",
        "/status/patroni/switchover",
        "a switchover",
    ),
];

fn busy(evidence: &Evidence<'_>) -> Option<String> {
    let resource = evidence.value();
    let pending = |(annotation, enabled, observed, operation): &(&str, &str, &str, &str)| {
        let request = evidence.annotation(annotation);
        let enabled =
            is_set(resource, enabled) && resource.pointer(enabled) != Some(&Value::Bool(false));
        let is_pending = enabled && !request.is_empty() && text(resource, observed) != request;
        is_pending.then(|| format!("{operation} \"{request}\" has not started"))
    };
    let updated = sum_over_instance_sets(resource, "/updatedReplicas");
    let updating = updated < sum_over_instance_sets(resource, "/replicas");
    let updating = updating.then(|| "its instances are being updated".to_owned());
    let mut pending = REQUESTS.iter().filter_map(pending);
    pgbackrest::running_restore(evidence).or_else(|| pending.next()).or(updating)
}

const PROFILE: OperatorProfile = OperatorProfile {
    leader: "master",
    labels: |_, _| Vec::new(),
    repo_host: pgbackrest::has_repository,
    proxies: |resource| u32::from(is_set(resource, "/spec/proxy/pgBouncer")),
};

fn expand(object: &Object) -> Vec<Pod> {
    if is_true(object.value(), "/spec/shutdown") {
        return Vec::new();
    }
    PROFILE.expand(object)
}
