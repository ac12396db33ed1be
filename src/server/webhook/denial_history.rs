//! Stores denials in the history. A response never waits for that: denials are folded in memory, and
//! each replica writes them at a limited rate.

use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, RandomState};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use kube::Client;
use tokio::sync::{Notify, mpsc};
use tokio::time::sleep;

use crate::api::history::{DenialRecord, HistoryPageSpec};
use crate::cluster::k8s::Task;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::history::{self, BatchId};
use crate::run::history::{DENIALS, page_name};

const QUEUE_CAPACITY: usize = 1_024;
/// Minimum time between two writes. etcd keeps every revision of a page for five minutes.
const WRITE_INTERVAL: Duration = Duration::from_secs(10);
/// Number of days whose denials are kept in memory while they cannot be written.
const MAX_UNWRITTEN_DAYS: usize = 7;

/// Queue of denials to store.
#[derive(Debug, Clone)]
pub(crate) struct DenialHistory {
    sender: mpsc::Sender<DenialRecord>,
    /// Number of denials that found the queue full.
    overflow: Arc<AtomicU64>,
}

/// Denials that have not been written, by the name of their page.
#[derive(Default)]
struct Unwritten {
    pages: Mutex<BTreeMap<String, HistoryPageSpec>>,
    added: Notify,
}

impl DenialHistory {
    /// Returns the queue, and adds the task that drains it to `tasks`.
    pub(crate) fn start(client: Client, tasks: &mut Vec<Task>) -> Self {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        let overflow = Arc::<AtomicU64>::default();
        let lost = Arc::clone(&overflow);
        tasks.push(Box::pin(async move {
            let unwritten = Unwritten::default();
            tokio::join!(unwritten.fold(receiver, &lost), unwritten.write_loop(&client));
        }));
        Self { sender, overflow }
    }

    pub(crate) fn add(&self, denial: DenialRecord) {
        if self.sender.try_send(denial.bounded()).is_err() {
            self.overflow.fetch_add(1, Ordering::Relaxed);
        }
    }
}

impl Unwritten {
    async fn fold(&self, mut receiver: mpsc::Receiver<DenialRecord>, overflow: &AtomicU64) {
        while let Some(denial) = receiver.recv().await {
            self.update(page_name(DENIALS, denial.last.0), |page| {
                page.dropped += overflow.swap(0, Ordering::Relaxed);
                page.add_denial(denial);
            });
        }
    }

    fn update(&self, name: String, change: impl FnOnce(&mut HistoryPageSpec)) {
        let mut pages = self.pages.lock().unwrap_or_else(PoisonError::into_inner);
        change(pages.entry(name).or_default());
        if pages.len() > MAX_UNWRITTEN_DAYS {
            pages.pop_first();
        }
        self.added.notify_one();
    }

    async fn write_loop(&self, client: &Client) {
        let mut last_error = None;
        let mut batch = BatchId { writer: RandomState::new().hash_one(DENIALS), sequence: 0 };
        loop {
            self.added.notified().await;
            let pages =
                std::mem::take(&mut *self.pages.lock().unwrap_or_else(PoisonError::into_inner));
            for (name, page) in pages {
                batch.sequence += 1;
                write_batch(client, &name, &page, batch, &mut last_error).await;
            }
            sleep(WRITE_INTERVAL).await;
        }
    }
}

/// Retries a batch without adding newer denials, because a failed write may have been stored.
async fn write_batch(
    client: &Client,
    name: &str,
    page: &HistoryPageSpec,
    batch: BatchId,
    last_error: &mut Option<ApiError>,
) {
    loop {
        let error = history::append(client, name, page, Some(batch)).await.err();
        if error != *last_error
            && let Some(error) = &error
        {
            tracing::warn!(name, %error, "failed to write HistoryPage");
        }
        *last_error = error;
        // Without the CRD or the permission, there is no history.
        if last_error.as_ref().is_none_or(ApiError::is_permanent) {
            return;
        }
        sleep(WRITE_INTERVAL).await;
    }
}

#[cfg(test)]
mod tests {
    use http::{Method, Request, Response};
    use kube::client::Body;
    use serde_json::{Value, json};

    use super::*;

    /// Stores every write of a page, and loses its response.
    async fn respond(
        page: Arc<Mutex<Value>>,
        request: Request<Body>,
    ) -> Result<Response<Body>, &'static str> {
        if request.method() == Method::GET {
            return Ok(Response::new(page.lock().unwrap().to_string().into_bytes().into()));
        }
        let body = request.into_body().collect_bytes().await.unwrap();
        *page.lock().unwrap() = serde_json::from_slice(&body).unwrap();
        Err("connection reset")
    }

    #[tokio::test(start_paused = true)]
    async fn retried_write_does_not_count_twice() {
        let page = Arc::new(Mutex::new(json!({"metadata": {}, "spec": {}})));
        let stored = Arc::clone(&page);
        let service = tower::service_fn(move |request| respond(Arc::clone(&stored), request));
        let client = Client::new(service, "default");
        let mut tasks = Vec::new();
        let replicas = [(); 2].map(|()| DenialHistory::start(client.clone(), &mut tasks));
        tokio::spawn(futures::future::join_all(tasks));
        let denial = json!({"first": "2026-11-21T10:00:00Z", "last": "2026-11-21T10:00:00Z",
            "count": 1, "user": "jane", "kind": "PodChaos", "name": "kill"});
        for replica in replicas.iter().cycle().take(6) {
            replica.add(serde_json::from_value(denial.clone()).unwrap());
            sleep(Duration::from_secs(3)).await;
        }
        sleep(WRITE_INTERVAL * 10).await;
        assert_eq!(page.lock().unwrap()["spec"]["denials"][0]["count"], 6);
    }
}
