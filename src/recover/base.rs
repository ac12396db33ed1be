//! Chooses the backup that a restore starts from, and refuses a target that no backup reaches.

use jiff::Timestamp;

use super::reason::{Ending, NO_BACKUP, POINT_IN_TIME_NOT_REACHED};
use super::target::{Target, first_second_after};
use crate::model::assessment::{Assessment, Base, Flaw};
use crate::operators::DatabaseOperator;

/// Why a restore does not start.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Refusal {
    pub(crate) ending: Ending,
    /// The target closest to the one that was asked for, of those that can be reached.
    pub(crate) nearest: Option<Target>,
}

impl Refusal {
    pub(super) fn new(reason: &'static str, cause: impl AsRef<str>, nearest: Target) -> Self {
        Self { ending: Ending::new(reason, cause), nearest: Some(nearest) }
    }

    /// Returns the refusal of a time that a broken archive does not reach.
    pub(crate) fn after_end_of_log(cause: &str) -> Self {
        let cause = format!("its log is not archived that far, and {cause}");
        Self::new(POINT_IN_TIME_NOT_REACHED, cause, Target::Latest)
    }
}

impl From<Ending> for Refusal {
    fn from(ending: Ending) -> Self {
        Self { ending, nearest: None }
    }
}

/// Returns the backup that an operator will start from. It is `None` if the store may have one that the cluster has no
/// record of.
pub(crate) fn choose<'d>(
    database: Assessment<'d>,
    target: &Target,
    now: Timestamp,
) -> Result<Option<Base<'d>>, Refusal> {
    let bases = database.bases();
    match target {
        Target::Latest => for_latest(database, &bases),
        Target::Time(time) => for_time(database, &bases, *time, now),
        Target::Backup(name) => {
            let named = bases.into_iter().find(|base| base.object == Some(name));
            match named.and_then(|base| base.obstacle) {
                Some(flaw) => Err(Ending::new(NO_BACKUP, describe(flaw, database)).into()),
                None => Ok(named),
            }
        }
    }
}

/// Says why a backup cannot be restored, and how to do that by hand if only its version is in the way.
fn describe(flaw: Flaw<'_>, database: Assessment<'_>) -> String {
    match DatabaseOperator::of_database(database.group) {
        Some(operator) if flaw.is_of_old_version() => format!(
            "{flaw}, and firebreak restores only with the present image. To go back, {}, and give it the old image and the ID of that backup",
            operator.data.restored_with
        ),
        Some(_) | None => flaw.to_string(),
    }
}

fn for_latest<'d>(
    database: Assessment<'d>,
    bases: &[Base<'d>],
) -> Result<Option<Base<'d>>, Refusal> {
    let usable = || bases.iter().filter(|base| base.obstacle.is_none());
    if let Some(newest) = usable().find(|base| !base.is_in_earlier_archive) {
        return Ok(Some(*newest));
    }

    let name = &database.group.name;
    if let Some(earlier) = usable().find_map(|base| base.object) {
        let cause = format!("{name} has no backup in the archive that it uses now");
        return Err(Refusal::new(NO_BACKUP, cause, Target::Backup(earlier.to_owned())));
    }
    let detail = match bases.iter().find_map(|base| base.obstacle) {
        Some(flaw) => describe(flaw, database),
        None if database.has_nothing_to_restore() => "none has completed".to_owned(),
        None => return Ok(None),
    };
    Err(Ending::new(NO_BACKUP, format!("{name} has no backup: {detail}")).into())
}

fn for_time<'d>(
    database: Assessment<'d>,
    bases: &[Base<'d>],
    time: Timestamp,
    now: Timestamp,
) -> Result<Option<Base<'d>>, Refusal> {
    if time > now {
        let cause = "that time is in the future";
        return Err(Refusal::new(POINT_IN_TIME_NOT_REACHED, cause, Target::Latest));
    }

    let usable = || bases.iter().filter(|base| base.obstacle.is_none() && base.takes_log);
    let base = usable().find(|base| first_second_after(base.time) <= time).copied();
    let reach = database.reach();
    // The window of the present archive is the better evidence, because its retention deletes backups.
    let is_in_window = reach.iter().any(|reach| reach.from.is_some_and(|from| from < time));
    if !is_in_window && base.is_some_and(|base| base.is_in_earlier_archive) {
        return Ok(base);
    }

    let reach = match reach {
        Ok(reach) => reach,
        Err(cause) if database.has_nothing_to_restore() => {
            let message = format!("{} has no backup: {cause}", database.group.name);
            return Err(Ending::new(NO_BACKUP, message).into());
        }
        Err(cause) => {
            // The latest state is the nearest only if that can be restored.
            for_latest(database, bases)?;
            return Err(Refusal::new(NO_BACKUP, cause, Target::Latest));
        }
    };
    if let Some(from) = reach.from.filter(|from| time < first_second_after(*from)) {
        let of_earlier_archive = usable().rfind(|base| base.is_in_earlier_archive);
        let cause = reach.earlier.filter(|_| of_earlier_archive.is_none());
        let cause = cause.unwrap_or("that time is before the end of its first backup".to_owned());
        let first = of_earlier_archive.map_or(from, |base| base.time.min(from));
        return Err(Refusal::new(NO_BACKUP, cause, Target::Time(first_second_after(first))));
    }
    if reach.from.is_none()
        && let Some(since) = reach.since.filter(|since| time < *since)
    {
        let cause = format!("it was created or last restored at {since}");
        return Err(Refusal::new(NO_BACKUP, cause, Target::Latest));
    }
    if let Some(until) = reach.until.filter(|until| time > *until) {
        let cause = "its log is not archived that far";
        return Err(Refusal::new(POINT_IN_TIME_NOT_REACHED, cause, Target::Time(until)));
    }
    Ok(base.filter(|base| !base.is_in_earlier_archive))
}
