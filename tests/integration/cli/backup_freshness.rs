//! `firebreak backups`, and the evidence that it and the policy limits accept from each operator.

use std::fs;

use firebreak::model::assessment::Assessment;
use serde_json::{Value, json};

use crate::docs::report::assert_documented;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::objects::{list_of, merged};
use crate::support::source::{root, source};
use crate::support::world::World;

const PAGE: &str = "docs/reference/backups.md";
const NOW: &str = "2026-11-21T10:00:00Z";
const RECENTLY: &str = "2026-11-21T09:55:00Z";
const LAST_NIGHT: &str = "2026-11-21T02:00:00Z";
const LAST_WEEK: &str = "2026-11-14T02:00:00Z";
const POINT_IN_TIME: &[&str] = &["--require-point-in-time"];

/// API version, kind, the field by which backups name the database, and their state of success.
type Operator = [&'static str; 4];
const PXC: Operator = ["pxc.percona.com/v1", "PerconaXtraDBCluster", "pxcCluster", "Succeeded"];
const PS: Operator = ["ps.percona.com/v1", "PerconaServerMySQL", "clusterName", "Succeeded"];
const PSMDB: Operator = ["psmdb.percona.com/v1", "PerconaServerMongoDB", "clusterName", "ready"];
const PG: Operator = ["pgv2.percona.com/v2", "PerconaPGCluster", "pgCluster", "Succeeded"];

fn named_shop(api_version: &str, kind: &str, spec: &Value, status: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "spec": spec, "status": status,
        "metadata": {"name": "shop", "namespace": "db", "uid": "u1"}})
}

fn pod(labels: &Value, ready: &str) -> Value {
    let status = json!({"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]});
    let pod = named_shop("v1", "Pod", &json!({}), &status);
    merged(pod, &json!({"metadata": {"labels": labels}}))
}

/// Returns a database with point-in-time recovery enabled, in the fields of all four operators.
fn percona([api_version, kind, ..]: Operator) -> Value {
    let backup = json!({"enabled": true, "storages": {"s3": {"type": "s3"}},
        "pitr": {"enabled": true, "storageName": "s3", "binlogServer": {}},
        "schedule": [{"schedule": "0 2 * * *"}],
        "tasks": [{"schedule": "0 2 * * *", "enabled": true}]});
    let spec = json!({"backup": backup, "replsets": [{"name": "rs0", "size": 1}],
        "backups": {"pgbackrest": {"repos": [{"name": "repo1", "schedules": {"full": "0 2 * * *"}}]}}});
    let status = json!({"state": "ready", "binlogServer": {"state": "ready"}});
    named_shop(api_version, kind, &spec, &status)
}

/// Returns a successful `Backup` or `Restore`.
fn operation(operator: Operator, suffix: &str, created: &str, status: &Value) -> Value {
    let [api_version, kind, field, state] = operator;
    let kind = kind.replace("PGCluster", "PG");
    let status = merged(json!({"state": state}), status);
    let object =
        named_shop(api_version, &format!("{kind}{suffix}"), &json!({field: "shop"}), &status);
    merged(object, &json!({"metadata": {"name": created, "creationTimestamp": created}}))
}

fn backup(operator: Operator, completed: &str, restorable: Option<&str>) -> Value {
    let status = json!({"completed": completed, "latestRestorableTime": restorable});
    operation(operator, "Backup", completed, &status)
}

fn crunchy(status: &Value) -> Value {
    let spec = json!({"backups": {"pgbackrest": {"repos": [{"name": "repo1", "schedules": {"full": "0 2 * * *"}}]}}});
    let repos = json!({"repos": [{"name": "repo1", "stanzaCreated": true}]});
    let api_version = "postgres-operator.crunchydata.com/v1beta1";
    named_shop(api_version, "PostgresCluster", &spec, &json!({"pgbackrest": merged(repos, status)}))
}

/// Returns a StatefulSet without an operator, whose pod has these annotations.
fn plain(annotations: &Value) -> Vec<Value> {
    let spec = json!({"replicas": 1, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]});
    let owner =
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "shop", "controller": true});
    let metadata = json!({"metadata": {"annotations": annotations, "ownerReferences": [owner]}});
    let member = merged(pod(&json!({"firebreak.dev/database": "mysql"}), "True"), &metadata);
    vec![named_shop("apps/v1", "StatefulSet", &spec, &json!({})), member]
}

fn velero(kind: &str, spec: &Value, status: &Value) -> Value {
    let completed = json!({"phase": "Completed", "completionTimestamp": LAST_NIGHT});
    let spec = merged(json!({"includedNamespaces": ["db"]}), spec);
    named_shop("velero.io/v1", kind, &spec, &merged(completed, status))
}

fn run(objects: &[Value], flags: &[&str]) -> CommandOutput {
    // Without any pod, the files would count as manifests.
    let other = merged(pod(&json!({}), "True"), &json!({"metadata": {"name": "web"}}));
    let items = [objects, &[other]].concat();
    let world = list_of(&items);
    let dir = TempDir::with(&[("world.json", &world.to_string())]);
    let command = ["backups", "--world", "world.json", "--now", NOW];
    dir.run(&[&command, flags].concat())
}

fn report(objects: &[Value], flags: &[&str]) -> Value {
    run(objects, &[flags, &["-o", "json"]].concat()).json()
}

/// Asserts that the only database has no problem, or only one that contains `expected`.
#[track_caller]
fn assert_problem(objects: &[Value], flags: &[&str], expected: Option<&str>) {
    let output = run(objects, &[flags, &["-o", "json"]].concat());
    let report = output.json();
    let printed = output.describe();
    assert_eq!(report["summary"]["databases"], 1, "{printed}");
    let problems = report["databases"][0]["problems"].as_array().unwrap();
    assert_eq!(problems.len(), usize::from(expected.is_some()), "{printed}");
    assert_eq!(output.code, Some(expected.is_some().into()), "{printed}");
    if let Some(expected) = expected {
        assert!(problems[0].to_string().contains(expected), "{printed}");
    }
}

#[test]
fn age_is_rounded_up_to_a_second() {
    let restorable = Some("2026-11-21T08:59:59.976Z");
    let world = [percona(PXC), backup(PXC, LAST_NIGHT, restorable)];
    let expected = "is 1h1s ago, which exceeds the limit of 1h";
    assert_problem(&world, &[], Some(expected));
}

#[test]
fn reported_restorable_time_must_be_recent() {
    let stale = Some("is 8h ago, which exceeds the limit of 1h");
    let idle = Some("its last archived write is 8h old");
    for operator in [PXC, PSMDB, PG] {
        let world = |at| [percona(operator), backup(operator, LAST_NIGHT, at)];
        assert_problem(&world(Some(RECENTLY)), POINT_IN_TIME, None);
        // PostgreSQL's time stands still while it is idle.
        assert_problem(&world(Some(LAST_NIGHT)), &[], stale.filter(|_| operator != PG));
        assert_problem(
            &world(Some(LAST_NIGHT)),
            POINT_IN_TIME,
            if operator == PG { idle } else { stale },
        );
        assert_problem(&world(Some(LAST_NIGHT)), &["--max-archive-lag=8h"], None);
        assert_problem(&world(None), POINT_IN_TIME, Some("BackupUnknown"));
        assert_problem(&world(None), &[], None);
    }
    for (at, archived, expected) in
        [(RECENTLY, "True", None), (LAST_NIGHT, "True", None), (LAST_NIGHT, "Unknown", stale)]
    {
        let api_version = "k8s.mariadb.com/v1alpha1";
        let spec = json!({"pointInTimeRecoveryRef": {"name": "logs"}});
        let status = json!({"pointInTimeRecovery": {"lastArchivedTime": at},
            "conditions": [{"type": "BinlogsArchived", "status": archived}]});
        let ran = json!({"lastScheduleTime": LAST_NIGHT});
        let world = [
            named_shop(api_version, "MariaDB", &spec, &status),
            named_shop(
                api_version,
                "PhysicalBackup",
                &json!({"mariaDbRef": {"name": "shop"}}),
                &ran,
            ),
        ];
        assert_problem(&world, &["--require-point-in-time", "--allow-unknown"], expected);
    }
}

#[test]
fn binary_log_collector_counts_only_if_no_time_is_reported() {
    let labels =
        json!({"app.kubernetes.io/instance": "shop", "app.kubernetes.io/component": "pitr"});
    for (ready, restorable, expected) in [
        ("True", None, None),
        ("False", None, Some("its binary log collector is not ready")),
        ("True", Some(LAST_NIGHT), Some("is 8h ago")),
        ("False", Some(LAST_NIGHT), Some("is 8h ago")),
    ] {
        let world = [percona(PXC), backup(PXC, LAST_NIGHT, restorable), pod(&labels, ready)];
        assert_problem(&world, POINT_IN_TIME, expected);
    }
}

#[test]
fn crunchy_log_archive_is_verified_only_by_a_recent_backup() {
    let succeeded = |at| json!({"succeeded": 1, "completionTime": at});
    let failed = |at| json!({"cronJobName": "incr", "failed": 7, "startTime": at});
    for (jobs, expected) in [
        (json!([failed(LAST_NIGHT), succeeded(RECENTLY)]), None),
        (json!([succeeded(LAST_NIGHT)]), Some("the latest is 8h old")),
        (json!([succeeded(RECENTLY), failed(NOW)]), Some("incr has failed")),
    ] {
        let world = [crunchy(&json!({"scheduledBackups": jobs}))];
        assert_problem(&world, POINT_IN_TIME, expected);
    }
}

#[test]
fn crunchy_job_that_succeeded_on_a_retry_counts() {
    let retried = |at| json!({"succeeded": 1, "failed": 1, "completionTime": at});
    let scheduled = json!({"scheduledBackups": [retried(LAST_NIGHT)]});
    assert_problem(&[crunchy(&scheduled)], &[], None);
    assert_problem(&[crunchy(&json!({"manualBackup": retried(LAST_NIGHT)}))], &[], None);
    let restored = merged(scheduled, &json!({"restore": retried(RECENTLY)}));
    assert_problem(&[crunchy(&restored)], &[], Some("has no backup"));
}

#[test]
fn restore_without_a_completion_time_hides_only_earlier_backups() {
    for (restored, expected) in [(LAST_WEEK, None), (RECENTLY, Some("has no backup"))] {
        for operator in [PXC, PS, PSMDB, PG] {
            let restore = operation(operator, "Restore", restored, &json!({}));
            let world = [percona(operator), backup(operator, LAST_NIGHT, None), restore];
            assert_problem(&world, &[], expected);
        }
        let status = json!({"manualBackup": {"succeeded": 1, "completionTime": LAST_NIGHT},
            "restore": {"succeeded": 1, "startTime": restored}});
        assert_problem(&[crunchy(&status)], &["--max-archive-lag=1d"], expected);
        let undated = json!({"completionTimestamp": null, "startTimestamp": restored});
        let mut world = plain(&json!({"firebreak.dev/last-backup-time": LAST_NIGHT}));
        world.push(velero("Restore", &json!({}), &undated));
        assert_problem(&world, &[], expected.map(|_| "BackupUnknown"));
    }
    let overtaken = operation(PS, "Backup", LAST_WEEK, &json!({"completed": RECENTLY}));
    let world = [percona(PS), overtaken, operation(PS, "Restore", LAST_NIGHT, &json!({}))];
    assert_problem(&world, &[], Some("has no backup"));
}

/// Returns a completed record of Velero's copy of a claim, for the Backup `shop`.
fn velero_copy(kind: &str, claim: &str) -> Value {
    let spec = json!({"pod": {"namespace": "db"}, "sourceNamespace": "db", "sourcePVC": claim});
    let owner = json!({"kind": "Backup", "name": "shop", "controller": true});
    let metadata = json!({"name": claim, "namespace": "velero", "ownerReferences": [owner],
        "annotations": {"velero.io/pvc-name": claim}});
    merged(velero(kind, &spec, &json!({})), &json!({"metadata": metadata}))
}

#[test]
fn velero_backup_counts_only_with_each_data_volume() {
    let none = json!({});
    let copies = json!({"defaultVolumesToFsBackup": true});
    let snapshots = |count: u8| json!({"csiVolumeSnapshotsCompleted": count});
    let data = velero_copy("PodVolumeBackup", "data-shop");
    let logs = velero_copy("DataUpload", "logs-shop");
    let failed = merged(logs.clone(), &json!({"status": {"phase": "Failed"}}));
    let elsewhere = merged(logs.clone(), &json!({"spec": {"sourceNamespace": "other"}}));
    let earlier = json!([{"kind": "Backup", "name": "earlier", "controller": true}]);
    let earlier = merged(logs.clone(), &json!({"metadata": {"ownerReferences": earlier}}));
    for (spec, status, records, counts) in [
        (&none, &none, vec![], false),
        (&none, &json!({"volumeSnapshotsCompleted": 2}), vec![], true),
        (&none, &snapshots(1), vec![], false),
        (&none, &snapshots(1), vec![&data], true),
        (&none, &json!({"csiVolumeSnapshotsAttempted": 2}), vec![], false),
        (
            &json!({"snapshotMoveData": true}),
            &json!({"backupItemOperationsCompleted": 2}),
            vec![],
            false,
        ),
        (&copies, &json!({"warnings": 1}), vec![], false),
        (&copies, &snapshots(2), vec![], false),
        (&copies, &none, vec![&data], false),
        (&copies, &none, vec![&data, &logs], true),
        (&copies, &none, vec![&data, &failed], false),
        (&copies, &none, vec![&data, &elsewhere], false),
        (&copies, &none, vec![&data, &earlier], false),
    ] {
        let mut world = plain(&none);
        world[0]["spec"]["volumeClaimTemplates"] =
            json!([{"metadata": {"name": "data"}}, {"metadata": {"name": "logs"}}]);
        world.push(velero("Backup", spec, status));
        world.extend(records.into_iter().cloned());
        assert_problem(&world, &[], (!counts).then_some("of each data volume"));
    }
}

/// Returns a CloudNativePG Cluster and its member, whose claim is `data-shop`.
fn cnpg(spec: &Value) -> Vec<Value> {
    let status = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}]});
    let labels = json!({"cnpg.io/cluster": "shop", "cnpg.io/podRole": "instance"});
    let volumes = json!([{"name": "pgdata", "persistentVolumeClaim": {"claimName": "data-shop"}}]);
    vec![
        named_shop("postgresql.cnpg.io/v1", "Cluster", spec, &status),
        merged(pod(&labels, "True"), &json!({"spec": {"volumes": volumes}})),
    ]
}

#[test]
fn copy_by_another_tool_counts_as_a_full_backup_with_or_without_an_operator() {
    let dump = named_shop(
        "batch/v1",
        "CronJob",
        &json!({"schedule": "0 2 * * *"}),
        &json!({"lastSuccessfulTime": LAST_NIGHT}),
    );
    let dump =
        merged(dump, &json!({"metadata": {"annotations": {"firebreak.dev/backs-up": "db/shop"}}}));
    let copies = |claim: &str| {
        let source = json!({"source": {"persistentVolumeClaimName": claim}});
        let ready = json!({"readyToUse": true, "creationTime": LAST_NIGHT});
        let restic = json!({"paths": [format!("/data/{claim}")], "date": LAST_NIGHT});
        [
            vec![named_shop("snapshot.storage.k8s.io/v1", "VolumeSnapshot", &source, &ready)],
            vec![named_shop(
                "volsync.backube/v1alpha1",
                "ReplicationSource",
                &json!({"sourcePVC": claim}),
                &json!({"lastSyncTime": LAST_NIGHT}),
            )],
            vec![named_shop("k8up.io/v1", "Snapshot", &restic, &json!({}))],
            vec![velero("Backup", &json!({}), &json!({})), velero_copy("DataUpload", claim)],
        ]
    };
    for database in [plain(&json!({})), cnpg(&json!({}))] {
        for evidence in copies("data-shop").into_iter().chain([vec![dump.clone()]]) {
            let world = [database.clone(), evidence].concat();
            assert_problem(&world, &[], None);
            assert_problem(&world, POINT_IN_TIME, Some("Backup"));
        }
        for evidence in copies("other") {
            assert_problem(&[database.clone(), evidence].concat(), &[], Some("Backup"));
        }
    }
}

#[test]
fn cloudnative_pg_backup_counts_only_with_wal_in_the_archive_in_use() {
    let backup = |status: Value| {
        let status = merged(json!({"phase": "completed", "stoppedAt": LAST_NIGHT}), &status);
        named_shop(
            "postgresql.cnpg.io/v1",
            "Backup",
            &json!({"cluster": {"name": "shop"}}),
            &status,
        )
    };
    let in_tree = |path: &str, server: &str| json!({"backup": {"barmanObjectStore": {"destinationPath": path, "serverName": server}}});
    let plugin = |server: &str| {
        let parameters = json!({"barmanObjectName": "shop", "serverName": server});
        json!({"plugins": [{"name": "barman", "isWALArchiver": true, "parameters": parameters}]})
    };
    let store = named_shop(
        "barmancloud.cnpg.io/v1",
        "ObjectStore",
        &json!({"configuration": {"destinationPath": "s3://a/"}}),
        &json!({"serverRecoveryWindow": {"first": {"lastSuccessfulBackupTime": LAST_NIGHT}}}),
    );
    let of_tree = backup(
        json!({"method": "barmanObjectStore", "destinationPath": "s3://a", "serverName": "shop"}),
    );
    let [of_plugin, snapshot] =
        ["plugin", "volumeSnapshot"].map(|method| backup(json!({"method": method})));
    for (spec, skips_wal, backup, counts) in [
        (in_tree("s3://a", ""), false, &of_tree, true),
        (in_tree("s3://b", ""), false, &of_tree, false),
        (in_tree("s3://a", "second"), false, &of_tree, false),
        (in_tree("s3://a", ""), true, &of_tree, false),
        (json!({}), false, &of_tree, false),
        (plugin(""), false, &of_tree, true),
        (plugin("first"), false, &of_plugin, true),
        (plugin("second"), false, &of_plugin, false),
        (plugin("first"), true, &of_plugin, false),
        (json!({}), false, &snapshot, true),
    ] {
        let mut world = [cnpg(&spec), vec![store.clone(), backup.clone()]].concat();
        world[0]["status"]["lastSuccessfulBackup"] = json!(LAST_NIGHT);
        if skips_wal {
            world[0]["metadata"]["annotations"] = json!({"cnpg.io/skipWalArchiving": "enabled"});
        }
        let found = &report(&world, &["--allow-unknown"])["databases"][0];
        assert_eq!(found["backedUp"], counts, "{spec} {backup}");
        assert!(counts || found["recoveryWindow"]["state"] != "Open", "{found}");
    }
}

#[test]
fn crunchy_initial_backup_counts_and_one_in_a_former_repository_does_not() {
    let repo = json!({"name": "repo1", "stanzaCreated": true, "replicaCreateBackupComplete": true});
    let created = json!({"type": "PGBackRestReplicaCreate", "status": "True", "lastTransitionTime": RECENTLY});
    let initial =
        merged(crunchy(&json!({"repos": [repo]})), &json!({"status": {"conditions": [created]}}));
    assert_problem(&[initial], POINT_IN_TIME, None);
    for (repo, has_stanza, counts) in
        [("repo1", true, true), ("repo1", false, false), ("repo2", true, false)]
    {
        let status = json!({"repos": [{"name": "repo1", "stanzaCreated": has_stanza}],
            "scheduledBackups": [{"repo": repo, "succeeded": 1, "completionTime": RECENTLY}]});
        assert_eq!(report(&[crunchy(&status)], &[])["databases"][0]["backedUp"], counts);
    }
}

#[test]
fn restore_into_a_scratch_database_leaves_the_source_alone() {
    let name = "restore-0123456789ab";
    let scratch = json!({"name": name, "labels": {"firebreak.dev/restore-drill": "run"}});
    let restore = |state| {
        let restore = operation(PXC, "Restore", RECENTLY, &json!({"state": state}));
        merged(restore, &json!({"spec": {"pxcCluster": name}}))
    };
    let job = |status: Value| {
        let job = named_shop("batch/v1", "Job", &json!({}), &status);
        let annotations = json!({"annotations": {"firebreak.dev/restores": "db/shop"}});
        merged(job, &json!({"metadata": merged(annotations, &scratch)}))
    };
    let mapped = |phase| {
        let status = json!({"phase": phase, "completionTimestamp": RECENTLY});
        velero("Restore", &json!({"namespaceMapping": {"db": "scratch"}}), &status)
    };
    let scratch_pxc = merged(percona(PXC), &json!({"metadata": scratch}));
    let pxc = vec![percona(PXC), backup(PXC, LAST_NIGHT, None), scratch_pxc];
    let plain = plain(&json!({"firebreak.dev/last-backup-time": LAST_NIGHT}));
    let complete =
        json!({"completionTime": RECENTLY, "conditions": [{"type": "Complete", "status": "True"}]});
    for (source, restore) in [
        (&pxc, restore("Restoring")),
        (&pxc, restore("Succeeded")),
        (&plain, job(json!({}))),
        (&plain, job(complete)),
        (&plain, mapped("InProgress")),
        (&plain, mapped("Completed")),
    ] {
        let world = [source.clone(), vec![restore]].concat();
        assert_problem(&world, &[], None);
        let inventory = World::new(world).inventory();
        let sources = inventory.groups().filter(|(_, it)| it.name == "shop");
        let busy: Vec<_> = sources
            .filter_map(|(_, group)| Assessment::of(&inventory, group, NOW.parse().unwrap()))
            .map(Assessment::operation)
            .collect();
        assert_eq!(busy, [None]);
    }
}

#[test]
fn recovery_window_starts_at_the_oldest_backup_without_a_later_gap() {
    let gap = json!({"status": {"conditions": [{"type": "PITRReady", "status": "False"}]}});
    for (patch, from) in [(json!({}), LAST_WEEK), (gap, LAST_NIGHT)] {
        let older = merged(backup(PXC, LAST_WEEK, None), &patch);
        let world = [percona(PXC), older, backup(PXC, LAST_NIGHT, Some(RECENTLY))];
        let expected = json!({"state": "Open", "from": from, "until": RECENTLY});
        assert_eq!(report(&world, &[])["databases"][0]["recoveryWindow"], expected);
    }
}

#[test]
fn flags_set_the_limits_and_the_report_is_documented() {
    let spec = json!({"database": {"name": "shop", "uid": "u1"}, "restoredAt": LAST_WEEK,
        "run": "drill-1", "restoreSeconds": 42, "dataAgeSeconds": 300});
    let test = named_shop("firebreak.dev/v1alpha1", "RestoreTest", &spec, &json!({}));
    let world = [percona(PXC), backup(PXC, LAST_NIGHT, Some(RECENTLY)), test];
    assert_problem(&world, &["--max-backup-age=8h", "--max-test-age=8d"], None);
    assert_problem(&world, &["--max-backup-age=7h"], Some("BackupStale"));
    assert_problem(&world, &["--max-test-age=7d"], Some("RestoreTestStale"));
    assert_problem(&plain(&json!({})), &[], Some("BackupUnknown"));
    assert_problem(&plain(&json!({})), &["--allow-unknown"], None);
    let text = run(&world, &[]).out;
    let row = "db         shop  0 2 * * *  8h ago       8h ago to 5m ago  7d ago        restored  none       OK\n";
    assert!(text.contains(row), "{text}");
    for (flag, cause) in [("--max-backup-age=soon", "--max-backup-age"), ("shp", "not found")] {
        let output = run(&world, &[flag]);
        assert_eq!(output.code, Some(2));
        assert!(output.err.contains(cause), "{}", output.err);
    }
    let reports = [report(&world, &["--max-backup-age=1h"]), report(&plain(&json!({})), &[])];
    assert_documented(
        "docs/reference/output-formats.md",
        "## `backups --format json`",
        &[],
        &reports,
    );
}

#[test]
fn documented_example_matches_the_output() {
    let page = source(PAGE).text;
    let (_, rest) = page.split_once("```sh\nfirebreak ").unwrap();
    let (arguments, rest) = rest.split_once("\n```\n\n```text\n").unwrap();
    let (shown, _) = rest.split_once("```").unwrap();
    let mut command = firebreak_command(&arguments.split(' ').collect::<Vec<_>>());
    let output = CommandOutput::from(command.current_dir(root()).output().unwrap());
    if std::env::var_os("UPDATE").is_some() {
        fs::write(root().join(PAGE), page.replacen(shown, &output.out, 1)).unwrap();
        return;
    }
    assert_eq!(output.out, shown);
}
