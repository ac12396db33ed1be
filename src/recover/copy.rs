//! The copies that `firebreak restore` leaves beside a database.

use super::Scratch;
use crate::api::experiment::RUN_LABEL;
use crate::base::object::Object;
use crate::base::stable_hash::stable_hash;
use crate::model::inventory::{RESTORE_DRILL_LABEL, is_scratch_name};

/// Annotation that names the source of a restored database and its time or backup, as `orders --to TIME`.
pub(crate) const RESTORED_FROM: &str = "firebreak.dev/restored-from";

/// Returns the ID of a restore. The same request has the same ID, so a second run finds the copy of the first.
pub(crate) fn id_of(request: &str) -> String {
    format!("{:016x}", stable_hash(request.bytes()))
}

impl<'a> Scratch<'a> {
    /// Returns the copy that an object is. Anyone can set its label and annotation, but a database cannot be renamed.
    pub(crate) fn of_copy(object: &'a Object) -> Option<Self> {
        let reference = object.reference();
        let copy = Self {
            namespace: &reference.namespace,
            run: None,
            uid: object.label(RESTORE_DRILL_LABEL)?,
        };
        let is_copy = is_scratch_name(&reference.name)
            && reference.name == copy.name()
            && object.annotation(RESTORED_FROM).is_some()
            && object.label(RUN_LABEL).is_none();
        is_copy.then_some(copy)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn id_of_a_stored_copy_never_changes() {
        assert_eq!(id_of("orders uid-1 latest 0"), "c6d5fd017e1fc46b");
    }
}
