//! Benchmark beside OPA: `make bench-opa`. It needs `opa` on `PATH`, or its path in `OPA`.
//!
//! Sends the same dry runs over TLS to a real replica, and to OPA with the same pods as data. The
//! batches alternate, so that a ratio compares measurements taken close together.

use std::net::TcpListener;
use std::path::Path;
use std::time::{Duration, Instant};

use firebreak::cli::demo::client::Client;
use futures::future::join_all;
use serde_json::{Value, json};

use crate::harness::access::write_file;
use crate::harness::ca::TestCa;
use crate::harness::nodes::stateful_set;
use crate::harness::process::Process;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::startup::create_pods;

const NAMESPACE: &str = "team-3";
const CONNECTIONS: usize = 16;
const REQUESTS_PER_CONNECTION: usize = 125;
const BATCHES: usize = 15;

/// The rules of `tests/benches/opa.rego`.
const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: benchmark}
spec:
  limits: {maxDuration: 1h, maxSharePercent: 50, database: {primary: Never}}
";

/// Runs the benchmark and prints the results.
pub(crate) fn run(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.ensure_nodes();
    let pods = create_pods(cluster);
    cluster.apply_all([stateful_set(NAMESPACE, "ledger", 5)]);
    cluster.wait_pods_ready(NAMESPACE, "ledger", 5);
    cluster.apply(POLICY);
    let ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&ca), ..ReplicaSettings::default() };
    let replicas = cluster.serve(1, &settings);
    let (opa, opa_url) = start_opa(cluster, &ca);
    let replica = &replicas.all[0];
    let own_url = format!("https://{}/validate", replica.listen);
    let servers = [(&replica.process, own_url), (&opa, opa_url)];
    let clients = [(); CONNECTIONS].map(|()| Client::new(&ca.pem()).expect("the CA is valid"));
    for (_, url) in &servers {
        until("the server gives the right verdicts", || check_verdicts(cluster, &clients[0], url));
        cluster.block_on(send_batch(&clients, url));
    }

    let cpu_time = |process: &Process| process.cpu_time().expect("/proc has CPU times");
    let cpu_before = servers.each_ref().map(|(process, _)| cpu_time(process));
    let mut rates = [(); BATCHES]
        .map(|()| servers.each_ref().map(|(_, url)| cluster.block_on(send_batch(&clients, url))));
    rates.sort_by(|a, b| (a[0] / a[1]).total_cmp(&(b[0] / b[1])));
    let requests = u32::try_from(BATCHES * CONNECTIONS * REQUESTS_PER_CONNECTION).expect("it fits");
    println!("{pods} pods, {CONNECTIONS} connections");
    println!("server | reviews per second | CPU time per review | resident memory");
    for (index, name) in ["firebreak", "OPA"].into_iter().enumerate() {
        let process = servers[index].0;
        let rate = rates[BATCHES / 2][index];
        let cpu: Duration = cpu_time(process).saturating_sub(cpu_before[index]) / requests;
        let megabytes = process.memory().expect("/proc has memory") * 1024 / 1_000_000;
        println!("{name} | {rate:.0} | {cpu:.0?} | {megabytes} MB");
    }
    let [low, median, high] = [0, BATCHES / 2, BATCHES - 1].map(|at| rates[at][0] / rates[at][1]);
    println!("throughput compared with OPA: {median:.1} ({low:.1} to {high:.1})");
}

/// Starts OPA with the cluster's pods, and returns its URL.
fn start_opa(cluster: &TestCluster, ca: &TestCa) -> (Process, String) {
    let mut pods = json!({});
    for mut pod in cluster.list("/api/v1/pods") {
        pod["metadata"]["managedFields"].take();
        let [namespace, name] =
            ["namespace", "name"].map(|key| pod["metadata"][key].as_str().map(str::to_owned));
        pods[namespace.expect("a pod has a namespace")][name.expect("a pod has a name")] = pod;
    }
    let cert = ca.issue_server(&["127.0.0.1"]);
    let [data, certificate, key] = [
        ("pods.json", json!({"kubernetes": {"pods": pods}}).to_string()),
        ("opa.crt", cert.certificate),
        ("opa.key", cert.key),
    ]
    .map(|(name, text)| write_file(cluster.dir(), name, text).display().to_string());
    let address = TcpListener::bind("127.0.0.1:0")
        .and_then(|listener| listener.local_addr())
        .expect("a port is free");
    let arguments = [
        // Go's default, which the harness changes for its other processes.
        "GOGC=100",
        &std::env::var("OPA").unwrap_or_else(|_| "opa".to_owned()),
        "run",
        "--server",
        "--skip-version-check",
        "--log-level=error",
        &format!("--addr={address}"),
        &format!("--tls-cert-file={certificate}"),
        &format!("--tls-private-key-file={key}"),
        concat!(env!("CARGO_MANIFEST_DIR"), "/tests/benches/opa.rego"),
        &data,
    ];
    let process = Process::start("opa", cluster.dir(), Path::new("env"), arguments);
    (process, format!("https://{address}/"))
}

/// Checks that a server allows the measured request, and denies a long and a wide one.
fn check_verdicts(cluster: &TestCluster, client: &Client, url: &str) -> Result<(), String> {
    for (count, duration, allowed) in [("1", "5m", true), ("1", "2h", false), ("3", "5m", false)] {
        let response = cluster.block_on(client.post(url, review(count, duration)));
        let response = response.map_err(|error| format!("{url}: {error:#}"))?;
        if response["response"]["allowed"] != allowed {
            return Err(format!("{url}: {response}"));
        }
    }
    Ok(())
}

/// Sends one batch, and returns the reviews per second.
async fn send_batch(clients: &[Client], url: &str) -> f64 {
    let body = &review("1", "5m");
    let started = Instant::now();
    join_all(clients.iter().map(async |client| {
        for _ in 0..REQUESTS_PER_CONNECTION {
            let response: Value = client.post(url, body.clone()).await.expect("it answers");
            assert_eq!(response["response"]["allowed"], true, "{response}");
        }
    }))
    .await;
    let requests = u32::try_from(clients.len() * REQUESTS_PER_CONNECTION).expect("it fits");
    f64::from(requests) / started.elapsed().as_secs_f64()
}

/// Returns the AdmissionReview for a dry run of a PodChaos that fails `count` of five pods.
fn review(count: &str, duration: &str) -> Vec<u8> {
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "bench", "namespace": NAMESPACE, "uid": "3f5f4c5e-4d0c-4e0a-9a49-1f0f4f7f5d11"},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": count, "duration": duration,
            "selector": {"namespaces": [NAMESPACE], "labelSelectors": {"app": "ledger"}}}});
    let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
        "uid": "705ab4f5-6393-11e8-b7cc-42010a800002",
        "kind": {"group": "chaos-mesh.org", "version": "v1alpha1", "kind": "PodChaos"},
        "resource": {"group": "chaos-mesh.org", "version": "v1alpha1", "resource": "podchaos"},
        "name": "bench", "namespace": NAMESPACE, "operation": "CREATE", "dryRun": true,
        "userInfo": {"username": "engineer", "groups": ["system:authenticated"]}, "object": chaos}});
    review.to_string().into_bytes()
}
