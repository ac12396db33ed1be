//! Records that once made a backup count without cause, or hid one. The inputs are in
//! `tests/data/backup-evidence`.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::source::source;
use crate::support::world::World;

/// The objects of a case, which a test may change.
#[derive(Clone)]
struct Case {
    world: World,
    now: &'static str,
}

impl Case {
    fn read(file: &str) -> Self {
        let world = World::load(&format!("tests/data/backup-evidence/{file}.yaml"));
        Self { world, now: "2026-11-24T10:00:00Z" }
    }

    /// Merges a patch into the last object of a kind.
    fn with(&self, kind: &str, patch: &Value) -> Self {
        let mut changed = self.clone();
        let object = changed.world.objects.iter_mut().rfind(|object| object["kind"] == kind);
        json_patch::merge(object.unwrap(), patch);
        changed
    }

    fn and(&self, object: Value) -> Self {
        Self { world: self.world.clone().and(object), ..*self }
    }

    fn without(&self, kind: &str) -> Self {
        Self { world: self.world.clone().without(kind, ""), ..*self }
    }

    fn run(&self, command: &str) -> CommandOutput {
        let list = self.world.to_list();
        let kill =
            source("tests/data/backup-evidence/velero-restore-voids-other-backups/kill.yaml");
        let arguments: Vec<&str> = command.split(' ').chain(["--now", self.now]).collect();
        TempDir::with(&[("in.json", &list.to_string()), ("kill.yaml", &kill.text)]).run(&arguments)
    }

    /// Asserts that `backups` reports a problem with this text, even if unknown backups are allowed.
    #[track_caller]
    fn has_problem(&self, text: &str) {
        let output = self.run("backups --world=in.json --allow-unknown");
        assert!(output.code == Some(1) && output.out.contains(text), "{}", output.describe());
    }

    #[track_caller]
    fn is_unknown(&self, text: &str) {
        let output = self.run("backups --world=in.json");
        let is_unknown = output.out.contains("BackupUnknown") && output.out.contains(text);
        assert!(output.code == Some(1) && is_unknown, "{}", output.describe());
    }

    #[track_caller]
    fn is_ok(&self) {
        let output = self.run("backups --world=in.json");
        assert_eq!(output.code, Some(0), "{}", output.describe());
    }

    /// Returns the findings of `risks` as JSON text.
    fn risks(&self, input: &str) -> String {
        self.run(&format!("risks {input} -ojson")).json()["findings"].to_string()
    }
}

fn schedule(cluster: &str) -> Value {
    json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "ScheduledBackup",
        "metadata": {"name": "daily", "namespace": "shop"},
        "spec": {"schedule": "0 0 2 * * *", "cluster": {"name": cluster}}})
}

fn restore_test(spec: &Value) -> Value {
    let mut record = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
        "metadata": {"name": "c-1", "namespace": "shop"},
        "spec": {"database": {"name": "orders", "uid": "c-1"}}});
    json_patch::merge(&mut record["spec"], spec);
    record
}

#[test]
fn backup_on_which_a_drill_failed_counts_only_once_there_is_a_newer_one_or_a_pass() {
    let case = Case::read("failed-drill-leaves-backup-ok/world").and(schedule("orders"));
    let by_run = Case { now: "2026-11-21T10:00:00Z", ..case };
    let failure = json!({"failure": {"startedAt": "2026-11-21T09:00:00Z", "run": "orders-restore-1",
        "message": "a WAL segment that the base backup needs is missing from the archive"}});
    let by_record = by_run.without("ExperimentRun").and(restore_test(&failure));
    let counts = |case: &Case| {
        let report = case.run("backups --world=in.json -ojson").json();
        assert_eq!(report["databases"][0]["backedUp"], true, "{report}");
    };
    for failed in [&by_run, &by_record] {
        failed.has_problem("the drill orders-restore-1 found that a WAL segment");
        assert!(failed.risks("--world=in.json").contains("take a new backup"));
        counts(&failed.with("Backup", &json!({"status": {"stoppedAt": "2026-11-21T09:30:00Z"}})));
    }
    let passed =
        |time: &str| by_run.and(restore_test(&json!({"restoredAt": time, "run": "other"})));
    passed("2026-11-21T09:30:00Z").is_ok();
    passed("2026-11-21T08:30:00Z").has_problem("does not count");
    for no_evidence in [
        json!({"message": "the container was OOMKilled"}),
        json!({"restore": {"pointInTime": "2026-11-20T00:00:00Z"}}),
        json!({"restore": {"source": {"uid": "an-earlier-database"}}}),
    ] {
        counts(&by_run.with("ExperimentRun", &json!({"status": no_evidence})));
    }
}

#[test]
fn backup_from_a_standby_counts_once_the_primary_has_archived_its_last_segment() {
    let ended_at = |time: &str| {
        let time = format!("2026-11-24T{time}Z");
        let cluster =
            json!({"metadata": {"generation": 1, "uid": "c-1"}, "spec": {"instances": 2}});
        let window = json!({"orders": {"lastSuccessfulBackupTime": time}});
        let backup = json!({"instanceID": {"podName": "orders-2"}, "stoppedAt": time});

        Case::read("two-databases-one-archive/recreated")
            .with("Cluster", &cluster)
            .with("ObjectStore", &json!({"status": {"serverRecoveryWindow": window}}))
            .with("Backup", &json!({"status": backup}))
    };

    ended_at("09:55:00").is_ok();
    let recent = ended_at("09:56:00");
    recent.is_unknown("may not be archived before 2026-11-24T10:01:00Z");
    recent.with("Backup", &json!({"spec": {"target": "primary"}})).is_ok();
    recent
        .and(restore_test(&json!({"restoredAt": "2026-11-24T09:59:00Z", "run": "drill"})))
        .is_ok();

    let with_timeout = |timeout: &str| {
        let parameters = json!({"archive_timeout": timeout});
        recent.with("Cluster", &json!({"spec": {"postgresql": {"parameters": parameters}}}))
    };
    with_timeout("60").is_ok();
    with_timeout("30min").is_unknown("may not be archived before 2026-11-24T10:26:00Z");
    with_timeout("0").is_unknown("with an archive_timeout of 0");

    // Two that still wait do not hide an older one.
    let another = |name: &str, time: &str| {
        let mut backup = ended_at(time).world.objects.pop().unwrap();
        backup["metadata"]["name"] = name.into();
        backup
    };
    ended_at("02:00:00")
        .and(another("second", "09:57:00"))
        .and(another("third", "09:58:00"))
        .is_ok();
}

#[test]
fn first_backup_from_a_standby_counts_only_if_its_wal_is_known_to_be_archived() {
    let start = |segment: u8| json!({"status": {"beginWal": format!("00000001{segment:016X}")}});
    let late = Case::read("two-databases-one-archive/recreated")
        .with(
            "Cluster",
            &json!({"metadata": {"generation": 2, "uid": "c-1"}, "spec": {"instances": 2}}),
        )
        .with("Backup", &json!({"status": {"instanceID": {"podName": "orders-2"}}}))
        .with("Backup", &start(3));
    late.has_problem("came from a standby");
    late.with("Backup", &json!({"spec": {"target": "primary"}})).is_ok();
    late.with("Cluster", &json!({"metadata": {"generation": 1}})).is_ok();
    late.and(restore_test(&json!({"restoredAt": "2026-11-24T03:00:00Z", "run": "drill"}))).is_ok();
    let first = late.world.objects.last().unwrap().clone();
    let second =
        json!({"metadata": {"name": "second"}, "status": {"stoppedAt": "2026-11-24T04:00:00Z"}});
    let idle = late.and(first).with("Backup", &second);
    idle.has_problem("Backup second came from a standby");
    idle.with("Backup", &start(4)).is_ok();
}

#[test]
fn each_backup_says_which_loss_it_would_outlive() {
    let outlives = |case: &Case| {
        let report = case.run("backups --world=in.json -ojson").json();
        let database = &report["databases"][0];
        let losses = ["resource", "namespace", "cluster"];
        json!([losses.map(|loss| &database["outlives"][loss]), database["evidence"]])
    };
    let outside = Case::read("two-databases-one-archive/recreated");
    let at = |url: &str| {
        outside.with("ObjectStore", &json!({"spec": {"configuration": {"endpointURL": url}}}))
    };
    let snapshot = |owner: Value, policy: &str| {
        let api = "snapshot.storage.k8s.io/v1";
        outside
            .with("Backup", &json!({"status": {"method": "volumeSnapshot"}}))
            .and(json!({"apiVersion": api, "kind": "VolumeSnapshotClass",
                "metadata": {"name": "disk"}, "deletionPolicy": policy}))
            .and(json!({"apiVersion": api, "kind": "VolumeSnapshot",
                "metadata": {"name": "first", "namespace": "shop", "ownerReferences": owner,
                    "labels": {"cnpg.io/backupName": "orders-2026-11-24"}},
                "spec": {"volumeSnapshotClassName": "disk"}}))
    };
    let cluster = || json!([{"kind": "Cluster", "name": "orders"}]);
    let declared = json!({"firebreak.dev/last-backup-time": "2026-11-24T09:00:00Z"});
    let drilled = outside
        .with("Cluster", &json!({"metadata": {"uid": "c-1"}}))
        .and(restore_test(&json!({"restoredAt": "2026-11-24T03:00:00Z", "run": "drill"})));
    for (case, expected) in [
        (drilled, json!([[true, true, true], "Restored"])),
        (at("https://s3.example.com"), json!([[true, true, true], "Recorded"])),
        (at("http://minio.storage.svc:9000"), json!([[true, true, false], "Recorded"])),
        (at("http://10.96.0.50:9000"), json!([[true, true, null], "Recorded"])),
        (at("http://minio.shop:9000"), json!([[true, false, false], "Recorded"])),
        (at("http://minio:9000"), json!([[true, false, false], "Recorded"])),
        (at("http://minio.shop.svc:9000"), json!([[true, false, false], "Recorded"])),
        (snapshot(json!([]), "Delete"), json!([[true, false, null], "Recorded"])),
        (snapshot(cluster(), "Delete"), json!([[false, false, null], "Recorded"])),
        (snapshot(cluster(), "Retain"), json!([[true, true, null], "Recorded"])),
        (
            snapshot(cluster(), "Retain").without("VolumeSnapshotClass"),
            json!([[null, null, null], "Recorded"]),
        ),
        (
            outside.with("Cluster", &json!({"metadata": {"annotations": declared}})),
            json!([[true, true, true], "Declared"]),
        ),
    ] {
        assert_eq!(outlives(&case), expected, "{:#}", json!(case.world.objects));
    }
}

#[test]
fn finalizer_that_empties_the_bucket_loses_a_backup_with_its_namespace() {
    let api = "pxc.percona.com/v1";
    let storages = json!({"main": {"type": "s3", "s3": {"bucket": "backups"}}});
    let objects = vec![
        json!({"apiVersion": api, "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "orders", "namespace": "shop"},
            "spec": {"pxc": {"size": 3}, "backup": {"storages": storages}}}),
        json!({"apiVersion": api, "kind": "PerconaXtraDBClusterBackup",
            "metadata": {"name": "daily", "namespace": "shop"}, "spec": {"pxcCluster": "orders"},
            "status": {"state": "Succeeded", "completed": "2026-11-24T02:00:00Z"}}),
    ];
    let kept = Case { world: World::new(objects), now: "2026-11-24T10:00:00Z" };
    let finalizer = json!({"metadata": {"finalizers": ["percona.com/delete-backup"]}});
    let emptied = kept.with("PerconaXtraDBClusterBackup", &finalizer);
    let lost_with = |case: &Case| {
        case.run("backups --world=in.json -ojson").json()["databases"][0]["outlives"]["lostWith"]
            .clone()
    };
    assert_eq!([lost_with(&kept), lost_with(&emptied)], [Value::Null, json!("namespace")]);
}

#[test]
fn store_in_the_cluster_may_share_a_node_that_was_not_read() {
    let api = "postgresql.cnpg.io/v1";
    let store = json!({"destinationPath": "s3://backups", "endpointURL": "http://s3.storage.svc.cluster.local"});
    let labels = json!({"cnpg.io/cluster": "orders", "cnpg.io/podRole": "instance"});
    let objects = vec![
        json!({"apiVersion": api, "kind": "Cluster", "metadata": {"name": "orders", "namespace": "shop"},
            "spec": {"instances": 1, "backup": {"barmanObjectStore": store}},
            "status": {"lastSuccessfulBackup": "2026-11-24T02:00:00Z", "conditions": [{"type": "ContinuousArchiving", "status": "True"}]}}),
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "orders-1", "namespace": "shop", "labels": labels},
            "spec": {"nodeName": "a"}, "status": {"phase": "Running"}}),
    ];
    let unread = Case { world: World::new(objects), now: "2026-11-24T10:00:00Z" };
    let read = unread.and(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}}));
    for (case, expected) in [(unread, "node?"), (read, "cluster")] {
        let report = case.run("backups --world=in.json -ojson").json();
        assert_eq!(report["databases"][0]["outlives"]["lostWith"], expected, "{report}");
    }
}

#[test]
fn failing_archive_is_a_problem_without_the_archiver_flag() {
    Case::read("archive-fails-without-the-flag/world").has_problem("WAL archiving is failing");
}

#[test]
fn shared_archive_is_a_problem_for_both_databases() {
    let shared = Case::read("two-databases-one-archive/world");
    shared.has_problem("shop/orders-copy writes its WAL to the same archive");
    shared.has_problem("shop/orders writes its WAL to the same archive");
    let store = |host: &str| json!({"destinationPath": "s3://b", "endpointURL": format!("http://{host}:9000")});
    let spelled = shared
        .with("ObjectStore", &json!({"spec": {"configuration": store("s3.storage.svc.cluster.local")}}))
        .and(json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "a", "namespace": "a"},
            "spec": {"backup": {"barmanObjectStore": {"serverName": "orders", "destinationPath": "s3://b", "endpointURL": "http://s3.storage:9000"}}},
            "status": {"conditions": [{"type": "ContinuousArchiving", "status": "True"}]}}));
    spelled.has_problem("a/a writes its WAL to the same archive");
    let refused =
        json!({"status": {"conditions": [{"type": "ContinuousArchiving", "status": "False"}]}});
    let first = shared.with("Cluster", &refused).run("backups shop/orders --world=in.json");
    assert_eq!(first.code, Some(0), "{}", first.describe());
}

#[test]
fn new_database_has_no_window_from_before_its_creation() {
    let report =
        Case::read("two-databases-one-archive/recreated").run("backups --world=in.json -ojson");
    assert_eq!(report.json()["databases"][0]["recoveryWindow"]["from"], "2026-11-24T02:00:00Z");
}

#[test]
fn suspended_or_missing_schedule_is_a_problem_at_once() {
    let active = json!({"spec": {"suspend": false}});
    let suspended = Case::read("backup-turned-off-in-git/db");
    let gate = |case: &Case| case.run("risks in.json --fail-on=high").code;
    assert_eq!(gate(&suspended), Some(1));
    assert_eq!(gate(&suspended.without("ScheduledBackup")), Some(1));
    assert_eq!(gate(&suspended.with("ScheduledBackup", &active)), Some(0));

    let live = Case::read("two-databases-one-archive/recreated");
    live.is_ok();
    for stopped in [
        live.without("ScheduledBackup"),
        live.with("ScheduledBackup", &json!({"spec": {"suspend": true}})),
    ] {
        stopped.has_problem("has no active backup schedule");
        assert!(stopped.risks("--world=in.json").contains("no active backup schedule"));
    }
}

#[test]
fn job_that_dumps_a_database_counts_once_it_has_succeeded() {
    let release = Case::read("dump-job-is-no-backup/db");
    let found = release.risks("in.json");
    assert!(!found.contains("NoBackup") && found.contains("HelmRelease orders-backup"), "{found}");
    let other = release.with("Cluster", &json!({"metadata": {"name": "order"}}));
    assert!(other.risks("in.json").contains("NoBackup"));

    let container =
        json!({"name": "dump", "image": "postgres", "args": ["pg_dump", "-h", "orders-ro"]});
    let cron_job = json!({"apiVersion": "batch/v1", "kind": "CronJob",
        "metadata": {"name": "nightly", "namespace": "shop"},
        "spec": {"schedule": "@daily", "jobTemplate": {"spec": {"template": {"spec": {"containers": [container]}}}}}});
    let live = Case::read("k8up-database-dump/world").without("Snapshot").and(cron_job);
    live.has_problem("no backup yet from CronJob nightly");
    let succeeded = json!({"status": {"lastSuccessfulTime": "2026-11-24T02:00:00Z"}});
    live.with("CronJob", &succeeded).is_ok();
}

#[test]
fn dump_of_k8up_counts_unless_another_pod_may_have_written_it() {
    let case = Case::read("k8up-database-dump/world");
    case.is_ok();
    case.with("Snapshot", &json!({"spec": {"paths": ["/shop-other.sql"]}}))
        .has_problem("no backup");
    let annotations =
        json!({"k8up.io/backupcommand": "mysqldump", "k8up.io/file-extension": ".sql"});
    case.and(json!({"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "main"}]},
        "metadata": {"name": "wiki", "namespace": "shop", "annotations": annotations}}))
        .is_unknown("that of the pod wiki");
}

#[test]
fn store_behind_a_variable_is_in_an_unknown_place() {
    let found = Case::read("variable-endpoint-is-in-cluster/db").risks("in.json");
    assert!(!found.contains("BackupInCluster") && found.contains("${S3_HOST}"), "{found}");
}

#[test]
fn velero_backup_covers_the_namespaces_that_its_patterns_match() {
    Case::read("velero-namespace-patterns/world").is_ok();
    Case::read("velero-namespace-patterns/excluded").is_unknown("no backup CronJob");
}

#[test]
fn velero_backup_is_judged_by_the_volumes_of_the_database_and_by_its_origin() {
    let case = Case::read("velero-namespace-patterns/world");
    let partial = case.with("Backup", &json!({"status": {"phase": "PartiallyFailed"}}));
    partial.is_ok();
    partial.without("PodVolumeBackup").is_unknown("partially failed");
    let created =
        |time: &str| case.with("Backup", &json!({"metadata": {"creationTimestamp": time}}));
    created("2026-11-23T00:00:00Z").is_ok();
    created("2026-11-24T09:00:00Z").is_unknown("no backup CronJob");
}

#[test]
fn velero_restore_proves_only_what_its_backup_holds() {
    let is_proof = |case: &Case| !case.risks("--world=in.json").contains("BackupNeverRestored");
    let of_blog = Case::read("velero-restore-of-another-namespace-counts/world");
    assert!(!is_proof(&of_blog));
    let without_volumes =
        of_blog.with("Backup", &json!({"spec": {"includedNamespaces": ["shop"]}}));
    let mapped = json!({"spec": {"namespaceMapping": {"shop": "scratch"}}});
    let without_volumes = without_volumes.with("Restore", &mapped);
    assert!(!is_proof(&without_volumes));
    let whole = without_volumes.with("Backup", &json!({"status": {"volumeSnapshotsCompleted": 3}}));
    assert!(is_proof(&whole));
    for partial in [
        json!({"spec": {"restorePVs": false}}),
        json!({"spec": {"includedResources": ["secrets"]}}),
        json!({"spec": {"backupName": "gone"}}),
        json!({"status": {"phase": "PartiallyFailed"}}),
    ] {
        assert!(!is_proof(&whole.with("Restore", &partial)), "{partial}");
    }
}

#[test]
fn velero_restore_affects_only_what_its_backup_holds() {
    let own = json!({"spec": {"includedNamespaces": ["shop"]}});
    let finished = Case::read("velero-restore-voids-other-backups/world");
    finished.is_ok();
    let restored = finished.with("Backup", &own);
    restored.has_problem("has no backup");
    restored.with("Restore", &json!({"spec": {"includedResources": ["secrets"]}})).is_ok();

    let running = Case::read("velero-restore-voids-other-backups/running");
    let kill = |case: &Case| case.run("check kill.yaml --world=in.json").code;
    assert_eq!((kill(&running), kill(&running.with("Backup", &own))), (Some(0), Some(1)));
}
