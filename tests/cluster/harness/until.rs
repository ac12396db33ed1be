//! Polling with a timeout and a clear failure message.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

/// Default timeout of a wait. It is long because a busy host sometimes stalls.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_mins(5);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Sleeps after a poll that began at `started`. A poll that starts kubectl would otherwise keep a
/// core busy, and slow down what it waits for.
fn pause_after_poll(started: Instant) {
    thread::sleep((started.elapsed() * 3).clamp(POLL_INTERVAL, MAX_POLL_INTERVAL));
}

/// Polls until `poll` returns `Ok`. Panics with the last error after [`WAIT_TIMEOUT`].
pub(crate) fn until<T, E: Display>(condition: &str, poll: impl FnMut() -> Result<T, E>) -> T {
    within(WAIT_TIMEOUT, condition, poll)
}

/// Like [`until`], but with an explicit timeout.
pub(crate) fn within<T, E: Display>(
    timeout: Duration,
    condition: &str,
    mut poll: impl FnMut() -> Result<T, E>,
) -> T {
    let started = Instant::now();
    loop {
        let polled = Instant::now();
        match poll() {
            Ok(value) => return value,
            Err(error) if started.elapsed() > timeout => {
                panic!("timed out after {timeout:?} waiting for: {condition}; last result: {error}")
            }
            Err(_) => pause_after_poll(polled),
        }
    }
}

/// Polls for `duration`, and panics as soon as `poll` returns an error.
pub(crate) fn assert_stays(duration: Duration, mut poll: impl FnMut() -> Result<(), String>) {
    let started = Instant::now();
    while started.elapsed() < duration {
        poll().unwrap_or_else(|error| {
            panic!("condition stopped holding after {:?}: {error}", started.elapsed())
        });
        thread::sleep(POLL_INTERVAL);
    }
}

/// Substrings of timeout errors from Go clients, etcd and this harness. A retry may succeed.
/// firebreak's own timeouts are not listed, because a user would see them as a denial.
const TIMEOUT_ERRORS: [&str; 7] = [
    "deadline exceeded",
    "Client.Timeout",
    "TLS handshake timeout",
    "i/o timeout",
    "etcdserver: ",
    "no response within",
    "request timed out after",
];

/// Whether an error is only a timeout. Failed webhook calls do not count, because tests assert on
/// them.
pub(crate) fn is_timeout(error: &str) -> bool {
    !error.contains("failed calling webhook") && TIMEOUT_ERRORS.iter().any(|it| error.contains(it))
}

/// Calls `request` until it returns something other than a timeout, for at most [`WAIT_TIMEOUT`].
pub(crate) fn retry_timeouts<T>(
    mut request: impl FnMut() -> Result<T, String>,
) -> Result<T, String> {
    let started = Instant::now();
    loop {
        match request() {
            Err(error) if is_timeout(&error) && started.elapsed() < WAIT_TIMEOUT => {
                thread::sleep(POLL_INTERVAL);
            }
            result => return result,
        }
    }
}
