//! Writes the records of admitted requests to the history, without delaying those requests.

use std::time::Duration;

use kube::Client;
use tokio::sync::mpsc;
use tokio::time::sleep;

use super::outcome::PendingOutcome;
use crate::base::backoff::exponential_delay;
use crate::cluster::k8s::Task;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::record_pages::{self, Record};

/// Number of requests whose records can wait for the API server.
const QUEUE_CAPACITY: usize = 1_024;
const FIRST_RETRY: Duration = Duration::from_millis(100);
const MAX_RETRY: Duration = Duration::from_secs(10);

#[derive(Clone)]
pub(crate) struct RecordWriter<R>(mpsc::Sender<Vec<R>>);

impl<R: Record> RecordWriter<R> {
    /// Returns the writer, and adds its task to `tasks`.
    pub(crate) fn start(client: Client, tasks: &mut Vec<Task>) -> Self {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        tasks.push(Box::pin(write_loop(DynamicClient::new(client), receiver)));
        Self(sender)
    }

    /// Writes the records of a request once its effect has been seen.
    pub(super) fn write_after(&self, outcome: PendingOutcome, records: Vec<R>) {
        let writer = self.clone();
        tokio::spawn(async move {
            if outcome.has_happened().await {
                writer.write(records);
            }
        });
    }

    pub(super) fn write(&self, records: Vec<R>) {
        if !records.is_empty()
            && let Err(error) = self.0.try_send(records)
        {
            log_unwritten(&error.into_inner(), "the queue is full");
        }
    }
}

async fn write_loop<R: Record>(client: DynamicClient, mut receiver: mpsc::Receiver<Vec<R>>) {
    while let Some(mut records) = receiver.recv().await {
        let mut failures = 0;
        while let Err(error) = record_pages::append(&client, &mut records).await {
            if error.is_permanent() {
                log_unwritten(&records, &error.to_string());
                break;
            }
            sleep(exponential_delay(FIRST_RETRY, MAX_RETRY, failures)).await;
            failures += 1;
        }
    }
    // The server treats the end of a task as a failure.
    std::future::pending::<()>().await;
}

/// Keeps records in the log, because nothing else remains of their objects.
fn log_unwritten(records: &[impl Record], error: &str) {
    for record in records {
        let record = serde_json::json!(record).to_string();
        tracing::error!(error, record, "failed to write a record to a HistoryPage");
    }
}
