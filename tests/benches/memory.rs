//! Measures the resident memory of the process at several cluster sizes, as reported by the OS.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    missing_docs,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

#[path = "../support/large_cluster.rs"]
mod cluster;

use std::fs;
use std::time::Instant;

use firebreak::base::object::Object;
use firebreak::model::inventory::ClusterCache;

/// The allocator that the binary uses, since memory usage depends on it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns the resident set size of the process, in MB.
fn resident_mb() -> f64 {
    const OS_PAGE_BYTES: f64 = 4096.0;
    let statm = fs::read_to_string("/proc/self/statm").unwrap();
    let pages: f64 = statm.split(' ').nth(1).unwrap().parse().unwrap();
    pages * OS_PAGE_BYTES / 1e6
}

/// Measures each size in its own process, because freed memory stays resident.
fn main() {
    let sizes = std::env::args().filter_map(|it| it.parse().ok());
    let sizes: Vec<usize> = sizes.collect();
    if sizes.is_empty() {
        for size in ["1000", "10000", "100000"] {
            let exe = std::env::current_exe().unwrap();
            std::process::Command::new(exe).arg(size).status().unwrap();
        }
        return;
    }
    for pods in sizes {
        measure(pods);
    }
}

fn measure(pods: usize) {
    let before = resident_mb();
    let mut cluster = ClusterCache::default();
    let mut bytes = 0;
    let mut objects = 0;
    for value in cluster::objects(pods) {
        let text = value.to_string();
        drop(value);
        (bytes, objects) = (bytes + text.len(), objects + 1);
        cluster.put(Object::new(serde_json::from_str(&text).unwrap()).unwrap());
    }
    let cached = resident_mb();
    let start = Instant::now();
    let inventory = cluster.inventory();
    let elapsed = start.elapsed();
    let with_one = resident_mb();
    let second = cluster.inventory();
    let with_two = resident_mb();
    let size = bytes / 1_000_000;
    println!(
        "{pods} pods, {objects} objects, {size} MB of JSON: {before:.0} MB baseline, {cached:.0} \
         MB with objects cached, {with_one:.0} MB with one inventory ({elapsed:.0?}), {with_two:.0} MB with \
         two; {} groups",
        inventory.groups().len().max(second.groups().len())
    );
}
