//! Tests the backup objects that firebreak creates for databases, and how it reports databases
//! without backups.

use serde_json::{Value, json};

use crate::harness::balancer::Mode;
use crate::harness::{TestCluster, until, within};
use crate::support::backup_dependencies::{
    BackupFixture, NAMESPACE, SYNC_TIMEOUT, minimal_database, prepare_backups, xtradb,
};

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

/// Waits for the Event of a database that lacks its backups, with this text. Returns its message.
fn pending_event(cluster: &TestCluster, database: &str, text: &str) -> String {
    let selector = format!("--field-selector=reason=BackupsPending,involvedObject.name={database}");
    within(SYNC_TIMEOUT, &format!("an Event about {database} with {text:?}"), || {
        let events =
            cluster.kubectl(&["get", "events", "--namespace", NAMESPACE, &selector]).json();
        let mut messages = events["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|event| event["message"].as_str());
        messages.find(|message| message.contains(text)).map(str::to_owned).ok_or(events.to_string())
    })
}

pub(crate) fn database_that_missed_its_backups_is_reported_and_gets_them_later(
    cluster: &TestCluster,
) {
    let fixture = BackupFixture::start(cluster);
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let has_backups = |name: &str| {
        cluster.kubectl(&["get", "pxc", name, &namespace_flag]).json()["spec"]["backup"].is_object()
    };
    let follow_advice = |name: &str| {
        let message = pending_event(cluster, name, "run: kubectl ");
        let (_, command) = message.split_once("run: kubectl ").unwrap();
        let arguments: Vec<&str> = command.split(' ').map(|word| word.trim_matches('\'')).collect();
        assert!(!has_backups(name));
        cluster.kubectl(&arguments).succeeds();
        assert!(has_backups(name));
    };
    let secret = "secret/backup-credentials";
    cluster.kubectl(&["delete", secret, "objectstore/store", &namespace_flag]).succeeds();
    create(cluster, &xtradb("early"));
    create(cluster, &minimal_database("Cluster", "waiting"));
    pending_event(cluster, "early", "does not exist");
    until("the status lists everything that is missing", || {
        let status =
            cluster.kubectl(&["get", "backupdefaults", "every"]).json()["status"].to_string();
        let lists_all = ["create Secret backups/", "create ObjectStore backups/store"]
            .iter()
            .all(|step| status.contains(step));
        if lists_all { Ok(()) } else { Err(status) }
    });
    let series = "firebreak_database_backups_pending{database=\"PerconaXtraDBCluster backups/early\",namespace=\"backups\"} 1";
    let metrics = fixture.guards.all[0].probe("/metrics").unwrap();
    assert!(metrics.contains(series), "{metrics}");
    prepare_backups(cluster);
    follow_advice("early");
    pending_event(cluster, "waiting", "would restart the database");

    fixture.guards.balancer.set_mode(Mode::Refuse);
    create(cluster, &xtradb("unseen"));
    fixture.guards.balancer.set_mode(Mode::Pass);
    pending_event(cluster, "unseen", "next update");
    let apply = ["apply", "--server-side", "-f", "-"];
    cluster.kubectl(&apply).input(xtradb("unseen").to_string()).succeeds();
    assert!(has_backups("unseen"));
    cluster
        .kubectl(&["delete", "pxc,clusters.postgresql.cnpg.io", "--all", &namespace_flag])
        .succeeds();
    until("the status lists none of them as unprotected", || {
        let status = cluster.kubectl(&["get", "backupdefaults", "every"]).json()["status"].take();
        if status["unprotected"].is_null() { Ok(()) } else { Err(status) }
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
    let mut unprotected = minimal_database("PerconaXtraDBCluster", "without");
    unprotected["spec"]["backup"] = json!({"schedule": []});
    create(cluster, &unprotected);
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let kind = "perconaxtradbclusters.pxc.percona.com";
    until("the status lists the unprotected database", || {
        let status = status();
        let names = status["unprotected"].as_array().into_iter().flatten();
        let names: Vec<&Value> = names.map(|it| &it["name"]).collect();
        if names == ["without"] { Ok(()) } else { Err(status.to_string()) }
    });
    let lines = [
        "firebreak_unprotected_databases{defaults=\"every\"} 1",
        "firebreak_injected_databases{defaults=\"every\"} 2",
        // The third database got only the image, without which the operator rejects `spec.backup`.
        "firebreak_backup_injections_total{kind=\"PerconaXtraDBCluster\",outcome=\"Injected\"} 3",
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
    assert_eq!(types, ["PrerequisitesMet", "Ready", "StorageReachable"], "{conditions}");
    cluster.kubectl(&["delete", kind, "--all", &namespace_flag]).succeeds();
    drop(fixture);
}
