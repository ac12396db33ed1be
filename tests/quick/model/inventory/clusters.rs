//! Inventories of entire clusters, built from recordings or from manifests.

use firebreak::base::object::Object;
use firebreak::chaos::{Mode, NodeQuery, NodeTarget};
use firebreak::model::inventory::{Group, Inventory, Origin, PodId, Quorum, SelectionTime, Writer};
use serde_json::{Value, json};

use super::assessed::{AssessedDatabase, LastBackup};
use crate::support::examples::example_objects;
use crate::support::objects::to_objects;
use crate::support::world::World;

fn cluster1() -> Vec<Object> {
    World::from_yaml(include_str!("../../../data/worlds/pxc-cluster1.json")).to_objects()
}

pub(crate) fn group<'i>(inventory: &'i Inventory, name: &str) -> &'i Group {
    let mut groups = inventory.groups().map(|(_, group)| group);
    let found = groups.find(|group| group.to_string() == name);
    found.unwrap_or_else(|| panic!("group {name} not found in {:?}", group_names(inventory)))
}

fn group_names(inventory: &Inventory) -> Vec<String> {
    inventory.groups().map(|(_, group)| group.to_string()).collect()
}

pub(crate) fn database(inventory: &Inventory, name: &str) -> AssessedDatabase {
    AssessedDatabase::new(inventory, group(inventory, name))
}

pub(crate) fn names<'i>(inventory: &'i Inventory, pods: &[PodId]) -> Vec<&'i str> {
    pods.iter().map(|id| inventory.pod(*id).name.as_str()).collect()
}

pub(crate) fn writers<'i>(inventory: &'i Inventory, name: &str) -> Vec<&'i str> {
    match &database(inventory, name).writer {
        Writer::Known(pods) => names(inventory, pods),
        Writer::Any { probable } | Writer::Unknown { probable } => {
            panic!("expected a known primary, got any member (probably {probable:?})")
        }
    }
}

pub(crate) fn backup_at(text: &str) -> LastBackup {
    LastBackup::At(text.parse().unwrap())
}

const CLUSTER1: &str = "PerconaXtraDBCluster percona/cluster1";

#[test]
fn recorded_xtradb_cluster_is_fully_recognized() {
    let inventory = Inventory::from_objects(&cluster1(), Origin::Recorded);
    assert_eq!(group_names(&inventory), [CLUSTER1, "StatefulSet percona/cluster1-haproxy"]);
    let group = group(&inventory, CLUSTER1);
    let members = ["cluster1-pxc-0", "cluster1-pxc-1", "cluster1-pxc-2"];
    assert_eq!(names(&inventory, &group.members), members);
    assert_eq!(group.size, 3);
    let database = database(&inventory, CLUSTER1);
    assert_eq!(database.quorum, Quorum::Majority(3));
    let probable = inventory.find_pod("percona", "cluster1-pxc-0");
    assert_eq!(database.writer, Writer::Any { probable });
    let state = "its state is \"error\": Error: validate cr: backup.Image can't be empty";
    assert_eq!(database.unhealthy.as_deref(), Some(state));
    assert_eq!(database.backup, LastBackup::Never);
    // Point-in-time recovery is enabled, but there is no base backup to recover from.
    assert_eq!(database.point_in_time, Some(false));
    assert_eq!(database.backup_schedules, [("0 2 * * *".to_owned(), None)]);
    assert!(inventory.pods().all(|(_, pod)| pod.healthy));
}

#[test]
fn pdbs_of_recorded_cluster_require_all_pods_but_one() {
    let inventory = Inventory::from_objects(&cluster1(), Origin::Recorded);
    let budgets = inventory.budgets().iter();
    let budgets: Vec<_> = budgets.map(|it| (&*it.name, it.pods.len(), it.min_healthy)).collect();
    assert_eq!(budgets, [("cluster1-haproxy", 2, 1), ("cluster1-pxc", 3, 2)]);
}

#[test]
fn members_without_custom_resource_are_an_unhealthy_database() {
    let mut objects = cluster1();
    objects.retain(|it| it.reference().kind != "PerconaXtraDBCluster");
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let database = database(&inventory, CLUSTER1);
    assert_eq!(database.unhealthy.as_deref(), Some("its custom resource is not in the inventory"));
    assert_eq!(database.quorum, Quorum::Majority(3));
    assert!(matches!(database.backup, LastBackup::Unknown(_)));
    assert!(database.recognised_by.contains("labels"));
}

#[test]
fn example_world_databases_are_recognized() {
    let inventory = World::example().inventory();
    let databases = inventory.groups().filter(|(_, group)| group.database.is_some());
    let databases: Vec<String> = databases.map(|(_, group)| group.to_string()).collect();
    assert_eq!(
        databases,
        [
            "Cluster cnpg-test/test-cluster",
            "StatefulSet database/pake-postgresql",
            "Cluster databases/pg-eu",
            "StatefulSet default/mysql",
            "Cluster eql-cnpg-cluster-projvol/eql-storage-postgresql-cluster",
            CLUSTER1,
        ]
    );
    assert!(inventory.groups().all(|(_, group)| !group.members.is_empty()));
    assert!(!inventory.assumed());
}

#[test]
fn example_xtradb_cluster_is_ready() {
    let inventory = World::example().inventory();
    let database = database(&inventory, CLUSTER1);
    assert_eq!(database.unhealthy, None);
    assert_eq!(database.busy, None);
    assert!(matches!(database.backup, LastBackup::At(_)));
    assert_eq!(database.backup_schedules.len(), 3);
}

#[test]
fn cnpg_cluster_has_known_primary_and_synchronous_standby() {
    let inventory = World::example().inventory();
    let name = "Cluster databases/pg-eu";
    let database = database(&inventory, name);
    assert_eq!(writers(&inventory, name), ["pg-eu-1"]);
    assert_eq!(names(&inventory, &database.standbys), ["pg-eu-2", "pg-eu-3"]);
    assert_eq!(database.quorum, Quorum::Standbys(1));
    assert_eq!((&database.unhealthy, &database.busy), (&None, &None));
    assert_eq!(database.backup, backup_at("2026-11-21T02:11:40Z"));
    assert_eq!(database.point_in_time, Some(true));
    assert_eq!(database.backup_schedules, [("0 2 * * *".to_owned(), None)]);
}

#[test]
fn bitnami_chart_has_no_automatic_failover() {
    let inventory = World::example().inventory();
    let name = "StatefulSet default/mysql";
    let database = database(&inventory, name);
    assert_eq!(group(&inventory, name).size, 3);
    assert_eq!(writers(&inventory, name), ["mysql-primary-0"]);
    assert!(database.standbys.is_empty());
    assert_eq!(database.quorum, Quorum::None);
    assert_eq!(database.backup, backup_at("2026-11-21T00:03:27Z"));
    let zone = Some("Etc/UTC".to_owned());
    assert!(database.backup_schedules.contains(&("0 0 * * *".to_owned(), zone)));
    assert!(database.recognised_by.ends_with("; no automatic failover"));
}

#[test]
fn pods_are_inferred_from_manifests() {
    let mut objects = vec![json!({
        "apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": "pg", "namespace": "db"}, "spec": {"instances": 3}
    })];
    objects.push(json!({
        "apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "c1", "namespace": "db"},
        "spec": {"pxc": {"size": 3}, "proxysql": {"enabled": true, "size": 2}}
    }));
    objects.push(json!({
        "apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "api", "namespace": "web"},
        "spec": {"replicas": 4, "template": {"metadata": {"labels": {"app": "api"}}}}
    }));
    let inventory = World::new(objects).declared_inventory();
    assert!(inventory.assumed());
    assert_eq!(
        group_names(&inventory),
        [
            "Cluster db/pg",
            "PerconaXtraDBCluster db/c1",
            "StatefulSet db/c1-proxysql",
            "Deployment web/api",
        ]
    );
    assert_eq!(writers(&inventory, "Cluster db/pg"), ["pg-1"]);
    assert_eq!(group(&inventory, "Deployment web/api").members.len(), 4);
    assert_eq!(group(&inventory, "StatefulSet db/c1-proxysql").members.len(), 2);
    let database = database(&inventory, "PerconaXtraDBCluster db/c1");
    let probable = inventory.find_pod("db", "c1-pxc-2");
    assert_eq!(database.writer, Writer::Any { probable });
    assert_eq!(database.unhealthy, None);
    assert!(matches!(database.backup, LastBackup::Unknown(_)));
    assert!(inventory.pods().all(|(_, pod)| pod.healthy && pod.assumed));
}

#[test]
fn no_pods_are_inferred_for_a_controller_with_a_recorded_pod() {
    let owner =
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "s", "controller": true});
    let objects = vec![
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "s", "namespace": "db"}, "spec": {"replicas": 3}}),
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "s-0", "namespace": "db", "ownerReferences": [owner]}}),
    ];
    let inventory = World::new(objects).declared_inventory();
    assert_eq!(inventory.pods().len(), 1);
    assert_eq!(group(&inventory, "StatefulSet db/s").size, 3);
    assert!(!inventory.assumed());
}

#[test]
fn finished_job_pods_are_selectable_but_not_members() {
    let owner = json!({"apiVersion": "batch/v1", "kind": "Job", "name": "j", "controller": true});
    let metadata = json!({"name": "j-x", "namespace": "db", "ownerReferences": [owner]});
    let objects = to_objects(vec![json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "status": {"phase": "Succeeded"}})]);
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let job = group(&inventory, "Job db/j");
    assert!(job.members.is_empty());
    assert_eq!(job.size, 0);
    assert_eq!(inventory.pods().len(), 1);
}

#[test]
fn marked_pods_are_not_healthy() {
    let mut inventory = Inventory::from_objects(&cluster1(), Origin::Recorded);
    let pod = inventory.find_pod("percona", "cluster1-pxc-1").unwrap();
    inventory.mark_unhealthy(&[pod]);
    assert_eq!(inventory.pods().filter(|(_, pod)| !pod.healthy).count(), 1);
}

/// Returns a copy of `value` in which the node at pre-order index `index` is replaced.
fn replace_node(value: &Value, index: &mut usize, replacement: &Value) -> Value {
    if *index == 0 {
        *index = usize::MAX;
        return replacement.clone();
    }
    *index = index.saturating_sub(1);
    match value {
        Value::Array(items) => {
            items.iter().map(|it| replace_node(it, index, replacement)).collect()
        }
        Value::Object(map) => {
            let entries =
                map.iter().map(|(key, it)| (key.clone(), replace_node(it, index, replacement)));
            Value::Object(entries.collect())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}

#[test]
fn malformed_objects_do_not_panic() {
    let odd_values =
        [json!(null), json!(-1), json!(u64::MAX), json!("é:/["), json!([[]]), json!({"a": 1})];
    let mut rng = fastrand::Rng::with_seed(7);
    let objects: Vec<Object> = cluster1().into_iter().chain(example_objects()).collect();
    for object in &objects {
        for _ in 0..12 {
            let replacement = &odd_values[rng.usize(..odd_values.len())];
            let value = replace_node(object.value(), &mut rng.usize(1..80), replacement);
            let Ok(object) = Object::new(value) else {
                continue;
            };
            for origin in [Origin::Recorded, Origin::Manifests] {
                let inventory = Inventory::from_objects(std::slice::from_ref(&object), origin);
                assert!(inventory.groups().count() <= inventory.pods().len() + 1);
            }
        }
    }
}

#[test]
fn inferred_pods_may_run_on_any_node() {
    let node = |name: &str| json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}});
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "s", "namespace": "db"}, "spec": {"replicas": 3}});
    let hit = |objects: Vec<Value>| {
        let inventory = World::new(objects).declared_inventory();
        let target = NodeTarget {
            nodes: Some(NodeQuery {
                names: vec!["n1".to_owned()],
                labels: None,
                ..NodeQuery::default()
            }),
            hosting: None,
            mode: Mode::One,
            field: String::new(),
        };
        let nodes = inventory.select_nodes(&target, SelectionTime::Now);
        let pods = nodes.iter().map(|id| inventory.node(*id).pods.len());
        pods.collect::<Vec<_>>()
    };
    assert_eq!(hit(vec![node("n1"), node("n2"), set.clone()]), [3]);
    assert_eq!(hit(vec![set]), [3]);
}

#[test]
fn pod_on_missing_node_is_unhealthy() {
    let pod = |name: &str, node: &str| {
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "db"},
            "spec": {"nodeName": node},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}});
    let healthy = |objects: Vec<Value>| {
        let inventory = World::new(objects).inventory();
        let healthy = inventory.pods().map(|(_, pod)| pod.healthy);
        healthy.collect::<Vec<_>>()
    };
    let pods = vec![pod("a", "n1"), pod("b", "n2")];
    // If the inventory has no nodes at all, no node counts as missing.
    assert_eq!(healthy(pods.clone()), [true, true]);
    assert_eq!(healthy([pods, vec![node]].concat()), [true, false]);
}

#[test]
fn permanently_failed_pod_is_not_a_member() {
    let pod = |restart: &str| {
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "test", "namespace": "db"},
            "spec": {"restartPolicy": restart}, "status": {"phase": "Failed"}});
        let inventory = World::new([pod]).inventory();
        let group = group(&inventory, "Pod db/test");
        (group.size, group.members.len())
    };
    assert_eq!(pod("Never"), (0, 0));
    // An evicted pod still counts as a member.
    assert_eq!(pod("Always"), (1, 1));
}

/// Builds an object in the namespace `db`.
fn db_object(version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": version, "kind": kind,
        "metadata": {"name": name, "namespace": "db"}, "spec": spec})
}

const CNPG: &str = "postgresql.cnpg.io/v1";
const MARIADB: &str = "k8s.mariadb.com/v1alpha1";
const MORNING: &str = "2026-11-24T08:00:00Z";

#[test]
fn daemon_set_gets_one_inferred_pod_per_node() {
    let node = |name: &str| json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}});
    let spec = json!({"template": {"metadata": {"labels": {"app": "agent"}}}});
    let agent = db_object("apps/v1", "DaemonSet", "agent", &spec);
    let inventory = World::new([node("n1"), node("n2"), agent]).declared_inventory();
    let hosted: Vec<usize> = inventory.nodes().map(|(_, it)| it.pods.len()).collect();
    assert_eq!(hosted, [1, 1]);
    assert_eq!(inventory.pods().len(), 2);
}

#[test]
fn suspended_job_and_hibernated_cluster_have_no_pods() {
    for (suspend, hibernation, pods) in [(false, "off", 2), (true, "on", 0)] {
        let spec = json!({"suspend": suspend, "template": {"metadata": {"labels": {"a": "b"}}}});
        let job = db_object("batch/v1", "Job", "job", &spec);
        let mut cluster = db_object(CNPG, "Cluster", "pg", &json!({"instances": 1}));
        cluster["metadata"]["annotations"] = json!({"cnpg.io/hibernation": hibernation});
        assert_eq!(World::new([job, cluster]).declared_inventory().pods().len(), pods);
    }
}

#[test]
fn inferred_mariadb_pods_use_the_configured_service_account() {
    let spec = json!({"replicas": 1, "serviceAccountName": "own"});
    let inventory = World::new([db_object(MARIADB, "MariaDB", "m", &spec)]).declared_inventory();
    assert_eq!(inventory.pod(PodId(0)).service_account.as_str(), "own");
}

#[test]
fn inferred_percona_server_labels_depend_on_cr_version() {
    let rows = [("0.9.0", ["percona-server", "mysql"]), ("1.0.0", ["mysql", "database"])];
    for (version, expected) in rows {
        let spec = json!({"crVersion": version, "mysql": {"size": 1}});
        let server = db_object("ps.percona.com/v1", "PerconaServerMySQL", "ps", &spec);
        let inventory = World::new([server]).declared_inventory();
        let keys = ["app.kubernetes.io/name", "app.kubernetes.io/component"];
        assert_eq!(keys.map(|key| inventory.pod(PodId(0)).label(key)), expected);
    }
}

#[test]
fn object_store_backups_are_looked_up_by_server_name() {
    let parameters = json!({"barmanObjectName": "s3", "serverName": "own"});
    let spec = json!({"instances": 1, "plugins": [{"parameters": parameters}]});
    let mut store = db_object("barmancloud.cnpg.io/v1", "ObjectStore", "s3", &json!({}));
    store["status"] = json!({"serverRecoveryWindow": {
        "own": {"lastSuccessfulBackupTime": MORNING},
        "pg": {"lastSuccessfulBackupTime": "2026-11-24T09:00:00Z"}
    }});
    let mut cluster = db_object(CNPG, "Cluster", "pg", &spec);
    cluster["status"] = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}]});
    let inventory = World::new([cluster, store]).inventory();
    assert_eq!(database(&inventory, "Cluster db/pg").backup, backup_at(MORNING));
}

#[test]
fn mariadb_bootstrap_snapshot_is_a_backup_while_ready_to_use() {
    let spec = json!({"bootstrapFrom": {"volumeSnapshotRef": {"name": "first"}}});
    let version = "snapshot.storage.k8s.io/v1";
    for (ready, expected) in [(true, backup_at(MORNING)), (false, LastBackup::Never)] {
        let mut snapshot = db_object(version, "VolumeSnapshot", "first", &json!({}));
        snapshot["status"] = json!({"readyToUse": ready, "creationTime": MORNING});
        let inventory =
            World::new([db_object(MARIADB, "MariaDB", "m", &spec), snapshot]).inventory();
        assert_eq!(database(&inventory, "MariaDB db/m").backup, expected);
    }
}

#[test]
fn mariadb_failover_follows_embedded_or_referenced_max_scale() {
    let embedded = json!({"enabled": true});
    let reference = json!({"name": "m-maxscale", "namespace": "proxy"});
    let rows = [
        ("maxScale", &embedded, "db", 1),
        ("maxScale", &embedded, "proxy", 0),
        ("maxScaleRef", &reference, "proxy", 1),
        ("maxScaleRef", &reference, "db", 0),
    ];
    let auto_failover = json!({"monitor": {"params": {"auto_failover": "true"}}});
    for (field, value, namespace, expected) in rows {
        let mut spec = json!({"replicas": 2, "replication": {"enabled": true}});
        spec[field] = value.clone();
        let mut proxy = db_object(MARIADB, "MaxScale", "m-maxscale", &auto_failover);
        proxy["metadata"]["namespace"] = json!(namespace);
        let inventory =
            World::new([db_object(MARIADB, "MariaDB", "m", &spec), proxy]).declared_inventory();
        let standbys = &database(&inventory, "MariaDB db/m").standbys;
        assert_eq!(standbys.len(), expected, "{field} {namespace}");
    }
}

#[test]
fn zalando_members_must_have_all_configured_cluster_labels() {
    let mut config = db_object("acid.zalan.do/v1", "OperatorConfiguration", "c", &json!({}));
    config["configuration"] = json!({"kubernetes": {"cluster_labels": {"a": "1", "b": "2"}}});
    let pod = |name: &str, b: &str| {
        let mut pod = db_object("v1", "Pod", name, &json!({}));
        pod["metadata"]["labels"] = json!({"cluster-name": "pg", "a": "1", "b": b});
        pod
    };
    let inventory = World::new([config, pod("pg-0", "2"), pod("other", "3")]).inventory();
    let members = &group(&inventory, "postgresql db/pg").members;
    assert_eq!(names(&inventory, members), ["pg-0"]);
}
