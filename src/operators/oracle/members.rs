//! Oracle InnoDBCluster: group replication with one primary that the group elects by majority.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::resources::{Backup, Cluster};
use super::restores::restored;
use crate::base::object::Object;
use crate::model::inventory::backups::records::{OperationSchema, kind_and_name};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::{
    Evidence, Family, SupportedVersions, VersionSource, desired_pods,
};
use crate::model::inventory::manifests::expand::with_stateful_set_labels;
use crate::model::inventory::objects::lenient::{count, list, map, text};
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, Database, LogArchive, Owner, Pod,
    PodId, Quorum, Writer,
};
use crate::operators::oracle::{INNODB_CLUSTER, MYSQL_BACKUP};
use crate::operators::typed::Typed;
use crate::operators::values_at;

pub(super) const FAMILY: Family = Family {
    resource: INNODB_CLUSTER,
    supported: SupportedVersions {
        api: &["v2"],
        version_sources: &[VersionSource::Field(
            "/metadata/annotations/mysql.oracle.com~1mysql-operator-version",
        )],
        newest: (9, 1),
        status_agrees,
    },
    member_of: |_, pod| member_of(pod),
    size: |resource| Some(count(resource, "/spec/instances").unwrap_or(1)),
    units: None,
    database,
    expand,
};

pub(super) const BACKUPS: OperationSchema = OperationSchema {
    kind: MYSQL_BACKUP,
    database_name: "/spec/clusterName",
    state: "/status/status",
    succeeded: "Completed",
    failed: &["Error"],
    finished_at: "/status/completionTime",
};

const CLUSTER: &str = "mysql.oracle.com/cluster";
const ROLE: &str = "mysql.oracle.com/cluster-role";
const INSTANCE_TYPE: &str = "mysql.oracle.com/instance-type";
const READ_REPLICA: &str = "mysql.oracle.com/read-replica";
const MEMBERSHIP: &str = "mysql.oracle.com/membership-info";

/// States in which the group has a primary and can elect a new one.
const SERVING_STATES: &[&str] = &["ONLINE", "ONLINE_PARTIAL"];

/// Returns the cluster of a voting member. Read replicas have all the labels of members, plus one.
/// Clusters of old operator versions have no instance type label.
fn member_of(pod: &Pod) -> Option<&str> {
    let server = pod.label("component") == "mysqld" && pod.label("tier") == "mysql";
    let voting = ["group-member", ""].contains(&pod.label(INSTANCE_TYPE));
    let of_job = pod.owner.as_ref().is_some_and(|it| it.kind == "Job");
    let name = pod.label(CLUSTER);
    (server && voting && !of_job && !name.is_empty()).then_some(name)
}

/// Whether a pod is a read replica, which does not vote and is never elected.
pub(super) fn is_read_replica(pod: &Pod) -> bool {
    pod.label(INSTANCE_TYPE) == "read-replica"
}

fn database(evidence: &Evidence<'_>) -> Database {
    Database {
        engine: "mysql".to_owned(),
        recognised_by: evidence.recognised_by("mysql.oracle.com/cluster and component"),
        writer: writer(evidence),
        standbys: standbys(evidence),
        quorum: Quorum::Majority(evidence.votes()),
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        restored: restored(evidence),
        ..Database::with_backups(backup_facts(evidence))
    }
}

/// Determines the primary from its label. The label is set only while the member is online and the
/// operator may lag, so it is not trusted on an unhealthy member. Without a label, the member's own
/// membership annotation is used. Failing that, any member may have been elected.
fn writer(evidence: &Evidence<'_>) -> Writer {
    let labelled = evidence.members_where(|pod| pod.label(ROLE) == "PRIMARY");
    let is_healthy_primary = |pod: &Pod| pod.healthy && pod.label(ROLE) == "PRIMARY";
    if !evidence.members_where(is_healthy_primary).is_empty() {
        return Writer::Known(labelled);
    }
    let recorded = evidence.members_where(|pod| {
        let (role, state) = membership(pod);
        pod.healthy && role == "PRIMARY" && state == "ONLINE"
    });
    if !recorded.is_empty() && labelled.is_empty() {
        return Writer::Known(recorded);
    }
    let probable = labelled.first().or(recorded.first()).copied();
    Writer::Unknown { probable }
}

/// Returns the role and state from a member's membership annotation.
fn membership(pod: &Pod) -> (String, String) {
    let annotation = pod.annotations.get(MEMBERSHIP);
    let parsed = annotation.and_then(|it| serde_json::from_str::<Value>(it).ok());
    let parsed = parsed.unwrap_or_default();
    let field = |pointer| text(&parsed, pointer).to_owned();
    (field("/role"), field("/status"))
}

/// Returns the online secondaries, provided that the group can elect one of them.
fn standbys(evidence: &Evidence<'_>) -> Vec<PodId> {
    if evidence.has_status() && !SERVING_STATES.contains(&state(evidence)) {
        return Vec::new();
    }
    evidence.members_where(|pod| pod.label(ROLE) == "SECONDARY")
}

fn state<'e>(evidence: &Evidence<'e>) -> &'e str {
    text(evidence.value(), "/status/cluster/status")
}

/// Whether the group has a primary, and no member's own record contradicts its role label.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    let contradicts = |pod: &Pod| {
        let (role, state) = membership(pod);
        let is_labelled = pod.label(ROLE) == "PRIMARY";
        pod.healthy && state == "ONLINE" && (role == "PRIMARY") != is_labelled
    };
    SERVING_STATES.contains(&state(evidence)) && evidence.members_where(contradicts).is_empty()
}

fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    if !evidence.has_status() {
        return None;
    }
    let state = state(evidence);
    if state != "ONLINE" {
        return Some(format!("its cluster status is \"{state}\""));
    }
    let online = count(evidence.value(), "/status/cluster/onlineInstances").unwrap_or(0);
    let size = evidence.size;
    (online < size).then(|| format!("{online} of its {size} instances are online"))
}

/// Options with which MySQL Shell leaves out rows, schemas or tables.
const PARTIAL_DUMPS: [&str; 9] = [
    "dataOnly",
    "ddlOnly",
    "dryRun",
    "excludeSchemas",
    "excludeTables",
    "includeSchemas",
    "includeTables",
    "partitions",
    "where",
];

/// Says so if a backup profile dumps less than everything.
fn omission(profile: &Value) -> Option<String> {
    let options = &profile["dumpInstance"]["dumpOptions"];
    let is_set = |value: &Value| ![Value::Null, json!(false), json!([]), json!({})].contains(value);
    let option = PARTIAL_DUMPS.into_iter().find(|name| is_set(&options[name]))?;
    Some(format!("leaves out data; remove `dumpOptions.{option}` to back up all of it"))
}

fn backup_facts(evidence: &Evidence<'_>) -> BackupFacts {
    let mut facts = evidence.backup_facts(&[]);
    let cluster = Cluster::of(evidence.value());
    for backup in BACKUPS.succeeded(evidence) {
        let fields = Backup::of(backup.value());
        let profile = fields.profile_in(&cluster).map_or(&Value::Null, |profile| profile.settings);
        if let Some(omission) = omission(profile) {
            facts.may_have_more(Some(format!("{} {omission}", kind_and_name(backup))));
        } else if let Some(point) = facts.add(BACKUPS.completed(backup), BackupSource::Operator)
            && let Some(storage) = values_at(profile, "*.storage").first()
        {
            point.store = BackupStore::of(storage);
            let claim = storage["persistentVolumeClaim"]["claimName"].as_str();
            point.destination = claim.map(|claim| format!("pvc/{claim}"));
        }
    }
    // Their CronJobs only request a backup.
    let schedules = list(evidence.value(), "/spec/backupSchedules").iter().map(|schedule| {
        let mut profiles = list(evidence.value(), "/spec/backupProfiles").iter();
        let named = schedule["backupProfileName"].as_str();
        let missing = named.filter(|name| profiles.all(|profile| profile["name"] != *name));
        let mut profiles = list(evidence.value(), "/spec/backupProfiles").iter();
        let used = profiles.find(|profile| profile["name"].as_str() == named);
        let omission = omission(used.unwrap_or(&schedule["backupProfile"]));
        BackupSchedule::new(text(schedule, "/schedule"), text(schedule, "/timeZone"))
            .paused_if(schedule["enabled"] == false)
            .with_mismatch(missing.map(|name| {
                format!("a schedule names the backup profile {name}, which is not defined")
            }))
            .with_mismatch(omission.map(|phrase| format!("the dump of a schedule {phrase}")))
    });
    BackupFacts {
        schedules: schedules.collect(),
        running: BACKUPS.running(evidence),
        log: LogArchive::Off,
        ..facts
    }
}

/// A component of a cluster: its servers, its routers or a set of read replicas.
struct Component<'p> {
    owner: Owner,
    size: u32,
    /// The component's section of the spec.
    spec: &'p Value,
    labels: Vec<(&'static str, String)>,
    containers: &'static [&'static str],
}

const SERVER_CONTAINERS: &[&str] = &["sidecar", "mysql"];

fn expand(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    let name = object.reference().name.as_str();
    let spec = resource.pointer("/spec").unwrap_or(&Value::Null);
    let servers = Component {
        owner: Owner::app("StatefulSet", name),
        size: desired_pods(resource, "/spec/instances", 1),
        spec,
        labels: server_labels("group-member"),
        containers: SERVER_CONTAINERS,
    };
    let routers = Component {
        owner: Owner::app("Deployment", format!("{name}-router")),
        size: desired_pods(resource, "/spec/router/instances", 1),
        spec: spec.pointer("/router").unwrap_or(&Value::Null),
        labels: vec![
            ("component", "mysqlrouter".to_owned()),
            ("app.kubernetes.io/component", "router".to_owned()),
            ("app.kubernetes.io/name", "mysql-router".to_owned()),
        ],
        containers: &["router"],
    };
    let replicas = list(spec, "/readReplicas").iter();
    let components = [servers, routers].into_iter();
    let components = components.chain(replicas.map(|it| read_replica(name, it)));
    components.flat_map(|component| pods(object, &component)).collect()
}

fn server_labels(instance_type: &str) -> Vec<(&'static str, String)> {
    vec![
        ("component", "mysqld".to_owned()),
        (INSTANCE_TYPE, instance_type.to_owned()),
        ("app.kubernetes.io/component", "database".to_owned()),
        ("app.kubernetes.io/name", "mysql-innodbcluster-mysql-server".to_owned()),
    ]
}

fn read_replica<'p>(cluster: &str, spec: &'p Value) -> Component<'p> {
    let name = format!("{cluster}-{}", text(spec, "/name"));
    let mut labels = server_labels("read-replica");
    labels.push((READ_REPLICA, name.clone()));
    Component {
        owner: Owner::app("StatefulSet", name),
        size: desired_pods(spec, "/instances", 1),
        spec,
        labels,
        containers: SERVER_CONTAINERS,
    }
}

fn pods(object: &Object, component: &Component<'_>) -> Vec<Pod> {
    let pod = |index: u32| {
        let name = format!("{}-{index}", component.owner.name);
        let template = template(object, component, index);
        let pod = Pod::assumed(&template, namespace(object), name, component.owner.clone());
        with_stateful_set_labels(pod)
    };
    (0..component.size).map(pod).collect()
}

fn template(object: &Object, component: &Component<'_>, index: u32) -> Value {
    let mut labels: BTreeMap<String, String> = map(component.spec, "/podLabels");
    let operator_labels = component.labels.iter().cloned();
    labels.extend(operator_labels.map(|(key, value)| (key.to_owned(), value)));
    let common = [
        ("tier", "mysql"),
        (CLUSTER, object.reference().name.as_str()),
        ("app.kubernetes.io/managed-by", "mysql-operator"),
        ("app.kubernetes.io/created-by", "mysql-operator"),
    ];
    labels.extend(common.map(|(key, value)| (key.to_owned(), value.to_owned())));
    if labels.get(INSTANCE_TYPE).is_some_and(|it| it == "group-member") {
        let role = if index == 0 { "PRIMARY" } else { "SECONDARY" };
        labels.insert(ROLE.to_owned(), role.to_owned());
    }
    let names = component.containers.iter().map(|it| json!({"name": it}));
    json!({
        "metadata": {"labels": labels, "annotations": map(component.spec, "/podAnnotations")},
        "spec": {"containers": names.collect::<Vec<_>>()},
    })
}
