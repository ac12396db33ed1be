//! Records reviews for replay. Each goes into its own file, with everything that its verdict
//! depended on (`recorded_review`).
//!
//! Recording never delays a response. Reviews are queued for one task (`writer`), which stores as
//! much of the cluster as is needed to reproduce the verdict (`subset`), without credentials
//! (`redaction`). Reviews that it cannot keep up with are dropped and counted. The directory has a size limit, and the oldest files are
//! deleted first (`ring`).

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

mod pseudonyms;
mod recorded_review;
mod redaction;
mod subset;
mod ring;
mod writer;

pub(crate) use pseudonyms::salt;
pub use recorded_review::RecordedReview;
pub(crate) use recorded_review::ReplayInputs;

use std::sync::Arc;

use jiff::Timestamp;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::{Instant, sleep};

use crate::admit::view::View;
use crate::cluster::config::RecordingConfig;
use crate::cluster::k8s::Task;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::Verdict;
use crate::guard::ledger::Reservation;
use writer::RecordingWriter;

/// Maximum number of queued reviews. Each holds the view that it was judged against.
const QUEUE_CAPACITY: usize = 32;
/// Maximum total size of the queued bodies, in bytes.
const MAX_QUEUED_BYTES: usize = 16 << 20;
/// Bytes per memory permit.
const BYTES_PER_PERMIT: usize = 1 << 10;

/// Inputs of a verdict.
#[derive(Debug)]
pub struct VerdictInputs {
    /// Time of the verdict.
    pub now: Timestamp,
    /// Inputs of `judge`, or a description of the validator that decided instead.
    pub judged: Result<JudgeInputs, &'static str>,
}

/// Cluster state that was passed to `judge`.
#[derive(Debug)]
pub struct JudgeInputs {
    /// The cluster and the policies.
    pub view: View,
    /// Reservations of other experiments that counted as live.
    pub others: Vec<Reservation>,
}

/// A review that is queued for recording.
struct QueuedReview {
    body: Vec<u8>,
    verdict: Verdict,
    inputs: VerdictInputs,
}

/// Handle for recording reviews.
#[derive(Debug, Clone)]
pub struct Recorder {
    sender: mpsc::Sender<(QueuedReview, OwnedSemaphorePermit)>,
    memory: Arc<Semaphore>,
}

impl Recorder {
    /// Returns the recorder and the future that writes the files.
    pub fn new(recording: RecordingConfig) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        let memory = Arc::new(Semaphore::new(MAX_QUEUED_BYTES / BYTES_PER_PERMIT));
        (Self { sender, memory }, run_writer(receiver, recording))
    }

    /// Creates a recorder if recording is enabled, and adds its future to `tasks`.
    pub(crate) fn start(recording: Option<RecordingConfig>, tasks: &mut Vec<Task>) -> Option<Self> {
        let (recorder, work) = Self::new(recording?);
        tasks.push(Box::pin(work));
        Some(recorder)
    }

    /// Queues the body of a review and its verdict. Skips requests that passed without being
    /// judged.
    pub fn record(&self, body: Vec<u8>, verdict: Verdict, inputs: VerdictInputs) {
        if verdict.passed.is_some() {
            return;
        }
        let permits = u32::try_from(body.len() / BYTES_PER_PERMIT + 1).unwrap_or(u32::MAX);
        let memory = Arc::clone(&self.memory).try_acquire_many_owned(permits);
        let queued = QueuedReview { body, verdict, inputs };
        let sent = memory.is_ok_and(|memory| self.sender.try_send((queued, memory)).is_ok());
        if !sent {
            metrics().count(Family::Recorded, &["Dropped"]);
        }
    }
}

/// Writes queued reviews until all senders are dropped. After each one it sleeps for as long as it
/// worked, to leave CPU for admission.
async fn run_writer(
    mut receiver: mpsc::Receiver<(QueuedReview, OwnedSemaphorePermit)>,
    recording: RecordingConfig,
) {
    let mut writer = RecordingWriter::new(recording.clone());
    while let Some((next, memory)) = receiver.recv().await {
        let started = Instant::now();
        let writing = tokio::task::spawn_blocking(move || {
            writer.write(&next);
            drop(memory);
            writer
        });
        writer = writing.await.unwrap_or_else(|_| RecordingWriter::new(recording.clone()));
        sleep(started.elapsed()).await;
    }
}
