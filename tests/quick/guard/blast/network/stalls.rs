//! Verdicts on faults that make commits wait for a silent member.

use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use super::drill::{Drill, Harm, Syntax, TOOLS};
use super::{default_policies, inventory, members, policy, synchronous_world, verdict, world};

const ALL_TRAFFIC: [&str; 0] = [];

fn stalls(verdict: &Verdict) -> bool {
    let messages = verdict.violations.iter().map(|found| &found.message);
    messages.chain(&verdict.warning_lines()).any(|text| text.contains("can stall"))
}

/// Returns the reasons for which the default policies deny an object.
fn denial(object: Value, world: Vec<Value>) -> String {
    let verdict = verdict(object, &inventory(world), &default_policies());
    let reasons = verdict.violations.iter().map(firebreak::guard::policy::Violation::reason_name);
    reasons.collect::<Vec<_>>().join(" ")
}

fn chaos(harm: Harm, pods: &[&str]) -> Value {
    Drill::new(harm, pods, &ALL_TRAFFIC).written_as(TOOLS[2]).unwrap()
}

/// Returns the world in which a resource of this kind, with these fields, manages the pods of `pg`.
fn operated(kind: &str, fields: &Value) -> Vec<Value> {
    let (version, labels, role_label) = match kind {
        "Cluster" => (
            "postgresql.cnpg.io/v1",
            json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance"}),
            "cnpg.io/instanceRole",
        ),
        "postgresql" => ("acid.zalan.do/v1", json!({}), "spilo-role"),
        "PostgresCluster" => (
            "postgres-operator.crunchydata.com/v1",
            json!({"postgres-operator.crunchydata.com/cluster": "pg",
                "postgres-operator.crunchydata.com/data": "postgres"}),
            "postgres-operator.crunchydata.com/role",
        ),
        _ => (
            "k8s.mariadb.com/v1alpha1",
            json!({"app.kubernetes.io/name": "mariadb", "app.kubernetes.io/instance": "pg"}),
            "k8s.mariadb.com/role",
        ),
    };
    let mut all = world();
    for object in all.iter_mut().filter(|object| object["metadata"]["labels"]["app"] == "pg") {
        let own = &mut object["metadata"]["labels"];
        own[role_label] = own["role"].clone();
        json_patch::merge(own, &labels);
    }
    let mut resource = json!({"apiVersion": version, "kind": kind,
        "metadata": {"name": "pg", "namespace": "shop"},
        "spec": {"instances": 3, "numberOfInstances": 3, "replicas": 3},
        "status": {"PostgresClusterStatus": "Running", "phase": "Cluster in healthy state",
            "readyInstances": 3, "conditions": [{"type": "Ready", "status": "True"}]}});
    json_patch::merge(&mut resource, fields);
    all.push(resource);
    all
}

/// Sets the annotation in which a Patroni member reports its status.
fn set_status(world: &mut [Value], pod: &str, status: &Value) {
    let pod = world.iter_mut().find(|object| object["metadata"]["name"] == pod);
    pod.unwrap()["metadata"]["annotations"] = json!({"status": status.to_string()});
}

/// The kind and spec of a database of three, and how many silent standbys stall it; 3 for never.
const MODES: &str = r#"
3 postgresql {}
1 postgresql {"patroni": {"synchronous_mode": true}}
2 postgresql {"patroni": {"synchronous_mode": "quorum"}}
1 postgresql {"patroni": {"synchronous_mode": "quorum", "synchronous_node_count": 2}}
1 postgresql {"postgresql": {"parameters": {"synchronous_standby_names": "*"}}}
2 postgresql {"postgresql": {"parameters": {"synchronous_standby_names": "ANY 1 (*)"}}}
1 postgresql {"postgresql": {"parameters": {"synchronous_standby_names": "ANY 1 (a)"}}}
1 PostgresCluster {"patroni": {"dynamicConfiguration": {"synchronous_mode": true}}}
3 Cluster {}
2 Cluster {"postgresql": {"synchronous": {"method": "any", "number": 1}}}
1 Cluster {"postgresql": {"synchronous": {"method": "first", "number": 1}}}
1 Cluster {"postgresql": {"synchronous": {"method": "any", "number": 2, "dataDurability": "preferred"}}}
1 Cluster {"postgresql": {"synchronous": {"method": "any", "number": 1, "maxStandbyNamesFromCluster": 1}}}
2 Cluster {"minSyncReplicas": 0, "maxSyncReplicas": 1}
1 Cluster {"minSyncReplicas": 1, "maxSyncReplicas": 2}
2 MariaDB {"replication": {"enabled": true}}
3 MariaDB {"replication": {"enabled": true, "semiSyncEnabled": false}}
1 MariaDB {"galera": {"enabled": true}}"#;

#[test]
fn replication_mode_decides_how_many_silent_standbys_stall_writes() {
    let policies = policy(&json!({"maxPods": 9}));
    for line in MODES.trim().lines() {
        let cells: Vec<&str> = line.splitn(3, ' ').collect();
        let spec: Value = serde_json::from_str(cells[2]).unwrap();
        let inventory = inventory(operated(cells[1], &json!({"spec": spec})));
        for pods in [&["pg-1"][..], &["pg-1", "pg-2"]] {
            let judge = |harm| verdict(chaos(harm, pods), &inventory, &policies);
            let cut = judge(Harm::Partition);
            assert_eq!(cut.decision, Decision::Allow, "{line}");
            assert_eq!(stalls(&cut), pods.len() >= cells[0].parse().unwrap(), "{line}: {pods:?}");
            assert!(!stalls(&judge(Harm::Kill)), "{line}");
        }
    }
}

#[test]
fn default_policy_denies_cutting_off_a_synchronous_standby_but_not_killing_it() {
    let mut world =
        operated("postgresql", &json!({"spec": {"patroni": {"synchronous_mode": true}}}));
    let from_primary = Drill::new(Harm::Partition, &["pg-1"], &["pg-0"]);
    for object in TOOLS.iter().filter_map(|syntax| from_primary.written_as(*syntax)) {
        assert_eq!(denial(object, world.clone()), "WritesCanStall");
    }
    for (harm, expected) in [
        (Harm::Kill, ""),
        (Harm::Delay(100), ""),
        (Harm::Delay(15_000), "WritesCanStall"),
        (Harm::Loss(5), ""),
        (Harm::Loss(60), "WritesCanStall"),
    ] {
        assert_eq!(denial(chaos(harm, &["pg-1"]), world.clone()), expected, "{harm:?}");
    }
    set_status(&mut world, "pg-1", &json!({"tags": {"nosync": true}}));
    assert_eq!(denial(chaos(Harm::Partition, &["pg-1"]), world), "");
}

#[test]
fn freezing_a_standby_or_losing_its_node_stalls_writes() {
    let object = |version: &str, kind: &str, spec: Value| {
        json!({"apiVersion": version, "kind": kind, "spec": spec,
            "metadata": {"name": "drill", "namespace": "shop"}})
    };
    let blade = |scope: &str, target: &str, action: &str| {
        let matchers = json!([{"name": "namespace", "value": ["shop"]},
            {"name": "names", "value": ["pg-1"]}, {"name": "timeout", "value": ["60"]}]);
        let experiment =
            json!({"scope": scope, "target": target, "action": action, "matchers": matchers});
        object("chaosblade.io/v1alpha1", "ChaosBlade", json!({"experiments": [experiment]}))
    };
    let mesh = |kind: &str, mut spec: Value| {
        let target =
            json!({"mode": "all", "duration": "1m", "selector": {"pods": {"shop": ["pg-1"]}}});
        json_patch::merge(&mut spec, &target);
        object("chaos-mesh.org/v1alpha1", kind, spec)
    };
    let disk = |delay: &str| {
        mesh("IOChaos", json!({"action": "latency", "delay": delay, "volumePath": "/data"}))
    };
    let node = |name: &str| {
        let env = json!([{"name": "TARGET_NODE", "value": "node-1"}]);
        let spec = json!({"engineState": "active", "chaosServiceAccount": "litmus",
            "experiments": [{"name": name, "spec": {"components": {"env": env}}}]});
        object("litmuschaos.io/v1alpha1", "ChaosEngine", spec)
    };
    let mut world = synchronous_world("first 1", "none");
    world.extend((0..5).map(|index| json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("node-{index}")}})));
    let inventory = inventory(world);
    let policies = policy(&json!({"maxPods": 9}));
    for (object, expected) in [
        (blade("container", "process", "stop"), true),
        (blade("container", "process", "kill"), false),
        (blade("pod", "pod", "fail"), false),
        (mesh("PodChaos", json!({"action": "pod-failure"})), false),
        (disk("30s"), true),
        (disk("10ms"), false),
        (node("node-restart"), true),
        (node("node-drain"), false),
    ] {
        let verdict = verdict(object.clone(), &inventory, &policies);
        let context = format!("{object}\n{}", verdict.explain());
        assert_eq!((verdict.decision, stalls(&verdict)), (Decision::Allow, expected), "{context}");
    }
}

#[test]
fn stall_that_is_not_certain_is_only_a_warning() {
    let drill = Drill::new(Harm::Partition, &["pg-1"], &["pg-0"]);
    let policies = policy(&json!({"database": {"writeStalls": "Deny"}}));
    for (world, syntax, expected) in [
        (world(), TOOLS[0], (Decision::Allow, true)),
        (synchronous_world("none", "none"), TOOLS[0], (Decision::Allow, false)),
        (synchronous_world("misspelt", "none"), TOOLS[0], (Decision::Deny, true)),
        (synchronous_world("first 1", "none"), Syntax::NetworkPolicy, (Decision::Allow, true)),
    ] {
        let verdict = verdict(drill.written_as(syntax).unwrap(), &inventory(world), &policies);
        assert_eq!((verdict.decision, stalls(&verdict)), expected, "{}", verdict.explain());
    }
}

#[test]
fn standbys_that_live_chaos_takes_cannot_confirm() {
    let mut world = synchronous_world("any 1", "none");
    let policies = policy(&json!({"maxPods": 9}));
    let judge = |world| verdict(chaos(Harm::Partition, &["pg-1"]), &inventory(world), &policies);
    assert!(!stalls(&judge(world.clone())));
    let mut live = chaos(Harm::Partition, &["pg-2"]);
    live["metadata"]["name"] = json!("live");
    world.push(live);
    assert!(stalls(&judge(world)));
}

/// Compares every partition of five members with a count of the links that the primary loses.
#[test]
fn stalls_of_partitions_match_brute_force() {
    let subset = |bits: u32| -> Vec<String> {
        let numbered = members("mysql").into_iter().zip(0..);
        numbered.filter(|(_, bit)| bits & (1 << bit) != 0).map(|(pod, _)| pod).collect()
    };
    let policies = policy(&json!({"maxPods": 9}));
    for (mode, spare) in [("first 1", 0), ("any 3", 1), ("any 1", 3)] {
        let inventory = inventory(synchronous_world("none", mode));
        for (near, far) in (1..32).flat_map(|near| (0..32).map(move |far| (near, far))) {
            let drill = Drill::new(Harm::Partition, &subset(near), &subset(far));
            let far = if far == 0 { 31 } else { far };
            let is_cut = |from: u32, to: u32| near & (1 << from) != 0 && far & (1 << to) != 0;
            let silent = (1..5).filter(|standby| is_cut(0, *standby) || is_cut(*standby, 0));
            let verdict = verdict(drill.written_as(TOOLS[2]).unwrap(), &inventory, &policies);
            assert_eq!(stalls(&verdict), silent.count() > spare, "{mode}: {drill:?}");
        }
    }
}

#[test]
fn replica_on_an_old_timeline_is_no_standby_and_may_be_killed() {
    for (timeline, expected) in [(4, "QuorumLost"), (7, ""), (0, "")] {
        let fields = json!({"spec": {"postgresql": {"synchronous": {"method": "any", "number": 1}}},
            "status": {"timelineID": 7, "instancesReportedState": {"pg-1": {"timeLineID": 7}, "pg-2": {"timeLineID": timeline}}}});
        let mut patroni =
            operated("postgresql", &json!({"spec": {"patroni": {"synchronous_mode": true}}}));
        set_status(&mut patroni, "pg-0", &json!({"timeline": 7}));
        set_status(&mut patroni, "pg-2", &json!({"timeline": timeline}));
        for world in [operated("Cluster", &fields), patroni] {
            let quorum = policy(&json!({"database": {"quorum": "Keep", "state": "Any"}}));
            for (victim, expected) in [("pg-1", expected), ("pg-2", "")] {
                let kill =
                    verdict(chaos(Harm::Kill, &[victim]), &inventory(world.clone()), &quorum);
                assert_eq!(Vec::from_iter(super::reasons(&kill)).concat(), expected);
            }
            let two =
                policy(&json!({"database": {"primary": "WithHealthyStandby", "minStandbys": 2}}));
            let failover = verdict(chaos(Harm::Kill, &["pg-0"]), &inventory(world), &two);
            assert_eq!(super::reasons(&failover).contains("StandbysTooFew"), timeline == 4);
        }
    }
}
