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

use crate::base::calendar::{format_duration, format_measured};

/// Number of most recent rows that are checked. Older rows were checked as many times before they
/// were evicted.
const MAX_TRACKED_ROWS: usize = 10_000;
/// Maximum number of sequence numbers listed in a message.
const MAX_LISTED_ROWS: usize = 5;

/// Log of the writes of one probe.
#[derive(Debug, Default)]
pub(super) struct WriteLog {
    /// Number of evicted rows, which is one less than the first tracked sequence number.
    evicted: u64,
    rows: VecDeque<Row>,
    /// Anomalies found in evicted rows.
    evicted_anomalies: Anomalies,
    /// Whether the rows have been read; once the fault has ended, whether they were read after
    /// that.
    verified: bool,
    acknowledged: u64,
    /// Times at which the first and the last of the evicted lost rows were acknowledged.
    evicted_losses: Vec<Instant>,
    /// Time of the last acknowledgement, or else of the first attempt.
    since: Option<Instant>,
    /// Whether an attempt has failed since then.
    missed: bool,
    past_downtime: Duration,
    /// Span of lost rows that is no error.
    pub(super) max_data_loss: Option<Duration>,
}

#[derive(Debug, Default, Clone, Copy)]
struct Row {
    acknowledged_at: Option<Instant>,
    /// Number of copies found by the last read.
    copies: Option<u64>,
}

/// Counts of lost, duplicated and late rows.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) struct Anomalies {
    pub(super) lost: u64,
    pub(super) duplicated: u64,
    pub(super) late: u64,
}

impl Row {
    fn is_lost(self) -> bool {
        self.acknowledged_at.is_some() && self.copies == Some(0)
    }

    fn is_duplicated(self) -> bool {
        self.copies.is_some_and(|copies| copies > 1)
    }

    fn is_late(self) -> bool {
        self.acknowledged_at.is_none() && self.copies.is_some_and(|copies| copies > 0)
    }
}

impl Anomalies {
    fn count(&mut self, row: Row) {
        self.lost += u64::from(row.is_lost());
        self.duplicated += u64::from(row.is_duplicated());
        self.late += u64::from(row.is_late());
    }
}

impl WriteLog {
    /// Starts an attempt and returns its unique sequence number.
    pub(super) fn start_attempt(&mut self, now: Instant) -> u64 {
        self.missed |= self.rows.back().is_some_and(|row| row.acknowledged_at.is_none());
        self.since = self.since.or(Some(now));
        if self.rows.len() >= MAX_TRACKED_ROWS
            && let Some(row) = self.rows.pop_front()
        {
            self.evicted_anomalies.count(row);
            self.evicted += 1;
            if row.is_lost() {
                self.evicted_losses.truncate(1);
                self.evicted_losses.extend(row.acknowledged_at);
            }
        }
        self.rows.push_back(Row::default());
        self.last_seq()
    }

    /// Marks an attempt as acknowledged.
    pub(super) fn acknowledge(&mut self, number: u64, now: Instant) {
        let index = number.checked_sub(self.evicted + 1);
        let row = index.and_then(|it| self.rows.get_mut(usize::try_from(it).ok()?));
        if let Some(row) = row {
            row.acknowledged_at = Some(now);
        }
        self.acknowledged += 1;
        self.past_downtime = self.downtime(now);
        self.missed = false;
        self.since = Some(now);
    }

    /// Returns the first tracked sequence number.
    pub(super) fn first_seq(&self) -> u64 {
        self.evicted + 1
    }

    /// Records a read of the rows from `first_seq` on. Other connections write meanwhile, so a row that
    /// it lacks is missing only if that was acknowledged by `settled`.
    pub(super) fn record_read(&mut self, counts: &BTreeMap<u64, u64>, settled: Instant) {
        self.verified = true;
        for (number, row) in (self.evicted + 1..).zip(&mut self.rows) {
            let is_settled = row.acknowledged_at.is_some_and(|time| time <= settled);
            row.copies = counts.get(&number).copied().or(is_settled.then_some(0));
        }
    }

    pub(super) fn acknowledged(&self) -> u64 {
        self.acknowledged
    }

    /// Returns the time from the first acknowledgement of a lost row to the last.
    pub(super) fn lost_span(&self) -> Duration {
        let lost =
            self.rows.iter().filter(|row| row.is_lost()).filter_map(|row| row.acknowledged_at);
        let times = lost.chain(self.evicted_losses.iter().copied());
        let span = times.clone().min().zip(times.max());
        span.map_or(Duration::ZERO, |(first, last)| last - first)
    }

    /// Invalidates earlier reads when the fault ends, because they do not show its final effect.
    pub(super) fn require_recheck(&mut self) {
        self.verified = false;
    }

    /// Whether the rows have been read since the last invalidation.
    pub(super) fn is_verified(&self) -> bool {
        self.verified
    }

    /// Describes lost and duplicated rows, if any. Late rows are not an error.
    pub(super) fn data_error(&self) -> Option<String> {
        let anomalies = self.anomalies();
        let lost = self.format_seqs(Row::is_lost);
        let duplicated = self.format_seqs(Row::is_duplicated);
        let span = match self.lost_span() {
            Duration::ZERO => String::new(),
            span => format!(", written over {}", format_measured(span)),
        };
        let objective = match self.max_data_loss {
            Some(limit) if self.lost_span() > limit => {
                format!(", which exceeds the objective of {}", format_duration(limit))
            }
            Some(_) if !self.has_kept_oldest_row() => {
                ", and the loss may reach back further than the probe's rows".to_owned()
            }
            Some(_) if anomalies.duplicated == 0 => return None,
            Some(_) | None => String::new(),
        };
        let messages = [
            (
                anomalies.lost,
                format!("acknowledged rows lost: {}{lost}{span}{objective}", anomalies.lost),
            ),
            (anomalies.duplicated, format!("duplicate rows: {}{duplicated}", anomalies.duplicated)),
        ];
        let messages = messages.into_iter().filter(|(count, _)| *count > 0);
        let messages: Vec<String> = messages.map(|(_, message)| message).collect();
        (!messages.is_empty()).then(|| messages.join(", "))
    }

    /// Whether the start of a loss is known. It was, if the rows from then are no longer tracked.
    fn has_kept_oldest_row(&self) -> bool {
        let oldest = self.rows.iter().find(|row| row.acknowledged_at.is_some());
        self.evicted_anomalies.lost > 0 || oldest.is_some_and(|row| !row.is_lost())
    }

    pub(super) fn anomalies(&self) -> Anomalies {
        let mut anomalies = self.evicted_anomalies;
        self.rows.iter().for_each(|row| anomalies.count(*row));
        anomalies
    }

    /// Returns an upper bound on the write downtime up to `now`. Each outage counts from the last
    /// acknowledgement before a failure to the first one after it.
    pub(super) fn downtime(&self, now: Instant) -> Duration {
        let ongoing = self.since.filter(|_| self.missed);
        let ongoing = ongoing.map_or(Duration::ZERO, |since| now.saturating_duration_since(since));
        self.past_downtime.saturating_add(ongoing)
    }

    /// Discards the write downtime accumulated before `now`.
    pub(super) fn reset_downtime(&mut self, now: Instant) {
        self.past_downtime = Duration::ZERO;
        self.since = self.since.map(|_| now);
    }

    pub(super) fn last_seq(&self) -> u64 {
        let rows = u64::try_from(self.rows.len()).unwrap_or(u64::MAX);
        self.evicted.saturating_add(rows)
    }

    /// Formats the first sequence numbers of the rows that match `predicate`.
    fn format_seqs(&self, predicate: impl Fn(Row) -> bool) -> String {
        let seqs = (self.evicted + 1..).zip(&self.rows);
        let mut seqs = seqs.filter(|(_, row)| predicate(**row)).map(|(it, _)| it.to_string());
        let mut listed: Vec<String> = seqs.by_ref().take(MAX_LISTED_ROWS).collect();
        if seqs.next().is_some() {
            listed.push("...".to_owned());
        }
        if listed.is_empty() {
            return String::new();
        }
        format!(" (seq {})", listed.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(since: Instant, seconds: u64) -> Instant {
        since + Duration::from_secs(seconds)
    }

    fn later() -> Instant {
        seconds(Instant::now(), 60)
    }

    /// Builds a log with one attempt per second, acknowledged as given.
    fn write_log(start: Instant, acknowledged: &[bool]) -> WriteLog {
        let mut writes = WriteLog::default();
        for (at, is_acknowledged) in (0..).zip(acknowledged) {
            let number = writes.start_attempt(seconds(start, at));
            if *is_acknowledged {
                writes.acknowledge(number, seconds(start, at));
            }
        }
        writes
    }

    #[test]
    fn loss_is_tolerated_only_within_the_objective_and_with_a_known_start() {
        for (limit, kept, cause) in [
            (Some(60), 1, None),
            (Some(2), 1, Some("exceeds")),
            (Some(60), 0, Some("reach back")),
            (None, 4, Some("rows lost: 1")),
        ] {
            let start = Instant::now();
            let mut log =
                WriteLog { max_data_loss: limit.map(Duration::from_secs), ..WriteLog::default() };
            for second in 0..5 {
                let now = start + Duration::from_secs(second);
                let number = log.start_attempt(now);
                log.acknowledge(number, now);
            }
            log.record_read(
                &(1..=kept).map(|number| (number, 1)).collect(),
                start + Duration::from_mins(1),
            );
            let error = log.data_error();
            assert_eq!(error.is_some(), cause.is_some(), "{error:?}");
            assert!(error.unwrap_or_default().contains(cause.unwrap_or_default()));
        }
    }

    #[test]
    fn lost_duplicated_and_late_rows_are_distinguished() {
        let mut writes = write_log(Instant::now(), &[true, true, false, false, true]);
        assert_eq!(writes.anomalies(), Anomalies::default());
        assert_eq!(writes.data_error(), None);
        writes.record_read(&BTreeMap::from([(1, 1), (3, 1), (5, 2)]), later());
        let anomalies = Anomalies { lost: 1, duplicated: 1, late: 1 };
        assert_eq!(writes.anomalies(), anomalies);
        let expected = "acknowledged rows lost: 1 (seq 2), duplicate rows: 1 (seq 5)";
        assert_eq!(writes.data_error().unwrap(), expected);
    }

    #[test]
    fn loss_is_given_in_writes_and_seconds_and_spares_rows_that_are_newer_than_the_read() {
        let start = Instant::now();
        let mut writes = write_log(start, &[true; 6]);
        writes.record_read(&BTreeMap::from([(1, 1)]), seconds(start, 3));
        let expected = "acknowledged rows lost: 3 (seq 2, 3, 4), written over 2s";
        assert_eq!(writes.data_error().unwrap(), expected);
    }

    #[test]
    fn unacknowledged_row_is_never_lost() {
        let mut writes = write_log(Instant::now(), &[true, false, true]);
        writes.record_read(&BTreeMap::from([(1, 1), (3, 1)]), later());
        assert_eq!(writes.anomalies(), Anomalies::default());
        // The row eventually arrives. It is late, which is not an error.
        writes.record_read(&BTreeMap::from([(1, 1), (2, 1), (3, 1)]), later());
        assert_eq!(writes.anomalies().late, 1);
        assert_eq!(writes.data_error(), None);
    }

    #[test]
    fn downtime_spans_last_acknowledgement_to_next() {
        let start = Instant::now();
        let mut writes = write_log(start, &[true, true, false, false, true, true]);
        assert_eq!(writes.downtime(seconds(start, 60)), Duration::from_secs(3));
        writes.start_attempt(seconds(start, 6));
        assert_eq!(writes.downtime(seconds(start, 6)), Duration::from_secs(3));
        writes.start_attempt(seconds(start, 7));
        // An ongoing outage counts from the last acknowledgement until now.
        assert_eq!(writes.downtime(seconds(start, 10)), Duration::from_secs(8));
        writes.reset_downtime(seconds(start, 10));
        assert_eq!(writes.downtime(seconds(start, 12)), Duration::from_secs(2));
    }

    #[test]
    fn long_run_evicts_old_rows_but_keeps_their_anomalies() {
        let mut writes = write_log(Instant::now(), &[true]);
        writes.record_read(&BTreeMap::new(), later());
        for _ in 0..MAX_TRACKED_ROWS {
            let number = writes.start_attempt(Instant::now());
            writes.acknowledge(number, Instant::now());
        }
        assert_eq!(writes.first_seq(), 2);
        assert_eq!(writes.rows.len(), MAX_TRACKED_ROWS);
        assert_eq!(writes.anomalies().lost, 1);
        assert_eq!(writes.data_error().unwrap(), "acknowledged rows lost: 1");
    }

    #[test]
    fn rows_must_be_read_again_after_the_fault() {
        let mut writes = write_log(Instant::now(), &[true]);
        assert!(!writes.is_verified());
        writes.record_read(&BTreeMap::from([(1, 1)]), later());
        assert!(writes.is_verified());
        writes.require_recheck();
        assert!(!writes.is_verified());
    }
}
