//! Grace period for databases whose BackupDefaults are missing, either permanently or until they
//! are recreated under another name.

use std::collections::BTreeMap;
use std::mem::take;
use std::time::Duration;

use tokio::time::Instant;

use super::steps::Step;
use crate::object::ObjectRef;

/// Time for which the defaults must be missing before the objects created from them are deleted.
const GRACE_PERIOD: Duration = Duration::from_hours(1);

/// Databases whose defaults are missing, and since when. A new leader restarts the grace period.
#[derive(Debug, Default)]
pub(super) struct MissingDefaults(BTreeMap<ObjectRef, Instant>);

impl MissingDefaults {
    /// Returns the steps of those databases in `pending` whose grace period has elapsed. A database
    /// that is absent from `pending` has defaults again.
    pub(super) fn due_steps(
        &mut self,
        pending: Vec<(ObjectRef, Vec<Step>)>,
        now: Instant,
    ) -> Vec<Step> {
        let before = take(&mut self.0);
        let mut due = Vec::new();
        for (database, steps) in pending {
            let since = before.get(&database).copied().unwrap_or(now);
            if now.duration_since(since) >= GRACE_PERIOD {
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
    fn backup_objects_are_deleted_only_after_the_grace_period() {
        let gone = || {
            let step = Step::Remove(ObjectRef::default(), "u-1".to_owned());
            vec![(ObjectRef::default(), vec![step])]
        };
        let mut missing = MissingDefaults::default();
        let start = Instant::now();
        let mut due = |pending: Vec<(ObjectRef, Vec<Step>)>, after: Duration| {
            let steps = missing.due_steps(pending, start + after);
            steps.len()
        };
        assert_eq!(due(gone(), Duration::ZERO), 0);
        assert_eq!(due(gone(), GRACE_PERIOD / 2), 0);
        assert_eq!(due(gone(), GRACE_PERIOD), 1);
        // The defaults reappear, then go missing again.
        assert_eq!(due(Vec::new(), GRACE_PERIOD), 0);
        assert_eq!(due(gone(), GRACE_PERIOD * 2), 0);
        assert_eq!(due(gone(), GRACE_PERIOD * 3), 1);
    }
}
