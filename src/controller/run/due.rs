//! Tracks when runs and experiments are next reconciled.

use std::collections::HashMap;

use jiff::Timestamp;

/// State of the last reconcile, by UID: the version seen, the time, and the requeue time.
#[derive(Default)]
pub(super) struct Due(HashMap<String, (String, Timestamp, Option<Timestamp>)>);

impl Due {
    /// Whether the object has changed or its requeue time has come. Also true if the clock was set
    /// back, since the requeue would otherwise come too late.
    pub(super) fn is(&self, uid: &str, version: &str, now: Timestamp) -> bool {
        self.0.get(uid).is_none_or(|(seen, at, wake)| {
            seen != version || now < *at || wake.is_some_and(|wake| wake <= now)
        })
    }

    pub(super) fn set(
        &mut self,
        uid: &str,
        version: &str,
        (now, wake): (Timestamp, Option<Timestamp>),
    ) {
        let next = (version.to_owned(), now, wake);
        self.0.insert(uid.to_owned(), next);
    }

    /// Retains the UIDs for which `exists` is true, and returns the others.
    pub(super) fn keep(&mut self, there: impl Fn(&str) -> bool) -> Vec<String> {
        let gone = self.0.keys().filter(|uid| !there(uid)).cloned();
        let gone: Vec<String> = gone.collect();
        self.0.retain(|uid, _| there(uid));
        gone
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(second: i64) -> Timestamp {
        Timestamp::from_second(second).unwrap()
    }

    #[test]
    fn what_is_new_changed_or_has_its_time_is_due() {
        let mut due = Due::default();
        assert!(due.is("a", "1", at(0)));
        due.set("a", "1", (at(5), Some(at(10))));
        assert!(!due.is("a", "1", at(9)));
        assert!(due.is("a", "1", at(4)), "the clock was set back");
        assert!(due.is("a", "1", at(10)) && due.is("a", "2", at(0)));
        due.set("a", "2", (at(10), None));
        assert!(!due.is("a", "2", at(1_000)));
        assert_eq!(due.keep(|_| false), ["a".to_owned()]);
        assert!(due.is("a", "2", at(0)));
    }
}
