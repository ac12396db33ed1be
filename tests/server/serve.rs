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
use firebreak::telemetry::metrics::metrics;
use firebreak::webhook::listener::{Bounds, Listener, Phase};
use firebreak::webhook::middleware::{Front, LARGEST_BODY, before};
use serde_json::Value;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::{Notify, Semaphore, watch};
use tokio::time::timeout;

use crate::server::metrics::counted;
use crate::support::caller::{Authority, Caller, Issued};
use crate::support::command::{Folder, program};

const LONG: Duration = Duration::from_mins(2);
const SHORT: Duration = Duration::from_millis(50);

/// A plain HTTP server with the webhook middleware.
struct Open {
    address: SocketAddr,
    front: Arc<Front>,
    phase: watch::Sender<Phase>,
    ended: tokio::task::JoinHandle<anyhow::Result<()>>,
}

fn open(routes: Router, places: usize) -> Open {
    open_with(routes, places, Bounds::default())
}

fn open_with(routes: Router, places: usize, bounds: Bounds) -> Open {
    let listener = Listener::bind("127.0.0.1:0", None, bounds).unwrap();
    let address = listener.address().unwrap();
    let (phase, phases) = watch::channel(Phase::Serving);
    let front = Arc::new(Front::with_places(Vec::new(), phases.clone(), places));
    let routes = before(Arc::clone(&front), routes);
    let ended = tokio::spawn(listener.serve(routes, phases, LONG));
    Open {
        address,
        front,
        phase,
        ended,
    }
}

/// Sends a raw request and reads until the server closes the connection.
async fn talk(address: SocketAddr, text: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    answer
}

/// Posts an empty body and returns the response.
async fn ask(address: SocketAddr, path: &str) -> String {
    let head = "HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
    talk(address, &format!("POST {path} {head}")).await
}

#[tokio::test]
async fn an_answer_that_would_be_late_says_so_in_time() {
    let routes = Router::new().route("/", post(std::future::pending::<()>));
    let open = open(routes, 10);
    let answer = ask(open.address, "/?timeout=60ms").await;
    assert!(answer.starts_with("HTTP/1.1 500 "), "{answer}");
    let why = "firebreak: no verdict within the webhook timeout of 60ms\n";
    assert!(answer.ends_with(why), "{answer}");
    assert_eq!(open.front.refusals.late.load(Ordering::Relaxed), 1);
    let late = "firebreak_admission_unanswered_total{reason=\"Late\"}";
    assert!(counted(&metrics().page(), late) >= 1.0);
}

#[tokio::test]
async fn a_body_that_does_not_come_is_not_waited_for() {
    let open = open(Router::new().route("/", post(async || "answered")), 10);
    let head = "POST /?timeout=60ms HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        content-length: 5\r\n\r\n123";
    let answer = talk(open.address, head).await;
    assert!(answer.starts_with("HTTP/1.1 500 "), "{answer}");
}

#[tokio::test]
async fn a_header_that_does_not_come_is_not_waited_for() {
    let bounds = Bounds {
        header: SHORT,
        ..Bounds::default()
    };
    let routes = Router::new().route("/", post(async || "answered"));
    let open = open_with(routes, 10, bounds);
    assert_eq!(talk(open.address, "POST / HTTP/1.1\r\nhost: ").await, "");
}

#[tokio::test]
async fn one_address_cannot_have_all_connections() {
    let bounds = Bounds {
        of_one: 2,
        ..Bounds::default()
    };
    let listener = Listener::bind("127.0.0.1:0", None, bounds).unwrap();
    let address = listener.address().unwrap();
    let (_serving, phases) = watch::channel(Phase::Serving);
    let routes = Router::new().route("/", post(async || "answered"));
    tokio::spawn(listener.serve(routes, phases, LONG));
    let mut first = TcpStream::connect(address).await.unwrap();
    let _second = TcpStream::connect(address).await.unwrap();
    let mut third = TcpStream::connect(address).await.unwrap();
    // The third connection is closed before it sends a request.
    let read = timeout(LONG, third.read(&mut [0; 8])).await.unwrap();
    assert_eq!(read.unwrap(), 0);
    let head = "POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
    first.write_all(head.as_bytes()).await.unwrap();
    let mut answer = String::new();
    first.read_to_string(&mut answer).await.unwrap();
    assert!(answer.ends_with("answered"), "{answer}");
}

async fn length(body: Bytes) -> String {
    body.len().to_string()
}

#[tokio::test]
async fn of_a_body_that_is_too_large_no_more_is_kept_than_tells_that() {
    let routes = Router::new().route("/", post(length));
    let open = open(routes.layer(DefaultBodyLimit::disable()), 10);
    for more in [0, 1, 100_000] {
        let body = " ".repeat(LARGEST_BODY + more);
        let head = "POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: ";
        let answer = talk(open.address, &format!("{head}{}\r\n\r\n{body}", body.len())).await;
        let kept = LARGEST_BODY + more.min(1);
        assert!(answer.ends_with(&format!("\r\n\r\n{kept}")), "{answer}");
    }
}

#[tokio::test]
async fn beyond_so_many_bytes_at_a_time_bodies_wait_for_each_other() {
    let (begun, go) = (Arc::new(Semaphore::new(0)), Arc::new(Semaphore::new(0)));
    let (tell, wait) = (Arc::clone(&begun), Arc::clone(&go));
    let slow = async move || {
        tell.add_permits(1);
        wait.acquire().await.unwrap().forget();
        "answered"
    };
    let open = open(Router::new().route("/", post(slow)), 10);
    let address = open.address;
    let large = (0..3).map(|_| {
        let body = " ".repeat(LARGEST_BODY);
        let head =
            "POST /?timeout=30s HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: ";
        let text = format!("{head}{}\r\n\r\n{body}", body.len());
        tokio::spawn(async move { talk(address, &text).await })
    });
    let large: Vec<_> = large.collect();
    begun.acquire_many(3).await.unwrap().forget();
    // A body of unknown length counts as one of maximum size.
    let unsaid = "POST /?timeout=60ms HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        transfer-encoding: chunked\r\n\r\n0\r\n\r\n";
    let answer = talk(address, unsaid).await;
    assert!(answer.starts_with("HTTP/1.1 500 "), "{answer}");
    assert_eq!(begun.available_permits(), 0);
    go.add_permits(4);
    for answer in large {
        assert!(answer.await.unwrap().ends_with("answered"));
    }
    assert!(ask(address, "/").await.ends_with("answered"));
}

#[tokio::test]
async fn beyond_so_many_at_a_time_others_are_asked_to_come_again() {
    let (begun, go) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
    let (tell, wait) = (Arc::clone(&begun), Arc::clone(&go));
    let slow = async move || {
        tell.notify_one();
        wait.notified().await;
        "answered"
    };
    let open = open(Router::new().route("/", post(slow)), 1);
    let first = tokio::spawn(async move { ask(open.address, "/").await });
    begun.notified().await;
    let second = ask(open.address, "/").await;
    assert!(second.starts_with("HTTP/1.1 429 "), "{second}");
    assert!(second.contains("retry-after: 1\r\n"), "{second}");
    go.notify_one();
    assert!(first.await.unwrap().ends_with("answered"));
    go.notify_one();
    assert!(ask(open.address, "/").await.ends_with("answered"));
}

#[tokio::test]
async fn a_failure_ends_its_request_alone() {
    let fail = async || -> &'static str { panic!("intentional panic") };
    let routes = Router::new().route("/fail", post(fail));
    let open = open(routes.route("/", post(async || "answered")), 10);
    let answer = ask(open.address, "/fail").await;
    assert!(answer.starts_with("HTTP/1.1 500 "), "{answer}");
    assert!(!answer.contains("intentional panic"), "{answer}");
    assert!(ask(open.address, "/").await.ends_with("answered"));
    assert_eq!(open.front.refusals.panics.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn what_is_under_way_is_finished_and_nothing_is_begun() {
    let (begun, go) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
    let (tell, wait) = (Arc::clone(&begun), Arc::clone(&go));
    let slow = async move || {
        tell.notify_one();
        wait.notified().await;
        "answered"
    };
    let routes = Router::new().route("/slow", post(slow));
    let open = open(routes.route("/", post(async || "answered")), 10);
    let address = open.address;
    let under_way = tokio::spawn(async move { ask(address, "/slow").await });
    begun.notified().await;
    open.phase.send_replace(Phase::Leaving);
    let head = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 0\r\n\r\n";
    let answer = talk(address, head).await;
    assert!(answer.contains("connection: close\r\n"), "{answer}");
    // This client connects before the listener closes, and sends its request afterwards.
    let mut idle = TcpStream::connect(address).await.unwrap();
    open.phase.send_replace(Phase::Closing);
    idle.write_all(head.as_bytes()).await.unwrap();
    let mut answer = String::new();
    idle.read_to_string(&mut answer).await.unwrap();
    assert!(answer.ends_with("answered"), "{answer}");
    go.notify_one();
    assert!(under_way.await.unwrap().ends_with("answered"));
    open.ended.await.unwrap().unwrap();
    assert!(TcpStream::connect(address).await.is_err());
}

/// Kubeconfig for an unreachable API server.
const NOWHERE: &str = "\
apiVersion: v1
kind: Config
current-context: nowhere
contexts: [{name: nowhere, context: {cluster: nowhere, user: nobody}}]
clusters: [{name: nowhere, cluster: {server: 'https://127.0.0.1:1'}}]
users: [{name: nobody, user: {token: none}}]
";

/// A `firebreak serve` process, killed on drop.
struct Serving {
    child: Child,
    log: BufReader<std::process::ChildStderr>,
    addresses: [SocketAddr; 2],
    read: String,
    /// Log lines that were read while waiting for another one, since their order is not
    /// deterministic.
    passed: Vec<Value>,
}

impl Serving {
    /// Starts the server on free ports, with `tls.crt` and `tls.key` from `dir`.
    fn start(folder: &Folder, arguments: &[&str]) -> Self {
        folder.add("kubeconfig", NOWHERE);
        let fixed = [
            "serve",
            "--kubeconfig=kubeconfig",
            "--listen=127.0.0.1:0",
            "--ops=127.0.0.1:0",
            "--certificates-mode=Files",
            "--certificates-certificate=tls.crt",
            "--certificates-key=tls.key",
        ];
        let mut child = program(&[&fixed, arguments].concat())
            .current_dir(folder.path())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let log = BufReader::new(child.stderr.take().unwrap());
        let mut serving = Self {
            child,
            log,
            addresses: [SocketAddr::from(([127, 0, 0, 1], 0)); 2],
            read: String::new(),
            passed: Vec::new(),
        };
        let line = serving.line("listening for webhook and ops requests");
        serving.addresses =
            ["webhook", "ops"].map(|name| line[name].as_str().unwrap().parse().unwrap());
        serving
    }

    /// Waits for and returns the first log line with this message that has not been returned yet.
    fn line(&mut self, message: &str) -> Value {
        let mut passed = self.passed.iter();
        if let Some(at) = passed.position(|line| line["message"] == message) {
            return self.passed.remove(at);
        }
        loop {
            let mut line = String::new();
            let length = self.log.read_line(&mut line).unwrap();
            assert!(length > 0, "no \"{message}\" in\n{}", self.read);
            self.read.push_str(&line);
            let line: Value = serde_json::from_str(&line).unwrap();
            if line["message"] == message {
                return line;
            }
            self.passed.push(line);
        }
    }

    fn signal(&self, name: &str) {
        let id = self.child.id().to_string();
        let sent = Command::new("kill").args([name, &id]).status().unwrap();
        assert!(sent.success());
    }

    /// Waits for the process to exit, and returns its exit code and complete log.
    fn end(mut self) -> (Option<i32>, String) {
        self.log.read_to_string(&mut self.read).unwrap();
        let code = self.child.wait().unwrap().code();
        (code, std::mem::take(&mut self.read))
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn folder(issued: &Issued) -> Folder {
    Folder::with(&[("tls.crt", &issued.certificate), ("tls.key", &issued.key)])
}

async fn probe(address: SocketAddr, path: &str) -> String {
    talk(
        address,
        &format!("GET {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n"),
    )
    .await
}

/// Returns an AdmissionReview for the creation of a chaos object.
fn review() -> String {
    let object = r#"{"apiVersion":"chaos-mesh.org/v1alpha1","kind":"PodChaos","metadata":{"name":"a","namespace":"n"},"spec":{"action":"pod-kill","mode":"one","selector":{}}}"#;
    format!(
        r#"{{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{{"uid":"a-uid","kind":{{"group":"chaos-mesh.org","version":"v1alpha1","kind":"PodChaos"}},"operation":"CREATE","namespace":"n","userInfo":{{"username":"engineer"}},"object":{object}}}}}"#
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_is_lost_when_it_ends() {
    let authority = Authority::new("test");
    let folder = folder(&authority.issue("localhost"));
    let mut serving = Serving::start(&folder, &["--drain-delay=15s", "--drain-timeout=30s"]);
    serving.line("loaded serving certificate");
    let [webhook, ops] = serving.addresses;
    let (gone, answered) = (
        Arc::new(AtomicBool::new(false)),
        Arc::new(AtomicUsize::new(0)),
    );
    let load = (0..4).map(|number| {
        let caller = Caller::of(&authority.pem());
        let caller = if number < 2 {
            caller
        } else {
            caller.with_http2()
        };
        let (gone, answered) = (Arc::clone(&gone), Arc::clone(&answered));
        tokio::spawn(async move {
            while !gone.load(Ordering::Relaxed) {
                let (status, body) = caller.post(webhook, "/validate", review()).await.unwrap();
                assert_eq!(status, StatusCode::OK, "{body}");
                assert!(
                    body.contains("the cluster has not been listed yet"),
                    "{body}"
                );
                answered.fetch_add(1, Ordering::Relaxed);
            }
        })
    });
    let load: Vec<_> = load.collect();
    let (status, _) = Caller::of(&authority.pem())
        .post(webhook, "/validate", review())
        .await
        .unwrap();
    assert_eq!(status, StatusCode::OK);
    serving.signal("-TERM");
    serving.line("shutting down server");
    let ready = probe(ops, "/readyz").await;
    assert!(ready.starts_with("HTTP/1.1 503 "), "{ready}");
    assert!(ready.contains("- shutting down\n"), "{ready}");
    // The endpoint is removed and clients move to other replicas, while new connections are still
    // accepted.
    let before = answered.load(Ordering::Relaxed);
    let enough = async {
        while answered.load(Ordering::Relaxed) < before + 20 {
            tokio::task::yield_now().await;
        }
    };
    timeout(LONG, enough).await.unwrap();
    gone.store(true, Ordering::Relaxed);
    for caller in load {
        caller.await.unwrap();
    }
    let (code, log) = serving.end();
    assert_eq!(code, Some(0), "{log}");
    assert!(
        log.contains("\"message\":\"server shutdown complete\""),
        "{log}"
    );
}

#[tokio::test]
async fn it_lives_without_a_certificate_and_says_what_is_missing() {
    let folder = Folder::with(&[]);
    let mut serving = Serving::start(&folder, &[]);
    serving.line("failed to load certificate file");
    let [_, ops] = serving.addresses;
    assert!(probe(ops, "/healthz").await.starts_with("HTTP/1.1 200 "));
    let ready = probe(ops, "/readyz").await;
    assert!(ready.starts_with("HTTP/1.1 503 "), "{ready}");
    assert!(ready.contains("- certificate: tls.crt: "), "{ready}");
    assert!(
        ready.contains("- the cluster has not been listed yet\n"),
        "{ready}"
    );
}

#[tokio::test]
async fn its_metrics_tell_of_itself_and_of_what_it_has_answered() {
    let authority = Authority::new("test");
    let folder = folder(&authority.issue("localhost"));
    let mut serving = Serving::start(&folder, &[]);
    serving.line("loaded serving certificate");
    let [webhook, ops] = serving.addresses;
    let caller = Caller::of(&authority.pem());
    let posted = caller.post(webhook, "/validate", review()).await.unwrap();
    assert_eq!(posted.0, StatusCode::OK);
    let posted = caller.post(webhook, "/validate", "{}".to_owned());
    assert_eq!(posted.await.unwrap().0, StatusCode::BAD_REQUEST);
    let page = probe(ops, "/metrics").await;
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
        assert!(
            page.lines().any(|it| it.starts_with(start)),
            "{start}\n{page}"
        );
    }
    assert!(page.contains(&format!("version=\"{version}\"")), "{page}");
    let asked = "GET /metrics HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\
        accept: application/openmetrics-text;version=1.0.0,text/plain;q=0.5\r\n\r\n";
    let page = talk(ops, asked).await;
    assert!(
        page.contains("application/openmetrics-text; version=1.0.0") && page.ends_with("# EOF\n")
    );
}

#[test]
fn a_port_that_is_taken_ends_it_with_the_reason() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap().to_string();
    let listen = format!("--listen={address}");
    let arguments = [
        "serve",
        "--kubeconfig=kubeconfig",
        &listen,
        "--ops=127.0.0.1:0",
    ];
    let ended = Folder::with(&[("kubeconfig", NOWHERE)]).run(&arguments);
    assert_eq!(ended.code, Some(2));
    let why = format!("firebreak: listen: failed to listen on {address}: ");
    assert!(ended.err.starts_with(&why), "{}", ended.err);
}

#[test]
fn a_second_signal_ends_it_at_once() {
    let folder = Folder::with(&[]);
    let mut serving = Serving::start(&folder, &["--drain-delay=1h"]);
    serving.signal("-TERM");
    serving.line("shutting down server");
    serving.signal("-INT");
    let mut rest = String::new();
    serving.log.read_to_string(&mut rest).unwrap();
    assert!(
        rest.contains("shutdown aborted by a second signal (SIGINT)"),
        "{rest}"
    );
    assert_eq!(serving.child.wait().unwrap().code(), Some(2));
}

#[tokio::test]
async fn a_verdict_is_one_line_without_the_object_and_keys_are_never_logged() {
    let authority = Authority::new("test");
    let issued = authority.issue("localhost");
    let folder = folder(&issued);
    let mut serving = Serving::start(&folder, &["--log-level=trace", "--drain-delay=0s"]);
    serving.line("loaded serving certificate");
    let [webhook, _] = serving.addresses;
    let caller = Caller::of(&authority.pem());
    caller.post(webhook, "/validate", review()).await.unwrap();
    let line = serving.line("returned verdict for admission request");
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
    folder.add("tls.crt", &issued.key);
    serving.line("failed to load certificate file");
    serving.signal("-TERM");
    let (code, log) = serving.end();
    assert_eq!(code, Some(0));
    assert!(!log.contains("pod-kill"), "{log}");
    for line in issued.key.lines().filter(|line| !line.starts_with('-')) {
        assert!(!log.contains(line), "{log}");
    }
}
