//! Names of companion objects, and of the CronJobs that operators create for injected schedules.

use crate::backup::cadence::hash;
use crate::backup::injection::{Left, Why};

/// Maximum length of a companion's name. The operator appends a 15-character timestamp and uses the
/// result as a label value, which is limited to 63.
const LONGEST: usize = 48;
/// Maximum length of a CronJob's name.
const LONGEST_CRON_JOB: usize = 52;
/// Separator between the database name and the schedule name.
const BETWEEN: &str = "-fb-";
/// Length of the hash that keeps truncated names unique, including the leading '-'.
const MARK: usize = 9;

/// Returns the name of the companion object for a schedule. A long database name is truncated and
/// followed by a hash.
pub(super) fn beside(database: &str, schedule: &str) -> String {
    let whole = format!("{database}{BETWEEN}{schedule}");
    if whole.len() <= LONGEST {
        return whole;
    }
    let room = LONGEST.saturating_sub(MARK + BETWEEN.len() + schedule.len());
    let cut: String = database.chars().take(room).collect();
    let cut = cut.trim_end_matches(['-', '.']);
    let mark = hash(database.bytes()) & 0xffff_ffff;
    format!("{cut}-{mark:08x}{BETWEEN}{schedule}")
}

/// Whether `name` is the name of a companion of `database`. Also accepts the untruncated form,
/// which was always used before names were truncated.
#[must_use]
pub fn is_beside(name: &str, database: &str) -> bool {
    let rest = name.strip_prefix(database);
    let mut parts = name.match_indices(BETWEEN);
    rest.is_some_and(|rest| rest.starts_with(BETWEEN))
        || parts.any(|(at, part)| beside(database, &name[at + part.len()..]) == name)
}

/// Checks the length of the name that the operator would give a CronJob. If it is too long, the
/// CronJob is never created and no backups are taken.
pub(super) fn cron_job(name: &str) -> Result<(), Left> {
    if name.len() <= LONGEST_CRON_JOB {
        return Ok(());
    }
    let message = format!(
        "CronJob {name}: the name that the operator would use exceeds the Kubernetes limit of {LONGEST_CRON_JOB} characters; no backups are added"
    );
    Err(Left::new(Why::Impossible, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_is_cut_and_still_its_own() {
        assert_eq!(beside("db1", "daily"), "db1-fb-daily");
        let fits = "a".repeat(LONGEST - "-fb-daily".len());
        assert_eq!(beside(&fits, "daily"), format!("{fits}-fb-daily"));
        let long = "orders-of-the-shop-in-the-north-of-europe";
        let schedule = "a".repeat(32);
        for schedule in ["daily", "every-fb-day", schedule.as_str()] {
            let name = beside(long, schedule);
            assert!(name.len() <= LONGEST, "{name}");
            assert!(name.ends_with(&format!("-fb-{schedule}")), "{name}");
            assert!(is_beside(&name, long), "{name}");
            let other = format!("{long}-2");
            assert!(!is_beside(&name, &other), "{name}");
            assert_ne!(beside(&other, schedule), name);
        }
        // The older, untruncated form.
        assert!(is_beside(&format!("{long}-fb-daily"), long));
        assert!(!is_beside("db1-daily", "db1"));
    }
}
