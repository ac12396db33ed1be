//! Startup benchmark: `cargo test --release --test cluster -- startup`.
//!
//! Measures the time until a replica is ready, and its memory use, when it has to list the pods of
//! a large cluster.

use std::time::Instant;

use futures::future::join_all;
use kube::api::{Api, DynamicObject, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};

use crate::cluster;
use crate::harness::replicas::Settings;
use crate::harness::{Bed, until};
use crate::schedules::number;

/// Number of pods if `FIREBREAK_PODS` is unset.
const PODS: u64 = 10_000;
const AT_ONCE: usize = 50;
const STARTS: usize = 5;

/// Runs the benchmark and prints the results.
pub(crate) fn run(bed: &Bed) {
    bed.define_kinds();
    let pods =
        usize::try_from(number("FIREBREAK_PODS", PODS)).expect("FIREBREAK_PODS fits in a usize");
    let wanted = |kind: &str, object: &Value| object["kind"] == *kind;
    for kind in ["Namespace", "Pod"] {
        let objects = cluster::objects(pods).filter(|it| wanted(kind, it));
        create(bed, kind, objects.map(unowned));
    }
    let mut guards = bed.serve(1, &Settings::default());
    let guard = &mut guards.each[0];
    println!("pods | time to ready | CPU time | peak memory");
    for _ in 0..STARTS {
        guard.process.signal("KILL");
        until("the process has exited", || {
            guard.process.ended().ok_or("still running")
        });
        let begun = Instant::now();
        guard.start_again();
        let ready = begun.elapsed().as_secs_f64();
        let most = guard.process.most_memory().map(|it| it * 1024 / 1_000_000);
        let most = most.map_or_else(|| "unknown".to_owned(), |it| format!("{it} MB"));
        let own = guard.process.processor_time();
        let own = own.map_or_else(|| "unknown".to_owned(), |it| format!("{it:.1?}"));
        println!("{pods} | {ready:.2} s | {own} | {most}");
    }
}

/// Removes the owner and the server-set metadata so that a user can create the object. Pods get a
/// nonexistent scheduler, so they never run.
fn unowned(mut object: Value) -> Value {
    let metadata = object["metadata"]
        .as_object_mut()
        .expect("metadata is an object");
    for given in ["ownerReferences", "resourceVersion", "uid"] {
        metadata.remove(given);
    }
    if object["kind"] == "Pod" {
        object["metadata"]["annotations"]["scheduling"] = json!("disabled");
        let spec = object["spec"].as_object_mut().expect("spec is an object");
        spec.remove("nodeName");
        spec.insert("schedulerName".to_owned(), json!("nobody"));
    }
    object
}

fn create(bed: &Bed, kind: &str, mut objects: impl Iterator<Item = Value>) {
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", kind));
    let client = bed.admin_client();
    let one = |object: Value| {
        let object: DynamicObject = serde_json::from_value(object).expect("the object is valid");
        let api = match &object.metadata.namespace {
            Some(namespace) => Api::namespaced_with(client.clone(), namespace, &kind),
            None => Api::<DynamicObject>::all_with(client.clone(), &kind),
        };
        async move {
            api.create(&PostParams::default(), &object)
                .await
                .expect("the object is created")
        }
    };
    loop {
        let some: Vec<_> = objects.by_ref().take(AT_ONCE).map(one).collect();
        if some.is_empty() {
            break;
        }
        bed.wait(join_all(some));
    }
}
