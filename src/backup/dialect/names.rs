//! Names of companion objects, and of the CronJobs that operators create for injected schedules.

use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::base::stable_hash::stable_hash;

/// Maximum length of a companion's name. The operator appends a 15-character timestamp and uses the
/// result as a label value, which is limited to 63.
const MAX_COMPANION_NAME_LEN: usize = 48;
/// Maximum length of a CronJob's name.
const MAX_CRON_JOB_NAME_LEN: usize = 52;
/// Separator between the database name and the schedule name.
const SEPARATOR: &str = "-fb-";
/// Length of the hash that keeps truncated names unique, including the leading '-'.
const HASH_LEN: usize = 9;

/// Returns the name of the companion object for a schedule. A long database name is truncated and
/// followed by a hash.
pub(super) fn companion_name(database: &str, schedule: &str) -> String {
    let full_name = format!("{database}{SEPARATOR}{schedule}");
    if full_name.len() <= MAX_COMPANION_NAME_LEN {
        return full_name;
    }
    let max_prefix_len =
        MAX_COMPANION_NAME_LEN.saturating_sub(HASH_LEN + SEPARATOR.len() + schedule.len());
    let prefix: String = database.chars().take(max_prefix_len).collect();
    let prefix = prefix.trim_end_matches(['-', '.']);
    let name_hash = stable_hash(database.bytes()) & 0xffff_ffff;
    format!("{prefix}-{name_hash:08x}{SEPARATOR}{schedule}")
}

/// Whether `name` is the name of a companion of `database`. Also accepts the untruncated form,
/// which was always used before names were truncated.
#[must_use]
pub(crate) fn is_companion_name(name: &str, database: &str) -> bool {
    let rest = name.strip_prefix(database);
    let mut parts = name.match_indices(SEPARATOR);
    rest.is_some_and(|rest| rest.starts_with(SEPARATOR))
        || parts.any(|(at, part)| companion_name(database, &name[at + part.len()..]) == name)
}

/// Checks the length of the name that the operator would give a CronJob. If it is too long, the
/// CronJob is never created and no backups are taken.
pub(crate) fn check_cron_job_name(name: &str) -> Result<(), BackupSkip> {
    if name.len() <= MAX_CRON_JOB_NAME_LEN {
        return Ok(());
    }
    let message = format!(
        "CronJob {name}: the name that the operator would use exceeds the Kubernetes limit of {MAX_CRON_JOB_NAME_LEN} characters"
    );
    Err(BackupSkip::new(BackupSkipReason::Impossible, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_name_is_truncated_and_stays_unique() {
        assert_eq!(companion_name("db1", "daily"), "db1-fb-daily");
        let longest_untruncated = "a".repeat(MAX_COMPANION_NAME_LEN - "-fb-daily".len());
        assert_eq!(
            companion_name(&longest_untruncated, "daily"),
            format!("{longest_untruncated}-fb-daily")
        );
        let long = "orders-of-the-shop-in-the-north-of-europe";
        let schedule = "a".repeat(32);
        for schedule in ["daily", "every-fb-day", schedule.as_str()] {
            let name = companion_name(long, schedule);
            assert!(name.len() <= MAX_COMPANION_NAME_LEN, "{name}");
            assert!(name.ends_with(&format!("-fb-{schedule}")), "{name}");
            assert!(is_companion_name(&name, long), "{name}");
            let other = format!("{long}-2");
            assert!(!is_companion_name(&name, &other), "{name}");
            assert_ne!(companion_name(&other, schedule), name);
        }
        // The older, untruncated form.
        assert!(is_companion_name(&format!("{long}-fb-daily"), long));
        assert!(!is_companion_name("db1-daily", "db1"));
    }

    #[test]
    fn hash_in_stored_names_never_changes() {
        let name = companion_name(&"orders".repeat(10), "daily");
        assert!(name.contains("-799424d5"), "{name}");
    }
}
