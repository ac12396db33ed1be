//! Fixtures for the backup tests: the objects that backups depend on, and the mutating webhook.

use std::time::Duration;

use firebreak::object::Object;
use serde_json::{Value, json};

use crate::harness::balancer::Balancer;
use crate::harness::replicas::{Replicas, Settings};
use crate::harness::webhook::{Registered, patient};
use crate::harness::{Bed, within};

/// Namespace of the databases.
pub(crate) const PLACE: &str = "backups";

/// Timeout for the webhook's responses to reflect the cluster state.
pub(crate) const LONG: Duration = Duration::from_mins(5);

/// Annotation that records which fields were injected.
pub(crate) const ADDED: &str = "firebreak.dev/backup-injected";

const DEFAULTS: &str = r#"
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata: {name: every}
spec:
  appliesTo: {databases: ["*"], namespaces: {matchLabels: {kubernetes.io/metadata.name: backups}}}
  storage:
    name: store
    s3: {bucket: backups, region: us-east-1, endpointUrl: "https://minio.minio.svc:9000",
      credentialsSecret: percona-backup-minio-credentials}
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

const AROUND: &str = r#"
apiVersion: v1
kind: Secret
metadata: {name: percona-backup-minio-credentials, namespace: backups}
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
const BARE: &[(&str, &str, &str)] = &[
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
pub(crate) fn bare(kind: &str, name: &str) -> Value {
    let found = BARE.iter().find(|(it, ..)| *it == kind);
    let (kind, version, spec) = found.expect("the kind is supported");
    let spec = firebreak::yaml::read(spec, firebreak::yaml::LARGEST).remove(0);
    json!({"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": PLACE},
        "spec": spec.expect("the spec is valid YAML").value})
}

/// Returns a PerconaXtraDBCluster without backups.
pub(crate) fn xtradb(name: &str) -> Value {
    bare("PerconaXtraDBCluster", name)
}

/// The mutating webhook behind a load balancer, with everything that backups depend on.
pub(crate) struct Given<'a> {
    pub(crate) bed: &'a Bed,
    pub(crate) guards: Replicas,
    _registered: Registered<'a>,
}

impl<'a> Given<'a> {
    pub(crate) fn start(bed: &'a Bed) -> Self {
        bed.define_kinds();
        let balancer = Balancer::new(Vec::new());
        // A database that is stored before the webhook responds would get no backups.
        let mut files = patient("webhooks.yaml");
        files.extend(patient("backups.yaml"));
        // firebreak writes its CA into both webhook configurations itself.
        let registered = bed.register(files, balancer.port(), None);
        let given = Self {
            bed,
            guards: bed.serve_behind(balancer, 1, &Settings::default()),
            _registered: registered,
        };
        prepare(bed);
        given
    }

    /// Creates a database in a dry run and returns it as it would be stored.
    pub(crate) fn tried(&self, object: &Value) -> Value {
        tried(self.bed, object)
    }
}

/// Creates a database in a dry run and returns it as it would be stored.
fn tried(bed: &Bed, object: &Value) -> Value {
    let create = ["create", "--dry-run=server", "-f", "-", "-o", "json"];
    let ended = bed.kubectl(&create).input(object.to_string()).run();
    serde_json::from_str(&ended.out).unwrap_or_else(|_| json!(ended.told()))
}

/// Creates the objects that backups depend on, and waits until the webhook injects backups.
pub(crate) fn prepare(bed: &Bed) {
    bed.namespace(PLACE);
    bed.apply(AROUND);
    within(LONG, "the BackupDefaults are accepted", || {
        let apply = ["apply", "--server-side", "-f", "-"];
        let ended = bed.kubectl(&apply).input(DEFAULTS).run();
        let accepted = ended.code == Some(0);
        if accepted { Ok(()) } else { Err(ended.told()) }
    });
    within(LONG, "the webhook injects backups", || {
        // Every change to the BackupDefaults triggers a new storage probe.
        is_reached(bed);
        let tried = [xtradb("dry"), bare("Cluster", "dry")].map(|it| tried(bed, &it));
        let given = |it: &Value| it["metadata"]["annotations"][ADDED].is_string();
        if tried.iter().all(given) {
            Ok(())
        } else {
            Err(json!(tried))
        }
    });
}

/// Sets the `StorageReachable` condition, as a successful storage probe would.
fn is_reached(bed: &Bed) {
    let get = ["get", "backupdefaults", "every"];
    let defaults = bed.kubectl(&get).json();
    let generation = &defaults["metadata"]["generation"];
    let kept = defaults["status"]["conditions"].as_array().into_iter();
    let kept = kept.flatten().filter(|it| it["type"] != "StorageReachable");
    let mut conditions: Vec<Value> = kept.cloned().collect();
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
    bed.kubectl(&patch).succeeds();
}

impl Drop for Given<'_> {
    fn drop(&mut self) {
        self.guards.each.clear();
        let delete = ["delete", "backupdefaults", "--all"];
        drop(self.bed.kubectl(&delete).run());
        self.bed.forget_leader();
    }
}

/// Returns the API path of the collection that a database belongs to.
pub(crate) fn path(object: &Object, plural: &str) -> String {
    let api = object.reference().api_version();
    format!("/apis/{api}/namespaces/{PLACE}/{plural}")
}
