//! Records reviews for replay. Each goes into its own file, with everything that its verdict
//! depended on (`recorded_review`).
//!
//! Recording never delays a response. Reviews are queued for one task (`writer`), which stores as
//! much of the cluster as is needed to reproduce the verdict (`subset`). Reviews that it cannot
//! keep up with are dropped and counted. The directory has a size limit, and the oldest files are
//! deleted first (`ring`).

mod names;
mod page;
mod part;
mod ring;
mod writer;

pub use names::salt;
pub use page::{Page, Scene};

use std::sync::Arc;

use jiff::Timestamp;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::{Instant, sleep};

use crate::config::Recording;
use crate::judge::Verdict;
use crate::k8s::Task;
use crate::k8s::view::View;
use crate::ledger::Reservation;
use crate::telemetry::metrics::{Family, metrics};
use writer::Writer;

/// Maximum number of queued reviews. Each holds the view that it was judged against.
const WAITING: usize = 32;
/// Maximum total size of the queued bodies, in bytes.
const ROOM: usize = 16 << 20;
/// Bytes per memory permit.
const UNIT: usize = 1 << 10;

/// Inputs of a verdict.
#[derive(Debug)]
pub struct Basis {
    /// Time of the verdict.
    pub now: Timestamp,
    /// Inputs of `judge`, or a description of the validator that decided instead.
    pub judged: Result<Judged, &'static str>,
}

/// Cluster state that was passed to `judge`.
#[derive(Debug)]
pub struct Judged {
    /// The cluster and the policies.
    pub view: View,
    /// Reservations of other experiments that counted as live.
    pub others: Vec<Reservation>,
}

/// A review that is queued for recording.
struct Taken {
    body: Vec<u8>,
    verdict: Verdict,
    basis: Basis,
}

/// Handle for recording reviews.
#[derive(Debug, Clone)]
pub struct Recorder {
    sender: mpsc::Sender<(Taken, OwnedSemaphorePermit)>,
    room: Arc<Semaphore>,
}

impl Recorder {
    /// Returns the recorder and the future that writes the files.
    pub fn of(recording: Recording) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (sender, taken) = mpsc::channel(WAITING);
        let room = Arc::new(Semaphore::new(ROOM / UNIT));
        (Self { sender, room }, work(taken, recording))
    }

    /// Creates a recorder if recording is enabled, and adds its future to `tasks`.
    pub fn start(recording: Option<Recording>, tasks: &mut Vec<Task>) -> Option<Self> {
        let (recorder, work) = Self::of(recording?);
        tasks.push(Box::pin(work));
        Some(recorder)
    }

    /// Queues the body of a review and its verdict. Skips requests that passed without being
    /// judged.
    pub fn record(&self, body: Vec<u8>, verdict: Verdict, basis: Basis) {
        if verdict.passed.is_some() {
            return;
        }
        let units = u32::try_from(body.len() / UNIT + 1).unwrap_or(u32::MAX);
        let room = Arc::clone(&self.room).try_acquire_many_owned(units);
        let taken = Taken {
            body,
            verdict,
            basis,
        };
        let sent = room.is_ok_and(|room| self.sender.try_send((taken, room)).is_ok());
        if !sent {
            metrics().count(Family::Recorded, &["Dropped"]);
        }
    }
}

/// Writes queued reviews until all senders are dropped. After each one it sleeps for as long as it
/// worked, to leave CPU for admission.
async fn work(mut taken: mpsc::Receiver<(Taken, OwnedSemaphorePermit)>, recording: Recording) {
    let mut writer = Writer::new(recording.clone());
    while let Some((next, room)) = taken.recv().await {
        let began = Instant::now();
        let writing = tokio::task::spawn_blocking(move || {
            writer.write(&next);
            drop(room);
            writer
        });
        writer = writing
            .await
            .unwrap_or_else(|_| Writer::new(recording.clone()));
        sleep(began.elapsed()).await;
    }
}
