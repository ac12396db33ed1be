//! Recent rounds of samples, and what earlier ones showed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use super::server::{Link, Progress, ServerState};
use crate::run::observed::Member;

/// Number of rounds that are retained, and in which a split brain must be seen.
pub(super) const CONFIRMING_ROUNDS: usize = 3;
/// Maximum number of log positions per lineage.
const MAX_POSITIONS: usize = 3600;
/// Maximum number of lineages whose log positions are tracked.
const MAX_LINEAGES: usize = 64;

/// Result of querying one member.
#[derive(Debug, Clone)]
pub(crate) struct Sample {
    /// The member as it was when the round started.
    pub(crate) member: Member,
    pub(crate) state: Result<ServerState, String>,
}

/// Samples of all members. Rounds never overlap. Times are offsets on a monotonic clock.
#[derive(Debug, Clone)]
pub(crate) struct Round {
    pub(crate) started: Duration,
    pub(crate) finished: Duration,
    pub(crate) samples: Vec<Sample>,
}

/// Samples of one database.
#[derive(Debug, Default)]
pub(crate) struct History {
    /// The latest rounds, oldest first.
    pub(super) rounds: VecDeque<Round>,
    /// Rounds that started before this time do not describe the present.
    pub(super) valid_from: Duration,
    /// Names of the members that have ever been read.
    answered: BTreeSet<String>,
    /// Whether a round showed one writer from which all other members replicate.
    pub(super) had_single_writer: bool,
    /// Time at which each log position of the primary was first seen, by lineage.
    positions: BTreeMap<String, VecDeque<(Duration, u64)>>,
    pub(super) baseline: Baseline,
}

/// The highest values before the fault.
#[derive(Debug, Default)]
pub(super) struct Baseline {
    is_closed: bool,
    pub(super) lag: Duration,
    /// Standbys that were connected to the primary.
    pub(super) connected: u64,
    /// Members of a Galera or Group Replication cluster.
    pub(super) view_size: usize,
}

/// Whether two observations of a member show the same process in the same state.
pub(crate) fn is_same_process(a: &Member, b: &Member) -> bool {
    (&a.uid, &a.name, &a.ip, a.restarts, a.ready) == (&b.uid, &b.name, &b.ip, b.restarts, b.ready)
}

impl Round {
    /// Returns the members that were read, with their states.
    pub(super) fn states(&self) -> impl Iterator<Item = (&Member, &ServerState)> + Clone {
        let samples = self.samples.iter();
        samples.filter_map(|it| Some((&it.member, it.state.as_ref().ok()?)))
    }

    /// Discards the samples of members that lead to the same server.
    fn discard_proxied(&mut self) {
        let instances: Vec<String> = self.states().map(|(_, it)| it.instance.clone()).collect();
        let is_shared =
            |state: &ServerState| instances.iter().filter(|it| **it == state.instance).count() > 1;
        for sample in &mut self.samples {
            if sample.state.as_ref().is_ok_and(is_shared) {
                let message = "its port leads to the same server as another member's; \
                               set memberPort to the port of the database itself";
                sample.state = Err(message.to_owned());
            }
        }
    }

    fn has_single_writer(&self) -> bool {
        let states = self.states().map(|(_, it)| it);
        let writers = states.clone().filter(|it| it.writable).count();
        let follows = |it: &&ServerState| !it.writable && it.link == Link::Streaming;
        let replicas = states.filter(follows).count();
        writers == 1 && replicas > 0 && writers + replicas == self.samples.len()
    }
}

impl History {
    pub(crate) fn record(&mut self, mut round: Round) {
        round.discard_proxied();
        self.had_single_writer |= round.has_single_writer();
        for (member, state) in round.states() {
            self.answered.insert(member.name.clone());
            if let (true, Progress::Wal { position, .. } | Progress::Binlog { position, .. }) =
                (state.writable, state.progress)
            {
                self.record_position(&state.lineage, round.started, position);
            }
        }
        if !self.baseline.is_closed {
            self.add_to_baseline(&round);
        }
        if self.rounds.len() == CONFIRMING_ROUNDS {
            self.rounds.pop_front();
        }
        self.rounds.push_back(round);
    }

    fn add_to_baseline(&mut self, round: &Round) {
        let states = round.states().map(|(_, state)| state);
        for state in states {
            let lag = self.lag(state, round.started).max(self.slot_lag(state, round.started));
            let connected = state.standbys.map_or(0, |standbys| standbys.connected);
            let view_size = state.view.as_ref().map_or(0, |view| view.size);
            let baseline = &mut self.baseline;
            baseline.lag = baseline.lag.max(lag.unwrap_or_default());
            baseline.connected = baseline.connected.max(connected);
            baseline.view_size = baseline.view_size.max(view_size);
        }
    }

    /// Notes that the fault may be in effect from now on.
    pub(crate) fn close_baseline(&mut self) {
        self.baseline.is_closed = true;
    }

    /// Returns the time for which a primary has been ahead of what all its standbys have received.
    pub(super) fn slot_lag(&self, primary: &ServerState, at: Duration) -> Option<Duration> {
        self.behind(&primary.lineage, primary.standbys?.received?, at)
    }

    /// Whether the log of a primary has grown in a round that started at or after `since`.
    pub(super) fn has_written_since(&self, primary: &ServerState, since: Duration) -> bool {
        let positions = self.positions.get(&primary.lineage);
        positions.and_then(VecDeque::back).is_some_and(|(seen, _)| *seen >= since)
    }

    /// Returns the time since the primary was first seen ahead of a position.
    fn behind(&self, lineage: &str, position: u64, at: Duration) -> Option<Duration> {
        let mut positions = self.positions.get(lineage)?.iter();
        let ahead = positions.find(|(_, primary)| *primary > position);
        Some(ahead.map_or(Duration::ZERO, |(since, _)| at.saturating_sub(*since)))
    }

    /// Marks the rounds that started before `now` as outdated.
    pub(crate) fn invalidate(&mut self, now: Duration) {
        self.valid_from = now;
    }

    /// Notes that members were read before these samples began, as by an earlier leader.
    pub(crate) fn add_answered<'n>(&mut self, names: impl IntoIterator<Item = &'n str>) {
        self.answered.extend(names.into_iter().map(str::to_owned));
    }

    /// Whether a member of this name has ever been read.
    pub(crate) fn has_answered(&self, name: &str) -> bool {
        self.answered.contains(name)
    }

    fn record_position(&mut self, lineage: &str, at: Duration, position: u64) {
        if self.positions.len() >= MAX_LINEAGES && !self.positions.contains_key(lineage) {
            return;
        }
        let positions = self.positions.entry(lineage.to_owned()).or_default();
        // A failover discards the WAL that the new primary never received.
        positions.retain(|(_, it)| *it <= position);
        if positions.back().is_none_or(|(_, it)| *it < position) {
            positions.push_back((at, position));
        }
        if positions.len() > MAX_POSITIONS {
            positions.pop_front();
        }
    }

    /// Returns the lag of a replica in the round that started at `at`.
    ///
    /// A replica lags by the time since its primary was first seen ahead of it, so an idle one has
    /// no lag and the servers' clocks do not matter. If a PostgreSQL standby was behind from the
    /// start, the age of its last transaction is all that is known.
    pub(super) fn lag(&self, state: &ServerState, at: Duration) -> Option<Duration> {
        let behind = |position: u64| self.behind(&state.lineage, position, at);
        match state.progress {
            Progress::Lag(lag) => Some(lag),
            Progress::Unknown => None,
            Progress::Wal { .. } | Progress::Binlog { .. } if state.writable => None,
            Progress::Wal { position, replay_age }
                if self.was_always_behind(state, position, at) =>
            {
                behind(position).max(replay_age)
            }
            Progress::Wal { position, .. } => behind(position),
            Progress::Binlog { position, applier_lag } => behind(position).max(applier_lag),
        }
    }

    /// Whether a MySQL replica has lacked changes since before the first sample. It does not report
    /// for how long, so its lag is only a lower bound.
    pub(super) fn has_unbounded_lag(&self, state: &ServerState, at: Duration) -> bool {
        matches!(state.progress, Progress::Binlog { position, .. } if self.was_always_behind(state, position, at))
    }

    /// Whether a position is before the first one that the primary had in an earlier round.
    fn was_always_behind(&self, state: &ServerState, position: u64, at: Duration) -> bool {
        let first = self.positions.get(&state.lineage).and_then(VecDeque::front);
        first.is_some_and(|(since, primary)| *since < at && *primary > position)
    }
}
