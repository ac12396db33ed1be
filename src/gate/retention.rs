//! Finds the backups that a commit keeps for less time.

use super::weakened_policies::{RELAXED_BECAUSE, reason_of, with_reason};
use super::{Finding, Located};
use crate::base::object::Object;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::lowered_retention;

/// Returns a finding if the new version of an object keeps fewer backups, or keeps them for less time.
pub(super) fn shortened(old: &Object, (new, source): &Located<'_>) -> Option<Finding> {
    let lowered = lowered_retention(old, new)?;
    let violation = Violation {
        message: format!("the change keeps fewer backups: it lowers {lowered}"),
        remedy: format!(
            "if that is meant, give it the annotation `{RELAXED_BECAUSE}` with a new reason"
        )
        .into(),
        enforcement: Enforcement::Deny,
        ..Violation::new(Reason::PolicyWeakened)
    };
    let reason = reason_of(new).filter(|reason| reason_of(old) != Some(reason));
    Some(Finding::of(source.clone(), new, with_reason(violation, reason)))
}
