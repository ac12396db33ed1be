//! The queue of a route, which is stored in its status.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;

use super::events::MAX_AGE;
use super::request::DeliveryError;
use crate::api::common::values::Rfc3339Time;
use crate::api::notification::{Notification, NotificationRouteStatus};
use crate::base::backoff::exponential_delay;

const MAX_PENDING: usize = 100;
/// Maximum number of remembered IDs. Further events wait until others have ended.
const MAX_QUEUED: usize = 10_000;
const FIRST_RETRY: Duration = Duration::from_secs(2);
const MAX_RETRY: Duration = Duration::from_mins(15);

impl NotificationRouteStatus {
    /// Queues the events that are new, as far as there is room. If `current` is complete, the IDs
    /// of events that have ended are forgotten.
    pub(super) fn enqueue(&mut self, current: &[Notification], is_complete: bool, now: Timestamp) {
        let before = self.pending.len();
        self.pending.retain(|it| !it.is_expired(now));
        self.dropped += (before - self.pending.len()) as u64;
        if is_complete {
            let ids: BTreeSet<&String> =
                current.iter().chain(&self.pending).map(|it| &it.id).collect();
            self.queued.retain(|it| ids.contains(it));
        }
        let known: BTreeSet<&String> = self.queued.iter().collect();
        let room = MAX_PENDING.saturating_sub(self.pending.len());
        let room = room.min(MAX_QUEUED.saturating_sub(known.len()));
        let new = current.iter().filter(|it| !known.contains(&it.id)).take(room);
        let new: Vec<Notification> = new.cloned().collect();
        self.queued.extend(new.iter().map(|it| it.id.clone()));
        self.pending.extend(new);
    }

    /// Returns the notification to send now.
    pub(super) fn due(&self, now: Timestamp) -> Option<&Notification> {
        let may_send = self.retry_at.is_none_or(|it| it.0 <= now);
        self.pending.first().filter(|_| may_send)
    }

    /// Records the result of an attempt to send the notification with this ID.
    pub(super) fn record(&mut self, id: &str, result: Result<(), DeliveryError>, now: Timestamp) {
        let Err(error) = result else {
            self.pending.retain(|it| it.id != id);
            self.delivered_at = Some(Rfc3339Time(now));
            (self.error, self.failures, self.retry_at) = (None, 0, None);
            return;
        };
        if error.is_rejected {
            self.pending.retain(|it| it.id != id);
            self.dropped += 1;
        }
        let backoff = exponential_delay(FIRST_RETRY, MAX_RETRY, self.failures);
        let backoff = backoff.mul_f64(1.0 + fastrand::f64() / 4.0);
        let delay = backoff.max(error.retry_after.unwrap_or_default().min(MAX_AGE));
        self.retry_at = now.checked_add(delay).ok().map(Rfc3339Time);
        self.failures = self.failures.saturating_add(1);
        self.error = Some(error.message);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::notification::NotificationEvent;

    const START: Timestamp = Timestamp::UNIX_EPOCH;

    fn events(count: usize) -> Vec<Notification> {
        let new = |it| Notification::new(NotificationEvent::Breach, "x", it, START, String::new());
        (0..count).map(new).collect()
    }

    #[test]
    fn burst_is_sent_once_and_in_order_through_a_bounded_queue() {
        let current = events(250);
        let mut status = NotificationRouteStatus::default();
        let mut sent = Vec::new();
        for _ in 0..300 {
            status.enqueue(&current, true, START);
            assert!(status.pending.len() <= MAX_PENDING);
            if let Some(due) = status.due(START).cloned() {
                status.record(&due.id, Ok(()), START);
                sent.push(due);
            }
        }
        assert_eq!(sent, current);
        status.enqueue(&[], false, START);
        assert_eq!(status.queued.len(), 250);
        status.enqueue(&[], true, START);
        assert_eq!(status.queued.len(), 0);
    }

    #[test]
    fn failures_back_off_until_the_notification_expires() {
        let mut status = NotificationRouteStatus::default();
        let mut now = START;
        let mut delays = Vec::new();
        status.enqueue(&events(1), true, now);
        while let Some(due) = status.due(now).cloned() {
            status.record(&due.id, Err("down".to_owned().into()), now);
            assert_eq!(status.due(now), None);
            let retry_at = status.retry_at.unwrap().0;
            delays.push(retry_at.duration_since(now).as_secs());
            now = retry_at;
            status.enqueue(&[], true, now);
        }
        assert!(delays[..10].is_sorted() && delays[0] == 2, "{delays:?}");
        assert!(delays[10..].iter().all(|it| (900..=1_125).contains(it)), "{delays:?}");
        assert_eq!((status.dropped, now.as_second() / 3_600), (1, 24));
    }

    #[test]
    fn rejected_notification_does_not_block_the_next() {
        let current = events(2);
        let mut status = NotificationRouteStatus::default();
        status.enqueue(&current, true, START);
        let rejection = DeliveryError { is_rejected: true, .."too large".to_owned().into() };
        status.record(&current[0].id, Err(rejection), START);
        assert_eq!((status.dropped, status.due(START + MAX_RETRY)), (1, current.get(1)));
    }
}
