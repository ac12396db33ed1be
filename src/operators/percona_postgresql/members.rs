//! Percona Operator for PostgreSQL. It is derived from Crunchy's and creates a PostgresCluster for
//! each resource, whose pods are the members.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::database::family::Family;
use crate::model::inventory::database::patroni;
use crate::model::inventory::database::supported::{SupportedVersions, VersionSource};
use crate::model::inventory::objects::lenient::{condition, count, is_true, text};
use crate::model::inventory::objects::workload::controller;
use crate::model::inventory::{BackupFacts, Database, LogArchive, Pod, RunningBackup};
use crate::operators::crunchy::members::{PARAMETERS, PATRONI};
use crate::operators::crunchy::pods as instances;
use crate::operators::crunchy::pods::{OperatorProfile, ROLE};
use crate::operators::percona::backups::BackupHistory;
use crate::operators::percona::members as percona;
use crate::operators::percona_postgresql::{
    PERCONA_PG, PERCONA_PG_BACKUP, PERCONA_PG_OWN, PERCONA_PG_RESTORE, PERCONA_PG_UPGRADE,
};
use crate::operators::pgbackrest::backups as pgbackrest;
use crate::operators::pgbackrest::resources::Cluster;

pub(crate) const FAMILY: Family = Family {
    resource: PERCONA_PG,
    supported: SupportedVersions {
        api: &["v2"],
        version_sources: &[VersionSource::Field("/spec/crVersion"), VersionSource::Label(VERSION)],
        newest: (3, 0),
        status_agrees: percona::is_running,
    },
    member_of,
    size: instances::size,
    units: None,
    database,
    expand,
};

const BACKUPS: OperationSchema = OperationSchema {
    kind: PERCONA_PG_BACKUP,
    database_name: "/spec/pgCluster",
    state: "/status/state",
    succeeded: "Succeeded",
    failed: &["Failed"],
    finished_at: "/status/completed",
};

const RESTORES: OperationSchema = OperationSchema { kind: PERCONA_PG_RESTORE, ..BACKUPS };

const VERSION: &str = "pgv2.percona.com/version";
const MANAGED_BY: &str = "app.kubernetes.io/managed-by";
const OPERATOR: &str = "percona-postgresql-operator";

fn member_of<'p>(world: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let name = instances::cluster_of(pod)?;
    manages_pod(world, pod, name).then_some(name)
}

/// Whether a pod with PostgresCluster labels belongs to Percona's operator. True if it has
/// Percona's labels (which releases before 2.3 do not set), if a Percona resource with that name
/// exists, or if one controls the PostgresCluster.
pub(in crate::operators) fn manages_pod(world: &World<'_>, pod: &Pod, name: &str) -> bool {
    let labelled = pod.label(MANAGED_BY) == OPERATOR || !pod.label(VERSION).is_empty();
    let found = |kind| world.find(kind, &pod.namespace, name);
    let child = found(crate::operators::crunchy::members::FAMILY.resource).and_then(controller);
    labelled
        || found(FAMILY.resource).is_some()
        || found(PERCONA_PG_OWN).is_some()
        || child.is_some_and(|parent| parent.resource() == FAMILY.resource)
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let history = BackupHistory::of(evidence, &BACKUPS, &RESTORES);
    let busy = busy(evidence);
    let mut database = Database {
        engine: "postgresql".to_owned(),
        recognised_by: evidence.recognised_by("postgres-operator.crunchydata.com/cluster and data"),
        writer: patroni::writer(evidence, ROLE),
        standbys: patroni::standbys(evidence, ROLE),
        quorum: patroni::quorum(evidence, PATRONI, PARAMETERS),
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        is_repairing: percona::is_recovering(evidence, busy.as_deref(), &[]),
        operation: busy,
        paused: percona::paused(resource),
        replication: patroni::commit_wait(evidence, PATRONI, PARAMETERS).into(),
        restored: history.restored,
        ..Database::with_backups(backup_facts(evidence, history))
    };
    patroni::apply_member_status(&mut database, evidence.members());
    database
}

fn backup_facts(evidence: &Evidence<'_>, history: BackupHistory) -> BackupFacts {
    let resource = evidence.value();
    let log = match history.restorable_until {
        _ if !backups_enabled(resource) => LogArchive::Off,
        Some(last_commit) => LogArchive::LastWrite(last_commit),
        None => history.reported_log(),
    };
    let schedules = pgbackrest::schedules(&Cluster::of(resource).spec).into_iter();
    let schedules = schedules.map(|schedule| schedule.paused_if(backups_disabled(resource)));
    let mut facts = history.into_facts(log, schedules.collect());
    let announced = evidence.annotation("pgv2.percona.com/backup-in-progress");
    if facts.running.is_empty() && !announced.is_empty() {
        let description = format!("backup {announced} is in progress");
        facts.running.push(RunningBackup { description, started: None });
    }
    facts.running.extend(pgbackrest::running_backups(evidence));
    facts
}

fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    let resource = evidence.value();
    if is_true(resource, "/spec/unmanaged") {
        return Some("spec.unmanaged is set, so its status may be stale".to_owned());
    }
    let unhealthy = patroni::unhealthy(evidence);
    if unhealthy.is_some() || !evidence.has_status() {
        return unhealthy;
    }
    let state = text(resource, "/status/state");
    if state != "ready" {
        return Some(format!("its state is \"{state}\""));
    }
    // Without backups, the condition is always False.
    if !backups_disabled(resource) && condition(resource, "ReadyForBackup") == Some("False") {
        return Some("its ReadyForBackup condition is False".to_owned());
    }
    if condition(resource, "StandbyLagging") == Some("True") {
        let bytes = count(resource, "/status/standby/lagBytes");
        let bytes = bytes.map_or_else(String::new, |bytes| format!(" by {bytes} bytes"));
        return Some(format!("it lags behind its source cluster{bytes}"));
    }
    // Releases before 3.0 do not report `observedGeneration`.
    count(resource, "/status/observedGeneration").and_then(|_| percona::stale_status(evidence))
}

fn busy(evidence: &Evidence<'_>) -> Option<String> {
    let initializing = text(evidence.value(), "/status/state") == "initializing";
    RESTORES
        .unfinished(evidence)
        .or_else(|| pgbackrest::running_restore(evidence))
        .or_else(|| upgrade(evidence))
        .or_else(|| initializing.then(|| percona::INITIALIZING.to_owned()))
}

/// Describes a PostgreSQL version upgrade that is in progress.
fn upgrade(evidence: &Evidence<'_>) -> Option<String> {
    let mut upgrades = evidence.referencing(PERCONA_PG_UPGRADE, "/spec/postgresClusterName");
    let running = |it: &&Object| condition(it.value(), "Progressing") == Some("True");
    let upgrade = upgrades.find(running)?;
    Some(format!("PerconaPGUpgrade {} is running", upgrade.reference().name))
}

fn backups_enabled(resource: &Value) -> bool {
    !backups_disabled(resource) && pgbackrest::has_repository(resource)
}

fn backups_disabled(resource: &Value) -> bool {
    resource.pointer("/spec/backups/enabled") == Some(&Value::Bool(false))
}

const PROFILE: OperatorProfile =
    OperatorProfile { leader: "primary", labels, repo_host: backups_enabled, proxies: |_| 1 };

fn labels(object: &Object, component: &str) -> Vec<(&'static str, String)> {
    let mut labels = vec![
        ("app.kubernetes.io/component", component.to_owned()),
        ("app.kubernetes.io/instance", object.reference().name.clone()),
        (MANAGED_BY, OPERATOR.to_owned()),
        ("app.kubernetes.io/name", "percona-postgresql".to_owned()),
        ("app.kubernetes.io/part-of", "percona-postgresql".to_owned()),
    ];
    let version = text(object.value(), "/spec/crVersion");
    if !version.is_empty() {
        labels.push((VERSION, version.to_owned()));
    }
    labels
}

fn expand(object: &Object) -> Vec<Pod> {
    if is_true(object.value(), "/spec/pause") {
        return Vec::new();
    }
    PROFILE.expand(object)
}
