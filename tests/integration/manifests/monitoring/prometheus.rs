//! Runs and queries a real Prometheus on loopback, which scrapes a metrics endpoint served by the
//! test.

use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use firebreak::cluster::telemetry::metrics::{ExpositionFormat, Metrics};
use serde_json::Value;

use super::find_binary;
use crate::support::ports;
use crate::support::source::root;

/// Parent of the Prometheus data directory.
const TMP_DIR: &str = env!("CARGO_TARGET_TMPDIR");
/// Maximum time to wait for a query to return data.
const WAIT_TIMEOUT: Duration = Duration::from_mins(5);

/// A Prometheus process, killed on drop.
pub(super) struct Prometheus {
    child: Child,
    port: u16,
}

impl Prometheus {
    /// Starts Prometheus with the script that developers use, scraping `metrics_port`. Panics if
    /// it is not installed.
    pub(super) fn start(metrics_port: u16) -> Self {
        find_binary("prometheus");
        let [port] = ports::free();
        let child = Command::new(root().join("tests/integration/manifests/monitoring/prometheus"))
            .arg(metrics_port.to_string())
            .env("PROMETHEUS_PORT", port.to_string())
            .env("EVERY", "250ms")
            .env("TMPDIR", TMP_DIR)
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        Self { child, port }
    }

    /// Runs an instant query.
    ///
    /// # Errors
    /// Returns the I/O error, or the response if it has no result.
    pub(super) fn query(&self, query: &str) -> Result<Vec<Value>, String> {
        let path = format!("/api/v1/query?query={}", percent_encode(query));
        let response = self.get(&path).map_err(|error| error.to_string())?;
        match response["data"]["result"].as_array() {
            Some(result) => Ok(result.clone()),
            None => Err(response.to_string()),
        }
    }

    /// Waits until a query returns data.
    pub(super) fn wait_for_data(&mut self, query: &str) {
        let start = Instant::now();
        loop {
            let result = self.query(query);
            if result.as_ref().is_ok_and(|result| !result.is_empty()) {
                return;
            }
            let exit_status = self.child.try_wait().unwrap();
            let keep_waiting = exit_status.is_none() && start.elapsed() < WAIT_TIMEOUT;
            assert!(keep_waiting, "{query}: {result:?}, {exit_status:?}");
            thread::sleep(Duration::from_millis(50));
        }
    }

    pub(super) fn get(&self, path: &str) -> std::io::Result<Value> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port))?;
        write!(stream, "GET {path} HTTP/1.0\r\nhost: localhost\r\n\r\n")?;
        let mut response = String::new();
        stream.read_to_string(&mut response)?;
        let body = response.split_once("\r\n\r\n").map_or("", |(_, body)| body);
        Ok(serde_json::from_str(body).unwrap_or_default())
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
        let dir = format!("firebreak-prometheus-{}", self.port);
        let _ = std::fs::remove_dir_all(Path::new(TMP_DIR).join(dir));
    }
}

fn percent_encode(query: &str) -> String {
    let bytes = query.bytes().map(|byte| format!("%{byte:02X}"));
    bytes.collect()
}

/// Serves the current metrics as firebreak does, and returns the port.
pub(super) fn serve_metrics(metrics: &Arc<Metrics>) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let metrics = Arc::clone(metrics);
    thread::spawn(move || {
        for stream in listener.incoming() {
            // Ignore clients that have disconnected.
            let _ = respond(stream.unwrap(), &metrics);
        }
    });
    port
}

fn respond(mut stream: TcpStream, metrics: &Metrics) -> std::io::Result<()> {
    let mut request = Vec::new();
    let mut buffer = [0; 1024];
    while !request.ends_with(b"\r\n\r\n") {
        let read = stream.read(&mut buffer)?;
        if read == 0 {
            return Ok(());
        }
        request.extend_from_slice(&buffer[..read]);
    }
    let request = String::from_utf8_lossy(&request).to_lowercase();
    let accept = request.lines().find_map(|it| it.strip_prefix("accept:"));
    let format = ExpositionFormat::negotiate(accept.unwrap_or_default());
    let body = metrics.encode_as(format);
    let content_type = format.content_type();
    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 200 OK\r\ncontent-type: {content_type}\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n{body}"
    )
}
