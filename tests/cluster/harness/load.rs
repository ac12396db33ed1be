//! Load generator that sends admission requests the way the API server does: HTTP/1.1 over TLS, on
//! keep-alive connections.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use bytes::Bytes;
use firebreak::cluster::tls;
use http::{Request, Response, StatusCode, header};
use http_body_util::{BodyExt as _, Full};
use hyper::body::Incoming;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use rustls::ClientConfig;
use rustls::client::Resumption;
use rustls::pki_types::ServerName;
use serde_json::Value;
use tokio::net::TcpStream;
use tokio::sync::RwLock;
use tokio::task::JoinHandle;
use tokio_rustls::TlsConnector;

use super::control_plane::lock;
use super::webhook::HOST;
use super::{TestCluster, within};

/// Number of concurrent clients.
const CLIENTS: usize = 8;
/// Number of requests that a client sends on one connection.
const REQUESTS_PER_CONNECTION: usize = 25;
/// Number of wrong or failed responses after which the load stops.
const MAX_ERRORS: usize = 20;
/// Time limit for the remaining requests.
const LOAD_TIMEOUT: Duration = Duration::from_mins(20);
/// Longest accepted time without a correct response.
const STALL_TIMEOUT: Duration = Duration::from_mins(5);
/// Substring of a response that denies the request.
const DENIED: &str = "\"allowed\":false";
/// Correct responses required for each denial caused by a timeout of the ledger in the API server.
const CORRECT_PER_TIMEOUT: usize = 50;

/// An AdmissionReview and its expected verdict.
pub(crate) struct ReviewCase {
    pub(crate) review: Value,
    /// Expected reason for the denial, or `None` if the request should be allowed.
    pub(crate) denied: Option<&'static str>,
}

/// Outcomes of the requests.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) correct: usize,
    /// Number of denials caused by a timeout of the ledger in the API server.
    pub(crate) timed_out: usize,
    /// Responses with an unexpected verdict.
    pub(crate) mismatches: Vec<String>,
    /// Requests that got no verdict.
    pub(crate) failed: Vec<String>,
}

struct Shared {
    address: SocketAddr,
    cases: Vec<ReviewCase>,
    /// Each client holds a read lock from before it connects until its handshake has ended.
    tls_config: RwLock<Arc<ClientConfig>>,
    stopped: AtomicBool,
    tally: Mutex<Tally>,
}

/// A running load generator.
pub(crate) struct Load {
    shared: Arc<Shared>,
    clients: Vec<JoinHandle<()>>,
}

/// A connection and the number of requests sent on it.
struct Connection {
    sender: SendRequest<Full<Bytes>>,
    used: usize,
}

impl TestCluster {
    /// Starts sending requests to a local port. The server must have a certificate from `ca`.
    pub(crate) fn start_load(&self, port: u16, cases: Vec<ReviewCase>, ca: &str) -> Load {
        let shared = Arc::new(Shared {
            address: (Ipv4Addr::LOCALHOST, port).into(),
            cases,
            tls_config: RwLock::new(client_config(ca)),
            stopped: AtomicBool::new(false),
            tally: Mutex::default(),
        });
        let client = |index: usize| self.runtime.spawn(run_client(Arc::clone(&shared), index));
        let clients = (0..CLIENTS).map(client).collect();
        Load { shared, clients }
    }

    /// Waits for `at_least` correct responses or too many errors, then stops the load.
    pub(crate) fn finish_load(&self, load: Load, at_least: usize) -> Tally {
        let mut last = (0, Instant::now());
        within(LOAD_TIMEOUT, "enough admission requests get a correct response", || {
            let tally = lock(&load.shared.tally);
            if tally.correct > last.0 {
                last = (tally.correct, Instant::now());
            }
            assert!(
                last.1.elapsed() < STALL_TIMEOUT,
                "no more correct responses after the first {}",
                last.0
            );
            if tally.correct >= at_least || tally.has_too_many_errors() {
                Ok(())
            } else {
                Err(tally.correct)
            }
        });
        load.shared.stopped.store(true, Ordering::SeqCst);
        for client in load.clients {
            self.block_on(client).expect("the client task should not panic");
        }
        std::mem::take(&mut lock(&load.shared.tally))
    }
}

impl Load {
    /// Trusts only these CA certificates on new connections.
    ///
    /// Waits for the handshakes in progress. A replica chooses its certificate when it accepts a
    /// connection, so a handshake that spanned the change could meet a CA that it does not trust.
    pub(crate) fn trust(&self, cas: &str) {
        *self.shared.tls_config.blocking_write() = client_config(cas);
    }
}

impl Tally {
    fn has_too_many_errors(&self) -> bool {
        self.mismatches.len() + self.failed.len() >= MAX_ERRORS
    }

    /// Asserts that every request got the expected verdict, apart from a few timeouts.
    pub(crate) fn assert_correct(&self) {
        let mismatches = &self.mismatches;
        let failed = &self.failed;
        println!("{} correct responses, {} ledger timeouts", self.correct, self.timed_out);
        assert!(
            self.timed_out * CORRECT_PER_TIMEOUT <= self.correct,
            "too many ledger timeouts: {}",
            self.timed_out
        );
        assert!(
            failed.is_empty(),
            "{} responses were correct, but these requests failed: {failed:#?}",
            self.correct
        );
        assert!(
            mismatches.is_empty(),
            "{} responses were correct, but these were wrong: {mismatches:#?}",
            self.correct
        );
    }
}

impl ReviewCase {
    /// Describes the response if it is not the expected one.
    fn mismatch(&self, body: &str) -> Option<String> {
        let body: Value = serde_json::from_str(body).unwrap_or_default();
        let response = &body["response"];
        let denied = response["status"]["message"].as_str().unwrap_or_default();
        let is_expected = match self.denied {
            None => response["allowed"] == true,
            Some(reason) => response["allowed"] == false && denied.contains(reason),
        };
        let is_expected = is_expected && response["uid"] == self.review["request"]["uid"];
        (!is_expected).then(|| format!("{:?}: {body}", self.denied))
    }
}

fn client_config(cas: &str) -> Arc<ClientConfig> {
    let mut config = tls::client_config_with_ca(cas).expect("certificates");
    config.resumption = Resumption::disabled();
    Arc::new(config)
}

async fn run_client(shared: Arc<Shared>, first: usize) {
    let mut cached = None;
    for case in shared.cases.iter().cycle().skip(first) {
        if shared.stopped.load(Ordering::SeqCst) {
            return;
        }
        let response = shared.send(&mut cached, case).await;
        let mut tally = lock(&shared.tally);
        match response.map(|response| case.mismatch(&response)) {
            Ok(None) => tally.correct += 1,
            Ok(Some(mismatch)) if mismatch.contains(DENIED) && mismatch.contains("timed out") => {
                tally.timed_out += 1;
            }
            Ok(Some(mismatch)) => tally.mismatches.push(mismatch),
            Err(error) => tally.failed.push(error),
        }
        if tally.has_too_many_errors() {
            return;
        }
    }
}

impl Shared {
    /// Sends a request and returns the response body. Reuses the cached connection while it is
    /// open.
    async fn send(
        &self,
        cached: &mut Option<Connection>,
        case: &ReviewCase,
    ) -> Result<String, String> {
        let body = case.review.to_string();
        loop {
            let open = cached
                .take()
                .filter(|it| it.used < REQUESTS_PER_CONNECTION && !it.sender.is_closed());
            let mut connection = match open {
                Some(open) => open,
                None => self.connect().await?,
            };
            connection.used += 1;
            let request = Request::post("/validate?timeout=30s")
                .header(header::HOST, HOST)
                .header(header::CONTENT_TYPE, "application/json");
            let request =
                request.body(Full::from(body.clone())).expect("the request should be valid");
            match connection.sender.try_send_request(request).await {
                Ok(response) => {
                    let close = response.headers().get(header::CONNECTION);
                    let keep_alive = close.is_none_or(|it| it != "close");
                    let result = read_body(response).await;
                    *cached = keep_alive.then_some(connection);
                    return result;
                }
                Err(mut error) => {
                    // The connection closed before anything was sent. The API server retries in
                    // that case too.
                    let unsent = error.take_message().is_some();
                    if connection.used == 1 || !unsent {
                        return Err(format!("{:?}", error.into_error()));
                    }
                }
            }
        }
    }

    async fn connect(&self) -> Result<Connection, String> {
        let tls_config = self.tls_config.read().await;
        let stream = TcpStream::connect(self.address).await;
        let stream = stream.map_err(|error| format!("connect: {error}"))?;
        let connector = TlsConnector::from(Arc::clone(&tls_config));
        let name = ServerName::try_from(HOST).expect("the host name should be valid");
        let stream = connector.connect(name, stream).await;
        let stream = stream.map_err(|error| format!("handshake: {error}"))?;
        drop(tls_config);
        let (sender, connection) =
            handshake(TokioIo::new(stream)).await.map_err(|error| format!("http: {error}"))?;
        tokio::spawn(connection);
        Ok(Connection { sender, used: 0 })
    }
}

async fn read_body(response: Response<Incoming>) -> Result<String, String> {
    let status = response.status();
    let body = response.into_body().collect().await;
    let body = body.map_err(|error| format!("response body: {error}"))?.to_bytes();
    let text = String::from_utf8_lossy(&body).into_owned();
    if status == StatusCode::OK { Ok(text) } else { Err(format!("{status}: {text}")) }
}
