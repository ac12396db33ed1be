//! Reviews that are recorded, to be judged again: each with all that its verdict depended on, in a file of its
//! own (`page`).
//!
//! No answer waits for it. What is answered is told in passing; one task writes it down (`writer`), with as much
//! of the cluster as it takes to come to the same verdict (`part`). What it cannot keep up with is left out and
//! counted. A folder holds so many bytes at most, and the oldest files make way (`ring`).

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

/// How many reviews may wait to be written. Each holds the view it was judged with.
const WAITING: usize = 32;
/// How many bytes they may have together.
const ROOM: usize = 16 << 20;
/// How many bytes one permit stands for.
const UNIT: usize = 1 << 10;

/// What a verdict was made of.
#[derive(Debug)]
pub struct Basis {
    /// The instant of the judgement.
    pub now: Timestamp,
    /// What it was judged with; where it was not, who else decided.
    pub judged: Result<Judged, &'static str>,
}

/// What the judge was given.
#[derive(Debug)]
pub struct Judged {
    /// The cluster and the policies.
    pub view: View,
    /// What others had been promised, and counted as live.
    pub others: Vec<Reservation>,
}

/// A review that was answered.
struct Taken {
    body: Vec<u8>,
    verdict: Verdict,
    basis: Basis,
}

/// Where it is told what was answered.
#[derive(Debug, Clone)]
pub struct Recorder {
    sender: mpsc::Sender<(Taken, OwnedSemaphorePermit)>,
    room: Arc<Semaphore>,
}

impl Recorder {
    /// A recorder, and the work to be done for it.
    pub fn of(recording: Recording) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (sender, taken) = mpsc::channel(WAITING);
        let room = Arc::new(Semaphore::new(ROOM / UNIT));
        (Self { sender, room }, work(taken, recording))
    }

    /// The same where recording is wanted; the work is one of these tasks.
    pub fn start(recording: Option<Recording>, tasks: &mut Vec<Task>) -> Option<Self> {
        let (recorder, work) = Self::of(recording?);
        tasks.push(Box::pin(work));
        Some(recorder)
    }

    /// Has the body of a review written down with its verdict. What passes without being judged is not.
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

/// Writes what is told until nobody is left to tell it. It rests as long as it worked, so that answers have the
/// processor too.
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
