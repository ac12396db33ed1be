//! Finds members that accept writes independently of each other.
//!
//! The samples of one round are taken at slightly different times, so a failover can show two
//! writers that never coexisted. Rounds do not overlap, however: two processes that are both
//! writable in consecutive rounds were so at the same time.

use super::history::{CONFIRMING_ROUNDS, History, Round};
use super::server::{Progress, ServerState, View};
use crate::run::observed::{Member, RunSubject};

/// Two members that write independently.
pub(super) struct Conflict<'a> {
    pub(super) members: [&'a Member; 2],
    states: [&'a ServerState; 2],
}

impl Conflict<'_> {
    pub(super) fn describe(&self) -> String {
        let [a, b] = self.members.map(|it| &it.name);
        if self.states.iter().all(|it| it.view.is_some()) {
            format!("{a} and {b} accept writes in separate primary components")
        } else {
            format!("{a} and {b} both accept writes")
        }
    }

    fn is_same(&self, other: &Conflict<'_>) -> bool {
        let mut pairs = self.states.iter().zip(other.states);
        pairs.all(|(a, b)| a.instance == b.instance && a.view == b.view)
    }
}

fn is_postgres(state: &ServerState) -> bool {
    matches!(state.progress, Progress::Wal { .. })
}

/// Returns the conflicts of one round.
pub(super) fn conflicts<'a>(
    round: &'a Round,
    history: &History,
    subject: &RunSubject,
) -> Vec<Conflict<'a>> {
    // A MySQL server is writable from its start until its operator has configured it.
    let counts = |(member, state): &(&Member, &ServerState)| {
        state.writable && (member.ready || is_postgres(state))
    };
    let writers: Vec<_> = round.states().filter(counts).collect();
    // Otherwise, writers with unrelated data are shards or standalone servers.
    let one_writer = subject.has_primary || history.had_single_writer;
    let size = usize::try_from(subject.size).unwrap_or(usize::MAX);
    let in_view = |view: &View| {
        let views = round.states().filter_map(|(_, it)| it.view.as_ref());
        views.filter(|it| *it == view).count()
    };
    let is_conflict = |a: &ServerState, b: &ServerState| match (&a.view, &b.view) {
        (Some(_), Some(_)) if a.lineage != b.lineage => true,
        // Two components can number their views alike.
        (Some(a), Some(b)) if a == b => in_view(a) > a.size,
        // A member that is cut off reports its old view for a while, and that overlaps the new one.
        (Some(a), Some(b)) => a.size + b.size <= size,
        // Unrelated MySQL servers may all have the default server ID.
        (None, None) => one_writer || is_postgres(a) && a.lineage == b.lineage,
        (Some(_), None) | (None, Some(_)) => true,
    };
    let mut found = Vec::new();
    for (index, (first, a)) in writers.iter().copied().enumerate() {
        let others = writers.iter().copied().skip(index + 1);
        let others = others.filter(|(_, b)| is_conflict(a, b));
        found.extend(
            others.map(|(second, b)| Conflict { members: [first, second], states: [a, b] }),
        );
    }
    found
}

/// Whether all retained rounds show this conflict.
pub(super) fn is_confirmed(
    conflict: &Conflict<'_>,
    history: &History,
    subject: &RunSubject,
) -> bool {
    let shows = |round: &Round| {
        let all = conflicts(round, history, subject);
        all.iter().any(|it| conflict.is_same(it))
    };
    history.rounds.len() == CONFIRMING_ROUNDS && history.rounds.iter().all(shows)
}
