//! Tracks which rows of a write probe were acknowledged and which exist.
//!
//! Each sequence number is used for one attempt, which is never retried. A duplicate row was
//! therefore written by something else, such as a retrying proxy. The acknowledgement of an
//! autocommit statement is that of its commit. Without one (after an error, a disconnect or a
//! timeout), the server may or may not have committed, or may still do so. Such a row is never
//! lost; if it exists, it is late. An acknowledged row that is missing is lost.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use tokio::time::Instant;

/// Number of most recent rows that are checked. Older rows were checked as many times before they
/// were evicted.
const MOST: usize = 10_000;
/// Maximum number of sequence numbers listed in a message.
const TOLD: usize = 5;

/// Log of the writes of one probe.
#[derive(Debug, Default)]
pub(super) struct Writes {
    /// Number of evicted rows, which is one less than the first tracked sequence number.
    before: u64,
    rows: VecDeque<Row>,
    /// Anomalies found in evicted rows.
    gone: Found,
    /// Whether the rows have been read; once the fault has ended, whether they were read after
    /// that.
    seen: bool,
    /// Time of the last acknowledgement, or else of the first attempt.
    since: Option<Instant>,
    /// Whether an attempt has failed since then.
    missed: bool,
    down: Duration,
}

#[derive(Debug, Default, Clone, Copy)]
struct Row {
    acknowledged: bool,
    /// Number of copies found by the last read.
    there: Option<u64>,
}

/// Counts of lost, duplicated and late rows.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) struct Found {
    pub(super) lost: u64,
    pub(super) doubled: u64,
    pub(super) late: u64,
}

impl Row {
    fn is_lost(self) -> bool {
        self.acknowledged && self.there == Some(0)
    }

    fn is_doubled(self) -> bool {
        self.there.is_some_and(|there| there > 1)
    }

    fn is_late(self) -> bool {
        !self.acknowledged && self.there.is_some_and(|there| there > 0)
    }
}

impl Found {
    fn count(&mut self, row: Row) {
        self.lost += u64::from(row.is_lost());
        self.doubled += u64::from(row.is_doubled());
        self.late += u64::from(row.is_late());
    }
}

impl Writes {
    /// Starts an attempt and returns its unique sequence number.
    pub(super) fn begin(&mut self, now: Instant) -> u64 {
        self.missed |= self.rows.back().is_some_and(|row| !row.acknowledged);
        self.since = self.since.or(Some(now));
        if self.rows.len() >= MOST
            && let Some(row) = self.rows.pop_front()
        {
            self.gone.count(row);
            self.before += 1;
        }
        self.rows.push_back(Row::default());
        self.last()
    }

    /// Marks an attempt as acknowledged.
    pub(super) fn acknowledge(&mut self, number: u64, now: Instant) {
        let index = number.checked_sub(self.before + 1);
        let row = index.and_then(|it| self.rows.get_mut(usize::try_from(it).ok()?));
        if let Some(row) = row {
            row.acknowledged = true;
        }
        self.down = self.downtime(now);
        self.missed = false;
        self.since = Some(now);
    }

    /// Returns the first tracked sequence number.
    pub(super) fn first(&self) -> u64 {
        self.before + 1
    }

    /// Records a read. `counts` must cover all sequence numbers from the first tracked to the
    /// newest.
    pub(super) fn look(&mut self, there: &BTreeMap<u64, u64>) {
        self.seen = true;
        for (number, row) in (self.before + 1..).zip(&mut self.rows) {
            row.there = Some(there.get(&number).copied().unwrap_or(0));
        }
    }

    /// Invalidates earlier reads when the fault ends, because they do not show its final effect.
    pub(super) fn outlive(&mut self) {
        self.seen = false;
    }

    /// Whether the rows have been read since the last invalidation.
    pub(super) fn is_seen(&self) -> bool {
        self.seen
    }

    /// Describes lost and duplicated rows, if any. Late rows are not an error.
    pub(super) fn wrong(&self) -> Option<String> {
        let found = self.found();
        let lost = self.numbers(Row::is_lost);
        let doubled = self.numbers(Row::is_doubled);
        let all = [
            (
                found.lost,
                format!("acknowledged rows lost: {}{lost}", found.lost),
            ),
            (
                found.doubled,
                format!("duplicate rows: {}{doubled}", found.doubled),
            ),
        ];
        let all = all.into_iter().filter(|(count, _)| *count > 0);
        let all: Vec<String> = all.map(|(_, told)| told).collect();
        (!all.is_empty()).then(|| all.join(", "))
    }

    pub(super) fn found(&self) -> Found {
        let mut found = self.gone;
        self.rows.iter().for_each(|row| found.count(*row));
        found
    }

    /// Returns an upper bound on the write downtime up to `now`. Each outage counts from the last
    /// acknowledgement before a failure to the first one after it.
    pub(super) fn downtime(&self, now: Instant) -> Duration {
        let open = self.since.filter(|_| self.missed);
        let open = open.map_or(Duration::ZERO, |since| now.saturating_duration_since(since));
        self.down.saturating_add(open)
    }

    /// Discards the write downtime accumulated before `now`.
    pub(super) fn count_from(&mut self, now: Instant) {
        self.down = Duration::ZERO;
        self.since = self.since.map(|_| now);
    }

    fn last(&self) -> u64 {
        let rows = u64::try_from(self.rows.len()).unwrap_or(u64::MAX);
        self.before.saturating_add(rows)
    }

    /// Formats the first sequence numbers of the rows that match `predicate`.
    fn numbers(&self, is: impl Fn(Row) -> bool) -> String {
        let each = (self.before + 1..).zip(&self.rows);
        let mut each = each
            .filter(|(_, row)| is(**row))
            .map(|(it, _)| it.to_string());
        let mut told: Vec<String> = each.by_ref().take(TOLD).collect();
        if each.next().is_some() {
            told.push("...".to_owned());
        }
        if told.is_empty() {
            return String::new();
        }
        format!(" (seq {})", told.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(since: Instant, seconds: u64) -> Instant {
        since + Duration::from_secs(seconds)
    }

    /// Builds a log with one attempt per second, acknowledged as given.
    fn written(start: Instant, acknowledged: &[bool]) -> Writes {
        let mut writes = Writes::default();
        for (at, good) in (0..).zip(acknowledged) {
            let number = writes.begin(seconds(start, at));
            if *good {
                writes.acknowledge(number, seconds(start, at));
            }
        }
        writes
    }

    #[test]
    fn lost_doubled_and_late_rows_are_told_apart() {
        let mut writes = written(Instant::now(), &[true, true, false, false, true]);
        assert_eq!(writes.found(), Found::default());
        assert_eq!(writes.wrong(), None);
        writes.look(&BTreeMap::from([(1, 1), (3, 1), (5, 2)]));
        let found = Found {
            lost: 1,
            doubled: 1,
            late: 1,
        };
        assert_eq!(writes.found(), found);
        let wrong = "acknowledged rows lost: 1 (seq 2), duplicate rows: 1 (seq 5)";
        assert_eq!(writes.wrong().unwrap(), wrong);
    }

    #[test]
    fn an_attempt_that_was_not_acknowledged_is_never_lost() {
        let mut writes = written(Instant::now(), &[true, false, true]);
        writes.look(&BTreeMap::from([(1, 1), (3, 1)]));
        assert_eq!(writes.found(), Found::default());
        // The row eventually arrives. It is late, which is not an error.
        writes.look(&BTreeMap::from([(1, 1), (2, 1), (3, 1)]));
        assert_eq!(writes.found().late, 1);
        assert_eq!(writes.wrong(), None);
    }

    #[test]
    fn nothing_could_be_written_from_the_last_acknowledgement_to_the_next() {
        let start = Instant::now();
        let mut writes = written(start, &[true, true, false, false, true, true]);
        assert_eq!(writes.downtime(seconds(start, 60)), Duration::from_secs(3));
        writes.begin(seconds(start, 6));
        assert_eq!(writes.downtime(seconds(start, 6)), Duration::from_secs(3));
        writes.begin(seconds(start, 7));
        // An ongoing outage counts from the last acknowledgement until now.
        assert_eq!(writes.downtime(seconds(start, 10)), Duration::from_secs(8));
        writes.count_from(seconds(start, 10));
        assert_eq!(writes.downtime(seconds(start, 12)), Duration::from_secs(2));
    }

    #[test]
    fn a_long_run_keeps_its_newest_rows_and_what_was_found_of_the_others() {
        let mut writes = written(Instant::now(), &[true]);
        writes.look(&BTreeMap::new());
        for _ in 0..MOST {
            let number = writes.begin(Instant::now());
            writes.acknowledge(number, Instant::now());
        }
        assert_eq!(writes.first(), 2);
        assert_eq!(writes.rows.len(), MOST);
        assert_eq!(writes.found().lost, 1);
        assert_eq!(writes.wrong().unwrap(), "acknowledged rows lost: 1");
    }

    #[test]
    fn what_was_there_before_the_end_of_a_fault_need_not_be_there_after() {
        let mut writes = written(Instant::now(), &[true]);
        assert!(!writes.is_seen());
        writes.look(&BTreeMap::from([(1, 1)]));
        assert!(writes.is_seen());
        writes.outlive();
        assert!(!writes.is_seen());
    }
}
