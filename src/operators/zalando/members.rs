//! Zalando's `postgresql` resource: a leader and its replicas in one StatefulSet, managed by
//! Patroni.

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::base::object::Object;
use crate::model::inventory::backups::attest::LAST_BACKUP;
use crate::model::inventory::backups::cron_job::{BackupCronJobs, namespaced_name, only_failures};
use crate::model::inventory::backups::restored_copy::latest_copy;
use crate::model::inventory::cache::kinds::CRON_JOB;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::database::family::Family;
use crate::model::inventory::database::supported::SupportedVersions;
use crate::model::inventory::database::{desired_pods, patroni};
use crate::model::inventory::manifests::expand::{suffix, with_stateful_set_labels};
use crate::model::inventory::objects::lenient::{count, is_set, is_true, list, map, text};
use crate::model::inventory::{BackupFacts, BackupSchedule, BackupSource, Database, Owner, Pod};
use crate::operators::zalando::{POSTGRESQL, POSTGRESQL_CONFIGURATION};

pub(super) const FAMILY: Family = Family {
    resource: POSTGRESQL,
    supported: SupportedVersions {
        api: &["v1"],
        version_sources: &[],
        newest: (2, 0),
        status_agrees,
    },
    member_of,
    size: |resource| count(resource, INSTANCES),
    units: None,
    database,
    expand,
};

const DEFAULT_DUMP_SCHEDULE: &str = "30 00 * * *";
const INSTANCES: &str = "/spec/numberOfInstances";
const PATRONI: &str = "/spec/patroni";
const PARAMETERS: &[&str] = &["/spec/postgresql/parameters"];
const STATE: &str = "/status/PostgresClusterStatus";

/// Label and object names from the cluster's single OperatorConfiguration. Configuration stored
/// elsewhere is not visible, so the defaults apply in that case.
struct NamingConfig<'w> {
    /// Map of the labels on every database pod.
    labels: Option<&'w Value>,
    /// Key of the label that names the resource.
    cluster: &'w str,
    /// Key of the role label.
    role: &'w str,
    /// Name prefix of logical backup CronJobs.
    backup_job_prefix: &'w str,
}

impl<'w> NamingConfig<'w> {
    fn of(world: &World<'w>) -> Self {
        let configured = world.all(POSTGRESQL_CONFIGURATION).next();
        let configured = configured.and_then(|it| it.value().get("configuration"));
        let or = |pointer: &str, default: &'w str| match configured.map(|it| text(it, pointer)) {
            None | Some("") => default,
            Some(name) => name,
        };
        Self {
            labels: configured.and_then(|it| it.pointer("/kubernetes/cluster_labels")),
            cluster: or("/kubernetes/cluster_name_label", "cluster-name"),
            role: or("/kubernetes/pod_role_label", "spilo-role"),
            backup_job_prefix: or("/logical_backup/logical_backup_job_prefix", "logical-backup-"),
        }
    }

    fn matches(&self, pod: &Pod) -> bool {
        let configured = self.labels.and_then(Value::as_object);
        match configured.filter(|labels| !labels.is_empty()) {
            Some(labels) => {
                labels.iter().all(|(key, value)| value.as_str() == Some(pod.label(key)))
            }
            None => pod.label("application") == "spilo",
        }
    }
}

/// Whether the operator is known to keep the claims of a deleted database. Any of several
/// configurations can be the one in use.
pub(super) fn keeps_claims(world: &World<'_>) -> bool {
    let mut configurations = world.all(POSTGRESQL_CONFIGURATION).peekable();
    configurations.peek().is_some()
        && configurations.all(|object| {
            let settings = &object.value()["configuration"]["kubernetes"];
            settings["enable_persistent_volume_claim_deletion"].as_bool() == Some(false)
        })
}

/// Returns the cluster of a member. A pod is a member if its StatefulSet is named after a resource,
/// whatever its labels, or if it has all the labels. Proxies and backups have only some of them.
fn member_of<'p>(world: &World<'_>, pod: &'p Pod) -> Option<&'p str> {
    let by_set = pod.owner.as_ref().filter(|it| it.kind == "StatefulSet");
    let by_set = by_set.map(|it| it.name.as_str()).filter(|name| {
        let resource = world.find(FAMILY.resource, &pod.namespace, name);
        resource.is_some()
    });
    by_set.or_else(|| {
        let names = NamingConfig::of(world);
        let name = pod.label(names.cluster);
        (!name.is_empty() && names.matches(pod)).then_some(name)
    })
}

fn database(evidence: &Evidence<'_>) -> Database {
    let resource = evidence.value();
    let names = NamingConfig::of(evidence.world);
    let mut database = Database {
        engine: "postgresql".to_owned(),
        recognised_by: evidence.recognised_by("application and cluster-name"),
        writer: patroni::writer(evidence, names.role),
        standbys: patroni::standbys(evidence, names.role),
        quorum: patroni::quorum(evidence, PATRONI, PARAMETERS),
        unhealthy: evidence.unknown_health().or_else(|| unhealthy(evidence)),
        operation: busy(evidence),
        paused: count(resource, INSTANCES) == Some(0),
        replication: patroni::commit_wait(evidence, PATRONI, PARAMETERS).into(),
        restored: restored(evidence, &names),
        backed_up_by: backup_cron_job(evidence, &names).map(namespaced_name),
        ..Database::with_backups(backup_facts(evidence, &names))
    };
    patroni::apply_member_status(&mut database, evidence.members());
    database
}

/// Whether the status reports a running cluster. It does not name the leader.
fn status_agrees(evidence: &Evidence<'_>) -> bool {
    text(evidence.value(), STATE) == "Running"
}

/// Returns why the database is unhealthy. The status may be stale: it still reports Running after a
/// member is lost.
fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    let unhealthy = patroni::unhealthy(evidence);
    if unhealthy.is_some() || !evidence.has_status() {
        return unhealthy;
    }
    let state = text(evidence.value(), STATE);
    if state != "Running" {
        return Some(format!("its status is \"{state}\""));
    }
    let ready = evidence.members_where(|pod| pod.healthy).len();
    let ready = crate::model::inventory::to_u32(ready);
    let size = evidence.size;
    (ready < size).then(|| {
        format!("{ready} of its {size} instances are ready, although its status is \"{state}\"")
    })
}

fn busy(evidence: &Evidence<'_>) -> Option<String> {
    let state = text(evidence.value(), STATE);
    ["Creating", "Updating"].contains(&state).then(|| format!("its status is \"{state}\""))
}

/// Returns the logical backup CronJob.
fn backup_cron_job<'e>(evidence: &Evidence<'e>, names: &NamingConfig<'_>) -> Option<&'e Object> {
    // The operator truncates names that Kubernetes would reject.
    const MAX_NAME_LENGTH: usize = 52;
    let name = format!("{}{}", names.backup_job_prefix, evidence.name);
    let short: String = name.chars().take(MAX_NAME_LENGTH).collect();
    let name = if short == name { name.as_str() } else { short.trim_end_matches('-') };
    evidence.world.find(CRON_JOB, evidence.namespace, name)
}

/// Returns the facts about the logical backups. Physical backups are not visible.
fn backup_facts(evidence: &Evidence<'_>, names: &NamingConfig<'_>) -> BackupFacts {
    let mut facts = evidence.backup_facts(&[]);
    let cron_job = BackupCronJobs(Vec::from_iter(backup_cron_job(evidence, names)));
    cron_job.add_successes(evidence.world, &mut facts);
    if let Some(cron_job) = cron_job.first() {
        for dump in facts.points.iter_mut().filter(|point| point.source == BackupSource::CronJob) {
            super::dumps::locate(dump, cron_job);
        }
    }

    facts.may_have_more(evidence.resource.map(|_| {
        format!(
            "its operator does not report physical backups; have the backup tool annotate the \
             database with {LAST_BACKUP}"
        )
    }));
    BackupFacts {
        running: cron_job.running(evidence.world),
        schedules: schedules(evidence, names),
        ..facts
    }
}

/// Returns when a backup of this database was last restored into another one that is running. A
/// clone without a timestamp is copied from the running leader, so it proves nothing about backups.
fn restored(evidence: &Evidence<'_>, names: &NamingConfig<'_>) -> Option<Timestamp> {
    let uid = text(evidence.value(), "/metadata/uid");
    let source_of = |copy: &Object| vec![text(copy.value(), "/spec/clone/uid").to_owned()];
    let wanted = Vec::from_iter((!uid.is_empty()).then(|| uid.to_owned()));
    let candidates = evidence.world.lookup(FAMILY.resource, "clone", source_of, &wanted);
    latest_copy(evidence, candidates, |it| {
        let value = it.value();
        let clone = |field: &str| text(value, &format!("/spec/clone/{field}"));
        // A custom WAL path may point to the backups of any database.
        let path = clone("s3_wal_path");
        let of_this = clone("cluster") == evidence.name && clone("uid") == uid && !uid.is_empty();
        let from_backup = !clone("timestamp").is_empty() && (path.is_empty() || path.contains(uid));
        of_this && from_backup && is_running(evidence, names, it)
    })
}

/// Whether a database is up: its status is Running and it has a leader, which it lacks until the
/// restore has finished.
fn is_running(evidence: &Evidence<'_>, names: &NamingConfig<'_>, other: &Object) -> bool {
    let is_leader = |pod: &Pod| {
        let same_cluster = pod.label(names.cluster) == other.reference().name;
        let is_member = pod.namespace == namespace(other) && same_cluster && names.matches(pod);
        is_member && pod.healthy && patroni::is_leader(pod, names.role)
    };
    text(other.value(), STATE) == "Running" && evidence.pods.iter().any(is_leader)
}

fn schedules(evidence: &Evidence<'_>, names: &NamingConfig<'_>) -> Vec<BackupSchedule> {
    let resource = evidence.value();
    if !is_true(resource, "/spec/enableLogicalBackup") {
        return Vec::new();
    }

    let cron_job = backup_cron_job(evidence, names);
    let live = cron_job.map_or("", |cron_job| text(cron_job.value(), "/spec/schedule"));
    let desired = text(resource, "/spec/logicalBackupSchedule");
    let cron = [live, desired].into_iter().find(|cron| !cron.is_empty());

    let is_suspended = cron_job.is_some_and(|cron_job| is_true(cron_job.value(), "/spec/suspend"));
    let failures = cron_job.and_then(|cron_job| only_failures(cron_job, evidence.world));
    let schedule = BackupSchedule::new(cron.unwrap_or(DEFAULT_DUMP_SCHEDULE), "");
    vec![schedule.paused_if(is_suspended).with_mismatch(failures)]
}

fn expand(object: &Object) -> Vec<Pod> {
    let mut pods = instances(object);
    pods.extend(poolers(object));
    pods
}

fn instances(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    let name = &object.reference().name;
    let pod = |index: u32| {
        let role = if index == 0 { "master" } else { "replica" };
        let sidecars = list(resource, "/spec/sidecars").iter();
        let names = sidecars.map(|it| text(it, "/name")).chain(["postgres"]);
        let containers: Vec<Value> = names.map(|it| json!({"name": it})).collect();
        let template = json!({
            "metadata": {
                "labels": {
                    "application": "spilo", "cluster-name": name, "spilo-role": role,
                    "team": text(resource, "/spec/teamId"),
                },
                "annotations": map(resource, "/spec/podAnnotations"),
            },
            "spec": {"serviceAccountName": "postgres-pod", "containers": containers},
        });
        let owner = Owner::app("StatefulSet", name.clone());
        with_stateful_set_labels(Pod::assumed(
            &template,
            namespace(object),
            format!("{name}-{index}"),
            owner,
        ))
    };
    (0..desired_pods(resource, INSTANCES, 1)).map(pod).collect()
}

/// Connection poolers: the field that enables each, and the suffix of its Deployment.
const POOLERS: &[(&str, &str)] = &[
    ("/spec/enableConnectionPooler", "pooler"),
    ("/spec/enableReplicaConnectionPooler", "pooler-repl"),
];

fn poolers(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    let cluster = &object.reference().name;
    let implied = is_set(resource, "/spec/connectionPooler");
    let enabled = |(switch, pooler_suffix): &&(&str, &str)| match resource.pointer(switch) {
        Some(Value::Bool(enabled)) => *enabled,
        _ => implied && *pooler_suffix == "pooler",
    };
    let pods = |(_, pooler_suffix): &(&str, &str)| {
        let name = format!("{cluster}-{pooler_suffix}");
        let template = json!({
            "metadata": {"labels": {
                "application": "db-connection-pooler", "cluster-name": cluster,
                "connection-pooler": name,
            }},
            "spec": {"containers": [{"name": "connection-pooler"}]},
        });
        let owner = Owner::app("Deployment", name.clone());
        let pod = move |index| {
            let name = format!("{name}-{}", suffix(&name, index));
            Pod::assumed(&template, namespace(object), name, owner.clone())
        };
        let number = desired_pods(resource, "/spec/connectionPooler/numberOfInstances", 2);
        (0..number).map(pod).collect::<Vec<Pod>>()
    };
    POOLERS.iter().filter(enabled).flat_map(pods).collect()
}
