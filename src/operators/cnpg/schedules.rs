//! The ScheduledBackups of a CloudNativePG Cluster.

use serde_json::Value;

use super::backups::enabled;
use crate::base::object::Object;
use crate::model::inventory::backups::records::kind_and_name;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{is_true, list, text};
use crate::model::inventory::{BackupSchedule, World, missing_snapshot_class};
use crate::operators::cnpg::CNPG_SCHEDULE;

pub(super) fn schedules(evidence: &Evidence<'_>) -> Vec<BackupSchedule> {
    let read = |schedule: &Object| {
        let spec = &schedule.value()["spec"];
        let mismatch =
            evidence.resource.and_then(|cluster| mismatch(spec, cluster.value(), evidence.world));
        BackupSchedule::new(&to_standard_cron(text(spec, "/schedule")), "")
            .paused_if(is_true(spec, "/suspend"))
            .with_mismatch(mismatch.map(|phrase| format!("{} {phrase}", kind_and_name(schedule))))
    };
    evidence.referencing(CNPG_SCHEDULE, "/spec/cluster/name").map(read).collect()
}

/// Says what the method of a schedule needs and does not have.
fn mismatch(spec: &Value, cluster: &Value, world: &World<'_>) -> Option<String> {
    let method = spec["method"].as_str().unwrap_or("barmanObjectStore");
    if method != "plugin" {
        let settings = &cluster["spec"]["backup"][method];
        if settings.is_null() {
            return Some(format!("has the method {method}, which the Cluster does not configure"));
        }
        let mut classes = ["/className", "/walClassName"].into_iter();
        return classes.find_map(|field| missing_snapshot_class(text(settings, field), world));
    }
    let mut plugins = list(cluster, "/spec/plugins").iter().filter(|plugin| enabled(plugin));
    match text(spec, "/pluginConfiguration/name") {
        "" => Some("has the method plugin, and no `pluginConfiguration.name`".to_owned()),
        name if plugins.any(|plugin| plugin["name"] == name) => None,
        name => Some(format!("names the plugin {name}, which the Cluster does not use")),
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
