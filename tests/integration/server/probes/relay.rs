//! TCP proxy that can drop the responses to writes, as a badly timed network failure would, or
//! stall without closing anything.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{RwLock, RwLockWriteGuard};

/// A proxy on loopback.
pub(super) struct Relay {
    pub(super) port: u16,
    state: Arc<RelayState>,
}

/// Upstream port, and whether responses are dropped.
struct RelayState {
    upstream_port: u16,
    drops_responses: AtomicBool,
    /// Locked for writing while the relay is suspended.
    gate: RwLock<()>,
}

/// Statement whose response is dropped.
const WRITE: &[u8] = b"INSERT INTO firebreak_probe";

impl Relay {
    /// Starts a proxy to the server on this port.
    pub(super) async fn start(port: u16) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let local_port = listener.local_addr().unwrap().port();
        let state = Arc::new(RelayState {
            upstream_port: port,
            drops_responses: AtomicBool::new(false),
            gate: RwLock::new(()),
        });
        let shared = Arc::clone(&state);
        tokio::spawn(async move {
            loop {
                let (client, _) = listener.accept().await.unwrap();
                tokio::spawn(proxy_connection(client, Arc::clone(&shared)));
            }
        });
        Self { port: local_port, state }
    }

    /// Holds back all traffic until the result is dropped.
    pub(super) async fn suspend(&self) -> RwLockWriteGuard<'_, ()> {
        self.state.gate.write().await
    }

    /// Sets whether responses to writes are dropped from now on.
    pub(super) fn set_drop_responses(&self, enabled: bool) {
        self.state.drops_responses.store(enabled, Ordering::Relaxed);
    }
}

async fn proxy_connection(client: TcpStream, state: Arc<RelayState>) {
    let Ok(server) = TcpStream::connect(("127.0.0.1", state.upstream_port)).await else {
        return;
    };
    let mute = AtomicBool::new(false);
    let (from_client, to_client) = client.into_split();
    let (from_server, to_server) = server.into_split();
    let requests = forward(from_client, to_server, &state.gate, |bytes| {
        let writes = bytes.windows(WRITE.len()).any(|it| it == WRITE);
        if writes && state.drops_responses.load(Ordering::Relaxed) {
            mute.store(true, Ordering::Relaxed);
        }
        true
    });
    let responses = forward(from_server, to_client, &state.gate, |_| !mute.load(Ordering::Relaxed));
    // A disconnect only affects the client: the server still executes what it has received.
    tokio::join!(requests, responses);
}

async fn forward(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    gate: &RwLock<()>,
    should_forward: impl Fn(&[u8]) -> bool,
) {
    let mut bytes = vec![0; 16 << 10];
    while let Ok(count @ 1..) = from.read(&mut bytes).await {
        drop(gate.read().await);
        if should_forward(&bytes[..count]) && to.write_all(&bytes[..count]).await.is_err() {
            break;
        }
    }
    to.shutdown().await.ok();
}
