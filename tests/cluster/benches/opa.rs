//! Benchmark beside OPA: `make bench-opa`. It needs `wrk`, and `opa` on `PATH` or its path in `OPA`.
//!
//! Sends the same dry runs over TLS to a real replica, and to OPA with the same pods as data. The
//! batches alternate, so that a ratio compares measurements taken close together. Two more loads on the replica
//! show what is left without the verdict, and without any handler.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;

use firebreak::cli::commands::demo::client::Client;
use serde_json::json;

use crate::benches::startup::create_pods;
use crate::harness::access::write_file;
use crate::harness::ca::TestCa;
use crate::harness::nodes::stateful_set;
use crate::harness::process::Process;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};

const NAMESPACE: &str = "team-3";
const CONNECTIONS: usize = 16;
const BATCHES: usize = 15;

/// Makes `wrk` post its body, and fail unless every response has the `expected` status, and every review is allowed.
const SCRIPT: &str = r#"
wrk.method = "POST"
wrk.headers["Content-Type"] = "application/json"
function response(status, headers, body)
  local is_denied = status == 200 and not body:find('"allowed":true', 1, true)
  if status ~= expected or is_denied then io.stderr:write(body) os.exit(1) end
end
"#;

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
    let client = Client::new(&ca.pem()).expect("the CA is valid");
    for url in [&own_url, &opa_url] {
        until("the server gives the right verdicts", || check_verdicts(cluster, &client, url));
    }

    let chaos = String::from_utf8(review("1", "5m")).expect("JSON is UTF-8");
    let unknown = chaos.replace("chaos-mesh.org", "example.com").replace("PodChaos", "Example");
    let load = |name, url: &str, body: &str, status: u16| {
        let script = format!("wrk.body = [==[{body}]==]\nexpected = {status}{SCRIPT}");
        let script = write_file(cluster.dir(), &format!("{name}.lua"), script);
        Load { name, url: url.to_owned(), script }
    };
    println!("{pods} pods, {CONNECTIONS} connections");
    print_rates(&[
        load("OPA", &opa_url, &chaos, 200),
        load("firebreak", &own_url, &chaos, 200),
        load("firebreak, a kind that it does not judge", &own_url, &unknown, 200),
        // A path without a route goes through TLS, HTTP and the middleware to a handler that does nothing.
        load("firebreak, an empty handler", &format!("{own_url}/nothing"), &chaos, 404),
    ]);
    println!("server | resident memory | of that, pages of the binary");
    for (name, process) in [("OPA", &opa), ("firebreak", &replica.process)] {
        let [resident, mapped] = ["VmRSS:", "RssFile:"]
            .map(|field| process.status_kib(field).expect("/proc has memory") * 1024 / 1_000_000);
        println!("{name} | {resident} MB | {mapped} MB");
    }
}

/// The requests that `wrk` sends to one server.
struct Load {
    name: &'static str,
    url: String,
    script: PathBuf,
}

/// Prints the median rate of each load, and its ratio to the first load of the same round.
fn print_rates(loads: &[Load]) {
    let send_round = || loads.iter().map(send_batch).collect::<Vec<f64>>();
    // The first round only warms the servers up.
    send_round();
    let rounds = [(); BATCHES].map(|()| send_round());
    println!("load | requests per second | compared with {}", loads[0].name);
    for (index, load) in loads.iter().enumerate() {
        let mut rates = rounds.each_ref().map(|round| round[index]);
        let mut ratios = rounds.each_ref().map(|round| round[index] / round[0]);
        rates.sort_by(f64::total_cmp);
        ratios.sort_by(f64::total_cmp);
        let [low, median, high] = [0, BATCHES / 2, BATCHES - 1].map(|at| ratios[at]);
        println!("{} | {:.0} | {median:.1} ({low:.1} to {high:.1})", load.name, rates[BATCHES / 2]);
    }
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

/// Sends reviews for a second, and returns their rate.
fn send_batch(load: &Load) -> f64 {
    let output = Command::new("wrk")
        .args(["--threads=1", "--duration=1s", &format!("--connections={CONNECTIONS}"), "--script"])
        .arg(&load.script)
        .arg(&load.url)
        .output()
        .expect("wrk is installed");
    let text = String::from_utf8_lossy(&output.stdout);
    let rate =
        text.lines().find_map(|line| line.strip_prefix("Requests/sec:")?.trim().parse().ok());
    rate.unwrap_or_else(|| panic!("{output:?}"))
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
