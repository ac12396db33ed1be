//! Simulates what a recorded cluster needs to keep running: pods bound to their nodes, operators
//! that recreate pods and take backups, and long-running Jobs.

use std::time::Duration;

use kube::Client;
use serde_json::{Value, json};

use crate::harness::nodes::{TAKES_ITS_TIME, slow_pods};
use crate::harness::{Bed, Beside, ask};
use crate::support::runs::text;

const LOOK: Duration = Duration::from_millis(500);

/// Returns the status that an operator writes for a backup that completed at the given time.
type Made = fn(&str) -> Value;

/// Collection path of each backup kind, and the status of a completed backup.
const BACKUPS: [(&str, Made); 2] = [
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
pub(super) fn settled(world: Vec<Value>) -> Vec<Value> {
    let pods: Vec<Value> = world
        .iter()
        .filter(|it| it["kind"] == "Pod")
        .cloned()
        .collect();
    let settled = world.into_iter().filter_map(|mut object| {
        if text(&object, "/metadata/ownerReferences/0/kind") == "Job" {
            return None;
        }
        if object["kind"] == "Job" {
            let template = &mut object["spec"]["template"];
            template["metadata"]["annotations"] = json!({TAKES_ITS_TIME: "true"});
            template["spec"]["terminationGracePeriodSeconds"] = json!(0);
        }
        if ["Deployment", "StatefulSet"].contains(&text(&object, "/kind")) {
            let affinity = affinity(&object, &pods);
            object["spec"]["template"]["spec"]["affinity"] = affinity;
        }
        Some(object)
    });
    settled.collect()
}

/// Returns an affinity that puts each pod of a workload on a different one of its recorded nodes.
fn affinity(workload: &Value, pods: &[Value]) -> Value {
    let selector = &workload["spec"]["selector"];
    let labels = selector["matchLabels"].as_object().expect("labels");
    let own = pods.iter().filter(|pod| {
        let has = |(key, value): (&String, &Value)| pod["metadata"]["labels"][key] == *value;
        pod["metadata"]["namespace"] == workload["metadata"]["namespace"] && labels.iter().all(has)
    });
    let nodes: Vec<&Value> = own.map(|pod| &pod["spec"]["nodeName"]).collect();
    if nodes.is_empty() {
        return Value::Null;
    }
    let hostname = "kubernetes.io/hostname";
    let among = json!({"key": hostname, "operator": "In", "values": nodes});
    let required = "requiredDuringSchedulingIgnoredDuringExecution";
    json!({
        "nodeAffinity": {required: {"nodeSelectorTerms": [{"matchExpressions": [among]}]}},
        "podAntiAffinity": {required: [{"labelSelector": selector, "topologyKey": hostname}]},
    })
}

/// Simulates the database operators until the returned handle is dropped.
pub(super) fn operators(bed: &Bed) -> Beside {
    let pods = bed.list("/api/v1/pods").into_iter();
    let alone = |pod: &Value| text(pod, "/metadata/ownerReferences/0/kind") == "Cluster";
    let instances: Vec<Value> = pods.filter(alone).map(anew).collect();
    let client = bed.admin_client();
    bed.beside(async move {
        loop {
            // Failed requests are retried on the next pass.
            for pod in &instances {
                drop(kept(&client, pod).await);
            }
            for (path, made) in BACKUPS {
                drop(backed_up(&client, path, made).await);
            }
            drop(slow_pods(&client).await);
            tokio::time::sleep(LOOK).await;
        }
    })
}

/// Returns the manifest from which a pod can be recreated.
fn anew(mut pod: Value) -> Value {
    pod.as_object_mut()
        .expect("the pod should be an object")
        .remove("status");
    let metadata = pod["metadata"].as_object_mut().expect("metadata");
    let kept = ["name", "namespace", "labels", "ownerReferences"];
    metadata.retain(|field, _| kept.contains(&field.as_str()));
    pod["apiVersion"] = json!("v1");
    pod["kind"] = json!("Pod");
    pod
}

/// Creates a pod if it does not exist.
async fn kept(client: &Client, pod: &Value) -> Result<(), String> {
    let path = format!(
        "/api/v1/namespaces/{}/pods",
        text(pod, "/metadata/namespace")
    );
    let own = format!("{path}/{}", text(pod, "/metadata/name"));
    if ask(client, ("GET", &own), None).await.is_err() {
        ask(client, ("POST", &path), Some(pod)).await?;
    }
    Ok(())
}

/// Marks all new backups as completed.
async fn backed_up(client: &Client, path: &str, made: Made) -> Result<(), String> {
    let all = ask(client, ("GET", path), None).await?;
    let all = all["items"].as_array().into_iter().flatten();
    for backup in all.filter(|it| it["status"].is_null()) {
        let (kinds, plural) = path
            .rsplit_once('/')
            .expect("the path should end in a resource name");
        let (place, name) = of(backup);
        let own = format!("{kinds}/namespaces/{place}/{plural}/{name}/status");
        let status =
            json!({"status": made(&jiff::Timestamp::now().strftime("%FT%TZ").to_string())});
        ask(client, ("PATCH", &own), Some(&status)).await?;
    }
    Ok(())
}

fn of(object: &Value) -> (&str, &str) {
    let metadata = ["/metadata/namespace", "/metadata/name"];
    let [place, name] = metadata.map(|it| text(object, it));
    (place, name)
}
