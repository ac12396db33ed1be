//! Startup benchmark: `cargo test --release --test cluster -- startup`.
//!
//! Measures the time until a replica is ready, and its memory use, when it has to list the pods of
//! a large cluster.

use std::time::Instant;

use futures::future::join_all;
use kube::api::{Api, DynamicObject, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};

use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::large_cluster;
use crate::soak::schedules::env_number;

/// Number of pods if `FIREBREAK_PODS` is unset.
const DEFAULT_PODS: u64 = 10_000;
const CREATE_BATCH_SIZE: usize = 50;
const STARTS: usize = 5;

/// Runs the benchmark and prints the results.
pub(crate) fn run(test_cluster: &TestCluster) {
    test_cluster.install_crds();
    let pods = create_pods(test_cluster);
    let mut guards = test_cluster.serve(1, &ReplicaSettings::default());
    let guard = &mut guards.all[0];
    println!("pods | time to ready | CPU time | peak memory");
    for _ in 0..STARTS {
        guard.process.signal("KILL");
        until("the process has exited", || guard.process.exit_status().ok_or("still running"));
        let started = Instant::now();
        guard.start_again();
        let ready = started.elapsed().as_secs_f64();
        let peak_memory = guard.process.peak_memory().map(|it| it * 1024 / 1_000_000);
        let peak_memory = peak_memory.map_or_else(|| "unknown".to_owned(), |it| format!("{it} MB"));
        let cpu_time = guard.process.cpu_time();
        let cpu_time = cpu_time.map_or_else(|| "unknown".to_owned(), |it| format!("{it:.1?}"));
        println!("{pods} | {ready:.2} s | {cpu_time} | {peak_memory}");
    }
}

/// Creates the namespaces and pods of a large cluster, and returns the number of pods.
pub(crate) fn create_pods(test_cluster: &TestCluster) -> usize {
    let pods = usize::try_from(env_number("FIREBREAK_PODS", DEFAULT_PODS))
        .expect("FIREBREAK_PODS fits in a usize");
    for kind in ["Namespace", "Pod"] {
        let objects = large_cluster::objects(pods).filter(|object| object["kind"] == kind);
        create(test_cluster, kind, objects.map(unowned));
    }
    pods
}

/// Removes the owner and the server-set metadata so that a user can create the object. Pods get a
/// nonexistent scheduler, so they never run.
fn unowned(mut object: Value) -> Value {
    let metadata = object["metadata"].as_object_mut().expect("metadata is an object");
    for field in ["ownerReferences", "resourceVersion", "uid"] {
        metadata.remove(field);
    }
    if object["kind"] == "Pod" {
        object["metadata"]["annotations"]["scheduling"] = json!("disabled");
        let spec = object["spec"].as_object_mut().expect("spec is an object");
        spec.remove("nodeName");
        spec.insert("schedulerName".to_owned(), json!("no-such-scheduler"));
    }
    object
}

fn create(test_cluster: &TestCluster, kind: &str, mut objects: impl Iterator<Item = Value>) {
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", kind));
    let client = test_cluster.admin_client();
    let create_one = |object: Value| {
        let object: DynamicObject = serde_json::from_value(object).expect("the object is valid");
        let api = match &object.metadata.namespace {
            Some(namespace) => Api::namespaced_with(client.clone(), namespace, &kind),
            None => Api::<DynamicObject>::all_with(client.clone(), &kind),
        };
        async move { api.create(&PostParams::default(), &object).await.expect("the object is created") }
    };
    loop {
        let batch: Vec<_> = objects.by_ref().take(CREATE_BATCH_SIZE).map(create_one).collect();
        if batch.is_empty() {
            break;
        }
        test_cluster.block_on(join_all(batch));
    }
}
