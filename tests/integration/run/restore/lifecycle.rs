//! However a drill ends, it says why and leaves nothing behind.

use std::time::Duration;

use axum::http::Method;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::{
    ALL, CNPG, CNPG_PLUGIN, CRUNCHY, Drill, GROUP, PLAIN, PXC, RUN, SCRATCH, TIMEOUT, clock,
    restore,
};
use crate::support::fake_api::path_of;
use crate::support::objects::blast_radius_policy;
use crate::support::run_cluster::lead;

#[tokio::test(start_paused = true)]
async fn passed_drill_records_its_figures_in_a_proof_that_the_database_owns() {
    for database in ALL {
        let drill = Drill::new(database, &restore(&json!({"rto": "3m"})));
        drill
            .run(async {
                let last = drill.created().await;
                sleep(Duration::from_secs(100)).await;
                assert_eq!(drill.cluster.phase(), "Injecting");
                drill.come_up(&last);
                drill.closed().await;
            })
            .await;
        let figures = &drill.status()["restore"];
        let proof = &drill.proofs()[0];
        assert_eq!(drill.result(), "Passed Restored");
        assert!((100..115).contains(&figures["restoreSeconds"].as_u64().unwrap()), "{figures}");
        let hours = figures["dataAgeSeconds"].as_u64().map(|it| it / 3600);
        assert_eq!(hours, (database != PLAIN).then_some(8), "{figures}");
        assert_eq!(proof["spec"]["restoreSeconds"], figures["restoreSeconds"]);
        let uid = &drill.source()["metadata"]["uid"];
        assert_eq!(&proof["spec"]["database"]["uid"], uid);
        assert_eq!(&proof["metadata"]["ownerReferences"][0]["uid"], uid);
    }
}

#[tokio::test(start_paused = true)]
async fn failure_that_the_operator_reports_fails_the_drill() {
    let condition = |of: &str, status: &str, reason: &str| json!({"conditions": [{"type": of, "status": status, "reason": reason, "message": "bad checksum"}]});
    for (database, status) in [
        (CNPG, json!({"phase": "Cluster is unrecoverable", "phaseReason": "bad checksum"})),
        (CRUNCHY, condition("PostgresDataInitialized", "False", "PGBackRestRestoreFailed")),
        (PXC, json!({"state": "Failed", "comments": "bad checksum"})),
        (PLAIN, condition("Failed", "True", "BackoffLimitExceeded")),
    ] {
        let drill = Drill::new(database, &json!({}));
        drill
            .run(async {
                drill.report(&drill.created().await, &status);
                drill.closed().await;
            })
            .await;
        assert_eq!(drill.result(), "Failed RestoreFailed", "{database:?}");
        assert!(drill.status()["message"].as_str().unwrap().ends_with("bad checksum"));
        assert_only_failure(&drill, "RestoreFailed");
    }
}

#[tokio::test(start_paused = true)]
async fn pod_that_does_not_come_up_ends_the_drill_with_its_cause() {
    let scheduled = |status: &str| {
        json!([{"type": "PodScheduled", "status": status, "message": "0/3 nodes",
            "lastTransitionTime": "2026-10-01T10:00:00Z"}])
    };
    let pod = |server: Value, task: Value| {
        json!({"conditions": scheduled("True"), "containerStatuses": [
            {"name": "server", "ready": server["running"].is_object(), "state": server},
            {"name": "restore", "ready": task["running"].is_object(), "state": task}]})
    };
    let running = || json!({"running": {}});
    let exited = |code: u8| json!({"terminated": {"exitCode": code, "message": "bad dump"}});
    let no_image = json!({"waiting": {"reason": "ImagePullBackOff", "message": "not found"}});
    for (status, result, cause) in [
        (json!({"conditions": scheduled("False")}), "Error Unschedulable", "0/3 nodes"),
        (pod(no_image, running()), "Error PodNotStarted", "not found"),
        (
            pod(running(), exited(1)),
            "Failed RestoreFailed",
            "container restore exited with 1: bad dump",
        ),
        (pod(exited(0), exited(0)), "Failed RestoreFailed", "server container server exited"),
        (
            pod(running(), running()),
            "Failed RestoreTimedOut",
            "restore has no readinessProbe and has not exited",
        ),
    ] {
        let drill = Drill::new(PLAIN, &restore(&json!({"timeout": "5m"})));
        drill
            .run(async {
                drill.created().await;
                drill.start_pod(&status);
                drill.closed().await;
            })
            .await;
        let message = drill.status()["message"].to_string();
        assert_eq!(drill.result(), result, "{message}");
        assert!(message.contains(cause), "{message}");
    }
}

#[tokio::test(start_paused = true)]
async fn source_that_is_missing_or_cannot_be_restored_ends_the_drill() {
    let snapshots = json!({"backup": {"barmanObjectStore": null, "volumeSnapshot": {}}});
    let no_claim = json!({"pxc": {"volumeSpec": {"persistentVolumeClaim": null}}});
    let other = json!({"database": {"name": "other"}});
    for (database, change, source, result) in [
        (CNPG, other, json!({}), "Error TargetNotFound"),
        (CNPG, json!({}), snapshots, "Error Unsupported"),
        (PXC, json!({}), no_claim, "Error Unsupported"),
    ] {
        let drill = Drill::new(database, &change);
        let patch = json!({"spec": source});
        drill.cluster.patch(&path_of(&drill.source()), &patch);
        drill.run(drill.closed()).await;
        assert_eq!(drill.result(), result, "{database:?} {source}");
    }
}

#[tokio::test(start_paused = true)]
async fn missing_backup_ends_the_drill_before_anything_is_created() {
    let early = restore(&json!({"pointInTime": "2026-01-01T00:00:00Z"}));
    for (database, change, source) in [
        (CNPG, json!({}), json!({"spec": {"backup": null}})),
        (CNPG_PLUGIN, json!({}), json!({"spec": {"plugins": null}})),
        (CRUNCHY, json!({}), json!({"spec": {"backups": null}})),
        (PXC, early, json!({})),
        (PXC, json!({}), json!({"metadata": {"creationTimestamp": "2026-10-01T09:00:00Z"}})),
    ] {
        let drill = Drill::new(database, &change);
        drill.cluster.patch(&path_of(&drill.source()), &source);
        drill.run(drill.closed()).await;
        assert_eq!(drill.result(), "Failed NoBackup", "{database:?} {source}");
        assert!(drill.cluster.writes().iter().all(|write| !write.path.contains(SCRATCH)));
    }
}

#[tokio::test(start_paused = true)]
async fn slow_restore_misses_the_rto_and_proves_nothing() {
    let drill = Drill::new(CNPG, &restore(&json!({"rto": "1m"})));
    drill
        .run(async {
            let last = drill.created().await;
            sleep(Duration::from_secs(70)).await;
            drill.come_up(&last);
            drill.closed().await;
        })
        .await;
    assert_eq!(drill.result(), "Failed RTOExceeded");
    assert_only_failure(&drill, "RTOExceeded");
}

#[tokio::test(start_paused = true)]
async fn interrupted_drill_deletes_its_instance() {
    type Interruption = fn(&Drill);
    let cases: [(Interruption, &str); 4] = [
        (|it| drop(it.cluster.create_stop()), "Aborted EmergencyStop"),
        (|it| it.cluster.patch(RUN, &json!({"spec": {"abort": true}})), "Aborted UserAbort"),
        (|it| it.cluster.patch(RUN, &json!({"status": {"restore": null}})), "Error StatusTampered"),
        (
            |it| {
                let first = path_of(
                    &it.find(|of| of["kind"] == PXC.0 && of["metadata"]["name"] == SCRATCH)[0],
                );
                it.cluster.remove(&first);
            },
            "Error ScratchDeleted",
        ),
    ];
    for (interrupt, result) in cases {
        let drill = Drill::new(PXC, &json!({}));
        drill
            .run(async {
                drill.created().await;
                drill.start_pod(&json!({"phase": "Running"}));
                sleep(Duration::from_secs(10)).await;
                interrupt(&drill);
                drill.closed().await;
            })
            .await;
        assert_eq!(drill.result(), result);
    }
}

#[tokio::test(start_paused = true)]
async fn dry_run_and_missing_approval_create_nothing() {
    for (change, run, result) in [
        (json!({}), json!({"dryRun": true}), "Skipped DryRun"),
        (json!({"approval": "Required"}), json!({}), "Skipped NotApproved"),
    ] {
        let drill = Drill::new(CNPG, &change);
        drill.cluster.patch(RUN, &json!({"spec": run}));
        drill.run(drill.closed()).await;
        assert_eq!(drill.result(), result);
        assert!(drill.cluster.writes().iter().all(|write| !write.path.contains(SCRATCH)));
    }
}

#[tokio::test(start_paused = true)]
async fn schedule_starts_a_drill_outside_the_windows_for_chaos() {
    let drill = Drill::new(CNPG, &json!({"schedules": [{"schedule": "30 10 * * *"}]}));
    drill.cluster.remove(RUN);
    let blackout =
        json!({"name": "freeze", "from": "2026-01-01T00:00:00Z", "to": "2027-01-01T00:00:00Z"});
    let policy = blast_radius_policy("p", &json!({"windows": {"blackouts": [blackout]}}));
    drill.cluster.create(policy);
    let views: &dyn firebreak::cluster::k8s::view::ViewSource = &drill.cluster;
    assert_eq!(views.view(clock()()).policies.broken(), []);
    let clusters = || drill.cluster.list("/apis/postgresql.cnpg.io/v1/clusters").len();
    drill.run(drill.until(|| clusters() == 3)).await;
}

#[tokio::test(start_paused = true)]
async fn new_leader_after_every_write_creates_each_object_once_and_records_the_proof() {
    for database in [CNPG, PXC, PLAIN] {
        let drill = Drill::new(database, &json!({}));
        let clock = clock();
        let writes = || drill.cluster.writes().len();
        let leaders = async {
            loop {
                let before = writes();
                let has_written = || writes() > before;
                lead(&drill.cluster.scheduler(&clock), TIMEOUT, has_written).await;
            }
        };
        let scenario = async {
            drill.come_up(&drill.created().await);
            drill.closed().await;
        };
        tokio::select! { () = leaders => {}, () = scenario => {} }
        assert_eq!((drill.result().as_str(), drill.proofs().len()), ("Passed Restored", 1));
        let all = drill.cluster.writes();
        let created = all
            .iter()
            .filter(|write| write.method == Method::POST && write.path.ends_with(SCRATCH));
        assert_eq!(created.count(), if database == PXC { 2 } else { 1 });
    }
}

#[tokio::test(start_paused = true)]
async fn instance_that_does_not_go_away_keeps_the_run_open() {
    let drill = Drill::new(CNPG, &json!({}));
    drill
        .run(async {
            drill.come_up(&drill.created().await);
            sleep(Duration::from_mins(6)).await;
            assert_eq!(drill.cluster.phase(), "Reverting");
            assert!(drill.status()["revert"]["stuckSince"].is_string());
            drill.closed().await;
        })
        .await;
    assert_eq!(drill.result(), "Passed Restored");
}

#[tokio::test(start_paused = true)]
async fn crunchy_instance_that_its_operator_forgot_is_changed_until_it_goes_away() {
    let drill = Drill::new(CRUNCHY, &json!({}));
    let retries =
        || drill.scratch()[0]["metadata"]["annotations"]["firebreak.dev/deletion-retries"].take();
    drill
        .run(async {
            let mut instance = drill.created().await;
            instance["metadata"]["finalizers"] =
                json!(["postgres-operator.crunchydata.com/finalizer"]);
            drill.put(&instance);
            drill.come_up(&instance);
            drill.until(|| drill.cluster.phase() == "Reverting").await;
            sleep(Duration::from_secs(40)).await;
            assert_eq!(retries(), Value::Null);
            sleep(Duration::from_mins(1)).await;
            assert_eq!(retries(), "2");
            drill.closed().await;
        })
        .await;
    assert_eq!(drill.result(), "Passed Restored");
}

/// Asserts that the RestoreTest has a failure, which neither proves nor voids the backup.
fn assert_only_failure(drill: &Drill, reason: &str) {
    let spec = &drill.proofs()[0]["spec"];
    assert_eq!(spec["otherFailure"]["message"], reason);
    assert_eq!(spec["failedExperiments"][0]["experiment"], "drill");
    assert!(spec["restoredAt"].is_null() && spec["failure"].is_null(), "{spec}");
}

#[tokio::test(start_paused = true)]
async fn passed_drill_clears_only_the_failures_of_its_own_and_of_deleted_experiments() {
    let drill = Drill::new(CNPG, &json!({}));
    let experiments = format!("{GROUP}/namespaces/db/sanctionedexperiments");
    let mut stricter = drill.cluster.get(&format!("{experiments}/drill")).unwrap();
    stricter["metadata"] = json!({"name": "stricter", "namespace": "db", "generation": 1});
    drill.put(&stricter);
    let uid = drill.source()["metadata"]["uid"].take();
    let failures = ["drill", "stricter", "deleted"].map(|name| {
        json!({"experiment": name, "run": name, "startedAt": "2026-09-30T10:00:00Z", "message": "AssertionFailed"})
    });
    drill.put(&json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
        "metadata": {"name": uid, "namespace": "db"},
        "spec": {"database": {"name": "orders", "uid": uid}, "failedExperiments": failures}}));
    drill.succeed().await;
    let spec = &drill.proofs()[0]["spec"];
    assert_eq!(spec["run"], "drill-now");
    assert_eq!(spec["failedExperiments"], json!([failures[1]]));
}
