//! The ScheduledBackups of a CloudNativePG Cluster.

use super::resources::{ClusterSpec, ScheduledBackup};
use crate::base::object::Object;
use crate::model::inventory::backups::records::kind_and_name;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::{BackupSchedule, World, missing_snapshot_class};
use crate::operators::cnpg::CNPG_SCHEDULE;
use crate::operators::typed::Typed;

pub(super) fn schedules(evidence: &Evidence<'_>, cluster: &ClusterSpec<'_>) -> Vec<BackupSchedule> {
    let read = |object: &Object| {
        let schedule = ScheduledBackup::of(object.value());
        let mismatch = evidence.resource.and_then(|_| mismatch(&schedule, cluster, evidence.world));
        BackupSchedule::new(&to_standard_cron(schedule.schedule), "")
            .paused_if(schedule.is_suspended)
            .with_mismatch(mismatch.map(|phrase| format!("{} {phrase}", kind_and_name(object))))
    };
    evidence.referencing(CNPG_SCHEDULE, "/spec/cluster/name").map(read).collect()
}

/// Says what the method of a schedule needs and does not have.
fn mismatch(
    schedule: &ScheduledBackup<'_>,
    cluster: &ClusterSpec<'_>,
    world: &World<'_>,
) -> Option<String> {
    match (schedule.method.unwrap_or("barmanObjectStore"), &cluster.snapshots) {
        ("plugin", _) => match schedule.plugin {
            "" => Some("has the method plugin, and no `pluginConfiguration.name`".to_owned()),
            name if cluster.enabled_plugins().any(|plugin| plugin.name == name) => None,
            name => Some(format!("names the plugin {name}, which the Cluster does not use")),
        },
        ("barmanObjectStore", _) if cluster.in_tree_store.is_some() => None,
        ("volumeSnapshot", Some(classes)) => {
            let mut names = [classes.of_data, classes.of_wal].into_iter();
            names.find_map(|name| missing_snapshot_class(name, world))
        }
        (method, _) => {
            Some(format!("has the method {method}, which the Cluster does not configure"))
        }
    }
}

/// Converts a CloudNativePG schedule to five-field cron. CloudNativePG puts seconds first and makes
/// the day of the week optional: `0 2 * * *` is minute 2 of every hour.
fn to_standard_cron(schedule: &str) -> String {
    let fields: Vec<&str> = schedule.split_whitespace().collect();
    let is_number = |second: &str| second.parse::<u32>().is_ok();
    match *fields.as_slice() {
        [second, minute, hour, day, month] if is_number(second) => {
            format!("{minute} {hour} {day} {month} *")
        }
        [second, minute, hour, day, month, weekday] if is_number(second) => {
            format!("{minute} {hour} {day} {month} {weekday}")
        }
        // These five fields start with seconds, so they must not parse as standard cron.
        [_, _, _, _, _] => format!("{schedule} *"),
        _ => schedule.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schedule_conversion_drops_the_seconds_field() {
        assert_eq!(to_standard_cron("0 0 2 * * *"), "0 2 * * *");
        assert_eq!(to_standard_cron("0 0 1 * * 0"), "0 1 * * 0");
        assert_eq!(to_standard_cron("0 2 * * *"), "2 * * * *");
        assert_eq!(to_standard_cron("*/5 0 2 * * *"), "*/5 0 2 * * *");
        assert_eq!(to_standard_cron("*/5 0 2 * *"), "*/5 0 2 * * *");
        assert_eq!(to_standard_cron("@daily"), "@daily");
    }
}
