//! Inventories inferred from the custom resources of the PostgreSQL operators, including malformed
//! ones.

use firebreak::model::inventory::{Inventory, Writer};
use serde_json::{Value, json};

use crate::model::inventory::clusters::{database, group, names, writers};
use crate::support::world::World;

/// Lists every database and workload with its number of members.
fn groups(inventory: &Inventory) -> Vec<String> {
    let groups = inventory.groups().map(|(_, group)| group);
    groups.map(|group| format!("{group}: {}", group.members.len())).collect()
}

fn percona(spec: &Value) -> Vec<Value> {
    vec![json!({"apiVersion": "pgv2.percona.com/v2", "kind": "PerconaPGCluster",
        "metadata": {"name": "c", "namespace": "db"}, "spec": spec})]
}

fn crunchy(spec: &Value) -> Vec<Value> {
    vec![json!({"apiVersion": "postgres-operator.crunchydata.com/v1", "kind": "PostgresCluster",
        "metadata": {"name": "c", "namespace": "db"}, "spec": spec})]
}

fn zalando(spec: &Value) -> Vec<Value> {
    vec![json!({"apiVersion": "acid.zalan.do/v1", "kind": "postgresql",
        "metadata": {"name": "c", "namespace": "db"}, "spec": spec})]
}

#[test]
fn members_and_auxiliary_workloads_are_inferred_per_operator() {
    let repos = json!({"pgbackrest": {"repos": [{"name": "repo1"}]}});
    let sets = json!([{"name": "a", "replicas": 2}, {"name": "b"}]);
    let spec = json!({"instances": sets, "backups": repos});
    assert_eq!(
        groups(&World::new(percona(&spec)).declared_inventory()),
        [
            "Deployment db/c-pgbouncer: 1",
            "PerconaPGCluster db/c: 3",
            "StatefulSet db/c-repo-host: 1",
        ]
    );
    assert_eq!(
        groups(&World::new(crunchy(&spec)).declared_inventory()),
        ["PostgresCluster db/c: 3", "StatefulSet db/c-repo-host: 1"]
    );
    let proxied = json!({"instances": sets, "proxy": {"pgBouncer": {"replicas": 2}}});
    assert_eq!(
        groups(&World::new(crunchy(&proxied)).declared_inventory()),
        ["Deployment db/c-pgbouncer: 2", "PostgresCluster db/c: 3"]
    );
    let pooled = json!({"numberOfInstances": 2, "enableConnectionPooler": true,
        "enableReplicaConnectionPooler": true, "connectionPooler": {"numberOfInstances": 3}});
    assert_eq!(
        groups(&World::new(zalando(&pooled)).declared_inventory()),
        ["Deployment db/c-pooler: 3", "Deployment db/c-pooler-repl: 3", "postgresql db/c: 2",]
    );
}

#[test]
fn paused_cluster_has_no_pods_and_keeps_its_size() {
    let sets = json!([{"replicas": 3}]);
    let off = [
        World::new(percona(&json!({"instances": sets, "pause": true}))).declared_inventory(),
        World::new(crunchy(&json!({"instances": sets, "shutdown": true}))).declared_inventory(),
    ];
    for inventory in &off {
        let (_, group) = inventory.groups().next().unwrap();
        assert_eq!((group.members.len(), group.size), (0, 3), "{group}");
        assert!(group.database.as_ref().unwrap().paused, "{group}");
    }
    let none = World::new(zalando(&json!({"numberOfInstances": 0}))).declared_inventory();
    assert_eq!(groups(&none), ["postgresql db/c: 0"]);
}

#[test]
fn first_inferred_member_has_the_operators_leader_label() {
    let spec = json!({"instances": [{"replicas": 2}], "numberOfInstances": 2});
    let role = "postgres-operator.crunchydata.com/role";
    for (objects, name, label, role_value) in [
        (percona(&spec), "PerconaPGCluster db/c", role, "primary"),
        (crunchy(&spec), "PostgresCluster db/c", role, "master"),
        (zalando(&spec), "postgresql db/c", "spilo-role", "master"),
    ] {
        let inventory = World::new(objects).declared_inventory();
        let found = database(&inventory, name);
        assert_eq!(found.standbys.len(), 1, "{name}");
        let leader = inventory.find_pod("db", writers(&inventory, name)[0]);
        assert_eq!(inventory.pod(leader.unwrap()).label(label), role_value);
    }
}

/// Builds three members with these labels, the first labelled as the leader. `serving` gives the
/// readiness of each.
fn members(labels: &Value, role: &str, leader: &str, serving: [bool; 3]) -> Vec<Value> {
    let member = |(index, serves): (usize, bool)| {
        let mut labels = labels.clone();
        labels[role] = json!(if index == 0 { leader } else { "replica" });
        let ready = if serves { "True" } else { "False" };
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("c-{index}"), "namespace": "db", "labels": labels},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}})
    };
    serving.into_iter().enumerate().map(member).collect()
}

#[test]
fn primary_is_unknown_if_leader_is_unready_and_a_replica_is_ready() {
    let spilo = json!({"application": "spilo", "cluster-name": "c"});
    let cnpg = json!({"cnpg.io/cluster": "c", "cnpg.io/podRole": "instance"});
    for (labels, (role_label, primary), name) in [
        (spilo, ("spilo-role", "master"), "postgresql db/c"),
        (cnpg, ("cnpg.io/instanceRole", "primary"), "Cluster db/c"),
    ] {
        let is_known = |serving| {
            let inventory = World::new(members(&labels, role_label, primary, serving)).inventory();
            matches!(database(&inventory, name).writer, Writer::Known(_))
        };
        assert!(is_known([true, true, false]), "{name}");
        assert!(!is_known([false, true, false]), "{name}");
        // No other member is ready, so none can have taken over.
        assert!(is_known([false; 3]), "{name}");
    }
}

#[test]
fn recorded_members_are_not_inferred_again() {
    let mut objects = crunchy(&json!({"instances": [{"name": "00", "replicas": 2}]}));
    let labels = json!({"postgres-operator.crunchydata.com/cluster": "c",
        "postgres-operator.crunchydata.com/data": "postgres"});
    objects.push(json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "c-00-wxyz-0", "namespace": "db", "labels": labels}}));
    let inventory = World::new(objects).declared_inventory();
    let group = group(&inventory, "PostgresCluster db/c");
    assert_eq!(names(&inventory, &group.members), ["c-00-wxyz-0"]);
    assert_eq!(group.size, 2);
}

#[test]
fn size_falls_back_to_the_pod_count() {
    for odd in [json!({}), json!({"instances": {}}), json!({"instances": []}), json!(7)] {
        let inventory = World::new(crunchy(&odd)).declared_inventory();
        assert_eq!(group(&inventory, "PostgresCluster db/c").size, 0, "{odd}");
    }
    let inventory = World::new(crunchy(&json!({"instances": [7, {"replicas": "x"}, null]})))
        .declared_inventory();
    assert_eq!(group(&inventory, "PostgresCluster db/c").size, 3);
}
