//! What is down comes first, and the commonest outages are foreseen.

use serde_json::{Value, json};

use crate::support::objects::items;
use crate::support::topology::NOW;
use crate::support::world::World;

const AN_HOUR_AGO: &str = "2026-11-21T09:00:00Z";

/// A database with the operator's defaults, whose members share a node, which is a critical risk.
fn healthy() -> World {
    let mut world = World::with_postgres(&[0, 0, 0]);
    let spec = json!({"storage": {"size": "4Gi"}, "resources": {"limits": {"memory": "512Mi"}}});
    world.patch("pg", &json!({"spec": spec}));
    world
}

fn stop(world: &mut World, pod: &str) {
    let condition = json!({"type": "Ready", "status": "False", "lastTransitionTime": AN_HOUR_AGO});
    world.patch(pod, &json!({"status": {"conditions": [condition]}}));
}

fn restarted(world: &mut World, pod: &str, count: u32, reason: &str, time: &str) {
    let exit = json!({"terminated": {"exitCode": 137, "reason": reason, "finishedAt": time}});
    let container = json!({"name": "postgres", "restartCount": count, "lastState": exit, "state": {"running": {}}});
    world.patch(pod, &json!({"status": {"containerStatuses": [container]}}));
}

fn with_parameters(parameters: &Value) -> World {
    let mut world = healthy();
    world.patch("pg", &json!({"spec": {"postgresql": {"parameters": parameters}}}));
    world
}

/// Returns the first lines of a command.
fn beginning(world: &World, arguments: &[&str]) -> String {
    let output = world.directory().run(&[arguments, &["--world=world.json", NOW]].concat());
    output.out.lines().take(7).collect::<Vec<_>>().join("\n")
}

/// Returns the field and the value of the edit that the only finding of a reason advises.
fn advised_edit(world: &World, reason: &str) -> (String, String) {
    let [finding] = &world.findings(reason)[..] else { panic!("no single {reason}") };
    let mut pieces = items(&finding["advice"]).iter().flat_map(items);
    let edit = pieces.find(|piece| piece["type"] == "edit").unwrap();

    let text = |key: &str| edit[key].as_str().unwrap().to_owned();
    (text("field"), text("value"))
}

/// Makes that edit in the Cluster.
fn follow(world: &mut World, reason: &str) {
    let (field, value) = advised_edit(world, reason);
    let patch = field.rsplit('.').fold(Value::from(value), |inner, key| json!({key: inner}));
    world.patch("pg", &patch);
}

#[test]
fn healthy_database_has_no_finding_about_an_outage() {
    let world = healthy();
    for reason in
        ["NotServing", "MemberOut", "MemberKeeps", "WalExceeds", "SlotFills", "Certificate"]
    {
        assert_eq!(world.findings(reason), [] as [Value; 0], "{reason}");
    }
    assert!(!beginning(&world, &["databases"]).contains("DOWN"));
}

#[test]
fn dead_primary_comes_first_with_its_node_its_time_and_its_cause() {
    let mut world = healthy();
    stop(&mut world, "pg-0");
    let exit =
        json!({"terminated": {"exitCode": 137, "reason": "OOMKilled", "finishedAt": AN_HOUR_AGO}});
    let container = json!({"name": "postgres", "restartCount": 3, "lastState": exit,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}}});
    world.patch("pg-0", &json!({"status": {"containerStatuses": [container]}}));

    for command in [&["risks"][..], &["databases"], &["databases", "db/pg"]] {
        let text = beginning(&world, command);
        for fact in ["db/pg", AN_HOUR_AGO, "primary pg-0", "node n0", "OOMKilled", "1Gi"] {
            assert!(text.contains(fact), "{command:?} lacks {fact}:\n{text}");
        }
    }
    assert_eq!(world.findings("")[0]["reason"], "NotServing");
}

#[test]
fn every_database_that_is_down_is_named() {
    let mut world = healthy();
    for index in 0..8 {
        world.postgres(&format!("down{index}"), &[1]);
        stop(&mut world, &format!("down{index}-0"));
    }

    let text = world.risks(&[]).out;
    for index in 0..8 {
        assert!(text.contains(&format!("down{index}-0 on node n1")), "{text}");
    }
}

#[test]
fn loss_of_a_node_is_never_safe_for_a_database_that_is_down_on_it() {
    let mut world = World::with_postgres(&[0]);
    stop(&mut world, "pg-0");

    let its_own = world.risks(&["--lose=node/n0"]);
    assert_eq!(its_own.code, Some(1), "{}", its_own.describe());

    let another = world.risks(&["--lose=node/n1"]).out;
    assert!(another.contains("is down already") && !another.contains("keeps serving"), "{another}");
}

#[test]
fn repair_of_a_fenced_database_lifts_the_fence() {
    let mut world = World::with_postgres(&[0]);
    stop(&mut world, "pg-0");
    world.patch(
        "pg",
        &json!({"metadata": {"annotations": {"cnpg.io/fencedInstances": r#"["*"]"#}}}),
    );

    let text = beginning(&world, &["databases"]);
    assert!(text.contains("pg --namespace db cnpg.io/fencedInstances-`"), "{text}");
}

#[test]
fn dead_standby_is_no_outage() {
    let mut world = healthy();
    stop(&mut world, "pg-1");

    assert_eq!(world.reasons("NotServing"), "");
    assert_eq!(world.reasons("MembersDown"), "MembersDown");
}

#[test]
fn kill_for_memory_counts_for_a_week_and_other_restarts_for_a_day() {
    for (count, reason, time, expected) in [
        (1, "OOMKilled", "2026-11-15T10:00:00Z", "MemberOutOfMemory"),
        (1, "OOMKilled", "2026-11-13T10:00:00Z", ""),
        (41, "Error", AN_HOUR_AGO, "MemberKeepsRestarting"),
        (41, "Error", "2026-11-19T10:00:00Z", ""),
        (2, "Error", AN_HOUR_AGO, ""),
    ] {
        let mut world = healthy();
        restarted(&mut world, "pg-1", count, reason, time);
        let reasons = world.reasons("MemberOut") + &world.reasons("MemberKeeps");
        assert_eq!(reasons, expected, "{count} times {reason}, last at {time}");
    }
}

#[test]
fn wal_setting_beyond_the_volume_is_cured_by_the_advised_edit() {
    assert_eq!(with_parameters(&json!({"max_wal_size": "2GB"})).reasons("WalExceeds"), "");

    let mut world = with_parameters(&json!({"wal_keep_size": "8GB"}));
    follow(&mut world, "WalExceedsVolume");
    assert_eq!(world.reasons("WalExceeds"), "");
}

#[test]
fn slot_of_a_dead_standby_is_limited_by_the_advised_edit() {
    let mut world = healthy();
    stop(&mut world, "pg-2");

    follow(&mut world, "SlotFillsVolume");
    assert_eq!(world.reasons("SlotFills"), "");
    assert_eq!(world.reasons("WalExceeds"), "");
}

#[test]
fn certificate_that_the_operator_renews_is_reported_later_than_a_users() {
    for (secret, end, expected) in [
        ("own", "2026-12-01 10:00:00 +0000 UTC", "CertificateExpiring"),
        ("own", "2027-01-01 10:00:00 +0000 UTC", ""),
        ("pg-server", "2026-12-01 10:00:00 +0000 UTC", ""),
        ("pg-server", "2026-11-22 10:00:00 +0000 UTC", "CertificateExpiring"),
    ] {
        let mut world = healthy();
        let patch = json!({"spec": {"certificates": {"serverTLSSecret": "own"}},
            "status": {"certificates": {"expirations": {secret: end}}}});
        world.patch("pg", &patch);
        assert_eq!(world.reasons("Certificate"), expected, "{secret} until {end}");
    }
}
