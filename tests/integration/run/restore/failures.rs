//! A drill that fails says why, and one that loses its role or its namespace still ends.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{CNPG, CRUNCHY, Drill, PXC, RUN, SCRATCH};
use crate::support::fake_api::{Action, path_of};
use crate::support::objects::merged;

const ROW: &str = "DETAIL: Key (card)=(4111111111111111) already exists.";

impl Drill {
    /// Adds a failed pod of CloudNativePG's restore Job, with this log.
    fn fail_pod(&self, index: usize, log: &str) {
        let exit = json!({"exitCode": 1, "reason": "Error", "finishedAt": format!("2026-10-01T10:00:0{index}Z")});
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("job-{index}"), "namespace": "db", "labels": {"cnpg.io/cluster": SCRATCH}},
            "status": {"phase": "Failed", "containerStatuses": [{"name": "full-recovery", "state": {"terminated": exit}}]}});
        let text = format!("{ROW}\n{log} {ROW}\n");
        self.set_log(&pod, &text);
        self.put(&pod);
    }

    /// Waits until the run deletes its instance, and returns its reason and message.
    async fn ending(&self) -> String {
        self.until(|| self.cluster.phase() == "Reverting").await;
        let status = self.status();
        format!("{} {}", status["revert"]["reason"], status["message"])
    }
}

#[tokio::test(start_paused = true)]
async fn log_of_a_failed_restore_gives_the_cause_and_no_row() {
    let restored = r#"{"message":"restored log file \"000000010000000000000007\" from archive"}"#;
    let idle =
        format!("{restored}\nFATAL: recovery ended before configured recovery target was reached");
    let gap = format!("{idle}\nFATAL: WAL ends before end of online backup");
    for (log, reason, cause) in [
        (r#"{"error":"no target backup found"}"#, "NoBackup", "no base backup"),
        ("ERROR: [075]: no backup set found to restore", "NoBackup", "no base backup"),
        (&idle, "PointInTimeNotReached", "restored was 000000010000000000000007"),
        (&gap, "RestoreFailed", "WAL segment that the base backup needs"),
        ("ERROR: [029]: zlib threw error: [-3] data error", "RestoreFailed", "damaged"),
    ] {
        let drill = Drill::new(CNPG, &json!({}));
        let ending = drill
            .run(async {
                drill.created().await;
                (0..3).for_each(|index| drill.fail_pod(index, log));
                drill.ending().await
            })
            .await;
        assert!(ending.contains(reason) && ending.contains(cause), "{ending}");
        assert!(!drill.status().to_string().contains("4111"), "{ending}");
    }
}

#[tokio::test(start_paused = true)]
async fn restore_that_fails_for_an_unknown_cause_gets_all_retries_of_its_job() {
    let drill = Drill::new(CNPG, &json!({}));
    drill
        .run(async {
            drill.created().await;
            (0..6).for_each(|index| drill.fail_pod(index, "connection reset"));
            sleep(Duration::from_mins(1)).await;
            assert_eq!(drill.cluster.phase(), "Injecting");
            drill.fail_pod(6, "connection reset");
            assert!(drill.ending().await.contains("7 pods failed"));
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn crunchy_job_that_retries_a_point_in_time_forever_ends_the_drill() {
    let drill = Drill::new(CRUNCHY, &super::restore(&json!({"ago": "1s"})));
    let labels = json!({"postgres-operator.crunchydata.com/cluster": SCRATCH,
        "postgres-operator.crunchydata.com/pgbackrest-restore": ""});
    let running =
        json!({"name": "restore", "state": {"running": {"startedAt": "2026-10-01T10:00:00Z"}}});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "job", "namespace": "db", "labels": labels},
        "status": {"phase": "Running", "containerStatuses": [running]}});
    let log = "FATAL:  recovery ended before configured recovery target was reached";
    drill.set_log(&pod, log);
    drill
        .run(async {
            drill.created().await;
            drill.put(&pod);
            // The commit after the point in time may not be archived yet.
            sleep(Duration::from_secs(80)).await;
            assert_eq!(drill.cluster.phase(), "Injecting");
            assert!(drill.ending().await.contains("PointInTimeNotReached"));
        })
        .await;
}

fn held_job(name: &str, restore: &str) -> Value {
    let owner = json!({"kind": "PerconaXtraDBClusterRestore", "name": restore, "controller": true});
    json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name, "namespace": "db",
        "deletionTimestamp": "2026-10-01T10:00:00Z", "ownerReferences": [owner],
        "finalizers": ["internal.percona.com/keep-job"]}})
}

#[tokio::test(start_paused = true)]
async fn percona_job_is_released_only_once_its_scratch_restore_is_gone() {
    let drill = Drill::new(PXC, &json!({}));
    let jobs = [held_job("own", SCRATCH), held_job("other", "restore-of-a-user")];
    let existing = || jobs.each_ref().map(|job| drill.cluster.get(&path_of(job)).is_some());
    drill
        .run(async {
            drill.created().await;
            for job in &jobs {
                drill.put(job);
            }
            sleep(Duration::from_mins(1)).await;
            assert_eq!(existing(), [true, true]);
            drill.cluster.patch(RUN, &json!({"spec": {"abort": true}}));
            drill.closed().await;
            sleep(Duration::from_secs(20)).await;
        })
        .await;
    assert_eq!(existing(), [false, true]);
}

#[tokio::test(start_paused = true)]
async fn percona_version_that_can_delete_the_secret_of_the_source_is_refused() {
    let drill = Drill::new(PXC, &json!({}));
    let version = json!({"spec": {"crVersion": "1.16.1"}});
    drill.cluster.patch(&path_of(&drill.source()), &version);
    drill.run(drill.closed()).await;
    assert_eq!(drill.result(), "Error Unsupported");
}

#[tokio::test(start_paused = true)]
async fn drill_that_loses_its_role_closes_and_leaves_its_instance_to_the_garbage_collector() {
    let drill = Drill::new(CNPG, &json!({}));
    drill
        .run(async {
            drill.created().await;
            drill.cluster.on(
                |request| {
                    request.is_for("persistentvolumeclaims")
                        || request.path().contains("/clusters/restore-")
                },
                Action::fail(403, r#"User "a" cannot get resource "b" in API group "c""#),
            );
            drill.cluster.patch(RUN, &json!({"spec": {"abort": true}}));
            drill.until(|| drill.cluster.phase() == "Closed").await;
            assert_eq!(drill.result(), "Aborted UserAbort");
            assert!(drill.status()["timeline"].to_string().contains("no longer bound"));
            drill.until(|| drill.cluster.get(RUN).is_none()).await;
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn run_that_cannot_clean_up_holds_only_a_namespace_that_is_not_being_deleted() {
    let drill = Drill::new(CNPG, &json!({}));
    let deleted = json!({"metadata": {"deletionTimestamp": "2026-10-01T10:00:00Z"}});
    drill
        .run(async {
            drill.come_up(&drill.created().await);
            drill.cluster.patch(RUN, &deleted);
            sleep(Duration::from_mins(2)).await;
            assert_eq!(drill.cluster.phase(), "Reverting");
            let namespace =
                json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}});
            let namespace = merged(namespace, &deleted);
            drill.cluster.create(namespace);
            sleep(Duration::from_secs(10)).await;
            assert_eq!(drill.cluster.get(RUN), None);
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn job_that_checks_nothing_says_so_in_its_restore_test() {
    let tasks = json!({"spec": {"containers": [{"name": "restore", "image": "restore:1"}]}});
    for (change, annotation) in [
        (json!({}), Value::Null),
        (super::restore(&json!({"job": {"template": tasks}})), json!("true")),
    ] {
        let drill = Drill::new(super::PLAIN, &change);
        drill.succeed().await;
        let annotations = &drill.proofs()[0]["metadata"]["annotations"];
        assert_eq!(annotations["firebreak.dev/data-unchecked"], annotation);
    }
}
