//! What a recorded cluster lacks to go on by itself: nodes on which pods belong, an operator that makes its pods anew
//! and backs its databases up, and Jobs that take their time.

use std::time::Duration;

use kube::Client;
use serde_json::{Value, json};

use crate::harness::nodes::{TAKES_ITS_TIME, slow_pods};
use crate::harness::{Bed, Beside, ask};
use crate::support::runs::text;

/// How often whoever is played looks.
const LOOK: Duration = Duration::from_millis(500);

/// What an operator says of a backup that it has made at this time.
type Made = fn(&str) -> Value;

/// The kinds of backups that operators are asked for, and what they say of one that is made.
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

/// A recorded cluster whose pods come back to where they were: their volumes are there. The one pod of a Job is left to
/// it to make.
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

/// That each pod of a workload is on a node of its own, of those on which they were recorded.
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

/// Has the operators of the databases of a cluster at work, until what is given back is dropped.
pub(super) fn operators(bed: &Bed) -> Beside {
    let pods = bed.list("/api/v1/pods").into_iter();
    let alone = |pod: &Value| text(pod, "/metadata/ownerReferences/0/kind") == "Cluster";
    let instances: Vec<Value> = pods.filter(alone).map(anew).collect();
    let client = bed.admin_client();
    bed.beside(async move {
        loop {
            // What fails is tried again.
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

/// A pod as it was made.
fn anew(mut pod: Value) -> Value {
    pod.as_object_mut().expect("a pod").remove("status");
    let metadata = pod["metadata"].as_object_mut().expect("metadata");
    let kept = ["name", "namespace", "labels", "ownerReferences"];
    metadata.retain(|field, _| kept.contains(&field.as_str()));
    pod["apiVersion"] = json!("v1");
    pod["kind"] = json!("Pod");
    pod
}

/// Makes a pod that is not there.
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

/// Makes the backups that are asked for.
async fn backed_up(client: &Client, path: &str, made: Made) -> Result<(), String> {
    let all = ask(client, ("GET", path), None).await?;
    let all = all["items"].as_array().into_iter().flatten();
    for backup in all.filter(|it| it["status"].is_null()) {
        let (kinds, plural) = path.rsplit_once('/').expect("a plural");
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
