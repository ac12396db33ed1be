//! Whether a released volume holds nothing that the database lacks.

use std::collections::BTreeMap;

use super::way_back::{LastPrimary, Layout, whole_members};
use crate::api::history::database_record::DatabaseRecord;
use crate::operators::StartRule;

fn members_of(record: &DatabaseRecord) -> BTreeMap<&str, bool> {
    let of_members = record.volumes.iter().filter(|volume| !volume.member.is_empty());
    whole_members(of_members.map(|volume| (volume.member.as_str(), true)))
}

/// Whether a database that runs has all the data of a released volume. `earlier` has the records of its earlier lives
/// that list the volume.
pub(crate) fn has_data_of(
    live: &DatabaseRecord,
    volume: &str,
    earlier: &[&DatabaseRecord],
) -> bool {
    let resource = live.resource();
    let layout = Layout::of_record(live, resource.as_ref());
    let members = members_of(live);
    if !layout.members_are_copies(&members) {
        return false;
    }
    if matches!(
        layout.start_rule(&members),
        Some(StartRule::Together | StartRule::TogetherAfterFirst)
    ) {
        return true;
    }

    // A primary acknowledges writes before its standbys have them, so only the volume of a standby is spare.
    if earlier.is_empty() {
        return live.standby_volumes.contains(volume);
    }
    earlier.iter().all(|deleted| {
        deleted.standby_volumes.contains(volume) && runs_on_last_primary_of(live, deleted)
    })
}

fn runs_on_last_primary_of(live: &DatabaseRecord, deleted: &DatabaseRecord) -> bool {
    let resource = deleted.resource();
    let last_seen = deleted.primary.as_deref().filter(|_| deleted.primary_is_final);
    let layout = Layout::of_record(deleted, resource.as_ref());
    let LastPrimary::Certain(primary) = layout.last_primary(&members_of(deleted), last_seen) else {
        return false;
    };

    let mut of_primary = deleted.volumes.iter().filter(|volume| volume.member == primary);
    of_primary.any(|old| live.volumes.iter().any(|volume| volume.volume == old.volume))
}
