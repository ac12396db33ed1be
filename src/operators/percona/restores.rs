//! Reads the restore objects of Percona's operators for MySQL and MongoDB.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::resources::Restore;
use crate::base::object::Object;
use crate::operators::typed::Typed;
use crate::operators::{RequestedRestore, RestoreEnd, RestoreOrigin};

pub(in crate::operators) fn requested(object: &Object) -> Option<RequestedRestore<'_>> {
    let restore = Restore::of(object.value());
    // Without a name, it restores from an address, which may hold the backups of any database.
    if restore.backup.is_empty() {
        return None;
    }

    let end = match restore.replay {
        None => RestoreEnd::Backup { field: "spec.pitr" },
        Some(replay) if replay.kind == "date" => {
            let time: DateTime = replay.date.parse().ok()?;
            RestoreEnd::Time(TimeZone::UTC.to_timestamp(time).ok()?)
        }
        Some(_) => return None,
    };

    let database = restore.cluster.or(restore.xtradb_cluster)?;
    Some(RequestedRestore { origin: RestoreOrigin::Database(database), end })
}
