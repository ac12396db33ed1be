//! Grace period for databases whose BackupDefaults are missing, either permanently or until they
//! are recreated under another name.

use std::collections::BTreeMap;
use std::mem::take;
use std::time::Duration;

use tokio::time::Instant;

use super::steps::Step;
use crate::object::ObjectRef;

/// Time for which the defaults must be missing before the objects created from them are deleted.
const LONG: Duration = Duration::from_hours(1);

/// Databases whose defaults are missing, and since when. A new leader restarts the grace period.
#[derive(Debug, Default)]
pub(super) struct Missing(BTreeMap<ObjectRef, Instant>);

impl Missing {
    /// Returns the steps of those databases in `pending` whose grace period has elapsed. A database
    /// that is absent from `pending` has defaults again.
    pub(super) fn due(&mut self, all: Vec<(ObjectRef, Vec<Step>)>, now: Instant) -> Vec<Step> {
        let before = take(&mut self.0);
        let mut due = Vec::new();
        for (database, steps) in all {
            let since = before.get(&database).copied().unwrap_or(now);
            if now.duration_since(since) >= LONG {
                due.extend(steps);
            }
            self.0.insert(database, since);
        }
        due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_made_goes_when_its_defaults_have_been_missing_for_long() {
        let gone = || {
            let step = Step::Remove(ObjectRef::default(), "u-1".to_owned());
            vec![(ObjectRef::default(), vec![step])]
        };
        let (mut missing, start) = (Missing::default(), Instant::now());
        let mut due = |all: Vec<(ObjectRef, Vec<Step>)>, after: Duration| {
            let steps = missing.due(all, start + after);
            steps.len()
        };
        assert_eq!(due(gone(), Duration::ZERO), 0);
        assert_eq!(due(gone(), LONG / 2), 0);
        assert_eq!(due(gone(), LONG), 1);
        // The defaults reappear, then go missing again.
        assert_eq!(due(Vec::new(), LONG), 0);
        assert_eq!(due(gone(), LONG * 2), 0);
        assert_eq!(due(gone(), LONG * 3), 1);
    }
}
