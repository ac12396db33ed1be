//! Reads the restore objects of Percona's operators for MySQL and MongoDB.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use serde::Deserialize;

use crate::base::object::Object;
use crate::operators::{RequestedRestore, RestoreEnd, RestoreOrigin};

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct RestoreSpec<'s> {
    #[serde(alias = "pxcCluster")]
    cluster_name: &'s str,
    backup_name: Option<&'s str>,
    pitr: Option<Replay<'s>>,
}

#[derive(Deserialize)]
struct Replay<'s> {
    #[serde(rename = "type")]
    kind: &'s str,
    date: Option<&'s str>,
}

pub(in crate::operators) fn requested(restore: &Object) -> Option<RequestedRestore<'_>> {
    let spec = RestoreSpec::deserialize(&restore.value()["spec"]).ok()?;
    // Without a name, it restores from an address, which may hold the backups of any database.
    spec.backup_name.filter(|name| !name.is_empty())?;

    let end = match spec.pitr {
        None => RestoreEnd::Backup { field: "spec.pitr" },
        Some(Replay { kind: "date", date }) => {
            let time: DateTime = date?.parse().ok()?;
            RestoreEnd::Time(TimeZone::UTC.to_timestamp(time).ok()?)
        }
        Some(_) => return None,
    };
    Some(RequestedRestore { origin: RestoreOrigin::Database(spec.cluster_name), end })
}
