//! Tests the backup objects that firebreak creates for databases, and how it reports databases
//! without backups.

use serde_json::{Value, json};

use crate::backup_dependencies::{BackupFixture, NAMESPACE, SYNC_TIMEOUT, minimal_database};
use crate::harness::{TestCluster, until, within};

const PHYSICAL: &str = "physicalbackups.k8s.mariadb.com";
const SCHEDULED: &str = "scheduledbackups.postgresql.cnpg.io";

fn create(cluster: &TestCluster, object: &Value) {
    let create = cluster.kubectl(&["create", "-f", "-"]);
    create.input(object.to_string()).succeeds();
}

/// Returns the sorted names of the objects of a kind.
fn names(cluster: &TestCluster, kind: &str) -> Vec<String> {
    let list = cluster.kubectl(&["get", kind, "--namespace", NAMESPACE]).json();
    let items = list["items"].as_array().unwrap().iter();
    let mut names: Vec<String> =
        items.map(|it| it["metadata"]["name"].as_str().unwrap().to_owned()).collect();
    names.sort();
    names
}

fn wait_for_names(cluster: &TestCluster, kind: &str, expected: &[&str]) {
    within(SYNC_TIMEOUT, &format!("{kind} {expected:?}"), || {
        let found = names(cluster, kind);
        if found == expected { Ok(()) } else { Err(format!("{found:?}")) }
    });
}

pub(crate) fn backup_objects_are_reconciled_and_user_edits_are_kept(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    create(cluster, &minimal_database("MariaDB", "m1"));
    let user_backup = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "ScheduledBackup",
        "metadata": {"name": "by-hand", "namespace": NAMESPACE},
        "spec": {"schedule": "0 0 3 * * *", "cluster": {"name": "c2"}, "method": "plugin",
            "pluginConfiguration": {"name": "barman-cloud.cloudnative-pg.io"}}});
    create(cluster, &user_backup);
    // c2 has a user's ScheduledBackup, so firebreak creates one for c1 only.
    create(cluster, &minimal_database("Cluster", "c2"));
    create(cluster, &minimal_database("Cluster", "c1"));
    wait_for_names(cluster, SCHEDULED, &["by-hand", "c1-fb-daily"]);
    wait_for_names(cluster, PHYSICAL, &["m1-fb-daily", "m1-fb-weekly"]);
    let get = ["get", SCHEDULED, "c1-fb-daily", "--namespace", NAMESPACE];
    let created = cluster.kubectl(&get).json();
    assert_eq!(created["spec"]["schedule"], "0 0 2 * * *");
    assert_eq!(created["metadata"]["ownerReferences"][0]["name"], "c1");
    let labels = json!({"app.kubernetes.io/managed-by": "firebreak"});
    assert_eq!(created["metadata"]["labels"], labels);
    // After opting out, an object that a user has edited stays and the others are deleted.
    let edit = json!({"spec": {"schedule": {"cron": "0 5 * * *"}}}).to_string();
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let patch = ["patch", PHYSICAL, "m1-fb-daily", &namespace_flag, "--type=merge"];
    cluster.kubectl(&[&patch[..], &["--patch", &edit]].concat()).succeeds();
    let ignore = "firebreak.dev/backup-defaults=ignore";
    for it in ["mariadbs.k8s.mariadb.com/m1", "clusters.postgresql.cnpg.io/c1"] {
        cluster.kubectl(&["annotate", it, ignore, &namespace_flag]).succeeds();
    }
    wait_for_names(cluster, PHYSICAL, &["m1-fb-daily"]);
    wait_for_names(cluster, SCHEDULED, &["by-hand"]);
    let get = ["get", "clusters.postgresql.cnpg.io/c1", &namespace_flag];
    assert_eq!(cluster.kubectl(&get).json()["spec"]["plugins"], Value::Null);
    // The remaining object is deleted with its database.
    cluster.kubectl(&["delete", "mariadbs.k8s.mariadb.com", "m1", &namespace_flag]).succeeds();
    wait_for_names(cluster, PHYSICAL, &[]);
    cluster
        .kubectl(&["delete", "clusters.postgresql.cnpg.io", "--all", &namespace_flag])
        .succeeds();
    cluster.kubectl(&["delete", SCHEDULED, "--all", &namespace_flag]).succeeds();
    drop(fixture);
}

pub(crate) fn unprotected_databases_are_reported(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    create(cluster, &minimal_database("PerconaXtraDBCluster", "given"));
    let mut custom_image = minimal_database("PerconaXtraDBCluster", "left");
    custom_image["spec"]["pxc"]["image"] = json!("registry.example.com/pxc@sha256:0");
    create(cluster, &custom_image);
    let status = || cluster.kubectl(&["get", "backupdefaults", "every"]).json()["status"].clone();
    until("the status counts both databases as injected", || {
        let status = status();
        let names = status["unprotected"].as_array().into_iter().flatten();
        let names: Vec<&Value> = names.map(|it| &it["name"]).collect();
        // These BackupDefaults have a backup image for any database image.
        let is_counted = status["injected"] == 2 && names.is_empty();
        if is_counted { Ok(()) } else { Err(status.to_string()) }
    });
    let ignored = json!({"metadata": {"annotations": {"firebreak.dev/backup-defaults": "ignore"}}});
    let mut unprotected = minimal_database("PerconaXtraDBCluster", "without");
    unprotected["metadata"]["annotations"] = ignored["metadata"]["annotations"].clone();
    create(cluster, &unprotected);
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let kind = "perconaxtradbclusters.pxc.percona.com";
    let remove_opt_out = "firebreak.dev/backup-defaults-";
    cluster.kubectl(&["annotate", kind, "without", remove_opt_out, &namespace_flag]).succeeds();
    until("the status lists the unprotected database", || {
        let status = status();
        let names = status["unprotected"].as_array().into_iter().flatten();
        let names: Vec<&Value> = names.map(|it| &it["name"]).collect();
        if names == ["without"] { Ok(()) } else { Err(status.to_string()) }
    });
    let lines = [
        "firebreak_unprotected_databases{defaults=\"every\"} 1",
        "firebreak_injected_databases{defaults=\"every\"} 2",
        "firebreak_backup_injections_total{kind=\"PerconaXtraDBCluster\",outcome=\"Injected\"} 2",
        "firebreak_leader 1",
    ];
    until("the metrics match the status", || {
        let metrics = fixture.guards.all[0].probe("/metrics")?;
        let is_missing = |line: &&&str| metrics.lines().all(|it| it != **line);
        let missing = lines.iter().find(is_missing);
        missing.map_or(Ok(()), |line| Err(format!("{line}\n{metrics}")))
    });
    let conditions = status()["conditions"].clone();
    let types = conditions.as_array().unwrap().iter();
    let mut types: Vec<&str> = types.map(|it| it["type"].as_str().unwrap()).collect();
    types.sort_unstable();
    assert_eq!(types, ["Ready", "StorageReachable"], "{conditions}");
    cluster.kubectl(&["delete", kind, "--all", &namespace_flag]).succeeds();
    drop(fixture);
}
