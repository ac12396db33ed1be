//! Adds observations to the series of a run, within its bounds.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use super::observed::RunSubject;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::series::{MemberChange, MemberState, ProbeSeries, RunSeries};
use crate::api::experiment::status::PinnedPod;

const MAX_PROBES: usize = 8;
const MAX_INTERVALS: usize = 120;
const MAX_MEMBERS: usize = 12;
const MAX_CHANGES: usize = 100;
/// Length of the series before the fault, however long the run waits for checks and backups.
const BASELINE_INTERVALS: usize = 30;

/// One attempt of a probe.
#[derive(Debug, Clone)]
pub(crate) struct Attempt {
    pub(crate) probe: String,
    /// Time at which it finished.
    pub(crate) at: Timestamp,
    /// `None` if it failed.
    pub(crate) latency: Option<Duration>,
}

impl RunSeries {
    pub(crate) fn add_attempt(&mut self, attempt: &Attempt, is_before_fault: bool) {
        let is_new = self.probes.iter().all(|it| it.name != attempt.probe);
        if is_new && self.probes.len() < MAX_PROBES {
            self.probes.push(ProbeSeries {
                name: attempt.probe.clone(),
                start: Rfc3339Time(attempt.at),
                step_seconds: 1,
                good: Vec::new(),
                failed: Vec::new(),
                slowest_microseconds: Vec::new(),
            });
        }
        if let Some(probe) = self.probes.iter_mut().find(|it| it.name == attempt.probe) {
            probe.add(attempt, is_before_fault);
        }
    }

    /// Records the members whose state has changed. `subject` is `None` if it was not observed.
    pub(crate) fn add_members(
        &mut self,
        subject: Option<&RunSubject>,
        pinned: &[PinnedPod],
        now: Timestamp,
    ) {
        let known = self.members.iter().map(|it| (it.name.clone(), it.state));
        let known: BTreeMap<String, MemberState> = known.collect();
        let absent = subject.map_or(MemberState::Unobserved, |_| MemberState::Missing);
        let mut current: BTreeMap<&String, _> = known.keys().map(|it| (it, absent)).collect();
        for (subject, member) in
            subject.iter().flat_map(|it| it.members.iter().map(move |m| (it, m)))
        {
            let is_followed = subject.members.len() <= MAX_MEMBERS
                || known.contains_key(&member.name)
                || pinned.iter().take(MAX_MEMBERS).any(|it| it.name == member.name);
            let state = match (member.ready, member.primary && subject.has_primary) {
                (false, _) => MemberState::NotReady,
                (true, true) => MemberState::Primary,
                (true, false) => MemberState::Ready,
            };
            current.extend(is_followed.then_some((&member.name, state)));
        }
        let at = Rfc3339Time(now);
        for (name, state) in current {
            if known.get(name) == Some(&state) {
                continue;
            }
            if self.members.len() >= MAX_CHANGES {
                self.truncated_at.get_or_insert(at);
                return;
            }
            let name = name.clone();
            self.members.push(MemberChange { at, name, state });
        }
    }
}

impl ProbeSeries {
    fn add(&mut self, attempt: &Attempt, is_before_fault: bool) {
        let excess = (self.interval_of(attempt.at) + 1).saturating_sub(BASELINE_INTERVALS);
        if is_before_fault && excess > 0 {
            self.start = Rfc3339Time(self.start_of(excess));
            for list in self.lists() {
                list.drain(..excess.min(list.len()));
            }
        }
        while self.interval_of(attempt.at) >= MAX_INTERVALS {
            self.halve_resolution();
        }
        let index = self.interval_of(attempt.at);
        for list in self.lists() {
            list.resize(list.len().max(index + 1), 0);
        }
        if let [Some(good), Some(failed), Some(slowest)] = self.lists().map(|it| it.get_mut(index))
        {
            let count = if attempt.latency.is_some() { good } else { failed };
            *count = count.saturating_add(1);
            let micros = attempt.latency.unwrap_or_default().as_micros();
            *slowest = u32::try_from(micros).unwrap_or(u32::MAX).max(*slowest);
        }
    }

    /// Returns the time at which an interval starts.
    pub(crate) fn start_of(&self, interval: usize) -> Timestamp {
        let interval = i64::try_from(interval).unwrap_or(i64::MAX);
        let offset = SignedDuration::from_secs(interval.saturating_mul(self.step_seconds.into()));
        self.start.0.checked_add(offset).unwrap_or(Timestamp::MAX)
    }

    fn interval_of(&self, time: Timestamp) -> usize {
        let seconds = time.duration_since(self.start.0).as_secs();
        usize::try_from(seconds / i64::from(self.step_seconds.max(1))).unwrap_or(0)
    }

    fn lists(&mut self) -> [&mut Vec<u32>; 3] {
        [&mut self.good, &mut self.failed, &mut self.slowest_microseconds]
    }

    fn halve_resolution(&mut self) {
        let merge = |list: &[u32], combine: fn(u32, u32) -> u32| {
            let pairs = list.chunks(2);
            pairs.map(|it| it.iter().copied().fold(0, combine)).collect()
        };
        self.good = merge(&self.good, u32::saturating_add);
        self.failed = merge(&self.failed, u32::saturating_add);
        self.slowest_microseconds = merge(&self.slowest_microseconds, u32::max);
        self.step_seconds = self.step_seconds.max(1).saturating_mul(2);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::observed::Member;

    fn at(second: i64) -> Timestamp {
        Timestamp::from_second(second).unwrap()
    }

    fn attempt(second: i64, millis: Option<u64>) -> Attempt {
        Attempt {
            probe: "writes".to_owned(),
            at: at(second),
            latency: millis.map(Duration::from_millis),
        }
    }

    #[test]
    fn long_run_keeps_every_count_and_the_slowest_attempt_in_bounded_space() {
        let mut series = RunSeries::default();
        for second in 0..10_000 {
            let millis = if second == 7_000 { 900 } else { 3 };
            let fails = (5_000..5_010).contains(&second);
            series.add_attempt(&attempt(second, (!fails).then_some(millis)), false);
        }
        let probe = &series.probes[0];
        assert_eq!((probe.step_seconds, probe.good.len()), (128, 79));
        assert_eq!(probe.good.iter().sum::<u32>(), 9_990);
        assert_eq!(probe.failed[5_000 / 128], 10);
        assert_eq!(probe.slowest_microseconds[7_000 / 128], 900_000);
    }

    #[test]
    fn long_wait_before_the_fault_does_not_lower_the_resolution() {
        let mut series = RunSeries::default();
        for second in (0..100).chain([3_600]) {
            series.add_attempt(&attempt(second, Some(1)), true);
        }
        let probe = &series.probes[0];
        assert_eq!((probe.start.0, probe.step_seconds), (at(3_571), 1));
        assert_eq!((probe.good.len(), probe.good.iter().sum()), (30, 1_u32));
    }

    #[test]
    fn only_changes_of_members_are_recorded_up_to_the_limit() {
        use MemberState::{Missing, NotReady, Primary, Ready, Unobserved};
        let subject = |ready: bool, has_primary: bool| RunSubject {
            has_primary,
            members: vec![Member {
                name: "db-0".to_owned(),
                ready,
                primary: true,
                ..Member::default()
            }],
            ..RunSubject::default()
        };
        let primary = subject(true, true);
        let down = subject(false, true);
        let gone = RunSubject::default();
        let unsure = subject(true, false);
        let mut series = RunSeries::default();
        for observed in
            [Some(&primary), Some(&primary), Some(&gone), None, Some(&down), Some(&unsure)]
        {
            series.add_members(observed, &[], at(0));
        }
        let states: Vec<_> = series.members.iter().map(|it| it.state).collect();
        assert_eq!(states, [Primary, Missing, Unobserved, NotReady, Ready]);
        for second in 1..200 {
            series.add_members(Some(&subject(second % 2 == 0, true)), &[], at(second));
        }
        assert_eq!(series.members.len(), MAX_CHANGES);
        assert_eq!(series.truncated_at, Some(Rfc3339Time(at(96))));
    }
}
