//! Looks for the effect of a network or disk fault on replication.

use std::time::Duration;

use super::history::{History, Round};
use super::server::{Link, ServerState};
use crate::api::experiment::status::PinnedPod;
use crate::base::calendar::format_measured;
use crate::run::observed::Member;

/// Lag that a fault must add. Rounds are a second apart, and take up to two.
const ADDED_LAG: Duration = Duration::from_secs(3);
/// Time after which replication that still flows shows that nothing was cut.
const FLOW_TIME: Duration = Duration::from_secs(10);
/// The same for Galera and Group Replication, which take some seconds to expel a member.
const EXPULSION_TIME: Duration = Duration::from_secs(20);

/// What the members show of a fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum FaultEffect {
    /// It has reached the database, with this evidence.
    Seen(String),
    /// Replication goes on as before, with this evidence.
    Absent(String),
}

/// Returns what the latest round shows of a fault on `targets` that has been in effect for
/// `active_for`, or `None` if it shows neither its effect nor the lack of one.
pub(crate) fn fault_effect(
    history: &History,
    targets: &[PinnedPod],
    active_for: Duration,
) -> Option<FaultEffect> {
    let search = Search { history, round: history.rounds.back()?, targets };
    let seen = search.round.states().find_map(|(member, state)| search.sign(member, state));
    seen.map(FaultEffect::Seen).or_else(|| search.flow(active_for).map(FaultEffect::Absent))
}

struct Search<'a> {
    history: &'a History,
    round: &'a Round,
    targets: &'a [PinnedPod],
}

impl Search<'_> {
    /// Whether the fault lies between a member and the primary.
    fn concerns(&self, member: &Member) -> bool {
        self.targets.iter().any(|target| target.primary || target.name == member.name)
    }

    fn replica_count(&self) -> u64 {
        u64::try_from(self.round.samples.len().saturating_sub(1)).unwrap_or(u64::MAX)
    }

    /// Formats a lag that is well above that before the fault.
    fn added_lag(&self, lag: Option<Duration>) -> Option<String> {
        let usual = self.history.baseline.lag;
        let lag = lag.filter(|lag| usual < ADDED_LAG && *lag >= usual + ADDED_LAG)?;
        Some(format_measured(Duration::from_secs(lag.as_secs())))
    }

    fn sign(&self, member: &Member, state: &ServerState) -> Option<String> {
        let Self { history, round, .. } = self;
        let name = &member.name;
        if self.concerns(member) {
            if let Link::Broken(reason) = &state.link {
                return Some(format!("{name} stopped replicating: {reason}"));
            }
            if let Some(lag) = self.added_lag(history.lag(state, round.started)) {
                return Some(format!("{name} fell {lag} behind"));
            }
        }
        // Backups and logical subscribers are connected too, so only too few count.
        let replicas = self.replica_count();
        if let Some(standbys) = state.standbys
            && (standbys.connected + 1..=history.baseline.connected).contains(&replicas)
        {
            let connected = standbys.connected;
            return Some(format!("{connected} of {replicas} standbys are connected to {name}"));
        }
        if let Some(lag) = self.added_lag(history.slot_lag(state, round.started)) {
            return Some(format!("a standby has received nothing from {name} for {lag}"));
        }
        let size = history.baseline.view_size;
        let view = state.view.as_ref().filter(|view| view.size < size)?;
        Some(format!("{name} sees {} of {size} members", view.size))
    }

    /// Describes replication that is seen to go on.
    fn flow(&self, active_for: Duration) -> Option<String> {
        let Self { history, round, .. } = self;
        let size = history.baseline.view_size;
        let mut views = round.states().filter_map(|(_, state)| state.view.as_ref());
        if size > 1 && views.any(|view| view.size >= size) {
            return (active_for >= EXPULSION_TIME)
                .then(|| format!("all {size} members stayed in the cluster"));
        }
        let (_, primary) = round.states().find(|(_, state)| state.writable)?;
        let is_current = |lag: Option<Duration>| lag == Some(Duration::ZERO);
        let mut replicas = round
            .samples
            .iter()
            .filter(|sample| self.concerns(&sample.member) && !sample.member.primary)
            .peekable();
        let are_read_as_current = replicas.peek().is_some()
            && replicas.all(|sample| {
                sample.state.iter().any(|state| is_current(history.lag(state, round.started)))
            });
        // The slots speak only for the standbys that are connected. A leader that took over during
        // the fault has no baseline that would show one to be missing.
        let are_slots_current =
            primary.standbys.is_some_and(|standbys| standbys.connected >= self.replica_count())
                && is_current(history.slot_lag(primary, round.started));
        let flows = active_for >= FLOW_TIME
            && history.has_written_since(primary, round.started.saturating_sub(ADDED_LAG))
            && (are_read_as_current || are_slots_current);
        flows.then(|| "replication went on without lag".to_owned())
    }
}
