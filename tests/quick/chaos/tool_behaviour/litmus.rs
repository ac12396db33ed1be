//! Litmus: releases, rounds, unread variables and remedies.

use serde_json::{Value, json};

use super::{ALLOWED, Shop, engine};

const DURATION: (&str, &str) = ("TOTAL_CHAOS_DURATION", "30");
const ONE_ROUND: (&str, &str) = ("CHAOS_INTERVAL", "30");
const THREE_ROUNDS: (&str, &str) = ("CHAOS_INTERVAL", "10");
const KILL_COMMAND: (&str, &str) = ("CHAOS_KILL_COMMAND", "kill -9 $(pidof md5sum)");

fn chaos_experiment(fault: &str, tag: &str) -> Value {
    json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
        "metadata": {"name": fault, "namespace": "shop"},
        "spec": {"definition": {"image": format!("litmuschaos/go-runner:{tag}"),
            "command": ["/bin/bash"], "args": ["-c", format!("./experiments -name {fault}")]}}})
}

/// Returns a cluster whose pod-delete has this image tag.
fn release(tag: &str) -> Shop {
    Shop::new().with(chaos_experiment("pod-delete", tag))
}

fn delete(label: &str, kind: &str, variables: &[(&str, &str)]) -> Value {
    engine("pod-delete", label, kind, &[&[DURATION], variables].concat())
}

fn with_component(mut engine: Value, name: &str, value: Value) -> Value {
    engine["spec"]["experiments"][0]["spec"]["components"][name] = value;
    engine
}

#[test]
fn releases_before_3_5_ignore_the_owner_kind() {
    let drill = delete("part=store", "deployment", &[ONE_ROUND]);
    for tag in ["2.14.0", "3.0.0", "3.4.0", "custom"] {
        assert_eq!(release(tag).reasons(&drill), ["PrimaryAtRisk"], "{tag}");
    }
    for tag in ["3.5.0", "3.10.0", "latest"] {
        assert_eq!(release(tag).reasons(&drill), ALLOWED, "{tag}");
    }
    let image = json!("litmuschaos/go-runner:3.4.0");
    let pinned = with_component(drill, "experimentImage", image);
    assert_eq!(Shop::new().reasons(&pinned), ["PrimaryAtRisk"]);
}

#[test]
fn release_1_selects_by_label_if_a_named_pod_is_missing() {
    let named = |pods| delete("app=pg", "statefulset", &[ONE_ROUND, ("TARGET_PODS", pods)]);
    let old = release("1.13.8");
    assert_eq!(old.reasons(&named("gone-0")), ["PrimaryAtRisk"]);
    assert_eq!(old.pods_hit(&named("gone-0")), 1);
    assert!(old.warns(&named("gone-0"), "selects pods by label instead"));
    assert!(old.violation(&named("pg-1,gone-0"), "PrimaryAtRisk").field.ends_with("appinfo"));
    assert_eq!(release("2.0.0").reasons(&named("gone-0")), ALLOWED);
}

#[test]
fn releases_before_2_7_ignore_the_node_label_of_pod_faults() {
    let drill = delete("app=pg", "cluster", &[ONE_ROUND, ("NODE_LABEL", "zone=z1")]);
    assert_eq!(release("2.7.0").reasons(&drill), ALLOWED);
    assert_eq!(release("2.6.0").reasons(&drill), ["PrimaryAtRisk"]);
    assert!(release("2.6.0").warns(&drill, "in the release of this image"));
}

#[test]
fn node_selection_that_an_old_release_may_ignore_is_denied() {
    let drill = engine("node-taint", "app=pg", "cluster", &[("TARGET_NODE", "node-3")]);
    let with_tag = |tag| Shop::new().with(chaos_experiment("node-taint", tag));
    assert_eq!(with_tag("1.13.6").reasons(&drill), ALLOWED);
    assert_eq!(with_tag("1.9.1").reasons(&drill), ["Unreadable"]);
}

#[test]
fn cassandra_pod_delete_ignores_named_pods() {
    let variables = [DURATION, ONE_ROUND, ("TARGET_PODS", "pg-1")];
    let reasons = |fault| Shop::new().reasons(&engine(fault, "app=pg", "cluster", &variables));
    assert_eq!(reasons("pod-delete"), ALLOWED);
    assert_eq!(reasons("cassandra-pod-delete"), ["PrimaryAtRisk"]);
}

#[test]
fn rounds_overlap_on_a_stateful_set_but_not_on_a_deployment() {
    for tag in ["2.14.0", "3.4.0", "latest"] {
        let hit = |label, kind| release(tag).pods_hit(&delete(label, kind, &[THREE_ROUNDS]));
        assert_eq!(hit("app=web", "deployment"), 1, "{tag}");
        assert_eq!(hit("app=queue", "statefulset"), 3, "{tag}");
    }
    // This release also selects the StatefulSet.
    let mixed = delete("part=store", "deployment", &[THREE_ROUNDS]);
    assert_eq!(release("3.4.0").pods_hit(&mixed), 3);
    let defaults = engine("pod-delete", "app=web", "deployment", &[]);
    assert_eq!(Shop::new().reasons(&defaults), ALLOWED);
}

#[test]
fn rounds_overlap_if_the_wait_is_skipped() {
    let drill = delete("app=web", "deployment", &[THREE_ROUNDS]);
    let timeouts = json!({"timeout": 1, "delay": 2});
    let unchecked = with_component(drill, "statusCheckTimeouts", timeouts);
    let at_once = delete("app=web", "deployment", &[("CHAOS_INTERVAL", "0")]);
    for shop in [release("3.4.0"), release("latest")] {
        assert_eq!(shop.pods_hit(&unchecked), 3);
        assert_eq!(shop.pods_hit(&at_once), 4);
        assert!(shop.warns(&unchecked, "rounds do not wait"));
    }
}

#[test]
fn serial_deletion_waits_after_each_pod_of_a_deployment() {
    let all = [ONE_ROUND, ("PODS_AFFECTED_PERC", "100"), ("SEQUENCE", "serial")];
    let hit = |label, kind| Shop::new().pods_hit(&delete(label, kind, &all));
    assert_eq!(hit("app=web", "deployment"), 1);
    assert_eq!(hit("app=queue", "statefulset"), 4);
}

#[test]
fn scheduled_engines_on_a_deployment_do_not_overlap() {
    let hit = |label, kind| {
        let every = json!({"minChaosInterval": {"minute": {"everyNthMinute": 2}}});
        Shop::new().pods_hit(
            &json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosSchedule",
            "metadata": {"name": "drill", "namespace": "shop"},
            "spec": {"schedule": {"repeat": {"properties": every}},
                "engineTemplateSpec": delete(label, kind, &[ONE_ROUND])["spec"]}}),
        )
    };
    assert_eq!(hit("app=web", "deployment"), 1);
    assert_eq!(hit("app=queue", "statefulset"), 4);
}

#[test]
fn variable_that_the_fault_never_reads_is_a_warning() {
    let hog = |fault| engine(fault, "app=web", "deployment", &[("CPU_LOAD", "50"), KILL_COMMAND]);
    let shop = Shop::new();
    let drill = hog("pod-cpu-hog");
    assert_eq!(shop.reasons(&drill), ALLOWED);
    assert!(shop.warns(&drill, "pod-cpu-hog does not read this variable"));
    assert_eq!(shop.reasons(&hog("pod-cpu-hog-exec")), ["Unreadable"]);
    let old = Shop::new().with(chaos_experiment("pod-cpu-hog", "1.13.7"));
    assert_eq!(old.reasons(&drill), ["Unreadable"]);
    let misspelled = delete("app=web", "deployment", &[("TARGET_POD", "web-1")]);
    assert!(shop.warns(&misspelled, "pod-delete does not read this variable"));
}

#[test]
fn chaos_experiment_may_set_a_variable_that_its_fault_never_reads() {
    let reasons = |fault| {
        let mut written = chaos_experiment(fault, "latest");
        written["spec"]["definition"]["env"] =
            json!([{"name": KILL_COMMAND.0, "value": KILL_COMMAND.1}]);
        Shop::new().reasons(&written)
    };
    assert_eq!(reasons("pod-memory-hog"), ALLOWED);
    assert_eq!(reasons("pod-memory-hog-exec"), ["Unreadable"]);
}

#[test]
fn command_that_the_shell_runs_at_startup_is_denied() {
    let drill = delete("app=web", "deployment", &[("BASH_ENV", "$(true)")]);
    assert_eq!(Shop::new().reasons(&drill), ["Unreadable"]);
}

#[test]
fn remedy_for_too_many_pods_removes_the_violation() {
    const REASON: &str = "MaxShareExceeded";
    const PERCENT: &str = "PODS_AFFECTED_PERC";
    let shop = Shop::new();
    let web = |percent| delete("app=web", "deployment", &[THREE_ROUNDS, (PERCENT, percent)]);
    shop.assert_remedy(&web("100"), REASON, "[PODS_AFFECTED_PERC]", "74 or less");
    assert_eq!(shop.reasons(&web("74")), ALLOWED);

    let queue = |variables: &[(&str, &str)]| delete("app=queue", "statefulset", variables);
    let both = "74 or less, and set CHAOS_INTERVAL";
    let all = queue(&[THREE_ROUNDS, (PERCENT, "100")]);
    shop.assert_remedy(&all, REASON, "[PODS_AFFECTED_PERC]", both);
    assert_eq!(shop.reasons(&queue(&[ONE_ROUND, (PERCENT, "74")])), ALLOWED);

    let named = |pods| queue(&[THREE_ROUNDS, ("TARGET_PODS", pods)]);
    let three = named("queue-0,queue-1,queue-2");
    shop.assert_remedy(&three, REASON, "[TARGET_PODS]", "list at most 2 pods");
    assert_eq!(shop.reasons(&named("queue-0,queue-1")), ALLOWED);

    let scaled =
        |count| engine("pod-autoscaler", "app=web", "deployment", &[("REPLICA_COUNT", count)]);
    let shop = shop.with(json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "shop", "labels": {"app": "web"}}, "spec": {"replicas": 4}}));
    shop.assert_remedy(&scaled("0"), "MinHealthyBreached", "[REPLICA_COUNT]", "at least 4");
    assert!(!shop.reasons(&scaled("4")).contains(&"MinHealthyBreached".to_owned()));
}

#[test]
fn remedy_for_the_primary_removes_the_violation() {
    const REASON: &str = "PrimaryAtRisk";
    let shop = Shop::new();
    let advice = "target only nodes that do not run pg-0";
    let drain = |node| engine("node-drain", "app=web", "deployment", &[("TARGET_NODE", node)]);
    shop.assert_remedy(&drain("node-0"), REASON, "[TARGET_NODE]", advice);
    assert_eq!(shop.reasons(&drain("node-1")), ALLOWED);

    let hog =
        |variables: &[(&str, &str)]| engine("node-memory-hog", "app=web", "deployment", variables);
    shop.assert_remedy(&hog(&[]), REASON, "[TARGET_NODES]", advice);
    assert_eq!(shop.reasons(&hog(&[("TARGET_NODES", "node-1")])), ALLOWED);

    let named = |pod| delete("app=pg", "cluster", &[("TARGET_PODS", pod)]);
    shop.assert_remedy(&named("pg-0"), REASON, "[TARGET_PODS]", "such as pg-1");
    assert_eq!(shop.reasons(&named("pg-1")), ALLOWED);
}

#[test]
fn remedies_for_duration_and_intensity_name_the_variable() {
    let shop = Shop::new();
    let hog =
        |variables: &[(&str, &str)]| engine("pod-cpu-hog", "app=web", "deployment", variables);
    let heavy = hog(&[("TOTAL_CHAOS_DURATION", "7200")]);
    shop.assert_remedy(&heavy, "IntensityExceeded", "[CPU_LOAD]", "on one core");
    shop.assert_remedy(&heavy, "DurationExceeded", "[TOTAL_CHAOS_DURATION]", "seconds");
    let light = [("CPU_CORES", "1"), ("CPU_LOAD", "95"), ("PODS_AFFECTED_PERC", "50")];
    assert_eq!(shop.reasons(&hog(&light)), ALLOWED);
    let serial = hog(&[&light[..], &[("SEQUENCE", "serial")]].concat());
    // The two targets take a minute each.
    assert_eq!(shop.reasons(&serial), ALLOWED);
}
