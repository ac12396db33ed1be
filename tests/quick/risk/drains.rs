//! `--drain-order` and `--may-drain`: where pods land, what is announced, and the printed steps.

use serde_json::{Value, json};

use crate::support::objects::items;
use crate::support::topology::{HOST, ZONE};
use crate::support::world::World;

impl World {
    /// Gives the database `pg` the status of a healthy one, without which the built-in policies spare every member.
    pub(crate) fn report_healthy(&mut self) {
        let status = json!({"phase": "Cluster in healthy state", "readyInstances": 3, "currentPrimary": "pg-0", "targetPrimary": "pg-0",
            "conditions": [{"type": "Ready", "status": "True"}]});
        self.patch("pg", &json!({"status": status}));
    }

    fn accept_downtime(&mut self) {
        let accepted =
            json!({"firebreak.dev/accept-risk.NodeLossTakesAllMembers": "2026-12-31 it is a test"});
        self.patch("pg", &json!({"metadata": {"annotations": accepted}}));
    }

    fn order(&self) -> Value {
        self.risks(&["--drain-order", "-ojson"]).json()
    }

    /// Returns the exit code and the text of the answer for some nodes.
    fn may_drain(&self, nodes: &str) -> (i32, String) {
        let output = self.risks(&["--may-drain", nodes]);
        (output.code.unwrap(), output.describe())
    }

    #[track_caller]
    fn assert_answer(&self, nodes: &str, code: i32, part: &str) {
        let answer = self.may_drain(nodes);
        assert!(
            answer.0 == code && answer.1.contains(part),
            "expected {code} and {part:?}: {}",
            answer.1
        );
    }

    fn policy(&mut self, spec: &Value) {
        self.objects.push(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "own"}, "spec": spec}));
    }
}

type Change = fn(&mut World);

/// Changes to two nodes and one pod. If the pod then has to wait for its node, each has the number of
/// nodes to add.
const LANDINGS: [(&str, Change, Option<usize>); 10] = [
    ("nothing", |_| {}, None),
    ("a cordon", |world| world.patch("n1", &json!({"spec": {"unschedulable": true}})), Some(1)),
    (
        "a taint",
        |world| {
            world.patch(
                "n1",
                &json!({"spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}),
            );
        },
        Some(1),
    ),
    (
        "a tolerated taint",
        |world| {
            world.patch("n1", &json!({"spec": {"taints": [{"key": "gpu", "value": "a", "effect": "NoSchedule"}]}}));
            world.patch(
                "web-0",
                &json!({"spec": {"tolerations": [{"key": "gpu", "operator": "Exists"}]}}),
            );
        },
        None,
    ),
    (
        "requests",
        |world| {
            world.patch("n1", &json!({"status": {"allocatable": {"cpu": "1", "memory": "8Gi"}}}));
            let container = json!({"resources": {"requests": {"cpu": "600m"}}});
            world.patch("web-0", &json!({"spec": {"containers": [container, container]}}));
        },
        Some(1),
    ),
    (
        "a node selector",
        |world| world.patch("web-0", &json!({"spec": {"nodeSelector": {ZONE: "z0"}}})),
        Some(1),
    ),
    ("a zonal volume", |world| world.mount("web-0", Some((ZONE, "z0".to_owned()))), Some(1)),
    ("a volume that follows", |world| world.mount("web-0", None), None),
    ("a local volume", |world| world.mount("web-0", Some((HOST, "n0".to_owned()))), Some(0)),
    (
        "another pod's anti-affinity",
        |world| {
            world.workload("DaemonSet", "agent", &[1]);
            world.repel("agent-0", "web", HOST);
        },
        Some(1),
    ),
];

#[test]
fn pod_lands_only_where_the_scheduler_would_put_it() {
    for (name, change, missing_nodes) in LANDINGS {
        let mut world = World::with_zones(&[0, 1]);
        world.workload("Deployment", "web", &[0]);
        change(&mut world);
        let order = world.order();
        let down: Vec<&Value> =
            items(&order["waves"]).iter().flat_map(|wave| items(&wave["down"])).collect();
        let until =
            if missing_nodes.is_some() { "n0 is back" } else { "it has started on another node" };
        assert_eq!(
            down[0]["message"],
            format!("Deployment db/web is down until {until}"),
            "{name}"
        );
        assert_eq!(items(&order["addNodes"]).len(), missing_nodes.unwrap_or(0), "{name}: {order}");
        assert_eq!(world.snapshot().order(), order, "snapshot with {name}");
    }
}

#[test]
fn drain_that_would_hang_is_blocked_until_the_named_node_is_added() {
    let mut world = World::with_zones(&[0]);
    world.workload("Deployment", "api", &[0, 0]);
    world.budget("api", &json!({"app": "api"}), 1);
    let order = world.order();
    assert!(
        order["blocked"][0]["causes"][0].as_str().unwrap().contains("wait for good"),
        "{order}"
    );
    assert_eq!(
        order["addNodes"],
        json!([{"count": 1, "like": "n0", "zone": "z0", "pods": ["db/api-0", "db/api-1"]}])
    );
    world.objects.extend(World::with_zones(&[0, 0]).objects.split_off(1));
    let order = world.order();
    assert_eq!(
        [&order["blocked"], &order["addNodes"], &order["waves"][0]["down"]],
        [&json!([]); 3]
    );
}

#[test]
fn waves_leave_each_zone_schedulable_and_name_what_may_gather() {
    for (volumes_are_zonal, less_spread) in [(false, 1), (true, 0)] {
        let mut world = World::with_zones(&[0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2]);
        world.galera("mysql", &[0, 4, 8]);
        for zone in 0..3 {
            world.mount(
                &format!("mysql-{zone}"),
                volumes_are_zonal.then(|| (ZONE, format!("z{zone}"))),
            );
        }
        let order = world.order();
        assert_eq!(items(&order["lessSpread"]).len(), less_spread, "{order}");
        for wave in items(&order["waves"]) {
            let zones = items(&wave["nodes"])
                .iter()
                .map(|node| node.as_str().unwrap()[1..].parse::<usize>().unwrap() / 4);
            assert!(
                (0..3).all(|zone| zones.clone().filter(|own| *own == zone).count() <= 2),
                "{wave}"
            );
        }
    }
}

#[test]
fn proxy_and_member_of_one_database_are_in_different_waves() {
    let mut world = World::with_zones(&[0; 12]);
    world.galera("mysql", &[0, 1, 2]);
    world.workload("StatefulSet", "haproxy", &[3, 4]);
    for proxy in ["haproxy-0", "haproxy-1"] {
        world.patch(proxy, &json!({"metadata": {"labels": {"app.kubernetes.io/instance": "mysql", "app.kubernetes.io/component": "haproxy"}}}));
    }
    for wave in items(&world.order()["waves"]) {
        let of_database = items(&wave["nodes"])
            .iter()
            .filter(|node| (0..5).any(|index| **node == format!("n{index}")));
        assert!(of_database.count() <= 1, "{wave}");
    }
}

#[test]
fn order_goes_on_with_the_labelled_nodes_and_ends() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.report_healthy();
    let commands = |world: &World| -> Vec<String> {
        let steps = world.order()["waves"][0]["steps"].clone();
        items(&steps).iter().filter_map(|step| Some(step["command"].as_str()?.to_owned())).collect()
    };
    assert_eq!(
        commands(&world),
        [
            "kubectl label nodes --all firebreak.dev/drain=pending",
            "kubectl cnpg promote --namespace db pg pg-2",
            "firebreak risks --may-drain n0,n3 --wait 15m && kubectl drain n0 n3 --ignore-daemonsets --delete-emptydir-data --timeout 15m",
            "kubectl label nodes n0 n3 firebreak.dev/drain- && kubectl uncordon n0 n3",
            "firebreak risks --drain-order --wait 15m",
        ]
    );
    world.patch("n1", &json!({"metadata": {"labels": {"firebreak.dev/drain": "pending"}}}));
    assert_eq!(commands(&world).len(), 2);
    let text = world.risks(&["--drain-order"]).out;
    assert!(
        text.contains("1 of 4 nodes are left") && text.ends_with("This is the last wave.\n"),
        "{text}"
    );
}

#[test]
fn node_of_a_lone_database_is_in_a_wave_once_its_downtime_is_accepted() {
    let mut world = World::with_postgres(&[0]);
    world.mount("pg-0", None);
    assert_eq!(items(&world.order()["blocked"]).len(), 1);
    assert_eq!(world.risks(&["--drain-order"]).code, Some(1));

    world.accept_downtime();
    assert!(items(&world.order()["blocked"]).is_empty());
    let text = world.risks(&["--drain-order", "--wave-size=4"]).out;
    assert!(text.contains("db/pg is down") && text.contains("--may-drain"), "{text}");
    world.assert_answer("n0", 0, "A database goes down");
}

#[test]
fn blocked_control_plane_node_holds_back_the_workers() {
    let mut world = World::with_postgres(&[0]);
    world.patch(
        "n0",
        &json!({"metadata": {"labels": {"node-role.kubernetes.io/control-plane": ""}}}),
    );
    let order = world.order();
    assert_eq!((items(&order["waves"]).len(), items(&order["blocked"]).len()), (0, 4));
}

#[test]
fn order_prints_no_wave_that_the_policies_deny() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.report_healthy();
    world.policy(&json!({"limits": {"database": {}}}));
    assert_eq!(world.order()["blocked"], json!([]));
    world.patch("own", &json!({"spec": {"drains": {"judgeAs": "Chaos"}, "windows": {"timeZone": "UTC", "allow": [{"days": ["Sun"], "from": "02:00", "to": "04:00"}]}}}));
    let order = world.order();
    assert_eq!(order["waves"][0]["nodes"], json!(["n3"]));
    assert!(
        order["blocked"][0]["causes"][0].as_str().unwrap().contains("OutsideWindow"),
        "{order}"
    );
}

#[test]
fn gate_waits_for_members_budgets_and_switchovers() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.patch("pg", &json!({"status": {"phase": "Cluster in healthy state", "readyInstances": 3, "currentPrimary": "pg-0", "targetPrimary": "pg-0",
        "conditions": [{"type": "Ready", "status": "True"}]}}));
    world.assert_answer("node/n1", 0, "Yes: every database keeps serving");
    // The real operator failed over, because nothing held the eviction back.
    world.assert_answer("n0", 1, "kubectl cnpg promote --namespace db pg pg-1");
    let mut held = world.clone();
    held.budget("pg-primary", &json!({"cnpg.io/instanceRole": "primary"}), 1);
    held.assert_answer("n0", 0, "switches over from pg-0 once its node is cordoned");
    world.assert_answer("n0,n1,n2", 1, "takes all members");
    world.assert_answer("n9", 2, "node \"n9\" not found");
    let mut degraded = world.clone();
    degraded.patch("pg-2", &json!({"status": {"conditions": []}}));
    let waiting = json!({"phase": "Waiting for the instances to become active", "readyInstances": 2,
        "conditions": [{"type": "Ready", "status": "False"}]});
    degraded.patch("pg", &json!({"status": waiting}));
    degraded.assert_answer("n1", 1, "retry when the other members are healthy");
    degraded.assert_answer("n2", 0, "Yes");
    world.budget("all", &json!({"app": "pg"}), 3);
    world.assert_answer("n1", 1, "PodDisruptionBudget db/all allows no eviction");

    let mut plain = World::with_zones(&[0, 1, 2]);
    plain.workload("StatefulSet", "pg", &[0, 1, 2]);
    plain.patch(
        "pg",
        &json!({"metadata": {"annotations": {"firebreak.dev/database": "postgresql"}}}),
    );
    for (pod, role) in [("pg-0", "primary"), ("pg-1", "replica"), ("pg-2", "replica")] {
        plain.patch(pod, &json!({"metadata": {"labels": {"role": role}}}));
    }
    // Nothing would switch over, so the drain does not wait for that.
    plain.assert_answer("n0", 0, "fails over when its primary pg-0 is evicted");
}

#[test]
fn gate_refuses_a_single_member_until_that_is_accepted_and_no_policy_holds_it() {
    let mut world = World::with_postgres(&[0]);
    world.mount("pg-0", None);
    world.assert_answer("n0", 1, "accept its downtime");
    assert_eq!(world.risks(&["--may-drain=n0", "--no-downtime", "--edition=2027"]).code, Some(1));

    world.accept_downtime();
    world.assert_answer("n0", 0, "A database goes down");
    world.policy(&json!({"limits": {"database": {}}, "drains": {"whenStuck": "Deny"}}));
    world.assert_answer("n0", 1, "QuorumLost");
    let output = world.risks(&["--may-drain=n0", "--wait=1s"]);
    assert!(
        output.code == Some(2) && output.err.contains("needs a live cluster"),
        "{}",
        output.describe()
    );
}

#[test]
fn last_confirming_standby_is_an_outage_only_if_writes_wait_for_it_without_end() {
    for (durability, code, answer) in
        [("required", 1, "takes the quorum"), ("preferred", 0, "every database keeps serving")]
    {
        let mut world = World::with_postgres(&[0, 1]);
        let synchronous = json!({"method": "any", "number": 1, "dataDurability": durability});
        let status = json!({"phase": "Cluster in healthy state", "currentPrimary": "pg-0", "readyInstances": 2,
            "conditions": [{"type": "Ready", "status": "True"}]});
        world.patch(
            "pg",
            &json!({"spec": {"postgresql": {"synchronous": synchronous}}, "status": status}),
        );
        world.assert_answer("n1", code, answer);
    }
}

/// A former primary of CloudNativePG 1.30 did not start while its bucket was down.
#[test]
fn failing_archive_blocks_no_standby_and_puts_the_primary_last() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    let conditions = json!([{"type": "Ready", "status": "True"}, {"type": "ContinuousArchiving", "status": "False"}]);
    let backup = json!({"barmanObjectStore": {"destinationPath": "s3://backups"}});
    let status =
        json!({"phase": "Cluster in healthy state", "readyInstances": 3, "conditions": conditions});
    world.patch("pg", &json!({"spec": {"backup": backup}, "status": status}));
    world.assert_answer("n1", 0, "or drain n0 last");
}

/// CloudNativePG 1.30 reported this after a failover, while both replicas were streaming.
#[test]
fn stale_timelines_neither_block_a_drain_nor_get_a_replica_promoted() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    let reported =
        json!({"pg-0": {"timeLineID": 2}, "pg-1": {"timeLineID": 1}, "pg-2": {"timeLineID": 1}});
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let status = json!({"phase": "Cluster in healthy state", "readyInstances": 3, "conditions": ready,
        "currentPrimary": "pg-0", "targetPrimary": "pg-0", "timelineID": 2, "instancesReportedState": reported});
    world.patch("pg", &json!({"status": status}));
    world.budget("pg-primary", &json!({"cnpg.io/instanceRole": "primary"}), 1);
    let order = world.order();
    assert_eq!(order["blocked"], json!([]));
    assert!(order.to_string().contains("wait until the operator has promoted"), "{order}");
    world.assert_answer("n0", 0, "Yes: every database keeps serving");
    world.assert_answer("n0", 0, "is assumed");
    let findings = world.risks(&["--explain"]).out;
    assert!(
        findings.contains("ReplicationUnknown") && findings.contains("readiness.type: streaming"),
        "{findings}"
    );
    assert!(!findings.contains("LossTakesPrimary"), "{findings}");
}

impl World {
    /// Three members of etcd, each on a node in a zone of its own, which its volume is tied to.
    pub(super) fn with_etcd() -> Self {
        let mut world = Self::with_zones(&[0, 1, 2]);
        world.workload("StatefulSet", "etcd", &[0, 1, 2]);
        world.patch(
            "etcd",
            &json!({"metadata": {"annotations": {"firebreak.dev/database": "etcd"}}}),
        );
        for index in 0..3 {
            world.mount(&format!("etcd-{index}"), Some((ZONE, format!("z{index}"))));
        }
        world
    }
}

#[test]
fn member_on_a_lost_node_is_down_although_its_pod_is_still_ready() {
    let mut world = World::with_etcd();
    world.assert_answer("n0", 0, "Yes");
    world.patch("n2", &json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}));
    world.assert_answer("n0", 1, "repair its other members first");
    assert_eq!(world.risks(&["--lose=node/n0"]).code, Some(1));
}

#[test]
fn order_warns_that_it_lifts_an_earlier_cordon() {
    let mut world = World::with_etcd();
    world.patch("n1", &json!({"spec": {"unschedulable": true}}));
    assert!(world.order()["notes"].to_string().contains("n1 is cordoned already"));
}
