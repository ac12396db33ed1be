//! Polling with a timeout and a clear failure message.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

/// Default timeout of a wait. It is long because a busy host sometimes stalls.
pub(crate) const LONGEST: Duration = Duration::from_mins(5);
const EVERY: Duration = Duration::from_millis(50);

/// Polls until `poll` returns `Ok`. Panics with the last error after [`WAIT_TIMEOUT`].
pub(crate) fn until<T, E: Display>(what: &str, look: impl FnMut() -> Result<T, E>) -> T {
    within(LONGEST, what, look)
}

/// Like [`until`], but with an explicit timeout.
pub(crate) fn within<T, E: Display>(
    longest: Duration,
    what: &str,
    mut look: impl FnMut() -> Result<T, E>,
) -> T {
    let begun = Instant::now();
    loop {
        match look() {
            Ok(found) => return found,
            Err(seen) if begun.elapsed() > longest => {
                panic!("timed out after {longest:?} waiting for: {what}; last result: {seen}")
            }
            Err(_) => thread::sleep(EVERY),
        }
    }
}

/// Polls for `duration`, and panics as soon as `poll` returns an error.
pub(crate) fn stays(span: Duration, mut look: impl FnMut() -> Result<(), String>) {
    let begun = Instant::now();
    while begun.elapsed() < span {
        look().unwrap_or_else(|seen| {
            panic!(
                "condition stopped holding after {:?}: {seen}",
                begun.elapsed()
            )
        });
        thread::sleep(EVERY);
    }
}

/// Substrings of timeout errors from Go clients, etcd, firebreak and this harness. A retry may
/// succeed.
const LATE: [&str; 9] = [
    "deadline exceeded",
    "Client.Timeout",
    "TLS handshake timeout",
    "i/o timeout",
    "etcdserver: ",
    "no response within",
    "request timed out after",
    "timed out reserving targets in the ledger",
    "timed out reading the request body",
];

/// Whether an error is only a timeout. Failed webhook calls do not count, because tests assert on
/// them.
pub(crate) fn is_late(told: &str) -> bool {
    !told.contains("failed calling webhook") && LATE.iter().any(|it| told.contains(it))
}

/// Calls `request` until it returns something other than a timeout, for at most [`WAIT_TIMEOUT`].
pub(crate) fn patiently<T>(mut ask: impl FnMut() -> Result<T, String>) -> Result<T, String> {
    let begun = Instant::now();
    loop {
        match ask() {
            Err(told) if is_late(&told) && begun.elapsed() < LONGEST => thread::sleep(EVERY),
            answer => return answer,
        }
    }
}
