//! A work queue that decides when each object is reconciled: when something that it depends on has
//! changed, when its deadline has come, or after a backoff.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::time::Duration;

use futures::future::select_all;
use tokio::time::{Instant, sleep_until};

use crate::base::backoff::exponential_delay;
use crate::cluster::k8s::changes::Changes;

/// Delay after the first failure. It doubles with each further one.
const FIRST_BACKOFF: Duration = Duration::from_millis(250);
/// Number of immediate requeues in a row after which they count as failures.
const MAX_IMMEDIATE: u32 = 16;

/// When to reconcile an object again, even if nothing changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Requeue {
    Never,
    After(Duration),
    /// The reconcile failed.
    Backoff,
}

/// The queue. Objects are identified by their UID.
pub(super) struct WorkQueue {
    entries: HashMap<String, Entry>,
    max_backoff: Duration,
}

#[derive(Default)]
struct Entry {
    /// Hash of the inputs when the last reconcile started.
    inputs: u64,
    in_progress: bool,
    deadline: Option<Instant>,
    failures: u32,
    immediate: u32,
}

/// Hashes the inputs of a reconcile.
pub(super) fn hash_of(inputs: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    inputs.hash(&mut hasher);
    hasher.finish()
}

impl WorkQueue {
    pub(super) fn new(max_backoff: Duration) -> Self {
        Self { entries: HashMap::new(), max_backoff }
    }

    /// Returns whether to reconcile an object now. If so, the caller must report the result to
    /// [`Self::finish`]. A change during a reconcile makes the object due again afterwards.
    pub(super) fn start(&mut self, uid: &str, inputs: u64) -> bool {
        let is_due = self.entries.get(uid).is_none_or(|it| {
            let has_expired = it.deadline.is_some_and(|at| at <= Instant::now());
            !it.in_progress && (it.inputs != inputs || has_expired)
        });
        if is_due {
            let entry = self.entries.entry(uid.to_owned()).or_default();
            (entry.inputs, entry.in_progress, entry.deadline) = (inputs, true, None);
        }
        is_due
    }

    pub(super) fn finish(&mut self, uid: &str, requeue: Requeue) {
        let entry = self.entries.entry(uid.to_owned()).or_default();
        let is_immediate = requeue == Requeue::After(Duration::ZERO);
        entry.immediate = if is_immediate { entry.immediate + 1 } else { 0 };
        let has_failed = requeue == Requeue::Backoff || entry.immediate > MAX_IMMEDIATE;
        let delay = match requeue {
            _ if has_failed => {
                Some(exponential_delay(FIRST_BACKOFF, self.max_backoff, entry.failures))
            }
            Requeue::After(delay) => Some(delay),
            Requeue::Never | Requeue::Backoff => None,
        };
        entry.failures = if has_failed { entry.failures.saturating_add(1) } else { 0 };
        entry.deadline = delay.and_then(|it| Instant::now().checked_add(it));
        entry.in_progress = false;
    }

    /// Waits for the earliest deadline.
    pub(super) async fn next_deadline(&self) {
        match self.entries.values().filter_map(|it| it.deadline).min() {
            Some(deadline) => sleep_until(deadline).await,
            None => std::future::pending().await,
        }
    }

    /// Waits for the earliest deadline, or for a change of any of the caches.
    pub(super) async fn next_event(&self, triggers: &mut [Changes]) {
        if triggers.is_empty() {
            return self.next_deadline().await;
        }
        let changes = triggers.iter_mut().map(|changes| Box::pin(changes.next()));
        tokio::select! {
            () = self.next_deadline() => {}
            _ = select_all(changes) => {}
        }
    }

    /// Removes and returns the objects that are no longer wanted and not being reconciled.
    pub(super) fn retain(&mut self, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
        let unwanted = |uid: &String, entry: &mut Entry| !entry.in_progress && !is_wanted(uid);
        self.entries.extract_if(unwanted).map(|it| it.0).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    /// Finishes a reconcile, and returns the time until the next one.
    async fn delay(queue: &mut WorkQueue, requeue: Requeue) -> Duration {
        let started = Instant::now();
        queue.finish("a", requeue);
        queue.next_deadline().await;
        assert!(queue.start("a", 0));
        started.elapsed()
    }

    #[tokio::test(start_paused = true)]
    async fn object_is_due_when_its_inputs_change_but_never_twice_at_once() {
        let mut queue = WorkQueue::new(SECOND);
        assert!(queue.start("a", 1));
        assert!(!queue.start("a", 2));
        assert!(queue.retain(|_| false).is_empty());
        queue.finish("a", Requeue::Never);
        assert!(!queue.start("a", 1));
        assert!(queue.start("a", 2));
        queue.finish("a", Requeue::After(SECOND));
        assert_eq!(queue.retain(|_| false), ["a"]);
    }

    #[tokio::test(start_paused = true)]
    async fn backoff_doubles_up_to_its_limit_and_resets_after_a_success() {
        let mut queue = WorkQueue::new(SECOND);
        for millis in [250, 500, 1000, 1000] {
            assert_eq!(delay(&mut queue, Requeue::Backoff).await.as_millis(), millis);
        }
        assert_eq!(delay(&mut queue, Requeue::After(SECOND * 9)).await, SECOND * 9);
        assert_eq!(delay(&mut queue, Requeue::Backoff).await, FIRST_BACKOFF);
    }

    #[tokio::test(start_paused = true)]
    async fn endless_immediate_requeues_back_off() {
        let mut queue = WorkQueue::new(SECOND);
        let now = Requeue::After(Duration::ZERO);
        for _ in 0..MAX_IMMEDIATE {
            assert_eq!(delay(&mut queue, now).await, Duration::ZERO);
        }
        assert_eq!(delay(&mut queue, now).await, FIRST_BACKOFF);
    }
}
