//! Counts open connections per IP address, so that one address cannot use them all.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Number of open connections per IP address.
#[derive(Debug, Clone, Default)]
pub(crate) struct ConnectionCounts(Arc<Mutex<BTreeMap<IpAddr, usize>>>);

/// Counts as one open connection until it is dropped.
#[derive(Debug)]
pub(crate) struct ConnectionPermit {
    counts: ConnectionCounts,
    address: IpAddr,
}

impl ConnectionCounts {
    /// Registers a connection. Returns `None` if the address already has `max` connections.
    pub(crate) fn try_acquire(&self, address: IpAddr, max: usize) -> Option<ConnectionPermit> {
        let mut open = self.lock();
        let count = open.get(&address).copied().unwrap_or(0);
        if count >= max {
            return None;
        }
        open.insert(address, count + 1);
        let counts = self.clone();
        Some(ConnectionPermit { counts, address })
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<IpAddr, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let mut open = self.counts.lock();
        let remaining = open.get(&self.address).copied().unwrap_or(0).saturating_sub(1);
        if remaining == 0 {
            open.remove(&self.address);
        } else {
            open.insert(self.address, remaining);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn limit_applies_to_each_address_separately() {
        let [one, other] = [1, 2].map(|it| IpAddr::from(Ipv4Addr::new(10, 0, 0, it)));
        let counts = ConnectionCounts::default();
        let permits = [counts.try_acquire(one, 2), counts.try_acquire(one, 2)];
        assert!(permits.iter().all(Option::is_some));
        assert!(counts.try_acquire(one, 2).is_none());
        assert!(counts.try_acquire(other, 2).is_some());
        drop(permits);
        assert!(counts.try_acquire(one, 2).is_some());
        assert!(counts.lock().is_empty());
    }
}
