//! Finds out whether a cluster already had a violation at the base of a change.

use super::verdicts::{ClusterVerdicts, LocatedVerdict};
use crate::base::object::ObjectRef;
use crate::cli::commands::review::weakening::amount;
use crate::guard::policy::Violation;

impl ClusterVerdicts {
    pub(super) fn verdicts_on<'v>(
        &'v self,
        subject: &'v ObjectRef,
    ) -> impl Iterator<Item = &'v LocatedVerdict> {
        self.judged.iter().filter(move |judged| judged.verdict.subject == *subject)
    }

    fn target_of(&self, violation: &Violation) -> Option<String> {
        violation.group.map(|id| self.loaded.inventory.group(id).to_string())
    }

    /// Whether this cluster has the violation that `other` has, by at least as much.
    pub(super) fn has_violation(&self, subject: &ObjectRef, new: &Violation, other: &Self) -> bool {
        let excess = |violation: &Violation| {
            amount(&violation.measured)
                .zip(amount(&violation.permitted))
                .map(|(measured, permitted)| (measured - permitted).abs())
        };
        self.verdicts_on(subject).flat_map(|judged| &judged.verdict.violations).any(|old| {
            (old.reason_name(), &old.limit, &old.exempted_by)
                == (new.reason_name(), &new.limit, &new.exempted_by)
                && old.enforcement >= new.enforcement
                && self.target_of(old) == other.target_of(new)
                && (old.measured == new.measured || excess(old) >= excess(new))
        })
    }
}
