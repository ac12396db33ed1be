//! Databases created from another database's backup. Where a restore creates a new database, such a
//! copy is the only evidence of it.

use jiff::Timestamp;

use crate::base::object::Object;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::timestamp;

const CREATED: &str = "/metadata/creationTimestamp";

/// Returns the creation time of the newest copy of this database, ignoring copies that are older
/// than the database. The end of a restore is not recorded, so the creation time serves as a lower
/// bound.
pub(crate) fn latest_copy<'e>(
    evidence: &Evidence<'e>,
    candidates: impl IntoIterator<Item = &'e Object>,
    is_copy: impl Fn(&'e Object) -> bool,
) -> Option<Timestamp> {
    evidence.resource?;
    let others = candidates.into_iter().filter(|it| !is_itself(evidence, it));
    let copies = others.filter(|it| is_copy(it));
    let copies = copies.filter_map(|it| timestamp(it.value(), CREATED));
    copies.filter(|at| is_since_creation(evidence, *at)).max()
}

/// Whether `at` is no earlier than the creation of the database. Anything earlier may belong to a
/// previous database with the same name.
pub(crate) fn is_since_creation(evidence: &Evidence<'_>, at: Timestamp) -> bool {
    evidence.created().is_none_or(|created| created <= at)
}

fn is_itself(evidence: &Evidence<'_>, other: &Object) -> bool {
    namespace(other) == evidence.namespace && other.reference().name == evidence.name
}
