//! Derives the health of a database from the samples of its members.

use std::time::Duration;

use super::history::{History, Round, is_same_process};
use super::server::{Link, ServerState};
use super::split_brain::{Conflict, conflicts, is_confirmed};
use super::{MemberProblem, ReplicationHealth};
use crate::run::observed::{Member, RunSubject};

/// Age at which a round no longer describes the present.
const MAX_ROUND_AGE: Duration = Duration::from_secs(10);
/// Age at which a round is no longer evidence of a split brain. It is less than the time between
/// the two observations that abort a fault, so one round cannot count twice.
const MAX_SPLIT_BRAIN_AGE: Duration = Duration::from_secs(4);

/// A finding about one member, by severity.
enum Finding {
    Broken(String),
    Unsettled(String),
    Unverified(String),
}

/// The latest round, and its context.
struct Assessment<'a> {
    history: &'a History,
    subject: &'a RunSubject,
    round: &'a Round,
}

/// Returns the health of `subject` at `now`, an offset on the clock of the rounds.
pub(crate) fn assess(history: &History, subject: &RunSubject, now: Duration) -> ReplicationHealth {
    let is_current = |it: &&Round| {
        it.started >= history.valid_from && now.saturating_sub(it.finished) <= MAX_ROUND_AGE
    };
    let Some(latest) = history.rounds.back().filter(is_current) else {
        return ReplicationHealth { sampling: true, ..ReplicationHealth::default() };
    };
    let mut round = latest.clone();
    let exists = |was: &Member| subject.members.iter().any(|it| is_same_process(it, was));
    round.samples.retain(|it| exists(&it.member));
    let assessment = Assessment { history, subject, round: &round };
    let mut health = assessment.overview();
    for sample in round.samples.iter().filter(|it| it.member.ready) {
        let finding = match &sample.state {
            Ok(state) => assessment.check_server(state),
            Err(error) => Some(assessment.check_unread(&sample.member, error)),
        };
        add(&mut health, &sample.member, finding);
    }
    let conflicts = conflicts(&round, history, subject);
    let is_fresh = now.saturating_sub(round.finished) <= MAX_SPLIT_BRAIN_AGE;
    let mut confirmed = conflicts.iter().filter(|_| is_fresh);
    let confirmed = confirmed.find(|it| is_confirmed(it, history, subject));
    health.split_brain = confirmed.map(Conflict::describe);
    if let (None, Some(suspected)) = (confirmed, conflicts.first()) {
        let [first, second] = suspected.members;
        let detail = format!("it may accept writes independently of {}", first.name);
        add(&mut health, second, Some(Finding::Unsettled(detail)));
    }
    health
}

fn add(health: &mut ReplicationHealth, member: &Member, finding: Option<Finding>) {
    let (list, detail) = match finding {
        Some(Finding::Broken(detail)) => (&mut health.broken, detail),
        Some(Finding::Unsettled(detail)) => (&mut health.unsettled, detail),
        Some(Finding::Unverified(detail)) => (&mut health.unverified, detail),
        None => return,
    };
    let member = member.name.clone();
    list.push(MemberProblem { member, detail });
}

impl Assessment<'_> {
    fn states(&self) -> impl Iterator<Item = &ServerState> + Clone {
        self.round.states().map(|(_, it)| it)
    }

    /// Returns the health without findings.
    fn overview(&self) -> ReplicationHealth {
        let Self { history, round, .. } = self;
        let mut ready = self.subject.members.iter().filter(|it| it.ready);
        let sample = |member: &Member| {
            let mut samples = round.samples.iter();
            samples.find(|it| is_same_process(&it.member, member))
        };
        let is_read_only = |member: &Member| {
            let state = sample(member).and_then(|it| it.state.as_ref().ok());
            state.is_some_and(|it| !it.writable && !matches!(it.link, Link::NeedsGrant(_)))
        };
        let lags = round.states().filter_map(|(member, state)| {
            let lag = history.lag(state, round.started)?;
            // Rounds are about a second apart, so fractions mean nothing.
            let seconds = lag.saturating_add(Duration::from_millis(500)).as_secs();
            Some((member.name.clone(), Duration::from_secs(seconds)))
        });
        let writers = round.states().filter(|(_, it)| it.writable);
        let writers: Vec<String> = writers.map(|(it, _)| it.name.clone()).collect();
        ReplicationHealth {
            // Lag takes two rounds to measure.
            sampling: history.rounds.len() < 2 || ready.clone().any(|it| sample(it).is_none()),
            writer_lost: history.had_single_writer && writers.is_empty() && ready.all(is_read_only),
            lag: lags.max_by_key(|(_, lag)| *lag),
            summary: self.summary(),
            writers,
            ..ReplicationHealth::default()
        }
    }

    fn summary(&self) -> String {
        let count = |has: fn(&ServerState) -> bool| self.states().filter(|it| has(it)).count();
        let synchronous = self.states().filter_map(|it| it.standbys?.synchronous);
        let synchronous = synchronous.reduce(u64::saturating_add);
        format!(
            "read {} of {} members: {} writable, {} replicating{}",
            count(|_| true),
            self.subject.members.len(),
            count(|it| it.writable),
            count(|it| it.link == Link::Streaming),
            synchronous.map_or_else(String::new, |it| format!(", {it} synchronous")),
        )
    }

    fn check_server(&self, state: &ServerState) -> Option<Finding> {
        let peers = self.states().filter(|it| it.view.is_some()).count();
        match (&state.link, &state.view) {
            (Link::Broken(reason), _) => Some(Finding::Broken(reason.clone())),
            (Link::Donor(detail), _) => Some(Finding::Unsettled(detail.clone())),
            (Link::NeedsGrant(grant), _) => {
                Some(Finding::Unverified(format!("grant {grant} to the probe's user")))
            }
            (Link::Streaming, Some(view)) if view.size < peers => Some(Finding::Unsettled(
                format!("its cluster has {} of {peers} members", view.size),
            )),
            (Link::Streaming, _) if self.history.has_unbounded_lag(state, self.round.started) => {
                let detail = "it has not received changes of unknown age from its source";
                Some(Finding::Unsettled(detail.to_owned()))
            }
            (Link::Streaming, _) => None,
            (Link::None, _) => self.check_source(state),
        }
    }

    /// Checks a server that has no replication source.
    fn check_source(&self, state: &ServerState) -> Option<Finding> {
        if state.standbys.is_some_and(|it| it.synchronous == Some(0)) {
            let detail = "commits wait for a synchronous standby, and none is connected";
            return Some(Finding::Unsettled(detail.to_owned()));
        }
        let replicas = self.states().filter(|it| it.link != Link::None);
        let is_followed = replicas.clone().any(|it| it.lineage == state.lineage);
        let is_other_writer = |it: &ServerState| it.writable && it.instance != state.instance;
        let has_other_writer = self.states().any(is_other_writer);
        let detail = match (state.writable, has_other_writer) {
            (false, true) => "it is read-only and has no replication source",
            (true, true) if !is_followed && replicas.count() > 0 => {
                "it accepts writes and shares no data with the other members"
            }
            _ => return None,
        };
        Some(Finding::Broken(detail.to_owned()))
    }

    /// Classifies a ready member that could not be read.
    fn check_unread(&self, member: &Member, error: &str) -> Finding {
        let one_writer = self.subject.has_primary || self.history.had_single_writer;
        let is_alone = |it: &ServerState| it.standbys.is_some_and(|it| it.connected == 0);
        if one_writer && !member.primary && self.states().any(is_alone) {
            Finding::Broken("no standby is connected to the primary".to_owned())
        } else if self.history.has_answered(&member.name) {
            Finding::Unsettled(format!("it no longer responds: {error}"))
        } else {
            Finding::Unverified(error.to_owned())
        }
    }
}
