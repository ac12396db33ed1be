//! Updates of the resources of operators, and of their stores and schedules.

use serde_json::{Value, json};

use super::same_world::{declared, example};
use super::{assert_silent, assert_warned, down, guarded, scale};
use crate::guard::deletion::world::{CNPG, assert_denied, by, in_shop, judge, request};
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

fn plugin(store: &str, server: Option<&str>) -> Value {
    let parameters = json!({"barmanObjectName": store, "serverName": server});
    json!({"spec": {"plugins": [{"name": "barman-cloud.cloudnative-pg.io", "isWALArchiver": true, "parameters": parameters}]}})
}

fn store(name: &str, path: &str) -> Value {
    in_shop(
        "barmancloud.cnpg.io/v1",
        "ObjectStore",
        name,
        &json!({"spec": {"configuration": {"destinationPath": path}}}),
    )
}

/// Returns the Cluster `orders`, with a store and a schedule.
fn cnpg() -> World {
    let spec = json!({"cluster": {"name": "orders"}, "schedule": "0 0 2 * * *", "method": "plugin",
        "pluginConfiguration": {"name": "barman-cloud.cloudnative-pg.io"}});
    let cluster = merged(
        plugin("bucket", None),
        &json!({"spec": {"imageName": "ghcr.io/cloudnative-pg/postgresql:16.3", "storage": {"size": "20Gi"}}}),
    );
    guarded(World::cnpg(3).with("Cluster", "orders", &cluster))
        .and(store("bucket", "s3://backups"))
        .and(in_shop(CNPG, "ScheduledBackup", "nightly", &json!({"spec": spec})))
}

fn update(spec: &Value) -> firebreak::guard::judge::Verdict {
    cnpg().update("Cluster", "orders", &json!({"spec": spec}))
}

#[test]
fn cluster_that_is_down_gets_a_warning_for_a_newer_version_only() {
    let members = ["orders-1", "orders-2", "orders-3"];
    let world = members.into_iter().fold(cnpg(), |world, pod| world.with("Pod", pod, &down()));
    let move_to = |version: &str| {
        let image = format!("ghcr.io/cloudnative-pg/postgresql:{version}");
        world.update("Cluster", "orders", &json!({"spec": {"imageName": image}}))
    };

    assert_warned(&move_to("17.2"), "spec.imageName, which firebreak has not checked");
    assert_silent(&move_to("15.8"));
}

#[test]
fn ordinary_updates_of_a_resource_are_silent() {
    for spec in [
        json!({"instances": 2}),
        json!({"instances": 5}),
        json!({"imageName": "ghcr.io/cloudnative-pg/postgresql:16.4"}),
        json!({"storage": {"size": "50Gi"}}),
        json!({"postgresql": {"parameters": {"max_connections": "200"}}}),
        json!({"postgresql": {"synchronous": {"method": "any", "number": 1}}}),
        json!({"resources": {"requests": {"cpu": "500m"}}}),
    ] {
        assert_silent(&update(&spec));
    }
}

const MOVED: &str = "so backups may go to another place or fail";

#[test]
fn another_place_for_the_backups_gets_a_warning_by_whichever_object_names_it() {
    for change in [plugin("bucket", Some("orders-v2")), plugin("not-created-yet", None)] {
        assert_warned(&update(&change["spec"]), MOVED);
    }

    let of_store = |spec: Value| cnpg().update("ObjectStore", "bucket", &json!({"spec": spec}));
    assert_warned(&of_store(json!({"configuration": {"destinationPath": "s3://other"}})), MOVED);
    assert_silent(&of_store(json!({"configuration": {"wal": {"compression": "gzip"}}})));
}

#[test]
fn shorter_retention_gets_a_warning_by_whichever_object_names_it() {
    let of_store = |days: &str| json!({"spec": {"retentionPolicy": days}});
    let of_cluster = |days: &str| json!({"spec": {"backup": {"retentionPolicy": days}}});

    for (kind, name, keeping) in [
        ("ObjectStore", "bucket", &of_store as &dyn Fn(&str) -> Value),
        ("Cluster", "orders", &of_cluster),
    ] {
        let world = cnpg().with(kind, name, &keeping("30d"));
        assert_warned(&world.update(kind, name, &keeping("3d")), "older backups are deleted");
        assert_silent(&world.update(kind, name, &keeping("8w")));
    }
}

#[test]
fn another_bucket_or_secret_gets_a_warning_for_each_operator() {
    let repository = |bucket: &str| json!({"name": "repo1", "s3": {"bucket": bucket}});
    let of_pgbackrest =
        |bucket: &str| json!({"backups": {"pgbackrest": {"repos": [repository(bucket)]}}});
    let of_secret = |name: &str| json!({"backups": {"pgbackrest": {"configuration": [{"secret": {"name": name}}]}}});
    let of_percona =
        |bucket: &str| json!({"backup": {"storages": {"main": {"s3": {"bucket": bucket}}}}});
    let of_spilo = |bucket: &str| json!({"env": [{"name": "WAL_S3_BUCKET", "value": bucket}]});
    let of_oracle = |bucket: &str| json!({"backupProfiles": [{"name": "main", "dumpInstance": {"storage": {"s3": {"bucketName": bucket}}}}]});

    let cases = [
        ("crunchy", &of_pgbackrest as &dyn Fn(&str) -> Value),
        ("crunchy", &of_secret),
        ("percona-postgresql", &of_pgbackrest),
        ("percona-xtradb", &of_percona),
        ("percona-mysql", &of_percona),
        ("percona-mongodb", &of_percona),
        ("zalando", &of_spilo),
        ("innodbcluster", &of_oracle),
    ];
    for (operator, spec) in cases {
        let [old, new] =
            ["one", "other"].map(|name| merged(example(operator), &json!({"spec": spec(name)})));
        let view = declared(std::slice::from_ref(&old));
        assert_warned(&judge(&view, &request("UPDATE", &old, &new)), MOVED);
    }
}

#[test]
fn advice_for_crunchy_names_the_steps_of_its_operator() {
    let of_repositories = |repos: Value| json!({"backups": {"pgbackrest": {"repos": repos}}});
    let first = json!({"name": "repo1", "s3": {"bucket": "one"}});
    let old = merged(example("crunchy"), &json!({"spec": of_repositories(json!([first]))}));
    let view = declared(std::slice::from_ref(&old));
    let with = |spec: Value| {
        judge(&view, &request("UPDATE", &old, &merged(old.clone(), &json!({"spec": spec}))))
    };

    assert_denied(&with(json!({"postgresVersion": 99})), "upgrade with a PGUpgrade");
    assert_warned(&with(json!({"backups": null})), "authorizeBackupRemoval");
    assert_silent(&with(of_repositories(
        json!([first, {"name": "repo2", "s3": {"bucket": "two"}}]),
    )));
}

#[test]
fn size_that_the_operator_rejects_is_denied_for_a_scale_too() {
    let old = example("percona-xtradb");
    let view = declared(std::slice::from_ref(&old));

    assert_denied(&judge(&view, &scale(&old, 3, 4)), "a size that the operator rejects");
    assert_silent(&judge(&view, &scale(&old, 3, 5)));
}

#[test]
fn plugin_archives_whatever_its_flag_says() {
    let mut change = plugin("bucket", None);
    change["spec"]["plugins"][0]["isWALArchiver"] = json!(false);
    let world = cnpg();
    assert_silent(&world.update("Cluster", "orders", &change));
    let skip = annotated(json!({}), &json!({"cnpg.io/skipWalArchiving": "enabled"}));
    assert_warned(&world.update("Cluster", "orders", &skip), "ends point-in-time recovery");
}

#[test]
fn what_the_author_plainly_meant_is_admitted_with_a_warning() {
    let annotate = |key: &str, value: &str| {
        cnpg().update("Cluster", "orders", &annotated(json!({}), &json!({key: value})))
    };
    assert_warned(&annotate("cnpg.io/hibernation", "on"), "pauses");
    assert_warned(&annotate("cnpg.io/fencedInstances", r#"["*"]"#), "fenced");
    assert_warned(&annotate("cnpg.io/reconciliationLoop", "disabled"), "no failover");
    assert_silent(&annotate("cnpg.io/hibernation", "off"));
    assert_warned(&update(&json!({"instances": 1})), "with one member");
    assert_warned(&cnpg().judge(&scale(&cnpg().get("Cluster", "orders"), 3, 1)), "with one member");
    assert_warned(
        &cnpg().update("ScheduledBackup", "nightly", &json!({"spec": {"suspend": true}})),
        "without scheduled backups",
    );
    assert_warned(&cnpg().delete("ScheduledBackup", "nightly"), "without scheduled backups");
    assert_silent(&cnpg().update(
        "ScheduledBackup",
        "nightly",
        &json!({"spec": {"schedule": "0 0 3 * * *"}}),
    ));
}

#[test]
fn surprises_in_a_resource_are_denied() {
    assert_denied(&update(&json!({"plugins": null})), "BackupsStopped");
    assert_denied(
        &update(&json!({"imageName": "ghcr.io/cloudnative-pg/postgresql:17.0"})),
        "from version 16 to 17",
    );
    assert_denied(
        &update(&json!({"affinity": {"nodeSelector": {"disk": "fast"}}})),
        "MemberUnschedulable",
    );
    assert_denied(
        &update(
            &json!({"instances": 2, "postgresql": {"synchronous": {"method": "any", "number": 2}}}),
        ),
        "QuorumLost",
    );
}

#[test]
fn minor_upgrade_hides_no_other_change_of_the_same_update() {
    let upgrade = |other: Value| {
        update(&merged(json!({"imageName": "ghcr.io/cloudnative-pg/postgresql:16.4"}), &other))
    };
    assert_silent(&upgrade(json!({"logLevel": "warning"})));
    assert_warned(&upgrade(json!({"instances": 1})), "with one member");
    assert_denied(&upgrade(json!({"plugins": []})), "BackupsStopped");
    assert_denied(
        &upgrade(json!({"affinity": {"nodeSelector": {"disk": "fast"}}})),
        "MemberUnschedulable",
    );
}

#[test]
fn archive_of_another_database_is_denied_by_whichever_object_names_it() {
    let copy = |fields: Value| {
        merged(in_shop(CNPG, "Cluster", "copy", &json!({"spec": {"instances": 1}})), &fields)
    };
    assert_silent(&cnpg().create(&copy(plugin("bucket", None))));
    assert_denied(
        &cnpg().create(&copy(plugin("bucket", Some("orders")))),
        "which is the archive of Cluster shop/orders",
    );

    let world = cnpg().and(copy(plugin("own", Some("orders"))));
    assert_denied(&world.create(&store("own", "s3://backups/")), "BackupArchiveShared");
    assert_silent(&world.create(&store("own", "s3://copies")));
    let world = world.and(store("own", "s3://copies"));
    assert_denied(
        &world.update("ObjectStore", "own", &store("own", "s3://backups")),
        "BackupArchiveShared",
    );
    assert_denied(
        &world.update("Cluster", "copy", &plugin("bucket", Some("orders"))),
        "BackupArchiveShared",
    );
}

#[test]
fn schedules_inside_a_resource_are_compared_too() {
    let old = example("own-schedules");
    let update = |spec: Value| {
        judge(
            &declared(std::slice::from_ref(&old)),
            &request("UPDATE", &old, &merged(old.clone(), &json!({"spec": spec}))),
        )
    };
    assert_denied(&update(json!({"backup": {"schedule": []}})), "BackupsStopped");
    assert_denied(&update(json!({"backup": null})), "BackupsStopped");
    assert_warned(
        &update(json!({"backup": {"pitr": {"enabled": false}}})),
        "ends point-in-time recovery",
    );
    assert_warned(&update(json!({"pause": true})), "pauses");
}

#[test]
fn scale_of_an_operators_workload_is_confirmed_on_its_resource() {
    let spec = json!({"spec": {"numberOfInstances": 3, "patroni": {"synchronous_mode": true, "synchronous_mode_strict": true}}});
    let resource = in_shop("acid.zalan.do/v1", "postgresql", "db", &spec);
    let labels = json!({"application": "spilo", "cluster-name": "db", "spilo-role": "replica"});
    let world = guarded(World::shop([resource.clone()]).with_stateful_set(
        "db",
        3,
        &labels,
        Some(&resource),
    ))
    .with("Pod", "db-0", &json!({"metadata": {"labels": {"spilo-role": "master"}}}));
    let request = scale(&world.get("StatefulSet", "db"), 3, 1);
    assert_denied(
        &world.judge(&request),
        "--namespace shop postgresql.acid.zalan.do/db 'firebreak.dev/confirm-update=",
    );
    let confirmation =
        annotated(json!({}), &json!({"firebreak.dev/confirm-update": "2026-11-28 QuorumLost"}));
    assert_warned(&world.with("postgresql", "db", &confirmation).judge(&request), "as confirmed");
}

#[test]
fn write_of_the_operator_is_silent() {
    let world = cnpg();
    let old = world.get("Cluster", "orders");
    let new = merged(old.clone(), &json!({"spec": {"instances": 1, "plugins": null}}));
    assert_silent(&world.judge(&by(
        "system:serviceaccount:cnpg-system:cnpg-manager",
        request("UPDATE", &old, &new),
    )));
}

#[test]
fn resource_that_takes_the_volume_away_is_denied() {
    for (file, spec) in [
        ("percona-xtradb", json!({"pxc": {"volumeSpec": {"emptyDir": {}}}})),
        ("percona-mysql", json!({"mysql": {"volumeSpec": {"emptyDir": {}}}})),
        (
            "percona-mongodb",
            json!({"replsets": [{"name": "rs0", "size": 3, "volumeSpec": {"emptyDir": {}}}]}),
        ),
        ("percona-mongodb", json!({"replsets": [{"name": "renamed", "size": 3}]})),
        ("mariadb", json!({"storage": {"ephemeral": true}})),
        ("zalando", json!({"volume": {"subPath": "pg"}})),
    ] {
        let old = example(file);
        let new = merged(old.clone(), &json!({"spec": spec}));
        assert_denied(
            &judge(&declared(std::slice::from_ref(&old)), &request("UPDATE", &old, &new)),
            "DatabaseRemoved",
        );
    }
}

#[test]
fn mariadb_may_become_standalone_only_on_its_first_member() {
    let replicated = |primary: u32| {
        let replication = json!({"enabled": true, "primary": {"podIndex": primary}});
        let spec = json!({"replicas": 3, "galera": null, "replication": replication});
        merged(example("mariadb"), &json!({"spec": spec}))
    };
    let update = |old: Value, spec: Value| {
        let new = merged(old.clone(), &json!({"spec": spec}));
        judge(&declared(std::slice::from_ref(&old)), &request("UPDATE", &old, &new))
    };

    let standalone = json!({"replicas": 1, "replication": {"enabled": false}});
    assert_warned(&update(replicated(0), standalone.clone()), "one member");
    assert_denied(&update(replicated(1), standalone), "FixedFieldChanged");

    let galera = json!({"galera": {"enabled": true}, "replication": {"enabled": false}});
    assert_denied(&update(replicated(0), galera), "FixedFieldChanged");
}

#[test]
fn write_must_not_wait_for_more_standbys_than_work() {
    let update = |state: &str, kind: &str, spec: &Value| {
        let world =
            World::load(&format!("tests/data/operators/{state}.yaml")).and(super::edition());
        world.update(kind, "orders", &json!({"spec": spec}))
    };

    let synchronous = json!({"postgresql": {"synchronous": {"method": "any", "number": 1}}});
    assert_silent(&update("cloudnative-pg/healthy", "Cluster", &synchronous));
    assert_silent(&update("cloudnative-pg/killed", "Cluster", &synchronous));
    assert_denied(
        &update("cloudnative-pg/replication-broken", "Cluster", &synchronous),
        "1 working of the 2 members",
    );

    // orders-1 is down there, and orders-2 would go.
    let smaller = json!({"replicas": 2});
    assert_warned(&update("mariadb-replication/healthy", "MariaDB", &smaller), "without a spare");
    assert_denied(&update("mariadb-replication/killed", "MariaDB", &smaller), "1 working of the 2");
}
