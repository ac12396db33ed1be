//! Finds the cause of a failed restore in the log of its container. A log can hold row data, so
//! none of its text is quoted, except the name of a WAL segment.

use jiff::Timestamp;

use super::reason::{Ending, NO_BACKUP, POINT_IN_TIME_NOT_REACHED, RESTORE_FAILED};
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome};
use crate::api::restore_test::{FailedDrill, RestoreTestSpec, TestedDatabase};

/// A cause, and the messages with which PostgreSQL, Barman, pgBackRest and XtraBackup report it.
struct Cause {
    reason: &'static str,
    message: &'static str,
    signs: &'static [&'static str],
}

/// An earlier cause can also produce the messages of a later one.
const CAUSES: [Cause; 5] = [
    Cause {
        reason: RESTORE_FAILED,
        message: "the store of the backups rejects the key in the database's settings",
        signs: &["InvalidAccessKeyId", "SignatureDoesNotMatch", "An error occurred (403)"],
    },
    Cause {
        reason: NO_BACKUP,
        message: "the archive has no base backup, or none from before the point in time",
        signs: &[
            "no target backup found",
            "no backup set found to restore",
            "unable to find backup set with stop time less than",
        ],
    },
    Cause {
        reason: RESTORE_FAILED,
        message: "a file of the backup or its archive is damaged or missing",
        signs: &[
            "does not match expected checksum",
            "zlib threw error",
            "lz4 error: [",
            "zst error: [",
            "unexpected eof in compressed data",
            "unable to open missing file",
            "while decompressing data",
            "unexpected end of data",
            "invalid header",
            "truncated header",
            "bad checksum",
            "not a gzip file",
            "not a bzip2 file",
            "invalid compressed data",
            "has wrong size:",
            "incorrect resource manager data checksum",
            "invalid checksum at offset",
            "wrong chunk magic",
        ],
    },
    Cause {
        reason: RESTORE_FAILED,
        message: "a WAL segment that the base backup needs is missing from the archive",
        signs: &[
            "checking the presence of first needed WAL",
            "could not locate required checkpoint record",
            "WAL ends before end of online backup",
            "WAL ends before consistent recovery point",
        ],
    },
    Cause {
        reason: POINT_IN_TIME_NOT_REACHED,
        message: "the base backup was restored, but PostgreSQL found no archived commit after the \
            point in time. That is normal for an idle database; otherwise the next WAL segment is \
            late or missing",
        signs: &["recovery ended before configured recovery target was reached"],
    },
];

const RESTORED_SEGMENT: &str = "restored log file ";
const SEGMENT_NAME_LEN: usize = 24;

/// Name of the run's check that holds the diagnosis.
pub(crate) const DIAGNOSIS_CHECK: &str = "RestoreLog";

/// Returns the spec of a RestoreTest for a drill that failed.
pub(crate) fn failure_record(run: &str, status: &ExperimentRunStatus) -> Option<RestoreTestSpec> {
    let check = status.checks.iter().find(|check| check.name == DIAGNOSIS_CHECK);
    record(run, status, check.map(|check| check.seen.as_str()))
}

/// Does the same for a stored run, which may be of a release that kept the diagnosis only in the message.
pub(crate) fn stored_failure_record(
    run: &str,
    status: &ExperimentRunStatus,
) -> Option<RestoreTestSpec> {
    let message = status.message.as_deref().unwrap_or_default();
    let cause = CAUSES.iter().find(|cause| {
        status.reason.as_deref() == Some(cause.reason) && message.contains(cause.message)
    });
    cause.map_or_else(
        || failure_record(run, status),
        |cause| record(run, status, Some(cause.message)),
    )
}

/// Only a diagnosis shows that the latest backup is unusable. A restore also fails for lack of
/// memory, or for a mistake in its script.
fn record(
    run: &str,
    status: &ExperimentRunStatus,
    diagnosis: Option<&str>,
) -> Option<RestoreTestSpec> {
    let restore = status.restore.as_ref().filter(|_| status.outcome == Some(RunOutcome::Failed))?;
    let source = restore.source.as_ref()?;
    let damage = diagnosis.filter(|_| restore.point_in_time.is_none());

    // The run's message may quote the result of a query, and more people may read this.
    let message = damage.or(status.reason.as_deref());
    let drill = FailedDrill {
        started_at: Some(restore.started_at.0.to_string()),
        run: Some(run.to_owned()),
        message: message.map(str::to_owned),
    };

    let database = TestedDatabase { name: source.name.clone(), uid: source.uid.clone() };
    let mut spec = RestoreTestSpec { database, ..RestoreTestSpec::default() };
    if damage.is_some() {
        spec.failure = Some(drill);
    } else {
        spec.other_failure = Some(drill);
    }
    Some(spec)
}

/// Returns the ending of a drill whose restore failed with this log, if the log shows why.
pub(crate) fn diagnose(log: &str) -> Option<Ending> {
    let mut causes = CAUSES.iter();
    let cause = causes.find(|cause| cause.signs.iter().any(|sign| log.contains(sign)))?;
    let segment = last_segment(log).map(|name| format!(" (the last one restored was {name})"));
    let message = format!("{}{}", cause.message, segment.unwrap_or_default());
    Some(Ending { diagnosis: Some(cause.message), ..Ending::new(cause.reason, message) })
}

/// Returns the time of the last transaction that PostgreSQL replayed, if its log has that.
pub(crate) fn last_transaction(log: &str) -> Option<Timestamp> {
    let (_, rest) = log.rsplit_once("last completed transaction was at log time ")?;
    rest.split(['"', '\n']).next()?.trim().parse().ok()
}

/// Returns the last WAL segment that PostgreSQL found in the archive, once it has stopped looking for more.
pub(crate) fn final_segment(log: &str) -> Option<&str> {
    last_segment(log).filter(|_| log.contains("redo done at"))
}

/// Returns the segment that an archived file shows to be in the archive. The history of a backup is named after the
/// segment in which that began, but a partial segment and the history of a timeline show nothing.
pub(super) fn segment_in(file: &str) -> Option<&str> {
    let (segment, suffix) = file.split_at_checked(SEGMENT_NAME_LEN)?;
    let is_segment = segment.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_segment && (suffix.is_empty() || suffix.split('.').next_back() == Some("backup")))
        .then_some(segment)
}

/// Whether a WAL segment comes before another one, on whichever timeline.
pub(crate) fn is_earlier_segment(one: &str, other: &str) -> bool {
    const TIMELINE_LEN: usize = 8;
    // Other files in an archive have a suffix, and do not show how far its log reaches.
    one.len() == SEGMENT_NAME_LEN
        && other.len() == SEGMENT_NAME_LEN
        && one.get(TIMELINE_LEN..) < other.get(TIMELINE_LEN..)
}

/// Returns the last WAL segment that PostgreSQL restored. CloudNativePG logs JSON, which escapes
/// the quotes around its name.
fn last_segment(log: &str) -> Option<&str> {
    log.rmatch_indices(RESTORED_SEGMENT).find_map(|(at, sign)| {
        let rest = log.get(at + sign.len()..)?.trim_start_matches(['\\', '"']);
        let name = rest.get(..SEGMENT_NAME_LEN)?;
        name.bytes().all(|byte| byte.is_ascii_hexdigit()).then_some(name)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gap_needs_a_finished_replay_and_a_later_whole_segment() {
        let restoring = r#"LOG: restored log file "000000020000000000000009" from archive"#;
        assert_eq!(final_segment(restoring), None);
        let log = format!("{restoring}\nLOG: redo done at 0/9000110");
        let last = final_segment(&log).unwrap();
        for (archived, is_gap) in [
            ("00000002000000000000000A", true),
            ("000000020000000100000000", true),
            ("000000020000000000000009", false),
            ("000000030000000000000009", false),
            ("00000002000000000000000A.partial", false),
            ("00000003.history", false),
        ] {
            assert_eq!(is_earlier_segment(last, archived), is_gap, "{archived}");
        }
    }

    #[test]
    fn random_log_is_never_quoted() {
        let signs = CAUSES.iter().flat_map(|cause| cause.signs).copied();
        let noise = [RESTORED_SEGMENT, "\\", "\"", "000000010000", "€", "row", "\n"];
        let parts: Vec<&str> = signs.chain(noise.repeat(12)).collect();
        let mut random = fastrand::Rng::with_seed(1);
        let mut segments = 0;
        for _ in 0..20_000 {
            let log: String = (0..12).filter_map(|_| random.choice(&parts).copied()).collect();
            let message = diagnose(&log).map(|ending| ending.message).unwrap_or_default();
            assert!(!message.contains(['€', '"']) && !message.contains("row"), "{log:?}");
            segments += usize::from(message.ends_with(')'));
        }
        assert!(segments > 0);
    }
}
