//! Ports of the loopback device for programs that are told theirs, and take it some time later.
//!
//! They lie below those that the system gives away: what it names as free may be the near end of somebody's
//! connection a moment later.

use std::net::{Ipv4Addr, TcpListener};
use std::sync::atomic::{AtomicU32, Ordering};

/// The first one, and how many there are; the system's own begin at 32768 on Linux, later elsewhere.
const FIRST: u32 = 10_000;
const COUNT: u32 = 20_000;

/// How many were looked at.
static TURN: AtomicU32 = AtomicU32::new(0);

/// As many ports that nobody listens on as are asked for, each another.
pub(crate) fn free<const N: usize>() -> [u16; N] {
    [(); N].map(|()| next())
}

fn next() -> u16 {
    // Test programs that run beside each other begin far apart.
    let begin = std::process::id().wrapping_mul(997);
    let ports = (0..COUNT).map(|_| begin.wrapping_add(TURN.fetch_add(1, Ordering::Relaxed)));
    let mut ports = ports.filter_map(|turn| u16::try_from(FIRST + turn % COUNT).ok());
    let free = ports.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok());
    free.expect("a port")
}
