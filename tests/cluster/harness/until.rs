//! Waiting for what will be true, with a bound and a clear failure.

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

/// How long anything may take on a machine with other things to do, which stands still now and then.
pub(crate) const LONGEST: Duration = Duration::from_mins(5);
/// How often is looked.
const EVERY: Duration = Duration::from_millis(50);

/// Looks until there is something, and fails with what was last seen when that takes too long.
pub(crate) fn until<T, E: Display>(what: &str, look: impl FnMut() -> Result<T, E>) -> T {
    within(LONGEST, what, look)
}

/// The same, for as long as `longest`.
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
                panic!("{what}: not within {longest:?}; last seen: {seen}")
            }
            Err(_) => thread::sleep(EVERY),
        }
    }
}

/// Fails when what should stay so does not for as long as `span`.
pub(crate) fn stays(span: Duration, mut look: impl FnMut() -> Result<(), String>) {
    let begun = Instant::now();
    while begun.elapsed() < span {
        look().unwrap_or_else(|seen| panic!("after {:?}: {seen}", begun.elapsed()));
        thread::sleep(EVERY);
    }
}

/// What is said where somebody did not answer in time. Asked again he may.
const LATE: [&str; 8] = [
    "deadline exceeded",
    "Client.Timeout",
    "TLS handshake timeout",
    "i/o timeout",
    "etcdserver: ",
    "no answer within",
    "did not answer within",
    "did not come within",
];

/// Whether a complaint is only that somebody was late. What comes of a webhook that gives no answer is for tests to say.
pub(crate) fn is_late(told: &str) -> bool {
    !told.contains("failed calling webhook") && LATE.iter().any(|it| told.contains(it))
}

/// Asks until somebody answers in time.
pub(crate) fn patiently<T>(mut ask: impl FnMut() -> Result<T, String>) -> Result<T, String> {
    let begun = Instant::now();
    loop {
        match ask() {
            Err(told) if is_late(&told) && begun.elapsed() < LONGEST => thread::sleep(EVERY),
            answer => return answer,
        }
    }
}
