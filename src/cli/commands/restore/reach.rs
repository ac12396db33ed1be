//! Shows the times that a database can be restored to, and asks its primary how far its archive reaches.

use std::time::Duration;

use anyhow::bail;
use jiff::Timestamp;
use serde::Deserialize;
use tokio::time::sleep;

use super::Restorer;
use super::original::Original;
use super::server::Server;
use super::target::{describe, show_time};
use crate::base::advice::{Command, advice, command};
use crate::cli::inputs::session::Stop;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::model::assessment::Reach;
use crate::recover::Scratch;
use crate::recover::base::{self, Refusal};
use crate::recover::copy::RESTORED_FROM;
use crate::recover::plan::Plan;
use crate::recover::target::{Target, first_second_after as first_second};

const ARCHIVER: &str = "SELECT json_build_object('last_file', last_archived_wal, 'last_time', last_archived_time, \
    'pending', (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready')) FROM pg_stat_archiver";

/// Seconds to wait for a segment that is being archived, as right after the printed command.
const ARCHIVE_WAIT: u32 = 15;

/// What a primary says about its archive.
#[derive(Deserialize)]
struct Archiver {
    last_file: Option<String>,
    last_time: Option<Timestamp>,
    /// The number of files that it has yet to archive.
    pending: u64,
}

fn reach_of(original: &Original<'_>) -> Result<Reach, String> {
    if original.drill.job.is_some() {
        return Err("a dump has only the data of its own time".to_owned());
    }
    original.database.reach()
}

/// Returns the options for a target that is within reach.
fn example_target(from: Option<Timestamp>, until: Option<Timestamp>, now: Timestamp) -> Command {
    // PostgreSQL reaches a time only if it has archived a later commit, and a new database may have none.
    let is_old = from.is_some_and(|from| now.duration_since(from).as_mins() > 20);
    match until {
        Some(time) => Target::Time(time).options(),
        None if is_old => command!("--to {}", "20m ago"),
        None => Target::Latest.options(),
    }
}

fn doubt_from_drill(original: &Original<'_>) -> Option<String> {
    let drill = original.database.failed_drill()?;
    Some(format!(
        "A restore fails unless this is fixed: the drill {} found that {}.",
        drill.run, drill.message
    ))
}

fn describe_backups_and_copies(original: &Original<'_>) -> Vec<String> {
    let mut lines = Vec::new();
    for backup in original.database.backups() {
        let time = show_time(backup.point.time);
        lines.push(format!("A recent backup is {}, from {time}.", backup.point.name));
    }

    let resources = original.surroundings.resources.iter();
    for copy in resources.filter(|resource| Scratch::of_copy(resource).is_some()) {
        let source = copy.annotation(RESTORED_FROM).unwrap_or_default();
        lines.push(format!("The copy {} exists, of {source}.", copy.reference().name));
    }
    lines
}

impl Restorer<'_, '_> {
    pub(super) fn describe_reach(&self, original: &Original<'_>) -> String {
        let group = original.database.group;
        let bases = original.database.bases();
        let of_earlier_archive = bases.iter().rfind(|base| base.is_in_earlier_archive);
        if original.database.has_nothing_to_restore() && of_earlier_archive.is_none() {
            let why = command!("firebreak backups {}/{}", self.namespace, group.name);
            let message = advice![format!("{group} has no backup to restore. "), why, " says why."];
            return message.text(&self.session.destination);
        }

        let mut lines = Vec::new();
        let refusal = base::choose(original.database, &Target::Latest, self.now).err();
        let example = match reach_of(original) {
            Ok(_) if let Some(Refusal { ending, nearest: Some(nearest) }) = refusal => {
                lines.push(format!(
                    "{group} cannot be restored to its latest write: {}.",
                    ending.message
                ));
                nearest.options()
            }
            Ok(Reach { from, earlier, until, gap, .. }) => {
                let example = example_target(from, until, self.now);
                let from = from
                    .map_or("its first backup, whose time is unknown".to_owned(), |from| {
                        show_time(first_second(from))
                    });
                let until =
                    until.map_or("the last write that it has archived".to_owned(), show_time);
                lines.push(format!(
                    "{group} can be restored to any time\n  from  {from}\n  until {until}"
                ));
                if let Some(cause) = earlier.filter(|_| of_earlier_archive.is_none()) {
                    lines.push(format!("Earlier times are out of reach: {cause}."));
                }
                lines.extend(gap.map(|cause| format!("The latest times may be missing: {cause}.")));
                example
            }
            Err(_) if let Some(Refusal { ending, nearest: None }) = refusal => {
                return format!("{group} cannot be restored: {}.", ending.message);
            }
            Err(cause) => {
                lines.push(format!("{group} cannot be restored to a time: {cause}."));
                Target::Latest.options()
            }
        };
        if let Some(base) = of_earlier_archive {
            let from = show_time(first_second(base.time));
            lines.push(format!(
                "An earlier archive has the times from {from} until the database left it."
            ));
        }
        lines.extend(doubt_from_drill(original));
        lines.extend(describe_backups_and_copies(original));
        lines.push(format!(
            "To see the plan for a copy beside it:\n{}",
            self.command(original.name(), &example)
        ));
        lines.join("\n")
    }

    /// Returns the command after which the archive has a transaction that is later than any time so far.
    pub(super) fn archiving_command(&self, primary: &Server) -> String {
        let psql = primary
            .program("psql", &["-c", "SELECT txid_current()", "-c", "SELECT pg_switch_wal()"]);
        self.session.line(&self.exec_command(primary, None, psql))
    }

    pub(super) fn explain_refusal(
        &self,
        original: &Original<'_>,
        target: &Target,
        refusal: &Refusal,
    ) -> Stop {
        let group = original.database.group;
        let cause = &refusal.ending.message;
        let Some(nearest) = &refusal.nearest else {
            return Stop(vec![format!("Nothing was created: {cause}.")]);
        };

        let wanted =
            target.time().map(|time| format!(" to {}", show_time(time))).unwrap_or_default();
        Stop(vec![
            format!("{group} cannot be restored{wanted}: {cause}."),
            format!("The nearest is to restore it {}:", describe(nearest)),
            self.command(original.name(), &self.options_for(nearest)),
        ])
    }

    /// Asks the primary how far the archive reaches, and stops if the target is beyond that. Returns what the plan has to
    /// say about it.
    pub(in crate::cli::commands) async fn check_archive(
        &self,
        original: &Original<'_>,
        plan: &mut Plan,
    ) -> anyhow::Result<Option<String>> {
        if let Some(doubt) = doubt_from_drill(original).filter(|_| plan.target.time().is_some()) {
            print_diagnostic(&doubt);
        }
        if !plan.may_meet_gap() {
            return Ok(None);
        }

        let Some(primary) = original.primary() else {
            return Ok(Some(unchecked(plan, "no primary works")));
        };
        let archiver = match self.archiver(&primary, plan.target.time()).await {
            Ok(archiver) => archiver,
            Err(error) => return Ok(Some(unchecked(plan, &error.to_string()))),
        };
        if !plan.is_from_earlier_archive {
            plan.status.expect_archived(archiver.last_file.as_deref());
        }

        match (plan.target.time(), archiver.last_time) {
            (Some(time), Some(archived)) if archived < time => {
                bail!(self.not_archived_yet(original, &primary, time))
            }
            (None, Some(archived)) if !plan.is_drill => Ok(Some(format!(
                "It lacks the writes since {}, if there are any, because they are not archived yet. To have them too, run this once before you go on:\n{}",
                show_time(Timestamp::from_second(archived.as_second())?),
                self.archiving_command(&primary)
            ))),
            _ => Ok(None),
        }
    }

    /// Reads the state of the archive, after a short wait for a segment that may have the time `until`.
    async fn archiver(
        &self,
        primary: &Server,
        until: Option<Timestamp>,
    ) -> anyhow::Result<Archiver> {
        let mut attempts = 1;
        let mut was_pending = true;
        loop {
            let archiver: Archiver =
                serde_json::from_str(&self.select(primary, "postgres", ARCHIVER).await?)?;
            // The statistics follow a moment after the last file is done, so look once more after that.
            if archiver.last_time >= until || !was_pending || attempts == ARCHIVE_WAIT {
                return Ok(archiver);
            }
            was_pending = archiver.pending > 0;
            attempts += 1;
            sleep(Duration::from_secs(1)).await;
        }
    }

    fn not_archived_yet(&self, original: &Original<'_>, primary: &Server, time: Timestamp) -> Stop {
        let target = Target::Time(time);
        if let Ok(Reach { gap: Some(cause), .. }) = original.database.reach() {
            return self.explain_refusal(original, &target, &Refusal::after_end_of_log(&cause));
        }

        let group = original.database.group;
        Stop(vec![
            format!(
                "The log of {group} is not archived up to {} yet. This archives it, and changes no data:",
                show_time(time)
            ),
            self.archiving_command(primary),
            "Then:".to_owned(),
            self.command(original.name(), &self.options_for(&target)),
        ])
    }
}

fn unchecked(plan: &Plan, cause: &str) -> String {
    let consequence = match plan.target {
        Target::Time(_) => "The restore fails if it ends before that time.",
        Target::Backup(_) | Target::Latest => {
            "The restore ends at the first missing segment, without an error."
        }
    };
    format!("Not checked: how far its archive reaches, because {cause}. {consequence}")
}
