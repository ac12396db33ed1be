//! Fixtures for the backup tests: the objects that backups depend on, and the mutating webhook.

use std::time::Duration;

use firebreak::base::object::Object;
use serde_json::{Value, json};

use crate::harness::balancer::Balancer;
use crate::harness::replicas::{ReplicaSettings, Replicas};
use crate::harness::webhook::{WebhookRegistration, with_max_timeouts};
use crate::harness::{TestCluster, within};

/// Namespace of the databases.
pub(crate) const NAMESPACE: &str = "backups";

/// Timeout for the webhook's responses to reflect the cluster state.
pub(crate) const SYNC_TIMEOUT: Duration = Duration::from_mins(5);

/// Annotation that records which fields were injected.
pub(crate) const INJECTED_ANNOTATION: &str = "firebreak.dev/backup-injected";

const DEFAULTS: &str = r#"
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata: {name: every}
spec:
  appliesTo: {databases: ["*"], namespaces: {matchLabels: {kubernetes.io/metadata.name: backups}}}
  storage:
    name: store
    s3: {bucket: backups, region: us-east-1, endpointUrl: "https://minio.minio.svc:9000",
      credentialsSecret: backup-credentials}
  pointInTime: {enabled: true, interval: 60s}
  schedules:
    - {name: daily, schedule: "0 2 * * *", keep: 7}
    - {name: weekly, schedule: "0 1 * * 0", keep: 8}
  images:
    PerconaXtraDBCluster: {"*": x}
    PerconaServerMySQL: {"*": x}
    PerconaServerMongoDB: {"*": x}
  overrides:
    postgresql: {enableLogicalBackup: true}
    PerconaXtraDBCluster: {allowParallel: false}
    MariaDB: {pointInTimeRecoveryRef: {name: logs}}
"#;

const DEPENDENCIES: &str = r#"
apiVersion: v1
kind: Secret
metadata: {name: backup-credentials, namespace: backups}
stringData: {AWS_ACCESS_KEY_ID: a, AWS_SECRET_ACCESS_KEY: b, s3.conf: c, credentials: d}
---
apiVersion: v1
kind: Service
metadata: {name: barman-cloud, namespace: backups, labels: {cnpg.io/pluginName: barman-cloud.cloudnative-pg.io}}
spec: {ports: [{port: 9090}]}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: store, namespace: backups}
spec: {retentionPolicy: 30d, configuration: {endpointURL: "https://minio.minio.svc:9000", destinationPath: "s3://backups/backups/"}}
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PointInTimeRecovery
metadata: {name: logs, namespace: backups}
spec:
  physicalBackupRef: {name: physical}
  storage: {s3: {bucket: binlogs, prefix: mariadb, endpoint: "minio:9000"}}
"#;

/// A minimal database of each kind that its operator accepts, without backups: kind, API version
/// and spec.
#[rustfmt::skip]
const MINIMAL_DATABASES: &[(&str, &str, &str)] = &[
    ("PerconaXtraDBCluster", "pxc.percona.com/v1", r#"{crVersion: 1.19.0, pxc: {size: 3,
        image: "percona/percona-xtradb-cluster:8.4.7-7.1",
        volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 6Gi}}}}}}"#),
    ("PerconaServerMySQL", "ps.percona.com/v1", r#"{crVersion: 1.2.0, unsafeFlags: {orchestrator: false},
        proxy: {haproxy: {enabled: true, size: 3, image: "percona/haproxy:2.8"}}, mysql: {size: 3, clusterType: group-replication,
        image: "percona/percona-server:8.4.6", volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 2Gi}}}}}}"#),
    ("PerconaServerMongoDB", "psmdb.percona.com/v1", r#"{crVersion: 1.22.0, image: "percona/percona-server-mongodb:8.0",
        replsets: [{name: rs0, size: 3, volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 3Gi}}}}}]}"#),
    ("Cluster", "postgresql.cnpg.io/v1", "{instances: 3, storage: {size: 1Gi}}"),
    ("PerconaPGCluster", "pgv2.percona.com/v2", "{crVersion: 3.0.0, postgresVersion: 17, instances: [{name: instance1,
        replicas: 3, dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}"),
    ("PostgresCluster", "postgres-operator.crunchydata.com/v1beta1", "{postgresVersion: 17, instances: [{name: one,
        replicas: 2, dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}"),
    ("postgresql", "acid.zalan.do/v1", r#"{teamId: acid, numberOfInstances: 2, volume: {size: 1Gi}, postgresql: {version: "17"}}"#),
    ("InnoDBCluster", "mysql.oracle.com/v2", "{instances: 3, secretName: pw, router: {instances: 1}}"),
    ("MariaDB", "k8s.mariadb.com/v1alpha1", r#"{replicas: 3, image: "mariadb:12.1", replication: {enabled: true},
        storage: {size: 1Gi}}"#),
];

/// Returns a database of the given kind without backups.
pub(crate) fn minimal_database(kind: &str, name: &str) -> Value {
    let found = MINIMAL_DATABASES.iter().find(|(it, ..)| *it == kind);
    let (kind, version, spec) = found.expect("the kind is supported");
    let spec =
        firebreak::base::yaml::read(spec, firebreak::base::yaml::MAX_DOCUMENT_BYTES).remove(0);
    json!({"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": spec.expect("the spec is valid YAML").value})
}

/// Returns a PerconaXtraDBCluster without backups.
pub(crate) fn xtradb(name: &str) -> Value {
    minimal_database("PerconaXtraDBCluster", name)
}

/// The mutating webhook behind a load balancer, with everything that backups depend on.
pub(crate) struct BackupFixture<'a> {
    pub(crate) cluster: &'a TestCluster,
    pub(crate) guards: Replicas,
    _registered: WebhookRegistration<'a>,
}

impl<'a> BackupFixture<'a> {
    pub(crate) fn start(cluster: &'a TestCluster) -> Self {
        cluster.install_crds();
        let balancer = Balancer::new(Vec::new());
        // A database that is stored before the webhook responds would get no backups.
        let mut files = with_max_timeouts("webhooks.yaml");
        files.extend(with_max_timeouts("backups.yaml"));
        // firebreak writes its CA into both webhook configurations itself.
        let registered = cluster.register(files, balancer.port(), None);
        let fixture = Self {
            cluster,
            guards: cluster.serve_behind(balancer, 1, &ReplicaSettings::default()),
            _registered: registered,
        };
        prepare_backups(cluster);
        fixture
    }

    /// Creates a database in a dry run and returns it as it would be stored.
    pub(crate) fn dry_run(&self, object: &Value) -> Value {
        dry_run(self.cluster, object)
    }
}

/// Creates a database in a dry run and returns it as it would be stored.
fn dry_run(cluster: &TestCluster, object: &Value) -> Value {
    let create = ["create", "--dry-run=server", "-f", "-", "-o", "json"];
    let output = cluster.kubectl(&create).input(object.to_string()).run();
    serde_json::from_str(&output.stdout).unwrap_or_else(|_| json!(output.describe()))
}

/// Creates the objects that backups depend on, and waits until the webhook injects backups.
pub(crate) fn prepare_backups(cluster: &TestCluster) {
    crate::assert_declares_upstream();
    cluster.ensure_namespace(NAMESPACE);
    cluster.apply(DEPENDENCIES);
    within(SYNC_TIMEOUT, "the BackupDefaults are accepted", || {
        let apply = ["apply", "--server-side", "-f", "-"];
        let output = cluster.kubectl(&apply).input(DEFAULTS).run();
        let accepted = output.code == Some(0);
        if accepted { Ok(()) } else { Err(output.describe()) }
    });
    within(SYNC_TIMEOUT, "the webhook injects backups", || {
        // Every change to the BackupDefaults triggers a new storage probe.
        mark_storage_reachable(cluster);
        let results =
            [xtradb("dry"), minimal_database("Cluster", "dry")].map(|it| dry_run(cluster, &it));
        let is_injected =
            |it: &Value| it["metadata"]["annotations"][INJECTED_ANNOTATION].is_string();
        if results.iter().all(is_injected) { Ok(()) } else { Err(json!(results)) }
    });
}

/// Sets the `StorageReachable` condition, as a successful storage probe would.
fn mark_storage_reachable(cluster: &TestCluster) {
    let get = ["get", "backupdefaults", "every"];
    let defaults = cluster.kubectl(&get).json();
    let generation = &defaults["metadata"]["generation"];
    let others = defaults["status"]["conditions"].as_array().into_iter();
    let others = others.flatten().filter(|it| it["type"] != "StorageReachable");
    let mut conditions: Vec<Value> = others.cloned().collect();
    conditions.push(
        json!({"type": "StorageReachable", "status": "True", "reason": "Probed", "message": "",
        "observedGeneration": generation, "lastTransitionTime": "2026-01-01T00:00:00Z"}),
    );
    let patch = json!({"status": {"conditions": conditions}}).to_string();
    let patch = [
        "patch",
        "backupdefaults",
        "every",
        "--subresource=status",
        "--type=merge",
        "--patch",
        &patch,
    ];
    cluster.kubectl(&patch).succeeds();
}

impl Drop for BackupFixture<'_> {
    fn drop(&mut self) {
        self.guards.all.clear();
        let delete = ["delete", "backupdefaults", "--all"];
        drop(self.cluster.kubectl(&delete).run());
        self.cluster.delete_leader_state();
    }
}

/// Returns the API path of the collection that a database belongs to.
pub(crate) fn collection_path(object: &Object, plural: &str) -> String {
    let api = object.reference().api_version();
    format!("/apis/{api}/namespaces/{NAMESPACE}/{plural}")
}
