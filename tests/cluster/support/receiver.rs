//! A receiver of notifications on loopback.

use std::sync::{Arc, Mutex};
use std::time::Instant;

use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri};
use serde_json::Value;

use crate::harness::{BackgroundTask, TestCluster, lock};

/// Seconds that the receiver asks for when it is busy.
pub(crate) const RETRY_AFTER: u64 = 12;

#[derive(Debug, Clone)]
pub(crate) struct Received {
    pub(crate) at: Instant,
    pub(crate) path: String,
    pub(crate) headers: HeaderMap,
    pub(crate) body: String,
}

impl Received {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap()
    }
}

pub(crate) struct Receiver {
    pub(crate) url: String,
    received: Arc<Mutex<Vec<Received>>>,
    _task: BackgroundTask,
}

impl Receiver {
    /// Starts a receiver that is busy for the first request that contains `busy_for`. It never
    /// responds on the path `/hangs`, and has no channel at `/gone`.
    pub(crate) fn start(cluster: &TestCluster, busy_for: &'static str) -> Self {
        let received = Arc::<Mutex<Vec<Received>>>::default();
        let log = Arc::clone(&received);
        let handle = move |uri: Uri, headers: HeaderMap, body: String| async move {
            let is_busy =
                body.contains(busy_for) && lock(&log).iter().all(|it| !it.body.contains(busy_for));
            let at = Instant::now();
            let path = uri.path().to_owned();
            lock(&log).push(Received { at, path, headers, body });
            let (status, text) = match uri.path() {
                "/hangs" => std::future::pending().await,
                "/gone" => (StatusCode::GONE, "channel_is_archived"),
                _ if is_busy => (StatusCode::TOO_MANY_REQUESTS, "rate_limited"),
                _ => (StatusCode::OK, "ok"),
            };
            (status, is_busy.then_some([("retry-after", RETRY_AFTER)]), text)
        };
        let socket = cluster.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).unwrap();
        Self {
            url: format!("http://{}", socket.local_addr().unwrap()),
            received,
            _task: cluster.spawn(async {
                axum::serve(socket, Router::new().fallback(handle)).await.unwrap();
            }),
        }
    }

    /// Returns the requests to a path whose body contains a text.
    pub(crate) fn requests(&self, path: &str, text: &str) -> Vec<Received> {
        let all = lock(&self.received);
        all.iter().filter(|it| it.path == path && it.body.contains(text)).cloned().collect()
    }
}
