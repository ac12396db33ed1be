//! Updates of StatefulSets and Deployments.

use serde_json::{Value, json};

use super::{
    assert_silent, assert_warned, claim, container, deployment, down, guarded, image, pod_spec,
    scale, stateful_set,
};
use crate::guard::deletion::world::{assert_denied, by, in_shop};
use crate::support::objects::merged;
use crate::support::world::World;

fn resize(world: &World, replicas: u64) -> firebreak::guard::judge::Verdict {
    world.update("StatefulSet", "db", &json!({"spec": {"replicas": replicas}}))
}

#[test]
fn scale_down_below_the_old_quorum_is_denied_where_the_members_stay_voters() {
    for (engine, advice) in [
        ("etcd", "etcdctl member remove"),
        ("zookeeper", "list of servers"),
        ("mongodb", "rs.remove()"),
    ] {
        let world = stateful_set(engine, engine, 3);
        assert_denied(&resize(&world, 1), "with 1 of the 2 members that its quorum needs");
        assert_denied(&resize(&world, 1), advice);
        assert_silent(&resize(&world, 2));
        assert_silent(&resize(&world, 5));
        assert_warned(&resize(&world, 0), "down until it is scaled up again");
    }
    assert_warned(
        &resize(&stateful_set("mariadb-galera", "mariadb-galera", 3), 1),
        "with one member",
    );
}

#[test]
fn two_small_steps_do_not_pass_where_one_large_step_fails() {
    let halfway = stateful_set("etcd", "etcd", 5).without("Pod", "db-3").without("Pod", "db-4");
    let halfway = halfway.with("StatefulSet", "db", &json!({"spec": {"replicas": 3}}));
    assert_denied(&resize(&halfway, 2), "with 2 of the 3 members");
}

#[test]
fn scale_down_counts_only_the_members_that_work() {
    let etcd = || stateful_set("etcd", "etcd", 3);
    assert_denied(
        &resize(&etcd().with("Pod", "db-0", &down()), 2),
        "first bring back the members that are down",
    );
    assert_silent(&resize(&etcd().with("Pod", "db-2", &down()), 2));
    assert_silent(&resize(&etcd().with("Pod", "db", &down()), 1));
}

#[test]
fn members_that_leave_by_a_hook_or_by_a_new_list_may_all_go() {
    let hook = json!({"lifecycle": {"preStop": {"exec": {"command": ["/opt/bitnami/scripts/etcd/prestop.sh"]}}}});
    let with_hook = json!({"spec": {"containers": [merged(container("etcd"), &hook)]}});
    assert_warned(
        &resize(&stateful_set("etcd", "etcd", 3).with("Pod", "db", &with_hook), 1),
        "with one member",
    );

    let servers = |list: &str| {
        let variables = json!({"env": [{"name": "ZOO_SERVERS", "value": list}]});
        pod_spec(&json!({"containers": [merged(container("zookeeper"), &variables)]}))
    };
    let world = stateful_set("zookeeper", "zookeeper", 3).with(
        "StatefulSet",
        "db",
        &servers("db-0.db db-1.db db-2.db"),
    );
    let alone = merged(servers("db-0.db"), &json!({"spec": {"replicas": 1}}));
    assert_warned(&world.update("StatefulSet", "db", &alone), "with one member");
}

#[test]
fn volume_that_is_dropped_swapped_or_moved_is_denied() {
    let update = |spec: Value| deployment().update("Deployment", "db", &pod_spec(&spec));
    let changed =
        |fields: Value| json!({"containers": [merged(container("postgres:16.3"), &fields)]});
    assert_denied(
        &update(json!({"volumes": [{"name": "data", "emptyDir": {}}]})),
        "takes the volume from",
    );
    assert_denied(&update(changed(json!({"volumeMounts": []}))), "takes the volume from");
    assert_denied(&update(json!({"volumes": [claim("other")]})), "gives other claims to");
    for moved in [
        json!({"env": [{"name": "PGDATA", "value": "/var/lib/postgresql/data/pgdata"}]}),
        json!({"volumeMounts": [{"name": "data", "mountPath": "/data"}]}),
        json!({"args": ["--datadir", "/tmp"]}),
        json!({"volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data", "subPath": "pg"}]}),
    ] {
        assert_denied(&update(changed(moved)), "moves the data directory of");
    }
    let follows = json!({"env": [{"name": "PGDATA", "value": "/data"}], "volumeMounts": [{"name": "data", "mountPath": "/data"}]});
    assert_silent(&update(changed(follows)));

    let resolved_in_pod = json!({"env": [{"name": "PGDATA", "value": "$(ROOT)/data"}]});
    assert_warned(
        &update(changed(resolved_in_pod)),
        "env[PGDATA], which firebreak has not checked",
    );
}

#[test]
fn image_that_cannot_read_the_data_is_denied() {
    for (engine, from, to, expected) in [
        ("postgresql", "postgres:16.3", "postgres:17.0", Some("from version 16 to 17")),
        ("postgresql", "postgres:16.3", "postgres:latest", Some("pin the major version")),
        ("postgresql", "postgres:16.3", "postgres:16.9", None),
        ("postgresql", "postgres:16.3", "postgres:16.1", None),
        ("postgresql", "postgres:16.3", "example.com:5000/postgres:16.3", None),
        ("mysql", "mysql:8.4.2", "mysql:8.0.39", Some("this is a rollback")),
        ("mysql", "mysql:8.0.39", "mysql:8.4.2", Some("confirm-version=8.4")),
        ("mysql", "mysql:8.0.39", "mysql:8.0.41", None),
        ("mysql", "mysql:8.0.41", "mysql:8.0.39", None),
        ("mysql", "mysql:8.0.41", "mysql:8.0", None),
        ("mysql", "mysql:8.4.3", "mysql:8.4.2", None),
        ("mysql", "mysql:5.7.44", "mysql:5.7.40", None),
        ("mysql", "mysql:8.0.33", "mysql:8.0.31", Some("from version 8.0.33 to 8.0.31")),
        ("mysql", "mysql:8.0.31", "mysql:8.0.33", None),
        ("etcd", "etcd:v3.5.9", "etcd:v3.5.1", None),
        ("etcd", "etcd:v3.6.0", "etcd:v3.5.9", Some("from version 3.6 to 3.5")),
        (
            "mysql",
            "mysql:8.0.39",
            "mariadb:11.4",
            Some("starts mariadb on the data of its mysql database"),
        ),
        ("etcd", "etcd:v3.5.9", "etcd:v3.6.0", None),
        ("redis", "redis:7", "redis:8", None),
    ] {
        let verdict = stateful_set(engine, from, 1).update("StatefulSet", "db", &image(to));
        match expected {
            Some(expected) => assert_denied(&verdict, expected),
            None => assert_silent(&verdict),
        }
    }
}

#[test]
fn newer_version_for_a_database_that_is_down_is_admitted_as_not_checked() {
    let world = stateful_set("postgresql", "postgres:15", 1).with("Pod", "db-0", &down());

    let verdict = world.update("StatefulSet", "db", &image("postgres:17"));

    assert_warned(&verdict, "image, which firebreak has not checked");
}

#[test]
fn rollback_of_a_bad_update_is_silent() {
    let upgraded = |replicas| {
        stateful_set("mongodb", "mongo:7.0", replicas).with(
            "StatefulSet",
            "db",
            &image("mongo:8.0"),
        )
    };
    let crashing = merged(down(), &json!({"spec": {"containers": [container("mongo:8.0")]}}));
    assert_silent(&upgraded(1).with("Pod", "db-0", &crashing).update(
        "StatefulSet",
        "db",
        &image("mongo:7.0"),
    ));
    assert_silent(&upgraded(3).with("Pod", "db-2", &crashing).update(
        "StatefulSet",
        "db",
        &image("mongo:7.0"),
    ));

    let created = |time: &str| json!({"metadata": {"creationTimestamp": time}});
    let old = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-old"},
        "spec": {"claimRef": {"namespace": "shop", "name": "old"}}});
    let swapped =
        deployment().with("PersistentVolume", "pv-data", &created("2026-11-21T09:00:00Z"));
    let swapped = swapped.and(merged(old, &created("2026-01-01T00:00:00Z")));
    assert_silent(&swapped.update(
        "Deployment",
        "db",
        &pod_spec(&json!({"volumes": [claim("old")]})),
    ));
}

#[test]
fn second_server_on_one_claim_is_denied() {
    let world = deployment();
    let workload = world.get("Deployment", "db");
    assert_denied(
        &world.update("Deployment", "db", &json!({"spec": {"replicas": 2}})),
        "runs 2 servers on the one claim data",
    );
    assert_denied(&world.judge(&scale(&workload, 1, 2)), "runs 2 servers on the one claim data");
    assert_denied(
        &world.create(&merged(workload, &json!({"metadata": {"name": "copy"}}))),
        "first stop db-1",
    );

    let rolling = deployment().with(
        "Deployment",
        "db",
        &json!({"spec": {"strategy": {"type": "RollingUpdate"}}}),
    );
    assert_denied(
        &rolling.update("Deployment", "db", &image("postgres:16.4")),
        "while the first one runs",
    );
    let recreate = json!({"spec": {"strategy": {"type": "Recreate"}}});
    assert_silent(&rolling.update("Deployment", "db", &recreate));
    assert_silent(&rolling.update("Deployment", "db", &merged(recreate, &image("postgres:16.4"))));
}

#[test]
fn restart_after_which_no_node_fits_is_denied() {
    let update = |world: &World, spec: Value| world.update("Deployment", "db", &pod_spec(&spec));
    let requesting = |cpu: &str| json!({"containers": [merged(container("postgres:16.3"), &json!({"resources": {"requests": {"cpu": cpu}}}))]});
    let world = deployment();
    assert_denied(
        &update(&world, json!({"nodeSelector": {"disk": "fast"}})),
        "does not match its node selector",
    );
    assert_denied(&update(&world, requesting("16")), "lacks the CPU or memory");
    assert_silent(&update(&world, requesting("2")));
    let limited =
        merged(container("postgres:16.3"), &json!({"resources": {"limits": {"memory": "64Gi"}}}));
    assert_denied(&update(&world, json!({"containers": [limited]})), "lacks the CPU or memory");
    assert_silent(&update(&world, json!({"nodeSelector": {"kubernetes.io/hostname": "two"}})));

    let pooled = deployment().with(
        "Node",
        "",
        &json!({"metadata": {"labels": {"karpenter.sh/nodepool": "general"}}}),
    );
    assert_warned(&update(&pooled, requesting("16")), "would stay Pending");

    let tainted = deployment().with(
        "Node",
        "",
        &json!({"spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}),
    );
    assert_denied(
        &tainted.update("Deployment", "db", &image("postgres:16.4")),
        "has the taint gpu",
    );
    assert_silent(&update(
        &tainted,
        json!({"tolerations": [{"key": "gpu", "operator": "Exists"}]}),
    ));
}

#[test]
fn restart_of_a_database_without_a_claim_is_warned_of() {
    let volumes = json!({"volumes": [{"name": "data", "emptyDir": {}}]});
    let world = deployment().with("Deployment", "db", &pod_spec(&volumes)).with(
        "Pod",
        "db",
        &json!({"spec": volumes}),
    );
    let world = world.without("PersistentVolume", "").without("PersistentVolumeClaim", "");
    let world = world.with(
        "Pod",
        "db",
        &json!({"metadata": {"labels": {"app.kubernetes.io/name": "store"}}}),
    );
    let world = world.with("Deployment", "db", &json!({"spec": {"template": {"metadata": {"labels": {"app.kubernetes.io/name": "store"}}}}}));
    assert_warned(
        &world.update("Deployment", "db", &image("postgres:16.4")),
        "whose data goes with its pod",
    );
}

#[test]
fn controllers_and_other_workloads_are_not_judged() {
    let world = stateful_set("etcd", "etcd", 3);
    let shrink = scale(&world.get("StatefulSet", "db"), 3, 1);
    for controller in ["kube-system:horizontal-pod-autoscaler", "firebreak:firebreak"] {
        assert_silent(
            &world.judge(&by(&format!("system:serviceaccount:{controller}"), shrink.clone())),
        );
    }
    for sender in ["flux-system:kustomize-controller", "ci:deployer"] {
        assert_denied(
            &world.judge(&by(&format!("system:serviceaccount:{sender}"), shrink.clone())),
            "QuorumLost",
        );
    }
    let web = in_shop(
        "apps/v1",
        "Deployment",
        "web",
        &merged(image("nginx:1"), &json!({"spec": {"replicas": 3}})),
    );
    assert_silent(&guarded(World::shop([web])).update(
        "Deployment",
        "web",
        &merged(image("nginx:2"), &json!({"spec": {"replicas": 0}})),
    ));
}

#[test]
fn cache_with_a_claim_must_keep_it() {
    for engine in ["redis", "valkey"] {
        let world = stateful_set(engine, engine, 1);
        let unmounted = merged(container(engine), &json!({"volumeMounts": []}));
        let patch = pod_spec(&json!({"containers": [unmounted]}));

        assert_denied(&world.update("StatefulSet", "db", &patch), "takes the volume from");
    }
}
