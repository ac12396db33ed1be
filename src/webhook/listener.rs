//! Accepts connections, enforces their limits, and shuts them down gracefully.

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::{Extension, Router};
use futures::FutureExt as _;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::connection_limit::Crowd;
use crate::tls::{Live, Protocol};

/// Names in the client certificate.
#[derive(Debug, Clone)]
pub(super) struct Caller(pub(super) Arc<[String]>);

impl Caller {
    pub(super) fn of(names: &[String]) -> Self {
        Self(names.into())
    }
}

/// Lifecycle phase of a listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// Serves requests.
    Serving,
    /// Serves requests, but asks clients to close their connections.
    Leaving,
    /// Accepts no new connections, and finishes the requests in flight.
    Closing,
}

/// Limits and timeouts of connections.
#[derive(Debug, Clone, Copy)]
pub struct Bounds {
    /// Maximum number of open connections.
    pub connections: usize,
    /// Maximum number of open connections per IP address. All API servers may share one address.
    pub of_one: usize,
    /// Timeout of the TLS handshake.
    pub handshake: Duration,
    /// Timeout for reading HTTP/1.1 request headers, which also closes idle HTTP/1.1 connections.
    pub header: Duration,
    /// Idle timeout of HTTP/2 connections.
    pub idle: Duration,
    /// Maximum number of concurrent requests per connection.
    pub streams: u32,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            connections: 1000,
            of_one: 500,
            handshake: Duration::from_secs(10),
            header: Duration::from_secs(30),
            idle: Duration::from_mins(2),
            streams: 100,
        }
    }
}

/// Maximum size of the request headers, in bytes.
const LARGEST_HEADER: u16 = 16 * 1024;

/// HTTP/2 flow-control window of a stream, in bytes. The connection window has this much for every
/// stream, or queued requests would block the bodies of the others.
const UNREAD: u32 = 64 * 1024;

/// Interval of HTTP/2 keep-alive pings.
const KEEP_ALIVE: Duration = Duration::from_secs(30);
/// Timeout of an HTTP/2 keep-alive ping.
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(10);

/// Time for which an idle HTTP/1.1 connection stays open at shutdown, since a request may be in
/// transit. HTTP/2 tells the client which requests were not processed.
const LINGER: Duration = Duration::from_secs(1);

/// A socket that is bound but not served yet.
pub struct Listener {
    socket: TcpListener,
    tls: Option<Arc<Live>>,
    bounds: Bounds,
}

/// State shared by all connections.
#[derive(Clone)]
struct Given {
    tls: Option<Arc<Live>>,
    bounds: Bounds,
    router: Router,
    phase: watch::Receiver<Phase>,
    crowd: Crowd,
}

impl Listener {
    /// Binds to `address`. Port 0 selects a free port. Serves TLS if `tls` is set.
    ///
    /// # Errors
    /// Fails if the address cannot be bound.
    pub fn bind(address: &str, tls: Option<Arc<Live>>, bounds: Bounds) -> anyhow::Result<Self> {
        let socket =
            TcpListener::bind(address).with_context(|| format!("failed to listen on {address}"))?;
        socket
            .set_nonblocking(true)
            .context("failed to make the listening socket non-blocking")?;
        Ok(Self {
            socket,
            tls,
            bounds,
        })
    }

    /// Returns the bound address.
    ///
    /// # Errors
    /// Fails if the socket is no longer valid.
    pub fn address(&self) -> anyhow::Result<SocketAddr> {
        self.socket
            .local_addr()
            .context("failed to get the address of the listening socket")
    }

    /// Serves until the phase is `Closing`, then waits up to `drain_timeout` for open connections
    /// to finish.
    ///
    /// # Errors
    /// Fails if the socket cannot be registered with the runtime.
    pub async fn serve(
        self,
        router: Router,
        phase: watch::Receiver<Phase>,
        patience: Duration,
    ) -> anyhow::Result<()> {
        let socket = tokio::net::TcpListener::from_std(self.socket)
            .context("failed to register the listening socket")?;
        let given = Given {
            tls: self.tls,
            bounds: self.bounds,
            router,
            phase,
            crowd: Crowd::default(),
        };
        let mut open = JoinSet::new();
        accept_until_closing(&socket, &given, &mut open).await;
        // Clients in the kernel's accept queue have sent a request, or are about to.
        while let Some(Ok(accepted)) = socket.accept().now_or_never() {
            begin(accepted, &given, &mut open);
        }
        drop(socket);
        let all = async { while open.join_next().await.is_some() {} };
        if timeout(patience, all).await.is_err() {
            tracing::warn!(
                connections = open.len(),
                "timed out draining connections; closing them"
            );
        }
        Ok(())
    }
}

async fn accept_until_closing(
    socket: &tokio::net::TcpListener,
    given: &Given,
    open: &mut JoinSet<()>,
) {
    let mut phase = given.phase.clone();
    loop {
        tokio::select! {
            accepted = socket.accept(), if open.len() < given.bounds.connections => match accepted {
                Ok(accepted) => begin(accepted, given, open),
                Err(error) => {
                    // Most likely out of file descriptors, so wait for open connections to end.
                    tracing::warn!(%error, "failed to accept connection");
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
            },
            Some(_) = open.join_next() => {}
            () = closing(&mut phase) => return,
        }
    }
}

/// Waits until the phase is `Closing` or its sender is dropped.
async fn closing(phase: &mut watch::Receiver<Phase>) {
    let _ = phase.wait_for(|phase| *phase == Phase::Closing).await;
}

/// Spawns a task to serve a connection, unless its address has reached the limit.
fn begin((stream, from): (TcpStream, SocketAddr), given: &Given, open: &mut JoinSet<()>) {
    let Some(place) = given.crowd.enter(from.ip(), given.bounds.of_one) else {
        tracing::debug!(%from, "rejected connection: too many connections from this address");
        return;
    };
    let given = given.clone();
    open.spawn(async move {
        let _held = place;
        connection(stream, given).await;
    });
}

async fn connection(stream: TcpStream, given: Given) {
    // A failure only delays responses slightly.
    let _ = stream.set_nodelay(true);
    let Some(live) = &given.tls else {
        return run(stream, Protocol::Http1, given.router.clone(), &given).await;
    };
    match timeout(given.bounds.handshake, live.secure(stream)).await {
        Ok(Ok(secured)) => {
            let router = match secured.caller.as_slice() {
                [] => given.router.clone(),
                names => given.router.clone().layer(Extension(Caller::of(names))),
            };
            run(secured.stream, secured.protocol, router, &given).await;
        }
        Ok(Err(error)) => tracing::debug!(%error, "TLS handshake of connection failed"),
        Err(_) => tracing::debug!("TLS handshake of connection timed out"),
    }
}

async fn run<S>(stream: S, protocol: Protocol, router: Router, given: &Given)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let builder = builder(protocol, &given.bounds);
    let (requests, open) = watch::channel(0_usize);
    let router = router.layer(from_fn_with_state(Arc::new(requests), counted));
    let service = TowerToHyperService::new(router);
    let connection = builder.serve_connection(TokioIo::new(stream), service);
    tokio::pin!(connection);
    let mut phase = given.phase.clone();
    let asked = async {
        closing(&mut phase).await;
        if protocol == Protocol::Http1 {
            tokio::time::sleep(LINGER).await;
        }
    };
    let ended = tokio::select! {
        ended = &mut connection => ended,
        () = asked => {
            connection.as_mut().graceful_shutdown();
            connection.await
        }
        () = idle(open, given.bounds.idle) => {
            connection.as_mut().graceful_shutdown();
            // Drop the connection if the client ignores the graceful shutdown.
            timeout(given.bounds.handshake, connection).await.unwrap_or(Ok(()))
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "failed to serve connection");
    }
}

/// Number of requests in flight on a connection.
type Requests = Arc<watch::Sender<usize>>;

/// Counts as one request in flight until it is dropped.
struct UnderWay(Requests);

impl UnderWay {
    fn new(requests: Requests) -> Self {
        requests.send_modify(|open| *open += 1);
        Self(requests)
    }
}

impl Drop for UnderWay {
    fn drop(&mut self) {
        self.0.send_modify(|open| *open -= 1);
    }
}

async fn counted(State(requests): State<Requests>, request: Request, next: Next) -> Response {
    let _under_way = UnderWay::new(requests);
    next.run(request).await
}

/// Waits until the connection has had no request for `idle_timeout`.
async fn idle(mut open: watch::Receiver<usize>, longest: Duration) {
    loop {
        let _ = open.wait_for(|open| *open == 0).await;
        match timeout(longest, open.changed()).await {
            Ok(Ok(())) => {}
            // The sender was dropped with the connection.
            Ok(Err(_)) => std::future::pending().await,
            Err(_) => return,
        }
    }
}

fn builder(protocol: Protocol, bounds: &Bounds) -> Builder<TokioExecutor> {
    let mut builder = Builder::new(TokioExecutor::new());
    builder
        .http1()
        .timer(TokioTimer::new())
        .header_read_timeout(bounds.header)
        .max_buf_size(LARGEST_HEADER.into());
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_concurrent_streams(bounds.streams)
        .initial_stream_window_size(UNREAD)
        .initial_connection_window_size(UNREAD.saturating_mul(bounds.streams))
        .max_header_list_size(LARGEST_HEADER.into())
        .keep_alive_interval(KEEP_ALIVE)
        .keep_alive_timeout(KEEP_ALIVE_TIMEOUT);
    match protocol {
        Protocol::Http1 => builder.http1_only(),
        Protocol::Http2 => builder.http2_only(),
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use axum::body::{Body, Bytes};
    use axum::http::{Request, StatusCode};
    use axum::routing::post;
    use hyper::client::conn::http2::{SendRequest, handshake};

    use super::*;

    fn given(phase: watch::Receiver<Phase>) -> Given {
        Given {
            tls: None,
            bounds: Bounds::default(),
            router: Router::new(),
            phase,
            crowd: Crowd::default(),
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_on_which_nothing_is_asked_is_closed() {
        let (_serving, phase) = watch::channel(Phase::Serving);
        let given = given(phase);
        let (near, far) = tokio::io::duplex(1 << 16);
        let served =
            tokio::spawn(async move { run(far, Protocol::Http2, Router::new(), &given).await });
        let client = handshake(TokioExecutor::new(), TokioIo::new(near));
        let (_sender, connection): (SendRequest<Body>, _) = client.await.unwrap();
        tokio::spawn(connection);
        let served = timeout(Duration::from_mins(10), served).await;
        served.unwrap().unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn a_body_that_nobody_reads_yet_keeps_no_other_from_being_read() {
        let unread = |request: Request<Body>| async move {
            pending::<()>().await;
            drop(request);
        };
        let read = |body: Bytes| async move { body.len().to_string() };
        let (_serving, phase) = watch::channel(Phase::Serving);
        let given = given(phase);
        let router = Router::new()
            .route("/unread", post(unread))
            .route("/read", post(read));
        let (near, far) = tokio::io::duplex(1 << 16);
        tokio::spawn(async move { run(far, Protocol::Http2, router, &given).await });
        let client = handshake(TokioExecutor::new(), TokioIo::new(near));
        let (mut sender, connection) = client.await.unwrap();
        tokio::spawn(connection);
        let request = |path: &str, length: usize| {
            let request = Request::post(format!("http://localhost{path}"));
            request.body(Body::from(vec![b' '; length])).unwrap()
        };
        let waiting = sender.send_request(request("/unread", 2 << 20));
        let answer = sender.send_request(request("/read", 1 << 20));
        let answer = timeout(Duration::from_secs(5), answer).await;
        assert_eq!(answer.unwrap().unwrap().status(), StatusCode::OK);
        drop(waiting);
    }
}
