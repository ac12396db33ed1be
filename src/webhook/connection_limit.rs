//! How many connections each address has, so that none can have them all.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The open connections, by address.
#[derive(Debug, Clone, Default)]
pub(super) struct Crowd(Arc<Mutex<BTreeMap<IpAddr, usize>>>);

/// A connection, which counts for as long as this lives.
#[derive(Debug)]
pub(super) struct Place {
    crowd: Crowd,
    of: IpAddr,
}

impl Crowd {
    /// Takes note of one more connection of an address; nothing where it has as many as it may have.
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
