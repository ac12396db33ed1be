//! Gathers what the safety probes of a run, and the members of its database, have seen of its fault.

use std::time::Duration;

use jiff::Timestamp;
use tokio::time::Instant;

use super::clients::{ClientSettings, Seen};
use super::downtime::{Downtime, STALL};
use super::runner::ProbeRunner;
use super::{FaultStage, Measurements, Prober, RunState};
use crate::api::experiment::clients::{ClientsStatus, ConnectionStatus, WritesStatus};
use crate::api::experiment::probe::ProbeSpec;
use crate::api::experiment::sanctioned::SafetySpec;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::run::clients::{ClientView, RowComparison};
use crate::run::observed::Member;
use crate::run::replication::FaultEffect;

/// Latency that a fault must add to a statement, besides doubling it.
const ADDED_LATENCY: Duration = Duration::from_millis(10);

/// The probes that bind a run until it ends, whatever its phase.
#[derive(Default)]
pub(crate) struct SafetyProbes {
    pub(super) specs: Vec<ProbeSpec>,
    pub(super) clients: ClientSettings,
    /// Name of the probe that looks at the targets.
    pub(super) evidence: Option<String>,
    /// Names of the pinned pods.
    targets: Vec<String>,
}

impl SafetyProbes {
    pub(crate) fn new(safety: &SafetySpec, clients: ClientSettings) -> Self {
        let breakers = safety.circuit_breakers.iter().map(super::as_probe);
        Self {
            specs: safety.probes.iter().cloned().chain(breakers).collect(),
            clients,
            ..Self::default()
        }
    }

    pub(crate) fn with_evidence(self, evidence: Option<String>, targets: Vec<String>) -> Self {
        Self { evidence, targets, ..self }
    }

    /// Whether a probe measures what clients see. The probe that shows the fault is meant to fail, so it does so only for
    /// want of another.
    pub(super) fn measures(&self, probe: &ProbeSpec) -> bool {
        let is_evidence = |probe: &ProbeSpec| self.evidence.as_ref() == Some(&probe.name);
        !is_evidence(probe) || self.specs.iter().filter(|other| other.is_client()).all(is_evidence)
    }

    /// Returns the members that are targets, or all while none is chosen.
    pub(super) fn targets_among(&self, members: &[Member]) -> Vec<Member> {
        members
            .iter()
            .filter(|member| self.targets.is_empty() || self.targets.contains(&member.name))
            .cloned()
            .collect()
    }
}

/// The effect by which the database itself shows a fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpectedEffect {
    ReplicationStops,
    LagOrLatency,
    ClientsWait,
}

/// A run whose fault has been injected.
pub(crate) struct FaultedRun<'a> {
    pub(crate) uid: &'a str,
    pub(crate) status: &'a ExperimentRunStatus,
    pub(crate) members: &'a [Member],
    pub(crate) expected: Option<ExpectedEffect>,
    /// Time that a replica may take to get a row.
    pub(crate) max_lag: Duration,
}

impl Prober {
    /// Whether a probe fails in a way that one slow attempt does not explain.
    pub(crate) fn shows_fault(&self, uid: &str, name: &str) -> bool {
        self.runs().get(uid).is_some_and(|state| {
            state.runners.iter().any(|runner| runner.spec().name == name && runner.shows_fault())
        })
    }

    /// Whether the run has read the replication state of a member.
    pub(crate) fn has_read(&self, uid: &str, member: &str) -> bool {
        self.runs()
            .get(uid)
            .and_then(|state| state.monitor.as_ref())
            .is_some_and(|monitor| monitor.has_read(member))
    }

    /// Returns what the run's clients have seen, without its objectives.
    pub(crate) fn client_view(&self, run: &FaultedRun<'_>) -> ClientView {
        let now = (self.now)();
        let mut runs = self.runs();
        let (Some(state), Some(injected)) = (runs.get_mut(run.uid), run.status.injected_at) else {
            return ClientView::default();
        };
        let active_for = Duration::try_from(now.duration_since(injected.0)).unwrap_or_default();
        let effect = state.effect(run, active_for);
        let rows = state.rows(run);
        let safety = || state.runners.iter().filter(|runner| runner.is_safety());
        let writers =
            safety().filter(|runner| runner.writes_to_target()).filter_map(ProbeRunner::seen);
        let outages = writers.flat_map(|seen| [seen.new_connections, seen.held_connection]);
        ClientView {
            measured: state.measured(active_for, &rows),
            is_partial: state.has_joined_late(),
            longest_write_outage: outages.map(|client| client.longest(Instant::now())).max(),
            breach: safety().find_map(ProbeRunner::late_breach),
            effect,
            rows,
            ..ClientView::default()
        }
    }
}

impl RunState {
    /// A replica that takes over a run has not seen its start, and does not know which rows were
    /// acknowledged to its predecessor.
    pub(super) fn has_joined_late(&self) -> bool {
        self.first_stage.is_some_and(|stage| stage > FaultStage::Before)
    }

    /// Returns what the database shows of an active fault. An effect that was seen once counts.
    fn effect(&mut self, run: &FaultedRun<'_>, active_for: Duration) -> Option<FaultEffect> {
        let expected = run.expected.filter(|_| run.status.phase == RunPhase::Active)?;
        if !matches!(self.effect, Some(FaultEffect::Seen(_))) {
            let targets = run.status.pinned.as_deref().unwrap_or_default();
            let monitor = self.monitor.as_ref()?;
            let slowdown = || {
                let mut clients = self.runners.iter().filter_map(ProbeRunner::seen);
                let statements = clients.find_map(|seen| seen.latency.slowdown(ADDED_LATENCY));
                let statements =
                    statements.map(|change| format!("the median time of a statement {change}"));
                statements.or_else(|| monitor.slowdown(targets)).map(FaultEffect::Seen)
            };
            self.effect = match (monitor.effect(targets, active_for), expected) {
                (effect @ Some(FaultEffect::Seen(_)), _)
                | (effect, ExpectedEffect::ReplicationStops) => effect,
                (_, ExpectedEffect::LagOrLatency) => slowdown(),
                // A busy node slows statements too, also beside a Job that does nothing.
                (_, ExpectedEffect::ClientsWait) => self.outage(),
            };
        }
        self.effect.clone()
    }

    /// Describes an outage of an SQL client that starvation does not explain.
    fn outage(&self) -> Option<FaultEffect> {
        self.runners.iter().find_map(|runner| {
            let seen = runner.seen()?;
            let clients = [
                ("a held connection", seen.held_connection),
                ("new connections", seen.new_connections),
            ];
            let (name, _) = clients
                .iter()
                .find(|(_, client)| client.longest(Instant::now()) > STALL + runner.starved())?;
            Some(FaultEffect::Seen(format!("the database stopped serving {name}")))
        })
    }

    /// Compares the members' rows, anew whenever the target has recovered again.
    fn rows(&self, run: &FaultedRun<'_>) -> RowComparison {
        let writer =
            self.runners.iter().find(|runner| runner.is_safety() && runner.writes_to_target());
        let (Some(writer), Some(recovery), Some(_)) = (writer, &run.status.recovery, &self.monitor)
        else {
            return RowComparison::NotStarted;
        };
        let recovered_at: Option<Timestamp> = recovery.first_good.map(|time| time.0);
        recovered_at.map_or(RowComparison::Pending, |time| {
            writer.compare_rows(time, run.members, run.max_lag)
        })
    }

    fn measured(&self, active_for: Duration, rows: &RowComparison) -> Option<ClientsStatus> {
        let now = Instant::now();
        let safety = || self.runners.iter().filter(|runner| runner.is_safety());
        let mut all = Measurements::default();
        safety().for_each(|runner| all.add(&runner.measurements()));
        let downtime = all.traffic.outage.max(all.traffic.write_downtime)?;
        let period = now.saturating_duration_since(self.faulted_at?).max(downtime);
        let share = if downtime.is_zero() { 0.0 } else { downtime.div_duration_f64(period) };
        let clients: Vec<Seen> = safety().filter_map(ProbeRunner::seen).collect();
        let worst = |client: fn(&Seen) -> Downtime| {
            let worst = clients.iter().map(client).max_by_key(|downtime| downtime.total(now))?;
            let served_again =
                worst.served_again_at(now).map(|time| active_for.saturating_sub(now - time));
            Some(ConnectionStatus {
                downtime_seconds: rounded(worst.total(now)),
                served_again_seconds: served_again.map(rounded),
            })
        };
        let is_known = all.traffic.lost > 0 || !(all.traffic.unseen || self.has_joined_late());
        let writes = (all.traffic.write_downtime.is_some() && is_known).then(|| WritesStatus {
            acknowledged: all.acknowledged,
            lost: all.traffic.lost,
            lost_seconds: rounded(all.lost_span),
            members_compared: match rows {
                RowComparison::Same { compared, .. } => *compared,
                RowComparison::NotStarted
                | RowComparison::Pending
                | RowComparison::Different(_) => 0,
            },
        });
        Some(ClientsStatus {
            downtime_seconds: rounded(downtime),
            availability_percent: ((1.0 - share) * 1e5).floor() / 1e3,
            latency_p99_seconds: all.latency.quantile(99).map(|latency| latency.as_secs_f64()),
            new_connections: worst(|seen| seen.new_connections),
            held_connection: worst(|seen| seen.held_connection),
            writes,
            starved_seconds: rounded(safety().map(ProbeRunner::starved).max().unwrap_or_default()),
        })
    }
}

/// Returns seconds, to the millisecond.
fn rounded(duration: Duration) -> f64 {
    (duration.as_secs_f64() * 1e3).round() / 1e3
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn evidence_probe_measures_only_if_no_other_probe_does() {
        let probe = |name: &str| -> ProbeSpec {
            serde_json::from_value(json!({"name": name, "http": {"url": "http://app/"}})).unwrap()
        };
        let with = |specs| SafetyProbes {
            specs,
            evidence: Some("remote".to_owned()),
            ..SafetyProbes::default()
        };
        assert!(with(vec![probe("remote")]).measures(&probe("remote")));
        let both = with(vec![probe("remote"), probe("served")]);
        assert!(!both.measures(&probe("remote")));
        assert!(both.measures(&probe("served")));
    }
}
