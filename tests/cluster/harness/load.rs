//! Load generator that sends admission requests the way the API server does: HTTP/1.1 over TLS, on
//! keep-alive connections.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use bytes::Bytes;
use firebreak::tls;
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
use tokio::task::JoinHandle;
use tokio_rustls::TlsConnector;

use super::control_plane::lock;
use super::webhook::HOST;
use super::{Bed, is_late, within};

/// Number of concurrent clients.
const ASKERS: usize = 8;
/// Number of requests that a client sends on one connection.
const A_CONNECTION: usize = 25;
/// Number of wrong or failed responses after which the load stops.
const ENOUGH: usize = 20;
/// Time limit for the remaining requests.
const LONGEST: Duration = Duration::from_mins(20);
/// Longest accepted time without a correct response.
const NONE: Duration = Duration::from_mins(5);
/// Substring of a response that denies the request.
const DENIED: &str = "\"allowed\":false";
/// Correct responses required for each denial caused by a timeout of the ledger in the API server.
const FEW: usize = 50;

/// An AdmissionReview and its expected verdict.
pub(crate) struct Question {
    pub(crate) review: Value,
    /// Expected reason for the denial, or `None` if the request should be allowed.
    pub(crate) denied: Option<&'static str>,
}

/// Outcomes of the requests.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) right: usize,
    /// Number of denials caused by a timeout of the ledger in the API server.
    pub(crate) late: usize,
    /// Responses with an unexpected verdict.
    pub(crate) wrong: Vec<String>,
    /// Requests that got no verdict.
    pub(crate) failed: Vec<String>,
}

struct Shared {
    door: SocketAddr,
    questions: Vec<Question>,
    trusted: Mutex<Arc<ClientConfig>>,
    ended: AtomicBool,
    tally: Mutex<Tally>,
}

/// A running load generator.
pub(crate) struct Load {
    shared: Arc<Shared>,
    askers: Vec<JoinHandle<()>>,
}

/// A connection and the number of requests sent on it.
struct Connection {
    sender: SendRequest<Full<Bytes>>,
    used: usize,
}

impl Bed {
    /// Starts sending requests to a local port. The server must have a certificate from `ca`.
    pub(crate) fn ask(&self, port: u16, questions: Vec<Question>, authority: &str) -> Load {
        let shared = Arc::new(Shared {
            door: (Ipv4Addr::LOCALHOST, port).into(),
            questions,
            trusted: Mutex::new(trusting(authority)),
            ended: AtomicBool::new(false),
            tally: Mutex::default(),
        });
        let asker = |at: usize| self.runtime.spawn(asker(Arc::clone(&shared), at));
        let askers = (0..ASKERS).map(asker).collect();
        Load { shared, askers }
    }

    /// Waits for `at_least` correct responses or too many errors, then stops the load.
    pub(crate) fn answered(&self, load: Load, at_least: usize) -> Tally {
        let mut last = (0, Instant::now());
        within(
            LONGEST,
            "enough admission requests get a correct response",
            || {
                let tally = lock(&load.shared.tally);
                if tally.right > last.0 {
                    last = (tally.right, Instant::now());
                }
                assert!(
                    last.1.elapsed() < NONE,
                    "no more correct responses after the first {}",
                    last.0
                );
                if tally.right >= at_least || tally.is_enough() {
                    Ok(())
                } else {
                    Err(tally.right)
                }
            },
        );
        load.shared.ended.store(true, Ordering::SeqCst);
        for asker in load.askers {
            self.wait(asker).expect("the client task should not panic");
        }
        std::mem::take(&mut lock(&load.shared.tally))
    }
}

impl Load {
    /// Trusts only these CA certificates on new connections.
    pub(crate) fn trust(&self, authorities: &str) {
        *lock(&self.shared.trusted) = trusting(authorities);
    }
}

impl Tally {
    fn is_enough(&self) -> bool {
        self.wrong.len() + self.failed.len() >= ENOUGH
    }

    /// Asserts that every request got the expected verdict, apart from a few timeouts.
    pub(crate) fn must_be_right(&self) {
        let (wrong, failed) = (&self.wrong, &self.failed);
        println!(
            "{} correct responses, {} ledger timeouts",
            self.right, self.late
        );
        assert!(
            self.late * FEW <= self.right,
            "too many ledger timeouts: {}",
            self.late
        );
        assert!(
            failed.is_empty(),
            "{} responses were correct, but these requests failed: {failed:#?}",
            self.right
        );
        assert!(
            wrong.is_empty(),
            "{} responses were correct, but these were wrong: {wrong:#?}",
            self.right
        );
    }
}

impl Question {
    /// Describes the response if it is not the expected one.
    fn differs(&self, answer: &str) -> Option<String> {
        let answer: Value = serde_json::from_str(answer).unwrap_or_default();
        let response = &answer["response"];
        let denied = response["status"]["message"].as_str().unwrap_or_default();
        let right = match self.denied {
            None => response["allowed"] == true,
            Some(why) => response["allowed"] == false && denied.contains(why),
        };
        let right = right && response["uid"] == self.review["request"]["uid"];
        (!right).then(|| format!("{:?}: {answer}", self.denied))
    }
}

fn trusting(authorities: &str) -> Arc<ClientConfig> {
    let mut config = tls::client(authorities).expect("certificates");
    config.resumption = Resumption::disabled();
    Arc::new(config)
}

async fn asker(shared: Arc<Shared>, first: usize) {
    let mut kept = None;
    for question in shared.questions.iter().cycle().skip(first) {
        if shared.ended.load(Ordering::SeqCst) {
            return;
        }
        let answer = shared.answer(&mut kept, question).await;
        let mut tally = lock(&shared.tally);
        match answer.map(|answer| question.differs(&answer)) {
            Ok(None) => tally.right += 1,
            Ok(Some(wrong)) if wrong.contains(DENIED) && is_late(&wrong) => tally.late += 1,
            Ok(Some(wrong)) => tally.wrong.push(wrong),
            Err(failed) => tally.failed.push(failed),
        }
        if tally.is_enough() {
            return;
        }
    }
}

impl Shared {
    /// Sends a request and returns the response body. Reuses the cached connection while it is
    /// open.
    async fn answer(
        &self,
        kept: &mut Option<Connection>,
        question: &Question,
    ) -> Result<String, String> {
        let body = question.review.to_string();
        loop {
            let open = kept
                .take()
                .filter(|it| it.used < A_CONNECTION && !it.sender.is_closed());
            let mut connection = match open {
                Some(open) => open,
                None => self.connect().await?,
            };
            connection.used += 1;
            let request = Request::post("/validate?timeout=30s")
                .header(header::HOST, HOST)
                .header(header::CONTENT_TYPE, "application/json");
            let request = request
                .body(Full::from(body.clone()))
                .expect("the request should be valid");
            match connection.sender.try_send_request(request).await {
                Ok(response) => {
                    let close = response.headers().get(header::CONNECTION);
                    let stays = close.is_none_or(|it| it != "close");
                    let answer = read(response).await;
                    *kept = stays.then_some(connection);
                    return answer;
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
        let stream = TcpStream::connect(self.door).await;
        let stream = stream.map_err(|error| format!("connect: {error}"))?;
        let connector = TlsConnector::from(Arc::clone(&lock(&self.trusted)));
        let name = ServerName::try_from(HOST).expect("the host name should be valid");
        let stream = connector.connect(name, stream).await;
        let stream = stream.map_err(|error| format!("handshake: {error}"))?;
        let (sender, connection) = handshake(TokioIo::new(stream))
            .await
            .map_err(|error| format!("http: {error}"))?;
        tokio::spawn(connection);
        Ok(Connection { sender, used: 0 })
    }
}

async fn read(response: Response<Incoming>) -> Result<String, String> {
    let status = response.status();
    let body = response.into_body().collect().await;
    let body = body
        .map_err(|error| format!("response body: {error}"))?
        .to_bytes();
    let text = String::from_utf8_lossy(&body).into_owned();
    if status == StatusCode::OK {
        Ok(text)
    } else {
        Err(format!("{status}: {text}"))
    }
}
