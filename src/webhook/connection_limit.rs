//! Counts open connections per IP address, so that one address cannot use them all.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Number of open connections per IP address.
#[derive(Debug, Clone, Default)]
pub(super) struct Crowd(Arc<Mutex<BTreeMap<IpAddr, usize>>>);

/// Counts as one open connection until it is dropped.
#[derive(Debug)]
pub(super) struct Place {
    crowd: Crowd,
    of: IpAddr,
}

impl Crowd {
    /// Registers a connection. Returns `None` if the address already has `max` connections.
    pub(super) fn enter(&self, of: IpAddr, most: usize) -> Option<Place> {
        let mut open = self.open();
        let count = open.get(&of).copied().unwrap_or(0);
        if count >= most {
            return None;
        }
        open.insert(of, count + 1);
        let crowd = self.clone();
        Some(Place { crowd, of })
    }

    fn open(&self) -> MutexGuard<'_, BTreeMap<IpAddr, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut open = self.crowd.open();
        let left = open.get(&self.of).copied().unwrap_or(0).saturating_sub(1);
        if left == 0 {
            open.remove(&self.of);
        } else {
            open.insert(self.of, left);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn an_address_has_so_many_at_a_time_whatever_others_have() {
        let [one, other] = [1, 2].map(|it| IpAddr::from(Ipv4Addr::new(10, 0, 0, it)));
        let crowd = Crowd::default();
        let held = [crowd.enter(one, 2), crowd.enter(one, 2)];
        assert!(held.iter().all(Option::is_some));
        assert!(crowd.enter(one, 2).is_none());
        assert!(crowd.enter(other, 2).is_some());
        drop(held);
        assert!(crowd.enter(one, 2).is_some());
        assert!(crowd.open().is_empty());
    }
}
