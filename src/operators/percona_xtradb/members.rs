//! Percona XtraDB Cluster: Galera, in which every member can take writes and quorum is a majority.

use super::writer::possible_writers;
use crate::base::object::Object;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::database::assumed::{
    COMPONENT, Component, INSTANCE, MANAGED_BY, NAME, PART_OF,
};
use crate::model::inventory::database::replication::{CommitWait, Replication, SoleWriter};
use crate::model::inventory::database::{Evidence, Family, SupportedVersions, VersionSource};
use crate::model::inventory::objects::lenient::{count, is_true, text};
use crate::model::inventory::{BackupStore, Database, LogArchive, Pod, Quorum, Writer};
use crate::operators::percona::backups::BackupHistory;
use crate::operators::percona::members as percona;
use crate::operators::percona_xtradb::{PXC, PXC_BACKUP, PXC_RESTORE};

pub(super) const FAMILY: Family = Family {
    resource: PXC,
    supported: SupportedVersions {
        api: &[
            "v1", "v1-11-0", "v1-10-0", "v1-9-0", "v1-8-0", "v1-7-0", "v1-6-0", "v1-5-0", "v1-4-0",
            "v1-3-0", "v1-2-0",
        ],
        version_sources: &[VersionSource::Field("/spec/crVersion")],
        newest: (1, 20),
        status_agrees: percona::is_running,
    },
    member_of: |_, pod| member_of(pod),
    size: |resource| Some(count(resource, "/spec/pxc/size").unwrap_or(DEFAULT_SIZE)),
    units: None,
    database,
    expand,
};

/// Default number of members.
const DEFAULT_SIZE: u32 = 3;

const BACKUPS: OperationSchema = OperationSchema {
    kind: PXC_BACKUP,
    database_name: "/spec/pxcCluster",
    state: "/status/state",
    succeeded: "Succeeded",
    failed: &["Failed"],
    finished_at: "/status/completed",
};

const RESTORES: OperationSchema = OperationSchema { kind: PXC_RESTORE, ..BACKUPS };

/// Returns the cluster of a member. Proxies, backups and other pods differ only in the component
/// label.
fn member_of(pod: &Pod) -> Option<&str> {
    let member = pod.label(NAME) == "percona-xtradb-cluster" && pod.label(COMPONENT) == "pxc";
    let name = pod.label(INSTANCE);
    (member && !name.is_empty()).then_some(name)
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let mut history = BackupHistory::of(evidence, &BACKUPS, &RESTORES);
    let log = log_archive(evidence, &history);
    let log_storage = text(resource, "/spec/backup/pitr/storageName");
    history.facts.log_store =
        Some(BackupStore::of(&resource["spec"]["backup"]["storages"][log_storage]));
    let schedules = percona::schedules(resource, "/spec/backup/schedule", |_| true);
    let sets = [format!("{}-pxc", evidence.name)];
    let busy = percona::busy(evidence, &RESTORES, &sets);
    let has_proxy =
        is_true(resource, "/spec/haproxy/enabled") || is_true(resource, "/spec/proxysql/enabled");
    let writers = possible_writers(evidence);
    Database {
        engine: "mysql".to_owned(),
        recognised_by: evidence.recognised_by("app.kubernetes.io/name and component"),
        writer: Writer::Any { probable: writers.first().copied() },
        standbys: evidence.members.clone(),
        quorum: Quorum::Majority(evidence.votes()),
        unhealthy: evidence.unknown_health().or_else(|| percona::unhealthy(evidence)),
        is_repairing: percona::is_recovering(evidence, busy.as_deref(), &sets),
        operation: busy,
        paused: percona::paused(resource),
        replication: Replication {
            sole_writer: has_proxy.then_some(SoleWriter::Routed),
            possible_writers: if writers.len() > 1 { writers } else { Vec::new() },
            has_no_server: awaits_recovery(evidence, &sets[0]),
            ..CommitWait::All.into()
        },
        restored: history.restored,
        ..Database::with_backups(history.into_facts(log, schedules))
    }
}

/// After a crash of all members, each pod is Ready while it waits for recovery, and only the status shows that.
fn awaits_recovery(evidence: &Evidence<'_>, stateful_set: &str) -> bool {
    let resource = evidence.value();
    // A count of zero is left out. So are the pods of an old revision during a rollout.
    count(resource, "/status/pxc/size") > Some(0)
        && count(resource, "/status/pxc/ready").unwrap_or(0) == 0
        && text(resource, "/status/state") != "ready"
        && evidence.rollout(stateful_set).is_none()
}

/// Returns the state of the binary log archive. A collector can be ready and upload nothing, so it
/// counts only if the operator reports no latest restorable time.
fn log_archive(evidence: &Evidence<'_>, history: &BackupHistory) -> LogArchive {
    let resource = evidence.value();
    let name = text(resource, "/spec/backup/pitr/storageName");
    let storages = resource.pointer("/spec/backup/storages");
    let storage = storages.and_then(|it| it.get(name));
    if !is_true(resource, "/spec/backup/pitr/enabled") {
        return LogArchive::Off;
    }
    if !storage.is_some_and(|it| ["s3", "azure"].contains(&text(it, "/type"))) {
        return LogArchive::broken("pitr.storageName names no storage of type s3 or azure");
    }
    if history.has_gap {
        return LogArchive::broken("its binary log has a gap since the latest backup");
    }
    let pods = evidence.world.pods_in(evidence.namespace);
    let collectors = pods.filter(|it| {
        it.labels.get(COMPONENT) == Some("pitr") && it.labels.get(INSTANCE) == Some(evidence.name)
    });
    match (history.restorable_until, collectors.map(|it| it.serves).max()) {
        _ if !evidence.is_recorded() => LogArchive::Working,
        (None, Some(true)) => LogArchive::Working,
        (None, Some(false)) => LogArchive::broken("its binary log collector is not ready"),
        (Some(_), _) | (None, None) => history.reported_log(),
    }
}

/// Components that are StatefulSets: the spec field, which is also the component label, and the
/// containers.
const COMPONENTS: &[(&str, &[&str])] = &[
    ("pxc", &["pxc"]),
    ("haproxy", &["haproxy", "pxc-monit"]),
    ("proxysql", &["proxysql", "pxc-monit", "proxysql-monit"]),
];

fn expand(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    if is_true(resource, "/spec/pause") {
        return Vec::new();
    }
    let enabled = |component: &str| {
        component == "pxc" || is_true(resource, &format!("/spec/{component}/enabled"))
    };
    let components = COMPONENTS.iter().filter(|(component, _)| enabled(component));
    components
        .flat_map(|(component, containers)| {
            component_for(object, component, containers).pods(object)
        })
        .collect()
}

fn component_for<'p>(
    object: &'p Object,
    component: &'p str,
    containers: &[&'p str],
) -> Component<'p> {
    let name = object.reference().name.as_str();
    Component {
        workload: "StatefulSet",
        name: format!("{name}-{component}"),
        spec: format!("/spec/{component}"),
        size: DEFAULT_SIZE,
        labels: vec![
            (NAME, "percona-xtradb-cluster"),
            (INSTANCE, name),
            (COMPONENT, component),
            (MANAGED_BY, "percona-xtradb-cluster-operator"),
            (PART_OF, "percona-xtradb-cluster"),
        ],
        containers: containers.to_vec(),
    }
}
