//! Judges a run by what the clients of its target, and the database itself, have seen.

use super::confirming::revert_unconfirmed;
use super::members::hit_targets;
use super::transition::{DURATION_OVER, Transition};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::clients::ObjectivesSpec;
use crate::api::experiment::status::{BreachStatus, InjectionStatus, RunOutcome};
use crate::base::calendar::{format_duration, format_measured};
use crate::run::clients::RowComparison;
use crate::run::evidence::Partition;
use crate::run::observed::RunSubject;
use crate::run::replication::FaultEffect;

pub(super) const NO_WRITABLE_MEMBER: &str = "NoWritableMember";
pub(super) const NO_PRIMARY_MESSAGE: &str = "no ready member is the primary";
pub(super) const PROBE_BREACH: &str = "ProbeBreach:";
pub(super) const STARVED: &str = "ProbeStarved";
pub(super) const LATE: &str = "RecoveryDeadlineExceeded";

const USE_CHAOS_MESH: &str = "the network plugin leaves established connections alone, so use a NetworkChaos of Chaos Mesh with action: partition, or the suite step chaos-mesh-partition";

/// Describes an outage of writes that has lasted longer than `safety.maxNoPrimary`.
pub(super) fn write_outage(transition: &Transition<'_>) -> Option<String> {
    let outage = transition.clients.longest_write_outage?;
    let limit = transition.plan.max_no_primary;
    (outage.saturating_sub(transition.clients.starved()) > limit).then(|| {
        format!(
            "a client could not write for longer than {} (safety.maxNoPrimary)",
            format_duration(limit)
        )
    })
}

/// Updates the evidence of a fault that is in effect. Returns whether it was ended, because it was
/// meant to cut replication and has not.
pub(super) fn weigh_effect(transition: &mut Transition<'_>) -> bool {
    let status = &transition.run.status;
    let manifest = status.chaos_object.as_ref().map(|object| &object.object);
    let partition = manifest.and_then(Partition::of);
    let may_show_in_pods = matches!(partition, Some(Partition::Ingress | Partition::Egress))
        || manifest.is_some_and(|manifest| manifest["kind"] == "Job");
    let is_verified = status.injection.as_ref().is_some_and(|injection| injection.verified);
    match (transition.clients.effect.clone(), partition) {
        (Some(FaultEffect::Seen(evidence)), _) => verify(transition, evidence),
        (Some(FaultEffect::Absent(flow)), Some(Partition::Ingress | Partition::Egress)) => {
            revert_unconfirmed(transition, &format!("{flow}; {USE_CHAOS_MESH}"));
            return true;
        }
        (Some(FaultEffect::Absent(flow)), Some(Partition::Tool)) => {
            transition.next.injection = Some(InjectionStatus { verified: false, evidence: flow });
        }
        (None, _) if may_show_in_pods && !is_verified => {
            // A member that loses its peers, or that a Job takes down, may say so by its readiness.
            let hit = hit_targets(transition);
            if !hit.is_empty() {
                verify(transition, format!("observed on {}", hit.join(", ")));
            }
        }
        (None | Some(FaultEffect::Absent(_)), _) => {}
    }
    false
}

fn verify(transition: &mut Transition<'_>, evidence: String) {
    if !transition.next.injection.as_ref().is_some_and(|injection| injection.verified) {
        transition.record(&format!("verified: {evidence}"));
    }
    transition.next.injection = Some(InjectionStatus { verified: true, evidence });
}

/// Records the first breach of a safety condition after a fault has ended by itself. There is nothing
/// left to abort, so the run fails once its target has recovered.
pub(super) fn watch_recovery(transition: &mut Transition<'_>) {
    let revert = transition.run.status.revert.as_ref();
    if revert.is_some_and(|revert| revert.reason != DURATION_OVER)
        || late_breach(transition).is_some()
    {
        return;
    }
    // This also withdraws the breach that was noted while there was no primary.
    let by_roles = time_without_primary(transition);
    let no_primary = match transition.clients.longest_write_outage {
        Some(_) => write_outage(transition),
        None => by_roles,
    };
    let probe = transition.clients.breach.clone();
    let breach = no_primary
        .map(|message| (NO_WRITABLE_MEMBER.to_owned(), message))
        .or_else(|| probe.map(|(name, detail)| (format!("{PROBE_BREACH}{name}"), detail)));
    if let Some((reason, message)) = breach {
        transition.record(&format!("{reason}: {message}"));
        transition.next.reason = Some(reason);
        transition.next.message = Some(message);
    }
}

/// Follows the members' roles, and describes a time without a primary that is too long.
fn time_without_primary(transition: &mut Transition<'_>) -> Option<String> {
    let subject = transition.subject()?;
    let has_none = transition.writers(subject) == Some(0) || subject.is_read_only();
    let now = transition.now;
    let breaches = &mut transition.next.watch.as_mut()?.breaches;
    let known = breaches.iter().position(|breach| breach.reason == NO_WRITABLE_MEMBER);
    let since = match (has_none, known) {
        (true, Some(index)) => breaches[index].since,
        (true, None) => {
            breaches.push(BreachStatus {
                reason: NO_WRITABLE_MEMBER.to_owned(),
                since: Rfc3339Time(now),
                samples: 1,
                seen: NO_PRIMARY_MESSAGE.to_owned(),
            });
            return None;
        }
        (false, _) => {
            breaches.retain(|breach| breach.reason != NO_WRITABLE_MEMBER);
            return None;
        }
    };
    let limit = transition.plan.max_no_primary;
    (transition.since(Some(since.0)) > limit).then(|| {
        format!(
            "no ready member was the primary for longer than {} (safety.maxNoPrimary)",
            format_duration(limit)
        )
    })
}

/// Returns the reason and message that [`watch_recovery`] has recorded.
pub(super) fn late_breach(transition: &Transition<'_>) -> Option<(String, String)> {
    let is_breach =
        |reason: &&String| *reason == NO_WRITABLE_MEMBER || reason.starts_with(PROBE_BREACH);
    let reason = transition.next.reason.as_ref().filter(is_breach)?;
    Some((reason.clone(), transition.next.message.clone()?))
}

/// Whether the members' rows are still being compared.
pub(super) fn awaits_rows(transition: &Transition<'_>) -> bool {
    transition.clients.rows == RowComparison::Pending
}

/// Describes members whose rows differ.
pub(super) fn different_rows(transition: &Transition<'_>) -> Option<String> {
    match &transition.clients.rows {
        RowComparison::Different(description) => Some(description.clone()),
        RowComparison::NotStarted | RowComparison::Pending | RowComparison::Same { .. } => None,
    }
}

/// Whether an outcome would be wrong if the probes were. Lost rows, a split brain and a member that stays down are
/// facts, however slowly they were observed.
pub(super) fn rests_on_probes(
    transition: &Transition<'_>,
    outcome: RunOutcome,
    reason: &str,
) -> bool {
    let has_all_members = || transition.subject().is_some_and(RunSubject::has_all_members);
    outcome == RunOutcome::Passed
        || [NO_WRITABLE_MEMBER, STARVED].contains(&reason)
        || reason.starts_with(PROBE_BREACH)
        || transition.clients.miss().is_some_and(|miss| miss.reason == reason)
        || reason == LATE && has_all_members()
}

/// Returns the outcome, reason and message of a run that has recovered, unless it met its objectives.
pub(super) fn unmet_objective(
    transition: &Transition<'_>,
) -> Option<(RunOutcome, &'static str, String)> {
    let clients = &transition.clients;
    let is_unmeasured = clients.is_partial || clients.measured.is_none();
    match clients.miss() {
        Some(miss) if miss.is_certain => Some((RunOutcome::Failed, miss.reason, miss.message)),
        Some(miss) => {
            let starved = format_measured(clients.starved());
            let message = format!(
                "{}, but firebreak did not get to run for {starved}; give it more CPU, and run again",
                miss.message
            );
            Some((RunOutcome::Inconclusive, STARVED, message))
        }
        None if is_unmeasured && clients.objectives != ObjectivesSpec::default() => {
            let remedy =
                if clients.wrong_database.is_some() { "correct the probe" } else { "run again" };
            let message = format!("the objectives were not measured throughout; {remedy}");
            Some((RunOutcome::Inconclusive, "ObservationGap", message))
        }
        None => None,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use jiff::Timestamp;
    use serde_json::{Value, json};

    use super::super::advance_with;
    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;
    use crate::api::experiment::clients::{ClientsStatus, WritesStatus};
    use crate::api::experiment::status::{ChaosObject, ExperimentRunStatus, RunPhase};
    use crate::run::clients::ClientView;
    use crate::run::observed::{Observation, Observed, ToolState};
    use crate::run::state::Run;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    /// Returns the status of a run whose target has just recovered.
    fn conclude(clients: ClientView) -> ExperimentRunStatus {
        conclude_run(run(false, NOW), &observed(Observation::Seen(true)), clients)
    }

    fn conclude_run(mut run: Run, observed: &Observed, clients: ClientView) -> ExperimentRunStatus {
        run.plan.stable_after = Duration::ZERO;
        run.status.phase = RunPhase::Verifying;
        let parse = |value: Value| serde_json::from_value::<ExperimentRunStatus>(value).unwrap();
        let times = parse(json!({"revert": {"reason": DURATION_OVER, "requestedAt": NOW},
            "recovery": {"clockStart": NOW, "deadline": NOW}}));
        run.status.revert = times.revert;
        run.status.recovery = times.recovery;
        run.status.injected_at = Some(Rfc3339Time(NOW));
        advance_with(&run, observed, clients, NOW).status
    }

    #[test]
    fn primary_that_leads_again_shows_no_failover() {
        let mut run = run(true, NOW);
        run.status.primary_told = true;
        run.status.before[0].primary = true;
        run.status.pinned.as_mut().unwrap()[0].primary = true;

        let mut observed = observed(Observation::Seen(true));
        let Observation::Seen(subject) = &mut observed.subject else { unreachable!() };
        subject.has_primary = true;
        subject.members[0].primary = true;

        let writes = Some(WritesStatus { acknowledged: 40, ..WritesStatus::default() });
        let measured = Some(ClientsStatus { writes, ..ClientsStatus::default() });
        let status = conclude_run(run, &observed, ClientView { measured, ..ClientView::default() });

        assert_eq!(
            (status.outcome.unwrap(), status.reason.unwrap().as_str()),
            (RunOutcome::Passed, "RecoveredWithoutFailover")
        );
    }

    #[test]
    fn probe_of_another_database_meets_no_objective() {
        let status = conclude(ClientView {
            measured: None,
            wrong_database: Some("the probe writes measures another".to_owned()),
            ..with_downtime(0.0, &json!({"maxDowntime": "5s"}))
        });
        assert_eq!(status.outcome, Some(RunOutcome::Inconclusive));
        let message = status.message.unwrap();
        assert!(message.contains("correct the probe") && message.contains("downtime not measured"));
    }

    fn with_downtime(downtime_seconds: f64, objectives: &Value) -> ClientView {
        ClientView {
            objectives: serde_json::from_value(objectives.clone()).unwrap(),
            measured: Some(ClientsStatus { downtime_seconds, ..ClientsStatus::default() }),
            ..ClientView::default()
        }
    }

    #[test]
    fn clients_decide_a_run_whose_pods_have_recovered() {
        use RunOutcome::{Failed, Inconclusive, Passed};
        let minute = json!({"maxDowntime": "1m"});
        let brief = || with_downtime(2.0, &minute);
        let mut starved = with_downtime(65.0, &minute);
        starved.measured.as_mut().unwrap().starved_seconds = 10.0;
        let outage = Some(Duration::from_secs(87));
        let breach = Some(("shop".to_owned(), "too many failed".to_owned()));
        let rows = RowComparison::Different("pg-1 has 3 rows".to_owned());
        for (clients, outcome, reason, score) in [
            (brief(), Passed, "Recovered", Some(100)),
            (with_downtime(245.0, &json!({})), Passed, "Recovered", Some(75)),
            (with_downtime(245.0, &minute), Failed, "DowntimeExceeded", Some(50)),
            (
                with_downtime(2.0, &json!({"minAvailability": 99})),
                Failed,
                "AvailabilityMissed",
                Some(50),
            ),
            (with_downtime(2.0, &json!({"maxLatency": "1s"})), Failed, "LatencyExceeded", Some(50)),
            (starved, Inconclusive, "ProbeStarved", None),
            (ClientView { is_partial: true, ..brief() }, Inconclusive, "ObservationGap", None),
            (
                ClientView { longest_write_outage: outage, ..brief() },
                Failed,
                NO_WRITABLE_MEMBER,
                Some(50),
            ),
            (ClientView { breach, ..brief() }, Failed, "ProbeBreach:shop", Some(50)),
            (ClientView { rows, ..brief() }, Failed, "DataInconsistency", Some(0)),
        ] {
            let status = conclude(clients);
            let found = (status.outcome, status.reason.as_deref(), status.score);
            assert_eq!(found, (Some(outcome), Some(reason), score));
            assert!(status.message.unwrap().contains("downtime "), "{reason}");
        }
        assert_eq!(conclude(ClientView { rows: RowComparison::Pending, ..brief() }).outcome, None);
    }

    #[test]
    fn starved_run_blames_the_database_only_for_what_starvation_cannot_explain() {
        use RunOutcome::{Failed, Inconclusive, Passed};
        let starved = |downtime: f64, seconds: f64| {
            let mut clients = with_downtime(downtime, &json!({"maxDowntime": "1m"}));
            clients.measured.as_mut().unwrap().starved_seconds = seconds;
            clients
        };
        let longest_write_outage = Some(Duration::from_mins(3));
        let breach = Some(("shop".to_owned(), "too many failed".to_owned()));
        let rows = RowComparison::Different("pg-1 has 3 rows".to_owned());
        for (clients, outcome) in [
            (starved(180.0, 20.0), Inconclusive),
            (starved(0.0, 20.0), Inconclusive),
            (ClientView { longest_write_outage, ..starved(180.0, 20.0) }, Inconclusive),
            (ClientView { breach, ..starved(20.0, 20.0) }, Inconclusive),
            (ClientView { rows, ..starved(20.0, 20.0) }, Failed),
            (starved(180.0, 6.0), Failed),
            (starved(20.0, 2.0), Passed),
        ] {
            let status = conclude(clients);
            let message = status.message.unwrap();
            assert_eq!(status.outcome, Some(outcome), "{message}");
            if outcome == Inconclusive {
                assert!(
                    message.starts_with("downtime not measured") && status.score.is_none(),
                    "{message}"
                );
                assert_eq!(status.checks.last().unwrap().seen, "not measured");
            }
        }
    }

    #[test]
    fn availability_is_in_the_status_for_the_column_of_kubectl() {
        let mut clients = with_downtime(2.0, &json!({}));
        clients.measured.as_mut().unwrap().availability_percent = 98.5;
        assert_eq!(conclude(clients).checks.last().unwrap().seen, "98.5%");
    }

    #[test]
    fn partition_is_verified_by_replication_and_ended_if_it_cuts_nothing() {
        let policy = json!({"kind": "NetworkPolicy", "spec": {"policyTypes": ["Ingress"]}});
        let chaos = json!({"kind": "NetworkChaos", "spec": {"action": "partition"}});
        let seen = FaultEffect::Seen("pg-1 fell 3s behind".to_owned());
        let absent = FaultEffect::Absent("replication went on without lag".to_owned());
        for (manifest, effect, was_verified, expected) in [
            (&policy, &seen, false, (RunPhase::Active, true)),
            (&chaos, &seen, false, (RunPhase::Active, true)),
            (&policy, &absent, false, (RunPhase::Reverting, false)),
            (&chaos, &absent, true, (RunPhase::Active, false)),
        ] {
            let mut run = run(false, NOW);
            run.status.phase = RunPhase::Active;
            run.status.injected_at = Some(Rfc3339Time(NOW));
            run.status.fault_ends_at = Some(Rfc3339Time(NOW + Duration::from_mins(1)));
            run.status.injection =
                Some(InjectionStatus { verified: was_verified, evidence: String::new() });
            run.status.chaos_object =
                Some(ChaosObject { object: manifest.clone(), ..created_object() });
            let mut observed = observed(Observation::Seen(false));
            observed.object = Observation::Seen(Some(object_state("it", ToolState::InEffect)));
            let clients = ClientView { effect: Some(effect.clone()), ..ClientView::default() };
            let status = advance_with(&run, &observed, clients, NOW).status;
            assert_eq!(
                (status.phase, status.injection.unwrap().verified),
                expected,
                "{manifest} {effect:?}"
            );
        }
    }
}
