//! Partitions, and faults on the traffic of clients.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::chaos::Recognition;
use firebreak::cli::inputs::examples::now;
use firebreak::guard::blast::Impact;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::Reason;
use firebreak::model::inventory::Inventory;
use serde_json::{Value, json};

use super::drill::{Drill, Harm, Syntax, TOOLS};
use super::{default_policies, inventory, ip_of, members, reasons, verdict, world};

const BOTH: Syntax = Syntax::ChaosMesh("both");
const ALL_TRAFFIC: &[&str] = &[];

fn impact_on<'v>(group: &str, verdict: &'v Verdict, inventory: &Inventory) -> Option<&'v Impact> {
    let mut impacts = verdict.assessment.as_ref()?.blast.impacts.iter();
    impacts.find(|it| inventory.group(it.group).name == group)
}

/// Checks the reasons for which the default policies deny a drill, in every tool.
fn assert_reasons(drill: &Drill, expected: &[&str]) {
    let inventory = inventory(world());
    let policies = default_policies();
    for object in TOOLS.iter().filter_map(|it| drill.written_as(*it)) {
        let verdict = verdict(object.clone(), &inventory, &policies);
        let expected: BTreeSet<&str> = expected.iter().copied().collect();
        assert_eq!(reasons(&verdict), expected, "{object}\n{}", verdict.explain());
    }
}

/// Returns a partition that has recorded these pods, each with the key of its side.
fn recorded(drill: &Drill, records: &[(&str, &str)], phase: &str) -> Value {
    let record = |(key, pod): &(&str, &str)| json!({"id": format!("shop/{pod}"), "selectorKey": key, "phase": phase});
    let records: Vec<Value> = records.iter().map(record).collect();
    let mut object = drill.written_as(BOTH).unwrap();
    object["status"] = json!({"experiment": {"desiredPhase": "Run", "containerRecords": records}});
    object
}

#[test]
fn every_split_of_a_database_loses_the_members_outside_its_largest_side() {
    let inventory = inventory(world());
    let policies = default_policies();
    for group in ["zk", "kv", "mysql"] {
        let all = members(group);
        for split in 1..(1_u32 << all.len()) - 1 {
            let side = |bit: u32| -> Vec<&String> {
                let numbered = (0..).zip(&all).filter(|(at, _)| split >> at & 1 == bit);
                numbered.map(|(_, pod)| pod).collect()
            };
            let near = side(1);
            let far = side(0);
            let minority = if far.len() < near.len() { &far } else { &near };
            let drill = Drill::new(Harm::Partition, &near, &far);
            for syntax in TOOLS.into_iter().chain([Syntax::NetworkPolicy]) {
                let verdict = verdict(drill.written_as(syntax).unwrap(), &inventory, &policies);
                let context = format!("{syntax:?}: {drill:?}\n{}", verdict.explain());
                let impact = impact_on(group, &verdict, &inventory).expect(&context);
                let lost = impact.witness.iter().map(|it| inventory.pod(*it).name.to_string());
                assert!(lost.eq(minority.iter().map(ToString::to_string)), "{context}");
                assert_eq!(impact.hits as usize, minority.len(), "{context}");
                let is_quorum_lost = impact.quorum_kept == Some(false);
                assert_eq!(is_quorum_lost, near.len() == far.len(), "{context}");
                let has_primary = minority.iter().any(|it| *it == "mysql-0");
                assert_eq!(impact.primary, has_primary, "{context}");
            }
        }
    }
}

#[test]
fn minority_partition_is_allowed_whichever_side_is_selected() {
    assert_reasons(&Drill::new(Harm::Partition, &["zk-0"], &["zk-1", "zk-2"]), &[]);
    assert_reasons(&Drill::new(Harm::Partition, &["zk-1", "zk-2"], &["zk-0"]), &[]);
    assert_reasons(&Drill::new(Harm::Partition, &["zk-0"], ALL_TRAFFIC), &[]);
}

#[test]
fn partition_of_every_member_from_every_other_loses_quorum() {
    let drill = Drill::new(Harm::Partition, &members("zk"), &members("zk"));
    assert_reasons(&drill, &["MaxShareExceeded", "MinHealthyBreached", "QuorumLost"]);
}

#[test]
fn primary_is_at_risk_only_without_a_majority() {
    for harm in [Harm::Partition, Harm::Delay(50)] {
        assert_reasons(&Drill::new(harm, &["pg-0"], &["pg-1", "pg-2"]), &["PrimaryAtRisk"]);
        assert_reasons(&Drill::new(harm, &["pg-1", "pg-2"], &["pg-0"]), &["PrimaryAtRisk"]);
        assert_reasons(&Drill::new(harm, &["pg-1"], &["pg-0"]), &[]);
        assert_reasons(&Drill::new(harm, &["pg-0"], &["pg-1"]), &[]);
    }
}

#[test]
fn remedy_for_a_primary_that_is_cut_off_from_its_replicas_removes_the_violation() {
    let inventory = inventory(world());
    let policies = default_policies();
    let remedy = |syntax, pods: &[&str], far_end: &str| {
        let object = Drill::new(Harm::Partition, pods, &[far_end]).written_as(syntax);
        let mut violations = verdict(object.unwrap(), &inventory, &policies).violations.into_iter();
        let violation = violations.find(|it| it.reason == Reason::PrimaryAtRisk);
        violation.map(|it| it.remedy)
    };
    for pods in [&["pg-1", "pg-2"][..], &["pg-0", "pg-1", "pg-2"]] {
        for syntax in TOOLS {
            let fewer =
                "select at most 1 replica and no other pod, so that pg-0 still reaches a majority";
            assert_eq!(remedy(syntax, pods, "pg-0").unwrap(), fewer.into(), "{syntax:?}");
            assert_eq!(remedy(syntax, &["pg-1"], "pg-0"), None, "{syntax:?}");
        }
        let allow = r#"add the ingress rule {from: [{podSelector: {matchLabels: {app: "pg"}}}]}"#;
        assert_eq!(remedy(Syntax::NetworkPolicy, pods, "pg-0").unwrap(), allow.into());
        assert_eq!(remedy(Syntax::NetworkPolicy, pods, "web-0"), None);
    }
}

#[test]
fn fault_on_the_traffic_of_one_client_hits_only_that_client() {
    let inventory = inventory(world());
    for harm in [Harm::Delay(50), Harm::Loss(100), Harm::Partition] {
        let drill = Drill::new(harm, &["web-0"], &members("pg"));
        assert_reasons(&drill, &[]);
        let verdict = verdict(drill.written_as(BOTH).unwrap(), &inventory, &default_policies());
        assert_eq!(impact_on("web", &verdict, &inventory).unwrap().hits, 1);
        assert_eq!(impact_on("pg", &verdict, &inventory), None);
    }
}

#[test]
fn member_is_hit_by_a_fault_on_its_traffic_with_clients() {
    for harm in [Harm::Delay(50), Harm::Partition] {
        assert_reasons(&Drill::new(harm, &["pg-0"], &["web-0"]), &["PrimaryAtRisk"]);
        assert_reasons(&Drill::new(harm, &["pg-0"], &["pg-1", "web-0"]), &["PrimaryAtRisk"]);
    }
}

#[test]
fn zone_partition_keeps_quorum_on_the_selected_side() {
    let drill = Drill::new(Harm::Partition, &["zk-1", "zk-2", "web-1"], &["zk-0", "web-0"]);
    assert_reasons(&drill, &["MaxShareExceeded"]);
}

#[test]
fn member_with_unknown_ip_may_be_at_the_far_end() {
    let mut objects = world();
    for pod in objects.iter_mut().filter(|it| it["kind"] == "Pod") {
        pod["status"]["podIP"] = json!("");
    }
    let drill = Drill::new(Harm::Partition, &["zk-0", "zk-1"], &["web-0"]);
    let object = drill.written_as(Syntax::Litmus).unwrap();
    let verdict = verdict(object, &inventory(objects), &default_policies());
    assert!(reasons(&verdict).contains("QuorumLost"), "{}", verdict.explain());
}

#[test]
fn litmus_ports_and_hosts_add_to_the_affected_traffic() {
    let drill = Drill::new(Harm::Partition, &["zk-0", "zk-1"], &["zk-2"]);
    for (name, value) in
        [("DESTINATION_PORTS", "2888"), ("SOURCE_PORTS", "!22"), ("DESTINATION_HOSTS", "zk-1.zk")]
    {
        let mut object = drill.written_as(Syntax::Litmus).unwrap();
        let env = &mut object["spec"]["experiments"][0]["spec"]["components"]["env"];
        env.as_array_mut().unwrap().push(json!({"name": name, "value": value}));
        let verdict = verdict(object, &inventory(world()), &default_policies());
        assert!(reasons(&verdict).contains("QuorumLost"), "{}", verdict.explain());
    }
}

#[test]
fn delay_and_loss_share_the_draws_of_both_ends() {
    let one = json!({"mode": "one", "selector": {"labelSelectors": {"app": "zk"}}});
    let mut object =
        Drill::new(Harm::Loss(25), &members("zk"), ALL_TRAFFIC).written_as(BOTH).unwrap();
    let spec = &mut object["spec"];
    (spec["action"], spec["mode"]) = (json!("netem"), json!("one"));
    (spec["delay"], spec["target"]) = (json!({"latency": "50ms"}), one);
    let verdict = verdict(object, &inventory(world()), &default_policies());
    let lines: Vec<&str> = verdict.headline.iter().map(|it| it.sentence.as_str()).collect();
    let expected = [
        "it can hit 1 of 3 pods of StatefulSet shop/zk for 1m (mode one)",
        "it affects traffic among 2 of 3 pods of StatefulSet shop/zk; only one side counts as hit",
    ];
    assert_eq!((verdict.decision, lines), (Decision::Allow, expected.to_vec()));
}

#[test]
fn target_and_external_addresses_share_the_draw_of_sources() {
    let mut drill = Drill::new(Harm::Loss(100), &members("web"), &["pg-0"]);
    drill.count = Some(1);
    let mut object = drill.written_as(Syntax::ChaosMesh("to")).unwrap();
    object["spec"]["externalTargets"] = json!([ip_of("zk-0")]);
    let verdict = verdict(object, &inventory(world()), &default_policies());
    assert_eq!(verdict.assessment.unwrap().blast.pods, 1);
}

#[test]
fn live_partition_counts_by_its_recorded_sides() {
    let kill = Drill::new(Harm::Kill, &["mysql-1"], ALL_TRAFFIC);
    let remaining = |records: &[(&str, &str)]| {
        let live = Drill::new(Harm::Partition, &["web-0"], &["web-1"]);
        let mut live = recorded(&live, records, "Injected");
        live["metadata"]["name"] = json!("live");
        let inventory = inventory([world(), vec![live]].concat());
        let verdict = verdict(kill.written_as(BOTH).unwrap(), &inventory, &default_policies());
        let is_concurrent = !verdict.assessment.as_ref().unwrap().blast.concurrent.is_empty();
        (impact_on("mysql", &verdict, &inventory).unwrap().remaining, is_concurrent)
    };
    assert_eq!(remaining(&[(".", "web-0"), (".Target", "mysql-2")]), (4, false));
    let split = [(".", "mysql-2"), (".", "mysql-3"), (".Target", "mysql-4")];
    assert_eq!(remaining(&split), (3, true));
    // Without records for the other side, Chaos Mesh drops all traffic.
    assert_eq!(remaining(&split[..2]), (2, true));
    assert_eq!(remaining(&split[2..]), (3, true));
}

#[test]
fn unrecognized_controller_may_record_each_side_only_from_its_own_selector() {
    let drill = Drill::new(Harm::Partition, &["web-0"], &["pg-0"]);
    let decision = |records: &[(&str, &str)]| {
        let object = Object::new(recorded(&drill, records, "Not Injected")).unwrap();
        let request = Request {
            operation: Operation::Update,
            old_object: Some(Object::new(drill.written_as(BOTH).unwrap()).unwrap()),
            ..Request::create(object, User::named("system:serviceaccount:tools:injector"))
        };
        let policies = default_policies().with_recognition(Recognition::Looping);
        judge(&inventory(world()), &policies, &request, now()).decision
    };
    assert_eq!(decision(&[(".", "web-0"), (".Target", "pg-0")]), Decision::Allow);
    assert_eq!(decision(&[(".Target", "web-0"), (".", "pg-0")]), Decision::Deny);
    assert_eq!(decision(&[(".Target", "pg-0")]), Decision::Deny);
}
