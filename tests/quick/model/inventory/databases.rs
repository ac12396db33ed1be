//! Database detection and status, for each operator.

use std::collections::BTreeMap;

use firebreak::model::inventory::{Database, Inventory, Quorum, Writer};
use serde_json::{Value, json};

use super::assessed::{AssessedDatabase, LastBackup};
use crate::model::inventory::clusters::{backup_at, database, group, names, writers};
use crate::support::world::World;

/// Builds the three-instance CloudNativePG cluster `pg`. `overrides` maps field paths to values.
fn cluster(overrides: &Value) -> Value {
    let mut object = json!({
        "apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": "pg", "namespace": "db"}, "spec": {"instances": 3}
    });
    set(&mut object, overrides);
    object
}

/// Sets each value at its slash-separated path.
fn set(object: &mut Value, values: &Value) {
    for (path, value) in values.as_object().unwrap() {
        let at = path.split('/').fold(&mut *object, |at, key| &mut at[key]);
        *at = value.clone();
    }
}

/// Returns the database for a recorded cluster `pg` with these overrides.
fn recorded_database(overrides: &Value) -> AssessedDatabase {
    let expanded = World::new([cluster(&json!({}))]).declared_inventory();
    let pods = expanded.pods().map(|(_, pod)| {
        let labels: BTreeMap<&str, &str> = pod.labels.iter().collect();
        let name = pod.name.as_str();
        let namespace = pod.namespace.as_str();
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": namespace, "labels": labels}})
    });
    let objects = std::iter::once(cluster(overrides)).chain(pods);
    database(&World::new(objects).inventory(), "Cluster db/pg").clone()
}

#[test]
fn cnpg_cluster_is_unhealthy_unless_every_check_passes() {
    let healthy = json!({
        "phase": "Cluster in healthy state", "readyInstances": 3,
        "currentPrimary": "pg-1", "targetPrimary": "pg-1",
        "conditions": [{"type": "Ready", "status": "True"}]
    });
    assert_eq!(recorded_database(&json!({"status": healthy})).unhealthy, None);
    let unhealthy = |field: &str, value: Value| {
        let mut overrides = json!({"status": healthy});
        overrides[field] = value;
        recorded_database(&overrides).unhealthy.clone().unwrap()
    };
    for (field, value, reason) in [
        ("status", Value::Null, "it has no status yet"),
        ("status/phase", json!("Failing over"), "its phase is \"Failing over\""),
        ("status/conditions", json!([]), "its Ready condition is not set"),
        ("status/readyInstances", json!(0), "none of its instances is ready"),
        (
            "metadata/annotations",
            json!({"cnpg.io/fencedInstances": "[\"pg-2\"]"}),
            "some of its instances are fenced",
        ),
        (
            "metadata/annotations",
            json!({"cnpg.io/reconciliationLoop": "disabled"}),
            "reconciliation is disabled, so there would be no failover",
        ),
    ] {
        assert_eq!(unhealthy(field, value), reason);
    }
}

#[test]
fn both_primaries_count_during_a_switchover() {
    let status = json!({"currentPrimary": "pg-1", "targetPrimary": "pg-3"});
    let database = recorded_database(&json!({"status": status}));
    assert!(matches!(database.writer, Writer::Known(ref pods) if pods.len() == 2));
    assert_eq!(database.standbys.len(), 1);
    let switchover = "its primary is switching from \"pg-1\" to \"pg-3\"";
    assert_eq!(database.busy.as_deref(), Some(switchover));
}

#[test]
fn synchronous_replication_sets_the_required_standbys() {
    let quorum = |synchronous: Value| {
        let postgresql = json!({"synchronous": synchronous});
        recorded_database(&json!({"spec/postgresql": postgresql})).quorum
    };
    assert_eq!(recorded_database(&json!({})).quorum, Quorum::Standbys(0));
    assert_eq!(quorum(json!({"number": 2})), Quorum::Standbys(2));
    assert_eq!(quorum(json!({"number": 2, "dataDurability": "preferred"})), Quorum::Standbys(0));
    assert_eq!(quorum(json!({"number": 1, "failoverQuorum": true})), Quorum::Standbys(1));
    assert_eq!(recorded_database(&json!({"spec/minSyncReplicas": 2})).quorum, Quorum::Standbys(0));
}

fn backup(name: &str, phase: &str, stopped: &str) -> Value {
    json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup",
        "metadata": {"name": name, "namespace": "db"}, "spec": {"cluster": {"name": "pg"}},
        "status": {"phase": phase, "method": "volumeSnapshot", "stoppedAt": stopped}})
}

#[test]
fn only_a_completed_backup_of_this_cluster_counts() {
    let created = json!({"metadata/creationTimestamp": "2026-11-01T00:00:00Z", "status": {}});
    let with_backups = |backups: Vec<Value>| {
        let objects = std::iter::once(cluster(&created)).chain(backups);
        let inventory = World::new(objects).inventory();
        let database = database(&inventory, "Cluster db/pg");
        (database.backup.clone(), database.busy.clone())
    };
    let newer = "2026-11-03T00:00:00Z";
    assert_eq!(with_backups(vec![]), (LastBackup::Never, None));
    assert_eq!(with_backups(vec![backup("a", "completed", newer)]), (backup_at(newer), None));
    assert_eq!(with_backups(vec![backup("a", "Completed", newer)]).0, LastBackup::Never);
    assert_eq!(with_backups(vec![backup("a", "failed", newer)]), (LastBackup::Never, None));
    assert_eq!(
        with_backups(vec![backup("a", "completed", "2026-10-01T00:00:00Z")]).0,
        LastBackup::Never
    );
    let unreadable = LastBackup::Unknown("Backup a has no valid completion time".to_owned());
    assert_eq!(with_backups(vec![backup("a", "completed", "yesterday")]).0, unreadable);
    let running = with_backups(vec![backup("b", "running", "")]);
    assert_eq!(running, (LastBackup::Never, Some("Backup b is \"running\"".to_owned())));
}

/// Builds a StatefulSet with three replicas and these pod labels.
fn stateful_set(name: &str, labels: &Value, container: &Value, with_pvc: bool) -> Vec<Value> {
    let with_pvc = if with_pvc { json!([{"metadata": {"name": "data"}}]) } else { json!([]) };
    vec![json!({
        "apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": name, "namespace": "db"},
        "spec": {"replicas": 3, "volumeClaimTemplates": with_pvc, "template": {
            "metadata": {"labels": labels}, "spec": {"containers": [container]}}}
    })]
}

#[test]
fn stateful_set_is_detected_by_label_port_or_image() {
    let detect = |labels: &Value, container: &Value, with_pvc| {
        let inventory =
            World::new(stateful_set("s", labels, container, with_pvc)).declared_inventory();
        let database = group(&inventory, "StatefulSet db/s").database.clone();
        database.map(|it| (it.engine, it.recognised_by))
    };
    let reason = |labels: &Value, container: &Value| detect(labels, container, true).map(|it| it.1);
    let plain_container = json!({"name": "c"});
    assert_eq!(
        reason(&json!({"app": "mysql"}), &plain_container).unwrap(),
        "a StatefulSet with volumes, labelled app=mysql"
    );
    assert_eq!(
        reason(&json!({}), &json!({"ports": [{"containerPort": 5432}]})).unwrap(),
        "probably: a StatefulSet with volumes that listens on port 5432"
    );
    assert_eq!(
        reason(&json!({}), &json!({"image": "library/mongo:8"})).unwrap(),
        "probably: a StatefulSet with volumes that runs \"library/mongo:8\""
    );
    assert_eq!(reason(&json!({"app": "web"}), &plain_container), None);
    assert_eq!(detect(&json!({"app": "mysql"}), &plain_container, false), None);
    let metrics = json!({"app": "mysql", "app.kubernetes.io/component": "metrics"});
    assert_eq!(reason(&metrics, &plain_container), None);
    let marked = json!({"firebreak.dev/database": "oracle"});
    assert_eq!(detect(&marked, &plain_container, false).unwrap().0, "oracle");
}

#[test]
fn without_role_labels_any_member_may_write_and_majority_is_needed() {
    let detect = |engine: &str| {
        let inventory = World::new(stateful_set("s", &json!({"app": engine}), &json!({}), true))
            .declared_inventory();
        let found = database(&inventory, "StatefulSet db/s").clone();
        (found, inventory.find_pod("db", "s-0"))
    };
    let (database, probable) = detect("etcd");
    assert_eq!(database.writer, Writer::Any { probable });
    assert_eq!(database.standbys.len(), 3);
    let (database, probable) = detect("mysql");
    assert_eq!(database.writer, Writer::Unknown { probable });
    assert_eq!(database.quorum, Quorum::Majority(3));
    assert!(database.standbys.is_empty());
}

#[test]
fn dynamic_role_label_identifies_primary_and_standbys() {
    let mut objects = stateful_set("s", &json!({"app": "postgres"}), &json!({}), true);
    let owner =
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "s", "controller": true});
    for (index, role) in [(0, "replica"), (1, "master"), (2, "replica")] {
        let labels = json!({"app": "postgres", "spilo-role": role});
        let metadata = json!({"name": format!("s-{index}"), "namespace": "db",
            "labels": labels, "ownerReferences": [owner]});
        objects.push(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata}));
    }
    let inventory = World::new(objects).inventory();
    assert_eq!(writers(&inventory, "StatefulSet db/s"), ["s-1"]);
    let database = database(&inventory, "StatefulSet db/s");
    assert_eq!(names(&inventory, &database.standbys), ["s-0", "s-2"]);
    assert_eq!(database.quorum, Quorum::None);
}

#[test]
fn mongodb_shards_are_separate_and_chart_voters_are_merged() {
    let names = |labels: [Value; 2], with_pvc| {
        let sets = ["rs0", "rs1"].iter().zip(labels);
        let sets = sets.flat_map(|(name, it)| stateful_set(name, &it, &json!({}), with_pvc));
        let inventory = World::new(sets).declared_inventory();
        let databases = inventory.groups().filter_map(|(_, group)| {
            let database = group.database.as_ref()?;
            Some((group.name.to_string(), database.quorum, database.standbys.len()))
        });
        databases.collect::<Vec<_>>()
    };
    let labels = |name: &str, component: &str| {
        json!({"app.kubernetes.io/instance": "m", "app.kubernetes.io/name": name,
            "app.kubernetes.io/component": component})
    };
    let shard = || labels("percona-server-mongodb", "mongod");
    let two = ["rs0", "rs1"].map(|name| (name.to_owned(), Quorum::Majority(3), 3));
    assert_eq!(names([shard(), shard()], true), two);
    let chart = ["mongodb", "hidden"].map(|component| labels("mongodb", component));
    assert_eq!(names(chart, true), [("m".to_owned(), Quorum::Majority(6), 3)]);
}

/// Returns the database, if any, detected in a single-pod Deployment with a PVC and these labels
/// and annotations.
fn deployment_database(labels: &Value, annotations: &Value) -> Option<Database> {
    let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": "d"}});
    let inventory = World::new([json!({
        "apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "d", "namespace": "db", "annotations": annotations},
        "spec": {"template": {"metadata": {"labels": labels},
            "spec": {"containers": [{"name": "c"}], "volumes": [volume]}}}
    })])
    .declared_inventory();
    group(&inventory, "Deployment db/d").database.as_deref().cloned()
}

#[test]
fn labelled_deployment_with_pvc_is_a_probable_database() {
    let found = deployment_database(&json!({"app": "postgres"}), &json!({})).unwrap();
    assert_eq!(found.recognised_by, "probably: a Deployment with volumes, labelled app=postgres");
    assert_eq!(
        found.doubt.unwrap(),
        "it is assumed to be postgresql because it is a Deployment with volumes, labelled \
         app=postgres; annotate it with firebreak.dev/database"
    );
    let marked = |engine: &str| {
        let mark = json!({"firebreak.dev/database": engine});
        deployment_database(&json!({"app": "postgres"}), &mark)
    };
    assert_eq!(marked("postgres").unwrap().doubt, None);
    assert_eq!(marked("none"), None);
    assert_eq!(deployment_database(&json!({"app": "web"}), &json!({})), None);
}

#[test]
fn distributed_database_needs_all_members_but_one() {
    let quorum = |size: u32| {
        let mut objects = stateful_set("s", &json!({"app": "cassandra"}), &json!({}), true);
        objects[0]["spec"]["replicas"] = json!(size);
        database(&World::new(objects).declared_inventory(), "StatefulSet db/s").quorum
    };
    let needs: Vec<u32> = (1..=6).map(|size| quorum(size).needs()).collect();
    assert_eq!(needs, [1, 2, 2, 3, 4, 5]);
    assert_eq!(quorum(6), Quorum::AtLeast(5));
}

#[test]
fn database_scaled_to_zero_is_paused() {
    let mut objects = stateful_set("s", &json!({"app": "mysql"}), &json!({}), true);
    objects[0]["spec"]["replicas"] = json!(0);
    let inventory = World::new(objects.clone()).inventory();
    let found = group(&inventory, "StatefulSet db/s");
    assert_eq!((found.size, found.members.len()), (0, 0));
    assert!(found.database.as_ref().unwrap().paused);
    // An operator's StatefulSet without pods is not a separate database.
    objects[0]["metadata"]["ownerReferences"] =
        json!([{"apiVersion": "x.io/v1", "kind": "X", "name": "x", "controller": true}]);
    assert_eq!(World::new(objects).inventory().groups().len(), 0);
}

/// Returns the inventory and the database for the three-member XtraDB cluster `c1` behind HAProxy.
/// The cluster is ready, except for `overrides`. `related` is added to the inventory.
fn xtradb(overrides: &Value, related: Vec<Value>) -> (Inventory, AssessedDatabase) {
    let mut object = json!({
        "apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "c1", "namespace": "db", "generation": 2},
        "spec": {"pxc": {"size": 3}, "haproxy": {"enabled": true, "size": 2}},
        "status": {"state": "ready", "observedGeneration": 2}
    });
    set(&mut object, overrides);
    let mut objects = vec![object];
    for index in 0..3 {
        let labels = json!({"app.kubernetes.io/name": "percona-xtradb-cluster",
            "app.kubernetes.io/instance": "c1", "app.kubernetes.io/component": "pxc"});
        let ready = if index == 0 { "False" } else { "True" };
        objects.push(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("c1-pxc-{index}"), "namespace": "db", "labels": labels},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}}));
    }
    objects.extend(related);
    let inventory = World::new(objects).inventory();
    let found = database(&inventory, "PerconaXtraDBCluster db/c1").clone();
    (inventory, found)
}

fn xtradb_operation(kind: &str, state: &str, completed: &str) -> Value {
    json!({"apiVersion": "pxc.percona.com/v1", "kind": kind,
        "metadata": {"name": "x", "namespace": "db"}, "spec": {"pxcCluster": "c1"},
        "status": {"state": state, "completed": completed}})
}

#[test]
fn without_member_0_only_the_scheduler_of_proxysql_writes_to_the_next_member() {
    let proxysql = |scheduler: bool| json!({"spec/haproxy/enabled": false, "spec/proxysql": {"enabled": true, "scheduler": {"enabled": scheduler}}});
    for (proxy, expected) in
        [(json!({}), "c1-pxc-2"), (proxysql(false), "c1-pxc-2"), (proxysql(true), "c1-pxc-1")]
    {
        let (inventory, found) = xtradb(&proxy, vec![]);
        let probable = inventory.find_pod("db", expected);
        assert_eq!(found.writer, Writer::Any { probable });
    }
}

#[test]
fn xtradb_cluster_is_healthy_once_its_generation_is_observed() {
    let unhealthy = |overrides: &Value| xtradb(overrides, vec![]).1.unhealthy.clone();
    assert_eq!(unhealthy(&json!({})), None);
    let behind = Some("its operator has not observed the current generation yet".to_owned());
    assert_eq!(unhealthy(&json!({"metadata/generation": 3})), behind);
    assert_eq!(unhealthy(&json!({"status": {"state": "ready"}})), behind);
    let paused = xtradb(&json!({"spec/pause": true}), vec![]).1;
    assert!(paused.paused);
    let starting = xtradb(&json!({"status/state": "initializing"}), vec![]).1;
    assert_eq!(starting.busy.as_deref(), Some("it is initializing"));
}

#[test]
fn a_backup_from_before_a_restore_does_not_count() {
    let backup =
        || xtradb_operation("PerconaXtraDBClusterBackup", "Succeeded", "2026-11-02T00:00:00Z");
    let restore = |at| xtradb_operation("PerconaXtraDBClusterRestore", "Succeeded", at);
    let newest = |related| xtradb(&json!({}), related).1.backup;
    assert_eq!(newest(vec![backup()]), backup_at("2026-11-02T00:00:00Z"));
    let earlier = vec![backup(), restore("2026-11-01T00:00:00Z")];
    assert_eq!(newest(earlier), backup_at("2026-11-02T00:00:00Z"));
    assert_eq!(newest(vec![backup(), restore("2026-11-03T00:00:00Z")]), LastBackup::Never);
    assert!(matches!(newest(vec![backup(), restore("")]), LastBackup::Unknown(_)));
}

#[test]
fn database_is_busy_until_its_restore_ends() {
    let busy = |state| {
        let restore =
            xtradb_operation("PerconaXtraDBClusterRestore", state, "2026-11-02T00:00:00Z");
        xtradb(&json!({}), vec![restore]).1.busy
    };
    let restoring = "PerconaXtraDBClusterRestore x is \"Restoring\"";
    assert_eq!(busy("Restoring").as_deref(), Some(restoring));
    assert_eq!(busy("").as_deref(), Some("PerconaXtraDBClusterRestore x has not started"));
    assert_eq!(busy("Succeeded"), None);
    assert_eq!(busy("Failed"), None);
}

#[test]
fn barman_plugin_backups_count_only_while_wal_is_archived() {
    let plugin = json!({"name": "barman-cloud.cloudnative-pg.io", "isWALArchiver": true,
        "parameters": {"barmanObjectName": "store"}});
    let store = json!({"apiVersion": "barmancloud.cnpg.io/v1", "kind": "ObjectStore",
        "metadata": {"name": "store", "namespace": "db"},
        "status": {"serverRecoveryWindow": {
            "pg": {"lastSuccessfulBackupTime": "2026-11-02T00:00:00Z"}}}});
    let backup_state = |archiving: &str| {
        let condition = json!([{"type": "ContinuousArchiving", "status": archiving}]);
        let cluster = cluster(&json!({"spec/plugins": [plugin], "status/conditions": condition}));
        let inventory = World::new([cluster, store.clone()]).inventory();
        let found = database(&inventory, "Cluster db/pg");
        (found.backup.clone(), found.point_in_time)
    };
    assert_eq!(backup_state("True"), (backup_at("2026-11-02T00:00:00Z"), Some(true)));
    let (backup, point_in_time) = backup_state("False");
    assert!(matches!(backup, LastBackup::Unknown(_)));
    assert_eq!(point_in_time, Some(false));
}
