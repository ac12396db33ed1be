//! Percona Server for MySQL: one primary, with group replication or an orchestrator.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::assumed::{
    COMPONENT, Component, INSTANCE, MANAGED_BY, NAME, PART_OF,
};
use crate::model::inventory::database::{Evidence, Family, SupportedVersions, VersionSource};
use crate::model::inventory::objects::lenient::{count, is_set, is_true, list, text};
use crate::model::inventory::{BackupStore, Database, LogArchive, Pod, PodId, Quorum, Writer};
use crate::operators::percona::backups::BackupHistory;
use crate::operators::percona::members as percona;
use crate::operators::percona_mysql::{PS, PS_BACKUP, PS_CLUSTER_SET, PS_RESTORE};

pub(super) const FAMILY: Family = Family {
    resource: PS,
    supported: SupportedVersions {
        api: &["v1", "v1alpha1"],
        version_sources: &[VersionSource::Field("/spec/crVersion")],
        newest: (1, 2),
        status_agrees: percona::is_running,
    },
    member_of,
    size: |resource| Some(count(resource, "/spec/mysql/size").unwrap_or(DEFAULT_SIZE)),
    units: None,
    database,
    expand,
};

/// Default number of members.
const DEFAULT_SIZE: u32 = 3;

const BACKUPS: OperationSchema = OperationSchema {
    kind: PS_BACKUP,
    database_name: "/spec/clusterName",
    state: "/status/state",
    succeeded: "Succeeded",
    failed: &["Failed", "Error"],
    finished_at: "/status/completed",
};

const RESTORES: OperationSchema = OperationSchema { kind: PS_RESTORE, ..BACKUPS };

/// Label that the operator or the orchestrator moves to the primary.
const PRIMARY: &str = "mysql.percona.com/primary";

/// Name and component labels of members. Old operator versions used one name for all components.
const MEMBER_LABELS: &[(&str, &str)] = &[("mysql", "database"), ("percona-server", "mysql")];

/// Returns the cluster of a member. Name and component labels exclude proxies, orchestrators and
/// backups. Helm charts also name their pods `mysql`, but have no operator.
fn member_of<'p>(_: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let member = MEMBER_LABELS.contains(&(pod.label(NAME), pod.label(COMPONENT)));
    let ours = pod.label(PART_OF) == "percona-server" || pod.label(NAME) == "percona-server";
    let name = pod.label(INSTANCE);
    (member && ours && !name.is_empty()).then_some(name)
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let mut history = BackupHistory::of(evidence, &BACKUPS, &RESTORES);
    let log = log_archive(evidence);
    history.facts.log_store =
        resource.pointer("/spec/backup/pitr/binlogServer/storage").map(BackupStore::of);
    let schedules = percona::schedules(resource, "/spec/backup/schedule", |_| {
        is_true(resource, "/spec/backup/enabled")
    });
    let labelled = evidence.members_where(|pod| pod.label(PRIMARY) == "true");
    let busy = busy(evidence, &labelled);
    let role = match ClusterSet::of(evidence) {
        Some(set) if set.replicates => format!("; a replica in {}", set.name),
        Some(_) | None => String::new(),
    };
    let recognised_by = evidence.recognised_by("app.kubernetes.io/name, component and part-of");
    Database {
        engine: "mysql".to_owned(),
        recognised_by: format!("{recognised_by}{role}"),
        standbys: standbys(evidence, &labelled),
        quorum: if is_asynchronous(resource) {
            Quorum::Standbys(1)
        } else {
            Quorum::Majority(evidence.votes())
        },
        // Its CRD has no `status.observedGeneration`.
        unhealthy: evidence.unknown_health().or_else(|| percona::not_ready(evidence)),
        is_repairing: percona::is_recovering(evidence, busy.as_deref(), &stateful_sets(evidence)),
        operation: busy,
        writer: writer(evidence, labelled),
        paused: percona::paused(resource),
        restored: history.restored,
        ..Database::with_backups(history.into_facts(log, schedules))
    }
}

/// Returns the labelled primary if it is healthy. Otherwise another member may already have taken
/// over.
fn writer(evidence: &Evidence<'_>, labelled: Vec<PodId>) -> Writer {
    let stale = evidence.members().any(|(id, pod)| labelled.contains(&id) && !pod.healthy);
    if labelled.is_empty() || stale {
        let probable = labelled.first().copied();
        return Writer::Unknown { probable };
    }
    Writer::Known(labelled)
}

fn is_asynchronous(resource: &Value) -> bool {
    text(resource, "/spec/mysql/clusterType") == "async"
}

/// Returns the members eligible for promotion. With asynchronous replication, that needs a majority
/// of the orchestrators to be ready.
fn standbys(evidence: &Evidence<'_>, labelled: &[PodId]) -> Vec<PodId> {
    if is_asynchronous(evidence.value()) && !is_orchestrated(evidence) {
        return Vec::new();
    }
    let mut standbys = evidence.members.clone();
    standbys.retain(|id| !labelled.contains(id));
    standbys
}

fn is_orchestrated(evidence: &Evidence<'_>) -> bool {
    let resource = evidence.value();
    if !is_true(resource, "/spec/orchestrator/enabled") {
        return false;
    }
    let desired = count(resource, "/spec/orchestrator/size").unwrap_or(DEFAULT_SIZE);
    let assumed = (!evidence.is_recorded()).then_some(desired);
    let ready = count(resource, "/status/orchestrator/ready").or(assumed);
    ready.unwrap_or(0) > desired / 2
}

fn stateful_sets(evidence: &Evidence<'_>) -> [String; 1] {
    [format!("{}-mysql", evidence.name)]
}

fn busy(evidence: &Evidence<'_>, labelled: &[PodId]) -> Option<String> {
    let busy = percona::busy(evidence, &RESTORES, &stateful_sets(evidence));
    let multiple_primaries = || match labelled {
        [] | [_] => None,
        [_, _, ..] => {
            Some("its primary is switching: more than one pod has the primary label".to_owned())
        }
    };
    let switching = || ClusterSet::of(evidence)?.switching;
    busy.or_else(multiple_primaries).or_else(switching)
}

/// Returns the state of the binary log archive, for which the operator reports no time.
fn log_archive(evidence: &Evidence<'_>) -> LogArchive {
    let resource = evidence.value();
    let pitr = |field: &str| format!("/spec/backup/pitr/{field}");
    let is_ready = text(resource, "/status/binlogServer/state") == "ready";
    if !is_true(resource, "/spec/backup/enabled") || !is_true(resource, &pitr("enabled")) {
        LogArchive::Off
    } else if !is_set(resource, &pitr("binlogServer")) {
        LogArchive::broken("pitr.binlogServer is not set")
    } else if evidence.is_recorded() && !is_ready {
        LogArchive::broken("its binlog server is not ready")
    } else {
        LogArchive::Working
    }
}

/// The cluster set that a cluster belongs to. One of its clusters takes writes, and the others
/// replicate from it.
struct ClusterSet {
    name: String,
    replicates: bool,
    /// Description of a pending switchover to another cluster.
    switching: Option<String>,
}

impl ClusterSet {
    fn of(evidence: &Evidence<'_>) -> Option<Self> {
        let own = text(evidence.value(), "/status/innodbClusterName");
        let lists = |set: &&Object| {
            let mut clusters = list(set.value(), "/spec/clusters").iter();
            !own.is_empty() && clusters.any(|it| text(it, "/innodbClusterName") == own)
        };
        let kind = PS_CLUSTER_SET;
        let set = evidence.world.all(kind).find(lists)?;
        let name = format!("{} {}/{}", kind.name(), namespace(set), set.reference().name);
        let [desired, current] = ["/spec/primaryCluster", "/status/primaryCluster"]
            .map(|pointer| text(set.value(), pointer));
        let is_switching = !current.is_empty() && current != desired;
        Some(Self {
            replicates: own != if current.is_empty() { desired } else { current },
            switching: is_switching.then(|| {
                format!("the primary of {name} is switching from \"{current}\" to \"{desired}\"")
            }),
            name,
        })
    }
}

/// A kind of pod in a cluster.
struct Role {
    /// JSON pointer to its section of the spec.
    spec: &'static str,
    workload: &'static str,
    /// Suffix of its workload's name.
    suffix: &'static str,
    name: &'static str,
    component: &'static str,
    containers: &'static [&'static str],
}

const MEMBER: Role = Role {
    spec: "/spec/mysql",
    workload: "StatefulSet",
    suffix: "mysql",
    name: "mysql",
    component: "database",
    containers: &["mysql", "xtrabackup"],
};

const ORCHESTRATOR: Role = Role {
    spec: "/spec/orchestrator",
    workload: "StatefulSet",
    suffix: "orc",
    name: "orchestrator",
    component: "orchestrator",
    containers: &["orchestrator", "mysql-monit"],
};

const PROXIES: [Role; 2] = [
    Role {
        spec: "/spec/proxy/haproxy",
        workload: "StatefulSet",
        suffix: "haproxy",
        name: "haproxy",
        component: "proxy",
        containers: &["haproxy", "mysql-monit"],
    },
    Role {
        spec: "/spec/proxy/router",
        workload: "Deployment",
        suffix: "router",
        name: "router",
        component: "proxy",
        containers: &["router"],
    },
];

fn expand(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    if is_true(resource, "/spec/pause") {
        return Vec::new();
    }
    let orchestrator = is_asynchronous(resource).then_some(ORCHESTRATOR);
    let others = PROXIES.into_iter().chain(orchestrator);
    let others = others.filter(|role| is_true(resource, &format!("{}/enabled", role.spec)));
    let mut pods = members(object);
    pods.extend(others.flat_map(|role| component_for(object, &role).pods(object)));
    pods
}

/// Returns the members. The first is assumed to be the primary.
fn members(object: &Object) -> Vec<Pod> {
    let mut component = component_for(object, &MEMBER);
    if !is_true(object.value(), "/spec/backup/enabled") {
        component.containers.retain(|name| *name != "xtrabackup");
    }
    let mut pods = component.pods(object);
    if let Some(first) = pods.first_mut() {
        *first = first.clone().with_label(PRIMARY, "true");
    }
    pods
}

/// Returns the component for `role`. Old operator versions used one name label for all roles, and
/// the workload suffix as the component label.
fn component_for<'p>(object: &'p Object, role: &Role) -> Component<'p> {
    let instance = object.reference().name.as_str();
    let old = text(object.value(), "/spec/crVersion").starts_with("0.");
    let (name, component) =
        if old { ("percona-server", role.suffix) } else { (role.name, role.component) };
    Component {
        workload: role.workload,
        name: format!("{instance}-{}", role.suffix),
        spec: role.spec.to_owned(),
        size: DEFAULT_SIZE,
        labels: vec![
            (NAME, name),
            (INSTANCE, instance),
            (COMPONENT, component),
            (MANAGED_BY, "percona-server-mysql-operator"),
            (PART_OF, "percona-server"),
        ],
        containers: role.containers.to_vec(),
    }
}
