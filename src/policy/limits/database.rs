//! Database limits: primary, quorum, state and replication lag.

use crate::calendar::format_duration;
use crate::inventory::{Database, Pod, PodId, Quorum, ROLE_LABEL, Writer};
use crate::policy::context::{LimitContext, Reached};
use crate::policy::remedy::{Culprit, Remedy};
use crate::policy::spec::limits::{DatabaseLimits, DatabaseState, Primary, QuorumRule};
use crate::policy::spec::values::Span;
use crate::policy::violation::quantity;
use crate::policy::{Reason, Violation};

/// A reachable database and the policy's database limits.
#[derive(Clone, Copy)]
pub(super) struct At<'a> {
    pub(super) context: &'a LimitContext<'a>,
    pub(super) limits: &'a DatabaseLimits,
    pub(super) reached: Reached<'a>,
    pub(super) database: &'a Database,
}

impl At<'_> {
    pub(super) fn violation(&self, reason: Reason, limit: &str) -> Violation {
        Violation {
            group: Some(self.reached.impact.group),
            ..self.context.violation(reason, limit)
        }
    }

    /// Returns a violation that can be resolved by changing the selector.
    fn selected(&self, reason: Reason, limit: &str) -> Violation {
        let culprit = Culprit::of(self.context, &self.reached.impact.faults);
        Violation {
            field: culprit.map(|it| it.selector_field()).unwrap_or_default(),
            ..self.violation(reason, limit)
        }
    }
}

/// Runs `check` on every reachable database.
pub(super) fn each(
    context: &LimitContext<'_>,
    check: fn(At<'_>) -> Option<Violation>,
) -> Vec<Violation> {
    let Some(limits) = &context.policy.limits.database else {
        return Vec::new();
    };
    let databases = context.reached.iter().filter_map(|reached| {
        check(At {
            context,
            limits,
            reached: *reached,
            database: reached.group.database.as_ref()?,
        })
    });
    databases.collect()
}

pub(super) fn primary(context: &LimitContext<'_>) -> Vec<Violation> {
    each(context, |at| match at.limits.primary {
        Primary::Never => is_at_risk(at).then(|| never(at)),
        // A live experiment may hit the primary while this one hits the last standby.
        Primary::WithHealthyStandby => {
            let together = at.reached.impact.standbys_left.is_some();
            (together || is_at_risk(at)).then(|| standbys(at)).flatten()
        }
    })
}

/// Returns true if a member that may be the primary can be hit.
fn is_at_risk(at: At<'_>) -> bool {
    let known = matches!(at.database.writer, Writer::Known(_));
    let undecided = !known && !quorum_decides(at.limits, at.database);
    at.reached.impact.primary || (undecided && at.reached.impact.candidates > 0)
}

/// Returns true if quorum is checked instead of the primary: every member may accept writes, and
/// the policy does not ignore quorum.
pub(super) fn quorum_decides(limits: &DatabaseLimits, database: &Database) -> bool {
    match (&database.writer, database.quorum) {
        (Writer::Any { .. }, Quorum::Majority(_) | Quorum::AtLeast(_)) => {
            limits.quorum == QuorumRule::Keep
        }
        (Writer::Any { .. } | Writer::Untold { .. } | Writer::Known(_), _) => false,
    }
}

fn never(at: At<'_>) -> Violation {
    let measured = match &at.database.writer {
        Writer::Known(writers) => names(at, writers),
        Writer::Any { .. } | Writer::Untold { .. } => "any member".to_owned(),
    };
    let message = match (&at.database.writer, &at.database.doubt) {
        (Writer::Known(_), _) if at.database.standbys.is_empty() => format!(
            "the experiment can hit {measured}, the primary of {}, and there is no standby to take over",
            at.reached.group
        ),
        (Writer::Known(_), _) => format!(
            "the experiment can hit {measured}, the primary of {}",
            at.reached.group
        ),
        (Writer::Any { .. } | Writer::Untold { .. }, None) => format!(
            "the primary of {} is unknown, so the experiment could hit it",
            at.reached.group
        ),
        (Writer::Any { .. } | Writer::Untold { .. }, Some(doubt)) => format!(
            "any member of {} may be the primary, so the experiment could hit it: {doubt}",
            at.reached.group
        ),
    };
    Violation {
        measured,
        permitted: "Never".to_owned(),
        message,
        remedy: only_replicas(at),
        ..at.selected(Reason::PrimaryAtRisk, "database.primary")
    }
}

fn names(at: At<'_>, pods: &[PodId]) -> String {
    let names = pods
        .iter()
        .map(|pod| at.context.inventory().pod(*pod).name.as_str());
    names.collect::<Vec<_>>().join(" or ")
}

/// Returns advice on how to select only replicas, by a label value that only they have if possible.
fn only_replicas(at: At<'_>) -> String {
    let Writer::Known(writers) = &at.database.writer else {
        return tell_primary(at);
    };
    let culprit = Culprit::of(at.context, &at.reached.impact.faults);
    if culprit.is_some_and(|it| it.is_felt_around(at.context)) {
        return format!(
            "this fault affects every pod on the selected nodes; target only nodes that do not run {}",
            names(at, writers)
        );
    }
    let inventory = at.context.inventory();
    let pods = |ids: &[PodId]| ids.iter().map(|id| inventory.pod(*id)).collect::<Vec<_>>();
    let members = at.reached.group.members.iter().copied();
    let replicas: Vec<PodId> = members.filter(|id| !writers.contains(id)).collect();
    match telling_label(&pods(writers), &pods(&replicas)) {
        Some((key, value)) => {
            format!("select only replicas, for example with the label {key}: {value}")
        }
        None if replicas.is_empty() => "the database has no replica to select instead".to_owned(),
        None => "select only replicas, for example by name".to_owned(),
    }
}

/// Returns advice on how to identify the primary of a database that is not managed by an operator.
fn tell_primary(at: At<'_>) -> String {
    let plain = ["", "apps"].contains(&at.reached.group.api_group.as_str());
    match at.database.writer {
        Writer::Untold { .. } if plain => {
            format!(
                "set the annotation {ROLE_LABEL} on the workload to the label that identifies its primary"
            )
        }
        Writer::Untold { .. } | Writer::Any { .. } | Writer::Known(_) => String::new(),
    }
}

/// Finds a role label whose value every replica has and no primary has.
fn telling_label<'a>(writers: &[&'a Pod], replicas: &[&'a Pod]) -> Option<(&'a str, &'a str)> {
    const ROLES: [&str; 4] = ["role", "component", "primary", "master"];
    let (first, others) = replicas.split_first()?;
    let tells = |(key, value): &(&str, &str)| {
        let word = key.to_lowercase();
        ROLES.iter().any(|role| word.contains(role))
            && others.iter().all(|pod| pod.labels.get(key) == Some(*value))
            && writers
                .iter()
                .all(|pod| pod.labels.get(key) != Some(*value))
    };
    let mut told: Vec<_> = first.labels.iter().filter(tells).collect();
    // Prefixed keys belong to the operator; unprefixed ones often exist only for backward
    // compatibility.
    told.sort_by_key(|(key, _)| !key.contains('/'));
    told.first().copied()
}

fn standbys(at: At<'_>) -> Option<Violation> {
    let least = at.limits.min_standbys.unwrap_or(1);
    let left = at.reached.impact.standbys_left.unwrap_or(0);
    (left < least).then(|| Violation {
        measured: left.to_string(),
        permitted: least.to_string(),
        message: format!(
            "the experiment can hit the primary of {} with {} left, below the minimum of {least}",
            at.reached.group,
            quantity(left, "healthy standby")
        ),
        ..beside_primary(at)
    })
}

/// Returns a `StandbysTooFew` violation with its remedy. If another experiment hits the primary,
/// this one already selects only replicas, so the remedy is to wait.
fn beside_primary(at: At<'_>) -> Violation {
    let (reason, limit) = (Reason::StandbysTooFew, "database.minStandbys");
    let other = at.context.once_another_ends(at.reached.impact.group);
    match other.filter(|_| !is_at_risk(at)) {
        Some(remedy) => Violation {
            remedy,
            ..at.violation(reason, limit)
        },
        None => Violation {
            remedy: only_replicas(at),
            ..at.selected(reason, limit)
        },
    }
}

pub(super) fn quorum(context: &LimitContext<'_>) -> Vec<Violation> {
    each(context, |at| {
        let impact = at.reached.impact;
        let lost = impact.quorum_kept == Some(false) && at.limits.quorum == QuorumRule::Keep;
        lost.then(|| quorum_lost(at))
    })
}

fn quorum_lost(at: At<'_>) -> Violation {
    let impact = at.reached.impact;
    let needs = at.database.quorum.needs();
    let spare = impact.healthy.saturating_sub(needs);
    let fewer = || {
        let culprit = Culprit::of(at.context, &impact.faults);
        let remedy = culprit.map(|it| it.fewer(at.context, spare, impact.size));
        remedy.unwrap_or_default()
    };
    let other = at.context.once_another_ends(impact.group);
    let remedy = other.map_or_else(fewer, |phrase| Remedy {
        phrase,
        ..Remedy::default()
    });
    Violation {
        measured: impact.remaining.to_string(),
        permitted: needs.to_string(),
        message: format!(
            "{} of {} healthy members of {} would remain in the worst case, below its quorum of {needs}",
            impact.remaining, impact.healthy, at.reached.group
        ),
        field: remedy.field,
        remedy: remedy.phrase,
        ..at.violation(Reason::QuorumLost, "database.quorum")
    }
}

pub(super) fn state(context: &LimitContext<'_>) -> Vec<Violation> {
    each(context, |at| {
        if at.limits.state == DatabaseState::Any {
            return None;
        }
        let paused = at.database.paused.then(|| "it is paused".to_owned());
        let why = at
            .database
            .unhealthy
            .clone()
            .or_else(|| at.database.busy.clone())
            .or(paused)?;
        Some(Violation {
            message: format!("{} is not healthy and idle: {why}", at.reached.group),
            measured: why,
            permitted: "Healthy".to_owned(),
            remedy: "retry when the database is healthy and idle".to_owned(),
            ..at.violation(Reason::DatabaseUnhealthy, "database.state")
        })
    })
}

/// Remedy for replication lag that is too high.
const CAUGHT_UP: &str = "retry when the replicas have caught up";

/// Remedy for unknown replication lag.
const UNTOLD: &str = "create an Exemption that permits ReplicationLagExceeded";

pub(super) fn lag(context: &LimitContext<'_>) -> Vec<Violation> {
    each(context, |at| {
        let Span(limit) = at.limits.max_replication_lag?;
        let permitted = format_duration(limit);
        let (measured, message, remedy) = match at.database.lag {
            Some(lag) if lag <= limit => return None,
            Some(lag) => {
                let lag = format_duration(lag);
                let message = format!(
                    "the replication lag of {} is {lag}, which exceeds the limit of {permitted}",
                    at.reached.group
                );
                (lag, message, CAUGHT_UP)
            }
            None => {
                let message = format!(
                    "the replication lag of {} is unknown and may exceed the limit of {permitted}",
                    at.reached.group
                );
                ("unknown".to_owned(), message, UNTOLD)
            }
        };
        Some(Violation {
            measured,
            permitted,
            message,
            remedy: remedy.to_owned(),
            ..at.violation(Reason::ReplicationLagExceeded, "database.maxReplicationLag")
        })
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::policy::fixture::Fixture;

    fn hits_primary(standbys_left: u32) -> Fixture {
        let mut fixture = Fixture::database(3, 1);
        fixture.impact().primary = true;
        fixture.impact().standbys_left = Some(standbys_left);
        fixture
    }

    #[test]
    fn the_primary_is_protected_as_soon_as_databases_are() {
        Fixture::database(3, 1).keeps(&json!({"database": {}}));
        let found = hits_primary(2).only(&json!({"database": {}}));
        assert_eq!(found.reason, Reason::PrimaryAtRisk);
        assert_eq!(
            found.message,
            "the experiment can hit ledger-0, the primary of StatefulSet shop/ledger"
        );
        assert_eq!(found.field, "spec.selector");
        assert_eq!(
            found.remedy,
            "select only replicas, for example with the label cnpg.io/instanceRole: replica"
        );
        hits_primary(2).keeps(&json!({}));
    }

    #[test]
    fn replicas_beside_the_primary_are_no_remedy_for_what_their_node_feels() {
        let mut fixture = hits_primary(2);
        fixture.blast.faults[0].nodes = vec![crate::inventory::NodeId(0)];
        let found = fixture.only(&json!({"database": {}}));
        assert!(
            found
                .remedy
                .ends_with("target only nodes that do not run ledger-0"),
            "{}",
            found.remedy
        );
    }

    #[test]
    fn a_workload_has_no_primary() {
        let mut fixture = Fixture::new(3, 1);
        fixture.impact().primary = true;
        fixture.keeps(&json!({"database": {"state": "Healthy"}}));
    }

    #[test]
    fn with_a_healthy_standby_the_primary_may_be_hit() {
        let limits = json!({"database": {"primary": "WithHealthyStandby"}});
        hits_primary(1).keeps(&limits);
        let found = hits_primary(0).only(&limits);
        assert_eq!(found.reason, Reason::StandbysTooFew);
        let two = json!({"database": {"primary": "WithHealthyStandby", "minStandbys": 2}});
        hits_primary(2).keeps(&two);
        hits_primary(1).only(&two);
        let mut fixture = hits_primary(0);
        fixture.impact().standbys_left = None;
        fixture.only(&limits);
    }

    #[test]
    fn the_last_standby_may_not_go_while_a_live_experiment_takes_the_primary() {
        let limits = json!({"database": {"primary": "WithHealthyStandby"}});
        let together = |standbys_left| {
            let mut fixture = hits_primary(standbys_left);
            fixture.impact().primary = false;
            fixture
        };
        together(1).keeps(&limits);
        let found = together(0).live(None).only(&limits);
        assert_eq!(found.reason, Reason::StandbysTooFew);
        // The experiment already selects only replicas.
        assert_eq!(
            found.remedy,
            "retry after PodChaos chaos-testing/other has ended"
        );
    }

    #[test]
    fn where_nothing_tells_the_writer_quorum_decides() {
        let mut fixture = Fixture::database(3, 1);
        fixture.facts().writer = Writer::Any { probable: None };
        fixture.facts().quorum = Quorum::Majority(3);
        fixture.keeps(&json!({"database": {}}));
        let found = fixture.only(&json!({"database": {"quorum": "Ignore"}}));
        assert_eq!(found.reason, Reason::PrimaryAtRisk);
        fixture.facts().quorum = Quorum::None;
        fixture.only(&json!({"database": {}}));
        // Only pods that are not members can be hit, and those take no writes.
        fixture.impact().candidates = 0;
        fixture.keeps(&json!({"database": {}}));
    }

    #[test]
    fn quorum_is_kept_in_the_worst_case() {
        let mut fixture = Fixture::database(3, 2);
        fixture.facts().quorum = Quorum::Majority(3);
        fixture.impact().quorum_kept = Some(false);
        let found = fixture.only(&json!({"database": {}}));
        assert_eq!(found.reason, Reason::QuorumLost);
        assert_eq!(
            (found.measured.as_str(), found.permitted.as_str()),
            ("1", "2")
        );
        assert_eq!(found.remedy, "reduce the value to 33 or less");
        fixture.impact().quorum_kept = Some(true);
        fixture.keeps(&json!({"database": {}}));
        fixture.impact().quorum_kept = Some(false);
        let beside = fixture.live(None).only(&json!({"database": {}}));
        assert!(beside.remedy.ends_with("other has ended"), "{beside:?}");
    }

    #[test]
    fn a_database_that_is_unwell_or_busy_is_left_alone() {
        let healthy = json!({"database": {"state": "Healthy"}});
        Fixture::database(3, 1).keeps(&healthy);
        let changes: [fn(&mut Database); 3] = [
            |database| database.unhealthy = Some("1 of 3 members is ready".to_owned()),
            |database| database.busy = Some("a backup is running".to_owned()),
            |database| database.paused = true,
        ];
        for change in changes {
            let mut fixture = Fixture::database(3, 1);
            change(fixture.facts());
            assert_eq!(fixture.only(&healthy).reason, Reason::DatabaseUnhealthy);
            fixture.keeps(&json!({"database": {"state": "Any"}}));
        }
    }

    #[test]
    fn lag_is_bounded_and_unknown_lag_is_too_much() {
        let limits = json!({"database": {"maxReplicationLag": "30s"}});
        let mut fixture = Fixture::database(3, 1);
        assert_eq!(fixture.only(&limits).measured, "unknown");
        fixture.facts().lag = Some(Duration::from_secs(31));
        let found = fixture.only(&limits);
        assert_eq!(found.measured, "31s");
        assert_eq!(found.remedy, CAUGHT_UP);
        fixture.facts().lag = Some(Duration::from_secs(30));
        fixture.keeps(&limits);
    }
}
