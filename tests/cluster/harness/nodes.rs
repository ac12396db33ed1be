//! Nodes that KWOK plays, and pods on them.

use kube::Client;
use serde_json::{Value, json};

use super::{Bed, ask, until};
use crate::support::runs::text;

/// The annotation of pods that KWOK leaves alone. It would end those of Jobs at once.
pub(crate) const TAKES_ITS_TIME: &str = "takes-its-time";

/// The nodes, one in each zone.
pub(crate) const NODES: [(&str, &str); 3] = [
    ("worker-1a", "us-east-1a"),
    ("worker-1c", "us-east-1c"),
    ("worker-1d", "us-east-1d"),
];

impl Bed {
    /// Three nodes in three zones, ready. Twice is once.
    pub(crate) fn nodes(&self) {
        let there = self.list("/api/v1/nodes");
        let stands = |(name, zone): &(&str, &str)| {
            let mut there = there.iter().map(|it| (&it["metadata"], is_ready(it)));
            there.any(|(it, ready)| {
                ready && it["name"] == *name && it["labels"]["topology.kubernetes.io/zone"] == *zone
            })
        };
        if NODES.iter().all(stands) {
            return;
        }
        self.apply_all(NODES.map(|(name, zone)| node(name, zone)));
        let wait = [
            "wait",
            "--for=condition=Ready",
            "--timeout=5m",
            "node",
            "--all",
        ];
        self.kubectl(&wait).succeeds();
    }

    /// A StatefulSet, its pods labelled `app=<name>` and ready.
    pub(crate) fn stateful_set(&self, namespace: &str, name: &str, replicas: usize) {
        self.namespace(namespace);
        self.apply(stateful_set(namespace, name, replicas).to_string());
        self.all_ready(namespace, name, replicas);
    }

    /// Waits until as many pods labelled `app=<name>` are ready, none of them about to go.
    pub(crate) fn all_ready(&self, namespace: &str, name: &str, replicas: usize) {
        until(&format!("{replicas} pods of {namespace}/{name}"), || {
            let ready = self.pods(namespace, &format!("app={name}")).len();
            if ready == replicas {
                Ok(())
            } else {
                Err(ready)
            }
        });
    }

    /// Name and uid of each ready pod that a selector matches and that is not about to go.
    pub(crate) fn pods(&self, namespace: &str, selector: &str) -> Vec<(String, String)> {
        let list = self.list(&format!(
            "/api/v1/namespaces/{namespace}/pods?labelSelector={selector}"
        ));
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        list.iter()
            .filter(|pod| is_ready(pod))
            .map(|pod| {
                (
                    text(&pod["metadata"]["name"]),
                    text(&pod["metadata"]["uid"]),
                )
            })
            .collect()
    }

    /// A namespace. Twice is once.
    pub(crate) fn namespace(&self, name: &str) {
        let metadata = json!({"name": name});
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
        until(&format!("the namespace {name}"), || {
            let made = self.request(("POST", "/api/v1/namespaces"), Some(&namespace));
            match made {
                Err(why) if !why.contains("already exists") => Err(why),
                Ok(_) | Err(_) => Ok(()),
            }
        });
    }
}

/// A StatefulSet whose pods are labelled `app=<name>` and go at once when they are deleted.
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

fn is_ready(pod: &Value) -> bool {
    let conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
    let mut ready = conditions.filter(|it| it["type"] == "Ready" && it["status"] == "True");
    pod["metadata"]["deletionTimestamp"].is_null() && ready.next().is_some()
}

/// Begins and ends the pods that KWOK leaves alone, as their nodes would.
pub(crate) async fn slow_pods(client: &Client) -> Result<(), String> {
    let pods = ask(client, ("GET", "/api/v1/pods"), None).await?;
    let pods = pods["items"].as_array().into_iter().flatten();
    let slow = |it: &&Value| it["metadata"]["annotations"][TAKES_ITS_TIME].is_string();
    for pod in pods.filter(slow) {
        let [place, name] =
            ["namespace", "name"].map(|it| text(&pod["metadata"], &format!("/{it}")));
        let path = format!("/api/v1/namespaces/{place}/pods/{name}");
        let waits = pod["status"]["phase"] == "Pending" && pod["spec"]["nodeName"].is_string();
        if pod["metadata"]["deletionTimestamp"].is_string() {
            let now = format!("{path}?gracePeriodSeconds=0");
            ask(client, ("DELETE", &now), None).await?;
        } else if waits {
            let ready = json!([{"type": "Ready", "status": "True"}]);
            let status = json!({"status": {"phase": "Running", "conditions": ready}});
            ask(client, ("PATCH", &format!("{path}/status")), Some(&status)).await?;
        }
    }
    Ok(())
}
