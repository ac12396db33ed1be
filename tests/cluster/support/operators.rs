//! Fake database operators. Each keeps the pods of its database running, and reports status in the
//! format of the real operator.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Pod;
use kube::Client;
use kube::api::{Api, ListParams, PostParams};
use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::harness::{BackgroundTask, TestCluster, api_request};
use crate::support::backup_dependencies::minimal_database;
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::runs::RunFixture;

/// Number of members of each database.
const SIZE: usize = 3;

const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Time that a member takes to join the others after its pod is ready.
const JOIN_DELAY: SignedDuration = SignedDuration::from_secs(8);

/// Description of one operator's databases.
pub(crate) struct FakeOperator {
    pub(crate) kind: &'static str,
    /// Resource name of the kind.
    plural: &'static str,
    /// Suffix between the database name and the ordinal in pod names.
    suffix: &'static str,
    /// Pod labels. `{}` stands for the database name.
    labels: &'static [(&'static str, &'static str)],
    /// Ordinal of the first pod.
    first_ordinal: usize,
    /// Whether the operator creates each pod itself instead of using a StatefulSet.
    creates_pods: bool,
    /// Key of the role label, and its values for the primary and for the other members.
    role: Option<(&'static str, &'static str, &'static str)>,
    /// Returns the status for a given number of joined members.
    status: fn(&Value, usize) -> Value,
}

/// Percona XtraDB Cluster, CloudNativePG and Oracle's InnoDB Cluster.
pub(crate) const OPERATORS: [FakeOperator; 3] = [
    FakeOperator {
        kind: "PerconaXtraDBCluster",
        plural: "perconaxtradbclusters",
        suffix: "-pxc",
        labels: &[
            ("app.kubernetes.io/name", "percona-xtradb-cluster"),
            ("app.kubernetes.io/instance", "{}"),
            ("app.kubernetes.io/component", "pxc"),
            ("app.kubernetes.io/managed-by", "percona-xtradb-cluster-operator"),
            ("app.kubernetes.io/part-of", "percona-xtradb-cluster"),
        ],
        first_ordinal: 0,
        creates_pods: false,
        role: None,
        status: |resource, ready| {
            let state = if ready == SIZE { "ready" } else { "initializing" };
            json!({"state": state, "observedGeneration": resource["metadata"]["generation"],
                "size": SIZE, "ready": ready, "pxc": {"size": SIZE, "ready": ready, "status": state}})
        },
    },
    FakeOperator {
        kind: "Cluster",
        plural: "clusters",
        suffix: "",
        labels: &[
            ("app.kubernetes.io/managed-by", "cloudnative-pg"),
            ("cnpg.io/cluster", "{}"),
            ("cnpg.io/podRole", "instance"),
        ],
        first_ordinal: 1,
        creates_pods: true,
        role: Some(("cnpg.io/instanceRole", "primary", "replica")),
        status: |resource, ready| {
            let primary =
                format!("{}-1", resource["metadata"]["name"].as_str().unwrap_or_default());
            let (phase, is) = if ready == SIZE {
                ("Cluster in healthy state", "True")
            } else {
                ("Waiting for the instances to become active", "False")
            };
            json!({"phase": phase, "instances": SIZE, "readyInstances": ready,
                "currentPrimary": primary, "targetPrimary": primary, "conditions": [{
                    "type": "Ready", "status": is, "reason": "ClusterIsReady", "message": "",
                    "lastTransitionTime": "2026-01-01T00:00:00Z"}]})
        },
    },
    FakeOperator {
        kind: "InnoDBCluster",
        plural: "innodbclusters",
        suffix: "",
        labels: &[
            ("component", "mysqld"),
            ("tier", "mysql"),
            ("mysql.oracle.com/cluster", "{}"),
            ("mysql.oracle.com/instance-type", "group-member"),
        ],
        first_ordinal: 0,
        creates_pods: false,
        role: Some(("mysql.oracle.com/cluster-role", "PRIMARY", "SECONDARY")),
        status: |_, ready| {
            let state = if ready == SIZE { "ONLINE" } else { "ONLINE_PARTIAL" };
            json!({"cluster": {"status": state, "onlineInstances": ready}})
        },
    },
];

/// Creates a Percona XtraDB Cluster with backup storage, and keeps it running until the returned
/// handle is dropped. No backups are taken.
pub(crate) fn with_storage(runs: &RunFixture<'_>, name: &str) -> BackgroundTask {
    let [xtradb, ..] = &OPERATORS;
    let operator = xtradb.start(runs.cluster(), name);
    let path =
        format!("pxc.percona.com/v1/namespaces/{GUARDED_NAMESPACE}/perconaxtradbclusters/{name}");
    let store = json!({"type": "s3", "s3": {"bucket": "backups", "credentialsSecret": "backups"}});
    let backup = json!({"image": "percona/percona-xtrabackup:8.4", "storages": {"store": store}});
    runs.patch(&path, &json!({"spec": {"backup": backup}}));
    operator
}

impl FakeOperator {
    /// Creates a database, and keeps it running until the returned handle is dropped.
    pub(crate) fn start(&'static self, cluster: &TestCluster, name: &str) -> BackgroundTask {
        let mut resource = minimal_database(self.kind, name);
        resource["metadata"]["namespace"] = json!(GUARDED_NAMESPACE);
        let created = cluster.create(&resource, self.plural);
        let created = created.unwrap_or_else(|error| panic!("{name}: {error}"));
        if !self.creates_pods {
            let set = cluster.create(&self.stateful_set(&created), "statefulsets");
            set.unwrap_or_else(|error| panic!("{name}: {error}"));
        }
        let client = cluster.admin_client();
        let version = created["apiVersion"]
            .as_str()
            .expect("the database should have an apiVersion")
            .to_owned();
        let path = format!("/apis/{version}/namespaces/{GUARDED_NAMESPACE}/{}/{name}", self.plural);
        cluster.spawn(async move {
            loop {
                // Conflicts are retried on the next pass.
                drop(self.reconcile(&client, &path).await);
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        })
    }

    /// Returns the label selector for the pods of a database.
    pub(crate) fn selector(&self, name: &str) -> String {
        let labels = self.labels.iter();
        let labels = labels.map(|(key, value)| format!("{key}={}", value.replace("{}", name)));
        labels.collect::<Vec<_>>().join(",")
    }

    /// Returns the name of the primary pod, if the operator labels roles.
    pub(crate) fn primary(&self, name: &str) -> Option<String> {
        self.role.map(|_| self.pod(name, 0))
    }

    fn pod(&self, name: &str, index: usize) -> String {
        format!("{name}{}-{}", self.suffix, self.first_ordinal + index)
    }

    fn labels(&self, name: &str) -> Value {
        let label =
            |(key, value): &(&str, &str)| ((*key).to_owned(), json!(value.replace("{}", name)));
        Value::Object(self.labels.iter().map(label).collect())
    }

    fn stateful_set(&self, resource: &Value) -> Value {
        let name = resource["metadata"]["name"].as_str().expect("the database should have a name");
        let mut set = stateful_set(GUARDED_NAMESPACE, &format!("{name}{}", self.suffix), SIZE);
        let labels = self.labels(name);
        set["metadata"]["ownerReferences"] = json!([owner(resource)]);
        set["spec"]["selector"]["matchLabels"] = labels.clone();
        set["spec"]["template"]["metadata"]["labels"] = labels;
        set
    }

    /// Creates missing pods, labels each with its role, and writes the number of joined members to
    /// the status.
    async fn reconcile(&self, client: &Client, path: &str) -> Result<(), String> {
        let resource = api_request(client, "GET", path, None).await?;
        let name = resource["metadata"]["name"].as_str().unwrap_or_default();
        let pods: Api<Pod> = Api::namespaced(client.clone(), GUARDED_NAMESPACE);
        let params = ListParams::default().labels(&self.selector(name));
        let existing = pods.list(&params).await.map_err(|it| it.to_string())?.items;
        for index in 0..SIZE {
            let pod = self.pod(name, index);
            let found = existing.iter().find(|it| it.metadata.name.as_ref() == Some(&pod));
            match found {
                None if self.creates_pods => {
                    let manifest = self.instance(&resource, &pod);
                    let manifest = serde_json::from_value(manifest)
                        .expect("the manifest should be a valid Pod");
                    let created = pods.create(&PostParams::default(), &manifest).await;
                    created.map_err(|it| it.to_string())?;
                }
                None => {}
                Some(found) => self.label_role(client, found, &pod, index == 0).await?,
            }
        }
        let joined = existing.iter().filter(|it| has_joined(it)).count();
        let status = (self.status)(&resource, joined);
        if resource["status"] == status {
            return Ok(());
        }
        let path = format!("{path}/status");
        let patch = json!({"status": status});
        api_request(client, "PATCH", &path, Some(&patch)).await.map(drop)
    }

    async fn label_role(
        &self,
        client: &Client,
        found: &Pod,
        pod: &str,
        is_primary: bool,
    ) -> Result<(), String> {
        let Some((key, primary, other)) = self.role else {
            return Ok(());
        };
        let role = if is_primary { primary } else { other };
        let labels = found.metadata.labels.as_ref();
        if labels.is_some_and(|it| it.get(key).is_some_and(|it| it == role)) {
            return Ok(());
        }
        let path = format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/pods/{pod}");
        let patch = json!({"metadata": {"labels": {key: role}}});
        api_request(client, "PATCH", &path, Some(&patch)).await.map(drop)
    }

    /// Returns a pod that the operator creates directly.
    fn instance(&self, resource: &Value, pod: &str) -> Value {
        let name = resource["metadata"]["name"].as_str().unwrap_or_default();
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": pod, "namespace": GUARDED_NAMESPACE, "labels": self.labels(name),
                "ownerReferences": [owner(resource)]},
            "spec": {"terminationGracePeriodSeconds": 0,
                "containers": [{"name": "postgres", "image": "cloudnative-pg/postgresql:17.6",
                    "resources": {"limits": {"memory": "64Mi"}}}]}})
    }
}

fn owner(resource: &Value) -> Value {
    json!({"apiVersion": resource["apiVersion"], "kind": resource["kind"], "controller": true,
        "name": resource["metadata"]["name"], "uid": resource["metadata"]["uid"]})
}

fn has_joined(pod: &Pod) -> bool {
    let conditions = pod.status.iter().filter_map(|it| it.conditions.as_ref());
    let mut ready = conditions.flatten().filter(|it| it.type_ == "Ready");
    let since = ready.find(|it| it.status == "True");
    let since = since.and_then(|it| it.last_transition_time.as_ref());
    let leaving = pod.metadata.deletion_timestamp.is_some();
    !leaving && since.is_some_and(|it| Timestamp::now().duration_since(it.0) >= JOIN_DELAY)
}
