//! Tracks when runs and experiments are next reconciled.

use std::collections::HashMap;

use jiff::Timestamp;

/// State of the last reconcile, by UID: the version seen, the time, and the requeue time.
#[derive(Default)]
pub(super) struct RequeueTimes(HashMap<String, (String, Timestamp, Option<Timestamp>)>);

impl RequeueTimes {
    /// Whether the object has changed or its requeue time has come. Also true if the clock was set
    /// back, since the requeue would otherwise come too late.
    pub(super) fn is_due(&self, uid: &str, version: &str, now: Timestamp) -> bool {
        self.0.get(uid).is_none_or(|(last_version, at, wake)| {
            last_version != version || now < *at || wake.is_some_and(|wake| wake <= now)
        })
    }

    pub(super) fn set(
        &mut self,
        uid: &str,
        version: &str,
        now: Timestamp,
        wake: Option<Timestamp>,
    ) {
        let next = (version.to_owned(), now, wake);
        self.0.insert(uid.to_owned(), next);
    }

    /// Retains the UIDs for which `exists` is true, and returns the others.
    pub(super) fn retain(&mut self, exists: impl Fn(&str) -> bool) -> Vec<String> {
        let removed = self.0.keys().filter(|uid| !exists(uid)).cloned();
        let removed: Vec<String> = removed.collect();
        self.0.retain(|uid, _| exists(uid));
        removed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(second: i64) -> Timestamp {
        Timestamp::from_second(second).unwrap()
    }

    #[test]
    fn new_changed_or_requeued_object_is_due() {
        let mut due = RequeueTimes::default();
        assert!(due.is_due("a", "1", at(0)));
        due.set("a", "1", at(5), Some(at(10)));
        assert!(!due.is_due("a", "1", at(9)));
        assert!(due.is_due("a", "1", at(4)), "the clock was set back");
        assert!(due.is_due("a", "1", at(10)) && due.is_due("a", "2", at(0)));
        due.set("a", "2", at(10), None);
        assert!(!due.is_due("a", "2", at(1_000)));
        assert_eq!(due.retain(|_| false), ["a".to_owned()]);
        assert!(due.is_due("a", "2", at(0)));
    }
}
