//! Runs and queries a real Prometheus on loopback, which scrapes a metrics endpoint served by the
//! test.

use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use firebreak::telemetry::metrics::{Format, Metrics};
use serde_json::Value;

use super::program;
use crate::support::ports;
use crate::support::source::root;

/// Parent of the Prometheus data directory.
const TEMPORARY: &str = env!("CARGO_TARGET_TMPDIR");
/// Maximum time to wait for a query to return data.
const PATIENCE: Duration = Duration::from_mins(5);

/// A Prometheus process, killed on drop.
pub(super) struct Prometheus {
    child: Child,
    port: u16,
}

impl Prometheus {
    /// Starts Prometheus with the script that developers use, scraping `metrics_port`. Returns
    /// `None` if it is not installed.
    pub(super) fn start(page: u16) -> Option<Self> {
        program("prometheus")?;
        let [port] = ports::free();
        let child = Command::new(root().join("tests/manifests/monitoring/prometheus"))
            .arg(page.to_string())
            .env("PROMETHEUS_PORT", port.to_string())
            .env("EVERY", "250ms")
            .env("TMPDIR", TEMPORARY)
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        Some(Self { child, port })
    }

    /// Runs an instant query.
    ///
    /// # Errors
    /// Returns the I/O error, or the response if it has no result.
    pub(super) fn ask(&self, query: &str) -> Result<Vec<Value>, String> {
        let path = format!("/api/v1/query?query={}", encoded(query));
        let answer = self.get(&path).map_err(|error| error.to_string())?;
        match answer["data"]["result"].as_array() {
            Some(found) => Ok(found.clone()),
            None => Err(answer.to_string()),
        }
    }

    /// Waits until a query returns data.
    pub(super) fn until(&mut self, query: &str) {
        let begun = Instant::now();
        loop {
            let found = self.ask(query);
            if found.as_ref().is_ok_and(|found| !found.is_empty()) {
                return;
            }
            let ended = self.child.try_wait().unwrap();
            let waits = ended.is_none() && begun.elapsed() < PATIENCE;
            assert!(waits, "{query}: {found:?}, {ended:?}");
            thread::sleep(Duration::from_millis(50));
        }
    }

    pub(super) fn get(&self, path: &str) -> std::io::Result<Value> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port))?;
        write!(stream, "GET {path} HTTP/1.0\r\nhost: localhost\r\n\r\n")?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        let body = answer.split_once("\r\n\r\n").map_or("", |(_, body)| body);
        Ok(serde_json::from_str(body).unwrap_or_default())
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
        let folder = format!("firebreak-prometheus-{}", self.port);
        let _ = std::fs::remove_dir_all(Path::new(TEMPORARY).join(folder));
    }
}

fn encoded(query: &str) -> String {
    let bytes = query.bytes().map(|byte| format!("%{byte:02X}"));
    bytes.collect()
}

/// Serves the current metrics as firebreak does, and returns the port.
pub(super) fn serve(metrics: &Arc<Metrics>) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let metrics = Arc::clone(metrics);
    thread::spawn(move || {
        for stream in listener.incoming() {
            // Ignore clients that have disconnected.
            let _ = answer(stream.unwrap(), &metrics);
        }
    });
    port
}

fn answer(mut stream: TcpStream, metrics: &Metrics) -> std::io::Result<()> {
    let mut request = Vec::new();
    let mut part = [0; 1024];
    while !request.ends_with(b"\r\n\r\n") {
        let read = stream.read(&mut part)?;
        if read == 0 {
            return Ok(());
        }
        request.extend_from_slice(&part[..read]);
    }
    let request = String::from_utf8_lossy(&request).to_lowercase();
    let accept = request.lines().find_map(|it| it.strip_prefix("accept:"));
    let format = Format::accepted(accept.unwrap_or_default());
    let page = metrics.page_as(format);
    let (kind, length) = (format.content_type(), page.len());
    write!(
        stream,
        "HTTP/1.1 200 OK\r\ncontent-type: {kind}\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n{page}"
    )
}
