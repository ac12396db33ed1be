//! Readable examples of the properties that the random cases check.

use std::sync::Arc;
use std::time::Duration;

use firebreak::base::object::Object;
use firebreak::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Mode, Namespaces,
    NodeQuery, NodeTarget, Overlap, PodQuery, ReferencedObjects, Selection, SetGrouping, Target,
    Tool, read,
};
use firebreak::guard::blast::{BlastRadius, Impact, measure};
use firebreak::model::inventory::{ActiveExperiment, Inventory, Quorum};
use serde_json::{Value, json};

use crate::support::world::World;

/// Returns a PostgreSQL cluster with primary `pg-0` and standbys `pg-1` and `pg-2`, each on its own
/// node, a PDB for the primary, and the pod of a completed Job.
fn postgres() -> Vec<Value> {
    let pod = |name: &str, phase: &str, labels: &Value, owner: &Value| {
        let metadata = json!({"name": name, "namespace": "db", "labels": labels,
                              "ownerReferences": [owner]});
        let conditions = json!([{"type": "Ready", "status": "True"}]);
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
               "spec": {"nodeName": format!("on-{name}")},
               "status": {"phase": phase, "conditions": conditions}})
    };
    let role = |role: &str| json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": role});
    let version = "postgresql.cnpg.io/v1";
    let cluster =
        json!({"apiVersion": version, "kind": "Cluster", "name": "pg", "controller": true});
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "name": "load", "controller": true});
    let selector = json!({"matchLabels": {"cnpg.io/instanceRole": "primary"}});
    vec![
        json!({"apiVersion": version, "kind": "Cluster", "spec": {"instances": 3},
               "metadata": {"name": "pg", "namespace": "db"}}),
        pod("pg-0", "Running", &role("primary"), &cluster),
        pod("pg-1", "Running", &role("replica"), &cluster),
        pod("pg-2", "Running", &role("replica"), &cluster),
        pod("load-0", "Succeeded", &json!({}), &job),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
               "metadata": {"name": "pg-primary", "namespace": "db"},
               "spec": {"minAvailable": 1, "selector": selector}}),
    ]
}

fn inventory() -> Inventory {
    World::new(postgres()).inventory()
}

/// Returns an inventory of the PostgreSQL cluster plus `more`.
fn inventory_with(more: impl IntoIterator<Item = Value>) -> Inventory {
    let mut objects = postgres();
    objects.extend(more);
    World::new(objects).inventory()
}

/// Returns a target that hits all pods with these names.
fn named(names: &[&str]) -> Target {
    let query = PodQuery {
        names: Some(names.iter().map(|&name| name.to_owned()).collect()),
        ..PodQuery::default()
    };
    target(query)
}

fn target(query: PodQuery) -> Target {
    let selection = Selection { queries: vec![query], ..Selection::default() };
    Target {
        selection,
        mode: Mode::All,
        mode_field: String::new(),
        value_field: String::new(),
        selector_field: String::new(),
    }
}

fn fault(effect: Effect, aim: FaultTarget) -> Fault {
    Fault {
        action: Action::PodKill,
        effect,
        aim,
        lifetime: Lifetime::For(Duration::from_mins(1)),
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: "spec".to_owned(),
        duration_field: "spec.duration".to_owned(),
        later: false,
    }
}

fn down(names: &[&str]) -> Fault {
    fault(Effect::Down, FaultTarget::Pods(named(names)))
}

fn cut(from: &[&str], to: Target) -> Fault {
    let from = named(from);
    fault(Effect::Isolated, FaultTarget::Cut { from, to })
}

fn experiment(faults: Vec<Fault>) -> Experiment {
    let object = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
                        "metadata": {"name": "chaos", "namespace": "db"}});
    Experiment {
        object: Object::new(object).unwrap().reference().clone(),
        tool: Tool::Litmus,
        faults,
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: false,
        declared: true,
    }
}

fn radius(faults: Vec<Fault>) -> BlastRadius {
    measure(&experiment(faults), &inventory())
}

/// Returns the impact of the faults on the PostgreSQL cluster.
fn impact(faults: Vec<Fault>) -> Impact {
    cluster_impact(&radius(faults), &inventory())
}

fn cluster_impact(radius: &BlastRadius, inventory: &Inventory) -> Impact {
    let mut impacts = radius.impacts.iter();
    let found = impacts.find(|it| inventory.group(it.group).kind == "Cluster");
    found.expect("the cluster should be impacted").clone()
}

#[test]
fn degraded_primary_counts_standbys_lost_to_another_fault() {
    let slow = fault(Effect::Degraded, FaultTarget::Pods(named(&["pg-0"])));
    assert_eq!(impact(vec![slow.clone()]).standbys_left, Some(2));
    let both = impact(vec![slow, down(&["pg-1", "pg-2"])]);
    assert_eq!((both.primary, both.standbys_left), (true, Some(0)));
}

#[test]
fn standby_fault_combines_with_live_fault_on_primary() {
    let live = |names: &[&str], records: Option<&str>| {
        let inventory = inventory();
        let records = records.and_then(|name| inventory.find_pod("db", name));
        let active = ActiveExperiment {
            experiment: Arc::new(experiment(vec![down(names)])),
            records: records.map(|pod| vec![pod, pod]),
            started: None,
            workflow: None,
        };
        let inventory = inventory.with_active(vec![active]);
        let found = measure(&experiment(vec![down(&["pg-1"])]), &inventory);
        cluster_impact(&found, &inventory)
    };
    let found = live(&["pg-0"], None);
    assert_eq!((found.primary, found.standbys_left), (false, Some(1)));
    assert_eq!((found.lost, found.hits), (2, 1));
    let found = live(&["pg-0", "pg-2"], Some("pg-0"));
    assert_eq!((found.lost, found.standbys_left), (2, Some(1)), "only the recorded pod counts");
    assert_eq!(live(&["pg-2"], None).standbys_left, None);
}

#[test]
fn partition_between_members_counts_against_primary_pdb() {
    let inside = radius(vec![cut(&["pg-0"], named(&["pg-1", "pg-2"]))]);
    let [budget] = inside.budgets.as_slice() else {
        panic!("expected one PDB: {:?}", inside.budgets);
    };
    assert_eq!((budget.lost, budget.allowed), (1, 0));
    assert!(radius(vec![cut(&["pg-0"], named(&["load-0"]))]).budgets.is_empty());
}

#[test]
fn partition_from_external_address_degrades_and_is_not_armed() {
    let outside =
        target(PodQuery { addresses: Some(vec!["192.0.2.1".to_owned()]), ..PodQuery::default() });
    let found = radius(vec![cut(&["pg-0"], outside)]);
    assert!(!found.faults[0].armed);
    let found = cluster_impact(&found, &inventory());
    assert_eq!((found.effect, found.lost, found.hits), (Effect::Degraded, 0, 1));
    assert!(radius(vec![cut(&["pg-0"], named(&["missing"]))]).faults[0].armed);
}

#[test]
fn members_partitioned_from_api_server_service_are_lost() {
    let mut objects = postgres();
    objects.push(json!({"apiVersion": "v1", "kind": "Service",
        "metadata": {"name": "kubernetes", "namespace": "default"},
        "spec": {"clusterIP": "10.96.0.1"}}));
    let inventory = World::new(objects).inventory();
    for address in ["10.96.0.1", "kubernetes.default.svc"] {
        let api_server =
            target(PodQuery { addresses: Some(vec![address.to_owned()]), ..PodQuery::default() });
        let partition = experiment(vec![cut(&["pg-0", "pg-1"], api_server)]);
        let found = measure(&partition, &inventory);
        assert_eq!(found.faults[0].cuts.len(), 1, "{address}");
        let found = cluster_impact(&found, &inventory);
        let actual = (found.effect, found.lost, found.hits);
        assert_eq!(actual, (Effect::Isolated, 2, 2), "{address}");
    }
}

#[test]
fn members_partitioned_from_api_server_pods_are_lost() {
    let mut objects = postgres();
    let server = |name: &str, labels: Value| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "kube-system", "labels": labels},
            "spec": {"nodeName": "control"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    objects.push(server("api", json!({"component": "kube-apiserver"})));
    objects.push(server("second", json!({"component": "kube-apiserver"})));
    objects.push(server("dns", json!({"k8s-app": "kube-dns"})));
    let inventory = World::new(objects).inventory();
    let members: &[&str] = &["pg-0", "pg-1"];
    let cases: [(&[&str], &[&str], _); 7] = [
        (members, &["api"], (Effect::Isolated, 2, 2)),
        (members, &["api", "dns"], (Effect::Isolated, 2, 2)),
        (&["api"], members, (Effect::Isolated, 2, 2)),
        (&["api"], &["second", "pg-0", "pg-1"], (Effect::Isolated, 2, 2)),
        // A pod that does not use the API server for leader election is only degraded.
        (&["pg-0", "pg-1", "dns"], &["api"], (Effect::Isolated, 2, 2)),
        // A member on the far side does not bring the API server back.
        (members, &["api", "pg-1"], (Effect::Isolated, 2, 2)),
        (members, &["dns"], (Effect::Degraded, 0, 2)),
    ];
    for (from, to, expected) in cases {
        let found = measure(&experiment(vec![cut(from, named(to))]), &inventory);
        let other_effects = found.impacts.iter().filter(|it| it.size == 1);
        let other_effects: Vec<Effect> = other_effects.map(|it| it.effect).collect();
        assert!(other_effects.iter().all(|it| *it == Effect::Degraded), "{other_effects:?}");
        let found = cluster_impact(&found, &inventory);
        assert_eq!((found.effect, found.lost, found.hits), expected, "{from:?} {to:?}");
    }
    // Exactly one of the two pods is drawn, and it may be the member.
    let mut drawn = cut(&["pg-0", "dns"], named(&["api"]));
    if let FaultTarget::Cut { from, .. } = &mut drawn.aim {
        from.mode = Mode::One;
    }
    let found = measure(&experiment(vec![drawn]), &inventory);
    assert_eq!(found.pods, 1, "the API server is not hit");
    let found = cluster_impact(&found, &inventory);
    assert_eq!((found.lost, found.hits), (1, 1));
}

#[test]
fn pod_without_leader_election_does_not_need_the_api_server() {
    let labels = json!({"component": "kube-apiserver"});
    let metadata = json!({"name": "api", "namespace": "kube-system", "labels": labels});
    let server = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
    let partitioned = experiment(vec![cut(&["load-0"], named(&["api"]))]);
    let found = measure(&partitioned, &inventory_with([server]));
    assert_eq!((found.pods, found.faults[0].cuts.len()), (1, 0));
}

#[test]
fn inactive_fault_does_not_share_a_draw_with_an_active_one() {
    let never = Fault { lifetime: Lifetime::Never, ..down(&["pg-0"]) };
    assert_eq!(impact(vec![never.clone(), down(&["pg-0"])]).lost, 1);
    assert!(radius(vec![never]).impacts.is_empty());
}

#[test]
fn fault_on_missing_node_is_armed_and_may_reach_every_group() {
    let query =
        NodeQuery { names: vec!["missing".to_owned()], labels: None, ..NodeQuery::default() };
    let nodes = NodeTarget {
        nodes: Some(query.clone()),
        hosting: None,
        mode: Mode::All,
        field: String::new(),
    };
    let found = radius(vec![fault(Effect::Down, FaultTarget::Nodes(nodes))]);
    let reach = &found.faults[0];
    assert!(reach.armed && reach.addressable.len() == inventory().groups().len());
    let on_missing = target(PodQuery { nodes: Some(query), ..PodQuery::default() });
    let found = radius(vec![fault(Effect::Down, FaultTarget::Pods(on_missing))]);
    assert!(found.faults[0].armed && found.pods == 0);
}

#[test]
fn per_set_selection_on_missing_node_fails_like_the_tool() {
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "one"}});
    let drawn = |node: &str| {
        let query = NodeQuery { names: vec![node.to_owned()], ..NodeQuery::default() };
        let target = target(PodQuery { nodes: Some(query), ..PodQuery::default() });
        let sets = SetGrouping::Owners;
        let max = 1;
        fault(Effect::Down, FaultTarget::Each { target, sets, most: max })
    };
    let drawn = experiment(vec![drawn("missing"), drawn("one")]);
    let found = measure(&drawn, &inventory_with([node]));
    let fails: Vec<bool> = found.faults.iter().map(|it| it.fails).collect();
    assert_eq!(fails, [true, false]);
}

#[test]
fn fault_on_unmounted_pvc_is_not_armed() {
    let pvc_target =
        target(PodQuery { claims: Some(vec!["data".to_owned()]), ..PodQuery::default() });
    let found = radius(vec![fault(Effect::Down, FaultTarget::Pods(pvc_target))]);
    assert_eq!((found.faults[0].armed, found.pods), (false, 0));
}

#[test]
fn only_self_repeating_faults_may_reach_empty_workloads() {
    let idle = json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "idle", "namespace": "db"}, "spec": {"replicas": 0}});
    let inventory = inventory_with([idle]);
    let awaited = |group: &str| {
        let all_pods = FaultTarget::Pods(target(PodQuery::default()));
        let mut kill = experiment(vec![Fault {
            lifetime: Lifetime::Instant,
            ..fault(Effect::Down, all_pods)
        }]);
        group.clone_into(&mut kill.object.group);
        measure(&kill, &inventory).faults[0].empty.len()
    };
    assert_eq!(awaited("apps"), 1, "a workload restarts the fault");
    assert_eq!(awaited("litmuschaos.io"), 0);
}

#[test]
fn zones_come_from_the_nodes_of_candidates() {
    let node = |(name, zone): (&str, &str)| {
        let labels = json!({"topology.kubernetes.io/zone": zone});
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}})
    };
    let nodes = [("on-pg-0", "b"), ("on-pg-1", "a"), ("on-pg-2", "c")];
    let inventory = inventory_with(nodes.map(node));
    let found = measure(&experiment(vec![down(&["pg-0", "pg-1"])]), &inventory);
    assert_eq!(found.zones, ["a", "b"]);
}

#[test]
fn database_without_quorum_has_no_quorum_result() {
    let labels = json!({"app": "postgresql"});
    let version = "apps/v1";
    let set = json!({"apiVersion": version, "kind": "StatefulSet",
        "metadata": {"name": "single", "namespace": "db", "labels": labels},
        "spec": {"replicas": 1, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
                 "template": {"metadata": {"labels": labels}}}});
    let owner = json!({"apiVersion": version, "kind": "StatefulSet", "name": "single",
                       "controller": true});
    let metadata = json!({"name": "single-0", "namespace": "db", "labels": labels,
                          "ownerReferences": [owner]});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
    let inventory = inventory_with([set, pod]);
    let found = measure(&experiment(vec![down(&["single-0"])]), &inventory);
    let impact = &found.impacts[0];
    let database = inventory.group(impact.group).database.as_ref();
    assert_eq!(database.map(|it| it.quorum), Some(Quorum::None));
    assert_eq!((impact.lost, impact.quorum_kept), (1, None));
}

#[test]
fn unhealthy_or_completed_pods_are_hit_but_not_lost() {
    let mut objects = postgres();
    objects[2]["status"]["phase"] = json!("Pending");
    let inventory = World::new(objects).inventory();
    let all_pods = target(PodQuery::default());
    let all = experiment(vec![fault(Effect::Down, FaultTarget::Pods(all_pods))]);
    let found = measure(&all, &inventory);
    assert_eq!(found.pods, 4);
    let job = found.impacts.iter().find(|it| it.size == 0).unwrap();
    assert_eq!((job.candidates, job.hits, job.lost), (0, 0, 0));
    let cluster = cluster_impact(&found, &inventory);
    assert_eq!((cluster.hits, cluster.lost), (3, 2));
}

#[test]
fn quorum_accounts_for_live_experiments() {
    let faults = |faults| {
        let active = ActiveExperiment {
            experiment: Arc::new(experiment(vec![down(&["pg-0", "pg-1", "pg-2"])])),
            records: None,
            started: None,
            workflow: None,
        };
        let inventory = inventory().with_active(vec![active]);
        cluster_impact(&measure(&experiment(faults), &inventory), &inventory).quorum_kept
    };
    assert_eq!(faults(vec![down(&["pg-2"])]), Some(false));
    let slow = fault(Effect::Degraded, FaultTarget::Pods(named(&["pg-2"])));
    assert_eq!(faults(vec![slow]), None);
}

#[test]
fn assumed_pods_are_lost_with_whichever_node_is_drawn() {
    let mut objects = postgres();
    objects.retain(|it| it["kind"] != "Pod");
    for node in ["one", "two"] {
        let metadata = json!({"name": node});
        objects.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": metadata}));
    }
    let inventory = World::new(objects).declared_inventory();
    let nodes = NodeTarget { nodes: None, hosting: None, mode: Mode::One, field: String::new() };
    let drain = experiment(vec![fault(Effect::Down, FaultTarget::Nodes(nodes))]);
    let found = cluster_impact(&measure(&drain, &inventory), &inventory);
    assert_eq!((found.lost, found.hits), (3, 3));
}

#[test]
fn cpu_and_memory_stress_share_one_draw() {
    let spec = json!({"selector": {"namespaces": ["db"]}, "mode": "one", "duration": "1m",
                      "stressors": {"cpu": {"workers": 1}, "memory": {"size": "1GB"}}});
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "StressChaos",
                        "metadata": {"name": "stress", "namespace": "db"}, "spec": spec});
    let experiment = read(&Object::new(object).unwrap(), ReferencedObjects::NONE).unwrap().unwrap();
    assert_eq!(experiment.faults.len(), 2);
    let found = measure(&experiment, &inventory());
    let cluster = cluster_impact(&found, &inventory());
    assert_eq!((found.pods, cluster.lost, cluster.standbys_left), (1, 1, Some(2)));
}

/// Returns the PostgreSQL cluster plus a pod from another namespace on the primary's node.
fn with_a_neighbour(host_network: bool) -> Inventory {
    let mut objects = postgres();
    objects.push(json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "proxy", "namespace": "web"},
        "spec": {"nodeName": "on-pg-0", "hostNetwork": host_network},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}));
    World::new(objects).inventory()
}

/// Returns a fault that targets the neighbouring pod.
fn neighbour_fault(action: Action, effect: Effect, node_disk: bool) -> Fault {
    let query =
        PodQuery { namespaces: Namespaces::Named(vec!["web".to_owned()]), ..PodQuery::default() };
    Fault {
        action,
        intensity: Intensity { node_disk, ..Intensity::default() },
        ..fault(effect, FaultTarget::Pods(target(query)))
    }
}

/// Returns the impact of a neighbour's fault on the cluster: worst effect, members hit, members
/// lost.
fn neighbour_impact(host_network: bool, fault: Fault) -> Option<(Effect, u32, u32)> {
    let inventory = with_a_neighbour(host_network);
    let found = measure(&experiment(vec![fault]), &inventory);
    let mut impacts = found.impacts.iter();
    let cluster = impacts.find(|it| inventory.group(it.group).kind == "Cluster")?;
    assert!(cluster.primary && found.nodes == 1);
    Some((cluster.effect, cluster.hits, cluster.lost))
}

#[test]
fn network_fault_on_host_network_pod_affects_the_node() {
    let loss = neighbour_fault(Action::NetworkLoss, Effect::Isolated, false);
    assert_eq!(neighbour_impact(false, loss.clone()), None);
    assert_eq!(neighbour_impact(true, loss), Some((Effect::Isolated, 1, 1)));
    let by_policy = neighbour_fault(Action::NetworkPartition, Effect::Isolated, false);
    assert_eq!(
        neighbour_impact(true, by_policy),
        None,
        "a NetworkPolicy does not affect the host network"
    );
}

#[test]
fn node_fault_reports_no_host_network_pod() {
    let nodes = NodeTarget { nodes: None, hosting: None, mode: Mode::All, field: String::new() };
    let slow = Fault {
        action: Action::NetworkDelay,
        ..fault(Effect::Degraded, FaultTarget::Nodes(nodes))
    };
    let found = measure(&experiment(vec![slow]), &with_a_neighbour(true));
    assert_eq!(found.faults[0].on_node_network, None);
}

#[test]
fn partition_of_host_network_pod_applies_to_all_pods_on_its_node() {
    let partitioned = |host_network| {
        let cut =
            Fault { action: Action::NetworkLoss, ..cut(&["proxy"], named(&["pg-1", "pg-2"])) };
        let inventory = with_a_neighbour(host_network);
        let found = measure(&experiment(vec![cut]), &inventory).impacts;
        let cluster = found.iter().find(|it| it.size == 3)?;
        Some((cluster.effect, cluster.primary, cluster.lost))
    };
    assert_eq!(partitioned(false), None);
    assert_eq!(partitioned(true), Some((Effect::Isolated, true, 1)));
}

#[test]
fn block_device_and_node_disk_faults_affect_all_pods_on_the_node() {
    let slow = neighbour_fault(Action::BlockDelay, Effect::Degraded, false);
    assert_eq!(neighbour_impact(false, slow), Some((Effect::Degraded, 1, 0)));
    let full = |node_disk| neighbour_fault(Action::DiskFill, Effect::Down, node_disk);
    assert_eq!(neighbour_impact(false, full(true)), Some((Effect::Down, 1, 1)));
    assert_eq!(neighbour_impact(false, full(false)), None);
}

#[test]
fn faults_share_a_draw_even_if_only_one_affects_the_node() {
    let mut all_pods = target(PodQuery::default());
    all_pods.mode = Mode::One;
    let kill = fault(Effect::Down, FaultTarget::Pods(all_pods));
    let fill =
        Fault { aim: kill.aim.clone(), ..neighbour_fault(Action::DiskFill, Effect::Down, true) };
    let inventory = with_a_neighbour(false);
    let found = measure(&experiment(vec![kill, fill]), &inventory);
    let cluster = cluster_impact(&found, &inventory);
    assert_eq!((found.nodes, cluster.hits, cluster.lost), (1, 1, 1));
}

#[test]
fn live_node_disk_fault_counts_across_namespaces() {
    let lost = |node_disk| {
        let inventory = with_a_neighbour(false);
        let fault = neighbour_fault(Action::DiskFill, Effect::Down, node_disk);
        let active = ActiveExperiment {
            experiment: Arc::new(experiment(vec![fault])),
            records: inventory.find_pod("web", "proxy").map(|pod| vec![pod]),
            started: None,
            workflow: None,
        };
        let inventory = inventory.with_active(vec![active]);
        let found = measure(&experiment(vec![down(&["pg-1"])]), &inventory);
        cluster_impact(&found, &inventory).lost
    };
    assert_eq!((lost(false), lost(true)), (1, 2));
}

#[test]
fn live_host_network_fault_counts_across_namespaces() {
    let lost = |host_network| {
        let inventory = with_a_neighbour(host_network);
        let loss = neighbour_fault(Action::NetworkLoss, Effect::Isolated, false);
        let active = ActiveExperiment {
            experiment: Arc::new(experiment(vec![loss])),
            records: None,
            started: None,
            workflow: None,
        };
        let inventory = inventory.with_active(vec![active]);
        let found = measure(&experiment(vec![down(&["pg-1"])]), &inventory);
        cluster_impact(&found, &inventory).lost
    };
    assert_eq!((lost(false), lost(true)), (1, 2));
}
