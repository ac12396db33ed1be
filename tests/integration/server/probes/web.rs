//! HTTP, TCP and Prometheus probes.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::http::{HeaderMap, StatusCode};
use firebreak::api::experiment::status::CheckOutcome;
use firebreak::cluster::tls::EphemeralCa;
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::probes::FaultStage;
use serde_json::{Value, json};
use tokio::sync::watch;

use super::{ProbeHarness, probe, put_secret};
use crate::support::fake_api::FakeApi;

/// HTTP server that returns a configurable response, or none.
struct HttpServer {
    url: String,
    response: Arc<Mutex<(u16, String)>>,
    /// Number of requests, and the body of the last one.
    requests: Arc<AtomicU64>,
    last_body: Arc<Mutex<String>>,
    last_headers: Arc<Mutex<HeaderMap>>,
    /// Current and maximum number of requests in flight.
    in_flight: Arc<Mutex<(usize, usize)>>,
    _phase: watch::Sender<ListenerPhase>,
}

/// Counts a request as in flight until it is dropped.
struct InFlightGuard(Arc<Mutex<(usize, usize)>>);

impl InFlightGuard {
    fn new(in_flight: &Arc<Mutex<(usize, usize)>>) -> Self {
        let mut counts = in_flight.lock().unwrap();
        counts.0 += 1;
        counts.1 = counts.1.max(counts.0);
        Self(Arc::clone(in_flight))
    }
}

impl Drop for InFlightGuard {
    fn drop(&mut self) {
        self.0.lock().unwrap().0 -= 1;
    }
}

/// Status that makes the server hang instead of responding.
const NO_RESPONSE: u16 = 0;

impl HttpServer {
    fn start(certificate: Option<&EphemeralCa>) -> Self {
        let response = Arc::new(Mutex::new((200, "all is well".to_owned())));
        let requests = Arc::new(AtomicU64::new(0));
        let last_body = Arc::new(Mutex::new(String::new()));
        let in_flight = Arc::new(Mutex::new((0, 0)));
        let last_headers = Arc::new(Mutex::new(HeaderMap::new()));
        let shared_headers = last_headers.clone();
        let shared = (response.clone(), requests.clone(), last_body.clone(), in_flight.clone());
        let routes = Router::new().fallback(move |headers: HeaderMap, body: Bytes| {
            *shared_headers.lock().unwrap() = headers;
            let (response, requests, last_body, in_flight) = shared.clone();
            async move {
                let _guard = InFlightGuard::new(&in_flight);
                requests.fetch_add(1, Ordering::Relaxed);
                *last_body.lock().unwrap() = String::from_utf8_lossy(&body).into_owned();
                let (status, text) = response.lock().unwrap().clone();
                if status == NO_RESPONSE {
                    std::future::pending::<()>().await;
                }
                (StatusCode::from_u16(status).unwrap(), text)
            }
        });
        let live = certificate.map(|it| Arc::clone(&it.live));
        let scheme = if live.is_some() { "https" } else { "http" };
        let listener = Listener::bind("127.0.0.1:0", live, ConnectionLimits::default()).unwrap();
        let url = format!("{scheme}://{}", listener.address().unwrap());
        let (phase, phases) = watch::channel(ListenerPhase::Serving);
        tokio::spawn(listener.serve(routes, phases, Duration::ZERO));
        Self { url, response, requests, last_body, last_headers, in_flight, _phase: phase }
    }

    fn respond_with(&self, status: u16, text: &str) {
        *self.response.lock().unwrap() = (status, text.to_owned());
    }

    fn header(&self, name: &str) -> String {
        let headers = self.last_headers.lock().unwrap();
        headers[name].to_str().unwrap().to_owned()
    }

    fn request_count(&self) -> u64 {
        self.requests.load(Ordering::Relaxed)
    }

    /// Responds with a Prometheus vector of these values.
    fn respond_with_values(&self, values: &[&str]) {
        let series = values.iter().map(|it| json!({"metric": {}, "value": [1.5, it]}));
        let series: Vec<Value> = series.collect();
        let data = json!({"resultType": "vector", "result": series});
        self.respond_with(200, &json!({"status": "success", "data": data}).to_string());
    }
}

#[tokio::test]
async fn http_probe_checks_status_and_body() {
    let server = HttpServer::start(None);
    let spec = json!({"url": format!("{}/health", server.url), "contains": "well"});
    let harness = ProbeHarness::new(&FakeApi::default(), &[probe("http", spec)]);
    let first = harness.results().await.remove(0);
    assert_eq!(first.result, CheckOutcome::Unknown, "{first:?}");
    assert_eq!(harness.wait_for_result(CheckOutcome::Good).await.seen, "200 OK");
    server.respond_with(503, "all is well");
    let expected = "503 Service Unavailable, expected 200 to 299";
    harness.wait_for_message(CheckOutcome::Bad, expected).await;
    // The window still contains failures until it is reset.
    server.respond_with(200, "all is well");
    harness.prober.reset("0b5c");
    harness.wait_for_result(CheckOutcome::Good).await;
    server.respond_with(200, "something else");
    let expected = "the body does not contain \"well\"";
    harness.wait_until(|it| it.seen.contains(expected)).await;
    let traffic = harness.traffic();
    assert!(traffic.asked > traffic.failed && traffic.failed > 0, "{traffic:?}");
    assert!(traffic.p50.is_some() && traffic.p50 <= traffic.p99, "{traffic:?}");
    assert_eq!(traffic.write_downtime, None);
    assert!(traffic.outage > Some(Duration::ZERO), "{traffic:?}");
}

#[tokio::test]
async fn probe_with_long_interval_runs_when_the_fault_starts() {
    let server = HttpServer::start(None);
    let mut slow = probe("http", json!({"url": server.url}));
    (slow["interval"], slow["over"]) = (json!("30m"), json!("30m"));
    let harness = ProbeHarness::new(&FakeApi::default(), &[slow]);
    harness.wait_for_result(CheckOutcome::Good).await;
    server.respond_with(503, "away");
    harness.prober.probe_now("0b5c");
    harness.wait_for_result(CheckOutcome::Bad).await;
}

#[tokio::test]
async fn https_probe_trusts_the_configured_ca() {
    let certificate = EphemeralCa::new(&["127.0.0.1"]).unwrap();
    let server = HttpServer::start(Some(&certificate));
    let api = FakeApi::default();
    let harness = ProbeHarness::new(&api, &[probe("http", json!({"url": server.url}))]);
    harness.wait_for_message(CheckOutcome::Bad, "certificate").await;

    let spec = json!({"url": server.url, "caSecret": "authority"});
    let deprecated = json!({"url": server.url, "authoritySecret": "authority"});
    let harness = ProbeHarness::new(&api, &[probe("http", deprecated)]);
    harness
        .wait_for_message(CheckOutcome::Bad, "failed to get Secret \"authority\": 404 NotFound")
        .await;
    put_secret(&api, "authority", &[("ca.crt", &certificate.authority)]);
    harness.prober.reset("0b5c");
    harness.wait_for_result(CheckOutcome::Good).await;

    put_secret(&api, "authority", &[("ca.crt", "no certificate")]);
    let map = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "authority", "namespace": "shop"},
        "data": {"ca.crt": certificate.authority}});
    api.put(map);
    ProbeHarness::new(&api, &[probe("http", spec)]).wait_for_result(CheckOutcome::Good).await;
}

#[tokio::test]
async fn http_probe_sends_basic_auth_and_headers() {
    let server = HttpServer::start(None);
    let api = FakeApi::default();
    let values = [("username", "a"), ("pw", "b"), ("token", "two\nlines")];
    put_secret(&api, "login", &values);
    let harness = |key: &str| {
        let headers = json!([{"name": "X-Tenant", "value": "shop"},
            {"name": "X-Key", "valueFrom": {"secret": "login", "key": key}}]);
        let spec = json!({"url": server.url, "headers": headers,
            "basicAuth": {"secret": "login", "passwordKey": "pw"}});
        ProbeHarness::new(&api, &[probe("http", spec)])
    };
    harness("pw").wait_for_result(CheckOutcome::Good).await;
    let sent = ["authorization", "x-tenant", "x-key"].map(|it| server.header(it));
    assert_eq!(sent, ["Basic YTpi", "shop", "b"]);
    for (key, expected) in [
        ("token", "header \"X-Key\" has an invalid character"),
        ("no", "Secret \"login\" has no UTF-8 value for key \"no\""),
    ] {
        let harness = harness(key);
        let result = harness.wait_until(|it| it.result != CheckOutcome::Unknown);
        assert!(result.await.seen.ends_with(expected), "{expected}");
    }
}

#[tokio::test]
async fn prometheus_probe_sends_a_token_and_never_reports_it() {
    let certificate = EphemeralCa::new(&["127.0.0.1"]).unwrap();
    let server = HttpServer::start(Some(&certificate));
    server.respond_with_values(&["0"]);
    let api = FakeApi::default();
    let put_token = |token| {
        let values = [("token", token), ("root.pem", &*certificate.authority)];
        put_secret(&api, "prometheus", &values);
    };
    put_token("first-s3cret\n");
    let spec = json!({"url": server.url, "query": "up", "over": 1, "caSecret": "prometheus",
        "caKey": "root.pem", "bearerToken": {"secret": "prometheus"}});
    let harness = ProbeHarness::new(&api, &[probe("prometheus", spec)]);
    harness.wait_for_result(CheckOutcome::Good).await;
    assert_eq!(server.header("authorization"), "Bearer first-s3cret");

    let error = json!({"status": "error", "error": "token first-s3cret has expired"});
    server.respond_with(401, &error.to_string());
    harness.wait_for_message(CheckOutcome::Bad, "token *** has expired").await;
    // A rejected token is read again.
    put_token("second");
    harness.wait_until(|_| server.header("authorization") == "Bearer second").await;
}

#[tokio::test]
async fn traffic_continues_unreported_until_throughput_is_measured() {
    let server = HttpServer::start(None);
    let spec = probe("http", json!({"url": server.url}));
    let mut harness = ProbeHarness::new(&FakeApi::default(), &[spec]);
    harness.results().await;
    for stage in [FaultStage::Before, FaultStage::During, FaultStage::After] {
        harness.prober.enter_stage("0b5c", stage);
    }
    harness.probes.clear();
    assert_eq!(harness.results().await, []);
    harness.wait_for_traffic(|it| it.asked >= 3).await;
    assert_eq!(harness.prober.throughput_drop("0b5c"), None);
}

#[tokio::test]
async fn timed_out_request_fails_and_requests_do_not_overlap() {
    let server = HttpServer::start(None);
    server.respond_with(NO_RESPONSE, "");
    let harness =
        ProbeHarness::new(&FakeApi::default(), &[probe("http", json!({"url": server.url}))]);
    harness.wait_for_message(CheckOutcome::Bad, "timed out after 200ms").await;
    harness.wait_for_traffic(|it| it.asked >= 10).await;
    // The server may notice a cancelled request only after the next one has started.
    let max_in_flight = server.in_flight.lock().unwrap().1;
    assert!(max_in_flight <= 2, "{max_in_flight} requests were in flight at once");
}

#[tokio::test]
async fn removed_and_forgotten_probes_stop_running() {
    let server = HttpServer::start(None);
    let other = HttpServer::start(None);
    let mut second = probe("http", json!({"url": other.url}));
    second["name"] = json!("other");
    let probes = [probe("http", json!({"url": server.url})), second];
    let mut harness = ProbeHarness::new(&FakeApi::default(), &probes);
    harness.wait_for_result(CheckOutcome::Good).await;
    harness.probes.pop();
    assert_eq!(harness.results().await.len(), 1);
    let before = (server.request_count(), other.request_count());
    harness.wait_for_traffic(|it| it.asked > before.0 + before.1 + 5).await;
    assert!(other.request_count() <= before.1 + 1, "the removed probe is still running");

    harness.prober.stop_run("0b5c");
    assert_eq!(harness.traffic().asked, 0);
    let before = server.request_count();
    tokio::time::sleep(Duration::from_millis(400)).await;
    assert!(
        server.request_count() <= before + 1,
        "the probe of the forgotten run is still running"
    );
}

#[tokio::test]
async fn tcp_probe_reports_accepted_and_refused_connections() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let spec = json!({"host": "127.0.0.1", "port": port});
    let harness = ProbeHarness::new(&FakeApi::default(), &[probe("tcp", spec)]);
    assert_eq!(harness.wait_for_result(CheckOutcome::Good).await.seen, "connection accepted");
    let since = jiff::Timestamp::now();
    assert_eq!(harness.prober.first_failure_since("0b5c", since), None);
    drop(listener);
    harness.wait_for_message(CheckOutcome::Bad, "refused").await;
    let failed = harness.prober.first_failure_since("0b5c", since).unwrap();
    assert!(failed >= since && failed <= jiff::Timestamp::now());
}

#[tokio::test]
async fn prometheus_probe_fails_on_out_of_bounds_or_missing_value() {
    let server = HttpServer::start(None);
    let mut harness = ProbeHarness::new(&FakeApi::default(), &[]);
    // A circuit breaker runs only every five seconds, so use a probe with a short interval.
    let query =
        json!({"url": format!("{}/", server.url), "query": "sum(a{b=\"c\"})", "over": 0.25});
    harness.probes = vec![serde_json::from_value(probe("prometheus", query.clone())).unwrap()];
    server.respond_with_values(&["0.1", "0.25"]);
    assert_eq!(harness.wait_for_result(CheckOutcome::Good).await.seen, "2 values within bounds");
    assert_eq!(*server.last_body.lock().unwrap(), "query=sum%28a%7Bb%3D%22c%22%7D%29");
    server.respond_with_values(&["0.1", "0.5"]);
    harness.wait_for_message(CheckOutcome::Bad, "0.5, expected at most 0.25").await;
    let failures: [&dyn Fn(); 5] = [
        &|| server.respond_with_values(&[]),
        &|| server.respond_with_values(&["NaN"]),
        &|| {
            server.respond_with(
                422,
                &json!({"status": "error", "errorType": "execution", "error": "many"}).to_string(),
            );
        },
        &|| server.respond_with(502, "<html>bad gateway</html>"),
        &|| server.respond_with(NO_RESPONSE, ""),
    ];
    for fail in failures {
        server.respond_with_values(&["0.2"]);
        harness.wait_for_result(CheckOutcome::Good).await;
        fail();
        harness.wait_for_result(CheckOutcome::Bad).await;
    }
    // Prometheus queries do not count as user traffic.
    assert_eq!(harness.traffic().asked, 0);

    let breaker = json!({"name": "errors", "prometheus": query});
    harness.probes.clear();
    harness.breakers = vec![serde_json::from_value(breaker).unwrap()];
    server.respond_with_values(&["0.2"]);
    let result = harness.wait_for_result(CheckOutcome::Good).await;
    assert_eq!((result.name.as_str(), result.seen.as_str()), ("errors", "0.2"));
}
