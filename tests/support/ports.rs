//! Loopback ports for processes that are given a port number and bind it later.
//!
//! The ports are below the ephemeral range, because a free ephemeral port may become the source
//! port of another connection before the process binds it.

use std::net::{Ipv4Addr, TcpListener};
use std::sync::atomic::{AtomicU32, Ordering};

/// The range of ports. Ephemeral ports start at 32768 on Linux, and higher on other systems.
const FIRST_PORT: u32 = 10_000;
const PORT_COUNT: u32 = 20_000;

/// Number of ports tried so far.
static ATTEMPTS: AtomicU32 = AtomicU32::new(0);

/// Returns `N` distinct ports that are not in use.
pub(crate) fn free<const N: usize>() -> [u16; N] {
    [(); N].map(|()| next())
}

fn next() -> u16 {
    // Concurrent test processes start at offsets that are far apart.
    let start = std::process::id().wrapping_mul(997);
    let ports =
        (0..PORT_COUNT).map(|_| start.wrapping_add(ATTEMPTS.fetch_add(1, Ordering::Relaxed)));
    let mut ports = ports.filter_map(|offset| u16::try_from(FIRST_PORT + offset % PORT_COUNT).ok());
    let free = ports.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok());
    free.expect("a port is free")
}
