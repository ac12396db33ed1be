//! Accepts connections, checks their callers, enforces their limits, and shuts them down gracefully.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

mod activity;
mod connection_limit;
mod callers;
pub(crate) mod ports;

use std::io;
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::{Extension, Router};
use futures::{FutureExt as _, TryFutureExt as _, future};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::sync::{Notify, watch};
use tokio::task::JoinSet;
use tokio::time::timeout;
use tower::{ServiceExt as _, service_fn};

use crate::cluster::tls::{HttpVersion, ServingCert};
use activity::Activity;
use callers::{Caller, CallerCheck};
use connection_limit::ConnectionCounts;

/// Names in the client certificate.
#[derive(Debug, Clone)]
pub(crate) struct ClientNames(pub(crate) Arc<[String]>);

impl ClientNames {
    pub(crate) fn new(names: &[String]) -> Self {
        Self(names.into())
    }
}

/// Lifecycle phase of a listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ListenerPhase {
    /// Serves requests.
    Serving,
    /// Serves requests, but asks clients to close their connections.
    Leaving,
    /// Accepts no new connections, and finishes the requests in flight.
    Closing,
}

/// Limits and timeouts of connections.
#[derive(Debug, Clone, Copy)]
pub struct ConnectionLimits {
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

impl Default for ConnectionLimits {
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
const MAX_HEADER_BYTES: u16 = 16 * 1024;

/// HTTP/2 flow-control window of a stream, in bytes. The connection window has this much for every
/// stream, or queued requests would block the bodies of the others.
const STREAM_WINDOW: u32 = 64 * 1024;

/// Interval of HTTP/2 keep-alive pings.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(30);
/// Timeout of an HTTP/2 keep-alive ping.
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(10);

/// Time for which an idle HTTP/1.1 connection stays open at shutdown, since a request may be in
/// transit. HTTP/2 tells the client which requests were not processed.
const LINGER: Duration = Duration::from_secs(1);

/// A socket that is bound but not served yet.
pub struct Listener {
    socket: TcpListener,
    tls: Option<Arc<ServingCert>>,
    limits: ConnectionLimits,
    callers: Option<Arc<CallerCheck>>,
}

/// State shared by all connections.
#[derive(Clone)]
struct ConnectionContext {
    tls: Option<Arc<ServingCert>>,
    limits: ConnectionLimits,
    router: Router,
    phase: watch::Receiver<ListenerPhase>,
    counts: ConnectionCounts,
    callers: Option<Arc<CallerCheck>>,
}

impl Listener {
    /// Binds to `address`. Port 0 selects a free port. Serves TLS if `tls` is set.
    ///
    /// # Errors
    /// Fails if the address cannot be bound.
    pub fn bind(
        address: &str,
        tls: Option<Arc<ServingCert>>,
        limits: ConnectionLimits,
    ) -> anyhow::Result<Self> {
        let socket =
            TcpListener::bind(address).with_context(|| format!("failed to listen on {address}"))?;
        socket.set_nonblocking(true).context("failed to make the listening socket non-blocking")?;
        Ok(Self { socket, tls, limits, callers: None })
    }

    /// Closes the connections that `callers` refuses.
    pub(crate) fn with_caller_check(self, callers: Option<Arc<CallerCheck>>) -> Self {
        Self { callers, ..self }
    }

    /// Returns the bound address.
    ///
    /// # Errors
    /// Fails if the socket is no longer valid.
    pub fn address(&self) -> anyhow::Result<SocketAddr> {
        self.socket.local_addr().context("failed to get the address of the listening socket")
    }

    /// Serves until the phase is `Closing`, then waits up to `drain_timeout` for open connections
    /// to finish.
    ///
    /// # Errors
    /// Fails if the socket cannot be registered with the runtime.
    pub async fn serve(
        self,
        router: Router,
        phase: watch::Receiver<ListenerPhase>,
        drain_timeout: Duration,
    ) -> anyhow::Result<()> {
        let socket = tokio::net::TcpListener::from_std(self.socket)
            .context("failed to register the listening socket")?;
        let context = ConnectionContext {
            tls: self.tls,
            limits: self.limits,
            router,
            phase,
            counts: ConnectionCounts::default(),
            callers: self.callers,
        };
        let mut open = JoinSet::new();
        accept_until_closing(&socket, &context, &mut open).await;
        // Clients in the kernel's accept queue have sent a request, or are about to.
        while let Some(Ok((stream, peer))) = socket.accept().now_or_never() {
            spawn_connection(stream, peer, &context, &mut open);
        }
        drop(socket);
        let all = async { while open.join_next().await.is_some() {} };
        if timeout(drain_timeout, all).await.is_err() {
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
    context: &ConnectionContext,
    open: &mut JoinSet<()>,
) {
    let mut phase = context.phase.clone();
    loop {
        tokio::select! {
            accepted = socket.accept(), if open.len() < context.limits.connections => match accepted {
                Ok((stream, peer)) => spawn_connection(stream, peer, context, open),
                Err(error) => {
                    // Most likely out of file descriptors, so wait for open connections to end.
                    tracing::warn!(%error, "failed to accept connection");
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
            },
            Some(_) = open.join_next() => {}
            () = wait_for_closing(&mut phase) => return,
        }
    }
}

/// Waits until the phase is `Closing` or its sender is dropped.
async fn wait_for_closing(phase: &mut watch::Receiver<ListenerPhase>) {
    let _ = phase.wait_for(|phase| *phase == ListenerPhase::Closing).await;
}

/// Spawns a task to serve a connection, unless its caller is refused or has reached the limit.
fn spawn_connection(
    stream: TcpStream,
    from: SocketAddr,
    context: &ConnectionContext,
    open: &mut JoinSet<()>,
) {
    let local = stream.local_addr().ok().map(|address| address.ip());
    let caller = context.callers.as_ref().and_then(|check| check.caller(from.ip(), local));
    if caller.as_ref().is_some_and(Caller::is_refused) {
        return;
    }

    let Some(permit) = context.counts.try_acquire(from.ip(), context.limits.of_one) else {
        tracing::debug!(%from, "rejected connection: too many connections from this address");
        return;
    };
    let context = context.clone();
    open.spawn(async move {
        let _permit = permit;
        if let Some(caller) = &caller {
            caller.wait_until_known().await;
            if caller.is_refused() {
                return;
            }
        }
        handle_connection(stream, caller, context).await;
    });
}

async fn handle_connection(stream: TcpStream, caller: Option<Caller>, context: ConnectionContext) {
    // A failure only delays responses slightly.
    let _ = stream.set_nodelay(true);
    let Some(cert) = &context.tls else {
        return serve_http(stream, HttpVersion::Http1, context.router.clone(), caller, &context)
            .await;
    };
    match timeout(context.limits.handshake, cert.accept(stream)).await {
        Ok(Ok(secured)) => {
            let router = match secured.caller.as_slice() {
                [] => context.router.clone(),
                names => context.router.clone().layer(Extension(ClientNames::new(names))),
            };
            serve_http(secured.stream, secured.protocol, router, caller, &context).await;
        }
        Ok(Err(error)) => tracing::debug!(%error, "TLS handshake of connection failed"),
        Err(_) => tracing::debug!("TLS handshake of connection timed out"),
    }
}

async fn serve_http<S>(
    stream: S,
    protocol: HttpVersion,
    router: Router,
    caller: Option<Caller>,
    context: &ConnectionContext,
) where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let builder = builder(protocol, &context.limits);
    let activity = Arc::new(Activity::new());
    let counted = Arc::clone(&activity);
    let refusal = Arc::new(Notify::new());
    let refuse = Arc::clone(&refusal);

    let service = TowerToHyperService::new(service_fn(move |request| {
        // A connection outlasts the knowledge with which it was accepted.
        if caller.as_ref().is_some_and(Caller::is_refused) {
            refuse.notify_one();
            return future::err(io::Error::from(io::ErrorKind::PermissionDenied)).left_future();
        }

        let in_flight = counted.start_request();
        let response = router.clone().oneshot(request).inspect(move |_| drop(in_flight));
        response.map_err(|never| match never {}).right_future()
    }));

    let connection = builder.serve_connection(TokioIo::new(stream), service);
    tokio::pin!(connection);
    let mut phase = context.phase.clone();
    let shutdown = async {
        wait_for_closing(&mut phase).await;
        if protocol == HttpVersion::Http1 {
            tokio::time::sleep(LINGER).await;
        }
    };
    let ended = tokio::select! {
        ended = &mut connection => ended,
        () = refusal.notified() => return,
        () = shutdown => {
            connection.as_mut().graceful_shutdown();
            connection.await
        }
        () = activity.wait_for_idle(context.limits.idle) => {
            connection.as_mut().graceful_shutdown();
            // Drop the connection if the client ignores the graceful shutdown.
            timeout(context.limits.handshake, connection).await.unwrap_or(Ok(()))
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "failed to serve connection");
    }
}

fn builder(protocol: HttpVersion, limits: &ConnectionLimits) -> Builder<TokioExecutor> {
    let mut builder = Builder::new(TokioExecutor::new());
    builder
        .http1()
        .timer(TokioTimer::new())
        .header_read_timeout(limits.header)
        .max_buf_size(MAX_HEADER_BYTES.into());
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_concurrent_streams(limits.streams)
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(STREAM_WINDOW.saturating_mul(limits.streams))
        .max_header_list_size(MAX_HEADER_BYTES.into())
        .keep_alive_interval(KEEP_ALIVE_INTERVAL)
        .keep_alive_timeout(KEEP_ALIVE_TIMEOUT);
    match protocol {
        HttpVersion::Http1 => builder.http1_only(),
        HttpVersion::Http2 => builder.http2_only(),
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

    fn test_context(phase: watch::Receiver<ListenerPhase>) -> ConnectionContext {
        ConnectionContext {
            tls: None,
            limits: ConnectionLimits::default(),
            router: Router::new(),
            phase,
            counts: ConnectionCounts::default(),
            callers: None,
        }
    }

    #[tokio::test(start_paused = true)]
    async fn idle_connection_is_closed() {
        let (_serving, phase) = watch::channel(ListenerPhase::Serving);
        let context = test_context(phase);
        let (client_io, server_io) = tokio::io::duplex(1 << 16);
        let served = tokio::spawn(async move {
            serve_http(server_io, HttpVersion::Http2, Router::new(), None, &context).await;
        });
        let client = handshake(TokioExecutor::new(), TokioIo::new(client_io));
        let (_sender, connection): (SendRequest<Body>, _) = client.await.unwrap();
        tokio::spawn(connection);
        let served = timeout(Duration::from_mins(10), served).await;
        served.unwrap().unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn unread_body_does_not_block_other_streams() {
        let unread = |request: Request<Body>| async move {
            pending::<()>().await;
            drop(request);
        };
        let read = |body: Bytes| async move { body.len().to_string() };
        let (_serving, phase) = watch::channel(ListenerPhase::Serving);
        let context = test_context(phase);
        let router = Router::new().route("/unread", post(unread)).route("/read", post(read));
        let (client_io, server_io) = tokio::io::duplex(1 << 16);
        tokio::spawn(async move {
            serve_http(server_io, HttpVersion::Http2, router, None, &context).await;
        });
        let client = handshake(TokioExecutor::new(), TokioIo::new(client_io));
        let (mut sender, connection) = client.await.unwrap();
        tokio::spawn(connection);
        let request = |path: &str, length: usize| {
            let request = Request::post(format!("http://localhost{path}"));
            request.body(Body::from(vec![b' '; length])).unwrap()
        };
        let waiting = sender.send_request(request("/unread", 2 << 20));
        let response = sender.send_request(request("/read", 1 << 20));
        let response = timeout(Duration::from_secs(5), response).await;
        assert_eq!(response.unwrap().unwrap().status(), StatusCode::OK);
        drop(waiting);
    }
}
