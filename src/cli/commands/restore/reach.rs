//! Shows the times that a database can be restored to, and refuses the others before anything is created.

use std::time::Duration;

use anyhow::bail;
use jiff::Timestamp;
use tokio::time::sleep;

use super::Restorer;
use super::original::Original;
use super::queries::Server;
use super::target::{Target, show_time};
use crate::base::advice::{advice, command};
use crate::cli::inputs::session::Stop;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::model::assessment::Reach;
use crate::run::restore::copy::RESTORED_FROM;
use crate::run::restore::job::POINT_IN_TIME_VARIABLE;

/// Returns when PostgreSQL last archived a segment, in seconds since 1970.
const LAST_ARCHIVED: &str =
    "SELECT floor(extract(epoch FROM last_archived_time))::bigint FROM pg_stat_archiver";
const LAST_SEGMENT: &str = "SELECT last_archived_wal FROM pg_stat_archiver";
const PENDING_SEGMENTS: &str =
    "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'";
/// Seconds to wait for a segment that is being archived, as right after the printed command.
const ARCHIVE_WAIT: u32 = 15;

/// Rounds up, because a restore cannot stop before the end of its backup, whose record lacks the fraction.
fn first_second(from: Timestamp) -> Timestamp {
    Timestamp::from_second(from.as_second() + 1).unwrap_or(from)
}

fn reach_of(original: &Original<'_>) -> Result<Reach, String> {
    match &original.drill.job {
        Some(job) if !job.to_string().contains(POINT_IN_TIME_VARIABLE) => {
            Err("a dump has only the data of its own time".to_owned())
        }
        Some(_) => Ok(Reach { from: None, since: None, earlier: None, until: None, gap: None }),
        None => original.database.reach(),
    }
}

fn doubt_from_drill(original: &Original<'_>) -> Option<String> {
    let drill = original.database.failed_drill()?;
    Some(format!(
        "A restore fails unless this is fixed: the drill {} found that {}.",
        drill.run, drill.message
    ))
}

impl Restorer<'_, '_> {
    pub(super) fn describe_reach(&self, original: &Original<'_>) -> String {
        let group = original.database.group;
        if original.database.has_nothing_to_restore() {
            return advice![
                format!("{group} has no backup to restore. "),
                command!("firebreak backups {}/{}", self.namespace, group.name),
                " says why."
            ]
            .text(&self.session.destination);
        }
        let mut lines = Vec::new();
        let example = match reach_of(original) {
            Ok(Reach { from, earlier, until, gap, .. }) => {
                let is_short =
                    from.is_some_and(|from| self.now.duration_since(from).as_mins() <= 20);
                let example = match until.or(from.filter(|_| is_short).map(first_second)) {
                    Some(time) => Target::Time(time).options(),
                    None if from.is_none() => Target::Latest.options(),
                    None => command!("--to {}", "20m ago"),
                };
                let from = from
                    .map_or("its first backup, whose time is unknown".to_owned(), |from| {
                        show_time(first_second(from))
                    });
                let until =
                    until.map_or("the last write that it has archived".to_owned(), show_time);
                lines.push(format!(
                    "{group} can be restored to any time\n  from  {from}\n  until {until}"
                ));
                lines.extend(
                    earlier.map(|cause| format!("Earlier times are out of reach: {cause}.")),
                );
                lines.extend(gap.map(|cause| format!("The latest times may be missing: {cause}.")));
                example
            }
            Err(cause) => {
                lines.push(format!("{group} cannot be restored to a time: {cause}."));
                Target::Latest.options()
            }
        };
        lines.extend(doubt_from_drill(original));
        for backup in original.database.backups() {
            lines.push(format!(
                "A recent backup is {}, from {}.",
                backup.point.name,
                show_time(backup.point.time)
            ));
        }
        for copy in &original.copies {
            let source = copy.annotation(RESTORED_FROM).unwrap_or_default();
            lines.push(format!("The copy {} exists, of {source}.", copy.reference().name));
        }
        lines.push(format!(
            "To see the plan for a copy beside it:\n{}",
            self.command(original.name(), &example)
        ));
        lines.join("\n")
    }

    /// Returns the command after which the archive has a transaction that is later than any time so far.
    pub(super) fn archiving_command(&self, primary: &Server) -> String {
        let psql = self.exec_command(primary, None, "psql");
        self.session.line(&psql.flag("-c", ["SELECT txid_current()", "SELECT pg_switch_wal()"]))
    }

    pub(super) async fn require_reachable(
        &self,
        original: &Original<'_>,
        time: Timestamp,
    ) -> anyhow::Result<()> {
        let refuse = |cause: String, nearest: Target| {
            Stop(vec![
                format!(
                    "{} cannot be restored to {}: {cause}.",
                    original.database.group,
                    show_time(time)
                ),
                format!("The nearest is to restore it {}:", nearest.describe()),
                self.command(original.name(), &nearest.options()),
            ])
        };
        let reach = match reach_of(original) {
            Ok(reach) => reach,
            Err(cause) if original.database.has_nothing_to_restore() => {
                bail!(Stop(vec![format!(
                    "{} cannot be restored: {cause}.",
                    original.database.group
                )]))
            }
            Err(cause) => bail!(refuse(cause, Target::Latest)),
        };
        if time > self.now {
            bail!(refuse("that is in the future".to_owned(), Target::Latest));
        }
        if let Some(from) = reach.from.map(first_second).filter(|from| time < *from) {
            let cause =
                reach.earlier.unwrap_or("that is before the end of its first backup".to_owned());
            bail!(refuse(cause, Target::Time(from)));
        }
        if reach.from.is_none()
            && let Some(since) = reach.since.filter(|since| time < *since)
        {
            let cause = format!("it was created or last restored at {}", show_time(since));
            bail!(refuse(cause, Target::Latest));
        }
        if let Some(until) = reach.until.filter(|until| time > *until) {
            bail!(refuse("its log is not archived that far".to_owned(), Target::Time(until)));
        }
        if let Some(doubt) = doubt_from_drill(original) {
            print_diagnostic(&doubt);
        }
        let Some(primary) = original.archiving_primary() else { return Ok(()) };
        if self.is_archived(&primary, time).await != Some(false) {
            return Ok(());
        }
        if let Some(cause) = reach.gap {
            bail!(refuse(format!("its log is not archived that far, and {cause}"), Target::Latest));
        }
        bail!(Stop(vec![
            format!(
                "The log of {} is not archived up to {} yet. This archives it, and changes no data:",
                original.database.group,
                show_time(time)
            ),
            self.archiving_command(&primary),
            "Then:".to_owned(),
            self.command(original.name(), &self.options_for(&Target::Time(time))),
        ]))
    }

    /// Says which writes a restore of all that is archived would lack.
    pub(super) async fn unarchived_writes(&self, original: &Original<'_>) -> Option<String> {
        let primary = original.archiving_primary()?;
        let seconds = self.query(&primary, "postgres", LAST_ARCHIVED).await.ok()?.ok()??;
        let archived = Timestamp::from_second(seconds.parse().ok()?).ok()?;
        Some(format!(
            "It lacks the writes since {}, which are not archived yet. To have them too, run this first:\n{}",
            show_time(archived),
            self.archiving_command(&primary)
        ))
    }

    /// Returns the last file that the primary has archived. A restore that ends before it has met a gap.
    pub(super) async fn last_archived_segment(&self, original: &Original<'_>) -> Option<String> {
        self.query(&original.archiving_primary()?, "postgres", LAST_SEGMENT).await.ok()?.ok()?
    }

    /// Returns `None` if the server does not say. The restore itself then shows it, because PostgreSQL fails if its log ends early.
    async fn is_archived(&self, primary: &Server, time: Timestamp) -> Option<bool> {
        let number =
            async |sql| self.query(primary, "postgres", sql).await.ok()?.ok()??.parse::<i64>().ok();
        for _ in 0..ARCHIVE_WAIT {
            // In this order, a segment that finishes in between is not missed.
            let pending = number(PENDING_SEGMENTS).await?;
            if number(LAST_ARCHIVED).await? >= time.as_second() {
                return Some(true);
            }
            if pending == 0 {
                break;
            }
            sleep(Duration::from_secs(1)).await;
        }
        Some(false)
    }
}
