//! Nodes simulated by KWOK, and the pods on them.

use kube::Client;
use serde_json::{Value, json};

use super::{TestCluster, api_request, until};
use crate::support::runs::text;

/// Annotation for pods that KWOK must ignore. KWOK would otherwise complete the pods of Jobs
/// immediately.
pub(crate) const IGNORED_BY_KWOK: &str = "takes-its-time";

/// Name and zone of each node. There is one node per zone.
pub(crate) const NODES: [(&str, &str); 3] =
    [("worker-1a", "us-east-1a"), ("worker-1c", "us-east-1c"), ("worker-1d", "us-east-1d")];

impl TestCluster {
    /// Ensures that three nodes in three zones exist and are ready. Idempotent.
    pub(crate) fn ensure_nodes(&self) {
        let existing = self.list("/api/v1/nodes");
        let exists = |(name, zone): &(&str, &str)| {
            let mut existing = existing.iter().map(|it| (&it["metadata"], is_ready(it)));
            existing.any(|(it, ready)| {
                ready && it["name"] == *name && it["labels"]["topology.kubernetes.io/zone"] == *zone
            })
        };
        if NODES.iter().all(exists) {
            return;
        }
        self.apply_all(NODES.map(|(name, zone)| node(name, zone)));
        let wait = ["wait", "--for=condition=Ready", "--timeout=5m", "node", "--all"];
        self.kubectl(&wait).succeeds();
    }

    /// Creates a StatefulSet with pods labelled `app=<name>`, and waits until they are ready.
    pub(crate) fn create_stateful_set(&self, namespace: &str, name: &str, replicas: usize) {
        self.ensure_namespace(namespace);
        self.apply(stateful_set(namespace, name, replicas).to_string());
        self.wait_pods_ready(namespace, name, replicas);
    }

    /// Waits until exactly `replicas` pods labelled `app=<name>` are ready and not terminating.
    pub(crate) fn wait_pods_ready(&self, namespace: &str, name: &str, replicas: usize) {
        until(&format!("{replicas} pods of {namespace}/{name} are ready"), || {
            let pods =
                self.list(&format!("/api/v1/namespaces/{namespace}/pods?labelSelector=app={name}"));
            if pods.iter().filter(|pod| is_ready(pod)).count() == replicas {
                return Ok(());
            }
            Err(pods.iter().map(describe_pod).collect::<Vec<_>>().join("; "))
        });
    }

    /// Returns the name and UID of each pod that matches the selector, is ready and is not
    /// terminating.
    pub(crate) fn ready_pods(&self, namespace: &str, selector: &str) -> Vec<(String, String)> {
        let list =
            self.list(&format!("/api/v1/namespaces/{namespace}/pods?labelSelector={selector}"));
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        list.iter()
            .filter(|pod| is_ready(pod))
            .map(|pod| (text(&pod["metadata"]["name"]), text(&pod["metadata"]["uid"])))
            .collect()
    }

    /// Ensures that a namespace exists. Idempotent.
    pub(crate) fn ensure_namespace(&self, name: &str) {
        let metadata = json!({"name": name});
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
        until(&format!("namespace {name} exists"), || {
            let created = self.request("POST", "/api/v1/namespaces", Some(&namespace));
            match created {
                Err(error) if !error.contains("already exists") => Err(error),
                Ok(_) | Err(_) => Ok(()),
            }
        });
    }
}

/// Returns a StatefulSet whose pods are labelled `app=<name>` and have no termination grace period.
pub(crate) fn stateful_set(namespace: &str, name: &str, replicas: usize) -> Value {
    let labels = json!({"app": name});
    json!({
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {
            "replicas": replicas,
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "serviceName": name,
            "template": {
                "metadata": {"labels": labels},
                "spec": {
                    "terminationGracePeriodSeconds": 0,
                    "containers": [{"name": "main", "image": "example/main:1"}],
                },
            },
        },
    })
}

fn node(name: &str, zone: &str) -> Value {
    let region = zone.trim_end_matches(char::is_alphabetic);
    json!({
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {
            "kubernetes.io/hostname": name,
            "kubernetes.io/os": "linux",
            "topology.kubernetes.io/region": region,
            "topology.kubernetes.io/zone": zone,
        }},
    })
}

/// Shows whether a pod waits for the scheduler or for its node.
fn describe_pod(pod: &Value) -> String {
    let name = &pod["metadata"]["name"];
    let node = &pod["spec"]["nodeName"];
    format!("{name} on node {node}: {}", pod["status"]["conditions"])
}

fn is_ready(pod: &Value) -> bool {
    let conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
    let mut ready = conditions.filter(|it| it["type"] == "Ready" && it["status"] == "True");
    pod["metadata"]["deletionTimestamp"].is_null() && ready.next().is_some()
}

/// Starts and terminates the pods that KWOK ignores, as a kubelet would.
pub(crate) async fn sync_ignored_pods(client: &Client) -> Result<(), String> {
    let pods = api_request(client, "GET", "/api/v1/pods", None).await?;
    let pods = pods["items"].as_array().into_iter().flatten();
    let is_ignored = |it: &&Value| it["metadata"]["annotations"][IGNORED_BY_KWOK].is_string();
    for pod in pods.filter(is_ignored) {
        let [namespace, name] =
            ["namespace", "name"].map(|it| text(&pod["metadata"], &format!("/{it}")));
        let path = format!("/api/v1/namespaces/{namespace}/pods/{name}");
        let is_scheduled =
            pod["status"]["phase"] == "Pending" && pod["spec"]["nodeName"].is_string();
        if pod["metadata"]["deletionTimestamp"].is_string() {
            let forced_path = format!("{path}?gracePeriodSeconds=0");
            api_request(client, "DELETE", &forced_path, None).await?;
        } else if is_scheduled {
            let ready = json!([{"type": "Ready", "status": "True"}]);
            let container = &pod["spec"]["containers"][0];
            let running = json!([{"name": container["name"], "image": container["image"],
                "imageID": "", "ready": true, "restartCount": 0, "state": {"running": {}}}]);
            let status = json!({"status": {"phase": "Running", "conditions": ready,
                "containerStatuses": running}});
            api_request(client, "PATCH", &format!("{path}/status"), Some(&status)).await?;
        }
    }
    Ok(())
}
