//! DatabaseProfiles in `check`, `databases` and `init profile`.

use serde_json::{Value, json};

use super::NO_BASELINE;
use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{blast_radius_policy, merged, ready_pod, stateful_set_owner};
use crate::support::shop::assert_output;
use crate::support::source::source;
use crate::support::world::World;

const NOW: &str = "--now=2026-12-01T12:00:00Z";

/// Returns a ready pod of the StatefulSet that its name starts with.
fn pod(name: &str, labels: &Value) -> Value {
    let labels = merged(json!({"app": "tally", "cluster": "ledger"}), labels);
    let owners = stateful_set_owner(name.rsplit_once('-').unwrap().0);
    let volumes = ["data", "journal"]
        .map(|claim| json!({"persistentVolumeClaim": {"claimName": format!("{claim}-{name}")}}));
    let fields = json!({"metadata": {"labels": labels, "ownerReferences": owners},
        "spec": {"containers": [{"name": "main"}], "volumes": volumes}});
    ready_pod(&format!("shop/{name}"), &fields)
}

/// Returns three members in one StatefulSet each. `b-0` leads.
fn members() -> Vec<Value> {
    let state = |name: &str| {
        if name == "b-0" { "leading" } else { "following" }
    };
    let member = |name| pod(name, &json!({"state": state(name)}));
    ["a-0", "b-0", "c-0"].map(member).into()
}

fn profile(fields: &Value) -> Value {
    let mut spec = json!({"members": {"matchLabels": {"app": "tally"}}, "groupBy": ["cluster"]});
    spec.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "DatabaseProfile",
        "metadata": {"name": "tally"}, "spec": spec})
}

fn by_label() -> Value {
    json!({"leader": {"matchLabels": {"state": "leading"}}})
}

fn with_resource(fields: &Value) -> Value {
    let mut profile = profile(fields);
    profile["spec"]["resource"] = json!({"group": "example.com", "kind": "Tally"});
    profile
}

fn resource(status: &Value) -> Value {
    json!({"apiVersion": "example.com/v1", "kind": "Tally", "status": status,
        "metadata": {"name": "ledger", "namespace": "shop"}})
}

fn policy(databases: &Value, limits: &Value) -> String {
    let spec = json!({"protects": {"databases": databases}, "limits": {"database": limits}});
    blast_radius_policy("p", &spec).to_string()
}

fn kill(pods: &[&str]) -> String {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "shop"},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"pods": {"shop": pods}}}})
    .to_string()
}

/// Returns a SanctionedExperiment on the database `ledger` of this kind.
fn experiment(kind: &str) -> String {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "shop"},
        "spec": {"hypothesis": "x", "database": {"kind": kind, "name": "ledger"}, "native": {"podDelete": {}}}})
    .to_string()
}

/// A directory with a world, and a policy that protects the primary, the quorum and the state of every database.
/// It applies without the baseline, so that each reason is one of the profile.
struct Project(TempDir);

impl Project {
    fn new(pods: &[Value], others: &[Value]) -> Self {
        let policy = policy(&json!(["*"]), &json!({"state": "Healthy"}));
        let dir = World::new([pods, others].concat()).directory();
        dir.add("policy.yaml", &policy);
        dir.add("baseline.yaml", NO_BASELINE);
        Self(dir)
    }

    fn check(&self, object: &str, extra: &[&str]) -> CommandOutput {
        self.0.add("object.yaml", object);
        let check = [
            "check",
            "object.yaml",
            "--world=world.json",
            "--policy=policy.yaml",
            "--policy=baseline.yaml",
            NOW,
        ];
        self.0.run(&[&check[..], extra].concat())
    }

    fn reasons(&self, object: &str, extra: &[&str]) -> Vec<String> {
        let report = self.check(object, &[extra, &["--format=json"]].concat()).json();
        let results = report["results"].as_array().unwrap().iter();
        let violations = results.flat_map(|it| it["violations"].as_array().unwrap());
        violations.map(|it| it["reason"].as_str().unwrap().to_owned()).collect()
    }

    fn kill(&self, pods: &[&str]) -> Vec<String> {
        self.reasons(&kill(pods), &[])
    }

    fn databases(&self) -> Vec<Value> {
        let report = self.0.run(&["databases", "--world=world.json", "-o", "json"]).json();
        report["databases"].as_array().unwrap().clone()
    }
}

const ALLOWED: [&str; 0] = [];

#[test]
fn profile_joins_workloads_and_protects_the_leader_and_a_majority() {
    assert_eq!(Project::new(&members(), &[]).kill(&["b-0"]), ALLOWED);
    let project = Project::new(&members(), &[profile(&by_label())]);
    assert_eq!(project.kill(&["a-0"]), ALLOWED);
    assert_eq!(project.kill(&["b-0"]), ["PrimaryAtRisk"]);
    assert_eq!(project.kill(&["a-0", "c-0"]), ["QuorumLost"]);
    let [database] = &project.databases()[..] else {
        panic!("expected one database");
    };
    assert_eq!((&database["name"], &database["mayLose"]), (&json!("ledger"), &json!(1)));
}

#[test]
fn profile_counts_among_the_policies_and_the_checked_files() {
    let project = Project::new(&members(), &[]);
    project.0.add("profile.yaml", &profile(&by_label()).to_string());
    for extra in ["--policy=profile.yaml", "profile.yaml"] {
        assert_eq!(project.reasons(&kill(&["b-0"]), &[extra]), ["PrimaryAtRisk"], "{extra}");
    }
}

#[test]
fn every_set_of_members_is_denied_exactly_if_it_breaks_a_quorum_rule() {
    // The first three are controllers, and the last three brokers.
    let names = ["n-0", "n-1", "n-2", "n-3", "n-4"];
    let roles =
        |at: usize| json!({"controller": (at < 3).to_string(), "broker": (at > 1).to_string()});
    let pods: Vec<Value> = (0..5).map(|at| pod(names[at], &roles(at))).collect();
    let quorum = json!({"quorum": [
        {"name": "controllers", "voters": {"matchLabels": {"controller": "true"}}, "majority": true},
        {"name": "brokers", "voters": {"expression": "pod.ordinal > 1"}, "expression": "voters - 1"}]});
    let project = Project::new(&pods, &[profile(&quorum)]);
    for set in 1..32_u32 {
        let lost: Vec<&str> = (0..5).filter(|at| set >> at & 1 == 1).map(|at| names[at]).collect();
        let breaks = (set & 0b00111).count_ones() > 1 || (set & 0b11100).count_ones() > 1;
        assert_eq!(project.kill(&lost) == ["QuorumLost"], breaks, "{lost:?}");
    }
    let output = project.check(&kill(&["n-0", "n-1"]), &[]);
    assert!(output.out.contains("1 of 3 healthy controllers"), "{}", output.describe());
    assert_eq!(project.databases()[0]["mayLose"], 1);
}

#[test]
fn missing_members_count_as_lost() {
    let all_but_one = json!({"quorum": [{"allBut": 1}]});
    let template = json!({"metadata": {"labels": {"app": "tally", "cluster": "ledger"}}});
    let owner = json!({"apiVersion": "example.com/v1", "kind": "Tally", "name": "ledger", "controller": true});
    let idle = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": 1, "template": template},
        "metadata": {"name": "d", "namespace": "shop", "ownerReferences": [owner]}});
    let mut sized = with_resource(&all_but_one);
    sized["spec"]["size"] = json!("resource.status.size");
    let cases = [
        (vec![profile(&all_but_one)], &ALLOWED[..]),
        (vec![profile(&all_but_one), idle], &["QuorumLost", "DatabaseUnhealthy"]),
        (vec![sized.clone(), resource(&json!({"size": 3}))], &ALLOWED),
        (vec![sized, resource(&json!({"size": 4}))], &["QuorumLost", "DatabaseUnhealthy"]),
    ];
    for (objects, expected) in cases {
        assert_eq!(Project::new(&members(), &objects).kill(&["a-0"]), expected, "{objects:?}");
    }
}

#[test]
fn size_adds_the_members_of_absent_resources() {
    let mut sized = with_resource(&json!({"quorum": [{"allBut": 1}],
        "size": "resource == null ? null : resource.status.size"}));
    sized["spec"]["resource"]["name"] = json!("pod.workload == 'a' ? 'ledger' : 'absent'");
    let project = Project::new(&members(), &[sized, resource(&json!({"size": 2}))]);
    assert_eq!(project.kill(&["b-0"]), ["QuorumLost", "DatabaseUnhealthy"]);
}

#[test]
fn experiment_names_its_database_by_profile_or_resource() {
    let project = Project::new(&members(), &[with_resource(&by_label())]);
    for kind in ["tally", "Tally.example.com", "StatefulSet"] {
        let output = project.check(&experiment(kind), &[]);
        let is_found = output.out.contains("1 of 3 pods of StatefulSet shop/ledger");
        assert!(output.code == Some(0) && is_found, "{kind}: {}", output.describe());
    }
}

#[test]
fn name_of_a_workload_wins_over_the_name_from_a_profile() {
    // The workload `ledger` belongs to the database `other`, and `a` is the database `ledger`.
    let other = |name| pod(name, &json!({"cluster": "other"}));
    let mut pods = ["ledger-0", "x-0", "y-0", "z-0"].map(other).to_vec();
    pods.extend(["a-0", "a-1", "a-2"].map(|name| pod(name, &json!({}))));
    let project = Project::new(&pods, &[profile(&json!({}))]);
    for (kind, target) in [("StatefulSet", "shop/other"), ("tally", "shop/a")] {
        let output = project.check(&experiment(kind), &[]);
        let expected = format!("pods of StatefulSet {target}");
        assert!(output.out.contains(&expected), "{kind}: {}", output.describe());
    }
}

#[test]
fn audit_judges_existing_chaos_and_experiments_by_the_profile() {
    let mut failure: Value = serde_json::from_str(&kill(&["b-0"])).unwrap();
    failure["spec"]["action"] = json!("pod-failure");
    let mut drill: Value = serde_json::from_str(&experiment("tally")).unwrap();
    drill["spec"]["targets"] = json!("Primary");
    for object in [failure, drill] {
        let project = Project::new(&members(), &[profile(&by_label()), object]);
        project.0.add("policy.yaml", &policy(&json!(["tally"]), &json!({})));
        let output = project.0.run(&["audit", "--world=world.json", "--policy=policy.yaml", NOW]);
        assert_output(&output, 1, &["can hit b-0, the primary of StatefulSet shop/ledger"]);
    }
}

#[test]
fn leader_is_lost_without_the_api_server_only_if_the_profile_needs_it() {
    let only_pods = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
        "metadata": {"name": "n", "namespace": "shop"},
        "spec": {"podSelector": {"matchLabels": {"state": "leading"}}, "policyTypes": ["Egress"],
            "egress": [{"to": [{"namespaceSelector": {}}]}]}});
    let partition = |far_end: &str| {
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
            "metadata": {"name": "n", "namespace": "shop"},
            "spec": {"action": "partition", "duration": "1m", "mode": "all", "selector": {"pods": {"shop": ["api-0"]}},
                "target": {"mode": "all", "selector": {"pods": {"shop": [far_end]}}}}})
        .to_string()
    };
    let api_server = pod("api-0", &json!({"app": "api", "component": "kube-apiserver"}));
    for needs_it in [false, true] {
        let mut profile = profile(&by_label());
        profile["spec"]["needsApiServer"] = json!(needs_it);
        let project = Project::new(&members(), &[profile, api_server.clone()]);
        for (object, reason) in
            [(only_pods.to_string(), "SuspectedChaos"), (partition("b-0"), "PrimaryAtRisk")]
        {
            let expected = needs_it.then_some(reason);
            assert_eq!(project.reasons(&object, &[]), expected.as_slice(), "{object}");
        }
        let output = project.check(&partition("b-0"), &[]);
        let remedy = "at spec.target.selector: exclude b-0 from this end";
        assert_eq!(output.out.contains(remedy), needs_it, "{}", output.out);
        assert_eq!(project.reasons(&partition("a-0"), &[]), ALLOWED);
    }
}

#[test]
fn shards_have_their_own_leader_and_quorum() {
    let member = |name: &str| {
        let state = if name.ends_with('0') { "leading" } else { "following" };
        pod(name, &json!({"state": state, "shard": &name[..1]}))
    };
    let pods = ["x-0", "x-1", "x-2", "y-0", "y-1", "y-2"].map(member);
    let mut sharded = profile(&by_label());
    sharded["spec"]["shardBy"] = json!(["shard"]);
    let project = Project::new(&pods, &[sharded]);
    assert_eq!(project.kill(&["x-1", "y-1"]), ALLOWED);
    assert_eq!(project.kill(&["x-1", "x-2"]), ["QuorumLost"]);
    assert_eq!(project.kill(&["y-0"]), ["PrimaryAtRisk"]);
}

#[test]
fn facts_come_from_the_resource_and_a_failing_expression_is_the_worst_case() {
    let profile = with_resource(&json!({
        "leader": {"expression": "pod.name == resource.status.leader"},
        "quorum": [{"expression": "resource.status.needs"}],
        "healthy": "resource.status.ok", "busy": "resource.status.task",
        "lag": "resource.status.lag", "lastBackup": "resource.status.backup"}));
    let good = json!({"leader": "b-0", "needs": 2, "ok": true, "task": "", "lag": 1,
        "backup": "2026-12-01T11:00:00Z"});
    let limits = json!({"state": "Healthy", "maxReplicationLag": "5s", "backup": {"maxAge": "1d"}});
    let reasons = |status: &Value| {
        let project = Project::new(&members(), &[profile.clone(), resource(status)]);
        project.0.add("policy.yaml", &policy(&json!(["*"]), &limits));
        project.kill(&["a-0"])
    };
    assert_eq!(reasons(&good), ALLOWED);
    let cases = [
        ("leader", json!("a-0"), "PrimaryAtRisk", "PrimaryAtRisk"),
        ("needs", json!(3), "QuorumLost", "QuorumLost"),
        ("ok", json!(false), "DatabaseUnhealthy", "DatabaseUnhealthy"),
        ("task", json!("upgrade"), "DatabaseUnhealthy", "DatabaseUnhealthy"),
        ("lag", json!(6), "ReplicationLagExceeded", "ReplicationLagExceeded"),
        ("backup", json!("2026-11-01T11:00:00Z"), "BackupStale", "BackupUnknown"),
    ];
    for (field, value, if_bad, if_unknown) in cases {
        let mut status = good.clone();
        status[field] = value;
        assert_eq!(reasons(&status), [if_bad], "{field}");
        status[field] = json!([]);
        assert_eq!(reasons(&status), [if_unknown], "{field} of another type");
        status.as_object_mut().unwrap().remove(field);
        assert_eq!(reasons(&status), [if_unknown], "{field} is absent");
    }
}

#[test]
fn expression_that_exceeds_the_cost_limit_is_unknown() {
    let nested = (0..7)
        .fold("true".to_owned(), |it, at| format!("[1, 2, 3, 4, 5, 6, 7, 8, 9].all(v{at}, {it})"));
    let project = Project::new(&members(), &[profile(&json!({"healthy": nested}))]);
    let output = project.check(&kill(&["a-0"]), &[]);
    assert!(
        output.out.contains("spec.healthy failed: cost limit exceeded"),
        "{}",
        output.describe()
    );
}

#[test]
fn without_a_marked_leader_every_member_is_protected_unless_it_is_optional() {
    let leader =
        |optional| json!({"leader": {"matchLabels": {"state": "x"}, "optional": optional}});
    let reasons = |optional| Project::new(&members(), &[profile(&leader(optional))]).kill(&["a-0"]);
    assert_eq!(reasons(false), ["PrimaryAtRisk"]);
    assert_eq!(reasons(true), ALLOWED);
}

#[test]
fn only_standbys_can_take_over() {
    let reasons = |standbys: &str| {
        let mut profile = profile(&by_label());
        profile["spec"]["standbys"] = json!({"expression": standbys});
        let project = Project::new(&members(), &[profile]);
        let limits = json!({"primary": "WithHealthyStandby"});
        project.0.add("policy.yaml", &policy(&json!(["*"]), &limits));
        project.kill(&["b-0"])
    };
    assert_eq!(reasons("pod.workload == 'a'"), ALLOWED);
    assert_eq!(reasons("pod.workload == 'b'"), ["StandbysTooFew"]);
    assert_eq!(reasons("pod.labels.absent == 'b'"), ["StandbysTooFew"]);
}

#[test]
fn annotations_do_not_weaken_a_profile() {
    for (key, value) in [
        ("firebreak.dev/database", "none"),
        ("firebreak.dev/database", "etcd"),
        ("firebreak.dev/role-label", "state=following"),
        ("firebreak.dev/role-label", "state=other"),
    ] {
        let mut pods = members();
        for pod in &mut pods {
            pod["metadata"]["annotations"] = json!({key: value});
        }
        let project = Project::new(&pods, &[profile(&by_label())]);
        assert_eq!(project.kill(&["b-0"]), ["PrimaryAtRisk"], "{key}: {value}");
    }
}

#[test]
fn misspelled_annotations_do_not_weaken_a_detected_database() {
    let cases = [
        ("postgres", "firebreak.dev/database", "postgress"),
        ("mongo", "firebreak.dev/role-label", "role=primry"),
    ];
    for (image, key, value) in cases {
        let member = |(name, role)| {
            let mut pod = pod(name, &json!({"role": role}));
            pod["spec"]["containers"][0]["image"] = json!(image);
            pod["metadata"]["annotations"] = json!({key: value});
            pod
        };
        let leader = if image == "mongo" { "primary" } else { "a" };
        let pods = [("n-0", leader), ("n-1", "b"), ("n-2", "b")].map(member);
        assert_eq!(Project::new(&pods, &[]).kill(&["n-0"]), ["PrimaryAtRisk"], "{image}");
    }
}

#[test]
fn first_profile_by_name_decides_and_a_disabled_one_is_skipped() {
    let mut first = profile(&json!({"quorum": [{"allBut": 0}]}));
    first["metadata"]["name"] = json!("another");
    let project = |first: &Value| Project::new(&members(), &[profile(&by_label()), first.clone()]);
    assert_eq!(project(&first).kill(&["a-0"]), ["QuorumLost"]);
    first["spec"]["disabled"] = json!(true);
    assert_eq!(project(&first).kill(&["a-0"]), ALLOWED);
}

#[test]
fn policies_name_a_profile_its_engine_its_resource_or_its_workloads() {
    let mut profile = with_resource(&by_label());
    profile["spec"]["engine"] = json!("abacus");
    let project = Project::new(&members(), &[profile]);
    let names =
        [("tally", 1), ("abacus", 1), ("Tally.example.com", 1), ("StatefulSet", 1), ("talli", 0)];
    for (name, code) in names {
        project.0.add("policy.yaml", &policy(&json!([name]), &json!({})));
        let output = project.check(&kill(&["b-0"]), &[]);
        assert_eq!(output.code, Some(code), "{name}: {}", output.describe());
        assert_eq!(output.err.contains("selects no database"), code == 0, "{name}");
    }
}

#[test]
fn only_the_data_volume_counts_as_the_member() {
    let deletion = |claim: &str| {
        let command = format!("kubectl delete pvc {claim} -n shop");
        json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"name": "j", "namespace": "shop", "labels": {"firebreak.dev/chaos": "true"}},
            "spec": {"template": {"spec": {"restartPolicy": "Never",
                "containers": [{"name": "c", "image": "kubectl", "command": ["sh", "-c", command]}]}}}})
        .to_string()
    };
    let cases = [
        ("dataVolume", json!("journal"), [true, false]),
        ("dataVolumes", json!(["other", "data"]), [false, true]),
        ("dataVolumes", json!(["journal", "data"]), [true, true]),
    ];
    for (field, volumes, expected) in cases {
        let mut profile = profile(&by_label());
        profile["spec"][field] = volumes;
        let project = Project::new(&members(), &[profile]);
        let hits =
            |claim| project.reasons(&deletion(claim), &[]).contains(&"PrimaryAtRisk".to_owned());
        assert_eq!(["journal-b-0", "data-b-0"].map(hits), expected, "{field}");
    }
}

/// Returns one member for each of these zones, and their nodes.
fn in_zones(zones: &[&str]) -> Vec<Value> {
    let objects = zones.iter().enumerate().flat_map(|(at, zone)| {
        let name = format!("n-{at}");
        let mut member = pod(&name, &json!({}));
        member["spec"]["nodeName"] = json!(name);
        let node = json!({"apiVersion": "v1", "kind": "Node",
            "metadata": {"name": name, "labels": {"topology.kubernetes.io/zone": zone}}});
        [member, node]
    });
    objects.collect()
}

#[test]
fn rule_that_counts_zones_denies_exactly_the_loss_of_members_in_two() {
    let names = ["n-0", "n-1", "n-2", "n-3"];
    let zones = ["a", "a", "b", "c"];
    let mut by_zone = json!({"quorum": [{"name": "zones", "countBy": "pod.zone", "allBut": 1}]});
    let project = Project::new(&in_zones(&zones), &[profile(&by_zone)]);
    for set in 1..16_u32 {
        let lost = (0..4).filter(|at| set >> at & 1 == 1);
        let (lost, mut hit): (Vec<&str>, Vec<&str>) = lost.map(|at| (names[at], zones[at])).unzip();
        hit.dedup();
        assert_eq!(project.kill(&lost) == ["QuorumLost"], hit.len() > 1, "{lost:?}");
    }
    assert_eq!(project.databases()[0]["mayLose"], 1);
    let unknown = Project::new(&in_zones(&["a", "", "b", "c"]), &[profile(&by_zone)]);
    assert_eq!(unknown.kill(&["n-0"]), ["QuorumLost"]);
    by_zone["down"] = json!({"expression": "pod.ordinal == 1"});
    let degraded = Project::new(&in_zones(&zones), &[profile(&by_zone)]);
    assert_eq!(degraded.kill(&["n-0"]), ["DatabaseUnhealthy"]);
    assert_eq!(degraded.kill(&["n-2"]), ["QuorumLost", "DatabaseUnhealthy"]);
    by_zone["size"] = json!("5");
    let missing = Project::new(&in_zones(&zones), &[profile(&by_zone)]);
    assert_eq!(missing.kill(&["n-0"]), ["QuorumLost", "DatabaseUnhealthy"]);
}

#[test]
fn pod_stays_a_member_while_its_stateful_set_is_recreated() {
    let size = |labels: &Value| {
        let mut orphan = pod("d-0", labels);
        orphan["metadata"]["ownerReferences"] = json!([]);
        let profile = profile(&json!({"requireOneOf": [{"owner": "StatefulSet.apps"}]}));
        Project::new(&members(), &[profile, orphan]).databases()[0]["size"].clone()
    };
    assert_eq!(size(&json!({})), 3);
    assert_eq!(size(&json!({"statefulset.kubernetes.io/pod-name": "d-0"})), 4);
}

#[test]
fn failing_condition_lets_no_member_be_lost() {
    let fails = "members[9].ready";
    let cases = [
        (json!({"down": {"expression": fails}}), "QuorumLost"),
        (json!({"quorum": [{"when": fails, "atLeast": 1}]}), "QuorumLost"),
        (json!({"partOf": "members[9].name"}), "QuorumLost"),
        (json!({"multiPrimary": fails}), "PrimaryAtRisk"),
    ];
    for (fields, reason) in cases {
        let project = Project::new(&members(), &[profile(&fields)]);
        assert_eq!(project.kill(&["a-0"]), [reason], "{fields}");
    }
}

#[test]
fn assumptions_and_a_rule_without_voters_are_reported() {
    let stores = json!({"matchLabels": {"tier": "stores"}});
    let fields = json!({
        "assumptions": [{"text": "it rains"}, {"text": "it snows", "when": "database != 'ledger'"}],
        "quorum": [{"voters": stores, "allBut": 1}, {"voters": stores, "allBut": 1, "when": "false"}]});
    let project = Project::new(&members(), &[profile(&fields)]);
    let explained = project.0.run(&["databases", "ledger", "--world=world.json"]);
    for output in [project.check(&kill(&["a-0"]), &[]), explained] {
        assert_output(
            &output,
            0,
            &["it rains", "no member matches spec.quorum[0].voters (tier=stores)"],
        );
        let all = output.describe();
        assert!(!all.contains("it snows") && !all.contains("quorum[1]"), "{all}");
    }
}

#[test]
fn invalid_requirement_or_variable_is_an_error() {
    assert_rejected(&[
        (json!({"requireOneOf": [{"volume": false}]}), "expected an owner, `volume: true`"),
        (json!({"requireOneOf": [{"owner": "apps/StatefulSet"}]}), "expected a kind, such as"),
        (json!({"size": "size(related)"}), "expected spec.related to name its group and kind"),
        (json!({"related": [{"group": "v1", "kind": "Secret"}]}), "an operator's CRD"),
        (json!({"leader": {"expression": "size(leaders) > 0"}}), "the variable `leaders`"),
    ]);
}

#[test]
fn network_policy_must_leave_the_peer_ports_open() {
    let only = |port: u32| {
        json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "n", "namespace": "shop"},
            "spec": {"podSelector": {"matchLabels": {"app": "tally"}}, "ingress": [{"ports": [{"port": port}]}]}})
        .to_string()
    };
    let project = Project::new(&members(), &[profile(&json!({"peerPorts": [7400]}))]);
    assert_eq!(project.reasons(&only(7400), &[]), ALLOWED);
    assert_eq!(project.reasons(&only(7401), &[]), ["QuorumLost"]);
}

#[test]
fn invalid_profile_is_an_error_with_its_position_and_cause() {
    let cases = [
        (json!({"members": {}}), "spec.members: {}, expected a label selector that requires"),
        (json!({"groupby": ["a"]}), "did you mean `groupBy`?"),
        (json!({"groupBy": ["a=b"]}), "spec.groupBy[0]: \"a=b\", expected a label key"),
        (json!({"leader": {}}), "expected matchLabels, matchExpressions or an expression"),
        (json!({"leader": {"matchLabel": {"a": "b"}}}), "did you mean `matchLabels`?"),
        (json!({"leader": {"expression": "pod.nmae == 'a'"}}), "spec.leader.expression: "),
        (json!({"leader": {"expression": "pod.name"}}), "of type string, expected bool"),
        (
            json!({"healthy": "pod.ready"}),
            "the variable `pod`, expected only members, database here",
        ),
        (json!({"healthy": "resource.ok"}), "expected spec.resource to name its group and kind"),
    ];
    assert_rejected(&cases);
}

#[test]
fn invalid_quorum_port_or_resource_is_an_error() {
    let cases = [
        (json!({"quorum": [{"allBut": 1, "majority": true}]}), "expected exactly one of"),
        (json!({"quorum": [{"majority": false}]}), "expected exactly one of"),
        (json!({"quorum": [{"allBut": -1}]}), "spec.quorum[0].allBut: -1"),
        (json!({"peerPorts": [70_000]}), "spec.peerPorts[0]: 70000"),
        (json!({"resource": {"group": "a.b/v1", "kind": "A"}}), "without a version"),
        (
            json!({"resource": {"group": "rbac.authorization.k8s.io", "kind": "Role"}}),
            "an operator's CRD",
        ),
    ];
    assert_rejected(&cases);
}

fn assert_rejected(cases: &[(Value, &str)]) {
    for (fields, message) in cases {
        let dir = TempDir::with(&[("p.yaml", &profile(fields).to_string())]);
        for arguments in [["check", "p.yaml"], ["databases", "--world=p.yaml"]] {
            let output = dir.run(&arguments);
            let is_reported = output.err.contains(message) && output.err.contains("p.yaml:1:");
            assert!(output.code == Some(2) && is_reported, "{fields}: {}", output.describe());
        }
    }
}

#[test]
fn pseudonyms_change_no_verdict() {
    let profile = with_resource(&json!({"healthy": "resource.status.zebra == 'okapi'",
        "multiPrimary": "resource.status.zebra != 'okapi'", "partOf": "resource.status.zebra",
        "quorum": [{"when": "resource.status.zebra == 'okapi'", "countBy": "resource.status.zebra + pod.name", "allBut": 1}],
        "leader": {"expression": "pod.labels['state'] == 'leading'"}}));
    let project = Project::new(&members(), &[profile, resource(&json!({"zebra": "okapi"}))]);
    project.0.add("salt", "a salt that is long enough for hashing");
    let hash = |file: &str| {
        let output = project.0.run(&["hash-names", "--salt=pepper", file]);
        assert!(output.code == Some(0) && !output.out.contains("okapi"), "{}", output.describe());
        output.out
    };
    project.0.add("world.json", &hash("world.json"));
    for (pod, expected) in [("a-0", &ALLOWED[..]), ("b-0", &["PrimaryAtRisk"])] {
        project.0.add("kill.yaml", &kill(&[pod]));
        assert_eq!(project.reasons(&hash("kill.yaml"), &[]), expected);
    }
}

#[test]
fn databases_explains_what_is_unknown_and_rejects_unknown_names() {
    let profile = with_resource(&json!({"leader": {"expression": "pod.name == resource.leader"}}));
    let mut web = pod("web-0", &json!({"app": "web"}));
    web["spec"]["volumes"] = json!([]);
    let project = Project::new(&members(), &[profile, web]);
    let cases = [
        ("a", 0, "spec.leader.expression failed: its custom resource was not found"),
        ("shop/ledger", 0, "no Tally was found"),
        ("ledgr", 2, "did you mean `ledger`?"),
        ("shpo/ledger", 2, "did you mean `shop`?"),
        ("web", 2, "firebreak init profile shop/web"),
    ];
    for (name, code, text) in cases {
        let output = project.0.run(&["databases", name, "--world=world.json"]);
        let all = output.describe();
        assert!(output.code == Some(code) && all.contains(text), "{name}: {all}");
    }
    assert_eq!(project.databases()[0]["mayLose"], 0);
}

#[test]
fn documented_profile_is_the_draft_for_the_documented_pods() {
    let profile = source("docs/examples/profiles/profile.yaml").text;
    assert!(source("docs/guides/profiles.md").text.contains(&profile));
    let project = Project::new(&[], &[]);
    project.0.add("world.json", &source("docs/examples/profiles/pods.yaml").text);
    let draft = project.0.run(&["init", "profile", "shop/ledger", "--world=world.json"]);
    let lines = draft.out.lines().filter(|it| !it.trim_start().starts_with('#'));
    let parse = |text: &str| firebreak::base::yaml::read(text, usize::MAX).remove(0).unwrap().value;
    assert_eq!(parse(&lines.collect::<Vec<_>>().join("\n")), parse(&profile));
    project.0.add("draft.yaml", &draft.out);
    let reasons = |pod| project.reasons(&kill(&[pod]), &["--policy=draft.yaml"]);
    assert_eq!(reasons("ledger-1"), ["PrimaryAtRisk"]);
    assert_eq!(reasons("ledger-0"), ALLOWED);
}

#[test]
fn draft_covers_every_rack_and_every_instance() {
    // The workloads are named after the first instance, which is also a part of the system's name.
    for (key, instances) in [("cr", ["tal", "other"]), ("release", ["one", "other"])] {
        let member = |name, rack: &str, instance: &str| {
            let mut pod = pod(name, &json!({"rack-id": rack, key: instance}));
            pod["metadata"]["labels"]["cluster"] = json!("");
            pod
        };
        let pods = [
            member("tal-a-0", "a", instances[0]),
            member("tal-b-0", "b", instances[0]),
            member("x-0", "a", instances[1]),
        ];
        let draft =
            Project::new(&pods, &[]).0.run(&["init", "profile", "tal-a", "--world=world.json"]);
        let draft = firebreak::base::yaml::read(&draft.out, usize::MAX).remove(0).unwrap().value;
        assert_eq!(draft["spec"]["members"]["matchLabels"]["app"], "tally");
        let databases = Project::new(&pods, &[draft]).databases();
        let sizes: Vec<&Value> = databases.iter().map(|it| &it["size"]).collect();
        assert_eq!(sizes, [2, 1], "{key}");
    }
}
