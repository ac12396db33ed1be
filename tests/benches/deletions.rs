//! Measures the guard on deletions: the memory of 10,000 claims, and the time of three verdicts.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use firebreak::admit::view::View;
use firebreak::admit::view::judge_with_reservations;
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::guard::judge::Decision;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::ClusterCache;
use serde_json::{Value, json};

/// The allocator that the binary uses, since memory usage depends on it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const DATABASES: usize = 500;
const CLAIMS: usize = 10_000;
const SAMPLES: usize = 21;

fn resident_mb() -> f64 {
    const OS_PAGE_BYTES: f64 = 4096.0;
    let statm = std::fs::read_to_string("/proc/self/statm").unwrap();
    statm.split(' ').nth(1).unwrap().parse::<f64>().unwrap() * OS_PAGE_BYTES / 1e6
}

fn object(api_version: &str, kind: &str, metadata: Value, mut fields: Value) -> Object {
    fields["apiVersion"] = api_version.into();
    fields["kind"] = kind.into();
    fields["metadata"] = metadata;
    Object::new(fields).unwrap()
}

fn owners(database: usize) -> Value {
    json!([{"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": format!("orders{database}"), "controller": true}])
}

/// Returns a claim. The first ones belong to the members of the databases.
fn claim(index: usize) -> Object {
    let database = index / 3;
    let metadata = if database < DATABASES {
        json!({"namespace": "shop", "name": format!("orders{database}-{}", index % 3 + 1), "ownerReferences": owners(database)})
    } else {
        json!({"namespace": format!("team-{}", index % 100), "name": format!("uploads-of-service-{index}")})
    };
    object(
        "v1",
        "PersistentVolumeClaim",
        metadata,
        json!({"status": {"phase": "Bound", "capacity": {"storage": "20Gi"}}}),
    )
}

fn databases() -> ClusterCache {
    let mut cache = ClusterCache::default();
    for database in 0..DATABASES {
        let name = format!("orders{database}");
        let spec = json!({"instances": 3, "backup": {"barmanObjectStore": {"destinationPath": format!("s3://backups/{name}")}}});
        cache.put(object(
            "postgresql.cnpg.io/v1",
            "Cluster",
            json!({"namespace": "shop", "name": name}),
            json!({"spec": spec}),
        ));
        for (serial, role) in [(1, "primary"), (2, "replica"), (3, "replica")] {
            let pod = format!("{name}-{serial}");
            let labels = json!({"cnpg.io/cluster": name, "cnpg.io/instanceRole": role, "cnpg.io/podRole": "instance"});
            let metadata = json!({"namespace": "shop", "name": pod, "labels": labels, "ownerReferences": owners(database)});
            let fields = json!({"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": pod}}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
            cache.put(object("v1", "Pod", metadata, fields));
        }
    }
    cache
}

fn median_time(view: &View, deleted: Object, expected: Decision) -> Duration {
    let request = Request {
        operation: Operation::Delete,
        object: None,
        old_object: Some(deleted.clone()),
        ..Request::create(deleted, User::named("engineer"))
    };
    let now = "2026-11-21T10:00:00Z".parse().unwrap();
    let mut times = [(); SAMPLES].map(|()| {
        let started = Instant::now();
        assert_eq!(black_box(judge_with_reservations(view, &request, now, &[])).decision, expected);
        started.elapsed()
    });
    times.sort_unstable();
    times[SAMPLES / 2]
}

fn main() {
    let mut cache = databases();
    let without_claims = cache.inventory();
    let before = resident_mb();
    (0..CLAIMS).for_each(|index| cache.put(claim(index)));
    println!("{CLAIMS} claims: {:.1} MB", resident_mb() - before);
    drop(without_claims);

    let spec = json!({"spec": {"deletions": {"require": "Backup"}}});
    let policy =
        object("firebreak.dev/v1alpha1", "BlastRadiusPolicy", json!({"name": "keep"}), spec);
    let view = View {
        inventory: cache.inventory().into(),
        policies: PolicySet::compile([&policy]).unwrap().into(),
    };
    let namespace = object("v1", "Namespace", json!({"name": "shop"}), json!({}));
    for (name, deleted, expected) in [
        ("a claim of no database", claim(CLAIMS - 1), Decision::Allow),
        ("the claim of a primary", claim(0), Decision::Deny),
        ("a namespace with 500 databases", namespace, Decision::Deny),
    ] {
        println!("{name}: {:.1?}", median_time(&view, deleted, expected));
    }
}
