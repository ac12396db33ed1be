//! The annotations in which the mutating webhook records users, as the API server authenticated them.

use crate::object::Object;

/// The user who last changed the spec of a SanctionedExperiment or an Exemption, or who created an
/// EmergencyStop.
pub(crate) const AUTHOR: &str = "firebreak.dev/author";

/// The user who created a run. For a scheduled run, that is the author of its experiment.
pub(crate) const REQUESTER: &str = "firebreak.dev/requester";

/// The user who approved a run, or the current spec of a SanctionedExperiment or an Exemption.
pub(crate) const APPROVER: &str = "firebreak.dev/approver";

pub(crate) const ANNOTATIONS: [&str; 3] = [AUTHOR, REQUESTER, APPROVER];

/// Whether the approver of an object differs from the user in the annotation `first`. Both must be known.
pub(crate) fn has_second_person(object: &Object, first: &str) -> bool {
    object
        .annotation(first)
        .zip(object.annotation(APPROVER))
        .is_some_and(|(first, approver)| first != approver)
}

/// Names a user for display. Free text never passes for a recorded name.
pub(crate) fn describe(recorded: Option<&str>, comment: Option<&str>) -> Option<String> {
    match (recorded, comment) {
        (Some(user), Some(comment)) if user != comment => {
            Some(format!("{user} (comment: {comment})"))
        }
        (Some(user), _) => Some(user.to_owned()),
        (None, comment) => comment.map(|comment| format!("{comment} (not verified)")),
    }
}
