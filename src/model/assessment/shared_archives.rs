//! Finds the databases that are configured to write their logs to one archive. It needs no status, so it also holds
//! for manifests, and for the world that a request would leave.

use std::collections::BTreeMap;

use crate::model::inventory::{Group, Inventory, LogArchive};
use crate::operators::{ArchiveLocation, DatabaseOperator};

/// The writers of each archive that has several, by the API group of their operator and its location.
pub(crate) struct SharedArchives<'a>(BTreeMap<(&'a str, ArchiveLocation), Vec<&'a Group>>);

/// An archive that one database shares with others.
pub(crate) struct SharedArchive<'a> {
    pub(crate) location: &'a ArchiveLocation,
    pub(crate) others: Vec<&'a Group>,
    /// The field that would give it an archive of its own.
    pub(crate) setting: &'static str,
}

impl<'a> SharedArchives<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let mut writers = BTreeMap::<_, Vec<&Group>>::new();
        for (_, group) in inventory.groups() {
            for location in archives_of(inventory, group).unwrap_or_default() {
                let known = writers.entry((group.api_group.as_str(), location)).or_default();
                // The shards of one resource share their archive by design.
                if known.iter().all(|other| other.resource() != group.resource()) {
                    known.push(group);
                }
            }
        }
        writers.retain(|_, groups| groups.len() > 1);
        Self(writers)
    }

    /// Returns an archive of a database that others write to, if it has one.
    pub(crate) fn shared_by(&self, group: &Group) -> Option<SharedArchive<'_>> {
        let is_own = |writer: &&Group| writer.resource() == group.resource();
        let ((_, location), writers) =
            self.0.iter().find(|(_, writers)| writers.iter().any(is_own))?;
        Some(SharedArchive {
            location,
            others: writers.iter().copied().filter(|writer| !is_own(writer)).collect(),
            setting: DatabaseOperator::of_database(group)?.data.archive.as_ref()?.field,
        })
    }
}

/// Returns the archives that a database writes its log to, if its operator's resource shows them.
pub(crate) fn archives_of(inventory: &Inventory, group: &Group) -> Option<Vec<ArchiveLocation>> {
    // An archive that is known to fail is a problem of its own, and nothing is written to it.
    if group.is_scratch
        || matches!(group.database.as_ref()?.backup_facts.log, LogArchive::Broken(_))
    {
        return None;
    }
    let setting = DatabaseOperator::of_database(group)?.data.archive.as_ref()?;
    let definition = inventory.definition(inventory.id_of(group)?)?;
    let mut all = (setting.locations)(definition.resource.as_ref()?, &definition.backup_objects);
    // A variable may have another value for each database.
    all.retain(|location| !location.path.contains(['$', '{']));
    Some(all)
}
