//! The guard on deletions behind a real API server, with its garbage collector and namespace controller.

use std::time::{Duration, Instant};

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::audit::ACCOUNT;
use crate::harness::nodes::{NODES, stateful_set};
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::with_max_timeouts;
use crate::harness::{KubectlOutput, TestCluster, until, within};
use crate::support::charts::Account;
use crate::support::guarded::{GuardedCluster, SYNC_TIMEOUT};
use crate::support::receiver::Receiver;
use crate::support::sandbox::ensure;

const CNPG: &str = "postgresql.cnpg.io/v1";
const CLUSTER: &str = "clusters.postgresql.cnpg.io";
const FLUX: &str = "system:serviceaccount:flux-system:kustomize-controller";
const COLLECTOR: &str = "system:serviceaccount:kube-system:generic-garbage-collector";
const PASSWORD: &str = "hunter2";

/// The backups of a database. Each has a namespace of this name.
const STATES: [&str; 4] = ["none", "stale", "beside", "recent"];

/// A request, and whether it is admitted in each of the [`STATES`] from a user, the operator and the
/// garbage collector.
const TABLE: [(&str, [&str; 3]); 7] = [
    ("delete clusters.postgresql.cnpg.io/orders", ["--++", "--++", "++++"]),
    ("delete clusters.postgresql.cnpg.io/orders --cascade=orphan", ["++++", "++++", "++++"]),
    ("delete namespace/NAMESPACE", ["---+", "", "++++"]),
    ("delete pvc/orders-1", ["--++", "++++", "++++"]),
    ("delete pvc/orders-2", ["++++", "++++", "++++"]),
    ("delete pv/NAMESPACE-orders-1", ["--++", "", "++++"]),
    ("delete pvc/uploads", ["++++", "++++", "++++"]),
];

pub(crate) struct Fixture<'a> {
    pub(crate) cluster: &'a TestCluster,
    pub(crate) guarded: GuardedCluster<'a>,
}

impl<'a> Fixture<'a> {
    pub(crate) fn start(cluster: &'a TestCluster) -> Self {
        Self::with_replicas(cluster, 1, with_max_timeouts)
    }

    /// Starts firebreak with every guard on. `read` returns the webhook configurations of a shipped file.
    pub(crate) fn with_replicas(
        cluster: &'a TestCluster,
        count: usize,
        read: fn(&str) -> Vec<Value>,
    ) -> Self {
        Self::behind_proxy(cluster, count, read, None)
    }

    /// Like [`Self::with_replicas`], with the port through which the replicas reach the API server.
    pub(crate) fn behind_proxy(
        cluster: &'a TestCluster,
        count: usize,
        read: fn(&str) -> Vec<Value>,
        proxy_port: Option<u16>,
    ) -> Self {
        let files = ["webhooks.yaml", "backups.yaml", "guard-pods.yaml", "guard-data.yaml"];
        let flags = ["--certificates-webhooks=firebreak,firebreak-deletions,firebreak-data"];
        let settings = ReplicaSettings { flags: &flags, proxy_port, ..ReplicaSettings::default() };
        let webhooks = files.into_iter().flat_map(read).collect();
        let guarded = GuardedCluster::with_webhooks(cluster, count, &settings, webhooks);
        guarded.wait_synced();
        for user in ["ann", "ben", FLUX] {
            cluster.grant_cluster_admin(user);
        }
        Self { cluster, guarded }
    }

    /// Stores a rule for deletions. Unless it says otherwise, volumes go with their claims, so that the rule alone saves the data.
    pub(crate) fn require(&self, rule: &Value) {
        let mut settings = json!({"keepVolumes": false, "evenIfDataStays": false});
        json_patch::merge(&mut settings, rule);
        self.cluster.apply_all([
            json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "keep"}, "spec": {"deletions": settings}}),
        ]);
    }

    pub(crate) fn create(
        &self,
        namespace: &str,
        api_version: &str,
        kind: &str,
        name: &str,
        mut fields: Value,
    ) -> Value {
        let namespace = if kind == "PersistentVolume" { Value::Null } else { namespace.into() };
        json_patch::merge(
            &mut fields,
            &json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": namespace}}),
        );
        self.cluster.create(&fields, &format!("{}s", kind.to_lowercase())).unwrap()
    }

    fn set_status(&self, namespace: &str, path: &str, status: &Value) {
        let path = format!("/apis/{CNPG}/namespaces/{namespace}/{path}/status");
        self.cluster.request("PATCH", &path, Some(&json!({"status": status}))).unwrap();
    }

    pub(crate) fn add_claim(&self, namespace: &str, name: &str, owners: &Value) {
        let spec = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": ""});
        let volume = format!("{namespace}-{name}");
        let mut fields = json!({"spec": {"capacity": {"storage": "1Gi"}, "persistentVolumeReclaimPolicy": "Delete",
            "csi": {"driver": "example.com", "volumeHandle": volume}, "claimRef": {"namespace": namespace, "name": name}}});
        json_patch::merge(&mut fields["spec"], &spec);
        self.create(namespace, "v1", "PersistentVolume", &volume, fields);
        let mut fields = json!({"metadata": {"ownerReferences": owners}, "spec": {"volumeName": volume, "resources": {"requests": {"storage": "1Gi"}}}});
        json_patch::merge(&mut fields["spec"], &spec);
        self.create(namespace, "v1", "PersistentVolumeClaim", name, fields);
    }

    /// Creates the Cluster `orders` as its operator would leave it, with backups in one of the [`STATES`].
    pub(crate) fn add_database(&self, namespace: &str, state: &str) {
        self.cluster.ensure_namespace(namespace);
        let host = if state == "beside" {
            self.add_bucket_server(namespace);
            format!("minio.{namespace}.svc")
        } else {
            "s3.example.com".to_owned()
        };
        let key = json!({"name": "s3", "key": "key"});
        let store = json!({"destinationPath": format!("s3://backups/{namespace}"), "endpointURL": format!("https://ann:{PASSWORD}@{host}"),
            "s3Credentials": {"accessKeyId": key, "secretAccessKey": key}});
        let spec = json!({"instances": 2, "storage": {"size": "1Gi"}, "backup": {"barmanObjectStore": store}, "env": [{"name": "KEY", "value": PASSWORD}]});
        let cluster = self.create(namespace, CNPG, "Cluster", "orders", json!({"spec": spec}));
        let owners = json!([{"apiVersion": CNPG, "kind": "Cluster", "name": "orders", "uid": cluster["metadata"]["uid"], "controller": true}]);
        for (name, role) in [("orders-1", "primary"), ("orders-2", "replica")] {
            self.add_claim(namespace, name, &owners);
            let labels = json!({"cnpg.io/cluster": "orders", "cnpg.io/instanceName": name, "cnpg.io/instanceRole": role, "cnpg.io/podRole": "instance"});
            let spec = json!({"nodeName": NODES[0].0, "terminationGracePeriodSeconds": 0, "containers": [{"name": "postgres", "image": "postgres:17"}],
                "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]});
            let pod =
                json!({"metadata": {"labels": labels, "ownerReferences": owners}, "spec": spec});
            self.create(namespace, "v1", "Pod", name, pod);
        }
        self.add_claim(namespace, "uploads", &Value::Null);
        let now = format!("{:.0}", Timestamp::now() + Duration::from_secs(1));
        let condition = |name| json!({"type": name, "status": "True", "reason": name, "message": "", "lastTransitionTime": now});
        let status = json!({"phase": "Cluster in healthy state", "readyInstances": 2, "currentPrimary": "orders-1",
            "targetPrimary": "orders-1", "conditions": [condition("Ready"), condition("ContinuousArchiving")]});
        self.set_status(namespace, "clusters/orders", &status);
        if state != "none" {
            self.create(
                namespace,
                CNPG,
                "Backup",
                "nightly",
                json!({"spec": {"cluster": {"name": "orders"}, "target": "primary"}}),
            );
            let status = json!({"phase": "completed", "method": "barmanObjectStore", "startedAt": now, "stoppedAt": now});
            self.set_status(namespace, "backups/nightly", &status);
        }
        until("the members are ready", || {
            ensure(self.cluster.ready_pods(namespace, "cnpg.io/cluster").len() == 2, namespace)
        });
    }

    /// Creates the Service `minio` and its pod, without which no backup there counts.
    fn add_bucket_server(&self, namespace: &str) {
        let labels = json!({"app": "gateway"});
        let service = json!({"spec": {"selector": labels, "ports": [{"port": 443}]}});
        self.create(namespace, "v1", "Service", "minio", service);
        let spec = json!({"nodeName": NODES[0].0, "terminationGracePeriodSeconds": 0, "containers": [{"name": "gateway", "image": "gateway"}]});
        let pod = json!({"metadata": {"labels": labels}, "spec": spec});
        self.create(namespace, "v1", "Pod", "gateway", pod);
    }

    /// Creates the StatefulSet `etcd`, with three members and their claims.
    pub(crate) fn add_etcd(&self, namespace: &str) {
        self.cluster.ensure_namespace(namespace);
        for ordinal in 0..3 {
            self.add_claim(namespace, &format!("data-etcd-{ordinal}"), &Value::Null);
        }
        // The scheduler can miss a later binding, and then tries again only after five minutes.
        until("the claims are bound", || {
            let claims = self
                .cluster
                .list(&format!("/api/v1/namespaces/{namespace}/persistentvolumeclaims"));
            ensure(claims.iter().all(|claim| claim["status"]["phase"] == "Bound"), namespace)
        });
        let mut set = stateful_set(namespace, "etcd", 3);
        let claim = json!({"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}});
        json_patch::merge(
            &mut set["spec"],
            &json!({"volumeClaimTemplates": [claim], "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete", "whenDeleted": "Delete"}}),
        );
        self.cluster.apply(set.to_string());
        self.cluster.wait_pods_ready(namespace, "etcd", 3);
    }

    pub(crate) fn send(&self, user: &str, namespace: &str, request: &str) -> KubectlOutput {
        let line = format!("{} --namespace={namespace}", request.replace("NAMESPACE", namespace));
        self.cluster.kubectl(&line.split(' ').collect::<Vec<_>>()).impersonate(user).run()
    }

    /// Waits until a dry run gets the expected verdict, and returns its output.
    pub(crate) fn expect(
        &self,
        user: &str,
        namespace: &str,
        request: &str,
        is_admitted: bool,
    ) -> String {
        let condition = format!("`{request}` by {user} in {namespace} is admitted: {is_admitted}");
        within(Duration::from_mins(1), &condition, || {
            let output = self.send(user, namespace, &format!("{request} --dry-run=server"));
            let is_denied = output.stderr.contains("denied the request")
                && ["policy keep", ", keep, limit"].iter().any(|text| output.stderr.contains(text));
            ensure(if is_admitted { output.code == Some(0) } else { is_denied }, output.describe())
                .map(|()| output.stderr)
        })
    }

    /// Runs the `kubectl annotate` of a denial.
    fn follow(&self, user: &str, denial: &str) {
        let command =
            denial.lines().find_map(|line| line.trim().strip_prefix("kubectl annotate ")).unwrap();
        let arguments: Vec<&str> = ["annotate"]
            .into_iter()
            .chain(command.split(' ').map(|word| word.trim_matches('\'')))
            .collect();
        self.cluster.kubectl(&arguments).impersonate(user).succeeds();
    }

    /// Is denied, confirms as advised, and waits until these objects are gone.
    pub(crate) fn confirm_and_finish(&self, namespace: &str, request: &str, gone: &str) {
        let denial = self.expect("ann", namespace, request, false);
        assert_ne!(self.send("ann", namespace, request).code, Some(0));
        self.follow("ann", &denial);
        self.expect("ann", namespace, request, true);
        self.finish("ann", namespace, request, gone);
    }

    pub(crate) fn finish(&self, user: &str, namespace: &str, request: &str, gone: &str) {
        let output = self.send(user, namespace, request);
        assert_eq!(output.code, Some(0), "{}", output.describe());
        within(SYNC_TIMEOUT, &format!("{gone} is gone after `{request}`"), || {
            let left = self.send("ann", namespace, &format!("get {gone} --ignore-not-found"));
            ensure(left.code == Some(0) && left.stdout.is_empty(), left.describe())
        });
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> String {
        let live = format!("--kubeconfig={}", self.cluster.kubeconfig().display());
        let (_, out, err) = firebreak(&[arguments, &[&live]].concat());
        out + &err
    }

    fn watches_claims(&self) -> bool {
        let events = self.cluster.audit_events();
        events
            .iter()
            .any(|event| event.user == ACCOUNT && event.resource == "persistentvolumeclaims")
    }
}

pub(crate) fn every_request_gets_its_verdict_and_every_admitted_deletion_finishes(
    cluster: &TestCluster,
) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        for state in STATES {
            fixture.add_database(state, state);
        }
        fixture.require(&json!({"require": "Backup"}));
        // A backup cannot be older than its database, so another policy makes this one stale.
        cluster.apply_all([json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "keep-fresh"},
            "spec": {"protects": {"namespaces": ["stale"]}, "deletions": {"require": "Backup", "maxBackupAge": "1s", "keepVolumes": false, "evenIfDataStays": false}}})]);
        until("claims are watched", || ensure(fixture.watches_claims(), "no request for claims"));
        let receiver = subscribe(cluster);
        check_table(&fixture);
        check_claims_in_a_row(&fixture);
        check_admitted_deletions(&fixture);
        check_records(&fixture, &receiver);
        check_second_person(&fixture);
        check_outage(fixture);
    });
}

fn check_table(fixture: &Fixture<'_>) {
    let deletes = ["cluster", "persistentvolumeclaims", "delete"];
    let grants = [
        deletes,
        ["cluster", CLUSTER, "delete"],
        ["cluster", "clusters/status.postgresql.cnpg.io", "patch"],
    ];
    let operator = Account::new(fixture.cluster, "databases/blue", &grants);
    for (request, [of_users, of_operator, of_collector]) in TABLE {
        let senders = [
            ("ann", of_users),
            (FLUX, of_users),
            (&operator.user, of_operator),
            (COLLECTOR, of_collector),
        ];
        for (user, expected) in senders {
            for (state, mark) in STATES.into_iter().zip(expected.chars()) {
                fixture.expect(user, state, request, mark == '+');
            }
        }
    }
    assert!(fixture.command(&["backups", "--deleted"]).contains("No deletion is on record"));
}

/// Each claim of etcd alone is a spare copy. kubectl deletes them faster than the cache follows.
fn check_claims_in_a_row(fixture: &Fixture<'_>) {
    let namespace = "votes";
    fixture.add_etcd(namespace);
    fixture.expect("ann", namespace, "delete statefulset/etcd", false);
    fixture.expect(
        "ann",
        namespace,
        r#"patch statefulset/etcd --patch={"spec":{"replicas":0}}"#,
        false,
    );
    fixture.expect("ann", namespace, "delete pvc/data-etcd-2", true);
    let path = format!("/api/v1/namespaces/{namespace}/persistentvolumeclaims");
    assert!(fixture.cluster.request("DELETE", &path, None).unwrap_err().contains("quorum"));
    let claims = fixture.cluster.list(&path);
    assert_eq!(
        claims.iter().filter(|claim| claim["metadata"]["deletionTimestamp"].is_string()).count(),
        1
    );
    let scale = "scale statefulset/etcd --replicas=0";
    let denial = fixture.send("ann", namespace, scale).stderr;
    fixture.follow("ann", &denial);
    until("the scale is admitted", || {
        let output = fixture.send("ann", namespace, scale);
        ensure(output.code == Some(0), output.describe())
    });
    fixture.finish("ann", namespace, "delete statefulset/etcd", "pods,pvc");
}

fn check_admitted_deletions(fixture: &Fixture<'_>) {
    let members = "pod/orders-1 pod/orders-2 pvc/orders-1 pvc/orders-2";
    fixture.finish(FLUX, "recent", "delete namespace/recent", "namespace/recent");
    fixture.finish(
        FLUX,
        "beside",
        &format!("delete {CLUSTER}/orders --cascade=foreground"),
        members,
    );
    fixture.confirm_and_finish("none", &format!("delete {CLUSTER}/orders"), members);
    fixture.confirm_and_finish("stale", "delete namespace/stale", "namespace/stale");
}

pub(crate) fn subscribe(cluster: &TestCluster) -> Receiver {
    let receiver = Receiver::start(cluster, "no request has this text");
    cluster.apply_all([
        json!({"apiVersion": "v1", "kind": "Secret", "stringData": {"slack": format!("{}/slack", receiver.url)},
            "metadata": {"name": "firebreak-notifications", "namespace": "firebreak"}}),
        json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "NotificationRoute", "metadata": {"name": "slack"},
            "spec": {"format": "Slack", "url": {"key": "slack"}, "namespaces": ["recent"]}}),
    ]);
    receiver
}

fn check_records(fixture: &Fixture<'_>, receiver: &Receiver) {
    let details = |name| {
        until(name, || {
            let text = fixture.command(&["backups", "--deleted", name]);
            ensure(text.starts_with('#'), &text).map(|()| text)
        })
    };
    let recent = details("recent/orders");
    for expected in [
        FLUX,
        "delete Namespace recent",
        "s3://backups/recent/orders at https://s3.example.com",
        "needs: s3",
        "serverName: orders",
    ] {
        assert!(recent.contains(expected), "{expected} is not in {recent}");
    }
    assert!(details("none/orders").contains("Confirmed by: ann"));
    let pages =
        json!(fixture.cluster.list("/apis/firebreak.dev/v1alpha1/historypages")).to_string();
    assert!(!pages.contains(PASSWORD), "{pages}");
    let sent = within(SYNC_TIMEOUT, "the notification", || {
        receiver.requests("/slack", "Database deleted").pop().ok_or("none was sent")
    });
    assert!(
        sent.body.contains("s3://backups/recent/orders") && !sent.body.contains(PASSWORD),
        "{}",
        sent.body
    );
    until("the denials are in the history", || {
        let denials =
            fixture.command(&["denials", "--reason=DeletionWithoutBackup", "--namespace=none"]);
        ensure(denials.contains("orders"), denials)
    });
}

fn check_second_person(fixture: &Fixture<'_>) {
    fixture.add_database("pair", "recent");
    fixture.require(&json!({"require": "Confirmation", "secondPerson": true}));
    let request = format!("delete crd/{CLUSTER}");
    let denial = until("a second person is required", || {
        let denial = fixture.expect(FLUX, "pair", &request, false);
        ensure(denial.contains("two people"), &denial).map(|()| denial)
    });
    fixture.follow("ann", &denial);
    let forged = r#"firebreak.dev/deletion-confirmed-by=["ann","ben"]"#;
    assert_eq!(
        fixture.send("ann", "pair", &format!("annotate --overwrite crd/{CLUSTER} {forged}")).code,
        Some(0)
    );
    fixture.expect("ben", "pair", &request, true);
    for sender in ["ann", FLUX] {
        assert!(fixture.expect(sender, "pair", &request, false).contains("only ann has"));
    }
    fixture.follow("ben", &denial);
    fixture.expect(FLUX, "pair", &request, true);
    fixture.finish(FLUX, "pair", &request, &format!("crd/{CLUSTER} pod/orders-1 pvc/orders-1"));
    fixture.cluster.install_crds();
}

fn check_outage(mut fixture: Fixture<'_>) {
    let namespace = "outage";
    fixture.cluster.ensure_namespace(namespace);
    let resource = "perconaxtradbclusters.pxc.percona.com/db";
    fixture.create(
        namespace,
        "pxc.percona.com/v1",
        "PerconaXtraDBCluster",
        "db",
        json!({"spec": {"pxc": {"size": 3}}}),
    );
    fixture.expect("ann", namespace, "delete namespace/outage", false);
    fixture.guarded.guards.all[0].take_down();
    fixture.expect("ann", namespace, &format!("delete {resource}"), true);
    let closed = r#"--patch=[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Fail"}]"#;
    fixture
        .cluster
        .kubectl(&["patch", "validatingwebhookconfiguration/firebreak-data", "--type=json", closed])
        .succeeds();
    until("the deletion of a resource fails closed", || {
        let output = fixture.send("ann", namespace, &format!("delete {resource} --dry-run=server"));
        ensure(output.stderr.contains("failed calling webhook"), output.describe())
    });
    fixture.finish("ann", namespace, "delete namespace/outage", "namespace/outage");
}

/// Helm and syncs delete a workload before its claims.
pub(crate) fn claim_stays_guarded_after_its_workload_is_gone(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        fixture.require(&json!({"require": "Backup"}));
        for kind in ["Deployment", "StatefulSet"] {
            let namespace = &kind.to_lowercase();
            cluster.ensure_namespace(namespace);
            fixture.add_claim(namespace, "pgdata", &Value::Null);
            let mut workload = stateful_set(namespace, "db", 1);
            let pod = json!({"containers": [{"name": "main", "image": "postgres:17"}],
                "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "pgdata"}}]});
            let spec = json!({"serviceName": null, "podManagementPolicy": null, "template": {"spec": pod}});
            json_patch::merge(&mut workload, &json!({"kind": kind, "spec": spec}));
            cluster.apply_all([workload]);
            cluster.wait_pods_ready(namespace, "db", 1);
            fixture.expect("ann", namespace, "delete pvc/pgdata", false);
            fixture.finish("ann", namespace, &format!("delete {namespace}/db"), "pods");
            // No request shows when the cache has seen the pod go.
            std::thread::sleep(Duration::from_secs(3));
            let denial = fixture.expect("ann", namespace, "delete namespace/NAMESPACE", false);
            assert!(denial.contains(&format!("{kind} {namespace}/db")), "{denial}");
            fixture.confirm_and_finish(namespace, "delete pvc/pgdata", "pvc/pgdata");
            fixture.expect("ann", namespace, "delete namespace/NAMESPACE", true);
        }
    });
}

/// Measures how long the deletion of a namespace with 1,000 ordinary objects takes, with the guard and without.
pub(crate) fn benchmark(cluster: &TestCluster) {
    const ROUNDS: usize = 4;
    let fixture = Fixture::start(cluster);
    fixture.require(&json!({"require": "Backup"}));
    let mut totals = [Duration::ZERO; 2];
    for round in 0..ROUNDS * 2 {
        let is_guarded = round % 2 == 0;
        let namespace = format!("ordinary-{round}");
        cluster.ensure_namespace(&namespace);
        let claim = json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
        for index in 0..1_000 {
            let (kind, fields) = if index % 5 == 0 {
                ("PersistentVolumeClaim", json!({"spec": claim}))
            } else {
                ("ConfigMap", json!({}))
            };
            fixture.create(&namespace, "v1", kind, &format!("object-{index}"), fields);
        }
        fixture.guarded.registration.reapply();
        if !is_guarded {
            cluster
                .kubectl(&[
                    "delete",
                    "validatingwebhookconfiguration/firebreak-data",
                    "mutatingwebhookconfiguration/firebreak-data",
                ])
                .succeeds();
        }
        // firebreak needs that long to give a new configuration its CA.
        std::thread::sleep(Duration::from_secs(15));
        let started = Instant::now();
        cluster.kubectl(&["delete", "namespace", &namespace]).succeeds();
        println!("guard {}: {:.1?}", if is_guarded { "on" } else { "off" }, started.elapsed());
        totals[usize::from(is_guarded)] += started.elapsed();
    }
    println!("with the guard, it takes {:.2} times as long", totals[1].div_duration_f64(totals[0]));
}
