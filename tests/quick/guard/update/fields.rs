//! Every changed field is harmless, judged or not checked.

use firebreak::guard::judge::{PassKind, Verdict};
use serde_json::{Value, json};

use super::{assert_silent, assert_warned, container, guarded, image, pod_spec, stateful_set};
use crate::guard::deletion::commits::Repository;
use crate::guard::deletion::world::{CNPG, assert_denied, in_shop};
use crate::support::objects::{merged, owned_by};
use crate::support::shop::assert_output;
use crate::support::world::World;

fn cluster(spec: &Value) -> Verdict {
    guarded(World::cnpg(3)).update("Cluster", "orders", &json!({"spec": spec}))
}

fn server(fields: &Value) -> Verdict {
    let patch = pod_spec(&json!({"containers": [merged(container("postgres:16.3"), fields)]}));
    stateful_set("postgresql", "postgres:16.3", 1).update("StatefulSet", "db", &patch)
}

#[track_caller]
fn assert_passed(verdict: &Verdict, kind: PassKind, unchecked: &[&str]) {
    assert_silent(verdict);
    assert_eq!(verdict.passed.map(|pass| pass.kind), Some(kind));
    assert_eq!(verdict.unchecked_fields, unchecked);
}

#[test]
fn harmless_update_is_called_harmless() {
    assert_passed(&cluster(&json!({"logLevel": "debug", "instances": 5})), PassKind::Harmless, &[]);
    assert_passed(&server(&json!({"image": "postgres:16.4"})), PassKind::Harmless, &[]);
    assert_passed(
        &server(&json!({"resources": {"requests": {"cpu": "1"}}})),
        PassKind::Harmless,
        &[],
    );
}

#[test]
fn setting_is_listed_without_a_warning() {
    let parameters = cluster(&json!({"postgresql": {"parameters": {"work_mem": "8MB"}}}));
    assert_passed(&parameters, PassKind::NotChecked, &["spec.postgresql.parameters"]);

    let memory = server(&json!({"resources": {"limits": {"memory": "1Gi"}}}));
    assert_passed(
        &memory,
        PassKind::NotChecked,
        &["spec.template.spec.containers[server].resources"],
    );
}

#[test]
fn unknown_fields_get_one_warning_that_names_them() {
    let verdict =
        cluster(&json!({"newSection": {"a": 1, "b": 2}, "postgresql": {"newField": true}}));

    assert_eq!(
        verdict.warning_lines(),
        [
            "the update changes spec.newSection, spec.postgresql.newField, which firebreak has not checked"
        ]
    );
}

#[test]
fn warning_names_a_command_and_quotes_none_of_it() {
    let verdict =
        server(&json!({"command": ["start", "hunter2"], "args": ["--force-new-cluster=hunter2"]}));

    assert_warned(&verdict, "containers[server].command");
    assert_warned(&verdict, "containers[server].args");
    assert!(!format!("{verdict:?}").contains("hunter2"));
}

#[test]
fn helper_container_gets_a_warning_only_if_it_mounts_the_data() {
    let world = stateful_set("postgresql", "postgres:16.3", 1);
    let helper = json!({"name": "prepare", "image": "busybox:1.37", "command": ["sh"]});
    let with_data =
        merged(helper.clone(), &json!({"volumeMounts": [{"name": "data", "mountPath": "/data"}]}));

    assert_silent(&world.update(
        "StatefulSet",
        "db",
        &pod_spec(&json!({"initContainers": [helper]})),
    ));
    assert_warned(
        &world.update("StatefulSet", "db", &pod_spec(&json!({"initContainers": [with_data]}))),
        "initContainers[prepare]",
    );
}

#[test]
fn step_without_a_rule_is_never_silent() {
    for (engine, from, to) in [
        ("cassandra", "cassandra:4.1.7", "cassandra:5.0.2"),
        ("clickhouse", "clickhouse:25.3.1", "clickhouse:24.8.1"),
        ("neo4j", "neo4j:5.26.1", "neo4j:latest"),
        ("etcd", "etcd:v3.6.4", "etcd:v3.7.0"),
    ] {
        let verdict = stateful_set(engine, from, 3).update("StatefulSet", "db", &image(to));
        assert_warned(&verdict, "a step that firebreak has not checked");
    }
}

#[test]
fn pooler_that_loses_its_database_gets_a_warning() {
    let spec = json!({"spec": {"cluster": {"name": "orders"}, "instances": 2, "template": {"spec": {"containers": []}}}});
    let world = guarded(World::cnpg(3)).and(in_shop(CNPG, "Pooler", "pool", &spec));
    let update = |spec: Value| world.update("Pooler", "pool", &json!({"spec": spec}));

    assert_silent(&update(json!({"instances": 3})));
    assert_warned(&update(json!({"instances": 0})), "stops a pooler");
    assert_warned(&update(json!({"pgbouncer": {"paused": true}})), "stops a pooler");
    assert_warned(&update(json!({"type": "ro"})), "their writes fail");
    assert_warned(&update(json!({"cluster": {"name": "other"}})), "to another database");
    assert_warned(&world.delete("Pooler", "pool"), "takes a pooler");
}

#[test]
fn service_that_loses_its_database_gets_a_warning() {
    let service = |name| {
        in_shop(
            "v1",
            "Service",
            name,
            &json!({"spec": {"selector": {"app.kubernetes.io/instance": "db"}}}),
        )
    };
    let world = stateful_set("postgresql", "postgres:16.3", 1).and(service("sql"));
    let relabel =
        |key: &str| json!({"spec": {"template": {"metadata": {"labels": {key: "other"}}}}});

    assert_warned(&world.delete("Service", "sql"), "cuts the clients of the Service sql off");
    assert_silent(&world.clone().and(service("metrics")).delete("Service", "metrics"));
    assert_warned(
        &world.update("StatefulSet", "db", &relabel("app.kubernetes.io/instance")),
        "the Service sql",
    );
    assert_silent(&world.update("StatefulSet", "db", &relabel("team")));
}

#[test]
fn service_that_loses_the_port_of_its_database_gets_a_warning() {
    let spec = json!({"selector": {"app.kubernetes.io/instance": "db"}, "ports": [{"port": 5432}]});
    let service = in_shop("v1", "Service", "sql", &json!({"spec": spec}));
    let world = stateful_set("postgresql", "postgres:16.3", 1).and(service);
    let with_ports =
        |ports: Value| world.update("Service", "sql", &json!({"spec": {"ports": ports}}));

    assert_warned(&with_ports(json!([{"port": 5433}])), "changes port 5432 of the Service sql");
    assert_warned(&with_ports(json!([{"port": 5432, "targetPort": 80}])), "changes port 5432");
    assert_silent(&with_ports(json!([{"port": 5432, "targetPort": 5432}, {"port": 9187}])));
}

#[test]
fn label_that_an_operator_hands_on_to_a_service_gets_a_warning() {
    let inherited = |instance: &str| json!({"spec": {"inheritedMetadata": {"labels": {"cnpg.io/cluster": instance}}}});
    let selector = json!({"spec": {"selector": {"cnpg.io/cluster": "orders"}}});
    let world = guarded(World::cnpg(3))
        .with("Cluster", "orders", &inherited("orders"))
        .and(in_shop("v1", "Service", "sql", &selector));

    assert_warned(&world.update("Cluster", "orders", &inherited("other")), "the Service sql");
}

/// Returns a database of a made-up operator, whose profile has these `updates`.
fn tally(updates: &Value) -> World {
    let labels = json!({"tally.example.com/cluster": "ledger"});
    let spec = json!({"release": "2.1.0", "shards": 2, "seats": 3, "mode": "raft", "disk": {"size": "1Gi"}});
    let resource =
        in_shop("tally.example.com/v1", "TallyCluster", "ledger", &json!({"spec": spec}));
    let profile = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "DatabaseProfile", "metadata": {"name": "tally"},
        "spec": {"members": {"matchLabels": labels}, "resource": {"group": "tally.example.com", "kind": "TallyCluster"}, "updates": updates}});

    let world = World::shop([resource.clone(), profile]).with_stateful_set(
        "ledger",
        3,
        &labels,
        Some(&resource),
    );
    guarded(world.with("PersistentVolumeClaim", "data", &owned_by(&resource)))
}

#[test]
fn profile_of_a_user_says_what_an_update_may_change() {
    let rule = json!({"fields": ["spec.frozen"], "when": "object.spec.?frozen.orValue(false)", "effect": "freezes the ledger"});
    let world = tally(
        &json!([{"version": ["spec.release"], "dataNames": ["spec.shards"], "sizes": ["spec.seats"], "fixed": ["spec.mode"],
        "claims": ["spec.disk"], "harmless": ["spec.note"], "rules": [rule]}]),
    );
    let update = |spec: Value| world.update("TallyCluster", "ledger", &json!({"spec": spec}));

    let ordinary =
        json!({"release": "2.1.1", "shards": 3, "seats": 5, "disk": {"size": "2Gi"}, "note": "x"});
    assert_passed(&update(ordinary), PassKind::Harmless, &[]);
    assert_warned(
        &update(json!({"release": "3.0.0"})),
        "its tally database from version 2.1 to version 3.0",
    );
    assert_warned(&update(json!({"seats": 2})), "changes spec.seats");
    assert_warned(&update(json!({"frozen": true})), "freezes the ledger");
    assert_denied(&update(json!({"shards": 1})), "drops data");
    assert_denied(&update(json!({"mode": "solo"})), "FixedFieldChanged");
    assert_denied(&update(json!({"disk": null})), "takes the volume");
}

#[test]
fn gate_applies_the_updates_of_a_profile_to_a_resource_without_pods() {
    let world = tally(&json!([{"dataNames": ["spec.shards"]}]));
    let resource = world.get("TallyCluster", "ledger");
    let profile = world.get("DatabaseProfile", "tally");
    let repository =
        Repository::with(&[("apps/ledger.yaml", &resource), ("profile.yaml", &profile)]);

    repository.write("apps/ledger.yaml", &merged(resource, &json!({"spec": {"shards": 1}})));
    assert_output(&repository.check(&[]), 1, &["drops data"]);
}

#[test]
fn profile_without_updates_or_with_a_failing_rule_gets_the_warning() {
    let failing = json!({"fields": ["spec.note"], "when": "object.spec.absent", "effect": "fails"});

    for updates in [json!([]), json!([{"harmless": ["spec.note"], "rules": [failing]}])] {
        let verdict =
            tally(&updates).update("TallyCluster", "ledger", &json!({"spec": {"note": "x"}}));
        assert_warned(&verdict, "changes spec.note, which firebreak has not checked");
    }
}
