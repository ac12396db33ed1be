//! Simulates what a recorded cluster needs to keep running: pods bound to their nodes, operators
//! that recreate pods and take backups, and long-running Jobs.

use std::time::Duration;

use kube::Client;
use serde_json::{Value, json};

use crate::harness::nodes::{IGNORED_BY_KWOK, sync_ignored_pods};
use crate::harness::{BackgroundTask, TestCluster, api_request};
use crate::support::runs::text;

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Returns the status that an operator writes for a backup that completed at the given time.
type CompletedStatus = fn(&str) -> Value;

/// Collection path of each backup kind, and the status of a completed backup.
const BACKUPS: [(&str, CompletedStatus); 2] = [
    (
        "/apis/pxc.percona.com/v1/perconaxtradbclusterbackups",
        |now| json!({"state": "Succeeded", "completed": now}),
    ),
    (
        "/apis/postgresql.cnpg.io/v1/backups",
        |now| json!({"phase": "completed", "method": "plugin", "startedAt": now, "stoppedAt": now}),
    ),
];

/// Adapts a recorded cluster so that pods return to the nodes that hold their volumes. Drops the
/// pod of a Job, so that the Job creates its own.
pub(super) fn pin_to_nodes(world: Vec<Value>) -> Vec<Value> {
    let pods: Vec<Value> = world.iter().filter(|it| it["kind"] == "Pod").cloned().collect();
    let pinned = world.into_iter().filter_map(|mut object| {
        if text(&object, "/metadata/ownerReferences/0/kind") == "Job" {
            return None;
        }
        if object["kind"] == "Job" {
            let template = &mut object["spec"]["template"];
            template["metadata"]["annotations"] = json!({IGNORED_BY_KWOK: "true"});
            template["spec"]["terminationGracePeriodSeconds"] = json!(0);
        }
        if ["Deployment", "StatefulSet"].contains(&text(&object, "/kind")) {
            let affinity = affinity(&object, &pods);
            object["spec"]["template"]["spec"]["affinity"] = affinity;
        }
        Some(object)
    });
    pinned.collect()
}

/// Returns an affinity that puts each pod of a workload on a different one of its recorded nodes.
fn affinity(workload: &Value, pods: &[Value]) -> Value {
    let selector = &workload["spec"]["selector"];
    let labels = selector["matchLabels"].as_object().expect("labels");
    let workload_pods = pods.iter().filter(|pod| {
        let has = |(key, value): (&String, &Value)| pod["metadata"]["labels"][key] == *value;
        pod["metadata"]["namespace"] == workload["metadata"]["namespace"] && labels.iter().all(has)
    });
    let nodes: Vec<&Value> = workload_pods.map(|pod| &pod["spec"]["nodeName"]).collect();
    if nodes.is_empty() {
        return Value::Null;
    }
    let hostname = "kubernetes.io/hostname";
    let requirement = json!({"key": hostname, "operator": "In", "values": nodes});
    let required = "requiredDuringSchedulingIgnoredDuringExecution";
    json!({
        "nodeAffinity": {required: {"nodeSelectorTerms": [{"matchExpressions": [requirement]}]}},
        "podAntiAffinity": {required: [{"labelSelector": selector, "topologyKey": hostname}]},
    })
}

/// Simulates the database operators until the returned handle is dropped.
pub(super) fn spawn_operators(cluster: &TestCluster) -> BackgroundTask {
    let pods = cluster.list("/api/v1/pods").into_iter();
    let is_operator_owned =
        |pod: &Value| text(pod, "/metadata/ownerReferences/0/kind") == "Cluster";
    let instances: Vec<Value> = pods.filter(is_operator_owned).map(pod_manifest).collect();
    let client = cluster.admin_client();
    cluster.spawn(async move {
        loop {
            // Failed requests are retried on the next pass.
            for pod in &instances {
                drop(ensure_pod(&client, pod).await);
            }
            for (path, completed) in BACKUPS {
                drop(complete_backups(&client, path, completed).await);
            }
            drop(sync_ignored_pods(&client).await);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    })
}

/// Returns the manifest from which a pod can be recreated.
fn pod_manifest(mut pod: Value) -> Value {
    pod.as_object_mut().expect("the pod should be an object").remove("status");
    let metadata = pod["metadata"].as_object_mut().expect("metadata");
    let retained = ["name", "namespace", "labels", "ownerReferences"];
    metadata.retain(|field, _| retained.contains(&field.as_str()));
    pod["apiVersion"] = json!("v1");
    pod["kind"] = json!("Pod");
    pod
}

/// Creates a pod if it does not exist.
async fn ensure_pod(client: &Client, pod: &Value) -> Result<(), String> {
    let path = format!("/api/v1/namespaces/{}/pods", text(pod, "/metadata/namespace"));
    let object_path = format!("{path}/{}", text(pod, "/metadata/name"));
    if api_request(client, "GET", &object_path, None).await.is_err() {
        api_request(client, "POST", &path, Some(pod)).await?;
    }
    Ok(())
}

/// Marks all new backups as completed.
async fn complete_backups(
    client: &Client,
    path: &str,
    completed: CompletedStatus,
) -> Result<(), String> {
    let all = api_request(client, "GET", path, None).await?;
    let all = all["items"].as_array().into_iter().flatten();
    for backup in all.filter(|it| it["status"].is_null()) {
        let (group_path, plural) =
            path.rsplit_once('/').expect("the path should end in a resource name");
        let (namespace, name) = namespace_and_name(backup);
        let object_path = format!("{group_path}/namespaces/{namespace}/{plural}/{name}/status");
        let status =
            json!({"status": completed(&jiff::Timestamp::now().strftime("%FT%TZ").to_string())});
        api_request(client, "PATCH", &object_path, Some(&status)).await?;
    }
    Ok(())
}

fn namespace_and_name(object: &Value) -> (&str, &str) {
    let metadata = ["/metadata/namespace", "/metadata/name"];
    let [namespace, name] = metadata.map(|it| text(object, it));
    (namespace, name)
}
