//! Single states of a CloudNativePG Cluster, and the right answer for each.

use serde_json::{Value, json};

use crate::support::case::Case;
use crate::support::command::CommandOutput;
use crate::support::shop::assert_output;
use crate::support::world::World;

/// Returns a recorded Cluster whose standbys report the timeline from before 09:57. It archives to a
/// bucket outside the cluster, and has no backup yet.
fn switched_over() -> World {
    let switchover = "2026-11-21T09:57:00Z";
    let cluster = json!({
        "metadata": {"annotations": null, "creationTimestamp": null},
        "spec": {"backup": {"barmanObjectStore": {"destinationPath": "s3://backups", "endpointURL": null}}},
        "status": {"currentPrimaryTimestamp": switchover, "targetPrimaryTimestamp": switchover,
            "conditions": conditions("09:58", "True"),
            "lastSuccessfulBackup": null, "lastSuccessfulBackupByMethod": null,
            "firstRecoverabilityPoint": null, "firstRecoverabilityPointByMethod": null}});
    let ready = json!({"type": "Ready", "status": "True", "lastTransitionTime": switchover});

    Case::load("tests/data/assessment/no-quorum-after-a-switchover")
        .world()
        .with("Cluster", "orders", &cluster)
        .with("Pod", "orders", &json!({"status": {"conditions": [ready]}}))
        .without("ScheduledBackup", "")
        .without("Backup", "")
}

/// Runs a command on that Cluster with a nightly backup. `more` replaces objects of the same kind and name.
fn run(command: &[&str], patch: &Value, more: &[Value]) -> CommandOutput {
    let metadata = json!({"name": "nightly", "namespace": "shop"});
    let schedule = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "ScheduledBackup", "metadata": metadata,
        "spec": {"cluster": {"name": "orders"}, "schedule": "0 0 2 * * *"}});
    let backup = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup", "metadata": metadata,
        "spec": {"cluster": {"name": "orders"}}, "status": {"phase": "completed", "stoppedAt": "2026-11-21T02:00:00Z"}});
    let mut world = switched_over().with("Cluster", "orders", patch).and(schedule).and(backup);

    for other in more {
        world.objects.retain(|object| {
            object["kind"] != other["kind"]
                || object["metadata"]["name"] != other["metadata"]["name"]
        });
    }
    world.objects.extend_from_slice(more);
    world.directory().run(&[command, &["--world=world.json"]].concat())
}

fn cluster_uid() -> Value {
    switched_over().get("Cluster", "orders")["metadata"]["uid"].clone()
}

const NOW: &str = "--now=2026-11-21T12:00:00Z";

fn conditions(ready_since: &str, archiving: &str) -> Value {
    json!([{"type": "Ready", "status": "True", "lastTransitionTime": format!("2026-11-21T{ready_since}:00Z")},
        {"type": "ContinuousArchiving", "status": archiving}])
}

fn database(patch: &Value) -> Value {
    run(&["databases", "-ojson", NOW], patch, &[]).json()["databases"][0].clone()
}

#[test]
fn standby_is_stuck_only_if_it_was_reported_after_its_restartpoint_was_due() {
    let slow = json!({"postgresql": {"parameters": {"checkpoint_timeout": "30min"}}});
    let probed = json!({"probes": {"readiness": {"type": "streaming"}}});
    for (reported, spec, state, is_assumed) in [
        ("09:58", json!({}), "Healthy", true),
        ("10:30", json!({}), "Degraded", false),
        ("10:30", slow, "Healthy", true),
        ("10:30", probed, "Healthy", false),
    ] {
        let status = json!({"conditions": conditions(reported, "True"), "instancesReportedState": {"orders-3": {"timeLineID": 2}}});
        let found = database(&json!({"spec": spec, "status": status}));
        assert_eq!(found["assessment"]["state"], state, "{found}");
        assert_eq!(
            found["unknown"].to_string().contains("replication to orders-1"),
            is_assumed,
            "{found}"
        );
    }
}

#[test]
fn failing_archive_leaves_nothing_after_the_loss_of_the_namespace() {
    for (archiving, remains, gone) in
        [("True", "Backup", "unarchived writes"), ("False", "Nothing", "all data")]
    {
        let found = database(&json!({"status": {"conditions": conditions("09:58", archiving)}}));
        let losses = &found["assessment"]["losses"];
        assert_eq!(losses[0]["left"], "2 members");
        assert_eq!(
            [&losses[4]["loss"], &losses[4]["remains"], &losses[4]["gone"]],
            ["namespace", remains, gone]
        );
    }
}

#[test]
fn failed_assertion_is_shown_until_a_drill_passes() {
    let uid = cluster_uid();
    for (passed, code, evidence) in [("03:00", 1, "Recorded"), ("05:00", 0, "Restored")] {
        let record = [json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
            "metadata": {"name": uid, "namespace": "shop"},
            "spec": {"database": {"uid": uid}, "restoredAt": format!("2026-11-21T{passed}:00Z"),
                "otherFailure": {"startedAt": "2026-11-21T04:00:00Z", "run": "drill-2", "message": "AssertionFailed"}}})];
        let backups = run(&["backups", "-ojson", NOW], &json!({}), &record);
        assert_eq!(backups.code, Some(code), "{}", backups.describe());
        assert_eq!(backups.json()["databases"][0]["evidence"], evidence);
        for command in ["backups", "risks", "databases"] {
            let output = run(&[command, "-ojson", NOW], &json!({}), &record).out;
            assert_eq!(output.contains("AssertionFailed"), code == 1, "{output}");
        }
    }
}

#[test]
fn draft_of_a_drill_bounds_the_age_of_the_data_and_replaces_no_other() {
    let draft = |existing: &[Value]| run(&["init", "drill", "orders"], &json!({}), existing).out;
    let first = World::from_yaml(&draft(&[])).to_objects()[0].value().clone();
    assert_eq!(first["spec"]["native"]["restore"]["rpo"], "26h");
    let second = draft(&[first]);
    assert!(second.contains("already has SanctionedExperiment shop/orders-restore"), "{second}");
    assert_ne!(World::from_yaml(&second).to_objects()[0].reference().name, "orders-restore");
}

#[test]
fn ready_member_on_a_lost_node_does_not_count_for_the_quorum() {
    for (ready, may_lose) in [("True", 1), ("Unknown", 0)] {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "lost"},
            "status": {"conditions": [{"type": "Ready", "status": ready}]}});
        let mut standby = switched_over().get("Pod", "orders-1");
        standby["spec"]["nodeName"] = json!("lost");
        let found = run(&["databases", "-ojson"], &json!({}), &[node, standby]).json();
        assert_eq!(found["databases"][0]["mayLose"], may_lose, "{found}");
    }
}

#[test]
fn two_primaries_are_unhealthy() {
    let mut standby = switched_over().get("Pod", "orders-1");
    standby["metadata"]["labels"]["cnpg.io/instanceRole"] = json!("primary");
    let found = run(&["databases", "-ojson"], &json!({}), &[standby]).json();
    assert_eq!(found["databases"][0]["assessment"]["state"], "Unhealthy");
}

#[test]
fn failed_assertion_outlasts_the_pass_of_another_experiment() {
    let uid = cluster_uid();
    let failure = json!({"experiment": "strict", "startedAt": "2026-11-21T04:00:00Z", "run": "strict-2", "message": "AssertionFailed"});
    let record = [json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
        "metadata": {"name": uid, "namespace": "shop"},
        "spec": {"database": {"uid": uid}, "restoredAt": "2026-11-21T05:00:00Z", "failedExperiments": [failure]}})];
    assert_output(&run(&["backups", NOW], &json!({}), &record), 1, &["restore drill strict of"]);
    assert!(run(&["risks", "--all", NOW], &json!({}), &record).out.contains("RestoreDrillFailed"));
}

#[test]
fn backup_in_the_empty_dir_of_its_server_does_not_count() {
    let endpoint = json!({"spec": {"backup": {"barmanObjectStore": {"endpointURL": "http://s3.storage.svc:9000"}}}});
    let claim = json!({"name": "export", "persistentVolumeClaim": {"claimName": "s3"}});
    for (image, volume, is_unusable) in [
        ("quay.io/minio/minio:latest", json!({"name": "export", "emptyDir": {}}), true),
        ("chrislusf/seaweedfs:4.00", json!({"name": "data", "emptyDir": {}}), true),
        ("quay.io/minio/minio:latest", claim, false),
        // Ceph's gateway keeps no bucket in the pod.
        ("quay.io/ceph/ceph:v19", json!({"name": "ceph-daemon-data", "emptyDir": {}}), false),
    ] {
        let metadata = json!({"name": "s3", "namespace": "storage", "labels": {"app": "s3"}});
        let server = [
            json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"selector": {"app": "s3"}}}),
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running"},
                "spec": {"containers": [{"name": "s3", "image": image}], "volumes": [volume]}}),
        ];
        let report =
            run(&["backups", "-ojson", "--namespace=shop", NOW], &endpoint, &server).json();
        assert_eq!(report["databases"][0]["unusable"], is_unusable, "{image}: {report}");
        assert_eq!(report.to_string().contains("emptyDir of pod s3"), is_unusable, "{report}");
    }
}

#[test]
fn backup_from_before_the_volumes_of_its_server_does_not_count() {
    let endpoint = json!({"spec": {"backup": {"barmanObjectStore": {"endpointURL": "http://s3.storage.svc:9000"}}}});
    let before = "2026-11-21T01:00:00Z";
    let after = "2026-11-21T03:00:00Z";
    for (claims, creations, is_unusable) in [
        (["disk-0", "disk-1"], [after, after], true),
        (["disk-0", "disk-1"], [before, after], false),
        (["disk-0", "disk-1"], [before, before], false),
        (["s3-logs", "s3-data"], [before, after], true),
        (["s3-logs", "s3-data"], [after, before], false),
        (["logs-0", "logs-1"], [before, before], false),
    ] {
        let metadata = json!({"name": "s3", "namespace": "storage", "labels": {"app": "s3"}});
        let mounts =
            claims.map(|name| json!({"name": name, "persistentVolumeClaim": {"claimName": name}}));
        let mut server = vec![
            json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"selector": {"app": "s3"}}}),
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running"},
                "spec": {"containers": [{"name": "s3", "image": "quay.io/minio/minio:latest"}], "volumes": mounts}}),
        ];
        server.extend(claims.iter().zip(creations).map(|(claim, created)| {
            json!({"apiVersion": "v1", "kind": "PersistentVolume",
                "metadata": {"name": claim, "creationTimestamp": created},
                "spec": {"claimRef": {"namespace": "storage", "name": claim}}, "status": {"phase": "Bound"}})
        }));
        let report =
            run(&["backups", "-ojson", "--namespace=shop", NOW], &endpoint, &server).json();
        assert_eq!(report["databases"][0]["unusable"], is_unusable, "{creations:?}: {report}");
        let names_cause = report.to_string().contains("older than the volumes of pod s3");
        assert_eq!(names_cause, is_unusable, "{report}");
    }
}

fn service(namespace: &str, name: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": namespace},
        "spec": {"selector": {"app": name}}})
}

fn with_endpoint(host: &str) -> Value {
    json!({"spec": {"backup": {"barmanObjectStore": {"endpointURL": format!("http://{host}:9000")}}}})
}

#[test]
fn archive_that_fails_still_names_the_server_of_its_bucket() {
    let mut failing = with_endpoint("s3.storage.svc");
    failing["status"] = json!({"conditions": [{"type": "Ready", "status": "True"},
        {"type": "ContinuousArchiving", "status": "False", "message": "exit status 4"}]});
    let risks = run(&["risks", "shop/orders", NOW], &failing, &[service("storage", "s3")]).out;
    for part in [
        "whose server is not running",
        "start the server of its bucket",
        "WAL archiving is failing",
    ] {
        assert!(risks.contains(part), "{part}: {risks}");
    }
}

#[test]
fn backup_does_not_count_while_the_server_of_its_bucket_is_not_running() {
    let s3 = || service("storage", "s3");
    let api_server = || service("default", "kubernetes");
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running"},
        "metadata": {"name": "s3", "namespace": "storage", "labels": {"app": "s3"}}});
    let alias = json!({"apiVersion": "v1", "kind": "Service", "metadata": s3()["metadata"],
        "spec": {"type": "ExternalName", "externalName": "s3.example.com"}});
    for (host, objects, counts) in [
        ("s3.storage.svc", vec![s3(), pod, api_server()], true),
        ("s3.storage.svc", vec![s3()], false),
        ("s3.storage", vec![s3()], false),
        ("s3", vec![service("shop", "s3")], false),
        ("s3.storage.svc", vec![api_server()], false),
        ("s3.storage.svc.cluster.local", vec![api_server()], false),
        ("s3.storage.svc", vec![alias, api_server()], true),
        // The Services of its namespace may not have been read.
        ("s3.storage.svc", vec![], true),
        // These may be outside the cluster.
        ("s3", vec![api_server()], true),
        ("s3.storage.svc.clusterset.local", vec![api_server()], true),
    ] {
        let report = run(&["databases", "shop/orders", NOW], &with_endpoint(host), &objects).out;
        assert_eq!(report.contains("Backed up: yes"), counts, "{host}: {report}");
        assert_eq!(report.contains("whose server is not running"), !counts, "{host}: {report}");
        let risks = run(&["risks", "shop/orders", NOW], &with_endpoint(host), &objects).out;
        assert_eq!(risks.contains("start the server of its bucket"), !counts, "{host}: {risks}");
    }
}

#[test]
fn recovery_window_starts_at_the_oldest_backup_that_counts() {
    for (volume_created, window) in
        [("2026-11-21T01:00:00Z", "10h ago to"), ("2026-11-21T08:00:00Z", "3h ago to")]
    {
        let objects = [
            service("storage", "s3"),
            json!({"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running"},
                "metadata": {"name": "s3", "namespace": "storage", "labels": {"app": "s3"}},
                "spec": {"containers": [{"name": "s3", "image": "quay.io/minio/minio:latest"}],
                    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolume", "status": {"phase": "Bound"},
                "metadata": {"name": "data", "creationTimestamp": volume_created},
                "spec": {"claimRef": {"namespace": "storage", "name": "data"}}}),
            json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup",
                "metadata": {"name": "morning", "namespace": "shop"}, "spec": {"cluster": {"name": "orders"}},
                "status": {"phase": "completed", "stoppedAt": "2026-11-21T09:00:00Z"}}),
        ];
        let report =
            run(&["backups", "shop/orders", NOW], &with_endpoint("s3.storage.svc"), &objects);
        assert!(report.out.contains(window), "{}", report.out);
    }
}

#[test]
fn copy_of_a_drill_is_no_database_while_it_shuts_down() {
    for (cluster, is_terminating, is_listed) in [
        ("restore-0123456789ab", true, false),
        ("restore-0123456789ab", false, true),
        ("restore-of-sales", true, true),
    ] {
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("{cluster}-1"), "namespace": "shop",
                "deletionTimestamp": is_terminating.then_some("2026-11-21T12:00:20Z"),
                "labels": {"cnpg.io/cluster": cluster, "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": "primary"},
                "ownerReferences": [{"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": cluster, "controller": true}]},
            "spec": {"containers": [{"name": "postgres", "image": "ghcr.io/cloudnative-pg/postgresql:17"}]},
            "status": {"phase": "Running"}});
        let backups = run(&["backups", NOW], &json!({}), &[pod]);
        assert_eq!(backups.out.contains(cluster), is_listed, "{}", backups.out);
    }
}

#[test]
fn running_first_backup_is_awaited_and_not_broken() {
    let backup = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup",
        "metadata": {"name": "first", "namespace": "shop", "creationTimestamp": "2026-11-21T11:58:00Z"},
        "spec": {"cluster": {"name": "orders"}}, "status": {"phase": "running", "startedAt": "2026-11-21T11:58:00Z"}});
    let dir = switched_over().and(backup).directory();
    let backups = dir.run(&["backups", "--world=world.json", NOW]);
    assert_output(&backups, 1, &["its first one is running"]);
    assert!(!backups.out.contains("broken"), "{}", backups.out);
    let risks = dir.run(&["risks", "--explain", "--world=world.json", NOW]).out;
    assert!(risks.contains("wait for its first backup"), "{risks}");
    assert!(!risks.contains("store its backups outside"), "{risks}");
    let next_week = dir.run(&["backups", "--world=world.json", "--now=2026-11-28T12:00:00Z"]);
    assert_output(&next_week, 1, &["BackupStuck", "broken"]);
}
