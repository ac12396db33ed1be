//! Whether anything will take the next backup. A schedule is a plan, and never a backup.

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::Assessment;
use crate::base::calendar::{Dialect, Schedule, zone};
use crate::base::object::Unreadable;
use crate::model::inventory::{
    BackupSchedule, BackupSource, Group, Inventory, LogUse, PlannedBackup, ScheduleState, Unseen,
};
use crate::operators::BackupPlugin;
use crate::operators::DatabaseOperator;

/// What the configuration of a database says about its future backups.
#[derive(Debug, Clone)]
pub(crate) enum Plan<'a> {
    Scheduled,
    /// Manifests have another tool's schedule that covers it, or may.
    OfTool(&'a PlannedBackup),
    /// Its only schedules take no backup, for this reason.
    Ineffective(String),
    /// Its operator has a store, and no schedule.
    StoreOnly,
    /// Its operator has neither.
    Missing,
    /// Something may dump it.
    PossibleDump,
    /// It would be backed up from outside its objects.
    Unseen,
}

/// Parses an operator's cron schedule: five fields, or six with seconds first.
pub(crate) fn parse_schedule(text: &str, zone_name: Option<&str>) -> Result<Schedule, Unreadable> {
    let invalid = |error: &dyn std::fmt::Display| {
        Unreadable::new("schedule", format!("{text:?}"), error.to_string())
    };
    let zone = zone_name.map_or(Ok(TimeZone::UTC), zone).map_err(|error| invalid(&error))?;
    Schedule::parse(text, Dialect::Standard, &zone)
        .or_else(|_| Schedule::parse(text, Dialect::Seconds, &zone))
        .map_err(|error| invalid(&error))
}

/// Returns the schedules on which backups of a group start, or why they cannot be listed.
pub(crate) fn backup_times(group: &Group) -> Result<impl Iterator<Item = &BackupSchedule>, &str> {
    let facts = group.database.as_ref().map(|database| &database.backup_facts);
    if let Some(error) = facts.and_then(|facts| facts.list_error.as_deref()) {
        return Err(error);
    }
    let schedules = facts.into_iter().flat_map(|facts| &facts.schedules);
    Ok(schedules.filter(|schedule| schedule.state != ScheduleState::Paused))
}

/// Says why a schedule takes no backup, if it takes none.
fn defect(schedule: &BackupSchedule) -> Option<String> {
    let cron = &schedule.cron;
    match &schedule.state {
        ScheduleState::Paused => Some("its schedule is paused".to_owned()),
        ScheduleState::Mismatched(mismatch) => Some(mismatch.clone()),
        // Variables and the tools' own descriptors are not read.
        ScheduleState::Active if cron.is_empty() || cron.contains(['$', '{', '@']) => None,
        ScheduleState::Active => {
            let can_fire = parse_schedule(cron, None).is_ok_and(|parsed| parsed.is_possible());
            (!can_fire).then(|| format!("the schedule {cron:?} never fires"))
        }
    }
}

/// Returns what the schedules of other tools in manifests plan for a database, if any is meant for it.
pub(crate) fn plan_of_tools<'a>(inventory: &'a Inventory, group: &Group) -> Option<Plan<'a>> {
    let planned = inventory.planned_backups(group);
    if let Some(working) = planned.iter().find(|backup| defect(&backup.schedule).is_none()) {
        return Some(Plan::OfTool(working));
    }
    let first = planned.first()?;
    Some(Plan::Ineffective(format!(
        "{} takes no backup, because {}",
        first.name,
        defect(&first.schedule)?
    )))
}

/// Returns a time longer than `limit` in which none of these schedules fires, if the next two months have one.
pub(crate) fn gap_beyond<'s>(
    schedules: impl Iterator<Item = &'s BackupSchedule>,
    limit: Duration,
    now: Timestamp,
) -> Option<Duration> {
    const MAX_STEPS: usize = 2_000;
    let parsed: Vec<Schedule> = schedules
        .map(|schedule| parse_schedule(&schedule.cron, None).ok())
        .collect::<Option<_>>()?;

    // Every database is assessed again and again, and one day shows all that daily schedules do.
    let days = if parsed.iter().all(Schedule::repeats_daily) { 1 } else { 62 };
    let horizon = Duration::from_hours(days * 24);

    let next_after = |time| parsed.iter().filter_map(|schedule| schedule.next_after(time)).min();
    let first = next_after(now)?;
    let mut tick = first;
    for _ in 0..MAX_STEPS {
        let deadline = tick.checked_add(limit).ok()?;
        let latest =
            parsed.iter().filter_map(|schedule| schedule.previous_before_or_at(deadline)).max()?;
        if latest <= tick {
            return super::age_of(tick, next_after(tick)?);
        }
        tick = Some(latest).filter(|latest| super::age_of(first, *latest) < Some(horizon))?;
    }
    None
}

impl<'a> Assessment<'a> {
    /// Returns the store of a backup plugin that its manifest names, if the manifests lack it.
    pub(crate) fn undeclared_store(self) -> Option<&'a str> {
        let definition = self.definition().filter(|own| own.stores().is_empty())?;
        let resource = definition.resource.as_ref()?;
        BackupPlugin::all().find_map(|plugin| (plugin.store_of)(resource))
    }

    /// Returns its own schedules that take backups.
    pub fn schedules(self) -> impl Iterator<Item = &'a BackupSchedule> {
        self.facts().schedules.iter().filter(|schedule| defect(schedule).is_none())
    }

    pub(crate) fn plan(self) -> Plan<'a> {
        let facts = self.facts();
        if self.schedules().next().is_some() {
            return Plan::Scheduled;
        }
        if facts.list_error.is_some() {
            return Plan::Unseen;
        }
        if let Some(cause) = facts.schedules.iter().find_map(defect) {
            return Plan::Ineffective(cause);
        }
        if matches!(facts.unseen, Some(Unseen::PossibleDump(_))) && facts.points.is_empty() {
            return Plan::PossibleDump;
        }
        let definition = self.definition().filter(|definition| definition.resource.is_some());
        if definition.is_some_and(|definition| !definition.stores().is_empty()) {
            return Plan::StoreOnly;
        }
        let operator = definition.and(DatabaseOperator::of(&self.group.api_group));
        let has_settings = operator.is_some_and(|operator| !operator.settings.stores.is_empty());
        plan_of_tools(self.inventory, self.group).unwrap_or(if has_settings {
            Plan::Missing
        } else {
            Plan::Unseen
        })
    }

    /// Whether only manifests describe it, and they give its operator no store. Without a schedule that
    /// works, it then has no backup at all.
    pub(crate) fn is_declared_without_store(self) -> bool {
        self.health().members_up().any(|member| self.inventory.pod(member).assumed)
            && DatabaseOperator::of(&self.group.api_group).is_some()
            && self.configured_stores().next().is_none()
    }

    /// Whether it has a backup from a tool whose schedules are not read.
    pub(super) fn has_other_tool(self) -> bool {
        self.backups().any(|backup| {
            let point = backup.point;
            !point.source.is_operators()
                && point.source != BackupSource::CronJob
                && point.log_use == LogUse::None
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gap_is_found_whether_or_not_the_schedules_repeat_daily() {
        // A Monday.
        let now = "2026-11-02T00:30:00Z".parse().unwrap();

        for (crons, limit_hours, gap_hours) in [
            (&["0 2 * * *"][..], 26, None),
            (&["0 2 * * *"], 12, Some(24)),
            (&["0 1-22 * * *"], 2, Some(3)),
            (&["0 2 * * *", "0 14 * * *"], 12, None),
            (&["0 2 * * 1-5"], 26, Some(72)),
            (&["0 2 * * *", "0 14 * * 1-5"], 12, Some(24)),
        ] {
            let schedule = |cron: &&str| BackupSchedule {
                cron: (*cron).to_owned(),
                time_zone: None,
                state: ScheduleState::Active,
                cron_job: None,
            };
            let schedules: Vec<BackupSchedule> = crons.iter().map(schedule).collect();

            let gap = gap_beyond(schedules.iter(), Duration::from_hours(limit_hours), now);
            assert_eq!(gap, gap_hours.map(Duration::from_hours), "{crons:?}");
        }
    }
}
