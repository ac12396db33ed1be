//! Pod and node selection, one criterion at a time.

use serde_json::{Value, json};

use firebreak::base::object::Object;
use firebreak::base::selector::{LabelSelector, Requirement};
use firebreak::chaos::{
    Listing, Mode, Namespaces, NodeQuery, NodeTarget, OwnerQuery, Phases, PodField, PodQuery,
    Selection,
};
use firebreak::model::inventory::{Inventory, Origin, SelectionTime};

use crate::support::world::World;

fn pod(namespace: &str, name: &str, rest: &Value) -> Value {
    let mut pod = json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "namespace": namespace, "labels": {"app": name}},
        "spec": {}, "status": {"phase": "Running"}
    });
    for (key, value) in rest.as_object().unwrap() {
        pod[key] = value.clone();
    }
    pod
}

fn owned(namespace: &str, name: &str, kind: &str, owner: &str) -> Value {
    let owner = json!({"apiVersion": "apps/v1", "kind": kind, "name": owner, "controller": true});
    let labels = json!({"app": owner["name"], "pod-template-hash": "5d4f"});
    let metadata = json!({"name": name, "namespace": namespace, "labels": labels,
        "ownerReferences": [owner]});
    pod(namespace, name, &json!({"metadata": metadata}))
}

fn world() -> Inventory {
    let node = |name: &str| {
        json!({"apiVersion": "v1", "kind": "Node",
            "metadata": {"name": name, "labels": {"disk": name}}})
    };
    let on = |node: &str| json!({"spec": {"nodeName": node}});
    World::new([
        node("n1"),
        node("n2"),
        pod("db", "a", &on("n1")),
        pod("db", "b", &json!({"status": {"phase": "Pending"}})),
        pod("web", "a", &on("n2")),
        owned("web", "api-5d4f-x1", "ReplicaSet", "api-5d4f"),
        owned("web", "set-0", "StatefulSet", "set"),
    ])
    .inventory()
}

fn names(inventory: &Inventory, query: PodQuery, view: SelectionTime) -> Vec<&str> {
    let selection = Selection { queries: vec![query], ..Selection::default() };
    let found = inventory.select(&selection, view);
    found.pods.iter().map(|id| inventory.pod(*id).name.as_str()).collect()
}

#[test]
fn later_view_ignores_node_phase_and_address() {
    let world = world();
    let nodes = NodeQuery { names: vec!["n1".to_owned()], labels: None, ..NodeQuery::default() };
    let query = PodQuery {
        namespaces: Namespaces::Named(vec!["db".to_owned()]),
        nodes: Some(nodes),
        phases: Phases { include: vec!["Running".to_owned()], exclude: Vec::new() },
        addresses: Some(vec!["10.0.0.9".to_owned()]),
        ..PodQuery::default()
    };
    assert!(names(&world, query.clone(), SelectionTime::Now).is_empty());
    assert_eq!(names(&world, query, SelectionTime::Later), ["a", "b"]);
}

#[test]
fn a_missing_node_fails_the_selection_now_and_not_later() {
    let world = world();
    let nodes = NodeQuery { names: vec!["n9".to_owned()], labels: None, ..NodeQuery::default() };
    let query = PodQuery { nodes: Some(nodes), ..PodQuery::default() };
    let selection = Selection { queries: vec![query], ..Selection::default() };
    let now = world.select(&selection, SelectionTime::Now);
    assert!(now.fails && now.pods.is_empty());
    let later = world.select(&selection, SelectionTime::Later);
    assert!(!later.fails && later.pods.len() == 5);
}

#[test]
fn litmus_counts_a_name_once_and_chaos_mesh_counts_repeats() {
    let query = PodQuery { names: Some(vec!["a".to_owned()]), ..PodQuery::default() };
    let namespaces = ["db", "web", "db"].map(str::to_owned).to_vec();
    let query = PodQuery { namespaces: Namespaces::Named(namespaces), ..query };
    let listed = |list| {
        let found =
            world().select(&Selection { queries: vec![query.clone()], list }, SelectionTime::Now);
        (found.pods.len(), found.listed)
    };
    assert_eq!(listed(Listing::WithRepeats), (2, 3));
    assert_eq!(listed(Listing::ByName), (2, 1));
}

#[test]
fn a_pod_belongs_to_the_deployment_behind_its_replica_set() {
    let world = world();
    let owner = |kind: &str, names: Option<&str>| PodQuery {
        owner: Some(OwnerQuery {
            kind: kind.to_owned(),
            names: names.map(|name| vec![name.to_owned()]),
            scaled: None,
        }),
        ..PodQuery::default()
    };
    assert_eq!(
        names(&world, owner("deployment", Some("api")), SelectionTime::Now),
        ["api-5d4f-x1"]
    );
    assert_eq!(names(&world, owner("statefulset", None), SelectionTime::Now), ["set-0"]);
    assert!(names(&world, owner("statefulset", Some("api")), SelectionTime::Now).is_empty());
    let pod = world.find_pod("web", "api-5d4f-x1").unwrap();
    assert_eq!(world.group_name(world.pod(pod).group), "Deployment web/api");
}

#[test]
fn nodes_are_selected_by_name_label_or_hosted_pods() {
    let world = world();
    let target =
        |nodes, hosting| NodeTarget { nodes, hosting, mode: Mode::All, field: String::new() };
    let n2 = LabelSelector { requirements: vec![Requirement::equals("disk", "n2")] };
    let query = NodeQuery {
        names: vec!["n1".to_owned(), "n9".to_owned()],
        labels: Some(n2),
        ..NodeQuery::default()
    };
    let chosen = |target, view| world.select_nodes(&target, view).len();
    assert_eq!(chosen(target(Some(query), None), SelectionTime::Now), 2);
    assert_eq!(chosen(target(None, None), SelectionTime::Now), 2);
    let hosting = Selection {
        queries: vec![PodQuery {
            namespaces: Namespaces::Named(vec!["db".to_owned()]),
            ..PodQuery::default()
        }],
        ..Selection::default()
    };
    assert_eq!(chosen(target(None, Some(hosting.clone())), SelectionTime::Now), 1);
    assert_eq!(chosen(target(None, Some(hosting)), SelectionTime::Later), 2);
}

#[test]
fn namespace_missing_from_inventory_matches_any_annotation() {
    let annotated = Namespaces::Annotated {
        annotation: ("chaos-mesh.org/inject".to_owned(), "enabled".to_owned()),
        of: Some(vec!["db".to_owned(), "db".to_owned()]),
    };
    let query = PodQuery { namespaces: annotated, ..PodQuery::default() };
    assert_eq!(names(&world(), query, SelectionTime::Now), ["a", "b"]);
}

#[test]
fn node_known_only_from_its_pods_matches_any_label() {
    let world = World::new([
        pod("db", "a", &json!({"spec": {"nodeName": "n2"}})),
        pod("db", "b", &json!({})),
    ])
    .inventory();
    let n2 = LabelSelector { requirements: vec![Requirement::equals("disk", "ssd")] };
    let nodes = NodeQuery { names: Vec::new(), labels: Some(n2), ..NodeQuery::default() };
    let query = PodQuery { nodes: Some(nodes), ..PodQuery::default() };
    assert_eq!(names(&world, query, SelectionTime::Now), ["a"]);
    assert_eq!(world.nodes().len(), 1);
}

/// Returns the labels that the Zalando operator sets on a database's objects.
fn spilo(cluster: &str, role: &str) -> Value {
    json!({"application": "spilo", "cluster-name": cluster, "spilo-role": role})
}

/// Returns the labels that the Crunchy operator sets on a database's objects, plus `key`.
fn hippo(key: &str, value: &str) -> Value {
    let group = "postgres-operator.crunchydata.com";
    let [cluster, data, key] = ["cluster", "data", key].map(|key| format!("{group}/{key}"));
    json!({cluster: "hippo", data: "postgres", key: value})
}

/// Builds one Crunchy database and two Zalando databases, where one name is a prefix of the other.
fn patroni_databases() -> Vec<Value> {
    let database = |version: &str, kind: &str, name: &str| {
        json!({"apiVersion": version, "kind": kind, "spec": {},
            "metadata": {"name": name, "namespace": "db"}})
    };
    let member = |name: &str, labels: Value| {
        let metadata = json!({"name": name, "namespace": "db", "labels": labels});
        let ready = json!([{"type": "Ready", "status": "True"}]);
        let status = json!({"phase": "Running", "conditions": ready});
        pod("db", name, &json!({"metadata": metadata, "status": status}))
    };
    let crunchy = "postgres-operator.crunchydata.com/v1beta1";
    vec![
        database("acid.zalan.do/v1", "postgresql", "shop"),
        database("acid.zalan.do/v1", "postgresql", "shop-eu"),
        database(crunchy, "PostgresCluster", "hippo"),
        member("shop-0", spilo("shop", "replica")),
        member("shop-1", spilo("shop", "master")),
        member("shop-eu-0", spilo("shop-eu", "master")),
        member("hippo-a-0", hippo("role", "master")),
        member("hippo-b-0", hippo("role", "replica")),
    ]
}

/// Builds the Services that those operators and Patroni create, and some others.
fn services() -> Vec<Value> {
    let service = |namespace: &str, name: &str, labels: Value, spec: Value| {
        json!({"apiVersion": "v1", "kind": "Service", "spec": spec,
            "metadata": {"name": name, "namespace": namespace, "labels": labels}})
    };
    let here = |name: &str, labels: Value| service("db", name, labels, json!({}));
    let address = json!({"clusterIP": "10.96.0.20"});
    let replicas = json!({"selector": spilo("shop", "replica")});
    let alias = json!({"type": "ExternalName", "externalName": "shop.db.svc.cluster.local"});
    vec![
        service("db", "shop", spilo("shop", "master"), address),
        service("db", "shop-repl", spilo("shop", "replica"), replicas),
        here("shop-config", json!({"cluster-name": "shop"})),
        here("shop-eu", spilo("shop-eu", "master")),
        here("hippo-ha", hippo("patroni", "hippo-ha")),
        here("hippo-primary", hippo("role", "primary")),
        here("mail", json!({"application": "mail"})),
        service("web", "shop", json!({}), json!({})),
        service("web", "orders", json!({}), alias),
    ]
}

#[test]
fn service_without_selector_resolves_to_database_by_name() {
    let world = World::new([patroni_databases(), services()].concat()).inventory();
    let cases: &[(&str, &[&str])] = &[
        ("shop.db.svc", &["shop-1"]),
        ("10.96.0.20:5432", &["shop-1"]),
        ("shop-repl.db", &["shop-0"]),
        ("shop-config.db", &["shop-0", "shop-1"]),
        ("shop-eu.db", &["shop-eu-0"]),
        ("hippo-ha.db", &["hippo-a-0", "hippo-b-0"]),
        ("hippo-primary.db", &["hippo-a-0"]),
        ("mail.db", &[]),
        ("shop.web", &[]),
        ("orders.web", &["shop-1"]),
    ];
    for (address, expected) in cases {
        let query =
            PodQuery { addresses: Some(vec![(*address).to_owned()]), ..PodQuery::default() };
        assert_eq!(names(&world, query, SelectionTime::Now), *expected, "{address}");
    }
}

#[test]
fn field_selectors_match_their_pod_fields() {
    let fields = json!({
        "spec": {"restartPolicy": "Never", "schedulerName": "own", "serviceAccountName": "app"},
        "status": {"phase": "Running", "podIP": "10.0.0.9", "nominatedNodeName": "n2"}
    });
    let world = World::new([pod("db", "a", &fields), pod("db", "b", &json!({}))]).inventory();
    let rows = [
        (PodField::RestartPolicy, "Never"),
        (PodField::SchedulerName, "own"),
        (PodField::ServiceAccountName, "app"),
        (PodField::PodIp, "10.0.0.9"),
        (PodField::NominatedNodeName, "n2"),
    ];
    for (field, value) in rows {
        let query = PodQuery { fields: vec![(field, value.to_owned())], ..PodQuery::default() };
        assert_eq!(names(&world, query, SelectionTime::Now), ["a"], "{field:?}");
    }
}

#[test]
fn inferred_pod_mounts_the_pvcs_named_after_it() {
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "set", "namespace": "db"}, "spec": {"replicas": 2}});
    let world = Inventory::from_objects(&[Object::new(set).unwrap()], Origin::Manifests);
    let mounting = |pvc: &str| {
        let query = PodQuery { claims: Some(vec![pvc.to_owned()]), ..PodQuery::default() };
        names(&world, query, SelectionTime::Now)
    };
    for pvc in ["set-1", "data-set-1", "set-1-wal"] {
        assert_eq!(mounting(pvc), ["set-1"], "{pvc}");
    }
    for pvc in ["set-10", "reset-1", "data"] {
        assert!(mounting(pvc).is_empty(), "{pvc}");
    }
}
