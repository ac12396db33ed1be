//! A TCP load balancer that stands in for a Service: it forwards the API server's connections to
//! ready backends.

use std::collections::BTreeMap;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Condvar, Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use super::control_plane::lock;

/// Timeout of probes and other plain HTTP requests. A backend that is down fails immediately.
const HTTP_TIMEOUT: Duration = Duration::from_secs(20);

/// A server behind the balancer.
#[derive(Clone)]
pub(crate) struct Backend {
    /// Address that receives admission requests.
    pub(crate) address: SocketAddr,
    /// Address that serves `GET /readyz` over plain HTTP. Without one, the backend is always ready.
    pub(crate) probe: Option<SocketAddr>,
}

/// Handling of connections.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    /// Forward them round-robin.
    Pass,
    /// Close them, as if no backend were running.
    Refuse,
    /// Accept them and never respond.
    Hold,
    /// Keep them open and forward requests, but hold back responses until the mode is `Pass` again.
    Mute,
}

struct Shared {
    backends: Mutex<Vec<Backend>>,
    mode: Mutex<Mode>,
    /// Notified when the mode changes.
    changed: Condvar,
    /// Client sides of the open connections, by connection number.
    open: Mutex<BTreeMap<usize, TcpStream>>,
    next_backend: AtomicUsize,
    accepted: AtomicUsize,
    delay: Mutex<Duration>,
}

/// A listening port and the backends that it forwards to.
pub(crate) struct Balancer {
    port: u16,
    shared: Arc<Shared>,
}

impl Balancer {
    /// Listens on a free port.
    pub(crate) fn new(backends: Vec<Backend>) -> Self {
        let listener =
            TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a loopback port should be free");
        let port = listener.local_addr().expect("the listener should have an address").port();
        let shared = Arc::new(Shared {
            backends: Mutex::new(backends),
            mode: Mutex::new(Mode::Pass),
            changed: Condvar::new(),
            open: Mutex::default(),
            next_backend: AtomicUsize::new(0),
            accepted: AtomicUsize::new(0),
            delay: Mutex::default(),
        });
        let acceptor = Arc::clone(&shared);
        thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                acceptor.accept(stream);
            }
        });
        Self { port, shared }
    }

    pub(crate) fn port(&self) -> u16 {
        self.port
    }

    /// Replaces the backends for new connections.
    pub(crate) fn set_backends(&self, backends: Vec<Backend>) {
        *lock(&self.shared.backends) = backends;
    }

    /// Changes the mode. Closes open connections, except when switching to `Mute` or from `Mute` to
    /// `Pass`.
    pub(crate) fn set_mode(&self, mode: Mode) {
        let before = std::mem::replace(&mut *lock(&self.shared.mode), mode);
        self.shared.changed.notify_all();
        if mode == Mode::Mute || (before, mode) == (Mode::Mute, Mode::Pass) {
            return;
        }
        for stream in std::mem::take(&mut *lock(&self.shared.open)).values() {
            // It may be closed already.
            drop(stream.shutdown(Shutdown::Both));
        }
    }

    /// Delays all responses by this much, also the events of watches. A TLS handshake is not delayed.
    pub(crate) fn set_delay(&self, delay: Duration) {
        *lock(&self.shared.delay) = delay;
    }
}

impl Drop for Balancer {
    /// Closes all connections, so that no client keeps waiting for a response.
    fn drop(&mut self) {
        self.set_mode(Mode::Refuse);
    }
}

impl Shared {
    fn accept(self: &Arc<Self>, client: TcpStream) {
        let number = self.accepted.fetch_add(1, Ordering::SeqCst);
        let mode = *lock(&self.mode);
        let upstream = match mode {
            Mode::Refuse => return,
            Mode::Hold => {
                lock(&self.open).insert(number, client);
                return;
            }
            Mode::Pass | Mode::Mute => self.next_ready(),
        };
        let upstream = upstream.and_then(|it| TcpStream::connect(it.address).ok());
        let Some((upstream, (client_reader, client_writer))) =
            upstream.zip(client.try_clone().ok().zip(client.try_clone().ok()))
        else {
            return;
        };
        let Ok(upstream_reader) = upstream.try_clone() else {
            return;
        };
        // Messages are small, and the client is waiting for them.
        for side in [&client, &upstream] {
            drop(side.set_nodelay(true));
        }
        lock(&self.open).insert(number, client);
        let sent = Arc::new(AtomicUsize::new(0));
        let (for_requests, for_responses, counted) =
            (Arc::clone(self), Arc::clone(self), Arc::clone(&sent));
        thread::spawn(move || {
            for_requests.copy(number, [client_reader, upstream], || {
                counted.fetch_add(1, Ordering::SeqCst);
                Some(Duration::ZERO)
            });
        });
        thread::spawn(move || {
            for_responses.copy(number, [upstream_reader, client_writer], || {
                // The first thing that a client sends is its hello.
                let is_handshake = sent.load(Ordering::SeqCst) < 2;
                let delay = if is_handshake { Duration::ZERO } else { *lock(&for_responses.delay) };
                for_responses.may_respond().then_some(delay)
            });
        });
    }

    /// Copies from one stream to the other until either closes, then closes both. `delay_of_next` is called for each
    /// piece, and returns `None` to close them at once.
    fn copy(
        &self,
        number: usize,
        [mut from, mut to]: [TcpStream; 2],
        delay_of_next: impl Fn() -> Option<Duration>,
    ) {
        let mut buffer = vec![0; 16 << 10];
        let (queue, queued) = mpsc::channel::<(Instant, Vec<u8>)>();
        let Ok(source) = from.try_clone() else { return };
        let writer = thread::spawn(move || {
            for (due, piece) in queued {
                thread::sleep(due.saturating_duration_since(Instant::now()));
                if to.write_all(&piece).is_err() {
                    break;
                }
            }
            // Either side may be closed already.
            drop(source.shutdown(Shutdown::Both));
            drop(to.shutdown(Shutdown::Both));
        });
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            let Some(delay) = delay_of_next() else { break };
            if queue.send((Instant::now() + delay, buffer[..length].to_vec())).is_err() {
                break;
            }
        }
        drop(queue);
        writer.join().expect("the writer should not panic");
        lock(&self.open).remove(&number);
    }

    /// Blocks while responses are held back, then returns whether to forward them. If the new mode
    /// closes connections, a held response must not get through before they are closed.
    fn may_respond(&self) -> bool {
        let mode = lock(&self.mode);
        let waited = self.changed.wait_while(mode, |mode| *mode == Mode::Mute);
        let mode = waited.unwrap_or_else(std::sync::PoisonError::into_inner);
        *mode == Mode::Pass
    }

    /// Returns the next ready backend.
    fn next_ready(&self) -> Option<Backend> {
        let backends = lock(&self.backends).clone();
        let counter = self.next_backend.fetch_add(1, Ordering::SeqCst);
        let from = counter.checked_rem(backends.len())?;
        let mut rotation = backends.iter().cycle().skip(from).take(backends.len());
        rotation.find(|backend| backend.probe.is_none_or(is_ready)).cloned()
    }
}

/// Whether `GET /readyz` returns 200.
pub(crate) fn is_ready(probe: SocketAddr) -> bool {
    get(probe, "/readyz").is_ok_and(|response| response.starts_with("HTTP/1.1 200"))
}

/// Sends a plain HTTP `GET` and returns the raw response, including headers.
pub(crate) fn get(address: SocketAddr, path: &str) -> io::Result<String> {
    request(address, &format!("GET {path} HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n"))
}

/// Sends a plain HTTP `POST` with a JSON body and returns the raw response, including headers.
pub(crate) fn post(address: SocketAddr, path: &str, body: &str) -> io::Result<String> {
    let length = body.len();
    let head = "Content-Type: application/json\r\nHost: test\r\nConnection: close";
    request(
        address,
        &format!("POST {path} HTTP/1.1\r\n{head}\r\nContent-Length: {length}\r\n\r\n{body}"),
    )
}

fn request(address: SocketAddr, text: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect_timeout(&address, HTTP_TIMEOUT)?;
    stream.set_read_timeout(Some(HTTP_TIMEOUT))?;
    stream.write_all(text.as_bytes())?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    Ok(response)
}
