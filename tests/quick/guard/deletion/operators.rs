//! What each operator deletes, as read from its source.

use serde_json::{Value, json};

use super::world::{
    CNPG, CONFIRM, assert_allowed, assert_denied, by, crd, deletion, in_shop, orphaning,
};
use crate::support::objects::{annotated, merged, owned_by};
use crate::support::world::World;

const CLAIM: &str = "PersistentVolumeClaim";
const PXC: &str = "pxc.percona.com/v1";
const MARIADB: &str = "k8s.mariadb.com/v1alpha1";

fn finalized(name: &str) -> Value {
    json!({"metadata": {"finalizers": [name]}})
}

fn operated(resource: &Value, set: &str, replicas: usize, labels: &Value) -> World {
    World::shop([resource.clone()]).with_stateful_set(set, replicas, labels, Some(resource))
}

fn xtradb() -> World {
    let spec =
        json!({"pxc": {"size": 3}, "backup": {"storages": {"s3": {"s3": {"bucket": "backups"}}}}});
    let labels = json!({"app.kubernetes.io/name": "percona-xtradb-cluster", "app.kubernetes.io/instance": "db",
        "app.kubernetes.io/component": "pxc", "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator"});
    let resource = in_shop(
        PXC,
        "PerconaXtraDBCluster",
        "db",
        &json!({"spec": spec, "status": {"state": "ready"}}),
    );
    operated(&resource, "db-pxc", 3, &labels)
}

fn xtradb_backup(name: &str, time: &str) -> Value {
    let fields = json!({"spec": {"pxcCluster": "db", "storageName": "s3"}, "status": {"state": "Succeeded", "completed": time}});
    merged(
        in_shop(PXC, "PerconaXtraDBClusterBackup", name, &fields),
        &finalized("percona.com/delete-backup"),
    )
}

fn mariadb() -> World {
    let labels = json!({"app.kubernetes.io/name": "mariadb", "app.kubernetes.io/instance": "db"});
    operated(
        &in_shop(MARIADB, "MariaDB", "db", &json!({"spec": {"replicas": 1}})),
        "db",
        1,
        &labels,
    )
}

fn crunchy() -> World {
    let spec = json!({"instances": [{"name": "one"}], "backups": {"pgbackrest": {"repos": [{"name": "repo1", "volume": {}}]}}});
    let cluster = in_shop(
        "postgres-operator.crunchydata.com/v1beta1",
        "PostgresCluster",
        "db",
        &json!({"spec": spec}),
    );
    let label = |key: &str| format!("postgres-operator.crunchydata.com/{key}");
    let labels = json!({label("cluster"): "db", label("instance-set"): "one", label("instance"): "db-one-abcd",
        label("data"): "postgres", label("role"): "master"});
    let mut world = World::shop([cluster.clone(), in_shop("v1", CLAIM, "db-repo1", &json!({}))]);
    world.add_member("db-one-abcd-0", "db-one-abcd-pgdata", &labels, &cluster);
    world.with(CLAIM, "db", &owned_by(&cluster))
}

#[test]
fn percona_deletes_claims_only_with_its_finalizer_and_then_also_for_orphans() {
    let kind = "PerconaXtraDBCluster";
    assert_allowed(&xtradb().delete(kind, "db"));
    for name in ["percona.com/delete-pxc-pvc", "delete-pxc-pvc"] {
        let world = xtradb().with(kind, "db", &finalized(name));
        assert_denied(&world.delete(kind, "db"), "3 volumes of 60Gi");
        assert_denied(&world.judge(&orphaning(deletion(&world.get(kind, "db")))), "all data");
        assert_denied(&world.clone().without("Pod", "db").delete(kind, "db"), "3 volumes");
        assert_allowed(&world.delete("StatefulSet", "db-pxc"));
    }
}

#[test]
fn backup_with_a_finalizer_goes_with_its_namespace_and_the_latest_is_guarded() {
    let kind = "PerconaXtraDBClusterBackup";
    let world = xtradb()
        .and(xtradb_backup("old", "2026-11-20T02:00:00Z"))
        .and(xtradb_backup("new", "2026-11-21T02:00:00Z"));
    assert_allowed(&world.delete(kind, "old"));
    assert_denied(&world.delete(kind, "new"), "deletes the data of the latest backup");
    assert_denied(&world.judge(&deletion(&crd("pxc.percona.com", kind))), "latest backup");
    let retention = by(
        "system:serviceaccount:pxc:percona-xtradb-cluster-operator",
        deletion(&world.get(kind, "new")),
    );
    assert_allowed(&world.judge(&retention));
    assert_denied(&world.delete("Namespace", "shop"), "a finalizer of the Backup object new");
    let kept = world.with(kind, "new", &json!({"metadata": {"finalizers": null}}));
    assert_allowed(&kept.delete(kind, "new"));
    assert_allowed(&kept.delete("Namespace", "shop"));
}

#[test]
fn latest_volume_snapshot_is_guarded_unless_its_class_retains_it() {
    let fields = json!({"spec": {"source": {"persistentVolumeClaimName": "data-db-0"}, "volumeSnapshotClassName": "disks"},
        "status": {"readyToUse": true, "creationTime": "2026-11-21T02:00:00Z"}});
    let class = json!({"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshotClass", "metadata": {"name": "disks"}, "deletionPolicy": "Delete"});
    let world = World::shop([
        in_shop("snapshot.storage.k8s.io/v1", "VolumeSnapshot", "nightly", &fields),
        class,
    ])
    .with_stateful_set("db", 1, &json!({"app.kubernetes.io/name": "postgresql"}), None);
    assert_denied(&world.delete("VolumeSnapshot", "nightly"), "latest backup");
    for label in ["velero.io/backup-name", "volsync.backube/cleanup"] {
        let working = world.clone().with(
            "VolumeSnapshot",
            "nightly",
            &json!({"metadata": {"labels": {label: "one"}}}),
        );
        assert_allowed(&working.delete("VolumeSnapshot", "nightly"));
        assert_denied(&working.delete(CLAIM, "data-db-0"), "all data");
    }
    assert_allowed(&world.delete(CLAIM, "data-db-0"));
    assert_denied(&world.delete("Namespace", "shop"), "would not outlive");
    assert_allowed(
        &world
            .with("VolumeSnapshotClass", "disks", &json!({"deletionPolicy": "Retain"}))
            .delete("VolumeSnapshot", "nightly"),
    );
}

#[test]
fn restore_in_place_needs_a_backup_or_a_confirmation() {
    let restore = |name| {
        in_shop(PXC, "PerconaXtraDBClusterRestore", "back", &json!({"spec": {"pxcCluster": name}}))
    };
    assert_denied(
        &xtradb().create(&restore("db")),
        "replaces the data of PerconaXtraDBCluster shop/db",
    );
    assert_allowed(&xtradb().create(&restore("other")));
    assert_allowed(&xtradb().create(&annotated(restore("db"), &json!({CONFIRM: "db"}))));
    assert_allowed(
        &xtradb().and(xtradb_backup("new", "2026-11-21T02:00:00Z")).create(&restore("db")),
    );

    let enabled = json!({"spec": {"backups": {"pgbackrest": {"restore": {"enabled": true}}}}});
    let started = annotated(
        enabled.clone(),
        &json!({"postgres-operator.crunchydata.com/pgbackrest-restore": "1"}),
    );
    assert_allowed(&crunchy().update("PostgresCluster", "db", &enabled));
    assert_denied(&crunchy().update("PostgresCluster", "db", &started), "replaces the data");
    let later = json!({"spec": {"port": 5433}});
    assert_allowed(&crunchy().with("PostgresCluster", "db", &started).update(
        "PostgresCluster",
        "db",
        &later,
    ));
}

#[test]
fn crunchy_deletes_a_renamed_instance_set_and_a_removed_repository() {
    let instances = |sets: Value| {
        crunchy().update("PostgresCluster", "db", &json!({"spec": {"instances": sets}}))
    };
    assert_denied(&instances(json!([{"name": "two"}])), "db-one-abcd-pgdata");
    assert_allowed(&instances(json!([{"name": "one", "replicas": 2}, {"name": "two"}])));
    let repos = |repos: Value| {
        crunchy().update(
            "PostgresCluster",
            "db",
            &json!({"spec": {"backups": {"pgbackrest": {"repos": repos}}}}),
        )
    };
    assert_denied(&repos(json!([{"name": "repo1", "s3": {}}])), "latest backup");
    assert_allowed(&repos(json!([{"name": "repo1", "volume": {}}, {"name": "repo2", "s3": {}}])));
    assert_denied(&crunchy().delete(CLAIM, "db-repo1"), "latest backup");
    assert_denied(
        &crunchy().delete("PostgresCluster", "db"),
        "1 volume of 20Gi (db-one-abcd-pgdata)",
    );
}

#[test]
fn zalando_deletes_claims_that_it_does_not_own() {
    let labels = json!({"application": "spilo", "cluster-name": "db", "spilo-role": "master"});
    let resource =
        in_shop("acid.zalan.do/v1", "postgresql", "db", &json!({"spec": {"numberOfInstances": 1}}));
    let world = World::shop([resource.clone()]).with_stateful_set("db", 1, &labels, None);
    assert_denied(&world.judge(&orphaning(deletion(&resource))), "data-db-0");
    let to_zero = json!({"spec": {"numberOfInstances": 0}});
    assert_allowed(&world.update("postgresql", "db", &to_zero));
    let retention =
        json!({"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}});
    assert_denied(
        &world.with("StatefulSet", "db", &retention).update("postgresql", "db", &to_zero),
        "all data",
    );
}

#[test]
fn mariadb_follows_its_retention_policy() {
    assert_allowed(&mariadb().delete("MariaDB", "db"));
    let retention = json!({"spec": {"storage": {"pvcRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}}});
    let world = mariadb().with("MariaDB", "db", &retention);
    assert_denied(&world.delete("MariaDB", "db"), "all data");
    assert_denied(&world.update("MariaDB", "db", &json!({"spec": {"replicas": 0}})), "all data");
}

#[test]
fn object_that_drops_a_database_is_judged_by_each_operators_default() {
    let of_mariadb =
        in_shop(MARIADB, "Database", "sales", &json!({"spec": {"mariaDbRef": {"name": "db"}}}));
    assert_denied(
        &mariadb().judge(&deletion(&of_mariadb)),
        "drops the database \"sales\" in MariaDB shop/db",
    );
    assert_allowed(
        &mariadb()
            .judge(&deletion(&merged(of_mariadb, &json!({"spec": {"cleanupPolicy": "Skip"}})))),
    );
    assert_denied(&mariadb().judge(&deletion(&crd("k8s.mariadb.com", "Database"))), "drops");

    let of_cnpg = in_shop(
        CNPG,
        "Database",
        "one",
        &json!({"spec": {"cluster": {"name": "orders"}, "name": "sales"}}),
    );
    let world = World::cnpg(1).and(of_cnpg.clone());
    assert_allowed(&world.delete("Database", "one"));
    assert_denied(
        &world.update("Database", "one", &json!({"spec": {"ensure": "absent"}})),
        "drops",
    );
    assert_denied(
        &world.judge(&deletion(&merged(
            of_cnpg,
            &json!({"spec": {"databaseReclaimPolicy": "delete"}}),
        ))),
        "drops",
    );
}

#[test]
fn resource_of_another_operator_may_delete_its_volumes_unless_it_says_otherwise() {
    let resource = in_shop("example.com/v1", "Store", "db", &json!({"spec": {}}));
    let world = operated(&resource, "db", 1, &json!({"app.kubernetes.io/name": "postgresql"}));
    assert_denied(
        &world.delete("Store", "db"),
        "lets the operator of StatefulSet shop/db delete all its data",
    );
    assert_allowed(&world.judge(&orphaning(deletion(&resource))));
    assert_allowed(
        &world
            .with("Store", "db", &json!({"spec": {"deletionPolicy": "Halt"}}))
            .delete("Store", "db"),
    );
}

#[test]
fn zalando_keeps_unowned_claims_if_every_configuration_says_so() {
    let configuration = |name: &str, deletes: bool| {
        let settings = json!({"kubernetes": {"enable_persistent_volume_claim_deletion": deletes}});
        in_shop(
            "acid.zalan.do/v1",
            "OperatorConfiguration",
            name,
            &json!({"configuration": settings}),
        )
    };
    let labels = json!({"application": "spilo", "cluster-name": "db", "spilo-role": "master"});
    let resource =
        in_shop("acid.zalan.do/v1", "postgresql", "db", &json!({"spec": {"numberOfInstances": 1}}));
    let world = World::shop([resource, configuration("first", false)])
        .with_stateful_set("db", 1, &labels, None);
    assert_allowed(&world.delete("postgresql", "db"));
    let ambiguous = world.clone().and(configuration("second", true));
    assert_denied(&ambiguous.delete("postgresql", "db"), "data-db-0");
    let retention =
        json!({"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}});
    assert_denied(
        &world.with("StatefulSet", "db", &retention).delete("postgresql", "db"),
        "data-db-0",
    );
}

#[test]
fn brokers_that_outlive_their_kafka_are_no_new_database_and_stay_guarded() {
    let whole = World::load("tests/data/operators/strimzi/healthy.yaml")
        .and(super::world::policy(&json!({"edition": 2027, "protects": {"databases": ["*"]}})));
    let mut left_over = whole.clone();
    left_over.objects.retain(|object| object["kind"] != "Kafka");

    // The controller keeps one record for each identity.
    for (world, expected) in [(whole, Some("Kafka")), (left_over, None)] {
        let inventory = world.inventory();
        let (_, kafka) = inventory.groups().find(|(_, group)| group.database.is_some()).unwrap();
        assert_eq!(kafka.identity().map(|identity| identity.kind.as_str()), expected);

        assert_denied(&world.delete("KafkaNodePool", "main"), "data-orders-main-0");
    }
}
