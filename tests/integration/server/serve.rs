//! The server process: request limits, startup, and graceful shutdown without losing requests.

use std::io::{BufRead as _, BufReader, Read as _};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::extract::DefaultBodyLimit;
use axum::http::StatusCode;
use axum::routing::post;
use firebreak::cluster::telemetry::metrics::metrics;
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::webhook::middleware::{MAX_BODY_BYTES, Middleware, with_middleware};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::{Notify, Semaphore, watch};
use tokio::time::timeout;

use crate::cluster::metrics::metric_value;
use crate::server::webhook::record::denied_review;
use crate::support::command::{TempDir, firebreak_command};
use crate::support::fake_api::kubeconfig;
use crate::support::objects::{blast_radius_policy, namespace, resource};
use crate::support::read_only::write_discarding_api;
use crate::support::shop::assert_output;
use crate::support::tls_client::{CertAndKey, TestCa, TlsClient};
use crate::support::world::World;

const LONG_TIMEOUT: Duration = Duration::from_mins(2);
const SHORT_TIMEOUT: Duration = Duration::from_millis(50);

/// A plain HTTP server with the webhook middleware.
struct TestServer {
    address: SocketAddr,
    middleware: Arc<Middleware>,
    phase: watch::Sender<ListenerPhase>,
    task: tokio::task::JoinHandle<anyhow::Result<()>>,
}

fn start_server(routes: Router, max_in_flight: usize) -> TestServer {
    start_server_with(routes, max_in_flight, ConnectionLimits::default())
}

fn start_server_with(routes: Router, max_in_flight: usize, limits: ConnectionLimits) -> TestServer {
    let listener = Listener::bind("127.0.0.1:0", None, limits).unwrap();
    let address = listener.address().unwrap();
    let (phase, phases) = watch::channel(ListenerPhase::Serving);
    let middleware =
        Arc::new(Middleware::with_max_in_flight(Vec::new(), phases.clone(), max_in_flight));
    let routes = with_middleware(Arc::clone(&middleware), routes);
    let task = tokio::spawn(listener.serve(routes, phases, LONG_TIMEOUT));
    TestServer { address, middleware, phase, task }
}

/// Sends a raw request and reads until the server closes the connection.
async fn send_raw(address: SocketAddr, text: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).await.unwrap();
    response
}

/// Posts an empty body and returns the response.
async fn post_empty(address: SocketAddr, path: &str) -> String {
    let head = "HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
    send_raw(address, &format!("POST {path} {head}")).await
}

#[tokio::test]
async fn slow_handler_gets_an_error_response_before_the_timeout() {
    let routes = Router::new().route("/", post(std::future::pending::<()>));
    let server = start_server(routes, 10);
    let response = post_empty(server.address, "/?timeout=60ms").await;
    assert!(response.starts_with("HTTP/1.1 500 "), "{response}");
    let expected = "firebreak: no verdict within the webhook timeout of 60ms\n";
    assert!(response.ends_with(expected), "{response}");
    assert_eq!(server.middleware.refusals.late.load(Ordering::Relaxed), 1);
    let late = "firebreak_admission_unanswered_total{reason=\"Late\"}";
    assert!(metric_value(&metrics().encode(), late) >= 1.0);
}

#[tokio::test]
async fn incomplete_body_times_out() {
    let server = start_server(Router::new().route("/", post(async || "answered")), 10);
    let head = "POST /?timeout=60ms HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        content-length: 5\r\n\r\n123";
    let response = send_raw(server.address, head).await;
    assert!(response.starts_with("HTTP/1.1 500 "), "{response}");
}

#[tokio::test]
async fn incomplete_header_times_out() {
    let limits = ConnectionLimits { header: SHORT_TIMEOUT, ..ConnectionLimits::default() };
    let routes = Router::new().route("/", post(async || "answered"));
    let server = start_server_with(routes, 10, limits);
    assert_eq!(send_raw(server.address, "POST / HTTP/1.1\r\nhost: ").await, "");
}

#[tokio::test]
async fn connections_are_limited_per_ip_address() {
    let limits = ConnectionLimits { of_one: 2, ..ConnectionLimits::default() };
    let listener = Listener::bind("127.0.0.1:0", None, limits).unwrap();
    let address = listener.address().unwrap();
    let (_serving, phases) = watch::channel(ListenerPhase::Serving);
    let routes = Router::new().route("/", post(async || "answered"));
    tokio::spawn(listener.serve(routes, phases, LONG_TIMEOUT));
    let mut first = TcpStream::connect(address).await.unwrap();
    let _second = TcpStream::connect(address).await.unwrap();
    let mut third = TcpStream::connect(address).await.unwrap();
    // The third connection is closed before it sends a request.
    let read = timeout(LONG_TIMEOUT, third.read(&mut [0; 8])).await.unwrap();
    assert_eq!(read.unwrap(), 0);
    let head = "POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
    first.write_all(head.as_bytes()).await.unwrap();
    let mut response = String::new();
    first.read_to_string(&mut response).await.unwrap();
    assert!(response.ends_with("answered"), "{response}");
}

async fn body_length(body: Bytes) -> String {
    body.len().to_string()
}

#[tokio::test]
async fn oversized_body_is_truncated_one_byte_past_the_limit() {
    let routes = Router::new().route("/", post(body_length));
    let server = start_server(routes.layer(DefaultBodyLimit::disable()), 10);
    for excess in [0, 1, 100_000] {
        let body = " ".repeat(MAX_BODY_BYTES + excess);
        let head = "POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: ";
        let response =
            send_raw(server.address, &format!("{head}{}\r\n\r\n{body}", body.len())).await;
        let buffered = MAX_BODY_BYTES + excess.min(1);
        assert!(response.ends_with(&format!("\r\n\r\n{buffered}")), "{response}");
    }
}

#[tokio::test]
async fn bodies_wait_when_the_memory_budget_is_exhausted() {
    let started = Arc::new(Semaphore::new(0));
    let release = Arc::new(Semaphore::new(0));
    let started_tx = Arc::clone(&started);
    let release_rx = Arc::clone(&release);
    let slow = async move || {
        started_tx.add_permits(1);
        release_rx.acquire().await.unwrap().forget();
        "answered"
    };
    let server = start_server(Router::new().route("/", post(slow)), 10);
    let address = server.address;
    let large = (0..3).map(|_| {
        let body = " ".repeat(MAX_BODY_BYTES);
        let head =
            "POST /?timeout=30s HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: ";
        let text = format!("{head}{}\r\n\r\n{body}", body.len());
        tokio::spawn(async move { send_raw(address, &text).await })
    });
    let large: Vec<_> = large.collect();
    started.acquire_many(3).await.unwrap().forget();
    // A body of unknown length counts as one of maximum size.
    let chunked = "POST /?timeout=60ms HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        transfer-encoding: chunked\r\n\r\n0\r\n\r\n";
    let response = send_raw(address, chunked).await;
    assert!(response.starts_with("HTTP/1.1 500 "), "{response}");
    assert_eq!(started.available_permits(), 0);
    release.add_permits(4);
    for response in large {
        assert!(response.await.unwrap().ends_with("answered"));
    }
    assert!(post_empty(address, "/").await.ends_with("answered"));
}

#[tokio::test]
async fn requests_over_the_in_flight_limit_get_429() {
    let started = Arc::new(Notify::new());
    let release = Arc::new(Notify::new());
    let started_tx = Arc::clone(&started);
    let release_rx = Arc::clone(&release);
    let slow = async move || {
        started_tx.notify_one();
        release_rx.notified().await;
        "answered"
    };
    let server = start_server(Router::new().route("/", post(slow)), 1);
    let first = tokio::spawn(async move { post_empty(server.address, "/").await });
    started.notified().await;
    let second = post_empty(server.address, "/").await;
    assert!(second.starts_with("HTTP/1.1 429 "), "{second}");
    assert!(second.contains("retry-after: 1\r\n"), "{second}");
    release.notify_one();
    assert!(first.await.unwrap().ends_with("answered"));
    release.notify_one();
    assert!(post_empty(server.address, "/").await.ends_with("answered"));
}

#[tokio::test]
async fn handler_panic_fails_only_its_request() {
    let fail = async || -> &'static str { panic!("intentional panic") };
    let routes = Router::new().route("/fail", post(fail));
    let server = start_server(routes.route("/", post(async || "answered")), 10);
    let response = post_empty(server.address, "/fail").await;
    assert!(response.starts_with("HTTP/1.1 500 "), "{response}");
    assert!(!response.contains("intentional panic"), "{response}");
    assert!(post_empty(server.address, "/").await.ends_with("answered"));
    assert_eq!(server.middleware.refusals.panics.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn shutdown_drains_requests_and_refuses_new_connections() {
    let started = Arc::new(Notify::new());
    let release = Arc::new(Notify::new());
    let started_tx = Arc::clone(&started);
    let release_rx = Arc::clone(&release);
    let slow = async move || {
        started_tx.notify_one();
        release_rx.notified().await;
        "answered"
    };
    let routes = Router::new().route("/slow", post(slow));
    let server = start_server(routes.route("/", post(async || "answered")), 10);
    let address = server.address;
    let in_flight = tokio::spawn(async move { post_empty(address, "/slow").await });
    started.notified().await;
    server.phase.send_replace(ListenerPhase::Leaving);
    let head = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 0\r\n\r\n";
    let response = send_raw(address, head).await;
    assert!(response.contains("connection: close\r\n"), "{response}");
    // This client connects before the listener closes, and sends its request afterwards.
    let mut idle = TcpStream::connect(address).await.unwrap();
    server.phase.send_replace(ListenerPhase::Closing);
    idle.write_all(head.as_bytes()).await.unwrap();
    let mut response = String::new();
    idle.read_to_string(&mut response).await.unwrap();
    assert!(response.ends_with("answered"), "{response}");
    release.notify_one();
    assert!(in_flight.await.unwrap().ends_with("answered"));
    server.task.await.unwrap().unwrap();
    assert!(TcpStream::connect(address).await.is_err());
}

/// Kubeconfig for an unreachable API server.
const UNREACHABLE_KUBECONFIG: &str = "\
apiVersion: v1
kind: Config
current-context: nowhere
contexts: [{name: nowhere, context: {cluster: nowhere, user: test}}]
clusters: [{name: nowhere, cluster: {server: 'https://127.0.0.1:1'}}]
users: [{name: test, user: {token: none}}]
";

/// A `firebreak serve` process, killed on drop.
pub(crate) struct ServerProcess {
    child: Child,
    log: BufReader<std::process::ChildStderr>,
    addresses: [SocketAddr; 2],
    full_log: String,
    /// Log lines that were read while waiting for another one, since their order is not
    /// deterministic.
    skipped: Vec<Value>,
}

impl ServerProcess {
    /// Starts the server on free ports, with `tls.crt` and `tls.key` from `dir`.
    fn start(dir: &TempDir, arguments: &[&str]) -> Self {
        Self::with_kubeconfig(dir, UNREACHABLE_KUBECONFIG, arguments)
    }

    pub(crate) async fn metrics(&self) -> String {
        probe(self.addresses[1], "/metrics").await
    }

    pub(crate) fn with_kubeconfig(dir: &TempDir, kubeconfig: &str, arguments: &[&str]) -> Self {
        dir.add("kubeconfig", kubeconfig);
        let fixed = [
            "serve",
            "--kubeconfig=kubeconfig",
            "--listen=127.0.0.1:0",
            "--ops=127.0.0.1:0",
            "--certificates-mode=Files",
            "--certificates-certificate=tls.crt",
            "--certificates-key=tls.key",
        ];
        let mut child = firebreak_command(&[&fixed, arguments].concat())
            .current_dir(dir.path())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let log = BufReader::new(child.stderr.take().unwrap());
        let mut server = Self {
            child,
            log,
            addresses: [SocketAddr::from(([127, 0, 0, 1], 0)); 2],
            full_log: String::new(),
            skipped: Vec::new(),
        };
        let line = server.wait_for_log("listening for webhook and ops requests");
        server.addresses =
            ["webhook", "ops"].map(|name| line[name].as_str().unwrap().parse().unwrap());
        server
    }

    /// Waits for and returns the first log line with this message that has not been returned yet.
    fn wait_for_log(&mut self, message: &str) -> Value {
        let mut skipped = self.skipped.iter();
        if let Some(index) = skipped.position(|line| line["message"] == message) {
            return self.skipped.remove(index);
        }
        loop {
            let mut line = String::new();
            let length = self.log.read_line(&mut line).unwrap();
            assert!(length > 0, "no \"{message}\" in\n{}", self.full_log);
            self.full_log.push_str(&line);
            let line: Value = serde_json::from_str(&line).unwrap();
            if line["message"] == message {
                return line;
            }
            self.skipped.push(line);
        }
    }

    fn signal(&self, name: &str) {
        let id = self.child.id().to_string();
        let sent = Command::new("kill").args([name, &id]).status().unwrap();
        assert!(sent.success());
    }

    /// Waits for the process to exit, and returns its exit code and complete log.
    fn wait_for_exit(mut self) -> (Option<i32>, String) {
        self.log.read_to_string(&mut self.full_log).unwrap();
        let code = self.child.wait().unwrap().code();
        (code, std::mem::take(&mut self.full_log))
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn cert_dir(issued: &CertAndKey) -> TempDir {
    TempDir::with(&[("tls.crt", &issued.certificate), ("tls.key", &issued.key)])
}

async fn probe(address: SocketAddr, path: &str) -> String {
    send_raw(address, &format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n")).await
}

/// Returns an AdmissionReview for the creation of a chaos object.
fn review() -> String {
    let object = r#"{"apiVersion":"chaos-mesh.org/v1alpha1","kind":"PodChaos","metadata":{"name":"a","namespace":"n"},"spec":{"action":"pod-kill","mode":"one","selector":{}}}"#;
    format!(
        r#"{{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{{"uid":"a-uid","kind":{{"group":"chaos-mesh.org","version":"v1alpha1","kind":"PodChaos"}},"operation":"CREATE","namespace":"n","userInfo":{{"username":"engineer"}},"object":{object}}}}}"#
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_is_lost_during_shutdown() {
    let ca = TestCa::new("test");
    let dir = cert_dir(&ca.issue("localhost"));
    let mut server = ServerProcess::start(&dir, &["--drain-delay=15s", "--drain-timeout=30s"]);
    server.wait_for_log("loaded serving certificate");
    let [webhook, ops] = server.addresses;
    let stop = Arc::new(AtomicBool::new(false));
    let responses = Arc::new(AtomicUsize::new(0));
    let load = (0..4).map(|number| {
        let caller = TlsClient::trusting(&ca.pem());
        let caller = if number < 2 { caller } else { caller.with_http2() };
        let stop = Arc::clone(&stop);
        let responses = Arc::clone(&responses);
        tokio::spawn(async move {
            while !stop.load(Ordering::Relaxed) {
                let (status, body) = caller.post(webhook, "/validate", review()).await.unwrap();
                assert_eq!(status, StatusCode::OK, "{body}");
                assert!(body.contains("the cluster has not been listed yet"), "{body}");
                responses.fetch_add(1, Ordering::Relaxed);
            }
        })
    });
    let load: Vec<_> = load.collect();
    let (status, _) =
        TlsClient::trusting(&ca.pem()).post(webhook, "/validate", review()).await.unwrap();
    assert_eq!(status, StatusCode::OK);
    server.signal("-TERM");
    server.wait_for_log("shutting down server");
    let ready = probe(ops, "/readyz").await;
    assert!(ready.starts_with("HTTP/1.1 503 "), "{ready}");
    assert!(ready.contains("- shutting down\n"), "{ready}");
    // The endpoint is removed and clients move to other replicas, while new connections are still
    // accepted.
    let before = responses.load(Ordering::Relaxed);
    let enough = async {
        while responses.load(Ordering::Relaxed) < before + 20 {
            tokio::task::yield_now().await;
        }
    };
    timeout(LONG_TIMEOUT, enough).await.unwrap();
    stop.store(true, Ordering::Relaxed);
    for caller in load {
        caller.await.unwrap();
    }
    let (code, log) = server.wait_for_exit();
    assert_eq!(code, Some(0), "{log}");
    assert!(log.contains("\"message\":\"server shutdown complete\""), "{log}");
}

#[tokio::test]
async fn server_without_certificate_is_live_but_not_ready() {
    let dir = TempDir::with(&[]);
    let mut server = ServerProcess::start(&dir, &[]);
    server.wait_for_log("failed to load certificate file");
    let [_, ops] = server.addresses;
    assert!(probe(ops, "/healthz").await.starts_with("HTTP/1.1 200 "));
    let ready = probe(ops, "/readyz").await;
    assert!(ready.starts_with("HTTP/1.1 503 "), "{ready}");
    assert!(ready.contains("- certificate: tls.crt: "), "{ready}");
    assert!(ready.contains("- the cluster has not been listed yet\n"), "{ready}");
}

#[tokio::test]
async fn metrics_cover_the_process_and_admission_requests() {
    let ca = TestCa::new("test");
    let dir = cert_dir(&ca.issue("localhost"));
    let mut server = ServerProcess::start(&dir, &[]);
    server.wait_for_log("loaded serving certificate");
    let [webhook, ops] = server.addresses;
    let caller = TlsClient::trusting(&ca.pem());
    let posted = caller.post(webhook, "/validate", review()).await.unwrap();
    assert_eq!(posted.0, StatusCode::OK);
    let posted = caller.post(webhook, "/validate", "{}".to_owned());
    assert_eq!(posted.await.unwrap().0, StatusCode::BAD_REQUEST);
    let exposition = probe(ops, "/metrics").await;
    let version = env!("CARGO_PKG_VERSION");
    for start in [
        "firebreak_build_info{tzdata=\"20",
        "firebreak_leader 0",
        "firebreak_admission_requests_total{decision=\"Deny\",dry_run=\"false\",kind=\"PodChaos\",operation=\"CREATE\"} 1",
        "firebreak_admission_refused_total{webhook=\"validate\"} 1",
        "firebreak_admission_duration_seconds_count{webhook=\"validate\"} 1",
        "firebreak_decision_duration_seconds_count 1",
        "firebreak_webhook_certificate_expiry_timestamp_seconds ",
    ] {
        assert!(exposition.lines().any(|it| it.starts_with(start)), "{start}\n{exposition}");
    }
    assert!(exposition.contains(&format!("version=\"{version}\"")), "{exposition}");
    let request = "GET /metrics HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        accept: application/openmetrics-text;version=1.0.0,text/plain;q=0.5\r\n\r\n";
    let exposition = send_raw(ops, request).await;
    assert!(
        exposition.contains("application/openmetrics-text; version=1.0.0")
            && exposition.ends_with("# EOF\n")
    );
}

#[test]
fn port_in_use_exits_with_an_error() {
    let occupied = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = occupied.local_addr().unwrap().to_string();
    let listen = format!("--listen={address}");
    let arguments = ["serve", "--kubeconfig=kubeconfig", &listen, "--ops=127.0.0.1:0"];
    let output = TempDir::with(&[("kubeconfig", UNREACHABLE_KUBECONFIG)]).run(&arguments);
    assert_eq!(output.code, Some(2));
    let expected = format!("firebreak: listen: failed to listen on {address}: ");
    assert!(output.err.starts_with(&expected), "{}", output.err);
}

#[test]
fn second_signal_exits_immediately() {
    let dir = TempDir::with(&[]);
    let mut server = ServerProcess::start(&dir, &["--drain-delay=1h"]);
    server.signal("-TERM");
    server.wait_for_log("shutting down server");
    server.signal("-INT");
    let mut rest = String::new();
    server.log.read_to_string(&mut rest).unwrap();
    assert!(rest.contains("shutdown aborted by a second signal (SIGINT)"), "{rest}");
    assert_eq!(server.child.wait().unwrap().code(), Some(2));
}

#[tokio::test]
async fn verdict_logs_one_line_and_objects_and_keys_are_never_logged() {
    let ca = TestCa::new("test");
    let issued = ca.issue("localhost");
    let dir = cert_dir(&issued);
    let mut server = ServerProcess::start(&dir, &["--log-level=trace", "--drain-delay=0s"]);
    server.wait_for_log("loaded serving certificate");
    let [webhook, _] = server.addresses;
    let caller = TlsClient::trusting(&ca.pem());
    caller.post(webhook, "/validate", review()).await.unwrap();
    let line = server.wait_for_log("returned verdict for admission request");
    let expected = [
        ("uid", "a-uid"),
        ("kind", "PodChaos"),
        ("namespace", "n"),
        ("name", "a"),
        ("operation", "Create"),
        ("user", "engineer"),
        ("decision", "Deny"),
        ("reasons", "PolicyInvalid"),
    ];
    for (field, value) in expected {
        assert_eq!(line[field], value, "{line}");
    }
    assert_eq!(line["dry_run"], false);
    assert!(line["microseconds"].is_u64(), "{line}");
    // A private key in the certificate file is rejected without being logged.
    dir.add("tls.crt", &issued.key);
    server.wait_for_log("failed to load certificate file");
    server.signal("-TERM");
    let (code, log) = server.wait_for_exit();
    assert_eq!(code, Some(0));
    assert!(!log.contains("pod-kill"), "{log}");
    for line in issued.key.lines().filter(|line| !line.starts_with('-')) {
        assert!(!log.contains(line), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn deletion_of_a_member_that_the_cache_lacks_must_be_retried() {
    let pod = |ordinal: u32| {
        json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"namespace": "db", "name": format!("etcd-{ordinal}"),
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "etcd", "controller": true}]},
        "spec": {"nodeName": "n1"}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let set = json!({"metadata": {"annotations": {"firebreak.dev/database": "etcd"}}, "spec": {"replicas": 3}});
    let policy =
        json!({"drains": {"judgeAs": "Maintenance"}, "limits": {"database": {"quorum": "Keep"}}});
    let api = write_discarding_api(&World::new([
        namespace("db"),
        resource("v1", "Node", "n1", &json!({})),
        resource("apps/v1", "StatefulSet", "db/etcd", &set),
        blast_radius_policy("keep", &policy),
        pod(1),
        pod(2),
    ]));
    let config = kubeconfig(&api.listen().await).to_string();
    let ca = TestCa::new("test");
    let dir = cert_dir(&ca.issue("localhost"));
    let mut server = ServerProcess::with_kubeconfig(&dir, &config, &[]);
    server.wait_for_log("loaded serving certificate");
    let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
        "request": {"uid": "a-uid", "kind": {"group": "", "version": "v1", "kind": "Pod"}, "operation": "DELETE", "dryRun": true,
            "namespace": "db", "name": "etcd-0", "userInfo": {"username": "engineer"}, "oldObject": pod(0)}});
    for expected in ["retry in a few seconds", "\"allowed\":true"] {
        let mut body = String::new();
        let answered = async {
            while !body.contains(expected) {
                tokio::time::sleep(Duration::from_millis(200)).await;
                body = TlsClient::trusting(&ca.pem())
                    .post(server.addresses[0], "/validate", review.to_string())
                    .await
                    .unwrap()
                    .1;
            }
        };
        let result = timeout(LONG_TIMEOUT, answered).await;
        assert!(result.is_ok(), "{expected}: {body}");
        api.put(pod(0));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn server_without_a_stored_policy_denies_by_the_baseline_and_its_recording_replays() {
    let api = write_discarding_api(&World::example());
    api.install_crd("firebreak.dev/v1alpha1", "BlastRadiusPolicy");
    let config = kubeconfig(&api.listen().await).to_string();

    let ca = TestCa::new("test");
    let dir = cert_dir(&ca.issue("localhost"));
    let server = ServerProcess::with_kubeconfig(&dir, &config, &["--record=reviews"]);
    let [webhook, ops] = server.addresses;
    let ready = async {
        while !probe(ops, "/readyz").await.starts_with("HTTP/1.1 200 ") {
            tokio::time::sleep(SHORT_TIMEOUT).await;
        }
    };
    timeout(LONG_TIMEOUT, ready).await.expect("the server becomes ready");

    let caller = TlsClient::trusting(&ca.pem());
    let (_, body) = caller.post(webhook, "/validate", denied_review().to_string()).await.unwrap();
    for expected in ["\"allowed\":false", "QuorumLost", "baseline"] {
        assert!(body.contains(expected), "{expected}: {body}");
    }

    // The recording is written after the response.
    let is_recorded = || {
        let mut files = std::fs::read_dir(dir.path().join("reviews")).into_iter().flatten();
        files.any(|file| file.unwrap().path().extension().is_some_and(|ending| ending == "json"))
    };
    let recorded = async {
        while !is_recorded() {
            tokio::time::sleep(SHORT_TIMEOUT).await;
        }
    };
    timeout(LONG_TIMEOUT, recorded).await.expect("the review is recorded");

    assert_output(&dir.run(&["replay", "reviews"]), 0, &["1 recorded: 1 unchanged, 0 changed\n"]);
}
