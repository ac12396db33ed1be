//! Tests what happens to injected backups when a database is recreated or copied, and when its
//! owner adds their own backups or opts out. The outcome depends on how the API server merges each
//! kind of write.

use std::fs;

use serde_json::{Value, json};

use crate::backup::gitops::{delete_database, get_stored, send};
use crate::harness::TestCluster;
use crate::support::backup_dependencies::{
    BackupFixture, INJECTED_ANNOTATION, NAMESPACE, minimal_database,
};
use crate::support::installation::run_helm;

const SERVER_SIDE: &[&str] = &["apply", "--server-side"];

/// A chart that writes empty values in the way that Percona's pxc-db does.
const CHART: [(&str, &str); 3] = [
    ("Chart.yaml", "apiVersion: v2\nname: pxc-db\nversion: 1.19.0\n"),
    (
        "values.yaml",
        "size: 3\nannotations: {}\nbackup: {enabled: true, storages: {}, schedule: []}\n",
    ),
    (
        "templates/cluster.yaml",
        r"apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  name: charted
  labels: {helm.sh/chart: '{{ .Chart.Name }}-{{ .Chart.Version }}'}
  annotations: {{ toJson .Values.annotations }}
spec:
  crVersion: 1.19.0
  pxc: {size: {{ .Values.size }}, image: 'percona/percona-xtradb-cluster:8.4.7-7.1'}
  {{- if .Values.backup.enabled }}
  backup:
    image: percona/percona-xtrabackup:8.4.0-5.1
    pitr: {enabled: false}
    storages: {{ toJson .Values.backup.storages }}
    schedule: {{ toJson .Values.backup.schedule }}
  {{- end }}
",
    ),
];

pub(crate) fn injected_backups_follow_their_owner_through_kubectl_and_helm(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    check_recreated_and_copied(cluster);
    for (kind, key, own) in own_backups() {
        for method in [SERVER_SIDE, &["apply"]] {
            let mut database = minimal_database(kind, "shop");
            let injected = write(cluster, method, &database);
            assert!(is_injected(&injected), "{injected}");
            database["spec"][key] = own.clone();
            let stored = write(cluster, method, &database);
            delete_database(cluster, &database);
            // The result is that of the same manifest without firebreak.
            database["metadata"]["annotations"] =
                json!({"firebreak.dev/backup-defaults": "ignore"});
            let expected = fixture.dry_run(&database);
            assert_eq!(stored["spec"], expected["spec"], "{kind} by {method:?}");
            assert!(!is_injected(&stored), "{stored}");
        }
    }
    check_chart(cluster);
}

/// Kinds, each with a field of its spec and an owner's backup settings for it.
fn own_backups() -> [(&'static str, &'static str, Value); 3] {
    let claim =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
    let repos = json!([{"name": "repo1", "volume": {"volumeClaimSpec": claim}}]);
    let store =
        json!({"destinationPath": "s3://ours/", "s3Credentials": {"inheritFromIAMRole": true}});
    // The image and the Secret are the same as the injected ones.
    let s3 = json!({"bucket": "ours", "credentialsSecret": "backup-credentials"});
    let mongodb = json!({"enabled": true, "image": "x", "storages": {"store": {"type": "s3", "s3": s3}},
        "tasks": [{"name": "own", "enabled": true, "schedule": "0 3 * * *", "storageName": "store"}]});
    [
        ("PostgresCluster", "backups", json!({"pgbackrest": {"repos": repos}})),
        ("Cluster", "backup", json!({"retentionPolicy": "7d", "barmanObjectStore": store})),
        ("PerconaServerMongoDB", "backup", mongodb),
    ]
}

/// Writes a database with kubectl, and returns it as stored.
fn write(cluster: &TestCluster, method: &[&str], database: &Value) -> Value {
    let output = send(cluster, method, database);
    assert_eq!(output.code, Some(0), "{}", output.describe());
    get_stored(cluster, database)
}

fn is_injected(database: &Value) -> bool {
    database["metadata"]["annotations"][INJECTED_ANNOTATION].is_string()
}

fn check_recreated_and_copied(cluster: &TestCluster) {
    let path = |it: &Value| it["spec"]["backups"]["pgbackrest"]["global"]["repo1-path"].clone();
    let database = minimal_database("PostgresCluster", "shop");
    let first = write(cluster, SERVER_SIDE, &database);
    delete_database(cluster, &database);
    let second = write(cluster, SERVER_SIDE, &database);
    assert_ne!(path(&second), path(&first));
    let diff = send(cluster, &["diff", "--server-side"], &database);
    assert_eq!(diff.code, Some(0), "{}", diff.describe());
    delete_database(cluster, &database);
    let mut export = database;
    export["spec"] = second["spec"].clone();
    export["metadata"]["annotations"] = second["metadata"]["annotations"].clone();
    let third = write(cluster, SERVER_SIDE, &export);
    assert_ne!(path(&third), path(&second));
    assert_eq!(write(cluster, SERVER_SIDE, &export)["spec"], third["spec"]);
    delete_database(cluster, &export);
}

fn check_chart(cluster: &TestCluster) {
    let chart = cluster.dir().join("pxc-db");
    fs::create_dir_all(chart.join("templates")).unwrap();
    for (name, text) in CHART {
        fs::write(chart.join(name), text).unwrap();
    }
    let namespace = format!("--namespace={NAMESPACE}");
    let helm = |verb: &str, values: &Value| {
        let file = cluster.dir().join("pxc-db-values.json");
        fs::write(&file, values.to_string()).unwrap();
        let values = format!("--values={}", file.display());
        run_helm(cluster, &[verb, "charted", chart.to_str().unwrap(), &namespace, &values]);
        let stored = get_stored(cluster, &minimal_database("PerconaXtraDBCluster", "charted"));
        let mut backup = stored["spec"]["backup"].clone();
        // The CRD's default.
        if let Some(backup) = backup.as_object_mut() {
            backup.remove("runningDeadlineSeconds");
        }
        backup
    };
    let section = |storages: &Value, schedule: &Value| {
        json!({"image": "percona/percona-xtrabackup:8.4.0-5.1", "pitr": {"enabled": false},
            "storages": storages, "schedule": schedule})
    };
    let storages = json!({"own": {"type": "s3", "s3": {"bucket": "ours"}}});
    let schedule = json!([{"name": "own", "schedule": "0 3 * * *", "storageName": "own"}]);
    let own = json!({"backup": {"storages": storages, "schedule": schedule}});
    let opt_out = json!({"annotations": {"firebreak.dev/backup-defaults": "ignore"}});
    for (values, expected) in [
        (own, section(&storages, &schedule)),
        (opt_out, section(&json!({}), &json!([]))),
        (json!({"backup": {"enabled": false}}), Value::Null),
    ] {
        let injected = helm("install", &json!({"size": 3}));
        assert_eq!(injected["schedule"][0]["storageName"], "store");
        assert_eq!(injected["storages"]["store"]["type"], "s3");
        assert_eq!(helm("upgrade", &json!({"size": 5})), injected);
        assert_eq!(helm("upgrade", &values), expected, "{values}");
        run_helm(cluster, &["uninstall", "charted", &namespace]);
    }
}
